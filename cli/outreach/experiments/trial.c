/* Turns a request into what the trial arm gets, and refuses what this member cannot try. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "dry_run/rules.h"
#include "messages/response.h"
#include "office_settings/checks.h"
#include "office_settings/forms.h"
#include "office_settings/schedule.h"
#include "office_settings/schedule_form.h"
#include "pipeline/ways.h"

#define NUMBER_MAX_DIGITS 3u

/* No notice is among them, and no part that a notice shares. */
static const char *const templates[] = {"reminder_1",      "reminder_2",    "reminder_3",
                                        "predue_reminder", "text_reminder", "text_predue_reminder"};
const struct tl_names tl_trial_template_names = {templates, TL_COUNT(templates)};

struct trial_drafter {
    struct tl_workspace *ws;
    const struct tl_experiment_request *request;
    struct tl_experiment_row *row;
    struct tl_send_rules rules;
};

static enum tl_status standing_take(const struct trial_drafter *d, struct tl_why *why)
{
    struct tl_compared now;
    const enum tl_status status = tl_compared_read(d->ws, d->row, &now, why);

    TL_SET_TEXT(d->row->usual, "%s", now.value);
    TL_SET_TEXT(d->row->context, "%s", now.context);
    return status;
}

/* ---- hour and channel ---- */

static enum tl_status hour_draft(const struct trial_drafter *d, struct tl_why *why)
{
    const char *text = d->row->asked;
    const size_t digits = strspn(text, "0123456789");
    const uint32_t first = (d->rules.from_min + 59u) / 60u;
    const uint32_t last = d->rules.to_min / 60u - 1u;
    const bool whole = digits > 0 && digits < NUMBER_MAX_DIGITS &&
                       (text[digits] == '\0' || strcmp(text + digits, ":00") == 0);
    const uint32_t hour = whole ? (uint32_t)strtoul(text, NULL, 10) : 0;

    if (hour < first || hour > last)
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "choose a whole hour from %u to %u, which is within your sending hours",
                            first, last);
    TL_SET_TEXT(d->row->asked, "%u", hour);
    TL_SET_TEXT(d->row->trial, "%02u:00", hour);
    return standing_take(d, why);
}

static enum tl_status channel_draft(const struct trial_drafter *d, struct tl_why *why)
{
    struct tl_experiment_row *row = d->row;
    const enum tl_way first = tl_way_named(row->asked);
    const enum tl_status status = standing_take(d, why);

    if (status != TL_OK)
        return status;
    if (d->rules.follows_response)
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "each customer's response decides the channel; turn that off first");
    if (strcmp(row->asked, TL_RESPONSE_WORD) == 0) {
        TL_SET_TEXT(row->trial, TL_RESPONSE_WORD ", %.100s", row->usual);
        return TL_OK;
    }
    if (!tl_setting_list_has(row->usual, row->asked))
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "choose among the channels of your reminders (%s), or first add "
                            "another in the settings",
                            row->usual);
    TL_SET_TEXT(row->trial, "%s", row->asked);
    for (uint32_t i = 0; i < d->rules.reminder_count; i++) {
        const size_t len = strlen(row->trial);

        if (d->rules.reminders[i] != first)
            TL_FORMAT_INTO(row->trial + len, sizeof row->trial - len, ", %s",
                           tl_ways[d->rules.reminders[i]].word);
    }
    return TL_OK;
}

/* ---- wording ---- */

static const char *line_beginning(const char *text, const char *start)
{
    while (strncmp(text, start, strlen(start)) != 0) {
        text = strchr(text, '\n');
        if (text++ == NULL)
            return NULL;
    }
    return text;
}

/* Replaces the line that begins with `start` by start, between and words. */
static bool line_replace(char **text, const char *start, const char *between, const char *words)
{
    const char *line = line_beginning(*text, start);
    struct tl_draft changed = {0};
    char *before;

    if (line == NULL)
        return false;
    before = tl_mem_copy(*text, (size_t)(line - *text));
    tl_draft_print(&changed, "%s%s%s%s%s", before, start, between, words,
                   line + strcspn(line, "\n"));
    tl_mem_free(before);
    tl_mem_free(*text);
    *text = tl_draft_take(&changed);
    return true;
}

/* As the settings would store it, so that equal wording is equal text. */
static enum tl_status text_clean(char **text, struct tl_why *why)
{
    struct tl_json *values = TL_OBJECT(TL_STR("text", *text));
    struct tl_json *typed = NULL;
    enum tl_status status;

