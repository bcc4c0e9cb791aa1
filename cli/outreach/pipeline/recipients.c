/* Checks which due steps may go out, and reads their recipients from the vault. */

#include "contacts.h"
#include "own_state.h"
#include "people/first_party.h"
#include "private.h"
#include "state_words.h"

#include "autopay/installments.h"
#include "autopay/store.h"
#include "base/mem.h"
#include "people/joint.h"

static const char *missing(enum tl_way way, const struct tl_work_person *person)
{
    if (person->cut)
        return "a name, address or number in the vault is too long for a list";
    if (tl_ways[way].address == TL_AT_STREET && person->name[0] == '\0')
        return "no name in the vault";
    return tl_way_address(way, person)[0] == '\0' ? tl_address_lacks[tl_ways[way].address].of_first
                                                  : NULL;
}

enum tl_status tl_outgoing_permission(struct tl_outgoing *o, const struct tl_due *due,
                                      struct tl_permission *out, struct tl_why *why)
{
    if (tl_outgoing_when(o).timed)
        return tl_permission_ask_at(out, o->client, due, o->request.way, o->now_s, why);
    return tl_permission_ask(out, o->client, due, o->request.way, o->day, why);
}

static const char came_back[] =
    "the last one was returned: correct the address with Change contact details";
static const char awaits_name[] = "the creditor's name is not known: the creditor sets it on its "
                                  "letterhead, or you do under Settings, Members";
static const char awaits_holds[] = "it lacks its customer's protection; the next import sets that";

enum tl_status tl_outgoing_person(struct tl_outgoing *o, const struct tl_due *due,
                                  struct tl_work_person *out, struct tl_why *why)
{
    const struct tl_vault_query query = {due->case_id,
                                         tl_bytes_str(tl_ways[o->request.way].purpose)};
    const enum tl_status status = tl_work_debtor_read(out, o->client, &query, due->debtor, why);

    return status == TL_OK ? tl_outgoing_complete(o, due, out, why) : status;
}

/* A linked customer's address is corrected on the first party's cases. */
static bool is_uncorrected(struct tl_outgoing *o, const struct tl_due *due)
{
    return due->came_back && tl_outgoing_heeds_returns(o, due) &&
           !tl_is_linked(o->records, &due->case_id, due->customer) &&
           !tl_given_knows_returns(&o->given, due, o->request.way);
}

bool tl_outgoing_is_held(struct tl_outgoing *o, const struct tl_due *due,
                         struct tl_gate_verdict *verdict)
{
    /* Other notices pass this cause, but this one begins to collect. */
    if (due->validation && tl_gate_check_debt(o->gate, TL_GATE_ASK, &due->case_id, verdict) &&
        (verdict->causes >> TL_CAUSE_REPLY_WARNS & 1u) != 0)
        return true;
    return (o->automatic ? tl_gate_check_debt : tl_gate_check)(o->gate, tl_due_act(due),
                                                               &due->case_id, verdict);
}

static bool keeps_former_plan(const struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_debit_session d = {.book = o->book};
    struct tl_debit_case debt;
    bool keeps;

    if (!due->agreed || tl_outgoing_is_alone(due))
        return false;
    keeps = tl_debit_case_load(&debt, &d, &due->case_id) &&
            tl_installments_outlast_payoff(o->book, &debt.c);
    tl_debit_case_free(&debt);
    return keeps;
}

/* Why a step is skipped without asking for permission; or NULL. */
static const char *needless(struct tl_outgoing *o, const struct tl_due *due)
{
    if (due->asked_minor == 0 && !tl_outgoing_is_alone(due))
        return due->disputed ? "the debt is disputed" : "nothing is past due";
    if (due->kind == TL_DUE_SETTLEMENT_OFFER && (due->disputed || due->agreed))
        return due->disputed ? "the debt is disputed" : "the debt has a plan or settlement";
    if (keeps_former_plan(o, due))
        return "the payment that completed its plan came back; agree on the plan again";
    if (o->request.way == TL_WAY_TEXTS ? !due->takes_texts
                                       : o->request.way == TL_WAY_VOICE && !due->takes_voice)
        return "no consent is on record";
    if (tl_hold_gaps_has(&o->gaps, due->customer, &due->case_id))
        return awaits_holds;
    if (tl_outgoing_lacks_creditor(o, due))
        return awaits_name;
    if (due->undecided != NULL)
        return due->undecided;
    if (is_uncorrected(o, due))
        return came_back;
    if (!o->request.again && due->news == TL_PLAN_NO_NEWS && tl_outgoing_just_told(o, due))
        return "a letter or email asked for this debt in the last 7 days";
    return NULL;
}

