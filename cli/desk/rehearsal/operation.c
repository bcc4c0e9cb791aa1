/* Declares the operation that tries a policy in memory. */
#include "faults.h"
#include "result.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "ledger/private.h"
#include "result/emit.h"

#include "tl/input_limits.h"
#include "tl/policy_yaml.h"

#define BASE64_OF(bytes) (((bytes) + 2) / 3 * 4)

static const struct tl_param params[] = {
    TL_PARAM("policy",
             "one on the ledger: its name, NAME@VERSION, its hash, or the hash of its proposal",
             TEXT, .max = TL_POLICY_NAME_MAX + 11),
    TL_PARAM("file", "instead: a policy or schedule in YAML, as base64", TEXT,
             .max = BASE64_OF(TL_YAML_BYTES_MAX), .is_file = true),
    TL_PARAM("compiled", "instead: a policy's bytes as they would be published, as base64", TEXT,
             .max = BASE64_OF(TL_POLICY_BYTES_MAX), .is_file = true),
    TL_PARAM("scenario", "facts and expectations, as base64; default: the debt is never paid", TEXT,
             .max = BASE64_OF(TL_SCENARIO_BYTES_MAX), .is_file = true),
    TL_PARAM("file_name", "what messages call the policy's file", TEXT, .max = TL_PATH_MAX),
    TL_PARAM("scenario_name", "what messages call the scenario", TEXT, .max = TL_PATH_MAX),
    TL_PARAM_END};

static const char *name_of(const struct tl_arguments *in, const char *param, const char *usual)
{
    return tl_in_text(in, param) != NULL ? tl_in_text(in, param) : usual;
}

static enum tl_status policy_read(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_policy *policy, struct tl_why *why)
{
    const bool is_yaml = tl_in(in, "file") != NULL;
    const char *param = is_yaml ? "file" : "compiled";
    struct tl_bytes bytes;
    enum tl_status status;

    if (is_yaml + (tl_in(in, "compiled") != NULL) + (tl_in(in, "policy") != NULL) != 1)
        return tl_why_field(why, TL_ERR_USAGE, "policy", "give one of policy, file and compiled");
    if (tl_in(in, "policy") != NULL)
        return tl_ledger_policy_named(ws, tl_in_text(in, "policy"), policy, why);
    status = tl_in_file(in, param, &bytes, why);
    if (status == TL_OK)
        status = is_yaml
                     ? tl_policy_yaml_parse(policy, name_of(in, "file_name", "policy"), bytes, why)
                     : tl_policy_decode(policy, bytes);
    tl_mem_free((void *)bytes.ptr);
    if (status == TL_OK)
        return TL_OK;
    why->field = param;
    return tl_why_wrap(why, TL_ERR_USAGE, "cannot use the policy");
}

/* Beside a ledger, the trial runs by that ledger's rules if the policy and the trial can. */
static uint32_t rules_for(struct tl_workspace *ws, const struct tl_policy *policy)
{
    const uint32_t rules = ws->client != NULL ? tl_names(ws->client)->rules : TL_RULES_NEWEST;

    return (uint32_t)tl_greater(tl_greater(rules, tl_rules_for_policy(policy)), TL_RULES_OFFICE);
}

static enum tl_status play(struct tl_workspace *ws, const struct tl_arguments *in,
                           const struct tl_policy *policy, struct tl_json *part[TL_TRIAL_SECTIONS],
                           struct tl_why *why)
{
    struct tl_scenario_source source = {.name = name_of(in, "scenario_name", "scenario"),
                                        .rules = rules_for(ws, policy)};
    struct tl_rehearsal *rehearsal = NULL;
    struct tl_scenario scenario = {0};
    enum tl_status status = tl_in_file(in, "scenario", &source.text, why);

    if (status == TL_OK)
        status = tl_scenario_read(&scenario, policy, &source, why);
    if (status == TL_OK)
        status = tl_rehearse(&rehearsal, policy, &scenario, why);
    if (status == TL_OK) {
        tl_rehearsal_rows(rehearsal, part);
        part[TL_TRIAL_FAULTS] = tl_policy_faults(policy, ws);
        TL_SCOPED const char *text = tl_trial_text(part);

        part[TL_TRIAL_TEXT] = TL_OBJECT(TL_STR("text", text));
    }
    tl_rehearsal_free(rehearsal);
    tl_scenario_free(&scenario);
    tl_mem_free((void *)source.text.ptr);
    return status;
}

static enum tl_status try_policy(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *part[TL_TRIAL_SECTIONS] = {NULL};
    enum tl_status status = policy_read(ws, in, policy, why);

    if (status == TL_OK)
        status = play(ws, in, policy, part, why);
    tl_mem_free(policy);
    return tl_emit_if_ok(status, sink, &tl_policy_trial_shape, part, why);
}

const struct tl_operation tl_op_policy_try = {
    TL_LOOKUP("try_policy", try_policy, params, &tl_policy_trial_shape),
    .summary = "Follow a sample debt under a policy, in memory",
    .about = "It runs the contract, and records nothing. `passed` is false if the scenario expects "
             "something that does not happen."};
