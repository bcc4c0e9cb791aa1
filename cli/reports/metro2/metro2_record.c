/* Saves a cycle's file with its list of sources, and records its tradelines on the ledger. */
#include "metro2_history.h"
#include "private.h"

#include "tl/file.h"
#include "tl/file_stream.h"

#include "base/tell.h"
#include "client/faults.h"

/* ---- files ------------------------------------------------------------- */

static enum tl_status file_write(struct tl_metro2_export *export, const char *path,
                                 struct tl_why *why)
{
    struct tl_file_writer writer;
    const struct tl_metro2_sink sink = {tl_file_writer_put, &writer};
    /* Secret: it holds personal data. */
    enum tl_status status = tl_file_writer_begin(&writer, path, TL_FILE_SECRET, false, why);

    if (status != TL_OK)
        return status;
    return tl_file_writer_end(&writer, tl_metro2_export_write(export, &sink, why), why);
}

static void hex_of(char *out, const uint8_t *bytes, size_t len)
{
    tl_hex(out, tl_bytes(bytes, len));
}

static void source_line(FILE *file, const struct tl_metro2_line *line,
                        const struct tl_metro2_leaf *leaf)
{
    const struct tl_type_info *info = tl_type_find(leaf->type);
    char id[TL_ID_TEXT_BYTES];
    char hash[2u * TL_HASH_BYTES + 1u];
    char record[2u * TL_HASH_BYTES + 1u];
    char salt[2u * TL_HASH_BYTES + 1u];

    hex_of(id, line->case_id.b, TL_ID_BYTES);
    hex_of(hash, leaf->hash.b, TL_HASH_BYTES);
    hex_of(record, line->record_hash.b, TL_HASH_BYTES);
    hex_of(salt, line->salt.b, TL_HASH_BYTES);
    (void)fprintf(file, "%" PRIu64 ",%s,%s,%" PRIu64 ",%s,%s,%s,%s,%s\n", line->number, id, record,
                  leaf->index, leaf->decided ? "decision" : "entry",
                  info != NULL ? info->name : "?", TL_DATE(leaf->date), hash, salt);
}

/* The leaves each record rests on, and the point of the log they lie below. */
static enum tl_status sources_write(const struct tl_metro2_export *export, const char *path,
                                    struct tl_why *why)
{
    struct tl_file_writer writer;
    enum tl_status status = tl_file_writer_begin(&writer, path, TL_FILE_SECRET, false, why);
    FILE *file = writer.file;
    char root[2u * TL_HASH_BYTES + 1u];

    if (status != TL_OK)
        return status;
    hex_of(root, export->point.log_root.b, TL_HASH_BYTES);
    (void)fprintf(file, "# height %" PRIu64 ", log size %" PRIu64 ", log root %s\n",
                  export->point.height, export->point.log_size, root);
    (void)fputs("record,case,record_hash,leaf,kind,type,date,leaf_hash,salt\n", file);
    for (size_t i = 0; i < export->lines; i++) {
        const struct tl_metro2_line *line = &export->line[i];
        size_t count;
        const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, &line->case_id, &count);

        for (size_t j = 0; j < count && line->left_out == NULL; j++)
            source_line(file, line, &leaf[j]);
    }
    status = tl_file_writer_end(&writer, TL_OK, why);
    return status == TL_ERR_CONFLICT ? TL_ERR_IO : status; /* as for the file itself */
}

enum tl_status tl_metro2_save(struct tl_metro2_export *export, const char *path, struct tl_why *why)
{
    enum tl_status status = file_write(export, path, why);
    TL_TEXT(sources, "%s.sources.csv", path);

    if (status == TL_OK && (status = sources_write(export, sources, why)) != TL_OK)
        (void)remove(path);
    return tl_why_wrap(why, status, "cannot export to '%s'", path);
}

/* ---- onto the ledger --------------------------------------------------- */

uint32_t tl_metro2_cycle(const struct tl_metro2_export *export)
{
    struct tl_civil month = tl_date_to_civil(export->point.closed_on);

    return (uint32_t)(month.year * 100 + month.month);
}

/* `letters`: those that follow the X of a compliance condition code. */
static bool flagged(const struct tl_metro2_line *line, const char *letters)
{
    const struct tl_bytes code =
        tl_metro2_trimmed(line->base, TL_METRO2_BASE_COMPLIANCE_CONDITION_CODE);

    return code.len == 2 && strchr(letters, code.ptr[1]) != NULL;
}

