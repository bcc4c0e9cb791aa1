/* Defaults from the member's directory, then the file, then the checks. */
#include "tl/config.h"

#include "tl/address.h"

#include "tl/memberdir.h"
#include "tl/yaml.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void put(struct tl_config_value *value, const char *text, const char *source)
{
    (void)snprintf(value->text, sizeof value->text, "%s", text);
    (void)snprintf(value->source, sizeof value->source, "%s", source);
}

static bool put_item(struct tl_config *config, struct tl_config_value *value,
                     enum tl_memberdir_item item)
{
    put(value, "", "default");
    return tl_memberdir_path(value->text, sizeof value->text, config->dir, item);
}

static bool put_defaults(struct tl_config *config)
{
    put(&config->address, "", "default");
    put(&config->listen, "", "genesis");
    put(&config->api_listen, "", "default");
    put(&config->peers, "", "default");
    put(&config->records, "", "default");
    put(&config->log_level, "info", "default");
    put(&config->mempool_mib, "32", "default");
    put(&config->member_mib_a_day, "4096", "default");
    put(&config->signature_threads, "2", "default");
    put(&config->promise_ms, "60000", "default");
    put(&config->read_log_days, "forever", "default");
    put(&config->scrub_percent, "1", "default");
    put(&config->scrub_seconds, "600", "default");
    put(&config->snapshot_after, "never", "default");
    return put_item(config, &config->genesis, TL_MEMBERDIR_GENESIS) &&
           put_item(config, &config->keys, TL_MEMBERDIR_KEYS) &&
           put_item(config, &config->tls_cert, TL_MEMBERDIR_TLS_CERT) &&
           put_item(config, &config->data, TL_MEMBERDIR_DATA) &&
           put_item(config, &config->journal_a, TL_MEMBERDIR_JOURNAL_A) &&
           put_item(config, &config->journal_b, TL_MEMBERDIR_JOURNAL_B) &&
           put_item(config, &config->vault, TL_MEMBERDIR_VAULT) &&
           put_item(config, &config->vault_keys_a, TL_MEMBERDIR_VAULT_KEYS_A) &&
           put_item(config, &config->vault_keys_b, TL_MEMBERDIR_VAULT_KEYS_B) &&
           put_item(config, &config->api_socket, TL_MEMBERDIR_SOCKET);
}

static bool is_path(const struct tl_config *config, const struct tl_config_value *value)
{
    return value != &config->address && value != &config->listen && value != &config->api_listen &&
           value != &config->log_level && value != &config->mempool_mib &&
           value != &config->member_mib_a_day && value != &config->signature_threads &&
           value != &config->promise_ms && value != &config->snapshot_after &&
           value != &config->read_log_days && value != &config->scrub_percent &&
           value != &config->scrub_seconds && value != &config->records;
}

/* "ledger/" is "ledger": what lies beside it has its name and an ending. */
static void drop_last_slashes(char *path)
{
    for (size_t len = strlen(path); len > 1 && path[len - 1] == '/'; len--)
        path[len - 1] = '\0';
}

static enum tl_status take(struct tl_config *config, const struct tl_yaml *doc, const char *key,
                           struct tl_config_value *value, struct tl_why *why)
{
    const struct tl_yaml_node *node = tl_yaml_get(doc->root, key);
    struct tl_bytes text;
    char word[TL_PATH_MAX];
    enum tl_status st;

    if (node == NULL)
        return TL_OK;
    st = tl_yaml_str(doc, node, TL_PATH_MAX / 2, &text, why);
    if (st != TL_OK)
        return st;
    (void)snprintf(word, sizeof word, "%.*s", (int)text.len, (const char *)text.ptr);
    (void)snprintf(value->source, sizeof value->source, "%s:%u", doc->name, (unsigned)node->line);
    if (!is_path(config, value) || word[0] == '/')
        (void)snprintf(value->text, sizeof value->text, "%s", word);
    else if (!tl_path_join(value->text, sizeof value->text, config->dir, word))
        return tl_yaml_fail(doc, node, TL_ERR_LIMIT, why, "path is too long");
    if (is_path(config, value))
        drop_last_slashes(value->text);
    return TL_OK;
}

static enum tl_status take_all(struct tl_config *config, const struct tl_yaml *doc,
                               struct tl_why *why)
{
    static const char *const keys[] = {
#define X(name, key, what) key,
        TL_CONFIG_TABLE(X)
#undef X
            NULL};
    enum tl_status st = tl_yaml_kind_is(doc, doc->root, TL_YAML_MAP, why);

    if (st == TL_OK)
        st = tl_yaml_only(doc, doc->root, keys, why);
#define X(name, key, what)                                                                         \
    if (st == TL_OK)                                                                               \
        st = take(config, doc, key, &config->name, why);
    TL_CONFIG_TABLE(X)
#undef X
    return st;
}

static enum tl_status number(const struct tl_config_value *value, const char *key, long max,
                             uint32_t *out, struct tl_why *why)
{
    char *end;
    long n = strtol(value->text, &end, 10);

    if (end == value->text || *end != '\0' || n < 1 || n > max)
        return tl_why_set(why, TL_ERR_RANGE, "%s: \"%s\" is \"%s\"; use a number from 1 to %ld",
                          value->source, key, value->text, max);
    *out = (uint32_t)n;
    return TL_OK;
}

/* Where a node may listen at all, it may do so at every address of its machine. */
static enum tl_status place(const struct tl_config_value *value, const char *key,
                            struct tl_why *why)
{
    struct tl_bytes text = tl_bytes_str(value->text);
    struct tl_address address;
    struct tl_why fault = {0};

