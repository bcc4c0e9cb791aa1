/* Records the steps of a suit. */
#include "tl/suits.h"

#include "private.h"

#include "base/date_read.h"
#include "base/tell.h"
#include "cases/itemization.h"
#include "client/names.h"
#include "facts/follow.h"
#include "people/questions.h"
#include "records/gate_holds.h"

#include "tl/law.h"
#include "tl/party.h"

#include <ctype.h>

#define USD         840 /* has two decimals, so a percentage reads as basis points */
#define RATE_BP_MAX 10000
#define TOO_FAR     "a consumer is sued where they live or signed the contract (15 USC 1692i)"

static const char *const step_words[] = {
    "military", "residence", "approve",     "filed",   "served",    "answered", "hearing",
    "costs",    "judgment",  "garnishment", "renewed", "satisfied", "dismissed"};
const struct tl_names tl_suit_step_names = {step_words, TL_SUIT_STEPS};

struct suit_recorder {
    struct tl_action_session a;
    const struct tl_suit_request *request;
    struct tl_suit_standing standing;
    const struct tl_case *c;
};

static void add(struct suit_recorder *r, uint16_t type, const char *what, int64_t amount_minor,
                const void *body)
{
    tl_act_add(&r->a,
               (struct tl_act_step){.type = type, .what = what, .amount_minor = amount_minor},
               body);
}

static void add_day(struct suit_recorder *r, const char *act, const char *what)
{
    if (r->request->day.days < r->a.on)
        tl_act_fail(&r->a, TL_ERR_USAGE, "day", "give a day that is not past");
    add(r, TL_ENTRY_RECORD, what, 0,
        &(struct tl_body_record){.act = tl_bytes_str(act),
                                 .note = tl_bytes_str(TL_DATE(r->request->day.days))});
}

/* Zero is an amount too: a court may award none. */
static int64_t amount_of(struct suit_recorder *r, const struct tl_amount *amount, const char *field)
{
    int64_t minor = amount->minor;

    if ((amount->text != NULL && !tl_stated_amount(amount->text, r->c->currency, &minor)) ||
        minor < 0 || minor > TL_AMOUNT_MAX / 4) {
        tl_act_fail(&r->a, TL_ERR_USAGE, field, "give an amount like 1250.00, or 0");
        return 0;
    }
    return minor;
}

/* Only a state goes on the ledger: a county could help to identify the debtor. */
static void state_of(struct suit_recorder *r, char out[TL_VENUE_MAX + 1u], const char *typed)
{
    const size_t len = strlen(typed);
    const char *code = len == 5 && typed[2] == '-' ? typed + 3 : typed;

    if (strlen(code) != 2 || !isalpha((unsigned char)code[0]) || !isalpha((unsigned char)code[1]))
        tl_act_fail(&r->a, TL_ERR_USAGE, "state", "give the state's two letters, such as TX");
    TL_FORMAT_INTO(out, TL_VENUE_MAX + 1u, "%.2s-%.2s", code == typed ? "US" : typed, code);
    for (char *at = out; *at != '\0'; at++)
        *at = (char)toupper((unsigned char)*at);
}

/* ---- before a suit ---- */

static void military(struct suit_recorder *r)
{
    add(r, TL_ENTRY_SCRA_CHECK, "military status", 0, &(struct tl_body_scra){r->request->result});
}

static void residence(struct suit_recorder *r)
{
    char state[TL_VENUE_MAX + 1u];

    state_of(r, state, r->request->state);
    if (r->c->jurisdiction.len < 5 || memcmp(r->c->jurisdiction.ptr, state, 5) != 0)
        tl_act_doubt(&r->a,
                     "the debt follows the law of %.*s; if the debtor moved, record that too",
                     (int)r->c->jurisdiction.len, (const char *)r->c->jurisdiction.ptr);
    add(r, TL_ENTRY_PREFERENCES, "residence", 0,
        &(struct tl_body_preferences){.residence = tl_bytes_str(state)});
}

static void venue_of(struct suit_recorder *r, char out[TL_VENUE_MAX + 1u])
{
    const struct tl_suit_standing *s = &r->standing;

    if (r->request->state != NULL)
        state_of(r, out, r->request->state);
    else
        (void)memcpy(out, s->approved_in[0] != '\0' ? s->approved_in : s->venue, sizeof s->venue);
}

