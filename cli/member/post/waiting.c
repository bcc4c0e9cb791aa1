/* Stores operations with protective facts before they are submitted, and drops them afterward. */
#include "waiting.h"

#include "waiting_rows.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/requests.h"
#include "records/gate_holds.h"
#include "records/messages.h"
#include "workspace/find_case.h"
#include "workspace/follow.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/portal_key.h"

#define BUSY_S_MAX 600

/* ---- what is stored ---- */

bool tl_type_protects(uint16_t type)
{
    static const uint16_t types[] = {TL_ENTRY_PAYMENT,
                                     TL_ENTRY_PAYMENT_SHARE,
                                     TL_ENTRY_AUTOPAY_REVOKE,
                                     TL_ENTRY_CONSENT_REVOKE,
                                     TL_ENTRY_OPT_OUT,
                                     TL_ENTRY_WRONG_NUMBER,
                                     TL_ENTRY_CEASE_COMMUNICATION,
                                     TL_ENTRY_REFUSAL_TO_PAY,
                                     TL_ENTRY_ATTORNEY_REPRESENTED,
                                     TL_ENTRY_PREFERENCES,
                                     TL_ENTRY_QUIET_DAYS,
                                     TL_ENTRY_MOVED,
                                     TL_ENTRY_DISPUTE_OPENED,
                                     TL_ENTRY_BILLING_ERROR,
                                     TL_ENTRY_CREDITOR_REQUEST,
                                     TL_ENTRY_BANKRUPTCY_FILED,
                                     TL_ENTRY_BANKRUPTCY_DISCHARGED,
                                     TL_ENTRY_DECEASED,
                                     TL_ENTRY_SCRA_ACTIVE,
                                     TL_ENTRY_IDTHEFT_REPORT,
                                     TL_ENTRY_IDTHEFT_BLOCK,
                                     TL_ENTRY_TRAFFICKING_BLOCK,
                                     TL_ENTRY_HOLD_SET,
                                     TL_ENTRY_HARDSHIP,
                                     TL_ENTRY_DISASTER,
                                     TL_ENTRY_REGULATOR_HOLD,
                                     TL_ENTRY_MORATORIUM};

    for (size_t i = 0; i < TL_COUNT(types); i++)
        if (types[i] == type)
            return true;
    return false;
}

static bool is_of_plan(uint16_t type)
{
    return type == TL_ENTRY_PLAN_OFFER || type == TL_ENTRY_PLAN_OFFER_INTEREST ||
           type == TL_ENTRY_PLAN_ACCEPT || type == TL_ENTRY_PLAN_MOVE || type == TL_ENTRY_PLAN_END;
}

bool tl_type_is_awaited(uint16_t type)
{
    return tl_type_protects(type) || is_of_plan(type);
}

bool tl_failure_passes(enum tl_status status)
{
    return status == TL_ERR_TIMEOUT || status == TL_ERR_NO_QUORUM || status == TL_ERR_UNREACHABLE ||
           status == TL_ERR_FULL || status == TL_ERR_SEQUENCE || status == TL_ERR_STALE;
}

bool tl_key_may_send(struct tl_workspace *ws, struct tl_bytes entry)
{
    const struct tl_type_info *type;
    struct tl_entry head;
    union tl_body body;

    return tl_entry_decode(&head, &body, &type, entry) == TL_OK &&
           (tl_workspace_may(ws, type->right) ||
            (tl_workspace_may(ws, TL_RIGHT_PORTAL) && tl_portal_may_write(&head, &body)));
}

struct tl_records *tl_waiting_records(struct tl_workspace *ws)
{
    struct tl_records *records;

    return tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK ? records : NULL;
}

/* ---- a batch ---- */

static struct tl_entry head_of(const struct tl_write *write)
{
    struct tl_entry head;

    TL_CHECK(tl_record_decode(&tl_entry_record, &head, write->entry) == TL_OK);
    return head;
}

/* A payment that is moved has its reversal beside it, so no entry may be sent again alone. */
struct operation {
    struct tl_write *const *write;
    size_t count;
    char id[TL_WAITING_ID];
};

