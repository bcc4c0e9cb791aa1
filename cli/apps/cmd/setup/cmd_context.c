/* Contexts: a node, a ledger and a key under one name, chosen once. */
#include "base/mem.h"
#include "base/tree.h"
#include "call/context.h"
#include "commands.h"
#include "db/db.h"

#include <dirent.h>

static const struct tl_opt add_options[] = {
    {"dir", "DIR", "use the socket, genesis file and main key of this member directory"},
    TL_OPT_TO,
    {"book", "FILE",
     "the reporting database; see tally book (default: beside the member's records)"},
    {"machine", NULL, "for all users of this machine; stored in /etc/tallystick"},
    TL_OPT_END};
static const struct tl_opt use_options[] = {
    {"machine", NULL, "for all users of this machine who have not chosen a context"}, TL_OPT_END};
static const struct tl_opt remove_options[] = {
    {"machine", NULL, "remove one of this machine's contexts, from /etc/tallystick"}, TL_OPT_END};

static const char *const whose_words[TL_CONTEXT_FOLDERS] = {"yours", "this machine's"};

static enum tl_context_whose whose_of(const struct tl_call *call)
{
    return tl_opt_given(&call->args, "machine") ? TL_CONTEXT_MACHINE : TL_CONTEXT_OWN;
}

/* The name that counts now; empty: none. */
static enum tl_status in_use(char name[TL_CONTEXT_NAME_MAX + 1],
                             const struct tl_context_places *places, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    name[0] = '\0';
    for (int i = 0; i < TL_CONTEXT_FOLDERS && name[0] == '\0' && status == TL_OK; i++)
        status = tl_context_chosen(name, places, (enum tl_context_whose)i, why);
    return status;
}

/* ---- add ---- */

/* Files are named from the root on: a context is used from everywhere.  The socket may not be
 * there yet. */
static enum tl_status value_take(struct tl_context *context, enum tl_context_value which,
                                 const char *text, struct tl_why *why)
{
    const char *path = strncmp(text, "ipc://", 6) == 0 ? text + 6 : text;
    bool is_file = which != TL_CONTEXT_TO && which != TL_CONTEXT_NODE &&
                   !(which >= TL_CONTEXT_BOOK && tl_db_is_server(text));
    char whole[TL_PATH_MAX];
    enum tl_status status = TL_OK;
    int len;

    if (is_file || path != text)
        status = tl_path_whole(whole, path, why);
    else if (!TL_FITS(whole, "%s", text))
        status = tl_why_set(why, TL_ERR_LIMIT, "the address is too long");
    if (status != TL_OK)
        return status;
    len = snprintf(context->value[which], TL_PATH_MAX, "%.*s%s", (int)(path - text), text, whole);
    return len < (int)TL_PATH_MAX ? TL_OK
                                  : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
}

/* What is needed is named, and files that are named are there. */
static enum tl_status values_check(const struct tl_context *context, struct tl_why *why)
{
    for (int i = 0; i < TL_CONTEXT_TO; i++) {
        const char *value = context->value[i];

        if (value[0] == '\0' && i <= TL_CONTEXT_KEY)
            return tl_why_set(why, TL_ERR_USAGE,
                              "give a member's directory with --dir, or also give --%s",
                              tl_context_keys[i]);
        if (value[0] != '\0' && i != TL_CONTEXT_NODE && !tl_file_exists(value))
            return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no file \"%s\"", value);
    }
    return TL_OK;
}

static enum tl_status values_read(struct tl_context *context, const struct tl_args *args,
                                  struct tl_why *why)
{
    const char *dir = tl_opt_value(args, "dir");
    char whole[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (dir != NULL)
        status = tl_path_whole(whole, dir, why);
    if (dir != NULL && status == TL_OK)
        status = tl_context_of_dir(context, args->word[0], whole, why);
    for (int i = 0; i < TL_CONTEXT_VALUES && status == TL_OK; i++) {
        /* Beside a directory only what is typed counts: variables are of another node. */
        const char *text = dir == NULL || tl_opt_given(args, tl_context_keys[i])
                               ? tl_opt_value(args, tl_context_keys[i])
                               : NULL;

        if (text != NULL)
            status = value_take(context, (enum tl_context_value)i, text, why);
    }
    return status == TL_OK ? values_check(context, why) : status;
}

static enum tl_status add(const struct tl_call *call, struct tl_context *context, bool *chosen,
                          struct tl_why *why)
{
    struct tl_context_places places;
    char now[TL_CONTEXT_NAME_MAX + 1];
    enum tl_status status = TL_OK;

