/* Answers health checks and scrapes. */
#include "health.h"

#include "probe.h"

#include "base/mem.h"
#include "doctor/doctor.h"
#include "events/events.h"
#include "operations/input.h"
#include "request/describe.h"
#include "threads/monitor.h"

#include "tl/health.h"

#define REQUESTS "tally_http_requests_total"
#define DURATION "tally_http_request_duration_seconds"

static const uint32_t bucket_ms[] = {5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10000, 30000};
#define BUCKETS TL_COUNT(bucket_ms)

/* Labels come from the table of routes, so a client cannot add any. */
struct counted {
    const struct tl_route *route; /* NULL: none fits */
    unsigned code;
    uint64_t count;
};

struct tl_gauges {
    struct tl_probe *ready;
    struct tl_probe *metrics;
    struct tl_monitor monitor; /* guards what follows */
    struct counted *counted;
    size_t count;
    size_t cap;
    uint64_t within[BUCKETS];
    uint64_t timed;
    uint64_t took_us;
};

/* A letter for the cause, and a digit each for the node and the records. */
static void look_ready(struct tl_workspace *ws, FILE *to)
{
    const struct tl_health health = tl_health_check(ws);

    (void)fprintf(to, "%c%d%d", 'A' + (int)health.cause, health.node_up, health.records_up);
}

struct tl_gauges *tl_gauges_new(const struct tl_workspace_config *config)
{
    struct tl_gauges *gauges = tl_mem_new(1, sizeof *gauges);

    gauges->ready = tl_probe_new(config, look_ready);
    gauges->metrics = tl_probe_new(config, tl_health_metrics);
    tl_monitor_init(&gauges->monitor);
    return gauges;
}

void tl_gauges_free(struct tl_gauges *gauges)
{
    if (gauges == NULL)
        return;
    tl_probe_free(gauges->ready);
    tl_probe_free(gauges->metrics);
    tl_monitor_fini(&gauges->monitor);
    tl_mem_free(gauges->counted);
    tl_mem_free(gauges);
}

/* ---- the server's requests ---- */

static struct counted *counted_of(struct tl_gauges *gauges, const struct tl_route *route,
                                  unsigned code)
{
    for (size_t i = 0; i < gauges->count; i++)
        if (gauges->counted[i].route == route && gauges->counted[i].code == code)
            return &gauges->counted[i];
    TL_MAKE_ROOM(gauges->counted, gauges->count, gauges->cap);
    gauges->counted[gauges->count] = (struct counted){.route = route, .code = code};
    return &gauges->counted[gauges->count++];
}

void tl_gauges_count(const struct tl_api_request *r, uint64_t took_us)
{
    struct tl_gauges *gauges = r->api->gauges;

    tl_monitor_enter(&gauges->monitor);
    counted_of(gauges, r->route, r->answer->code)->count++;
    if (r->route == NULL || r->route->operation != &tl_op_events) {
        for (size_t i = 0; i < BUCKETS; i++)
            gauges->within[i] += took_us <= (uint64_t)bucket_ms[i] * 1000u;
        gauges->timed++;
        gauges->took_us += took_us;
    }
    tl_monitor_leave(&gauges->monitor);
}

static void write_requests(struct tl_gauges *gauges, FILE *to)
{
    tl_monitor_enter(&gauges->monitor);
    tl_metric_begin(to, REQUESTS, "Requests that the server has answered.");
    for (size_t i = 0; i < gauges->count; i++) {
        const struct counted *one = &gauges->counted[i];

        (void)fprintf(to, REQUESTS "{route=\"%s\",method=\"%s\",status=\"%u\"} %" PRIu64 "\n",
                      one->route != NULL ? one->route->path : "none",
                      one->route != NULL ? one->route->method : "any", one->code, one->count);
    }
    (void)fputs("# HELP " DURATION " Time to answer, except for /v1/events.\n"
                "# TYPE " DURATION " histogram\n",
                to);
    for (size_t i = 0; i < BUCKETS; i++)
        (void)fprintf(to, DURATION "_bucket{le=\"%g\"} %" PRIu64 "\n", bucket_ms[i] / 1000.0,
                      gauges->within[i]);
    (void)fprintf(to, DURATION "_bucket{le=\"+Inf\"} %" PRIu64 "\n", gauges->timed);
    (void)fprintf(to, DURATION "_sum %.6f\n", (double)gauges->took_us / 1e6);
    (void)fprintf(to, DURATION "_count %" PRIu64 "\n", gauges->timed);
    tl_monitor_leave(&gauges->monitor);
}

