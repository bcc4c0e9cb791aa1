/* Keeps the leaves that tradelines rest on, and writes the file. */
#include "metro2_disputes.h"
#include "metro2_history.h"
#include "metro2_parcel.h"
#include "metro2_words.h"
#include "private.h"

#include "tl/delivery.h"
#include "tl/hash.h"
#include "tl/merkle.h"

#include "base/mem.h"
#include "client/findings.h"
#include "workspace/creditor.h"

/* ---- gathering --------------------------------------------------------- */

static int64_t received(const struct tl_past_leaf *leaf)
{
    const struct tl_body_allocation *b = &leaf->body.allocation;
    int64_t sum;

    if (leaf->leaf.kind != TL_LEAF_DECISION || leaf->decision.type != TL_DECISION_ALLOCATION ||
        tl_bytes_eq(leaf->decision.rule, tl_bytes_str("engine.credit")))
        return 0;
    sum = b->principal_minor + b->interest_minor + b->fee_minor + b->cost_minor + b->tax_minor +
          b->unapplied_minor;
    return b->reversed ? -sum : sum;
}

static bool moves_money(uint16_t type)
{
    return type == TL_ENTRY_CHARGE || type == TL_ENTRY_ADJUSTMENT ||
           type == TL_ENTRY_PAYMENT_REVERSAL || type == TL_DECISION_BALANCE_ADJUSTED ||
           type == TL_DECISION_FEE_ASSESSED || type == TL_DECISION_ALLOCATION;
}

/* A reversal names its own entry, then the payment's. */
static uint64_t reversed_by(const struct tl_decision *decision)
{
    struct tl_list inputs = decision->inputs;
    struct tl_input input;
    uint64_t first = UINT64_MAX;

    while (tl_list_next(&inputs, &tl_input_record, &input))
        first = input.leaf < first ? input.leaf : first;
    return first;
}

static bool voids_answer(uint16_t type, const union tl_body *body)
{
    const bool voids = type == TL_DECISION_DENIED || type == TL_DECISION_DUPLICATE ||
                       type == TL_DECISION_DEFERRED ||
                       ((type == TL_DECISION_VIOLATION || type == TL_DECISION_ALERT) &&
                        tl_finding_voids(body->finding.why));

    return voids && (body->finding.about == TL_ENTRY_ACDV_RESPONSE ||
                     body->finding.about == TL_ENTRY_ACDV_ANSWER);
}

static void note_reporting(struct tl_metro2_leaf *item, const struct tl_past_leaf *leaf)
{
    const struct tl_bytes aud = tl_bytes_str(TL_METRO2_AUD_REF);

    item->voids_answer = voids_answer(item->type, &leaf->body);
    item->correction =
        item->type == TL_ENTRY_FURNISH_CORRECT ||
        (item->type == TL_ENTRY_FURNISH_DELETE && leaf->entry.ext_ref.len > aud.len &&
         memcmp(leaf->entry.ext_ref.ptr, aud.ptr, aud.len) == 0);
    item->bureaus = tl_bureaus_named(item->type, &leaf->body);
    if (item->type == TL_ENTRY_FURNISHED)
        item->cycle = leaf->body.furnished.cycle;
    if (item->type == TL_ENTRY_ACDV_RESPONSE || item->type == TL_ENTRY_ACDV_ANSWER) {
        const uint8_t outcome = item->type == TL_ENTRY_ACDV_ANSWER ? leaf->body.acdv_result.outcome
                                                                   : leaf->body.acdv_answer.outcome;

        item->fraud = outcome == TL_ACDV_DELETE_FRAUD;
        item->deletes = item->fraud || outcome == TL_ACDV_DELETE;
    }
}

