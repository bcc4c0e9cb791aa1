/* The number to call in a cell such as "Phone: (518) 555-0107 Mobile: ... Fax: ...". */
#include "reader.h"

#include "base/ascii.h"
#include "base/words.h"

#include <string.h>

#define DIGITS_MIN 6u
#define BLANKS     " \t\r\n"

static const char faxes[] = "fax|facsimile|telefax|fx|f|pager";
static const char others[] = "phone|telephone|telefon|tel|ph|mobile|mobil|cell|work|home|office|"
                             "main|alt|other|business";

/* A number with what it is called. */
struct piece {
    struct tl_bytes text;
    bool labeled;
    bool fax;
};

static size_t letters_at(const char *text)
{
    size_t len = 0;

    while ((text[len] | 0x20) >= 'a' && (text[len] | 0x20) <= 'z')
        len++;
    return len;
}

static bool is_label(struct tl_bytes word, const char *after)
{
    return tl_name_has_word(word, faxes) || tl_name_has_word(word, others) ||
           (after[strspn(after, ". ")] == ':' && !tl_name_has_word(word, "x|ext|extension"));
}

/* Reads to the end of the next number.  A label that closes it, as in "(fax)", is its own. */
static const char *piece_read(const char *at, struct piece *piece)
{
    const char *from = at;
    bool has_digit = false;

    while (*at != '\0') {
        const struct tl_bytes word = tl_bytes(at, letters_at(at));
        const char *after = at + word.len;

        if (word.len == 0 || !is_label(word, after)) {
            has_digit = has_digit || tl_is_digit((uint8_t)*at);
            at += word.len > 0 ? word.len : 1u;
            continue;
        }
        piece->text = tl_bytes(from, (size_t)(at - from));
        if (has_digit && strchr(")],;", after[strspn(after, ". ")]) == NULL)
            return at;
        piece->fax = piece->fax || tl_name_has_word(word, faxes);
        if (has_digit)
            return after;
        piece->labeled = true;
        from = at = after;
    }
    piece->text = tl_bytes(from, (size_t)(at - from));
    return at;
}

struct tl_bytes tl_phone_in(const char *cell)
{
    struct tl_bytes found = TL_BYTES_NONE;
    bool mixed = false;

    for (const char *at = cell; *at != '\0';) {
        struct piece piece = {.fax = false};

        at = piece_read(at, &piece);
        mixed = mixed || piece.labeled || piece.fax;
        if (found.len == 0 && !piece.fax && tl_digit_count(piece.text) >= DIGITS_MIN)
            found = tl_trimmed(piece.text, BLANKS ".:#,;/|)]-", BLANKS ",;/|([-");
    }
    return mixed ? found : tl_bytes_str(cell);
}

bool tl_phones_fill(const struct tl_cells *cells, size_t column)
{
    size_t filled = 0;
    size_t phones = 0;

    for (size_t i = 0; i < cells->count; i++) {
        const char *cell = tl_cell(&cells->rows[i], column);
        const struct tl_bytes phone = tl_phone_in(cell);

        filled += phone.len > 0;
        phones += tl_digit_count(phone) > DIGITS_MIN && tl_is_one_of(phone.ptr[0], "+(0123456789");
    }
    return phones * 2u > filled;
}
