/* Maps the rows of a file to entries, quarantines the others, marks repeats, and puts the entries
 * in order of their dates. */

#include "tl/file.h"
#include "tl/file_stream.h"
#include "tl/hash.h"

#include "base/mem.h"
#include "base/spool.h"
#include "base/tell.h"
#include "intake/table.h"
#include "private.h"
#include "row_marks.h"

#include <sys/stat.h>
#include <unistd.h>

struct batch_reader {
    struct tl_batch *batch;
    struct tl_map *map;
    const struct tl_batch_source *source;
    struct tl_map_result result;
    uint8_t *text;
    bool bound;
    struct tl_map_columns columns; /* of the first look */
    struct tl_why *why;
    struct tl_progress progress;
    struct tl_file_writer quarantine;
    struct tl_opened opened;
    struct tl_row_marks marks;
    struct tl_row_currency currency;
    struct tl_row_payment payment;
};

static void quarantine_field(struct tl_file_writer *to, struct tl_bytes field, bool last)
{
    size_t cap = 2u * field.len + 2u;
    uint8_t *memory = tl_mem_new(cap, 1);
    struct tl_buf buf = tl_buf(memory, cap);

    tl_csv_quote(&buf, field);
    (void)tl_file_writer_put(to, tl_buf_bytes(&buf));
    (void)tl_file_writer_put(to, tl_bytes_str(last ? "\r\n" : ","));
    tl_mem_free(memory);
}

#define QUARANTINE_HEAD "line,column,reason,row\r\n"

/* What an earlier run refused is no news of this one.  Only a file that an import made is
 * taken away. */
static void forget_old(const char *path)
{
    char head[sizeof QUARANTINE_HEAD] = "";
    struct stat about;
    FILE *file;
    bool ours;

    if (lstat(path, &about) != 0 || !S_ISREG(about.st_mode) || (file = fopen(path, "r")) == NULL)
        return;
    ours = fread(head, 1, sizeof head - 1u, file) == sizeof head - 1u &&
           strcmp(head, QUARANTINE_HEAD) == 0;
    (void)fclose(file);
    if (ours)
        (void)unlink(path);
}

/* The file is made when the first row is refused, so that none is left behind
 * by an import without trouble. */
static enum tl_status quarantine(struct batch_reader *r, const struct tl_csv_row *row,
                                 const char *column, const char *reason)
{
    struct tl_batch *batch = r->batch;
    char line[32];

    if (batch->rejected++ == 0)
        (void)tl_why_set(&batch->first_reason, TL_ERR_REFUSED, "line %zu: %s", row->line, reason);
    if (r->quarantine.file == NULL) {
        enum tl_status status = tl_file_writer_begin(&r->quarantine, batch->quarantine_path,
                                                     TL_FILE_SECRET, true, r->why);

        if (status != TL_OK)
            return status;
        (void)tl_file_writer_put(&r->quarantine, tl_bytes_str(QUARANTINE_HEAD));
    }
    TL_FORMAT(line, "%zu", row->line);
    quarantine_field(&r->quarantine, tl_bytes_str(line), false);
    quarantine_field(&r->quarantine, tl_bytes_str(column), false);
    quarantine_field(&r->quarantine, tl_bytes_str(reason), false);
    quarantine_field(&r->quarantine, row->raw, true);
    return r->quarantine.error == 0 ? TL_OK : TL_ERR_IO; /* the writer's end names the cause */
}

void tl_batch_ref(struct tl_hash *out, uint16_t type, const struct tl_id *case_id,
                  struct tl_bytes ref)
{
    struct tl_hasher hasher;

    tl_hasher_init(&hasher);
    tl_hasher_u64(&hasher, type);
    tl_hasher_put(&hasher, tl_bytes(case_id->b, TL_ID_BYTES));
    tl_hasher_put(&hasher, ref);
    tl_hasher_done(&hasher, out);
}

TL_ORDER(by_wanted_ref, struct tl_batch_wanted, memcmp(a->ref.b, b->ref.b, TL_BATCH_REF_BYTES));

