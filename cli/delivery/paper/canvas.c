/* The adapter to Pango, which turns text into glyphs, and to cairo, which writes them as PDF.  It
 * also calls HarfBuzz and FreeType, which lie below those two, to make the embedded fonts small. */
#include "private.h"

#include "page.h"

#include "base/mem.h"
#include "base/qr.h"

#include <cairo-ft.h>
#include <cairo-pdf.h>
#include <hb-subset.h>
#include <math.h>
#include <pango/pangocairo.h>

#define USUAL_FAMILY "Liberation Sans"
#define FAMILY       USUAL_FAMILY ", Arial, Helvetica, sans-serif"
#define TEXTS_KEPT   1024u
#define SIZES_KEPT   32u
#define PLAIN_MAX    200u
#define LEAN_FONTS   2u /* regular and bold */
/* In the key of a text these stand around bold spans.  A checked page has no control characters. */
#define BOLD_ON  '\001'
#define BOLD_OFF '\002'

/* A copy of a font without its hints, the programs that fit glyphs to a coarse screen.  They are
 * more than half of a statement's bytes, and cairo would compress them anew for every email. */
struct lean_font {
    cairo_font_face_t *original;
    cairo_font_face_t *face; /* NULL: it could not be made, and the original serves */
};

struct sized_font {
    int size;
    bool bold;
    PangoFont *font;
};

struct tl_fonts {
    struct sized_font sized[SIZES_KEPT];
    hb_buffer_t *shaped;
    struct lean_font lean[LEAN_FONTS];
    PangoFontMap *map;
    PangoContext *context;
    PangoFontDescription *face;
    GHashTable *texts; /* key -> struct entry */
    GString *key;
};

struct tl_glyphs {
    PangoLayoutLine *line; /* NULL: see set_plainly */
    struct tl_fonts *fonts;
    struct entry *entry;
    struct tl_latin_line latin; /* its `glyph` is NULL if the line is not Latin */
};

struct entry {
    struct tl_set_text text;
    PangoLayout *layout;
    struct tl_glyphs *glyphs;
    char *plain; /* with `type`, what makes the layout if there is none yet */
    struct tl_type type;
};

struct tl_canvas {
    struct tl_canvas_setup setup;
    cairo_surface_t *surface;
    cairo_t *cairo;
    GArray *glyphs, *clusters; /* of the run that is being drawn */
    GString *words;
    cairo_surface_t *picture; /* one for all pages, so that the file has it once */
};

/* What a lean font's face reads from.  cairo decides how long that lives. */
struct lean_source {
    FT_Library library;
    hb_blob_t *bytes;
};

static void lean_source_free(void *memory)
{
    struct lean_source *source = memory;

    (void)FT_Done_FreeType(source->library);
    hb_blob_destroy(source->bytes);
    tl_mem_free(source);
}

/* Every glyph keeps its number.  Pango shapes with the original, so layout tables can go too. */
static hb_blob_t *without_hints(PangoFont *font)
{
    hb_subset_input_t *input = hb_subset_input_create_or_fail();
    hb_face_t *face;
    hb_blob_t *bytes;

    if (input == NULL)
        return NULL;
    hb_set_invert(hb_subset_input_unicode_set(input));
    hb_set_invert(hb_subset_input_glyph_set(input));
    hb_set_add(hb_subset_input_set(input, HB_SUBSET_SETS_DROP_TABLE_TAG),
               HB_TAG('G', 'S', 'U', 'B'));
    hb_set_add(hb_subset_input_set(input, HB_SUBSET_SETS_DROP_TABLE_TAG),
               HB_TAG('G', 'P', 'O', 'S'));
    hb_subset_input_set_flags(input, HB_SUBSET_FLAGS_NO_HINTING | HB_SUBSET_FLAGS_RETAIN_GIDS |
                                         HB_SUBSET_FLAGS_NAME_LEGACY);
    face = hb_subset_or_fail(hb_font_get_face(pango_font_get_hb_font(font)), input);
    bytes = face != NULL ? hb_face_reference_blob(face) : NULL;
    hb_face_destroy(face);
    hb_subset_input_destroy(input);
    return bytes;
}