    tl_context_places(&places);
    if (!tl_context_name_ok(call->args.word[0]))
        return tl_why_set(why, TL_ERR_USAGE, "a name can contain only letters, digits, - . and _");
    TL_COPY(context->name, call->args.word[0]);
    status = values_read(context, &call->args, why);
    if (status == TL_OK)
        status = tl_context_save(context, &places, whose_of(call), why);
    if (status == TL_OK)
        status = tl_context_chosen(now, &places, whose_of(call), why);
    *chosen = status == TL_OK && now[0] == '\0';
    return *chosen ? tl_context_choose(&places, whose_of(call), context->name, why) : status;
}

static struct tl_json *context_row(const struct tl_context *context, enum tl_context_whose whose,
                                   bool used)
{
    struct tl_json *row = TL_OBJECT(TL_STR("name", context->name));
    char title[TL_PATH_MAX];

    tl_db_title(title, sizeof title, context->value[TL_CONTEXT_BOOK]);
    tl_json_set_filled(row, "book", title);
    tl_db_title(title, sizeof title, context->value[TL_CONTEXT_RECORDS]);
    tl_json_set_filled(row, "records", title);
    for (int i = 0; i < TL_CONTEXT_BOOK; i++)
        if (context->value[i][0] != '\0')
            tl_json_set_str(row, tl_context_keys[i], context->value[i]);
    tl_json_set_str(row, "whose", whose_words[whose]);
    tl_json_set_bool(row, "in_use", used);
    return row;
}

static void context_print(const struct tl_call *call, const struct tl_context *context,
                          enum tl_context_whose whose, bool used)
{
    static const struct tl_column columns[] = {TL_COLUMN("name", "context", TEXT),
                                               TL_COLUMN("node", "node", TEXT),
                                               TL_COLUMN("genesis", "genesis file", TEXT),
                                               TL_COLUMN("key", "key", TEXT),
                                               TL_COLUMN("epochs", "epoch file", TEXT),
                                               TL_COLUMN("to", "member", MEMBER),
                                               TL_COLUMN("book", "reporting database", TEXT),
                                               TL_COLUMN("records", "records", TEXT),
                                               TL_COLUMN("whose", "owner", WORD),
                                               TL_COLUMN("in_use", "in use", FLAG),
                                               TL_COLUMN_END};
    struct tl_json *row = context_row(context, whose, used);

    tl_out_one(&call->out, columns, row);
}

static enum tl_status run_add(struct tl_call *call, struct tl_why *why)
{
    struct tl_context *context;
    bool chosen = false;
    enum tl_status status;

    context = tl_mem_new(1, sizeof *context);
    status = add(call, context, &chosen, why);
    if (status == TL_OK) {
        context_print(call, context, whose_of(call), chosen);
        if (chosen)
            tl_context_variables_note();
        else
            tl_note("to use it from now on: tally context use %s", context->name);
    }
    tl_mem_free(context);
    return status == TL_OK
               ? 0
               : tl_why_wrap(why, status, "cannot add context '%s'", call->args.word[0]);
}

/* ---- use, show, remove ---- */

static enum tl_status run_use(struct tl_call *call, struct tl_why *why)
{
    struct tl_context_places places;
    struct tl_context *context;
    enum tl_context_whose whose = TL_CONTEXT_OWN;
    enum tl_status status;

    context = tl_mem_new(1, sizeof *context);
    tl_context_places(&places);
    if (whose_of(call) == TL_CONTEXT_MACHINE) /* everybody finds only the machine's own */
        places.folder[TL_CONTEXT_OWN][0] = '\0';
    status = tl_context_find(context, &places, call->args.word[0], &whose, why);
    if (status == TL_OK)
        status = tl_context_choose(&places, whose_of(call), call->args.word[0], why);
    if (status == TL_OK) {
        context_print(call, context, whose, true);
        tl_context_variables_note();
    }
    tl_mem_free(context);
    return status == TL_OK
               ? 0
               : tl_failed(why, status, "see: tally context list", "cannot use context '%s': %s",
                           call->args.word[0], why->text);
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    struct tl_context_places places;
    struct tl_context *context;
    enum tl_context_whose whose = TL_CONTEXT_OWN;
    char now[TL_CONTEXT_NAME_MAX + 1] = "";
    const char *name = now;
    enum tl_status status;

    context = tl_mem_new(1, sizeof *context);
    tl_context_places(&places);
    status = in_use(now, &places, why);
    if (call->args.words > 0)
        name = call->args.word[0];
    else if (status == TL_OK && now[0] == '\0')
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "none is in use");
    if (status == TL_OK)
        status = tl_context_find(context, &places, name, &whose, why);
    if (status == TL_OK) {
        context_print(call, context, whose, strcmp(name, now) == 0);
        tl_context_variables_note();
    }
    tl_mem_free(context);
    return status == TL_OK ? 0
                           : tl_failed(why, status, "see: tally context list",
                                       "cannot show context%s%s%s: %s", name[0] != '\0' ? " '" : "",
                                       name, name[0] != '\0' ? "'" : "", why->text);
}

