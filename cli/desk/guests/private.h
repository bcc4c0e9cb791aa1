/* private.h -- what only the files of desk/guests share. */
#ifndef TL_DESK_GUESTS_PRIVATE_H
#define TL_DESK_GUESTS_PRIVATE_H

#include "base/spool.h"
#include "intake/encoding.h"
#include "lists/suggest.h"
#include "operations/input.h"
#include "records/guest_requests.h"
#include "reporting/court_dates.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/guest_work.h"
#include "tl/worklist.h"

/* ---- view.c ----
 * One guest's part of its host's reporting database.
 *
 * Every guest operation finds its accounts here, and nowhere else.  A view borrows the workspace,
 * and holds nothing that needs to be freed. */

#define TL_GUEST_PURPOSE "guest" /* in the vault's log */

struct tl_guest_view {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_why *why;
    uint32_t guest;
    bool client;
    struct tl_party_name name;
    const char *host; /* its id */
};

/* tl_guest_view_open takes the workspace's guest, and brings the database up to date. */
TL_MUST_USE enum tl_status tl_guest_view_open(struct tl_guest_view *v, struct tl_workspace *ws,
                                              struct tl_why *why);
/* The same for the host, which looks at what one of its guests has.  It updates nothing. */
struct tl_guest_view tl_guest_view_of(struct tl_workspace *ws, uint32_t guest, struct tl_why *why);

/* The columns of an account's row.  `held`: it is placed between the guest and its host now. */
#define TL_GUEST_ACCOUNT_COLUMNS                                                                   \
    TL_COLUMN("case", "account", CASE, .rank = 1),                                                 \
        TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),           \
        TL_COLUMN("name", "debtor", TEXT, .personal = true, .rank = 3),                            \
        TL_COLUMN("state", "status", WORD, .rank = 4),                                             \
        TL_COLUMN("held", "in collection", FLAG, .in = TL_IN_JSON),                                \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("placed_on", "placed", DATE), TL_COLUMN("placed_minor", "placed for", MONEY),    \
        TL_COLUMN("collected_minor", "paid in all", MONEY, .rank = 5),                             \
        TL_COLUMN("balance_minor", "balance", MONEY, .rank = 2),                                   \
        TL_COLUMN("ended_on", "ended", DATE, .sparse = true)

/* Shows each account as a row with those columns but `name`, the last placed first.  The visitor
 * may keep the row, and may run statements.  False ends the walk. */
struct tl_guest_visitor {
    bool (*visit)(void *host, struct tl_json *row);
    void *host;
};
TL_MUST_USE enum tl_status tl_guest_accounts_each(const struct tl_guest_view *v,
                                                  const struct tl_guest_visitor *visitor);
/* The caller's array with currency, accounts, open_accounts, placed_minor, collected_minor and
 * balance_minor. */
struct tl_json *tl_guest_totals(const struct tl_guest_view *v);

struct tl_guest_account {
    struct tl_json *row;
    const char *id; /* in hex; it borrows the row */
    bool held;
    uint16_t currency;
    int64_t placement; /* the record that began the last one; 0: none */
    /* A client has the case always, and an agency only while it holds it. */
    bool has_case;
    struct tl_case c;
    char *record;
};
/* By account number or id.  TL_ERR_NOT_FOUND has one sentence, whoever has such an account.  Free
 * the account also after a failure. */
TL_MUST_USE enum tl_status tl_guest_account_find(const struct tl_guest_view *v, const char *name,
                                                 struct tl_guest_account *out);
/* From a row with case, held and currency. */
TL_MUST_USE enum tl_status tl_guest_account_load(const struct tl_guest_view *v,
                                                 const struct tl_json *row,
                                                 struct tl_guest_account *out);
/* tl_guest_view_open, and the account that "case" names. */
TL_MUST_USE enum tl_status tl_guest_account_open(struct tl_guest_view *v,
                                                 struct tl_guest_account *out,
                                                 struct tl_workspace *ws,
                                                 const struct tl_arguments *in, struct tl_why *why);
/* TL_ERR_REFUSED unless it is held. */
TL_MUST_USE enum tl_status tl_guest_account_held(const struct tl_guest_view *v,
                                                 const struct tl_guest_account *account);
void tl_guest_account_free(struct tl_guest_account *account);

bool tl_guest_is_among(const char *word, const char *words);

/* parts: what the files of the guest operations share, beside view.h and sight.h. */

#define TL_GUEST_CASE_PARAM                                                                        \
    TL_PARAM("case", "the account number, or its id", TEXT, .required = true, .max = TL_NAME_MAX,  \
             .field = "name")
