/* Makes a table as wide as people can read it. */
#include "grid.h"

#include "base/draft.h"
#include "base/mem.h"
#include "private.h"
#include "say.h"

#include "tl/check.h"
#include "workspace/find_case.h"

#include <unistd.h>

#define GAP        2u
#define TEXT_LEAST 16u /* a text gets no narrower */
#define TEXT_GOOD  28u /* nor one that matters, for the sake of a column that does not */
#define NAME_MOST  40u /* a longer number of a case goes on below itself */
#define ID_DIGITS  32u
#define ID_BYTES   (TL_SHORT_ID_DIGITS + sizeof TL_SHORT_ID_MARK)
#define TALK_LEAST 40u
#define WORD_MOST  28u /* a longer word may be broken */

static bool is_hidden(const struct tl_grid *grid, size_t c)
{
    return grid->column[c].sparse && grid->column[c].cell == 0;
}

/* It gives SIZE_MAX for a file or a pipe. */
static size_t screen(void)
{
    return tl_screen_width(STDOUT_FILENO);
}

static bool is_begin(char byte)
{
    return ((unsigned char)byte & 0xc0u) != 0x80u;
}

size_t tl_grid_width(const char *text)
{
    size_t width = 0;

    for (; *text != '\0'; text++)
        width += is_begin(*text) ? 1u : 0u;
    return width;
}

static size_t larger(size_t a, size_t b)
{
    return a > b ? a : b;
}

/* The longest word of up to `most` characters. */
static size_t word_width(const char *text, size_t most)
{
    size_t longest = 0;
    size_t width = 0;

    for (;; text++) {
        if (*text != ' ' && *text != '\0') {
            width += is_begin(*text) ? 1u : 0u;
            continue;
        }
        if (width <= most)
            longest = larger(longest, width);
        if (*text == '\0')
            return longest;
        width = 0;
    }
}

void tl_grid_column(struct tl_grid *grid, const char *title, bool right)
{
    TL_CHECK(grid->columns < TL_GRID_COLUMNS_MAX);
    grid->column[grid->columns].title = title;
    grid->column[grid->columns++].right = right;
}

/* An id by its first digits; that of no case, all zeros, by none.  Other text is as it is. */
static const char *id_short(char out[ID_BYTES], const char *text)
{
    if (strspn(text, "0123456789abcdef") != ID_DIGITS || text[ID_DIGITS] != '\0')
        return text;
    if (strspn(text, "0") == ID_DIGITS)
        return "";
    TL_FORMAT_INTO(out, ID_BYTES, "%.*s" TL_SHORT_ID_MARK, (int)TL_SHORT_ID_DIGITS, text);
    return out;
}

void tl_grid_measure(struct tl_grid *grid, size_t column, const char *text)
{
    char *same = grid->column[column].same;
    size_t len = strlen(text);
    char id[ID_BYTES];

    if (grid->column[column].cases)
        grid->column[column].brief =
            larger(grid->column[column].brief, tl_grid_width(id_short(id, text)));
    if (grid->column[column].cells++ == 0 && len < sizeof grid->column[column].same)
        (void)memcpy(same, text, len + 1u);
    else if (strcmp(same, text) != 0)
        same[0] = '\0';
    grid->column[column].cell = larger(grid->column[column].cell, tl_grid_width(text));
    if (grid->column[column].right || strchr(text, ' ') == NULL)
        return;
    grid->column[column].spaces = true;
    grid->column[column].word = larger(grid->column[column].word, word_width(text, WORD_MOST));
}

/* ---- how wide ---- */

static size_t least(const struct tl_grid *grid, size_t c)
{
    size_t cell = grid->column[c].cell;
    size_t text = grid->narrow ? TEXT_LEAST : larger(grid->column[c].word, TEXT_LEAST);

    if (grid->roomy && grid->column[c].rank > 0)
        text = TEXT_GOOD;
    if (grid->brief && grid->column[c].cases && cell > NAME_MOST)
        cell = NAME_MOST;
    return larger(word_width(grid->column[c].title, SIZE_MAX),
                  grid->column[c].spaces && cell > text ? text : cell);
}

/* The widest column that can be narrower, or the number of columns; `headings`: of those whose
 * cells need less. */
static size_t widest(const struct tl_grid *grid, bool headings)
{
    size_t found = grid->columns;

    for (size_t c = 0; c < grid->columns; c++) {
        size_t width = grid->column[c].width;

        if (!grid->column[c].out && width > least(grid, c) &&
            (!headings || width > grid->column[c].cell) &&
            (found == grid->columns || width > grid->column[found].width))
            found = c;
    }
    return found;
}

static bool fits(struct tl_grid *grid, size_t room)
{
    size_t wide = 0;

    for (size_t c = 0; c < grid->columns; c++) {
        grid->column[c].width = larger(grid->column[c].cell, tl_grid_width(grid->column[c].title));
        if (!grid->column[c].out)
            wide += grid->column[c].width + (wide > 0 ? GAP : 0);
    }
    for (; wide > room; wide--) {
        size_t c = widest(grid, true);

        if (c == grid->columns)
            c = widest(grid, false);
        if (c == grid->columns)
            return false;
        grid->column[c].width--;
    }
    return true;
}

