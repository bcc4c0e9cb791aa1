/* Walks a connector's pages, and keeps the cursor. */
#include "private.h"

#include "base/today.h"
#include "result/emit.h"

#include "tl/basics.h"

/* A change can show some time after the moment that it is stamped with. */
#define OVERLAP_S 600
#define PAGES_MAX 200000u

static struct tl_json *found_take(struct tl_books_session *session)
{
    struct tl_json *found = session->found != NULL ? session->found : tl_json_array();

    session->found = NULL;
    return found;
}

static enum tl_status page_read(struct tl_books_session *session, struct tl_books_page *page,
                                const struct tl_books_reading *reading, struct tl_why *why)
{
    enum tl_status status = session->connector->page(session, page, why);
    struct tl_json *found = found_take(session);

    if (status == TL_OK && !page->too_many)
        status = reading->take(reading->host, found, why);
    tl_json_free(found);
    return status;
}

static enum tl_status listing_read(struct tl_books_session *session, struct tl_books_page *page,
                                   const struct tl_books_reading *reading, struct tl_why *why)
{
    char position[TL_BOOKS_POSITION_MAX] = "";

    page->position = position;
    for (unsigned pages = 0; pages < PAGES_MAX; pages++) {
        enum tl_status status;

        page->next[0] = '\0';
        status = page_read(session, page, reading, why);
        if (status != TL_OK || page->too_many || page->next[0] == '\0') {
            page->position = "";
            return status;
        }
        if (strcmp(position, page->next) == 0)
            break;
        memcpy(position, page->next, sizeof position);
    }
    page->position = "";
    return tl_why_set(why, TL_ERR_ENCODING, "the pages of %s do not end",
                      session->connector->title);
}

static enum tl_status listings_read(struct tl_books_session *session, struct tl_books_page *page,
                                    const struct tl_books_reading *reading, struct tl_why *why)
{
    const struct tl_connector *connector = session->connector;
    const unsigned count =
        page->since_s == 0 ? connector->full_listings : connector->change_listings;
    enum tl_status status = TL_OK;

    for (page->listing = 0; status == TL_OK && !page->too_many && page->listing < count;
         page->listing++)
        status = listing_read(session, page, reading, why);
    return status;
}

/* It leaves a day for a clock that is wrong. */
static bool lists_changes(const struct tl_connector *connector, int64_t cursor_s)
{
    return cursor_s > 0 &&
           (connector->change_days == 0 ||
            tl_now_s() - cursor_s < ((int64_t)connector->change_days - 1) * TL_DAY_S);
}

enum tl_status tl_books_read(struct tl_books_session *session, struct tl_books_reading *reading,
                             struct tl_why *why)
{
    const int64_t began_s = tl_now_s();
    struct tl_books_page page = {.since_s = reading->cursor_s, .money_from = reading->money_from};
    enum tl_status status = TL_OK;

    session->first_answer_s = 0;
    reading->was_full = !lists_changes(session->connector, reading->cursor_s);
    if (!reading->was_full)
        status = listings_read(session, &page, reading, why);
    if (status == TL_OK && (reading->was_full || page.too_many)) {
        reading->was_full = true;
        page = (struct tl_books_page){.money_from = reading->money_from,
                                      .with_paid = reading->with_paid};
        status = listings_read(session, &page, reading, why);
    }
    if (status == TL_OK && page.too_many)
        return tl_why_set(why, TL_ERR_LIMIT, "%s cannot list all that is open",
                          session->connector->title);
    /* The vendor stamps its changes by its own clock. */
    reading->next_cursor_s =
        (session->first_answer_s != 0 ? session->first_answer_s : began_s) - OVERLAP_S;
    return status;
}

enum tl_status tl_books_get(struct tl_books_session *session, enum tl_books_kind kind,
                            const char *id, struct tl_json **out, struct tl_why *why)
{
    enum tl_status status = session->connector->get(session, kind, id, why);
    struct tl_json *found = found_take(session);
    const struct tl_books_record record = tl_books_record_read(tl_json_at(found, 0));

    if (status == TL_OK &&
        (tl_json_count(found) != 1 || record.kind != kind || strcmp(record.id, id) != 0))
        status = tl_why_set(why, TL_ERR_ENCODING, "%s did not send the %s with the id '%s'",
                            session->connector->title, tl_books_kind_word(kind), id);
    if (status == TL_OK)
        *out = tl_json_keep(tl_json_at(found, 0));
    tl_json_free(found);
    return status;
}

enum tl_status tl_books_find(struct tl_books_session *session,
                             const struct tl_books_payment *payment, struct tl_json **out,
                             struct tl_why *why)
{
    const enum tl_status status = session->connector->find(session, payment, why);
    struct tl_json *found = found_take(session);

    return tl_give_if_ok(status, found, out);
}

void tl_books_choice_add(struct tl_json *out, const char *id, const char *name)
{
    tl_json_add(out, TL_OBJECT(TL_STR("id", id), TL_STR("name", name)));
}

enum tl_status tl_books_refusal_of(enum tl_status status, enum tl_books_refusal *refusal)
{
    if (status != TL_ERR_CONFLICT)
        return status;
    *refusal = TL_BOOKS_OTHER_REFUSAL;
    return TL_OK;
}
