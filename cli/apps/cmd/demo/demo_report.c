/* What the contract did, read from the cases. */
#include "demo.h"

#include "base/among.h"
#include "base/mem.h"
#include "call/out.h"
#include "call/say.h"
#include "import/scan.h"
#include "workspace/inside.h"

/* The last recorded batch of the fines log took penalties up to 2012-05-30; a
 * hand-off after a later one is nothing the records could confirm. */
#define LAST_PENALTY "2012-05-30"

struct demo_report_lookup {
    struct tl_demo_report *report;
    char (*recorded)[33]; /* cases with a recorded hand-off, sorted */
    size_t count;
};

static bool is_handoff(const struct tl_batch *batch, size_t index)
{
    struct tl_entry entry;
    union tl_body body;

    return batch->item[index].type == TL_ENTRY_RECORD &&
           tl_entry_decode(&entry, &body, NULL, tl_batch_entry(batch, index)) == TL_OK &&
           tl_bytes_eq(body.record.act, tl_bytes_str("handoff"));
}

static void recorded_gather(struct demo_report_lookup *looking, const struct tl_batch *batch)
{
    size_t cap = 0;

    for (size_t i = 0; i < batch->count; i++) {
        if (!is_handoff(batch, i))
            continue;
        TL_MAKE_ROOM(looking->recorded, looking->count, cap);
        tl_hex(looking->recorded[looking->count++],
               tl_bytes(batch->item[i].case_id.b, TL_ID_BYTES));
    }
    TL_SORT(looking->recorded, looking->count, tl_chars_order);
}

/* Adds a case to the line of its stage or holder. */
static void tally_line(struct tl_json **lines, const struct tl_json *row, const char *key)
{
    const char *name = tl_json_get_str(row, key);
    struct tl_json *fresh = tl_json_array();
    bool found = false;

    for (size_t i = 0; i < tl_json_count(*lines); i++) {
        const struct tl_json *old = tl_json_at(*lines, i);
        bool hit = strcmp(tl_json_get_str(old, "name"), name) == 0;

        tl_json_add(fresh, TL_OBJECT(TL_STR("name", tl_json_get_str(old, "name")),
                                     TL_INT("cases", tl_json_get_int(old, "cases") + (hit ? 1 : 0)),
                                     TL_INT("owed_minor",
                                            tl_json_get_int(old, "owed_minor") +
                                                (hit ? tl_json_get_int(row, "owed_minor") : 0))));
        found = found || hit;
    }
    if (!found)
        tl_json_add(fresh, TL_OBJECT(TL_STR("name", name), TL_INT("cases", 1),
                                     TL_INT("owed_minor", tl_json_get_int(row, "owed_minor"))));
    tl_json_free(*lines);
    *lines = fresh;
}

static void see_penalty(struct tl_demo_report *report, const struct tl_json *row)
{
    int32_t penalty;
    int32_t notified;

    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(row, "penalty_on")), &penalty))
        return;
    report->penalties++;
    if (tl_date_parse(tl_bytes_str(tl_json_get_str(row, "notified_on")), &notified) &&
        penalty - notified == 60)
        report->penalties_on_day_60++;
}

static void see_matrix(struct demo_report_lookup *looking, const struct tl_json *row, bool placed)
{
    struct tl_demo_matrix *m = &looking->report->matrix;
    const char *penalty = tl_json_get_str(row, "penalty_on");
    char id[33] = "";
    bool recorded;

    TL_COPY(id, tl_json_get_str(row, "case"));
    recorded = TL_FIND(looking->recorded, looking->count, tl_chars_order, id) != NULL;
    /* Dates written year first compare like texts. */
    placed = placed && penalty[0] != '\0' && strcmp(penalty, LAST_PENALTY) <= 0;
    m->tp += placed && recorded ? 1 : 0;
    m->fp += placed && !recorded ? 1 : 0;
    m->fn += !placed && recorded ? 1 : 0;
    m->tn += !placed && !recorded ? 1 : 0;
}

static void see_stage(struct tl_demo_report *report, const struct tl_json *row)
{
    struct tl_id id;
    uint8_t stage;

    if (tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(row, "case")) &&
        tl_name_find(&tl_stage_names, tl_bytes_str(tl_json_get_str(row, "stage")), &stage))
        tl_demo_walk_add(&report->walk, &id, stage);
}

static void see_currency(struct tl_demo_report *report, const struct tl_json *row)
{
    int64_t currency = tl_json_get_int(row, "currency");

    if (report->cases == 0) {
        report->currency = currency;
    } else if (report->currency != currency && report->currency != 0) {
        report->currency = 0;
        tl_warning("the cases are in several currencies; the demo adds up their minor units "
                   "without converting them");
    }
}

static void see(void *context, struct tl_json *row)
{
    struct demo_report_lookup *looking = context;
    struct tl_demo_report *report = looking->report;
    bool placed = strcmp(tl_json_get_str(row, "placement"), "placed") == 0;
    const char *reporting = tl_json_get_str(row, "reporting");
    bool charged_off = false;

    see_currency(report, row);
    report->cases++;
    tally_line(&report->stages, row, "stage");
    tally_line(&report->holders, row, "holder");
    see_stage(report, row);
    see_penalty(report, row);
    see_matrix(looking, row, placed);
    (void)tl_json_truth(tl_json_get(row, "charged_off"), &charged_off);
    report->offered += tl_json_get_int(row, "placements");
    report->recalled += tl_json_get_int(row, "recalls");
    report->standing += placed ? 1 : 0;
    report->eligible += strcmp(reporting, "none") != 0 ? 1 : 0;
    report->furnished += strcmp(reporting, "furnished") == 0 ? 1 : 0;
    report->charged_off += charged_off ? 1 : 0;
    report->violations += tl_json_get_int(row, "violations");
    report->denials += tl_json_get_int(row, "denials");
    report->blocked +=
        (int64_t)tl_json_count(tl_json_get(tl_json_at(tl_json_get(row, "facets"), 0), "held"));
    report->paid_minor += tl_json_get_int(row, "paid_minor");
    report->owed_minor += tl_json_get_int(row, "owed_minor");
    if (placed && report->receipt_leaf < 0)
        report->receipt_leaf = tl_json_get_int(row, "placed_leaf");
    tl_json_free(row);
}