/* Steps that the node is asked about together.  They are skipped or taken only afterwards, in their
 * order. */
struct page {
    struct planned {
        size_t step;
        struct tl_due due; /* a copy, which outlives tl_outgoing_tidy */
        struct tl_given_status before;
        const char *needless;
        struct tl_gate_verdict verdict;
        bool held;
        bool asked;
        size_t place; /* in `reached` */
        size_t later; /* in `day`, if it is there */
    } plan[TL_ASKS_PAGE];
    size_t count;
    struct tl_reached reached;
    struct tl_permission_of day[TL_ASKS_PAGE]; /* of those that are denied at this hour */
    size_t days;
};

static void plan_step(struct tl_outgoing *o, struct page *page, size_t i)
{
    struct planned *plan = &page->plan[page->count++];
    const struct tl_due *due = &plan->due;

    *plan = (struct planned){.step = i, .due = *tl_outgoing_due(o, i), .later = SIZE_MAX};
    plan->before = tl_given_status(&o->given, due, o->request.way);
    if (!tl_outgoing_is_free(o, &plan->before))
        return;
    plan->needless = needless(o, due);
    plan->held = plan->needless == NULL && tl_outgoing_is_held(o, due, &plan->verdict);
    plan->asked = plan->needless == NULL && !plan->held && !tl_outgoing_lacks_words(o, due);
    if (plan->asked)
        plan->place = tl_reached_add(&page->reached, due);
}

static enum tl_status ask_page(struct tl_outgoing *o, struct page *page, struct tl_why *why)
{
    const struct tl_permission_when any_hour = {.way = o->request.way, .day = o->day};
    const enum tl_status status = tl_reached_start(&page->reached, o, why);

    if (status != TL_OK || !tl_outgoing_when(o).timed)
        return status;
    for (size_t i = 0; i < page->count; i++) {
        struct planned *plan = &page->plan[i];
        const struct tl_due *due = &plan->due;

        if (!plan->asked || page->reached.debt[plan->place].permission.allowed || due->places == 0)
            continue;
        plan->later = page->days;
        page->day[page->days++].due = due;
    }
    return tl_permission_ask_each(page->day, page->days, o->client, &any_hour, why);
}

/* If another hour of the day is permitted, the step waits for it. */
static void deny(struct tl_outgoing *o, const struct page *page, const struct planned *plan)
{
    const struct tl_permission *day =
        plan->later != SIZE_MAX ? &page->day[plan->later].permission : NULL;
    const struct tl_permission *now = &page->reached.debt[plan->place].permission;

    if (day != NULL && day->allowed)
        tl_outgoing_defer(o, plan->step, "this hour is not permitted",
                          (int64_t)o->day * 86400 +
                              (int64_t)(day->from_min - day->offset_min) * 60);
    else
        tl_outgoing_delay(o, plan->step, (struct tl_delay){now->reason, now->code, 0, true});
}

static void skip_unasked(struct tl_outgoing *o, const struct planned *plan)
{
    if (!tl_outgoing_take(o, plan->step, &plan->before))
        return;
    if (plan->held) {
        tl_outgoing_delay(o, plan->step, tl_delay_held(&plan->verdict));
        o->held++;
        return;
    }
    if (plan->needless == awaits_holds || plan->needless == awaits_name ||
        (plan->needless != NULL && plan->needless == plan->due.undecided)) {
        tl_outgoing_defer(o, plan->step, plan->needless, 0);
        return;
    }
    if (plan->needless != NULL) {
        tl_outgoing_skip(o, plan->step, plan->needless);
        return;
    }
    TL_TEXT(reason, "time-barred, and %s requires a disclosure",
            tl_outgoing_due(o, plan->step)->area);
    o->wordless++;
    tl_outgoing_skip(o, plan->step, reason);
}

