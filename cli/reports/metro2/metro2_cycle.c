/* The export as an operation: reads its inputs, chooses the source, and answers. */
#include "metro2_disputes.h"
#include "tl/bureaus.h"

#include "metro2_delivery.h"
#include "metro2_history.h"
#include "private.h"

#include "tl/file.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "facts/facts.h"
#include "gate/gate.h"
#include "mapping/case_name.h"
#include "reporting/casebook.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"

static const struct tl_column columns[] = {
    TL_COLUMN("record", "record", NUMBER),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("account", "account", TEXT, .personal = true),
    TL_COLUMN("status", "status", TEXT, .rank = 1),
    TL_COLUMN("balance", "balance, USD", NUMBER, .rank = 3),
    TL_COLUMN("first_delinquency", "first delinquency", DATE),
    TL_COLUMN("history", "history", TEXT),
    TL_COLUMN("leaves", "sources", NUMBER),
    TL_COLUMN("left_out", "skipped because", TEXT, .rank = 1),
    TL_COLUMN("changed", "normalized", TEXT, .rank = 4),
    TL_COLUMN("deleted", "deleted because", TEXT, .rank = 2),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("check_history", "check history from", TEXT, .rank = 2),
    TL_COLUMN("finished", "finished by an earlier file", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("unknown", "unknown fact", WORD, .rank = 2, .sparse = true),
    TL_COLUMN("for_counsel", "for counsel", FLAG, .rank = 2, .sparse = true),
    TL_COLUMN_END};
static const struct tl_shape tl_bureau_export_shape = {
    "metro2.export", "Tradelines", {{.list = true, .columns = columns}}};

struct cycle {
    struct tl_workspace *ws;
    const struct tl_bureau_export_request *request;
    struct tl_casebook *book; /* NULL: the ledger is replayed */
    struct tl_metro2_profile_file profile;
    struct tl_metro2_side side;
    struct tl_metro2_index before;
    struct tl_id *only;
    struct tl_metro2_export export;
    bool gated; /* it is the member's own file */
    struct tl_gate gate;
};

/* ---- inputs ------------------------------------------------------------ */

static void previous_take(struct cycle *cycle, const struct tl_metro2_record *record)
{
    struct tl_metro2_summary summary;
    int32_t date;

    if (tl_metro2_summarize(record, &summary)) {
        (void)tl_metro2_index_add(&cycle->before, &summary);
    } else if (record->kind == TL_METRO2_HEADER &&
               tl_metro2_date(record->first, TL_METRO2_HEADER_ACTIVITY_DATE, &date) &&
               date != TL_DATE_NONE) {
        const struct tl_civil month = tl_date_to_civil(date);

        cycle->export.before_cycle = (uint32_t)(month.year * 100 + month.month);
    }
}

static enum tl_status previous_read(struct cycle *cycle, struct tl_why *why)
{
    const char *path = cycle->request->previous;
    struct tl_metro2_record *record;
    struct tl_metro2_file file;
    enum tl_status status = tl_metro2_file_open(&file, path, tl_workspace_listener(cycle->ws), why);

    if (status != TL_OK)
        return status;
    record = tl_mem_new(1, sizeof *record);
    cycle->before.by_next = true;
    while ((status = tl_metro2_file_next(&file, record, why)) == TL_OK)
        previous_take(cycle, record);
    if (status == TL_ERR_PARTIAL)
        (void)tl_why_field(why, status, "previous", "cannot read a record of '%s'", path);
    tl_metro2_file_close(&file);
    tl_mem_free(record);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static void note_first(void *host, const struct tl_metro2_finding *finding)
{
    struct tl_metro2_finding *first = host;

    if (first->number == 0)
        *first = (struct tl_metro2_finding){.number = finding->number, .rule = finding->rule};
}

/* True facts can break a rule of the format, and then a bureau rejects the record. */
static enum tl_status warn_of_findings(struct cycle *cycle, struct tl_why *why)
{
    struct tl_metro2_finding first = {.number = 0};
    struct tl_metro2_record *record;
    struct tl_metro2_check check;
    struct tl_metro2_file file;
    enum tl_status status = tl_metro2_file_open(&file, cycle->request->file, NULL, why);

    if (status != TL_OK)
        return status;
    record = tl_mem_new(1, sizeof *record);
    tl_metro2_check_init(&check, note_first, &first);
    while ((status = tl_metro2_file_next(&file, record, why)) == TL_OK)
        tl_metro2_check_record(&check, record);
    tl_metro2_file_close(&file);
    tl_mem_free_wiped(record, sizeof *record);
    if (check.findings > 0)
        tl_warn(tl_workspace_listener(cycle->ws), "metro2_findings",
                "findings that a bureau may reject: %" PRIu64 ", such as %s in record %" PRIu64,
                check.findings, tl_metro2_rule_id(first.rule), first.number);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static enum tl_status blame(struct tl_why *why, const char *field, enum tl_status status)
{
    if (status != TL_OK && why->field == NULL)
        why->field = field;
    return status;
}

static enum tl_status files_read(struct cycle *cycle, struct tl_why *why)
{
    const struct tl_bureau_export_request *request = cycle->request;
    enum tl_status status = tl_metro2_profile_load(&cycle->profile, request->profile, why);

    if (status != TL_OK)
        return blame(why, "profile", tl_why_wrap(why, status, "cannot use the profile"));
    if (request->vault && cycle->profile.wanteds == 0 && !cycle->profile.standard)
        return tl_why_field(why, TL_ERR_USAGE, "vault",
                            "profile '%s' does not map vault fields to Metro 2 fields",
                            request->profile);
    if (request->side != NULL)
        status = tl_metro2_side_load(&cycle->side, cycle->ws, request->side, request->map, why);
    if (status != TL_OK)
        return blame(why, "side",
                     tl_why_wrap(why, status, "cannot use side file '%s'", request->side));
    return request->previous != NULL ? previous_read(cycle, why) : TL_OK;
}

static enum tl_status only_read(struct cycle *cycle, struct tl_why *why)
{
    const struct tl_bureau_export_request *request = cycle->request;
    enum tl_status status = TL_OK;

    if (request->only_count > 0)
        cycle->only = tl_mem_new(request->only_count, sizeof *cycle->only);
    cycle->export.only = cycle->only;
    cycle->export.only_count = request->only_count;
    for (size_t i = 0; i < request->only_count && status == TL_OK; i++) {
        const struct tl_case_name name = {request->only[i], request->map};

        /* The mapping is there for the side file too, so it must not turn an id into another. */
        if (tl_case_named(&cycle->only[i], name.name, NULL) != TL_OK)
            status = tl_workspace_case(cycle->ws, &name, &cycle->only[i], why);
    }
    return status;
}

static enum tl_status request_check(const struct tl_bureau_export_request *request,
                                    struct tl_why *why)
{
    if (request->file == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "file", "no file is named");
    if (tl_file_exists(request->file))
        return tl_why_field(why, TL_ERR_IO, "file",
                            "cannot export to '%s': the file already exists", request->file);
    if (request->profile == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "profile", "no profile is named");
    if (request->side == NULL && !request->vault)
        return tl_why_field(why, TL_ERR_USAGE, "side",
                            "personal data must come from the vault or a side file");
    return TL_OK;
}

/* ---- tradelines -------------------------------------------------------- */

/* The node judges for the key's member only, so another reporter's file needs a replay. */
static enum tl_status book_open(struct cycle *cycle, struct tl_why *why)
{
    struct tl_client *client = NULL;
    struct tl_why absent = {0};
    struct tl_member found;
    uint32_t place = 0;
    int reporter;
    enum tl_status status = tl_workspace_client(cycle->ws, &client, why);

    if (status == TL_OK)
        status = tl_client_place(client, &place, why);
    if (status != TL_OK)
        return status;
    reporter = tl_genesis_find(tl_names(client), cycle->profile.reporter, &found);
    if (reporter >= 0 && (uint32_t)reporter != place)
        return TL_OK;
    return tl_workspace_book_if_any(cycle->ws, &cycle->book, &absent, why);
}

static enum tl_status gather(struct cycle *cycle, struct tl_why *why)
{
    const struct tl_ledger_source *source = &cycle->request->source;
    struct tl_past_source past;
    enum tl_status status = TL_OK;

    if (cycle->ws->config.ledger == NULL && source->height == 0 && source->memory_mib == 0)
        status = book_open(cycle, why);
    if (status != TL_OK)
        return status;
    if (cycle->book != NULL)
        return tl_metro2_from_book(&cycle->export, cycle->book);
    status = tl_workspace_past(cycle->ws, source, &past, why);
    if (status == TL_OK)
        status = tl_metro2_from_replay(&cycle->export, &past);
    if (status == TL_ERR_DENIED)
        status = blame(why, "source",
                       tl_why_wrap(why, status, "cannot replay the ledger for reporter '%.*s'",
                                   (int)cycle->profile.reporter.len,
                                   (const char *)cycle->profile.reporter.ptr));
    return status;
}

static bool is_own(const struct cycle *cycle)
{
    return cycle->gated &&
           tl_bytes_eq(cycle->profile.reporter, tl_bytes_str(cycle->ws->key.member));
}

/* The member's own file obeys the facts in its vault, also if the people come from a side file. */
static enum tl_status people_read(struct cycle *cycle, struct tl_why *why)
{
    struct tl_metro2_export *export = &cycle->export;
    struct tl_client *client = NULL;
    enum tl_status status = TL_OK;

    if (!export->asked_vault && !is_own(cycle)) {
        for (size_t i = 0; i < export->lines; i++)
            tl_metro2_apply_facts(export, &export->line[i], NULL);
        return TL_OK;
    }
    if (is_own(cycle))
        status = tl_metro2_unknown_read(export, cycle->gate.records, why);
    if (status == TL_OK)
        status = tl_workspace_client(cycle->ws, &client, why);
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_metro2_people_read(export, client, why),
                             "cannot read personal data from the vault");
    /* An earlier height says nothing of what stands now. */
    if (status == TL_OK && is_own(cycle) && cycle->request->source.height == 0)
        status = tl_metro2_unknown_keep(export, cycle->gate.records, why);
    return status;
}

/* ---- the bureaus on the ledger ----------------------------------------- */

/* Without names, the file is for all of them.  Under older rules none gets records. */
static enum tl_status bureaus_read(struct cycle *cycle, struct tl_why *why)
{
    const struct tl_bureau_export_request *request = cycle->request;
    struct tl_client *client = NULL;
    enum tl_status status;

    if (!cycle->gated && request->bureau_count == 0)
        return TL_OK;
    status = tl_workspace_client(cycle->ws, &client, why);
    if (status == TL_OK && request->bureau_count > 0)
        status = tl_rules_need_type(client, TL_ENTRY_METRO2_SENT, why);
    else if (status == TL_OK)
        status = tl_names_renew(client, why);
    if (status != TL_OK || !tl_metro2_are_delivered(client))
        return status;
    status = tl_metro2_bureaus(client, request->bureaus, request->bureau_count,
                               &cycle->export.bureaus, why);
    /* The contract denies a report that names a suspended bureau, and the others would get none. */
    if (request->bureau_count == 0)
        cycle->export.bureaus &= ~tl_names_epoch(client)->suspended;
    return status;
}

static void leave_out_strangers(struct tl_metro2_export *export)
{
    for (size_t i = 0; i < export->lines && export->bureaus != 0; i++)
        if (export->line[i].left_out == NULL &&
            tl_metro2_line_bureaus(export, &export->line[i]) == 0)
            export->line[i].left_out = "only other bureaus have this tradeline";
}

static enum tl_status seed_read(struct cycle *cycle, struct tl_why *why)
{
    struct tl_records *records = cycle->gate.records;

    tl_db_begin(records->db);
    tl_stored_seed(records, tl_metro2_cycle(&cycle->export), &cycle->export.seed);
    return tl_records_commit(records->db, why);
}

/* The reports are recorded by now, so a failure must not look like one that needs a new export. */
static enum tl_status deliver(const struct cycle *cycle)
{
    struct tl_why cause = {0};

    if (cycle->export.bureaus == 0 || tl_metro2_send(cycle->ws, &cause) == TL_OK)
        return TL_OK;
    tl_warn(tl_workspace_listener(cycle->ws), "unsent",
            "the file is recorded, but has not left for the bureaus on the ledger: %s", cause.text);
    return TL_ERR_PARTIAL;
}

/* ---- the gate ---------------------------------------------------------- */

static enum tl_status refuse(const struct tl_gate_verdict *verdict, struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_PARTIAL, "held", "credit reports are on hold: %s",
                        verdict->text);
}

static enum tl_status gate_open(struct cycle *cycle, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    const enum tl_status status = tl_gate_open(&cycle->gate, cycle->ws, NULL, why);

    if (status != TL_OK || !cycle->request->record)
        return status;
    if (!tl_gate_check(&cycle->gate, TL_GATE_ESCALATE, NULL, &verdict))
        (void)tl_gate_prove(&cycle->gate);
    return tl_gate_check(&cycle->gate, TL_GATE_ESCALATE, NULL, &verdict) ? refuse(&verdict, why)
                                                                         : TL_OK;
}

/* A file that is not recorded is a draft, which may be made all the same. */
static void warn_of_holds(struct cycle *cycle)
{
    struct tl_gate_verdict verdict;
    bool held = tl_gate_check(&cycle->gate, TL_GATE_ESCALATE, NULL, &verdict);

    for (size_t i = 0; i < cycle->export.lines && !held; i++)
        held =
            tl_gate_check(&cycle->gate, TL_GATE_ESCALATE, &cycle->export.line[i].case_id, &verdict);
    if (held)
        tl_warn(tl_workspace_listener(cycle->ws), NULL, "balances may be too high: %s",
                verdict.text);
}

/* A deletion only helps the consumer, so it never waits. */
static void leave_out_held(struct cycle *cycle)
{
    for (size_t i = 0; i < cycle->export.lines; i++) {
        struct tl_metro2_line *line = &cycle->export.line[i];
        struct tl_gate_verdict verdict;

        if (line->left_out != NULL || line->deleted != NULL ||
            !tl_gate_check_debt(&cycle->gate, TL_GATE_ESCALATE, &line->case_id, &verdict))
            continue;
        tl_mem_free(line->said);
        line->left_out = line->said = tl_mem_copy(verdict.text, strlen(verdict.text));
    }
}

static enum tl_status clear(struct cycle *cycle, const struct tl_clearance **clearance,
                            struct tl_why *why)
{
    struct tl_gate_verdict verdict;

    *clearance = tl_gate_clear(&cycle->gate, TL_GATE_ESCALATE, NULL, &verdict);
    if (*clearance == NULL)
        return refuse(&verdict, why);
    leave_out_held(cycle);
    return seed_read(cycle, why);
}

static enum tl_status record(struct cycle *cycle, const struct tl_clearance *clearance,
                             struct tl_why *why)
{
    struct tl_client *client = NULL;
    enum tl_status status = tl_workspace_client(cycle->ws, &client, why);

    tl_clearance_require(clearance, TL_GATE_ESCALATE);
    if (status == TL_OK)
        status = tl_metro2_keep(&cycle->export, cycle->request->file, cycle->gate.records, why);
    if (status == TL_OK)
        status = tl_metro2_export_record(&cycle->export, client, why);
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        *why = (struct tl_why){0}; /* the listener heard what the contract objected to */
        return deliver(cycle) == TL_OK ? status : TL_ERR_PARTIAL;
    }
    (void)tl_why_wrap(why, status, "cannot record what was furnished");
    why->field = "record";
    return status;
}