void tl_metro2_leaf_add(struct tl_metro2_export *export, const struct tl_past_leaf *leaf)
{
    bool decided = leaf->leaf.kind == TL_LEAF_DECISION;
    const struct tl_id *id = decided ? &leaf->decision.case_id : &leaf->entry.case_id;
    struct tl_metro2_leaf *item;

    if (tl_id_is_zero(id))
        return;
    item = TL_APPENDED(export->leaf, export->leaves, export->leaf_cap);
    *item = (struct tl_metro2_leaf){.case_id = *id,
                                    .index = leaf->index,
                                    .type = decided ? leaf->decision.type : leaf->entry.type,
                                    .decided = decided,
                                    .date = decided ? leaf->decision.date : leaf->entry.value_date,
                                    .received_minor = received(leaf)};
    tl_merkle_leaf(&item->hash, leaf->bytes);
    item->moves_money = moves_money(item->type);
    item->undated =
        item->type == TL_ENTRY_TAKEN_OVER && leaf->body.taken_over.paid_on == TL_DATE_NONE;
    item->bankruptcy =
        item->type == TL_ENTRY_BANKRUPTCY_FILED ||
        (item->type == TL_DECISION_ALERT && leaf->body.finding.about == TL_ENTRY_BANKRUPTCY_FILED);
    if (item->received_minor < 0)
        item->reverses = reversed_by(&leaf->decision);
    note_reporting(item, leaf);
    if (item->type == TL_DECISION_PLACEMENT_ACCEPTED) {
        item->agency = leaf->body.placement.agency;
        item->placed_minor = leaf->body.placement.balance_minor;
    }
}

TL_ORDER(by_case, struct tl_metro2_leaf, TL_ASC(case_id), TL_ASC(index));

void tl_metro2_leaves_sort(struct tl_metro2_export *export, size_t first)
{
    if (export->leaves > first + 1u)
        TL_SORT(export->leaf + first, export->leaves - first, by_case);
}

/* ---- a tradeline ------------------------------------------------------- */

/* Whole dollars. */
static bool put_received(const struct tl_metro2_export *export, struct tl_metro2_line *line)
{
    const int64_t sum = tl_metro2_received(export, &line->case_id, line->since_on, line->as_of);

    return tl_metro2_set_number(line->base, TL_METRO2_BASE_ACTUAL_PAYMENT_AMOUNT,
                                (uint64_t)(sum / 100));
}

static bool put_stamp(const struct tl_metro2_export *export, struct tl_metro2_line *line)
{
    struct tl_civil day = tl_date_to_civil(line->as_of);
    char stamp[32];

    TL_FORMAT(stamp, "%02d%02d%04d235959", (int)day.month, (int)day.day, (int)day.year);
    return tl_metro2_set_text(line->base, TL_METRO2_BASE_TIME_STAMP, tl_bytes(stamp, 14)) &&
           tl_metro2_set_number(line->base, TL_METRO2_BASE_PROCESSING_INDICATOR, 1) &&
           tl_metro2_set_number(line->base, TL_METRO2_BASE_CORRECTION_INDICATOR,
                                export->correction ? 1 : 0);
}

static void put_corrections(const struct tl_metro2_export *export, struct tl_metro2_line *line)
{
    const struct tl_metro2_side_row *row =
        tl_metro2_side_row(export->side, &line->case_id, TL_METRO2_BASE);
    const struct tl_bytes corrections = row != NULL ? row->corrections : TL_BYTES_NONE;
    const char *wrong = tl_metro2_months_correct(line->base, corrections, line->as_of);
    const int32_t backdated_on = tl_metro2_backdated_on(export, &line->case_id);
    uint32_t doubtful = 0;

    if (wrong != NULL)
        tl_metro2_leave_out(line, "its " TL_METRO2_CORRECTIONS " in the side file %s", wrong);
    else if (backdated_on != TL_DATE_NONE)
        doubtful = tl_metro2_months_doubt(line->base, corrections, backdated_on);
    if (doubtful != 0) /* it is before the months that a payoff has taken out */
        line->doubtful = doubtful;
}

