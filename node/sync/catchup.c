/* Final blocks from another member, by height, after having been away.  The pool
 * has checked every signature; here links, execution and roots are held to the
 * certificates, block by block, before anything is applied. */
#include "node.h"

#include "tl/clock.h"
#include "tl/logline.h"

#include <string.h>

#define ANSWER_MS 3000u

/* A member came up: what was asked of it before may have gone nowhere.  The first of all is
 * asked at once, since its votes would show only after a while that we are behind. */
void tl_catchup_met(struct tl_node *node, uint32_t member)
{
    if (node->catchup.active && !node->catchup.checking && node->catchup.from == member)
        tl_catchup_ask(node, member);
    else if (!node->catchup.told)
        tl_catchup_start(node, member);
}

void tl_catchup_tick(struct tl_node *node, uint64_t now_ms)
{
    if (node->catchup.active && !node->catchup.checking &&
        now_ms > node->catchup.asked_ms + ANSWER_MS)
        tl_catchup_ask(node, tl_catchup_next(node, node->catchup.from));
}

/* ---- answering ---- */

/* The certificate of a height that has one, and what it is for: copied behind the
 * block, since each read ends the views of the last.  False: it cannot be read, and who asked would
 * hold a wrong one against us. */
static bool add_cert(struct tl_node *node, uint64_t height, uint8_t *to,
                     struct tl_final_block *final)
{
    struct tl_bytes bytes;
    uint64_t at;
    enum tl_status st = tl_chain_cert(node->chain, height, &at, &bytes);

    if (st != TL_OK || at != height)
        return st != TL_ERR_STORE;
    memcpy(to, bytes.ptr, bytes.len);
    final->cert = tl_bytes(to, bytes.len);
    st = tl_chain_seal_of(node->chain, height, &bytes);
    if (st != TL_OK)
        return st != TL_ERR_STORE;
    memcpy(to + final->cert.len, bytes.ptr, bytes.len);
    final->seal = tl_bytes(to + final->cert.len, bytes.len);
    return true;
}

/* Whoever asks cannot check what comes after the end of an epoch before it has
 * turned: a page ends there. */
static bool ends_epoch(struct tl_bytes bytes)
{
    struct tl_block block;
    struct tl_header header;

    return tl_record_decode(&tl_block_record, &block, bytes) == TL_OK &&
           tl_header_decode(&header, block.header) == TL_OK &&
           !tl_hash_eq(&header.members_hash, &header.next_members_hash);
}

/* False: the page is full, or ends with this block. */
static bool add_block(struct tl_node *node, uint64_t height, struct tl_blocks *page,
                      struct tl_buf *buf)
{
    struct tl_final_block final = {0};

    if (tl_chain_block(node->chain, height, &final.block) != TL_OK)
        return false;
    if (buf->len + final.block.len + TL_CERT_BYTES_MAX + 2048 > TL_PAGE_BYTES_MAX)
        return false;
    memcpy(node->scratch2, final.block.ptr, final.block.len);
    final.block = tl_bytes(node->scratch2, final.block.len);
    if (!add_cert(node, height, node->scratch2 + final.block.len, &final))
        return false;
    tl_list_add(&page->blocks, buf, &tl_final_block_record, &final);
    return !ends_epoch(final.block);
}

void tl_catchup_answer(struct tl_node *node, uint32_t to, struct tl_bytes body)
{
    /* Only what is on disk here: another's catching up must not outrun us. */
    struct tl_blocks page = {.tip = tl_chain_durable_height(node->chain)};
    struct tl_buf list = tl_buf(node->scratch, node->scratch_bytes / 2);
    struct tl_buf out = tl_buf(node->scratch + node->scratch_bytes / 2, node->scratch_bytes / 2);
    struct tl_ask_blocks question;

    if (tl_record_decode(&tl_ask_blocks_record, &question, body) != TL_OK || question.height == 0) {
        tl_net_fault(node->net, to, 25, "malformed request for blocks");
        return;
    }
    page.height = question.height;
    for (uint64_t h = question.height; h <= page.tip && page.blocks.count < TL_BLOCKS_PER_PAGE;
         h++) {
        if (!add_block(node, h, &page, &list))
            break;
    }
    tl_record_write(&tl_blocks_record, &page, &out);
    if (!out.full)
        tl_net_send(node->net, to, TL_MSG_BLOCKS, tl_buf_bytes(&out));
}

