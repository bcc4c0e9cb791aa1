/* Finds a person's device, and moves or ends its consent. */
#include "devices.h"

#include "address_token.h"

#include "tl/clock.h"
#include "tl/entry_words.h"

#define OF_PERSON "((a.case_id = ? AND a.debtor = ?) OR (a.customer = ? AND a.customer <> ''))"
#define CONSENTING                                                                                 \
    "SELECT a.address, a.sealed FROM address a JOIN address_consent c ON c.case_id = a.case_id"    \
    " AND c.debtor = a.debtor AND c.address = a.address WHERE " OF_PERSON                          \
    " AND c.kind = ? AND c.entry <> ''"
#define NEWEST " ORDER BY a.added_ms DESC, a.address LIMIT 1"

const struct tl_device_kind *tl_device_kind_of(const char *address)
{
    static const struct tl_device_kind push = {"push", TL_USE_PUSH, TL_STORED_PUSH,
                                               TL_CHANNEL_PUSH};
    static const struct tl_device_kind social = {"whatsapp", TL_USE_SOCIAL, TL_STORED_SOCIAL,
                                                 TL_CHANNEL_SOCIAL};

    return strncmp(address, TL_SOCIAL_PREFIX, strlen(TL_SOCIAL_PREFIX)) == 0 ? &social : &push;
}

void tl_device_find(struct tl_records *records, const struct tl_address_key *key, enum tl_use use,
                    char *out, size_t cap)
{
    struct tl_json *words = NULL;

    TL_FIRST_ROW (row, records->db,
                  CONSENTING
                  " AND NOT EXISTS (SELECT 1 FROM stopped s WHERE s.address = a.address)" NEWEST,
                  TL_VALUES(TL_ID_TEXT(&key->case_id), key->debtor, key->customer.text, use)) {
        struct tl_alias alias;

        tl_cell_copy(alias.text, sizeof alias.text, &row->cell[0]);
        words = tl_sealed_open(records, alias.text, &row->cell[1]);
    }
    TL_FORMAT_INTO(out, cap, "%s", tl_json_get_str(words, "address"));
    tl_json_free(words);
}

/* The index of `address` finds the rows. */
#define END_WHERE                                                                                  \
    "UPDATE address_consent SET entry = '', ended_leaf = 1, sealed = NULL WHERE kind >= ? AND"     \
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
    tl_db_put(records->db, "DELETE FROM stopped WHERE cause = ? AND address = ?", cells, 2);
}

bool tl_device_end(struct tl_records *records, const struct tl_alias *device)
{
    return tl_db_run(records->db, END_WHERE ")", TL_VALUES(TL_USE_PUSH, device->text)) > 0;
}
