/* Walks the sender's dry run over today and the days to come. */
#include "agenda.h"

#include "monthly.h"
#include "private.h"
#include "related.h"
#include "thanks.h"
#include "trial.h"

#include "base/email_address.h"
#include "base/mem.h"
#include "base/today.h"
#include "pipeline/supposed.h"
#include "pipeline/work_words.h"
#include "tables/stored_numbers.h"
#include "workspace/inside.h"

#include "tl/reg_f.h"

/* No rest or cap lasts so many days, unless it waits for a person. */
#define DAYS_TRIED 60
#define NEVER      TL_DATE_MAX
#define KEY_TEXT   (TL_ID_TEXT_BYTES + 4u)

struct agenda {
    const struct tl_agenda_request *asked;
    struct tl_pass *p;
    struct tl_casebook *book;
    int32_t today;
    struct tl_stored_drafts drafts;
    int32_t *draft_on;       /* the day on which to try each of those next */
    struct tl_json *sleep;   /* the same of steps that had to wait, by step_key */
    struct tl_json *waits;   /* why, by case or draft */
    struct tl_json *doubted; /* by case, the day since which its step waits for a later list */
    size_t planned;
    bool again; /* the day has steps that were not tried yet */
    bool done;
};

static struct agenda *agenda_of(const struct tl_pass *p)
{
    return p->request->carrier.host;
}

static bool is_day_full(const struct tl_pass *p)
{
    return tl_queue_only(p) == NULL && p->rules->daily_cap > 0 && p->today >= p->rules->daily_cap;
}

/* ---- one message ---- */

struct candidate {
    struct tl_outgoing *o;
    const struct tl_outgoing_row *row;
    const struct tl_due *due; /* that it is about */
    struct tl_journal_row message;
    struct tl_row_draft judged;
    char to[TL_ADDRESS_TEXT];
};

/* False: this channel cannot reach the person.  Otherwise call candidate_free. */
static bool candidate_read(struct candidate *c, const struct tl_pass *p, struct tl_outgoing *o,
                           const struct tl_outgoing_row *row)
{
    const struct tl_work_person *person = &tl_outgoing_to(o, row->place[0].step)->person;
    const enum tl_way way = o->request.way;

    *c = (struct candidate){.o = o, .row = row, .due = tl_outgoing_due(o, row->place[0].step)};
    if (!tl_message_address(c->to, person, c->due, way) ||
        (way == TL_WAY_EMAIL && !tl_email_is_address(c->to)))
        return false;
    c->message = (struct tl_journal_row){.way = way,
                                         .debtor = c->due->debtor,
                                         .customer = tl_outgoing_customer(o, c->due),
                                         .person = tl_person_alias(p->records, person, c->to)};
    tl_row_draft_read(&c->judged, p, o, row, c->to);
    return true;
}

static void candidate_free(struct candidate *c)
{
    tl_json_free(c->judged.draft.body);
    tl_wipe(c->to, sizeof c->to);
}

/* Why it does not leave on this day.  *on is then the day to try it again, or NEVER. */
static const char *wait_of(struct tl_pass *p, const struct candidate *c, int32_t *on)
{
    const int32_t day = p->day;
    const struct tl_delay hours = tl_timing_day(p, c->due, c->message.way);
    const char *reason = tl_timing_follow_up(c->o, c->row).reason;

    *on = NEVER;
    if (reason != NULL || hours.lasting)
        return reason != NULL ? reason : hours.reason;
    if (hours.reason != NULL) {
        *on = (int32_t)(hours.retry_s / 86400);
        return hours.reason;
    }
    for (; p->day < day + DAYS_TRIED && *on == NEVER; p->day++) {
        const char *cap = tl_timing_caps(p, c->row, &c->message).reason;

        *on = cap == NULL ? p->day : NEVER;
        reason = cap != NULL ? cap : reason;
    }
    p->day = day;
    if (reason != NULL || !is_day_full(p))
        return reason;
    *on = day + 1;
    return "the daily cap on messages is reached";
}

