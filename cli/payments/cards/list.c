/* Lists card payments for staff, and ties them out against the ledger. */
#include "private.h"

#include "base/among.h"
#include "base/tell.h"
#include "base/today.h"
#include "result/emit.h"

#include "tl/basics.h"

#define SINCE_DAYS 60

static const struct tl_column payment_columns[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("shown", "id", TEXT, .in = TL_IN_TABLE, .rank = 1),
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("case", "debt", CASE, .rank = 2),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("debts", "debts", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("state", "state", WORD, .rank = 2),
    TL_COLUMN("automatic", "automatic", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("refunded_minor", "refunded", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("charged_back_minor", "charged back", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("posted_minor", "posted", MONEY, .rank = 4),
    TL_COLUMN("credit_minor", "credit", MONEY, .rank = 4, .sparse = true),
    TL_COLUMN("refunding_minor", "refunding", MONEY, .rank = 3, .sparse = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("payment", "processor's id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("note", "for a person", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column note_columns[] = {TL_COLUMN("shown", "id", TEXT, .rank = 1),
                                                TL_COLUMN("note", "note", TEXT, .rank = 1),
                                                TL_COLUMN_END};
static const struct tl_column total_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 1),
    TL_COLUMN("paid_minor", "paid", MONEY, .rank = 1),
    TL_COLUMN("refunded_minor", "refunded", MONEY, .rank = 2),
    TL_COLUMN("charged_back_minor", "charged back", MONEY, .rank = 2),
    TL_COLUMN("closed_minor", "closed", MONEY, .rank = 2, .sparse = true),
    TL_COLUMN("waiting_minor", "waiting", MONEY, .rank = 2),
    TL_COLUMN("ledger_minor", "on the ledger", MONEY, .rank = 1),
    TL_COLUMN("difference_minor", "difference", MONEY, .rank = 1),
    TL_COLUMN_END};

const struct tl_shape tl_card_list_shape = {
    .name = "card.list",
    .title = "card payments",
    .section = {
        {.key = "payments", .empty = "no card payments", .list = true, .columns = payment_columns},
        {.key = "notes",
         .title = "For a person",
         .list = true,
         .in = TL_IN_TABLE,
         .columns = note_columns},
        {.key = "totals", .title = "All time", .list = true, .columns = total_columns}}};
const struct tl_shape tl_card_shape = {
    .name = "card.payment", .title = "a card payment", .section = {{.columns = payment_columns}}};

/* ---- one payment ---- */

static void set_debts(struct tl_json *row, struct tl_action_session *a,
                      struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    int64_t asked = 0;
    int64_t credit = 0;
    size_t first;

    tl_checkout_look(a, checkout);
    first = tl_card_debt(a, &c->share[0].case_id);
    tl_json_set(row, "case", tl_json_hex(tl_bytes(c->share[0].case_id.b, TL_ID_BYTES)));
    if (first != SIZE_MAX && strcmp(a->debt[first].number, tl_json_get_chars(row, "case")) != 0)
        tl_json_set_str(row, "number", a->debt[first].number);
    for (size_t i = 0; i < c->shares; i++) {
        asked += c->share[i].amount_minor;
        credit += tl_checkout_credit(c, i);
    }
    tl_json_set_int(row, "debts", (int64_t)c->shares);
    tl_json_set_int(row, "amount_minor", c->paid_minor > 0 ? c->paid_minor : asked);
    tl_json_set_nonzero(row, "credit_minor", credit);
}

static struct tl_json *row_of(struct tl_card_session *k, const struct tl_action_session *open,
                              const char *id)
{
    struct tl_action_session a = {
        .ws = k->ws, .book = open->book, .why = k->why, .self = open->self, .former = true};
    struct tl_json *row = tl_json_object();
    struct tl_checkout checkout;
    const struct tl_course *c = &checkout.course;
    char day[11];

    if (tl_checkout_load(k, id, &checkout)) {
        tl_date_text(day, tl_card_day(c->paid_minor > 0 ? c->at_s[0] : checkout.made_s));
        TL_SET(row, TL_STR("id", id), TL_BYTES("shown", tl_bytes(id, 8)), TL_STR("date", day));
        set_debts(row, &a, &checkout);
        TL_SET(row, TL_STR("state", tl_course_states[c->state]),
               TL_BOOL("automatic", checkout.automatic),
               TL_INT("refunded_minor", c->back_minor[TL_CAUSE_REFUND]),
               TL_INT("charged_back_minor", c->back_minor[TL_CAUSE_CHARGEBACK]),
               TL_INT("posted_minor", tl_course_posted(c, TL_COURSE_ALL)),
               TL_INT("currency", c->currency),
               TL_TREE("payment", c->payment[0] != '\0' ? tl_json_str(c->payment) : NULL));
        tl_json_set_nonzero(
            row, "refunding_minor",
            tl_db_number(k->db,
                         "SELECT amount_minor FROM card_refund WHERE checkout = ? AND"
                         " done = 0",
                         TL_VALUES(id), 0));
    }
    if (checkout.due != checkout.done)
        tl_json_set_str(row, "note", "its latest event is not on the ledger yet");
    else if (tl_db_number(k->db,
                          "SELECT count(*) FROM card_checkout WHERE id = ? AND note NOT IN ('',"
                          " closed)",
                          TL_VALUES(id), 0) > 0)
        tl_json_set_str(row, "note", checkout.note);
    tl_checkout_free(&checkout);
    tl_card_debts_close(k, &a);
    return row;
}

void tl_checkout_show(struct tl_card_session *k, const char *id, struct tl_sink *sink)
{
    struct tl_json *row = NULL;
    struct tl_action_session a;

    tl_card_debts_open(k, &a);
    if (a.status == TL_OK)
        row = row_of(k, &a, id);
    tl_card_debts_close(k, &a);
    if (tl_card_session_ok(k))
        k->status = tl_emit(sink, &tl_card_shape, &row, k->why);
    else
        tl_json_free(row);
}

/* ---- the tie-out ---- */

struct card_tie_out {
    struct tl_action_session *a;
    struct tl_json *rows;
    int64_t ledger[1000]; /* by currency */
    bool differs;
};

static void take_total(struct card_tie_out *t, const struct tl_db_row *row)
{
    static const char *const keys[] = {"currency", "paid_minor", "refunded_minor",
                                       "charged_back_minor"};
    struct tl_json *total = tl_json_object();
    const int64_t posted = row->cell[5].number;
    const int64_t ledger = t->ledger[tl_row_int(row, "currency") % 1000];

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        tl_json_set_int(total, keys[i], row->cell[i].number);
    tl_json_set_nonzero(total, "closed_minor", row->cell[4].number);
    TL_SET(total,
           TL_INT("waiting_minor", row->cell[1].number - row->cell[2].number - row->cell[3].number -
                                       row->cell[4].number - posted),
           TL_INT("ledger_minor", ledger), TL_INT("difference_minor", ledger - posted));
    t->differs = t->differs || ledger != posted;
    tl_json_add(t->rows, total);
}

static void tie_out(struct tl_card_session *k, struct card_tie_out *t)
{
    /* A debt that has left the member no longer shows its balances, so its entries count as sent.
     */
    TL_EACH_ROW (
        row, k->db,
        "SELECT s.case_id, c.currency, CAST(sum(CASE WHEN e.type = ? THEN e.amount_minor"
        " WHEN e.type = ? THEN -e.amount_minor ELSE 0 END) AS INTEGER), CAST(sum(CASE WHEN"
        " e.type = ? THEN e.amount_minor ELSE 0 END) AS INTEGER) FROM card_entry e JOIN"
        " card_share s ON s.checkout = e.checkout AND s.place = e.place JOIN card_checkout c"
        " ON c.id = e.checkout WHERE e.outcome IN (1, 2) GROUP BY s.case_id, c.currency",
        TL_VALUES(TL_ENTRY_PAYMENT, TL_ENTRY_PAYMENT_REVERSAL, TL_ENTRY_REFUND_PAID)) {
        struct tl_db *book = t->a->book->db;
        const bool readable = tl_db_number(book, "SELECT party FROM case_now WHERE case_id = ?",
                                           row->cell, 1, 0) != 0;

        t->ledger[tl_row_int(row, "currency") % 1000] +=
            readable
                ? tl_db_number(book,
                               "SELECT CAST(coalesce(sum(amount_minor), 0) AS INTEGER) FROM payment"
                               " WHERE case_id = ? AND received_by = ? AND payment LIKE"
                               " '" TL_CARD_PREFIX "%'",
                               TL_VALUES(*tl_row_cell(row, "case_id"), t->a->ws->key.member), 0)
                : row->cell[2].number;
        t->ledger[tl_row_int(row, "currency") % 1000] -=
            row->cell[3].number; /* refunds of credit */
    }
    TL_EACH_ROW (row, k->db,
                 "SELECT currency, CAST(sum(paid_minor) AS INTEGER), CAST(sum(refunded_minor) AS"
                 " INTEGER), CAST(sum(charged_back_minor) AS INTEGER), CAST(sum(closed_minor) AS"
                 " INTEGER), CAST(sum(posted_minor) AS INTEGER) FROM card_checkout WHERE paid_minor"
                 " > 0 GROUP BY currency ORDER BY currency",
                 NULL, 0)
        take_total(t, row);
}

/* The records may have been restored from a backup that is older than the checkout. */
static void warn_of_strays(struct tl_card_session *k)
{
    struct tl_json *ids = tl_card_session_texts(
        k,
        "SELECT payment FROM card_fact f WHERE kind IN (?, ?) AND NOT EXISTS (SELECT 1 FROM"
        " card_checkout c WHERE c.id = f.ours) AND at_s > ? ORDER BY at_s",
        TL_VALUES(TL_FACT_PAID, TL_FACT_PAID_BY_BANK, k->now_s - (int64_t)SINCE_DAYS * TL_DAY_S));

    TL_EACH_ITEM (id, ids)
        tl_warn(tl_workspace_listener(k->ws), NULL,
                "the processor's payment %s has no checkout in the member's records; if it is a "
                "debtor's and the ledger lacks it, record it by hand",
                tl_json_chars(id));
    tl_json_free(ids);
}

/* ---- the list ---- */

static void add_row(struct tl_json *take[2], struct tl_json *row)
{
    const struct tl_json *note = tl_json_get(row, "note");

    if (note != NULL) {
        struct tl_json *line =
            TL_OBJECT(TL_SHARED("shown", row), TL_TREE("note", tl_json_keep(note)));

        tl_json_add(take[1], line);
    }
    tl_json_add(take[0], row);
}

/* It is no stored note, so that it ends with the credit. */
static struct tl_json *with_overpayment(struct tl_json *row, int64_t minor)
{
    char note[TL_CARD_NOTE];

    if (minor == 0 || tl_json_get(row, "note") != NULL)
        return row;
    TL_FORMAT(note, "%s was more than was owed; refund it, or apply the credit",
              TL_MONEY(minor, (uint16_t)tl_json_get_int(row, "currency"), TL_MONEY_FULL));
    tl_json_set_str(row, "note", note);
    return row;
}

static void add_id(void *ids, const char *id)
{
    if (!tl_json_holds(ids, id))
        tl_json_add(ids, tl_json_str(id));
}

/* Pages that nobody used are left out, and so are tries that never reached the card's bank. */
static struct tl_json *chosen(struct tl_card_session *k, const struct tl_card_list_request *request)
{
    const int64_t since_on = request->since.given ? request->since.days : tl_today() - SINCE_DAYS;
    const int64_t since_s =
        since_on * TL_DAY_S - INT64_C(60) * tl_local_offset_min(since_on * TL_DAY_S);

    if (request->waiting && request->since.given)
        tl_card_session_fail(k, TL_ERR_USAGE, "since", "what waits is listed whatever its date");
    return tl_card_session_texts(
        k,
        "SELECT id FROM card_checkout WHERE due <> done OR note NOT IN ('',"
        " closed) OR (? = 0 AND (made_s >= ? OR paid_s >= ?) AND (automatic = 1"
        " OR state NOT IN (0, 2)) AND id NOT IN (SELECT checkout FROM card_failure WHERE reason >="
        " ?)) ORDER BY made_s, id",
        TL_VALUES(request->waiting, since_s, since_s, TL_FAILURE_ACCOUNT));
}

enum tl_status tl_card_list(struct tl_workspace *ws, const struct tl_card_list_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[] = {tl_json_array(), tl_json_array(), tl_json_array()};
    struct tl_action_session a;
    struct card_tie_out t = {.a = &a, .rows = take[2]};
    struct tl_json *overpaid;
    struct tl_json *ids;
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    ids = chosen(&k, request);
    overpaid = tl_card_overpayments(&k);
    TL_EACH_MEMBER (member, overpaid)
        add_id(ids, member.key);
    warn_of_strays(&k);
    tl_card_debts_open(&k, &a);
    if (a.status == TL_OK)
        tie_out(&k, &t);
    for (size_t i = 0; i < tl_json_count(ids) && a.status == TL_OK && tl_card_session_ok(&k); i++) {
        const char *id = tl_json_chars(tl_json_at(ids, i));

        add_row(take, with_overpayment(row_of(&k, &a, id), tl_json_get_int(overpaid, id)));
    }
    tl_card_debts_close(&k, &a);
    tl_json_free(overpaid);
    tl_json_free(ids);
    if (!tl_card_session_ok(&k)) {
        for (size_t i = 0; i < TL_COUNT(take); i++)
            tl_json_free(take[i]);
        return k.status;
    }
    if (t.differs)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger differs from what was posted; if it still does in a minute, somebody "
                "may have reversed a card "
                "payment by hand");
    k.status = tl_emit(sink, &tl_card_list_shape, take, why);
    return k.status == TL_OK && t.differs ? TL_ERR_PARTIAL : k.status;
}
