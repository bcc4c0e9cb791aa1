/* What goes out today, what is blocked, and the state of the sender. */
#include "today.h"

#include "pipeline/ways.h"

static void add_faults(struct tl_json *sender, const struct tl_json *texts)
{
    struct tl_json *faults = tl_json_array();

    TL_EACH_ITEM (text, texts)
        tl_json_add(faults, tl_desk_cause(tl_json_chars(text)));
    tl_json_set(sender, "faults", faults);
    tl_json_set_bool(sender, "has_fault", tl_json_count(texts) > 0);
}

/* The sender's last pass named the gate's cause first, and then each closed channel, as in "email:
 * ...".  The first may have ended since, as when a new list was uploaded. */
static const char *still_held(struct tl_page *page, const char *held)
{
    if (tl_json_get_bool(page->data, "gate_holds"))
        return held;
    while (held != NULL) {
        for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
            if (tl_begins_with(held, tl_ways[way].word) && held[strlen(tl_ways[way].word)] == ':')
                return held;
        held = strstr(held, "; ");
        held = held != NULL ? held + 2 : NULL;
    }
    return "";
}

bool tl_desk_add_sender(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *state;
    struct tl_json *sender;
    struct tl_json *batches;
    const char *mode;

    if (!tl_desk_add_holds(page) ||
        !tl_page_is_ok(page, tl_send_state(page->ws, &state, &why), &why))
        return false;
    sender = tl_json_object();
    batches = tl_json_array();
    mode = tl_json_get_str(state, "mode");
    tl_json_set_bool(sender, mode[0] != '\0' ? mode : "never", true);
    tl_desk_date(sender, state, "pass_at");
    tl_desk_date(sender, state, "paused_at");
    if (tl_json_get(state, "paused_at") == NULL && strcmp(mode, "list") != 0)
        tl_json_set(sender, "held",
                    tl_desk_cause(still_held(page, tl_json_get_str(state, "held"))));
    add_faults(sender, tl_json_get(state, "faults"));
    tl_json_set(sender, "unclear",
                tl_desk_count(tl_json_get_int(state, "unclear"), "message", "messages"));
    TL_EACH_ITEM (batch, tl_json_get(state, "batches")) {
        struct tl_json *row = tl_json_object();

        tl_json_share(row, batch, "batch has_file");
        tl_desk_date(row, batch, "day");
        tl_json_set(row, "letters",
                    tl_say_count(tl_json_get_int(batch, "letters"), "letter", "letters"));
        tl_json_set(
            row, "outdated",
            tl_desk_count(tl_json_get_int(batch, "outdated"), "is outdated", "are outdated"));
        tl_json_add(batches, row);
    }
    tl_json_set(page->data, "sender", sender);
    tl_json_set(page->data, "batches", batches);
    tl_json_free(state);
    return true;
}

static struct tl_json *owed_of(const struct tl_json *sums)
{
    struct tl_json *amounts = tl_json_array();

    TL_EACH_ITEM (sum, sums)
        tl_json_add(amounts,
                    tl_say_amount(tl_json_get(sum, "owed_minor"), tl_json_get(sum, "currency")));
    return amounts;
}

static void set_remedy(const struct tl_page *page, struct tl_json *to, const struct tl_json *cause)
{
    const char *path = tl_json_get_str(cause, "page");
    const unsigned needed = strstr(path, "/state") != NULL ? TL_CAN_DECIDE : TL_CAN_MANAGE;

    if (tl_json_get(cause, "remedy") != NULL)
        tl_json_set(to, "remedy", tl_say_sentence(tl_json_get_str(cause, "remedy")));
    if (path[0] != '\0' && (page->can & needed) != 0)
        tl_json_set_str(to, "mend", path);
}

