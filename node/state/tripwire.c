/* When our execution refutes what a quorum certified (PROTOCOL R11).
 *
 * This member has another state than the others: a disk that gave back what was not
 * written, a machine that miscounts, or a program that is not theirs.  Whichever it is,
 * its vote is worth nothing until somebody has looked.  So it stops: it signs nothing,
 * takes no blocks and no entries, keeps answering questions from the last state that was
 * certified, and stays so over a restart, as long as divergence.txt lies in its
 * directory (tally resume).
 *
 * That file says what differs.  The block is executed once more, and its state compared
 * with one that another member has kept (compare.c), down to the first key.  If the value
 * that was here before the block is not the certified one either, the disk is to blame;
 * else the program or the machine.  Where nobody has that state any more, because this
 * member came late, the values the block was to change are held to the certified tree. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/keys.h"
#include "tl/logline.h"
#include "tl/memberdir.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define ASK_MS           250u
#define COMPARE_FOR_MS   20000u
#define REPORT_BYTES_MAX 8192u

static bool path_of(const struct tl_node *node, char out[TL_PATH_MAX])
{
    return tl_memberdir_path(out, TL_PATH_MAX, node->config.dir, TL_MEMBERDIR_DIVERGENCE);
}

/* ---- the report ---- */

struct report {
    char text[REPORT_BYTES_MAX];
    size_t len;
};

static void say(struct report *r, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void say(struct report *r, const char *format, ...)
{
    va_list args;
    int len;

    va_start(args, format);
    len = vsnprintf(r->text + r->len, sizeof r->text - r->len, format, args);
    va_end(args);
    if (len > 0)
        r->len += (size_t)len < sizeof r->text - r->len ? (size_t)len : 0;
}

static void say_hex(struct report *r, const char *name, const uint8_t *bytes, size_t len)
{
    say(r, "%s ", name);
    for (size_t i = 0; i < len; i++)
        say(r, "%02x", bytes[i]);
    say(r, "\n");
}

static void say_value(struct report *r, const char *name, const struct tl_hash *hash)
{
    if (tl_hash_is_zero(hash))
        say(r, "%s none\n", name);
    else
        say_hex(r, name, hash->b, sizeof hash->b);
}

static void say_time(struct report *r)
{
    time_t seconds = (time_t)(tl_clock_wall_ms() / 1000);
    char text[32] = "";
    struct tm tm;

    if (gmtime_r(&seconds, &tm) != NULL)
        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &tm);
    say(r, "written %s\n", text);
}

static void say_key(struct tl_node *node, struct report *r)
{
    const struct tl_divergence *d = &node->tripwire.found;
    struct tl_member member;

    say(r, "bucket %u\n", (unsigned)d->diff.index);
    if (d->key_len != 0)
        say_hex(r, "key", d->key, d->key_len);
    say_hex(r, "key-hash", d->diff.key.b, TL_HASH_BYTES);
    say_value(r, "value-hash-here", &d->diff.ours);
    say_value(r, "value-hash-certified", &d->diff.theirs);
    if (tl_genesis_member(&node->epoch.genesis, d->with, &member))
        say(r, "compared-with %.*s\n", (int)member.id.len, (const char *)member.id.ptr);
    say(r, "value-before-the-block %s\n", d->damaged ? "damaged" : "as certified");
}

static const char *conclusion(const struct tl_node *node)
{
    const struct tl_divergence *d = &node->tripwire.found;

    if (node->tripwire.comparing)
        return "still comparing with the other members";
    if (d->executed != TL_OK)
        return "this node cannot execute the block: compare the members' programs and versions";
    if (d->leaves_only)
        return "the states match but the leaves differ: compare the members' programs and versions";
    if (!d->found && !d->damaged)
        return "no other member still has the state of that block; run tally audit on this member "
               "and on another";
    return d->damaged
               ? "this member's disk returned a different value than was written"
               : "this program or machine computes a different result than the other members";
}

