/* An ordered map in a caller's memory: a skip list over size-class free lists, and a hash
 * table of the same nodes, so that one key is found at once however many there are.
 *
 * A new key gets its place in the order when somebody scans keys of its first byte, as in an
 * overlay: most are never scanned. */
#include "tl/store_mem.h"

#include "bytes/arena_room.h"
#include "keyhash.h"
#include "tl/check.h"

#include <string.h>

#define LEVELS    14u
#define PIECE_MIN 32u
#define SIZES     96u /* four to each doubling: enough for TL_STORE_VALUE_MAX */
/* Memory for each slot of the hash table: about what a key, its value and its node take. */
#define SLOT_SHARE   512u
#define SLOTS_MAX    ((size_t)1 << 31)
#define SLOTS_FIRST  4096u
#define SLOTS_GROWTH 8u
#define CLASSES      256u
#define AHEAD        8u /* writes of a batch whose nodes are fetched before their turn */

/* A piece of memory that waits to be used again. */
struct piece {
    struct piece *next;
};

struct node {
    uint8_t *value; /* NULL: in a batch, a deletion */
    size_t value_len;
    struct node *beside; /* next of the batch; once in the map, next of its slot */
    size_t key_len;
    uint32_t mixed; /* of the key's hash */
    uint32_t height;
    struct node *next[]; /* `height` links, then the key */
};

/* Most keys that are looked for in vain need no look at any node, which is far away in memory. */
struct slot {
    struct node *first;
    uint64_t marks; /* mark_of each key that is or was here */
};

struct store_mem {
    struct tl_store base;
    struct tl_arena arena;
    struct piece *free_list[SIZES];
    struct node *head[LEVELS];
    struct node *fresh[CLASSES]; /* by first byte, joined by next[0]: without a place yet */
    uint64_t count[CLASSES];
    struct slot *slot;
    uint32_t slot_mask; /* of those in use */
    size_t slots_max;
    size_t keys;
    struct node *batch;
    struct node **batch_end;
};

static struct store_mem *self(struct tl_store *store)
{
    return (struct store_mem *)(void *)store;
}

static struct tl_bytes node_key(const struct node *node)
{
    return tl_bytes(&node->next[node->height], node->key_len);
}

/* Rounds up to a size class and says which. */
static size_t size_class(size_t *len)
{
    size_t last = *len <= PIECE_MIN ? PIECE_MIN - 1u : *len - 1u;
    uint32_t shift = 61u - (uint32_t)__builtin_clzll(last); /* leaves three bits: 4 to 7 */

    *len = ((last >> shift) + 1u) << shift;
    return (size_t)shift * 4u + (last >> shift) - 15u;
}

/* Memory as it is. */
static void *take(struct store_mem *mem, size_t len)
{
    size_t number = size_class(&len);
    struct piece *piece;

    TL_CHECK(number < SIZES);
    piece = mem->free_list[number];
    if (piece == NULL)
        return tl_arena_room(&mem->arena, len);
    mem->free_list[number] = piece->next;
    __builtin_prefetch(piece->next);
    return piece;
}

static void give_back(struct store_mem *mem, void *at, size_t len)
{
    struct piece *piece = at;
    size_t number;

    if (at == NULL)
        return;
    number = size_class(&len);
    TL_CHECK(number < SIZES);
    piece->next = mem->free_list[number];
    mem->free_list[number] = piece;
}

static size_t node_bytes(uint32_t height, size_t key_len)
{
    return sizeof(struct node) + height * sizeof(struct node *) + key_len;
}

static void free_node(struct store_mem *mem, struct node *node)
{
    give_back(mem, node, node_bytes(node->height, node->key_len));
}

/* The links that lead to the first node at or after `key`. */
static struct node *seek(struct store_mem *mem, struct tl_bytes key, struct node ***links)
{
    struct node **next = mem->head;

    for (uint32_t level = LEVELS; level-- > 0;) {
        while (next[level] != NULL && tl_bytes_cmp(node_key(next[level]), key) < 0)
            next = next[level]->next;
        if (links != NULL)
            links[level] = next;
    }
    return next[0];
}

static void place(struct store_mem *mem, struct node *node)
{
    struct node **links[LEVELS];

    (void)seek(mem, node_key(node), links);
    for (uint32_t level = 0; level < node->height; level++) {
        node->next[level] = links[level][level];
        links[level][level] = node;
    }
}

static uint32_t class_of(struct tl_bytes key)
{
    return key.len == 0 ? 0 : key.ptr[0];
}

/* Gives the keys of a class their places. */
static void order_class(struct store_mem *mem, uint32_t number)
{
    while (mem->fresh[number] != NULL) {
        struct node *node = mem->fresh[number];

        mem->fresh[number] = node->next[0];
        place(mem, node);
    }
}

