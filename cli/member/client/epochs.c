/* Reads the links of epochs from a file, a node or a chain, and writes them as an epoch file. */
#include "epochs.h"

#include "base/mem.h"
#include "requests.h"

#include "tl/epoch.h"
#include "tl/file.h"

#define LINK_BYTES_MAX (TL_EPOCH_PLAN_MAX + TL_CERT_BYTES_MAX + 2048u)

/* ---- as they are written down ---- */

static enum tl_status take_file(struct tl_epochs *epochs, struct tl_bytes bytes,
                                const struct tl_hash *chain_id, struct tl_why *why)
{
    struct tl_epoch_chain chain;

    *epochs = (struct tl_epochs){.memory = tl_mem_new(bytes.len + 1u, 1)};
    memcpy(epochs->memory, bytes.ptr, bytes.len);
    if (tl_record_decode(&tl_epoch_chain_record, &chain, tl_bytes(epochs->memory, bytes.len)) !=
        TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "it is not a valid epoch file");
    if (!tl_hash_eq(&chain.chain_id, chain_id))
        return tl_why_set(why, TL_ERR_WRONG_CHAIN, "it belongs to another ledger");
    epochs->links = chain.links;
    return TL_OK;
}

enum tl_status tl_epochs_file(struct tl_epochs *epochs, const char *path,
                              const struct tl_hash *chain_id, struct tl_why *why)
{
    struct tl_file_bytes file = {0};
    enum tl_status status = tl_file_read(path, TL_EPOCHS_BYTES_MAX, &file, why);

    *epochs = (struct tl_epochs){0};
    if (status == TL_OK)
        status = take_file(epochs, tl_bytes(file.text, file.len), chain_id, why);
    tl_file_bytes_free(&file);
    return status;
}

enum tl_status tl_epochs_node(struct tl_epochs *epochs, struct tl_client *client,
                              struct tl_why *why)
{
    struct tl_blob blob;
    enum tl_status status = tl_ask_epochs(client, &blob, why);

    *epochs = (struct tl_epochs){0};
    return status == TL_OK
               ? take_file(epochs, blob.bytes, &tl_client_config(client)->genesis->chain_id, why)
               : status;
}

/* ---- of a replica ---- */

/* Adds link after link to `list` until there is none. */
static enum tl_status take_links(struct tl_epochs *epochs, struct tl_chain *chain,
                                 struct tl_buf *list, uint8_t *room)
{
    enum tl_status status = TL_OK;

    for (uint64_t number = 0; status == TL_OK && !list->full; number++) {
        struct tl_buf one = tl_buf(room, LINK_BYTES_MAX);
        struct tl_epoch_link link;

        status = tl_chain_epoch_link(chain, number, &one);
        if (status == TL_OK)
            status = tl_record_decode(&tl_epoch_link_record, &link, tl_buf_bytes(&one));
        if (status == TL_OK)
            tl_list_add(&epochs->links, list, &tl_epoch_link_record, &link);
    }
    if (list->full)
        return TL_ERR_LIMIT;
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

enum tl_status tl_epochs_chain(struct tl_epochs *epochs, struct tl_chain *chain)
{
    struct tl_chain_epoch era;
    uint8_t *room;
    struct tl_buf list;
    enum tl_status status = tl_chain_epoch(chain, &era);

    *epochs = (struct tl_epochs){0};
    if (status != TL_OK || era.number == 0)
        return status;
    room = tl_mem_new(LINK_BYTES_MAX, 1);
    epochs->memory = tl_mem_new(TL_EPOCHS_BYTES_MAX, 1);
    list = tl_buf(epochs->memory, TL_EPOCHS_BYTES_MAX);
    status = take_links(epochs, chain, &list, room);
    tl_mem_free(room);
    return status;
}

/* ---- both ---- */

void tl_epochs_write(struct tl_buf *out, const struct tl_hash *chain_id, struct tl_list links)
{
    const struct tl_epoch_chain chain = {.chain_id = *chain_id, .links = links};

    tl_record_write(&tl_epoch_chain_record, &chain, out);
}

void tl_epochs_free(struct tl_epochs *epochs)
{
    tl_mem_free(epochs->memory);
    *epochs = (struct tl_epochs){0};
}

enum tl_status tl_epochs_until(struct tl_list *out, struct tl_list links, uint64_t count)
{
    struct tl_list left = links;
    struct tl_epoch_link link;

    *out = (struct tl_list){0};
    if (links.count < count)
        return TL_ERR_NOT_FOUND;
    for (uint64_t i = 0; i < count; i++)
        if (!tl_list_next(&left, &tl_epoch_link_record, &link))
            return TL_ERR_ENCODING;
    *out = (struct tl_list){tl_bytes(links.raw.ptr, links.raw.len - left.raw.len), (uint32_t)count};
    return TL_OK;
}
