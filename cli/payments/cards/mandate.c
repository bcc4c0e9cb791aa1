/* Offers, stores and records the authorization of automatic payments by card. */
#include "private.h"

#include "autopay/authorization.h"
#include "autopay/installments.h"
#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"
#include "tables/stored_numbers.h"

#include "tl/debtor.h"

/* ---- reading ---- */

const struct tl_mandate_share *tl_mandate_share_of(const struct tl_mandate *m,
                                                   const struct tl_id *case_id)
{
    for (size_t i = 0; i < m->shares; i++)
        if (memcmp(m->share[i].case_id.b, case_id->b, TL_ID_BYTES) == 0)
            return &m->share[i];
    return NULL;
}

static void take_mandate(struct tl_mandate *m, const struct tl_db_row *row)
{
    struct tl_mandate_share share = {.most_minor = tl_row_int(row, "most_minor"),
                                     .broken = (uint32_t)tl_row_int(row, "broken"),
                                     .state = (enum tl_mandate_state)tl_row_int(row, "state")};

    /* A share has a row for each card that was saved, and the first card counts. */
    if (!tl_cell_to_case(&share.case_id, tl_row_cell(row, "case_id")) ||
        m->shares == TL_CARD_DEBTS_MAX || tl_mandate_share_of(m, &share.case_id) != NULL)
        return;
    m->state = m->shares == 0 || share.state < m->state ? share.state : m->state;
    m->most_minor += share.most_minor;
    m->share[m->shares++] = share;
    if (m->shares > 1)
        return;
    m->case_id = share.case_id;
    TL_ROW_COPY(m->id, row, "id");
    TL_ROW_COPY(m->message, row, "message");
    m->debtor = (uint8_t)tl_row_int(row, "debtor");
    m->live = tl_row_int(row, "live") != 0;
    m->currency = (uint16_t)tl_row_int(row, "currency");
    m->first_on = (int32_t)tl_row_int(row, "first_on");
    TL_ROW_COPY(m->words, row, "words");
    m->made_s = tl_row_int(row, "made_s");
    TL_ROW_COPY(m->deed, row, "deed");
    TL_ROW_COPY(m->customer, row, "payment");
    TL_ROW_COPY(m->card, row, "object");
    m->saved_s = row->cell[15].number;
    m->terms_leaf = row->cell[16].number;
}

bool tl_mandate_load(struct tl_card_session *k, const char *id, struct tl_mandate *out)
{
    *out = (struct tl_mandate){.made_s = 0};
    if (tl_card_session_ok(k))
        TL_FEW_ROWS (
            row, k->db,
            "SELECT m.id, m.case_id, m.message, m.debtor, m.live, m.most_minor, m.currency,"
            " m.first_on, m.broken, m.words, m.made_s, m.state, m.deed, f.payment, f.object,"
            " coalesce(f.at_s, 0), coalesce(b.terms_leaf, 0) FROM card_mandate m LEFT JOIN"
            " card_basis b ON b.id = m.id LEFT JOIN card_fact f ON f.ours = m.id"
            " AND f.kind = ? AND f.live = m.live WHERE m.id = ? ORDER BY m.place, f.object",
            TL_VALUES(TL_FACT_CARD_SAVED, id))
            take_mandate(out, row);
    return tl_card_session_ok(k) && out->id[0] != '\0';
}

#define LAST_DEAL(more)                                                                            \
    "SELECT coalesce(max(leaf), 0) FROM leaf WHERE case_id = ? AND void = 0 AND type IN (" more    \
    "'PLAN_ACCEPT', 'PLAN_CHOSEN', 'PLAN_CUSTOM', 'PLAN_END', 'SETTLEMENT_ACCEPT',"                \
    " 'SETTLEMENT_CHOSEN') AND body NOT LIKE '%promise_withdrawn%'"

