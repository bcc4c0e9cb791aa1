/* Takes the rows that the sender would make, instead of handing them over. */
#include "survey.h"

#include "base/email_address.h"
#include "base/mem.h"
#include "messages/on_request.h"
#include "messages/related.h"
#include "messages/thanks.h"
#include "messages/trial.h"
#include "reporting/policies.h"
#include "tables/stored_numbers.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define HEX_LEN (2u * TL_ID_BYTES)

struct survey {
    struct tl_sink unused;
    struct tl_json *rows; /* of the list; or NULL, and then: */
    struct tl_outbox_item *item;
    struct tl_id wanted;
    const char *wanted_kind;  /* NULL: any */
    struct tl_json *foreseen; /* for tl_outbox_timing_of */
    int32_t goes_on;
    bool coming;
};

void tl_outbox_item_free(struct tl_outbox_item *item)
{
    tl_json_free(item->row);
    tl_json_free(item->facts);
    tl_json_free(item->judged.draft.body);
    tl_mem_free(item->step);
    tl_mem_free(item->named);
    *item = (struct tl_outbox_item){.row = NULL};
}

/* ---- one row ---- */

static const char *state_of(const struct tl_row_draft *judged, int32_t today)
{
    static const char *const words[] = {[TL_VERDICT_UNAPPROVED] = "approval",
                                        [TL_VERDICT_CHANGED] = "changed",
                                        [TL_VERDICT_SKIPPED] = "skipped"};

    if (judged->verdict != TL_VERDICT_GOES)
        return words[judged->verdict];
    return judged->draft.now_on == today ? "now" : "planned";
}

static void set_judged(struct tl_json *row, const struct tl_row_draft *judged, int32_t today)
{
    const struct tl_stored_draft *draft = &judged->draft;
    TL_TEXT(version, "%s.%lld.%lld", judged->about, (long long)judged->total_minor,
            (long long)draft->version);

    TL_SET(row, TL_STR("version", version), TL_STR("state", state_of(judged, today)),
           TL_BOOL("approved", judged->approved),
           TL_BOOL("edited",
                   draft->kind != TL_DRAFT_OWN && (tl_json_get(draft->body, "text") != NULL ||
                                                   tl_json_get(draft->body, "subject") != NULL)));
}

static void set_message(struct tl_outbox_item *item, const struct tl_due *first, const char *to)
{
    char id[HEX_LEN + TL_STEP_KEY];

    item->row = tl_json_object();
    tl_hex(id, tl_bytes(first->case_id.b, TL_ID_BYTES));
    tl_json_set_str(item->row, "case", id);
    TL_FORMAT_INTO(id + HEX_LEN, sizeof id - HEX_LEN, "-%s",
                   tl_name_of(&tl_action_kind_names, first->kind));
    TL_SET(item->row, TL_STR("id", id), TL_STR("number", first->number),
           TL_INT("debts", (int64_t)item->names));
    tl_json_share(item->row, item->facts, "channel step level name currency");
    tl_json_set_str(item->row, "to", to[0] != '\0' ? to : tl_json_get_str(item->facts, "street"));
    if (!tl_draft_is_written(&item->judged.draft))
        tl_json_set_int(item->row, "total_minor", tl_json_get_int(item->facts, "total_minor"));
}

/* False: this channel cannot reach the person. */
static bool take_item(struct tl_outbox_item *item, const struct tl_pass *p, struct tl_outgoing *o,
                      const struct tl_outgoing_row *row)
{
    const size_t first = row->place[0].step;
    const struct tl_due *due = tl_outgoing_due(o, first);
    char to[TL_ADDRESS_TEXT];

    if (!tl_message_address(to, &tl_outgoing_to(o, first)->person, due, o->request.way) ||
        (o->request.way == TL_WAY_EMAIL && !tl_email_is_address(to)))
        return false;
    *item = (struct tl_outbox_item){.facts = tl_message_facts(o, row),
                                    .step = tl_mem_new(row->count, sizeof *item->step),
                                    .named = tl_mem_new(row->tolds, sizeof *item->named),
                                    .way = o->request.way,
                                    .required = p->own == NULL && tl_due_is_required(due),
                                    .reminds = tl_queue_is_reminder(due->kind)};
    for (; item->steps < row->count && p->own == NULL; item->steps++)
        item->step[item->steps] = tl_step_of(tl_outgoing_due(o, row->place[item->steps].step));
    for (; item->names < row->tolds; item->names++)
        item->named[item->names] = row->told[item->names].due.case_id;
    tl_row_draft_read(&item->judged, p->own, o, row, to);
    tl_trial_dress(p, o->book, due, item->facts);
    set_message(item, due, to);
    set_judged(item->row, &item->judged, p->day);
    tl_wipe(to, sizeof to);
    return true;
}

