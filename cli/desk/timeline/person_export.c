/* Gathers a person's data from the vault, the history, and each table that declares some. */
#include "tl/person_export.h"

#include "private.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "mapping/column_role.h"
#include "people/index.h"
#include "people/joint.h"
#include "records/messages.h"
#include "records/predictions.h"
#include "result/emit.h"
#include "tables/tables.h"
#include "workspace/find_case.h"
#include "workspace/follow.h"
#include "workspace/inside.h"

#include "tl/case_timeline.h"
#include "tl/check.h"
#include "tl/personal.h"
#include "tl/vault.h"

#define VALUES_MAX 4u
#define WITHHELD   "(on file, and withheld for your safety)"

static const struct tl_column columns[] = {TL_COLUMN("number", "account", TEXT, .personal = true),
                                           TL_COLUMN("what", "what", TEXT),
                                           TL_COLUMN("item", "item", NUMBER),
                                           TL_COLUMN("date", "date", DATE),
                                           TL_COLUMN("field", "field", TEXT),
                                           TL_COLUMN("value", "value", PROSE, .personal = true),
                                           TL_COLUMN_END};
const struct tl_shape tl_person_export_shape = {
    "person.export", "Personal data", {{.list = true, .columns = columns}}};

struct person_export {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    uint32_t self;
    const char *purpose;
    struct tl_json *rows;
    struct tl_json *seen; /* rows of tables, which several debts can share */
    /* The debt at hand, and the item of it. */
    const char *case_id;
    uint8_t debtor;
    struct tl_json *numbers;
    const char *what;
    int32_t on;
    int64_t item;
};

/* ---- values ---- */

static void begin_item(struct person_export *e, const char *what, int32_t on)
{
    e->what = what;
    e->on = on;
    e->item++;
}

static int32_t day_of(struct tl_bytes date)
{
    int32_t day;

    return tl_date_parse(date, &day) ? day : TL_DATE_NONE;
}

/* 11 CCR 7024(d) */
static bool is_withheld(const char *field)
{
    return tl_name_has_word(tl_bytes_str(field),
                            "ssn|social|tax|iban|routing|license|password|bank|payer");
}

/* A field of the vault or of a closed file names its debtor by a prefix. */
static bool is_anothers(const struct person_export *e, const char *field)
{
    const char *own = tl_work_debtor_prefix(e->debtor);

    return e->debtor == 0 ? strncmp(field, "joint", 5) == 0 : strncmp(field, own, strlen(own)) != 0;
}

static void add_text(struct person_export *e, const char *field, const char *text)
{
    char *value;

    if (text == NULL || text[0] == '\0' || strcmp(field, "salt") == 0)
        return;
    value = tl_mem_copy(text, strlen(text));
    tl_card_numbers_mask(value);
    tl_json_add(e->rows, TL_OBJECT(TL_STR("number", tl_json_get_str(e->numbers, "number")),
                                   TL_STR("what", e->what), TL_INT("item", e->item),
                                   TL_DAY("date", e->on), TL_STR("field", field),
                                   TL_STR("value", is_withheld(field) ? WITHHELD : value)));
    tl_mem_free_secret(value);
}

/* Its texts.  Numbers and flags are the program's own bookkeeping.  The JSON reader bounds
 * the depth.  NOLINTNEXTLINE(misc-no-recursion) */
static void add_tree(struct person_export *e, const char *field, const struct tl_json *tree,
                     bool prefixed)
{
    if (tl_json_chars(tree) != NULL) {
        if (!prefixed || !is_anothers(e, field))
            add_text(e, field, tl_json_chars(tree));
    } else if (tl_json_is_array(tree)) {
        TL_EACH_ITEM (item, tree)
            add_tree(e, field, item, prefixed);
    } else {
        TL_EACH_MEMBER (member, tree)
            add_tree(e, member.key, member.value, prefixed);
    }
}

/* ---- the records ---- */

/* A bank line's texts follow each other, and have no names.  An account number is among them. */
static void add_line(struct person_export *e, struct tl_bytes plain)
{
    for (size_t at = 0; at < plain.len; at += strlen((const char *)plain.ptr + at) + 1u) {
        const char *text = (const char *)plain.ptr + at;

        add_text(e,
                 strpbrk(text, " abcdefghijklmnopqrstuvwxyz") != NULL || strlen(text) < 8 ||
                         strpbrk(text, "0123456789") == NULL
                     ? "text"
                     : "bank number",
                 text);
    }
}

static void add_sealed(struct person_export *e, const char *label, struct tl_bytes sealed,
                       bool prefixed)
{
    const struct tl_buf plain = tl_bytes_unseal(&e->records->key, tl_bytes_str(label), sealed);
    struct tl_json *tree = NULL;

    if (plain.ptr == NULL)
        tl_db_fail(e->records->db, TL_ERR_CORRUPT, "a text in the records is damaged");
    else if ((tree = tl_json_try(tl_buf_bytes(&plain))) != NULL)
        add_tree(e, "text", tree, prefixed);
    else
        add_line(e, tl_buf_bytes(&plain));
    tl_json_free(tree);
    tl_mem_free_wiped(plain.ptr, plain.cap);
}