void tl_metro2_export_finish(const struct tl_metro2_export *export, struct tl_metro2_line *line)
{
    if (!put_received(export, line) || !put_stamp(export, line))
        line->left_out = "an amount does not fit";
    else if (line->deleted == NULL)
        put_corrections(export, line);
}

enum tl_status tl_metro2_export_at(struct tl_metro2_export *export,
                                   const struct tl_past_point *point)
{
    struct tl_bytes reporter = export->profile->reporter;
    struct tl_member found;
    int member = tl_genesis_find(point->genesis, reporter, &found);

    if (member < 0)
        return tl_why_set(export->why, TL_ERR_NOT_FOUND,
                          "the profile's reporter '%.*s' is not a member of this ledger",
                          (int)reporter.len, (const char *)reporter.ptr);
    export->point = *point;
    export->member = (uint32_t)member;
    return TL_OK;
}

/* ---- the file ---------------------------------------------------------- */

struct metro2_writer {
    struct tl_metro2_export *export;
    struct tl_metro2_totals totals;
    struct tl_metro2_record record;
    uint64_t number;
    const struct tl_metro2_sink *sink;
    struct tl_metro2_line *line; /* being written */
    struct tl_why *why;
    bool own_ecoa[TL_METRO2_SEGMENTS_MAX];
    uint8_t behind[TL_METRO2_SEGMENTS_MAX][256];
    uint8_t out[TL_METRO2_RECORD_MAX];
};

/* Each record has its own salt, so that showing one to its consumer tells nothing of the others. */
static void line_hash(const struct tl_metro2_export *export, struct tl_metro2_line *line,
                      struct tl_bytes record)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/tradeline-salt/v1");
    tl_hasher_put(&hasher, tl_bytes(export->seed.b, sizeof export->seed.b));
    tl_hasher_put(&hasher, tl_bytes(line->case_id.b, TL_ID_BYTES));
    tl_hasher_put(&hasher, record);
    tl_hasher_done(&hasher, &line->salt);
    tl_metro2_hash(&line->record_hash, &line->salt, record);
}

static enum tl_status put_record(struct metro2_writer *w, bool counted, struct tl_metro2_line *line)
{
    enum tl_metro2_form form = w->export->form;
    struct tl_buf out = tl_buf(w->out, sizeof w->out);

    tl_metro2_seal(&w->record, form);
    w->record.ending = form == TL_METRO2_LINES ? TL_METRO2_END_LF : TL_METRO2_END_NONE;
    tl_metro2_write(&out, &w->record, form);
    if (out.full)
        return tl_why_set(w->why, TL_ERR_LIMIT, "a record is longer than %u bytes",
                          TL_METRO2_RECORD_MAX);
    if (counted)
        tl_metro2_count(&w->totals, &w->record);
    w->number++;
    if (line != NULL)
        line_hash(w->export, line, tl_buf_bytes(&out));
    return w->sink->put(w->sink->host, tl_buf_bytes(&out));
}

/* A file is not older than its newest tradeline. */
static int32_t created_on(const struct tl_metro2_export *export)
{
    int32_t date = export->point.closed_on;

    for (size_t i = 0; i < export->lines; i++) {
        if (export->line[i].left_out == NULL && export->line[i].as_of > date)
            date = export->line[i].as_of;
    }
    return export->has_created ? export->created_on : date;
}

static enum tl_status put_header(struct metro2_writer *w)
{
    const struct tl_metro2_export *export = w->export;
    uint8_t *header = w->record.first;
    int32_t created = created_on(export);
    enum tl_status status;

    tl_metro2_begin(&w->record, TL_METRO2_HEADER);
    status = tl_metro2_fill(header, TL_METRO2_HEADER, &export->profile->doc,
                            export->profile->header, w->why);
    if (status != TL_OK)
        return status;
    if (!tl_metro2_set_date(header, TL_METRO2_HEADER_ACTIVITY_DATE, export->point.closed_on) ||
        !tl_metro2_set_date(header, TL_METRO2_HEADER_DATE_CREATED, created))
        return tl_why_set(w->why, TL_ERR_RANGE, "a date does not fit the header");
    return put_record(w, true, NULL);
}