static enum tl_status run_remove(struct tl_call *call, struct tl_why *why)
{
    struct tl_context_places places;
    enum tl_context_whose whose = whose_of(call);
    char path[TL_PATH_MAX];
    char now[TL_CONTEXT_NAME_MAX + 1] = "";
    const char *name = call->args.word[0];
    enum tl_status status = TL_OK;

    tl_context_places(&places);
    if (!tl_context_name_ok(name) || !tl_context_path(path, &places, whose, name) ||
        !tl_file_exists(path))
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such context");
    if (status == TL_OK)
        status = tl_context_chosen(now, &places, whose, why);
    if (status == TL_OK && strcmp(now, name) == 0)
        status = tl_context_choose(&places, whose, NULL, why);
    if (status == TL_OK)
        status = tl_file_remove(path, why);
    return status == TL_OK ? 0
                           : tl_failed(why, status, "see: tally context list",
                                       "cannot remove context '%s': %s", name, why->text);
}

/* ---- list ---- */

static void list_folder(struct tl_json *rows, const struct tl_context_places *places,
                        enum tl_context_whose whose, const char *now)
{
    struct tl_context *context;
    char folder[TL_PATH_MAX];

    if (places->folder[whose][0] == '\0' ||
        !tl_path_join(folder, sizeof folder, places->folder[whose], "contexts"))
        return;
    context = tl_mem_new(1, sizeof *context);

    TL_EACH_FILE (file, folder, NULL, NULL) {
        char *end;
        enum tl_context_whose first;
        struct tl_why why = {0};
        enum tl_status status;
        TL_SCOPED char *name = tl_text_copy(file.name);

        end = strstr(name, ".yaml");
        if (end == NULL || end[5] != '\0')
            continue;
        *end = '\0';
        if (!tl_context_name_ok(name))
            continue;
        status = tl_context_find(context, places, name, &first, &why);
        if (status != TL_OK)
            tl_warning("cannot read context '%s': %s", name, why.text);
        else if (first == whose) /* one's own hides the machine's */
            tl_json_add(rows, context_row(context, whose, strcmp(name, now) == 0));
    }
    tl_mem_free(context);
}

static enum tl_status run_list(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("name", "context", TEXT),
        TL_COLUMN("in_use", "in use", FLAG),
        TL_COLUMN("node", "node", TEXT),
        TL_COLUMN("genesis", "genesis file", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("key", "key", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("epochs", "epoch file", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("to", "member", MEMBER, .in = TL_IN_JSON),
        TL_COLUMN("book", "reporting database", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("records", "records", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("whose", "owner", WORD),
        TL_COLUMN_END};
    struct tl_context_places places;
    char now[TL_CONTEXT_NAME_MAX + 1];
    struct tl_json *rows;
    enum tl_status status;

    tl_context_places(&places);
    status = in_use(now, &places, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot tell which context is in use");
    rows = tl_json_array();
    for (int i = 0; i < TL_CONTEXT_FOLDERS; i++)
        list_folder(rows, &places, (enum tl_context_whose)i, now);
    tl_out_rows(&call->out, columns, tl_json_keep(rows));
    if (tl_json_count(rows) == 0)
        tl_note("there are no contexts yet; see: tally context add --help");
    tl_json_free(rows);
    tl_context_variables_note();
    return TL_OK;
}

/* ---- the commands ---- */

const struct tl_cmd tl_context_add_commands[] = {
    {.name = "context add",
     .usage = "NAME --dir DIR | --node ADDRESS --genesis FILE --key FILE",
     .summary = "save a node, its ledger and your key under a name",
     .more =
         "Your first context becomes the one in use. Each setting comes from the first of these "
         "that has it: its option, its environment variable (TALLY_NODE and so on), your "
         "context, this machine's context. To save the variables that you have exported as a "
         "context, run: tally context add NAME",
     .example = "tally context add acme --dir /srv/acme\n"
                "tally context add bureau --node tls+tcp://bureau.example:7101 \\\n"
                "    --genesis genesis.tally --key me.key",
     .options = add_options,
     TL_TAKES(1, 1, "the context's name"),
     .act = run_add},
    {.name = "context use",
     .usage = "NAME",
     .summary = "switch to another context",
     .options = use_options,
     TL_TAKES(1, 1, "the context's name"),
     .act = run_use},
    {.name = "context list",
     .usage = "",
     .summary = "list your contexts and this machine's",
     .act = run_list},
    {.name = "context show",
     .usage = "[NAME]",
     .summary = "show a context (default: the one in use)",
     TL_TAKES(0, 1, ""),
     .act = run_show},
    {.name = "context remove",
     .usage = "NAME",
     .summary = "remove a context, but not its node, ledger or key",
     .options = remove_options,
     TL_TAKES(1, 1, "the context's name"),
     .act = run_remove},
    TL_CMD_END};
