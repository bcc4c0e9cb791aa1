/* Reads what the ledger has of a guest, and writes what it lacks. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "post/checked.h"
#include "reporting/table.h"
#include "workspace/locks.h"

static struct tl_hosted_entry entry_of(const struct tl_json *body)
{
    struct tl_hosted_entry entry = {
        .active = tl_json_get_bool(body, "active"),
        .terms = {.commission_bp = (uint16_t)tl_json_get_int(body, "commission_bp"),
                  .tail_days = (uint16_t)tl_json_get_int(body, "tail_days"),
                  .share = (uint16_t)tl_json_get_int(body, "share"),
                  .settle_percent = (uint8_t)tl_json_get_int(body, "settle_percent")}};

    if (!tl_guest_find(tl_bytes_str(tl_json_get_str(body, "guest")), &entry.number))
        entry.number = 0;
    for (uint8_t mode = 0; mode < tl_remit_mode_names.count; mode++)
        if (tl_json_has_str(body, "mode", tl_remit_mode_names.at[mode]))
            entry.terms.mode = mode;
    return entry;
}

enum tl_status tl_hosted_entries(struct tl_workspace *ws, uint32_t only,
                                 const struct tl_hosted_visitor *visitor, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    char pattern[16] = "%";
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    if (only != 0)
        TL_FORMAT(pattern, "%%%" PRIu32 "%%", only);
    TL_EACH_ROW (row, book->db,
                 "SELECT l.body, l.leaf FROM leaf l WHERE l.type = 'GUEST' AND l.author = ? AND"
                 " l.body LIKE ? AND " TL_HOSTED_COUNTS " ORDER BY l.leaf",
                 TL_VALUES(ws->key.member, pattern)) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const struct tl_hosted_entry entry = entry_of(body);

        if (tl_is_guest(entry.number) && (only == 0 || entry.number == only))
            visitor->visit(visitor->host, &entry);
        tl_json_free(body);
        if (body == NULL)
            break;
    }
    return tl_casebook_status(book, why);
}

enum tl_status tl_hosted_post(struct tl_workspace *ws, uint16_t type, const void *body,
                              struct tl_why *why)
{
    const struct tl_typed_entry typed = {.entry = {.type = type, .value_date = tl_today()},
                                         .body = body,
                                         .given = UINT64_MAX,
                                         .not_personal = true}; /* ids and places */
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status = tl_post_typed(ws, &typed, sink, why);
    const struct tl_json *decisions = tl_json_get(tl_sink_tree_value(sink), "decisions");

    if (status == TL_ERR_REFUSED && why->text[0] == '\0')
        status = tl_why_set(why, status, "the ledger denies this: %s",
                            tl_json_get_str(tl_json_get(tl_json_at(decisions, 0), "body"), "why"));
    tl_sink_free(sink);
    return status;
}

/* ---- making the ledger agree ---- */

static void keep_last(void *last, const struct tl_hosted_entry *entry)
{
    *(struct tl_hosted_entry *)last = *entry;
}

static enum tl_status post_guest(struct tl_workspace *ws, const struct tl_hosted_entry *entry,
                                 struct tl_why *why)
{
    const struct tl_body_guest body = {.guest = entry->number,
                                       .active = entry->active,
                                       .commission_bp = entry->terms.commission_bp,
                                       .mode = entry->terms.mode,
                                       .tail_days = entry->terms.tail_days,
                                       .share = entry->terms.share,
                                       .settle_percent = entry->terms.settle_percent};

    return tl_hosted_post(ws, TL_ENTRY_GUEST, &body, why);
}

static enum tl_status set_standing(struct tl_workspace *ws, uint32_t guest, bool accepts,
                                   struct tl_why *why)
{
    /* The contract begins it on the first open day. */
    const struct tl_body_standing body = {.accepts = accepts, .from_on = 0};
    struct tl_casebook *book = NULL;
    bool accepted = false;
    struct tl_party_name name;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    tl_guest_name(guest, &name);
    TL_FIRST_ROW (
        row, book->db,
        "SELECT l.body, l.leaf FROM leaf l WHERE l.type = 'PLACEMENT_STANDING' AND l.author"
        " = ? AND " TL_HOSTED_COUNTS " ORDER BY l.leaf DESC LIMIT 1",
        TL_VALUES(name.id)) {
        struct tl_json *last =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        accepted = tl_json_get_bool(last, "accepts");
        tl_json_free(last);
    }
    status = tl_casebook_status(book, why);
    if (status != TL_OK || accepted == accepts)
        return status;
    tl_workspace_act_for(ws, guest);
    status = tl_hosted_post(ws, TL_ENTRY_PLACEMENT_STANDING, &body, why);
    tl_workspace_act_for(ws, 0);
    return status;
}

