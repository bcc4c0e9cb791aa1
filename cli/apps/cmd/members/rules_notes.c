/* Tells an operator of newer rules, and of the backup that their adoption has left. */
#include "rules_notes.h"

#include "base/tree.h"
#include "office_settings/rules.h"
#include "workspace/inside.h"

#include "tl/entry.h"

#define SAFEGUARD "before-new-rules"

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

void tl_rules_status(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_rules_standing standing;
    char dir[TL_PATH_MAX];
    char folder[TL_PATH_MAX];
    char text[TL_PATH_MAX + 200] = "";

    if (tl_rules_standing(ws, &standing, &(struct tl_why){0}) != TL_OK)
        return;
    if (standing.older && standing.alone)
        TL_FORMAT(text, "Rules %u are available. To adopt them: tally rules adopt",
                  TL_RULES_RELEASED);
    else if (standing.older)
        TL_FORMAT(text,
                  "Rules %u are available. Once every member has upgraded: tally members propose "
                  "--rules %u",
                  TL_RULES_RELEASED, TL_RULES_RELEASED);
    else if (tl_member_dir_of(dir, ws) && tl_safeguard_folder(folder, dir) &&
             tl_file_exists(folder))
        TL_FORMAT(text,
                  "Erasures do not reach the backup from before these rules. Once all is well, "
                  "delete %s",
                  folder);
    tl_json_set_int(row, "rules", standing.rules);
    if (text[0] != '\0')
        tl_json_set_str(row, "rules_advice", text);
}
