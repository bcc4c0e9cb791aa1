/* Offers debts for sale, and says of each one that cannot be sold why not. */
#include "number_file.h"
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/names.h"
#include "records/labels.h"
#include "reporting/table.h"

#include "tl/law.h"
#include "tl/order.h"
#include "tl/vault_record.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
#define OWNERS          (TL_ROLE_CREDITOR | TL_ROLE_SERVICER | TL_ROLE_DEBT_BUYER)

/* ---- what cannot be sold ---- */

static const char *end_of(const struct tl_case *c)
{
    if (c->stage == TL_STAGE_SOLD)
        return "it is sold already";
    if (c->stage == TL_STAGE_DISCHARGED)
        return "it was discharged in bankruptcy (12 CFR 1006.30(b))";
    if (c->stage == TL_STAGE_SETTLED)
        return "it is settled (12 CFR 1006.30(b))";
    if (c->stage == TL_STAGE_CANCELLED)
        return "it was canceled";
    if (c->stage == TL_STAGE_UNCOLLECTIBLE)
        return "it was closed as uncollectible";
    if (tl_case_ended(c) || tl_case_balance(c) == 0)
        return "it is paid (12 CFR 1006.30(b))";
    return c->deal >= TL_DEAL_SETTLEMENT ? "the debtor is paying under a plan or settlement" : NULL;
}

/* The policy says which holds bar a sale.  Asking about each one alone finds its name. */
static bool leave_if_held(struct tl_sale_session *s, const struct tl_policy *policy,
                          const struct tl_case *c)
{
    struct tl_case one = *c;
    TL_EMPTY_TEXT(reason);

    if (!tl_policy_blocked(policy, c, TL_CLASS_SELL))
        return false;
    one.unconfirmed = false;
    for (uint32_t hold = 0; hold < TL_HOLDS; hold++) {
        one.holds = c->holds & 1u << hold;
        if (one.holds != 0 && tl_policy_blocked(policy, &one, TL_CLASS_SELL))
            tl_text_add(&reason, "%s%s", reason[0] == '\0' ? "a hold forbids selling it: " : ", ",
                        tl_name_of(&tl_hold_names, hold));
    }
    tl_sale_leave(s, &c->id, NULL,
                  reason[0] != '\0' ? reason : "a report about the debtor waits for an answer");
    return true;
}

bool tl_sale_is_barred(struct tl_sale_session *s, const struct tl_case *c, bool back)
{
    const struct tl_policy *policy;

    if (end_of(c) != NULL) {
        tl_sale_leave(s, &c->id, NULL, end_of(c));
        return true;
    }
    policy = tl_outlook_of(s->outlook, c).policy;
    return !back && policy != NULL && leave_if_held(s, policy, c);
}

static bool leave_if_unlawful(struct tl_sale_session *s, const struct tl_case *c)
{
    const struct tl_outlook_case law = tl_outlook_of(s->outlook, c);
    struct tl_party_name self;
    struct tl_judgment judgment;
    char memory[512];
    struct tl_buf text = tl_buf(memory, sizeof memory);

    if (law.policy == NULL || !tl_party_name(s->book->names, s->self, &self))
        return false;
    tl_law_judge(&judgment, law.policy, c, law.facets,
                 &(struct tl_act){.kind = TL_ACT_SELL,
                                  .member = s->self,
                                  .roles = self.roles,
                                  .on = tl_today(),
                                  .licensed = true});
    if (judgment.allowed || judgment.count == 0)
        return false;
    tl_law_refusal(&text, (enum tl_law)judgment.broken[0].rule,
                   (enum tl_broken)judgment.broken[0].why, c->jurisdiction);
    TL_TEXT(reason, "%s: %.*s", tl_law_rule((enum tl_law)judgment.broken[0].rule)->id,
            (int)text.len, memory);
    tl_sale_leave(s, &c->id, NULL, reason);
    return true;
}

