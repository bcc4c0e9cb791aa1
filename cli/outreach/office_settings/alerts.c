/* Finds the first admin, and the page of each job. */
#include "alerts.h"

#include "base/email_address.h"

#include "tl/staff.h"

bool tl_alerts_default(struct tl_workspace *ws, char address[TL_ALERT_ADDRESS])
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why ignored = {0};
    const struct tl_json *rows =
        tl_staff_list(ws, sink, &ignored) == TL_OK ? tl_sink_tree_value(sink) : NULL;
    int64_t first = INT64_MAX;

    TL_EACH_ITEM (row, rows) {
        const char *login = tl_json_get_str(row, "login");

        if (!tl_json_has_str(row, "role", "admin") || !tl_json_has_str(row, "state", "active") ||
            !tl_email_is_address(login) || tl_json_get_int(row, "id") >= first)
            continue;
        first = tl_json_get_int(row, "id");
        TL_FORMAT_INTO(address, TL_ALERT_ADDRESS, "%s", login);
    }
    tl_sink_free(sink);
    return first != INT64_MAX;
}

const char *tl_alerts_page_of(const char *job)
{
    static const char *const pages[][2] = {
        {"settings", "/settings"},           {"books", "/settings/connections"},
        {"files", "/money/dropped"},         {"send", "/sending"},
        {"debits", "/money/debit-files"},    {"backup", "/settings/backups"},
        {"summary", "/settings/sending"},    {"statements", "/outbox"},
        {"erasure", "/compliance/erasures"}, {"close", "/node"},
        {"card ", "/settings/cards"},        {"bureau disputes", "/compliance/deadlines"},
        {"metro2", "/compliance/bureaus"},   {"experiments", "/settings/experiments"}};

    for (size_t i = 0; i < TL_COUNT(pages); i++)
        if (strncmp(job, pages[i][0], strlen(pages[i][0])) == 0)
            return pages[i][1];
    return "/";
}
