/* The connections to the books and the bank, how each stands, and its differences. */
#include "private.h"

#include "office_settings/changes.h"

/* ---- words ---- */

static void state_set(struct tl_json *words, const struct tl_json *row)
{
    static const char *const states[][3] = {
        {"unfinished", "Not finished", "warn"}, {"new", "Not read yet", "info"},
        {"working", "Working", "good"},         {"question", "Needs an answer", "warn"},
        {"failing", "Failing", "bad"},          {"disconnected", "Disconnected", "bad"},
        {"stale", "Out of date", "bad"}};

    for (size_t i = 0; i < TL_COUNT(states); i++) {
        if (!tl_json_has_str(row, "state", states[i][0]))
            continue;
        tl_json_set_bool(words, states[i][0], true);
        tl_json_set_str(words, "state", states[i][1]);
        tl_json_set_str(words, "tone", states[i][2]);
    }
}

/* For settings/parts/connection. */
static struct tl_json *words_of(const struct tl_json *row)
{
    static const char *const copied[] = {"name",  "vendor", "system", "company",
                                         "holds", "asked",  "busy",   "bank"};
    const char *remedy = tl_json_get_str(row, "remedy");
    struct tl_json *words = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(copied); i++)
        tl_json_share_given(words, row, copied[i]);
    state_set(words, row);
    if (tl_json_get_chars(row, "read_at") != NULL)
        tl_json_set(words, "read_at", tl_say_date(tl_json_get(row, "read_at")));
    if (remedy[0] != '\0')
        tl_json_set(words, "trouble", tl_say_sentence(tl_json_get_str(row, "problem")));
    if (strcmp(remedy, "advice") == 0)
        tl_json_set(words, "advice", tl_say_sentence(tl_json_get_str(row, "advice")));
    TL_SET(words, TL_BOOL("passing", strcmp(remedy, "wait") == 0),
           TL_BOOL("rights", strcmp(remedy, "rights") == 0),
           TL_BOOL("closing", strcmp(remedy, "allow_closing") == 0),
           TL_BOOL("terms", tl_json_has_str(row, "state", "question") && remedy[0] != '\0' &&
                                strncmp(remedy, "allow_", 6) != 0));
    TL_SET(words, TL_BOOL("unsent_held", tl_json_has_str(row, "unsent", "hold")),
           TL_BOOL("unsent_reminded", tl_json_has_str(row, "unsent", "remind")),
           TL_BOOL("unsent_undecided", tl_json_has_str(row, "unsent", "undecided")),
           TL_BOOL("own_on", tl_json_has_str(row, "own_reminders", "on")),
           TL_BOOL("own_unknown", tl_json_has_str(row, "own_reminders", "unknown")));
    if (tl_json_get_int(row, "blocked") > 0)
        tl_json_set(words, "blocked",
                    tl_say_count(tl_json_get_int(row, "blocked"), "change waits", "changes wait"));
    if (tl_json_get_int(row, "doubts") > 0)
        tl_json_set(words, "doubts",
                    tl_say_count(tl_json_get_int(row, "doubts"), "payment", "payments"));
    return words;
}

static void answers_set(struct tl_json *to, const struct tl_json *row)
{
    TL_TEXT(word, " %s ", tl_json_get_str(row, "waits_for"));

    tl_json_share_given(to, row, "mark");
    TL_SET(to, TL_TREE("paid", tl_say_date(tl_json_get(row, "paid_on"))),
           TL_TREE("reason", tl_say_sentence(tl_json_get_str(row, "cause"))),
           TL_TREE("remedy", tl_say_sentence(tl_json_get_str(row, "remedy"))),
           TL_BOOL("may_agree", strstr(" due unanswered account twice ", word) == NULL),
           TL_BOOL("may_write",
                   strstr(" locked twin copy twice charged deleted changed ", word) != NULL));
}

