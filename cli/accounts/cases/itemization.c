/* Finds a reference date whose balance is known, and sorts the postings since then into lines. */
#include "itemization.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "mapping/intake_facts.h"
#include "records/labels.h"
#include "reporting/known_balance.h"

#include "tl/json.h"

/* In so many days a policy catches up with a debt that came late. */
#define CATCH_UP_DAYS 7
#define STATED_MAX    INT64_C(999999999999999)

/* Takes up to `wanted` out of `*left`. */
static int64_t take(int64_t *left, int64_t wanted)
{
    const int64_t part = wanted < 0 ? 0 : wanted < *left ? wanted : *left;

    *left -= part;
    return part;
}

/* Whatever else made the debt smaller is a credit.  A rise counts where it was booked: as a fee,
 * as interest, as a payment that went elsewhere, or else as a correction of the first amount. */
struct tl_sums tl_sums_of(const struct tl_case *c, int32_t closed_on)
{
    struct tl_sums sums = {.itemised_minor = c->principal_charged_minor,
                           .owed_minor = tl_case_owed(c, closed_on),
                           .paid_minor = c->paid_minor - c->unapplied_minor};
    int64_t rise;

    sums.interest_minor = c->interest_charged_minor + sums.owed_minor - tl_case_balance(c);
    sums.fees_minor = c->fee_charged_minor + c->cost_charged_minor + c->tax_charged_minor;
    rise = sums.owed_minor + sums.paid_minor - sums.itemised_minor - sums.interest_minor -
           sums.fees_minor;
    if (rise <= 0) {
        sums.credits_minor = -rise;
        return sums;
    }
    sums.fees_minor += take(&rise, c->fee_minor + c->cost_minor + c->tax_minor + c->fee_paid_minor +
                                       c->cost_paid_minor + c->tax_paid_minor - sums.fees_minor);
    sums.interest_minor +=
        take(&rise, c->interest_minor + c->interest_paid_minor - c->interest_charged_minor);
    if (sums.owed_minor == 0)
        sums.paid_minor -= take(&rise, c->principal_paid_minor - c->principal_charged_minor);
    sums.itemised_minor += rise;
    return sums;
}

/* ---- postings ---- */

enum line { PURCHASE, INTEREST, FEE, PAYMENT, OTHER, LINES };

struct posting {
    int64_t amount_minor;
    int32_t on;
    enum line line;
};

struct account {
    struct tl_casebook *book;
    const struct tl_case *c;
    char hex[TL_ID_TEXT_BYTES];
    struct posting *posting; /* by day */
    size_t count;
    size_t cap;
    struct tl_known_balance known;
    int32_t told_on; /* the date in the collector's validation notice, or none */
    uint8_t told_by;
};

static enum line line_of(const char *kind)
{
    static const char *const kinds[OTHER] = {
        [PURCHASE] = " invoice ",
        [INTEREST] = " interest accrual installment recalculation ",
        [FEE] = " fee cost tax ",
        [PAYMENT] = " payment returned_payment refunded_payment refund "};
    enum line line = PURCHASE;

    while (line < OTHER && strstr(kinds[line], kind) == NULL)
        line++;
    return line;
}

static void load(struct account *a, const struct tl_stated_itemization *stated)
{
    const struct tl_case *c = a->c;
    struct tl_list facets = c->facets;
    struct tl_facet facet;

    TL_FEW_ROWS (row, a->book->db,
                 "SELECT kind, day, amount_minor FROM posting WHERE case_id = ? ORDER BY day, leaf",
                 TL_VALUES(tl_cell_case(a->hex, &c->id))) {
        TL_TEXT(kind, " %.*s ", (int)tl_row_bytes(row, "kind").len,
                (const char *)tl_row_bytes(row, "kind").ptr);

        TL_APPEND(a->posting, a->count, a->cap,
                  (struct posting){tl_row_int(row, "amount_minor"), (int32_t)tl_row_int(row, "day"),
                                   line_of(kind)});
    }
    a->known = tl_known_balance(a->book, c, stated != NULL && tl_itemization_is_stated(stated));
    a->told_on = TL_DATE_NONE;
    if (tl_list_next(&facets, &tl_facet_record, &facet)) {
        a->told_on = facet.itemised_on;
        a->told_by = facet.itemised_by;
    }
}

