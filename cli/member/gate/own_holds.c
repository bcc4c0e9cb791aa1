/* Keeps the holds that an act finds itself, with a write only when they change. */
#include "own_holds.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"

bool tl_own_hold_is_news(struct tl_records *records, const struct tl_stored_hold *found)
{
    bool news = found->text != NULL;

    TL_HOLDS_OF_DEBT (stored, records, found->debt)
        if (stored->cause == found->cause && strcmp(stored->subject, found->subject) == 0)
            news = found->text == NULL || strcmp(stored->text, found->text) != 0;
    return news;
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

static void write_change(const struct own_hold_replacement *r, const char *hex,
                         const struct tl_json *text)
{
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

    TL_HOLDS_OF_CAUSE (stored, records, cause) {
        char hex[TL_ID_TEXT_BYTES];

        if (strcmp(stored->subject, r.subject) != 0)
            continue;
        (void)tl_cell_case(hex, stored->debt);
        if (tl_json_get(r.texts, hex) == NULL) {
            tl_json_set_str(r.changes, hex, "");
            r.count++;
        } else if (tl_json_has_str(r.texts, hex, stored->text)) {
            tl_json_set_int(r.same, hex, 1);
        }
    }
    TL_EACH_MEMBER (member, texts) {
        if (tl_json_get(r.same, member.key) != NULL)
            continue;
        tl_json_set(r.changes, member.key, tl_json_keep(member.value));
        r.count++;
    }
    status = tl_db_status(records->db, why);
    if (status == TL_OK && r.count > 0) {
        tl_db_begin(records->db);
        TL_EACH_MEMBER (member, r.changes)
            write_change(&r, member.key, member.value);
        status = tl_records_commit(records->db, why);
    }
    tl_json_free(r.same);
    tl_json_free(r.changes);
    return status;
}

struct tl_debt_holds tl_debt_holds_of(struct tl_records *records, enum tl_cause cause)
{
    struct tl_debt_holds all = {NULL, 0, 0};

    TL_HOLDS_OF_CAUSE (stored, records, cause) {
        struct tl_debt_hold *copy;

        if (stored->debt == NULL)
            continue;
        copy = TL_APPENDED(all.item, all.count, all.cap);
        *copy = (struct tl_debt_hold){.debt = *stored->debt,
                                      .age_days = (tl_now_s() - stored->since_s) / 86400};
        TL_COPY(copy->subject, stored->subject);
    }
    return all;
}