/* Totals, differences and waiting payments all compare two amounts. */
static void amounts_set(struct tl_page *page, const struct tl_json *shown, const char *key)
{
    const struct tl_json *rows = tl_json_get(shown, key);
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        const int64_t differences = tl_json_get_int(row, "differences");
        struct tl_json *item = TL_OBJECT(TL_TREE("books", tl_say_row_amount(row, "books_minor")));

        tl_json_set(item, "ours", tl_say_row_amount(row, "ours_minor"));
        tl_json_share_given(item, row, "case");
        tl_json_share_given(item, row, "number");
        if (differences > 0)
            tl_json_set(item, "differing", tl_say_number(differences));
        if (tl_json_get_chars(row, "reason") != NULL)
            tl_json_set(item, "reason", tl_say_sentence(tl_json_get_str(row, "reason")));
        if (tl_json_get_chars(row, "mark") != NULL)
            answers_set(item, row);
        if (tl_json_get_chars(row, "case") != NULL)
            tl_page_saw(page, tl_json_get_str(row, "case"));
        tl_json_add(items, item);
    }
    tl_json_set(page->data, key, items);
}

/* ---- pages ---- */

void tl_connections_page(struct tl_page *page)
{
    const struct tl_json *result =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_connect_list, NULL) : NULL;
    struct tl_json *items;

    if (result == NULL)
        return;
    items = tl_json_array();
    TL_EACH_ITEM (row, tl_json_get(result, "connections"))
        tl_json_add(items, words_of(row));
    TL_SET(page->data, TL_TREE("connections", items), TL_TREE("systems", tl_connect_offers(false)),
           TL_TREE("banks", tl_connect_offers(true)));
    tl_page_show(page, "settings/connections", "Connections");
}

static void connection_set(struct tl_page *page, const struct tl_json *shown)
{
    const struct tl_json *writes = tl_json_get(shown, "writes");
    const struct tl_json *totals = tl_json_get(shown, "totals");
    int64_t differences = 0;

    tl_json_set(page->data, "connection", words_of(shown));
    amounts_set(page, shown, "totals");
    amounts_set(page, shown, "differences");
    amounts_set(page, shown, "waiting");
    TL_EACH_ITEM (total, totals)
        differences += tl_json_get_int(total, "differences");
    tl_json_set_bool(page->data, "cut",
                     differences > (int64_t)tl_json_count(tl_json_get(shown, "differences")));
    tl_json_set_bool(
        page->data, "writes",
        tl_json_get(writes, "account") != NULL || tl_json_get(writes, "receipts") != NULL ||
            tl_json_get(writes, "typed") != NULL || tl_json_get(writes, "agency") != NULL);
}

void tl_connection_page(struct tl_page *page)
{
    const struct tl_json *shown = tl_settings_frame(page) != NULL
                                      ? tl_page_ask(page, &tl_op_connect_show,
                                                    tl_page_args(page, &tl_op_connect_show, "name"))
                                      : NULL;

    if (shown == NULL)
        return;
    connection_set(page, shown);
    tl_page_show(page, "settings/connection", "Connection");
}

/* A poll can take minutes, so the routine makes it. */
void tl_connection_read_post(struct tl_page *page)
{
    const char *allow = tl_page_exact(page, "allow");
    const struct tl_poll_request request = {.name = tl_page_exact(page, "name"),
                                            .allow_closing = strcmp(allow, "closing") == 0,
                                            .allow_protected = strcmp(allow, "protected") == 0,
                                            .policy = tl_page_value(page, "policy"),
                                            .debt_class = tl_page_value(page, "class"),
                                            .jurisdiction = tl_page_value(page, "jurisdiction"),
                                            .unsent = tl_page_value(page, "unsent"),
                                            .reminders_checked = strcmp(allow, "reminders") == 0};
    struct tl_why why = {0};
    const enum tl_status status = tl_connect_ask(page->ws, &request, &why);

    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_changes_ring(page->ws);
    tl_page_notice(page, "the daily routine reads it next");
    tl_connection_go(page, "show", request.name);
}

void tl_connection_remove_post(struct tl_page *page)
{
    const struct tl_json *row = tl_connection_idle(page);

    if (row != NULL &&
        tl_page_ask(page, &tl_op_connect_remove, TL_OBJECT(TL_SHARED("name", row))) != NULL) {
        tl_changes_ring(page->ws);
        tl_page_notice(page, "the connection is removed. Withdraw its access in %s too",
                       tl_json_get_bool(row, "bank") ? "your bank"
                                                     : tl_json_get_str(row, "system"));
        tl_page_go(page, TL_CONNECTIONS_PATH);
    }
}
