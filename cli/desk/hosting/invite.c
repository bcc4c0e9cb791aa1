/* The host invites a guest, sends it a new link, and offers it other terms. */
#include "private.h"

#include "base/today.h"
#include "client/catalog.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "office_settings/placements.h"
#include "result/emit.h"
#include "staff/account.h"

#include "tl/genesis.h"

#include <strings.h>

#define OWNERS (TL_ROLE_CREDITOR | TL_ROLE_SERVICER | TL_ROLE_DEBT_BUYER)
#define AGENTS (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)

#define CONTACT_PARAM                                                                              \
    TL_PARAM("contact", "whom to reach there, for your own notes", TEXT,                           \
             .max = TL_GUEST_CONTACT_TEXT - 1, .may_be_empty = true)
#define POLICY_PARAM                                                                               \
    TL_PARAM("policy", "the published policy for a client's new debts", TEXT,                      \
             .max = TL_POLICY_NAME_MAX, .may_be_empty = true)
#define URL_PARAM                                                                                  \
    TL_PARAM("url", "the address of your pages; default: as the server's settings say", TEXT)

/* ---- names ---- */

static bool is_a_member(struct tl_workspace *ws, const char *name)
{
    struct tl_member member;

    for (uint32_t place = 0; tl_genesis_member(tl_names(ws->client), place, &member); place++)
        if (member.id.len == strlen(name) &&
            strncasecmp((const char *)member.id.ptr, name, member.id.len) == 0)
            return true;
    return false;
}

static enum tl_status check_policy(struct tl_workspace *ws, const struct tl_arguments *in,
                                   uint32_t guest, struct tl_why *why)
{
    const char *name = tl_json_get_str(in->args, "policy");
    struct tl_catalog catalog;
    enum tl_status status;

    if (name[0] == '\0')
        return TL_OK;
    if (!tl_is_client(guest))
        return tl_why_field(why, TL_ERR_USAGE, "policy", "only a client has a policy of its own");
    status = tl_catalog_read(&catalog, ws->client, ws->key.member, why);
    if (status == TL_OK && tl_catalog_current(&catalog, name) == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "policy",
                              "you have published no policy of that name");
    tl_catalog_free(&catalog);
    return status;
}

/* Sets what the arguments give of the name, the contact and the policy. */
static enum tl_status read_names(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_guest_row *row, struct tl_why *why)
{
    const char *contact = tl_in_text(in, "contact");
    enum tl_status status;

    if (tl_in(in, "policy") != NULL &&
        !TL_FITS(row->policy, "%s", tl_json_get_str(in->args, "policy")))
        return tl_why_field(why, TL_ERR_USAGE, "policy", "no policy has so long a name");
    if (contact != NULL && contact[0] == '\0')
        row->contact[0] = '\0';
    else if (contact != NULL && tl_staff_name_read(row->contact, contact, why) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "contact",
                            "a contact is plain text of at most %u bytes",
                            TL_GUEST_CONTACT_TEXT - 1u);
    if (tl_in(in, "name") == NULL)
        return TL_OK;
    status = tl_staff_name_read(row->name, tl_in_text(in, "name"), why);
    if (status == TL_OK &&
        (is_a_member(ws, row->name) || tl_guest_find(tl_bytes_str(row->name), &(uint32_t){0})))
        return tl_why_field(why, TL_ERR_CONFLICT, "name",
                            "that is the id of a member or a guest; choose another name");
    return status;
}

static enum tl_status keep_name_apart(struct tl_records *records, struct tl_guest_row *row,
                                      const void *how, struct tl_why *why)
{
    struct tl_guest_row other;

    (void)how;
    if (!tl_guest_row_named(records, row->name, &other) || other.number == row->number ||
        other.state == TL_GUEST_ENDED)
        return TL_OK;
    return tl_why_field(why, TL_ERR_CONFLICT, "name",
                        "you already have a client or agency named '%s'", other.name);
}

/* ---- links ---- */

static enum tl_status link_new_admin(struct tl_workspace *ws, const char *url, struct tl_sink *sink,
                                     struct tl_why *why)
{
    return tl_staff_add(ws, &(struct tl_staff_request){.role = TL_STAFF_ADMIN, .url = url}, sink,
                        why);
}

/* By default the first admin's, who can then make links for the others. */
static const char *user_of(const struct tl_json *people, const char *login)
{
    for (size_t i = 0; login == NULL && i < tl_json_count(people); i++) {
        const struct tl_json *person = tl_json_at(people, i);

        if (tl_json_has_str(person, "role", "admin") &&
            !tl_json_has_str(person, "state", "removed") &&
            !tl_json_has_str(person, "state", "invalid"))
            return tl_json_get_str(person, "seat");
    }
    return login;
}

