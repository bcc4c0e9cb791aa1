/* Gives each customer the figures of its open debts, and adds the customers who have none. */
#include "roll.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/words.h"
#include "import/runs.h"
#include "people/contacts.h"
#include "records/customers.h"
#include "records/links.h"
#include "workspace/inside.h"

#define LINE_CHARS (2u * sizeof(struct tl_roll_line))
#define SORTED_BY  24u /* letters of a name */

struct entry {
    struct tl_roll_line line;
    struct tl_payer_figures figures;
    uint16_t name[SORTED_BY];
    int64_t limit_minor; /* or 0 */
    uint16_t limit_currency;
    struct tl_customer_id parent; /* of a job */
};

struct counter {
    struct tl_casebook *book;
    bool any_undone;
    struct tl_records *records;
    bool any_holds;
    struct entry *entry;
    size_t count;
    size_t cap;
    char *number; /* of the customer whose debts come now */
    size_t first; /* entry with that number */
    size_t owing; /* entries with debts, which come first */
};

/* ---- lines ---- */

size_t tl_roll_lines(const struct tl_json *roll)
{
    return (size_t)tl_json_get_int(roll, "count");
}

struct tl_roll_line tl_roll_line_at(const char *lines, size_t at)
{
    const char *text = lines + at * LINE_CHARS;
    uint8_t bytes[sizeof(struct tl_roll_line)];
    struct tl_roll_line line;

    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)((text[2u * i] - 'a') * 16 + (text[2u * i + 1u] - 'a'));
    (void)memcpy(&line, bytes, sizeof line);
    return line;
}

static void line_write(char *text, const struct tl_roll_line *line)
{
    const uint8_t *bytes = (const uint8_t *)line;

    for (size_t i = 0; i < sizeof *line; i++) {
        text[2u * i] = (char)('a' + bytes[i] / 16);
        text[2u * i + 1u] = (char)('a' + bytes[i] % 16);
    }
}

struct tl_payer_figures tl_roll_figures(const struct tl_roll_line *line)
{
    return (struct tl_payer_figures){.currency = line->currency,
                                     .open = line->open,
                                     .balance_minor = line->net_minor,
                                     .credit_minor = line->credit_left_minor,
                                     .owed_minor = line->net_owed_minor,
                                     .past_due_minor = line->past_due_minor,
                                     .disputed_minor = line->disputed_minor,
                                     .not_due_minor = line->net_owed_minor - line->past_due_minor -
                                                      line->disputed_minor};
}

void tl_roll_total(struct tl_roll_totals *totals, const struct tl_roll_line *line)
{
    const struct tl_payer_figures figures = tl_roll_figures(line);
    size_t at = 0;

    if (line->currency == 0)
        return;
    while (at < totals->count && totals->sum[at].figures.currency != line->currency)
        at++;
    if (at == totals->count)
        TL_APPEND(totals->sum, totals->count, totals->cap, (struct tl_roll_sum){.overdue = 0});
    tl_figures_add(&totals->sum[at].figures, &figures);
    totals->sum[at].overdue += line->past_due_minor > 0;
}

struct tl_json *tl_roll_totals_end(struct tl_roll_totals *totals)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < totals->count; i++) {
        struct tl_json *row = TL_OBJECT(TL_INT("overdue", totals->sum[i].overdue));

        tl_figures_set(row, &totals->sum[i].figures);
        tl_json_add(rows, row);
    }
    tl_mem_free(totals->sum);
    return rows;
}

/* ---- debts ---- */

static struct entry *entry_new(struct counter *c, const struct tl_id *id)
{
    struct entry *entry;

    entry = TL_APPENDED(c->entry, c->count, c->cap);
    (void)memset(entry, 0, sizeof *entry);
    entry->line.id = *id;
    entry->name[0] = UINT16_MAX; /* those without a name come last */
    return entry;
}

/* Several sources or creditors can use one number, each for a customer of its own. */
static struct entry *entry_of(struct counter *c, const struct tl_receivable *item)
{
    struct entry *entry;
    struct tl_id id;

    if (!tl_unhex(id.b, TL_ID_BYTES, tl_customer_id_of_case(c->records, &item->c.id).text))
        id = item->c.id;
    if (c->number == NULL || strcmp(c->number, item->customer) != 0) {
        tl_mem_free(c->number);
        c->number = tl_mem_copy(item->customer, strlen(item->customer));
        c->first = c->count;
    }
    for (size_t i = c->first; i < c->count; i++)
        if (c->entry[i].line.currency == item->c.currency &&
            memcmp(c->entry[i].line.id.b, id.b, TL_ID_BYTES) == 0)
            return &c->entry[i];
    entry = entry_new(c, &id);
    entry->line.case_id = item->c.id;
    entry->line.currency = item->c.currency;
    return entry;
}

