/* Reads a case's id, or makes it of the source's number as the mapping says. */
#include "case_name.h"

#include "map.h"

#include "tl/basics.h"

enum tl_status tl_case_named(struct tl_id *id, const char *word, struct tl_why *why)
{
    return strlen(word) == 2u * TL_ID_BYTES && tl_unhex(id->b, TL_ID_BYTES, word)
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, "map",
                              "\"%s\" is not a case id of 32 hex digits; an account number needs "
                              "its mapping",
                              word);
}

enum tl_status tl_case_cell(struct tl_id *id, const struct tl_csv_row *row, size_t cell,
                            const struct tl_map *map, struct tl_why *why)
{
    struct tl_bytes text = row->field[cell];
    char hex[TL_ID_TEXT_BYTES] = "";

    if (map != NULL) {
        tl_map_case_id(id, map, text);
        return TL_OK;
    }
    if (text.len < sizeof hex)
        TL_FORMAT(hex, "%.*s", (int)text.len, (const char *)text.ptr);
    return tl_unhex(id->b, TL_ID_BYTES, hex)
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, "map",
                              "line %zu names no case id of 32 hex digits; account numbers need "
                              "their mapping",
                              row->line);
}
