#include "invite.h"

#include "private.h"
#include "roster.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/rules_needed.h"
#include "members/day_end.h"
#include "policy/placing.h"
#include "workspace/inside.h"

#include "client/requests.h"
#include "tl/address.h"
#include "tl/basics.h"
#include "tl/check.h"
#include "tl/config.h"

#define DAYS          7
#define DAYS_MAX      30
#define APPROVAL_DAYS 30
#define PORT_ABOVE    100
#define PORT_MAX      65535
#define OWNERS        (TL_ROLE_CREDITOR | TL_ROLE_DEBT_BUYER)
#define COLLECTORS    (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)

/* ---- the draft ---- */

struct invite_drafter {
    const struct tl_json *values;
    const struct tl_roster *roster;
    struct tl_member self;
    char in_use[TL_ADDRESS_MAX + 1u]; /* this member's address */
    uint16_t roles;
    struct tl_json *admission;
    struct tl_why *why;
};

static const char *typed(const struct invite_drafter *d, const char *key)
{
    return tl_json_get_str(d->values, key);
}

/* *number stays if nothing was typed. */
static enum tl_status number_read(const struct invite_drafter *d, const char *key, long most,
                                  long *number)
{
    const char *text = typed(d, key);
    const size_t len = strlen(text);

    if (len > 0)
        *number = len < 7 && strspn(text, "0123456789") == len ? strtol(text, NULL, 10) : 0;
    if (*number >= 1 && *number <= most)
        return TL_OK;
    return tl_why_field(d->why, TL_ERR_USAGE, key, "for the %s, enter a whole number from 1 to %ld",
                        key, most);
}

static enum tl_status who_read(struct invite_drafter *d)
{
    const char *name = typed(d, "member");
    const char *roles = typed(d, "roles");
    char words[128];

    if (!tl_join_name_ok(name))
        return tl_why_field(d->why, TL_ERR_USAGE, "member",
                            "for the name, use 1 to 32 lowercase letters, digits or hyphens, such "
                            "as north-recovery");
    if (tl_roster_place(d->roster, name, NULL) != TL_NO_PLACE)
        return tl_why_field(d->why, TL_ERR_USAGE, "member",
                            "the ledger has or had a member '%s'; choose another name", name);
    if (!tl_words_parse(&tl_role_words, roles[0] != '\0' ? roles : "agency", &d->roles) ||
        d->roles == 0)
        return tl_why_field(d->why, TL_ERR_USAGE, "roles",
                            "choose roles such as agency, law_firm or creditor");
    tl_words_print(&tl_role_words, d->roles, words, sizeof words);
    tl_json_set_str(d->admission, "member", name);
    tl_json_set_str(d->admission, "roles", words);
    return TL_OK;
}

static enum tl_status terms_read(struct invite_drafter *d)
{
    const bool places = (d->roles & COLLECTORS) != 0 && (d->self.roles & OWNERS) != 0;
    struct tl_policy_placement placing;
    enum tl_status status;

    if (!places && (typed(d, "commission")[0] != '\0' || typed(d, "share")[0] != '\0'))
        return tl_why_field(d->why, TL_ERR_USAGE, "commission",
                            "only a creditor's agency or law firm gets a commission and a share; "
                            "leave both empty");
    if (!places)
        return TL_OK;
    status = tl_placing_read(&placing, typed(d, "member"), typed(d, "commission"),
                             typed(d, "share"), d->why);
    if (status == TL_OK && placing.share != 0) {
        tl_json_set_str(d->admission, "commission", placing.commission);
        tl_json_set_int(d->admission, "share", placing.share);
    }
    return status;
}

static enum tl_status address_read(struct invite_drafter *d, char address[TL_ADDRESS_MAX + 1u])
{
    const char *given = typed(d, "address");
    const bool alone = tl_roster_is_alone(d->roster);

    TL_FORMAT_INTO(address, TL_ADDRESS_MAX + 1u, "%s", d->in_use);
    if (given[0] == '\0' && alone && tl_reach_is_loopback(address))
        return tl_why_field(d->why, TL_ERR_USAGE, "address",
                            "no other machine can reach your node yet; enter this machine's "
                            "address, such as ledger.example.com:7001");
    if (given[0] == '\0' || strcmp(given, address) == 0)
        return TL_OK;
    if (!alone)
        return tl_why_field(d->why, TL_ERR_USAGE, "address",
                            "the other members know your node as %s, so leave the address out",
                            address);
    if (!tl_join_address_ok(given))
        return tl_why_field(d->why, TL_ERR_USAGE, "address",
                            "enter a host and a port, such as ledger.example.com:7001");
    TL_FORMAT_INTO(address, TL_ADDRESS_MAX + 1u, "%s", given);
    tl_json_set_str(d->admission, "own_address", address);
    return TL_OK;
}

