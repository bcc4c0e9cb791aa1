/* Reads hours, days, channels, caps and age limits. */
#include "rules.h"

#include "base/date_read.h"
#include "base/words.h"
#include "office_settings/values.h"
#include "pipeline/ways.h"

/* No setting widens the hours of 12 CFR 1006.6(b)(1)(i). */
#define EARLIEST_MIN (8u * 60u)
#define LATEST_MIN   (21u * 60u)

static bool read_minute(struct tl_bytes text, uint32_t *minute)
{
    struct tl_clock_time time;

    if (tl_time_read(text, "%H:%M", &time) != TL_OK)
        return false;
    *minute = (uint32_t)(time.hour * 60 + time.minute);
    return true;
}

static void read_hours(struct tl_send_rules *rules, struct tl_fields *fields)
{
    const char *text = tl_setting_text(fields, "hours");

    if (strlen(text) != 11 || text[5] != '-' || !read_minute(tl_bytes(text, 5), &rules->from_min) ||
        !read_minute(tl_bytes(text + 6, 5), &rules->to_min) || rules->from_min < EARLIEST_MIN ||
        rules->to_min > LATEST_MIN || rules->from_min + 60u > rules->to_min)
        tl_fields_fail(fields, tl_yaml_get(fields->doc.root, "hours"),
                       "write 'hours' like 09:00-19:00: an hour or more, within 08:00-21:00");
    rules->follows_response = tl_setting_flag(fields, "follow_response");
    rules->reminder_min = tl_setting_number(fields, "reminder_hour") * 60u;
}

/* Gives the index in `words` of each element of a list, and how many there are. */
static uint32_t read_list(struct tl_fields *fields, const struct tl_yaml_node *list,
                          const char *const words[], uint32_t *out, const char *example)
{
    uint32_t seen = 0;
    uint32_t count = 0;
    bool good = list->kind == TL_YAML_LIST && list->count > 0;

    for (const struct tl_yaml_node *at = list->first; good && at != NULL; at = at->next) {
        uint32_t i = 0;

        while (words[i] != NULL && !tl_word_same(at->text, tl_bytes_str(words[i])))
            i++;
        good = at->kind == TL_YAML_SCALAR && words[i] != NULL && (seen >> i & 1u) == 0;
        seen |= 1u << i;
        if (good)
            out[count++] = i;
    }
    if (!good)
        tl_fields_fail(fields, list, "'%.*s' must list some of %s, each once", (int)list->key.len,
                       (const char *)list->key.ptr, example);
    return count;
}

static void read_days(struct tl_send_rules *rules, struct tl_fields *fields)
{
    static const char *const days[] = {"mon", "tue", "wed",      "thu", "fri",
                                       "sat", "sun", "holidays", NULL};
    const struct tl_yaml_node *list = tl_fields_at(fields->doc.root, "days");
    uint32_t day[8] = {0, 1, 2, 3, 4};
    uint32_t count = 5;

    if (list != NULL)
        count = read_list(fields, list, days, day, "[mon, tue, wed, thu, fri, sat, sun]");
    for (uint32_t i = 0; i < count; i++)
        rules->weekdays = (uint8_t)(rules->weekdays | 1u << day[i]);
    if (count == 1 && day[0] == 7)
        tl_fields_fail(fields, list, "'days' needs a day of the week beside holidays");
}

static void read_reminders(struct tl_send_rules *rules, struct tl_fields *fields, uint32_t ways)
{
    static const enum tl_way usual[TL_REMINDER_WAYS] = {TL_WAY_PUSH, TL_WAY_EMAIL, TL_WAY_TEXTS,
                                                        TL_WAY_LETTERS};
    const struct tl_yaml_node *list = tl_fields_at(fields->doc.root, "reminders");
    const char *words[TL_REMINDER_WAYS + 1u] = {NULL};
    uint32_t order[TL_REMINDER_WAYS];
    uint32_t count = TL_REMINDER_WAYS;

    for (uint32_t i = 0; i < TL_REMINDER_WAYS; i++) {
        words[i] = tl_ways[usual[i]].word;
        order[i] = i;
    }
    if (list != NULL)
        count = read_list(fields, list, words, order, "[push, email, text, letter]");
    for (uint32_t i = 0; i < count; i++) {
        const enum tl_way way = usual[order[i]];

        if ((ways >> way & 1u) != 0)
            rules->reminders[rules->reminder_count++] = way;
        else if (list != NULL)
            tl_fields_fail(fields, list, "reminders by %s need the section '%s'", tl_ways[way].word,
                           tl_ways[way].section);
    }
}

static void read_ages(struct tl_send_rules *rules, struct tl_fields *fields)
{
    static const char *const keys[TL_SOURCES] = {"max_age.list", "max_age.bank", "max_age.import"};

    (void)tl_setting_section(fields, "max_age");
    for (uint32_t i = 0; i < TL_SOURCES; i++)
        rules->max_age[i] = (struct tl_max_age){tl_setting_number(fields, keys[i]),
                                                tl_fields_at(fields->doc.root, keys[i]) != NULL};
}

void tl_send_rules_read(struct tl_send_rules *rules, struct tl_fields *fields, uint32_t ways)
{
    *rules = (struct tl_send_rules){.letters = (ways >> TL_WAY_LETTERS & 1u) != 0,
                                    .voice = (ways >> TL_WAY_VOICE & 1u) != 0,
                                    .weekly_cap = tl_setting_number(fields, "weekly_cap"),
                                    .daily_cap = tl_setting_number(fields, "daily_cap"),
                                    .surge = tl_setting_number(fields, "surge")};
    read_hours(rules, fields);
    read_days(rules, fields);
    read_reminders(rules, fields, ways);
    read_ages(rules, fields);
}
