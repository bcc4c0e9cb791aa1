/* The holidays and days off, on which no automatic messages go out. */
#include "private.h"

#include "web/fields.h"

#include "tl/schedules.h"

static const struct tl_form_field wording[] = {
    {"from", .label = "First day"},
    {"until", "Last day", .note = "Leave it empty for a single day."},
    {.name = NULL}};

static struct tl_json *range_words(const struct tl_json *range)
{
    struct tl_json *first = tl_say_date(tl_json_get(range, "from_on"));
    struct tl_json *last = tl_say_date(tl_json_get(range, "until_on"));
    struct tl_json *words = tl_json_get_int(range, "days") == 1
                                ? tl_json_keep(first)
                                : tl_say("%s to %s", tl_json_chars(first), tl_json_chars(last));

    tl_json_free(first);
    tl_json_free(last);
    return words;
}

static void days_set(struct tl_page *page, const struct tl_json *all)
{
    const struct tl_json *ranges = tl_json_get(all, "days_off");
    const struct tl_json *holidays = tl_json_get(all, "holidays");

    TL_EACH_ITEM (range, ranges) {
        struct tl_json *row = tl_json_keep(range);

        tl_json_set(row, "when", range_words(row));
        tl_json_set(row, "length", tl_say_count(tl_json_get_int(row, "days"), "day", "days"));
        tl_json_free(row);
    }
    TL_EACH_ITEM (holiday, holidays) {
        struct tl_json *row = tl_json_keep(holiday);

        tl_json_set(row, "when", tl_say_date(tl_json_get(row, "date")));
        tl_json_free(row);
    }
    tl_json_set(page->data, "ranges", tl_json_keep(ranges));
    tl_json_set(page->data, "holidays", tl_json_keep(holidays));
}

static void show(struct tl_page *page, const char *invalid)
{
    const struct tl_json *all =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_days_off, NULL) : NULL;
    struct tl_form_fields room;
    const struct tl_form form = {.fields =
                                     tl_form_fields(&room, &tl_op_days_off_set, wording, "remove"),
                                 .invalid = invalid};

    if (all == NULL)
        return;
    days_set(page, all);
    tl_json_set(page->data, "form", tl_form_tree(page, &form));
    tl_page_show(page, "settings/days-off", "Days off");
}

void tl_days_off_page(struct tl_page *page)
{
    show(page, NULL);
}

void tl_days_off_post(struct tl_page *page)
{
    const bool removes = tl_page_value(page, "remove") != NULL;
    struct tl_form_fields room;
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_json *args = TL_OBJECT(TL_BOOL("remove", removes));

    status = tl_form_run(page, tl_form_fields(&room, &tl_op_days_off_set, wording, "remove"),
                         &tl_op_days_off_set, args, TL_UNSEEN, &why);
    if (!tl_page_done(page, status, &why,
                      removes ? "Messages go out on those days again."
                              : "No reminders go out on those days.",
                      "/settings/days-off"))
        show(page, why.field);
    tl_json_free(args);
}
