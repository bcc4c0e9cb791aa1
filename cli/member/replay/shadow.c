/* Gathers a ledger's entries, and plays them again with one policy in place of another. */
#include "shadow.h"

#include "tl/contract.h"
#include "tl/days.h"
#include "tl/policy_choice.h"
#include "tl/store.h"
#include "tl/store_mem.h"

#include "base/mem.h"
#include "base/tell.h"

#define CHUNK_ENTRIES  64u
#define OVERLAY_BYTES  (64u << 20)
#define ENVELOPE_EXTRA 256u

/* ---- what people wrote ------------------------------------------------- */

struct shadow_collector {
    struct tl_shadow_history *history;
    struct tl_why *why;
    const struct tl_genesis *epoch; /* that the walk is in */
};

static enum tl_status gather_begin(void *host, const struct tl_genesis_file *genesis)
{
    struct shadow_collector *gathering = host;
    struct tl_genesis_file *own = &gathering->history->genesis;
    const char *rule = "";
    enum tl_status status;

    gathering->epoch = &genesis->genesis;
    own->bytes.text = tl_mem_copy(genesis->bytes.text, genesis->bytes.len);
    own->bytes.len = genesis->bytes.len;
    own->chain_id = genesis->chain_id;
    status = tl_genesis_decode(&own->genesis, tl_bytes(own->bytes.text, own->bytes.len), &rule);
    if (status != TL_OK)
        return tl_why_set(gathering->why, status, "cannot use the ledger's genesis: %s", rule);
    return TL_OK;
}

static void gather_entry(const struct shadow_collector *gathering, const struct tl_past_leaf *leaf)
{
    struct tl_shadow_history *history = gathering->history;
    const bool own = leaf->entry.type == TL_ENTRY_POLICY_PUBLISH && leaf->member < TL_MEMBERS_MAX &&
                     tl_rules_have_publishers(gathering->epoch->rules);
    struct tl_bytes entry = leaf->leaf.bytes;

    TL_MAKE_ROOM(history->item, history->count, history->cap);
    history->bytes = tl_mem_grow(history->bytes, &history->room, history->used + entry.len, 1);
    history->item[history->count++] = (struct tl_shadow_item){
        .height = leaf->height,
        .time_ms = leaf->time_ms,
        .author = leaf->author,
        .type = leaf->entry.type,
        .publisher = own ? 1u << leaf->member : 0,
        .in_force_from = leaf->entry.type == TL_ENTRY_POLICY_PUBLISH ? leaf->height : 0,
        .at = history->used,
        .len = entry.len};
    (void)memcpy(history->bytes + history->used, entry.ptr, entry.len);
    history->used += entry.len;
    history->last_leaf = leaf->index;
}

static struct tl_bytes item_bytes(const struct tl_shadow_history *history, size_t index)
{
    return tl_bytes(history->bytes + history->item[index].at, history->item[index].len);
}

/* The text of the policy that an entry publishes or proposes; empty: it does neither. */
static struct tl_bytes policy_text(const struct tl_shadow_history *history, size_t index)
{
    uint16_t type = history->item[index].type;
    struct tl_entry entry;
    union tl_body body;

    if ((type != TL_ENTRY_POLICY_PUBLISH && type != TL_ENTRY_POLICY_PROPOSE) ||
        tl_entry_decode(&entry, &body, NULL, item_bytes(history, index)) != TL_OK)
        return TL_BYTES_NONE;
    return type == TL_ENTRY_POLICY_PUBLISH ? body.policy.policy : body.policy_propose.policy;
}

/* Whose proposal of that text was carried does not matter: they say the same. */
static void gather_adopted(struct tl_shadow_history *history,
                           const struct tl_body_policy_adopted *adopted)
{
    struct tl_hash hash;

    for (size_t i = history->count; i-- > 0;) {
        if (history->item[i].type != TL_ENTRY_POLICY_PROPOSE)
            continue;
        tl_policy_hash(&hash, policy_text(history, i));
        if (!tl_hash_eq(&hash, &adopted->policy))
            continue;
        history->item[i].in_force_from = adopted->from_height;
        return;
    }
}

