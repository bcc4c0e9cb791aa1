/* Decides what a guest may see of its own account. */
#include "private.h"

#include "base/mem.h"
#include "client/vault_read.h"
#include "people/follow.h"
#include "reporting/table.h"
#include "timeline/line.h"

#include "tl/case_timeline.h"
#include "tl/deadlines.h"
#include "tl/vault_record.h"

/* ---- records ---- */

/* Of its host's entries and of decisions, a guest is told of these. */
static const char told[] =
    "AGREEMENT TAKEN_OVER CHARGE FEE_ASSESSED ADJUSTMENT PAYMENT PAYMENT_SHARE CANCEL_DEBT "
    "CHARGED_OFF NOTICE DEMAND_LETTER VALIDATION_NOTICE LEGAL_NOTICE CONTACT_ATTEMPT "
    "CONTACT_INBOUND PROMISE_TO_PAY PROMISE_KEPT PROMISE_BROKEN PLAN_ACCEPT PLAN_CHOSEN "
    "PLAN_CUSTOM PLAN_CHANGE PLAN_END PLAN_COMPLETED PLAN_BROKEN INSTALMENT_MISSED "
    "SETTLEMENT_OFFER "
    "SETTLEMENT_COUNTER SETTLEMENT_ACCEPT SETTLEMENT_CHOSEN SETTLEMENT_COMPLETED SETTLEMENT_VOID "
    "HARDSHIP DISPUTE_OPENED DISPUTE_RESOLVED VERIFICATION_SENT CREDITOR_REQUEST HOLD_SET "
    "HOLD_RELEASE OPT_OUT CEASE_COMMUNICATION REFUSAL_TO_PAY WRONG_NUMBER ATTORNEY_REPRESENTED "
    "ATTORNEY_ENDED DECEASED BANKRUPTCY_FILED BANKRUPTCY_DISMISSED BANKRUPTCY_DISCHARGED "
    "SCRA_ACTIVE SCRA_ENDED IDTHEFT_REPORT PROTECTION_ENDED LEGAL_RELEASE SUIT_FILED SERVED "
    "FORWARDED COST_ADVANCED GARNISHMENT JUDGMENT DISMISSED SATISFIED PLACEMENT_RETURN "
    "PLACEMENT_REJECT PLACEMENT_RECALL RECALL_NOTICE "
    "DOCUMENT_ATTACHED DOCUMENT_WITHDRAWN ERASED";
/* Under an agency, these may be about the money of its predecessor. */
static const char told_to_owner[] =
    "PAYMENT_REVERSAL UNDO REFUND_DUE REFUND_PAID ALLOCATION INTEREST_ACCRUED BALANCE_ADJUSTED";
/* Each names its agency. */
static const char of_agency[] = "PLACEMENT_ACCEPTED PLACEMENT_RECALLED COMMISSION_DUE";
/* What else an agency may have whole.  Other entries can refer to a predecessor's. */
static const char whole_for_agency[] = "PAYMENT PLACEMENT_RECALL SETTLEMENT_OFFER "
                                       "SETTLEMENT_ACCEPT LEGAL_RELEASE";

/* The host has taken it over from another debt of the person, which may be another client's. */
#define REPEATS_OPT_OUT "(l.type = 'OPT_OUT' AND coalesce(l.ref, '') LIKE '" TL_MATCH_REF "%')"

struct walk {
    const struct tl_guest_view *v;
    const struct tl_guest_record_visitor *visitor;
};

bool tl_client_is_told(const char *type)
{
    return tl_guest_is_among(type, told) || tl_guest_is_among(type, told_to_owner);
}

static bool is_rival(const struct tl_guest_view *v, const char *party)
{
    uint32_t guest;

    return tl_guest_find(tl_bytes_str(party), &guest) && guest != v->guest;
}

static bool shows_to_agency(const struct tl_guest_view *v, struct tl_guest_record *r)
{
    /* The owner has undone an entry of the agency's, and its note may say anything. */
    if (strcmp(r->type, "OVERRULE") == 0)
        return tl_json_has_str(r->body, "member", v->name.id);
    r->whole = tl_guest_is_among(r->type, whole_for_agency);
    /* A promise or plan that a decision judges may be a predecessor's. */
    r->figures = r->entry;
    return tl_guest_is_among(r->type, told);
}

