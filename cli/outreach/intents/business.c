/* Finds the topics of a business's reply, and decides whether it is routine (ADR 204). */
#include "business_clauses.h"

#include "cues.h"
#include "own_text.h"
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/entry.h"

#define M(name)   TL_MARKED(name)
#define BIT(name) TL_INTENTS_OF(name)
#define PAYING    (M(PROMISE) | M(PAID) | M(DATED) | M(ARRIVAL))
#define DOCUMENTS (M(COPY) | M(STATEMENT) | M(W9) | M(PO) | M(DUE))
#define CONTACTS  (M(MOVED) | M(ADDRESS) | M(ALSO))
#define ROUTINE                                                                                    \
    (PAYING | DOCUMENTS | CONTACTS | M(LACKS) | M(AWAY) | M(MEANWHILE) | M(CHECKING) | M(HABIT) |  \
     M(BLOCKED) | M(ABOUT) | M(PLEASE_SEND))
#define LOOSE_MAX          2u /* words in a clause, beside its topic */
#define AWAY_LOOSE_MAX     3u
#define QUESTION_LOOSE_MAX 1u
#define NAME_WORDS_MAX     4u
#define GREETING_MAX       24
#define SIGNATURE_TRIES    8u
#define AWAY_DAYS          200
/* Such a new contact may mean an insolvency or a lawyer. */
#define LEGAL_MAILBOXES "trustee|receiver|legal|counsel|attorney|lawyer|bankruptcy|liquidat"

static const char *const topic_words[TL_ABOUT_COUNT] = {
    "copy",        "needs_po",      "paid",     "plan",     "promise", "statement", "w9",
    "new_contact", "out_of_office", "question", "checking", "thanks",  "due_date"};

const char *tl_business_topics_words(char room[TL_INTENTS_WORDS], uint32_t topics)
{
    room[0] = '\0';
    for (unsigned topic = 0; topic < TL_ABOUT_COUNT; topic++)
        if ((topics >> topic & 1u) != 0)
            TL_FORMAT_MORE(room, TL_INTENTS_WORDS, "%s%s", room[0] != '\0' ? ";" : "",
                           topic_words[topic]);
    return room;
}

uint32_t tl_business_topics_of(const char *words)
{
    uint32_t topics = 0;

    for (unsigned topic = 0; topic < TL_ABOUT_COUNT; topic++)
        topics |= strstr(words, topic_words[topic]) != NULL ? UINT32_C(1) << topic : 0;
    return topics;
}

struct business_judgment {
    const struct tl_business_request *request;
    struct tl_business_reply *out;
    struct tl_clauses *clauses;
    uint64_t marks; /* of all clauses */
    bool doubt;
};

/* ---- the writer's own words ---- */

static bool names_invoice(const char *line, struct tl_open_debts debts)
{
    const struct tl_text_words words = tl_references_find(line, debts);
    bool found = false;

    for (size_t i = 0; i < words.count; i++)
        found |= words.item[i].debt >= 0;
    tl_mem_free(words.item);
    return found;
}

/* A slogan below a signature needs nobody, but an afterthought there may be a dispute. */
static bool is_afterthought(const char *folded)
{
    return tl_cue_found(folded, "disput|owe |bankrupt|chapter |stop e|stop s|remove |overcharg|"
                                "charged|billed|price|credit for|damag|wrong|reminders|"
                                "not pay|t pay|never order|never receiv|never got|no longer|"
                                "attorney for|counsel for|represent|passed away|died ") &&
           !tl_cue_found(folded, "recipient|addressee|sender|this message|this email|this e mail|"
                                 "transmi|disclos|bank details|notific|marketing");
}

/* The rows of a remittance advice look like a signature.  Says whether all else is harmless. */
static bool add_rows(struct tl_buf *own, const struct tl_reply_parts *parts,
                     struct tl_open_debts debts)
{
    /* Nobody signs with "Name:". */
    const bool is_form = strstr(parts->aside, "Name:") != NULL;
    bool harmless = true;