/* What was deferred had no effect, and neither had a publication that was denied: the
 * decision stands right behind the entry. */
static void deny(struct tl_shadow_item *item)
{
    item->denied = true;
    item->in_force_from = 0;
}

static void gather_decision(struct tl_shadow_history *history, const struct tl_past_leaf *leaf)
{
    bool behind = history->count > 0 && leaf->index == history->last_leaf + 1u;

    if (leaf->decision.type == TL_DECISION_POLICY_ADOPTED)
        gather_adopted(history, &leaf->body.policy_adopted);
    else if (behind && leaf->decision.type == TL_DECISION_DEFERRED)
        history->count--;
    else if (behind && leaf->decision.type == TL_DECISION_DENIED)
        deny(&history->item[history->count - 1u]);
}

static enum tl_status gather_leaf(void *host, const struct tl_past_leaf *leaf)
{
    const struct shadow_collector *gathering = host;

    if (leaf->leaf.kind == TL_LEAF_ENTRY)
        gather_entry(gathering, leaf);
    else
        gather_decision(gathering->history, leaf);
    return TL_OK;
}

static enum tl_status gather_end(void *host, const struct tl_past_point *point,
                                 struct tl_overlay *state)
{
    const struct shadow_collector *gathering = host;
    struct tl_shadow_history *history = gathering->history;
    enum tl_status status =
        tl_past_names(&history->names, &history->plan, point, &history->genesis.genesis);

    (void)state;
    history->height = point->height;
    history->closed_on = point->closed_on;
    return tl_why_wrap(gathering->why, status, "cannot read the ledger's members");
}

enum tl_status tl_shadow_gather(struct tl_shadow_history *history,
                                const struct tl_past_source *source, struct tl_why *why)
{
    struct shadow_collector gathering = {history, why, NULL};
    const struct tl_past_visitor visitor = {gather_begin, gather_leaf, gather_end, &gathering,
                                            NULL};
    enum tl_status status;

    *history = (struct tl_shadow_history){.memory_bytes = source->memory_bytes,
                                          .listener = source->listener};
    status = tl_past_walk(source, &visitor, why);
    if (status != TL_OK)
        tl_shadow_history_free(history);
    return status;
}

void tl_shadow_history_free(struct tl_shadow_history *history)
{
    tl_mem_free(history->genesis.bytes.text);
    tl_mem_free(history->plan);
    tl_mem_free(history->item);
    tl_mem_free(history->bytes);
    *history = (struct tl_shadow_history){0};
}

void tl_shadow_add(struct tl_shadow_history *history, const struct tl_pubkey *author,
                   uint64_t time_ms, uint16_t type, struct tl_bytes entry)
{
    TL_MAKE_ROOM(history->item, history->count, history->cap);
    history->bytes = tl_mem_grow(history->bytes, &history->room, history->used + entry.len, 1);
    history->item[history->count++] = (struct tl_shadow_item){.height = history->height + 1u,
                                                              .time_ms = time_ms,
                                                              .author = *author,
                                                              .type = type,
                                                              .at = history->used,
                                                              .len = entry.len};
    (void)memcpy(history->bytes + history->used, entry.ptr, entry.len);
    history->used += entry.len;
    history->height += type == TL_ENTRY_DAY_CLOSE; /* a block for each day */
}

/* ---- policies in it ---------------------------------------------------- */

/* False: the entry is about no sound policy of that name. */
static bool about_policy(const struct tl_shadow_history *history, size_t index,
                         struct tl_bytes name, struct tl_policy *policy, struct tl_bytes *text)
{
    *text = policy_text(history, index);
    return text->len > 0 && tl_policy_decode(policy, *text) == TL_OK &&
           tl_bytes_eq(tl_bytes_str(policy->name), name);
}