static bool deletion_encode(struct tl_buf *out, struct tl_entry *entry,
                            const struct tl_metro2_line *line, struct tl_bytes status,
                            uint32_t bureaus)
{
    struct tl_body_furnish_delete body = {.reason = TL_DELETE_ERROR, .bureaus = bureaus};

    if (status.ptr[1] == 'F')
        body.reason = TL_DELETE_FRAUD;
    else if (line->transferred)
        body.reason = TL_DELETE_TRANSFERRED;
    entry->type = TL_ENTRY_FURNISH_DELETE;
    return tl_entry_encode(out, entry, &body);
}

/* A bureau takes only a record whose hash is on the ledger, so a report is a repeat only if its
 * record and its bureaus are the same.  The mark is letters, because a run of digits in a reference
 * looks like personal data. */
static void ref_mark(char *ref, size_t cap, const struct tl_metro2_line *line, uint32_t bureaus)
{
    const uint64_t mark = tl_get_u64be(line->record_hash.b) ^ bureaus;

    TL_FORMAT_MORE(ref, cap, " ");
    for (unsigned shift = 0; shift < 64u; shift += 4u)
        TL_FORMAT_MORE(ref, cap, "%c", (int)('a' + (mark >> shift & 15u)));
}

static enum tl_status furnished_add(struct tl_submitter *submitter,
                                    const struct tl_metro2_export *export,
                                    const struct tl_metro2_line *line, struct tl_why *why)
{
    uint8_t memory[512];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    struct tl_bytes status = tl_metro2_text(line->base, TL_METRO2_BASE_ACCOUNT_STATUS);
    bool deleted = status.ptr[0] == 'D';
    char ref[TL_EXT_REF_MAX + 1u];
    struct tl_body_furnished body = {.cycle = tl_metro2_cycle(export),
                                     .balance_minor = line->balance_minor,
                                     .flagged_disputed = flagged(line, "BDFHJ"),
                                     .flagged_closed = flagged(line, "ADJ"),
                                     .bureaus = tl_metro2_line_bureaus(export, line)};
    struct tl_entry entry = {.type =
                                 export->correction ? TL_ENTRY_FURNISH_CORRECT : TL_ENTRY_FURNISHED,
                             .case_id = line->case_id,
                             .value_date = line->as_of,
                             .doc_hash = tl_bytes(line->record_hash.b, TL_HASH_BYTES)};

    if (!deleted)
        body.account_status = (uint8_t)((status.ptr[0] - '0') * 10 + (status.ptr[1] - '0'));
    /* The same report is a repeat; a second file in one month is not. */
    TL_FORMAT(ref, "%s %s %.2s%s", export->correction ? TL_METRO2_AUD_REF : "metro2",
              TL_DATE(line->as_of), (const char *)status.ptr, body.flagged_disputed ? " X" : "");
    if (body.bureaus != 0)
        ref_mark(ref, sizeof ref, line, body.bureaus);
    entry.ext_ref = tl_bytes_str(ref);
    if (deleted ? !deletion_encode(&out, &entry, line, status, body.bureaus)
                : !tl_entry_encode(&out, &entry, &body))
        return tl_why_set(why, TL_ERR_RANGE, "an entry does not fit");
    return tl_submitter_add(submitter, tl_buf_bytes(&out), why);
}

/* An entry can be final in the ledger's order and yet have no effect. */
static enum tl_status outcome_tell(const struct tl_submitter *submitter, struct tl_why *why)
{
    const struct tl_listener *listener = tl_client_listener(tl_submitter_client(submitter));
    const enum tl_status status = tl_submitter_verdict(submitter, why);

    if (status == TL_OK)
        tl_inform(listener, NULL, "%" PRIu64 " FURNISHED entries are final",
                  tl_submitter_counts(submitter)->entries);
    if (status == TL_ERR_PARTIAL)
        tl_warn(listener, NULL,
                "the file is written, but not every tradeline in it was recorded without a fault; "
                "review them before you send it");
    return status;
}

enum tl_status tl_metro2_export_record(const struct tl_metro2_export *export,
                                       struct tl_client *client, struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    size_t skipped = 0;
    enum tl_status status = tl_submitter_open(&submitter, client, 256, why);

    for (size_t i = 0; i < export->lines && status == TL_OK; i++) {
        const struct tl_metro2_line *line = &export->line[i];

        if (line->left_out == NULL && line->unrecordable && line->deleted == NULL)
            skipped++;
        else if (line->left_out == NULL)
            status = furnished_add(submitter, export, line, why);
    }
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    if (status == TL_OK && skipped > 0)
        tl_warn(tl_client_listener(client), NULL,
                "%zu paid accounts are in the file but cannot be recorded, because the ledger "
                "does not show this member as their furnisher",
                skipped);
    if (status == TL_OK)
        status = outcome_tell(submitter, why);
    if (submitter != NULL)
        tl_submitter_close(submitter);
    return status;
}
