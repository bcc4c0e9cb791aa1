/* Attaches the packet to each debt that is due, and offers the debt to the member's attorney. */
#include "referral.h"

#include "private.h"

#include "facts/follow.h"
#include "gate/gate.h"
#include "records/guests.h"
#include "reporting/casebook.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/agency.h"
#include "tl/attachments.h"
#include "tl/case.h"
#include "tl/check.h"
#include "tl/suits.h"

#define DUE                                                                                        \
    " FROM deadline d CROSS JOIN progress p JOIN case_now c ON c.case_id = d.case_id"              \
    " LEFT JOIN name n ON n.case_id = d.case_id WHERE d.kind = 'court' AND d.rule = 'court.refer'" \
    " AND d.member = p.member AND d.due_on <= p.closed_on"

bool tl_referrals_wait(struct tl_workspace *ws)
{
    struct tl_casebook *book;
    struct tl_why ignored = {0}; /* the referral then fails too, and says why */

    return tl_workspace_book(ws, &book, &ignored) != TL_OK ||
           tl_db_number(book->db, "SELECT 1" DUE " LIMIT 1", NULL, 0, 0) != 0;
}

/* ---- one packet ---- */

struct referral_packer {
    struct tl_workspace *ws;
    const char *id;
    const char *number;
    const char *out; /* a new file; NULL: it becomes a document of the case */
};

static enum tl_status keep(const struct referral_packer *p, struct tl_bytes pdf, struct tl_why *why)
{
    const struct tl_attach_request request = {.case_name.name = p->id,
                                              .kind = "other",
                                              .files = (const char *const[]){TL_PACKET_NAME},
                                              .file_count = 1,
                                              .contents = &pdf};

    if (p->out != NULL)
        return tl_file_create(p->out, pdf, TL_FILE_SECRET, why);
    return tl_attach(p->ws, &request, TL_UNSEEN, why);
}

/* Any later holder can read a document of the case, and a guest must not learn a rival's rate. */
static bool shows_commission(const struct referral_packer *p, const struct tl_case_file *file)
{
    const struct tl_json *leaves = tl_json_get(file->dossier.model, "leaves");
    struct tl_records *records;
    bool earned = false;

    TL_EACH_ITEM (leave, leaves)
        earned = earned || tl_json_has_str(leave, "type", "COMMISSION_DUE");
    return earned && p->out == NULL &&
           (tl_workspace_records(p->ws, &records, NULL) != TL_OK || tl_guest_rows_any(records));
}

static enum tl_status pack(const struct referral_packer *p, struct tl_why *why)
{
    struct tl_binder *binder = tl_binder_new();
    struct tl_case_file file;
    struct tl_bytes pdf;
    enum tl_status status = tl_case_file_read(&file, p->ws, p->id, why);

    file.without_dossier = shows_commission(p, &file);
    if (status == TL_OK)
        status = tl_packet_make(binder, &file, p->number, why);
    if (status == TL_OK)
        status = tl_binder_finish(binder, &pdf, why);
    if (status == TL_OK)
        status = keep(p, pdf, why);
    tl_case_file_free(&file);
    tl_binder_free(binder);
    return status;
}

static const struct tl_column packet_columns[] = {TL_COLUMN("case", "case", CASE),
                                                  TL_COLUMN("file", "file", TEXT), TL_COLUMN_END};
static const struct tl_shape packet_shape = {
    "suit.packet", "A referral packet", {{.columns = packet_columns}}};

enum tl_status tl_suit_packet_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    struct referral_packer p = {.ws = call->ws};
    struct tl_json *row;
    enum tl_status status =
        tl_suit_show(call->ws, &(struct tl_target){.name = call->args.word[0]}, sink, why);

    if (status == TL_OK) {
        p.id = tl_json_get_str(tl_sink_tree_value(sink), "case");
        p.number = call->args.word[0];
        p.out = call->args.word[1];
        status = pack(&p, why);
    }
    if (status == TL_OK) {
        row = TL_OBJECT(TL_STR("case", p.id), TL_STR("file", p.out));
        status = tl_emit(call->sink, &packet_shape, &row, why);
    }
    tl_sink_free(sink);
    return status;
}

/* ---- all that are due ---- */

struct attorneys {
    struct tl_party_name last;
    uint32_t count;
};

static enum tl_status attorneys_find(struct tl_workspace *ws, const struct tl_casebook *book,
                                     struct attorneys *all, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_party_name name;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    for (uint32_t place = 0; tl_party_name(book->names, place, &name); place++) {
        if ((name.roles & TL_ROLE_LAW_FIRM) != 0 && strcmp(name.id, ws->key.member) != 0) {
            all->last = name;
            all->count++;
        }
    }
    if (status != TL_OK)
        return status;
    TL_GUESTS_IN (row, records, TL_GUEST_ACTIVE) {
        if (tl_guest_kind_of(row->number) == TL_GUEST_LAW_FIRM) {
            tl_guest_name(row->number, &all->last);
            all->count++;
        }
    }
    return tl_db_status(records->db, why);
}

/* A hold or an agreement after the notice is a person's to judge, and so is an attorney's refusal.
 * Cells: case_id, number, record, due_on. */