    status = tl_typed_values(TL_SETTING_TEMPLATE, values, &typed, why);
    tl_mem_free(*text);
    *text = tl_mem_copy(tl_json_get_str(typed, "text"), strlen(tl_json_get_str(typed, "text")));
    tl_json_free(typed);
    tl_json_free(values);
    return status;
}

static enum tl_status text_edit(const struct trial_drafter *d, char **text, struct tl_why *why)
{
    const char *sentence = d->request->sentence;
    const enum tl_status status = text_clean(text, why);

    if (status != TL_OK)
        return status;
    if (d->row->asked[0] != '\0' && !line_replace(text, "@subject", " ", d->row->asked))
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "this template has no subject; give its whole text instead");
    if (sentence != NULL && !line_replace(text, "{{> opening}}", "\n\n", sentence))
        return tl_why_field(why, TL_ERR_USAGE, "sentence",
                            "this template has no greeting; give its whole text instead");
    if (strlen(*text) > TL_EXPERIMENT_TEXT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "text", "the template has more than %u bytes",
                            TL_EXPERIMENT_TEXT_MAX);
    return text_clean(text, why);
}

static bool is_sent(const struct tl_send_rules *rules, const char *template)
{
    const bool by_text = strncmp(template, "text_", strlen("text_")) == 0;

    for (uint32_t i = 0; i < rules->reminder_count; i++)
        if (by_text ? rules->reminders[i] == TL_WAY_TEXTS
                    : rules->reminders[i] == TL_WAY_EMAIL || rules->reminders[i] == TL_WAY_LETTERS)
            return true;
    return false;
}

static enum tl_status file_find(const struct trial_drafter *d, struct tl_why *why)
{
    const char *template = d->request->template != NULL ? d->request->template : templates[0];
    const char *language = d->request->language != NULL ? d->request->language : "en";
    uint8_t place;

    if (!tl_name_find(&tl_trial_template_names, tl_bytes_str(template), &place))
        return tl_why_field(why, TL_ERR_USAGE, "template", "only a reminder's wording can vary");
    if (strcmp(language, "en") != 0 && strcmp(language, "es") != 0)
        return tl_why_field(why, TL_ERR_USAGE, "language", "the language is en or es");
    if (!is_sent(&d->rules, template))
        return tl_why_field(why, TL_ERR_USAGE, "template",
                            "no channel of your reminders uses that template");
    TL_SET_TEXT(d->row->subject, "%s/%s.txt", language, template);
    return standing_take(d, why);
}

static enum tl_status wording_draft(const struct trial_drafter *d, struct tl_why *why)
{
    const char *given = d->request->text;
    enum tl_status status = file_find(d, why);
    char *usual;
    char *text;

    if (status != TL_OK)
        return status;
    usual = tl_template_in_use(&d->ws->records, d->row->subject);
    text = given != NULL ? tl_mem_copy(given, strlen(given)) : tl_mem_copy(usual, strlen(usual));
    status = text_edit(d, &text, why);
    if (status == TL_OK)
        status = text_clean(&usual, why);
    if (status == TL_OK && strcmp(text, usual) == 0)
        status = tl_why_field(why, TL_ERR_USAGE, "value",
                              "give a subject, a sentence or a text that differs from today's");
    TL_SET_TEXT(d->row->text, "%s", text);
    tl_mem_free(text);
    tl_mem_free(usual);
    return status;
}

enum tl_status tl_trial_try_wording(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                    struct tl_why *why)
{
    struct tl_setting_request change = {.subject = NULL};
    struct tl_json *values = NULL;
    struct tl_json *shown = NULL;
    enum tl_status status = tl_trial_change(ws, row, &change, &values, why);

    if (status == TL_OK)
        status = tl_template_preview(
            ws,
            &(struct tl_template_draft){tl_json_get_str(values, "language"),
                                        tl_json_get_str(values, "template"), row->text},
            &shown, why);
    if (status == TL_OK && tl_json_get(shown, "fault") != NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "text", "%s", tl_json_get_str(shown, "fault"));
    tl_json_free(shown);
    tl_json_free(values);
    return status;
}

/* ---- timing and calls ---- */

static enum tl_status family_find(const struct trial_drafter *d, struct tl_why *why)
{
    const char *policy = d->request->policy;
    struct tl_json *all = NULL;
    enum tl_status status = tl_schedules_list(d->ws, &all, why);

