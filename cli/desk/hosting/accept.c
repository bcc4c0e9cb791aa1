/* A guest reads its terms, and accepts those that its host offers. */
#include "private.h"

#include "workspace/creditor.h"

#include "base/today.h"
#include "client/names.h"
#include "office_settings/placements.h"
#include "records/wording.h"
#include "result/emit.h"
#include "tokens/tables.h"

#include "tl/genesis.h"
#include "tl/member_names.h"

static const struct tl_column columns[] = {
    TL_COLUMN("name", "name", TEXT),
    TL_COLUMN("organization", "organization code", NUMBER),
    TL_COLUMN("kind", "kind", WORD),
    TL_COLUMN("host", "host", TEXT),
    TL_COLUMN("host_phone", "host's phone", TEXT),
    TL_COLUMN("state", "state", WORD),
    TL_COLUMN("other_members", "other members of the ledger", NUMBER),
    TL_COLUMN("ends_at", "access ends", TIME),
    TL_COLUMN_END};
static const struct tl_column terms_columns[] = {TL_HOSTED_TERMS_COLUMNS, TL_COLUMN_END};
static const struct tl_column offer_columns[] = {
    TL_COLUMN("offer", "offer", NUMBER), TL_HOSTED_TERMS_COLUMNS, TL_POWER_COLUMNS, TL_COLUMN_END};
static const struct tl_shape shape = {
    "guest.terms",
    "Your terms",
    {{.columns = columns},
     {.key = "terms", .title = "Terms", .columns = terms_columns},
     {.key = "offered", .title = "Offered", .columns = offer_columns}}};

static struct tl_json *record_of(struct tl_workspace *ws, const struct tl_guest_row *row)
{
    static const char *const states[] = {"invited", "active", "leaving", "ended"};
    struct tl_json *record = tl_json_object();
    struct tl_json *wording = tl_wording_read(&ws->records);
    struct tl_member member;
    uint32_t members = 0;

    while (tl_genesis_member(tl_names(ws->client), members, &member))
        members++;
    TL_SET(record, TL_STR("name", row->name), TL_INT("organization", row->number),
           TL_STR("kind", tl_guest_kind_names.at[tl_guest_kind_of(row->number)]),
           TL_TREE("host", tl_hosting_host_name(ws)), TL_STR("state", states[row->state]),
           TL_INT("other_members", (int64_t)members - 1));
    tl_json_set(record, "host_phone", tl_json_keep(tl_json_get(wording, "phone")));
    tl_token_set_time(record, "ends_at", row->ends_s);
    tl_json_free(wording);
    return record;
}

struct tl_json *tl_hosting_host_name(struct tl_workspace *ws)
{
    const uint32_t acting = tl_workspace_guest(ws);
    struct tl_json *own = tl_json_object();
    struct tl_json *name;

    tl_workspace_act_for(ws, 0);
    tl_member_describe_own(ws, own);
    name = tl_own_name(ws);
    tl_workspace_act_for(ws, acting);
    if (name == NULL)
        name = tl_json_str(tl_json_get(own, "called") != NULL ? tl_json_get_str(own, "called")
                                                              : ws->key.member);
    tl_json_free(own);
    return name;
}

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *parts[3] = {NULL};
    struct tl_guest_row row;
    const enum tl_status status = tl_hosted_find(ws, in, &row, why);

    if (status != TL_OK)
        return status;
    parts[0] = record_of(ws, &row);
    if (row.state != TL_GUEST_INVITED) {
        parts[1] = tl_json_object();
        tl_hosted_terms_json(parts[1], row.number, &row.terms);
    }
    if (row.offer != 0) {
        parts[2] = tl_json_object();
        tl_json_set_int(parts[2], "offer", row.offer);
        tl_hosted_terms_json(parts[2], row.number, &row.offered);
        if (row.state == TL_GUEST_INVITED)
            tl_invited_powers_json(parts[2], ws, &row);
    }
    return tl_emit(sink, &shape, parts, why);
}

const struct tl_operation tl_op_guest_terms = {
    TL_LOOKUP("guest_get_terms", show, tl_no_params, &shape),
    .summary = "Get your terms, and any that your host offers"};

/* `how` is the row as it was accepted.  The host may have made another offer since. */
static enum tl_status note_acceptance(struct tl_records *records, struct tl_guest_row *row,
                                      const void *how, struct tl_why *why)
{
    const struct tl_guest_row *accepted = how;

    (void)records;
    (void)why;
    row->terms = accepted->terms;
    if (row->offer == accepted->offer)
        row->offer = 0;
    if (row->state == TL_GUEST_INVITED)
        row->state = TL_GUEST_ACTIVE;
    if (row->accepted_s == 0)
        row->accepted_s = tl_now_s();
    return TL_OK;
}

static enum tl_status placements_ask(struct tl_workspace *ws, struct tl_why *why)
{
    const uint32_t acting = tl_workspace_guest(ws);
    enum tl_status status;

    tl_workspace_act_for(ws, 0);
    status = tl_placements_ask(ws, why);
    tl_workspace_act_for(ws, acting);
    return status;
}

enum tl_status tl_hosted_offer_take(struct tl_workspace *ws, struct tl_guest_row *row,
                                    struct tl_why *why)
{
    struct tl_guest_row accepted = *row;
    enum tl_status status;

    accepted.state = TL_GUEST_ACTIVE;
    accepted.terms = row->offered;
    status = tl_hosted_publish(ws, &accepted, why);
    if (status == TL_OK && accepted.terms.share != 0 &&
        (row->state == TL_GUEST_INVITED || row->terms.share == 0))
        status = placements_ask(ws, why);
    if (status == TL_OK)
        status = tl_hosted_store(ws, row, note_acceptance, &accepted, why);
    /* The host ended the guest meanwhile. */
    return status == TL_OK && row->state != TL_GUEST_ACTIVE ? tl_hosted_publish(ws, row, why)
                                                            : status;
}

static enum tl_status accept_offer(struct tl_workspace *ws, const struct tl_arguments *in,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_row row;
    enum tl_status status = tl_hosted_find(ws, in, &row, why);

    if (status == TL_OK && row.offer != tl_in_number(in, "offer"))
        return tl_why_field(why, TL_ERR_CONFLICT, "offer",
                            "those terms are no longer on offer; read the present ones");
    if (status == TL_OK)
        status = tl_hosted_offer_take(ws, &row, why);
    return status == TL_OK ? show(ws, in, sink, why) : status;
}

static const struct tl_param accept_params[] = {
    TL_PARAM("offer", "the number of the offer that you have read", NUMBER, .required = true,
             .min = 1, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_guest_terms_accept = {
    TL_CHANGE("guest_accept_terms", accept_offer, accept_params, &shape, 0),
    .summary = "Accept the terms that your host offers",
    .about = "They apply to placements from the next day."};
