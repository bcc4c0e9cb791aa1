/* How one case stands: its figures, its person, and why it is with an agency. */
#include "private.h"

#include "actions/correction.h"
#include "actions/undoable.h"
#include "base/mem.h"
#include "base/today.h"
#include "client/requests.h"
#include "customer/columns.h"
#include "db/db_json.h"
#include "people/joint.h"
#include "records/labels.h"
#include "records/payers.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/creditor.h"
#include "workspace/customer_pause.h"
#include "workspace/parties.h"
#include "workspace/payer_figures.h"

#include "tl/file.h"

#define PAYMENTS_SHOWN 50u

#define PERSONAL(KEY, TITLE) TL_COLUMN(KEY, TITLE, TEXT, .personal = true)
static const struct tl_column case_columns[] = {
    TL_COLUMN("case", "case", TEXT),
    TL_COLUMN("number", "account number", TEXT),
    PERSONAL("customer", "customer"),
    TL_COLUMN("cases", "the customer's cases", NUMBER),
    TL_COLUMN("shared_number", "several creditors use the customer number", FLAG),
    TL_COLUMN("creditor", "creditor", TEXT),
    TL_COLUMN("stage", "stage", WORD),
    TL_COLUMN("ended", "closed", FLAG),
    TL_COLUMN("consumer", "a consumer's debt", FLAG),
    TL_COLUMN("debtors", "debtors", NUMBER),
    TL_COLUMN("owner", "owner", MEMBER),
    TL_COLUMN("holder", "holder", MEMBER),
    TL_COLUMN("agency", "agency", MEMBER),
    TL_COLUMN("placement", "placement", WORD),
    TL_COLUMN("suit", "suit", WORD),
    TL_COLUMN("deal", "plan or settlement", WORD),
    TL_COLUMN("loan", "it is repaid in installments", FLAG),
    TL_COLUMN("owned", "your member owns it", FLAG),
    TL_COLUMN("held", "your member holds it", FLAG),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("net_minor", "balance", MONEY),
    TL_COLUMN("written_off_minor", "written off", MONEY),
    TL_COLUMN("fee_minor", "fees owed", MONEY),
    TL_COLUMN("unexplained_minor", "changed by lists without explanation", MONEY),
    TL_COLUMN("customer_credit", "the customer has credit", FLAG),
    TL_COLUMN("customer_owes", "the customer has an open balance", FLAG),
    TL_COLUMN("customer_holds", "holds on the whole customer", TREE),
    TL_COLUMN("closed_on", "last closed day", DATE),
    TL_COLUMN("due_on", "due on", DATE),
    TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("last_paid_minor", "last payment", MONEY),
    TL_COLUMN("last_paid_on", "  on", DATE),
    TL_COLUMN("contacted_on", "last contact", DATE),
    TL_COLUMN("calls", "calls in 7 days", NUMBER),
    TL_COLUMN("calls_allowed", "  of", NUMBER),
    TL_COLUMN("local_time", "the debtor's time", TIME),
    TL_COLUMN("next_step", "next step", WORD),
    TL_COLUMN("next_is_due", "  is due", FLAG),
    TL_COLUMN("next_title", "  in words", TEXT),
    TL_COLUMN("next_detail", "  detail", TEXT),
    TL_COLUMN("placed", "why an agency has it", TREE),
    TL_COLUMN("script", "what to say in a call", TREE),
    TL_COLUMN("payments", "payments that stand", TREE),
    TL_COLUMN("customer_payments", "the customer's payments that stand", TREE),
    TL_COLUMN("undoable", "the customer's credits and refunds that can be undone", TREE),
    TL_COLUMN("disputes", "open disputes", TREE),
    TL_COLUMN("agencies", "the ledger's agencies", TREE),
    TL_COLUMN("may_correct", "your mandate lets you lower the balance", FLAG),
    TL_COLUMN("guest_agencies", "a guest agency can get it", FLAG),
    TL_COLUMN("customer_open", "the customer has an open debt", FLAG),
    TL_COLUMN("customer_free", "  without a plan or settlement", FLAG),
    TL_COLUMN("customer_autopay", "  with automatic payments", FLAG),
    TL_COLUMN("debits", "bank debits are set up", FLAG),
    TL_COLUMN("uncollectible_now", "no money may be asked for now", FLAG),
    TL_COLUMN("calls_held", "a hold forbids calls", FLAG),
    TL_COLUMN("recall_announced", "its recall is announced", FLAG),
    TL_COLUMN("unverified", "its dispute waits for a verification", FLAG),
    TL_COLUMN("reported", "opt-outs and protections of the customer", TREE),
    TL_COLUMN("documents", "it has a document", FLAG),
    TL_COLUMN("stopped", "an address is on the stop list", FLAG),
    TL_COLUMN("legal_hold", "a hold or dispute keeps its records", FLAG),
    TL_COLUMN("erasable", "its personal data may be erased", FLAG),
    TL_COLUMN("erasable_on", "  from", DATE),
    TL_COLUMN("emails", "the office can send email", FLAG),
    TL_COLUMN("link_ways", "how a pay link can go", TREE),
    TL_COLUMN("letters", "letters that can go", TREE),
    TL_COLUMN_END};
