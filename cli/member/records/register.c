/* Makes the tables of the bank register, erases in them, and copies its pauses. */
#include "register.h"

#include "labels.h"

/* Days count from 1970.  `sealed` is encrypted with the records' key.
 *
 * bank_share: choice 0 is where the entry went, 1 to 3 are its candidates; `listed_on` is the day
 * of a list that has shown the money, or 0.  bank_name: the name that the vault had after record
 * `leaf`.  bank_pause: all rows have one stamp, which changes with them. */
static const char *const steps[] = {
    "CREATE TABLE bank_entry (id TEXT PRIMARY KEY, account TEXT NOT NULL, format TEXT NOT NULL,"
    " booked_on INTEGER NOT NULL, currency INTEGER NOT NULL, amount_minor INTEGER NOT NULL,"
    " entry_minor INTEGER NOT NULL, detail INTEGER NOT NULL, original_minor INTEGER NOT NULL,"
    " kind INTEGER NOT NULL, method INTEGER NOT NULL, place INTEGER NOT NULL, state TEXT NOT NULL,"
    " reason TEXT NOT NULL, attempt INTEGER NOT NULL, manual INTEGER NOT NULL, other TEXT NOT NULL,"
    " decided_by TEXT NOT NULL, sealed BLOB);"
    "CREATE INDEX bank_entry_day ON bank_entry (booked_on);"
    "CREATE INDEX bank_entry_state ON bank_entry (state);"
    "CREATE TABLE bank_share (entry TEXT NOT NULL, choice INTEGER NOT NULL, place INTEGER NOT NULL,"
    " case_id TEXT NOT NULL, amount_minor INTEGER NOT NULL, payment TEXT NOT NULL,"
    " reason TEXT NOT NULL, named INTEGER NOT NULL, other TEXT NOT NULL,"
    " PRIMARY KEY (entry, choice, place));"
    "CREATE INDEX bank_share_case ON bank_share (case_id);"
    "CREATE TABLE bank_name (case_id TEXT PRIMARY KEY, leaf INTEGER NOT NULL,"
    " sealed BLOB NOT NULL);"
    "CREATE TABLE bank_payer (case_id TEXT NOT NULL, entry TEXT NOT NULL, sealed BLOB NOT NULL,"
    " PRIMARY KEY (case_id, entry));"
    "CREATE TABLE bank_rule (words TEXT PRIMARY KEY, made_on INTEGER NOT NULL);"
    "CREATE TABLE bank_period (account TEXT NOT NULL, currency INTEGER NOT NULL,"
    " from_on INTEGER NOT NULL, to_on INTEGER NOT NULL, balanced INTEGER NOT NULL,"
    " opening_minor INTEGER NOT NULL, closing_minor INTEGER NOT NULL,"
    " PRIMARY KEY (account, currency, from_on, to_on, opening_minor, closing_minor));"
    "CREATE TABLE bank_accepted (file_hash BLOB PRIMARY KEY, held TEXT NOT NULL,"
    " accepted_by TEXT NOT NULL, accepted_s INTEGER NOT NULL);"
    "CREATE TABLE bank_pause (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL);",
    ("DROP INDEX bank_entry_state;"
     "CREATE INDEX bank_entry_state ON bank_entry (state, booked_on, id);"),
    "ALTER TABLE bank_share ADD COLUMN listed_on INTEGER NOT NULL DEFAULT 0;"};
static const struct tl_records_part part = {"bank", steps, sizeof steps / sizeof steps[0]};

enum tl_status tl_register_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

bool tl_register_exists(struct tl_records *records)
{
    return tl_db_has(records->db, "bank_entry");
}

void tl_register_forget(struct tl_records *records, const struct tl_cell *id)
{
    tl_db_put(records->db, "DELETE FROM bank_name WHERE case_id = ?", id, 1);
    tl_db_put(records->db, "DELETE FROM bank_payer WHERE case_id = ?", id, 1);
}

#define OF_CASE                                                                                    \
    " IN (SELECT entry FROM bank_share WHERE case_id = ? AND (choice = 0 OR named <> 0))"

/* Amounts, days and identities stay, or the entries would be posted again. */
void tl_register_erase(struct tl_records *records, const struct tl_id *id)
{
    char hex[2u * TL_ID_BYTES + 1u];
    const struct tl_cell cell = tl_cell_case(hex, id);

    if (!tl_register_exists(records))
        return;
    tl_db_put(records->db, "UPDATE bank_entry SET sealed = NULL WHERE id" OF_CASE, &cell, 1);
    /* The return of a receipt that never posted has no shares of its own. */
    tl_db_put(records->db,
              "UPDATE bank_entry SET sealed = NULL WHERE id IN (SELECT other FROM bank_entry WHERE"
              " id" OF_CASE ")",
              &cell, 1);
    tl_register_forget(records, &cell);
}

static bool copy_pause(void *host, const struct tl_db_row *row)
{
    tl_db_put(host, "INSERT INTO money_waits VALUES (?, ?)", row->cell, 2);
    return true;
}

void tl_register_copy_pauses(struct tl_records *records, struct tl_db *book)
{
    if (!tl_register_exists(records) ||
        tl_db_number(records->db, "SELECT stamp FROM bank_pause LIMIT 1", NULL, 0, 0) ==
            tl_db_number(book, "SELECT stamp FROM money_waits LIMIT 1", NULL, 0, 0))
        return;
    tl_db_begin(book);
    tl_db_script(book, "DELETE FROM money_waits");
    tl_db_each(records->db, "SELECT case_id, stamp FROM bank_pause", NULL, 0,
               &(struct tl_db_visitor){copy_pause, book});
    if (tl_db_status(records->db, NULL) == TL_OK)
        tl_db_script(book, "COMMIT");
    tl_db_rollback(book);
}

static bool take_waiting(void *host, const struct tl_db_row *row)
{
    *(struct tl_register_waiting *)host =
        (struct tl_register_waiting){row->cell[0].number, (int32_t)row->cell[1].number};
    return false;
}

bool tl_register_posted_after(struct tl_records *records, int32_t on)
{
    const struct tl_cell day = tl_cell_int(on);

    return tl_register_exists(records) &&
           tl_db_number(records->db,
                        "SELECT 1 FROM bank_entry WHERE state = 'posted' AND booked_on > ? LIMIT 1",
                        &day, 1, 0) != 0;
}

struct tl_register_waiting tl_register_waiting(struct tl_records *records)
{
    struct tl_register_waiting waiting = {0};

    if (tl_register_exists(records))
        tl_db_few(records->db,
                  "SELECT count(*), min(booked_on) FROM bank_entry WHERE state = 'waiting'", NULL,
                  0, &(struct tl_db_visitor){take_waiting, &waiting});
    return waiting;
}
