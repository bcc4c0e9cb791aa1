/* A cycle's cases from a replay of the whole ledger, which is audited on the way. */
#include "private.h"

#include "base/mem.h"

struct account_replay {
    struct tl_metro2_export *export;
    const struct tl_genesis_file *genesis;
    struct tl_contract *contract;
    struct tl_overlay *state;
    struct tl_id *wanted;
    size_t count;
    size_t cap;
};

static enum tl_status begin(void *host, const struct tl_genesis_file *genesis)
{
    ((struct account_replay *)host)->genesis = genesis;
    return TL_OK;
}

static enum tl_status see(void *host, const struct tl_past_leaf *leaf)
{
    tl_metro2_leaf_add(((struct account_replay *)host)->export, leaf);
    return TL_OK;
}

static bool choose(void *host, const struct tl_case *c)
{
    struct account_replay *r = host;

    if (!tl_metro2_wants(r->export, &(struct tl_metro2_case){.id = c->id, .c = c}))
        return true;
    TL_APPEND(r->wanted, r->count, r->cap, c->id);
    return true;
}

static enum tl_status ask(void *host, const struct tl_metro2_case *one, int32_t on,
                          struct tl_metro2_verdict *verdict)
{
    const struct account_replay *r = host;
    const struct tl_metro2_question question = tl_metro2_question(one, on);
    const struct tl_permit_plan asked = {
        .entry = &question.entry, .plan = &question.plan, .member = r->export->member};
    struct tl_judgment judgment;
    struct tl_act act;
    enum tl_status status = tl_contract_permit(r->contract, r->state, &asked, &act, &judgment);

    if (status != TL_OK)
        return tl_why_set(r->export->why, status, "cannot check the compliance rules: %s",
                          tl_status_text(status));
    verdict->stranger = judgment.stranger;
    for (uint32_t i = 0; i < judgment.count; i++) {
        const struct tl_law_rule *rule = tl_law_rule((enum tl_law)judgment.broken[i].rule);

        tl_metro2_verdict_add(verdict, tl_bytes_str(rule->id),
                              (enum tl_broken)judgment.broken[i].why, tl_bytes_str(rule->says));
    }
    return TL_OK;
}

/* The record is copied, because the judge reads the same state. */
static enum tl_status offer(struct account_replay *r, const struct tl_id *id)
{
    const struct tl_state_key key = tl_key_case(id);
    struct tl_bytes value;
    struct tl_case c;
    char *copy;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status != TL_OK)
        return tl_why_set(r->export->why, status, "cannot read a case: %s", tl_status_text(status));
    copy = tl_mem_copy((const char *)value.ptr, value.len);
    status = tl_case_decode(&c, tl_bytes(copy, value.len));
    if (status == TL_OK)
        status = tl_metro2_offer(
            r->export,
            &(struct tl_metro2_case){.id = *id, .c = &c, .record = tl_bytes(copy, value.len)},
            &(struct tl_metro2_judge){ask, r});
    tl_mem_free(copy);
    return status;
}

static enum tl_status arrive(void *host, const struct tl_past_point *point,
                             struct tl_overlay *state)
{
    struct account_replay *r = host;
    const struct tl_contract_config config = {.genesis = &r->genesis->genesis};
    enum tl_status status = tl_metro2_export_at(r->export, point);
    void *memory = tl_mem_new(tl_contract_bytes(), 1);

    r->contract = tl_contract_init(memory, &config);
    r->state = state;
    tl_metro2_leaves_sort(r->export, 0);
    if (status == TL_OK)
        status = tl_past_cases(state, choose, r, r->export->why);
    for (size_t i = 0; i < r->count && status == TL_OK; i++)
        status = offer(r, &r->wanted[i]);
    r->export->point.genesis = NULL; /* ends with the replay */
    tl_mem_free(memory);
    return status;
}

enum tl_status tl_metro2_from_replay(struct tl_metro2_export *export,
                                     const struct tl_past_source *past)
{
    struct account_replay r = {.export = export};
    const struct tl_past_visitor visitor = {
        .begin = begin, .leaf = see, .arrive = arrive, .host = &r};
    enum tl_status status = tl_past_walk(past, &visitor, export->why);

    tl_mem_free(r.wanted);
    return status;
}
