/* Gathers the reasons for or against a suit, and shows how far one has come. */
#include "private.h"

#include "collectible.h"

#include "result/emit.h"
#include "show/outlook.h"

#include "tl/law.h"
#include "tl/outlook.h"
#include "tl/suits.h"

#define LONGEST_LIMIT_DAYS (21 * 366)

/* The last day on which the state's rule surely allows a suit; none: it has no rule. */
static int32_t last_day_by_law(struct tl_outlook_case law, const struct tl_case *c, int32_t today)
{
    int32_t allowed = today;
    int32_t barred = today + LONGEST_LIMIT_DAYS;

    if (tl_law_barred(law.policy, c, law.facets, allowed) != TL_BARRED_NO ||
        tl_law_barred(law.policy, c, law.facets, barred) == TL_BARRED_NO)
        return TL_DATE_NONE;
    while (barred - allowed > 1) {
        const int32_t middle = allowed + (barred - allowed) / 2;

        if (tl_law_barred(law.policy, c, law.facets, middle) == TL_BARRED_NO)
            allowed = middle;
        else
            barred = middle;
    }
    return allowed;
}

static int32_t earliest(int32_t a, int32_t b)
{
    return a == TL_DATE_NONE || (b != TL_DATE_NONE && b < a) ? b : a;
}

static bool lacks_military_check(struct tl_outlook_case law, const struct tl_case *c, int32_t today)
{
    return tl_law_binds(TL_LAW_US_07, c, TL_ROLE_ALL) &&
           tl_law_in_force(law.policy, c, TL_LAW_US_07, today) &&
           (c->scra_checked_on == TL_DATE_NONE ||
            today - c->scra_checked_on > tl_law_number(law.policy, c, TL_LAW_US_07, 0, today));
}

/* Asks as if the checks were made, so that nobody makes them in vain. */
static bool has_gate(const struct tl_policy *policy, const struct tl_case *c, int32_t today)
{
    struct tl_case asked = *c;

    asked.sue_until_on = today + LONGEST_LIMIT_DAYS;
    asked.scra_checked_on = today;
    if (tl_policy_permit(policy, TL_ACTION_PERMIT_SUIT, &asked, today) != NULL)
        return true;
    asked.stage = TL_STAGE_CHARGED_OFF;
    return c->stage == TL_STAGE_REACTIVATED &&
           tl_policy_permit(policy, TL_ACTION_PERMIT_SUIT, &asked, today) != NULL;
}

static const char *missing_of(const struct tl_suit_standing *s, struct tl_outlook_case law,
                              const struct tl_case *c, int32_t today)
{
    if (s->barred)
        return "the debt is time-barred, so nobody may sue on it";
    if (c->suit_barred)
        return "a court dismissed the suit with prejudice";
    if (c->disputes.count > 0)
        return "answer the open dispute first";
    if (tl_policy_blocked(law.policy, c, TL_CLASS_SUE))
        return "a hold, plan or settlement forbids a suit";
    if (c->stage == TL_STAGE_REACTIVATED && c->deal == TL_DEAL_SETTLEMENT_OFFERED &&
        c->deal_due_on >= today)
        return "an offer to settle is still open; stop the campaign, and wait for its deadline";
    if (c->legal != TL_LEGAL_RELEASED && !has_gate(law.policy, c, today))
        return "the policy allows no suit at this stage or balance; usually, the demand's deadline"
               " must pass first";
    if (s->needs_military_check)
        return "check the debtor's military status first; an earlier check may be too old";
    if (c->debt_class == TL_DEBT_CONSUMER && s->residence[0] == '\0')
        return "record the state where the debtor lives first";
    return NULL;
}

static void copy_place(char out[TL_VENUE_MAX + 1u], struct tl_bytes place)
{
    TL_FORMAT_INTO(out, TL_VENUE_MAX + 1u, "%.*s", (int)place.len,
                   place.len > 0 ? (const char *)place.ptr : "");
}

