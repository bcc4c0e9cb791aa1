/* Finds a case by what the member calls it. */
#include "own_case.h"

#include "base/mem.h"
#include "call/connect.h"
#include "call/grid.h"
#include "call/say.h"
#include "mapping/case_name.h"

#include "on_ledger.h"
#include "own_names.h"

#include <stdio.h>
#include <string.h>

/* Two are enough to say that there are several. */
struct found {
    char id[2][2u * TL_ID_BYTES + 1u];
    size_t count;
    struct tl_client *client; /* asked which of them are cases; NULL: all count */
};

static bool take(void *host, const struct tl_db_row *row)
{
    struct found *found = host;
    struct tl_bytes id = row->cell[0].bytes;
    struct tl_id asked;

    (void)snprintf(found->id[found->count], sizeof found->id[0], "%.*s", (int)id.len,
                   (const char *)id.ptr);
    if (found->client != NULL && tl_unhex(asked.b, TL_ID_BYTES, found->id[found->count]) &&
        tl_on_ledger_lacks(found->client, &asked))
        return true;
    return ++found->count < 2;
}

static enum tl_status search(struct found *found, const char *word, const struct tl_hash *ledger,
                             struct tl_why *why)
{
    struct tl_cell number = tl_cell_text(word);
    struct tl_db *names;
    enum tl_status status = tl_own_file_open(&names, ledger, false, why);

    if (status != TL_OK || names == NULL)
        return status;
    tl_db_each(names, "SELECT case_id FROM name WHERE number = ? ORDER BY case_id", &number, 1,
               &(struct tl_db_visitor){take, found});
    status = tl_db_status(names, why);
    tl_db_close(names);
    return status;
}

/* Without a ledger there are no numbers; whoever goes on to ask a node is told what is missing. */
static enum tl_status search_told(struct found *found, const char *word, const struct tl_args *args,
                                  struct tl_why *why)
{
    struct tl_told *told = tl_mem_new(1, sizeof *told);
    struct tl_genesis_file genesis = {0};
    const char *path = NULL;
    enum tl_status status;

    told->args = args;
    status = tl_told(told, TL_CONTEXT_GENESIS, &path);
    if (status == TL_OK && path != NULL)
        status = tl_genesis_file_read(&genesis, path, why);
    if (status == TL_OK && path != NULL)
        status = search(found, word, &genesis.chain_id, why);
    tl_genesis_file_free(&genesis);
    tl_mem_free(told);
    return status;
}

/* A mapping with another salt gives the same numbers to ids that are no cases. */
static enum tl_status search_ledger(struct found *found, const char *word,
                                    const struct tl_args *args, struct tl_why *why)
{
    struct tl_connection connection;
    enum tl_status status;

    if (!tl_connect_try(&connection, args))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "\"%s\" is the number of several, as %s and %s, and no node says which is a case", word,
            found->id[0], found->id[1]);
    *found = (struct found){.client = connection.client};
    status = search(found, word, &connection.genesis.chain_id, why);
    found->client = NULL;
    tl_disconnect(&connection);
    if (status == TL_OK && found->count == 0)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the ledger has no case \"%s\"", word);
    return status;
}

/* An id as a narrow table shows it, with or without the mark. */
static enum tl_status search_short(struct found *found, const char *word,
                                   const struct tl_args *args, struct tl_why *why)
{
    char digits[TL_GRID_ID_DIGITS + 1u];
    uint8_t begin[TL_GRID_ID_DIGITS / 2u];
    struct tl_connection connection;
    struct tl_id id[2];
    enum tl_status status;

    (void)snprintf(digits, sizeof digits, "%.*s", (int)TL_GRID_ID_DIGITS, word);
    word += strlen(digits);
    if ((*word != '\0' && strcmp(word, TL_GRID_ID_MARK) != 0) ||
        !tl_unhex(begin, sizeof begin, digits))
        return TL_OK;
    if (!tl_connect_try(&connection, args))
        return tl_why_set(why, TL_ERR_USAGE,
                          "no node says which id begins with \"%s\"; give all 32 hex digits",
                          digits);
    status = tl_on_ledger_begun(connection.client, tl_bytes(begin, sizeof begin), id, &found->count,
                                why);
    tl_disconnect(&connection);
    for (size_t i = 0; i < found->count; i++)
        tl_hex(found->id[i], tl_bytes(id[i].b, TL_ID_BYTES));
    return status;
}

enum tl_status tl_own_case(struct tl_id *id, const char *word, const struct tl_args *args,
                           struct tl_why *why)
{
    struct found found = {.count = 0};
    const char *map = tl_opt_value(args, "map");
    enum tl_status status = tl_case_named(id, word, map, why);

    if (status == TL_OK || map != NULL)
        return status;
    status = search_told(&found, word, args, why);
    if (status == TL_OK && found.count > 1)
        status = search_ledger(&found, word, args, why);
    else if (status == TL_OK && found.count == 0)
        status = search_short(&found, word, args, why);
    if (status != TL_OK)
        return status;
    if (found.count > 1)
        return tl_why_set(why, TL_ERR_USAGE, "\"%s\" is the number of several, as %s and %s", word,
                          found.id[0], found.id[1]);
    if (found.count == 1)
        return tl_case_named(id, found.id[0], NULL, why);
    return tl_why_set(why, TL_ERR_USAGE,
                      "\"%s\" is neither 32 hex digits nor a number that your imports named; for "
                      "other numbers give their mapping: --map FILE",
                      word);
}

static bool add(void *host, const struct tl_db_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (row->cell[i].kind == TL_CELL_TEXT)
            tl_json_set(host, row->name[i], tl_json_text(row->cell[i].bytes));
    return false;
}

void tl_own_case_add(struct tl_json *row, const struct tl_hash *ledger, const struct tl_id *id)
{
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_cell cell;
    struct tl_why why = {0};
    struct tl_db *names;
    enum tl_status status = tl_own_file_open(&names, ledger, false, &why);

    if (status == TL_OK && names != NULL) {
        tl_hex(hex, tl_bytes(id->b, TL_ID_BYTES));
        cell = tl_cell_text(hex);
        tl_db_each(names, "SELECT number, customer FROM name WHERE case_id = ?", &cell, 1,
                   &(struct tl_db_visitor){add, row});
        status = tl_db_status(names, &why);
        tl_db_close(names);
    }
    if (status != TL_OK)
        tl_note("your own numbers cannot be read: %s", why.text);
}
