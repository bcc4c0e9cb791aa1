/* Reads the DNS records by which other servers judge our email. */
#include "domain_check.h"

#include "private.h"
#include "server.h"

#include <arpa/inet.h>
#include <stdarg.h>
#include <strings.h>

#define SELECTOR_MAX    63u
#define SPF_LOOKUPS_MAX 10u

struct domain_check {
    const struct tl_email_settings *settings;
    const struct tl_finding_taker *taker;
    bool unanswered; /* the resolver has failed, and is not asked again */
};

static void report(const struct domain_check *c, const char *format, ...) TL_PRINTF(2, 3);
static void report(const struct domain_check *c, const char *format, ...)
{
    char text[800];
    va_list args;

    if (c->unanswered)
        return;
    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    c->taker->take(c->taker->host, text);
}

static bool begins(const char *text, const char *start)
{
    return strncasecmp(text, start, strlen(start)) == 0;
}

/* The caller's array of the records at PREFIXDOMAIN that `fits` accepts. */
static struct tl_json *look_up(struct domain_check *c, const char *prefix, const char *domain,
                               bool (*fits)(const char *record))
{
    struct tl_json *found = tl_json_array();
    struct tl_json *all;
    TL_TEXT(name, "%s%s", prefix, domain);

    all = c->unanswered ? NULL : tl_dns_texts(c->settings->resolver, name);
    if (all == NULL) {
        report(c,
               "the resolver gave no answer for %s, so the domain's records are not fully checked; "
               "try again later",
               name);
        c->unanswered = true;
    }
    TL_EACH_ITEM (item, all)
        if (fits(tl_json_chars(item)))
            tl_json_add(found, tl_json_keep(item));
    tl_json_free(all);
    return found;
}

/* NULL if that would be a top-level domain. */
static const char *parent_of(const char *domain)
{
    const char *dot = strchr(domain, '.');

    return dot != NULL && strchr(dot + 1, '.') != NULL ? dot + 1 : NULL;
}

/* The value of a tag in "a=1; b=2", up to the end of the record; or NULL. */
static const char *tag_of(const char *record, char tag)
{
    for (const char *at = record; at != NULL; at = strchr(at, ';')) {
        const char *sign;

        at += strspn(at, "; ");
        if ((*at | 0x20) != tag)
            continue;
        sign = at + 1 + strspn(at + 1, " ");
        if (*sign == '=')
            return sign + 1 + strspn(sign + 1, " ");
    }
    return NULL;
}

static bool is_value(const char *value, const char *word)
{
    return value != NULL && strcspn(value, "; ") == strlen(word) && begins(value, word);
}

/* ---- SPF ---- */

static bool is_spf(const char *record)
{
    return begins(record, "v=spf1") && (record[6] == '\0' || record[6] == ' ');
}

static bool is_network(const char *text, int family)
{
    const size_t len = strcspn(text, "/ ");
    char address[INET6_ADDRSTRLEN];
    uint8_t bytes[16];

    return TL_FITS(address, "%.*s", (int)len, text) && inet_pton(family, address, bytes) == 1 &&
           (text[len] != '/' ||
            strtoul(text + len + 1, NULL, 10) <= (family == AF_INET ? 32u : 128u));
}

static bool is_term(const char *term, const char *name)
{
    return strcspn(term, ":/= ") == strlen(name) && begins(term, name);
}

/* Receivers ignore a modifier that they do not know, but fail on an unknown mechanism. */
static bool is_valid(const char *term)
{
    const char *rest = term + strcspn(term, ":/= ");

    if (is_term(term, "ip4") || is_term(term, "ip6"))
        return *rest == ':' && is_network(rest + 1, term[2] == '4' ? AF_INET : AF_INET6);
    if (is_term(term, "include") || is_term(term, "exists"))
        return *rest == ':' && strcspn(rest + 1, " ") > 0;
    return *rest == '=' || is_term(term, "all") || is_term(term, "a") || is_term(term, "mx") ||
           is_term(term, "ptr");
}

const char *tl_spf_flaw(const char *record)
{
    static const char *const costly[] = {"include", "exists", "a", "mx", "ptr", "redirect"};
    const char *at = record + strcspn(record, " ");
    size_t lookups = 0;
    bool allows = false;

    for (at += strspn(at, " "); *at != '\0'; at += strspn(at, " ")) {
        const bool passes = strchr("-~?", *at) == NULL;
        const char *term = at + (!passes || *at == '+');

        if (!is_valid(term))
            return "has a term that is not valid";
        if (passes && is_term(term, "all"))
            return "lets anybody send, because its 'all' has no ~ or -";
        for (size_t i = 0; i < TL_COUNT(costly); i++)
            lookups += is_term(term, costly[i]);
        allows = allows || (passes && !is_term(term, "exp"));
        at += strcspn(at, " ");
    }
    if (lookups > SPF_LOOKUPS_MAX)
        return "needs more than the 10 lookups that receivers make";
    return allows ? NULL : "allows no server to send";
}

static void check_spf(struct domain_check *c, const char *domain)
{
    struct tl_json *found = look_up(c, "", domain, is_spf);
    const size_t count = tl_json_count(found);
    const char *flaw = count == 1 ? tl_spf_flaw(tl_json_chars(tl_json_at(found, 0))) : NULL;

    if (count == 0)
        report(c, "%s has no SPF record; publish the one that your mail provider gives", domain);
    else if (count > 1)
        report(c, "%s has %zu SPF records, so none counts; merge them into one", domain, count);
    else if (flaw != NULL)
        report(c, "the SPF record of %s %s; correct it", domain, flaw);
    tl_json_free(found);
}

