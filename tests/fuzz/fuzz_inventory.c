/* A party's own list of what is placed, out of its own system: what is read is in order,
 * each case once, and adds up; what is not says why and leaves no list. */
#include "fuzz.h"

#include "cases/inventory_list.h"
#include "tl/check.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void use(const struct tl_inventory_list *list)
{
    static uint8_t bytes[TL_INVENTORY_ROWS_BYTES];
    struct tl_buf rows = tl_buf(bytes, sizeof bytes);
    struct tl_body_inventory body = {0};
    int64_t total = 0;

    for (size_t i = 0; i < list->count; i++) {
        const struct tl_inventory_row *row = &list->item[i].row;

        TL_CHECK(row->balance_minor >= 0 && list->item[i].line > 1);
        TL_CHECK(i == 0 ||
                 memcmp(list->item[i - 1].row.case_id.b, row->case_id.b, TL_ID_BYTES) < 0);
        total += row->balance_minor;
    }
    TL_CHECK(total == list->total_minor);
    tl_inventory_list_sum(list, &body);
    TL_CHECK(body.cases == list->count && body.total_minor == total);
    for (size_t from = 0; from < list->count;)
        from += tl_inventory_list_rows(list, from, &body, &rows);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_inventory_file file = {.decimals = 2};
    struct tl_inventory_list list;
    struct tl_why why = {0};
    char path[64];
    int fd;

    if (size == 0 || size > 8192 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    fd = fuzz_file(tl_bytes(data, size), path);
    file.path = path;
    if (tl_inventory_list_read(&list, &file, &why) == TL_OK)
        use(&list);
    else
        TL_CHECK(why.text[0] != '\0' && list.item == NULL && list.count == 0);
    tl_inventory_list_free(&list);
    (void)close(fd);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const head[] = {"case,balance\n", "owed_minor,note,case\n",
                                       "case,owed_minor\r\n"};
    const uint64_t kind = gen_below(gen, 3);
    size_t len = strlen(head[kind]);

    memcpy(out, head[kind], len);
    for (uint64_t rows = gen_below(gen, 20); rows > 0; rows--) {
        const unsigned long long id = gen_u64(gen);
        const unsigned sum = (unsigned)gen_below(gen, 1000000);
        int wrote = kind == 1 ? snprintf((char *)out + len, cap - len,
                                         "%u,\"a, b\",%016llx%016llx\n", sum, id, ~id)
                              : snprintf((char *)out + len, cap - len, "%016llx%016llx,%u%s\n", id,
                                         ~id, sum, kind == 0 ? ".50" : "");

        TL_CHECK(wrote > 0 && (size_t)wrote < cap - len);
        len += (size_t)wrote;
    }
    return len;
}
