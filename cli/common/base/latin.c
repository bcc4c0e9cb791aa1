/* The tables that fold Latin letters to ASCII. */
#include "latin.h"

#include "tl/basics.h"

#define FIRST 0xc0u
#define LAST  0x17fu

char tl_latin_letter(uint32_t character)
{
    /* The gaps are the signs for times and division. */
    static const char plain[] = "aaaaaaaceeeeiiiidnooooo\0ouuuuyts"
                                "aaaaaaaceeeeiiiidnooooo\0ouuuuyty"
                                "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkklllllll"
                                "lllnnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs";

    static_assert(sizeof plain == LAST - FIRST + 2u, "one letter for each character");
    return (char)(character >= FIRST && character <= LAST ? plain[character - FIRST] : 0);
}

const char *tl_latin_spelling(uint32_t character)
{
    static const struct {
        uint32_t character;
        char spelling[3];
    } letters[] = {{0xc6, "AE"}, {0xd0, "D"},  {0xd8, "O"},   {0xde, "TH"},
                   {0xdf, "ss"}, {0xe6, "ae"}, {0xf0, "d"},   {0xf8, "o"},
                   {0xfe, "th"}, {0x110, "D"}, {0x111, "d"},  {0x131, "i"},
                   {0x141, "L"}, {0x142, "l"}, {0x152, "OE"}, {0x153, "oe"}};

    for (size_t i = 0; character >= FIRST && i < TL_COUNT(letters); i++)
        if (letters[i].character == character)
            return letters[i].spelling;
    return NULL;
}
