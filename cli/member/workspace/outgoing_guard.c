/* Checks the member's records before anything goes out. */
#include "outgoing_guard.h"

#include "witness.h"

#include "client/requests.h"
#include "records/lineage.h"
#include "records/restores.h"
#include "records/waiting_stops.h"

#include "tl/entry.h"
#include "tl/replay.h"

#define EXAMINED_BYTES_MAX (64 << 20)

enum tl_status tl_workspace_records_examine(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_witnessed *w = tl_witnessed_of(ws);

    if (status != TL_OK || w == NULL || w->examined || tl_db_is_far(records->db) ||
        w->file.st_size > EXAMINED_BYTES_MAX)
        return status;
    w->examined =
        tl_db_number(records->db, "SELECT quick_check = 'ok' FROM pragma_quick_check LIMIT 1", NULL,
                     0, 0) == 1;
    status = tl_db_status(records->db, why);
    if (w->examined || (status != TL_OK && status != TL_ERR_CORRUPT))
        return status;
    return tl_records_lost(why, "are damaged: \"%s\" has bad pages", w->location);
}

/* ---- a loss from before the witness ---- */

static bool explain_the_ledger(struct tl_records *records)
{
    return tl_restores_count(records) > 0 || (tl_db_any(records->db, "message"));
}

static enum tl_status compare_with_ledger(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_mark unknown = {TL_RECORDS_MARK_UNKNOWN, 1};
    const struct tl_cell member = tl_cell_text(ws->key.member);
    struct tl_client *client = NULL;
    bool found = false;
    enum tl_status status;
    struct tl_casebook *book = NULL;

    if (explain_the_ledger(&ws->records))
        return TL_OK;
    status = tl_workspace_client(ws, &client, why);
    if (status == TL_OK)
        status = tl_workspace_book_if_any(ws, &book, &(struct tl_why){0}, why);
    if (status != TL_OK || book == NULL)
        return status;
    /* Only the sender commits to a message's words, and it has always needed the records. */
    TL_EACH_ROW (row, book->db,
                 "SELECT leaf FROM contact WHERE author = ? AND ref LIKE '%-2_______%' AND"
                 " coalesce(channel, '') <> 'call' ORDER BY leaf DESC LIMIT 100",
                 &member, 1) {
        struct tl_leaf_item item;
        struct tl_leaf leaf;
        struct tl_entry entry;
        struct tl_why cause = {0};
        const enum tl_status asked = tl_ask_leaf(
            client, &(struct tl_leaf_query){(uint64_t)tl_row_int(row, "leaf")}, &item, &cause);

        if (asked == TL_OK)
            found = tl_record_decode(&tl_leaf_record, &leaf, item.leaf) == TL_OK &&
                    tl_record_decode(&tl_entry_record, &entry, leaf.bytes) == TL_OK &&
                    entry.doc_hash.len > 0;
        else if (asked != TL_ERR_PRUNED && asked != TL_ERR_DENIED && asked != TL_ERR_NOT_FOUND)
            status = tl_why_set(why, asked, "%s", cause.text);
        if (found || status != TL_OK)
            break;
    }
    if (status == TL_OK)
        status = tl_db_status(book->db, why);
    /* Another program may have sent its first message meanwhile. */
    if (status != TL_OK || !found || explain_the_ledger(&ws->records))
        return status;
    (void)(tl_witness_write(ws, &unknown, TL_WITNESS_REPLACE, NULL) == TL_OK);
    return tl_records_lost(why, "are not the ones that it last used: they lack the messages that "
                                "the ledger shows");
}

/* The portal on the node's machine leaves opt-outs in the folder while the server is down. */
static enum tl_status ask_for_stops(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_blob question = {tl_bytes_str(TL_RECORDS_STOP_FILE)};
    struct tl_blob answer;
    const struct tl_exchange exchange = {TL_METHOD_RECORDS, &tl_blob_record, &question,
                                         &tl_blob_record, &answer};
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_client_call(ws->client, &exchange, why);
    if (status == TL_OK && tl_bytes_eq(answer.bytes, question.bytes))
        return tl_why_set(why, TL_ERR_FULL,
                          "an opt-out waits on the node's machine, so nothing goes out; the next "
                          "command there takes it in");
    return status;
}

enum tl_status tl_workspace_may_send(struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_workspace_records_examine(ws, why);
    const struct tl_witnessed *w = tl_witnessed_of(ws);
    struct tl_lineage lineage;

    if (status == TL_OK && w != NULL)
        status = ws->place.folder[0] != '\0'
                     ? tl_waiting_stops_take(&ws->records, ws->place.folder, why)
                     : ask_for_stops(ws, why);
    if (status != TL_OK || w == NULL)
        return status;
    lineage = tl_lineage_read(ws->records.db, w->mark.id);
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK && lineage.anchor == 0)
        status = compare_with_ledger(ws, why);
    return status == TL_OK && lineage.anchor != lineage.mark.count
               ? tl_lineage_anchor(ws->records.db, why)
               : status;
}
