/* Verifies a guest's file without a node. */
#include "guest_file.h"

#include "base/mem.h"
#include "client/epoch_policy.h"
#include "client/member_words.h"
#include "client/names.h"
#include "show/show.h"

#include "tl/base64.h"
#include "tl/contract.h"
#include "tl/receipt.h"
#include "tl/sign.h"
#include "tl/witness.h"

#include <sys/stat.h>

#define LINE_MAX_BYTES ((size_t)8 << 20)
#define SUMS           4u

const struct tl_column tl_guest_file_columns[] = {
    TL_COLUMN("verdict", "verdict", WORD),
    TL_COLUMN("guest", "guest", TEXT),
    TL_COLUMN("month", "month", TEXT),
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("until", "its changes end before record", NUMBER, .sparse = true),
    TL_COLUMN("accounts", "accounts", NUMBER),
    TL_COLUMN("lines", "statement lines", NUMBER),
    TL_COLUMN("records", "records with a receipt", NUMBER),
    TL_COLUMN("size", "records in the checkpoint", NUMBER),
    TL_COLUMN("extends", "it extends the earlier one of", NUMBER),
    TL_COLUMN("file", "file", TEXT),
    TL_COLUMN("signed", "the host signed its figures", FLAG),
    TL_COLUMN_END};

enum tl_status tl_guest_receipt_read(struct tl_bytes bytes, const struct tl_genesis_file *genesis,
                                     struct tl_json **row, struct tl_log_point *point,
                                     struct tl_why *why)
{
    static const char *const keys[] = {"leaf", "type", "case", "date", "ref", "body"};
    struct tl_receipt_facts facts;
    struct tl_receipt receipt;
    struct tl_genesis names;
    struct tl_json *shown;
    const char *reason = NULL;
    enum tl_status status =
        tl_receipt_verify(&facts, bytes, &genesis->genesis, &genesis->chain_id, &reason);

    if (status == TL_OK)
        status = tl_record_decode(&tl_receipt_record, &receipt, bytes);
    if (status != TL_OK)
        return tl_why_set(why, status, "%s", reason != NULL ? reason : tl_status_text(status));
    names = tl_names_proven(receipt.final, genesis);
    shown = tl_show_leaf(&names, facts.index, receipt.leaf);
    *row = tl_json_object();
    for (size_t i = 0; i < TL_COUNT(keys); i++)
        tl_json_set(*row, keys[i], tl_json_keep(tl_json_get(shown, keys[i])));
    tl_json_free(shown);
    *point = (struct tl_log_point){facts.header.log_size, facts.header.log_root};
    return TL_OK;
}

void tl_guest_file_hash(struct tl_hasher *stated, const struct tl_json *line)
{
    char *text = tl_json_dump_sorted(line);

    tl_hasher_put(stated, tl_bytes(text, strlen(text) + 1u));
    tl_mem_free(text);
}

struct guest_file_check {
    const struct tl_genesis_file *genesis;
    const struct tl_guest_file_trust *watcher; /* or NULL */
    struct tl_genesis_file own;
    struct tl_why *why;
    struct tl_json *row;
    struct tl_log_point *point; /* not yet shown to lead to the checkpoint */
    size_t points;
    size_t cap;
    struct tl_log_point last;
    bool ended;
    struct tl_hasher stated;
    struct tl_pubkey signer;
    char signer_text[2u * sizeof(struct tl_pubkey) + 1u]; /* empty in a file of 0.4.0 */
    bool signer_granted;
    struct tl_json *amounts; /* of payments, by record: what a line or a receipt has said */
    /* What the statements have beyond their lines, and the lines beyond the receipts.  They wrap.
     */
    uint64_t unlisted[SUMS];
    uint64_t unproven_commission;
};

static const char *const sums[SUMS] = {"collected_minor", "direct_minor", "commission_minor",
                                       "costs_minor"};

static enum tl_status invalid(const struct guest_file_check *c, const char *reason)
{
    return tl_why_set(c->why, TL_ERR_PROOF, "%s", reason);
}

static void count(struct guest_file_check *c, const char *key)
{
    tl_json_set_int(c->row, key, tl_json_get_int(c->row, key) + 1);
}

