/* Reads JSON results as short texts, and compares them. */
#include "member.h"

#include "base/csv_rows.h"
#include "base/mem.h"

#include <stdlib.h>
#include <unistd.h>

/* ---- memory ---- */

struct owned {
    char *text;
    struct tl_json *value;
};

static struct {
    struct owned *item;
    size_t count;
    size_t cap;
} pool;

static struct owned keep(struct owned item)
{
    pool.item = tl_mem_grow(pool.item, &pool.cap, pool.count + 1u, sizeof *pool.item);
    return pool.item[pool.count++] = item;
}

struct tl_json *kept(struct tl_json *value)
{
    return keep((struct owned){.value = value}).value;
}

void forget(void)
{
    while (pool.count > 0) {
        tl_mem_free(pool.item[--pool.count].text);
        tl_json_free(pool.item[pool.count].value);
    }
}

const char *format_list(const char *pattern, va_list args)
{
    va_list again;
    size_t bytes;
    char *made;

    va_copy(again, args);
    bytes = (size_t)vsnprintf(NULL, 0, pattern, again) + 1u;
    va_end(again);
    made = tl_mem_new(bytes, 1);
    (void)vsnprintf(made, bytes, pattern, args);
    return keep((struct owned){.text = made}).text;
}

const char *format(const char *pattern, ...)
{
    va_list args;
    const char *made;

    va_start(args, pattern);
    made = format_list(pattern, args);
    va_end(args);
    return made;
}

const char *replace(const char *whole, const char *old, const char *with)
{
    const char *found = strstr(whole, old);

    expect(found != NULL, "'%s' is not in: %s", old, whole);
    return format("%.*s%s%s", (int)(found - whole), whole, with, found + strlen(old));
}

/* Gives what comes before the separator, and moves *rest behind it. */
static const char *next(const char **rest, const char *separator)
{
    const char *start = *rest;
    const char *end = strstr(start, separator);

    *rest = end != NULL ? end + strlen(separator) : "";
    return end != NULL ? format("%.*s", (int)(end - start), start) : start;
}

/* ---- values ---- */

const struct tl_json *parse(const char *json)
{
    char why[200];
    struct tl_json *value = tl_json_parse(tl_bytes_str(json), why, sizeof why);

    expect(value != NULL, "not JSON (%s): %s", why, json);
    return kept(value);
}

static const struct tl_json *look_up(const struct tl_json *value, const char *path)
{
    while (*path != '\0') {
        const char *key = next(&path, ".");

        value = tl_json_is_array(value) && key[strspn(key, "0123456789")] == '\0'
                    ? tl_json_at(value, strtoul(key, NULL, 10))
                    : tl_json_get(value, key);
    }
    return value;
}

static const char *shown(const struct tl_json *value)
{
    struct tl_json *array;
    const char *dumped;

    if (value == NULL)
        return "-";
    if (tl_json_chars(value) != NULL)
        return tl_json_chars(value);
    array = kept(tl_json_array()); /* a number alone cannot be dumped */
    tl_json_add(array, tl_json_keep(value));
    dumped = keep((struct owned){.text = tl_json_dump(array)}).text;
    return format("%.*s", (int)strlen(dumped) - 2, dumped + 1);
}

const struct tl_json *at(const struct tl_json *value, const char *path)
{
    const struct tl_json *found = look_up(value, path);

    expect(found != NULL, "there is no '%s' in %s", path, shown(value));
    return found;
}

const char *text(const struct tl_json *value, const char *path)
{
    return shown(at(value, path));
}

int64_t number(const struct tl_json *value, const char *path)
{
    const char *digits = text(value, path);
    char *end;
    const int64_t found = strtoll(digits, &end, 10);

    expect(end > digits && *end == '\0', "'%s' is not a number in %s", path, shown(value));
    return found;
}

const char *fields(const struct tl_json *row, const char *paths)
{
    const char *line = shown(look_up(row, next(&paths, " ")));

    while (*paths != '\0')
        append(line, " %s", shown(look_up(row, next(&paths, " "))));
    return line;
}

/* ---- rows ---- */

size_t count(const struct tl_json *rows)
{
    expect(tl_json_is_array(rows), "not a list: %s", shown(rows));
    return tl_json_count(rows);
}

const struct tl_json *only(const struct tl_json *rows)
{
    expect(count(rows) == 1, "not one row: %s", shown(rows));
    return tl_json_at(rows, 0);
}

const struct tl_json *last_of(const struct tl_json *rows)
{
    expect(count(rows) > 0, "no rows");
    return tl_json_at(rows, count(rows) - 1u);
}

enum filter { EQUAL, UNEQUAL, CONTAINING };

/* A misspelled path must not pass for an empty result, so some row has to have it. */
static const struct tl_json *filtered(const struct tl_json *rows, const char *path,
                                      const char *value, enum filter filter)
{
    struct tl_json *chosen = kept(tl_json_array());
    bool known = count(rows) == 0;

    EACH (row, rows) {
        const struct tl_json *field = look_up(row, path);

        known = known || field != NULL;
        if (filter == CONTAINING ? strstr(shown(field), value) != NULL
                                 : (strcmp(shown(field), value) == 0) == (filter == EQUAL))
            tl_json_add(chosen, tl_json_keep(row));
    }
    expect(known, "no row has '%s': %s", path, shown(rows));
    return chosen;
}