static uint64_t mark_of(uint32_t mixed)
{
    return UINT64_C(1) << (mixed >> 26);
}

/* Keys that differ in their last byte alone have slots side by side: numbered ones come in rows. */
static uint32_t mix(struct tl_bytes key)
{
    uint64_t row;

    if (key.len == 0)
        return 0;
    row = tl_key_mix(tl_bytes(key.ptr, key.len - 1u)) * 0x9e3779b97f4a7c15u;
    return (uint32_t)(row >> 32) + key.ptr[key.len - 1u];
}

/* The link that points at a key's node, or NULL. */
static struct node **find(struct store_mem *mem, uint32_t mixed, struct tl_bytes key)
{
    struct slot *slot = &mem->slot[mixed & mem->slot_mask];

    if ((slot->marks & mark_of(mixed)) == 0)
        return NULL;
    for (struct node **at = &slot->first; *at != NULL; at = &(*at)->beside) {
        if ((*at)->mixed == mixed && tl_bytes_eq(node_key(*at), key))
            return at;
    }
    return NULL;
}

static enum tl_status mem_get(struct tl_store *store, struct tl_bytes key, struct tl_bytes *value)
{
    struct node **at = find(self(store), mix(key), key);

    if (at == NULL)
        return TL_ERR_NOT_FOUND;
    *value = tl_bytes((*at)->value, (*at)->value_len);
    return TL_OK;
}

static enum tl_status mem_scan(struct tl_store *store, struct tl_bytes from, struct tl_bytes to,
                               tl_store_visit *visit, void *context)
{
    struct store_mem *mem = self(store);
    uint32_t last = tl_last_class_below(to);

    for (uint32_t number = class_of(from); number <= last; number++)
        order_class(mem, number);
    for (const struct node *at = seek(mem, from, NULL); at != NULL; at = at->next[0]) {
        if (to.len != 0 && tl_bytes_cmp(node_key(at), to) >= 0)
            break;
        if (!visit(context, node_key(at), tl_bytes(at->value, at->value_len)))
            break;
    }
    return TL_OK;
}

static struct node *gather(struct store_mem *mem, struct tl_bytes key)
{
    uint32_t height = tl_tower_height(tl_key_mix(key), LEVELS);
    struct node *node = take(mem, node_bytes(height, key.len));

    if (node == NULL)
        return NULL;
    memset(node, 0, node_bytes(height, 0));
    node->mixed = mix(key);
    node->height = height;
    node->key_len = key.len;
    memcpy(&node->next[height], key.ptr, key.len);
    return node;
}

static void enqueue(struct store_mem *mem, struct node *node)
{
    *mem->batch_end = node;
    mem->batch_end = &node->beside;
}

/* An empty value still needs a place: NULL means deletion. */
static enum tl_status mem_put(struct tl_store *store, struct tl_bytes key, struct tl_bytes value)
{
    struct store_mem *mem = self(store);
    struct node *node = gather(mem, key);
    uint8_t *copy = node == NULL ? NULL : take(mem, value.len);

    if (copy == NULL) {
        if (node != NULL)
            free_node(mem, node);
        return TL_ERR_NO_MEMORY;
    }
    if (value.len != 0)
        memcpy(copy, value.ptr, value.len);
    node->value = copy;
    node->value_len = value.len;
    enqueue(mem, node);
    return TL_OK;
}

static enum tl_status mem_del(struct tl_store *store, struct tl_bytes key)
{
    struct store_mem *mem = self(store);
    struct node *node = gather(mem, key);

    if (node == NULL)
        return TL_ERR_NO_MEMORY;
    enqueue(mem, node);
    return TL_OK;
}

static void slot_add(struct store_mem *mem, struct node *node)
{
    struct slot *slot = &mem->slot[node->mixed & mem->slot_mask];

    node->beside = slot->first;
    slot->first = node;
    slot->marks |= mark_of(node->mixed);
}

/* The table uses its room only as keys come, so that a large store with few keys touches little
 * memory.  A node stays in its slot or goes to a new one. */
static void slots_grow(struct store_mem *mem)
{
    const size_t old = (size_t)mem->slot_mask + 1u;
    const size_t slots = old * SLOTS_GROWTH < mem->slots_max ? old * SLOTS_GROWTH : mem->slots_max;

    memset(mem->slot + old, 0, (slots - old) * sizeof *mem->slot);
    mem->slot_mask = (uint32_t)(slots - 1u);
    for (size_t i = 0; i < old; i++) {
        struct node *node = mem->slot[i].first;

        mem->slot[i] = (struct slot){NULL, 0};
        while (node != NULL) {
            struct node *next = node->beside;

            slot_add(mem, node);
            node = next;
        }
    }
}