static bool is_too_far(const struct suit_recorder *r, const char *venue)
{
    return r->c->debt_class == TL_DEBT_CONSUMER && strcmp(venue, r->standing.residence) != 0 &&
           strcmp(venue, r->standing.signed_in) != 0;
}

struct tl_body_forwarded tl_forwarding_to(const struct tl_workspace *ws, const char *firm)
{
    const struct tl_bytes name = tl_bytes_str(firm);

    return tl_party_find(tl_names(ws->client), name, &(uint32_t){0})
               ? (struct tl_body_forwarded){.counsel = name}
               : (struct tl_body_forwarded){.firm = name};
}

static void approve(struct suit_recorder *r)
{
    const struct tl_suit_request *request = r->request;
    const int32_t last_on = request->day.given ? request->day.days : r->standing.last_on;
    char venue[TL_VENUE_MAX + 1u];
    char day[TL_DATE_TEXT];

    if (r->a.self != r->c->owner)
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL, "only the creditor approves a suit");
    if (r->standing.missing != NULL)
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL, "%s", r->standing.missing);
    if (last_on == TL_DATE_NONE || last_on < r->a.on)
        tl_act_fail(&r->a, TL_ERR_USAGE, "day",
                    "give the last day to sue, which is today or later");
    if (r->standing.last_on != TL_DATE_NONE && last_on > r->standing.last_on) {
        tl_date_text(day, r->standing.last_on);
        tl_act_doubt(&r->a, "by the state's rule or your own record, the time to sue ends on %s",
                     day);
    }
    venue_of(r, venue);
    if (is_too_far(r, venue))
        tl_act_fail(&r->a, TL_ERR_REFUSED, "state", TOO_FAR);
    if (r->standing.at_agency && request->firm == NULL)
        add(r, TL_ENTRY_PLACEMENT_RECALL, "recall", 0, &(struct tl_body_answer){TL_BYTES_NONE});
    add(r, TL_ENTRY_LEGAL_RELEASE, "suit approved", 0,
        &(struct tl_body_release){
            tl_bytes_str(request->approver != NULL ? request->approver : r->a.ws->key.name),
            tl_bytes_str(venue), last_on});
    if (request->firm != NULL) {
        const struct tl_body_forwarded body = tl_forwarding_to(r->a.ws, request->firm);

        add(r, TL_ENTRY_FORWARDED, "suit forwarded", 0, &body);
    }
}

/* ---- in court ---- */

static void filed(struct suit_recorder *r)
{
    const char *fault = tl_suit_fault(r->c, &r->standing.facts, r->a.on);
    int64_t claim = amount_of(r, &r->request->amount, "amount");
    char venue[TL_VENUE_MAX + 1u];

    venue_of(r, venue);
    if (fault == NULL && is_too_far(r, venue))
        fault = TOO_FAR;
    if (fault == NULL && r->standing.needs_military_check)
        fault = "the check of military status is too old; record a new one first";
    if (claim == 0)
        claim = tl_case_owed(r->c, r->a.book->closed_on);
    if (fault != NULL)
        tl_act_doubt(&r->a, "the ledger will record a violation: %s", fault);
    add(r, TL_ENTRY_SUIT_FILED, "suit filed", claim,
        &(struct tl_body_suit){tl_bytes_str(venue), claim});
}

static void served(struct suit_recorder *r)
{
    add(r, TL_ENTRY_SERVED, "suit served", 0, &(struct tl_body_answer){TL_BYTES_NONE});
}

static void answered(struct suit_recorder *r)
{
    add(r, TL_ENTRY_ANSWERED, "suit answered", 0, &(struct tl_body_answer){TL_BYTES_NONE});
}

static void hearing(struct suit_recorder *r)
{
    add_day(r, TL_HEARING_ACT, "hearing");
}

