/* Keeps each furnisher's tradeline at each bureau, and tells both sides how a dispute stands. */
#include "lines.h"

#include "lifecycle.h"
#include "trails.h"

#include "tl/check.h"
#include "tl/law.h"
#include "tl/outlook.h"
#include "tl/tradeline.h"

static_assert(TL_LINES_MAX == TL_MEMBERS_MAX, "every member can have a tradeline");

/* ---- tradelines ---- */

static uint32_t place_of(const struct work *w, uint32_t member)
{
    uint32_t at = 0;

    while (at < w->facets.f.lines.count && w->facets.line[at].furnisher != member)
        at++;
    return at;
}

static bool stands_by_older_rules(const struct work *w, uint32_t member)
{
    return (w->c.tradelines & tl_member_bit(member)) != 0 || w->facets.f.furnisher == member;
}

bool tl_line_exists(const struct work *w, uint32_t member)
{
    return member < TL_MEMBERS_MAX &&
           (place_of(w, member) < w->facets.f.lines.count || stands_by_older_rules(w, member));
}

/* Before rules 18 every report went to every bureau.  Nothing is owed to one that has left, because
 * no entry can name it.  One that is suspended has no roles now, but may come back. */
struct tl_furnished_line tl_line_of(const struct run *r, const struct work *w, uint32_t member)
{
    const uint32_t at = place_of(w, member);
    struct tl_furnished_line line = {.furnisher = (uint8_t)member};

    if (at < w->facets.f.lines.count) {
        line = w->facets.line[at];
        line.standing &= r->bureaus | r->k->epoch.suspended;
        line.to_correct &= line.standing;
        return line;
    }
    if (tl_line_exists(w, member))
        line.got = line.standing = r->bureaus;
    if ((w->c.tradelines_closed & tl_member_bit(member)) != 0)
        line.paid = line.standing;
    return line;
}

static struct tl_furnished_line *line_to_change(const struct run *r, struct work *w, uint32_t party)
{
    const uint32_t member = tl_host_of(party);
    const struct tl_furnished_line line = tl_line_of(r, w, member);
    const uint32_t at = place_of(w, member);
    struct tl_facets *facets = tl_work_facets(w);

    TL_CHECK(member < TL_MEMBERS_MAX && at < TL_LINES_MAX);
    facets->f.lines.count += at == facets->f.lines.count;
    facets->line[at] = line;
    return &facets->line[at];
}

bool tl_line_admits(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (r->rerun || !tl_tradeline_barred(&w->c, r->author.member))
        return true;
    tl_finding(
        r, w, TL_DECISION_DENIED, e->type,
        "a dispute or identity theft deleted this item: certify it before it is reported again");
    return false;
}

bool tl_line_reported(struct run *r, struct work *w, uint32_t bureaus, bool paid)
{
    struct tl_furnished_line *line;

    if (!tl_run_has(r, FIX_BUREAU_DISPUTES))
        return !paid;
    line = line_to_change(r, w, r->author.member);
    line->got |= bureaus;
    line->standing |= bureaus;
    line->to_correct &= ~bureaus;
    line->paid = paid ? line->paid | bureaus : line->paid & ~bureaus;
    return !paid || (line->standing & ~line->paid) != 0;
}

bool tl_line_deleted(struct run *r, struct work *w, uint32_t bureaus)
{
    struct tl_furnished_line *line;

    if (!tl_run_has(r, FIX_BUREAU_DISPUTES) || !tl_line_exists(w, tl_host_of(r->author.member)))
        return false;
    line = line_to_change(r, w, r->author.member);
    line->standing &= ~bureaus;
    line->paid &= ~bureaus;
    line->to_correct &= ~bureaus;
    tl_notes_leaf_for(r, r->entry_leaf, tl_host_bit(r->author.member) | (bureaus & line->got));
    return line->standing != 0;
}

void tl_line_to_correct(const struct run *r, struct work *w, uint32_t member)
{
    struct tl_furnished_line *line;

    if (!tl_line_exists(w, member))
        return;
    line = line_to_change(r, w, member);
    line->to_correct = line->standing;
    line->paid = 0;
    w->c.tradelines_closed &= ~tl_member_bit(member);
}

bool tl_line_owes_correction(const struct work *w)
{
    const uint32_t at = place_of(w, w->facets.f.furnisher);

    return at < w->facets.f.lines.count && w->facets.line[at].to_correct != 0;
}

void tl_line_unfurnish(struct work *w)
{
    w->c.reporting = TL_REPORTING_NONE;
    tl_work_facets(w)->f.furnisher = UINT8_MAX;
    w->facets.f.stale_on = TL_DATE_NONE;
}

/* The next agency or a buyer would bring the same item back under another name, so the bar is on
 * every member.  Only one whose own tradeline stands is spared, because nobody disputed that. */
void tl_line_bar(struct work *w, uint32_t member)
{
    const uint32_t host = tl_host_of(member);

    w->c.barred |= ~w->c.tradelines | tl_member_bit(host);
    w->c.tradelines_closed &= ~tl_member_bit(host);
    if (w->facets.f.furnisher == host)
        tl_line_unfurnish(w);
}

/* ---- a bureau's dispute ---- */

bool tl_acdv_is(const struct run *r, const struct tl_open_dispute *dispute)
{
    return dispute != NULL && dispute->regime == TL_REGIME_FCRA_ACDV &&
           dispute->answerer != UINT8_MAX && tl_run_has(r, FIX_BUREAU_DISPUTES);
}

int32_t tl_acdv_due(const struct work *w, const struct tl_open_dispute *dispute)
{
    enum tl_law rule;

    return tl_law_dispute_due(w->policy, &w->c, &w->facets, dispute, &rule);
}

uint32_t tl_acdv_sides(const struct run *r, const struct tl_open_dispute *dispute)
{
    return (dispute->bureau & r->bureaus) | tl_host_bit(dispute->answerer);
}

void tl_acdv_leaf(struct run *r, const struct work *w, const struct tl_open_dispute *dispute,
                  uint64_t leaf)
{
    tl_notes_leaf_for(r, leaf, tl_acdv_sides(r, dispute));
    tl_trails_dispute(r, w, dispute->answerer, dispute->bureau, leaf);
}

static void status_decide(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                          uint8_t state, struct why why)
{
    struct tl_party_name bureau;
    struct tl_party_name furnisher;
    struct tl_body_acdv_status body = {.dispute_leaf = dispute->leaf,
                                       .furnisher = tl_party_id(r, dispute->answerer, &furnisher),
                                       .state = state,
                                       .due_on = tl_acdv_due(w, dispute)};

    if (dispute->bureau != 0)
        body.bureau = tl_party_id(r, tl_popcount32(dispute->bureau - 1u), &bureau);
    tl_why_add(&why, dispute->leaf);
    tl_acdv_leaf(r, w, dispute, tl_decide(r, w, TL_DECISION_ACDV_STATUS, &why, &body));
}

void tl_acdv_status(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                    uint8_t state)
{
    tl_acdv_leaf(r, w, dispute, r->entry_leaf);
    status_decide(r, w, dispute, state,
                  tl_why_entry(r, w->c.floor_on, "engine.acdv", "15 USC 1681s-2(b)"));
}

void tl_acdv_lapse(struct run *r, struct work *w, struct tl_open_dispute *dispute, struct why why)
{
    why.rule = "engine.acdv";
    why.citation = "15 USC 1681i(a)(5)(A)";
    dispute->lapsed = true;
    tl_holds_gather(w);
    status_decide(r, w, dispute, TL_ACDV_UNVERIFIED, why);
    tl_line_bar(w, dispute->answerer);
}
