/* emit.h -- the operation's side of a sink (tl/result.h). */
#ifndef TL_RESULT_EMIT_H
#define TL_RESULT_EMIT_H

#include "tl/result.h"

/* Begin only when nothing is left to check: a writer may print at once. */
TL_MUST_USE enum tl_status tl_emit_begin(struct tl_sink *sink, const struct tl_shape *shape,
                                         struct tl_why *why);
/* tl_emit_row sends a row and frees it. */
TL_MUST_USE enum tl_status tl_emit_row(struct tl_sink *sink, size_t section, struct tl_json *take,
                                       struct tl_why *why);
TL_MUST_USE enum tl_status tl_emit_end(struct tl_sink *sink, struct tl_why *why);

/* tl_emit sends a whole result and frees it: `take[i]` is section i's record or array, or NULL. */
TL_MUST_USE enum tl_status tl_emit(struct tl_sink *sink, const struct tl_shape *shape,
                                   struct tl_json *const take[], struct tl_why *why);

size_t tl_shape_sections(const struct tl_shape *shape);
/* Whether a format (TL_IN_...) shows it. */
bool tl_section_in(const struct tl_section *section, unsigned format);
bool tl_column_in(const struct tl_column *column, unsigned format);
/* Counts, amounts, rates and record numbers: right-aligned, and never taken for a formula. */
bool tl_column_is_figure(const struct tl_column *column);
/* tl_cell_raw is tl_cell_words for programs: numbers as they are. */
const char *tl_cell_raw(char room[TL_CELL_WORDS], const struct tl_json *value);
/* tl_cell_decimal is tl_cell_raw for a spreadsheet: amounts as 1500.00, currencies as codes. */
const char *tl_cell_decimal(char room[TL_CELL_WORDS], const struct tl_column *column,
                            const struct tl_json *row);
/* tl_sink_csv_decimal writes such cells, and headings without "_minor". */
struct tl_sink *tl_sink_csv_decimal(FILE *to);
/* tl_emit_flush is a writer's `end`: TL_ERR_IO names the stream's file and the cause. */
TL_MUST_USE enum tl_status tl_emit_flush(FILE *to, struct tl_why *why);
/* tl_emit if `status` is TL_OK.  Otherwise it frees the sections, and returns that status. */
TL_MUST_USE enum tl_status tl_emit_if_ok(enum tl_status status, struct tl_sink *sink,
                                         const struct tl_shape *shape, struct tl_json *const take[],
                                         struct tl_why *why);
/* The same for a caller that wants the value: *out gets it, or NULL. */
TL_MUST_USE enum tl_status tl_give_if_ok(enum tl_status status, struct tl_json *take,
                                         struct tl_json **out);

#endif
