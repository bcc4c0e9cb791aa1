/* The staff's accounts, for an admin. */
#include "pages/areas.h"
#include "rows.h"
#include "staff/codes_required.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "workspace/bureau_work.h"

#include "tl/staff.h"

#define PATH "/settings/staff"

static const char *const role_says[TL_STAFF_ROLES] = {
    [TL_STAFF_VIEWER] = "Sees figures and cases, without names or addresses.",
    [TL_STAFF_CLERK] = "Works accounts, loads lists and bank files, and matches receipts.",
    [TL_STAFF_COLLECTOR] = "Works accounts: calls, promises, plans, payments and disputes.",
    [TL_STAFF_COMPLIANCE] = "Ends disputes and holds, answers complaints, and sees who read what.",
    [TL_STAFF_MANAGER] = "Does a clerk’s work, decides and approves, and changes the schedule.",
    [TL_STAFF_ADMIN] = "Does everything, and manages staff, tokens and the mail server."};

static const char *const guest_role_says[TL_STAFF_ROLES] = {
    [TL_STAFF_VIEWER] = "Sees accounts, debtors and statements, and changes nothing.",
    [TL_STAFF_CLERK] = "Uploads files, and records payments and other work.",
    [TL_STAFF_MANAGER] = "Does a clerk’s work, approves, ends placements and agrees on statements.",
    [TL_STAFF_ADMIN] = "Does everything, accepts terms, and manages staff and tokens."};

static const char *const bureau_role_says[TL_STAFF_ROLES] = {
    [TL_STAFF_VIEWER] = "Sees files, deadlines and figures, without names or addresses.",
    [TL_STAFF_CLERK] = "Finds tradelines, opens disputes, and passes the answers on.",
    [TL_STAFF_COMPLIANCE] = "Also answers files, blocks tradelines, and sees who read what.",
    [TL_STAFF_MANAGER] = "Does a clerk’s work, answers files, and blocks tradelines.",
    [TL_STAFF_ADMIN] = "Does everything, and manages staff, tokens and the mail server."};

/* NULL: the role is not offered. */
static const char *says_of(const struct tl_page *page, size_t role)
{
    if (tl_workspace_guest(page->ws) != 0)
        return guest_role_says[role];
    return tl_member_is_bureau(page->ws) ? bureau_role_says[role] : role_says[role];
}

static struct tl_json *roles_of(const struct tl_page *page, const char *chosen)
{
    struct tl_json *roles = tl_json_array();

    for (size_t i = 0; i < TL_STAFF_ROLES; i++) {
        const char *word = tl_staff_role_words.at[i];

        if (says_of(page, i) == NULL)
            continue;
        tl_json_add(roles,
                    TL_OBJECT(TL_STR("word", word), TL_TREE("title", tl_say_label(word)),
                              TL_STR("says", says_of(page, i)),
                              TL_BOOL("chosen", chosen != NULL && strcmp(chosen, word) == 0)));
    }
    return roles;
}

static bool read_role(struct tl_page *page, enum tl_staff_role *role)
{
    for (size_t i = 0; i < TL_STAFF_ROLES; i++) {
        *role = (enum tl_staff_role)i;
        if (says_of(page, i) != NULL &&
            strcmp(tl_page_exact(page, "role"), tl_staff_role_words.at[i]) == 0)
            return true;
    }
    tl_page_error(page, "role", "choose a role");
    return false;
}

static const char *name_of(const struct tl_json *row)
{
    return tl_json_get(row, "name") != NULL    ? tl_json_get_str(row, "name")
           : tl_json_get(row, "login") != NULL ? tl_json_get_str(row, "login")
                                               : "Not named yet";
}

static struct tl_json *person_of(const struct tl_page *page, const struct tl_json *row)
{
    static const struct {
        const char *state;
        const char *text;
        const char *tone;
    } tags[] = {{"active", "Active", "good"},         {"invited", "Invited", "info"},
                {"expired", "Link expired", "warn"},  {"restored", "Needs a new link", "warn"},
                {"invalid", "Cannot sign in", "bad"}, {"removed", "Removed", "plain"}};
    struct tl_json *person = tl_staff_row_copy(row);

    for (size_t i = 0; i < TL_COUNT(tags); i++)
        if (tl_json_has_str(row, "state", tags[i].state))
            tl_staff_row_tag(person, tl_json_str(tags[i].text), tags[i].tone);
    TL_SET(person, TL_STR("name", name_of(row)),
           TL_TREE("role", tl_say_label(tl_json_get_str(row, "role"))),
           TL_BOOL("is_me", tl_json_get_int(row, "id") == page->me.id),
           TL_TREE("signed_in", tl_say_date(tl_json_get(row, "signed_in_at"))),
           TL_TREE("removed", tl_say_date(tl_json_get(row, "removed_at"))));
    return person;
}

static void show_people(struct tl_page *page)
{
    struct tl_json *lists[] = {tl_json_array(), tl_json_array()};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    uint32_t seats = 0;
    enum tl_status status = tl_staff_list(page->ws, sink, &why);

    for (size_t i = 0; i < tl_json_count(tl_sink_tree_value(sink)); i++) {
        const struct tl_json *row = tl_json_at(tl_sink_tree_value(sink), i);

        tl_json_add(lists[tl_json_has_str(row, "state", "removed")], person_of(page, row));
    }
    if (status == TL_OK)
        status = tl_staff_free_seats(page->ws, &seats, &why);
    TL_SET(page->data, TL_TREE("people", lists[0]), TL_TREE("former", lists[1]));
    tl_json_set(page->data, "roles", roles_of(page, tl_page_value(page, "role")));
    if (page->ws->guest == 0 && status == TL_OK)
        tl_json_set(page->data, "codes",
                    TL_OBJECT(TL_BOOL("required", tl_staff_codes_are_required(&page->ws->records)),
                              TL_BOOL("has_own", page->me.has_codes || page->me.by_provider)));
    if (seats > 0)
        tl_json_set(page->data, "room", tl_say_count(seats, "more person", "more people"));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "staff/people", "Staff");
}

