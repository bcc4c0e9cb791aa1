/* Reads the genesis file at the head of an export, then hands out its pieces. */
#include "export_file.h"

#include "base/mem.h"

static enum tl_status read_genesis(struct tl_export_file *e, struct tl_why *why)
{
    struct tl_genesis_file *genesis = &e->genesis;
    uint8_t head[TL_EXPORT_MAGIC_BYTES + 5u];
    const char *rule = "";
    uint32_t len;
    size_t got;
    enum tl_status status;

    if (tl_file_reader_get(&e->file, head, sizeof head, &got) != TL_OK || got != sizeof head ||
        memcmp(head, TL_EXPORT_MAGIC, TL_EXPORT_MAGIC_BYTES) != 0)
        return tl_why_set(why, TL_ERR_ENCODING, "this is not an export: exports begin with %s",
                          TL_EXPORT_MAGIC);
    len = tl_get_u32be(head + TL_EXPORT_MAGIC_BYTES + 1u);
    if (head[TL_EXPORT_MAGIC_BYTES] != TL_EXPORT_GENESIS || len > TL_GENESIS_BYTES_MAX)
        return tl_why_set(why, TL_ERR_ENCODING, "the first frame is not a genesis file");
    genesis->bytes.text = tl_mem_new(len + 1u, 1);
    if (tl_file_reader_get(&e->file, genesis->bytes.text, len, &genesis->bytes.len) != TL_OK ||
        genesis->bytes.len != len)
        return tl_why_set(why, TL_ERR_ENCODING, "the file ends inside its genesis frame");
    status = tl_genesis_decode(&genesis->genesis, tl_bytes(genesis->bytes.text, len), &rule);
    if (status != TL_OK)
        return tl_why_set(why, status, "genesis: %s", rule);
    tl_genesis_chain_id(&genesis->chain_id, tl_bytes(genesis->bytes.text, len));
    return TL_OK;
}

enum tl_status tl_export_file_open(struct tl_export_file *e, const char *path, struct tl_why *why)
{
    struct tl_export_source bytes = {tl_file_reader_get, &e->file};
    enum tl_status status;

    *e = (struct tl_export_file){0};
    status = tl_file_reader_begin(&e->file, path, why);
    if (status == TL_OK)
        status = read_genesis(e, why);
    if (status == TL_OK)
        status = tl_file_reader_rewind(&e->file, why);
    if (status != TL_OK)
        return tl_export_file_close(e, status, why);
    e->frame = tl_mem_new(TL_EXPORT_FRAME_MAX, 1);
    tl_export_reader_init(&e->reader, &bytes, e->frame, TL_EXPORT_FRAME_MAX);
    return TL_OK;
}

struct tl_audit_source tl_export_file_pieces(struct tl_export_file *e)
{
    return tl_export_audit_source(&e->reader);
}

enum tl_status tl_export_file_close(struct tl_export_file *e, enum tl_status status,
                                    struct tl_why *why)
{
    status = tl_file_reader_end(&e->file, status, why);
    tl_mem_free(e->frame);
    tl_mem_free(e->genesis.bytes.text);
    *e = (struct tl_export_file){0};
    return status;
}
