/* Decides what a guest may run, and runs it. */
#include "private.h"

#include "tl/guest_work.h"

static bool is_about_terms(const struct tl_operation *operation)
{
    return operation == &tl_op_guest_terms || operation == &tl_op_guest_terms_accept;
}

static bool is_about_mandates(const struct tl_operation *operation)
{
    return operation == &tl_op_mandates || operation == &tl_op_mandate_propose ||
           operation == &tl_op_mandate_accept || operation == &tl_op_mandate_end;
}

static bool is_for_agencies(const struct tl_operation *operation)
{
    return operation == &tl_op_guest_licenses || operation == &tl_op_guest_license_set ||
           operation == &tl_op_placement_scores;
}

bool tl_hosting_may_run(uint32_t guest, const struct tl_operation *operation)
{
    return tl_is_guest(guest) && (is_about_terms(operation) || is_about_mandates(operation) ||
                                  (is_for_agencies(operation) && !tl_is_client(guest)) ||
                                  tl_guest_may_run(guest, operation));
}

static enum tl_status admit(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_why *why)
{
    struct tl_guest_row row;
    enum tl_status status;

    if (!tl_hosting_may_run(tl_workspace_guest(ws), in->operation))
        return tl_why_set(why, TL_ERR_DENIED, "this is not open to a guest of your kind");
    status = tl_hosted_find(ws, in, &row, why);
    if (status != TL_OK || (row.state == TL_GUEST_INVITED && is_about_terms(in->operation)))
        return status;
    if (!tl_guest_row_admits(&row))
        return tl_why_set(why, TL_ERR_DENIED, "your access has ended");
    if (row.state == TL_GUEST_LEAVING &&
        (in->operation == &tl_op_guest_place || in->operation == &tl_op_guest_place_again))
        return tl_why_set(why, TL_ERR_CONFLICT, "the agency takes no more accounts from you");
    return TL_OK;
}

/* Only these sentences are about the guest's own request. */
static bool is_for_guest(enum tl_status status)
{
    return status == TL_OK || status == TL_ERR_USAGE || status == TL_ERR_CONFLICT ||
           status == TL_ERR_REFUSED;
}

enum tl_status tl_hosting_run(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, FILE *file, struct tl_why *why,
                              struct tl_why *hidden)
{
    enum tl_status status = admit(ws, in, why);

    if (status == TL_ERR_DENIED && why->field == NULL)
        return status;
    if (status == TL_OK && !is_about_terms(in->operation) && !is_about_mandates(in->operation) &&
        !is_for_agencies(in->operation))
        return tl_guest_run(ws, in, sink, file, why, hidden);
    if (status == TL_OK)
        status = tl_operation_run(ws, in, sink, file, why);
    if (is_for_guest(status))
        return status;
    *hidden = *why;
    *why = (struct tl_why){0};
    return tl_why_set(why, status, "the server cannot do this now; try again later");
}