static void show_person(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_staff_list(page->ws, sink, &why);
    const struct tl_json *rows = tl_sink_tree_value(sink);
    size_t at = 0;

    while (at < tl_json_count(rows) &&
           !tl_json_has_str(tl_json_at(rows, at), "seat", tl_page_exact(page, "seat")))
        at++;
    if (at < tl_json_count(rows)) {
        tl_json_set(page->data, "person", person_of(page, tl_json_at(rows, at)));
        tl_json_set(page->data, "roles",
                    roles_of(page, tl_json_get_str(tl_json_at(rows, at), "role")));
        tl_json_set_int(page->data, "days", TL_STAFF_LINK_DAYS);
        tl_page_show(page, "staff/person", "Staff account");
    } else {
        (void)tl_page_fail(page, status != TL_OK ? status : TL_ERR_NOT_FOUND, &why);
    }
}

const char *tl_page_own_url(const struct tl_page *page, char *room)
{
    const char *origin = page->ask->header(page->ask, "Origin");

    TL_FORMAT_INTO(room, TL_STAFF_URL_TEXT, "%s://%s",
                   origin != NULL && strncmp(origin, "https://", 8) == 0 ? "https" : "http",
                   page->ask->header(page->ask, "Host"));
    return room;
}

static void hand_over_link(struct tl_page *page, const struct tl_json *row)
{
    tl_page_notice(page, "Give this link to %s.  It works once, within %d days", name_of(row),
                   TL_STAFF_LINK_DAYS);
    tl_page_secret(page, tl_json_get_str(row, "link"));
    tl_page_go(page, PATH);
}

static void add_person(struct tl_page *page)
{
    char url[TL_STAFF_URL_TEXT];
    struct tl_staff_request request = {.login = tl_page_exact(page, "login"),
                                       .name = tl_page_exact(page, "name"),
                                       .url = tl_page_own_url(page, url)};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status = TL_ERR_USAGE;

    if (read_role(page, &request.role) &&
        (status = tl_staff_add(page->ws, &request, sink, &why)) != TL_OK)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK)
        hand_over_link(page, tl_sink_tree_value(sink));
    else
        show_people(page);
}

/* Lends the account's row, or shows the form again. */
static const struct tl_json *outcome(struct tl_page *page, enum tl_status status,
                                     const struct tl_sink *sink, const struct tl_why *why)
{
    if (status == TL_OK)
        return tl_sink_tree_value(sink);
    tl_page_error_of(page, status, why);
    show_person(page);
    return NULL;
}

static void new_link(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    char url[TL_STAFF_URL_TEXT];
    struct tl_why why = {0};
    const struct tl_json *row = outcome(page,
                                        tl_staff_link(page->ws, tl_page_exact(page, "seat"),
                                                      tl_page_own_url(page, url), sink, &why),
                                        sink, &why);

    if (row != NULL)
        hand_over_link(page, row);
}

static void set_role(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    const struct tl_json *row = NULL;
    struct tl_why why = {0};
    enum tl_staff_role role;

    if (read_role(page, &role))
        row = outcome(page,
                      tl_staff_set_role(page->ws, tl_page_exact(page, "seat"), role, sink, &why),
                      sink, &why);
    else
        show_person(page);
    if (row != NULL) {
        tl_page_notice(page, "The role of %s is now %s", name_of(row),
                       tl_json_get_str(row, "role"));
        tl_page_go(page, "%s", tl_json_get_int(row, "id") == page->me.id ? "/account" : PATH);
    }
}

static void remove_person(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        tl_page_value(page, "sure") == NULL
            ? tl_why_field(&why, TL_ERR_USAGE, "sure", "check the box to confirm the removal")
            : tl_staff_remove(page->ws, tl_page_exact(page, "seat"), sink, &why);
    const struct tl_json *row = outcome(page, status, sink, &why);

    if (row != NULL) {
        tl_page_notice(page, "The account of %s is removed, and signed out everywhere",
                       name_of(row));
        tl_page_go(page, PATH);
    }
}

static void require_codes(struct tl_page *page)
{
    const bool required = strcmp(tl_page_exact(page, "codes"), "required") == 0;
    struct tl_why why = {0};
    const enum tl_status status =
        page->ws->guest != 0 ? tl_why_set(&why, TL_ERR_DENIED, "only your agency can require that")
        : required && !page->me.has_codes && !page->me.by_provider
            ? tl_why_set(&why, TL_ERR_USAGE,
                         "first set up your own authenticator app, under Your account")
            : tl_staff_codes_require(page->ws, required, &why);

    if (!tl_page_done(page, status, &why,
                      required
                          ? "From now on, staff without an authenticator app reach only its setup."
                          : "This page no longer requires an authenticator app.",
                      PATH))
        show_people(page);
}

const struct tl_page_route tl_people_routes[] = {
    {"GET", PATH, show_people, TL_CAN_ADMIN, 0},
    {"POST", PATH, add_person, TL_CAN_ADMIN, 0},
    {"POST", PATH "/codes", require_codes, TL_CAN_ADMIN, 0},
    {"GET", PATH "/{seat}", show_person, TL_CAN_ADMIN, 0},
    {"POST", PATH "/{seat}/role", set_role, TL_CAN_ADMIN, 0},
    {"POST", PATH "/{seat}/link", new_link, TL_CAN_ADMIN, 0},
    {"POST", PATH "/{seat}/remove", remove_person, TL_CAN_ADMIN, 0},
    {.method = NULL}};
