/* Replaces the parts of a vault that the operator declares permanently lost. */
#include "tl/personal.h"

#include "base/tell.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/config.h"
#include "tl/vault_parts.h"

static const struct tl_column columns[] = {TL_COLUMN("replaced", "parts replaced", NUMBER),
                                           TL_COLUMN_END};
static const struct tl_shape tl_vault_heal_shape = {
    "vault.heal", "Vault repair", {{.columns = columns}}};

static enum tl_status heal(const char *dir, uint32_t *made, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    struct tl_config config;
    struct tl_vault_places places;
    enum tl_status status = tl_config_load(&config, dir, NULL, why);

    if (status != TL_OK)
        return status;
    if (config.vault.text[0] == '\0')
        return tl_why_set(why, TL_ERR_USAGE, "this member has no vault");
    places = (struct tl_vault_places){dir, config.vault.text, config.vault_keys_a.text,
                                      config.vault_keys_b.text};
    /* If the ledger is lost too, no node is running, and it comes back from the others. */
    if (tl_file_exists(config.data.text))
        status = tl_dir_lock(&lock, config.data.text, why);
    if (status == TL_OK)
        status = tl_vault_parts_heal(&places, made, why);
    tl_dir_unlock(&lock);
    return status;
}

enum tl_status tl_vault_heal(struct tl_workspace *ws, const struct tl_vault_heal_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row;
    uint32_t made = 0;
    enum tl_status status;

    if (request->dir == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "dir", "the member's directory is needed");
    status = heal(request->dir, &made, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot repair the vault of '%s'", request->dir);
    if (made > 0)
        tl_inform(tl_workspace_listener(ws), NULL, "start the node to fill the new parts");
    row = TL_OBJECT(TL_INT("replaced", made));
    return tl_emit(sink, &tl_vault_heal_shape, &row, why);
}
