/* Cases that changed although no leaf says so.
 *
 * A rule whose day has come and that finds nothing to do writes nothing: it only notes in the
 * case's record when it looks again.  So a record whose next day is over is an old one. */
#include "private.h"
#include "table.h"

#include "tl/entry.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/asks.h"

/* Records that are read before they are stored in one transaction. */
#define AT_ONCE 1024u

struct old {
    struct tl_casebook *book;
    struct tl_id *id;
    size_t count;
    size_t cap;
    uint64_t needed;
};

static enum tl_status put_one(struct old *old, const struct tl_asks *asks, size_t number,
                              const struct tl_id *id, struct tl_why *why)
{
    struct tl_case_reply reply;
    enum tl_status status;
    uint64_t needed;

    /* It went on meanwhile, as the feed is going to say. */
    if (tl_asks_answer(asks, number).status == TL_ERR_DENIED)
        return TL_OK;
    status = tl_asks_take(asks, number, &tl_case_reply_record, &reply, why);
    if (status != TL_OK || reply.value.len == 0)
        return status;
    needed = tl_book_put_case(old->book, &(struct tl_case_item){*id, reply.value});
    if (needed > old->needed)
        old->needed = needed;
    return TL_OK;
}

static enum tl_status read_some(struct old *old, const struct tl_id *id, size_t count,
                                struct tl_why *why)
{
    struct tl_casebook *book = old->book;
    struct tl_asks asks = {.method = TL_METHOD_CASE};
    enum tl_status status;

    for (size_t i = 0; i < count; i++)
        (void)tl_asks_add(&asks, &tl_case_query_record, &(struct tl_case_query){.case_id = id[i]});
    status = tl_asks_send(&asks, book->client, why);
    if (status == TL_OK)
        status = tl_book_begin(book, why);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = put_one(old, &asks, i, &id[i], why);
    tl_asks_clear(&asks);
    return status == TL_OK ? tl_book_commit(book, why) : status;
}

enum tl_status tl_book_look_again(struct tl_casebook *book, uint64_t *needed, struct tl_why *why)
{
    struct old old = {.book = book, .needed = *needed};
    struct tl_progress progress;
    struct tl_cell day;
    enum tl_status status;

    day = tl_cell_text(TL_DATE(book->closed_on));
    TL_EACH_ROW (row, book->db,
                 "SELECT case_id FROM case_now WHERE party <> 0 AND next_on <= ? UNION ALL"
                 " SELECT case_id FROM case_now WHERE unplaced <> 0 AND next_on <= ?",
                 TL_VALUES(day, day)) {
        old.id = tl_mem_grow(old.id, &old.cap, old.count + 1u, sizeof *old.id);
        if (tl_unhex(old.id[old.count].b, TL_ID_BYTES,
                     (const char *)tl_row_bytes(row, "case_id").ptr))
            old.count++;
        else
            tl_book_damaged(old.book, "case", tl_row_bytes(row, "case_id"));
    }
    status = tl_db_status(book->db, why);
    tl_progress_start(&progress, tl_client_listener(book->client), "reading cases", old.count);
    for (size_t at = 0; at < old.count && status == TL_OK; at += AT_ONCE) {
        tl_progress_step(&progress, at);
        status =
            read_some(&old, old.id + at, old.count - at < AT_ONCE ? old.count - at : AT_ONCE, why);
    }
    tl_progress_end(&progress);
    *needed = old.needed;
    tl_mem_free(old.id);
    return status;
}