    for (const char *at = parts->aside; *at != '\0'; at += strspn(at, "\n")) {
        const size_t len = strcspn(at, "\n");
        char *line = tl_mem_copy(at, len);
        char *folded = tl_cues_fold(tl_bytes(at, len));
        const bool doubtful = strstr(parts->doubtful, line) != NULL;

        if ((doubtful || strstr(parts->signature, line) != NULL) &&
            (names_invoice(line, debts) || tl_cue_found(folded, "date |amount |total ") ||
             (is_form && tl_cue_found(folded, "^ email |^ e mail ")))) {
            tl_buf_put(own, "\n\n", 2);
            tl_buf_put(own, line, len);
        } else if (doubtful && tl_text_begins(tl_bytes(at, len), "[Attachment: ") == 0) {
            harmless &= !is_afterthought(folded);
        }
        tl_mem_free(folded);
        tl_mem_free(line);
        at += len;
    }
    return harmless;
}

static bool is_name_line(const char *line)
{
    const size_t len = strcspn(line, ",|\n");
    size_t words = 0;

    for (size_t i = 0; i < len; i++) {
        const bool first = i == 0 || line[i - 1u] == ' ';

        if (tl_is_one_of((uint8_t)line[i], "0123456789:?!@") ||
            (first && line[i] >= 'a' && line[i] <= 'z'))
            return false;
        words += first;
    }
    return words > 0 && words <= NAME_WORDS_MAX;
}

/* A signature with a slogan or opening hours passes for typed words. */
static void cut_signature(char *typed, struct tl_open_debts debts)
{
    size_t tries = 0;

    for (char *at = strstr(typed, "\n\n"); at != NULL && tries < SIGNATURE_TRIES;
         at = strstr(at + 2, "\n\n")) {
        char *folded;
        bool harmless;

        if (at - typed < GREETING_MAX && !tl_is_one_of((uint8_t)at[at > typed ? -1 : 0], ".!?"))
            continue;
        if (at[-1] == ':' || !is_name_line(at + 2) || strchr(at + 2, '\n') == NULL)
            continue;
        tries++;
        folded = tl_cues_fold(tl_bytes_str(at));
        harmless = !is_afterthought(folded) && !names_invoice(at, debts) &&
                   !tl_cue_found(folded, "i |my |will pay|paid |date |amount ");
        tl_mem_free(folded);
        if (harmless) {
            *at = '\0';
            return;
        }
    }
}

/* The caller frees it. */
static char *own_words(struct business_judgment *j, bool *has_file)
{
    const struct tl_business_request *r = j->request;
    const size_t len = r->text != NULL ? strnlen(r->text, TL_INTENTS_TEXT_MAX) : 0;
    char *typed = tl_ruling_own_text(r->subject, r->text);
    struct tl_reply_parts parts;
    struct tl_buf own;
    size_t cap;

    cut_signature(typed, r->debts);
    tl_reply_split(&parts, tl_bytes(r->text, len), NULL);
    cap = strlen(typed) + 3u * strlen(parts.aside) + 2u;
    own = tl_buf(tl_mem_new(cap + 1u, 1), cap);
    tl_buf_put(&own, typed, strlen(typed));
    j->doubt |= !add_rows(&own, &parts, r->debts) || len == TL_INTENTS_TEXT_MAX ||
                (parts.quoted[0] != '\0' && !r->quotes_known) ||
                strstr(parts.aside, "[This email is ") != NULL;
    *has_file = strstr(parts.aside, "[Attachment: ") != NULL;
    tl_reply_parts_fini(&parts);
    tl_mem_free(typed);
    return (char *)own.ptr;
}

/* ---- topics ---- */

static bool has(const struct business_judgment *j, uint64_t marks)
{
    return (j->marks & marks) != 0;
}

