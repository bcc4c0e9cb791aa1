/* Places a client's accounts: the client offers them, and its host accepts them. */
#include "private.h"

#include "actions/act.h"
#include "base/today.h"
#include "client/entry_trial.h"
#include "facts/follow.h"
#include "wording/state_areas.h"
#include "workspace/customer_holds.h"

#include "tl/law.h"

/* In one envelope.  Many more would cause more records than a block takes. */
#define ACCOUNTS_AT_ONCE "200"
#define LICENSE_RULE     "US-11"

struct offer {
    const struct tl_guest_view *v;
    const char *account;
    struct tl_json *problems;
    char after[TL_ACT_HEX]; /* the last case that was looked at */
    bool more;
};

/* A trial's reason has the rule's code if the state has no table, and otherwise its sentence. */
static bool lacks_license(const char *rule, const char *reason)
{
    return strcmp(rule, LICENSE_RULE) == 0 || strstr(reason, LICENSE_RULE) != NULL ||
           strstr(reason, tl_law_rule(TL_LAW_US_11)->says) != NULL;
}

void tl_guest_offer_problem(char text[TL_WHY_MAX], const char *verb, const char *rule,
                            const char *reason, struct tl_bytes place)
{
    char name[TL_AREA_NAME_TEXT];
    TL_TEXT(area, "%.*s", (int)place.len, place.len > 0 ? (const char *)place.ptr : "");

    if (lacks_license(rule, reason))
        tl_shorten(text, TL_WHY_MAX,
                   "the account %s recorded, but your agency has not entered its license or "
                   "the rules for %s; it sees that, and you can place the account once it has",
                   verb, place.len > 0 ? tl_area_name(name, area) : "its state");
    else
        tl_shorten(text, TL_WHY_MAX, "the account %s recorded, but cannot be placed now: %s", verb,
                   reason);
}

/* Leaves `denial` empty if the client's offer would be taken, or the node does not answer. */
static void offer_try(struct tl_workspace *ws, uint32_t client, const char *account,
                      char denial[TL_FAULT_WHY_BYTES])
{
    const uint32_t acting = tl_workspace_guest(ws);
    const union tl_body body = {.offer = {tl_bytes_str(ws->key.member), TL_BYTES_NONE}};
    struct tl_entry entry = {.type = TL_ENTRY_PLACEMENT_OFFER, .value_date = tl_today()};

    tl_workspace_act_for(ws, client);
    if (!tl_unhex(entry.case_id.b, TL_ID_BYTES, account) ||
        tl_entry_try(ws->client, entry, &body, denial, &(struct tl_why){0}) != TL_OK)
        denial[0] = '\0';
    tl_workspace_act_for(ws, acting);
}

bool tl_client_account_lacks_license(struct tl_workspace *ws, const char *client,
                                     const char *account)
{
    char denial[TL_FAULT_WHY_BYTES] = "";
    uint32_t guest;

    if (tl_guest_find(tl_bytes_str(client), &guest))
        offer_try(ws, guest, account, denial);
    return lacks_license("", denial);
}

struct tl_json *tl_guest_offer_obstacle(const struct tl_guest_view *v, const struct tl_json *row)
{
    char denial[TL_FAULT_WHY_BYTES] = "";
    char text[TL_WHY_MAX] = "";

    if (v->client && tl_guest_is_among(tl_json_get_str(row, "state"), "waiting recalled returned"))
        offer_try(v->ws, v->guest, tl_json_get_str(row, "case"), denial);
    if (denial[0] == '\0')
        return NULL;
    tl_guest_offer_problem(text, "is", "", denial,
                           tl_bytes_str(tl_json_get_str(row, "jurisdiction")));
    text[0] = 'T';
    return tl_json_str(text);
}

static void add_problem(const struct offer *o, const struct tl_act_debt *debt,
                        const struct tl_act_step *step)
{
    struct tl_json *row = tl_json_object();
    char text[TL_WHY_MAX];

    tl_guest_offer_problem(text, "is", step->rule,
                           step->reason != NULL ? step->reason : "it was denied",
                           debt->c.jurisdiction);
    tl_json_set_str(row, "number", debt->number);
    tl_json_set_str(row, "text", text);
    tl_json_add(o->problems, row);
}

