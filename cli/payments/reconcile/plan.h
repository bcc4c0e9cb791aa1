/* plan.h -- a plan of tl/reconcile.h, and the steps that make it (ADR 44). */
#ifndef TL_RECONCILE_PLAN_H
#define TL_RECONCILE_PLAN_H

#include "live.h"

#include "import/row_match.h"
#include "import/runs.h"
#include "lists/open_list.h"
#include "mapping/intake_facts.h"
#include "records/customer_keys.h"
#include "records/customers.h"
#include "workspace/inside.h"
#include "workspace/payer_books.h"

#include "tl/listing.h"
#include "tl/reconcile.h"

#define TL_JURISDICTION_TEXT 9u
#define TL_LIST_CURRENCIES   1000u

/* In the order in which they are shown. */
enum tl_change_kind {
    TL_CHANGE_NEW,
    TL_CHANGE_GONE,
    TL_CHANGE_PAID, /* this and the next two: by the row's own status */
    TL_CHANGE_VOID,
    TL_CHANGE_WRITTEN_OFF,
    TL_CHANGE_LOWER,
    TL_CHANGE_HIGHER,
    TL_CHANGE_DUE_DATE,
    TL_CHANGE_CAUGHT_UP,  /* the list now shows what the ledger had */
    TL_CHANGE_REASSIGNED, /* only its customer or source differs */
    TL_CHANGE_UNRECORDED,
    TL_CHANGE_NONE,
    TL_CHANGE_NEWER,  /* opened after the list's day */
    TL_CHANGE_OUTSIDE /* the list does not speak for it */
};

/* What the list does to one debt: net + change - ahead - own is the row, if it is recorded. */
struct tl_difference {
    enum tl_change_kind kind;
    const char *note;       /* static, or NULL */
    const char *protection; /* why it needs consent; static, or NULL */
    struct tl_body_listed body;
    int64_t net_minor;
    int64_t change_minor;
    int64_t ahead_minor;
    int64_t own_minor;
    int64_t write_off_minor; /* to record before the row; or 0 */
    int32_t write_off_on;
    int64_t unbooked_minor; /* of the row: it was forgiven or written off here */
    uint32_t entries;       /* that the case has had */
    bool ended_credit;      /* credit on a debt that lists do not move, and that this one lacks */
    bool stray_credit;      /* credit for no invoice, which the lists still lack after the lag */
    bool holds_credit;      /* it never was a debt, or the last list had its overpayment */
    bool awaits_return;     /* the books removed a payment, and their balance did not rise */
    bool due_moves;
    bool only_write_off; /* an earlier list has recorded the row */
    bool reopens;        /* a credit that no list has shown is owed again */
    bool takes_money;    /* the debt moves to another customer with a payment that its row lacks */
    bool forgets;        /* a charge that no list has shown no longer counts */
    bool foreign;        /* the row may be about another debt */
    bool news;           /* of an unrecorded row: it differs from the list before */
    bool too_old;        /* the case has later lists only */
};

/* What the payer's rows and movements together say of one debt. */
struct tl_list_estimate {
    struct tl_reading_account account;
    bool decides;     /* tl_payer_books_decide */
    bool payer_falls; /* one of the payer's rows is below the ledger's balance */
    const struct tl_list_debt *booked_on; /* which has one of its movements in this list; or NULL */
    const struct tl_list_debt *memo;      /* a new credit memo of its payer; or NULL */
    const struct tl_list_debt *payer;     /* by which its payer was read; or NULL */
};

/* In place of a name's hash, which is odd: the vault may still have the debt's former customer. */
#define TL_NAME_FORMER 2

/* Keyed hashes of what a list or an invoice last said of a debt's customer; 0: nothing. */
struct tl_stored_person {
    int64_t name;
    int64_t address;
    int64_t address_run;
};

/* A case that the records know, or that a row opens. */
struct tl_list_debt {
    struct tl_id id;
    char *number; /* these two are the label's, or "" */
    char *customer;
    char *source; /* NULL: the list's */
    struct tl_stored_person stored;
    struct {
        int64_t revision;
        enum tl_copy_state state; /* UNREAD also if it is not filed */
        bool behind;
    } copy;              /* of its customer's record */
    unsigned new_fields; /* fields.c: those that the row has anew, as bits */
    bool fields_sent;
    bool renamed; /* its row gives it another customer number or source */
    bool erased;
    bool lost;                     /* the vault lacks what it was given, */
    struct tl_stored_person given; /* which is this */
    bool bought;          /* from another member, so the member's own lists may never have it */
    int64_t bought_minor; /* what it owes now */
    bool listed;          /* on an earlier list of some source, or a single invoice */
    int32_t single_on;    /* when it was recorded as a single invoice; or none */
    struct tl_stored_person first; /* and with what customer */
    bool unfinished;               /* a single invoice opened it, and got no further */