void tl_batch_lines(const struct tl_batch *batch, struct tl_batch_wanted *wanted, size_t count)
{
    if (count == 0)
        return;
    TL_SORT(wanted, count, by_wanted_ref);
    for (size_t i = 0; i < batch->count; i++) {
        struct tl_batch_wanted key = {.line = 0};
        struct tl_batch_wanted *found;

        (void)memcpy(key.ref.b, batch->item[i].ref, TL_BATCH_REF_BYTES);
        found = TL_FIND(wanted, count, by_wanted_ref, &key);
        if (found != NULL && batch->item[i].known == 0)
            found->line = batch->item[i].line;
    }
}

void tl_batch_add(struct tl_batch *batch, const struct tl_map_made *made, size_t line)
{
    struct tl_batch_item *item;
    struct tl_hash ref;

    batch->item = tl_mem_grow(batch->item, &batch->cap, batch->count + 1u, sizeof *batch->item);
    batch->bytes = tl_mem_grow(batch->bytes, &batch->room, batch->used + made->bytes.len, 1);
    item = &batch->item[batch->count];
    *item = (struct tl_batch_item){.case_id = made->case_id,
                                   .date = made->date,
                                   .type = made->type->code,
                                   .order = (uint32_t)batch->count,
                                   .line = (uint32_t)line,
                                   .len = (uint32_t)made->bytes.len,
                                   .by_facts = (uint8_t)made->by_facts,
                                   .at = batch->used};
    tl_batch_ref(&ref, made->type->code, &made->case_id, made->ref);
    (void)memcpy(item->ref, ref.b, sizeof item->ref);
    (void)memcpy(batch->bytes + batch->used, made->bytes.ptr, made->bytes.len);
    batch->used += made->bytes.len;
    batch->count++;
}

bool tl_batch_add_encoded(struct tl_batch *batch, struct tl_bytes bytes, size_t line)
{
    const struct tl_type_info *type;
    struct tl_entry entry;

    if (tl_entry_decode(&entry, NULL, &type, bytes) != TL_OK)
        return false;
    tl_batch_add(batch,
                 &(struct tl_map_made){type, entry.case_id, entry.value_date, entry.ext_ref, bytes,
                                       TL_MAP_AS_MAPPED},
                 line);
    return true;
}

bool tl_batch_add_entry(struct tl_batch *batch, const struct tl_entry *entry, const void *body,
                        size_t line)
{
    uint8_t memory[2048];
    struct tl_buf buf = tl_buf(memory, sizeof memory);

    return tl_entry_encode(&buf, entry, body) &&
           tl_batch_add_encoded(batch, tl_buf_bytes(&buf), line);
}

bool tl_batch_rename(struct tl_batch *batch, size_t index, struct tl_bytes ref)
{
    struct tl_batch_item *item = &batch->item[index];
    uint8_t memory[2048];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_entry entry;
    union tl_body body;
    struct tl_hash hash;

    if (tl_entry_decode(&entry, &body, NULL, tl_batch_entry(batch, index)) != TL_OK)
        return false;
    entry.ext_ref = ref;
    if (!tl_entry_encode(&buf, &entry, &body))
        return false;
    batch->bytes = tl_mem_grow(batch->bytes, &batch->room, batch->used + buf.len, 1);
    (void)memcpy(batch->bytes + batch->used, memory, buf.len);
    item->at = batch->used;
    item->len = (uint32_t)buf.len;
    item->other_len = 0;
    batch->used += buf.len;
    tl_batch_ref(&hash, item->type, &item->case_id, ref);
    (void)memcpy(item->ref, hash.b, sizeof item->ref);
    return true;
}

/* The first row, where it names the columns, is done with. */
static enum tl_status bind(struct batch_reader *r, const struct tl_csv_row *row, bool *header)
{
    enum tl_status status;

