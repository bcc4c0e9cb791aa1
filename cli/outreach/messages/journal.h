/* journal.h -- the record of each automatic message, in the member's records.
 *
 *   sending ──► sent ──► bounced, undelivered        batched ──► printed ──► sent
 *      ├──► calling ──► sent                            └──► unsent ◄──┘
 *      ├──► unclear ──► sent, unsent
 *      └──► unsent, bounced
 *
 * A message is `sending` or `batched`, and its steps are claimed (pipeline/exported.h), in one
 * transaction that is on disk before it leaves.  Only `unsent` gives the steps back.  Failures stay
 * in records->db, where no status is returned. */
#ifndef TL_MESSAGES_JOURNAL_H
#define TL_MESSAGES_JOURNAL_H

#include "markers.h"

#include "pipeline/exported.h"
#include "records/labels.h"
#include "records/messages.h"

#include "tl/messages.h"

#define TL_SENDING     "sending"
#define TL_UNCLEAR     "unclear"
#define TL_CALLING     "calling"
#define TL_BATCHED     "batched"
#define TL_PRINTED     "printed"
#define TL_SENT        "sent"
#define TL_BOUNCED     "bounced"
#define TL_UNDELIVERED "undelivered"
#define TL_UNSENT      "unsent"
#define TL_TESTED      "test"
/* The step of an email to a further contact. */
#define TL_STEP_COPY "copy"
/* For a WHERE clause: it reached the person, or may have, and is no copy. */
#define TL_COUNTS " state NOT IN ('unsent', 'test', 'bounced', 'undelivered') AND step <> 'copy'"
/* Likewise: it left, or is a letter that was written. */
#define TL_WENT_OUT " state NOT IN ('unsent', 'test', 'unclear')"

struct tl_journal_row {
    char id[TL_MESSAGE_ID_TEXT];
    char reference[TL_GIVEN_REFERENCE];
    enum tl_way way;
    char step[24];
    int64_t level; /* of a reminder; only written */
    struct tl_id case_id;
    uint8_t debtor;
    struct tl_alias address;
    struct tl_alias customer;
    struct tl_alias person;
    int32_t day;
    int64_t time_s;
    int32_t offset_min;
    char state[16];
    uint8_t outcome;  /* enum tl_contact_outcome: of a call, or DELIVERED once a provider says so */
    int32_t ended_on; /* when it was mailed or came back */
    char tracking[TL_MESSAGE_TRACKING];
    char detail[TL_MESSAGE_DETAIL];
    struct tl_hash commitment;
};

#define TL_JOURNAL_SELECT                                                                          \
    "SELECT id, reference, way, step, case_id, debtor, address, customer, person, day, time_s,"    \
    " offset_min, state, outcome, ended_on, tracking, detail, commitment FROM message WHERE "
void tl_journal_row_read(struct tl_journal_row *out, const struct tl_db_row *row);
/* The first row of a query that begins with TL_JOURNAL_SELECT and has one text. */
bool tl_journal_find(struct tl_records *records, const char *sql, const char *value,
                     struct tl_journal_row *out);
struct tl_journal_rows {
    struct tl_journal_row *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* All rows of such a query; `value` is NULL if it has none. */
struct tl_journal_rows tl_journal_rows(struct tl_records *records, const char *sql,
                                       const char *value);
bool tl_journal_is(const struct tl_journal_row *row, const char *state);

/* tl_messages_open starts an operation on the member's own records.  `given` may be NULL. */
TL_MUST_USE enum tl_status tl_messages_open(struct tl_workspace *ws, struct tl_given *given,
                                            struct tl_records **records, struct tl_why *why);
/* tl_journal_name finds the id that begins with `start`, of a message or else of a reply. */
TL_MUST_USE enum tl_status tl_journal_name(struct tl_records *records, const char *start,
                                           char id[33], bool *reply, struct tl_why *why);

/* tl_words_new gives what is kept of a message or reply, with a new salt.  `party` is "To" or
 * "From".  tl_words_document gives the caller the bytes that the ledger commits to. */
struct tl_json *tl_words_new(const char *party, const char *address, const char *subject,
                             const char *text);
/* The same of what a person wrote, without card numbers, and cut to TL_INBOUND_TEXT_MAX. */
struct tl_json *tl_words_received(const char *address, const char *subject, const char *text);
/* The words of our message, without the secret of its links, which may be NULL.  So staff and
 * courts can read and check them, and cannot sign in with them. */
struct tl_json *tl_words_sent(const char *address, const struct tl_written *written,
                              const char *secret);
char *tl_words_document(const struct tl_json *words, struct tl_hash *commitment);

/* The calls below go between tl_given_begin and tl_given_end. */
void tl_journal_add(struct tl_records *records, const struct tl_journal_row *row,
                    const struct tl_json *words);
/* Stores the row with this state, and confirms or releases its steps. */
void tl_journal_move(struct tl_given *given, struct tl_journal_row *row, const char *state);
/* The next pass looks again at steps that waited; with `all`, also at those that cannot go out. */
void tl_journal_wake(struct tl_records *records, bool all);
/* The sender carries that out before it reads the waits.  Not in a transaction. */
void tl_journal_wake_now(struct tl_records *records);
void tl_journal_stop(struct tl_records *records, const struct tl_alias *address, enum tl_way way,
                     enum tl_stop cause);
/* An opt-out for each way that has its bit in `ways`.  It also ends a device's consent. */
void tl_journal_stop_ways(struct tl_records *records, const struct tl_alias *address,
                          uint32_t ways);

#endif
