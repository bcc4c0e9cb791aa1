/* Makes new keys beside those in use, for the next epoch to name (memberdir.h, rotation.h). */
#include "tl/config.h"
#include "tl/keyfile.h"
#include "tl/memberdir.h"
#include "tl/rotation.h"
#include "tl/tlscert.h"

#include <stdio.h>
#include <string.h>

struct rotation {
    struct tl_config config;
    struct tl_member member;
    const bool *stays; /* see tl_rotation_plan; NULL: every key gets a successor */
    bool resumes;      /* successors that exist are used, and not refused */
    char id[TL_MEMBER_ID_MAX + 1];
    struct tl_tls_identity identity;
    uint8_t with_seats[TL_MEMBER_KEYS_BYTES];
    uint8_t keys[TL_MEMBER_KEYS_MAX * 96u];
};

static const struct {
    uint16_t bit;
    const char *name;
    enum tl_key_role role;
    size_t offset;
} roles[] = {
    {TL_ROTATE_CONSENSUS, "consensus", TL_KEY_CONSENSUS, offsetof(struct tl_member, consensus_key)},
    {TL_ROTATE_LOG, "log", TL_KEY_LOG, offsetof(struct tl_member, log_key)},
    {TL_ROTATE_COSIGN, "cosign", TL_KEY_COSIGN, offsetof(struct tl_member, cosign_key)},
    {TL_ROTATE_VAULT, "vault", TL_KEY_VAULT, offsetof(struct tl_member, vault_key)},
};

static const char *const words[] = {"consensus", "log", "cosign", "vault", "tls", "author"};
const struct tl_names tl_rotate_words = {words, sizeof words / sizeof words[0]};

static enum tl_status too_long(const char *path, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
}

/* A key's public half is written last.  So no plan can name a secret that lacks it. */
static enum tl_status drop_half_made(const struct rotation *r, const char *secret, const char *pub,
                                     struct tl_why *why)
{
    return r->resumes && !tl_file_exists(pub) ? tl_file_remove(secret, why) : TL_OK;
}

static enum tl_status make_key(struct rotation *r, const char *file, enum tl_key_role role,
                               const char *name, struct tl_pubkey *pub, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char pub_path[TL_PATH_MAX];
    struct tl_keyfile key = {.role = role};
    enum tl_status status;

    if (snprintf(path, sizeof path, "%s/%s.next.key", r->config.keys.text, file) >=
            (int)sizeof path ||
        snprintf(pub_path, sizeof pub_path, "%s.pub", path) >= (int)sizeof pub_path)
        return too_long(r->config.keys.text, why);
    status = drop_half_made(r, path, pub_path, why);
    if (status == TL_OK && r->resumes && tl_file_exists(path)) {
        status = tl_keyfile_load(&key, path, role, why);
    } else if (status == TL_OK) {
        status = tl_keyfile_generate(&key, role, r->id, name, why);
        if (status == TL_OK)
            status = tl_keyfile_save(&key, path, why);
    }
    *pub = key.pub;
    tl_keyfile_wipe(&key);
    return status;
}

static enum tl_status make_tls(struct rotation *r, struct tl_why *why)
{
    char key[TL_PATH_MAX];
    char cert[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_path_join(key, sizeof key, r->config.keys.text, "tls.next.key") ||
        !tl_memberdir_successor(cert, r->config.tls_cert.text))
        return too_long(r->config.keys.text, why);
    status = drop_half_made(r, key, cert, why);
    if (status == TL_OK && r->resumes && tl_file_exists(key)) {
        status = tl_tls_identity_load(&r->identity, key, cert, why);
    } else if (status == TL_OK) {
        status = tl_tls_identity_create(&r->identity, r->id, why);
        if (status == TL_OK)
            status = tl_tls_identity_save(&r->identity, key, cert, why);
    }
    r->member.tls_cert = tl_bytes(r->identity.cert_der, r->identity.cert_der_len);
    return status;
}

/* Each writing key gets a successor of the same name and rights.  Seats give way to new ones,
 * because the records know a seat by its name. */
static enum tl_status make_authors(struct rotation *r, struct tl_why *why)
{
    struct tl_list old = r->member.keys;
    struct tl_buf buf = tl_buf(r->keys, sizeof r->keys);
    struct tl_member_key key;
    struct tl_seat_plan seats = {.keys = r->config.keys.text};
    enum tl_status status = TL_OK;

