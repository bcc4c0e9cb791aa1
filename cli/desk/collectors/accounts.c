/* Reads the open debts that the member holds, and joins those of one person. */
#include "private.h"

#include "base/mem.h"

#include <stdlib.h>

struct debt_joiner {
    const struct tl_crew *crew;
    struct tl_crew_debts debts;
    struct tl_json *first; /* the first debt under each case id, customer id and tie */
};

static size_t root_of(struct tl_crew_debt *debt, size_t i)
{
    while (debt[i].person != i)
        i = debt[i].person = debt[debt[i].person].person;
    return i;
}

/* The debt belongs to the same person as all others with that key. */
static void join(struct debt_joiner *j, size_t i, const char *key)
{
    struct tl_crew_debt *debt = j->debts.item;

    if (key[0] == '\0')
        return;
    if (tl_json_get(j->first, key) == NULL)
        tl_json_set_int(j->first, key, (int64_t)i);
    else
        debt[root_of(debt, i)].person = root_of(debt, (size_t)tl_json_get_int(j->first, key));
}

static uint64_t clients_of(const struct tl_crew *crew, const struct tl_db_row *row)
{
    uint64_t bits = 0;

    for (size_t i = 0; i < crew->rule_count; i++) {
        const struct tl_bytes client = tl_bytes_str(crew->rule[i].client);

        if (tl_bytes_eq(client, tl_row_bytes(row, "owner")) ||
            tl_bytes_eq(client, tl_row_bytes(row, "source")))
            bits |= UINT64_C(1) << i;
    }
    return bits;
}

/* Queues read a debt's own customer, and lists the one that it is linked to. */
static void take_link(struct debt_joiner *j, size_t i)
{
    struct tl_records *records = j->crew->records;
    const struct tl_crew_debt link = {.id = j->debts.item[i].id,
                                      .customer =
                                          tl_customer_id_of_case(records, &j->debts.item[i].id),
                                      .is_link = true,
                                      .person = i};

    if (strcmp(link.customer.text, j->debts.item[i].customer.text) == 0)
        return;
    TL_APPEND(j->debts.item, j->debts.count, j->debts.cap, link);
    j->debts.item[i + 1u].in_charge = tl_customer_care(records, &link.customer).staff;
    join(j, i, link.customer.text);
}

static void take_debt(struct debt_joiner *j, const struct tl_db_row *row)
{
    struct tl_records *records = j->crew->records;
    const size_t i = j->debts.count;
    struct tl_crew_debt debt = {.currency = (uint16_t)tl_row_int(row, "currency"),
                                .owed_minor = tl_row_int(row, "owed_minor"),
                                .days = tl_row_int(row, "days_past_due"),
                                .clients = clients_of(j->crew, row),
                                .person = i};
    struct tl_customer_care care;
    char key[TL_ID_TEXT_BYTES + 8u];

    if (!tl_cell_to_case(&debt.id, tl_row_cell(row, "case_id")))
        return;
    debt.customer = tl_customer_copy_of(records, &debt.id).customer;
    if (debt.customer.text[0] == '\0')
        debt.customer = tl_customer_id_of_case(records, &debt.id);
    care = tl_customer_care(records, &debt.customer);
    debt.in_charge = care.staff;
    TL_APPEND(j->debts.item, j->debts.count, j->debts.cap, debt);
    TL_FORMAT(key, "case %s", TL_ID_TEXT(&debt.id));
    join(j, i, key);
    join(j, i, debt.customer.text);
    join(j, i, care.parent.text);
    take_link(j, i);
    TL_FEW_ROWS (tie, j->crew->book->db, "SELECT mark FROM tie WHERE case_id = ?",
                 TL_VALUES(TL_ID_TEXT(&debt.id))) {
        TL_FORMAT(key, "tie %" PRId64, tl_row_int(tie, "mark"));
        join(j, i, key);
    }
}

TL_ORDER(by_person, struct tl_crew_debt, TL_ASC(person), TL_ASC(customer.text));

struct tl_crew_debts tl_crew_debts_read(const struct tl_crew *crew)
{
    struct debt_joiner j = {.crew = crew, .first = tl_json_object()};

    TL_EACH_ROW (row, crew->book->db,
                 "SELECT c.case_id, c.currency, c.owed_minor, c.days_past_due, c.owner,"
                 " coalesce(n.source, '') AS source FROM progress p CROSS JOIN case_now c LEFT JOIN"
                 " name n ON n.case_id = c.case_id WHERE c.party <> 0 AND c.ended = 0 AND"
                 " c.owed_minor > 0 AND c.holder = p.member ORDER BY c.case_id",
                 NULL, 0)
        take_debt(&j, row);
    TL_EACH_ROW (
        row, crew->book->db,
        "SELECT 'case ' || case_id AS name FROM work_today WHERE kind IN ('call', 'review',"
        " 'legal_review', 'dispute_answer')",
        NULL, 0) {
        char key[TL_ID_TEXT_BYTES + 8u];

        TL_ROW_COPY(key, row, "name");
        if (j.debts.count > 0 && tl_json_get(j.first, key) != NULL)
            j.debts.item[tl_json_get_int(j.first, key)].needs_person = true;
    }
    for (size_t i = 0; i < j.debts.count; i++)
        j.debts.item[i].person = root_of(j.debts.item, i);
    TL_SORT(j.debts.item, j.debts.count, by_person);
    tl_json_free(j.first);
    return j.debts;
}

size_t tl_crew_person_end(const struct tl_crew_debts *debts, size_t first)
{
    size_t end = first;

    while (end < debts->count && debts->item[end].person == debts->item[first].person)
        end++;
    return end;
}
