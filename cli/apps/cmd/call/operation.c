/* Makes a command's options from its operation's parameters, and the arguments from those. */
#include "operation.h"

#include "base/json_raw.h"
#include "base/mem.h"
#include "operations/input.h"
#include "result/emit.h"

#include "tl/check.h"

#include "tl/file.h"
#include <ctype.h>

#define SEE_HELP "see the command's --help"

static const struct tl_param *param_of(const struct tl_cmd *cmd, const char *name)
{
    const struct tl_param *param = tl_param_named(cmd->operation->params, name);

    TL_CHECK(param != NULL);
    return param;
}

static bool takes_either(const struct tl_cmd *cmd)
{
    return tl_operation_has_target(cmd->operation) &&
           tl_param_is_among(param_of(cmd, "case"), cmd->words);
}

/* ---- options ---- */

/* What the help calls the parameter's value. */
static void name_value(char out[32], const struct tl_param *param, const char *name)
{
    if (param->kind == TL_PARAM_DAY)
        name = "date";
    else if (param->kind == TL_PARAM_AMOUNT)
        name = "amount";
    else if (param->kind == TL_PARAM_NUMBER)
        name = "n";
    else if (param->is_file)
        name = "file";
    else if (strcmp(name, "case") == 0)
        name = "number";
    TL_FORMAT_INTO(out, 32, "%s", name);
    for (; *out != '\0'; out++)
        *out = (char)toupper((unsigned char)*out);
}

static struct tl_derived_option *add(struct tl_derived_options *all, struct tl_opt opt)
{
    TL_CHECK(all->count < TL_DERIVED_OPTIONS_MAX);
    all->opt[all->count] = opt;
    all->opt[all->count + 1u] = (struct tl_opt)TL_OPT_END;
    all->of[all->count] = (struct tl_derived_option){.param = NULL};
    return &all->of[all->count++];
}

static void describe(char *out, size_t cap, const struct tl_param *param)
{
    const char *before = " (";

    tl_shorten(out, cap, "%s", param->about);
    if (param->kind != TL_PARAM_WORD)
        return;
    for (size_t i = 0; i < tl_param_words(param); i++) {
        if (tl_param_word(param, i) == NULL)
            continue;
        tl_shorten_more(out, cap, "%s%s", before, tl_param_word(param, i));
        before = ", ";
    }
    tl_shorten_more(out, cap, ")");
}

static void add_param(struct tl_derived_options *all, const struct tl_param *param,
                      const char *name)
{
    struct tl_derived_option *one = add(all, (struct tl_opt)TL_OPT_END);
    const bool flag = param->kind == TL_PARAM_FLAG;

    one->param = param;
    one->value = flag ? "true" : NULL;
    TL_COPY(one->name, name);
    for (char *at = strchr(one->name, '_'); at != NULL; at = strchr(at, '_'))
        *at = '-';
    name_value(one->value_name, param, name);
    describe(one->help, sizeof one->help, param);
    all->opt[all->count - 1u] =
        (struct tl_opt){one->name, flag ? NULL : one->value_name, one->help};
}

/* NULL: the parameter has no option of its own. */
static const char *option_of(const struct tl_cmd *cmd, const struct tl_param *param)
{
    if (tl_param_is_among(param, cmd->words) || tl_param_is_among(param, cmd->without) ||
        (takes_either(cmd) && strcmp(param->name, "customer") == 0))
        return NULL;
    for (const struct tl_binding *b = cmd->bindings; b != NULL && b->param != NULL; b++)
        if (param_of(cmd, b->param) == param && b->help == NULL)
            return b->option;
    return strcmp(param->name, "amount_minor") == 0 ? "amount" : param->name;
}

static void add_switches(struct tl_derived_options *all, const struct tl_cmd *cmd,
                         const struct tl_param *param)
{
    for (const struct tl_binding *b = cmd->bindings; b != NULL && b->param != NULL; b++) {
        struct tl_derived_option *one;

        if (param_of(cmd, b->param) != param || b->help == NULL)
            continue;
        one = add(all, (struct tl_opt){b->option, NULL, b->help});
        one->param = param;
        one->value = b->value;
    }
}

const struct tl_opt *tl_cmd_options(const struct tl_cmd *cmd, struct tl_derived_options *room)
{
    static const struct tl_opt kinds[] = {TL_KIND_OPTIONS, TL_OPT_END};
    static const struct tl_opt usual[] = {TL_BOOK_OPTIONS, TL_OPT_END};

    if (cmd->operation == NULL)
        return cmd->options;
    room->count = 0;
    room->opt[0] = (struct tl_opt)TL_OPT_END;
    for (const struct tl_param *param = cmd->operation->params; param->name != NULL; param++) {
        if (option_of(cmd, param) != NULL)
            add_param(room, param, option_of(cmd, param));
        add_switches(room, cmd, param);
    }
    for (const struct tl_opt *opt = kinds; takes_either(cmd) && opt->name != NULL; opt++)
        (void)add(room, *opt);
    for (const struct tl_opt *opt = cmd->options != NULL ? cmd->options : usual; opt->name != NULL;
         opt++)
        (void)add(room, *opt);
    return room->opt;
}

