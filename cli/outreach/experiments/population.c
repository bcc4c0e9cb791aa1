/* Finds the debts that take part, joins those of one customer, and draws each customer's arm. */
#include "private.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/today.h"
#include "people/consumer_facts.h"
#include "reporting/table.h"

#define OPEN_AMONG(cases)                                                                          \
    " FROM " cases " c CROSS JOIN progress p LEFT JOIN name n ON n.case_id = c.case_id WHERE"      \
    " c.party <> 0 AND c.ended = 0 AND c.holder = p.member AND c.owed_minor > 0 AND (c.due_day IS" \
    " NULL OR c.due_day <= ?)"
#define OPEN_DEBTS OPEN_AMONG("case_now")
/* Enough for a suggestion, so that its page does not read past every paid or placed debt. */
#define LARGEST_OPEN_DEBTS                                                                         \
    OPEN_AMONG("(SELECT case_id, party, ended, holder, owed_minor, due_day FROM case_now WHERE"    \
               " party = 1 AND owed_minor > 0 ORDER BY owed_minor DESC LIMIT 5000)")

struct tl_enrolled_debt {
    struct tl_id case_id;
    struct tl_customer_id customer;
    struct tl_hash subject; /* its own, and once the debts are joined, its customer's */
    bool made_up;           /* the debt has no subject, so its id stands in */
    size_t first;           /* toward the debt that stands for the customer */
    int64_t currency;
    int64_t owed_minor;
};

/* Something that two debts of one customer share.  A collision only puts two customers together. */
struct key {
    uint64_t hash;
    size_t debt;
};

struct population_reader {
    struct tl_population *out;
    size_t cap;
    const struct tl_experiment_row *row;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_facets *facets;
    struct key *key;
    size_t keys;
    size_t keys_cap;
};

static void key_add(struct population_reader *r, struct tl_bytes bytes)
{
    TL_APPEND(r->key, r->keys, r->keys_cap,
              (struct key){tl_fnv(TL_FNV_START, bytes), r->out->debts});
}

/* Only the owner can move a debt to the trial's schedule. */
static bool can_vary(const struct tl_experiment_row *row, const struct tl_case *c, bool own)
{
    return !tl_experiment_is_of_schedule(row) ||
           (own && c->placement == TL_PLACEMENT_NONE && c->due_on != TL_DATE_NONE &&
            c->due_on > tl_experiment_due_after(row) &&
            tl_bytes_eq(c->policy_name, tl_bytes_str(row->subject)));
}

static void debt_add(struct population_reader *r, const struct tl_case *c, int64_t owed_minor)
{
    struct tl_population *out = r->out;
    struct tl_enrolled_debt debt = {.case_id = c->id,
                                    .customer = tl_experiment_customer(r->records, &c->id),
                                    .first = out->debts,
                                    .currency = c->currency,
                                    .owed_minor = owed_minor};
    struct tl_ties ties;

    debt.made_up = !tl_case_subject(c, &debt.subject);
    if (debt.made_up)
        tl_hash_domain(&debt.subject, "tallystick/lone-subject/v1", tl_bytes(c->id.b, TL_ID_BYTES));
    key_add(r, tl_bytes(debt.subject.b, TL_HASH_BYTES));
    tl_facets_read(r->facets, c->facets);
    ties = tl_ties_of(&r->facets->debtor[0]);
    for (uint32_t i = 0; i < ties.count; i++)
        key_add(r, tl_bytes(ties.key[i].b, TL_HASH_BYTES));
    if (debt.customer.text[0] != '\0')
        key_add(r, tl_bytes_str(debt.customer.text));
    TL_APPEND(out->debt, out->debts, r->cap, debt);
}

/* ---- customers ---- */

TL_ORDER(by_hash, struct key, TL_ASC(hash));
TL_ORDER(by_subject, struct tl_enrolled_debt, TL_ASC(subject));

static size_t root_of(struct tl_enrolled_debt *debt, size_t at)
{
    while (debt[at].first != at)
        at = debt[at].first = debt[debt[at].first].first;
    return at;
}

/* The smallest subject that is on the ledger stands for the customer. */
static void join(struct tl_enrolled_debt *debt, size_t one, size_t other)
{
    const size_t a = root_of(debt, one);
    const size_t b = root_of(debt, other);
    const bool keeps_a =
        debt[a].made_up != debt[b].made_up ? debt[b].made_up : by_subject(&debt[a], &debt[b]) <= 0;

    debt[keeps_a ? b : a].first = keeps_a ? a : b;
}

static void customers_find(struct population_reader *r)
{
    struct tl_population *out = r->out;
    struct tl_hash *subjects = tl_mem_new(out->debts, sizeof *subjects);

    TL_SORT(r->key, r->keys, by_hash);
    for (size_t i = 1; i < r->keys; i++)
        if (r->key[i - 1u].hash == r->key[i].hash)
            join(out->debt, r->key[i - 1u].debt, r->key[i].debt);
    for (size_t i = 0; i < out->debts; i++)
        subjects[i] = out->debt[root_of(out->debt, i)].subject;
    for (size_t i = 0; i < out->debts; i++)
        out->debt[i].subject = subjects[i];
    TL_SORT(out->debt, out->debts, by_subject);
    for (size_t i = 0; i < out->debts; i++)
        if (i == 0 || by_subject(&out->debt[i - 1u], &out->debt[i]) != 0)
            subjects[out->customers++] = out->debt[i].subject;
    tl_experiment_population(&out->hash, subjects, out->customers);
    tl_mem_free(subjects);
}

