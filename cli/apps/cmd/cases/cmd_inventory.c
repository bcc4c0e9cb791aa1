/* What is placed between two members: shown as the ledger has it, stated as one of them has. */
#include "base/currency.h"
#include "base/mem.h"
#include "cases/inventory_list.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/outcome.h"
#include "client/submit_today.h"
#include "commands.h"
#include "import/scan.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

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

static enum tl_status members_find(struct between *between, struct tl_client *client,
                                   const char *with, struct tl_why *why)
{
    const struct tl_genesis *names = tl_names(client);
    uint32_t place = 0;
    enum tl_status status = tl_client_place(client, &place, why);

    if (status == TL_OK && !tl_genesis_member(names, place, &between->self))
        return tl_why_field(why, TL_ERR_NOT_FOUND, "with", "no member has this key");
    if (status == TL_OK && with != NULL &&
        tl_genesis_find(names, tl_bytes_str(with), &between->other) < 0)
        return tl_why_field(why, TL_ERR_USAGE, "with", "unknown member '%s'", with);
    return status;
}

/* A code, or any number that the ledger can hold. */
static enum tl_status currency_read(const struct tl_args *args, int64_t *number)
{
    const char *text = tl_opt_value(args, "currency");
    const struct tl_currency *known = text != NULL ? tl_currency_find(tl_bytes_str(text)) : NULL;

    if (known != NULL)
        *number = known->number;
    if (text == NULL || known != NULL)
        return TL_OK;
    return tl_opt_between(args, "currency", (struct tl_bounds){1, 999}, 1, number);
}

static enum tl_status placed_read(struct between *between, struct tl_call *call, struct tl_why *why)
{
    struct tl_client *client;
    struct tl_scan_query any;
    enum tl_status status = currency_read(&call->args, &between->currency);

    if (status == TL_OK)
        status = tl_workspace_client(call->ws, &client, why);
    if (status == TL_OK)
        status = members_find(between, client, tl_opt_value(&call->args, "with"), why);
    tl_scan_any(&any);
    return status == TL_OK ? tl_scan_cases(client, &any, keep_placed, between, why) : status;
}

/* ---- show -------------------------------------------------------------- */

static struct tl_json *numbered(struct tl_workspace *ws, struct tl_json *rows)
{
    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);
        const char *hex = tl_json_get_chars(row, "case");
        struct tl_id id;

        if (hex != NULL && tl_unhex(id.b, TL_ID_BYTES, hex))
            tl_workspace_add_numbers(ws, &id, row);
        tl_json_free(row);
    }
    return rows;
}

#define NUMBER_COLUMNS                                                                             \
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_JSON, .personal = true),        \
        TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON, .personal = true)

static enum tl_status act_show(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("case", "case", CASE),
                                               TL_COLUMN("owner", "owner", MEMBER),
                                               TL_COLUMN("holder", "placed with", MEMBER),
                                               TL_COLUMN("placed_on", "since", DATE),
                                               TL_COLUMN("stage", "stage", WORD),
                                               TL_COLUMN("currency", "currency", CURRENCY),
                                               TL_COLUMN("owed_minor", "owed", MONEY),
                                               NUMBER_COLUMNS,
                                               TL_COLUMN_END};
    struct between between = {.rows = tl_json_array()};
    const enum tl_status status = placed_read(&between, call, why);

    if (status == TL_OK)
        tl_out_rows(&call->out, columns, tl_json_keep(numbered(call->ws, between.rows)));
    tl_json_free(between.rows);
    return status;
}

/* ---- two lists --------------------------------------------------------- */

/* The ledger's, out of the rows it is shown in. */
static enum tl_status ledger_list(struct tl_inventory_list *list, const struct tl_json *rows,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        const char *id = tl_json_get_chars(row, "case");
        struct tl_inventory_item item = {0};

        status = id != NULL && tl_unhex(item.row.case_id.b, TL_ID_BYTES, id) &&
                         tl_json_number(tl_json_get(row, "owed_minor"), &item.row.balance_minor)
                     ? tl_inventory_list_add(list, &item)
                     : TL_ERR_ENCODING;
    }
    return tl_why_wrap(why, status, "cannot add up the placed cases that the node listed");
}

