/* Stores a debit file's content, and then writes it. */
#include "private.h"

#include "base/mem.h"
#include "gate/gate.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/file.h"

#include <time.h>

#define FILE_BYTES_MAX (256u << 20)

static struct tl_hash digest_of(struct tl_bytes bytes)
{
    struct tl_hash digest;

    tl_hash_domain(&digest, "debit file", bytes);
    return digest;
}

/* The bytes hold account numbers: free_bytes wipes them. */
static struct tl_buf bytes_of(const struct tl_order *order)
{
    const size_t cap = (order->count + 1u) * TL_ORDER_ITEM_BYTES;
    struct tl_buf out = tl_buf(tl_mem_new(cap, 1), cap);
    struct tl_order whole = *order;

    whole.item = tl_mem_new(order->count + 1u, sizeof *whole.item);
    whole.count = 0;
    for (const struct tl_order_item *item = order->item; item < order->item + order->count; item++)
        if (item == order->item || strcmp(item->debit.id, item[-1].debit.id) != 0) {
            whole.item[whole.count] = *item;
            whole.item[whole.count++].debit.amount_minor = item->debit.whole_minor;
        }
    if (order->originator.scheme == TL_SCHEME_ACH)
        tl_order_nacha(&out, &whole);
    else
        tl_order_pain008(&out, &whole);
    tl_order_free(&whole);
    TL_CHECK(!out.full);
    return out;
}

static void free_bytes(struct tl_buf *bytes)
{
    tl_mem_free_wiped(bytes->ptr, bytes->len);
}

void tl_order_free(struct tl_order *order)
{
    tl_mem_free_wiped(order->item, order->count * sizeof *order->item);
    order->item = NULL;
    order->count = 0;
}

void tl_debit_file_path(char out[TL_PATH_MAX], struct tl_debit_session *d, const char *folder,
                        const struct tl_order *order)
{
    char name[64];

    TL_FORMAT(name, "debits-%s-%s.%s", TL_DATE(order->made_on), order->id,
              order->originator.scheme == TL_SCHEME_ACH ? "ach" : "xml");
    if (!tl_path_join(out, TL_PATH_MAX, folder, name) && d->status == TL_OK)
        d->status = tl_why_field(d->why, TL_ERR_LIMIT, "folder", "the folder's path is too long");
}

/* ---- reading the records ---- */

static void take_file(struct tl_debit_files *list, const struct tl_db_row *row)
{
    struct tl_debit_file *file;

    file = TL_APPENDED(list->item, list->count, list->cap);
    *file =
        (struct tl_debit_file){.order = {.made_on = (int32_t)tl_row_int(row, "made_on"),
                                         .minute = (uint32_t)tl_row_int(row, "minute") % 1440u,
                                         .nth = (uint32_t)tl_row_int(row, "nth") % TL_ORDERS_A_DAY},
                               .written = tl_row_int(row, "written") != 0};
    TL_FORMAT(file->order.id, "%.*s", (int)tl_row_bytes(row, "name").len,
              (const char *)tl_row_bytes(row, "name").ptr);
    tl_originator_parse(&file->order.originator,
                        tl_row_int(row, "kind") == TL_SCHEME_ACH ? TL_SCHEME_ACH : TL_SCHEME_SEPA,
                        tl_row_bytes(row, "settings"));
    TL_FORMAT(file->path, "%.*s", (int)tl_row_bytes(row, "path").len,
              (const char *)tl_row_bytes(row, "path").ptr);
    if (tl_row_bytes(row, "digest").len == TL_HASH_BYTES)
        (void)memcpy(file->digest.b, tl_row_bytes(row, "digest").ptr, TL_HASH_BYTES);
}

struct tl_debit_files tl_debit_files_where(struct tl_debit_session *d, const char *condition,
                                           struct tl_cell value)
{
    struct tl_debit_files list = {.item = NULL};
    TL_TEXT(sql,
            "SELECT name, kind, made_on, minute, nth, settings, path, digest, written FROM"
            " debit_file WHERE %s ORDER BY made_on, kind, nth",
            condition);

    if (d->status == TL_OK)
        TL_FEW_ROWS (row, d->db, sql, &value, 1)
            take_file(&list, row);
    if (!tl_debiting_ok(d))
        list.count = 0;
    return list;
}

static void note_written(struct tl_debit_session *d, const char *id)
{
    tl_db_begin(d->db);
    tl_db_put(d->db, "UPDATE debit_file SET written = 1 WHERE name = ?", TL_VALUES(id));
    tl_debiting_commit(d);
}