/* The caller frees out->text with tl_mem_free, also after a failure. */
static enum tl_status decode(const struct guest_file_check *c, const struct tl_json *line,
                             const char *key, struct tl_file_bytes *out)
{
    const struct tl_bytes text = tl_bytes_str(tl_json_get_str(line, key));

    out->text = tl_mem_new(text.len + 1u, 1);
    return tl_base64_read((uint8_t *)out->text, text.len, text, &out->len)
               ? TL_OK
               : tl_why_set(c->why, TL_ERR_ENCODING, "its %s is not base64", key);
}

static void point_add(struct guest_file_check *c, struct tl_log_point point)
{
    for (size_t i = c->points; i-- > 0;)
        if (c->point[i].size == point.size && tl_hash_eq(&c->point[i].root, &point.root))
            return;
    TL_APPEND(c->point, c->points, c->cap, point);
}

/* ---- the kinds of lines ---- */

static enum tl_status take_head(struct guest_file_check *c, const struct tl_json *line)
{
    const char *rule = "";
    struct tl_bytes bytes;
    enum tl_status status = tl_json_has_str(line, "format", TL_GUEST_FILE_FORMAT)
                                ? decode(c, line, "genesis", &c->own.bytes)
                                : tl_why_set(c->why, TL_ERR_ENCODING,
                                             "it is not a guest's file, or is of a later release");

    if (status != TL_OK)
        return status;
    bytes = tl_bytes(c->own.bytes.text, c->own.bytes.len);
    status = tl_genesis_decode(&c->own.genesis, bytes, &rule);
    if (status != TL_OK)
        return tl_why_set(c->why, status, "its genesis file: %s", rule);
    tl_genesis_chain_id(&c->own.chain_id, bytes);
    if (c->genesis != NULL && !tl_hash_eq(&c->genesis->chain_id, &c->own.chain_id))
        return tl_why_set(c->why, TL_ERR_WRONG_CHAIN, "it is of another ledger");
    if (c->genesis != NULL && tl_genesis_file_trust(&c->own, c->genesis, c->why) != TL_OK)
        return TL_ERR_WRONG_CHAIN;
    c->genesis = c->genesis != NULL ? c->genesis : &c->own;
    if (!TL_FITS(c->signer_text, "%s", tl_json_get_str(line, "signer")))
        return tl_why_set(c->why, TL_ERR_ENCODING, "its signer is not a key");
    tl_hasher_domain(&c->stated, TL_GUEST_FILE_DOMAIN);
    tl_guest_file_hash(&c->stated, line);
    tl_json_set_str(c->row, "guest", tl_json_get_str(line, "guest"));
    if (tl_json_get(line, "month") != NULL)
        tl_json_set_str(c->row, "month", tl_json_get_str(line, "month"));
    if (tl_json_get(line, "until") != NULL)
        tl_json_set_int(c->row, "until", tl_json_get_int(line, "until"));
    TL_SET(c->row, TL_TREE("ledger", tl_genesis_file_hex(&c->own)),
           TL_TREE("successor", tl_successions_words(&c->own.genesis)));
    return TL_OK;
}

/* A line comes before the receipt of its payment.  A payment's first line has all of it. */
static void take_line(struct guest_file_check *c, const struct tl_json *row)
{
    char key[64];

    count(c, "lines");
    for (size_t i = 0; i < SUMS; i++)
        c->unlisted[i] -= (uint64_t)tl_json_get_int(row, sums[i]);
    c->unproven_commission += (uint64_t)tl_json_get_int(row, "commission_minor");
    TL_FORMAT(key, "%lld", (long long)tl_json_get_int(row, "leaf"));
    if (tl_json_has_str(row, "kind", "payment") && tl_json_get(c->amounts, key) == NULL)
        tl_json_set_int(
            c->amounts, key,
            (int64_t)((uint64_t)(tl_json_get_int(row, sums[0]) | tl_json_get_int(row, sums[1])) +
                      (uint64_t)tl_json_get_int(row, "trust_minor")));
}

static enum tl_status take_statement(struct guest_file_check *c, const struct tl_json *row)
{
    const int64_t collected = tl_json_get_int(row, "collected_minor");
    const uint64_t kept = (uint64_t)collected - (uint64_t)tl_json_get_int(row, "remitted_minor");

    for (size_t i = 0; i < SUMS; i++)
        c->unlisted[i] += (uint64_t)tl_json_get_int(row, sums[i]);
    /* Under every mode, the agency keeps or invoices just what it has earned. */
    return kept + (uint64_t)tl_json_get_int(row, "invoice_minor") ==
                   (uint64_t)tl_json_get_int(row, "commission_minor") +
                       (uint64_t)tl_json_get_int(row, "costs_minor")
               ? TL_OK
               : invalid(c,
                         "the remittance and the invoice do not follow from the statement's sums");
}

