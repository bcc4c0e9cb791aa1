/* The owner, who uses the staff's pages in a browser. */
#include "actors.h"

#include "html.h"
#include "site.h"

#define PASSWORD "seven gray herons waited"

/* The owner never remembers the password, and so uses a new link each time. */
static void sign_in(struct browser *browser)
{
    const char *link = strstr(tally_prints(ANY_EXIT, "staff link owner"), "/welcome/");
    const struct page *page;

    if (link == NULL)
        link = strstr(tally_prints(0, "staff add owner --role admin --name Owner"), "/welcome/");
    page = browser_get(browser, format(STAFF_URL "%.*s", (int)strcspn(link, " \n"), link));
    page = page_submit(page, "", TYPED("password", PASSWORD, "password_again", PASSWORD));
    expect(page_ok(page), "the owner cannot sign in: %s", page_text(page));
}

bool owner_pauses(int debt)
{
    const char *id =
        format("%s", tl_json_get_str(command("case show %s", debt_number(debt)), "id"));
    struct browser browser = {0};
    const struct page *page;

    if (last_exit_code() != 0) /* its list has yet to load */
        return false;
    staff_site_start();
    sign_in(&browser);
    page = browser_get(&browser, format(STAFF_URL "/customers/%s", id));
    /* A member that shares its ledger gets the words of a consortium. */
    page =
        page_follow(page, strstr(page_text(page), "Set a hold") != NULL ? "Set a hold" : "Pause");
    page = page_submit(page, "", NULL);
    staff_site_stop();
    trace("the owner presses Pause: %s", page_ok(page) ? "it is done" : page_text(page));
    return page_ok(page);
}
