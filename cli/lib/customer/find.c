/* Finds a customer by its number, by one of its cases, or by name. */
#include "find.h"

#include "match.h"

#include "base/mem.h"
#include "book/rows.h"
#include "book/table.h"
#include "work/person.h"

#include "tl/file.h"

#include <stdio.h>
#include <string.h>

static char *copy(const char *text)
{
    return text != NULL ? tl_mem_copy(text, strlen(text)) : NULL;
}

static const char *text_of(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_TEXT ? (const char *)cell->bytes.ptr : NULL;
}

/* ---- the cases ---- */

static bool keep(void *host, const struct tl_receivable *item)
{
    struct tl_customer *customer = host;
    struct tl_receivable *kept;

    customer->item =
        tl_mem_grow(customer->item, &customer->cap, customer->count + 1u, sizeof *customer->item);
    kept = &customer->item[customer->count++];
    *kept = *item;
    kept->customer = customer->number;
    kept->case_id = copy(item->case_id);
    kept->number = copy(item->number);
    kept->record = tl_book_keep(item->record);
    return tl_case_decode(&kept->c, kept->record) == TL_OK; /* it decoded a moment ago */
}

static void read_cases(struct tl_casebook *book, struct tl_customer *customer,
                       struct tl_receivables_query query)
{
    query.customer = customer->case_id == NULL ? customer->number : NULL;
    query.case_id = customer->case_id;
    tl_receivables_each(book, &query, keep, customer);
}

void tl_customer_on(struct tl_casebook *book, const struct tl_customer *customer, int32_t day,
                    struct tl_customer *out)
{
    *out =
        (struct tl_customer){.number = copy(customer->number), .case_id = copy(customer->case_id)};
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

size_t tl_customer_sums(const struct tl_customer *customer, size_t first,
                        struct tl_receivable_sums *sums)
{
    size_t i = first;

    *sums = (struct tl_receivable_sums){0};
    while (i < customer->count && customer->item[i].c.currency == customer->item[first].c.currency)
        tl_receivable_add(sums, &customer->item[i++]);
    return i;
}

/* ---- which customer ---- */

struct search {
    struct tl_casebook *book;
    const char *text;
    struct tl_customer *found; /* the first that matches */
    size_t matches;
    char names[160]; /* of the first few */
    enum tl_status status;
    struct tl_why *why;
};

/* A row has the customer number, or else the case's id, and what to call it. */
static bool match(void *host, const struct tl_db_row *row)
{
    struct search *search = host;
    const char *name = text_of(&row->cell[2]);
    size_t len = strlen(search->names);

    if (search->matches++ == 0)
        *search->found = (struct tl_customer){
            .number = copy(name),
            .case_id = row->cell[0].kind == TL_CELL_TEXT ? NULL : copy(text_of(&row->cell[1]))};
    if (search->matches <= 5)
        (void)snprintf(search->names + len, sizeof search->names - len, "%s%s",
                       len == 0 ? "" : ", ", name);
    return true;
}

static bool match_same(void *host, const struct tl_db_row *row)
{
    const struct search *search = host;

    return !tl_customer_text_same(text_of(&row->cell[2]), search->text) || match(host, row);
}

static bool match_name(void *host, const struct tl_db_row *row)
{
    struct search *search = host;
    struct tl_work_person person = {.name = ""};
    struct tl_why cause = {0};
    struct tl_id id;
    enum tl_status status = TL_OK;
    bool same = tl_customer_text_has(text_of(&row->cell[2]), search->text);

    if (!same && tl_unhex(id.b, sizeof id.b, text_of(&row->cell[1])))
        status = tl_work_person_read(&person, search->book->client, &id, "customer-search", &cause);
    same = same || tl_customer_text_has(person.name, search->text);
    tl_wipe(&person, sizeof person);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        search->status = tl_why_set(search->why, status, "cannot read a name: %s", cause.text);
    return search->status == TL_OK && (!same || match(host, row));
}

/* One row for each customer, with a case that is open if it has one. */
#define CUSTOMERS(FROM, AND)                                                                       \
    "SELECT n.customer, coalesce(max(CASE WHEN c.ended = 0 THEN c.case_id END), max(c.case_id)),"  \
    " coalesce(n.customer, max(n.number), max(c.case_id)) FROM " FROM " c.party <> 0 AND"          \
    " c.undone = 0" AND " GROUP BY n.customer, CASE WHEN n.customer IS NULL THEN c.case_id END"
#define NAMED "name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND"
#define ANY   "case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE"

static void search_numbers(struct search *search)
{
    static const char *const exact[] = {CUSTOMERS(NAMED, " AND n.customer = ?"),
                                        CUSTOMERS(NAMED, " AND n.number = ?"),
                                        CUSTOMERS(ANY, " AND c.case_id = ?")};
    const struct tl_cell text = tl_cell_text(search->text);
    struct tl_db *db = search->book->db;

    for (size_t i = 0; i < sizeof exact / sizeof exact[0] && search->matches == 0; i++)
        tl_db_few(db, exact[i], &text, 1, &(struct tl_db_visitor){match, search});
    if (search->matches == 0)
        tl_db_each(db, CUSTOMERS(NAMED, ""), NULL, 0, &(struct tl_db_visitor){match_same, search});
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
        tl_db_each(db, CUSTOMERS(ANY, ""), NULL, 0, &(struct tl_db_visitor){match_name, search});
}

static enum tl_status verdict(const struct search *search, bool by_name)
{
    enum tl_status status =
        search->status != TL_OK ? search->status : tl_casebook_status(search->book, search->why);

    if (status != TL_OK || search->matches == 1)
        return status;
    if (search->matches > 1)
        return tl_why_field(search->why, TL_ERR_USAGE, "customer",
                            "'%.100s' matches %zu customers: %s%s", search->text, search->matches,
                            search->names, search->matches > 5 ? " and others" : "");
    return tl_why_field(search->why, TL_ERR_NOT_FOUND, "customer",
                        by_name ? "no customer name that this key may read contains '%.100s'"
                                : "no customer or invoice has the number '%.100s'",
                        search->text);
}

enum tl_status tl_customer_find(struct tl_casebook *book, const struct tl_customer_name *name,
                                struct tl_customer *out, struct tl_why *why)
{
    struct search search = {.book = book, .text = name->text, .found = out, .why = why};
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
