/* Lists the pages and the forms, for the reference pages and the tests. */
#include "areas.h"
#include "case/case.h"
#include "forms/forms.h"

static void add(struct tl_json *rows, struct tl_json *take_path,
                const struct tl_operation *operation)
{
    struct tl_json *row = TL_OBJECT(TL_TREE("path", take_path));

    if (operation != NULL) {
        tl_json_set_str(row, "operation", operation->name);
        tl_json_set_str(row, "summary", operation->summary);
    }
    tl_json_add(rows, row);
}

struct tl_json *tl_pages_describe(void)
{
    struct tl_json *rows = tl_json_array();

    for (const struct tl_page_route *const *area = tl_staff_pages.areas; *area != NULL; area++)
        for (const struct tl_page_route *route = *area; route->method != NULL; route++)
            if (route->method[0] == 'G')
                add(rows, tl_json_str(route->path), NULL);
    for (const struct tl_case_form *form = tl_case_forms; form != NULL;
         form = tl_case_form_after(form))
        add(rows, tl_say("/cases/{id}/%s", form->path), form->operation);
    for (const struct tl_plain_form *form = tl_plain_forms; form->path != NULL; form++)
        add(rows, tl_say("/forms/%s", form->path), form->operation);
    return rows;
}
