/* Finds an agency's last collection activity on a debt, and the end of the retention period. */
#include "retention.h"

#include "base/today.h"
#include "client/names.h"
#include "client/requests.h"

#include "tl/case.h"
#include "tl/fcra.h"

/* Moves *latest on to the latest day that a query gives, as a number or a date. */
static void find_day(int32_t *latest, struct tl_db *db, const char *sql,
                     const struct tl_cell *cells, size_t count)
{
    TL_FEW_ROWS (row, db, sql, cells, count) {
        int32_t day = (int32_t)row->cell[0].number;

        if ((row->cell[0].kind == TL_CELL_INT ||
             (row->cell[0].kind == TL_CELL_TEXT && tl_date_parse(row->cell[0].bytes, &day))) &&
            (*latest == TL_DATE_NONE || day > *latest))
            *latest = day;
    }
}

/* Whatever else an agency records counts, so that a new kind of entry errs on the side of keeping.
 */
static const char last_entry[] =
    "SELECT max(date) FROM leaf WHERE case_id = ? AND author = ? AND kind = 'entry' AND void = 0"
    " AND type NOT LIKE 'PLACEMENT%' AND type NOT LIKE 'ERASURE%' AND type NOT LIKE 'DOCUMENT%'"
    " AND type NOT IN ('VAULT_PUT', 'RECORD', 'ZONES_FOUND', 'PERSON_MATCH', 'RECALL_OBJECTION',"
    " 'CONFIRMED', 'DEBT_FACTS')";

static int32_t last_activity(struct tl_db *book, struct tl_records *records,
                             const struct tl_cell key[2])
{
    int32_t day = TL_DATE_NONE;

    find_day(&day, book, last_entry, key, 2);
    if (records != NULL)
        find_day(&day, records->db,
                 "SELECT max(day) FROM message WHERE id IN (SELECT message FROM message_case"
                 " WHERE case_id = ?)",
                 key, 1);
    return day;
}

struct tl_retention tl_retention_of(struct tl_casebook *book, struct tl_records *records,
                                    const struct tl_id *id, const char *agency)
{
    const struct tl_cell key[] = {tl_cell_text(TL_ID_TEXT(id)), tl_cell_text(agency)};
    struct tl_retention r = {.acted_on = TL_DATE_NONE, .until = TL_DATE_NONE};
    int32_t from = TL_DATE_NONE;

    find_day(&from, book->db,
             "SELECT coalesce(ended_on, placed_on) FROM placement WHERE case_id = ? AND agency = ?",
             key, 2);
    r.placed = from != TL_DATE_NONE;
    if (!r.placed)
        return r;
    r.held = tl_db_number(book->db,
                          "SELECT 1 FROM placement WHERE case_id = ? AND agency = ? AND ended_leaf"
                          " IS NULL",
                          key, 2, 0) == 1;
    r.acted_on = last_activity(book->db, records, key);
    if (tl_date_add_years(&r.until, r.acted_on != TL_DATE_NONE ? r.acted_on : from,
                          TL_RETENTION_YEARS) != TL_OK)
        r.until = from;
    /* A database that was built after the debt left does not know its class. */
    r.required =
        r.acted_on != TL_DATE_NONE &&
        tl_db_number(book->db,
                     "SELECT 1 FROM case_now WHERE case_id = ? AND debt_class <> 'consumer'", key,
                     1, 0) == 0;
    return r;
}

bool tl_retention_holds(const struct tl_retention *retention)
{
    return retention->required && retention->until >= tl_today();
}

static bool is_agency(struct tl_workspace *ws, uint32_t *self)
{
    struct tl_member member;

    return ws->client != NULL && tl_client_place(ws->client, self, &(struct tl_why){0}) == TL_OK &&
           tl_genesis_member(tl_names(ws->client), *self, &member) &&
           (member.roles & TL_ROLE_AGENCY) != 0;
}

bool tl_workspace_keeps_files(struct tl_workspace *ws)
{
    uint32_t self;

    return is_agency(ws, &self);
}

bool tl_workspace_keeps_file_of(struct tl_workspace *ws, const struct tl_id *id)
{
    struct tl_case_reply reply;
    struct tl_case c;
    uint32_t self;
    enum tl_status status;

    if (!is_agency(ws, &self))
        return false;
    status = tl_ask_case(ws->client, &(struct tl_case_query){.case_id = *id}, &reply,
                         &(struct tl_why){0});
    /* A debt that it cannot read has just left it. */
    return status != TL_OK || tl_case_decode(&c, reply.value) != TL_OK || c.owner != self;
}
