/* Shows and changes the logo and the color. */
#include "tl/branding.h"

#include "checks.h"
#include "sender_copy.h"

#include "base/mem.h"
#include "base/tell.h"
#include "brand/brand.h"
#include "result/emit.h"
#include "wording/samples.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("color", "color", TEXT), TL_COLUMN("logo_width", "logo's width", NUMBER),
    TL_COLUMN("logo_height", "logo's height", NUMBER),
    TL_COLUMN("logo_bytes", "logo's bytes", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_branding_shape = {"brand", "Logo and color", {{.columns = columns}}};

enum tl_status tl_branding_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *row;
    struct tl_brand brand;
    char color[8];
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    brand = tl_brand_read(records);
    row = tl_json_object();
    TL_FORMAT(color, "#%06x", brand.palette.fill & 0xffffffu);
    if (brand.has_color)
        tl_json_set_str(row, "color", color);
    if (brand.logo.png.len > 0) {
        tl_json_set_int(row, "logo_width", brand.logo.width);
        tl_json_set_int(row, "logo_height", brand.logo.height);
    }
    tl_json_set_int(row, "logo_bytes", (int64_t)brand.logo.png.len);
    tl_brand_free(&brand);
    status = tl_settings_result(records, row, &row, why);
    return status == TL_OK ? tl_emit(sink, &tl_branding_shape, &row, why) : status;
}

static enum tl_status check(const struct tl_branding_change *change, uint32_t *color,
                            struct tl_why *why)
{
    if (change->logo != NULL && change->remove_logo)
        return tl_why_field(why, TL_ERR_USAGE, "logo", "either give a logo or remove it");
    if (change->color != NULL && change->remove_color)
        return tl_why_field(why, TL_ERR_USAGE, "color", "either give a color or remove it");
    if (change->color != NULL && !tl_color_read(change->color, color))
        return tl_why_field(why, TL_ERR_USAGE, "color", "write the color as a code like #1a6b54");
    if (change->logo == NULL && change->color == NULL && !change->remove_logo &&
        !change->remove_color)
        return tl_why_field(why, TL_ERR_USAGE, "logo", "choose a logo or a color");
    return TL_OK;
}

static void warn_of_own_layout(struct tl_workspace *ws, struct tl_records *records)
{
    struct tl_json *texts = tl_settings_copy(records, TL_COPY_TEMPLATES);
    const char *layout = tl_json_get_chars(texts, "email.html");

    if (layout != NULL && strstr(layout, TL_BRAND_LOGO_URL) == NULL)
        tl_warn(tl_workspace_listener(ws), NULL,
                "your own email.html has no place for the logo, so emails go without it; copy "
                "that line from the standard one");
    tl_json_free(texts);
}

enum tl_status tl_branding_set(struct tl_workspace *ws, const struct tl_branding_change *change,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records = NULL;
    struct tl_logo logo = {0};
    uint32_t color = 0;
    enum tl_status status = check(change, &color, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK && change->logo != NULL)
        status = tl_logo_make(&logo, *change->logo, why);
    if (status == TL_OK && (change->logo != NULL || change->remove_logo))
        status = tl_brand_keep_logo(records, change->remove_logo ? NULL : &logo, why);
    if (status == TL_OK && (change->color != NULL || change->remove_color))
        status = tl_brand_keep_color(records, change->remove_color ? NULL : &color, why);
    if (status == TL_OK && change->logo != NULL)
        warn_of_own_layout(ws, records);
    tl_mem_free((void *)logo.png.ptr);
    return status == TL_OK ? tl_branding_show(ws, sink, why) : status;
}

static enum tl_status sample_of(const struct tl_json *texts, const struct tl_sender *sender,
                                char **out, struct tl_why *why)
{
    struct tl_json *facts = tl_sample_facts(
        &(struct tl_sample){.form = TL_FORM_REMINDER_1, .medium = TL_BY_EMAIL, .level = 1});
    struct tl_wording *wording = NULL;
    struct tl_composed composed;
    enum tl_status status = tl_wording_open_texts(&wording, texts, sender, why);

    if (status == TL_OK)
        status = tl_compose(wording, facts, NULL, &composed, why);
    if (status == TL_OK) {
        *out = tl_brand_embed(sender->brand, composed.html);
        tl_composed_free(&composed);
    }
    tl_wording_close(wording);
    tl_json_free(facts);
    return status;
}

enum tl_status tl_branding_sample(struct tl_workspace *ws, char **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *copy;
    struct tl_json *texts;
    struct tl_sender sender;
    struct tl_brand brand;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    copy = tl_settings_copy(records, TL_COPY_SENDING);
    texts = tl_settings_copy(records, TL_COPY_TEMPLATES);
    brand = tl_brand_read(records);
    sender = tl_sender_of_copy(copy);
    sender = sender.name != NULL ? sender : tl_sample_sender;
    sender.brand = &brand;
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = sample_of(texts, &sender, out, why);
    tl_brand_free(&brand);
    tl_json_free(texts);
    tl_json_free(copy);
    return status;
}