static cairo_font_face_t *lean_face_new(PangoFont *font)
{
    static const cairo_user_data_key_t key = {0};
    struct lean_source *source = tl_mem_new(1, sizeof *source);
    cairo_font_face_t *face = NULL;
    unsigned len = 0;
    const char *bytes;
    FT_Face outlines;

    source->bytes = without_hints(font);
    bytes = source->bytes != NULL ? hb_blob_get_data(source->bytes, &len) : NULL;
    if (len > 0 && FT_Init_FreeType(&source->library) == 0 &&
        FT_New_Memory_Face(source->library, (const FT_Byte *)bytes, len, 0, &outlines) == 0)
        face = cairo_ft_font_face_create_for_ft_face(outlines, FT_LOAD_NO_HINTING);
    if (face != NULL &&
        cairo_font_face_set_user_data(face, &key, source, lean_source_free) == CAIRO_STATUS_SUCCESS)
        return face;
    cairo_font_face_destroy(face);
    lean_source_free(source);
    return NULL;
}

/* Only Liberation Sans gets a copy.  Another font may be huge, or have a bold that is in no file.
 */
static bool is_usual(PangoFont *font)
{
    PangoFontDescription *description = pango_font_describe(font);
    bool usual = g_strcmp0(pango_font_description_get_family(description), USUAL_FAMILY) == 0;

    pango_font_description_free(description);
    return usual;
}

static void make_lean_fonts(struct tl_fonts *fonts)
{
    pango_font_description_set_size(fonts->face, 10 * PANGO_SCALE);
    for (size_t i = 0; i < LEAN_FONTS; i++) {
        PangoFont *font;
        cairo_scaled_font_t *scaled;

        pango_font_description_set_weight(fonts->face,
                                          i == 0 ? PANGO_WEIGHT_NORMAL : PANGO_WEIGHT_BOLD);
        font = pango_context_load_font(fonts->context, fonts->face);
        if (font == NULL)
            return;
        scaled = pango_cairo_font_get_scaled_font((PangoCairoFont *)font);
        if (scaled != NULL && is_usual(font))
            fonts->lean[i] = (struct lean_font){
                cairo_font_face_reference(cairo_scaled_font_get_font_face(scaled)),
                lean_face_new(font)};
        g_object_unref(font);
    }
}

static cairo_font_face_t *lean_face_of(const struct tl_fonts *fonts, PangoFont *font)
{
    cairo_scaled_font_t *scaled = pango_cairo_font_get_scaled_font((PangoCairoFont *)font);

    for (size_t i = 0; scaled != NULL && i < LEAN_FONTS; i++)
        if (fonts->lean[i].original == cairo_scaled_font_get_font_face(scaled))
            return fonts->lean[i].face;
    return NULL;
}

static void entry_free(void *memory)
{
    struct entry *entry = memory;

    g_clear_object(&entry->layout);
    g_free(entry->plain);
    for (size_t i = 0; i < entry->text.count; i++)
        tl_mem_free(entry->glyphs[i].latin.glyph);
    tl_mem_free(entry->text.lines);
    tl_mem_free(entry->glyphs);
    tl_mem_free(entry);
}

struct tl_fonts *tl_fonts_new(void)
{
    struct tl_fonts *fonts = tl_mem_new(1, sizeof *fonts);
    cairo_font_options_t *options = cairo_font_options_create();

    fonts->map = pango_cairo_font_map_new();
    fonts->context = pango_font_map_create_context(fonts->map);
    /* Paper has no pixels to round to. */
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    pango_cairo_context_set_font_options(fonts->context, options);
    cairo_font_options_destroy(options);
    pango_cairo_context_set_resolution(fonts->context, 72);
    pango_context_set_round_glyph_positions(fonts->context, FALSE);
    pango_context_set_base_dir(fonts->context, PANGO_DIRECTION_LTR);
    pango_context_set_language(fonts->context, pango_language_from_string("en"));
    fonts->face = pango_font_description_new();
    pango_font_description_set_family_static(fonts->face, FAMILY);
    fonts->texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, entry_free);
    fonts->key = g_string_new(NULL);
    fonts->shaped = hb_buffer_create();
    make_lean_fonts(fonts);
    return fonts;
}

