/* Records and revokes a debtor's authorization. */
#include "autopay/account.h"
#include "autopay/forecast.h"
#include "autopay/installments.h"
#include "settle.h"

#include "actions/collectible.h"
#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/tell.h"
#include "tables/stored_numbers.h"

#include "tl/debits.h"
#include "tl/facets.h"
#include "tl/file.h"

#include <strings.h>

#define SEPARATORS " \t\r\n,;/"

struct authorization {
    struct tl_action_session a;
    struct tl_debit_session d;
    const struct tl_debit_authorize_request *request;
    enum tl_scheme scheme;
    struct tl_originator originator;
    int64_t amount;
    int32_t first_on;
    struct tl_debit_account *accounts; /* of each debt: as stored, and as authorized */
    struct tl_plan_debts judged;       /* the last plan that is_repeat looked at */
    bool repeats;                      /* and its answer */
};

__extension__ typedef __int128 product;

static struct tl_facet facet_of(const struct tl_case *c)
{
    struct tl_list list = c->facets;
    struct tl_facet f;

    return tl_list_next(&list, &tl_facet_record, &f) ? f : (struct tl_facet){.autopay = false};
}

static bool is_online(const struct tl_debit_authorize_request *request)
{
    return request->target.ref != NULL &&
           strncmp(request->target.ref, TL_ONLINE_PREFIX, strlen(TL_ONLINE_PREFIX)) == 0;
}

