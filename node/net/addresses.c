/* Announcements of addresses: made, kept, passed on and put to use.  See addresses.h. */
#include "addresses.h"

#include "announcement.h"
#include "node.h"
#include "ping.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"

#include <string.h>

/* However many announcements come, they cost one write to the disk in this time. */
#define WORK_MS 500u
/* A frame may have found its queue full. */
#define REMIND_MS  30000u
#define BOOK_BYTES (TL_MEMBERS_MAX * (2u * TL_ADDRESS_MAX + TL_ANNOUNCEMENT_BYTES + 16u) + 16u)

static void put(char out[TL_ADDRESS_MAX + 1], struct tl_bytes text)
{
    TL_CHECK(text.len <= TL_ADDRESS_MAX);
    if (text.len != 0)
        memcpy(out, text.ptr, text.len);
    out[text.len] = '\0';
}

static uint32_t members_of(const struct tl_node *node)
{
    return node->net_genesis.members.count;
}

static struct tl_announcement announcement_of(const struct tl_node *node, uint32_t member)
{
    const struct tl_whereabouts *w = &node->addresses.of[member];

    return (struct tl_announcement){.member = (uint8_t)member,
                                    .number = w->number,
                                    .address = tl_bytes_str(w->announced),
                                    .sig = w->sig};
}

/* Empty if the member has none. */
static struct tl_bytes encoded(const struct tl_node *node, uint32_t member,
                               uint8_t bytes[TL_ANNOUNCEMENT_BYTES])
{
    const struct tl_announcement announcement = announcement_of(node, member);
    struct tl_buf buf = tl_buf(bytes, TL_ANNOUNCEMENT_BYTES);

    if (announcement.number != 0)
        tl_record_write(&tl_announcement_record, &announcement, &buf);
    return tl_buf_bytes(&buf);
}

static void hold(struct tl_whereabouts *w, const struct tl_announcement *announcement)
{
    put(w->announced, announcement->address);
    w->number = announcement->number;
    w->sig = announcement->sig;
}

static void log_address(const struct tl_node *node, const char *event, uint32_t m,
                        const char *address)
{
    struct tl_member member;

    if (tl_genesis_member(&node->net_genesis, m, &member))
        tl_log(TL_LOG_INFO, event, tl_log_text("member", member.id),
               tl_log_str("address", address));
}

/* ---- the file ---- */

static bool book_path(const struct tl_node *node, char path[TL_PATH_MAX])
{
    return tl_path_join(path, TL_PATH_MAX, node->config.dir, TL_ADDRESSES_FILE);
}

