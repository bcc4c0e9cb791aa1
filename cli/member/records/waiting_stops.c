/* Keeps opt-outs by their address alone, in the records or beside them. */
#include "waiting_stops.h"

#include "base/path.h"
#include "base/today.h"
#include "base/tree.h"

#include "tl/records_place.h"
#include "tl/records_witness.h"

#include <dirent.h>

#define PREFIX    TL_RECORDS_STOP_FILE
#define NAME_TEXT 64u
#define FILES_MAX 2000u /* for links, which anybody can make up */

/* ---- the stop list ---- */

bool tl_last_message_to(struct tl_records *records, const struct tl_addressed *to, char *id,
                        size_t cap)
{
    id[0] = '\0';
    TL_TEXT(end, "%sg", to->address.text);
    TL_FIRST_ROW (
        row, records->db,
        "SELECT id FROM message WHERE address >= ? AND address < ? AND way = ? AND state NOT"
        " IN ('test', 'unsent') ORDER BY time_s DESC LIMIT 1",
        TL_VALUES(to->address.text, end, to->way))
        tl_cell_copy(id, cap, tl_row_cell(row, "id"));
    return id[0] != '\0';
}

static bool list(struct tl_records *records, const struct tl_alias *address, uint32_t way)
{
    return tl_db_run(records->db,
                     "INSERT INTO stopped VALUES (?, ?, ?, ?) ON CONFLICT (address, way) DO UPDATE"
                     " SET cause = excluded.cause, since_s = excluded.since_s"
                     " WHERE excluded.cause > stopped.cause",
                     TL_VALUES(address->text, way, TL_STOP_OPTED_OUT, tl_now_s())) > 0;
}

void tl_stop_list_add(struct tl_records *records, const struct tl_addressed *stop)
{
    char message[NAME_TEXT];
    char id[2u * 16 + 1u];

    if (stop->way == TL_STORED_TEXTS)
        (void)list(records, &stop->address, TL_STORED_VOICE);
    if (!list(records, &stop->address, stop->way) ||
        !tl_last_message_to(records, stop, message, sizeof message))
        return;
    tl_random_hex(id, 16);
    tl_db_put(records->db,
              "INSERT INTO inbound SELECT ?, ?, way, id, address, customer, ?, ?, 0, NULL FROM"
              " message WHERE id = ?",
              TL_VALUES(id, TL_STORED_OPT_OUT, tl_now_s(), tl_now_s(), message));
}

int64_t tl_stop_list_lift(struct tl_records *records, const struct tl_alias *address,
                          const uint32_t *way)
{
    return tl_db_run(
        records->db, "DELETE FROM stopped WHERE address IN (?, ?) AND way >= ? AND way <= ?",
        TL_VALUES(address->text,
                  tl_cell_bytes(tl_bytes(address->text, strnlen(address->text, TL_ALIAS_START))),
                  way != NULL ? *way : 0, way != NULL ? *way : TL_STORED_SOCIAL));
}

/* ---- those that wait ---- */

static void name_of(char out[NAME_TEXT], const struct tl_addressed *stop)
{
    TL_FORMAT_INTO(out, NAME_TEXT, PREFIX "%" PRIu32 "-%s", stop->way, stop->address.text);
}

static bool stop_of(struct tl_addressed *out, const char *name)
{
    const char *way = name + strlen(PREFIX);
    size_t len;

    if (strncmp(name, PREFIX, strlen(PREFIX)) != 0 || way[0] < '0' || way[0] > '9' || way[1] != '-')
        return false;
    len = strlen(way + 2);
    if (len < TL_ALIAS_START || len >= sizeof out->address.text ||
        strspn(way + 2, "0123456789abcdef") != len)
        return false;
    out->way = (uint32_t)(way[0] - '0');
    (void)memcpy(out->address.text, way + 2, len + 1u);
    return true;
}

static bool is_full(const char *folder)
{
    DIR *dir = opendir(folder);
    size_t count = 0;

    while (dir != NULL && count < FILES_MAX && readdir(dir) != NULL) /* NOLINT: its own stream */
        count++;
    if (dir != NULL)
        (void)closedir(dir);
    return count >= FILES_MAX;
}

enum tl_status tl_waiting_stop_add(const char *folder, const struct tl_addressed *stop,
                                   struct tl_why *why)
{
    char name[NAME_TEXT];
    enum tl_status status;

    if (stop->way == TL_STOP_OF_LINK && is_full(folder))
        return tl_why_set(why, TL_ERR_FULL, "too many opt-outs wait for the member's records");
    name_of(name, stop);
    status = tl_records_file_make(folder, name, why);
    return status == TL_OK ? tl_dir_sync(folder, why) : status;
}

bool tl_waiting_stop_is_there(const char *folder, const struct tl_addressed *stop)
{
    char name[NAME_TEXT];

    name_of(name, stop);
    TL_PATH(path, folder, name);
    return tl_file_exists(path);
}

static enum tl_status take(struct tl_records *records, struct tl_addressed stop, struct tl_why *why)
{
    const struct tl_alias link = stop.address;

    tl_db_begin(records->db);
    if (stop.way == TL_STOP_OF_LINK)
        TL_FIRST_ROW (
            row, records->db,
            "SELECT m.address, m.way FROM debtor_link l JOIN message m ON m.id = l.message"
            " WHERE l.id = ?",
            TL_VALUES(link.text)) {
            TL_ROW_COPY(stop.address.text, row, "address");
            stop.way = (uint32_t)tl_row_int(row, "way");
        }
    if (stop.way == TL_STORED_EMAIL || stop.way == TL_STORED_TEXTS || stop.way == TL_STORED_PUSH ||
        stop.way == TL_STORED_SOCIAL)
        tl_stop_list_add(records, &stop);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_waiting_stops_take(struct tl_records *records, const char *folder,
                                     struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE (file, folder, &status, why) {
        struct tl_addressed stop;
        char path[TL_PATH_MAX];

        if (!stop_of(&stop, file.name) || !tl_path_join(path, sizeof path, folder, file.name))
            continue;
        status = take(records, stop, why);
        if (status == TL_OK)
            status = tl_file_remove(path, why);
    }
    return tl_why_wrap(why, status, "cannot take in the opt-outs that waited");
}