    bool exists; /* on the ledger, and not undone */
    bool open;
    bool is_credit; /* it never was a debt */
    bool has_terms; /* the policy and class of the list's new cases */
    uint16_t currency;
    uint64_t opened_leaf;
    bool consumer;
    struct tl_row_days days;
    int32_t due_on;
    char jurisdiction[TL_JURISDICTION_TEXT];

    const struct tl_open_item *item;     /* its row, or NULL */
    const struct tl_open_closed *closed; /* or the row that shows it as closed */
    /* On its row.  Where that has opened another case, both debts have the verdict. */
    enum tl_row_verdict verdict;
    bool trusted;    /* the books say that its row has the same customer, whatever the key */
    bool unreadable; /* the books have it, and say nothing that can be used */
    bool ambiguous;  /* another case has its number */
    bool reassigned; /* its row has another customer */
    bool is_stated;  /* the list gives it `row` */
    bool is_busy;    /* the ledger differs from that, or is in doubt */
    bool has_moves;  /* tl_case_has_moves */
    struct tl_stated_row row;
    struct tl_list_estimate estimate;
    struct tl_difference difference;
    bool released;
    char *fault;    /* the contract's reason for not taking its entry */
    bool denied;    /* a trial found that fault, so nothing of its row is sent or stored */
    bool flagged;   /* it took the entry, and found a violation */
    bool overtaken; /* the fault is that another list was first */
};

/* A customer of the list. */
struct tl_list_customer {
    const char *key;
    const struct tl_open_customer *row;
    const struct tl_list_debt *addressed; /* the debt with the newest address, or NULL */
    int64_t name_hash;
    int64_t name_wanted;  /* the same; for a row without a name, with the record's */
    int64_t address_hash; /* 0: the list has no address */
    const char *state;    /* these three are the row's, or else the record's */
    const char *postcode;
    const char *country;
    bool unlisted; /* only the file of customers has it */
    bool named;    /* an open debt was given this name before */

    /* records.c */
    struct tl_customer_id id;
    struct tl_customer_id former; /* the record that it takes over, if it has none */
    int64_t revision;             /* once the list is recorded */
    bool other_person;            /* than its record has */
    bool accepted;                /* one of its rows is recorded */
    bool has_debt;
    bool has_erased;
    bool doubted; /* another member wrote the vault of one of its debts */
    bool stores;  /* the record changes */
    bool changes; /* and so do its details */
    bool reachable;
    bool debtor_wins; /* against the row */
    bool staff_win;
    bool contacts_cut;
};

struct tl_list_terms {
    char policy[TL_POLICY_NAME_MAX + 1u];
    char debt_class[16];
    char jurisdiction[TL_JURISDICTION_TEXT];
    uint32_t currency;
    uint32_t lag_days;
    bool with_credits;
};

struct tl_reconcile {
    struct tl_workspace *ws;
    const struct tl_reconcile_request *request;
    /* One invoice (tl/invoice.h): it is no run, and only its number and its customer are loaded. */
    bool single;
    const struct tl_live_list *live; /* NULL: the rows are not from a connection */
    struct tl_records *records;
    struct tl_casebook *book;
    uint64_t book_next; /* when the debts were compared */
    uint32_t self;
    struct tl_map *map; /* has the source's salt */
    struct tl_import_run run;
    struct tl_open_list list;
    char *recalled; /* layout */

    struct tl_list_terms terms;
    uint8_t debt_class;
    char policies[TL_RECONCILE_CHOICES_MAX][TL_POLICY_NAME_MAX + 1u];
    struct tl_reconcile_question question;

    int32_t as_of;
    const char *as_of_from;
    int32_t last_on;   /* of the source's newest list; or none */
    int32_t before_on; /* of the newest that is another file; or none */
    int64_t last_run;

    bool has_currency[TL_LIST_CURRENCIES]; /* by number */
    struct tl_list_debt *debt;             /* by id */
    size_t debts;
    size_t debt_cap;
    struct tl_list_customer *customer; /* by key; then the unlisted ones, likewise */
    struct tl_texts *texts;            /* of those */
    bool has_records;                  /* the key may use the customers' records */
    bool has_billed;                   /* some row or debt says whom it was billed to */
    size_t twins;                      /* new rows that another source has */
    const char *twin_source;
    int64_t restores;
    struct tl_json *doubted;       /* tl_books_doubted_cases */
    struct tl_json *settled;       /* for tl_books_settle */
    struct tl_list_answer *answer; /* the movements whose ids this poll is the first to have */
    size_t answers;
    size_t answer_cap;