/* Nobody may ask for costs that a court has not awarded: 15 USC 1692f(1). */
static void costs(struct suit_recorder *r)
{
    const int64_t minor = tl_act_amount(&r->a, &r->request->amount, true);

    if (r->c->forwarded && r->a.self == r->c->holder && r->a.self != r->c->owner)
        add(r, TL_ENTRY_COST_ADVANCED, "costs advanced", minor, &(struct tl_body_amount){minor});
    else if (r->c->legal != TL_LEGAL_JUDGED)
        add(r, TL_ENTRY_RECORD, "costs, not owed yet", minor,
            &(struct tl_body_record){tl_bytes_str(TL_COURT_COSTS_ACT), minor, TL_BYTES_NONE});
    else
        add(r, TL_ENTRY_CHARGE, "costs awarded", minor,
            &(struct tl_body_charge){.bucket = TL_BUCKET_COST,
                                     .amount_minor = minor,
                                     .due_on = r->a.on,
                                     .authority = TL_AUTHORITY_COURT,
                                     .clause = tl_bytes_str("judgment")});
}

static uint32_t rate_of(struct suit_recorder *r)
{
    int64_t bp = 0;

    if (r->request->rate == NULL)
        return 0;
    TL_TEXT(text, "%.*s", (int)strcspn(r->request->rate, "%"), r->request->rate);
    if (tl_stated_amount(text, USD, &bp) && bp >= 0 && bp <= RATE_BP_MAX)
        return (uint32_t)bp;
    tl_act_fail(&r->a, TL_ERR_USAGE, "rate", "give the percent a year, such as 5.25");
    return 0;
}

static void judgment(struct suit_recorder *r)
{
    const struct tl_suit_request *request = r->request;
    const int64_t owed = tl_case_owed(r->c, r->a.book->closed_on);
    struct tl_body_judgment body = {.principal_minor =
                                        tl_act_amount(&r->a, &request->amount, true)};
    char money[2][TL_MONEY_TEXT];
    int64_t total;

    body.interest_minor = amount_of(r, &request->interest, "interest_minor");
    body.fee_minor = amount_of(r, &request->fees, "fees_minor");
    body.cost_minor = amount_of(r, &request->costs, "costs_minor");
    body.rate_bp = rate_of(r);
    total = body.principal_minor + body.interest_minor + body.fee_minor + body.cost_minor;
    if (r->a.on < r->c->filed_on)
        tl_act_fail(&r->a, TL_ERR_USAGE, "on", "the suit was filed after that day");
    if (r->c->paid_on > r->a.on)
        tl_act_doubt(&r->a, "money came in since that day, so adjust the balance afterward");
    if (body.principal_minor > owed || total / 3 > owed)
        tl_act_doubt(&r->a, "the judgment is for %s, but only %s is owed",
                     tl_act_money(money[0], &r->a, total), tl_act_money(money[1], &r->a, owed));
    if (body.cost_minor == 0 && r->standing.dates.costs_minor != 0)
        tl_act_doubt(&r->a, "the judgment awards none of your %s in costs",
                     tl_act_money(money[0], &r->a, r->standing.dates.costs_minor));
    add(r, TL_ENTRY_JUDGMENT, "judgment", total, &body);
    if (request->day.given)
        add_day(r, TL_EXPIRY_ACT, "expiry");
}

static void renewed(struct suit_recorder *r)
{
    add_day(r, TL_EXPIRY_ACT, "expiry");
}

static void satisfied(struct suit_recorder *r)
{
    char money[TL_MONEY_TEXT];

    if (tl_case_balance(r->c) > 0)
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL,
                    "%s is still owed; record its payment, settlement or write-off first",
                    tl_act_money(money, &r->a, tl_case_balance(r->c)));
    add(r, TL_ENTRY_SATISFIED, "judgment satisfied", 0, &(struct tl_body_answer){TL_BYTES_NONE});
}

static void dismissed(struct suit_recorder *r)
{
    add(r, TL_ENTRY_DISMISSED, "suit dismissed", 0,
        &(struct tl_body_dismissal){r->request->with_prejudice});
}

/* ---- the steps ---- */

enum field {
    RESULT,
    STATE,
    APPROVER,
    DAY,
    AMOUNT,
    INTEREST,
    FEES,
    COSTS,
    RATE,
    PREJUDICE,
    SAME_AS,
    AGAIN,
    FIRM
};
static const char *const field_names[] = {"result", "state",          "approver",   "day",
                                          "amount", "interest_minor", "fees_minor", "costs_minor",
                                          "rate",   "with_prejudice", "same_as",    "again",
                                          "firm"};

