/* Writes the trace of all cases into one file, and reads one case's steps from it.
 *
 * Steps are appended as they happen.  Each names the step before it in the same bucket of case ids,
 * and the file ends with the last step of each bucket.  Only the release that wrote it reads it. */
#include "case_trace.h"

#include "base/mem.h"
#include "verified_inside.h"

#include "tl/file_stream.h"

#include <fcntl.h>
#include <unistd.h>

#define BUCKETS 65536u
#define NO_STEP 0u /* steps are named by their offset plus one */

enum step_kind { STEP_LEAF, STEP_RULE, STEP_STORED };

/* A leaf's index, a case's record or its balances follow. */
struct step {
    uint64_t before;
    struct tl_id id;
    uint32_t bytes;
    int32_t on;
    uint32_t rule;
    uint32_t kind;
};

struct balances {
    int64_t minor[7];
};

static uint32_t bucket_of(const struct tl_id *id)
{
    uint32_t mixed = 0;

    for (size_t i = 0; i < TL_ID_BYTES; i++)
        mixed = mixed * 31u + id->b[i];
    return mixed % BUCKETS;
}

/* ---- writing ---- */

struct tl_case_trace {
    char path[TL_PATH_MAX + 8u];
    struct tl_file_writer file;
    uint64_t written;
    uint64_t last[BUCKETS];
    uint8_t record[TL_CASE_BYTES_MAX];
    struct tl_contract_watch watch;
    void *contract;
    struct tl_executor rules;
    const struct tl_leaf_sink *to;
};

/* The writer remembers a failure until its end. */
static void put_step(struct tl_case_trace *t, struct step step, struct tl_bytes more)
{
    step.before = t->last[bucket_of(&step.id)];
    step.bytes = (uint32_t)more.len;
    t->last[bucket_of(&step.id)] = t->written + 1u;
    t->written += sizeof step + more.len;
    (void)tl_file_writer_put(&t->file, tl_bytes(&step, sizeof step));
    (void)tl_file_writer_put(&t->file, more);
}

static void on_rule(void *host, const struct tl_case *c, uint32_t rule, int32_t on)
{
    struct tl_case_trace *t = host;
    struct tl_buf record = tl_buf(t->record, sizeof t->record);

    tl_record_write(&tl_case_record, c, &record);
    put_step(t, (struct step){.id = c->id, .kind = STEP_RULE, .rule = rule, .on = on},
             tl_buf_bytes(&record));
}

static void on_stored(void *host, const struct tl_case *c)
{
    const struct balances now = {{c->principal_minor, c->interest_minor, c->fee_minor,
                                  c->cost_minor, c->tax_minor, c->unapplied_minor,
                                  c->credit_minor}};

    put_step(host, (struct step){.id = c->id, .kind = STEP_STORED}, tl_bytes(&now, sizeof now));
}

static enum tl_status on_leaf(void *host, uint64_t index, struct tl_bytes leaf)
{
    struct tl_case_trace *t = host;
    struct step step = {.kind = STEP_LEAF};

    if (tl_leaf_case(leaf, &step.id) == TL_OK && !tl_id_is_zero(&step.id))
        put_step(t, step, tl_bytes(&index, sizeof index));
    return t->to->leaf(t->to->host, index, leaf);
}

static enum tl_status execute(void *host, const struct tl_exec_block *block,
                              struct tl_overlay *state, const struct tl_leaf_sink *sink)
{
    struct tl_case_trace *t = host;
    const struct tl_leaf_sink ear = {on_leaf, t, sink->last_hash, NULL};

    t->to = sink;
    return t->rules.run(t->rules.host, block, state, &ear);
}

static struct tl_bytes notes(void *host)
{
    const struct tl_executor *rules = &((struct tl_case_trace *)host)->rules;

    return rules->notes(rules->host);
}

static struct tl_bytes stood(void *host, uint32_t nth)
{
    const struct tl_executor *rules = &((struct tl_case_trace *)host)->rules;

    return rules->stood(rules->host, nth);
}