/* A failure can have left accounts that are offered already, so both steps select by the state. */
static void load(struct tl_action_session *a, struct offer *o, bool accepts)
{
    char hex[TL_ACT_HEX];
    TL_TEXT(condition,
            "c.case_id IN (SELECT d.case_id FROM case_now d WHERE d.owner = '%s' AND"
            " substr(d.owner, 1, 6) = 'guest_' AND d.placement = '%s' AND d.ended = 0 AND"
            " d.undone = 0 AND %s ORDER BY d.case_id LIMIT " ACCOUNTS_AT_ONCE ")",
            o->v->name.id, accepts ? "offered" : "none",
            o->account != NULL ? "d.case_id = ?"
            : accepts          ? "d.case_id > ?"
                               : "d.case_id > ? AND NOT EXISTS (SELECT 1 FROM placement p "
                                 "WHERE p.case_id = d.case_id)");

    tl_act_load(a, condition, o->account != NULL ? o->account : o->after);
    o->more = o->account == NULL && a->debts > 0;
    for (size_t i = 0; i < a->debts; i++)
        if (strcmp(tl_act_hex(hex, &a->debt[i]), o->after) > 0)
            (void)memcpy(o->after, hex, sizeof hex);
}

static enum tl_status send_some(struct offer *o, bool accepts)
{
    const struct tl_target target = {.doubts = TL_DOUBTS_CONFIRMED};
    struct tl_act_step step = {.type =
                                   accepts ? TL_ENTRY_PLACEMENT_ACCEPT : TL_ENTRY_PLACEMENT_OFFER};
    union tl_body body = {.answer = {TL_BYTES_NONE}};
    struct tl_action_session a;

    if (!accepts)
        body.offer = (struct tl_body_offer){tl_bytes_str(o->v->host), TL_BYTES_NONE};
    tl_act_open(&a, o->v->ws, &target, o->v->why);
    a.offers = true;
    load(&a, o, accepts);
    tl_act_name(&a, "placement", step.type);
    for (; step.debt < a.debts; step.debt++)
        tl_act_add(&a, step, &body);
    tl_act_send(&a);
    for (size_t i = 0; a.status == TL_OK && i < a.steps; i++) {
        if (a.step[i].outcome == TL_STEP_DENIED)
            add_problem(o, &a.debt[a.step[i].debt], &a.step[i]);
    }
    return tl_act_free(&a);
}

static enum tl_status send_all(struct offer o, bool accepts)
{
    enum tl_status status = TL_OK;

    for (o.more = true; status == TL_OK && o.more;)
        status = send_some(&o, accepts);
    return status;
}

/* The host may accept by a standing acceptance, so the entries do not tell the count. */
static int64_t count_placed(const struct tl_guest_view *v)
{
    return tl_db_number(v->book->db,
                        "SELECT count(*) FROM case_now c JOIN placement p ON p.case_id = c.case_id"
                        " WHERE c.owner = ? AND substr(c.owner, 1, 6) = 'guest_'",
                        TL_VALUES(v->name.id), 0);
}

/* The host's troubles are none of the client's business, and the next message tries again. */
static void look_up_debtors(struct tl_workspace *ws)
{
    const struct tl_listener listener = ws->config.listener;

    ws->config.listener.message = NULL;
    tl_debts_notice(ws);
    ws->config.listener = listener;
}

enum tl_status tl_guest_offer(const struct tl_guest_view *v, const char *account,
                              struct tl_json *problems, int64_t *placed)
{
    const struct offer o = {.v = v, .account = account, .problems = problems};
    const int64_t before = count_placed(v);
    enum tl_status status = send_all(o, false);

    tl_workspace_act_for(v->ws, 0);
    if (status == TL_OK)
        status = send_all(o, true);
    if (status == TL_OK)
        tl_customer_holds_extend(v->ws);
    if (status == TL_OK)
        look_up_debtors(v->ws);
    tl_workspace_act_for(v->ws, v->guest);
    *placed = count_placed(v) - before;
    return status == TL_OK ? tl_casebook_status(v->book, v->why) : status;
}

static enum tl_status place_again(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *problems = tl_json_array();
    struct tl_guest_account account;
    struct tl_guest_view v;
    int64_t placed = 0;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK && tl_case_ended(&account.c))
        status = tl_why_field(why, TL_ERR_REFUSED, "case", "this account is closed");
    if (status == TL_OK)
        status = tl_guest_offer(&v, account.id, problems, &placed);
    if (status == TL_OK && tl_json_count(problems) > 0)
        status = tl_why_field(why, TL_ERR_REFUSED, "case", "%s",
                              tl_json_get_str(tl_json_at(problems, 0), "text"));
    if (status == TL_OK)
        status = tl_guest_report_one(&v, account.id, "placement",
                                     placed > 0 ? "recorded" : "unchanged", sink);
    tl_guest_account_free(&account);
    tl_json_free(problems);
    return status;
}

static const struct tl_param params[] = {TL_GUEST_CASE_PARAM, TL_PARAM_END};

const struct tl_operation tl_op_guest_place_again = {
    TL_GUEST_ACTION("guest_place_account", place_again, params),
    .summary = "Place an account again that was recalled or returned"};
