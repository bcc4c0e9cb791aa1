/* Carries out a caller's opt-out, and requests for a link, a dispute or a person. */
#include "call.h"

#include "messages/renewal.h"
#include "pipeline/outgoing.h"
#include "workspace/inside.h"

#include "tl/requests.h"

#define CHOICES_MAX 7u /* 8 is all, 9 stops, and 0 is a person */

/* False: it failed, or staff must do it. */
static bool request(struct tl_incoming_call *c, struct tl_debtor_request asked)
{
    struct tl_request_outcome outcome;
    char ref[TL_PHONE_REF];

    asked.ref = tl_phone_ref(
        ref, c, asked.ref != NULL ? asked.ref : tl_name_of(&tl_request_kind_names, asked.kind));
    asked.debtor = c->who.debtor;
    asked.message = c->who.message[0] != '\0' ? c->who.message : NULL;
    asked.oral = true;
    if (c->status == TL_OK)
        c->status = tl_request_make(c->ws, &asked, &outcome, c->why);
    /* The consent was given earlier in this call, in the other language. */
    if (c->status == TL_ERR_CONFLICT) {
        c->status = TL_OK;
        return true;
    }
    return c->status == TL_OK && outcome.result != TL_REQUEST_REFERRED;
}

static void receive(struct tl_incoming_call *c, enum tl_inbound_kind kind, const char *name,
                    const char *number, const char *text)
{
    char ref[TL_PHONE_REF];
    TL_TEXT(key, "%s %s", tl_phone_ref(ref, c, name), number);

    c->status = tl_message_receive(
        c->ws,
        &(struct tl_inbound){
            .kind = kind, .way = TL_WAY_CALLS_IN, .key = key, .address = number, .text = text},
        c->why);
}

/* The sender records an opt-out on the debts of the last message to that number.  Without one, it
 * goes to staff, and a confirmed caller's own debts get it here. */
void tl_phone_stop(struct tl_incoming_call *c, const char *number)
{
    const bool unwritten = c->confirmed && c->who.message[0] == '\0';

    receive(c, TL_INBOUND_OPT_OUT, "stop", number,
            unwritten ? NULL : "Called, and chose to opt out of calls and texts.");
    if (unwritten)
        (void)request(
            c, (struct tl_debtor_request){.kind = TL_REQUEST_CHANNELS,
                                          .case_id = c->who.case_id,
                                          .stop = 1u << TL_CHANNEL_CALL | 1u << TL_CHANNEL_SMS});
    tl_phone_say(c, TL_SAY_STOPPED);
}

/* The caller's number may have led to a credit or a paid debt, where staff would not look. */
static struct tl_id case_for_staff(const struct tl_incoming_call *c)
{
    struct tl_id id = c->who.case_id;

    for (size_t i = tl_json_count(c->debts); i-- > 0;) {
        const struct tl_json *debt = tl_json_at(c->debts, i);

        if (!tl_json_has_str(debt, "state", "open") || tl_json_get_int(debt, "owed_minor") <= 0)
            continue;
        id = tl_phone_case(debt);
        if (memcmp(&id, &c->who.case_id, sizeof id) == 0)
            break;
    }
    return id;
}

void tl_phone_pass_on(struct tl_incoming_call *c, const char *name, const char *words)
{
    (void)request(c, (struct tl_debtor_request){.kind = TL_REQUEST_PERSON,
                                                .case_id = case_for_staff(c),
                                                .ref = name,
                                                .words = words});
}

void tl_phone_keep_words(struct tl_incoming_call *c, const char *words)
{
    char name[24];

    TL_FORMAT(name, "said-%u", (unsigned)c->turn->place.turn);
    c->words_kept = c->confirmed || c->number[0] != '\0';
    if (c->confirmed && c->who.message[0] == '\0')
        tl_phone_pass_on(c, name, words);
    else if (c->words_kept)
        receive(c, TL_INBOUND_REPLY, name, c->number, words);
}

