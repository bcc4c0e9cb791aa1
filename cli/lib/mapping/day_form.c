/* Finds the one form that all days of a column have. */
#include "day_form.h"

#include "base/date_read.h"

#include <stdio.h>
#include <string.h>

/* Those of which one column can have two come in pairs: the day first, the month first. */
static const char *const forms[] = {
    "%-d/%-m/%Y",    "%-m/%-d/%Y", "%-d/%-m/%Y %*", "%-m/%-d/%Y %*", "%-d-%-m-%Y",
    "%-m-%-d-%Y",    "%-d.%-m.%Y", "%-d.%-m.%Y %*", "%Y-%-m-%-d",    "%Y-%-m-%-d %*",
    "%Y-%-m-%-dT%*", "%Y/%-m/%-d", "%Y/%-m/%-d %*", "%Y.%-m.%-d",    "%Y%m%d",
    "%-d %b %Y",     "%-d-%b-%Y",  "%-d-%b-%y",     "%b %-d, %Y",
};
#define FORMS (sizeof forms / sizeof forms[0])
#define PAIRS 6u
_Static_assert(FORMS < 31u, "a bit each");
#define LOOSE (1u << 31)
#define NONE  (LOOSE | ((1u << FORMS) - 1u))

/* %d takes two digits, %-d one or two. */
static void loosen(char out[TL_DAY_FORM_MAX], const char *stated)
{
    size_t len = 0;

    for (const char *at = stated; *at != '\0' && len + 3u < TL_DAY_FORM_MAX; at++) {
        out[len++] = *at;
        if (*at == '%' && (at[1] == 'd' || at[1] == 'm'))
            out[len++] = '-';
    }
    out[len] = '\0';
}

static bool fits(struct tl_bytes text, const char *format)
{
    int32_t day;

    return tl_date_read(text, format, &day) == TL_OK;
}

/* The forms that it has not. */
static uint32_t against(struct tl_bytes text, const char *loose)
{
    uint32_t bits = fits(text, loose) ? 0u : LOOSE;

    for (size_t i = 0; i < FORMS; i++)
        bits |= fits(text, forms[i]) ? 0u : 1u << i;
    return bits;
}

void tl_day_form_add(struct tl_day_form *form, const char *stated, struct tl_bytes text,
                     size_t line)
{
    uint32_t bits;

    if (form->stated || text.len == 0)
        return;
    form->stated = fits(text, stated);
    loosen(form->loose, stated);
    bits = against(text, form->loose);
    if (bits == NONE)
        return; /* no day at all: the row is refused by itself */
    if (form->line == 0) {
        form->line = line;
        (void)snprintf(form->first, sizeof form->first, "%.*s", (int)text.len,
                       (const char *)text.ptr);
    }
    form->against |= bits;
}

void tl_day_form_join(struct tl_day_form *form, const struct tl_day_form *other)
{
    uint32_t both = form->against | other->against;

    if (other->line != 0 && !other->stated && both != NONE)
        form->against = both;
}

enum tl_status tl_day_form_settle(const struct tl_day_form *form, struct tl_bytes name,
                                  char out[TL_DAY_FORM_MAX], struct tl_why *why)
{
    size_t at = 0;

    out[0] = '\0';
    if (form->line == 0 || form->stated)
        return TL_OK;
    if ((form->against & LOOSE) == 0) {
        (void)snprintf(out, TL_DAY_FORM_MAX, "%s", form->loose);
        return TL_OK;
    }
    while (at < FORMS && (form->against >> at & 1u) != 0)
        at++;
    if (at == FORMS)
        return TL_OK; /* each is refused by itself */
    if (at < PAIRS && at % 2u == 0 && (form->against >> (at + 1u) & 1u) == 0)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "column \"%.*s\" has days like \"%s\" in line %zu, not as the mapping "
                          "says, and none tells whether the day or the month is first: say it in "
                          "\"format\" under \"date\"",
                          (int)name.len, (const char *)name.ptr, form->first, form->line);
    (void)snprintf(out, TL_DAY_FORM_MAX, "%s", forms[at]);
    return TL_OK;
}
