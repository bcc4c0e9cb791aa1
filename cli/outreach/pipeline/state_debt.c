/* Gathers what a state's wording may say of one debt. */
#include "state_debt.h"

#include "autopay/store.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/short_number.h"
#include "client/requests.h"

#include "tl/receipt.h"

static void set_money(struct tl_json *debt, const char *key, int64_t minor, int64_t currency)
{
    char text[TL_MONEY_TEXT + 1u];

    TL_FORMAT(text, "%s%s", currency == 840 ? "$" : "",
              TL_MONEY(minor, currency, currency == 840 ? TL_MONEY_GROUPED : TL_MONEY_FULL));
    tl_json_set_str(debt, key, text);
}

static void set_consumer(struct tl_json *debt, const struct tl_work_person *person)
{
    const char *const parts[] = {person->name, person->street, person->street2,
                                 person->city, person->state,  person->postcode};
    struct tl_draft text = {0};

    if (person->name[0] == '\0' || person->street[0] == '\0')
        return;
    for (size_t i = 0; i < TL_COUNT(parts); i++) {
        if (parts[i][0] != '\0' && i > 0)
            tl_draft_add(&text, parts[i] == person->postcode ? " " : ", ");
        tl_draft_add(&text, parts[i]);
    }
    tl_json_set_str(debt, "consumer", text.text);
    tl_mem_free(text.text);
}

struct tl_json *tl_state_debt(const struct tl_due *due, const struct tl_work_person *person,
                              const char *creditor)
{
    const bool owes = due->sums.owed_minor > 0 && !tl_due_is_off_ledger(due);
    char room[TL_SHORT_NUMBER_TEXT];
    struct tl_json *debt = TL_OBJECT(TL_STR("account", tl_short_number(room, due->number)));

    set_money(debt, "balance", owes ? due->sums.owed_minor : 0, due->currency);
    if (person == NULL)
        return debt;
    set_consumer(debt, person);
    if (person->original_creditor[0] != '\0')
        tl_json_set_str(debt, "original_creditor", person->original_creditor);
    else if (!due->bought)
        tl_json_set_str(debt, "original_creditor", creditor != NULL ? creditor : "the creditor");
    return debt;
}

static void set_charge_off(struct tl_json *debt, const struct tl_itemization *since,
                           int64_t currency)
{
    const struct tl_civil date = tl_date_to_civil(since->on);
    char text[40];

    TL_FORMAT(text, "%d/%d/%d", (int)date.month, (int)date.day, (int)date.year);
    tl_json_set_str(debt, "charge_off_date", text);
    set_money(debt, "charge_off_balance", since->sums.itemised_minor, currency);
    set_money(debt, "interest_since", since->sums.interest_minor, currency);
    set_money(debt, "fees_since", since->sums.fees_minor, currency);
    set_money(debt, "payments_since", since->sums.paid_minor, currency);
    set_money(debt, "credits_since", since->sums.credits_minor, currency);
}

bool tl_state_debt_charge_off(struct tl_json *debt, struct tl_casebook *book,
                              const struct tl_due *due, const struct tl_work_person *person)
{
    struct tl_itemization since = {.state = TL_ITEMIZATION_UNKNOWN};
    struct tl_debit_session d = {.book = book};
    struct tl_debit_case found;
    const bool charged_off =
        tl_debit_case_load(&found, &d, &due->case_id) &&
        tl_itemize_charge_off(&since, book, &found.c, &person->itemization, due->bought);

    if (since.state == TL_ITEMIZATION_KNOWN)
        set_charge_off(debt, &since, due->currency);
    tl_debit_case_free(&found);
    return charged_off;
}

/* Only the node has an entry's key. */
void tl_state_debt_employee(struct tl_json *debt, const struct tl_outgoing *o,
                            const struct tl_due *due)
{
    struct tl_authorship by;
    struct tl_receipt receipt;
    struct tl_blob blob;

    if (tl_db_any(o->records->db, "staff_seat") &&
        tl_ask_receipt(o->client, &(struct tl_leaf_query){due->leaf}, &blob, &(struct tl_why){0}) ==
            TL_OK &&
        tl_record_decode(&tl_receipt_record, &receipt, blob.bytes) == TL_OK &&
        tl_list_next(&receipt.authorship, &tl_authorship_record, &by))
        TL_FIRST_ROW (row, o->records->db,
                      "SELECT s.name FROM staff_seat t JOIN staff s ON s.id = t.staff"
                      " WHERE t.public_key = ?",
                      TL_VALUES(tl_cell_blob(tl_bytes(by.author.b, sizeof by.author.b))))
            tl_json_set(debt, "employee", tl_json_text(tl_row_bytes(row, "name")));
}

bool tl_state_debt_moved(struct tl_casebook *book, const struct tl_due *due)
{
    return tl_db_number(
               book->db,
               "SELECT 1 FROM leaf WHERE case_id = ? AND void = 0 AND type = 'MOVED' LIMIT 1",
               TL_VALUES(TL_ID_TEXT(&due->case_id)), 0) != 0;
}