static uint64_t marks_of(const struct business_judgment *j, size_t sentence)
{
    uint64_t marks = 0;

    for (size_t i = 0; i < j->clauses->count; i++)
        if (sentence == SIZE_MAX || j->clauses->item[i].sentence == sentence)
            marks |= j->clauses->item[i].marks;
    return marks;
}

/* Marks what no one phrase says: "The link has expired.  Can you attach it?" */
static void infer_topics(const struct business_judgment *j, struct tl_reply_clause *c)
{
    const uint64_t sentence = marks_of(j, c->sentence);
    const bool requests = (c->marks & M(FETCH)) != 0 && (c->marks & (M(ASKS) | M(QUESTION))) != 0;

    if ((c->marks & (M(LISTED) | M(LACKS))) != 0 && (c->marks & PAYING) == 0)
        c->marks |= M(COPY);
    if (requests && (c->marks & (ROUTINE | M(MONEY)) & ~M(PLEASE_SEND)) == 0)
        c->marks |=
            (c->marks & M(PAPER)) != 0 || (has(j, M(PAPER)) && !has(j, DOCUMENTS | CONTACTS))
                ? M(COPY)
                : M(PLEASE_SEND);
    if (c->addresses > 0 && (c->marks & CONTACTS) == 0 && (sentence & M(DIRECTS)) != 0)
        c->marks |= M(ADDRESS);
    if (c->days == 1 && (c->marks & (ROUTINE | M(EMPTY))) == 0 && has(j, M(ABSENT)) &&
        !has(j, M(MONEY) | PAYING))
        c->marks |= M(AWAY);
}

/* An address for the time of an absence, or in a signature, is no new contact. */
static void find_address(struct business_judgment *j)
{
    struct tl_business_reply *out = j->out;

    for (size_t i = 0; i < j->clauses->count && (has(j, M(MOVED)) || !has(j, M(AWAY))); i++) {
        const struct tl_reply_clause *c = &j->clauses->item[i];
        const bool in_passing = (c->marks & M(BARE)) != 0 && (c->marks & CONTACTS) == 0;

        if (c->addresses == 0 || (in_passing && (out->address[0] != '\0' || !has(j, M(MOVED)))))
            continue;
        j->doubt |= c->addresses > 1 || (c->marks & M(FORMER)) != 0 ||
                    ((c->marks & M(MEANWHILE)) != 0 && !has(j, M(MOVED))) ||
                    (out->address[0] != '\0' && strcmp(out->address, c->address) != 0);
        (void)memcpy(out->address, c->address, sizeof out->address);
        out->address_replaces =
            (c->marks & M(ALSO)) == 0 && (has(j, M(MOVED)) || !has(j, DOCUMENTS | M(CHECKING)));
    }
    if (out->address[0] != '\0' || (has(j, M(MOVED)) && !has(j, PAYING | M(CHECKING))))
        out->topics |= TL_ABOUT(CONTACT);
    j->doubt |= (out->topics & TL_ABOUT(CONTACT)) != 0 &&
                (out->address[0] == '\0' ||
                 tl_text_begins(tl_bytes_str(out->address), LEGAL_MAILBOXES) > 0);
}

static void find_topics(struct business_judgment *j, const char *own)
{
    static const struct {
        uint64_t marks;
        uint32_t topic;
    } plain[] = {{M(COPY), TL_ABOUT(COPY)},           {M(PO), TL_ABOUT(PO)},
                 {M(STATEMENT), TL_ABOUT(STATEMENT)}, {M(W9), TL_ABOUT(W9)},
                 {M(AWAY), TL_ABOUT(ABSENCE)},        {M(PLAN), TL_ABOUT(PLAN)},
                 {M(CHECKING), TL_ABOUT(CHECKING)},   {M(DUE), TL_ABOUT(DUE)}};
    struct tl_business_reply *out = j->out;

    j->marks = marks_of(j, SIZE_MAX);
    for (size_t i = 0; i < j->clauses->count; i++) {
        const struct tl_reply_clause *c = &j->clauses->item[i];

        infer_topics(j, &j->clauses->item[i]);
        if (c->po_number[0] != '\0')
            (void)memcpy(out->po_number, c->po_number, sizeof out->po_number);
    }
    j->marks = marks_of(j, SIZE_MAX);
    for (size_t i = 0; i < TL_COUNT(plain); i++)
        out->topics |= has(j, plain[i].marks) ? plain[i].topic : 0;
    find_address(j);
    out->wants_reissue = has(j, M(PO)) && has(j, M(REISSUE));
    if (has(j, M(AWAY)))
        out->away_until_on = tl_absence_end(own, j->request->today);
}

