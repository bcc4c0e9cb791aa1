/* Words and records the authorization of debits that a consumer gives online.
 *
 * Nacha's rules want it to name the consumer and the account, and to state that the debits recur,
 * their amounts and days, the day of signing, and how and by when to revoke.  12 CFR 1005.10(b)
 * wants it signed or similarly authenticated, with a copy for the consumer.  The account of a WEB
 * debit must be checked before its first use, which the forecast does with a prenote. */
#include "online.h"

#include "autopay/account.h"
#include "autopay/forecast.h"
#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "records/on_way.h"
#include "wording/phrases.h"

#include "tl/debits.h"
#include "tl/offers.h"

/* ---- the terms ---- */

struct schedule {
    uint32_t debits;
    int32_t last_on;
    int64_t most_minor; /* the first payment, which is what tl_debit_authorize allows each debit */
};

static void set_text(struct tl_online_terms *terms, const struct schedule *s,
                     const struct tl_autopay_request *request, const char *signer, int32_t today)
{
    const bool spanish = strcmp(request->language, "es") == 0;
    const char *phone = request->phone != NULL ? request->phone : "";
    const char *by_phone = phone[0] == '\0' ? "" : spanish ? " o llamando al " : " or by calling ";
    const int32_t days[] = {today, terms->first_on, s->last_on};
    char day[TL_COUNT(days)][TL_DATE_WORDS] = {""};
    char first[TL_MONEY_TEXT];
    char most[TL_MONEY_TEXT];
    struct tl_hash hash;

    for (size_t i = 0; i < TL_COUNT(days); i++)
        (void)tl_date_words(day[i], TL_DATE(days[i]), spanish ? TL_SPANISH : TL_ENGLISH, false);
    (void)tl_money_text(first, terms->first_minor, TL_USD, TL_MONEY_GROUPED);
    (void)tl_money_text(most, s->most_minor, TL_USD, TL_MONEY_GROUPED);
    TL_FORMAT(
        terms->text,
        spanish
            ? "Hoy, %s, yo, %.100s, autorizo a %.200s a debitar electrónicamente, por ACH, los "
              "pagos de mi plan de la cuenta bancaria que indico con esta autorización. Soy "
              "titular de esa cuenta.\nLos débitos son recurrentes: uno por cada pago, %u en "
              "total. El primero es de $%s, el %s, y el último corresponde al pago del %s. Cada "
              "débito es de ese pago, menos lo que yo ya haya pagado de él, y nunca de más de $%s. "
              "Si cambio el plan, o un pago pasa a otra fecha o al final, los débitos siguen el "
              "nuevo calendario.\nNingún débito se hace antes de su fecha. Puede hacerse el "
              "siguiente día bancario, o en una fecha posterior que se me anuncie. Recibiré un "
              "aviso al menos 10 días antes de un débito de monto distinto. Un débito devuelto sin "
              "pagar puede intentarse hasta dos veces más. Antes del primero, pueden verificar la "
              "cuenta con mi banco, sin cobrar nada.\nPuedo revocar esta autorización en este "
              "sitio web%s%.60s, al menos tres días hábiles antes de un débito. Con la misma "
              "anticipación, también puedo pedirle a mi banco que detenga un débito. No hay ningún "
              "cargo por este servicio, y puedo pagar mi plan de otra manera."
            : "Today, %s, I, %.100s, authorize %.200s to debit the payments of my plan "
              "electronically, by ACH, from the bank account that I give with this authorization. "
              "I am an owner of that account.\nThe debits recur: one for each payment, %u in all. "
              "The first is $%s on %s, and the last is for the payment of %s. Each debit is that "
              "payment, less what I have already paid of it, and never more than $%s. If I change "
              "the plan, or a payment moves to another day or to its end, the debits follow the "
              "new schedule.\nNo debit comes before its day. It may come on the next banking day, "
              "or on a later day that is announced to me. I will get notice at least 10 days "
              "before a debit of a different amount. A debit that is returned unpaid may be tried "
              "up to two more times. Before the first, the account may be checked with my bank, "
              "which takes no money.\nI can revoke this authorization on this website%s%.60s, at "
              "least three business days before a debit. I can also tell my bank to stop a debit, "
              "with the same notice. There is no fee, and I can pay my plan in another way.",
        day[0], signer, request->payee, (unsigned)s->debits, first, day[1], day[2], most, by_phone,
        phone);
    tl_hash_plain(&hash, tl_bytes_str(terms->text));
    tl_hex(terms->digest, tl_bytes(hash.b, TL_HASH_BYTES));
}

/* The payments from that day on are debited. */
static struct schedule schedule_from(struct tl_online_terms *terms, const struct tl_arranged *plan,
                                     int32_t from_on)
{
    struct schedule s = {.debits = 0};

    for (const struct tl_arranged_payment *p = plan->payment; p < plan->payment + plan->count;
         p++) {
        if (p->due_on < from_on) {
            terms->earlier_minor += p->open_minor;
        } else if (p->open_minor > 0) {
            if (s.debits++ == 0) {
                terms->first_on = p->due_on;
                terms->first_minor = p->open_minor;
                s.most_minor = p->amount_minor;
            }
            s.last_on = p->due_on;
        }
    }
    return s;
}

