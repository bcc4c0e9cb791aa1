/* Moves a member's open cases to the version of their policy that its new debts get. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/catalog.h"
#include "result/emit.h"

#include "tl/policy.h"

static const struct tl_column version_columns[] = {
    TL_COLUMN("policy", "policy", TEXT, .rank = 1),
    TL_COLUMN("from", "from version", NUMBER, .rank = 1),
    TL_COLUMN("to", "to", NUMBER, .rank = 1),
    TL_COLUMN("cases", "open cases", NUMBER, .rank = 1),
    TL_COLUMN("moved", "moved", NUMBER, .rank = 1),
    TL_COLUMN("changes", "changes", TEXT, .rank = 2),
    TL_COLUMN_END};
static const struct tl_column denial_columns[] = {
    TL_COLUMN("cases", "denied", NUMBER), TL_COLUMN("reason", "reason", TEXT),
    TL_COLUMN("example", "such as", TEXT, .personal = true), TL_COLUMN_END};
static const struct tl_shape tl_policy_move_shape = {
    "policy.move",
    "Moved cases",
    {{.key = "versions",
      .list = true,
      .empty = "Every open case follows the newest version of its policy.",
      .columns = version_columns},
     {.key = "denials", .list = true, .columns = denial_columns}}};

struct version {
    const struct tl_catalog_version *listed;
    const struct tl_catalog_version *target; /* once a case is found to have this version */
    int64_t cases;
    int64_t moved;
};

struct policy_move {
    struct tl_action_session a;
    struct tl_catalog catalog;
    struct version *version; /* as in the catalog */
    size_t count;
};

static void read_versions(struct policy_move *m)
{
    if (m->a.status == TL_OK)
        m->a.status = tl_catalog_read(&m->catalog, m->a.ws->client, m->a.ws->key.member, m->a.why);
    m->count = m->catalog.count;
    m->version = tl_mem_new(m->count + 1u, sizeof *m->version);
    for (size_t i = 0; i < m->count; i++)
        m->version[i].listed = &m->catalog.at[i];
}

static struct version *version_of(struct policy_move *m, const struct tl_act_debt *debt)
{
    for (size_t i = 0; i < m->count; i++)
        if (tl_hash_eq(&m->version[i].listed->hash, &debt->c.policy))
            return &m->version[i];
    tl_act_fail(&m->a, TL_ERR_NOT_FOUND, NULL, "the node does not list the policy of '%s'",
                debt->number);
    return NULL;
}

/* A copy does not follow its publisher, which whoever asks for a move may not expect. */
static void warn_of_copies(const struct policy_move *m, const char *name)
{
    for (size_t i = 0; i + 1u < m->count; i++) {
        const struct tl_catalog_version *copy = &m->catalog.at[i];
        uint32_t newest = 0;

        if (copy->source != TL_POLICY_COPIED || (name != NULL && strcmp(copy->name, name) != 0))
            continue;
        for (size_t k = i + 1u; k < m->count && strcmp(m->catalog.at[k].name, copy->name) == 0; k++)
            if ((m->catalog.at[k].publishers & copy->publishers) != 0)
                newest = m->catalog.at[k].version;
        if (newest > copy->version)
            tl_warn(tl_workspace_listener(m->a.ws), "policy",
                    "your debts follow a copy of version %" PRIu32 " of another member's '%s'; to "
                    "follow its version %" PRIu32 ", publish that yourself",
                    copy->version, copy->name, newest);
    }
}

static void plan(struct policy_move *m, const char *name)
{
    bool known = name == NULL;

    for (size_t i = 0; i < m->count && !known; i++)
        known = strcmp(m->version[i].listed->name, name) == 0;
    if (!known)
        tl_act_fail(&m->a, TL_ERR_NOT_FOUND, "policy", "the ledger has no policy '%s'",
                    TL_BRIEF(64, name));
    warn_of_copies(m, name);
    tl_act_name(&m->a, "move", 0);
    for (size_t i = 0; i < m->a.debts && m->a.status == TL_OK; i++) {
        struct version *v = version_of(m, &m->a.debt[i]);

        if (v == NULL || (name != NULL && strcmp(v->listed->name, name) != 0))
            continue;
        if (v->target == NULL)
            v->target = tl_catalog_current(&m->catalog, v->listed->name);
        /* Any move brings back a debt that is set aside, also one to its own version. */
        if (v->target == NULL || (v->target == v->listed && m->a.debt[i].c.aside == TL_ASIDE_NONE))
            continue;
        v->cases++;
        tl_act_add(&m->a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_POLICY_MOVE},
                   &(struct tl_body_policy_move){v->target->hash});
    }
}

/* ---- what changes ---- */

static const struct tl_rule *rule_named(const struct tl_policy *policy, const char *id)
{
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (strcmp(policy->rule[i].id, id) == 0)
            return &policy->rule[i];
    return NULL;
}

static void say(struct tl_buf *text, const char *what, const char *id)
{
    if (text->len > 0)
        tl_buf_put(text, ", ", 2);
    tl_buf_put(text, what, strlen(what));
    tl_buf_put(text, id, strlen(id));
}

