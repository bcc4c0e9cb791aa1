/* Lists or counts the decisions on all cases. */
#include "private.h"

#include "base/decision_counts.h"
#include "client/decisions.h"
#include "client/names.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/inside.h"

#include "tl/cases.h"

static const struct tl_column list_columns[] = {TL_COLUMN("date", "date", DATE, .rank = 3),
                                                TL_COLUMN("type", "type", WORD, .rank = 1),
                                                TL_COLUMN("case", "case", CASE, .rank = 2),
                                                TL_COLUMN("what", "details", TEXT, .rank = 4),
                                                TL_COLUMN("citation", "source", TEXT),
                                                TL_COLUMN("cause", "caused by", LEAF),
                                                TL_JSON_COLUMN("height", NUMBER),
                                                TL_JSON_COLUMN("rule", TEXT),
                                                TL_JSON_COLUMN("inputs", TREE),
                                                TL_JSON_COLUMN("body", TREE),
                                                TL_COLUMN_END};
static const struct tl_shape tl_decision_list_shape = {
    "decisions", "Decisions", {{.list = true, .columns = list_columns}}};

static const struct tl_column count_columns[] = {
    TL_COLUMN("type", "type", WORD, .rank = 2),         TL_COLUMN("rule", "rule", TEXT, .rank = 3),
    TL_COLUMN("about", "about", WORD, .rank = 5),       TL_COLUMN("why", "reason", TEXT, .rank = 4),
    TL_COLUMN("count", "decisions", NUMBER, .rank = 1), TL_COLUMN_END};
static const struct tl_shape tl_decision_count_shape = {
    "decisions.count", "Decisions by type and rule", {{.list = true, .columns = count_columns}}};

struct decision_lister {
    const struct tl_decisions_request *request;
    uint16_t type; /* 0: any */
    const struct tl_genesis *names;
    struct tl_decision_counts counts;
    struct tl_json *rows;
};

static bool is_wanted(const struct decision_lister *list, const struct tl_decision *decision)
{
    const struct tl_decisions_request *request = list->request;

    return (list->type == 0 || decision->type == list->type) &&
           (request->rule == NULL || tl_bytes_eq(decision->rule, tl_bytes_str(request->rule))) &&
           (!request->from.given || decision->date >= request->from.days) &&
           (!request->until.given || decision->date <= request->until.days);
}

static bool is_full(const struct decision_lister *list)
{
    return list->request->limited && tl_json_count(list->rows) >= list->request->limit;
}

static bool see(void *context, uint64_t height, const struct tl_decision *decision)
{
    struct decision_lister *list = context;

    if (!is_wanted(list, decision))
        return true;
    if (list->request->count)
        tl_decision_counts_add(&list->counts, decision);
    else if (is_full(list))
        return false;
    else
        tl_json_add(list->rows, tl_show_decision(list->names, height, decision));
    return true;
}

/* The most frequent kinds, up to the limit. */
static void add_counts(struct decision_lister *list)
{
    struct tl_json *all = tl_json_array();

    tl_decision_counts_rows(&list->counts, all);
    for (size_t i = 0; i < tl_json_count(all) && !is_full(list); i++)
        tl_json_add(list->rows, tl_json_keep(tl_json_at(all, i)));
    tl_json_free(all);
}

static enum tl_status type_find(const char *name, uint16_t *type, struct tl_why *why)
{
    const struct tl_type_info *info = name != NULL ? tl_type_named(tl_bytes_str(name)) : NULL;

    if (name != NULL && (info == NULL || !info->derived))
        return tl_why_field(why, TL_ERR_USAGE, "type", "'%s' is not a type of decision", name);
    *type = info != NULL ? info->code : 0;
    return TL_OK;
}

enum tl_status tl_cases_decisions(struct tl_workspace *ws,
                                  const struct tl_decisions_request *request, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct decision_lister list = {.request = request};
    struct tl_client *client;
    enum tl_status status = type_find(request->type, &list.type, why);

    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    if (status != TL_OK)
        return status;
    list.names = tl_names(client);
    list.rows = tl_json_array();
    status = tl_decisions_walk(client, see, &list, why);
    if (request->count)
        add_counts(&list);
    tl_decision_counts_free(&list.counts);
    if (status == TL_OK)
        return tl_emit(sink, request->count ? &tl_decision_count_shape : &tl_decision_list_shape,
                       &list.rows, why);
    tl_json_free(list.rows);
    return tl_why_wrap(why, status, "cannot read the decisions");
}