static bool gives(const struct tl_metro2_side *side, const struct tl_metro2_side_row *row,
                  enum tl_metro2_field of_j1, enum tl_metro2_field of_j2)
{
    return tl_metro2_side_gives(side, row, of_j1) || tl_metro2_side_gives(side, row, of_j2);
}

/* The vault's row that a row of the side file adds to.  One with a full name may be about another
 * person, who must not get this one's numbers. */
static const struct tl_metro2_side_row *row_below(const struct tl_metro2_export *export,
                                                  const struct tl_metro2_side_row *row)
{
    if (gives(export->side, row, TL_METRO2_J1_SURNAME, TL_METRO2_J2_SURNAME) &&
        gives(export->side, row, TL_METRO2_J1_FIRST_NAME, TL_METRO2_J2_FIRST_NAME))
        return NULL;
    if (row != tl_metro2_side_row(export->side, &row->case_id, row->kind))
        return NULL;
    return tl_metro2_side_row(&export->people, &row->case_id, row->kind);
}

static enum tl_status put_row(struct metro2_writer *w, const struct tl_metro2_side *side,
                              const struct tl_metro2_side_row *row)
{
    const char *field = "";

    if (row != NULL && !tl_metro2_side_set(w->behind[w->record.count], side, row, &field))
        return tl_why_set(w->why, TL_ERR_RANGE,
                          "%s in the side file does not fit its Metro 2 field", field);
    tl_metro2_tell_row(w->line, side, row);
    w->own_ecoa[w->record.count] |=
        gives(side, row, TL_METRO2_J1_ECOA_CODE, TL_METRO2_J2_ECOA_CODE);
    return TL_OK;
}

static bool gives_creditor(const struct tl_metro2_export *export, const struct tl_id *id)
{
    const struct tl_metro2_side *const sides[] = {export->side, &export->people};
    bool given = false;

    for (size_t i = 0; i < TL_COUNT(sides); i++)
        given =
            given || tl_metro2_side_gives(sides[i], tl_metro2_side_row(sides[i], id, TL_METRO2_K1),
                                          TL_METRO2_K1_ORIGINAL_CREDITOR_NAME);
    return given;
}

/* The profile has one creditor for all accounts, which would be wrong for a host's clients. */
static enum tl_status name_client(const struct metro2_writer *w, uint8_t *segment)
{
    struct tl_workspace *ws = w->export->ws;
    const uint32_t client = w->line->owner;
    struct tl_json *name = NULL;
    const char *misfit = "is not known";

    if (!tl_is_guest(client) || gives_creditor(w->export, &w->line->case_id))
        return TL_OK;
    /* A buyer is not the original creditor. */
    if (ws != NULL && ws->client != NULL && ws->records.db != NULL &&
        tl_guest_kind_of(client) == TL_GUEST_CREDITOR)
        name = tl_creditor_name(ws, &w->line->case_id, client, NULL);
    if (name != NULL)
        misfit = tl_metro2_misfit(segment, TL_METRO2_K1_ORIGINAL_CREDITOR_NAME,
                                  tl_bytes_str(tl_json_chars(name)));
    tl_json_free(name);
    return misfit == NULL || w->line->deleted != NULL
               ? TL_OK
               : tl_why_set(w->why, TL_ERR_RANGE,
                            "its OriginalCreditorName %s; give it in the side file or the vault",
                            misfit);
}

