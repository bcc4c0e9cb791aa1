/* Reads the settings of a processor. */
#include "private.h"

#include "base/currency.h"
#include "base/mem.h"
#include "base/today.h"
#include "fields/fields.h"
#include "office_settings/values.h"

#define HOST_MAX 200u
#define LOCAL    "http://127.0.0.1:"

/* Each has two decimals at the processor too, and its least payment is at most 50 minor units. */
bool tl_card_takes(uint16_t currency)
{
    const struct tl_currency *known = tl_currency_numbered(currency);

    return known != NULL && strstr("USD CAD EUR GBP CHF AUD NZD", known->code) != NULL;
}

static char *origin_read(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                         const char *url)
{
    const char *host;
    size_t len;

    tl_fields_text(fields, map, key, &url);
    host = strncmp(url, "https://", 8) == 0          ? url + 8
           : strncmp(url, LOCAL, strlen(LOCAL)) == 0 ? url + 7
                                                     : "";
    len = strspn(host, "abcdefghijklmnopqrstuvwxyz0123456789.-:");
    if (len == 0 || len > HOST_MAX || host[len + (host[len] == '/')] != '\0') {
        tl_fields_fail(fields, tl_yaml_get(map, key) != NULL ? tl_yaml_get(map, key) : map,
                       "write '%s' without a path, like https://example.com; only 127.0.0.1 may "
                       "use http://",
                       key);
        return tl_text_copy("");
    }
    return tl_mem_copy(url, (size_t)(host - url) + len);
}

static char *path_read(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key)
{
    const char *path = NULL;

    tl_fields_path(fields, map, key, &path);
    return tl_text_copy(path);
}

enum tl_status tl_processor_is_live(const struct tl_processor *processor, bool *live,
                                    struct tl_why *why)
{
    return processor->kind->is_live(processor, live, why);
}

static enum tl_status fact_ignore(void *host, const struct tl_card_fact *fact, struct tl_why *why)
{
    (void)host;
    (void)fact;
    (void)why;
    return TL_OK;
}

enum tl_status tl_processor_try(const struct tl_processor *processor, struct tl_why *why)
{
    return processor->kind->poll(processor, tl_now_s(), &(struct tl_fact_taker){fact_ignore, NULL},
                                 why);
}

enum tl_status tl_processor_check(const struct tl_processor *p, struct tl_why *why)
{
    bool live;
    enum tl_status status = p->kind->is_live(p, &live, why);

    for (size_t i = 0; i < 2 && p->secret_file[i] != NULL && status == TL_OK; i++) {
        struct tl_file_bytes secret;

        status = tl_processor_secret(p, p->secret_file[i], &secret, why);
        if (status == TL_OK)
            tl_file_bytes_free(&secret);
    }
    return status;
}

struct tl_processor *tl_processor_parse(struct tl_fields *fields)
{
    static const struct tl_processor_kind *const kinds[] = {&tl_stripe};
    const char *const names[] = {tl_stripe.name, NULL};
    const struct tl_yaml_node *map = tl_setting_section(fields, "portal.yaml:cards");
    struct tl_processor *p;
    uint32_t kind = 0;

    if (map == NULL)
        return NULL;
    p = tl_mem_new(1, sizeof *p);
    tl_fields_need(fields, map, "processor");
    tl_fields_need(fields, map, "key_file");
    tl_fields_need(fields, map, "secret_file");
    tl_fields_word(fields, map, "processor", names, &kind);
    p->kind = kinds[kind];
    /* It has no default, so that nothing reaches a real processor by accident. */
    tl_fields_need(fields, map, "url");
    p->url = origin_read(fields, map, "url", "");
    p->pages = origin_read(fields, map, "page_url",
                           strncmp(p->url, LOCAL, strlen(LOCAL)) == 0 ? p->url : p->kind->pages);
    tl_fields_flag(fields, map, "trial_ledger", &p->trial);
    p->trial = p->trial || strncmp(p->url, LOCAL, strlen(LOCAL)) == 0; /* an imitation */
    p->key_file = path_read(fields, map, "key_file");
    p->secret_file[0] = path_read(fields, map, "secret_file");
    p->secret_file[1] = path_read(fields, map, "old_secret_file");
    p->ca_file = path_read(fields, map, "ca_file");
    p->folder = tl_text_copy(fields->folder);
    p->held = tl_json_object();
    if (fields->status == TL_OK)
        return p;
    tl_processor_free(p);
    return NULL;
}

const char *tl_processor_pages(const struct tl_processor *processor)
{
    return processor->pages;
}

void tl_processor_free(struct tl_processor *processor)
{
    if (processor == NULL)
        return;
    tl_mem_free(processor->url);
    tl_mem_free(processor->pages);
    tl_mem_free(processor->key_file);
    tl_mem_free(processor->secret_file[0]);
    tl_mem_free(processor->secret_file[1]);
    tl_mem_free(processor->ca_file);
    tl_mem_free(processor->folder);
    tl_json_free(processor->held);
    tl_mem_free(processor);
}