static void read_debt(struct tl_action_session *a, const struct tl_case *c,
                      struct tl_autopay_debt *debt)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;

    debt->ours = c->holder == a->self;
    debt->held = c->holds != 0 || c->disputes.count > 0;
    debt->broken = c->deals_broken;
    debt->authorized = tl_list_next(&facets, &tl_facet_record, &facet) && facet.autopay;
    TL_FIRST_ROW (row, a->book->db,
                  "SELECT ref, leaf FROM leaf WHERE case_id = ? AND type = 'AUTOPAY_AUTHORISE' AND"
                  " void = 0 ORDER BY leaf DESC LIMIT 1",
                  TL_VALUES(TL_ID_TEXT(&c->id))) {
        char ref[TL_ACT_REF];

        TL_ROW_COPY(ref, row, "ref");
        debt->mandate_leaf = tl_row_int(row, "leaf");
        if (strncmp(ref, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0)
            TL_FORMAT(debt->mandate, "%.20s", ref + strlen(TL_CARD_PREFIX));
    }
    debt->stopped = debt->authorized && tl_authorization_of(a->book, &c->id).stopped;
    debt->deal_leaf = tl_db_number(a->book->db, LAST_DEAL(""), TL_VALUES(TL_ID_TEXT(&c->id)), 0);
    debt->terms_leaf =
        tl_db_number(a->book->db, LAST_DEAL("'PLAN_CHANGE', "), TL_VALUES(TL_ID_TEXT(&c->id)), 0);
}

struct tl_autopay_debt *tl_autopay_debt_new(struct tl_card_session *k, const struct tl_id *case_id)
{
    struct tl_autopay_debt *debt = tl_mem_new(1, sizeof *debt);
    struct tl_action_session a;
    size_t at;

    debt->case_id = *case_id;
    tl_card_debts_open(k, &a);
    at = tl_card_debt(&a, case_id);
    if (at != SIZE_MAX && !a.debt[at].former)
        read_debt(&a, &a.debt[at].c, debt);
    tl_card_debts_close(k, &a);
    if (debt->ours && tl_card_session_ok(k))
        k->status = tl_arranged_of(k->ws, case_id, &debt->plan, k->why);
    debt->held = debt->held || (debt->ours && debt->plan.barrier != TL_MENU_OPEN);
    return debt;
}

struct tl_arranged *tl_autopay_whole_new(struct tl_card_session *k, const struct tl_id *case_id,
                                         struct tl_json **shares)
{
    struct tl_arranged *whole = tl_mem_new(1, sizeof *whole);
    struct tl_json *rows = NULL;

    if (tl_card_session_ok(k))
        k->status = tl_arranged_whole_of(k->ws, case_id, whole, &rows, k->why);
    if (shares != NULL)
        *shares = rows;
    else
        tl_json_free(rows);
    return whole;
}

/* The arrangement may also be replaced between the debtor's consent and the saving of the card. */
bool tl_mandate_is_outlived(const struct tl_mandate *m, const struct tl_autopay_debt *debt)
{
    const struct tl_mandate_share *share = tl_mandate_share_of(m, &debt->case_id);

    return share == NULL || debt->plan.count == 0 || debt->stopped ||
           debt->broken != share->broken ||
           debt->deal_leaf > (m->terms_leaf != 0 ? m->terms_leaf : debt->mandate_leaf);
}