/* ---- the answer -------------------------------------------------------- */

static struct tl_json *text_of(const struct tl_metro2_line *line, enum tl_metro2_field field)
{
    return tl_json_text(tl_metro2_trimmed(line->base, field));
}

static struct tl_json *row_of(const struct tl_metro2_export *export,
                              const struct tl_metro2_line *line)
{
    struct tl_json *row = tl_json_object();
    uint64_t balance = 0;
    size_t leaves;
    int32_t dofd;
    char date[11];

    (void)tl_metro2_export_leaves(export, &line->case_id, &leaves);
    tl_json_set(row, "case", tl_json_hex(tl_bytes(line->case_id.b, TL_ID_BYTES)));
    if (line->unknown != 0)
        tl_json_set_str(row, "unknown", tl_blocker_code(tl_blocker_first(line->unknown)));
    tl_json_set_flag(row, "for_counsel", line->banned);
    if (line->left_out != NULL) {
        tl_json_set_str(row, "left_out", line->left_out);
        tl_json_set_flag(row, "finished", line->sent_before);
        return row;
    }
    TL_SET(row, TL_INT("record", (int64_t)line->number),
           TL_TREE("account", text_of(line, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER)),
           TL_TREE("status", text_of(line, TL_METRO2_BASE_ACCOUNT_STATUS)));
    if (tl_metro2_number(line->base, TL_METRO2_BASE_CURRENT_BALANCE, &balance))
        tl_json_set_int(row, "balance", (int64_t)balance);
    if (tl_metro2_date(line->base, TL_METRO2_BASE_DATE_FIRST_DELINQUENCY, &dofd) &&
        dofd != TL_DATE_NONE) {
        tl_date_text(date, dofd);
        tl_json_set_str(row, "first_delinquency", date);
    }
    TL_SET(row, TL_TREE("history", text_of(line, TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE)),
           TL_INT("leaves", (int64_t)leaves), TL_FILLED("changed", line->changed));
    tl_json_set_given(row, "deleted", line->deleted);
    if (line->doubtful != 0) {
        TL_FORMAT(date, "%" PRIu32, line->doubtful);
        tl_json_set_str(row, "check_history", date);
    }
    return row;
}

