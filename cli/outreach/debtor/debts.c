/* Tells a debtor how each debt stands, and how its balance came about. */
#include "left.h"
#include "links.h"

#include "autopay/authorization.h"
#include "autopay/installments.h"
#include "base/mem.h"
#include "base/today.h"
#include "cases/growth.h"
#include "db/db_json.h"
#include "mapping/opening_mark.h"
#include "pipeline/disclosures.h"
#include "pipeline/jobs.h"
#include "pipeline/state_table.h"
#include "pipeline/state_words.h"
#include "records/gate_holds.h"
#include "records/wording.h"
#include "reporting/known_balance.h"
#include "workspace/certain.h"
#include "workspace/creditor.h"
#include "workspace/payer_figures.h"

#include "tl/case.h"

#define HOLD(NAME) (1u << TL_HOLD_##NAME)

struct debt_notice {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_json *wording;
    uint32_t self;
    uint8_t debtor;
    const char *name;        /* the visitor's */
    const char *area;        /* likewise */
    struct tl_due_list list; /* its last is the debt that is being told */
    bool opening_doubted;    /* of that debt */
    struct tl_positions *positions;
    struct tl_json *rows;
};

static void set_creditor(const struct debt_notice *t, struct tl_json *row, const struct tl_case *c)
{
    struct tl_json *name = tl_creditor_name(t->ws, &c->id, c->owner, NULL);

    tl_json_set_flag(row, "own", name == NULL && c->owner == t->self);
    if (name == NULL && c->owner == t->self)
        name = tl_own_name(t->ws);
    tl_json_set_flag(row, "unnamed", name == NULL);
    tl_json_set(row, "creditor", name != NULL ? name : tl_json_str("the creditor"));
}

/* A debt that is paid leaves its agency, whose copy of the case then stays as it was before.  The
 * last records that the agency saw tell how it ended. */
static const char *last_state_of(const struct debt_notice *t, const struct tl_case *c)
{
    struct tl_json *last = tl_db_json_rows(
        t->book->db,
        "SELECT body FROM leaf WHERE case_id = ? AND void = 0 AND type IN ('STAGE_CHANGED',"
        " 'PAYMENT_REVERSAL') ORDER BY leaf DESC LIMIT 1",
        TL_VALUES(TL_ID_TEXT(&c->id)));
    const char *text = tl_json_get_chars(tl_json_at(last, 0), "body");
    struct tl_json *body = text != NULL ? tl_json_try(tl_bytes_str(text)) : NULL;
    const char *stage = tl_json_get_chars(body, "to");
    const char *state = stage != NULL && strcmp(stage, "paid") == 0      ? "paid"
                        : stage != NULL && strcmp(stage, "settled") == 0 ? "settled"
                                                                         : "moved";

    tl_json_free(body);
    tl_json_free(last);
    return strcmp(state, "paid") == 0 && tl_debt_was_written_off(t->book, &c->id) ? "closed"
                                                                                  : state;
}

/* Of a debt that has left, only the postings tell that the books lowered it. */
static bool is_cleared(const struct debt_notice *t, const struct tl_case *c, bool has_left)
{
    if (!has_left)
        return tl_debt_end_of(c) == TL_DEBT_CLEARED;
    return tl_db_number(t->book->db,
                        "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM posting WHERE"
                        " case_id = ? AND kind = 'unexplained'",
                        TL_VALUES(TL_ID_TEXT(&c->id)), 0) < 0;
}

static const char *state_of(const struct debt_notice *t, const struct tl_case *c)
{
    const enum tl_debt_end end = tl_debt_end_of(c);

    if (end == TL_DEBT_PAID || end == TL_DEBT_CLEARED || end == TL_DEBT_SETTLED)
        return end == TL_DEBT_SETTLED ? "settled" : "paid";
    if (c->holder != t->self || c->stage == TL_STAGE_SOLD)
        return "moved";
    return end == TL_DEBT_OPEN ? "open" : "closed";
}

/* NULL: nothing forbids a prompt to pay.  A manual hold can stand for any protection that the
 * assistant read of, also for a safety concern. */
