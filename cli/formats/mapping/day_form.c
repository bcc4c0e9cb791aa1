/* Finds the one form that all days of a column have. */
#include "day_form.h"

#include "base/date_formats.h"
#include "base/date_read.h"

#include "tl/basics.h"

/* A form is a date format and what follows it: nothing, or a time. */
static const char *const tails[] = {"", " %*", "T%*"};
#define TAILS TL_COUNT(tails)
#define FORMS (TL_DATE_FORMATS * TAILS)
static_assert(FORMS < 63u, "a bit each");
#define LOOSE (UINT64_C(1) << 63)
#define NONE  (LOOSE | ((UINT64_C(1) << FORMS) - 1u))

/* False: the form is not tried without a stated order.  A month's name settles the order. */
static bool form_at(char out[TL_DAY_FORM_MAX], size_t at)
{
    const struct tl_date_format *date = &tl_date_formats[at / TAILS];
    const char *tail = tails[at % TAILS];
    size_t len = strlen(date->format);

    (void)memcpy(out, date->format, len);
    (void)memcpy(out + len, tail, strlen(tail) + 1u);
    return !date->needs_order || date->month_name;
}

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
static uint64_t against(struct tl_bytes text, const char *loose)
{
    uint64_t bits = fits(text, loose) ? 0u : LOOSE;
    char format[TL_DAY_FORM_MAX];

    for (size_t i = 0; i < FORMS; i++)
        bits |= form_at(format, i) && fits(text, format) ? 0u : UINT64_C(1) << i;
    return bits;
}

void tl_day_form_add(struct tl_day_form *form, const char *stated, struct tl_bytes text,
                     size_t line)
{
    uint64_t bits;

    if (form->stated || text.len == 0)
        return;
    form->stated = fits(text, stated);
    loosen(form->loose, stated);
    bits = against(text, form->loose);
    if (bits == NONE)
        return; /* no day at all: the row is refused by itself */
    if (form->line == 0) {
        form->line = line;
        TL_SHORTEN(form->first, "%.*s", (int)text.len, (const char *)text.ptr);
    }
    form->against |= bits;
}

void tl_day_form_join(struct tl_day_form *form, const struct tl_day_form *other)
{
    uint64_t both = form->against | other->against;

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
        TL_FORMAT_INTO(out, TL_DAY_FORM_MAX, "%s", form->loose);
        return TL_OK;
    }
    while (at < FORMS && (form->against >> at & 1u) != 0)
        at++;
    if (at == FORMS)
        return TL_OK;                                /* each is refused by itself */
    if ((form->against | UINT64_C(1) << at) != NONE) /* a second one fits too */
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "column \"%.*s\" has dates like \"%s\" in line %zu, not in the mapping's format, and "
            "none shows whether the day or the month is first: set \"format\" under \"date\"",
            (int)name.len, (const char *)name.ptr, form->first, form->line);
    (void)form_at(out, at);
    return TL_OK;
}
