/* The page of one case. */
#include "private.h"

#include "base/moment.h"
#include "vault/invoice_fields.h"

#include "web/operations.h"

#include "tl/attachments.h"
#include "tl/guest_work.h"

static void add_figure(struct tl_json *figures, const char *label, struct tl_json *value,
                       const char *before, const struct tl_json *date)
{
    struct tl_json *day = tl_say_date(date);
    struct tl_json *figure = TL_OBJECT(
        TL_STR("label", label), TL_TREE("value", value != NULL ? value : tl_json_str("None")));

    if (day != NULL)
        tl_json_set(figure, "note", tl_say("%s %s", before, tl_json_chars(day)));
    tl_json_free(day);
    tl_json_add(figures, figure);
}

static struct tl_json *figures_of(const struct tl_json *s)
{
    const int64_t currency = tl_json_get_int(s, "currency");
    const int64_t net = tl_json_get_int(s, "net_minor");
    const int64_t days = tl_json_get_int(s, "days_past_due");
    struct tl_json *figures = tl_json_array();

    add_figure(figures, net < 0 ? "Credit" : "Owed", tl_say_money(net < 0 ? -net : net, currency),
               "", NULL);
    add_figure(figures, "Past due",
               days > 0 ? tl_say_count(days, "day", "days") : tl_json_str("No"), "due on",
               tl_json_get(s, "due_on"));
    add_figure(figures, "Last payment",
               tl_say_amount(tl_json_get(s, "last_paid_minor"), tl_json_get(s, "currency")), "on",
               tl_json_get(s, "last_paid_on"));
    if (tl_json_get(s, "calls") != NULL)
        add_figure(figures, "Calls in 7 days",
                   tl_say("%" PRId64 " of %" PRId64, tl_json_get_int(s, "calls"),
                          tl_json_get_int(s, "calls_allowed")),
                   "last contact on", tl_json_get(s, "contacted_on"));
    else
        add_figure(figures, "Last contact", tl_say_date(tl_json_get(s, "contacted_on")), "", NULL);
    return figures;
}

static struct tl_json *channels_of(struct tl_page *page, const struct tl_json *s)
{
    const struct tl_json *channels = tl_json_get(s, "channels");
    struct tl_json *card = tl_json_object();
    struct tl_json *items = tl_json_array();
    struct tl_moment now;

    TL_EACH_ITEM (each, channels) {
        const char *channel = tl_json_get_str(each, "channel");
        struct tl_json *item =
            TL_OBJECT(TL_TREE("title", tl_say_label(channel)),
                      TL_STR("icon", strcmp(channel, "call") == 0 ? "phone" : channel));

        if (strcmp(channel, "call") == 0 && tl_json_get_bool(each, "allowed"))
            tl_json_set_str(item, "number", tl_json_get_str(tl_json_get(s, "person"), "phone"));
        tl_json_share_given(item, each, "allowed");
        tl_json_share_given(item, each, "reasons");
        tl_json_add(items, item);
    }
    tl_json_set(card, "channels", items);
    if (tl_moment_read(tl_bytes_str(tl_json_get_str(s, "local_time")), &now) == TL_OK)
        tl_json_set(card, "there", tl_say_minute(tl_moment_minute(&now)));
    if (tl_json_count(channels) == 0)
        tl_json_set(card, "nobody",
                    tl_json_get_bool(s, "ended")
                        ? tl_json_str("No. This case is closed.")
                        : tl_say("Leave that to %s, which has the case.",
                                 tl_page_member(page, tl_json_get_str(s, "holder"))));
    return card;
}

static struct tl_json *sums_of(const struct tl_json *s)
{
    const struct tl_json *sums = tl_json_get(s, "sums");
    struct tl_json *items = tl_json_array();

    for (size_t i = 0; i < tl_json_count(sums); i++) {
        const int64_t minor = tl_json_get_int(tl_json_at(sums, i), "amount_minor");
        struct tl_json *money =
            tl_say_money(minor < 0 ? -minor : minor, tl_json_get_int(s, "currency"));
        struct tl_json *item = tl_json_object();

        tl_json_share_given(item, tl_json_at(sums, i), "what");
        tl_json_set(item, "amount",
                    tl_say("%s%s",
                           minor < 0 ? "− "
                           : i > 0   ? "+ "
                                     : "",
                           tl_json_chars(money)));
        tl_json_free(money);
        tl_json_add(items, item);
    }
    return items;
}

