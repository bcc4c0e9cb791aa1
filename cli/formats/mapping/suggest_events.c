/* A list that tells what happened to each debt, row by row, and not each debt once. */
#include "suggest.h"

#include "base/mem.h"

struct event_collector {
    struct tl_suggest *suggest;
    size_t column;
    bool header;
};

static bool has_word(const struct tl_suggest *s, struct tl_bytes word)
{
    for (size_t i = 0; i < s->events; i++)
        if (tl_bytes_eq(tl_bytes_str(s->event[i]), word))
            return true;
    return false;
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct event_collector *g = context;
    struct tl_suggest *s = g->suggest;

    if (g->header || g->column >= row->count) {
        g->header = false;
        return TL_OK;
    }
    if (row->field[g->column].len == 0 || has_word(s, row->field[g->column]))
        return TL_OK;
    if (s->events == TL_SUGGEST_EVENTS_MAX)
        return TL_ERR_EARLY;
    s->event[s->events++] =
        tl_mem_copy((const char *)row->field[g->column].ptr, row->field[g->column].len);
    return TL_OK;
}

/* Few words, again and again, in a column that is called so. */
static bool tells_events(const struct tl_list_column *column)
{
    const struct tl_column_values *v = &column->values;

    return column->named && v->kinds >= 2 && v->letters == v->filled && v->day.count == 0 &&
           tl_name_has_word(tl_bytes_str(column->name),
                            "event|activity|action|type|vorgang|aktion|art|buchungsart|"
                            "evenement|operation|evento|actividad|tipo");
}

enum tl_status tl_suggest_events(struct tl_suggest *suggest, const char *path,
                                 const struct tl_table_wants *wants, struct tl_why *why)
{
    int reference = suggest->of[TL_LIST_REFERENCE];
    struct event_collector g = {suggest, 0, !suggest->headless};
    const struct tl_csv_sink sink = {on_row, tl_csv_pass_over, &g};
    enum tl_status status;

    suggest->event_column = -1;
    if (suggest->bank || reference < 0 ||
        suggest->column[reference].values.kinds == suggest->column[reference].values.looked)
        return TL_OK;
    while (g.column < suggest->columns && !tells_events(&suggest->column[g.column]))
        g.column++;
    if (g.column == suggest->columns)
        return TL_OK;
    status = tl_table_read(path, wants, &sink, NULL, why);
    if (status == TL_OK)
        suggest->event_column = (int)g.column;
    return status == TL_ERR_EARLY ? TL_OK : status; /* so many are no events */
}