static enum tl_status contact_read(struct invite_drafter *d)
{
    char address[TL_ADDRESS_MAX + 1u];
    char contact[TL_ADDRESS_MAX + 24u];
    enum tl_status status = address_read(d, address);
    const char *colon = strrchr(address, ':');
    const long own = colon != NULL ? strtol(colon + 1, NULL, 10) : 0;
    long port = own + PORT_ABOVE;

    if (status == TL_OK)
        status = number_read(d, "port", PORT_MAX, &port);
    if (status != TL_OK)
        return status;
    TL_FORMAT(contact, "%.*s:%ld", colon != NULL ? (int)(colon - address) : 0, address, port);
    if (port == own || !tl_join_address_ok(contact))
        return tl_why_field(d->why, TL_ERR_USAGE, "port",
                            "invitations cannot use %s; they need a port of their own", contact);
    tl_json_set_str(d->admission, "contact", contact);
    return TL_OK;
}

static enum tl_status ledger_check(struct invite_drafter *d)
{
    const struct tl_epoch *now = &d->roster->now;

    if (now->genesis.members.count == TL_MEMBERS_MAX)
        return tl_why_set(d->why, TL_ERR_LIMIT,
                          "a ledger can have at most %u members, including removed ones",
                          TL_MEMBERS_MAX);
    if (!tl_genesis_member(&now->genesis, d->roster->self, &d->self) ||
        (tl_epoch_silent(now) >> d->roster->self & 1u) != 0)
        return tl_why_set(d->why, TL_ERR_DENIED, "only a member with a vote can invite another");
    return TL_OK;
}

static enum tl_status draft(struct invite_drafter *d, int32_t own_offset_min)
{
    uint8_t secret[TL_JOIN_SECRET_BYTES];
    long days = DAYS;
    enum tl_status status = ledger_check(d);

    if (status == TL_OK)
        status = who_read(d);
    if (status == TL_OK)
        status = terms_read(d);
    if (status == TL_OK)
        status = contact_read(d);
    if (status == TL_OK)
        status = number_read(d, "days", DAYS_MAX, &days);
    if (status == TL_OK && !tl_unhex(secret, sizeof secret, typed(d, "secret")))
        status = tl_why_set(d->why, TL_ERR_USAGE, "the invitation has no secret; make it again");
    TL_SET(d->admission, TL_STR("secret", typed(d, "secret")),
           TL_STR("state", TL_ADMISSION_INVITED),
           TL_INT("expires_s", tl_now_s() + (int64_t)days * TL_DAY_S));
    /* With a second member, anybody may close a day once it is over at the ledger's offset. */
    if (tl_roster_is_alone(d->roster) && d->roster->now.genesis.utc_offset_min == 0 &&
        own_offset_min != 0)
        tl_json_set_int(d->admission, "utc_offset_min", own_offset_min);
    return status;
}

/* The node knows it, because a member that has moved is not where the ledger says. */
static enum tl_status in_use_read(struct invite_drafter *d, struct tl_workspace *ws)
{
    struct tl_member_list list;
    struct tl_peer peer;
    const enum tl_status status = tl_ask_members(ws->client, &list, d->why);

    while (status == TL_OK && tl_list_next(&list.members, &tl_peer_record, &peer))
        if (tl_bytes_eq(peer.id, tl_bytes_str(ws->key.member)))
            TL_FORMAT(d->in_use, "%.*s", (int)peer.address.len, (const char *)peer.address.ptr);
    return status;
}

enum tl_status tl_invitation_draft(struct tl_workspace *ws, const struct tl_json *values,
                                   struct tl_json **out, struct tl_why *why)
{
    struct invite_drafter d = {.values = values, .admission = tl_json_object(), .why = why};
    struct tl_roster *roster;
    enum tl_status status = tl_roster_read(&roster, ws, why);

    d.roster = roster;
    if (status == TL_OK)
        status = tl_rules_need(ws->client, TL_RULES_OFFICE, why);
    if (status == TL_OK)
        status = in_use_read(&d, ws);
    if (status == TL_OK)
        status = draft(&d, tl_own_standard_offset(ws));
    if (status == TL_OK)
        *out = tl_json_keep(d.admission);
    tl_json_free(d.admission);
    tl_roster_free(roster);
    return status;
}

