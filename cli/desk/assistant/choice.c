/* Chooses what an answer says, and whether a person is needed.  It changes nothing. */
#include "private.h"

#include "base/mem.h"
#include "intents/cues.h"
#include "records/wording.h"

#include "tl/offers.h"
#include "tl/requests.h"

#define BIT(intent) TL_INTENT_BIT(TL_INTENT_##intent)
#define PROMPTING   (BIT(PAY) | BIT(PLAN) | BIT(SETTLE) | BIT(PROMISE))
#define ANSWERED                                                                                   \
    (PROMPTING | BIT(PAYMENT_SENT) | BIT(BALANCE) | BIT(WHO) | BIT(UPDATE_CONTACT) |               \
     BIT(LANGUAGE) | BIT(HELP) | BIT(OTHER))
/* An email or text to these would be what they refuse, or would tell a stranger of a debt. */
#define UNANSWERED (BIT(CEASE) | BIT(REFUSE) | BIT(WRONG_PERSON))
#define DEBTS_MAX  10u /* in one answer */

static bool any_debt(const struct tl_json *debts, const char *key)
{
    TL_EACH_ITEM (debt, debts)
        if (tl_json_get_bool(debt, key) || tl_json_get_str(debt, key)[0] != '\0')
            return true;
    return false;
}

/* Whether a routine answer would do, as far as the message and the debts tell. */
static bool is_routine(const struct tl_reply_analysis *h)
{
    const struct tl_intents *intents = &h->reply.intents;
    const size_t debts = tl_json_count(h->about);
    /* Who we are does not depend on a balance. */
    const bool has_subject = debts > 0 || (h->paid_since && !h->page && intents->found == BIT(WHO));

    if (h->talk.reply.move != TL_MOVE_NONE || h->talk.reply.needs_person)
        return false;
    if (h->off || !intents->understood || (intents->found & ~ANSWERED) != 0 || h->again ||
        h->in_danger || h->for_person || !has_subject || (h->page && debts > DEBTS_MAX) ||
        any_debt(h->about, "time_barred"))
        return false;
    /* An address or number in the message would be lost. */
    if (TL_HAS(intents, UPDATE_CONTACT) &&
        strpbrk(tl_json_get_str(h->reply.words, "text"), "0123456789@") != NULL)
        return false;
    return tl_debts_may_prompt(h->about) ||
           (h->page && (intents->found & (PROMPTING | BIT(PAYMENT_SENT))) == 0);
}

/* The confirmation of the payoff answers these.  */
static bool is_overtaken(const struct tl_reply_analysis *h)
{
    const uint32_t moot = BIT(BALANCE) | BIT(PAY) | BIT(PLAN) | BIT(SETTLE);

    return h->paid_since && h->known && !h->page && !h->business && !h->off && !h->again &&
           !h->in_danger && h->reply.intents.understood && (h->reply.intents.found & ~moot) == 0;
}

bool tl_reply_is_courtesy(const struct tl_reply_analysis *h)
{
    if (h->talk.quiet || is_overtaken(h))
        return true;
    return h->known && !h->page && h->reply.intents.found == BIT(OTHER) && h->ruling.acts == 0 &&
           is_routine(h) && !tl_heard_words(h, "?") &&
           tl_heard_cue(h, "thank|thx |ty |ok |okay |got it |noted |received |cheers |gracias ");
}

/* A business also sends orders to this mailbox, and an answer about reminders would puzzle it. */
static bool is_other_business(const struct tl_reply_analysis *h)
{
    return tl_json_get_bool(h->reply.words, "new_topic") && !h->reply.intents.understood &&
           !any_debt(h->debts, "consumer") &&
           !tl_heard_cue(h,
                         "inv |invoice|bill|pay|paid|owe|debt|balance|reminder|statement|account|"
                         "disput|factura|pag|deuda|cuenta");
}

/* ---- links ---- */

static void add_link(const struct tl_reply_analysis *h, struct tl_json *answer, const char *to)
{
    struct tl_json *links = tl_json_keep(tl_json_get(answer, "links"));
    struct tl_json *link = TL_OBJECT(TL_STR("to", to));

    if (tl_json_count(h->about) == 1)
        tl_json_set_str(link, "case", tl_json_get_str(tl_json_at(h->about, 0), "case"));
    tl_json_add(links, link);
    tl_json_free(links);
}