/* ---- arguments ---- */

struct operation_reader {
    const struct tl_cmd *cmd;
    const struct tl_args *given;
    struct tl_derived_options options;
    struct tl_json *args;
    struct tl_arguments in;
    bool whole; /* the word for "case" is a customer's number */
};

static struct tl_json *value_of(const struct tl_param *param, const char *text)
{
    if (param->kind == TL_PARAM_TEXT || param->kind == TL_PARAM_AMOUNT)
        return tl_json_raw(text);
    if (param->kind == TL_PARAM_NUMBER) { /* as tl_opt_number reads one */
        text += strspn(text, " \t\n\v\f\r");
        text += text[0] == '+';
    }
    return tl_param_from_text(param, text);
}

/* Splits FIRST=SECOND at its last equals sign, for the object's first two members. */
static struct tl_json *object_of(const struct tl_param *members, const char *text)
{
    const char *sign = strrchr(text, '=');
    char *first = tl_mem_copy(text, sign != NULL ? (size_t)(sign - text) : strlen(text));
    struct tl_json *object = TL_OBJECT(TL_TREE(members[0].name, value_of(&members[0], first)));

    if (sign != NULL)
        tl_json_set(object, members[1].name, value_of(&members[1], sign + 1));
    tl_mem_free(first);
    return object;
}

static void read_word(struct operation_reader *r, const struct tl_param *param, size_t *at)
{
    struct tl_json *list;

    if (r->whole && strcmp(param->name, "case") == 0)
        param = param_of(r->cmd, "customer");
    if (param->kind != TL_PARAM_LIST) {
        tl_json_set(r->args, param->name, value_of(param, r->given->word[(*at)++]));
        return;
    }
    list = tl_json_array();
    for (; *at < r->given->words; ++*at)
        tl_json_add(list, param->element->kind == TL_PARAM_OBJECT
                              ? object_of(param->element->members, r->given->word[*at])
                              : value_of(param->element, r->given->word[*at]));
    tl_json_set(r->args, param->name, list);
}

/* Returns how many words it took. */
static size_t read_words(struct operation_reader *r)
{
    const char *names = r->cmd->words != NULL ? r->cmd->words : "";
    size_t at = 0;

    if (takes_either(r->cmd)) {
        r->whole = tl_opt_given(r->given, "customer");
        r->in.either = !r->whole && !tl_opt_given(r->given, "invoice");
    }
    while (*names != '\0' && at < r->given->words) {
        TL_TEXT(name, "%.*s", (int)strcspn(names, " "), names);

        read_word(r, param_of(r->cmd, name), &at);
        names += strlen(name);
        names += strspn(names, " ");
    }
    return at;
}

/* An option that would have no effect stays unread, and so is refused. */
static void read_option(struct operation_reader *r, const struct tl_opt *opt,
                        const struct tl_derived_option *one)
{
    const bool is_mute = opt->value == NULL && one->value == NULL;

    if (one->param == NULL || (!is_mute && tl_json_get(r->args, one->param->name) != NULL) ||
        (strcmp(opt->name, "not-personal") == 0 && !tl_opt_given(r->given, "ref")))
        return;
    if (tl_opt_given(r->given, opt->name) && !is_mute)
        tl_json_set(r->args, one->param->name,
                    value_of(one->param,
                             opt->value != NULL ? tl_opt_value(r->given, opt->name) : one->value));
}

static void read_options(struct operation_reader *r)
{
    for (size_t i = 0; i < r->options.count; i++)
        read_option(r, &r->options.opt[i], &r->options.of[i]);
    for (const struct tl_binding *b = r->cmd->bindings; b != NULL && b->param != NULL; b++)
        if (b->option == NULL && tl_json_get(r->args, b->param) == NULL)
            tl_json_set(r->args, b->param, value_of(param_of(r->cmd, b->param), b->value));
}

/* Replaces each path with its file. */
static enum tl_status read_files(struct operation_reader *r, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (const struct tl_param *p = r->in.operation->params; p->name != NULL && status == TL_OK;
         p++) {
        const char *path = p->is_file ? tl_json_get_chars(r->args, p->name) : NULL;
        struct tl_file_bytes file;

        if (path == NULL)
            continue;
        status = tl_file_read(path, (size_t)p->max / 4u * 3u, &file, why);
        if (status != TL_OK)
            break;
        tl_json_set(r->args, p->name, tl_json_base64(tl_bytes(file.text, file.len)));
        tl_file_bytes_free(&file);
    }
    return status;
}

static struct tl_json *stand_in(const struct tl_param *param, const struct tl_json *value)
{
    struct tl_json *list;

