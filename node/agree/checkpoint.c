/* Signatures of checkpoints.  A checkpoint is signed only when its block is
 * final and on this node's disk: sizes and roots on one disk form one growing
 * log, so a restart can neither cosign a smaller tree nor another one. */
#include "node.h"

#include "tl/base64.h"
#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/note.h"

#include <stdio.h>
#include <string.h>

/* Under load one signature for many blocks: each covers all before it.  Signatures make a
 * quorum only under one size, so members must not choose by their own clocks: signed is
 * the first block of each fifth of a second of block time, and, once the ledger has been
 * at rest as long, its end. */
#define CHECKPOINT_MS 200u
/* Blocks looked at for one that begins a fifth; older ones are nobody's concern. */
#define LOOKED_BACK 64u

static struct tl_bytes text_of(struct tl_node *node, const struct tl_cosigns *c,
                               uint8_t text[TL_CHECKPOINT_TEXT_MAX])
{
    struct tl_checkpoint checkpoint = {node->genesis.name, c->size, c->root};
    struct tl_buf buf = tl_buf(text, TL_CHECKPOINT_TEXT_MAX);

    tl_checkpoint_write(&buf, &checkpoint);
    return tl_buf_bytes(&buf);
}

/* The two keys of a member, as the lines of a note name them. */
struct note_keys {
    char cosign_name[TL_NOTE_NAME_MAX + 1];
    struct tl_note_key log;
    struct tl_note_key cosign;
};

static enum tl_status keys_of(const struct tl_node *node, uint32_t member, struct note_keys *keys)
{
    struct tl_member m;
    int len;
    enum tl_status st;

    if (!tl_genesis_member(&node->epoch.genesis, member, &m))
        return TL_ERR_NOT_FOUND;
    len = snprintf(keys->cosign_name, sizeof keys->cosign_name, "%.*s/%.*s",
                   (int)node->genesis.name.len, (const char *)node->genesis.name.ptr, (int)m.id.len,
                   (const char *)m.id.ptr);
    st = tl_note_key_of_member(&keys->log, node->genesis.name, TL_NOTE_ED25519, &m.log_key);
    if (st == TL_OK)
        st = tl_note_key_of_member(&keys->cosign, tl_bytes(keys->cosign_name, (size_t)len),
                                   TL_NOTE_COSIGNATURE, &m.cosign_key);
    return st;
}

static void sign(struct tl_node *node, struct tl_cosigns *c)
{
    struct tl_buf buf = tl_buf(c->lines[node->self], sizeof c->lines[node->self]);
    uint8_t text_bytes[TL_CHECKPOINT_TEXT_MAX];
    struct tl_bytes text = text_of(node, c, text_bytes);
    struct note_keys keys;

    /* Not with keys of a later epoch, while the ledger is on its way there. */
    if (!node->holds_key || keys_of(node, node->self, &keys) != TL_OK)
        return;
    tl_note_sign(&buf, text, &keys.log, &node->log_key.sec);
    tl_note_cosign(&buf, text, &keys.cosign, tl_clock_wall_ms() / 1000, &node->cosign_key.sec);
    c->len[node->self] = buf.full ? 0 : buf.len;
}

static void tell(struct tl_node *node, uint32_t to, const struct tl_cosigns *c)
{
    struct tl_cosigned body = {.height = c->height,
                               .size = c->size,
                               .root = c->root,
                               .lines = tl_bytes(c->lines[node->self], c->len[node->self])};
    uint8_t bytes[2304];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_cosigned_record, &body, &buf);
    if (buf.full)
        return;
    if (to == TL_BFT_EVERYBODY)
        tl_net_broadcast(node->net, TL_MSG_CHECKPOINT, tl_buf_bytes(&buf));
    else
        tl_net_send(node->net, to, TL_MSG_CHECKPOINT, tl_buf_bytes(&buf));
}

/* Signs a log of this ledger that is on the disk, and says so. */
static void sign_log(struct tl_node *node, uint64_t height, uint64_t size,
                     const struct tl_hash *root)
{
    struct tl_cosigns *c = &node->cosigns;
    bool mine = c->len[node->self] > 0 || !node->holds_key;

    if (c->size == size && tl_hash_eq(&c->root, root) && mine) {
        /* An empty block adds nothing to sign; the others hear how far we are all the same. */
        if (height > c->height) {
            c->height = height;
            tell(node, TL_BFT_EVERYBODY, c);
        }
        return;
    }
    memset(c->len, 0, sizeof c->len);
    c->height = height;
    c->size = size;
    c->root = *root;
    sign(node, c);
    tell(node, TL_BFT_EVERYBODY, c);
}

static void sign_tip(struct tl_node *node)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);

    /* The tip may be ahead of the disk; the next tick finds it there. */
    if (tl_chain_durable_height(node->chain) != tip->height)
        return;
    node->cosigns.due = false;
    sign_log(node, tip->height, tip->log_size, &tip->log_root);
}

static bool header_at(struct tl_node *node, uint64_t height, struct tl_header *header)
{
    struct tl_seal seal;

    return height > 0 && tl_chain_header(node->chain, height, &seal) == TL_OK &&
           tl_header_decode(header, seal.header) == TL_OK;
}

/* The chain has these blocks in memory until it hears that they are durable.  The one before them
 * would have to be read whole, so its time is kept. */
