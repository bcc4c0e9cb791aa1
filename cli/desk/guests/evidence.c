/* Chooses what goes into a guest's file: a month's statement, all of its cases, or their changes.
 */
#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "office_settings/changes.h"
#include "receipt/guest_file.h"

/* Of a guest's earlier checkpoints, a file proves so many without being asked. */
#define CHECKPOINTS_PROVEN 120u

struct evidence_choice {
    uint64_t from;  /* the first record that counts */
    uint64_t entry; /* of a statement's line; UINT64_MAX: take all of the case */
    uint64_t end;   /* the case's next entry */
    /* An entry's own line and its correction can be in different months, so each has only its own
     * commission. */
    bool corrects;
    uint64_t *leaf;
    size_t count;
    size_t cap;
};

static bool choose(void *host, const struct tl_guest_record *record)
{
    struct evidence_choice *c = host;
    const bool of_line =
        record->leaf == c->entry ||
        (record->leaf > c->entry && record->leaf < c->end && record->corrects == c->corrects &&
         strcmp(record->type, "COMMISSION_DUE") == 0);

    if (record->whole && record->leaf >= c->from && (c->entry == UINT64_MAX || of_line))
        TL_APPEND(c->leaf, c->count, c->cap, record->leaf);
    return true;
}

/* An entry's decisions follow it at once. */
static enum tl_status add_records(const struct tl_guest_view *v, struct tl_guest_file *file,
                                  const char *account, struct evidence_choice c)
{
    enum tl_status status;

    if (c.entry != UINT64_MAX)
        c.end = (uint64_t)tl_db_number(
            v->book->db,
            "SELECT leaf FROM leaf WHERE case_id = ? AND leaf > ? AND kind = 'entry' ORDER BY leaf"
            " LIMIT 1",
            TL_VALUES(account, (int64_t)c.entry), INT64_MAX);
    tl_guest_records_each(v, account, &(struct tl_guest_record_visitor){choose, &c});
    status = tl_casebook_status(v->book, v->why);
    for (size_t i = 0; status == TL_OK && i < c.count; i++)
        status = tl_guest_file_record(file, c.leaf[i], v->why);
    tl_mem_free(c.leaf);
    return status;
}

/* ---- changes, for a follower ---- */

/* The state names the case's other agencies, so it is only for a client, or for an agency that
 * holds a case which no other has had. */
static bool may_have_state(const struct tl_guest_view *v, const struct tl_json *account)
{
    return v->client ||
           (tl_json_get_bool(account, "held") &&
            tl_db_number(v->book->db,
                         "SELECT count(*) FROM placement WHERE case_id = ? AND agency <> ?",
                         TL_VALUES(tl_json_get_str(account, "case"), v->name.id), 1) == 0);
}

struct new_records {
    size_t count;
    int64_t pruned;
};

static enum tl_status add_new_records(const struct tl_guest_view *v, struct tl_guest_file *file,
                                      const char *account, uint64_t from, struct new_records *found)
{
    struct evidence_choice c = {.from = from, .entry = UINT64_MAX};
    enum tl_status status;

    tl_guest_records_each(v, account, &(struct tl_guest_record_visitor){choose, &c});
    status = tl_casebook_status(v->book, v->why);
    for (size_t i = 0; status == TL_OK && i < c.count; i++) {
        status = tl_guest_file_record(file, c.leaf[i], v->why);
        if (status == TL_ERR_PRUNED) {
            *v->why = (struct tl_why){0};
            status = TL_OK;
            found->pruned++;
        }
    }
    found->count = c.count;
    tl_mem_free(c.leaf);
    return status;
}

/* An open case is in every file, so that a follower misses it if not.  An agency learns nothing
 * of what comes after its placement. */
static bool is_followed(const struct tl_guest_view *v, const struct tl_guest_account *account,
                        uint64_t from)
{
    if (!v->client)
        return account->held ||
               tl_db_number(
                   v->book->db,
                   "SELECT 1 FROM placement WHERE case_id = ? AND agency = ? AND ended_leaf >= ?",
                   TL_VALUES(account->id, v->name.id, (int64_t)from), 0) != 0;
    return !tl_case_ended(&account->c) ||
           tl_db_number(v->book->db, "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? LIMIT 1",
                        TL_VALUES(account->id, (int64_t)from), 0) != 0;
}

static enum tl_status add_change(const struct tl_guest_view *v, struct tl_guest_file *file,
                                 struct tl_json *account, uint64_t from)
{
    const char *hex = tl_json_get_str(account, "case");
    struct new_records found = {0};
    struct tl_guest_account loaded;
    struct tl_json *withheld;
    enum tl_status status = tl_guest_account_load(v, account, &loaded);
    const bool followed = status == TL_OK && is_followed(v, &loaded, from);
    const struct tl_id id = loaded.c.id;

