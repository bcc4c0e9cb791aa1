/* private.h -- the lists of parts, and the words in which they are written. */
#ifndef TL_TABLES_PRIVATE_H
#define TL_TABLES_PRIVATE_H

#include "tables.h"

/* clang-format off */
#define STEPS(...)       (const char *const[]){__VA_ARGS__, NULL}
#define TABLES(...)      (const struct tl_table_rule[]){__VA_ARGS__, {.name = NULL}}
#define DELETE_FROM(table) .erase = "DELETE FROM " table " WHERE case_id = ?"
#define DELETED(table)   {table, DELETE_FROM(table)}
#define NO_DEBTOR(table) {table, .kept = TL_KEPT_NO_DEBTOR}
#define FIGURES(table)   {table, .kept = TL_KEPT_FIGURES}
/* clang-format on */

extern const struct tl_records_part tl_member_parts[];
extern const struct tl_records_part tl_debtor_parts[];
extern const struct tl_records_part tl_message_parts[];
extern const struct tl_records_part tl_money_parts[];
extern const struct tl_records_part tl_migration_parts[];

#define TL_MIGRATIONS_PART "migrations"

#endif
