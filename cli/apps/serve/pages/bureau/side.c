/* Finds out on which side of credit reporting a page is, and words the rows that both sides list.
 */
#include "private.h"

#include "base/currency.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/url.h"
#include "pages/case/case.h"
#include "workspace/bureau_work.h"
#include "workspace/inside.h"

bool tl_credit_side_open(struct tl_credit_side *side, struct tl_page *page)
{
    const bool bureau = strncmp(page->ask->target, "/compliance/", strlen("/compliance/")) != 0;

    *side = (struct tl_credit_side){page, bureau, bureau ? "/bureau" : "/compliance/bureaus"};
    TL_SET(page->data, TL_STR("base", side->base), TL_BOOL("as_bureau", bureau));
    return !bureau || tl_member_bureau_role(page->ws) != TL_NO_BUREAU ||
           tl_page_refuse(page, 403,
                          "this page is for a credit bureau.  What you report to the bureaus is "
                          "under Compliance, Credit reporting");
}

/* A dispute from before rules 15 does not say who must answer it. */
bool tl_credit_side_has(const struct tl_credit_side *side, const struct tl_json *row)
{
    const char *member = tl_json_get_chars(row, side->bureau ? "bureau" : "furnisher");

    return member != NULL ? strcmp(member, side->page->ws->key.member) == 0 : !side->bureau;
}

void tl_credit_go(const struct tl_credit_side *side, const char *folder, const char *name)
{
    struct tl_draft path = {0};

    tl_draft_print(&path, "%s/%s/", side->base, folder);
    tl_url_add_value(&path, name);
    tl_page_go(side->page, "%s", path.text);
    tl_mem_free(path.text);
}

enum tl_status tl_credit_count(struct tl_workspace *ws, const struct tl_operation *operation,
                               struct tl_json **out, struct tl_why *why)
{
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_operation_call(
        ws, &(struct tl_arguments){.operation = operation, .args = args}, sink, why);

    if (status == TL_OK)
        *out = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    tl_json_free(args);
    return status;
}

void tl_credit_days(struct tl_json *to, const struct tl_json *row, const char *keys)
{
    for (size_t len; (len = strcspn(keys, " ")) > 0; keys += len + (keys[len] == ' ')) {
        TL_TEXT(key, "%.*s", (int)len, keys);

        tl_json_set(to, key, tl_say_date(tl_json_get(row, key)));
    }
}

static void set_state(struct tl_json *to, const struct tl_json *row)
{
    static const char *const states[][3] = {{"waiting", "Not answered yet", "warn"},
                                            {"accepted", "Accepted", "good"},
                                            {"rejected", "Rejected", "bad"},
                                            {"deleted", "Deleted", "plain"},
                                            {"missing", "Has not arrived", "warn"}};
    const char *code = tl_json_get_chars(row, "code");

    for (size_t i = 0; i < TL_COUNT(states); i++)
        if (tl_json_has_str(row, "state", states[i][0]))
            tl_staff_row_tag(
                to, code != NULL ? tl_say("%s: %s", states[i][1], code) : tl_json_str(states[i][1]),
                states[i][2]);
}

/* The ledger has an account status as a number, and a file as two characters. */
struct tl_json *tl_credit_status_words(const struct tl_json *row)
{
    TL_TEXT(digits, "%02d", (int)tl_json_get_int(row, "status"));
    const char *code = tl_json_get_chars(row, "status");

    return tl_credit_value_words("AccountStatus", code != NULL                          ? code
                                                  : tl_json_get_int(row, "status") != 0 ? digits
                                                                                        : "");
}

struct tl_json *tl_credit_row(const struct tl_credit_side *side, const struct tl_json *row)
{
    struct tl_json *out = tl_staff_row_copy(row);
    const char *tradeline = tl_json_get_chars(row, "tradeline");

    tl_json_set_given(out, "from", tl_page_member(side->page, tl_json_get_chars(row, "furnisher")));
    tl_json_set_given(out, "to", tl_page_member(side->page, tl_json_get_chars(row, "bureau")));
    if (tl_json_get(row, "case") != NULL)
        tl_json_set(out, "number", tl_case_number(row));
    if (tradeline != NULL && (side->page->can & TL_CAN_PERSONAL) != 0)
        tl_json_set(out, "link", tl_say("%s/tradelines/%s", side->base, tradeline));
    if (tl_json_get(row, "balance_minor") != NULL)
        tl_json_set(out, "balance", tl_say_money(tl_json_get_int(row, "balance_minor"), TL_USD));
    TL_SET(out, TL_TREE("reported_as", tl_credit_status_words(row)),
           TL_TREE("when", tl_say_date(tl_json_get(row, "month"))));
    set_state(out, row);
    return out;
}

const struct tl_json *tl_credit_tradeline(struct tl_page *page, const char *name, bool needed)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        tl_page_run(page, &tl_op_tradeline, TL_OBJECT(TL_STR("tradeline", name)), sink, &why);

    if (status != TL_OK) {
        if (needed)
            (void)tl_page_fail(page, status, &why);
        return NULL;
    }
    tl_page_saw(page, tl_json_get_chars(tl_sink_tree_value(sink), "case"));
    return tl_sink_tree_value(sink);
}
