/* Joins a tradeline's case with the facts in the vault and the side file, and judges the result. */
#include "private.h"

#include "base/today.h"
#include "client/names.h"
#include "facts/facts.h"
#include "show/outlook.h"
#include "workspace/inside.h"

/* The side file may give these, and metro2_people.c says which field is missing. */
#define OF_PEOPLE (1u << TL_BLOCKER_IDENTITY)

/* ---- reading ---- */

/* Imports store a member's id where a file names no creditor. */
static struct tl_stated_facts stated_in(struct tl_workspace *ws, const struct tl_personal *data,
                                        int32_t today)
{
    struct tl_stated_facts stated;
    uint32_t party;

    if (data == NULL)
        return tl_stated_facts_none();
    stated = tl_stated_facts_of(data->fields, today);
    if (tl_party_find(tl_names(ws->client), tl_metro2_standard_creditor(data), &party))
        stated.has_creditor = false;
    return stated;
}

static void take_birth(struct tl_stated_facts *stated, enum tl_metro2_field field,
                       struct tl_bytes text, int32_t today)
{
    if (strcmp(tl_metro2_place(field)->name, "DateBirth") == 0)
        tl_stated_facts_take(stated, tl_bytes_str("born"), text, today);
}

/* Any birth date that goes into the record counts, whatever the profile calls its field. */
static void take_births(struct tl_stated_facts *stated, const struct tl_metro2_export *export,
                        const struct tl_id *id, const struct tl_personal *data)
{
    const struct tl_metro2_profile_file *profile = export->profile;
    const int32_t today = export->point.closed_on + 1;
    struct tl_list fields = data != NULL ? data->fields : (struct tl_list){.count = 0};
    struct tl_personal_field field;
    size_t count;
    const struct tl_metro2_side_row *row = tl_metro2_side_find(export->side, id, &count);

    for (size_t i = 0; i < count; i++)
        for (size_t k = row[i].first; k < row[i].first + row[i].pairs; k++)
            take_birth(stated, export->side->pair[k].field, export->side->pair[k].text, today);
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        for (size_t i = 0; i < profile->wanteds; i++)
            if (tl_bytes_eq(field.name, profile->wanted[i].name))
                take_birth(stated, profile->wanted[i].field, field.value, today);
}

/* A profile of the furnisher's own may name the creditor itself. */
static bool needs_creditor(const struct tl_metro2_export *export, const struct tl_case *c,
                           const struct tl_personal *data)
{
    struct tl_party_name owner;

    return data != NULL && export->profile->standard &&
           tl_metro2_is_collector(export->profile->account.account_type.ptr) &&
           !tl_metro2_side_gives(export->side,
                                 tl_metro2_side_row(export->side, &c->id, TL_METRO2_K1),
                                 TL_METRO2_K1_ORIGINAL_CREDITOR_NAME) &&
           tl_party_name(tl_names(export->ws->client), c->owner, &owner) &&
           (owner.roles & TL_ROLE_DEBT_BUYER) != 0;
}

/* ---- judging ---- */

static bool reads_facts(uint8_t rule, uint8_t why, enum tl_debt_kind kind)
{
    /* `report: all` overrides a missing row, but not for a medical debt. */
    if (rule == TL_LAW_FC_15 || rule == TL_LAW_FC_17)
        return kind == TL_DEBT_KIND_MEDICAL || kind == TL_DEBT_KIND_HOSPITAL;
    return why == TL_BROKEN && (rule == TL_LAW_FC_10 || rule == TL_LAW_DF_02);
}

