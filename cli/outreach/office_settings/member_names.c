/* Keeps the names that people read in place of members' ids. */
#include "tl/member_names.h"

#include "client/names.h"
#include "records/labels.h"
#include "records/wording.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include <strings.h>

static const struct tl_column columns[] = {TL_COLUMN("member", "member", MEMBER, .rank = 1),
                                           TL_COLUMN("name", "name", TEXT, .rank = 1),
                                           TL_COLUMN_END};
static const struct tl_shape tl_member_names_shape = {
    "members.name", "Names of members", {{.list = true, .columns = columns}}};

static void set_by_id(struct tl_json *object, struct tl_bytes id, struct tl_json *take)
{
    TL_TEXT(key, "%.*s", (int)id.len, (const char *)id.ptr);

    tl_json_set(object, key, take);
}

struct tl_json *tl_member_names(struct tl_workspace *ws)
{
    struct tl_json *names = tl_json_object();
    struct tl_records *records;
    struct tl_json *letterhead;

    if (tl_workspace_records(ws, &records, &(struct tl_why){0}) != TL_OK)
        return names;
    letterhead = tl_wording_read(records);
    tl_json_set(names, ws->key.member, tl_json_keep(tl_json_get(letterhead, "name")));
    tl_json_free(letterhead);
    TL_EACH_ROW (row, records->db, "SELECT member, name FROM member_name", NULL, 0)
        set_by_id(names, tl_row_bytes(row, "member"), tl_json_text(tl_row_bytes(row, "name")));
    return names;
}

const char *tl_member_called(struct tl_workspace *ws, struct tl_json *names, const char *id)
{
    struct tl_guest_row guest;
    const char *name;

    if (id == NULL)
        return NULL;
    if (tl_json_get(names, id) == NULL && tl_guest_with_id(ws, id, &guest))
        tl_json_set_str(names, id, guest.name);
    name = tl_json_get_chars(names, id);
    return name != NULL ? name : id;
}

const char *tl_client_called(struct tl_workspace *ws, struct tl_json *names, const char *case_id)
{
    struct tl_party_name client = {"", 0};
    struct tl_id id;

    if (ws->records.db != NULL && tl_unhex(id.b, sizeof id.b, case_id))
        TL_LABEL_OF (label, &ws->records, &id) {
            uint32_t guest;

            if (label->learned && tl_guest_find(label->source, &guest))
                tl_guest_name(guest, &client);
        }
    if (client.id[0] == '\0')
        return NULL;
    (void)tl_member_called(ws, names, client.id);
    return tl_json_get_chars(names, client.id);
}

static bool is_agency(const struct tl_member *member)
{
    return (member->roles & (TL_ROLE_AGENCY | TL_ROLE_CREDITOR | TL_ROLE_DEBT_BUYER)) ==
           TL_ROLE_AGENCY;
}

bool tl_member_is_alone(struct tl_workspace *ws)
{
    const struct tl_genesis *heard =
        ws->client != NULL ? &tl_client_names(ws->client)->epoch.genesis : NULL;
    const struct tl_genesis_file *file;
    struct tl_member member;

    return tl_workspace_genesis(ws, &file, &(struct tl_why){0}) == TL_OK &&
           (heard == NULL || heard->members.count <= 1) && file->genesis.members.count == 1 &&
           tl_genesis_member(&file->genesis, 0, &member) && !is_agency(&member) &&
           (ws->records.db == NULL || !tl_guest_rows_any(&ws->records));
}

void tl_member_describe_own(struct tl_workspace *ws, struct tl_json *to)
{
    struct tl_json *names = tl_member_names(ws);
    struct tl_why ignored = {0};
    struct tl_client *client;
    struct tl_member member;
    uint32_t place;

    tl_json_set(to, "called", tl_json_keep(tl_json_get(names, ws->key.member)));
    tl_json_free(names);
    if (tl_workspace_client(ws, &client, &ignored) == TL_OK &&
        tl_client_place(client, &place, &ignored) == TL_OK &&
        tl_genesis_member(tl_names(client), place, &member))
        tl_json_set_bool(to, "agency", is_agency(&member));
}

static struct tl_json *rows_of(struct tl_workspace *ws, const struct tl_genesis *genesis)
{
    struct tl_json *names = tl_member_names(ws);
    struct tl_json *rows = tl_json_array();
    struct tl_member member;

    for (uint32_t i = 0; i < TL_MEMBERS_MAX && tl_genesis_member(genesis, i, &member); i++) {
        struct tl_json *id = tl_json_text(member.id);

        tl_json_add(
            rows, TL_OBJECT(TL_TREE("member", id),
                            TL_TREE("name", tl_json_keep(tl_json_get(names, tl_json_chars(id))))));
    }
    tl_json_free(names);
    return rows;
}

static bool is_one_line(const char *text)
{
    for (const char *at = text; *at != '\0'; at++)
        if ((unsigned char)*at < ' ' || *at == 0x7f)
            return false;
    return tl_utf8_ok(tl_bytes_str(text));
}

static bool reads_as(const struct tl_json *row, const char *key, const char *name)
{
    const char *text = tl_json_get_chars(row, key);

    return text != NULL && strcasecmp(text, name) == 0;
}

/* With two members of one name, staff could place a debt with the wrong one. */
static enum tl_status check(const struct tl_json *rows, const struct tl_member_name_request *r,
                            struct tl_why *why)
{
    bool known = false;

    if (strlen(r->name) > TL_MEMBER_NAME_BYTES_MAX || !is_one_line(r->name))
        return tl_why_field(why, TL_ERR_USAGE, "name",
                            "a name must be one line of text, of at most %u bytes",
                            TL_MEMBER_NAME_BYTES_MAX);
    TL_EACH_ITEM (row, rows) {
        const char *id = tl_json_get_chars(row, "member");

        if (strcmp(id, r->member) == 0)
            known = true;
        else if (reads_as(row, "member", r->name) || reads_as(row, "name", r->name))
            return tl_why_field(why, TL_ERR_USAGE, "name",
                                "that name already stands for the member '%s'; choose another", id);
    }
    return known ? TL_OK
                 : tl_why_field(why, TL_ERR_USAGE, "member", "'%s' is not a member's id",
                                TL_BRIEF(64, r->member));
}

static enum tl_status keep(struct tl_workspace *ws, const struct tl_member_name_request *r,
                           struct tl_why *why)
{
    const struct tl_cell cells[] = {tl_cell_text(r->member), tl_cell_text(r->name)};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM member_name WHERE member = ?", cells, 1);
    if (r->name[strspn(r->name, " ")] != '\0')
        tl_db_put(records->db, "INSERT INTO member_name VALUES (?, ?)", cells, 2);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_member_name(struct tl_workspace *ws, const struct tl_member_name_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_json *rows;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK && (request->member == NULL) != (request->name == NULL))
        return tl_why_field(why, TL_ERR_USAGE, "member",
                            "a member and its name must be given together");
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK && request->member != NULL) {
        rows = rows_of(ws, book->names);
        status = check(rows, request, why);
        tl_json_free(rows);
        if (status == TL_OK)
            status = keep(ws, request, why);
    }
    if (status != TL_OK)
        return status;
    rows = rows_of(ws, book->names);
    return tl_emit(sink, &tl_member_names_shape, &rows, why);
}
