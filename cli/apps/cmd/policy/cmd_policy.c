/* Policies: the rules of a consortium, as data. */
#include "base/mem.h"
#include "client/catalog.h"
#include "client/names.h"
#include "commands.h"
#include "policy_send.h"
#include "workspace/inside.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("name", "policy", TEXT),
                                           TL_COLUMN("version", "version", NUMBER),
                                           TL_COLUMN("title", "title", TEXT),
                                           TL_COLUMN("rules", "rules", NUMBER),
                                           TL_COLUMN("law_rows", "compliance rules", NUMBER),
                                           TL_COLUMN("unreviewed", "unreviewed", NUMBER),
                                           TL_COLUMN("hash", "hash", TEXT),
                                           TL_COLUMN("rule_list", "rules", TREE),
                                           TL_COLUMN_END};

static const struct tl_column show_columns[] = {
    TL_COLUMN("name", "policy", TEXT, .rank = 1),
    TL_COLUMN("version", "version", NUMBER, .rank = 1),
    TL_COLUMN("title", "title", TEXT),
    TL_COLUMN("rules", "rules", NUMBER),
    TL_COLUMN("law_rows", "compliance rules", NUMBER),
    TL_COLUMN("unreviewed", "unreviewed", NUMBER),
    TL_COLUMN("hash", "hash", TEXT),
    TL_COLUMN("rule_list", "rules", TREE),
    TL_COLUMN("publisher", "publisher", TEXT, .rank = 1, .sparse = true),
    TL_COLUMN("new_debts", "your new debts", TEXT, .rank = 1),
    TL_COLUMN_END};

static const struct tl_column rule_columns[] = {TL_COLUMN("id", "rule", TEXT),
                                                TL_COLUMN("action", "action", WORD),
                                                TL_COLUMN("anchor", "counted from", TEXT),
                                                TL_COLUMN("days", "days", NUMBER),
                                                TL_COLUMN("if", "if", TEXT),
                                                TL_COLUMN("citation", "citation", TEXT),
                                                TL_COLUMN_END};

static void guard_text(char *out, size_t cap, const struct tl_rule *rule)
{
    struct tl_buf text = tl_buf(out, cap - 1u);

    for (uint32_t i = 0; i < rule->guard_count; i++) {
        if (i > 0)
            tl_buf_put(&text, ", ", 2);
        tl_clause_text(&text, &rule->guard[i]);
    }
    out[text.len] = '\0';
}

static int64_t unreviewed(const struct tl_policy *policy)
{
    int64_t count = 0;

    for (uint32_t i = 0; i < policy->law_count; i++)
        count += policy->law[i].reviewed[0] == '\0';
    return count;
}

static struct tl_json *rule_json(const struct tl_rule *rule)
{
    char guard[1024];
    const char *action = tl_name_of(&tl_action_names, rule->action);
    const char *anchor = tl_name_of(&tl_feature_names, rule->anchor);
    struct tl_json *row =
        TL_OBJECT(TL_STR("id", rule->id), TL_STR("action", action != NULL ? action : "?"),
                  TL_STR("anchor", anchor != NULL ? anchor : ""), TL_INT("days", rule->days));

    guard_text(guard, sizeof guard, rule);
    tl_json_set_str(row, "if", guard);
    tl_json_set_str(row, "citation", rule->citation);
    return row;
}

static struct tl_json *policy_json(const struct tl_policy *policy, const struct tl_hash *hash)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *rules = tl_json_array();

    for (uint32_t i = 0; i < policy->rule_count; i++)
        tl_json_add(rules, rule_json(&policy->rule[i]));
    TL_SET(row, TL_STR("name", policy->name), TL_INT("version", policy->version),
           TL_STR("title", policy->title), TL_INT("rules", policy->rule_count),
           TL_INT("law_rows", policy->law_count), TL_INT("unreviewed", unreviewed(policy)),
           TL_TREE("hash", tl_json_hex(tl_bytes(hash->b, TL_HASH_BYTES))),
           TL_TREE("rule_list", rules));
    return row;
}

static const struct tl_shape check_shape = {
    "policy.check",
    "Policy",
    {{.columns = columns}, {.list = true, .in = TL_IN_TABLE, .columns = rule_columns}}};

static enum tl_status print_policy(const struct tl_call *call, const struct tl_policy *policy,
                                   struct tl_bytes bytes, struct tl_why *why)
{
    struct tl_hash hash;
    struct tl_json *row;

    tl_policy_hash(&hash, bytes);
    row = policy_json(policy, &hash);
    return tl_emit(call->sink, &check_shape,
                   (struct tl_json *const[]){row, tl_json_keep(tl_json_get(row, "rule_list"))},
                   why);
}

static enum tl_status run_check(struct tl_call *call, struct tl_why *why)
{
    struct tl_policy *policy;
    uint8_t *memory;
    struct tl_buf bytes;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the policy's file");

    if (status != TL_OK)
        return status;
    policy = tl_mem_new(1, sizeof *policy);
    memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    status = tl_policy_file_encode(call->args.word[0], policy, &bytes, why);
    if (status == TL_OK)
        status = print_policy(call, policy, tl_buf_bytes(&bytes), why);
    else
        status = tl_failed(why, status, "see docs/reference/policy.md", "cannot use the policy: %s",
                           why->text);
    tl_mem_free(memory);
    tl_mem_free(policy);
    return status;
}