/* Stages as a case walks them, those nobody is in any more too. */
static struct tl_json *stages_in_order(const struct tl_demo_report *report)
{
    struct tl_json *sorted = tl_json_array();

    for (uint32_t stage = 0; stage <= UINT8_MAX; stage++) {
        const char *name = tl_name_of(&tl_stage_names, (uint8_t)stage);
        struct tl_json *line = tl_json_object();
        const struct tl_json *now;

        if (name == NULL || report->walk.cases[stage] == 0) {
            tl_json_free(line);
            continue;
        }
        now = tl_json_find(report->stages, "name", name);
        TL_SET(line, TL_STR("name", name), TL_INT("walked", report->walk.cases[stage]),
               TL_INT("cases", tl_json_get_int(now, "cases")),
               TL_INT("owed_minor", tl_json_get_int(now, "owed_minor")));
        tl_json_add(sorted, line);
    }
    return sorted;
}

enum tl_status tl_demo_look(struct tl_demo_report *report, struct tl_workspace *ws,
                            const struct tl_batch *batch, struct tl_why *why)
{
    struct demo_report_lookup looking = {report, NULL, 0};
    struct tl_scan_query filter;
    struct tl_json *ordered;
    enum tl_status status;

    *report = (struct tl_demo_report){
        .stages = tl_json_array(), .holders = tl_json_array(), .receipt_leaf = -1};
    recorded_gather(&looking, batch);
    tl_scan_any(&filter);
    status = tl_scan_cases(ws->client, &filter, see, &looking, why);
    if (status == TL_OK)
        status = tl_demo_walk(report, ws->client, why);
    report->has_matrix = looking.count > 0;
    ordered = stages_in_order(report);
    tl_json_free(report->stages);
    report->stages = ordered;
    tl_mem_free(looking.recorded);
    return status;
}

void tl_demo_report_free(struct tl_demo_report *report)
{
    tl_json_free(report->stages);
    tl_json_free(report->holders);
    tl_mem_free(report->walk.been);
    tl_decision_counts_free(&report->findings);
    *report = (struct tl_demo_report){0};
}

static void print_matrix(const struct tl_demo_matrix *m)
{
    (void)printf(
        "\nplacements, compared with those in the source data (penalties up to " LAST_PENALTY ")\n"
        "                  recorded   not recorded\n"
        "  placed          %8" PRId64 "   %12" PRId64 "\n"
        "  not placed      %8" PRId64 "   %12" PRId64 "\n",
        m->tp, m->fp, m->fn, m->tn);
}

/* Why, and how often. */
static void print_findings(const struct tl_demo_report *report)
{
    struct tl_json *rows = tl_json_array();

    tl_decision_counts_rows(&report->findings, rows);
    TL_EACH_ITEM (row, rows)
        (void)printf("  %8" PRId64 "  %s of %s: %s\n", tl_json_get_int(row, "count"),
                     tl_json_get_str(row, "type"), tl_json_get_str(row, "about"),
                     tl_json_get_str(row, "why"));
    tl_json_free(rows);
}
static void print_lines(const struct tl_column *columns, const struct tl_json *lines,
                        int64_t currency)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (line, lines) {
        struct tl_json *row = tl_json_keep(line);

        tl_json_set_int(row, "currency", currency);
        tl_json_add(rows, row);
    }
    tl_out_rows(&(struct tl_out){.format = TL_OUT_TABLE}, columns, rows);
}

void tl_demo_print(const struct tl_demo_report *report)
{
    static const struct tl_column stages[] = {
        TL_COLUMN("name", "stage", TEXT), TL_COLUMN("walked", "ever reached", NUMBER),
        TL_COLUMN("cases", "now", NUMBER), TL_COLUMN("owed_minor", "owed", MONEY), TL_COLUMN_END};
    static const struct tl_column holders[] = {
        TL_COLUMN("name", "in custody of", MEMBER), TL_COLUMN("cases", "cases", NUMBER),
        TL_COLUMN("owed_minor", "owed", MONEY), TL_COLUMN_END};

    print_lines(stages, report->stages, report->currency);
    (void)putchar('\n');
    print_lines(holders, report->holders, report->currency);
    (void)printf("\npenalties and fees     %8" PRId64 " cases", report->penalties);
    if (report->has_matrix)
        (void)printf(", %" PRId64 " of them exactly 60 days after notification",
                     report->penalties_on_day_60);
    (void)putchar('\n');
    if (!report->has_matrix)
        tl_demo_steps_print(report);
    (void)printf("placements offered     %8" PRId64 ", recalled %" PRId64 ", active %" PRId64 "\n"
                 "eligible to furnish    %8" PRId64 " cases, furnished %" PRId64 "\n"
                 "charged off            %8" PRId64 " cases, reactivated %" PRId64 "\n"
                 "violations found       %8" PRId64 ", acts denied %" PRId64
                 ", steps blocked %" PRId64 "\n",
                 report->offered, report->recalled, report->standing, report->eligible,
                 report->furnished, report->charged_off, report->walk.cases[TL_STAGE_REACTIVATED],
                 report->violations, report->denials, report->blocked);
    print_findings(report);
    if (report->has_matrix)
        print_matrix(&report->matrix);
}
