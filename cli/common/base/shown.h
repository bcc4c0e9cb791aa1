/* shown.h -- text that others wrote, where people read it.
 *
 * A control character acts on a terminal, and one that turns the direction of text makes
 * a line read as what it is not.  Where text is shown, such characters are written out,
 * as \u202e; JSON escapes by its own rules, and CSV is for programs.  Pure but for memory. */
#ifndef TL_SHOWN_H
#define TL_SHOWN_H

#include "tl/bytes.h"

#include <stdint.h>

/* tl_unseen gives the character that begins here when it must be written out, and how many
 * bytes it has: controls (C0, DEL, C1), marks and overrides of direction, separators of
 * lines and paragraphs.  0: another character. */
uint32_t tl_unseen(const char *at, size_t *wide);
/* tl_shown copies text into new memory with such characters written out, and with line
 * ends kept when it is `lines`; free it with tl_mem_free. */
char *tl_shown(const char *text, bool lines);

/* tl_is_formula: a spreadsheet would calculate it, and it is no number. */
bool tl_is_formula(struct tl_bytes text);

#endif
