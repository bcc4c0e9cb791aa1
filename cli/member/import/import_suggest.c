/* Drafts a mapping for a file, and reports what was found in it. */
#include "tl/import.h"

#include "base/mem.h"
#include "base/spool.h"
#include "base/tell.h"
#include "lists/suggest_write.h"
#include "private.h"
#include "result/emit.h"
#include "suggest_check.h"
#include "workspace/inside.h"

#include "tl/file.h"

static const struct tl_column found[] = {TL_COLUMN("kind", "rows are", WORD),
                                         TL_COLUMN("delimiter", "delimiter", WORD),
                                         TL_COLUMN("header_line", "header line", NUMBER),
                                         TL_COLUMN("rows", "rows", NUMBER),
                                         TL_COLUMN("date_order", "date order", WORD),
                                         TL_COLUMN("decimal", "decimal mark", WORD),
                                         TL_COLUMN("columns", "columns, by role", TREE),
                                         TL_COLUMN("to_fill_in", "lines to fill in", NUMBER),
                                         TL_COLUMN("map", "mapping", TEXT, .in = TL_IN_JSON),
                                         TL_COLUMN_END};

static const struct tl_shape tl_import_suggest_shape = {
    .name = "import.suggest", .title = "Suggested mapping", .section = {{.columns = found}}};

static struct tl_json *columns_of(const struct tl_suggest *suggest)
{
    struct tl_json *columns = tl_json_object();

    for (size_t role = 0; role < TL_LIST_ROLES; role++) {
        const struct tl_cells_column *c = tl_suggest_column(suggest, (enum tl_list_role)role);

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

static struct tl_json *row_of(const struct tl_suggest *suggest, size_t open, const char *map)
{
    static const char *const orders[] = {NULL, "dmy", "mdy", "ymd"};
    struct tl_json *row = TL_OBJECT(TL_STR("kind", suggest->bank ? "payments" : "debts"));

    if (suggest->cells.found.delimiter != 0) /* a workbook has none */
        tl_json_set_str(row, "delimiter", delimiter_word(suggest->cells.found.delimiter));
    tl_json_set_int(row, "header_line", (int64_t)suggest->cells.found.header_line);
    tl_json_set_int(row, "rows", (int64_t)(suggest->cells.count + suggest->cells.later_rows));
    if (suggest->order != TL_ORDER_UNKNOWN)
        tl_json_set_str(row, "date_order", orders[suggest->order]);
    if (suggest->point != 0)
        tl_json_set_str(row, "decimal", suggest->point == ',' ? "comma" : "point");
    TL_SET(row, TL_TREE("columns", columns_of(suggest)), TL_INT("to_fill_in", (int64_t)open),
           TL_STR("map", map));
    return row;
}

/* An unused column may be the one that matters. */
static void note_unused(const struct tl_suggest *suggest, const struct tl_listener *listener)
{
    char names[160] = "";
    size_t len = 0;
    size_t count = 0;

    for (size_t i = 0; i < suggest->cells.columns; i++) {
        int wrote;

        if (!tl_suggest_unused(suggest, i) || count++ >= 5)
            continue;
        wrote = snprintf(names + len, sizeof names - len, "%s%s", len > 0 ? ", " : "",
                         suggest->cells.column[i].name);
        if (wrote < 0 || (size_t)wrote >= sizeof names - len)
            names[len] = '\0'; /* a whole name or none */
        else
            len += (size_t)wrote;
    }
    if (count > 0)
        tl_inform(listener, NULL, "columns that the mapping leaves out: %s%s", names,
                  count > 5 ? " and more" : "");
}

/* A mapping is never overwritten: its salt would be lost. */
static enum tl_status save(const char *path, struct tl_bytes text, struct tl_why *why)
{
    enum tl_status status = tl_file_create(path, text, TL_FILE_SECRET, why);

    if (status != TL_OK)
        why->field = "out";
    return tl_why_wrap(why, status, "cannot write the mapping");
}

struct draft {
    const struct tl_import_suggest_request *request;
    const struct tl_listener *listener;
    struct tl_suggest suggest;
    struct tl_suggest_told told;
};

static enum tl_status write_map(const struct draft *draft, struct tl_sink *sink, struct tl_why *why)
{
    const char *out = draft->request->out;
    char *text = NULL;
    size_t len = 0;
    size_t open;
    enum tl_status status;
    FILE *to = tl_mem_stream(&text, &len);

    open = tl_suggest_write(&draft->suggest, &draft->told, to);
    if (fclose(to) != 0)
        tl_mem_out();
    status = out != NULL ? save(out, tl_bytes(text, len), why) : TL_OK;
    if (status == TL_OK)
        status = tl_emit(sink, &tl_import_suggest_shape,
                         (struct tl_json *const[]){row_of(&draft->suggest, open, text)}, why);
    if (status == TL_OK && open > 0)
        tl_inform(draft->listener, NULL,
                  "lines of the mapping that you have to fill in: %zu; look for ???", open);
    if (status == TL_OK && out != NULL)
        note_unused(&draft->suggest, draft->listener);
    free(text);
    return status;
}

static bool word_copy(char *out, size_t cap, struct tl_bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] < ' ' || text.ptr[i] >= 0x7f)
            return false;
    return text.len == 0 || tl_fits(out, cap, "%.*s", (int)text.len, (const char *)text.ptr);
}

/* The one currency that a value can give, or NULL. */
static const struct tl_currency *only_currency(const struct tl_map_value *value)
{
    const struct tl_currency *only = NULL;

    if (value->words == NULL)
        return value->parts == 1 && value->part[0].name.ptr == NULL
                   ? tl_currency_find(value->part[0].literal)
                   : NULL;
    for (const struct tl_yaml_node *at = value->words->first; at != NULL; at = at->next) {
        if (at != value->words->first && tl_currency_find(at->text) != only)
            return NULL;
        only = tl_currency_find(at->text);
    }
    return only;
}