enum tl_status tl_case_trace_begin(struct tl_case_trace **out, const char *folder,
                                   const struct tl_genesis *genesis, struct tl_executor *executor,
                                   struct tl_why *why)
{
    struct tl_case_trace *t = tl_mem_new(1, sizeof *t);
    const struct tl_contract_config config = {.genesis = genesis, .watch = &t->watch};
    enum tl_status status;

    TL_FORMAT(t->path, "%s/trace", folder);
    status = tl_file_writer_begin(&t->file, t->path, TL_FILE_SECRET, true, why);
    if (status != TL_OK) {
        tl_mem_free(t);
        return status;
    }
    t->watch = (struct tl_contract_watch){on_rule, on_stored, t};
    t->contract = tl_mem_new(1, tl_contract_bytes());
    t->rules = tl_contract_executor(tl_contract_init(t->contract, &config));
    *executor = (struct tl_executor){execute, t, t->rules.contract_hash, notes, stood};
    *out = t;
    return TL_OK;
}

enum tl_status tl_case_trace_end(struct tl_case_trace *t, struct tl_why *why)
{
    const enum tl_status status = tl_file_writer_end(
        &t->file, tl_file_writer_put(&t->file, tl_bytes(t->last, sizeof t->last)), why);

    tl_mem_free(t->contract);
    tl_mem_free(t);
    return status;
}

/* ---- reading ---- */

struct retelling {
    struct tl_chain *chain;
    const struct tl_past_visitor *visitor;
    int fd;
    uint8_t more[TL_CASE_BYTES_MAX];
    uint8_t decision[TL_LEAF_BYTES_MAX];
};

static bool read_at(int fd, uint64_t offset, void *out, size_t len)
{
    return pread(fd, out, len, (off_t)offset) == (ssize_t)len;
}

/* The leaf's bytes go to `room` if there is one, and else live until the chain is read again. */
static enum tl_status read_leaf(struct tl_chain *chain, uint64_t index, uint8_t *room,
                                struct tl_past_leaf *leaf)
{
    struct tl_notes notes;
    uint8_t author;
    enum tl_status status = tl_chain_notes(chain, index, &notes);

    if (status != TL_OK)
        return status;
    author = tl_note_at(&notes, index).author;
    *leaf = (struct tl_past_leaf){.height = notes.height, .time_ms = notes.time_ms, .index = index};
    status = tl_chain_leaf(chain, index, &leaf->bytes);
    if (status == TL_OK && room != NULL)
        leaf->bytes.ptr = memcpy(room, leaf->bytes.ptr, leaf->bytes.len);
    if (status == TL_OK)
        status = tl_past_leaf_decode(leaf);
    if (status == TL_OK && leaf->leaf.kind == TL_LEAF_ENTRY)
        leaf->member = leaf->entry.guest != 0 ? leaf->entry.guest : author;
    return status;
}

static enum tl_status tell_leaf(struct retelling *r, uint64_t index)
{
    struct tl_past_leaf leaf = {0};
    struct tl_past_leaf cause = {0};
    struct tl_input input;
    enum tl_status status = read_leaf(r->chain, index, r->decision, &leaf);
    struct tl_list inputs = leaf.decision.inputs;

    while (status == TL_OK && tl_list_next(&inputs, &tl_input_record, &input)) {
        if (input.leaf >= index)
            continue;
        status = read_leaf(r->chain, input.leaf, NULL, &cause);
        if (status == TL_OK && cause.leaf.kind == TL_LEAF_ENTRY &&
            tl_id_is_zero(&cause.entry.case_id))
            status = r->visitor->leaf(r->visitor->host, &cause);
    }
    return status == TL_OK ? r->visitor->leaf(r->visitor->host, &leaf) : status;
}

static enum tl_status tell_step(struct retelling *r, uint64_t offset)
{
    const struct tl_contract_watch *watch = r->visitor->watch;
    struct balances sums;
    struct step step;
    struct tl_case c;
    uint64_t index;

