/* Tells a confirmed caller what is owed, with the words that the law requires. */
#include "call.h"

#include "actions/act.h"
#include "base/among.h"
#include "base/moment.h"
#include "base/today.h"
#include "intents/ruling.h"
#include "messages/reply_intents.h"
#include "wording/phrases.h"

#define NAMED_MAX 5u

static bool is_owed(const struct tl_json *debt)
{
    return tl_json_has_str(debt, "state", "open") && tl_json_get_int(debt, "owed_minor") > 0;
}

/* The disclosure for a time-barred debt exists in English only, and must be in the language of the
 * call. */
bool tl_phone_may_name(const struct tl_incoming_call *c, const struct tl_json *debt)
{
    if (tl_json_get_bool(debt, "time_barred") &&
        (c->out->next.spanish || tl_json_get_str(debt, "disclosure")[0] == '\0'))
        return false;
    return is_owed(debt) && !tl_json_get_bool(debt, "being_checked") &&
           (tl_json_get(debt, "quiet") == NULL || tl_json_has_str(debt, "quiet", "dispute") ||
            tl_json_has_str(debt, "quiet", "time_barred"));
}

bool tl_phone_may_ask(const struct tl_json *debt)
{
    return tl_json_get_bool(debt, "may_prompt") && !tl_json_get_bool(debt, "being_checked");
}

const struct tl_json *tl_phone_payable(const struct tl_incoming_call *c)
{
    TL_EACH_ITEM (debt, c->debts)
        if (tl_phone_may_ask(debt) && !c->warned &&
            tl_json_get_int(debt, "owed_minor") > tl_json_get_int(debt, "covered_minor"))
            return debt;
    return NULL;
}

static bool has_warning(struct tl_incoming_call *c, struct tl_reply_reader *reader,
                        const char *case_id)
{
    bool warns = false;

    TL_EACH_ROW (row, c->records->db,
                 TL_REPLY_SELECT
                 "i.handled_s IS NULL AND (i.address = ? OR m.case_id = ? OR i.id IN"
                 " (SELECT id FROM ask WHERE case_id = ?))",
                 TL_VALUES(tl_address_alias(c->records, c->number).text, case_id, case_id)) {
        struct tl_stored_reply reply;

        tl_stored_reply_read(&reply, reader, row);
        warns = warns || (reply.intents.found & TL_INTENTS_HOLDING) != 0;
        tl_stored_reply_fini(&reply);
    }
    return warns;
}

void tl_phone_heed_replies(struct tl_incoming_call *c)
{
    struct tl_reply_reader reader = {.records = c->records};

    TL_EACH_ITEM (debt, c->debts)
        c->warned = c->warned || has_warning(c, &reader, tl_json_get_str(debt, "case"));
    tl_recognizer_free(reader.recognizer);
}

struct tl_id tl_phone_case(const struct tl_json *debt)
{
    struct tl_id id;

    return tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "case")) ? id : (struct tl_id){{0}};
}

const char *tl_phone_ref(char out[TL_PHONE_REF], const struct tl_incoming_call *c, const char *act)
{
    TL_FORMAT_INTO(out, TL_PHONE_REF, "phone-%.16s-%.20s",
                   tl_alias_of(c->records, "call reference", c->turn->call).text, act);
    return out;
}

/* A recording is no conversation, so it does not keep staff from calling back. */
static void record_call(struct tl_incoming_call *c)
{
    const struct tl_body_contact body = {.channel = TL_CHANNEL_CALL,
                                         .outcome = TL_CONTACT_DELIVERED,
                                         .debtor = c->who.debtor,
                                         .marks = TL_MARK_DISCLOSED};
    char ref[TL_PHONE_REF];
    const struct tl_target target = {.ref = tl_phone_ref(ref, c, "in"), .not_personal = true};
    struct tl_action_session a;

    tl_act_open(&a, c->ws, &target, c->why);
    TL_EACH_ITEM (debt, c->debts)
        if (tl_phone_may_name(c, debt))
            tl_act_load(&a, "c.case_id = ?", tl_json_get_str(debt, "case"));
    TL_COPY(a.ref, ref);
    a.time_s = tl_now_s();
    a.offset_min = tl_local_offset_min(a.time_s);
    a.on = tl_moment_of(a.time_s, a.offset_min).date;
    for (size_t i = 0; i < a.debts; i++)
        if (!tl_act_has_ref(&a, i, TL_ENTRY_CONTACT_INBOUND, ref))
            tl_act_add(&a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_CONTACT_INBOUND},
                       &body);
    tl_act_send(&a);
    c->status = tl_act_free(&a);
}

static void say_once(struct tl_incoming_call *c, const char *text)
{
    if (!tl_json_holds(c->out->said, text))
        tl_phone_say_text(c, text);
}