static void save(struct tl_node *node)
{
    uint8_t pages[BOOK_BYTES];
    uint8_t whole[BOOK_BYTES];
    struct tl_buf pages_buf = tl_buf(pages, sizeof pages);
    struct tl_buf buf = tl_buf(whole, sizeof whole);
    struct tl_address_book book = {0};
    char path[TL_PATH_MAX];
    struct tl_why why = {0};

    for (uint32_t m = 0; m < members_of(node); m++) {
        uint8_t bytes[TL_ANNOUNCEMENT_BYTES];
        const struct tl_address_page page = {.named = tl_bytes_str(node->addresses.of[m].named),
                                             .in_use =
                                                 tl_bytes_str(node->addresses.route[m].in_use),
                                             .announcement = encoded(node, m, bytes)};

        tl_list_add(&book.pages, &pages_buf, &tl_address_page_record, &page);
    }
    tl_record_write(&tl_address_book_record, &book, &buf);
    TL_CHECK(!pages_buf.full && !buf.full);
    node->addresses.unsaved = false;
    if (book_path(node, path) &&
        tl_file_write(path, tl_buf_bytes(&buf), TL_FILE_PUBLIC, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "addresses-not-saved", tl_log_str("reason", why.text));
}

/* A damaged file stops nothing, because a member that has moved calls and announces itself. */
static void load(struct tl_node *node)
{
    struct tl_addresses *all = &node->addresses;
    struct tl_file_bytes file = {NULL, 0};
    struct tl_address_book book;
    struct tl_address_page page;
    char path[TL_PATH_MAX];

    all->loaded = true;
    if (!book_path(node, path) || !tl_file_exists(path))
        return;
    if (tl_file_read(path, BOOK_BYTES, &file, NULL) != TL_OK ||
        tl_record_decode(&tl_address_book_record, &book, tl_bytes(file.text, file.len)) != TL_OK) {
        tl_log(TL_LOG_ODD, "addresses-not-read", tl_log_str("file", path));
        book = (struct tl_address_book){0};
    }
    for (uint32_t m = 0; tl_list_next(&book.pages, &tl_address_page_record, &page); m++) {
        struct tl_announcement announcement;

        put(all->of[m].named, page.named);
        if (tl_address_check(page.in_use, NULL) == TL_OK)
            put(all->route[m].in_use, page.in_use);
        if (tl_announcement_read(&announcement, page.announcement))
            hold(&all->of[m], &announcement);
    }
    tl_file_bytes_free(&file);
}

void tl_addresses_open(struct tl_node *node)
{
    struct tl_addresses *all = &node->addresses;
    struct tl_member member;

    if (!all->loaded)
        load(node);
    for (uint32_t m = 0; tl_genesis_member(&node->net_genesis, m, &member); m++) {
        const struct tl_announcement announcement = announcement_of(node, m);
        struct tl_whereabouts *w = &all->of[m];

        /* PROTOCOL A.13-5: A plan that changes a member's address MUST end the use of an announced
         * one, and a plan that changes its consensus key MUST void its announcement. */
        if (!tl_bytes_eq(member.address, tl_bytes_str(w->named)))
            all->route[m].in_use[0] = '\0';
        put(w->named, member.address);
        if (w->number != 0 &&
            !tl_announcement_holds(&announcement, &node->net_genesis, &node->chain_id)) {
            w->number = 0;
            w->announced[0] = '\0';
        }
        put(all->route[m].to_try, tl_bytes_str(w->announced));
    }
    put(all->route[node->self].in_use, tl_bytes_str(node->config.address.text));
}

/* ---- hearing ---- */

static void keep(struct tl_node *node, const struct tl_announcement *announcement)
{
    hold(&node->addresses.of[announcement->member], announcement);
    node->addresses.unsaved = true;
    for (uint32_t m = 0; m < members_of(node); m++)
        node->addresses.of[m].owed |= 1u << announcement->member;
}

static void have_tried(struct tl_node *node, const struct tl_announcement *announcement)
{
    put(node->addresses.route[announcement->member].to_try, announcement->address);
    node->addresses.rerouted |= 1u << announcement->member;
}

static bool is_reached(struct tl_node *node, uint32_t member)
{
    struct tl_net_peer peer;

    tl_net_peer(node->net, member, &peer);
    return peer.out;
}

void tl_addresses_heard(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_announcement heard;
    const struct tl_whereabouts *held;

    if (!tl_announcement_read(&heard, body)) {
        tl_net_fault(node->net, from, 25, "malformed announcement of an address");
        return;
    }
    held = &node->addresses.of[heard.member];
    if (heard.number == held->number && tl_bytes_eq(heard.address, tl_bytes_str(held->announced))) {
        /* The member's own word ends a detour to an outdated address (A.13-4). */
        if (from == heard.member)
            have_tried(node, &heard);
        return;
    }
    /* A wrong signature is no fault, because the sender may be in an epoch with other keys. */
    if (!tl_announcement_holds(&heard, &node->net_genesis, &node->chain_id))
        return;
    /* PROTOCOL A.13-1: A member MUST keep and pass on an announcement only if the consensus key of
     * the member that it names has signed it, and its number is above that of the one it holds. */
    if (heard.number > held->number ||
        (heard.member == node->self && heard.number == held->number)) {
        keep(node, &heard);
        have_tried(node, &heard);
    } else if (from == heard.member) {
        /* PROTOCOL A.13-4: A member that sends an outdated announcement of its own MUST be sent the
         * newest; if it cannot be reached, the address that it gave is tried for that. */
        node->addresses.of[from].owed |= 1u << from;
        if (!is_reached(node, from))
            have_tried(node, &heard);
    }
}

void tl_addresses_met(struct tl_node *node, uint32_t member)
{
    node->addresses.of[member].owed = UINT32_MAX;
}

/* ---- announcing and passing on ---- */

/* PROTOCOL A.13-3: A member whose newest announcement does not name its address MUST make one with
 * a higher number. */
/* The clock puts a restored member ahead of what it has forgotten, as a rule at the first try.  A
 * member without the setting speaks up only if others do not reach it: it may have moved back. */
static void announce(struct tl_node *node)
{
    const struct tl_whereabouts *own = &node->addresses.of[node->self];
    const char *set = node->config.address.text;
    const char *address = set[0] != '\0' ? set : own->named;
    const uint64_t clock_ms = tl_clock_wall_ms();
    struct tl_announcement next = {.member = (uint8_t)node->self,
                                   .number = clock_ms > own->number ? clock_ms : own->number + 1u,
                                   .address = tl_bytes_str(address)};
    struct tl_hash hash;

    if ((own->number == 0 && set[0] == '\0' && !node->addresses.unheard) ||
        strcmp(own->announced, address) == 0 || own->number == UINT64_MAX ||
        tl_address_check(next.address, NULL) != TL_OK)
        return;
    tl_announcement_hash(&hash, &next, &node->chain_id);
    if (tl_signer_hello(node->signer, tl_bytes(hash.b, sizeof hash.b), &next.sig) != TL_OK)
        return;
    keep(node, &next);
    log_address(node, "address-announced", node->self, address);
}

static void pass_on(struct tl_node *node, uint32_t to)
{
    for (uint32_t m = 0; m < members_of(node); m++) {
        uint8_t bytes[TL_ANNOUNCEMENT_BYTES];

        if ((node->addresses.of[to].owed >> m & 1u) != 0 && node->addresses.of[m].number != 0)
            tl_net_send(node->net, to, TL_MSG_ADDRESS, encoded(node, m, bytes));
    }
    node->addresses.of[to].owed = 0;
}

static void note_route(struct tl_node *node, uint32_t m, const struct tl_net_peer *peer)
{
    struct tl_addresses *all = &node->addresses;

    if (strcmp(peer->address, all->route[m].in_use) == 0)
        return;
    put(all->route[m].in_use, tl_bytes_str(peer->address));
    all->unsaved = true;
    log_address(node, "member-moved", m,
                peer->address[0] != '\0' ? peer->address : all->of[m].named);
}

static void look_after(struct tl_node *node, uint32_t m)
{
    struct tl_addresses *all = &node->addresses;
    struct tl_net_peer peer;

    if ((all->rerouted >> m & 1u) != 0)
        tl_net_try(node->net, m, all->route[m].to_try);
    tl_net_peer(node->net, m, &peer);
    all->unheard = all->unheard || peer.fault == TL_LINK_NO_CALL;
    note_route(node, m, &peer);
    if (peer.out && tl_net_knows(node->net, m, tl_message_level(TL_MSG_ADDRESS)))
        pass_on(node, m);
}

void tl_addresses_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_addresses *all = &node->addresses;
    const bool remind = now_ms >= all->remind_ms;

    if (now_ms < all->work_ms)
        return;
    all->work_ms = now_ms + WORK_MS;
    if (remind)
        all->remind_ms = now_ms + REMIND_MS;
    announce(node);
    for (uint32_t m = 0; m < members_of(node); m++) {
        if (remind)
            tl_addresses_met(node, m);
        if (m != node->self)
            look_after(node, m);
    }
    all->rerouted = 0;
    if (all->unsaved)
        save(node);
}

void tl_addresses_close(struct tl_node *node)
{
    struct tl_net_peer peer;

    for (uint32_t m = 0; node->net != NULL && m < members_of(node); m++) {
        tl_net_peer(node->net, m, &peer);
        if (m != node->self)
            note_route(node, m, &peer);
    }
    if (node->addresses.unsaved)
        save(node);
}