static const char *quiet_of(const struct tl_due *due, uint32_t holds, bool disputed)
{
    static const struct {
        uint32_t holds;
        const char *word;
    } causes[] = {
        {HOLD(BANKRUPTCY_STAY) | HOLD(DISCHARGED), "bankruptcy"},
        {HOLD(DECEASED), "death"},
        {HOLD(IDTHEFT_BLOCK) | HOLD(TRAFFICKING_BLOCK), "identity_theft"},
        {HOLD(ATTORNEY), "attorney"},
        {HOLD(CEASE), "cease"},
        {HOLD(DISPUTE_VALIDATION), "dispute"},
        {HOLD(TIMEBARRED), "time_barred"},
        {HOLD(FRAUD_INVESTIGATION) | HOLD(REGULATOR) | HOLD(MORATORIUM_UK) | HOLD(MANUAL), "hold"}};

    if (due->extinguished)
        return "extinguished";
    for (size_t i = 0; i < TL_COUNT(causes); i++)
        if ((holds & causes[i].holds) != 0)
            return causes[i].word;
    return disputed                 ? "dispute"
           : due->barred            ? "time_barred"
           : due->undecided != NULL ? "hold"
                                    : NULL;
}

/* Unlike a notice, the page has every payment, and from the opening on a line for what raised the
 * balance.  Without a known date, its first line has none.  It starts from a later date only for a
 * consumer, whose notices do.  The day of the last payment would hide every payment, so it serves
 * only once a validation notice has named it. */
static void set_itemization(const struct debt_notice *t, struct tl_json *row,
                            const struct tl_case *c, const struct tl_due *due)
{
    static const struct tl_stated_itemization doubt = {.part[TL_STATED_TYPE] = TL_OPENING_UNKNOWN};
    const struct tl_itemization found = tl_itemize(t->book, c, t->opening_doubted ? &doubt : NULL);
    const bool told = found.by != TL_ITEMISED_PAYMENT || c->validation_until_on != TL_DATE_NONE;
    const bool known =
        found.state == TL_ITEMIZATION_KNOWN && (found.from_opening || (due->consumer && told));
    struct tl_sums sums = found.sums;

    if (known && !found.from_opening) {
        sums.paid_minor += due->credit_minor;
        tl_json_set_bool(row, "itemized_later", true);
    } else {
        const int64_t rise = due->sums.owed_minor - due->credit_minor + c->paid_minor -
                             c->principal_charged_minor - due->sums.interest_minor -
                             due->sums.fees_minor;

        sums = due->sums;
        sums.itemised_minor = c->principal_charged_minor;
        sums.paid_minor = c->paid_minor;
        sums.credits_minor = rise < 0 ? -rise : 0;
        tl_json_set_positive(row, "raised_minor", rise);
    }
    tl_json_set_flag(row, "opening_doubted",
                     !tl_known_balance(t->book, c, t->opening_doubted).opening);
    if (known)
        tl_json_set_day(row, "itemized_on", found.on);
    TL_SET(row, TL_INT("itemized_minor", sums.itemised_minor),
           TL_INT("interest_minor", sums.interest_minor), TL_INT("fees_minor", sums.fees_minor),
           TL_INT("paid_minor", sums.paid_minor), TL_INT("credits_minor", sums.credits_minor));
}

struct figures_reader {
    struct tl_positions *positions;
    struct tl_json *figures;
};

static bool take_figures(void *host, const struct tl_receivable *item)
{
    const struct figures_reader *reader = host;
    const struct tl_payer_figures figures = tl_figures_of_case(reader->positions, item);

    tl_figures_set(reader->figures, &figures);
    return false;
}

static struct tl_json *figures_of(const struct debt_notice *t, const struct tl_case *c)
{
    struct figures_reader reader = {t->positions, tl_json_object()};

    tl_receivables_each(t->book, &(struct tl_receivables_query){.case_id = TL_ID_TEXT(&c->id)},
                        take_figures, &reader);
    return reader.figures;
}

