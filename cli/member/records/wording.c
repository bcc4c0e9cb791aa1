/* Stores the member's letterhead and disclosures. */
#include "wording.h"

#include "base/mem.h"

#define SENDER "sender."

static struct tl_json *add_texts(struct tl_json *texts, struct tl_records *records, const char *sql)
{
    TL_EACH_ROW (row, records->db, sql, NULL, 0) {
        char *name = tl_mem_copy((const char *)row->cell[0].bytes.ptr, row->cell[0].bytes.len);

        tl_json_set(texts, name, tl_json_text(row->cell[1].bytes));
        tl_mem_free(name);
    }
    return texts;
}

struct tl_json *tl_wording_read(struct tl_records *records)
{
    return add_texts(tl_json_object(), records,
                     "SELECT name, words FROM wording WHERE name NOT LIKE '" SENDER
                     "%' ORDER BY name");
}

#define OF_SENDER                                                                                  \
    "SELECT substr(name, length('" SENDER "') + 1), words FROM wording WHERE name LIKE '" SENDER   \
    "%'"

struct tl_json *tl_wording_as_sent(struct tl_records *records)
{
    return add_texts(tl_wording_read(records), records, OF_SENDER);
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

struct record_notes {
    const struct tl_json *stored;
    struct tl_json *changes; /* NULL: none */
};

static void note_change(struct record_notes *n, const char *name, const struct tl_json *text)
{
    const char *stored = tl_json_get_chars(n->stored, name);

    if (strcmp(stored != NULL ? stored : "", tl_json_chars(text)) == 0)
        return;
    TL_TEXT(key, SENDER "%s", name);
    n->changes = n->changes != NULL ? n->changes : tl_json_object();
    tl_json_set(n->changes, key, tl_json_keep(text));
}

enum tl_status tl_wording_note_sender(struct tl_records *records, const struct tl_json *texts,
                                      struct tl_why *why)
{
    struct tl_json *stored = add_texts(tl_json_object(), records, OF_SENDER);
    struct record_notes n = {.stored = stored};
    enum tl_status status;

    TL_EACH_MEMBER (member, texts)
        note_change(&n, member.key, member.value);
    status = n.changes != NULL ? tl_wording_keep(records, n.changes, why)
                               : tl_db_status(records->db, why);
    tl_json_free(n.changes);
    tl_json_free(stored);
    return status;
}
