/* Walks a ledger and writes down each posting of one case; what no entry or decision explains is
 * the difference of the balances before and after it. */
#include "private.h"

#include "base/mem.h"
#include "client/member_words.h"
#include "show/show.h"
#include "workspace/case_past.h"

/* ---- postings ---------------------------------------------------------- */

struct tl_case_statement_line *tl_case_statement_add(struct tl_case_statement *statement,
                                                     const struct tl_past_leaf *leaf)
{
    const bool decided = leaf->leaf.kind == TL_LEAF_DECISION;
    struct tl_case_statement_line *line =
        TL_APPENDED(statement->line, statement->lines, statement->cap);

    *line = (struct tl_case_statement_line){
        .leaf = leaf->index,
        .decided = decided,
        .date = decided ? leaf->decision.date : leaf->entry.value_date,
        .type = decided ? leaf->decision.type : leaf->entry.type,
        .member = leaf->member,
        .row = tl_show_leaf(statement->genesis, leaf->index, leaf->bytes)};
    /* An entry may do less than it states, so its line gets what the balances show. */
    if (decided) {
        const struct tl_stated stated = tl_stated_by_row(line->row);

        line->lump = stated.lump;
        memcpy(line->change, stated.change, sizeof line->change);
    }
    if (line->row != NULL)
        tl_show_summary(line->row);
    return line;
}

static enum tl_status on_leaf(void *host, const struct tl_past_leaf *leaf)
{
    struct tl_case_statement *statement = host;
    const struct tl_id *id =
        leaf->leaf.kind == TL_LEAF_DECISION ? &leaf->decision.case_id : &leaf->entry.case_id;

    if (memcmp(id->b, statement->id.b, TL_ID_BYTES) == 0)
        (void)tl_case_statement_add(statement, leaf);
    return TL_OK;
}

/* The entry of a batch of lines did what its decisions do not say; without an
 * entry, the last decision did. */
static struct tl_case_statement_line *residual_line(struct tl_case_statement *statement)
{
    for (size_t i = statement->lines; i-- > statement->settled;)
        if (!statement->line[i].decided)
            return &statement->line[i];
    return &statement->line[statement->lines - 1u];
}

static int64_t unstated(const struct tl_case_statement *statement, const int64_t *now, uint32_t sum)
{
    int64_t rest = now[sum] - statement->sum[sum];

    for (size_t i = statement->settled; i < statement->lines; i++)
        rest -= statement->line[i].change[sum];
    return rest;
}

/* The line states one amount for all buckets.  What other buckets moved its way without a
 * decision is part of that amount, and the rest is principal. */
static void spread(struct tl_case_statement *statement, struct tl_case_statement_line *line,
                   const int64_t *now)
{
    int64_t *principal = &line->change[TL_BUCKET_PRINCIPAL];

    for (uint32_t s = 0; s < TL_BUCKETS; s++) {
        int64_t sign = *principal < 0 ? -1 : 1;
        int64_t part = sign * unstated(statement, now, s);
        int64_t over = -sign * unstated(statement, now, TL_BUCKET_PRINCIPAL);

        part = part < over ? part : over;
        part = part < sign * *principal ? part : sign * *principal;
        if (s == TL_BUCKET_PRINCIPAL || part <= 0)
            continue;
        line->change[s] += sign * part;
        *principal -= sign * part;
    }
}

static void on_stored(void *host, const struct tl_case *c)
{
    struct tl_case_statement *statement = host;
    const int64_t now[TL_SUMS] = {c->principal_minor, c->interest_minor, c->fee_minor,
                                  c->cost_minor,      c->tax_minor,      c->unapplied_minor,
                                  c->credit_minor};
    struct tl_case_statement_line *line;

    /* No leaf, no change; and nothing above the height is told. */
    if (memcmp(c->id.b, statement->id.b, TL_ID_BYTES) != 0 ||
        statement->settled == statement->lines)
        return;
    for (size_t i = statement->lines; i-- > statement->settled;)
        if (statement->line[i].lump)
            spread(statement, &statement->line[i], now);
    line = residual_line(statement);
    for (uint32_t s = 0; s < TL_SUMS; s++) {
        line->change[s] += unstated(statement, now, s);
        statement->sum[s] = now[s];
    }
    statement->settled = statement->lines;
}

/* ---- the head ---------------------------------------------------------- */

static struct tl_json *interest_rows(const struct tl_case *c)
{
    struct tl_list segments = c->segments;
    struct tl_segment segment;
    struct tl_json *rows = tl_json_array();

    while (tl_list_next(&segments, &tl_segment_record, &segment))
        tl_json_add(rows, tl_show_record(&tl_segment_record, &segment));
    return rows;
}