static bool is_same(const struct tl_json *a, const struct tl_json *b)
{
    char *text[] = {tl_json_dump_sorted(a), tl_json_dump_sorted(b)};
    const bool same = strcmp(text[0], text[1]) == 0;

    tl_mem_free(text[0]);
    tl_mem_free(text[1]);
    return same;
}

static enum tl_status hold_to_lines(struct guest_file_check *c, const struct tl_json *record)
{
    const struct tl_json *body = tl_json_get(record, "body");
    const int64_t amount = tl_json_get_int(body, "amount_minor");
    char key[64];

    TL_FORMAT(key, "%lld", (long long)tl_json_get_int(record, "leaf"));
    if (tl_json_has_str(record, "type", "KEY_GRANT") &&
        tl_json_has_str(body, "key", c->signer_text))
        c->signer_granted = true;
    if (tl_json_has_str(record, "type", "COMMISSION_DUE"))
        c->unproven_commission -= (uint64_t)tl_json_get_int(body, "commission_minor");
    return tl_json_has_str(record, "type", "PAYMENT") &&
                   tl_json_get_int_or(c->amounts, key, amount) != amount
               ? invalid(c, "the statement has another amount than the payment's receipt")
               : TL_OK;
}

static enum tl_status take_record(struct guest_file_check *c, const struct tl_json *line)
{
    struct tl_file_bytes receipt = {0};
    struct tl_log_point point;
    struct tl_json *proven = NULL;
    enum tl_status status = decode(c, line, "receipt", &receipt);

    if (status == TL_OK)
        status = tl_guest_receipt_read(tl_bytes(receipt.text, receipt.len), c->genesis, &proven,
                                       &point, c->why);
    if (status == TL_OK && !is_same(proven, tl_json_get(line, "record")))
        status = invalid(c, "the record is not what its receipt proves");
    if (status == TL_OK) {
        count(c, "records");
        point_add(c, point);
        status = hold_to_lines(c, proven);
    }
    tl_json_free(proven);
    tl_mem_free(receipt.text);
    return status;
}

/* The follower compares the links, because only it knows where they begin. */
static enum tl_status take_chain(struct guest_file_check *c, const struct tl_json *chain)
{
    struct tl_file_bytes receipt = {0};
    struct tl_case_facts facts;
    struct tl_json *proven = tl_json_keep(chain);
    const char *fault = "the receipt is of another case";
    enum tl_status status = TL_OK;

    TL_SET(proven, TL_TREE("history", tl_json_null()), TL_BOOL("ended", true));
    if (tl_json_get(chain, "state") != NULL)
        status = decode(c, chain, "state", &receipt);
    if (status == TL_OK && receipt.text != NULL) {
        if (tl_case_receipt_verify(&facts, tl_bytes(receipt.text, receipt.len),
                                   &c->genesis->genesis, &c->genesis->chain_id, &fault) != TL_OK ||
            !facts.found || !tl_json_has_str(chain, "case", TL_ID_TEXT(&facts.case_id))) {
            status = invalid(c, fault != NULL ? fault : "the receipt is of another case");
        } else {
            TL_SET(proven,
                   TL_TREE("history", tl_json_hex(tl_bytes(facts.c.history.b, TL_HASH_BYTES))),
                   TL_INT("last", (int64_t)facts.c.last_leaf),
                   TL_BOOL("ended", tl_case_ended(&facts.c)));
            point_add(
                c, (struct tl_log_point){facts.state.header.log_size, facts.state.header.log_root});
        }
    }
    tl_json_free(proven);
    tl_mem_free(receipt.text);
    return status;
}

static enum tl_status take_witnessed(struct guest_file_check *c, const char *text)
{
    struct tl_checkpoint checkpoint;
    struct tl_note note;

    if (tl_note_parse(&note, tl_bytes_str(text)) != TL_OK ||
        tl_checkpoint_parse(&checkpoint, note.text) != TL_OK)
        return tl_why_set(c->why, TL_ERR_ENCODING, "its witnessed checkpoint cannot be read");
    point_add(c, (struct tl_log_point){checkpoint.size, checkpoint.root});
    return TL_OK;
}

/* A proof from a size that this reader does not know is for another earlier file. */
static enum tl_status take_growth(struct guest_file_check *c, const char *text)
{
    struct tl_add_checkpoint growth;
    struct tl_checkpoint to;
    struct tl_note note;
    size_t kept = 0;
    const size_t before = c->points;

