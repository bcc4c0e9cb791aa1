/* Finds a person's last response, and words a reminder by it. */
#include "response.h"

#include "base/today.h"
#include "debtor/activity.h"

#include "tl/offers.h"

#define HABIT_DAYS  365 /* for the channel and the hour */
#define RECENT_DAYS 45  /* for thanks */

struct tl_response tl_response_of(struct tl_records *records, const char *customer)
{
    const int32_t since_on = tl_today() - HABIT_DAYS;
    struct tl_response last = {.way = (enum tl_way)TL_ALL_WAYS};

    TL_FIRST_ROW (row, records->db,
                  "SELECT m.way, i.time_s FROM message m CROSS JOIN inbound i WHERE m.customer = ?"
                  " AND m.day >= ? AND i.message = m.id AND i.kind = ? UNION ALL SELECT m.way,"
                  " d.time_s FROM message m CROSS JOIN debtor_deed d WHERE m.customer = ? AND m.day"
                  " >= ? AND d.message = m.id AND d.kind = '" TL_DEED_SIGN_IN "' ORDER BY 2 DESC",
                  TL_VALUES(customer, since_on, TL_INBOUND_REPLY, customer, since_on))
        last = (struct tl_response){tl_row_int(row, "time_s"), (enum tl_way)tl_row_int(row, "way")};
    return last;
}

struct tl_response tl_response_of_debt(struct tl_records *records, const struct tl_id *case_id)
{
    char hex[TL_ID_TEXT_BYTES];
    struct tl_alias customer = {.text = ""};

    TL_COPY(hex, TL_ID_TEXT(case_id));
    TL_FEW_ROWS (
        row, records->db,
        "SELECT m.customer FROM (SELECT CAST(? AS TEXT) AS case_id UNION ALL SELECT"
        " b.case_id FROM customer_debt a CROSS JOIN customer_debt b WHERE a.case_id = ? AND"
        " b.customer = a.customer) d CROSS JOIN message_case c CROSS JOIN message m WHERE"
        " c.case_id = d.case_id AND m.id = c.message AND m.debtor = 0 AND m.customer <> ''"
        " LIMIT 1",
        TL_VALUES(hex, hex))
        TL_ROW_COPY(customer.text, row, "customer");
    return customer.text[0] != '\0' ? tl_response_of(records, customer.text)
                                    : (struct tl_response){.way = (enum tl_way)TL_ALL_WAYS};
}

/* A payment that came back counts with a minus. */
static bool has_paid_part(struct tl_casebook *book, const struct tl_due *due)
{
    return tl_db_number(book->db,
                        "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM payment WHERE"
                        " case_id = ? AND day > ?",
                        TL_VALUES(TL_ID_TEXT(&due->case_id), tl_today() - RECENT_DAYS), 0) > 0;
}

/* A plan is for one debt, so a message about several names none.  Nor does one whose menu cannot
 * be read now. */
static void add_installment(const struct tl_pass *p, const struct tl_due *due,
                            struct tl_json *facts)
{
    struct tl_offers offers;
    char parts[16];

    if (tl_json_count(tl_json_get(facts, "debts")) == 1 &&
        tl_offers_of(p->ws, &due->case_id, &offers, &(struct tl_why){0}) == TL_OK &&
        offers.closed == TL_MENU_OPEN && offers.count > 0 && !offers.offer[0].settles &&
        offers.owed_minor == tl_json_get_int(facts, "total_minor")) {
        TL_FORMAT(parts, "%u", (unsigned)offers.offer[0].parts);
        TL_SET(facts, TL_INT("installment_minor", offers.offer[0].part_minor),
               TL_STR("installments", parts));
    }
}

void tl_response_dress(const struct tl_pass *p, struct tl_casebook *book, const struct tl_due *due,
                       struct tl_json *facts)
{
    const bool paid = has_paid_part(book, due);
    const bool talked = due->debtor == 0 && tl_response_of_debt(p->records, &due->case_id).time_s >
                                                tl_now_s() - RECENT_DAYS * (int64_t)TL_DAY_S;

    tl_json_set_bool(facts, paid ? "part_paid" : talked ? "talked" : "silent", true);
    if (paid || talked)
        add_installment(p, due, facts);
}