#define F(field)   (1u << (field))
#define IS(legal)  (1u << TL_LEGAL_##legal)
#define NO_SUIT    (IS(NONE) | IS(DISMISSED))
#define IN_COURT   (IS(FILED) | IS(JUDGED))
#define AT_ANY     UINT32_MAX
#define THE_AWARDS (F(INTEREST) | F(FEES) | F(COSTS) | F(RATE))

static const struct step {
    void (*plan)(struct suit_recorder *r); /* NULL: a payment */
    uint16_t type;                         /* of the entry that shows a repeat */
    uint32_t needs;
    uint32_t takes; /* besides */
    uint32_t from;  /* bits of enum tl_legal */
} steps[TL_SUIT_STEPS] = {
    [TL_SUIT_MILITARY] = {military, TL_ENTRY_SCRA_CHECK, F(RESULT), 0, AT_ANY},
    [TL_SUIT_RESIDENCE] = {residence, TL_ENTRY_PREFERENCES, F(STATE), 0, AT_ANY},
    [TL_SUIT_APPROVE] = {approve, TL_ENTRY_LEGAL_RELEASE, 0,
                         F(STATE) | F(DAY) | F(APPROVER) | F(FIRM), NO_SUIT},
    [TL_SUIT_FILED] = {filed, TL_ENTRY_SUIT_FILED, 0, F(AMOUNT) | F(STATE), NO_SUIT | IS(RELEASED)},
    [TL_SUIT_SERVED] = {served, TL_ENTRY_SERVED, 0, 0, IS(FILED)},
    [TL_SUIT_ANSWERED] = {answered, TL_ENTRY_ANSWERED, 0, 0, IS(FILED)},
    [TL_SUIT_HEARING] = {hearing, TL_ENTRY_RECORD, F(DAY), 0, IS(FILED)},
    [TL_SUIT_COSTS] = {costs, TL_ENTRY_RECORD, F(AMOUNT), 0, IS(RELEASED) | IN_COURT},
    [TL_SUIT_JUDGMENT] = {judgment, TL_ENTRY_JUDGMENT, F(AMOUNT), THE_AWARDS | F(DAY), IS(FILED)},
    [TL_SUIT_GARNISHMENT] = {NULL, TL_ENTRY_GARNISHMENT, F(AMOUNT), F(SAME_AS) | F(AGAIN),
                             IS(JUDGED)},
    [TL_SUIT_RENEWED] = {renewed, TL_ENTRY_RECORD, F(DAY), 0, IS(JUDGED)},
    [TL_SUIT_SATISFIED] = {satisfied, TL_ENTRY_SATISFIED, 0, 0, IS(JUDGED)},
    [TL_SUIT_DISMISSED] = {dismissed, TL_ENTRY_DISMISSED, 0, F(PREJUDICE), IN_COURT}};

static bool is_given(const struct tl_amount *amount)
{
    return amount->text != NULL || amount->minor != 0;
}

static enum tl_status check_fields(const struct tl_suit_request *q, struct tl_why *why)
{
    const bool given[] = {q->has_result,      q->state != NULL,     q->approver != NULL,
                          q->day.given,       is_given(&q->amount), is_given(&q->interest),
                          is_given(&q->fees), is_given(&q->costs),  q->rate != NULL,
                          q->with_prejudice,  q->same_as != NULL,   q->again,
                          q->firm != NULL};
    const struct step *step;

    if ((unsigned)q->step >= TL_SUIT_STEPS)
        return tl_why_field(why, TL_ERR_USAGE, "step", "the step is not known");
    step = &steps[q->step];
    for (unsigned i = 0; i < TL_COUNT(given); i++) {
        if (!given[i] && (step->needs & F(i)) != 0)
            return tl_why_field(why, TL_ERR_USAGE, field_names[i], "this step needs it");
        if (given[i] && ((step->needs | step->takes) & F(i)) == 0)
            return tl_why_field(why, TL_ERR_USAGE, field_names[i], "this step does not take it");
    }
    return TL_OK;
}

