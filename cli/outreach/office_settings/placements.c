#include "placements.h"

#include "checks.h"
#include "schedule.h"
#include "schedule_form.h"

#include "base/mem.h"
#include "base/tell.h"
#include "workspace/inside.h"

/* A policy that other members have a say in is not this member's to change. */
static enum tl_status any_lacks(struct tl_workspace *ws, bool *lacks, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *all = NULL;
    enum tl_status status = tl_schedules_list(ws, &all, why);

    *lacks = false;
    for (size_t i = 0; i < tl_json_count(all) && status == TL_OK && !*lacks; i++) {
        const char *name = tl_json_get_str(tl_json_at(all, i), "policy");
        struct tl_why fault = {0};

        status = tl_schedule_newest(ws, name, policy, &fault);
        *lacks = status == TL_OK && strchr(name, ':') == NULL && !tl_policy_places(policy);
        if (status == TL_ERR_USAGE)
            status = TL_OK;
        else if (status != TL_OK)
            *why = fault;
    }
    tl_json_free(all);
    tl_mem_free(policy);
    return status;
}

enum tl_status tl_placements_ask(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_json *change = NULL;
    char reference[2u * 16 + 1u];
    bool lacks;
    enum tl_status status = any_lacks(ws, &lacks, why);

    if (status != TL_OK || !lacks)
        return status;
    tl_random_hex(reference, 16);
    status = tl_setting_ask(ws,
                            &(struct tl_setting_request){.setting = TL_SETTING_TASK,
                                                         .subject = TL_PLACING_TASK,
                                                         .reference = reference,
                                                         .name = "your invitation"},
                            &change, why);
    tl_json_free(change);
    if (status != TL_ERR_REFUSED)
        return status;
    *why = (struct tl_why){0}; /* the routine was quick, and the host's settings show its answer */
    return TL_OK;
}

void tl_placements_warn(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why ignored = {0};
    bool lacks;

    if (any_lacks(ws, &lacks, &ignored) == TL_OK && lacks &&
        tl_workspace_records(ws, &records, &ignored) == TL_OK && !tl_routine_runs(records))
        tl_warn(tl_workspace_listener(ws), NULL,
                "your policy will offer debts to this guest only once the daily routine runs");
}
