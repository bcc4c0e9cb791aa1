/* Table action: what a member is asked to do, and the entry that says it was done.
 *
 * The contract asks (ACTION_DUE) and goes on by itself; what answers is seen by what was written
 * on the ledger since the day it was asked for:
 *
 *   reminder, predue_reminder  a notice or message that reminds or demands
 *   demand                     a demand letter, or a notice of that kind
 *   call                       a call or visit that reached somebody, whoever began it
 *   campaign                   any contact
 *   notice                     a validation or legal notice; of a correction, any letter
 *   dispute_answer, review, legal_review, debit   what ends, offers, releases or pays
 *
 * RECORD with the kind as its act says of any of them that somebody has seen to it otherwise. */
#include "answer_ref.h"
#include "policies.h"
#include "says_paid.h"
#include "table.h"

#include "tl/entry.h"
#include "tl/facets.h"

/* ---- what answers ---- */

#define REMINDS "reminder", "predue_reminder", "campaign"
#define KINDS   6u
/* Any later letter says the right amount again.  The wrong one may have the same date. */
#define LETTER "letter"

struct answers {
    const char *kind[KINDS]; /* NULL-ended */
};

static const struct {
    const char *type;
    const char *word; /* of a NOTICE: its kind */
    struct answers answers;
} entries[] = {
    {"NOTICE", "sent", {{"predue_reminder", "notice", LETTER}}},
    {"NOTICE", "served", {{"notice", LETTER}}},
    {"NOTICE", "reminder", {{REMINDS, LETTER}}},
    {"NOTICE", "demand", {{REMINDS, "demand", LETTER}}},
    {"NOTICE", "validation", {{"notice", LETTER}}},
    {"NOTICE", "legal", {{"notice", LETTER}}},
    {"DEMAND_LETTER", NULL, {{REMINDS, "demand", LETTER}}},
    {"VALIDATION_NOTICE", NULL, {{"notice", LETTER}}},
    {"LEGAL_NOTICE", NULL, {{"notice", LETTER}}},
    {"PAYMENT", NULL, {{"debit"}}},
    {"AUTOPAY_REVOKE", NULL, {{"debit"}}},
    {"LEGAL_RELEASE", NULL, {{"legal_review"}}},
    {"DISPUTE_RESOLVED", NULL, {{"dispute_answer"}}},
    {"DISPUTE_FRIVOLOUS", NULL, {{"dispute_answer"}}},
    {"DISPUTE_DUPLICATIVE", NULL, {{"dispute_answer"}}},
    {"VERIFICATION_SENT", NULL, {{"dispute_answer"}}},
    {"ACDV_RESPONSE", NULL, {{"dispute_answer"}}},
    {"ACDV_ANSWER", NULL, {{"dispute_answer"}}},
    {"SETTLEMENT_OFFER", NULL, {{"review", "settlement_offer"}}},
    {"SETTLEMENT_OFFER_PARTS", NULL, {{"review", "settlement_offer"}}},
    {"SETTLEMENT_ACCEPT", NULL, {{"review"}}},
    {"SETTLEMENT_WITHDRAW", NULL, {{"review"}}},
    {"PLAN_OFFER", NULL, {{"review"}}},
    {"PLAN_OFFER_INTEREST", NULL, {{"review"}}},
    {"SETTLEMENT_CHOSEN", NULL, {{"review", "settlement_offer"}}},
    {"PLAN_CHOSEN", NULL, {{"review"}}},
    {"PLAN_CUSTOM", NULL, {{"review"}}},
    {"HARDSHIP", NULL, {{"review"}}},
};

/* How it was said: what comes back by that way was not. */
static struct tl_cell way_of(const struct tl_book_leaf *leaf)
{
    static const char *const electronic[] = {"email", "sms", "push", "social", NULL};
    static const char *const spoken[] = {"call", "visit", "voice", NULL};
    const char *channel = tl_json_get_chars(leaf->body, "channel");

    if (channel != NULL && tl_book_is(channel, spoken))
        return tl_cell_text(NULL);
    return tl_cell_text(channel != NULL && tl_book_is(channel, electronic) ? channel : "letter");
}

static void put_answer(struct tl_casebook *book, const struct tl_book_leaf *leaf, const char *kind,
                       bool again)
{
    const struct tl_cell cells[] = {leaf->leaf, tl_cell_text(kind), leaf->case_id,
                                    leaf->date, tl_cell_int(again), way_of(leaf),
                                    leaf->ref};

    TL_BOOK_RUN(book,
                "INSERT INTO answer (leaf, kind, case_id, date, again, way, ref)"
                " VALUES (?, ?, ?, ?, ?, ?, ?)",
                cells);
}

