/* Words a request for its form, its review and its confirmation. */
#include "private.h"

#include "web/words.h"

#define FIRST_HOUR 8u
#define LAST_HOUR  21u

static struct tl_json *clock_words(struct tl_page *page, uint32_t minute)
{
    const unsigned hour = minute / 60u;

    return tl_say("%u:%02u %s", (hour + 11u) % 12u + 1u, (unsigned)(minute % 60u),
                  hour < 12 ? TL_IN(page, "am", "a. m.") : TL_IN(page, "pm", "p. m."));
}

static struct tl_json *clock_value(uint32_t minute)
{
    return tl_say("%02u:%02u", (unsigned)(minute / 60u), (unsigned)(minute % 60u));
}

static void set_hours(struct tl_page *page, struct tl_json *shown, uint32_t from, uint32_t to)
{
    if (from == to)
        return;
    tl_json_set(shown, "from", clock_words(page, from));
    tl_json_set(shown, "to", clock_words(page, to));
}

static struct tl_json *shown_of(struct tl_page *page, const struct tl_rights_form *form,
                                const struct tl_json *typed)
{
    static const char *const dates[] = {"died", "since", "until"};
    struct tl_rights_reading reading = {.words = ""};
    struct tl_json *shown = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(dates); i++)
        tl_json_set(shown, dates[i], tl_portal_date(page, tl_json_get(typed, dates[i])));
    if (form->kind == TL_REQUEST_HOURS &&
        tl_rights_read(form, typed, &(struct tl_request_standing){0}, &reading) == NULL)
        set_hours(page, shown, reading.request.from_min, reading.request.to_min);
    return shown;
}

void tl_rights_view_typed(struct tl_page *page, const struct tl_rights_form *form,
                          const struct tl_json *typed)
{
    const char *consent = tl_json_get_chars(typed, "consent");
    struct tl_json *is = tl_json_object();
    struct tl_json *on = tl_json_object();

    tl_json_set_bool(is, form->word, true);
    /* A template cannot compare, so reason=amount becomes the flag reason_amount. */
    TL_EACH_MEMBER (member, typed) {
        char name[48];

        tl_json_set_flag(
            on, name,
            strspn(tl_json_chars(member.value), "abcdefghijklmnopqrstuvwxyz_0123456789") ==
                    strlen(tl_json_chars(member.value)) &&
                snprintf(name, sizeof name, "%s_%s", member.key, tl_json_chars(member.value)) <
                    (int)sizeof name);
    }
    TL_SET(page->data, TL_TREE("is", is), TL_TREE("on", on), TL_TREE("v", tl_json_keep(typed)));
    tl_json_set(page->data, "shown", shown_of(page, form, typed));
    tl_json_set_str(page->data, "heading", TL_IN(page, form->heading[0], form->heading[1]));
    tl_json_set_bool(page->data, "about_debt",
                     form->about_debt || form->kind == TL_REQUEST_IDENTITY_THEFT);
    if (consent != NULL)
        tl_json_set_bool(page->data, "withdraws", strcmp(consent, "withdraw") == 0);
}

void tl_rights_view_standing(struct tl_page *page, const struct tl_request_standing *now)
{
    struct tl_json *words = tl_json_object();
    struct tl_json *stopped = tl_json_object();

    for (uint32_t channel = 0; channel <= TL_CHANNEL_SMS; channel++)
        tl_json_set_bool(stopped, tl_name_of(&tl_channel_names, channel),
                         (now->stopped >> channel & 1u) != 0);
    TL_SET(words, TL_BOOL("consumer", now->consumer), TL_BOOL("disputed", now->disputed),
           TL_BOOL("paused", now->paused), TL_BOOL("ceased", now->ceased),
           TL_BOOL("stopped", now->stopped != 0), TL_BOOL("not_at_work", now->not_at_work),
           TL_BOOL("texts", now->texts), TL_BOOL("esign", now->esign));
    set_hours(page, words, now->from_min, now->to_min);
    tl_json_set(page->data, "now", words);
    tl_json_set(page->data, "stopped", stopped);
}

struct tl_json *tl_rights_present_hours(const struct tl_request_standing *now)
{
    struct tl_json *typed = tl_json_object();

    if (now->from_min != now->to_min) {
        tl_json_set(typed, "from", clock_value(now->from_min));
        tl_json_set(typed, "to", clock_value(now->to_min));
    }
    for (uint32_t day = 0; day < 7; day++)
        if ((now->quiet_days >> day & 1u) != 0)
            tl_json_set_str(typed, tl_rights_days[day], "yes");
    return typed;
}

