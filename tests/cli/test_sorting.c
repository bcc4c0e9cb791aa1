/* Sorting and searching by fields. */
#include "tl/basics.h"

#include <setjmp.h>

#include <cmocka.h>

struct item {
    struct tl_id id;
    uint64_t leaf;
    int32_t day;
    const char *number;
};

TL_ORDER(by_day, struct item, TL_ASC(day));
TL_ORDER(in_order, struct item, TL_ASC(day), TL_DESC(leaf), TL_ASC(id), TL_ASC(number));
TL_POINTER_ORDER(by_number, struct item, TL_DESC(number));

static void the_first_key_that_differs_decides(void **state)
{
    struct item items[] = {{.day = INT32_MAX, .number = "f"},
                           {.day = 1, .id = {{1}}, .number = "c"},
                           {.day = 1, .id = {{200}}, .number = "e"},
                           {.day = 1, .id = {{200}}, .number = "d"},
                           {.day = 1, .leaf = UINT64_MAX, .id = {{255}}, .number = "b"},
                           {.day = INT32_MIN, .number = "a"}};
    const struct item *pointers[] = {&items[1], &items[5], &items[0]};

    (void)state;
    TL_SORT(items, TL_COUNT(items), in_order);
    for (size_t i = 0; i < TL_COUNT(items); i++)
        assert_int_equal(items[i].number[0], "abcdef"[i]);
    TL_SORT(pointers, TL_COUNT(pointers), by_number);
    for (size_t i = 0; i < TL_COUNT(pointers); i++)
        assert_int_equal(pointers[i]->number[0], "fba"[i]);
}

static void a_search_gives_the_first_of_equal_items(void **state)
{
    const struct item items[] = {{.day = 1}, {.day = 3}, {.day = 3}, {.day = 3}, {.day = 5}};
    struct item *none = NULL;

    (void)state;
    assert_ptr_equal(TL_FIND(items, 5, by_day, &(struct item){.day = 3}), &items[1]);
    assert_null(TL_FIND(items, 5, by_day, &(struct item){.day = 4}));
    assert_null(TL_FIND(items, 5, by_day, &(struct item){.day = 6}));
    assert_int_equal(TL_FIRST_FROM(items, 5, by_day, &(struct item){.day = 4}), 4);
    assert_int_equal(TL_FIRST_FROM(items, 5, by_day, &(struct item){.day = 6}), 5);
    TL_SORT(none, 0, by_day);
    assert_null(TL_FIND(none, 0, by_day, &items[0]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_key_that_differs_decides),
        cmocka_unit_test(a_search_gives_the_first_of_equal_items),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
