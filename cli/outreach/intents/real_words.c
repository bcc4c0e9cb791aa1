/* Searches the sorted list of real words as it is embedded. */
#include "real_words.h"

bool tl_is_real_word(struct tl_bytes word)
{
    /* The first line has the credit. */
    const char *list = strchr(tl_real_word_files[0].text, '\n') + 1;
    size_t low = 0;
    size_t high = strlen(list);

    while (low < high) {
        size_t at = low + (high - low) / 2u;
        size_t len;
        int order;

        while (at > low && list[at - 1u] > ' ')
            at--;
        len = strcspn(list + at, " \n");
        order = memcmp(word.ptr, list + at, word.len < len ? word.len : len);
        if (order == 0 && word.len == len)
            return true;
        if (order < 0 || (order == 0 && word.len < len))
            high = at;
        else
            low = at + len + 1u;
    }
    return false;
}