/* ---- routes ---- */

const struct tl_operation tl_op_live = {.name = "get_liveness",
                                        .summary = "Check that the server answers",
                                        .params = tl_no_params,
                                        .media = "application/json"};

void tl_live_handle(struct tl_api_request *r)
{
    tl_api_send_json(r, 200, tl_doc_literal("{'live': true}"));
}

const struct tl_operation tl_op_ready = {.name = "get_readiness",
                                         .summary = "Check that the member can record entries",
                                         .params = tl_no_params,
                                         .media = "application/json"};

void tl_ready_handle(struct tl_api_request *r)
{
    char *look = tl_probe_ask(r->api->gauges->ready);
    const enum tl_trouble cause =
        look != NULL ? (enum tl_trouble)(look[0] - 'A') : TL_TROUBLE_NO_ANSWER;
    const char *kind = tl_trouble_kind(cause);
    const bool up = look != NULL && look[1] == '1';
    const bool records = look != NULL && look[2] == '1';
    const bool ready = cause == TL_TROUBLE_NONE && records;
    struct tl_json *checks = TL_OBJECT(
        TL_BOOL("node", up),
        TL_BOOL("quorum", up && strcmp(kind, "no_quorum") != 0 && cause != TL_TROUBLE_REMOVED),
        TL_BOOL("voting", up && strcmp(kind, "stopped") != 0),
        TL_BOOL("current", cause == TL_TROUBLE_NONE), TL_BOOL("records", records));

    tl_api_send_json(r, ready ? 200 : 503,
                     TL_OBJECT(TL_BOOL("ready", ready), TL_STR("health", tl_trouble_name(cause)),
                               TL_TREE("checks", checks)));
    tl_mem_free(look);
}

void tl_ready_describe(struct tl_json *operation, struct tl_json *document)
{
    struct tl_json *schema = tl_doc_schema(
        document, "Readiness",
        tl_doc_literal("{'type': 'object', 'required': ['ready', 'checks'], 'properties': {"
                       " 'ready': {'type': 'boolean'}, 'health': {'type': 'string'},"
                       " 'checks': {'type': 'object',"
                       " 'additionalProperties': {'type': 'boolean'}}}}"));

    tl_doc_put(operation, "responses 200 content application/json schema", tl_json_keep(schema));
    tl_doc_put(operation, "responses 503",
               tl_doc_content("A check fails", "application/json", schema));
}

void tl_doctor_handle(struct tl_api_request *r)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    const enum tl_status status = tl_doctor_run(tl_pool_config(r->pool), sink, &why);

    tl_api_conclude(r, status, &why, tl_sink_tree_value(sink));
    tl_sink_free(sink);
}

const struct tl_operation tl_op_metrics = {.name = "get_metrics",
                                           .summary = "Get the metrics, for Prometheus",
                                           .params = tl_no_params,
                                           .needs = TL_MAY_HEALTH,
                                           .media = "text/plain; version=0.0.4; charset=utf-8"};

void tl_metrics_handle(struct tl_api_request *r)
{
    char *member = tl_probe_ask(r->api->gauges->metrics);
    char *text = NULL;
    size_t len = 0;
    FILE *to;

    if (member == NULL) {
        tl_api_refuse(r, TL_PROBLEM_UNAVAILABLE, "the node or a database takes too long to answer");
        return;
    }
    to = tl_mem_stream(&text, &len);
    (void)fputs(member, to);
    tl_mem_free(member);
    tl_metric_begin(to, "tally_build_info", "The server's version.");
    tl_metric_sample(to, "tally_build_info", "version", tl_bytes_str(TL_VERSION), 1);
    tl_metric(to, "tally_events_waiting_requests", "Requests that wait for an event.",
              tl_followers_waiting(r->api->followers));
    write_requests(r->api->gauges, to);
    if (fclose(to) != 0)
        tl_mem_out();
    tl_api_send(r, 200, tl_op_metrics.media, text, len);
}
