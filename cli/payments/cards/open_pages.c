/* Expires hosted pages that could make a debtor pay twice.
 *
 * card_page has a row for each page that may be open.  `session` is the processor's id, once it has
 * given one.  `left_minor` is what the page's debts needed when it was made.  `ending` is 1 once it
 * is to be expired, and 2 once the processor has refused: the payer was faster, and an event will
 * say what became of it. */
#include "private.h"

#include "records/on_way.h"
#include "tables/stored_numbers.h"

/* What ends the debt, less the other money that is on its way. */
static int64_t left_of(const struct tl_act_debt *debt, int64_t coming)
{
    const struct tl_case *c = &debt->c;
    const int64_t settles = c->deal_minor - (c->paid_minor - c->deal_base_minor);
    const int64_t owed = tl_act_owes(debt) ? tl_case_balance(c) : 0;

    return (c->deal == TL_DEAL_SETTLEMENT && settles < owed ? settles : owed) - coming;
}

int64_t tl_page_left(struct tl_card_session *k, const struct tl_course *c)
{
    int64_t coming[TL_CARD_DEBTS_MAX];
    struct tl_action_session a;
    int64_t left = 0;

    for (size_t i = 0; i < c->shares; i++)
        coming[i] = tl_on_way_minor(&k->ws->records, &c->share[i].case_id,
                                    TL_ON_WAY_ANY & ~TL_ON_WAY(PAGE));
    tl_card_debts_open(k, &a);
    for (size_t i = 0; i < c->shares; i++) {
        const size_t at = tl_card_debt(&a, &c->share[i].case_id);

        if (at != SIZE_MAX && !a.debt[at].hidden)
            left += left_of(&a.debt[at], coming[i]);
    }
    tl_card_debts_close(k, &a);
    return left;
}

/* False: it may have been paid. */
static bool expire(struct tl_card_session *k, const char *id)
{
    const struct tl_cell cell = tl_cell_text(id);
    struct tl_json *found = tl_card_session_texts(
        k, "SELECT session FROM card_page WHERE checkout = ? AND ending < 2", &cell, 1);
    struct tl_card_fact fact = {.kind = TL_FACT_EXPIRED, .at_s = k->now_s};
    enum tl_status status = TL_ERR_REFUSED;

    if (tl_json_count(found) > 0) {
        TL_COPY(fact.ours, id);
        TL_COPY(fact.object, tl_json_chars(tl_json_at(found, 0)));
        fact.live =
            tl_db_number(k->db, "SELECT live FROM card_checkout WHERE id = ?", &cell, 1, 0) != 0;
        status = k->processor->kind->expire(k->processor, fact.object, k->why);
    }
    tl_json_free(found);
    if (status != TL_OK && status != TL_ERR_REFUSED)
        k->status = status;
    if (!tl_card_session_ok(k))
        return false;
    tl_db_begin(k->db);
    tl_db_put(k->db, "UPDATE card_page SET ending = 2 WHERE checkout = ?", &cell, 1);
    if (status == TL_OK) { /* at once, also while another thread takes up its event */
        tl_db_put(k->db,
                  "UPDATE card_checkout SET state = ? WHERE id = ? AND state = " SQL_COURSE_OPEN,
                  TL_VALUES(TL_COURSE_EXPIRED, cell));
        tl_fact_insert(k, &fact);
    }
    tl_card_session_commit(k);
    if (status == TL_OK)
        tl_checkout_settle(k, id);
    return tl_card_session_ok(k) &&
           (status == TL_OK || tl_db_number(k->db, "SELECT state FROM card_checkout WHERE id = ?",
                                            &cell, 1, 0) == TL_COURSE_EXPIRED);
}

static void take_id(void *host, const struct tl_on_way_item *item)
{
    tl_json_add(host, tl_json_text(tl_bytes_str(item->id)));
}

bool tl_pages_expire(struct tl_card_session *k, const struct tl_id *case_id)
{
    struct tl_json *ids = tl_json_array();
    bool expired = true;

    if (tl_card_session_ok(k))
        tl_on_way_each(&k->ws->records, case_id, TL_ON_WAY(PAGE),
                       &(struct tl_on_way_visitor){take_id, ids});
    TL_EACH_ITEM (id, ids)
        expired = expire(k, tl_json_chars(id)) && expired;
    tl_json_free(ids);
    return expired && tl_card_session_ok(k);
}

/* Two requests at once may each have missed the other's page. */
static bool is_unwanted(struct tl_card_session *k, const struct tl_cell *id)
{
    return tl_db_number(k->db,
                        "SELECT count(*) FROM card_page p JOIN card_checkout c ON c.id = p.checkout"
                        " WHERE c.id = ? AND (p.ending = 1 OR EXISTS (SELECT 1 FROM card_share s"
                        " JOIN card_share t ON t.case_id = s.case_id JOIN card_page q ON q.checkout"
                        " = t.checkout JOIN card_checkout d ON d.id = q.checkout WHERE s.checkout ="
                        " c.id AND q.session <> '' AND q.ending = 0 AND d.state = " SQL_COURSE_OPEN
                        " AND (d.made_s >"
                        " c.made_s OR (d.made_s = c.made_s AND d.id > c.id))))",
                        id, 1, 0) > 0;
}

void tl_page_review(struct tl_card_session *k, const char *id)
{
    const struct tl_cell cell = tl_cell_text(id);
    struct tl_checkout checkout;

    if (!tl_checkout_load(k, id, &checkout)) {
        tl_checkout_free(&checkout);
        return;
    }
    if (checkout.course.state != TL_COURSE_OPEN || k->now_s > checkout.made_s + TL_CARD_REPEAT_S)
        (void)tl_card_session_write(k, "DELETE FROM card_page WHERE checkout = ?", &cell, 1);
    else if (k->now_s < checkout.made_s + TL_CARD_PAGE_S &&
             tl_db_number(k->db,
                          "SELECT count(*) FROM card_page WHERE checkout = ? AND session <> '' AND"
                          " ending < 2",
                          &cell, 1, 0) > 0 &&
             (is_unwanted(k, &cell) ||
              tl_page_left(k, &checkout.course) <
                  tl_db_number(k->db, "SELECT left_minor FROM card_page WHERE checkout = ?", &cell,
                               1, 0)) &&
             tl_card_session_ok(k))
        (void)expire(k, id);
    tl_checkout_free(&checkout);
}