void tl_phone_ask_for_person(struct tl_incoming_call *c)
{
    if (c->confirmed && !c->words_kept)
        (void)request(
            c, (struct tl_debtor_request){.kind = TL_REQUEST_PERSON, .case_id = case_for_staff(c)});
    else if (c->number[0] != '\0' && !c->words_kept)
        receive(c, TL_INBOUND_REPLY, "person", c->number,
                "Called, and asked for a person. The caller is not confirmed.");
    tl_phone_say(c, c->number[0] != '\0' ? TL_SAY_CALL_BACK : TL_SAY_CALL_AGAIN);
}

/* ---- the link ---- */

static void ask_sender(struct tl_incoming_call *c, const struct tl_id *id)
{
    struct tl_journal_row to = {.way = TL_WAY_TEXTS,
                                .case_id = *id,
                                .debtor = c->who.debtor,
                                .address = tl_address_alias(c->records, c->number)};
    struct tl_due_list list = {.outlook = NULL};
    struct tl_casebook *book;
    struct tl_due *due;

    c->status = tl_workspace_book(c->ws, &book, c->why);
    due = c->status == TL_OK ? tl_due_add_case(&list, book, id) : NULL;
    if (due != NULL) {
        due->debtor = c->who.debtor;
        to.customer = tl_customer_alias(c->records, due);
        tl_db_begin(c->records->db);
        tl_renewal_add(c->records, &to, c->out->next.spanish ? "es" : "en");
        c->status = tl_records_commit(c->records->db, c->why);
    } else if (c->status == TL_OK) {
        c->status = tl_why_set(c->why, TL_ERR_NOT_FOUND, "the debt has left your member");
    }
    tl_due_free(&list);
}

void tl_phone_send_link(struct tl_incoming_call *c)
{
    const struct tl_id id = tl_phone_case(tl_phone_payable(c));
    const char *wording = tl_phone_words(c, TL_SAY_TEXT_CONSENT, c->line->name, NULL);
    const bool agreed = request(
        c, (struct tl_debtor_request){.kind = TL_REQUEST_TEXTS, .case_id = id, .wording = wording});

    if (agreed)
        ask_sender(c, &id);
    tl_phone_say(c, agreed ? TL_SAY_LINK_COMES : TL_SAY_REFERRED);
}

/* ---- disputes ---- */

static size_t count_named(const struct tl_incoming_call *c)
{
    size_t count = 0;

    TL_EACH_ITEM (debt, c->debts)
        count += tl_phone_may_name(c, debt);
    return count;
}

/* A debt's key is its place in the session, which a payment during the call does not change. */
void tl_phone_offer_disputes(struct tl_incoming_call *c)
{
    const size_t count = count_named(c);

    for (size_t i = 0; i < tl_json_count(c->debts) && i < CHOICES_MAX; i++) {
        const struct tl_json *debt = tl_json_at(c->debts, i);
        const char key[] = {(char)('1' + i), '\0'};

        if (tl_phone_may_name(c, debt))
            tl_phone_prompt_text(
                c, tl_phone_words(c, TL_SAY_DISPUTE_ONE, tl_phone_account(c, debt), key),
                c->out->next.spanish);
    }
    if (count > 1 && count <= TL_PHONE_DEBTS_MAX)
        tl_phone_prompt(c, TL_SAY_DISPUTE_ALL);
    tl_phone_prompt(c, TL_SAY_DISPUTE_ELSE);
}

void tl_phone_dispute(struct tl_incoming_call *c)
{
    const char key = c->keys[0];
    const bool all = key == '8' && count_named(c) <= TL_PHONE_DEBTS_MAX;
    bool chosen = false;
    bool recorded = true;

    for (size_t i = 0; i < tl_json_count(c->debts); i++) {
        const struct tl_json *debt = tl_json_at(c->debts, i);

        if (!tl_phone_may_name(c, debt) || !(all || (i < CHOICES_MAX && key == (char)('1' + i))))
            continue;
        chosen = true;
        if (!request(c, (struct tl_debtor_request){.kind = TL_REQUEST_DISPUTE,
                                                   .case_id = tl_phone_case(debt),
                                                   .reason = TL_DISPUTE_OTHER}))
            recorded = false;
    }
    if (chosen)
        tl_phone_say(c, recorded ? TL_SAY_DISPUTE_DONE : TL_SAY_REFERRED);
}