const struct tl_json *where(const struct tl_json *rows, const char *path, const char *value)
{
    return filtered(rows, path, value, EQUAL);
}

const struct tl_json *unless(const struct tl_json *rows, const char *path, const char *value)
{
    return filtered(rows, path, value, UNEQUAL);
}

const struct tl_json *having(const struct tl_json *rows, const char *path, const char *part)
{
    return filtered(rows, path, part, CONTAINING);
}

const struct tl_json *find(const struct tl_json *rows, const char *path, const char *value)
{
    const struct tl_json *found = where(rows, path, value);

    expect(count(found) == 1, "%zu rows have the %s '%s': %s", count(found), path, value,
           shown(rows));
    return only(found);
}

int64_t sum(const struct tl_json *rows, const char *path)
{
    int64_t total = 0;

    EACH (row, rows)
        total += number(row, path);
    return total;
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static const char *joined(const struct tl_json *rows, const char *paths, bool sort)
{
    const size_t lines = count(rows);
    const char **line = tl_mem_new(lines + 1u, sizeof *line);
    const char *whole = "";

    for (size_t i = 0; i < lines; i++)
        line[i] = fields(tl_json_at(rows, i), paths);
    if (sort)
        qsort(line, lines, sizeof *line, by_text);
    for (size_t i = 0; i < lines; i++)
        append(whole, "%s%s", i > 0 ? "; " : "", line[i]);
    tl_mem_free(line);
    return whole;
}

const char *list(const struct tl_json *rows, const char *paths)
{
    return joined(rows, paths, false);
}

const char *sorted(const struct tl_json *rows, const char *paths)
{
    return joined(rows, paths, true);
}

const struct tl_json *table(const char *rows, const char *keys)
{
    struct tl_json *made = kept(tl_json_array());

    while (*rows != '\0') {
        const char *line = next(&rows, "; ");
        struct tl_json *row = tl_json_object();

        tl_json_add(made, row);
        for (const char *left = keys; *left != '\0' && *line != '\0';) {
            const char *key = next(&left, " ");

            tl_json_set_str(row, key, *left != '\0' ? next(&line, " ") : line);
        }
    }
    return made;
}

static enum tl_status read_text(void *rest, void *into, size_t *len)
{
    const char **from = rest;

    *len = strnlen(*from, *len);
    memcpy(into, *from, *len);
    *from += *len;
    return TL_OK;
}

static enum tl_status add_line(void *lines, const struct tl_csv_row *row)
{
    struct tl_json *cells = tl_json_array();

    for (size_t i = 0; i < row->count; i++)
        tl_json_add(cells, tl_json_text(row->field[i]));
    tl_json_add(lines, cells);
    return TL_OK;
}

static enum tl_status refuse_line(void *lines, const struct tl_csv_row *row, const char *why)
{
    (void)lines;
    (void)row;
    (void)why;
    return TL_ERR_ENCODING;
}

const struct tl_json *csv_rows(const char *csv)
{
    const char *rest = strncmp(csv, "\xef\xbb\xbf", 3) == 0 ? csv + 3 : csv;
    struct tl_json *lines = kept(tl_json_array());
    struct tl_json *rows = kept(tl_json_array());

    expect(tl_csv_stream(&(struct tl_csv_source){read_text, &rest}, ',',
                         &(struct tl_csv_sink){add_line, refuse_line, lines}) == TL_OK,
           "not CSV: %s", csv);
    for (size_t i = 1; i < count(lines); i++) {
        struct tl_json *row = tl_json_object();

        tl_json_add(rows, row);
        EACH (heading, tl_json_at(lines, 0))
            tl_json_set_str(row, shown(heading), text(lines, format("%zu.%zu", i, heading_at)));
    }
    return rows;
}

/* ---- assertions ---- */

void fail_at(const char *file, int line, const char *pattern, ...)
{
    va_list args;

    print_last_commands();
    va_start(args, pattern);
    /* Inside a command, the stream is captured, and would be lost. */
    (void)dprintf(STDERR_FILENO, "%s\n", format_list(pattern, args));
    va_end(args);
    _fail(file, line);
    abort();
}

void same_at(const char *file, int line, const char *found, const char *wanted)
{
    if (strcmp(found, wanted) != 0)
        fail_at(file, line, "found:  %s\nwanted: %s", found, wanted);
}

void same_number_at(const char *file, int line, int64_t found, int64_t wanted)
{
    same_at(file, line, format("%" PRId64, found), format("%" PRId64, wanted));
}

void contains_at(const char *file, int line, bool wanted, const char *const *texts)
{
    for (size_t i = 1; texts[i] != NULL; i++)
        if ((strstr(texts[0], texts[i]) != NULL) != wanted)
            fail_at(file, line, "'%s' is %sin: %s", texts[i], wanted ? "not " : "", texts[0]);
}