static void write_report(struct tl_node *node)
{
    const struct tl_divergence *d = &node->tripwire.found;
    const struct tl_executor executor = tl_contract_executor(node->contract);
    struct report *r = calloc(1, sizeof *r);
    struct tl_why why = {0};
    char path[TL_PATH_MAX];

    if (r == NULL || !path_of(node, path)) {
        free(r);
        tl_node_fail(node, TL_ERR_NO_MEMORY, "writing divergence.txt");
        return;
    }
    say(r, "tallystick divergence v1\n");
    say_time(r);
    say(r, "member %s\nversion %s\n", node->id, TL_VERSION);
    say_hex(r, "contract", executor.contract_hash.b, TL_HASH_BYTES);
    say_hex(r, "chain", node->chain_id.b, TL_HASH_BYTES);
    say(r, "height %llu\nview %llu\n", (unsigned long long)d->height, (unsigned long long)d->view);
    say_hex(r, "block", d->block.b, TL_HASH_BYTES);
    say_hex(r, "state-root-certified", d->certified_root.b, TL_HASH_BYTES);
    if (d->executed == TL_OK)
        say_hex(r, "state-root-here", d->own_root.b, TL_HASH_BYTES);
    else
        say(r, "executed-here %s\n", tl_status_text(d->executed));
    if (d->found)
        say_key(node, r);
    else if (d->damaged)
        say_hex(r, "damaged-key", d->key, d->key_len);
    say(r, "conclusion %s\n", conclusion(node));
    /* Nobody waits for this member any more: the loop may wait for the disk once. */
    if (tl_file_write(path, tl_bytes(r->text, r->len), TL_FILE_SECRET, &why) != TL_OK) {
        tl_log(TL_LOG_BROKEN, "divergence-not-written", tl_log_str("reason", why.text));
        tl_node_fail(node, TL_ERR_IO, "writing divergence.txt");
    }
    free(r);
}

/* ---- the key ---- */

static bool note_key(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_divergence *d = context;

    (void)value;
    if (key.ptr[0] >= TL_STATE_KEY_PLAIN || key.len > sizeof d->key || d->key_len != 0 ||
        !tl_statediff_is(&d->diff, key))
        return d->key_len == 0;
    memcpy(d->key, key.ptr, key.len);
    d->key_len = key.len;
    return false;
}

/* Mostly the block wrote it; else it is looked for in all there is. */
static void find_key(struct tl_node *node)
{
    struct tl_divergence *d = &node->tripwire.found;
    static const uint8_t to = TL_STATE_KEY_PLAIN;

    tl_overlay_each(node->tripwire.state, note_key, d);
    if (d->key_len == 0 && tl_overlay_scan(node->tripwire.state, TL_BYTES_NONE, tl_bytes(&to, 1),
                                           note_key, d) != TL_OK)
        tl_log_event(TL_LOG_ODD, "divergence-key-not-found");
}

/* Whether the value of a key is not the one that was certified before the block. */
static bool is_damaged(struct tl_node *node, struct tl_bytes key)
{
    struct tl_state_proof proof;
    struct tl_bytes value;
    enum tl_status st;

    if (tl_chain_prove_state(node->chain, key, &proof) != TL_OK ||
        proof.bucket.len > node->scratch_bytes)
        return false;
    /* The bucket's bytes live until the next read. */
    if (proof.bucket.len != 0)
        memcpy(node->scratch, proof.bucket.ptr, proof.bucket.len);
    proof.bucket = tl_bytes(node->scratch, proof.bucket.len);
    st = tl_overlay_get(tl_chain_state(node->chain), key, &value);
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return true;
    return tl_statemap_verify(&proof, key, value, &tl_chain_tip(node->chain)->state_root) != TL_OK;
}

/* Of the damaged values that the block was to change, the one with the lowest key. */
static bool note_damaged(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_node *node = context;
    struct tl_divergence *d = &node->tripwire.found;

    (void)value;
    if (key.ptr[0] >= TL_STATE_KEY_PLAIN || key.len > sizeof d->key ||
        (d->damaged && tl_bytes_cmp(tl_bytes(d->key, d->key_len), key) <= 0) ||
        !is_damaged(node, key))
        return true;
    memcpy(d->key, key.ptr, key.len);
    d->key_len = key.len;
    d->damaged = true;
    return true;
}