    if (!read_at(r->fd, offset, &step, sizeof step) || step.bytes > sizeof r->more ||
        !read_at(r->fd, offset + sizeof step, r->more, step.bytes))
        return TL_ERR_CORRUPT;
    if (step.kind == STEP_LEAF) {
        memcpy(&index, r->more, sizeof index);
        return tell_leaf(r, index);
    }
    if (step.kind == STEP_RULE && watch->rule != NULL) {
        if (tl_record_decode(&tl_case_record, &c, tl_bytes(r->more, step.bytes)) != TL_OK)
            return TL_ERR_CORRUPT;
        watch->rule(watch->host, &c, step.rule, step.on);
    } else if (step.kind == STEP_STORED && watch->stored != NULL) {
        memcpy(&sums, r->more, sizeof sums);
        c = (struct tl_case){.id = step.id,
                             .principal_minor = sums.minor[0],
                             .interest_minor = sums.minor[1],
                             .fee_minor = sums.minor[2],
                             .cost_minor = sums.minor[3],
                             .tax_minor = sums.minor[4],
                             .unapplied_minor = sums.minor[5],
                             .credit_minor = sums.minor[6]};
        watch->stored(watch->host, &c);
    }
    return TL_OK;
}

static enum tl_status tell_steps(struct retelling *r, const struct tl_id *id)
{
    const off_t last =
        lseek(r->fd, -(off_t)((BUCKETS - bucket_of(id)) * sizeof(uint64_t)), SEEK_END);
    uint64_t *offsets = NULL; /* newest first */
    size_t count = 0;
    size_t cap = 0;
    uint64_t at = NO_STEP;
    enum tl_status status =
        last >= 0 && read_at(r->fd, (uint64_t)last, &at, sizeof at) ? TL_OK : TL_ERR_CORRUPT;

    while (status == TL_OK && at != NO_STEP) {
        struct step step = {0};

        if (!read_at(r->fd, at - 1u, &step, sizeof step) || step.before >= at)
            status = TL_ERR_CORRUPT;
        else if (tl_id_order(&step.id, id) == 0)
            TL_APPEND(offsets, count, cap, at - 1u);
        at = step.before;
    }
    while (status == TL_OK && count > 0)
        status = tell_step(r, offsets[--count]);
    tl_mem_free(offsets);
    return status;
}

static enum tl_status arrive(const struct tl_verified *v, const struct tl_genesis *names,
                             const struct tl_past_visitor *visitor)
{
    struct tl_overlay *state = tl_chain_state(v->readable.chain);
    const struct tl_tip *tip = tl_chain_tip(v->readable.chain);
    struct tl_past_point point = {.genesis = names,
                                  .chain_id = v->genesis.chain_id,
                                  .height = tip->height,
                                  .time_ms = tip->time_ms,
                                  .log_size = tip->log_size,
                                  .block_hash = tip->hash,
                                  .log_root = tip->log_root,
                                  .state_root = tip->state_root};
    struct tl_clock clock;
    const enum tl_status status = tl_clock_load(&clock, state, &v->genesis.genesis);

    if (status != TL_OK)
        return status;
    point.closed_on = clock.closed_on;
    return visitor->arrive(visitor->host, &point, state);
}

enum tl_status tl_verified_walk_case(struct tl_verified *v, const struct tl_id *id,
                                     const struct tl_past_visitor *visitor, struct tl_why *why)
{
    struct retelling *r = tl_mem_new(1, sizeof *r);
    struct tl_genesis_file names = v->genesis;
    enum tl_status status;
    TL_TEXT(path, "%s/trace", v->folder);

    r->chain = v->readable.chain;
    r->visitor = visitor;
    r->fd = open(path, O_RDONLY | O_CLOEXEC);
    names.genesis = v->epoch.genesis;
    names.genesis.successions = v->genesis.genesis.successions;
    (void)pthread_mutex_lock(&v->lock);
    status = r->fd >= 0 ? visitor->begin(visitor->host, &names) : TL_ERR_CORRUPT;
    if (status == TL_OK)
        status = tell_steps(r, id);
    if (status == TL_OK)
        status = arrive(v, &names.genesis, visitor);
    (void)pthread_mutex_unlock(&v->lock);
    if (r->fd >= 0)
        (void)close(r->fd);
    tl_mem_free(r);
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "cannot read the verified copy (%s): remove \"%s\"",
                            tl_status_text(status), v->folder);
}