void tl_basis_insert(struct tl_card_session *k, const char *id, const char *mandate,
                     int64_t terms_leaf)
{
    tl_db_put(k->db, "INSERT INTO card_basis VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(id, mandate, terms_leaf));
}

/* ---- offering ---- */

static void read_plan(struct tl_autopay *out, const struct tl_arranged *plan)
{
    out->currency = plan->currency;
    for (uint32_t i = plan->count; i-- > 0;) {
        const struct tl_arranged_payment *part = &plan->payment[i];

        if (part->state != TL_PAYMENT_COMING || part->open_minor <= 0)
            continue;
        out->next_on = part->due_on;
        out->next_minor = part->open_minor;
        if (part->amount_minor > out->most_minor)
            out->most_minor = part->amount_minor;
    }
}

/* What a new authorization would cover: the debt's whole plan, or else the debt alone. */
struct card_offer {
    struct tl_autopay_debt *asked;
    struct tl_arranged *whole; /* NULL: alone */
    struct tl_mandate_share share[TL_CARD_DEBTS_MAX];
    size_t shares;
    int64_t terms_leaf;
};

static void add_share(struct card_offer *offer, const struct tl_autopay_debt *debt)
{
    struct tl_autopay own = {.most_minor = 0};

    read_plan(&own, &debt->plan);
    offer->share[offer->shares++] = (struct tl_mandate_share){
        .case_id = debt->case_id, .most_minor = own.most_minor, .broken = debt->broken};
    if (debt->terms_leaf > offer->terms_leaf)
        offer->terms_leaf = debt->terms_leaf;
}

static struct card_offer offer_of(struct tl_card_session *k,
                                  const struct tl_autopay_request *request)
{
    struct card_offer offer = {.asked = tl_autopay_debt_new(k, &request->case_id)};
    struct tl_json *rows = NULL;
    struct tl_id id;

    if (offer.asked->ours && !request->alone)
        offer.whole = tl_autopay_whole_new(k, &request->case_id, &rows);
    for (size_t i = 0; i < tl_json_count(rows) && i < TL_CARD_DEBTS_MAX &&
                       tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(tl_json_at(rows, i), "case"));
         i++) {
        struct tl_autopay_debt *debt = tl_autopay_debt_new(k, &id);

        if (debt->ours && !debt->held)
            add_share(&offer, debt);
        tl_mem_free(debt);
    }
    if (offer.shares == 0 || offer.shares < tl_json_count(rows)) {
        tl_mem_free(offer.whole);
        offer = (struct card_offer){.asked = offer.asked};
        add_share(&offer, offer.asked);
    }
    tl_json_free(rows);
    return offer;
}

static void offer_free(struct card_offer *offer)
{
    tl_mem_free(offer->asked);
    tl_mem_free(offer->whole);
}

static void show(struct tl_card_session *k, const struct tl_autopay_request *request, bool again,
                 const struct card_offer *offer, struct tl_autopay *out)
{
    const struct tl_autopay_debt *debt = offer->asked;
    struct tl_mandate m = {.shares = 0};
    const bool by_card = !again && debt->authorized && tl_mandate_load(k, debt->mandate, &m) &&
                         !tl_mandate_is_outlived(&m, debt) &&
                         tl_mandate_share_of(&m, &debt->case_id)->state == TL_MANDATE_ACTIVE;

    *out = (struct tl_autopay){.state = TL_AUTOPAY_OFF};
    out->whole = offer->whole != NULL && !(by_card && m.shares == 1);
    read_plan(out, out->whole ? offer->whole : &debt->plan);
    out->possible = debt->ours && !debt->held && tl_card_takes(out->currency) &&
                    out->most_minor >= TL_CARD_LEAST_MINOR && out->most_minor <= TL_CARD_MOST_MINOR;
    if (out->possible)
        tl_autopay_words(out, request);
    if (debt->authorized && !debt->stopped && debt->mandate[0] == '\0')
        out->state = TL_AUTOPAY_BY_BANK;
    if (by_card) {
        out->state = TL_AUTOPAY_BY_CARD;
        out->cardholder = m.debtor;
        out->too_low = out->most_minor > m.most_minor;
        out->most_minor = m.most_minor;
        (void)memcpy(out->text, m.words, sizeof out->text);
    }
}

enum tl_status tl_autopay_show(struct tl_workspace *ws, const struct tl_autopay_request *request,
                               struct tl_autopay *out, struct tl_why *why)
{
    struct card_offer offer;
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    offer = offer_of(&k, request);
    show(&k, request, request->anew, &offer, out);
    offer_free(&offer);
    return tl_card_session_end(&k);
}

void tl_autopay_digest(char out[TL_CARD_ID], const char *text)
{
    struct tl_hash hash;

    tl_hash_plain(&hash, tl_bytes_str(text));
    tl_hex(out, tl_bytes(hash.b, (TL_CARD_ID - 1u) / 2u));
}

