/* Taking a case out of the state and putting it back. */
#include "case/case.h"
#include "run.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/hash.h"
#include "tl/law.h"
#include "tl/overlay_rewrite.h"

#include <string.h>

static void unpack_lists(struct work *w)
{
    struct tl_list list = w->c.disputes;
    struct tl_rule_use use;

    for (uint32_t i = 0; i < TL_CASE_DISPUTES_MAX; i++) {
        if (!tl_list_next(&list, &tl_open_dispute_record, &w->dispute[i]))
            break;
    }
    memset(w->use, 0, sizeof w->use);
    list = w->c.rules;
    while (tl_list_next(&list, &tl_rule_use_record, &use)) {
        TL_CHECK(use.rule < TL_RULES_MAX);
        w->use[use.rule] = use;
    }
    tl_facets_read(&w->facets, w->c.facets);
}

static enum tl_status borrow(struct work *w, struct tl_bytes record, struct tl_case *c)
{
    if (record.len > sizeof w->bytes)
        return TL_ERR_CORRUPT;
    memcpy(w->bytes, record.ptr, record.len);
    return tl_case_decode(c, tl_bytes(w->bytes, record.len));
}

bool tl_work_read(struct run *r, struct work *w, const struct tl_id *id, struct tl_case *c)
{
    struct tl_state_key key = tl_key_case(id);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_ERR_NOT_FOUND)
        return false;
    if (status == TL_OK)
        status = borrow(w, value, c);
    if (status != TL_OK)
        tl_run_fail(r, status == TL_ERR_STORE ? status : TL_ERR_CORRUPT);
    r->first_touch =
        status == TL_OK && c->last_leaf < r->envelope_leaf && tl_run_has(r, FIX_ENVELOPE_BYTES);
    r->touched_bytes += r->first_touch ? value.len : 0;
    return status == TL_OK;
}

static bool take_up(struct run *r, struct work *w)
{
    unpack_lists(w);
    w->rules = r->rules;
    w->facets.fixes = tl_law_fixes(r->rules);
    if ((w->facets.fixes & TL_LAW_FIX_CONTACT) != 0)
        tl_dealings_adopt(&w->facets, w->c.holder);
    w->c.hosts_policy = tl_run_has(r, FIX_CLIENTS_BOOKS) && tl_is_guest(w->c.owner);
    w->from_on = TL_DATE_NONE;
    w->fresh = w->provisional = w->paced = false;
    w->restart = RESTART_NONE;
    w->indexed_due = w->c.next_due;
    tl_work_enroll(r, w);
    tl_notes_case(r, w);
    tl_notes_stood(r, w);
    tl_law_here_for(r, w->c.jurisdiction);
    w->policy = tl_policy_cached(r, &w->c.policy);
    TL_INVARIANT(w->policy == NULL || tl_work_ok(w));
    return w->policy != NULL;
}

void tl_work_load(struct run *r, struct work *w, const struct tl_id *id, bool *found)
{
    r->of_policy = r->of_calendar = (struct effort){0};
    *found = tl_work_read(r, w, id, &w->c) && take_up(r, w);
}

bool tl_work_open(struct run *r, struct work *w, struct tl_bytes record)
{
    if (borrow(w, record, &w->c) == TL_OK)
        return take_up(r, w);
    tl_run_fail(r, TL_ERR_CORRUPT);
    return false;
}

bool tl_case_sold(const struct run *r, const struct work *w)
{
    return tl_run_has(r, FIX_SAME_FACTS) && w->c.sold_on != TL_DATE_NONE;
}

/* A rule of the policy never fired more often than it may, by timer. */
static bool uses_ok(const struct work *w)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (rule->times != 0 && w->use[i].fires > rule->times)
            return false;
    }
    return true;
}

bool tl_work_ok(const struct work *w)
{
    uint32_t disputed = 0;

    if (w->c.disputes.count > TL_CASE_DISPUTES_MAX || w->policy == NULL || !uses_ok(w))
        return false;
    for (uint32_t i = 0; i < w->c.disputes.count; i++)
        disputed |= 1u << w->dispute[i].hold;
    return tl_case_fault_with(&w->c, disputed) == NULL;
}

static bool use_is_empty(const struct tl_rule_use *use)
{
    return use->reviews == 0 && use->fires == 0 && !use->waits;
}

static void pack_lists(struct work *w)
{
    struct tl_buf buf = tl_buf_by(w->rules, w->lists, sizeof w->lists);
    struct tl_buf half = tl_buf_by(w->rules, w->facet, sizeof w->facet / 2);
    struct tl_buf rest = tl_buf_by(w->rules, w->facet + half.cap, sizeof w->facet / 2);
    uint32_t open = w->c.disputes.count;

    w->c.disputes = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint32_t i = 0; i < open; i++)
        tl_list_add(&w->c.disputes, &buf, &tl_open_dispute_record, &w->dispute[i]);
    w->c.rules = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint32_t i = 0; i < TL_RULES_MAX; i++) {
        w->use[i].rule = (uint8_t)i;
        if (!use_is_empty(&w->use[i]))
            tl_list_add(&w->c.rules, &buf, &tl_rule_use_record, &w->use[i]);
    }
    w->c.facets = tl_facets_write(&w->facets, &half, &rest);
    TL_CHECK(!buf.full && w->c.disputes.count == open);
}

