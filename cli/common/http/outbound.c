/* Reads outbound.yaml, and judges a destination by it. */
#include "outbound.h"

#include "base/tree.h"
#include "fields/fields.h"

#include "tl/basics.h"

#include <arpa/inet.h>
#include <errno.h>
#include <strings.h>
#include <sys/stat.h>

#define DIGITS "0123456789"
#define NAME   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "-._"

static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};
static char list_path[TL_PATH_MAX];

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
    const size_t len = strlen(name) - (size_t)tl_ends_with(name, ".");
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
    const size_t start = tl_begins_with(rule, "*.") ? 2 : 0;
    const size_t len = six ? strcspn(rule, "]") : start + strspn(rule + start, NAME);
    const char *rest = rule + len + (six && rule[len] == ']');

    r->bits = number_after(&rest, '/', six ? 128 : 32);
    r->port = number_after(&rest, ':', UINT16_MAX);
    if (len == start || len >= sizeof r->host || *rest != '\0' || r->bits == -2 || r->port == -2 ||
        r->port == 0 || (six && rule[len] != ']'))
        return false;
    TL_FORMAT(r->host, "%.*s", (int)len - six, rule + six);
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

void tl_outbound_use(const char *genesis)
{
    TL_TEXT(path, "%.*s" TL_OUTBOUND_FILE, tl_folder_len(genesis), genesis);

    if (strcmp(path, list_path) != 0)
        TL_COPY(list_path, path);
}

/* All rules are judged, so that a faulty one shows at once. */
static bool is_listed(struct tl_fields *fields, const struct tl_destination *to)
{
    const struct tl_yaml_node *root = fields->doc.root;
    const struct tl_yaml_node *list = tl_fields_at(root, "allow");
    bool listed = false;

    if (list == NULL || list->kind != TL_YAML_LIST || root->count != 1) {
        fields->status =
            tl_why_set(&fields->why, TL_ERR_USAGE,
                       "'%s' must have only a list like allow: [api.stripe.com]", list_path);
        return false;
    }
    for (const struct tl_yaml_node *rule = list->first; rule != NULL; rule = rule->next) {
        const enum tl_outbound_verdict verdict =
            tl_outbound_judge(rule->kind == TL_YAML_SCALAR ? (const char *)rule->text.ptr : "", to);

        if (verdict == TL_OUTBOUND_MALFORMED)
            tl_fields_fail(
                fields, rule,
                "write a rule like smtp.example.com:587, \"*.example.com\" or 10.1.0.0/16");
        listed = listed || verdict == TL_OUTBOUND_ALLOWED;
    }
    return listed;
}

enum tl_status tl_outbound_check(const struct tl_destination *to, struct tl_why *why)
{
    struct tl_fields fields = {.status = TL_OK};
    struct stat info;
    enum tl_status status;
    bool listed;

    if (list_path[0] == '\0' || (stat(list_path, &info) != 0 && errno == ENOENT))
        return is_link_local(to->address)
                   ? tl_why_set(why, TL_ERR_DENIED, "link-local addresses are not allowed")
                   : TL_OK;
    status = tl_fields_open(&fields, list_path, why);
    if (status != TL_OK)
        return status;
    listed = is_listed(&fields, to);
    if (fields.status != TL_OK)
        status = tl_why_set(why, fields.status, "%s", fields.why.text);
    else if (!listed)
        status =
            tl_why_set(why, TL_ERR_DENIED, "the operator has not listed %s:%u in " TL_OUTBOUND_FILE,
                       TL_BRIEF(100, to->name), (unsigned)to->port);
    tl_fields_close(&fields);
    return status;
}