static void keep_new(struct tl_card_session *k, const struct tl_card_visit *visit,
                     const struct tl_autopay_request *request, const char *id)
{
    struct card_offer offer = offer_of(k, request);
    struct tl_taking_part part[TL_CARD_DEBTS_MAX];
    struct tl_autopay terms;
    char digest[TL_CARD_ID];
    bool live = false;

    show(k, request, true, &offer, &terms);
    offer_free(&offer);
    tl_autopay_digest(digest, terms.text);
    if (!terms.possible)
        tl_card_session_fail(k, TL_ERR_REFUSED, "debt", "the debt has no installments for a card");
    if (request->agreed == NULL || strcmp(digest, request->agreed) != 0)
        tl_card_session_fail(k, TL_ERR_STALE, "agreed",
                             "the terms have changed since they were shown");
    if (tl_card_session_ok(k))
        k->status = k->processor->kind->is_live(k->processor, &live, k->why);
    if (!tl_card_session_ok(k))
        return;
    for (size_t i = 0; i < offer.shares; i++)
        part[i] = (struct tl_taking_part){.usual_minor = offer.share[i].most_minor,
                                          .most_minor = terms.most_minor};
    (void)tl_taking_divide(part, offer.shares, terms.most_minor);
    tl_db_begin(k->db);
    tl_basis_insert(k, id, id, offer.terms_leaf);
    for (size_t i = 0; i < offer.shares; i++)
        tl_db_put(
            k->db,
            "INSERT INTO card_mandate (id, case_id, message, debtor, live, most_minor, currency,"
            " first_on, broken, words, made_s, place) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) "
            "ON CONFLICT DO"
            " NOTHING",
            TL_VALUES(id, TL_ID_TEXT(&offer.share[i].case_id),
                      visit->message != NULL ? visit->message : "", visit->debtor, live,
                      part[i].minor, terms.currency, tl_today(), offer.share[i].broken, terms.text,
                      k->now_s, (int64_t)i));
    tl_card_session_commit(k);
}

enum tl_status tl_autopay_start(struct tl_workspace *ws, const struct tl_processor *processor,
                                const struct tl_card_visit *visit,
                                const struct tl_autopay_request *request, struct tl_card_page *page,
                                struct tl_why *why)
{
    struct tl_mandate m;
    struct tl_card_session k;

    *page = (struct tl_card_page){.id = ""};
    tl_card_session_open(&k, ws, processor, why);
    if (k.status != TL_OK)
        return k.status;
    tl_card_session_id(&k, page->id, visit->key, tl_bytes(request->case_id.b, TL_ID_BYTES));
    if (!tl_mandate_load(&k, page->id, &m)) {
        keep_new(&k, visit, request, page->id);
        (void)tl_mandate_load(&k, page->id, &m);
    }
    if (m.state == TL_MANDATE_ASKED && m.card[0] == '\0' && k.now_s < m.made_s + TL_CARD_PAGE_S)
        tl_card_page_ask(&k,
                         &(struct tl_card_order){
                             .id = page->id, .until_s = m.made_s + TL_CARD_PAGE_S, .visit = visit},
                         page);
    return tl_card_session_end(&k);
}

/* ---- stopping ---- */

void tl_stop_keep(struct tl_card_session *k, const struct tl_id *case_id, const char *id)
{
    const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(case_id));

    if (!tl_card_session_ok(k))
        return;
    tl_db_begin(k->db);
    /* A repeat must not stop what the debtor has started since. */
    if (tl_db_run(k->db,
                  "INSERT INTO card_stop VALUES (?, ?, ?, (SELECT count(*) FROM card_mandate WHERE"
                  " case_id = ? AND state = " SQL_MANDATE_ACTIVE "), 0, 1) ON CONFLICT DO NOTHING",
                  TL_VALUES(id, debt, k->now_s, debt)) == 1)
        tl_db_put(k->db,
                  "UPDATE card_mandate SET state = " SQL_MANDATE_STOPPED
                  " WHERE id IN (SELECT id FROM card_mandate WHERE case_id = ?) AND state "
                  "< " SQL_MANDATE_STOPPED,
                  &debt, 1);
    tl_card_session_commit(k);
}

