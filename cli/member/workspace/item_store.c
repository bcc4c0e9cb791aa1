/* Lends one workspace to the threads of a server. */
#include "item_store.h"

#include "inside.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>

#define LOOK_MS 20u

struct tl_item_store {
    pthread_mutex_t lock;
    struct tl_workspace *ws;
    struct tl_customer_turns *turns;
};

struct tl_item_store *tl_item_store_new(const struct tl_workspace_config *config)
{
    struct tl_item_store *store = tl_mem_new(1, sizeof *store);

    TL_CHECK(pthread_mutex_init(&store->lock, NULL) == 0);
    store->ws = tl_workspace_new(config);
    store->turns = tl_turns_new();
    return store;
}

void tl_item_store_free(struct tl_item_store *store)
{
    if (store == NULL)
        return;
    tl_turns_free(store->turns);
    tl_workspace_free(store->ws);
    (void)pthread_mutex_destroy(&store->lock);
    tl_mem_free(store);
}

bool tl_item_store_is_shared(struct tl_item_store *store)
{
    bool shared;

    if (store == NULL)
        return false;
    (void)pthread_mutex_lock(&store->lock);
    shared = tl_workspace_has_server(store->ws);
    (void)pthread_mutex_unlock(&store->lock);
    return shared;
}

enum tl_status tl_item_store_begin(struct tl_item_store *store, struct tl_records **records,
                                   struct tl_why *why)
{
    enum tl_status status;

    (void)pthread_mutex_lock(&store->lock);
    status = tl_workspace_records(store->ws, records, why);
    if (status == TL_OK)
        tl_db_script((*records)->db, "BEGIN");
    else
        (void)pthread_mutex_unlock(&store->lock);
    return status;
}

/* The witness does not count it, because items may be lost. */
enum tl_status tl_item_store_end(struct tl_item_store *store, struct tl_why *why)
{
    struct tl_db *db = store->ws->records.db;
    enum tl_status status;

    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
    status = tl_db_status(db, why);
    (void)pthread_mutex_unlock(&store->lock);
    return status;
}

enum tl_status tl_item_store_turn(struct tl_item_store *store, struct tl_customer_turn *out,
                                  struct tl_turn_name name, uint32_t wait_ms, struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + wait_ms;

    for (;; tl_clock_sleep_ms(LOOK_MS)) {
        enum tl_status status;

        (void)pthread_mutex_lock(&store->lock);
        status = tl_turn_take(out, store->turns, store->ws, name, 0, why);
        (void)pthread_mutex_unlock(&store->lock);
        if (status != TL_ERR_CONFLICT || tl_clock_mono_ms() >= until_ms)
            return status;
    }
}
