/* The page of one upload, in each of its states. */
#include "money.h"

#include "tl/uploads.h"

#define WAIT_MS 3000u /* most files are done by then, so most people never see the waiting page */

static const struct {
    const char *kind;
    const char *title;
    const char *done;
    const char *confirm;
} kinds[] = {{"list", "Check your list", "Your list is recorded", "Record this list"},
             {"bank", "Check your bank file", "Your bank file is recorded", "Record this file"},
             {"undo", "Check the undo", "The load is undone", "Undo this load"}};

/* ---- checks ---- */

/* The field of a warning, the option that overrules it, what to do instead, and the button. */
static const struct {
    const char *field;
    const char *option;
    const char *advice;
    const char *button;
} checks[] = {
    {"allow_closing", "allow_closing",
     "Export the whole list, without a filter. If it comes from another accounting system, name "
     "that system below.",
     "The list is right"},
    {"allow_older", "allow_older", "Upload a newer list, or correct the list's day below.",
     "Use the older list"},
    {"allow_totals", "allow_totals", "Export the list again.", "The rows are right"},
    {"allow_duplicates", "allow_duplicates", "Check the name of the accounting system below.",
     "They are other invoices"},
    {"accept", "accept", "Download the file from your bank again.", "The entries are right"},
    {"new_account", "accept", "Make sure that customers pay into this account.",
     "Customers pay into it"},
    {"allow_later", "allow_later", "Letters or other steps have followed on these cases.",
     "Withdraw them too"},
    {"allow_protected", "allow_protected",
     "These invoices are handed over, disputed, in court, under another customer, or carry your "
     "own charges. The rest of the list can be recorded without them.",
     "Change them too"}};
#define CHECKS TL_COUNT(checks)

static size_t check_find(const char *field)
{
    size_t i = 0;

    while (i < CHECKS && strcmp(checks[i].field, field) != 0)
        i++;
    return i;
}

static void check_add(struct tl_page *page, size_t check, struct tl_json *take_text)
{
    struct tl_json *item = tl_money_add(page->data, "checks");

    TL_SET(item, TL_TREE("text", take_text), TL_STR("option", checks[check].option),
           TL_STR("advice", checks[check].advice), TL_STR("button", checks[check].button));
}

static void messages_set(struct tl_page *page, const struct tl_json *view)
{
    static const char stopped[] = "stopped: ";
    const struct tl_json *messages = tl_json_get(view, "messages");
    const bool ready = tl_json_has_str(view, "state", "ready");
    const int64_t blocked = tl_json_get_int(view, "blocked");

    TL_EACH_ITEM (message, messages) {
        const char *text = tl_json_get_str(message, "text");
        const size_t check = check_find(tl_json_get_str(message, "field"));

        if (!tl_json_get_bool(message, "warning"))
            continue;
        text += strncmp(text, stopped, strlen(stopped)) == 0 ? strlen(stopped) : 0;
        if (ready && check < CHECKS)
            check_add(page, check, tl_say_sentence(text));
        else
            tl_json_set(tl_money_add(page->data, "warnings"), "text", tl_say_sentence(text));
    }
    if (ready && blocked > 0)
        check_add(page, check_find("allow_protected"),
                  tl_say_count(blocked, "change is blocked.", "changes are blocked."));
}

/* ---- states ---- */

static void busy_set(struct tl_page *page, const struct tl_json *view)
{
    const struct tl_json *progress = tl_json_get(view, "progress");
    struct tl_json *busy =
        TL_OBJECT(TL_BOOL("recording", tl_json_has_str(view, "state", "recording")));

    if (tl_json_get_int(progress, "total") > 0) {
        tl_json_share(busy, progress, "done total");
    }
    tl_json_set(page->data, "busy", busy);
}

static void failure_set(struct tl_page *page, const struct tl_json *view)
{
    const struct tl_json *error = tl_json_get(view, "error");
    struct tl_json *failure;

    if (tl_json_get(view, "question") != NULL && !tl_json_get_bool(error, "recording")) {
        tl_money_question(page, view);
        return;
    }
    failure = TL_OBJECT(TL_TREE("text", tl_say_sentence(tl_json_get_str(error, "text"))));
    tl_json_share(failure, error, "recording");
    tl_json_set_bool(failure, "bank_file", tl_json_has_str(error, "field", "bank_file"));
    tl_json_set(page->data, "failure", failure);
}

static const char *state_set(struct tl_page *page, const struct tl_json *view, size_t kind)
{
    if (tl_json_has_str(view, "state", "reading") || tl_json_has_str(view, "state", "recording")) {
        busy_set(page, view);
        return tl_json_has_str(view, "state", "reading") ? "Working out what would change"
                                                         : "Recording";
    }
    messages_set(page, view);
    if (!tl_json_has_str(view, "state", "recorded"))
        tl_money_options(page, view);
    if (tl_json_has_str(view, "state", "failed")) {
        failure_set(page, view);
        return tl_json_get(page->data, "question") != NULL ? "A question about your file"
                                                           : "This did not work";
    }
    tl_money_result(page, view);
    tl_json_set_bool(page->data, tl_json_get_str(view, "state"), true);
    if (!tl_json_has_str(view, "state", "recorded"))
        return kinds[kind].title;
    return tl_json_get(page->data, "problems") != NULL ? "Recorded, with exceptions"
                                                       : kinds[kind].done;
}

static void view_show(struct tl_page *page, const struct tl_json *view)
{
    size_t kind = 0;

    while (kind + 1u < TL_COUNT(kinds) && !tl_json_has_str(view, "kind", kinds[kind].kind))
        kind++;
    tl_json_share(page->data, view, "id file customers_file plan stopped changed");
    TL_TEXT(flag, "is_%s", kinds[kind].kind);
    tl_json_set_bool(page->data, flag, true);
    tl_json_set_str(page->data, "confirm", kinds[kind].confirm);
    tl_page_saw(page, NULL);
    tl_page_show(page, "money/upload", state_set(page, view, kind));
}

void tl_money_upload_page(struct tl_page *page)
{
    const struct tl_money_owner owner = tl_money_owner(page);
    const struct tl_upload_name name = {tl_page_exact(page, "upload"), owner.text, page->seat};
    const struct tl_upload_view_request request = {.group = tl_page_value(page, "show"),
                                                   .offset = tl_page_offset(page),
                                                   .limit = TL_PAGE_ROWS,
                                                   .wait_ms = WAIT_MS};
    struct tl_json *view = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_upload_view(page->uploads, name, &request, &view, &why);

    if (status == TL_ERR_NOT_FOUND)
        (void)tl_page_refuse(
            page, 404, "%s.  Under Money, you can see what was recorded, or upload the file again",
            why.text);
    else if (tl_page_is_ok(page, status, &why))
        view_show(page, view);
    tl_json_free(view);
}