/* ---- what always needs a person ---- */

/* "We will pay once we have the W-9" promises nothing yet, and is no refusal either. */
static void drop_conditional(struct business_judgment *j, struct tl_reply_clause *c)
{
    if ((c->marks & PAYING & ~M(PAID)) == 0 || (marks_of(j, c->sentence) & M(CONDITION)) == 0 ||
        (c->days > 0 && (marks_of(j, c->sentence) & M(IF)) == 0))
        return;
    j->doubt |= !has(j, DOCUMENTS | M(MOVED)) || (marks_of(j, c->sentence) & M(IF)) != 0;
    j->out->topics |= TL_ABOUT(PROMISE);
    c->marks = (c->marks & ~PAYING) | M(ABOUT);
}

static bool is_question(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const uint64_t asked_for = DOCUMENTS | M(PLEASE_SEND) | CONTACTS;

    if ((c->marks & M(DUE)) != 0)
        return false;
    /* Many leave out the question mark. */
    if ((c->marks & (M(QUESTION) | M(EMPTY))) != M(QUESTION))
        return (c->marks & (M(WH) | M(STATEMENT))) == M(WH) &&
               (c->marks & (PAYING | M(MONEY))) != 0;
    return (c->marks & (PAYING | M(WH))) != 0 || (c->marks & (M(MONEY) | DOCUMENTS)) == M(MONEY) ||
           (marks_of(j, c->sentence) & asked_for) == 0;
}

static bool is_remark(const struct tl_reply_clause *c)
{
    return (c->marks & (ROUTINE | M(EMPTY) | M(BARE))) == 0;
}

/* To name a document is not to ask for it, and "check with Dana" is not the writer's checking. */
static bool only_seems_routine(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    if ((c->marks & (M(NOT_THEIRS) | PAYING)) == M(NOT_THEIRS) && !has(j, M(PAID)) &&
        ((c->marks & (M(CHECKING) | DOCUMENTS)) == M(CHECKING) ||
         (c->marks & (M(COPY) | M(PAPER))) == M(COPY)))
        return true;
    if ((c->marks & (M(BLOCKED) | M(PLEASE_SEND))) != 0 && !has(j, DOCUMENTS | CONTACTS | M(AWAY)))
        return true;
    return (c->marks & (M(COPY) | M(STATEMENT) | M(W9))) != 0 &&
           !has(j, M(LACKS) | M(PLEASE_SEND)) &&
           (marks_of(j, c->sentence) & (M(ASKS) | M(QUESTION))) == 0;
}

/* A note of absence names whom to call, and about what.  It does not tell of what went wrong. */
static bool is_troubled(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const uint64_t deniable = PAYING | M(COPY) | CONTACTS | M(POINTED) | M(MONEY) | M(PAPER) |
                              M(ASKS) | M(PLEASE_SEND) | M(UNEASY);

    if (j->out->topics == TL_ABOUT(ABSENCE) && !has(j, PAYING | M(GRAVE) | M(POINTED)) &&
        ((c->marks & (M(AWAY) | M(MEANWHILE))) != 0 || (c->marks & (M(PAST) | M(WARY))) == 0))
        return false;
    if ((c->marks & (M(WARY) | M(PO) | M(W9) | M(STATEMENT))) == M(WARY) &&
        (c->marks & deniable) != 0)
        return true;
    if (is_remark(c) &&
        ((c->marks & (M(TOUCHY) | M(OTHERS))) != 0 ||
         (c->amounts > 0 && (has(j, PAYING) || tl_invoice_set_count(&c->named) == 0))))
        return true;
    return (c->marks & (M(GRAVE) | M(TROUBLE) | M(PLAN))) != 0 || only_seems_routine(j, c);
}

