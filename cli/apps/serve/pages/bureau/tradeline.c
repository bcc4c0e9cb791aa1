/* Finds a tradeline, shows it, and takes a bureau's decisions about it. */
#include "private.h"

#include "client/names.h"
#include "reporting/casebook.h"
#include "workspace/inside.h"

/* ---- the search ---- */

/* The form is posted, because browsers and proxies keep the address of a GET. */
static void search(const struct tl_credit_side *side, const char **invalid)
{
    static const char *const names[] = {"account", "name", "born", "ssn"};
    struct tl_page *page = side->page;
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_json *rows;
    struct tl_why why = {0};
    enum tl_status status;

    for (size_t i = 0; i < TL_COUNT(names); i++)
        tl_json_set_given(args, names[i], tl_page_value(page, names[i]));
    status = tl_page_run(page, &tl_op_tradeline_search, args, sink, &why);
    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        *invalid = why.field;
        return;
    }
    rows = tl_json_array();
    tl_page_saw(page, NULL);
    TL_EACH_ITEM (row, tl_sink_tree_value(sink)) {
        tl_page_saw(page, tl_json_get_chars(row, "case"));
        tl_json_add(rows, tl_credit_row(side, row));
    }
    TL_SET(page->data, TL_BOOL("searched", true), TL_TREE("rows", rows));
}

void tl_credit_search_page(struct tl_page *page)
{
    static const struct tl_form_field by_number[] = {
        {"account", "Account number", "As the furnisher reported it.", .look = TL_INPUT_TEXT},
        {.name = NULL}};
    static const struct tl_form_field by_name[] = {
        {"name", "Name", "The first and the last name.", .look = TL_INPUT_TEXT},
        {"born", "Date of birth", .look = TL_INPUT_DAY},
        {"ssn", "Or Social Security number", .look = TL_INPUT_SHORT},
        {.name = NULL}};
    struct tl_credit_side side;
    const char *invalid = NULL;

    if (!tl_credit_side_open(&side, page))
        return;
    if (tl_page_is_post(page))
        search(&side, &invalid);
    TL_SET(page->data,
           TL_TREE("by_number",
                   tl_form_tree(page, &(struct tl_form){.fields = by_number, .invalid = invalid})),
           TL_TREE("by_name",
                   tl_form_tree(page, &(struct tl_form){.fields = by_name, .invalid = invalid})));
    tl_page_show(page, "bureau/search", "Find a tradeline");
}

/* ---- one tradeline ---- */

static struct tl_json *args_of(struct tl_page *page)
{
    return TL_OBJECT(TL_STR("tradeline", tl_page_exact(page, "tradeline")));
}

/* The day of this bureau's block, unless it has rescinded it.  The caller frees it. */
static struct tl_json *blocked_on(struct tl_page *page, const char *case_id)
{
    struct tl_casebook *book;
    struct tl_json *day = NULL;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) != TL_OK)
        return NULL;
    TL_FIRST_ROW (row, book->db,
                  "SELECT type, date FROM leaf WHERE case_id = ? AND author = ? AND void = 0 AND"
                  " type IN ('IDTHEFT_BLOCK', 'IDTHEFT_RESCIND') ORDER BY leaf DESC LIMIT 1",
                  TL_VALUES(case_id, page->ws->key.member))
        if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("IDTHEFT_BLOCK")))
            day = tl_json_text(tl_row_bytes(row, "date"));
    return day;
}

/* What a reader must know before anything else: that the tradeline may not be shown in reports. */
static void set_standing(const struct tl_credit_side *side, const struct tl_json *line,
                         const struct tl_json *disputes)
{
    struct tl_page *page = side->page;
    struct tl_json *blocked = side->bureau ? blocked_on(page, tl_json_get_str(line, "case")) : NULL;
    const struct tl_json *barring = NULL;

    TL_EACH_ITEM (dispute, disputes)
        if (tl_json_get_bool(dispute, "deletes") &&
            tl_json_get_int(dispute, "dispute") > tl_json_get_int(barring, "dispute"))
            barring = dispute;
    TL_SET(page->data, TL_TREE("blocked", tl_say_date(blocked)),
           TL_TREE("barring", tl_json_keep(barring)));
    tl_json_free(blocked);
}