static void warn_of_absent(const struct cycle *cycle)
{
    const struct tl_metro2_export *export = &cycle->export;

    for (size_t i = 0; i < export->only_count; i++) {
        size_t at = 0;

        while (at < export->lines &&
               memcmp(export->line[at].case_id.b, export->only[i].b, TL_ID_BYTES) != 0)
            at++;
        if (at == export->lines)
            tl_warn(tl_workspace_listener(cycle->ws), NULL,
                    "case '%s' is not in the file: the ledger has no such case that this reporter "
                    "may report",
                    cycle->request->only[i]);
    }
}

/* The bureaus would keep such an account as it is, for years. */
static void warn_of_dropped(const struct cycle *cycle)
{
    const size_t dropped = tl_metro2_dropped(&cycle->export);

    if (cycle->only == NULL && dropped > 0)
        tl_warn(tl_workspace_listener(cycle->ws), NULL,
                "%zu unpaid accounts of '%s' are not in this file: their numbers match no case "
                "of this reporter, or a later file was recorded",
                dropped, cycle->request->previous);
}

static void warn_of_waived(const struct cycle *cycle)
{
    const struct tl_metro2_export *export = &cycle->export;
    size_t waived = 0;

    for (size_t i = 0; i < export->lines; i++)
        waived += export->line[i].left_out == NULL && export->line[i].waived;
    if (waived > 0)
        tl_warn(tl_workspace_listener(cycle->ws), NULL,
                "%zu tradelines are in the file only because the profile says `report: all`: "
                "their policy has not made them eligible, or has no law for their state",
                waived);
}