void tl_invitation_code(char out[TL_JOIN_CODE_TEXT], const struct tl_workspace *ws,
                        const struct tl_json *admission)
{
    struct tl_join_code code = {.contact = ""};

    TL_COPY(code.contact, tl_json_get_str(admission, "contact"));
    TL_COPY(code.member, tl_json_get_str(admission, "member"));
    TL_CHECK(tl_unhex(code.secret, sizeof code.secret, tl_json_get_str(admission, "secret")));
    memcpy(code.pin, ws->genesis.chain_id.b, sizeof code.pin);
    tl_join_code_text(out, &code);
}

/* ---- decisions ---- */

struct invite_decision {
    struct tl_workspace *ws;
    struct tl_admissions all;
    struct tl_json *admissions;
    struct tl_roster *roster;
};

static enum tl_status deciding_begin(struct invite_decision *d, struct tl_why *why)
{
    struct tl_author author;
    enum tl_status status = tl_roster_read(&d->roster, d->ws, why);

    if (status == TL_OK && (!tl_genesis_author(&d->roster->now.genesis, &d->ws->key.pub, &author) ||
                            (author.rights & TL_RIGHT_GOVERN) == 0))
        status = tl_why_set(why, TL_ERR_DENIED,
                            "this needs a key with the right govern, such as author-main.key");
    if (status == TL_OK)
        status = tl_admissions_find(&d->all, d->ws, why);
    return status == TL_OK ? tl_admissions_read(&d->all, &d->admissions, why) : status;
}

static enum tl_status deciding_end(struct invite_decision *d, enum tl_status status,
                                   struct tl_why *why)
{
    tl_json_free(d->admissions);
    tl_roster_free(d->roster);
    return status == TL_OK ? tl_admissions_copy_keep(&d->all, d->ws, why) : status;
}

static bool same_port(const char *one, struct tl_bytes other)
{
    struct tl_address a;
    struct tl_address b;

    return tl_address_split(&a, tl_bytes_str(one)) && tl_address_split(&b, other) &&
           strcmp(a.port, b.port) == 0;
}

/* A node stops if it cannot listen where a new epoch says, so that is found out beforehand. */
static enum tl_status own_address_check(const struct invite_decision *d, const char *address,
                                        struct tl_json *admission, struct tl_why *why)
{
    struct tl_config *config = tl_mem_new(1, sizeof *config);
    const char *listen = config->listen.text;
    struct tl_member self;
    struct tl_reach reach;
    enum tl_status status = tl_config_load(config, d->all.dir, NULL, why);

    (void)tl_roster_place(d->roster, d->ws->key.member, &self);
    if (status == TL_OK)
        status = tl_reach_find(&reach, address, why);
    if (status == TL_OK && tl_reach_is_loopback(listen) && !tl_reach_is_loopback(address))
        status = tl_why_field(why, TL_ERR_USAGE, "address",
                              "your node is set to listen only on %s; have your operator remove "
                              "'listen' from tallyd.conf and restart it",
                              listen);
    if (status == TL_OK && listen[0] == '\0' && reach.taken && !same_port(address, self.address))
        status = tl_why_field(why, TL_ERR_USAGE, "address",
                              "your node cannot listen on %s; choose another port", address);
    if (status == TL_OK && listen[0] == '\0' && !reach.here)
        tl_json_set_str(admission, "own_listen", reach.listen);
    tl_mem_free(config);
    return status;
}

/* One listener serves all invitations. */
static enum tl_status contact_check(const struct invite_decision *d, struct tl_json *admission,
                                    struct tl_why *why)
{
    const char *contact = tl_json_get_str(admission, "contact");
    struct tl_reach reach;
    bool ours = false;
    const enum tl_status status = tl_reach_find(&reach, contact, why);

    if (status != TL_OK)
        return status;
    TL_EACH_ITEM (other, d->admissions) {
        const char *theirs = tl_json_get_str(other, "contact");

        ours = ours || same_port(contact, tl_bytes_str(theirs));
        if (tl_admission_is_open(other) && theirs[0] != '\0' && strcmp(theirs, contact) != 0 &&
            !tl_json_has_str(other, "member", tl_json_get_str(admission, "member")))
            return tl_why_field(why, TL_ERR_USAGE, "port",
                                "the open invitation of '%s' uses %s, so use the same address and "
                                "port, or withdraw it",
                                tl_json_get_str(other, "member"), theirs);
    }
    if (reach.taken && !ours)
        return tl_why_field(why, TL_ERR_USAGE, "port", "%s is in use; choose another port",
                            contact);
    tl_json_set_str(admission, "listen", reach.listen);
    return TL_OK;
}