static struct tl_json *placed_of(struct tl_page *page, const struct tl_json *s)
{
    struct tl_json *placed = tl_case_event(page, tl_json_get(s, "placed"));

    tl_json_set(placed, "question",
                tl_say(strcmp(tl_json_get_str(s, "placement"), "placed") == 0
                           ? "Why is this case with %s?"
                           : "Why was this case offered to %s?",
                       tl_page_member(page, tl_json_get_str(s, "agency"))));
    tl_json_set_bool(placed, "by_rule",
                     strcmp(tl_json_get_str(tl_json_get(s, "placed"), "kind"), "decision") == 0);
    return placed;
}

static void add_documents(const struct tl_open_case *c)
{
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_json *items = tl_json_array();
    struct tl_why why = {0};
    const enum tl_status status = tl_attachments(
        c->page->ws, &(struct tl_attachment_request){.case_name.name = c->id}, sink, &why);
    const bool read = status == TL_OK;
    const struct tl_json *rows = read ? tl_sink_tree_value(sink) : NULL;

    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = TL_OBJECT(TL_STR("file", tl_json_get_str(row, "name")[0] != '\0'
                                                            ? tl_json_get_str(row, "name")
                                                            : "Document"));

        tl_json_set(
            item, "kind",
            tl_say_label(tl_invoice_is_pdf(row) ? "invoice" : tl_json_get_str(row, "kind")));
        tl_json_set(item, "when", tl_say_date(tl_json_get(row, "attached_on")));
        if (strcmp(tl_json_get_str(row, "state"), "here") == 0)
            tl_json_set(item, "link",
                        tl_say("%s/documents/%" PRId64, c->path, tl_json_get_int(row, "document")));
        else
            tl_json_set(item, "state", tl_say_label(tl_json_get_str(row, "state")));
        tl_json_add(items, item);
    }
    if (!read)
        tl_json_set(c->page->data, "no_documents",
                    tl_say_sentence(status == TL_ERR_DENIED
                                        ? "you see its documents only while you have the case"
                                        : why.text));
    tl_json_set(c->page->data, "documents", items);
}

/* False: it has answered. */
static bool add_requests(const struct tl_open_case *c)
{
    const struct tl_json *result = tl_page_ask(
        c->page, &tl_op_client_requests, TL_OBJECT(TL_STR("case", c->id), TL_BOOL("all", true)));
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(result, "requests"))
        tl_json_add(items,
                    TL_OBJECT(TL_SHARED("text", row),
                              TL_BOOL("waits", tl_json_has_str(row, "state", "open")),
                              TL_TREE("asked", tl_say_date(tl_json_get(row, "asked_on"))),
                              TL_TREE("answered", tl_say_date(tl_json_get(row, "answered_on")))));
    tl_json_set(c->page->data, "requests", items);
    return result != NULL;
}

void tl_case_page(struct tl_page *page)
{
    struct tl_json *data = page->data;
    struct tl_open_case c;

    /* The page of a case that has left an agency is its closed file. */
    if (!tl_case_open_or(&c, page, tl_closed_file_page))
        return;
    tl_json_set(data, "figures", figures_of(c.standing));
    tl_json_set(data, "sums", sums_of(c.standing));
    if (tl_json_get_int(c.standing, "net_minor") > 0 && !tl_json_get_bool(c.standing, "ended"))
        tl_json_set(data, "prediction", tl_case_prediction(page, c.id));
    tl_json_share_given(data, c.standing, "next_title");
    tl_json_share_given(data, c.standing, "next_detail");
    tl_json_share_given(data, c.standing, "person");
    tl_json_share_given(data, c.standing, "script");
    tl_json_share_given(data, c.standing, "customer");
    tl_json_set_bool(data, "call_is_due",
                     tl_json_get_bool(c.standing, "next_is_due") &&
                         strstr("call campaign", tl_json_get_str(c.standing, "next_step")) != NULL);
    if (tl_json_get(c.standing, "placed") != NULL)
        tl_json_set(data, "placed", placed_of(page, c.standing));
    if ((page->can & TL_CAN_PERSONAL) != 0) {
        tl_json_set(data, "contact", channels_of(page, c.standing));
        add_documents(&c);
        tl_case_addresses(&c);
    }
    tl_case_offer_forms(&c, NULL);
    if (tl_json_has_str(c.standing, "placement", "placed") && !add_requests(&c))
        return;
    if (tl_case_history(&c, c.path, false))
        tl_page_show(page, "case/case", "Case");
}