/* `c` is the known case, or the same in another state, of which only a ban counts. */
static void judge(struct tl_metro2_known *known, const struct tl_metro2_export *export,
                  const struct tl_case *c)
{
    const struct tl_outlook_case law = tl_outlook_of(export->outlook, c);
    struct tl_judgment judgment;

    if (law.policy == NULL)
        return;
    tl_law_judge(&judgment, law.policy, c, law.facets,
                 &(struct tl_act){.kind = TL_ACT_FURNISH,
                                  .member = export->member,
                                  .roles = TL_ROLE_ALL,
                                  .on = export->point.closed_on + 1,
                                  .plan = {.act = TL_ACT_FURNISH},
                                  .planned = true,
                                  .licensed = true});
    /* From the last, because a state's ban says more than the bureaus' practice. */
    for (uint32_t i = judgment.count; i-- > 0;) {
        const struct tl_law_rule *rule = tl_law_rule((enum tl_law)judgment.broken[i].rule);
        const bool bans =
            judgment.broken[i].rule == TL_LAW_FC_17 && judgment.broken[i].why == TL_BROKEN;

        if ((c == &known->c || bans) &&
            reads_facts(judgment.broken[i].rule, judgment.broken[i].why, known->kind))
            tl_metro2_verdict_add(&known->verdict, tl_bytes_str(rule->id),
                                  (enum tl_broken)judgment.broken[i].why, tl_bytes_str(rule->says));
    }
}

/* The ledger learns of a move only when staff record it, but a list brings the new address. */
static void judge_at_address(struct tl_metro2_known *known, const struct tl_metro2_export *export,
                             const char *state)
{
    struct tl_case moved = known->c;

    if (state == NULL || !tl_law_lies_in(moved.jurisdiction, "US"))
        return;
    TL_TEXT(area, "US-%s", state);
    moved.jurisdiction = tl_bytes_str(area);
    if (!tl_law_lies_in(known->c.jurisdiction, area))
        judge(known, export, &moved);
}

void tl_metro2_know(struct tl_metro2_known *out, const struct tl_metro2_export *export,
                    const struct tl_case *c, const struct tl_personal *data)
{
    const int32_t today = export->point.closed_on + 1;
    struct tl_stated_facts stated = stated_in(export->ws, data, today);
    struct tl_debt_facts facts;
    uint32_t blocks;

    take_births(&stated, export, &c->id, data);
    facts = tl_known_facts_of(c, &stated, today);
    blocks = tl_facts_block(&facts, TL_FACTS_REPORT, needs_creditor(export, c, data)) & ~OF_PEOPLE;
    *out = (struct tl_metro2_known){.c = tl_case_with_facts(c, &facts),
                                    .kind = facts.kind,
                                    .missed_on = facts.missed_on,
                                    .unknown = blocks & ~TL_BLOCKERS_FORBID};
    /* The vault does not say since when it has the date, so no due date of the ledger replaces it.
     */
    if (out->c.stated_delinquent_on != c->stated_delinquent_on)
        out->c.stated_delinquent_since = today;
    /* The case's own day may be a stand-in, which can be later than the stated one. */
    out->paid_on = facts.paid_on > c->paid_on              ? facts.paid_on
                   : c->stated_paid_by != TL_GIVEN_BY_NONE ? c->stated_paid_on
                                                           : stated.paid_on;
    if ((blocks & TL_BLOCKERS_FORBID) != 0)
        out->forbidden = tl_blocker_sentence(tl_blocker_first(blocks));
    if (data == NULL)
        return;
    judge(out, export, &out->c);
    judge_at_address(out, export, tl_metro2_standard_state(data));
}

uint32_t tl_metro2_still_unknown(uint32_t unknown, struct tl_workspace *ws, const struct tl_case *c,
                                 const struct tl_personal *data)
{
    const struct tl_stated_facts stated = stated_in(ws, data, tl_today());
    const struct tl_debt_facts facts = tl_known_facts_of(c, &stated, tl_today());

    return unknown & tl_facts_block(&facts, TL_FACTS_REPORT, true);
}

void tl_metro2_purpose(char out[TL_ACCESS_PURPOSE_MAX], int32_t closed_on)
{
    const struct tl_civil month = tl_date_to_civil(closed_on);

    TL_FORMAT_INTO(out, TL_ACCESS_PURPOSE_MAX, TL_VAULT_PURPOSE_REPORTING "-%04d%02d",
                   (int)month.year, (int)month.month);
}