/* ---- how much may go unexplained ---- */

/* Whether a remark may be the reason why an invoice is left out, or why a copy is wanted. */
static bool is_pointed(const struct tl_reply_clause *c)
{
    return is_remark(c) && ((c->marks & (M(WARY) | M(UNEASY))) != 0 || c->strange > 1 ||
                            ((c->marks & M(POINTED)) != 0 && c->loose > 0));
}

static bool is_courteous(const struct tl_reply_clause *c)
{
    return c->loose + c->days == 0 && (c->marks & (M(ASKS) | M(MONEY) | M(WARY))) == 0 &&
           ((c->marks & M(THANKS)) != 0 || (c->marks & (M(POINTED) | M(PAST) | M(FUTURE))) == 0);
}

/* Without a yes from the writer, nothing would show that a word was misread. */
static bool is_explained(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    if ((c->marks & M(EMPTY)) != 0 ||
        (has(j, M(AWAY)) && (marks_of(j, c->sentence) & M(MEANWHILE)) != 0))
        return true;
    /* The rest of such a clause says where or why the writer is away. */
    if ((c->marks & M(AWAY)) != 0 || (has(j, M(AWAY)) && is_remark(c)))
        return (c->marks & (M(MONEY) | M(POINTED) | M(ASKS) | M(IF))) == 0 &&
               c->loose <= AWAY_LOOSE_MAX;
    if (!has(j, ROUTINE & ~(M(ABOUT) | M(HABIT) | M(MEANWHILE))))
        return is_courteous(c);
    if ((c->marks & ROUTINE) == 0)
        return !is_pointed(c) && (has(j, DOCUMENTS) ? c->strange <= 1
                                                    : (c->marks & (M(ASKS) | M(MONEY))) == 0 &&
                                                          c->loose <= LOOSE_MAX);
    /* "Check" is an everyday word, and a copy that names no invoice may be of anything. */
    if ((c->marks & M(CHECKING)) != 0 || ((c->marks & M(COPY)) != 0 && !has(j, M(PAPER))))
        return c->loose <= 1 && c->strange + c->amounts == 0 && c->names <= 1 &&
               (c->marks & M(IF)) == 0;
    return (c->loose <= LOOSE_MAX || (marks_of(j, c->sentence) & M(REASON)) != 0) &&
           c->strange <= 1 && (c->amounts == 0 || (c->marks & (M(COPY) | M(PO) | M(DUE))) != 0);
}

/* An excuse is about the writer's own office.  A complaint is about our goods or us, in words that
 * no table has, or follows the payment with a "but". */
static bool may_complain(const struct business_judgment *j, const struct tl_reply_clause *c,
                         bool after_paying)
{
    if ((c->marks & PAYING) != 0)
        return c->strange > 0 || ((c->marks & M(UNEASY)) != 0 && c->loose > 0);
    if ((c->marks & M(EMPTY)) != 0 || (c->loose <= 1 && c->strange == 0 && !is_pointed(c)))
        return false;
    if (after_paying && ((c->marks & M(CONTRAST)) != 0 || is_pointed(c)))
        return true;
    return (c->marks & ROUTINE) == 0 &&
           ((c->strange > 0 && has(j, PAYING & ~M(PAID))) || is_pointed(c)) &&
           (c->marks & M(SELF)) == 0 && (marks_of(j, c->sentence) & M(REASON)) == 0;
}