    r->member.keys = (struct tl_list){0};
    for (size_t i = 0; status == TL_OK && tl_list_next(&old, &tl_member_key_record, &key); i++) {
        char name[TL_MEMBER_ID_MAX + 1];
        char file[TL_MEMBER_ID_MAX + 16];
        char path[TL_PATH_MAX];

        if (r->stays != NULL && r->stays[i]) {
            tl_list_add(&r->member.keys, &buf, &tl_member_key_record, &key);
            continue;
        }
        (void)snprintf(name, sizeof name, "%.*s", (int)key.name.len, (const char *)key.name.ptr);
        if (tl_memberdir_seat_path(path, seats.keys, name) && tl_file_exists(path)) {
            seats.count++;
            seats.expires_ms = key.expires_ms;
            continue;
        }
        (void)snprintf(file, sizeof file, "author-%s", name);
        status = make_key(r, file, TL_KEY_AUTHOR, name, &key.key, why);
        tl_list_add(&r->member.keys, &buf, &tl_member_key_record, &key);
    }
    if (status == TL_OK && buf.full)
        return TL_ERR_LIMIT;
    if (status != TL_OK || seats.count == 0)
        return status;
    buf = tl_buf(r->with_seats, sizeof r->with_seats);
    return tl_memberdir_make_seats(&seats, &r->member, &buf, why);
}

static enum tl_status make_all(struct rotation *r, uint16_t what, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    (void)snprintf(r->id, sizeof r->id, "%.*s", (int)r->member.id.len,
                   (const char *)r->member.id.ptr);
    for (size_t i = 0; status == TL_OK && i < sizeof roles / sizeof roles[0]; i++) {
        if ((what & roles[i].bit) != 0)
            status = make_key(r, roles[i].name, roles[i].role, "main",
                              (struct tl_pubkey *)(void *)((uint8_t *)&r->member + roles[i].offset),
                              why);
    }
    if (status == TL_OK && (what & TL_ROTATE_TLS) != 0)
        status = make_tls(r, why);
    return status == TL_OK && (what & TL_ROTATE_AUTHOR) != 0 ? make_authors(r, why) : status;
}

enum tl_status tl_memberdir_rotate(const char *dir, uint16_t what, struct tl_why *why)
{
    uint8_t memory[(size_t)64 << 10];
    struct rotation r = {0};
    struct tl_arena arena;
    char path[TL_PATH_MAX];
    enum tl_status status;

    tl_arena_init(&arena, memory, sizeof memory);
    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_PUBLIC))
        return too_long(dir, why);
    status = tl_config_load(&r.config, dir, NULL, why);
    if (status == TL_OK)
        status = tl_memberfile_read(&r.member, path, &arena, why);
    if (status == TL_OK)
        status = make_all(&r, what, why);
    /* The public file is that of the keys to come: the old one is in the ledger. */
    if (status == TL_OK)
        status = tl_memberfile_write(&r.member, path, why);
    tl_tls_identity_wipe(&r.identity);
    return status;
}

enum tl_status tl_rotation_make(const struct tl_rotation_plan *plan, struct tl_why *why)
{
    struct rotation r = {
        .config = *plan->config, .member = *plan->member, .stays = plan->stays, .resumes = true};
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_path_join(path, sizeof path, r.config.keys.text, TL_ROTATION_FILE))
        return too_long(r.config.keys.text, why);
    status = make_all(&r, plan->what, why);
    if (status == TL_OK)
        status = tl_memberfile_write(&r.member, path, why);
    tl_tls_identity_wipe(&r.identity);
    return status;
}

bool tl_rotation_key_path(char out[TL_PATH_MAX], const char *keys, struct tl_bytes name)
{
    char word[TL_MEMBER_ID_MAX + 1];

    (void)snprintf(word, sizeof word, "%.*s", (int)name.len, (const char *)name.ptr);
    return (tl_memberdir_seat_path(out, keys, word) && tl_file_exists(out)) ||
           snprintf(out, TL_PATH_MAX, "%s/author-%s.key", keys, word) < (int)TL_PATH_MAX;
}
