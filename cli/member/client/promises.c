/* Verifies and stores inclusion promises, and reads a directory of them back. */
#include "promises.h"

#include "base/mem.h"
#include "base/path.h"
#include "tl/clock.h"

#include <dirent.h>
#include <errno.h>

#define KEY_BYTES 8u
#define SUFFIX    ".promise"

/* ---- keeping one ---- */

static bool is_wished(const struct tl_promise_facts *facts, const struct tl_promise_wish *wish)
{
    const struct tl_client_config *config = tl_client_config(wish->client);
    const struct tl_inclusion_promise *promise = &facts->promise;
    struct tl_member member;

    if (!tl_genesis_member(&facts->epoch.genesis, facts->member, &member) ||
        (config->member != NULL && !tl_bytes_eq(member.id, tl_bytes_str(config->member))))
        return false;
    return promise->epoch >= wish->epoch &&
           memcmp(promise->author.b, config->key->pub.b, sizeof promise->author.b) == 0 &&
           promise->sequence == wish->sequence && tl_hash_eq(&promise->envelope, &wish->envelope);
}

static bool file_name(char *out, size_t cap, const struct tl_promise_wish *wish)
{
    char hex[2u * KEY_BYTES + 1u];
    int len;

    tl_hex(hex, tl_bytes(tl_client_config(wish->client)->key->pub.b, KEY_BYTES));
    len = snprintf(out, cap, "%s-%" PRIu64 SUFFIX, hex, wish->sequence);
    return len > 0 && (size_t)len < cap;
}

/* The node tells of its epochs; that they lead to the one of the promise is proven. */
static enum tl_status verify(struct tl_promise_facts *facts, const struct tl_promise_wish *wish,
                             struct tl_bytes promise, struct tl_epochs *epochs, struct tl_why *why)
{
    const struct tl_genesis_file *genesis = tl_client_config(wish->client)->genesis;
    const char *reason = "";
    enum tl_status status = tl_promise_verify(facts, promise, epochs->links, &genesis->genesis,
                                              &genesis->chain_id, &reason);

    if (status == TL_ERR_NOT_FOUND) {
        tl_epochs_free(epochs);
        status = tl_epochs_node(epochs, wish->client, why);
        if (status != TL_OK)
            return status;
        status = tl_promise_verify(facts, promise, epochs->links, &genesis->genesis,
                                   &genesis->chain_id, &reason);
    }
    return status == TL_OK ? TL_OK
                           : tl_why_set(why, status, "the node's inclusion commitment: %s", reason);
}

enum tl_status tl_promise_keep(const char *dir, const struct tl_promise_wish *wish,
                               struct tl_bytes promise, struct tl_epochs *epochs,
                               struct tl_why *why)
{
    struct tl_promise_facts facts;
    char name[80];
    char path[TL_PATH_MAX];
    enum tl_status status = verify(&facts, wish, promise, epochs, why);

    if (status != TL_OK)
        return status;
    if (!is_wished(&facts, wish))
        return tl_why_set(why, TL_ERR_PROOF,
                          "the node's inclusion commitment is for a different batch");
    if (!tl_promise_fair(&facts.promise, tl_clock_wall_ms()))
        return tl_why_set(why, TL_ERR_RANGE,
                          "the node's inclusion commitment is not valid: made at another time, or "
                          "due more than an hour from now");
    if (!file_name(name, sizeof name, wish) || !tl_path_join(path, sizeof path, dir, name))
        return tl_why_set(why, TL_ERR_LIMIT, "the path is too long");
    status = tl_dir_make(dir, TL_FILE_SECRET, why);
    return status == TL_OK ? tl_file_write(path, promise, TL_FILE_SECRET, why) : status;
}

/* ---- reading all ---- */

static enum tl_status read_one(struct tl_promise_file *file, const char *dir, const char *name,
                               struct tl_why *why)
{
    struct tl_file_bytes bytes;
    enum tl_status status = TL_ERR_LIMIT;
    TL_PATH(path, dir, name);

    if (strlen(name) < sizeof file->name)
        status = tl_file_read(path, sizeof file->bytes, &bytes, why);
    if (status != TL_OK)
        return status;
    TL_COPY(file->name, name);
    memcpy(file->bytes, bytes.text, bytes.len);
    file->len = bytes.len;
    tl_file_bytes_free(&bytes);
    return TL_OK;
}

static enum tl_status check_one(struct tl_promise_file *file, const struct tl_genesis_file *genesis,
                                struct tl_list epochs, struct tl_why *why)
{
    struct tl_promise_facts facts;
    struct tl_member member;
    const char *reason = "";
    enum tl_status status = tl_promise_verify(&facts, tl_bytes(file->bytes, file->len), epochs,
                                              &genesis->genesis, &genesis->chain_id, &reason);

    file->member[0] = '\0';
    file->ahead = status == TL_ERR_NOT_FOUND;
    if (status == TL_OK && tl_genesis_member(&facts.epoch.genesis, facts.member, &member))
        TL_FORMAT(file->member, "%.*s", (int)member.id.len, (const char *)member.id.ptr);
    return status == TL_OK || file->ahead ? TL_OK
                                          : tl_why_set(why, status, "'%s': %s", file->name, reason);
}

TL_ORDER(by_name, struct tl_promise_file, TL_ASC(name));

static bool is_promise(const char *name)
{
    size_t len = strlen(name);

    return len > strlen(SUFFIX) && strcmp(name + len - strlen(SUFFIX), SUFFIX) == 0;
}

enum tl_status tl_promise_dir_load(struct tl_promise_dir *all, const char *dir,
                                   const struct tl_genesis_file *genesis, struct tl_list epochs,
                                   struct tl_why *why)
{
    DIR *open = opendir(dir);
    enum tl_status status = TL_OK;

    *all = (struct tl_promise_dir){0};
    if (open == NULL)
        return tl_why_set(why, TL_ERR_IO, "cannot read directory '%s': %s", dir, strerror(errno));
    for (struct dirent *e = readdir(open); e != NULL && status == TL_OK; e = readdir(open)) {
        if (!is_promise(e->d_name))
            continue;
        all->file = tl_mem_grow(all->file, &all->cap, all->count + 1, sizeof *all->file);
        status = read_one(&all->file[all->count], dir, e->d_name, why);
        if (status == TL_OK)
            status = check_one(&all->file[all->count], genesis, epochs, why);
        all->count++;
    }
    (void)closedir(open);
    if (status != TL_OK)
        tl_promise_dir_free(all);
    else
        TL_SORT(all->file, all->count, by_name);
    return status;
}

void tl_promise_dir_free(struct tl_promise_dir *all)
{
    tl_mem_free(all->file);
    *all = (struct tl_promise_dir){0};
}
