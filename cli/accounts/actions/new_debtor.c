/* Unties a moved debt, ends the former customer's facts on it, and ties it to the new customer.
 *
 * The order matters: while the debt has a customer's key, each end would reach that customer's
 * other debts too. */
#include "new_debtor.h"

#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/rules_needed.h"
#include "records/links.h"
#include "records/moves.h"
#include "vault/invoice_fields.h"

#include "tl/facets.h"

#define HOLD(NAME) (1u << TL_HOLD_##NAME)
#define REASON     tl_bytes_str("another customer")

struct new_debtor_move {
    struct tl_action_session a;
    const struct tl_new_debtor *move;
    const struct tl_case *c;
    struct tl_facets *facets;
    const struct tl_debtor *d; /* the first */
};

static void add(struct new_debtor_move *m, uint16_t type, union tl_body body)
{
    struct tl_act_step step = {.type = type};

    TL_FORMAT(step.ref, TL_MOVE_REF "%u/%zu", (unsigned)m->c->entries, m->a.steps);
    tl_act_add(&m->a, step, &body);
}

static void end_if(struct new_debtor_move *m, bool stands, enum tl_protection protection,
                   uint8_t channel)
{
    if (stands)
        add(m, TL_ENTRY_PROTECTION_ENDED,
            (union tl_body){.protection_end = {.protection = (uint8_t)protection,
                                               .reason = TL_GROUND_ERROR,
                                               .channel = channel}});
}

static void end_protections(struct new_debtor_move *m)
{
    const union tl_body person = {.person = {.reason = REASON}};
    const struct tl_debtor *d = m->d;
    uint32_t closed = d->closed;

    end_if(m, (d->holds & HOLD(DECEASED)) != 0, TL_PROTECTION_DEATH, 0);
    end_if(m, d->chapter != 0, TL_PROTECTION_BANKRUPTCY, 0);
    end_if(m, (d->holds & HOLD(CEASE)) != 0, TL_PROTECTION_CEASE, 0);
    end_if(m, (m->c->fact_holds & HOLD(FRAUD_INVESTIGATION)) != 0, TL_PROTECTION_IDENTITY_THEFT, 0);
    end_if(m, d->wrong_number, TL_PROTECTION_WRONG_NUMBER, 0);
    for (uint8_t channel = 0; channel < TL_CHANNELS; channel++) {
        if ((closed >> channel & 1u) == 0)
            continue;
        end_if(m, true, TL_PROTECTION_OPT_OUT, channel);
        closed &= ~tl_channels_refused(channel);
    }
    if ((d->holds & HOLD(ATTORNEY)) != 0)
        add(m, TL_ENTRY_ATTORNEY_ENDED, person);
    if ((d->holds & HOLD(SCRA)) != 0)
        add(m, TL_ENTRY_SCRA_ENDED, person);
    if ((m->c->fact_holds & HOLD(HARDSHIP)) != 0)
        add(m, TL_ENTRY_FORBEARANCE_ENDED, (union tl_body){.answer = {REASON}});
}

/* A hold that staff put on this invoice alone is about the invoice. */
static void release_holds(struct new_debtor_move *m)
{
    const uint32_t former = m->move->former_holds;
    const uint32_t personal = HOLD(CEASE) | HOLD(BANKRUPTCY_STAY) | HOLD(DECEASED) | HOLD(SCRA) |
                              HOLD(ATTORNEY) | HOLD(HARDSHIP) | HOLD(FRAUD_INVESTIGATION) |
                              ((former & TL_CARRIES_REPORTS) != 0 ? HOLD(MANUAL) : 0u);

    for (uint8_t hold = 0; hold < TL_HOLDS; hold++)
        if (((m->c->manual_holds & (personal | former)) >> hold & 1u) != 0)
            add(m, TL_ENTRY_HOLD_RELEASE, (union tl_body){.hold = {hold, REASON}});
}

/* Consent to email or texts is for one address already (people/consents.h), and a revocation would
 * close that channel to the new customer. */
static void end_consents(struct new_debtor_move *m)
{
    const struct tl_dealing *with = tl_dealing_of(&m->facets->debtor[0], m->a.self);
    const uint32_t given =
        (m->d->consents & ~(1u << TL_CONSENT_EMAIL | 1u << TL_CONSENT_SMS)) |
        (with->others_until_on != TL_DATE_NONE ? 1u << TL_CONSENT_THIRD_PARTY : 0u);

    for (uint8_t scope = 0; scope < TL_CONSENTS; scope++)
        if ((given >> scope & 1u) != 0)
            add(m, TL_ENTRY_CONSENT_REVOKE,
                (union tl_body){.consent = {0, scope, TL_DATE_NONE, TL_DATE_NONE}});
    if (with->hours_from_min != with->hours_to_min)
        add(m, TL_ENTRY_HOURS_CONSENT,
            (union tl_body){.hours_consent = {.until_on = TL_DATE_NONE}});
}

