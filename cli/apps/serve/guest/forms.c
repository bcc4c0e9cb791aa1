/* Shows and saves any form of a guest's. */
#include "guest.h"

#include "pages/forms/fact_fields.h"
#include "web/confirm.h"
#include "web/visit.h"

#include "tl/hosting.h"

/* These come from the path, the file or the button. */
#define NOT_TYPED "case month request name preview"

bool tl_guest_may_use(const struct tl_page *page, const struct tl_guest_form *form)
{
    return (form->can & ~page->can) == 0 &&
           tl_hosting_may_run(tl_workspace_guest(page->ws), form->operation);
}

const struct tl_form_field *tl_guest_fields(struct tl_form_fields *room,
                                            const struct tl_guest_form *form)
{
    TL_TEXT(without, "%s %s", form == &tl_guest_facts_form ? "name" : NOT_TYPED,
            form->without != NULL ? form->without : "");

    return tl_form_fields(room, form->operation, form->fields, without);
}

/* A verdict has its reason in the result. */
static const char *reason_in(const struct tl_json *result)
{
    const struct tl_json *entries = tl_json_get(result, "entries");

    TL_EACH_ITEM (entry, entries)
        if (tl_json_get(entry, "reason") != NULL)
            return tl_json_get_str(entry, "reason");
    return "the ledger denies it";
}

const struct tl_json *tl_guest_save(struct tl_page *page, const struct tl_guest_form *form,
                                    const struct tl_form_field *fields, struct tl_why *why)
{
    struct tl_json *args = tl_page_args(page, form->operation, "case month request preview");
    struct tl_sink *sink = tl_page_sink(page);
    const struct tl_json *result;
    struct tl_upload file;
    enum tl_status status;

    if (tl_param_named(form->operation->params, "file") != NULL &&
        tl_page_upload(page, "file", &file))
        tl_json_set_str(args, "name", file.name);
    status = tl_form_run(page, fields, form->operation, args, sink, why);
    result = tl_sink_tree_value(sink);
    TL_EACH_ITEM (warning, tl_json_get(result, "warnings"))
        tl_page_warn(page, "%s", tl_json_get_str(warning, "text"));
    tl_page_warn_of_gaps(page, result);
    if (status == TL_ERR_REFUSED && result != NULL)
        tl_page_error(page, NULL, "this had no effect: %s", reason_in(result));
    else if (status != TL_OK)
        tl_page_error_of(page, status, why);
    tl_json_free(args);
    return status == TL_OK ? result : NULL;
}

static void tell(struct tl_page *page, const struct tl_guest_form *form,
                 const struct tl_json *result)
{
    const struct tl_json *entry = tl_json_at(tl_json_get(result, "entries"), 0);

    if (tl_json_has_str(entry, "outcome", "asked"))
        tl_page_notice(page,
                       "the creditor is asked, and nothing is agreed yet.  The overview will show "
                       "the answer");
    else if (!tl_page_confirm(page, form->done, result) &&
             tl_json_has_str(entry, "outcome", "violation"))
        tl_page_warn(page, "%s", reason_in(result));
}

void tl_guest_use_form(struct tl_page *page, const struct tl_guest_form *form, const char *crumb,
                       const char *back)
{
    struct tl_form_fields room;
    const struct tl_form_field *fields = tl_guest_fields(&room, form);
    const struct tl_json *result = NULL;
    struct tl_why why = {0};

    if (!tl_guest_may_use(page, form)) {
        (void)tl_page_refuse(page, 403, "this is not open to your role or your kind of business");
        return;
    }
    if (tl_page_is_post(page))
        result = tl_guest_save(page, form, fields, &why);
    if (result != NULL) {
        tell(page, form, result);
        tl_page_go(page, "%s", back);
        return;
    }
    TL_SET(page->data, TL_STR("about", form->about != NULL ? form->about : ""),
           TL_STR("button", form->button), TL_STR("crumb", crumb), TL_STR("back", back),
           TL_BOOL("upload", tl_param_named(form->operation->params, "file") != NULL));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){.fields = fields, .invalid = why.field}));
    tl_page_show(page, "guest/form", form->title);
}
