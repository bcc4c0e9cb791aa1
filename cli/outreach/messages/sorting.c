/* Decides between opt-out, reply, machine mail and nothing.  Whatever is in doubt is a reply. */
#include "private.h"

#include "base/mem.h"
#include "intents/cues.h"
#include "intents/layout.h"
#include "intents/notices.h"
#include "intents/own_text.h"

#include "tl/intents.h"

#define GENERATED_MAX 300u

struct letter {
    const struct tl_inbound *in;
    const char *ours; /* or NULL */
    struct tl_reply_parts parts;
    char *subject; /* without prefixes; empty if it is ours */
    char *folded;  /* that subject, and all but the boilerplate and the quotes */
    bool by_customer;
};

static void letter_init(struct letter *l, const struct tl_inbound *in, const char *ours)
{
    const struct tl_bytes bare =
        tl_subject_bare(tl_bytes_str(in->subject != NULL ? in->subject : ""));
    const size_t prefix = tl_text_begins(bare, "Automatic reply: |Respuesta autom\u00e1tica: ");

    *l = (struct letter){.in = in, .ours = ours};
    l->subject = tl_mem_copy(bare.len > 0 ? (const char *)bare.ptr : "", bare.len);
    if (ours != NULL && bare.len > 12 && strstr(ours, l->subject + prefix) != NULL)
        l->subject[0] = '\0';
    tl_reply_split(&l->parts, tl_bytes_str(in->text != NULL ? in->text : ""), ours);
    TL_TEXT(all, "%s\n%s\n%s", l->subject, l->parts.typed, l->parts.doubtful);
    l->folded = tl_cues_fold(tl_bytes_str(all));
}

static void letter_fini(struct letter *l)
{
    tl_reply_parts_fini(&l->parts);
    tl_mem_free(l->subject);
    tl_mem_free(l->folded);
}

/* ---- what it says ---- */

static bool asks_to_stop(const struct letter *l)
{
    return !l->in->incomplete &&
           (l->parts.typed[0] != '\0' ? l->parts.is_stop : tl_reply_is_stop(l->subject));
}

/* Beside a stop word in the text, a subject that is not ours may hold a dispute. */
static bool stop_says_more(const struct letter *l)
{
    if (l->parts.typed[0] == '\0')
        return l->parts.doubtful[0] != '\0' || (l->ours != NULL && l->parts.needs_person);
    return l->parts.needs_person || (l->subject[0] != '\0' && !tl_reply_is_stop(l->subject) &&
                                     !tl_subject_is_echo(tl_bytes_str(l->in->subject)));
}

/* Gmail and Apple Mail put a sentence of their own into an unsubscribe request. */
static bool unsubscribe_says_more(const struct letter *l)
{
    const struct tl_bytes typed = tl_bytes_str(l->parts.typed);
    const bool generated =
        typed.len < GENERATED_MAX &&
        (tl_text_has(typed, "automatically generated|sent this email to unsubscribe") ||
         (l->in->id != NULL && tl_text_find(typed, l->in->id) + strlen(l->in->id) == typed.len));

    return l->in->incomplete || l->parts.doubtful[0] != '\0' ||
           (typed.len > 0 && !l->parts.is_stop && !generated && l->in->source != TL_MAIL_AUTOMATIC);
}

/* Without our id in its subject, such a request has the headers of an out-of-office note. */
static bool is_unsubscribe(const struct letter *l)
{
    const struct tl_bytes text = tl_bytes_str(l->in->text != NULL ? l->in->text : "");

    if (l->in->way != TL_WAY_EMAIL || l->in->incomplete)
        return false;
    if (tl_text_has(tl_text_head(text, 60), "sent this email to unsubscribe"))
        return true;
    return tl_text_begins(
               tl_subject_untagged(tl_bytes_str(l->in->subject != NULL ? l->in->subject : "")),
               "unsubscribe") > 0 &&
           tl_reply_is_stop(l->subject) &&
           (l->in->source == TL_MAIL_AUTOMATIC || tl_text_has(text, "automatically generated"));
}

static bool is_typed_on_phone(const struct tl_inbound *in)
{
    return in->way == TL_WAY_TEXTS || in->way == TL_WAY_SOCIAL;
}

static bool is_automatic(const struct letter *l)
{
    const struct tl_inbound *in = l->in;

    if (is_typed_on_phone(in))
        return l->parts.by_phone ||
               tl_cue_found(l->folded,
                            "^ auto reply |^ autoreply |^ automatic reply |"
                            "^ auto response |^ this is an automat|^ respuesta automatica");
    /* A clerk's answer comes through a ticket system with the same headers as its receipt. */
    return in->source == TL_MAIL_AUTOMATIC ||
           (in->source == TL_MAIL_PROGRAM && !in->incomplete && tl_is_away_or_receipt(l->folded) &&
            !tl_cue_found(l->folded, "been updated|will pay|ll pay|paid |scheduled|copy of|send us|"
                                     "please send|pagar|pagad"));
}

