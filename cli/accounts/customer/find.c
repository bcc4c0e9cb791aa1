/* Finds a customer by its number, by one of its cases, or by name. */
#include "private.h"

#include "match.h"

#include "base/mem.h"
#include "base/words.h"
#include "people/person.h"
#include "reporting/rows.h"
#include "workspace/parties.h"

#include "tl/file.h"

static const char *text_of(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_TEXT ? (const char *)cell->bytes.ptr : NULL;
}

/* ---- the cases ---- */

struct customer_reader {
    struct tl_customer *customer;
    uint32_t creditor;
    uint32_t keeper;
};

static bool keep(void *host, const struct tl_receivable *item)
{
    const struct customer_reader *r = host;
    struct tl_customer *customer = r->customer;
    struct tl_receivable *kept;

    if (item->c.owner != r->creditor || (item->c.owner != r->keeper && item->c.holder != r->keeper))
        return true;
    kept = TL_APPENDED(customer->item, customer->count, customer->cap);
    *kept = *item;
    kept->customer = customer->number;
    kept->case_id = tl_text_copy(item->case_id);
    kept->number = tl_text_copy(item->number);
    kept->record = tl_book_keep(item->record);
    return tl_case_decode(&kept->c, kept->record) == TL_OK; /* it decoded a moment ago */
}

static void read_cases(struct tl_casebook *book, struct tl_customer *customer,
                       struct tl_receivables_query query)
{
    struct customer_reader r = {.customer = customer};

    if (!tl_party_find(book->names, tl_bytes_str(customer->creditor), &r.creditor) ||
        !tl_party_find(book->names, tl_bytes_str(customer->keeper), &r.keeper))
        return;

    query.customer = customer->case_id == NULL ? customer->number : NULL;
    query.case_id = customer->case_id;
    tl_receivables_each(book, &query, keep, &r);
}

void tl_customer_on(struct tl_casebook *book, const struct tl_customer *customer, int32_t day,
                    struct tl_customer *out)
{
    *out = (struct tl_customer){.number = tl_text_copy(customer->number),
                                .case_id = tl_text_copy(customer->case_id)};
    (void)memcpy(out->creditor, customer->creditor, sizeof out->creditor);
    (void)memcpy(out->keeper, customer->keeper, sizeof out->keeper);
    read_cases(book, out, (struct tl_receivables_query){.has_day = true, .day = day});
}

void tl_customer_free(struct tl_customer *customer)
{
    for (size_t i = 0; i < customer->count; i++) {
        tl_mem_free((void *)customer->item[i].case_id);
        tl_mem_free((void *)customer->item[i].number);
        tl_book_drop(customer->item[i].record);
    }
    tl_mem_free(customer->item);
    tl_mem_free(customer->number);
    tl_mem_free(customer->case_id);
    *customer = (struct tl_customer){.number = NULL};
}

/* ---- which customer ---- */

struct search {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    const char *text;
    struct tl_customer *found; /* the first that matches */
    struct tl_bytes creditor;  /* the only one whose customers match; or empty */
    bool ours;                 /* the member owns or holds those that match */
    size_t matches;
    char names[160]; /* of the first few */
    enum tl_status status;
    struct tl_why *why;
};

enum { CUSTOMER, CASE_ID, NAME, CREDITOR, MEMBER, OURS };

static void note(struct search *search, const struct tl_db_row *row)
{
    const bool placed = row->cell[CUSTOMER].kind == TL_CELL_TEXT &&
                        !tl_bytes_eq(row->cell[CREDITOR].bytes, row->cell[MEMBER].bytes);
    const size_t len = strlen(search->names);

    tl_shorten_more(search->names, sizeof search->names, "%s%s%s%s", len == 0 ? "" : ", ",
                    placed ? text_of(&row->cell[CREDITOR]) : "", placed ? ":" : "",
                    text_of(&row->cell[NAME]));
}

/* A row has the customer number, or else the case's id, and what to call it.  Cases that the key
 * can only see count if none of the member's own matches. */
static void match(struct search *search, const struct tl_db_row *row)
{
    struct tl_customer *found = search->found;
    const bool ours = row->cell[OURS].number != 0;

    if ((search->ours && !ours) ||
        (search->creditor.len > 0 && !tl_bytes_eq(search->creditor, row->cell[CREDITOR].bytes)))
        return;
    if (ours && !search->ours) {
        tl_customer_free(found);
        search->matches = 0;
        search->names[0] = '\0';
        search->ours = true;
    }
    if (search->matches++ == 0) {
        found->number = tl_text_copy(text_of(&row->cell[NAME]));
        if (row->cell[CUSTOMER].kind != TL_CELL_TEXT)
            found->case_id = tl_text_copy(text_of(&row->cell[CASE_ID]));
        tl_cell_copy(found->creditor, sizeof found->creditor, &row->cell[CREDITOR]);
        tl_cell_copy(found->keeper, sizeof found->keeper, &row->cell[ours ? MEMBER : CREDITOR]);
    }
    if (search->matches <= 5)
        note(search, row);
}