static void set_sums(const struct debt_notice *t, struct tl_json *row, const struct tl_case *c,
                     const struct tl_due *due)
{
    const int32_t closed_on = t->book->closed_on;
    const bool accrues = tl_case_owed(c, closed_on + 366) != due->sums.owed_minor;
    const struct tl_position position = tl_position_of(t->positions, &c->id);

    tl_json_set_int(row, "owed_minor", due->sums.owed_minor);
    /* Interest is known only as far as the ledger's calendar has come. */
    TL_SET(row, TL_DAY("owed_on", accrues ? closed_on + 1 : tl_today()),
           TL_DAY("due_on", c->due_on), TL_DAY("opened_on", c->opened_on),
           TL_FLAG("accrues", accrues), TL_TREE("figures", figures_of(t, c)));
    tl_json_set_positive(row, "growth", due->growth);
    TL_SET(row, TL_FLAG("fees_grow", (due->growth & TL_GROWS_BY_FEES) != 0),
           TL_FLAG("interest_grows", !accrues && (due->growth & TL_GROWS_BY_INTEREST) != 0),
           TL_FLAG("credit_only", c->principal_charged_minor == 0 && c->due_on == TL_DATE_NONE));
    if (c->advance_minor > 0 && c->deal == TL_DEAL_NONE)
        tl_json_set_int(row, "past_due_minor",
                        tl_undisputed(c, tl_greater(due->sums.owed_minor - c->advance_minor, 0)));
    tl_json_set_positive(row, "covered_minor", position.covered_minor);
    tl_json_set_positive(row, "credit_minor", position.credit_minor);
    if (!position.only_listed)
        tl_json_set_positive(row, "refundable_minor",
                             tl_credit_offered(t->positions, &c->id, position.refundable_minor));
    set_itemization(t, row, c, due);
}

static void set_disclosure(const struct debt_notice *t, struct tl_json *row,
                           const struct tl_due *due)
{
    const char *name = tl_json_get_chars(t->wording, "name");
    const char *creditor = tl_json_get_chars(row, "creditor");

    if (creditor != NULL)
        tl_json_set(
            row, "disclosure",
            tl_disclosure_whole(t->wording, due,
                                &(struct tl_disclosure_names){name != NULL ? name : "this company",
                                                              creditor, t->area}));
}

/* A page cannot wait, so it does without a row whose facts are missing. */
static void set_state_words(const struct debt_notice *t, struct tl_json *row,
                            const struct tl_due *due)
{
    struct tl_state_occasion occasion = tl_state_occasion_of(due);
    struct tl_json *both = tl_json_object();
    struct tl_state_lack lacks;
    struct tl_json *words;

    if (t->area[0] != '\0')
        TL_COPY(occasion.area, t->area);
    occasion.channel = "portal";
    occasion.day = tl_today();
    occasion.first = occasion.never_waits = true;
    occasion.name = tl_json_get_chars(t->wording, "name");
    occasion.creditor = tl_json_get_chars(row, "creditor");
    words = tl_state_words(tl_json_get(t->wording, "states"), &occasion, &lacks);
    tl_json_set(both, "en", tl_state_words_plain(words, false));
    tl_json_set(both, "es", tl_state_words_plain(words, true));
    if (words != NULL)
        tl_json_set(row, "state_words", tl_json_keep(both));
    tl_json_free(both);
    tl_json_free(words);
}

static void set_deal(struct tl_json *row, const struct tl_case *c)
{
    if (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT)
        tl_json_set_str(row, "deal", c->deal == TL_DEAL_PLAN ? "plan" : "settlement");
    else if (c->broken_deal != TL_DEAL_NONE)
        tl_json_set_str(row, "ended", c->broken_deal == TL_DEAL_PLAN ? "plan" : "settlement");
}

/* A card's authorization ends with its arrangement. */
static void set_autopay(const struct debt_notice *t, struct tl_json *row, const struct tl_case *c,
                        const struct tl_facet *facet)
{
    const struct tl_authorization given = tl_authorization_of(t->book, &c->id);

    if (given.by_card && tl_json_get(row, "deal") == NULL)
        return;
    if (tl_authorization_most(&given, facet) == 0) {
        /* A stop on another debt of the plan was the debtor's own, unless a return made it. */
        if (given.ours && (facet->debits_stopped || !given.stopped))
            tl_json_set_str(row, "autopay", "lapsed");
        return;
    }
    tl_json_set_str(row, "autopay", given.by_card ? "card" : "bank");
    tl_json_set_day(row, "autopay_from", facet->autopay_from_on);
}

