/* Lists the policies on the ledger, and shows one in words with its versions. */
#include "private.h"

#include "base/mem.h"
#include "client/catalog.h"
#include "client/names.h"
#include "client/requests.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "show/policy_rows.h"

static const struct tl_column list_columns[] = {
    TL_COLUMN("name", "policy", TEXT, .rank = 1),
    TL_COLUMN("version", "version", NUMBER, .rank = 1),
    TL_COLUMN("title", "title", TEXT),
    TL_COLUMN("rules", "rules", NUMBER),
    TL_COLUMN("law_rows", "compliance rules", NUMBER),
    TL_COLUMN("unreviewed", "unreviewed", NUMBER),
    TL_COLUMN("hash", "hash", TEXT),
    TL_COLUMN("rule_list", "rules", TREE),
    TL_COLUMN("publisher", "publisher", TEXT, .rank = 1, .sparse = true),
    TL_COLUMN("new_debts", "your new debts", TEXT, .rank = 1),
    TL_COLUMN_END};
static const struct tl_shape list_shape = {
    "policy.list", "Policies", {{.list = true, .columns = list_columns}}};

/* Empty for a version from before rules 16, whose publisher the state does not have. */
static struct tl_json *publishers(const struct tl_catalog_version *v,
                                  const struct tl_genesis *names)
{
    char memory[(TL_MEMBERS_MAX + 1u) * (TL_MEMBER_ID_MAX + 2u)];
    struct tl_buf text = tl_buf(memory, sizeof memory);
    struct tl_member member;

    if (v->adopted)
        tl_buf_put(&text, "(adopted)", 9);
    for (uint32_t i = 0; tl_genesis_member(names, i, &member); i++) {
        if ((v->publishers >> i & 1u) == 0)
            continue;
        if (text.len > 0)
            tl_buf_put(&text, ", ", 2);
        tl_buf_put(&text, member.id.ptr, member.id.len);
    }
    return tl_json_text(tl_buf_bytes(&text));
}

/* Free the catalog also after a failure. */
static enum tl_status catalog_read(struct tl_catalog *catalog, struct tl_workspace *ws,
                                   struct tl_why *why)
{
    const enum tl_status status = tl_workspace_connect(ws, why);

    *catalog = (struct tl_catalog){.at = NULL};
    if (status != TL_OK)
        return status;
    return tl_why_wrap(why, tl_catalog_read(catalog, ws->client, ws->key.member, why),
                       "cannot get the policies");
}

static enum tl_status list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    static const char *const sources[] = {[TL_POLICY_MISSING] = "",
                                          [TL_POLICY_SHARED] = "shared",
                                          [TL_POLICY_OWN] = "own",
                                          [TL_POLICY_COPIED] = "copied",
                                          [TL_POLICY_TO_COPY] = "would copy"};
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *rows = tl_json_array();
    struct tl_catalog catalog;
    const enum tl_status status = catalog_read(&catalog, ws, why);

    for (size_t i = 0; status == TL_OK && i < catalog.count; i++) {
        const struct tl_catalog_version *v = &catalog.at[i];
        struct tl_json *row;

        tl_catalog_decode(v, policy);
        row = tl_policy_row(policy, &v->hash);
        TL_SET(row, TL_TREE("publisher", publishers(v, tl_names(ws->client))),
               TL_STR("new_debts", ws->config.ledger == NULL ? sources[v->source] : ""));
        tl_json_add(rows, row);
    }
    tl_catalog_free(&catalog);
    tl_mem_free(policy);
    return tl_emit_if_ok(status, sink, &list_shape, &rows, why);
}

const struct tl_operation tl_op_policies = {
    TL_LOOKUP("list_policies", list, tl_no_params, &list_shape),
    .summary = "List every version of the policies on the ledger"};

/* ---- one policy ---- */

static const struct tl_column head_columns[] = {
    TL_COLUMN("name", "policy", TEXT), TL_COLUMN("version", "version", NUMBER),
    TL_COLUMN("title", "title", TEXT), TL_COLUMN("publisher", "publisher", TEXT),
    TL_COLUMN("hash", "hash", TEXT),   TL_COLUMN_END};
static const struct tl_column term_columns[] = {TL_COLUMN("says", "terms", PROSE), TL_COLUMN_END};
static const struct tl_column rule_columns[] = {
    TL_COLUMN("id", "rule", TEXT, .rank = 1), TL_COLUMN("says", "what it does", TEXT, .rank = 1),
    TL_COLUMN("citation", "source", TEXT), TL_COLUMN_END};