static void add_links(const struct tl_reply_analysis *h, struct tl_json *answer, uint32_t found)
{
    static const struct {
        uint32_t intents;
        const char *to;
    } links[] = {{BIT(DEATH), "death"},
                 {BIT(BANKRUPTCY), "bankruptcy"},
                 {BIT(ATTORNEY), "lawyer"},
                 {BIT(IDENTITY_THEFT), "identity_theft"},
                 {BIT(MILITARY), "military"},
                 {BIT(DISPUTE) | BIT(PROOF), "dispute"},
                 {BIT(CEASE) | BIT(REFUSE) | BIT(STOP) | BIT(CONTACT_LIMIT) | BIT(UPDATE_CONTACT) |
                      BIT(LANGUAGE) | BIT(RESUME),
                  "contact"},
                 {BIT(HARDSHIP), "pause"},
                 {BIT(COMPLAINT), "complain"},
                 {BIT(PLAN) | BIT(SETTLE), "plan"},
                 {BIT(PAY), "pay"},
                 {BIT(BALANCE), "balance"}};

    for (size_t i = 0; i < TL_COUNT(links); i++)
        if ((found & links[i].intents) != 0)
            add_link(h, answer, links[i].to);
}

/* ---- routine answers ---- */

/* A collector's email or text repeats only the writer's own figure. */
static void read_back(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    const bool has_figure =
        h->page || h->reply.intents.amount_cents != 0 || !any_debt(h->debts, "collector");
    int64_t minor = 0;

    TL_EACH_ITEM (act, h->prepared) {
        minor += tl_json_get_int(act, "amount_minor");
        tl_json_share(answer, act, "day currency");
    }
    tl_json_set_positive(answer, "amount_minor", has_figure ? minor : 0);
    tl_json_set_flag(answer, "confirm", true);
}

/* False: after the yes, nothing could be recorded. */
static bool tell_recorded(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    const struct tl_json *notes = h->reply.ask.notes;
    const bool promised = tl_acts_hold(notes, TL_DID_PROMISE);
    const bool paid = tl_acts_hold(notes, TL_DID_SAYS_PAID);

    if (!(promised || paid) || promised != TL_HAS(&h->reply.intents, PROMISE) ||
        paid != TL_HAS(&h->reply.intents, PAYMENT_SENT))
        return false;
    TL_EACH_ITEM (act, tl_json_get(notes, "did"))
        tl_json_set_filled(answer, "promised_on", tl_json_get_str(act, "day"));
    tl_json_set_flag(answer, "payment_sent", paid);
    return true;
}

static struct tl_json *offer_of(const struct tl_offer *offer)
{
    static const char *const periods[] = {
        [TL_STEP_WEEK] = "weekly", [TL_STEP_FORTNIGHT] = "biweekly", [TL_STEP_MONTH] = "monthly"};
    struct tl_json *row = tl_json_object();

    tl_json_set_flag(row, offer->settles ? "settles" : periods[offer->step], true);
    tl_json_set_int(row, "parts", offer->parts);
    tl_json_set_int(row, "part_minor", offer->part_minor);
    if (!offer->settles && offer->last_minor != offer->part_minor)
        tl_json_set_int(row, "last_minor", offer->last_minor);
    tl_json_set_int(row, "total_minor", offer->total_minor);
    tl_json_set_day(row, "first_on", offer->first_on);
    return row;
}

/* The menu's offers of the kinds that were asked for; none if the node does not say. */
static struct tl_json *offers_of(const struct tl_reply_analysis *h, const struct tl_json *debt)
{
    const struct tl_intents *intents = &h->reply.intents;
    const struct tl_id id = tl_heard_case(debt);
    struct tl_offers *menu = tl_mem_new(1, sizeof *menu);
    struct tl_json *rows = tl_json_array();
    struct tl_why ignored = {0};

    if (tl_offers_of(h->ws, &id, menu, &ignored) == TL_OK && menu->closed == TL_MENU_OPEN)
        for (uint32_t i = 0; i < menu->count; i++)
            if (menu->offer[i].settles ? TL_HAS(intents, SETTLE) : TL_HAS(intents, PLAN))
                tl_json_add(rows, offer_of(&menu->offer[i]));
    tl_mem_free(menu);
    return rows;
}

/* False: offers were asked for, and there are none.  Only the page gets the figures. */
static bool set_debts(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    const bool wants_offers = (h->reply.intents.found & (BIT(PLAN) | BIT(SETTLE))) != 0;
    struct tl_json *debts = tl_json_array();
    bool offered = false;

    for (size_t i = 0; i < tl_json_count(h->about) && (h->page || !offered); i++) {
        const struct tl_json *from = tl_json_at(h->about, i);
        struct tl_json *debt = tl_json_object();

        tl_json_share(debt, from,
                      "number creditor currency owed_minor covered_minor owed_on consumer growth");
        tl_json_set(debt, "offers", wants_offers ? offers_of(h, from) : NULL);
        offered |= tl_json_count(tl_json_get(debt, "offers")) > 0;
        tl_json_add(debts, debt);
    }
    if (h->page && (offered || !wants_offers))
        tl_json_set(answer, "debts", tl_json_keep(debts));
    tl_json_free(debts);
    return offered || !wants_offers;
}