static void take_law(struct tl_suit_standing *s, struct tl_casebook *book,
                     struct tl_outlook *outlook, const struct tl_case *c)
{
    const int32_t today = book->closed_on + 1;
    const struct tl_time_bar bar = tl_time_bar_of(book, outlook, c, TL_FACTS_SUIT);
    const struct tl_debt_facts facts = tl_outlook_facts(outlook, c, today);
    const struct tl_case known = tl_case_with_facts(c, &facts);
    const enum tl_blocker blocker = tl_blocker_first(tl_facts_block(&facts, TL_FACTS_SUIT, false));
    const struct tl_outlook_case law = tl_outlook_of(outlook, c);

    s->facts = law.facets->f;
    copy_place(s->residence, law.facets->debtor[0].d.residence);
    copy_place(s->signed_in, law.facets->f.signed_in);
    copy_place(s->venue, s->residence[0] != '\0'
                             ? tl_bytes_str(s->residence)
                             : tl_bytes(c->jurisdiction.ptr,
                                        c->jurisdiction.len < 5 ? c->jurisdiction.len : 5));
    if (law.policy == NULL || c->legal == TL_LEGAL_FILED || c->legal == TL_LEGAL_JUDGED)
        return;
    s->last_on = earliest(s->last_on, last_day_by_law(law, c, today));
    s->last_on = earliest(s->last_on, last_day_by_law(law, &known, today));
    s->barred = bar.barred || (s->last_on != TL_DATE_NONE && s->last_on < today);
    s->needs_military_check = lacks_military_check(law, c, today);
    s->missing = missing_of(s, law, c, today);
    /* Without a state's rule, whoever approves the suit gives the last day. */
    if (!s->barred && blocker != TL_BLOCKERS)
        s->missing = tl_blocker_sentence(blocker);
    else if (s->missing == NULL && bar.undecided < TL_BLOCKER_TIME_LIMIT &&
             s->last_on != TL_DATE_NONE)
        s->missing = tl_blocker_sentence(bar.undecided);
}

static void read_approval(struct tl_action_session *a, struct tl_suit_standing *s)
{
    TL_FEW_ROWS (row, a->book->db,
                 "SELECT body FROM leaf WHERE case_id = ? AND void = 0 AND type = 'LEGAL_RELEASE'"
                 " ORDER BY leaf DESC LIMIT 1",
                 TL_VALUES(TL_ID_TEXT(&a->debt[0].c.id))) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));

        copy_place(s->approved_in, tl_bytes_str(tl_json_get_str(body, "venue")));
        tl_json_free(body);
    }
}

void tl_suit_standing_read(struct tl_action_session *a, struct tl_suit_standing *out)
{
    const struct tl_case *c;
    struct tl_outlook *outlook;
    struct tl_party_name holder;

    *out = (struct tl_suit_standing){.last_on = TL_DATE_NONE};
    if (a->status != TL_OK)
        return;
    c = &a->debt[0].c;
    out->dates = tl_court_dates_of(a->book, c);
    out->last_on = earliest(tl_entered_time_limit(a->book, &c->id),
                            c->legal == TL_LEGAL_RELEASED ? c->sue_until_on : TL_DATE_NONE);
    out->at_agency = c->holder != c->owner && tl_party_name(a->book->names, c->holder, &holder) &&
                     (holder.roles & TL_ROLE_LAW_FIRM) == 0;
    if (c->legal == TL_LEGAL_RELEASED)
        read_approval(a, out);
    outlook = tl_outlook_with_facts(a->ws);
    take_law(out, a->book, outlook, c);
    a->status = tl_outlook_status(outlook, a->why);
    tl_outlook_free(outlook);
    if (a->status == TL_OK)
        a->status = tl_casebook_status(a->book, a->why);
}

