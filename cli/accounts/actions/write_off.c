/* Writes an invoice off, whole or in part, and undoes that (ADR 100). */
#include "booked.h"

#include "base/tell.h"
#include "import/runs.h"

#include "tl/listing.h"
#include "tl/loss.h"
#include "tl/write_off.h"

/* A write-off that stands. */
struct written {
    struct tl_action_session *a;
    const char *wanted_ref; /* NULL: any */
    int64_t wanted_minor;   /* 0: any */
    char ref[TL_ACT_REF];
    int32_t on;
    int64_t minor; /* 0: none was found */
};

/* The newest that fits. */
static struct written written_find(struct tl_action_session *a, const char *ref, int64_t minor)
{
    struct written w = {.a = a, .wanted_ref = ref, .wanted_minor = minor};

    if (a->status != TL_OK)
        return w;
    TL_FEW_ROWS (
        row, a->book->db,
        "SELECT l.ref, p.day, p.amount_minor FROM posting p JOIN leaf l ON l.leaf = p.leaf"
        " WHERE p.case_id = ? AND p.kind = 'write_off' AND l.type = 'ADJUSTMENT' AND l.ref IS"
        " NOT NULL ORDER BY p.leaf DESC",
        TL_VALUES(TL_ID_TEXT(&a->debt[0].c.id))) {
        TL_ROW_COPY(w.ref, row, "ref");
        if ((w.wanted_ref != NULL && strcmp(w.wanted_ref, w.ref) != 0) ||
            (w.wanted_minor != 0 && w.wanted_minor != -tl_row_int(row, "amount_minor")) ||
            !tl_act_has_ref(w.a, 0, TL_ENTRY_ADJUSTMENT, w.ref))
            continue;
        w.on = (int32_t)tl_row_int(row, "day");
        w.minor = -tl_row_int(row, "amount_minor");
        break;
    }
    a->status = tl_casebook_status(a->book, a->why);
    return w;
}

static void check_invoice(struct tl_action_session *a)
{
    const struct tl_case *c;

    if (a->status != TL_OK)
        return;
    c = &a->debt[0].c;
    if (c->owner != a->self)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "only the creditor can write off an invoice");
    if (!tl_listing_follows(c))
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "the debt has ended: it is %s",
                    tl_name_of(&tl_stage_names, c->stage));
    if (c->principal_charged_minor == 0)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "'%s' is a credit, not an invoice", a->debt[0].number);
}

/* ---- a write-off ---- */

/* With the interest that the contract books before the entry. */
static int64_t owed_on(const struct tl_action_session *a)
{
    const struct tl_case *c = &a->debt[0].c;
    const int32_t on = a->on <= a->book->closed_on ? a->on : a->book->closed_on + 1;
    const int64_t pending = tl_case_pending(c, on);

    return tl_case_balance(c) + (pending > 0 ? pending : 0);
}

/* The last decrease that a list left unexplained, if no later list took it back. */
static struct tl_movement last_fall(const struct tl_case *c)
{
    struct tl_movement fall = {.on = TL_DATE_NONE};
    struct tl_list rows = c->list_rows;
    struct tl_list_row row;

    while (tl_list_next(&rows, &tl_list_row_record, &row))
        if (row.unexplained_minor != 0)
            fall = (struct tl_movement){.on = row.on, .amount_minor = -row.unexplained_minor};
    return fall.amount_minor > 0 ? fall : (struct tl_movement){.on = TL_DATE_NONE};
}

static bool is_in_list(struct tl_action_session *a, enum tl_pay_listed listed, int64_t amount,
                       struct tl_movement fall)
{
    char money[TL_MONEY_TEXT];

    if (listed != TL_PAY_LISTED_UNKNOWN || fall.amount_minor == 0)
        return listed == TL_PAY_LISTED_YES;
    if (owed_on(a) == 0)
        return true;
    if (amount != 0 && amount <= fall.amount_minor && amount != owed_on(a))
        tl_act_fail(a, TL_ERR_CONFLICT, "listed",
                    "the list of %s lowered '%s' by %s without explanation; was that this "
                    "write-off?",
                    TL_DATE(fall.on), a->debt[0].number, tl_act_money(money, a, fall.amount_minor));
    return false;
}

/* The books may write an invoice off by a credit memo, which is a row of its own. */
static void check_no_memo(struct tl_action_session *a, enum tl_pay_listed listed, int64_t amount)
{
    const struct tl_case *c = &a->debt[0].c;
    char text[TL_ACT_DOUBTS];

    if (listed == TL_PAY_LISTED_NO ||
        !tl_act_has_memo(a, c, amount != 0 ? amount : tl_listing_sums(c).listed_minor, text))
        return;
    if (listed == TL_PAY_LISTED_UNKNOWN)
        tl_act_fail(a, TL_ERR_CONFLICT, "listed", "%s; was that this write-off?", text);
    else if (last_fall(c).amount_minor == 0)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "nothing is left to write off: %s; apply it to the invoice in your books",
                    text);
}