    tl_guest_account_free(&loaded);
    if (status == TL_OK)
        status = add_new_records(v, file, hex, from, &found);
    if (status != TL_OK || (!followed && found.count == 0))
        return status;
    tl_json_set_nonzero(account, "pruned", found.pruned);
    tl_guest_file_row(file, "account", account);
    if (may_have_state(v, account))
        return tl_guest_file_chain(file, &id, from, v->why);
    withheld = TL_OBJECT(TL_STR("case", hex));
    tl_guest_file_row(file, "chain", withheld);
    tl_json_free(withheld);
    return TL_OK;
}

static enum tl_status add_changes(const struct tl_guest_view *v, struct tl_guest_file *file,
                                  uint64_t from)
{
    struct tl_json *witnessed = tl_settings_copy(&v->ws->records, TL_WITNESSED_COPY);
    struct tl_json *accounts = tl_json_array();
    enum tl_status status =
        tl_guest_accounts_each(v, &(struct tl_guest_visitor){tl_guest_row_keep, accounts});

    for (size_t i = 0; status == TL_OK && i < tl_json_count(accounts); i++) {
        struct tl_json *account = tl_json_keep(tl_json_at(accounts, i));

        status = add_change(v, file, account, from);
        tl_json_free(account);
    }
    TL_EACH_MEMBER (one, witnessed)
        tl_guest_file_witnessed(file, tl_json_get_str(witnessed, one.key));
    tl_json_free(witnessed);
    tl_json_free(accounts);
    return status;
}

/* ---- months ---- */

/* The entries that settled a month, from either side.  Their bodies name the other side. */
static enum tl_status add_remittances(const struct tl_guest_view *v, struct tl_guest_file *file,
                                      const char *month)
{
    struct tl_json *rows;
    enum tl_status status;
    TL_TEXT(party, "%%\"%s\"%%", v->name.id);

    rows = tl_db_json_rows(v->book->db,
                           "SELECT leaf, body FROM leaf WHERE case_id IS NULL AND void = 0 AND type"
                           " IN ('REMITTANCE', 'REMITTANCE_RECEIVED', 'INVOICE_PAID') AND (author"
                           " = ? OR body LIKE ?) ORDER BY leaf",
                           TL_VALUES(v->name.id, party));
    status = tl_casebook_status(v->book, v->why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        char period[16];
        struct tl_json *body =
            tl_json_try(tl_bytes_str(tl_json_get_str(tl_json_at(rows, i), "body")));
        const unsigned number = (unsigned)tl_json_get_int(body, "period");

        TL_FORMAT(period, "%04u-%02u", number / 100, number % 100);
        if (strcmp(period, month) == 0)
            status = tl_guest_file_record(
                file, (uint64_t)tl_json_get_int(tl_json_at(rows, i), "leaf"), v->why);
        tl_json_free(body);
    }
    tl_json_free(rows);
    return status;
}

/* A payment out of the trust was an overpayment before, and earns only by a correction. */
static bool is_correction(const struct tl_json *line)
{
    return tl_json_has_str(line, "kind", "correction") ||
           (tl_json_has_str(line, "kind", "payment") && tl_json_get_int(line, "trust_minor") < 0);
}

/* `proves`: each line is followed by its records, which a file of all cases has anyway. */
static enum tl_status add_month(const struct tl_guest_view *v, struct tl_guest_file *file,
                                const char *month, bool proves)
{
    struct tl_json *found;
    enum tl_status status = tl_guest_month_of(v, month, &found);
    const struct tl_json *statements = tl_json_get(found, "statements");
    const struct tl_json *lines = tl_json_get(found, "payments");
    struct tl_json *proven = tl_json_object();

    if (status == TL_OK && tl_json_count(statements) == 0)
        status =
            tl_why_field(v->why, TL_ERR_NOT_FOUND, "month", "there is no statement for that month");
    for (size_t i = 0; status == TL_OK && i < tl_json_count(statements); i++)
        tl_guest_file_row(file, "statement", tl_json_at(statements, i));
    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++) {
        const struct tl_json *line = tl_json_at(lines, i);
        const int64_t entry = tl_json_get_int(line, "leaf");
        const bool corrects = is_correction(line);
        TL_TEXT(key, "%s %lld %d", tl_json_get_str(line, "case"), (long long)entry, corrects);
        TL_TEXT(other, "%s %lld %d", tl_json_get_str(line, "case"), (long long)entry, !corrects);
        const struct evidence_choice choice = {.from = (uint64_t)entry +
                                                       (tl_json_get(proven, other) != NULL),
                                               .entry = (uint64_t)entry,
                                               .corrects = corrects};

        tl_guest_file_row(file, "line", line);
        if (proves && tl_json_get(proven, key) == NULL)
            status = add_records(v, file, tl_json_get_str(line, "case"), choice);
        tl_json_set_bool(proven, key, true);
    }
    tl_json_free(proven);
    tl_json_free(found);
    return status == TL_OK ? add_remittances(v, file, month) : status;
}

static enum tl_status add_everything(const struct tl_guest_view *v, struct tl_guest_file *file)
{
    struct tl_json *months;
    struct tl_json *accounts = tl_json_array();
    enum tl_status status = tl_guest_statements_of(v, &months);