/* The bureaus replace an account's history with the one in the file. */
static void warn_of_restarts(const struct cycle *cycle)
{
    const struct tl_metro2_export *export = &cycle->export;
    size_t restarts = 0;

    for (size_t i = 0; i < export->lines; i++)
        restarts += export->line[i].left_out == NULL && export->line[i].restarts;
    if (restarts > 0)
        tl_warn(tl_workspace_listener(cycle->ws), "restarts",
                "%zu accounts that you reported before start a new payment history, because no "
                "previous file has them",
                restarts);
}

/* 15 USC 1681s-2(a)(2).  The case's record does not say how late it was in earlier months. */
static void warn_of_doubts(const struct cycle *cycle)
{
    const struct tl_metro2_export *export = &cycle->export;
    size_t doubts = 0;

    for (size_t i = 0; i < export->lines; i++)
        doubts += export->line[i].left_out == NULL && export->line[i].doubtful != 0;
    if (doubts > 0)
        tl_warn(tl_workspace_listener(cycle->ws), "check_history",
                "payment histories whose late months now say no data, because a backdated "
                "payment or adjustment put them in doubt: %zu",
                doubts);
}

static void warn_of_facts(const struct cycle *cycle)
{
    const struct tl_listener *listener = tl_workspace_listener(cycle->ws);
    const struct tl_metro2_export *export = &cycle->export;
    size_t unknown = 0;
    size_t banned = 0;

    for (size_t i = 0; i < export->lines; i++) {
        unknown += export->line[i].unknown != 0 && export->line[i].deleted == NULL;
        banned += export->line[i].banned;
    }
    if (unknown > 0)
        tl_warn(listener, "unknown_facts",
                "tradelines that stand at the bureaus although a fact of the debt is unknown: %zu",
                unknown);
    if (banned > 0)
        tl_warn(listener, NULL,
                "medical debts that were reported, and whose state now bans that: %zu; ask counsel "
                "before you collect them, because some states void a debt that was reported under "
                "the ban",
                banned);
    if (export->unread > 0)
        tl_warn(listener, NULL,
                "tradelines that were judged without the facts in the vault, because this key may "
                "not read them: %zu",
                export->unread);
}