/* Later messages are judged as if this one had left. */
static void suppose_sent(struct agenda *a, const struct candidate *c, const struct tl_json *facts)
{
    const struct tl_outgoing_row *row = c->row;
    const struct tl_stored_draft *own = a->p->own;
    const char *step = own != NULL ? tl_draft_step(own) : NULL;
    struct tl_records *journal = tl_supposed_journal(a->book);
    char id[TL_MESSAGE_ID_TEXT];

    if (journal == NULL)
        return;
    a->p->today++;
    TL_FORMAT(id, "planned-%u", (unsigned)a->planned++);
    tl_db_put(journal->db, "INSERT INTO message VALUES (?, ?, ?, ?, 'sent', ?, ?, ?, ?, ?, ?)",
              TL_VALUES(id, a->p->day, step != NULL ? step : tl_json_get_str(facts, "step"),
                        step != NULL ? 0 : tl_json_get_int(facts, "level"),
                        TL_ID_TEXT(&c->due->case_id), c->message.debtor, c->message.customer.text,
                        c->message.person.text, c->message.way, c->due->cap.contacts > 0));
    tl_message_keep_debts(journal, row, id, a->p->day);
    if (own != NULL) {
        tl_suppose_deed(a->book,
                        &(struct tl_due){.case_id = c->due->case_id, .kind = TL_DUE_REMINDER},
                        TL_SUPPOSED_OWN_EMAIL, c->message.way);
        return;
    }
    for (size_t i = 0; i < row->count; i++)
        tl_suppose_deed(a->book, tl_outgoing_due(c->o, row->place[i].step), TL_SUPPOSED_SENT,
                        c->message.way);
    for (size_t i = 0; i < row->names; i++)
        tl_suppose_deed(a->book, &row->named[i], TL_SUPPOSED_NAMED, c->message.way);
}

/* Why it does not leave with the day's first pass; or NULL. */
static const char *wait_within_day(const struct agenda *a, const struct candidate *c)
{
    const struct tl_pass *p = a->p;
    const char *hours = tl_timing_hours(p, c->due, c->message.way, tl_now_s()).reason;

    if (p->day == a->today && hours != NULL)
        return hours;
    return tl_trial_minute(p, c->due) == 0 &&
                   tl_timing_best(p, c->due, &c->message, tl_now_s()) != 0
               ? TL_AWAITS_REPLY_HOUR
               : NULL;
}

/* Gives the message to the caller.  With `leaves`, it joins the history. */
static void tell(struct agenda *a, const struct candidate *c, struct tl_agenda_item item,
                 bool leaves)
{
    struct tl_pass *p = a->p;
    struct tl_json *facts = tl_row_facts(p, c->o, c->row);

    if (c->judged.needs_approval || a->asked->only != NULL) /* a list needs it only for the seal */
        tl_row_add_envelope(facts, p, c->o, c->row, &c->judged.draft);
    if (item.waits == NULL && leaves)
        item.waits = wait_within_day(a, c);
    item.on = item.on != 0 ? item.on : p->day;
    item.own = p->own;
    item.o = c->o;
    item.row = c->row;
    item.judged = &c->judged;
    item.facts = facts;
    item.to = c->to;
    a->done = !a->asked->take(a->asked->host, &item);
    if (leaves && !a->done)
        suppose_sent(a, c, facts);
    tl_json_free(facts);
}

/* ---- the drafts that no step asks for ---- */

#define OWN_DRAFTS(WHICH)                                                                          \
    TL_DRAFT_SELECT "d.kind IN (" SQL_DRAFT_OWN ", " SQL_DRAFT_EARLY                               \
                    ") AND d.code <> " TL_DRAFT_AHEAD " AND" TL_DRAFT_PENDING WHICH

TL_ORDER(by_age, struct tl_stored_draft, TL_ASC(changed_s), TL_ASC(id));

static void add_draft(struct agenda *a, const struct tl_stored_draft *draft)
{
    struct tl_stored_draft *copy = TL_APPENDED(a->drafts.item, a->drafts.count, a->drafts.cap);

    *copy = *draft;
    copy->body = tl_json_keep(draft->body);
}

static void read_payers_drafts(struct agenda *a, const struct tl_json *cases)
{
    const struct tl_stored_draft *given = a->asked->draft;

    TL_EACH_ITEM (id, cases) {
        struct tl_stored_drafts found = tl_drafts_read(
            a->p->records,
            OWN_DRAFTS(" AND d.id IN (SELECT draft FROM draft_case WHERE case_id = ?) AND"
                       " d.case_id = ?"),
            TL_VALUES(tl_json_chars(id), tl_json_chars(id)));

        for (size_t i = 0; i < found.count; i++)
            if (given == NULL || strcmp(given->id, found.item[i].id) != 0)
                add_draft(a, &found.item[i]);
        tl_drafts_free(&found);
    }
    if (given != NULL)
        add_draft(a, given);
    TL_SORT(a->drafts.item, a->drafts.count, by_age);
}

