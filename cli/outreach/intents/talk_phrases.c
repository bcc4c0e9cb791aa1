/* Finds the phrases of talk/phrases.txt. */
#include "talk_phrases.h"

#include "private.h"

#include "tl/check.h"

#define LINE_TEXT 200u

static const char *const sections[TL_CUE_COUNT] = {
    "",        "ok",      "good",  "yes",   "accept", "thanks",    "filler",    "and",
    "then",    "will",    "pay",   "start", "payday", "all",       "pay_off",   "once",
    "plan",    "settle",  "less",  "same",  "now",    "autopay",   "q_how",     "q_writing",
    "word",    "but",     "offer", "take",  "hedge",  "fix",       "no",        "too",
    "instead", "until",   "drop",  "defer", "aside",  "part",      "rest",      "least",
    "later",   "earlier", "more",  "time",  "every",  "q_balance", "q_purpose", "q_history",
    "q_cost",  "q_miss",  "not",   "past",  "if",     "demand"};

static enum tl_cue section_of(const char *line)
{
    const size_t len = strcspn(line + 1, "]");
    unsigned cue = 1;

    while (cue < TL_CUE_COUNT &&
           (strlen(sections[cue]) != len || memcmp(sections[cue], line + 1, len) != 0))
        cue++;
    TL_CHECK(cue < TL_CUE_COUNT);
    return (enum tl_cue)cue;
}

/* Where the match ends; `at` if there is none.  `line` loses its last "$". */
static size_t end_of(const struct tl_atoms *atoms, size_t at, char *line, size_t len, bool *closed)
{
    size_t end = at;

    *closed = len > 2 && strcmp(line + len - 2u, " $") == 0;
    if (*closed)
        line[len - 2u] = '\0';
    if (!tl_atoms_take(atoms, &end, line))
        return at;
    return !*closed || end == atoms->count || atoms->item[end].kind == TL_ATOM_BREAK ? end : at;
}

enum tl_cue tl_cue_take(const struct tl_atoms *atoms, size_t *at)
{
    enum tl_cue section = TL_CUE_UNKNOWN;
    enum tl_cue best = TL_CUE_UNKNOWN;
    size_t best_end = *at;

    for (const char *rest = tl_talk_phrases[0].text; *rest != '\0';) {
        const size_t len = strcspn(rest, "\n");
        char line[LINE_TEXT];
        bool closed = false;
        size_t end = *at;

        TL_CHECK(len < sizeof line);
        (void)memcpy(line, rest, len);
        line[len] = '\0';
        rest += len + (rest[len] == '\n');
        if (line[0] == '[')
            section = section_of(line);
        else if (line[0] != '#')
            end = end_of(atoms, *at, line, len, &closed);
        if (end > best_end || (end > *at && end == best_end && closed)) {
            best = section;
            best_end = end;
        }
    }
    *at = best_end > *at ? best_end : *at + 1u;
    return best;
}
