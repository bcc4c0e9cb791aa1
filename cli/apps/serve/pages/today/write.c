/* Emails that staff write themselves, and the attachments of replies. */
#include "today.h"

#include "base/mem.h"

#include "tl/outbox.h"

static const char *const file_fields[] = {"file", "file2", "file3"};
#define FILE_FIELDS TL_COUNT(file_fields)

/* False: the page has the error. */
static bool write_email(struct tl_page *page, struct tl_own_message message)
{
    struct tl_message_file file[FILE_FIELDS];
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    struct tl_upload upload;
    enum tl_status status;

    for (size_t i = 0; i < FILE_FIELDS; i++)
        if (tl_page_upload(page, file_fields[i], &upload))
            file[message.file_count++] =
                (struct tl_message_file){.name = upload.name, .bytes = upload.bytes};
    message.files = file;
    message.subject = tl_page_value(page, "subject");
    message.text = tl_page_value(page, "text");
    message.documents = tl_page_values(page, "document");
    message.statement = tl_page_value(page, "statement") != NULL;
    message.approve = (page->can & TL_CAN_MANAGE) != 0;
    message.ref = tl_page_ref(page);
    status = tl_outbox_write(page->ws, &message, sink, &why);
    if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    else if (tl_json_has_str(tl_sink_tree_value(sink), "channel", "portal"))
        tl_page_notice(page, "your answer is on the portal, and the reply is done");
    else
        tl_page_notice(
            page, "%s",
            tl_desk_outbox_news(tl_sink_tree_value(sink), "your email goes out in a moment"));
    if (status != TL_OK &&
        (message.file_count > 0 || message.statement || tl_json_count(message.documents) > 0))
        tl_page_warn(page, "choose the attachments again");
    return status == TL_OK;
}

static void fill_case(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "case");
}

void tl_desk_write(struct tl_page *page)
{
    const char *id = tl_page_exact(page, "case");

    if (strlen(id) != 32 || strspn(id, "0123456789abcdef") != 32 ||
        !tl_desk_add_documents(page, id)) {
        (void)tl_page_refuse(page, 404, "there is no such customer");
        return;
    }
    tl_json_set(page->data, "to", tl_desk_row(page, TL_OBJECT(TL_STR("case", id)), fill_case));
    tl_desk_show(page, "outbox", "write", "Write an email");
}

void tl_desk_write_send(struct tl_page *page)
{
    const struct tl_target target = {.name = tl_page_exact(page, "case"),
                                     .kind = TL_TARGET_INVOICE};

    if (write_email(page, (struct tl_own_message){.target = target}))
        tl_page_go(page, "/outbox");
    else
        tl_desk_write(page);
}

void tl_desk_reply_answer(struct tl_page *page)
{
    struct tl_why why = {0};
    /* One click can do what the assistant suggests, and send the answer that tells of it. */
    const enum tl_status status =
        tl_page_value(page, "intent") != NULL ? tl_desk_suggestion_accept(page, &why) : TL_OK;

    if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK &&
        write_email(page, (struct tl_own_message){.reply = tl_page_exact(page, "id")}))
        tl_page_go(page, "/replies");
    else
        tl_desk_reply(page);
}

/* A stranger chose its content, so it is only ever a download. */
void tl_desk_reply_file(struct tl_page *page)
{
    const size_t place = (size_t)tl_page_number(page, "file", 0) - 1u;
    struct tl_bytes bytes = TL_BYTES_NONE;
    struct tl_why why = {0};
    struct tl_json *reply;
    enum tl_status status = tl_reply_read(page->ws, tl_page_exact(page, "id"), &reply, &why);
    const char *name = tl_json_chars(tl_json_at(tl_json_get(reply, "files"), place));

    if (status == TL_OK)
        status = name != NULL
                     ? tl_message_file(page->ws, tl_json_get_str(reply, "id"), place, &bytes, &why)
                     : TL_ERR_NOT_FOUND;
    if (tl_page_is_ok(page, status, &why)) {
        tl_page_saw(page, tl_json_get_chars(reply, "case"));
        (void)fwrite(bytes.ptr, 1, bytes.len, tl_page_file(page, "application/octet-stream", name));
    }
    tl_mem_free((void *)bytes.ptr);
    tl_json_free(reply);
}
