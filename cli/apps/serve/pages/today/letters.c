/* A batch of letters: its PDF, the letters to take out, and the day of mailing. */
#include "today.h"

#include "base/date_read.h"
#include "base/today.h"
#include "messages/mailing_time.h"

#include "tl/outbox.h"

static void fill_pulled(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_set_int(to, "place", tl_json_get_int(row, "place"));
    tl_json_set(to, "reason", tl_desk_cause(tl_json_get_str(row, "reason")));
}

static void fill_enclosures(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "place documents");
}

static bool add_enclosures(struct tl_page *page, const char *batch)
{
    struct tl_why why = {0};
    struct tl_json *rows;

    if (!tl_page_is_ok(page, tl_outbox_enclosures(page->ws, batch, &rows, &why), &why))
        return false;
    tl_json_set(page->data, "enclosures", tl_desk_rows(page, rows, fill_enclosures));
    tl_json_free(rows);
    return true;
}

void tl_desk_batch(struct tl_page *page)
{
    const char *name = tl_page_exact(page, "batch");
    const struct tl_json *batches;
    struct tl_why why = {0};
    struct tl_sink *sink = tl_page_sink(page);

    if (!tl_desk_add_sender(page) || !add_enclosures(page, name))
        return;
    batches = tl_json_get(page->data, "batches");
    TL_EACH_ITEM (batch, batches)
        if (strcmp(tl_json_get_str(batch, "batch"), name) == 0)
            tl_json_set(page->data, "open", tl_json_keep(batch));
    tl_json_set_str(page->data, "today", TL_DATE(tl_today()));
    if (tl_page_is_ok(page, tl_letters_pulled(page->ws, name, sink, &why), &why)) {
        tl_json_set(page->data, "rows", tl_desk_rows(page, tl_sink_tree_value(sink), fill_pulled));
        tl_desk_show(page, "sending", "batch", "Letters to mail");
    }
}

void tl_desk_batch_file(struct tl_page *page)
{
    const char *batch = tl_page_exact(page, "batch");
    struct tl_json *cases = tl_json_array();
    struct tl_why why = {0};
    enum tl_status status;
    TL_TEXT(name, "%.*s.pdf", (int)strspn(batch, "abcdefghijklmnopqrstuvwxyz0123456789-"), batch);

    status =
        tl_letters_file(page->ws, batch, tl_page_file(page, "application/pdf", name), cases, &why);
    if (tl_page_is_ok(page, status, &why))
        TL_EACH_ITEM (item, cases)
            tl_page_saw(page, tl_json_chars(item));
    tl_json_free(cases);
}

void tl_desk_batch_pull(struct tl_page *page)
{
    const char *name = tl_page_exact(page, "batch");
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_letters_pull(page->ws, name, sink, &why);

    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        tl_desk_batch(page);
    } else {
        if (tl_json_count(tl_sink_tree_value(sink)) == 0)
            tl_page_notice(page, "every letter of this batch is still right");
        else
            tl_page_warn(page, "take out the letters that are listed here, and shred them");
        tl_page_go(page, "/sending/letters/%s", name);
    }
}

static enum tl_status end_batch(struct tl_page *page, bool mailed, uint64_t *count,
                                struct tl_why *why)
{
    struct tl_batch_request request = {.batch = tl_page_exact(page, "batch"),
                                       .end = mailed ? TL_LETTERS_MAILED : TL_LETTERS_CANCELED,
                                       .date.given = mailed,
                                       .only_current =
                                           mailed && tl_page_value(page, "anyway") == NULL};
    enum tl_status status;

    if (!mailed && strcmp(tl_page_exact(page, "end"), "canceled") != 0)
        return tl_why_set(why, TL_ERR_USAGE, "say whether the letters were mailed");
    if (mailed && !tl_date_parse(tl_bytes_str(tl_page_exact(page, "date")), &request.date.days))
        return tl_why_field(why, TL_ERR_USAGE, "date", "enter the day on which they were mailed");
    status = tl_letters_end_at(page->ws, &request, tl_page_exact(page, "time"), count, why);
    if (status == TL_ERR_REFUSED && why->field != NULL && strcmp(why->field, "outdated") == 0)
        return tl_why_field(
            why, status, "anyway",
            "some letters are outdated, so nothing was recorded. Check for outdated "
            "letters, or confirm that they were mailed too and say when");
    return status;
}

static bool has_pulled(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why ignored = {0};
    const bool any =
        tl_letters_pulled(page->ws, tl_page_exact(page, "batch"), sink, &ignored) == TL_OK &&
        tl_json_count(tl_sink_tree_value(sink)) > 0;

    return any;
}

void tl_desk_batch_end(struct tl_page *page)
{
    const bool mailed = strcmp(tl_page_exact(page, "end"), "mailed") == 0;
    struct tl_why why = {0};
    struct tl_json *letters;
    uint64_t count = 0;
    const enum tl_status status = end_batch(page, mailed, &count, &why);

    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        tl_desk_batch(page);
        return;
    }
    if (mailed && tl_messages_record(page->ws, &why) != TL_OK)
        tl_page_warn(page, "the cases will show them after the sender's next round");
    letters = tl_say_count((int64_t)count, "letter is", "letters are");
    tl_page_notice(page, "%s %s%s", tl_json_chars(letters),
                   mailed ? "marked as mailed" : "canceled, and due again",
                   has_pulled(page) ? ", not counting what you took out" : "");
    tl_json_free(letters);
    tl_page_go(page, "/sending");
}