/* A plan's entries are stored if they are on several debts, because some could land without the
 * rest.  Another key will send it, so it must not be stored by one that could not. */
static bool is_to_store(const struct tl_waiting_batch *b, const struct operation *op)
{
    const struct tl_entry first = head_of(op->write[0]);
    bool protects = false;

    for (size_t i = 0; i < op->count && !protects; i++) {
        const struct tl_entry head = head_of(op->write[i]);

        protects =
            tl_type_protects(head.type) ||
            (is_of_plan(head.type) && memcmp(head.case_id.b, first.case_id.b, TL_ID_BYTES) != 0);
    }
    for (size_t i = 0; i < op->count && protects; i++)
        protects = !op->write[i]->journaled && tl_key_may_send(b->ws, op->write[i]->entry);
    return protects;
}

/* The same request gets the same row. */
static void name(const struct tl_waiting_batch *b, struct operation *op)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "waiting entry");
    tl_hasher_u64(&hasher, b->ws->guest);
    for (size_t i = 0; i < op->count; i++)
        tl_hasher_put(&hasher, op->write[i]->entry);
    tl_hasher_done(&hasher, &hash);
    tl_hex(op->id, tl_bytes(hash.b, (TL_WAITING_ID - 1u) / 2u));
}

/* Begin with a zeroed operation. */
static bool next_operation(const struct tl_waiting_batch *b, struct operation *op)
{
    op->write = op->write != NULL ? op->write + op->count : b->writes;
    op->count = 1;
    while (op->write + op->count < b->writes + b->count && op->write[op->count]->joined)
        op->count++;
    return op->write < b->writes + b->count;
}

static void hold(struct tl_records *records, const struct tl_write *write, const char *id,
                 const char *text)
{
    const struct tl_entry head = head_of(write);

    if (tl_type_is_awaited(head.type))
        tl_stored_hold_put(records, &(struct tl_stored_hold){.cause = TL_CAUSE_FACT_WAITS,
                                                             .debt = &head.case_id,
                                                             .subject = id,
                                                             .text = text});
}

/* A submission waits for its key's turn, and then twice as long for the block. */
static void store(const struct tl_waiting_batch *b, const struct operation *op, uint64_t from_leaf)
{
    const int64_t wait_s = 3 * (int64_t)(b->ws->config.timeout_ms / 1000u + 1u);
    struct tl_json *entries = tl_json_array();

    for (size_t i = 0; i < op->count; i++)
        tl_json_add(entries, tl_json_hex(op->write[i]->entry));
    TL_SEALED(sealed, b->records, op->id, entries);
    tl_json_free(entries);

    tl_db_put(b->records->db,
              "INSERT INTO waiting_entry VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?) ON CONFLICT (id) DO"
              " UPDATE SET busy_s = excluded.busy_s, for_person = 0",
              TL_VALUES(op->id, b->mark, (int64_t)tl_clock_wall_ms(), op->write - b->writes,
                        b->ws->guest, (int64_t)from_leaf,
                        tl_now_s() + (wait_s < BUSY_S_MAX ? wait_s : BUSY_S_MAX), sealed));
    for (size_t i = 0; i < op->count; i++) {
        hold(b->records, op->write[i], op->id, NULL);
        op->write[i]->stored = true;
    }
}

static uint64_t log_size(struct tl_workspace *ws)
{
    struct tl_node_status node;

    return tl_ask_status(ws->client, &node, &(struct tl_why){0}) == TL_OK ? node.log_size : 0;
}

/* `op` is the first to store. */
static enum tl_status store_all(struct tl_waiting_batch *b, struct operation op, struct tl_why *why)
{
    const uint64_t from_leaf = log_size(b->ws);
    uint32_t mark;

    tl_random((uint8_t *)&mark, sizeof mark);
    b->mark = mark;
    tl_db_begin(b->records->db);
    do {
        name(b, &op);
        if (is_to_store(b, &op))
            store(b, &op, from_leaf);
    } while (next_operation(b, &op));
    return tl_records_commit(b->records->db, why);
}

