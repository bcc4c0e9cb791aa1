/* Takes a debt's itemization and its time limit to sue from a person. */
#include "tl/fact_answers.h"

#include "act.h"

#include "cases/itemization.h"
#include "result/emit.h"
#include "show/outlook.h"
#include "vault/personal.h"

static const struct tl_column columns[] = {TL_COLUMN("case", "case", CASE),
                                           TL_COLUMN("type", "reference date", WORD),
                                           TL_COLUMN("itemized_on", "  on", DATE),
                                           TL_COLUMN("currency", "currency", CURRENCY),
                                           TL_COLUMN("itemized_minor", "owed on that date", MONEY),
                                           TL_COLUMN("interest_minor", "interest since", MONEY),
                                           TL_COLUMN("fees_minor", "fees since", MONEY),
                                           TL_COLUMN("paid_minor", "payments since", MONEY),
                                           TL_COLUMN("credits_minor", "credits since", MONEY),
                                           TL_COLUMN("owed_minor", "owed now", MONEY),
                                           TL_COLUMN_END};
const struct tl_shape tl_itemization_shape = {
    "itemization", "A debt's itemization", {{.columns = columns}}};

/* Returns what the amounts come to. */
static int64_t state(struct tl_action_session *a, const struct tl_itemization_request *request,
                     struct tl_stated_itemization *out)
{
    static const char *const fields[TL_ITEMIZATION_AMOUNTS] = {
        "balance_minor", "interest_minor", "fees_minor", "payments_minor", "credits_minor"};
    int64_t total = 0;

    TL_FORMAT_INTO(out->part[TL_STATED_TYPE], TL_STATED_TEXT, "%s",
                   tl_name_of(&tl_itemised_names, request->type));
    tl_date_text(out->part[TL_STATED_DATE], request->on.days);
    for (size_t i = 0; i < TL_ITEMIZATION_AMOUNTS; i++) {
        const struct tl_amount *amount = &request->amount[i];
        int64_t minor = amount->minor;

        if ((amount->text != NULL && !tl_stated_amount(amount->text, a->currency, &minor)) ||
            minor < 0 || minor > INT64_MAX / 8) {
            tl_act_fail(a, TL_ERR_USAGE, fields[i], "give an amount like 1250.00, or 0");
            return 0;
        }
        TL_FORMAT_INTO(out->part[TL_STATED_BALANCE + i], TL_STATED_TEXT, "%.27s",
                       TL_MONEY(minor, a->currency, TL_MONEY_PLAIN));
        total += TL_STATED_BALANCE + i < TL_STATED_PAYMENTS ? minor : -minor;
    }
    return total;
}

static void judge(struct tl_action_session *a, const struct tl_itemization_request *request,
                  const struct tl_itemization *found, int64_t total)
{
    char money[2][TL_MONEY_TEXT];

    if (request->on.days > a->book->closed_on + 1) {
        tl_act_fail(a, TL_ERR_USAGE, "itemized_on", "the itemization date is in the future");
    } else if (found->on != request->on.days || found->by != request->type) {
        tl_act_fail(a, TL_ERR_REFUSED, "itemized_on",
                    "the validation notice used the %s date %s, which must stay in use",
                    tl_name_of(&tl_itemised_names, found->by), TL_DATE(found->on));
    } else if (found->state == TL_ITEMIZATION_UNBALANCED) {
        tl_act_fail(a, TL_ERR_USAGE, "balance_minor",
                    "these amounts come to %s, but %s is owed; add the interest, fees, payments "
                    "and credits since that date, or use a date after the last purchase",
                    tl_act_money(money[0], a, total),
                    tl_act_money(money[1], a, tl_case_owed(&a->debt[0].c, a->book->closed_on)));
    } else if (found->state != TL_ITEMIZATION_KNOWN) {
        tl_act_fail(a, TL_ERR_USAGE, "itemized_on", "%s", tl_itemization_lack(found->state));
    }
}