void tl_debit_files_find(struct tl_debit_session *d)
{
    struct tl_debit_files list = tl_debit_files_where(d, "written = ?", tl_cell_int(0));

    for (size_t i = 0; i < list.count; i++) {
        struct tl_file_bytes bytes = {0};
        struct tl_why absent = {0};
        struct tl_hash digest;

        if (tl_file_read(list.item[i].path, FILE_BYTES_MAX, &bytes, &absent) != TL_OK)
            continue;
        digest = digest_of(tl_bytes(bytes.text, bytes.len));
        tl_file_bytes_free(&bytes);
        if (tl_hash_eq(&digest, &list.item[i].digest))
            note_written(d, list.item[i].order.id);
    }
    tl_mem_free(list.item);
}

/* ---- storing ---- */

TL_ORDER(by_batch, struct tl_debit, TL_ASC(settle_on), TL_COMPARE(a->retry > 0, b->retry > 0),
         TL_ASC(type));
TL_ORDER(in_order, struct tl_order_item, by_batch(&a->debit, &b->debit), TL_ASC(first),
         TL_ASC(debit.case_id));

/* A business's jobs have several names for one account. */
static bool is_one_debit(const struct tl_order_item *a, const struct tl_order_item *b)
{
    const struct tl_debit_account *x = &a->account;
    const struct tl_debit_account *y = &b->account;

    return memcmp(a->first.b, b->first.b, TL_ID_BYTES) == 0 &&
           by_batch(&a->debit, &b->debit) == 0 && strcmp(x->number, y->number) == 0 &&
           strcmp(x->routing, y->routing) == 0 && strcmp(x->kind, y->kind) == 0 &&
           strcmp(x->mandate, y->mandate) == 0 &&
           (strcmp(x->holder, y->holder) == 0 || strcmp(x->type, "CCD") == 0 ||
            strcmp(x->type, "B2B") == 0);
}

void tl_order_join(struct tl_order *order)
{
    TL_SORT(order->item, order->count, in_order);
    for (size_t from = 0, to = 0; from < order->count; from = to) {
        int64_t whole = 0;

        for (; to < order->count && is_one_debit(&order->item[from], &order->item[to]); to++)
            whole += order->item[to].debit.amount_minor;
        for (size_t i = from; i < to; i++)
            order->item[i].debit.whole_minor = whole;
    }
}

/* Trace numbers must rise within a batch, so a file does not span the point where they wrap. */
static void number_items(struct tl_debit_session *d, struct tl_order *order)
{
    int64_t serial = tl_db_number(d->db, "SELECT coalesce(max(serial), 0) FROM debit", NULL, 0, 0);
    unsigned batches = 0;

    if (serial % TL_TRACE_SERIALS + 2 * (int64_t)order->count + 2 >= TL_TRACE_SERIALS)
        serial += TL_TRACE_SERIALS - serial % TL_TRACE_SERIALS;
    tl_order_join(order);
    for (size_t i = 0; i < order->count; i++) {
        struct tl_debit *debit = &order->item[i].debit;
        const bool first = i == 0 || by_batch(debit, &order->item[i - 1u].debit) != 0;
        const bool joined = i > 0 && is_one_debit(&order->item[i - 1u], &order->item[i]);

        batches += first;
        serial += first ? 2 : !joined;
        debit->serial = serial;
        debit->returned_on = TL_DATE_NONE;
        if (joined)
            (void)memcpy(debit->id, order->item[i - 1u].debit.id, sizeof debit->id);
        else
            tl_debit_new_id(debit->id, "TD");
        (void)memcpy(debit->file, order->id, sizeof debit->file);
        TL_FORMAT(debit->batch, "%.13s-%u", order->id, batches % 100u);
    }
}

static uint32_t minute_now(void)
{
    const time_t now = (time_t)(tl_clock_wall_ms() / 1000u);
    struct tm here;

    return localtime_r(&now, &here) != NULL ? (uint32_t)(here.tm_hour * 60 + here.tm_min) : 0;
}

static void insert_file(struct tl_debit_session *d, const struct tl_order *order, const char *path)
{
    struct tl_buf bytes = bytes_of(order);
    const struct tl_hash digest = digest_of(tl_buf_bytes(&bytes));
    char *settings = tl_originator_text(&order->originator);

    tl_db_put(d->db, "INSERT INTO debit_file VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0)",
              TL_VALUES(order->id, order->originator.scheme, order->made_on, order->minute,
                        order->nth, settings, path,
                        tl_cell_blob(tl_bytes(digest.b, TL_HASH_BYTES))));
    tl_mem_free(settings);
    free_bytes(&bytes);
}

