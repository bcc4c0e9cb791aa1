#include "draft.h"

#include "base/mem.h"

void tl_draft_put(struct tl_draft *draft, const void *bytes, size_t len)
{
    if (draft->len + len >= draft->cap)
        draft->text = tl_mem_grow(draft->text, &draft->cap, draft->len + len + 200u, 1);
    if (len > 0)
        (void)memcpy(draft->text + draft->len, bytes, len);
    draft->len += len;
    draft->text[draft->len] = '\0';
}

void tl_draft_add(struct tl_draft *draft, const char *text)
{
    tl_draft_put(draft, text, strlen(text));
}

void tl_draft_print(struct tl_draft *draft, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    TL_SCOPED char *text = tl_text_print_list(format, arguments);
    va_end(arguments);
    tl_draft_add(draft, text);
}

void tl_draft_join(struct tl_draft *draft, const char *gap, const char *text)
{
    if (tl_is_filled(text))
        tl_draft_print(draft, "%s%s", draft->len > 0 ? gap : "", text);
}

struct tl_bytes tl_draft_bytes(const struct tl_draft *draft)
{
    return tl_bytes(draft->text, draft->len);
}

char *tl_draft_take(struct tl_draft *draft)
{
    char *text = draft->text != NULL ? draft->text : tl_mem_new(1, 1);

    *draft = (struct tl_draft){0};
    return text;
}

char *tl_one_line(char *text)
{
    size_t len = 0;

    for (const char *at = text; *at != '\0'; at++) {
        if ((unsigned char)*at > ' ' && *at != '\x7f')
            text[len++] = *at;
        else if (len > 0 && text[len - 1u] != ' ')
            text[len++] = ' ';
    }
    text[len - (len > 0 && text[len - 1u] == ' ')] = '\0';
    return text;
}