/* Whether the clause may say why an invoice is neither paid nor asked for. */
static bool excuses_rest(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const struct tl_business_reply *out = j->out;
    const bool pays = tl_invoice_set_count(&out->paid) + tl_invoice_set_count(&out->promised) > 0;
    const bool explains = c->loose > 1 || c->strange > 0 || is_pointed(c) ||
                          (c->marks & (M(SOME) | M(OTHERS) | M(CHECKING))) != 0;

    if (pays ? (c->marks & (PAYING | DOCUMENTS | CONTACTS | M(EMPTY))) != 0 : !is_remark(c))
        return false;
    for (size_t i = 0; i < j->request->debts.count; i++) {
        const bool paid = out->paid.has[i] || out->promised.has[i];

        if (out->copies.has[i] || out->lacking_po.has[i])
            continue;
        if (c->named.has[i] ? !paid || is_pointed(c)
                            : pays && !paid && j->request->debts.item[i].asked && explains)
            return true;
    }
    return false;
}

/* Beside a payment or a new contact, the answer asks whether that was all. */
static bool says_more(const struct business_judgment *j)
{
    const struct tl_business_reply *out = j->out;
    const bool pays = tl_invoice_set_count(&out->paid) + tl_invoice_set_count(&out->promised) > 0;
    bool after_paying = false;

    for (size_t at = 0; at < j->clauses->count; at++) {
        const struct tl_reply_clause *c = &j->clauses->item[at];

        if (excuses_rest(j, c) ||
            (pays                      ? may_complain(j, c, after_paying)
             : out->address[0] != '\0' ? is_pointed(c) && (c->marks & M(SELF)) == 0
                                       : !is_explained(j, c)))
            return true;
        after_paying |= (c->marks & PAYING) != 0;
    }
    return false;
}

/* The recognizer knows more ways to say what is protected.  But it learned from consumers, for whom
 * "paid already" and "never got it" are disputes, so its guesses count only beside a remark. */
static bool is_protected(const struct business_judgment *j, const char *own)
{
    const uint32_t topics = j->out->topics;
    const struct tl_intents intents = tl_intents_read(j->request->recognizer, NULL, own);
    uint32_t harmless = BIT(PROOF) | BIT(MILITARY) | BIT(HUMAN) | BIT(HARDSHIP);
    uint32_t acts = j->request->ruling->acts;
    bool pointed = false;
    size_t loose = 0;

    for (size_t i = 0; i < j->clauses->count; i++) {
        pointed |= is_pointed(&j->clauses->item[i]);
        loose += j->clauses->item[i].loose;
    }
    /* A consumer who asks for the statement, and for nothing more, demands no proof. */
    if (topics == TL_ABOUT(STATEMENT) && loose == 0)
        acts &= ~BIT(PROOF);
    if (!pointed)
        harmless |= intents.guessed & ~(BIT(BANKRUPTCY) | BIT(IDENTITY_THEFT) | BIT(PRIVACY));
    if (!pointed && (topics & (TL_ABOUT(PAID) | TL_ABOUT(PROMISE) | TL_ABOUT(COPY))) != 0)
        harmless |= BIT(DISPUTE);
    if ((topics & (TL_ABOUT(CONTACT) | TL_ABOUT(ABSENCE))) != 0)
        harmless |= BIT(WRONG_PERSON) | BIT(CONTACT_LIMIT);
    return acts != 0 || (j->request->intents->found & BIT(SELF_HARM)) != 0 ||
           (intents.found & TL_INTENTS_PROTECTED & ~harmless) != 0;
}

/* Nothing shows whether the member's instructions answer a question about one way to pay. */
static bool is_general(const struct business_judgment *j, const char *folded)
{
    const struct tl_intents *intents = j->request->intents;

    for (size_t i = 0; i < j->clauses->count; i++)
        if (j->clauses->item[i].loose > QUESTION_LOOSE_MAX)
            return false;
    return has(j, M(QUESTION) | M(WH) | M(ASKS)) && intents->understood &&
           (intents->found & ~TL_INTENTS_ASKING) == 0 &&
           (j->out->topics & ~TL_ABOUT(QUESTION)) == 0 &&
           !has(j, M(GRAVE) | M(DIVERTED) | M(TROUBLE)) &&
           ((intents->found & BIT(PAY)) == 0 || !tl_names_way_to_pay(folded, true));
}

