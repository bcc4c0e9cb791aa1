/* Finds the name of a case's creditor, and the member's own. */
#include "creditor.h"
#include "place.h"

#include "client/names.h"
#include "fields/fields.h"
#include "records/guests.h"
#include "records/labels.h"
#include "records/wording.h"

static struct tl_json *given_by_staff(struct tl_records *records, struct tl_bytes member)
{
    struct tl_json *name = NULL;

    TL_FIRST_ROW (row, records->db, "SELECT name FROM member_name WHERE member = ?",
                  TL_VALUES(tl_cell_bytes(member)))
        name = tl_json_text(tl_row_bytes(row, "name"));
    return name;
}

/* The records know the sender's name only after its first pass. */
static struct tl_json *in_settings(const struct tl_workspace *ws)
{
    char path[TL_PATH_MAX];
    struct tl_fields fields;
    const char *text = NULL;
    struct tl_json *name;

    if (!tl_workspace_routine_path(ws, path) ||
        tl_fields_open(&fields, path, &(struct tl_why){0}) != TL_OK)
        return NULL;
    if (fields.doc.root != NULL)
        tl_fields_text(&fields, tl_yaml_get(fields.doc.root, "sender"), "name", &text);
    name = text != NULL && text[0] != '\0' ? tl_json_str(text) : NULL;
    tl_fields_close(&fields);
    return name;
}

struct tl_json *tl_own_name(struct tl_workspace *ws)
{
    struct tl_json *wording = tl_wording_read(&ws->records);
    struct tl_json *name = tl_json_keep(tl_json_get(wording, "name"));

    tl_json_free(wording);
    if (name == NULL)
        name = in_settings(ws);
    return name != NULL ? name : given_by_staff(&ws->records, tl_bytes_str(ws->key.member));
}

struct tl_json *tl_creditor_name(struct tl_workspace *ws, const struct tl_id *id, uint32_t owner,
                                 const struct tl_json *own)
{
    const struct tl_genesis *members = tl_names(ws->client);
    struct tl_json *name = NULL;
    struct tl_party_name member;
    struct tl_guest_row guest;

    TL_LABEL_OF (label, &ws->records, id) {
        uint32_t party;

        if (label->creditor.len > 0 && !tl_party_find(members, label->creditor, &party))
            name = tl_json_text(label->creditor);
    }
    if (name != NULL || !tl_party_name(members, owner, &member))
        return name;
    if (tl_is_guest(owner))
        return tl_guest_row_of(&ws->records, owner, &guest) ? tl_json_str(guest.name) : NULL;
    return tl_bytes_eq(tl_bytes_str(member.id), tl_bytes_str(ws->key.member))
               ? tl_json_keep(own)
               : given_by_staff(&ws->records, tl_bytes_str(member.id));
}
