/* Stores the member's letterhead and disclosures. */
#include "wording.h"

/* The names of the rows that note what send.yaml states begin with this. */
#define SENDER     "sender."
#define LETTERHEAD "SELECT name, words FROM wording WHERE name NOT LIKE '" SENDER "%' ORDER BY name"
#define NOTED                                                                                      \
    "SELECT substr(name, length('" SENDER "') + 1), words FROM wording WHERE name LIKE '" SENDER   \
    "%'"

static struct tl_json *texts_of(struct tl_records *records, const char *sql)
{
    struct tl_json *texts = tl_json_object();

    TL_EACH_ROW (row, records->db, sql, NULL, 0)
        tl_json_set(texts, tl_cell_chars(&row->cell[0]), tl_json_text(row->cell[1].bytes));
    return texts;
}

struct tl_json *tl_wording_with(struct tl_records *records, struct tl_json *stated)
{
    struct tl_json *texts = texts_of(records, LETTERHEAD);

    tl_json_merge(texts, stated);
    tl_json_free(stated);
    return texts;
}

struct tl_json *tl_wording_read(struct tl_records *records)
{
    return tl_wording_with(records, texts_of(records, NOTED));
}

enum tl_status tl_wording_keep(struct tl_records *records, const struct tl_json *texts,
                               struct tl_why *why)
{
    tl_db_begin(records->db);
    TL_EACH_MEMBER (member, texts) {
        const struct tl_cell cells[] = {tl_cell_text(member.key),
                                        tl_cell_text(tl_json_chars(member.value))};

        tl_db_put(records->db, "DELETE FROM wording WHERE name = ?", cells, 1);
        if (cells[1].bytes.len > 0)
            tl_db_put(records->db, "INSERT INTO wording VALUES (?, ?)", cells, 2);
    }
    return tl_records_commit(records->db, why);
}

enum tl_status tl_wording_note_sender(struct tl_records *records, struct tl_json *stated,
                                      struct tl_why *why)
{
    struct tl_json *noted = texts_of(records, NOTED);
    TL_SCOPED char *before = tl_json_dump_sorted(noted);
    TL_SCOPED char *now = tl_json_dump_sorted(stated);
    const bool changed = strcmp(before, now) != 0;

    if (changed) {
        tl_db_begin(records->db);
        tl_db_put(records->db, "DELETE FROM wording WHERE name LIKE '" SENDER "%'", NULL, 0);
        TL_EACH_MEMBER (member, stated)
            tl_db_put(records->db,
                      "INSERT INTO wording VALUES ('" SENDER "' || CAST(? AS TEXT), ?)",
                      TL_VALUES(member.key, tl_json_chars(member.value)));
    }
    tl_json_free(noted);
    tl_json_free(stated);
    return changed ? tl_records_commit(records->db, why) : tl_db_status(records->db, why);
}
