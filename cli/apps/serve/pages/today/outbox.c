/* The outbox, one of its messages, and staff's decisions about it. */
#include "today.h"

#include "base/today.h"

#include "tl/entry.h"
#include "tl/outbox.h"

static const struct state {
    const char *state;
    const char *label;
    const char *tone;
    bool needs_person;
} states[] = {{"now", "Sending now", "good", false},
              {"approval", "Needs approval", "warn", true},
              {"changed", "Check your words", "warn", true},
              {"blocked", "Cannot go out", "bad", true},
              {"paused", "Paused", "warn", false},
              {"skipped", "Skipped", "", false},
              {NULL, "Planned", "info", false}};

static const struct state *state_of(const struct tl_json *row)
{
    const struct state *state = states;

    while (state->state != NULL && !tl_json_has_str(row, "state", state->state))
        state++;
    return state;
}

static struct tl_json *title_of(const struct tl_json *row)
{
    static const char *const levels[] = {"Reminder", "First reminder", "Second reminder",
                                         "Later reminder"};
    const char *step = tl_json_get_str(row, "step");
    const struct tl_desk_kind *kind = tl_desk_kind(step);

    if (strcmp(step, "reminder") == 0)
        return tl_json_str(levels[(uint64_t)tl_json_get_int(row, "level") % 4u]);
    if (strcmp(step, "dispute_answer") == 0) /* as work, it is the dispute itself */
        return tl_json_str("Answer to a dispute");
    return kind->kind[0] != '\0' ? tl_json_str(kind->one) : tl_say_label(step);
}

static void fill_row(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct state *state = state_of(row);
    int32_t day = tl_today();

    (void)page;
    if (tl_json_has_str(row, "state", "paused"))
        tl_json_set_str(to, "day", "No day yet");
    else if (!tl_date_parse(tl_bytes_str(tl_json_get_str(row, "on")), &day) || day <= tl_today())
        tl_json_set_str(to, "day", "Today");
    else
        tl_json_set(to, "day", day == tl_today() + 1 ? tl_json_str("Tomorrow") : tl_say_day(day));
    tl_json_share(to, row, "id version edited");
    TL_SET(to, TL_TREE("what", title_of(row)),
           TL_TREE("channel", tl_say_label(tl_json_get_str(row, "channel"))),
           TL_TREE("total", tl_json_get_int(row, "total_minor") != 0
                                ? tl_say_row_amount(row, "total_minor")
                                : NULL),
           TL_TREE("others", tl_desk_count(tl_json_get_int(row, "debts") - 1, "more", "more")),
           TL_STR("label", state->state == NULL && tl_json_get_bool(row, "approved")
                               ? "Approved"
                               : state->label),
           TL_STR("tone", state->tone),
           TL_BOOL("unapproved", tl_json_has_str(row, "state", "approval")),
           TL_TREE("waits", tl_desk_cause(tl_json_get_str(row, "waits"))));
}

/* ---- the list ---- */

static enum tl_status survey(struct tl_workspace *ws, const struct tl_json *args,
                             struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status = tl_outbox_list(ws, false, sink, why);

    (void)args;
    if (status == TL_OK || status == TL_ERR_REFUSED) {
        *out = tl_json_object();
        tl_json_set(*out, "rows", tl_json_keep(tl_sink_tree_value(sink)));
        tl_json_set_bool(*out, "not_set_up", status == TL_ERR_REFUSED);
        status = TL_OK;
    }
    tl_sink_free(sink);
    return status;
}

/* A decision makes it a new count. */
static const struct tl_json *outbox_of(struct tl_page *page, const struct tl_outbox_standing *now)
{
    static const struct tl_figures_kind kind = {.name = "outbox", .count = survey};

    return tl_page_figures(page, &kind, tl_json_int(now->changes));
}

static int64_t count_waiting(const struct tl_json *rows, bool today)
{
    int64_t count = 0;
    char day[11];

    tl_date_text(day, tl_today());
    TL_EACH_ITEM (row, rows)
        count +=
            state_of(row)->needs_person && (!today || strcmp(tl_json_get_str(row, "on"), day) <= 0);
    return count;
}

