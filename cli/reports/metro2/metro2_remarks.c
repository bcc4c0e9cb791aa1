/* What an export tells of a line: why it is left out, and which of its fields were mended. */
#include "metro2_export.h"
#include "metro2_words.h"

#include "base/mem.h"

#include <stdarg.h>

#define SAID_MAX 512u

void tl_metro2_leave_out(struct tl_metro2_line *line, const char *format, ...)
{
    char said[SAID_MAX];
    va_list args;

    va_start(args, format);
    tl_shorten_list(said, sizeof said, format, args);
    va_end(args);
    tl_mem_free(line->said);
    line->said = tl_mem_copy(said, strlen(said));
    line->left_out = line->said;
}

static void tell_field(struct tl_metro2_line *line, enum tl_metro2_field field)
{
    const char *name = tl_metro2_place(field)->name;
    size_t len = strlen(line->changed);

    if (strstr(line->changed, name) == NULL && len + strlen(name) + 3u < sizeof line->changed)
        tl_shorten_more(line->changed, sizeof line->changed, "%s%s", len > 0 ? ", " : "", name);
}

void tl_metro2_tell_row(struct tl_metro2_line *line, const struct tl_metro2_side *side,
                        const struct tl_metro2_side_row *row)
{
    for (size_t i = 0; row != NULL && i < row->pairs; i++) {
        const struct tl_metro2_pair *pair = &side->pair[row->first + i];

        if (tl_metro2_relettered(pair->field, pair->text))
            tell_field(line, pair->field);
    }
}

void tl_metro2_tell_zip(struct tl_metro2_line *line, uint8_t *segment, enum tl_metro2_kind kind)
{
    enum tl_metro2_field field = tl_metro2_mend_zip(segment, kind);

    if (field != TL_METRO2_FIELD_COUNT)
        tell_field(line, field);
}
