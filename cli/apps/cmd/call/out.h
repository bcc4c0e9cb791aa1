/* out.h -- standard output, in the format that the user chose (tl/result.h). */
#ifndef TL_OUT_H
#define TL_OUT_H

#include "grid.h"

#include "result/emit.h"

enum tl_out_format { TL_OUT_TABLE, TL_OUT_CSV, TL_OUT_JSON };

struct tl_out {
    enum tl_out_format format;
    bool verbatim; /* CSV that a program reads again: no text is marked as such */
};

/* tl_out_sink makes the writer for that format; free it with tl_sink_free. */
struct tl_sink *tl_out_sink(const struct tl_out *out);

/* For a command's own small result of one section: an array of rows, or one record.  They free
 * it.  If standard output fails, main reports it. */
void tl_out_rows(const struct tl_out *out, const struct tl_column *columns,
                 struct tl_json *take_rows);
void tl_out_one(const struct tl_out *out, const struct tl_column *columns,
                struct tl_json *take_object);

#endif