/* A segment behind a base: the profile's fields, then the vault's, then those of a side row. */
static enum tl_status add_segment(struct metro2_writer *w, enum tl_metro2_kind kind,
                                  const struct tl_yaml_node *node,
                                  const struct tl_metro2_side *side,
                                  const struct tl_metro2_side_row *row)
{
    const struct tl_metro2_export *export = w->export;
    uint8_t *segment = w->behind[w->record.count];
    enum tl_status status = TL_OK;

    if (w->record.count + 2u > TL_METRO2_SEGMENTS_MAX)
        return tl_why_set(w->why, TL_ERR_LIMIT, "a case has more than %u segments",
                          TL_METRO2_SEGMENTS_MAX);
    tl_metro2_blank(segment, kind);
    if (node != NULL)
        status = tl_metro2_fill(segment, kind, &export->profile->doc, node, w->why);
    if (status == TL_OK && kind == TL_METRO2_K1) {
        tl_metro2_classify(segment, (enum tl_debt_kind)w->line->kind);
        status = name_client(w, segment);
    }
    w->own_ecoa[w->record.count] = false;
    if (status == TL_OK && row != NULL && side == export->side)
        status = put_row(w, &export->people, row_below(export, row));
    if (status == TL_OK)
        status = put_row(w, side, row);
    tl_metro2_tell_zip(w->line, segment, kind);
    if (status == TL_OK && !tl_metro2_append(&w->record, kind, segment))
        status = tl_why_set(w->why, TL_ERR_LIMIT, "a record has too many segments");
    return status;
}

static enum tl_status add_rows(struct metro2_writer *w, const struct tl_metro2_line *line,
                               enum tl_metro2_kind kind, const struct tl_yaml_node *node,
                               const struct tl_metro2_side *side)
{
    size_t count;
    const struct tl_metro2_side_row *row = tl_metro2_side_find(side, &line->case_id, &count);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++)
        if (row[i].kind == kind)
            status = add_segment(w, kind, node, side, &row[i]);
    return status;
}

/* The profile's own segments stand behind every base; those the vault fills only
 * where it has somebody. */
static bool by_profile_alone(const struct tl_metro2_export *export, enum tl_metro2_kind kind)
{
    for (size_t i = 0; i < export->profile->wanteds; i++) {
        if (export->profile->wanted[i].kind == kind)
            return false;
    }
    return true;
}

/* Segments of one kind: those of the side file, else the vault's, else the profile's. */
static enum tl_status add_kind(struct metro2_writer *w, const struct tl_metro2_line *line,
                               enum tl_metro2_kind kind)
{
    const struct tl_metro2_export *export = w->export;
    const struct tl_yaml_node *node =
        export->profile->segments != NULL
            ? tl_yaml_get(export->profile->segments, tl_name_of(&tl_metro2_kind_names, kind))
            : NULL;
    uint32_t before = w->record.count;
    enum tl_status status = add_rows(w, line, kind, node, export->side);

    if (status == TL_OK && w->record.count == before)
        status = add_rows(w, line, kind, node, &export->people);
    if (status == TL_OK && w->record.count == before && node != NULL &&
        (by_profile_alone(export, kind) || (kind == TL_METRO2_K1 && tl_is_guest(line->owner))))
        status = add_segment(w, kind, node, NULL, NULL);
    return status;
}

static bool has_kind(const struct tl_metro2_record *record, enum tl_metro2_kind kind)
{
    for (uint32_t i = 0; i < record->count; i++)
        if (record->behind[i].kind == kind)
            return true;
    return false;
}

/* A debt that was sold names its buyer, whoever wrote the side file. */
static enum tl_status add_buyer(struct metro2_writer *w, const struct tl_metro2_line *line)
{
    const char *member = line->buyer;
    const struct tl_metro2_export *export = w->export;
    uint8_t *segment = w->behind[w->record.count];
    const struct tl_yaml_node *name =
        export->profile->names != NULL ? tl_yaml_get(export->profile->names, member) : NULL;
    struct tl_bytes said = name != NULL ? name->text : tl_bytes_str(member);

