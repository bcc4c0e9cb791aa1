/* A case's dossier: fetched, written, verified. */
#include "base/sibling.h"
#include "cases/dossier.h"
#include "commands.h"
#include "workspace/inside.h"

#include "tl/file_stream.h"
#include "tl/input_limits.h"

#include <glib.h>
#include <sys/stat.h>
#include <sys/wait.h>

static const struct tl_opt options[] = {
    {"out", "PATH", "a .html file, or a directory for page, JSON, evidence and genesis"},
    {"verify", "PATH", "check a dossier with the genesis file alone: a page, or a directory"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

static bool is_page_name(const char *path)
{
    size_t len = strlen(path);

    return len > 5 && strcmp(path + len - 5, ".html") == 0;
}

/* What is in the directory, each name with its bytes. */
struct part {
    const char *name;
    struct tl_bytes bytes;
};
#define PARTS 4u

static void parts_of(struct part parts[PARTS], const struct tl_proven_dossier *files)
{
    parts[0] = (struct part){"dossier.html", files->page};
    parts[1] = (struct part){"dossier.json", files->json};
    parts[2] = (struct part){"dossier.receipt", files->evidence};
    parts[3] = (struct part){"genesis.tally", files->genesis};
}

static void say(const struct tl_call *call, const struct tl_json *model, const char *path)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("verdict", "dossier", TEXT),
        TL_COLUMN("case", "case", TEXT),
        TL_COLUMN("leaves", "records", NUMBER),
        TL_COLUMN("owed_minor", "owed", MONEY),
        TL_COLUMN("interest_until", "  as of", TEXT),
        TL_COLUMN("height", "as of height", NUMBER),
        TL_COLUMN("block", "block", TEXT),
        TL_COLUMN("signed_by", "signed by", TEXT),
        TL_COLUMN("chain_id", "chain id", TEXT),
        TL_COLUMN("file", "file", TEXT),
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
        TL_COLUMN_END};
    const struct tl_json *proof = tl_json_get(model, "proof");
    const struct tl_json *signers = tl_json_get(proof, "signers");
    const struct tl_json *booked = tl_json_get(tl_json_get(model, "record"), "accrued_on");
    const struct tl_json *currency = tl_json_get(tl_json_get(model, "record"), "currency");
    struct tl_json *row = tl_json_object();
    char words[TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 1u) + 1u] = "";

    TL_EACH_ITEM (signer, signers)
        TL_FORMAT_MORE(words, sizeof words, "%s%s", words[0] != '\0' ? " " : "",
                       tl_json_chars(signer));
    TL_SET(row, TL_STR("verdict", "valid"), TL_SHARED("case", model),
           TL_INT("leaves", (int64_t)tl_json_count(tl_json_get(model, "leaves"))),
           TL_TREE("owed_minor",
                   tl_json_keep(tl_json_get(tl_json_get(model, "statement"), "owed_minor"))));
    if (currency != NULL)
        tl_json_set(row, "currency", tl_json_keep(currency));
    if (booked != NULL)
        tl_json_set(row, "interest_until", tl_json_keep(booked));
    TL_SET(row, TL_SHARED("height", proof), TL_SHARED("block", proof), TL_STR("signed_by", words),
           TL_SHARED("chain_id", proof), TL_STR("file", path));
    tl_out_one(&call->out, columns, row);
}

/* ---- writing ---- */

static enum tl_status write_dir(const struct tl_proven_dossier *d, const char *dir,
                                struct tl_why *why)
{
    struct part parts[PARTS];
    struct tl_file_part files[PARTS];
    char path[PARTS][TL_PATH_MAX];
    enum tl_status status = tl_dir_make(dir, TL_FILE_SECRET, why);

    parts_of(parts, d);
    for (size_t i = 0; i < PARTS && status == TL_OK; i++) {
        files[i] = (struct tl_file_part){path[i], parts[i].bytes};
        if (!tl_path_join(path[i], sizeof path[i], dir, parts[i].name))
            status = tl_why_set(why, TL_ERR_LIMIT, "the path is too long");
    }
    return status == TL_OK ? tl_files_write(files, PARTS, TL_FILE_SECRET, why) : status;
}

static enum tl_status get(const struct tl_call *call, const struct tl_case_name *name,
                          const char *path, struct tl_why *why)
{
    struct tl_proven_dossier d = {.model = NULL};
    enum tl_status status = tl_prove_dossier(call->ws, name, &d, why);

    if (status != TL_OK)
        return status;
    status = is_page_name(path) ? tl_file_write(path, d.page, TL_FILE_SECRET, why)
                                : write_dir(&d, path, why);
    if (status == TL_OK)
        say(call, d.model, path);
    tl_proven_dossier_free(&d);
    return tl_why_wrap(why, status, "the dossier is not written");
}

static enum tl_status act_get(struct tl_call *call, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    const struct tl_case_name name = tl_call_case(call, call->args.word[0]);
    const enum tl_status status = tl_cmd_words(call, 1, 1, "the case");

    if (status == TL_OK && path == NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "missing: --out, a file that ends in .html or a directory");
    return status == TL_OK ? get(call, &name, path, why) : status;
}

/* ---- verifying ---- */