/* `inside`: it came during a placement with the guest. */
static bool shows(const struct tl_guest_view *v, struct tl_guest_record *r, const char *author,
                  bool inside)
{
    r->own = r->entry && strcmp(author, v->name.id) == 0;
    r->whole = r->figures = true;
    if (r->own)
        return true;
    if (tl_guest_is_among(r->type, of_agency))
        return tl_json_has_str(r->body, "agency", v->client ? v->host : v->name.id);
    r->whole = r->figures = false;
    if (is_rival(v, author))
        return false;
    if (!v->client)
        return (inside || strcmp(r->type, "OVERRULE") == 0) && shows_to_agency(v, r);
    /* A share tells of the payer's other debts. */
    r->whole = r->figures = strcmp(r->type, "PAYMENT_SHARE") != 0;
    return tl_client_is_told(r->type);
}

/* A death or bankruptcy can come from another debt, and is then an alert.  A client is told the
 * fact, but not whose debt it came from. */
static bool shows_relayed(const struct tl_guest_view *v, struct tl_guest_record *r,
                          const struct tl_cell *rule)
{
    const int64_t about = tl_json_get_int(r->body, "about");

    if (!v->client || strcmp(r->type, "ALERT") != 0 ||
        !tl_bytes_eq(rule->bytes, tl_bytes_str("engine.person")) ||
        (about != TL_ENTRY_DECEASED && about != TL_ENTRY_BANKRUPTCY_FILED))
        return false;
    r->type = tl_type_find((uint16_t)about)->name;
    return true;
}

static bool take_leaf(const struct walk *w, const struct tl_db_row *row)
{
    struct tl_json *body =
        tl_book_body(w->v->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    char author[TL_MEMBER_ID_MAX + 1u];
    char date[11];
    char type[40];
    struct tl_guest_record record = {
        .leaf = (uint64_t)tl_row_int(row, "leaf"),
        .date = date,
        .type = type,
        .body = body,
        .corrects = tl_cell_is(tl_row_cell(row, "rule"), "engine.commission_corrected"),
        .entry = tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str("entry"))};
    bool more = true;

    TL_ROW_COPY(date, row, "date");
    TL_ROW_COPY(type, row, "type");
    TL_ROW_COPY(author, row, "author");
    if (shows_relayed(w->v, &record, tl_row_cell(row, "rule")) ||
        shows(w->v, &record, author, row->cell[6].number != 0))
        more = w->visitor->visit(w->visitor->host, &record);
    tl_json_free(body);
    return more;
}

void tl_guest_records_each(const struct tl_guest_view *v, const char *account,
                           const struct tl_guest_record_visitor *visitor)
{
    TL_EACH_ROW (
        row, v->book->db,
        "SELECT l.leaf, l.date, l.kind, l.type, l.author, l.body, (SELECT count(*) FROM"
        " placement p WHERE p.case_id = l.case_id AND p.agency = ? AND p.leaf <= l.leaf AND"
        " l.leaf <= coalesce(p.ended_leaf, l.leaf)), l.rule FROM leaf l WHERE l.case_id = ? AND"
        " l.void = 0 AND NOT " REPEATS_OPT_OUT " ORDER BY l.leaf",
        TL_VALUES(v->name.id, account))
        if (!take_leaf(&(struct walk){v, visitor}, row))
            break;
}

/* A record that the database lacks counts as one. */
bool tl_guest_is_rivals(const struct tl_guest_view *v, int64_t leaf)
{
    return tl_db_number(v->book->db,
                        "SELECT count(*) FROM leaf WHERE leaf = ? AND (author = ? OR"
                        " substr(coalesce(author, ''), 1, 6) <> 'guest_')",
                        TL_VALUES(leaf, v->name.id), 0) == 0;
}

/* ---- the debtor ---- */

struct debtors {
    const char *owner; /* its id, which the vault has in place of a creditor's name */
    struct tl_json **row;
    const char *fields;
    const char *prefix;
};

static void take_person(void *host, size_t index, const struct tl_answer *answer)
{
    struct debtors *d = host;
    struct tl_personal person;
    struct tl_personal_field field;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &person, answer->body) != TL_OK)
        return;
    while (tl_list_next(&person.fields, &tl_personal_field_record, &field)) {
        TL_TEXT(key, "%s%.*s", d->prefix, (int)field.name.len, (const char *)field.name.ptr);

        if (field.value.len > 0 && !tl_bytes_eq(field.value, tl_bytes_str(d->owner)) &&
            tl_guest_is_among(key + strlen(d->prefix), d->fields))
            tl_json_set(d->row[index], key, tl_json_text(field.value));
    }
}

