/* tl/json.h -- the tree of values that a result row is, and that JSON input becomes.
 *
 * The only adapter for jansson.  An operation builds each row once as such a tree, and the writers
 * of tl/result.h give it a format.
 * tl_json_set and tl_json_add take what they are given; other values are
 * copied.  Running out of memory ends the program.  One thread per tree. */
#ifndef TL_JSON_H
#define TL_JSON_H

#include "tl/basics.h"

struct tl_json;

struct tl_json *tl_json_object(void);
struct tl_json *tl_json_array(void);
struct tl_json *tl_json_str(const char *text);
struct tl_json *tl_json_text(struct tl_bytes text);
struct tl_json *tl_json_int(int64_t value);
struct tl_json *tl_json_bool(bool value);
struct tl_json *tl_json_null(void);
struct tl_json *tl_json_hex(struct tl_bytes bytes);
struct tl_json *tl_json_filled(const char *text); /* NULL for NULL or "" */
struct tl_json *tl_json_day(int32_t day);         /* YYYY-MM-DD; NULL for TL_DATE_NONE */
void tl_json_free(struct tl_json *value);
/* tl_json_keep shares a value: it ends when both holders have freed it.  NULL gives NULL. */
struct tl_json *tl_json_keep(const struct tl_json *value);

/* NULL sets nothing. */
void tl_json_set(struct tl_json *object, const char *key, struct tl_json *take);
void tl_json_set_str(struct tl_json *object, const char *key, const char *text);
void tl_json_set_int(struct tl_json *object, const char *key, int64_t value);
void tl_json_set_bool(struct tl_json *object, const char *key, bool value);
/* These set nothing for NULL or "", for false, and for TL_DATE_NONE. */
void tl_json_set_filled(struct tl_json *object, const char *key, const char *text);
void tl_json_set_flag(struct tl_json *object, const char *key, bool value);
void tl_json_set_day(struct tl_json *object, const char *key, int32_t day);
/* These set nothing for NULL, and for 0. */
void tl_json_set_given(struct tl_json *object, const char *key, const char *text);
void tl_json_set_nonzero(struct tl_json *object, const char *key, int64_t value);
/* Adds to a number, which begins at 0. */
void tl_json_raise(struct tl_json *object, const char *key, int64_t more);
/* Shares the members that `keys` names, with blanks between them. */
void tl_json_share(struct tl_json *to, const struct tl_json *from, const char *keys);
/* Shares each member of `from` with `to`. */
void tl_json_merge(struct tl_json *to, const struct tl_json *from);
void tl_json_add(struct tl_json *array, struct tl_json *take);

/* A new object, and several members of one that exists, which are set in the order given:
 *
 *     tl_json_add(rows, TL_OBJECT(TL_STR("number", number), TL_DAY("since", on)));
 *
 * C does not say in which order the values are computed, so none may depend on another. */
#define TL_OBJECT(...)      tl_json_fill(tl_json_object(), TL_MEMBERS(__VA_ARGS__))
#define TL_SET(object, ...) ((void)tl_json_fill(object, TL_MEMBERS(__VA_ARGS__)))
/* clang-format off */
#define TL_MEMBERS(...)      ((const struct tl_json_member[]){__VA_ARGS__, {NULL, NULL}})
#define TL_TREE(key, ...)    {key, __VA_ARGS__} /* as tl_json_set */
#define TL_STR(key, ...)     {key, tl_json_str(__VA_ARGS__)}
#define TL_BYTES(key, ...)   {key, tl_json_text(__VA_ARGS__)}
#define TL_INT(key, ...)     {key, tl_json_int(__VA_ARGS__)}
#define TL_BOOL(key, ...)    {key, tl_json_bool(__VA_ARGS__)}
#define TL_FILLED(key, ...)  {key, tl_json_filled(__VA_ARGS__)}
#define TL_FLAG(key, ...)    {key, (__VA_ARGS__) ? tl_json_bool(true) : NULL}
#define TL_DAY(key, ...)     {key, tl_json_day(__VA_ARGS__)}
#define TL_SHARED(key, from) {key, tl_json_keep(tl_json_get(from, key))}
/* clang-format on */
struct tl_json_member {
    const char *key; /* NULL ends a list */
    struct tl_json *take;
};
struct tl_json *tl_json_fill(struct tl_json *object, const struct tl_json_member *members);

