/* Makes lasting work of debits and charges that left too early, and of debits that wait. */
#include "notes.h"

#include "settle.h"

#include "autopay/forecast.h"
#include "autopay/overtaken.h"
#include "base/mem.h"
#include "base/tell.h"
#include "gate/gate.h"
#include "post/waiting.h"
#include "workspace/find_case.h"
#include "workspace/follow.h"

#include "tl/asks.h"
#include "tl/post.h"

#include <ctype.h>

#define FOLLOWED "overtaken"

/* A debt that the member never saw has no queue. */
static enum tl_status note(struct tl_workspace *ws, struct tl_ask ask, struct tl_why *why)
{
    enum tl_status status;

    ask.urgency = TL_URGENCY_TODAY;
    status = tl_debtor_asks(ws, &ask, NULL, why);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

/* ---- overtaken ---- */

static void note_overtaken(void *host, const struct tl_overtaken *one)
{
    struct tl_debit_session *d = host;
    TL_TEXT(key, "overtaken %s %s", one->id, one->cause);
    TL_TEXT(text, "%c%s.", toupper((unsigned char)one->text[0]), one->text + 1);

    if (tl_debiting_ok(d))
        d->status = note(d->ws,
                         (struct tl_ask){.case_id = one->case_id,
                                         .key = key,
                                         .topic = one->by_card ? "card payment" : "debit",
                                         .note = text},
                         d->why);
}

static void follow(struct tl_debit_session *d)
{
    struct tl_followed followed = {.from = 0};
    struct tl_json *cases;
    struct tl_id id;

    d->status = tl_workspace_reach(d->ws, d->why);
    if (d->status == TL_OK)
        d->status = tl_followed_read(d->ws, FOLLOWED, &followed, d->why);
    if (d->status != TL_OK || followed.behind || followed.from == followed.now.log_size)
        return;
    tl_debiting_book(d);
    if (!tl_debiting_ok(d))
        return;
    cases = tl_overtaken_candidates(d, followed.from);
    for (size_t i = 0; i < tl_json_count(cases) && tl_debiting_ok(d); i++)
        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(tl_json_at(cases, i))) &&
            tl_debt_has_news(d->book, &id, followed.from))
            tl_overtaken_each(d, &id, &(struct tl_overtaken_visitor){note_overtaken, d});
    tl_json_free(cases);
    if (tl_debiting_ok(d))
        d->status = tl_followed_write(d->ws, FOLLOWED, &followed, d->why);
}

void tl_overtaken_note(struct tl_workspace *ws)
{
    const uint32_t guest = ws->guest;
    struct tl_why why = {0};
    struct tl_debit_session d;

    tl_debiting_open(&d, ws, &why);
    if (d.status != TL_OK || !tl_takings_exist(d.db))
        return;
    tl_workspace_act_for(ws, 0);
    follow(&d);
    tl_workspace_act_for(ws, guest);
    if (d.status != TL_OK && d.status != TL_ERR_DENIED && guest == 0)
        tl_warn(
            tl_workspace_listener(ws), NULL,
            "debits and charges that have left are not checked against the latest entries yet: %s",
            why.text);
}

void tl_overtaken_follow_writes(struct tl_workspace *ws)
{
    if (ws->records.db != NULL && ws->client != NULL &&
        (ws->config.queue != NULL || tl_client_has_written(ws->client)))
        tl_overtaken_note(ws);
}

void tl_overtaken_tell(struct tl_workspace *ws, const struct tl_post_request *request)
{
    const struct tl_type_info *type = tl_type_named(tl_bytes_str(request->type));
    struct tl_why ignored = {0};
    struct tl_casebook *book;
    struct tl_id id;

    if (type == NULL || !tl_type_protects(type->code) || ws->records.db == NULL ||
        !tl_takings_exist(ws->records.db))
        return;
    if (tl_workspace_case(ws, &request->case_name, &id, &ignored) == TL_OK &&
        tl_workspace_book(ws, &book, &ignored) == TL_OK)
        tl_overtaken_warn(ws, book, &id);
}

/* ---- held ---- */

static void note_held(struct tl_workspace *ws, const struct tl_debit *debit, const char *cause)
{
    struct tl_why why = {0};
    char key[40];
    char day[11];

    tl_date_text(day, (int32_t)debit->due_on);
    TL_FORMAT(key, "held debit %s %d", day, (int)debit->retry);
    TL_TEXT(text,
            "The debit of the installment of %s waits: %s. It follows when that ends. Unless "
            "that is today, move the installment, so that our wait does not make it late.",
            day, cause);
    if (note(ws,
             (struct tl_ask){.case_id = debit->case_id, .key = key, .topic = "debit", .note = text},
             &why) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "staff are not asked yet to move an installment whose debit waits: %s", why.text);
}

static void take_ready(void *host, const struct tl_debit_case *debt,
                       const struct tl_next_debit *coming)
{
    struct tl_debits *ready = host;

    (void)debt;
    if (coming->state != TL_NEXT_DEBIT_READY)
        return;
    TL_APPEND(ready->item, ready->count, ready->cap, coming->debit);
}

void tl_held_debits_note(struct tl_workspace *ws)
{
    struct tl_debits ready = {.item = NULL};
    struct tl_gate_verdict verdict;
    struct tl_why why = {0};
    struct tl_debit_session d;
    struct tl_gate gate;

    tl_debiting_open(&d, ws, &why);
    if (d.status != TL_OK || !tl_debits_in_use(d.db) ||
        tl_gate_open(&gate, ws, NULL, &why) != TL_OK || (gate.count == 0 && !gate.has_debt_holds) ||
        tl_workspace_reach(ws, &why) != TL_OK)
        return;
    tl_debiting_book(&d);
    tl_debits_forecast(&d, &(struct tl_next_debit_visitor){take_ready, &ready});
    for (size_t i = 0; i < ready.count && tl_debiting_ok(&d); i++)
        if (tl_gate_check(&gate, TL_GATE_TAKE, &ready.item[i].case_id, &verdict))
            note_held(ws, &ready.item[i], verdict.text);
    tl_mem_free(ready.item);
}

void tl_settled_debits_post(struct tl_workspace *ws)
{
    struct tl_settled settled = {0};
    struct tl_why why = {0};
    struct tl_debit_session d;

    tl_debiting_open(&d, ws, &why);
    tl_debits_settle(&d, &settled);
    if (d.status != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "settled debits are not posted yet: %s", why.text);
}