/* ---- the result ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("suit", "suit", WORD),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("consumer", "a consumer's debt", FLAG),
    TL_COLUMN("state", "law of", TEXT),
    TL_COLUMN("venue", "to be sued in", TEXT),
    TL_COLUMN("last_day_on", "last day to sue", DATE),
    TL_COLUMN("days_left", "  days left", NUMBER),
    TL_COLUMN("military_checked_on", "military status checked", DATE),
    TL_COLUMN("residence", "lives in", TEXT),
    TL_COLUMN("notice_until_on", "legal notice runs until", DATE),
    TL_COLUMN("filed_on", "filed", DATE),
    TL_COLUMN("hearing_on", "hearing", DATE),
    TL_COLUMN("costs_minor", "costs not awarded yet", MONEY),
    TL_COLUMN("judged_on", "judgment", DATE),
    TL_COLUMN("expires_on", "  expires", DATE),
    TL_COLUMN("garnished_minor", "garnished", MONEY),
    TL_COLUMN("next_step", "next", TEXT),
    TL_COLUMN_END};
const struct tl_shape tl_suit_shape = {"suit", "A suit", {{.columns = columns}}};

static const char *next_of(const struct tl_suit_standing *s, const struct tl_case *c, int32_t today)
{
    const int32_t notice_until_on = s->facts.legal_notice_until_on;

    if (c->legal == TL_LEGAL_NONE || c->legal == TL_LEGAL_DISMISSED)
        return tl_case_ended(c) ? NULL : s->missing;
    if (c->legal == TL_LEGAL_RELEASED && !tl_case_ended(c) && !s->at_agency &&
        (notice_until_on == TL_DATE_NONE || notice_until_on >= today))
        return notice_until_on == TL_DATE_NONE ? "The legal notice goes out with the next letters."
                                               : "Wait for the legal notice's deadline.";
    if (c->legal == TL_LEGAL_RELEASED && !tl_case_ended(c) && s->needs_military_check)
        return "Check the debtor's military status again before the suit is filed.";
    return tl_court_duty_text(tl_court_duty_of(c, &s->facts, &s->dates, s->at_agency).rule);
}

static struct tl_json *row_of(const struct tl_suit_standing *s, const struct tl_case *c,
                              int32_t today)
{
    const char *next = next_of(s, c, today);
    struct tl_json *row =
        TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES))),
                  TL_STR("suit", tl_name_of(&tl_legal_names, c->legal)),
                  TL_INT("currency", c->currency), TL_INT("owed_minor", tl_case_owed(c, today - 1)),
                  TL_BOOL("consumer", c->debt_class == TL_DEBT_CONSUMER), TL_STR("venue", s->venue),
                  TL_BYTES("state", c->jurisdiction));

    if (c->legal != TL_LEGAL_FILED && c->legal != TL_LEGAL_JUDGED && s->last_on != TL_DATE_NONE) {
        tl_json_set_day(row, "last_day_on", s->last_on);
        tl_json_set_int(row, "days_left", s->last_on > today ? s->last_on - today : 0);
    }
    TL_SET(row, TL_DAY("military_checked_on", c->scra_checked_on),
           TL_FILLED("residence", s->residence),
           TL_DAY("notice_until_on", s->facts.legal_notice_until_on),
           TL_DAY("filed_on", c->filed_on), TL_DAY("hearing_on", s->dates.hearing_on),
           TL_DAY("judged_on", c->judged_on), TL_DAY("expires_on", s->dates.expires_on));
    tl_json_set_nonzero(row, "costs_minor", s->dates.costs_minor);
    tl_json_set_nonzero(row, "garnished_minor", s->facts.garnished_minor);
    tl_json_set_given(row, "next_step", next);
    return row;
}

enum tl_status tl_suit_show(struct tl_workspace *ws, const struct tl_target *target,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_suit_standing standing;
    struct tl_action_session a;

    tl_act_begin(&a, ws, target, TL_TARGET_INVOICE, why);
    tl_suit_standing_read(&a, &standing);
    if (a.status == TL_OK)
        a.status = tl_emit(
            sink, &tl_suit_shape,
            (struct tl_json *[]){row_of(&standing, &a.debt[0].c, a.book->closed_on + 1)}, why);
    return tl_act_free(&a);
}
