/* Finds the letters to print, and the customers whose messages did not go out. */
#include "tasks.h"

#include "base/money_text.h"
#include "messages/journal.h"
#include "pipeline/reasons.h"
#include "pipeline/ways.h"
#include "pipeline/work_words.h"
#include "workspace/payer_figures.h"

#include "tl/messages.h"

#define REASONS_MAX   64
#define CUSTOMERS_MAX 8u   /* rows for one reason */
#define DEBTS_MAX     2000 /* that are looked at for those rows */
#define COLLECTS      (TL_CAN_PERSONAL | TL_CAN_COLLECT)

/* Counts the debt in its customer's row of `customers`: {case, number, debts}.  Without the node
 * there is no survey, and each debt then stands for a customer. */
static void add_debt(const struct tl_tasks *t, struct tl_json *customers, const char *case_id)
{
    struct tl_json *row = TL_OBJECT(TL_STR("case", case_id));
    TL_EMPTY_TEXT(key);

    tl_text_set(&key, "%s", case_id);
    if (t->survey != NULL)
        TL_FIRST_ROW (
            found, t->ws->book.db,
            "SELECT c.currency, c.owner, n.number, n.customer FROM case_now c CROSS JOIN name n "
            "WHERE c.case_id = ? AND n.case_id = c.case_id AND n.customer IS NOT NULL",
            TL_VALUES(case_id)) {
            tl_json_set_filled(row, "number", tl_cell_chars(tl_row_cell(found, "number")));
            tl_text_set(&key, "%" PRId64 " %s %s", tl_row_int(found, "currency"),
                        tl_cell_chars(tl_row_cell(found, "owner")),
                        tl_cell_chars(tl_row_cell(found, "customer")));
        }
    if (tl_json_get(customers, key) != NULL) {
        tl_json_free(row);
        row = tl_json_keep(tl_json_get(customers, key));
    }
    tl_json_raise(row, "debts", 1);
    tl_json_set(customers, key, row);
}

/* The amount is what the customer's page says is owed. */
static void add_named(struct tl_tasks *t, struct tl_task task, const struct tl_json *customer,
                      const char *what)
{
    struct tl_positions positions = {.records = t->records, .book = &t->ws->book};
    struct tl_payer_figures figures = {0};
    struct tl_id id;

    task.case_id = tl_json_get_str(customer, "case");
    task.number =
        tl_json_get_int(customer, "debts") == 1 ? tl_json_get_chars(customer, "number") : NULL;
    if (t->survey != NULL && tl_unhex(id.b, TL_ID_BYTES, task.case_id))
        figures = tl_figures(&positions, &id);
    tl_positions_free(&positions);
    if (figures.owed_minor > 0)
        tl_task_add(t, &task, "owes %s, and %s",
                    TL_MONEY(figures.owed_minor, figures.currency, TL_MONEY_FULL), what);
    else
        tl_task_add(t, &task, "%s", what);
}

/* ---- letters ---- */

/* One row for a batch, which names the customer if it has one letter. */
static void add_batch(struct tl_tasks *t, const struct tl_json *batch)
{
    const int64_t letters = tl_json_get_int(batch, "letters");
    const int64_t outdated = tl_json_get_int(batch, "outdated");
    struct tl_json *customers = tl_json_object();
    TL_TEXT(page, "/sending/letters/%s", tl_json_get_str(batch, "batch"));
    TL_TEXT(pull, "%" PRId64 " %s outdated, and must be taken out first.", outdated,
            outdated == 1 ? "letter is" : "letters are");
    const struct tl_task task = {
        "letters", page, "Print", COLLECTS, outdated > 0 ? pull : NULL, .mark = letters + outdated};

    if (letters == 1)
        TL_FEW_ROWS (row, t->records->db,
                     "SELECT c.case_id FROM message m CROSS JOIN message_case c WHERE m.tracking = "
                     "? AND m.tracking <> '' AND m.state = '" TL_PRINTED
                     "' AND m.state <> m.recorded AND c.message = m.id",
                     TL_VALUES(tl_json_get_str(batch, "batch")))
            add_debt(t, customers, tl_cell_chars(tl_row_cell(row, "case_id")));
    if (tl_json_pair_first(customers).key != NULL)
        add_named(t, task, tl_json_pair_first(customers).value, "has a letter to print and mail");
    else
        tl_task_count(t, task, letters, "letter to print and mail", "letters to print and mail");
    tl_json_free(customers);
}

/* ---- messages that did not go out ---- */

#define WAITS                                                                                      \
    " FROM message_wait w WHERE lasting <> 0 AND (code <> ? OR NOT EXISTS (SELECT 1 FROM"          \
    " message_case c JOIN message m ON m.id = c.message WHERE c.case_id = w.case_id AND m.state "  \
    "<> m.recorded))"

