/* Writes the answer to a business.  An email goes into the outbox, where the sender checks it like
 * one of staff's own.  Unless it asks something, the reply is done once it has gone out. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "office_settings/changes.h"
#include "outbox/survey.h"
#include "records/message_files.h"
#include "wording/reply_text.h"

#include <strings.h>

/* A reply is closed without an answer only if it caused an act or only thanks, and the writer
 * waits for nothing. */
static bool needs_answer(const struct tl_business_email *b)
{
    const struct tl_json *notes = b->h->reply.ask.notes;
    const uint32_t asked =
        TL_ABOUT(COPY) | TL_ABOUT(STATEMENT) | TL_ABOUT(W9) | TL_ABOUT(PO) | TL_ABOUT(DUE);

    return b->asks || (b->said.topics & asked) != 0 ||
           !(b->h->confirmed || tl_ask_pauses(notes, true) || tl_ask_pauses(notes, false) ||
             b->said.topics == TL_ABOUT(THANKS));
}

/* RFC 3834 forbids answering a program. */
static bool is_wanted(const struct tl_business_email *b)
{
    size_t parts = 0;

    TL_EACH_MEMBER (member, b->view)
        ++parts;
    if (b->h->page)
        return parts > 0 && b->h->question != NULL;
    return parts > 0 && (!tl_json_get_bool(b->h->reply.words, "by_machine") || b->to != b->writer);
}

static enum tl_status write_words(const struct tl_business_email *b, struct tl_json *into,
                                  const char *key, struct tl_why *why)
{
    const char *folder = b->h->page ? NULL : b->pass->rules->assistant.templates;
    struct tl_json *texts = b->h->page ? tl_settings_copy(b->h->records, TL_COPY_TEMPLATES) : NULL;
    struct tl_wording_files files = {0};
    char *text = NULL;
    enum tl_status status = folder != NULL  ? tl_wording_files_read(&files, folder, why)
                            : texts != NULL ? tl_wording_files_take(&files, texts, why)
                                            : TL_OK;

    tl_json_set_bool(b->view, "page", b->h->page);
    if (status == TL_OK)
        status = tl_reply_text(&files, TL_REPLY_TO_BUSINESS, b->language, b->view, &text, why);
    if (status == TL_OK)
        tl_json_set_str(into, key, text);
    tl_mem_free(text);
    tl_wording_files_free(&files);
    tl_json_free(texts);
    return status;
}

static enum tl_status answer_in_chat(struct tl_business_email *b, struct tl_why *why)
{
    struct tl_json *links = tl_json_array();

    if (tl_json_get_bool(b->view, "statement") || tl_json_get(b->view, "due") != NULL)
        tl_json_add(links, TL_OBJECT(TL_STR("to", "statement")));
    b->h->answer =
        TL_OBJECT(TL_STR("by", "assistant"), TL_INT("rank", TL_RANK_ROUTINE),
                  TL_STR("in", b->language == TL_SPANISH ? "es" : "en"), TL_TREE("links", links),
                  TL_SHARED("confirm", b->view), TL_FLAG("closes", !b->asks));
    return write_words(b, b->h->answer, "words", why);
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
    enum tl_status status = write_words(b, draft->body, "text", why);

    tl_outbox_set_thread(draft->body, b->h->reply.words);
    TL_SET(draft->body, TL_STR("to", b->to), TL_TREE("files", tl_json_keep(b->file_names)),
           TL_BOOL("statement", tl_json_get_bool(b->view, "statement")), TL_BOOL("approved", true),
           TL_BOOL("automated", true), TL_FLAG("asks", b->asks));
    if (status == TL_OK)
        status = tl_outbox_own(b->h->ws, &rehearsal, draft, &item, why);
    if (status == TL_OK && !tl_json_has_str(item.row, "state", "blocked"))
        status = store(b, &item, why);
    else if (status == TL_OK && needs_answer(b))
        TL_LEAVE_TO_STAFF(b->h, "The answer cannot go out: %s.",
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
        b->h->for_person = needs_answer(b) || (b->h->page && !b->h->confirmed);
        b->h->closes = !b->h->for_person;
        return TL_OK;
    }
    if (b->h->page)
        return answer_in_chat(b, why);
    TL_FORMAT(ref, "assistant %.32s%s", b->h->reply.id, b->h->confirmed ? " yes" : "");
    (void)memcpy(draft.reply, b->h->reply.id, sizeof draft.reply);
    tl_draft_name(&draft, b->h->records, ref);
    draft.body = tl_json_object();
    if (!tl_drafts_find(b->h->records, draft.id, &known))
        status = put_in_outbox(b, &draft, why);
    tl_json_free(known.body);
    tl_json_free(draft.body);
    return status;
}
