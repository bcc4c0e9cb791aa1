/* Runs the steps that read a list of open items. */
#include "reader.h"

#include "base/mem.h"
#include "base/tell.h"

static enum tl_status steps_run(struct tl_open_reader *r)
{
    static enum tl_status (*const steps[])(struct tl_open_reader *) = {
        tl_layout_read, tl_columns_find,         tl_forms_find_point, tl_amount_columns_find,
        tl_forms_find,  tl_terms_find,           tl_rows_classify,    tl_groups_follow,
        tl_kinds_read,  tl_unused_columns_check, tl_merge_rows,       tl_addresses_read};
    enum tl_status status = TL_OK;

    r->entries = tl_mem_new(r->cells.count, sizeof *r->entries);
    for (size_t i = 0; i < TL_COUNT(steps) && status == TL_OK; i++)
        status = steps[i](r);
    if (status != TL_OK)
        return status;
    tl_totals_check(r);
    tl_items_write(r);
    tl_other_columns_read(r);
    tl_layout_write(r);
    if (!tl_open_has(r, TL_LIST_DUE_ON) && r->terms == TL_NO_COLUMN)
        tl_warn(r->request->listener, NULL, "the list has no due dates");
    return TL_OK;
}

enum tl_status tl_open_list_read(struct tl_open_list *list,
                                 const struct tl_open_list_request *request, struct tl_why *why)
{
    struct tl_open_reader r = {.request = request,
                               .list = list,
                               .why = why,
                               .home_amount = TL_NO_COLUMN,
                               .cells = {.texts = &list->texts}};
    enum tl_status status;

    *list = (struct tl_open_list){.as_of = TL_DATE_NONE,
                                  .layout = "",
                                  .unused = "",
                                  .unused_of_customers = "",
                                  .question = {.key = "", .text = ""}};
    status = tl_cells_read(&r.cells, request->path,
                           (struct tl_table_wants){.sheet = request->sheet,
                                                   .encoding = request->encoding,
                                                   .usual_encoding = request->usual_encoding,
                                                   .listener = request->listener},
                           why);
    if (status == TL_OK)
        status = steps_run(&r);
    tl_cells_free(&r.cells);
    tl_index_free(&r.setting_index);
    tl_index_free(&r.customer_index);
    tl_mem_free(r.settings);
    tl_mem_free(r.entries);
    return status;
}

void tl_open_list_free(struct tl_open_list *list)
{
    tl_mem_free(list->items);
    tl_mem_free(list->customers);
    tl_mem_free(list->unlisted);
    tl_mem_free(list->skipped);
    tl_mem_free(list->closed);
    tl_texts_free(list->texts);
    *list = (struct tl_open_list){0};
}
