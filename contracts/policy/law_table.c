/* Tables of law: their canonical bytes, and what makes one usable. */
#include "policy.h"

#include "tl/check.h"
#include "tl/hash.h"
#include "tl/law_table.h"

#include <string.h>

#define NUMBER_FIELDS(FIELD, T) FIELD(T, I64, value, 0, NULL)
#define ROW_FIELDS(FIELD, T)                                                                       \
    FIELD(T, STR, rule, 8, NULL) /* its id */                                                      \
    FIELD(T, STR, product, 32, NULL)                                                               \
    FIELD(T, BOOL, creditors, 0, NULL)                                                             \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, STR, reviewed, 96, NULL)                                                              \
    FIELD(T, STR, source, TL_LAW_SOURCE_MAX, NULL)                                                 \
    FIELD(T, I32, opened_on, 0, NULL)                                                              \
    FIELD(T, LIST, numbers, TL_LAW_NUMBERS_MAX, &tl_table_number_record)
#define TABLE_FIELDS(FIELD, T)                                                                     \
    FIELD(T, U8, format, 1, NULL)                                                                  \
    FIELD(T, STR, area, 8, NULL)                                                                   \
    FIELD(T, STR, title, 128, NULL)                                                                \
    FIELD(T, U32, version, UINT32_MAX, NULL)                                                       \
    FIELD(T, LIST, rows, TL_TABLE_ROWS_MAX, &tl_table_row_wire_record)

TL_DECLARE_RECORD(tl_table_number, NUMBER_FIELDS)
TL_DECLARE_RECORD(tl_table_row_wire, ROW_FIELDS)
TL_DECLARE_RECORD(tl_table_wire, TABLE_FIELDS)
TL_DEFINE_RECORD(tl_table_number, NUMBER_FIELDS)
TL_DEFINE_RECORD(tl_table_row_wire, ROW_FIELDS)
TL_DEFINE_RECORD(tl_table_wire, TABLE_FIELDS)
TL_DEFINE_RECORD(tl_law_adopted, TL_LAW_ADOPTED_FIELDS)
TL_DEFINE_RECORD(tl_law_book, TL_LAW_BOOK_FIELDS)

/* ---- checking ----------------------------------------------------------- */

static bool row_before(const struct tl_table_row *a, const struct tl_table_row *b)
{
    int by_product = strcmp(a->product, b->product);

    if (a->law.rule != b->law.rule)
        return a->law.rule < b->law.rule;
    return by_product < 0 || (by_product == 0 && a->law.from_on < b->law.from_on);
}

static const char *row_fault(const struct tl_law_table *table, uint32_t at)
{
    const struct tl_table_row *row = &table->row[at];

    if (strcmp(row->law.area, table->area) != 0 || !tl_law_row_ok(&row->law))
        return "a row needs a rule, dates in order, and the numbers that its rule requires";
    if ((tl_law_rule((enum tl_law)row->law.rule)->modes & TL_LAW_OWN) != 0)
        return "that rule is built into the engine and takes no rows";
    if (row->source[0] == '\0')
        return "a row must cite its source statute";
    if (row->opened_on != TL_DATE_NONE &&
        (row->opened_on < TL_DATE_MIN || row->opened_on > TL_DATE_MAX))
        return "the date on which the source was checked is not a valid date";
    if (at > 0 && !row_before(&table->row[at - 1], row))
        return "two rows for the same rule and product must not start on the same date";
    return NULL;
}

/* US, US-TX: so many parts as fit into it, and none is empty. */
static bool is_place(const char *area)
{
    bool begins = true; /* a part */

    for (; *area != '\0'; area++) {
        if (*area == '-' && begins)
            return false;
        begins = *area == '-';
    }
    return !begins;
}

const char *tl_law_table_check(const struct tl_law_table *table, uint32_t *row)
{
    *row = UINT32_MAX;
    if (table->area[0] == '\0' || table->title[0] == '\0' || table->version == 0)
        return "a table needs a jurisdiction, a title, and a version of 1 or higher";
    if (!is_place(table->area))
        return "write the table's jurisdiction like US or US-TX";
    if (table->rows > TL_TABLE_ROWS_MAX)
        return "too many rows";
    for (uint32_t i = 0; i < table->rows; i++) {
        const char *fault = row_fault(table, i);

        if (fault == NULL)
            continue;
        *row = i;
        return fault;
    }
    return NULL;
}