static struct tl_json *row_of(const struct tl_case *c, const struct tl_itemization *found)
{
    return TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES))),
                     TL_STR("type", tl_name_of(&tl_itemised_names, found->by)),
                     TL_STR("itemized_on", TL_DATE(found->on)), TL_INT("currency", c->currency),
                     TL_INT("itemized_minor", found->sums.itemised_minor),
                     TL_INT("interest_minor", found->sums.interest_minor),
                     TL_INT("fees_minor", found->sums.fees_minor),
                     TL_INT("paid_minor", found->sums.paid_minor),
                     TL_INT("credits_minor", found->sums.credits_minor),
                     TL_INT("owed_minor", found->sums.owed_minor));
}

enum tl_status tl_itemization_enter(struct tl_workspace *ws,
                                    const struct tl_itemization_request *request,
                                    struct tl_sink *sink, struct tl_why *why)
{
    static const char *const names[TL_STATED_PARTS] = {TL_STATED_FIELD_NAMES};
    struct tl_named_value fields[TL_STATED_PARTS];
    struct tl_stated_itemization stated = {{""}};
    struct tl_itemization found;
    struct tl_action_session a;
    int64_t total;

    if (!request->on.given || request->type > TL_ITEMISED_JUDGMENT)
        return tl_why_field(why, TL_ERR_USAGE, "itemized_on", "give the date, and its type");
    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    a.currency = a.debt[0].c.currency;
    total = state(&a, request, &stated);
    found = tl_itemize(a.book, &a.debt[0].c, &stated);
    judge(&a, request, &found, total);
    for (size_t i = 0; i < TL_STATED_PARTS; i++)
        fields[i] = (struct tl_named_value){names[i], stated.part[i]};
    if (a.status == TL_OK)
        a.status = tl_casebook_status(a.book, why);
    if (a.status == TL_OK)
        a.status = tl_personal_add(ws->client, &a.debt[0].c.id, fields, TL_STATED_PARTS, why);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_itemization_shape,
                           (struct tl_json *[]){row_of(&a.debt[0].c, &found)}, why);
    return tl_act_free(&a);
}

/* A day that would have no effect must not look as if it had one. */
static void check_limit(struct tl_action_session *a, bool past)
{
    const struct tl_case *c = &a->debt[0].c;
    struct tl_outlook *outlook = tl_outlook_with_facts(a->ws);
    const bool barred = tl_outlook_barred(outlook, c, a->book->closed_on + 1) == TL_BARRED_YES;

    a->status = tl_outlook_status(outlook, a->why);
    tl_outlook_free(outlook);
    if (barred && !past)
        tl_act_fail(a, TL_ERR_REFUSED, "until", "%s",
                    (c->holds >> TL_HOLD_TIMEBARRED & 1u) != 0
                        ? "the debt is on hold as time-barred; release that hold first"
                        : "the debt is time-barred by the state rule table");
}

enum tl_status tl_time_limit_set(struct tl_workspace *ws,
                                 const struct tl_time_limit_request *request, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct tl_action_session a;
    bool past;

    if (!request->until.given)
        return tl_why_field(why, TL_ERR_USAGE, "until", "give the last day to sue");
    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    past = request->until.days <= a.book->closed_on;
    check_limit(&a, past);
    tl_act_name(&a, "limit", request->until.days);
    tl_act_add(&a, (struct tl_act_step){.type = TL_ENTRY_RECORD, .what = "time limit"},
               &(struct tl_body_record){.act = tl_bytes_str(TL_TIME_LIMIT_ACT),
                                        .note = tl_bytes_str(TL_DATE(request->until.days))});
    if (past && (a.debt[0].c.holds >> TL_HOLD_TIMEBARRED & 1u) == 0)
        tl_act_add(&a, (struct tl_act_step){.type = TL_ENTRY_HOLD_SET, .what = "hold"},
                   &(struct tl_body_hold){.hold = TL_HOLD_TIMEBARRED});
    return tl_act_end(&a, sink);
}
