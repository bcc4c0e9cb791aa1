/* Counts figures, and stores them in the book and finds them there. */
#include "private.h"

#include "words.h"

#include "base/mem.h"
#include "base/today.h"
#include "call/say.h"
#include "reporting/stored_figures.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#include <time.h>

static uint64_t processor_ms(void)
{
    struct timespec spent = {0};

    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &spent);
    return (uint64_t)spent.tv_sec * 1000u + (uint64_t)spent.tv_nsec / 1000000u;
}

/* Another release may give a kind another shape.  Arguments can be too long for an index. */
static struct tl_json *name_of(const struct tl_figure_order *order)
{
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/figures/" TL_VERSION, tl_bytes_str(order->args));
    tl_hex(hex, tl_bytes(hash.b, TL_HASH_BYTES));
    return tl_say("%s %.32s", order->kind->name, hex);
}

static void take_result(struct tl_figure_count *count, struct tl_json *take, bool shares)
{
    if (shares) {
        count->shared = tl_json_keep(tl_json_get(take, "figures"));
        tl_json_set(take, "figures", tl_json_null());
    }
    count->packed = tl_json_pack(take);
    tl_json_free(take);
}

/* The count is as good without it, so a failure is only logged. */
static void store(struct tl_db *db, int64_t reserved, struct tl_stored_figure figure,
                  const struct tl_json *result)
{
    struct tl_why why = {0};

    figure.value = tl_json_pack(result);
    tl_db_reset(db);
    tl_figure_store(db, reserved, &figure);
    if (tl_db_status(db, &why) != TL_OK)
        tl_warning("cannot store figures for the next start: %s", why.text);
    tl_mem_free((void *)figure.value.ptr);
}

/* Catching up with the ledger is not the count's own cost. */
static void measure(struct tl_figure_count *count, struct tl_workspace *ws,
                    const struct tl_figure_order *order, struct tl_json *result)
{
    const bool far = tl_db_is_far(ws->book.db);
    const uint64_t began_ms = tl_clock_mono_ms();
    const uint64_t spent_ms = processor_ms();
    struct tl_json *args = tl_json_parse(tl_bytes_str(order->args), (char[120]){""}, 120);
    struct tl_json *figures = NULL;

    count->status = order->kind->count(ws, args, &figures, &count->why);
    count->took_ms = tl_clock_mono_ms() - began_ms;
    count->cost_ms = far ? count->took_ms : processor_ms() - spent_ms;
    tl_json_set(result, "figures", figures);
    tl_json_free(args);
}

struct tl_figure_count tl_figure_count_now(struct tl_workspace *ws,
                                           const struct tl_figure_order *order,
                                           const struct tl_json *warnings)
{
    struct tl_figure_count count = {.began_s = tl_now_s(), .day = tl_today()};
    struct tl_json *name = name_of(order);
    struct tl_stored_figure figure = {tl_json_chars(name), count.day, .began_s = count.began_s};
    struct tl_json *result = tl_json_object();
    struct tl_casebook *book;
    int64_t reserved = 0;

    count.status = tl_workspace_book(ws, &book, &count.why);
    count.height = count.status == TL_OK ? book->height : 0;
    if (count.status == TL_OK && order->stores) {
        reserved = tl_figure_reserve(book->db, figure.name, figure.day);
        figure.height = (int64_t)book->height;
        tl_db_reset(book->db);
    }
    if (count.status == TL_OK)
        measure(&count, ws, order, result);
    tl_json_set(result, "warnings", tl_json_keep(warnings));
    figure.took_ms = (int64_t)count.took_ms;
    if (count.status == TL_OK && order->stores && count.cost_ms > TL_FIGURE_INSTANT_MS)
        store(book->db, reserved, figure, result);
    if (count.status == TL_OK)
        take_result(&count, tl_json_keep(result), order->shares);
    count.ended_ms = tl_clock_mono_ms();
    tl_json_free(result);
    tl_json_free(name);
    return count;
}

struct count_search {
    struct tl_figure_count count;
    bool shares;
};

static void take_stored(void *host, const struct tl_stored_figure *figure)
{
    struct count_search *f = host;
    struct tl_json *result = tl_json_unpack(figure->value);

    if (!tl_json_is_object(result)) {
        tl_json_free(result);
        return;
    }
    f->count = (struct tl_figure_count){.cost_ms = (uint64_t)figure->took_ms,
                                        .took_ms = (uint64_t)figure->took_ms,
                                        .ended_ms = tl_clock_mono_ms(),
                                        .began_s = figure->began_s,
                                        .day = figure->day,
                                        .found = true};
    take_result(&f->count, result, f->shares);
}

/* The update first drops the figures that a restore or an erasure has made wrong. */
struct tl_figure_count tl_figure_count_find(struct tl_workspace *ws,
                                            const struct tl_figure_order *order)
{
    struct count_search f = {.shares = order->shares};
    struct tl_json *name = name_of(order);
    struct tl_casebook *book;

    if (tl_workspace_book(ws, &book, &(struct tl_why){0}) == TL_OK)
        tl_figure_find(book->db, tl_json_chars(name), tl_today(), take_stored, &f);
    tl_json_free(name);
    return f.count;
}

void tl_figure_count_free(struct tl_figure_count *count)
{
    tl_mem_free((void *)count->packed.ptr);
    tl_json_free(count->shared);
    *count = (struct tl_figure_count){.ended_ms = 0};
}
