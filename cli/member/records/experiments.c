/* Stores each experiment as a JSON object, and finds a debt's arm. */
#include "experiments.h"

#include "base/mem.h"
#include "base/today.h"

#include "tl/experiment.h"

/* ---- rows ---- */

struct field {
    const char *key; /* stored */
    size_t at;
    size_t text; /* its capacity; 0: it is an int64_t */
};
#define AT(MEMBER)   offsetof(struct tl_experiment_row, MEMBER)
#define ROOM(MEMBER) sizeof((struct tl_experiment_row *)NULL)->MEMBER
static const struct field fields[] = {{"varies", AT(varies), 0},
                                      {"share", AT(share), 0},
                                      {"size", AT(size), 0},
                                      {"started_s", AT(started_s), 0},
                                      {"started_on", AT(started_on), 0},
                                      {"first_leaf", AT(first_leaf), 0},
                                      {"leaf", AT(leaf), 0},
                                      {"counted_on", AT(counted_on), 0},
                                      {"gain_bp", AT(gain_bp), 0},
                                      {"low_bp", AT(low_bp), 0},
                                      {"high_bp", AT(high_bp), 0},
                                      {"customers_0", AT(arm[0].customers), 0},
                                      {"customers_1", AT(arm[1].customers), 0},
                                      {"reminded_0", AT(arm[0].reminded), 0},
                                      {"reminded_1", AT(arm[1].reminded), 0},
                                      {"called_0", AT(arm[0].called), 0},
                                      {"called_1", AT(arm[1].called), 0},
                                      {"demands_0", AT(arm[0].demands), 0},
                                      {"demands_1", AT(arm[1].demands), 0},
                                      {"complaints_0", AT(arm[0].complaints), 0},
                                      {"complaints_1", AT(arm[1].complaints), 0},
                                      {"opt_outs_0", AT(arm[0].opt_outs), 0},
                                      {"opt_outs_1", AT(arm[1].opt_outs), 0},
                                      {"paid_bp_0", AT(arm[0].paid_bp), 0},
                                      {"paid_bp_1", AT(arm[1].paid_bp), 0},
                                      {"reference", AT(reference), ROOM(reference)},
                                      {"population", AT(population), ROOM(population)},
                                      {"block", AT(block), ROOM(block)},
                                      {"subject", AT(subject), ROOM(subject)},
                                      {"asked", AT(asked), ROOM(asked)},
                                      {"usual", AT(usual), ROOM(usual)},
                                      {"trial", AT(trial), ROOM(trial)},
                                      {"context", AT(context), ROOM(context)},
                                      {"schedule", AT(schedule), ROOM(schedule)},
                                      {"outcome", AT(outcome), ROOM(outcome)},
                                      {"change", AT(change), ROOM(change)},
                                      {"text", AT(text), ROOM(text)}};
#define FIELDS TL_COUNT(fields)

static char *body_of(const struct tl_experiment_row *row)
{
    struct tl_json *body = tl_json_object();
    char *text;

    for (const struct field *f = fields; f < fields + FIELDS; f++) {
        const char *at = (const char *)row + f->at;
        int64_t number;

        if (f->text > 0) {
            tl_json_set_str(body, f->key, at);
        } else {
            memcpy(&number, at, sizeof number);
            tl_json_set_int(body, f->key, number);
        }
    }
    text = tl_json_dump(body);
    tl_json_free(body);
    return text;
}

/* The first row of a query for id, state and body; or NULL. */
static struct tl_experiment_row *row_where(struct tl_records *records, const char *sql,
                                           int64_t value)
{
    struct tl_experiment_row *found = NULL;

    TL_FIRST_ROW (row, records->db, sql, TL_VALUES(value)) {
        struct tl_json *body = tl_json_try(row->cell[2].bytes);

        if (body == NULL || (uint64_t)row->cell[1].number > TL_EXPERIMENT_ADOPTED) {
            tl_db_fail(records->db, TL_ERR_ENCODING,
                       "an experiment in the member's records is damaged");
            tl_json_free(body);
            return NULL;
        }
        found = tl_mem_new(1, sizeof *found);
        found->id = row->cell[0].number;
        found->state = row->cell[1].number;
        for (const struct field *f = fields; f < fields + FIELDS; f++) {
            char *at = (char *)found + f->at;
            const int64_t number = tl_json_get_int(body, f->key);

            if (f->text > 0)
                TL_FORMAT_INTO(at, f->text, "%s", tl_json_get_str(body, f->key));
            else
                memcpy(at, &number, sizeof number);
        }
        tl_json_free(body);
    }
    return found;
}

#define SELECT "SELECT id, state, body FROM experiment WHERE "

struct tl_experiment_row *tl_experiment_numbered(struct tl_records *records, int64_t id)
{
    return row_where(records, SELECT "id = ?", id);
}

struct tl_experiment_row *tl_experiment_before(struct tl_records *records, int64_t id)
{
    return row_where(records, SELECT "id < CAST(? AS BIGINT) ORDER BY id DESC LIMIT 1", id);
}

struct tl_experiment_row *tl_experiment_in_force(struct tl_records *records)
{
    struct tl_experiment_row *row = row_where(records, SELECT "state = ?", TL_EXPERIMENT_RUNNING);

    if (row == NULL || tl_today() <= tl_experiment_ends_on(row))
        return row;
    tl_mem_free(row);
    return NULL;
}

