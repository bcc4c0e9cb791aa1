/* Violations, deadlines and complaints: an overview, and each as a list and as CSV. */
#include "pages/areas.h"
#include "pages/case/case.h"
#include "rows.h"
#include "web/words.h"

#include "tl/agency.h"
#include "tl/compliance.h"

#define FEW       5u /* rows of each list in the overview */
#define SOON_DAYS 7

/* ---- asking.  All that a list depends on is in `args`, by which the figures are kept. ---- */

static struct tl_day day_of(const struct tl_json *args, const char *key)
{
    return (struct tl_day){tl_json_get(args, key) != NULL, (int32_t)tl_json_get_int(args, key)};
}

static enum tl_status ask(struct tl_workspace *ws, const struct tl_json *args, struct tl_sink *sink,
                          struct tl_why *why)
{
    const uint32_t limit = (uint32_t)tl_json_get_int(args, "limit");
    const int64_t from = tl_json_get_int(args, "from");
    const struct tl_violations_request violations = {.rule = tl_json_get_chars(args, "rule"),
                                                     .since = day_of(args, "since"),
                                                     .until = day_of(args, "until"),
                                                     .before = from,
                                                     .limit = limit};

    if (tl_json_has_str(args, "list", "violations"))
        return tl_violations(ws, &violations, sink, why);
    if (tl_json_has_str(args, "list", "deadlines"))
        return tl_deadlines(ws, &(struct tl_duties_request){from, limit}, sink, why);
    if (tl_json_has_str(args, "list", "complaints"))
        return tl_open_complaints(ws, &(struct tl_duties_request){from, limit}, sink, why);
    return tl_compliance_totals(ws, sink, why);
}

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = ask(ws, args, sink, why);

    if (status == TL_OK)
        *out = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status;
}

static const struct tl_figures_kind figures = {"compliance", count};

static struct tl_json *args_of(const char *list, uint32_t limit)
{
    return TL_OBJECT(TL_STR("list", list), TL_INT("limit", limit));
}

/* ---- wording ---- */

static struct tl_json *say_word(const char *word)
{
    static const char *const words[][2] = {
        {"dispute_answer", "Answer the dispute"},
        {"bureau_dispute", "Answer the credit bureau’s dispute"},
        {"notice", "Send the validation notice"},
        {"negative_notice", "Tell the consumer of the negative report"},
        {"bureau_update", "Update the credit bureaus"},
        {"court", "Take the suit’s next step"},
        {"cfpb", "CFPB"},
        {"state", "State regulator"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(word, words[i][0]) == 0)
            return tl_json_str(words[i][1]);
    return tl_say_label(word);
}

/* A rule's own words leave its numbers to the policy. */
static struct tl_json *say_rule(const char *text)
{
    static const char blank[] = "so many ";
    char plain[400] = "";
    size_t len = 0;

    for (const char *at; (at = strstr(text, blank)) != NULL && len < sizeof plain;
         text = at + strlen(blank))
        len += (size_t)snprintf(plain + len, sizeof plain - len, "%.*sthe set number of ",
                                (int)(at - text), text);
    if (len < sizeof plain)
        tl_shorten_more(plain, sizeof plain, "%s", text);
    return plain[0] != '\0' ? tl_say_sentence(plain) : tl_json_str("");
}

static void tag_days(struct tl_json *row, int64_t days)
{
    tl_staff_row_tag(row,
                     days < 0    ? tl_say_count(-days, "day late", "days late")
                     : days == 0 ? tl_json_str("Today")
                                 : tl_say_count(days, "day left", "days left"),
                     days <= 0           ? "bad"
                     : days <= SOON_DAYS ? "warn"
                                         : "plain");
}

static struct tl_json *worded(struct tl_page *page, const struct tl_json *row)
{
    static const char *const dates[] = {"date", "deadline_on", "received_on"};
    struct tl_json *out = tl_staff_row_copy(row);

    for (size_t i = 0; i < TL_COUNT(dates); i++)
        tl_json_set(out, dates[i], tl_say_date(tl_json_get(row, dates[i])));
    if (tl_json_get(row, "case") != NULL)
        tl_json_set(out, "number", tl_case_number(row));
    tl_json_set_given(out, "member", tl_page_member(page, tl_json_get_chars(row, "member")));
    if (tl_json_get(row, "days_left") != NULL)
        tag_days(out, tl_json_get_int(row, "days_left"));
    if (tl_json_get(row, "violations") != NULL)
        tl_json_set(out, "violations", tl_say_number(tl_json_get_int(row, "violations")));
    TL_SET(out, TL_TREE("why", say_rule(tl_json_get_str(row, "why"))),
           TL_TREE("about", tl_json_get(row, "about") != NULL
                                ? tl_say_label(tl_json_get_str(row, "about"))
                                : NULL),
           TL_TREE("kind", say_word(tl_json_get_str(row, "kind"))),
           TL_BOOL("privacy", tl_json_has_str(row, "from", "privacy")),
           TL_TREE("from", say_word(tl_json_get_str(row, "from"))));
    return out;
}

/* NULL while the rows are not known. */
static struct tl_json *list_of(struct tl_page *page, const struct tl_json *rows, size_t most)
{
    struct tl_json *list;
    struct tl_json *shown;