#define TL_GUEST_ACTION(NAME, RUN, PARAMS) TL_CHANGE(NAME, RUN, PARAMS, &tl_guest_action_shape, 0)
#define TL_GUEST_FILE(NAME, RUN, PARAMS, MEDIA, MORE)                                              \
    .name = (NAME), .run_file = (RUN), .params = (PARAMS), .needs = TL_MAY_READ | (MORE),          \
    .media = (MEDIA)
#define TL_GUEST_CSV "text/csv"
/* 20 MiB in base64. */
#define TL_GUEST_FILE_PARAMS                                                                       \
    TL_PARAM("name", "the file's name", TEXT, .required = true),                                   \
        TL_PARAM("file", "its content, in base64", TEXT, .required = true,                         \
                 .max = ((20 << 20) / 3 + 1) * 4, .is_file = true)

/* ---- action.c ---- */

extern const struct tl_column tl_guest_warning_columns[];
void tl_guest_warn(struct tl_json *warnings, const char *text);

/* Sends the result of a change to one account, and frees `warnings`, which may be NULL.  `status`
 * and `result` are what an operation of tl/actions.h gave; a failure is only returned. */
TL_MUST_USE enum tl_status tl_guest_report(const struct tl_guest_view *v, const char *account,
                                           enum tl_status status, const struct tl_json *result,
                                           struct tl_json *warnings, struct tl_sink *sink);
/* The same for one row with that outcome. */
TL_MUST_USE enum tl_status tl_guest_report_one(const struct tl_guest_view *v, const char *account,
                                               const char *what, const char *outcome,
                                               struct tl_sink *sink);
/* Runs one of the host's operations on an account that is held, and reports.  It passes on the
 * arguments that the operation knows.  `step`, if not NULL, is one more. */
TL_MUST_USE enum tl_status tl_guest_forward(const struct tl_guest_view *v,
                                            const struct tl_guest_account *account,
                                            struct tl_arguments in, const char *step,
                                            struct tl_sink *sink);
/* Reads "amount_minor" in the account's currency. */
TL_MUST_USE enum tl_status tl_guest_amount(const struct tl_guest_view *v,
                                           const struct tl_guest_account *account,
                                           const struct tl_arguments *in, int64_t *minor);

/* ---- reference.c ---- */

/* Gives an agency's payment the name that it has on the ledger.  The target names the case by its
 * id, and may borrow `room` afterward. */
TL_MUST_USE enum tl_status tl_guest_ref_mark(const struct tl_guest_view *v,
                                             struct tl_target *target,
                                             char room[TL_EXT_REF_MAX + 1u]);
/* Turns such a name in a row back into the agency's reference. */
void tl_guest_ref_unmark(const struct tl_guest_view *v, struct tl_json *row, const char *key);

/* ---- payments.c ---- */

/* The caller's array of an account's payments and reversals, oldest first: date, paid_on, payment,
 * method, amount_minor, currency and paid_to ("you" or "host"). */
struct tl_json *tl_guest_payments_of(const struct tl_guest_view *v,
                                     const struct tl_guest_account *account);
/* One of the guest's own payments.  It lives as long as the array. */
struct tl_guest_payment {
    const char *name;
    int32_t paid_on;
    int64_t amount_minor;
    int32_t reversed_on; /* or TL_DATE_NONE */
};
/* Gives them in turn; *at begins as 0. */
bool tl_guest_payment_next(const struct tl_json *payments, size_t *at,
                           struct tl_guest_payment *out);

/* Compares a payment with the guest's own.  *repeat: it has recorded one under that reference. */
TL_MUST_USE enum tl_status tl_guest_payment_check_double(const struct tl_guest_view *v,
                                                         const struct tl_guest_account *account,
                                                         const struct tl_pay_request *request,
                                                         bool *repeat);
/* Whether the amount is more than the guest knows to be owed.  `text` then says so. */
bool tl_guest_payment_exceeds(const struct tl_guest_view *v, const struct tl_guest_account *account,
                              int64_t minor, char text[TL_WHY_MAX]);

/* These record without any check against other parties' entries, whose errors would tell of them.
 * The sink gets tl_action_shape. */
TL_MUST_USE enum tl_status tl_guest_payment_record(const struct tl_guest_view *v,
                                                   struct tl_pay_request request,
                                                   struct tl_sink *sink);
