/* Finds a party by its id or its name, and the member's guest agencies. */
#include "parties.h"

#include "base/tell.h"
#include "client/names.h"

static bool has_records(struct tl_workspace *ws)
{
    struct tl_records *records;

    return ws->records.db != NULL ||
           tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK;
}

/* An id with a wrong digit is well-formed, and a filter would find nothing for it. */
static bool is_unknown_guest(struct tl_workspace *ws, uint32_t party)
{
    struct tl_party_name host;
    struct tl_guest_row row;

    return tl_is_guest(party) && ws->guest == 0 &&
           tl_party_name(tl_names(ws->client), tl_host_of(party), &host) &&
           strcmp(host.id, ws->key.member) == 0 && has_records(ws) &&
           !tl_guest_row_of(&ws->records, party, &row);
}

static bool find_by_name(struct tl_workspace *ws, struct tl_bytes text, uint32_t *guest)
{
    char name[TL_GUEST_NAME_TEXT];
    struct tl_guest_row row;

    if (ws->guest != 0 || text.len == 0 || text.len >= sizeof name || !has_records(ws))
        return false;
    TL_FORMAT(name, "%.*s", (int)text.len, (const char *)text.ptr);
    if (!tl_guest_row_named(&ws->records, name, &row))
        return false;
    *guest = row.number;
    return true;
}

bool tl_party_named(struct tl_workspace *ws, struct tl_bytes text, struct tl_named_party *out)
{
    const struct tl_genesis *members = tl_names(ws->client);
    const bool found = tl_party_find(members, text, &out->number)
                           ? !is_unknown_guest(ws, out->number)
                           : find_by_name(ws, text, &out->number);
    struct tl_party_name name;

    if (!found || !tl_party_name(members, out->number, &name))
        return false;
    memcpy(out->id, name.id, sizeof out->id);
    return true;
}

/* A name may have a colon in it, and so may a number.  The longest name counts, because a creditor
 * chooses its numbers, but not its name. */
const char *tl_creditors_number(struct tl_workspace *ws, const char *text,
                                struct tl_named_party *creditor)
{
    if (ws->client == NULL || tl_is_client(ws->guest))
        return NULL;
    for (size_t len = strlen(text); len-- > 0;)
        if (text[len] == ':' && tl_party_named(ws, tl_bytes(text, len), creditor))
            return text + len + 1;
    return NULL;
}

size_t tl_number_readings(struct tl_workspace *ws, const char *text,
                          struct tl_number_reading out[TL_NUMBER_READINGS])
{
    out[0].number = tl_creditors_number(ws, text, &out[0].creditor);
    if (out[0].number == NULL)
        return 0;
    out[1] = (struct tl_number_reading){out[0].creditor, text};
    out[2].number = text;
    return tl_party_named(ws, tl_bytes_str(ws->key.member), &out[2].creditor) ? 3 : 2;
}

void tl_number_warn_of_whole(struct tl_workspace *ws, const char *text)
{
    tl_warn(tl_workspace_listener(ws), NULL,
            "'%s' was read as a creditor and its number, but is also a whole "
            "number; " TL_NAME_ITS_CREDITOR,
            TL_BRIEF(100, text));
}

bool tl_label_is_of(const struct tl_workspace *ws, const struct tl_label *label,
                    const char *creditor)
{
    return label->learned ? tl_bytes_eq(label->source, tl_bytes_str(creditor))
                          : strcmp(creditor, ws->key.member) == 0;
}

bool tl_guest_with_id(struct tl_workspace *ws, const char *id, struct tl_guest_row *out)
{
    uint32_t guest;

    return id != NULL && ws->records.db != NULL && tl_guest_find(tl_bytes_str(id), &guest) &&
           tl_guest_row_of(&ws->records, guest, out);
}

bool tl_client_of_case(struct tl_workspace *ws, const char *case_id, struct tl_guest_row *out)
{
    const struct tl_cell cell = tl_cell_text(case_id);
    char owner[TL_MEMBER_ID_MAX + 1u] = "";
    struct tl_id id;

    if (ws->guest == 0 && ws->records.db != NULL && tl_cell_to_case(&id, &cell) &&
        tl_guest_rows_any(&ws->records))
        TL_LABEL_OF (label, &ws->records, &id) {
            if (label->learned)
                TL_FORMAT_INTO(owner, TL_MEMBER_ID_MAX + 1u, "%.*s", (int)label->source.len,
                               (const char *)label->source.ptr);
        }
    return tl_guest_with_id(ws, owner, out);
}

bool tl_has_guest_agency(struct tl_workspace *ws)
{
    if (ws->records.db != NULL)
        TL_GUESTS_IN (row, &ws->records, TL_GUEST_ACTIVE)
            if (!tl_is_client(row->number))
                return true;
    return false;
}
