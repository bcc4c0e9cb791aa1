/* Keeps attachments, each encrypted for its own row. */
#include "message_files.h"

#include "base/mem.h"

/* What a file is encrypted for: its owner and its place. */
#define LABEL "%s/%zu"

void tl_message_file_put(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes bytes)
{
    const size_t cap = bytes.len + TL_VAULT_OVERHEAD;
    struct tl_buf sealed = tl_buf(tl_mem_new(cap, 1), cap);
    TL_TEXT(label, LABEL, owner, place);

    tl_vault_encrypt(&sealed, &records->key, tl_bytes_str(label), bytes);
    tl_db_put(records->db, "INSERT INTO message_file VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(owner, (int64_t)place, tl_cell_blob(tl_buf_bytes(&sealed))));
    tl_mem_free(sealed.ptr);
}

bool tl_message_file_get(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes *out)
{
    TL_TEXT(label, LABEL, owner, place);

    *out = TL_BYTES_NONE;
    TL_FIRST_ROW (row, records->db, "SELECT sealed FROM message_file WHERE owner = ? AND place = ?",
                  TL_VALUES(owner, (int64_t)place)) {
        const struct tl_bytes sealed = tl_row_bytes(row, "sealed");
        struct tl_buf plain = tl_buf(tl_mem_new(sealed.len + 1u, 1), sealed.len);

        if (tl_vault_decrypt(&plain, &records->key, tl_bytes_str(label), sealed) == TL_OK) {
            *out = (struct tl_bytes){plain.ptr, plain.len};
            break;
        }
        tl_db_fail(records->db, TL_ERR_CORRUPT, "an attachment in the records is damaged");
        tl_mem_free(plain.ptr);
    }
    return out->ptr != NULL;
}