/* Empty for a version from before rules 16, whose publisher the state does not have. */
static struct tl_json *publishers(const struct tl_catalog_version *v,
                                  const struct tl_genesis *names)
{
    char memory[(TL_MEMBERS_MAX + 1u) * (TL_MEMBER_ID_MAX + 2u)];
    struct tl_buf text = tl_buf(memory, sizeof memory);
    struct tl_member member;

    if (v->adopted)
        tl_buf_put(&text, "(adopted)", 9);
    for (uint32_t i = 0; tl_genesis_member(names, i, &member); i++) {
        if ((v->publishers >> i & 1u) == 0)
            continue;
        if (text.len > 0)
            tl_buf_put(&text, ", ", 2);
        tl_buf_put(&text, member.id.ptr, member.id.len);
    }
    return tl_json_text(tl_buf_bytes(&text));
}

static void show_all(struct tl_call *call, const struct tl_catalog *catalog)
{
    static const char *const sources[] = {[TL_POLICY_MISSING] = "",
                                          [TL_POLICY_SHARED] = "shared",
                                          [TL_POLICY_OWN] = "own",
                                          [TL_POLICY_COPIED] = "copied",
                                          [TL_POLICY_TO_COPY] = "would copy"};
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < catalog->count; i++) {
        const struct tl_catalog_version *v = &catalog->at[i];
        struct tl_json *row;

        tl_catalog_decode(v, policy);
        row = policy_json(policy, &v->hash);
        tl_json_set(row, "publisher", publishers(v, tl_names(call->ws->client)));
        tl_json_set_str(row, "new_debts", sources[v->source]);
        tl_json_add(rows, row);
    }
    tl_out_rows(&call->out, show_columns, rows);
    tl_mem_free(policy);
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    struct tl_catalog catalog;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = tl_catalog_read(&catalog, call->ws->client, call->ws->key.member, why);
    if (status == TL_OK)
        show_all(call, &catalog);
    tl_catalog_free(&catalog);
    return tl_why_wrap(why, status, "cannot get the policies");
}

/* The ledger lets a member's first version have any number, so an old file would pass unnoticed. */
static void warn_if_older(struct tl_call *call, const struct tl_catalog *before)
{
    struct tl_catalog now;
    struct tl_why ignored = {0};

    if (tl_catalog_read(&now, call->ws->client, call->ws->key.member, &ignored) == TL_OK)
        for (size_t i = 0; i < now.count; i++) {
            const struct tl_catalog_version *own = &now.at[i];
            const struct tl_catalog_version *old =
                own->source == TL_POLICY_OWN ? tl_catalog_current(before, own->name) : NULL;

            if (old != NULL && old->source != TL_POLICY_TO_COPY && old->version >= own->version &&
                !tl_hash_eq(&old->hash, &own->hash))
                tl_warning("your new debts under '%s' now get this version %" PRIu32
                           " instead of version %" PRIu32 ", which they got until now",
                           own->name, own->version, old->version);
        }
    tl_catalog_free(&now);
}

static enum tl_status publish(struct tl_call *call, struct tl_submitted_counts *done,
                              struct tl_why *why)
{
    struct tl_catalog before;
    struct tl_why ignored = {0}; /* a key that publishes need not be able to read */
    const bool known =
        tl_catalog_read(&before, call->ws->client, call->ws->key.member, &ignored) == TL_OK;
    const enum tl_status status =
        tl_policy_publish(call->ws->client, call->args.word[0], done, why);

    if (status == TL_OK && known)
        warn_if_older(call, &before);
    tl_catalog_free(&before);
    return status;
}

static enum tl_status run_publish(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column done_columns[] = {
        TL_COLUMN("file", "published", TEXT), TL_COLUMN("leaf", "record", LEAF),
        TL_COLUMN("height", "final at height", NUMBER), TL_COLUMN_END};
    struct tl_submitted_counts done = {0};
    struct tl_json *row;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the policy's file");

    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = publish(call, &done, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot publish policy '%s'", call->args.word[0]);
    row = TL_OBJECT(TL_STR("file", call->args.word[0]), TL_INT("leaf", (int64_t)done.first_leaf),
                    TL_INT("height", (int64_t)done.height));
    tl_out_one(&call->out, done_columns, row);
    return TL_OK;
}

const struct tl_cmd tl_policy_check_commands[] = {
    {.name = "policy check",
     .usage = "FILE",
     .summary = "check a policy file and print its hash and rules",
     .act = run_check},
    {.name = "policy show",
     .usage = "",
     .summary = "list every version of the policies on the ledger",
     .options = options,
     .act = run_show},
    {.name = "policy publish",
     .usage = "FILE",
     .summary = "publish a policy on the ledger",
     .more = "Your new cases under this policy name use this version. Existing cases keep the "
             "version they were opened under. Before rules 16, every member's new cases use it.",
     .example = "tally policy publish strict.yaml",
     .options = options,
     .act = run_publish},
    TL_CMD_END};
