/* A party's own list: read whole or not at all, stated in parts that say the same, laid
 * beside another. */
#include "cases/inventory_list.h"

#include "tl/merkle.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define A "0a000000000000000000000000000001"
#define B "0b000000000000000000000000000002"
#define C "0c000000000000000000000000000003"

static struct tl_inventory_list list;
static struct tl_why why;

static enum tl_status read_text(const char *text)
{
    char path[64];
    const struct tl_inventory_file file = {.path = path, .decimals = 2};
    FILE *out;
    enum tl_status status;

    (void)snprintf(path, sizeof path, "/tmp/tally-inventory-%d", (int)getpid());
    out = fopen(path, "wb");
    assert_non_null(out);
    assert_true(fputs(text, out) >= 0);
    assert_int_equal(fclose(out), 0);
    why.text[0] = '\0';
    status = tl_inventory_list_read(&list, &file, &why);
    (void)unlink(path);
    return status;
}

static int forget(void **state)
{
    (void)state;
    tl_inventory_list_free(&list);
    return 0;
}

static void assert_item(size_t index, uint8_t first, int64_t balance, size_t line)
{
    assert_int_equal(list.item[index].row.case_id.b[0], first);
    assert_int_equal(list.item[index].row.balance_minor, balance);
    assert_int_equal(list.item[index].line, line);
}

static void reads_the_two_columns_wherever_they_stand(void **state)
{
    (void)state;
    assert_int_equal(
        read_text("balance,name,case\n12.50,\"Rossi, M.\"," B "\n\n0,x," A "\n1000,y," C "\n"),
        TL_OK);
    assert_int_equal(list.count, 3);
    assert_int_equal(list.total_minor, 101250);
    assert_item(0, 0x0a, 0, 4);
    assert_item(1, 0x0b, 1250, 2);
    assert_item(2, 0x0c, 100000, 5);
}

static void reads_what_tally_writes(void **state)
{
    (void)state;
    assert_int_equal(read_text("case,owner,owed_minor\r\n" A ",city,1250\r\n"), TL_OK);
    assert_int_equal(list.count, 1);
    assert_item(0, 0x0a, 1250, 2);
    tl_inventory_list_free(&list);
    assert_int_equal(read_text("case,balance\n"), TL_OK);
    assert_int_equal(list.count, 0);
}

static void a_list_as_an_office_keeps_it(void **state)
{
    (void)state;
    assert_int_equal(read_text("Open items 31.12.\n\nCase;Name;Balance\n" A ";Shop;1.250\n;;\n" B
                               ";Bar;89,90\nTotal;;1.339,90\n"),
                     TL_OK);
    assert_int_equal(list.count, 2);
    assert_item(0, 0x0a, 125000, 4);
    assert_int_equal(list.total_minor, 133990);
    tl_inventory_list_free(&list);
    assert_int_equal(read_text("case,balance\n" A ",\"1,5\"\ntotal,\"1,5\"\n"), TL_OK);
    assert_item(0, 0x0a, 150, 2);
    assert_int_equal(list.count, 1);
    tl_inventory_list_free(&list);
}

static void a_row_that_is_wrong_fails_the_list(void **state)
{
    static const struct {
        const char *text;
        enum tl_status status;
        const char *says;
    } wrong[] = {
        {"", TL_ERR_ENCODING, "empty"},
        {"case,amount\n" A ",1\n", TL_ERR_ENCODING, "column headings"},
        {"case,balance\n" A "\n", TL_ERR_ENCODING, "line 2 has 1 cells"},
        {"case,balance\nS117,1\n", TL_ERR_USAGE, "line 2 names no case id"},
        {"case,balance\n" A ",1.005\n", TL_ERR_ENCODING, "in line 2, which may have decimals"},
        {"case,balance\n" A ",1.0051\n", TL_ERR_RANGE, "line 2"},
        {"case,owed_minor\n" A ",1250.00\n", TL_ERR_RANGE, "line 2"},
        {"case,balance\n" A ",-1\n", TL_ERR_RANGE, "zero or more"},
        {"case,balance\n" A ",1\n" B ",\"1\n", TL_ERR_ENCODING, "line 3"},
        {"case,balance\n" A ",92233720368547758.07\n" B ",0.01\n", TL_ERR_RANGE, "line 3"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_int_equal(read_text(wrong[i].text), wrong[i].status);
        assert_non_null(strstr(why.text, wrong[i].says));
        assert_int_equal(list.count, 0);
    }
    assert_int_equal(read_text("case,balance\n" A ",1\n" B ",2\n" A ",1\n"), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "name the same case"));
}