/* A debt whose call comes after the end would only blur what a call does. */
static int32_t last_due_day(const struct tl_experiment_row *row)
{
    const char *call = row->usual[0] != '\0' ? row->usual : row->trial;

    return tl_today() + TL_EXPERIMENT_DAYS -
           (row->varies == TL_VARIES_CALLS ? (int32_t)strtol(call, NULL, 10) : 0);
}

enum tl_status tl_population_read(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                  struct tl_population *out, struct tl_why *why)
{
    const struct tl_cell until = tl_cell_int(last_due_day(row));
    struct population_reader r = {.out = out, .row = row, .records = &ws->records};
    enum tl_status status = tl_workspace_book(ws, &r.book, why);

    *out = (struct tl_population){.debt = NULL};
    if (status != TL_OK)
        return status;
    out->first_leaf = r.book->next;
    r.facets = tl_mem_new(1, sizeof *r.facets);
    /* case_id, record, owed_minor, whether the member owns it */
    TL_EACH_ROW (
        found, r.book->db,
        "SELECT c.case_id, c.record, c.owed_minor, CASE WHEN c.owner = p.member THEN 1 ELSE"
        " 0 END AS own" OPEN_DEBTS,
        &until, 1) {
        struct tl_case c;

        if (!tl_book_case_read(r.book, found, "record", &c))
            break;
        if (!c.undone && can_vary(r.row, &c, found->cell[3].number != 0))
            debt_add(&r, &c, tl_row_int(found, "owed_minor"));
    }
    if (out->debts > 0)
        customers_find(&r);
    tl_mem_free(r.key);
    tl_mem_free(r.facets);
    return tl_databases_status(r.book, ws->records.db, why);
}

bool tl_population_may_do(struct tl_casebook *book, const struct tl_experiment_row *row)
{
    const int64_t least = (int64_t)TL_ARMS * TL_ARM_SIZE_MIN;

    return tl_db_number(
               book->db,
               "SELECT count(*) FROM (SELECT DISTINCT coalesce(n.customer, c.case_id) AS"
               " who" LARGEST_OPEN_DEBTS " AND coalesce(c.due_day, 0) > ? LIMIT ?) AS few",
               TL_VALUES(last_due_day(row),
                         tl_experiment_is_of_schedule(row) ? tl_experiment_due_after(row) : -1,
                         least),
               0) == least;
}

/* ---- in the records ---- */

void tl_population_store(struct tl_records *records, const struct tl_population *population,
                         int64_t experiment)
{
    char subject[TL_HASH_TEXT];

    for (size_t i = 0; i < population->debts; i++) {
        const struct tl_enrolled_debt *debt = &population->debt[i];

        tl_hex(subject, tl_bytes(debt->subject.b, TL_HASH_BYTES));
        tl_db_put(records->db, "INSERT INTO experiment_debt VALUES (?, ?, ?, ?, 0, ?, ?)",
                  TL_VALUES(experiment, TL_ID_TEXT(&debt->case_id), debt->customer.text, subject,
                            debt->currency, debt->owed_minor));
    }
}

void tl_population_assign(struct tl_records *records, struct tl_experiment_row *row,
                          const struct tl_hash *block)
{
    const uint16_t share_bp[TL_ARMS] = {(uint16_t)(100 * (100 - row->share)),
                                        (uint16_t)(100 * row->share)};
    struct tl_cell cells[] = {tl_cell_int(row->id), tl_cell_text(NULL)};
    struct tl_json *subjects = tl_json_array();

    TL_EACH_ROW (found, records->db,
                 "SELECT DISTINCT subject FROM experiment_debt WHERE experiment = ?", cells, 1)
        tl_json_add(subjects, tl_json_text(tl_row_bytes(found, "subject")));
    TL_EACH_ITEM (item, subjects) {
        const char *hex = tl_json_chars(item);
        struct tl_hash subject = {{0}};
        bool tries;

        if (!tl_unhex(subject.b, TL_HASH_BYTES, hex))
            tl_db_fail(records->db, TL_ERR_ENCODING, "an experiment's customer is damaged");
        tries = tl_experiment_arm(block, &subject, share_bp, TL_ARMS) == TL_ARM_TRIAL;
        row->arm[tries ? TL_ARM_TRIAL : TL_ARM_USUAL].customers++;
        cells[1] = tl_cell_text(hex);
        if (tries)
            tl_db_put(records->db,
                      "UPDATE experiment_debt SET arm = 1 WHERE experiment = ? AND subject = ?",
                      cells, 2);
    }
    tl_json_free(subjects);
}
