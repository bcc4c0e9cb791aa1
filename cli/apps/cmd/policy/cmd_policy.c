/* Policies: the rules of a consortium, as data. */
#include "base/mem.h"
#include "client/catalog.h"
#include "client/names.h"
#include "commands.h"
#include "policy_send.h"
#include "private.h"
#include "rehearsal/faults.h"
#include "rehearsal/result.h"
#include "show/policy_rows.h"
#include "workspace/inside.h"

#include "tl/operations.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("name", "policy", TEXT),
                                           TL_COLUMN("version", "version", NUMBER),
                                           TL_COLUMN("title", "title", TEXT),
                                           TL_COLUMN("rules", "rules", NUMBER),
                                           TL_COLUMN("law_rows", "compliance rules", NUMBER),
                                           TL_COLUMN("unreviewed", "unreviewed", NUMBER),
                                           TL_COLUMN("hash", "hash", TEXT),
                                           TL_COLUMN("rule_list", "rules", TREE),
                                           TL_COLUMN("faults", "faults", TREE),
                                           TL_COLUMN_END};

static const struct tl_column rule_columns[] = {TL_COLUMN("id", "rule", TEXT),
                                                TL_COLUMN("action", "action", WORD),
                                                TL_COLUMN("anchor", "counted from", TEXT),
                                                TL_COLUMN("days", "days", NUMBER),
                                                TL_COLUMN("if", "if", TEXT),
                                                TL_COLUMN("citation", "citation", TEXT),
                                                TL_COLUMN_END};

static const struct tl_column fault_columns[] = {TL_COLUMN("text", "faults", PROSE), TL_COLUMN_END};

static const struct tl_shape check_shape = {
    "policy.check",
    "Policy",
    {{.columns = columns},
     {.list = true, .in = TL_IN_TABLE, .columns = rule_columns},
     {.in = TL_IN_TABLE, .columns = fault_columns}}};

/* The workspace, if its node says who the members are now.  The check goes on without it, because
 * the genesis file alone lacks those who joined later. */
static struct tl_workspace *ledger_at_hand(struct tl_workspace *ws)
{
    struct tl_why why = {0};

    if (ws->config.genesis == NULL)
        return NULL;
    if (tl_workspace_connect(ws, &why) == TL_OK && tl_names_renew(ws->client, &why) == TL_OK)
        return ws;
    tl_warning("the agencies are not compared with the members: %s", why.text);
    return NULL;
}

static enum tl_status print_policy(const struct tl_call *call, const struct tl_policy *policy,
                                   struct tl_bytes bytes, struct tl_why *why)
{
    struct tl_draft text = {0};
    struct tl_json *part[3];
    struct tl_hash hash;
    enum tl_status status;
    bool works = true;

    tl_policy_hash(&hash, bytes);
    part[0] = tl_policy_row(policy, &hash);
    part[1] = tl_json_keep(tl_json_get(part[0], "rule_list"));
    tl_json_set(part[0], "faults", tl_policy_faults(policy, ledger_at_hand(call->ws)));
    TL_EACH_ITEM (fault, tl_json_get(part[0], "faults")) {
        tl_fault_text(&text, fault);
        works = works && !tl_json_get_bool(fault, "certain");
    }
    part[2] = text.len > 0 ? TL_OBJECT(TL_STR("text", text.text)) : NULL;
    tl_mem_free(text.text);
    status = tl_emit(call->sink, &check_shape, part, why);
    return status == TL_OK && !works ? TL_ERR_PARTIAL : status; /* the result names the faults */
}

static enum tl_status run_check(struct tl_call *call, struct tl_why *why)
{
    struct tl_policy *policy;
    uint8_t *memory;
    struct tl_buf bytes;
    enum tl_status status;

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

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    return call->args.words == 0
               ? tl_op_policies.run_alone(call->ws, call->sink, why)
               : tl_op_policy.run_on_text(call->ws, call->args.word[0], call->sink, why);
}

void tl_policy_warn_of_faults(const struct tl_call *call)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_buf bytes = tl_buf(tl_mem_new(TL_POLICY_BYTES_MAX, 1), TL_POLICY_BYTES_MAX);
    struct tl_json *faults = NULL;

    if (tl_policy_file_encode(call->args.word[0], policy, &bytes, &(struct tl_why){0}) == TL_OK)
        faults = tl_policy_faults(policy, call->ws);
    TL_EACH_ITEM (fault, faults)
        if (tl_json_get_bool(fault, "certain")) {
            tl_warning("%s; see: tally policy check", tl_json_get_str(fault, "says"));
            break;
        }
    tl_json_free(faults);
    tl_mem_free(bytes.ptr);
    tl_mem_free(policy);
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
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = publish(call, &done, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot publish policy '%s'", call->args.word[0]);
    tl_policy_warn_of_faults(call);
    row = TL_OBJECT(TL_STR("file", call->args.word[0]), TL_INT("leaf", (int64_t)done.first_leaf),
                    TL_INT("height", (int64_t)done.height));
    tl_out_one(&call->out, done_columns, row);
    return TL_OK;
}

const struct tl_cmd tl_policy_check_commands[] = {
    {.name = "policy check",
     .usage = "FILE",
     .summary = "check a policy file and print its hash and rules",
     .more = "It also finds a rule that can never fire, a stage that nothing leaves, and an act "
             "that the compliance rows always deny. With a ledger at hand, it finds an agency that "
             "is no member. It exits with 8 for such a fault, and with 0 for a warning.",
     TL_TAKES(1, 1, "the policy's file"),
     .act = run_check},
    {.name = "policy show",
     .usage = "[NAME | NAME@VERSION | HASH]",
     .summary = "list the policies on the ledger, or show one in words",
     .more = "A name alone means the version that your new debts get, or else the highest.",
     .example = "tally policy show us-commercial@1",
     .options = TL_OPTIONS(TL_BOOK_OPTIONS),
     .reads = true,
     TL_TAKES(0, 1, ""),
     .act = run_show},
    {.name = "policy publish",
     .usage = "FILE",
     .summary = "publish a policy on the ledger",
     .more = "Your new cases under this policy name use this version. Existing cases keep the "
             "version they were opened under.",
     .example = "tally policy publish strict.yaml",
     .options = options,
     TL_TAKES(1, 1, "the policy's file"),
     .act = run_publish},
    TL_CMD_END};
