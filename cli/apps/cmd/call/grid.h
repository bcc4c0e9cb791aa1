/* grid.h -- a table for people, which fits where they read it.
 *
 * Columns are as wide as what stands in them.  On a terminal that is narrower, headings and texts
 * go on below themselves; then ids of cases are shortened; then columns that say the same in
 * every row are named once instead; what still has no room is left out from the right, and said.
 * Columns with a rank go after all others.  Amounts of one rank, and those of a table with one row,
 * are never left out: they move to a line below the row.  The width is COLUMNS, or the terminal's;
 * into files and pipes nothing is broken or left out. */
#ifndef TL_GRID_H
#define TL_GRID_H

#include <stddef.h>

#define TL_GRID_COLUMNS_MAX 32u

struct tl_grid {
    size_t columns;
    bool narrow; /* long words may be broken */
    bool roomy;  /* texts with a rank keep a width that reads well */
    bool brief;  /* ids are shortened */
    struct {
        const char *title;
        size_t rank; /* 1 stays longest; 0: none */
        bool cases;  /* it names cases; said before any cell is measured */
        bool unit;   /* of amounts, which mislead without it where it differs */
        bool money;
        bool sparse; /* it is not shown, or missed, if all its cells are empty */
        bool below;  /* out of the row's first line, and on a line below it */
        bool right;
        bool spaces; /* a cell has several words: it can go on below itself */
        bool out;    /* there is no room for it */
        size_t cells;
        size_t cell;  /* widest one */
        size_t word;  /* and its longest word that is no hash */
        size_t brief; /* widest one with ids shortened */
        size_t width;
        char same[24]; /* what all cells say; empty: they differ, or it is long */
    } column[TL_GRID_COLUMNS_MAX];
};

void tl_grid_column(struct tl_grid *grid, const char *title, bool right);
/* tl_grid_measure sees every cell before anything is printed. */
void tl_grid_measure(struct tl_grid *grid, size_t column, const char *text);
void tl_grid_heading(struct tl_grid *grid);
/* tl_grid_row prints one; `text` has a cell for each column. */
void tl_grid_row(const struct tl_grid *grid, const char *const text[]);
/* tl_grid_pair prints a name, and beside it a text that may go on below itself.  One word that has
 * no room there, such as a hash, stands whole on a line of its own. */
void tl_grid_pair(const char *name, size_t width, const char *text);
/* tl_grid_lines prints lines; each may go on below itself, under the text after its "- ". */
void tl_grid_lines(const char *text);
/* tl_grid_flow prints a paragraph, whose own line ends are for files and pipes. */
void tl_grid_flow(const char *text);
/* Characters, not bytes: continuation bytes of UTF-8 take no room. */
size_t tl_grid_width(const char *text);

#endif
