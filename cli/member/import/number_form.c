/* Compares the member's own numbers with each other. */
#include "private.h"

#include "records/labels.h"
#include "workspace/inside.h"

#define DIGITS_LEAST 6u /* where there are no letters: a year has four, a short date too */

static bool is_telling(const char *text)
{
    size_t digits = 0;
    bool letters = false;

    for (; *text != '\0'; text++) {
        digits += *text == '#' ? 1u : 0u;
        letters = letters || (*text >= 'A' && *text <= 'Z') || (*text >= 'a' && *text <= 'z');
    }
    return digits >= DIGITS_LEAST || (letters && digits > 0);
}

void tl_number_form(char out[TL_NUMBER_FORM], struct tl_workspace *ws)
{
    char *text = out;
    bool differ = false;
    struct tl_records *records;
    struct tl_why why = {0};

    out[0] = '\0';
    if (tl_workspace_records(ws, &records, &why) != TL_OK)
        return;
    TL_LABELS_AFTER (label, records, 0) {
        struct tl_bytes number = label->number;
        char own[TL_NUMBER_FORM];

        if (label->erased)
            continue;
        if (number.len >= sizeof own) {
            differ = true;
            break;
        }
        for (size_t i = 0; i < number.len; i++)
            own[i] = number.ptr[i] >= '0' && number.ptr[i] <= '9' ? '#' : (char)number.ptr[i];
        own[number.len] = '\0';
        if (text[0] == '\0')
            (void)memcpy(text, own, sizeof own);
        differ = strcmp(text, own) != 0;
        if (differ)
            break;
    }
    if (tl_db_status(records->db, &why) != TL_OK || differ || !is_telling(out))
        out[0] = '\0';
}
