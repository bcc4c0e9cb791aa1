/* A new creditor's first steps, and the messages that would go out. */
#include "money.h"

#include "pages/today/today.h"
#include "web/words.h"

#include "messages/preview.h"
#include "tl/case_names.h"

#include "tl/dry_run.h"
#include "tl/settings.h"

#define ANSWER_WITHIN_MS 15000u

static const char *const channels[] = {"email", "Email", "letter", "Letter", "text",
                                       "Text",  "voice", "Call",   "push",   "Push notification",
                                       NULL};
static const char *const steps_words[] = {"predue_reminder",
                                          "Reminder before the due date",
                                          "reminder",
                                          "Reminder",
                                          "demand",
                                          "Demand for payment",
                                          "settlement_offer",
                                          "Settlement offer",
                                          "validation",
                                          "Validation notice",
                                          "legal_notice",
                                          "Notice of legal action",
                                          "negative_notice",
                                          "Credit report notice",
                                          "correction",
                                          "Correction of an amount",
                                          "notice",
                                          "Notice",
                                          "debit_notice",
                                          "Notice of a debit",
                                          "plan_notice",
                                          "Notice about a plan",
                                          "payment_failed",
                                          "Notice of a failed payment",
                                          "call",
                                          "Recorded call",
                                          NULL};

/* ---- the checklist ---- */