static void read_drafts(struct agenda *a)
{
    const int32_t monthly_on = tl_monthly_day(a->p->records, a->today);
    struct tl_json *cases =
        a->asked->only != NULL ? tl_related_cases(a->p->records, a->book, a->asked->only) : NULL;

    if (cases != NULL)
        read_payers_drafts(a, cases);
    else
        a->drafts = tl_drafts_read(a->p->records, OWN_DRAFTS(" ORDER BY d.changed_s, d.id LIMIT ?"),
                                   TL_VALUES((int64_t)a->asked->people));
    if (monthly_on != TL_DATE_NONE && monthly_on <= a->today + a->asked->days)
        tl_monthly_add(&a->drafts, a->p, monthly_on, cases, a->asked->people);
    tl_json_free(cases);
    a->draft_on = tl_mem_new(a->drafts.count + 1u, sizeof *a->draft_on);
    for (size_t i = 0; i < a->drafts.count; i++)
        a->draft_on[i] = (int32_t)tl_json_get_int(a->drafts.item[i].body, "from_on");
}

/* Returns the day on which to try the draft again, or NEVER. */
static int32_t see_own_row(struct agenda *a, struct tl_own_row *own)
{
    const struct tl_stored_draft *draft = a->p->own;
    const char *blocked = own->reason[0] != '\0' ? own->reason : NULL;
    const char *wait = NULL;
    int32_t on = NEVER;
    struct candidate c;
    bool goes;

    if (own->row == NULL || !candidate_read(&c, a->p, &own->o, own->row)) {
        a->done = !a->asked->take(
            a->asked->host,
            &(struct tl_agenda_item){
                .on = a->p->day,
                .own = draft,
                .blocked = blocked != NULL ? blocked : "the email address is not valid"});
        return NEVER;
    }
    goes = blocked == NULL && c.judged.verdict != TL_VERDICT_SKIPPED;
    if (goes)
        wait = wait_of(a->p, &c, &on);
    if (wait != NULL)
        tl_json_set_str(a->waits, draft->id, wait);
    if (wait == NULL || on == NEVER)
        tell(a, &c,
             (struct tl_agenda_item){.waits = tl_json_get_chars(a->waits, draft->id),
                                     .paused = wait != NULL,
                                     .blocked = blocked},
             wait == NULL && goes);
    candidate_free(&c);
    return wait != NULL ? on : NEVER;
}

static enum tl_status see_drafts(struct agenda *a, struct tl_why *why)
{
    struct tl_pass *p = a->p;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < a->drafts.count && status == TL_OK && !a->done; i++) {
        struct tl_own_row own;

        if (a->draft_on[i] > p->day)
            continue;
        status = tl_own_row_make(&own, p, &a->drafts.item[i], 0, why);
        p->own = &a->drafts.item[i];
        p->statement = own.statement;
        if (status == TL_OK)
            a->draft_on[i] = see_own_row(a, &own);
        p->own = NULL;
        p->statement = NULL;
        tl_own_row_free(&own);
    }
    return status;
}

/* ---- the queue ---- */

static void delay_row(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                      struct tl_delay wait)
{
    for (size_t i = 0; i < row->count; i++)
        tl_outgoing_delay(o, row->place[i].step, wait);
}

/* The sender records the steps that staff have skipped or sent early.  The row's other steps then
 * make a message of their own. */
static void see_skipped(struct agenda *a, const struct candidate *c)
{
    if (c->judged.draft.kind != TL_DRAFT_EARLY)
        tell(a, c, (struct tl_agenda_item){.waits = NULL}, false);
    for (size_t i = 0; i < c->row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(c->o, c->row->place[i].step);
        const struct tl_step_name step = tl_step_of(due);
        struct tl_stored_draft draft;

        if (tl_drafts_of_step(a->p->records, &step, &draft) && draft.kind != TL_DRAFT_STEP)
            tl_suppose_deed(a->book, due,
                            draft.kind == TL_DRAFT_EARLY ? TL_SUPPOSED_SENT : TL_SUPPOSED_SKIPPED,
                            c->message.way);
        else
            a->again = true;
        tl_json_free(draft.body);
    }
}