/* Named by its reference, or whatever was sent last by that way.  What it answered is open again.
 */
static void put_returned(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell item = tl_book_word(leaf->body, "item");
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id, leaf->date, way_of(leaf), item};

    TL_BOOK_RUN(book, "INSERT INTO returned (leaf, case_id, date, way, ref) VALUES (?, ?, ?, ?, ?)",
                cells);
}

static void put_answers(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                        const struct answers *answers)
{
    for (size_t i = 0; i < KINDS && answers->kind[i] != NULL; i++)
        put_answer(book, leaf, answers->kind[i], false);
}

static bool is_answer(const struct tl_book_leaf *leaf)
{
    return leaf->ref.bytes.len > strlen(TL_ANSWER_REF) &&
           memcmp(leaf->ref.bytes.ptr, TL_ANSWER_REF, strlen(TL_ANSWER_REF)) == 0;
}

/* Whom nobody answered is called again the next day.  Who looks for a debtor with others has not
 * spoken to him. */
static void put_contact(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    static const char *const spoken[] = {"call", "visit", "voice", NULL};
    static const char *const vain[] = {"no_answer", "busy", NULL};
    static const struct answers wrote = {{REMINDS}};
    static const struct answers spoke = {{"call", "campaign"}};
    const char *channel = tl_json_get_chars(leaf->body, "channel");
    const char *person = tl_json_get_chars(leaf->body, "person");
    const char *outcome = tl_json_get_chars(leaf->body, "outcome");

    if (channel == NULL || outcome == NULL || person == NULL || strcmp(person, "third_party") == 0)
        return;
    if (!tl_book_is(channel, spoken)) {
        if (strcmp(outcome, "bounced") == 0)
            put_returned(book, leaf);
        else if (tl_book_type_is(leaf, "CONTACT_ATTEMPT") && !is_answer(leaf))
            put_answers(book, leaf, &wrote);
    } else if (tl_book_is(outcome, vain)) {
        put_answer(book, leaf, "call", true);
        put_answer(book, leaf, "campaign", true);
    } else {
        put_answers(book, leaf, &spoke);
    }
}

/* Its date in the table is the last day of the pause. */
static void put_says_paid(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const char *note = tl_json_get_chars(leaf->body, "note");
    const size_t prefix = strlen(TL_SAYS_PAID_NOTE);
    struct tl_book_leaf until = *leaf;
    int32_t day;

    if (note == NULL || strncmp(note, TL_SAYS_PAID_NOTE, prefix) != 0 ||
        !tl_date_parse(tl_bytes_str(note + prefix), &day))
        day = (int32_t)tl_book_day(&leaf->date).number + TL_SAYS_PAID_DAYS;
    tl_date_text(until.date_text, day < TL_DATE_MAX ? day : TL_DATE_MAX);
    until.date = tl_cell_text(until.date_text);
    put_answer(book, &until, TL_SAYS_PAID_ACT, false);
}

static void put_record(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const char *act = tl_json_get_chars(leaf->body, "act");
    uint8_t kind;

    if (act != NULL && tl_name_find(&tl_action_kind_names, tl_bytes_str(act), &kind))
        put_answer(book, leaf, act, false);
    else if (act != NULL && strcmp(act, TL_SAYS_PAID_ACT) == 0)
        put_says_paid(book, leaf);
}

static void put_entry(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const char *word = tl_json_get_chars(leaf->body, "kind");

    if (strncmp(leaf->type, "CONTACT_", 8) == 0)
        put_contact(book, leaf);
    else if (tl_book_type_is(leaf, "RECORD"))
        put_record(book, leaf);
    else if (word != NULL && strcmp(word, "undeliverable") == 0)
        put_returned(book, leaf);
    else if (tl_book_type_is(leaf, "DELIVERY_RESULT") && !tl_json_get_bool(leaf->body, "delivered"))
        put_returned(book, leaf);
    for (size_t i = 0; i < TL_COUNT(entries); i++)
        if (tl_book_type_is(leaf, entries[i].type) &&
            (entries[i].word == NULL || (word != NULL && strcmp(word, entries[i].word) == 0)))
            put_answers(book, leaf, &entries[i].answers);
}

/* ---- the table ---- */

