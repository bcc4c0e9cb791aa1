/* Lists other owners' reports about a consumer, and confirms or rejects one. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "reporting/waiting_reports.h"
#include "result/emit.h"

#include "tl/consumer.h"

/* ---- the list ---- */

static const struct tl_column columns[] = {TL_COLUMN("case", "case", CASE, .rank = 1),
                                           TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
                                           TL_COLUMN("customer", "customer", TEXT, .rank = 5),
                                           TL_COLUMN("debtor", "debtor", NUMBER, .rank = 6),
                                           TL_COLUMN("report", "report", NUMBER, .rank = 3),
                                           TL_COLUMN("fact", "fact", WORD, .in = TL_IN_DATA),
                                           TL_COLUMN("says", "says", TEXT, .rank = 2),
                                           TL_COLUMN("since", "since", DATE, .rank = 4),
                                           TL_COLUMN_END};
const struct tl_shape tl_consumer_waiting_shape = {
    "person.waiting",
    "Reports that wait for an answer",
    {{.list = true, .empty = "No report waits for your answer.", .columns = columns}}};

static void add_row(void *rows, const struct tl_waiting_report *one)
{
    static const char *const keys[] = {"number", "customer", "case"};
    struct tl_json *row = tl_json_object();
    char text[TL_WAITING_TEXT];

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        if (one->cell[i].kind == TL_CELL_TEXT)
            tl_json_set(row, keys[i], tl_json_text(one->cell[i].bytes));
    TL_SET(row, TL_INT("debtor", one->debtor), TL_INT("report", one->report->number),
           TL_STR("fact", tl_waiting_fact(one->report)),
           TL_STR("says", tl_waiting_text(text, one->report)),
           TL_STR("since", TL_DATE(one->report->since_on)));
    tl_json_add(rows, row);
}

enum tl_status tl_consumer_waiting(struct tl_workspace *ws, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_json *rows;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    tl_waiting_reports_each(book, NULL, &(struct tl_waiting_visitor){add_row, rows});
    status = tl_db_status(book->db, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_consumer_waiting_shape, &rows, why);
    tl_json_free(rows);
    return tl_why_wrap(why, status, "cannot list the reports that wait");
}

/* ---- an answer ---- */

/* Returns how many reports the request can mean, and gives the last of them. */
static size_t find(const struct tl_case *c, const struct tl_consumer_answer_request *request,
                   struct tl_body_report_answer *body, struct tl_waiting *report)
{
    const bool any_debtor = request->report == 0 && request->who.debtor == 0;
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    size_t count = 0;

    tl_facets_read(facets, c->facets);
    for (uint8_t i = 0; i < tl_facets_debtors(facets); i++) {
        const struct tl_debtor_facts *facts = &facets->debtor[i];

        for (uint32_t k = 0; k < facts->d.waiting.count; k++) {
            if ((!any_debtor && i != request->who.debtor) ||
                (request->report != 0 && facts->waiting[k].number != request->report))
                continue;
            *report = facts->waiting[k];
            *body = (struct tl_body_report_answer){i, report->number, request->confirmed};
            count++;
        }
    }
    tl_mem_free(facets);
    return count;
}

static void plan(struct tl_action_session *a, const struct tl_consumer_answer_request *request,
                 struct tl_act_step step)
{
    struct tl_body_report_answer body;
    struct tl_waiting report;
    char text[TL_WAITING_TEXT];
    const size_t count = find(&a->debt[0].c, request, &body, &report);

    if (count == 0 && request->report != 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "report",
                    "report %u does not wait on '%s': it was answered, changed or withdrawn",
                    (unsigned)request->report, tl_act_target_name(a));
    else if (count == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, NULL, "no report waits for an answer on '%s'",
                    tl_act_target_name(a));
    else if (count > 1)
        tl_act_fail(a, TL_ERR_USAGE, "report", "%zu reports wait on '%s': say which you mean",
                    count, tl_act_target_name(a));
    if (count != 1)
        return;
    tl_inform(tl_workspace_listener(a->ws), NULL, "the report says: %s",
              tl_waiting_text(text, &report));
    tl_act_add(a, step, &body);
}

enum tl_status tl_consumer_answer(struct tl_workspace *ws,
                                  const struct tl_consumer_answer_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = {.type = TL_ENTRY_REPORT_ANSWERED,
                                     .what =
                                         request->confirmed ? "confirm report" : "reject report"};
    struct tl_action_session a;

    tl_act_begin(&a, ws, &request->who.target, TL_TARGET_INVOICE, why);
    tl_act_name(&a, request->confirmed ? "confirm" : "reject", request->report);
    if (a.status == TL_OK && tl_act_has_ref(&a, 0, step.type, a.ref))
        tl_act_add(&a, step, NULL);
    else if (a.status == TL_OK)
        plan(&a, request, step);
    return tl_act_end(&a, sink);
}
