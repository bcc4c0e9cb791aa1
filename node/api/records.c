/* What clients need to keep the member's records: where they are, and which vaults changed. */
#include "query.h"

#include "tl/delivery.h"
#include "tl/records_place.h"
#include "tl/records_witness.h"
#include "tl/vault.h"

#include <string.h>

#define CASES_A_PAGE 1024u

/* The first request makes it.  Only the loop's thread does, so there is never a second. */
static enum tl_status give_secrets_key(const struct tl_node *node, const struct tl_asking *asking,
                                       struct tl_buf *out)
{
    uint8_t answer[1u + TL_RECORDS_KEY_BYTES] = {0};
    struct tl_file_bytes file = {NULL, 0};
    char path[TL_PATH_MAX];
    enum tl_status st = TL_OK;

    if ((asking->author->rights & TL_RIGHT_SUBMIT) == 0)
        return TL_ERR_DENIED;
    if (!tl_path_join(path, sizeof path, node->config.keys.text, TL_RECORDS_SECRETS_KEY))
        return TL_ERR_LIMIT;
    tl_random(answer + 1, TL_RECORDS_KEY_BYTES);
    if (!tl_file_exists(path))
        st = tl_file_create(path, tl_bytes(answer + 1, TL_RECORDS_KEY_BYTES), TL_FILE_SECRET, NULL);
    if (st == TL_OK)
        st = tl_file_read(path, TL_RECORDS_KEY_BYTES, &file, NULL);
    if (st == TL_OK && file.len != TL_RECORDS_KEY_BYTES)
        st = TL_ERR_CORRUPT;
    if (st == TL_OK) {
        (void)memcpy(answer + 1, file.text, file.len);
        tl_record_write(&tl_blob_record, &(struct tl_blob){tl_bytes(answer, sizeof answer)}, out);
    }
    tl_wipe(answer, sizeof answer);
    tl_file_bytes_free(&file);
    return st;
}

static bool asks_for_secrets_key(const struct tl_asking *asking)
{
    struct tl_blob blob;

    return tl_record_decode(&tl_blob_record, &blob, asking->request->body) == TL_OK &&
           tl_bytes_eq(blob.bytes, tl_bytes_str(TL_RECORDS_SECRETS_KEY));
}

/* For clients that cannot reach the folder (tl/records_witness.h). */
static enum tl_status witness(const char *folder, const struct tl_records_place *place,
                              const struct tl_asking *asking, struct tl_buf *out)
{
    char text[TL_RECORDS_MARK_TEXT];
    struct tl_records_witness files;
    struct tl_records_mark mark;
    struct tl_blob blob;
    enum tl_status st = tl_record_decode(&tl_blob_record, &blob, asking->request->body);

    if (st != TL_OK)
        return st;
    if (tl_bytes_eq(blob.bytes, tl_bytes_str(TL_RECORDS_STOP_FILE))) {
        blob.bytes = tl_records_stop_waits(folder) ? blob.bytes : TL_BYTES_NONE;
        tl_record_write(&tl_blob_record, &blob, out);
        return TL_OK;
    }
    tl_records_witness_init(&files, folder);
    mark = tl_records_mark_of(blob.bytes);
    if (place->key.len > 0)
        st = tl_records_witness_write(&files, &mark, TL_WITNESS_NOTE, NULL);
    if (st == TL_OK)
        st = tl_records_witness_read(&files, &mark, NULL);
    if (st != TL_OK)
        return st;
    if (place->server.len > 0 && tl_records_file_waits(folder))
        mark = (struct tl_records_mark){TL_RECORDS_MARK_UNKNOWN, TL_RECORDS_MARK_MOVING};
    tl_records_mark_text(text, &mark);
    tl_record_write(&tl_blob_record, &(struct tl_blob){tl_bytes_str(text)}, out);
    return TL_OK;
}

enum tl_status tl_query_records(struct tl_node *node, const struct tl_asking *asking,
                                struct tl_buf *out)
{
    const bool uses_records = (asking->author->rights & (TL_RIGHT_SUBMIT | TL_RIGHT_VAULT)) != 0;
    struct tl_records_place place;
    struct tl_file_bytes file;
    char folder[TL_PATH_MAX];
    enum tl_status st;

