/* Sums a batch by type of entry and currency, with examples, for a person to look over. */
#include "private.h"

#include "tl/replay.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "show/show.h"

#define EXAMPLES 3u

/* ---- sums ---- */

/* The currency of a case stands in its agreement. */
struct money_of {
    struct tl_id case_id;
    uint16_t currency;
};

struct sum {
    uint16_t type;
    uint16_t currency; /* 0: the file does not say */
    uint64_t entries;
    int64_t minor;
    bool amounts; /* the type has one */
};

struct sums {
    struct money_of *cases;
    size_t case_count;
    struct sum *item;
    size_t count;
    size_t cap;
};

TL_ORDER(by_case, struct money_of, TL_ASC(case_id));

static void find_currencies(struct sums *sums, const struct tl_batch *batch)
{
    struct tl_entry entry;
    union tl_body body;

    sums->cases = tl_mem_new(batch->count + 1u, sizeof *sums->cases);
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].type == TL_ENTRY_AGREEMENT &&
            tl_entry_decode(&entry, &body, NULL, tl_batch_entry(batch, i)) == TL_OK)
            sums->cases[sums->case_count++] =
                (struct money_of){entry.case_id, body.agreement.currency};
    TL_SORT(sums->cases, sums->case_count, by_case);
}

static uint16_t currency_of(const struct sums *sums, const struct tl_id *case_id)
{
    const struct money_of key = {.case_id = *case_id};
    const struct money_of *found = TL_FIND(sums->cases, sums->case_count, by_case, &key);

    return found != NULL ? found->currency : 0;
}

/* The amount that is the point of an entry; false: it has none. */
static bool amount_of(const struct tl_type_info *info, const union tl_body *body, int64_t *minor)
{
    const char *name = info->code == TL_ENTRY_AGREEMENT ? "principal_minor" : "amount_minor";
    const struct tl_field *field = tl_record_field(info->body, tl_bytes_str(name));

    *minor = 0;
    if (field != NULL && field->kind == TL_FIELD_I64)
        (void)memcpy(minor, (const uint8_t *)body + field->offset, sizeof *minor);
    return field != NULL;
}

static struct sum *sum_at(struct sums *sums, uint16_t type, uint16_t currency)
{
    for (size_t i = 0; i < sums->count; i++)
        if (sums->item[i].type == type && sums->item[i].currency == currency)
            return &sums->item[i];
    sums->item = tl_mem_grow(sums->item, &sums->cap, sums->count + 1u, sizeof *sums->item);
    sums->item[sums->count] = (struct sum){.type = type, .currency = currency};
    return &sums->item[sums->count++];
}

/* An entry has at most TL_AMOUNT_MAX: nine million of them fit. */
static void sum_add(struct sums *sums, struct tl_bytes bytes)
{
    struct tl_entry entry;
    union tl_body body;
    const struct tl_type_info *info;
    struct sum *sum;
    int64_t minor;

    if (tl_entry_decode(&entry, &body, &info, bytes) != TL_OK)
        return;
    sum = sum_at(sums, entry.type, currency_of(sums, &entry.case_id));
    sum->entries++;
    sum->amounts = amount_of(info, &body, &minor);
    sum->minor += minor;
}

static void set_total(struct tl_json *row, const struct sum *sum,
                      const struct tl_decimal_style *money)
{
    const struct tl_currency *known = tl_currency_numbered(sum->currency);
    const struct tl_currency assumed = {.decimals = money->exponent};
    char digits[24];
    char text[TL_MONEY_TEXT];

    TL_FORMAT(digits, "%" PRId64, sum->minor);
    tl_json_set_int(row, "sum_minor", sum->minor);
    if (known != NULL || money->minor)
        tl_money_digits(text, digits, known, TL_MONEY_FULL);
    else
        tl_money_digits(text, digits, &assumed, TL_MONEY_GROUPED);
    tl_json_set_str(row, "total", text);
}

static struct tl_json *sum_row(const struct sum *sum, const struct tl_decimal_style *money)
{
    const struct tl_type_info *info = tl_type_find(sum->type);
    struct tl_json *row = TL_OBJECT(TL_STR("entry", info != NULL ? info->name : "?"),
                                    TL_INT("entries", (int64_t)sum->entries));

    tl_json_set_nonzero(row, "currency", sum->currency);
    if (sum->amounts)
        set_total(row, sum, money);
    return row;
}

struct tl_json *tl_understood_sums(const struct tl_batch *batch,
                                   const struct tl_decimal_style *money)
{
    struct sums sums = {0};
    struct tl_json *rows = tl_json_array();

    find_currencies(&sums, batch);
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].known == TL_BATCH_NEW)
            sum_add(&sums, tl_batch_entry(batch, i));
    for (size_t i = 0; i < sums.count; i++)
        tl_json_add(rows, sum_row(&sums.item[i], money));
    tl_mem_free(sums.cases);
    tl_mem_free(sums.item);
    return rows;
}

/* ---- examples ---- */

static struct tl_json *example(const struct tl_batch *batch, size_t i, uint16_t currency)
{
    uint8_t *memory = tl_mem_new(TL_LEAF_BYTES_MAX, 1);
    struct tl_buf buf = tl_buf(memory, TL_LEAF_BYTES_MAX);
    const struct tl_leaf leaf = {.kind = TL_LEAF_ENTRY, .bytes = tl_batch_entry(batch, i)};
    struct tl_json *row = tl_json_object();
    struct tl_json *shown;

    tl_record_write(&tl_leaf_record, &leaf, &buf);
    shown = tl_show_leaf(NULL, 0, tl_buf_bytes(&buf));
    tl_mem_free(memory);
    tl_json_set_int(row, "line", batch->item[i].line);
    tl_json_set(row, "number",
                tl_json_text(tl_batch_names_number(&batch->names, &batch->item[i].case_id)));
    if (shown == NULL)
        return row;
    tl_show_summary(shown);
    tl_show_words(shown, currency);
    for (const char *const *key =
             (const char *const[]){"type", "date", "ref", "what", "words", NULL};
         *key != NULL; key++)
        tl_json_set(row, *key, tl_json_keep(tl_json_get(shown, *key)));
    tl_json_free(shown);
    return row;
}

struct tl_json *tl_understood_examples(const struct tl_batch *batch)
{
    struct tl_json *rows = tl_json_array();
    struct sums sums = {0};

    find_currencies(&sums, batch);
    for (size_t i = 0; i < batch->count && tl_json_count(rows) < EXAMPLES; i++)
        if (batch->item[i].known == TL_BATCH_NEW)
            tl_json_add(rows, example(batch, i, currency_of(&sums, &batch->item[i].case_id)));
    tl_mem_free(sums.cases);
    return rows;
}

void tl_understood_dates(struct tl_json *row, const struct tl_batch *batch)
{
    if (batch->count > 0) { /* they are in order of their days */
        tl_json_set_str(row, "first_day", TL_DATE(batch->item[0].date));
        tl_json_set_str(row, "last_day", TL_DATE(batch->item[batch->count - 1u].date));
    }
}
