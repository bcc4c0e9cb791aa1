/* Stores a change, wakes the routine, and waits a moment for its answer. */
#include "checks.h"
#include "forms.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/experiments.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/clock.h"

#define POLL_MS 50u

static enum tl_status check(const struct tl_settings_check *c, struct tl_why *why)
{
    switch (c->change->setting) {
    case TL_SETTING_TEMPLATE:
        return tl_template_check(c, why);
    case TL_SETTING_SCHEDULE:
        return tl_schedule_check(c, why);
    case TL_SETTING_RULES:
        return tl_rules_check(c, why);
    case TL_SETTING_FORM:
        return tl_form_change_check(c, why);
    case TL_SETTING_TASK:
        return tl_task_check(c, why);
    case TL_SETTING_JOINING:
        return tl_joining_check(c, why);
    case TL_SETTING_MAIL:
    case TL_SETTING_MODE:
    case TL_SETTING_TEST_EMAIL:
    case TL_SETTING_COUNT:
    case TL_SETTING_LOGIN:
    case TL_SETTING_SIGN_IN:
        break;
    }
    return tl_sending_check(c, why);
}

void tl_changes_ring(const struct tl_workspace *ws)
{
    char path[TL_PATH_MAX];
    FILE *bell = ws->place.folder[0] != '\0' &&
                         tl_path_join(path, sizeof path, ws->place.folder, TL_CHANGES_BELL)
                     ? tl_file_open(path, TL_FILE_SECRET, true)
                     : NULL;

    if (bell != NULL)
        (void)fclose(bell);
}

static bool is_compared(const struct tl_experiment_row *trial,
                        const struct tl_setting_change *change)
{
    const char *policy = tl_json_get_str(change->values, "policy");
    const char *colon = strchr(policy, ':');

    if (trial->varies == TL_VARIES_WORDING)
        return change->setting == TL_SETTING_TEMPLATE &&
               strcmp(change->subject, trial->subject) == 0;
    if (trial->schedule[0] != '\0')
        return tl_json_get_str(change->values, "new_name")[0] == '\0' &&
               strcmp(colon != NULL ? colon + 1 : policy,
                      colon != NULL ? trial->schedule : trial->subject) == 0;
    if (change->setting != TL_SETTING_FORM)
        return false;
    if (trial->varies == TL_VARIES_CHANNEL)
        return tl_json_get(change->values, "reminders") != NULL ||
               tl_json_get(change->values, "follow_response") != NULL;
    return strcmp(change->subject, "times") == 0 &&
           (tl_json_get(change->values, "hours") != NULL ||
            tl_json_get(change->values, "reminder_hour") != NULL);
}

/* The routine would stop the experiment, so staff must mean that. */
static enum tl_status experiment_check(struct tl_records *records,
                                       const struct tl_setting_change *change, struct tl_why *why)
{
    struct tl_experiment_row *trial = tl_experiment_in_force(records);
    const bool compared = trial != NULL && is_compared(trial, change);

    tl_mem_free(trial);
    return compared ? tl_why_set(why, TL_ERR_REFUSED,
                                 "an experiment is comparing this setting; wait for its end, or "
                                 "stop it under Experiments")
                    : TL_OK;
}

static enum tl_status store(struct tl_workspace *ws, struct tl_records *records,
                            const struct tl_setting_request *request, struct tl_why *why)
{
    struct tl_setting_change change = {.setting = request->setting, .at_s = tl_now_s()};
    struct tl_json *typed = NULL;
    enum tl_status status = tl_typed_values(request->setting, request->values, &typed, why);

    TL_COPY(change.reference, request->reference);
    if (!TL_FITS(change.subject, "%s", request->subject != NULL ? request->subject : ""))
        status =
            tl_why_set(why, TL_ERR_NOT_FOUND, "no form, policy or template has so long a name");
    change.values = tl_json_object();
    if (status == TL_OK)
        status = check(
            &(struct tl_settings_check){
                ws, records, request->setting == TL_SETTING_FORM ? request->values : typed,
                &change},
            why);
    if (status == TL_OK && change.what[0] != '\0')
        status = experiment_check(records, &change, why);
    if (status == TL_OK && change.what[0] != '\0') {
        status = tl_change_add(ws, &change, request, why);
        tl_changes_ring(ws);
    }
    tl_json_free(change.values);
    tl_json_free(typed);
    return status;
}

static struct tl_json *answer(struct tl_records *records, const struct tl_setting_request *request)
{
    const uint64_t until_ms = tl_clock_mono_ms() + request->wait_ms;
    struct tl_json *change = tl_change_find(records, request->reference);

    while (tl_json_get(change, "waiting") != NULL && tl_clock_mono_ms() < until_ms &&
           tl_routine_runs(records)) {
        tl_clock_sleep_ms(POLL_MS);
        tl_json_free(change);
        change = tl_change_find(records, request->reference);
    }
    return change;
}

static enum tl_status refusal(const struct tl_setting_request *request, const char *outcome,
                              struct tl_why *why)
{
    const struct tl_setting_form *form =
        request->setting == TL_SETTING_FORM && request->subject != NULL
            ? tl_setting_form_named(request->subject)
            : NULL;
    const struct tl_setting_field *field =
        form != NULL ? tl_setting_field_blamed(form, outcome) : NULL;

    return field != NULL
               ? tl_why_field(why, TL_ERR_USAGE, tl_setting_field_name(field), "%s", outcome)
               : tl_why_set(why, TL_ERR_REFUSED, "%s", outcome);
}

enum tl_status tl_setting_ask(struct tl_workspace *ws, const struct tl_setting_request *request,
                              struct tl_json **change, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *found;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    if (request->reference == NULL || request->reference[0] == '\0' ||
        strlen(request->reference) >= TL_CHANGE_TEXT || request->name == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "reference",
                            "a change needs a reference and a person's name");
    found = tl_change_find(records, request->reference);
    if (found == NULL)
        status = store(ws, records, request, why);
    tl_json_free(found);
    if (status != TL_OK)
        return status;
    found = answer(records, request);
    if (tl_json_get(found, "failed") == NULL)
        return tl_settings_result(records, found, change, why);
    status = refusal(request, tl_json_get_str(found, "outcome"), why);
    tl_json_free(found);
    return status;
}

enum tl_status tl_settings_changes(struct tl_workspace *ws, struct tl_json **out,
                                   struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    return status == TL_OK ? tl_settings_result(records, tl_changes_recent(records), out, why)
                           : status;
}

enum tl_status tl_setting_last(struct tl_workspace *ws, enum tl_setting setting,
                               const char *subject, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    return status == TL_OK
               ? tl_settings_result(records, tl_change_last(records, setting, subject), out, why)
               : status;
}

enum tl_status tl_debit_files_waiting(struct tl_workspace *ws, struct tl_json **out,
                                      struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *copy = status == TL_OK ? tl_settings_copy(records, TL_COPY_FILES) : NULL;
    const struct tl_json *kept = tl_json_get(copy, "debits");
    const char **names;
    struct tl_json *sorted;
    size_t count = 0;

    if (status != TL_OK)
        return status;
    names = (const char **)tl_mem_new(tl_json_count(kept) + 1u, sizeof *names);
    TL_EACH_ITEM (item, kept)
        if (tl_json_chars(item) != NULL)
            names[count++] = tl_json_chars(item);
    TL_SORT(names, count, tl_text_order);
    sorted = tl_json_array();
    for (size_t i = 0; i < count; i++)
        tl_json_add(sorted, tl_json_str(names[i]));
    tl_mem_free((void *)names);
    tl_json_free(copy);
    return tl_settings_result(records, sorted, out, why);
}
