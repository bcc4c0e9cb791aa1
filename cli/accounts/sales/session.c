/* Opens an operation on sales, and sends its entries in batches. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "post/checked.h"
#include "reporting/table.h"

#include <stdarg.h>

#define BATCH       1024u
#define ENTRY_BYTES 1024u

void tl_sale_open(struct tl_sale_session *s, struct tl_workspace *ws, struct tl_why *why)
{
    *s = (struct tl_sale_session){.ws = ws, .why = why, .left = tl_json_array()};
    if (ws->guest != 0)
        tl_sale_fail(s, TL_ERR_REFUSED, NULL, "only a member of the ledger sells or buys debts");
    if (s->status == TL_OK)
        s->status = tl_workspace_databases(ws, &s->records, &s->book, why);
    if (s->status == TL_OK)
        s->status = tl_client_place(ws->client, &s->self, why);
    if (s->status == TL_OK)
        s->outlook = tl_outlook_new(ws->client);
}

void tl_sale_begin(struct tl_sale_session *s, struct tl_workspace *ws, struct tl_why *why)
{
    tl_sale_open(s, ws, why);
    if (s->status == TL_OK)
        s->status = tl_rules_need_type(ws->client, TL_ENTRY_DEBT_SALE_DECLINE, why);
}

enum tl_status tl_sale_close(struct tl_sale_session *s)
{
    if (s->status == TL_OK)
        s->status = tl_casebook_status(s->book, s->why);
    if (s->status == TL_OK)
        s->status = tl_db_status(s->records->db, s->why);
    tl_outlook_free(s->outlook);
    tl_json_free(s->left);
    tl_mem_free(s->debt);
    tl_mem_free(s->write);
    tl_mem_free(s->write_of);
    return s->status;
}

void tl_sale_fail(struct tl_sale_session *s, enum tl_status status, const char *field,
                  const char *format, ...)
{
    va_list args;

    if (s->status != TL_OK)
        return;
    va_start(args, format);
    tl_shorten_list(s->why->text, sizeof s->why->text, format, args);
    va_end(args);
    s->why->field = field;
    s->status = status;
}

void tl_sale_leave(struct tl_sale_session *s, const struct tl_id *id, const char *typed,
                   const char *reason)
{
    struct tl_json *row = TL_OBJECT(TL_STR("reason", reason));

    if (id != NULL) {
        tl_json_set_str(row, "case", TL_ID_TEXT(id));
        tl_casebook_own(s->book, row);
    }
    tl_json_set_str(row, "debt",
                    typed != NULL                        ? typed
                    : tl_json_get(row, "number") != NULL ? tl_json_get_str(row, "number")
                                                         : tl_json_get_str(row, "case"));
    tl_json_add(s->left, row);
}

/* ---- sending ---- */

static const char *denial_of(const struct tl_write *write)
{
    TL_EACH_ITEM (decision, tl_json_get(write->row, "decisions"))
        if (tl_json_get_chars(tl_json_get(decision, "body"), "why") != NULL)
            return tl_json_get_chars(tl_json_get(decision, "body"), "why");
    return "the ledger denied it";
}

static void take_result(struct tl_sale_session *s, struct tl_write *write, const struct tl_id *of)
{
    const bool sent = write->status == TL_OK;
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    enum tl_status status;

    if (sent && write->verdict == TL_ERR_REFUSED)
        tl_sale_leave(s, of, NULL, denial_of(write));
    else if (sent && !write->found.dropped)
        s->done++;
    tl_mem_free((void *)(uintptr_t)write->entry.ptr);
    status = tl_write_end(write, NULL, sink, &why);
    if (!sent)
        tl_sale_fail(s, status, NULL, "%s; ask for the same again, which repeats nothing",
                     why.text);
    tl_sink_free(sink);
}

/* The entries are not stored for a later try, because what is left follows from the ledger. */
static void send_planned(struct tl_sale_session *s)
{
    for (size_t i = 0; i < s->writes; i++)
        s->write[i].status = s->status;
    if (s->status == TL_OK && s->writes > 0)
        tl_writes_send(s->ws, s->write, s->writes);
    for (size_t i = 0; i < s->writes; i++)
        take_result(s, &s->write[i], &s->write_of[i]);
    s->writes = 0;
}

void tl_sale_plan(struct tl_sale_session *s, const struct tl_sale_debt *debt, struct tl_entry entry,
                  const void *body)
{
    uint8_t memory[ENTRY_BYTES];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    if (entry.value_date == 0)
        entry.value_date = tl_today();
    if (s->status == TL_OK)
        s->status = tl_post_encode(
            s->ws->client,
            &(struct tl_typed_entry){
                .entry = entry, .body = body, .given = UINT64_MAX, .not_personal = true},
            &bytes, s->why);
    if (s->status != TL_OK)
        return;
    if (s->write == NULL) {
        s->write = tl_mem_new(BATCH, sizeof *s->write);
        s->write_of = tl_mem_new(BATCH, sizeof *s->write_of);
    }
    s->write_of[s->writes] = debt->id;
    s->write[s->writes++] = (struct tl_write){
        .entry = tl_bytes(tl_mem_copy((const char *)memory, bytes.len), bytes.len),
        .journaled = true};
    if (s->writes == BATCH)
        send_planned(s);
}

void tl_sale_each(struct tl_sale_session *s, tl_sale_step *step)
{
    const int64_t before = s->done;
    struct tl_progress progress;

    tl_progress_start(&progress, tl_workspace_listener(s->ws), "going through the debts", s->debts);
    for (size_t i = 0; i < s->debts && s->status == TL_OK; i++) {
        TL_CASE_OF (c, s->book, TL_ID_TEXT(&s->debt[i].id))
            step(s, &s->debt[i], c);
        tl_progress_step(&progress, i + 1u);
    }
    send_planned(s);
    tl_progress_end(&progress);
    if (s->status == TL_OK)
        s->status = tl_outlook_status(s->outlook, s->why);
    if (s->status == TL_OK)
        s->status = tl_casebook_status(s->book, s->why);
    if (s->status == TL_OK && s->done > before)
        s->status = tl_workspace_book(s->ws, &s->book, s->why);
}
