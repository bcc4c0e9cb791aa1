/* Draws a sample: lists the population, keeps the cases with the lowest hashes, and proves each. */
#include "sample.h"

#include "base/mem.h"
#include "client/member_words.h"
#include "replay/verified.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/hash.h"

static const struct tl_column head_columns[] = {
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("chain_id", "chain id", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("height", "height", NUMBER),
    TL_COLUMN("leaves", "records", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("closed_on", "closed through", DATE, .in = TL_IN_JSON),
    TL_COLUMN("log_root", "log root", TEXT),
    TL_COLUMN("word", "word", TEXT),
    TL_COLUMN("population", "population", NUMBER),
    TL_COLUMN("size", "sample", NUMBER),
    TL_COLUMN("paper", "work paper", TEXT, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column case_columns[] = {
    TL_COLUMN("draw", "#", NUMBER, .rank = 1),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("placement_agency", "placed with", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("placement_on", "placed", DATE, .rank = 3, .sparse = true),
    TL_COLUMN("placement_leaf", "record", LEAF, .rank = 2, .sparse = true),
    TL_COLUMN("placement_minor", "owed then", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("stage", "stage", WORD, .rank = 4),
    TL_COLUMN("holder", "holder", MEMBER),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("paid_minor", "paid", MONEY, .rank = 5),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN("hash", "hash", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column total_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("placement_minor", "owed when placed", MONEY, .sparse = true),
    TL_COLUMN("paid_minor", "paid", MONEY),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("unposted_minor", "interest not yet posted", MONEY, .in = TL_IN_JSON),
    TL_COLUMN("balance_minor", "balance", MONEY),
    TL_COLUMN_END};
static const struct tl_column tie_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("account", "account", WORD),
    TL_COLUMN("population_minor", "population", MONEY),
    TL_COLUMN("others_minor", "other cases", MONEY),
    TL_COLUMN("trial_balance_minor", "trial balance", MONEY),
    TL_COLUMN("difference_minor", "difference", MONEY),
    TL_COLUMN_END};
static const struct tl_column account_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                                   TL_COLUMN("account", "account", WORD),
                                                   TL_COLUMN("member", "member", MEMBER),
                                                   TL_COLUMN("debit_minor", "debit", MONEY),
                                                   TL_COLUMN("credit_minor", "credit", MONEY),
                                                   TL_COLUMN("balance_minor", "balance", MONEY),
                                                   TL_COLUMN_END};

const struct tl_shape tl_sample_shape = {
    "audit.sample",
    "Audit sample",
    {[TL_SAMPLE_HEAD] = {.in = TL_IN_TABLE | TL_IN_JSON, .columns = head_columns},
     [TL_SAMPLE_CASES] = {.key = "cases", .title = "Sample", .list = true, .columns = case_columns},
     [TL_SAMPLE_TOTALS] =
         {.key = "totals", .title = "Population", .list = true, .columns = total_columns},
     [TL_SAMPLE_TIES] =
         {.key = "ties", .title = "Tie to the trial balance", .list = true, .columns = tie_columns},
     [TL_SAMPLE_ACCOUNTS] = {
         .key = "accounts", .list = true, .in = TL_IN_JSON, .columns = account_columns}}};

struct drawn {
    struct tl_hash hash;
    struct tl_json *row; /* of the query */
};

/* A sink for the population's rows. */
struct urn {
    struct tl_sink sink;
    const struct tl_sample_request *request;
    const char *root; /* in hex */
    struct tl_sample_unit *unit;
    size_t units;
    size_t cap;
    struct drawn *lowest; /* by hash, with room for one more than the sample's size */
    size_t kept;
};

static enum tl_status take_case(struct tl_sink *sink, size_t, const struct tl_json *row,
                                struct tl_why *)
{
    struct urn *urn = (struct urn *)sink;
    const char *id = tl_json_get_str(row, "case");
    struct tl_sample_unit *unit = TL_APPENDED(urn->unit, urn->units, urn->cap);
    struct tl_hash hash;
    size_t at = urn->kept;

    *unit = (struct tl_sample_unit){.placed = tl_json_get(row, "placement_leaf") != NULL,
                                    .placed_minor = tl_json_get_int(row, "placement_minor")};
    TL_CHECK(tl_unhex(unit->id.b, TL_ID_BYTES, id));
    TL_TEXT(text, "%s:%s:%s", urn->root, urn->request->word, id);
    tl_hash_plain(&hash, tl_bytes_str(text));
    for (; at > 0 && memcmp(hash.b, urn->lowest[at - 1u].hash.b, TL_HASH_BYTES) < 0; at--)
        urn->lowest[at] = urn->lowest[at - 1u];
    urn->lowest[at] = (struct drawn){hash, tl_json_keep(row)};
    if (urn->kept < urn->request->size)
        urn->kept++;
    else
        tl_json_free(urn->lowest[urn->kept].row);
    return TL_OK;
}

/* A case's state is taken from its verified receipt, so that the two cannot differ. */
static enum tl_status prove(struct tl_sample *sample, struct tl_workspace *ws,
                            const struct drawn *drawn, struct tl_why *why)
{
    const struct tl_prove_case_request request = {.name.name = tl_json_get_str(drawn->row, "case")};
    struct tl_proven_receipt *receipt = &sample->receipt[sample->receipts++];
    const enum tl_status status = tl_prove_case(ws, &request, receipt, why);
    struct tl_json *row;

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot prove case %s", request.name.name);
    row = TL_OBJECT(TL_INT("draw", (int64_t)sample->receipts));
    tl_json_share(row, drawn->row,
                  "case placement_agency placement_on placement_leaf placement_minor");
    tl_json_share(row, receipt->facts, "stage holder currency paid_minor");
    TL_SET(row, TL_INT("balance_minor", tl_json_get_int(receipt->facts, "owed_minor")),
           TL_TREE("hash", tl_json_hex(tl_bytes(drawn->hash.b, TL_HASH_BYTES))));
    tl_json_add(sample->part[TL_SAMPLE_CASES], row);
    return TL_OK;
}

/* The word must read the same on paper, in a shell and in any programming language. */
static bool is_word(const char *word)
{
    const size_t len = strlen(word);

    return len > 0 && len <= TL_SAMPLE_WORD_MAX && strspn(word, TL_SAMPLE_LETTERS) == len;
}

enum tl_status tl_sample_draw(struct tl_sample *sample, struct tl_workspace *ws,
                              const struct tl_sample_request *request, struct tl_why *why)
{
    const struct tl_tip *tip = &tl_verified_outcome(ws->config.ledger)->report.tip;
    const struct tl_genesis_file *genesis = tl_verified_genesis(ws->config.ledger);
    char root[2u * TL_HASH_BYTES + 1u];
    struct urn urn = {.sink = {.row = take_case}, .request = request, .root = root};
    enum tl_status status;

    *sample = (struct tl_sample){};
    if (!is_word(request->word))
        return tl_why_field(why, TL_ERR_USAGE, "word",
                            "the word must be 1 to %u characters from A-Z a-z 0-9 - . _",
                            TL_SAMPLE_WORD_MAX);
    tl_hex(root, tl_bytes(tip->log_root.b, TL_HASH_BYTES));
    urn.lowest = tl_mem_new(request->size + 1u, sizeof *urn.lowest);
    status = tl_query_cases(ws, &request->population, &urn.sink, why);
    if (status == TL_OK && urn.units == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "population",
                              "there is nothing to sample: no case passes the filters");
    sample->part[TL_SAMPLE_HEAD] =
        TL_OBJECT(TL_BYTES("ledger", genesis->genesis.name),
                  TL_TREE("chain_id", tl_genesis_file_hex(genesis)),
                  TL_TREE("successor", tl_successions_words(&genesis->genesis)),
                  TL_INT("height", (int64_t)tip->height), TL_INT("leaves", (int64_t)tip->log_size),
                  TL_STR("log_root", root), TL_STR("word", request->word),
                  TL_INT("population", (int64_t)urn.units), TL_INT("size", (int64_t)urn.kept));
    for (size_t i = TL_SAMPLE_CASES; i < TL_SAMPLE_PARTS; i++)
        sample->part[i] = tl_json_array();
    if (status == TL_OK) {
        TL_SORT(urn.unit, urn.units, tl_id_order);
        status = tl_sample_totals(sample, ws, urn.unit, urn.units, why);
    }
    sample->receipt = tl_mem_new(request->size, sizeof *sample->receipt);
    for (size_t i = 0; i < urn.kept; i++) {
        if (status == TL_OK)
            status = prove(sample, ws, &urn.lowest[i], why);
        tl_json_free(urn.lowest[i].row);
    }
    tl_mem_free(urn.lowest);
    tl_mem_free(urn.unit);
    return status;
}

void tl_sample_free(struct tl_sample *sample)
{
    for (size_t i = 0; i < TL_SAMPLE_PARTS; i++)
        tl_json_free(sample->part[i]);
    for (size_t i = 0; i < sample->receipts; i++)
        tl_proven_receipt_free(&sample->receipt[i]);
    tl_mem_free(sample->receipt);
    *sample = (struct tl_sample){};
}
