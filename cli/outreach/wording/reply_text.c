/* Fills in the templates answer_business and answer_draft. */
#include "reply_text.h"

#include "private.h"

#include "base/mem.h"

#include "tl/check.h"

static const struct {
    const char *name;
    unsigned names;
} forms[] = {[TL_REPLY_TO_BUSINESS] = {"answer_business", TL_NAMES_BUSINESS_ANSWER},
             [TL_REPLY_DRAFT] = {"answer_draft", TL_NAMES_DRAFT}};

static enum tl_status render(const struct tl_template_source *source, unsigned names,
                             const struct tl_json *view, char **out, struct tl_why *why)
{
    struct tl_json *shape = tl_names_shape(names);
    struct tl_template *template = NULL;
    struct tl_markup markup = {.subject = NULL};
    enum tl_status status = tl_template_open(
        &template, source, &(struct tl_template_config){.kind = TL_TEMPLATE_TEXT, .shape = shape},
        why);

    if (status == TL_OK)
        status = tl_markup_render(
            &markup,
            &(struct tl_markup_request){.template = template, .file = source->file, .view = view},
            why);
    if (status == TL_OK)
        *out = tl_blocks_plain(markup.blocks);
    tl_markup_free(&markup);
    tl_template_close(template);
    tl_json_free(shape);
    return status;
}

enum tl_status tl_reply_text(struct tl_wording_files *files, enum tl_reply_form form,
                             enum tl_language language, const struct tl_json *view, char **out,
                             struct tl_why *why)
{
    const char *automated = form == TL_REPLY_TO_BUSINESS && !tl_json_get_bool(view, "page")
                                ? tl_answer_automated(language)
                                : "";
    struct tl_json *whole = tl_json_object();
    struct tl_template_source source;
    char *text = NULL;
    enum tl_status status;
    bool shipped;

    shipped = tl_shelf_find(&(struct tl_shelf){files, tl_language_codes[language]},
                            forms[form].name, &source);
    TL_CHECK(shipped);
    tl_json_merge(whole, view);
    tl_json_set_str(whole, "automated", automated);
    status = render(&source, forms[form].names, whole, &text, why);
    if (status == TL_OK && strstr(text, automated) == NULL)
        status = tl_why_set(why, TL_ERR_ENCODING, "\"%s\" must print {{automated}}", source.file);
    if (status == TL_OK)
        *out = text;
    else
        tl_mem_free(text);
    tl_json_free(whole);
    return status;
}

enum tl_status tl_reply_texts_check(struct tl_wording_files *files, struct tl_why *why)
{
    struct tl_json *empty = tl_json_object();
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < 2u * TL_LANGUAGES && files->count > 0 && status == TL_OK; i++) {
        char *text = NULL;

        status = tl_reply_text(files, (enum tl_reply_form)(i % 2u), (enum tl_language)(i / 2u),
                               empty, &text, why);
        tl_mem_free(text);
    }
    tl_json_free(empty);
    return status;
}
