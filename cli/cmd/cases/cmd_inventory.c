/* What is placed between two members: shown as the ledger has it, stated as one of them has. */
#include "base/mem.h"
#include "call/connect.h"
#include "cases/dossier.h"
#include "cases/inventory_list.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/outcome.h"
#include "client/submit_today.h"
#include "commands.h"
#include "import/scan.h"

#include <stdio.h>

/* The key's own member and others, or one of them: cases of the one in custody of the
 * other, whichever way. */
struct between {
    struct tl_member self;
    struct tl_member other; /* its id empty: anybody */
    int64_t currency;       /* ISO 4217; 0: any */
    struct tl_json *rows;
};

/* ---- what the ledger says ---------------------------------------------- */

static bool is_member(const struct tl_json *value, const struct tl_member *member)
{
    const char *id = tl_json_chars(value);

    return id != NULL && tl_bytes_eq(tl_bytes_str(id), member->id);
}

static void keep_placed(void *context, struct tl_json *take)
{
    struct between *between = context;
    const struct tl_json *owner = tl_json_get(take, "owner");
    const struct tl_json *holder = tl_json_get(take, "holder");
    bool owned = is_member(owner, &between->self);
    bool held = is_member(holder, &between->self);
    bool theirs = between->other.id.len == 0 || is_member(owned ? holder : owner, &between->other);
    int64_t currency = 0;

    (void)tl_json_number(tl_json_get(take, "currency"), &currency);
    if (owned != held && theirs && (between->currency == 0 || between->currency == currency))
        tl_json_add(between->rows, take);
    else
        tl_json_free(take);
}

static enum tl_status members_find(struct between *between, struct tl_connection *connection,
                                   const char *with)
{
    const struct tl_genesis *names = tl_names(connection->client);
    struct tl_why why = {0};
    uint32_t place = 0;
    enum tl_status status = tl_client_place(connection->client, &place, &why);

    if (status == TL_OK && !tl_genesis_member(names, place, &between->self))
        status = tl_why_set(&why, TL_ERR_NOT_FOUND, "no member has that key");
    if (status == TL_OK && with != NULL &&
        tl_genesis_find(names, tl_bytes_str(with), &between->other) < 0)
        status = tl_why_set(&why, TL_ERR_USAGE, "there is no member '%s'", with);
    if (status != TL_OK)
        (void)tl_fail(status, "see: tally members", "cannot tell between whom: %s", why.text);
    return status;
}

static enum tl_status placed_read(struct between *between, struct tl_connection *connection,
                                  const struct tl_args *args)
{
    struct tl_scan_query any;
    enum tl_status status = members_find(between, connection, tl_opt_value(args, "with"));

    if (status == TL_OK && tl_opt_value(args, "currency") != NULL)
        status =
            tl_opt_between(args, "currency", (struct tl_bounds){1, 999}, 1, &between->currency);
    tl_scan_any(&any);
    return status == TL_OK ? tl_said(tl_scan_cases(connection->client, &any, keep_placed, between,
                                                   &connection->why),
                                     &connection->why)
                           : status;
}

/* ---- show -------------------------------------------------------------- */

static int run_show(struct tl_call *call)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("case", "case", TEXT),          TL_COLUMN("owner", "owner", TEXT),
        TL_COLUMN("holder", "placed with", TEXT), TL_COLUMN("placed_on", "since", TEXT),
        TL_COLUMN("stage", "stage", TEXT),        TL_COLUMN("currency", "currency", CURRENCY),
        TL_COLUMN("owed_minor", "owed", MONEY),   TL_COLUMN_END};
    struct tl_connection connection;
    struct between between = {.rows = tl_json_array()};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status == TL_OK) {
        status = placed_read(&between, &connection, &call->args);
        if (status == TL_OK)
            tl_out_rows(&call->out, columns, between.rows);
        tl_disconnect(&connection);
    }
    tl_json_free(between.rows);
    return tl_status_exit(status);
}

/* ---- two lists --------------------------------------------------------- */

/* The ledger's, out of the rows it is shown in. */
static enum tl_status ledger_list(struct tl_inventory_list *list, const struct tl_json *rows)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        const char *id = tl_json_chars(tl_json_get(row, "case"));
        struct tl_inventory_item item = {0};

        status = id != NULL && tl_unhex(item.row.case_id.b, TL_ID_BYTES, id) &&
                         tl_json_number(tl_json_get(row, "owed_minor"), &item.row.balance_minor)
                     ? tl_inventory_list_add(list, &item)
                     : TL_ERR_ENCODING;
    }
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "the node's answer makes no sense");
    return status;
}

/* Without --currency it is that of the cases, if all are of one. */
static enum tl_status currency_find(struct between *between)
{
    int64_t first = between->currency;
    bool one = true;

