/* A furnisher's side of a delivery: keeps the records of a file, and sends them to each bureau.
 *
 * The records are kept before their reports are recorded, and sent afterward.  Only those that the
 * ledger vouches for leave, so an export that was cut off still delivers what it had recorded. */
#include "metro2_delivery.h"
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/submit_today.h"
#include "result/emit.h"
#include "vault/shared_documents.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"

#include "tl/hash.h"

/* The routine leaves a file alone for so long, because its export may still be recording. */
#define RECORDING_S 3600
#define PARTS_MAX   128u
/* A part is full long before a document is, so that no request takes long. */
#define PART_BYTES (16u << 20)

static const struct tl_column columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1), TL_COLUMN("number", "file", NUMBER, .rank = 2),
    TL_COLUMN("bureau", "bureau", MEMBER, .rank = 1),
    TL_COLUMN("tradelines", "tradelines", NUMBER, .rank = 1), TL_COLUMN_END};
const struct tl_shape tl_tradelines_sent_shape = {
    "metro2.send",
    "Files sent",
    {{.list = true, .empty = "No file waits to be sent.", .columns = columns}}};

static struct tl_id id_of(uint32_t furnisher, uint32_t bureau, struct tl_hasher *content)
{
    struct tl_hash hash;
    struct tl_id id;

    tl_hasher_done(content, &hash);
    memcpy(id.b, hash.b, sizeof id.b);
    memcpy(id.b, TL_FILE_ID_PREFIX, TL_FILE_ID_SENDER);
    id.b[TL_FILE_ID_SENDER] = (uint8_t)furnisher;
    id.b[TL_PARCEL_BUREAU] = (uint8_t)bureau;
    id.b[TL_PARCEL_ATTEMPT] = 0;
    return id;
}

/* ---- keeping ---- */

struct keeper {
    struct tl_stored_file file;
    struct tl_stored_record stored;
    struct tl_metro2_record record;
};

/* The same file for the same bureaus has the same id, so a second export adds nothing. */
static void file_name(struct tl_stored_file *file, const struct tl_metro2_export *export,
                      struct tl_records *records)
{
    struct tl_hasher content;

    tl_hasher_init(&content);
    tl_hasher_put(&content, tl_bytes(file->header, file->header_bytes));
    tl_hasher_u64(&content, export->bureaus);
    for (size_t i = 0; i < export->lines; i++)
        if (export->line[i].left_out == NULL)
            tl_hasher_put(&content, tl_bytes(export->line[i].record_hash.b, TL_HASH_BYTES));
    file->id = id_of(export->member, UINT8_MAX, &content);
    file->number = (uint32_t)tl_db_number(
        records->db, "SELECT count(*) + 1 FROM tradeline_file WHERE own = 1 AND cycle = ?",
        TL_VALUES(file->cycle), 1);
}

static enum tl_status records_keep(struct keeper *k, const struct tl_metro2_export *export,
                                   struct tl_metro2_file *from, struct tl_records *records,
                                   struct tl_why *why)
{
    struct tl_buf header = tl_buf(k->file.header, sizeof k->file.header);
    enum tl_status status = tl_metro2_file_next(from, &k->record, why);

    if (status != TL_OK)
        return status;
    tl_metro2_write(&header, &k->record, export->form);
    k->file.header_bytes = header.len;
    file_name(&k->file, export, records);
    for (size_t i = 0; i < export->lines; i++) {
        const struct tl_metro2_line *line = &export->line[i];
        struct tl_buf out = tl_buf(k->stored.bytes, sizeof k->stored.bytes);

        if (line->left_out != NULL)
            continue;
        status = tl_metro2_file_next(from, &k->record, why);
        if (status != TL_OK)
            return status;
        tl_metro2_write(&out, &k->record, export->form);
        k->stored.case_id = line->case_id;
        k->stored.salt = line->salt;
        k->stored.len = out.len;
        tl_metro2_hash(&k->stored.hash, &line->salt, tl_buf_bytes(&out));
        if (!tl_hash_eq(&k->stored.hash, &line->record_hash))
            return tl_why_set(why, TL_ERR_IO, "'%s' has changed since it was written", from->path);
        tl_metro2_store(records, &k->file, (int64_t)line->number, &k->stored, &k->record);
        k->file.pending = export->bureaus != 0;
    }
    tl_stored_file_put(records, &k->file);
    return TL_OK;
}

enum tl_status tl_metro2_keep(const struct tl_metro2_export *export, const char *path,
                              struct tl_records *records, struct tl_why *why)
{
    struct tl_metro2_file from;
    struct keeper *k;
    enum tl_status status = tl_metro2_file_open(&from, path, NULL, why);

