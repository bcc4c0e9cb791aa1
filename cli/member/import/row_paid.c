/* Finds what had been paid on a debt whose mapping takes only the open amount. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "mapping/column_role.h"

static const struct tl_map_value *principal_of(const struct tl_map_entry *entry)
{
    for (uint32_t i = 0; i < entry->fields && entry->type->code == TL_ENTRY_AGREEMENT; i++)
        if (strcmp(entry->field[i].field->name, "principal_minor") == 0 &&
            entry->field[i].value.parts == 1 && entry->field[i].value.part[0].column >= 0)
            return &entry->field[i].value;
    return NULL;
}

static bool is_open_amount(struct tl_bytes name)
{
    return tl_role_by_name(TL_LIST_OPEN_AMOUNT, name) > tl_role_by_name(TL_LIST_AMOUNT, name);
}

void tl_row_paid_bind(struct tl_row_paid *p, const struct tl_map *map,
                      const struct tl_csv_row *header)
{
    const struct tl_map_value *open = NULL;
    uint32_t best = 0;

    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries && open == NULL; k++)
            open = principal_of(&map->events[i].entry[k]);
    if (open == NULL || map->takes_over || !is_open_amount(open->part[0].name))
        return;
    for (size_t i = 0; i < header->count; i++) {
        const uint32_t score = tl_role_by_name(TL_LIST_AMOUNT, header->field[i]);

        if (score > best && !is_open_amount(header->field[i])) {
            best = score;
            p->amount = i;
            p->open = open;
        }
    }
}

void tl_row_paid_note(struct tl_row_paid *p, const struct tl_map *map, const struct tl_csv_row *row,
                      const struct tl_map_result *result)
{
    struct tl_decimal_style style;
    int64_t whole;
    int64_t open;
    size_t column;

    if (p->open == NULL || result->count == 0)
        return;
    style = p->open->money;
    column = (size_t)p->open->part[0].column;
    if (style.point == 0 && map->point != NULL)
        style.point = map->point[column];
    if (style.point == 0)
        style.point = '.';
    if (p->amount >= row->count || column >= row->count ||
        tl_decimal_parse(row->field[p->amount], &style, &whole) != TL_OK ||
        tl_decimal_parse(row->field[column], &style, &open) != TL_OK || open < 0 || whole <= open)
        return;
    TL_APPEND(p->row, p->count, p->cap,
              (struct tl_row_paid_debt){{result->case_id, 0, whole - open}, (uint32_t)row->line});
}

TL_ORDER(paid_by_line, struct tl_row_paid_debt, TL_ASC(line));

enum tl_status tl_row_paid_keep(struct tl_row_paid *p, const struct tl_batch *batch,
                                struct tl_records *records, struct tl_why *why)
{
    struct tl_paid_before *debts;
    enum tl_status status;
    size_t kept = 0;

    if (p->count == 0)
        return TL_OK;
    debts = tl_mem_new(p->count, sizeof *debts);
    for (const struct tl_batch_item *item = batch->item;
         item < batch->item + batch->count && kept < p->count; item++) {
        const struct tl_row_paid_debt *row =
            item->type == TL_ENTRY_AGREEMENT && item->known == TL_BATCH_NEW
                ? TL_FIND(p->row, p->count, paid_by_line,
                          &(struct tl_row_paid_debt){.line = item->line})
                : NULL;

        if (row != NULL)
            debts[kept++] = (struct tl_paid_before){row->debt.case_id, tl_today(), row->debt.minor};
    }
    status = tl_paid_before_keep(records, debts, kept, why);
    tl_mem_free(debts);
    return status;
}

void tl_row_paid_free(struct tl_row_paid *p)
{
    tl_mem_free(p->row);
}
