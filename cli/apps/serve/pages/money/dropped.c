/* The dropped files that need a person, and the ways to resolve one. */
#include "money.h"

#include "pages/areas.h"

#include "tl/dropped.h"
#include "tl/uploads.h"

#define PATH "/money/dropped"

static bool is_checkable(const struct tl_json *file)
{
    return tl_json_has_str(file, "kind", "list") || tl_json_has_str(file, "kind", "bank");
}

static void row_add(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(to, "rows");
    const char *number = tl_json_get_str(row, "number");
    const char *id = tl_json_get_str(row, "case");

    /* Whoever drops files can also write a note. */
    if (tl_unhex((uint8_t[16]){0}, 16, id) && strlen(id) == 32) {
        tl_page_saw(page, id);
        tl_json_set_str(item, "case", id);
    }
    TL_SET(item,
           TL_TREE("number", number[0] != '\0' ? tl_page_account(number) : tl_json_str("A row")),
           TL_STR("customer", tl_json_get_str(row, "name")),
           TL_INT("line", tl_json_get_int(row, "line")),
           TL_TREE("reason", tl_say_sentence(tl_json_get_str(row, "reason"))));
}

/* The command's hints and paths are for a shell, and the page has buttons and names instead. */
static void reason_add(struct tl_json *to, const char *text)
{
    const char *path = strstr(text, "/.taking/");
    const char *after = path != NULL ? strstr(path, "': ") : NULL;

    if (strstr(text, " --") == NULL)
        tl_json_set(tl_money_add(to, "reasons"), "text",
                    tl_say_sentence(after != NULL ? after + 3 : text));
}

static void file_add(struct tl_page *page, const struct tl_json *file)
{
    const struct tl_json *rows = tl_json_get(file, "rows");
    const struct tl_json *reasons = tl_json_get(file, "reasons");
    struct tl_json *item = tl_money_add(page->data, "files");

    tl_json_share(item, file, "key name group");
    tl_json_set_bool(item, tl_json_get_str(file, "state"), true);
    tl_json_set_bool(item, "checkable", is_checkable(file));
    TL_EACH_ITEM (row, rows)
        row_add(page, item, row);
    TL_EACH_ITEM (reason, reasons)
        reason_add(item, tl_json_chars(reason));
    tl_json_set_bool(item, "has_rows", tl_json_count(rows) > 0);
}

void tl_money_dropped(struct tl_page *page)
{
    struct tl_json *files;
    struct tl_why why = {0};
    const enum tl_status status = tl_dropped_files(page->ws, &files, &why);

    if (!tl_page_is_ok(page, status, &why))
        return;
    TL_EACH_ITEM (file, files)
        file_add(page, file);
    if (tl_json_count(files) > 0)
        tl_page_saw(page, NULL);
    if (tl_dropped_out_of_reach(page->ws, files, &why))
        tl_json_set_str(page->data, "elsewhere", why.text);
    tl_json_free(files);
    tl_page_show(page, "money/dropped", "Files that need you");
}

static void refuse(struct tl_page *page, const struct tl_why *why)
{
    tl_page_error(page, NULL, "%s", why->text);
    tl_money_dropped(page);
}

void tl_money_dropped_file(struct tl_page *page)
{
    struct tl_file_bytes content = {NULL, 0};
    struct tl_json *file;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_dropped_read(page->ws, tl_page_exact(page, "key"), &file, &content, &why);

    if (status == TL_ERR_TIMEOUT) {
        refuse(page, &why);
        return;
    }
    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_page_saw(page, NULL);
    (void)fwrite(content.text, 1, content.len,
                 tl_page_file(page, "application/octet-stream", tl_json_get_str(file, "name")));
    tl_file_bytes_free(&content);
    tl_json_free(file);
}

static enum tl_status upload(struct tl_page *page, const struct tl_json *file,
                             struct tl_bytes content, char id[TL_UPLOAD_ID_TEXT],
                             struct tl_why *why)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    const bool list = tl_json_has_str(file, "kind", "list");
    struct tl_json *options = tl_json_object();
    const struct tl_upload_request request = {.kind = list ? TL_UPLOAD_LIST : TL_UPLOAD_BANK,
                                              .owner = owner.text,
                                              .reference = tl_page_ref(page),
                                              .config = page->seat,
                                              .file = {tl_json_get_str(file, "name"), content},
                                              .options = options};
    enum tl_status status;

    tl_json_set_str(options, TL_UPLOAD_DROPPED, tl_json_get_str(file, "key"));
    tl_json_set_str(options, list ? "source" : "account", tl_json_get_str(file, "group"));
    status = is_checkable(file)
                 ? tl_upload_add(page->uploads, &request, id, why)
                 : tl_why_set(why, TL_ERR_USAGE, "only a list or a bank file can be checked here");
    tl_json_free(options);
    return status;
}

void tl_money_dropped_check(struct tl_page *page)
{
    struct tl_file_bytes content = {NULL, 0};
    char id[TL_UPLOAD_ID_TEXT];
    struct tl_json *file;
    struct tl_why why = {0};
    enum tl_status status =
        tl_dropped_read(page->ws, tl_page_exact(page, "key"), &file, &content, &why);

    if (status == TL_OK)
        status = upload(page, file, tl_bytes(content.text, content.len), id, &why);
    if (status == TL_OK)
        tl_page_go(page, "/money/uploads/%s", id);
    else
        refuse(page, &why);
    tl_file_bytes_free(&content);
    tl_json_free(file);
}

static void leave(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                  const char *notice)
{
    if (status != TL_OK && status != TL_ERR_TIMEOUT) {
        refuse(page, why);
        return;
    }
    if (status == TL_OK)
        tl_page_notice(page, "%s", notice);
    else
        tl_page_warn(page, "%s", why->text);
    tl_page_go(page, PATH);
}

void tl_money_dropped_close(struct tl_page *page)
{
    struct tl_json *note =
        tl_say("staff member %s set it aside on the pages\n", tl_money_owner(page).text);
    struct tl_why why = {0};

    leave(page, tl_dropped_close(page->ws, tl_page_exact(page, "key"), tl_json_chars(note), &why),
          &why, "the file is set aside, and nothing more is recorded from it");
    tl_json_free(note);
}

void tl_money_dropped_replace(struct tl_page *page)
{
    struct tl_upload file = {.name = NULL};
    struct tl_why why = {0};

    (void)tl_page_upload(page, "corrected", &file);
    leave(page, tl_dropped_replace(page->ws, tl_page_exact(page, "key"), file.bytes, &why), &why,
          "the daily routine reads the corrected file in its next round");
}