/* ---- comparing ---- */

static void conclude(struct tl_node *node)
{
    struct tl_tripwire *t = &node->tripwire;

    t->comparing = false;
    if (!t->found.found) {
        tl_overlay_each(t->state, note_damaged, node);
    } else {
        find_key(node);
        t->found.damaged =
            t->found.key_len != 0 && is_damaged(node, tl_bytes(t->found.key, t->found.key_len));
        tl_log(TL_LOG_BROKEN, "divergence-found", tl_log_uint("height", t->found.height),
               tl_log_uint("bucket", t->found.diff.index), tl_log_hash("key", &t->found.diff.key),
               tl_log_hash("here", &t->found.diff.ours),
               tl_log_hash("certified", &t->found.diff.theirs));
    }
    write_report(node);
}

static void send_doubt(struct tl_node *node, const struct tl_hash *block, uint32_t to)
{
    struct tl_doubt doubt = {*block};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_doubt_record, &doubt, &buf);
    TL_CHECK(!buf.full);
    if (to == TL_BFT_EVERYBODY)
        tl_net_broadcast(node->net, TL_MSG_DOUBT, tl_buf_bytes(&buf));
    else
        tl_net_send(node->net, to, TL_MSG_DOUBT, tl_buf_bytes(&buf));
}

static void ask(struct tl_node *node)
{
    struct tl_tripwire *t = &node->tripwire;
    struct tl_ask_tree ask = {t->found.block, (uint8_t)t->found.diff.depth, t->found.diff.index};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    t->asked_ms = tl_clock_mono_ms();
    tl_record_write(&tl_ask_tree_record, &ask, &buf);
    TL_CHECK(!buf.full);
    tl_net_send(node->net, t->asked, TL_MSG_ASK_TREE, tl_buf_bytes(&buf));
}

/* The next goes on where the one before ended: what it said is certified. */
static void ask_next(struct tl_node *node)
{
    struct tl_tripwire *t = &node->tripwire;

    do {
        t->asked = (t->asked + 1) % node->voters.count;
    } while (t->asked == node->self && node->voters.count > 1);
    send_doubt(node, &t->found.block, t->asked);
    ask(node);
}

/* One step down, with what a member gave and what is here. */
static enum tl_status descend(struct tl_node *node, struct tl_bytes given)
{
    struct tl_statediff *diff = &node->tripwire.found.diff;
    struct tl_statemap_place place = {diff->depth, diff->index,
                                      tl_statediff_levels(diff->bits, diff->depth)};
    struct tl_hash ours[TL_STATEDIFF_NODES];
    struct tl_key key = tl_key_bucket(diff->index);
    struct tl_bytes pairs;
    enum tl_status st;

    if (place.levels != 0) {
        tl_statemap_below(tl_chain_map(node->chain), node->tripwire.state, &place, ours);
        return tl_statediff_nodes(diff, given, ours);
    }
    st = tl_overlay_get(node->tripwire.state, tl_key_bytes(&key), &pairs);
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    st = tl_statediff_pairs(diff, given, pairs);
    node->tripwire.found.found = st == TL_OK;
    return st;
}

void tl_tripwire_tree(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_tripwire *t = &node->tripwire;
    struct tl_tree tree;
    enum tl_status st;

    if (tl_record_decode(&tl_tree_record, &tree, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed state reply");
        return;
    }
    /* Who does not hold it may do so soon: the next is asked in a moment. */
    if (!t->comparing || from != t->asked || !tree.held ||
        !tl_hash_eq(&tree.block, &t->found.block) || tree.depth != t->found.diff.depth ||
        tree.index != t->found.diff.index)
        return;
    st = descend(node, tree.bytes);
    if (st == TL_ERR_PROOF) {
        tl_net_fault(node->net, from, 50, "its state does not match the certified state");
        return;
    }
    t->found.with = from;
    if (st != TL_OK || t->found.found)
        conclude(node);
    else
        ask(node);
}

void tl_tripwire_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_tripwire *t = &node->tripwire;

    if (!t->comparing || now_ms < t->asked_ms + ASK_MS || node->failed != TL_OK)
        return;
    if (now_ms > t->until_ms)
        conclude(node);
    else
        ask_next(node);
}

