/* private.h -- what only the files of desk/scrub share. */
#ifndef TL_DESK_SCRUB_PRIVATE_H
#define TL_DESK_SCRUB_PRIVATE_H

#include "actions/act.h"
#include "people/person.h"

#include "tl/consumer.h"
#include "tl/json.h"
#include "tl/scrub.h"

/* debtor.c: the debtors in a scrub: their references, and what the vault has.  One thread. */

/* A letter, the start of the case's id, a dash and the debtor's number.  It fits a vendor's short
 * field, survives a spreadsheet, and gives no account number away. */
#define TL_SCRUB_ID_DIGITS 16
#define TL_SCRUB_REFERENCE 24u
const char *tl_scrub_reference(char out[TL_SCRUB_REFERENCE], const struct tl_act_debt *debt,
                               uint8_t debtor);
/* Loads the debts that a reference or else an account number can mean, also former ones. */
void tl_scrub_find(struct tl_action_session *a, const char *reference, const char *account,
                   uint8_t *debtor);
/* It is open, and the member holds it. */
bool tl_scrub_is_held(const struct tl_action_session *a, const struct tl_act_debt *debt);

struct tl_scrub_debtor {
    struct tl_work_person person;
    char first_name[100];
    char last_name[100];
    char ssn[16];     /* its digits */
    uint32_t debtors; /* of the debt */
    bool deceased;
    bool bankrupt;
};
/* Without data in the vault, the texts are empty.  Wipe it when done. */
TL_MUST_USE enum tl_status tl_scrub_debtor_read(struct tl_scrub_debtor *out,
                                                struct tl_workspace *ws,
                                                const struct tl_act_debt *debt, uint8_t debtor,
                                                const char *purpose, struct tl_why *why);
/* What a row of tl_scrub_file_read has that is not this person's, such as "name"; or NULL. */
const char *tl_scrub_mismatch(const struct tl_scrub_debtor *ours, const struct tl_json *row);

/* Gives the caller an object with a member for each phone number on the held consumer debts:
 * {date, references, in_use}.  The date is that of the earliest consent, or else of the debt. */
TL_MUST_USE enum tl_status tl_scrub_phones(struct tl_workspace *ws, const char *purpose,
                                           struct tl_json **out, struct tl_why *why);

/* ---- findings.c ----
 * What a row of a vendor's answer says.  Pure.
 *
 * A value that is not known is never taken for "no": it becomes a question for a person. */

#define TL_SCRUB_WORD 64u
/* The ASCII letters and digits of a text, in lower case and cut to fit. */
const char *tl_scrub_word(char out[TL_SCRUB_WORD], struct tl_bytes text);
/* The ten digits of a North American number; or "". */
const char *tl_scrub_phone(char out[TL_SCRUB_WORD], struct tl_bytes text);

/* In the order in which they are recorded: a bankruptcy takes the debt from an agency. */
enum tl_scrub_kind {
    TL_FOUND_REASSIGNED,
    TL_FOUND_MOVE,
    TL_FOUND_DEATH,
    TL_FOUND_BANKRUPTCY,
    TL_SCRUB_KINDS
};
extern const char *const tl_scrub_kind_words[TL_SCRUB_KINDS];

/* Its pointers borrow from the row, or are static. */
struct tl_scrub_finding {
    enum tl_scrub_kind kind;
    bool acts;            /* it is certain enough to record */
    const char *question; /* what a person must do, also or instead; or NULL */
    char says[500];       /* for people; the same whenever the vendor reports the same */
    struct tl_day on;     /* of the death or the filing */
    uint32_t chapter;     /* 0: not known */
    const char *street;
    const char *street2;
    const char *city;
    const char *state;
    char zip[16];
    char phone[TL_SCRUB_WORD];
};

/* `row` is one of tl_scrub_file_read.  False: it reports nothing of that kind. */
bool tl_scrub_finding_read(struct tl_scrub_finding *out, const struct tl_json *row,
                           enum tl_scrub_kind kind, int32_t today);
/* Restores the leading zeros that a spreadsheet drops.  "": it is not a ZIP code. */
const char *tl_scrub_zip(char out[16], const char *text);

/* effect.c: what one finding does to one debt.  One thread. */

struct tl_scrub_match {
    struct tl_action_session *a; /* takes any failure that must stop the file */
    const struct tl_json *row;
    const struct tl_act_debt *debt;
    uint8_t debtor;
    const struct tl_scrub_debtor *ours;
};

/* Compares the finding with the debt, and changes `acts` and `question` to fit. */
void tl_scrub_weigh(const struct tl_scrub_match *m, struct tl_scrub_finding *f);
/* Whether an earlier file had the finding, for this debt. */
bool tl_scrub_is_known(const struct tl_scrub_match *m, const struct tl_scrub_finding *f);
/* Records the finding, and queues its question.  False: it was refused for the reason in
 * `refusal`, and a person is asked instead. */
bool tl_scrub_record(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                     struct tl_why *refusal);

/* file.c: the rows of a vendor's answer, whatever the vendor calls its columns.  One thread. */

/* Gives the caller an array with an object for each row.  It has the number `line`, and either
 * `unreadable` with a reason or a text for each known column, by the names in file.c.
 * TL_ERR_ENCODING: a column is ambiguous, or the file names no person or no finding. */
TL_MUST_USE enum tl_status tl_scrub_file_read(struct tl_workspace *ws,
                                              const struct tl_scrub_request *request,
                                              struct tl_json **rows, struct tl_why *why);

#endif
