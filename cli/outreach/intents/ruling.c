/* Decides what a message causes, and on which debts. */
#include "ruling.h"

#include "cues.h"
#include "own_text.h"
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/entry.h"
#include "tl/reg_f.h"

#define BIT(name) TL_INTENTS_OF(name)
#define DISPUTING (BIT(DISPUTE) | BIT(PROOF))
#define ARRANGING (BIT(PAYMENT_SENT) | BIT(PROMISE))
/* A contact's death, lawyer or military service is not the company's, and a company has no right
 * to end collection by saying so.  Staff decide on those. */
#define BUSINESS_ACTS                                                                              \
    (BIT(SELF_HARM) | BIT(BANKRUPTCY) | BIT(DISPUTE) | BIT(STOP_AUTOPAY) | BIT(STOP))
#define YEAR_DAYS 366

char *tl_ruling_own_text(const char *subject, const char *text)
{
    const struct tl_bytes title =
        tl_bytes(subject, subject != NULL ? strnlen(subject, TL_INTENTS_TEXT_MAX) : 0);
    char *typed = tl_own_text_new(text);
    const size_t cap = title.len + strlen(typed) + 3u;
    char *own = tl_mem_new(cap + 1u, 1);
    struct tl_buf buf = tl_buf(own, cap);

    if (title.len > 0 && !tl_subject_is_echo(title)) {
        tl_buf_put(&buf, title.ptr, title.len);
        tl_buf_put(&buf, "\n\n", 2);
    }
    tl_buf_put(&buf, typed, strlen(typed));
    tl_mem_free(typed);
    own[tl_trimmed(tl_bytes_str(own), "", TL_WHITESPACE).len] = '\0';
    return own;
}

static size_t count_marked(const struct tl_mentions *m, struct tl_open_debts debts, unsigned marks)
{
    size_t count = 0;

    for (size_t i = 0; i < debts.count; i++)
        count += (m->of[i] & marks) != 0;
    return count;
}

static size_t count_asked(struct tl_open_debts debts)
{
    size_t count = 0;

    for (size_t i = 0; i < debts.count; i++)
        count += debts.item[i].asked;
    return count;
}

static void dispute_for_business(struct tl_ruling *out, const struct tl_mentions *m,
                                 struct tl_open_debts debts)
{
    const bool marked = count_marked(m, debts, TL_MENTION_DISPUTED) > 0;
    const bool only = !marked && !m->foreign && count_asked(debts) == 1;
    size_t chosen = 0;

    for (size_t i = 0; i < debts.count; i++) {
        out->disputed[i] = (m->of[i] & TL_MENTION_DISPUTED) != 0 || m->of[i] == TL_MENTION_NAMED ||
                           (only && debts.item[i].asked && (m->of[i] & TL_MENTION_CLEARED) == 0);
        chosen += out->disputed[i];
    }
    out->clear = debts.count == 0 || (marked ? !m->tangled : only && chosen == 1);
}

/* A consumer's dispute is never lost: in doubt, it covers all that our message named. */
static void dispute_for_consumer(struct tl_ruling *out, const struct tl_mentions *m,
                                 struct tl_open_debts debts, uint32_t found)
{
    const unsigned marks = m->objects ? TL_MENTION_DISPUTED : TL_MENTION_PAID;
    const bool narrow = count_marked(m, debts, marks) > 0 && !m->tangled && !m->vague &&
                        !m->foreign && (found & (BIT(IDENTITY_THEFT) | BIT(PROOF))) == 0;

    for (size_t i = 0; i < debts.count; i++)
        out->disputed[i] = (m->of[i] & marks) != 0 || m->of[i] == TL_MENTION_NAMED ||
                           (!narrow && debts.item[i].asked);
    out->clear = true;
}

static void find_meant(struct tl_ruling *out, const struct tl_mentions *m,
                       struct tl_open_debts debts)
{
    const size_t named = count_marked(m, debts, TL_MENTION_NAMED);

    for (size_t i = 0; i < debts.count && !m->qualified; i++)
        out->meant[i] = named > 0 ? (m->of[i] & TL_MENTION_NAMED) != 0 : debts.item[i].asked;
}