static void index_due(struct run *r, struct work *w)
{
    static const uint8_t mark = 1;
    struct tl_state_key key;

    if (w->c.next_due == w->indexed_due)
        return;
    if (w->indexed_due != TL_DATE_NONE) {
        key = tl_key_due(w->indexed_due, &w->c.id);
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
    }
    if (w->c.next_due != TL_DATE_NONE) {
        key = tl_key_due(w->c.next_due, &w->c.id);
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_bytes(&mark, 1)));
    }
    w->indexed_due = w->c.next_due;
}

struct tl_bytes tl_work_pack(struct work *w)
{
    struct tl_buf out = tl_buf_by(w->rules, w->out, sizeof w->out);

    pack_lists(w);
    TL_CHECK(tl_case_fault(&w->c) == NULL);
    tl_record_write(&tl_case_record, &w->c, &out);
    TL_CHECK(!out.full);
    return tl_buf_bytes(&out);
}

void tl_work_put(struct run *r, struct tl_state_key key, struct tl_bytes value)
{
    const struct tl_bytes name = tl_state_key_bytes(&key);

    if (r->status == TL_OK)
        tl_run_fail(r, tl_run_has(r, FIX_ENVELOPE_BYTES) ? tl_overlay_rewrite(r->state, name, value)
                                                         : tl_overlay_put(r->state, name, value));
}

void tl_work_store(struct run *r, struct work *w, int32_t next_due)
{
    w->c.next_due = next_due;
    /* Nothing of a closed day is left: a slice never looks there again. */
    TL_CHECK(w->c.next_due == TL_DATE_NONE || w->c.next_due > r->clock.closed_on);
    index_due(r, w);
    tl_work_put(r, tl_key_case(&w->c.id), tl_work_pack(w));
    w->fresh = false;
    tl_notes_case_done(r, w);
    if (r->k->watch != NULL && r->k->watch->stored != NULL)
        r->k->watch->stored(r->k->watch->host, &w->c);
}

/* When there is no more room the oldest reference makes place: a case with
 * thousands of entries is not one anybody imports twice. */
void tl_work_add_ref(struct work *w, const uint8_t ref[TL_CASE_REF_BYTES])
{
    struct tl_bytes old = w->c.refs;
    size_t len;

    if (old.len == sizeof w->refs)
        old = tl_bytes(old.ptr + TL_CASE_REF_BYTES, old.len - TL_CASE_REF_BYTES);
    len = old.len;
    if (len != 0)
        memmove(w->refs, old.ptr, len);
    TL_CHECK(len % TL_CASE_REF_BYTES == 0 && len + TL_CASE_REF_BYTES <= sizeof w->refs);
    memcpy(w->refs + len, ref, TL_CASE_REF_BYTES);
    w->c.refs = tl_bytes(w->refs, len + TL_CASE_REF_BYTES);
}

void tl_work_drop_ref(struct work *w, uint32_t member, uint16_t type, struct tl_bytes ext_ref)
{
    const struct tl_bytes old = w->c.refs;
    uint8_t ref[TL_CASE_REF_BYTES];
    size_t len = 0;

    tl_case_ref(ref, member, type, ext_ref);
    for (size_t at = 0; at + TL_CASE_REF_BYTES <= old.len; at += TL_CASE_REF_BYTES) {
        if (memcmp(old.ptr + at, ref, TL_CASE_REF_BYTES) == 0)
            continue;
        memmove(w->refs + len, old.ptr + at, TL_CASE_REF_BYTES);
        len += TL_CASE_REF_BYTES;
    }
    w->c.refs = tl_bytes(w->refs, len);
}

void tl_rule_watched(const struct run *r, const struct tl_case *c, uint32_t rule, int32_t on)
{
    const struct tl_contract_watch *watch = r->k->watch;

    if (watch != NULL && watch->rule != NULL)
        watch->rule(watch->host, c, rule, on);
}

struct tl_facets *tl_work_facets(struct work *w)
{
    w->facets.used = true;
    return &w->facets;
}

struct tl_debtor_facts *tl_work_debtor(struct work *w, uint8_t number)
{
    TL_CHECK(number < TL_DEBTORS_MAX);
    return &tl_work_facets(w)->debtor[number < tl_facets_debtors(&w->facets) ? number : 0];
}

uint64_t tl_item_hash(struct tl_bytes name)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/item/v1", name);
    return tl_get_u64be(hash.b);
}

bool tl_author_is_collector(const struct run *r)
{
    return (r->author.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)) != 0;
}
