/* Writing the suggested mapping where it is wanted, and what was found for programs. */
#include "import_suggest.h"

#include "number_form.h"

#include "tl/file.h"

#include "base/mem.h"
#include "mapping/map.h"
#include "mapping/suggest_write.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct tl_json *columns_of(const struct tl_suggest *suggest)
{
    struct tl_json *columns = tl_json_object();

    for (size_t role = 0; role < TL_LIST_ROLES; role++) {
        const struct tl_list_column *c = tl_suggest_column(suggest, (enum tl_list_role)role);

        if (c != NULL)
            tl_json_set_str(columns, tl_role_key((enum tl_list_role)role), c->name);
    }
    return columns;
}

static const char *delimiter_word(char delimiter)
{
    return delimiter == ','    ? "comma"
           : delimiter == ';'  ? "semicolon"
           : delimiter == '\t' ? "tab"
                               : "bar";
}

/* For programs: what was found, and the mapping itself. */
static void answer(struct tl_call *call, const struct tl_suggest *suggest, size_t open,
                   const char *map)
{
    static const char *const orders[] = {NULL, "dmy", "mdy", "ymd"};
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "kind", suggest->bank ? "payments" : "debts");
    if (suggest->found.delimiter != 0) /* a workbook has none */
        tl_json_set_str(row, "delimiter", delimiter_word(suggest->found.delimiter));
    tl_json_set_int(row, "header_line", (int64_t)suggest->found.header_line);
    tl_json_set_int(row, "rows", (int64_t)suggest->rows);
    if (suggest->order != TL_ORDER_UNKNOWN)
        tl_json_set_str(row, "date_order", orders[suggest->order]);
    if (suggest->point != 0)
        tl_json_set_str(row, "decimal", suggest->point == ',' ? "comma" : "point");
    tl_json_set(row, "columns", columns_of(suggest));
    tl_json_set_int(row, "to_fill_in", (int64_t)open);
    tl_json_set_str(row, "map", map);
    tl_out_one(&call->out, NULL, row);
    tl_json_free(row);
}

/* A column nobody reads may be what matters; so it is said where a person looks. */
static void say_left_out(const struct tl_suggest *suggest)
{
    char names[160] = "";
    size_t len = 0;
    size_t count = 0;

    for (size_t i = 0; i < suggest->columns; i++) {
        int wrote;

        if (!tl_suggest_unused(suggest, i) || count++ >= 5)
            continue;
        wrote = snprintf(names + len, sizeof names - len, "%s%s", len > 0 ? ", " : "",
                         suggest->column[i].name);
        if (wrote < 0 || (size_t)wrote >= sizeof names - len)
            names[len] = '\0'; /* a whole name or none */
        else
            len += (size_t)wrote;
    }
    if (count > 0)
        tl_note("columns that the mapping leaves out: %s%s", names, count > 5 ? " and more" : "");
}

static int keep(const char *path, const char *text, size_t len)
{
    struct tl_why why = {0};
    enum tl_status status = tl_file_create(path, tl_bytes(text, len), TL_FILE_SECRET, &why);

    return status == TL_OK
               ? 0
               : tl_fail(status, "name another file: a mapping is never overwritten, for its salt",
                         "cannot write the mapping: %s", why.text);
}

static int write_map(struct tl_call *call, const struct tl_suggest *suggest,
                     const struct tl_suggest_told *told)
{
    const char *out = tl_opt_value(&call->args, "out");
    char *text = NULL;
    size_t len = 0;
    size_t open;
    int code = 0;
    FILE *to = open_memstream(&text, &len);

    if (to == NULL)
        tl_mem_out();
    open = tl_suggest_write(suggest, told, to);
    if (fclose(to) != 0)
        tl_mem_out();
    if (out != NULL)
        code = keep(out, text, len);
    if (code == 0 && call->out.format == TL_OUT_JSON)
        answer(call, suggest, open, text);
    else if (code == 0 && out == NULL)
        (void)fputs(text, stdout);
    if (code == 0 && open > 0)
        tl_note("lines of the mapping that you have to fill in: %zu; look for ???", open);
    if (code == 0 && out != NULL)
        say_left_out(suggest);
    free(text);
    return code;
}

/* With the salt of the invoices' mapping a payment finds the case of its invoice. */
static enum tl_status salt_known(char *out, size_t cap, const char *path, struct tl_why *why)
{
    struct tl_map *map = tl_mem_new(1, sizeof *map);
    enum tl_status status = tl_map_load(map, path, why);
    bool is_word = status == TL_OK && map->salt_len > 0 && map->salt_len < cap;

    for (size_t i = 0; is_word && i < map->salt_len; i++)
        is_word = map->salt[i] > ' ' && map->salt[i] < 0x7f;
    if (is_word)
        (void)snprintf(out, cap, "%.*s", (int)map->salt_len, (const char *)map->salt);
    if (status == TL_OK) {
        tl_map_free(map);
        if (!is_word)
            status = tl_why_set(why, TL_ERR_USAGE, "it is no word; copy that line yourself");
    }
    tl_mem_free(map);
    return status;
}

int tl_import_suggest(struct tl_call *call)
{
    const char *invoices = tl_opt_value(&call->args, "map");
    char find[TL_NUMBER_FORM] = "";
    const char *currency = tl_opt_value(&call->args, "currency");
    const char *file = call->args.word[0];
    uint8_t random[16];
    char salt[256];
    struct tl_suggest_told told = {.file = file,
                                   .policy = tl_opt_value(&call->args, "policy"),
                                   .salt = salt,
                                   .find = find,
                                   .known = invoices != NULL};
    struct tl_suggest suggest;
    struct tl_why why = {0};
    enum tl_status status;
    int code;

    told.file = strrchr(file, '/') != NULL ? strrchr(file, '/') + 1 : file;
    if (currency != NULL && (told.currency = tl_currency_find(tl_bytes_str(currency))) == NULL)
        return tl_fail(TL_ERR_USAGE, "give its code, as EUR or USD", "no such currency: '%s'",
                       currency);
    status = tl_suggest_read(&suggest, file, tl_temp_dir(), &why);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot look at '%s': %s", file, why.text);
    tl_random(random, sizeof random);
    tl_hex(salt, tl_bytes(random, sizeof random));
    if (suggest.bank)
        tl_number_form(find, &call->args);
    if (invoices != NULL)
        status = salt_known(salt, sizeof salt, invoices, &why);
    if (status != TL_OK) {
        tl_suggest_free(&suggest);
        return tl_fail(status, NULL, "cannot take the salt of '%s': %s", invoices, why.text);
    }
    code = write_map(call, &suggest, &told);
    tl_suggest_free(&suggest);
    return code;
}
