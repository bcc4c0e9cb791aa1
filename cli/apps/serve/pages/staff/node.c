/* The node, the members, and what the ledger tolerates. */
#include "base/today.h"
#include "pages/areas.h"
#include "rows.h"
#include "web/words.h"

#include "tl/basics.h"
#include "tl/health.h"

#define BACKUP_OLD_S  ((int64_t)2 * TL_DAY_S)
#define WAIT_MS       10000u
#define DISK_FEW_DAYS 30

static struct tl_json *say_age(int64_t seconds)
{
    return seconds < 60                      ? tl_say_count(seconds, "second", "seconds")
           : seconds < 7200                  ? tl_say_count(seconds / 60, "minute", "minutes")
           : seconds < (int64_t)2 * TL_DAY_S ? tl_say_count(seconds / 3600, "hour", "hours")
                                             : tl_say_count(seconds / TL_DAY_S, "day", "days");
}

/* "creditor,law_firm" becomes "Creditor, law firm". */
static struct tl_json *say_roles(const char *words)
{
    char text[512] = "";
    size_t len = 0;

    for (; *words != '\0' && len + 3u < sizeof text; words++) {
        text[len++] = *words;
        if (*words == ',')
            text[len++] = ' ';
    }
    return tl_say_label(text);
}

static const char *tone_of(const char *state)
{
    if (strcmp(state, "voting") == 0)
        return "good";
    if (strcmp(state, "suspended") == 0 || strcmp(state, "removed") == 0)
        return "plain";
    return strcmp(state, "catching_up") == 0 || strcmp(state, "rejoining") == 0 ||
                   strcmp(state, "unconfirmed") == 0
               ? "warn"
               : "bad";
}

static struct tl_json *member_of(struct tl_page *page, const struct tl_json *row, const char *own)
{
    struct tl_json *member = tl_staff_row_copy(row);

    TL_SET(member, TL_TREE("roles", say_roles(tl_json_get_str(row, "roles"))),
           TL_STR("name", tl_page_member(page, tl_json_get_str(row, "member"))),
           TL_BOOL("is_ours", tl_json_has_str(row, "member", own)));
    if (tl_json_get(row, "state") == NULL)
        return member;
    tl_staff_row_tag(member, tl_say_label(tl_json_get_str(row, "state")),
                     tone_of(tl_json_get_str(row, "state")));
    tl_json_set(member, "height", tl_say_number(tl_json_get_int(row, "height")));
    return member;
}

static struct tl_json *figures_of(const struct tl_json *node)
{
    const int64_t backup_s = tl_json_get_int(node, "backup_s");
    const int64_t age_s = tl_now_s() - backup_s;
    const int64_t tenths = tl_json_get_int(node, "free_bytes") / 100000000;
    const int64_t days = tl_json_get_int(node, "free_days");
    struct tl_json *out =
        TL_OBJECT(TL_TREE("height", tl_say_number(tl_json_get_int(node, "height"))),
                  TL_TREE("records", tl_say_number(tl_json_get_int(node, "records"))),
                  TL_TREE("block_age", say_age(tl_json_get_int(node, "final_age_s"))),
                  TL_TREE("closed", tl_say_date(tl_json_get(node, "closed_on"))),
                  TL_BOOL("backup_is_old", age_s > BACKUP_OLD_S));

    if (backup_s != 0) {
        tl_json_set(out, "backup_age", say_age(age_s > 0 ? age_s : 0));
        tl_json_set(out, "backup", tl_say_time(backup_s));
    }
    if (tl_json_get(node, "free_bytes") != NULL)
        tl_json_set(out, "disk",
                    tl_say("%lld.%d GB", (long long)(tenths / 10), (int)(tenths % 10)));
    if (tl_json_get(node, "free_days") != NULL && days < DISK_FEW_DAYS)
        tl_json_set(out, "disk_days", tl_say_count(days, "day", "days"));
    return out;
}

static struct tl_json *tolerance_of(const struct tl_json *node)
{
    const int64_t stop = tl_json_get_int(node, "may_stop");
    const int64_t cheat = tl_json_get_int(node, "may_cheat");
    struct tl_json *out = TL_OBJECT(TL_BOOL("alone", tl_json_get_int(node, "voters") == 1),
                                    TL_INT("voters", tl_json_get_int(node, "voters")),
                                    TL_INT("quorum", tl_json_get_int(node, "quorum")));

    if (stop > 0)
        tl_json_set(out, "may_stop", tl_say_count(stop, "member is", "members are"));
    if (tl_json_get_int(node, "may_stop_now") > 0)
        tl_json_set(out, "may_stop_now",
                    tl_say_count(tl_json_get_int(node, "may_stop_now"), "member", "members"));
    if (cheat > 0)
        tl_json_set(out, "may_cheat", tl_say_count(cheat, "dishonest member", "dishonest members"));
    return out;
}

static void fill(struct tl_page *page, const struct tl_json *node)
{
    struct tl_json *data = page->data;
    const struct tl_json *rows = tl_json_get(node, "members");
    struct tl_json *members = tl_json_array();
    struct tl_json *is = tl_json_object();

    TL_EACH_ITEM (row, rows)
        tl_json_add(members, member_of(page, row, tl_json_get_str(node, "member")));
    tl_json_set_bool(is, tl_json_get_str(node, "state"), true);
    TL_SET(data, TL_TREE("is", is), TL_TREE("members", members),
           TL_STR("member", tl_json_get_str(node, "member")),
           TL_STR("ledger", tl_json_get_str(node, "ledger")),
           TL_STR("version", tl_json_get_str(node, "version")),
           TL_STR("cause", tl_json_get_str(node, "cause")),
           TL_STR("remedy", tl_json_get_str(node, "remedy")),
           TL_STR("damage", tl_json_get_str(node, "damage")));
    if (!tl_json_get_bool(node, "healthy"))
        tl_json_set(data, "trouble", tl_say_label(tl_json_get_str(node, "health")));
    if (tl_json_get(node, "height") != NULL)
        tl_json_set(data, "figures", figures_of(node));
    if (tl_json_get(node, "voters") != NULL)
        tl_json_set(data, "tolerance", tolerance_of(node));
}

/* A node that hangs must not keep this page waiting as long as any other. */
static enum tl_status look(const struct tl_page *page, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_workspace_config config = *page->seat;
    struct tl_workspace *ws;
    enum tl_status status;

    config.timeout_ms = WAIT_MS;
    ws = tl_workspace_new(&config);
    status = tl_node_overview(ws, sink, why);
    tl_workspace_free(ws);
    return status;
}

static void show_node(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = look(page, sink, &why);

    if (tl_page_is_ok(page, status, &why)) {
        fill(page, tl_sink_tree_value(sink));
        tl_page_show(page, "staff/node", "Node");
    }
}

const struct tl_page_route tl_node_routes[] = {
    {"GET", "/node", show_node, TL_CAN_VIEW, TL_PAGE_NO_BOOK}, {.method = NULL}};