static void put_due(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id,
                                    leaf->date, tl_book_word(leaf->body, "kind"),
                                    leaf->rule, tl_book_number(leaf->body, "balance_minor")};

    TL_BOOK_RUN(book,
                "INSERT INTO action (leaf, case_id, date, kind, rule, balance_minor)"
                " VALUES (?, ?, ?, ?, ?, ?)",
                cells);
}

static void put_stage(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id, leaf->date,
                                    tl_book_word(leaf->body, "to")};

    TL_BOOK_RUN(book, "INSERT INTO stage (leaf, case_id, date, stage) VALUES (?, ?, ?, ?)", cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (tl_book_type_is(leaf, "ACTION_DUE"))
        put_due(book, leaf);
    else if (tl_book_type_is(leaf, "STAGE_CHANGED"))
        put_stage(book, leaf);
    else
        put_entry(book, leaf);
}

/* An answer is told by its day, as the entry may come before the day is closed that asks for it,
 * or long after; once the same is asked for again it answers that.  What had no effect, or came
 * back, was not done.  The sum keeps SQLite in the small index of void records. */
#define ANSWERED                                                                                   \
    " FROM answer t WHERE t.case_id = action.case_id AND t.date >= action.date AND t.kind ="       \
    " CASE WHEN action.rule = 'engine.correction' THEN '" LETTER "' ELSE action.kind END"          \
    " AND (t.kind <> '" LETTER "' OR t.leaf > action.leaf)"                                        \
    " AND (action.next_leaf IS NULL OR t.leaf < action.next_leaf)"                                 \
    " AND NOT EXISTS (SELECT 1 FROM leaf d WHERE d.case_id = t.case_id AND d.void = 1 AND"         \
    " d.leaf + 0 = t.leaf)"                                                                        \
    " AND NOT EXISTS (SELECT 1 FROM returned b WHERE b.case_id = t.case_id AND b.leaf > t.leaf"    \
    " AND (action.next_leaf IS NULL OR b.leaf < action.next_leaf)"                                 \
    " AND b.way = t.way AND (b.ref IS NULL OR b.ref = t.ref))"

/* It has installments, and an authorization that no return has stopped. */
static bool may_be_debited(const struct tl_case *c)
{
    struct tl_list list = c->facets;
    struct tl_facet f;

    return (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT || c->instalments > 0) &&
           tl_list_next(&list, &tl_facet_record, &f) && f.autopay && !f.debits_stopped &&
           (f.bounces <= 2 || f.debited_on != TL_DATE_NONE);
}

static void settle(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    if (c->contacts > 0) /* a DELIVERY_RESULT does not say that it is not about a letter */
        tl_db_put(book->db,
                  "UPDATE returned SET way = coalesce((SELECT min(t.way) FROM answer t WHERE"
                  " t.case_id = returned.case_id AND t.ref = returned.ref AND t.way <> 'letter'),"
                  " way) WHERE case_id = ? AND way = 'letter'",
                  case_id, 1);
}

#define NEXT_LEAF                                                                                  \
    "(SELECT min(b.leaf) FROM action b WHERE b.case_id = action.case_id AND b.kind = action.kind"  \
    " AND b.leaf > action.leaf)"

/* Of one kind on one case the newest counts: nobody sends two reminders because the first was
 * forgotten.  A policy's steps belong to the stage in which their day ended, and a debit belongs to
 * none unless `stand` finds that it can be made. */
static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db,
              "UPDATE action SET next_leaf = " NEXT_LEAF " WHERE " TL_BOOK_IN_BATCH
              " AND next_leaf IS DISTINCT FROM " NEXT_LEAF,
              batch, 2);
    tl_db_put(book->db,
              "UPDATE action SET stage = CASE WHEN kind IN ('reminder', 'predue_reminder', 'call',"
              " 'campaign', 'demand') THEN coalesce((SELECT s.stage FROM stage s WHERE s.case_id ="
              " action.case_id AND s.date <= action.date ORDER BY s.leaf DESC LIMIT 1), 'current')"
              " WHEN kind = 'debit' THEN 'none' END,"
              " (tried_on, done_leaf) = (SELECT max(CASE WHEN t.again <> 0 THEN t.date END),"
              " min(CASE WHEN t.again = 0 THEN t.leaf END)" ANSWERED ") WHERE " TL_BOOK_IN_BATCH,
              batch, 2);
}

