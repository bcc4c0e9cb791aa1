/* Loads keys, and lends their workspaces. */
#include "keys.h"

#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/queue.h"
#include "tl/staff.h"

#include <pthread.h>
#include <time.h>

/* One person rarely has more pages under way. */
#define SEAT_WORKERS 3u

struct tl_workspace_pool {
    struct tl_workspace_pool *next;
    struct tl_keyfile key;
    char key_path[TL_PATH_MAX];
    struct tl_workspace_config config;
    pthread_mutex_t lock;
    pthread_cond_t freed;
    struct tl_lease *free; /* the last one used comes first, so that few are ever opened */
    uint32_t unopened;
    bool checked; /* a seat's rights; under the lock of the keys */
};

struct tl_keys {
    const struct tl_workspace_config *config;
    uint32_t workers;
    struct tl_customer_locks *locks; /* for all keys */
    pthread_mutex_t lock;
    struct tl_workspace_pool *own; /* the others follow it */
};

static enum tl_status pool_open(const struct tl_keys *keys, const char *key_path, bool seat,
                                struct tl_workspace_pool **out, struct tl_why *why)
{
    struct tl_workspace_pool *pool = tl_mem_new(1, sizeof *pool);
    const enum tl_status status = tl_keyfile_load(&pool->key, key_path, TL_KEY_AUTHOR, why);
    pthread_condattr_t steady;

    if (status != TL_OK) {
        tl_mem_free(pool);
        (void)tl_why_wrap(why, status, "the server cannot use key '%s'", key_path);
        return TL_ERR_IO;
    }
    TL_COPY(pool->key_path, key_path);
    pool->config = *keys->config;
    pool->config.key = pool->key_path;
    if (seat)
        pool->config.book_key = keys->config->key;
    else if (keys->own != NULL) /* a named reporting database belongs to one key */
        pool->config.book = NULL;
    pool->config.locks = keys->locks;
    pool->config.queue = tl_queue_new(&pool->config);
    pool->unopened = seat ? SEAT_WORKERS : keys->workers;
    TL_CHECK(pthread_mutex_init(&pool->lock, NULL) == 0 && pthread_condattr_init(&steady) == 0 &&
             pthread_condattr_setclock(&steady, CLOCK_MONOTONIC) == 0 &&
             pthread_cond_init(&pool->freed, &steady) == 0);
    (void)pthread_condattr_destroy(&steady);
    *out = pool;
    return TL_OK;
}

static void pool_close(struct tl_workspace_pool *pool)
{
    while (pool->free != NULL) {
        struct tl_lease *lease = pool->free;

        pool->free = lease->next;
        tl_workspace_free(lease->ws);
        tl_mem_free(lease);
    }
    tl_queue_free(pool->config.queue);
    tl_keyfile_wipe(&pool->key);
    (void)pthread_cond_destroy(&pool->freed);
    (void)pthread_mutex_destroy(&pool->lock);
    tl_mem_free(pool);
}

enum tl_status tl_keys_open(struct tl_keys **out, const struct tl_workspace_config *config,
                            uint32_t workers, struct tl_why *why)
{
    struct tl_keys *keys = *out = tl_mem_new(1, sizeof *keys);

    keys->config = config;
    keys->workers = workers;
    keys->locks = tl_customer_locks_new();
    TL_CHECK(pthread_mutex_init(&keys->lock, NULL) == 0);
    return pool_open(keys, config->key, false, &keys->own, why);
}

void tl_keys_close(struct tl_keys *keys)
{
    if (keys == NULL)
        return;
    while (keys->own != NULL) {
        struct tl_workspace_pool *pool = keys->own;

        keys->own = pool->next;
        pool_close(pool);
    }
    tl_customer_locks_free(keys->locks);
    (void)pthread_mutex_destroy(&keys->lock);
    tl_mem_free(keys);
}

static bool has_key(const struct tl_workspace_pool *pool, const struct tl_pubkey *key)
{
    return memcmp(pool->key.pub.b, key->b, sizeof key->b) == 0;
}

/* A token that was made on another machine has the path of its key there. */
static const char *key_path_of(const struct tl_keys *keys, const struct tl_token *token,
                               char beside[TL_PATH_MAX])
{
    const char *own = keys->own->key_path;
    const char *folder_end = strrchr(own, '/');
    const char *name = strrchr(token->key_path, '/');

    if (folder_end == NULL || name == NULL || tl_file_exists(token->key_path))
        return token->key_path;
    TL_FORMAT_INTO(beside, TL_PATH_MAX, "%.*s%s", (int)(folder_end - own), own, name);
    return tl_file_exists(beside) ? beside : token->key_path;
}

static enum tl_status add_pool(struct tl_keys *keys, const struct tl_token *token,
                               struct tl_workspace_pool **out, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    const enum tl_status status = pool_open(keys, key_path_of(keys, token, path), false, out, why);

    if (status != TL_OK)
        return status;
    if (!has_key(*out, &token->key) || !tl_token_is_of(token, &(*out)->key)) {
        pool_close(*out);
        return tl_why_set(why, TL_ERR_REVOKED, "the token's key has been replaced");
    }
    (*out)->next = keys->own->next;
    keys->own->next = *out;
    return TL_OK;
}