    struct {
        enum tl_reconcile_check check;
        const char *field;
        char text[TL_WHY_MAX];
    } stop[4];
    size_t stops;

    bool released; /* by tl_reconcile_release */
    bool applied;
    uint64_t entries; /* recorded */
    uint64_t people;
};

static inline const char *tl_list_customer_key(const struct tl_open_customer *customer)
{
    return customer->number[0] != '\0' ? customer->number : customer->name;
}

/* Its record has another person, and nobody has allowed that.  `customer` may be NULL. */
static inline bool tl_list_customer_waits(const struct tl_reconcile *r,
                                          const struct tl_list_customer *customer)
{
    return customer != NULL && customer->other_person && !r->released;
}

/* It has entries to send, which may wait for consent. */
static inline bool tl_list_debt_differs(const struct tl_list_debt *debt)
{
    return debt->difference.kind <= TL_CHANGE_CAUGHT_UP;
}

/* Only some debts are loaded, and the list says nothing of the others. */
static inline bool tl_list_is_partial(const struct tl_reconcile *r)
{
    return r->single || (r->live != NULL && r->live->partial);
}

/* plan.c */
/* Connects.  TL_ERR_REFUSED: the ledger's rules have no lists and no undo. */
TL_MUST_USE enum tl_status tl_reconcile_rules_check(struct tl_workspace *ws, struct tl_why *why);
/* tl_list_open begins a plan, with the source's terms.  Free *plan also after a failure. */
TL_MUST_USE enum tl_status tl_list_open(struct tl_workspace *ws,
                                        const struct tl_reconcile_request *request,
                                        struct tl_reconcile **plan, struct tl_why *why);
/* tl_list_debts_compare finds the debts and customers of r->list, and what it does to them. */
TL_MUST_USE enum tl_status tl_list_debts_compare(struct tl_reconcile *r, struct tl_why *why);
void tl_list_zip_codes_warn(const struct tl_reconcile *r);
/* The source's newest run of another file, or 0. */
int64_t tl_list_last_run(const struct tl_reconcile *r);

/* terms.c */
/* tl_list_terms_recall reads what is remembered, with the request over it. */
TL_MUST_USE enum tl_status tl_list_terms_recall(struct tl_reconcile *r, struct tl_why *why);
/* tl_open_list_read into the plan's list, with the layout and the encoding that are remembered. */
TL_MUST_USE enum tl_status tl_list_read_as_remembered(struct tl_reconcile *r,
                                                      struct tl_open_list_request request,
                                                      struct tl_why *why);
/* In a transaction. */
void tl_list_terms_keep(const struct tl_reconcile *r);
bool tl_list_is_american(const struct tl_reconcile *r, const char *country);
void tl_list_jurisdiction(char out[TL_JURISDICTION_TEXT], const struct tl_reconcile *r,
                          const struct tl_list_customer *customer);

/* debts.c */
/* tl_list_debts_find gives every row its debt. */
TL_MUST_USE enum tl_status tl_list_debts_find(struct tl_reconcile *r, struct tl_why *why);
/* After tl_list_rows_judge, it moves each row that uses a number again to a new debt. */
TL_MUST_USE enum tl_status tl_list_debts_split(struct tl_reconcile *r, struct tl_why *why);
/* Afterward.  NULL: the list did not load it. */
const struct tl_list_debt *tl_list_debt_find(const struct tl_reconcile *r, const struct tl_id *id);
typedef void tl_list_case_visit(struct tl_reconcile *r, struct tl_list_debt *debt,
                                const struct tl_case *c);
/* tl_list_cases_each shows each debt that the reporting database has a case for. */
TL_MUST_USE enum tl_status tl_list_cases_each(struct tl_reconcile *r, tl_list_case_visit *visit,
                                              struct tl_why *why);
/* Sets `copy` of every debt. */
void tl_list_copies_load(struct tl_reconcile *r);
void tl_list_debts_free(struct tl_reconcile *r);

/* customers.c */
void tl_list_customers_find(struct tl_reconcile *r);
/* Sets `addressed` and `named` anew. */
void tl_list_customers_recall(struct tl_reconcile *r);
/* NULL: the debt's customer is not on the list. */
const struct tl_list_customer *tl_list_customer_of(const struct tl_reconcile *r,
                                                   const struct tl_list_debt *debt);
/* The same, or one that only the file of customers has. */
struct tl_list_customer *tl_list_any_customer_of(const struct tl_reconcile *r,
                                                 const struct tl_list_debt *debt);
