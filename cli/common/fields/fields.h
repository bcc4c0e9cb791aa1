/* fields.h -- reads the values of a YAML file of settings.
 *
 * Each reader leaves *out as it is if the map (which may be NULL) lacks the key, so set defaults
 * first.  The first failure stays in the reader and later calls do nothing: read in a straight
 * line, then return `status`.  Messages begin with file, line and column.  Texts are lent by the
 * reader until tl_fields_close.  One thread. */
#ifndef TL_FIELDS_H
#define TL_FIELDS_H

#include "tl/file.h"
#include "tl/json.h"
#include "tl/yaml.h"

struct tl_fields {
    struct tl_yaml doc;
    char folder[TL_PATH_MAX]; /* of the file, absolute */
    struct tl_json *kept;
    enum tl_status status;
    struct tl_why why;
};

TL_MUST_USE enum tl_status tl_fields_open(struct tl_fields *fields, const char *path,
                                          struct tl_why *why);
/* The same of a text; relative paths start in `folder`. */
TL_MUST_USE enum tl_status tl_fields_parse(struct tl_fields *fields, struct tl_bytes text,
                                           const char *folder, struct tl_why *why);
void tl_fields_close(struct tl_fields *fields);

/* The value under `key`; NULL if there is none, or after a failure. */
const struct tl_yaml_node *tl_fields_node(const struct tl_fields *fields,
                                          const struct tl_yaml_node *map, const char *key);
/* The node at a path such as run.backup.keep, or NULL.  `root` may be NULL. */
const struct tl_yaml_node *tl_fields_at(const struct tl_yaml_node *root, const char *path);
/* The map under `key`, or NULL.  A key in it that is not among the NULL-ended `keys` fails. */
const struct tl_yaml_node *tl_fields_map(struct tl_fields *fields, const struct tl_yaml_node *map,
                                         const char *key, const char *const keys[]);
/* One line without control characters. */
void tl_fields_text(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char **out);
/* It may have several lines. */
void tl_fields_lines(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                     const char **out);
/* A relative path starts in the file's folder. */
void tl_fields_path(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char **out);
void tl_fields_flag(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    bool *out);
struct tl_field_range {
    uint32_t min;
    uint32_t max;
};
void tl_fields_number(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                      struct tl_field_range range, uint32_t *out);
/* The index of the value among the NULL-ended `words`. */
void tl_fields_word(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char *const words[], uint32_t *out);
/* Fails if the map is there and lacks the key. */
void tl_fields_need(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key);
/* Records a failure at a node, unless there is one already. */
void tl_fields_fail(struct tl_fields *fields, const struct tl_yaml_node *node, const char *format,
                    ...) TL_PRINTF(3, 4);

/* tl_secret_read reads a password from a file that only its owner can read, without the line end.
 * Free it with tl_file_bytes_free. */
TL_MUST_USE enum tl_status tl_secret_read(const char *path, struct tl_file_bytes *out,
                                          struct tl_why *why);

#endif