    if (param->kind == TL_PARAM_TEXT)
        return tl_json_str("x");
    if (param->kind != TL_PARAM_LIST || param->element->kind != TL_PARAM_TEXT)
        return tl_json_keep(value);
    list = tl_json_array();
    for (size_t i = 0; i < tl_json_count(value); i++)
        tl_json_add(list, tl_json_str("x"));
    return list;
}

/* Checks the arguments, but leaves what their texts contain to the library.  It finds a number that
 * ends in a carriage return, as one from a Windows file does, and it has its own exit codes for
 * what it cannot find or store. */
static enum tl_status check_all_but_texts(const struct operation_reader *r, struct tl_why *why)
{
    struct tl_json *args = tl_json_object();
    struct tl_arguments in = r->in;
    enum tl_status status;

    for (const struct tl_param *param = in.operation->params; param->name != NULL; param++)
        if (tl_json_get(r->args, param->name) != NULL)
            tl_json_set(args, param->name, stand_in(param, tl_json_get(r->args, param->name)));
    in.args = args;
    status = tl_operation_check(&in, why);
    tl_json_free(args);
    return status;
}

static enum tl_status check(const struct operation_reader *r)
{
    struct tl_why why = {0};
    const enum tl_status status = check_all_but_texts(r, &why);
    const struct tl_param *param;
    char label[40];

    if (status == TL_OK)
        return TL_OK;
    param = param_of(r->cmd, why.field);
    name_value(label, param, param->name);
    for (size_t i = r->options.count; i-- > 0;)
        if (r->options.of[i].param == param)
            TL_FORMAT(label, "--%s", r->options.opt[i].name);
    tl_operation_relabel(&why, label);
    (void)tl_fail(status, SEE_HELP, "%s", why.text);
    return status;
}

static enum tl_status save(struct tl_call *call, const struct tl_arguments *in, const char *path,
                           struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("file", "file", TEXT), TL_COLUMN_END};
    char *text = NULL;
    size_t len = 0;
    enum tl_status status;
    FILE *to;

    if (path == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "name the new file with --out FILE");
    to = open_memstream(&text, &len);
    if (to == NULL)
        return tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot write '%s'", path);
    status = in->operation->run_file(call->ws, in, to, why);
    (void)fclose(to);
    if (status == TL_OK)
        status = tl_file_create(path, tl_bytes(text, len), TL_FILE_SECRET, why);
    tl_wipe(text, len);
    free(text);
    if (status == TL_OK)
        tl_out_one(&call->out, columns, TL_OBJECT(TL_STR("file", path)));
    return status;
}

/* It does without tl_operation_run: the hints go by the library's own names for fields, and the
 * workspace ends with the command. */
enum tl_status tl_cmd_operate(const struct tl_cmd *cmd, struct tl_call *call, struct tl_why *why)
{
    const bool tells = cmd->done != NULL && call->out.format == TL_OUT_TABLE;
    const char *out = tl_opt_value(&call->args, "out");
    struct operation_reader r = {.cmd = cmd, .given = &call->args, .args = tl_json_object()};
    enum tl_status status;

    r.in = (struct tl_arguments){.operation = cmd->operation,
                                 .args = r.args,
                                 .typed = true,
                                 .map = tl_opt_value(&call->args, "map")};
    (void)tl_cmd_options(cmd, &r.options);
    status = tl_cmd_words(call, 0, read_words(&r), "");
    if (status == TL_OK) {
        read_options(&r);
        status = check(&r);
    }
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = read_files(&r, why);
    if (status == TL_OK)
        status = cmd->operation->media != NULL
                     ? save(call, &r.in, out, why)
                     : tl_operation_call(call->ws, &r.in, tells ? TL_UNSEEN : call->sink, why);
    tl_json_free(r.args);
    return tells ? tl_call_done(call, status, cmd->done, why) : status;
}

enum tl_status tl_call_operate(struct tl_call *call, const struct tl_operation *operation,
                               struct tl_json *take_args, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_arguments in = {.operation = operation, .args = take_args, .typed = true};
    const enum tl_status status = tl_operation_call(call->ws, &in, sink, why);

    tl_json_free(take_args);
    return status;
}

enum tl_status tl_call_done(struct tl_call *call, enum tl_status status, const char *sentence,
                            struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("done", "done", PROSE), TL_COLUMN_END};
    static const struct tl_shape shape = {"done", "Done", {{.columns = columns}}};
    enum tl_status shown;

    if (status != TL_OK && (status != TL_ERR_PARTIAL || why->text[0] != '\0'))
        return status;
    shown = call->out.format == TL_OUT_TABLE
                ? tl_emit(call->sink, &shape,
                          (struct tl_json *const[]){TL_OBJECT(TL_STR("done", sentence))}, why)
                : tl_op_done(TL_OK, call->sink, why);
    return shown == TL_OK ? status : shown;
}
