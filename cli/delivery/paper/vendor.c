/* One letter as a row: its address, its figures and its finished text. */
#include "private.h"

#include "page.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/short_number.h"

#define WORDS(KEY)  TL_COLUMN(KEY, KEY, TEXT)
#define FIGURE(KEY) TL_COLUMN(KEY, KEY, NUMBER)

#define COLUMNS                                                                                    \
    WORDS("id"), WORDS("step"), FIGURE("level"), WORDS("language"), WORDS("date"), WORDS("name"),  \
        WORDS("street"), WORDS("street2"), WORDS("city"), WORDS("state"), WORDS("postcode"),       \
        WORDS("country"), WORDS("customer"), WORDS("creditor"), WORDS("original_creditor"),        \
        WORDS("payment_reference"), FIGURE("debts"), WORDS("number"), WORDS("due_on"),             \
        WORDS("currency"), FIGURE("owed"), FIGURE("credit"), FIGURE("total"), FIGURE("offer"),     \
        WORDS("pay_by"), WORDS("itemized_on"), FIGURE("itemized"), FIGURE("interest"),             \
        FIGURE("fees"), FIGURE("paid"), FIGURE("credits"), WORDS("dispute_by"),                    \
        WORDS("time_barred_disclosure"), WORDS("text")

static const struct tl_column columns[] = {COLUMNS, TL_COLUMN_END};
static const struct tl_column linked[] = {COLUMNS, WORDS("link"), WORDS("code"), TL_COLUMN_END};

const struct tl_shape *tl_vendor_shape(bool links)
{
    static const struct tl_shape shapes[] = {
        {.name = "letters", .title = "Letters", .section = {{.list = true, .columns = columns}}},
        {.name = "letters", .title = "Letters", .section = {{.list = true, .columns = linked}}}};

    return &shapes[links];
}

/* A column takes the fact of its name, or the fact NAME_minor as a decimal. */
static void take(struct tl_json *row, const char *key, const struct tl_json *facts,
                 int64_t currency)
{
    int64_t minor;
    TL_TEXT(minor_key, "%s_minor", key);

    if (tl_json_number(tl_json_get(facts, minor_key), &minor))
        tl_json_set_str(row, key, TL_MONEY(minor, currency, TL_MONEY_PLAIN));
    else if (tl_json_get(facts, key) != NULL)
        tl_json_set(row, key, tl_json_keep(tl_json_get(facts, key)));
}

static void shorten(struct tl_json *row, const char *key)
{
    char room[TL_SHORT_NUMBER_TEXT];

    if (tl_short_number(room, tl_json_get_chars(row, key)) == room)
        tl_json_set_str(row, key, room);
}

struct tl_json *tl_vendor_row(const char *id, const struct tl_json *facts,
                              const struct tl_json *page)
{
    const struct tl_json *debts = tl_json_get(facts, "debts");
    struct tl_json *row = tl_json_object();
    char *text = tl_page_text(page);
    int64_t currency = 0;

    (void)tl_json_number(tl_json_get(facts, "currency"), &currency);
    for (const struct tl_column *column = columns; column->key != NULL; column++)
        take(row, column->key, facts, currency);
    take(row, "number", tl_json_at(debts, 0), currency);
    if (tl_json_get_bool(facts, "consumer")) {
        shorten(row, "number");
        shorten(row, "customer");
    }
    take(row, "due_on", tl_json_at(debts, 0), currency);
    take(row, "owed", tl_json_at(debts, 0), currency);
    /* The language that it is written in, which need not be the person's. */
    take(row, "language", page, currency);
    take(row, "link", page, currency);
    take(row, "code", page, currency);
    if (tl_currency_numbered(currency) != NULL)
        tl_json_set_str(row, "currency", tl_currency_numbered(currency)->code);
    TL_SET(row, TL_INT("debts", (int64_t)tl_json_count(debts)), TL_STR("id", id),
           TL_STR("text", text));
    tl_mem_free(text);
    return row;
}