static const struct tl_phrases *phrases_of(const struct tl_incoming_call *c)
{
    return &tl_phrases[c->out->next.spanish ? TL_SPANISH : TL_ENGLISH];
}

static void say_debt(struct tl_incoming_call *c, const struct tl_json *debt)
{
    const int64_t currency = tl_json_get_int(debt, "currency");
    const int64_t past_due = tl_json_get_int(debt, "past_due_minor");
    const int64_t covered = tl_json_get_int(debt, "covered_minor");

    tl_phone_say_text(
        c, tl_phone_words(c, TL_SAY_BALANCE, tl_phone_account(c, debt),
                          tl_phone_amount(c, tl_json_get_int(debt, "owed_minor"), currency)));
    if (past_due > 0)
        tl_phone_say_text(
            c, tl_phone_words(c, TL_SAY_PAST_DUE, tl_phone_amount(c, past_due, currency), NULL));
    if (covered > 0)
        tl_phone_say_text(
            c, tl_phone_words(c, TL_SAY_COVERED, tl_phone_amount(c, covered, currency), NULL));
    if (tl_json_get_bool(debt, "disputed"))
        tl_phone_say(c, TL_SAY_DISPUTED);
    if (tl_json_get(debt, "deal") != NULL)
        tl_phone_say(c, TL_SAY_ARRANGED);
}

static void say_debts(struct tl_incoming_call *c)
{
    int64_t currency = 0; /* -1: several */
    int64_t total = 0;
    int64_t covered = 0;
    size_t count = 0;
    char number[24];

    TL_EACH_ITEM (debt, c->debts) {
        const int64_t its = tl_json_get_int(debt, "currency");

        if (!tl_phone_may_name(c, debt))
            continue;
        if (count++ < NAMED_MAX)
            say_debt(c, debt);
        currency = currency == 0 || currency == its ? its : -1;
        total += tl_json_get_int(debt, "owed_minor");
        covered += tl_json_get_int(debt, "covered_minor");
    }
    TL_FORMAT(number, "%zu", count);
    if (count > NAMED_MAX || c->who.has_more)
        tl_phone_say(c, TL_SAY_MORE);
    if (count > 1 && currency > 0 && !c->who.has_more)
        tl_phone_say_text(c, tl_phone_words(c, covered > 0 ? TL_SAY_TOTAL_NET : TL_SAY_TOTAL,
                                            number, tl_phone_amount(c, total - covered, currency)));
    if (count > 0)
        tl_phone_say(c, TL_SAY_RECENT);
}

static void say_terms(struct tl_incoming_call *c, const struct tl_json *debt)
{
    int32_t dispute_by;

    if (tl_json_get_int(debt, "growth") != 0 || tl_json_get_bool(debt, "accrues"))
        say_once(c, tl_phone_words(c, TL_SAY_GROWS, NULL, NULL));
    say_once(c, tl_json_get_str(debt, "disclosure"));
    say_once(c,
             tl_json_get_str(tl_json_get(debt, "state_words"), c->out->next.spanish ? "es" : "en"));
    /* The menu must not overshadow these rights: 12 CFR 1006.38(b). */
    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(debt, "dispute_by")), &dispute_by))
        return;
    for (size_t i = 0; i < 2; i++)
        say_once(c, tl_phone_lend(
                        c, tl_phrase(phrases_of(c)->rights[i], tl_phone_day(c, dispute_by), "")));
}

/* 12 CFR 1006.18(e).  Where no debt may be named, nothing is being collected. */
static void say_collector(struct tl_incoming_call *c)
{
    bool collector = false;
    bool names = false;

    TL_EACH_ITEM (debt, c->debts) {
        collector = collector || tl_json_get_bool(debt, "collector");
        names = names || tl_phone_may_name(c, debt);
    }
    if (collector)
        tl_phone_say_text(c, tl_phone_lend(c, tl_phrase(names ? phrases_of(c)->collector_short
                                                              : phrases_of(c)->collector_paid,
                                                        c->line->name, "")));
}

void tl_phone_tell_balance(struct tl_incoming_call *c)
{
    bool moved = false;
    bool owed = false;

    record_call(c);
    if (c->status != TL_OK)
        return;
    say_collector(c);
    say_debts(c);
    TL_EACH_ITEM (debt, c->debts) {
        owed = owed || is_owed(debt);
        moved = moved || tl_json_has_str(debt, "state", "moved");
        if (tl_phone_may_name(c, debt))
            say_terms(c, debt);
        else if (is_owed(debt) || tl_json_has_str(debt, "state", "moved"))
            say_once(c, tl_phone_words(c, TL_SAY_NEEDS_PERSON, NULL, NULL));
    }
    if (!owed && !moved)
        tl_phone_say(c, TL_SAY_NOTHING_OPEN);
}