static bool lacks_address(const char *reason)
{
    for (size_t kind = 0; kind < TL_ADDRESS_KINDS; kind++)
        if (tl_address_lacks[kind].of_first != NULL &&
            strstr(reason, tl_address_lacks[kind].of_first) != NULL)
            return true;
    return false;
}

/* Credit that covers a debt is only worth knowing. */
static void add_customer(struct tl_tasks *t, struct tl_task task, const struct tl_json *customer,
                         const char *reason)
{
    const bool covered = strstr(reason, TL_CREDIT_COVERS) != NULL;
    const bool address = !covered && lacks_address(reason);
    TL_TEXT(page, "/cases/%s%s", tl_json_get_str(customer, "case"), address ? "/address" : "");
    TL_TEXT(what, "did not get a message: %s", reason);

    task.page = page;
    task.button = address ? "Enter address" : "Open";
    task.news = covered;
    task.mark = tl_json_get_int(customer, "debts");
    add_named(t, task, customer, covered ? "gets no reminder of what its credit covers" : what);
}

static void add_customers(struct tl_tasks *t, struct tl_task task, const struct tl_db_row *wait)
{
    const char *reason = tl_cell_chars(tl_row_cell(wait, "reason"));
    struct tl_json *customers = tl_json_object();
    int64_t left = tl_row_int(wait, "debts");
    size_t shown = 0;

    TL_FEW_ROWS (row, t->records->db,
                 "SELECT DISTINCT case_id" WAITS " AND reason = ? AND code = ? ORDER BY 1 LIMIT ?",
                 TL_VALUES(tl_reasons[TL_DELAY_GONE_OUT].code, reason,
                           tl_cell_chars(tl_row_cell(wait, "code")), DEBTS_MAX))
        add_debt(t, customers, tl_cell_chars(tl_row_cell(row, "case_id")));
    TL_EACH_MEMBER (customer, customers)
        if (shown++ < CUSTOMERS_MAX) {
            add_customer(t, task, customer.value, reason);
            left -= tl_json_get_int(customer.value, "debts");
        }
    task.news = strstr(reason, TL_CREDIT_COVERS) != NULL;
    if (left > 0)
        tl_task_add(t, &task, "%" PRId64 " more %s no message: %s", left,
                    left == 1 ? "debt got" : "debts got", reason);
    tl_json_free(customers);
}

/* A message that no channel can take has a code for each.  What one setting mends has one row, and
 * so has an export that waits for its results. */
static void add_wait(struct tl_tasks *t, const struct tl_db_row *row)
{
    const char *codes = tl_cell_chars(tl_row_cell(row, "code"));
    const bool exported = strcmp(codes, tl_reasons[TL_DELAY_GONE_OUT].code) == 0;
    const int64_t debts = tl_row_int(row, "debts");
    struct tl_json *lifted = tl_json_object();
    struct tl_task task = {"not_sent", exported ? "/lists" : "/sending", "Resolve", COLLECTS,
                           .mark = debts};
    bool person = false;

    do {
        const struct tl_reason code = tl_reason_read(&codes);

        if (tl_reason_needs_person(&code) && tl_json_get(lifted, "remedy") == NULL)
            tl_cause_add_remedy(lifted, &code);
        person = person || tl_reason_needs_person(&code);
    } while (*codes != '\0');
    task.detail = tl_json_get_chars(lifted, "remedy");
    if (tl_json_get(lifted, "page") != NULL) {
        task.page = tl_json_get_str(lifted, "page");
        task.can = tl_task_page_needs(task.page);
    }
    if (person && (exported || tl_json_get(lifted, "page") != NULL))
        tl_task_add(t, &task, "%" PRId64 " %s no message: %s.", debts,
                    debts == 1 ? "debt got" : "debts got",
                    tl_cell_chars(tl_row_cell(row, "reason")));
    else if (person)
        add_customers(t, task, row);
    tl_json_free(lifted);
}

void tl_tasks_of_messages(struct tl_tasks *t)
{
    struct tl_json *sender = NULL;

    if (t->status == TL_OK)
        t->status = tl_send_state(t->ws, &sender, t->why);
    TL_EACH_ITEM (batch, tl_json_get(sender, "batches"))
        add_batch(t, batch);
    tl_json_free(sender);
    TL_FEW_ROWS (row, t->records->db,
                 "SELECT reason, code, count(DISTINCT case_id) AS debts" WAITS
                 " GROUP BY reason, code ORDER BY 3 DESC, 1 LIMIT ?",
                 TL_VALUES(tl_reasons[TL_DELAY_GONE_OUT].code, REASONS_MAX))
        add_wait(t, row);
}
