/* Who told two stories of one ledger, from files alone. */
#include "commands.h"
#include "private.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {TL_COLUMN("member", "member", MEMBER),
                                           TL_COLUMN("signed", "signed both", TEXT),
                                           TL_COLUMN("epoch", "epoch", NUMBER),
                                           TL_COLUMN("view", "view", NUMBER),
                                           TL_COLUMN("hash_a", "first hash", TEXT),
                                           TL_COLUMN("sig_a", "first signature", TEXT),
                                           TL_COLUMN("hash_b", "second hash", TEXT),
                                           TL_COLUMN("sig_b", "second signature", TEXT),
                                           TL_COLUMN_END};

static struct tl_json *row_of(const struct tl_blame_verdict *verdict, uint32_t i)
{
    const struct tl_evidence *e = &verdict->evidence[i];

    return TL_OBJECT(TL_STR("member", verdict->member[i]),
                     TL_STR("signed", tl_blame_words(e->kind)), TL_INT("epoch", (int64_t)e->epoch),
                     TL_INT("view", (int64_t)e->view),
                     TL_TREE("hash_a", tl_json_hex(tl_bytes(e->hash[0].b, TL_HASH_BYTES))),
                     TL_TREE("sig_a", tl_json_hex(tl_bytes(e->sig[0].b, TL_SIG_BYTES))),
                     TL_TREE("hash_b", tl_json_hex(tl_bytes(e->hash[1].b, TL_HASH_BYTES))),
                     TL_TREE("sig_b", tl_json_hex(tl_bytes(e->sig[1].b, TL_SIG_BYTES))));
}

static void show(const struct tl_call *call, const struct tl_blame_verdict *verdict)
{
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < verdict->count; i++)
        tl_json_add(rows, row_of(verdict, i));
    tl_out_rows(&call->out, columns, rows);
    tl_note("the histories diverge at height %llu; %u members signed both",
            (unsigned long long)verdict->height, verdict->count);
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct tl_blame_verdict verdict;
    const struct tl_genesis_file *genesis;
    enum tl_status status = tl_workspace_genesis(call->ws, &genesis, why);

    if (status != TL_OK)
        return status;
    status = tl_blame_files(&verdict, genesis, call->args.word[0], call->args.word[1], why);
    if (status == TL_OK)
        show(call, &verdict);
    return tl_why_wrap(why, status, "cannot identify a member at fault from '%s' and '%s'",
                       call->args.word[0], call->args.word[1]);
}

const struct tl_cmd tl_audit_blame_commands[] = {
    {.name = "audit blame",
     .usage = "A B",
     .summary = "find who signed two contradictory exports or receipts",
     .more = "Works offline, and needs only the genesis file. Verifies the signatures in both "
             "files, then lists each member that signed two conflicting messages, with both "
             "signatures. Two receipts are enough if their certificates are from the same view.",
     .example = "tally audit blame ledger-a.export ledger-b.export --genesis genesis.tally",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(2, 2, "two exports, or two receipts"),
     .act = run},
    TL_CMD_END};