static bool is_among(const struct tl_plan_debts *plan, const struct tl_id *id)
{
    for (size_t i = 0; i < plan->count; i++)
        if (memcmp(plan->id[i].b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* A debt that has gone on to a settlement has automatic payments of its own. */
static bool is_paid_together(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    const struct tl_plan_debts plan = tl_autopay_debts_of(a->book, &a->named);
    const bool together = is_among(&plan, &debt->c.id);

    tl_mem_free(plan.id);
    return together;
}

static void begin(struct tl_action_session *a, struct tl_workspace *ws,
                  const struct tl_target *target, struct tl_why *why)
{
    tl_act_begin(a, ws, target, TL_TARGET_EITHER, why);
    tl_act_widen(a, TL_UNIT_AGREEMENT);
    if (a->status == TL_OK && !a->whole && a->debts > 1)
        tl_act_keep(a, is_paid_together);
}

/* Warns of the debits that settle from a day on.  Returns the first of their days, or TL_DATE_MAX.
 */
static int32_t warn_sent(struct tl_action_session *a, const struct tl_act_debt *debt,
                         int32_t from_on)
{
    struct tl_debit_session d;
    struct tl_debits list = {.item = NULL};
    int32_t first_on;

    tl_debiting_join(&d, a->ws, a->book, a->why);
    if (tl_debits_in_use(d.db))
        list =
            tl_debits_where(&d, "case_id = ? AND state = ? AND settle_on >= ? AND amount_minor > 0",
                            TL_VALUES(TL_ID_TEXT(&debt->c.id), TL_DEBIT_SENT, from_on));
    for (size_t i = 0; i < list.count; i++)
        tl_warn(tl_workspace_listener(a->ws), "sent",
                "debit %s of '%s' is already in a file, and takes %s on %s unless your bank "
                "deletes it first",
                list.item[i].id, debt->number,
                TL_MONEY(list.item[i].whole_minor, debt->c.currency, TL_MONEY_FULL),
                TL_DATE((int32_t)list.item[i].settle_on));
    first_on = list.count > 0 ? (int32_t)list.item[0].settle_on : TL_DATE_MAX;
    tl_mem_free(list.item);
    if (a->status == TL_OK)
        a->status = d.status;
    return first_on;
}

/* ---- the account ---- */

static void take_number(char *out, size_t cap, const char *text, size_t len)
{
    if (!tl_scheme_number(out, cap, tl_bytes(text, len)) || out[0] == '\0')
        TL_FORMAT_INTO(out, cap, "?");
}

static void take_typed(struct tl_debit_account *account, const struct authorization *z)
{
    const char *text = z->request->account + strspn(z->request->account, SEPARATORS);
    char number[sizeof account->number];

    if (z->scheme == TL_SCHEME_ACH) {
        const size_t len = strcspn(text, SEPARATORS);

        take_number(account->routing, sizeof account->routing, text, len);
        text += len + strspn(text + len, SEPARATORS);
        TL_FORMAT(account->kind, "CHECKING");
    }
    take_number(number, sizeof number, text, strlen(text));
    if (account->number[0] != '\0' && strcmp(number, account->number) != 0)
        memcpy(account->holder, account->debtor, sizeof account->holder);
    TL_COPY(account->number, number);
    tl_wipe(number, sizeof number);
}

/* A mandate keeps its day of signing until it gets another reference. */
static void take_request(struct tl_debit_account *account, const struct authorization *z)
{
    const struct tl_debit_authorize_request *request = z->request;
    const bool renamed =
        request->mandate != NULL && strcmp(request->mandate, account->mandate) != 0;

    if (request->account != NULL)
        take_typed(account, z);
    if (request->savings)
        TL_FORMAT(account->kind, "SAVINGS");
    if (request->holder != NULL)
        tl_scheme_text(account->holder, sizeof account->holder, tl_bytes_str(request->holder));
    if (request->type == NULL && strcmp(account->type, "TEL") == 0) /* this one is written */
        TL_FORMAT(account->type, "PPD");
    if (request->recording != NULL)
        TL_COPY(account->recording, request->recording);
    if (request->type != NULL)
        take_number(account->type, sizeof account->type, request->type, strlen(request->type));
    if (renamed) /* a shortened one is still too long, and is refused as that */
        TL_SHORTEN(account->mandate, "%s", request->mandate);
    if (renamed || (request->mandate != NULL && request->target.on.given))
        tl_date_text(account->signed_on, z->a.on);
}

static bool is_same(const struct tl_debit_account *a, const struct tl_debit_account *b)
{
    return strcmp(a->number, b->number) == 0 && strcmp(a->routing, b->routing) == 0 &&
           strcmp(a->kind, b->kind) == 0 && strcmp(a->type, b->type) == 0 &&
           strcmp(a->holder, b->holder) == 0 && strcmp(a->mandate, b->mandate) == 0 &&
           strcmp(a->signed_on, b->signed_on) == 0 && strcmp(a->recording, b->recording) == 0;
}

static void note_former(struct authorization *z, const struct tl_act_debt *debt)
{
    tl_db_begin(z->d.db);
    tl_db_put(z->d.db, "UPDATE debit SET former = 1 WHERE case_id = ?",
              TL_VALUES(TL_ID_TEXT(&debt->c.id)));
    tl_debiting_commit(&z->d);
    z->a.status = z->d.status;
}

/* The plan's other debts get the named one's account.  One customer number can stand for several
 * consumers, and none of them signs for another. */
static void share_account(struct authorization *z, size_t named)
{
    const struct tl_debit_account *given = &z->accounts[2u * named + 1u];

    for (size_t i = 0; i < z->a.debts; i++) {
        struct tl_act_debt *debt = &z->a.debt[i];

        if (i == named || debt->share == 0)
            continue;
        if (debt->c.debt_class != TL_DEBT_CONSUMER ||
            strcasecmp(z->accounts[2u * i].debtor, given->debtor) == 0) {
            z->accounts[2u * i + 1u] = *given;
            continue;
        }
        debt->share = 0;
        tl_warn(tl_workspace_listener(z->a.ws), NULL,
                "'%s' is in the same plan under another name, so it needs its own authorization",
                debt->number);
    }
}

static void read_accounts(struct authorization *z)
{
    struct tl_action_session *a = &z->a;
    const size_t named = a->whole || a->status != TL_OK ? SIZE_MAX : tl_act_named(a);

    z->accounts = tl_mem_new(2u * a->debts + 1u, sizeof *z->accounts);
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++) {
        struct tl_debit_account *account = &z->accounts[2u * i];

        if (a->debt[i].share == 0 && named != i)
            continue;
        a->status = tl_debit_account_read(&account[0], a->ws->client, &a->debt[i].c, a->why);
        account[1] = account[0];
        if (tl_authorization_of(a->book, &a->debt[i].c.id).online) /* this one may be written */
            TL_FORMAT(account[1].type, "PPD");
        take_request(&account[1], z);
    }
    if (a->status == TL_OK && named != SIZE_MAX)
        share_account(z, named);
}

static void check_account(struct authorization *z, size_t at)
{
    const struct tl_debit_account *account = &z->accounts[2u * at + 1u];
    const char *fault = tl_debit_account_fault(account, z->scheme);

    if (fault != NULL)
        tl_act_fail(&z->a, TL_ERR_USAGE, "account", "%s", fault);
    if (strcmp(account->type, "CCD") == 0 && z->a.debt[at].c.debt_class == TL_DEBT_CONSUMER)
        tl_act_fail(&z->a, TL_ERR_USAGE, "type",
                    "'%s' is a consumer's debt, and ccd is for businesses", z->a.debt[at].number);
}

/* The vault changes before the ledger does, so that no authorization is ever for the old account.
 */
static void store_account(struct authorization *z, size_t at)
{
    const struct tl_debit_account *account = &z->accounts[2u * at];
    struct tl_action_session *a = &z->a;

    if (!is_same(&account[0], &account[1]))
        a->status = tl_debit_account_write(a->ws, &a->debt[at].c.id, &account[1], a->why);
    if (a->status == TL_OK && (strcmp(account[0].number, account[1].number) != 0 ||
                               strcmp(account[0].routing, account[1].routing) != 0))
        note_former(z, &a->debt[at]);
}

/* ---- authorizing ---- */

/* The next installment; or, after its plan has ended, a debit that did not stand; or 0. */
static int64_t next_amount(const struct authorization *z, const struct tl_case *c)
{
    struct tl_installments list = tl_installments_of(z->a.book, c);
    int64_t amount = 0;

    for (size_t i = 0; i < list.count && amount == 0; i++)
        if (list.item[i].due_on >= z->first_on)
            amount = list.item[i].amount_minor;
    tl_mem_free(list.item);
    if (list.count > 0)
        return amount;
    return tl_db_number(z->d.db,
                        "SELECT amount_minor FROM debit WHERE case_id = ? AND due_on >= ? AND "
                        "state <> " SQL_DEBIT_SENT " ORDER BY "
                        "serial DESC LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&c->id), z->first_on), 0);
}

static bool holds_already(struct authorization *z, size_t at)
{
    const struct tl_act_debt *debt = &z->a.debt[at];
    const struct tl_facet f = facet_of(&debt->c);
    const struct tl_authorization last = tl_authorization_of(z->d.book, &debt->c.id);

    return f.autopay && !f.debits_stopped && f.bounces <= 2 && f.autopay_minor == debt->share &&
           f.autopay_varies == z->request->varies &&
           (!z->request->first_on.given || f.autopay_from_on == z->first_on) && last.ours &&
           !last.by_card && !last.plan_ended && !last.stopped &&
           is_same(&z->accounts[2u * at], &z->accounts[2u * at + 1u]);
}

/* The debts of a plan are authorized anew together, because one reference makes them one. */
static bool is_repeat(struct authorization *z, size_t at)
{
    const struct tl_id *id = &z->a.debt[at].c.id;
    struct tl_authorization last;

    if (is_among(&z->judged, id))
        return z->repeats;
    tl_mem_free(z->judged.id);
    z->judged = tl_autopay_debts_of(z->d.book, id);
    z->repeats = true;
    last = tl_authorization_of(z->d.book, id);
    for (size_t i = 0; i < z->a.debts && z->repeats; i++)
        if (z->a.debt[i].share > 0 && is_among(&z->judged, &z->a.debt[i].c.id))
            z->repeats = holds_already(z, i) &&
                         tl_authorization_covers(z->d.book, &last, &z->a.debt[i].c.id);
    return z->repeats;
}

static void warn_of_grace(const struct authorization *z, const struct tl_act_debt *debt)
{
    struct tl_installments list;
    int32_t needed = 0;

    if ((debt->c.deal != TL_DEAL_PLAN && debt->c.deal != TL_DEAL_SETTLEMENT) ||
        tl_originator_number(z->originator.retries) == 0)
        return;
    list = tl_installments_of(z->a.book, &debt->c);
    for (size_t i = 0; i < list.count; i++) {
        const int32_t due_on = list.item[i].due_on;

        if (due_on >= z->first_on && due_on < TL_DATE_MAX &&
            tl_debit_retry_on(&z->originator, due_on) - due_on > needed)
            needed = tl_debit_retry_on(&z->originator, due_on) - due_on;
    }
    tl_mem_free(list.item);
    if (debt->c.deal_grace_days < needed)
        tl_warn(tl_workspace_listener(z->a.ws), NULL,
                "one returned debit can break the plan of '%s': its grace days are %u, and a "
                "second try needs up to %d",
                debt->number, (unsigned)debt->c.deal_grace_days, (int)needed);
}

/* The contract knows only the latest authorization, and would flag a debit before its first day. */
static void check_sent(struct authorization *z, const struct tl_act_debt *debt)
{
    const int32_t settle_on = warn_sent(&z->a, debt, z->d.today + 1);

    if (settle_on >= z->first_on || !facet_of(&debt->c).autopay)
        return;
    tl_act_fail(&z->a, TL_ERR_CONFLICT, NULL,
                "a debit of '%s' settles on %s, before the first day of this authorization; "
                "record it on that day or later",
                debt->number, TL_DATE(settle_on));
}

/* The contract takes the entry that comes last, whatever its date.  A return such as R07 revokes
 * without an entry of that type. */
static void check_revoked(struct authorization *z, const struct tl_act_debt *debt)
{
    const int32_t revoked_on = facet_of(&debt->c).autopay_revoked_on;

    if (!z->request->target.on.given)
        return;
    if ((revoked_on != TL_DATE_NONE && revoked_on > z->a.on) ||
        tl_db_number(z->a.book->db,
                     "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'AUTOPAY_REVOKE' AND"
                     " void = 0 AND date > ?",
                     TL_VALUES(TL_ID_TEXT(&debt->c.id), TL_DATE(z->a.on)), 0) > 0)
        tl_act_fail(&z->a, TL_ERR_REFUSED, NULL,
                    "the debtor of '%s' revoked the debits after %s; get a new authorization",
                    debt->number, TL_DATE(z->a.on));
}

static void authorize(struct authorization *z, size_t at)
{
    const struct tl_act_debt *debt = &z->a.debt[at];
    const struct tl_body_autopay body = {
        .amount_minor = debt->share, .first_on = z->first_on, .varies = z->request->varies};

    store_account(z, at);
    if (z->a.status == TL_OK)
        warn_of_grace(z, debt);
    tl_act_add(&z->a,
               (struct tl_act_step){.debt = at,
                                    .type = TL_ENTRY_AUTOPAY_AUTHORISE,
                                    .what = "authorization",
                                    .amount_minor = body.amount_minor},
               is_repeat(z, at) ? NULL : &body);
}

static void check_scheme(struct authorization *z)
{
    struct tl_action_session *a = &z->a;

    if (!tl_scheme_of(&z->scheme, a->currency))
        tl_act_fail(a, TL_ERR_USAGE, NULL, "only debts in US dollars or euros can be debited");
    if (z->scheme == TL_SCHEME_ACH ? z->request->mandate != NULL : z->request->savings)
        tl_act_fail(a, TL_ERR_USAGE, NULL,
                    "only SEPA has a mandate reference, and only ACH has savings accounts");
    tl_originator_load(&z->originator, a->records->db, z->scheme);
    if (a->status == TL_OK)
        a->status = tl_db_status(a->records->db, a->why);
    if (!z->originator.set)
        tl_act_fail(a, TL_ERR_USAGE, "setup", "%s debits are not set up",
                    tl_scheme_names[z->scheme]);
}

/* A debit card's number looks much like an account's, and people read out the wrong one. */
static void check_oral(struct authorization *z)
{
    const struct tl_debit_authorize_request *request = z->request;
    const bool oral = request->type != NULL && strcasecmp(request->type, "tel") == 0;

    if (oral != (request->recording != NULL))
        tl_act_fail(
            &z->a, TL_ERR_USAGE, "recording",
            "an authorization by phone needs the id of its recording, and no other takes one");
    if (request->recording == NULL || z->a.status != TL_OK)
        return;
    if (request->recording[0] == '\0' || strlen(request->recording) > TL_DEBIT_RECORDING_MAX ||
        !tl_utf8_ok(tl_bytes_str(request->recording)))
        tl_act_fail(&z->a, TL_ERR_USAGE, "recording", "a recording's id has 1 to %u bytes",
                    TL_DEBIT_RECORDING_MAX);
    if (request->account != NULL && tl_card_number_is_in(request->account))
        tl_act_fail(&z->a, TL_ERR_USAGE, "account", TL_NO_CARD_NUMBERS);
    for (size_t i = 0; i < z->a.debts; i++)
        if (z->a.debt[i].share > 0 && z->a.debt[i].c.debt_class != TL_DEBT_CONSUMER)
            tl_act_fail(&z->a, TL_ERR_USAGE, "type",
                        "only a consumer can authorize debits by phone");
}

/* Leaves each debt's next installment in its share. */
static void choose_debts(struct authorization *z)
{
    struct tl_action_session *a = &z->a;
    size_t count = 0;

    for (struct tl_act_debt *debt = a->debt; debt < a->debt + a->debts; debt++) {
        debt->share = tl_act_owes(debt) ? next_amount(z, &debt->c) : 0;
        count += debt->share > 0;
        if (debt->share > 0 && debt->c.holder != a->self)
            tl_act_fail(a, TL_ERR_REFUSED, NULL, "another member collects '%s'", debt->number);
    }
    if (count == 0)
        tl_act_fail(a, TL_ERR_REFUSED, "plan", "'%s' has no installment to debit", a->target->name);
}

/* An amount is that of the plan's one debit, so the debts divide it as they do an installment. */
static void divide_amount(struct authorization *z)
{
    struct tl_action_session *a = &z->a;
    struct tl_act_debt *first = a->debt;
    struct tl_plan_debts plan;
    int64_t installment = 0;
    int64_t left = z->amount;

    if (a->status != TL_OK || z->amount == 0)
        return;
    for (size_t i = a->debts; i-- > 0;) {
        installment += a->debt[i].share;
        first = a->debt[i].share > 0 ? &a->debt[i] : first;
    }
    plan = tl_autopay_debts_of(a->book, &first->c.id);
    for (struct tl_act_debt *debt = first + 1; debt < a->debt + a->debts; debt++) {
        if (debt->share == 0 || installment == 0)
            continue;
        if (!is_among(&plan, &debt->c.id))
            tl_act_fail(a, TL_ERR_USAGE, "amount",
                        "'%s' and '%s' have separate debits; name one, or no amount", first->number,
                        debt->number);
        debt->share = (int64_t)((product)z->amount * debt->share / installment);
        left -= debt->share;
    }
    first->share = left;
    if (plan.count > 1 && z->amount < installment && !z->request->varies && a->status == TL_OK)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "the amount is for all debts of the plan, whose next installment is %s",
                TL_MONEY(installment, a->currency, TL_MONEY_FULL));
    tl_mem_free(plan.id);
}

enum tl_status tl_debit_authorize(struct tl_workspace *ws,
                                  const struct tl_debit_authorize_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct authorization z = {.request = request};
    struct tl_action_session *a = &z.a;
    struct tl_settled settled = {0};

    /* What has settled belongs under the authorization that it was made with. */
    tl_debiting_open(&z.d, ws, why);
    tl_debiting_book(&z.d);
    if (!is_online(request)) /* the portal may not post them, and has waited for them instead */
        tl_debits_settle(&z.d, &settled);
    if (z.d.status != TL_OK)
        return z.d.status;
    begin(a, ws, &request->target, why);
    if (a->status == TL_OK)
        tl_debiting_join(&z.d, ws, a->book, why);
    z.amount = tl_act_amount(a, &request->amount, false);
    z.first_on = request->first_on.given ? request->first_on.days : a->on;
    if (a->status == TL_OK)
        check_scheme(&z);
    if (a->status == TL_OK)
        choose_debts(&z);
    check_oral(&z);
    read_accounts(&z);
    divide_amount(&z);
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        if (a->debt[i].share > 0) {
            check_sent(&z, &a->debt[i]);
            tl_act_check_collectible(a, &a->debt[i]);
            check_revoked(&z, &a->debt[i]);
            check_account(&z, i);
        }
    tl_act_name(a, "autopay", z.amount);
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        if (a->debt[i].share > 0)
            authorize(&z, i);
    if (a->steps > 1)
        tl_act_try(a);
    tl_mem_free(z.judged.id);
    tl_mem_free_wiped(z.accounts, (2u * a->debts + 1u) * sizeof *z.accounts);
    return tl_settled_tell(ws, &settled, tl_act_end(a, sink));
}

/* ---- revoking ---- */

enum tl_status tl_debit_revoke(struct tl_workspace *ws, const struct tl_target *target,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;

    begin(&a, ws, target, why);
    tl_act_name(&a, "revoke", 0);
    for (size_t i = 0; i < a.debts && a.status == TL_OK; i++) {
        const struct tl_facet f = facet_of(&a.debt[i].c);

        if (!f.autopay && f.autopay_minor == 0 && !f.autopay_varies)
            continue;
        tl_act_add(
            &a,
            (struct tl_act_step){.debt = i, .type = TL_ENTRY_AUTOPAY_REVOKE, .what = "revocation"},
            f.autopay ? &(union tl_body){0} : NULL);
    }
    if (a.steps == 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, NULL, "'%s' has authorized no debits", target->name);
    return tl_act_end(&a, sink);
}
