/* Adds each record about a tradeline to its trail. */
#include "trails.h"

#include "tl/check.h"
#include "tl/delivery.h"
#include "tl/trail.h"

/* A set of bureaus here has a bit for each member, and one more for all outside the ledger. */
#define OUTSIDE        (UINT64_C(1) << TL_TRAIL_OUTSIDE)
#define STEP_BYTES_MAX 56u
#define HEAD_BYTES_MAX 16u
static_assert(TL_TRAIL_STEPS_MAX * STEP_BYTES_MAX + HEAD_BYTES_MAX <= TL_LEAF_BYTES_MAX,
              "a trail is written in the room of a leaf");

struct addition {
    struct tl_trail_step step;
    bool reported;  /* the case had a report before */
    bool continues; /* and counts as reported still */
    bool starts;    /* a trail that does not exist yet */
};

/* A report's step names its policy only if that has changed.  And one that continues the reports
 * before it rests on their permission, which the case forgets: it counts a debt as reported even if
 * the first report came too early. */
static struct tl_trail_step step_after(struct tl_list steps, const struct addition *addition)
{
    struct tl_trail_step step = addition->step;
    struct tl_trail_step earlier;
    struct tl_bytes policy = TL_BYTES_NONE;

    while (step.judged && tl_list_next(&steps, &tl_trail_step_record, &earlier)) {
        policy = earlier.policy.len != 0 ? earlier.policy : policy;
        if (earlier.judged && addition->continues)
            step.eligible_on = earlier.eligible_on;
    }
    if (tl_bytes_eq(policy, step.policy))
        step.policy = TL_BYTES_NONE;
    return step;
}

static void trail_store(struct run *r, const struct tl_state_key *key, struct tl_trail trail,
                        struct tl_trail_step step)
{
    struct tl_buf out = tl_buf_by(r->rules, r->k->leaf, sizeof r->k->leaf);
    const bool has_room = trail.steps.count < TL_TRAIL_STEPS_MAX;

    trail.steps.count += has_room;
    trail.omitted += !has_room && trail.omitted < UINT32_MAX;
    /* The list is the last field, so its new element can follow the record. */
    tl_record_write(&tl_trail_record, &trail, &out);
    if (has_room)
        tl_record_write(&tl_trail_step_record, &step, &out);
    TL_CHECK(!out.full);
    r->touched_bytes += out.len; /* the block keeps each copy, so the envelope must count it */
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(key), tl_buf_bytes(&out)));
}

static void trail_add(struct run *r, const struct work *w, struct tl_trail_pair pair,
                      const struct addition *addition)
{
    const struct tl_state_key key = tl_key_trail(&w->c.id, pair);
    struct tl_trail trail;
    const enum tl_status status = tl_trail_load(&trail, r->state, &w->c.id, pair);

    if (status == TL_ERR_NOT_FOUND)
        trail.began_late =
            addition->reported && !tl_rules_include(r->k->genesis->rules, FIX_TRAILS);
    else
        tl_run_fail(r, status);
    if (r->status == TL_OK && (status == TL_OK || addition->starts))
        trail_store(r, &key, trail, step_after(trail.steps, addition));
}

static void trails_add(struct run *r, const struct work *w, uint32_t furnisher, uint64_t bureaus,
                       const struct addition *addition)
{
    /* A rerun and a trial write no leaves that a trail could name. */
    if (!tl_run_has(r, FIX_TRAILS) || r->rerun || r->first_leaf == TL_LEAF_NONE ||
        furnisher >= r->k->member_count)
        return;
    for (uint8_t bureau = 0; bureau <= TL_TRAIL_OUTSIDE; bureau++)
        if ((bureaus >> bureau & 1u) != 0)
            trail_add(r, w, (struct tl_trail_pair){(uint8_t)furnisher, bureau}, addition);
}

struct trail_before tl_trails_begin(const struct work *w)
{
    return (struct trail_before){w->c.denials, w->c.violations, w->c.furnished_on != TL_DATE_NONE,
                                 w->c.reporting};
}

/* A report, a correction or a deletion.  One that names no bureau goes to all of them. */
static void add_report(struct run *r, const struct work *w, const struct tl_entry *e,
                       uint32_t named, const struct trail_before *before)
{
    const uint32_t violations = w->c.violations - before->violations;
    struct addition addition = {.step = {.leaf = r->entry_leaf, .eligible_on = TL_DATE_NONE},
                                .reported = before->reported,
                                .continues = before->reporting == TL_REPORTING_FURNISHED,
                                .starts = true};

    if (e->type != TL_ENTRY_FURNISH_DELETE)
        addition.step = (struct tl_trail_step){
            .leaf = r->entry_leaf,
            .judged = true,
            .violations = (uint8_t)(violations < UINT8_MAX ? violations : UINT8_MAX),
            .eligible_on = before->reporting != TL_REPORTING_NONE ? w->c.eligible_on : TL_DATE_NONE,
            .policy = tl_bytes(w->c.policy.b, TL_HASH_BYTES)};
    trails_add(r, w, tl_host_of(r->author.member), named != 0 ? named : r->bureaus | OUTSIDE,
               &addition);
}

void tl_trails_entry(struct run *r, const struct work *w, const struct tl_entry *e,
                     const union tl_body *body, const struct trail_before *before)
{
    const struct addition addition = {.step = {.leaf = r->entry_leaf, .eligible_on = TL_DATE_NONE}};
    const uint32_t author = tl_host_of(r->author.member);
    const uint64_t as_bureau = r->bureaus & tl_host_bit(author);
    const bool receipt = e->type == TL_ENTRY_BUREAU_ACK || e->type == TL_ENTRY_BUREAU_REJECT;
    const bool block = e->type == TL_ENTRY_IDTHEFT_BLOCK || e->type == TL_ENTRY_IDTHEFT_RESCIND ||
                       e->type == TL_ENTRY_TRAFFICKING_BLOCK ||
                       e->type == TL_ENTRY_TRAFFICKING_ENDED;
    uint32_t furnisher = w->facets.f.furnisher;

    if (w->c.denials != before->denials)
        return;
    if (e->type == TL_ENTRY_FURNISHED || e->type == TL_ENTRY_FURNISH_CORRECT ||
        e->type == TL_ENTRY_FURNISH_DELETE) {
        add_report(r, w, e, tl_bureaus_named(e->type, body), before);
    } else if (e->type == TL_ENTRY_TRADELINE_CERTIFIED) {
        trails_add(r, w, author, r->bureaus | OUTSIDE, &addition);
    } else if ((receipt || block) && as_bureau == 0) { /* a furnisher says what a bureau did */
        trails_add(r, w, author, OUTSIDE, &addition);
    } else if (block) {
        for (uint32_t member = 0; member < r->k->member_count; member++)
            trails_add(r, w, member, as_bureau, &addition);
    } else if (receipt && (body->bureau.furnisher.len == 0 ||
                           tl_member_find(r->k, body->bureau.furnisher, &furnisher))) {
        trails_add(r, w, furnisher, as_bureau, &addition);
    }
}

void tl_trails_dispute(struct run *r, const struct work *w, uint32_t furnisher, uint32_t bureau,
                       uint64_t leaf)
{
    const struct addition addition = {.step = {.leaf = leaf, .eligible_on = TL_DATE_NONE},
                                      .reported = w->c.furnished_on != TL_DATE_NONE,
                                      .starts = true};

    trails_add(r, w, tl_host_of(furnisher), bureau != 0 ? bureau : OUTSIDE, &addition);
}