    if (member[0] == '\0' || has_kind(&w->record, TL_METRO2_K2))
        return TL_OK;
    tl_metro2_blank(segment, TL_METRO2_K2);
    if (!tl_metro2_set_number(segment, TL_METRO2_K2_PURCHASED_INDICATOR, 2) ||
        !tl_metro2_set_words(segment, TL_METRO2_K2_PURCHASED_NAME, said) ||
        !tl_metro2_append(&w->record, TL_METRO2_K2, segment))
        return tl_why_set(w->why, TL_ERR_RANGE, "the name of buyer '%s' does not fit", member);
    return TL_OK;
}

static enum tl_status mark_debtors(struct metro2_writer *w)
{
    struct tl_metro2_person person[TL_METRO2_SEGMENTS_MAX + 1u] = {
        {TL_METRO2_BASE, w->record.first, true}};
    size_t count = 1;
    const char *wrong;

    for (uint32_t i = 0; i < w->record.count; i++) {
        const enum tl_metro2_kind kind = w->record.behind[i].kind;

        if (kind == TL_METRO2_J1 || kind == TL_METRO2_J2)
            person[count++] = (struct tl_metro2_person){kind, w->behind[i], w->own_ecoa[i]};
    }
    wrong = tl_metro2_debtors_mark(w->line, person, count);
    return wrong != NULL ? tl_why_set(w->why, TL_ERR_RANGE, "%s", wrong) : TL_OK;
}

static enum tl_status put_line(struct metro2_writer *w, struct tl_metro2_line *line)
{
    enum tl_status status = TL_OK;

    w->line = line;
    tl_metro2_begin(&w->record, TL_METRO2_BASE);
    memcpy(w->record.first + 4, line->base + 4, TL_METRO2_MAIN_BYTES - 4u);
    for (uint32_t k = TL_METRO2_J1; k <= TL_METRO2_N1 && status == TL_OK; k++) {
        status = add_kind(w, line, (enum tl_metro2_kind)k);
        if (status == TL_OK && k == TL_METRO2_K2)
            status = add_buyer(w, line);
    }
    line->number = w->number + 1u;
    if (status == TL_OK)
        status = mark_debtors(w);
    if (status == TL_OK)
        tl_corrections_apply(w->export, line, &w->record);
    if (status == TL_OK)
        status = put_record(w, true, line);
    if (status != TL_ERR_RANGE && status != TL_ERR_LIMIT)
        return status;
    tl_metro2_leave_out(line, "%s", w->why->text); /* nothing of it is in the file */
    return TL_OK;
}

enum tl_status tl_metro2_export_write(struct tl_metro2_export *export,
                                      const struct tl_metro2_sink *sink, struct tl_why *why)
{
    struct metro2_writer *w = tl_mem_new(1, sizeof *w);
    enum tl_status status;

    w->export = export;
    w->sink = sink;
    w->why = why;
    status = put_header(w);
    for (size_t i = 0; i < export->lines && status == TL_OK; i++)
        if (export->line[i].left_out == NULL)
            status = put_line(w, &export->line[i]);
    if (status == TL_OK) {
        tl_metro2_trailer(&w->record, &w->totals, export->form);
        status = put_record(w, false, NULL);
    }
    tl_mem_free_wiped(w, sizeof *w);
    return status;
}

void tl_metro2_export_free(struct tl_metro2_export *export)
{
    for (size_t i = 0; i < export->lines; i++) {
        tl_mem_free(export->line[i].said);
        tl_mem_free(export->line[i].deleted);
        tl_mem_free(export->line[i].case_record);
    }
    tl_json_free(export->approved);
    tl_json_free(export->corrections);
    export->approved = export->corrections = NULL;
    tl_metro2_side_free(&export->people);
    tl_mem_free_wiped(export->line, export->lines * sizeof *export->line);
    tl_mem_free(export->leaf);
    export->line = NULL;
    export->leaf = NULL;
    export->lines = export->leaves = 0;
}
