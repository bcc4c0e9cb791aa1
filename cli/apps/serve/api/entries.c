/* Writes raw entries.  They wait in the key's queue, and hold no workspace. */
#include "private.h"

#include "base/mem.h"
#include "client/findings.h"
#include "operations/input.h"
#include "request/describe.h"

#include "tl/limits.h"
#include "tl/queue.h"

#define LIST_MAX 1000

const struct tl_operation tl_op_entries = {
    .name = "record_entries",
    .summary = "Record one raw entry, or a list",
    .about =
        "For what has no route of its own. A list is written in order, and each entry gets its "
        "own answer in `results`.",
    .params = tl_no_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT,
    .writes = true,
    .shape = &tl_post_shape};

struct item {
    struct tl_post_job job;
    struct tl_json *warnings;
    char ref[TL_EXT_REF_MAX + 1u];
};

/* ---- writing ---- */

static void hear(void *host, const struct tl_message *message)
{
    if (message->warning)
        tl_json_add(host, tl_json_str(message->text));
}

/* `place` counts from 1 in a list, and is 0 for an entry alone. */
static void item_read(struct item *item, const struct tl_api_request *r,
                      const struct tl_json *entry, size_t place)
{
    const char *ref = r->in.ref;
    struct tl_post_job *job = &item->job;

    job->sink = tl_sink_tree();
    job->listener = (struct tl_listener){.message = hear, .host = item->warnings};
    job->status = tl_post_request_read(&job->request, entry, &job->why);
    if (job->status == TL_OK)
        job->status = tl_redact_entry(r, job->request.type, &job->why);
    if (job->status == TL_OK)
        job->status = tl_entry_schema_check(&job->request, &job->why);
    if (ref == NULL || (job->request.ref != NULL && job->request.ref[0] != '\0'))
        return;
    TL_FORMAT(item->ref, place > 0 ? "%s-%zu" : "%s", ref, place);
    job->request.ref = item->ref;
}

/* The library names the fields of its request, and the client knows those of an entry. */
static void translate(struct tl_post_job *job)
{
    static const char *const names[][2] = {{"type", "type"},      {"case", "case"},
                                           {"case_name", "case"}, {"date", "date"},
                                           {"when", "at"},        {"fields", "body"},
                                           {"body", "body"},      {"not_personal", "not_personal"}};
    const char *field = job->why.field != NULL ? job->why.field : "";

    job->why.field = NULL;
    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (strcmp(field, names[i][0]) == 0)
            job->why.field = names[i][1];
    if (strcmp(field, "entry") == 0 || strcmp(field, "personal_data") == 0 ||
        strcmp(field, "not_personal") == 0)
        job->status = TL_ERR_USAGE;
    if (strcmp(field, "map") == 0)
        job->status =
            tl_why_field(&job->why, TL_ERR_NOT_FOUND, "case", "no case has this account number");
}

/* The contract cannot deny a fact, so only an alert may say that it did not do what was meant. */
static void heed_alerts(struct item *item)
{
    const struct tl_json *decisions = tl_json_get(tl_sink_tree_value(item->job.sink), "decisions");

    TL_EACH_ITEM (decision, decisions) {
        const struct tl_json *body = tl_json_get(decision, "body");
        const char *why = tl_json_get_chars(body, "why");

        if (why == NULL || strcmp(tl_json_get_chars(decision, "type"), "ALERT") != 0)
            continue;
        tl_json_add(item->warnings, tl_json_str(why));
        if (item->job.status == TL_OK && tl_finding_voids(tl_bytes_str(why)))
            item->job.status = TL_ERR_REFUSED;
    }
}

static void post(const struct tl_api_request *r, struct item *items, size_t count)
{
    struct tl_post_job *jobs = tl_mem_new(count, sizeof *jobs);
    size_t sound = 0;

    for (size_t i = 0; i < count; i++)
        if (items[i].job.status == TL_OK)
            jobs[sound++] = items[i].job;
    tl_queue_post(tl_pool_config(r->pool)->queue, jobs, sound);
    for (size_t i = count; i-- > 0;) {
        if (items[i].job.status == TL_OK)
            items[i].job = jobs[--sound];
        translate(&items[i].job);
        heed_alerts(&items[i]);
    }
    tl_mem_free(jobs);
}

static void post_one(struct tl_api_request *r)
{
    struct item item = {.warnings = r->warnings};

    item_read(&item, r, r->body, 0);
    post(r, &item, 1);
    tl_api_conclude(r, item.job.status, &item.job.why, tl_sink_tree_value(item.job.sink));
    tl_sink_free(item.job.sink);
}

