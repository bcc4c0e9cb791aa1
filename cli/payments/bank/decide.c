/* Finds the entry that a person means, sets it aside or undoes it, and keeps standing rules. */
#include "private.h"

#include "base/today.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "import/books_follow.h"
#include "result/emit.h"

#include <stdarg.h>

#define TYPED_MIN 6u
#define RULE_MIN  4u
#define RULE_MAX  100u

void tl_deciding_fail(struct tl_bank_decision_session *d, enum tl_status status, const char *field,
                      const char *format, ...)
{
    va_list args;

    if (d->status != TL_OK)
        return;
    va_start(args, format);
    tl_shorten_list(d->why->text, sizeof d->why->text, format, args);
    va_end(args);
    d->why->field = field;
    d->status = status;
}

void tl_deciding_ask_about_list(struct tl_bank_decision_session *d, int32_t list_on)
{
    tl_deciding_fail(d, TL_ERR_CONFLICT, "listed",
                     "the list of %s lowered this customer's balance without explanation; was "
                     "that this payment?",
                     TL_DATE(list_on));
}

size_t tl_deciding_find(struct tl_bank_decision_session *d, const char *entry,
                        struct tl_bank_key *key)
{
    const size_t len = entry != NULL ? strlen(entry) : 0;
    size_t count = 0;
    char pattern[TL_ITEM_ID + 2u] = "";
    struct tl_cell cell;

    if (len < TYPED_MIN || len > TL_ITEM_ID || strspn(entry, "0123456789abcdefABCDEF") != len)
        return 0;
    for (size_t i = 0; i < len; i++)
        pattern[i] = (char)(entry[i] | 0x20);
    pattern[len] = '%';
    cell = tl_cell_text(pattern);
    TL_FEW_ROWS (row, d->b.records->db,
                 "SELECT id, booked_on, currency FROM bank_entry WHERE id LIKE ? ORDER BY CASE WHEN"
                 " state = 'waiting' THEN 1 ELSE 0 END",
                 &cell, 1) {
        TL_COPY(key->id, (const char *)tl_row_bytes(row, "id").ptr);
        key->booked_on = (int32_t)tl_row_int(row, "booked_on");
        key->currency = (uint32_t)tl_row_int(row, "currency");
        count++;
    }
    return count;
}

void tl_deciding_open(struct tl_bank_decision_session *d, struct tl_workspace *ws,
                      const char *entry, struct tl_why *why)
{
    size_t found;

    *d = (struct tl_bank_decision_session){.why = why};
    d->status = tl_bank_session_connect(&d->b, ws, why);
    if (d->status != TL_OK)
        return;
    found = tl_deciding_find(d, entry, &d->key);
    d->status = tl_bank_session_status(&d->b, why);
    if (found == 0)
        tl_deciding_fail(d, TL_ERR_NOT_FOUND, "entry", "the register has no entry '%s'",
                         TL_BRIEF(40, entry != NULL ? entry : ""));
    if (found > 1)
        tl_deciding_fail(d, TL_ERR_USAGE, NULL, "several entries begin with '%s'; one is %s", entry,
                         d->key.id);
}

void tl_deciding_begin(struct tl_bank_decision_session *d, bool waiting)
{
    if (d->status == TL_OK)
        d->status = tl_bank_session_begin(&d->b, d->key.booked_on, d->why);
    if (d->status != TL_OK)
        return;
    tl_bank_session_join(&d->b);
    tl_bank_session_load_returns(&d->b);
    d->item = tl_bank_session_item(&d->b, d->key.id);
    d->status = tl_bank_session_status(&d->b, d->why);
    if (d->item == NULL)
        tl_deciding_fail(d, TL_ERR_NOT_FOUND, "entry", "the register has lost that entry");
    else if (waiting && d->item->state != TL_ITEM_WAITING)
        tl_deciding_fail(d, TL_ERR_CONFLICT, "undo", "entry %.*s is not in the inbox: it is %s",
                         TL_ITEM_SHOWN, d->item->id, tl_item_state_names[d->item->state]);
    else
        d->item->decided_by = tl_bank_session_who(&d->b);
}

enum tl_status tl_deciding_end(struct tl_bank_decision_session *d, struct tl_sink *sink)
{
    struct tl_bank_session *b = &d->b;
    enum tl_status status = d->status;

