/* Somebody has said that part of a vault is lost for good: it is made anew. */
#include "call/owner.h"
#include "commands.h"

#include "tl/config.h"
#include "tl/vault_parts.h"

static enum tl_status heal(const char *dir, uint32_t *made, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    struct tl_config config;
    struct tl_vault_places places;
    enum tl_status status = tl_config_load(&config, dir, NULL, why);

    if (status != TL_OK)
        return status;
    if (config.vault.text[0] == '\0')
        return tl_why_set(why, TL_ERR_USAGE, "this member keeps no vault");
    places = (struct tl_vault_places){dir, config.vault.text, config.vault_keys_a.text,
                                      config.vault_keys_b.text};
    /* A ledger that is gone too comes back by itself, and nobody runs on it. */
    if (tl_file_exists(config.data.text))
        status = tl_dir_lock(&lock, config.data.text, why);
    if (status == TL_OK)
        status = tl_vault_parts_heal(&places, made, why);
    tl_dir_unlock(&lock);
    return status;
}

static int run(struct tl_call *call)
{
    struct tl_why why = {0};
    uint32_t made = 0;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the member's directory");
    const char *dir = call->args.word[0];

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_owner_follow(dir, &why);
    if (status == TL_OK)
        status = heal(dir, &made, &why);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot heal the vault of '%s': %s", dir, why.text);
    tl_note("%u %s of the vault made anew; start the node, and it is filled", (unsigned)made,
            made == 1 ? "part" : "parts");
    return 0;
}

const struct tl_cmd tl_cmd_vault_heal = {
    .name = "vault heal",
    .usage = "DIR",
    .summary = "make a lost part of a stopped member's vault anew",
    .more =
        "A node does not start while its vault or a copy of its keys is missing: the disk may not "
        "be\n"
        "mounted.  Mount it; only if it will never come back, run this.  The next start fills a "
        "copy\n"
        "of the keys from the other, and what no copy has is asked of the other members.  You say\n"
        "with it that the lost disk gives nothing away: erasures are attested from then on.",
    .run = run};