TL_MUST_USE enum tl_status tl_guest_payment_reverse(const struct tl_guest_view *v,
                                                    struct tl_pay_reverse_request request,
                                                    const struct tl_guest_payment *payment,
                                                    struct tl_sink *sink);

/* ---- offer.c ---- */

/* Offers a client's account to its host, which accepts it; with NULL, every account that was never
 * placed.  `problems` gets a row with number and text for each that stays out.  *placed counts the
 * others. */
TL_MUST_USE enum tl_status tl_guest_offer(const struct tl_guest_view *v, const char *account,
                                          struct tl_json *problems, int64_t *placed);
/* The caller gets why a client's account cannot be placed now, as a sentence without its period.
 * NULL: it can, or it is not one that waits for that. */
struct tl_json *tl_guest_offer_obstacle(const struct tl_guest_view *v, const struct tl_json *row);
/* Words the denied offer of an account in `place`, which "is" or "will be" recorded. */
void tl_guest_offer_problem(char text[TL_WHY_MAX], const char *verb, const char *rule,
                            const char *reason, struct tl_bytes place);

/* ---- requests.c ---- */

extern const struct tl_column tl_guest_request_columns[];
/* The caller's array of the guest's requests, newest first; of one account, or with NULL of all. */
TL_MUST_USE enum tl_status tl_guest_requests_of(const struct tl_guest_view *v, const char *account,
                                                bool all, struct tl_json **out);
/* An agency asks to settle for the arguments' amount, and the sink gets the report. */
TL_MUST_USE enum tl_status tl_guest_ask_to_settle(const struct tl_guest_view *v,
                                                  const struct tl_guest_account *account,
                                                  const struct tl_arguments *in,
                                                  struct tl_sink *sink);

/* ---- statements.c ---- */

#define TL_GUEST_MONTH_PARAM TL_PARAM("month", "such as 2026-03", TEXT, .max = 7, .required = true)
/* The caller's array of the guest's statements, newest first. */
TL_MUST_USE enum tl_status tl_guest_statements_of(const struct tl_guest_view *v,
                                                  struct tl_json **out);
/* The caller's object with one month's `statements` and `payments`. */
TL_MUST_USE enum tl_status tl_guest_month_of(const struct tl_guest_view *v, const char *month,
                                             struct tl_json **out);

/* ---- sight.c ----
 * Which records and personal data of its own account a guest may see.
 *
 * A case outlasts its placements, and a report about a person reaches it from other debts.  So its
 * records can be those of other guests, or tell of them.  Whatever is not listed stays hidden.
 * Failures stay in the reporting database, unless a status is returned. */

struct tl_guest_record {
    uint64_t leaf;
    const char *date;
    const char *type;
    const struct tl_json *body;
    bool entry;
    bool own;      /* the guest wrote it */
    bool whole;    /* it may have every byte, and so a receipt */
    bool figures;  /* it may read the amounts and days; else only that it happened */
    bool corrects; /* it changes what earlier payments have earned */
};
/* A record lives until the visitor returns.  False ends the walk. */
struct tl_guest_record_visitor {
    bool (*visit)(void *host, const struct tl_guest_record *record);
    void *host;
};
/* The records of an account that the view has given, oldest first. */
void tl_guest_records_each(const struct tl_guest_view *v, const char *account,
                           const struct tl_guest_record_visitor *visitor);
/* Whether another guest wrote that record. */
bool tl_guest_is_rivals(const struct tl_guest_view *v, int64_t leaf);

#define TL_GUEST_DEBTOR_FIELDS                                                                     \
    "name customer_number creditor_name street street2 city state zip postcode country phone "     \
    "email joint_name joint_street joint_city joint_state joint_zip joint_phone joint_email"
/* Sets these `fields` of the debtor, each after `prefix`, in the row of each account whose debtor
 * the guest may know now.  The vault logs the reads. */
TL_MUST_USE enum tl_status tl_guest_debtors_add(const struct tl_guest_view *v,
                                                const struct tl_json *rows, const char *fields,
                                                const char *prefix);

/* What is due next in a suit.  Only a law firm has that, while it holds the account. */
struct tl_court_duty tl_guest_court_duty(const struct tl_guest_view *v,
                                         const struct tl_guest_account *account);

