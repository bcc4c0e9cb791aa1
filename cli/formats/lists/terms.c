/* An invoice's payment terms, such as "Net 30", give it the due date that its row lacks. */
#include "reader.h"

#include "tl/basics.h"

#define DIGITS   "0123456789"
#define DAYS_MAX 366

static bool heads_terms(const char *name)
{
    return (tl_says(name, "terms|zahlungsziel") ||
            (tl_says(name, "term") && tl_says(name, "payment|credit"))) &&
           tl_name_only_words(tl_bytes_str(name), "term|terms|payment|pay|credit|invoice|sales|of|"
                                                  "name|code|days|zahlungsziel");
}

/* Below zero: they do not say.  Systems count from the end of a month in different ways, and the
 * numbers before "net" are those of a discount. */
static int32_t days_of(const char *text)
{
    const char *net = text;
    char *end;
    long days;

    if (strpbrk(text, DIGITS) == NULL)
        return tl_says(text, "receipt|cod|immediate*|sofort") ? 0 : -1;
    if (!tl_name_only_words(tl_bytes_str(text), "net|netto|n|d|day|days|tage|due|in|within"))
        return -1;
    for (const char *at = text; *at != '\0'; at++)
        if ((*at | 0x20) == 'n' && strpbrk(at, DIGITS) != NULL)
            net = at;
    days = strtol(strpbrk(net, DIGITS), &end, 10);
    return days <= DAYS_MAX && strpbrk(end, DIGITS) == NULL && strchr(end, '%') == NULL
               ? (int32_t)days
               : -1;
}

/* A lender's "Terms" are a loan's months. */
enum tl_status tl_terms_find(struct tl_open_reader *r)
{
    r->terms = TL_NO_COLUMN;
    if (!tl_open_has(r, TL_LIST_ISSUED_ON))
        return TL_OK;
    r->terms =
        tl_other_column_choose(r, TL_KEY_TERMS, r->request->of_consumers ? NULL : heads_terms);

    for (size_t k = 0; k < r->cells.columns && tl_layout_get(r, TL_KEY_TERMS) == NULL; k++)
        if (heads_terms(r->cells.column[k].name) &&
            tl_says(r->cells.column[k].example, "net|receipt"))
            tl_layout_found_column(r, TL_KEY_TERMS, r->terms = k);
    return TL_OK;
}

enum tl_status tl_terms_apply(struct tl_open_reader *r, size_t row)
{
    struct tl_entry_row *entry = &r->entries[row];
    const char *text = tl_cell(&r->cells.rows[row], r->terms);

    if (entry->due_on != TL_DATE_NONE || entry->issued_on == TL_DATE_NONE ||
        entry->written_minor <= 0 || text[strspn(text, "- ")] == '\0')
        return TL_OK;
    if (days_of(text) >= 0) {
        entry->due_on = entry->issued_on + days_of(text);
        return TL_OK;
    }
    tl_layout_offer(r, "none", "an invoice without a due date is due on its own date");
    return tl_layout_ask(
        r, TL_KEY_TERMS,
        tl_texts_print(&r->list->texts,
                       "line %u has no due date, and its terms \"%s\" are not like \"Net 30\"; "
                       "export the due dates, or should the terms be left out?",
                       r->cells.rows[row].line, TL_BRIEF(40, text)));
}