bool tl_experiment_add(struct tl_records *records, struct tl_experiment_row *row)
{
    char *body;

    if (tl_db_number(records->db, "SELECT 1 FROM experiment WHERE state <= ?",
                     TL_VALUES(TL_EXPERIMENT_RUNNING), 0) != 0)
        return false;
    row->id = tl_db_number(records->db, "SELECT max(id) FROM experiment", NULL, 0, 0) + 1;
    body = body_of(row);
    tl_db_put(records->db, "INSERT INTO experiment VALUES (?, ?, ?)",
              TL_VALUES(row->id, row->state, body));
    tl_mem_free(body);
    return true;
}

bool tl_experiment_save(struct tl_records *records, const struct tl_experiment_row *row,
                        enum tl_experiment_stage from)
{
    char *body = body_of(row);
    const int64_t changed = tl_db_run(
        records->db, "UPDATE experiment SET state = ?, body = ? WHERE id = ? AND state = ?",
        TL_VALUES(row->state, body, row->id, from));

    tl_mem_free(body);
    return changed == 1;
}

void tl_experiment_drop(struct tl_records *records, int64_t id)
{
    const struct tl_cell cells[] = {tl_cell_int(id), tl_cell_int(TL_EXPERIMENT_STARTING)};

    if (tl_db_run(records->db, "DELETE FROM experiment WHERE id = ? AND state = ?", cells, 2) == 1)
        tl_db_put(records->db, "DELETE FROM experiment_debt WHERE experiment = ?", cells, 1);
}

/* ---- arms ---- */

/* From a list such as "5, 15"; 0 at its end. */
static long day_take(const char **days)
{
    char *rest;
    const long day = strtol(*days, &rest, 10);

    *days = rest + strspn(rest, ", ");
    return day;
}

int32_t tl_experiment_due_after(const struct tl_experiment_row *row)
{
    const char *usual_days = row->usual;
    const char *trial_days = row->trial;
    long usual;
    long trial;

    do {
        usual = day_take(&usual_days);
        trial = day_take(&trial_days);
    } while (usual == trial && usual != 0);
    return tl_today() - (int32_t)(usual == 0 || (trial != 0 && trial < usual) ? trial : usual);
}

struct tl_customer_id tl_experiment_customer(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_customer_id own = tl_customer_id_of_case(records, id);
    const struct tl_customer_care care = tl_customer_care(records, &own);

    return care.parent.text[0] != '\0' ? care.parent : own;
}

static void take_enrolled(struct tl_enrolled *enrolled, const struct tl_db_row *row)
{
    enrolled->found = true;
    enrolled->arm = row->cell[0].number == TL_ARM_TRIAL ? TL_ARM_TRIAL : TL_ARM_USUAL;
    tl_cell_copy(enrolled->subject, sizeof enrolled->subject, &row->cell[1]);
}

#define ENROLLED "SELECT arm, subject FROM experiment_debt WHERE experiment = ? AND "

struct tl_enrolled tl_experiment_enrolled(struct tl_records *records, int64_t experiment,
                                          const struct tl_id *id)
{
    struct tl_cell cells[] = {tl_cell_int(experiment), tl_cell_text(TL_ID_TEXT(id))};
    struct tl_enrolled enrolled = {.found = false};
    struct tl_customer_id customer;

    TL_FIRST_ROW (row, records->db, ENROLLED "case_id = ?", cells, 2)
        take_enrolled(&enrolled, row);
    if (enrolled.found)
        return enrolled;
    customer = tl_experiment_customer(records, id);
    cells[1] = tl_cell_text(customer.text);
    if (customer.text[0] != '\0')
        TL_FEW_ROWS (row, records->db, ENROLLED "customer = ? LIMIT 1", cells, 2)
            take_enrolled(&enrolled, row);
    return enrolled;
}

bool tl_experiment_tries(struct tl_records *records, const struct tl_experiment_row *row,
                         const struct tl_id *id)
{
    return row != NULL && tl_experiment_enrolled(records, row->id, id).arm == TL_ARM_TRIAL;
}

static struct tl_call_effect effect_of(const struct tl_experiment_row *row)
{
    const bool trial_calls = row->trial[0] != '\0';
    const struct tl_arm_figures *with = &row->arm[trial_calls ? TL_ARM_TRIAL : TL_ARM_USUAL];
    const struct tl_arm_figures *without = &row->arm[trial_calls ? TL_ARM_USUAL : TL_ARM_TRIAL];
    struct tl_call_effect effect = {.gain_bp = trial_calls ? row->gain_bp : -row->gain_bp,
                                    .low_bp = trial_calls ? row->low_bp : -row->high_bp,
                                    .high_bp = trial_calls ? row->high_bp : -row->low_bp};

    effect.measured =
        effect.low_bp > 0 && with->called * without->customers > without->called * with->customers;
    return effect;
}

struct tl_call_effect tl_experiment_call_effect(struct tl_records *records)
{
    struct tl_call_effect effect = {.measured = false};
    struct tl_experiment_row *row;

    for (int64_t id = INT32_MAX; (row = tl_experiment_before(records, id)) != NULL;) {
        const bool fits = row->varies == TL_VARIES_CALLS && row->state >= TL_EXPERIMENT_DECIDED;

        if (fits)
            effect = effect_of(row);
        id = fits ? 0 : row->id;
        tl_mem_free(row);
    }
    return effect;
}
