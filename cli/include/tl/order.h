/* tl/order.h -- sorts arrays by their items' fields, and searches sorted ones.  Pure.
 *
 *     TL_ORDER(by_urgency, struct task, TL_ASC(due_on), TL_DESC(owed_minor), TL_ASC(number));
 *     ...
 *     TL_SORT(tasks, count, by_urgency);
 *
 * Items that compare equal may end in any order, so give enough keys to tell them apart. */
#ifndef TL_ORDER_H
#define TL_ORDER_H

#include "tl/bytes.h"

#include <string.h>

/* TL_ORDER defines the static function `name`, which compares two items of a type.  The first key
 * that is not 0 decides, and the later ones are not computed.  A key is TL_ASC or TL_DESC of a
 * field, or any expression of the items `a` and `b` that is negative if `a` comes first.
 * TL_POINTER_ORDER does the same for an array of pointers to that type. */
#define TL_ORDER(name, type, ...) TL_ORDER_FUNCTION(name, type, left, right, __VA_ARGS__)
#define TL_POINTER_ORDER(name, type, ...)                                                          \
    TL_ORDER_FUNCTION(name, type, *(const typeof(type) *const *)left,                              \
                      *(const typeof(type) *const *)right, __VA_ARGS__)
#define TL_ASC(field)  TL_COMPARE(a->field, b->field)
#define TL_DESC(field) TL_COMPARE(b->field, a->field)

/* clang-format off */
/* Compares two numbers, texts, ids or hashes, and is negative if the first is less.  False is less
 * than true. */
#define TL_COMPARE(x, y)                                                                           \
    _Generic((x), char *: strcmp, const char *: strcmp,                                            \
             struct tl_id: tl_ids_compare, struct tl_hash: tl_hashes_compare,                      \
             float: tl_reals_compare, double: tl_reals_compare,                                    \
             unsigned long: tl_unsigned_compare, unsigned long long: tl_unsigned_compare,          \
             default: tl_signed_compare)(x, y)
/* Compares two pointers into one array, so that items keep the order which they have there. */
#define TL_COMPARE_PLACES(x, y) (((x) > (y)) - ((x) < (y)))
/* The first of up to seven keys that is not 0.  An eighth does not compile. */
#define TL_BY_KEYS(...) TL_SEVEN_KEYS(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0, 0)
#define TL_SEVEN_KEYS(k1, k2, k3, k4, k5, k6, k7, none, ...)                                       \
    (__extension__((k1) ?: (k2) ?: (k3) ?: (k4) ?: (k5) ?: (k6) ?: (k7) ?: TL_NO_KEY_##none))
#define TL_NO_KEY_0 0
/* clang-format on */

/* The array may be NULL if it is empty.  The searches call `order` with an item and then the key,
 * which is a pointer.  TL_FIND gives the first equal item, or NULL.  TL_FIRST_FROM gives the index
 * of the first item that does not come before the key, or `count`. */
#define TL_SORT(array, count, order) tl_sort((void *)(array), count, sizeof *(array), order)
#define TL_FIND(array, count, order, ...)                                                          \
    tl_find((const void *)(array), count, sizeof *(array), order, (const void *)(__VA_ARGS__))
#define TL_FIRST_FROM(array, count, order, ...)                                                    \
    tl_first_from((const void *)(array), count, sizeof *(array), order, (const void *)(__VA_ARGS__))

typedef int tl_order_fn(const void *a, const void *b);

/* These order anything that begins with a struct tl_id, or with an array of char. */
tl_order_fn tl_id_order, tl_chars_order;
/* These order numbers, and pointers to texts. */
tl_order_fn tl_u32_order, tl_u64_order, tl_text_order;

/* ---- what the macros are made of ---- */

#define TL_ORDER_FUNCTION(name, type, first, second, ...)                                          \
    static int name(const void *left, const void *right)                                           \
    {                                                                                              \
        const typeof(type) *const a = (first);                                                     \
        const typeof(type) *const b = (second);                                                    \
                                                                                                   \
        return TL_BY_KEYS(__VA_ARGS__);                                                            \
    }                                                                                              \
    static_assert(true, "takes the semicolon")

void tl_sort(void *array, size_t count, size_t size, tl_order_fn *order);
void *tl_find(const void *array, size_t count, size_t size, tl_order_fn *order, const void *key);
size_t tl_first_from(const void *array, size_t count, size_t size, tl_order_fn *order,
                     const void *key);

static inline int tl_signed_compare(int64_t x, int64_t y)
{
    return (x > y) - (x < y);
}

static inline int tl_unsigned_compare(uint64_t x, uint64_t y)
{
    return (x > y) - (x < y);
}

static inline int tl_reals_compare(double x, double y)
{
    return (x > y) - (x < y);
}

static inline int tl_ids_compare(struct tl_id x, struct tl_id y)
{
    return memcmp(x.b, y.b, sizeof x.b);
}

static inline int tl_hashes_compare(struct tl_hash x, struct tl_hash y)
{
    return memcmp(x.b, y.b, sizeof x.b);
}

#endif
