/* The successions of a genesis file, and which blocks they admit. */
#include "tl/succession.h"

#include "tl/check.h"
#include "tl/hash.h"

#define RECORD_BYTES_MAX (256u + TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 4u))

TL_DEFINE_RECORD(tl_missing_member, TL_MISSING_MEMBER_FIELDS)
TL_DEFINE_RECORD(tl_succession, TL_SUCCESSION_FIELDS)
TL_DEFINE_RECORD(tl_successor_draft, TL_SUCCESSOR_DRAFT_FIELDS)

enum tl_status tl_successions_read(struct tl_list *out, struct tl_bytes bytes)
{
    struct tl_reader r = tl_reader(bytes);
    struct tl_succession last = {.height = 0};

    *out = (struct tl_list){.raw = bytes};
    while (!tl_read_done(&r)) {
        struct tl_succession one = {.height = 0};

        tl_record_read(&tl_succession_record, &one, &r);
        if (r.bad || out->count == TL_SUCCESSIONS_MAX || one.missing.count == 0 ||
            one.height <= last.height || (out->count > 0 && one.epoch <= last.epoch)) {
            *out = (struct tl_list){0};
            return TL_ERR_ENCODING;
        }
        last = one;
        out->count++;
    }
    return TL_OK;
}

static bool find(struct tl_list all, bool by_epoch, uint64_t number, struct tl_succession *out)
{
    struct tl_succession one;

    while (tl_list_next(&all, &tl_succession_record, &one)) {
        if ((by_epoch ? one.epoch : one.height) != number)
            continue;
        if (out != NULL)
            *out = one;
        return true;
    }
    return false;
}

bool tl_succession_of_epoch(const struct tl_genesis *genesis, uint64_t epoch,
                            struct tl_succession *out)
{
    return find(genesis->successions, true, epoch, out);
}

bool tl_succession_after(const struct tl_genesis *genesis, uint64_t height,
                         struct tl_succession *out)
{
    return find(genesis->successions, false, height, out);
}

void tl_succession_signing_id(struct tl_hash *out, const struct tl_succession *succession,
                              const struct tl_hash *chain_id)
{
    uint8_t bytes[TL_HASH_BYTES + RECORD_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_buf_put(&buf, chain_id->b, sizeof chain_id->b);
    tl_record_write(&tl_succession_record, succession, &buf);
    TL_CHECK(!buf.full);
    tl_hash_domain(out, "tallystick/succession/v1", tl_buf_bytes(&buf));
}

static bool is_first_block(const struct tl_succession *s, const struct tl_header *header,
                           const struct tl_hash *hash)
{
    return tl_hash_eq(hash, &s->block) && header->view == TL_VIEW_SUCCESSION &&
           header->epoch == s->epoch && header->height - 1u == s->height &&
           tl_hash_eq(&header->parent_hash, &s->hash) &&
           !tl_hash_eq(&header->members_hash, &header->next_members_hash);
}

static bool is_last_block(const struct tl_succession *s, const struct tl_header *header,
                          const struct tl_hash *hash)
{
    return tl_hash_eq(header->kind == TL_BLOCK_REPROPOSE ? &header->body_root : hash, &s->hash) &&
           header->log_size == s->log_size && tl_hash_eq(&header->log_root, &s->log_root);
}

/* PROTOCOL A.10-8: A block that follows a succession's last block MUST be the one that the genesis
 * file names, and no other block may have the view 2^62. */
const char *tl_succession_fault(const struct tl_genesis *genesis, const struct tl_header *header,
                                const struct tl_hash *hash)
{
    struct tl_list all = genesis->successions;
    struct tl_succession s;
    bool named = false;

    while (tl_list_next(&all, &tl_succession_record, &s)) {
        if (is_first_block(&s, header, hash))
            named = true;
        else if (header->height == s.height && !is_last_block(&s, header, hash))
            return "the block differs from the one that the successor ledger follows";
        else if ((header->height > s.height) != (header->epoch > s.epoch))
            return "the block is of a history that this successor ledger has left";
    }
    return header->view == TL_VIEW_SUCCESSION && !named
               ? "the block begins a successor ledger, and does not continue this one"
               : NULL;
}

const char *tl_succession_distrust(const struct tl_genesis *given, const struct tl_genesis *trusted)
{
    const struct tl_bytes own = given->successions.raw;
    const struct tl_bytes known = trusted->successions.raw;
    const size_t shared = own.len < known.len ? own.len : known.len;

    if (!tl_bytes_eq(tl_bytes(own.ptr, shared), tl_bytes(known.ptr, shared)))
        return "this is another successor than that of the trusted genesis file";
    return own.len > known.len
               ? "this is a successor of the trusted ledger, and does not continue it"
               : NULL;
}
