/* Matches words among atoms. */
#include "private.h"

static bool is_among(const char *word, const char *choices, size_t len)
{
    const size_t word_len = strlen(word);

    for (size_t at = 0, end = 0; at < len; at = ++end) {
        while (end < len && choices[end] != '|')
            end++;
        if (end > at && choices[end - 1u] == '*'
                ? strncmp(word, choices + at, end - at - 1u) == 0
                : end - at == word_len && memcmp(word, choices + at, word_len) == 0)
            return true;
    }
    return false;
}

bool tl_atom_is(const struct tl_atoms *atoms, size_t at, const char *choices)
{
    return at < atoms->count && is_among(atoms->item[at].word, choices, strlen(choices));
}

bool tl_atoms_take(const struct tl_atoms *atoms, size_t *at, const char *pattern)
{
    size_t next = *at;

    while (*pattern != '\0') {
        const size_t len = strcspn(pattern, " ");
        const bool optional = len > 1 && pattern[len - 1u] == '?';

        if (next < atoms->count && is_among(atoms->item[next].word, pattern, len - optional))
            next++;
        else if (!optional)
            return false;
        pattern += len + (pattern[len] == ' ');
    }
    *at = next;
    return true;
}

int32_t tl_cursor_number(struct tl_atom_cursor *c, int32_t most)
{
    const struct tl_atom *atom = c->at < c->all->count ? &c->all->item[c->at] : NULL;

    if (atom == NULL || atom->kind != TL_ATOM_AMOUNT || atom->is_money || atom->unsure ||
        atom->cents <= 0 || atom->cents % 100 != 0 || atom->cents / 100 > most)
        return 0;
    c->at++;
    return (int32_t)(atom->cents / 100);
}

bool tl_cursor_span(struct tl_atom_cursor *c, struct tl_atom *out)
{
    struct tl_atom_cursor next = *c;
    int32_t count = tl_cursor_number(&next, 400);
    enum tl_time_unit unit = TL_UNIT_MONTH;

    /* "50 month" lacks its "a". */
    if (count > 36 && tl_cursor_sees(&next, "week|month|semana|mes"))
        return false;
    if (count == 0 && tl_cursor_take(&next, "a? couple of?"))
        count = 2;
    if (count == 0 && tl_cursor_take(&next, "a|one|un|una"))
        count = 1;
    if (tl_cursor_take(&next, "day|days|dia|dias"))
        unit = TL_UNIT_DAY;
    else if (tl_cursor_take(&next, "week|weeks|semana|semanas"))
        unit = TL_UNIT_WEEK;
    else if (tl_cursor_take(&next, "year|years|ano|anos"))
        count *= 12;
    else if (!tl_cursor_take(&next, "month|months|mes|meses"))
        return false;
    if (count == 0)
        return false;
    out->count = count;
    out->unit = unit;
    *c = next;
    return true;
}
