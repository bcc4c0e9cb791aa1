/* Keeps attachments, each encrypted for its own row. */
#include "message_files.h"

#include "base/mem.h"
#include "messages.h"

/* What a file is encrypted for: its owner and its place. */
#define LABEL "%s/%zu"

void tl_message_file_put(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes bytes)
{
    TL_TEXT(label, LABEL, owner, place);
    TL_SEALED_BYTES(sealed, &records->key, tl_bytes_str(label), bytes);

    tl_db_put(records->db, "INSERT INTO message_file VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(owner, (int64_t)place, sealed));
}

bool tl_message_file_get(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes *out)
{
    TL_TEXT(label, LABEL, owner, place);

    *out = TL_BYTES_NONE;
    TL_FIRST_ROW (row, records->db, "SELECT sealed FROM message_file WHERE owner = ? AND place = ?",
                  TL_VALUES(owner, (int64_t)place)) {
        const struct tl_buf plain =
            tl_bytes_unseal(&records->key, tl_bytes_str(label), tl_row_bytes(row, "sealed"));

        *out = (struct tl_bytes){plain.ptr, plain.len};
        if (plain.ptr == NULL)
            tl_db_fail(records->db, TL_ERR_CORRUPT, "an attachment in the records is damaged");
    }
    return out->ptr != NULL;
}
