/* Joins debts with equal marks, by a forest whose roots are the first ones. */
#include "same_person.h"

#include <stdlib.h>
#include <string.h>

static int by_mark(const void *a, const void *b)
{
    const struct tl_mark_of *x = a;
    const struct tl_mark_of *y = b;
    int order = memcmp(x->mark.b, y->mark.b, TL_HASH_BYTES);

    return order != 0 ? order : x->debt < y->debt ? -1 : x->debt > y->debt;
}

static size_t root_of(size_t *first, size_t i)
{
    while (first[i] != i)
        i = first[i] = first[first[i]];
    return i;
}

void tl_same_person(size_t *first, size_t count, struct tl_mark_of *marks, size_t marks_count)
{
    for (size_t i = 0; i < count; i++)
        first[i] = i;
    if (marks_count > 1)
        qsort(marks, marks_count, sizeof *marks, by_mark);
    for (size_t i = 1; i < marks_count; i++) {
        size_t a = root_of(first, marks[i - 1u].debt);
        size_t b = root_of(first, marks[i].debt);

        if (tl_hash_eq(&marks[i].mark, &marks[i - 1u].mark))
            first[a < b ? b : a] = a < b ? a : b;
    }
    for (size_t i = 0; i < count; i++)
        first[i] = root_of(first, i);
}