static struct tl_json *blocked_of(struct tl_page *page, const struct tl_json *survey)
{
    const struct tl_json *blocked = tl_json_get(survey, "blocked");
    const bool cites = tl_json_get_int(blocked, "count") > 0 && tl_page_shows_consumer_law(page);
    const struct tl_json *causes = tl_json_get(blocked, "causes");
    struct tl_json *shown = tl_json_object();
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < tl_json_count(causes); i++) {
        const struct tl_json *cause = tl_json_at(causes, i);
        struct tl_json *row = tl_json_object();

        tl_json_share(row, cause, "key");
        set_remedy(page, row, cause);
        tl_json_set(row, "owed", owed_of(tl_json_get(cause, "sums")));
        if (cites)
            tl_json_share(row, cause, "citation");
        tl_json_set(row, "text", tl_desk_cause(tl_json_get_str(cause, "text")));
        tl_json_set(row, "count", tl_say_number(tl_json_get_int(cause, "count")));
        tl_json_add(rows, row);
    }
    TL_SET(shown,
           TL_TREE("debts", tl_desk_count(tl_json_get_int(blocked, "count"), "debt", "debts")),
           TL_TREE("causes", rows));
    return shown;
}

void tl_desk_add_outgoing(struct tl_page *page, const struct tl_json *survey)
{
    static const char *const channels[][3] = {{"email", "email", "emails"},
                                              {"text", "text", "texts"},
                                              {"push", "push notification", "push notifications"},
                                              {"whatsapp", "WhatsApp message", "WhatsApp messages"},
                                              {"voice", "recorded call", "recorded calls"},
                                              {"letter", "letter", "letters"}};
    const struct tl_json *sent = tl_json_get(survey, "sent");
    struct tl_json *out = tl_json_object();
    struct tl_json *counts = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(channels); i++)
        if (tl_json_get_int(sent, channels[i][0]) > 0)
            tl_json_add(counts, tl_say_count(tl_json_get_int(sent, channels[i][0]), channels[i][1],
                                             channels[i][2]));
    TL_SET(out, TL_TREE("sent", tl_say_number(tl_json_get_int(sent, "count"))),
           TL_TREE("channels", counts),
           TL_TREE("to_come", tl_desk_count(tl_json_get_int(survey, "planned"), "debt", "debts")),
           TL_TREE("listed", tl_desk_count(tl_json_get_int(survey, "listed"), "debt", "debts")));
    tl_json_set(page->data, "out", out);
    tl_json_set(page->data, "blocked", blocked_of(page, survey));
}

/* ---- the cases behind a cause ---- */

static void fill_owed(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_set(to, "owed",
                tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency")));
}

void tl_desk_blocked(struct tl_page *page)
{
    const struct tl_today_part part = {.survey = tl_desk_survey(page),
                                       .of = tl_page_exact(page, "cause"),
                                       .from = tl_page_offset(page),
                                       .count = TL_PAGE_ROWS};
    struct tl_why why = {0};
    struct tl_json *list;
    TL_EMPTY_TEXT(path);
    const enum tl_status status = tl_today_blocked(page->ws, &part, &list, &why);

    if (status != TL_ERR_NOT_FOUND && !tl_page_is_ok(page, status, &why))
        return;
    if (status == TL_OK) {
        const struct tl_json *cause = tl_json_get(list, "cause");

        tl_text_set(&path, "/sending/blocked/%s", tl_json_get_str(cause, "key"));
        tl_json_set(page->data, "cause", tl_desk_cause(tl_json_get_str(cause, "text")));
        if (tl_page_shows_consumer_law(page))
            tl_json_share(page->data, cause, "citation");
        tl_json_set(page->data, "debts",
                    tl_say_count(tl_json_get_int(list, "total"), "debt", "debts"));
        tl_json_set(page->data, "rows", tl_desk_rows(page, tl_json_get(list, "rows"), fill_owed));
        tl_page_pager(
            page, &(struct tl_page_list){.path = path, .total = tl_json_get_int(list, "total")});
    }
    tl_json_free(list);
    tl_desk_show(page, "sending", "blocked", "Blocked today");
}