    *header = !r->bound && r->map->header;
    if (r->bound)
        return TL_OK;
    r->bound = true;
    status = tl_map_bind(r->map, r->map->header ? row : NULL, r->why);
    if (status == TL_OK && r->map->header && r->source->paid != NULL)
        tl_row_paid_bind(r->source->paid, r->map, row);
    return status;
}

static enum tl_status bad_header(const struct batch_reader *r, const char *reason)
{
    return tl_why_set(r->why, TL_ERR_ENCODING, "the header row is malformed: %s", reason);
}

/* ---- a first look ---- */

static enum tl_status look_row(void *context, const struct tl_csv_row *row)
{
    struct batch_reader *r = context;
    bool header;
    enum tl_status status = bind(r, row, &header);

    if (status == TL_OK && r->columns.column == NULL) {
        tl_columns_init(&r->columns, r->map->column_count);
        r->columns.listener = r->source->listener;
        tl_row_marks_bind(&r->marks, r->map, header ? row : NULL);
    }
    if (status != TL_OK || header)
        return status;
    tl_progress_step(&r->progress, row->line);
    tl_marks_look(&r->marks.marks, row);
    r->result.columns = &r->columns;
    /* What a row is refused for is told when it is read. */
    if (tl_map_row(r->map, row, &r->result) != TL_OK)
        r->result.count = 0;
    tl_opened_look(&r->opened, &r->result);
    r->result.columns = NULL;
    return TL_OK;
}

static enum tl_status look_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    const struct batch_reader *r = context;

    (void)row;
    return r->bound ? TL_OK : bad_header(r, reason);
}

/* ---- the rows ---- */

static void add_made(struct tl_batch *batch, const struct tl_map_result *result, size_t line)
{
    for (uint32_t i = 0; i < result->count; i++) {
        const struct tl_bytes other = result->other_ref[i];

        tl_batch_add(batch, &result->made[i], line);
        if (other.len == 0)
            continue;
        batch->bytes = tl_mem_grow(batch->bytes, &batch->room, batch->used + other.len, 1);
        (void)memcpy(batch->bytes + batch->used, other.ptr, other.len);
        batch->used += other.len;
        batch->item[batch->count - 1u].other_len = (uint8_t)other.len;
    }
}

/* A file without personal data names no address, so its consents are for the stored ones. */
static void add_consents(struct tl_batch *batch, const struct tl_map_result *result)
{
    for (uint32_t i = 0; i < result->count && batch->people.count > 0; i++) {
        const struct tl_map_made *made = &result->made[i];

        if (made->type->code == TL_ENTRY_CONSENT || made->type->code == TL_ENTRY_ADDRESS)
            tl_people_consent(&batch->people, &made->case_id, made->bytes);
    }
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct batch_reader *r = context;
    struct tl_row_sighted *sighted = r->source->sighted;
    bool header;
    enum tl_status status = bind(r, row, &header);

    if (status != TL_OK || header)
        return status;
    r->batch->rows++;
    tl_progress_step(&r->progress, r->batch->rows);
    if (tl_map_row(r->map, row, &r->result) != TL_OK) {
        if (r->result.damaged && r->batch->damaged == 0)
            r->batch->damaged = row->line;
        return quarantine(r, row, r->result.column, r->result.why.text);
    }
    status = tl_row_marks_check(&r->marks, row, &r->result);
    if (status == TL_OK)
        status = tl_row_currency_check(&r->currency, row, &r->result, r->why);
    if (status == TL_OK)
        status = tl_row_payment_check(&r->payment, row, &r->result, r->why);
    if (status == TL_OK && sighted != NULL)
        status = tl_row_sighted_check(sighted, &r->result);
    if (status != TL_OK)
        return status == TL_ERR_REFUSED ? quarantine(r, row, "", r->result.why.text) : status;
    if (r->result.skipped)
        tl_skips_add(&r->batch->skips, r->map, row, &r->result,
                     sighted != NULL && sighted->skipped ? "another route has recorded the payment"
                                                         : NULL);
    r->batch->skipped += r->result.skipped;
    r->batch->mapped += !r->result.skipped;
    if (r->source->paid != NULL)
        tl_row_paid_note(r->source->paid, r->map, row, &r->result);
    add_made(r->batch, &r->result, row->line);
    tl_doubtful_places_add(&r->batch->places, &r->result, row->line);
    r->batch->people.line = (uint32_t)row->line;
    for (uint32_t i = 0; i < r->result.texts; i++)
        tl_people_add(&r->batch->people, &r->result.case_id, &r->result.text_of[i]);
    add_consents(r->batch, &r->result);
    r->batch->people.line = 0;
    if (r->result.count > 0)
        tl_batch_names_add(&r->batch->names, &r->result, row->line);
    return tl_stash_status(&r->batch->people.stash, r->why);
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct batch_reader *r = context;

    if (!r->bound)
        return bad_header(r, reason);
    r->batch->rows++;
    return quarantine(r, row, "", reason);
}

