/* Makes the first member of a ledger. */
#include "first.h"

#include "tl/memberdir.h"
#include "tl/yaml.h"

#include "alone.h"
#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/examples.h"
#include "intake/text.h"
#include "members/genesis_make.h"
#include "node_child.h"
#include "policy/policy_send.h"
#include "workspace/inside.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#define FOLDER     "policies"
#define PORT_FIRST 7001u
#define PORT_PAGES 7480u
#define PORTS      100u

/* ---- policies ---- */

static void agencies_leave(struct tl_first_policy *policy)
{
    char *alone = tl_policy_alone(policy->text, &policy->len);

    tl_mem_free(policy->text);
    policy->text = alone;
}

enum tl_status tl_first_policy_add(struct tl_first *first, const char *name, struct tl_why *why)
{
    struct tl_first_policy *policy = &first->policy[first->policies];
    char path[TL_PATH_MAX];
    bool shipped = tl_examples_policy(path, name);
    const char *file = shipped ? path : name;
    enum tl_status status;

    if (first->policies == TL_FIRST_POLICIES_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "you can give at most %u policies",
                          TL_FIRST_POLICIES_MAX);
    if (!shipped && !tl_file_exists(file))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "it is neither an included policy nor a file");
    status = tl_text_file(file, TL_YAML_BYTES_MAX, &policy->text, &policy->len, why);
    if (status != TL_OK)
        return status;
    TL_FORMAT(policy->file, "%.90s", tl_file_name(file));
    if (shipped)
        agencies_leave(policy);
    first->policies++;
    return TL_OK;
}

void tl_first_free(struct tl_first *first)
{
    for (size_t i = 0; i < first->policies; i++)
        tl_mem_free(first->policy[i].text);
    first->policies = 0;
}

static bool policy_path(char out[TL_PATH_MAX], const char *dir, const char *file)
{
    char folder[TL_PATH_MAX];

    return tl_path_join(folder, sizeof folder, dir, FOLDER) &&
           tl_path_join(out, TL_PATH_MAX, folder, file);
}

static enum tl_status policies_write(const struct tl_first *first, const char *dir,
                                     struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (first->policies > 0 && tl_path_join(path, sizeof path, dir, FOLDER))
        status = tl_dir_make(path, TL_FILE_PUBLIC, why);
    for (size_t i = 0; i < first->policies && status == TL_OK; i++) {
        const struct tl_first_policy *policy = &first->policy[i];

        status =
            policy_path(path, dir, policy->file)
                ? tl_file_create(path, tl_bytes(policy->text, policy->len), TL_FILE_PUBLIC, why)
                : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    }
    return status;
}

static enum tl_status publish(const struct tl_first *first, const char *dir,
                              struct tl_client *client, struct tl_why *why)
{
    struct tl_submitted_counts done;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < first->policies && status == TL_OK; i++) {
        struct tl_why reason = {0};
        char path[TL_PATH_MAX];

        status = policy_path(path, dir, first->policy[i].file)
                     ? tl_policy_publish(client, path, &done, &reason)
                     : TL_ERR_LIMIT;
        if (status != TL_OK)
            (void)tl_why_set(why, status, "cannot publish policy \"%s\": %s", first->policy[i].file,
                             reason.text);
    }
    return status;
}

/* ---- the member ---- */

enum tl_status tl_free_address(uint32_t first, char *out, size_t cap, struct tl_why *why)
{
    for (uint32_t port = first; port < first + PORTS; port++) {
        struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
        int held = socket(AF_INET, SOCK_STREAM, 0);
        bool is_free;

        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        is_free = held >= 0 && bind(held, (struct sockaddr *)&address, sizeof address) == 0;
        if (held >= 0)
            (void)close(held);
        if (is_free) {
            TL_FORMAT_INTO(out, cap, "127.0.0.1:%u", port);
            return TL_OK;
        }
    }
    return tl_why_errno(why, TL_ERR_IO, "no port from %u on is free", first);
}

enum tl_status tl_first_address(char *out, size_t cap, struct tl_why *why)
{
    return tl_free_address(PORT_FIRST, out, cap, why);
}

