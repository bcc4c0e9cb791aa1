#include "brand.h"

#include "base/mem.h"
#include "records/records.h"

#include "tl/base64.h"
#include "tl/hash.h"

struct tl_brand tl_brand_read(struct tl_records *records)
{
    struct tl_brand brand = {0};

    TL_FEW_ROWS (row, records->db,
                 "SELECT name, mark, width, height, png FROM brand"
                 " WHERE name IN ('color', 'logo')",
                 NULL, 0) {
        const struct tl_bytes png = tl_row_bytes(row, "png");

        if (tl_bytes_eq(tl_row_bytes(row, "name"), tl_bytes_str("color"))) {
            brand.has_color = true;
            brand.palette = tl_palette_of((uint32_t)tl_row_int(row, "mark") & 0xffffffu);
        } else if (png.len > 0 && tl_row_int(row, "width") > 0 && tl_row_int(row, "height") > 0) {
            brand.logo = (struct tl_logo){
                tl_bytes(tl_mem_copy((const char *)png.ptr, png.len), png.len),
                (uint32_t)tl_row_int(row, "width"), (uint32_t)tl_row_int(row, "height")};
        }
    }
    return brand;
}

int64_t tl_brand_mark(struct tl_records *records)
{
    int64_t sum = 0;

    TL_FEW_ROWS (row, records->db, "SELECT mark FROM brand WHERE name IN ('color', 'logo')", NULL,
                 0)
        sum += (tl_row_int(row, "mark") & INT64_MAX / 4) + 1;
    return sum;
}

void tl_brand_free(struct tl_brand *brand)
{
    tl_mem_free((void *)brand->logo.png.ptr);
    *brand = (struct tl_brand){0};
}

static enum tl_status keep(struct tl_records *records, const char *name, const int64_t *mark,
                           const struct tl_logo *logo, struct tl_why *why)
{
    const struct tl_cell cells[] = {tl_cell_text(name), tl_cell_int(mark != NULL ? *mark : 0),
                                    tl_cell_int(logo->width), tl_cell_int(logo->height),
                                    tl_cell_blob(logo->png)};

    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM brand WHERE name = ?", cells, 1);
    if (mark != NULL)
        tl_db_put(records->db, "INSERT INTO brand VALUES (?, ?, ?, ?, ?)", cells, 5);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_brand_keep_logo(struct tl_records *records, const struct tl_logo *logo,
                                  struct tl_why *why)
{
    struct tl_hash hash;
    int64_t mark = 0;

    if (logo == NULL)
        return keep(records, "logo", NULL, &(struct tl_logo){0}, why);
    tl_hash_plain(&hash, logo->png);
    for (size_t i = 0; i < 7; i++)
        mark = mark << 8 | hash.b[i];
    return keep(records, "logo", &mark, logo, why);
}

enum tl_status tl_brand_keep_color(struct tl_records *records, const uint32_t *color,
                                   struct tl_why *why)
{
    const int64_t mark = color != NULL ? *color : 0;

    return keep(records, "color", color != NULL ? &mark : NULL,
                &(struct tl_logo){.png = tl_bytes("", 0)}, why);
}

char *tl_brand_logo_url(const struct tl_brand *brand)
{
    static const char start[] = "data:image/png;base64,";
    const size_t cap = sizeof start + (brand->logo.png.len / 3u + 1u) * 4u;
    struct tl_buf url = tl_buf(tl_mem_new(cap, 1), cap - 1u);

    tl_buf_put(&url, start, sizeof start - 1u);
    tl_base64_write(&url, brand->logo.png);
    return (char *)url.ptr;
}

/* No value can hold the quotation marks, because templates escape them. */
char *tl_brand_embed(const struct tl_brand *brand, const char *html)
{
    const char *at = strstr(html, "\"" TL_BRAND_LOGO_URL "\"");

    if (at == NULL)
        return tl_mem_copy(html, strlen(html));
    TL_SCOPED char *url = tl_brand_logo_url(brand);
    return tl_text_print("%.*s\"%s%s", (int)(at - html), html, url,
                         at + 1 + strlen(TL_BRAND_LOGO_URL));
}
