/* bank_session.h -- one operation on the register, and its steps.
 *
 * tl_banking_begin reads the debts, takes the records' write lock and reads the
 * items, which the operation then changes.  tl_banking_finish writes them, and only then sends what
 * they intend.  Failures of the two databases stay in their handles until a step returns them. */
#ifndef TL_BANK_BANK_SESSION_H
#define TL_BANK_BANK_SESSION_H

#include "items.h"

#include "debits/settle.h"
#include "workspace/inside.h"

#include "tl/bank.h"

struct tl_banking {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    uint32_t self;
    int32_t from_on; /* the oldest booking day that the operation decides about */
    struct tl_items all;
    struct tl_item **by_id;
    size_t ids;
    size_t flagged; /* entries that the contract denied or flagged */
    struct tl_settled debits;
    bool knows_accounts; /* the register had some before this operation */
    bool dry_run;
    bool told_listed; /* a person says that a list has shown the entry */
};

/* A file of a run. */
struct tl_bank_input {
    const char *path;
    struct tl_bank_file file;
    const char *held;     /* why it does not post; or NULL */
    bool new_account;     /* is the reason */
    bool accepted;        /* it posts all the same */
    int64_t *known_minor; /* of each of the file's totals: credits that the register had */
};

/* ---- banking.c ---- */

/* Connects, and opens the register.  Free `b` also after a failure. */
TL_MUST_USE enum tl_status tl_banking_connect(struct tl_banking *b, struct tl_workspace *ws,
                                              struct tl_why *why);
/* It reads what can bear on the entries from a day on, and on all that are not done. */
TL_MUST_USE enum tl_status tl_banking_begin(struct tl_banking *b, int32_t from_on,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_banking_finish(struct tl_banking *b, struct tl_why *why);
TL_MUST_USE enum tl_status tl_banking_status(const struct tl_banking *b, struct tl_why *why);
/* The key that decides, for the register. */
const char *tl_banking_who(struct tl_banking *b);
void tl_banking_free(struct tl_banking *b);

/* ---- load.c, names.c ---- */

void tl_banking_load_debts(struct tl_banking *b);
/* Gives the debts their names, from the vault where the register lacks them. */
TL_MUST_USE enum tl_status tl_banking_name_debts(struct tl_banking *b, struct tl_why *why);
void tl_banking_load_payers(struct tl_banking *b);
void tl_banking_keep_payer(struct tl_banking *b, const struct tl_item *item, const char *words);

/* ---- register.c ---- */

#define TL_SEALED_TEXTS 11u
/* Encrypts texts for one row.  tl_mem_free(result.ptr). */
struct tl_bytes tl_banking_seal(const struct tl_banking *b, const char *row,
                                const char *const *texts, size_t count);
/* It leaves the texts as they are if the cell is empty. */
void tl_banking_unseal(struct tl_banking *b, const char *row, const struct tl_cell *cell,
                       const char **const *texts, size_t count);
/* The items of those days, and with `open_too` all that are not done. */
void tl_banking_load_items(struct tl_banking *b, int32_t from_on, int32_t to_on, bool open_too);
/* The items that a clause such as " WHERE e.id = ?" selects. */
void tl_banking_load_where(struct tl_banking *b, const char *where, const struct tl_cell *cells,
                           size_t count);
void tl_banking_write_item(struct tl_banking *b, const struct tl_item *item);
void tl_banking_write_pauses(struct tl_banking *b);

/* ---- identity.c, admit.c, periods.c ---- */

/* Adds the file's lines that the register lacks, unless the file is held. */
void tl_banking_admit(struct tl_banking *b, struct tl_bank_input *input, bool accept);
/* An entry's identity.  `alike` counts earlier entries of the file with its hash.  To change either
 * function would post every known entry again. */
void tl_bank_line_hash(struct tl_hash *out, const char *account, const struct tl_bank_line *line);
void tl_bank_line_id(char out[TL_ITEM_ID + 1u], const struct tl_vault_data_key *key,
                     const struct tl_hash *hash, uint64_t alike, uint32_t detail);
/* Its entry counts among a file's credits. */
static inline bool tl_bank_line_is_credit(const struct tl_bank_line *line)
{
    return line->entry_minor > 0 && line->kind <= TL_LINE_RETURN;
}
bool tl_banking_was_accepted(struct tl_banking *b, const struct tl_bank_input *input);
/* The same account, however each format writes it.  Neither is empty. */
bool tl_bank_account_same(const char *a, const char *b);
/* An account of the file that is new to a register that has others; or NULL. */
const char *tl_banking_new_account(struct tl_banking *b, const struct tl_bank_file *file);
void tl_banking_keep_periods(struct tl_banking *b, const struct tl_bank_input *input);
void tl_banking_warn_of_gaps(struct tl_banking *b);

/* ---- join.c, post.c ---- */

/* Ties the items to the ledger's payments, adds the foreign ones, and indexes all. */
void tl_banking_join(struct tl_banking *b);
void tl_banking_order_ids(struct tl_banking *b);
/* Among the items that were there when the ids were ordered; or NULL. */
struct tl_item *tl_banking_item(const struct tl_banking *b, const char *id);
TL_MUST_USE enum tl_status tl_banking_post(struct tl_banking *b, struct tl_why *why);

/* ---- follow_debits.c ---- */

/* Such a file reports on debits and names none of the member's accounts.  The statement has the
 * money again. */
bool tl_bank_is_report(const char *format);
/* The payment is one of the member's own debits. */
bool tl_banking_is_debit(const struct tl_banking *b, const struct tl_share *share);
/* For the undo of an entry that confirmed or returned debits: they forget it.  True: it alone has
 * reversed a debit's payment, which is now its share, so that the reversal can be undone. */
bool tl_banking_release_debits(struct tl_banking *b, struct tl_item *item, struct tl_why *why);
/* In the register's transaction, the debits follow the returns that were matched, assigned or
 * undone.  After it, tl_banking_settle_debits makes the ledger follow the debits. */
TL_MUST_USE enum tl_status tl_banking_follow_returns(struct tl_banking *b, struct tl_why *why);
TL_MUST_USE enum tl_status tl_banking_settle_debits(struct tl_banking *b, struct tl_why *why);

/* ---- rows.c ---- */

extern const struct tl_column tl_bank_entry_columns[];
/* The caller owns the row. */
struct tl_json *tl_banking_row(const struct tl_banking *b, const struct tl_item *item);
/* The same with its candidates. */
struct tl_json *tl_banking_inbox_row(const struct tl_banking *b, const struct tl_item *item);
/* Changes when the choice would do something else. */
struct tl_choice_stamp {
    char text[17];
};
struct tl_choice_stamp tl_choice_stamp(const struct tl_choice *choice);
/* It was decided in this operation. */
bool tl_item_is_news(const struct tl_item *item);

/* ---- run.c ---- */

/* tl_bank_retry tries the inbox again, if anything is in it.  It only warns of a failure. */
void tl_bank_retry(struct tl_workspace *ws);
/* The same after a list, which first puts back in the inbox what it may have counted again. */
void tl_bank_follow_list(struct tl_workspace *ws, int32_t list_on);

#endif