/* What the list says of the customer that it has not said for this debt before. */
struct tl_list_news {
    bool name;
    bool address;
};
struct tl_list_news tl_list_news_for(const struct tl_list_customer *customer,
                                     const struct tl_list_debt *debt);
/* The key that ties the customer's debts on the ledger. */
struct tl_hash tl_list_subject(const struct tl_reconcile *r,
                               const struct tl_list_customer *customer);
/* The debt's former customer is still on the list, or the row's customer was in use before. */
bool tl_list_has_both_customers(const struct tl_reconcile *r, const struct tl_list_debt *debt);
bool tl_list_person_is_due(const struct tl_reconcile *r, const struct tl_list_debt *debt);
/* The debt's customer, if the list gives the debt a new address; or NULL. */
const struct tl_list_customer *tl_list_new_address_of(const struct tl_reconcile *r,
                                                      const struct tl_list_debt *debt);
/* moves.c: tells of, or records, the debts that such an address takes to another state. */
void tl_list_moves_warn(const struct tl_reconcile *r);
TL_MUST_USE enum tl_status tl_list_moves_send(const struct tl_reconcile *r, struct tl_why *why);
/* After tl_list_records_send. */
TL_MUST_USE enum tl_status tl_list_people_note(struct tl_reconcile *r, struct tl_why *why);

/* same_debt.c */
struct tl_row_days tl_list_days_of(const struct tl_case *c);
/* After tl_list_customers_find.  It sets the `verdict` of each debt that has a row. */
TL_MUST_USE enum tl_status tl_list_rows_judge(struct tl_reconcile *r, struct tl_why *why);
/* Whether the row names another person than the record under its number. */
struct tl_customer_draft;
bool tl_list_customer_is_other(const struct tl_reconcile *r, const struct tl_open_customer *row,
                               const struct tl_customer_draft *d);
/* After the comparison, and again after tl_list_records_compare. */
void tl_list_questions_block(struct tl_reconcile *r);
void tl_list_questions_warn(const struct tl_reconcile *r);

/* records.c */
/* After tl_list_customers_find.  It makes the records that earlier debts lack, and changes no
 * other.
 */
TL_MUST_USE enum tl_status tl_list_records_compare(struct tl_reconcile *r, struct tl_why *why);
size_t tl_list_unlisted_changes(const struct tl_reconcile *r);
void tl_list_records_warn(const struct tl_reconcile *r);
/* In the transaction that stores the labels. */
void tl_list_records_keep(struct tl_reconcile *r);
/* Copies the records to the debts, and then calls tl_list_people_note. */
TL_MUST_USE enum tl_status tl_list_records_send(struct tl_reconcile *r, struct tl_why *why);

/* fields.c: the PO number and the description */
/* After tl_list_records_compare. */
TL_MUST_USE enum tl_status tl_list_fields_compare(struct tl_reconcile *r, struct tl_why *why);
bool tl_list_fields_are_due(const struct tl_reconcile *r, const struct tl_list_debt *debt);
/* Adds those that are due to a person who is being stored, which saves a version of the vault. */
struct tl_people;
struct tl_stated_facts tl_list_stated_facts(const struct tl_reconcile *r,
                                            const struct tl_open_item *item);
void tl_list_fields_add(const struct tl_reconcile *r, struct tl_people *people,
                        struct tl_list_debt *debt);
/* After tl_list_records_send: stores the rest, and notes all. */
TL_MUST_USE enum tl_status tl_list_fields_send(struct tl_reconcile *r, struct tl_why *why);

/* billed.c, for fields.c: whom an invoice was billed to.  tl_list_billed_note is for a transaction.
 */
void tl_list_billed_begin(struct tl_reconcile *r);
bool tl_list_billed_is_due(const struct tl_reconcile *r, const struct tl_list_debt *debt);
void tl_list_billed_add(const struct tl_reconcile *r, struct tl_people *people,
                        const struct tl_list_debt *debt);
void tl_list_billed_note(const struct tl_reconcile *r, const struct tl_list_debt *debt);

/* lost_people.c */
/* After tl_list_customers_find.  It makes the whole person due where the vault has lost the data.
 */
TL_MUST_USE enum tl_status tl_list_lost_find(struct tl_reconcile *r, struct tl_why *why);

/* compare.c */
TL_MUST_USE enum tl_status tl_list_compare(struct tl_reconcile *r, struct tl_why *why);

/* losses.c */
/* It makes the debt's difference a write-off, if its row says so. */
void tl_list_write_off_find(const struct tl_reconcile *r, struct tl_list_debt *debt,
                            const struct tl_case *c, const struct tl_listing_plan *plan);
