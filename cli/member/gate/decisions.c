/* What staff decide at the gate: the switch for everything automatic, and overrides. */
#include "gate.h"

#include "base/today.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

static enum tl_status begin(struct tl_workspace *ws, struct tl_records **records,
                            struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(ws, records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin((*records)->db);
    return TL_OK;
}

enum tl_status tl_automation_switch(struct tl_workspace *ws, bool on, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = begin(ws, &records, why);

    if (status != TL_OK)
        return status;
    if (on)
        tl_stored_hold_end(records, TL_CAUSE_ALL_STOPPED, NULL, NULL);
    else
        tl_stored_hold_put(records, &(struct tl_stored_hold){.cause = TL_CAUSE_ALL_STOPPED});
    return tl_records_commit(records->db, why);
}

static enum tl_status override_check(const struct tl_override_request *request, enum tl_cause cause,
                                     struct tl_why *why)
{
    if (cause == TL_CAUSES)
        return tl_why_field(why, TL_ERR_USAGE, "cause", "no cause of a hold has that code");
    if (tl_causes[cause].fixed)
        return tl_why_field(why, TL_ERR_REFUSED, "cause", "nobody can override %s; instead: %s",
                            tl_causes[cause].code, tl_causes[cause].remedy);
    if (!request->until.given || request->until.days > tl_today() + TL_OVERRIDE_DAYS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "until", "name a last day within %d days",
                            TL_OVERRIDE_DAYS_MAX);
    if (request->case_name.name != NULL && tl_causes[cause].scope != TL_SCOPE_DEBT)
        return tl_why_field(why, TL_ERR_USAGE, "name", "%s is not a cause of single debts",
                            tl_causes[cause].code);
    return TL_OK;
}

enum tl_status tl_hold_override(struct tl_workspace *ws, const struct tl_override_request *request,
                                struct tl_why *why)
{
    const enum tl_cause cause =
        tl_cause_coded(tl_bytes_str(request->cause != NULL ? request->cause : ""));
    const bool one = request->case_name.name != NULL;
    char key[2u * TL_PUBKEY_BYTES + 1u];
    struct tl_records *records;
    struct tl_id debt;
    enum tl_status status = override_check(request, cause, why);

    if (status == TL_OK)
        status = tl_workspace_identity(ws, why);
    if (status == TL_OK && one)
        status = tl_workspace_case(ws, &request->case_name, &debt, why);
    if (status == TL_OK)
        status = begin(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_hex(key, tl_bytes(ws->key.pub.b, TL_PUBKEY_BYTES));
    tl_hold_override_add(
        records, &(struct tl_hold_override){cause, one ? &debt : NULL, request->until.days, key});
    return tl_records_commit(records->db, why);
}
