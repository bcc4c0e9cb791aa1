/* Finds out the ledger's rules, and checks a request to adopt newer ones. */
#include "rules.h"

#include "checks.h"

#include "client/epoch_walk.h"
#include "client/names.h"
#include "workspace/inside.h"

#include "tl/contract.h"

struct tl_rules_standing tl_rules_standing_of(const struct tl_epoch *epoch)
{
    return (struct tl_rules_standing){
        .rules = epoch->genesis.rules,
        .older = tl_rules_raised(epoch->genesis.rules, TL_RULES_RELEASED),
        .alone = epoch->genesis.members.count - tl_popcount32(epoch->removed) == 1};
}

enum tl_status tl_rules_standing(struct tl_workspace *ws, struct tl_rules_standing *out,
                                 struct tl_why *why)
{
    struct tl_client *client;
    struct tl_bytes chain;
    struct tl_epoch epoch;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_epochs_ask(client, &chain, why);
    if (status == TL_OK)
        status = tl_epoch_walk(&epoch, chain, &ws->genesis, why);
    if (status == TL_OK)
        *out = tl_rules_standing_of(&epoch);
    return tl_why_wrap(why, status, "cannot find out the ledger's rules");
}

bool tl_policy_uptake_read(const char *word, enum tl_policy_uptake *out)
{
    static const char *const words[] = {
        [TL_UPTAKE_NONE] = "none", [TL_UPTAKE_NEW_DEBTS] = "new", [TL_UPTAKE_ALL_DEBTS] = "all"};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(word, words[i]) == 0) {
            *out = (enum tl_policy_uptake)i;
            return true;
        }
    return false;
}

enum tl_status tl_rules_check(const struct tl_settings_check *c, struct tl_why *why)
{
    static const char *const takes[] = {
        [TL_UPTAKE_NEW_DEBTS] = "new debts", [TL_UPTAKE_ALL_DEBTS] = "new and open debts"};
    const char *word = tl_json_get_str(c->typed, "shipped_policy");
    char *what = c->change->what;
    enum tl_policy_uptake uptake = TL_UPTAKE_NONE;
    struct tl_rules_standing standing = {.rules = 0};
    const enum tl_status status = tl_rules_standing(c->ws, &standing, why);

    if (status != TL_OK)
        return status;
    if (!standing.alone)
        return tl_why_set(why, TL_ERR_USAGE,
                          "this ledger has several members, so they change its rules together");
    if (word[0] != '\0' && !tl_policy_uptake_read(word, &uptake))
        return tl_why_field(why, TL_ERR_USAGE, "shipped_policy",
                            "choose which debts get the new policy");
    for (const char *const *key = tl_setting_keys(TL_SETTING_RULES); *key != NULL; key++)
        tl_json_set_str(c->change->values, *key, tl_json_get_str(c->typed, *key));
    if (standing.older)
        TL_FORMAT_INTO(what, TL_CHANGE_TEXT, "Adopted rules %u", TL_RULES_RELEASED);
    if (uptake != TL_UPTAKE_NONE)
        tl_shorten_more(what, TL_CHANGE_TEXT, "%s the shipped policy for %s",
                        standing.older ? ", and" : "Adopted", takes[uptake]);
    return TL_OK;
}
