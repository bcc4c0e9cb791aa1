/* Another vault key: what the former one sealed is sealed anew.
 *
 * The new key seals as soon as the vault's thread knows it, and opens beside the
 * former ones until a whole pass over the data keys has found nothing left to seal;
 * then the former ones are wiped, and their files removed.  A node that ends
 * meanwhile begins again at its next start, by those files.  See vault.h. */
#include "vault.h"

#include "node.h"

#include "tl/logline.h"

#include <dirent.h>
#include <string.h>

/* ---- key files that were in use before ---- */

/* Calls back for each; false ends it. */
static enum tl_status each_former(const struct tl_node *node,
                                  enum tl_status (*visit)(void *host, const char *path), void *host)
{
    const char *keys = node->config.keys.text;
    DIR *dir = opendir(keys);
    enum tl_status st = dir == NULL ? TL_ERR_IO : TL_OK;

    while (st == TL_OK) {
        const struct dirent *entry = readdir(dir);
        char path[TL_PATH_MAX];

        if (entry == NULL)
            break;
        if (!tl_identity_is_retired_vault(entry->d_name))
            continue;
        st =
            tl_path_join(path, sizeof path, keys, entry->d_name) ? visit(host, path) : TL_ERR_LIMIT;
    }
    if (dir != NULL)
        (void)closedir(dir);
    return st;
}

struct former {
    struct tl_keyfile *key;
    uint32_t count;
    struct tl_why *why;
};

static enum tl_status load_former(void *host, const char *path)
{
    struct former *f = host;

    if (f->count == TL_VAULT_FORMER_MAX)
        return tl_why_set(f->why, TL_ERR_LIMIT,
                          "more than %u former vault keys are stored next to \"%s\"; remove those "
                          "whose data keys have been re-encrypted",
                          TL_VAULT_FORMER_MAX, path);
    return tl_keyfile_load(&f->key[f->count++], path, TL_KEY_VAULT, f->why);
}

enum tl_status tl_vaults_former(const struct tl_node *node, struct tl_keyfile *former,
                                uint32_t *count, struct tl_why *why)
{
    struct former f = {former, 0, why};
    enum tl_status st = each_former(node, load_former, &f);

    *count = f.count;
    return st == TL_ERR_IO
               ? tl_why_errno(why, st, "cannot read the keys in \"%s\"", node->config.keys.text)
               : st;
}

static enum tl_status remove_former(void *host, const char *path)
{
    (void)host;
    return tl_file_remove(path, NULL);
}

/* ---- turning ---- */

void tl_vaults_turn(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;
    struct tl_member member;

    if (v == NULL || !tl_genesis_member(&node->epoch.genesis, node->self, &member) ||
        memcmp(member.vault_key.b, node->vault_key.pub.b, sizeof member.vault_key.b) != 0 ||
        memcmp(v->sealed_to.b, member.vault_key.b, sizeof member.vault_key.b) == 0)
        return;
    v->sealed_to = member.vault_key;
    v->turn++;
    v->turn_due = true;
}

/* Until the vault's thread has room the former key seals: sealed anew like the rest. */
void tl_vaults_turn_tick(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;
    struct tl_vault_job *job;

    if (v->turn_due) {
        job = tl_vault_job_new(v->store, TL_VAULT_TASK_TURN);
        if (job != NULL)
            job->key = node->vault_key;
        v->turn_due = !tl_vaults_give(v, job);
        v->reseal_due = !v->turn_due;
        memset(&v->pass, 0, sizeof v->pass);
    }
    if (v->reseal_due) {
        job = tl_vault_job_new(v->store, TL_VAULT_TASK_RESEAL);
        if (job != NULL) {
            job->pass = v->pass;
            job->turn = v->turn;
        }
        v->reseal_due = !tl_vaults_give(v, job);
    }
}

static void finish(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;

    if (v->pass.closed != 0) {
        tl_log(TL_LOG_BROKEN, "vault-keys-closed", tl_log_uint("keys", v->pass.closed),
               tl_log_str("keys_of", node->config.keys.text));
        return;
    }
    if (each_former(node, remove_former, NULL) != TL_OK ||
        tl_dir_sync(node->config.keys.text, NULL) != TL_OK)
        tl_log(TL_LOG_ODD, "vault-key-not-removed", tl_log_str("keys", node->config.keys.text));
    tl_log(TL_LOG_INFO, "vault-resealed", tl_log_uint("keys", v->resealed));
    v->resealed = 0;
}

/* A slice is done.  Of an earlier turn: the pass of the later one is under way. */
void tl_vaults_resealed(struct tl_node *node, const struct tl_vault_job *job, enum tl_status status)
{
    struct tl_vaults *v = node->vaults;

    if (job->turn != v->turn)
        return;
    v->resealed += job->pass.sealed - v->pass.sealed;
    v->pass = job->pass;
    if (status != TL_OK)
        return; /* said already; the next start tries again */
    v->reseal_due = !v->pass.over || v->pass.sealed != 0;
    if (!v->reseal_due)
        finish(node);
    else if (v->pass.over)
        memset(&v->pass, 0, sizeof v->pass);
}