/* Rule FC-07.  The export skips an account whose notice is overdue. */
static void warn_of_notices(const struct cycle *cycle)
{
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};
    struct tl_why ignored = {0};
    int64_t due = 0;

    if (!cycle->request->record || cycle->book == NULL || tl_metro2_is_agency(&cycle->export))
        return;
    if (tl_workspace_book_if_any(cycle->ws, &book, &absent, &ignored) == TL_OK && book != NULL)
        due = tl_db_number(
            book->db, "SELECT count(*) FROM deadline WHERE kind = 'negative_notice' AND member = ?",
            TL_VALUES(cycle->ws->key.member), 0);
    if (due > 0)
        tl_warn(tl_workspace_listener(cycle->ws), "negative_notice",
                "consumers who must still be told of a negative report: %" PRId64, due);
}

static void sum_up(const struct cycle *cycle, size_t left_out)
{
    const struct tl_listener *listener = tl_workspace_listener(cycle->ws);
    const struct tl_metro2_export *export = &cycle->export;
    size_t changed = 0;

    for (size_t i = 0; i < export->lines; i++)
        changed += export->line[i].left_out == NULL && export->line[i].changed[0] != '\0';
    warn_of_absent(cycle);
    warn_of_dropped(cycle);
    warn_of_waived(cycle);
    warn_of_restarts(cycle);
    warn_of_doubts(cycle);
    warn_of_facts(cycle);
    warn_of_notices(cycle);
    if (!cycle->request->record && cycle->book != NULL && tl_metro2_is_agency(export) &&
        export->lines > left_out)
        tl_warn(listener, "unrecorded",
                "this file is not recorded; an agency can correct an account after payment or "
                "recall only if the ledger shows that it reported it");
    tl_inform(listener, NULL, "as of height %" PRIu64 ": %zu tradelines, %zu left out",
              export->point.height, export->lines - left_out, left_out);
    if (changed > 0)
        tl_inform(listener, NULL,
                  "%zu tradelines have normalized values (GARCIA for García, 02139 for 2139); the "
                  "list names the fields",
                  changed);
}