void tl_waiting_begin(struct tl_waiting_batch *b, struct tl_workspace *ws,
                      struct tl_write *const *writes, size_t count)
{
    struct operation op = {.write = NULL};
    struct tl_why why = {0};

    *b = (struct tl_waiting_batch){.ws = ws, .writes = writes, .count = count};
    do {
        if (!next_operation(b, &op))
            return;
    } while (!is_to_store(b, &op));
    b->records = tl_waiting_records(ws);
    if (b->records == NULL || store_all(b, op, &why) == TL_OK)
        return;
    tl_warn(tl_workspace_listener(ws), NULL,
            "the entry is not stored, so enter it again if the ledger does not answer: %s",
            why.text);
    tl_db_reset(b->records->db);
    b->records = NULL;
}

static void tell_stored(struct tl_write *write)
{
    const struct tl_why cause = write->why;

    if (tl_failure_passes(write->status) && (write->found.height == 0 || write->found.deferred))
        (void)tl_why_field(&write->why, write->status, TL_FIELD_STORED,
                           "the entry is stored and will be sent again until it is final, so do "
                           "not enter it twice: %s",
                           cause.text);
}

/* A refusal of this try says nothing of an earlier one, which another key may have made. */
static void conclude(const struct tl_waiting_batch *b, const struct operation *op)
{
    struct tl_db *db = b->records->db;
    const struct tl_cell cells[] = {tl_cell_text(op->id), tl_cell_int(b->mark)};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < op->count; i++) {
        status = status == TL_OK ? op->write[i]->status : status;
        tell_stored(op->write[i]);
    }
    if (status != TL_OK &&
        (tl_failure_passes(status) ||
         tl_db_number(db, "SELECT 1 FROM waiting_entry WHERE id = ? AND mark = ?", cells, 2, 0) ==
             0)) {
        tl_db_put(db, "UPDATE waiting_entry SET busy_s = 0 WHERE id = ?", cells, 1);
        return;
    }
    tl_db_put(db, "DELETE FROM waiting_entry WHERE id = ?", cells, 1);
    for (size_t i = 0; i < op->count; i++) {
        const struct tl_entry head = head_of(op->write[i]);

        tl_stored_hold_end(b->records, TL_CAUSE_FACT_WAITS, &head.case_id, op->id);
    }
}

/* If this fails, tl_waiting_entries_resend finds the entries on the ledger. */
void tl_waiting_end(const struct tl_waiting_batch *b)
{
    struct operation op = {.write = NULL};

    if (b->records == NULL)
        return;
    tl_db_begin(b->records->db);
    while (next_operation(b, &op)) {
        name(b, &op);
        if (op.write[0]->stored)
            conclude(b, &op);
    }
    if (tl_records_commit(b->records->db, &(struct tl_why){0}) != TL_OK)
        tl_db_reset(b->records->db);
}

void tl_writes_postpone(struct tl_workspace *ws, struct tl_write *writes, size_t count)
{
    struct tl_write **each = tl_mem_new(count, sizeof(struct tl_write *));
    struct tl_waiting_batch b;

    for (size_t i = 0; i < count; i++) {
        each[i] = &writes[i];
        writes[i].status = tl_why_set(
            &writes[i].why, TL_ERR_NO_QUORUM,
            "earlier entries are not final yet; check that a quorum of members is running");
    }
    tl_waiting_begin(&b, ws, each, count);
    tl_waiting_end(&b);
    tl_mem_free(each);
}

/* ---- one row ---- */

struct tl_json *tl_waiting_ids(struct tl_records *records)
{
    struct tl_json *ids = tl_json_array();

    TL_EACH_ROW (row, records->db, "SELECT id FROM waiting_entry ORDER BY stored_ms, mark, place",
                 NULL, 0)
        tl_json_add(ids, tl_json_text(tl_row_bytes(row, "id")));
    return ids;
}

