/* A bureau's side of a delivery: takes each file out of the vault and into its records.
 *
 * A record is kept only if the ledger has a report with its hash, by that furnisher and for this
 * bureau.  The bureau records METRO2_RECEIVED once all is on its disk, and the vaults then destroy
 * the file. */
#include "metro2_delivery.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "vault/shared_documents.h"
#include "workspace/follow.h"

#include "tl/basics.h"
#include "tl/clock.h"

#define PAUSE_MS 100u
/* Nodes fetch a file within moments of its entry. */
#define PATIENCE_MS 3000u

struct intake {
    const struct tl_metro2_office *office;
    const struct tl_metro2_parcel *parcel;
    struct tl_metro2_vouchers vouchers;
    struct tl_stored_file file;
    enum tl_metro2_form form; /* of the header; TL_METRO2_UNKNOWN: there is none */
    int64_t items;
    struct tl_stored_record stored;
    struct tl_metro2_parsed parsed;
};

static void header_take(struct intake *in, struct tl_bytes bytes)
{
    if (bytes.len > sizeof in->file.header ||
        !tl_metro2_parse(&in->parsed, bytes, TL_METRO2_HEADER))
        return;
    memcpy(in->file.header, bytes.ptr, bytes.len);
    in->file.header_bytes = bytes.len;
    in->form = in->parsed.reader.form;
}

static void record_take(struct intake *in, const struct tl_metro2_item *item)
{
    const struct tl_metro2_vouched *vouched;

    in->stored.case_id = item->case_id;
    in->stored.salt = item->salt;
    tl_metro2_hash(&in->stored.hash, &item->salt, item->bytes);
    vouched = tl_metro2_voucher(&in->vouchers, &in->stored, in->office->self);
    if (vouched == NULL || !tl_metro2_parse(&in->parsed, item->bytes, TL_METRO2_BASE) ||
        in->parsed.reader.form != in->form) {
        in->file.refused++;
        return;
    }
    in->stored.leaf = (int64_t)vouched->leaf;
    in->stored.len = item->bytes.len;
    memcpy(in->stored.bytes, item->bytes.ptr, item->bytes.len);
    tl_metro2_store(in->office->records, &in->file, in->items, &in->stored, &in->parsed.record);
}

/* TL_ERR_NOT_FOUND: the part is not in the vault yet. */
static enum tl_status part_take(struct intake *in, const struct tl_json *part, struct tl_why *why)
{
    struct tl_db *db = in->office->records->db;
    struct tl_document_file document;
    struct tl_hash commitment;
    struct tl_reader reader;
    enum tl_status status;

    if (!tl_unhex(commitment.b, TL_HASH_BYTES, tl_json_get_str(part, "document")))
        return tl_why_set(why, TL_ERR_CORRUPT, "record %" PRIu64 " is damaged", in->parcel->leaf);
    status = tl_shared_document_get(in->office->book->client, &in->parcel->id, &commitment,
                                    "metro2-receive", &document, why);
    if (status != TL_OK)
        return status == TL_ERR_CORRUPT ? TL_ERR_NOT_FOUND : status;
    tl_db_begin(db);
    for (reader = tl_reader(document.content); !reader.bad && !tl_read_done(&reader);) {
        struct tl_metro2_item item;

        tl_record_read(&tl_metro2_item_record, &item, &reader);
        if (reader.bad)
            in->file.refused++;
        else if (in->items++ == 0)
            header_take(in, item.bytes);
        else
            record_take(in, &item);
    }
    return tl_records_commit(db, why);
}

/* The file's own row comes last, and nothing reads records without it. */
static enum tl_status file_take(const struct tl_metro2_office *office,
                                const struct tl_metro2_parcel *parcel, struct tl_why *why)
{
    struct intake *in = tl_mem_new(1, sizeof *in);
    const uint32_t furnisher = tl_file_sender(&parcel->id);
    enum tl_status status;

    in->office = office;
    in->parcel = parcel;
    in->file = (struct tl_stored_file){.id = parcel->file,
                                       .cycle = parcel->cycle,
                                       .number = parcel->number,
                                       .correction = parcel->correction,
                                       .pending = true,
                                       .made_s = tl_now_s()};
    (void)tl_member_at(in->file.furnisher, office->book->names, furnisher);
    status = tl_metro2_vouchers_read(office->book, furnisher, parcel->cycle, &in->vouchers, why);
    TL_EACH_ITEM (part, tl_json_get(parcel->body, "parts"))
        if (status == TL_OK)
            status = part_take(in, part, why);
    if (status == TL_OK) {
        tl_db_begin(office->records->db);
        tl_stored_file_put(office->records, &in->file);
        status = tl_records_commit(office->records->db, why);
    }
    tl_mem_free(in->vouchers.at);
    tl_mem_free_wiped(in, sizeof *in);
    return status;
}

static bool is_stored(const struct tl_metro2_office *office, const struct tl_metro2_parcel *parcel)
{
    return tl_db_number(office->records->db, "SELECT 1 FROM tradeline_file WHERE file = ?",
                        TL_VALUES(TL_ID_TEXT(&parcel->file)), 0) == 1;
}

static enum tl_status parcel_take(const struct tl_metro2_office *office,
                                  const struct tl_metro2_parcel *parcel, uint64_t until_ms,
                                  struct tl_why *why)
{
    enum tl_status status = is_stored(office, parcel) ? TL_OK : file_take(office, parcel, why);

