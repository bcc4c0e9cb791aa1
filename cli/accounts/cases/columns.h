/* columns.h -- the JSON keys that several results share, because show/show.h makes their rows. */
#ifndef TL_CASES_COLUMNS_H
#define TL_CASES_COLUMNS_H

#include "tl/result.h"

#define TL_JSON_COLUMN(KEY, KIND) TL_COLUMN(KEY, KEY, KIND, .in = TL_IN_JSON)

/* Of tl_show_leaf.  A list names its visible columns first: the first column of a key counts. */
#define TL_LEAF_COLUMNS                                                                            \
    TL_JSON_COLUMN("kind", WORD), TL_JSON_COLUMN("case", CASE), TL_JSON_COLUMN("ref", TEXT),       \
        TL_JSON_COLUMN("at", TIME), TL_JSON_COLUMN("envelope", TEXT),                              \
        TL_JSON_COLUMN("rule", TEXT), TL_JSON_COLUMN("citation", TEXT),                            \
        TL_JSON_COLUMN("inputs", TREE), TL_JSON_COLUMN("body", TREE)

/* "what" for programs, and the same line with amounts in their currency for people (tl_show_words).
 */
#define TL_WHAT_COLUMNS(RANK)                                                                      \
    TL_COLUMN("what", "what", TEXT, .in = TL_IN_DATA),                                             \
        TL_COLUMN("words", "details", TEXT, .in = TL_IN_TABLE, .rank = (RANK))

#endif
