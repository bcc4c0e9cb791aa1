/* Judging an act by the rules of law. */
#include "judge.h"
#include "policy/policy.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/hash.h"

#include <string.h>

static bool tl_breaks_never(const struct law_view *v)
{
    (void)v;
    return false;
}

static bool (*const judges[TL_LAW_COUNT])(const struct law_view *v) = {
#define X(code, id, cite, says, modes, acts, who, classes, area, n0, n1, n2, n3, facts,            \
          tl_act_judge)                                                                            \
    [TL_LAW_##code] = tl_breaks_##tl_act_judge,
#include "tl/law_rules.def"
#undef X
};

static_assert(TL_LAW_COUNT <= 128, "a rule's number is a small one");

static const char *const broken_words[] = {"broken", "missing", "unreviewed"};
const struct tl_names tl_broken_names = {broken_words,
                                         sizeof broken_words / sizeof broken_words[0]};

uint32_t tl_law_holds(const struct tl_case *c, const struct tl_facets *facets, uint32_t debtor)
{
    uint32_t of_case = c->holds & ~TL_PERSONAL_HOLDS;

    TL_CHECK(debtor < TL_DEBTORS_MAX);
    return of_case | ((c->manual_holds | facets->debtor[debtor].d.holds) & TL_PERSONAL_HOLDS);
}

/* ---- judging ------------------------------------------------------------ */

/* A threat of suit needs what a suit needs. */
static uint32_t acts_of(const struct tl_act *act)
{
    uint32_t acts = 1u << act->kind;

    TL_CHECK(act->kind < TL_ACTS);
    if (act->kind == TL_ACT_CONTACT && (act->plan.marks & TL_MARK_THREATENS) != 0)
        acts |= 1u << TL_ACT_SUE;
    return acts;
}

/* 12 CFR 1026.13(d)(1): nobody asks for what a billing error disputes.  While there is none
 * a policy without a row of it lets one write. */
static uint32_t rule_acts(const struct law_view *v)
{
    uint32_t acts = tl_law_rule(v->rule)->acts;

    if (v->rule == TL_LAW_US_03 &&
        !(law_fixed(v, TL_LAW_FIX_DISPUTE) && law_held(v, TL_HOLD_DISPUTE_FCBA)))
        acts &= ~(1u << TL_ACT_CONTACT);
    /* 11 USC 362(a)(6): nor is an account debited, by an authority from before. */
    if (v->rule == TL_LAW_US_06 &&
        !(law_fixed(v, TL_LAW_FIX_PERSON) &&
          (law_held(v, TL_HOLD_BANKRUPTCY_STAY) || law_held(v, TL_HOLD_DISCHARGED))))
        acts &= ~(1u << TL_ACT_DEBIT);
    return acts;
}

static bool asked(const struct law_view *v)
{
    const struct tl_law_rule *r = tl_law_rule(v->rule);
    uint16_t modes = TL_LAW_DENY;

    if (v->act->done || v->act->planned)
        modes |= TL_LAW_FLAG;
    if (v->act->planned)
        modes |= TL_LAW_ASKED;
    return (r->modes & modes) != 0 && (rule_acts(v) & acts_of(v->act)) != 0 &&
           tl_law_binds(v->rule, v->c, v->policy->here == NULL ? v->act->roles : TL_ROLE_ALL);
}

/* Who acts is bound by the rule wherever the debt is.  Who collects its own debts needs no
 * licence to: that is for a state's row to say.  Whom it places them with is another matter. */
static bool bound_anywhere(const struct law_view *v)
{
    const uint16_t own = TL_ROLE_CREDITOR | TL_ROLE_SERVICER;

    if (v->policy->here == NULL)
        return true; /* asked already */
    if (v->rule == TL_LAW_US_11 && v->act->kind != TL_ACT_PLACE && (v->act->roles & ~own) == 0)
        return false;
    return tl_law_binds(v->rule, v->c, v->act->roles);
}

/* The worst its rows say; -1: nothing is wrong. */
static int judge_by_rows(struct law_view *v)
{
    struct tl_law_walk walk = {0};
    bool bound = bound_anywhere(v);
    bool known = !bound;
    int worst = -1;

    while (tl_law_walk_next(&walk, v->policy, v->c, v->rule)) {
        if (!bound && (walk.more == NULL || !walk.more->creditors))
            continue;
        known = true;
        if (!tl_law_walk_in_force(&walk, v->act->on))
            continue;
        v->row = walk.row;
        if (walk.row->reviewed[0] == '\0' && tl_law_walk_counts(&walk))
            v->unreviewed[v->rule / 64u] |= UINT64_C(1) << (v->rule % 64u);
        if (!tl_law_walk_counts(&walk))
            worst = worst == TL_BROKEN ? worst : TL_BROKEN_UNREVIEWED;
        else if (judges[v->rule](v))
            worst = TL_BROKEN;
    }
    v->row = NULL;
    if (!known && (tl_law_rule(v->rule)->modes & TL_LAW_CHOICE) == 0)
        return TL_BROKEN_MISSING;
    return worst;
}