static bool take_debt(void *host, const struct tl_receivable *item,
                      const struct tl_payer_figures *figures)
{
    struct entry *entry = entry_of(host, item);

    tl_figures_add(&entry->figures, figures);
    if (tl_receivable_holds(&item->c) != 0)
        entry->line.flags |= TL_ROLL_HELD;
    if (tl_receivable_disputed(item) > 0)
        entry->line.flags |= TL_ROLL_DISPUTED;
    if (tl_receivable_promised(&item->c))
        entry->line.flags |= TL_ROLL_PROMISED;
    if (!tl_case_ended(&item->c) &&
        (item->c.deal == TL_DEAL_PLAN || item->c.deal == TL_DEAL_SETTLEMENT))
        entry->line.flags |= TL_ROLL_AGREED;
    if (!tl_case_ended(&item->c) && item->c.broken_deal == TL_DEAL_PLAN)
        entry->line.flags |= TL_ROLL_PLAN_BROKEN;
    return true;
}

/* ---- records ---- */

TL_ORDER(by_id, struct entry, TL_ASC(line.id), TL_ASC(line.currency));

static int by_name(const void *left, const void *right)
{
    const struct entry *a = left;
    const struct entry *b = right;

    for (size_t i = 0; i < SORTED_BY; i++)
        if (a->name[i] != b->name[i])
            return TL_ASC(name[i]);
    return by_id(a, b);
}

static void describe(struct entry *entry, const struct tl_customer_record *record)
{
    const char *name = tl_json_get_str(record->details, "name");
    struct tl_bytes rest =
        tl_bytes_str(name[0] != '\0' ? name : tl_json_get_str(record->about, "number"));

    for (size_t i = 0; i < SORTED_BY && rest.len > 0; i++)
        entry->name[i] = (uint16_t)tl_word_lower(tl_word_next(&rest));
    entry->parent = record->care.parent;
    if (entry->line.currency == 0 ||
        entry->line.currency == tl_json_get_int(record->about, "credit_currency"))
        entry->limit_minor = tl_json_get_int(record->about, "credit_limit_minor");
    if (entry->limit_minor > 0)
        entry->limit_currency = (uint16_t)tl_json_get_int(record->about, "credit_currency");
    if (tl_json_get_bool(record->about, "credit_hold"))
        entry->line.flags |= TL_ROLL_CREDIT_HOLD;
    if (tl_json_has_str(record->details, "email", "") &&
        strchr(tl_json_get_str(record->details, TL_FIELD_CONTACTS), '@') == NULL)
        entry->line.flags |= TL_ROLL_NO_EMAIL;
}

/* Only an upload that was undone has named the customer. */
static bool was_a_mistake(const struct counter *c, const struct tl_customer_record *record)
{
    bool undone = false;

    if (!c->any_undone || tl_json_get_int(record->about, "by_hand") != 0)
        return false;
    TL_EACH_ROW (row, c->records->db, "SELECT case_id FROM customer_debt WHERE customer = ?",
                 TL_VALUES(record->id.text)) {
        undone = tl_db_number(c->book->db, "SELECT undone FROM case_now WHERE case_id = ?",
                              row->cell, 1, 0) != 0;
        if (!undone)
            break;
    }
    return undone;
}

static void take_record(struct counter *c, const struct tl_customer_record *record)
{
    const char *number = tl_json_get_chars(record->about, "number");
    char *linked;
    struct entry *entry;
    struct tl_id id;
    size_t first;
    size_t at;

    if (!tl_unhex(id.b, TL_ID_BYTES, record->id.text))
        return;
    at = first = TL_FIRST_FROM(c->entry, c->owing, by_id, &(struct entry){.line.id = id});
    for (; at < c->owing && memcmp(c->entry[at].line.id.b, id.b, TL_ID_BYTES) == 0; at++)
        describe(&c->entry[at], record);
    if (at > first || number == NULL || was_a_mistake(c, record))
        return;
    linked = tl_link_of(c->records, tl_bytes_str(number), NULL);
    tl_mem_free(linked);
    if (linked != NULL) /* its debts are in another's row */
        return;
    entry = entry_new(c, &id);
    describe(entry, record);
    if (c->any_holds && (tl_customer_holds(c->records, number) & ~TL_CARRIES_ANY) != 0)
        entry->line.flags |= TL_ROLL_HELD;
}

/* ---- credit limits ---- */

/* What jobs owe, and one of their debts, under their parent's id and a currency. */
static struct tl_json *jobs_sum(const struct counter *c)
{
    struct tl_json *sums = tl_json_object();

