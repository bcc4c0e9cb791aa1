/* Reads a form, and gives handlers the values of a request. */
#include "visit.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <strings.h>

#define FIELDS_MAX 2000u

const struct tl_json *tl_visit_lend(struct tl_visit *visit, struct tl_json *take)
{
    tl_json_add(visit->lent, take);
    return take;
}

/* ---- reading ---- */

struct form_collector {
    struct tl_visit *visit;
    struct tl_visit_file text; /* the field that is being read, unless it is a file */
    struct tl_visit_file *to;
    size_t fields;
    size_t text_bytes;
};

static void free_file(struct tl_visit_file *file)
{
    tl_mem_free(file->field);
    tl_mem_free(file->name);
    tl_mem_free(file->bytes);
    *file = (struct tl_visit_file){.field = NULL};
}

static bool is_utf8(const struct tl_json *value, struct tl_bytes text)
{
    return tl_bytes_eq(tl_bytes_str(tl_json_chars(value)), text);
}

static bool end_text(struct form_collector *g)
{
    const struct tl_bytes text = tl_bytes(g->text.bytes != NULL ? g->text.bytes : "", g->text.len);
    const struct tl_json *earlier;
    struct tl_json *texts;
    struct tl_json *value;
    bool sound;

    if (g->text.field == NULL)
        return true;
    earlier = tl_json_get(g->visit->form, g->text.field);
    texts = earlier != NULL ? tl_json_keep(earlier) : tl_json_array();
    value = tl_json_text(text);
    sound = is_utf8(value, text);
    tl_json_add(texts, value);
    tl_json_set(g->visit->form, g->text.field, texts);
    free_file(&g->text);
    return sound;
}

static bool is_field_name(const char *name)
{
    return tl_is_printable(name) && strchr(name, ' ') == NULL;
}

/* Some browsers send the whole path. */
static char *file_name_of(const char *path)
{
    const char *name = path;
    struct tl_json *text;
    char *copy;

    for (const char *at = path; *at != '\0'; at++)
        if (*at == '/' || *at == '\\')
            name = at + 1;
    text = tl_json_str(name);
    copy = tl_mem_copy(tl_json_chars(text), strlen(tl_json_chars(text)));
    tl_json_free(text);
    return copy;
}

static bool begin_field(struct form_collector *g, const struct tl_http_piece *piece)
{
    const size_t most = (g->visit->route->flags & TL_PAGE_MANY_FILES) != 0 ? TL_PAGE_MANY_FILES_MAX
                                                                           : TL_PAGE_FILES_MAX;

    if (!end_text(g) || ++g->fields > FIELDS_MAX || !is_field_name(piece->name) ||
        (piece->file != NULL && g->visit->files == most))
        return false;
    g->to = piece->file != NULL ? &g->visit->file[g->visit->files++] : &g->text;
    g->to->field = tl_mem_copy(piece->name, strlen(piece->name));
    if (piece->file != NULL)
        g->to->name = file_name_of(piece->file);
    return true;
}

static bool take_piece(void *host, const struct tl_http_piece *piece)
{
    struct form_collector *g = host;

    if ((piece->first || g->to == NULL) && !begin_field(g, piece))
        return false;
    g->text_bytes += g->to == &g->text ? piece->bytes.len : 0;
    g->to->bytes = tl_mem_grow(g->to->bytes, &g->to->cap, g->to->len + piece->bytes.len + 1u, 1);
    if (piece->bytes.len > 0)
        (void)memcpy(g->to->bytes + g->to->len, piece->bytes.ptr, piece->bytes.len);
    g->to->len += piece->bytes.len;
    return g->text_bytes <= TL_HTTP_BODY_MAX;
}

static bool read_parts(struct tl_page *page)
{
    struct form_collector g = {.visit = page->visit};
    const bool sound = page->ask->pieces(page->ask, (struct tl_http_piece_taker){take_piece, &g});

    return end_text(&g) && sound;
}

static bool read_pairs(struct tl_page *page)
{
    const struct tl_bytes body = page->ask->body;
    char *text = tl_mem_copy(body.len > 0 ? (const char *)body.ptr : "", body.len);
    const bool sound = body.len <= TL_HTTP_BODY_MAX && strlen(text) == body.len &&
                       tl_http_query_read(page->visit->form, text, &(struct tl_why){0}) == TL_OK;

    tl_mem_free_wiped(text, body.len);
    return sound;
}

static void put_sized(struct tl_hasher *hasher, struct tl_bytes bytes)
{
    tl_hasher_u64(hasher, bytes.len);
    tl_hasher_put(hasher, bytes);
}

