/* Reads a policy's YAML, encodes it, and publishes it as an entry. */
#include "policy_send.h"

#include "tl/contract.h"
#include "tl/policy_yaml.h"
#include "tl/yaml.h"

#include "base/mem.h"
#include "client/business_date.h"
#include "client/outcome.h"
#include "client/rules_needed.h"
#include "intake/text.h"

static enum tl_status compile(const char *path, struct tl_policy *policy, struct tl_why *why)
{
    char *text;
    size_t len;
    enum tl_status status = tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, why);

    if (status == TL_OK) {
        status = tl_policy_yaml_parse(policy, path, tl_bytes(text, len), why);
        tl_mem_free(text);
    }
    return status;
}

static enum tl_status encode(const struct tl_policy *policy, struct tl_buf *out, struct tl_why *why)
{
    if (tl_policy_encode(policy, out))
        return TL_OK;
    return tl_why_set(why, TL_ERR_LIMIT, "a policy has at most %u bytes", TL_POLICY_BYTES_MAX);
}

enum tl_status tl_policy_file_encode(const char *path, struct tl_policy *policy, struct tl_buf *out,
                                     struct tl_why *why)
{
    const enum tl_status status = compile(path, policy, why);

    return status == TL_OK ? encode(policy, out, why) : status;
}

enum tl_status tl_policy_encode_for(struct tl_client *client, const struct tl_policy *policy,
                                    struct tl_buf *out, struct tl_why *why)
{
    const enum tl_status status = tl_rules_need(client, tl_rules_for_policy(policy), why);

    return status == TL_OK ? encode(policy, out, why) : status;
}

static enum tl_status publish(struct tl_client *client, struct tl_bytes policy, int32_t date,
                              struct tl_submitted_counts *counts, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_ENTRY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_ENTRY_BYTES_MAX);
    struct tl_body_policy body = {policy};
    struct tl_entry entry = {.type = TL_ENTRY_POLICY_PUBLISH, .value_date = date};
    enum tl_status status;

    if (tl_entry_encode(&bytes, &entry, &body))
        status = tl_submit_one(client, tl_buf_bytes(&bytes), counts, why);
    else
        status = tl_why_set(why, TL_ERR_LIMIT, "the policy is too long for an entry");
    tl_mem_free(memory);
    return status;
}

enum tl_status tl_policy_send(struct tl_client *client, const struct tl_policy *policy,
                              struct tl_submitted_counts *counts, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    int32_t closed_on = 0;
    enum tl_status status = tl_policy_encode_for(client, policy, &bytes, why);

    if (status == TL_OK)
        status = tl_business_date(client, &closed_on, why);
    if (status == TL_OK)
        status = publish(client, tl_buf_bytes(&bytes), closed_on + 1, counts, why);
    if (status == TL_OK)
        status = tl_outcome_denied(client, counts, why);
    tl_mem_free(memory);
    return status;
}

enum tl_status tl_policy_publish(struct tl_client *client, const char *path,
                                 struct tl_submitted_counts *counts, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    enum tl_status status = compile(path, policy, why);

    if (status == TL_OK)
        status = tl_policy_send(client, policy, counts, why);
    tl_mem_free(policy);
    return status;
}