static void take_due(struct tl_json *rows, const struct tl_db_row *row)
{
    struct tl_case c;
    int32_t notice_until_on;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK ||
        !tl_date_parse(tl_row_bytes(row, "due_on"), &notice_until_on) || c.holds != 0 ||
        c.unconfirmed || c.disputes.count != 0 || c.deal == TL_DEAL_PLAN ||
        c.deal == TL_DEAL_SETTLEMENT || c.promise_on != TL_DATE_NONE || c.started.count != 0 ||
        c.offered_on > notice_until_on || c.placement != TL_PLACEMENT_NONE)
        return;
    tl_json_add(
        rows,
        TL_OBJECT(
            TL_BYTES("case", tl_row_bytes(row, "case_id")),
            TL_BYTES("number",
                     row->cell[tl_row_cell(row, "number")->kind == TL_CELL_TEXT ? 1 : 0].bytes),
            TL_BYTES("notice_until_on", tl_row_bytes(row, "due_on"))));
}

static enum tl_status offer(struct tl_workspace *ws, const struct tl_clearance *clearance,
                            const char *id, const char *attorney, struct tl_why *why)
{
    const struct tl_placement_request request = {.target = {.name = id, .kind = TL_TARGET_INVOICE},
                                                 .step = TL_PLACE_OFFER,
                                                 .agency = attorney};
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status;

    tl_clearance_require(clearance, TL_GATE_ESCALATE);
    status = tl_placement(ws, &request, sink, why);
    if (status != TL_OK && why->text[0] == '\0')
        (void)tl_why_set(
            why, status, "%s",
            tl_json_get_str(tl_json_at(tl_json_get(tl_sink_tree_value(sink), "entries"), 0),
                            "reason"));
    tl_sink_free(sink);
    return status;
}

/* Packets take time, so the proof may have lapsed since the last debt. */
static enum tl_status clear(struct tl_gate *gate, const char *hex,
                            const struct tl_clearance **clearance, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    struct tl_id id;

    TL_CHECK(tl_unhex(id.b, sizeof id.b, hex));
    (void)tl_gate_prove(gate);
    *clearance = tl_gate_clear(gate, TL_GATE_ESCALATE, &id, &verdict);
    return *clearance != NULL ? TL_OK
                              : tl_why_set(why, TL_ERR_PARTIAL, "it waits: %s", verdict.text);
}

/* The caller gets the debt's row.  One that fails must not hold up the others. */
static struct tl_json *refer(struct tl_gate *gate, const struct tl_json *due,
                             const struct attorneys *attorneys)
{
    struct tl_workspace *ws = gate->ws;
    const struct referral_packer p = {ws, tl_json_get_str(due, "case"),
                                      tl_json_get_str(due, "number"), NULL};
    struct tl_json *row = tl_json_keep(due);
    struct tl_why why = {0};
    bool packed = false;
    const struct tl_clearance *clearance = NULL;
    enum tl_status status = clear(gate, p.id, &clearance, &why);

    if (status == TL_OK)
        status =
            tl_case_has_packet(ws, p.id, tl_json_get_str(due, "notice_until_on"), &packed, &why);

    if (status == TL_OK && !packed)
        status = pack(&p, &why);
    if (status == TL_OK && attorneys->count == 1)
        status = offer(ws, clearance, p.id, attorneys->last.id, &why);
    if (status == TL_OK && attorneys->count == 1)
        tl_json_set_str(row, "attorney", attorneys->last.id);
    if (status != TL_OK)
        tl_json_set_str(row, clearance != NULL ? "fault" : "waits", why.text);
    return row;
}

static const struct tl_column refer_columns[] = {
    TL_COLUMN("number", "account", TEXT),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("notice_until_on", "notice ran until", DATE),
    TL_COLUMN("attorney", "offered to", MEMBER),
    TL_COLUMN("fault", "fault", TEXT, .sparse = true),
    TL_COLUMN("waits", "on hold", TEXT, .sparse = true),
    TL_COLUMN_END};
static const struct tl_shape refer_shape = {
    "suit.refer",
    "Referrals",
    {{.list = true, .columns = refer_columns, .empty = "No debt is due for an attorney."}}};

enum tl_status tl_suit_refer_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_json *due = tl_json_array();
    struct tl_json *rows = tl_json_array();
    struct attorneys attorneys = {.count = 0};
    struct tl_casebook *book = NULL;
    struct tl_gate gate;
    bool failed = false;
    enum tl_status status = tl_debts_follow(call->ws, why);

    if (status == TL_OK)
        status = tl_gate_open(&gate, call->ws, NULL, why);
    if (status == TL_OK && tl_referrals_wait(call->ws))
        (void)tl_gate_prove(&gate);
    if (status == TL_OK)
        status = tl_workspace_book(call->ws, &book, why);
    if (status == TL_OK)
        status = attorneys_find(call->ws, book, &attorneys, why);
    if (status == TL_OK) {
        TL_EACH_ROW (row, book->db,
                     "SELECT d.case_id, n.number, c.record, d.due_on" DUE " ORDER BY 4, 1", NULL, 0)
            take_due(due, row);
        status = tl_casebook_status(book, why);
    }
    for (size_t i = 0; status == TL_OK && i < tl_json_count(due); i++) {
        tl_json_add(rows, refer(&gate, tl_json_at(due, i), &attorneys));
        failed = failed || tl_json_get(tl_json_at(rows, i), "fault") != NULL;
    }
    tl_json_free(due);
    if (status != TL_OK) {
        tl_json_free(rows);
        return status;
    }
    status = tl_emit(call->sink, &refer_shape, &rows, why);
    return status == TL_OK && failed ? TL_ERR_PARTIAL : status;
}
