/* Notes on leaves: who wrote an entry, and which members were a party to its case before or after.
 *
 * "Before" is before the entry, or before a day's work on the case: a recalled agency sees the
 * recall and what it led to, which is written when it is no party any more.  "After" is after them,
 * too: an agency sees the offer that made it one.  Where a case goes on to the next hand at once,
 * whoever had it before sees no more from there on. */
#include "run.h"

#include "tl/check.h"
#include "tl/genesis.h"

void tl_notes_start(struct run *r)
{
    r->first_leaf = r->next_leaf;
    r->k->notes = 0;
    for (uint32_t i = 0; i < r->k->member_count; i++)
        r->bureaus |= (r->k->member[i].roles & TL_ROLE_BUREAU) != 0 ? UINT32_C(1) << i : 0;
}

/* NULL: more leaves than a block may have, which refuses it; or a trial, which has none. */
static uint8_t *place(const struct run *r, uint64_t leaf)
{
    uint64_t at = leaf - r->first_leaf;

    return at < r->k->notes ? r->k->note + at * TL_LEAF_NOTE_BYTES : NULL;
}

void tl_notes_leaf(struct run *r, uint64_t leaf, uint8_t author)
{
    const struct tl_leaf_note note = {author, 0};

    if (leaf - r->first_leaf != r->k->notes || r->k->notes == TL_BLOCK_LEAVES_MAX)
        return;
    r->k->stood[r->k->notes++].len = 0;
    tl_note_write(place(r, leaf), &note);
}

void tl_notes_case(const struct run *r, struct work *w)
{
    w->parties = tl_case_parties(&w->c, r->bureaus);
    w->parties_from = r->next_leaf;
}

static void add_parties(const struct run *r, uint64_t leaf, uint32_t parties)
{
    uint8_t *at = place(r, leaf);

    if (at != NULL)
        tl_put_u32be(at + 1, tl_get_u32be(at + 1) | parties);
}

void tl_notes_case_leaf(struct run *r, struct work *w, uint64_t leaf)
{
    uint32_t now = tl_case_parties(&w->c, r->bureaus);
    bool handed_on = (now & ~w->parties) != 0 && (w->parties & ~now) != 0;

    w->parties = handed_on ? now : w->parties | now;
    if (leaf < w->parties_from) /* the entry that opens a case is written before it */
        w->parties_from = leaf;
    add_parties(r, leaf, w->parties);
}

void tl_notes_leaf_for(const struct run *r, uint64_t leaf, uint32_t members)
{
    add_parties(r, leaf, members);
}

void tl_notes_author(const struct run *r, struct work *w)
{
    w->parties |= tl_host_bit(r->author.member);
    add_parties(r, r->entry_leaf, w->parties);
}

void tl_notes_witness(struct run *r, uint32_t member)
{
    r->witnesses |= tl_host_bit(member);
    add_parties(r, r->entry_leaf, r->witnesses);
}

/* Who took more than was owed must learn of it, to tell the debtor and pay it back. */
void tl_notes_decision(const struct run *r, uint64_t leaf, enum tl_type type, const void *body)
{
    const struct tl_body_commission *commission = body;

    if (type == TL_DECISION_COMMISSION_DUE)
        add_parties(r, leaf, r->witnesses & tl_host_bit(commission->agency));
    else if (type == TL_DECISION_ALLOCATION || type == TL_DECISION_REFUND_DUE ||
             type == TL_DECISION_DENIED || type == TL_DECISION_DUPLICATE ||
             type == TL_DECISION_VIOLATION)
        add_parties(r, leaf, r->witnesses);
}

static struct tl_case_stood stood_now(const struct tl_case *c, int32_t on)
{
    return (struct tl_case_stood){.on = on,
                                  .stage = c->stage,
                                  .placement = c->placement,
                                  .holder = c->holder,
                                  .charged_off = c->charged_off,
                                  .due_on = c->due_on,
                                  .owed_minor = tl_case_owed(c, on),
                                  .principal_minor = c->principal_minor,
                                  .currency = c->currency};
}

void tl_notes_stood(const struct run *r, struct work *w)
{
    w->stood = stood_now(&w->c, r->clock.closed_on);
}

static bool same_stood(const struct tl_case_stood *a, const struct tl_case_stood *b)
{
    return a->stage == b->stage && a->placement == b->placement && a->holder == b->holder &&
           a->charged_off == b->charged_off && a->due_on == b->due_on &&
           a->owed_minor == b->owed_minor && a->principal_minor == b->principal_minor;
}

/* Noted with the case's newest leaf.  Many a leaf changes none of it: a letter, a call. */
static void note_stood(struct run *r, struct work *w)
{
    struct tl_case_stood now = stood_now(&w->c, w->stood.on);
    struct stood_note *note;
    struct tl_buf out;

    if (same_stood(&now, &w->stood) || w->c.last_leaf < r->first_leaf ||
        place(r, w->c.last_leaf) == NULL || r->status != TL_OK)
        return;
    w->stood = now;
    note = &r->k->stood[w->c.last_leaf - r->first_leaf];
    out = tl_buf(note->bytes, sizeof note->bytes);
    tl_record_write(&tl_case_stood_record, &now, &out);
    TL_CHECK(!out.full);
    note->len = (uint8_t)out.len;
}

void tl_notes_day(struct run *r, struct work *w, int32_t on)
{
    if (on != w->stood.on)
        note_stood(r, w);
    w->stood.on = on;
}

void tl_notes_timer(struct run *r, struct work *w, int32_t on)
{
    if (w->stood.on <= r->clock.closed_on)
        tl_notes_day(r, w, on);
}

void tl_notes_case_done(struct run *r, struct work *w)
{
    uint32_t now = tl_case_parties(&w->c, r->bureaus);

    for (uint64_t leaf = w->parties_from; leaf < r->next_leaf; leaf++) {
        const uint8_t *at = place(r, leaf);

        if (at != NULL && tl_get_u32be(at + 1) != 0) /* else it is of no case */
            add_parties(r, leaf, now);
    }
    note_stood(r, w);
    tl_notes_case(r, w);
}

struct tl_bytes tl_notes_of(void *contract)
{
    const struct tl_contract *k = contract;

    return tl_bytes(k->note, (size_t)k->notes * TL_LEAF_NOTE_BYTES);
}

struct tl_bytes tl_notes_stood_of(void *contract, uint32_t nth)
{
    const struct tl_contract *k = contract;

    TL_CHECK(nth < k->notes);
    return tl_bytes(k->stood[nth].bytes, k->stood[nth].len);
}
