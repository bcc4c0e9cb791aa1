/* Writes the rules of sending as a tree, and reads them back. */
#include "rules.h"

struct tl_json *tl_send_rules_copy(const struct tl_send_rules *rules)
{
    struct tl_json *copy = tl_json_object();
    struct tl_json *reminders = tl_json_array();
    struct tl_json *ages = tl_json_array();

    for (uint32_t i = 0; i < rules->reminder_count; i++)
        tl_json_add(reminders, tl_json_int(rules->reminders[i]));
    for (uint32_t i = 0; i < TL_SOURCES; i++)
        tl_json_add(ages, TL_OBJECT(TL_INT("days", rules->max_age[i].days),
                                    TL_INT("required", rules->max_age[i].required)));
    TL_SET(copy, TL_TREE("reminders", reminders), TL_TREE("max_age", ages),
           TL_INT("letters", rules->letters), TL_INT("voice", rules->voice),
           TL_INT("links", rules->links), TL_INT("social", rules->social),
           TL_INT("follows_response", rules->follows_response), TL_INT("from_min", rules->from_min),
           TL_INT("to_min", rules->to_min), TL_INT("reminder_min", rules->reminder_min),
           TL_INT("weekdays", rules->weekdays), TL_INT("weekly_cap", rules->weekly_cap),
           TL_INT("daily_cap", rules->daily_cap), TL_INT("surge", rules->surge));
    return copy;
}

static uint32_t number_of(const struct tl_json *value)
{
    int64_t number = 0;

    return tl_json_number(value, &number) ? (uint32_t)number : 0;
}

bool tl_send_rules_take(struct tl_send_rules *out, const struct tl_json *copy)
{
    const struct tl_json *reminders = tl_json_get(copy, "reminders");

    *out = (struct tl_send_rules){.letters = number_of(tl_json_get(copy, "letters")) != 0,
                                  .voice = number_of(tl_json_get(copy, "voice")) != 0,
                                  .links = number_of(tl_json_get(copy, "links")) != 0,
                                  .follows_response =
                                      number_of(tl_json_get(copy, "follows_response")) != 0,
                                  .social = number_of(tl_json_get(copy, "social")) != 0,
                                  .from_min = number_of(tl_json_get(copy, "from_min")),
                                  .to_min = number_of(tl_json_get(copy, "to_min")),
                                  .reminder_min = number_of(tl_json_get(copy, "reminder_min")),
                                  .weekdays = (uint8_t)number_of(tl_json_get(copy, "weekdays")),
                                  .weekly_cap = number_of(tl_json_get(copy, "weekly_cap")),
                                  .daily_cap = number_of(tl_json_get(copy, "daily_cap")),
                                  .surge = number_of(tl_json_get(copy, "surge"))};
    for (size_t i = 0; i < tl_json_count(reminders) && i < TL_REMINDER_WAYS; i++)
        out->reminders[out->reminder_count++] = (enum tl_way)number_of(tl_json_at(reminders, i));
    for (size_t i = 0; i < TL_SOURCES; i++) {
        const struct tl_json *age = tl_json_at(tl_json_get(copy, "max_age"), i);

        out->max_age[i] = (struct tl_max_age){number_of(tl_json_get(age, "days")),
                                              number_of(tl_json_get(age, "required")) != 0};
    }
    return copy != NULL;
}
