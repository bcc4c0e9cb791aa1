/* writer.h -- finds the customer of a message that does not name one of ours by its id (ADR 84).
 * One thread.  Failures stay in records->db. */
#ifndef TL_MESSAGES_WRITER_H
#define TL_MESSAGES_WRITER_H

#include "journal.h"

struct tl_writers_debts {
    struct tl_id *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

/* tl_our_words gives the caller the subjects and texts of this message and of the latest ones to
 * its customer; NULL if the message has no id, or its words were erased. */
char *tl_our_words(struct tl_records *records, const struct tl_journal_row *message);
/* The latest message that named a debt. */
bool tl_last_message_of(struct tl_records *records, const struct tl_id *case_id,
                        struct tl_journal_row *out);

/* The message whose link to the portal stands in the text, also if a gateway has rewritten it. */
bool tl_message_by_link(struct tl_records *records, const char *text, struct tl_journal_row *out);
/* The message whose words the text quotes, with a debt's number or payment reference. */
bool tl_message_by_quote(struct tl_records *records, const char *text, struct tl_journal_row *out);

/* Adds the debts that a stranger clearly writes about.  An equal number alone is a coincidence. */
void tl_debts_named(struct tl_records *records, const struct tl_inbound *in,
                    struct tl_writers_debts *debts);
/* Adds the debts that have this email address on file, as far as the search index knows. */
void tl_debts_of_address(struct tl_records *records, const char *address,
                         struct tl_writers_debts *debts);
/* Outside a transaction, brings that index up to date.  A failure means that it may lack
 * addresses which a later call finds.  A key that may not read the vault is no failure. */
TL_MUST_USE enum tl_status tl_addresses_catch_up(struct tl_workspace *ws,
                                                 struct tl_records *records, struct tl_why *why);

#endif
