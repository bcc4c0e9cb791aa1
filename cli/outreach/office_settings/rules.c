/* Says what older rules are open to, and checks a request to adopt newer ones. */
#include "rules.h"

#include "checks.h"

#include "client/epoch_walk.h"
#include "client/names.h"
#include "workspace/inside.h"

#include "tl/contract.h"
#include "tl/policy_choice.h"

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

enum { SHARED = 1, ALONE = 2 };
static const struct {
    bool (*mended)(uint32_t version);
    unsigned where;
    const char *text;
} gaps[] = {
    {tl_rules_have_publishers, SHARED,
     "Any member can change a debt that is not its own, and the owner is not told. It can record a "
     "payment or a false discharge, or lift a bankruptcy stay."},
    {tl_rules_have_publishers, SHARED,
     "Another member's backdated entry can make a lawful contact a violation."},
    {tl_rules_have_publishers, SHARED,
     "Any member can publish the next version of another's policy, and so set the commissions on "
     "new debts."},
    {tl_rules_have_publishers, SHARED, "Any member can close a day for all before it is over."},
    {tl_rules_have_publishers, ALONE,
     "A member that joins could change your debts and your policy. While you are alone, nobody "
     "else can."},
    {tl_rules_have_publishers, SHARED | ALONE,
     "A faulty policy whose steps keep falling due can stop the ledger."},
    {tl_rules_have_deadlines, SHARED | ALONE,
     "A late fee, a placement or a broken plan does not wait for the list or bank file that may "
     "show the payment."},
    {tl_rules_have_packs, SHARED | ALONE,
     "The corrections of rules 15 are missing, which the changelog lists. So are the portal, "
     "documents, and the current shipped policies."}};

struct tl_json *tl_rules_open_to(const struct tl_rules_standing *standing)
{
    struct tl_json *texts = tl_json_array();

    for (size_t i = 0; standing->older && i < TL_COUNT(gaps); i++)
        if ((gaps[i].where & (standing->alone ? ALONE : SHARED)) != 0 &&
            !gaps[i].mended(standing->rules))
            tl_json_add(texts, tl_json_str(gaps[i].text));
    return texts;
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