static struct tl_json *hour_options(struct tl_page *page, const char *chosen, uint32_t first)
{
    struct tl_json *options = tl_json_array();

    for (uint32_t hour = first; hour < first + LAST_HOUR - FIRST_HOUR; hour++) {
        struct tl_json *value = clock_value(hour * 60u);

        tl_json_add(options,
                    TL_OBJECT(TL_BOOL("chosen",
                                      chosen != NULL && strcmp(chosen, tl_json_chars(value)) == 0),
                              TL_TREE("value", value),
                              TL_TREE("label", clock_words(page, hour * 60u))));
    }
    return options;
}

void tl_rights_view_choices(struct tl_page *page, const struct tl_json *typed)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const char *account = tl_json_get_chars(typed, "account");
    struct tl_json *hours = TL_OBJECT(
        TL_TREE("from", hour_options(page, tl_json_get_chars(typed, "from"), FIRST_HOUR)));
    struct tl_json *rows = tl_json_array();

    tl_json_set(hours, "to", hour_options(page, tl_json_get_chars(typed, "to"), FIRST_HOUR + 1u));
    TL_EACH_ITEM (debt, debts) {
        struct tl_json *row;

        if (strcmp(tl_json_get_chars(debt, "state"), "moved") == 0)
            continue;
        row = tl_portal_debt_words(page, debt);
        tl_json_set_bool(row, "chosen",
                         account != NULL && strcmp(account, tl_json_get_chars(debt, "case")) == 0);
        tl_json_add(rows, row);
    }
    tl_json_set(page->data, "hours", hours);
    tl_json_set(page->data, "debts", rows);
}

void tl_rights_view_review(struct tl_page *page, const struct tl_json *typed, uint32_t files)
{
    struct tl_json *hidden = tl_json_array();
    struct tl_json *slots = tl_json_array();

    TL_EACH_MEMBER (member, typed)
        tl_json_add(hidden, TL_OBJECT(TL_STR("name", member.key),
                                      TL_TREE("value", tl_json_keep(member.value))));
    for (uint32_t i = 1; i <= files; i++)
        tl_json_add(slots, tl_json_int(i));
    TL_SET(page->data, TL_TREE("hidden", hidden), TL_TREE("slots", slots),
           TL_BOOL("takes_files", files > 0), TL_INT("file_mib", TL_REQUEST_FILE_MAX >> 20),
           TL_INT("form_mib", (TL_PORTAL_UPLOAD_MAX >> 20) - 1u));
}

/* ---- facts ---- */

struct tl_json *tl_rights_forecast(const struct tl_rights_form *form,
                                   const struct tl_request_standing *now)
{
    struct tl_json *facts =
        TL_OBJECT(TL_BOOL("stops", form->kind == TL_REQUEST_CREDITOR ? now->creditor_stops
                                                                     : now->dispute_stops),
                  TL_BOOL("consumer", now->consumer));

    if (!now->dispute_stops)
        tl_json_set_day(facts, "late", now->dispute_by);
    tl_json_set_int(facts, "pause_days", now->pause_days);
    return facts;
}

void tl_rights_set_outcome(struct tl_json *facts, const struct tl_request_outcome *outcome,
                           const struct tl_debtor_request *request)
{
    TL_SET(facts, TL_BOOL("stops", outcome->must_stop),
           TL_BOOL("waits", outcome->result == TL_REQUEST_WAITS),
           TL_BOOL("referred", outcome->result == TL_REQUEST_REFERRED),
           TL_BOOL("files_lost", outcome->files < request->file_count),
           TL_INT("files", outcome->files), TL_DAY("received", outcome->received_on),
           TL_DAY("answer_by", outcome->answer_by),
           TL_DAY(request->kind == TL_REQUEST_PAUSE ? "paused_until" : "answer_due",
                  outcome->until_on));
}

void tl_rights_view_facts(struct tl_page *page, const struct tl_json *facts)
{
    static const char *const dates[] = {"late", "received", "answer_by", "answer_due",
                                        "paused_until"};

    tl_json_share(page->data, facts,
                  "stops consumer pause_days waits referred files_lost files wording part");
    for (size_t i = 0; i < TL_COUNT(dates); i++)
        tl_json_set(page->data, dates[i], tl_portal_date(page, tl_json_get(facts, dates[i])));
    tl_json_set_bool(page->data, "has_wording", tl_json_get(facts, "wording") != NULL);
}
