/* Gives the outbox and its messages as results. */
#include "survey.h"

#include "result/emit.h"
#include "workspace/inside.h"

#define ROW_COLUMNS                                                                                \
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA), TL_COLUMN("on", "day", DATE, .rank = 2),        \
        TL_COLUMN("case", "case", CASE, .rank = 1),                                                \
        TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),                                     \
        TL_COLUMN("debts", "debts", NUMBER), TL_COLUMN("step", "what", WORD, .rank = 4),           \
        TL_COLUMN("level", "level", NUMBER, .in = TL_IN_DATA),                                     \
        TL_COLUMN("channel", "by", WORD, .rank = 6),                                               \
        TL_COLUMN("name", "name", TEXT, .rank = 7, .personal = true),                              \
        TL_COLUMN("to", "to", TEXT, .personal = true),                                             \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("total_minor", "total", MONEY, .rank = 5),                                       \
        TL_COLUMN("state", "state", WORD, .rank = 3), TL_COLUMN("waits", "waits", TEXT),           \
        TL_COLUMN("edited", "edited", FLAG), TL_COLUMN("approved", "approved", FLAG),              \
        TL_COLUMN("reply", "answers", TEXT, .in = TL_IN_DATA)

static const struct tl_column row_columns[] = {
    ROW_COLUMNS, TL_COLUMN("version", "version", TEXT, .in = TL_IN_DATA), TL_COLUMN_END};
const struct tl_shape tl_outbox_shape = {
    "outbox",
    "Outbox",
    {{.list = true, .columns = row_columns, .empty = "No message is planned for the next days."}}};

