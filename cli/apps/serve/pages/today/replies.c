/* Replies that wait for a person. */
#include "today.h"

#include "tl/assistant.h"
#include "tl/requests.h"

void tl_desk_replies(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *all;
    int64_t total;

    if (!tl_page_is_ok(page, tl_replies_ranked(page->ws, &all, &why), &why))
        return;
    total = (int64_t)tl_json_count(all);
    tl_json_set(page->data, "needs",
                tl_desk_rows(page, tl_page_slice(page, all), tl_desk_fill_reply));
    tl_json_set(page->data, "waiting", tl_desk_count(total, "reply waits", "replies wait"));
    tl_page_pager(page, &(struct tl_page_list){.path = "/replies", .total = total});
    tl_json_free(all);
    tl_desk_show(page, "replies", "replies", "Replies");
}

static void fill_words(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "id address subject text");
    tl_json_set(to, "channel", tl_say_label(tl_json_get_str(row, "channel")));
    tl_desk_date(to, row, "at");
}

static struct tl_json *answers_of(const struct tl_json *answered)
{
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (row, answered) {
        struct tl_json *to =
            TL_OBJECT(TL_BOOL("by_staff", strcmp(tl_json_get_str(row, "by"), "staff") == 0));

        tl_desk_date(to, row, "at");
        tl_json_share(to, row, "text delivery draft");
        tl_json_add(list, to);
    }
    return list;
}

static struct tl_json *suggestions_of(const struct tl_json *suggested)
{
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (row, suggested) {
        struct tl_json *to = tl_json_object();

        tl_json_share(to, row, "intent act declined invoices");
        tl_json_set(to, "guess", tl_say_label(tl_json_get_str(row, "about")));
        tl_json_set_bool(to, "chooses", tl_json_count(tl_json_get(row, "invoices")) > 1);
        tl_json_add(list, to);
    }
    return list;
}

static struct tl_json *files_of(const struct tl_json *names)
{
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < tl_json_count(names); i++)
        tl_json_add(list, TL_OBJECT(TL_TREE("name", tl_json_keep(tl_json_at(names, i))),
                                    TL_INT("number", (int64_t)i + 1)));
    return list;
}

static bool takes_email(const struct tl_json *reply)
{
    return tl_json_has_str(reply, "channel", "email") && tl_json_get(reply, "case") != NULL &&
           tl_json_get(reply, "address") != NULL && !tl_json_get_bool(reply, "stopped");
}

static void fill_reply(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct tl_desk_about about = tl_desk_about(row);

    fill_words(page, to, row);
    tl_desk_date(to, row, "done_at");
    tl_json_share(to, row, "stopped");
    TL_SET(to, TL_TREE("about", tl_say_label(about.title)), TL_BOOL("safety", about.safety),
           TL_BOOL("legal", about.legal),
           TL_BOOL("portal", strcmp(tl_json_get_str(row, "channel"), "portal") == 0),
           TL_BOOL("scrub", tl_json_has_str(row, "channel", "scrub")),
           TL_BOOL("card", tl_json_has_str(row, "about", "card payment")));
    tl_desk_deadline(to, row, about.safety);
    tl_json_set_bool(to, "recorded",
                     strstr(tl_json_get_str(row, "note"), TL_REQUEST_IS_RECORDED) != NULL);
    tl_json_set_bool(to, "by_email", takes_email(row));
    tl_json_set(to, "files", files_of(tl_json_get(row, "files")));
    tl_json_share(to, row, "note draft_answer did can_undo");
    TL_SET(to, TL_BOOL("acted", tl_json_count(tl_json_get(row, "did")) > 0),
           TL_TREE("suggestions", suggestions_of(tl_json_get(row, "suggestions"))),
           TL_BOOL("suggests", tl_json_count(tl_json_get(row, "suggestions")) > 0),
           TL_TREE("answered", answers_of(tl_json_get(row, "answered"))));
    if (tl_json_get(row, "answers") != NULL) {
        struct tl_json *ours = tl_json_object();

        fill_words(page, ours, tl_json_get(row, "answers"));
        tl_json_set(to, "ours", ours);
    }
}

/* The tree is the caller's. */
static struct tl_json *reply_asked(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *reply;

    (void)tl_page_is_ok(page, tl_reply_read(page->ws, tl_page_exact(page, "id"), &reply, &why),
                        &why);
    return reply;
}

void tl_desk_reply(struct tl_page *page)
{
    struct tl_json *reply = reply_asked(page);

    if (reply == NULL)
        return;
    if (takes_email(reply))
        (void)tl_desk_add_documents(page, tl_json_get_str(reply, "case"));
    tl_json_set(page->data, "reply", tl_desk_row(page, reply, fill_reply));
    tl_desk_show(page, "replies", "reply", "Reply");
}

void tl_desk_reply_done(struct tl_page *page)
{
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_reply_done(page->ws, tl_page_exact(page, "id"), &why), &why))
        return;
    tl_page_notice(page, "the reply is marked done, and holds no reminders any more");
    tl_page_go(page, "/replies");
}

static void show_outcome(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                         const char *notice)
{
    if (!tl_page_done(page, status, why, notice, "/replies/%s", tl_page_exact(page, "id")))
        tl_desk_reply(page);
}

enum tl_status tl_desk_suggestion_accept(struct tl_page *page, struct tl_why *why)
{
    const struct tl_acceptance request = {.id = tl_page_exact(page, "id"),
                                          .intent = tl_page_exact(page, "intent"),
                                          .invoices = tl_page_values(page, "invoice"),
                                          .may_agree = (page->can & TL_CAN_COLLECT) != 0};
    enum tl_status status;

    /* With no box checked, the library would take the likely invoices. */
    if (tl_page_exact(page, "chooses")[0] != '\0' && tl_json_count(request.invoices) == 0)
        status = tl_why_set(why, TL_ERR_USAGE, "choose the invoices that are disputed");
    else if ((page->can & TL_CAN_PROTECT) == 0)
        status = tl_why_set(why, TL_ERR_DENIED, "your role may not accept suggestions");
    else
        status = tl_assistant_accept(page->ws, &request, TL_UNSEEN, why);
    return status;
}

void tl_desk_reply_accept(struct tl_page *page)
{
    struct tl_why why = {0};

    show_outcome(page, tl_desk_suggestion_accept(page, &why), &why,
                 "you accepted the suggestion; see below what the assistant did");
}

void tl_desk_reply_undo(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_assistant_undo(page->ws, tl_page_exact(page, "id"), &why);

    show_outcome(page, status, &why, "the assistant's acts are undone");
}

void tl_desk_reply_stop(struct tl_page *page)
{
    struct tl_json *reply = reply_asked(page);
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (reply == NULL)
        return;
    if (!tl_json_get_bool(reply, "stopped"))
        status = tl_page_run(page, &tl_op_address_stop, TL_OBJECT(TL_SHARED("address", reply)),
                             TL_UNSEEN, &why);
    show_outcome(page, status == TL_ERR_PARTIAL ? TL_OK : status, &why,
                 "no more automatic messages go to this address");
    tl_json_free(reply);
}