/* The debt's own return goes before the stop list as the reason, because it says what to do. */
static enum tl_status check_address(struct tl_outgoing *o, const struct planned *plan,
                                    struct tl_returned_mail *returned, struct tl_why *why)
{
    const size_t i = plan->step;
    enum tl_status status = TL_OK;
    bool old = false;

    if (!plan->due.came_back && !tl_outgoing_may_reach(o, i))
        return TL_OK;
    if (tl_outgoing_heeds_returns(o, &plan->due))
        status =
            tl_returned_mail_find(returned, &plan->due, &tl_outgoing_to(o, i)->person, &old, why);
    if (old)
        tl_outgoing_skip(o, i, came_back);
    else if (plan->due.came_back)
        (void)tl_outgoing_may_reach(o, i);
    return status;
}

/* Another hour may suit the debtor's state, and else another channel. */
static void wait_for_state(struct tl_outgoing *o, size_t step, const struct tl_permission *denial)
{
    const bool for_hour =
        tl_outgoing_when(o).timed && (tl_reason_is_of(&denial->code, TL_LAW_RF_06) ||
                                      tl_reason_is_of(&denial->code, TL_LAW_PM_02));

    tl_outgoing_delay(
        o, step,
        (struct tl_delay){denial->reason, denial->code, for_hour ? o->now_s + 3600 : 0, !for_hour});
}

static enum tl_status read_one(struct tl_outgoing *o, const struct page *page,
                               const struct planned *plan, struct tl_returned_mail *returned,
                               struct tl_why *why)
{
    const size_t i = plan->step;
    struct tl_addressee *one;
    const char *lacks;
    struct tl_state_lack of_state;
    TL_EMPTY_TEXT(reason);
    enum tl_status status;

    if (!plan->asked) {
        skip_unasked(o, plan);
        return TL_OK;
    }
    one = tl_outgoing_edit_to(o, i);
    one->permission = page->reached.debt[plan->place].permission;
    if (!one->permission.allowed) {
        deny(o, page, plan);
        return TL_OK;
    }
    status = tl_reached_person(&page->reached, o, plan->place, &one->person, why);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED) {
        tl_text_set(&reason, "the vault: %s", why->text);
        *why = (struct tl_why){0};
        o->unreachable += status == TL_ERR_NOT_FOUND;
        tl_outgoing_skip(o, i, reason);
        return TL_OK;
    }
    if (status == TL_OK)
        status = tl_outgoing_choose_contact(o, &plan->due, &one->person, why);
    lacks = status == TL_OK ? missing(o->request.way, &one->person) : NULL;
    if (lacks != NULL && tl_outgoing_due(o, i)->debtor != 0)
        lacks = tl_address_lacks[tl_ways[o->request.way].address].of_joint;
    o->unreachable += lacks != NULL;
    if (lacks != NULL && tl_way_has_filler(o->request.way, &one->person))
        tl_outgoing_delay(o, i, tl_delay_for(TL_DELAY_FILLER, 0, true));
    else if (lacks != NULL)
        tl_outgoing_skip(o, i, lacks);
    else if (status == TL_OK &&
             !tl_outgoing_state_allows(o, &plan->due, &one->person, &one->permission))
        wait_for_state(o, i, &one->permission);
    else if (status == TL_OK && tl_outgoing_lacks_state(o, &plan->due, &one->person, &of_state))
        tl_outgoing_delay(o, i,
                          (struct tl_delay){.reason = of_state.text,
                                            .code = of_state.of_kind
                                                        ? (struct tl_reason){.is = TL_DELAY_NO_KIND}
                                                        : tl_state_lack_code(of_state.area)});
    else if (status == TL_OK)
        status = check_address(o, plan, returned, why);
    return status;
}

/* The vault stores people about in the order in which their cases were opened. */
static struct tl_leaf_turn *vault_order(const struct tl_outgoing *o)
{
    struct tl_leaf_turn *order = tl_mem_new(o->due.count, sizeof *order);

    for (size_t i = 0; i < o->due.count; i++) {
        order[i] = (struct tl_leaf_turn){tl_outgoing_due(o, i)->opened_leaf, i};
        tl_outgoing_tidy(o);
    }
    tl_leaf_order(order, o->due.count);
    return order;
}

