/* Makes the facts of any message about a debt, whether or not it is due. */
#include "preview.h"

#include "pass.h"

#include "autopay/failures.h"
#include "base/mem.h"
#include "base/tell.h"
#include "workspace/find_case.h"

#define EXAMPLE_OFFER_PERCENT 80

struct step {
    const char *name;
    uint8_t kind;
};
static const struct step steps[] = {{"reminder", TL_DUE_REMINDER},
                                    {"predue_reminder", TL_DUE_PREDUE_REMINDER},
                                    {"demand", TL_DUE_DEMAND},
                                    {"settlement_offer", TL_DUE_SETTLEMENT_OFFER},
                                    {"validation", TL_DUE_NOTICE},
                                    {"legal_notice", TL_DUE_NOTICE},
                                    {"correction", TL_DUE_NOTICE},
                                    {"notice", TL_DUE_NOTICE},
                                    {"debit_notice", TL_DUE_NOTICE},
                                    {"negative_notice", TL_DUE_NOTICE},
                                    {"call", TL_DUE_CALL},
                                    {"plan_notice", TL_DUE_REMINDER},
                                    {"payment_failed", TL_DUE_REMINDER}};

bool tl_preview_has_step(const char *name)
{
    for (size_t i = 0; i < TL_COUNT(steps); i++)
        if (strcmp(steps[i].name, name) == 0)
            return true;
    return false;
}

static enum tl_status find_step(const struct tl_preview_request *request, const struct step **out,
                                struct tl_why *why)
{
    const char *name = request->step != NULL          ? request->step
                       : request->way == TL_WAY_VOICE ? "call"
                                                      : "reminder";

    if ((unsigned)request->way >= TL_ALL_WAYS || tl_ways[request->way].section == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "way", "unknown channel");
    for (*out = steps; *out < steps + TL_COUNT(steps); ++*out) {
        if (strcmp((*out)->name, name) != 0)
            continue;
        if ((tl_ways[request->way].kinds & TL_WORK_KIND((*out)->kind)) == 0)
            return tl_why_field(why, TL_ERR_USAGE, "way", "the step '%s' does not go out by %s",
                                name, tl_ways[request->way].word);
        if (request->level > (*out == steps ? 3u : 0u))
            return tl_why_field(why, TL_ERR_USAGE, "level", "only a reminder has a level, 1 to 3");
        return TL_OK;
    }
    return tl_why_field(why, TL_ERR_USAGE, "step", "unknown step '%s'", TL_BRIEF(40, name));
}

static enum tl_status pretend(struct tl_outgoing *o, const struct step *step, struct tl_why *why)
{
    struct tl_due *due = &o->due.item[0];
    const bool validation = strcmp(step->name, "validation") == 0;

    if (validation && !due->validation)
        return tl_why_field(why, TL_ERR_USAGE, "step",
                            "only a collector sends a validation notice");
    tl_inform(o->listener, NULL, "this step is not due: the message is an example");
    due->validation = validation;
    due->suit = strcmp(step->name, "legal_notice") == 0;
    due->correction = strcmp(step->name, "correction") == 0;
    due->negative = strcmp(step->name, "negative_notice") == 0;
    due->debit = strcmp(step->name, "debit_notice") == 0;
    due->debit_on = o->day + 10;
    if (strcmp(step->name, "plan_notice") == 0) {
        due->news = TL_PLAN_COMING;
        due->due_on = o->day + 5;
    }
    if (strcmp(step->name, "payment_failed") == 0) {
        due->news = TL_PAYMENT_FAILED;
        due->failure = TL_FAILURE_REFUSED;
        due->due_on = o->day;
    }
    due->late = due->late && due->kind != TL_DUE_PREDUE_REMINDER;
    due->asked_minor = due->asked_minor > 0 ? due->asked_minor : due->sums.owed_minor;
    due->offer_minor = due->sums.owed_minor / 100 * EXAMPLE_OFFER_PERCENT +
                       (due->sums.owed_minor % 100 * EXAMPLE_OFFER_PERCENT + 99) / 100;
    return TL_OK;
}