enum tl_status tl_shadow_published(const struct tl_shadow_history *history, struct tl_bytes name,
                                   uint32_t version, uint32_t others, struct tl_bytes *policy)
{
    struct tl_policy *found = tl_mem_new(1, sizeof *found);
    struct tl_bytes text;
    uint64_t latest = 0;

    *policy = TL_BYTES_NONE;
    for (size_t i = 0; i < history->count; i++) {
        const struct tl_shadow_item *item = &history->item[i];

        if ((item->publisher & others) != 0 || item->in_force_from < latest ||
            !about_policy(history, i, name, found, &text) ||
            (version != 0 ? found->version != version : item->in_force_from == 0))
            continue;
        latest = item->in_force_from;
        *policy = text;
    }
    tl_mem_free(found);
    return policy->len > 0 ? TL_OK : TL_ERR_NOT_FOUND;
}

struct tl_shadow_publishers tl_shadow_publishers(const struct tl_shadow_history *history,
                                                 struct tl_bytes name)
{
    struct tl_policy *found = tl_mem_new(1, sizeof *found);
    struct tl_shadow_publishers publishers = {0};
    struct tl_bytes text;
    bool any = false;

    for (size_t i = 0; i < history->count; i++) {
        const struct tl_shadow_item *item = &history->item[i];

        if (item->in_force_from == 0 || !about_policy(history, i, name, found, &text))
            continue;
        if (!any)
            publishers.first = item->publisher;
        any = true;
        publishers.all |= item->publisher;
        publishers.adopted = publishers.adopted || item->type == TL_ENTRY_POLICY_PROPOSE;
    }
    tl_mem_free(found);
    return publishers;
}

/* ---- the run ----------------------------------------------------------- */

struct sequence {
    struct tl_pubkey author;
    uint64_t last;
};

struct player {
    const struct tl_shadow_history *history;
    struct tl_shadow_run *run;
    const struct tl_shadow_plan *plan;
    size_t turn;    /* the entry before which the plan's policy comes into force */
    size_t watched; /* watches that have been */
    int32_t closed_on;
    struct tl_store *store;
    struct tl_executor executor;
    struct tl_arena arena;
    struct tl_buf chunk; /* envelopes */
    struct tl_policy *scratch;
    struct sequence *sequence;
    size_t sequences;
    size_t sequence_cap;
    uint64_t next_leaf;
};

static uint64_t sequence_next(struct player *player, const struct tl_pubkey *author)
{
    for (size_t i = 0; i < player->sequences; i++)
        if (memcmp(player->sequence[i].author.b, author->b, sizeof author->b) == 0)
            return ++player->sequence[i].last;
    TL_APPEND(player->sequence, player->sequences, player->sequence_cap,
              (struct sequence){*author, 1});
    return 1;
}

static enum tl_status keep_leaf(void *host, uint64_t index, struct tl_bytes bytes)
{
    struct player *player = host;
    struct tl_shadow_run *run = player->run;
    struct tl_leaf leaf;
    struct tl_decision decision;

    player->next_leaf = index + 1u;
    if (tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK)
        return TL_ERR_CORRUPT;
    if (leaf.kind != TL_LEAF_DECISION)
        return TL_OK;
    if (tl_record_decode(&tl_decision_record, &decision, leaf.bytes) != TL_OK)
        return TL_ERR_CORRUPT;
    TL_MAKE_ROOM(run->decision, run->decisions, run->decision_cap);
    run->bytes = tl_mem_grow(run->bytes, &run->room, run->used + leaf.bytes.len, 1);
    run->decision[run->decisions] =
        (struct tl_shadow_decision){decision.case_id, run->decisions, run->used, leaf.bytes.len};
    run->decisions++;
    (void)memcpy(run->bytes + run->used, leaf.bytes.ptr, leaf.bytes.len);
    run->used += leaf.bytes.len;
    return TL_OK;
}

/* An entry alone in its envelope, behind those of the chunk. */
static void chunk_add(struct player *player, struct tl_list *list, const struct tl_pubkey *author,
                      struct tl_bytes entry)
{
    uint8_t *memory = tl_mem_new(2, entry.len + ENVELOPE_EXTRA);
    struct tl_buf inner = tl_buf(memory, entry.len + ENVELOPE_EXTRA);
    struct tl_buf outer = tl_buf(memory + entry.len + ENVELOPE_EXTRA, entry.len + ENVELOPE_EXTRA);
    struct tl_envelope envelope = {.author = *author, .sequence = sequence_next(player, author)};
    struct tl_entry_bytes one = {entry};
    struct tl_envelope_bytes bytes;