/* The caller's copy with "the invoice" for each number of a debt; NULL if it has none. */
static char *without_numbers(const char *own, struct tl_open_debts debts)
{
    static const char name[] = "the invoice";
    const struct tl_text_words words = tl_references_find(own, debts);
    const size_t cap = strlen(own) + words.count * sizeof name;
    char *text = tl_mem_new(cap + 1u, 1);
    struct tl_buf buf = tl_buf(text, cap);
    const char *rest = own;

    for (size_t at = 0; at < words.count; at++) {
        const struct tl_text_word *word = &words.item[at];
        size_t first = at;

        if (word->debt < 0 || word->by_amount)
            continue;
        while (tl_text_word_is(&words, first - 1u, TL_NUMBER_WORDS "|the") &&
               words.item[first - 1u].debt < 0 && words.item[first].gap == TL_GAP_SPACE)
            first--;
        const struct tl_bytes before = tl_trimmed(
            tl_bytes(rest, (size_t)((const char *)words.item[first].text.ptr - rest)), "", "#");

        tl_buf_put(&buf, before.ptr, before.len);
        tl_buf_put(&buf, name, strlen(name));
        rest = (const char *)word->text.ptr + word->text.len;
    }
    tl_buf_put(&buf, rest, strlen(rest));
    tl_mem_free(words.item);
    if (rest != own)
        return text;
    tl_mem_free(text);
    return NULL;
}

/* The tables cannot know that "INV-1121" or "A/77" is a debt. */
static bool disputes_by_number(const struct tl_ruling_request *request, const char *own)
{
    char *text = without_numbers(own, request->debts);
    const struct tl_intents intents =
        text != NULL ? tl_intents_read(request->recognizer, NULL, text) : (struct tl_intents){0};

    tl_mem_free(text);
    return (intents.found & ~intents.guessed & BIT(DISPUTE)) != 0;
}

/* "We never received it" is then said of the invoice. */
static bool only_wants_copy(const char *own)
{
    char *folded = tl_cues_fold(tl_bytes_str(own));
    const bool found = tl_cue_found(
        folded, "copy|copies|resend|re send|copia|reenvi&!goods|item|order|ship|deliver|product|"
                "service|work |merchandise|pedido|mercanc");

    tl_mem_free(folded);
    return found;
}

#define INVOICES  "inv|invoice*|bill|bills|factura*"
#define REMINDERS "remind*|notice*|recordatorio*"
#define MESSAGES  "email*|mail*|messag*|text*|call*|contact*|writing|correo*|mensaje*"

/* Whether the request that begins at that word is only about some invoices: "stop emailing us about
 * it", or "stop the reminders" from one who has paid or objects. */
static bool is_narrow(const struct tl_text_words *words, size_t at, bool has_cause)
{
    bool reminders = false;
    bool others = false;

    for (at++; at < words->count && words->item[at].gap != TL_GAP_SENTENCE; at++) {
        if (at + 1u < words->count &&
            tl_text_word_is(words, at, "for|about|on|regarding|re|over|sobre") &&
            (words->item[at + 1u].debt >= 0 || words->item[at + 1u].foreign ||
             tl_is_digit(words->item[at + 1u].text.ptr[0]) ||
             tl_text_word_is(words, at + 1u, "it|this|that|these|those|them|inv*|paid|esta|esa") ||
             tl_text_word_is(words, at + 2u, INVOICES) ||
             tl_text_word_is(words, at + 3u, INVOICES)))
            return true;
        reminders |= tl_text_word_is(words, at, REMINDERS);
        others |= tl_text_word_is(words, at, MESSAGES "|all|any") &&
                  !tl_text_word_is(words, at - 1u, REMINDERS);
    }
    return has_cause && reminders && !others;
}

/* Such a request is no reason to stop the emails about every later invoice. */
static bool stops_only_some(const char *own, struct tl_open_debts debts, bool has_cause)
{
    const struct tl_text_words words = tl_references_find(own, debts);
    size_t requests = 0;
    size_t narrow = 0;
    bool whole = false;

    for (size_t at = 0; at < words.count; at++) {
        whole |= tl_text_word_is(&words, at,
                                 "unsub*|opt|optout|list|address|consent|again|ever|never|baja");
        if (!tl_text_word_is(&words, at, "stop|quit|cease|discontinue|more|further|deje*"))
            continue;
        requests++;
        narrow += is_narrow(&words, at, has_cause);
    }
    tl_mem_free(words.item);
    return !whole && requests > 0 && narrow == requests;
}

/* What the words say of the debts.  It adds to *plain what only their numbers show, and takes
 * out a business's request to stop if that is not for the whole address. */
