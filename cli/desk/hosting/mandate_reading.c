/* Follows the MANDATE entries of one party, as the contract does. */
#include "private.h"

#include "base/mem.h"
#include "client/names.h"
#include "reporting/table.h"
#include "workspace/parties.h"

struct mandate *tl_mandate_with(struct mandates *all, const char *other, bool collects)
{
    struct mandate *one;

    for (size_t i = 0; i < all->count; i++)
        if (all->item[i].collects == collects && strcmp(all->item[i].other, other) == 0)
            return &all->item[i];
    one = TL_APPENDED(all->item, all->count, all->cap);
    *one = (struct mandate){.collects = collects};
    TL_COPY(one->other, other);
    (void)tl_guest_with_id(all->ws, tl_workspace_guest(all->ws) != 0 ? all->self.id : other,
                           &one->guest);
    return one;
}

static void follow(struct mandate *one, const struct tl_body_mandate *entry, int64_t leaf)
{
    struct tl_mandate_history history = {one->proposed, {one->agreed}, 1};

    (void)tl_mandate_take(&history, entry, 0);
    one->agreed = history.version[history.versions - 1u];
    one->agreed.from_on = 0;
    one->proposed = history.proposed;
    one->proposal = leaf;
}

enum tl_status tl_mandates_read(struct mandates *all, struct tl_workspace *ws, struct tl_why *why)
{
    uint32_t self = tl_workspace_guest(ws);
    struct tl_records *records;
    enum tl_status status;

    *all = (struct mandates){.ws = ws};
    status = tl_workspace_book(ws, &all->book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK && self == 0)
        status = tl_client_place(ws->client, &self, why);
    if (status != TL_OK || !tl_party_name(tl_names(ws->client), self, &all->self))
        return status;
    TL_EACH_ROW (row, all->book->db,
                 "SELECT l.body, l.leaf, l.author FROM leaf l WHERE l.type = 'MANDATE' "
                 "AND " TL_HOSTED_COUNTS " ORDER BY l.leaf",
                 NULL, 0) {
        struct tl_json *body =
            tl_book_body(all->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const struct tl_body_mandate entry = tl_powers_of_json(body);
        char author[TL_MEMBER_ID_MAX + 1u];

        TL_ROW_COPY(author, row, "author");
        if (strcmp(author, all->self.id) == 0)
            follow(tl_mandate_with(all, tl_json_get_str(body, "member"), entry.collects), &entry,
                   tl_row_int(row, "leaf"));
        else if (tl_json_has_str(body, "member", all->self.id))
            follow(tl_mandate_with(all, author, !entry.collects), &entry, tl_row_int(row, "leaf"));
        tl_json_free(body);
        if (body == NULL)
            break;
    }
    if (tl_is_guest(self))
        (void)tl_mandate_with(all, ws->key.member, !tl_is_client(self));
    return tl_casebook_status(all->book, why);
}

struct version tl_version_agreed(const struct mandate *one, const struct tl_guest_row_terms *prices)
{
    struct tl_mandate_terms without = tl_powers_without_mandate(prices->settle_percent);

    without.active = one->guest.state != TL_GUEST_INVITED;
    return (struct version){one->agreed.active ? one->agreed : without, prices, false, 0};
}

bool tl_mandate_is_by_host(const struct mandate *one)
{
    return one->guest.number != 0 && one->proposed.active &&
           one->proposed.by_collector == tl_is_client(one->guest.number);
}

struct version tl_version_proposed(const struct mandate *one)
{
    const bool with_offer = tl_mandate_is_by_host(one) && one->guest.offer != 0;

    return (struct version){one->proposed, with_offer ? &one->guest.offered : &one->guest.terms,
                            one->proposed.by_collector == one->collects,
                            one->proposal + (with_offer ? one->guest.offer : 0)};
}

struct version tl_version_offered(const struct mandate *one)
{
    struct version offer = tl_version_agreed(one, &one->guest.offered);

    offer.terms.active = one->guest.offer != 0 && !tl_mandate_is_by_host(one);
    offer.by_self = one->collects == tl_is_client(one->guest.number);
    offer.proposal = one->guest.offer;
    return offer;
}

enum tl_status tl_hosted_check_no_mandate(struct tl_workspace *ws, uint32_t guest,
                                          struct tl_why *why)
{
    struct tl_party_name name;
    struct mandates all;
    enum tl_status status = tl_mandates_read(&all, ws, why);

    tl_guest_name(guest, &name);
    if (status == TL_OK && tl_mandate_with(&all, name.id, tl_is_client(guest))->agreed.active)
        status = tl_why_field(why, TL_ERR_CONFLICT, "settle_percent",
                              "your mandate with this guest sets that; propose a new mandate");
    tl_mem_free(all.item);
    return status;
}
