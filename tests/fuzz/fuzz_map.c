/* Mappings as people write them: what loads binds or says why not, and makes of
 * any row entries that decode, or says what is wrong with it. */
#include "fuzz.h"

#include "mapping/map.h"
#include "tl/check.h"
#include "tl/entry.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char header[] = "id,day,n,what,sum,how";

static size_t split(struct tl_bytes line, struct tl_bytes *field, size_t most)
{
    size_t count = 0;
    size_t from = 0;

    for (size_t i = 0; i <= line.len && count < most; i++)
        if (i == line.len || line.ptr[i] == ',') {
            field[count++] = tl_bytes(line.ptr + from, i - from);
            from = i + 1;
        }
    return count;
}

static void check_made(const struct tl_map_result *result)
{
    TL_CHECK(result->count <= TL_MAP_MADE_MAX && result->texts <= TL_MAP_TEXTS_MAX);
    for (uint32_t i = 0; i < result->count; i++) {
        const struct tl_type_info *info;
        struct tl_entry entry;
        union tl_body body;

        TL_CHECK(tl_entry_decode(&entry, &body, &info, result->made[i].bytes) == TL_OK);
        TL_CHECK(info == result->made[i].type && !info->derived);
    }
}

static void make_row(const struct tl_map *map, const char *line)
{
    static uint8_t text[TL_MAP_TEXT_BYTES];
    static struct tl_map_result result;
    struct tl_bytes field[8];
    struct tl_csv_row row = {.line = 2, .field = field, .raw = tl_bytes_str(line)};

    row.count = split(row.raw, field, 8);
    memset(&result, 0, sizeof result);
    result.text = tl_buf(text, sizeof text);
    if (tl_map_row(map, &row, &result) == TL_OK)
        check_made(&result);
    else
        TL_CHECK(result.why.text[0] != '\0');
}

static void use(struct tl_map *map)
{
    struct tl_bytes field[8];
    struct tl_csv_row names = {.line = 1, .field = field, .raw = tl_bytes_str(header)};
    struct tl_why why = {0};

    names.count = split(names.raw, field, 8);
    if (tl_map_bind(map, &names, &why) != TL_OK) {
        TL_CHECK(why.text[0] != '\0');
        return;
    }
    make_row(map, "S1,31/12/2012,1,paid,12.50,cheque");
    make_row(map, "S1,1/2/2013,2,paid,-3,wire");
    make_row(map, "S2,none,,noise,,");
    make_row(map, ",,,,,");
    make_row(map, "short");
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct tl_map map;
    char path[64];
    int fd = fuzz_file(tl_bytes(data, size), path);
    struct tl_why why = {0};

    if (tl_map_load(&map, path, &why) == TL_OK) {
        use(&map);
        tl_map_free(&map);
    } else {
        TL_CHECK(why.text[0] != '\0');
    }
    (void)close(fd);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const money[] = {"major", "minor", "{unit: major, decimal: \",\"}"};
    static const char *const entries[] = {
        "PAYMENT\n      body: {payment: \"{id}-{n}\", amount_minor: {column: sum}, method: "
        "{column: "
        "how, map: how, otherwise: other}}",
        "NOTICE\n      when: {sum: {above: 10}, how: {not: [cheque]}}\n      body: {kind: sent}",
        "DISPUTE_OPEN\n      body: {kind: {column: how}}"};
    const int len = snprintf((char *)out, cap,
                             "format: 1\ncase: {column: id, salt: pepper}\n"
                             "date: {column: day, format: \"%%d/%%m/%%Y\"}\nref: \"{id}/{n}\"\n"
                             "event: {column: what}\nmoney: %s\nwords:\n  how: {cheque: check, "
                             "wire: transfer}\nevents:\n  paid:\n    - entry: %s\n  noise: skip\n",
                             money[gen_below(gen, 3)], entries[gen_below(gen, 3)]);

    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}
