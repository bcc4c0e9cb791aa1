/* Compares the money that is on its way with what the ledger was told, and sends the difference. */
#include "started_payments.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "client/outcome.h"
#include "post/checked.h"
#include "post/write.h"
#include "records/labels.h"

#include "tl/basics.h"
#include "tl/contract.h"
#include "tl/started.h"
#include "tl/stored_values.h"

struct change {
    struct tl_id case_id;
    char name[TL_EXT_REF_MAX + 1u];
    int64_t minor; /* 0: it is no longer on its way */
    int32_t on;
    bool known; /* its row has this amount */
    bool later; /* it does not matter yet, and gets no row */
};

struct payment_notice {
    struct tl_debit_session d;
    int kind;                            /* an enum tl_on_way_kind or tl_late_kind */
    const struct tl_late_payments *late; /* with the second */
    const struct tl_id *only;            /* likewise, and optional */
    struct change *change;
    size_t count;
    size_t cap;
    struct tl_json *place; /* in `change`, from 1, by case and name */
    struct tl_write *write;
    size_t writes;
};

/* ---- what has changed ---- */

static struct change *change_of(struct payment_notice *t, const struct tl_id *case_id,
                                const char *name)
{
    TL_TEXT(key, "%s%s", TL_ID_TEXT(case_id), name);

    if (tl_json_get(t->place, key) != NULL)
        return &t->change[tl_json_get_int(t->place, key) - 1];
    t->change = tl_mem_grow(t->change, &t->cap, t->count + 1u, sizeof *t->change);
    t->change[t->count] = (struct change){.case_id = *case_id, .on = t->d.today};
    TL_FORMAT_INTO(t->change[t->count].name, sizeof t->change->name, "%s", name);
    tl_json_set_int(t->place, key, (int64_t)++t->count);
    return &t->change[t->count - 1u];
}

/* A card payment or a debit will have this name, and so ends its own wait. */
static void take_item(void *host, const struct tl_on_way_item *item)
{
    struct payment_notice *t = host;
    char name[TL_EXT_REF_MAX + 1u];
    struct change *change;

    TL_FORMAT(name, "%s%.24s",
              item->kind == TL_ON_WAY_PENDING   ? TL_CARD_PREFIX
              : item->kind == TL_ON_WAY_RECEIPT ? "inbox-"
              : item->kind == TL_ON_WAY_BOOKS   ? "vendor-"
                                                : "",
              item->id);
    change = change_of(t, &item->case_id, name);
    change->minor = item->minor;
    change->on = item->started_on < t->d.today ? item->started_on : t->d.today;
}

static void take_late(struct payment_notice *t)
{
    for (size_t i = 0; i < t->late->count; i++) {
        const struct tl_late_payment *late = &t->late->item[i];
        char name[TL_LATE_NAME];

        tl_late_name(name, (enum tl_late_kind)t->kind, late->due_on);
        take_item(t, &(struct tl_on_way_item){TL_ON_WAY_DEBIT, late->case_id, name, late->minor,
                                              late->due_on});
    }
}

#define ROWS "SELECT case_id, name, amount_minor FROM started_payment WHERE kind = ?"

static void find_changes(struct payment_notice *t)
{
    const struct tl_cell cells[] = {tl_cell_int(t->kind), t->only != NULL
                                                              ? tl_cell_text(TL_ID_TEXT(t->only))
                                                              : tl_cell_text(NULL)};
    size_t kept = 0;

    if (t->late != NULL)
        take_late(t);
    else
        tl_on_way_each(t->d.records, NULL, 1u << t->kind,
                       &(struct tl_on_way_visitor){take_item, t});
    TL_FEW_ROWS (row, t->d.db, t->only != NULL ? ROWS " AND case_id = ?" : ROWS, cells,
                 t->only != NULL ? 2 : 1) {
        char name[TL_EXT_REF_MAX + 1u];
        struct change *change;
        struct tl_id case_id;

        if (!tl_cell_to_case(&case_id, &row->cell[0]))
            continue;
        tl_cell_copy(name, sizeof name, &row->cell[1]);
        change = change_of(t, &case_id, name);
        change->known = change->minor > 0 && change->minor == row->cell[2].number;
    }
    for (size_t i = 0; i < t->count; i++)
        if (!t->change[i].known)
            t->change[kept++] = t->change[i];
    t->count = kept;
}

/* ---- entries ---- */

/* A receipt in the inbox is only a guess.  It goes on the ledger where a deadline is at stake, or
 * where the next step could not be taken back. */
static bool receipt_matters(const struct tl_case *c, const struct change *change)
{
    return c->deal != TL_DEAL_NONE || c->promise_on != TL_DATE_NONE ||
           (c->broken_deal != TL_DEAL_NONE && c->broken_deal_on >= change->on) ||
           c->broken_promise_on >= change->on ||
           (c->stage >= TL_STAGE_DEMAND && c->stage <= TL_STAGE_INTERNAL &&
            change->minor >= tl_case_past_due(c));
}

static bool is_news(const struct payment_notice *t, const struct tl_case *c, struct change *change)
{
    struct tl_started told;

    if (c->holder != t->d.self && c->owner != t->d.self)
        return false;
    if (tl_started_find(c, tl_bytes_str(change->name), &told))
        return told.amount_minor != change->minor;
    if (change->minor == 0 || tl_case_ended(c) || change->on + TL_STARTED_DAYS < t->d.today)
        return false;
    change->later = c->started.count == TL_STARTED_MAX ||
                    (t->kind == TL_ON_WAY_RECEIPT && !receipt_matters(c, change));
    return !change->later;
}