/* How many postings count by the end of a day. */
static size_t posted_by(const struct account *a, int32_t day)
{
    size_t count = 0;

    while (count < a->count && a->posting[count].on <= day)
        count++;
    return count;
}

static int64_t total_of(const struct tl_sums *sums)
{
    return sums->itemised_minor + sums->interest_minor + sums->fees_minor - sums->paid_minor -
           sums->credits_minor;
}

/* What was taken off a line is a credit. */
static int64_t net_line(int64_t line, int64_t *credits)
{
    *credits += line < 0 ? -line : 0;
    return line < 0 ? 0 : line;
}

/* Adds the postings from `first` on.  False: one of them, such as a purchase, fits no line. */
static bool add_since(const struct account *a, size_t first, struct tl_sums *sums)
{
    const int64_t balance = tl_case_balance(a->c);
    const int64_t overpaid = balance - tl_case_net(a->c);
    int64_t since[LINES] = {0};

    for (size_t i = first; i < a->count; i++)
        since[a->posting[i].line] += a->posting[i].amount_minor;
    sums->owed_minor = tl_case_owed(a->c, a->book->closed_on);
    sums->credits_minor -= since[OTHER];
    sums->interest_minor = net_line(
        sums->interest_minor + since[INTEREST] + sums->owed_minor - balance, &sums->credits_minor);
    sums->fees_minor = net_line(sums->fees_minor + since[FEE], &sums->credits_minor);
    sums->paid_minor -= since[PAYMENT];
    sums->credits_minor -= overpaid - take(&sums->paid_minor, sums->paid_minor > 0 ? overpaid : 0);
    return since[PURCHASE] == 0 && sums->paid_minor >= 0 && sums->credits_minor >= 0 &&
           total_of(sums) == sums->owed_minor;
}

/* ---- dates that the ledger has ---- */

static struct tl_itemization on_day(const struct account *a, uint8_t by, int32_t on)
{
    struct tl_itemization found = {.by = by, .on = on};
    const size_t first = posted_by(a, on);

    /* A court states the balance, whatever was known before. */
    if (on == TL_DATE_NONE || (on < a->known.from_on && on != a->c->judged_on))
        return found;
    for (size_t i = 0; i < first; i++)
        found.sums.itemised_minor += a->posting[i].amount_minor;
    if (found.sums.itemised_minor >= 0 && add_since(a, first, &found.sums))
        found.state = TL_ITEMIZATION_KNOWN;
    return found;
}

/* The day of the last posting that raises or lowers the balance in that line, or none. */
static int32_t last_day(const struct account *a, enum line line, bool raises)
{
    for (size_t i = a->count; i > 0; i--)
        if (a->posting[i - 1u].line == line && (a->posting[i - 1u].amount_minor > 0) == raises)
            return a->posting[i - 1u].on;
    return TL_DATE_NONE;
}

static struct tl_itemization at_opening(const struct account *a)
{
    const struct tl_case *c = a->c;
    const bool known = a->known.opening && c->judged_on == TL_DATE_NONE &&
                       c->unexplained_minor <= 0 && last_day(a, PURCHASE, true) <= c->opened_on;

    return (struct tl_itemization){known ? TL_ITEMIZATION_KNOWN : TL_ITEMIZATION_UNKNOWN,
                                   TL_ITEMISED_TRANSACTION, c->opened_on, true,
                                   tl_sums_of(c, a->book->closed_on)};
}

static bool has_charge_off_entry(const struct account *a)
{
    return tl_db_number(
               a->book->db,
               "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'CHARGE_OFF' AND void = 0 LIMIT 1",
               TL_VALUES(a->hex), 0) != 0;
}

/* A policy charges off an old debt when it arrives, which is not the day the creditor did. */
static int32_t charged_off_on(const struct account *a)
{
    const struct tl_case *c = a->c;

    return c->charged_off_on != TL_DATE_NONE &&
                   (c->came_on == TL_DATE_NONE || c->charged_off_on > c->came_on + CATCH_UP_DAYS ||
                    has_charge_off_entry(a))
               ? c->charged_off_on
               : TL_DATE_NONE;
}

/* Comment 34(b)(3)(iv)-1 allows any of several transaction dates.  Interest is not posted at a
 * purchase, so the balance of that day is known only without it. */
static struct tl_itemization from_ledger(const struct account *a)
{
    struct tl_itemization found = at_opening(a);