static const struct tl_column person_columns[] = {PERSONAL("name", "name"),
                                                  PERSONAL("phone", "phone"),
                                                  PERSONAL("email", "email"),
                                                  PERSONAL("street", "street"),
                                                  PERSONAL("street2", "unit"),
                                                  PERSONAL("city", "city"),
                                                  PERSONAL("state", "state"),
                                                  PERSONAL("zip", "ZIP code"),
                                                  PERSONAL("po_number", "PO number"),
                                                  PERSONAL("description", "description"),
                                                  PERSONAL("billed_to", "billed to"),
                                                  PERSONAL("stopped_address", "on the stop list"),
                                                  TL_COLUMN_END};
static const struct tl_column flag_columns[] = {TL_COLUMN("kind", "kind", WORD),
                                                TL_COLUMN("key", "which", WORD),
                                                TL_COLUMN("text", "what", TEXT), TL_COLUMN_END};
static const struct tl_column sum_columns[] = {
    TL_COLUMN("what", "what", TEXT), TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_column channel_columns[] = {
    TL_COLUMN("channel", "channel", WORD), TL_COLUMN("allowed", "possible", FLAG),
    TL_COLUMN("forbidden", "forbidden by a rule", FLAG), TL_COLUMN("reasons", "reasons", TREE),
    TL_COLUMN_END};

enum { CASE, PERSON, FLAGS, SUMS, CHANNELS, SECTIONS };
const struct tl_shape tl_standing_shape = {
    "case.standing",
    "How a case stands",
    {[CASE] = {.columns = case_columns},
     [PERSON] = {.key = "person", .columns = person_columns},
     [FLAGS] = {.key = "flags", .list = true, .columns = flag_columns},
     [SUMS] = {.key = "sums", .list = true, .columns = sum_columns},
     [CHANNELS] = {.key = "channels", .list = true, .columns = channel_columns}}};

static struct tl_json *rows_of(const struct tl_timeline *t, const char *sql)
{
    return tl_db_json_rows(t->book->db, sql, TL_VALUES(t->hex));
}

/* The record's balance lacks the interest since it was last booked. */
static int64_t accrued(const struct tl_timeline *t)
{
    return tl_case_owed(&t->c, t->book->closed_on) - tl_case_balance(&t->c);
}

static void set_parties(const struct tl_timeline *t, struct tl_json *row)
{
    const struct tl_genesis *names = t->book->names;
    struct tl_json *agencies = tl_json_array();
    struct tl_member member;

    TL_SET(row, TL_TREE("owner", tl_show_member(names, t->c.owner)),
           TL_TREE("holder", tl_show_member(names, t->c.holder)),
           TL_STR("suit", tl_name_of(&tl_legal_names, t->c.legal)),
           TL_BOOL("loan", t->c.instalments != 0),
           TL_STR("deal", tl_name_of(&tl_deal_names, t->c.deal)),
           TL_STR("placement", tl_name_of(&tl_placement_names, t->c.placement)));
    if (t->c.placement != TL_PLACEMENT_NONE)
        tl_json_set(row, "agency", tl_show_member(names, t->c.agency));
    tl_json_set_bool(row, "owned", t->c.owner == t->self);
    tl_json_set_bool(row, "held", t->c.holder == t->self);
    tl_json_set_flag(row, "may_correct",
                     t->c.holder == t->self && t->c.owner != t->self &&
                         tl_may_correct(t->ws, &t->c));
    for (uint32_t i = 0; i < TL_MEMBERS_MAX; i++)
        if (i != t->self && tl_genesis_member(names, i, &member) &&
            (member.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0)
            tl_json_add(agencies, tl_json_text(member.id));
    tl_json_set(row, "agencies", agencies);
    tl_json_set_flag(row, "guest_agencies",
                     t->c.owner == t->self && !tl_is_guest(t->self) && tl_has_guest_agency(t->ws));
    TL_LABEL_OF (label, t->records, &t->c.id)
        if (label->creditor.len > 0)
            tl_json_set(row, "creditor", tl_json_text(label->creditor));
}

struct receipt {
    const char *key; /* it begins with the day */
    const struct tl_json *row;
};
TL_ORDER(newest_first, struct receipt, TL_DESC(key));

/* The caller gets the newest of the receipts that stand. */
static struct tl_json *newest_of(const struct tl_json *receipts)
{
    struct tl_json *rows = tl_json_array();
    struct receipt *all = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_EACH_MEMBER (one, receipts)
        if (tl_json_get_int(one.value, "amount_minor") > 0 && one.key[0] != '#')
            TL_APPEND(all, count, cap, (struct receipt){one.key, one.value});
    TL_SORT(all, count, newest_first);
    for (size_t i = 0; i < count && i < PAYMENTS_SHOWN; i++)
        tl_json_add(rows, tl_json_keep(all[i].row));
    tl_mem_free(all);
    return rows;
}

static void add_share(struct tl_json *receipts, const struct tl_db_row *share)
{
    const char *key = tl_cell_chars(tl_row_cell(share, "receipt"));
    struct tl_json *receipt = tl_json_keep(tl_json_get(receipts, key));

    if (receipt == NULL)
        receipt = TL_OBJECT(TL_BYTES("date", tl_row_bytes(share, "paid_on")));
    if (tl_row_int(share, "amount_minor") > 0)
        tl_json_set(receipt, "payment", tl_json_text(tl_row_bytes(share, "payment")));
    tl_json_raise(receipt, "amount_minor", tl_row_int(share, "amount_minor"));
    tl_json_set(receipts, key, receipt);
}

/* Adds `whole_minor` to each payment: what stands of its receipt on all of the payer's debts.  The
 * caller gets the payer's receipts. */
static struct tl_json *add_receipts(const struct tl_timeline *t, const struct tl_json *payments)
{
    struct tl_json *payers = tl_payers_load(t->records, &t->c.id);
    struct tl_json *customers = tl_payer_others(payers, t->customer);
    struct tl_json *sums = tl_json_object();
    struct tl_json *newest;

    tl_json_add(customers, tl_json_str(t->customer));
    TL_EACH_ITEM (customer, customers)
        TL_FEW_ROWS (
            row, t->book->db,
            "SELECT p.receipt, p.payment, p.paid_on, p.amount_minor FROM case_now own CROSS JOIN "
            "name n CROSS JOIN"
            " case_now c CROSS JOIN payment p WHERE own.case_id = ? AND n.customer = ? AND"
            " c.case_id = n.case_id AND c.owner = own.owner AND c.currency = own.currency AND"
            " p.case_id = c.case_id",
            TL_VALUES(t->hex, tl_json_chars(customer)))
            add_share(sums, row);
    TL_EACH_ITEM (each, payments) {
        struct tl_json *payment = tl_json_keep(each);

        tl_json_set_int(payment, "whole_minor",
                        tl_json_get_int(tl_json_get(sums, tl_json_get_str(payment, "receipt")),
                                        "amount_minor"));
        tl_json_free(payment);
    }
    newest = newest_of(sums);
    tl_json_free(sums);
    tl_json_free(customers);
    tl_json_free(payers);
    return newest;
}

static void set_undoable(const struct tl_timeline *t, struct tl_json *row)
{
    struct tl_json *all = tl_undoable_of(t->book, t->records, &t->c.id, t->self);
    struct tl_json *possible = tl_json_array();

    TL_EACH_ITEM (one, all)
        if (tl_json_get(one, "obstacle") == NULL)
            tl_json_add(possible, tl_json_keep(one));
    tl_json_set(row, "undoable", possible);
    tl_json_free(all);
}

/* The holds that are stored for the whole customer, or for the parent whose address it shares. */
static void set_customer_holds(const struct tl_timeline *t, struct tl_json *row)
{
    struct tl_json *kinds = tl_json_array();
    const uint32_t holds = tl_customer_pause_of(t->records, t->book, &t->c.id);

    for (uint8_t hold = 0; hold < TL_HOLDS; hold++) {
        const char *key = tl_name_of(&tl_hold_names, hold);
        TL_TEXT(text, "On hold: %s", tl_hold_title(key));

        if ((holds >> hold & 1u) != 0)
            tl_json_add(kinds, TL_OBJECT(TL_STR("key", key), TL_STR("text", text)));
    }
    tl_json_set(row, "customer_holds", kinds);
}

static void set_customer_money(const struct tl_timeline *t, struct tl_json *row)
{
    if (t->customer == NULL)
        return;
    TL_FIRST_ROW (
        sums, t->book->db,
        "SELECT max(c.credit_minor) AS credit, max(c.owed_minor) AS owed FROM name n CROSS JOIN "
        "case_now c"
        " WHERE c.case_id = n.case_id AND c.party <> 0 AND n.customer = ? AND c.currency = ?",
        TL_VALUES(t->customer, (int64_t)t->c.currency))
        TL_SET(row, TL_BOOL("customer_credit", tl_row_int(sums, "credit") > 0),
               TL_BOOL("customer_owes", tl_row_int(sums, "owed") > 0));
}

/* The name of an undone payment is free for one with another date. */
static void set_money(const struct tl_timeline *t, struct tl_json *row)
{
    struct tl_json *payments = rows_of(
        t, "SELECT payment, paid_on AS date, CAST(sum(amount_minor) AS BIGINT) AS amount_minor,"
           " min(receipt) AS receipt FROM payment p"
           " WHERE case_id = ? AND payment IS NOT NULL GROUP BY case_id, payment, paid_on"
           " HAVING sum(amount_minor) > 0 ORDER BY 2 DESC, max(leaf) DESC LIMIT 50");
    int64_t days;

    tl_json_set_int(row, "currency", t->c.currency);
    tl_json_set_int(row, "net_minor", tl_case_net(&t->c) + accrued(t));
    if (t->c.written_off_minor > 0 && !t->c.rest_forgiven)
        tl_json_set_int(row, "written_off_minor", t->c.written_off_minor);
    if (t->c.fee_minor > 0 && !tl_case_ended(&t->c))
        tl_json_set_int(row, "fee_minor", t->c.fee_minor);
    if (t->c.unexplained_minor != 0)
        tl_json_set_int(row, "unexplained_minor", t->c.unexplained_minor);
    set_customer_money(t, row);
    if (t->customer != NULL)
        tl_json_set(row, "customer_payments", add_receipts(t, payments));
    set_undoable(t, row);
    tl_json_set_day(row, "closed_on", t->book->closed_on);
    tl_json_set_day(row, "due_on", t->c.due_on);
    if (!tl_case_ended(&t->c) &&
        tl_case_feature(&t->c, TL_FEATURE_DAYS_PAST_DUE, tl_today(), &days))
        tl_json_set_int(row, "days_past_due", days);
    TL_SET(row,
           TL_TREE("last_paid_minor",
                   tl_json_keep(tl_json_get(tl_json_at(payments, 0), "amount_minor"))),
           TL_TREE("last_paid_on", tl_json_keep(tl_json_get(tl_json_at(payments, 0), "date"))),
           TL_TREE("payments", payments));
}

static struct tl_json *last_event(struct tl_timeline *t, const char *type)
{
    struct tl_json *event = NULL;

    TL_FIRST_ROW (row, t->book->db,
                  TL_EVENT_SELECT
                  "case_now c CROSS JOIN leaf l WHERE c.case_id = ? AND l.case_id ="
                  " c.case_id AND l.type = ? AND l.void = 0 ORDER BY l.leaf DESC LIMIT 1",
                  TL_VALUES(t->hex, type)) {
        enum tl_topic topic;

        event = tl_event_of(t, row, &topic);
    }
    return event;
}

/* The offer has the reason: a rule of the policy, or the entry of a person right before it. */
static void set_placed(struct tl_timeline *t, struct tl_json *row)
{
    struct tl_json *offered = last_event(t, "PLACEMENT_OFFERED");
    struct tl_json *chosen = last_event(t, "PLACEMENT_OFFER");

    if (chosen != NULL && tl_db_number(t->book->db, "SELECT cause FROM leaf WHERE leaf = ?",
                                       TL_VALUES(tl_json_get_int(offered, "leaf")),
                                       -1) == tl_json_get_int(chosen, "leaf")) {
        tl_json_free(offered);
        offered = tl_json_keep(chosen);
    }
    if (offered != NULL)
        tl_event_explain(t, offered);
    tl_json_set(row, "placed", offered);
    tl_json_free(chosen);
}

#define CASES_OF_CUSTOMER                                                                          \
    "SELECT count(*) FROM name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND c.party <>" \
    " 0 AND c.undone = 0 AND n.customer = ?"

static int64_t cases_of_customer(const struct tl_timeline *t)
{
    const struct tl_cell cells[] = {tl_cell_text(t->customer), tl_cell_text(t->hex)};

    if (t->customer == NULL)
        return 1;
    if (!t->shared)
        return tl_db_number(t->book->db, CASES_OF_CUSTOMER, cells, 1, 1);
    return tl_db_number(t->book->db,
                        CASES_OF_CUSTOMER
                        " AND c.owner = (SELECT owner FROM case_now WHERE case_id = ?)",
                        cells, 2, 1);
}

/* The outbox reads every debt that a message names, which would slow a large customer's pages. */
#define OUTBOX_CASES_MAX 100

static struct tl_json *case_row(struct tl_timeline *t, const struct tl_standing_request *request)
{
    const bool personal = request->purpose != NULL;
    const struct tl_facets *facets = tl_outlook_of(t->outlook, &t->c).facets;
    struct tl_json *row = TL_OBJECT(TL_STR("case", t->hex), TL_FILLED("number", t->number),
                                    TL_FILLED("customer", personal ? t->customer : NULL));

    tl_json_set_int(row, "cases", cases_of_customer(t));
    TL_SET(row, TL_BOOL("shared_number", t->shared),
           TL_STR("stage", tl_name_of(&tl_stage_names, t->c.stage)),
           TL_BOOL("ended", tl_case_ended(&t->c)));
    tl_json_set_bool(row, "consumer", t->c.debt_class == TL_DEBT_CONSUMER);
    if (facets != NULL)
        tl_json_set_int(row, "debtors", tl_facets_debtors(facets));
    tl_json_set_day(row, "contacted_on", tl_last_contact(t->book, t->records, t->hex));
    tl_json_set(row, "disputes",
                rows_of(t, "SELECT name AS dispute, opened_on, reason, regime FROM dispute WHERE"
                           " case_id = ? AND open <> 0 ORDER BY leaf"));
    set_parties(t, row);
    set_customer_holds(t, row);
    set_money(t, row);
    tl_standing_next(
        t, row, personal && !request->brief && tl_json_get_int(row, "cases") <= OUTBOX_CASES_MAX);
    if (t->c.placement != TL_PLACEMENT_NONE)
        set_placed(t, row);
    return row;
}

static void add_sum(const struct tl_timeline *t, struct tl_json *rows, const char *what,
                    int64_t minor)
{
    tl_json_add(rows, TL_OBJECT(TL_STR("what", what), TL_INT("amount_minor", minor),
                                TL_INT("currency", t->c.currency)));
}

static void add_sums(const struct tl_timeline *t, struct tl_json *rows)
{
    struct tl_json *kinds = rows_of(
        t, "SELECT CASE WHEN kind = 'accrual' THEN 'interest' ELSE kind END AS kind,"
           " CAST(sum(amount_minor) AS BIGINT) AS minor FROM posting WHERE case_id = ? GROUP BY 1"
           " HAVING sum(amount_minor) <> 0 ORDER BY min(day), min(leaf)");

    TL_EACH_ITEM (item, kinds) {
        const char *kind = tl_json_get_str(item, "kind");
        const int64_t minor = tl_json_get_int(item, "minor");

        add_sum(t, rows,
                strcmp(kind, "payment") == 0 && minor < 0 ? "Payments"
                                                          : tl_posting_words(kind, minor),
                minor);
    }
    if (accrued(t) != 0)
        add_sum(t, rows, "Interest not billed yet", accrued(t));
    tl_json_free(kinds);
}

static void add_script(struct tl_timeline *t, struct tl_json *row,
                       const struct tl_work_person *person)
{
    struct tl_due_list list = {.outlook = t->outlook};
    const struct tl_due *due = tl_case_ended(&t->c) || t->c.holder != t->self
                                   ? NULL
                                   : tl_due_add_case(&list, t->book, &t->c.id);

    if (due != NULL) {
        struct tl_json *own = t->c.owner == t->self ? tl_own_name(t->ws) : NULL;
        struct tl_json *creditor = tl_creditor_name(t->ws, &t->c.id, t->c.owner, own);

        tl_json_set(
            row, "script",
            tl_call_script(t->records, &(struct tl_call_context){t->book, t->ws->key.member, due,
                                                                 person, tl_json_chars(creditor)}));
        tl_json_free(creditor);
        tl_json_free(own);
    }
    tl_due_free(&list);
}

static void set_billed(struct tl_json *row, const struct tl_work_person *p)
{
    char text[sizeof p->email + sizeof p->street + sizeof p->city + 8u] = "";

    if (p->billed_postal)
        TL_SHORTEN(text, "%s%s%s, %s", p->billed_email ? p->email : "", p->billed_email ? "; " : "",
                   p->street, p->city);
    tl_json_set_filled(row, "billed_to", p->billed_email && !p->billed_postal ? p->email : text);
    tl_wipe(text, sizeof text);
}

static enum tl_status add_person(struct tl_timeline *t, const struct tl_standing_request *request,
                                 struct tl_json *take[SECTIONS], struct tl_why *why)
{
    const struct tl_vault_query query = {t->c.id, tl_bytes_str(request->purpose)};
    struct tl_work_person p = {.identity.born_on = TL_DATE_NONE};
    struct tl_personal data;
    enum tl_status status = tl_ask_vault_get(t->ws->client, &query, &data, why);
    const bool found = status == TL_OK;

    if (found)
        tl_work_person_take(&p, &data);

    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED) {
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    take[PERSON] = tl_json_object();
    TL_SET(take[PERSON], TL_FILLED("name", p.name), TL_FILLED("phone", p.phone),
           TL_FILLED("email", p.email), TL_FILLED("street", p.street),
           TL_FILLED("street2", p.street2), TL_FILLED("city", p.city), TL_FILLED("state", p.state),
           TL_FILLED("zip", p.postcode), TL_FILLED("po_number", p.po_number),
           TL_FILLED("description", p.description));
    if (found)
        tl_work_debtor_take(&p, &data, 0);
    set_billed(take[PERSON], &p);
    if (found)
        tl_json_set(take[PERSON], "stopped_address", tl_standing_stopped(t, &p, &data));
    TL_SET(take[CASE], TL_FLAG("stopped", tl_json_get(take[PERSON], "stopped_address") != NULL));
    if (status == TL_OK && !request->brief)
        add_script(t, take[CASE], &p);
    if (status == TL_OK && !request->brief && !tl_case_ended(&t->c) && t->c.holder == t->self)
        status = tl_standing_channels(t, &p, take[CASE], take[CHANNELS], why);
    if (status == TL_OK)
        tl_standing_means(t, &p, request->brief ? NULL : take[CHANNELS], take[CASE]);
    tl_wipe(&p, sizeof p);
    return status;
}

enum tl_status tl_case_standing(struct tl_workspace *ws, const struct tl_standing_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[SECTIONS] = {[SUMS] = tl_json_array(), [CHANNELS] = tl_json_array()};
    struct tl_timeline t;
    enum tl_status status = tl_timeline_open(&t, ws, &request->name, why);

    if (status == TL_OK) {
        take[CASE] = case_row(&t, request);
        take[FLAGS] = tl_standing_flags(&t);
        if (!request->brief)
            add_sums(&t, take[SUMS]);
        if (request->purpose != NULL)
            status = add_person(&t, request, take, why);
        else
            tl_standing_means(&t, NULL, NULL, take[CASE]);
        if (request->purpose == NULL && !request->brief)
            add_script(&t, take[CASE], NULL);
    }
    status = tl_timeline_close(&t, status, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_standing_shape, take, why);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(take[i]);
    return status;
}
