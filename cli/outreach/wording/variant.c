/* Loads a trial's template with the member's own partials. */
#include "private.h"

enum tl_status tl_variant_open(struct tl_template **out, const struct tl_wording *w,
                               const struct tl_occasion *o, struct tl_why *why)
{
    const struct tl_json *trial = tl_json_get(o->facts, "trial");
    struct tl_wording_files files = w->files; /* a shallow copy */
    struct tl_shelf shelf = {&files, tl_language_codes[o->language]};
    struct tl_json *shape;
    enum tl_status status;

    *out = NULL;
    TL_TEXT(file, "%s/%s.txt", shelf.language, tl_forms[o->form].file);
    if (!tl_json_has_str(trial, "file", file))
        return TL_OK;
    shape = tl_view_shape(tl_forms[o->form].discreet);
    status = tl_template_open(
        out, &(struct tl_template_source){file, tl_bytes_str(tl_json_get_str(trial, "text"))},
        &(struct tl_template_config){TL_TEMPLATE_TEXT, shape, tl_shelf_find, &shelf}, why);
    tl_json_free(shape);
    return status;
}