    if (status == TL_OK && d->item->line.amount_minor > 0)
        tl_bank_session_recall_spending(b);
    if (status == TL_OK)
        status = tl_bank_session_finish(b, d->why);
    if (status == TL_OK && d->item->line.amount_minor < 0)
        status = tl_bank_session_settle_debits(b, d->why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_bank_list_shape, d->why);
    for (size_t i = 0; i < b->all.count && status == TL_OK; i++)
        if (b->all.item[i] == d->item || tl_item_is_news(b->all.item[i]))
            status = tl_emit_row(sink, 0, tl_bank_session_row(b, b->all.item[i]), d->why);
    if (status == TL_OK)
        status = tl_emit_end(sink, d->why);
    tl_bank_session_free(b);
    if (status != TL_OK)
        return status;
    status = tl_settled_tell(b->ws, &b->debits, b->flagged > 0 ? TL_ERR_PARTIAL : TL_OK);
    tl_books_follow(b->ws);
    if (!d->retry_later)
        tl_bank_retry(b->ws);
    return status;
}

/* ---- setting aside ---- */

static const char *const aside_words[] = {
    [TL_ASIDE_OTHER] = "other", [TL_ASIDE_REFUNDED] = "refunded", [TL_ASIDE_RECORDED] = "recorded"};
const struct tl_names tl_bank_aside_words = {aside_words, 3};

enum tl_status tl_bank_set_aside(struct tl_workspace *ws, const char *entry, enum tl_bank_aside as,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_decision_session d;

    tl_deciding_open(&d, ws, entry, why);
    tl_deciding_begin(&d, true);
    if (d.status == TL_OK && as == TL_ASIDE_RECORDED)
        tl_item_end(d.item, TL_ITEM_RECORDED, "a person says that the ledger has it");
    else if (d.status == TL_OK)
        tl_item_end(d.item, TL_ITEM_ASIDE,
                    as == TL_ASIDE_REFUNDED ? "refunded" : tl_item_no_customers);
    return tl_deciding_end(&d, sink);
}

/* ---- undoing ---- */

static void reopen(struct tl_bank_item *item)
{
    item->manual = true;
    item->chosen.count = 0;
    item->chosen.other = "";
    tl_item_end(item, TL_ITEM_WAITING, "a person has undone it");
}

/* Several payments of one deposit may have come back.  Gives an entry that has one, or "". */
static const char *return_of(const struct tl_bank_items *all, const struct tl_bank_item *credit,
                             const struct tl_bank_item *except)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct tl_bank_item *item = all->item[i];

        if (item != except && item->line.amount_minor < 0 && item->state == TL_ITEM_POSTED &&
            tl_choices_overlap(&item->chosen, &credit->chosen))
            return item->id;
    }
    return "";
}

static void undo_return(struct tl_bank_decision_session *d)
{
    struct tl_bank_item *item = d->item;
    struct tl_bank_item *credit =
        item->chosen.other[0] != '\0' ? tl_bank_session_item(&d->b, item->chosen.other) : NULL;

    if (item->chosen.count > 0 && item->state != TL_ITEM_RECORDED && d->status == TL_OK)
        d->status = tl_rules_need_type(d->b.ws->client, TL_ENTRY_UNDO, d->why);
    if (credit == NULL || strcmp(credit->chosen.other, item->id) != 0)
        return;
    credit->chosen.other = return_of(&d->b.all, credit, item);
    credit->dirty = true;
    if (credit->state == TL_ITEM_ASIDE)
        reopen(credit);
}