/* The open offer that one payment accepts. */
static void set_offer(struct tl_json *row, const struct tl_policy *policy, const struct tl_case *c)
{
    if (c->standing_offer_minor > 0 && c->standing_offer_minor < tl_case_balance(c) &&
        c->standing_offer_until_on >= tl_today()) {
        tl_json_set_positive(row, "offer_minor", c->standing_offer_minor);
        tl_json_set_day(row, "offer_by", c->standing_offer_until_on);
    }
    if (policy == NULL || !policy->waiting || c->deal != TL_DEAL_SETTLEMENT_OFFERED ||
        c->deal_step == TL_STEP_LISTED || c->deal_minor >= tl_case_balance(c) ||
        c->deal_due_on < tl_today() || c->deal_expires_on < tl_today())
        return;
    tl_json_set_positive(row, "offer_minor", c->deal_minor);
    tl_json_set_day(row, "offer_by", c->deal_due_on);
}

/* The pages of a plan are closed for a time-barred debt, so its own page has the terms. */
static void set_agreed(const struct debt_notice *t, struct tl_json *row, const struct tl_case *c)
{
    const struct tl_installments parts = tl_installments_of(t->book, c);
    int64_t total = 0;

    for (size_t i = 0; i < parts.count; i++)
        total += parts.item[i].amount_minor;
    tl_json_set_positive(row, "agreed_minor", total);
    if (parts.count > 0)
        tl_json_set_day(row, "agreed_by", parts.item[parts.count - 1u].due_on);
    tl_mem_free(parts.item);
}

static void set_course(const struct debt_notice *t, struct tl_json *row, const struct tl_case *c,
                       const struct tl_due *due)
{
    const struct tl_facets *facets = tl_outlook_of(t->list.outlook, c).facets;
    const uint32_t holds =
        c->holds | (c->unconfirmed ? HOLD(MANUAL) : 0u) |
        (facets != NULL && facets->used ? facets->debtor[t->debtor].d.holds : 0u);
    const char *quiet = quiet_of(due, holds, due->disputed);
    const int64_t undisputed = tl_undisputed(c, due->sums.owed_minor);

    tl_json_set_flag(row, "may_prompt", quiet == NULL && due->sums.owed_minor > 0);
    if (quiet == NULL ||
        (due->disputed && quiet_of(due, holds & ~HOLD(DISPUTE_VALIDATION), false) == NULL))
        tl_json_set_positive(row, "payable_minor", undisputed);
    if (due->disputed && undisputed > 0) {
        tl_json_set_positive(row, "undisputed_minor", undisputed);
        tl_json_set_positive(row, "disputed_minor", due->sums.owed_minor - undisputed);
    }
    tl_json_set_flag(row, "time_barred", due->barred || (holds & HOLD(TIMEBARRED)) != 0);
    tl_json_set_flag(row, "disputed", quiet != NULL && strcmp(quiet, "dispute") == 0);
    tl_json_set_given(row, "quiet", quiet);
    tl_json_set_flag(row, "paused",
                     (holds & (HOLD(HARDSHIP) | HOLD(MANUAL) | HOLD(DISASTER))) != 0);
    set_deal(row, c);
    if (facets != NULL && facets->f.autopay)
        set_autopay(t, row, c, &facets->f);
    if (quiet == NULL)
        set_offer(row, tl_outlook_of(t->list.outlook, c).policy, c);
    if (due->agreed && quiet != NULL && strcmp(quiet, "time_barred") == 0)
        set_agreed(t, row, c);
    if (c->validation_until_on != TL_DATE_NONE && c->validation_until_on >= tl_today())
        tl_json_set_day(row, "dispute_by", c->validation_until_on);
    if (due->barred && due->consumer && !due->extinguished)
        set_disclosure(t, row, due);
}

/* The books may have another balance or customer for it, or the office cannot read them. */
static bool is_being_checked(const struct debt_notice *t, const struct tl_case *c)
{
    bool held = false;

    TL_HOLDS_OF_DEBT (hold, t->records, &c->id)
        held = held || hold->cause == TL_CAUSE_CHANGE_WAITS ||
               hold->cause == TL_CAUSE_RECORD_UNREADABLE || hold->cause == TL_CAUSE_BOOKS_QUESTION;
    return held;
}

