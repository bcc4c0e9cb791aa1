/* Stores a debtor's addresses, and which consent on the ledger is for which. */
#include "addresses.h"

#include "labels.h"

#include "base/mem.h"
#include "tables/stored_numbers.h"

#include "tl/basics.h"
#include "tl/clock.h"

#define OF_KEY " WHERE case_id = ? AND debtor = ? AND address = ?"
#define KEY_CELLS(hex, key)                                                                        \
    tl_cell_case(hex, &(key)->case_id), tl_cell_int((key)->debtor),                                \
        tl_cell_text((key)->address.text)

/* A status also counts for the customer's other debts, so its row stays, under no debtor. */
void tl_addresses_leave(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    tl_db_put(records->db, "DELETE FROM address_consent WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db,
              "DELETE FROM address WHERE case_id = ? AND (status = " SQL_STATUS_GOOD
              " OR debtor <> 0)",
              &cell, 1);
    tl_db_put(records->db, "UPDATE address SET debtor = -1 WHERE case_id = ?", &cell, 1);
}

/* Joint debtors of two debts need not be the same person. */
struct tl_alias tl_address_owner(const struct tl_records *records, uint32_t owner, uint8_t debtor,
                                 const char *customer)
{
    if (customer == NULL || debtor != 0)
        return (struct tl_alias){""};
    TL_TEXT(key, "%u.%s", (unsigned)owner, customer);
    return tl_alias_of(records, "address owner", key);
}

/* ---- addresses ---- */

void tl_address_keep(struct tl_records *records, const struct tl_address_key *key,
                     const struct tl_json *words, bool replaces)
{
    char hex[TL_ID_TEXT_BYTES];
    TL_SEALED(sealed, records, key->address.text, words);
    const struct tl_cell cells[] = {KEY_CELLS(hex, key), tl_cell_text(key->customer.text),
                                    tl_cell_int((int64_t)tl_clock_wall_ms()), sealed};

    tl_db_put(records->db,
              replaces ? "INSERT INTO address VALUES (?, ?, ?, ?, ?, 0, 0, ?) ON CONFLICT (case_id,"
                         " debtor, address) DO UPDATE SET sealed = excluded.sealed"
                       : "INSERT INTO address VALUES (?, ?, ?, ?, ?, 0, 0, ?) ON CONFLICT DO"
                         " NOTHING",
              cells, 6);
}

struct tl_json *tl_addresses_kept(struct tl_records *records, const struct tl_id *id,
                                  uint8_t debtor)
{
    struct tl_json *all = tl_json_array();

    TL_FEW_ROWS (row, records->db,
                 "SELECT address, sealed FROM address WHERE case_id = ? AND debtor = ?"
                 " ORDER BY added_ms, address",
                 TL_VALUES(TL_ID_TEXT(id), debtor)) {
        struct tl_alias alias;
        struct tl_json *words;

        TL_ROW_COPY(alias.text, row, "address");
        words = tl_sealed_open(records, alias.text, tl_row_cell(row, "sealed"));
        if (words != NULL)
            tl_json_add(all, words);
    }
    return all;
}

#define OF_PERSON                                                                                  \
    " address = ? AND ((case_id = ? AND debtor = ?) OR (customer = ? AND customer <> ''))"
#define PERSON_CELLS(hex, key)                                                                     \
    tl_cell_text((key)->address.text), tl_cell_case(hex, &(key)->case_id),                         \
        tl_cell_int((key)->debtor), tl_cell_text((key)->customer.text)

void tl_address_status_set(struct tl_records *records, const struct tl_address_key *key,
                           uint8_t status)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell cells[] = {tl_cell_int(status), tl_cell_int((int64_t)tl_clock_wall_ms()),
                                    PERSON_CELLS(hex, key)};

    tl_db_put(records->db, "UPDATE address SET status = ?, status_ms = ? WHERE" OF_PERSON, cells,
              6);
}

uint8_t tl_address_status_of(struct tl_records *records, const struct tl_address_key *key)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell cells[] = {PERSON_CELLS(hex, key)};

    return (uint8_t)tl_db_number(records->db,
                                 "SELECT status FROM address WHERE" OF_PERSON
                                 " ORDER BY status_ms DESC LIMIT 1",
                                 cells, 4, 0);
}

bool tl_address_is_checked(struct tl_records *records, const struct tl_address_key *key)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell cells[] = {PERSON_CELLS(hex, key)};

    return tl_db_number(records->db,
                        "SELECT 1 FROM address WHERE" OF_PERSON " AND status_ms <> 0 LIMIT 1",
                        cells, 4, 0) != 0;
}

/* ---- consents ---- */

struct tl_address_pin tl_address_pin_of(struct tl_records *records,
                                        const struct tl_address_key *key, enum tl_use use,
                                        struct tl_json **words)
{
    struct tl_address_pin pin = {.ended_leaf = 0};
    char hex[TL_ID_TEXT_BYTES];

    if (words != NULL)
        *words = NULL;

    TL_FIRST_ROW (row, records->db,
                  "SELECT entry, ended_leaf, sealed FROM address_consent" OF_KEY " AND kind = ?",
                  (const struct tl_cell[]){KEY_CELLS(hex, key), tl_cell_int(use)}, 4) {
        TL_ROW_COPY(pin.entry, row, "entry");
        pin.ended_leaf = (uint64_t)tl_row_int(row, "ended_leaf");
        if (words != NULL)
            *words = tl_sealed_open(records, key->address.text, tl_row_cell(row, "sealed"));
    }
    return pin;
}

void tl_address_pin_set(struct tl_records *records, const struct tl_address_key *key,
                        enum tl_use use, const struct tl_address_pin *pin,
                        const struct tl_json *words)
{
    char hex[TL_ID_TEXT_BYTES];
    TL_SEALED(sealed, records, key->address.text, words);
    const struct tl_cell cells[] = {KEY_CELLS(hex, key), tl_cell_int(use), tl_cell_text(pin->entry),
                                    tl_cell_int((int64_t)pin->ended_leaf), sealed};

    tl_db_put(records->db,
              "INSERT INTO address_consent VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id,"
              " debtor, address, kind) DO UPDATE SET entry = excluded.entry,"
              " ended_leaf = excluded.ended_leaf, sealed = excluded.sealed",
              cells, 7);
}
