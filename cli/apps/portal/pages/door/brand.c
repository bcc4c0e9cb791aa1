/* The member's logo and color, as a style sheet that amends ours. */
#include "pages/portal_areas.h"

#include "base/mem.h"
#include "brand/brand.h"
#include "web/visit.h"
#include "workspace/inside.h"

static void put_color(FILE *to, const struct tl_palette *p)
{
    (void)fprintf(to,
                  ":root { --accent: #%06x; --accent-soft: #%06x; --on-accent: #fff; }\n"
                  "@media screen and (prefers-color-scheme: dark) {\n"
                  "  :root { --accent: #%06x; --accent-soft: #%06x; --on-accent: #000; }\n}\n",
                  p->ink, p->soft, p->dark_ink, p->dark_soft);
    (void)fprintf(to,
                  ".top { border-top: 4px solid #%06x; }\n"
                  ".debtor .button.primary { background: #%06x; color: #%06x; }\n"
                  ".debtor .button.primary:hover { filter: none; text-decoration: underline; }\n",
                  p->fill, p->fill, p->on_fill);
}

static void put_logo(FILE *to, const struct tl_brand *brand)
{
    const struct tl_logo_size size = tl_logo_fit(&brand->logo, (struct tl_logo_size){160, 44});
    char *url = tl_brand_logo_url(brand);

    (void)fprintf(to,
                  ".top .brand { flex-wrap: wrap; row-gap: 4px; padding-block: 8px; }\n"
                  ".top .logo .icon { display: none; }\n"
                  ".top .logo { width: %upx; height: %upx; border-radius: 4px;"
                  " print-color-adjust: exact; background: url(\"%s\") center / 100%% 100%%; }\n",
                  (unsigned)size.width + 1u, (unsigned)size.height + 1u, url);
    tl_mem_free(url);
}

/* Pages link to it by tl_brand_mark, so a browser may keep what has the present one. */
static void style(struct tl_page *page)
{
    struct tl_records *records = &page->ws->records;
    struct tl_brand brand = tl_brand_read(records);
    const bool present = tl_page_number(page, "v", -1) == tl_brand_mark(records);
    struct tl_why why = {0};
    const enum tl_status status = tl_db_status(records->db, &why);

    if (tl_page_is_ok(page, status, &why)) {
        FILE *to = tl_visit_style(page, present);

        if (brand.has_color)
            put_color(to, &brand.palette);
        if (brand.logo.png.len > 0)
            put_logo(to, &brand);
    }
    tl_brand_free(&brand);
}

const struct tl_page_route tl_brand_routes[] = {{"GET", "/brand.css", style, 0, TL_PAGE_OPEN},
                                                {.method = NULL}};
