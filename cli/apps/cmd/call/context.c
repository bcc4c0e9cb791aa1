/* Reads, writes and chooses contexts, and finds what counts among options, variables and them. */
#include "context.h"

#include "base/mem.h"
#include "say.h"

#include "tl/config.h"
#include "tl/memberdir.h"
#include "tl/yaml.h"

#include <errno.h>
#include <unistd.h>

#define MACHINE "/etc/tallystick"

const char *const tl_context_keys[TL_CONTEXT_VALUES + 1] = {"node", "genesis", "key",     "epochs",
                                                            "to",   "book",    "records", NULL};

/* ---- folders ---- */

void tl_context_places(struct tl_context_places *places)
{
    const char *config = getenv("XDG_CONFIG_HOME");
    const char *home = getenv("HOME");
    char *own = places->folder[TL_CONTEXT_OWN];

    own[0] = '\0';
    if (config != NULL && config[0] == '/') /* the standard: a relative one is none */
        (void)tl_fits(own, TL_PATH_MAX, "%s/tallystick", config);
    else if (home != NULL && home[0] == '/')
        (void)tl_fits(own, TL_PATH_MAX, "%s/.config/tallystick", home);
    TL_FORMAT_INTO(places->folder[TL_CONTEXT_MACHINE], TL_PATH_MAX, "%s", MACHINE);
}