/* What the entry alone would get, with its status.  Frees the item's parts. */
static struct tl_json *item_answer(struct item *item)
{
    const struct tl_post_job *job = &item->job;
    const struct tl_json *row = tl_sink_tree_value(job->sink);
    struct tl_json *answer;

    if (row != NULL && job->status != TL_ERR_REFUSED) {
        answer = tl_json_keep(row);
        tl_json_set_int(answer, "status", job->status == TL_OK ? 201 : 207);
        if (job->status != TL_OK)
            tl_json_set(answer, "rules", tl_result_rules(row));
    } else {
        answer = tl_problem_of(job->status, &job->why, row);
    }
    tl_json_set(answer, "warnings", item->warnings);
    tl_sink_free(job->sink);
    return answer;
}

static void post_list(struct tl_api_request *r, size_t count)
{
    struct item *items = tl_mem_new(count, sizeof *items);
    struct tl_json *results = tl_json_array();
    struct tl_json *body = tl_json_object();
    unsigned code = 201;

    for (size_t i = 0; i < count; i++) {
        items[i].warnings = tl_json_array();
        item_read(&items[i], r, tl_json_at(r->body, i), i + 1u);
    }
    post(r, items, count);
    r->settled = true;
    for (size_t i = 0; i < count; i++) {
        struct tl_json *answer = item_answer(&items[i]);
        int64_t status = 0;

        (void)tl_json_number(tl_json_get(answer, "status"), &status);
        code = status == 201 ? code : 207;
        r->settled = r->settled && status < 500; /* else a repeat must run again */
        tl_json_add(results, answer);
    }
    tl_json_set(body, "results", results);
    tl_api_send_json(r, code, body);
    tl_mem_free(items);
}

void tl_entries_handle(struct tl_api_request *r)
{
    const size_t count = tl_json_count(r->body);

    if (!tl_json_is_array(r->body))
        post_one(r);
    else if (count == 0 || count > LIST_MAX)
        tl_api_refuse(r, TL_PROBLEM_INVALID, "a list has 1 to %d entries", LIST_MAX);
    else
        post_list(r, count);
}

/* ---- the OpenAPI document ---- */

static struct tl_json *either(const char *keyword, struct tl_json *take_one,
                              struct tl_json *take_other)
{
    struct tl_json *schema = tl_json_object();
    struct tl_json *both = tl_json_array();

    tl_json_add(both, take_one);
    tl_json_add(both, take_other);
    tl_json_set(schema, keyword, both);
    return schema;
}

static struct tl_json *list_of(struct tl_json *take)
{
    struct tl_json *schema = tl_doc_literal("{'type': 'array', 'minItems': 1}");

    tl_json_set_int(schema, "maxItems", LIST_MAX);
    tl_json_set(schema, "items", take);
    return schema;
}

static struct tl_json *results_schema(struct tl_json *document)
{
    struct tl_json *schema = tl_doc_literal("{'type': 'object', 'required': ['results']}");
    struct tl_json *recorded = tl_shape_schema(&tl_post_shape);

    tl_json_set(recorded, "required", tl_doc_literal("['status', 'height']"));
    tl_doc_put(recorded, "properties status", tl_doc_literal("{'type': 'integer'}"));
    tl_doc_put(recorded, "properties warnings",
               tl_doc_literal("{'type': 'array', 'items': {'type': 'string'}}"));
    tl_doc_put(recorded, "properties rules",
               tl_doc_literal("{'type': 'array', 'items': {'$ref': '#/components/schemas/Rule'}}"));
    tl_doc_put(schema, "properties results",
               list_of(either("anyOf", tl_doc_schema(document, "ListedResult", recorded),
                              tl_doc_literal("{'$ref': '#/components/schemas/Problem'}"))));
    return tl_doc_schema(document, "EntryResults", schema);
}

static struct tl_json *answer_schema(const char *description, struct tl_json *document)
{
    return tl_doc_content(description, "application/json",
                          either("anyOf", results_schema(document),
                                 tl_doc_literal("{'$ref': '#/components/schemas/PostResult'}")));
}

void tl_entries_describe(struct tl_json *operation, struct tl_json *document)
{
    struct tl_json *entry = tl_entry_schema(document);

    tl_doc_put(operation, "requestBody required", tl_json_bool(true));
    tl_doc_put(operation, "requestBody content application/json schema",
               either("oneOf", entry, list_of(tl_json_keep(entry))));
    tl_doc_put(operation, "responses 201", answer_schema("Recorded, now or before", document));
    tl_doc_put(
        operation, "responses 207",
        answer_schema("Flagged as a violation; or not every entry of a list got 201", document));
}