    if (found.state != TL_ITEMIZATION_KNOWN)
        found = on_day(a, TL_ITEMISED_JUDGMENT, a->c->judged_on);
    if (found.state != TL_ITEMIZATION_KNOWN)
        found = on_day(a, TL_ITEMISED_CHARGE_OFF, charged_off_on(a));
    if (found.state != TL_ITEMIZATION_KNOWN)
        found = on_day(a, TL_ITEMISED_PAYMENT, a->c->paid_on);
    if (found.state != TL_ITEMIZATION_KNOWN && a->c->segments.count == 0 &&
        last_day(a, PURCHASE, true) > a->c->opened_on)
        found = on_day(a, TL_ITEMISED_TRANSACTION, last_day(a, PURCHASE, true));
    return found;
}

/* ---- stated figures ---- */

/* They may end on any day since their date.  So they join the postings at the first balance that
 * they lead to.  `unposted` of their interest may be the ledger's own, which it posts later. */
static bool join(const struct account *a, struct tl_itemization *stated, int64_t unposted)
{
    const int32_t from = stated->on > a->c->opened_on ? stated->on : a->c->opened_on;
    /* A seller's figures end with the sale, whatever else happened on that day. */
    const size_t first = a->known.bought && from == a->c->opened_on ? 1 : posted_by(a, from);
    int64_t over = total_of(&stated->sums);

    for (size_t i = 0; i <= a->count; i++) {
        struct tl_sums sums = stated->sums;

        sums.interest_minor -= over;
        if (i >= first && over >= 0 && over <= unposted && add_since(a, i, &sums) &&
            sums.interest_minor >= stated->sums.interest_minor * (over > 0)) {
            stated->sums = sums;
            return true;
        }
        over -= i < a->count ? a->posting[i].amount_minor : 0;
    }
    return false;
}

static struct tl_itemization brought_up_to_date(const struct account *a,
                                                struct tl_itemization stated)
{
    stated.state = join(a, &stated, 0) || (a->c->segments.count > 0 &&
                                           join(a, &stated, stated.sums.interest_minor))
                       ? TL_ITEMIZATION_KNOWN
                       : TL_ITEMIZATION_UNBALANCED;
    return stated;
}

bool tl_itemization_is_stated(const struct tl_stated_itemization *stated)
{
    for (size_t i = 0; i < TL_STATED_PARTS; i++)
        if (stated->part[i][0] != '\0')
            return true;
    return false;
}

bool tl_stated_amount(const char *text, uint16_t currency, int64_t *out)
{
    const struct tl_currency *unit = tl_currency_numbered(currency);

    *out = 0;
    return text[0] == '\0' ||
           (unit != NULL &&
            tl_decimal_parse(
                tl_bytes_str(text + (text[0] == '$')),
                &(struct tl_decimal_style){.point = '.', .group = ',', .exponent = unit->decimals},
                out) == TL_OK &&
            *out >= -STATED_MAX && *out <= STATED_MAX);
}

static bool read_stated(const struct account *a, const struct tl_stated_itemization *stated,
                        struct tl_itemization *out)
{
    int64_t *const amounts[] = {&out->sums.itemised_minor, &out->sums.interest_minor,
                                &out->sums.fees_minor, &out->sums.paid_minor,
                                &out->sums.credits_minor};

    for (size_t i = TL_STATED_BALANCE; i < TL_STATED_PARTS; i++) {
        int64_t *amount = amounts[i - TL_STATED_BALANCE];

        if (!tl_stated_amount(stated->part[i], a->c->currency, amount) ||
            (*amount < 0 && i < TL_STATED_PAYMENTS))
            return false;
        *amount = *amount < 0 ? -*amount : *amount; /* some systems sign what lowers a balance */
    }
    return stated->part[TL_STATED_BALANCE][0] != '\0' &&
           tl_stated_itemized_by(tl_bytes_str(stated->part[TL_STATED_TYPE]), &out->by) &&
           tl_stated_day(tl_bytes_str(stated->part[TL_STATED_DATE]), a->book->closed_on + 1,
                         &out->on) &&
           out->on <= a->book->closed_on + 1;
}