bool tl_context_name_ok(const char *name)
{
    static const char first[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    size_t len = strlen(name);

    for (size_t i = 0; i < len; i++)
        if (strchr(first, name[i]) == NULL && (i == 0 || strchr("-._", name[i]) == NULL))
            return false;
    return len >= 1 && len <= TL_CONTEXT_NAME_MAX;
}

bool tl_context_path(char out[TL_PATH_MAX], const struct tl_context_places *places,
                     enum tl_context_whose whose, const char *name)
{
    const char *folder = places->folder[whose];
    int len = snprintf(out, TL_PATH_MAX, "%s/contexts/%s.yaml", folder, name);

    return folder[0] != '\0' && len > 0 && (size_t)len < TL_PATH_MAX;
}

static bool choice_path(char out[TL_PATH_MAX], const struct tl_context_places *places,
                        enum tl_context_whose whose)
{
    return places->folder[whose][0] != '\0' &&
           tl_path_join(out, TL_PATH_MAX, places->folder[whose], "context");
}

/* A person's are that one's alone, as all below ~/.config; the machine's are everybody's. */
static enum tl_file_privacy privacy_of(enum tl_context_whose whose)
{
    return whose == TL_CONTEXT_OWN ? TL_FILE_SECRET : TL_FILE_PUBLIC;
}

/* ---- one context ---- */

static enum tl_status value_read(struct tl_context *context, const struct tl_yaml *doc,
                                 enum tl_context_value which, struct tl_why *why)
{
    const struct tl_yaml_node *node = tl_yaml_get(doc->root, tl_context_keys[which]);
    struct tl_bytes text;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_str(doc, node, TL_PATH_MAX - 1u, &text, why);
    if (status == TL_OK)
        (void)memcpy(context->value[which], text.ptr, text.len);
    return status;
}

static enum tl_status context_read(struct tl_context *context, const char *path, const char *name,
                                   struct tl_why *why)
{
    struct tl_yaml doc;
    enum tl_status status = tl_yaml_load(&doc, path, why);

    if (status != TL_OK)
        return status;
    TL_COPY(context->name, name);
    status = tl_yaml_only(&doc, doc.root, tl_context_keys, why);
    for (int i = 0; i < TL_CONTEXT_VALUES && status == TL_OK; i++)
        status = value_read(context, &doc, (enum tl_context_value)i, why);
    tl_yaml_free(&doc);
    return status;
}

enum tl_status tl_context_find(struct tl_context *context, const struct tl_context_places *places,
                               const char *name, enum tl_context_whose *whose, struct tl_why *why)
{
    *context = (struct tl_context){.name = ""};
    if (!tl_context_name_ok(name))
        return tl_why_set(why, TL_ERR_USAGE, "a context's name is made of letters, digits, - . _");
    for (int i = 0; i < TL_CONTEXT_FOLDERS; i++) {
        char path[TL_PATH_MAX];

        *whose = (enum tl_context_whose)i;
        if (tl_context_path(path, places, *whose, name) && tl_file_exists(path))
            return context_read(context, path, name, why);
    }
    return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such context");
}

enum tl_status tl_context_of_dir(struct tl_context *context, const char *name, const char *dir,
                                 struct tl_why *why)
{
    struct tl_config *config = tl_mem_new(1, sizeof *config);
    enum tl_status status = tl_config_load(config, dir, NULL, why);
    int node = 0;

    *context = (struct tl_context){.name = ""};
    TL_COPY(context->name, name);
    if (status == TL_OK) {
        node = snprintf(context->value[TL_CONTEXT_NODE], TL_PATH_MAX, "ipc://%s",
                        config->api_socket.text);
        TL_FORMAT_INTO(context->value[TL_CONTEXT_GENESIS], TL_PATH_MAX, "%s", config->genesis.text);
    }
    tl_mem_free(config);
    if (status == TL_OK &&
        (node >= (int)TL_PATH_MAX ||
         !tl_memberdir_author_path(context->value[TL_CONTEXT_KEY], TL_PATH_MAX, dir, "main")))
        status = tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    return status;
}

/* In quotes, so that no path means anything in YAML. */
static void value_write(FILE *to, const char *key, const char *value)
{
    (void)fprintf(to, "%s: '", key);
    for (; *value != '\0'; value++)
        (void)fprintf(to, *value == '\'' ? "''" : "%c", *value);
    (void)fputs("'\n", to);
}

static enum tl_status values_check(const struct tl_context *context, struct tl_why *why)
{
    for (int i = 0; i < TL_CONTEXT_VALUES; i++)
        for (const char *at = context->value[i]; *at != '\0'; at++)
            if ((unsigned char)*at < ' ')
                return tl_why_set(why, TL_ERR_USAGE, "\"%s\" has a control character in it",
                                  tl_context_keys[i]);
    return TL_OK;
}

enum tl_status tl_context_save(const struct tl_context *context,
                               const struct tl_context_places *places, enum tl_context_whose whose,
                               struct tl_why *why)
{
    char folder[TL_PATH_MAX];
    char path[TL_PATH_MAX];
    char *text = NULL;
    size_t len = 0;
    FILE *to;
    enum tl_status status = values_check(context, why);

    if (status != TL_OK)
        return status;
    if (!tl_context_path(path, places, whose, context->name) ||
        !tl_path_join(folder, sizeof folder, places->folder[whose], "contexts"))
        return tl_why_set(why, TL_ERR_USAGE,
                          "cannot find the configuration folder: HOME is not set");
    to = tl_mem_stream(&text, &len);
    (void)fputs("# Which node, ledger and key tally uses: see tally context.\n", to);
    for (int i = 0; i < TL_CONTEXT_VALUES; i++)
        if (context->value[i][0] != '\0')
            value_write(to, tl_context_keys[i], context->value[i]);
    if (fclose(to) != 0)
        tl_mem_out();
    status = tl_dir_make(folder, privacy_of(whose), why);
    if (status == TL_OK)
        status = tl_file_create(path, tl_bytes(text, len), privacy_of(whose), why);
    free(text);
    return status;
}

/* ---- the one chosen ---- */

enum tl_status tl_context_chosen(char name[TL_CONTEXT_NAME_MAX + 1],
                                 const struct tl_context_places *places,
                                 enum tl_context_whose whose, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    enum tl_status status;

    name[0] = '\0';
    if (!choice_path(path, places, whose) || !tl_file_exists(path))
        return TL_OK;
    status = tl_file_read(path, 4096, &file, why);
    if (status != TL_OK)
        return status;
    file.text[strcspn(file.text, "\r\n")] = '\0';
    if (tl_context_name_ok(file.text))
        TL_FORMAT_INTO(name, TL_CONTEXT_NAME_MAX + 1u, "%s", file.text);
    else
        status = tl_why_set(why, TL_ERR_ENCODING, "%s: not a context's name", path);
    tl_file_bytes_free(&file);
    return status;
}

enum tl_status tl_context_choose(const struct tl_context_places *places,
                                 enum tl_context_whose whose, const char *name, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (!choice_path(path, places, whose))
        return tl_why_set(why, TL_ERR_USAGE,
                          "cannot find the configuration folder: HOME is not set");
    if (name == NULL)
        return tl_file_remove(path, why);
    TL_TEXT(line, "%s\n", name);
    status = tl_dir_make(places->folder[whose], privacy_of(whose), why);
    return status == TL_OK ? tl_file_write(path, tl_bytes_str(line), privacy_of(whose), why)
                           : status;
}

/* ---- what counts ---- */

/* The last one given on the command line; no variable. */
static const char *option(const struct tl_args *args, const char *name)
{
    return tl_opt_given(args, name) ? tl_opt_value(args, name) : NULL;
}

static enum tl_status look(struct tl_told *told, struct tl_why *why)
{
    const char *named = tl_opt_value(told->args, "context");
    char chosen[TL_CONTEXT_NAME_MAX + 1] = "";
    struct tl_context_places places;
    enum tl_context_whose whose;
    enum tl_status status = TL_OK;

    tl_context_places(&places);
    for (int i = 0; named == NULL && i < TL_CONTEXT_FOLDERS && status == TL_OK; i++) {
        status = tl_context_chosen(chosen, &places, (enum tl_context_whose)i, why);
        named = chosen[0] != '\0' ? chosen : NULL;
    }
    if (status == TL_OK && named != NULL && named[0] != '\0')
        status = tl_context_find(&told->context, &places, named, &whose, why);
    told->looked = status == TL_OK;
    if (status != TL_OK)
        why->field = "context";
    return tl_why_wrap(why, status, "cannot use context '%s'", named != NULL ? named : "");
}

/* Who only typed a command hears which context led to the file. */
static enum tl_status file_check(const struct tl_context *context, enum tl_context_value which,
                                 struct tl_why *why)
{
    const char *path = context->value[which];
    const char *closed;
    int cause;

    if (which == TL_CONTEXT_NODE || which >= TL_CONTEXT_TO || path[0] == '\0' ||
        access(path, R_OK) == 0)
        return TL_OK;
    cause = errno;
    /* A clerk with a key of their own lacks a permission; they do not need root. */
    closed = access(context->value[TL_CONTEXT_KEY], R_OK) == 0 ? "context_closed" : "context_owner";
    return tl_why_field(why, TL_ERR_IO, cause == EACCES ? closed : "context",
                        "cannot read '%s', which context '%s' names: %s", path, context->name,
                        strerror(cause));
}

enum tl_status tl_context_value(struct tl_told *told, enum tl_context_value which,
                                const char **value, struct tl_why *why)
{
    const char *name = tl_context_keys[which];
    const char *given = option(told->args, name);
    const char *variable = given == NULL ? tl_opt_value(told->args, name) : NULL;
    bool of_ledger = which >= TL_CONTEXT_EPOCHS;
    enum tl_status status = TL_OK;

    *value = given;
    if (given == NULL && option(told->args, "context") == NULL)
        *value = variable;
    if (*value != NULL)
        return TL_OK;
    if (of_ledger && !(told->follows && (which < TL_CONTEXT_BOOK || told->key_too))) {
        *value = variable;
        return TL_OK;
    }
    if (!told->looked)
        status = look(told, why);
    if (status == TL_OK)
        status = file_check(&told->context, which, why);
    if (status == TL_OK && told->context.value[which][0] != '\0')
        *value = told->context.value[which];
    if (which == TL_CONTEXT_GENESIS)
        told->follows = *value != NULL;
    if (which == TL_CONTEXT_KEY)
        told->key_too = *value != NULL;
    if (*value == NULL && !of_ledger)
        *value = variable;
    return status;
}

void tl_context_variables_note(void)
{
    static const char *const names[] = {"TALLY_NODE", "TALLY_GENESIS", "TALLY_KEY",
                                        "TALLY_CONTEXT"};

    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (getenv(names[i]) != NULL)
            tl_note("%s is set and overrides the chosen context: unset %s", names[i], names[i]);
}