/* Without --currency it is that of the cases, if all are of one. */
static enum tl_status currency_find(struct between *between)
{
    int64_t first = between->currency;
    bool one = true;

    TL_EACH_ITEM (row, between->rows) {
        (void)tl_json_number(tl_json_get(row, "currency"), &between->currency);
        first = first == 0 ? between->currency : first;
        one = one && first == between->currency;
    }
    if (one && first != 0)
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE, "a list has one currency, such as USD", "missing: --currency");
    return TL_ERR_USAGE;
}

static struct tl_json *differences(const struct tl_inventory_list *own,
                                   const struct tl_inventory_list *ledger, int64_t currency)
{
    struct tl_inventory_pair pair = {.a = own, .b = ledger};
    struct tl_json *rows = tl_json_array();

    while (tl_inventory_pair_next(&pair)) {
        const struct tl_inventory_item *any = pair.in_a != NULL ? pair.in_a : pair.in_b;
        struct tl_json *row;

        if (pair.in_a != NULL && pair.in_b != NULL &&
            pair.in_a->row.balance_minor == pair.in_b->row.balance_minor)
            continue;
        row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(any->row.case_id.b, TL_ID_BYTES))),
                        TL_INT("currency", currency));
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
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "the node does not show the result of the comparison");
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

static enum tl_status state(struct tl_client *client, const struct between *between,
                            const struct tl_inventory_list *own, struct tl_json *answer,
                            struct tl_why *why)
{
    struct tl_body_inventory body = {.counterpart = between->other.id,
                                     .currency = (uint16_t)between->currency};
    struct tl_body_compared sum = {0};
    enum tl_status status = state_list(client, own, &body, &sum, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot record the inventory");
    TL_SET(answer, TL_TREE("root", tl_json_hex(tl_bytes(body.root.b, TL_HASH_BYTES))),
           TL_INT("different", sum.different),
           TL_STR("peer", tl_name_of(&tl_inventory_peer_names, sum.peer)));
    return sum.peer == TL_PEER_DIFFERS ? TL_ERR_PARTIAL : TL_OK;
}

static const struct tl_column whole_columns[] = {
    TL_COLUMN("with", "with", MEMBER),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("cases", "cases in the file", NUMBER),
    TL_COLUMN("total_minor", "owed on them", MONEY),
    TL_COLUMN("root", "root", TEXT),
    TL_COLUMN("different", "differ from the ledger", NUMBER),
    TL_COLUMN("peer", "their inventory today", WORD),
    TL_COLUMN_END};
static const struct tl_column difference_columns[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("line", "line", NUMBER),
    TL_COLUMN("stated_minor", "file", MONEY),
    TL_COLUMN("ledger_minor", "ledger", MONEY),
    TL_COLUMN("what", "difference", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_TABLE),
    NUMBER_COLUMNS,
    TL_COLUMN_END};
static const struct tl_shape state_shape = {
    "inventory.state",
    "An inventory, compared with the ledger",
    {{.in = TL_IN_TABLE | TL_IN_JSON, .columns = whole_columns},
     {.key = "differences", .list = true, .columns = difference_columns}}};

/* TL_ERR_PARTIAL: the result shows a difference. */
static enum tl_status compare(struct tl_call *call, const struct between *between,
                              const struct tl_inventory_list *own, struct tl_why *why)
{
    struct tl_inventory_list ledger = {0};
    enum tl_status status = ledger_list(&ledger, between->rows, why);
    struct tl_json *answer = TL_OBJECT(
        TL_STR("with", tl_opt_value(&call->args, "with")), TL_INT("currency", between->currency),
        TL_INT("cases", (int64_t)own->count), TL_INT("total_minor", own->total_minor));

    if (status == TL_OK && !tl_opt_given(&call->args, "dry-run"))
        status = state(call->ws->client, between, own, answer, why);
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        struct tl_json *const sections[] = {
            tl_json_keep(answer), numbered(call->ws, differences(own, &ledger, between->currency))};
        enum tl_status verdict = tl_json_count(sections[1]) > 0 ? TL_ERR_PARTIAL : status;

        status = tl_emit(call->sink, &state_shape, sections, why);
        status = status == TL_OK ? verdict : status;
    }
    tl_json_free(answer);
    tl_inventory_list_free(&ledger);
    return status;
}