/* The host proposes, and the guest accepts by stating the same. */
static enum tl_status both_state(struct tl_workspace *ws, const struct tl_guest_row *row,
                                 struct tl_body_mandate body, struct tl_why *why)
{
    struct tl_party_name name;
    struct mandates all;
    enum tl_status status = tl_mandates_read(&all, ws, why);
    bool agreed;

    tl_guest_name(row->number, &name);
    body.active = true;
    body.settle_percent = row->terms.settle_percent;
    body.member = tl_bytes_str(name.id);
    body.collects = tl_is_client(row->number);
    agreed = status == TL_OK && tl_mandate_with(&all, name.id, body.collects)->agreed.active;
    tl_mem_free(all.item);
    if (status != TL_OK || agreed)
        return status;
    status = tl_hosted_post(ws, TL_ENTRY_MANDATE, &body, why);
    body.member = tl_bytes_str(ws->key.member);
    body.collects = !body.collects;
    tl_workspace_act_for(ws, row->number);
    if (status == TL_OK)
        status = tl_hosted_post(ws, TL_ENTRY_MANDATE, &body, why);
    tl_workspace_act_for(ws, 0);
    return status;
}

/* Begins the mandate of an accepted invitation.  A repeat adds nothing. */
static enum tl_status agree_on_powers(struct tl_workspace *ws, const struct tl_guest_row *row,
                                      struct tl_why *why)
{
    struct tl_json *powers = tl_invited_powers(ws, row->number);
    enum tl_status status = tl_db_status(ws->records.db, why);

    if (status == TL_OK && powers != NULL)
        status = both_state(ws, row, tl_powers_of_json(powers), why);
    tl_json_free(powers);
    return status;
}

static enum tl_status publish(struct tl_workspace *ws, const struct tl_guest_row *row,
                              struct tl_why *why)
{
    struct tl_hosted_entry wanted = {row->number, row->state != TL_GUEST_ENDED, row->terms};
    struct tl_hosted_entry last = {.number = 0};
    enum tl_status status =
        tl_hosted_entries(ws, row->number, &(struct tl_hosted_visitor){keep_last, &last}, why);

    if (status != TL_OK || (!wanted.active && !last.active))
        return status;
    if (row->state != TL_GUEST_ACTIVE)
        wanted.terms.share = 0;
    if (wanted.active != last.active || !tl_hosted_terms_equal(&wanted.terms, &last.terms))
        status = post_guest(ws, &wanted, why);
    if (status == TL_OK && row->state == TL_GUEST_ACTIVE && row->accepted_s == 0)
        status = agree_on_powers(ws, row, why);
    if (status != TL_OK || tl_is_client(row->number) || !wanted.active)
        return status;
    return set_standing(ws, row->number, row->state == TL_GUEST_ACTIVE, why);
}

/* The lock keeps the second click of a double click from writing again. */
enum tl_status tl_hosted_publish(struct tl_workspace *ws, const struct tl_guest_row *row,
                                 struct tl_why *why)
{
    const uint32_t acting = tl_workspace_guest(ws);
    const bool locks = tl_lock_wanted(ws);
    struct tl_party_name name;
    bool stale;
    enum tl_status status = TL_OK;

    tl_guest_name(row->number, &name);
    tl_workspace_act_for(ws, 0);
    if (locks)
        status = tl_lock_take(ws, name.id, tl_lock_mark(ws), &stale, why);
    if (status == TL_OK) {
        status = publish(ws, row, why);
        if (locks)
            tl_lock_release(ws);
    }
    tl_workspace_act_for(ws, acting);
    return status;
}