static bool is_wanted(const struct survey *s, const struct tl_outgoing *o,
                      const struct tl_outgoing_row *row)
{
    if (s->rows != NULL)
        return tl_json_count(s->rows) < TL_OUTBOX_ROWS;
    for (size_t i = 0; i < row->count && s->item->row == NULL; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        if (memcmp(due->case_id.b, s->wanted.b, TL_ID_BYTES) == 0 &&
            (s->wanted_kind == NULL ||
             strcmp(s->wanted_kind, tl_name_of(&tl_action_kind_names, due->kind)) == 0))
            return true;
    }
    return false;
}

static enum tl_status see_row(struct tl_pass *p, struct tl_outgoing *o, struct tl_outgoing_row *row,
                              struct tl_why *why)
{
    struct survey *s = p->request->carrier.host;
    struct tl_outbox_item item;
    const struct tl_outbox_timing timing = tl_outbox_timing_of(p, o, row, s->goes_on, s->foreseen);

    if (!is_wanted(s, o, row))
        return TL_OK;
    if (!take_item(&item, p, o, row)) {
        for (size_t i = 0; i < row->count; i++)
            tl_outgoing_skip(o, row->place[i].step, "the address or number is not valid");
        return TL_OK;
    }
    item.coming = s->coming;
    tl_outbox_set_timing(item.row, &timing);
    if (item.judged.draft.kind != TL_DRAFT_EARLY && s->rows == NULL) {
        *s->item = item;
        return TL_OK;
    }
    if (item.judged.draft.kind != TL_DRAFT_EARLY)
        tl_json_add(s->rows, tl_json_keep(item.row));
    tl_outbox_item_free(&item);
    return tl_db_status(p->records->db, why);
}

/* ---- own and early drafts ---- */

static void set_own(struct tl_outbox_item *item, const struct tl_stored_draft *draft,
                    const char *reason)
{
    tl_json_set_str(item->row, "id", draft->id);
    if (tl_draft_step(draft) != NULL)
        tl_json_set_str(item->row, "step", tl_draft_step(draft));
    tl_json_set_filled(item->row, "reply", draft->reply);
    if (reason[0] != '\0')
        tl_json_set_str(item->row, "state", "blocked");
    if (reason[0] != '\0' || (draft->waits[0] != '\0' && item->judged.verdict == TL_VERDICT_GOES))
        tl_json_set_str(item->row, "waits", reason[0] != '\0' ? reason : draft->waits);
}

static enum tl_status see_own(struct tl_outbox_item *item, struct tl_pass *p,
                              const struct tl_stored_draft *draft, struct tl_why *why)
{
    struct tl_own_row own;
    const enum tl_status status = tl_own_row_make(&own, p, draft, 0, why);

    p->own = draft;
    if (status == TL_OK && own.row != NULL && take_item(item, p, &own.o, own.row)) {
        const struct tl_outbox_timing timing =
            tl_outbox_timing_of(p, &own.o, own.row, tl_outbox_sending_day(p, p->day), NULL);

        tl_json_set(item->facts, "statement", tl_json_keep(own.statement));
        tl_outbox_set_timing(item->row, &timing);
    } else {
        *item = (struct tl_outbox_item){
            .row = tl_json_object(), .judged.draft = *draft, .way = tl_draft_way(draft)};
        item->judged.draft.body = tl_json_keep(draft->body);
        TL_SET(item->row, TL_TREE("case", tl_json_hex(tl_bytes(draft->case_id.b, TL_ID_BYTES))),
               TL_STR("channel", tl_ways[item->way].word), TL_STR("step", "reminder"));
        set_judged(item->row, &item->judged, p->day);
        tl_outbox_set_day(item->row, p->day);
    }
    p->own = NULL;
    set_own(item, draft,
            own.reason[0] == '\0' && item->facts == NULL ? "the email address is not valid"
                                                         : own.reason);
    tl_own_row_free(&own);
    return status;
}