static enum tl_status invalid(struct tl_why *why, enum tl_status status, const char *path,
                              const char *fault)
{
    return tl_why_set(why, status, "dossier '%s' is not valid: %s", path, fault);
}

/* Has tally-verify check a page of another edition, which this program cannot write. */
static enum tl_status hand_over(const char *page, const char *genesis, struct tl_why *why)
{
    enum { DOES_NOT_HOLD = 4 }; /* its exit status */
    char program[TL_PATH_MAX];
    /* It would take a name that begins with a dash for an option. */
    g_autofree char *file = g_strconcat(page[0] == '-' ? "./" : "", page, NULL);
    g_autofree char *said = NULL;
    const char *words[] = {program, "dossier", file, "--genesis", genesis, NULL};
    int end = 0;

    if (genesis == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "genesis",
                            "a dossier of an earlier edition needs the genesis file");
    if (!tl_sibling_path(program, "tally-verify") ||
        !g_spawn_sync(NULL, (char **)(uintptr_t)words, NULL, G_SPAWN_STDOUT_TO_DEV_NULL, NULL, NULL,
                      NULL, &said, &end, NULL))
        return tl_why_set(why, TL_ERR_IO,
                          "cannot start tally-verify, which checks dossiers of earlier editions; "
                          "install it in the same folder as tally");
    if (WIFEXITED(end) && WEXITSTATUS(end) == 0)
        return TL_OK;
    return tl_why_set(
        why, WIFEXITED(end) && WEXITSTATUS(end) == DOES_NOT_HOLD ? TL_ERR_PROOF : TL_ERR_IO, "%s",
        said[0] != '\0' ? g_strchomp(said) : "tally-verify gave no verdict");
}

/* Compares a directory's other files with those that its page's evidence gives.  `earlier` is
 * the page if it is of an earlier edition, and otherwise empty. */
static enum tl_status verify_beside(const char *dir, const struct tl_proven_dossier *d,
                                    struct tl_bytes earlier, struct tl_why *why)
{
    struct part parts[PARTS];

    parts_of(parts, d);
    for (size_t i = 1; i < PARTS; i++) {
        g_autofree char *path = g_build_filename(dir, parts[i].name, NULL);
        struct tl_file_bytes file;
        enum tl_status status = tl_file_read(path, TL_DOSSIER_BYTES_MAX, &file, why);

        if (status != TL_OK)
            return tl_why_wrap(why, status, "cannot read '%s'", path);
        if (earlier.len > 0 && parts[i].bytes.ptr == d->json.ptr
                ? !tl_dossier_json_agrees(d, earlier, tl_bytes(file.text, file.len))
                : !tl_bytes_eq(parts[i].bytes, tl_bytes(file.text, file.len)))
            status = invalid(why, TL_ERR_PROOF, path,
                             "it was changed since it was written: it does not match the evidence");
        tl_file_bytes_free(&file);
        if (status != TL_OK)
            return status;
    }
    return TL_OK;
}

static enum tl_status act_verify(struct tl_call *call, const char *path, struct tl_why *why)
{
    struct stat about;
    const bool is_dir = stat(path, &about) == 0 && S_ISDIR(about.st_mode);
    g_autofree char *page = is_dir ? g_build_filename(path, "dossier.html", NULL) : g_strdup(path);
    const struct tl_genesis_file *genesis;
    struct tl_file_bytes file;
    struct tl_proven_dossier d;
    bool other_edition = false;
    const char *fault = "";
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_workspace_genesis(call->ws, &genesis, why);
    if (status != TL_OK)
        return status;
    status = tl_file_read(page, TL_DOSSIER_BYTES_MAX, &file, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read '%s'", page);
    status = tl_dossier_check(&d, tl_bytes(file.text, file.len), genesis, &other_edition, &fault);
    if (status != TL_OK)
        status = invalid(why, status, page, fault);
    else if (other_edition)
        status = hand_over(page, call->ws->config.genesis, why);
    if (status == TL_OK && is_dir)
        status = verify_beside(path, &d, tl_bytes(file.text, other_edition ? file.len : 0), why);
    if (status == TL_OK)
        say(call, d.model, path);
    tl_file_bytes_free(&file);
    tl_proven_dossier_free(&d);
    return status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const char *verify = tl_opt_value(&call->args, "verify");

    return verify != NULL ? act_verify(call, verify, why) : act_get(call, why);
}

/* ---- the commands ---- */

const struct tl_cmd tl_case_dossier_commands[] = {
    {.name = "case dossier",
     .usage = "CASE --out PATH | --verify PATH --genesis FILE",
     .summary = "write or check a case's file for a court or a consumer",
     .more =
         "A dossier is a printable page with the statement, the timeline and the proof.  It holds "
         "its own evidence: every record of the case, and nothing about any other case.",
     .example = "tally case dossier 4711 --map portfolio.yaml --out 4711.html\n"
                "tally case dossier CASE-ID --ledger ledger.export --out case.html\n"
                "tally case dossier --verify 4711.html --genesis genesis.tally",
     .options = options,
     .reads = true,
     TL_TAKES(0, 1, ""),
     .act = act},
    TL_CMD_END};
