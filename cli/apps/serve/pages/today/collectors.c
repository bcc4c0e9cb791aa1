/* The manager's page of collectors and their rules. */
#include "today.h"

#include "pages/areas.h"

#include "tl/collectors.h"

static struct tl_json *copies_of(struct tl_page *page, const struct tl_json *rows)
{
    static const char *const amounts[] = {"least_owed_minor", "owed_minor", "collected_minor"};
    struct tl_json *copies = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        struct tl_json *to = tl_json_object();

        TL_EACH_MEMBER (member, row)
            tl_json_share(to, row, member.key);
        for (size_t i = 0; i < TL_COUNT(amounts); i++)
            tl_json_set(to, amounts[i],
                        tl_say_amount(tl_json_get(row, amounts[i]), tl_json_get(row, "currency")));
        tl_json_set_given(to, "client", tl_page_member(page, tl_json_get_chars(row, "client")));
        tl_desk_date(to, row, "away_from");
        tl_desk_date(to, row, "away_until");
        tl_json_add(copies, to);
    }
    return copies;
}

void tl_desk_collectors(struct tl_page *page)
{
    const struct tl_json *all = tl_page_ask(page, &tl_op_collectors, NULL);

    if (all == NULL)
        return;

    TL_SET(page->data, TL_TREE("rules", copies_of(page, tl_json_get(all, "team_rules"))),
           TL_TREE("collectors", copies_of(page, tl_json_get(all, "collectors"))),
           TL_BOOL("in_use", tl_json_count(tl_json_get(all, "team_rules")) > 0),
           TL_TREE("waiting",
                   tl_desk_count(tl_json_get_int(all, "waiting"), "debt waits", "debts wait")));
    tl_page_show(page, "today/collectors", "Collectors");
}
