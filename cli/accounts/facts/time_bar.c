#include "time_bar.h"

#include "tl/fact_answers.h"
#include "tl/json.h"

int32_t tl_entered_time_limit(struct tl_casebook *book, const struct tl_id *id)
{
    int32_t day = TL_DATE_NONE;

    TL_FEW_ROWS (row, book->db,
                 "SELECT body FROM leaf WHERE case_id = ? AND type = 'RECORD' AND void = 0"
                 " ORDER BY leaf DESC",
                 TL_VALUES(TL_ID_TEXT(id))) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
        const bool found = tl_json_has_str(body, "act", TL_TIME_LIMIT_ACT) &&
                           tl_date_parse(tl_bytes_str(tl_json_get_str(body, "note")), &day);

        tl_json_free(body);
        if (found)
            break;
    }
    return day;
}

struct tl_time_bar tl_time_bar_of(struct tl_casebook *book, struct tl_outlook *outlook,
                                  const struct tl_case *c, enum tl_facts_act act)
{
    const int32_t day = book->closed_on + 1;
    const struct tl_time_bar bar = tl_outlook_time_bar(outlook, c, day, act);
    const int32_t limit =
        bar.undecided != TL_BLOCKERS ? tl_entered_time_limit(book, &c->id) : TL_DATE_NONE;

    return limit != TL_DATE_NONE ? (struct tl_time_bar){limit < day, TL_BLOCKERS} : bar;
}

bool tl_is_collectors(const struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_party_name holder;

    return c->debt_class == TL_DEBT_CONSUMER && tl_party_name(book->names, c->holder, &holder) &&
           (holder.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)) != 0;
}