static void take_row(struct tl_waiting_row *row, struct tl_records *records,
                     const struct tl_db_row *found)
{
    struct tl_json *entries = tl_sealed_open(records, row->id, tl_row_cell(found, "sealed"));
    const int64_t busy_s = tl_row_int(found, "busy_s") - tl_now_s();

    row->guest = (uint32_t)tl_row_int(found, "guest");
    row->from_leaf = (uint64_t)tl_row_int(found, "from_leaf");
    row->busy = busy_s > 0 && busy_s <= BUSY_S_MAX; /* the clock may have been set back */
    row->for_person = tl_row_int(found, "for_person") != 0;
    row->write = tl_mem_new(tl_json_count(entries) + 1u, sizeof *row->write);
    for (; row->count < tl_json_count(entries); row->count++) {
        const char *hex = tl_json_chars(tl_json_at(entries, row->count));
        const size_t len = strlen(hex) / 2u;
        char *memory = tl_mem_new(len, 1);

        TL_CHECK(tl_unhex((uint8_t *)memory, len, hex));
        row->write[row->count] = (struct tl_write){
            .entry = tl_bytes(memory, len), .joined = row->count > 0, .memory = memory};
    }
    tl_json_free(entries);
}

bool tl_waiting_row_load(struct tl_waiting_row *row, struct tl_records *records, const char *id)
{
    *row = (struct tl_waiting_row){.write = NULL};
    TL_COPY(row->id, id);
    TL_FIRST_ROW (found, records->db,
                  "SELECT guest, from_leaf, busy_s, for_person, sealed FROM waiting_entry"
                  " WHERE id = ?",
                  TL_VALUES(id))
        take_row(row, records, found);
    return row->count > 0;
}

void tl_waiting_row_free(struct tl_waiting_row *row)
{
    for (size_t i = 0; i < row->count; i++) {
        tl_json_free(row->write[i].row);
        tl_json_free(row->write[i].messages);
        tl_json_free(row->write[i].found.decisions);
        tl_mem_free(row->write[i].memory);
    }
    tl_mem_free(row->write);
}

void tl_waiting_row_drop(struct tl_records *records, const char *id)
{
    tl_db_put(records->db, "DELETE FROM waiting_entry WHERE id = ?", TL_VALUES(id));
    tl_stored_holds_end(records, TL_CAUSE_FACT_WAITS, id);
}

void tl_waiting_row_refer(struct tl_records *records, const struct tl_waiting_row *row,
                          const char *reason)
{
    if (tl_db_run(records->db, "UPDATE waiting_entry SET for_person = 1 WHERE id = ?",
                  TL_VALUES(row->id)) == 0)
        return;
    for (size_t i = 0; i < row->count; i++)
        hold(records, &row->write[i], row->id, reason);
}

/* ---- dismissing ---- */

/* It does not open the entries, so a damaged row can go too. */
static size_t dismiss(struct tl_records *records, const struct tl_json *ids)
{
    size_t count = 0;

    TL_EACH_ITEM (item, ids) {
        const char *id = tl_json_chars(item);

        if (tl_db_number(records->db,
                         "SELECT 1 FROM waiting_entry WHERE id = ? AND for_person = 0 AND"
                         " stored_ms > ?",
                         TL_VALUES(id, (tl_now_s() - TL_DAY_S) * 1000), 0) != 0)
            continue;
        tl_waiting_row_drop(records, id);
        count++;
    }
    return count;
}

enum tl_status tl_waiting_entries_dismiss(struct tl_workspace *ws, const struct tl_case_name *debt,
                                          size_t *dismissed, struct tl_why *why)
{
    struct tl_records *records = NULL;
    struct tl_json *ids;
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, debt, &id, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    ids = tl_json_array();
    tl_db_begin(records->db);
    TL_HOLDS_OF_DEBT (stored, records, &id)
        if (stored->cause == TL_CAUSE_FACT_WAITS)
            tl_json_add(ids, tl_json_str(stored->subject));
    *dismissed = dismiss(records, ids);
    status = tl_records_commit(records->db, why);
    if (status == TL_OK && tl_json_count(ids) == 0)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "no stored entry waits on this debt");
    else if (status == TL_OK && *dismissed == 0)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the entry waits only for the ledger, and will be sent again; undo it "
                            "once it is final");
    tl_json_free(ids);
    return status;
}
