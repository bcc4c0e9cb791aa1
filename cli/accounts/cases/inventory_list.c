/* Reads a party's list of placed cases from CSV, orders and sums it, and lays two lists side by
 * side. */
#include "inventory_list.h"

#include "tl/check.h"
#include "tl/merkle.h"
#include "workspace/map.h"

#include "base/decimal.h"
#include "base/mem.h"
#include "base/spool.h"
#include "intake/column.h"
#include "intake/table.h"
#include "mapping/case_name.h"
#include "mapping/map.h"
#include "mapping/map_column.h"

/* ---- a list ------------------------------------------------------------ */

enum tl_status tl_inventory_list_add(struct tl_inventory_list *list,
                                     const struct tl_inventory_item *item)
{
    int64_t balance = item->row.balance_minor;

    if (balance < 0 || balance > INT64_MAX - list->total_minor || list->count == UINT32_MAX)
        return TL_ERR_RANGE;
    TL_APPEND(list->item, list->count, list->cap, *item);
    list->total_minor += balance;
    return TL_OK;
}

void tl_inventory_list_free(struct tl_inventory_list *list)
{
    tl_mem_free(list->item);
    *list = (struct tl_inventory_list){0};
}

TL_ORDER(by_case, struct tl_inventory_item, TL_ASC(row.case_id));

bool tl_inventory_pair_next(struct tl_inventory_pair *pair)
{
    const struct tl_inventory_item *a =
        pair->next_a < pair->a->count ? &pair->a->item[pair->next_a] : NULL;
    const struct tl_inventory_item *b =
        pair->next_b < pair->b->count ? &pair->b->item[pair->next_b] : NULL;
    int order = a == NULL ? 1 : b == NULL ? -1 : by_case(a, b);

    pair->in_a = order <= 0 ? a : NULL;
    pair->in_b = order >= 0 ? b : NULL;
    pair->next_a += pair->in_a != NULL;
    pair->next_b += pair->in_b != NULL;
    return a != NULL || b != NULL;
}

/* ---- as a statement ---------------------------------------------------- */

void tl_inventory_list_sum(const struct tl_inventory_list *list, struct tl_body_inventory *body)
{
    struct tl_frontier tree;
    struct tl_hash hash;

    tl_frontier_init(&tree);
    for (size_t i = 0; i < list->count; i++) {
        uint8_t bytes[64];
        struct tl_buf out = tl_buf(bytes, sizeof bytes);

        tl_record_write(&tl_inventory_row_record, &list->item[i].row, &out);
        TL_CHECK(!out.full);
        tl_merkle_leaf(&hash, tl_buf_bytes(&out));
        tl_frontier_add(&tree, &hash);
    }
    tl_frontier_root(&tree, &body->root);
    body->cases = (uint32_t)list->count;
    body->total_minor = list->total_minor;
}

size_t tl_inventory_list_rows(const struct tl_inventory_list *list, size_t from,
                              struct tl_body_inventory *body, struct tl_buf *out)
{
    size_t to = from;

    out->len = 0;
    body->rows = (struct tl_list){TL_BYTES_NONE, 0};
    while (to < list->count && to - from < TL_INVENTORY_ROWS_MAX)
        tl_list_add(&body->rows, out, &tl_inventory_row_record, &list->item[to++].row);
    TL_CHECK(!out->full);
    return to - from;
}

/* ---- out of a file ----------------------------------------------------- */

struct inventory_reader {
    struct tl_inventory_list *list;
    const struct tl_map *map; /* or NULL */
    const struct tl_inventory_file *file;
    struct tl_decimal_style style;
    struct tl_map_columns amounts;
    size_t columns; /* 0: the first row is still to come */
    int case_at;
    int balance_at;
    struct tl_why *why;
};

static enum tl_status header_read(struct inventory_reader *r, const struct tl_csv_row *row)
{
    r->columns = row->count;
    r->case_at = tl_column_find(row, tl_bytes_str("case"));
    r->balance_at = tl_column_find(row, tl_bytes_str("balance"));
    if (r->balance_at < 0) {
        r->balance_at = tl_column_find(row, tl_bytes_str("owed_minor"));
        r->style.exponent = 0;
        r->style.minor = true;
    }
    if (r->case_at < 0 || r->balance_at < 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "no row has the column headings case and balance");
    return TL_OK;
}

/* ---- a first look: how the balances are written ---- */

static enum tl_status look_row(void *context, const struct tl_csv_row *row)
{
    struct inventory_reader *r = context;
    struct tl_map_place place = {r->balance_at, tl_bytes_str("balance"), row->line};
    enum tl_status status = TL_OK;

