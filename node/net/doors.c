/* Listeners that follow a name.  See doors.h. */
#include "doors.h"

#include "tl/logline.h"

#include <stdio.h>
#include <string.h>

#define LOOK_MS 3000u

/* DOORS_MAX: there is none.  An empty `at` finds a closed door. */
static uint32_t door_at(const struct doors *d, const char *at)
{
    uint32_t door = 0;

    while (door < DOORS_MAX && strcmp(d->at[door], at) != 0)
        door++;
    return door;
}

/* Opens what is missing, and sets *open if any of the addresses has a door afterwards. */
static enum tl_status open_missing(struct doors *d, const struct resolved *own, bool *open,
                                   struct tl_why *why)
{
    enum tl_status failed = TL_OK;

    *open = false;
    for (uint32_t i = 0; i < own->count; i++)
        *open = *open || door_at(d, own->at[i]) != DOORS_MAX;
    for (uint32_t i = 0; i < own->count && !(own->any && *open); i++) {
        const uint32_t door = door_at(d, "");
        struct tl_why cause = {0};
        enum tl_status st;

        if (door == DOORS_MAX || door_at(d, own->at[i]) != DOORS_MAX)
            continue;
        st = d->plan.open(d->plan.host, door, own->at[i], &cause);
        if (st == TL_OK) {
            memcpy(d->at[door], own->at[i], RESOLVE_TEXT);
            *open = true;
        } else if (st != TL_ERR_NOT_FOUND) {
            failed = tl_why_set(why, st, "%s", cause.text);
        }
    }
    return failed;
}

static void close_others(struct doors *d, const struct resolved *own)
{
    for (uint32_t door = 0; door < DOORS_MAX; door++) {
        bool wanted = d->at[door][0] == '\0';

        for (uint32_t i = 0; i < own->count; i++)
            wanted = wanted || strcmp(d->at[door], own->at[i]) == 0;
        if (wanted)
            continue;
        d->plan.close(d->plan.host, door);
        d->at[door][0] = '\0';
    }
    d->any = own->any;
}

static enum tl_status refuse_foreign(const struct doors *d, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_IO,
                      "\"%s\" does not resolve to an address of this machine; set \"%s\" in "
                      "tallyd.conf, for example to \"0.0.0.0:PORT\"",
                      d->address, d->plan.setting);
}

enum tl_status tl_doors_open(struct doors *doors, const struct doors_plan *plan,
                             struct tl_bytes address, struct tl_why *why)
{
    struct resolved own;
    enum tl_status st;
    bool open;

    *doors = (struct doors){.plan = *plan};
    (void)snprintf(doors->address, sizeof doors->address, "%.*s", (int)address.len,
                   (const char *)address.ptr);
    if (!tl_resolve_own(&own, address))
        return tl_why_set(why, TL_ERR_IO,
                          "cannot resolve this member's address \"%s\"; set \"%s\" in tallyd.conf",
                          doors->address, plan->setting);
    doors->follows = !own.numeric;
    doors->any = own.any;
    st = open_missing(doors, &own, &open, why);
    return st == TL_OK && !open ? refuse_foreign(doors, why) : st;
}

static void follow(struct doors *d, const struct resolved *own)
{
    struct tl_why why = {0};
    bool open;
    enum tl_status st = open_missing(d, own, &open, &why);

    /* A door for every address and a door for one cannot share a port, so the old one goes first.
     */
    if (open || (st != TL_OK && own->any != d->any))
        close_others(d, own);
    if (st == TL_OK && !open)
        st = refuse_foreign(d, &why);
    if (st != TL_OK && !d->complained)
        tl_log(TL_LOG_ODD, "not-listening", tl_log_str("reason", why.text));
    d->complained = st != TL_OK;
}

void tl_doors_tick(struct doors *doors, uint64_t now_ms)
{
    struct resolved own;

    if (doors->follows && doors->lookup == NULL && now_ms >= doors->look_ms) {
        doors->look_ms = now_ms + LOOK_MS;
        doors->lookup = tl_lookup_own(tl_bytes_str(doors->address));
    }
    if (doors->lookup == NULL || !tl_lookup_done(doors->lookup, &own))
        return;
    tl_lookup_free(doors->lookup);
    doors->lookup = NULL;
    if (own.count != 0)
        follow(doors, &own);
}

void tl_doors_close(struct doors *doors)
{
    close_others(doors, &(struct resolved){.count = 0});
    tl_lookup_free(doors->lookup);
    doors->lookup = NULL;
    doors->follows = false;
}