static void see_steps(struct agenda *a, const struct candidate *c)
{
    char hex[TL_ID_TEXT_BYTES];
    int32_t doubted_on;
    int32_t on;
    const char *wait = wait_of(a->p, c, &on);

    TL_COPY(hex, TL_ID_TEXT(&c->due->case_id));
    doubted_on = a->p->gate.waived != 0 ? (int32_t)tl_json_get_int(a->doubted, hex) : 0;
    if (doubted_on != 0) {
        wait = tl_causes[TL_CAUSE_BOOKS_DOUBT].sentence;
    } else if (wait != NULL && on != NEVER) {
        delay_row(c->o, c->row, (struct tl_delay){.reason = wait, .retry_s = TL_DAY_END_S(on)});
        return;
    }
    tell(a, c,
         (struct tl_agenda_item){.on = doubted_on,
                                 .waits = wait != NULL ? wait : tl_json_get_chars(a->waits, hex),
                                 .paused = wait != NULL},
         wait == NULL);
    for (size_t i = 0; i < c->row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(c->o, c->row->place[i].step);

        tl_json_set(a->waits, TL_ID_TEXT(&due->case_id), tl_json_null());
        if (wait != NULL)
            tl_suppose_deed(a->book, due, TL_SUPPOSED_SET_ASIDE, c->message.way);
    }
}

/* This takes the place of tl_handoff_row. */
static enum tl_status see_row(struct tl_pass *p, struct tl_outgoing *o, struct tl_outgoing_row *row,
                              struct tl_why *why)
{
    struct agenda *a = agenda_of(p);
    const struct tl_delay unfit = tl_timing_channel(o, row);
    struct candidate c;

    if (a->done)
        return TL_OK;
    if (unfit.reason != NULL) {
        delay_row(o, row, unfit);
    } else if (!candidate_read(&c, p, o, row)) {
        delay_row(
            o, row,
            (struct tl_delay){.reason = "the address or number is not valid", .lasting = true});
    } else {
        (c.judged.verdict == TL_VERDICT_SKIPPED ? see_skipped : see_steps)(a, &c);
        candidate_free(&c);
    }
    if (a->done || is_day_full(p))
        p->queued = 0; /* no further page is made */
    return tl_db_status(p->records->db, why);
}

static const char *step_key(char out[KEY_TEXT], const struct tl_queued *step)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%s %u", TL_ID_TEXT(&step->case_id), (unsigned)step->kind);
    return out;
}

/* These reasons end by themselves once another of the payer's invoices falls due. */
static bool is_for_its_amount(const struct tl_delay *wait)
{
    return strstr(wait->reason, TL_CREDIT_COVERS) != NULL ||
           strstr(wait->reason, tl_causes[TL_CAUSE_BELOW_MINIMUM].sentence) != NULL;
}

/* Each try reads the vault, so a step that lacks an address is not tried on every day. */
static void note_stay(struct tl_pass *p, const struct tl_queued *step, const struct tl_delay *wait,
                      bool is_stuck)
{
    struct agenda *a = agenda_of(p);
    char key[KEY_TEXT];

    if (wait->code.is == TL_DELAY_HELD && p->gate.waived == 0 &&
        strcmp(wait->code.about, tl_causes[TL_CAUSE_BOOKS_DOUBT].code) == 0) {
        tl_json_set_int(a->doubted, TL_ID_TEXT(&step->case_id), p->day);
        tl_json_set_int(a->sleep, step_key(key, step), a->today + a->asked->days + 1);
    } else if (wait->retry_s > TL_DAY_END_S(p->day)) {
        tl_json_set_int(a->sleep, step_key(key, step), wait->retry_s / 86400);
        tl_json_set_str(a->waits, TL_ID_TEXT(&step->case_id), wait->reason);
    } else if (wait->lasting && is_stuck && !is_for_its_amount(wait)) {
        tl_json_set_int(a->sleep, step_key(key, step), NEVER);
    }
}

/* A person is tried if one of their steps is awake.  Past the last day, only a step that has had to
 * wait wakes them. */
static void choose_people(struct agenda *a)
{
    struct tl_pass *p = a->p;
    const int32_t usual = p->day <= a->today + a->asked->days ? p->day : NEVER;
    const size_t most = a->asked->people * (p->day == a->today ? 2u : 1u);
    uint32_t person = UINT32_MAX;
    size_t people = 0;
    char key[KEY_TEXT];

    for (size_t i = 0; i < p->queued; i++) {
        struct tl_queued *step = &p->queue[i];
        const int64_t on = tl_json_get_int_or(a->sleep, step_key(key, step), 0);

        step->settled = (on != 0 ? on : usual) > p->day;
        if (step->settled)
            continue;
        people += step->person != person;
        person = step->person;
        if (people > most) {
            while (i > 0 && p->queue[i - 1u].person == person)
                i--;
            p->queued = i;
        } else if (on != 0) {
            tl_json_set_int(a->sleep, key, 0);
        }
    }
}

