/* Starts, ends and lists engagements. */
#include "tl/engagements.h"

#include "base/date_read.h"
#include "base/today.h"
#include "client/names.h"
#include "post/checked.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/engagement.h"

/* TL_MEMBERS_MAX: no member has that id. */
static uint32_t place_of(const struct tl_genesis *names, const char *id)
{
    struct tl_member member;

    for (uint32_t place = 0; id != NULL && tl_genesis_member(names, place, &member); place++)
        if (tl_bytes_eq(member.id, tl_bytes_str(id)))
            return place;
    return TL_MEMBERS_MAX;
}

enum tl_status tl_engagement_change(struct tl_workspace *ws,
                                    const struct tl_engagement_request *request,
                                    struct tl_sink *sink, struct tl_why *why)
{
    struct tl_body_engagement body = {.active = !request->end};
    const struct tl_typed_entry typed = {
        .entry = {.type = TL_ENTRY_ENGAGEMENT, .value_date = tl_today()},
        .body = &body,
        .given = UINT64_MAX,
        .not_personal = true}; /* the id of a member */
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_names_renew(client, why);
    if (status != TL_OK)
        return status;
    if (place_of(tl_names(client), request->member) == TL_MEMBERS_MAX)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "member", "no member has that id");
    body.member = tl_bytes_str(request->member);
    return tl_post_typed(ws, &typed, sink, why);
}

/* ---- the list ---- */

static const struct tl_column columns[] = {TL_COLUMN("client", "client", MEMBER, .rank = 2),
                                           TL_COLUMN("service", "service", MEMBER, .rank = 1),
                                           TL_COLUMN("engaged", "engaged", FLAG, .rank = 1),
                                           TL_COLUMN("since_on", "since", DATE),
                                           TL_COLUMN("entries", "entries on your debts", NUMBER),
                                           TL_COLUMN("needed", "needs one", FLAG, .rank = 3),
                                           TL_COLUMN_END};
const struct tl_shape tl_engagements_shape = {
    "engagement.list",
    "Engagements",
    {{.list = true,
      .empty = "No other member is a processor, gateway or administrator.",
      .columns = columns}}};

struct engagement_lister {
    struct tl_casebook *book;
    const struct tl_genesis *names;
    uint32_t self;
    /* by client and service; empty: not engaged */
    char since[TL_MEMBERS_MAX][TL_MEMBERS_MAX][TL_DATE_TEXT];
};

static bool see_engagement(struct engagement_lister *l, const struct tl_db_row *row)
{
    struct tl_json *body = tl_book_body(l->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    const uint32_t service = place_of(l->names, tl_json_get_chars(body, "member"));
    char author[TL_MEMBER_ID_MAX + 1];
    uint32_t client;

    TL_ROW_COPY(author, row, "author");
    client = place_of(l->names, author);
    if (client < TL_MEMBERS_MAX && service < TL_MEMBERS_MAX) {
        l->since[client][service][0] = '\0';
        if (tl_json_get_bool(body, "active"))
            tl_cell_copy(l->since[client][service], TL_DATE_TEXT, tl_row_cell(row, "date"));
    }
    tl_json_free(body);
    return body != NULL;
}

/* What the service recorded as neither owner nor holder. */
static int64_t entries_of(const struct engagement_lister *l, struct tl_bytes self,
                          struct tl_bytes service)
{
    return tl_db_number(l->book->db,
                        "SELECT count(*) FROM leaf l JOIN case_now c ON c.case_id = l.case_id WHERE"
                        " l.kind = 'entry' AND l.void = 0 AND l.author = ? AND (c.owner = ? OR"
                        " c.holder = ?) AND l.author NOT IN (c.owner, c.holder)",
                        TL_VALUES(tl_cell_bytes(service), tl_cell_bytes(self), tl_cell_bytes(self)),
                        0);
}

/* NULL: there is nothing to say of that pair. */
static struct tl_json *row_of(const struct engagement_lister *l, uint32_t client, uint32_t service)
{
    const char *since = l->since[client][service];
    struct tl_member giver;
    struct tl_member taker;
    struct tl_json *row;

    if (client == service || !tl_genesis_member(l->names, client, &giver) ||
        !tl_genesis_member(l->names, service, &taker) ||
        (since[0] == '\0' && (client != l->self || (taker.roles & TL_ROLES_ENGAGED) == 0)))
        return NULL;
    row = TL_OBJECT(TL_BYTES("client", giver.id), TL_BYTES("service", taker.id),
                    TL_BOOL("engaged", since[0] != '\0'), TL_FILLED("since_on", since));
    if (client == l->self) {
        const int64_t entries = entries_of(l, giver.id, taker.id);

        tl_json_set_int(row, "entries", entries);
        tl_json_set_bool(row, "needed", entries > 0 && since[0] == '\0');
    }
    return row;
}

static void row_add(struct tl_json *rows, struct tl_json *row)
{
    if (row != NULL)
        tl_json_add(rows, row);
}

enum tl_status tl_engagements(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct engagement_lister l = {0};
    struct tl_client *client;
    struct tl_json *rows;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &l.book, why);
    if (status != TL_OK)
        return status;
    l.names = tl_names(client);
    l.self = place_of(l.names, ws->key.member);
    if (l.self == TL_MEMBERS_MAX)
        return tl_why_set(why, TL_ERR_DENIED, "the key is not that of a member");
    TL_EACH_ROW (row, l.book->db,
                 "SELECT author, date, body, leaf FROM leaf WHERE case_id IS NULL AND"
                 " type = 'ENGAGEMENT' AND void = 0 ORDER BY leaf",
                 NULL, 0)
        if (!see_engagement(&l, row))
            break;
    rows = tl_json_array();
    for (uint32_t other = 0; other < TL_MEMBERS_MAX; other++) {
        row_add(rows, row_of(&l, l.self, other));
        row_add(rows, row_of(&l, other, l.self));
    }
    status = tl_casebook_status(l.book, why);
    return tl_emit_if_ok(status, sink, &tl_engagements_shape, &rows, why);
}
