/* A member that comes back from its crashes at other addresses.  A frame reaches it only from a
 * machine that uses the address where it is now, so the history goes on only if announcements work.
 */
#include "sim.h"

#include <stdio.h>
#include <string.h>

void moves_pick(struct sim *sim)
{
    struct host *host;

    if (sim->options.moves == 0)
        return;
    host = &sim->host[chance(sim, sim->hosts)];
    sim->moving = host_is_honest(host) ? host : NULL;
}

/* One move in four leads back to the address that the ledger names. */
void moves_crashed(struct host *host)
{
    struct sim *sim = host->sim;

    if (host != sim->moving || chance(sim, 3) == 0)
        return;
    sim->result.moves++;
    host->address[0] = '\0';
    if (chance(sim, 4) != 0)
        (void)snprintf(host->address, sizeof host->address, "moved-%u.example:7001",
                       (unsigned)sim->result.moves);
    /* As after a restore from before its first move. */
    if (chance(sim, 3) == 0)
        host->disk.addresses_len = 0;
}

bool moves_reach(const struct host *from, uint32_t member)
{
    const struct host *moving = from->sim->moving;

    return moving == NULL || member != moving->member || from == moving ||
           strcmp(from->route.in_use, moving->address) == 0;
}

/* Nobody accepts an announcement under another key than the one that it knows for the member.  A
 * real network would already refuse the hello, and the manual has the operator set `peers`. */
bool moves_need_plan(struct host *host)
{
    struct sim *sim = host->sim;
    const struct host *moving = sim->moving;
    const uint64_t known = host_key_epoch(host);
    struct tl_seckey held;
    bool cut_off = false;

    if (moving == NULL || !sim->healed || known >= sim->begun)
        return false;
    for (uint32_t i = 0; i < sim->hosts; i++) {
        const struct host *other = &sim->host[i];

        cut_off |= (host == moving || host == other) && !moves_reach(other, moving->member);
    }
    held = *sim_consensus_key(sim, moving->member, known);
    return cut_off && memcmp(held.b, sim_consensus_key(sim, moving->member, sim->begun)->b,
                             sizeof held.b) != 0;
}

void moves_open(struct host *host, const struct tl_net_plan *plan)
{
    const struct host *moving = host->sim->moving;
    struct tl_member member;

    host->route = (struct tl_net_route){0};
    if (moving == NULL || plan->routes == NULL ||
        !tl_genesis_member(plan->genesis, moving->member, &member))
        return;
    host->route = plan->routes[moving->member];
    (void)snprintf(host->sim->moving_named, sizeof host->sim->moving_named, "%.*s",
                   (int)member.address.len, (const char *)member.address.ptr);
}

void tl_net_try(struct tl_net *net, uint32_t member, const char *address)
{
    struct host *host = machine();
    struct sim *sim = host->sim;

    (void)net;
    if (sim->moving == NULL || member != sim->moving->member)
        fail_history(sim, SIM_DISAGREEMENT,
                     "machine %u dials member %u at %.80s, where it never was", host->index, member,
                     address);
    else
        (void)snprintf(host->route.to_try, sizeof host->route.to_try, "%s", address);
}

/* The address to try comes into use when the member runs there. */
static void dial(struct host *host)
{
    struct sim *sim = host->sim;
    const struct host *moving = sim->moving;
    const char *there = moving->address[0] != '\0' ? moving->address : sim->moving_named;

    if (moving->node == NULL || moves_reach(host, moving->member) ||
        strcmp(host->route.to_try, there) != 0)
        return;
    (void)snprintf(host->route.in_use, sizeof host->route.in_use, "%s", moving->address);
    sim->result.moves_followed++;
    host->reconnected = true;
}

void tl_net_peer(struct tl_net *net, uint32_t member, struct tl_net_peer *out)
{
    struct host *host = machine();
    const struct sim *sim = host->sim;

    (void)net;
    *out = (struct tl_net_peer){.in = true, .out = true};
    if (sim->options.version >= DRAW_RESTS) {
        out->said.known = true;
        out->said.wire = TL_WIRE_LEVEL;
        out->said.rules_newest = TL_RULES_NEWEST;
    }
    if (sim->moving == NULL || member == host->member)
        return;
    if (member == sim->moving->member) {
        dial(host);
        out->out = moves_reach(host, member);
        out->fault = out->out ? TL_LINK_OK : TL_LINK_NO_ANSWER;
        memcpy(out->address, host->route.in_use, sizeof out->address);
    }
    for (uint32_t i = 0; host == sim->moving && i < sim->hosts; i++) {
        if (sim->host[i].member == member && !moves_reach(&sim->host[i], host->member))
            *out = (struct tl_net_peer){.out = true, .fault = TL_LINK_NO_CALL, .said = out->said};
    }
}
