/* The logo and the color, beside a sample email. */
#include "private.h"

#include "base/mem.h"

#include "tl/branding.h"

void tl_brand_page(struct tl_page *page)
{
    const struct tl_json *brand =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_brand, NULL) : NULL;

    if (brand == NULL)
        return;
    tl_json_set(page->data, "brand", tl_json_keep(brand));
    tl_page_show(page, "settings/brand", "Logo and color");
}

void tl_brand_post(struct tl_page *page)
{
    struct tl_upload file;
    const bool remove_logo = tl_page_value(page, "remove_logo") != NULL;
    const bool remove_color = tl_page_value(page, "remove_color") != NULL;
    const struct tl_branding_change change = {
        !remove_logo && tl_page_upload(page, "logo", &file) ? &file.bytes : NULL,
        remove_color ? NULL : tl_page_value(page, "color"), remove_logo, remove_color};
    struct tl_why why = {0};
    const enum tl_status status = tl_branding_set(page->ws, &change, TL_UNSEEN, &why);

    if (!tl_page_done(page, status, &why,
                      remove_logo    ? "The logo is removed."
                      : remove_color ? "The standard colors are back."
                                     : "Saved. The portal and the next messages have it.",
                      "/settings/brand"))
        tl_brand_page(page);
}

void tl_brand_sample_page(struct tl_page *page)
{
    struct tl_why why = {0};
    char *html = NULL;
    const enum tl_status status = tl_branding_sample(page->ws, &html, &why);

    if (tl_page_is_ok(page, status, &why))
        (void)fputs(html, tl_page_document(page));
    tl_mem_free(html);
}