/* Settles the step's amount and the operation's day. */
static void plan(struct tl_action_session *a, struct tl_act_step *step, enum tl_pay_listed listed)
{
    const struct tl_movement fall = last_fall(&a->debt[0].c);
    const bool in_list = is_in_list(a, listed, step->amount_minor, fall);
    const int64_t most = in_list ? fall.amount_minor : owed_on(a);
    char money[TL_MONEY_TEXT];

    if (step->amount_minor == 0)
        step->amount_minor = most;
    if (most == 0 || step->amount_minor > most)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    in_list ? "the lists left only %s unexplained on '%s'"
                            : "only %s is owed on '%s'",
                    tl_act_money(money, a, most), a->debt[0].number);
    if (in_list && a->status == TL_OK && fall.on < a->on)
        a->on = fall.on; /* a list shows only what is dated up to its own day */
    a->debt[0].share = step->amount_minor;
    if (!in_list)
        tl_act_check_unlisted(a, step, listed);
}

/* False: a list or a colleague has recorded it. */
static bool is_first(struct tl_action_session *a, struct tl_act_step step, bool again)
{
    const struct tl_case *c = &a->debt[0].c;
    const struct written earlier = written_find(a, NULL, step.amount_minor);
    char money[TL_MONEY_TEXT];
    char day[11];

    if (earlier.minor == 0 || again)
        return true;
    tl_date_text(day, earlier.on);
    if (owed_on(a) == 0 && last_fall(c).amount_minor == 0) {
        step.amount_minor = earlier.minor;
        (void)memcpy(step.ref, earlier.ref, sizeof step.ref);
        tl_act_add(a, step, NULL);
        return false;
    }
    if (step.amount_minor == 0 || c->written_off_minor == 0 ||
        strncmp(earlier.ref, "list/", 5) != 0)
        return true;
    TL_TEXT(text, "the list of %s has already written off %s of '%s'", day,
            tl_act_money(money, a, earlier.minor), a->debt[0].number);
    if (a->target->doubts == TL_DOUBTS_ASK || (a->target->ref != NULL && !a->target->automatic_ref))
        tl_act_doubt(a, "%s, and this adds to it", text);
    else
        tl_act_fail(a, TL_ERR_CONFLICT, "again", "%s", text);
    return a->status == TL_OK;
}

void tl_act_remind_to_book(struct tl_action_session *a, size_t debt)
{
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&a->debt[debt].c.id));

    if (a->status != TL_OK || a->steps == 0 || a->step[a->steps - 1u].outcome != TL_STEP_RECORDED ||
        !tl_runs_have_listed(a->records, &id))
        return;
    tl_warn(tl_workspace_listener(a->ws), NULL,
            "book the %s in your accounting system too; it stands here while your lists still show "
            "the amount",
            a->step[a->steps - 1u].what);
}

enum tl_status tl_write_off(struct tl_workspace *ws, const struct tl_write_off_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_ADJUSTMENT, .what = "write-off"};
    struct tl_action_session a;
    struct tl_body_adjustment body;
    int64_t owed;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    step.amount_minor = tl_act_amount(&a, &request->amount, false);
    check_invoice(&a);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    tl_act_name(&a, "write-off", step.amount_minor);
    if ((request->target.ref == NULL || !tl_act_has_ref(&a, 0, step.type, a.ref)) &&
        !is_first(&a, step, request->again))
        return tl_act_end(&a, sink);
    if (!tl_act_is_new(&a, step, request->again && request->target.ref == NULL))
        return tl_act_end(&a, sink);
    owed = owed_on(&a);
    check_no_memo(&a, request->listed, step.amount_minor);
    plan(&a, &step, request->listed);
    body = tl_write_off_body(step.amount_minor);
    tl_act_add(&a, step, &body);
    tl_act_send(&a);
    if (owed > 0 && request->listed != TL_PAY_LISTED_YES)
        tl_act_remind_to_book(&a, 0);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}

/* ---- its undo ---- */

enum tl_status tl_write_off_undo(struct tl_workspace *ws,
                                 const struct tl_write_off_undo_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;
    struct written written;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    (void)tl_act_amount(&a, &(struct tl_amount){0}, false);
    check_invoice(&a);
    written = written_find(&a, request->write_off, 0);
    if (a.status == TL_OK && written.minor == 0)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "'%s' has no write-off%s", a.debt[0].number,
                    request->write_off != NULL ? " with that reference" : "");
    if (a.status != TL_OK)
        return tl_act_free(&a);
    if (tl_loss_unbooked(&a.debt[0].c, INT64_MAX).minor < written.minor &&
        tl_listing_sums(&a.debt[0].c).listed_on >= written.on)
        tl_act_doubt(&a,
                     "a list has shown this decrease, so it is owed only once a list has it again");
    tl_act_name(&a, "undo", written.minor);
    tl_act_add(
        &a,
        (struct tl_act_step){0, TL_ENTRY_UNDO, "write-off undone", .amount_minor = written.minor},
        &(struct tl_body_undo){.about = TL_ENTRY_ADJUSTMENT,
                               .entry_ref = tl_bytes_str(written.ref),
                               .entry_on = written.on,
                               .bucket = TL_BUCKET_PRINCIPAL,
                               .amount_minor = -written.minor});
    return tl_act_end(&a, sink);
}