static void insert(struct store_mem *mem, struct node *node)
{
    struct node **fresh = &mem->fresh[class_of(node_key(node))];

    if (++mem->keys > mem->slot_mask / 2u && mem->slot_mask < mem->slots_max - 1u)
        slots_grow(mem);
    mem->count[class_of(node_key(node))]++;
    slot_add(mem, node);
    node->next[0] = *fresh;
    *fresh = node;
}

static void remove_at(struct store_mem *mem, struct node **slot)
{
    struct node **links[LEVELS];
    struct node *node = *slot;

    order_class(mem, class_of(node_key(node)));
    TL_CHECK(seek(mem, node_key(node), links) == node);
    for (uint32_t level = 0; level < node->height; level++) {
        TL_INVARIANT(links[level][level] == node);
        links[level][level] = node->next[level];
    }
    mem->count[class_of(node_key(node))]--;
    mem->keys--;
    *slot = node->beside;
    give_back(mem, node->value, node->value_len);
    free_node(mem, node);
}

/* A key that is there keeps its node and gets the new value. */
static void apply(struct store_mem *mem, struct node *op)
{
    struct node **slot = find(mem, op->mixed, node_key(op));
    struct node *old = slot == NULL ? NULL : *slot;

    if (old == NULL && op->value != NULL) {
        insert(mem, op);
        return;
    }
    if (old != NULL && op->value != NULL) {
        give_back(mem, old->value, old->value_len);
        old->value = op->value;
        old->value_len = op->value_len;
    } else if (old != NULL) {
        remove_at(mem, slot);
    }
    free_node(mem, op);
}

static struct node *take_batch(struct store_mem *mem)
{
    struct node *batch = mem->batch;

    mem->batch = NULL;
    mem->batch_end = &mem->batch;
    return batch;
}

/* Asks for the memory that a write will need: it may be far away, the others are at work. */
static struct node *foresee(const struct store_mem *mem, struct node *op)
{
    if (op == NULL)
        return NULL;
    __builtin_prefetch(&mem->slot[op->mixed & mem->slot_mask]);
    return op->beside;
}

/* Its slot has come by now. */
static struct node *foresee_node(const struct store_mem *mem, struct node *op)
{
    const struct slot *slot;

    if (op == NULL)
        return NULL;
    slot = &mem->slot[op->mixed & mem->slot_mask];
    if ((slot->marks & mark_of(op->mixed)) != 0)
        __builtin_prefetch(slot->first);
    return op->beside;
}

static enum tl_status mem_commit(struct tl_store *store, bool sync)
{
    struct store_mem *mem = self(store);
    struct node *op = take_batch(mem);
    struct node *ahead = op;
    struct node *near = op;

    (void)sync;
    for (uint32_t i = 0; i < AHEAD; i++) {
        ahead = foresee(mem, foresee(mem, ahead));
        near = foresee_node(mem, near);
    }
    while (op != NULL) {
        struct node *next = op->beside;

        ahead = foresee(mem, ahead);
        near = foresee_node(mem, near);
        apply(mem, op);
        op = next;
    }
    return TL_OK;
}

static void mem_abandon(struct tl_store *store)
{
    struct store_mem *mem = self(store);
    struct node *op = take_batch(mem);

    while (op != NULL) {
        struct node *next = op->beside;

        give_back(mem, op->value, op->value_len);
        free_node(mem, op);
        op = next;
    }
}

static const struct tl_store_ops mem_ops = {mem_get,    mem_scan,    mem_put, mem_del,
                                            mem_commit, mem_abandon, NULL,    NULL};

struct tl_store *tl_store_mem_init(void *memory, size_t size)
{
    struct tl_arena arena;
    struct store_mem *mem;
    size_t slots = 1;

    tl_arena_init(&arena, memory, size);
    mem = tl_arena_take(&arena, sizeof *mem);
    if (mem == NULL)
        return NULL;
    while (slots < size / SLOT_SHARE && slots < SLOTS_MAX)
        slots *= 2;
    mem->slot = tl_arena_room(&arena, slots * sizeof *mem->slot);
    if (mem->slot == NULL)
        return NULL;
    mem->slots_max = slots;
    slots = slots < SLOTS_FIRST ? slots : SLOTS_FIRST;
    memset(mem->slot, 0, slots * sizeof *mem->slot);
    mem->slot_mask = (uint32_t)(slots - 1u);
    mem->base.ops = &mem_ops;
    mem->arena = arena;
    mem->batch_end = &mem->batch;
    return &mem->base;
}

uint64_t tl_store_mem_count(struct tl_store *store, uint8_t end)
{
    uint64_t count = 0;

    TL_CHECK(store->ops == &mem_ops);
    for (uint32_t number = 0; number < end; number++)
        count += self(store)->count[number];
    return count;
}