/* tl_guest_standing_add sets these in the account's row, if the guest has the case. */
#define TL_GUEST_STANDING_COLUMNS                                                                  \
    TL_COLUMN("due_on", "due since", DATE), TL_COLUMN("principal_minor", "principal", MONEY),      \
        TL_COLUMN("jurisdiction", "under the law of", TEXT),                                       \
        TL_COLUMN("restrictions", "restrictions", TEXT),                                           \
        TL_COLUMN("arrangement", "arrangement", TEXT), TL_COLUMN("suit", "suit", WORD),            \
        TL_COLUMN("suit_next", "next in the suit", TEXT),                                          \
        TL_COLUMN("suit_deadline_on", "its deadline", DATE),                                       \
        TL_COLUMN("settle_from_minor", "least settlement without approval", MONEY)
void tl_guest_standing_add(const struct tl_guest_view *v, const struct tl_guest_account *account);

/* Whether a client is told of records of this type on its accounts. */
bool tl_client_is_told(const char *type);

/* upload.c: a table that a guest has sent, while one operation reads it. */

extern const struct tl_names tl_guest_order_words;
#define TL_GUEST_UPLOAD_PARAMS                                                                     \
    TL_GUEST_FILE_PARAMS,                                                                          \
        TL_PARAM("sheet", "of a workbook; default: the one with the columns", TEXT),               \
        TL_ENCODING_PARAM,                                                                         \
        TL_PARAM("date_order", "needed if 03/04/2026 could be either: month or day first", WORD,   \
                 .words = &tl_guest_order_words),                                                  \
        TL_PARAM("preview", "only check the file, and record nothing", FLAG)

/* `done` is the key for the count of rows that are, or would be, recorded. */
#define TL_GUEST_UPLOAD_COLUMNS(DONE)                                                              \
    TL_COLUMN("preview", "only a preview", FLAG), TL_COLUMN("rows", "rows", NUMBER),               \
        TL_COLUMN(DONE, DONE, NUMBER), TL_COLUMN("known", "known already", NUMBER),                \
        TL_COLUMN("rejected", "with a problem", NUMBER),                                           \
        TL_COLUMN("amount_minor", "total of the rows that can be read", MONEY),                    \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END
extern const struct tl_column tl_guest_read_as_columns[], tl_guest_problem_columns[];
#define TL_GUEST_UPLOAD_SECTIONS(HEAD)                                                             \
    {                                                                                              \
        {.columns = (HEAD)},                                                                       \
            {.key = "columns",                                                                     \
             .title = "Columns",                                                                   \
             .list = true,                                                                         \
             .columns = tl_guest_read_as_columns},                                                 \
            {.key = "problems",                                                                    \
             .title = "Problems",                                                                  \
             .list = true,                                                                         \
             .columns = tl_guest_problem_columns},                                                 \
        {                                                                                          \
            .key = "warnings", .list = true, .columns = tl_guest_warning_columns                   \
        }                                                                                          \
    }

struct tl_guest_upload {
    struct tl_guest_view v;
    const char *name;
    const char *sheet;
    const char *encoding;
    enum tl_results_order order;
    bool preview;
    struct tl_spool spool;
    struct tl_listener listener; /* it adds to `warnings` */
    struct tl_json *head;
    struct tl_json *columns;
    struct tl_json *problems;
    struct tl_json *warnings;
};

/* The upload must not move.  tl_guest_upload_end must follow, also after a failure. */
TL_MUST_USE enum tl_status tl_guest_upload_begin(struct tl_guest_upload *u, struct tl_workspace *ws,
                                                 const struct tl_arguments *in, struct tl_why *why);
/* Makes a reader's failure one of the request, with the file's name in place of its path. */
enum tl_status tl_guest_upload_unreadable(const struct tl_guest_upload *u, enum tl_status status);
void tl_guest_upload_column(struct tl_guest_upload *u, struct tl_bytes column, const char *read_as);
/* `number` may be NULL. */
void tl_guest_upload_problem(struct tl_guest_upload *u, size_t line, const char *number,
                             const char *format, ...) TL_PRINTF(4, 5);
/* Sends the result if the status is TL_OK, and frees all.  With problems it is TL_ERR_PARTIAL. */
TL_MUST_USE enum tl_status tl_guest_upload_end(struct tl_guest_upload *u, enum tl_status status,
                                               const struct tl_shape *shape, struct tl_sink *sink);

/* ---- place_mapping.c ----
 * The mapping for a client's file of placements.
 *
 * It is the one that an import would suggest.  Nobody can edit it, so what it would leave to a
 * person comes from the request, or is an error that says what to change in the file. */

/* It writes the mapping to a new file, and adds to the upload's columns and warnings.  Free the
 * suggestion, which must be zeroed, also after a failure. */
TL_MUST_USE enum tl_status tl_guest_mapping_write(struct tl_guest_upload *u,
                                                  const struct tl_arguments *in,
                                                  struct tl_suggest *suggest, const char *path);

