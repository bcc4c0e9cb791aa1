/* tally audit sample. */
#include "commands.h"
#include "query_filter.h"
#include "sample.h"

#include "base/mem.h"
#include "result/emit.h"

static const struct tl_opt options[] = {
    {"word", "WORD", "your part of the seed: letters, digits, - . _"},
    {"size", "N", "how many cases to draw, at most 1000 (default: 25)"},
    {"out", "DIR", "write the work paper and its evidence into this new folder"},
    TL_QUERY_FILTER_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"agency", "see: tally members"},
    {"cache", "remove that folder, and the next command verifies the export again"},
    {"holder", "see: tally members"},
    {"out", "give --out the name of a new folder"},
    {"owner", "see: tally members"},
    {"population", "try the same filters with: tally query"},
    {"word", "for example: --word spring-2026"},
    {NULL, NULL}};

/* A value as a shell takes it, because the work paper prints the command that repeats the draw. */
static struct tl_json *quoted(const char *value)
{
    char *text = NULL;
    size_t len = 0;
    FILE *to;
    struct tl_json *json;

    if (value[strspn(value, TL_SAMPLE_LETTERS)] == '\0' && value[0] != '\0')
        return tl_json_str(value);
    to = tl_mem_stream(&text, &len);
    (void)fputc('\'', to);
    for (; *value != '\0'; value++)
        (void)fprintf(to, *value == '\'' ? "'\\''" : "%c", *value);
    (void)fputc('\'', to);
    if (fclose(to) != 0)
        tl_mem_out();
    json = tl_json_str(text);
    free(text);
    return json;
}

/* Only --stage adds up.  Of any other option that is repeated, the last value counts. */
static struct tl_json *filters_given(const struct tl_args *args)
{
    static const struct tl_opt filters[] = {TL_QUERY_FILTER_OPTIONS};
    struct tl_json *rows = tl_json_array();

    for (const struct tl_opt *opt = filters; opt < filters + TL_COUNT(filters); opt++) {
        const char *value;

        for (size_t n = 0; (value = tl_opt_nth(args, opt->name, n)) != NULL; n++)
            if (strcmp(opt->name, "stage") == 0 || tl_opt_nth(args, opt->name, n + 1u) == NULL)
                tl_json_add(rows,
                            TL_OBJECT(TL_STR("option", opt->name), TL_TREE("value", quoted(value)),
                                      TL_STR("meaning", opt->help)));
    }
    return rows;
}

static enum tl_status draw(const struct tl_call *call, const struct tl_sample_request *request,
                           const char *out, struct tl_why *why)
{
    struct tl_json *parts[TL_SAMPLE_PARTS];
    char paper[TL_PATH_MAX];
    struct tl_sample sample;
    enum tl_status status = tl_sample_draw(&sample, call->ws, request, why);

    if (status == TL_OK && out != NULL)
        status = tl_why_wrap(why, tl_sample_file(&sample, call->ws, request, out, why),
                             "cannot write the work paper to '%s'", out);
    if (status == TL_OK && out != NULL && tl_path_join(paper, sizeof paper, out, TL_SAMPLE_PAPER))
        tl_json_set_str(sample.part[TL_SAMPLE_HEAD], "paper", paper);
    if (status == TL_OK && sample.receipts < request->size)
        tl_note("the population is smaller than %zu, so the sample is all of it", request->size);
    for (size_t i = 0; i < TL_SAMPLE_PARTS; i++)
        parts[i] = tl_json_keep(sample.part[i]);
    tl_sample_free(&sample);
    return tl_emit_if_ok(status, call->sink, &tl_sample_shape, parts, why);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    const char *out = tl_opt_value(args, "out");
    struct tl_sample_request request = {.word = tl_opt_value(args, "word")};
    struct tl_json *filters;
    int64_t size = 0;
    enum tl_status status;

    if (call->ledger == NULL)
        return tl_failed(why, TL_ERR_USAGE, "a member writes one with: tally export FILE",
                         "missing: --ledger, an export; a node's root changes with each block, so "
                         "nobody could draw its sample again");
    if (request.word == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "word", "missing: --word, a word that you choose");
    status = tl_opt_between(args, "size", (struct tl_bounds){1, TL_SAMPLE_SIZE_MAX}, 25, &size);
    if (status == TL_OK)
        status = tl_query_filter_read(args, &request.population, why);
    if (status != TL_OK)
        return status;
    request.size = (size_t)size;
    request.filters = filters = filters_given(args);
    status = draw(call, &request, out, why);
    tl_json_free(filters);
    return status;
}

const struct tl_cmd tl_audit_sample_commands[] = {
    {.name = "audit sample",
     .usage = "--ledger FILE --word WORD [--size N] [--out DIR] [filters]",
     .summary = "draw a sample that nobody chose, and write its work paper",
     .more = "The population is the cases that `tally query` lists with the same filters. Each "
             "gets the SHA-256 hash of the text ROOT:WORD:CASE, where ROOT is the export's log "
             "root, and the cases with the lowest hashes are the sample. Choose the word before "
             "you get the export, and tell nobody until you have it.\n\nThe command also adds up "
             "the population by currency, and ties it to the trial balance. With --out, it writes "
             "a printable work paper, both lists as CSV, and a receipt for each sampled case.",
     .example = "tally audit sample --ledger ledger.export --word heron --out paper",
     .options = options,
     .hints = hints,
     .reads = true,
     .act = act},
    TL_CMD_END};