    tl_list_add(&envelope.entries, &inner, &tl_entry_bytes_record, &one);
    envelope.entries.raw = tl_buf_bytes(&inner);
    tl_envelope_root(&envelope.root, &envelope.entries);
    tl_record_write(&tl_envelope_record, &envelope, &outer);
    bytes.bytes = tl_buf_bytes(&outer);
    tl_list_add(list, &player->chunk, &tl_envelope_bytes_record, &bytes);
    tl_mem_free(memory);
}

static struct tl_overlay *state_of(struct player *player)
{
    tl_arena_reset(&player->arena);
    return tl_overlay_new(&player->arena, NULL, player->store);
}

static enum tl_status state_keep(struct player *player, struct tl_overlay *state)
{
    struct tl_store_sink to = tl_store_sink(player->store);
    enum tl_status status = tl_overlay_flush(state, &to);

    return status == TL_OK ? tl_store_commit(player->store, false) : status;
}

/* Executes a list of envelopes as a block like that of `item`; `partial`: as a part of
 * it, after which the block, and an epoch that ends with it, goes on. */
static enum tl_status chunk_run(struct player *player, struct tl_list *list,
                                const struct tl_shadow_item *item, bool partial)
{
    const struct tl_genesis_file *genesis = &player->history->genesis;
    const struct tl_leaf_sink sink = {.leaf = keep_leaf, .host = player};
    struct tl_exec_block block = {.genesis = &genesis->genesis,
                                  .chain_id = &genesis->chain_id,
                                  .height = item->height,
                                  .time_ms = item->time_ms,
                                  .first_leaf = player->next_leaf,
                                  .partial = partial};
    struct tl_overlay *state;
    enum tl_status status;

    if (player->chunk.full)
        return TL_ERR_LIMIT;
    list->raw = tl_buf_bytes(&player->chunk);
    block.envelopes = *list;
    state = state_of(player);
    if (state == NULL)
        return TL_ERR_NO_MEMORY;
    status = player->executor.run(player->executor.host, &block, state, &sink);
    if (status == TL_OK)
        status = state_keep(player, state);
    player->chunk.len = 0;
    return status;
}

/* ---- the policy in question -------------------------------------------- */

/* Entries that publish or propose it are left out: the plan's takes their place. */
static bool left_out(struct player *player, size_t index)
{
    struct tl_bytes text;

    return player->plan->name.len > 0 &&
           (player->history->item[index].publisher & player->plan->others) == 0 &&
           about_policy(player->history, index, player->plan->name, player->scratch, &text);
}

/* Where in the history a policy of that name was in force for the first time: a
 * publication is at once, what was adopted from its height on. */
static size_t turn_find(struct player *player)
{
    const struct tl_shadow_history *history = player->history;
    uint64_t from = UINT64_MAX;

    for (size_t i = 0; i < history->count; i++) {
        const struct tl_shadow_item *item = &history->item[i];

        if (item->in_force_from != 0 && item->in_force_from < from && left_out(player, i))
            from = item->in_force_from;
        if (item->height >= from)
            return i;
    }
    return history->count;
}

static enum tl_status put_record(struct tl_overlay *state, struct tl_state_key key,
                                 const struct tl_record *record, const void *value)
{
    uint8_t bytes[64];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    tl_record_write(record, value, &out);
    return tl_overlay_put(state, tl_state_key_bytes(&key), tl_buf_bytes(&out));
}

/* As one member's own policy, beside those of the plan's others. */
static enum tl_status put_own(struct tl_overlay *state, struct tl_bytes name,
                              const struct tl_hash *hash, uint32_t publisher_bit)
{
    const uint8_t member = (uint8_t)tl_popcount32(publisher_bit - 1u);
    const struct tl_state_key head = tl_key_policy_head(name);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&head), &value);

    if (status == TL_ERR_NOT_FOUND)
        status = put_record(state, head, &tl_policy_head_record,
                            &(struct tl_policy_head){member, false});
    if (status != TL_OK)
        return status;
    return put_record(state, tl_key_policy_held(name, member), &tl_policy_held_record,
                      &(struct tl_policy_held){*hash, member});
}

