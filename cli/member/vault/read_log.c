/* Lists who read what from the node. */
#include "tl/personal.h"

#include "client/names.h"
#include "client/requests.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include <time.h>

static const struct tl_column columns[] = {
    TL_COLUMN("time", "time", TIME, .rank = 1),
    TL_COLUMN("member", "member", MEMBER, .rank = 3),
    TL_COLUMN("method", "request", WORD, .rank = 5),
    TL_COLUMN("case", "case", CASE, .rank = 4),
    TL_COLUMN("purpose", "purpose", TEXT, .rank = 6),
    TL_COLUMN("outcome", "outcome", TEXT, .rank = 2),
    TL_COLUMN("time_ms", "time in milliseconds", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("key", "key", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("refused", "refused", FLAG, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_personal_log_shape = {
    "personal.log", "Read log", {{.list = true, .columns = columns}}};

static struct tl_json *read_json(const struct tl_genesis *genesis, const struct tl_access *access)
{
    struct tl_json *row = tl_json_object();
    const char *method = tl_name_of(&tl_method_names, access->method);
    time_t seconds = (time_t)(access->time_ms / 1000u);
    struct tm parts;
    char when[32] = "";

    if (gmtime_r(&seconds, &parts) != NULL)
        (void)strftime(when, sizeof when, "%Y-%m-%dT%H:%M:%SZ", &parts);
    TL_SET(row, TL_STR("time", when), TL_INT("time_ms", (int64_t)access->time_ms),
           TL_TREE("member", access->member == TL_ACCESS_NOBODY
                                 ? tl_json_str("")
                                 : tl_show_member(genesis, access->member)),
           TL_TREE("key", tl_json_hex(tl_bytes(access->key.b, TL_PUBKEY_BYTES))),
           TL_STR("method", method != NULL ? method : ""),
           TL_TREE("case", tl_json_hex(tl_bytes(access->case_id.b, TL_ID_BYTES))),
           TL_BYTES("purpose", access->purpose),
           TL_STR("outcome", tl_status_text((enum tl_status)access->status)),
           TL_BOOL("refused", access->status != TL_OK));
    return row;
}

static enum tl_status read_pages(struct tl_client *client, const struct tl_id *id,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_genesis *names = tl_names(client);
    struct tl_vault_log_query query = {.case_id = *id, .limit = 4096};
    struct tl_vault_log_page page = {.more = true};
    enum tl_status status = TL_OK;

    for (bool first = true; status == TL_OK && page.more; first = false) {
        struct tl_access access;

        status = tl_why_wrap(why, tl_ask_vault_log(client, &query, &page, why),
                             "cannot get the read log");
        if (status == TL_OK && first)
            status = tl_emit_begin(sink, &tl_personal_log_shape, why);
        while (status == TL_OK && tl_list_next(&page.reads, &tl_access_record, &access))
            status = tl_emit_row(sink, 0, read_json(names, &access), why);
        query.from = page.next;
    }
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_personal_log(struct tl_workspace *ws,
                               const struct tl_personal_log_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_client *client;
    struct tl_id id = {{0}};
    enum tl_status status = TL_OK;

    if (request->case_name.name != NULL)
        status = tl_workspace_case(ws, &request->case_name, &id, why);
    else if (request->case_name.map != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "a mapping has no effect without a case");
    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    return status == TL_OK ? read_pages(client, &id, sink, why) : status;
}