/* ---- once the card is saved ---- */

static void keep_deed(struct tl_card_session *k, struct tl_mandate *m, uint64_t leaf)
{
    struct tl_json *result = TL_OBJECT(TL_INT("leaf", (int64_t)leaf));
    struct tl_json *facts = TL_OBJECT(TL_STR("authorization", m->words));

    k->status =
        tl_debtor_did(k->ws,
                      &(struct tl_deed){.kind = "autopay",
                                        .ref = m->id,
                                        .case_id = m->case_id,
                                        .debtor = m->debtor,
                                        .message = m->message[0] != '\0' ? m->message : NULL,
                                        .currency = m->currency,
                                        .result = result,
                                        .facts = facts},
                      m->deed, k->why);
    tl_json_free(result);
    tl_json_free(facts);
}

static bool authorize(struct tl_card_session *k, const struct tl_mandate *m, uint64_t *leaf)
{
    struct tl_act_step step = {.type = TL_ENTRY_AUTOPAY_AUTHORISE};
    union tl_body *body = tl_mem_new(m->shares, sizeof *body);
    struct tl_id debt[TL_CARD_DEBTS_MAX];
    struct tl_action_session a;
    bool stands = true;

    TL_FORMAT(step.ref, TL_CARD_PREFIX "%s", m->id);
    tl_card_debts_open(k, &a);
    for (size_t i = 0; i < m->shares; i++) {
        const size_t at = tl_card_debt(&a, &m->share[i].case_id);

        debt[i] = m->share[i].case_id;
        body[i].autopay = (struct tl_body_autopay){.amount_minor = m->share[i].most_minor,
                                                   .first_on = m->first_on};
        stands = stands && at != SIZE_MAX && !a.debt[at].former;
    }
    a.on = tl_card_day(m->saved_s);
    stands = stands && tl_card_entries_post(
                           &a, step, &(struct tl_card_entries){debt, m->shares, NULL, body}, leaf);
    tl_card_debts_close(k, &a);
    tl_mem_free(body);
    return stands;
}

void tl_mandate_activate(struct tl_card_session *k, const char *id)
{
    struct tl_mandate m;
    char stop[TL_CARD_ID];
    uint64_t leaf = 0;
    int64_t changed;
    bool stands;

    if (!tl_mandate_load(k, id, &m) || m.state != TL_MANDATE_ASKED || m.card[0] == '\0')
        return;
    stands = authorize(k, &m, &leaf);
    if (stands && tl_card_session_ok(k))
        keep_deed(k, &m, leaf);
    changed = tl_card_session_write(
        k,
        "UPDATE card_mandate SET state = ?, deed = ? WHERE id = ? AND state < " SQL_MANDATE_STOPPED,
        TL_VALUES(stands ? TL_MANDATE_ACTIVE : TL_MANDATE_STOPPED, m.deed, id));
    if ((changed == (int64_t)m.shares && (stands || leaf == 0 || m.shares == 1)) ||
        !tl_card_session_ok(k))
        return;
    /* The debtor stopped it meanwhile, and the revocation may have reached the ledger first.  Or
     * the ledger took it for only some of its debts. */
    tl_card_session_id(k, stop, "late", tl_bytes_str(id));
    tl_stop_keep(k, &m.case_id, stop);
}

void tl_mandate_forget(struct tl_card_session *k, const char *id)
{
    struct tl_mandate m;

    if (!tl_mandate_load(k, id, &m))
        return;
    if (m.card[0] != '\0')
        k->status = k->processor->kind->forget(k->processor, m.card, k->why);
    if (k->status == TL_ERR_REFUSED) /* it is gone already */
        k->status = TL_OK;
    (void)tl_card_session_write(k, "UPDATE card_mandate SET state = ? WHERE id = ?",
                                TL_VALUES(TL_MANDATE_FORGOTTEN, id));
}