/* What the contract does with a publication it accepts, or at the height of one that
 * was adopted: the text is kept, and cases that open under the name follow it. */
static enum tl_status policy_turn(struct player *player)
{
    const struct tl_shadow_plan *plan = player->plan;
    struct tl_overlay *state = state_of(player);
    const uint32_t publisher = player->history->item[player->turn].publisher;
    struct tl_state_key name = tl_key_policy_name(plan->name);
    struct tl_state_key key;
    struct tl_hash hash;
    enum tl_status status;

    if (state == NULL)
        return TL_ERR_NO_MEMORY;
    tl_policy_hash(&hash, plan->policy);
    key = tl_key_policy(&hash);
    status = tl_overlay_put(state, tl_state_key_bytes(&key), plan->policy);
    if (status == TL_OK && publisher != 0 && plan->others != 0)
        status = put_own(state, plan->name, &hash, publisher);
    else if (status == TL_OK)
        status = tl_overlay_put(state, tl_state_key_bytes(&name), tl_bytes(hash.b, sizeof hash.b));
    player->run->in_force_from = player->history->item[player->turn].height;
    return status == TL_OK ? state_keep(player, state) : status;
}

/* ---- the end of the day ------------------------------------------------ */

static enum tl_status clock_of(struct player *player, struct tl_clock *clock)
{
    struct tl_overlay *state = state_of(player);

    return state == NULL ? TL_ERR_NO_MEMORY
                         : tl_clock_load(clock, state, &player->history->genesis.genesis);
}

static enum tl_status day_close(struct player *player, const struct tl_shadow_item *as,
                                int32_t date)
{
    uint8_t memory[128];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_body_day day = {date};
    struct tl_entry entry = {.type = TL_ENTRY_DAY_CLOSE, .value_date = date};
    struct tl_list list = {TL_BYTES_NONE, 0};

    if (!tl_entry_encode(&buf, &entry, &day))
        return TL_ERR_RANGE;
    chunk_add(player, &list, &as->author, tl_buf_bytes(&buf));
    return chunk_run(player, &list, as, true);
}

/* All timers of closed days: closing the last day again goes on with its work
 * (contract.h).  `as`: whose closing it is. */
static enum tl_status day_finish(struct player *player, const struct tl_shadow_item *as)
{
    struct tl_clock clock;
    enum tl_status status = clock_of(player, &clock);

    while (status == TL_OK && clock.work_left && as != NULL) {
        status = day_close(player, as, clock.closed_on);
        if (status == TL_OK)
            status = clock_of(player, &clock);
    }
    if (status == TL_OK) {
        player->closed_on = clock.closed_on;
        player->run->work_left = clock.work_left;
    }
    return status;
}

/* ---- watches ----------------------------------------------------------- */

/* By the offset of the epoch that the replay has reached. */
static int32_t last_day_over(struct player *player, uint64_t time_ms)
{
    struct tl_overlay *state = state_of(player);
    struct tl_epoch_mark mark;
    struct tl_epoch_plan plan;
    struct tl_genesis config;
    struct tl_bytes bytes;

    if (state != NULL && tl_epoch_mark_load(&mark, state) == TL_OK && mark.number != 0 &&
        tl_epoch_plan_load(state, mark.number, &bytes) == TL_OK &&
        tl_record_decode(&tl_epoch_plan_record, &plan, bytes) == TL_OK &&
        tl_record_decode(&tl_genesis_record, &config, plan.config) == TL_OK)
        return tl_last_day_over(&config, time_ms);
    return tl_last_day_over(&player->history->genesis.genesis, time_ms);
}

static enum tl_status watch_see(struct player *player)
{
    const struct tl_shadow_watch *watch = &player->plan->watch[player->watched++];
    struct tl_overlay *state = state_of(player);

    return state == NULL ? TL_ERR_NO_MEMORY : watch->see(watch->host, watch->on, state);
}

/* The day an entry ends: of a DAY_CLOSE; where blocks tell the time, the day
 * before its block's. */