/* RF-25 would deny the notice. */
static bool contradicts_ledger(const struct account *a, const struct tl_itemization *stated)
{
    const struct tl_case *c = a->c;

    if (stated->by == TL_ITEMISED_JUDGMENT)
        return c->judged_on != TL_DATE_NONE && c->judged_on != stated->on;
    return stated->by == TL_ITEMISED_CHARGE_OFF && c->charged_off_on != TL_DATE_NONE &&
           c->charged_off_on != stated->on && (stated->on >= c->came_on || has_charge_off_entry(a));
}

static struct tl_itemization as_stated(const struct account *a,
                                       const struct tl_stated_itemization *stated)
{
    struct tl_itemization found = {.on = TL_DATE_NONE};

    if (stated == NULL ||
        (stated->part[TL_STATED_DATE][0] == '\0' && stated->part[TL_STATED_BALANCE][0] == '\0'))
        return found;
    if (!read_stated(a, stated, &found))
        found.state = TL_ITEMIZATION_UNREADABLE;
    else if (contradicts_ledger(a, &found))
        found.state = TL_ITEMIZATION_OTHER_DAY;
    else
        found = brought_up_to_date(a, found);
    return found;
}

/* ---- the date that the consumer has ---- */

/* Comment 34(b)(3)-1.  Earlier releases dated every balance back to the opening, so the figures of
 * such a notice prove nothing. */
static struct tl_itemization as_told(const struct account *a)
{
    struct tl_itemization found = {.by = a->told_by, .on = a->told_on};

    if (a->told_by == TL_ITEMISED_TRANSACTION && a->told_on == a->c->opened_on)
        return at_opening(a);
    TL_FIRST_ROW (
        row, a->book->db,
        "SELECT body FROM leaf WHERE case_id = ? AND type = 'VALIDATION_NOTICE' AND void = 0"
        " ORDER BY leaf DESC LIMIT 1",
        TL_VALUES(a->hex)) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));

        found.sums = (struct tl_sums){.itemised_minor = tl_json_get_int(body, "itemised_minor"),
                                      .interest_minor = tl_json_get_int(body, "interest_minor"),
                                      .fees_minor = tl_json_get_int(body, "fees_minor"),
                                      .paid_minor = tl_json_get_int(body, "paid_minor"),
                                      .credits_minor = tl_json_get_int(body, "credits_minor")};
        tl_json_free(body);
    }
    found = brought_up_to_date(a, found);
    return found.state == TL_ITEMIZATION_KNOWN ? found : on_day(a, a->told_by, a->told_on);
}

struct tl_itemization tl_itemize(struct tl_casebook *book, const struct tl_case *c,
                                 const struct tl_stated_itemization *stated)
{
    struct account a = {.book = book, .c = c};
    struct tl_itemization found;

    load(&a, stated);
    found = as_stated(&a, stated);
    if (a.told_on != TL_DATE_NONE && (found.on != a.told_on || found.by != a.told_by))
        found = as_told(&a);
    else if (found.state == TL_ITEMIZATION_UNKNOWN)
        found = from_ledger(&a);
    tl_mem_free(a.posting);
    return found;
}

bool tl_itemize_charge_off(struct tl_itemization *out, struct tl_casebook *book,
                           const struct tl_case *c, const struct tl_stated_itemization *stated,
                           bool bought)
{
    struct account a = {.book = book, .c = c};
    bool is_stated;

    load(&a, stated);
    *out = as_stated(&a, stated);
    is_stated = out->by == TL_ITEMISED_CHARGE_OFF;
    if (!is_stated && a.told_on != TL_DATE_NONE && a.told_by == TL_ITEMISED_CHARGE_OFF) {
        *out = as_told(&a);
        is_stated = true;
    } else if (!is_stated) {
        *out = on_day(&a, TL_ITEMISED_CHARGE_OFF, bought ? charged_off_on(&a) : c->charged_off_on);
    }
    tl_mem_free(a.posting);
    return is_stated || c->charged_off_on != TL_DATE_NONE;
}

const char *tl_itemization_lack(enum tl_itemization_state state)
{
    static const char *const lacks[] = {
        [TL_ITEMIZATION_UNKNOWN] = "no itemization date has a known balance",
        [TL_ITEMIZATION_KNOWN] = "",
        [TL_ITEMIZATION_UNREADABLE] =
            "the itemization needs a type, a past date and amounts that are not negative",
        [TL_ITEMIZATION_UNBALANCED] = "the itemization does not add up to the balance",
        [TL_ITEMIZATION_OTHER_DAY] = "the ledger has another date for that charge-off or judgment"};

    return lacks[state];
}
