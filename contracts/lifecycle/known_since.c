/* Who changed what the compliance rules read, and the case without what a member could not know. */
#include "known_since.h"

#include "lifecycle.h"
#include "protections.h"

#include "tl/check.h"
#include "tl/tradeline.h"

#include <string.h>

#define CHANGES_MAX      96u
#define CHANGE_BYTES_MAX 61u
#define KEPT_DAYS        90
#define GRACE_DAYS       7
/* A ledger whose open day is further behind the clock is taking in history. */
#define LAG_DAYS_MAX 7
#define DAY_S        86400

/* ---- the fields ---- */

enum scope { OF_CASE, OF_FACET, OF_DEBTOR, OF_DEALING };
enum form {
    FORM_VALUE,
    FORM_BITS,    /* each bit changes by itself */
    FORM_HOLDS,   /* the same, and a member can say a set one again: facts, */
    FORM_MANUAL,  /* HOLD_SET, */
    FORM_CLOSED,  /* opt-outs */
    FORM_OWED,    /* the balance with interest; changes add up */
    FORM_DISPUTE, /* the leaf of one that was opened */
    FORM_ZONES,   /* their bytes, and in the next field their length */
    FORM_ZONES_LEN
};

#define AT(scope, type, name, form)                                                                \
    {                                                                                              \
        scope, form, sizeof((struct type *)NULL)->name, offsetof(struct type, name)                \
    }
/* A field's place here is in the state: append only. */
static const struct field {
    uint8_t scope;
    uint8_t form;
    uint8_t size;
    uint16_t offset;
} fields[] = {AT(OF_CASE, tl_case, principal_minor, FORM_OWED),
              AT(OF_CASE, tl_case, disputed_leaf, FORM_DISPUTE),
              AT(OF_CASE, tl_case, fact_holds, FORM_HOLDS),
              AT(OF_CASE, tl_case, manual_holds, FORM_MANUAL),
              AT(OF_CASE, tl_case, stage, FORM_VALUE),
              AT(OF_CASE, tl_case, due_on, FORM_VALUE),
              AT(OF_CASE, tl_case, paid_on, FORM_VALUE),
              AT(OF_CASE, tl_case, bankruptcy_on, FORM_VALUE),
              AT(OF_CASE, tl_case, idtheft_on, FORM_VALUE),
              AT(OF_CASE, tl_case, reporting, FORM_VALUE),
              AT(OF_CASE, tl_case, legal, FORM_VALUE),
              AT(OF_CASE, tl_case, sue_until_on, FORM_VALUE),
              AT(OF_CASE, tl_case, waived_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, closed_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, restated_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, reaffirmed, FORM_VALUE),
              AT(OF_FACET, tl_facet, postdated_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, autopay, FORM_VALUE),
              AT(OF_FACET, tl_facet, autopay_minor, FORM_VALUE),
              AT(OF_FACET, tl_facet, autopay_from_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, autopay_revoked_on, FORM_VALUE),
              AT(OF_FACET, tl_facet, bounces, FORM_VALUE),
              AT(OF_FACET, tl_facet, debits_stopped, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, holds, FORM_HOLDS),
              AT(OF_DEBTOR, tl_debtor, closed, FORM_CLOSED),
              AT(OF_DEBTOR, tl_debtor, consents, FORM_BITS),
              AT(OF_DEBTOR, tl_debtor, revoked_on, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, wrong_number, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, no_work, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, quiet_from_min, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, quiet_to_min, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, quiet_days, FORM_VALUE),
              AT(OF_DEBTOR, tl_debtor, handed_over, FORM_BITS),
              {OF_DEBTOR, FORM_ZONES, 0, 0},
              {OF_DEBTOR, FORM_ZONES_LEN, 0, 0},
              AT(OF_DEALING, tl_dealing, email_until_on, FORM_VALUE),
              AT(OF_DEALING, tl_dealing, sms_until_on, FORM_VALUE),
              AT(OF_DEALING, tl_dealing, others_until_on, FORM_VALUE),
              AT(OF_DEALING, tl_dealing, agreed, FORM_BITS),
              AT(OF_DEALING, tl_dealing, revoked, FORM_BITS),
              AT(OF_CASE, tl_case, custody_until_on, FORM_VALUE),
              AT(OF_CASE, tl_case, fraud_by, FORM_BITS)};