/* A pass that has no queue. */
static enum tl_status pass_new(struct tl_pass **out, struct tl_workspace *ws,
                               const struct tl_send_request *request, struct tl_why *why)
{
    struct tl_pass *p = *out = tl_mem_new(1, sizeof *p);
    struct tl_casebook *book;
    enum tl_status status = tl_messages_open(ws, &p->given, &p->records, why);

    p->ws = ws;
    p->request = request;
    p->rules = &request->rules;
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        p->day = book->closed_on + 1;
    return status;
}

enum tl_status tl_outbox_own(struct tl_workspace *ws, struct tl_rehearsal *r,
                             const struct tl_stored_draft *draft, struct tl_outbox_item *out,
                             struct tl_why *why)
{
    const struct tl_send_request request = {.rules = r->rules};
    struct tl_pass *p;
    enum tl_status status = pass_new(&p, ws, &request, why);

    *out = (struct tl_outbox_item){.row = NULL};
    if (status == TL_OK)
        status = see_own(out, p, draft, why);
    tl_mem_free(p);
    return status;
}

static enum tl_status list_own(struct survey *s, struct tl_pass *p, struct tl_why *why)
{
    struct tl_stored_drafts all =
        tl_drafts_read(p->records,
                       TL_DRAFT_SELECT "d.kind IN (" SQL_DRAFT_OWN ", " SQL_DRAFT_EARLY
                                       ") AND" TL_DRAFT_PENDING " ORDER BY d.changed_s, d.id",
                       NULL, 0);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < all.count && i < TL_OUTBOX_ROWS && status == TL_OK; i++) {
        struct tl_outbox_item item;

        status = see_own(&item, p, &all.item[i], why);
        /* Thanks that cannot go out need nobody: the sender drops them. */
        if (!tl_draft_is_thanks(&all.item[i]) || !tl_json_has_str(item.row, "state", "blocked"))
            tl_json_add(s->rows, tl_json_keep(item.row));
        tl_outbox_item_free(&item);
    }
    tl_drafts_free(&all);
    return status;
}

/* ---- the days ahead ---- */

/* Any open debt's policy has the holidays. */
static void find_calendar(struct tl_pass *p, struct tl_casebook *book)
{
    struct tl_case any = {.currency = 0};

    TL_FIRST_ROW (
        row, book->db,
        "SELECT c.record FROM next_step x CROSS JOIN case_now c WHERE c.case_id = x.case_id "
        "AND c.party <> 0 LIMIT 1",
        NULL, 0) {
        struct tl_case c;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) == TL_OK)
            any = (struct tl_case){.currency = c.currency, .policy = c.policy};
    }
    p->calendar = any.currency != 0 ? tl_book_policy_fetch(book, &any.policy) : NULL;
}

struct forecast {
    struct tl_step_name *step;
    size_t count;
    size_t cap;
};

/* case_id, step, due_on */
static void take_step(struct forecast *f, const struct tl_db_row *row)
{
    struct tl_step_name step;

    if (!tl_cell_to_case(&step.case_id, &row->cell[0]) ||
        !tl_name_find(&tl_action_kind_names, row->cell[1].bytes, &step.kind) ||
        !tl_date_parse(row->cell[2].bytes, &step.on))
        return;
    TL_APPEND(f->step, f->count, f->cap, step);
}

#define COMING(WHICH)                                                                              \
    "SELECT x.case_id, x.step, x.due_on FROM next_step x CROSS JOIN case_now c CROSS JOIN"         \
    " progress p LEFT JOIN name n ON n.case_id = x.case_id WHERE c.case_id = x.case_id"            \
    " AND x.due_on >= ? AND x.due_on <= ? AND x.ready_leaf IS NULL AND x.step IN"                  \
    " ('reminder', 'predue_reminder', 'demand') AND x.says_paid_until IS NULL AND"                 \
    " c.party <> 0 AND c.holder = p.member" WHICH " ORDER BY n.customer, x.due_on, x.case_id"      \
    " LIMIT 1000"

TL_ORDER(by_day, struct tl_step_name, TL_ASC(on), TL_ASC(case_id));

