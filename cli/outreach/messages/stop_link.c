/* Takes an opt-out by its address alone. */
#include "stop_link.h"

#include "journal.h"

#include "base/tell.h"
#include "records/waiting_stops.h"
#include "workspace/witness.h"

static_assert(TL_STORED_EMAIL == TL_WAY_EMAIL && TL_STORED_TEXTS == TL_WAY_TEXTS &&
                  TL_STORED_VOICE == TL_WAY_VOICE && TL_STORED_PUSH == TL_WAY_PUSH &&
                  TL_STORED_SOCIAL == TL_WAY_SOCIAL && TL_STORED_OPT_OUT == TL_INBOUND_OPT_OUT,
              "the records' numbers are the library's");

/* Only the member's own records take in what waits beside them. */
static bool can_wait(const struct tl_workspace *ws)
{
    return ws->place.folder[0] != '\0' && ws->config.records == NULL;
}

/* Aliases need only the key, which the node has too.  Wipe *out. */
static bool key_of(struct tl_workspace *ws, struct tl_records *out)
{
    struct tl_hash hash;

    *out = (struct tl_records){.key = ws->records.key};
    if (ws->records.db != NULL)
        return true;
    if (tl_workspace_place(ws, NULL) != TL_OK || !ws->place.has_key)
        return false;
    tl_records_derive(&hash, tl_bytes(ws->place.key, sizeof ws->place.key), "data", TL_BYTES_NONE);
    (void)memcpy(out->key.b, hash.b, sizeof out->key.b);
    tl_wipe(&hash, sizeof hash);
    return true;
}

/* False: there is no key.  A link that names no address gives TL_STOP_OF_LINK. */
static bool stop_of(struct tl_workspace *ws, const char *secret, struct tl_addressed *out)
{
    struct tl_records keyed;
    const bool has_key = key_of(ws, &keyed);

    if (has_key && !tl_token_read(out, TL_TOKEN_LINK, &keyed.key, secret))
        *out = (struct tl_addressed){tl_alias_of(&keyed, "debtor link", secret), TL_STOP_OF_LINK};
    tl_wipe(&keyed, sizeof keyed);
    return has_key;
}

/* The records have only the start of the alias, or the whole of one that they wrote to. */
static bool is_listed(struct tl_records *records, const struct tl_addressed *stop)
{
    TL_TEXT(end, "%sg", stop->address.text);

    return tl_db_number(records->db,
                        "SELECT 1 FROM stopped WHERE address >= ? AND address < ? AND way = ? AND"
                        " cause = ? LIMIT 1",
                        TL_VALUES(stop->address.text, end, stop->way, TL_STOP_OPTED_OUT), 0) == 1;
}

bool tl_stop_link_read(struct tl_workspace *ws, const char *secret, struct tl_recipient *out)
{
    struct tl_records *records;
    struct tl_addressed stop;
    const bool open = tl_messages_open(ws, NULL, &records, &(struct tl_why){0}) == TL_OK;

    if (!stop_of(ws, secret, &stop) || stop.way == TL_STOP_OF_LINK)
        return false;
    *out = (struct tl_recipient){.way = (enum tl_way)stop.way,
                                 .stopped = (open && is_listed(records, &stop)) ||
                                            (ws->place.folder[0] != '\0' &&
                                             tl_waiting_stop_is_there(ws->place.folder, &stop))};
    return true;
}

static enum tl_status keep_now(struct tl_workspace *ws, const struct tl_addressed *stop,
                               struct tl_why *why)
{
    struct tl_records *records;
    struct tl_given given;
    const enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status != TL_OK)
        return status;
    tl_given_begin(&given);
    tl_stop_list_add(records, stop);
    return tl_given_end(&given, why);
}

bool tl_stop_link_stand_in(struct tl_workspace *ws, const char *secret,
                           char message[TL_MESSAGE_ID_TEXT])
{
    struct tl_records *records;
    struct tl_addressed to;

    return tl_messages_open(ws, NULL, &records, &(struct tl_why){0}) == TL_OK &&
           stop_of(ws, secret, &to) && to.way != TL_STOP_OF_LINK &&
           tl_last_message_to(records, &to, message, TL_MESSAGE_ID_TEXT);
}

enum tl_status tl_stop_link_use(struct tl_workspace *ws, const char *secret, struct tl_why *why)
{
    struct tl_addressed stop;
    enum tl_status status;

    if (!stop_of(ws, secret, &stop))
        return tl_why_set(why, TL_ERR_STORE, "the member's records are out of reach");
    status = stop.way != TL_STOP_OF_LINK
                 ? keep_now(ws, &stop, why)
                 : tl_why_set(why, TL_ERR_STORE, "only the member's records know that link");
    if (status == TL_OK || !can_wait(ws) ||
        tl_waiting_stop_add(ws->place.folder, &stop, NULL) != TL_OK)
        return status;
    return stop.way == TL_STOP_OF_LINK ? status : TL_OK;
}

bool tl_stop_must_wait(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why why = {0};
    const enum tl_status status = tl_workspace_records(ws, &records, &why);

    return status != TL_OK && (status == TL_ERR_UNREACHABLE || tl_records_are_lost(&why)) &&
           can_wait(ws);
}

enum tl_status tl_stop_address_later(struct tl_workspace *ws, const char *address,
                                     struct tl_why *why)
{
    struct tl_addressed stop = {.way = tl_way_of_address(address)};
    struct tl_records keyed;
    enum tl_status status;

    if (!key_of(ws, &keyed))
        return tl_why_set(why, TL_ERR_STORE, "the member's records are out of reach");
    stop.address = tl_address_alias(&keyed, address);
    tl_wipe(&keyed, sizeof keyed);
    status = tl_waiting_stop_add(ws->place.folder, &stop, why);
    if (status == TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the member's records are lost or out of reach, so nothing goes out; the opt-out "
                "is kept, and "
                "joins the stop list once they are back");
    return status;
}
