/* Reads the setting that an experiment varies, and words the change that adopts the trial. */
#include "private.h"

#include "base/mem.h"
#include "dry_run/rules.h"
#include "messages/response.h"
#include "office_settings/checks.h"
#include "office_settings/forms.h"
#include "pipeline/ways.h"
#include "wording/files.h"

enum tl_status tl_experiments_open(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;

    if (tl_workspace_guest(ws) != 0)
        return tl_why_set(why, TL_ERR_DENIED,
                          "a guest has no experiments, because its host sends the messages");
    return tl_workspace_records(ws, &records, why);
}

enum tl_status tl_experiment_open(struct tl_workspace *ws, int64_t id,
                                  struct tl_experiment_row **row, struct tl_why *why)
{
    enum tl_status status = tl_experiments_open(ws, why);

    *row = status == TL_OK ? tl_experiment_numbered(&ws->records, id) : NULL;
    if (status == TL_OK)
        status = tl_db_status(ws->records.db, why);
    if (status != TL_OK || *row != NULL)
        return status;
    (void)tl_why_field(why, TL_ERR_NOT_FOUND, "experiment", "there is no experiment %" PRId64, id);
    return TL_ERR_NOT_FOUND;
}

void tl_experiment_reference(char out[33])
{
    tl_random_hex(out, 16);
}

void tl_wording_hash(struct tl_hash *out, const char *text)
{
    tl_hash_domain(out, "tallystick/wording/v1", tl_bytes_str(text));
}

char *tl_template_in_use(struct tl_records *records, const char *file)
{
    struct tl_json *own = tl_own_templates(records);
    const char *text = tl_json_get_chars(own, file);
    char *copy;

    text = text != NULL ? text : tl_wording_shipped(file);
    copy = text != NULL ? tl_mem_copy(text, strlen(text)) : tl_mem_copy("", 0);
    tl_json_free(own);
    return copy;
}

/* ---- how it stands ---- */

static void rules_read(struct tl_records *records, int64_t varies, struct tl_compared *out)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_SENDING);
    struct tl_send_rules rules;

    (void)tl_send_rules_take(&rules, tl_json_get(copy, "rules"));
    if (varies == TL_VARIES_HOUR) {
        uint32_t minute = rules.reminder_min > rules.from_min ? rules.reminder_min : rules.from_min;

        minute = minute + 60u > rules.to_min && rules.to_min >= 60u ? rules.to_min - 60u : minute;
        TL_SET_TEXT(out->value, "%02u:%02u", minute / 60u, minute % 60u);
        TL_SET_TEXT(out->context, "%s", tl_json_get_str(copy, "hours"));
    }
    if (varies == TL_VARIES_CHANNEL && rules.follows_response)
        TL_SET_TEXT(out->value, TL_RESPONSE_WORD);
    for (uint32_t i = 0; i < rules.reminder_count && varies == TL_VARIES_CHANNEL; i++) {
        const size_t len = strlen(out->value);

        TL_FORMAT_INTO(out->value + len, sizeof out->value - len, "%s%s", len > 0 ? ", " : "",
                       tl_ways[rules.reminders[i]].word);
    }
    tl_json_free(copy);
}

static void wording_read(struct tl_records *records, const char *file, struct tl_compared *out)
{
    char *text = tl_template_in_use(records, file);
    struct tl_hash hash;

    tl_wording_hash(&hash, text);
    tl_hex(out->value, tl_bytes(hash.b, TL_HASH_BYTES));
    tl_mem_free(text);
}

static const char *schedule_key(const struct tl_experiment_row *row)
{
    return row->varies == TL_VARIES_TIMING ? "reminders" : "call";
}

/* *values is the caller's, or NULL. */
static enum tl_status schedule_values(struct tl_workspace *ws, const char *policy,
                                      struct tl_json **values, struct tl_why *why)
{
    struct tl_json *shown = NULL;
    enum tl_status status = tl_schedule_show(ws, policy, &shown, why);

    *values = tl_json_keep(tl_json_get(shown, "values"));
    if (status == TL_OK && *values == NULL)
        status = tl_why_set(why, TL_ERR_REFUSED, "%s", tl_json_get_str(shown, "fixed"));
    tl_json_free(shown);
    return status;
}

/* A new version of either schedule would set the arms apart in more than the trial. */
static enum tl_status schedule_read(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                    struct tl_compared *out, struct tl_why *why)
{
    struct tl_json *values;
    struct tl_json *all = NULL;
    enum tl_status status = schedule_values(ws, row->subject, &values, why);
    int64_t trial_version = 1;

    if (status == TL_OK && row->schedule[0] != '\0')
        status = tl_schedules_list(ws, &all, why);
    TL_EACH_ITEM (item, all)
        if (tl_json_has_str(item, "family", row->subject) &&
            tl_json_has_str(item, "schedule", row->schedule))
            trial_version = tl_json_get_int(item, "version");
    TL_SET_TEXT(out->value, "%s", tl_json_get_str(values, schedule_key(row)));
    TL_SET_TEXT(out->context, "%s %" PRId64, tl_json_get_str(values, "version"), trial_version);
    tl_json_free(all);
    tl_json_free(values);
    return status;
}

enum tl_status tl_compared_read(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                struct tl_compared *out, struct tl_why *why)
{
    *out = (struct tl_compared){.value = ""};
    if (tl_experiment_is_of_schedule(row))
        return schedule_read(ws, row, out, why);
    if (row->varies == TL_VARIES_WORDING)
        wording_read(&ws->records, row->subject, out);
    else
        rules_read(&ws->records, row->varies, out);
    return tl_db_status(ws->records.db, why);
}

/* ---- its change ---- */

/* The subject is such as en/reminder_1.txt. */
static struct tl_json *template_values(const struct tl_experiment_row *row)
{
    const size_t slash = strcspn(row->subject, "/");
    const char *name = row->subject + slash + (row->subject[slash] == '/');

    return TL_OBJECT(TL_BYTES("language", tl_bytes(row->subject, slash)),
                     TL_BYTES("template", tl_bytes(name, strcspn(name, "."))),
                     TL_STR("text", row->text));
}

enum tl_status tl_trial_change(struct tl_workspace *ws, const struct tl_experiment_row *row,
                               struct tl_setting_request *request, struct tl_json **values,
                               struct tl_why *why)
{
    const bool hour = row->varies == TL_VARIES_HOUR;
    enum tl_status status = TL_OK;

    *values = NULL;
    if (row->varies == TL_VARIES_WORDING) {
        request->setting = TL_SETTING_TEMPLATE;
        *values = template_values(row);
    } else if (tl_experiment_is_of_schedule(row)) {
        request->setting = TL_SETTING_SCHEDULE;
        status = schedule_values(ws, row->subject, values, why);
        if (status == TL_OK)
            tl_json_set_str(*values, schedule_key(row), row->trial);
    } else {
        request->setting = TL_SETTING_FORM;
        request->subject = hour ? "times" : "limits";
        status =
            tl_setting_form_values(ws, tl_setting_form_named(request->subject), "", values, why);
        if (status == TL_OK && strcmp(row->asked, TL_RESPONSE_WORD) == 0)
            tl_json_set_str(*values, "follow_response", "true");
        else if (status == TL_OK)
            tl_json_set_str(*values, hour ? "reminder_hour" : "reminders",
                            hour ? row->asked : row->trial);
    }
    request->values = *values;
    return status;
}
