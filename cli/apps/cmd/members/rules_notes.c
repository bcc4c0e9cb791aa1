/* Says what older rules are open to, and what to prepare for newer ones. */
#include "rules_notes.h"

#include "base/tree.h"
#include "call/say.h"
#include "office_settings/rules.h"
#include "reporting/reliance.h"
#include "workspace/inside.h"

#include "tl/contract.h"
#include "tl/engagements.h"
#include "tl/policy_choice.h"

#define SAFEGUARD "before-new-rules"

/* ---- places ---- */

bool tl_member_dir_of(char out[TL_PATH_MAX], const struct tl_workspace *ws)
{
    struct tl_why ignored = {0};

    if (ws->place.folder[0] == '\0' || tl_path_whole(out, ws->place.folder, &ignored) != TL_OK)
        return false;
    *strrchr(out, '/') = '\0';
    return true;
}

bool tl_safeguard_folder(char out[TL_PATH_MAX], const char *above)
{
    return tl_path_join(out, TL_PATH_MAX, above, SAFEGUARD);
}

/* ---- the status ---- */

static void leftover_tell(struct tl_json *row, const struct tl_workspace *ws)
{
    char dir[TL_PATH_MAX];
    char folder[TL_PATH_MAX];

    if (!tl_member_dir_of(dir, ws) || !tl_safeguard_folder(folder, dir) || !tl_file_exists(folder))
        return;
    TL_TEXT(text,
            "Erasures do not reach the backup from before these rules. Once all is well, "
            "delete %s",
            folder);
    tl_json_set_str(row, "rules_advice", text);
}

void tl_rules_status(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_rules_standing standing;
    struct tl_why ignored = {0};
    char text[256];

    if (tl_rules_standing(ws, &standing, &ignored) != TL_OK)
        return;
    tl_json_set_int(row, "rules", standing.rules);
    if (!standing.older) {
        leftover_tell(row, ws);
        return;
    }
    if (standing.alone)
        TL_FORMAT(text,
                  "Adopt rules %u when it suits you, and before another member joins: tally "
                  "rules adopt",
                  TL_RULES_RELEASED);
    else
        TL_FORMAT(text,
                  "Rules %u end this. Once every member has upgraded: tally members propose "
                  "--rules %u",
                  TL_RULES_RELEASED, TL_RULES_RELEASED);
    tl_json_set(row, "rules_open_to", tl_rules_open_to(&standing));
    tl_json_set_str(row, "rules_advice", text);
}

static void line_add(struct tl_json *rows, const char *mark, const char *text)
{
    struct tl_json *row = tl_json_object();
    TL_TEXT(line, "%s%s", mark, text);

    tl_json_set_str(row, "text", line);
    tl_json_add(rows, row);
}

struct tl_json *tl_rules_status_rows(const struct tl_json *row)
{
    const struct tl_json *gaps = tl_json_get(row, "rules_open_to");
    struct tl_json *rows;
    char head[80];

    if (tl_json_get(row, "rules_advice") == NULL)
        return NULL;
    rows = tl_json_array();
    TL_FORMAT(head, "This ledger runs the older rules %" PRId64 ". Under them:",
              tl_json_get_int(row, "rules"));
    if (gaps != NULL)
        line_add(rows, "", head);
    TL_EACH_ITEM (gap, gaps)
        line_add(rows, "- ", tl_json_chars(gap));
    line_add(rows, "", tl_json_get_str(row, "rules_advice"));
    return rows;
}

/* ---- before a change ---- */

static enum tl_status engagements_tell(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    const enum tl_status status = tl_engagements(ws, tree, why);

    for (size_t i = 0; i < tl_json_count(tl_sink_tree_value(tree)); i++) {
        const struct tl_json *row = tl_json_at(tl_sink_tree_value(tree), i);
        const char *service = tl_json_get_str(row, "service");

        if (tl_json_get_bool(row, "needed"))
            tl_warning("%s needs an engagement: it has recorded on your debts (entries: %" PRId64
                       "), and the new rules deny its next ones until you run: tally engage %s",
                       service, tl_json_get_int(row, "entries"), service);
        else
            tl_note("%s has recorded nothing on your debts; if it is to, run after the change: "
                    "tally engage %s",
                    service, service);
    }
    tl_sink_free(tree);
    return status;
}

static enum tl_status reliance_tell(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_json *rows;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    rows = tl_book_reliance(book);
    TL_EACH_ITEM (row, rows)
        tl_warning("%s relies on the policy %s, version %" PRId64 ", that %s published (open "
                   "debts: %" PRId64 "); the debts keep it, but later versions reach them only if "
                   "their owner publishes or the members adopt them",
                   tl_json_get_str(row, "owner"), tl_json_get_str(row, "policy"),
                   tl_json_get_int(row, "version"), tl_json_get_str(row, "publisher"),
                   tl_json_get_int(row, "debts"));
    tl_json_free(rows);
    return tl_casebook_status(book, why);
}

static void parties_tell(struct tl_workspace *ws)
{
    struct tl_why why = {0};
    enum tl_status status = engagements_tell(ws, &why);

    if (status == TL_OK)
        status = reliance_tell(ws, &why);
    if (status != TL_OK)
        tl_warning("cannot list who needs an engagement or relies on another's policy: %s",
                   why.text);
    else
        tl_note("each member sees what concerns its own debts with: tally members propose "
                "--rules %u --dry-run",
                TL_RULES_RELEASED);
}

void tl_rules_prepare(struct tl_workspace *ws, const struct tl_epoch *now,
                      const struct tl_epoch *next)
{
    const bool parties = !tl_rules_have_publishers(now->genesis.rules) &&
                         tl_rules_have_publishers(next->genesis.rules);
    const struct tl_rules_standing then = tl_rules_standing_of(next);

    if (tl_rules_raised(now->genesis.rules, next->genesis.rules))
        tl_warning("rules cannot be lowered again, and releases without rules %u can no longer run "
                   "this ledger; make a backup first",
                   (unsigned)next->genesis.rules);
    if (then.older && next->genesis.members.count > now->genesis.members.count)
        tl_warning("under rules %u, a new member can change any debt and any policy; add --rules "
                   "%u to the plan",
                   (unsigned)then.rules, TL_RULES_RELEASED);
    if (!parties || then.alone)
        return;
    tl_note("from then on a day closes only when it is over in UTC; a second plan can set another "
            "end with --utc-offset, once the new rules are in force");
    parties_tell(ws);
}