static bool match_name(struct search *search, const struct tl_db_row *row)
{
    struct tl_work_person person = {.name = ""};
    struct tl_why cause = {0};
    struct tl_id id;
    enum tl_status status = TL_OK;
    bool same = tl_customer_text_has(text_of(&row->cell[NAME]), search->text);

    if (!same && tl_unhex(id.b, sizeof id.b, text_of(&row->cell[CASE_ID])))
        status = tl_work_person_read(&person, search->book->client, &id, "customer-search", &cause);
    same = same || tl_customer_text_has(person.name, search->text);
    tl_wipe(&person, sizeof person);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        search->status = tl_why_set(search->why, status, "cannot read a name: %s", cause.text);
    else if (same)
        match(search, row);
    return search->status == TL_OK;
}

/* One row for each customer of each creditor, with a case that is open if it has one. */
#define CUSTOMERS(FROM, AND)                                                                       \
    "SELECT n.customer, coalesce(max(CASE WHEN c.ended = 0 THEN c.case_id END), max(c.case_id)),"  \
    " coalesce(n.customer, max(n.number), max(c.case_id)), c.owner, (SELECT member FROM "          \
    "progress),"                                                                                   \
    " max(CASE WHEN " TL_RECEIVABLE_OURS " THEN 1 ELSE 0 END) AS ours FROM " FROM                  \
    " c.party <> 0 AND"                                                                            \
    " c.undone = 0" AND                                                                            \
    " GROUP BY n.customer, c.owner, CASE WHEN n.customer IS NULL THEN c.case_id END"
#define NAMED "name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND"
#define ANY   "case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE"

/* False: the text names no creditor. */
static bool search_creditors(struct search *search)
{
    static const char *const exact[] = {CUSTOMERS(NAMED, " AND n.customer = ?"),
                                        CUSTOMERS(NAMED, " AND n.number = ?")};
    struct tl_number_reading reading[TL_NUMBER_READINGS];
    const size_t readings = tl_number_readings(search->ws, search->text, reading);

    for (size_t i = 0; i < 2u * readings && search->matches == 0; i++) {
        const struct tl_cell number = tl_cell_text(reading[i / 2u].number);

        search->creditor = tl_bytes_str(reading[i / 2u].creditor.id);
        TL_FEW_ROWS (row, search->book->db, exact[i % 2u], &number, 1)
            match(search, row);
    }
    search->creditor = TL_BYTES_NONE;
    return readings > 0;
}

static void search_numbers(struct search *search)
{
    static const char *const exact[] = {CUSTOMERS(NAMED, " AND n.customer = ?"),
                                        CUSTOMERS(NAMED, " AND n.number = ?"),
                                        CUSTOMERS(ANY, " AND c.case_id = ?")};
    const struct tl_cell text = tl_cell_text(search->text);
    struct tl_db *db = search->book->db;

    if (search_creditors(search))
        return;
    for (size_t i = 0; i < TL_COUNT(exact) && search->matches == 0; i++)
        TL_FEW_ROWS (row, db, exact[i], &text, 1)
            match(search, row);
    if (search->matches == 0)
        TL_EACH_ROW (row, db, CUSTOMERS(NAMED, ""), NULL, 0)
            if (tl_text_same(text_of(&row->cell[NAME]), search->text))
                match(search, row);
}

static void search_names(struct search *search)
{
    struct tl_db *db = search->book->db;

    if (tl_db_number(db, "SELECT count(*) FROM (" CUSTOMERS(ANY, "") ") t", NULL, 0, 0) >
        TL_CUSTOMER_SEARCH_MAX)
        search->status =
            tl_why_field(search->why, TL_ERR_USAGE, "by_name",
                         "a search by name is limited to %d customers", TL_CUSTOMER_SEARCH_MAX);
    else
        TL_EACH_ROW (row, db, CUSTOMERS(ANY, ""), NULL, 0)
            if (!match_name(search, row))
                break;
}

static enum tl_status verdict(const struct search *search, bool by_name)
{
    enum tl_status status =
        search->status != TL_OK ? search->status : tl_casebook_status(search->book, search->why);

    if (status != TL_OK || search->matches == 1)
        return status;
    if (search->matches > 1)
        return tl_why_field(search->why, TL_ERR_USAGE, "customer",
                            "'%s' matches %zu customers: %s%s", TL_BRIEF(100, search->text),
                            search->matches, search->names,
                            search->matches > 5 ? " and others" : "");
    return tl_why_field(search->why, TL_ERR_NOT_FOUND, "customer",
                        by_name ? "no customer name that this key may read contains '%s'"
                                : "no customer or invoice has the number '%s'",
                        TL_BRIEF(100, search->text));
}

enum tl_status tl_customer_find(struct tl_workspace *ws, struct tl_casebook *book,
                                const struct tl_customer_name *name, struct tl_customer *out,
                                struct tl_why *why)
{
    struct search search = {.ws = ws, .book = book, .text = name->text, .found = out, .why = why};
    enum tl_status status;

    *out = (struct tl_customer){.number = NULL};
    if (name->text == NULL || name->text[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "customer", "a customer number is needed");
    (name->by_name ? search_names : search_numbers)(&search);
    status = verdict(&search, name->by_name);
    if (status == TL_OK) {
        read_cases(book, out, (struct tl_receivables_query){0});
        status = tl_casebook_status(book, why);
    }
    if (status != TL_OK)
        tl_customer_free(out);
    return status;
}