/* ---- applying ---- */

/* The last block of a page that is final, for the core; its parts borrow the page. */
struct progress {
    bool any;
    struct tl_block_parts parts;
    struct tl_cert cert;
};

/* The chain needs its slots back for the next block, so what is committed counts as
 * durable for it; the core does not hear of it before the page is on the disk. */
static enum tl_status finalize(struct tl_node *node, const struct tl_block_parts *parts,
                               const struct tl_final_block *final, struct progress *progress)
{
    struct tl_cert cert;
    enum tl_status st = tl_record_decode(&tl_cert_record, &cert, final->cert);

    if (st != TL_OK)
        return st;
    tl_final_block(node, &parts->hash, &cert, final->seal);
    if (node->failed == TL_OK && tl_store_commit(node->store, false) != TL_OK)
        tl_node_fail(node, TL_ERR_STORE, "writing a block fetched during catch-up");
    tl_chain_durable(node->chain, parts->header.height);
    *progress = (struct progress){true, *parts, cert};
    return node->failed;
}

/* One wait for the disk a page; then the core is told where the ledger stands. */
static void settle(struct tl_node *node, const struct progress *progress)
{
    struct tl_bft_event event = {.kind = TL_BFT_TIP, .from = TL_BFT_OURSELVES};
    const struct tl_block_parts *parts = &progress->parts;
    struct tl_bft_block block;

    if (!progress->any || node->failed != TL_OK)
        return;
    if (tl_store_commit(node->store, true) != TL_OK) {
        tl_node_fail(node, TL_ERR_STORE, "writing blocks fetched during catch-up");
        return;
    }
    if (parts->header.view == TL_VIEW_SUCCESSION) {
        node->turn_due = node->succeeded = true;
        return;
    }
    tl_bft_block_of(&block, &parts->hash, &parts->header, &parts->block.leader_sig);
    event.block = &block;
    event.cert = &progress->cert;
    tl_agree(node, &event);
}

static enum tl_status apply_one(struct tl_node *node, const struct tl_final_block *final,
                                struct progress *progress)
{
    struct tl_block_parts parts;
    const char *why = "";
    enum tl_status st = tl_block_decode(&parts, final->block);

    if (st != TL_OK)
        return st;
    if (parts.header.height <= tl_chain_tip(node->chain)->height)
        return TL_OK;
    st = tl_chain_check(node->chain, final->block, &why);
    if (st != TL_OK) {
        tl_log(TL_LOG_ODD, "block-not-caught-up", tl_log_uint("height", parts.header.height),
               tl_log_str("status", tl_status_name(st)), tl_log_str("reason", why));
        return st;
    }
    node->count.blocks_caught_up++;
    return final->cert.len == 0 ? TL_OK : finalize(node, &parts, final, progress);
}

/* Whether a certificate speaks for the block `final`: its own, or that of a block which
 * the rest of the page leads to.  The pool has checked them all. */
static bool is_certified(struct tl_final_block final, struct tl_list rest)
{
    struct tl_block_parts parts;
    struct tl_hash parent;

    if (tl_block_decode(&parts, final.block) != TL_OK)
        return false;
    while (final.cert.len == 0) {
        parent = parts.hash;
        if (!tl_list_next(&rest, &tl_final_block_record, &final) ||
            tl_block_decode(&parts, final.block) != TL_OK ||
            !tl_hash_eq(&parts.header.parent_hash, &parent))
            return false;
    }
    return true;
}

/* Whether it says that the block is provably wrong. */
static bool is_refuted(enum tl_status st)
{
    enum tl_fault fault = tl_status_fault(st);

    return (fault == TL_FAULT_PEER || fault == TL_FAULT_CALLER) && st != TL_ERR_NOT_FOUND;
}

/* PROTOCOL R11-1: A member that found a block invalid and holds a NOTARIZE or FINALIZE
 * certificate for it MUST stop voting, raise an alarm and keep serving. */