enum tl_status tl_guest_debtors_add(const struct tl_guest_view *v, const struct tl_json *rows,
                                    const char *fields, const char *prefix)
{
    struct tl_id *id = tl_mem_new(tl_json_count(rows) + 1u, sizeof *id);
    struct debtors d = {.owner = v->client ? v->name.id : v->host,
                        .row = tl_mem_new(tl_json_count(rows) + 1u, sizeof(struct tl_json *)),
                        .fields = fields,
                        .prefix = prefix};
    struct tl_vault_reading reading = {id, 0, TL_GUEST_PURPOSE, take_person, &d};
    enum tl_status status = TL_OK;

    TL_EACH_ITEM (row, rows)
        if ((v->client || tl_json_get_bool(row, "held")) &&
            tl_unhex(id[reading.count].b, TL_ID_BYTES, tl_json_get_str(row, "case")))
            d.row[reading.count++] = tl_json_keep(row);
    if (reading.count > 0)
        status = tl_vault_read_each(v->ws->client, &reading, v->why);
    for (size_t i = 0; i < reading.count; i++)
        tl_json_free(d.row[i]);
    tl_mem_free(d.row);
    tl_mem_free(id);
    return status;
}

static void add_words(struct tl_line *line, const char *first, const char *rest)
{
    if (line->text[0] != '\0')
        tl_line_add(line, "; ");
    tl_line_add(line, first);
    tl_line_add(line, rest);
}

static void add_wishes(struct tl_line *line, const struct tl_debtor *d, const char *whose)
{
    char text[80];

    for (uint8_t channel = 0; channel < TL_CHANNELS; channel++) {
        TL_FORMAT(text, "no contact by %s", tl_name_of(&tl_channel_names, channel));
        if ((d->closed >> channel & 1u) != 0)
            add_words(line, whose, text);
    }
    if (d->wrong_number)
        add_words(line, whose, "wrong phone number");
    if (d->no_work)
        add_words(line, whose, "no contact at work");
    TL_FORMAT(text, "no contact from %02u:%02u to %02u:%02u", d->quiet_from_min / 60u,
              d->quiet_from_min % 60u, d->quiet_to_min / 60u, d->quiet_to_min % 60u);
    if (d->quiet_from_min != d->quiet_to_min)
        add_words(line, whose, text);
    for (unsigned day = 0; day < 7; day++) {
        TL_FORMAT(text, "no contact on %.3s", &"MonTueWedThuFriSatSun"[3 * day]);
        if ((d->quiet_days >> day & 1u) != 0)
            add_words(line, whose, text);
    }
}

/* What the person refused on another client's debt binds the host, and is none of this client's
 * business. */
static void keep_own_wishes(const struct tl_guest_view *v, const struct tl_case *c,
                            struct tl_facets *facets)
{
    bool relayed = false; /* an opt-out or a wrong number has come from another debt */
    uint32_t closed = 0;  /* by entries on the client's own accounts */
    bool wrong_number = false;
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&c->id));

    TL_FEW_ROWS (
        row, v->book->db,
        "SELECT l.type, l.body, l.leaf, CASE WHEN " REPEATS_OPT_OUT
        " THEN 1 ELSE 0 END AS repeated FROM leaf l WHERE l.void = 0 AND"
        " (l.rule = 'engine.person' OR l.type IN ('OPT_OUT', 'WRONG_NUMBER', 'ADDRESS')) AND "
        "l.case_id IN"
        " (SELECT CAST(? AS TEXT) UNION SELECT u.case_id FROM tie t JOIN tie u ON u.mark = "
        "t.mark JOIN case_now o"
        " ON o.case_id = u.case_id WHERE t.case_id = ? AND o.owner = ?)",
        TL_VALUES(id, id, v->name.id)) {
        struct tl_json *body =
            tl_book_body(v->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const int64_t about = tl_json_get_int(body, "about");
        uint8_t channel;

        if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("ALERT")) ||
            tl_row_int(row, "repeated") != 0)
            relayed = relayed || tl_row_int(row, "repeated") != 0 || about == TL_ENTRY_OPT_OUT ||
                      about == TL_ENTRY_ADDRESS;
        else if (!tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("OPT_OUT")))
            wrong_number = wrong_number || tl_json_get(body, "basis") == NULL ||
                           tl_json_has_str(body, "basis",
                                           tl_name_of(&tl_address_basis_names, TL_ADDRESS_WRONG));
        else if (tl_name_find(&tl_channel_names, tl_bytes_str(tl_json_get_str(body, "channel")),
                              &channel))
            closed |= tl_channels_refused(channel);
        tl_json_free(body);
    }
    for (uint32_t i = 0; i < tl_facets_debtors(facets) && relayed; i++) {
        facets->debtor[i].d.closed &= (uint16_t)closed;
        facets->debtor[i].d.wrong_number = facets->debtor[i].d.wrong_number && wrong_number;
    }
}

