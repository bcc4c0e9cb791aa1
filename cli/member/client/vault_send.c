/* Sends personal data to the member's node in batches, then writes the commitments as entries. */
#include "vault_send.h"

#include "tl/api_vault.h"
#include "tl/check.h"
#include "tl/contract.h"
#include "tl/file.h"

#include "base/mem.h"
#include "names.h"
#include "person_zones.h"

#define BATCH_BYTES ((size_t)4 << 20)

void tl_vault_batch_init(struct tl_vault_batch *batch)
{
    *batch = (struct tl_vault_batch){.buf = tl_buf(tl_mem_new(BATCH_BYTES, 1), BATCH_BYTES)};
}

static void clear(struct tl_vault_batch *batch)
{
    tl_early_drop(&batch->early);
    tl_wipe(batch->buf.ptr, batch->buf.len);
    batch->buf.len = 0;
    batch->items = (struct tl_list){TL_BYTES_NONE, 0};
}

void tl_vault_batch_free(struct tl_vault_batch *batch)
{
    if (batch->buf.ptr == NULL)
        return;
    clear(batch);
    tl_mem_free(batch->buf.ptr);
    tl_mem_free(batch->mark);
    batch->buf.ptr = NULL;
}

bool tl_vault_batch_add(struct tl_vault_batch *batch, const struct tl_id *case_id,
                        struct tl_list fields, const struct tl_vault_mark *mark)
{
    const struct tl_vault_item item = {*case_id, fields};

    if (batch->items.count == TL_VAULT_ITEMS_MAX ||
        batch->buf.cap - batch->buf.len < fields.raw.len + 64u)
        return false;
    batch->mark = tl_mem_grow(batch->mark, &batch->mark_cap, batch->items.count + 1u, sizeof *mark);
    batch->mark[batch->items.count] = *mark;
    tl_list_add(&batch->items, &batch->buf, &tl_vault_item_record, &item);
    TL_CHECK(!batch->buf.full);
    return true;
}

/* The commitment makes it unique, or the contract would take the entry for a repeat. */
static struct tl_bytes ref_of(char out[TL_EXT_REF_MAX + 1u], const struct tl_vault_kept *kept,
                              const struct tl_vault_mark *mark)
{
    char code[13];

    if (mark->text[0] == '\0' || kept->version != mark->after + 1u)
        return TL_BYTES_NONE;
    tl_hex(code, tl_bytes(kept->commitment.b, (sizeof code - 1u) / 2u));
    TL_FORMAT_INTO(out, TL_EXT_REF_MAX + 1u, "%s-%s", mark->text, code);
    return tl_bytes_str(out);
}

static enum tl_status state(const struct tl_vault_kept *kept, struct tl_bytes ref, int32_t date,
                            const struct tl_vault_each *each, struct tl_why *why)
{
    const struct tl_body_vault body = {kept->version, kept->commitment};
    const struct tl_entry entry = {
        .type = TL_ENTRY_VAULT_PUT, .case_id = kept->case_id, .value_date = date, .ext_ref = ref};
    uint8_t room[256];
    struct tl_buf out = tl_buf(room, sizeof room);

    TL_CHECK(tl_entry_encode(&out, &entry, &body));
    return each->take(each->context, tl_buf_bytes(&out), why);
}

/* The zones that a case's data leads to.  An entry of its own, before the commitment. */
static enum tl_status state_zones(const struct tl_vault_item *item, int32_t date,
                                  const struct tl_vault_each *each, struct tl_why *why)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_ZONES_FOUND, .case_id = item->case_id, .value_date = date};
    struct tl_body_zones_found body = {0};
    uint8_t zones[2u * TL_BODY_FOUND_MAX];
    uint8_t room[256];
    struct tl_buf found = tl_buf(zones, sizeof zones);
    struct tl_buf out = tl_buf(room, sizeof room);

    tl_person_zones(item->fields, &found);
    if (found.len == 0)
        return TL_OK;
    body.zones = tl_buf_bytes(&found);
    TL_CHECK(tl_entry_encode(&out, &entry, &body));
    return each->take(each->context, tl_buf_bytes(&out), why);
}

void tl_vault_batch_start(struct tl_vault_batch *batch, struct tl_client *client)
{
    const struct tl_vault_put question = {batch->items};

    if (batch->items.count > 0)
        tl_early_send(&batch->early, client,
                      &(struct tl_exchange){TL_METHOD_VAULT_PUT, &tl_vault_put_record, &question,
                                            NULL, NULL});
}

enum tl_status tl_vault_batch_send(struct tl_vault_batch *batch, struct tl_client *client,
                                   int32_t date, const struct tl_vault_each *each,
                                   struct tl_why *why)
{
    struct tl_vault_put question = {batch->items};
    struct tl_vault_kept_list answer;
    struct tl_vault_kept kept;
    struct tl_vault_item item;
    struct tl_list list;
    const struct tl_vault_mark *mark = batch->mark;
    char ref[TL_EXT_REF_MAX + 1u];
    uint8_t *copy;
    bool zones;
    enum tl_status status;

    if (batch->items.count == 0)
        return TL_OK;
    zones = tl_rules_have_type(tl_names(client)->rules, TL_ENTRY_ZONES_FOUND);
    status = tl_early_take(&batch->early, client,
                           &(struct tl_exchange){TL_METHOD_VAULT_PUT, &tl_vault_put_record,
                                                 &question, &tl_vault_kept_list_record, &answer},
                           why);
    if (status != TL_OK)
        return status;
    /* The answer lives until the client is asked again. */
    copy = (uint8_t *)tl_mem_copy((const char *)answer.kept.raw.ptr, answer.kept.raw.len);
    list = (struct tl_list){tl_bytes(copy, answer.kept.raw.len), answer.kept.count};
    while (status == TL_OK && tl_list_next(&list, &tl_vault_kept_record, &kept)) {
        if (!tl_list_next(&question.items, &tl_vault_item_record, &item) ||
            memcmp(item.case_id.b, kept.case_id.b, TL_ID_BYTES) != 0)
            status = tl_undecodable("VAULT_PUT", why);
        else if (zones)
            status = state_zones(&item, date, each, why);
        if (status == TL_OK)
            status = state(&kept, ref_of(ref, &kept, mark++), date, each, why);
    }
    tl_mem_free(copy);
    clear(batch);
    return status;
}