static struct tl_json *row_of(const struct debt_notice *t, const struct tl_case *c,
                              const struct tl_due *due, bool has_left)
{
    const char *state = has_left ? last_state_of(t, c) : state_of(t, c);
    struct tl_json *row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES))),
                                    TL_STR("number", due->number));
    struct tl_member self;

    set_creditor(t, row, c);
    TL_SET(
        row, TL_TREE("job", tl_job_name(t->records, due, t->name)), TL_INT("currency", c->currency),
        TL_FLAG("consumer", due->consumer),
        TL_FLAG("collector",
                due->consumer && tl_genesis_member(t->book->names, t->self, &self) &&
                    (self.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)) != 0));
    if (due->consumer)
        set_state_words(t, row, due);
    tl_json_set_str(row, "state", state);
    tl_json_set_flag(row, "cleared", strcmp(state, "paid") == 0 && is_cleared(t, c, has_left));
    tl_json_set_flag(row, "being_checked", strcmp(state, "moved") != 0 && is_being_checked(t, c));
    if (strcmp(state, "moved") == 0)
        return row;
    if (has_left) {
        tl_json_set_int(row, "owed_minor", 0);
        tl_json_set_positive(row, "credit_minor", tl_left_credit(t->book, &c->id));
        tl_json_set_positive(row, "refundable_minor", tl_json_get_int(row, "credit_minor"));
        tl_json_set_day(row, "owed_on", tl_today());
        return row;
    }
    set_sums(t, row, c, due);
    tl_json_set_flag(row, "disputed", due->disputed);
    if (strcmp(state, "open") == 0)
        set_course(t, row, c, due);
    return row;
}

static void take_debt(struct debt_notice *t, const struct tl_db_row *row)
{
    const struct tl_due *due;
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
        tl_db_fail(t->book->db, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
        return;
    }
    due = tl_due_add_case(&t->list, t->book, &c.id);
    if (due != NULL)
        tl_json_add(t->rows, row_of(t, &c, due, tl_row_int(row, "party") == 0));
}

enum tl_status tl_debtor_debts(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                               struct tl_json **out, struct tl_why *why)
{
    struct tl_positions positions = {.payer = NULL};
    struct debt_notice t = {.ws = ws,
                            .positions = &positions,
                            .debtor = who->debtor,
                            .name = who->name,
                            .area = who->area,
                            .rows = tl_json_array()};
    enum tl_status status = tl_workspace_book(ws, &t.book, why);

    *out = t.rows;
    if (status == TL_OK)
        status = tl_client_place(ws->client, &t.self, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &t.records, why);
    if (status != TL_OK)
        return status;
    positions = (struct tl_positions){.records = t.records, .book = t.book};
    t.wording = tl_wording_read(t.records);
    tl_json_set(t.wording, "states", tl_states_read(t.records, t.book, ws->key.member));
    t.list.outlook = tl_outlook_with_facts(ws);
    for (uint32_t i = 0; i < who->debts; i++) {
        t.opening_doubted = who->opening_doubted[i] != 0;
        TL_FIRST_ROW (row, t.book->db,
                      "SELECT record, party FROM case_now WHERE case_id = ? AND record IS NOT NULL",
                      TL_VALUES(TL_ID_TEXT(&who->debt[i])))
            take_debt(&t, row);
    }
    status = tl_databases_status(t.book, t.records->db, why);
    if (status == TL_OK)
        status = tl_outlook_status(t.list.outlook, why);
    tl_outlook_free(t.list.outlook);
    tl_positions_free(&positions);
    tl_due_free(&t.list);
    tl_json_free(t.wording);
    return status;
}

/* ---- postings ---- */

struct statement {
    struct tl_json *lines;
    int64_t balance;
    bool opening_doubted; /* until the opening's line is added */
};

static struct tl_json *add_line(struct statement *s, const char *kind, int64_t amount)
{
    struct tl_json *line = tl_json_object();

    s->balance += amount;
    TL_SET(line, TL_STR("kind", kind), TL_INT("amount_minor", amount),
           TL_INT("balance_minor", s->balance));
    tl_json_add(s->lines, line);
    return line;
}