/* The newest report comes first, and only that one is answered here. */
static void set_reports(const struct tl_credit_side *side, const struct tl_json *line)
{
    const struct tl_json *newest = tl_json_at(tl_json_get(line, "reports"), 0);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (report, tl_json_get(line, "reports"))
        tl_json_add(rows, tl_credit_row(side, report));
    tl_json_set(side->page->data, "reports", rows);
    if (newest != NULL && !tl_json_has_str(newest, "state", "deleted"))
        tl_json_set(side->page->data, "newest",
                    TL_OBJECT(TL_STR("month", tl_json_get_str(newest, "month")),
                              TL_TREE("when", tl_say_date(tl_json_get(newest, "month"))),
                              TL_BOOL("accepted", tl_json_has_str(newest, "state", "accepted")),
                              TL_BOOL("rejected", tl_json_has_str(newest, "state", "rejected"))));
}

/* A furnisher has a proof for each bureau. */
static void set_proofs(struct tl_page *page)
{
    struct tl_json *proofs = tl_json_array();
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(tl_names(page->ws->client), i, &member); i++) {
        TL_TEXT(id, "%.*s", (int)member.id.len, (const char *)member.id.ptr);

        if ((member.roles & TL_ROLE_BUREAU) != 0)
            tl_json_add(proofs,
                        TL_OBJECT(TL_STR("bureau", id), TL_STR("to", tl_page_member(page, id))));
    }
    tl_json_set(page->data, "proofs", proofs);
}

void tl_credit_tradeline_page(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_credit_disputes list = {"all", "tradeline", .most = TL_PAGE_ROWS};
    const struct tl_json *line;
    struct tl_json *disputes;

    if (!tl_credit_side_open(&side, page) ||
        (line = tl_credit_tradeline(page, tl_page_exact(page, "tradeline"), true)) == NULL)
        return;
    list.value = tl_json_get_str(line, "tradeline");
    disputes = tl_credit_disputes(&side, &list);
    if (disputes == NULL)
        return;
    set_standing(&side, line, disputes);
    set_reports(&side, line);
    set_proofs(page);
    tl_credit_record_set(page, line);
    TL_SET(page->data, TL_TREE("line", tl_credit_row(&side, line)), TL_TREE("disputes", disputes),
           TL_STR("here", list.value));
    tl_page_show(page, "bureau/tradeline", "Tradeline");
}

static const struct tl_json *answer(struct tl_page *page, bool rejects)
{
    const struct tl_json *line = tl_credit_tradeline(page, tl_page_exact(page, "tradeline"), true);
    struct tl_json *args;

    if (line == NULL || !tl_credit_code_is_given(page, rejects))
        return NULL;
    args = tl_page_args(page, &tl_op_bureau_answer, rejects ? "month code" : "month");
    tl_json_share(args, line, "furnisher case");
    return tl_page_change(page, &tl_op_bureau_answer, args);
}

void tl_credit_tradeline_post(struct tl_page *page)
{
    static const struct {
        const char *act;
        const struct tl_operation *operation; /* NULL: it answers the newest report */
        const char *done;
    } acts[] = {{"accept", NULL, "the report is accepted"},
                {"reject", NULL, "the report is rejected, and the furnisher sees your code"},
                {"block", &tl_op_tradeline_block,
                 "the tradeline is blocked.  The furnisher may not report, sell or place the debt"},
                {"rescind", &tl_op_tradeline_rescind,
                 "the block is rescinded.  Tell the consumer within five business days"}};
    struct tl_credit_side side;
    size_t at = 0;

    if (!tl_credit_side_open(&side, page))
        return;
    while (at < TL_COUNT(acts) && strcmp(acts[at].act, tl_page_exact(page, "act")) != 0)
        at++;
    if (at == TL_COUNT(acts)) {
        (void)tl_page_refuse(page, 400, "choose one of the buttons on the tradeline's page");
    } else if ((acts[at].operation != NULL
                    ? tl_page_change(page, acts[at].operation, args_of(page))
                    : answer(page, strcmp(acts[at].act, "reject") == 0)) != NULL) {
        tl_page_notice(page, "%s", acts[at].done);
        tl_credit_go(&side, "tradelines", tl_page_exact(page, "tradeline"));
    } else {
        tl_credit_tradeline_page(page);
    }
}

/* A furnisher names the bureau, because each has a trail of its own. */
void tl_credit_proof_file(struct tl_page *page)
{
    struct tl_credit_side side;
    const struct tl_json *line;
    struct tl_json *args;

    if (!tl_credit_side_open(&side, page) ||
        (line = tl_credit_tradeline(page, tl_page_exact(page, "tradeline"), true)) == NULL)
        return;
    args = tl_page_args(page, &tl_op_tradeline_proof, side.bureau ? "" : "bureau");
    tl_json_share(args, line, "tradeline");
    tl_json_set_str(args, TL_PURPOSE, "proof");
    TL_TEXT(name, "tradeline-%.12s.html", tl_json_get_str(line, "case"));
    (void)tl_page_download(page, &tl_op_tradeline_proof, args, name);
}