enum tl_status tl_first_pages_place(const char *dir, struct tl_why *why)
{
    char address[64];
    char text[96];
    const enum tl_status status = tl_free_address(PORT_PAGES, address, sizeof address, why);

    if (status != TL_OK || strcmp(address, TL_STAFF_LISTEN) == 0)
        return status;
    TL_PATH(path, dir, TL_STAFF_SETTINGS);
    TL_FORMAT(text, "listen: %s\n", address);
    return tl_file_create(path, tl_bytes_str(text), TL_FILE_PUBLIC, why);
}

static enum tl_status genesis_make(const struct tl_first *first, const char *dir,
                                   struct tl_why *why)
{
    struct tl_genesis_plan plan;
    char path[TL_PATH_MAX];

    tl_genesis_plan_init(&plan);
    plan.name = first->ledger;
    plan.first_date = first->first_day - 1;
    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_GENESIS))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    return tl_genesis_make(&plan, &dir, 1, path, why);
}

static enum tl_status config_write(const struct tl_first *first, const char *dir,
                                   struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char text[512];
    int len;

    if (first->listen == NULL)
        return TL_OK;
    len = snprintf(text, sizeof text, "listen: \"%s\"\n", first->listen);
    if (len >= (int)sizeof text || !tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_CONFIG))
        return tl_why_set(why, TL_ERR_LIMIT, "\"%s\" is too long", first->listen);
    return tl_file_create(path, tl_bytes(text, (size_t)len), TL_FILE_PUBLIC, why);
}

/* The log of this run says nothing that the node's own will not. */
static void log_remove(const char *dir)
{
    TL_PATH(path, dir, "tallyd.log");

    (void)unlink(path);
}

enum tl_status tl_first_admin_make(struct tl_first *first, struct tl_workspace *ws,
                                   struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_staff_url(ws, first->pages, why);

    if (status == TL_OK)
        status = tl_staff_add(ws, &(struct tl_staff_request){.role = TL_STAFF_ADMIN}, tree, why);
    if (status == TL_OK)
        TL_COPY(first->link, tl_json_get_chars(tl_sink_tree_value(tree), "link"));
    tl_sink_free(tree);
    return status;
}

static enum tl_status first_run(struct tl_first *first, const char *dir, struct tl_why *why)
{
    struct tl_node_child child = {.program = first->tallyd, .dir = dir};
    struct tl_workspace *ws = NULL;
    enum tl_status status = tl_node_child_start(&child, why);

    if (status == TL_OK)
        status = tl_node_child_wait(&child, why);
    if (status == TL_OK)
        status = tl_node_connect(&ws, dir, why);
    if (status == TL_OK)
        status = publish(first, dir, ws->client, why);
    if (status == TL_OK)
        status = tl_first_admin_make(first, ws, why);
    tl_workspace_free(ws);
    if (tl_node_child_stop(&child) != 0 && status == TL_OK)
        status = tl_why_set(why, TL_ERR_IO, "the node did not shut down cleanly; see %s/tallyd.log",
                            dir);
    if (status == TL_OK)
        log_remove(dir);
    return status;
}

enum tl_status tl_first_make(struct tl_first *first, const char *dir, struct tl_why *why)
{
    struct tl_memberdir_plan plan = {.dir = dir,
                                     .member = first->member,
                                     .address = first->address,
                                     .roles = first->roles,
                                     .author = "main",
                                     .rights = TL_RIGHT_ALL,
                                     .seats = TL_MEMBERDIR_SEAT_STOCK};
    enum tl_status status = tl_memberdir_create(&plan, why);

    if (status == TL_OK)
        status = genesis_make(first, dir, why);
    if (status == TL_OK)
        status = config_write(first, dir, why);
    if (status == TL_OK && first->chooses_port)
        status = tl_first_pages_place(dir, why);
    if (status == TL_OK)
        status = policies_write(first, dir, why);
    if (status == TL_OK)
        status = first_run(first, dir, why);
    return status;
}
