/* Turns the messages of the agenda into the rows of the outbox. */
#include "survey.h"

#include "base/mem.h"
#include "base/today.h"
#include "messages/agenda.h"
#include "messages/monthly.h"
#include "messages/on_request.h"
#include "messages/thanks.h"
#include "tables/stored_numbers.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define HEX_LEN (2u * TL_ID_BYTES)
#define ID_TEXT (HEX_LEN + TL_STEP_KEY + 8u)

struct survey {
    struct tl_workspace *ws;
    const struct tl_rehearsal *r;
    struct tl_json *ids;  /* how often each has come */
    struct tl_json *rows; /* of the list; or NULL, and then: */
    struct tl_outbox_item *item;
    const char *wanted;       /* the id of a draft or of a step's message; NULL: any about: */
    struct tl_id wanted_case; /* whose payer the agenda has */
    bool only_drafts;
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

static const char *state_of(const struct tl_agenda_item *from, const struct tl_row_draft *judged)
{
    static const char *const words[] = {[TL_VERDICT_UNAPPROVED] = "approval",
                                        [TL_VERDICT_CHANGED] = "changed",
                                        [TL_VERDICT_SKIPPED] = "skipped"};

    if (from->blocked != NULL)
        return "blocked";
    if (judged->verdict != TL_VERDICT_GOES)
        return words[judged->verdict];
    if (judged->draft.now_on == tl_today())
        return "now";
    return from->paused ? "paused" : "planned";
}

/* A draft has the reason from the sender's last try, which may be one that no dry run meets. */
static const char *waits_of(const struct tl_agenda_item *from, const struct tl_row_draft *judged)
{
    if (from->blocked != NULL)
        return from->blocked;
    return from->own != NULL && from->own->waits[0] != '\0' && judged->verdict == TL_VERDICT_GOES
               ? from->own->waits
               : from->waits;
}

/* A decision names the version that staff saw.  Where approval is needed, that has the seal. */
static void set_judged(const struct survey *s, struct tl_outbox_item *item,
                       const struct tl_agenda_item *from)
{
    struct tl_row_draft *judged = &item->judged;
    const struct tl_stored_draft *draft = &judged->draft;

    if (judged->needs_approval && judged->seal[0] == '\0')
        tl_row_draft_seal(judged, &s->ws->records, s->r->wording, item->facts);
    TL_TEXT(version, "%s.%lld.%lld",
            judged->needs_approval && judged->seal[0] != '\0' ? judged->seal : judged->about,
            (long long)judged->total_minor, (long long)draft->version);
    TL_SET(item->row, TL_STR("version", version), TL_STR("state", state_of(from, judged)),
           TL_STR("on", TL_DATE(from->on)), TL_BOOL("approved", judged->approved),
           TL_BOOL("edited",
                   draft->kind != TL_DRAFT_OWN && (tl_json_get(draft->body, "text") != NULL ||
                                                   tl_json_get(draft->body, "subject") != NULL)));
    tl_json_set_given(item->row, "waits", waits_of(from, judged));
}

static void take_row(struct tl_outbox_item *item, const struct tl_agenda_item *from)
{
    const struct tl_outgoing_row *row = from->row;
    const struct tl_due *first = tl_outgoing_due(from->o, row->place[0].step);

    *item = (struct tl_outbox_item){.row = tl_json_object(),
                                    .facts = tl_json_keep(from->facts),
                                    .judged = *from->judged,
                                    .step = tl_mem_new(row->count, sizeof *item->step),
                                    .named = tl_mem_new(row->tolds, sizeof *item->named),
                                    .way = from->o->request.way,
                                    .required = from->own == NULL && tl_due_is_required(first),
                                    .reminds = tl_queue_is_reminder(first->kind)};
    item->judged.draft.body = tl_json_keep(from->judged->draft.body);
    for (; item->steps < row->count && from->own == NULL; item->steps++) {
        const struct tl_due *due = tl_outgoing_due(from->o, row->place[item->steps].step);

        item->step[item->steps] = tl_step_of(due);
        item->coming += due->ahead;
    }
    for (; item->names < row->tolds; item->names++)
        item->named[item->names] = row->told[item->names].due.case_id;
    TL_SET(item->row, TL_STR("case", TL_ID_TEXT(&first->case_id)), TL_STR("number", first->number),
           TL_INT("debts", (int64_t)item->names));
    tl_json_share(item->row, item->facts, "channel step level name currency");
    tl_json_set_str(item->row, "to",
                    from->to[0] != '\0' ? from->to : tl_json_get_str(item->facts, "street"));
    if (!tl_draft_is_written(&item->judged.draft))
        tl_json_set_int(item->row, "total_minor", tl_json_get_int(item->facts, "total_minor"));
}

/* For a draft that leaves nothing to show. */
static void take_bare_draft(struct tl_outbox_item *item, const struct tl_stored_draft *draft)
{
    *item = (struct tl_outbox_item){
        .row = tl_json_object(), .judged.draft = *draft, .way = tl_draft_way(draft)};
    item->judged.draft.body = tl_json_keep(draft->body);
    TL_SET(item->row, TL_STR("case", TL_ID_TEXT(&draft->case_id)),
           TL_STR("channel", tl_ways[item->way].word), TL_STR("step", "reminder"));
}

static void take_item(const struct survey *s, struct tl_outbox_item *item,
                      const struct tl_agenda_item *from, const char *id)
{
    if (from->row != NULL)
        take_row(item, from);
    else
        take_bare_draft(item, from->own);
    tl_json_set_str(item->row, "id", id);
    set_judged(s, item, from);
    if (from->own == NULL)
        return;
    tl_json_set_given(item->row, "step", tl_draft_step(from->own));
    tl_json_set_filled(item->row, "reply", from->own->reply);
}

/* ---- which rows ---- */

static const char *step_id(char out[ID_TEXT], const struct tl_due *due)
{
    TL_FORMAT_INTO(out, ID_TEXT, "%s-%s", TL_ID_TEXT(&due->case_id),
                   tl_name_of(&tl_action_kind_names, due->kind));
    return out;
}

static const char *statement_id(char out[ID_TEXT], const struct tl_stored_draft *draft)
{
    TL_FORMAT_INTO(out, ID_TEXT, "%s-statement", TL_ID_TEXT(&draft->case_id));
    return out;
}

/* A message is named after its first step.  A debt's further ones of that kind get a number.  A
 * coming statement may have no stored draft, so its name leads to its debt too. */
static void name_item(struct survey *s, const struct tl_agenda_item *from, char id[ID_TEXT])
{
    char first[ID_TEXT];
    int64_t times;

    if (from->own != NULL) {
        if (tl_draft_is_ahead(from->own))
            (void)statement_id(id, from->own);
        else
            TL_FORMAT_INTO(id, ID_TEXT, "%s", from->own->id);
        return;
    }
    times =
        tl_json_get_int(s->ids, step_id(first, tl_outgoing_due(from->o, from->row->place[0].step)));
    for (size_t i = 0; i < from->row->count; i++) {
        (void)step_id(id, tl_outgoing_due(from->o, from->row->place[i].step));
        tl_json_set_int(s->ids, id, tl_json_get_int(s->ids, id) + 1);
    }
    if (times > 0)
        TL_FORMAT_INTO(id, ID_TEXT, "%.64s-%u", first, (unsigned)times + 1u);
    else
        (void)memcpy(id, first, ID_TEXT);
}

static bool is_wanted(const struct survey *s, const struct tl_agenda_item *from, const char *id)
{
    char of_step[ID_TEXT];

    if (s->wanted != NULL && strcmp(s->wanted, id) == 0)
        return true;
    if (s->wanted != NULL && from->own != NULL && tl_draft_is_monthly(from->own))
        return strcmp(s->wanted, statement_id(of_step, from->own)) == 0;
    for (size_t i = 0; from->own == NULL && i < from->row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(from->o, from->row->place[i].step);

        if (s->wanted != NULL ? strcmp(s->wanted, step_id(of_step, due)) == 0
                              : memcmp(due->case_id.b, s->wanted_case.b, TL_ID_BYTES) == 0)
            return true;
    }
    return false;
}

static bool take_wanted(void *host, const struct tl_agenda_item *from)
{
    struct survey *s = host;
    char id[ID_TEXT];

    name_item(s, from, id);
    if (is_wanted(s, from, id))
        take_item(s, s->item, from, id);
    return s->item->row == NULL;
}

static bool take_listed(void *host, const struct tl_agenda_item *from)
{
    struct survey *s = host;
    struct tl_outbox_item item;
    char id[ID_TEXT];

    /* These need nobody if they cannot go out, because the routine drops them. */
    if (from->blocked != NULL && (tl_draft_is_thanks(from->own) || tl_draft_is_ahead(from->own)))
        return true;
    name_item(s, from, id);
    take_item(s, &item, from, id);
    tl_json_add(s->rows, tl_json_keep(item.row));
    tl_outbox_item_free(&item);
    return tl_json_count(s->rows) < TL_OUTBOX_ROWS;
}

static enum tl_status run(struct survey *s, const struct tl_stored_draft *draft, struct tl_why *why)
{
    enum tl_status status;