    if (text.len == 0 ||
        (tl_address_split(&address, text) &&
         (strcmp(address.host, "0.0.0.0") == 0 || strcmp(address.host, "::") == 0)) ||
        tl_address_check(text, &fault) == TL_OK)
        return TL_OK;
    return tl_why_set(why, TL_ERR_RANGE, "%s: \"%s\": %s", value->source, key, fault.text);
}

/* Other members dial this address, so it cannot be a wildcard. */
static enum tl_status announced(const struct tl_config_value *value, struct tl_why *why)
{
    struct tl_why fault = {0};

    if (value->text[0] == '\0' || tl_address_check(tl_bytes_str(value->text), &fault) == TL_OK)
        return TL_OK;
    return tl_why_set(why, TL_ERR_RANGE, "%s: \"address\": %s", value->source, fault.text);
}

/* Clients get this text and --check-config prints it, so it holds no password. */
static enum tl_status server(const struct tl_config_value *value, struct tl_why *why)
{
    const char *text = value->text;
    const char *user;

    if (text[0] == '\0')
        return TL_OK;
    if (strncmp(text, "postgresql://", 13) != 0 && strncmp(text, "postgres://", 11) != 0)
        return tl_why_set(why, TL_ERR_RANGE, "%s: \"records\" must begin with postgresql://",
                          value->source);
    user = strchr(text, '/') + 2;
    if (strstr(text, "password") != NULL ||
        (user[strcspn(user, "@/")] == '@' && user[strcspn(user, ":@")] == ':'))
        return tl_why_set(why, TL_ERR_RANGE,
                          "%s: \"records\" has a password; put it in each user's ~/.pgpass",
                          value->source);
    return TL_OK;
}

static enum tl_status check(struct tl_config *config, struct tl_why *why)
{
    uint32_t mib = 0;
    enum tl_status st = place(&config->listen, "listen", why);

    if (st == TL_OK)
        st = place(&config->api_listen, "api-listen", why);
    if (st == TL_OK)
        st = announced(&config->address, why);
    if (st == TL_OK)
        st = server(&config->records, why);
    if (st != TL_OK)
        return st;
    if (!tl_log_level_find(config->log_level.text, &config->level))
        return tl_why_set(why, TL_ERR_RANGE,
                          "%s: \"log-level\" is \"%s\"; use trace, debug, info, odd or broken",
                          config->log_level.source, config->log_level.text);
    st = number(&config->mempool_mib, "mempool-mib", 256, &mib, why);
    if (st == TL_OK) {
        config->mempool_bytes = mib << 20;
        st = number(&config->signature_threads, "signature-threads", 16, &config->threads, why);
        if (st == TL_OK)
            st = number(&config->promise_ms, "promise-ms", (long)TL_CONFIG_PROMISE_MS_MAX,
                        &config->promise_time_ms, why);
        if (st == TL_OK)
            st = number(&config->member_mib_a_day, "member-mib-a-day", 1 << 20,
                        &config->member_day_mib, why);
    }
    if (st == TL_OK && strcmp(config->read_log_days.text, "forever") != 0)
        st = number(&config->read_log_days, "read-log-days", 36500, &config->keep_reads_days, why);
    if (st == TL_OK)
        st = number(&config->scrub_percent, "scrub-percent", 100, &config->scrub_share, why);
    if (st == TL_OK)
        st = number(&config->scrub_seconds, "scrub-seconds", 366L * 86400, &config->scrub_pause_s,
                    why);
    config->snapshot_after_blocks = UINT32_MAX;
    if (st == TL_OK && strcmp(config->snapshot_after.text, "never") != 0)
        st = number(&config->snapshot_after, "snapshot-after", 1000000000,
                    &config->snapshot_after_blocks, why);
    return st;
}

enum tl_status tl_config_load(struct tl_config *config, const char *dir, const char *file,
                              struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_yaml doc;
    enum tl_status st = TL_OK;

    memset(config, 0, sizeof *config);
    (void)snprintf(config->dir, sizeof config->dir, "%s", dir);
    if (!put_defaults(config) || !tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_CONFIG))
        return tl_why_set(why, TL_ERR_LIMIT, "directory name \"%s\" is too long", dir);
    if (file != NULL)
        (void)snprintf(path, sizeof path, "%s", file);
    if (file != NULL || tl_file_exists(path)) {
        st = tl_yaml_load(&doc, path, why);
        if (st == TL_OK) {
            st = take_all(config, &doc, why);
            tl_yaml_free(&doc);
        }
    }
    return st == TL_OK ? check(config, why) : st;
}

enum tl_status tl_config_ledger(char out[TL_PATH_MAX], const char *dir, struct tl_why *why)
{
    struct tl_config config;
    enum tl_status st = tl_config_load(&config, dir, NULL, why);

    if (st == TL_OK)
        memcpy(out, config.data.text, TL_PATH_MAX);
    return st;
}

enum tl_status tl_config_genesis(char out[TL_PATH_MAX], const char *dir, struct tl_why *why)
{
    struct tl_config config;
    enum tl_status st = tl_config_load(&config, dir, NULL, why);

    if (st == TL_OK)
        memcpy(out, config.genesis.text, TL_PATH_MAX);
    return st;
}

void tl_config_print(const struct tl_config *config, void *out)
{
#define X(name, key, what)                                                                         \
    (void)fprintf(out, "%-18s = %-40s # %s; from %s\n", key, config->name.text, what,              \
                  config->name.source);
    TL_CONFIG_TABLE(X)
#undef X
}
