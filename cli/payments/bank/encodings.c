/* Remembers in which encoding the files of each layout come, and reads later ones that way. */
#include "private.h"

#include "intake/encoding.h"

#define KEY_TEXT 32u

static const char *key_of(char out[KEY_TEXT], const struct tl_bank_file *file)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "encoding %016" PRIx64, file->layout);
    return out;
}

void tl_bank_encoding_keep(struct tl_db *db, const struct tl_bank_file *file, const char *encoding)
{
    if (encoding != NULL)
        tl_db_put(db, TL_BANK_LAYOUT_PUT, TL_VALUES(key_of((char[KEY_TEXT]){0}, file), encoding));
}

/* A file's layout shows only once it is decoded.  So each remembered encoding is tried, and it
 * counts only if the file then has the layout for which it was remembered.  X12 is never
 * refused for lack of a name (intake/text.h), so it is read again if one is remembered for it. */
enum tl_status tl_bank_encoded_read(struct tl_db *db, struct tl_bank_file *file,
                                    struct tl_bank_file_request request, struct tl_why *why)
{
    const enum tl_status status = tl_bank_file_read(file, &request, why);
    const bool asked = status != TL_OK && tl_encoding_is_asked(why);

    if (db == NULL || tl_encoding_given(request.encoding) != NULL ||
        request.usual_encoding != NULL || (!asked && file->format != TL_BANK_X12))
        return status;
    TL_FEW_ROWS (row, db, "SELECT name, words FROM bank_layout WHERE name LIKE ?",
                 TL_VALUES(asked ? "encoding %" : key_of((char[KEY_TEXT]){0}, file))) {
        struct tl_why cause = {0};
        enum tl_status tried;

        request.usual_encoding = tl_cell_chars(tl_row_cell(row, "words"));
        tl_bank_file_free(file);
        tried = tl_bank_file_read(file, &request, &cause);
        if (strcmp(key_of((char[KEY_TEXT]){0}, file), tl_cell_chars(tl_row_cell(row, "name"))) ==
            0) {
            *why = cause;
            return tried;
        }
    }
    if (asked)
        tl_bank_file_free(file);
    return status;
}