static void undo(struct tl_bank_decision_session *d)
{
    struct tl_bank_item *item = d->item;
    const bool posted = item->state == TL_ITEM_POSTED || item->state == TL_ITEM_POSTING;
    const struct tl_cell id = tl_cell_text(item->id);
    const char *back = item->chosen.other[0] != '\0' || !posted ? item->chosen.other
                                                                : return_of(&d->b.all, item, item);

    if (item->state == TL_ITEM_WAITING)
        tl_deciding_fail(d, TL_ERR_CONFLICT, NULL, "entry %.*s is in the inbox already",
                         TL_ITEM_SHOWN, item->id);
    if (strcmp(item->chosen.reason, tl_item_divided) == 0)
        tl_deciding_fail(d, TL_ERR_CONFLICT, "entry",
                         "entry %.*s is divided into its payments; undo those", TL_ITEM_SHOWN,
                         item->id);
    if (item->state == TL_ITEM_POSTING)
        tl_deciding_fail(d, TL_ERR_CONFLICT, "finish", "entry %.*s is not fully posted yet",
                         TL_ITEM_SHOWN, item->id);
    if (item->line.amount_minor < 0)
        undo_return(d);
    else if (back[0] != '\0')
        tl_deciding_fail(d, TL_ERR_CONFLICT, NULL, "entry %.*s has returned it; undo that first",
                         TL_ITEM_SHOWN, back);
    if (d->status != TL_OK || item->state == TL_ITEM_UNDOING)
        return;
    tl_db_put(d->b.records->db, "DELETE FROM bank_payer WHERE entry = ?", &id, 1);
    if (posted || tl_bank_session_release_debits(&d->b, item, d->why))
        tl_item_end(item, TL_ITEM_UNDOING, item->chosen.reason);
    else
        reopen(item);
}

enum tl_status tl_bank_undo(struct tl_workspace *ws, const char *entry, struct tl_sink *sink,
                            struct tl_why *why)
{
    struct tl_bank_decision_session d;

    tl_deciding_open(&d, ws, entry, why);
    tl_deciding_begin(&d, false);
    if (d.status == TL_OK)
        undo(&d);
    return tl_deciding_end(&d, sink);
}

/* ---- standing rules ---- */

static const struct tl_column rule_columns[] = {TL_COLUMN("words", "credits with", TEXT),
                                                TL_COLUMN("since", "since", DATE), TL_COLUMN_END};
static const struct tl_shape tl_bank_rules_shape = {
    "bank.ignore",
    "Standing rules",
    {{.list = true, .empty = "No standing rules.", .columns = rule_columns}}};

static enum tl_status rule_change(struct tl_bank_session *b,
                                  const struct tl_bank_rule_request *request, struct tl_why *why)
{
    const struct tl_cell cells[] = {tl_cell_text(request->words), tl_cell_int(tl_today())};
    struct tl_tokens t;

    tl_tokens_read(&t, request->words);
    if (t.len < RULE_MIN || strlen(request->words) > RULE_MAX ||
        !tl_utf8_ok(tl_bytes_str(request->words)))
        return tl_why_field(why, TL_ERR_USAGE, NULL, "a rule has %u to %u letters or digits",
                            RULE_MIN, RULE_MAX);
    if (!request->remove)
        tl_db_put(b->records->db, "INSERT INTO bank_rule VALUES (?, ?) ON CONFLICT DO NOTHING",
                  cells, 2);
    else if (tl_db_run(b->records->db, "DELETE FROM bank_rule WHERE lower(words) = lower(?)", cells,
                       1) == 0 &&
             tl_db_status(b->records->db, NULL) == TL_OK)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "rule", "no rule has the words '%s'",
                            request->words);
    return tl_bank_session_status(b, why);
}

enum tl_status tl_bank_rule(struct tl_workspace *ws, const struct tl_bank_rule_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_bank_session b;
    enum tl_status status = tl_bank_session_connect(&b, ws, why);

    if (status == TL_OK && request->words == NULL && request->remove)
        status = tl_why_field(why, TL_ERR_USAGE, "rule", "name the rule to remove");
    if (status == TL_OK && request->words != NULL)
        status = rule_change(&b, request, why);
    if (status == TL_OK) {
        TL_EACH_ROW (row, b.records->db, "SELECT words, made_on FROM bank_rule ORDER BY words",
                     NULL, 0)
            tl_json_add(rows,
                        TL_OBJECT(TL_BYTES("words", tl_row_bytes(row, "words")),
                                  TL_STR("since", TL_DATE((int32_t)tl_row_int(row, "made_on")))));
        status = tl_bank_session_status(&b, why);
    }
    tl_bank_session_free(&b);
    if (status != TL_OK) {
        tl_json_free(rows);
        return status;
    }
    if (request->words != NULL && !request->remove)
        tl_bank_retry(ws);
    return tl_emit(sink, &tl_bank_rules_shape, (struct tl_json *[]){rows}, why);
}
