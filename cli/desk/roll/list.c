/* Filters and sorts a roll, and describes the customers of one page. */
#include "roll.h"

#include "base/mem.h"
#include "base/words.h"
#include "db/db_json.h"
#include "people/contacts.h"
#include "records/customers.h"
#include "reporting/receivables.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/customer_pause.h"
#include "workspace/inside.h"

#include "tl/basics.h"

static const struct tl_column columns[] = {
    TL_COLUMN("name", "name", TEXT, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("email", "email", TEXT, .personal = true),
    TL_COLUMN("phone", "phone", TEXT, .personal = true),
    TL_COLUMN("group", "group", TEXT),
    TL_COLUMN("staff_name", "in charge", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("past_due_minor", "past due", MONEY),
    TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("net_minor", "balance", MONEY),
    TL_COLUMN("open", "open", NUMBER),
    TL_COLUMN("on_hold", "on hold", FLAG),
    TL_COLUMN("disputed", "disputed", FLAG),
    TL_COLUMN("promised", "promised", FLAG),
    TL_COLUMN("no_email", "no email", FLAG),
    TL_COLUMN("number", "oldest open invoice", TEXT),
    TL_COLUMN("case", "its id", CASE, .in = TL_IN_JSON),
    TL_COLUMN("creditor", "creditor", MEMBER),
    TL_COLUMN("id", "id", TEXT),
    TL_COLUMN("credit_limit_minor", "credit limit", MONEY),
    TL_COLUMN("over_limit", "over its limit", FLAG),
    TL_COLUMN("credit_hold", "credit hold", FLAG),
    TL_COLUMN("paused", "on hold as a customer", FLAG),
    TL_COLUMN("held_invoices", "invoices on hold", NUMBER),
    TL_COLUMN("on_plan", "on a plan", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("plan_broken", "plan broken", FLAG),
    TL_COLUMN("disputed_minor", "disputed amount", MONEY, .in = TL_IN_DATA),
    TL_FIGURES_COLUMNS,
    TL_COLUMN_END};
static const struct tl_column total_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                                 TL_COLUMN("past_due_minor", "past due", MONEY),
                                                 TL_COLUMN("overdue", "customers past due", NUMBER),
                                                 TL_COLUMN("net_minor", "balance", MONEY),
                                                 TL_COLUMN("open", "open", NUMBER),
                                                 TL_COLUMN("disputed_minor", "disputed", MONEY),
                                                 TL_FIGURES_COLUMNS,
                                                 TL_COLUMN_END};
static const struct tl_column end_columns[] = {TL_COLUMN("matches", "rows", NUMBER), TL_COLUMN_END};
enum { CUSTOMERS, TOTALS, END };
const struct tl_shape tl_roll_shape = {
    "customer.roll",
    "Customers",
    {[CUSTOMERS] = {.key = "customers", .list = true, .columns = columns},
     [TOTALS] = {.key = "totals", .list = true, .in = TL_IN_JSON, .columns = total_columns},
     [END] = {.in = TL_IN_JSON, .columns = end_columns}}};

struct match {
    int64_t key; /* the larger comes first */
    size_t at;
};

struct roll_lister {
    const struct tl_roll_request *r;
    struct tl_casebook *book;
    struct tl_records *records;
    const char *lines;
    struct tl_json *only;   /* ids as keys; NULL: any */
    struct tl_json *found;  /* likewise, of the records that match */
    struct tl_json *staff;  /* an array */
    struct tl_json *totals; /* likewise */
    struct match *match;    /* the first that match; NULL: all lines, in their order */
    size_t kept;
    size_t count; /* of all that match */
};

/* ---- choosing ---- */

static bool begins_with(struct tl_bytes text, struct tl_bytes word)
{
    while (word.len > 0)
        if (text.len == 0 ||
            tl_word_lower(tl_word_next(&text)) != tl_word_lower(tl_word_next(&word)))
            return false;
    return true;
}

static bool has_word(const char *whole, struct tl_bytes word)
{
    for (struct tl_bytes text = tl_bytes_str(whole); text.len > 0; (void)tl_word_next(&text))
        if (begins_with(text, word))
            return true;
    return false;
}

static bool mentions(const struct tl_customer_record *record, struct tl_bytes word)
{
    static const char *const keys[] = {"name", TL_FIELD_CONTACT_NAME, "email", "phone"};
    struct tl_contact_list others = {.count = 0};
    bool found = has_word(tl_json_get_str(record->about, "number"), word);

    for (size_t i = 0; !found && i < TL_COUNT(keys); i++)
        found = has_word(tl_json_get_str(record->details, keys[i]), word);
    if (!found && !tl_json_has_str(record->details, TL_FIELD_CONTACTS, ""))
        tl_contacts_add_field(&others,
                              tl_bytes_str(tl_json_get_str(record->details, TL_FIELD_CONTACTS)));
    for (size_t i = 0; !found && i < others.count; i++)
        found = has_word(others.at[i].name, word) || has_word(others.at[i].email, word);
    tl_wipe(others.at, others.count * sizeof others.at[0]);
    return found;
}

static void take_record(struct roll_lister *l, const struct tl_customer_record *record)
{
    for (const char *at = l->r->text; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        const size_t len = strcspn(at, " ");

        if (len > 0 && !mentions(record, tl_bytes(at, len)))
            return;
        at += len;
    }
    tl_json_set_bool(l->found, record->id.text, true);
}

static void find_ids(struct roll_lister *l, const struct tl_roll_request *r)
{
    if (r->only != NULL)
        l->only = tl_json_object();
    TL_EACH_ITEM (item, r->only)
        tl_json_set_bool(l->only, tl_json_chars(item), true);
    if (r->group == NULL && r->staff == 0 && r->text == NULL)
        return;
    l->found = tl_json_object();
    TL_CUSTOMER_RECORDS (record, l->records, .group = r->group, .staff = r->staff)
        take_record(l, record);
}

static bool is_among(const struct tl_json *ids, const struct tl_roll_line *line)
{
    if (ids == NULL)
        return true;
    return tl_json_get(ids, TL_ID_TEXT(&line->id)) != NULL;
}

static int64_t key_of(enum tl_roll_order order, const struct tl_roll_line *line)
{
    return order == TL_ROLL_BY_OVERDUE   ? 0
           : order == TL_ROLL_BY_BALANCE ? line->net_minor
           : order == TL_ROLL_BY_DAYS    ? line->days_past_due
                                         : -(int64_t)line->rank;
}

TL_ORDER(in_order, struct match, TL_DESC(key), TL_ASC(at));

/* A page needs only the first `wanted`, so it does not sort the others.  After a cut, the last of
 * those is a bar for the lines to come. */
static void keep_match(struct roll_lister *l, struct match match, size_t wanted)
{
    if (l->count++ >= 2u * wanted && in_order(&match, &l->match[wanted - 1u]) > 0)
        return;
    l->match[l->kept++] = match;
    if (l->kept < 2u * wanted)
        return;
    TL_SORT(l->match, l->kept, in_order);
    l->kept = wanted;
}

static void choose(struct roll_lister *l, const struct tl_roll_request *r)
{
    const size_t lines = tl_roll_lines(r->roll);
    const size_t wanted =
        r->count != 0 && r->from < lines && r->count < lines ? r->from + r->count : lines;
    struct tl_roll_totals totals = {.count = 0};

    find_ids(l, r);
    if (l->only == NULL && l->found == NULL && r->days_min == 0 && r->flags == 0 && !r->anonymous &&
        r->order == TL_ROLL_BY_OVERDUE) {
        l->totals = tl_json_keep(tl_json_get(r->roll, "totals"));
        l->count = lines;
        return;
    }
    l->match = tl_mem_new((2u * wanted < lines ? 2u * wanted : lines) + 1u, sizeof *l->match);
    for (size_t at = 0; at < lines; at++) {
        const struct tl_roll_line line = tl_roll_line_at(l->lines, at);

        if (line.days_past_due < r->days_min || (r->flags & ~(unsigned)line.flags) != 0 ||
            (r->anonymous && line.currency == 0) || !is_among(l->only, &line) ||
            !is_among(l->found, &line))
            continue;
        tl_roll_total(&totals, &line);
        keep_match(l, (struct match){key_of(r->order, &line), at}, wanted);
    }
    TL_SORT(l->match, l->kept, in_order);
    l->totals = tl_roll_totals_end(&totals);
}

/* ---- describing ---- */

static struct tl_json *staff_of(struct tl_records *records)
{
    struct tl_json *staff = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT id, login, name FROM staff WHERE removed_s = 0 AND login <> '' ORDER BY"
                 " name, id",
                 NULL, 0)
        tl_json_add(staff, tl_db_json(row));
    return staff;
}

/* The reporting database has the number that a linked customer is filed under. */
static void add_debt(const struct roll_lister *l, struct tl_json *row,
                     const struct tl_roll_line *line)
{
    const struct tl_payer_figures figures = tl_roll_figures(line);
    struct tl_json *names = tl_json_array();
    char hex[TL_ID_TEXT_BYTES];

    TL_FEW_ROWS (found, l->book->db, "SELECT number, customer FROM name WHERE case_id = ?",
                 TL_VALUES(tl_cell_case(hex, &line->case_id)))
        tl_json_add(names, tl_db_json(found));
    tl_json_set_str(row, "case", hex);
    tl_json_set_filled(row, "number", tl_json_get_str(tl_json_at(names, 0), "number"));
    if (!l->r->anonymous)
        tl_json_set_filled(row, "customer", tl_json_get_str(tl_json_at(names, 0), "customer"));
    tl_figures_set(row, &figures);
    tl_json_set_int(row, "days_past_due", line->days_past_due);
    tl_json_free(names);
}

/* A customer is paused only if its own hold is stored, because that covers later invoices too. */
static void add_pause(const struct roll_lister *l, struct tl_json *row,
                      const struct tl_roll_line *line)
{
    int64_t held = 0;
    struct tl_case c;

    if (line->currency == 0 || tl_customer_pause_of(l->records, l->book, &line->case_id) != 0) {
        tl_json_set_bool(row, "paused", true);
        return;
    }
    TL_FEW_ROWS (
        found, l->book->db,
        "SELECT c.case_id, c.record FROM case_now own CROSS JOIN name a CROSS JOIN name b"
        " CROSS JOIN case_now c WHERE own.case_id = ? AND a.case_id = own.case_id AND"
        " b.customer = a.customer AND c.case_id = b.case_id AND c.party <> 0 AND c.ended = 0"
        " AND c.owner = own.owner AND c.currency = own.currency",
        TL_VALUES(TL_ID_TEXT(&line->case_id)))
        held += tl_book_case_read(l->book, found, "record", &c) && tl_receivable_holds(&c) != 0;
    tl_json_set_int(row, "held_invoices", held > 0 ? held : 1); /* it may have no customer number */
}

static bool has_plan(const struct roll_lister *l, const struct tl_roll_line *line)
{
    bool has = false;
    struct tl_case c;

    TL_FEW_ROWS (
        found, l->book->db,
        "SELECT c.case_id, c.record FROM name a CROSS JOIN name b CROSS JOIN case_now c WHERE "
        "a.case_id = ? AND"
        " b.customer = a.customer AND c.case_id = b.case_id AND c.party <> 0 AND c.ended = 0",
        TL_VALUES(TL_ID_TEXT(&line->case_id)))
        has = has || (tl_book_case_read(l->book, found, "record", &c) && c.deal == TL_DEAL_PLAN);
    return has;
}

static void add_record(const struct roll_lister *l, struct tl_json *row,
                       const struct tl_customer_id *id)
{
    static const char *const details[] = {"name", "email", "phone"};
    struct tl_customer_record record;

    tl_customer_record_get(l->records, id, &record);
    tl_json_set_filled(row, "group", record.care.group);
    tl_customer_credit_show(row, &record);
    tl_json_set_filled(row, "creditor", tl_json_get_str(record.about, "creditor"));
    TL_EACH_ITEM (item, l->staff)
        if (tl_json_get_int(item, "id") == record.care.staff)
            tl_json_set_filled(row, "staff_name", tl_json_get_str(item, "name"));
    for (size_t i = 0; !l->r->anonymous && i < TL_COUNT(details); i++)
        tl_json_set_filled(row, details[i], tl_json_get_str(record.details, details[i]));
    if (!l->r->anonymous)
        tl_json_set_filled(row, "customer", tl_json_get_str(record.about, "number"));
    tl_customer_record_free(&record);
}

static struct tl_json *row_of(const struct roll_lister *l, size_t at)
{
    static const char *const flags[] = {"on_hold", "disputed", "promised", "no_email",
                                        "over_limit"};
    const struct tl_roll_line line = tl_roll_line_at(l->lines, at);
    const unsigned shown = line.flags & ~(l->r->anonymous ? (unsigned)TL_ROLL_NO_EMAIL : 0u);
    struct tl_json *row = tl_json_object();
    struct tl_customer_id id;

    tl_hex(id.text, tl_bytes(line.id.b, TL_ID_BYTES));
    tl_json_set_str(row, "id", id.text);
    tl_json_set_int(row, "open", line.open);
    if (line.currency != 0)
        tl_json_set_int(row, "currency", line.currency);
    add_record(l, row, &id);
    if (line.currency != 0)
        add_debt(l, row, &line);
    if ((line.flags & TL_ROLL_HELD) != 0)
        add_pause(l, row, &line);
    if ((line.flags & TL_ROLL_AGREED) != 0)
        tl_json_set_flag(row, "on_plan", has_plan(l, &line));
    if ((line.flags & TL_ROLL_PLAN_BROKEN) != 0)
        tl_json_set_bool(row, "plan_broken", true);
    for (size_t i = 0; i < TL_COUNT(flags); i++)
        if ((shown >> i & 1u) != 0)
            tl_json_set_bool(row, flags[i], true);
    return row;
}

static enum tl_status emit(const struct roll_lister *l, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_roll_request *r = l->r;
    enum tl_status status = tl_emit_begin(sink, &tl_roll_shape, why);
    struct tl_json *end;

    for (uint64_t i = r->from;
         i < l->count && (r->count == 0 || i - r->from < r->count) && status == TL_OK; i++)
        status =
            tl_emit_row(sink, CUSTOMERS, row_of(l, l->match != NULL ? l->match[i].at : i), why);
    for (size_t i = 0; i < tl_json_count(l->totals) && status == TL_OK; i++)
        status = tl_emit_row(sink, TOTALS, tl_json_keep(tl_json_at(l->totals, i)), why);
    if (status == TL_OK)
        status = tl_databases_status(l->book, l->records->db, why);
    if (status != TL_OK)
        return status;
    end = TL_OBJECT(TL_INT("matches", (int64_t)l->count));
    status = tl_emit_row(sink, END, end, why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_roll_list(struct tl_workspace *ws, const struct tl_roll_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct roll_lister l = {.r = request, .lines = tl_json_get_str(request->roll, "lines")};
    enum tl_status status;

    if (request->anonymous && (request->text != NULL || request->order == TL_ROLL_BY_NAME ||
                               (request->flags & TL_ROLL_NO_EMAIL) != 0))
        return tl_why_set(why, TL_ERR_DENIED, "this filter or order needs access to personal data");
    status = tl_workspace_book(ws, &l.book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &l.records, why);
    if (status != TL_OK)
        return status;
    l.staff = staff_of(l.records);
    choose(&l, request);
    status = emit(&l, sink, why);
    tl_mem_free(l.match);
    tl_json_free(l.only);
    tl_json_free(l.found);
    tl_json_free(l.staff);
    tl_json_free(l.totals);
    return status;
}

enum tl_status tl_roll_choices(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    *out = tl_json_object();
    if (status != TL_OK)
        return status;
    tl_json_set(*out, "groups", tl_customer_groups(records));
    tl_json_set(*out, "staff", staff_of(records));
    return tl_db_status(records->db, why);
}