void tl_fonts_free(struct tl_fonts *fonts)
{
    for (size_t i = 0; i < LEAN_FONTS; i++) {
        cairo_font_face_destroy(fonts->lean[i].original);
        cairo_font_face_destroy(fonts->lean[i].face);
    }
    for (size_t i = 0; i < SIZES_KEPT; i++)
        g_clear_object(&fonts->sized[i].font);
    hb_buffer_destroy(fonts->shaped);
    g_hash_table_destroy(fonts->texts);
    (void)g_string_free(fonts->key, TRUE);
    pango_font_description_free(fonts->face);
    g_object_unref(fonts->context);
    g_object_unref(fonts->map);
    tl_mem_free(fonts);
}

void tl_fonts_trim(struct tl_fonts *fonts)
{
    if (g_hash_table_size(fonts->texts) > TEXTS_KEPT)
        g_hash_table_remove_all(fonts->texts);
}

/* Pasted names carry these.  Left open, one would reverse the amount that follows the name. */
static bool steers_direction(gunichar c)
{
    return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

/* A font may have a picture for these, but not the character that the writer meant. */
static bool has_no_meaning(gunichar c)
{
    return c == 0xfffd || c == 0xfffc || g_unichar_type(c) == G_UNICODE_PRIVATE_USE;
}

/* Moves the words of a key into the layout.  False: one of the characters has no meaning. */
static bool fill(PangoLayout *layout, const char *marked, const char *language)
{
    PangoAttrList *attributes = pango_attr_list_new();
    GString *words = g_string_new(NULL);
    guint bold_from = 0;
    bool meaningful = true;

    for (const char *at = marked; *at != '\0'; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);

        if (c == BOLD_ON) {
            bold_from = (guint)words->len;
        } else if (c == BOLD_OFF) {
            PangoAttribute *bold = pango_attr_weight_new(PANGO_WEIGHT_BOLD);

            bold->start_index = bold_from;
            bold->end_index = (guint)words->len;
            pango_attr_list_insert(attributes, bold);
        } else if (!steers_direction(c)) {
            meaningful = meaningful && !has_no_meaning(c);
            g_string_append_unichar(words, c);
        }
    }
    /* An added hyphen would change an account number, and ligatures defeat searching. */
    pango_attr_list_insert(attributes, pango_attr_insert_hyphens_new(FALSE));
    pango_attr_list_insert(attributes, pango_attr_font_features_new("liga=0"));
    pango_attr_list_insert(attributes,
                           pango_attr_language_new(pango_language_from_string(language)));
    pango_layout_set_text(layout, words->str, (int)words->len);
    pango_layout_set_attributes(layout, attributes);
    pango_attr_list_unref(attributes);
    (void)g_string_free(words, TRUE);
    return meaningful;
}

/* A hyphen at the end of a line looks as if it were not part of the web address or account number.
 * So words with one stay whole, unless a line is too short for one of them. */
static void keep_words_whole(PangoLayout *layout)
{
    const char *text = pango_layout_get_text(layout);
    PangoAttrList *loose = pango_attr_list_ref(pango_layout_get_attributes(layout));
    PangoAttrList *whole = pango_attr_list_copy(loose);
    int width;

    for (size_t at = 0, len; text[at] != '\0'; at += len + strspn(text + at + len, " \n")) {
        PangoAttribute *joined;

        len = strcspn(text + at, " \n");
        if (memchr(text + at, '-', len) == NULL)
            continue;
        joined = pango_attr_allow_breaks_new(FALSE);
        joined->start_index = (guint)at;
        joined->end_index = (guint)(at + len);
        pango_attr_list_insert(whole, joined);
    }
    pango_layout_set_attributes(layout, whole);
    pango_layout_get_size(layout, &width, NULL);
    if (width > pango_layout_get_width(layout))
        pango_layout_set_attributes(layout, loose);
    pango_attr_list_unref(whole);
    pango_attr_list_unref(loose);
}

