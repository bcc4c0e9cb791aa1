/* Takes an upload, and a person's answers and decisions about it. */
#include "money.h"

#include "tl/uploads.h"

static struct tl_upload_file file_of(struct tl_page *page, const char *field)
{
    struct tl_upload upload;

    if (!tl_page_upload(page, field, &upload))
        return (struct tl_upload_file){.name = NULL};
    return (struct tl_upload_file){upload.name, upload.bytes};
}

static void add(struct tl_page *page, struct tl_upload_request request, const char *field)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    char id[TL_UPLOAD_ID_TEXT];
    struct tl_why why = {0};

    request.owner = owner.text;
    request.reference = tl_page_ref(page);
    request.config = page->seat;
    if (tl_upload_add(page->uploads, &request, id, &why) == TL_OK) {
        tl_page_go(page, "/money/uploads/%s", id);
        return;
    }
    tl_page_error(page, field, "%s", why.text);
    tl_money_overview(page);
}

void tl_money_upload_list(struct tl_page *page)
{
    struct tl_json *options = tl_json_object();

    if (tl_page_value(page, "source") != NULL)
        tl_json_set_str(options, "source", tl_page_value(page, "source"));
    add(page,
        (struct tl_upload_request){.kind = TL_UPLOAD_LIST,
                                   .file = file_of(page, "list"),
                                   .customers = file_of(page, "customers"),
                                   .options = options},
        "list");
    tl_json_free(options);
}

void tl_money_upload_bank(struct tl_page *page)
{
    add(page,
        (struct tl_upload_request){.kind = TL_UPLOAD_BANK, .file = file_of(page, "statement")},
        "statement");
}

void tl_money_load_undo(struct tl_page *page)
{
    add(page,
        (struct tl_upload_request){.kind = TL_UPLOAD_UNDO, .run = tl_page_number(page, "run", 0)},
        NULL);
}

static void decided(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    if (status == TL_OK) {
        tl_page_go(page, "/money/uploads/%s", tl_page_exact(page, "upload"));
        return;
    }
    if (status != TL_ERR_NOT_FOUND)
        tl_page_error(page, NULL, "%s", why->text);
    tl_money_upload_page(page);
}

void tl_money_answer(struct tl_page *page)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    const struct tl_upload_name name = {tl_page_exact(page, "upload"), owner.text, page->seat};
    struct tl_json *options = tl_money_options_typed(page);
    struct tl_why why = {0};

    if (tl_page_value(page, "option") != NULL && tl_page_value(page, "answer") == NULL)
        decided(page, tl_why_set(&why, TL_ERR_USAGE, "answer the question first"), &why);
    else
        decided(page, tl_upload_answer(page->uploads, name, options, &why), &why);
    tl_json_free(options);
}

void tl_money_confirm(struct tl_page *page)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    const struct tl_upload_name name = {tl_page_exact(page, "upload"), owner.text, page->seat};
    struct tl_why why = {0};

    decided(page, tl_upload_confirm(page->uploads, name, tl_page_exact(page, "plan"), &why), &why);
}

void tl_money_cancel(struct tl_page *page)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    const struct tl_upload_name name = {tl_page_exact(page, "upload"), owner.text, page->seat};
    struct tl_why why = {0};
    const enum tl_status status = tl_upload_cancel(page->uploads, name, &why);

    if (status != TL_OK) {
        decided(page, status, &why);
        return;
    }
    tl_page_notice(page, "it is canceled, and the server has kept no copy");
    tl_page_go(page, "/money");
}
