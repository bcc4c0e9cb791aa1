/* Stores drafts, and finds them by their steps. */
#include "drafts.h"

#include "labels.h"

#include "base/mem.h"
#include "base/today.h"
#include "tables/stored_numbers.h"

const char *tl_step_key(char out[TL_STEP_KEY], const struct tl_step_name *step)
{
    const struct tl_civil date = tl_date_to_civil(step->on);

    TL_FORMAT_INTO(out, TL_STEP_KEY, "%s-%04d%02d%02d",
                   tl_name_of(&tl_action_kind_names, step->kind), (int)date.year, (int)date.month,
                   (int)date.day);
    return out;
}

/* ---- reading ---- */

struct tl_stored_drafts tl_drafts_read(struct tl_records *records, const char *sql,
                                       const struct tl_cell *cells, size_t count)
{
    struct tl_stored_drafts all = {0};

    TL_FEW_ROWS (row, records->db, sql, cells, count) {
        struct tl_stored_draft d = {.kind = (enum tl_draft_kind)row->cell[1].number,
                                    .version = row->cell[4].number,
                                    .changed_s = row->cell[5].number,
                                    .now_on = (int32_t)row->cell[6].number};

        tl_cell_copy(d.id, sizeof d.id, &row->cell[0]);
        tl_cell_copy(d.reply, sizeof d.reply, &row->cell[3]);
        tl_cell_copy(d.message, sizeof d.message, &row->cell[7]);
        tl_cell_copy(d.waits, sizeof d.waits, &row->cell[8]);
        if (!tl_cell_to_case(&d.case_id, &row->cell[2]))
            continue;
        d.body = tl_sealed_open(records, d.id, &row->cell[9]);
        TL_APPEND(all.item, all.count, all.cap, d);
    }
    return all;
}

void tl_drafts_free(struct tl_stored_drafts *drafts)
{
    for (size_t i = 0; i < drafts->count; i++)
        tl_json_free(drafts->item[i].body);
    tl_mem_free(drafts->item);
    *drafts = (struct tl_stored_drafts){.count = 0};
}

static bool take_first(struct tl_stored_drafts all, struct tl_stored_draft *out)
{
    *out = all.count > 0 ? all.item[0] : (struct tl_stored_draft){.id = ""};
    out->body = tl_json_keep(out->body);
    tl_drafts_free(&all);
    return out->id[0] != '\0';
}

bool tl_drafts_find(struct tl_records *records, const char *id, struct tl_stored_draft *out)
{
    return take_first(tl_drafts_read(records, TL_DRAFT_SELECT "d.id = ?", TL_VALUES(id)), out);
}

/* An early message that went out stands for its steps until they are due. */
bool tl_drafts_of_step(struct tl_records *records, const struct tl_step_name *step,
                       struct tl_stored_draft *out)
{
    char key[TL_STEP_KEY];

    return take_first(tl_drafts_read(records,
                                     TL_DRAFT_SELECT "d.id IN (SELECT draft FROM draft_case WHERE"
                                                     " case_id = ? AND step = ? AND done = 0) AND"
                                                     " (d.kind = " SQL_DRAFT_EARLY
                                                     " OR" TL_DRAFT_PENDING ")",
                                     TL_VALUES(TL_ID_TEXT(&step->case_id), tl_step_key(key, step))),
                      out);
}

size_t tl_drafts_steps(struct tl_records *records, const char *id, struct tl_step_name **out)
{
    struct tl_step_name *item = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_FEW_ROWS (row, records->db,
                 "SELECT case_id, kind, step_on FROM draft_case WHERE draft = ? AND step <> '' AND"
                 " done = 0 ORDER BY step_on, case_id",
                 TL_VALUES(id)) {
        struct tl_step_name step = {.kind = (uint8_t)tl_row_int(row, "kind"),
                                    .on = (int32_t)tl_row_int(row, "step_on")};

        if (!tl_cell_to_case(&step.case_id, tl_row_cell(row, "case_id")))
            continue;
        TL_APPEND(item, count, cap, step);
    }
    *out = item;
    return count;
}

bool tl_drafts_author(struct tl_records *records, const char *case_id, const char *ref,
                      struct tl_pubkey *out)
{
    const char *key = strchr(ref, '-');
    const bool of_step = strncmp(ref, TL_SKIP_REF, strlen(TL_SKIP_REF)) == 0 ||
                         strncmp(ref, TL_EARLY_REF, strlen(TL_EARLY_REF)) == 0;