    if (status != TL_OK)
        return status;
    k = tl_mem_new(1, sizeof *k);
    k->file = (struct tl_stored_file){.cycle = tl_metro2_cycle(export),
                                      .own = true,
                                      .correction = export->correction,
                                      .bureaus = export->bureaus,
                                      .made_s = tl_now_s()};
    TL_COPY(k->file.furnisher, export->ws->key.member);
    tl_db_begin(records->db);
    status = records_keep(k, export, &from, records, why);
    if (status == TL_OK)
        status = tl_records_commit(records->db, why);
    else
        tl_db_rollback(records->db);
    tl_metro2_file_close(&from);
    tl_mem_free_wiped(k, sizeof *k);
    return status;
}

/* ---- one file to one bureau ---- */

struct sender {
    struct tl_metro2_office office;
    struct tl_metro2_parcels sent;
    struct tl_metro2_vouchers vouchers; /* of the file at hand */
    bool again;
    struct tl_json *rows;
    struct tl_why *why;
};

/* A parcel while its parts are stored in the vault. */
struct packer {
    struct tl_body_metro2_sent body;
    struct tl_buf part;
    struct tl_buf parts;
    uint8_t list[PARTS_MAX * 48u];
};

static enum tl_status part_store(const struct sender *s, struct packer *p)
{
    struct tl_body_document part;
    enum tl_status status;

    if (p->body.parts.count == PARTS_MAX)
        return tl_why_set(s->why, TL_ERR_LIMIT,
                          "a file may have 2 GiB; export the accounts in several files");
    status = tl_shared_document_put(s->office.book->client, &p->body.file, "",
                                    tl_buf_bytes(&p->part), &part, s->why);
    if (status == TL_OK)
        tl_list_add(&p->body.parts, &p->parts, &tl_body_document_record, &part);
    tl_wipe(p->part.ptr, p->part.len);
    p->part.len = 0;
    return status;
}

static enum tl_status parcel_send(const struct sender *s, const struct tl_stored_file *file,
                                  uint32_t bureau, struct packer *p)
{
    enum tl_status status = TL_OK;

    tl_record_write(&tl_metro2_item_record,
                    &(struct tl_metro2_item){.bytes = tl_bytes(file->header, file->header_bytes)},
                    &p->part);
    TL_RECORDS_OF_FILE (stored, s->office.records, &file->id) {
        if (tl_metro2_voucher(&s->vouchers, stored, bureau) == NULL)
            continue;
        if (p->part.len + stored->len + 64u > p->part.cap)
            status = part_store(s, p);
        if (status != TL_OK)
            return status;
        tl_record_write(&tl_metro2_item_record,
                        &(struct tl_metro2_item){stored->case_id, stored->salt,
                                                 tl_bytes(stored->bytes, stored->len)},
                        &p->part);
    }
    status = tl_db_status(s->office.records->db, s->why);
    if (status == TL_OK)
        status = part_store(s, p);
    return status == TL_OK ? tl_submit_today(s->office.book->client, TL_ENTRY_METRO2_SENT, NULL,
                                             &p->body, s->why)
                           : status;
}

/* Counts the bureau's records, and names the parcel after them. */
static struct tl_body_metro2_sent parcel_of(const struct sender *s,
                                            const struct tl_stored_file *file, uint32_t bureau)
{
    struct tl_body_metro2_sent body = {
        .cycle = file->cycle, .bureaus = UINT32_C(1) << bureau, .correction = file->correction};
    struct tl_hasher content;

    tl_hasher_init(&content);
    tl_hasher_put(&content, tl_bytes(file->header, file->header_bytes));
    TL_RECORDS_OF_FILE (stored, s->office.records, &file->id) {
        if (tl_metro2_voucher(&s->vouchers, stored, bureau) == NULL)
            continue;
        tl_hasher_put(&content, tl_bytes(stored->hash.b, TL_HASH_BYTES));
        body.tradelines++;
    }
    body.file = id_of(s->office.self, bureau, &content);
    return body;
}

static enum tl_status bureau_serve(const struct sender *s, const struct tl_stored_file *file,
                                   uint32_t bureau)
{
    struct packer p = {.body = parcel_of(s, file, bureau)};
    uint32_t before = 0;
    enum tl_status status;

    for (size_t i = 0; i < s->sent.count; i++)
        before += memcmp(s->sent.at[i].file.b, p.body.file.b, TL_ID_BYTES) == 0;
    if (p.body.tradelines == 0 || (before > 0 && !s->again))
        return tl_db_status(s->office.records->db, s->why);
    p.body.file.b[TL_PARCEL_ATTEMPT] = (uint8_t)before;
    p.part = tl_buf(tl_mem_new(PART_BYTES, 1), PART_BYTES);
    p.parts = tl_buf(p.list, sizeof p.list);
    status = parcel_send(s, file, bureau, &p);
    tl_mem_free_wiped(p.part.ptr, p.part.len);
    if (status == TL_OK)
        tl_json_add(s->rows,
                    TL_OBJECT(TL_STR("month", TL_MONTH(file->cycle)),
                              TL_INT("number", file->number),
                              TL_STR("bureau", TL_MEMBER_AT(s->office.book->names, bureau)),
                              TL_INT("tradelines", p.body.tradelines)));
    return tl_why_wrap(s->why, status, "cannot send the file of %s to %s", TL_MONTH(file->cycle),
                       TL_MEMBER_AT(s->office.book->names, bureau));
}

