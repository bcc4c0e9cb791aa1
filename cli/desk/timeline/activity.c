/* Adds to a story what the debtor did on the portal. */
#include "private.h"

#include "base/moment.h"
#include "base/today.h"
#include "debtor/activity.h"
#include "pipeline/ways.h"

#define DEEDS_MAX "500" /* of a case, the newest */

static void add_title(struct tl_line *line, const char *kind, int64_t amount_minor)
{
    if (strcmp(kind, TL_DEED_SIGN_IN) == 0) {
        tl_line_add(line, "Signed in to the portal");
        return;
    }
    tl_line_add(line, "On the portal: ");
    tl_line_word(line, kind);
    if (amount_minor == 0)
        return;
    tl_line_add(line, ", ");
    tl_line_money(line, amount_minor);
}

/* kind, time_s, amount_minor, currency, debtor; the message's way, day and offset_min, or -1 */
static void take_deed(struct tl_json *events, const char *case_id, const struct tl_db_row *row)
{
    const bool linked = row->cell[5].number >= 0;
    const struct tl_moment moment =
        tl_moment_of(row->cell[1].number, linked ? (int32_t)row->cell[7].number
                                                 : tl_local_offset_min(row->cell[1].number));
    struct tl_json *event = tl_json_object();
    struct tl_line line = {.currency = row->cell[3].number};
    char text[TL_MOMENT_TEXT];
    char kind[48];

    tl_cell_copy(kind, sizeof kind, &row->cell[0]);
    tl_json_set_str(event, "case", case_id);
    tl_json_set_str(event, "topic", "message");
    add_title(&line, kind, row->cell[2].number);
    tl_line_set(&line, event, "title");
    if (row->cell[4].number > 0) {
        tl_line_add(&line, "Joint debtor ");
        tl_line_number(&line, row->cell[4].number);
        tl_line_add(&line, linked ? ". " : ".");
    }
    if (linked) {
        tl_line_add(&line, "From the ");
        tl_line_add(&line, tl_ways[(uint64_t)row->cell[5].number % TL_ALL_WAYS].word);
        tl_line_add(&line, " of ");
        tl_line_day(&line, (int32_t)row->cell[6].number);
        tl_line_add(&line, ".");
    }
    tl_line_set(&line, event, "detail");
    tl_date_text(text, moment.date);
    tl_json_set_str(event, "date", text);
    tl_moment_text(text, moment.time_s, moment.offset_min);
    tl_json_set_str(event, "at", text);
    tl_json_add(events, event);
}

#define DEED   "SELECT d.kind, d.time_s, d.amount_minor, d.currency, d.debtor, "
#define NEWEST " WHERE d.case_id = ? ORDER BY d.time_s DESC, d.id LIMIT " DEEDS_MAX

void tl_story_deeds(struct tl_timeline *t, const struct tl_json *cases, struct tl_json *events)
{
    TL_EACH_ITEM (item, cases)
        TL_EACH_ROW (row, t->records->db,
                     DEED "coalesce(m.way, -1) AS way, m.day, m.offset_min FROM debtor_deed d"
                          " LEFT JOIN message m ON m.id = d.message" NEWEST,
                     TL_VALUES(tl_json_get_str(item, "case")))
            take_deed(events, tl_json_get_str(item, "case"), row);
}