    for (size_t i = tl_json_count(months); status == TL_OK && i-- > 0;) {
        const char *month = tl_json_get_str(tl_json_at(months, i), "month");

        if (!tl_json_has_str(tl_json_at(months, i + 1u), "month", month))
            status = add_month(v, file, month, false);
    }
    if (status == TL_OK)
        status = tl_guest_accounts_each(v, &(struct tl_guest_visitor){tl_guest_row_keep, accounts});
    for (size_t i = 0; status == TL_OK && i < tl_json_count(accounts); i++) {
        const struct tl_json *account = tl_json_at(accounts, i);

        tl_guest_file_row(file, "account", account);
        status = add_records(v, file, tl_json_get_str(account, "case"),
                             (struct evidence_choice){.entry = UINT64_MAX});
    }
    tl_json_free(accounts);
    tl_json_free(months);
    return status;
}

/* A key that no list of members has is proven by the entry that granted it. */
static enum tl_status add_grant(const struct tl_guest_view *v, struct tl_guest_file *file)
{
    char key[2u * sizeof v->ws->key.pub.b + 1u];
    int64_t leaf;

    tl_hex(key, tl_bytes(v->ws->key.pub.b, sizeof v->ws->key.pub.b));
    TL_TEXT(pattern, "%%%s%%", key);
    leaf = tl_db_number(
        v->book->db, "SELECT leaf FROM leaf WHERE type = 'KEY_GRANT' AND body LIKE ? ORDER BY leaf",
        TL_VALUES(pattern), -1);
    return leaf < 0 ? tl_casebook_status(v->book, v->why)
                    : tl_guest_file_record(file, (uint64_t)leaf, v->why);
}

static enum tl_status add_checkpoint(const struct tl_guest_view *v, struct tl_guest_file *file,
                                     const struct tl_arguments *in)
{
    struct tl_records *records = &v->ws->records;
    /* A follower's daily checkpoints must not crowd out those of the statements. */
    const bool follows = tl_in(in, "from") != NULL;
    struct tl_json *earlier =
        follows ? NULL : tl_guest_checkpoint_rows(records, v->guest, CHECKPOINTS_PROVEN);
    uint64_t size = 0;
    enum tl_status status = tl_db_status(records->db, v->why);

    TL_EACH_ITEM (item, earlier)
        tl_guest_file_since(file, (uint64_t)tl_json_get_int(item, "size"));
    if (tl_in(in, "since") != NULL)
        tl_guest_file_since(file, (uint64_t)tl_in_number(in, "since"));
    tl_json_free(earlier);
    if (status == TL_OK)
        status = tl_guest_file_end(file, &size, v->why);
    return status == TL_OK && !follows ? tl_guest_checkpoint_keep(records, v->guest, size, v->why)
                                       : status;
}

static enum tl_status write_file(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                                 struct tl_why *why)
{
    const char *month = tl_in_text(in, "month");
    struct tl_guest_file *file;
    struct tl_json *scope;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status != TL_OK)
        return status;
    scope = TL_OBJECT(TL_STR("guest", v.name.id), TL_FILLED("month", month));
    if (tl_in(in, "from") != NULL)
        TL_SET(scope, TL_INT("from", tl_in_number(in, "from")),
               TL_INT("until", (int64_t)v.book->next));
    file = tl_guest_file_begin(ws, scope, to);
    if (tl_in(in, "from") != NULL)
        status = add_changes(&v, file, (uint64_t)tl_in_number(in, "from"));
    else
        status = month != NULL ? add_month(&v, file, month, true) : add_everything(&v, file);
    if (status == TL_OK)
        status = add_grant(&v, file);
    if (status == TL_OK)
        status = add_checkpoint(&v, file, in);
    tl_guest_file_free(file);
    return status;
}

#define SINCE_PARAM                                                                                \
    TL_PARAM("since", "the size of one more earlier checkpoint that it must extend", NUMBER,       \
             .min = 1, .max = TL_AMOUNT_MINOR_MAX)
static const struct tl_param month_params[] = {TL_GUEST_MONTH_PARAM, SINCE_PARAM, TL_PARAM_END};
static const struct tl_param archive_params[] = {
    SINCE_PARAM,
    TL_PARAM("from", "only the changes from this record on, with each case's chain", NUMBER,
             .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM_END};

#define MEDIA "application/octet-stream"
#define ABOUT "Keep each file. It can be verified offline, also against an earlier one."

const struct tl_operation tl_op_guest_statement_evidence = {
    TL_GUEST_FILE("guest_get_statement_evidence", write_file, month_params, MEDIA, 0),
    .summary = "Get a statement's receipts and a signed checkpoint", .about = ABOUT};
const struct tl_operation tl_op_guest_archive = {
    TL_GUEST_FILE("guest_get_archive", write_file, archive_params, MEDIA, 0),
    .summary = "Get one file with all your cases and statements", .about = ABOUT};