/* Hands every row to the sink, from the one that names the columns on. */
static enum tl_status read_rows(struct batch_reader *r, const char *path,
                                const struct tl_csv_sink *sink, bool quiet)
{
    const struct tl_table_wants wants = {
        .sheet = r->map->sheet,
        .encoding = r->map->given_encoding,
        .usual_encoding = r->map->encoding,
        .style = {r->map->date_format, r->map->money.point, r->map->column_format},
        .delimiter = r->map->delimiter,
        .headless = !r->map->header,
        .quiet = quiet,
        .listener = r->source->listener,
        .names = tl_map_names,
        .context = r->map};
    enum tl_status status;

    r->bound = false;
    tl_progress_start(&r->progress, r->source->listener,
                      quiet ? "checking columns" : "reading rows", 0);
    status = tl_table_read(path, &wants, sink, &r->batch->found, r->why);
    tl_progress_end(&r->progress);
    return status == TL_OK && !r->bound ? tl_why_set(r->why, TL_ERR_ENCODING, "the file is empty")
                                        : status;
}

struct tl_batch_change *tl_batch_changed(struct tl_batch *batch, uint32_t line, uint16_t type,
                                         enum tl_batch_known known, const char *what)
{
    struct tl_batch_change *change;

    change = TL_APPENDED(batch->change, batch->changes, batch->change_cap);
    *change = (struct tl_batch_change){.line = line, .type = type, .known = (uint8_t)known};
    TL_SHORTEN(change->what, "%s", what);
    return change;
}

TL_ORDER(by_ref, struct tl_batch_item, memcmp(a->ref, b->ref, sizeof a->ref), TL_ASC(date),
         TL_ASC(order));
TL_ORDER(by_date, struct tl_batch_item, TL_ASC(date), TL_ASC(order));

static void compare_in_file(struct tl_batch *batch, size_t first, size_t later)
{
    const struct tl_batch_item *item = &batch->item[later];
    const struct tl_bytes a = tl_batch_entry(batch, first);
    const struct tl_bytes b = tl_batch_entry(batch, later);
    struct tl_batch_change *change;
    char what[TL_REPEAT_TEXT];

    if (!tl_repeat_differs(a, b, TL_REPEAT_OF_FILE, what))
        return;
    change = tl_batch_changed(batch, item->line, item->type, TL_BATCH_IN_FILE, what);
    change->case_id = item->case_id;
    change->other_debtor = tl_repeat_other_debtor(a, b);
}

/* Of entries with one reference only the first (by date) is wanted. */
void tl_batch_order(struct tl_batch *batch)
{
    size_t first = 0;

    if (batch->count < 2)
        return;
    TL_SORT(batch->item, batch->count, by_ref);
    for (size_t i = 1; i < batch->count; i++)
        if (memcmp(batch->item[i].ref, batch->item[i - 1u].ref, TL_BATCH_REF_BYTES) == 0) {
            batch->item[i].known = TL_BATCH_IN_FILE;
            compare_in_file(batch, first, i);
            batch->repeated++;
        } else {
            first = i;
        }
    TL_SORT(batch->item, batch->count, by_date);
}