/* ---- bytes -------------------------------------------------------------- */

static void put_row(const struct tl_table_row *row, struct tl_buf *out)
{
    uint8_t scratch[TL_LAW_NUMBERS_MAX * 16u];
    struct tl_buf buf = tl_buf(scratch, sizeof scratch);
    struct tl_table_row_wire wire = {.rule = tl_bytes_str(tl_law_rule(row->law.rule)->id),
                                     .product = tl_bytes_str(row->product),
                                     .creditors = row->creditors,
                                     .from_on = row->law.from_on,
                                     .until_on = row->law.until_on,
                                     .reviewed = tl_bytes_str(row->law.reviewed),
                                     .source = tl_bytes_str(row->source),
                                     .opened_on = row->opened_on};

    for (uint32_t i = 0; i < TL_LAW_NUMBERS_MAX; i++) {
        const struct tl_table_number number = {row->law.number[i]};

        tl_list_add(&wire.numbers, &buf, &tl_table_number_record, &number);
    }
    TL_CHECK(!buf.full);
    tl_record_write(&tl_table_row_wire_record, &wire, out);
}

bool tl_law_table_encode(const struct tl_law_table *table, struct tl_buf *out)
{
    TL_CHECK(table->rows <= TL_TABLE_ROWS_MAX);
    tl_write_array(out, (uint32_t)tl_table_wire_record.count);
    tl_write_uint(out, 1);
    tl_write_str(out, tl_bytes_str(table->area));
    tl_write_str(out, tl_bytes_str(table->title));
    tl_write_uint(out, table->version);
    tl_write_array(out, table->rows);
    for (uint32_t i = 0; i < table->rows; i++)
        put_row(&table->row[i], out);
    return !out->full;
}

/* A view's bytes hold no zero: the codec takes none in a text. */
static void take_text(char *to, size_t room, struct tl_bytes from)
{
    TL_CHECK(from.len < room);
    if (from.len != 0)
        memcpy(to, from.ptr, from.len);
    to[from.len] = '\0';
}

static enum tl_status take_row(struct tl_table_row *row, const struct tl_table_row_wire *wire,
                               const char *area)
{
    struct tl_list numbers = wire->numbers;
    struct tl_table_number number;
    uint32_t at = 0;

    if (!tl_law_find(wire->rule, &row->law.rule) || numbers.count != TL_LAW_NUMBERS_MAX)
        return TL_ERR_RANGE;
    memcpy(row->law.area, area, sizeof row->law.area);
    take_text(row->law.reviewed, sizeof row->law.reviewed, wire->reviewed);
    take_text(row->product, sizeof row->product, wire->product);
    take_text(row->source, sizeof row->source, wire->source);
    row->creditors = wire->creditors;
    row->law.from_on = wire->from_on;
    row->law.until_on = wire->until_on;
    row->opened_on = wire->opened_on;
    while (tl_list_next(&numbers, &tl_table_number_record, &number))
        row->law.number[at++] = number.value;
    return TL_OK;
}

enum tl_status tl_law_table_decode(struct tl_law_table *table, struct tl_bytes bytes)
{
    struct tl_table_wire wire;
    struct tl_table_row_wire row;
    uint32_t where;
    enum tl_status status = tl_record_decode(&tl_table_wire_record, &wire, bytes);

    memset(table, 0, sizeof *table);
    if (status == TL_OK && wire.format != 1)
        status = TL_ERR_RANGE;
    if (status != TL_OK)
        return status;
    take_text(table->area, sizeof table->area, wire.area);
    take_text(table->title, sizeof table->title, wire.title);
    table->version = wire.version;
    while (status == TL_OK && tl_list_next(&wire.rows, &tl_table_row_wire_record, &row))
        status = take_row(&table->row[table->rows++], &row, table->area);
    if (status == TL_OK && tl_law_table_check(table, &where) != NULL)
        status = TL_ERR_RANGE;
    return status;
}

void tl_law_table_hash(struct tl_hash *out, struct tl_bytes bytes)
{
    tl_hash_domain(out, "tallystick/law-table/v1", bytes);
}

void tl_law_change_hash(struct tl_hash *out, const struct tl_body_law_propose *body)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/law-motion/v1");
    tl_hasher_put(&hasher, body->tables);
    tl_hasher_u64(&hasher, body->unreviewed);
    tl_hasher_done(&hasher, out);
}