/* How many bytes of a text go on one line. */
static size_t line_len(const char *text, size_t width)
{
    size_t space = 0;
    size_t at = 0;

    for (size_t have = 0; text[at] != '\0'; at++) {
        if (is_begin(text[at]) && have++ == width)
            return text[at] == ' ' || space == 0 ? at : space;
        if (text[at] == ' ')
            space = at;
    }
    return at;
}

/* Talk about the columns that are out; those that say the same in every row lose nothing by it. */
static void say_out(const struct tl_grid *grid, size_t room, bool same)
{
    struct tl_draft text = {0};

    for (size_t c = 0; c < grid->columns; c++) {
        const char *value = grid->column[c].same;
        const char *start = same ? "in every row:" : "not shown here (see --csv or --json):";

        if (grid->column[c].out && !grid->column[c].below && grid->column[c].cell > 0 &&
            (value[0] != '\0') == same)
            tl_draft_print(&text, "%s %s%s%s", text.len > 0 ? "," : start, grid->column[c].title,
                           same ? " " : "", value);
    }
    for (const char *rest = text.text; tl_is_filled(rest); rest += strspn(rest, " ")) {
        size_t line = line_len(rest, larger(room, TALK_LEAST));

        tl_note("%.*s", (int)line, rest);
        rest += line;
    }
    tl_mem_free(text.text);
}

/* In which order columns go when there is no room: those that are empty, those of nothing but
 * zeros, those that say the same in every row, the rest. */
enum worth { WORTH_NONE, WORTH_ZERO, WORTH_SAME, WORTH_MOST };

static enum worth worth_of(const struct tl_grid *grid, size_t c)
{
    const char *same = grid->column[c].same;

    if (grid->column[c].cell == 0)
        return WORTH_NONE;
    if (same[0] == '\0')
        return WORTH_MOST;
    return same[strspn(same, "0.")] == '\0' ? WORTH_ZERO : WORTH_SAME;
}

static void shorten_ids(struct tl_grid *grid)
{
    grid->brief = true;
    for (size_t c = 0; c < grid->columns; c++)
        if (grid->column[c].cases)
            grid->column[c].cell = grid->column[c].brief;
}

/* The column that is missed least: one without a rank, or empty; then by worth, by rank, and from
 * the right. */
static size_t next_out(const struct tl_grid *grid)
{
    size_t found = 0;
    size_t lowest = SIZE_MAX;

    for (size_t c = 0; c < grid->columns; c++) {
        size_t rank = grid->column[c].cell > 0 ? grid->column[c].rank : 0;
        size_t tier = (size_t)worth_of(grid, c) + (rank > 0 ? WORTH_MOST : 0u) + 1u;
        size_t weight = tier * (TL_GRID_COLUMNS_MAX + 1u) - rank;

        if (!grid->column[c].out && weight <= lowest) {
            lowest = weight;
            found = c;
        }
    }
    return found;
}

/* Texts give way before a column does that matters as much as they. */
static bool fits_with(struct tl_grid *grid, size_t c, size_t room)
{
    grid->roomy = grid->column[c].rank == 0 || grid->column[c].cell == 0;
    if (worth_of(grid, c) == WORTH_MOST && !fits(grid, room))
        grid->narrow = true;
    return fits(grid, room);
}

/* Whether two columns are amounts that mislead unless both are shown. */
static bool belong_together(const struct tl_grid *grid, size_t a, size_t b)
{
    return grid->column[a].money && grid->column[b].money && grid->column[a].cell > 0 &&
           grid->column[b].cell > 0 &&
           (grid->column[a].cells == 1 ||
            (grid->column[a].rank > 0 && grid->column[a].rank == grid->column[b].rank));
}

/* If a column cannot go alone, its group moves below, and the others get their room back. */
static bool move_below(struct tl_grid *grid, size_t c)
{
    size_t group = 0;

    /* The other amounts add up without a zero. */
    if (grid->column[c].rank == 0 && worth_of(grid, c) == WORTH_ZERO)
        return false;
    for (size_t k = 0; k < grid->columns; k++)
        group += belong_together(grid, c, k) ? 1u : 0u;
    if (group < (grid->column[c].cells == 1 ? 1u : 2u))
        return false;
    for (size_t k = 0; k < grid->columns; k++) {
        grid->column[k].below = grid->column[k].below || belong_together(grid, c, k);
        grid->column[k].out = grid->column[k].below || is_hidden(grid, k);
    }
    grid->narrow = false;
    return true;
}

static size_t shown(const struct tl_grid *grid)
{
    size_t count = 0;

    for (size_t c = 0; c < grid->columns; c++)
        count += grid->column[c].out ? 0u : 1u;
    return count;
}