    if (tl_add_checkpoint_parse(&growth, tl_bytes_str(text)) != TL_OK ||
        tl_note_parse(&note, growth.checkpoint) != TL_OK ||
        tl_checkpoint_parse(&to, note.text) != TL_OK)
        return tl_why_set(c->why, TL_ERR_ENCODING, "its proof of growth cannot be read");
    for (size_t i = 0; i < before; i++)
        if (c->point[i].size != growth.old_size ||
            tl_consistency_verify(growth.old_size, to.size, &growth.proof, &c->point[i].root,
                                  &to.root) != TL_OK)
            c->point[kept++] = c->point[i];
    c->points = kept;
    if (kept < before)
        point_add(c, (struct tl_log_point){to.size, to.root});
    return TL_OK;
}

static enum tl_status check_sums(const struct guest_file_check *c, const struct tl_json *line)
{
    if (tl_json_get_int(line, "records") != tl_json_get_int(c->row, "records"))
        return invalid(c, "records were added or removed");
    for (size_t i = 0; i < SUMS; i++)
        if (c->unlisted[i] != 0)
            return invalid(c, "the lines do not add up to the statement");
    /* A file of changes has commissions without their statements. */
    return c->unproven_commission == 0 || tl_json_get(c->row, "until") != NULL
               ? TL_OK
               : invalid(c, "the statement has another commission than the receipts");
}

/* `names`: the members as of the checkpoint. */
static enum tl_status check_signature(struct guest_file_check *c, const struct tl_json *line,
                                      const struct tl_genesis *names)
{
    struct tl_author author;
    struct tl_hash hash;
    struct tl_sig sig;
    size_t len = 0;

    tl_json_set_bool(c->row, "signed", c->signer_text[0] != '\0');
    if (c->signer_text[0] == '\0' && tl_json_get(line, "signature") == NULL)
        return tl_rules_have_type(names->rules, TL_ENTRY_MANDATE)
                   ? invalid(c, "the host's signature was removed")
                   : TL_OK;
    tl_hasher_done(&c->stated, &hash);
    if (!tl_unhex(c->signer.b, sizeof c->signer.b, c->signer_text) ||
        !tl_base64_read(sig.b, sizeof sig.b, tl_bytes_str(tl_json_get_str(line, "signature")),
                        &len) ||
        len != sizeof sig.b ||
        tl_sig_verify(&sig, tl_bytes(hash.b, sizeof hash.b), &c->signer) != TL_OK)
        return invalid(c, "a statement, line or account is not as the host signed it");
    return c->signer_granted || tl_genesis_author(names, &c->signer, &author)
               ? TL_OK
               : invalid(c, "no member of the ledger has the key that signed it");
}

static enum tl_status take_checkpoint(struct guest_file_check *c, const struct tl_json *line)
{
    struct tl_epoch_policy policy = {.epoch = 0};
    struct tl_file_bytes epochs = {0};
    struct tl_epoch newest;
    enum tl_status status = decode(c, line, "epochs", &epochs);

    if (status == TL_OK)
        status = tl_epoch_policy_find(&policy, c->genesis, tl_bytes(epochs.text, epochs.len),
                                      tl_bytes_str(tl_json_get_str(line, "checkpoint")), c->why);
    if (status == TL_OK)
        status =
            tl_epochs_walk(&newest, tl_bytes(epochs.text, epochs.len), c->genesis, NULL, c->why);
    if (status == TL_OK)
        status = check_sums(c, line);
    if (status == TL_OK)
        status = check_signature(c, line, &newest.genesis);
    c->last = (struct tl_log_point){policy.checkpoint.size, policy.checkpoint.root};
    c->ended = true;
    tl_epoch_policy_free(&policy);
    tl_mem_free(epochs.text);
    for (size_t i = 0; status == TL_OK && i < c->points; i++)
        if (c->point[i].size != c->last.size || !tl_hash_eq(&c->point[i].root, &c->last.root))
            return tl_why_set(
                c->why, TL_ERR_FORK,
                "its checkpoint of %llu records is not shown to extend the log of "
                "%llu; the history was rewritten or restored, or the proof is missing",
                (unsigned long long)c->last.size, (unsigned long long)c->point[i].size);
    return status;
}

