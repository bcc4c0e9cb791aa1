/* Finds set phrases in folded text. */
#include "cues.h"

#include "base/mem.h"
#include "base/words.h"
#include "letters.h"

#define CHOICE_MAX 80u

char *tl_cues_fold(struct tl_bytes text)
{
    const size_t cap = text.len + sizeof " ^  $ ";
    struct tl_buf out = tl_buf(tl_mem_new(cap + 1u, 1), cap);

    tl_buf_put(&out, " ^ ", 3);
    while (text.len > 0) {
        const size_t before = out.len;

        tl_letters_take(&out, &text);
        if (out.len > before)
            tl_buf_byte(&out, ' ');
        if (text.len > 0)
            (void)tl_word_next(&text);
    }
    tl_buf_put(&out, "$ ", 2);
    return (char *)out.ptr;
}

static size_t count_up_to(const char *folded, const char *group, size_t enough)
{
    char choice[CHOICE_MAX + 2u] = " ";
    size_t count = 0;

    while (*group != '\0' && *group != '&' && count < enough) {
        const size_t len = strcspn(group, "|&");
        const size_t kept = len < CHOICE_MAX ? len : CHOICE_MAX;

        (void)memcpy(choice + 1, group, kept);
        choice[kept + 1u] = '\0';
        count += strstr(folded, choice) != NULL;
        group += len + (group[len] == '|');
    }
    return count;
}

size_t tl_cue_count(const char *folded, const char *group)
{
    return count_up_to(folded, group, SIZE_MAX);
}

bool tl_cue_found(const char *folded, const char *cue)
{
    while (*cue != '\0') {
        const bool forbidden = *cue == '!';

        if ((count_up_to(folded, cue + forbidden, 1) > 0) == forbidden)
            return false;
        cue += strcspn(cue, "&");
        cue += *cue == '&';
    }
    return true;
}

bool tl_cues_found(const char *folded, const char *const *cues)
{
    while (*cues != NULL && !tl_cue_found(folded, *cues))
        cues++;
    return *cues != NULL;
}
