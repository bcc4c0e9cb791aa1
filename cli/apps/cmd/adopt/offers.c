/* Compares the member's policies with the shipped ones, and publishes a shipped one. */
#include "offers.h"

#include "base/mem.h"
#include "base/path.h"
#include "call/examples.h"
#include "call/owner.h"
#include "client/catalog.h"
#include "intake/text.h"
#include "policy/policy_send.h"
#include "setup/alone.h"
#include "workspace/inside.h"

#include "tl/contract.h"
#include "tl/policy_yaml.h"
#include "tl/yaml.h"

#define VERSION_KEY "\nversion: "

/* ---- finding ---- */

static bool was_shipped(const struct tl_hash *hash)
{
    static const char *const beginnings[] = {
#include "released_policies.def"
    };
    char hex[2u * TL_HASH_BYTES + 1u];

    tl_hex(hex, tl_bytes(hash->b, sizeof hash->b));
    for (size_t i = 0; i < TL_COUNT(beginnings); i++)
        if (strncmp(hex, beginnings[i], strlen(beginnings[i])) == 0)
            return true;
    return false;
}

/* Whether only the version number can differ.  It changes that of `shipped`. */
static bool says_same(struct tl_policy *shipped, const struct tl_catalog_version *own)
{
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    bool same;

    shipped->version = own->version;
    same = tl_policy_encode(shipped, &bytes) && tl_bytes_eq(tl_buf_bytes(&bytes), own->bytes);
    tl_mem_free(memory);
    return same;
}

/* A sole member's version must be higher than its last, and its own edits may have counted past the
 * shipped number. */
static void renumber(struct tl_policy_offer *offer, uint32_t version)
{
    const char *key = strstr(offer->text, VERSION_KEY);
    const size_t cap = offer->len + 16u;
    const char *number;
    char *text;

    if (key == NULL)
        return; /* the ledger will deny the number that it has */
    number = key + strlen(VERSION_KEY);
    text = tl_mem_new(cap, 1);
    offer->len = (size_t)snprintf(text, cap, "%.*s%" PRIu32 "%s", (int)(number - offer->text),
                                  offer->text, version, number + strspn(number, "0123456789"));
    tl_mem_free(offer->text);
    offer->text = text;
    offer->next = version;
}

struct offer_comparison {
    struct tl_policy own;
    struct tl_policy shipped; /* for a member alone */
    struct tl_policy whole;   /* with its agencies */
};

static enum tl_status shipped_read(struct offer_comparison *c, struct tl_policy_offer *offer,
                                   const char *path, struct tl_why *why)
{
    char *text;
    size_t len;
    enum tl_status status = tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, why);

    if (status != TL_OK)
        return status;
    offer->text = tl_policy_alone(text, &offer->len);
    status = tl_policy_yaml_parse(&c->whole, path, tl_bytes(text, len), why);
    tl_mem_free(text);
    if (status == TL_OK)
        status = tl_policy_yaml_parse(&c->shipped, path, tl_bytes(offer->text, offer->len), why);
    return status;
}

/* False: there is nothing to offer. */
static bool judge(struct offer_comparison *c, struct tl_policy_offer *offer,
                  const struct tl_catalog_version *own)
{
    if (strcmp(c->shipped.name, own->name) != 0)
        return false;
    tl_catalog_decode(own, &c->own);
    offer->next = c->shipped.version;
    if (says_same(&c->shipped, own) || says_same(&c->whole, own)) {
        offer->state = TL_OFFER_TAKEN;
        offer->next = own->version;
        return true;
    }
    offer->state = was_shipped(&own->hash) ? TL_OFFER_AS_SENT : TL_OFFER_EDITED;
    if (offer->next <= own->version)
        renumber(offer, own->version + 1u);
    c->shipped.confirm_days = 0; /* no reason to give up one's edits */
    (void)tl_policy_drop_facts_rule(&c->shipped);
    return offer->state == TL_OFFER_AS_SENT ||
           tl_rules_raised(tl_rules_for_policy(&c->own), tl_rules_for_policy(&c->shipped));
}

