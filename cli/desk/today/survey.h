/* survey.h -- the lists in a survey (tl/today.h).
 *
 * A list can name every case of the member, so it is one text, of items with a fixed length: the
 * case, the record that asks for the work, and the first clock of its person, in hex digits. */
#ifndef TL_TODAY_SURVEY_H
#define TL_TODAY_SURVEY_H

#include "records/records.h"
#include "reporting/casebook.h"
#include "show/outlook.h"

#include "tl/today.h"

#define TL_BROKEN_PROMISE "broken_promise"
#define TL_ITEM_CHARS     48u

struct tl_today_item {
    struct tl_id case_id;
    uint64_t leaf;
    bool has_place;
    int16_t place; /* tl/zones.h */
};

struct tl_today_items {
    char *text;
    size_t count;
    size_t cap;
};
void tl_items_add(struct tl_today_items *items, const struct tl_today_item *item);
/* Sets the object's "count" and "items", and frees the list. */
void tl_items_put(struct tl_today_items *take, struct tl_json *object);
/* Of such an object; NULL has none. */
uint64_t tl_items_count(const struct tl_json *object);
struct tl_today_item tl_items_at(const struct tl_json *object, uint64_t at);

/* Shares the row of an array of sums that is for this currency, and adds it first if it is new. */
struct tl_json *tl_survey_sum(struct tl_json *sums, int64_t currency);

/* clients.c: adds "recalled", "paid_directly" and "wrong_numbers", each with its "count" and first
 * "rows"; and "unplaced", the sums of the clients' debts that are not placed, by client and state.
 */
void tl_survey_clients(struct tl_json *survey, struct tl_casebook *book);

/* sending.c: adds what the sender did and plans, and what is blocked. */
void tl_survey_sending(struct tl_json *survey, struct tl_casebook *book,
                       struct tl_records *records);

/* remedies.c: perhaps sets `remedy` and `page` of a cause that blocks steps. */
struct tl_reason;
void tl_cause_add_remedy(struct tl_json *cause, const struct tl_reason *code);
/* Staff can lift it, and neither time nor another task does. */
bool tl_reason_needs_person(const struct tl_reason *code);

/* lists.c: adds to `rows` those of `count` items of a kind, from `from` on, that are still due.
 * Returns how many are not. */
struct tl_survey_reading {
    struct tl_casebook *book;
    struct tl_outlook *outlook;
    struct tl_json *rows;
};
uint64_t tl_survey_still_due(const struct tl_survey_reading *reading, const struct tl_json *kind,
                             uint64_t from, uint64_t count);

/* unbooked.c: it adds `unbooked_count`, and the oldest few as `unbooked`, to `needs`. */
TL_MUST_USE enum tl_status tl_today_unbooked(struct tl_workspace *ws, struct tl_json *needs,
                                             struct tl_why *why);
/* bounced.c: likewise `bounced_count`, and the newest few as `bounced`: {case, record, contact,
 * since_s}.  It looks at the last 300 addresses that bounced. */
TL_MUST_USE enum tl_status tl_today_bounced(struct tl_workspace *ws, struct tl_json *needs,
                                            struct tl_why *why);
/* slower.c: adds the newest few as `slower`: {case, record, earlier_days, recent_days}, and
 * `more_slower` if there are others. */
TL_MUST_USE enum tl_status tl_today_slower(struct tl_workspace *ws, struct tl_json *needs,
                                           struct tl_why *why);

#endif