/* Policies are equal where their encodings are.  `scratch` is overwritten. */
static struct tl_hash hash_with(struct tl_policy *scratch, const struct tl_policy *policy,
                                const struct tl_rule *only)
{
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    struct tl_hash hash = {{0}};

    *scratch = *policy;
    scratch->version = 1;
    scratch->title[0] = '\0';
    scratch->rule_count = only != NULL;
    if (only != NULL)
        scratch->rule[0] = *only;
    if (tl_policy_encode(scratch, &bytes))
        tl_policy_hash(&hash, tl_buf_bytes(&bytes));
    tl_mem_free(memory);
    return hash;
}

static struct tl_json *changes(const struct tl_policy *from, const struct tl_policy *to)
{
    struct tl_policy *scratch = tl_mem_new(1, sizeof *scratch);
    char memory[2u * TL_RULES_MAX * (TL_RULE_ID_MAX + 12u) + 64u];
    struct tl_buf text = tl_buf(memory, sizeof memory);
    struct tl_hash hash[2];

    for (uint32_t i = 0; i < to->rule_count; i++) {
        const struct tl_rule *old = rule_named(from, to->rule[i].id);

        hash[0] = hash_with(scratch, to, old);
        hash[1] = hash_with(scratch, to, &to->rule[i]);
        if (!tl_hash_eq(&hash[0], &hash[1]))
            say(&text, old == NULL ? "adds " : "changes ", to->rule[i].id);
    }
    for (uint32_t i = 0; i < from->rule_count; i++)
        if (rule_named(to, from->rule[i].id) == NULL)
            say(&text, "drops ", from->rule[i].id);
    hash[0] = hash_with(scratch, from, NULL);
    hash[1] = hash_with(scratch, to, NULL);
    if (!tl_hash_eq(&hash[0], &hash[1]))
        say(&text, "changes settings outside the rules", "");
    if (text.len == 0)
        say(&text, "changes at most the title or the order of the rules", "");
    tl_mem_free(scratch);
    return tl_json_text(tl_buf_bytes(&text));
}

/* ---- the result ---- */

static struct tl_json *version_rows(const struct policy_move *m)
{
    struct tl_policy *policy = tl_mem_new(2, sizeof *policy);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < m->count; i++) {
        const struct version *v = &m->version[i];

        if (v->cases == 0)
            continue;
        tl_catalog_decode(v->listed, &policy[0]);
        tl_catalog_decode(v->target, &policy[1]);
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("policy", v->listed->name), TL_INT("from", v->listed->version),
                              TL_INT("to", v->target->version), TL_INT("cases", v->cases),
                              TL_INT("moved", v->moved),
                              TL_TREE("changes", changes(&policy[0], &policy[1]))));
    }
    tl_mem_free(policy);
    return rows;
}

/* Returns how many were denied. */
static size_t count_outcomes(struct policy_move *m, struct tl_json *denials)
{
    struct tl_json *by_reason = tl_json_object();
    size_t denied = 0;

    for (size_t i = 0; i < m->a.steps; i++) {
        const struct tl_act_step *step = &m->a.step[i];
        struct tl_json *row;
        int64_t cases = 0;

        if (step->outcome != TL_STEP_DENIED) {
            version_of(m, &m->a.debt[step->debt])->moved++;
            continue;
        }
        denied++;
        if (tl_json_get(by_reason, step->reason) == NULL) {
            row = TL_OBJECT(TL_STR("reason", step->reason),
                            TL_STR("example", m->a.debt[step->debt].number));
            tl_json_add(denials, tl_json_keep(row));
            tl_json_set(by_reason, step->reason, row);
        }
        row = tl_json_keep(tl_json_get(by_reason, step->reason));
        (void)tl_json_number(tl_json_get(row, "cases"), &cases);
        tl_json_set_int(row, "cases", cases + 1);
        tl_json_free(row);
    }
    tl_json_free(by_reason);
    return denied;
}

static void carry_out(struct policy_move *m, const struct tl_policy_move_request *request,
                      struct tl_sink *sink)
{
    struct tl_json *take[] = {version_rows(m), NULL};
    const bool agreed =
        m->a.steps > 0 && request->confirm != NULL && request->confirm(request->host, take[0]);
    size_t denied = 0;

    tl_json_free(take[0]);
    if (agreed)
        tl_act_send(&m->a);
    if (m->a.status != TL_OK)
        return;
    take[1] = tl_json_array();
    if (agreed)
        denied = count_outcomes(m, take[1]);
    take[0] = version_rows(m);
    *m->a.why = (struct tl_why){0};
    m->a.status = tl_emit(sink, &tl_policy_move_shape, take, m->a.why);
    if (m->a.status == TL_OK && denied > 0)
        m->a.status = denied == m->a.steps ? TL_ERR_REFUSED : TL_ERR_PARTIAL;
    if (m->a.status == TL_OK && m->a.steps > 0 && !agreed && request->confirm != NULL) {
        tl_warn(tl_workspace_listener(m->a.ws), "confirm", "not confirmed, so nothing was moved");
        m->a.status = TL_ERR_REFUSED;
    }
}

enum tl_status tl_policy_move(struct tl_workspace *ws, const struct tl_policy_move_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target nobody = {.name = NULL};
    struct policy_move m = {.count = 0};

    tl_act_open(&m.a, ws, &nobody, why);
    tl_act_load(&m.a, "c.ended = 0 AND c.owner = ?", ws->key.member);
    read_versions(&m);
    plan(&m, request->policy);
    if (m.a.status == TL_OK)
        carry_out(&m, request, sink);
    tl_catalog_free(&m.catalog);
    tl_mem_free(m.version);
    return tl_act_free(&m.a);
}
