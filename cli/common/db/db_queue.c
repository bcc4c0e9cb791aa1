/* A ring of chunks of statements: the caller fills them, and a thread runs them. */
#include "private.h"

#include "base/mem.h"

#include <pthread.h>

#define CHUNKS      64u
#define CHUNK_BYTES (128u << 10)
#define TEXTS_MAX   128u

/* The bytes of its cells follow them. */
struct item {
    const struct text *text;
    size_t size; /* up to the next item */
    size_t count;
    struct tl_cell cell[];
};

struct chunk {
    uint8_t *bytes;
    size_t len;
};

/* A library knows a compiled statement by the address of its text, so each text is copied once. */
struct text {
    const char *given;
    char *copy;
    struct tl_db_bundle *bundle;
};

struct tl_db_queue {
    tl_db_queue_run *run;
    void *host;
    struct text text[TEXTS_MAX];
    size_t texts;
    struct chunk chunk[CHUNKS];
    pthread_t thread;
    pthread_mutex_t lock; /* of the fields below */
    pthread_cond_t moved;
    uint64_t handed; /* chunks so far; the caller fills the next */
    uint64_t done;
    bool ending;
};

static void run_chunk(const struct tl_db_queue *queue, struct chunk *chunk)
{
    struct tl_db_bundles bundles = {.run = queue->run, .host = queue->host};

    for (size_t at = 0; at < chunk->len;) {
        const struct item *item = (const void *)(chunk->bytes + at);

        tl_db_bundles_put(
            &bundles, item->text->bundle,
            &(struct tl_db_question){item->text->copy, item->cell, item->count, false});
        at += item->size;
    }
    tl_db_bundles_flush(&bundles);
    chunk->len = 0;
}

static void *work(void *context)
{
    struct tl_db_queue *queue = context;

    (void)pthread_mutex_lock(&queue->lock);
    while (!queue->ending) {
        struct chunk *chunk = &queue->chunk[queue->done % CHUNKS];

        if (queue->done == queue->handed) {
            (void)pthread_cond_wait(&queue->moved, &queue->lock);
            continue;
        }
        (void)pthread_mutex_unlock(&queue->lock);
        run_chunk(queue, chunk);
        (void)pthread_mutex_lock(&queue->lock);
        queue->done++;
        (void)pthread_cond_signal(&queue->moved);
    }
    (void)pthread_mutex_unlock(&queue->lock);
    return NULL;
}

/* Hands over `more` chunks, and waits until at most `left` have yet to run. */
static void hand_over(struct tl_db_queue *queue, uint64_t more, uint64_t left)
{
    (void)pthread_mutex_lock(&queue->lock);
    queue->handed += more;
    if (more > 0)
        (void)pthread_cond_signal(&queue->moved);
    while (queue->handed - queue->done > left)
        (void)pthread_cond_wait(&queue->moved, &queue->lock);
    (void)pthread_mutex_unlock(&queue->lock);
}

/* The caller runs the last chunk itself, so a read after every few writes costs no thread switch.
 */
void tl_db_queue_drain(struct tl_db_queue *queue)
{
    hand_over(queue, 0, 0);
    run_chunk(queue, &queue->chunk[queue->handed % CHUNKS]);
}

/* ---- copying ---- */

static void forget_texts(struct tl_db_queue *queue)
{
    tl_db_queue_drain(queue);
    for (; queue->texts > 0; queue->texts--) {
        tl_db_bundle_free(queue->text[queue->texts - 1u].bundle);
        tl_mem_free(queue->text[queue->texts - 1u].copy);
    }
}

static const struct text *text_of(struct tl_db_queue *queue, const char *sql)
{
    char *copy;

    for (const struct text *at = queue->text; at < queue->text + queue->texts; at++)
        if (at->given == sql && strcmp(at->copy, sql) == 0)
            return at;
    if (queue->texts == TEXTS_MAX)
        forget_texts(queue);
    copy = tl_mem_copy(sql, strlen(sql));
    queue->text[queue->texts] = (struct text){sql, copy, tl_db_bundle_new(copy)};
    return &queue->text[queue->texts++];
}

static bool has_bytes(const struct tl_cell *cell)
{
    return (cell->kind == TL_CELL_TEXT || cell->kind == TL_CELL_BLOB) && cell->bytes.ptr != NULL;
}

static size_t size_of(const struct tl_db_question *question)
{
    const size_t align = alignof(struct item);
    size_t size = sizeof(struct item) + question->count * sizeof(struct tl_cell);

    for (size_t i = 0; i < question->count; i++)
        size += has_bytes(&question->cells[i]) ? question->cells[i].bytes.len : 0;
    return (size + align - 1u) / align * align;
}

static void copy_cells(struct item *item, const struct tl_cell *cells)
{
    uint8_t *room = (uint8_t *)(item->cell + item->count);

    for (size_t i = 0; i < item->count; i++) {
        item->cell[i] = cells[i];
        if (!has_bytes(&cells[i]))
            continue;
        item->cell[i].bytes.ptr = memcpy(room, cells[i].bytes.ptr, cells[i].bytes.len);
        room += cells[i].bytes.len;
    }
}

void tl_db_queue_add(struct tl_db_queue *queue, const struct tl_db_question *question)
{
    const size_t size = size_of(question);
    const struct text *text = text_of(queue, question->sql);
    struct chunk *chunk;
    struct item *item;

    if (size > CHUNK_BYTES) {
        tl_db_queue_drain(queue);
        queue->run(queue->host, question);
        return;
    }
    if (queue->chunk[queue->handed % CHUNKS].len + size > CHUNK_BYTES)
        hand_over(queue, 1, CHUNKS - 1u);
    chunk = &queue->chunk[queue->handed % CHUNKS];
    if (chunk->bytes == NULL)
        chunk->bytes = tl_mem_new(CHUNK_BYTES, 1);
    item = (void *)(chunk->bytes + chunk->len);
    item->text = text;
    item->size = size;
    item->count = question->count;
    copy_cells(item, question->cells);
    chunk->len += size;
}

/* ---- its life ---- */

struct tl_db_queue *tl_db_queue_new(tl_db_queue_run *run, void *host)
{
    struct tl_db_queue *queue = tl_mem_new(1, sizeof *queue);

    *queue = (struct tl_db_queue){.run = run,
                                  .host = host,
                                  .lock = PTHREAD_MUTEX_INITIALIZER,
                                  .moved = PTHREAD_COND_INITIALIZER};
    if (pthread_create(&queue->thread, NULL, work, queue) == 0)
        return queue;
    tl_mem_free(queue);
    return NULL;
}

void tl_db_queue_free(struct tl_db_queue *queue)
{
    if (queue == NULL)
        return;
    forget_texts(queue);
    (void)pthread_mutex_lock(&queue->lock);
    queue->ending = true;
    (void)pthread_cond_signal(&queue->moved);
    (void)pthread_mutex_unlock(&queue->lock);
    (void)pthread_join(queue->thread, NULL);
    (void)pthread_cond_destroy(&queue->moved);
    (void)pthread_mutex_destroy(&queue->lock);
    for (size_t i = 0; i < CHUNKS; i++)
        tl_mem_free(queue->chunk[i].bytes);
    tl_mem_free(queue);
}
