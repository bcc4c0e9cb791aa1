/* Lists a case's installments. */
#include "installments.h"

#include "base/mem.h"
#include "reporting/table.h"

#include "tl/allocation.h"
#include "tl/arrangement.h"
#include "tl/basics.h"
#include "tl/deadlines.h"
#include "tl/menu.h"

static int32_t due_of(const struct tl_json *row)
{
    int32_t day;

    return tl_date_parse(tl_bytes_str(tl_json_get_str(row, "due_on")), &day) ? day : TL_DATE_MAX;
}

/* Of the last entry of a type that the contract accepted, up to a leaf. */
static struct tl_json *body_of(struct tl_casebook *book, const struct tl_case *c, const char *type,
                               uint64_t leaf)
{
    struct tl_json *body = NULL;

    TL_FIRST_ROW (
        row, book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND type = ? AND void = 0 AND leaf <="
        " ? ORDER BY leaf DESC LIMIT 1",
        TL_VALUES(TL_ID_TEXT(&c->id), type, (int64_t)leaf))
        body = tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    return body;
}

static void add(struct tl_installments *list, int32_t due_on, int64_t amount, int64_t unbilled)
{
    const int64_t before = list->count > 0 ? list->item[list->count - 1u].missing_minor : 0;

    TL_APPEND(list->item, list->count, list->cap,
              (struct tl_installment){due_on, amount, before + amount, unbilled});
}

static int32_t nth_day(const struct tl_case *c, uint8_t step, uint32_t index)
{
    int32_t day;

    return tl_plan_due_on(&day, c->deal_due_on, tl_step_periods((enum tl_step)step), index) == TL_OK
               ? day
               : TL_DATE_MAX;
}

/* The contract bills a part's interest on the day before it is due, and on no more than is left. */
static void level_plan(struct tl_installments *list, struct tl_casebook *book,
                       const struct tl_case *c)
{
    struct tl_json *offer = body_of(book, c, "PLAN_OFFER_INTEREST", c->deal_leaf);
    struct tl_plan_row row;
    struct tl_plan plan;
    int64_t most = 0;
    uint8_t step = 0;
    const bool known =
        tl_name_find(&tl_step_names, tl_bytes_str(tl_json_get_str(offer, "step")), &step) &&
        tl_plan_init(&plan, tl_json_get_int(offer, "principal_minor"),
                     (uint32_t)tl_json_get_int(offer, "rate_bp"),
                     tl_step_periods((enum tl_step)step), c->deal_parts) == TL_OK &&
        tl_plan_period(&most, tl_case_balance(c), plan.rate_bp, plan.periods) == TL_OK;

    while (known && tl_plan_next(&plan, &row)) {
        const int32_t due_on =
            tl_plan_moved_on(c, row.number - 1u, nth_day(c, step, row.number - 1u));
        const bool billed = c->deal_debit_on == TL_DATE_NONE || due_on <= c->deal_debit_on;

        if (row.interest_minor > most)
            row.interest_minor = most;
        add(list, due_on, row.payment_minor, billed ? 0 : row.interest_minor);
    }
    tl_json_free(offer);
}

static void listed_settlement(struct tl_installments *list, struct tl_casebook *book,
                              const struct tl_case *c)
{
    struct tl_json *offer = body_of(book, c, "SETTLEMENT_OFFER_PARTS", c->deal_leaf);
    const struct tl_json *days = tl_json_get(offer, "days");

    for (uint32_t i = 0; tl_json_count(days) == c->deal_parts && i < c->deal_parts; i++)
        add(list, due_of(tl_json_at(days, i)), tl_equal_part(c->deal_minor, c->deal_parts, i), 0);
    tl_json_free(offer);
}

/* A missed installment that moved to the end asks for nothing on its own day. */
static void periodic_plan(struct tl_installments *list, const struct tl_case *c)
{
    for (uint32_t i = 0; i < c->deal_parts; i++) {
        const struct tl_plan_part part = tl_plan_part_at(c, i);

        add(list, part.due_on, part.deferred ? 0 : part.amount_minor, 0);
    }
}