bool tl_desk_add_outbox(struct tl_page *page, struct tl_json *tasks)
{
    struct tl_outbox_standing now;
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_outbox_standing(page->ws, &now, &why), &why))
        return false;
    if (now.may_wait && (page->can & TL_CAN_COLLECT) != 0)
        tl_desk_task(tasks,
                     tl_desk_count(count_waiting(tl_json_get(outbox_of(page, &now), "rows"), true),
                                   "message waits in the outbox for approval or a second look",
                                   "messages wait in the outbox for approval or a second look"),
                     "/outbox?only=waiting", "Open the outbox");
    return true;
}

void tl_desk_outbox(struct tl_page *page)
{
    const bool only = strcmp(tl_page_exact(page, "only"), "waiting") == 0;
    const uint64_t from = tl_page_offset(page);
    struct tl_outbox_standing now;
    struct tl_why why = {0};
    const struct tl_json *outbox;
    const struct tl_json *all;
    struct tl_json *rows;
    uint64_t total = 0;

    if (!tl_page_is_ok(page, tl_outbox_standing(page->ws, &now, &why), &why) ||
        !tl_desk_add_sender(page))
        return;
    outbox = outbox_of(page, &now);
    if (outbox == NULL && tl_page_defer(page))
        return;
    all = tl_json_get(outbox, "rows");
    rows = tl_json_array();
    TL_EACH_ITEM (item, all) {
        if (only && !state_of(item)->needs_person)
            continue;
        if (total >= from && total < from + TL_PAGE_ROWS)
            tl_json_add(rows, tl_json_keep(item));
        total++;
    }
    tl_json_set(page->data, "rows", tl_desk_rows(page, rows, fill_row));
    tl_json_free(rows);
    tl_json_share(page->data, outbox, "not_set_up");
    TL_SET(page->data, TL_BOOL("only_waiting", only),
           TL_BOOL("cut", tl_json_count(all) >= TL_OUTBOX_ROWS),
           TL_TREE("waiting",
                   tl_desk_count(count_waiting(all, false), "message waits", "messages wait")),
           TL_BOOL("thanks", now.thanks));
    tl_json_set_bool(page->data, "approves_none", now.approval == TL_APPROVE_NONE);
    tl_json_set_bool(page->data, "approves_demands", now.approval == TL_APPROVE_DEMANDS);
    tl_json_set_bool(page->data, "approves_all", now.approval == TL_APPROVE_ALL);
    tl_page_pager(
        page, &(struct tl_page_list){.path = "/outbox", .keeps = "only", .total = (int64_t)total});
    tl_desk_show(page, "outbox", "outbox", "Outbox");
}

void tl_desk_outbox_approval(struct tl_page *page)
{
    const char *word = tl_page_exact(page, "approval");
    struct tl_why why = {0};
    const enum tl_status status =
        tl_page_run(page, &tl_op_outbox_approval,
                    tl_page_args(page, &tl_op_outbox_approval, "approval"), TL_UNSEEN, &why);

    if (!tl_page_done(page, status, &why,
                      strcmp(word, "none") == 0  ? "messages go out without approval"
                      : strcmp(word, "all") == 0 ? "every message now waits for approval"
                                                 : "demands now wait for approval",
                      "/outbox"))
        tl_desk_outbox(page);
}

void tl_desk_outbox_thanks(struct tl_page *page)
{
    const bool on = strcmp(tl_page_exact(page, "thanks"), "on") == 0;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_page_run(page, &tl_op_outbox_thanks, tl_page_args(page, &tl_op_outbox_thanks, "thanks"),
                    TL_UNSEEN, &why);

    if (!tl_page_done(page, status, &why,
                      on ? "customers now get thanks for their payments"
                         : "customers get no thanks for payments",
                      "/outbox"))
        tl_desk_outbox(page);
}

/* ---- one message ---- */

