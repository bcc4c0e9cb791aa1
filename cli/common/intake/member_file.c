/* Member files that came by mail, through text.h. */
#include "member_file.h"

#include "base/mem.h"
#include "text.h"

/* Mail programs put blanks at the end of lines, and no line has any there. */
static void blanks_cut(char *text)
{
    char *to = text;

    for (const char *at = text; *at != '\0'; at++) {
        while (*at == '\n' && to > text && to[-1] == ' ')
            to--;
        *to++ = *at;
    }
    *to = '\0';
}

enum tl_status tl_member_text(struct tl_member *member, const char *path, struct tl_arena *arena,
                              struct tl_why *why)
{
    char *text;
    size_t len;
    enum tl_status status = tl_text_file(path, TL_MEMBERFILE_BYTES_MAX, &text, &len, why);

    if (status != TL_OK)
        return status;
    blanks_cut(text);
    status = tl_memberfile_parse(member, path, text, arena, why);
    tl_mem_free(text);
    return status;
}