    TL_SET_TEXT(d->row->subject, "%s",
                policy != NULL ? policy : tl_json_get_str(tl_json_at(all, 0), "family"));
    for (size_t i = 0; i < tl_json_count(all) && policy == NULL; i++)
        if (!tl_json_has_str(tl_json_at(all, i), "family", d->row->subject))
            status = tl_why_field(why, TL_ERR_USAGE, "policy",
                                  "you have several policies; name the one to try this on");
    tl_json_free(all);
    return status == TL_OK ? standing_take(d, why) : status;
}

/* The name follows from the content, so a repeated start finds its schedule again. */
static void schedule_name(struct tl_experiment_row *row)
{
    char all[3u * TL_EXPERIMENT_VALUE_TEXT];
    struct tl_hash hash;

    TL_SET_TEXT(all, "%s/%d/%s", row->context, (int)row->varies, row->trial);
    tl_hash_domain(&hash, "trial schedule", tl_bytes_str(all));
    TL_SET_TEXT(row->schedule, "Trial %02x%02x%02x", hash.b[0], hash.b[1], hash.b[2]);
}

/* A refusal can be about another step of the schedule, which the request does not have. */
static enum tl_status blame(enum tl_status status, struct tl_why *why)
{
    if (status != TL_ERR_USAGE || why == NULL)
        return status;
    if (why->field != NULL && strcmp(why->field, "reminders") != 0)
        (void)tl_why_wrap(why, status, "the %s of the trial's schedule", why->field);
    why->field = "value";
    return status;
}

/* Chance must not make a call, a credit report or a demand the first word of a late debt. */
static enum tl_status first_word_check(const struct tl_experiment_row *row,
                                       const struct tl_json *values, struct tl_why *why)
{
    const long call = strtol(tl_json_get_str(values, "call"), NULL, 10);

    if (row->trial[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "every customer must get a reminder; give at least one day");
    if (call > 0 && strtol(row->trial, NULL, 10) >= call)
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "the first reminder must come before the call on day %ld", call);
    return TL_OK;
}

/* It spells `trial` as the schedule does, so that it compares with `usual`. */
static enum tl_status schedule_try(const struct trial_drafter *d, struct tl_why *why)
{
    struct tl_experiment_row *row = d->row;
    struct tl_setting_request change = {.subject = NULL};
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *values;
    bool published;
    enum tl_status status = tl_trial_change(d->ws, row, &change, &values, why);

    if (status == TL_OK && row->varies == TL_VARIES_CALLS && tl_json_get_bool(values, "consumer"))
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "a consumer's credit reporting begins with the call, so calls vary "
                            "only for commercial debts");
    if (status == TL_OK)
        status = blame(tl_schedule_next(d->ws, values, policy, &published, why), why);
    tl_json_free(values);
    values = status == TL_OK ? tl_schedule_values(policy) : NULL;
    if (values != NULL)
        TL_SET_TEXT(row->trial, "%s",
                    tl_json_get_str(values, row->varies == TL_VARIES_CALLS ? "call" : "reminders"));
    if (values != NULL && row->varies == TL_VARIES_TIMING)
        status = first_word_check(row, values, why);
    schedule_name(row);
    tl_json_free(values);
    tl_mem_free(policy);
    return status;
}

static enum tl_status schedule_draft(const struct trial_drafter *d, struct tl_why *why)
{
    struct tl_experiment_row *row = d->row;
    const enum tl_status status = family_find(d, why);

    if (status != TL_OK)
        return status;
    if (strchr(row->subject, ':') != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "policy", "name a standard schedule");
    TL_SET_TEXT(row->trial, "%s", strcmp(row->asked, "none") == 0 ? "" : row->asked);
    if (row->varies == TL_VARIES_CALLS && row->usual[0] != '\0' && row->trial[0] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "value",
                            "your schedule has a call on day %s, so the trial is: none",
                            row->usual);
    return schedule_try(d, why);
}

enum tl_status tl_trial_publish(struct tl_workspace *ws, struct tl_experiment_row *row,
                                struct tl_why *why)
{
    struct tl_setting_request request = {.name = "An experiment", .wait_ms = TL_ROUTINE_WAIT_MS};
    struct tl_json *change = NULL;
    struct tl_json *values;
    char reference[33];
    enum tl_status status;