    while (status == TL_ERR_NOT_FOUND && tl_clock_mono_ms() < until_ms) {
        tl_clock_sleep_ms(PAUSE_MS);
        status = file_take(office, parcel, why);
    }
    if (status == TL_OK)
        status = tl_submit_today(office->book->client, TL_ENTRY_METRO2_RECEIVED, NULL,
                                 &(struct tl_body_metro2_received){parcel->id}, why);
    /* It has not arrived, or another program of this member has received it meanwhile. */
    if (status == TL_ERR_NOT_FOUND ||
        ((status == TL_ERR_REFUSED || status == TL_ERR_DENIED) && is_stored(office, parcel))) {
        *why = (struct tl_why){0};
        return TL_OK;
    }
    return tl_why_wrap(why, status, "cannot receive the file of %s from %s",
                       TL_MONTH(parcel->cycle),
                       TL_MEMBER_AT(office->book->names, tl_file_sender(&parcel->id)));
}

enum tl_status tl_metro2_intake(struct tl_metro2_office *office, uint32_t patience_ms,
                                struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + patience_ms;
    struct tl_metro2_parcels parcels;
    bool any = false;
    enum tl_status status;

    if (!office->bureau)
        return TL_OK;
    tl_metro2_parcels_read(office->book, &parcels);
    status = tl_casebook_status(office->book, why);
    for (size_t i = 0; i < parcels.count && status == TL_OK; i++) {
        if ((parcels.at[i].waiting >> office->self & 1u) == 0)
            continue;
        any = true;
        status = parcel_take(office, &parcels.at[i], until_ms, why);
    }
    tl_metro2_parcels_free(&parcels);
    return status == TL_OK && any ? tl_casebook_update(office->book, why) : status;
}

enum tl_status tl_metro2_catch_up(struct tl_metro2_office *office, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    enum tl_status status = tl_workspace_learn(ws, why);

    if (status == TL_OK)
        status = tl_metro2_office_open(office, ws, why);
    if (status != TL_OK || !tl_workspace_may(ws, TL_RIGHT_VAULT | TL_RIGHT_SUBMIT))
        return status;
    status = tl_metro2_intake(office, PATIENCE_MS, why);
    if (status != TL_ERR_DENIED) /* a key that was granted only to read */
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* ---- reading what is stored ---- */

enum tl_status tl_metro2_may_read(struct tl_workspace *ws, struct tl_why *why)
{
    return tl_workspace_may(ws, TL_RIGHT_VAULT)
               ? TL_OK
               : tl_why_set(why, TL_ERR_DENIED,
                            "tradelines are personal data, and this key lacks the right 'vault'; "
                            "use another of the member's keys");
}

enum tl_status tl_metro2_log(const struct tl_metro2_office *office, const char *act,
                             const char *subject, struct tl_why *why)
{
    tl_db_begin(office->records->db);
    tl_security_event_add(office->records->db, &office->ws->actor,
                          (struct tl_security_event){act, subject});
    return tl_records_commit(office->records->db, why);
}

/* ---- before an erasure is attested ---- */

static bool may_have(const struct tl_metro2_office *office, const struct tl_metro2_parcel *parcel,
                     const struct tl_id *ids, size_t count)
{
    bool found = false;

    if ((parcel->waiting >> office->self & 1u) != 0)
        return true;
    if (tl_file_sender(&parcel->id) != office->self ||
        (parcel->waiting & ~tl_names_epoch(office->book->client)->removed) == 0)
        return false;
    for (size_t i = 0; i < count && !found; i++)
        found =
            tl_db_number(office->records->db,
                         "SELECT 1 FROM tradeline_record r JOIN tradeline_file f ON f.file ="
                         " r.file WHERE r.case_id = ? AND f.own = 1 AND f.cycle = ? AND"
                         " (f.bureaus & ?) <> 0",
                         TL_VALUES(TL_ID_TEXT(&ids[i]), parcel->cycle, parcel->waiting), 0) == 1;
    return found;
}

/* Most members neither send nor receive files, and need no reporting database to attest. */
static bool has_to_do_with_files(struct tl_workspace *ws)
{
    struct tl_why ignored = {0}; /* the erasure itself fails for the same reason, and says so */
    struct tl_records *records;
    uint32_t bureaus = 0;
    uint32_t self = 0;

    if (tl_client_place(ws->client, &self, &ignored) != TL_OK ||
        tl_metro2_bureaus(ws->client, NULL, 0, &bureaus, &ignored) != TL_OK)
        return true;
    if (bureaus == 0 || !tl_metro2_are_delivered(ws->client))
        return false;
    return (bureaus >> self & 1u) != 0 || (tl_workspace_records(ws, &records, &ignored) == TL_OK &&
                                           tl_db_any(records->db, "tradeline_file"));
}

enum tl_status tl_tradelines_settle(struct tl_workspace *ws, const struct tl_id *ids, size_t count,
                                    struct tl_why *why)
{
    struct tl_metro2_parcels parcels = {};
    struct tl_metro2_office office;
    enum tl_status status;

    if (!has_to_do_with_files(ws))
        return TL_OK;
    status = tl_metro2_catch_up(&office, ws, why);
    if (status == TL_OK)
        tl_metro2_parcels_read(office.book, &parcels);
    for (size_t i = 0; i < parcels.count && status == TL_OK; i++) {
        const struct tl_metro2_parcel *parcel = &parcels.at[i];

        if (may_have(&office, parcel, ids, count))
            status = tl_why_set(why, TL_ERR_REFUSED,
                                "the credit reporting file of %s is still on its way from %s to "
                                "%s; try again when that bureau has received it",
                                TL_MONTH(parcel->cycle),
                                TL_MEMBER_AT(office.book->names, tl_file_sender(&parcel->id)),
                                TL_MEMBER_AT(office.book->names, __builtin_ctz(parcel->waiting)));
    }
    tl_metro2_parcels_free(&parcels);
    return status == TL_OK ? tl_databases_status(office.book, office.records->db, why) : status;
}