/* ---- DMARC ---- */

static bool is_dmarc(const char *record)
{
    return (record[0] | 0x20) == 'v' && is_value(tag_of(record, 'v'), "DMARC1");
}

/* A parent's policy covers its subdomains.  Gives the domain that has the record, or NULL. */
static const char *check_dmarc(struct domain_check *c, const char *domain)
{
    for (const char *at = domain; at != NULL; at = parent_of(at)) {
        struct tl_json *found = look_up(c, "_dmarc.", at, is_dmarc);
        const size_t count = tl_json_count(found);
        const char *policy = count == 1 ? tag_of(tl_json_chars(tl_json_at(found, 0)), 'p') : NULL;

        if (count > 1)
            report(c, "_dmarc.%s has %zu DMARC records, so none counts; keep one", at, count);
        else if (count == 1 && !is_value(policy, "none") && !is_value(policy, "quarantine") &&
                 !is_value(policy, "reject"))
            report(c,
                   "the DMARC record of %s has no valid policy; give it p=none, p=quarantine or "
                   "p=reject",
                   at);
        tl_json_free(found);
        if (count > 0)
            return at;
    }
    report(c, "%s has no DMARC record; publish \"v=DMARC1; p=none\" at _dmarc.%s", domain, domain);
    return NULL;
}

/* ---- DKIM ---- */

/* An empty key is one that was revoked. */
static bool is_key(const char *record)
{
    const char *version = tag_of(record, 'v');
    const char *key = tag_of(record, 'p');

    return (version == NULL || is_value(version, "DKIM1")) && key != NULL && strcspn(key, "; ") > 0;
}

static bool has_key(struct domain_check *c, const char *selector, const char *domain)
{
    struct tl_json *found;
    bool has;
    TL_TEXT(prefix, "%s._domainkey.", selector);

    found = look_up(c, prefix, domain, is_key);
    has = tl_json_count(found) > 0;
    tl_json_free(found);
    return has;
}

/* DNS cannot list a domain's selectors.  The domain of the DMARC policy may sign too. */
static void check_dkim(struct domain_check *c, const char *domain, const char *policy_domain)
{
    static const char *const usual[] = {"selector1", "selector2", "google", "default", "dkim",
                                        "mail",      "k1",        "s1",     "s2",      "fm1"};
    const char *own = c->settings->dkim_selector;
    char tried[160] = "";

    for (size_t i = 0; i < (own != NULL ? 1u : TL_COUNT(usual)); i++) {
        const char *selector = own != NULL ? own : usual[i];

        if (has_key(c, selector, domain) || (policy_domain != NULL && policy_domain != domain &&
                                             has_key(c, selector, policy_domain)))
            return;
        tl_shorten_more(tried, sizeof tried, "%s%s", i > 0 ? ", " : "", selector);
    }
    report(c,
           "a DKIM key of %s was not found under these selectors: %s; turn on DKIM at your mail "
           "provider, or set 'dkim_selector' to the one that it uses",
           domain, tried);
}

/* ---- all three ---- */

bool tl_domain_is_reserved(const char *domain)
{
    static const char *const reserved[] = {"example", "test",        "invalid",     "localhost",
                                           "local",   "example.com", "example.net", "example.org"};

    for (const char *at = domain; at != NULL; at = strchr(at, '.')) {
        at += *at == '.';
        for (size_t i = 0; i < TL_COUNT(reserved); i++)
            if (strcasecmp(at, reserved[i]) == 0)
                return true;
    }
    return false;
}

/* NULL if it must not be looked up. */
static const char *domain_of(const struct tl_email_settings *settings, const char *address)
{
    const char *at = strrchr(address, '@');

    if (at == NULL || (settings->resolver == NULL &&
                       (tl_domain_is_reserved(at + 1) || tl_maildir_of(settings->smtp) != NULL ||
                        tl_server_is_loopback(settings->smtp))))
        return NULL;
    return at + 1;
}

enum tl_domain_checked tl_domain_check(const struct tl_email_settings *settings,
                                       const struct tl_finding_taker *taker)
{
    struct domain_check c = {.settings = settings, .taker = taker};
    const char *domain = domain_of(settings, settings->from);
    const char *envelope =
        settings->return_path != NULL ? domain_of(settings, settings->return_path) : domain;

    if (envelope != NULL)
        check_spf(&c, envelope);
    if (domain != NULL)
        check_dkim(&c, domain, check_dmarc(&c, domain));
    if (c.unanswered)
        return TL_DOMAIN_UNANSWERED;
    return envelope != NULL && domain != NULL ? TL_DOMAIN_CHECKED : TL_DOMAIN_SKIPPED;
}

void tl_domain_settings_read(struct tl_email_settings *out, struct tl_fields *fields,
                             const struct tl_yaml_node *map)
{
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    const char *selector;

    tl_fields_text(fields, map, "resolver", &out->resolver);
    tl_fields_text(fields, map, "dkim_selector", &out->dkim_selector);
    selector = out->dkim_selector;
    if (out->resolver != NULL && !tl_dns_is_resolver(out->resolver))
        tl_fields_fail(fields, tl_yaml_get(map, "resolver"),
                       "'resolver' must be an IPv4 address, such as 127.0.0.1 or 127.0.0.1:5353");
    if (selector != NULL &&
        (selector[strspn(selector, allowed)] != '\0' || strlen(selector) > SELECTOR_MAX ||
         strstr(selector, "_domainkey") != NULL))
        tl_fields_fail(fields, tl_yaml_get(map, "dkim_selector"),
                       "'dkim_selector' must be the name before ._domainkey, such as selector1");
}