static void head_case(struct tl_case_statement *statement, const struct tl_case *c)
{
    struct tl_json *head = statement->head;
    struct tl_json *shown = tl_show_record(&tl_case_record, c);
    static const char *const copied[] = {
        "debt_id",    "debt_class",     "product",        "jurisdiction",     "currency",
        "stage",      "policy_name",    "policy",         "opened_on",        "due_on",
        "waived_on",  "charged_off_on", "judged_on",      "judgment_rate_bp", "daycount",
        "accrued_on", "paid_minor",     "adjusted_minor", "credit_minor",     "unexplained_minor"};

    tl_json_set(head, "case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES)));
    for (size_t i = 0; i < TL_COUNT(copied); i++) {
        const struct tl_json *value = tl_json_get(shown, copied[i]);

        if (value != NULL)
            tl_json_set(head, copied[i], tl_json_keep(value));
    }
    tl_json_set(head, "owner", tl_show_member(statement->genesis, c->owner));
    tl_json_set(head, "holder", tl_show_member(statement->genesis, c->holder));
    tl_json_set(head, "interest", interest_rows(c));
    tl_json_set_int(head, "owed_minor", tl_case_balance(c) + statement->run_minor);
    tl_json_free(shown);
}

/* Who opened the case, and for whom: the AGREEMENT. */
static void head_agreement(struct tl_case_statement *statement)
{
    for (size_t i = 0; i < statement->lines; i++) {
        const struct tl_case_statement_line *line = &statement->line[i];
        const struct tl_json *subject = tl_json_get(tl_json_get(line->row, "body"), "subject");

        if (line->type != TL_ENTRY_AGREEMENT)
            continue;
        tl_json_set(statement->head, "opened_by", tl_show_member(statement->genesis, line->member));
        if (subject != NULL)
            tl_json_set(statement->head, "debtor", tl_json_keep(subject));
        return;
    }
}

static void head_point(struct tl_case_statement *statement, const struct tl_past_point *point)
{
    struct tl_json *head = statement->head;

    TL_SET(head, TL_BYTES("ledger", point->genesis->name),
           TL_TREE("chain_id", tl_json_hex(tl_bytes(point->chain_id.b, TL_HASH_BYTES))),
           TL_TREE("successor", tl_successions_words(point->genesis)),
           TL_STR("as_of", TL_DATE(point->closed_on)), TL_INT("height", (int64_t)point->height),
           TL_TREE("block", tl_json_hex(tl_bytes(point->block_hash.b, TL_HASH_BYTES))),
           TL_INT("log_size", (int64_t)point->log_size),
           TL_TREE("log_root", tl_json_hex(tl_bytes(point->log_root.b, TL_HASH_BYTES))),
           TL_TREE("state_root", tl_json_hex(tl_bytes(point->state_root.b, TL_HASH_BYTES))));
}

static enum tl_status on_begin(void *host, const struct tl_genesis_file *genesis)
{
    ((struct tl_case_statement *)host)->genesis = &genesis->genesis;
    return TL_OK;
}

void tl_case_statement_finish(struct tl_case_statement *statement,
                              const struct tl_past_point *point, const struct tl_case *c)
{
    statement->currency = c->currency;
    statement->found = true;
    statement->head = tl_json_object();
    statement->as_of = point->closed_on;
    statement->run_minor = tl_case_owed(c, point->closed_on) - tl_case_balance(c);
    head_point(statement, point);
    head_case(statement, c);
    head_agreement(statement);
    statement->wrong = statement->sum[TL_BUCKET_PRINCIPAL] != c->principal_minor ||
                       statement->sum[TL_BUCKET_INTEREST] != c->interest_minor ||
                       statement->sum[TL_BUCKET_FEE] != c->fee_minor ||
                       statement->sum[TL_BUCKET_COST] != c->cost_minor ||
                       statement->sum[TL_BUCKET_TAX] != c->tax_minor ||
                       statement->sum[TL_SUM_UNAPPLIED] != c->unapplied_minor ||
                       statement->sum[TL_SUM_CREDIT] != c->credit_minor ||
                       statement->settled != statement->lines;
    for (size_t i = 0; i < statement->lines; i++) {
        tl_show_words(statement->line[i].row, c->currency);
        if (!statement->line[i].decided)
            tl_json_set(statement->line[i].row, "author",
                        tl_show_member(statement->genesis, statement->line[i].member));
    }
}

static enum tl_status on_arrive(void *host, const struct tl_past_point *point,
                                struct tl_overlay *state)
{
    struct tl_case_statement *statement = host;
    struct tl_case c;
    const enum tl_status status = tl_case_load(&c, state, &statement->id);

    if (status == TL_OK)
        tl_case_statement_finish(statement, point, &c);
    return status == TL_ERR_NOT_FOUND ? TL_OK
                                      : tl_why_wrap(statement->why, status, "cannot read the case");
}

enum tl_status tl_case_statement_make(struct tl_case_statement *statement, const struct tl_id *id,
                                      struct tl_workspace *ws, const struct tl_past_source *past,
                                      struct tl_why *why)
{
    const struct tl_contract_watch watch = {NULL, on_stored, statement};
    const struct tl_past_visitor visitor = {on_begin, on_leaf, on_arrive, statement, &watch};
    enum tl_status status;

    *statement = (struct tl_case_statement){.id = *id, .why = why};
    status = tl_workspace_walk_case(ws, past, id, &visitor, why);
    statement->genesis = NULL;
    if (status == TL_OK && !statement->found)
        status =
            tl_why_set(why, TL_ERR_NOT_FOUND, "the case was not on this ledger at that height");
    else if (status == TL_OK && statement->wrong)
        status = tl_why_set(why, TL_ERR_DIVERGED,
                            "the postings do not add up to the balances of the case");
    if (status != TL_OK)
        tl_case_statement_free(statement);
    return status;
}

void tl_case_statement_free(struct tl_case_statement *statement)
{
    for (size_t i = 0; i < statement->lines; i++)
        tl_json_free(statement->line[i].row);
    tl_mem_free(statement->line);
    tl_json_free(statement->head);
    *statement = (struct tl_case_statement){0};
}

/* ---- rows -------------------------------------------------------------- */

static bool moves(const struct tl_case_statement_line *line)
{
    for (uint32_t s = 0; s < TL_SUMS; s++)
        if (line->change[s] != 0)
            return true;
    return false;
}

static void copy(struct tl_json *row, const char *key, const struct tl_json *from,
                 const char *from_key)
{
    const struct tl_json *value = tl_json_get(from, from_key);

    if (value != NULL)
        tl_json_set(row, key, tl_json_keep(value));
}

static struct tl_json *row_of(const struct tl_case_statement_line *line)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("date", TL_DATE(line->date)), TL_INT("leaf", (int64_t)line->leaf));

    copy(row, "type", line->row, "type");
    copy(row, "by", line->row, line->decided ? "rule" : "author");
    copy(row, "reference", line->row, "ref");
    copy(row, "what", line->row, "what");
    copy(row, "words", line->row, "words");
    copy(row, "citation", line->row, "citation");
    return row;
}