/* That of the first agreement; an import checks each row against its own debt. */
static const struct tl_currency *debts_currency(const struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++) {
            const struct tl_map_entry *entry = &map->events[i].entry[k];

            for (uint32_t f = 0; f < entry->fields; f++)
                if (strcmp(entry->field[f].field->name, "currency") == 0)
                    return only_currency(&entry->field[f].value);
        }
    return NULL;
}

/* With the salt and source of the invoices' mapping a payment finds the case of its invoice. */
static enum tl_status salt_known(struct tl_suggest_told *told, const char *path, struct tl_why *why)
{
    struct tl_map *map = tl_mem_new(1, sizeof *map);
    enum tl_status status = tl_map_load(map, path, why);

    if (status == TL_OK) {
        if (!word_copy(told->salt, sizeof told->salt, tl_bytes(map->salt, map->salt_len)) ||
            !word_copy(told->source, sizeof told->source, map->source))
            status =
                tl_why_set(why, TL_ERR_USAGE,
                           "its salt or source has special characters; copy that line by hand");
        if (told->currency == NULL)
            told->currency = debts_currency(map);
        if (!map->money.minor)
            told->decimals = map->money.exponent;
        tl_map_free(map);
    }
    tl_mem_free(map);
    return status;
}

static enum tl_status file_read(struct draft *draft, const char *temp_dir, struct tl_why *why)
{
    const struct tl_import_suggest_request *request = draft->request;
    struct tl_spool spool;
    enum tl_status status = tl_spool_open(&spool, request->file, temp_dir, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read '%s'", request->file);
    status = tl_why_wrap(
        why,
        tl_suggest_read(&draft->suggest, spool.path, request->sheet, NULL, draft->listener, why),
        "cannot read '%s'", request->file);
    draft->suggest.of_consumers =
        request->policy != NULL && strstr(request->policy, "us-consumer") != NULL;
    if (status == TL_OK && request->map != NULL && request->policy == NULL)
        tl_suggest_prefer_payments(&draft->suggest);
    if (status == TL_OK)
        status = tl_why_wrap(
            why,
            tl_suggest_check(&draft->suggest, spool.path, request->sheet, draft->listener, why),
            "cannot suggest a mapping for '%s'", request->file);
    if (status != TL_OK)
        tl_suggest_free(&draft->suggest);
    tl_spool_close(&spool);
    return status;
}

static enum tl_status look(struct draft *draft, const char *temp_dir, struct tl_why *why)
{
    const struct tl_import_suggest_request *request = draft->request;
    enum tl_status status;

    if (request->file == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "file", "a file is needed");
    if (request->currency != NULL) {
        draft->told.currency = tl_currency_find(tl_bytes_str(request->currency));
        if (draft->told.currency == NULL)
            return tl_why_field(why, TL_ERR_USAGE, "currency", "no such currency: '%s'",
                                request->currency);
    }
    status = file_read(draft, temp_dir, why);
    if (status != TL_OK)
        return status;
    if (draft->told.currency != NULL && draft->suggest.currency != NULL &&
        draft->told.currency != draft->suggest.currency)
        tl_warn(draft->listener, NULL, "'%s' has amounts in %s, which are never recorded as %s",
                request->file, draft->suggest.currency->code, draft->told.currency->code);
    if (request->sheet != NULL && draft->suggest.cells.found.sheet[0] == '\0') {
        tl_suggest_free(&draft->suggest);
        return tl_why_field(why, TL_ERR_USAGE, "sheet", "'%s' is a text file, which has no sheets",
                            request->file);
    }
    /* No error: the caller may not know what kind of list it is. */
    if (request->policy != NULL && draft->suggest.bank)
        tl_warn(draft->listener, NULL, "'%s' lists payments, so the policy is not used",
                request->file);
    else if (request->policy != NULL && strstr(request->policy, "consumer") == NULL &&
             strstr(request->policy, "commercial") == NULL)
        tl_warn(
            draft->listener, NULL,
            "the mapping treats these as consumer debts; if they are not, change its debt_class");
    return TL_OK;
}

enum tl_status tl_import_suggest(struct tl_workspace *ws,
                                 const struct tl_import_suggest_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    char find[TL_NUMBER_FORM] = "";
    struct draft draft = {
        .request = request,
        .listener = tl_workspace_listener(ws),
        .told = {.policy = request->policy, .sheet = request->sheet, .find = find, .decimals = 2}};
    enum tl_status status = look(&draft, ws->config.temp_dir, why);
    const char *slash;

    if (status != TL_OK)
        return status;
    slash = strrchr(request->file, '/');
    draft.told.file = slash != NULL ? slash + 1 : request->file;
    if (draft.suggest.bank) {
        tl_number_form(find, ws);
        tl_inform(draft.listener, "bank_file",
                  "'%s' is a bank's file; a mapping matches only rows that name one invoice, and "
                  "reverses no returns",
                  request->file);
    }
    if (request->map != NULL)
        status = tl_why_wrap(why, salt_known(&draft.told, request->map, why),
                             "cannot take the salt of '%s'", request->map);
    /* Only the policy's name tells that these are no consumers' debts. */
    if (request->policy == NULL || strstr(request->policy, "commercial") == NULL)
        tl_suggest_fields(&draft.suggest, &draft.told);
    if (status == TL_OK)
        status = write_map(&draft, sink, why);
    tl_suggest_free(&draft.suggest);
    return status;
}
