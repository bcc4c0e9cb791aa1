/* Makes comments of what a policy says about agencies. */
#include "alone.h"

#include "base/mem.h"

#define HOW                                                                                        \
    "# The agencies below and the offer_placement rules are commented out until agencies join.\n"  \
    "# An invitation adds them on the ledger only. Before you publish this file again,\n"          \
    "# remove the \"# \" from both, and fill in the member names.\n"

/* The end of what belongs to the line at `from`: the lines that are further in. */
static const char *block_end(const char *from)
{
    size_t in = strspn(from, " ");
    const char *at = tl_line_after(from);

    while (strspn(at, " ") > in && at[strspn(at, " ")] != '\n')
        at = tl_line_after(at);
    return at;
}

static bool offers(const char *from, const char *to)
{
    const char *found = strstr(from, "do: offer_placement");

    return tl_begins_with(from, "  - id:") && found != NULL && found < to;
}

char *tl_policy_alone(const char *text, size_t *len)
{
    char *out = NULL;
    FILE *to = tl_mem_stream(&out, len);
    char *copy;

    while (*text != '\0') {
        const char *end = block_end(text);
        bool agencies = tl_begins_with(text, "agencies:");
        bool aside = agencies || offers(text, end);

        if (agencies)
            (void)fputs(HOW, to);
        if (!aside)
            end = tl_line_after(text);
        while (text < end) {
            const char *next = tl_line_after(text);

            (void)fprintf(to, "%s%.*s", aside ? "# " : "", (int)(next - text), text);
            text = next;
        }
    }
    if (fclose(to) != 0)
        tl_mem_out();
    copy = tl_mem_copy(out, *len);
    free(out);
    return copy;
}
