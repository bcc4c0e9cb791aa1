/* rows.h -- reads JSON results as short texts, and compares them.
 *
 * A list of rows reads "INV-1 4000; INV-2 -": spaces between fields, "; " between rows, and "-" for
 * a field that a row lacks.  A path is keys and indexes between dots: "totals.0.posted_minor".
 *
 * A value that is missing or of the wrong kind fails the test.  What these functions give lives
 * until forget(), which the member's teardown calls.  For the test's thread only. */
#ifndef TL_TEST_ROWS_H
#define TL_TEST_ROWS_H

#include "tl/json.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define PRINTF(place) __attribute__((__format__(__printf__, place, place + 1)))

/* ---- memory ---- */

const char *format(const char *pattern, ...) PRINTF(1);
const char *format_list(const char *pattern, va_list args)
    __attribute__((__format__(__printf__, 1, 0)));
#define append(to, ...) ((to) = format("%s%s", (to), format(__VA_ARGS__)))
/* The first `old` must be there. */
const char *replace(const char *whole, const char *old, const char *with);
/* Takes a value, and gives it back. */
struct tl_json *kept(struct tl_json *value);
void forget(void);

/* ---- values ---- */

const struct tl_json *parse(const char *json);
const struct tl_json *at(const struct tl_json *value, const char *path);
/* A text as it is, and any other value as JSON. */
const char *text(const struct tl_json *value, const char *path);
int64_t number(const struct tl_json *value, const char *path);
/* `paths` has spaces between them. */
const char *fields(const struct tl_json *row, const char *paths);

/* ---- rows ---- */

size_t count(const struct tl_json *rows);
#define EACH(row, rows)                                                                            \
    for (const struct tl_json *row##_all = (rows), *row = NULL; row##_all != NULL;                 \
         row##_all = NULL)                                                                         \
        for (size_t row##_at = 0;                                                                  \
             row##_at < count(row##_all) && (row = tl_json_at(row##_all, row##_at)) != NULL;       \
             row##_at++)
const struct tl_json *only(const struct tl_json *rows);
const struct tl_json *last_of(const struct tl_json *rows);
/* The rows whose field is that text, is not, or contains it. */
const struct tl_json *where(const struct tl_json *rows, const char *path, const char *value);
const struct tl_json *unless(const struct tl_json *rows, const char *path, const char *value);
const struct tl_json *having(const struct tl_json *rows, const char *path, const char *part);
/* only(where()) */
const struct tl_json *find(const struct tl_json *rows, const char *path, const char *value);
int64_t sum(const struct tl_json *rows, const char *path);
/* The rows as a text: in their order, or sorted as texts. */
const char *list(const struct tl_json *rows, const char *paths);
const char *sorted(const struct tl_json *rows, const char *paths);
/* The reverse of list().  Every value is a text, and the last key takes the rest of its row. */
const struct tl_json *table(const char *rows, const char *keys);
/* The rows of a CSV text, with its headings as keys. */
const struct tl_json *csv_rows(const char *csv);

/* ---- assertions ---- */

[[noreturn]] void fail_at(const char *file, int line, const char *pattern, ...) PRINTF(3);
void same_at(const char *file, int line, const char *found, const char *wanted);
void same_number_at(const char *file, int line, int64_t found, int64_t wanted);
void contains_at(const char *file, int line, bool wanted, const char *const *texts);

#define expect(condition, ...) ((condition) ? (void)0 : fail_at(__FILE__, __LINE__, __VA_ARGS__))
#define same(found, wanted)    same_at(__FILE__, __LINE__, found, wanted)
#define same_number(found, wanted)                                                                 \
    same_number_at(__FILE__, __LINE__, (int64_t)(found), (int64_t)(wanted))
#define none(rows) same(text(rows, ""), "[]")
/* has(text, part...): the text contains every part; lacks: none of them. */
#define has(...)   contains_at(__FILE__, __LINE__, true, (const char *const[]){__VA_ARGS__, NULL})
#define lacks(...) contains_at(__FILE__, __LINE__, false, (const char *const[]){__VA_ARGS__, NULL})

#endif