static bool asks_for_terms(const struct tl_reply_analysis *h)
{
    return !h->page && (h->reply.intents.found & (BIT(PLAN) | BIT(SETTLE))) != 0;
}

/* The writer's own terms, which the menu may not have. */
static bool makes_offer(const struct tl_reply_analysis *h)
{
    return asks_for_terms(h) &&
           (h->reply.intents.amount_cents != 0 || h->reply.intents.day.kind != TL_NAMED_NONE ||
            strpbrk(h->own, "0123456789") != NULL || tl_heard_cue(h, "half|rest |mitad|resto "));
}

/* The writer of an email or text may never open the portal to find terms. */
static bool stays_with_staff(const struct tl_reply_analysis *h)
{
    return makes_offer(h) || (asks_for_terms(h) && !any_debt(h->debts, "consumer"));
}

/* False: the member has given nothing that tells how to pay.  An answer names no debt, so it cannot
 * fill in a link's reference.  The page has a button to its own ways. */
static bool set_ways_to_pay(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    struct tl_json *sender = tl_wording_read(h->records);
    const char *url = tl_json_get_str(sender, "pay_url");
    const bool online = url[0] != '\0' && strstr(url, "{reference}") == NULL;
    const bool told = online || h->page || tl_json_get_str(sender, "pay")[0] != '\0';

    if (online)
        tl_json_set_str(answer, "pay_url", url);
    tl_json_free(sender);
    return told;
}

/* Nothing shows whether the member's instructions answer a question about one way of paying. */
static bool asks_about_one_way(const struct tl_reply_analysis *h)
{
    char *folded = tl_cues_fold(tl_bytes_str(h->own));
    const bool asks = TL_HAS(&h->reply.intents, PAY) && !TL_HAS(&h->reply.intents, PROMISE) &&
                      tl_names_way_to_pay(folded, !h->page);

    tl_mem_free(folded);
    return asks;
}

static bool set_parts(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    static const struct {
        uint32_t intents;
        const char *part;
    } parts[] = {{BIT(WHO), "who"},
                 {BIT(BALANCE), "balance"},
                 {BIT(PAY), "pay"},
                 {BIT(PLAN) | BIT(SETTLE), "plan"},
                 {BIT(PROMISE), "promise"},
                 {BIT(PAYMENT_SENT), "says_paid"},
                 {BIT(UPDATE_CONTACT), "update_contact"},
                 {BIT(LANGUAGE), "language"},
                 {BIT(HELP) | BIT(OTHER), "help"}};
    const struct tl_intents *intents = &h->reply.intents;
    const bool prepares = (intents->found & TL_INTENTS_PREPARING) != 0;
    bool arranged;

    if (!is_routine(h) || (makes_offer(h) && !any_debt(h->debts, "consumer")) ||
        (prepares && tl_json_count(h->prepared) == 0) ||
        (TL_HAS(intents, PAY) && !set_ways_to_pay(h, answer)) || !set_debts(h, answer))
        return false;
    for (size_t i = 0; i < TL_COUNT(parts); i++)
        tl_json_set_flag(answer, parts[i].part, (intents->found & parts[i].intents) != 0);
    if (prepares)
        read_back(h, answer);
    /* "When is my next payment?" is a question about the balance too. */
    arranged = TL_HAS(intents, BALANCE) && any_debt(h->debts, "deal");
    tl_json_set_flag(answer, "arranged", arranged);
    if (arranged)
        add_link(h, answer, "arranged");
    add_links(h, answer, intents->found);
    return true;
}

static bool answer_routine(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    if (h->confirmed ? h->for_person || !tell_recorded(h, answer) : !set_parts(h, answer))
        return false;
    if (asks_about_one_way(h))
        tl_json_set_day(answer, "answer_by", h->reply.ask.due_on);
    else
        tl_json_set_flag(answer, "closes",
                         !stays_with_staff(h) && !tl_json_get_bool(answer, "confirm"));
    return true;
}

/* ---- the rest ---- */

static void tell_autopay(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");

    for (size_t i = 0; i < tl_json_count(did) && tl_acts_hold(h->reply.ask.notes, TL_DID_AUTOPAY);
         i++) {
        const struct tl_json *act = tl_json_at(did, i);

        tl_json_set_flag(answer, "autopay_stopped",
                         tl_json_has_str(act, "act", TL_DID_AUTOPAY) &&
                             tl_json_has_str(act, "state", TL_ACT_DONE));
        tl_json_set_flag(answer, "autopay_in_flight", tl_json_get_bool(act, "in_flight"));
    }
}

static void offer_pause(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    struct tl_request_standing standing;
    struct tl_why ignored = {0};

    if (!TL_SAID(h, HARDSHIP) || tl_json_count(h->about) == 0 || tl_json_get_bool(answer, "held") ||
        tl_request_standing(h->ws, &h->who, &h->reply.ask.case_id, &standing, &ignored) != TL_OK ||
        standing.pause_days == 0 || standing.paused)
        return;
    tl_json_set_flag(answer, "hardship", true);
    tl_json_set_int(answer, "pause_days", standing.pause_days);
}