    if (r->columns == 0) {
        status = header_read(r, row);
        if (status == TL_OK)
            tl_columns_init(&r->amounts, row->count);
    } else if (row->count == r->columns) {
        tl_columns_amount(&r->amounts, &place, &r->style, row->field[r->balance_at]);
    }
    return status;
}

/* ---- the rows ---- */

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct inventory_reader *r = context;
    struct tl_inventory_item item = {.line = row->line};
    enum tl_status status;

    if (r->columns == 0)
        return header_read(r, row);
    if (row->count != r->columns)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu has %zu cells, but the header has %zu",
                          row->line, row->count, r->columns);
    status = tl_case_cell(&item.row.case_id, row, (size_t)r->case_at, r->map, r->why);
    if (status != TL_OK)
        return status;
    if (tl_decimal_parse(row->field[r->balance_at], &r->style, &item.row.balance_minor) != TL_OK ||
        tl_inventory_list_add(r->list, &item) != TL_OK)
        return tl_why_set(r->why, TL_ERR_RANGE,
                          "line %zu: the balance must be an amount in the currency, zero or more",
                          row->line);
    return TL_OK;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    return tl_why_set(((struct inventory_reader *)context)->why, TL_ERR_ENCODING, "line %zu: %s",
                      row->line, reason);
}

static enum tl_status pass(struct inventory_reader *r, const char *path,
                           const struct tl_csv_sink *sink, bool quiet)
{
    const char *names[] = {"case", "balance", "owed_minor", NULL};
    const struct tl_table_wants wants = {.listener = r->file->listener,
                                         .sheet = r->file->sheet,
                                         .quiet = quiet,
                                         .names = tl_table_names_any,
                                         .context = names};
    enum tl_status status;

    r->columns = 0;
    status = tl_table_read(path, &wants, sink, NULL, r->why);
    return status == TL_OK && r->columns == 0 ? tl_why_set(r->why, TL_ERR_ENCODING, "it is empty")
                                              : status;
}

static enum tl_status point_settle(struct inventory_reader *r)
{
    char *points = tl_mem_new(r->amounts.count + 1u, 1);
    enum tl_status status = tl_columns_settle(&r->amounts, points, NULL, r->why);

    r->style.point = points[r->balance_at];
    tl_mem_free(points);
    return status;
}

static enum tl_status rows_read(struct inventory_reader *r, const char *path)
{
    const struct tl_csv_sink first = {look_row, tl_csv_pass_over, r};
    const struct tl_csv_sink rows = {on_row, on_bad, r};
    struct tl_spool spool;
    enum tl_status status = tl_spool_open(&spool, path, r->file->temp_dir, r->why);

    if (status != TL_OK)
        return status;
    status = pass(r, spool.path, &first, true);
    if (status == TL_OK)
        status = point_settle(r);
    tl_columns_free(&r->amounts);
    if (status == TL_OK)
        status = pass(r, spool.path, &rows, false);
    tl_spool_close(&spool);
    return status;
}

static enum tl_status put_in_order(struct tl_inventory_list *list, struct tl_why *why)
{
    TL_SORT(list->item, list->count, by_case);
    for (size_t i = 1; i < list->count; i++)
        if (by_case(&list->item[i - 1u], &list->item[i]) == 0)
            return tl_why_set(why, TL_ERR_ENCODING, "lines %zu and %zu name the same case",
                              list->item[i - 1u].line, list->item[i].line);
    return TL_OK;
}

enum tl_status tl_inventory_list_read(struct tl_inventory_list *list,
                                      const struct tl_inventory_file *file, struct tl_why *why)
{
    struct inventory_reader r = {.list = list,
                                 .file = file,
                                 .style = {.group = TL_GROUP_ANY, .exponent = file->decimals},
                                 .why = why};
    struct tl_map *map = tl_mem_new(1, sizeof *map);
    enum tl_status status =
        file->map != NULL ? tl_workspace_map(file->ws, map, file->map, why) : TL_OK;

    *list = (struct tl_inventory_list){0};
    if (status == TL_OK) {
        r.map = file->map != NULL ? map : NULL;
        r.style.point = (char)(r.map != NULL ? map->money.point : 0);
        status = rows_read(&r, file->path);
        if (r.map != NULL)
            tl_map_free(map);
    }
    if (status == TL_OK)
        status = put_in_order(list, why);
    if (status != TL_OK)
        tl_inventory_list_free(list);
    tl_mem_free(map);
    return status;
}
