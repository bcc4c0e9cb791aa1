/* Finds the debts that a request reaches, and says how they stand. */
#include "request.h"

#include "base/mem.h"
#include "reporting/policies.h"
#include "workspace/inside.h"

#include "tl/menu.h"
#include "tl/portal_key.h"

#define PAUSE_AGAIN_DAYS 365 /* a second pause within this time needs a person */

static bool is_named(const struct tl_request_run *r, const struct tl_id *id)
{
    return memcmp(id->b, r->request->case_id.b, TL_ID_BYTES) == 0;
}

static void load_others(struct tl_request_run *r, const struct tl_debtor_visitor *who)
{
    char hex[TL_ACT_HEX];

    for (uint32_t i = 0; i < who->debts; i++) {
        tl_hex(hex, tl_bytes(who->debt[i].b, TL_ID_BYTES));
        if (!is_named(r, &who->debt[i]))
            tl_act_load(&r->a, "c.case_id = ?", hex);
    }
    for (size_t i = 0; i < r->a.debts; i++)
        if (is_named(r, &r->a.debt[i].c.id))
            r->own = i;
}

void tl_request_begin(struct tl_request_run *r, struct tl_workspace *ws,
                      const struct tl_debtor_visitor *who, struct tl_why *why)
{
    tl_hex(r->hex, tl_bytes(r->request->case_id.b, TL_ID_BYTES));
    r->target = (struct tl_target){
        .name = r->hex,
        .on = {.given = r->out != NULL, .days = r->out != NULL ? r->out->received_on : 0},
        .ref = r->name[0] != '\0' ? r->name : NULL,
        .not_personal = true};
    r->facets = tl_mem_new(1, sizeof *r->facets);
    tl_act_begin(&r->a, ws, &r->target, TL_TARGET_INVOICE, why);
    if (r->a.status != TL_OK)
        return;
    tl_facets_read(r->facets, r->a.debt[0].c.facets);
    if (r->request->debtor >= tl_facets_debtors(r->facets))
        tl_act_fail(&r->a, TL_ERR_NOT_FOUND, "debtor", "the debt has no such joint debtor");
    load_others(r, who);
    for (size_t i = 0; i < r->a.debts && r->a.status == TL_OK; i++)
        if (!tl_book_policy_known(r->a.book, &r->a.debt[i].c.policy))
            r->a.status = tl_book_policies_read(r->a.book, why);
}

enum tl_status tl_request_end(struct tl_request_run *r)
{
    tl_mem_free(r->facets);
    return tl_act_free(&r->a);
}

const struct tl_debtor_facts *tl_request_debtor(struct tl_request_run *r, size_t debt)
{
    tl_facets_read(r->facets, r->a.debt[debt].c.facets);
    return &r->facets->debtor[r->request->debtor];
}

bool tl_request_reaches(const struct tl_request_run *r, size_t debt)
{
    return debt == r->own || !tl_case_ended(&r->a.debt[debt].c);
}

static bool had_pause(const struct tl_request_run *r, const char *hex)
{
    return tl_db_number(
               r->a.book->db,
               "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'HARDSHIP' AND void = 0 AND"
               " date > ? AND coalesce(ref, '-') <> ?",
               TL_VALUES(hex, TL_DATE(r->a.on - PAUSE_AGAIN_DAYS), r->name), 0) > 0;
}

/* A pause that lets the reminders go on would not be what the debtor is told. */
static uint32_t pause_days(const struct tl_request_run *r, size_t debt)
{
    const struct tl_policy *policy = tl_book_policy(r->a.book, &r->a.debt[debt].c.policy);

    return policy != NULL && (policy->hold_masks[TL_HOLD_HARDSHIP] >> TL_CLASS_CONTACT & 1u) != 0
               ? tl_menu_pause_days(policy)
               : 0;
}

static void count_all(const struct tl_request_run *r, struct tl_request_standing *s)
{
    uint32_t files = 0;

    s->pause_days = s->consumer && !s->ended ? TL_PORTAL_HARDSHIP_DAYS : 0;
    for (size_t i = 0; i < r->a.debts; i++) {
        char hex[TL_ACT_HEX];

        files += tl_request_files(r->a.records, tl_act_hex(hex, &r->a.debt[i]));
        if (tl_request_reaches(r, i) && pause_days(r, i) < s->pause_days)
            s->pause_days = pause_days(r, i);
        if (had_pause(r, hex))
            s->pause_days = 0;
    }
    s->files_left = files < TL_REQUEST_FILES_TOTAL ? TL_REQUEST_FILES_TOTAL - files : 0;
}

struct tl_request_standing tl_request_stands(struct tl_request_run *r)
{
    const struct tl_case *c = &r->a.debt[r->own].c;
    const struct tl_debtor_facts *debtor = tl_request_debtor(r, r->own);
    const struct tl_dealing *dealing = tl_dealing_of(debtor, r->a.self);
    const bool begun = c->validation_until_on != TL_DATE_NONE;
    const int64_t accrued = tl_case_owed(c, r->a.book->closed_on) - tl_case_balance(c);
    struct tl_request_standing s = {.consumer = c->debt_class == TL_DEBT_CONSUMER,
                                    .collector = tl_act_regime(&r->a, c) == TL_REGIME_FDCPA,
                                    .ended = tl_case_ended(c),
                                    .disputed = c->disputes.count > 0,
                                    .owed_minor = tl_case_net(c) + accrued,
                                    .currency = c->currency,
                                    .paused = (c->holds >> TL_HOLD_HARDSHIP & 1u) != 0,
                                    .ceased = (debtor->d.holds >> TL_HOLD_CEASE & 1u) != 0,
                                    .from_min = debtor->d.quiet_to_min,
                                    .to_min = debtor->d.quiet_from_min,
                                    .stopped = debtor->d.closed & ~(uint32_t)dealing->agreed &
                                               TL_REQUEST_CHANNEL_BITS,
                                    .quiet_days = debtor->d.quiet_days,
                                    .not_at_work = debtor->d.no_work,
                                    .texts = dealing->sms_until_on >= r->a.on,
                                    .esign = tl_debtor_consents(debtor, TL_CONSENT_ESIGN, r->a.on)};

    s.dispute_by = s.collector ? c->validation_until_on : TL_DATE_NONE;
    s.dispute_stops = s.collector && (!begun || r->a.on <= c->validation_until_on);
    s.creditor_stops = s.dispute_stops && begun;
    count_all(r, &s);
    return s;
}

enum tl_status tl_request_standing(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                                   const struct tl_id *case_id, struct tl_request_standing *out,
                                   struct tl_why *why)
{
    const struct tl_debtor_request request = {.case_id = *case_id, .debtor = who->debtor};
    struct tl_request_run r = {.request = &request};
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_request_begin(&r, ws, who, why);
    if (r.a.status == TL_OK) {
        *out = tl_request_stands(&r);
        r.a.status = tl_db_status(records->db, why);
    }
    if (r.a.status == TL_OK)
        r.a.status = tl_casebook_status(r.a.book, why);
    return tl_request_end(&r);
}