static void fill_message(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    static const char *const decisions[][2] = {{"edit", "may_edit"},
                                               {"approve", "may_approve"},
                                               {"now", "may_now"},
                                               {"skip", "may_skip"},
                                               {"reset", "may_reset"}};
    const struct tl_json *can = tl_json_get(row, "can");
    bool fixed = true;

    fill_row(page, to, row);
    tl_json_share(to, row, "to copies subject text own_text files reply");
    for (size_t i = 0; i < TL_COUNT(decisions); i++) {
        tl_json_set_bool(to, decisions[i][1], tl_json_get_bool(can, decisions[i][0]));
        fixed = fixed && !tl_json_get_bool(can, decisions[i][0]);
    }
    tl_json_set_bool(to, "fixed", fixed);
    /* The id of a step's message has its kind after a hyphen. */
    TL_SET(to, TL_BOOL("own", strchr(tl_json_get_str(row, "id"), '-') == NULL),
           TL_BOOL("written", tl_json_get(row, "total_minor") == NULL),
           TL_BOOL("demand", tl_json_has_str(row, "step", "demand")),
           TL_BOOL("changed", tl_json_has_str(row, "state", "changed")),
           TL_BOOL("skipped", tl_json_has_str(row, "state", "skipped")),
           TL_BOOL("has_look", tl_json_get(row, "html") != NULL));
}

/* The tree is the caller's.  NULL: the page has answered. */
static struct tl_json *message_asked(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_outbox_show(page->ws, tl_page_exact(page, "id"), sink, &why);
    struct tl_json *message = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;

    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_REFUSED)
        (void)tl_page_refuse(page, 404,
                             "this message is no longer in the outbox; if it has gone out, it is "
                             "in the customer's history");
    else
        (void)tl_page_is_ok(page, status, &why);
    return message;
}

void tl_desk_outbox_message(struct tl_page *page)
{
    struct tl_json *message = message_asked(page);

    if (message == NULL)
        return;
    tl_json_set(page->data, "message", tl_desk_row(page, message, fill_message));
    tl_desk_show(page, "outbox", "planned", "Message");
}

void tl_desk_outbox_look(struct tl_page *page)
{
    struct tl_json *message = message_asked(page);

    if (message != NULL && tl_json_get(message, "html") == NULL) {
        (void)tl_page_refuse(page, 404, "this message is plain text");
    } else if (message != NULL) {
        tl_page_saw(page, tl_json_get_str(message, "case"));
        (void)fputs(tl_json_get_str(message, "html"), tl_page_document(page));
    }
    tl_json_free(message);
}

const char *tl_desk_outbox_news(const struct tl_json *message, const char *done)
{
    if (tl_json_has_str(message, "state", "approval"))
        return "it is saved, and waits for a manager's approval";
    return tl_json_get(message, "waits") != NULL && tl_json_has_str(message, "state", "now")
               ? "it is saved, but cannot go out yet; the outbox says why"
               : done;
}

static void decide(struct tl_page *page, enum tl_outbox_act act, const char *done)
{
    const char *text = tl_page_value(page, "text");
    const struct tl_outbox_decision decision = {.id = tl_page_exact(page, "id"),
                                                .act = act,
                                                .seen = tl_page_value(page, "version"),
                                                .subject = tl_page_value(page, "subject"),
                                                .text = text != NULL ? text : "",
                                                .approve = act == TL_OUTBOX_NOW &&
                                                           (page->can & TL_CAN_MANAGE) != 0};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_outbox_decide(page->ws, &decision, sink, &why);
    const struct tl_json *now = tl_sink_tree_value(sink);

    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        tl_desk_outbox_message(page);
    } else if (act == TL_OUTBOX_EDIT && !tl_json_has_str(now, "state", "now")) {
        tl_page_notice(page, "%s", done);
        tl_page_go(page, "/outbox/%s", tl_json_get_str(now, "id"));
    } else {
        tl_page_notice(page, "%s", act == TL_OUTBOX_RESET ? done : tl_desk_outbox_news(now, done));
        tl_page_go(page, "/outbox");
    }
}

void tl_desk_outbox_edit(struct tl_page *page)
{
    decide(page, TL_OUTBOX_EDIT, "your words are saved");
}

void tl_desk_outbox_approve(struct tl_page *page)
{
    decide(page, TL_OUTBOX_APPROVE, "the message is approved");
}

void tl_desk_outbox_now(struct tl_page *page)
{
    decide(page, TL_OUTBOX_NOW, "the message goes out in a moment");
}

void tl_desk_outbox_skip(struct tl_page *page)
{
    decide(page, TL_OUTBOX_SKIP, "that message will not go out");
}

void tl_desk_outbox_reset(struct tl_page *page)
{
    decide(page, TL_OUTBOX_RESET, "the message is as the schedule has it");
}
