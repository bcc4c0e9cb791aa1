/* A debt's menu and its running arrangement, as rows. */
#include "offers.h"

#include "base/tell.h"
#include "result/emit.h"

#define CURRENCY_COLUMN TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA)

static const struct tl_column payment_columns[] = {TL_COLUMN("installment", "installment", NUMBER),
                                                   TL_COLUMN("due_on", "due", DATE),
                                                   TL_COLUMN("amount_minor", "amount", MONEY),
                                                   TL_COLUMN("open_minor", "open", MONEY),
                                                   CURRENCY_COLUMN,
                                                   TL_COLUMN("state", "state", WORD),
                                                   TL_COLUMN_END};
static const struct tl_column offer_columns[] = {
    TL_COLUMN("offer", "offer", WORD, .rank = 1),
    TL_COLUMN("installments", "payments", NUMBER, .rank = 1),
    TL_COLUMN("every", "every", WORD, .rank = 1),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("last_minor", "last", MONEY, .rank = 3),
    TL_COLUMN("total_minor", "total", MONEY, .rank = 2),
    CURRENCY_COLUMN,
    TL_COLUMN("first_by", "first by", DATE, .rank = 2),
    TL_COLUMN_END};
static const struct tl_column share_columns[] = {
    TL_COLUMN("number", "invoice", TEXT, .personal = true),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    CURRENCY_COLUMN,
    TL_COLUMN("owed_minor", "balance", MONEY),
    TL_COLUMN("next_minor", "of the next payment", MONEY),
    TL_COLUMN_END};
#define NOT_CSV (TL_IN_TABLE | TL_IN_JSON)
/* `payments` has the debt's own share of `plan`. */
const struct tl_shape tl_plan_show_shape = {
    "plan_show",
    "A debt's running plan or settlement, and its menu",
    {{.key = "offers", .list = true, .columns = offer_columns},
     {.key = "payments", .list = true, .in = TL_IN_DATA, .columns = payment_columns},
     {.key = "plan", .list = true, .in = NOT_CSV, .columns = payment_columns},
     {"invoices", "THE PLAN COVERS", .list = true, .in = NOT_CSV, .columns = share_columns}}};

static struct tl_json *payment_rows(const struct tl_arranged *arranged)
{
    static const char *const states[] = {"paid", "coming", "late", "deferred"};
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < arranged->count; i++) {
        const struct tl_arranged_payment *payment = &arranged->payment[i];

        tl_json_add(rows, TL_OBJECT(TL_INT("installment", i + 1),
                                    TL_STR("due_on", TL_DATE(payment->due_on)),
                                    TL_INT("amount_minor", payment->amount_minor),
                                    TL_INT("open_minor", payment->open_minor),
                                    TL_INT("currency", arranged->currency),
                                    TL_STR("state", states[payment->state])));
    }
    return rows;
}

static void add_offer(struct tl_json *rows, const char *kind, const struct tl_offer *offer,
                      uint16_t currency)
{
    static const char *const periods[] = {"week", "two-weeks", "month"};
    struct tl_json *row = TL_OBJECT(TL_STR("offer", offer->settles ? "settlement" : kind),
                                    TL_INT("installments", offer->parts));

    if (!offer->settles)
        tl_json_set_str(row, "every", periods[offer->step]);
    TL_SET(row, TL_INT("amount_minor", offer->part_minor), TL_INT("last_minor", offer->last_minor),
           TL_INT("total_minor", offer->total_minor), TL_INT("currency", currency),
           TL_STR("first_by", TL_DATE(offer->first_on)));
    tl_json_add(rows, row);
}

static struct tl_json *offer_rows(const struct tl_offers *offers)
{
    struct tl_json *rows = tl_json_array();
    struct tl_offer least;

    for (uint32_t i = 0; i < offers->count; i++)
        add_offer(rows, "plan", &offers->offer[i], offers->currency);
    for (uint32_t step = 0; step <= TL_STEP_MONTH; step++)
        if (tl_offers_own(offers, 0, (enum tl_step)step, &least))
            add_offer(rows, "smallest", &least, offers->currency);
    return rows;
}

static void emit(struct tl_offer_session *o, struct tl_sink *sink)
{
    const struct tl_listener *listener = tl_workspace_listener(o->a.ws);
    struct tl_arranged arranged;
    struct tl_offers offers;
    struct tl_arranged whole;
    struct tl_json *shares = tl_arranged_read_whole(o, &whole);
    struct tl_json *rows;
    bool alone;

    if (o->a.status == TL_OK)
        tl_arranged_read(o, &arranged);
    if (o->a.status != TL_OK) {
        tl_json_free(shares);
        return;
    }
    alone = tl_offers_read(o, &offers);
    rows = offer_rows(&offers);
    if (!alone)
        tl_inform(listener, NULL, "no offers: only staff can change a plan for several invoices");
    else if (offers.closed != TL_MENU_OPEN)
        tl_inform(listener, NULL, "no offers: %s", tl_menu_closed_text(offers.closed));
    else if (o->c->segments.count != 0 && offers.count <= 1)
        tl_inform(listener, NULL, "the menu has no plans for a debt on which interest runs");
    else if (tl_json_count(rows) == 0)
        tl_inform(listener, NULL, "no offers: the balance is too small for the menu's plans");
    o->a.status =
        tl_emit(sink, &tl_plan_show_shape,
                (struct tl_json *[]){rows, payment_rows(&arranged), payment_rows(&whole), shares},
                o->a.why);
}

enum tl_status tl_plan_show(struct tl_workspace *ws, const struct tl_target *target,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_offer_session o;

    if (tl_offer_session_begin(&o, ws, target, why))
        emit(&o, sink);
    return tl_offer_session_free(&o);
}