    s->ids = tl_json_object();
    status =
        tl_agenda(s->ws,
                  &(struct tl_agenda_request){.rules = &s->r->rules,
                                              .wording = s->r->wording,
                                              .days = TL_OUTBOX_DAYS,
                                              .people = TL_OUTBOX_ROWS,
                                              .only = s->rows == NULL ? &s->wanted_case : NULL,
                                              .draft = draft,
                                              .only_drafts = s->only_drafts,
                                              .take = s->rows == NULL ? take_wanted : take_listed,
                                              .host = s},
                  why);
    tl_json_free(s->ids);
    return status;
}

enum tl_status tl_outbox_survey(struct tl_workspace *ws, struct tl_rehearsal *r,
                                struct tl_json *rows, struct tl_why *why)
{
    return run(&(struct survey){.ws = ws, .r = r, .rows = rows}, NULL, why);
}

static enum tl_status find_draft(struct survey s, const struct tl_stored_draft *draft,
                                 struct tl_why *why)
{
    enum tl_status status;

    *s.item = (struct tl_outbox_item){.row = NULL};
    s.wanted = draft->id;
    s.wanted_case = draft->case_id;
    status = run(&s, draft, why);
    if (status == TL_OK && s.item->row == NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "your settings leave no day for messages");
    return status;
}

enum tl_status tl_outbox_own(struct tl_workspace *ws, struct tl_rehearsal *r,
                             const struct tl_stored_draft *draft, struct tl_outbox_item *out,
                             struct tl_why *why)
{
    return find_draft((struct survey){.ws = ws, .r = r, .item = out, .only_drafts = true}, draft,
                      why);
}

static enum tl_status find_own(struct tl_workspace *ws, struct tl_rehearsal *r, const char *id,
                               struct tl_outbox_item *out, struct tl_why *why)
{
    struct tl_stored_drafts all =
        tl_drafts_read(&ws->records,
                       TL_DRAFT_SELECT "d.id = ? AND d.kind IN (" SQL_DRAFT_OWN ", " SQL_DRAFT_EARLY
                                       ") AND d.code <> " TL_DRAFT_AHEAD " AND" TL_DRAFT_PENDING,
                       TL_VALUES(id));
    const enum tl_status status =
        all.count > 0
            ? find_draft((struct survey){.ws = ws, .r = r, .item = out}, &all.item[0], why)
            : tl_db_status(ws->records.db, why);

