/* Which library a book is opened with. */
#include "private.h"

/* libpq's own form begins with a word and "="; a file called so is ./word=... */
bool tl_db_is_server(const char *path)
{
    size_t word = strspn(path, "abcdefghijklmnopqrstuvwxyz_");

    return strncmp(path, "postgresql://", 13) == 0 || strncmp(path, "postgres://", 11) == 0 ||
           (word != 0 && path[word + strspn(path + word, " ")] == '=');
}

enum tl_status tl_db_open(struct tl_db **out, const char *path, struct tl_why *why)
{
    bool server = path != NULL && tl_db_is_server(path);
    enum tl_status status = server ? tl_db_postgres_load(why) : TL_OK;
    struct tl_db *db = NULL;

    *out = NULL;
    if (status != TL_OK)
        return status;
    if (server)
        tl_db_open_postgres(&db, path);
    else
        tl_db_open_sqlite(&db, path);
    status = tl_db_status(db, why);
    *out = status == TL_OK ? db : NULL;
    if (status != TL_OK)
        tl_db_close(db);
    return status;
}

void tl_db_title(char *out, size_t cap, const char *path)
{
    if (!tl_db_is_server(path))
        tl_shorten(out, cap, "%s", path);
    else if (tl_db_postgres_load(NULL) == TL_OK)
        tl_db_postgres_title(out, cap, path);
    else /* only libpq can tell which part is the password */
        TL_FORMAT_INTO(out, cap, "postgresql:");
}