/* The contract allows these.  But an agency would lose its account without a word, and the money
 * would reach a member that no longer owns the debt. */
static const char *busy_with(const struct tl_case *c)
{
    if (c->placement != TL_PLACEMENT_NONE)
        return "it is placed with an agency, or offered to one; recall it first";
    return c->started.count != 0 ? "a payment is on its way; wait for it" : NULL;
}

/* ---- which debts are meant ---- */

static void add_debt(struct tl_sale_session *s, const struct tl_id *id)
{
    TL_APPEND(s->debt, s->debts, s->debt_cap, (struct tl_sale_debt){.id = *id});
}

/* -1: it is none of the member's own.  0: it has ended.  1: it is open. */
static int64_t rank_of(const struct tl_sale_session *s, const struct tl_id *id)
{
    return tl_db_number(s->book->db,
                        "SELECT 1 - ended FROM case_now WHERE case_id = ? AND owner = ? AND party"
                        " <> 0 AND undone = 0",
                        TL_VALUES(TL_ID_TEXT(id), s->ws->key.member), -1);
}

/* It asks the member's own databases, so that a portfolio costs no request for each debt.  A number
 * that was used again means the debt that is open. */
static void add_named(struct tl_sale_session *s, const char *word)
{
    struct tl_id id;
    int64_t best = tl_unhex(id.b, TL_ID_BYTES, word) ? rank_of(s, &id) : -1;
    size_t open = best > 0;

    if (best < 0)
        TL_LABELS_NUMBERED (label, s->records, tl_bytes_str(word)) {
            const int64_t rank = rank_of(s, &label->case_id);

            open += rank > 0;
            if (rank > best)
                id = label->case_id;
            best = rank > best ? rank : best;
        }
    if (best < 0)
        tl_sale_leave(s, NULL, word, "you own no debt with this account number or id");
    else if (open > 1)
        tl_sale_leave(s, NULL, word, "several of your debts have this number; give the case id");
    else
        add_debt(s, &id);
}

static void add_lines(struct tl_sale_session *s, struct tl_bytes file)
{
    struct tl_number_file numbers = {.rest = file};

    while (s->status == TL_OK && tl_number_file_next(&numbers))
        add_named(s, numbers.number);
    if (numbers.bad)
        tl_sale_fail(s, TL_ERR_ENCODING, "file",
                     "line %zu is not an account number; the file must be UTF-8 text with one "
                     "number on each line",
                     numbers.line);
}

TL_ORDER(by_id, struct tl_sale_debt, TL_ASC(id));

static void find_debts(struct tl_sale_session *s, const struct tl_sale_offer_request *request)
{
    struct tl_id id;
    size_t kept = 0;

    if (s->status != TL_OK)
        return;
    TL_EACH_ITEM (item, request->cases)
        add_named(s, tl_json_chars(item));
    add_lines(s, request->file);
    if (request->stage != NULL)
        TL_EACH_ROW (row, s->book->db,
                     "SELECT case_id FROM case_now WHERE party <> 0 AND owner = ? AND stage = ?",
                     TL_VALUES(s->ws->key.member, request->stage))
            if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
                add_debt(s, &id);
    TL_SORT(s->debt, s->debts, by_id);
    for (size_t i = 0; i < s->debts; i++)
        if (kept == 0 || by_id(&s->debt[kept - 1u], &s->debt[i]) != 0)
            s->debt[kept++] = s->debt[i];
    s->debts = kept;
    if (kept == 0 && tl_json_count(s->left) == 0)
        tl_sale_fail(s, TL_ERR_USAGE, "cases",
                     "no debt is named; give account numbers, a file of them, or a stage in which "
                     "you have debts");
}

/* ---- the offer ---- */

struct offer {
    const struct tl_sale_offer_request *request;
    const char *name;
    uint32_t buyer;
};

