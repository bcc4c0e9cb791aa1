/* Decides which steps share a letter, call or email. */
#include "outgoing.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "people/recipient.h"

/* What the law wants said of one debt stands alone: others would overshadow it. */
bool tl_outgoing_is_alone(const struct tl_due *due)
{
    return due->kind == TL_DUE_NOTICE || due->kind == TL_DUE_SETTLEMENT_OFFER ||
           due->news != TL_PLAN_NO_NEWS;
}

/* A live call may cover all debts of a consumer, because the collector verifies who answers. */
static bool is_by_person(const struct tl_outgoing *o, const struct tl_due *due)
{
    return o->request.way == TL_WAY_CALLS && !due->business;
}

/* Equal for debts with one owner, payer and address. */
static struct tl_hash envelope_of(const struct tl_outgoing *o, const struct tl_due *due,
                                  const struct tl_work_person *person)
{
    const enum tl_way way = o->request.way;
    struct tl_hash envelope = {{0}};
    struct tl_hasher hasher;

    if (is_by_person(o, due))
        return envelope;
    envelope = tl_debt_payer(due->owner, due->business, person);
    tl_hasher_domain(&hasher, "envelope");
    tl_hasher_put(&hasher, tl_bytes(envelope.b, TL_HASH_BYTES));
    if (tl_ways[way].address == TL_AT_STREET) {
        tl_outgoing_address(&envelope, person, way);
        tl_hasher_put(&hasher, tl_bytes(envelope.b, TL_HASH_BYTES));
    } else {
        tl_hasher_put(&hasher,
                      tl_bytes_str(tl_address_alias(o->records, tl_way_address(way, person)).text));
    }
    tl_hasher_done(&hasher, &envelope);
    return envelope;
}

bool tl_outgoing_may_share(const struct tl_outgoing *o, size_t step, const struct tl_due *due,
                           const struct tl_work_person *person)
{
    const struct tl_hash ours =
        envelope_of(o, tl_outgoing_due(o, step), &tl_outgoing_to(o, step)->person);
    const struct tl_hash theirs = envelope_of(o, due, person);

    return tl_hash_eq(&ours, &theirs);
}

/* Its key is the envelope, so nothing that two debts have in common joins them across envelopes. */
static struct tl_identity_evidence evidence_of(const struct tl_outgoing *o, size_t step)
{
    static const struct tl_work_person unread = {.identity.born_on = TL_DATE_NONE};
    const struct tl_due *due = tl_outgoing_due(o, step);
    const struct tl_work_person *person = o->read ? &tl_outgoing_to(o, step)->person : &unread;
    const struct tl_hash envelope = envelope_of(o, due, person);
    const uint64_t mark = tl_get_u64be(envelope.b);
    struct tl_identity_evidence e =
        tl_evidence_of(person, &(struct tl_debt_of){due->customer, due->owner, !due->business},
                       tl_bytes(envelope.b, TL_HASH_BYTES));

    /* A business is one payer under whatever job or customer number. */
    if (due->business && person->name[0] != '\0')
        return (struct tl_identity_evidence){{[TL_TRAIT_NUMBER] = e.of[TL_TRAIT_NUMBER],
                                              [TL_TRAIT_NAME] = 1,
                                              [TL_TRAIT_BUSINESS] = mark | 1u}};
    /* In a list without numbers, the name is the creditor's own key for its customer. */
    if (due->customer != NULL && e.of[TL_TRAIT_CUSTOMER] == 0)
        e.of[TL_TRAIT_CUSTOMER] = tl_fnv(mark + due->owner, tl_bytes_str(due->customer)) | 1u;
    return e;
}

void tl_outgoing_persons(struct tl_outgoing *o)
{
    struct tl_identity_evidence *evidence = tl_mem_new(o->due.count + 1u, sizeof *evidence);

    for (size_t i = 0; i < o->due.count; i++) {
        if (!o->step[i].out && !tl_outgoing_is_alone(tl_outgoing_due(o, i)))
            evidence[i] = evidence_of(o, i);
        tl_outgoing_tidy(o);
    }
    tl_people_group(o->first, evidence, o->due.count, TL_PERSON_SAME);
    tl_mem_free_wiped(evidence, o->due.count * sizeof *evidence);
}

/* A demand goes before a reminder, whatever is older. */
static uint32_t rank(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND ? 0 : due->kind == TL_DUE_PREDUE_REMINDER ? 2 : 1;
}

TL_ORDER(by_group, struct tl_outgoing_place, TL_ASC(group), TL_ASC(rank), TL_ASC(step));

static bool join_step(struct tl_outgoing *o, size_t first, size_t step)
{
    const struct tl_permission *other = &tl_outgoing_to(o, step)->permission;

    return other->zone[0] == '\0' ||
           tl_permission_join(&tl_outgoing_edit_to(o, first)->permission, other);
}

/* One call is about all debts of a person, in hours that suit each: what none suits waits. */
static size_t join_hours(struct tl_outgoing *o, struct tl_outgoing_place *place, size_t count)
{
    size_t kept = 0;
    size_t first = 0; /* of the person */

    for (size_t i = 0; i < count; i++) {
        if (kept == 0 || place[i].group != place[first].group) {
            first = kept;
            tl_outgoing_tidy(o);
        } else if (!join_step(o, place[first].step, place[i].step)) {
            tl_outgoing_skip(o, place[i].step,
                             "no calling hours in common with the consumer's other debt");
            continue;
        }
        place[kept++] = place[i];
    }
    return kept;
}

static size_t person_end(const struct tl_outgoing_place *place, size_t from, size_t count)
{
    size_t to = from + 1;

    while (to < count && place[to].group == place[from].group)
        to++;
    return to;
}

void tl_outgoing_group(struct tl_outgoing *o)
{
    struct tl_outgoing_place *place;
    size_t count = 0;
    size_t done = 0;

    tl_outgoing_persons(o);
    if (o->place == NULL) {
        o->place = tl_mem_new(o->due.count + 1u, sizeof *o->place);
        o->row = tl_mem_new(o->due.count + 1u, sizeof *o->row);
    }
    place = o->place + o->places;
    for (size_t i = 0; i < o->due.count; i++) {
        if (!o->step[i].out)
            place[count++] =
                (struct tl_outgoing_place){o->first[i], rank(tl_outgoing_due(o, i)), i};
        tl_outgoing_tidy(o);
    }
    TL_SORT(place, count, by_group);

    count = join_hours(o, place, count);
    /* The limit applies again: one customer number may have turned out to be several people. */
    for (uint64_t rows = 0; done < count && rows < o->limit; rows++) {
        size_t to = person_end(place, done, count);

        o->row[o->rows++] = (struct tl_outgoing_row){.place = place + done, .count = to - done};
        done = to;
    }
    o->places += done;
    for (; done < count; done++)
        tl_outgoing_leave(o, place[done].step);
}
