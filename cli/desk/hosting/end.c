/* Ends a guest: first its placements, and after some days its access and its place on the ledger.
 */
#include "private.h"

#include "actions/parting.h"
#include "base/tell.h"
#include "base/today.h"
#include "result/emit.h"
#include "staff/guest_staff.h"
#include "tokens/guest_tokens.h"

#include "tl/basics.h"
#include "tl/guest_work.h"

static enum tl_status recall_all(struct tl_workspace *ws, const struct tl_guest_row *row,
                                 int64_t *ended, struct tl_why *why)
{
    struct tl_parting r = {0};
    const enum tl_status status = tl_placements_end(ws, row->number, &r, why);

    *ended = r.ended;
    if (r.denied > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger denied the end of %lld placements of '%s'; their cases say why",
                (long long)r.denied, row->name);
    return status;
}

/* ---- the two steps ---- */

static enum tl_status begin_leaving(struct tl_records *records, struct tl_guest_row *row,
                                    const void *how, struct tl_why *why)
{
    const struct tl_arguments *in = how;
    const bool given = tl_in(in, "days") != NULL;

    (void)records;
    (void)why;
    if (row->state == TL_GUEST_ENDED || (row->state == TL_GUEST_LEAVING && !given))
        return TL_OK;
    row->ends_s = tl_now_s();
    if (row->accepted_s != 0)
        row->ends_s += (given ? tl_in_number(in, "days") : TL_GUEST_LEAVING_DAYS) * TL_DAY_S;
    row->state = TL_GUEST_LEAVING;
    row->offer = 0;
    return TL_OK;
}

static enum tl_status note_end(struct tl_records *records, struct tl_guest_row *row,
                               const void *how, struct tl_why *why)
{
    (void)records;
    (void)how;
    (void)why;
    row->state = TL_GUEST_ENDED;
    row->contact[0] = '\0';
    return TL_OK;
}

/* The row comes last, so that a crash leaves the guest to be ended again. */
static enum tl_status finish(struct tl_workspace *ws, struct tl_guest_row *row, struct tl_why *why)
{
    enum tl_status status;

    row->state = TL_GUEST_ENDED;
    status = tl_hosted_publish(ws, row, why);
    tl_workspace_act_for(ws, row->number);
    if (status == TL_OK)
        status = tl_guest_staff_close(ws, why);
    if (status == TL_OK)
        status = tl_guest_tokens_close(ws, why);
    tl_workspace_act_for(ws, 0);
    return status == TL_OK ? tl_hosted_store(ws, row, note_end, NULL, why) : status;
}

static enum tl_status see_out(struct tl_workspace *ws, struct tl_guest_row *row, int64_t *recalled,
                              struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (row->state != TL_GUEST_LEAVING)
        return TL_OK;
    /* First, so that nothing is placed behind the recall.  If the ledger denies it, what comes is
     * recalled at the end. */
    if (tl_guest_row_admits(row))
        status = tl_hosted_publish(ws, row, why);
    if (status == TL_ERR_REFUSED) {
        tl_warn(tl_workspace_listener(ws), NULL, "'%s' may still get placements: %s", row->name,
                why->text);
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    if (status == TL_OK)
        status = recall_all(ws, row, recalled, why);
    return status == TL_OK && !tl_guest_row_admits(row) ? finish(ws, row, why) : status;
}

static enum tl_status end(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_row row;
    struct tl_json *json;
    int64_t recalled = 0;
    enum tl_status status = tl_hosted_recover(ws, why);

    if (status == TL_OK)
        status = tl_hosted_find(ws, in, &row, why);
    if (status == TL_OK)
        status = tl_hosted_store(ws, &row, begin_leaving, in, why);
    if (status == TL_OK)
        status = see_out(ws, &row, &recalled, why);
    if (status != TL_OK)
        return status;
    json = tl_hosted_json(&row);
    tl_json_set_int(json, "recalled", recalled);
    return tl_emit(sink, &tl_hosted_shape, &json, why);
}

static const struct tl_param end_params[] = {
    TL_HOSTED_PARAM,
    TL_PARAM("days", "how long the guest can still sign in; default: 60", NUMBER, .max = 730),
    TL_PARAM_END};

const struct tl_operation tl_op_host_end = {
    TL_CHANGE("end_guest", end, end_params, &tl_hosted_shape, 0),
    .summary = "End a guest, or withdraw its invitation",
    .about = "Its placements are recalled or returned at once. For some days it can still report "
             "late payments, agree on its last statement and download its file. This cannot be "
             "undone, but a repeat can change the days."};

/* ---- when the time is over ---- */

enum tl_status tl_hosting_keep_up(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *due;
    enum tl_status status = tl_hosted_recover(ws, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    due = tl_json_array();
    TL_GUESTS_IN (row, records, TL_GUEST_LEAVING)
        if (!tl_guest_row_admits(row))
            tl_json_add(due, tl_json_int(row->number));
    status = tl_db_status(records->db, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(due); i++) {
        struct tl_guest_row row;
        int64_t number = 0;

        if (tl_json_number(tl_json_at(due, i), &number) &&
            tl_guest_row_of(records, (uint32_t)number, &row))
            status = see_out(ws, &row, &(int64_t){0}, why);
    }
    tl_json_free(due);
    return status;
}

/* ---- the leaver's file ---- */

static enum tl_status file(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                           struct tl_why *why)
{
    struct tl_json *none = tl_json_object();
    struct tl_why hidden = {0};
    struct tl_guest_row row;
    enum tl_status status = tl_hosted_find(ws, in, &row, why);

    if (status == TL_OK && row.accepted_s == 0)
        status = tl_why_field(why, TL_ERR_CONFLICT, "guest", "'%s' has not joined", row.name);
    if (status == TL_OK) {
        tl_workspace_act_for(ws, row.number);
        status = tl_guest_run(
            ws, &(struct tl_arguments){.operation = &tl_op_guest_archive, .args = none}, NULL, to,
            why, &hidden);
        tl_workspace_act_for(ws, 0);
    }
    if (hidden.text[0] != '\0')
        *why = hidden;
    tl_json_free(none);
    return status;
}

static const struct tl_param file_params[] = {TL_HOSTED_PARAM, TL_PURPOSE_PARAM(true),
                                              TL_PARAM_END};

const struct tl_operation tl_op_host_file = {
    .name = "get_guest_file",
    .params = file_params,
    .needs = TL_MAY_READ,
    .media = "application/octet-stream",
    .run_file = file,
    .summary = "Get the file of a guest's cases, to hand over after it has left"};
