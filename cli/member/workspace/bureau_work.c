/* Lists what a credit bureau uses, and finds out whether the member is one. */
#include "bureau_work.h"

#include "client/names.h"
#include "inside.h"

#include <fnmatch.h>

/* clang-format off: a line for each subject. */
static const char *const pages[] = {"/",
                                    "/bureau/*",
                                    "/sign-in*",
                                    "/sign-out",
                                    "/welcome/*",
                                    "/account*",
                                    "/help*",
                                    "/node",
                                    "/compliance/reads*",
                                    "/compliance/security*",
                                    "/compliance/erasures",
                                    "/settings",
                                    "/settings/staff*",
                                    "/settings/tokens*",
                                    "/settings/members",
                                    "/settings/joining",
                                    "/settings/rules",
                                    "/settings/doctor",
                                    "/settings/backups*",
                                    "/settings/alerts",
                                    "/settings/sending",
                                    "/settings/sending/mail",
                                    "/settings/sending/login",
                                    "/settings/sending/sign-in",
                                    "/settings/sending/test",
                                    "/settings/save/*",
                                    "/settings/test/*",
                                    NULL};

static const char *const paths[] = {"/v1/tradeline*",
                                    "/v1/bureau*",
                                    "/v1/furnishers*",
                                    "/v1/cases/{case}/tradeline*",
                                    "/v1/work/tasks",
                                    "/v1/reports/*",
                                    "/v1/entries",
                                    "/v1/events",
                                    "/v1/erasure*",
                                    "/v1/cases",
                                    "/v1/cases/{case}",
                                    "/v1/cases/{case}/history",
                                    "/v1/cases/{case}/receipt",
                                    "/v1/cases/{case}/person",
                                    "/v1/cases/{case}/documents*",
                                    "/v1/ledger*",
                                    "/v1/members",
                                    "/v1/epochs",
                                    "/v1/blocks*",
                                    "/v1/records*",
                                    "/v1/policies*",
                                    "/v1/openapi.json",
                                    "/v1/doctor",
                                    "/livez",
                                    "/readyz",
                                    "/metrics",
                                    NULL};

static const char *const commands[] = {
    "metro2 *",       "tradeline*",     "work tasks",     "report",
    "book",           "book check",     "vault *",        "erasure *",
    "case show",      "case history",   "query",          "decisions",
    "feed",           "submit",         "import*",        "day *",
    "demo",           "init",           "join",           "https",
    "doctor",         "context *",      "keygen",         "genesis *",
    "key *",          "status",         "members*",       "successor",
    "rules *",        "version",        "letterhead",     "policy check",
    "policy try",     "policy show",    "policy diff",    "policy changes",
    "policy propose", "policy approve", "law *",          "scorecard check",
    "run*",           "automation*",    "send login",     "send check",
    "serve",          "token *",        "webhook *",      "staff *",
    "receipt *",      "promise verify", "promise breach", "audit*",
    "explore",        "evidence *",     "record *",       "block *",
    "checkpoint",     "witness *",      "export",         "tiles",
    "backup *",       "restore",        "records *",      "rejoin",
    "resume",         "clock *",        "prune",          NULL};
/* clang-format on */

bool tl_bureau_has(enum tl_work_door door, const char *name)
{
    static const char *const *const lists[] = {
        [TL_WORK_PAGE] = pages, [TL_WORK_API] = paths, [TL_WORK_COMMAND] = commands};
    TL_TEXT(bare, "%.*s", (int)strcspn(name, "?#"), name);

    for (const char *const *pattern = lists[door]; *pattern != NULL; pattern++)
        if (fnmatch(*pattern, bare, 0) == 0)
            return true;
    return false;
}

/* 0: that configuration does not have the member. */
static uint32_t roles_in(const struct tl_genesis *members, const struct tl_workspace *ws)
{
    struct tl_member own;

    return tl_genesis_find(members, tl_bytes_str(ws->key.member), &own) >= 0 ? own.roles : 0;
}

/* A member may have joined, or got another role, since the genesis file was made. */
static uint32_t own_roles(struct tl_workspace *ws)
{
    struct tl_why ignored = {0}; /* whatever comes next fails for the same reason, and says so */
    uint32_t roles;

    if (ws->config.ledger != NULL || tl_workspace_identity(ws, &ignored) != TL_OK)
        return 0;
    if (ws->client != NULL && tl_client_names(ws->client)->epoch.genesis.members.count > 0)
        return roles_in(&tl_client_names(ws->client)->epoch.genesis, ws);
    roles = roles_in(&ws->genesis.genesis, ws);
    if ((roles == 0 || (roles & TL_ROLE_BUREAU) != 0) &&
        tl_workspace_connect(ws, &ignored) == TL_OK)
        return roles_in(tl_names(ws->client), ws);
    return roles;
}

enum tl_bureau_role tl_member_bureau_role(struct tl_workspace *ws)
{
    const uint32_t roles = own_roles(ws) & ~(uint32_t)TL_ROLE_ADMIN;

    if ((roles & TL_ROLE_BUREAU) == 0)
        return TL_NO_BUREAU;
    return roles == TL_ROLE_BUREAU ? TL_ONLY_BUREAU : TL_ALSO_BUREAU;
}

enum tl_status tl_bureau_admit(struct tl_workspace *ws, enum tl_work_door door, const char *name,
                               struct tl_why *why)
{
    static const char *const instead[] = {
        [TL_WORK_PAGE] = "; your work begins on Today",
        [TL_WORK_API] = "; your paths begin with /v1/tradelines and /v1/bureau",
        [TL_WORK_COMMAND] = ""};

    if (tl_bureau_has(door, name) || !tl_member_is_bureau(ws))
        return TL_OK;
    return tl_why_field(why, TL_ERR_DENIED, door == TL_WORK_COMMAND ? "bureau_work" : NULL,
                        "this is for collecting debts, which is not a credit bureau's job%s",
                        instead[door]);
}
