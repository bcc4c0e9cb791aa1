/* Puts the answer to a business into the outbox.  The sender then checks it like an email of
 * staff's own, and the reply is done once it has gone out. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "outbox/survey.h"
#include "records/message_files.h"
#include "wording/reply_text.h"

#include <strings.h>

/* Without it, the customer would wait for something. */
static bool is_awaited(const struct tl_business_email *b)
{
    return tl_json_count(b->file_names) > 0 || tl_json_get_bool(b->view, "statement") ||
           tl_json_get(b->view, "orders") != NULL;
}

/* RFC 3834 forbids answering a program. */
static bool is_wanted(const struct tl_business_email *b)
{
    size_t parts = 0;

    TL_EACH_MEMBER (member, b->view)
        ++parts;
    return parts > 0 && (!tl_json_get_bool(b->h->reply.words, "by_machine") || b->to != b->writer);
}

static enum tl_status write_words(const struct tl_business_email *b, struct tl_json *body,
                                  struct tl_why *why)
{
    const char *folder = b->pass->rules->assistant.templates;
    struct tl_wording_files files = {0};
    char *text = NULL;
    enum tl_status status = folder != NULL ? tl_wording_files_read(&files, folder, why) : TL_OK;

    if (status == TL_OK)
        status = tl_reply_text(&files, TL_REPLY_TO_BUSINESS, b->language, b->view, &text, why);
    if (status == TL_OK)
        tl_json_set_str(body, "text", text);
    tl_mem_free(text);
    tl_wording_files_free(&files);
    return status;
}

/* A message is recorded on one debt: if possible, one that is still open and not disputed. */
static struct tl_id debt_for(const struct tl_business_email *b)
{
    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (tl_json_get_bool(tl_json_at(b->debts, i), "may_prompt") && !b->said.paid.has[i])
            return tl_heard_case(tl_json_at(b->debts, i));
    return b->h->reply.ask.case_id;
}

static enum tl_status store(struct tl_business_email *b, struct tl_outbox_item *item,
                            struct tl_why *why)
{
    struct tl_records *records = b->h->records;
    const char *id = item->judged.draft.id;
    bool kept;

    tl_db_reset(records->db);
    tl_db_begin(records->db);
    kept = tl_outbox_keep(b->h->ws, NULL, item);
    for (size_t i = 0; i < tl_json_count(b->file_names) && kept; i++)
        tl_message_file_put(records, id, i, b->file[i]);
    /* An erasure of any debt that it names must find it. */
    for (size_t i = 0; i < tl_json_count(b->debts) && kept; i++) {
        const struct tl_id debt = tl_heard_case(tl_json_at(b->debts, i));

        if (b->said.copies.has[i] || b->said.paid.has[i] || b->said.promised.has[i] ||
            b->said.lacking_po.has[i])
            tl_drafts_add_case(records, id, &debt);
    }
    return tl_outbox_commit(b->h->ws, kept, why);
}

static enum tl_status put_in_outbox(struct tl_business_email *b, struct tl_stored_draft *draft,
                                    struct tl_why *why)
{
    struct tl_rehearsal rehearsal = {.rules = *b->pass->rules};
    struct tl_outbox_item item = {.row = NULL};
    enum tl_status status = write_words(b, draft->body, why);

    tl_outbox_set_thread(draft->body, b->h->reply.words);
    TL_SET(draft->body, TL_STR("to", b->to), TL_TREE("files", tl_json_keep(b->file_names)),
           TL_BOOL("statement", tl_json_get_bool(b->view, "statement")), TL_BOOL("approved", true),
           TL_BOOL("automated", true));
    if (status == TL_OK)
        status = tl_outbox_own(b->h->ws, &rehearsal, draft, &item, why);
    if (status == TL_OK && !tl_json_has_str(item.row, "state", "blocked"))
        status = store(b, &item, why);
    else if (status == TL_OK && is_awaited(b))
        TL_BUSINESS_STUCK(b, "The answer cannot go out: %s.",
                          TL_BRIEF(300, tl_json_get_str(item.row, "waits")));
    else if (status == TL_OK)
        b->h->closes = true;
    tl_outbox_item_free(&item);
    return status;
}

enum tl_status tl_business_answer(struct tl_business_email *b, struct tl_why *why)
{
    struct tl_stored_draft draft = {
        .kind = TL_DRAFT_OWN, .case_id = debt_for(b), .changed_s = tl_now_s()};
    struct tl_stored_draft known;
    char ref[48];
    enum tl_status status = TL_OK;

    if (!is_wanted(b)) {
        if (is_awaited(b))
            TL_BUSINESS_STUCK(b, "A program asks for documents, and the assistant answers none.");
        b->h->closes = !b->stuck;
        return TL_OK;
    }
    TL_FORMAT(ref, "assistant %.32s", b->h->reply.id);
    (void)memcpy(draft.reply, b->h->reply.id, sizeof draft.reply);
    tl_draft_name(&draft, b->h->records, ref);
    draft.body = tl_json_object();
    if (!tl_drafts_find(b->h->records, draft.id, &known))
        status = put_in_outbox(b, &draft, why);
    tl_json_free(known.body);
    tl_json_free(draft.body);
    return status;
}