static enum tl_status see_queue(struct agenda *a, struct tl_why *why)
{
    struct tl_pass *p = a->p;
    enum tl_status status;

    tl_mem_free(p->queue);
    p->queue = NULL;
    p->queued = 0;
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++) {
        tl_spacing_free(&p->outgoing[way].spacing);
        p->outgoing[way].spacing = (struct tl_spacing){.count = 0};
    }
    status = tl_queue_load(p, why);
    if (status != TL_OK)
        return status;
    choose_people(a);
    return tl_pages_send(p, why);
}

/* ---- the days ---- */

static int32_t sooner_after(int32_t day, int64_t one, int32_t other)
{
    return one > day && one < other ? (int32_t)one : other;
}

/* The next day on which a message can leave, or NEVER. */
static int32_t day_after(const struct agenda *a, int32_t day)
{
    int32_t next = NEVER;

    for (int32_t on = a->today + a->asked->days; on > day; on--)
        if ((a->p->rules->weekdays >> tl_weekday(on) & 1u) != 0)
            next = on;
    for (size_t i = 0; i < a->drafts.count; i++)
        next = sooner_after(day, a->draft_on[i], next);
    TL_EACH_MEMBER (member, a->sleep)
        next = sooner_after(day, tl_json_get_int(a->sleep, member.key), next);
    return next <= a->today + 366 + DAYS_TRIED ? next : NEVER;
}

static enum tl_status walk(struct agenda *a, struct tl_why *why)
{
    struct tl_pass *p = a->p;
    enum tl_status status = TL_OK;

    read_drafts(a);
    for (int32_t day = a->today; day != NEVER && status == TL_OK && !a->done;
         day = day_after(a, day)) {
        a->book->closed_on = day - 1;
        p->day = day;
        /* A later list ends such a doubt without anybody's act, so its messages must be in sight.
         * They come last, and without a day. */
        if (day > a->today + a->asked->days)
            tl_gate_waive(&p->gate, TL_CAUSE_BOOKS_DOUBT);
        p->today = day == a->today && tl_queue_only(p) == NULL ? tl_guards_sent_today(p) : 0;
        status = see_drafts(a, why);
        a->again = false;
        if (status == TL_OK && !a->done && !a->asked->only_drafts)
            status = see_queue(a, why);
        if (status == TL_OK && !a->done && a->again)
            status = see_queue(a, why);
        if (status == TL_OK && !a->done && !a->asked->only_drafts)
            status = tl_denied_offers_skip(p, why);
    }
    return status;
}

enum tl_status tl_agenda(struct tl_workspace *ws, const struct tl_agenda_request *request,
                         struct tl_why *why)
{
    struct tl_pass *p = tl_mem_new(1, sizeof *p);
    struct agenda a = {.asked = request,
                       .p = p,
                       .sleep = tl_json_object(),
                       .waits = tl_json_object(),
                       .doubted = tl_json_object()};
    const struct tl_send_helper helper = {
        .row = see_row, .only = request->only, .stays = note_stay};
    const struct tl_send_request dry_run = {.mode = TL_SEND_LIST,
                                            .rules = *request->rules,
                                            .dry_run = true,
                                            .helper = &helper,
                                            .carrier = {.wording = request->wording, .host = &a}};
    enum tl_status status = tl_messages_open(ws, &p->given, &p->records, why);
    struct tl_supposed supposed;

    p->ws = ws;
    p->request = &dry_run;
    p->rules = &dry_run.rules;
    if (status == TL_OK)
        status = tl_drafts_begin(p, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &a.book, why);
    if (status == TL_OK)
        status = tl_gate_open(&p->gate, ws, p->rules->max_age, why);
    if (status == TL_OK) {
        enum tl_status ended;

        tl_trial_load(p);
        a.today = tl_later(a.book->closed_on + 1, tl_today());
        tl_supposed_begin(&supposed, a.book, p->records);
        p->given.supposed = &supposed;
        status = walk(&a, why);
        ended = tl_supposed_end(a.book, status == TL_OK ? why : NULL);
        status = status == TL_OK ? ended : status;
    }
    tl_pass_free(p);
    tl_drafts_free(&a.drafts);
    tl_mem_free(a.draft_on);
    tl_json_free(a.sleep);
    tl_json_free(a.waits);
    tl_json_free(a.doubted);
    return status;
}
