/* Puts the assistant's acts and answers into words for staff. */
#include "reply_acts.h"

#include "suggestions.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"

#define NUMBERS_TEXT 200u

/* ---- trees ---- */

struct tl_id tl_heard_case(const struct tl_json *object)
{
    struct tl_id id;

    return tl_unhex(id.b, sizeof id.b, tl_json_get_str(object, "case")) ? id : (struct tl_id){{0}};
}

bool tl_acts_hold(const struct tl_json *notes, const char *act)
{
    const struct tl_json *did = tl_json_get(notes, "did");
    bool any = false;

    TL_EACH_ITEM (one, did) {
        if (!tl_json_has_str(one, "act", act))
            continue;
        if (!tl_json_has_str(one, "state", TL_ACT_DONE) &&
            !tl_json_has_str(one, "state", TL_ACT_FOUND))
            return false;
        any = true;
    }
    return any;
}

/* ---- for staff ---- */

struct tl_id tl_reply_case(const struct tl_ask_row *ask)
{
    const bool suggested =
        (tl_suggested_intents(ask->notes) & TL_INTENT_BIT(TL_INTENT_DISPUTE)) != 0;
    const struct tl_json *debts = tl_json_get(ask->notes, suggested ? TL_NOTE_INVOICES : "did");
    struct tl_id shown = ask->case_id;

    for (size_t i = tl_json_count(debts); i-- > 0;) {
        const struct tl_json *debt = tl_json_at(debts, i);

        if (!tl_json_get_bool(debt, "likely") && !tl_json_has_str(debt, "act", TL_DID_DISPUTE))
            continue;
        shown = tl_heard_case(debt);
        if (memcmp(&shown, &ask->case_id, sizeof shown) == 0)
            break;
    }
    return shown;
}

static const struct kind {
    const char *act;
    const char *brief;
    const char *did;
    const char *to_do;
    bool undoable;
} kinds[] = {
    {TL_DID_HOLD, "hold", "set a hold on", "set a hold on", true},
    {TL_DID_DISPUTE, "dispute", "opened a written dispute on", "open a written dispute on", true},
    {TL_DID_CREDITOR, "creditor request", "recorded a request for the original creditor of",
     "record a request for the original creditor of", true},
    {TL_DID_OPT_OUT, "opt-out", "recorded an opt-out of", "record an opt-out of", true},
    {TL_DID_CLOSE, "address stopped", "stopped all messages to", "stop all messages to", true},
    {TL_DID_AUTOPAY, "autopay stopped", "stopped the automatic payments of",
     "stop the automatic payments of", false},
    {TL_DID_SAYS_PAID, "says paid", "paused for 7 days the reminders about",
     "pause the reminders about", false},
    {TL_DID_PROMISE, "promise", "recorded a promise to pay", "record a promise to pay", false},
    {TL_DID_AGREE, "agreement", "recorded the payment arrangement that the customer confirmed for",
     "record the payment arrangement that the customer confirmed for", false},
    {TL_DID_PLAN_END, "arrangement ended", "ended the arrangement that the customer took back on",
     "end the arrangement that the customer took back on", false},
    {TL_DID_WITHDRAWAL, "withdrawn",
     ("noted that the customer took back an arrangement, which stays on the ledger until it "
      "lapses, on"),
     "note that the customer took back the arrangement on", false}};
#define KINDS TL_COUNT(kinds)

static size_t count_of(const struct tl_json *notes, const struct kind *kind, const char *state)
{
    const struct tl_json *did = tl_json_get(notes, "did");
    size_t count = 0;

    TL_EACH_ITEM (item, did)
        count += tl_json_has_str(item, "act", kind->act) && tl_json_has_str(item, "state", state);
    return count;
}

/* Of a promise, or "". */
static const char *day_of(const struct tl_json *notes, const struct kind *kind)
{
    const struct tl_json *did = tl_json_get(notes, "did");

    TL_EACH_ITEM (item, did)
        if (tl_json_has_str(item, "act", kind->act))
            return tl_json_get_str(item, "day");
    return "";
}