/* Reading: every getter accepts NULL and values of another kind. */
const struct tl_json *tl_json_get(const struct tl_json *object, const char *key);
const char *tl_json_chars(const struct tl_json *value); /* NULL: no string */
bool tl_json_number(const struct tl_json *value, int64_t *out);
bool tl_json_truth(const struct tl_json *value, bool *out);
bool tl_json_is_null(const struct tl_json *value); /* also for NULL */
bool tl_json_is_object(const struct tl_json *value);
bool tl_json_is_array(const struct tl_json *value);
bool tl_json_equal(const struct tl_json *a, const struct tl_json *b); /* false for NULL */
size_t tl_json_count(const struct tl_json *array);
const struct tl_json *tl_json_at(const struct tl_json *array, size_t index);
/* Loops over an array's items.  The inner loop only declares the item, and passes a break on. */
#define TL_EACH_ITEM(item, ...)                                                                    \
    for (size_t item##_at = 0, item##_open = 0;                                                    \
         !item##_open && item##_at < tl_json_count(__VA_ARGS__); item##_at++)                      \
        for (const struct tl_json *const item = tl_json_at(__VA_ARGS__, item##_at);                \
             (item##_open = !item##_open) != 0;)
/* An object's member by its key.  One that is missing or of another kind gives what stands beside
 * the function.  Texts live as long as the object. */
const char *tl_json_get_chars(const struct tl_json *object, const char *key); /* NULL */
const char *tl_json_get_str(const struct tl_json *object, const char *key);   /* "" */
int64_t tl_json_get_int(const struct tl_json *object, const char *key);       /* 0 */
bool tl_json_get_bool(const struct tl_json *object, const char *key);         /* false */
int64_t tl_json_get_int_or(const struct tl_json *object, const char *key, int64_t fallback);
/* tl_json_has_str: tl_json_get_str gives this text. */
bool tl_json_has_str(const struct tl_json *object, const char *key, const char *text);
/* Loops over an object's members in the order they were set; NULL has none.  The body may not
 * remove one. */
#define TL_EACH_MEMBER(member, ...)                                                                \
    for (struct tl_json_pair member = tl_json_pair_first(__VA_ARGS__); (member).key != NULL;       \
         tl_json_pair_next(&(member)))
struct tl_json_pair {
    const char *key;
    const struct tl_json *value;
    const struct tl_json *object;
};
struct tl_json_pair tl_json_pair_first(const struct tl_json *object);
void tl_json_pair_next(struct tl_json_pair *member);

/* tl_json_parse reads a text; NULL with a reason in `why` when it is not JSON, or when a
 * string in it has a NUL.  That reason ends with TL_JSON_HAS_NUL. */
#define TL_JSON_HAS_NUL "a string has the character U+0000; remove it"
struct tl_json *tl_json_parse(struct tl_bytes text, char *why, size_t why_len);
/* The same without the reason. */
struct tl_json *tl_json_try(struct tl_bytes text);
/* tl_json_print writes indented JSON and a newline. */
void tl_json_print(const struct tl_json *value, FILE *to);
/* The same on one line. */
void tl_json_print_line(const struct tl_json *value, FILE *to);
/* tl_json_dump gives that line without its end, the caller's to free (tl_mem_free). */
char *tl_json_dump(const struct tl_json *value);
/* The same with sorted keys, so that equal values give equal text. */
char *tl_json_dump_sorted(const struct tl_json *value);
/* The same as an element of an array, without a line end. */
void tl_json_print_inner(const struct tl_json *value, FILE *to);
/* Of one member of each of an array's objects. */
int64_t tl_json_sum(const struct tl_json *rows, const char *key);
/* An array with that one item. */
struct tl_json *tl_json_list_of(struct tl_json *take);
/* Shares the items from `first` up to `end`. */
void tl_json_add_range(struct tl_json *to, const struct tl_json *from, size_t first, size_t end);
/* It sets nothing for 0 or less. */
void tl_json_set_positive(struct tl_json *row, const char *key, int64_t minor);
/* TL_DATE_NONE unless the member is a date. */
int32_t tl_json_get_day(const struct tl_json *license, const char *key);
/* tl_json_share for one member, unless it is null. */
void tl_json_share_given(struct tl_json *to, const struct tl_json *from, const char *key);
/* The bytes as a text in base64. */
struct tl_json *tl_json_base64(struct tl_bytes bytes);

#endif
