/* Counts what each arm's customers paid, how they were contacted, and who complained or opted out.
 */
#include "private.h"

#include "messages/journal.h"

/* ---- payments ---- */

struct figure_measure {
    struct tl_casebook *book;
    const struct tl_experiment_row *row;
    struct tl_arm_sums *sums;
    char subject[TL_HASH_TEXT];
    size_t arm;
    int64_t currency;
    double owed; /* in that currency */
    double paid;
    double shares; /* of the customer's other currencies */
    double currencies;
};

#define OF_CASE  "(SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM "
#define IN_LISTS OF_CASE "posting WHERE case_id = ? AND kind = 'unexplained' AND leaf >= ? AND day"

/* A reversal has the day of its payment, so it counts whenever it came.  Where only lists show
 * money, a later list that shows more owed is such a reversal. */
static int64_t paid_on(const struct figure_measure *m, const struct tl_cell *case_id)
{
    const struct tl_cell cells[] = {*case_id, tl_cell_int(m->row->first_leaf),
                                    tl_cell_int(tl_experiment_ends_on(m->row))};
    struct tl_db *db = m->book->db;
    const int64_t paid = tl_db_number(
        db, "SELECT " OF_CASE "payment WHERE case_id = ? AND leaf >= ? AND paid_day <= ?)", cells,
        3, 0);
    const int64_t listed = tl_db_number(db, "SELECT " IN_LISTS " <= ?)", cells, 3, 0);
    const int64_t later =
        listed < 0 ? tl_db_number(db, "SELECT " IN_LISTS " > ?)", cells, 3, 0) : 0;

    return paid - listed - (later > 0 ? later : 0);
}

static void currency_end(struct figure_measure *m)
{
    if (m->owed > 0) {
        m->shares += m->paid / m->owed;
        m->currencies += 1;
    }
    m->owed = m->paid = 0;
}

/* No rate of exchange is known, so each of a customer's currencies counts alike. */
static void customer_end(struct figure_measure *m)
{
    currency_end(m);
    if (m->currencies > 0)
        tl_arm_sums_add(&m->sums[m->arm], m->shares / m->currencies);
    m->shares = m->currencies = 0;
}

void tl_arms_measure(struct tl_records *records, struct tl_casebook *book,
                     const struct tl_experiment_row *row, struct tl_arm_sums sums[TL_ARMS])
{
    struct figure_measure m = {.book = book, .row = row, .sums = sums};

    TL_EACH_ROW (found, records->db,
                 "SELECT subject, arm, currency, case_id, owed_minor FROM experiment_debt WHERE"
                 " experiment = ? ORDER BY subject, currency",
                 TL_VALUES(row->id)) {
        const int64_t owed = tl_row_int(found, "owed_minor");
        const int64_t paid = paid_on(&m, tl_row_cell(found, "case_id"));

        if (!tl_bytes_eq(tl_row_bytes(found, "subject"), tl_bytes_str(m.subject)))
            customer_end(&m);
        else if (tl_row_int(found, "currency") != m.currency)
            currency_end(&m);
        TL_ROW_COPY(m.subject, found, "subject");
        m.arm = tl_row_int(found, "arm") == TL_ARM_TRIAL ? TL_ARM_TRIAL : TL_ARM_USUAL;
        m.currency = tl_row_int(found, "currency");
        m.owed += (double)owed;
        m.paid += (double)(paid < 0 ? 0 : paid > owed ? owed : paid);
    }
    customer_end(&m);
}

/* ---- contacts ---- */

struct figure_counter {
    struct tl_records *records;
    int64_t experiment;
    struct tl_json *seen; /* subjects */
    int64_t count[TL_ARMS];
};

/* The customers of the cases that a query with two values gives. */
static struct figure_counter customers_of(struct tl_records *records, int64_t experiment,
                                          struct tl_db *db, const char *sql,
                                          const struct tl_cell cells[2])
{
    struct figure_counter c = {
        .records = records, .experiment = experiment, .seen = tl_json_object()};

    TL_EACH_ROW (row, db, sql, cells, 2) {
        struct tl_enrolled enrolled;
        struct tl_id id;

        if (!tl_cell_to_case(&id, &row->cell[0]))
            continue;
        enrolled = tl_experiment_enrolled(c.records, c.experiment, &id);
        if (enrolled.found && tl_json_get(c.seen, enrolled.subject) == NULL) {
            tl_json_set_int(c.seen, enrolled.subject, 1);
            c.count[enrolled.arm]++;
        }
    }
    tl_json_free(c.seen);
    c.seen = NULL;
    return c;
}

#define CONTACTED "SELECT case_id FROM contact WHERE leaf >= ? AND day <= ? AND "

void tl_arms_count_contacts(struct tl_records *records, struct tl_casebook *book,
                            struct tl_experiment_row *row)
{
    const int32_t ends_on = tl_experiment_ends_on(row);
    const struct tl_cell since[] = {tl_cell_int(row->started_on),
                                    tl_cell_int(ends_on + TL_VERDICT_WAIT_DAYS)};
    struct figure_counter reminded = {.count = {0}};
    struct figure_counter complaints = {.count = {0}};
    const struct tl_cell during[] = {tl_cell_int(row->leaf), tl_cell_int(ends_on)};
    const struct figure_counter called =
        customers_of(records, row->id, book->db,
                     CONTACTED "kind = 'attempt' AND channel IN ('call', 'voice')", during);
    const struct figure_counter demands = customers_of(
        records, row->id, book->db,
        CONTACTED "(kind = 'demand letter' OR (kind = 'notice' AND about = 'demand'))", during);
    struct figure_counter opt_outs;

    reminded =
        customers_of(records, row->id, records->db,
                     "SELECT DISTINCT case_id FROM message WHERE day >= ? AND day <= ? AND step IN"
                     " ('reminder', 'predue_reminder') AND" TL_COUNTS,
                     (const struct tl_cell[]){since[0], tl_cell_int(ends_on)});
    complaints = customers_of(records, row->id, records->db,
                              "SELECT case_id FROM complaint WHERE source <> 'privacy' AND "
                              "received_day >= ? AND received_day <= ?",
                              since);
    opt_outs = customers_of(
        records, row->id, book->db,
        "SELECT case_id FROM leaf WHERE leaf >= ? AND date <= ? AND void = 0"
        " AND type IN ('OPT_OUT', 'CEASE_COMMUNICATION', 'CONSENT_REVOKE')",
        (const struct tl_cell[]){tl_cell_int(row->leaf),
                                 tl_cell_text(TL_DATE(ends_on + TL_VERDICT_WAIT_DAYS))});
    for (size_t arm = 0; arm < TL_ARMS; arm++) {
        row->arm[arm].reminded = reminded.count[arm];
        row->arm[arm].called = called.count[arm];
        row->arm[arm].demands = demands.count[arm];
        row->arm[arm].complaints = complaints.count[arm];
        row->arm[arm].opt_outs = opt_outs.count[arm];
    }
}