static void end_preferences(struct new_debtor_move *m)
{
    const struct tl_debtor *d = m->d;
    const struct tl_bytes place = tl_bytes_str(m->move->jurisdiction);

    if (d->zones.len > 0 || d->quiet_from_min != d->quiet_to_min || d->no_work ||
        d->residence.len > 0)
        add(m, TL_ENTRY_PREFERENCES_END,
            (union tl_body){.preferences_end = {0, true, true, true, true}});
    if (d->quiet_days != 0)
        add(m, TL_ENTRY_QUIET_DAYS, (union tl_body){.quiet_days = {.debtor = 0}});
    if (place.len > 0 && !tl_bytes_eq(place, m->c->jurisdiction))
        add(m, TL_ENTRY_MOVED, (union tl_body){.moved = {.jurisdiction = place}});
}

static void end_deal(struct new_debtor_move *m, uint16_t type, const char *reason)
{
    add(m, type, (union tl_body){.answer = {tl_bytes_str(reason)}});
}

/* An agency must start anew, with a validation notice to the new customer. */
static void end_agreements(struct new_debtor_move *m)
{
    const struct tl_case *c = m->c;

    if (m->a.status == TL_OK && (c->deal != TL_DEAL_NONE || c->promise_on != TL_DATE_NONE))
        m->a.status = tl_rules_need(m->a.ws->client, TL_RULES_OFFICE, m->a.why);
    if (m->facets->f.autopay)
        end_deal(m, TL_ENTRY_AUTOPAY_REVOKE, "another customer");
    if (c->deal == TL_DEAL_PLAN)
        end_deal(m, TL_ENTRY_PLAN_END, "another customer");
    else if (c->deal == TL_DEAL_SETTLEMENT)
        end_deal(m, TL_ENTRY_PLAN_END, "settlement_withdrawn");
    else if (c->deal != TL_DEAL_NONE)
        end_deal(m, TL_ENTRY_SETTLEMENT_WITHDRAW, "another customer");
    if (c->promise_on != TL_DATE_NONE)
        end_deal(m, TL_ENTRY_PLAN_END, "promise_withdrawn");
    if (c->placement != TL_PLACEMENT_NONE)
        end_deal(m, TL_ENTRY_PLACEMENT_RECALL, "another customer");
}

static void warn_if(const struct new_debtor_move *m, bool holds, const char *what)
{
    if (holds)
        tl_warn(tl_workspace_listener(m->a.ws), NULL, "'%s' has a new customer, but %s",
                m->a.debt[0].number, what);
}

static void warn_of_rest(const struct new_debtor_move *m)
{
    TL_EMPTY_TEXT(text);

    warn_if(m, m->c->disputes.count > 0, "the former one's dispute is open; resolve it");
    warn_if(m, m->c->reporting == TL_REPORTING_FURNISHED,
            "it is on the former one's credit report; have the bureaus delete it there");
    warn_if(m, m->c->legal == TL_LEGAL_FILED || m->c->legal == TL_LEGAL_JUDGED,
            "it is in court against the former one; tell your lawyer");
    warn_if(m, tl_facets_debtors(m->facets) > 1,
            "the former one's joint debtors stay on it; void it and issue a new number");
    for (size_t i = 0; i < m->a.steps; i++) {
        const struct tl_act_step *step = &m->a.step[i];

        if (step->outcome != TL_STEP_DENIED)
            continue;
        tl_text_set(&text, "the contract denied its %s: %s", tl_type_find(step->type)->name,
                    step->reason);
        warn_if(m, true, text);
    }
}

static void record(struct new_debtor_move *m)
{
    m->c = &m->a.debt[0].c;
    tl_facets_read(m->facets, m->c->facets);
    m->d = &m->facets->debtor[0].d;
    add(m, TL_ENTRY_PERSON_MATCH, (union tl_body){.person_match = {.separate = true}});
    end_agreements(m);
    end_protections(m);
    release_holds(m);
    end_consents(m);
    end_preferences(m);
    /* With `separate`, whatever could not be ended stays on this debt alone. */
    add(m, TL_ENTRY_PERSON_MATCH,
        (union tl_body){.person_match = {.key = m->move->subject, .separate = true}});
    tl_act_send(&m->a);
    if (m->a.status == TL_OK)
        warn_of_rest(m);
}

enum tl_status tl_new_debtor_record(struct tl_workspace *ws, const struct tl_new_debtor *move,
                                    struct tl_why *why)
{
    const struct tl_target everything = {.name = NULL};
    struct new_debtor_move m = {.move = move, .facets = tl_mem_new(1, sizeof *m.facets)};
    char hex[TL_ACT_HEX];
    bool has_documents = false;
    bool changed;
    enum tl_status status;

    tl_hex(hex, tl_bytes(move->case_id.b, TL_ID_BYTES));
    tl_act_open(&m.a, ws, &everything, why);
    if (m.a.status == TL_OK && m.a.on > m.a.book->closed_on + 1)
        m.a.on = m.a.book->closed_on + 1;
    tl_act_load(&m.a, "c.case_id = ?", hex);
    if (m.a.status == TL_OK && m.a.debts > 0) {
        has_documents = tl_invoice_may_have_pdf(m.a.book, &move->case_id);
        record(&m);
    }
    tl_mem_free(m.facets);
    status = tl_act_free(&m.a);
    /* The invoice's PDF names the former customer. */
    return status == TL_OK && has_documents
               ? tl_invoice_pdf_put(ws, &move->case_id, TL_BYTES_NONE, &changed, why)
               : status;
}