/* The session's secret is part of it, so the reference tells nothing of what was typed.  It has
 * only consonants, so that it never looks like a name or a phone number. */
static void make_ref(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    char *typed = tl_json_dump_sorted(visit->form);
    const size_t at = (size_t)snprintf(visit->ref, sizeof visit->ref, "page-");
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/form/v1");
    put_sized(&hasher, tl_bytes_str(visit->session));
    put_sized(&hasher, tl_bytes_str(page->ask->target));
    put_sized(&hasher, tl_bytes_str(typed));
    for (size_t i = 0; i < visit->files; i++)
        put_sized(&hasher, tl_bytes(visit->file[i].bytes, visit->file[i].len));
    tl_hasher_done(&hasher, &visit->form_hash);
    for (size_t i = at; i < sizeof visit->ref - 1u; i++)
        visit->ref[i] = "bcdfghjkmnpqrstv"[visit->form_hash.b[i] & 15];
    tl_mem_free(typed);
}

bool tl_visit_read_form(struct tl_page *page)
{
    static const char parts[] = "multipart/form-data";
    const char *type = page->ask->header(page->ask, "Content-Type");
    const bool in_parts = type != NULL && strncasecmp(type, parts, strlen(parts)) == 0;

    if (in_parts ? (page->visit->route->flags & TL_PAGE_UPLOAD) == 0 || !read_parts(page)
                 : !read_pairs(page))
        return tl_visit_refuse(page, 400, "the server cannot read this form, so nothing was saved");
    /* Without it, a second payment of the same amount would pass for a repeat of the first. */
    if (page->visit->signed_in && tl_page_value(page, "once") == NULL)
        return tl_visit_refuse(page, 400,
                               "this form is incomplete, so nothing was saved.  Load it again");
    make_ref(page);
    return true;
}

void tl_visit_free_form(struct tl_visit *visit)
{
    for (size_t i = 0; i < visit->files; i++)
        free_file(&visit->file[i]);
    tl_json_free(visit->path);
    tl_json_free(visit->form);
    tl_json_free(visit->lent);
}

/* ---- values ---- */

const struct tl_json *tl_page_values(struct tl_page *page, const char *name)
{
    const struct tl_visit *visit = page->visit;
    const struct tl_json *texts = tl_json_get(visit->path, name);

    if (texts == NULL)
        texts = tl_json_get(visit->form, name);
    return texts != NULL ? texts : tl_json_get(visit->target.query, name);
}

const char *tl_page_exact(struct tl_page *page, const char *name)
{
    const char *text = tl_json_chars(tl_json_at(tl_page_values(page, name), 0));

    return text != NULL ? text : "";
}

const char *tl_page_value(struct tl_page *page, const char *name)
{
    const struct tl_bytes text =
        tl_trimmed(tl_bytes_str(tl_page_exact(page, name)), " \t\r\n", " \t\r\n");
    char *plain = tl_mem_new(text.len + 1u, 1);
    const char *value = NULL;
    size_t len = 0;

    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] != '\r')
            plain[len++] = (char)text.ptr[i];
    if (len > 0)
        value = tl_json_chars(tl_visit_lend(page->visit, tl_json_str(plain)));
    tl_mem_free(plain);
    return value;
}

int64_t tl_page_number(struct tl_page *page, const char *name, int64_t otherwise)
{
    const char *text = tl_page_value(page, name);
    int64_t number = 0;

    if (text == NULL || strlen(text) > 18u || text[strspn(text, "0123456789")] != '\0')
        return otherwise;
    for (; *text != '\0'; text++)
        number = number * 10 + (*text - '0');
    return number;
}

bool tl_page_upload(struct tl_page *page, const char *field, struct tl_upload *out)
{
    return tl_page_upload_at(page, field, 0, out);
}

bool tl_page_upload_at(struct tl_page *page, const char *field, size_t index, struct tl_upload *out)
{
    for (size_t i = 0; i < page->visit->files; i++) {
        const struct tl_visit_file *file = &page->visit->file[i];

        if (strcmp(file->field, field) == 0 && file->name[0] != '\0' && index-- == 0) {
            *out = (struct tl_upload){file->name, tl_bytes(file->bytes, file->len)};
            return true;
        }
    }
    return false;
}

const char *tl_page_ref(const struct tl_page *page)
{
    return page->visit->ref;
}

bool tl_page_is_post(const struct tl_page *page)
{
    return strcmp(page->ask->method, "POST") == 0;
}