/* What cancels out within a day was a mistake.  When a part of a card payment goes back, the portal
 * reverses the whole and posts the rest, in one block, and calls a refund an error.  The debtor
 * sees one line for these, on the day of the reversal `r`.  A payment's name has 25 characters. */
#define LINES                                                                                      \
    "SELECT kind, date, CAST(sum(amount_minor) AS BIGINT) FROM (SELECT p.leaf, p.amount_minor,"    \
    " CASE WHEN r.leaf IS NULL THEN p.kind WHEN r.body LIKE '%\"error\"%' THEN 'refund' ELSE"      \
    " 'returned_payment' END AS kind, coalesce(r.date, p.date) AS date, coalesce(r.ref, p.ref) AS" \
    " ref FROM posting p LEFT JOIN leaf r ON r.leaf = (SELECT min(x.leaf) FROM leaf a, leaf e,"    \
    " leaf x WHERE p.ref LIKE 'card-%' AND a.leaf = p.leaf AND e.leaf = a.cause AND x.case_id ="   \
    " p.case_id AND x.leaf <= e.leaf AND x.height = e.height AND x.type = 'PAYMENT_REVERSAL' AND"  \
    " substr(x.ref, 1, 25) = substr(p.ref, 1, 25) AND CAST(? AS TEXT) LIKE"                        \
    " '% ' || CAST(x.leaf AS TEXT) || ' %') WHERE p.case_id = ?) t"                                \
    " GROUP BY date, kind, ref HAVING sum(amount_minor) <> 0 ORDER BY date, min(leaf)"

/* Only the member's records tell the portal's reversals from a mistake that staff took back. */
static enum tl_status add_lines(struct statement *s, struct tl_workspace *ws,
                                struct tl_casebook *book, struct tl_cell id, struct tl_why *why)
{
    TL_EMPTY_TEXT(leaves); /* each has a blank before and after it */
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, records->db,
                 "SELECT e.leaf FROM card_share s JOIN card_entry e ON e.checkout = s.checkout"
                 " AND e.place = s.place WHERE s.case_id = ? AND e.type = ?",
                 TL_VALUES(id, TL_ENTRY_PAYMENT_REVERSAL))
        tl_text_add(&leaves, " %" PRId64 " ", tl_row_int(row, "leaf"));
    TL_EACH_ROW (row, book->db, LINES, TL_VALUES(leaves, id)) {
        char kind[32];
        char date[11];

        TL_ROW_COPY(kind, row, "kind");
        TL_ROW_COPY(date, row, "date");
        if (s->opening_doubted && strcmp(kind, "invoice") == 0) {
            s->opening_doubted = false;
            (void)add_line(s, "opening", row->cell[2].number);
        } else {
            tl_json_set_str(add_line(s, kind, row->cell[2].number), "date", date);
        }
    }
    return tl_db_status(records->db, why);
}

enum tl_status tl_debtor_postings(struct tl_workspace *ws, const struct tl_json *debt,
                                  struct tl_json **out, struct tl_why *why)
{
    struct statement s = {.lines = tl_json_array(),
                          .opening_doubted = tl_json_get_bool(debt, "opening_doubted")};
    struct tl_casebook *book;
    int64_t owed;
    int64_t credit = 0;
    enum tl_status status = tl_workspace_book_as_is(ws, &book, why);

    *out = s.lines;
    if (status != TL_OK || tl_json_get(debt, "itemized_minor") == NULL ||
        !tl_json_number(tl_json_get(debt, "owed_minor"), &owed))
        return status;
    (void)tl_json_number(tl_json_get(debt, "credit_minor"), &credit);
    status = add_lines(&s, ws, book, tl_cell_text(tl_json_get_chars(debt, "case")), why);
    if (s.balance != owed - credit)
        tl_json_set(add_line(&s, tl_json_get(debt, "accrues") != NULL ? "accrual" : "other",
                             owed - credit - s.balance),
                    "date", tl_json_keep(tl_json_get(debt, "owed_on")));
    return status == TL_OK ? tl_casebook_status(book, why) : status;
}

int64_t tl_debtor_debt_promisable(const struct tl_json *debt)
{
    return tl_json_get_int_or(debt, "past_due_minor", tl_json_get_int(debt, "owed_minor"));
}
