/* Parses a command line by its table of options, and reads numbers and dates out of it. */
#include "opt.h"

#include "base/ascii.h"
#include "base/moment.h"
#include "say.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/file.h"

#include <errno.h>

const struct tl_opt tl_opt_common[] = {
    {"help", NULL, "show this help and exit"},
    {"json", NULL, "print JSON, also for errors"},
    {"csv", NULL, "print tables as CSV"},
    {"quiet", NULL, "print no notes, warnings or progress"},
    {"node", "ADDRESS", "the node: ipc:///path or tls+tcp://host:port (TALLY_NODE)"},
    {"ledger", "FILE", "for commands that read: verify this export, and read it instead of a node"},
    {"genesis", "FILE", "genesis file of the ledger (TALLY_GENESIS)"},
    {"epochs", "FILE", "epoch file that lists the current members (TALLY_EPOCHS)"},
    {"key", "FILE", "key file that signs requests and entries (TALLY_KEY)"},
    {"context", "NAME", "a saved node, ledger and key: tally context (TALLY_CONTEXT)"},
    {"records", "FILE", "the member's records, if not where its node says (TALLY_RECORDS)"},
    {"encoding", "NAME", "of files that are not UTF-8, such as Windows-1252 (TALLY_ENCODING)"},
    {"timeout", "SECONDS", "how long to wait for an answer (TALLY_TIMEOUT, default 30)"},
    TL_OPT_END};

static const struct tl_opt *find_in(const struct tl_opt *table, const char *name, size_t len)
{
    for (; table != NULL && table->name != NULL; table++)
        if (strlen(table->name) == len && strncmp(table->name, name, len) == 0)
            return table;
    return NULL;
}

static const struct tl_opt *find(const struct tl_args *args, const char *name, size_t len)
{
    const struct tl_opt *own = find_in(args->own, name, len);

    return own != NULL ? own : find_in(tl_opt_common, name, len);
}

static enum tl_status usage(const char *what, const char *subject)
{
    (void)tl_fail(TL_ERR_USAGE, "see the command's --help", "%s '%s'", what, subject);
    return TL_ERR_USAGE;
}

/* Takes one option beginning at argv[at]; gives how many words it used. */
static int take(struct tl_args *args, int argc, char *const *argv, int at)
{
    const char *name = argv[at] + 2;
    const char *equals = strchr(name, '=');
    size_t len = equals != NULL ? (size_t)(equals - name) : strlen(name);
    const struct tl_opt *opt = find(args, name, len);
    int used = 1;

    if (opt == NULL || args->count == TL_ARGS_MAX) {
        (void)usage(opt == NULL ? "there is no option" : "too many options at", argv[at]);
        return 0;
    }
    args->opt[args->count] = opt;
    args->value[args->count] = equals != NULL ? equals + 1 : NULL;
    if (opt->value != NULL && equals == NULL) {
        if (at + 1 == argc) {
            (void)usage("a value is missing after", argv[at]);
            return 0;
        }
        args->value[args->count] = argv[at + 1];
        used = 2;
    } else if (opt->value == NULL && equals != NULL) {
        (void)usage("no value is allowed for", argv[at]);
        return 0;
    }
    if (opt->value != NULL && tl_has_word("FILE DIR PATH", opt->value) &&
        strlen(args->value[args->count]) >= TL_PATH_MAX) {
        (void)usage("the path is too long for", opt->name);
        return 0;
    }
    args->count++;
    return used;
}

enum tl_status tl_opt_parse(struct tl_args *args, const struct tl_opt *own, int argc,
                            char *const *argv)
{
    bool only_words = false;

    *args = (struct tl_args){.own = own};
    for (int i = 0; i < argc;) {
        if (!only_words && strcmp(argv[i], "--") == 0) {
            only_words = true;
            i++;
        } else if (!only_words && strncmp(argv[i], "--", 2) == 0) {
            int used = take(args, argc, argv, i);

            if (used == 0)
                return TL_ERR_USAGE;
            i += used;
        } else if (!only_words && argv[i][0] == '-' && argv[i][1] != '\0') {
            return usage("options begin with two dashes, but got", argv[i]);
        } else if (args->words == TL_ARGS_MAX) {
            return usage("too many arguments at", argv[i]);
        } else {
            args->word[args->words++] = argv[i++];
        }
    }
    return TL_OK;
}

enum tl_status tl_opt_all_read(const struct tl_args *args)
{
    for (size_t i = 0; i < args->count; i++) {
        const char *name = args->opt[i]->name;

        if (!args->read[i] && find_in(args->own, name, strlen(name)) != NULL) {
            (void)tl_fail(TL_ERR_USAGE, "leave it out; see the command's --help",
                          "--%s has no effect with these arguments", name);
            return TL_ERR_USAGE;
        }
    }
    return TL_OK;
}

bool tl_opt_given(const struct tl_args *args, const char *name)
{
    bool *read = (bool *)(uintptr_t)args->read;
    bool given = false;

    for (size_t i = 0; i < args->count; i++)
        if (strcmp(args->opt[i]->name, name) == 0)
            given = read[i] = true;
    return given;
}

const char *tl_opt_nth(const struct tl_args *args, const char *name, size_t n)
{
    if (!tl_opt_given(args, name))
        return NULL;
    for (size_t i = 0; i < args->count; i++)
        if (strcmp(args->opt[i]->name, name) == 0 && n-- == 0)
            return args->value[i];
    return NULL;
}

