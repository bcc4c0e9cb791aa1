/* tally successor: the remaining members go on after the ledger has lost its quorum. */
#include "commands.h"
#include "successor.h"

#include "base/mem.h"
#include "base/path.h"
#include "call/owner.h"
#include "client/member_words.h"

#define DRAFT_FILE "successor.draft"

static const struct tl_opt options[] = {
    {"missing", "IDS", "the voters that are gone for good, with commas between them"},
    {"sign", "FILE", "instead, the draft that another remaining member made"},
    {"author", "NAME", "with --missing: your key with the right to govern (default: main)"},
    {"yes", NULL, "do it (default: only say what it would do)"},
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"quorum", "remove the missing members with: tally members propose --remove ID"},
    {"missing", "tally members history lists the members"},
    {"author", "name a key with the right to govern: --author NAME"},
    {"tip", "run all remaining nodes until their heights are equal, and make a new draft"},
    {"unfinished", "finish it with --sign DIR/" DRAFT_FILE ", or start the node to catch up"},
    {NULL, NULL}};

static const struct tl_column columns[] = {
    TL_COLUMN("successor", "successor", TEXT), TL_COLUMN("chain_id", "new chain id", TEXT),
    TL_COLUMN("remaining", "remaining", TEXT), TL_COLUMN("unsigned", "not yet signed by", TEXT),
    TL_COLUMN("draft", "draft", TEXT),         TL_COLUMN("old_genesis", "old genesis file", TEXT),
    TL_COLUMN("begun", "begun", FLAG),         TL_COLUMN_END};

static enum tl_status draft(struct tl_successor *s, const struct tl_args *args, struct tl_why *why)
{
    const char *name = tl_opt_value(args, "author");
    struct tl_keyfile author = {0};
    enum tl_status status;

    if (tl_opt_given(args, "sign"))
        return tl_successor_read(s, tl_opt_value(args, "sign"), why);
    TL_TEXT(path, "%s/author-%s.key", s->config.keys.text, name != NULL ? name : "main");
    status = tl_keyfile_load(&author, path, TL_KEY_AUTHOR, why);
    if (status == TL_OK)
        status = tl_successor_make(s, tl_opt_value(args, "missing"), &author, why);
    tl_keyfile_wipe(&author);
    return status;
}

static enum tl_status carry_out(struct tl_successor *s, struct tl_json *row, struct tl_why *why)
{
    char kept[TL_PATH_MAX];
    TL_PATH(path, s->config.dir, DRAFT_FILE);
    enum tl_status status = tl_successor_sign(s, path, why);

    if (status != TL_OK)
        return status;
    TL_SET(row, TL_STR("draft", path), TL_TREE("chain_id", tl_genesis_file_hex(&s->genesis)));
    if (tl_successor_unsigned(s) != 0)
        return TL_OK;
    status = tl_successor_begin(s, kept, why);
    TL_SET(row, TL_STR("old_genesis", kept), TL_BOOL("begun", true));
    return status;
}

static void tell_next(const struct tl_successor *s, bool yes)
{
    if (!yes) {
        tl_warning("this cannot be undone: the missing members never return to the successor, "
                   "and it lacks any later block that only they have");
        tl_note("nothing was changed; to go on, add --yes");
    } else if (tl_successor_unsigned(s) != 0) {
        tl_note("keep your node stopped, and pass the draft to the next remaining member; once "
                "all have signed, run this command with --sign and the last one's draft");
    } else {
        if (tl_popcount32(s->voters.remaining) > 1)
            tl_note("each remaining member that has not begun needs this draft for --sign");
        tl_warning("start the node, make a new backup, and give the new genesis file to your "
                   "auditors, guests and remote clients");
    }
}

static enum tl_status succeed(struct tl_call *call, struct tl_successor *s, struct tl_why *why)
{
    const bool yes = tl_opt_given(&call->args, "yes");
    struct tl_json *row;
    enum tl_status status = draft(s, &call->args, why);

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_TREE("successor", tl_successions_words(&s->genesis.genesis)),
                    TL_TREE("remaining", tl_members_words(&s->now.genesis, s->voters.remaining)),
                    TL_BOOL("begun", false));
    if (yes)
        status = carry_out(s, row, why);
    tl_json_set(row, "unsigned", tl_members_words(&s->now.genesis, tl_successor_unsigned(s)));
    if (status == TL_OK) {
        tl_out_one(&call->out, columns, tl_json_keep(row));
        tell_next(s, yes);
    }
    tl_json_free(row);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    const bool signs = tl_opt_given(&call->args, "sign");
    struct tl_successor *s;
    enum tl_status status;

    if (signs == tl_opt_given(&call->args, "missing") ||
        (signs && tl_opt_given(&call->args, "author")))
        return tl_why_set(why, TL_ERR_USAGE, "give either --missing IDS, or --sign FILE alone");
    status = tl_owner_follow(call->args.word[0], why);
    if (status != TL_OK)
        return status;
    s = tl_mem_new(1, sizeof *s);
    status = tl_successor_open(s, call->args.word[0], why);
    if (status == TL_OK)
        status = succeed(call, s, why);
    tl_successor_close(s);
    tl_mem_free(s);
    return tl_why_wrap(why, status, "cannot begin a successor");
}

const struct tl_cmd tl_successor_commands[] = {
    {.name = "successor",
     .usage = "DIR (--missing IDS | --sign FILE) [--yes]",
     .summary = "go on without voters that are gone for good",
     .more = "Use it only when too few voters remain to decide. It begins a successor ledger from "
             "the last final block, with every debt, vault, link and record. The successor has a "
             "new genesis file, which says who is missing, and every verifier shows the break. "
             "Stop the node first. One remaining member makes the draft, and each other one signs "
             "it. See docs/reference/consortium.md.",
     .example = "tally successor acme --missing north --yes\n"
                "tally successor scores --sign successor.draft --yes",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 1, "the member's directory"),
     .act = run},
    TL_CMD_END};
