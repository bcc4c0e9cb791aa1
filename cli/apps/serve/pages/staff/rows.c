/* Reads rows of results, and dates of forms. */
#include "rows.h"

#include "tl/entry.h"

struct tl_json *tl_staff_row_copy(const struct tl_json *row)
{
    struct tl_json *copy = tl_json_object();

    tl_json_merge(copy, row);
    return copy;
}

void tl_staff_row_tag(struct tl_json *row, struct tl_json *take_text, const char *tone)
{
    tl_json_set(row, "tag", TL_OBJECT(TL_TREE("text", take_text), TL_STR("tone", tone)));
}

bool tl_staff_page_day(struct tl_page *page, const char *name, struct tl_day *out)
{
    const char *text = tl_page_value(page, name);

    out->given = text != NULL && tl_date_parse(tl_bytes_str(text), &out->days);
    if (text != NULL && !out->given)
        tl_page_error(page, name, "write the date as year, month and day, like 2027-03-31");
    return text == NULL || out->given;
}