/* A debt that this buyer has, or has been offered, is done: the command may have been cut short. */
static void offer_one(struct tl_sale_session *s, struct tl_sale_debt *debt, const struct tl_case *c)
{
    const struct offer *offer = s->host;
    const bool begun = (c->for_sale && !tl_case_ended(c)) || c->stage == TL_STAGE_SOLD;

    debt->buyer = debt->seller = s->self; /* it is in no sale, unless it gets its buyer below */
    if (begun && c->sale_to == offer->buyer) {
        debt->buyer = offer->buyer;
        s->done++;
        return;
    }
    if (tl_sale_is_barred(s, c, false) || leave_if_unlawful(s, c))
        return;
    if (begun || busy_with(c) != NULL) {
        tl_sale_leave(s, &c->id, NULL,
                      begun ? "it is offered to another member; withdraw that offer first"
                            : busy_with(c));
        return;
    }
    debt->buyer = offer->buyer;
    debt->currency = c->currency;
    debt->amount_minor = tl_case_owed(c, s->book->closed_on);
    debt->offered_on = tl_today();
    TL_COPY(debt->sale, offer->name);
    TL_TEXT(ref, TL_SALE_REF "%s/%" PRIu32, offer->name, c->leaves);
    if (offer->request->dry_run)
        s->done++;
    else
        tl_sale_plan(s, debt,
                     (struct tl_entry){.type = TL_ENTRY_DEBT_SALE,
                                       .case_id = c->id,
                                       .ext_ref = tl_bytes_str(ref)},
                     &(struct tl_body_sale){.buyer = tl_bytes_str(offer->request->buyer)});
}

/* The result has the sales that the named debts are in, which an earlier offer may have named. */
static void keep_offered(struct tl_sale_session *s, const struct offer *offer)
{
    struct tl_sale_debt *named = s->debt;
    const size_t count = s->debts;
    size_t kept = 0;

    if (!offer->request->dry_run) {
        s->debt = NULL;
        s->debt_cap = 0;
        tl_sale_load(s);
    }
    for (size_t i = 0; i < s->debts; i++) {
        const struct tl_sale_debt *debt = &s->debt[i];
        const struct tl_sale_debt *asked =
            s->debt == named ? debt : TL_FIND(named, count, by_id, debt);

        if (asked != NULL && asked->buyer == offer->buyer && debt->sale[0] != '\0' &&
            (debt->state == TL_SALE_OFFERED || debt->state == TL_SALE_SOLD))
            s->debt[kept++] = *debt;
    }
    s->debts = kept;
    if (s->debt != named)
        tl_mem_free(named);
}

enum tl_status tl_sale_offer(struct tl_workspace *ws, const struct tl_sale_offer_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct offer offer = {request, request->name != NULL ? request->name : TL_DATE(tl_today()), 0};
    const size_t len = strlen(offer.name);
    struct tl_party_name buyer;
    struct tl_sale_session s;

    if (len == 0 || len > TL_SALE_NAME_MAX || strspn(offer.name, NAME_CHARACTERS) != len)
        return tl_why_field(
            why, TL_ERR_USAGE, "sale",
            "a sale's name has 1 to %d letters, digits, dots, dashes or underscores",
            TL_SALE_NAME_MAX);
    tl_sale_begin(&s, ws, why);
    offer.buyer = tl_sale_member(&s, request->buyer, "buyer");
    if (s.status == TL_OK &&
        (offer.buyer == s.self || !tl_party_name(s.book->names, offer.buyer, &buyer) ||
         (buyer.roles & OWNERS) == 0))
        tl_sale_fail(&s, TL_ERR_USAGE, "buyer",
                     "the buyer must be another member that is a debt buyer, creditor or servicer");
    find_debts(&s, request);
    s.host = &offer;
    tl_sale_each(&s, offer_one);
    keep_offered(&s, &offer);
    tl_sale_report(&s, request->dry_run, sink);
    return tl_sale_close(&s);
}