static enum tl_status offer_add(struct tl_policy_offers *offers,
                                const struct tl_catalog_version *own, struct tl_why *why)
{
    struct tl_policy_offer offer = {.version = own->version};
    char path[TL_PATH_MAX];
    struct offer_comparison *c;
    enum tl_status status;

    if (own->source == TL_POLICY_MISSING || own->together || !tl_examples_policy(path, own->name))
        return TL_OK;
    c = tl_mem_new(1, sizeof *c);
    memcpy(offer.name, own->name, sizeof offer.name);
    status = shipped_read(c, &offer, path, why);
    if (status == TL_OK && judge(c, &offer, own))
        offers->at[offers->count++] = offer;
    else
        tl_mem_free(offer.text);
    tl_mem_free(c);
    return status;
}

enum tl_status tl_policy_offers_find(struct tl_workspace *ws, struct tl_policy_offers *offers,
                                     struct tl_why *why)
{
    struct tl_catalog catalog = {.count = 0};
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_catalog_read(&catalog, client, ws->key.member, why);
    *offers = (struct tl_policy_offers){.at = tl_mem_new(catalog.count + 1u, sizeof *offers->at)};
    for (size_t i = 0; status == TL_OK && i < catalog.count; i++)
        status = offer_add(offers, &catalog.at[i], why);
    tl_catalog_free(&catalog);
    return tl_why_wrap(why, status, "cannot compare your policies with the shipped ones");
}

void tl_policy_offers_free(struct tl_policy_offers *offers)
{
    for (size_t i = 0; i < offers->count; i++)
        tl_mem_free(offers->at[i].text);
    tl_mem_free(offers->at);
    *offers = (struct tl_policy_offers){.count = 0};
}

/* ---- taking ---- */

static bool file_holds(const char *path, struct tl_bytes text)
{
    struct tl_file_bytes file = {0};
    struct tl_why ignored = {0};
    const bool holds = tl_file_read(path, TL_YAML_BYTES_MAX, &file, &ignored) == TL_OK &&
                       tl_bytes_eq(tl_bytes(file.text, file.len), text);

    tl_file_bytes_free(&file);
    return holds;
}

/* The file may have edits that were never published. */
static enum tl_status file_keep(const char *path, struct tl_why *why)
{
    TL_EMPTY_TEXT(kept);
    unsigned number = 1;

    do
        tl_text_set(&kept, "%s.old-%u", path, number++);
    while (tl_file_exists(kept));
    return tl_file_rename(path, kept, why);
}

/* The member's next edit starts from this file, and must not bring the old policy back. */
static enum tl_status file_put(const struct tl_policy_offer *offer, const char *folder,
                               const char *path, struct tl_why *why)
{
    const struct tl_bytes text = tl_bytes(offer->text, offer->len);
    enum tl_status status = TL_OK;

    if (file_holds(path, text))
        return TL_OK;
    if (!tl_file_exists(folder))
        status = tl_dir_make(folder, TL_FILE_PUBLIC, why);
    if (status == TL_OK && tl_file_exists(path))
        status = file_keep(path, why);
    return status == TL_OK ? tl_file_write(path, text, TL_FILE_PUBLIC, why) : status;
}

enum tl_status tl_policy_offer_take(struct tl_workspace *ws, const struct tl_policy_offer *offer,
                                    const char *dir, struct tl_why *why)
{
    char file[sizeof offer->name + 8u];
    struct tl_submitted_counts counts;
    struct tl_owner owner;
    enum tl_status status;

    TL_FORMAT(file, "%s.yaml", offer->name);
    TL_PATH(folder, dir, "policies");
    TL_PATH(path, folder, file);
    tl_owner_of(&owner, dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = file_put(offer, folder, path, why);
    tl_owner_end(&owner);
    if (status == TL_OK)
        status = tl_policy_publish(ws->client, path, &counts, why);
    return tl_why_wrap(why, status, "cannot publish the shipped policy %s", offer->name);
}
