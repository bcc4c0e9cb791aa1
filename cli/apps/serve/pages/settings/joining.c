/* New members: the invitation, and each member's approval (ADR 126). */
#include "private.h"

#include "join/invite.h"
#include "join/newcomers.h"
#include "pages/areas.h"
#include "workspace/inside.h"

#define HERE "/settings/joining"

static enum tl_status rows_read(struct tl_page *page, struct tl_roster **roster,
                                struct tl_json **rows, struct tl_why *why)
{
    struct tl_json *admissions = NULL;
    enum tl_status status = tl_roster_read(roster, page->ws, why);

    if (status == TL_OK)
        status = tl_admissions_copy(page->ws, &admissions, why);
    if (status == TL_OK)
        *rows = tl_newcomer_rows(*roster, admissions);
    tl_json_free(admissions);
    return status;
}

void tl_page_newcomer_set(struct tl_page *page)
{
    struct tl_roster *roster;
    struct tl_json *rows = NULL;
    struct tl_why ignored = {0};

    (void)rows_read(page, &roster, &rows, &ignored);
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "state", "to_approve"))
            tl_json_set_str(page->data, "newcomer", tl_json_get_str(row, "member"));
    tl_json_free(rows);
    tl_roster_free(roster);
}

static void rows_set(struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *asking = tl_json_array();
    struct tl_json *others = tl_json_array();

    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);

        tl_json_set(row, "role", tl_say_label(tl_json_get_str(row, "roles")));
        tl_json_set_bool(row, "joined", tl_json_has_str(row, "state", "joined"));
        tl_json_add(tl_json_has_str(row, "state", "to_approve") ? asking : others, row);
    }
    TL_SET(page->data, TL_BOOL("any", tl_json_count(others) > 0), TL_TREE("asking", asking),
           TL_TREE("others", others));
}

static void form_set(struct tl_page *page, const struct tl_roster *roster)
{
    static const char *const roles[][2] = {{"agency", "Agency"},
                                           {"law_firm", "Law firm"},
                                           {"creditor,servicer", "Creditor"},
                                           {"debt_buyer", "Debt buyer"},
                                           {"bureau", "Credit bureau"},
                                           {"auditor", "Auditor"}};
    struct tl_json *form = tl_form_values(page, TL_SETTING_JOINING);
    struct tl_json *choices = tl_json_array();
    struct tl_member self = {.roles = 0};

    (void)tl_roster_place(roster, page->ws->key.member, &self);
    for (size_t i = 0; i < TL_COUNT(roles); i++)
        tl_json_add(choices,
                    TL_OBJECT(TL_STR("value", roles[i][0]), TL_STR("label", roles[i][1]),
                              TL_BOOL("chosen", tl_json_has_str(form, "roles", roles[i][0]))));
    if (!tl_json_has_str(form, "step", "invite"))
        tl_json_set_str(form, "member", "");
    TL_SET(page->data, TL_TREE("form", form), TL_TREE("choices", choices),
           TL_BOOL("needs_address", tl_roster_is_alone(roster)),
           TL_BOOL("places", (self.roles & (TL_ROLE_CREDITOR | TL_ROLE_DEBT_BUYER)) != 0),
           TL_STR("warning", TL_NEWCOMER_READS));
}

void tl_joining_page(struct tl_page *page)
{
    struct tl_roster *roster;
    struct tl_json *rows = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_settings_frame(page) == NULL)
        return;
    status = rows_read(page, &roster, &rows, &why);
    if (status == TL_OK) {
        rows_set(page, rows);
        form_set(page, roster);
    }
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (tl_last_change_set(page, "last", TL_SETTING_JOINING, NULL))
        tl_page_show(page, "settings/joining", "New members");
    tl_json_free(rows);
    tl_roster_free(roster);
}

/* A form that is sent twice is carried out once, so it must show the same invitation. */
static struct tl_json *secret_of(const struct tl_page *page)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/invitation-secret/v1");
    tl_hasher_put(&hasher, tl_bytes(page->ws->key.sec.b, sizeof page->ws->key.sec.b));
    tl_hasher_put(&hasher, tl_bytes_str(tl_page_ref(page)));
    tl_hasher_done(&hasher, &hash);
    return tl_json_hex(tl_bytes(hash.b, TL_JOIN_SECRET_BYTES));
}

static bool invite(struct tl_page *page, struct tl_json *values)
{
    char command[TL_JOIN_CODE_TEXT + 64u];
    char code[TL_JOIN_CODE_TEXT];
    struct tl_json *draft = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_workspace_connect(page->ws, &why);

    tl_json_set(values, "secret", secret_of(page));
    if (status == TL_OK)
        status = tl_invitation_draft(page->ws, values, &draft, &why);
    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        return false;
    }
    tl_invitation_code(code, page->ws, draft);
    tl_json_free(draft);
    TL_FORMAT(command, "sudo tally join '%s' --address HOST:7001", code);
    if (!tl_change_tell(page, TL_SETTING_JOINING, tl_json_keep(values), "The invitation is made."))
        return false;
    tl_page_notice(page,
                   "Send them this command, which they run with their machine's name as HOST. It "
                   "works once, within 7 days, and is shown only now.");
    tl_page_secret(page, command);
    return true;
}

static bool decide(struct tl_page *page, struct tl_json *values)
{
    if (tl_json_has_str(values, "step", "invite"))
        return invite(page, values);
    if (tl_json_has_str(values, "step", "withdraw"))
        return tl_change_tell(page, TL_SETTING_JOINING, tl_json_keep(values), "It is withdrawn.");
    if (tl_page_value(page, "compared") != NULL)
        return tl_change_tell(page, TL_SETTING_JOINING, tl_json_keep(values),
                              "You have approved. The rest happens by itself.");
    tl_page_error(page, "compared", "compare the fingerprint with the new member's first");
    return false;
}

void tl_joining_post(struct tl_page *page)
{
    struct tl_json *values = tl_json_object();

    for (const char *const *key = tl_setting_keys(TL_SETTING_JOINING); *key != NULL; key++)
        if (tl_page_value(page, *key) != NULL)
            tl_json_set_str(values, *key, tl_page_value(page, *key));
    if (decide(page, values))
        tl_page_go(page, HERE);
    else
        tl_joining_page(page);
    tl_json_free(values);
}