    if (key == NULL)
        return false;
    TL_FIRST_ROW (row, records->db,
                  of_step ? "SELECT d.author FROM draft d JOIN draft_case c ON c.draft = d.id WHERE"
                            " c.case_id = ? AND c.step = ? AND c.done = 1"
                          : "SELECT d.author FROM draft d JOIN message m ON m.id = d.message WHERE"
                            " d.message = ? AND m.reference = ?",
                  TL_VALUES(of_step ? case_id : strrchr(ref, '-') + 1, of_step ? key + 1 : ref))
        if (row->cell[0].bytes.len == sizeof out->b) {
            (void)memcpy(out->b, row->cell[0].bytes.ptr, sizeof out->b);
            return true;
        }
    *out = (struct tl_pubkey){{0}};
    return false;
}

/* ---- writing ---- */

static bool is_as_read(struct tl_records *records, const struct tl_stored_draft *draft)
{
    return tl_db_number(records->db,
                        "SELECT CASE WHEN" TL_DRAFT_PENDING " THEN d.version ELSE -1 END FROM"
                        " draft d WHERE d.id = ?",
                        TL_VALUES(draft->id), 0) == draft->version;
}

bool tl_drafts_keep(struct tl_records *records, struct tl_stored_draft *draft,
                    const struct tl_pubkey *author)
{
    if (!is_as_read(records, draft))
        return false;
    TL_SEALED(sealed, records, draft->id, draft->body);
    draft->changed_s = tl_now_s();
    tl_db_put(
        records->db,
        "INSERT INTO draft VALUES (?, ?, ?, ?, ?, ?, ?, '', '', 0, ?, ?, '') ON CONFLICT (id) DO"
        " UPDATE SET kind = excluded.kind, case_id = excluded.case_id, version = excluded.version, "
        "changed_s ="
        " excluded.changed_s, now_on = excluded.now_on, message = '', waits = '', retry_s ="
        " 0, code = '', author = excluded.author, sealed = excluded.sealed",
        TL_VALUES(draft->id, draft->kind, TL_ID_TEXT(&draft->case_id), draft->reply,
                  ++draft->version, draft->changed_s, draft->now_on,
                  tl_cell_blob(tl_bytes(author->b, sizeof author->b)), sealed));
    if (tl_draft_is_ahead(draft))
        tl_db_put(records->db, "UPDATE draft SET code = " TL_DRAFT_AHEAD " WHERE id = ?",
                  TL_VALUES(draft->id));
    tl_drafts_add_case(records, draft->id, &draft->case_id);
    return true;
}

void tl_drafts_add_case(struct tl_records *records, const char *id, const struct tl_id *case_id)
{
    tl_db_put(records->db,
              "INSERT INTO draft_case VALUES (?, '', ?, 0, 0, 0) ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(case_id), id));
}

void tl_drafts_add_step(struct tl_records *records, const char *id, const struct tl_step_name *step)
{
    char key[TL_STEP_KEY];
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&step->case_id)),
                                    tl_cell_text(tl_step_key(key, step)), tl_cell_text(id),
                                    tl_cell_int(step->kind), tl_cell_int(step->on)};

    tl_db_put(records->db, "DELETE FROM draft_case WHERE case_id = ? AND step = ?", cells, 2);
    tl_db_put(records->db, "INSERT INTO draft_case VALUES (?, ?, ?, ?, ?, 0)", cells, 5);
}

static void drop(struct tl_records *records, const char *id)
{
    tl_db_put(records->db, "DELETE FROM message_file WHERE owner = ?", TL_VALUES(id));
    tl_db_put(records->db, "DELETE FROM draft_case WHERE draft = ?", TL_VALUES(id));
    tl_db_put(records->db, "DELETE FROM draft WHERE id = ?", TL_VALUES(id));
}

bool tl_drafts_drop(struct tl_records *records, const struct tl_stored_draft *draft)
{
    if (!is_as_read(records, draft))
        return false;
    drop(records, draft->id);
    return true;
}

void tl_drafts_erase(struct tl_records *records, const struct tl_id *case_id)
{
    struct tl_stored_drafts all;

    all = tl_drafts_read(records,
                         TL_DRAFT_SELECT "d.id IN (SELECT draft FROM draft_case WHERE case_id = ?)",
                         TL_VALUES(TL_ID_TEXT(case_id)));
    for (size_t i = 0; i < all.count; i++)
        drop(records, all.item[i].id);
    tl_drafts_free(&all);
}