/* " (INV-1, INV-2)", or "" unless each has its number and all fit. */
static const char *numbers_of(char out[NUMBERS_TEXT], const struct tl_json *notes,
                              const struct kind *kind, const char *state)
{
    const struct tl_json *did = tl_json_get(notes, "did");
    size_t len = 0;

    TL_EACH_ITEM (act, did) {
        const char *number = tl_json_get_str(act, "number");

        if (!tl_json_has_str(act, "act", kind->act) || !tl_json_has_str(act, "state", state))
            continue;
        if (number[0] == '\0' || len + strlen(number) + sizeof ", )" > NUMBERS_TEXT)
            return "";
        len +=
            (size_t)snprintf(out + len, NUMBERS_TEXT - len, "%s%s", len > 0 ? ", " : " (", number);
    }
    TL_FORMAT_INTO(out + len, NUMBERS_TEXT - len, "%s", len > 0 ? ")" : "");
    return out;
}

static void add_sentences(struct tl_json *list, const struct tl_json *notes,
                          const struct kind *kind)
{
    static const struct {
        const char *state;
        const char *before;
        const char *after;
        bool past;
    } states[] = {{TL_ACT_FAILED, "could not ", ". Do that yourself", false},
                  {TL_ACT_PLANNED, "has yet to ", "", false},
                  {TL_ACT_DONE, "", "", true},
                  {TL_ACT_FOUND, "had no need to ", "", false},
                  {TL_ACT_UNDONE, "had ", ", and your staff undid that", true}};
    const bool address = kind == &kinds[3] || kind == &kinds[4];
    const char *day = day_of(notes, kind);

    for (size_t i = 0; i < TL_COUNT(states); i++) {
        const size_t count = count_of(notes, kind, states[i].state);
        char numbers[NUMBERS_TEXT];
        TL_TEXT(what, "%zu debt%s%s%s%.10s", count, count == 1 ? "" : "s",
                numbers_of(numbers, notes, kind, states[i].state), day[0] != '\0' ? " by " : "",
                day);
        TL_TEXT(text, "The assistant %s%s %s%s.", states[i].before,
                states[i].past ? kind->did : kind->to_do, address ? "the address" : what,
                states[i].after);

        if (count > 0)
            tl_json_add(list, tl_json_str(text));
    }
}

static void add_cause(struct tl_json *list, const struct tl_json *notes, const char *key,
                      const char *cause)
{
    const uint32_t intents = tl_noted_intents(notes, key);
    TL_EMPTY_TEXT(text);

    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        if ((intents & TL_INTENT_BIT(intent)) == 0)
            continue;
        tl_text_set(&text, "%s: %s.", cause, tl_intent_names[intent].title);
        tl_json_add(list, tl_json_str(text));
    }
}

struct tl_json *tl_acts_told(const struct tl_json *notes)
{
    static const char *const read_backs[][2] = {
        {TL_READ_BACK_ASKED, "The assistant asked the customer to confirm what it understood. The "
                             "customer's answer may still settle this without you."},
        {TL_READ_BACK_YES, "The customer confirmed what the assistant understood."},
        {TL_READ_BACK_NO, "The customer says that the assistant misunderstood this."},
        {TL_READ_BACK_CORRECTED, "A later reply of the customer's took the place of this one."}};
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(read_backs); i++)
        if (tl_json_has_str(notes, TL_NOTE_READ_BACK, read_backs[i][0]))
            tl_json_add(list, tl_json_str(read_backs[i][1]));
    add_cause(list, notes, TL_NOTE_CONFIRMED, "The debtor confirmed on the portal");
    add_cause(list, notes, TL_NOTE_ACCEPTED, "Your staff confirmed");
    if (tl_json_get_bool(notes, TL_NOTE_GRANTED))
        tl_json_add(list, tl_json_str("Your staff accepted the customer's proposal."));
    for (size_t i = 0; i < KINDS; i++)
        add_sentences(list, notes, &kinds[i]);
    for (size_t i = 0; i < tl_json_count(tl_json_get(notes, TL_NOTE_TOLD)); i++)
        tl_json_add(list, tl_json_keep(tl_json_at(tl_json_get(notes, TL_NOTE_TOLD), i)));
    return list;
}

static struct tl_json *take_text(struct tl_draft *draft)
{
    struct tl_json *text = draft->len > 0 ? tl_json_str(draft->text) : NULL;

    tl_mem_free(draft->text);
    return text;
}

static void add_acts(struct tl_draft *draft, const struct tl_json *notes, const char *gap)
{
    struct tl_json *acts = tl_acts_told(notes);

    TL_EACH_ITEM (act, acts)
        tl_draft_join(draft, gap, tl_json_chars(act));
    tl_json_free(acts);
}

struct tl_json *tl_acts_in_prose(const struct tl_json *notes)
{
    struct tl_draft draft = {0};

    add_acts(&draft, notes, " ");
    return take_text(&draft);
}

