/* Chooses the parts of a draft answer by what a reply is about. */
#include "private.h"

#include "suggestions.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "intents/business.h"
#include "office_settings/changes.h"
#include "wording/reply_text.h"

#define BIT(name) TL_INTENTS_OF(name)
#define PARTS_MAX 3u

/* The most urgent come first.  After one that is `final`, no other would be fitting. */
static const struct part {
    const char *name;
    uint32_t intents;
    uint32_t topics;
    const char *forms; /* the topics of the portal's forms, each between bars */
    bool final;
} parts[] = {
    {"safety", BIT(SELF_HARM), 0, "", true},
    {"death", BIT(DEATH), 0, "|death|", true},
    {"bankruptcy", BIT(BANKRUPTCY), 0, "|bankruptcy|", true},
    {"attorney", BIT(ATTORNEY), 0, "|lawyer|", true},
    {"identity_theft", BIT(IDENTITY_THEFT), 0, "|identity theft|", true},
    {"wrong_person", BIT(WRONG_PERSON), 0, "", true},
    {"military", BIT(MILITARY), 0, "|military service|", true},
    {"autopay", BIT(STOP_AUTOPAY), 0, "", false},
    {"limits", BIT(CEASE) | BIT(REFUSE) | BIT(STOP) | BIT(CONTACT_LIMIT), 0,
     "|stop all contact|hours for contact|channels for contact|", true},
    {"dispute", BIT(DISPUTE) | BIT(PROOF), 0, "|dispute|more evidence|original creditor|", true},
    {"privacy", BIT(PRIVACY), 0, "|privacy request|", false},
    {"complaint", BIT(COMPLAINT), 0, "|complaint|", false},
    {"hardship", BIT(HARDSHIP), 0, "|hardship|", true},
    {"call", BIT(HUMAN), 0, "|wants a person|", false},
    {"paid", BIT(PAYMENT_SENT), TL_ABOUT(PAID), "", false},
    {"terms", BIT(PLAN) | BIT(SETTLE), TL_ABOUT(PLAN), "", true},
    {"promise", BIT(PROMISE), TL_ABOUT(PROMISE), "", false},
    {"documents", 0, TL_ABOUT(COPY) | TL_ABOUT(STATEMENT) | TL_ABOUT(W9), "", false},
    {"po", 0, TL_ABOUT(PO), "", false},
    {"contact", BIT(UPDATE_CONTACT), TL_ABOUT(CONTACT),
     "|new address|new email address|new phone number|", false}};

static uint32_t intents_of(const struct tl_stored_reply *reply)
{
    const struct tl_json *notes = reply->ask.notes;
    uint32_t found = reply->intents.found;

    if (tl_json_get_bool(notes, TL_NOTE_TIME))
        found = (found & ~BIT(PROMISE)) | BIT(PLAN);
    if (tl_json_get_bool(notes, TL_NOTE_COPY))
        found &= ~BIT(PROOF);
    return tl_json_get_bool(notes, TL_NOTE_ROUTINE) ? 0 : found;
}

static struct tl_json *view_of(const struct tl_stored_reply *reply)
{
    const uint32_t intents = intents_of(reply);
    const uint32_t topics =
        tl_business_topics_of(tl_json_get_str(reply->ask.notes, TL_NOTE_TOPICS));
    struct tl_json *view = tl_json_object();
    size_t count = 0;
    TL_TEXT(form, "|%s|", tl_json_get_str(reply->ask.notes, "topic"));

    for (const struct part *p = parts; p < parts + sizeof parts / sizeof *p && count < PARTS_MAX;
         p++) {
        if ((intents & p->intents) == 0 && (topics & p->topics) == 0 &&
            strstr(p->forms, form) == NULL)
            continue;
        tl_json_set_bool(view, p->name, true);
        count = p->final ? PARTS_MAX : count + 1u;
    }
    tl_json_set_bool(view, "other", count == 0);
    return view;
}

struct tl_json *tl_reply_draft(struct tl_records *records, const struct tl_stored_reply *reply)
{
    const enum tl_language language =
        strcmp(reply->intents.language, "es") == 0 ? TL_SPANISH : TL_ENGLISH;
    struct tl_wording_files own = {0};
    struct tl_wording_files none = {0};
    struct tl_why ignored = {0};
    struct tl_json *texts;
    struct tl_json *view;
    struct tl_json *draft;
    char *text = NULL;

    if (reply->done_s != 0 || reply->words == NULL || reply->way == TL_WAY_SCRUB ||
        tl_json_has_str(reply->ask.notes, "topic", "card payment"))
        return NULL;
    view = view_of(reply);
    texts = tl_settings_copy(records, TL_COPY_TEMPLATES);
    /* The routine reports a fault in the member's templates. */
    if ((texts == NULL || tl_wording_files_take(&own, texts, &ignored) != TL_OK ||
         tl_reply_text(&own, TL_REPLY_DRAFT, language, view, &text, &ignored) != TL_OK) &&
        tl_reply_text(&none, TL_REPLY_DRAFT, language, view, &text, &ignored) != TL_OK)
        text = NULL;
    draft = text != NULL ? tl_json_text(tl_trimmed(tl_bytes_str(text), "", "\n")) : NULL;
    tl_mem_free(text);
    tl_wording_files_free(&own);
    tl_json_free(texts);
    tl_json_free(view);
    return draft;
}
