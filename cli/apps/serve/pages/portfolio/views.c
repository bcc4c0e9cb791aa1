/* The words for each figure, and its table, in which every number leads to its cases. */
#include "portfolio.h"

#include "pages/areas.h"
#include "web/words.h"

/* clang-format off */
#define SHOWN(KEY, LABEL)        {.key = (KEY), .label = (LABEL)}
#define HIDDEN(KEY, LABEL)       {.key = (KEY), .label = (LABEL), .hidden = true}
#define RATE(KEY, LABEL, BEHIND) {.key = (KEY), .label = (LABEL), .behind = (BEHIND)}
#define AFTER(days, LABEL) \
    RATE("recovery_" #days "_bp", LABEL, "within_" #days "_minor"), \
    HIDDEN("within_" #days "_minor", "Recovered in the first " #days " days")
#define RESOLVED \
    SHOWN("resolved", "Resolved"), RATE("without_staff_bp", "Resolved without staff", "resolved_without_staff"), \
    HIDDEN("resolved_without_staff", "Resolved without staff")
#define OVER_TIME \
    {SHOWN("collected_minor", "Collected"), SHOWN("without_staff_minor", "Without staff"), \
     SHOWN("with_staff_minor", "With staff"), SHOWN("by_agencies_minor", "By agencies"), RESOLVED}
#define PARTNER \
    {SHOWN("cases", "Open cases"), SHOWN("owed_minor", "Open balances"), SHOWN("worked_minor", "Balance worked"), \
     SHOWN("recovered_minor", "Recovered"), RATE("recovery_bp", "Recovery", "recovered_minor"), \
     SHOWN("base_90_minor", "Placed 90+ days ago"), AFTER(90, "First 90 days")}

static const struct tl_view views[] = {
    {TL_REPORT_BY_WEEK, "Collected each week", "Week of", OVER_TIME},
    {TL_REPORT_BY_MONTH, "Collected each month", "Month", OVER_TIME},
    {TL_REPORT_BY_MOVE, "Roll rates", "30 days ago",
     {SHOWN("cases", "Cases"), SHOWN("owed_minor", "Owed then"), SHOWN("paid", "Paid"),
      SHOWN("better", "Better"), SHOWN("same", "Same"), SHOWN("worse", "Worse"),
      SHOWN("ended", "Ended"), RATE("roll_bp", "Roll rate", "worse")}},
    {TL_REPORT_BY_PLACEMENT, "Share recovered, by month of placement", "Placed in",
     {SHOWN("placed_minor", "Placed"), AFTER(30, "30 days"), AFTER(60, "60"), AFTER(90, "90"),
      AFTER(120, "120"), AFTER(150, "150"), AFTER(180, "180"),
      RATE("recovery_bp", "So far", "recovered_minor"), HIDDEN("recovered_minor", "Recovered so far")}},
    {TL_REPORT_BY_AGENCY, "Agencies", "Agency", PARTNER},
    {TL_REPORT_BY_CREDITOR, "By creditor", "Creditor", PARTNER},
    {TL_REPORT_BY_COLLECTOR, "Collectors", "Collector",
     {SHOWN("contacts", "Contacts"), SHOWN("conversations", "Conversations"), SHOWN("promises", "Promises"),
      SHOWN("kept", "Kept"), SHOWN("broken", "Broken"), RATE("kept_bp", "Share kept", "kept"),
      SHOWN("collected_minor", "Collected")}},
    {TL_REPORT_BY_STRATEGY, "Strategies", "Strategy",
     {SHOWN("cases", "Open cases"), SHOWN("owed_minor", "Open balances"), SHOWN("collected_minor", "Collected"),
      RATE("collected_bp", "Rate", "collected_minor"), RESOLVED}}};
/* clang-format on */

const struct tl_view *tl_view_by(enum tl_report_by by)
{
    for (size_t i = 0; i < TL_COUNT(views); i++)
        if (views[i].by == by)
            return &views[i];
    return NULL;
}

const struct tl_view *tl_view_named(const char *name)
{
    enum tl_report_by by;

    return name != NULL && tl_report_by_named(name, &by, &(struct tl_why){0}) == TL_OK
               ? tl_view_by(by)
               : NULL;
}

const struct tl_view_column *tl_view_column(const struct tl_view *view, const char *key)
{
    for (const struct tl_view_column *c = view->column; key != NULL && c->key != NULL; c++)
        if (strcmp(c->key, key) == 0)
            return c;
    return NULL;
}

/* ---- the first column ---- */

static struct tl_json *band_name(const char *band)
{
    const char *dash = strchr(band, '-');

    if (dash != NULL)
        return tl_say("%.*s to %s days", (int)(dash - band), band, dash + 1);
    if (strcmp(band, "180+") == 0)
        return tl_say("180 days or more");
    return tl_say_label(strcmp(band, "current") == 0 ? "not yet due" : band);
}

struct tl_json *tl_view_row_name(const struct tl_view *view, struct tl_page *page,
                                 const char *value)
{
    const char *version = strrchr(value, '@');
    struct tl_json *text;
    struct tl_json *date;

    if (strcmp(value, TL_PORTFOLIO_UNKNOWN) == 0)
        return tl_say(view->by == TL_REPORT_BY_COLLECTOR ? "Author not known"
                                                         : "Accounts you no longer have");
    if (view->by == TL_REPORT_BY_MOVE)
        return band_name(value);
    if (view->by == TL_REPORT_BY_STRATEGY && version != NULL)
        return tl_say("%.*s, version %s", (int)(version - value), value, version + 1);
    if (view->by == TL_REPORT_BY_COLLECTOR && strncmp(value, "(key ", 5) == 0)
        return tl_say("Not a staff account (%.4s)", value + 5);
    if (view->by == TL_REPORT_BY_AGENCY || view->by == TL_REPORT_BY_CREDITOR)
        return tl_json_str(tl_page_member(page, value));
    text = tl_json_str(value);
    if (view->by != TL_REPORT_BY_WEEK && view->by != TL_REPORT_BY_MONTH &&
        view->by != TL_REPORT_BY_PLACEMENT)
        return text;
    date = tl_say_date(text);
    tl_json_free(text);
    return date;
}

static const char *first_value(const struct tl_shown *shown, const struct tl_json *row)
{
    return tl_json_get_chars(
        row, tl_report_shape(TL_REPORT_PORTFOLIO, shown->view->by)->section[0].columns->key);
}

struct tl_json *tl_shown_name(const struct tl_shown *shown, const struct tl_json *row)
{
    const char *person = tl_json_get_chars(row, "collector");

    if (row == shown->total)
        return tl_say("All");
    return tl_view_row_name(shown->view, shown->names,
                            person != NULL ? person : first_value(shown, row));
}

/* ---- cells ---- */

const struct tl_json *tl_shown_row(const struct tl_shown *shown, size_t index)
{
    return tl_json_at(shown->all, shown->first + index);
}

struct tl_json *tl_portfolio_cell(const char *label, bool figure, struct tl_json *text,
                                  struct tl_json *link)
{
    return TL_OBJECT(TL_STR("label", label), TL_BOOL("figure", figure),
                     TL_TREE("text", text != NULL ? text : tl_json_str("")), TL_TREE("link", link));
}

/* The link has the row's own dates, so it leads to the same days tomorrow. */
static struct tl_json *link_of(const struct tl_shown *shown, const struct tl_json *row,
                               const char *column)
{
    const enum tl_report_by by = shown->view->by;
    const bool whole = row == shown->total || by == TL_REPORT_BY_WEEK || by == TL_REPORT_BY_MONTH;
    char currency[24];

    TL_FORMAT(currency, "%03" PRId64, tl_json_get_int(row, "currency"));
    return TL_LINK("/portfolio/cases", "figure", tl_name_of(&tl_report_by_words, by), "column",
                   column, "row", whole ? NULL : first_value(shown, row), "since",
                   tl_json_get_chars(row, "since"), "until", tl_json_get_chars(row, "until"),
                   "currency", currency, "period", shown->period);
}

static struct tl_json *words_of(const struct tl_shown *shown, const struct tl_json *row,
                                const struct tl_view_column *column)
{
    const int64_t value = tl_json_get_int(row, column->key);

    if (column->behind != NULL)
        return tl_json_get(row, column->key) != NULL ? tl_say_rate(value) : tl_say("–");
    return strstr(column->key, "_minor") != NULL ? tl_say_money(value, shown->currency)
                                                 : tl_say_number(value);
}

struct tl_json *tl_shown_cell(const struct tl_shown *shown, const struct tl_json *row,
                              const char *key)
{
    const struct tl_view_column *column = tl_view_column(shown->view, key);
    const char *behind = column->behind != NULL ? column->behind : key;

    return tl_portfolio_cell(column->label, true, words_of(shown, row, column),
                             tl_json_get_int(row, behind) != 0 ? link_of(shown, row, behind)
                                                               : NULL);
}

/* ---- the table ---- */

/* Most members have no agency, and young placements have no late rates. */
static bool is_shown(const struct tl_shown *shown, const struct tl_view_column *column)
{
    if (strcmp(column->key, "by_agencies_minor") == 0)
        return tl_json_get_int(shown->total, column->key) != 0;
    if (shown->view->by == TL_REPORT_BY_PLACEMENT && tl_json_get(shown->total, column->key) == NULL)
        return false;
    return !column->hidden;
}

static struct tl_json *row_of(const struct tl_shown *shown, const struct tl_json *row)
{
    struct tl_json *out = tl_json_object();
    struct tl_json *cells = tl_json_array();

    for (const struct tl_view_column *c = shown->view->column; c->key != NULL; c++)
        if (is_shown(shown, c))
            tl_json_add(cells, tl_shown_cell(shown, row, c->key));
    tl_json_set(out, "head", tl_portfolio_cell("", false, tl_shown_name(shown, row), NULL));
    tl_json_set(out, "cells", cells);
    return out;
}

static struct tl_json *rows_of(const struct tl_shown *shown, size_t from, size_t to)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = from; i < to; i++)
        tl_json_add(rows, row_of(shown, tl_shown_row(shown, i)));
    return rows;
}

struct tl_json *tl_shown_table(const struct tl_shown *shown)
{
    struct tl_json *table;
    struct tl_json *headings;

    if (shown->total == NULL)
        return NULL;
    table = tl_json_object();
    headings = tl_json_array();
    tl_json_add(headings, tl_portfolio_cell(shown->view->head, false, NULL, NULL));
    for (const struct tl_view_column *c = shown->view->column; c->key != NULL; c++)
        if (is_shown(shown, c))
            tl_json_add(headings, tl_portfolio_cell(c->label, true, NULL, NULL));
    TL_SET(table, TL_STR("caption", shown->view->title),
           TL_TREE("csv", TL_LINK("/portfolio/figures.csv", "amounts", "plain", "figure",
                                  tl_name_of(&tl_report_by_words, shown->view->by), "period",
                                  shown->period)),
           TL_TREE("headings", headings), TL_TREE("rows", rows_of(shown, 0, shown->count)));
    if (shown->count > 1)
        tl_json_set(table, "sums",
                    TL_OBJECT(TL_TREE("rows", rows_of(shown, shown->count, shown->count + 1))));
    return table;
}