#define FIELDS ((uint8_t)(sizeof fields / sizeof fields[0]))

/* One value of a case: a field, for one debtor, and for one member's dealings with them. */
struct slot {
    uint8_t field;
    uint8_t debtor;
    uint32_t member;
};

static int64_t number_at(const void *base, const struct field *f)
{
    const uint8_t *at = (const uint8_t *)base + f->offset;
    uint16_t small = 0;
    int32_t middle = 0;
    int64_t large = 0;

    if (f->size == sizeof small)
        memcpy(&small, at, sizeof small);
    else if (f->size == sizeof middle)
        memcpy(&middle, at, sizeof middle);
    else if (f->size == sizeof large)
        memcpy(&large, at, sizeof large);
    else
        return *at;
    return large + middle + small;
}

static void number_put(void *base, const struct field *f, int64_t value)
{
    uint8_t *at = (uint8_t *)base + f->offset;
    const uint16_t small = (uint16_t)value;
    const int32_t middle = (int32_t)value;

    if (f->size == sizeof small)
        memcpy(at, &small, sizeof small);
    else if (f->size == sizeof middle)
        memcpy(at, &middle, sizeof middle);
    else if (f->size == sizeof value)
        memcpy(at, &value, sizeof value);
    else
        *at = (uint8_t)value;
}

static_assert(TL_BODY_ZONES_MAX * 2u == sizeof(uint64_t), "a debtor's zones are one number");

static int64_t zones_number(struct tl_bytes zones)
{
    uint8_t bytes[sizeof(uint64_t)] = {0};

    for (size_t i = 0; i < zones.len; i++)
        bytes[i] = zones.ptr[i];
    return (int64_t)tl_get_u64be(bytes);
}

static int64_t value_of(const struct tl_case *c, const struct tl_facets *facets, struct slot s)
{
    const struct field *f = &fields[s.field];
    const struct tl_debtor_facts *debtor = &facets->debtor[s.debtor];
    const void *base = &debtor->d;

    if (f->form == FORM_ZONES)
        return zones_number(debtor->d.zones);
    if (f->form == FORM_ZONES_LEN)
        return (int64_t)debtor->d.zones.len;
    if (f->scope == OF_CASE)
        base = c;
    else if (f->scope == OF_FACET)
        base = &facets->f;
    else if (f->scope == OF_DEALING)
        base = tl_dealing_of(debtor, s.member);
    return number_at(base, f);
}

static void value_put(struct known_case *k, struct slot s, int64_t value)
{
    const struct field *f = &fields[s.field];
    struct tl_debtor_facts *debtor = &k->facets.debtor[s.debtor];

    if (f->form == FORM_ZONES || f->form == FORM_ZONES_LEN) {
        const bool bytes = f->form == FORM_ZONES;

        tl_put_u64be(debtor->zones, (uint64_t)(bytes ? value : zones_number(debtor->d.zones)));
        debtor->d.zones = tl_bytes(debtor->zones, bytes ? debtor->d.zones.len : (size_t)value);
    } else if (f->scope == OF_CASE) {
        number_put(&k->c, f, value);
    } else if (f->scope == OF_FACET) {
        number_put(&k->facets.f, f, value);
    } else if (f->scope == OF_DEBTOR) {
        number_put(&debtor->d, f, value);
    } else {
        number_put(tl_dealing_with(debtor, s.member), f, value);
    }
}

/* The case's slots in a fixed order; how many. */
static uint32_t slots_of(uint32_t debtors, uint32_t owner, uint32_t holder,
                         struct slot out[KNOWN_VALUES_MAX])
{
    uint32_t count = 0;