static void forward(const int64_t sum[TL_SUMS], int32_t since, struct tl_json *rows)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("date", TL_DATE(since)), TL_STR("type", "BALANCE BROUGHT FORWARD"));

    for (uint32_t s = 0; s < TL_SUMS; s++)
        tl_json_set_int(row, tl_sum_keys[s], sum[s]);
    tl_json_set_int(row, "balance_minor", tl_sums_owed(sum));
    tl_json_add(rows, row);
}

/* Of all rows this alone is no leaf: it becomes one with the next that looks at the balance. */
static void interest_run(const struct tl_case_statement *statement, const int64_t sum[TL_SUMS],
                         struct tl_json *rows)
{
    struct tl_json *row = TL_OBJECT(TL_STR("date", TL_DATE(statement->as_of)),
                                    TL_STR("type", "INTEREST NOT BOOKED YET"));

    for (uint32_t s = 0; s < TL_SUMS; s++)
        tl_json_set_int(row, tl_sum_keys[s], s == TL_BUCKET_INTEREST ? statement->run_minor : 0);
    tl_json_set_int(row, "balance_minor", tl_sums_owed(sum) + statement->run_minor);
    tl_json_add(rows, row);
}

void tl_case_statement_rows(const struct tl_case_statement *statement, int32_t since,
                            struct tl_json *rows)
{
    int64_t sum[TL_SUMS] = {0};
    bool begun = false;

    for (size_t i = 0; i < statement->lines; i++) {
        const struct tl_case_statement_line *line = &statement->line[i];
        struct tl_json *row;

        /* In the order of the ledger: a late fact stands where it was recorded. */
        if (!begun && since != TL_DATE_MIN && line->date >= since)
            forward(sum, since, rows);
        begun = begun || line->date >= since;
        for (uint32_t s = 0; s < TL_SUMS; s++)
            sum[s] += line->change[s];
        if (!begun || !moves(line))
            continue;
        row = row_of(line);
        for (uint32_t s = 0; s < TL_SUMS; s++)
            tl_json_set_int(row, tl_sum_keys[s], line->change[s]);
        tl_json_set_int(row, "balance_minor", tl_sums_owed(sum));
        tl_json_add(rows, row);
    }
    if (!begun)
        forward(sum, since, rows);
    if (statement->run_minor != 0)
        interest_run(statement, sum, rows);
}

/* Steps nobody outside asks for in a statement. */
static bool inner(uint16_t type)
{
    return type == TL_DECISION_STAGE_CHANGED || type == TL_DECISION_ACTION_DUE ||
           type == TL_DECISION_ALERT || type == TL_DECISION_DUPLICATE;
}

void tl_case_statement_events(const struct tl_case_statement *statement, int32_t since,
                              struct tl_json *rows)
{
    for (size_t i = 0; i < statement->lines; i++) {
        const struct tl_case_statement_line *line = &statement->line[i];

        if (line->date >= since && !moves(line) && !inner(line->type))
            tl_json_add(rows, row_of(line));
    }
}