/* Returns what was paid of the installments. */
static int64_t of_deal(struct tl_installments *list, struct tl_casebook *book,
                       const struct tl_case *c)
{
    if (c->deal_step == TL_STEP_LISTED)
        (c->deal == TL_DEAL_PLAN ? level_plan : listed_settlement)(list, book, c);
    else if (c->deal == TL_DEAL_PLAN)
        periodic_plan(list, c);
    else
        add(list, c->deal_due_on, c->deal_minor, 0);
    return c->deal == TL_DEAL_PLAN ? tl_deal_met(c) : c->paid_minor - c->deal_base_minor;
}

static int64_t of_schedule(struct tl_installments *list, struct tl_casebook *book,
                           const struct tl_case *c)
{
    struct tl_json *schedule = body_of(book, c, "SCHEDULE", c->terms_leaf);
    const struct tl_json *rows = tl_json_get(schedule, "rows");
    int64_t paid = c->advance_minor - tl_case_net(c);

    for (uint32_t i = 0; tl_json_count(rows) == c->instalments && i < c->instalments; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        const bool billed = i < c->instalments_due;
        const int64_t charges =
            billed || c->waived_on == TL_DATE_NONE
                ? tl_json_get_int(row, "interest_minor") + tl_json_get_int(row, "fee_minor")
                : 0;
        const int64_t amount = tl_json_get_int(row, "principal_minor") + charges;

        add(list, due_of(row), amount, billed ? 0 : charges);
        paid += billed ? amount : 0;
    }
    tl_json_free(schedule);
    return paid;
}

struct tl_installments tl_installments_of(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_installments list = {.item = NULL};
    int64_t paid = 0;

    if (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT)
        paid = of_deal(&list, book, c);
    else if (c->instalments > 0)
        paid = of_schedule(&list, book, c);
    for (size_t i = 0; i < list.count; i++) {
        list.item[i].missing_minor -= paid;
        if (c->waived_on != TL_DATE_NONE)
            list.item[i].unbilled_minor = 0;
    }
    return list;
}

bool tl_installments_outlast_payoff(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_installments list;
    struct tl_case planned;
    bool kept = false;

    if (c->deal != TL_DEAL_NONE || c->broken_deal != TL_DEAL_NONE ||
        c->deal_done >= c->deal_parts || tl_case_ended(c) ||
        tl_db_number(book->db,
                     "SELECT CASE WHEN kind = 'plan' AND outcome = 'kept' THEN 1 ELSE 0 END FROM"
                     " promise WHERE case_id = ? AND kind <> 'promise' ORDER BY leaf DESC LIMIT 1",
                     TL_VALUES(TL_ID_TEXT(&c->id)), 0) == 0)
        return false;
    planned = *c;
    planned.deal = TL_DEAL_PLAN;
    list = tl_installments_of(book, &planned);
    for (size_t i = 0; i < list.count; i++) {
        if (list.item[i].missing_minor <= 0)
            continue;
        kept = (int64_t)list.item[i].due_on + c->deal_grace_days > book->closed_on;
        break;
    }
    tl_mem_free(list.item);
    return kept;
}

struct tl_installments tl_installments_shared(struct tl_casebook *book, const struct tl_case *c,
                                              const struct tl_shared_agreement *all)
{
    const struct tl_installments list = tl_installments_of(book, c);

    for (uint32_t i = 0; i < list.count && all->count > 1; i++) {
        const int64_t due = tl_shared_due(all, i + 1u);

        list.item[i].amount_minor = due - tl_shared_due(all, i);
        list.item[i].missing_minor = due - tl_shared_met(all);
    }
    return list;
}

int64_t tl_taking_divide(struct tl_taking_part *part, size_t count, int64_t minor)
{
    enum { OWN_SHARE, USUAL_SHARE, OWN_ARREARS, ANY, TURNS };
    int64_t given = 0;

    for (size_t i = 0; i < count; i++)
        part[i].minor = 0;
    for (int turn = OWN_SHARE; turn < TURNS; turn++) {
        for (struct tl_taking_part *one = part; one < part + count; one++) {
            const int64_t goal[TURNS] = {tl_lesser(one->lack_minor, one->usual_minor),
                                         one->usual_minor, one->lack_minor, one->most_minor};
            const int64_t more =
                tl_lesser(tl_lesser(goal[turn], one->most_minor) - one->minor, minor - given);

            one->minor += more > 0 ? more : 0;
            given += more > 0 ? more : 0;
        }
    }
    return given;
}