void tl_list_losses_warn(const struct tl_reconcile *r);

/* estimates.c */
/* It sets `row` and `estimate` of every debt. */
TL_MUST_USE enum tl_status tl_list_estimates_find(struct tl_reconcile *r, struct tl_why *why);
void tl_list_estimates_warn(const struct tl_reconcile *r);
/* In the transaction that begins the run. */
void tl_list_rows_keep(struct tl_reconcile *r);
/* After the entries are sent, it stores the questions, and corrects the debts that were not loaded.
 */
TL_MUST_USE enum tl_status tl_list_payers_settle(struct tl_reconcile *r, struct tl_why *why);

/* reassigned.c */
/* The row gives a debt that exists to another customer. */
bool tl_list_debt_moves(const struct tl_list_debt *debt);
/* After the comparison.  It blocks the rows that take a debt from another customer or source. */
void tl_list_reassigned_find(struct tl_reconcile *r);
void tl_list_reassigned_warn(const struct tl_reconcile *r);
/* After tl_list_label_keep, in its transaction. */
struct tl_label_writer;
void tl_list_reassigned_keep(struct tl_reconcile *r, struct tl_label_writer *labeling,
                             struct tl_list_debt *debt);
/* These record the moves on the ledger, and end their holds once the vault has the new customer. */
TL_MUST_USE enum tl_status tl_list_reassigned_send(struct tl_reconcile *r, struct tl_why *why);
TL_MUST_USE enum tl_status tl_list_reassigned_finish(struct tl_reconcile *r, struct tl_why *why);

/* scope.c */
void tl_list_currencies_find(struct tl_reconcile *r);
bool tl_list_debt_in_scope(const struct tl_reconcile *r, const struct tl_list_debt *debt);
/* The ledger can store its dates and amounts. */
bool tl_list_item_fits(const struct tl_open_item *item);
bool tl_list_debt_is_blocked(const struct tl_list_debt *debt);
/* Its row is surely about this debt, and is not refused. */
bool tl_list_debt_is_named(const struct tl_list_debt *debt);
/* It came too late for the list. */
bool tl_list_debt_is_newer(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                           const struct tl_case *c);

/* fee_doubts.c */
/* After the entries are sent.  It brings the reporting database up to date. */
TL_MUST_USE enum tl_status tl_list_fee_doubts_keep(struct tl_reconcile *r, struct tl_why *why);

/* entries.c */
/* Adds the entries of the changes that are neither blocked nor denied.  An entry's line is its
 * debt's place in r->debt, counted from 1. */
TL_MUST_USE enum tl_status tl_list_entries_make(const struct tl_reconcile *r,
                                                struct tl_batch *batch, struct tl_why *why);
/* The debt of that line keeps its first fault. */
void tl_list_fault_set(struct tl_reconcile *r, uint32_t line, const char *text, bool flagged);
/* tl_list_rows_try asks the contract about the changes that are not blocked, and sets `denied`. */
TL_MUST_USE enum tl_status tl_list_rows_try(struct tl_reconcile *r, struct tl_why *why);

/* apply.c */
void tl_list_label_keep(struct tl_reconcile *r, struct tl_label_writer *labeling,
                        const struct tl_list_debt *debt);
/* tl_list_entries_send makes the plan's entries and sends them, outside any run. */
TL_MUST_USE enum tl_status tl_list_entries_send(struct tl_reconcile *r, struct tl_why *why);

/* waits.c */
/* After the entries are sent, it stores and ends the holds of changes that were not recorded. */
TL_MUST_USE enum tl_status tl_list_waits_keep(const struct tl_reconcile *r, struct tl_why *why);
/* Ends those that began with that run. */
void tl_list_waits_undo(struct tl_records *records, int64_t run);

/* single.c */
/* *opened is false if the contract denied the invoice, or another program was first. */
TL_MUST_USE enum tl_status tl_list_single_open(struct tl_reconcile *r,
                                               const struct tl_list_debt *debt, bool *opened,
                                               struct tl_why *why);
/* TL_ERR_CONFLICT: the row is not the invoice that opened the debt. */
TL_MUST_USE enum tl_status tl_list_single_check(const struct tl_reconcile *r,
                                                struct tl_list_debt *debt, struct tl_why *why);
/* tl_list_single_finish labels the case, sets the customer's holds, and stores the name and
 * address. */
TL_MUST_USE enum tl_status tl_list_single_finish(struct tl_reconcile *r, struct tl_list_debt *debt,
                                                 bool opened, struct tl_why *why);

/* stops.c */
void tl_list_stops_find(struct tl_reconcile *r);

#endif
