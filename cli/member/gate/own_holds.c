/* Keeps the holds that an act finds itself, with a write only when they change. */
#include "own_holds.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"

struct own_hold_comparison {
    const struct tl_stored_hold *found;
    bool news;
};

static void compare(void *host, const struct tl_stored_hold *stored)
{
    struct own_hold_comparison *c = host;

    if (stored->cause == c->found->cause && strcmp(stored->subject, c->found->subject) == 0)
        c->news = c->found->text == NULL || strcmp(stored->text, c->found->text) != 0;
}

bool tl_own_hold_is_news(struct tl_records *records, const struct tl_stored_hold *found)
{
    struct own_hold_comparison c = {found, found->text != NULL};

    tl_stored_holds_of_debt(records, found->debt, &(struct tl_stored_hold_visitor){compare, &c});
    return c.news;
}

void tl_own_hold_keep(struct tl_records *records, const struct tl_stored_hold *found)
{
    if (found->text == NULL)
        tl_stored_hold_end(records, found->cause, found->debt, found->subject);
    else
        tl_stored_hold_put(records, found);
}

struct own_hold_replacement {
    struct tl_records *records;
    enum tl_cause cause;
    const char *subject;
    const struct tl_json *texts;
    struct tl_json *same;    /* an object of the debts whose hold stays as it is */
    struct tl_json *changes; /* an object of texts; an empty one ends the hold */
    size_t count;
};

static void compare_text(void *host, const struct tl_stored_hold *stored)
{
    struct own_hold_replacement *r = host;
    char hex[TL_ID_TEXT_BYTES];

    if (strcmp(stored->subject, r->subject) != 0)
        return;
    (void)tl_cell_case(hex, stored->debt);
    if (tl_json_get(r->texts, hex) == NULL) {
        tl_json_set_str(r->changes, hex, "");
        r->count++;
    } else if (tl_json_has_str(r->texts, hex, stored->text)) {
        tl_json_set_int(r->same, hex, 1);
    }
}

static void note_new(void *host, const char *hex, const struct tl_json *text)
{
    struct own_hold_replacement *r = host;

    if (tl_json_get(r->same, hex) != NULL)
        return;
    tl_json_set(r->changes, hex, tl_json_keep(text));
    r->count++;
}

static void write_change(void *host, const char *hex, const struct tl_json *text)
{
    const struct own_hold_replacement *r = host;
    struct tl_id debt;

    if (!tl_unhex(debt.b, TL_ID_BYTES, hex))
        return;
    if (tl_json_chars(text)[0] == '\0')
        tl_stored_hold_end(r->records, r->cause, &debt, r->subject);
    else
        tl_stored_hold_put(r->records, &(struct tl_stored_hold){r->cause, &debt, r->subject,
                                                                tl_json_chars(text), 0});
}

enum tl_status tl_own_holds_set(struct tl_records *records, enum tl_cause cause,
                                const struct tl_json *texts, struct tl_why *why)
{
    return tl_own_holds_set_of(records, cause, "", texts, why);
}

enum tl_status tl_own_holds_set_of(struct tl_records *records, enum tl_cause cause,
                                   const char *subject, const struct tl_json *texts,
                                   struct tl_why *why)
{
    struct own_hold_replacement r = {records,          cause, subject, texts, tl_json_object(),
                                     tl_json_object(), 0};
    enum tl_status status;

    tl_stored_holds_of_cause(records, cause, &(struct tl_stored_hold_visitor){compare_text, &r});
    tl_json_each(texts, note_new, &r);
    status = tl_db_status(records->db, why);
    if (status == TL_OK && r.count > 0) {
        tl_db_begin(records->db);
        tl_json_each(r.changes, write_change, &r);
        status = tl_records_commit(records->db, why);
    }
    tl_json_free(r.same);
    tl_json_free(r.changes);
    return status;
}

static void copy_hold(void *host, const struct tl_stored_hold *stored)
{
    struct tl_debt_holds *all = host;
    struct tl_debt_hold *copy;

    if (stored->debt == NULL)
        return;
    all->item = tl_mem_grow(all->item, &all->cap, all->count + 1u, sizeof *all->item);
    copy = &all->item[all->count++];
    *copy = (struct tl_debt_hold){.debt = *stored->debt,
                                  .age_days = (tl_now_s() - stored->since_s) / 86400};
    TL_COPY(copy->subject, stored->subject);
}

struct tl_debt_holds tl_debt_holds_of(struct tl_records *records, enum tl_cause cause)
{
    struct tl_debt_holds all = {NULL, 0, 0};

    tl_stored_holds_of_cause(records, cause, &(struct tl_stored_hold_visitor){copy_hold, &all});
    return all;
}