static bool is_debit_under_way(struct tl_debit_session *d, const struct tl_id *case_id)
{
    const struct tl_plan_debts debts = tl_autopay_debts_of(d->book, case_id);
    bool is = false;

    for (size_t i = 0; i < debts.count && !is; i++)
        is = tl_on_way_minor(d->records, &debts.id[i], TL_ON_WAY(DEBIT)) > 0;
    tl_mem_free(debts.id);
    return is;
}

static enum tl_online_state state_of(struct tl_debit_session *d, struct tl_originator *o,
                                     const struct tl_id *case_id, const struct tl_arranged *plan)
{
    enum tl_online_state state = TL_ONLINE_NONE;
    struct tl_debit_case debt;
    enum tl_scheme scheme;

    if (!tl_scheme_of(&scheme, plan->currency) || plan->next == plan->count ||
        plan->barrier != TL_MENU_OPEN)
        return state;
    tl_originator_load(o, d->db, scheme);
    if (tl_debit_case_load(&debt, d, case_id) && o->set && debt.c.holder == d->self)
        state = scheme != TL_SCHEME_ACH || debt.c.debt_class != TL_DEBT_CONSUMER
                    ? TL_ONLINE_BY_STAFF
                : is_debit_under_way(d, case_id) ? TL_ONLINE_UNDER_WAY
                                                 : TL_ONLINE_OPEN;
    tl_debit_case_free(&debt);
    return state;
}

enum tl_status tl_online_terms(struct tl_workspace *ws, const struct tl_autopay_request *request,
                               const char *signer, struct tl_online_terms *out, struct tl_why *why)
{
    struct tl_arranged *plan = tl_mem_new(1, sizeof *plan);
    struct tl_json *shares = NULL;
    struct tl_debit_session d;
    struct tl_originator o;

    *out = (struct tl_online_terms){.state = TL_ONLINE_NONE};
    tl_debiting_open(&d, ws, why);
    if (d.status == TL_OK)
        d.status = tl_arranged_whole_of(ws, &request->case_id, plan, &shares, why);
    tl_debiting_book(&d);
    if (d.status == TL_OK)
        out->state = state_of(&d, &o, &request->case_id, plan);
    if (out->state == TL_ONLINE_OPEN &&
        ((request->alone && tl_json_count(shares) > 1) || signer[0] == '\0'))
        out->state = TL_ONLINE_BY_STAFF;
    if (out->state == TL_ONLINE_OPEN) {
        /* Today's file may have left, so the prenote goes with that of the next banking day. */
        const int32_t prenote_on =
            tl_scheme_days_after(o.scheme, d.today, 1u + tl_originator_number(o.lead_days));
        const struct schedule s = schedule_from(out, plan, tl_debit_checked_on(&o, prenote_on));

        if (s.debits > 0)
            set_text(out, &s, request, signer, d.today);
        else
            out->state = TL_ONLINE_TOO_SOON;
    }
    tl_json_free(shares);
    tl_mem_free(plan);
    (void)tl_debiting_ok(&d);
    return d.status;
}

/* ---- authorizing ---- */

/* A debit card's number looks much like an account's, and people type the wrong one. */
const char *tl_online_account_fault(const struct tl_online_account *account)
{
    struct tl_debit_account plain;
    const char *fault = NULL;

    if (!tl_scheme_number(plain.routing, sizeof plain.routing, tl_bytes_str(account->routing)) ||
        !tl_routing_ok(plain.routing))
        fault = "routing";
    else if (!tl_scheme_number(plain.number, sizeof plain.number, tl_bytes_str(account->number)) ||
             !tl_ach_account_ok(plain.number) || strcmp(plain.number, plain.routing) == 0 ||
             tl_card_number_is_in(plain.number))
        fault = "number";
    tl_wipe(&plain, sizeof plain);
    return fault;
}

enum tl_status tl_online_authorize(struct tl_workspace *ws,
                                   const struct tl_autopay_request *request,
                                   const struct tl_online_account *account,
                                   struct tl_online_terms *terms, struct tl_sink *sink,
                                   struct tl_why *why)
{
    enum tl_status status = tl_online_terms(ws, request, account->signer, terms, why);
    char routing[12] = "";

    if (status != TL_OK)
        return status;
    if (terms->state != TL_ONLINE_OPEN || tl_online_account_fault(account) != NULL ||
        !tl_scheme_number(routing, sizeof routing, tl_bytes_str(account->routing)))
        return tl_why_set(why, TL_ERR_REFUSED, "that cannot be authorized online");
    if (request->agreed == NULL || strcmp(terms->digest, request->agreed) != 0)
        return tl_why_field(why, TL_ERR_STALE, "agreed",
                            "the terms have changed since they were shown");
    status = tl_agreement_may(ws, &request->case_id, why);
    if (status != TL_OK)
        return status;
    TL_TEXT(ref, TL_ONLINE_PREFIX "%.48s", account->key);
    TL_TEXT(typed, "%s %s", routing, account->number);

    return tl_debit_authorize(
        ws,
        &(struct tl_debit_authorize_request){
            .target = {.name = TL_ID_TEXT(&request->case_id), .ref = ref, .not_personal = true},
            .first_on = {.given = true, .days = terms->first_on},
            .account = typed,
            .savings = account->savings,
            .holder = account->signer,
            .type = "web"},
        sink, why);
}
