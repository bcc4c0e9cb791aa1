/* Chooses the messages and documents that are meant for a debtor. */
#include "tl/papers.h"

#include "base/mem.h"
#include "journal.h"
#include "pass.h"
#include "people/written_name.h"
#include "pipeline/ways.h"
#include "records/moves.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/attachments.h"

#include <strings.h>

/* ---- messages ---- */

struct paper_choice {
    struct tl_records *records;
    const struct tl_debtor_visitor *who;
    bool foreign; /* the message names a debt that the visitor may not see */
    const char *id;
    struct tl_json *words;
};

/* Staff may have replaced a person who was entered by mistake, and the earlier messages are that
 * person's. */
static bool is_addressed_to(const struct tl_json *words, const char *name)
{
    const size_t len = strlen(name);

    for (const char *at = tl_json_get_str(words, "text"); *at != '\0'; at++)
        if (strncasecmp(at, name, len) == 0)
            return true;
    return strcasecmp(tl_json_get_str(words, "address"), name) == 0;
}

/* A business's email may greet a contact, or one of its jobs.  The journal knows whose it was. */
static bool is_filed_under(const struct paper_choice *c, const struct tl_journal_row *m)
{
    const struct tl_work_person visitor = {.family = tl_work_person_called(c->who->name)};
    const struct tl_alias alias =
        tl_person_alias(c->records, &visitor, tl_json_get_str(c->words, "address"));

    return m->way == TL_WAY_EMAIL && strcmp(alias.text, m->person.text) == 0;
}

/* NULL: it is not for this visitor. */
static struct tl_json *message_of(struct paper_choice *c, const struct tl_journal_row *m)
{
    struct tl_json *row = NULL;

    *c = (struct paper_choice){.records = c->records, .who = c->who, .foreign = true, .id = m->id};
    if (m->debtor != c->who->debtor || (m->way != TL_WAY_LETTERS && m->way != TL_WAY_EMAIL))
        return NULL;
    TL_EACH_ROW (found, c->records->db, "SELECT case_id FROM message_case WHERE message = ?",
                 TL_VALUES(m->id)) {
        struct tl_id id;
        bool seen = false;

        for (uint32_t i = 0;
             i < c->who->debts && !seen && tl_cell_to_case(&id, tl_row_cell(found, "case_id")); i++)
            seen = memcmp(c->who->debt[i].b, id.b, TL_ID_BYTES) == 0;
        c->foreign = !seen;
        if (!seen)
            break;
    }
    if (!c->foreign)
        TL_FIRST_ROW (found, c->records->db, "SELECT sealed FROM message WHERE id = ?",
                      TL_VALUES(m->id))
            c->words = tl_sealed_open(c->records, c->id, tl_row_cell(found, "sealed"));
    if (c->words != NULL && (is_addressed_to(c->words, c->who->name) ||
                             is_addressed_to(c->words, tl_name_written(c->who->name, true).text) ||
                             is_filed_under(c, m)))
        row = TL_OBJECT(TL_STR("id", m->id), TL_STR("channel", tl_ways[m->way].word),
                        TL_STR("step", m->step), TL_DAY("date", m->day),
                        TL_STR("subject", tl_json_get_str(c->words, "subject")),
                        TL_STR("text", tl_json_get_str(c->words, "text")));
    tl_json_free(c->words);
    return row;
}

TL_ORDER(newest_first, struct tl_journal_row, TL_DESC(time_s), TL_ASC(id));

#define SENT " AND state = '" TL_SENT "'"

/* Each message once: under the debt that it is about. */
static struct tl_journal_rows sent_to(struct tl_records *records,
                                      const struct tl_debtor_visitor *who)
{
    struct tl_journal_rows all = {NULL, 0, 0};
    char hex[TL_ID_TEXT_BYTES];

    for (uint32_t i = 0; i < who->debts; i++) {
        struct tl_journal_rows some;

        tl_hex(hex, tl_bytes(who->debt[i].b, TL_ID_BYTES));
        some = tl_journal_rows(records,
                               TL_JOURNAL_SELECT
                               "id IN (SELECT message FROM message_case WHERE case_id = ?)" SENT,
                               hex);
        all.item = tl_mem_grow(all.item, &all.cap, all.count + some.count + 1u, sizeof *all.item);
        for (size_t k = 0; k < some.count; k++)
            if (memcmp(some.item[k].case_id.b, who->debt[i].b, TL_ID_BYTES) == 0)
                all.item[all.count++] = some.item[k];
        tl_mem_free(some.item);
    }
    TL_SORT(all.item, all.count, newest_first);
    return all;
}

enum tl_status tl_papers_messages(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                                  const char *id, struct tl_json **out, struct tl_why *why)
{
    struct paper_choice c = {.who = who};
    struct tl_journal_rows rows;
    struct tl_json *list;
    enum tl_status status = tl_messages_open(ws, NULL, &c.records, why);

    if (status != TL_OK)
        return status;
    rows = id != NULL ? tl_journal_rows(c.records, TL_JOURNAL_SELECT "id = ?" SENT, id)
                      : sent_to(c.records, who);
    list = tl_json_array();
    for (size_t i = 0; i < rows.count && tl_json_count(list) < TL_PAPERS_MESSAGES_MAX; i++) {
        struct tl_json *row = message_of(&c, &rows.item[i]);

        if (row != NULL)
            tl_json_add(list, row);
    }
    tl_mem_free(rows.item);
    status = tl_db_status(c.records->db, why);
    return tl_give_if_ok(status, list, out);
}

/* ---- documents ---- */

static bool is_for_debtor(const struct tl_json *row)
{
    const char *kind = tl_json_get_str(row, "kind");

    return strcmp(tl_json_get_str(row, "state"), "here") == 0 &&
           (strcmp(kind, "contract") == 0 || strcmp(kind, "statement") == 0 ||
            strcmp(kind, "judgment") == 0);
}

enum tl_status tl_papers_documents(struct tl_workspace *ws, const char *case_id,
                                   struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_casebook *book = NULL;
    struct tl_id id;
    int64_t moved_leaf = 0; /* earlier documents are the former customer's */
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK && tl_unhex(id.b, TL_ID_BYTES, case_id)) {
        moved_leaf = tl_move_leaf(book->db, &id);
        status = tl_casebook_status(book, why);
    }
    if (status == TL_OK)
        status = tl_attachments(ws, &(struct tl_attachment_request){.case_name.name = case_id},
                                sink, why);
    if (status == TL_OK)
        *out = tl_json_array();
    for (size_t i = 0; status == TL_OK && i < tl_json_count(tl_sink_tree_value(sink)); i++) {
        const struct tl_json *row = tl_json_at(tl_sink_tree_value(sink), i);

        if (is_for_debtor(row) && tl_json_get_int(row, "leaf") > moved_leaf)
            tl_json_add(*out, tl_json_keep(row));
    }
    tl_sink_free(sink);
    return status;
}

enum tl_status tl_papers_document(struct tl_workspace *ws, const char *case_id,
                                  const struct tl_json *row, FILE *to, struct tl_why *why)
{
    int64_t number = 0;

    if (!is_for_debtor(row) || !tl_json_number(tl_json_get(row, "document"), &number))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the debtor has no such document");
    return tl_attachment_get(
        ws,
        &(struct tl_attachment_request){
            .case_name.name = case_id, .number = (uint32_t)number, .purpose = "portal", .to = to},
        TL_UNSEEN, why);
}
