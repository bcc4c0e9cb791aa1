/* Keeps where the reading of the mailbox starts, and how far it has come in each folder. */
#include "tl/mail_positions.h"

#include "journal.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/restores.h"

#define CONNECTED    "mailbox_connected"
#define NUMBER_BYTES 8u

enum tl_status tl_mail_start_read(struct tl_workspace *ws, struct tl_mail_start *out,
                                  struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    if (tl_sender_number(records, CONNECTED) == 0) {
        /* After an upgrade or a restore, the mail since the last known pass is unread. */
        const int64_t pass_s = tl_sender_number(records, "pass");
        const int64_t lost_s = tl_restores_unknown_since(records);

        tl_sender_set(records, CONNECTED,
                      pass_s != 0   ? pass_s
                      : lost_s != 0 ? lost_s
                                    : tl_now_s(),
                      "");
    }
    out->connected_s = tl_sender_number(records, CONNECTED);
    out->first_message_s = tl_db_number(records->db,
                                        "SELECT time_s FROM message WHERE state NOT IN ('" TL_TESTED
                                        "', '" TL_UNSENT "') ORDER BY day, time_s LIMIT 1",
                                        NULL, 0, 0);
    return tl_db_status(records->db, why);
}

enum tl_status tl_mail_position_load(struct tl_workspace *ws, const char *place,
                                     struct tl_mail_position *out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_alias alias;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *out = (struct tl_mail_position){0};
    if (status != TL_OK)
        return status;
    alias = tl_alias_of(records, "folder", place);
    TL_EACH_ROW (row, records->db, "SELECT numbers FROM mail_position WHERE place = ?",
                 TL_VALUES(alias.text)) {
        const struct tl_bytes bytes = tl_row_bytes(row, "numbers");

        out->count = bytes.len / NUMBER_BYTES;
        out->cap = out->count + 1u;
        out->number = tl_mem_new(out->cap, sizeof *out->number);
        for (size_t i = 0; i < out->count * NUMBER_BYTES; i++)
            out->number[i / NUMBER_BYTES] = out->number[i / NUMBER_BYTES] << 8 | bytes.ptr[i];
        break;
    }
    return tl_db_status(records->db, why);
}

enum tl_status tl_mail_position_store(struct tl_workspace *ws, const char *place,
                                      const struct tl_mail_position *position, struct tl_why *why)
{
    const size_t len = position->count * NUMBER_BYTES;
    struct tl_records *records;
    struct tl_alias alias;
    uint8_t *bytes;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    alias = tl_alias_of(records, "folder", place);
    bytes = tl_mem_new(len + 1u, 1);
    for (size_t i = 0; i < len; i++)
        bytes[i] = (uint8_t)(position->number[i / NUMBER_BYTES] >> (56u - 8u * (i % NUMBER_BYTES)));
    tl_db_put(records->db,
              "INSERT INTO mail_position VALUES (?, ?) ON CONFLICT (place) DO UPDATE SET"
              " numbers = excluded.numbers",
              TL_VALUES(alias.text, tl_cell_blob(tl_bytes(bytes, len))));
    tl_mem_free(bytes);
    return tl_db_status(records->db, why);
}