static int32_t day_ended(struct player *player, const struct tl_shadow_item *item)
{
    struct tl_entry entry = {0};

    if (player->history->genesis.genesis.time_source == TL_TIME_BLOCK)
        return last_day_over(player, item->time_ms);
    if (item->type != TL_ENTRY_DAY_CLOSE || item->denied ||
        tl_record_decode(&tl_entry_record, &entry,
                         tl_bytes(player->history->bytes + item->at, item->len)) != TL_OK)
        return TL_DATE_MIN;
    return entry.value_date;
}

static const struct tl_shadow_watch *watch_next(const struct player *player)
{
    return player->watched < player->plan->watches ? &player->plan->watch[player->watched] : NULL;
}

int32_t tl_shadow_first_day(const struct tl_shadow_history *history)
{
    const struct tl_genesis *genesis = &history->genesis.genesis;

    return genesis->time_source == TL_TIME_BLOCK
               ? tl_last_day_over(genesis, genesis->created_ms) + 1
               : genesis->first_date + 1;
}

/* No entry ends a day before the ledger's first. */
static enum tl_status watch_start(struct player *player)
{
    const int32_t first_on = tl_shadow_first_day(player->history);
    enum tl_status status = TL_OK;

    while (status == TL_OK && watch_next(player) != NULL && watch_next(player)->on < first_on)
        status = watch_see(player);
    return status;
}

/* Before an entry that ends a later day than the one watched: a day that is
 * jumped over is closed on its own. */
static enum tl_status watch_before(struct player *player, const struct tl_shadow_item *item)
{
    bool by_block = player->history->genesis.genesis.time_source == TL_TIME_BLOCK;
    int32_t ended = watch_next(player) != NULL ? day_ended(player, item) : TL_DATE_MIN;
    const struct tl_shadow_watch *watch;
    enum tl_status status = TL_OK;

    while (status == TL_OK && (watch = watch_next(player)) != NULL &&
           (by_block ? watch->on <= ended : watch->on < ended)) {
        if (!by_block && player->closed_on < watch->on)
            status = day_close(player, item, watch->on);
        if (status == TL_OK && !by_block)
            status = day_finish(player, item);
        if (status == TL_OK)
            status = watch_see(player);
    }
    return status;
}

/* After the entry that ends the very day. */
static enum tl_status watch_after(struct player *player, const struct tl_shadow_item *item)
{
    const struct tl_shadow_watch *watch = watch_next(player);
    enum tl_status status = TL_OK;

    if (watch == NULL || item->type != TL_ENTRY_DAY_CLOSE || day_ended(player, item) != watch->on)
        return TL_OK;
    status = day_finish(player, item);
    return status == TL_OK ? watch_see(player) : status;
}

/* ---- playing ----------------------------------------------------------- */

/* Entries of a block that can be played together, under the same policies; while
 * days are watched, one that ends a day is played alone. */
static size_t chunk_end(const struct player *player, size_t from)
{
    const struct tl_shadow_history *history = player->history;
    bool watching = player->watched < player->plan->watches;
    size_t to = from + 1u;

    if (watching && history->item[from].type == TL_ENTRY_DAY_CLOSE)
        return to;
    while (to < history->count && to != player->turn && to - from < CHUNK_ENTRIES &&
           history->item[to].height == history->item[from].height &&
           (!watching || history->item[to].type != TL_ENTRY_DAY_CLOSE))
        to++;
    return to;
}

static enum tl_status play_all(struct player *player)
{
    const struct tl_shadow_history *history = player->history;
    struct tl_progress progress;
    enum tl_status status = watch_start(player);

    tl_progress_start(&progress, history->listener, "replaying entries", history->count);
    for (size_t i = 0, end; i < history->count && status == TL_OK;) {
        const struct tl_shadow_item *first = &history->item[i];
        struct tl_list list = {TL_BYTES_NONE, 0};

        status = watch_before(player, first);
        if (status == TL_OK && i == player->turn)
            status = policy_turn(player);
        end = chunk_end(player, i);
        for (; i < end && status == TL_OK; i++)
            if (!left_out(player, i))
                chunk_add(player, &list, &history->item[i].author, item_bytes(history, i));
        if (status == TL_OK)
            status = chunk_run(player, &list, first,
                               end < history->count && history->item[end].height == first->height);
        if (status == TL_OK)
            status = watch_after(player, first);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    return status;
}

static enum tl_status finish(struct player *player)
{
    const struct tl_shadow_history *history = player->history;
    const struct tl_shadow_item *last = NULL;
    enum tl_status status;