static enum tl_status link_user(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *people = tl_sink_tree();
    enum tl_status status = tl_staff_list(ws, people, why);
    const char *user = user_of(tl_sink_tree_value(people), tl_in_text(in, "login"));

    if (status == TL_OK)
        status = user != NULL ? tl_staff_link(ws, user, tl_in_text(in, "url"), sink, why)
                              : link_new_admin(ws, tl_in_text(in, "url"), sink, why);
    tl_sink_free(people);
    return status;
}

static enum tl_status note_invitation(struct tl_records *records, struct tl_guest_row *row,
                                      const void *how, struct tl_why *why)
{
    if (row->state == TL_GUEST_INVITED)
        row->invited_s = tl_now_s();
    return keep_name_apart(records, row, how, why);
}

/* The row comes last: without one, an account lets nobody in. */
static enum tl_status give_link(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_guest_row *row, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *made = tl_sink_tree();
    enum tl_status status;

    tl_workspace_act_for(ws, row->number);
    status = link_user(ws, in, made, why);
    tl_workspace_act_for(ws, 0);
    if (status == TL_OK)
        status = tl_hosted_store(ws, row, note_invitation, NULL, why);
    if (status == TL_OK) {
        const struct tl_json *link = tl_sink_tree_value(made);
        struct tl_json *json = tl_hosted_json(row);

        tl_json_set_str(json, "link", tl_json_get_str(link, "link"));
        tl_json_set_str(json, "link_expires_at", tl_json_get_str(link, "link_expires_at"));
        status = tl_emit(sink, &tl_hosted_shape, &json, why);
    }
    tl_sink_free(made);
    return status;
}

static enum tl_status link_again(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_row row;
    enum tl_status status = tl_hosted_recover(ws, why);

    if (status == TL_OK)
        status = tl_hosted_find(ws, in, &row, why);
    if (status == TL_OK && row.state != TL_GUEST_INVITED && !tl_guest_row_admits(&row))
        return tl_why_field(why, TL_ERR_CONFLICT, "guest", "'%s' has ended; invite it again",
                            row.name);
    return status == TL_OK ? give_link(ws, in, &row, sink, why) : status;
}

static const struct tl_param link_params[] = {
    TL_HOSTED_PARAM,
    TL_PARAM("login", "of the guest's user who needs it; default: its first admin", TEXT,
             .field = "who"),
    URL_PARAM, TL_PARAM_END};

const struct tl_operation tl_op_host_link = {
    TL_CHANGE("renew_guest_link", link_again, link_params, &tl_hosted_shape, TL_MAY_VAULT),
    .summary = "Make a new invitation or sign-in link for a guest",
    .about = "It ends that user's earlier link. The person who opens it chooses a new password."};

/* ---- inviting ---- */

static enum tl_status find_host(struct tl_workspace *ws, enum tl_guest_kind kind, uint32_t *place,
                                struct tl_why *why)
{
    const bool client = tl_is_client(tl_guest_number(1, kind, 0));
    struct tl_party_name host;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_names_renew(ws->client, why);
    if (status == TL_OK)
        status = tl_rules_need(ws->client, TL_RULES_OFFICE, why);
    if (status != TL_OK)
        return status;
    if (!tl_party_find(tl_names(ws->client), tl_bytes_str(ws->key.member), place) ||
        !tl_party_name(tl_names(ws->client), *place, &host) ||
        (host.roles & (client ? AGENTS : OWNERS)) == 0)
        return tl_why_field(why, TL_ERR_USAGE, "kind", "%s",
                            client ? "only an agency or a law firm can host a client"
                                   : "only an owner of debts can host an agency or a law firm");
    return TL_OK;
}

/* At random, so that a number does not tell how many guests there are.  The last serial is left
 * out: it stands for a guest that does not exist. */
static enum tl_status draw_number(struct tl_workspace *ws, enum tl_guest_kind kind, uint32_t host,
                                  struct tl_guest_row *row, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    do {
        uint32_t random;

        tl_random(&random, sizeof random);
        row->number = tl_guest_number(1u + random % (TL_GUEST_SERIAL_MAX - 1u), kind, host);
    } while (tl_guest_row_of(records, row->number, &(struct tl_guest_row){0}));
    return keep_name_apart(records, row, NULL, why);
}