    if (!tl_experiment_is_of_schedule(row))
        return TL_OK;
    tl_experiment_reference(reference);
    request.reference = reference;
    status = tl_trial_change(ws, row, &request, &values, why);
    if (status == TL_OK) {
        tl_json_set_str(values, "new_name", row->schedule);
        status = tl_setting_ask(ws, &request, &change, why);
    }
    if (status == TL_OK && tl_json_get(change, "waiting") != NULL)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the daily routine has yet to publish the schedule %s; start the "
                            "experiment again once it has",
                            row->schedule);
    tl_json_free(change);
    tl_json_free(values);
    return status;
}

/* ---- any kind ---- */

static enum tl_status fields_check(const struct tl_experiment_request *r, struct tl_why *why)
{
    const char *of_wording = r->template != NULL   ? "template"
                             : r->language != NULL ? "language"
                             : r->sentence != NULL ? "sentence"
                             : r->text != NULL     ? "text"
                                                   : NULL;

    if ((unsigned)r->varies > TL_VARIES_CALLS)
        return tl_why_field(why, TL_ERR_USAGE, "varies", "an experiment cannot vary that");
    if (r->share != 0 && (r->share < TL_TRIAL_SHARE_MIN || r->share > TL_TRIAL_SHARE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "share", "the share is from %d to %d percent",
                            TL_TRIAL_SHARE_MIN, TL_TRIAL_SHARE_MAX);
    if (of_wording != NULL && r->varies != TL_VARIES_WORDING)
        return tl_why_field(why, TL_ERR_USAGE, of_wording, "only a trial of wording has a %s",
                            of_wording);
    if (r->policy != NULL && r->varies < TL_VARIES_TIMING)
        return tl_why_field(why, TL_ERR_USAGE, "policy",
                            "only a trial of timing or calls has a policy");
    return TL_OK;
}

static enum tl_status value_take(const struct trial_drafter *d, struct tl_why *why)
{
    struct tl_json *typed = tl_json_object();
    const char *given = d->request->value != NULL ? d->request->value : "";
    enum tl_status status = tl_typed_text(typed, "value", given, false, why);
    const char *value = tl_json_get_str(typed, "value");

    if (status == TL_OK && !TL_FITS(d->row->asked, "%s", value))
        status = tl_why_field(why, TL_ERR_USAGE, "value", "the value is too long");
    if (status == TL_OK && value[0] == '\0' && d->request->varies != TL_VARIES_WORDING)
        status = tl_why_field(why, TL_ERR_USAGE, "value", "say what the trial arm gets");
    tl_json_free(typed);
    return status;
}

/* Staff make calls without the sender. */
static enum tl_status member_check(struct trial_drafter *d, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(d->ws, why);
    struct tl_json *copy;
    bool known;
    bool live;

    if (status == TL_OK)
        status = tl_rules_need(d->ws->client, TL_RULES_OFFICE, why);
    if (status != TL_OK)
        return status;
    copy = tl_settings_copy(&d->ws->records, TL_COPY_SENDING);
    known = tl_send_rules_take(&d->rules, tl_json_get(copy, "rules"));
    live = tl_json_has_str(copy, "mode", "live") && d->rules.reminder_count > 0;
    tl_json_free(copy);
    if (!known)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "experiments need the daily routine, which has not run yet; start it");
    if (!live && d->request->varies != TL_VARIES_CALLS)
        return tl_why_set(why, TL_ERR_REFUSED, "no reminders go out; first set sending to live");
    return TL_OK;
}

enum tl_status tl_trial_draft(struct tl_workspace *ws, const struct tl_experiment_request *request,
                              struct tl_experiment_row *row, struct tl_why *why)
{
    static enum tl_status (*const drafts[])(const struct trial_drafter *,
                                            struct tl_why *) = {[TL_VARIES_HOUR] = hour_draft,
                                                                [TL_VARIES_CHANNEL] = channel_draft,
                                                                [TL_VARIES_WORDING] = wording_draft,
                                                                [TL_VARIES_TIMING] = schedule_draft,
                                                                [TL_VARIES_CALLS] = schedule_draft};
    struct trial_drafter d = {.ws = ws, .request = request, .row = row};
    enum tl_status status = fields_check(request, why);

    if (status == TL_OK)
        status = value_take(&d, why);
    if (status == TL_OK)
        status = member_check(&d, why);
    if (status != TL_OK)
        return status;
    row->varies = request->varies;
    row->share = request->share != 0 ? request->share : 50;
    status = drafts[request->varies](&d, why);
    if (status == TL_OK && strcmp(row->trial, row->usual) == 0)
        return tl_why_field(why, TL_ERR_USAGE, "value", "your customers get that already");
    return status;
}
