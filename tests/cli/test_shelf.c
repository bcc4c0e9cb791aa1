/* Items keep their content while they are put away, in memory and in the file. */
#include "base/shelf.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define ITEMS 4000u

struct item {
    uint8_t bytes[1001];
};

static struct item item_of(size_t index, uint8_t round)
{
    struct item item = {{0}};

    for (size_t i = index % 50u; i < sizeof item.bytes && index % 9u != 0; i += 1u + index % 31u)
        item.bytes[i] = (uint8_t)(index + i + round);
    return item;
}

static void changes_survive_tidying(void **state)
{
    struct tl_shelf *shelf = tl_shelf_new(sizeof(struct item), NULL, 300000);
    const struct item *first = tl_shelf_get(shelf, 1);

    (void)state;
    for (size_t i = 0; i < ITEMS; i++)
        if (i % 9u != 0)
            *(struct item *)tl_shelf_edit(shelf, i) = item_of(i, 0);
    assert_ptr_equal(tl_shelf_get(shelf, 1), first);
    tl_shelf_tidy(shelf);
    for (size_t i = 0; i < ITEMS; i += 2u) {
        *(struct item *)tl_shelf_edit(shelf, i) = item_of(i, 1);
        tl_shelf_tidy(shelf);
    }
    for (size_t i = ITEMS; i-- > 0;) {
        const struct item wanted = item_of(i, i % 2u == 0 ? 1 : 0);

        assert_memory_equal(tl_shelf_get(shelf, i), &wanted, sizeof wanted);
        if (i % 7u == 0)
            tl_shelf_tidy(shelf);
    }
    assert_int_equal(tl_stash_status(&shelf->stash, NULL), TL_OK);
    tl_shelf_free(shelf);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(changes_survive_tidying)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