struct tl_json *tl_acts_in_brief(const struct tl_json *notes)
{
    struct tl_draft draft = {0};

    for (size_t i = 0; i < KINDS; i++) {
        const bool failed = count_of(notes, &kinds[i], TL_ACT_FAILED) > 0;

        if (failed || count_of(notes, &kinds[i], TL_ACT_DONE) > 0)
            tl_draft_join(&draft, ", ", kinds[i].brief);
        tl_draft_join(&draft, " ", failed ? "(failed)" : "");
    }
    return take_text(&draft);
}

bool tl_acts_can_undo(const struct tl_json *notes)
{
    for (size_t i = 0; i < KINDS; i++)
        if (kinds[i].undoable && count_of(notes, &kinds[i], TL_ACT_DONE) > 0)
            return true;
    return false;
}

struct tl_json *tl_reply_answers(struct tl_records *records, const char *id)
{
    struct tl_json *stored = tl_answer_rows(records, id);
    struct tl_json *answers = tl_json_array();

    TL_EACH_ITEM (from, stored) {
        struct tl_json *answer = tl_json_object();
        const int64_t time_s = tl_json_get_int(from, "time_s");
        char at[TL_MOMENT_TEXT];

        tl_moment_text(at, time_s, tl_local_offset_min(time_s));
        TL_SET(answer, TL_STR("at", at), TL_SHARED("by", from),
               TL_TREE("text", tl_json_keep(tl_json_get(from, "words"))),
               TL_SHARED("delivery", from));
        if (tl_json_get(answer, "text") == NULL && tl_json_get(answer, "delivery") == NULL)
            tl_json_set_str(answer, "delivery", "It waits until messages may go out.");
        tl_json_add(answers, answer);
    }
    tl_json_free(stored);
    return answers;
}

/* The list of replies shows the customer, who is the first debtor. */
static void add_note(struct tl_draft *draft, const struct tl_ask_row *ask,
                     const struct tl_json *words)
{
    char text[120];

    TL_FORMAT(text,
              "From joint debtor %u, not the customer. Record facts on the debt, for debtor %u.",
              ask->debtor, ask->debtor);
    if (ask->debtor != 0)
        tl_draft_add(draft, text);
    if (tl_json_get_bool(words, TL_WORDS_FORGED))
        tl_draft_join(
            draft, "\n",
            "Your mail server could not confirm who sent this email, so it may be forged. "
            "Check with the customer before you act on it.");
    tl_draft_join(draft, "\n", tl_json_get_str(ask->notes, "note"));
}

struct tl_json *tl_reply_note(const struct tl_ask_row *ask, const struct tl_json *words)
{
    struct tl_draft draft = {0};

    add_note(&draft, ask, words);
    return take_text(&draft);
}

static void add_suggestions(struct tl_draft *draft, const struct tl_json *notes)
{
    struct tl_json *list = tl_suggestions(notes);

    TL_EACH_ITEM (one, list) {
        const struct tl_json *invoices = tl_json_get(one, "invoices");

        tl_draft_join(draft, "\n", "Suggested for");
        tl_draft_join(draft, " ", tl_json_get_str(one, "intent"));
        tl_draft_join(draft, ": ", tl_json_get_str(one, "act"));
        TL_EACH_ITEM (invoice, invoices)
            if (tl_json_get_bool(invoice, "likely"))
                tl_draft_join(draft, ", ", tl_json_get_str(invoice, "number"));
        tl_draft_add(draft,
                     tl_json_get_bool(one, "declined") ? ". The debtor said no to this." : ".");
    }
    tl_json_free(list);
}

struct tl_json *tl_reply_sequel(struct tl_records *records, const char *id,
                                const struct tl_json *words)
{
    struct tl_json *answers = tl_reply_answers(records, id);
    struct tl_draft draft = {0};
    struct tl_ask_row ask;

    (void)tl_ask_row_read(records, id, &ask);
    add_note(&draft, &ask, words);
    add_acts(&draft, ask.notes, "\n");
    add_suggestions(&draft, ask.notes);
    TL_EACH_ITEM (answer, answers) {
        tl_draft_join(&draft, "\n\n",
                      tl_json_has_str(answer, "by", "staff") ? "Your answer:"
                                                             : "The assistant's answer:");
        tl_draft_join(&draft, " ", tl_json_get_str(answer, "delivery"));
        tl_draft_join(&draft, "\n", tl_json_get_str(answer, "text"));
    }
    tl_json_free(answers);
    tl_json_free(ask.notes);
    return take_text(&draft);
}
