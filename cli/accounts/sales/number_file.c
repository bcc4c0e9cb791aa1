/* Reads the numbers of the debts that a member wants to sell. */
#include "number_file.h"

#include "base/ascii.h"

#include <string.h>

#define BOM "\xef\xbb\xbf"

static void skip(struct tl_bytes *rest, size_t len)
{
    *rest = tl_bytes(rest->ptr + len, rest->len - len);
}

bool tl_number_file_next(struct tl_number_file *file)
{
    struct tl_bytes *rest = &file->rest;

    if (file->line == 0 && rest->len >= strlen(BOM) && memcmp(rest->ptr, BOM, strlen(BOM)) == 0)
        skip(rest, strlen(BOM));
    while (rest->len > 0 && !file->bad) {
        const uint8_t *end = memchr(rest->ptr, '\n', rest->len);
        const size_t len = end != NULL ? (size_t)(end - rest->ptr) : rest->len;
        const struct tl_bytes word = tl_trimmed(tl_bytes(rest->ptr, len), " \t", " \t\r");

        skip(rest, len + (end != NULL));
        file->line++;
        file->bad = word.len > TL_NUMBER_FILE_LINE_MAX || !tl_utf8_ok(word);
        if (!file->bad && word.len > 0) {
            memcpy(file->number, word.ptr, word.len);
            file->number[word.len] = '\0';
            return true;
        }
    }
    return false;
}
