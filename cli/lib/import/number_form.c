/* Compares the member's own numbers with each other. */
#include "number_form.h"

#include "names/own_names.h"
#include "workspace/inside.h"

#include <string.h>

#define DIGITS_LEAST 6u /* where there are no letters: a year has four, a short date too */

struct form {
    char *text;
    bool differ;
};

static bool compare(void *host, const struct tl_db_row *row)
{
    struct form *form = host;
    struct tl_bytes number = row->cell[0].bytes;
    char own[TL_NUMBER_FORM];

    if (number.len >= sizeof own) {
        form->differ = true;
        return false;
    }
    for (size_t i = 0; i < number.len; i++)
        own[i] = number.ptr[i] >= '0' && number.ptr[i] <= '9' ? '#' : (char)number.ptr[i];
    own[number.len] = '\0';
    if (form->text[0] == '\0')
        (void)memcpy(form->text, own, sizeof own);
    form->differ = strcmp(form->text, own) != 0;
    return !form->differ;
}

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

static void look(char out[TL_NUMBER_FORM], const struct tl_hash *ledger)
{
    struct form form = {.text = out};
    struct tl_why why = {0};
    struct tl_db *names;
    enum tl_status status = tl_own_file_open(&names, ledger, false, &why);

    if (status != TL_OK || names == NULL)
        return;
    tl_db_each(names, "SELECT number FROM name", NULL, 0, &(struct tl_db_visitor){compare, &form});
    if (tl_db_status(names, &why) != TL_OK || form.differ || !is_telling(out))
        out[0] = '\0';
    tl_db_close(names);
}

void tl_number_form(char out[TL_NUMBER_FORM], struct tl_workspace *ws)
{
    const struct tl_genesis_file *genesis;
    struct tl_why why = {0};

    out[0] = '\0';
    if (tl_workspace_genesis(ws, &genesis, &why) == TL_OK)
        look(out, &genesis->chain_id);
}
