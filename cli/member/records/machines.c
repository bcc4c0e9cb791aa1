/* Stores the holds of each folder of dropped files, and the mark of the main routine. */
#include "machines.h"

#include "base/today.h"

#define HOME_SILENT_S (3 * 86400)

void tl_folder_hold_set(struct tl_records *records, const char *folder, const char *words)
{
    tl_db_put(records->db,
              "INSERT INTO folder_hold VALUES (?, ?, ?) ON CONFLICT (folder) DO UPDATE SET"
              " at_s = excluded.at_s, words = excluded.words",
              TL_VALUES(folder, tl_now_s(), words));
}

/* A colleague who only reads must not try to write. */
void tl_folder_hold_end(struct tl_records *records, const char *folder)
{
    if (tl_db_number(records->db, "SELECT 1 FROM folder_hold WHERE folder = ?", TL_VALUES(folder),
                     0) != 0)
        tl_db_put(records->db, "DELETE FROM folder_hold WHERE folder = ?", TL_VALUES(folder));
}

bool tl_folder_hold_other(struct tl_records *records, const char *folder, char out[TL_WHY_MAX])
{
    out[0] = '\0';
    TL_FIRST_ROW (row, records->db,
                  "SELECT words FROM folder_hold WHERE folder <> ? ORDER BY folder",
                  TL_VALUES(folder))
        tl_shorten(out, TL_WHY_MAX, "%s", tl_cell_chars(tl_row_cell(row, "words")));
    return out[0] != '\0';
}

void tl_folder_holds_end_silent(struct tl_records *records)
{
    tl_db_put(records->db, "DELETE FROM folder_hold WHERE at_s < ?",
              TL_VALUES(tl_now_s() - (int64_t)TL_FOLDER_HOLD_SILENT_MIN * 60));
}

void tl_home_routine_set(struct tl_records *records, const struct tl_hash *settings)
{
    tl_db_put(records->db,
              "INSERT INTO home_routine VALUES (0, ?, ?) ON CONFLICT (id) DO UPDATE SET at_s ="
              " excluded.at_s, settings = excluded.settings",
              TL_VALUES(tl_now_s(), tl_cell_blob(tl_bytes(settings->b, TL_HASH_BYTES))));
}

void tl_home_routine_end_silent(struct tl_records *records)
{
    tl_db_put(records->db, "DELETE FROM home_routine WHERE at_s < ?",
              TL_VALUES(tl_now_s() - HOME_SILENT_S));
}

struct tl_home_routine tl_home_routine_get(struct tl_records *records)
{
    struct tl_home_routine home = {.known = false};

    TL_FIRST_ROW (row, records->db, "SELECT settings FROM home_routine", NULL, 0) {
        home.known = true;
        if (tl_row_bytes(row, "settings").len == TL_HASH_BYTES)
            (void)memcpy(home.settings.b, tl_row_bytes(row, "settings").ptr, TL_HASH_BYTES);
    }
    return home;
}
