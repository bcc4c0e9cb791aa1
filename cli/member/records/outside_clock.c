/* Compares this machine's clock with the dates of other machines. */
#include "outside_clock.h"

#include "base/today.h"
#include "http/http_client.h"
#include "http/outside_dates.h"

#include "tl/basics.h"
#include "tl/entry.h"
#include "tl/json.h"

#include <unistd.h>

#define HOUR_S       3600
#define ASK_AGAIN_S  600
#define UNUSED_S     (45 * TL_DAY_S) /* after which a server is asked no more */
#define TIMEOUT_MS   10000u
#define MACHINE_TEXT 256u

static struct tl_cell machine_cell(char name[MACHINE_TEXT])
{
    memset(name, 0, MACHINE_TEXT);
    (void)gethostname(name, MACHINE_TEXT - 1u);
    return tl_cell_text(name);
}

static bool agrees(int64_t their_s, int64_t our_s)
{
    return llabs(their_s - our_s) <= TL_DAY_S;
}

/* ---- keeping ---- */

static bool is_known(struct tl_db *db, const struct tl_cell key[2],
                     const struct tl_outside_date *date)
{
    const int64_t our_s = tl_db_number(
        db, "SELECT our_s FROM outside_date WHERE machine = ? AND server = ?", key, 2, 0);
    const int64_t their_s = tl_db_number(
        db, "SELECT their_s FROM outside_date WHERE machine = ? AND server = ?", key, 2, 0);

    return llabs(our_s - date->our_s) < HOUR_S && llabs(their_s - date->their_s) < HOUR_S;
}

/* Stores a server's date.  If it agrees with our clock, the dates that disagree are deleted, unless
 * our clock has moved by over a day since we got it. */
static void date_keep(struct tl_db *db, const struct tl_outside_date *date, bool used)
{
    char machine[MACHINE_TEXT];
    const struct tl_cell cells[] = {machine_cell(machine), tl_cell_text(date->server),
                                    tl_cell_int(date->their_s), tl_cell_int(date->our_s),
                                    tl_cell_int(used ? date->their_s : 0)};

    if (is_known(db, cells, date))
        return;
    tl_db_begin(db);
    tl_db_put(db,
              "INSERT INTO outside_date VALUES (?, ?, ?, ?, ?, 0) ON CONFLICT (machine, server) DO"
              " UPDATE SET their_s = excluded.their_s, our_s = excluded.our_s, used_s = CASE"
              " excluded.used_s WHEN 0 THEN outside_date.used_s ELSE excluded.used_s END",
              cells, 5);
    if (agrees(date->their_s, date->our_s) && agrees(date->our_s, tl_now_s()))
        tl_db_put(db,
                  "DELETE FROM outside_date WHERE machine = ? AND (abs(their_s - our_s) > ? OR"
                  " our_s > ? OR (server <> ? AND used_s < ?))",
                  TL_VALUES(cells[0], TL_DAY_S, date->our_s + TL_DAY_S, cells[1],
                            date->their_s - UNUSED_S));
    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
}

static void all_keep(struct tl_records *records, bool used)
{
    struct tl_outside_date date;

    if (records->db == NULL || !tl_outside_date_take(&date))
        return;
    tl_db_reset(records->db);
    do
        date_keep(records->db, &date, used);
    while (tl_outside_date_take(&date));
}

void tl_outside_clock_keep(struct tl_records *records)
{
    all_keep(records, true);
}

/* ---- judging ---- */

struct votes {
    int64_t now_s;
    bool agreed;         /* by some server, in the last day */
    int64_t against_s;   /* the date of one that disagrees; or 0 */
    struct tl_json *due; /* the servers to ask */
};

/* If our clock was set back since a date came, it disagrees only if over a day ahead of now. */
static void vote_take(struct votes *v, const struct tl_db_row *row)
{
    const int64_t their_s = tl_row_int(row, "their_s");
    const int64_t our_s = tl_row_int(row, "our_s");
    const bool set_back = our_s > v->now_s + HOUR_S;
    const bool against = set_back ? their_s > v->now_s + TL_DAY_S : !agrees(their_s, our_s);

    v->agreed = v->agreed || (!against && !set_back && v->now_s - our_s < TL_DAY_S);
    v->against_s = against ? their_s : v->against_s;
    if ((against || their_s - tl_row_int(row, "used_s") < UNUSED_S) &&
        llabs(v->now_s - tl_row_int(row, "asked_s")) >= ASK_AGAIN_S)
        tl_json_add(v->due, tl_json_text(tl_row_bytes(row, "server")));
}

/* The caller frees `due`. */
static struct votes votes_of(struct tl_records *records)
{
    struct votes v = {.now_s = tl_now_s(), .due = tl_json_array()};
    char machine[MACHINE_TEXT];

    tl_outside_clock_keep(records);
    TL_FEW_ROWS (row, records->db,
                 "SELECT server, their_s, our_s, used_s, asked_s FROM outside_date WHERE machine"
                 " = ? ORDER BY their_s",
                 TL_VALUES(machine_cell(machine)))
        vote_take(&v, row);
    return v;
}

bool tl_outside_clock_doubts(struct tl_records *records, char text[TL_WHY_MAX])
{
    const struct votes v = votes_of(records);

    tl_json_free(v.due);
    if (v.agreed || v.against_s == 0)
        return false;
    TL_FORMAT_INTO(text, TL_WHY_MAX,
                   "this machine's clock is over a day from that of a connection or provider, "
                   "whose last date was %s",
                   TL_DATE((int32_t)(v.against_s / TL_DAY_S)));
    return true;
}

int32_t tl_outside_clock_sure_day(struct tl_records *records)
{
    const struct votes v = votes_of(records);

    tl_json_free(v.due);
    return v.agreed || v.against_s == 0 ? TL_DATE_MAX : (int32_t)(v.against_s / TL_DAY_S) - 1;
}

/* ---- asking ---- */

/* Any answer will do, and only its headers are wanted. */
static void ask(const char *server)
{
    uint8_t body[4096];
    struct tl_http_response response = {.body = tl_buf(body, sizeof body)};
    const struct tl_http_request request = {
        .url = server, .get = true, .timeout_ms = TIMEOUT_MS, .tells_date = true};
    const enum tl_status ignored = tl_http_send(&request, &response, &(struct tl_why){0});

    (void)ignored;
}

void tl_outside_clock_renew(struct tl_records *records)
{
    const struct votes v = votes_of(records);
    char machine[MACHINE_TEXT];

    for (size_t i = 0; i < tl_json_count(v.due) && !v.agreed; i++) {
        const char *server = tl_json_chars(tl_json_at(v.due, i));

        if (strncmp(server, "https://", 8) != 0)
            continue;
        tl_db_put(records->db,
                  "UPDATE outside_date SET asked_s = ? WHERE machine = ? AND server = ?",
                  TL_VALUES(v.now_s, machine_cell(machine), server));
        ask(server);
    }
    tl_json_free(v.due);
    all_keep(records, false);
}