static void encode(struct payment_notice *t, const struct change *change)
{
    const struct tl_body_started body = {tl_bytes_str(change->name), change->minor,
                                         change->minor > 0 ? change->on + TL_STARTED_DAYS
                                                           : TL_DATE_NONE};
    const struct tl_typed_entry typed = {.entry = {.type = TL_ENTRY_PAYMENT_STARTED,
                                                   .case_id = change->case_id,
                                                   .value_date = change->on},
                                         .body = &body,
                                         .given = UINT64_MAX,
                                         .not_personal = true};
    uint8_t memory[512];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    t->d.status = tl_post_encode(t->d.ws->client, &typed, &bytes, t->d.why);
    if (t->d.status == TL_OK)
        t->write[t->writes++] = (struct tl_write){
            .entry = tl_bytes(tl_mem_copy((const char *)memory, bytes.len), bytes.len),
            .quiet = true};
}

static void plan(struct payment_notice *t)
{
    t->write = tl_mem_new(t->count, sizeof *t->write);
    for (size_t i = 0; i < t->count && tl_debiting_ok(&t->d); i++) {
        struct tl_debit_case debt;

        if (tl_debit_case_load(&debt, &t->d, &t->change[i].case_id) &&
            is_news(t, &debt.c, &t->change[i]))
            encode(t, &t->change[i]);
        tl_debit_case_free(&debt);
    }
}

static void send_all(struct payment_notice *t)
{
    union tl_body body;
    uint16_t type;

    tl_writes_send(t->d.ws, t->write, t->writes);
    for (size_t i = 0; i < t->writes && t->d.status == TL_OK; i++) {
        t->d.status = t->write[i].status;
        if (t->d.status != TL_OK)
            *t->d.why = t->write[i].why;
        else if (t->write[i].found.deferred)
            t->d.status = tl_why_set(t->d.why, TL_ERR_FULL, "a block was full; try again");
    }
    if (t->d.status == TL_OK) /* the next look at these cases must show the entries */
        t->d.status = tl_outcome_at(t->d.ws->client, t->write[t->writes - 1u].found.end - 1u, &type,
                                    &body, t->d.why);
}

static void keep_rows(struct payment_notice *t, bool sent)
{
    if (!tl_debiting_ok(&t->d))
        return;
    tl_db_begin(t->d.db);
    for (const struct change *change = t->change; change < t->change + t->count; change++) {
        const struct tl_cell cells[] = {
            tl_cell_int(t->kind), tl_cell_text(TL_ID_TEXT(&change->case_id)),
            tl_cell_text(change->name), tl_cell_int(sent ? change->minor : 0)};

        if (change->later || (sent && change->minor == 0))
            tl_db_put(t->d.db,
                      "DELETE FROM started_payment WHERE kind = ? AND case_id = ? AND name = ?",
                      cells, 3);
        else
            tl_db_put(t->d.db,
                      "INSERT INTO started_payment VALUES (?, ?, ?, ?) ON CONFLICT (kind, case_id,"
                      " name) DO UPDATE SET amount_minor = excluded.amount_minor",
                      cells, 4);
    }
    tl_debiting_commit(&t->d);
}

static void tell(struct payment_notice *t)
{
    /* a node that is down must not make the caller wait */
    t->d.status = tl_workspace_reach(t->d.ws, t->d.why);
    tl_debiting_book(&t->d);
    /* A debtor can pay under any rules.  The change stays news until the ledger can record it. */
    if (t->d.status == TL_OK &&
        !tl_rules_have_type(tl_names(t->d.ws->client)->rules, TL_ENTRY_PAYMENT_STARTED))
        return;
    if (t->d.status == TL_OK)
        plan(t);
    if (t->writes > 0)
        keep_rows(t, false);
    if (t->writes > 0 && t->d.status == TL_OK)
        send_all(t);
    keep_rows(t, true);
}

static enum tl_status run(struct tl_workspace *ws, struct payment_notice t, struct tl_why *why)
{
    t.place = tl_json_object();
    tl_debiting_open(&t.d, ws, why);
    if (t.d.status == TL_OK)
        find_changes(&t);
    if (tl_debiting_ok(&t.d) && t.count > 0)
        tell(&t);
    for (size_t i = 0; i < t.writes; i++)
        tl_mem_free((void *)t.write[i].entry.ptr);
    tl_mem_free(t.write);
    tl_mem_free(t.change);
    tl_json_free(t.place);
    return t.d.status;
}

enum tl_status tl_started_payments_tell(struct tl_workspace *ws, enum tl_on_way_kind kind,
                                        struct tl_why *why)
{
    return run(ws, (struct payment_notice){.kind = (int)kind}, why);
}

enum tl_status tl_late_payments_tell(struct tl_workspace *ws, enum tl_late_kind kind,
                                     const struct tl_id *only, const struct tl_late_payments *late,
                                     struct tl_why *why)
{
    return run(ws, (struct payment_notice){.kind = (int)kind, .late = late, .only = only}, why);
}

void tl_started_payments_try(struct tl_workspace *ws, enum tl_on_way_kind kind)
{
    struct tl_why why = {0};

    if (tl_started_payments_tell(ws, kind, &why) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger does not know yet which payments are on their way: %s", why.text);
}
