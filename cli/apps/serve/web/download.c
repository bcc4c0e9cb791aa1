/* Gives a result as a CSV file, in the form that the address asks for. */
#include "private.h"
#include "visit.h"

#include "words.h"

#include "base/draft.h"
#include "base/filed_number.h"
#include "base/mem.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/member_names.h"

/* A sink that passes a result on to the CSV writer as a person wants it: with the columns' titles
 * as headings, names for members, percentages, and no ids beside numbers. */
struct plain_csv {
    struct tl_sink sink;
    struct tl_sink *csv;
    struct tl_page *page;
    struct tl_json *names; /* of members */
    struct tl_json *keys;  /* each heading's key in the result */
    size_t section;
    struct tl_shape shape;
    struct tl_column *columns;
};

static bool is_an_id(const struct tl_section *section, const struct tl_column *column)
{
    bool numbered = false;

    for (const struct tl_column *c = section->columns; c->key != NULL; c++)
        numbered = numbered || (strcmp(c->key, "number") == 0 && tl_column_in(c, TL_IN_CSV));
    return strcmp(column->key, "id") == 0 ||
           (numbered && (column->kind == TL_COLUMN_CASE || strcmp(column->key, "case") == 0));
}

/* The caller's.  A title that continues the one before it, or that another column has, cannot
 * stand alone, so the key makes that heading. */
static char *heading_of(const struct plain_csv *p, const struct tl_column *column)
{
    const char *unit = strrchr(column->key, '_');
    const bool has_unit = unit != NULL && (strcmp(unit, "_minor") == 0 || strcmp(unit, "_bp") == 0);
    TL_TEXT(word, "%.*s", (int)(has_unit ? (size_t)(unit - column->key) : strlen(column->key)),
            column->key);
    char *heading = NULL;

    for (int by_key = column->title[0] == ' ' || column->title[0] == '\0'; by_key < 3; by_key++) {
        struct tl_json *label = tl_say_label(by_key == 0   ? column->title
                                             : by_key == 1 ? word
                                                           : column->key);
        struct tl_draft draft = {0};

        tl_vocabulary_put(&draft, tl_bytes_str(tl_json_chars(label)),
                          tl_page_is_alone(p->page) ? TL_FOR_BUSINESS : TL_FOR_PARTNER,
                          TL_WORDING_OURS);
        tl_draft_add(&draft, column->kind == TL_COLUMN_RATE ? " (%)" : "");
        tl_json_free(label);
        tl_mem_free(heading);
        heading = tl_draft_take(&draft);
        if (tl_json_get(p->keys, heading) == NULL)
            break;
    }
    return heading;
}

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    struct plain_csv *p = (struct plain_csv *)sink;
    const struct tl_section *section = sink->shape->section;
    size_t count = 0;

    while (section->columns != NULL && !tl_section_in(section, TL_IN_CSV))
        section++;
    if (section->columns == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "this result has no form as CSV");
    p->section = (size_t)(section - sink->shape->section);
    while (section->columns[count].key != NULL)
        count++;
    p->columns = tl_mem_new(count + 1u, sizeof *p->columns);
    count = 0;
    for (const struct tl_column *c = section->columns; c->key != NULL; c++) {
        if (!tl_column_in(c, TL_IN_CSV) || is_an_id(section, c))
            continue;
        p->columns[count] = *c;
        p->columns[count].key = heading_of(p, c);
        tl_json_set_str(p->keys, p->columns[count++].key, c->key);
    }
    p->shape = (struct tl_shape){
        sink->shape->name, sink->shape->title, {{.list = true, .columns = p->columns}}};
    p->csv->shape = &p->shape;
    return p->csv->begin(p->csv, why);
}

static struct tl_json *cell_of(const struct plain_csv *p, const struct tl_column *column,
                               const char *key, const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    int64_t rate;

    if (column->kind == TL_COLUMN_RATE && tl_json_number(value, &rate))
        return tl_say("%s%" PRId64 ".%02d", rate < 0 ? "-" : "", imaxabs(rate / 100),
                      (int)imaxabs(rate % 100));
    if (column->kind == TL_COLUMN_MEMBER && text != NULL)
        return tl_json_str(tl_member_called(p->page->ws, p->names, text));
    if (strcmp(key, "number") == 0 && text != NULL &&
        tl_filed_number(tl_bytes_str(text)).kind != NULL)
        return tl_json_text(tl_filed_number(tl_bytes_str(text)).number);
    return tl_json_keep(value);
}

static enum tl_status put_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                              struct tl_why *why)
{
    const struct plain_csv *p = (struct plain_csv *)sink;
    struct tl_json *plain;
    enum tl_status status;

    if (section != p->section)
        return TL_OK;
    plain = tl_json_object();
    for (const struct tl_column *c = p->columns; c->key != NULL; c++) {
        const char *key = tl_json_get_str(p->keys, c->key);

        tl_json_set(plain, c->key, cell_of(p, c, key, tl_json_get(row, key)));
        if (c->kind == TL_COLUMN_MONEY)
            tl_json_share_given(plain, row, c->currency != NULL ? c->currency : "currency");
    }
    status = p->csv->row(p->csv, 0, plain, why);
    tl_json_free(plain);
    return status;
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *csv = ((struct plain_csv *)sink)->csv;

    return csv->end(csv, why);
}

static void release(struct tl_sink *sink)
{
    struct plain_csv *p = (struct plain_csv *)sink;

    for (const struct tl_column *c = p->columns; c != NULL && c->key != NULL; c++)
        tl_mem_free((void *)c->key);
    tl_mem_free(p->columns);
    tl_json_free(p->keys);
    tl_json_free(p->names);
    tl_sink_free(p->csv);
    tl_mem_free(p);
}

static struct tl_sink *plain_csv(struct tl_page *page, FILE *to)
{
    struct plain_csv *p = tl_mem_new(1, sizeof *p);

    *p = (struct plain_csv){.sink = {begin, put_row, end, release, NULL},
                            .csv = tl_sink_csv_decimal(to),
                            .page = page,
                            .names = tl_member_names(page->ws),
                            .keys = tl_json_object()};
    return &p->sink;
}

struct tl_sink *tl_page_csv(struct tl_page *page, const char *name)
{
    FILE *to = tl_page_file(page, "text/csv; charset=utf-8", name);
    const char *amounts = tl_page_exact(page, "amounts");

    page->visit->sink = strcmp(amounts, "plain") == 0 && page->ws->guest == 0 ? plain_csv(page, to)
                        : strcmp(amounts, "decimal") == 0 ? tl_sink_csv_decimal(to)
                                                          : tl_sink_csv(to, false);
    return page->visit->sink;
}