/* The first day on which the policy reminds of the present due date, or none. */
static int32_t predue_from(const struct tl_policy *policy, const struct tl_case *c)
{
    int32_t lead = 0;

    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (rule->action != TL_ACTION_ACTION_DUE || rule->kind != TL_DUE_PREDUE_REMINDER)
            continue;
        if (rule->trigger == TL_TRIGGER_FACTS || rule->anchor != TL_FEATURE_DUE_ON)
            return TL_DATE_NONE;
        lead = rule->days < lead ? rule->days : lead;
    }
    return lead == 0 || c->due_on == TL_DATE_NONE || c->due_on + lead < TL_DATE_MIN
               ? TL_DATE_NONE
               : c->due_on + lead;
}

/* A reminder of a due date that has moved away since belongs to no stage. */
static void drop_old_predue(struct tl_casebook *book, const struct tl_cell *case_id,
                            const struct tl_case *c)
{
    const int32_t from = predue_from(tl_book_policy(book, &c->policy), c);
    char day[11];

    if (from != TL_DATE_NONE)
        tl_db_put(book->db,
                  "UPDATE action SET stage = 'none' WHERE case_id = ? AND kind = 'predue_reminder'"
                  " AND date < ?",
                  TL_VALUES(*case_id, tl_book_date_cell(day, from)));
}

/* Nor does one that the debt's new schedule lacks. */
static void drop_unwanted_predue(struct tl_casebook *book, const struct tl_cell *case_id,
                                 const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);

    if (policy == NULL || !policy->waiting)
        return;
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].kind == TL_DUE_PREDUE_REMINDER)
            return;
    tl_db_put(book->db,
              "UPDATE action SET stage = 'none' WHERE case_id = ? AND kind = 'predue_reminder'"
              " AND rule NOT LIKE 'engine.%'",
              case_id, 1);
}

/* The approval of a suit asks for a notice in the name of the policy's gate.  Table deadline lists
 * it as the legal notice that it is. */
static void drop_suit_notice(struct tl_casebook *book, const struct tl_cell *case_id,
                             const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);

    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++)
        if (policy->rule[i].action == TL_ACTION_PERMIT_SUIT)
            tl_db_put(book->db,
                      "UPDATE action SET stage = 'none' WHERE case_id = ? AND kind = 'notice' AND"
                      " rule = ?",
                      TL_VALUES(*case_id, policy->rule[i].id));
}

/* A notice that the policy asked of an agency does not pass to the owner with the debt. */
static void drop_agencys_notice(struct tl_casebook *book, const struct tl_cell *case_id)
{
    tl_db_put(book->db,
              "UPDATE action SET stage = 'none' WHERE case_id = ? AND kind = 'notice' AND rule NOT"
              " LIKE 'engine.%' AND EXISTS (SELECT 1 FROM placement p WHERE p.case_id ="
              " action.case_id AND p.leaf < action.leaf AND p.ended_leaf > action.leaf)",
              case_id, 1);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    if (c->placements > 0 && c->holder == c->owner)
        drop_agencys_notice(book, case_id);
    if (c->legal != TL_LEGAL_NONE)
        drop_suit_notice(book, case_id, c);
    if (c->legal == TL_LEGAL_FILED || c->legal == TL_LEGAL_JUDGED) /* nobody sues twice */
        tl_db_put(book->db,
                  "UPDATE action SET stage = 'none' WHERE case_id = ? AND kind = 'legal_review'",
                  case_id, 1);
    if (c->stage == TL_STAGE_CURRENT || c->stage == TL_STAGE_PREDUE) {
        drop_old_predue(book, case_id, c);
        drop_unwanted_predue(book, case_id, c);
    }
    if (may_be_debited(c))
        tl_db_put(book->db, "UPDATE action SET stage = NULL WHERE case_id = ? AND kind = 'debit'",
                  case_id, 1);
}

const struct tl_table tl_table_action = {
    .tables =
        "CREATE TABLE action (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT NULL,"
        " kind TEXT NOT NULL, rule TEXT, balance_minor INTEGER, stage TEXT, next_leaf INTEGER,"
        " tried_on TEXT, done_leaf INTEGER);"
        "CREATE TABLE answer (leaf INTEGER NOT NULL, kind TEXT NOT NULL, case_id TEXT NOT NULL,"
        " date TEXT NOT NULL, again INTEGER NOT NULL, way TEXT, ref TEXT);"
        "CREATE TABLE returned (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT"
        " NULL, way TEXT NOT NULL, ref TEXT);"
        "CREATE INDEX returned_of_case ON returned (case_id);"
        "CREATE TABLE stage (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT NULL,"
        " stage TEXT NOT NULL);",
    .put = put,
    .settle = settle,
    .renew = renew,
    .stand = stand};