static enum tl_status load(struct tl_outgoing *o, const struct tl_preview_request *request,
                           const struct step *step, struct tl_why *why)
{
    struct tl_id id;
    enum tl_status status = tl_workspace_case(o->ws, &request->case_name, &id, why);

    if (status != TL_OK)
        return status;
    if (strcmp(step->name, "plan_notice") == 0 || strcmp(step->name, "payment_failed") == 0)
        tl_outgoing_plan_notices(o, &id, strcmp(step->name, "plan_notice") != 0);
    else if (request->step == NULL || step->kind != TL_DUE_NOTICE)
        tl_due_load_case(&o->due, o->book, request->way,
                         request->step != NULL || request->level > 0 ? TL_WORK_KIND(step->kind)
                                                                     : UINT32_MAX,
                         &id);
    if (o->due.count > 0)
        return TL_OK;
    tl_due_as_if(&o->due, o->book, &id, step->kind);
    status = tl_db_status(o->book->db, why);
    if (status == TL_OK && o->due.count == 0)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "your member has no such case");
    return status == TL_OK ? pretend(o, step, why) : status;
}

static enum tl_status make_row(struct tl_outgoing *o, struct tl_why *why)
{
    const struct tl_outgoing_step *first = &o->step[0];
    struct tl_addressee *to = tl_outgoing_edit_to(o, 0);
    enum tl_status status = tl_outgoing_permission(o, &o->due.item[0], &to->permission, why);

    if (status == TL_OK)
        status = tl_outgoing_person(o, &o->due.item[0], &to->person, why);
    if (status != TL_OK)
        return status;
    if (!to->permission.allowed || !tl_outgoing_may_reach(o, 0))
        tl_warn(o->listener, NULL, "this message would not go out today: %s",
                first->out ? first->reason : to->permission.reason);
    for (size_t i = 0; i < o->due.count; i++)
        o->step[i].out = i > 0;
    o->read = true;
    tl_outgoing_group(o);
    status = tl_outgoing_fill(o, &o->row[0], why);
    if (status == TL_OK && o->row[0].json == NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "there is no message: %s", first->reason);
    return status;
}

static void take(struct tl_outgoing *o, const struct tl_preview_request *request, char **to,
                 struct tl_json **facts)
{
    char address[TL_ADDRESS_TEXT];

    if (!tl_message_address(address, &tl_outgoing_to(o, 0)->person, &o->due.item[0], request->way))
        address[0] = '\0';
    if (request->way != TL_WAY_LETTERS && address[0] == '\0')
        tl_warn(o->listener, NULL, "the vault has no usable address or number for this channel");
    *to = request->way != TL_WAY_LETTERS ? tl_mem_copy(address, strlen(address)) : NULL;
    *facts = tl_message_facts(o, &o->row[0]);
    tl_json_set_bool(*facts, "example", true);
    if (tl_json_get(*facts, "state_lacks") != NULL)
        tl_warn(o->listener, NULL, "this message would not go out today: %s",
                tl_json_get_str(*facts, "state_lacks"));
    if (request->level > 0)
        tl_json_set_int(*facts, "level", request->level);
    if (request->language != NULL)
        tl_json_set_str(*facts, "language", request->language);
}

enum tl_status tl_message_preview(struct tl_workspace *ws, const struct tl_preview_request *request,
                                  char **to, struct tl_json **facts, struct tl_why *why)
{
    struct tl_outgoing o = {.request.way = request->way, .preview = true, .automatic = true};
    const struct step *step = steps;
    enum tl_status status = find_step(request, &step, why);

    if (status == TL_OK && request->language != NULL && strcmp(request->language, "en") != 0 &&
        strcmp(request->language, "es") != 0)
        status = tl_why_field(why, TL_ERR_USAGE, "language", "the language must be en or es");
    if (status == TL_OK)
        status = tl_messages_open(ws, &o.given, &o.records, why);
    if (status == TL_OK)
        status = tl_outgoing_open(&o, ws, why);
    if (status == TL_OK) {
        tl_message_sender(&o, request->name);
        status = load(&o, request, step, why);
    }
    tl_outgoing_begin(&o);
    if (status == TL_OK)
        status = make_row(&o, why);
    if (status == TL_OK)
        take(&o, request, to, facts);
    tl_outgoing_free(&o);
    return status;
}