static enum tl_status answer(const struct cycle *cycle, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_metro2_export *export = &cycle->export;
    size_t left_out = 0;
    enum tl_status status = tl_emit_begin(sink, &tl_bureau_export_shape, why);

    for (size_t i = 0; i < export->lines && status == TL_OK; i++) {
        struct tl_json *row = row_of(export, &export->line[i]);

        if (cycle->book != NULL)
            tl_casebook_own(cycle->book, row);
        left_out += export->line[i].left_out != NULL;
        status = tl_emit_row(sink, 0, row, why);
    }
    if (status == TL_OK)
        status = tl_emit_end(sink, why);
    if (status != TL_OK)
        return status;
    sum_up(cycle, left_out);
    return left_out > 0 ? TL_ERR_PARTIAL : TL_OK;
}

static enum tl_status run(struct cycle *cycle, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_clearance *clearance = NULL;
    enum tl_status told;
    enum tl_status status = only_read(cycle, why);

    if (status == TL_OK)
        status = files_read(cycle, why);
    if (status == TL_OK && cycle->gated)
        status = gate_open(cycle, why);
    if (status == TL_OK)
        status = bureaus_read(cycle, why);
    if (status == TL_OK)
        status = gather(cycle, why);
    if (status == TL_OK)
        tl_metro2_numbers_check(&cycle->export);
    if (status == TL_OK)
        status = people_read(cycle, why);
    if (status == TL_OK)
        status = tl_corrections_read(&cycle->export, why);
    if (status == TL_OK && cycle->request->record)
        status = clear(cycle, &clearance, why);
    else if (status == TL_OK && cycle->gated)
        warn_of_holds(cycle);
    if (status != TL_OK)
        return status;
    leave_out_strangers(&cycle->export);
    tl_metro2_people_fill(&cycle->export);
    status = tl_metro2_save(&cycle->export, cycle->request->file, why);
    if (status == TL_OK)
        status = warn_of_findings(cycle, why);
    if (status != TL_OK)
        return status;

    *why = (struct tl_why){0}; /* the result explains what was skipped */
    if (cycle->request->record)
        status = record(cycle, clearance, why);
    if (status != TL_OK && status != TL_ERR_PARTIAL)
        return status;
    told = answer(cycle, sink, why);
    return told == TL_OK ? status : told;
}