    if (rows == NULL)
        return NULL;
    list = tl_json_object();
    shown = tl_json_array();
    for (size_t i = 0; i < tl_json_count(rows) && i < most; i++)
        tl_json_add(shown, worded(page, tl_json_at(rows, i)));
    tl_json_set_bool(list, "has_rows", tl_json_count(rows) > 0);
    tl_json_set(list, "rows", shown);
    return list;
}

/* ---- pages ---- */

static void show_overview(struct tl_page *page)
{
    static const char *const lists[] = {"deadlines", "complaints", "violations"};
    const struct tl_json *totals = tl_page_figures(page, &figures, args_of("totals", 0));

    if (totals != NULL) {
        struct tl_json *out = tl_json_object();

        TL_EACH_MEMBER (member, totals) {
            struct tl_json *total;
            int64_t number;

            if (!tl_json_number(member.value, &number)) {
                tl_json_set(out, member.key, tl_json_keep(member.value));
                continue;
            }
            total = TL_OBJECT(TL_TREE("text", tl_say_number(number)), TL_BOOL("any", number > 0));
            tl_json_set(out, member.key, total);
        }
        tl_json_set(out, "rules", list_of(page, tl_json_get(totals, "rules"), TL_PAGE_ROWS));
        tl_json_set(page->data, "totals", out);
    }
    for (size_t i = 0; i < TL_COUNT(lists); i++)
        tl_json_set(page->data, lists[i],
                    list_of(page, tl_page_figures(page, &figures, args_of(lists[i], FEW)), FEW));
    tl_page_show(page, "staff/compliance", "Compliance");
}

static bool add_day(struct tl_page *page, struct tl_json *args, const char *name)
{
    struct tl_day day;
    const bool valid = tl_staff_page_day(page, name, &day);

    if (day.given)
        tl_json_set_int(args, name, day.days);
    return valid;
}

/* NULL: a filter is wrong, and the page says so. */
static struct tl_json *filtered(struct tl_page *page, const char *list, uint32_t limit)
{
    struct tl_json *args = args_of(list, limit);
    const char *rule = tl_page_value(page, "rule");

    tl_json_set_int(args, "from", limit != 0 ? tl_page_number(page, "from", 0) : 0);
    tl_json_set_given(args, "rule", rule);
    if (add_day(page, args, "since") && add_day(page, args, "until"))
        return args;
    tl_json_free(args);
    return NULL;
}

static struct tl_json *link_of(struct tl_page *page, const char *list, const char *name,
                               const char *value)
{
    TL_TEXT(path, "/compliance/%s", list);

    return tl_page_link_keeping(page, path, "rule since until", name, value);
}

static void add_links(struct tl_page *page, const char *list, const struct tl_json *rows)
{
    const int64_t from = tl_page_number(page, "from", 0);
    const struct tl_json *last = tl_json_at(rows, TL_PAGE_ROWS - 1u);
    char next[24];

    tl_json_set(page->data, "csv", link_of(page, list, "format", "csv"));
    if (from > 0)
        tl_json_set(page->data, "first", link_of(page, list, "from", NULL));
    if (tl_json_count(rows) <= TL_PAGE_ROWS)
        return;
    TL_FORMAT(next, "%lld",
              (long long)(tl_json_get(last, "leaf") != NULL ? tl_json_get_int(last, "leaf")
                                                            : from + TL_PAGE_ROWS));
    tl_json_set(page->data, "next", link_of(page, list, "from", next));
}

static void give_csv(struct tl_page *page, const char *list, struct tl_json *take_args)
{
    struct tl_why why = {0};
    enum tl_status status;
    TL_TEXT(name, "%s.csv", list);

    status = ask(page->ws, take_args, tl_page_csv(page, name), &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    tl_json_free(take_args);
}

static void show_list(struct tl_page *page, const char *list, const char *template,
                      const char *title)
{
    const bool csv = strcmp(tl_page_exact(page, "format"), "csv") == 0;
    struct tl_json *args = filtered(page, list, csv ? 0 : TL_PAGE_ROWS + 1u);
    const struct tl_json *rows;

    if (csv && args != NULL) {
        give_csv(page, list, args);
        return;
    }
    rows = args != NULL ? tl_page_figures(page, &figures, args) : NULL;
    tl_json_set(page->data, "list", list_of(page, rows, TL_PAGE_ROWS));
    add_links(page, list, rows);
    tl_page_show(page, template, title);
}

static void show_violations(struct tl_page *page)
{
    const bool misfits = strcmp(tl_page_exact(page, "rule"), TL_RULE_OF_MISFITS) == 0;

    tl_json_set_bool(page->data, "misfits", misfits);
    show_list(page, "violations", "staff/violations",
              misfits ? "Records that did not fit" : "Violations");
}

static void show_deadlines(struct tl_page *page)
{
    show_list(page, "deadlines", "staff/deadlines", "Deadlines");
}

static void show_complaints(struct tl_page *page)
{
    tl_json_set_bool(page->data, "answers", (page->can & TL_CAN_DECIDE) != 0);
    show_list(page, "complaints", "staff/complaints", "Open complaints");
}

/* A complaint can outlast the member's custody of the debt, and with it the case's page. */
static void answer_complaint(struct tl_page *page)
{
    const struct tl_complaint_request request = {
        .target = {.name = tl_page_exact(page, "case"), .ref = tl_page_value(page, "ref")},
        .answer = true};
    struct tl_why why = {0};
    const enum tl_status status = tl_complaint(page->ws, &request, TL_UNSEEN, &why);

    if (!tl_page_done(page, status, &why, "The complaint is recorded as answered today",
                      "/compliance/complaints"))
        show_complaints(page);
}

const struct tl_page_route tl_compliance_routes[] = {
    {"POST", "/compliance/complaints", answer_complaint, TL_CAN_DECIDE, 0},
    {"GET", "/compliance", show_overview, TL_CAN_VIEW, 0},
    {"GET", "/compliance/violations", show_violations, TL_CAN_VIEW, 0},
    {"GET", "/compliance/deadlines", show_deadlines, TL_CAN_VIEW, 0},
    {"GET", "/compliance/complaints", show_complaints, TL_CAN_VIEW, 0},
    {.method = NULL}};
