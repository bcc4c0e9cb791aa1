/* Describes the logo and the color. */
#include "input.h"

#include "base/mem.h"

#include "tl/branding.h"

#define LOGO_TEXT_MAX (88 << 20) /* all that a form takes, so that the library names its limit */

const struct tl_operation tl_op_brand = {
    TL_LOOKUP("get_brand", tl_branding_show, tl_no_params, &tl_branding_shape),
    .summary = "Show the logo's size and the color"};

static const struct tl_param params[] = {
    TL_PARAM("logo", "a PNG or JPEG file of up to 10 MB; base64 in the API", TEXT,
             .max = LOGO_TEXT_MAX, .is_file = true),
    TL_PARAM("color", "such as #1a6b54", TEXT), TL_PARAM("remove_logo", "use no logo", FLAG),
    TL_PARAM("remove_color", "use the standard colors", FLAG), TL_PARAM_END};

static enum tl_status set(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bytes logo = TL_BYTES_NONE;
    const struct tl_branding_change change = {
        tl_in_text(in, "logo") != NULL ? &logo : NULL, tl_in_text(in, "color"),
        tl_in_flag(in, "remove_logo"), tl_in_flag(in, "remove_color")};
    enum tl_status status = tl_in_file(in, "logo", &logo, why);

    if (status == TL_OK)
        status = tl_branding_set(ws, &change, sink, why);
    tl_mem_free((void *)logo.ptr);
    return status;
}

const struct tl_operation tl_op_brand_set = {
    .name = "set_brand",
    .summary = "Set the logo and the color of emails, letters and the portal",
    .params = params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT,
    .writes = true,
    .shape = &tl_branding_shape,
    .run = set};