enum tl_status tl_keys_find(struct tl_keys *keys, const struct tl_token *token,
                            struct tl_workspace_pool **out, struct tl_why *why)
{
    struct tl_workspace_pool *pool = keys->own;
    enum tl_status status = TL_OK;

    (void)pthread_mutex_lock(&keys->lock);
    while (pool != NULL && !has_key(pool, &token->key))
        pool = pool->next;
    if (pool == NULL)
        status = add_pool(keys, token, &pool, why);
    (void)pthread_mutex_unlock(&keys->lock);
    if (status == TL_OK && !tl_token_is_of(token, &pool->key))
        status = tl_why_set(why, TL_ERR_REVOKED, "the token was not made with its key");
    *out = status == TL_OK ? pool : NULL;
    return status;
}

static enum tl_status add_seat(struct tl_keys *keys, const struct tl_staff_member *person,
                               struct tl_workspace_pool **out, struct tl_why *why)
{
    const enum tl_status status = pool_open(keys, person->key_path, true, out, why);

    if (status != TL_OK)
        return status;
    if (!has_key(*out, &person->key)) {
        pool_close(*out);
        return tl_why_set(why, TL_ERR_DENIED, "the key of your seat has been replaced");
    }
    (*out)->next = keys->own->next;
    keys->own->next = *out;
    return TL_OK;
}

/* While the node is down a seat can do nothing with it, and the pages must say that it is down. */
static enum tl_status check_seat(struct tl_keys *keys, struct tl_workspace_pool *pool,
                                 struct tl_why *why)
{
    struct tl_lease *lease;
    enum tl_status status = tl_pool_take(pool, NULL, &lease, why);

    if (status != TL_OK)
        return status;
    status = tl_staff_seat_check(lease->ws, why);
    tl_pool_give_back(lease);
    (void)pthread_mutex_lock(&keys->lock);
    pool->checked = status == TL_OK;
    (void)pthread_mutex_unlock(&keys->lock);
    if (status != TL_ERR_UNREACHABLE)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

enum tl_status tl_keys_seat(struct tl_keys *keys, const struct tl_staff_member *person,
                            struct tl_workspace_pool **out, struct tl_why *why)
{
    struct tl_workspace_pool *pool = keys->own;
    enum tl_status status = TL_OK;
    bool checked;

    (void)pthread_mutex_lock(&keys->lock);
    while (pool != NULL && (pool->config.book_key == NULL || !has_key(pool, &person->key)))
        pool = pool->next;
    if (pool == NULL)
        status = add_seat(keys, person, &pool, why);
    checked = status == TL_OK && pool->checked;
    (void)pthread_mutex_unlock(&keys->lock);
    if (status == TL_OK && !checked)
        status = check_seat(keys, pool, why);
    *out = status == TL_OK ? pool : NULL;
    return status;
}

struct tl_workspace_pool *tl_keys_own(struct tl_keys *keys)
{
    return keys->own;
}

const struct tl_workspace_config *tl_pool_config(const struct tl_workspace_pool *pool)
{
    return &pool->config;
}

/* ---- leases ---- */

static void hear(void *host, const struct tl_message *message)
{
    const struct tl_lease *lease = host;

    if (message->warning && lease->warnings != NULL)
        tl_json_add(lease->warnings, tl_json_str(message->text));
}

static void hear_progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    const struct tl_lease *lease = host;

    if (lease->progress != NULL)
        lease->progress->progress(lease->progress->host, label, done, total);
}

static struct tl_lease *lease_new(struct tl_workspace_pool *pool)
{
    struct tl_lease *lease = tl_mem_new(1, sizeof *lease);
    struct tl_workspace_config config = pool->config;

    config.listener = (struct tl_listener){hear, hear_progress, lease};
    lease->ws = tl_workspace_new(&config);
    lease->pool = pool;
    return lease;
}

enum tl_status tl_pool_take(struct tl_workspace_pool *pool, struct tl_json *warnings,
                            struct tl_lease **out, struct tl_why *why)
{
    struct timespec end;
    bool late = false;

    (void)clock_gettime(CLOCK_MONOTONIC, &end);
    end.tv_sec += pool->config.timeout_ms / 1000u;
    (void)pthread_mutex_lock(&pool->lock);
    while (pool->free == NULL && pool->unopened == 0 && !late)
        late = pthread_cond_timedwait(&pool->freed, &pool->lock, &end) != 0;
    if (pool->free == NULL && pool->unopened > 0) {
        pool->unopened--;
        pool->free = lease_new(pool);
    }
    *out = pool->free;
    if (*out != NULL)
        pool->free = pool->free->next;
    (void)pthread_mutex_unlock(&pool->lock);
    if (*out == NULL)
        return tl_why_set(why, TL_ERR_FULL, "the server is busy with other requests; try again");
    (*out)->warnings = warnings;
    return TL_OK;
}

void tl_pool_give_back(struct tl_lease *lease)
{
    struct tl_workspace_pool *pool = lease->pool;

    lease->warnings = NULL;
    lease->progress = NULL;
    tl_workspace_act_for(lease->ws, 0);
    lease->ws->actor = (struct tl_actor){.name = ""};
    (void)pthread_mutex_lock(&pool->lock);
    lease->next = pool->free;
    pool->free = lease;
    (void)pthread_cond_signal(&pool->freed);
    (void)pthread_mutex_unlock(&pool->lock);
}