    for (size_t i = history->count; i-- > 0 && last == NULL;)
        if (history->item[i].type == TL_ENTRY_DAY_CLOSE)
            last = &history->item[i];
    status = day_finish(player, last);
    while (status == TL_OK && player->watched < player->plan->watches &&
           player->plan->watch[player->watched].on <= player->closed_on)
        status = watch_see(player);
    return status == TL_OK && player->watched < player->plan->watches ? TL_ERR_NOT_FOUND : status;
}

/* ---- how it ended ------------------------------------------------------ */

static bool keep_outcome(void *host, const struct tl_case *c)
{
    const struct player *player = host;
    struct tl_shadow_run *run = player->run;
    int64_t charged = 0;

    (void)!tl_case_feature(c, TL_FEATURE_CHARGED, player->closed_on + 1, &charged);
    TL_APPEND(run->outcome, run->outcomes, run->outcome_cap,
              (struct tl_shadow_outcome){.case_id = c->id,
                                         .stage = c->stage,
                                         .placement = c->placement,
                                         .holder = c->holder,
                                         .reporting = c->reporting,
                                         .currency = c->currency,
                                         .charged_off = c->charged_off,
                                         .charged_minor = charged,
                                         .owed_minor = tl_case_owed(c, player->closed_on)});
    return true;
}

TL_ORDER(by_case, struct tl_shadow_decision, TL_ASC(case_id), TL_ASC(order));

static enum tl_status outcomes(struct player *player)
{
    struct tl_shadow_run *run = player->run;
    struct tl_overlay *state;

    TL_SORT(run->decision, run->decisions, by_case);
    state = state_of(player);
    return state == NULL ? TL_ERR_NO_MEMORY : tl_past_cases(state, keep_outcome, player, NULL);
}

static enum tl_status play(struct player *player)
{
    enum tl_status status;

    player->closed_on = TL_DATE_MIN;
    player->turn = turn_find(player);
    status = play_all(player);
    if (status == TL_OK)
        status = finish(player);
    return status == TL_OK ? outcomes(player) : status;
}

enum tl_status tl_shadow_play(struct tl_shadow_run *run, const struct tl_shadow_history *history,
                              const struct tl_shadow_plan *plan, struct tl_why *why)
{
    const size_t chunk_bytes = CHUNK_ENTRIES * (TL_ENTRY_BYTES_MAX + ENVELOPE_EXTRA);
    struct tl_contract_config rules = {.genesis = &history->genesis.genesis};
    struct player player = {.history = history, .run = run, .plan = plan};
    void *contract = tl_mem_new(1, tl_contract_bytes());
    void *store = tl_mem_new(history->memory_bytes, 1);
    void *arena = tl_mem_new(OVERLAY_BYTES, 1);
    uint8_t *chunk = tl_mem_new(chunk_bytes, 1);
    enum tl_status status;

    *run = (struct tl_shadow_run){0};
    player.store = tl_store_mem_init(store, history->memory_bytes);
    player.executor = tl_contract_executor(tl_contract_init(contract, &rules));
    player.chunk = tl_buf(chunk, chunk_bytes);
    player.scratch = tl_mem_new(1, sizeof *player.scratch);
    tl_arena_init(&player.arena, arena, OVERLAY_BYTES);
    status = play(&player);
    tl_mem_free(player.sequence);
    tl_mem_free(player.scratch);
    tl_mem_free(chunk);
    tl_mem_free(arena);
    tl_mem_free(store);
    tl_mem_free(contract);
    if (status != TL_OK)
        tl_shadow_run_free(run);
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "%s", tl_status_text(status));
}

void tl_shadow_run_free(struct tl_shadow_run *run)
{
    tl_mem_free(run->decision);
    tl_mem_free(run->outcome);
    tl_mem_free(run->bytes);
    *run = (struct tl_shadow_run){0};
}
