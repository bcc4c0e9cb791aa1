/* Keeps the PDF of a batch that waits to be mailed, for staff who cannot reach the sender's folder.
 */
#include "pass.h"

#include "base/mem.h"

#include "tl/file.h"

enum tl_status tl_letters_keep(struct tl_workspace *ws, const char *batch, const char *path,
                               struct tl_why *why)
{
    struct tl_file_bytes file = {0};
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status == TL_OK)
        status = tl_file_read(path, TL_LETTERS_FILE_MAX, &file, why);
    if (status != TL_OK)
        return status;
    TL_SEALED_BYTES(sealed, &records->key, tl_bytes_str(batch), tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT INTO letter_file VALUES (?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(batch, sealed));
    return tl_records_commit(records->db, why);
}

void tl_letter_files_drop(struct tl_records *records)
{
    tl_db_script(records->db,
                 "DELETE FROM letter_file WHERE NOT EXISTS (SELECT 1 FROM message WHERE tracking <>"
                 " '' AND tracking = batch AND state IN ('" TL_BATCHED "', '" TL_PRINTED "'))");
}

enum tl_status tl_letters_file(struct tl_workspace *ws, const char *batch, FILE *to,
                               struct tl_json *cases, struct tl_why *why)
{
    struct tl_records *records = NULL;
    bool found = false;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    TL_FIRST_ROW (row, records->db, "SELECT sealed FROM letter_file WHERE batch = ?",
                  TL_VALUES(batch)) {
        const struct tl_buf plain =
            tl_bytes_unseal(&records->key, tl_bytes_str(batch), tl_row_bytes(row, "sealed"));

        found = true;
        if (plain.ptr == NULL)
            tl_db_fail(records->db, TL_ERR_CORRUPT, "the letters in the records are damaged");
        else if (fwrite(plain.ptr, 1, plain.len, to) != plain.len)
            tl_db_fail(records->db, TL_ERR_IO, "cannot write the letters");
        tl_mem_free_wiped(plain.ptr, plain.cap);
    }
    TL_EACH_ROW (row, records->db,
                 "SELECT DISTINCT c.case_id FROM message m JOIN message_case c ON c.message = m.id"
                 " WHERE m.tracking <> '' AND m.tracking = ?",
                 TL_VALUES(batch))
        tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
    status = tl_db_status(records->db, why);
    if (status == TL_OK && !found)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "batch",
                            "the records have no PDF of this batch");
    return status;
}