static void settle_kind(struct tl_sorted_mail *s, const struct letter *l)
{
    if (l->in->kind == TL_INBOUND_OPT_OUT || is_unsubscribe(l)) {
        s->event.kind = TL_INBOUND_OPT_OUT;
        s->says_more = unsubscribe_says_more(l);
    } else if (is_automatic(l)) {
        s->event.kind = TL_INBOUND_AUTOMATIC;
        s->event.by_machine = true;
        s->has_news = tl_has_news(l->folded) || l->parts.is_stop || l->in->needs_person;
    } else if (l->in->way == TL_WAY_EMAIL && asks_to_stop(l)) {
        s->event.kind = TL_INBOUND_OPT_OUT;
        s->says_more = stop_says_more(l);
    }
}

/* ---- whether it is for us ---- */

static bool is_court_notice(const struct letter *l)
{
    return tl_cue_found(l->folded, "bankruptcy|chapter 7|chapter 11|chapter 13&proof of claim|"
                                   "meeting of creditors|case no|case number|in re ");
}

/* A customer's newsletter is no reply, but their staff may write through a list. */
static bool may_concern_debt(const struct letter *l)
{
    return tl_has_news(l->folded) || asks_to_stop(l) ||
           tl_cue_found(l->folded, "invoice|payment|paid |we will pay|owe |debt|balance|reminder|"
                                   "statement|disput|attorney|lawyer|factura|pago|deuda");
}

static bool is_foreign(const struct tl_sorted_mail *s, const struct letter *l, bool answers)
{
    const enum tl_mail_source source = l->in->source;

    if (l->in->needs_person)
        return false;
    if (l->by_customer)
        return !answers && source == TL_MAIL_BULK && !may_concern_debt(l);
    if (source == TL_MAIL_STAFF)
        return true;
    if (answers)
        return false;
    if (l->in->only_if_ours)
        return true;
    if (s->debts.count > 0 || s->event.kind == TL_INBOUND_OPT_OUT)
        return false;
    if (source == TL_MAIL_BULK || tl_text_has(tl_bytes_str(l->parts.aside), "unsubscribe"))
        return !is_court_notice(l);
    return source == TL_MAIL_PROGRAM && !tl_has_news(l->folded);
}

/* Says whether the text shows which message it answers. */
static bool find_quoted(struct tl_sorted_mail *s, struct tl_records *records, const char *text)
{
    const bool known = s->message.id[0] != '\0';
    struct tl_journal_row quoted;

    if (!tl_message_by_link(records, text, &quoted) &&
        (known || !tl_message_by_quote(records, text, &quoted)))
        return false;
    if (!known || strcmp(quoted.address.text, s->message.address.text) == 0)
        s->message = quoted;
    return true;
}

static bool was_written_to(struct tl_records *records, const char *address)
{
    const struct tl_alias alias = tl_address_alias(records, address);

    return alias.text[0] != '\0' &&
           tl_db_number(records->db,
                        "SELECT 1 FROM message WHERE address = ? AND state <> '" TL_TESTED
                        "' LIMIT 1",
                        TL_VALUES(alias.text), 0) != 0;
}

static void sort_email(struct tl_sorted_mail *s, struct tl_records *records,
                       const struct tl_inbound *in)
{
    const bool answers = s->named || (in->text != NULL && find_quoted(s, records, in->text));
    char *ours = tl_our_words(records, &s->message);
    struct letter l;

    letter_init(&l, in, ours);
    if (s->message.id[0] == '\0')
        tl_debts_of_address(records, in->address, &s->debts);
    l.by_customer = s->debts.count > 0 || was_written_to(records, in->address);
    s->event.text = s->text = tl_reply_join(&l.parts, in->notes);
    if (s->message.id[0] == '\0')
        tl_debts_named(records, &s->event, &s->debts);
    settle_kind(s, &l);
    s->dropped = is_foreign(s, &l, answers || l.parts.echoed > 0);
    s->new_topic = !answers && l.parts.echoed == 0 && l.subject[0] != '\0';
    l.by_customer = true;
    s->unless_customer = s->dropped && !is_foreign(s, &l, false);
    letter_fini(&l);
    tl_mem_free(ours);
}

void tl_sorted_mail_read(struct tl_sorted_mail *sorting, struct tl_records *records,
                         const struct tl_inbound *in)
{
    const bool written = in->kind == TL_INBOUND_REPLY || in->kind == TL_INBOUND_OPT_OUT;
    struct letter l;

    sorting->event = *in;
    if (in->source != TL_MAIL_NONE) {
        sort_email(sorting, records, in);
        return;
    }
    sorting->dropped = in->only_if_ours && sorting->message.id[0] == '\0';
    if (written && sorting->message.id[0] == '\0')
        tl_debts_named(records, in, &sorting->debts);
    if (in->kind == TL_INBOUND_REPLY && is_typed_on_phone(in)) {
        letter_init(&l, in, NULL);
        settle_kind(sorting, &l);
        letter_fini(&l);
    }
}

void tl_sorted_mail_fini(struct tl_sorted_mail *sorting)
{
    tl_mem_free(sorting->debts.item);
    tl_mem_free(sorting->text);
}
