/* Makes and upgrades the tables by their declarations. */
#include "private.h"

#include "base/mem.h"

#include "tl/json.h"

/* The database keeps each script, so that a copy needs no knowledge of the parts. */
static const char step_table[] =
    "CREATE TABLE IF NOT EXISTS step (part TEXT NOT NULL, number INTEGER"
    " NOT NULL, script TEXT NOT NULL, PRIMARY KEY (part, number))";

const struct tl_records_part *tl_records_part_at(size_t index)
{
    static const struct tl_records_part *const lists[] = {
        tl_member_parts, tl_debtor_parts, tl_message_parts, tl_money_parts, tl_migration_parts};

    for (size_t i = 0; i < TL_COUNT(lists); i++)
        for (const struct tl_records_part *part = lists[i]; part->name != NULL; part++)
            if (index-- == 0)
                return part;
    return NULL;
}

static void begin(struct tl_db *db)
{
    tl_db_begin(db);
    if (!tl_db_has(db, "step"))
        tl_db_script(db, step_table);
}

static void commit(struct tl_db *db)
{
    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
}

/* `cells` are the part, the number and the script.  Another program may have run it meanwhile. */
static void step_once(struct tl_db *db, const struct tl_cell cells[3])
{
    char *script = tl_mem_copy((const char *)cells[2].bytes.ptr, cells[2].bytes.len);

    if (tl_db_run(db, "INSERT INTO step VALUES (?, ?, ?) ON CONFLICT DO NOTHING", cells, 3) == 1)
        tl_db_script(db, script);
    tl_mem_free(script);
}

static int64_t step_count(const struct tl_records_part *part)
{
    int64_t count = 0;

    while (part->step[count] != NULL)
        count++;
    return count;
}

/* The caller owns the object, which has the version of each part that the database knows. */
static struct tl_json *versions_of(struct tl_db *db)
{
    struct tl_json *versions = tl_json_object();
    char name[64];

    if (tl_db_has(db, "step"))
        TL_FEW_ROWS (row, db, "SELECT part, count(*) AS steps FROM step GROUP BY part", NULL, 0) {
            TL_ROW_COPY(name, row, "part");
            tl_json_set_int(versions, name, tl_row_int(row, "steps"));
        }
    return versions;
}

static void run_missing_steps(struct tl_db *db, const struct tl_json *versions)
{
    const struct tl_records_part *part;

    begin(db);
    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (int64_t at = tl_json_get_int(versions, part->name); part->step[at] != NULL; at++)
            step_once(db, (struct tl_cell[]){tl_cell_text(part->name), tl_cell_int(at),
                                             tl_cell_text(part->step[at])});
    commit(db);
}

enum tl_status tl_tables_upgrade(struct tl_db *db, struct tl_why *why)
{
    struct tl_json *versions = versions_of(db);
    const struct tl_records_part *part;
    bool behind = false;
    bool ahead = false;

    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++) {
        behind = behind || tl_json_get_int(versions, part->name) < step_count(part);
        ahead = ahead || tl_json_get_int(versions, part->name) > step_count(part);
    }
    if (behind && !ahead)
        run_missing_steps(db, versions);
    tl_json_free(versions);
    if (ahead)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "a later release has changed the member's records; upgrade this program");
    return tl_db_status(db, why);
}

void tl_tables_follow(struct tl_db *to, struct tl_db *from)
{
    begin(to);
    TL_EACH_ROW (row, from,
                 "SELECT part, number, script FROM step ORDER BY part = '" TL_MIGRATIONS_PART
                 "', part, number",
                 NULL, 0)
        step_once(to, row->cell);
    commit(to);
}
