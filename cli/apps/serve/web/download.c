/* Gives a result as a CSV file, in the form that the address asks for. */
#include "visit.h"

#include "result/emit.h"

struct tl_sink *tl_page_csv(struct tl_page *page, const char *name)
{
    FILE *to = tl_page_file(page, "text/csv; charset=utf-8", name);
    const char *amounts = tl_page_value(page, "amounts");

    page->visit->sink = amounts != NULL && strcmp(amounts, "decimal") == 0 ? tl_sink_csv_decimal(to)
                                                                           : tl_sink_csv(to, false);
    return page->visit->sink;
}
