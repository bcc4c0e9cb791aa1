/* The doctor for a server, which shows the routine's last findings beside its own. */
#include "doctor.h"

#include "base/today.h"
#include "office_settings/changes.h"
#include "office_settings/checks.h"
#include "operations/input.h"
#include "workspace/inside.h"

#define KEPT_S 86400

enum tl_status tl_doctor_keep(const struct tl_doctor *doctor, size_t from, struct tl_workspace *ws,
                              struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *rows;
    struct tl_json *copy;

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    for (size_t i = from; i < tl_json_count(doctor->rows); i++)
        tl_json_add(rows, tl_json_keep(tl_json_at(doctor->rows, i)));
    copy = TL_OBJECT(TL_INT("at_s", tl_now_s()), TL_TREE("findings", rows));
    tl_settings_copy_keep(records, TL_DOCTOR_TASK, copy);
    tl_json_free(copy);
    return tl_db_status(records->db, why);
}

/* Gives their time, or 0.  Old ones are left out, because they may no longer hold. */
static int64_t kept_add(struct tl_doctor *doctor, const struct tl_json *copy)
{
    const struct tl_json *rows = tl_json_get(copy, "findings");
    const int64_t at_s = tl_json_get_int(copy, "at_s");
    const bool fresh =
        tl_json_count(rows) > 0 && at_s > tl_now_s() - KEPT_S && at_s < tl_now_s() + KEPT_S;

    for (size_t i = 0; fresh && i < tl_json_count(rows); i++) {
        const struct tl_json *row = tl_json_at(rows, i);

        doctor->check = tl_json_get_str(row, "check");
        tl_doctor_add(doctor, tl_doctor_state_of(row), tl_json_get_chars(row, "remedy"), "%s",
                      tl_json_get_str(row, "text"));
        if (strcmp(doctor->check, "settings") == 0) /* the routine tries them in each round */
            tl_doctor_mark_on_today(doctor);
    }
    doctor->check = "servers";
    if (!fresh)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED,
                      "press 'Check now' under Settings, or run: sudo tally doctor",
                      "the clock, mail logins, DNS records and certificates were not checked from "
                      "here in the last day");
    return fresh ? at_s : 0;
}

int64_t tl_doctor_gather(struct tl_doctor *doctor, struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_json *sending = NULL;
    struct tl_json *kept = NULL;
    int64_t kept_s;

    tl_doctor_check_member(doctor, ws);
    if (tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK) {
        sending = tl_settings_copy(records, TL_COPY_SENDING);
        kept = tl_settings_copy(records, TL_DOCTOR_TASK);
    }
    tl_doctor_check_going_live(doctor, ws, tl_json_get(sending, "lacks"),
                               tl_json_has_str(sending, "mode", "live"));
    kept_s = kept_add(doctor, kept);
    tl_json_free(sending);
    tl_json_free(kept);
    return kept_s;
}

enum tl_status tl_doctor_run(const struct tl_workspace_config *config, struct tl_sink *sink,
                             struct tl_why *why)
{
    struct tl_workspace_config own = *config;
    struct tl_workspace *ws;
    struct tl_doctor doctor;
    enum tl_status status;

    own.timeout_ms = TL_DOCTOR_WAIT_MS;
    own.listener = (struct tl_listener){.message = NULL};
    ws = tl_workspace_new(&own);
    status = tl_doctor_init(&doctor, ws, why);
    if (status == TL_OK)
        status = tl_doctor_emit(&doctor, tl_doctor_gather(&doctor, ws), sink, why);
    tl_doctor_fini(&doctor);
    tl_workspace_free(ws);
    return status;
}

static enum tl_status run(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    (void)in;
    return tl_doctor_run(&ws->config, sink, why);
}

const struct tl_operation tl_op_doctor = {
    .name = "check_installation",
    .summary = "Check the installation, and say how to mend each finding",
    .about =
        "A state is ok, unused, unchecked, warning or failed. The findings about the clock and "
        "other servers are those of the last check within a day.",
    .params = tl_no_params,
    .needs = TL_MAY_READ | TL_MAY_HEALTH, /* a task's problem can name an account */
    .shape = &tl_doctor_shape,
    .run = run};