void tl_debit_file_store(struct tl_debit_session *d, struct tl_order *order, const char *folder)
{
    const struct tl_cell today[] = {tl_cell_int(d->today), tl_cell_int(order->originator.scheme)};
    char path[TL_PATH_MAX];

    tl_debit_new_id(order->id, "TF");
    order->made_on = d->today;
    order->minute = minute_now();
    order->nth = (uint32_t)tl_db_number(
        d->db, "SELECT count(*) FROM debit_file WHERE made_on = ? AND kind = ?", today, 2, 0);
    if (order->nth >= TL_ORDERS_A_DAY && d->status == TL_OK)
        d->status =
            tl_why_set(d->why, TL_ERR_LIMIT, "a day has at most %u debit files", TL_ORDERS_A_DAY);
    tl_debit_file_path(path, d, folder, order);
    if (!tl_debiting_ok(d))
        return;
    number_items(d, order);
    insert_file(d, order, path);
    for (size_t i = 0; i < order->count; i++) {
        tl_clearance_require(order->item[i].clearance, TL_GATE_TAKE);
        tl_debit_insert(d, &order->item[i].debit);
    }
}

/* ---- writing ---- */

static void write_bytes(struct tl_debit_session *d, const struct tl_order *order,
                        const char *folder, const struct tl_hash *expected)
{
    struct tl_buf bytes = bytes_of(order);
    const struct tl_hash digest = digest_of(tl_buf_bytes(&bytes));
    char path[TL_PATH_MAX];

    tl_debit_file_path(path, d, folder, order);
    if (d->status == TL_OK && expected != NULL && !tl_hash_eq(&digest, expected))
        d->status = TL_ERR_CONFLICT;
    if (d->status == TL_OK)
        d->status = tl_file_write(path, tl_buf_bytes(&bytes), TL_FILE_SECRET, d->why);
    if (d->status == TL_OK)
        note_written(d, order->id);
    free_bytes(&bytes);
}

void tl_debit_file_write(struct tl_debit_session *d, const struct tl_order *order,
                         const char *folder)
{
    if (d->status == TL_OK)
        write_bytes(d, order, folder, NULL);
}

static void read_item(struct tl_debit_session *d, struct tl_order_item *item)
{
    struct tl_debit_case debt;

    if (tl_debit_case_load(&debt, d, &item->debit.case_id))
        d->status = tl_debit_account_read(&item->account, d->ws->client, &debt.c, d->why);
    tl_debit_case_free(&debt);
    if (tl_debiting_ok(d) &&
        (item->debit.state == TL_DEBIT_CANCELED ||
         tl_debit_account_fault(&item->account, (enum tl_scheme)item->debit.scheme) != NULL))
        d->status = TL_ERR_CONFLICT;
}

static struct tl_order order_again(struct tl_debit_session *d, const struct tl_debit_file *file)
{
    struct tl_debits debits = tl_debits_where(d, "file = ?", TL_VALUES(file->order.id));
    struct tl_order order = file->order;

    order.item = tl_mem_new(debits.count + 1u, sizeof *order.item);
    for (; order.count < debits.count && d->status == TL_OK; order.count++) {
        order.item[order.count].debit = debits.item[order.count];
        read_item(d, &order.item[order.count]);
    }
    tl_mem_free(debits.item);
    return order;
}

static void again_end(struct tl_debit_session *d, struct tl_order *order)
{
    if (d->status == TL_ERR_CONFLICT)
        (void)tl_why_field(d->why, d->status, "unwritten",
                           "cannot write file %s again: one of its debits was canceled, or an"
                           " account in the vault has changed",
                           order->id);
    tl_order_free(order);
}

void tl_debit_file_again(struct tl_debit_session *d, const struct tl_debit_file *file,
                         const char *folder, const struct tl_clearance *clearance)
{
    struct tl_order order = order_again(d, file);

    if (!file->written)
        tl_clearance_require(clearance, TL_GATE_TAKE);
    if (d->status == TL_OK)
        write_bytes(d, &order, folder, &file->digest);
    again_end(d, &order);
}

void tl_debit_file_stream(struct tl_debit_session *d, const struct tl_debit_file *file, FILE *to,
                          struct tl_json *cases)
{
    struct tl_order order = order_again(d, file);

    if (d->status == TL_OK) {
        struct tl_buf bytes = bytes_of(&order);
        const struct tl_hash digest = digest_of(tl_buf_bytes(&bytes));

        if (!tl_hash_eq(&digest, &file->digest))
            d->status = TL_ERR_CONFLICT;
        else if (fwrite(bytes.ptr, 1, bytes.len, to) != bytes.len)
            d->status = tl_why_errno(d->why, TL_ERR_IO, "cannot write the debit file");
        free_bytes(&bytes);
    }
    for (size_t i = 0; i < order.count; i++)
        tl_json_add(cases, tl_json_hex(tl_bytes(order.item[i].debit.case_id.b, TL_ID_BYTES)));
    again_end(d, &order);
}