/* 0: Windows-1252 lacks it, or it is one of the few whose widths differ between the fonts. */
static uint8_t latin_code(gunichar c)
{
    static const uint16_t others[][2] = {
        {0x20ac, 0x80}, {0x2026, 0x85}, {0x0160, 0x8a}, {0x0152, 0x8c}, {0x017d, 0x8e},
        {0x2018, 0x91}, {0x2019, 0x92}, {0x201c, 0x93}, {0x201d, 0x94}, {0x2022, 0x95},
        {0x2013, 0x96}, {0x2014, 0x97}, {0x2122, 0x99}, {0x0161, 0x9a}, {0x0153, 0x9c},
        {0x017e, 0x9e}, {0x0178, 0x9f}, {0x00a0, ' '},  {0x00ad, 0},    {0x00af, 0},
        {0x00b1, 0},    {0x00b5, 0},    {0x00f7, 0}};

    if (c >= ' ' && c <= '~')
        return (uint8_t)c;
    for (size_t i = 0; i < TL_COUNT(others); i++)
        if (others[i][0] == c)
            return (uint8_t)others[i][1];
    return c > 0xa0 && c <= 0xff ? (uint8_t)c : 0;
}

static int16_t kerning_of(hb_font_t *font, uint32_t glyph, int advance, double size)
{
    return (int16_t)lround(
        pango_units_to_double(advance - hb_font_get_glyph_h_advance(font, glyph)) * 1000 / size);
}

static bool add_latin_run(struct tl_glyphs *line, const PangoGlyphItem *run, const char *start)
{
    PangoFont *font = run->item->analysis.font;
    const cairo_font_face_t *lean = font != NULL ? lean_face_of(line->fonts, font) : NULL;
    struct tl_latin_line *latin = &line->latin;
    const char *at = start;

    if (lean == NULL || run->item->analysis.level % 2 != 0 ||
        run->glyphs->num_glyphs != run->item->num_chars)
        return false;
    for (int i = 0; i < run->glyphs->num_glyphs; i++, at = g_utf8_next_char(at)) {
        const PangoGlyphInfo *info = &run->glyphs->glyphs[i];
        const uint8_t code = latin_code(g_utf8_get_char(at));

        if (info->glyph == PANGO_GLYPH_EMPTY && info->geometry.width == 0)
            continue;
        if (code == 0 || info->glyph == PANGO_GLYPH_EMPTY ||
            run->glyphs->log_clusters[i] != at - start)
            return false;
        latin->glyph[latin->count++] =
            (struct tl_latin_glyph){code, lean != line->fonts->lean[0].face,
                                    kerning_of(pango_font_get_hb_font(font), info->glyph,
                                               info->geometry.width, latin->size)};
    }
    return true;
}

static void keep_latin(struct tl_glyphs *line)
{
    const char *text = pango_layout_get_text(line->line->layout);
    bool latin = true;

    line->latin.glyph = tl_mem_new((size_t)line->line->length, sizeof *line->latin.glyph);
    for (const GSList *runs = line->line->runs; runs != NULL && latin; runs = runs->next) {
        const PangoGlyphItem *run = runs->data;

        latin = add_latin_run(line, run, text + run->item->offset);
    }
    if (latin)
        return;
    tl_mem_free(line->latin.glyph);
    line->latin.glyph = NULL;
}

const struct tl_latin_line *tl_glyphs_latin(const struct tl_glyphs *glyphs)
{
    return glyphs->latin.glyph != NULL ? &glyphs->latin : NULL;
}

static void keep_lines(struct entry *entry, struct tl_fonts *fonts, double size)
{
    struct tl_set_text *text = &entry->text;
    GSList *lines = pango_layout_get_lines_readonly(entry->layout);

    text->count = g_slist_length(lines);
    text->lines = tl_mem_new(text->count, sizeof *text->lines);
    entry->glyphs = tl_mem_new(text->count, sizeof *entry->glyphs);
    for (size_t i = 0; lines != NULL; lines = lines->next, i++) {
        PangoRectangle extent;

        pango_layout_line_get_extents(lines->data, NULL, &extent);
        entry->glyphs[i] = (struct tl_glyphs){lines->data, fonts, entry, {.size = size}};
        keep_latin(&entry->glyphs[i]);
        text->lines[i] =
            (struct tl_set_line){pango_units_to_double(extent.width), &entry->glyphs[i]};
        text->width = fmax(text->width, text->lines[i].width);
    }
}

