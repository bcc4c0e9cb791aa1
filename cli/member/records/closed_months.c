/* Makes the tables of closed months, and erases from them. */
#include "closed_months.h"

#include "labels.h"

static const char *const steps[] = {
    ("CREATE TABLE closed_month (last_day INTEGER PRIMARY KEY);"
     "CREATE TABLE closed_line (place INTEGER PRIMARY KEY, day INTEGER NOT NULL, dated INTEGER NOT"
     " NULL, leaf INTEGER NOT NULL, case_id TEXT NOT NULL, posting TEXT NOT NULL, is_offset INTEGER"
     " NOT NULL, kind INTEGER NOT NULL, change INTEGER NOT NULL, currency INTEGER NOT NULL,"
     " amount_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL, method TEXT NOT NULL, member TEXT"
     " NOT NULL, reference TEXT NOT NULL, deposit TEXT NOT NULL, routes TEXT NOT NULL);"
     "CREATE INDEX closed_line_by_day ON closed_line (day);"
     "CREATE INDEX closed_line_of_case ON closed_line (case_id) WHERE reference <> '';"
     "CREATE TABLE closed_interest (day INTEGER NOT NULL, case_id TEXT NOT NULL, currency INTEGER"
     " NOT NULL, amount_minor INTEGER NOT NULL, PRIMARY KEY (day, case_id));"),
    ("CREATE TABLE closed_unexplained (day INTEGER NOT NULL, month TEXT NOT NULL, member TEXT NOT"
     " NULL, currency INTEGER NOT NULL, decrease_minor INTEGER NOT NULL, increase_minor INTEGER NOT"
     " NULL, PRIMARY KEY (day, member, currency));"),
    ("CREATE TABLE closed_terms (case_id TEXT NOT NULL, since_day INTEGER NOT NULL, until_day"
     " INTEGER NOT NULL, due_day INTEGER NOT NULL, sealed BLOB, PRIMARY KEY (case_id, since_day));"
     "CREATE INDEX closed_terms_by_day ON closed_terms (until_day);")};
static const struct tl_records_part part = {"closed_months", steps, TL_COUNT(steps)};

enum tl_status tl_closed_months_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

bool tl_closed_months_exist(struct tl_db *db)
{
    return tl_db_has(db, "closed_month");
}

void tl_closed_months_erase(struct tl_db *db, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    if (tl_closed_months_exist(db))
        tl_db_put(db, "UPDATE closed_line SET reference = '' WHERE case_id = ? AND reference <> ''",
                  &cell, 1);
    if (tl_db_has(db, "closed_terms"))
        tl_db_put(db, "UPDATE closed_terms SET sealed = NULL WHERE case_id = ?", &cell, 1);
}
