/* Shows a case's phone numbers and email addresses with their consent. */
#include "private.h"

#include "tl/addresses.h"

/* Lends the rows, or gives NULL. */
static const struct tl_json *read_addresses(const struct tl_open_case *c)
{
    struct tl_sink *sink = tl_page_sink(c->page);
    const enum tl_status status = tl_addresses(c->page->ws, &(struct tl_case_name){.name = c->id},
                                               "case-page", sink, &(struct tl_why){0});

    return status == TL_OK ? tl_sink_tree_value(sink) : NULL;
}

static const char *how_of(const struct tl_json *consent)
{
    static const char *const words[][2] = {{"by_phone", ", by phone"},
                                           {"in_writing", ", in writing"},
                                           {"online", ", online"},
                                           {"in_person", ", in person"},
                                           {"used", ", by writing from there"},
                                           {"handed_over", ", by the creditor's notice"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (tl_json_has_str(consent, "how", words[i][0]))
            return words[i][1];
    return "";
}

static struct tl_json *say_consent(const struct tl_json *consent)
{
    const char *by = tl_json_get_str(consent, "by");
    struct tl_json *use = tl_say_label(tl_json_get_str(consent, "use"));
    struct tl_json *day = tl_say_date(tl_json_get(consent, "date"));
    struct tl_json *said = tl_say("%s: agreed%s%s%s%s%s", tl_json_chars(use),
                                  day != NULL ? " on " : "", day != NULL ? tl_json_chars(day) : "",
                                  how_of(consent), by[0] != '\0' ? ", recorded by " : "", by);

    tl_json_free(use);
    tl_json_free(day);
    return said;
}

static struct tl_json *item_of(const struct tl_json *row)
{
    const struct tl_json *consents = tl_json_get(row, "consents");
    const char *source = tl_json_get_str(row, "source");
    struct tl_json *item = tl_json_object();
    struct tl_json *lines = tl_json_array();

    tl_json_share_given(item, row, "address");
    tl_json_share_given(item, row, "main");
    tl_json_share_given(item, row, "opted_out");
    tl_json_set_bool(item, "joint", tl_json_get_int(row, "debtor") != 0);
    if (!tl_json_has_str(row, "status", "good"))
        tl_json_set(item, "status", tl_say_label(tl_json_get_str(row, "status")));
    TL_EACH_ITEM (consent, consents)
        tl_json_add(lines, say_consent(consent));
    if (tl_json_count(consents) == 0)
        tl_json_add(lines, tl_json_str("No consent"));
    if (source[0] != '\0')
        tl_json_add(lines, tl_say("Source: %s", source));
    tl_json_set(item, "lines", lines);
    return item;
}

void tl_case_addresses(const struct tl_open_case *c)
{
    const struct tl_json *rows = read_addresses(c);
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, rows)
        tl_json_add(items, item_of(row));
    tl_json_set(c->page->data, "addresses", items);
}

void tl_case_offer_addresses(const struct tl_open_case *c, struct tl_json *offered)
{
    const struct tl_json *rows = read_addresses(c);
    struct tl_json *choices = tl_json_array();
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (row, rows) {
        const char *address = tl_json_get_str(row, "address");

        if (tl_json_get(seen, address) != NULL)
            continue;
        tl_json_set_int(seen, address, 1);
        tl_json_add(choices, TL_OBJECT(TL_STR("value", address), TL_STR("label", address)));
    }
    if (tl_json_count(choices) == 0)
        tl_json_set_str(c->page->data, "obstacle", "Add a phone number or email address first.");
    tl_json_set(offered, "address", choices);
    tl_json_free(seen);
}
