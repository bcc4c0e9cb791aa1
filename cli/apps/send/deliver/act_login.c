/* The command `send login`. */
#include "office.h"

#include "mail/login.h"

#include "base/mem.h"
#include "call/owner.h"
#include "oauth/redirect.h"

#include <unistd.h>

static void invite(const struct tl_email_settings *email)
{
    char *link = tl_oauth_link(&email->smtp_access.oauth);

    tl_note("Open this link in a browser, and sign in as %s:", email->smtp_access.user);
    (void)printf("%s\n", link != NULL ? link : "");
    (void)fflush(stdout);
    tl_note("A browser on another machine ends on a page that does not load.");
    tl_note("Then paste that page's address here, and press Enter.");
    tl_mem_free(link);
}

static enum tl_status sign_in(const struct tl_email_settings *email, struct tl_why *why)
{
    struct tl_redirect redirect;
    enum tl_status status = tl_redirect_open(&redirect, why);

    if (status == TL_OK)
        status = tl_email_login_begin(email, redirect.port, why);
    if (status == TL_OK) {
        invite(email);
        status = tl_redirect_finish(&redirect, &email->smtp_access.oauth, STDIN_FILENO, why);
    }
    tl_redirect_close(&redirect);
    if (status == TL_OK)
        tl_note("You are signed in. Try both servers with: tally send check");
    return tl_why_wrap(why, status, "cannot sign in");
}

enum tl_status tl_send_login_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_send_settings settings;
    char path[TL_PATH_MAX];
    enum tl_status status = tl_send_settings_path(path, call, why);

    if (status == TL_OK)
        status = tl_send_settings_open(&settings, path, why);
    if (status != TL_OK)
        return status;
    status = tl_owner_follow(settings.fields.folder, why);
    if (status == TL_OK)
        status = sign_in(&settings.email, why);
    tl_send_settings_close(&settings);
    return status;
}