static const struct tl_column message_columns[] = {
    ROW_COLUMNS,
    TL_COLUMN("version", "version", TEXT),
    TL_COLUMN("copies", "copies to", TREE, .personal = true),
    TL_COLUMN("subject", "subject", TEXT, .personal = true),
    TL_COLUMN("own_text", "your words", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("html", "HTML", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("files", "attachments", TREE, .personal = true),
    TL_COLUMN("can", "decisions", TREE),
    TL_COLUMN_END};
static const struct tl_column text_columns[] = {TL_COLUMN("text", "text", PROSE, .personal = true),
                                                TL_COLUMN_END};
const struct tl_shape tl_outbox_message_shape = {
    "outbox.show", "Message", {{.columns = message_columns}, {.columns = text_columns}}};

static struct tl_json *without_people(const struct tl_json *rows)
{
    struct tl_json *all = tl_json_array();

    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_object();

        TL_EACH_MEMBER (member, item)
            if (strcmp(member.key, "name") != 0 && strcmp(member.key, "to") != 0)
                tl_json_set(row, member.key, tl_json_keep(member.value));
        tl_json_add(all, row);
    }
    return all;
}

enum tl_status tl_outbox_list(struct tl_workspace *ws, bool personal, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_rehearsal r = {.copy = NULL};
    struct tl_json *rows = tl_json_array();
    enum tl_status status = tl_rehearsal_open(&r, ws, why);

    if (status == TL_OK)
        status = tl_outbox_survey(ws, &r, rows, why);
    if (status == TL_OK)
        status = tl_emit(sink, &tl_outbox_shape,
                         (struct tl_json *[]){personal ? tl_json_keep(rows) : without_people(rows)},
                         why);
    tl_json_free(rows);
    tl_rehearsal_close(&r);
    return status;
}

/* ---- one message ---- */

enum tl_status tl_outbox_compose(struct tl_rehearsal *r, const struct tl_outbox_item *item,
                                 struct tl_why *why)
{
    struct tl_json *facts = tl_json_object();
    enum tl_status status;

    tl_json_merge(facts, item->facts);
    tl_drafts_dress(&item->judged.draft, facts);
    status = tl_rehearsal_compose(r, facts, why);
    tl_json_free(facts);
    return status;
}

static struct tl_json *decisions_of(const struct tl_outbox_item *item, bool has_words)
{
    const struct tl_row_draft *judged = &item->judged;
    const bool open = !item->required && item->row != NULL && judged->verdict != TL_VERDICT_SKIPPED;
    const bool goes = open && !tl_json_has_str(item->row, "state", "blocked");

    return TL_OBJECT(TL_BOOL("edit", open && has_words),
                     TL_BOOL("approve", goes && judged->verdict != TL_VERDICT_GOES),
                     TL_BOOL("now", goes && (!tl_outbox_is_coming(item) ||
                                             (item->reminds && item->way == TL_WAY_EMAIL))),
                     TL_BOOL("skip", open && judged->draft.kind != TL_DRAFT_EARLY),
                     TL_BOOL("reset", judged->draft.kind == TL_DRAFT_OWN
                                          ? judged->verdict == TL_VERDICT_SKIPPED
                                          : judged->draft.version > 0));
}

static struct tl_json *files_of(const struct tl_json *body, const struct tl_json *envelope)
{
    const struct tl_json *names = tl_json_get(body, "files");
    struct tl_json *files = tl_json_array();

    TL_EACH_ITEM (name, names)
        tl_json_add(files, tl_json_keep(name));
    TL_EACH_ITEM (pdf, tl_json_get(envelope, "pdfs"))
        tl_json_add(files, tl_json_keep(tl_json_get(pdf, "name")));
    if (tl_json_get_bool(body, "statement"))
        tl_json_add(files, tl_json_str("statement.pdf"));
    return files;
}

/* A message that cannot be written shows staff's words and the cause, so that they can mend it. */
enum tl_status tl_outbox_emit(struct tl_rehearsal *r, const struct tl_outbox_item *item,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *body = item->judged.draft.body;
    const struct tl_json *envelope = tl_json_get(item->facts, "envelope");
    struct tl_json *sections[] = {tl_json_keep(item->row), tl_json_object()};
    struct tl_why cause = {0};
    const bool written = item->facts != NULL && tl_outbox_compose(r, item, &cause) == TL_OK;
    const char *own_text = tl_json_get_chars(body, "text");

    if (own_text == NULL && written)
        own_text = r->composed.own_text;
    if (!written && item->facts != NULL)
        tl_json_set_str(sections[0], "waits", cause.text);
    tl_json_set_given(sections[0], "subject",
                      written ? r->composed.subject : tl_json_get_chars(body, "subject"));
    tl_json_set_given(sections[0], "own_text", own_text);
    tl_json_set_given(sections[0], "html", written ? r->composed.html : NULL);
    tl_json_set(sections[0], "files", files_of(body, envelope));
    if (tl_json_count(tl_json_get(envelope, "copies")) > 0)
        tl_json_share(sections[0], envelope, "copies");
    tl_json_set(sections[0], "can", decisions_of(item, own_text != NULL && !item->required));
    tl_json_set_given(sections[1], "text", written ? r->composed.text : own_text);
    return tl_emit(sink, &tl_outbox_message_shape, sections, why);
}

enum tl_status tl_outbox_show(struct tl_workspace *ws, const char *id, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_rehearsal r = {.copy = NULL};
    struct tl_outbox_item item = {.row = NULL};
    enum tl_status status = tl_rehearsal_open(&r, ws, why);

    if (status == TL_OK)
        status = tl_outbox_find(ws, &r, id, &item, why);
    if (status == TL_OK)
        status = tl_outbox_emit(&r, &item, sink, why);
    tl_outbox_item_free(&item);
    tl_rehearsal_close(&r);
    return status;
}

enum tl_status tl_outbox_step(struct tl_workspace *ws, const struct tl_id *case_id,
                              const char *step, struct tl_json **out, struct tl_why *why)
{
    struct tl_rehearsal r = {.copy = NULL};
    struct tl_outbox_item item = {.row = NULL};
    enum tl_status status = tl_rehearsal_open(&r, ws, why);

    TL_TEXT(id, "%s-%s", TL_ID_TEXT(case_id), step);
    if (status == TL_OK && !tl_json_has_str(r.copy, "mode", "live"))
        status = tl_why_set(why, TL_ERR_REFUSED, "sending is not live");
    if (status == TL_OK)
        status = tl_outbox_find(ws, &r, id, &item, why);
    if (status == TL_OK)
        *out = tl_json_keep(item.row);
    tl_outbox_item_free(&item);
    tl_rehearsal_close(&r);
    return status;
}