static void long_lists_go_in_parts_under_one_sum(void **state)
{
    static uint8_t memory[TL_INVENTORY_ROWS_BYTES];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    struct tl_body_inventory body = {.currency = 978};
    struct tl_inventory_row row;
    struct tl_frontier tree;
    struct tl_hash hash;
    size_t parts[] = {TL_INVENTORY_ROWS_MAX, TL_INVENTORY_ROWS_MAX, 76};
    size_t at = 0;

    (void)state;
    for (uint32_t i = 0; i < 2u * TL_INVENTORY_ROWS_MAX + 76u; i++) {
        struct tl_inventory_item item = {.row = {.balance_minor = INT64_C(1) << 40}};

        tl_put_u32be(item.row.case_id.b, i);
        assert_int_equal(tl_inventory_list_add(&list, &item), TL_OK);
    }
    tl_inventory_list_sum(&list, &body);
    assert_int_equal(body.cases, list.count);
    assert_int_equal(body.total_minor, (int64_t)list.count << 40);
    tl_frontier_init(&tree);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        assert_int_equal(tl_inventory_list_rows(&list, at, &body, &out), parts[i]);
        while (tl_list_next(&body.rows, &tl_inventory_row_record, &row)) {
            uint8_t bytes[64];
            struct tl_buf one = tl_buf(bytes, sizeof bytes);

            assert_int_equal(tl_get_u32be(row.case_id.b), at++);
            tl_record_write(&tl_inventory_row_record, &row, &one);
            tl_merkle_leaf(&hash, tl_buf_bytes(&one));
            tl_frontier_add(&tree, &hash);
        }
    }
    assert_int_equal(at, list.count);
    assert_int_equal(tl_inventory_list_rows(&list, at, &body, &out), 0);
    tl_frontier_root(&tree, &hash);
    assert_true(tl_hash_eq(&hash, &body.root));
}

static void two_lists_are_walked_side_by_side(void **state)
{
    struct tl_inventory_list other;
    struct tl_inventory_pair pair = {.a = &list, .b = &other};
    char seen[64] = "";

    (void)state;
    assert_int_equal(read_text("case,balance\n" B ",1\n" C ",2\n"), TL_OK);
    other = list;
    list = (struct tl_inventory_list){0};
    assert_int_equal(read_text("case,balance\n" A ",1\n" B ",3\n"), TL_OK);
    while (tl_inventory_pair_next(&pair))
        (void)snprintf(seen + strlen(seen), sizeof seen - strlen(seen), "%x%x ",
                       pair.in_a != NULL ? pair.in_a->row.case_id.b[0] : 0u,
                       pair.in_b != NULL ? pair.in_b->row.case_id.b[0] : 0u);
    assert_string_equal(seen, "a0 bb 0c ");
    tl_inventory_list_free(&other);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(reads_the_two_columns_wherever_they_stand, forget),
        cmocka_unit_test_teardown(reads_what_tally_writes, forget),
        cmocka_unit_test_teardown(a_list_as_an_office_keeps_it, forget),
        cmocka_unit_test_teardown(a_row_that_is_wrong_fails_the_list, forget),
        cmocka_unit_test_teardown(long_lists_go_in_parts_under_one_sum, forget),
        cmocka_unit_test_teardown(two_lists_are_walked_side_by_side, forget),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
