/* Sets and shows what the member's letters say about itself. */
#include "tl/worklist.h"

#include "base/tell.h"
#include "records/wording.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {TL_COLUMN("what", "what", TEXT, .rank = 1),
                                           TL_COLUMN("text", "text", TEXT, .rank = 1),
                                           TL_COLUMN_END};
static const struct tl_shape tl_letterhead_shape = {
    "letterhead", "Letterhead", {{.list = true, .empty = "Nothing is set.", .columns = columns}}};

static bool is_area(const char *area)
{
    const size_t len = strlen(area);

    return strncmp(area, "US", 2) == 0 && (len == 2 || (len >= 5 && len <= 8 && area[2] == '-')) &&
           area[strspn(area, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-")] == '\0';
}

static enum tl_status add(struct tl_json *texts, const char *key, const char *text,
                          const char *field, struct tl_why *why)
{
    if (text == NULL)
        return TL_OK;
    if (strlen(text) > TL_LETTERHEAD_BYTES_MAX || !tl_utf8_ok(tl_bytes_str(text)))
        return tl_why_field(why, TL_ERR_USAGE, field,
                            "the %s must be UTF-8 text of at most %u bytes", field,
                            TL_LETTERHEAD_BYTES_MAX);
    tl_json_set_str(texts, key, text);
    return TL_OK;
}

static enum tl_status read_request(struct tl_json *texts,
                                   const struct tl_letterhead_request *request, struct tl_why *why)
{
    enum tl_status status = add(texts, "name", request->name, "name", why);

    if ((request->area == NULL) != (request->disclosure == NULL))
        return tl_why_field(why, TL_ERR_USAGE, "area",
                            "a disclosure and its state must be given together");
    if (request->area != NULL && !is_area(request->area))
        return tl_why_field(why, TL_ERR_USAGE, "area",
                            "'%s' is not a state like US-NM, or US for all others",
                            TL_BRIEF(20, request->area));
    if (status == TL_OK)
        status = add(texts, "address", request->address, "address", why);
    return status == TL_OK ? add(texts, request->area, request->disclosure, "disclosure", why)
                           : status;
}

static void warn_if_replaced(struct tl_workspace *ws, const struct tl_json *in_use, const char *key,
                             const char *asked)
{
    if (asked != NULL && !tl_json_has_str(in_use, key, asked))
        tl_warn(tl_workspace_listener(ws), NULL,
                "the %s in send.yaml comes first; change or remove 'sender.%s' there", key, key);
}

enum tl_status tl_letterhead(struct tl_workspace *ws, const struct tl_letterhead_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *texts = tl_json_object();
    struct tl_json *rows;
    struct tl_records *records = NULL;
    enum tl_status status = read_request(texts, request, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK &&
        (request->name != NULL || request->address != NULL || request->area != NULL)) {
        status = tl_wording_keep(records, texts, why);
        /* Placed debts get the name now, or else with the next entry. */
        if (request->name != NULL && tl_workspace_reach(ws, &(struct tl_why){0}) == TL_OK)
            ws->labeled = true;
    }
    tl_json_free(texts);
    if (status != TL_OK)
        return status;
    texts = tl_wording_read(records);
    warn_if_replaced(ws, texts, "name", request->name);
    warn_if_replaced(ws, texts, "address", request->address);
    status = tl_db_status(records->db, why);
    if (status == TL_OK) {
        rows = tl_json_array();
        TL_EACH_MEMBER (member, texts)
            if (strcmp(member.key, "name") == 0 || strcmp(member.key, "address") == 0 ||
                is_area(member.key))
                tl_json_add(rows, TL_OBJECT(TL_STR("what", member.key),
                                            TL_TREE("text", tl_json_keep(member.value))));
        status = tl_emit(sink, &tl_letterhead_shape, &rows, why);
    }
    tl_json_free(texts);
    return status;
}