    for (const struct entry *job = c->entry; job < c->entry + c->owing; job++) {
        if (job->parent.text[0] == '\0')
            continue;
        TL_TEXT(key, "%s%u", job->parent.text, job->line.currency);
        tl_json_set(
            sums, key,
            TL_OBJECT(TL_INT("net_minor", tl_json_get_int(tl_json_get(sums, key), "net_minor") +
                                              job->figures.balance_minor),
                      TL_STR("case", TL_ID_TEXT(&job->line.case_id))));
    }
    return sums;
}

static struct tl_json *over_limit(struct counter *c)
{
    struct tl_json *jobs = jobs_sum(c);
    struct tl_json *rows = tl_json_array();

    for (struct entry *entry = c->entry; entry < c->entry + c->count; entry++) {
        const struct tl_json *its;
        int64_t net_minor;
        char key[48];

        if (entry->limit_minor == 0)
            continue;
        TL_FORMAT(key, "%s%u", TL_ID_TEXT(&entry->line.id), entry->limit_currency);
        its = tl_json_get(jobs, key);
        net_minor = entry->figures.balance_minor + tl_json_get_int(its, "net_minor");
        if (net_minor <= entry->limit_minor)
            continue;
        entry->line.flags |= TL_ROLL_OVER_LIMIT;
        tl_json_add(
            rows,
            TL_OBJECT(TL_STR("id", TL_ID_TEXT(&entry->line.id)),
                      TL_STR("case", entry->line.currency != 0 ? TL_ID_TEXT(&entry->line.case_id)
                                                               : tl_json_get_str(its, "case")),
                      TL_INT("currency", entry->limit_currency), TL_INT("net_minor", net_minor)));
    }
    tl_json_free(jobs);
    return rows;
}

/* ---- all of it ---- */

static void sort(struct counter *c, int (*order)(const void *, const void *))
{
    TL_SORT(c->entry, c->count, order);
}

TL_ORDER(by_overdue, struct entry, TL_DESC(line.past_due_minor), TL_DESC(line.net_minor),
         TL_ASC(line.rank));

static struct tl_json *roll_of(struct counter *c, int32_t today)
{
    struct tl_json *roll = tl_json_object();
    struct tl_roll_totals totals = {.count = 0};
    char *text = tl_mem_new(c->count * LINE_CHARS + 1u, 1);

    tl_json_set(roll, "over_limit", over_limit(c));
    sort(c, by_name);
    for (size_t i = 0; i < c->count; i++) {
        const struct tl_payer_figures *figures = &c->entry[i].figures;
        struct tl_roll_line *line = &c->entry[i].line;

        line->rank = (uint32_t)i;
        line->net_minor = figures->balance_minor;
        line->net_owed_minor = figures->owed_minor;
        line->credit_left_minor = figures->credit_minor;
        line->past_due_minor = figures->past_due_minor;
        line->disputed_minor = figures->disputed_minor;
        line->days_past_due = tl_figures_days_late(figures, today);
        line->open = (int32_t)figures->open;
    }
    sort(c, by_overdue);
    for (size_t i = 0; i < c->count; i++) {
        tl_roll_total(&totals, &c->entry[i].line);
        line_write(text + i * LINE_CHARS, &c->entry[i].line);
    }
    TL_SET(roll, TL_TREE("totals", tl_roll_totals_end(&totals)), TL_INT("count", (int64_t)c->count),
           TL_STR("lines", text));
    tl_mem_free(text);
    return roll;
}

enum tl_status tl_roll_count(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct counter c = {.entry = NULL};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    *out = NULL;
    if (status == TL_OK)
        status = tl_workspace_records(ws, &c.records, why);
    if (status != TL_OK)
        return status;
    c.book = book;
    c.any_undone = tl_db_number(c.records->db, "SELECT 1 FROM run WHERE state IN (?, ?) LIMIT 1",
                                TL_VALUES(TL_RUN_UNDONE, TL_RUN_PARTLY_UNDONE), 0) != 0;
    c.any_holds = tl_customer_holds_any(c.records);
    tl_figures_each(book, c.records, &(struct tl_receivables_query){.nonzero = true}, take_debt,
                    &c);
    c.owing = c.count;
    sort(&c, by_id);
    TL_CUSTOMER_RECORDS (record, c.records, .group = NULL)
        take_record(&c, record);
    status = tl_databases_status(book, c.records->db, why);
    if (status == TL_OK)
        *out = roll_of(&c, tl_today());
    tl_mem_free(c.number);
    tl_mem_free(c.entry);
    return tl_why_wrap(why, status, "cannot list the customers");
}