/* ---- requests.c ----
 * The steps of a request, for a guest and for its host alike.
 *
 * The view is the guest's, or has no guest if the other side is a member.  What is recorded on the
 * ledger names whoever the workspace acts for. */

enum tl_asking_kind { TL_ASKS_SETTLEMENT, TL_ASKS_SUIT, TL_ASKS_VERIFICATION };
extern const struct tl_names tl_asking_kind_words;

#define TL_REQUEST_PARAM                                                                           \
    TL_PARAM("request", "its id in the list", TEXT, .required = true, .max = 16)
#define TL_VENUE_PARAM                                                                             \
    TL_PARAM("venue", "of a suit, such as US-NY; default: the debt's jurisdiction", TEXT,          \
             .max = TL_VENUE_MAX)
#define TL_REQUEST_COLUMNS                                                                         \
    TL_COLUMN("request", "request", TEXT, .rank = 1),                                              \
        TL_COLUMN("case", "account", CASE, .rank = 2),                                             \
        TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),           \
        TL_COLUMN("kind", "kind", WORD, .rank = 3), TL_COLUMN("state", "status", WORD, .rank = 3), \
        TL_COLUMN("amount_minor", "amount", MONEY, .sparse = true, .rank = 4),                     \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("until_on", "until", DATE, .sparse = true),                                      \
        TL_COLUMN("venue", "venue", TEXT, .sparse = true),                                         \
        TL_COLUMN("firm", "attorney", TEXT, .sparse = true), TL_COLUMN("asked_on", "asked", DATE), \
        TL_COLUMN("answered_on", "answered", DATE, .sparse = true),                                \
        TL_COLUMN("held", "the account is in collection", FLAG, .in = TL_IN_JSON),                 \
        TL_COLUMN("may_approve", "can be approved now", FLAG, .in = TL_IN_JSON),                   \
        TL_COLUMN("may_decline", "can be declined", FLAG, .in = TL_IN_JSON),                       \
        TL_COLUMN("text", "in words", TEXT, .in = TL_IN_DATA)

/* The caller's row for a stored request (records/guest_requests.h).  Its state is open, approved,
 * declined, or lapsed: its placement or its time has ended. */
TL_MUST_USE enum tl_status tl_asking_row(const struct tl_guest_view *v,
                                         const struct tl_json *stored, struct tl_json **out);
/* Stores what "amount_minor", "venue" and the day named `until` ask for.  The same again, while it
 * is open, adds nothing.  *out is the caller's row. */
TL_MUST_USE enum tl_status tl_asking_make(const struct tl_guest_view *v,
                                          const struct tl_guest_account *account,
                                          enum tl_asking_kind kind, const struct tl_arguments *in,
                                          const char *until, struct tl_json **out);
/* The owner answers, and an approval takes effect.  The same answer again changes nothing.
 * TL_ERR_REFUSED: it has lapsed, or the contract denied it and it stays open. */
TL_MUST_USE enum tl_status tl_asking_answer(const struct tl_guest_view *v,
                                            const struct tl_json *row, bool approve);
/* The row with that id, or NULL. */
const struct tl_json *tl_asking_among(const struct tl_json *rows, const char *id);

/* As tl_guest_account_find.  Without a guest, `name` is the id of a case between two members. */
TL_MUST_USE enum tl_status tl_asking_account(const struct tl_guest_view *v, const char *name,
                                             struct tl_guest_account *out);

/* ---- requests_review.c ---- */

#define TL_ASKS_REVIEW "review"
/* Adds a row for each entry that a client has yet to review; with `account`, only for that one. */
TL_MUST_USE enum tl_status tl_review_requests_add(const struct tl_guest_view *v,
                                                  const char *account, struct tl_json *rows);
TL_MUST_USE enum tl_status tl_review_request_answer(const struct tl_guest_view *v,
                                                    const struct tl_json *row, bool approve);

/* ---- requests_peer.c ---- */

TL_MUST_USE enum tl_status tl_peer_request_post(const struct tl_guest_view *v,
                                                const struct tl_guest_request *request);
TL_MUST_USE enum tl_status tl_peer_answer_post(const struct tl_guest_view *v,
                                               const struct tl_json *row, bool approved);
/* As tl_guest_request_rows, with the members `asker` and `owner` in place of a guest. */
struct tl_json *tl_peer_request_rows(const struct tl_guest_view *v);
bool tl_guest_row_keep(void *host, struct tl_json *row);

#endif
