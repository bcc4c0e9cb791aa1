/* Decides which steps share a letter, call or email. */
#include "outgoing.h"

#include "same_person.h"

#include "base/mem.h"

#include <stdlib.h>

/* What the law wants said of one debt stands alone: others would overshadow it. */
bool tl_outgoing_is_alone(const struct tl_due *due)
{
    return due->kind == TL_DUE_NOTICE;
}

static void add_mark(struct tl_mark_of *marks, size_t *count, const struct tl_hash *mark, size_t i)
{
    static const struct tl_hash none = {{0}};

    if (!tl_hash_eq(mark, &none))
        marks[(*count)++] = (struct tl_mark_of){*mark, i};
}

/* One number may stand for whoever buys once: known names have to agree, too. */
static void mark_customer(struct tl_hash *out, const char *number, const struct tl_hash *called)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "customer");
    tl_hasher_put(&hasher, tl_bytes(called->b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes_str(number));
    tl_hasher_done(&hasher, out);
}

/* Who has a customer's number in common or, once the vault was read, something that it knows. */
void tl_outgoing_persons(struct tl_outgoing *o, bool read)
{
    struct tl_mark_of *marks = tl_mem_new(o->due.count * (TL_PERSON_KEYS + 1u) + 1u, sizeof *marks);
    size_t count = 0;

    for (size_t i = 0; i < o->due.count; i++) {
        const char *number = o->due.item[i].customer;
        struct tl_hash customer;

        if (o->step[i].out || tl_outgoing_is_alone(&o->due.item[i]))
            continue;
        if (number != NULL) {
            mark_customer(&customer, number, &o->step[i].person.called);
            add_mark(marks, &count, &customer, i);
        }
        for (uint32_t k = 0; read && k < TL_PERSON_KEYS; k++)
            add_mark(marks, &count, &o->step[i].person.key[k], i);
    }
    tl_same_person(o->first, o->due.count, marks, count);
    tl_mem_free(marks);
}

/* A demand goes before a reminder, whatever is older. */
static uint32_t rank(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND ? 0 : due->kind == TL_DUE_PREDUE_REMINDER ? 2 : 1;
}

static int by_group(const void *a, const void *b)
{
    const struct tl_outgoing_place *x = a;
    const struct tl_outgoing_place *y = b;

    if (x->group != y->group)
        return x->group < y->group ? -1 : 1;
    if (x->rank != y->rank)
        return x->rank < y->rank ? -1 : 1;
    return x->step < y->step ? -1 : x->step > y->step;
}

/* One call is about all debts of a person, in hours that suit each: what none suits waits. */
static size_t join_hours(struct tl_outgoing *o, struct tl_outgoing_place *place, size_t count)
{
    size_t kept = 0;
    size_t first = 0; /* of the person */

    for (size_t i = 0; i < count; i++) {
        if (kept == 0 || place[i].group != place[first].group)
            first = kept;
        else if (!tl_permission_join(&o->step[place[first].step].permission,
                                     &o->step[place[i].step].permission)) {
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
    size_t count = 0;
    size_t done = 0;

    tl_outgoing_persons(o, true);
    o->place = tl_mem_new(o->due.count + 1u, sizeof *o->place);
    o->row = tl_mem_new(o->due.count + 1u, sizeof *o->row);
    for (size_t i = 0; i < o->due.count; i++)
        if (!o->step[i].out)
            o->place[count++] = (struct tl_outgoing_place){o->first[i], rank(&o->due.item[i]), i};
    if (count > 1)
        qsort(o->place, count, sizeof *o->place, by_group);
    count = join_hours(o, o->place, count);
    /* The limit applies again: one customer number may have turned out to be several people. */
    while (done < count && o->rows < o->limit) {
        size_t to = person_end(o->place, done, count);

        o->row[o->rows++] = (struct tl_outgoing_row){.place = o->place + done, .count = to - done};
        done = to;
    }
    o->beyond += count - done;
}
