/* Keeps, for each client, the time at which it will have all its attempts again. */
#include "private.h"

#include "base/mem.h"
#include "threads/monitor.h"

#define CLIENTS_MAX 4096u

struct client {
    uint8_t address[16];
    uint64_t rested_ms;
};

struct tl_attempts {
    struct tl_monitor monitor;
    struct client client[CLIENTS_MAX];
};

struct tl_attempts *tl_attempts_new(void)
{
    struct tl_attempts *all = tl_mem_new(1, sizeof *all);

    tl_monitor_init(&all->monitor);
    return all;
}

void tl_attempts_free(struct tl_attempts *all)
{
    if (all != NULL)
        tl_monitor_fini(&all->monitor);
    tl_mem_free(all);
}

/* The search costs far less than the check of a password. */
static struct client *place_of(struct tl_attempts *all, const struct tl_client_address *address)
{
    struct client *calmest = all->client;

    for (struct client *at = all->client; at < all->client + CLIENTS_MAX; at++) {
        if (memcmp(at->address, address->bytes, sizeof at->address) == 0)
            return at;
        calmest = at->rested_ms < calmest->rested_ms ? at : calmest;
    }
    (void)memcpy(calmest->address, address->bytes, sizeof calmest->address);
    calmest->rested_ms = 0;
    return calmest;
}

uint32_t tl_attempt_take(struct tl_attempts *all, const struct tl_client_address *client,
                         uint64_t now_ms)
{
    const uint64_t latest_ms = now_ms + (uint64_t)TL_ATTEMPTS_BURST * TL_ATTEMPT_MS;
    struct client *one;
    uint64_t rested_ms;

    if (!client->known)
        return 0;
    tl_monitor_enter(&all->monitor);
    one = place_of(all, client);
    rested_ms = (one->rested_ms > now_ms ? one->rested_ms : now_ms) + TL_ATTEMPT_MS;
    if (rested_ms <= latest_ms)
        one->rested_ms = rested_ms;
    tl_monitor_leave(&all->monitor);
    return rested_ms <= latest_ms ? 0 : (uint32_t)((rested_ms - latest_ms + 999u) / 1000u);
}

void tl_attempt_give_back(struct tl_attempts *all, const struct tl_client_address *client)
{
    struct client *one;

    if (!client->known)
        return;
    tl_monitor_enter(&all->monitor);
    one = place_of(all, client);
    one->rested_ms -= one->rested_ms < TL_ATTEMPT_MS ? one->rested_ms : TL_ATTEMPT_MS;
    tl_monitor_leave(&all->monitor);
}