static const struct tl_column law_columns[] = {
    TL_COLUMN("rule", "rule", TEXT, .rank = 1),
    TL_COLUMN("area", "area", TEXT, .rank = 1),
    TL_COLUMN("from_on", "from", DATE, .rank = 3),
    TL_COLUMN("until_on", "until", DATE, .rank = 3, .sparse = true),
    TL_COLUMN("says", "what it asks", TEXT, .rank = 1),
    TL_COLUMN("figures", "figures", TEXT, .rank = 2),
    TL_COLUMN("citation", "source", TEXT),
    TL_COLUMN("reviewed", "reviewed", TEXT),
    TL_COLUMN_END};
static const struct tl_column version_columns[] = {
    TL_COLUMN("version", "version", NUMBER, .rank = 1),
    TL_COLUMN("publisher", "publisher", TEXT, .rank = 2),
    TL_COLUMN("date", "since", DATE, .rank = 3),
    TL_COLUMN("leaf", "record", LEAF, .rank = 4),
    TL_COLUMN("hash", "hash", TEXT),
    TL_COLUMN_END};
static const struct tl_shape show_shape = {
    "policy.show",
    "Policy",
    {{.in = TL_IN_TABLE | TL_IN_JSON, .columns = head_columns},
     {.key = "terms", .list = true, .in = TL_IN_TABLE | TL_IN_JSON, .columns = term_columns},
     {.key = "rule_list", .title = "Rules", .list = true, .columns = rule_columns},
     {.key = "law", .title = "Compliance rules", .list = true, .columns = law_columns},
     {.key = "versions", .title = "Versions", .list = true, .columns = version_columns}}};

/* A name alone means the version that the member's new debts get, or else the highest. */
static const struct tl_catalog_version *version_named(const struct tl_catalog *catalog,
                                                      const char *text)
{
    const struct tl_catalog_version *current = tl_catalog_current(catalog, text);
    const char *mark = strrchr(text, '@');
    char name[TL_POLICY_NAME_MAX + 1];
    struct tl_hash hash;
    const bool is_hash = tl_unhex(hash.b, sizeof hash.b, text);
    int64_t number;

    for (size_t i = catalog->count; current == NULL && i-- > 0;)
        if (strcmp(catalog->at[i].name, text) == 0 ||
            (is_hash && tl_hash_eq(&catalog->at[i].hash, &hash)))
            return &catalog->at[i];
    if (current != NULL || mark == NULL || !tl_ledger_number(mark + 1, &number) ||
        number > UINT32_MAX || (size_t)(mark - text) >= sizeof name)
        return current;
    TL_FORMAT(name, "%.*s", (int)(mark - text), text);
    return tl_catalog_numbered(catalog, name, (uint32_t)number);
}

static enum tl_status no_policy(const char *name, struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_NOT_FOUND, "policy", "the ledger has no policy '%s'",
                        TL_BRIEF(80, name));
}

static enum tl_status proposed(struct tl_workspace *ws, const char *name, struct tl_policy *policy,
                               struct tl_why *why)
{
    struct tl_body_policy_propose body;
    struct tl_pair_list list;
    struct tl_motion motion;
    struct tl_pair pair;
    struct tl_hash hash;
    enum tl_status status;

    if (!tl_unhex(hash.b, sizeof hash.b, name))
        return no_policy(name, why);
    status = tl_ask_motions(ws->client, &list, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the proposed changes");
    while (tl_list_next(&list.pairs, &tl_pair_record, &pair))
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) == TL_OK &&
            tl_hash_eq(&motion.hash, &hash) &&
            tl_record_decode(&tl_body_policy_propose_record, &body, motion.plan) == TL_OK &&
            tl_policy_decode(policy, body.policy) == TL_OK)
            return TL_OK;
    return no_policy(name, why);
}

enum tl_status tl_ledger_policy_named(struct tl_workspace *ws, const char *name,
                                      struct tl_policy *policy, struct tl_why *why)
{
    struct tl_catalog catalog;
    enum tl_status status = catalog_read(&catalog, ws, why);
    const struct tl_catalog_version *v = status == TL_OK ? version_named(&catalog, name) : NULL;

