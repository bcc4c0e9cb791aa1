/* Says for each state whether the member may collect there, and which agencies may. */
#include "private.h"

#include "base/today.h"
#include "result/emit.h"
#include "wording/state_areas.h"
#include "workspace/inside.h"

#include "tl/state_tables.h"

static const struct tl_column place_columns[] = {
    TL_COLUMN("state", "state", TEXT, .rank = 1), TL_COLUMN("name", "name", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("adopted", "adopted", FLAG, .rank = 3),
    /* yes, no_table, not_reviewed or no_license */
    TL_COLUMN("collect", "you collect", WORD, .rank = 1),
    /* The same of a placement, or licensed: only with one of `agencies` */
    TL_COLUMN("place", "you place", WORD, .rank = 2),
    TL_COLUMN("agencies", "licensed agencies", TREE),
    TL_COLUMN("blocked", "blocked debts", NUMBER, .rank = 2),
    /* What the shipped table would do: adds or replaces */
    TL_COLUMN("offer", "shipped table", WORD, .sparse = true),
    /* Of the shipped table if it is offered, else of the one in force */
    TL_COLUMN("unreviewed", "unreviewed rows", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("unopened", "rows without the statute's text", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("rows", "rows", TREE), TL_COLUMN_END};
static const struct tl_column proposal_columns[] = {
    TL_COLUMN("tables", "tables", NUMBER),
    TL_COLUMN("states", "states", TREE),
    TL_COLUMN("shipped", "as shipped", FLAG),
    TL_COLUMN("accepts_unreviewed", "unreviewed rows apply", FLAG),
    TL_COLUMN("approvals", "approvals", NUMBER, .rank = 2),
    TL_COLUMN("quorum", "needed", NUMBER, .rank = 2),
    TL_COLUMN("approved", "by you", FLAG),
    TL_COLUMN("change", "change", TEXT, .rank = 1),
    TL_COLUMN_END};
const struct tl_shape tl_state_tables_shape = {
    "state_tables",
    "States",
    {{.key = "places", .list = true, .columns = place_columns},
     {.key = "proposals", .title = "Proposed", .list = true, .columns = proposal_columns}}};

struct place_lookup {
    struct tl_state_tables shelf;
    struct tl_states states;
    const char *self;
    struct tl_json *licenses; /* by area, then by member */
    struct tl_json *blocked;  /* by area */
};

/* ---- the reporting database ---- */

static enum tl_status read_book(struct tl_workspace *ws, const struct place_lookup *l,
                                struct tl_why *why)
{
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, book->db,
                 "SELECT body FROM leaf WHERE case_id IS NULL AND type = 'LICENCE' AND void = 0"
                 " ORDER BY leaf",
                 NULL, 0) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
        struct tl_json *members =
            tl_json_keep(tl_json_get(l->licenses, tl_json_get_str(body, "area")));

        members = members != NULL ? members : tl_json_object();
        tl_json_set(members, tl_json_get_str(body, "member"), tl_json_keep(body));
        tl_json_set(l->licenses, tl_json_get_str(body, "area"), members);
        tl_json_free(body);
    }
    TL_EACH_ROW (
        row, book->db,
        "SELECT place, count(DISTINCT case_id) AS debts FROM held WHERE state = 'waits' AND"
        " law <> '' GROUP BY place",
        NULL, 0) {
        char area[TL_AREA_TEXT];

        TL_ROW_COPY(area, row, "place");
        tl_json_set_int(l->blocked, area, tl_row_int(row, "debts"));
    }
    return tl_db_status(book->db, why);
}

/* ---- licensing ---- */

/* Worst last. */
enum need { FREE, LICENSE, REVIEW, TABLE };
static const char *const need_words[] = {"yes", "no_license", "not_reviewed", "no_table"};

static enum need need_of_row(const struct tl_shelf_place *place, const struct tl_law_row *row)
{
    if (row->from_on > tl_today() || (row->until_on != TL_DATE_NONE && row->until_on < tl_today()))
        return FREE;
    if (row->reviewed[0] == '\0' && !place->unreviewed_count)
        return REVIEW;
    return row->number[0] != 0 ? LICENSE : FREE;
}

/* Of a debt without a product.  A city's debts fall under its state's rows too, and a creditor only
 * under those that say so. */
static enum need need_in(const struct tl_state_tables *shelf, const char *area, bool collector)
{
    enum need worst = FREE;
    bool any = false;

    for (const struct tl_shelf_place *p = shelf->place; p < shelf->place + shelf->count; p++) {
        if (p->in_force == NULL || strchr(p->area, '-') == NULL ||
            !tl_law_lies_in(tl_bytes_str(area), p->area))
            continue;
        for (uint32_t i = 0; i < p->in_force->rows; i++) {
            const struct tl_table_row *row = &p->in_force->row[i];

            if (row->law.rule != TL_LAW_US_11 || row->product[0] != '\0' ||
                (!collector && !row->creditors))
                continue;
            any = true;
            if (need_of_row(p, &row->law) > worst)
                worst = need_of_row(p, &row->law);
        }
    }
    return any || !collector ? worst : TABLE;
}

static void set_standing(struct tl_json *row, const struct place_lookup *l, const char *area)
{
    const struct tl_json *licenses = tl_json_get(l->licenses, area);
    const enum need own = need_in(&l->shelf, area, l->states.collector);
    const enum need agency = need_in(&l->shelf, area, true);
    const bool has_own = tl_license_in_force(tl_json_get(licenses, l->self), tl_today());
    struct tl_json *others = tl_json_array();

    TL_EACH_MEMBER (each, licenses)
        if (strcmp(each.key, l->self) != 0 && tl_license_in_force(each.value, tl_today()))
            tl_json_add(others, tl_json_str(each.key));
    tl_json_set_str(row, "collect", need_words[own == LICENSE && has_own ? FREE : own]);
    tl_json_set_str(row, "place",
                    agency == LICENSE && tl_json_count(others) > 0 ? "licensed"
                                                                   : need_words[agency]);
    if (l->states.collector) { /* the others are its rivals */
        tl_json_free(others);
        others = tl_json_array();
    }
    tl_json_set(row, "agencies", others);
}

/* ---- a place ---- */

static struct tl_json *row_of(const struct tl_table_row *row)
{
    const struct tl_law_rule *rule = tl_law_rule((enum tl_law)row->law.rule);
    struct tl_json *out = TL_OBJECT(TL_STR("rule", rule->id), TL_STR("says", rule->says),
                                    TL_STR("product", row->product));

    for (uint32_t i = 0; i < TL_LAW_NUMBERS_MAX && rule->number[i] != NULL; i++)
        tl_json_set_int(out, rule->number[i], row->law.number[i]);
    TL_SET(out, TL_STR("source", row->source), TL_BOOL("opened", row->opened_on != TL_DATE_NONE),
           TL_STR("reviewed", row->law.reviewed));
    return out;
}

static void set_rows(struct tl_json *out, const struct tl_law_table *table)
{
    struct tl_json *rows = tl_json_array();
    int64_t unreviewed = 0;
    int64_t unopened = 0;

    for (uint32_t i = 0; table != NULL && i < table->rows; i++) {
        unreviewed += table->row[i].law.reviewed[0] == '\0';
        unopened += table->row[i].opened_on == TL_DATE_NONE;
        tl_json_add(rows, row_of(&table->row[i]));
    }
    TL_SET(out, TL_INT("unreviewed", unreviewed), TL_INT("unopened", unopened),
           TL_TREE("rows", rows));
}

static struct tl_json *place_of(const struct place_lookup *l, const struct tl_shelf_place *place)
{
    const enum tl_shelf_offer offer = tl_shelf_offer(&l->shelf, place);
    char name[TL_AREA_NAME_TEXT];
    struct tl_json *row =
        TL_OBJECT(TL_STR("state", place->area), TL_STR("name", tl_area_name(name, place->area)),
                  TL_BOOL("adopted", place->in_force != NULL));

    set_standing(row, l, place->area);
    tl_json_set_int(row, "blocked", tl_json_get_int(l->blocked, place->area));
    if (offer != TL_OFFER_OF_NOTHING)
        tl_json_set_str(row, "offer", offer == TL_OFFER_ADDS ? "adds" : "replaces");
    set_rows(row, offer != TL_OFFER_OF_NOTHING ? place->shipped : place->in_force);
    return row;
}

enum tl_status tl_state_tables_show(struct tl_workspace *ws, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct place_lookup l = {.licenses = tl_json_object(), .blocked = tl_json_object()};
    struct tl_json *sections[] = {tl_json_array(), tl_json_array()};
    enum tl_status status = tl_shelf_open(&l.shelf, ws, why);

    l.self = ws->key.member;
    if (status == TL_OK)
        status = tl_states_open(&l.states, ws, why);
    if (status == TL_OK)
        status = read_book(ws, &l, why);
    if (status == TL_OK)
        status = tl_state_proposals(ws, &l.shelf, sections[1], why);
    for (size_t i = 0; i < l.shelf.count && status == TL_OK; i++)
        if (strncmp(l.shelf.place[i].area, "US-", 3) == 0)
            tl_json_add(sections[0], place_of(&l, &l.shelf.place[i]));
    tl_shelf_close(&l.shelf);
    tl_json_free(l.states.tree);
    tl_json_free(l.licenses);
    tl_json_free(l.blocked);
    return tl_emit_if_ok(status, sink, &tl_state_tables_shape, sections, why);
}
