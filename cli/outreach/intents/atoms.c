/* Runs the passes that turn words into values. */
#include "private.h"

#include "base/mem.h"

static const char *const kind_words[] = {
    [TL_ATOM_AMOUNT] = "<amount>", [TL_ATOM_SHARE] = "<share>",   [TL_ATOM_DAY] = "<day>",
    [TL_ATOM_WINDOW] = "<window>", [TL_ATOM_PERIOD] = "<period>", [TL_ATOM_SPAN] = "<span>",
    [TL_ATOM_COUNT] = "<count>"};

static void run(struct tl_atoms *atoms, tl_atom_pass *pass, int32_t today)
{
    struct tl_atoms out = {tl_mem_new(atoms->count + 1u, sizeof *out.item), 0};

    for (size_t at = 0; at < atoms->count;) {
        struct tl_atom_cursor c = {atoms, at, today};
        struct tl_atom *atom = &out.item[out.count++];
        const uint8_t *start = atoms->item[at].text.ptr;

        if (!pass(&c, atom)) {
            *atom = atoms->item[at++];
            continue;
        }
        at = c.at;
        atom->text = tl_bytes(start, (size_t)(atoms->item[at - 1u].text.ptr - start) +
                                         atoms->item[at - 1u].text.len);
        if (kind_words[atom->kind] != NULL)
            TL_COPY(atom->word, kind_words[atom->kind]);
    }
    tl_mem_free(atoms->item);
    *atoms = out;
}

/* What no pass has used is a word or a code again. */
static void tidy(struct tl_atom *atom)
{
    static const char *const words[] = {"nth", "first", "second", "third"};
    const char *word = "<code>";

    if (strcmp(atom->word, TL_ATOM_ORDINAL) == 0) {
        word = words[atom->count <= 3 ? atom->count : 0];
        atom->kind = TL_ATOM_WORD;
    } else if (strcmp(atom->word, TL_ATOM_FIGURES) != 0) {
        return;
    }
    *atom = (struct tl_atom){.kind = atom->kind, .text = atom->text};
    TL_COPY(atom->word, word);
}

struct tl_atoms tl_atoms_read(struct tl_bytes text, int32_t today)
{
    struct tl_atoms atoms = tl_atoms_scan(text);

    run(&atoms, tl_numeral_read, today);
    run(&atoms, tl_day_read, today);
    run(&atoms, tl_period_read, today);
    for (size_t i = 0; i < atoms.count; i++)
        tidy(&atoms.item[i]);
    return atoms;
}