static void add_table(struct person_export *e, const struct tl_table_rule *table)
{
    char *sql = tl_mem_copy(table->told, strlen(table->told));
    struct tl_cell cells[VALUES_MAX];
    size_t count = 0;

    for (char *at = sql; *at != '\0'; at++) {
        TL_CHECK(count < VALUES_MAX);
        if (*at == '?')
            cells[count++] = tl_cell_text(e->case_id);
        else if (*at == '#')
            *at = (char)('0' + e->debtor);
    }
    TL_FEW_ROWS (row, e->records->db, sql, cells, count) {
        const char *label = tl_cell_chars(tl_row_cell(row, "label"));
        const int64_t time_s = tl_row_int(row, "time_s");
        const struct tl_bytes sealed = tl_row_bytes(row, "sealed");
        char key[96];

        /* Its first bytes are a random nonce. */
        tl_hex(key, tl_bytes(sealed.ptr, sealed.len < 40 ? sealed.len : 40));
        if (sealed.len == 0 || tl_json_get(e->seen, key) != NULL)
            continue;
        tl_json_set_bool(e->seen, key, true);
        begin_item(e, tl_cell_chars(tl_row_cell(row, "what")),
                   time_s > 0 ? (int32_t)(time_s / 86400) : TL_DATE_NONE);
        add_sealed(e, label, sealed, strcmp(table->name, "kept_item") == 0);
    }
    tl_mem_free(sql);
}

static void add_prediction(struct person_export *e, const struct tl_id *id)
{
    struct tl_prediction prediction;
    char risk[32];

    if (!tl_prediction_of(e->records, id, &prediction))
        return;
    begin_item(e, "prediction", prediction.made_on);
    TL_FORMAT(risk, "%u%%", (prediction.risk_permille + 5u) / 10u);
    add_text(e, "risk of late payment", risk);
    if (prediction.expected_on != TL_DATE_NONE)
        add_text(e, "expected payment", TL_DATE(prediction.expected_on));
    for (size_t i = 0; i < TL_PREDICTION_REASONS; i++)
        add_text(e, "reason", prediction.reason[i]);
}

/* ---- the node ---- */

/* A debt that has left the member, or was erased, has nothing there. */
static enum tl_status unless_gone(enum tl_status status)
{
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED ? TL_OK : status;
}

static enum tl_status add_vault(struct person_export *e, struct tl_why *why)
{
    const struct tl_personal_get_request request = {{.name = e->case_id}, e->purpose};
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_personal_get(e->ws, &request, sink, why);

    begin_item(e, "details", TL_DATE_NONE);
    TL_EACH_ITEM (row, status == TL_OK ? tl_sink_tree_value(sink) : NULL) {
        const char *name = tl_json_get_str(row, "name");
        const char *value = tl_json_get_str(row, "value");
        struct tl_json *notes =
            strncmp(name, "notes_", 6) == 0 ? tl_json_try(tl_bytes_str(value)) : NULL;

        if (notes != NULL && e->debtor == 0)
            add_tree(e, "note", notes, false);
        else if (!is_anothers(e, name))
            add_text(e, name, value);
        tl_json_free(notes);
    }
    tl_sink_free(sink);
    return unless_gone(status);
}

static enum tl_status add_history(struct person_export *e, struct tl_why *why)
{
    const struct tl_story_request request = {.name.name = e->case_id, .part = TL_STORY_MAIN};
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_case_story(e->ws, &request, sink, why);
    const struct tl_json *events =
        status == TL_OK ? tl_json_get(tl_sink_tree_value(sink), "events") : NULL;

    for (size_t i = tl_json_count(events); i-- > 0;) {
        const struct tl_json *event = tl_json_at(events, i);

        begin_item(e, "history", day_of(tl_bytes_str(tl_json_get_str(event, "date"))));
        add_text(e, "event", tl_json_get_str(event, "title"));
        add_text(e, "detail", tl_json_get_str(event, "detail"));
    }
    tl_sink_free(sink);
    return unless_gone(status);
}

/* An agency does not name another, here as in the history.  The owner's export names them all. */
static void add_recipients(struct person_export *e)
{
    struct tl_timeline t = {.book = e->book, .self = e->self, .c.owner = UINT8_MAX};
    uint32_t owner;

    TL_FIRST_ROW (row, e->book->db, "SELECT owner FROM case_now WHERE case_id = ?",
                  TL_VALUES(e->case_id))
        if (tl_party_find(e->book->names, tl_row_bytes(row, "owner"), &owner))
            t.c.owner = owner;
    TL_FEW_ROWS (
        row, e->book->db,
        "SELECT date, body FROM leaf WHERE case_id = ? AND type = 'VAULT_GRANTED' ORDER BY leaf",
        TL_VALUES(e->case_id)) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
        const char *member = tl_json_get_str(body, "member");

        begin_item(e, "recipient of the details", day_of(tl_row_bytes(row, "date")));
        add_text(e, "member", tl_timeline_rival(&t, member) ? TL_RIVAL : member);
        tl_json_free(body);
    }
}

