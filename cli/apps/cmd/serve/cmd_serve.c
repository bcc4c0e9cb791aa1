/* Describes `serve`, which tally-serve serves, and makes and revokes its tokens. */
#include "commands.h"

#include "tl/memberdir.h"
#include "tl/operations.h"
#include "tl/tokens.h"

static const struct tl_hint hints[] = {
    {"api_key",
     "add the server's key as docs/reference/services.md shows: tally staff seats --add 12"},
    {"name", "see: tally token list"},
    {"taken", "choose another name, or first run: tally token revoke NAME"},
    {NULL, NULL}};

static const struct tl_opt serve_options[] = {
    {"listen", "IP:PORT", "where to listen (default: 127.0.0.1:7480)"},
    {"config", "FILE", "the settings (default: serve.yaml beside the genesis file, if it exists)"},
    {"openapi", NULL, "only print the OpenAPI document"},
    {"pages", NULL, "only print the staff's pages and forms, as JSON"},
    TL_OPT_END};

static const struct tl_opt add_options[] = {
    {"rights", "LIST", "any of read, submit, vault and health (default: read)"},
    {"expires", "DATE", "the first day on which the token is refused (default: never)"},
    {"only", "LIST", "the operations or tags of the API that it opens (default: all)"},
    TL_OPT_END};

static enum tl_status print_token(struct tl_call *call, const struct tl_token_request *request,
                                  struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    const enum tl_status status = tl_token_add(call->ws, request, tree, why);
    const struct tl_json *row = tl_sink_tree_value(tree);

    if (status == TL_OK) {
        tl_note("token '%s' has the rights %s of key '%s'; it is shown only this once",
                request->name, tl_json_get_chars(row, "rights"), tl_json_get_chars(row, "key"));
        (void)puts(tl_json_get_chars(row, "token"));
    }
    tl_sink_free(tree);
    return status;
}

/* A mistyped word would make a token that opens nothing. */
static enum tl_status scope_check(const char *only, struct tl_why *why)
{
#define ROUTE(METHOD, PATH, TAG, OPERATION, ...) {#TAG, &(OPERATION)},
#define OWN_ROUTE(METHOD, PATH, TAG, ...)        {#TAG, NULL},
#define GUEST(...)
    static const struct {
        const char *tag;
        const struct tl_operation *operation;
    } routes[] = {
#include "tl/routes.def"
    };

    for (const char *at = only; at != NULL;
         at = strchr(at, ',') != NULL ? strchr(at, ',') + 1 : NULL) {
        const struct tl_bytes word = tl_bytes(at, strcspn(at, ","));
        bool known = false;

        for (size_t i = 0; i < TL_COUNT(routes); i++)
            known = known || tl_bytes_eq(word, tl_bytes_str(routes[i].tag)) ||
                    (routes[i].operation != NULL &&
                     tl_bytes_eq(word, tl_bytes_str(routes[i].operation->name)));
        if (!known)
            return tl_failed(
                why, TL_ERR_USAGE,
                "name them as in the OpenAPI document, such as: --only customers,search",
                "the API has no operation or tag '%.*s'", (int)word.len, at);
    }
    return TL_OK;
}

static enum tl_status add(struct tl_call *call, struct tl_why *why)
{
    const char *words = tl_opt_value(&call->args, "rights");
    struct tl_token_request request = {.name = call->args.word[0],
                                       .ends = tl_opt_day(&call->args, "expires"),
                                       .only = tl_opt_value(&call->args, "only")};
    uint16_t rights = 0;
    const enum tl_status status = scope_check(request.only, why);

    if (status != TL_OK)
        return status;
    if (words != NULL && (!tl_words_parse(&tl_token_right_words, words, &rights) || rights == 0))
        return tl_failed(why, TL_ERR_USAGE, "use any of: read,submit,vault,health",
                         "cannot read --rights '%s'", words);
    request.rights = rights;
    return call->out.format == TL_OUT_TABLE ? print_token(call, &request, why)
                                            : tl_token_add(call->ws, &request, call->sink, why);
}

static enum tl_status list(struct tl_call *call, struct tl_why *why)
{
    return tl_token_list(call->ws, call->sink, why);
}

static enum tl_status revoke(struct tl_call *call, struct tl_why *why)
{
    return tl_token_revoke(call->ws, call->args.word[0], call->sink, why);
}

static const struct tl_opt log_options[] = {{"since", "DATE", "only from this day on (UTC)"},
                                            TL_OPT_END};

static enum tl_status show_log(struct tl_call *call, struct tl_why *why)
{
    const struct tl_token_log_request request = {.name = call->args.word[0],
                                                 .since = tl_opt_day(&call->args, "since")};

    return tl_token_log(call->ws, &request, call->sink, why);
}

const struct tl_cmd tl_serve_commands[] = {
    {.name = "serve",
     .usage = "[--listen IP:PORT]",
     .summary = "serve the HTTP API, events and metrics",
     .more = "It runs until it gets SIGINT or SIGTERM, and then finishes the requests that are "
             "under way. Clients need a token from `tally token add`. It speaks plain HTTP: for "
             "other machines, put a proxy with TLS in front of it. The packages run it as the "
             "service tally-serve@NAME. See docs/integrate/api.md.",
     .example = "tally serve",
     .options = serve_options,
     .hints = hints,
     .program = "tally-serve"},
    {.name = "token add",
     .usage = "NAME [--rights LIST] [--only LIST] [--expires DATE]",
     .summary = "create a token for a program that uses the HTTP API",
     .more =
         "Prints the token, once; only its hash is stored. `read` shows cases and reports, "
         "`submit` records entries, `vault` reads and changes personal data, and `health` reads "
         "/metrics.\n\nThe token acts under your key, and cannot have a right that the key "
         "lacks. If your key may govern, grant keys, publish policies or audit, the token uses "
         "author-serve.key beside it instead.",
     .example = "TOKEN=$(tally token add billing --rights read,submit)",
     .options = add_options,
     .hints = hints,
     TL_TAKES(1, 1, "a name for the token"),
     .act = add},
    {.name = "token list",
     .usage = "",
     .summary = "list the tokens, with their rights and states",
     .more = "A restore of the member's records ends all tokens; their state is then `restored`.",
     .example = "tally token list",
     .options = TL_OPTIONS_NONE,
     .act = list},
    {.name = "token revoke",
     .usage = "NAME",
     .summary = "revoke a token at once",
     .more = "A running server refuses its next request.",
     .example = "tally token revoke billing",
     .options = TL_OPTIONS_NONE,
     .hints = hints,
     TL_TAKES(1, 1, "the token's name"),
     .act = revoke},
    {.name = "token log",
     .usage = "[NAME] [--since DATE]",
     .summary = "list the tokens' requests for personal data",
     .more = "Each row has the purpose and the HTTP status, so refused requests show too. `tally "
             "vault log` has each case that the token's key read from the vault.",
     .example = "tally token log billing",
     .options = log_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = show_log},
    TL_CMD_END};
