/* A case's dossier: fetched, written, verified. */
#include "cases/dossier.h"
#include "commands.h"
#include "receipt/prove.h"
#include "workspace/inside.h"

#include "tl/file_stream.h"
#include "tl/input_limits.h"

#include <sys/stat.h>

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
    size_t at = 0;

    TL_EACH_ITEM (signer, signers)
        at += (size_t)snprintf(words + at, sizeof words - at, "%s%s", at > 0 ? " " : "",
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

static enum tl_status invalid(enum tl_status status, const char *path, const char *why)
{
    (void)tl_fail(status, NULL, "dossier '%s' is not valid: %s", path, why);
    return status;
}

static enum tl_status read_part(const char *path, struct tl_file_bytes *out)
{
    struct tl_why why = {0};
    enum tl_status status = tl_file_read(path, TL_DOSSIER_BYTES_MAX, out, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read '%s': %s", path, why.text);
    return status;
}

static enum tl_status verify_page(const struct tl_call *call, const char *path,
                                  const struct tl_genesis_file *genesis)
{
    struct tl_file_bytes file;
    struct tl_dossier d;
    const char *why = "";
    enum tl_status status = read_part(path, &file);

    if (status != TL_OK)
        return status;
    status = tl_dossier_check(&d, tl_bytes(file.text, file.len), genesis, &why);
    if (status == TL_OK)
        say(call, d.model, path);
    else
        (void)invalid(status, path, why);
    tl_dossier_free(&d);
    tl_file_bytes_free(&file);
    return status;
}

static enum tl_status verify_part(const char *dir, const struct part *part, bool *same)
{
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    enum tl_status status;

    if (!tl_path_join(path, sizeof path, dir, part->name))
        return invalid(TL_ERR_LIMIT, dir, "its path is too long");
    status = read_part(path, &file);
    if (status != TL_OK)
        return status;
    *same = tl_bytes_eq(part->bytes, tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    return TL_OK;
}

/* *odd is the first part that this edition would have written otherwise, or NULL. */
static enum tl_status verify_parts(const char *dir, const struct part parts[PARTS],
                                   const char **odd)
{
    enum tl_status status = TL_OK;

    *odd = NULL;
    for (size_t i = 0; i < PARTS && status == TL_OK && *odd == NULL; i++) {
        bool same = false;

        status = verify_part(dir, &parts[i], &same);
        *odd = same ? NULL : parts[i].name;
    }
    return status;
}

/* True: nothing is left to try. */
static bool verify_as(const struct tl_call *call, const char *dir, struct tl_bytes evidence,
                      const struct tl_genesis_file *genesis, enum tl_edition edition,
                      enum tl_status *status)
{
    struct part parts[PARTS];
    struct tl_proven_dossier files;
    struct tl_dossier d;
    const char *why = "";
    const char *odd = NULL;
    char path[TL_PATH_MAX] = "";

    *status = tl_dossier_make(&d, evidence, genesis, edition, &why);
    if (*status != TL_OK) {
        (void)invalid(*status, dir, why);
        return true;
    }
    files = tl_dossier_files(&d, evidence, genesis);
    parts_of(parts, &files);
    *status = verify_parts(dir, parts, &odd);
    tl_proven_dossier_free(&files);
    if (*status == TL_OK && odd == NULL)
        say(call, d.model, dir);
    tl_dossier_free(&d);
    /* A page that matches tells the edition, so the fault is in the other file. */
    if (odd != NULL && (odd != parts[0].name || edition + 1 == TL_EDITIONS) &&
        tl_path_join(path, sizeof path, dir, odd))
        *status = invalid(TL_ERR_PROOF, path,
                          "it was changed since it was written: it does not match the evidence");
    return *status != TL_OK || odd == NULL;
}

static enum tl_status verify_dir(const struct tl_call *call, const char *dir,
                                 const struct tl_genesis_file *genesis)
{
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    enum tl_status status;

    if (!tl_path_join(path, sizeof path, dir, "dossier.receipt"))
        return invalid(TL_ERR_LIMIT, dir, "its path is too long");
    status = read_part(path, &file);
    if (status != TL_OK)
        return status;
    for (uint32_t edition = 0; edition < TL_EDITIONS; edition++)
        if (verify_as(call, dir, tl_bytes(file.text, file.len), genesis, (enum tl_edition)edition,
                      &status))
            break;
    tl_file_bytes_free(&file);
    return status;
}

static enum tl_status act_verify(struct tl_call *call, const char *path, struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    struct stat about;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_workspace_genesis(call->ws, &genesis, why);
    if (status != TL_OK)
        return status;
    if (stat(path, &about) == 0 && S_ISDIR(about.st_mode))
        return verify_dir(call, path, genesis);
    return verify_page(call, path, genesis);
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