static enum tl_status own_list(struct tl_call *call, const struct between *between,
                               struct tl_inventory_list *list, struct tl_why *why)
{
    const struct tl_currency *currency = tl_currency_numbered(between->currency);
    const struct tl_inventory_file file = {.path = call->args.word[0],
                                           .ws = call->ws,
                                           .sheet = tl_opt_value(&call->args, "sheet"),
                                           .map = tl_opt_value(&call->args, "map"),
                                           .decimals = currency != NULL ? currency->decimals : 0,
                                           .temp_dir = tl_temp_dir(),
                                           .listener = &tl_say_listener};

    return tl_why_wrap(why, tl_inventory_list_read(list, &file, why), "cannot read '%s'",
                       file.path);
}

static enum tl_status act_state(struct tl_call *call, struct tl_why *why)
{
    struct between between = {.rows = tl_json_array()};
    struct tl_inventory_list own = {0};
    enum tl_status status = TL_OK;

    if (tl_opt_value(&call->args, "with") == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "with", "missing: --with");
    if (status == TL_OK)
        status = placed_read(&between, call, why);
    if (status == TL_OK)
        status = currency_find(&between);
    if (status == TL_OK)
        status = own_list(call, &between, &own, why);
    if (status == TL_OK)
        status = compare(call, &between, &own, why);
    tl_inventory_list_free(&own);
    tl_json_free(between.rows);
    return status;
}

static const struct tl_hint hints[] = {{"with", "see: tally members"}, {NULL, NULL}};
static const struct tl_opt show_options[] = {
    {"with", "MEMBER", "only cases placed between you and this member"},
    {"currency", "CODE", "only cases in this currency, such as USD or 840"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt state_options[] = {
    {"with", "MEMBER", "the member whose cases you hold, or that holds yours"},
    {"map", "FILE", "the file has account numbers; this mapping turns them into case ids"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"currency", "CODE", "the file's currency, such as USD (default: that of the cases)"},
    {"dry-run", NULL, "compare, but record nothing"},
    TL_OPT_TO,
    TL_OPT_END};

/* ---- the commands ---- */

const struct tl_cmd tl_inventory_show_commands[] = {
    {.name = "inventory show",
     .usage = "[--with MEMBER]",
     .summary = "list what is placed between your member and others",
     .more =
         "This is the ledger's inventory.  --csv writes a file that `tally inventory state` can\n"
         "read; --json has every field of a case.",
     .options = show_options,
     .hints = hints,
     .act = act_show},
    {.name = "inventory state",
     .usage = "FILE.csv --with MEMBER [--map MAP]",
     .summary = "record your own list of placed accounts, and compare it",
     .more =
         "FILE comes from your own system and has the columns `case` and `balance`; the command\n"
         "ignores other columns.  The ledger compares each case with its own, and the whole\n"
         "list with the one that the other member recorded on the same day.  The command lists\n"
         "each case that differs or that your file lacks.  If there is one, or if the other\n"
         "member's list differs, it exits with status 8.",
     .example = "tally inventory state placed.csv --with agency --map portfolio.yaml",
     .options = state_options,
     .hints = hints,
     TL_TAKES(1, 1, "the file with your list"),
     .act = act_state},
    TL_CMD_END};
