/* values.h -- reads a file of settings by the rows of setting_list.c.
 *
 * A key is as in that list, such as "run.backup.keep" or "serve.yaml:limits.workers".  One that
 * the list lacks stops the program.  Failures stay in `fields` (fields/fields.h).  One thread. */
#ifndef TL_SETTINGS_VALUES_H
#define TL_SETTINGS_VALUES_H

#include "fields/fields.h"

/* The section of that key, or the whole file for "", "serve.yaml:" and "portal.yaml:".  It fails
 * for a key in it that has no row, and for a wrong number or flag.  NULL: the file lacks it. */
const struct tl_yaml_node *tl_setting_section(struct tl_fields *fields, const char *key);
/* The same check of keys, for a map that is an item of the list `key`. */
void tl_setting_item_check(struct tl_fields *fields, const char *key,
                           const struct tl_yaml_node *map);
/* The file's value, or else the row's default.  Without either, the number is `otherwise`. */
uint32_t tl_setting_number_or(struct tl_fields *fields, const char *key, uint32_t otherwise);
uint32_t tl_setting_number(struct tl_fields *fields, const char *key);
bool tl_setting_flag(struct tl_fields *fields, const char *key);
/* NULL without either. */
const char *tl_setting_text(struct tl_fields *fields, const char *key);

#endif