/* What is sorted: small, so that the items themselves need not be looked at. */
struct sorted {
    struct tl_id case_id;
    uint32_t item;
};

TL_ORDER(by_case_and_item, struct sorted, TL_ASC(case_id), TL_ASC(item));

uint32_t *tl_batch_by_case(const struct tl_batch *batch)
{
    size_t count = batch->count;
    struct sorted *sorted = tl_mem_new(count, sizeof *sorted);
    uint32_t *index;

    for (size_t i = 0; i < count; i++)
        sorted[i] = (struct sorted){batch->item[i].case_id, (uint32_t)i};
    TL_SORT(sorted, count, by_case_and_item);
    index = tl_mem_new(count, sizeof *index);
    for (size_t i = 0; i < count; i++)
        index[i] = sorted[i].item;
    tl_mem_free(sorted);
    return index;
}

void tl_batch_group(struct tl_batch *batch)
{
    uint32_t *by_case = tl_batch_by_case(batch);

    for (size_t i = 0; i < batch->count; i++)
        batch->item[by_case[i]].order = (uint32_t)i;
    tl_mem_free(by_case);
}

static enum tl_status read_all(struct batch_reader *r)
{
    const struct tl_csv_sink first = {look_row, look_bad, r};
    const struct tl_csv_sink rows = {on_row, on_bad, r};
    struct tl_spool spool;
    enum tl_status status = tl_spool_open(&spool, r->source->path, r->source->temp_dir, r->why);

    if (status != TL_OK)
        return status;
    status = read_rows(r, spool.path, &first, true);
    /* What each column means is settled before any of its values is taken. */
    if (status == TL_OK)
        status = tl_map_settled(r->map, &r->columns, r->why);
    tl_columns_free(&r->columns);
    tl_marks_settle(&r->marks.marks);
    if (status == TL_OK)
        status = read_rows(r, spool.path, &rows, false);
    tl_spool_close(&spool);
    return status;
}

enum tl_status tl_batch_read(struct tl_batch *batch, struct tl_map *map,
                             const struct tl_batch_source *source, struct tl_why *why)
{
    struct batch_reader *r = tl_mem_new(1, sizeof *r);
    enum tl_status status;

    *batch = (struct tl_batch){.quarantine_path = source->quarantine,
                               .people.stash.temp_dir = source->temp_dir};
    r->batch = batch;
    r->map = map;
    r->source = source;
    r->currency.listener = source->listener;
    r->currency.client = source->client;
    r->currency.marks = &r->marks.marks;
    r->payment =
        (struct tl_row_payment){.map = map, .client = source->client, .listener = source->listener};
    r->currency.opened = r->payment.opened = &r->opened;
    r->why = why;
    r->text = tl_mem_new(TL_MAP_TEXT_BYTES, 1);
    r->result.text = tl_buf(r->text, TL_MAP_TEXT_BYTES);
    status = read_all(r);
    status = tl_file_writer_end(&r->quarantine, status, why);
    tl_wipe(r->text, TL_MAP_TEXT_BYTES);
    tl_row_marks_free(&r->marks);
    tl_row_currency_free(&r->currency);
    if (status == TL_OK)
        tl_row_payment_report(&r->payment);
    tl_row_payment_free(&r->payment);
    tl_opened_free(&r->opened);
    tl_mem_free(r->text);
    tl_mem_free(r);
    if (status == TL_OK && batch->rejected == 0)
        forget_old(source->quarantine);
    if (status == TL_OK)
        tl_batch_order(batch);
    else
        tl_batch_free(batch);
    return status;
}

void tl_batch_free(struct tl_batch *batch)
{
    tl_mem_free(batch->change);
    tl_mem_free(batch->item);
    tl_mem_free(batch->bytes);
    tl_people_free(&batch->people);
    tl_batch_names_free(&batch->names);
    *batch = (struct tl_batch){0};
}
