/* Finds a person's device, and moves or ends its consent. */
#include "devices.h"

#include "address_token.h"
#include "labels.h"

#include "tl/clock.h"

#define OF_PERSON "((a.case_id = ? AND a.debtor = ?) OR (a.customer = ? AND a.customer <> ''))"
#define CONSENTING                                                                                 \
    "SELECT a.address, a.sealed FROM address a JOIN address_consent c ON c.case_id = a.case_id"    \
    " AND c.debtor = a.debtor AND c.address = a.address WHERE " OF_PERSON                          \
    " AND c.kind = ? AND c.entry <> ''"
#define NEWEST " ORDER BY a.added_ms DESC, a.address LIMIT 1"

struct finding {
    struct tl_records *records;
    struct tl_json *words;
};

static bool take_device(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    struct tl_alias alias;

    tl_cell_copy(alias.text, sizeof alias.text, &row->cell[0]);
    f->words = tl_sealed_open(f->records, alias.text, &row->cell[1]);
    return false;
}

void tl_device_find(struct tl_records *records, const struct tl_address_key *key, char *out,
                    size_t cap)
{
    struct finding f = {.records = records};
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&key->case_id)),
                                    tl_cell_int(key->debtor), tl_cell_text(key->customer.text),
                                    tl_cell_int(TL_USE_PUSH)};

    if (tl_db_has(records->db, "address_consent"))
        tl_db_few(records->db,
                  tl_message_tables_exist(records) ? CONSENTING
                      " AND NOT EXISTS (SELECT 1 FROM stopped s WHERE s.address = a.address)" NEWEST
                                                   : CONSENTING NEWEST,
                  cells, 4, &(struct tl_db_visitor){take_device, &f});
    (void)snprintf(out, cap, "%s", tl_json_get_str(f.words, "address"));
    tl_json_free(f.words);
}

/* The index of `address` finds the rows. */
#define END_WHERE                                                                                  \
    "UPDATE address_consent SET entry = '', ended_leaf = 1, sealed = NULL WHERE kind = ? AND"      \
    " (case_id, debtor, address) IN (SELECT a.case_id, a.debtor, a.address FROM address a WHERE "  \
    "a.address = ?"

void tl_device_claim(struct tl_records *records, const struct tl_address_key *key)
{
    struct tl_cell cells[] = {tl_cell_int(TL_USE_PUSH), tl_cell_text(key->address.text),
                              tl_cell_text(TL_ID_TEXT(&key->case_id)), tl_cell_int(key->debtor),
                              tl_cell_text(key->customer.text)};

    tl_db_put(records->db, END_WHERE " AND NOT " OF_PERSON ")", cells, 5);
    cells[0] = tl_cell_int((int64_t)tl_clock_wall_ms());
    tl_db_put(records->db, "UPDATE address SET added_ms = ? WHERE address = ?", cells, 2);
    cells[0] = tl_cell_int(TL_STOP_DEAD);
    if (tl_message_tables_exist(records))
        tl_db_put(records->db, "DELETE FROM stopped WHERE cause = ? AND address = ?", cells, 2);
}

bool tl_device_end(struct tl_records *records, const struct tl_alias *device)
{
    const struct tl_cell cells[] = {tl_cell_int(TL_USE_PUSH), tl_cell_text(device->text)};

    return tl_db_has(records->db, "address_consent") &&
           tl_db_run(records->db, END_WHERE ")", cells, 2) > 0;
}
