/* Repeats the row of an INSERT, and gathers values for it.  See private.h. */
#include "private.h"

#include "base/mem.h"

/* Rows in a statement.  Each size takes a place among the compiled statements. */
#define MANY 16u
#define FEW  4u

struct tl_db_bundle {
    const char *one;
    char *few; /* NULL: its rows run one by one */
    char *many;
    struct tl_bytes table;
    size_t width; /* values in a row */
    size_t rows;
    bool is_listed;
    struct tl_db_bundle *next; /* in `waiting` */
    struct tl_cell cell[];
};

/* ---- texts ---- */

/* Empty: it is no INSERT, or the name has a form under which the table could hide. */
static struct tl_bytes table_of(const char *sql)
{
    static const char insert[] = "INSERT INTO ";
    size_t len;

    if (strncmp(sql, insert, strlen(insert)) != 0)
        return TL_BYTES_NONE;
    sql += strlen(insert);
    len = strspn(sql, "abcdefghijklmnopqrstuvwxyz_");
    return sql[len] == ' ' ? tl_bytes(sql, len) : TL_BYTES_NONE;
}

/* With its parentheses.  Empty: the statement has more to it than that row and a conflict rule. */
static struct tl_bytes row_of(const char *sql)
{
    static const char conflict[] = ") ON CONFLICT ";
    const char *row = strstr(sql, " VALUES (");
    const char *end;

    if (row == NULL || strstr(sql, "SELECT") != NULL)
        return TL_BYTES_NONE;
    row += strlen(" VALUES ");
    end = row + 1 + strspn(row + 1, "?, NUL");
    if (strchr(end, '?') != NULL ||
        (strcmp(end, ")") != 0 && strncmp(end, conflict, strlen(conflict)) != 0))
        return TL_BYTES_NONE;
    return tl_bytes(row, (size_t)(end + 1 - row));
}

static char *with_rows(const char *sql, struct tl_bytes row, size_t rows)
{
    const size_t head = (size_t)((const char *)row.ptr - sql);
    const size_t len = strlen(sql) + (rows - 1u) * (row.len + 1u);
    char *text = tl_mem_new(len + 1u, 1);
    struct tl_buf buf = tl_buf(text, len);

    tl_buf_put(&buf, sql, head);
    for (size_t i = 1; i < rows; i++) {
        tl_buf_put(&buf, row.ptr, row.len);
        tl_buf_put(&buf, ",", 1);
    }
    tl_buf_put(&buf, sql + head, strlen(sql + head));
    return text;
}

struct tl_db_bundle *tl_db_bundle_new(const char *sql)
{
    const struct tl_bytes table = table_of(sql);
    const struct tl_bytes row = row_of(sql);
    struct tl_db_bundle *bundle;
    size_t width = 0;

    for (size_t i = 0; i < row.len; i++)
        width += row.ptr[i] == '?';
    if (table.len == 0 || width == 0)
        return NULL;
    bundle = tl_mem_new(1, sizeof *bundle + MANY * width * sizeof(struct tl_cell));
    bundle->one = sql;
    /* With DO UPDATE, several rows are slower: SQLite first copies each page that they change. */
    if (strstr(sql, "UPDATE") == NULL) {
        bundle->few = with_rows(sql, row, FEW);
        bundle->many = with_rows(sql, row, MANY);
    }
    bundle->table = table;
    bundle->width = width;
    return bundle;
}

void tl_db_bundle_free(struct tl_db_bundle *bundle)
{
    if (bundle == NULL)
        return;
    tl_mem_free(bundle->few);
    tl_mem_free(bundle->many);
    tl_mem_free(bundle);
}

/* ---- rows ---- */

static void run_rows(const struct tl_db_bundles *all, struct tl_db_bundle *bundle)
{
    for (const struct tl_cell *cell = bundle->cell; bundle->rows > 0;) {
        const size_t rows = bundle->few == NULL || bundle->rows < FEW ? 1u
                            : bundle->rows < MANY                     ? FEW
                                                                      : MANY;
        const char *sql = rows == MANY ? bundle->many : rows == FEW ? bundle->few : bundle->one;

        all->run(all->host, &(struct tl_db_question){sql, cell, rows * bundle->width, false});
        cell += rows * bundle->width;
        bundle->rows -= rows;
    }
}

void tl_db_bundles_flush(struct tl_db_bundles *all)
{
    for (; all->waiting != NULL; all->waiting = all->waiting->next) {
        run_rows(all, all->waiting);
        all->waiting->is_listed = false;
    }
}

/* The list has at most one statement for each table. */
static void enlist(struct tl_db_bundles *all, struct tl_db_bundle *bundle)
{
    const struct tl_db_bundle *other = all->waiting;

    while (other != NULL && !tl_bytes_eq(other->table, bundle->table))
        other = other->next;
    if (other != NULL)
        tl_db_bundles_flush(all);
    bundle->next = all->waiting;
    bundle->is_listed = true;
    all->waiting = bundle;
}

void tl_db_bundles_put(struct tl_db_bundles *all, struct tl_db_bundle *bundle,
                       const struct tl_db_question *question)
{
    if (bundle == NULL || question->count != bundle->width) {
        tl_db_bundles_flush(all);
        all->run(all->host, question);
        return;
    }
    if (!bundle->is_listed)
        enlist(all, bundle);
    memcpy(bundle->cell + bundle->rows * bundle->width, question->cells,
           bundle->width * sizeof(struct tl_cell));
    if (++bundle->rows == MANY)
        run_rows(all, bundle);
}