/* A step reaches the sender when its day is closed. */
static struct forecast forecast_of(const struct survey *s, struct tl_records *records,
                                   struct tl_casebook *book, int32_t from, int32_t to)
{
    struct tl_json *related = s->rows == NULL ? tl_related_cases(records, book, &s->wanted) : NULL;
    struct forecast f = {.count = 0};
    char days[2][11];
    struct tl_cell cells[3] = {tl_book_date_cell(days[0], from - 1),
                               tl_book_date_cell(days[1], to - 1)};

    if (related == NULL)
        TL_FEW_ROWS (row, book->db, COMING(""), cells, 2)
            take_step(&f, row);
    TL_EACH_ITEM (item, related) {
        cells[2] = tl_cell_text(tl_json_chars(item));
        TL_FEW_ROWS (row, book->db, COMING(" AND x.case_id = ?"), cells, 3)
            take_step(&f, row);
    }
    TL_SORT(f.step, f.count,
            by_day); /* so that a message has the same first debt in the list and alone */
    tl_json_free(related);
    return f;
}

static void drop_taken(struct forecast *f, const struct tl_outgoing *o)
{
    size_t kept = 0;

    for (size_t i = 0; i < f->count; i++) {
        bool taken = false;

        for (size_t k = 0; k < o->due.count && !taken; k++)
            taken = (!o->step[k].out || o->step[k].waits) &&
                    memcmp(o->due.item[k].case_id.b, f->step[i].case_id.b, TL_ID_BYTES) == 0;
        if (!taken)
            f->step[kept++] = f->step[i];
    }
    f->count = kept;
}

enum steps { DEMANDS, TRIAL_REMINDERS, REMINDERS };

static bool is_among(const struct tl_pass *p, const struct tl_step_name *step, enum tl_way way,
                     enum steps steps)
{
    return steps == TRIAL_REMINDERS ? tl_trial_first_way(p, step->kind, &step->case_id) == way
                                    : (step->kind == TL_DUE_DEMAND) == (steps == DEMANDS);
}

static enum tl_status see_way(struct tl_pass *p, struct forecast *f, enum tl_way way,
                              enum steps steps, struct tl_why *why)
{
    const struct survey *s = p->request->carrier.host;
    struct tl_outgoing o = {.request.way = way, .automatic = true};
    enum tl_status status = f->count > 0 ? tl_outgoing_open(&o, p->ws, why) : TL_OK;

    if (f->count == 0 || status != TL_OK)
        return status;
    tl_message_sender(&o, p->rules->name);
    o.day = s->goes_on;
    for (size_t i = 0; i < f->count; i++)
        if (is_among(p, &f->step[i], way, steps))
            (void)tl_planned_add(&o, &f->step[i]);
    tl_outgoing_begin(&o);
    status = tl_outgoing_make(&o, why);
    for (size_t i = 0; i < o.rows && status == TL_OK; i++)
        if (o.row[i].json != NULL)
            status = see_row(p, &o, &o.row[i], why);
    drop_taken(f, &o);
    tl_outgoing_free(&o);
    return status;
}