static struct tl_json *days_say(int64_t weekdays)
{
    static const char *const names[] = {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
    char text[48] = "";

    if (weekdays == 0x1f || weekdays == 0x7f)
        return tl_json_str(weekdays == 0x1f ? "Monday to Friday" : "every day");
    for (size_t i = 0; i < 7; i++)
        if (((uint64_t)weekdays >> i & 1u) != 0)
            tl_shorten_more(text, sizeof text, "%s%s", text[0] != '\0' ? ", " : "on ", names[i]);
    return tl_json_str(text);
}

static void times_set(struct tl_json *data, const struct tl_json *steps)
{
    struct tl_json *times =
        TL_OBJECT(TL_TREE("days", days_say(tl_json_get_int(steps, "weekdays"))),
                  TL_TREE("begin", tl_say_minute((int32_t)tl_json_get_int(steps, "from_min"))),
                  TL_TREE("end", tl_say_minute((int32_t)tl_json_get_int(steps, "to_min"))));

    tl_json_share(times, steps, "sends_today");
    tl_json_set(data, "times", times);
}

static void steps_set(struct tl_json *data, const struct tl_json *steps)
{
    const bool sender =
        tl_json_get_bool(steps, "has_sender") && tl_json_get_bool(steps, "has_channel");
    const bool debts = tl_json_get_bool(steps, "has_debts");
    const bool live = tl_json_has_str(steps, "mode", "live");

    tl_json_share(data, steps,
                  "paused has_sender has_debts has_channel runs name from letters list_days "
                  "bank_days connected time_zone lacks backup_risk");
    if (!tl_json_has_str(steps, "problem", ""))
        tl_json_set(data, "problem", tl_say_sentence(tl_json_get_str(steps, "problem")));
    if (tl_json_get(steps, "weekdays") != NULL)
        times_set(data, steps);
    TL_SET(data, TL_BOOL("sender_done", sender), TL_BOOL("at_list", sender && !debts),
           TL_BOOL("ready", sender && debts), TL_BOOL("seen", sender && debts && live),
           TL_BOOL("live", live), TL_BOOL("test", tl_json_has_str(steps, "mode", "test")),
           TL_BOOL("asked", !live && tl_json_has_str(tl_json_get(steps, "asked"), "mode", "live")));
}

static bool steps_read(struct tl_page *page)
{
    struct tl_json *steps = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_first_steps(page->ws, &steps, &why);

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    steps_set(page->data, steps);
    tl_json_free(steps);
    return true;
}

void tl_setup_page(struct tl_page *page)
{
    if (steps_read(page))
        tl_page_show(page, "setup/steps", "First steps");
}

/* ---- the messages ---- */

static enum tl_status rehearse(struct tl_workspace *ws, const struct tl_json *args,
                               struct tl_json **out, struct tl_why *why)
{
    (void)args;
    return tl_dry_run(ws, out, why);
}

static void message_add(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(page->data, "messages");
    TL_TEXT(path, "/setup/messages/%s", tl_json_get_str(row, "case"));

    tl_json_share(item, row, "case number");
    TL_SET(item,
           TL_TREE("link", tl_preview_has_step(tl_json_get_str(row, "step"))
                               ? TL_LINK(path, "by", tl_json_get_str(row, "channel"), "step",
                                         tl_json_get_str(row, "step"))
                               : tl_json_str("/outbox")),
           TL_STR("channel", tl_money_wording(channels, tl_json_get_str(row, "channel"))),
           TL_STR("what", tl_money_wording(steps_words, tl_json_get_str(row, "step"))),
           TL_BOOL("formal", strstr(tl_json_get_str(row, "step"), "reminder") == NULL),
           TL_TREE("total", tl_say_row_amount(row, "total_minor")));
    if (tl_json_get_int(row, "debts") > 1)
        tl_json_set(item, "others", tl_say_number(tl_json_get_int(row, "debts") - 1));
    tl_page_saw(page, tl_json_get_str(row, "case"));
}

static void skipped_add(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(page->data, "skipped");

    tl_json_share(item, row, "case");
    tl_json_set(item, "reason", tl_desk_cause(tl_json_get_str(row, "reason")));
    tl_json_set(item, "count", tl_say_number(tl_json_get_int(row, "steps")));
    tl_page_saw(page, tl_json_get_str(row, "case"));
}

static bool names_add(struct tl_page *page, const char *list)
{
    struct tl_json *rows = tl_json_keep(tl_json_get(page->data, list));
    struct tl_why why = {0};
    const enum tl_status status =
        rows != NULL ? tl_case_names_add(page->ws, rows, "pages", &why) : TL_OK;

    tl_json_free(rows);
    return tl_page_is_ok(page, status, &why);
}

static bool rehearsal_set(struct tl_page *page, const struct tl_json *day)
{
    const struct tl_json *messages = tl_json_get(day, "messages");
    const struct tl_json *skipped = tl_json_get(day, "skipped");
    const uint64_t offset = tl_page_offset(page);
    const int64_t spoken = tl_json_get_int(day, "texts") + tl_json_get_int(day, "calls");
    const int64_t all = spoken + tl_json_get_int(day, "emails") + tl_json_get_int(day, "letters");
    struct tl_json *counts = tl_json_object();

    for (size_t i = offset; i < tl_json_count(messages) && i < offset + TL_PAGE_ROWS; i++)
        message_add(page, tl_json_at(messages, i));
    TL_EACH_ITEM (item, skipped)
        skipped_add(page, item);
    TL_SET(counts, TL_TREE("emails", tl_say_number(tl_json_get_int(day, "emails"))),
           TL_TREE("letters", tl_say_number(tl_json_get_int(day, "letters"))),
           TL_TREE("others", tl_say_number(spoken)),
           TL_TREE("skipped", tl_say_number(tl_json_get_int(day, "steps_skipped"))));
    TL_SET(page->data, TL_TREE("counts", counts),
           TL_BOOL("has_messages", offset < tl_json_count(messages)),
           TL_BOOL("has_skipped", tl_json_count(skipped) > 0));
    if (all > (int64_t)tl_json_count(messages))
        tl_json_set(page->data, "first_only", tl_say_number((int64_t)tl_json_count(messages)));
    if (!tl_json_has_str(day, "held", ""))
        tl_json_set_str(page->data, "held", tl_json_get_str(day, "held"));
    tl_page_pager(page,
                  &(struct tl_page_list){.path = "/setup/messages",
                                         .more = offset + TL_PAGE_ROWS < tl_json_count(messages)});
    return names_add(page, "messages") && names_add(page, "skipped");
}

/* While the whole day is being counted.  The count reports a failure itself. */
static bool sample_set(struct tl_page *page)
{
    struct tl_json *sample = NULL;
    const struct tl_json *messages;

    if (tl_dry_run_sample(page->ws, &sample, &(struct tl_why){0}) != TL_OK)
        return true;
    messages = tl_json_get(sample, "messages");
    TL_EACH_ITEM (message, messages)
        message_add(page, message);
    tl_json_set_bool(page->data, "sample", tl_json_count(messages) > 0);
    tl_json_free(sample);
    return names_add(page, "messages");
}

void tl_setup_messages(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {"rehearsal", rehearse};
    const struct tl_json *day;

    if (!steps_read(page))
        return;
    if (!tl_json_get_bool(page->data, "ready")) {
        tl_page_go(page, "/setup");
        return;
    }
    day = tl_page_figures(page, &kind, NULL);
    if (day != NULL ? rehearsal_set(page, day) : sample_set(page))
        tl_page_show(page, "setup/messages", "What would go out");
}

void tl_setup_message(struct tl_page *page)
{
    const struct tl_dry_run_request request = {.case_id = tl_page_exact(page, "case"),
                                               .channel = tl_page_exact(page, "by"),
                                               .step = tl_page_value(page, "step")};
    struct tl_json *message = NULL;
    struct tl_why why = {0};
    const bool is_id =
        strlen(request.case_id) == 32 && strspn(request.case_id, "0123456789abcdef") == 32;
    const enum tl_status status =
        is_id ? tl_dry_run_message(page->ws, &request, &message, &why) : TL_ERR_NOT_FOUND;

    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_page_saw(page, request.case_id);
    TL_SET(page->data, TL_TREE("message", message), TL_STR("case", request.case_id),
           TL_STR("channel", tl_money_wording(channels, request.channel)));
    tl_page_show(page, "setup/message",
                 request.step != NULL ? tl_money_wording(steps_words, request.step) : "Message");
}

/* ---- switching on ---- */

void tl_setup_switch_on(struct tl_page *page)
{
    struct tl_json *values = tl_json_object();
    const struct tl_setting_request request = {.setting = TL_SETTING_MODE,
                                               .values = values,
                                               .reference = tl_page_ref(page),
                                               .staff = page->me.id,
                                               .name = page->me.name,
                                               .wait_ms = ANSWER_WITHIN_MS};
    struct tl_json *change = NULL;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;
    const bool read = steps_read(page);

    TL_SET(values, TL_STR("mode", "live"), TL_STR("time_zone", tl_page_exact(page, "time_zone")));
    if (read && !tl_json_get_bool(page->data, "ready"))
        status = tl_why_set(&why, TL_ERR_USAGE, "finish the first two steps before you go live");
    else if (read)
        status = tl_setting_ask(page->ws, &request, &change, &why);
    if (read && status != TL_OK) {
        tl_page_error_of(page, status, &why);
        if (tl_json_get_bool(page->data, "ready"))
            tl_setup_messages(page);
        else
            tl_page_show(page, "setup/steps", "First steps");
    } else if (read) {
        tl_page_notice(page, "%s",
                       tl_json_get_bool(change, "waiting")
                           ? "you will go live as soon as the daily routine takes your request"
                           : "sending is on");
        tl_page_go(page, "/setup");
    }
    tl_json_free(change);
    tl_json_free(values);
}