    if (v != NULL)
        tl_catalog_decode(v, policy);
    else if (status == TL_OK)
        status = proposed(ws, name, policy, why);
    tl_catalog_free(&catalog);
    return status;
}

/* By each policy's hash: the number and date of the first record that published or adopted it. */
static struct tl_json *publications(struct tl_casebook *book)
{
    struct tl_json *found = tl_json_object();
    uint8_t *bytes = tl_mem_new(TL_POLICY_BYTES_MAX, 1);

    TL_EACH_ROW (row, book->db,
                 "SELECT leaf, date, type, body FROM leaf WHERE case_id IS NULL AND void = 0 AND"
                 " type IN ('POLICY_PUBLISH', 'POLICY_ADOPTED') ORDER BY leaf DESC",
                 NULL, 0) {
        const int64_t leaf = tl_row_int(row, "leaf");
        struct tl_json *body = tl_book_body(book, tl_row_cell(row, "body"), leaf);
        const char *policy = tl_json_get_str(body, "policy"); /* an adoption has only its hash */
        const size_t len = strlen(policy) / 2u;
        char hex[2u * TL_HASH_BYTES + 1u];
        struct tl_hash hash;

        if (tl_cell_is(tl_row_cell(row, "type"), "POLICY_PUBLISH") && len <= TL_POLICY_BYTES_MAX &&
            tl_unhex(bytes, len, policy)) {
            tl_policy_hash(&hash, tl_bytes(bytes, len));
            tl_hex(hex, tl_bytes(hash.b, sizeof hash.b));
            policy = hex;
        }
        tl_json_set(found, policy,
                    TL_OBJECT(TL_INT("leaf", leaf),
                              TL_FILLED("date", tl_cell_chars(tl_row_cell(row, "date")))));
        tl_json_free(body);
    }
    tl_mem_free(bytes);
    return found;
}

static struct tl_json *version_row(struct tl_workspace *ws, const struct tl_catalog_version *v)
{
    return TL_OBJECT(TL_INT("version", v->version),
                     TL_TREE("publisher", publishers(v, tl_names(ws->client))),
                     TL_TREE("hash", tl_json_hex(tl_bytes(v->hash.b, sizeof v->hash.b))));
}

static struct tl_json *versions_of(struct tl_workspace *ws, const struct tl_catalog *catalog,
                                   const char *name)
{
    struct tl_json *published = publications(&ws->book);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < catalog->count; i++) {
        struct tl_json *row;

        if (strcmp(catalog->at[i].name, name) != 0)
            continue;
        row = version_row(ws, &catalog->at[i]);
        tl_json_share(row, tl_json_get(published, tl_json_get_str(row, "hash")), "leaf date");
        tl_json_add(rows, row);
    }
    tl_json_free(published);
    return rows;
}

static enum tl_status show(struct tl_workspace *ws, const char *name, struct tl_sink *sink,
                           struct tl_why *why)
{
    const struct tl_catalog_version *v = NULL;
    struct tl_json *part[5] = {NULL};
    struct tl_casebook *book;
    struct tl_catalog catalog;
    enum tl_status status = catalog_read(&catalog, ws, why);

    if (status == TL_OK && (v = version_named(&catalog, name)) == NULL)
        status = no_policy(name, why);
    if (v != NULL && (status = tl_workspace_book(ws, &book, why)) == TL_OK) {
        struct tl_policy *policy = tl_mem_new(1, sizeof *policy);

        tl_catalog_decode(v, policy);
        part[0] = version_row(ws, v);
        TL_SET(part[0], TL_STR("name", policy->name), TL_STR("title", policy->title));
        part[1] = tl_policy_terms_words(policy);
        part[2] = tl_policy_rules_words(policy);
        part[3] = tl_policy_law_words(policy);
        part[4] = versions_of(ws, &catalog, v->name);
        status = tl_casebook_status(book, why);
        tl_mem_free(policy);
    }
    tl_catalog_free(&catalog);
    return tl_emit_if_ok(status, sink, &show_shape, part, why);
}

const struct tl_operation tl_op_policy = {
    TL_LOOKUP("get_policy", show,
              TL_PARAMS(TL_PARAM("policy", "its name, NAME@VERSION, or a version's hash", TEXT,
                                 .max = TL_POLICY_NAME_MAX + 11, .required = true)),
              &show_shape),
    .summary = "Get a policy in words, with its versions",
    .about = "A name alone means the version that your new debts get, or else the highest."};