static void check_state(struct suit_recorder *r, const struct step *step)
{
    static const char *const stands[] = {[TL_LEGAL_NONE] = "no suit is approved or filed",
                                         [TL_LEGAL_RELEASED] = "a suit is approved, and not filed",
                                         [TL_LEGAL_FILED] = "a suit is filed, and has no judgment",
                                         [TL_LEGAL_JUDGED] = "the suit has a judgment",
                                         [TL_LEGAL_SATISFIED] = "the judgment is satisfied",
                                         [TL_LEGAL_DISMISSED] = "the suit was dismissed"};

    if ((step->from >> r->c->legal & 1u) == 0)
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL, "this step does not fit '%s': %s",
                    TL_BRIEF(100, r->a.debt[0].number), stands[r->c->legal]);
    if (r->request->step > TL_SUIT_APPROVE && r->standing.at_agency && r->a.self != r->c->owner &&
        !r->c->forwarded)
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL,
                    "only the creditor or a law firm records a suit, until the creditor approves "
                    "its attorney; ask for a suit, and name the firm");
    if (r->request->step == TL_SUIT_APPROVE && tl_question_pauses(r->a.records, &r->c->id))
        tl_act_fail(&r->a, TL_ERR_REFUSED, NULL, "no suit can be approved yet: %s; %s",
                    tl_causes[TL_CAUSE_PERSON_IN_DOUBT].sentence,
                    tl_causes[TL_CAUSE_PERSON_IN_DOUBT].remedy);
}

/* False: it has failed, or the step is a repeat and has its row. */
static bool begin(struct suit_recorder *r, struct tl_workspace *ws, struct tl_why *why)
{
    const struct step *step = &steps[r->request->step];

    tl_act_begin(&r->a, ws, &r->request->target, TL_TARGET_INVOICE, why);
    tl_suit_standing_read(&r->a, &r->standing);
    if (r->a.status != TL_OK)
        return false;
    r->c = &r->a.debt[0].c;
    r->a.currency = r->c->currency;
    tl_act_name(&r->a, "suit", r->request->step);
    if (tl_act_has_ref(&r->a, 0, step->type, r->a.ref) ||
        tl_act_has_ref(&r->a, 0, TL_ENTRY_COST_ADVANCED, r->a.ref)) {
        add(r, step->type, step_words[r->request->step], 0, NULL);
        return false;
    }
    check_state(r, step);
    return r->a.status == TL_OK;
}

/* The money takes the way of every payment, so that the bank's record of it is not a second one.
 * The GARNISHMENT only adds up what came that way, and a law firm may have lost the paid debt. */
static enum tl_status garnish(struct suit_recorder *r, struct tl_workspace *ws,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_suit_request *request = r->request;
    const struct tl_pay_request payment = {
        .target = request->target,
        .amount = request->amount,
        .listed = tl_workspace_guest(ws) != 0 ? TL_PAY_LISTED_NO : TL_PAY_LISTED_UNKNOWN,
        .again = request->again,
        .same_as = request->same_as};
    const struct tl_body_amount body = {tl_act_amount(&r->a, &request->amount, true)};
    struct tl_why later = {0};
    enum tl_status status = tl_act_free(&r->a);

    if (status == TL_OK)
        status = tl_pay(ws, &payment, sink, why);
    if (status != TL_OK)
        return status;
    if (begin(r, ws, &later)) {
        add(r, TL_ENTRY_GARNISHMENT, NULL, 0, &body);
        tl_act_send(&r->a);
    }
    if (tl_act_free(&r->a) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the payment is recorded, but not marked as garnished: %s", later.text);
    return TL_OK;
}

enum tl_status tl_suit_record(struct tl_workspace *ws, const struct tl_suit_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct suit_recorder r = {.request = request};
    enum tl_status status = check_fields(request, why);

    if (status == TL_OK && request->step == TL_SUIT_APPROVE)
        status = tl_debts_follow(ws, why);
    if (status != TL_OK)
        return status;
    if (!begin(&r, ws, why))
        return tl_act_end(&r.a, sink);
    if (steps[request->step].plan == NULL)
        return garnish(&r, ws, sink, why);
    steps[request->step].plan(&r);
    return tl_act_end(&r.a, sink);
}