static enum tl_status invitation_store(const struct invite_decision *d, struct tl_json *admission,
                                       struct tl_why *why)
{
    const char *name = tl_json_get_str(admission, "member");
    const char *address = tl_json_get_chars(admission, "own_address");
    const struct tl_json *before = tl_admission_named(d->admissions, name);
    enum tl_status status;

    if (tl_json_has_str(before, "secret", tl_json_get_str(admission, "secret")))
        return TL_OK; /* the routine was interrupted before it could answer */
    if (tl_admission_is_open(before) && tl_json_has_str(before, "state", TL_ADMISSION_APPROVED))
        return tl_why_field(why, TL_ERR_USAGE, "member",
                            "you have approved '%s' already; withdraw that first", name);
    status = address != NULL ? own_address_check(d, address, admission, why) : TL_OK;
    if (status == TL_OK)
        status = contact_check(d, admission, why);
    return status == TL_OK ? tl_admission_put(&d->all, admission, why) : status;
}

enum tl_status tl_invitation_make(struct tl_workspace *ws, const struct tl_json *values,
                                  struct tl_json **out, struct tl_why *why)
{
    struct invite_decision d = {.ws = ws};
    struct tl_json *admission = NULL;
    enum tl_status status = deciding_begin(&d, why);

    if (status == TL_OK)
        status = tl_invitation_draft(ws, values, &admission, why);
    if (status == TL_OK)
        status = invitation_store(&d, admission, why);
    status = deciding_end(&d, status, why);
    if (status == TL_OK)
        *out = tl_json_keep(admission);
    tl_json_free(admission);
    return status;
}

static struct tl_json *approval_new(void)
{
    struct tl_json *approval = TL_OBJECT(TL_STR("state", TL_ADMISSION_APPROVED));

    tl_json_set_str(approval, "proposed", ""); /* so that approving again proposes again */
    tl_json_set_int(approval, "expires_s", tl_now_s() + (int64_t)APPROVAL_DAYS * TL_DAY_S);
    return approval;
}

static enum tl_status candidate_approve(const struct invite_decision *d,
                                        const struct tl_candidate *candidate, struct tl_why *why)
{
    struct tl_json *admission = approval_new();
    char roles[128];
    enum tl_status status;

    tl_words_print(&tl_role_words, candidate->member.roles, roles, sizeof roles);
    TL_SET(admission, TL_STR("member", candidate->name),
           TL_STR("fingerprint", candidate->fingerprint), TL_STR("roles", roles),
           TL_BYTES("address", candidate->member.address));
    status = tl_admission_put(&d->all, admission, why);
    tl_json_free(admission);
    return status;
}

static enum tl_status approve(const struct invite_decision *d, const char *name,
                              const char *fingerprint, struct tl_why *why)
{
    const struct tl_json *own = tl_admission_named(d->admissions, name);
    const struct tl_candidate *candidate = tl_roster_candidate(d->roster, name, fingerprint);

    if (tl_admission_is_open(own) &&
        tl_join_fingerprint_is(tl_json_get_str(own, "fingerprint"), fingerprint))
        return tl_admission_update(&d->all, own, approval_new(), why);
    if (candidate != NULL)
        return candidate_approve(d, candidate, why);
    return tl_why_field(why, TL_ERR_NOT_FOUND, "fingerprint",
                        "nobody with that name and fingerprint waits to join; approve nothing "
                        "until your fingerprint and the new member's are the same");
}

enum tl_status tl_newcomer_approve(struct tl_workspace *ws, const char *name,
                                   const char *fingerprint, struct tl_why *why)
{
    struct invite_decision d = {.ws = ws};
    const enum tl_status status = deciding_begin(&d, why);

    return deciding_end(&d, status == TL_OK ? approve(&d, name, fingerprint, why) : status, why);
}

enum tl_status tl_newcomer_withdraw(struct tl_workspace *ws, const char *name, struct tl_why *why)
{
    struct invite_decision d = {.ws = ws};
    enum tl_status status = deciding_begin(&d, why);
    const struct tl_json *own = tl_admission_named(d.admissions, name);

    if (status == TL_OK && !tl_admission_is_open(own))
        status = tl_why_set(why, TL_ERR_NOT_FOUND,
                            "you have no open invitation or approval of that name");
    if (status == TL_OK)
        status = tl_admission_update(
            &d.all, own,
            tl_admission_end(TL_ADMISSION_ENDED,
                             tl_json_has_str(own, "state", TL_ADMISSION_APPROVED)
                                 ? "You withdrew. An approval that is on the ledger still counts."
                                 : "You withdrew the invitation."),
            why);
    return deciding_end(&d, status, why);
}