static bool has_wishes(const struct tl_facets *facets)
{
    bool any = false;

    for (uint32_t i = 0; i < tl_facets_debtors(facets); i++)
        any = any || facets->debtor[i].d.closed != 0 || facets->debtor[i].d.wrong_number;
    return any;
}

static void add_holds(struct tl_line *line, uint32_t holds, const char *whose)
{
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++)
        if ((holds >> hold & 1u) != 0)
            add_words(line, whose, tl_hold_title(tl_name_of(&tl_hold_names, hold)));
}

static void add_restrictions(const struct tl_guest_view *v, struct tl_json *row,
                             const struct tl_case *c)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_line line = {.currency = c->currency};

    add_holds(&line, c->holds, "");
    tl_facets_read(facets, c->facets);
    if (v->client && has_wishes(facets))
        keep_own_wishes(v, c, facets);
    for (uint32_t i = 0; i < tl_facets_debtors(facets); i++) {
        const char *whose = i > 0 ? "joint debtor: " : "";

        add_holds(&line, facets->debtor[i].d.holds & ~c->holds, whose);
        add_wishes(&line, &facets->debtor[i].d, whose);
        if (facets->debtor[i].d.waiting.count > 0)
            add_words(&line, whose, "no contact until a report about the person is checked");
    }
    tl_line_set(&line, row, "restrictions");
    tl_mem_free(facets);
}

/* A plan or settlement binds whoever holds the debt.  A promise was made to one collector. */
static void add_arrangement(const struct tl_guest_view *v, const struct tl_guest_account *account)
{
    const struct tl_case *c = &account->c;
    struct tl_line line = {.currency = c->currency};

    if (c->deal == TL_DEAL_SETTLEMENT || c->deal == TL_DEAL_PLAN) {
        tl_line_add(&line, c->deal == TL_DEAL_PLAN ? "installments of " : "settlement for ");
        tl_line_money(&line, c->deal_minor);
        tl_line_add(&line, c->deal == TL_DEAL_PLAN ? " from " : " by ");
        tl_line_day(&line, c->deal_down_minor != 0 ? c->deal_then_on : c->deal_due_on);
    } else if (c->promise_on != TL_DATE_NONE && tl_promise_counted(c) < c->promise_minor &&
               (v->client || c->promise_leaf > (uint64_t)account->placement)) {
        tl_line_add(&line, "promised ");
        tl_line_money(&line, c->promise_minor);
        tl_line_add(&line, " by ");
        tl_line_day(&line, c->promise_on);
    }
    tl_line_set(&line, account->row, "arrangement");
}

struct tl_court_duty tl_guest_court_duty(const struct tl_guest_view *v,
                                         const struct tl_guest_account *account)
{
    struct tl_court_duty duty = {NULL, TL_DATE_NONE, TL_DATE_NONE};
    struct tl_court_dates dates;
    struct tl_facets *facets;

    if (tl_guest_kind_of(v->guest) != TL_GUEST_LAW_FIRM || !account->held ||
        account->c.legal == TL_LEGAL_NONE)
        return duty;
    facets = tl_mem_new(1, sizeof *facets);
    tl_facets_read(facets, account->c.facets);
    dates = tl_court_dates_of(v->book, &account->c);
    duty = tl_court_duty_of(&account->c, &facets->f, &dates, false);
    tl_mem_free(facets);
    return duty;
}

void tl_guest_standing_add(const struct tl_guest_view *v, const struct tl_guest_account *account)
{
    const struct tl_case *c = &account->c;
    const struct tl_court_duty duty = tl_guest_court_duty(v, account);

    if (!account->has_case)
        return;
    TL_SET(account->row, TL_DAY("due_on", c->due_on), TL_INT("principal_minor", c->principal_minor),
           TL_BYTES("jurisdiction", c->jurisdiction));
    add_restrictions(v, account->row, c);
    add_arrangement(v, account);
    if (c->legal != TL_LEGAL_NONE)
        tl_json_set_str(account->row, "suit", tl_name_of(&tl_legal_names, c->legal));
    if (duty.rule != NULL)
        tl_json_set_str(account->row, "suit_next", tl_court_duty_text(duty.rule));
    tl_json_set_day(account->row, "suit_deadline_on", duty.deadline_on);
    if (account->held && c->settle_percent != 0)
        tl_json_set_int(account->row, "settle_from_minor",
                        (tl_case_balance(c) * c->settle_percent + 99) / 100);
}