/* The only options that the environment can set.  A variable that is set for another purpose must
 * not change what a command does, so each one here is in docs/reference/command-line.md. */
static const char *from_environment(const char *option)
{
    static const struct {
        const char *option;
        const char *variable;
    } known[] = {{"node", "TALLY_NODE"},         {"genesis", "TALLY_GENESIS"},
                 {"epochs", "TALLY_EPOCHS"},     {"key", "TALLY_KEY"},
                 {"context", "TALLY_CONTEXT"},   {"timeout", "TALLY_TIMEOUT"},
                 {"book", "TALLY_BOOK"},         {"records", "TALLY_RECORDS"},
                 {"examples", "TALLY_EXAMPLES"}, {"encoding", "TALLY_ENCODING"}};

    for (size_t i = 0; i < TL_COUNT(known); i++)
        if (strcmp(known[i].option, option) == 0)
            return getenv(known[i].variable);
    return NULL;
}

/* Warns of an option that is repeated with another value.  The last one counts, so that a wrapper
 * can set a default.  The warning omits the values, which may be secret. */
static void warn_if_overridden(const struct tl_args *args, size_t last)
{
    static bool warned[TL_ARGS_MAX];
    const struct tl_opt *opt = args->opt[last];

    if (opt->value == NULL || find_in(args->own, opt->name, strlen(opt->name)) == NULL)
        return;
    for (size_t i = 0; i < last && !warned[last]; i++) {
        warned[last] = args->opt[i] == opt && args->value[i] != NULL && args->value[last] != NULL &&
                       strcmp(args->value[i], args->value[last]) != 0;
        if (warned[last])
            tl_warning("--%s takes one value: only the last one is used", opt->name);
    }
}

const char *tl_opt_value(const struct tl_args *args, const char *name)
{
    size_t last = args->count;

    if (!tl_opt_given(args, name))
        return from_environment(name);
    while (strcmp(args->opt[--last]->name, name) != 0)
        continue;
    warn_if_overridden(args, last);
    return args->value[last];
}

enum tl_status tl_opt_number(const struct tl_args *args, const char *name, int64_t unless,
                             int64_t *out)
{
    const char *text = tl_opt_value(args, name);
    char *end = NULL;

    *out = unless;
    if (text == NULL)
        return TL_OK;
    errno = 0;
    *out = strtoll(text, &end, 10);
    if (errno == 0 && end != text && *end == '\0')
        return TL_OK;
    *out = unless;
    (void)tl_fail(TL_ERR_USAGE, NULL, "cannot read --%s '%s': not a whole number", name, text);
    return TL_ERR_USAGE;
}

enum tl_status tl_opt_between(const struct tl_args *args, const char *name, struct tl_bounds bounds,
                              int64_t unless, int64_t *out)
{
    enum tl_status status = tl_opt_number(args, name, unless, out);

    if (status != TL_OK || (*out >= bounds.least && *out <= bounds.most))
        return status;
    (void)tl_fail(TL_ERR_USAGE, NULL,
                  "cannot use --%s '%" PRId64 "': it takes %" PRId64 " to %" PRId64, name, *out,
                  bounds.least, bounds.most);
    *out = unless;
    return TL_ERR_USAGE;
}

enum tl_status tl_opt_word_number(const struct tl_args *args, size_t at, const char *field,
                                  uint64_t *out, struct tl_why *why)
{
    const char *word = args->word[at];
    const size_t digits = strspn(word, "0123456789");

    if (digits == 0 || digits > 18 || word[digits] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, field, "'%s' is not a valid %s number", word, field);
    *out = strtoull(word, NULL, 10);
    return TL_OK;
}

static bool is_date(const struct tl_opt *opt)
{
    return opt != NULL && opt->value != NULL && strcmp(opt->value, "DATE") == 0;
}

enum tl_status tl_opt_check_dates(const struct tl_args *args)
{
    for (size_t i = 0; i < args->count; i++) {
        if (is_date(args->opt[i]) && !tl_date_parse(tl_bytes_str(args->value[i]), &(int32_t){0})) {
            (void)tl_fail(TL_ERR_USAGE, NULL, "cannot read --%s '%s': not a date like 2012-05-30",
                          args->opt[i]->name, args->value[i]);
            return TL_ERR_USAGE;
        }
    }
    return TL_OK;
}

struct tl_day tl_opt_day(const struct tl_args *args, const char *name)
{
    const char *text = tl_opt_value(args, name);
    struct tl_day day = {.given = false};

    TL_CHECK(text == NULL || is_date(find(args, name, strlen(name))));
    day.given = text != NULL && tl_date_parse(tl_bytes_str(text), &day.days);
    return day;
}

enum tl_status tl_opt_moment(const struct tl_args *args, struct tl_moment *out)
{
    const char *at = tl_opt_value(args, "at");

    *out = (struct tl_moment){.date = TL_DATE_NONE};
    if (at == NULL)
        return tl_opt_number(args, "time", 0, &out->time_s);
    if (tl_opt_given(args, "time"))
        return tl_fail(TL_ERR_USAGE, NULL, "give either --at or --time, not both"), TL_ERR_USAGE;
    if (tl_moment_read(tl_bytes_str(at), out) == TL_OK)
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE, "end it with the local offset from UTC, such as -05:00, or with Z",
                  "cannot read --at '%s': not a time like 2026-09-01T10:00-05:00", at);
    return TL_ERR_USAGE;
}