/* One column stays whatever the room. */
static void make_room(struct tl_grid *grid, size_t room)
{
    for (size_t c = 0; c < grid->columns; c++) {
        if (grid->column[c].unit && worth_of(grid, c) == WORTH_MOST)
            grid->column[c].rank = 1;
        grid->column[c].out = is_hidden(grid, c);
    }
    grid->roomy = true;
    if (!fits(grid, room))
        shorten_ids(grid);
    while (shown(grid) > 0) {
        size_t c = next_out(grid);

        if (fits_with(grid, c, room) || shown(grid) == 1)
            break;
        if (!move_below(grid, c))
            grid->column[c].out = true;
    }
    say_out(grid, room, true);
    say_out(grid, room, false);
}

/* ---- printing ---- */

/* One line of a cell; gives what is left of it. */
static const char *print_cell(const char *text, size_t width, bool right, bool last)
{
    size_t len = line_len(text, width);
    size_t have = 0;
    int pad;

    for (size_t i = 0; i < len; i++)
        have += is_begin(text[i]) ? 1u : 0u;
    pad = (int)(width - have);
    (void)printf("%*s%.*s%*s", right ? pad : 0, "", (int)len, text,
                 last ? 0 : (right ? 0 : pad) + (int)GAP, "");
    text += len;
    return text + strspn(text, " ");
}

/* The last column that has something to say on this line. */
static size_t last_of(const struct tl_grid *grid, const char *const rest[], bool first)
{
    size_t last = 0;

    for (size_t c = 0; c < grid->columns; c++)
        if (!grid->column[c].out && (first || rest[c][0] != '\0'))
            last = c;
    return last;
}

static void print_below(const struct tl_grid *grid, const char *const text[])
{
    const size_t room = screen();
    size_t used = 0;

    for (size_t c = 0; c < grid->columns; c++) {
        const size_t width = grid->column[c].width;

        if (!grid->column[c].below)
            continue;
        if (used > 0 && used + GAP + width > room) {
            (void)putchar('\n');
            used = 0;
        }
        (void)printf("%*s%s", (int)(GAP + width - tl_grid_width(text[c])), "", text[c]);
        used += GAP + width;
    }
    if (used > 0)
        (void)putchar('\n');
}

void tl_grid_row(const struct tl_grid *grid, const char *const text[])
{
    const char *rest[TL_GRID_COLUMNS_MAX];
    char id[TL_GRID_COLUMNS_MAX][ID_BYTES];
    bool more = shown(grid) > 0;

    for (size_t c = 0; c < grid->columns; c++)
        rest[c] = grid->brief && grid->column[c].cases ? id_short(id[c], text[c]) : text[c];
    for (bool first = true; more; first = false) {
        size_t last = last_of(grid, rest, first);

        more = false;
        for (size_t c = 0; c <= last; c++) {
            if (grid->column[c].out)
                continue;
            rest[c] = print_cell(rest[c], grid->column[c].width, grid->column[c].right, c == last);
            more = more || rest[c][0] != '\0';
        }
        (void)putchar('\n');
    }
    print_below(grid, text);
}

void tl_grid_heading(struct tl_grid *grid)
{
    const char *title[TL_GRID_COLUMNS_MAX];

    make_room(grid, screen());
    for (size_t c = 0; c < grid->columns; c++)
        title[c] = grid->column[c].title;
    tl_grid_row(grid, title);
}

#define INDENT 4u

void tl_grid_pair(const char *name, size_t width, const char *text)
{
    size_t room = screen();
    size_t wide = tl_grid_width(text);
    struct tl_grid grid = {.columns = 2};
    const char *const cells[2] = {name, text};

    if (strchr(text, ' ') == NULL && room < width + GAP + wide) {
        (void)printf("%s\n%*s%s\n", name, wide + INDENT > room ? 0 : (int)INDENT, "", text);
        return;
    }
    grid.column[0].width = width;
    grid.column[1].width = wide;
    if (room > width + GAP + TEXT_LEAST && wide > room - width - GAP)
        grid.column[1].width = room - width - GAP;
    tl_grid_row(&grid, cells);
}

/* Without the blanks before what goes on. */
static size_t part_len(const char *text, size_t width)
{
    size_t len = line_len(text, width);

    while (text[len] != '\0' && len > 0 && text[len - 1u] == ' ')
        len--;
    return len;
}

static void print_line(const char *line, size_t room, size_t hang)
{
    size_t len = part_len(line, room);

    (void)printf("%.*s\n", (int)len, line);
    for (line += len; *(line += strspn(line, " ")) != '\0'; line += len) {
        len = part_len(line, room - hang);
        (void)printf("%*s%.*s\n", (int)hang, "", (int)len, line);
    }
}

void tl_grid_lines(const char *text)
{
    size_t room = larger(screen(), TALK_LEAST);

    while (*text != '\0') {
        size_t len = strcspn(text, "\n");
        char *line = tl_mem_copy(text, len);

        print_line(line, room, strspn(line, " ") + 2u);
        tl_mem_free(line);
        text += len + (text[len] == '\n' ? 1u : 0u);
    }
}

void tl_grid_flow(const char *text)
{
    size_t room = screen();
    char *line = tl_mem_copy(text, strlen(text));

    for (char *at = line; room != SIZE_MAX && (at = strchr(at, '\n')) != NULL;)
        *at = ' ';
    print_line(line, larger(room, TALK_LEAST), 0);
    tl_mem_free(line);
}