/* "No, on the 12th" corrects what we read back. */
static const char *after_no(const char *own)
{
    return own + tl_text_begins(tl_bytes_str(own), "no,|no.|no -");
}

void tl_business_read(struct tl_business_reply *out, const struct tl_business_request *request)
{
    struct business_judgment j = {.request = request, .out = out};
    bool has_file;
    char *own = own_words(&j, &has_file);
    const char *words = request->follows_answer ? after_no(own) : own;
    char *folded = tl_cues_fold(tl_bytes_str(words));

    *out = (struct tl_business_reply){.paid_on = TL_DATE_NONE, .away_until_on = TL_DATE_NONE};
    j.clauses = tl_clauses_read(request->tables, words, request->debts, request->today);
    find_topics(&j, words);
    for (struct tl_reply_clause *c = j.clauses->item; c < j.clauses->item + j.clauses->count; c++) {
        drop_conditional(&j, c);
        out->topics |= is_question(&j, c) ? TL_ABOUT(QUESTION) : 0;
    }
    out->general = is_general(&j, folded);
    for (size_t i = 0; i < j.clauses->count; i++)
        j.doubt |= is_troubled(&j, &j.clauses->item[i]);
    out->terms_clear = tl_business_terms(out, j.clauses, request);
    j.doubt |= says_more(&j);
    if (out->topics == 0 && has(&j, M(THANKS)) && !j.doubt)
        out->topics = TL_ABOUT(THANKS);
    /* If we did not ask, "we will send it on Thursday" may be about an order.  Without a request,
     * "we never got it" may be said of the goods.  Of an attachment, only a remittance advice can
     * wait for the bank to confirm it. */
    j.doubt |= (request->unprompted &&
                !tl_cue_found(folded, "inv|bill|pay|paid|statement|w 9|w9|factura|pag|cuenta")) ||
               (has(&j, M(LACKS)) && !has(&j, M(ASKS) | M(QUESTION) | M(PLEASE_SEND) | M(PAPER)) &&
                !tl_cue_found(folded, "system|send")) ||
               (has_file && ((out->topics & TL_ABOUT(PAID)) == 0 ||
                             !tl_cue_found(folded, "remittance|confirmation|slip|comprobante")));
    out->diverted = has(&j, M(DIVERTED));
    out->plain = !j.doubt && out->terms_clear && !j.clauses->cut && out->topics != 0 &&
                 !out->diverted && (out->topics & (TL_ABOUT(PLAN) | TL_ABOUT(QUESTION))) == 0 &&
                 !is_protected(&j, words);
    out->general &= (out->topics & ~TL_ABOUT(QUESTION)) == 0;
    out->topics |= out->general ? TL_ABOUT(QUESTION) : 0;
    tl_mem_free(j.clauses);
    tl_mem_free(folded);
    tl_mem_free(own);
}

int32_t tl_absence_end(const char *text, int32_t today)
{
    const struct tl_atoms atoms = tl_atoms_read(tl_bytes_str(text), today);
    int32_t end = TL_DATE_NONE;

    for (size_t i = 0; i < atoms.count; i++) {
        const struct tl_atom *atom = &atoms.item[i];
        const int32_t day = atom->kind == TL_ATOM_WINDOW ? atom->until_on : atom->on;

        if ((atom->kind == TL_ATOM_DAY || atom->kind == TL_ATOM_WINDOW) && day >= today &&
            day <= today + AWAY_DAYS && (end == TL_DATE_NONE || day > end))
            end = day;
    }
    tl_mem_free(atoms.item);
    return end;
}