static enum tl_status invite(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_guest_kind kind = (enum tl_guest_kind)tl_in_word(in, "kind");
    struct tl_guest_row row = {.terms.settle_percent = 100, .offer = tl_hosted_offer_new()};
    uint32_t host = 0;
    enum tl_status status = find_host(ws, kind, &host, why);

    if (status == TL_OK)
        status = read_names(ws, in, &row, why);
    if (status == TL_OK)
        status = tl_hosted_recover(ws, why);
    if (status == TL_OK)
        status = draw_number(ws, kind, host, &row, why);
    if (status == TL_OK)
        status = check_policy(ws, in, row.number, why);
    if (status == TL_OK)
        status = tl_hosted_terms_read(in, row.number, &row.terms, why);
    if (status == TL_OK)
        status = tl_invited_powers_keep(ws, in, row.number, why);
    row.offered = row.terms;
    if (status == TL_OK && row.terms.share != 0)
        tl_placements_warn(ws);
    return status == TL_OK ? give_link(ws, in, &row, sink, why) : status;
}

static const struct tl_param invite_params[] = {
    TL_PARAM("name", "the guest's business name", TEXT, .required = true,
             .max = TL_GUEST_NAME_TEXT - 1),
    TL_PARAM("kind", "what the guest is", WORD, .required = true, .words = &tl_guest_kind_names),
    TL_HOSTED_TERMS_PARAMS(true),
    TL_POWER_PARAMS,
    CONTACT_PARAM,
    POLICY_PARAM,
    URL_PARAM,
    TL_PARAM_END};

const struct tl_operation tl_op_host_invite = {
    TL_CHANGE("invite_guest", invite, invite_params, &tl_hosted_shape, TL_MAY_VAULT),
    .summary = "Invite a client, an agency or a law firm as your guest",
    .about = "The result has a link that works once, and is shown only this once. Nothing reaches "
             "the ledger until the guest accepts. With any of a mandate's powers, that begins a "
             "mandate. Every voting member sees all debts, including "
             "guests' debts."};

/* ---- changing ---- */

struct invite_change {
    struct tl_workspace *ws;
    const struct tl_arguments *in;
};

static enum tl_status offer(struct tl_records *records, struct tl_guest_row *row, const void *how,
                            struct tl_why *why)
{
    const struct invite_change *c = how;
    const struct tl_guest_row_terms before = row->offer != 0 ? row->offered : row->terms;
    struct tl_guest_row_terms terms = before;
    enum tl_status status = read_names(c->ws, c->in, row, why);

    if (status == TL_OK)
        status = tl_hosted_terms_read(c->in, row->number, &terms, why);
    if (status == TL_OK)
        status = keep_name_apart(records, row, NULL, why);
    if (status != TL_OK || tl_hosted_terms_equal(&terms, &before))
        return status;
    if (row->state >= TL_GUEST_LEAVING)
        return tl_why_field(why, TL_ERR_CONFLICT, "guest",
                            "'%s' is leaving or has ended, so its terms stay", row->name);
    row->offered = terms;
    row->offer = row->state == TL_GUEST_ACTIVE && tl_hosted_terms_equal(&terms, &row->terms)
                     ? 0
                     : tl_hosted_offer_new();
    if (row->state == TL_GUEST_INVITED)
        row->terms = terms;
    return TL_OK;
}

static enum tl_status change(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_row row;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_hosted_recover(ws, why);
    if (status == TL_OK)
        status = tl_hosted_find(ws, in, &row, why);
    if (status == TL_OK)
        status = check_policy(ws, in, row.number, why);
    if (status == TL_OK && tl_in(in, "settle_percent") != NULL)
        status = tl_hosted_check_no_mandate(ws, row.number, why);
    if (status == TL_OK)
        status = tl_hosted_store(ws, &row, offer, &(struct invite_change){ws, in}, why);
    if (status == TL_OK && row.offer != 0 && row.offered.share != 0)
        tl_placements_warn(ws);
    return status == TL_OK ? tl_hosted_emit(&row, sink, why) : status;
}

static const struct tl_param change_params[] = {
    TL_HOSTED_PARAM,
    TL_HOSTED_TERMS_PARAMS(false),
    TL_PARAM("name", "a new name", TEXT, .max = TL_GUEST_NAME_TEXT - 1),
    CONTACT_PARAM,
    POLICY_PARAM,
    TL_PARAM_END};

const struct tl_operation tl_op_host_change = {
    TL_CHANGE("change_guest", change, change_params, &tl_hosted_shape, 0),
    .summary = "Offer a guest other terms, or change its name",
    .about = "What you omit stays as it is. New terms apply to placements from the day after the "
             "guest accepts them. Offering the present terms withdraws an offer."};
