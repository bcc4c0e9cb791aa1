/* Scorecards: checked, published for a policy's cases, tried in shadow. */
#include "base/mem.h"
#include "client/business_date.h"
#include "client/outcome.h"
#include "client/submit.h"
#include "private.h"
#include "workspace/inside.h"

static const struct tl_opt options[] = {
    {"policy", "NAME", "the policy whose cases it scores"},
    {"shadow", NULL, "score alongside the current scorecard, with no effect on cases"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("name", "scorecard", TEXT),    TL_COLUMN("version", "version", NUMBER),
    TL_COLUMN("base", "base", NUMBER),       TL_COLUMN("features", "features", NUMBER),
    TL_COLUMN("bands", "bands", NUMBER),     TL_COLUMN("hash", "hash", TEXT),
    TL_COLUMN("leaf", "record", LEAF),       TL_COLUMN("height", "final at height", NUMBER),
    TL_COLUMN("point_list", "points", TREE), TL_COLUMN_END};
static const struct tl_column points[] = {TL_COLUMN("feature", "feature", TEXT),
                                          TL_COLUMN("up_to", "up to", NUMBER),
                                          TL_COLUMN("points", "points", NUMBER), TL_COLUMN_END};
static const struct tl_shape shape = {
    "scorecard",
    "Scorecard",
    {{.columns = columns}, {.list = true, .in = TL_IN_TABLE, .columns = points}}};

static struct tl_json *card_json(const struct tl_scorecard *card, struct tl_bytes bytes)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *list = tl_json_array();
    struct tl_hash hash;

    tl_scorecard_hash(&hash, bytes);
    TL_SET(row, TL_STR("name", card->name), TL_INT("version", card->version),
           TL_INT("base", card->base), TL_INT("features", card->features),
           TL_INT("bands", card->bands),
           TL_TREE("hash", tl_json_hex(tl_bytes(hash.b, TL_HASH_BYTES))));
    for (uint32_t f = 0; f < card->features; f++)
        for (uint32_t b = 0; b < card->feature[f].bins; b++) {
            struct tl_json *bin = TL_OBJECT(TL_STR("feature", card->feature[f].name));

            if (b + 1u < card->feature[f].bins)
                tl_json_set_int(bin, "up_to", card->feature[f].upper[b]);
            tl_json_set_int(bin, "points", card->feature[f].points[b]);
            tl_json_add(list, bin);
        }
    tl_json_set(row, "point_list", list);
    return row;
}

static enum tl_status publish(const struct tl_call *call, struct tl_bytes card,
                              struct tl_submitted_counts *done, struct tl_why *why)
{
    struct tl_body_scorecard body = {.card = card, .shadow = tl_opt_given(&call->args, "shadow")};
    struct tl_entry entry = {.type = TL_ENTRY_SCORECARD_PUBLISH};
    uint8_t *memory = tl_mem_new(TL_ENTRY_BYTES_MAX, 1);
    struct tl_buf out = tl_buf(memory, TL_ENTRY_BYTES_MAX);
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK) {
        body.policy = tl_bytes_str(tl_opt_value(&call->args, "policy"));
        status = tl_business_date(call->ws->client, &entry.value_date, why);
        entry.value_date++;
        if (status == TL_OK && !tl_entry_encode(&out, &entry, &body))
            status = tl_why_set(why, TL_ERR_LIMIT, "the policy's name is too long");
        if (status == TL_OK)
            status = tl_submit_one(call->ws->client, tl_buf_bytes(&out), done, why);
        if (status == TL_OK)
            status = tl_outcome_denied(call->ws->client, done, why);
        if (status != TL_OK)
            (void)tl_why_wrap(why, status, "cannot publish '%s'", call->args.word[0]);
    }
    tl_mem_free(memory);
    return status;
}

static enum tl_status run(struct tl_call *call, bool publishing, struct tl_why *why)
{
    struct tl_scorecard *card;
    uint8_t memory[TL_SCORE_BYTES_MAX];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    struct tl_submitted_counts done = {0};
    struct tl_json *row;
    enum tl_status status;

    if (publishing && tl_opt_value(&call->args, "policy") == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "missing: --policy");
    card = tl_mem_new(1, sizeof *card);
    status = tl_scorecard_load(card, call->args.word[0], why);
    if (status == TL_OK && !tl_scorecard_encode(card, &bytes))
        status =
            tl_why_set(why, TL_ERR_LIMIT, "a scorecard has at most %u bytes", TL_SCORE_BYTES_MAX);
    if (status != TL_OK)
        (void)tl_failed(why, status, "see docs/reference/policy.md", "cannot use the scorecard: %s",
                        why->text);
    else if (publishing)
        status = publish(call, tl_buf_bytes(&bytes), &done, why);
    if (status == TL_OK) {
        row = card_json(card, tl_buf_bytes(&bytes));
        if (publishing) {
            tl_json_set_int(row, "leaf", (int64_t)done.first_leaf);
            tl_json_set_int(row, "height", (int64_t)done.height);
        }
        status = tl_emit(call->sink, &shape,
                         (struct tl_json *const[]){
                             row, publishing ? NULL : tl_json_keep(tl_json_get(row, "point_list"))},
                         why);
    }
    tl_mem_free(card);
    return status;
}

static enum tl_status run_check(struct tl_call *call, struct tl_why *why)
{
    return run(call, false, why);
}

static enum tl_status run_publish(struct tl_call *call, struct tl_why *why)
{
    return run(call, true, why);
}

const struct tl_cmd tl_scorecard_check_commands[] = {
    {.name = "scorecard check",
     .usage = "FILE",
     .summary = "check a scorecard and print its hash and points",
     TL_TAKES(1, 1, "the scorecard's file"),
     .act = run_check},
    {.name = "scorecard publish",
     .usage = "FILE --policy NAME [--shadow]",
     .summary = "publish a scorecard for a policy's cases",
     .more = "From then on, the policy's `do: score` rules use this scorecard. With --shadow it "
             "runs alongside the current scorecard, and its scores are only recorded.",
     .options = options,
     TL_TAKES(1, 1, "the scorecard's file"),
     .act = run_publish},
    TL_CMD_END};
