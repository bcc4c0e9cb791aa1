/* Chooses the writer for standard output. */
#include "out.h"

#include "private.h"
#include "say.h"

static struct tl_sink *writer(const struct tl_out *out, const char *temp_dir)
{
    if (out->format == TL_OUT_TABLE)
        return tl_sink_table(temp_dir);
    return out->format == TL_OUT_CSV ? tl_sink_csv(stdout, out->verbatim) : tl_sink_json(stdout);
}

struct tl_sink *tl_out_sink(const struct tl_out *out)
{
    return writer(out, tl_temp_dir());
}

static void print(const struct tl_out *out, const struct tl_section *section,
                  const struct tl_json *value)
{
    const struct tl_shape shape = {.section = {*section}};
    struct tl_json *const take[] = {tl_json_keep(value)};
    struct tl_sink *sink = writer(out, NULL);

    /* Only the stream can fail, and it keeps its error until main asks. */
    if (tl_emit(sink, &shape, take, NULL) != TL_OK)
        (void)fflush(stdout);
    tl_sink_free(sink);
}

void tl_out_rows(const struct tl_out *out, const struct tl_column *columns,
                 struct tl_json *take_rows)
{
    print(out, &(struct tl_section){.list = true, .columns = columns}, take_rows);
    tl_json_free(take_rows);
}

void tl_out_one(const struct tl_out *out, const struct tl_column *columns,
                struct tl_json *take_object)
{
    print(out, &(struct tl_section){.columns = columns}, take_object);
    tl_json_free(take_object);
}