static void halt(struct tl_node *node, struct tl_bytes bytes)
{
    struct tl_bft_event event = {.kind = TL_BFT_HALT, .from = TL_BFT_OURSELVES};
    struct tl_block_parts parts;
    struct tl_bft_block block;

    if (tl_block_decode(&parts, bytes) != TL_OK)
        return;
    tl_bft_block_of(&block, &parts.hash, &parts.header, &parts.block.leader_sig);
    if (tl_body_add(node, &block, bytes, true) == NULL) {
        tl_node_fail(node, TL_ERR_NO_MEMORY, "storing a block");
        return;
    }
    event.hash = parts.hash;
    event.view = parts.header.view;
    tl_agree(node, &event);
}

static enum tl_status apply(struct tl_node *node, struct tl_list blocks)
{
    struct progress progress = {.any = false};
    struct tl_final_block final;
    enum tl_status st = TL_OK;

    while (st == TL_OK && tl_list_next(&blocks, &tl_final_block_record, &final))
        st = apply_one(node, &final, &progress);
    settle(node, &progress);
    if (node->failed != TL_OK)
        return node->failed;
    if (is_refuted(st) && is_certified(final, blocks)) {
        halt(node, final.block);
        return TL_ERR_STALE;
    }
    return st;
}

static void caught_up(struct tl_node *node)
{
    node->catchup.active = false;
    node->catchup.without = 0;
    tl_log(TL_LOG_INFO, "caught-up", tl_log_uint("height", tl_chain_tip(node->chain)->height));
}

bool tl_catchup_heard(struct tl_node *node, const struct tl_mail *mail)
{
    bool first = !node->catchup.told;
    struct tl_blocks page;

    if (tl_record_decode(&tl_blocks_record, &page, tl_bytes(mail->bytes, mail->len)) != TL_OK)
        return false;
    if (page.height != node->catchup.height) /* asked again meanwhile */
        return true;
    node->catchup.told = true;
    if (tl_join_wanted(node, page.tip)) {
        node->catchup.active = false;
        tl_join_start(node);
        return true;
    }
    if (first && page.tip > tl_chain_tip(node->chain)->height)
        tl_catchup_ask(node, mail->from);
    else if (first)
        caught_up(node);
    return first;
}

/* `from` is ahead and gave nothing that helps: it may have pruned the blocks. */
static void ask_elsewhere(struct tl_node *node, uint32_t from)
{
    if (++node->catchup.without + 1 < node->net_genesis.members.count) {
        tl_catchup_ask(node, tl_catchup_next(node, from));
        return;
    }
    node->catchup.without = 0;
    tl_log(TL_LOG_INFO, "blocks-not-held",
           tl_log_uint("height", tl_chain_tip(node->chain)->height + 1));
    tl_join_start(node);
}

/* `from` is still ahead after its page, which began at height `asked`.  Only a page that left that
 * height missing counts against it: with one other member, a single such page leads to a snapshot,
 * which replaces all blocks that are here. */
static void ask_for_more(struct tl_node *node, uint32_t from, uint64_t asked)
{
    if (tl_chain_tip(node->chain)->height < asked) {
        ask_elsewhere(node, from);
        return;
    }
    node->catchup.without = 0;
    if (!node->turn_due) /* the next epoch's core asks by itself */
        tl_catchup_ask(node, from);
}

void tl_catchup_page(struct tl_node *node, const struct tl_verify_job *check, enum tl_status status)
{
    uint64_t before = tl_chain_tip(node->chain)->height;
    uint32_t from = check->mail->from;

    node->catchup.checking = false;
    node->catchup.active &= !tl_catchup_has_stopped(node);
    if (!node->catchup.active)
        return;
    if (status == TL_OK && tl_join_wanted(node, check->page.tip)) {
        node->catchup.active = false;
        tl_join_start(node);
        return;
    }
    if (status == TL_OK)
        status = apply(node, check->page.blocks);
    if (tl_status_fault(status) == TL_FAULT_PEER)
        tl_net_fault(node->net, from, 50, tl_status_text(status));
    node->catchup.active = false;
    if (node->failed != TL_OK || tl_catchup_has_stopped(node))
        return;
    tl_agree_recheck(node);
    if (status != TL_OK) {
        tl_catchup_ask(node, tl_catchup_next(node, from));
    } else if (check->page.tip > tl_chain_tip(node->chain)->height) {
        ask_for_more(node, from, check->page.height);
    } else {
        /* Whoever is as far behind as we are says nothing about that. */
        if (tl_chain_tip(node->chain)->height > before)
            tl_join_needless(node);
        caught_up(node);
    }
}