/* ---- stopping ---- */

void tl_tripwire_doubt(struct tl_node *node, const struct tl_hash *block)
{
    if (!node->tripwire.tripped)
        send_doubt(node, block, TL_BFT_EVERYBODY);
}

bool tl_tripwire_deaf(const struct tl_node *node, uint64_t message)
{
    return node->tripwire.tripped &&
           (message == TL_MSG_VOTE || message == TL_MSG_CERT || message == TL_MSG_BLOCK ||
            message == TL_MSG_BLOCKS || message == TL_MSG_ENVELOPE || message == TL_MSG_SNAPSHOT ||
            message == TL_MSG_HEAD || message == TL_MSG_CHUNKS);
}

/* Executes the block once more, to have the state it leads to here. */
static void execute(struct tl_node *node, const struct tl_held *body)
{
    struct tl_tripwire *t = &node->tripwire;
    struct tl_divergence *d = &t->found;
    struct tl_block_parts parts;
    struct tl_refuted refuted;

    d->executed = tl_block_decode(&parts, body->bytes);
    if (d->executed != TL_OK)
        return;
    d->certified_root = parts.header.state_root;
    d->executed = tl_chain_refute(node->chain, body->bytes, &refuted);
    if (d->executed != TL_OK)
        return;
    d->own_root = refuted.state_root;
    d->leaves_only = tl_hash_eq(&d->own_root, &d->certified_root);
    t->state = refuted.state;
    t->comparing = !d->leaves_only;
    tl_statediff_begin(&d->diff, node->genesis.state_bits, &d->certified_root);
}

void tl_tripwire_trip(struct tl_node *node, const struct tl_hash *block)
{
    struct tl_tripwire *t = &node->tripwire;
    const struct tl_held *body = tl_body_find(node, block);

    if (t->tripped)
        return;
    memset(t, 0, sizeof *t);
    t->tripped = true;
    t->found.block = *block;
    t->found.executed = TL_ERR_NOT_FOUND;
    if (body != NULL) {
        t->found.height = body->block.height;
        t->found.view = body->block.view;
        execute(node, body);
    }
    t->until_ms = tl_clock_mono_ms() + COMPARE_FOR_MS;
    t->asked = node->self;
    write_report(node);
    send_doubt(node, block, TL_BFT_EVERYBODY);
}

/* What the file says of the height; 0: nothing. */
static uint64_t height_in(const char *text)
{
    static const char word[] = "\nheight ";
    const char *at = strstr(text, word);

    return at == NULL ? 0 : strtoull(at + sizeof word - 1, NULL, 10);
}

/* PROTOCOL R11-5: A member that stopped for R11-1 MUST stay so over restarts until its operator
 * has looked. */
enum tl_status tl_tripwire_open(struct tl_node *node, struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    char path[TL_PATH_MAX];
    enum tl_status st;

    memset(&node->tripwire, 0, sizeof node->tripwire);
    if (!path_of(node, path))
        return tl_why_set(why, TL_ERR_LIMIT, "directory name \"%s\" is too long", node->config.dir);
    if (!tl_file_exists(path))
        return TL_OK;
    st = tl_file_read(path, REPORT_BYTES_MAX, &file, why);
    if (st != TL_OK)
        return st;
    node->tripwire.tripped = true;
    node->tripwire.found.height = height_in(file.text);
    tl_file_bytes_free(&file);
    tl_log(TL_LOG_BROKEN, "diverged", tl_log_uint("height", node->tripwire.found.height),
           tl_log_str("read", path));
    return TL_OK;
}