/* ---- the person ---- */

static enum tl_status add_debt(struct person_export *e, struct tl_debtor_id who, struct tl_why *why)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_records_part *part;
    enum tl_status status;

    TL_COPY(hex, TL_ID_TEXT(&who.debt));
    if (tl_json_get(e->seen, hex) != NULL)
        return TL_OK;
    tl_json_set_bool(e->seen, hex, true);
    e->case_id = hex;
    e->debtor = who.number;
    e->numbers = tl_json_object();
    tl_workspace_add_numbers(e->ws, &who.debt, e->numbers);
    status = add_vault(e, why);
    if (status == TL_OK)
        status = add_history(e, why);
    add_recipients(e);
    add_prediction(e, &who.debt);
    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *t = part->table; t != NULL && t->name != NULL; t++)
            if (t->told != NULL)
                add_table(e, t);
    tl_json_free(e->numbers);
    e->case_id = NULL;
    return status;
}

/* Those that the index ties to the debtor, and those under the first debtor's customer number. */
static struct tl_indexed_list debts_of(struct person_export *e, struct tl_debtor_id who)
{
    struct tl_indexed_list debts = {.item = NULL};
    struct tl_indexed one = {.who = who};

    TL_APPEND(debts.item, debts.count, debts.cap, one);
    if (tl_people_find(e->records, who, &one) && one.state == TL_INDEXED_PLAIN)
        tl_people_of_person(e->records, one.person.hex, &debts);
    TL_FEW_ROWS (row, e->book->db,
                 "SELECT b.case_id FROM name a CROSS JOIN name b CROSS JOIN case_now c CROSS JOIN"
                 " case_now d WHERE ? = 0 AND a.case_id = ? AND a.customer <> '' AND b.customer ="
                 " a.customer AND c.case_id = a.case_id AND d.case_id = b.case_id AND d.owner ="
                 " c.owner ORDER BY b.place",
                 TL_VALUES(who.number, TL_ID_TEXT(&who.debt))) {
        one = (struct tl_indexed){.who.number = 0};
        if (tl_cell_to_case(&one.who.debt, tl_row_cell(row, "case_id")))
            TL_APPEND(debts.item, debts.count, debts.cap, one);
    }
    return debts;
}

/* A job may be another person, such as a tenant, so staff decide. */
static void warn_of_family(const struct person_export *e, const struct tl_id *debt)
{
    const struct tl_customer_id id = tl_customer_id_of_case(e->records, debt);
    struct tl_json *jobs = id.text[0] != '\0' ? tl_customer_jobs(e->records, &id) : NULL;

    if (tl_json_count(jobs) > 0 || tl_customer_care(e->records, &id).parent.text[0] != '\0')
        tl_warn(tl_workspace_listener(e->ws), NULL,
                "this customer has jobs or a parent, which may be left out; export each that is "
                "the same person too");
    tl_json_free(jobs);
}

enum tl_status tl_person_export(struct tl_workspace *ws,
                                const struct tl_person_export_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct person_export e = {.ws = ws, .purpose = request->purpose};
    struct tl_debtor_id who = {.number = (uint8_t)request->debtor};
    struct tl_indexed_list debts;
    enum tl_status status = tl_workspace_case(ws, &request->name, &who.debt, why);

    if (status == TL_OK && request->debtor >= TL_DEBTORS_MAX)
        status = tl_why_field(why, TL_ERR_USAGE, "debtor", "a debt has the debtors 0 to 3");
    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_VAULT))
        status = tl_why_set(why, TL_ERR_DENIED, "this key may not read personal data");
    if (status == TL_OK)
        status = tl_workspace_records(ws, &e.records, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &e.book, why);
    if (status == TL_OK)
        status = tl_client_party(ws->client, &e.self, why);
    if (status != TL_OK)
        return status;
    e.rows = tl_json_array();
    e.seen = tl_json_object();
    warn_of_family(&e, &who.debt);
    debts = debts_of(&e, who);
    for (size_t i = 0; i < debts.count && status == TL_OK; i++)
        if (debts.item[i].state == TL_INDEXED_PLAIN)
            status = add_debt(&e, debts.item[i].who, why);
    tl_mem_free(debts.item);
    tl_json_free(e.seen);
    if (status == TL_OK)
        status = tl_databases_status(e.book, e.records->db, why);
    if (status == TL_OK && tl_json_count(e.rows) == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "name", "nothing is stored about that debt");
    return tl_emit_if_ok(status, sink, &tl_person_export_shape, &e.rows, why);
}