    if (asks_for_secrets_key(asking))
        return give_secrets_key(node, asking, out);
    if (!tl_path_join(folder, sizeof folder, node->config.dir, TL_RECORDS_FOLDER))
        return TL_ERR_LIMIT;
    st = tl_records_place_read(&place, &file, folder, NULL);
    /* Without the folder, clients would take the records for out of reach, and not for lost. */
    if (st == TL_ERR_NOT_FOUND && node->vaults != NULL &&
        tl_records_place_make(&node->config, &node->chain_id, node->id, NULL) == TL_OK)
        st = tl_records_place_read(&place, &file, folder, NULL);
    if (!uses_records)
        place.key = TL_BYTES_NONE;
    if (st == TL_OK && asking->request->body.len > 0)
        st = witness(folder, &place, asking, out);
    else if (st == TL_OK)
        tl_record_write(&tl_records_place_record, &place, out);
    tl_file_bytes_free(&file);
    return st;
}

struct looking {
    struct tl_vaults_page page;
    struct tl_id id[CASES_A_PAGE];
    uint32_t count;
};

static bool visit(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct looking *l = context;
    const bool event = key.ptr[0] == TL_STATE_VAULT_EVENT;
    const struct tl_bytes id = event ? value : tl_bytes(key.ptr + 1, key.len - 1u);

    if (id.len != TL_ID_BYTES || (event && key.len != 9) ||
        (!event && memcmp(id.ptr, l->page.after.b, TL_ID_BYTES) == 0))
        return true;
    if (l->count > 0 && memcmp(id.ptr, l->id[l->count - 1u].b, TL_ID_BYTES) == 0)
        l->count--; /* a case's events often come in a row */
    l->page.more = l->count == CASES_A_PAGE;
    if (l->page.more)
        return false;
    (void)memcpy(l->id[l->count].b, id.ptr, TL_ID_BYTES);
    if (event)
        l->page.from = tl_get_u64be(key.ptr + 1) + 1u;
    else
        l->page.after = l->id[l->count];
    l->count++;
    return true;
}

static enum tl_status add_reached(struct tl_node *node, struct looking *l, uint32_t member)
{
    struct tl_buf buf = query_list(node);
    enum tl_status st = TL_OK;

    for (uint32_t i = 0; i < l->count; i++)
        tl_state_expect(tl_chain_state(node->chain), tl_key_vault(&l->id[i]));
    for (uint32_t i = 0; st == TL_OK && i < l->count; i++) {
        const struct tl_state_key key = tl_key_vault(&l->id[i]);
        struct tl_case_item item = {.case_id = l->id[i]};
        struct tl_vault vault;

        st = tl_overlay_get(tl_chain_state(node->chain), tl_state_key_bytes(&key), &item.value);
        if (st == TL_ERR_NOT_FOUND && tl_id_is_file(&l->id[i])) { /* a Metro 2 file is no case */
            st = TL_OK;
            continue;
        }
        if (st == TL_OK)
            st = tl_record_decode(&tl_vault_record, &vault, item.value);
        if (st == TL_OK && (vault.reached >> member & 1u) != 0)
            tl_list_add(&l->page.cases, &buf, &tl_case_item_record, &item);
    }
    l->page.cases.raw = tl_buf_bytes(&buf);
    return st;
}

enum tl_status tl_query_vaults(struct tl_node *node, const struct tl_asking *asking,
                               struct tl_buf *out)
{
    struct looking l = {.count = 0};
    struct tl_vaults_query q;
    struct tl_state_key from;
    uint8_t end;
    enum tl_status st = tl_record_decode(&tl_vaults_query_record, &q, asking->request->body);

    if (st != TL_OK)
        return st;
    /* A ledger that came as a snapshot has no events of before. */
    if (q.from != 0 && q.from < tl_chain_kept(node->chain)->leaf)
        return TL_ERR_PRUNED;
    l.page.from = q.from;
    l.page.after = q.after;
    from = q.from == 0 ? tl_key_vault(&q.after) : tl_key_vault_event(q.from);
    end = (uint8_t)((q.from == 0 ? TL_STATE_VAULT : TL_STATE_VAULT_EVENT) + 1);
    st = tl_overlay_scan(tl_chain_state(node->chain), tl_state_key_bytes(&from), tl_bytes(&end, 1),
                         visit, &l);
    if (st == TL_OK)
        st = add_reached(node, &l, asking->author->member);
    if (st == TL_OK)
        tl_record_write(&tl_vaults_page_record, &l.page, out);
    return st;
}