    tl_drafts_free(&all);
    return status;
}

enum tl_status tl_outbox_find(struct tl_workspace *ws, struct tl_rehearsal *r, const char *id,
                              struct tl_outbox_item *out, struct tl_why *why)
{
    const bool of_step = strspn(id, "0123456789abcdef") == HEX_LEN && id[HEX_LEN] == '-';
    struct survey s = {.ws = ws, .r = r, .item = out, .wanted = of_step ? id : NULL};
    char hex[HEX_LEN + 1u];
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *out = (struct tl_outbox_item){.row = NULL};
    TL_FORMAT(hex, "%.32s", id);
    if (status == TL_OK)
        status = find_own(ws, r, id, out, why);
    if (status != TL_OK || out->row != NULL)
        return status;
    status = tl_workspace_case(ws, &(struct tl_case_name){.name = of_step ? hex : id},
                               &s.wanted_case, why);
    if (status == TL_OK)
        status = run(&s, NULL, why);
    if (status != TL_OK && status != TL_ERR_USAGE && status != TL_ERR_NOT_FOUND)
        return status;
    *why = (struct tl_why){0};
    return out->row != NULL ? TL_OK
                            : tl_why_field(why, TL_ERR_NOT_FOUND, "id",
                                           "the outbox has no such message; it may have gone out");
}