/* How far the steps are read, and how many customers get something. */
struct recipient_reader {
    struct tl_leaf_turn *order; /* NULL: that of the list */
    size_t at;
    size_t planned; /* steps in pages that are not read yet */
    bool *served;   /* by a customer's first step */
    uint64_t count;
    struct tl_returned_mail *returned;
};

/* Nobody's data are read for a letter that is not made: beyond the limit only those of a customer
 * who gets one already.  So a page ends where its steps could reach the limit. */
static void plan_page(struct tl_outgoing *o, struct recipient_reader *r, struct page *page)
{
    uint64_t most = r->count;

    page->count = page->days = 0;
    for (; r->at < o->due.count && page->count < TL_ASKS_PAGE; r->at++) {
        const size_t i = r->order != NULL ? r->order[r->at].item : r->at;
        const bool served = r->served[o->first[i]];

        if (o->step[i].out)
            continue;
        if (!served && r->count >= o->limit) {
            tl_outgoing_leave(o, i);
            continue;
        }
        if (!served && most++ >= o->limit)
            return;
        plan_step(o, page, i);
    }
}

static enum tl_status turn_pages(struct tl_outgoing *o, struct recipient_reader *r,
                                 struct page *newest, struct page *judged, struct tl_why *why)
{
    enum tl_status status = judged != newest ? ask_page(o, judged, why) : TL_OK;

    if (status != TL_OK)
        return status;
    plan_page(o, r, newest);
    r->planned += newest->count;
    tl_reached_begin(&newest->reached, o);
    return judged == newest ? ask_page(o, judged, why) : TL_OK;
}

static enum tl_status read_page(struct tl_outgoing *o, struct recipient_reader *r,
                                struct page *page, struct tl_why *why)
{
    enum tl_status status = tl_reached_wait(&page->reached, o, why);

    for (size_t k = 0; k < page->count && status == TL_OK; k++) {
        const size_t i = page->plan[k].step;
        bool *customer = &r->served[o->first[i]];

        status = read_one(o, page, &page->plan[k], r->returned, why);
        r->count += !o->step[i].out && !*customer;
        *customer = *customer || !o->step[i].out;
    }
    tl_reached_clear(&page->reached);
    r->planned -= page->count;
    page->count = 0;
    tl_outgoing_tidy(o);
    return status == TL_OK ? tl_outgoing_packing_status(o, why) : status;
}

/* The node judges one page and reads the people of another while a third is taken.  Under a limit,
 * though, the next page depends on what this one gives. */
enum tl_status tl_outgoing_read(struct tl_outgoing *o, struct tl_why *why)
{
    struct recipient_reader r = {.served = tl_mem_new(o->due.count + 1u, sizeof *r.served),
                                 .returned = tl_returned_mail_new(o)};
    const size_t pages = o->limit == UINT64_MAX && o->due.count > TL_ASKS_PAGE ? 3u : 1u;
    struct page *page = tl_mem_new(pages, sizeof *page);
    enum tl_status status = TL_OK;
    struct tl_progress progress;

    o->read = false;
    r.order = pages > 1 ? vault_order(o) : NULL;
    if (o->limit != UINT64_MAX)
        tl_outgoing_persons(o);
    tl_progress_start(&progress, o->listener, "checking permissions and addresses", o->due.count);
    for (size_t n = 0; (r.at < o->due.count || r.planned > 0) && status == TL_OK; n++) {
        tl_outgoing_hold(o);
        status = turn_pages(o, &r, &page[(n + 2u) % pages], &page[(n + 1u) % pages], why);
        if (status == TL_OK)
            status = read_page(o, &r, &page[n % pages], why);
        tl_outgoing_release(o);
        tl_progress_step(&progress, r.at);
    }
    tl_progress_end(&progress);
    for (size_t n = 0; n < pages; n++)
        tl_reached_clear(&page[n].reached);
    tl_mem_free(page);
    tl_mem_free(r.order);
    tl_mem_free(r.served);
    tl_mem_free(r.returned);
    o->read = true;
    return status == TL_OK ? tl_outgoing_guard(o, why) : status;
}