static enum tl_status take(struct guest_file_check *c, const struct tl_json *line)
{
    if (c->ended)
        return tl_why_set(c->why, TL_ERR_ENCODING, "it follows the checkpoint");
    if (tl_json_get(line, "record") != NULL)
        return take_record(c, line);
    if (tl_json_get(line, "growth") != NULL)
        return take_growth(c, tl_json_get_str(line, "growth"));
    if (tl_json_get(line, "checkpoint") != NULL)
        return take_checkpoint(c, line);
    tl_guest_file_hash(&c->stated, line);
    if (tl_json_get(line, "statement") != NULL)
        return take_statement(c, tl_json_get(line, "statement"));
    if (tl_json_get(line, "chain") != NULL)
        return take_chain(c, tl_json_get(line, "chain"));
    if (tl_json_get(line, "witnessed") != NULL)
        return take_witnessed(c, tl_json_get_str(line, "witnessed"));
    if (tl_json_get(line, "line") != NULL)
        take_line(c, tl_json_get(line, "line"));
    else if (tl_json_get(line, "account") != NULL)
        count(c, "accounts");
    else
        return tl_why_set(c->why, TL_ERR_ENCODING, "it is of no known kind");
    return TL_OK;
}

/* ---- the file ---- */

static enum tl_status take_text(struct guest_file_check *c, const char *text, bool first)
{
    char fault[160];
    struct tl_json *line = tl_json_parse(tl_bytes_str(text), fault, sizeof fault);
    const enum tl_status status = line == NULL ? tl_why_set(c->why, TL_ERR_ENCODING, "%s", fault)
                                  : first      ? take_head(c, line)
                                               : take(c, line);

    if (status == TL_OK && c->ended)
        tl_json_set(line, "root", tl_json_hex(tl_bytes(c->last.root.b, TL_HASH_BYTES)));
    if (status == TL_OK && !first && c->watcher != NULL && c->watcher->see != NULL)
        c->watcher->see(c->watcher->host, line);
    tl_json_free(line);
    return status;
}

static enum tl_status read_all(struct guest_file_check *c, FILE *from)
{
    char *text = tl_mem_new(LINE_MAX_BYTES, 1);
    enum tl_status status = TL_OK;

    c->row = tl_json_object();
    c->amounts = tl_json_object();
    for (size_t n = 1; status == TL_OK && fgets(text, (int)LINE_MAX_BYTES, from) != NULL; n++)
        status = tl_why_wrap(c->why, take_text(c, text, n == 1), "line %zu", n);
    tl_mem_free(text);
    if (status == TL_OK && ferror(from))
        return tl_why_errno(c->why, TL_ERR_IO, "cannot read it");
    return status == TL_OK && !c->ended
               ? tl_why_set(c->why, TL_ERR_ENCODING, "it is cut off before its checkpoint")
               : status;
}

static void checking_free(struct guest_file_check *c)
{
    tl_mem_free(c->own.bytes.text);
    tl_mem_free(c->point);
    tl_json_free(c->amounts);
    tl_json_free(c->row);
}

enum tl_status tl_guest_file_check(FILE *from, const struct tl_guest_file_trust *trust,
                                   struct tl_json **row, struct tl_why *why)
{
    struct guest_file_check earlier = {.genesis = trust->genesis, .why = why};
    struct guest_file_check c = earlier;
    enum tl_status status = TL_OK;

    c.watcher = trust;
    if (trust->since.size != 0)
        point_add(&c, trust->since);
    if (trust->earlier != NULL) {
        status = tl_why_wrap(why, read_all(&earlier, trust->earlier), "the earlier file");
        c.genesis = earlier.genesis;
        point_add(&c, earlier.last);
    }
    if (status == TL_OK)
        status = read_all(&c, from);
    *row = status == TL_OK ? tl_json_keep(c.row) : NULL;
    if (status == TL_OK) {
        tl_json_set_str(*row, "verdict", "valid");
        tl_json_set_int(*row, "size", (int64_t)c.last.size);
        if (trust->earlier != NULL)
            tl_json_set_int(*row, "extends", (int64_t)earlier.last.size);
    }
    checking_free(&c);
    checking_free(&earlier);
    return status;
}

bool tl_is_guest_file(const char *path)
{
    struct stat about;
    /* A pipe could be read only once. */
    FILE *file = stat(path, &about) == 0 && S_ISREG(about.st_mode) ? fopen(path, "r") : NULL;
    const bool is = file != NULL && fgetc(file) == '{';

    if (file != NULL)
        (void)fclose(file);
    return is;
}
