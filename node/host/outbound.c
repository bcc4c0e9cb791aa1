/* Reads outbound.yaml, and judges a destination by it. */
#include "tl/outbound_rules.h"

#include "tl/yaml.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define DIGITS "0123456789"
#define NAME   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "-._"

static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};

/* ---- one rule ---- */

static bool is_link_local(const uint8_t address[16])
{
    return (address[0] == 0xfe && (address[1] & 0xc0) == 0x80) ||
           (memcmp(address, mapped, sizeof mapped) == 0 && address[12] == 169 &&
            address[13] == 254);
}

/* Takes a sign and a number off `*rest`.  -1: the sign is not there; -2: the number is wrong. */
static long number_after(const char **rest, char sign, long most)
{
    const size_t len = **rest == sign ? strspn(*rest + 1, DIGITS) : 0;
    const long number = len > 0 && len <= 5 ? strtol(*rest + 1, NULL, 10) : -2;

    if (**rest != sign)
        return -1;
    *rest += 1u + len;
    return number <= most ? number : -2;
}

static bool in_network(const uint8_t address[16], const uint8_t network[16], long bits)
{
    for (long bit = 0; bit < bits; bit++)
        if (((address[bit / 8] ^ network[bit / 8]) >> (7 - bit % 8) & 1) != 0)
            return false;
    return true;
}

static bool has_name(const char *pattern, const char *name)
{
    const size_t whole = strlen(name);
    const size_t len = whole - (size_t)(whole > 0 && name[whole - 1] == '.');
    const bool wild = pattern[0] == '*';
    const size_t end = strlen(pattern) - wild;

    return (wild ? len > end : len == end) &&
           strncasecmp(name + len - end, pattern + wild, end) == 0;
}

struct outbound_rule {
    char host[256];
    bool numeric;
    uint8_t network[16];
    long bits; /* of the network; -1: all */
    long port; /* -1: any */
};

static bool read_network(struct outbound_rule *r, bool six)
{
    (void)memcpy(r->network, mapped, sizeof mapped);
    if (r->bits >= 0 && !six)
        r->bits += 96;
    return six ? inet_pton(AF_INET6, r->host, r->network) == 1
               : inet_pton(AF_INET, r->host, r->network + sizeof mapped) == 1;
}

static bool read_rule(struct outbound_rule *r, const char *rule)
{
    const bool six = rule[0] == '[';
    const size_t start = strncmp(rule, "*.", 2) == 0 ? 2 : 0;
    const size_t len = six ? strcspn(rule, "]") : start + strspn(rule + start, NAME);
    const char *rest = rule + len + (six && rule[len] == ']');

    r->bits = number_after(&rest, '/', six ? 128 : 32);
    r->port = number_after(&rest, ':', UINT16_MAX);
    if (len == start || len >= sizeof r->host || *rest != '\0' || r->bits == -2 || r->port == -2 ||
        r->port == 0 || (six && rule[len] != ']'))
        return false;
    (void)snprintf(r->host, sizeof r->host, "%.*s", (int)len - six, rule + six);
    r->numeric = six || r->host[strspn(r->host, DIGITS ".")] == '\0';
    return r->numeric ? read_network(r, six) : r->bits < 0;
}

enum tl_outbound_verdict tl_outbound_judge(const char *rule, const struct tl_destination *to)
{
    struct outbound_rule r = {.numeric = false};

    if (!read_rule(&r, rule))
        return TL_OUTBOUND_MALFORMED;
    if (r.port > 0 && r.port != to->port)
        return TL_OUTBOUND_OTHER;
    return (r.numeric ? in_network(to->address, r.network, r.bits < 0 ? 128 : r.bits)
                      : has_name(r.host, to->name) && !is_link_local(to->address))
               ? TL_OUTBOUND_ALLOWED
               : TL_OUTBOUND_OTHER;
}

/* ---- the file ---- */

void tl_outbound_path(char out[TL_PATH_MAX], const char *genesis)
{
    const char *slash = strrchr(genesis, '/');

    (void)snprintf(out, TL_PATH_MAX, "%.*s" TL_OUTBOUND_FILE,
                   slash == NULL ? 0 : (int)(slash + 1 - genesis), genesis);
}

static enum tl_status judge_without_list(const struct tl_destination *to, struct tl_why *why)
{
    return is_link_local(to->address)
               ? tl_why_set(why, TL_ERR_DENIED, "link-local addresses are not allowed")
               : TL_OK;
}

/* All rules are judged, so that a faulty one shows at once. */
static enum tl_status find_listed(const struct tl_yaml *doc, const struct tl_destination *to,
                                  struct tl_why *why)
{
    const struct tl_yaml_node *root = doc->root;
    const struct tl_yaml_node *list = tl_yaml_get(root, "allow");
    bool listed = false;

    if (root->kind == TL_YAML_MAP && root->count == 0)
        return judge_without_list(to, why);
    /* "allow:" with nothing under it is a list without rules. */
    if (list == NULL || list->kind == TL_YAML_MAP || list->text.len != 0 || root->count != 1)
        return tl_why_set(why, TL_ERR_USAGE,
                          "'%s' must have only a list like allow: [api.stripe.com]", doc->name);
    for (const struct tl_yaml_node *rule = list->first; rule != NULL; rule = rule->next) {
        const enum tl_outbound_verdict verdict =
            tl_outbound_judge(rule->kind == TL_YAML_SCALAR ? (const char *)rule->text.ptr : "", to);

        if (verdict == TL_OUTBOUND_MALFORMED)
            return tl_yaml_fail(
                doc, rule, TL_ERR_USAGE, why,
                "write a rule like smtp.example.com:587, \"*.example.com\" or 10.1.0.0/16");
        listed = listed || verdict == TL_OUTBOUND_ALLOWED;
    }
    return listed ? TL_OK
                  : tl_why_set(why, TL_ERR_DENIED,
                               "the operator has not listed %.100s:%u in " TL_OUTBOUND_FILE,
                               to->name, (unsigned)to->port);
}

enum tl_status tl_outbound_allows(const char *path, const struct tl_destination *to,
                                  struct tl_why *why)
{
    struct tl_yaml doc;
    struct stat info;
    enum tl_status status;

    if (path[0] == '\0' || (stat(path, &info) != 0 && errno == ENOENT))
        return judge_without_list(to, why);
    status = tl_yaml_load(&doc, path, why);
    if (status != TL_OK)
        return status;
    status = find_listed(&doc, to, why);
    tl_yaml_free(&doc);
    return status;
}
