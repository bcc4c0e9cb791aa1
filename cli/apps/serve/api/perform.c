/* Runs a route's operation on a workspace of the token's key. */
#include "listings.h"
#include "private.h"

#include "base/mem.h"
#include "tokens/guest_tokens.h"
#include "workspace/bureau_work.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/security.h"

/* The log of reads names the case by its id: an account number would outlive an erasure. */
static void note_case(struct tl_api_request *r, struct tl_workspace *ws)
{
    const struct tl_case_name name = {.name = tl_json_get_chars(r->args, "case")};
    struct tl_id id;

    if (name.name != NULL && tl_api_purpose(r) != NULL &&
        tl_workspace_case(ws, &name, &id, &(struct tl_why){0}) == TL_OK)
        tl_hex(r->case_id, tl_bytes(id.b, TL_ID_BYTES));
}

static enum tl_status run(struct tl_api_request *r, struct tl_sink *sink, FILE *file,
                          struct tl_why *why)
{
    const uint32_t guest = tl_token_guest(&r->token);
    struct tl_lease *lease;
    /* The library's warnings are about the host's affairs. */
    enum tl_status status = tl_pool_take(r->pool, guest == 0 ? r->warnings : NULL, &lease, why);

    if (status != TL_OK)
        return status;
    tl_workspace_act_for(lease->ws, guest);
    TL_FORMAT(lease->ws->actor.name, "token %s", r->token.name);
    tl_client_address_text(lease->ws->actor.address, r->ask->client(r->ask));
    status = tl_bureau_admit(lease->ws, TL_WORK_API, r->route->path, why);
    if (status == TL_OK)
        status = tl_redact_run(r, lease, sink, file, why);
    if (status == TL_OK && file != NULL)
        status = tl_security_record(lease->ws, "downloaded", r->route->path, why);
    if (guest != 0 ? status == TL_OK : tl_status_fault(status) != TL_FAULT_ENV)
        note_case(r, lease->ws);
    tl_pool_give_back(lease);
    return status;
}

static void give_file(struct tl_api_request *r)
{
    char *bytes = NULL;
    size_t len = 0;
    FILE *file = tl_mem_stream(&bytes, &len);
    struct tl_why why = {0};
    enum tl_status status;

    status = run(r, NULL, file, &why);
    if (fclose(file) != 0)
        tl_mem_out();
    tl_api_send(r, 200, r->route->operation->media, bytes, len);
    /* A file is never shown as a page of this server. */
    tl_api_header(r, "Content-Disposition", "attachment");
    tl_api_header(r, "Content-Security-Policy", "sandbox");
    if (status != TL_OK)
        tl_api_fail(r, status, &why);
}

static void give_result(struct tl_api_request *r)
{
    const bool paged = (r->route->flags & TL_ROUTE_PAGED) != 0;
    struct tl_sink *sink = paged ? tl_listing_sink(r) : tl_sink_tree();
    struct tl_why why = {0};
    enum tl_status status;

    r->in.candidates = tl_json_array();
    status = run(r, sink, NULL, &why);
    if (status == TL_OK && tl_listing_is_own(r->route))
        tl_listing_link(r, tl_sink_tree_value(sink));
    if (paged)
        tl_listing_first(sink, status, &why);
    else
        tl_api_conclude(r, status, &why, tl_sink_tree_value(sink));
    tl_json_free(r->in.candidates);
    r->in.candidates = NULL;
    tl_sink_free(sink);
}

void tl_api_perform(struct tl_api_request *r)
{
    if (r->route->handle != NULL)
        r->route->handle(r);
    else if (tl_json_get(r->page, "cursor") != NULL)
        tl_listing_next(r);
    else if (r->route->operation->media != NULL)
        give_file(r);
    else
        give_result(r);
}