static enum tl_status see_days(struct survey *s, struct tl_pass *p, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(p->ws, &book, why);

    s->coming = true;
    tl_trial_load(p);
    if (status == TL_OK)
        find_calendar(p, book);
    for (int32_t from = p->day + 1; from <= p->day + TL_OUTBOX_DAYS && status == TL_OK &&
                                    (s->rows != NULL || s->item->row == NULL);
         from = s->goes_on + 1) {
        struct forecast f;

        s->goes_on = tl_outbox_sending_day(p, from);
        f = forecast_of(s, p->records, book, from, s->goes_on);
        if (p->rules->letters)
            status = see_way(p, &f, TL_WAY_LETTERS, DEMANDS, why);
        if (status == TL_OK && p->rules->social)
            status = see_way(p, &f, TL_WAY_SOCIAL, TRIAL_REMINDERS, why);
        for (uint32_t i = 0;
             i < p->rules->reminder_count && status == TL_OK && tl_trial_varies_way(p); i++)
            status = see_way(p, &f, p->rules->reminders[i], TRIAL_REMINDERS, why);
        for (uint32_t i = 0; i < p->rules->reminder_count && status == TL_OK; i++)
            status = see_way(p, &f, p->rules->reminders[i], REMINDERS, why);
        tl_mem_free(f.step);
    }
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

/* ---- today ---- */

static enum tl_status read_nothing(struct tl_pass *p, struct tl_why *why)
{
    return tl_db_status(p->records->db, why);
}

/* For one message, only its person's steps go through the stages. */
static enum tl_status narrow_queue(struct tl_pass *p, struct tl_why *why)
{
    struct survey *s = p->request->carrier.host;
    uint32_t person = UINT32_MAX;
    size_t people = 0;
    size_t kept = 0;

    s->goes_on = tl_outbox_sending_day(p, p->day);
    for (size_t i = 0; i < p->queued && s->rows == NULL; i++)
        if (memcmp(p->queue[i].case_id.b, s->wanted.b, TL_ID_BYTES) == 0 &&
            (person == UINT32_MAX || p->queue[i].kind <= TL_DUE_LAST))
            person = p->queue[i].person;
    for (size_t i = 0; i < p->queued; i++) {
        people += i == 0 || p->queue[i].person != p->queue[i - 1u].person;
        if (s->rows != NULL ? people <= (size_t)2 * TL_OUTBOX_ROWS : p->queue[i].person == person)
            p->queue[kept++] = p->queue[i];
    }
    p->queued = kept;
    return tl_db_status(p->records->db, why);
}

static enum tl_status run(struct survey *s, struct tl_workspace *ws, struct tl_rehearsal *r,
                          struct tl_why *why)
{
    const struct tl_send_helper helper = {read_nothing, narrow_queue, see_row,
                                          s->rows == NULL ? &s->wanted : NULL, NULL};
    const struct tl_send_request request = {.mode = TL_SEND_LIST,
                                            .rules = r->rules,
                                            .dry_run = true,
                                            .helper = &helper,
                                            .carrier.host = s};
    struct tl_pass *p;
    enum tl_status status = pass_new(&p, ws, &request, why);

    s->unused.row = tl_sink_drop_row;
    s->foreseen = tl_json_object();
    if (status == TL_OK && s->rows != NULL)
        status = list_own(s, p, why);
    if (status == TL_OK)
        status = tl_messages_send(ws, &request, &s->unused, why);
    if (status == TL_OK)
        status = see_days(s, p, why);
    tl_json_free(s->foreseen);
    tl_mem_free(p->trial);
    tl_mem_free(p);
    return status;
}

enum tl_status tl_outbox_survey(struct tl_workspace *ws, struct tl_rehearsal *r,
                                struct tl_json *rows, struct tl_why *why)
{
    return run(&(struct survey){.rows = rows}, ws, r, why);
}

static enum tl_status find_own(struct tl_workspace *ws, struct tl_rehearsal *r, const char *id,
                               struct tl_outbox_item *out, struct tl_why *why)
{
    struct tl_stored_drafts all =
        tl_drafts_read(&ws->records,
                       TL_DRAFT_SELECT "d.id = ? AND d.kind IN (" SQL_DRAFT_OWN ", " SQL_DRAFT_EARLY
                                       ") AND" TL_DRAFT_PENDING,
                       TL_VALUES(id));
    const enum tl_status status = all.count > 0 ? tl_outbox_own(ws, r, &all.item[0], out, why)
                                                : tl_db_status(ws->records.db, why);

    tl_drafts_free(&all);
    return status;
}

enum tl_status tl_outbox_find(struct tl_workspace *ws, struct tl_rehearsal *r, const char *id,
                              struct tl_outbox_item *out, struct tl_why *why)
{
    const bool of_step = strspn(id, "0123456789abcdef") == HEX_LEN && id[HEX_LEN] == '-';
    struct survey s = {.item = out, .wanted_kind = of_step ? id + HEX_LEN + 1u : NULL};
    char hex[HEX_LEN + 1u];
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *out = (struct tl_outbox_item){.row = NULL};
    TL_FORMAT(hex, "%.32s", id);
    if (status == TL_OK)
        status = find_own(ws, r, id, out, why);
    if (status != TL_OK || out->row != NULL)
        return status;
    status =
        tl_workspace_case(ws, &(struct tl_case_name){.name = of_step ? hex : id}, &s.wanted, why);
    if (status == TL_OK)
        status = run(&s, ws, r, why);
    if (status != TL_OK && status != TL_ERR_USAGE && status != TL_ERR_NOT_FOUND)
        return status;
    *why = (struct tl_why){0};
    return out->row != NULL ? TL_OK
                            : tl_why_field(why, TL_ERR_NOT_FOUND, "id",
                                           "the outbox has no such message; it may have gone out");
}