void tl_checkpoint_durable(struct tl_node *node, uint64_t from, uint64_t to)
{
    struct tl_cosigns *c = &node->cosigns;
    const struct tl_block_time kept = c->durable;
    struct tl_header later;
    bool known = header_at(node, to, &later);

    c->due = true;
    if (known)
        c->durable = (struct tl_block_time){to, later.time_ms};
    for (uint64_t h = to; known && h > 1 && h >= from && h + LOOKED_BACK > to; h--) {
        struct tl_header header = {.time_ms = kept.time_ms};

        known = h - 1 == kept.height || header_at(node, h - 1, &header);
        if (known && header.time_ms / CHECKPOINT_MS != later.time_ms / CHECKPOINT_MS) {
            sign_log(node, h, later.log_size, &later.log_root);
            return;
        }
        later = header;
    }
}

void tl_checkpoint_tick(struct tl_node *node, uint64_t now_ms)
{
    if (node->cosigns.due && now_ms >= node->final_ms + CHECKPOINT_MS)
        sign_tip(node);
}

/* Puts a member's lines under our text and holds them to its keys. */
static enum tl_status verify(struct tl_node *node, uint32_t from, struct tl_bytes lines)
{
    uint8_t text_bytes[TL_CHECKPOINT_TEXT_MAX];
    uint8_t note_bytes[TL_CHECKPOINT_TEXT_MAX + 2304];
    struct tl_buf buf = tl_buf(note_bytes, sizeof note_bytes);
    struct note_keys keys;
    struct tl_note note;
    uint64_t time_s;
    enum tl_status st = keys_of(node, from, &keys);

    tl_note_open(&buf, text_of(node, &node->cosigns, text_bytes));
    tl_buf_put(&buf, lines.ptr, lines.len);
    if (st == TL_OK)
        st = tl_note_parse(&note, tl_buf_bytes(&buf));
    if (st == TL_OK)
        st = tl_note_verify(&note, &keys.log, &time_s);
    return st == TL_OK ? tl_note_verify(&note, &keys.cosign, &time_s) : st;
}

void tl_checkpoint_heard(struct tl_node *node, uint32_t from, struct tl_bytes bytes)
{
    struct tl_cosigns *c = &node->cosigns;
    struct tl_cosigned body;

    if (tl_record_decode(&tl_cosigned_record, &body, bytes) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed checkpoint");
        return;
    }
    if (body.height > node->peer_height[from])
        node->peer_height[from] = body.height;
    if (body.size != c->size || !tl_hash_eq(&body.root, &c->root) || c->len[from] > 0 ||
        body.lines.len == 0 || body.lines.len > sizeof c->lines[from])
        return;
    if (verify(node, from, body.lines) != TL_OK) {
        node->count.signatures_refused++;
        tl_net_fault(node->net, from, 25, "checkpoint signature does not verify");
        return;
    }
    memcpy(c->lines[from], body.lines.ptr, body.lines.len);
    c->len[from] = body.lines.len;
    /* Ours may have come before that member had signed this size, and was no use
     * to it then; it has no other way to ask. */
    if (c->len[node->self] > 0)
        tell(node, from, c);
}

/* On a quiet ledger nothing else would bring it: all sign the last block as soon as an epoch
 * ends, before they have met again under its keys. */
void tl_checkpoint_met(struct tl_node *node, uint32_t member)
{
    node->cosigns.due = true;
    if (member < node->voters.count && node->cosigns.len[node->self] > 0)
        tell(node, member, &node->cosigns);
}

void tl_checkpoint_note(struct tl_node *node, struct tl_buf *out)
{
    struct tl_cosigns *c = &node->cosigns;
    uint8_t text_bytes[TL_CHECKPOINT_TEXT_MAX];

    if (c->size == 0)
        sign_tip(node); /* nothing was signed since the start */
    tl_note_open(out, text_of(node, c, text_bytes));
    for (uint32_t m = 0; m < node->voters.count; m++)
        tl_buf_put(out, c->lines[m], c->len[m]);
}

static bool quorum_signed(const struct tl_node *node)
{
    uint32_t silent = tl_epoch_silent(&node->epoch);
    uint32_t signers = 0;

    for (uint32_t m = 0; m < node->voters.count; m++)
        signers += node->cosigns.len[m] != 0 && (silent >> m & 1u) == 0;
    return signers >= node->epoch.genesis.quorum;
}

/* The extra line has the leaf. */
enum tl_status tl_checkpoint_prove(struct tl_node *node, uint64_t index, struct tl_buf *out)
{
    struct tl_buf note = tl_buf(node->scratch, TL_NOTE_BYTES_MAX);
    struct tl_buf extra =
        tl_buf(node->scratch + TL_NOTE_BYTES_MAX, node->scratch_bytes - TL_NOTE_BYTES_MAX);
    struct tl_tlog_proof proof = {.index = index};
    struct tl_bytes leaf;
    enum tl_status st = tl_chain_leaf(node->chain, index, &leaf);

    if (st != TL_OK)
        return st;
    tl_base64_write(&extra, leaf);
    tl_checkpoint_note(node, &note);
    if (index >= node->cosigns.size || !quorum_signed(node))
        return TL_ERR_EARLY;
    st = tl_chain_prove_leaf(node->chain, index, node->cosigns.size, &proof.proof);
    if (st != TL_OK)
        return st;
    proof.extra = tl_buf_bytes(&extra);
    proof.checkpoint = tl_buf_bytes(&note);
    tl_tlog_proof_write(out, &proof);
    return out->full ? TL_ERR_LIMIT : TL_OK;
}