    for (size_t i = 0; i < tl_json_count(between->rows); i++) {
        (void)tl_json_number(tl_json_get(tl_json_at(between->rows, i), "currency"),
                             &between->currency);
        first = first == 0 ? between->currency : first;
        one = one && first == between->currency;
    }
    if (one && first != 0)
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE, "a list is of one currency, 978 for euros", "missing: --currency");
    return TL_ERR_USAGE;
}

static struct tl_json *differences(const struct tl_inventory_list *own,
                                   const struct tl_inventory_list *ledger)
{
    struct tl_inventory_pair pair = {.a = own, .b = ledger};
    struct tl_json *rows = tl_json_array();

    while (tl_inventory_pair_next(&pair)) {
        const struct tl_inventory_item *any = pair.in_a != NULL ? pair.in_a : pair.in_b;
        struct tl_json *row;

        if (pair.in_a != NULL && pair.in_b != NULL &&
            pair.in_a->row.balance_minor == pair.in_b->row.balance_minor)
            continue;
        row = tl_json_object();
        tl_json_set(row, "case", tl_json_hex(tl_bytes(any->row.case_id.b, TL_ID_BYTES)));
        tl_json_set_str(row, "what",
                        pair.in_b == NULL   ? "not placed between you"
                        : pair.in_a == NULL ? "not in the file"
                                            : "another balance");
        if (pair.in_a != NULL) {
            tl_json_set_int(row, "line", (int64_t)pair.in_a->line);
            tl_json_set_int(row, "stated_minor", pair.in_a->row.balance_minor);
        }
        if (pair.in_b != NULL)
            tl_json_set_int(row, "ledger_minor", pair.in_b->row.balance_minor);
        tl_json_add(rows, row);
    }
    return rows;
}

/* ---- state ------------------------------------------------------------- */

/* What the contract answers is the last that an entry causes. */
static enum tl_status state_rows(struct tl_client *client, const struct tl_entry *entry,
                                 const struct tl_body_inventory *body, struct tl_body_compared *sum,
                                 struct tl_why *why)
{
    struct tl_submitted_counts done;
    union tl_body answer;
    uint16_t type = 0;
    enum tl_status status = tl_submit_entry(client, entry, body, &done, why);

    if (status == TL_OK)
        status = tl_outcome_at(client, done.first_leaf + done.leaves - 1u, &type, &answer, why);
    if (status != TL_OK)
        return status;
    if (type != TL_DECISION_INVENTORY_COMPARED)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the node does not show what came of it");
    sum->compared += answer.compared.compared;
    sum->different += answer.compared.different;
    sum->peer = answer.compared.peer;
    return TL_OK;
}

/* All entries of a statement are of one day: the other party's of that day is held to it. */
static enum tl_status state_list(struct tl_client *client, const struct tl_inventory_list *list,
                                 struct tl_body_inventory *body, struct tl_body_compared *sum,
                                 struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_INVENTORY_ROWS_BYTES, 1);
    struct tl_buf rows = tl_buf(memory, TL_INVENTORY_ROWS_BYTES);
    struct tl_entry entry = {.type = TL_ENTRY_INVENTORY_RECON};
    size_t stated = 0;
    enum tl_status status = tl_business_date(client, &entry.value_date, why);

    entry.value_date++;
    tl_inventory_list_sum(list, body);
    do {
        stated += tl_inventory_list_rows(list, stated, body, &rows);
        if (status == TL_OK)
            status = state_rows(client, &entry, body, sum, why);
    } while (status == TL_OK && stated < list->count);
    tl_mem_free(memory);
    return status;
}

static enum tl_status state(const struct tl_call *call, struct tl_client *client,
                            const struct between *between, const struct tl_inventory_list *own,
                            struct tl_json *answer)
{
    struct tl_body_inventory body = {.counterpart = between->other.id,
                                     .currency = (uint16_t)between->currency};
    struct tl_body_compared sum = {0};
    struct tl_why why = {0};
    enum tl_status status = state_list(client, own, &body, &sum, &why);

    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot state '%s': %s", call->args.word[0], why.text);
        return status;
    }
    tl_json_set(answer, "root", tl_json_hex(tl_bytes(body.root.b, TL_HASH_BYTES)));
    tl_json_set_int(answer, "different", sum.different);
    tl_json_set_str(answer, "peer", tl_name_of(&tl_inventory_peer_names, sum.peer));
    return sum.peer == TL_PEER_DIFFERS ? TL_ERR_PARTIAL : TL_OK;
}

