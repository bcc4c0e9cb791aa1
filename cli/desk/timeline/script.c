#include "private.h"

#include "base/mem.h"
#include "cases/growth.h"
#include "office_settings/changes.h"
#include "office_settings/sender_copy.h"
#include "pipeline/disclosures.h"
#include "pipeline/own_state.h"
#include "pipeline/state_debt.h"
#include "pipeline/state_table.h"
#include "pipeline/state_words.h"
#include "records/wording.h"
#include "wording/phrases.h"

static const char *or_else(const char *text, const char *blank)
{
    return text != NULL ? text : blank;
}

static void set_voicemail(struct tl_json *script, struct tl_records *records,
                          const struct tl_json *wording)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_SENDING);
    const char *name = or_else(tl_fact_text(wording, "name"), "[your business name]");
    char *words =
        tl_voicemail(TL_ENGLISH, name, or_else(tl_sender_of_copy(copy).contact, "[your name]"),
                     or_else(tl_fact_text(wording, "phone"), "[your number]"));

    if (tl_name_reveals_collector(name))
        tl_json_set_bool(script, "no_voicemail", true);
    else
        tl_json_set_str(script, "voicemail", words);
    tl_mem_free(words);
    tl_json_free(copy);
}

/* A call cannot wait, so a fact that is missing shows in brackets. */
static void set_state_words(struct tl_json *script, const struct tl_json *wording,
                            struct tl_state_occasion o, const struct tl_call_context *call)
{
    struct tl_json *debt = tl_state_debt(call->due, call->person, call->creditor);
    struct tl_state_lack lacks;
    struct tl_json *words;

    o.channel = "call";
    o.day = call->book->closed_on + 1;
    o.barred = false;
    o.debt = debt;
    words = tl_state_words(tl_json_get(wording, "states"), &o, &lacks);
    tl_json_set(script, "state_words", tl_state_words_plain(words, false));
    tl_json_free(words);
    tl_json_free(debt);
}

/* NULL: the consumer's state allows a call. */
static struct tl_json *forbidden(const struct tl_json *wording, const struct tl_call_context *call)
{
    struct tl_outlook *outlook = tl_outlook_new(call->book->client);
    const struct tl_state_question question = {.book = call->book,
                                               .outlook = outlook,
                                               .states = tl_json_get(wording, "states"),
                                               .due = call->due,
                                               .person = call->person,
                                               .when = {.way = TL_WAY_CALLS}};
    struct tl_permission permission = {.allowed = true};

    if (call->due->extinguished)
        tl_permission_deny(&permission, call->due, TL_LAW_DF_02, TL_BROKEN);
    else
        permission.allowed = tl_own_state_allows(&question, &permission);
    tl_outlook_free(outlook);
    if (permission.allowed)
        return NULL;
    return TL_OBJECT(TL_STR("forbidden", tl_reason_words(&permission.code, permission.reason)));
}

struct tl_json *tl_call_script(struct tl_records *records, const struct tl_call_context *call)
{
    const struct tl_due *due = call->due;
    struct tl_state_occasion o = tl_state_occasion_of(due);
    struct tl_json *wording;
    struct tl_json *script;

    if (!due->consumer)
        return NULL;
    wording = tl_wording_read(records);
    tl_json_set(wording, "states", tl_states_read(records, call->book, call->member));
    script = forbidden(wording, call);
    if (script != NULL || (!due->collector && !due->barred)) {
        tl_json_free(wording);
        return script;
    }
    script = tl_json_object();
    tl_state_occasion_at(&o, due, call->person);
    o.name = or_else(tl_fact_text(wording, "name"), "this company");
    o.creditor = or_else(call->creditor, "the creditor");
    if (due->collector) {
        /* 12 CFR 1006.18(e).  The words for a first communication also serve a later one. */
        tl_json_set(script, "opening",
                    tl_phrase(tl_phrases[TL_ENGLISH].collector,
                              or_else(tl_fact_text(wording, "name"), "[Your business name]"),
                              o.creditor));
        set_voicemail(script, records, wording);
    }
    set_state_words(script, wording, o, call);
    tl_json_set_flag(script, due->barred ? "time_barred" : "limit_unknown",
                     due->barred || due->undecided != NULL);
    if (due->barred)
        tl_json_set(script, "disclosure",
                    tl_disclosure_whole(wording, due,
                                        &(struct tl_disclosure_names){o.name, o.creditor, o.area}));
    if (due->growth != 0)
        tl_json_set_str(script, "growth", tl_growth_words(due->growth, false));
    tl_json_free(wording);
    return script;
}
