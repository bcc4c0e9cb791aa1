/* Stores the member's guests. */
#include "guests.h"

#include "base/today.h"

enum {
    NUMBER,
    NAME,
    CONTACT,
    STATE,
    TERMS,
    OFFERED = TERMS + 5,
    OFFER = OFFERED + 5,
    INVITED,
    ACCEPTED,
    ENDS,
    FOLDED,
    COLUMNS,
    POLICY = FOLDED /* of a row that is read */
};

static void fold(char out[TL_GUEST_NAME_TEXT], const char *name)
{
    size_t len = 0;

    for (; *name != '\0' && len + 1u < TL_GUEST_NAME_TEXT; name++)
        if (*name != ' ')
            out[len++] = (char)(*name >= 'A' && *name <= 'Z' ? *name - 'A' + 'a' : *name);
    /* A name that is too long is nobody's. */
    out[*name == '\0' ? len : 0] = '\0';
}

static struct tl_guest_row_terms terms_of(const struct tl_cell *cell)
{
    return (struct tl_guest_row_terms){(uint16_t)cell[0].number, (uint8_t)cell[1].number,
                                       (uint16_t)cell[2].number, (uint16_t)cell[3].number,
                                       (uint8_t)cell[4].number};
}

static bool read_row(void *out, void *, const struct tl_db_row *from)
{
    struct tl_guest_row row = {.number = (uint32_t)from->cell[NUMBER].number,
                               .state = (uint64_t)from->cell[STATE].number < TL_GUEST_ENDED
                                            ? (enum tl_guest_state)from->cell[STATE].number
                                            : TL_GUEST_ENDED,
                               .terms = terms_of(&from->cell[TERMS]),
                               .offered = terms_of(&from->cell[OFFERED]),
                               .offer = from->cell[OFFER].number,
                               .invited_s = from->cell[INVITED].number,
                               .accepted_s = from->cell[ACCEPTED].number,
                               .ends_s = from->cell[ENDS].number};

    tl_cell_copy(row.name, sizeof row.name, &from->cell[NAME]);
    tl_cell_copy(row.contact, sizeof row.contact, &from->cell[CONTACT]);
    tl_cell_copy(row.policy, sizeof row.policy, &from->cell[POLICY]);
    *(struct tl_guest_row *)out = row;
    return true;
}

const struct tl_row_reader tl_guest_reader = {sizeof(struct tl_guest_row), read_row, NULL};

static bool find(struct tl_records *records, const char *rest, struct tl_cell cell,
                 struct tl_guest_row *out)
{
    TL_TEXT(sql, TL_GUEST_SELECT "%s", rest);

    *out = (struct tl_guest_row){.number = 0};
    TL_FIRST_ROW (from, records->db, sql, &cell, 1)
        (void)read_row(out, NULL, from);
    return out->number != 0;
}

bool tl_guest_row_of(struct tl_records *records, uint32_t number, struct tl_guest_row *out)
{
    return find(records, "WHERE number = ?", tl_cell_int(number), out);
}

bool tl_guest_row_named(struct tl_records *records, const char *name, struct tl_guest_row *out)
{
    char folded[TL_GUEST_NAME_TEXT];

    fold(folded, name);
    return find(records, "WHERE folded = ? ORDER BY state, invited_s DESC LIMIT 1",
                tl_cell_text(folded), out);
}

bool tl_guest_row_admits(const struct tl_guest_row *row)
{
    return row->state == TL_GUEST_ACTIVE ||
           (row->state == TL_GUEST_LEAVING && tl_now_s() < row->ends_s);
}

bool tl_guest_rows_any(struct tl_records *records)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM guest WHERE state > 0 AND accepted_s > 0 LIMIT 1", NULL, 0,
                        0) != 0;
}

static void terms_put(struct tl_cell *cell, const struct tl_guest_row_terms *terms)
{
    cell[0] = tl_cell_int(terms->commission_bp);
    cell[1] = tl_cell_int(terms->mode);
    cell[2] = tl_cell_int(terms->tail_days);
    cell[3] = tl_cell_int(terms->share);
    cell[4] = tl_cell_int(terms->settle_percent);
}

void tl_guest_row_put(struct tl_records *records, const struct tl_guest_row *row)
{
    char folded[TL_GUEST_NAME_TEXT];
    struct tl_cell cells[COLUMNS] = {
        [NUMBER] = tl_cell_int(row->number),       [NAME] = tl_cell_text(row->name),
        [CONTACT] = tl_cell_text(row->contact),    [STATE] = tl_cell_int(row->state),
        [OFFER] = tl_cell_int(row->offer),         [INVITED] = tl_cell_int(row->invited_s),
        [ACCEPTED] = tl_cell_int(row->accepted_s), [ENDS] = tl_cell_int(row->ends_s)};

    fold(folded, row->name);
    cells[FOLDED] = tl_cell_text(folded);
    terms_put(&cells[TERMS], &row->terms);
    terms_put(&cells[OFFERED], &row->offered);
    tl_db_put(records->db, "DELETE FROM guest WHERE number = ?", cells, 1);
    tl_db_put(records->db,
              "INSERT INTO guest VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
              cells, COLUMNS);
    tl_db_put(records->db, "DELETE FROM guest_policy WHERE number = ?", cells, 1);
    if (row->policy[0] != '\0')
        tl_db_put(records->db, "INSERT INTO guest_policy VALUES (?, ?)",
                  TL_VALUES(cells[NUMBER], row->policy));
}