static void print(const struct tl_call *call, const struct tl_json *answer)
{
    static const struct tl_column whole[] = {
        TL_COLUMN("with", "with", TEXT),
        TL_COLUMN("currency", "currency", CURRENCY),
        TL_COLUMN("cases", "cases in the file", NUMBER),
        TL_COLUMN("total_minor", "owed on them", MONEY),
        TL_COLUMN("root", "root", TEXT),
        TL_COLUMN("different", "not as the ledger has them", NUMBER),
        TL_COLUMN("peer", "stated by the other today", TEXT),
        TL_COLUMN_END};
    static const struct tl_column each[] = {TL_COLUMN("case", "case", TEXT),
                                            TL_COLUMN("line", "line", NUMBER),
                                            TL_COLUMN("stated_minor", "stated", MONEY),
                                            TL_COLUMN("ledger_minor", "ledger", MONEY),
                                            TL_COLUMN("what", "difference", TEXT),
                                            TL_COLUMN_END};
    const struct tl_json *rows = tl_json_get(answer, "differences");

    if (call->out.format != TL_OUT_CSV)
        tl_out_one(&call->out, whole, answer);
    if (call->out.format == TL_OUT_TABLE && tl_json_count(rows) > 0)
        (void)putchar('\n');
    if (call->out.format == TL_OUT_CSV ||
        (call->out.format == TL_OUT_TABLE && tl_json_count(rows) > 0))
        tl_out_rows(&call->out, each, rows);
}

/* TL_ERR_PARTIAL: there is a difference, and it was said. */
static enum tl_status compare(struct tl_call *call, struct tl_client *client,
                              const struct between *between, const struct tl_inventory_list *own)
{
    struct tl_inventory_list ledger = {0};
    struct tl_json *answer = tl_json_object();
    struct tl_json *rows;
    enum tl_status status = ledger_list(&ledger, between->rows);

    tl_json_set_str(answer, "with", tl_opt_value(&call->args, "with"));
    tl_json_set_int(answer, "currency", between->currency);
    tl_json_set_int(answer, "cases", (int64_t)own->count);
    tl_json_set_int(answer, "total_minor", own->total_minor);
    if (status == TL_OK && !tl_opt_given(&call->args, "dry-run"))
        status = state(call, client, between, own, answer);
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        rows = differences(own, &ledger);
        status = tl_json_count(rows) > 0 ? TL_ERR_PARTIAL : status;
        tl_json_set(answer, "differences", rows);
        print(call, answer);
    }
    tl_json_free(answer);
    tl_inventory_list_free(&ledger);
    return status;
}

static enum tl_status own_list(struct tl_call *call, const struct between *between,
                               struct tl_inventory_list *list)
{
    struct tl_inventory_file file = {.path = call->args.word[0],
                                     .sheet = tl_opt_value(&call->args, "sheet"),
                                     .map = tl_opt_value(&call->args, "map")};
    struct tl_why why = {0};
    enum tl_status status;

    (void)tl_dossier_currency(between->currency, &file.decimals);
    status = tl_inventory_list_read(list, &file, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read '%s': %s", file.path, why.text);
    return status;
}

static int run_state(struct tl_call *call)
{
    struct tl_connection connection;
    struct between between = {0};
    struct tl_inventory_list own = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the file with your list");

    if (status == TL_OK && tl_opt_value(&call->args, "with") == NULL)
        return tl_fail(TL_ERR_USAGE, "see: tally members", "missing: --with");
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    between.rows = tl_json_array();
    status = placed_read(&between, &connection, &call->args);
    if (status == TL_OK)
        status = currency_find(&between);
    if (status == TL_OK)
        status = own_list(call, &between, &own);
    if (status == TL_OK)
        status = compare(call, connection.client, &between, &own);
    tl_disconnect(&connection);
    tl_inventory_list_free(&own);
    tl_json_free(between.rows);
    return tl_status_exit(status);
}

static const struct tl_opt show_options[] = {
    {"with", "MEMBER", "only what is placed with this member, or by it"},
    {"currency", "NUMBER", "only cases in this currency: its number in ISO 4217, as 978"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt state_options[] = {
    {"with", "MEMBER", "whose cases you hold, or who holds yours"},
    {"map", "FILE", "the file names cases by the source's own numbers, as this mapping does"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"currency", "NUMBER", "of the list, its number in ISO 4217 (default: that of the cases)"},
    {"dry-run", NULL, "compare, but state nothing"},
    TL_OPT_TO,
    TL_OPT_END};

const struct tl_cmd tl_cmd_inventory_show = {
    .name = "inventory show",
    .usage = "[--with MEMBER]",
    .summary = "list what is placed between your member and others",
    .more = "As the ledger has it now.  --csv writes a file that `tally inventory state` reads;\n"
            "--json has every field of a case.",
    .options = show_options,
    .run = run_show};

const struct tl_cmd tl_cmd_inventory_state = {
    .name = "inventory state",
    .usage = "FILE.csv --with MEMBER [--map MAP]",
    .summary = "put your own list of what is placed on record; compare it",
    .more = "FILE is out of your own system: a first row with the columns `case` and `balance`,\n"
            "others are left alone.  The ledger compares each case with its own, and the list\n"
            "with what the other member stated on the same day.  A line for each case that\n"
            "differs says what you have and what the ledger has, also for cases that your list\n"
            "lacks.  If any does, or the other member's list is another, the exit code is 8.",
    .example = "tally inventory state placed.csv --with agency --map portfolio.yaml",
    .options = state_options,
    .run = run_state};