/* ---- every file ---- */

/* Which files leave, and for whom. */
struct choice {
    uint32_t again;     /* the cycle to send once more; 0: the files that were never sent */
    int64_t before_s;   /* those, if they were made before this */
    const char *bureau; /* NULL: each that the file is for */
};

static enum tl_status file_send(struct sender *s, const struct tl_stored_file *file,
                                uint32_t bureaus)
{
    enum tl_status status =
        tl_metro2_vouchers_read(s->office.book, s->office.self, file->cycle, &s->vouchers, s->why);

    for (uint32_t bureau = 0; bureau < TL_MEMBERS_MAX && status == TL_OK; bureau++)
        if (((file->bureaus & bureaus) >> bureau & 1u) != 0)
            status = bureau_serve(s, file, bureau);
    tl_mem_free(s->vouchers.at);
    /* The next file may have the same records for a bureau. */
    if (status == TL_OK)
        status = tl_casebook_update(s->office.book, s->why);
    tl_metro2_parcels_free(&s->sent);
    tl_metro2_parcels_read(s->office.book, &s->sent);
    return status;
}

static enum tl_status files_send(struct tl_workspace *ws, const struct choice *choice,
                                 struct tl_json *rows, struct tl_why *why)
{
    struct sender s = {.again = choice->again != 0, .rows = rows, .why = why};
    struct tl_stored_file *files;
    size_t count;
    uint32_t bureaus = 0;
    enum tl_status status = tl_workspace_may_send(ws, why);

    if (status == TL_OK)
        status = tl_metro2_office_open(&s.office, ws, why);
    if (status == TL_OK)
        status = tl_metro2_bureaus(s.office.book->client, &choice->bureau, choice->bureau != NULL,
                                   &bureaus, why);
    if (status != TL_OK)
        return status;
    tl_metro2_parcels_read(s.office.book, &s.sent);
    files = tl_stored_files(s.office.records, &count);
    for (size_t i = 0; i < count && status == TL_OK; i++) {
        const struct tl_stored_file *file = &files[i];

        if (!file->own || (s.again ? file->cycle != choice->again
                                   : !file->pending || file->made_s > choice->before_s))
            continue;
        status = file_send(&s, file, bureaus);
        if (status == TL_OK && choice->bureau == NULL)
            tl_stored_file_done(s.office.records, &file->id);
    }
    tl_mem_free(files);
    tl_metro2_parcels_free(&s.sent);
    return status == TL_OK ? tl_databases_status(s.office.book, s.office.records->db, why) : status;
}

enum tl_status tl_metro2_send(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    const enum tl_status status =
        files_send(ws, &(struct choice){.before_s = INT64_MAX}, rows, why);

    TL_EACH_ITEM (row, rows)
        tl_inform(tl_workspace_listener(ws), NULL, "tradelines of %s sent to %s: %" PRId64,
                  tl_json_get_str(row, "month"), tl_json_get_str(row, "bureau"),
                  tl_json_get_int(row, "tradelines"));
    tl_json_free(rows);
    return status;
}

enum tl_status tl_tradelines_send(struct tl_workspace *ws, const char *month, const char *bureau,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct choice choice = {.before_s = INT64_MAX, .bureau = bureau};
    struct tl_json *rows = tl_json_array();
    enum tl_status status = month != NULL ? tl_month_read(month, &choice.again, why) : TL_OK;

    if (status == TL_OK)
        status = files_send(ws, &choice, rows, why);
    if (status == TL_OK && month != NULL && tl_json_count(rows) == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "month", "you recorded no file of %s for %s",
                              TL_MONTH(choice.again),
                              bureau != NULL ? bureau : "a bureau on this ledger");
    return tl_emit_if_ok(status, sink, &tl_tradelines_sent_shape, &rows, why);
}

enum tl_status tl_tradelines_resume(struct tl_workspace *ws, struct tl_why *why)
{
    const struct choice choice = {.before_s = tl_now_s() - RECORDING_S};
    struct tl_records *records;
    struct tl_json *rows;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK ||
        tl_db_number(records->db,
                     "SELECT 1 FROM tradeline_file WHERE own = 1 AND pending = 1 AND made_s <= ?",
                     TL_VALUES(choice.before_s), 0) == 0)
        return status;
    rows = tl_json_array();
    status = files_send(ws, &choice, rows, why);
    tl_json_free(rows);
    return status;
}
