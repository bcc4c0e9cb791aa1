/* Acts on a suggestion that staff accept. */
#include "private.h"

#include "base/today.h"
#include "result/emit.h"

static const struct tl_json *debt_named(const struct tl_json *debts, const char *name)
{
    for (size_t i = 0; i < tl_json_count(debts) && name != NULL && name[0] != '\0'; i++)
        if (tl_json_has_str(tl_json_at(debts, i), "number", name) ||
            tl_json_has_str(tl_json_at(debts, i), "case", name))
            return tl_json_at(debts, i);
    return NULL;
}

static enum tl_status choose_debts(struct tl_reply_analysis *h, const struct tl_json *names,
                                   uint32_t intents, struct tl_why *why)
{
    if ((intents & TL_INTENTS_DISPUTING) == 0 && tl_json_count(names) > 0)
        return tl_why_field(why, TL_ERR_USAGE, "invoices", "only a dispute takes invoices");
    if ((intents & TL_INTENTS_DISPUTING) != 0 && tl_json_count(names) == 0 && !h->ruling.clear)
        return tl_why_field(why, TL_ERR_USAGE, "invoices",
                            "the reply does not make clear which invoices it disputes; name them");
    if (tl_json_count(names) == 0)
        return TL_OK;
    tl_json_free(h->disputed);
    h->disputed = tl_json_array();
    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        const struct tl_json *debt = debt_named(h->open, name);

        if (debt == NULL)
            return tl_why_field(why, TL_ERR_NOT_FOUND, "invoices",
                                "'%s' is not an open invoice of this customer",
                                TL_BRIEF(80, name != NULL ? name : ""));
        tl_json_add(h->disputed, tl_json_keep(debt));
    }
    return TL_OK;
}

static enum tl_status choose_intents(const struct tl_reply_analysis *h, const char *word,
                                     uint32_t *out, struct tl_why *why)
{
    *out = word != NULL ? tl_intents_of_words(word) : tl_suggested_intents(h->reply.ask.notes);
    if (word != NULL &&
        (*out & (TL_INTENTS_ACTING | tl_suggested_intents(h->reply.ask.notes))) == 0)
        return tl_why_field(why, TL_ERR_USAGE, "intent", "no act follows from '%s'",
                            TL_BRIEF(40, word));
    if (*out == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "intent",
                            "the assistant suggests nothing for this reply");
    if (word == NULL && (*out & TL_INTENTS_OF(IDENTITY_THEFT)) != 0)
        *out |= TL_INTENTS_OF(DISPUTE);
    return TL_OK;
}

static enum tl_status perform(struct tl_reply_analysis *h, uint32_t intents, struct tl_why *why)
{
    struct tl_json *notes = h->reply.ask.notes;
    struct tl_json *answer = NULL;
    struct tl_why cause = {0};
    enum tl_status status = tl_acts_plan(h, intents, why);
    enum tl_status done;

    tl_prepared_plan(notes, intents, TL_DATE_NONE);
    if (status == TL_OK)
        status = tl_analysis_keep(h, NULL, why);
    if (status != TL_OK)
        return status;
    done = tl_acts_do(h, &cause);
    if (done == TL_OK &&
        (intents & tl_suggested_intents(notes) & TL_INTENTS_OF(UPDATE_CONTACT)) != 0)
        done = tl_business_accept_contact(h, &cause);
    if (done == TL_OK)
        tl_note_intents(notes, TL_NOTE_ACCEPTED,
                        tl_noted_intents(notes, TL_NOTE_ACCEPTED) | intents);
    /* Staff answer everything else themselves. */
    if ((h->ruling.said & TL_INTENTS_OF(SELF_HARM)) != 0 && h->known && !h->page)
        answer = tl_answer_choose(h);
    status = tl_analysis_keep(h, answer, why);
    tl_json_free(answer);
    if (status == TL_OK)
        *why = cause;
    return status == TL_OK ? done : status;
}

/* An act has one reference for each reply, so the ledger would take a second for a repeat. */
static enum tl_status check_new(const struct tl_reply_analysis *h, uint32_t intents,
                                struct tl_why *why)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");

    TL_EACH_ITEM (item, did)
        if (tl_json_has_str(item, "state", TL_ACT_UNDONE) && tl_act_follows(h, item, intents))
            return tl_why_field(why, TL_ERR_REFUSED, "intent",
                                "your staff undid that for this reply; record it on the case");
    if ((intents & ~(TL_INTENTS_OF(STOP) | TL_INTENTS_OF(WRONG_PERSON))) == 0 &&
        (h->origin.address.text[0] == '\0' || h->origin.way == TL_WAY_LETTERS))
        return tl_why_field(why, TL_ERR_REFUSED, "intent",
                            "it answers no email or text of yours; record the request on the case");
    return TL_OK;
}

