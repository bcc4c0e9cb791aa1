/* Reads search_path out of libpq's `options`, by the server's rules. */
#include "private.h"

#include "base/mem.h"

#include <strings.h>

#define BLANKS " \t\n\r\f\v"

/* Blanks part words; a backslash keeps the next character.  Returns the end of the word. */
static char *next_word(char *at, char *word)
{
    for (at += strspn(at, BLANKS); *at != '\0' && strchr(BLANKS, *at) == NULL; at++) {
        if (*at == '\\' && at[1] != '\0')
            at++;
        *word++ = *at;
    }
    *word = '\0';
    return at;
}

/* Returns what follows the name; NULL: its quote is not closed. */
static const char *quoted_name(const char *at, char *name)
{
    for (at++; *at != '"' || at[1] == '"'; at++) {
        if (*at == '\0')
            return NULL;
        at += *at == '"';
        *name++ = *at;
    }
    *name = '\0';
    return at + 1;
}

static const char *plain_name(const char *at, char *name)
{
    for (; *at != '\0' && strchr("," BLANKS, *at) == NULL; at++)
        *name++ = *at >= 'A' && *at <= 'Z' ? (char)(*at - 'A' + 'a') : *at;
    *name = '\0';
    return at;
}

static enum tl_status first_name(const char *list, char schema[TL_DB_SCHEMA_MAX],
                                 struct tl_why *why)
{
    char *name = tl_mem_new(strlen(list) + 1u, 1);
    const char *rest;
    bool good;

    list += strspn(list, BLANKS);
    rest = *list == '"' ? quoted_name(list, name) : plain_name(list, name);
    if (rest != NULL)
        rest += strspn(rest, BLANKS);
    good = rest != NULL && (*rest == '\0' || *rest == ',') && name[0] != '\0' &&
           strlen(name) < TL_DB_SCHEMA_MAX;
    if (good)
        memcpy(schema, name, strlen(name) + 1u);
    tl_mem_free(name);
    return good ? TL_OK
                : tl_why_set(why, TL_ERR_USAGE,
                             "search_path does not begin with a valid schema name: put the name in"
                             " double quotes, and a backslash before each space");
}

/* Of -c NAME=VALUE, -cNAME=VALUE or --NAME=VALUE at *at, which moves behind it. */
static const char *search_path_at(char **at, char *word)
{
    const char *setting = word + 2;

    *at = next_word(*at, word);
    if (strcmp(word, "-c") == 0) {
        *at = next_word(*at, word);
        setting = word;
    } else if (strncmp(word, "-c", 2) != 0 && strncmp(word, "--", 2) != 0) {
        return NULL;
    }
    if (strncasecmp(setting, "search_path=", 12) != 0 &&
        strncasecmp(setting, "search-path=", 12) != 0)
        return NULL;
    return setting + 12;
}

enum tl_status tl_db_schema_take(char *options, char schema[TL_DB_SCHEMA_MAX], struct tl_why *why)
{
    char *word = tl_mem_new(strlen(options) + 3u, 1);
    enum tl_status status = TL_OK;

    for (char *at = options; *at != '\0' && status == TL_OK;) {
        char *begin = at;
        const char *list = search_path_at(&at, word);

        if (list == NULL)
            continue;
        status = first_name(list, schema, why);
        memmove(begin, at, strlen(at) + 1u);
        at = begin;
    }
    if (options[strspn(options, BLANKS)] == '\0')
        options[0] = '\0';
    tl_mem_free(word);
    return status;
}
