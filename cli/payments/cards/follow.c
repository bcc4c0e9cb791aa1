/* The chore that does what is due, whatever failed before. */
#include "private.h"

#include "autopay/started_payments.h"
#include "base/today.h"
#include "gate/shipping.h"
#include "tables/stored_numbers.h"
#include "workspace/outgoing_guard.h"

/* For a query that has no use for the time, which PostgreSQL would take for 32 bits. */
#define ANY_TIME " CAST(? AS BIGINT) > 0"
/* No wait is that long, so a later time was set while the clock was ahead. */
#define TIME_HAS_COME " ? NOT BETWEEN again_s - 7200 AND again_s - 1"

struct chore {
    struct tl_card_session k;
    struct tl_why why;
    enum tl_status first;
    struct tl_why *first_why;
};

static void go_on(struct chore *c)
{
    if (!tl_card_session_ok(&c->k) && c->first == TL_OK) {
        c->first = c->k.status;
        *c->first_why = c->why;
    }
    c->why = (struct tl_why){0};
    c->k.status = TL_OK;
    c->k.now_s = tl_now_s();
    tl_db_reset(c->k.db);
}

/* `sql` takes the time.  An outage ends the step, so that it costs one timeout and not many. */
static void each(struct chore *c, const char *sql,
                 void (*act)(struct tl_card_session *k, const char *id))
{
    struct tl_json *ids = tl_card_session_texts(&c->k, sql, TL_VALUES(c->k.now_s));
    uint32_t outages = 0;

    for (size_t i = 0; i < tl_json_count(ids) && outages < 3u; i++) {
        act(&c->k, tl_json_chars(tl_json_at(ids, i)));
        outages =
            c->k.status == TL_ERR_UNREACHABLE || c->k.status == TL_ERR_TIMEOUT ? outages + 1u : 0;
        go_on(c);
    }
    go_on(c);
    tl_json_free(ids);
}

/* Its key has expired, so it cannot be sent again. */
static void give_up(struct tl_card_session *k, const char *id)
{
    tl_checkout_alarm(k, id, "the processor never said whether this automatic charge was made");
    (void)tl_card_session_write(k, "UPDATE card_checkout SET answered = 2 WHERE id = ?",
                                TL_VALUES(id));
}

enum tl_status tl_cards_follow(struct tl_workspace *ws, const struct tl_processor *processor,
                               struct tl_why *why)
{
    struct chore c = {.first_why = why};

    tl_card_session_open(&c.k, ws, processor, why);
    if (c.k.status == TL_OK)
        c.k.status = tl_workspace_records_examine(ws, why);
    if (c.k.status != TL_OK)
        return c.k.status;
    c.k.why = &c.why;
    if (processor != NULL)
        tl_cards_poll(&c.k);
    go_on(&c);
    tl_card_faults_age(&c.k);
    each(&c, "SELECT id FROM card_stop WHERE done = 0 AND" ANY_TIME " ORDER BY made_s",
         tl_stop_record);
    each(&c,
         "SELECT id FROM card_checkout WHERE automatic = 1 AND answered < 2 AND state "
         "= " SQL_COURSE_OPEN " AND due ="
         " done AND made_s + 86400 < ?",
         give_up);
    each(&c,
         "SELECT id FROM card_checkout WHERE (due <> done OR again_s > 0) AND (due <> done "
         "OR" TIME_HAS_COME ") ORDER BY made_s",
         tl_checkout_settle);
    each(&c,
         "SELECT m.id FROM card_mandate m JOIN card_fact f ON f.ours = m.id WHERE m.state "
         "= " SQL_MANDATE_ASKED " "
         "AND" ANY_TIME " GROUP BY m.id ORDER BY min(m.made_s)",
         tl_mandate_activate);
    c.k.status = tl_started_payments_tell(ws, TL_ON_WAY_PENDING, &c.why);
    go_on(&c);
    if (processor == NULL)
        return c.first;
    each(&c, "SELECT checkout FROM card_page WHERE" ANY_TIME, tl_page_review);
    each(&c, "SELECT id FROM card_refund WHERE done = 0 AND" ANY_TIME " ORDER BY asked_s",
         tl_refund_send);
    each(&c,
         "SELECT id FROM card_mandate WHERE state = " SQL_MANDATE_ACTIVE " AND" TIME_HAS_COME
         " GROUP BY id ORDER BY min(again_s)",
         tl_mandate_charge);
    /* One shipment serves all charges that wait for it.  Those look again within a minute. */
    if (tl_shipping_is_awaited(ws) && tl_shipping_now(ws))
        each(&c,
             "SELECT id FROM card_mandate WHERE state = " SQL_MANDATE_ACTIVE
             " AND again_s - 60 <= ? GROUP BY id ORDER BY min(again_s)",
             tl_mandate_charge);
    each(&c,
         "SELECT m.id FROM card_mandate m JOIN card_fact f ON f.ours = m.id WHERE m.state "
         "= " SQL_MANDATE_STOPPED " "
         "AND NOT EXISTS (SELECT 1 FROM card_mandate o WHERE o.id = m.id AND o.state "
         "< " SQL_MANDATE_STOPPED ") AND" ANY_TIME " GROUP BY m.id",
         tl_mandate_forget);
    return c.first;
}