enum tl_status tl_bureau_export(struct tl_workspace *ws,
                                const struct tl_bureau_export_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct cycle cycle = {.ws = ws, .request = request};
    enum tl_status status = request_check(request, why);

    /* An export from files alone needs no member, and records nothing. */
    cycle.gated = ws->config.ledger == NULL || request->record || request->vault;
    if (status == TL_OK && cycle.gated)
        status = tl_workspace_may_send(ws, why);
    if (status != TL_OK)
        return status;
    cycle.export = (struct tl_metro2_export){.profile = &cycle.profile,
                                             .side = &cycle.side,
                                             .ws = ws,
                                             .asked_vault = request->vault,
                                             .before = &cycle.before,
                                             .form = request->packed   ? TL_METRO2_PACKED
                                                     : request->blocks ? TL_METRO2_BLOCKS
                                                                       : TL_METRO2_LINES,
                                             .has_created = request->created.given,
                                             .created_on = request->created.days,
                                             .correction = request->correction,
                                             .why = why};
    tl_random(cycle.export.seed.b, sizeof cycle.export.seed.b);
    status = run(&cycle, sink, why);
    tl_metro2_export_free(&cycle.export);
    tl_mem_free(cycle.only);
    tl_metro2_index_free(&cycle.before);
    tl_metro2_side_free(&cycle.side);
    tl_metro2_profile_free(&cycle.profile);
    return status;
}