static struct tl_mentions read_own(const struct tl_ruling_request *request, uint32_t *plain,
                                   uint32_t *idle)
{
    const struct tl_intents *intents = request->intents;
    char *own = tl_ruling_own_text(request->subject, request->text);
    struct tl_mentions mentions = {.objects = false};

    if (!intents->understood && (*plain & BIT(DISPUTE)) == 0 && disputes_by_number(request, own))
        *plain |= BIT(DISPUTE);
    if (((intents->found | *plain) & (DISPUTING | ARRANGING)) != 0 || request->debts.count > 1)
        mentions = tl_mentions_read(request->recognizer, own, request->debts);
    if (request->business && (*plain & BIT(DISPUTE)) == 0 && !mentions.objects &&
        only_wants_copy(own))
        *idle |= BIT(DISPUTE);
    if (request->business && (*plain & ~request->confirmed & BIT(STOP)) != 0 &&
        stops_only_some(own, request->debts, (intents->found & (BIT(DISPUTE) | ARRANGING)) != 0))
        *plain &= ~BIT(STOP);
    tl_mem_free(own);
    return mentions;
}

struct tl_ruling tl_ruling_of(const struct tl_ruling_request *request)
{
    const struct tl_intents *intents = request->intents;
    uint32_t plain = (intents->found & ~intents->guessed) | request->confirmed;
    /* A business that asks for documents has disputed nothing, and none serves in the military. */
    uint32_t idle = request->business ? BIT(PROOF) | BIT(MILITARY) : 0;
    uint32_t may_act = request->business ? BUSINESS_ACTS : TL_INTENTS_ACTING;
    const struct tl_mentions mentions = read_own(request, &plain, &idle);
    const uint32_t found = intents->found | plain;
    struct tl_ruling out = {.dismissed = found & ~plain & idle & ~BIT(PROOF)};

    if (request->business)
        dispute_for_business(&out, &mentions, request->debts);
    else
        dispute_for_consumer(&out, &mentions, request->debts, found);
    find_meant(&out, &mentions, request->debts);
    if (!out.clear)
        may_act &= ~DISPUTING;
    out.acts = plain & may_act;
    /* From a business, "we have paid that" is a question for the bookkeeper. */
    if (request->business && !mentions.objects)
        out.acts &= ~BIT(DISPUTE) | request->confirmed;
    out.suggested = found & TL_INTENTS_ACTING & ~out.acts & ~idle;
    /* Both open the same dispute. */
    if ((out.acts & DISPUTING) != 0)
        out.suggested &= ~DISPUTING;
    out.to_ask = out.suggested & may_act & ~BIT(SELF_HARM);
    out.wants_copy =
        (idle & BIT(DISPUTE)) != 0 && (found & ~out.dismissed & TL_INTENTS_PROTECTED) == BIT(PROOF);
    out.said = plain & ~out.suggested & ~idle;
    return out;
}

bool tl_names_way_to_pay(const char *folded, bool by_message)
{
    return tl_cue_found(folded,
                        "check|cheque|echeck|payable|wire|ach |eft |transfer|bank|routing|remit|"
                        "address|mail|cash|money order|moneygram|western|zelle|venmo|paypal|"
                        "chime|bitcoin|crypto|hsa |fsa |phone|in person|deposit|fee|efectivo|"
                        "giro|banc|direccion|telefono") ||
           (by_message && tl_cue_found(folded, "card|credit|debit|visa|master|amex|discover|apple|"
                                               "google|auto|link|online|site|website|portal|"
                                               "tarjeta|enlace|linea"));
}

/* ---- days ---- */

static bool is_named_day(const struct tl_named_day *named, int32_t day, int32_t from)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    if (named->kind == TL_NAMED_WEEKDAY)
        return day != from && tl_weekday(day) + 1 == named->number;
    return (int)civil.day == named->number &&
           (named->month == 0 || (int)civil.month == named->month);
}

int32_t tl_intents_date(const struct tl_intents *intents, int32_t from)
{
    const int32_t step = (intents->found & ARRANGING) == BIT(PAYMENT_SENT) ? -1 : 1;

    if (intents->day.kind == TL_NAMED_IN_DAYS)
        return from + intents->day.number;
    for (int32_t i = 0; intents->day.kind != TL_NAMED_NONE && i <= YEAR_DAYS; i++)
        if (is_named_day(&intents->day, from + i * step, from))
            return from + i * step;
    return TL_DATE_NONE;
}