    for (uint8_t field = 0; field < FIELDS; field++) {
        const uint8_t scope = fields[field].scope;

        for (uint8_t debtor = 0; debtor < (scope >= OF_DEBTOR ? debtors : 1u); debtor++) {
            TL_CHECK(count + (scope == OF_DEALING) < KNOWN_VALUES_MAX);
            out[count++] = (struct slot){field, debtor, owner};
            if (scope == OF_DEALING && holder != owner)
                out[count++] = (struct slot){field, debtor, holder};
        }
    }
    return count;
}

static int64_t value_now(const struct run *r, const struct work *w, struct slot s)
{
    return fields[s.field].form == FORM_OWED ? tl_case_owed(&w->c, r->clock.closed_on)
                                             : value_of(&w->c, &w->facets, s);
}

/* ---- the record ---- */

/* Of a field of bits, `before` and `after` have just the one that changed. */
#define KNOWN_CHANGE_FIELDS(FIELD, T)                                                              \
    FIELD(T, U8, field, FIELDS - 1u, NULL)                                                         \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, U32, member, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, U32, by, TL_PARTY_LAST, NULL)                                                         \
    FIELD(T, U32, knew, UINT32_MAX, NULL) /* bit per member that recorded the same */              \
    FIELD(T, I32, on, 0, NULL)            /* the day it reached the ledger */                      \
    FIELD(T, I64, at_s, 0, NULL)          /* and the moment; 0: not known */                       \
    FIELD(T, BOOL, backdated, 0, NULL)                                                             \
    FIELD(T, I64, before, 0, NULL)                                                                 \
    FIELD(T, I64, after, 0, NULL)                                                                  \
    FIELD(T, I32, learned_on, 0, NULL, 18, TL_DATE_NONE) /* as in struct known_before */
#define KNOWN_CHANGES_FIELDS(FIELD, T) FIELD(T, LIST, changes, CHANGES_MAX, &tl_known_change_record)
TL_DECLARE_RECORD(tl_known_change, KNOWN_CHANGE_FIELDS)
TL_DECLARE_RECORD(tl_known_changes, KNOWN_CHANGES_FIELDS)
TL_DEFINE_RECORD(tl_known_change, KNOWN_CHANGE_FIELDS)
TL_DEFINE_RECORD(tl_known_changes, KNOWN_CHANGES_FIELDS)

/* Oldest first. */
struct changes {
    struct tl_known_change at[CHANGES_MAX];
    uint32_t count;
    bool loaded;
    bool dirty;
};

static struct tl_state_key key_of(const struct work *w)
{
    struct tl_state_key key = {{TL_STATE_KNOWN}, 1 + TL_ID_BYTES};

    memcpy(key.b + 1, w->c.id.b, TL_ID_BYTES);
    return key;
}

