/* db_postgres_text.h -- statements and rows as PostgreSQL reads them.
 *
 * No connection and no failure; any thread.  The caller frees each text with tl_mem_free. */
#ifndef TL_DB_POSTGRES_TEXT_H
#define TL_DB_POSTGRES_TEXT_H

#include "db.h"

/* tl_pg_sql gives `before` as it is, then `sql` with PostgreSQL's types, `?` as $1, $2 and so on,
 * and the word OUR_SCHEMA as `schema`, a literal. */
char *tl_pg_sql(const char *schema, const char *before, const char *sql);
char *tl_pg_literal(const char *name);

/* A line of COPY's text format; begin with zeros. */
struct tl_pg_line {
    char *text;
    size_t len;
    size_t cap;
};
void tl_pg_line_set(struct tl_pg_line *line, const struct tl_db_row *row);

#endif