/* A bare request to stop needs nobody, once it is in effect. */
static void hand_over(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    const struct tl_json *notes = h->reply.ask.notes;
    const struct tl_intents *intents = &h->reply.intents;
    const bool opted_out = tl_acts_hold(notes, TL_DID_OPT_OUT);

    TL_SET(answer, TL_FLAG("disputed", tl_acts_hold(notes, TL_DID_DISPUTE)),
           TL_FLAG("creditor_asked", tl_acts_hold(notes, TL_DID_CREDITOR)),
           TL_FLAG("held", tl_acts_hold(notes, TL_DID_HOLD)),
           TL_FLAG("stopped", opted_out || tl_acts_hold(notes, TL_DID_CLOSE)),
           TL_FLAG("contact_limit", TL_SAID(h, CONTACT_LIMIT)));
    tell_autopay(h, answer);
    offer_pause(h, answer);
    add_links(h, answer,
              h->ruling.said & (TL_INTENTS_PROTECTED | BIT(UPDATE_CONTACT) | BIT(RESUME)));
    if (opted_out && intents->understood && intents->found == BIT(STOP))
        tl_json_set_flag(answer, "closes", true);
    else
        tl_json_set_day(answer, "answer_by", h->reply.ask.due_on);
}

static const char *language_of(const struct tl_reply_analysis *h)
{
    const struct tl_intents *intents = &h->reply.intents;
    const bool refuses_english = tl_heard_words(h, "no ") || tl_heard_words(h, "n't ");

    if (TL_HAS(intents, LANGUAGE) && (tl_heard_words(h, "spanish") || tl_heard_words(h, "espa")))
        return tl_heard_words(h, "english") && refuses_english &&
                       strcmp(intents->language, "en") == 0
                   ? "en"
                   : "es";
    if (h->talk.spanish != 0)
        return h->talk.spanish > 0 ? "es" : "en";
    if (intents->language[0] != '\0')
        return intents->language;
    return h->question != NULL ? h->question->language : NULL;
}

static enum tl_answer_rank rank_of(const struct tl_reply_analysis *h)
{
    const struct tl_intents *intents = &h->reply.intents;

    if (TL_SAID(h, SELF_HARM) || (h->page && h->in_danger))
        return TL_RANK_SAFETY;
    if (h->talk.quiet)
        return TL_RANK_NONE;
    if (h->page || tl_talk_answers(h))
        return TL_RANK_ROUTINE;
    /* Even a guess is reason enough for silence. */
    if (TL_HAS(intents, STOP) && !TL_SAID(h, WRONG_PERSON))
        return tl_acts_hold(h->reply.ask.notes, TL_DID_OPT_OUT) ? TL_RANK_STOP : TL_RANK_NONE;
    if ((intents->found & UNANSWERED) != 0 || h->in_danger || any_debt(h->debts, "time_barred"))
        return TL_RANK_NONE;
    if ((h->ruling.said & TL_INTENTS_PROTECTED) != 0)
        return TL_RANK_PROTECTED;
    return h->again || is_other_business(h) || tl_reply_is_courtesy(h) ? TL_RANK_NONE
                                                                       : TL_RANK_ROUTINE;
}

struct tl_json *tl_answer_choose(struct tl_reply_analysis *h)
{
    const enum tl_answer_rank rank = rank_of(h);
    const struct tl_json *first = tl_json_at(h->debts, 0);
    const char *language = language_of(h);
    struct tl_json *answer;

    if (rank <= (tl_talk_answers(h) ? TL_RANK_NONE : h->answered))
        return NULL;
    answer = TL_OBJECT(TL_STR("by", "assistant"), TL_INT("rank", rank),
                       TL_STR("form", rank == TL_RANK_SAFETY ? "answer_safety"
                                      : rank == TL_RANK_STOP ? "answer_stop"
                                                             : "answer"));
    tl_json_set_given(answer, "in", language);
    tl_json_set_flag(answer, "consumer", first == NULL || tl_json_get_bool(first, "consumer"));
    tl_json_set_flag(answer, "collector", any_debt(h->debts, "collector"));
    tl_json_set_flag(answer, "third_party", any_debt(h->debts, "collector"));
    tl_json_set_day(answer, "received_on", tl_received_on(h));
    tl_json_set(answer, "links", tl_json_array());
    if (rank == TL_RANK_ROUTINE && tl_talk_answers(h))
        tl_talk_answer(h, answer);
    else if (rank != TL_RANK_SAFETY && !answer_routine(h, answer))
        hand_over(h, answer);
    return answer;
}
