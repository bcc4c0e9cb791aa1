/* The states: licenses, and counsel's review of the messages. */
#include "private.h"

#include "web/fields.h"
#include "wording/state_areas.h"

#include "tl/states.h"

static const struct tl_form_field license_fields[] = {
    {"number", "License number", .look = TL_INPUT_SHORT},
    {"from", "First day", .note = "Default: today."},
    {"until", "Last day", .note = "Empty if it does not expire."},
    {"office", "Street address of your office", .note = "Colorado wants one in the state."},
    {"phone", "That office’s phone", .look = TL_INPUT_SHORT},
    {"hours", "Office hours", .rare = true,
     .note = "This and the rest default to those under Sending."},
    {"contact", "Person to ask for", .rare = true},
    {"email", "Email", .rare = true},
    {"address", "Mailing address", .rare = true},
    {.name = NULL}};
#define LICENSE_FIELDS(ROOM)                                                                       \
    tl_form_fields(ROOM, &tl_op_license_set, license_fields, "state no_expiry")

/* Of "Ohio (US-OH) requires this: enter it there", the page needs only "this". */
static struct tl_json *missing_of(const char *lacks)
{
    static const char before[] = " requires ";
    const char *what = strstr(lacks, before);

    if (what == NULL)
        return NULL;
    what += strlen(before);
    return tl_say("%.*s", (int)strcspn(what, ":"), what);
}

static void describe(struct tl_json *place)
{
    const struct tl_json *license = tl_json_get(place, "license");
    struct tl_json *approval = tl_json_keep(tl_json_get(place, "approval"));

    tl_json_set(place, "number", tl_json_keep(tl_json_get(license, "number")));
    if (tl_json_get(license, "until_on") != NULL)
        tl_json_set(place, "until", tl_say_date(tl_json_get(license, "until_on")));
    tl_json_set(place, "count", tl_say_count(tl_json_get_int(place, "rows"), "row", "rows"));
    tl_json_set(place, "missing", missing_of(tl_json_get_str(place, "lacks")));
    if (approval != NULL)
        tl_json_set(approval, "at", tl_say_time(tl_json_get_int(approval, "at_s")));
    tl_json_free(approval);
}

/* The page's data has it as `place`.  NULL: it failed, and the page says so. */
static const struct tl_json *place_set(struct tl_page *page)
{
    struct tl_json *place = NULL;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_state_review(page->ws, tl_page_exact(page, "area"), &place, &why);

    if (status != TL_OK) {
        (void)tl_page_fail(
            page, why.field != NULL && strcmp(why.field, "state") == 0 ? TL_ERR_NOT_FOUND : status,
            &why);
        return NULL;
    }
    describe(place);
    tl_json_set(page->data, "place", place);
    return place;
}

void tl_states_page(struct tl_page *page)
{
    const char *other = tl_page_value(page, "state");
    struct tl_json *places = NULL;
    struct tl_why why = {0};
    char area[TL_AREA_TEXT];
    enum tl_status status = other != NULL ? tl_area_typed(area, other, &why) : TL_OK;

    if (other != NULL && status == TL_OK) {
        tl_page_go(page, "/settings/states/%s", area);
        return;
    }
    if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    status = tl_states_overview(page->ws, &places, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
    TL_EACH_ITEM (item, places) {
        struct tl_json *place = tl_json_keep(item);

        describe(place);
        tl_json_free(place);
    }
    tl_json_set(page->data, "places", places);
    tl_page_show(page, "settings/states", "States");
}

/* ---- one state ---- */

static void show_state(struct tl_page *page, const char *invalid)
{
    const struct tl_json *place = place_set(page);
    struct tl_json *presets;
    struct tl_form_fields room;

    if (place == NULL || !tl_state_rows_set(page))
        return;
    presets = tl_json_keep(tl_json_get(place, "license"));
    tl_json_set(presets, "from", tl_json_keep(tl_json_get(presets, "from_on")));
    tl_json_set(presets, "until", tl_json_keep(tl_json_get(presets, "until_on")));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){LICENSE_FIELDS(&room), .presets = presets,
                                                     .invalid = invalid}));
    tl_json_free(presets);
    tl_page_show(page, "settings/state", tl_json_get_str(place, "name"));
}

void tl_state_page(struct tl_page *page)
{
    show_state(page, NULL);
}

void tl_license_post(struct tl_page *page)
{
    struct tl_form_fields room;
    const struct tl_form_field *fields = LICENSE_FIELDS(&room);
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_json *args = TL_OBJECT(TL_STR("state", tl_page_exact(page, "area")),
                                     TL_BOOL("no_expiry", tl_page_value(page, "until") == NULL));

    tl_emptied_set(page, fields, args);
    status = tl_form_run(page, fields, &tl_op_license_set, args, TL_UNSEEN, &why);
    if (!tl_page_done(page, status, &why,
                      "Saved. Messages that waited for this go out at the next check.",
                      "/settings/states/%s", tl_page_exact(page, "area")))
        show_state(page, why.field);
    tl_json_free(args);
}

/* ---- counsel's review ---- */

static struct tl_json *messages_in(const struct tl_json *messages, const char *language)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (message, messages) {
        struct tl_json *row = tl_json_keep(message);
        const char *channel = tl_json_get_str(row, "channel");
        const char *variant = tl_json_get_str(row, "variant");
        struct tl_json *step = tl_say_label(tl_json_get_str(row, "step"));
        char level[8] = "";

        if (tl_json_has_str(row, "step", "reminder") || tl_json_get_int(row, "level") > 1)
            TL_FORMAT(level, " %d", (int)tl_json_get_int(row, "level") % 10);
        tl_json_set(row, "title",
                    tl_say("%s%s, %s%s%s", tl_json_chars(step), level,
                           strcmp(channel, "voice") == 0 ? "recorded" : channel,
                           variant[0] != '\0' ? ", " : "", variant));
        if (tl_json_has_str(row, "language", language))
            tl_json_add(rows, tl_json_keep(row));
        tl_json_free(step);
        tl_json_free(row);
    }
    return rows;
}

void tl_state_review_page(struct tl_page *page)
{
    static const char *const languages[][2] = {{"en", "In English"}, {"es", "In Spanish"}};
    const struct tl_json *place = place_set(page);
    struct tl_json *groups;

    if (place == NULL)
        return;
    groups = tl_json_array();
    for (size_t i = 0; i < 2; i++)
        tl_json_add(
            groups,
            TL_OBJECT(
                TL_STR("language", languages[i][0]), TL_STR("heading", languages[i][1]),
                TL_TREE("messages", messages_in(tl_json_get(place, "messages"), languages[i][0]))));
    tl_json_set(page->data, "groups", groups);
    tl_json_set_bool(page->data, "open", tl_page_value(page, "open") != NULL);
    tl_page_show(page, "settings/state-review", "Messages for counsel");
}

void tl_state_approve_post(struct tl_page *page)
{
    struct tl_json *by = tl_say("%s (%s)", page->me.name, page->me.login);
    const struct tl_state_approval approval = {tl_page_exact(page, "area"),
                                               tl_page_exact(page, "digest"), tl_json_chars(by)};
    struct tl_why why = {0};
    const enum tl_status status = tl_state_approve(page->ws, &approval, &why);

    if (!tl_page_done(page, status, &why, "Your approval is recorded.",
                      "/settings/states/%s/messages", approval.state))
        tl_state_review_page(page);
    tl_json_free(by);
}
