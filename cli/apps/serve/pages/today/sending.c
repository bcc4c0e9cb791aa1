/* Today's messages, those that are unclear, and the switch. */
#include "today.h"

static const struct state {
    const char *state;
    const char *label;
    const char *tone;
} states[] = {{"sent", "Sent", "good"},
              {"sending", "On its way", ""},
              {"calling", "Calling", ""},
              {"batched", "Being written", ""},
              {"printed", "To be mailed", "info"},
              {"unclear", "Unclear", "warn"},
              {"bounced", "Bounced", "bad"},
              {"undelivered", "Not delivered", "bad"},
              {"test", "Test", "info"},
              {NULL, "Not sent", ""}};

static void fill_message(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const char *step = tl_json_get_str(row, "step");
    const struct tl_desk_kind *kind = tl_desk_kind(step);
    const struct state *state = states;

    (void)page;
    while (state->state != NULL && strcmp(state->state, tl_json_get_str(row, "state")) != 0)
        state++;
    tl_json_share(to, row, "id");
    tl_desk_date(to, row, "at");
    TL_SET(to, TL_TREE("channel", tl_say_label(tl_json_get_str(row, "channel"))),
           TL_TREE("step", kind->kind[0] != '\0' ? tl_json_str(kind->one) : tl_say_label(step)),
           TL_STR("label", state->label), TL_STR("tone", state->tone),
           TL_BOOL("unsettled", strcmp(tl_json_get_str(row, "state"), "unclear") == 0),
           TL_TREE("detail", tl_desk_cause(tl_json_get_str(row, "detail"))));
}

static bool add_log(struct tl_page *page, const char *state)
{
    const struct tl_message_filter filter = {
        .state = state, .newest = TL_PAGE_ROWS + 1u, .skip = tl_page_offset(page)};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_json *rows = tl_json_array();
    struct tl_why why = {0};
    const bool went_well = tl_page_is_ok(page, tl_message_log(page->ws, &filter, sink, &why), &why);
    const size_t count = tl_json_count(tl_sink_tree_value(sink));

    for (size_t i = 0; i < count && i < TL_PAGE_ROWS; i++)
        tl_json_add(rows, tl_json_keep(tl_json_at(tl_sink_tree_value(sink), i)));
    tl_json_set(page->data, "rows", tl_desk_rows(page, rows, fill_message));
    tl_page_pager(page, &(struct tl_page_list){
                            .path = "/sending", .keeps = "only", .more = count > TL_PAGE_ROWS});
    tl_json_free(rows);
    return went_well;
}

void tl_desk_sending(struct tl_page *page)
{
    const bool unclear = strcmp(tl_page_exact(page, "only"), "unclear") == 0;
    const struct tl_json *survey = unclear ? NULL : tl_desk_survey(page);

    if (!tl_desk_add_sender(page) || !add_log(page, unclear ? "unclear" : NULL))
        return;
    if (survey != NULL)
        tl_desk_add_outgoing(page, survey);
    tl_json_set_bool(page->data, "needs_person",
                     tl_json_count(tl_json_get(page->data, "batches")) > 0 ||
                         tl_json_get(tl_json_get(page->data, "sender"), "unclear") != NULL);
    tl_json_set_bool(page->data, "only_unclear", unclear);
    tl_desk_show(page, "sending", "sending", "Sending");
}

static void turn(struct tl_page *page, bool on)
{
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_send_switch(page->ws, on, &why), &why))
        return;
    tl_page_notice(page, tl_page_exact(page, "mended")[0] != '\0'
                             ? "held messages go out at the next check"
                         : on ? "sending is no longer paused"
                              : "you have paused sending");
    tl_page_go(page, strcmp(tl_page_exact(page, "from"), "sending") == 0 ? "/sending" : "/");
}

void tl_desk_pause(struct tl_page *page)
{
    turn(page, false);
}

void tl_desk_resume(struct tl_page *page)
{
    turn(page, true);
}

/* ---- one message ---- */

static void fill_whole(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    fill_message(page, to, row);
    tl_json_share(to, row, "address subject text");
}

void tl_desk_message(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *message;

    if (!tl_page_is_ok(page, tl_message_read(page->ws, tl_page_exact(page, "id"), &message, &why),
                       &why))
        return;
    tl_json_set(page->data, "message", tl_desk_row(page, message, fill_whole));
    tl_desk_show(page, "sending", "message", "Message");
}

void tl_desk_message_settle(struct tl_page *page)
{
    const char *word = tl_page_exact(page, "was");
    const bool sent = strcmp(word, "sent") == 0;
    struct tl_why why = {0};
    enum tl_status status =
        sent || strcmp(word, "unsent") == 0
            ? tl_page_run(
                  page, &tl_op_message_resolve,
                  TL_OBJECT(TL_STR("message", tl_page_exact(page, "id")), TL_BOOL("sent", sent)),
                  TL_UNSEEN, &why)
            : tl_why_set(&why, TL_ERR_USAGE, "say whether the message left");

    if (status == TL_ERR_REFUSED)
        status = tl_why_set(&why, status, "somebody has already said whether this message left");
    if (!tl_page_done(page, status == TL_ERR_PARTIAL ? TL_OK : status, &why,
                      sent ? "the message counts as sent" : "the message will be sent again",
                      "/sending"))
        tl_desk_message(page);
}
