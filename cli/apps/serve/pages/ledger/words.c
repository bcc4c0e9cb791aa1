/* Writes the ledger's values as an auditor reads them. */
#include "ledger.h"

#include "base/date_read.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/moment.h"

#include <ctype.h>

#define SHORT_ID 8

struct tl_json *tl_explorer_date(const struct tl_json *row, const char *key)
{
    const struct tl_bytes text = tl_bytes_str(tl_json_get_str(row, key));
    struct tl_moment moment;
    struct tl_civil civil;
    char clock[24] = "";
    int32_t day;

    if (tl_moment_read(text, &moment) == TL_OK) {
        moment = tl_moment_of(moment.time_s, 0);
        day = moment.date;
        TL_FORMAT(clock, ", %02d:%02d UTC", tl_moment_minute(&moment) / 60 % 24,
                  tl_moment_minute(&moment) % 60);
    } else if (!tl_date_parse(text, &day)) {
        return tl_json_filled(tl_json_get_str(row, key));
    }
    civil = tl_date_to_civil(day);
    return tl_say("%.3s %d, %d%s", tl_month_name(civil.month), (int)civil.day, (int)civil.year,
                  clock);
}

struct tl_json *tl_explorer_count(const struct tl_json *row, const char *key)
{
    int64_t number;

    return tl_json_number(tl_json_get(row, key), &number) ? tl_say_number(number) : NULL;
}

struct tl_json *tl_explorer_number(const struct tl_json *row, const char *key)
{
    int64_t number;

    return tl_json_number(tl_json_get(row, key), &number) ? tl_say("%" PRId64, number) : NULL;
}

struct tl_json *tl_explorer_type(const char *type)
{
    TL_SCOPED char *word = tl_text_copy(type);

    for (char *at = word; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
    return tl_say_label(word);
}

struct tl_json *tl_explorer_members(struct tl_page *page, const struct tl_json *row,
                                    const char *key)
{
    struct tl_draft names = {0};
    struct tl_json *text;

    for (const char *at = tl_json_get_str(row, key); *at != '\0'; at += strspn(at, " ,")) {
        struct tl_json *id = tl_json_text(tl_bytes(at, strcspn(at, " ,")));

        tl_draft_add(&names, names.len == 0 ? "" : at[0] == '(' ? " " : ", ");
        tl_draft_add(&names, tl_page_member(page, tl_json_chars(id)));
        at += strcspn(at, " ,");
        tl_json_free(id);
    }
    text = tl_json_filled(names.text);
    tl_mem_free(names.text);
    return text;
}

struct tl_json *tl_explorer_case(const struct tl_json *row)
{
    const char *id = tl_json_get_chars(row, "case");
    const char *number = tl_json_get_chars(row, "number");

    if (id == NULL)
        return NULL;
    return TL_OBJECT(
        TL_TREE("text", number != NULL ? tl_page_account(number) : tl_say("%.*s", SHORT_ID, id)),
        TL_FLAG("is_id", number == NULL), TL_TREE("link", tl_say("/ledger/cases/%s", id)));
}

void tl_fact(struct tl_json *facts, const char *label, struct tl_json *take_text, const char *path)
{
    struct tl_json *fact;

    if (take_text == NULL)
        return;
    fact = TL_OBJECT(TL_STR("label", label));
    if (path != NULL)
        tl_json_set(fact, "link", tl_say("%s%s", path, tl_json_chars(take_text)));
    tl_json_set(fact, "text", take_text);
    tl_json_add(facts, fact);
}

void tl_fact_id(struct tl_json *facts, const char *label, const char *hex)
{
    if (hex != NULL)
        tl_json_add(facts, TL_OBJECT(TL_STR("label", label), TL_STR("id", hex)));
}