static int judge_one(struct law_view *v)
{
    TL_CHECK(v->row == NULL &&
             (tl_law_rule(v->rule)->modes & (TL_LAW_DENY | TL_LAW_FLAG | TL_LAW_ASKED)) != 0);
    if ((tl_law_rule(v->rule)->modes & TL_LAW_OWN) != 0)
        return bound_anywhere(v) && judges[v->rule](v) ? TL_BROKEN : -1;
    return judge_by_rows(v);
}

/* What a consumer reported does not keep a member from saying that it was heard.  A court's stay,
 * a recorded death, a cease and an attorney have rules of their own. */
static uint32_t holds_acknowledged(const struct law_view *v)
{
    const uint32_t reported = (1u << TL_HOLD_CEASE | 1u << TL_HOLD_BANKRUPTCY_STAY |
                               1u << TL_HOLD_DECEASED | 1u << TL_HOLD_ATTORNEY) &
                              ~(v->c->fact_holds | v->d->holds);

    if (!law_acknowledges(v))
        return 0;
    return reported | 1u << TL_HOLD_FRAUD_INVESTIGATION | 1u << TL_HOLD_DISPUTE_VALIDATION |
           1u << TL_HOLD_DISPUTE_FCBA;
}

void tl_law_judge(struct tl_judgment *out, const struct tl_policy *policy, const struct tl_case *c,
                  const struct tl_facets *facets, const struct tl_act *act)
{
    uint32_t who = act->plan.debtor < tl_facets_debtors(facets) ? act->plan.debtor : 0;
    struct law_view v = {.policy = policy,
                         .c = c,
                         .facets = facets,
                         .f = &facets->f,
                         .debtor = &facets->debtor[who],
                         .d = &facets->debtor[who].d,
                         .with = tl_dealing_of(&facets->debtor[who], act->member),
                         .act = act,
                         .holds =
                             act->kind == TL_ACT_CONTACT ? tl_law_holds(c, facets, who) : c->holds};

    TL_CHECK(act->kind < TL_ACTS);
    *out = (struct tl_judgment){.allowed = true};
    v.unreviewed = out->unreviewed;
    v.holds &= ~holds_acknowledged(&v);
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++) {
        int why;

        v.rule = (enum tl_law)i;
        why = asked(&v) ? judge_one(&v) : -1;
        if (why < 0)
            continue;
        out->allowed = false;
        if (out->count == TL_JUDGMENT_MAX)
            continue;
        out->broken[out->count].rule = (uint8_t)i;
        out->broken[out->count++].why = (uint8_t)why;
    }
    TL_CHECK(out->allowed == (out->count == 0));
}

enum tl_law tl_law_condition(const struct tl_case *c, const struct tl_facets *facets,
                             const struct tl_act *act)
{
    const struct tl_body_act *plan = &act->plan;

    if (act->kind == TL_ACT_FURNISH && facets->f.closed_on != TL_DATE_NONE &&
        tl_law_binds(TL_LAW_FC_04, c, act->roles))
        return TL_LAW_FC_04;
    if (act->kind == TL_ACT_CONTACT && (plan->marks & TL_MARK_DISCLOSED) == 0 &&
        law_spoken(plan->channel) && plan->person != TL_PERSON_THIRD_PARTY &&
        tl_law_binds(TL_LAW_RF_15, c, act->roles))
        return TL_LAW_RF_15;
    return TL_LAW_COUNT;
}

/* ---- proof -------------------------------------------------------------- */

static void put_act(struct tl_hasher *hasher, const struct tl_act *act)
{
    uint8_t scratch[256];
    struct tl_buf out = tl_buf(scratch, sizeof scratch);

    tl_record_write(&tl_body_act_record, &act->plan, &out);
    TL_CHECK(!out.full);
    tl_hasher_u64(hasher, act->member);
    tl_hasher_u64(hasher, (uint64_t)(int64_t)act->on);
    tl_hasher_u64(hasher, (uint64_t)act->time_s);
    tl_hasher_put(hasher, tl_buf_bytes(&out));
}

void tl_permit_proof(struct tl_hash *out, const struct tl_permit_at *at,
                     const struct tl_id *case_id, const struct tl_act *act,
                     const struct tl_judgment *judgment)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/permit/v1");
    tl_hasher_put(&hasher, tl_bytes(at->chain_id.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, at->height);
    tl_hasher_put(&hasher, tl_bytes(at->state_root.b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes(case_id->b, TL_ID_BYTES));
    put_act(&hasher, act);
    tl_hasher_u64(&hasher, judgment->allowed);
    if (judgment->stranger)
        tl_hasher_put(&hasher, tl_bytes(TL_STRANGER_RULE, sizeof TL_STRANGER_RULE));
    for (uint32_t i = 0; i < judgment->count; i++) {
        const char *id = tl_law_rule(judgment->broken[i].rule)->id;

        tl_hasher_put(&hasher, tl_bytes((const uint8_t *)id, strlen(id) + 1));
    }
    tl_hasher_done(&hasher, out);
}