static const PangoFontDescription *face_for(struct tl_fonts *fonts, struct tl_type type)
{
    pango_font_description_set_size(fonts->face, pango_units_from_double(type.size));
    pango_font_description_set_weight(fonts->face,
                                      type.bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
    return fonts->face;
}

static void lay_out(struct entry *entry, struct tl_fonts *fonts, const char *marked,
                    struct tl_type type)
{
    PangoLayout *layout = pango_layout_new(fonts->context);

    entry->layout = layout;
    pango_layout_set_font_description(layout, face_for(fonts, type));
    pango_layout_set_auto_dir(layout, FALSE);
    pango_layout_set_wrap(layout, PANGO_WRAP_WORD_CHAR);
    pango_layout_set_width(layout, type.width > 0 ? pango_units_from_double(type.width) : -1);
    entry->text.unprintable =
        !fill(layout, marked, type.language) || pango_layout_get_unknown_glyphs_count(layout) > 0;
    if (type.width > 0 && strchr(marked, '-') != NULL && pango_layout_is_wrapped(layout))
        keep_words_whole(layout);
}

/* NULL: the usual font is not installed, or too many sizes are in use. */
static hb_font_t *usual_font(struct tl_fonts *fonts, struct tl_type type)
{
    const int size = pango_units_from_double(type.size);
    struct sized_font *at = fonts->sized;

    while (at < fonts->sized + SIZES_KEPT && at->font != NULL &&
           (at->size != size || at->bold != type.bold))
        at++;
    if (at == fonts->sized + SIZES_KEPT || fonts->lean[type.bold].face == NULL)
        return NULL;
    if (at->font == NULL)
        *at = (struct sized_font){size, type.bold,
                                  pango_context_load_font(fonts->context, face_for(fonts, type))};
    return at->font != NULL ? pango_font_get_hb_font(at->font) : NULL;
}

/* Gives the width of a run of ASCII, in Pango's units; -1: it cannot be set plainly. */
static int shape_plainly(struct tl_fonts *fonts, struct tl_bytes text, struct tl_type type,
                         struct tl_latin_glyph *out)
{
    static const hb_feature_t no_ligatures = {HB_TAG('l', 'i', 'g', 'a'), 0, 0, UINT_MAX};
    hb_font_t *font = usual_font(fonts, type);
    const hb_glyph_position_t *place;
    const hb_glyph_info_t *info;
    int width = 0;

    if (font == NULL)
        return -1;
    hb_buffer_clear_contents(fonts->shaped);
    hb_buffer_add_utf8(fonts->shaped, (const char *)text.ptr, (int)text.len, 0, (int)text.len);
    hb_buffer_guess_segment_properties(fonts->shaped);
    hb_shape(font, fonts->shaped, &no_ligatures, 1);
    if (hb_buffer_get_length(fonts->shaped) != text.len)
        return -1;
    info = hb_buffer_get_glyph_infos(fonts->shaped, NULL);
    place = hb_buffer_get_glyph_positions(fonts->shaped, NULL);
    for (size_t i = 0; i < text.len; i++) {
        width += place[i].x_advance;
        out[i] = (struct tl_latin_glyph){
            text.ptr[i], type.bold,
            kerning_of(font, info[i].codepoint, place[i].x_advance, type.size)};
    }
    return width;
}

static bool is_plain(const char *marked)
{
    for (size_t i = 0; i <= PLAIN_MAX; i++)
        if ((marked[i] < ' ' || marked[i] > '~') && marked[i] != BOLD_ON && marked[i] != BOLD_OFF)
            return marked[i] == '\0';
    return false;
}

/* Most names, numbers and amounts are one line of ASCII, which HarfBuzz alone measures in a
 * fraction of Pango's time.  Such a text gets its layout only if cairo draws it. */
static bool set_plainly(struct entry *entry, struct tl_fonts *fonts, const char *text,
                        struct tl_type type)
{
    struct tl_latin_glyph shaped[PLAIN_MAX];
    struct tl_latin_glyph *glyph;
    struct tl_type run = type;
    size_t len = 0;
    int width = 0;

    if (!is_plain(text))
        return false;
    for (const char *at = text; *at != '\0';) {
        const size_t count = strcspn(at, (const char[]){BOLD_ON, BOLD_OFF, '\0'});
        const int more =
            count > 0 ? shape_plainly(fonts, tl_bytes(at, count), run, shaped + len) : 0;

        width += more;
        if (more < 0 || (type.width > 0 && width >= pango_units_from_double(type.width)))
            return false;
        len += count;
        run.bold = type.bold || at[count] == BOLD_ON;
        at += count + (at[count] != '\0');
    }
    glyph = memcpy(tl_mem_new(len, sizeof *glyph), shaped, len * sizeof *glyph);
    entry->glyphs = tl_mem_new(1, sizeof *entry->glyphs);
    *entry->glyphs = (struct tl_glyphs){NULL, fonts, entry, {type.size, len, glyph}};
    entry->text = (struct tl_set_text){1, tl_mem_new(1, sizeof *entry->text.lines),
                                       pango_units_to_double(width), false};
    *entry->text.lines = (struct tl_set_line){entry->text.width, entry->glyphs};
    entry->plain = g_strdup(text);
    entry->type = (struct tl_type){type.size, type.bold, 0, "en"};
    return true;
}

static struct entry *entry_new(struct tl_fonts *fonts, const char *marked, struct tl_type type)
{
    struct entry *entry = tl_mem_new(1, sizeof *entry);

    if (set_plainly(entry, fonts, marked, type))
        return entry;
    lay_out(entry, fonts, marked, type);
    keep_lines(entry, fonts, type.size);
    return entry;
}

static const PangoLayoutLine *line_of(const struct tl_glyphs *glyphs)
{
    struct entry *entry = glyphs->entry;

    if (entry->layout == NULL)
        lay_out(entry, glyphs->fonts, entry->plain, entry->type);
    return glyphs->line != NULL ? glyphs->line : pango_layout_get_line_readonly(entry->layout, 0);
}

const struct tl_set_text *tl_fonts_set(struct tl_fonts *fonts, const struct tl_json *text,
                                       struct tl_type type)
{
    static const struct tl_set_text empty = {0, NULL, 0, false};
    GString *key = fonts->key;
    struct entry *entry;
    size_t start;

    type.language = type.language != NULL && type.language[0] != '\0' ? type.language : "en";
    g_string_printf(key, "%d %d %d %.8s\n", pango_units_from_double(type.size), type.bold,
                    pango_units_from_double(type.width), type.language);
    start = key->len;
    for (size_t i = 0; i < tl_span_count(text); i++) {
        struct tl_span span = tl_span_at(text, i);
        bool bold = span.bold && span.chars[0] != '\0';

        if (bold)
            g_string_append_c(key, BOLD_ON);
        g_string_append(key, span.chars);
        if (bold)
            g_string_append_c(key, BOLD_OFF);
    }
    if (key->len == start)
        return &empty;
    entry = g_hash_table_lookup(fonts->texts, key->str);
    if (entry == NULL) {
        entry = entry_new(fonts, key->str + start, type);
        (void)g_hash_table_insert(fonts->texts, g_strdup(key->str), entry);
    }
    return &entry->text;
}

static cairo_status_t take_bytes(void *context, const unsigned char *data, unsigned int len)
{
    const struct tl_canvas_setup *setup = context;

    return setup->write(setup->host, (struct tl_bytes){data, len}) ? CAIRO_STATUS_SUCCESS
                                                                   : CAIRO_STATUS_WRITE_ERROR;
}

struct tl_canvas *tl_canvas_new(const struct tl_canvas_setup *setup)
{
    struct tl_canvas *canvas = tl_mem_new(1, sizeof *canvas);

    canvas->setup = *setup;
    canvas->surface = cairo_pdf_surface_create_for_stream(take_bytes, &canvas->setup, setup->width,
                                                          setup->height);
    if (setup->title != NULL)
        cairo_pdf_surface_set_metadata(canvas->surface, CAIRO_PDF_METADATA_TITLE, setup->title);
    canvas->cairo = cairo_create(canvas->surface);
    cairo_set_line_width(canvas->cairo, 0.6);
    cairo_set_tolerance(canvas->cairo, 0.005);
    canvas->glyphs = g_array_new(FALSE, FALSE, sizeof(cairo_glyph_t));
    canvas->clusters = g_array_new(FALSE, FALSE, sizeof(cairo_text_cluster_t));
    canvas->words = g_string_new(NULL);
    return canvas;
}

/* Gathers a run that has one glyph for each character, from left to right.  False for any other. */
static bool gather(struct tl_canvas *canvas, const PangoGlyphItem *run, const char *text, double x,
                   double y)
{
    const char *start = text + run->item->offset;
    const char *at = start;

    if (run->item->analysis.level % 2 != 0 || run->glyphs->num_glyphs != run->item->num_chars)
        return false;
    (void)g_array_set_size(canvas->glyphs, 0);
    (void)g_array_set_size(canvas->clusters, 0);
    (void)g_string_truncate(canvas->words, 0);
    for (int i = 0; i < run->glyphs->num_glyphs; i++, at = g_utf8_next_char(at)) {
        const PangoGlyphInfo *info = &run->glyphs->glyphs[i];
        cairo_text_cluster_t cluster = {(int)(g_utf8_next_char(at) - at), 1};
        cairo_glyph_t glyph = {info->glyph, x + pango_units_to_double(info->geometry.x_offset),
                               y + pango_units_to_double(info->geometry.y_offset)};

        if (run->glyphs->log_clusters[i] != at - start)
            return false;
        x += pango_units_to_double(info->geometry.width);
        if (info->glyph == PANGO_GLYPH_EMPTY)
            continue;
        (void)g_array_append_val(canvas->glyphs, glyph);
        (void)g_array_append_val(canvas->clusters, cluster);
        (void)g_string_append_len(canvas->words, at, cluster.num_bytes);
    }
    return true;
}

static void draw_line(struct tl_canvas *canvas, const struct tl_glyphs *glyphs, double x, double y)
{
    const PangoLayoutLine *line = line_of(glyphs);
    const char *text = pango_layout_get_text(line->layout);
    cairo_t *cairo = canvas->cairo;

    for (GSList *runs = line->runs; runs != NULL; runs = runs->next) {
        PangoGlyphItem *run = runs->data;
        cairo_font_face_t *lean = lean_face_of(glyphs->fonts, run->item->analysis.font);

        if (lean != NULL && gather(canvas, run, text, x, y)) {
            cairo_set_font_face(cairo, lean);
            cairo_set_font_size(cairo, glyphs->latin.size);
            cairo_show_text_glyphs(cairo, canvas->words->str, (int)canvas->words->len,
                                   (void *)canvas->glyphs->data, (int)canvas->glyphs->len,
                                   (void *)canvas->clusters->data, (int)canvas->clusters->len, 0);
        } else {
            cairo_move_to(cairo, x, y);
            pango_cairo_show_glyph_item(cairo, text, run);
        }
        x += pango_units_to_double(pango_glyph_string_get_width(run->glyphs));
    }
}

static void add_modules(void *host, const struct tl_qr_run *run)
{
    const double module = 1.0 / run->size;

    cairo_rectangle(host, run->x * module, run->y * module, run->length * module, module);
}

/* One path: a viewer draws hairlines between rectangles that are filled apart. */
static void draw_qr(cairo_t *cairo, const struct tl_mark *mark)
{
    cairo_save(cairo);
    cairo_translate(cairo, mark->x, mark->y);
    cairo_scale(cairo, mark->width, mark->width);
    (void)tl_qr_runs(mark->url, add_modules, cairo);
    cairo_fill(cairo);
    cairo_restore(cairo);
}

static cairo_status_t give_bytes(void *context, unsigned char *data, unsigned int len)
{
    struct tl_bytes *rest = context;

    if (len > rest->len)
        return CAIRO_STATUS_READ_ERROR;
    memcpy(data, rest->ptr, len);
    *rest = tl_bytes(rest->ptr + len, rest->len - len);
    return CAIRO_STATUS_SUCCESS;
}

static void draw_picture(struct tl_canvas *canvas, const struct tl_mark *mark)
{
    struct tl_bytes rest = *mark->png;
    cairo_t *cairo = canvas->cairo;

    if (canvas->picture == NULL)
        canvas->picture = cairo_image_surface_create_from_png_stream(give_bytes, &rest);
    cairo_save(cairo);
    cairo_translate(cairo, mark->x, mark->y);
    cairo_scale(cairo, mark->width / fmax(1, cairo_image_surface_get_width(canvas->picture)),
                mark->height / fmax(1, cairo_image_surface_get_height(canvas->picture)));
    cairo_set_source_surface(cairo, canvas->picture, 0, 0);
    cairo_paint(cairo);
    cairo_restore(cairo);
}

void tl_canvas_draw(struct tl_canvas *canvas, const struct tl_mark *mark)
{
    static const double dashes[] = {4, 3};
    cairo_t *cairo = canvas->cairo;

    cairo_set_source_rgb(cairo, mark->gray, mark->gray, mark->gray);
    cairo_new_path(cairo);
    switch (mark->kind) {
    case TL_MARK_TEXT:
        draw_line(canvas, mark->glyphs, mark->x, mark->y);
        break;
    case TL_MARK_FILL:
        cairo_rectangle(cairo, mark->x, mark->y, mark->width, mark->height);
        cairo_fill(cairo);
        break;
    case TL_MARK_FRAME:
        cairo_rectangle(cairo, mark->x, mark->y, mark->width, mark->height);
        cairo_stroke(cairo);
        break;
    case TL_MARK_DASHES:
        cairo_set_dash(cairo, dashes, 2, 0);
        cairo_move_to(cairo, mark->x, mark->y);
        cairo_rel_line_to(cairo, mark->width, 0);
        cairo_stroke(cairo);
        cairo_set_dash(cairo, NULL, 0, 0);
        break;
    case TL_MARK_BAR:
        cairo_set_source_rgb(cairo, (mark->color >> 16) / 255.0, (mark->color >> 8 & 255u) / 255.0,
                             (mark->color & 255u) / 255.0);
        cairo_rectangle(cairo, mark->x, mark->y, mark->width, mark->height);
        cairo_fill(cairo);
        break;
    case TL_MARK_PICTURE:
        draw_picture(canvas, mark);
        break;
    case TL_MARK_QR:
        draw_qr(cairo, mark);
        break;
    case TL_MARK_DOT:
        cairo_arc(cairo, mark->x, mark->y, mark->width / 2, 0, 2 * G_PI);
        cairo_fill(cairo);
        break;
    }
}

static enum tl_status status_of(const struct tl_canvas *canvas, struct tl_why *why)
{
    cairo_status_t status = cairo_status(canvas->cairo);

    if (status == CAIRO_STATUS_SUCCESS)
        status = cairo_surface_status(canvas->surface);
    if (status == CAIRO_STATUS_SUCCESS)
        return TL_OK;
    return tl_why_set(why, TL_ERR_IO, "cannot write the PDF: %s", cairo_status_to_string(status));
}

enum tl_status tl_canvas_end_page(struct tl_canvas *canvas, struct tl_why *why)
{
    cairo_show_page(canvas->cairo);
    return status_of(canvas, why);
}

enum tl_status tl_canvas_end(struct tl_canvas *canvas, struct tl_why *why)
{
    enum tl_status status;

    cairo_surface_finish(canvas->surface);
    status = status_of(canvas, why);
    cairo_destroy(canvas->cairo);
    cairo_surface_destroy(canvas->surface);
    cairo_surface_destroy(canvas->picture);
    (void)g_array_free(canvas->glyphs, TRUE);
    (void)g_array_free(canvas->clusters, TRUE);
    (void)g_string_free(canvas->words, TRUE);
    tl_mem_free(canvas);
    return status;
}