static bool is_for_proposal(const struct tl_reply_analysis *h, const struct tl_acceptance *request)
{
    const uint32_t proposed = tl_proposal_intent(h->reply.ask.notes);

    return proposed != 0 &&
           (request->intent != NULL ? tl_intents_of_words(request->intent) == proposed
                                    : tl_suggested_intents(h->reply.ask.notes) == 0);
}

static enum tl_status accept_proposal(struct tl_reply_analysis *h, struct tl_reply_reader *reader,
                                      const struct tl_acceptance *request, struct tl_why *why)
{
    enum tl_status status;

    if (!request->may_agree)
        return tl_why_field(
            why, TL_ERR_REFUSED, "intent",
            "a proposal needs the permission to agree on terms; record it on the case");
    if (tl_json_count(request->invoices) > 0)
        return tl_why_field(why, TL_ERR_USAGE, "invoices", "only a dispute takes invoices");
    status = tl_analysis_debts(h, reader, why);
    return status == TL_OK ? tl_proposal_accept(h, why) : status;
}

static enum tl_status accept_for(struct tl_reply_analysis *h, struct tl_reply_reader *reader,
                                 const struct tl_acceptance *request, struct tl_why *why)
{
    uint32_t intents = 0;
    enum tl_status status;

    /* The sender has yet to read it, and may act on its plain words. */
    if (h->reply.ask.id[0] == '\0')
        h->reply.ask.unread = tl_now_s() - h->reply.time_s < TL_ANSWER_WITHIN_S;
    tl_analysis_begin(h);
    if (is_for_proposal(h, request))
        return accept_proposal(h, reader, request, why);
    status = choose_intents(h, request->intent, &intents, why);
    if (status == TL_OK && (intents & TL_INTENTS_OF(PROMISE)) != 0 && !request->may_agree)
        status = tl_why_field(why, TL_ERR_REFUSED, "intent",
                              "a promise needs the permission to agree on terms");
    if (status == TL_OK && h->reply.ask.has_case)
        status = tl_analysis_debts(h, reader, why);
    if (status == TL_OK && tl_json_count(h->open) == 0 && h->origin.id[0] == '\0')
        status = tl_why_field(why, TL_ERR_REFUSED, "id",
                              "the reply matches no open debt; find the case, and record it there");
    if (status == TL_OK)
        status = choose_debts(h, request->invoices, intents, why);
    if (status == TL_OK)
        status = check_new(h, intents, why);
    h->ruling.said =
        intents & ~tl_noted_intents(h->reply.ask.notes, TL_NOTE_ACCEPTED) & ~h->ruling.acts;
    h->occasion = intents;
    return status == TL_OK ? perform(h, intents, why) : status;
}

static const struct tl_column columns[] = {TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
                                           TL_COLUMN("done", "done", PROSE), TL_COLUMN_END};
const struct tl_shape tl_assistant_accept_shape = {"send.accept", "Done", {{.columns = columns}}};

enum tl_status tl_assistant_accept(struct tl_workspace *ws, const struct tl_acceptance *request,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct tl_reply_analysis h = {.ws = ws};
    struct tl_reply_reader reader = {.records = NULL};
    bool is_reply = false;
    char full[33];
    enum tl_status status = tl_messages_open(ws, NULL, &h.records, why);

    if (status == TL_OK)
        status = tl_journal_name(h.records, request->id, full, &is_reply, why);
    if (status != TL_OK)
        return status;
    reader.records = h.records;
    if (tl_stored_reply_find(&h.reply, &reader, full) && h.reply.words != NULL)
        status = accept_for(&h, &reader, request, why);
    else if ((status = tl_db_status(h.records->db, why)) == TL_OK)
        status =
            tl_why_field(why, TL_ERR_NOT_FOUND, "id", "it is no reply, or its words were erased");
    if (status == TL_OK) {
        struct tl_json *row =
            TL_OBJECT(TL_STR("id", full), TL_TREE("done", tl_acts_in_prose(h.reply.ask.notes)));

        status = tl_emit(sink, &tl_assistant_accept_shape, &row, why);
    }
    tl_recognizer_free(reader.recognizer);
    tl_analysis_fini(&h);
    return status;
}