static void changes_load(struct run *r, const struct work *w, struct changes *all)
{
    const struct tl_state_key key = key_of(w);
    struct tl_known_changes list = {{TL_BYTES_NONE, 0}};
    struct tl_known_change one;
    struct tl_bytes value;
    enum tl_status status;

    if (all->loaded)
        return;
    all->loaded = true;
    status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);
    if (status == TL_OK && tl_record_decode(&tl_known_changes_record, &list, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    while (status == TL_OK && tl_list_next(&list.changes, &tl_known_change_record, &one)) {
        if (one.on > r->clock.closed_on - KEPT_DAYS)
            all->at[all->count++] = one;
    }
}

static void changes_store(struct run *r, const struct work *w, const struct changes *all)
{
    const struct tl_state_key key = key_of(w);
    uint8_t memory[2][CHANGES_MAX * CHANGE_BYTES_MAX + 8u];
    struct tl_buf room = tl_buf_by(r->rules, memory[0], sizeof memory[0]);
    struct tl_buf out = tl_buf_by(r->rules, memory[1], sizeof memory[1]);
    struct tl_known_changes list = {{TL_BYTES_NONE, 0}};

    for (uint32_t i = 0; i < all->count; i++)
        tl_list_add(&list.changes, &room, &tl_known_change_record, &all->at[i]);
    tl_record_write(&tl_known_changes_record, &list, &out);
    TL_CHECK(!room.full && !out.full);
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

/* A full list loses a member's routine changes before its first word of a protection. */
static uint32_t least_missed(const struct changes *all)
{
    for (uint32_t i = 0; i < all->count; i++) {
        const struct tl_known_change *one = &all->at[i];

        for (uint32_t k = 0; k < i; k++) {
            const struct tl_known_change *first = &all->at[k];

            if (first->field == one->field && first->by == one->by && first->on == one->on)
                return i;
        }
    }
    return 0;
}

static void change_add(struct changes *all, const struct tl_known_change *one)
{
    if (all->count == CHANGES_MAX) {
        const uint32_t at = least_missed(all);

        all->count--;
        memmove(&all->at[at], &all->at[at + 1u], (all->count - at) * sizeof *one);
    }
    all->at[all->count++] = *one;
    all->dirty = true;
}

/* ---- an entry ---- */

static bool is_bits(uint8_t form)
{
    return form >= FORM_BITS && form <= FORM_CLOSED;
}

/* The block's time; 0 while the ledger takes in history, when it says nothing of that day. */
static int64_t recorded_s(const struct run *r)
{
    const int64_t now_s = r->block != NULL ? (int64_t)(r->block->time_ms / 1000u) : 0;

    return now_s / DAY_S <= r->clock.closed_on + 1 + LAG_DAYS_MAX ? now_s : 0;
}

/* The open day; or, where the calendar lags, the day that has begun everywhere. */
static int32_t recorded_on(const struct run *r)
{
    const int64_t now_s = recorded_s(r);

    return now_s == 0 ? r->clock.closed_on + 1
                      : later(r->clock.closed_on + 1, (int32_t)((now_s - DAY_S / 2) / DAY_S));
}

int32_t tl_grace_on(const struct run *r)
{
    return sooner(recorded_on(r) + GRACE_DAYS, TL_DATE_MAX);
}

int32_t tl_recorded_late_on(const struct run *r, int32_t dated_on)
{
    return recorded_on(r) - GRACE_DAYS > dated_on ? recorded_on(r) : TL_DATE_NONE;
}

static bool is_tracked(const struct run *r)
{
    return tl_run_has(r, FIX_KNOWN_SINCE) && !r->rerun;
}

static bool protects(const struct tl_entry *e, const union tl_body *b)
{
    return tl_guard_asked(e, b) != GUARD_NONE || e->type == TL_ENTRY_DISPUTE_OPENED ||
           e->type == TL_ENTRY_BILLING_ERROR || e->type == TL_ENTRY_CONSENT_REVOKE ||
           e->type == TL_ENTRY_PREFERENCES || e->type == TL_ENTRY_QUIET_DAYS;
}

void tl_known_begin(const struct run *r, const struct work *w, const struct tl_entry *e,
                    const union tl_body *b, struct known_before *before)
{
    struct slot slot[KNOWN_VALUES_MAX];
    uint32_t count;

    before->denials = w->c.denials;
    /* A date in the future would excuse what the member does in the meantime. */
    before->learned_on = tl_run_has(r, FIX_OWN_NEWS) && protects(e, b)
                             ? sooner(e->value_date, recorded_on(r))
                             : TL_DATE_NONE;
    before->watched =
        is_tracked(r) && (r->author.member != w->c.owner || w->c.holder != w->c.owner ||
                          before->learned_on != TL_DATE_NONE);
    if (!before->watched)
        return;
    before->holder = w->c.holder;
    before->debtors = tl_facets_debtors(&w->facets);
    count = slots_of(before->debtors, w->c.owner, before->holder, slot);
    for (uint32_t i = 0; i < count; i++)
        before->value[i] = value_now(r, w, slot[i]);
}

static void slot_changed(struct changes *all, struct tl_known_change one)
{
    const int64_t before = one.before;
    const int64_t after = one.after;

    if (!is_bits(fields[one.field].form)) {
        change_add(all, &one);
        return;
    }
    for (int64_t bit = 1; bit <= (before ^ after); bit *= 2) {
        one.before = before & bit;
        one.after = after & bit;
        if (one.before != one.after)
            change_add(all, &one);
    }
}

/* Whether the change gave that protection to that debtor. */
static bool gave(const struct tl_known_change *one, uint8_t guard, uint8_t debtor)
{
    const struct field *f = &fields[one->field];
    const bool same_debtor = f->scope != OF_DEBTOR || one->debtor == debtor;
    const uint32_t from = f->form == FORM_HOLDS    ? GUARD_FACT
                          : f->form == FORM_MANUAL ? GUARD_MANUAL
                                                   : GUARD_OPT_OUT;

    return f->form > FORM_BITS && f->form <= FORM_CLOSED && same_debtor &&
           guards_have((uint64_t)one->after << from, guard);
}

/* A member that records the same protection, of a day by then, knew of it without the other. */
static void own_word(struct run *r, const struct work *w, const struct tl_entry *e,
                     const union tl_body *b, struct changes *all)
{
    const uint32_t author = tl_member_bit(r->author.member);
    const uint8_t guard = tl_guard_asked(e, b);

    if (guard == GUARD_NONE)
        return;
    changes_load(r, w, all);
    for (uint32_t i = 0; i < all->count; i++) {
        struct tl_known_change *one = &all->at[i];

        if (e->value_date >= one->on || !gave(one, guard, tl_entry_debtor(w, e, b)))
            continue;
        if (one->by == r->author.member && one->learned_on != TL_DATE_NONE) {
            one->learned_on = sooner(one->learned_on, e->value_date);
            all->dirty = true;
        }
        all->dirty = all->dirty || (one->knew & author) == 0;
        one->knew |= author;
    }
}

static bool moves_loss(uint8_t field, int64_t before)
{
    const struct field *f = &fields[field];

    return f->scope == OF_CASE && ((f->form == FORM_OWED && before == 0) ||
                                   f->offset == offsetof(struct tl_case, due_on) ||
                                   f->offset == offsetof(struct tl_case, bankruptcy_on) ||
                                   f->offset == offsetof(struct tl_case, idtheft_on));
}

/* Charge-offs are the owner's duty. */
static void loss_put_off(const struct run *r, struct work *w)
{
    static const enum tl_law terms[] = {TL_LAW_US_01, TL_LAW_US_14, TL_LAW_US_18};

    for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++) {
        const int32_t due_on = tl_law_due(terms[i], w->policy, &w->c, &w->facets);

        if (due_on != TL_DATE_NONE && due_on < tl_grace_on(r))
            tl_work_facets(w)->f.loss_grace_on = tl_grace_on(r);
    }
}

static void changes_note(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct known_before *before, struct changes *all)
{
    struct slot slot[KNOWN_VALUES_MAX];
    const uint32_t count = slots_of(before->debtors, w->c.owner, before->holder, slot);
    struct tl_known_change one = {.by = r->author.member,
                                  .knew = tl_member_bit(r->author.member),
                                  .on = recorded_on(r),
                                  .at_s = recorded_s(r),
                                  .backdated = e->value_date < recorded_on(r),
                                  .learned_on = before->learned_on};
    bool loss = false;

    for (uint32_t i = 0; i < count; i++) {
        one.before = before->value[i];
        one.after = value_now(r, w, slot[i]);
        if (one.before == one.after)
            continue;
        one.field = slot[i].field;
        one.debtor = slot[i].debtor;
        one.member = slot[i].member;
        changes_load(r, w, all);
        slot_changed(all, one);
        loss = loss || moves_loss(one.field, one.before);
    }
    if (loss && r->author.member != w->c.owner)
        loss_put_off(r, w);
}

void tl_known_end(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct known_before *before)
{
    struct changes all;

    if (!is_tracked(r))
        return;
    all.count = 0;
    all.loaded = all.dirty = false;
    own_word(r, w, e, b, &all);
    if (before->watched)
        changes_note(r, w, e, before, &all);
    if (e->type == TL_ENTRY_OVERRULE && w->c.denials == before->denials)
        loss_put_off(r, w); /* no deadline ran while the undone entry stood */
    if (all.dirty)
        changes_store(r, w, &all);
}

/* ---- an act ---- */

/* A member knows a protection from the day that it states.  If it records one on that very day, an
 * act with an earlier time came first. */
static bool learned_after(const struct tl_known_change *one, const struct tl_act *act)
{
    if (one->learned_on == TL_DATE_NONE)
        return false;
    return act->on < one->learned_on || (one->learned_on == one->on && act->on <= one->on + 1 &&
                                         act->time_s != 0 && act->time_s < one->at_s);
}

/* Within a day the clock decides.  Without one, only a backdated fact counts as later. */
static bool came_after(const struct tl_known_change *one, const struct tl_act *act)
{
    if (one->by == act->member)
        return learned_after(one, act);
    if ((one->knew & tl_member_bit(act->member)) != 0 || act->on > one->on + 1)
        return false;
    if (act->on < one->on)
        return true;
    if (act->time_s != 0 && one->at_s != 0)
        return act->time_s < one->at_s;
    return act->on == one->on && one->backdated;
}

static void take_back(struct known_case *k, const struct tl_known_change *one)
{
    const struct slot s = {one->field, one->debtor, one->member};
    const uint8_t form = fields[one->field].form;
    const int64_t now = value_of(&k->c, &k->facets, s);

    if (form == FORM_OWED) /* the rules read only the sum */
        value_put(k, s, now + one->before - one->after);
    else if (is_bits(form))
        value_put(k, s, (now & ~one->after) | one->before);
    else if (now == one->after)
        value_put(k, s, one->before);
}

static bool was_unknown(const struct changes *all, const struct tl_act *act, uint64_t leaf)
{
    for (uint32_t i = 0; i < all->count; i++) {
        const struct tl_known_change *one = &all->at[i];

        if (fields[one->field].form == FORM_DISPUTE && (uint64_t)one->after == leaf)
            return came_after(one, act);
    }
    return false;
}

static void disputes_keep(const struct work *w, const struct changes *all, const struct tl_act *act,
                          struct known_case *k)
{
    struct tl_buf room = tl_buf_by(w->rules, k->disputes, sizeof k->disputes);

    k->c.disputes = (struct tl_list){TL_BYTES_NONE, 0};
    k->c.holds = k->c.manual_holds | k->c.fact_holds | tl_tradeline_fraud_hold(&k->c);
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (was_unknown(all, act, w->dispute[i].leaf))
            continue;
        k->c.holds |= 1u << w->dispute[i].hold;
        tl_list_add(&k->c.disputes, &room, &tl_open_dispute_record, &w->dispute[i]);
    }
    TL_CHECK(!room.full);
}

bool tl_case_as_known(struct run *r, const struct work *w, const struct tl_act *act,
                      struct known_case *out)
{
    struct changes all;
    bool any = false;

    if (!is_tracked(r))
        return false;
    all.count = 0;
    all.loaded = false;
    changes_load(r, w, &all);
    for (uint32_t i = all.count; i-- > 0;) {
        if (!came_after(&all.at[i], act))
            continue;
        if (!any) {
            out->c = w->c;
            out->facets = w->facets;
        }
        any = true;
        take_back(out, &all.at[i]);
    }
    if (any)
        disputes_keep(w, &all, act, out);
    return any;
}
