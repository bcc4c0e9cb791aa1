/* Finds the topics of a business's reply, and decides whether all of it is routine. */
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
#define DOCUMENTS (M(COPY) | M(STATEMENT) | M(W9) | M(PO))
#define CONTACTS  (M(MOVED) | M(ADDRESS) | M(ALSO))
#define ROUTINE                                                                                    \
    (PAYING | DOCUMENTS | CONTACTS | M(LACKS) | M(AWAY) | M(MEANWHILE) | M(CHECKING) | M(HABIT) |  \
     M(BLOCKED) | M(ABOUT) | M(PLEASE_SEND))
#define NAMES_MAX          2u /* words in a clause */
#define REASON_LOOSE_MAX   4u
#define AWAY_LOOSE_MAX     3u
#define QUESTION_LOOSE_MAX 1u
#define NAME_WORDS_MAX     4u
#define GREETING_MAX       24
#define SIGNATURE_TRIES    8u
#define AWAY_DAYS          200
/* Such a new contact may mean an insolvency or a lawyer. */
#define LEGAL_MAILBOXES "trustee|receiver|legal|counsel|attorney|lawyer|bankruptcy|liquidat"

static const char *const topic_words[TL_ABOUT_COUNT] = {
    "copy", "needs_po",    "paid",          "plan",     "promise",  "statement",
    "w9",   "new_contact", "out_of_office", "question", "checking", "thanks"};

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
    struct tl_invoice_set remarked; /* named in a remark */
    bool has_day;                   /* any clause names one */
    size_t uneasy;                  /* remarks with such words */
    bool pointed;                   /* a remark may be about the invoices */
    bool odd;                       /* a remark has a strange word, or speaks of money */
    int32_t remarked_on;            /* the latest day ahead in a remark */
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

static void take_address(struct business_judgment *j, const struct tl_reply_clause *c)
{
    struct tl_business_reply *out = j->out;

    j->doubt |= c->addresses > 1 || c->address[0] == '\0' ||
                (out->address[0] != '\0' && strcmp(out->address, c->address) != 0);
    (void)memcpy(out->address, c->address, sizeof out->address);
    out->address_replaces =
        (c->marks & M(ALSO)) == 0 && (has(j, M(MOVED)) || !has(j, DOCUMENTS | M(CHECKING)));
}

/* An address for the time of an absence, or in a signature, is no new contact. */
static void find_address(struct business_judgment *j)
{
    struct tl_business_reply *out = j->out;

    if (has(j, M(AWAY)) && !has(j, M(MOVED)))
        return;
    for (size_t i = 0; i < j->clauses->count; i++) {
        const struct tl_reply_clause *c = &j->clauses->item[i];
        const bool in_passing = (c->marks & M(BARE)) != 0 && (c->marks & CONTACTS) == 0;

        if (c->addresses > 0 && (c->marks & M(FORMER)) != 0) {
            j->doubt = true;
            continue;
        }
        if (c->addresses == 0 || (in_passing && (out->address[0] != '\0' || !has(j, M(MOVED)))))
            continue;
        take_address(j, c);
    }
    if (out->address[0] != '\0' || (has(j, M(MOVED)) && !has(j, PAYING | M(CHECKING))))
        out->topics |= TL_ABOUT(CONTACT);
    j->doubt |= (out->topics & TL_ABOUT(CONTACT)) != 0 &&
                (out->address[0] == '\0' ||
                 tl_text_begins(tl_bytes_str(out->address), LEGAL_MAILBOXES) > 0);
}

static void find_po(struct business_judgment *j)
{
    struct tl_business_reply *out = j->out;

    for (size_t i = 0; i < j->clauses->count; i++) {
        const char *number = j->clauses->item[i].po_number;

        j->doubt |=
            number[0] != '\0' && out->po_number[0] != '\0' && strcmp(number, out->po_number) != 0;
        if (number[0] != '\0')
            (void)memcpy(out->po_number, number, sizeof out->po_number);
    }
    out->wants_reissue = has(j, M(REISSUE));
}

static void find_topics(struct business_judgment *j, const char *own)
{
    static const struct {
        uint64_t marks;
        uint32_t topic;
    } plain[] = {{M(COPY) | M(LACKS), TL_ABOUT(COPY)}, {M(PO), TL_ABOUT(PO)},
                 {M(STATEMENT), TL_ABOUT(STATEMENT)},  {M(W9), TL_ABOUT(W9)},
                 {M(AWAY), TL_ABOUT(ABSENCE)},         {M(PLAN), TL_ABOUT(PLAN)},
                 {M(CHECKING), TL_ABOUT(CHECKING)}};

    for (size_t i = 0; i < TL_COUNT(plain); i++)
        j->out->topics |= has(j, plain[i].marks) ? plain[i].topic : 0;
    find_address(j);
    if (has(j, M(PO)))
        find_po(j);
    if (has(j, M(AWAY)))
        j->out->away_until_on = tl_absence_end(own, j->request->today);
}

/* ---- doubts ---- */

/* "We will pay once we have the W-9" promises nothing yet, and is no refusal either. */
static void drop_conditional(struct business_judgment *j, struct tl_reply_clause *c)
{
    if ((c->marks & (M(PROMISE) | M(DATED) | M(ARRIVAL))) == 0 ||
        (tl_clauses_marks(j->clauses, c->sentence) & M(CONDITION)) == 0)
        return;
    j->doubt |= !has(j, DOCUMENTS | M(MOVED)) || c->days > 0 ||
                (tl_clauses_marks(j->clauses, c->sentence) & M(IF)) != 0;
    j->out->topics |= TL_ABOUT(PROMISE);
    c->marks = (c->marks & ~PAYING) | M(ABOUT);
}

static bool is_question(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const uint64_t asked_for = DOCUMENTS | M(PLEASE_SEND) | CONTACTS;

    /* Many leave out the question mark. */
    if ((c->marks & (M(QUESTION) | M(EMPTY))) != M(QUESTION))
        return (c->marks & (M(WH) | M(STATEMENT))) == M(WH) &&
               (c->marks & (PAYING | M(MONEY))) != 0;
    return (c->marks & (PAYING | M(WH))) != 0 || (c->marks & (M(MONEY) | DOCUMENTS)) == M(MONEY) ||
           (tl_clauses_marks(j->clauses, c->sentence) & asked_for) == 0;
}

/* A negation is harmless where it is about the writer's own office, and in words that we know. */
static bool is_negated(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    /* One who does not pay may be giving the reason. */
    const size_t strange_max = has(j, PAYING | CONTACTS | M(AWAY)) ? 1 : 0;

    return (c->marks & (M(WARY) | M(PO) | M(W9) | M(STATEMENT))) == M(WARY) &&
           ((c->marks & (PAYING | DOCUMENTS | CONTACTS | M(POINTED) | M(MONEY) | M(PAPER) |
                         M(ASKS) | M(PLEASE_SEND))) != 0 ||
            c->amounts > 0 || ((c->marks & ROUTINE) == 0 && c->strange > strange_max));
}

/* Without a day, a reason beside a promise may be a refusal in other words. */
static bool is_hedged(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    if ((c->marks & (M(PAID) | M(PROMISE))) == M(PAID) ||
        ((c->marks & PAYING) == M(ARRIVAL) && has(j, M(PAID)) && !has(j, M(PROMISE))))
        return false;
    return (tl_clauses_marks(j->clauses, c->sentence) & M(HEDGE)) != 0 ||
           (!j->has_day && !has(j, M(PAID)) && (c->strange > 2 || has(j, M(UNEASY))));
}

/* An amount that only says which invoice is meant. */
static bool is_price(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    for (size_t i = 0; i < j->request->debts.count; i++)
        if (c->named.has[i] && j->request->debts.item[i].owed_cents == c->cents[0])
            return c->amounts == 1 && !has(j, PAYING);
    return false;
}

/* One who asks for an invoice, and tells of the work, may doubt it. */
static bool doubts_copy(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const uint64_t denial = M(WARY) | M(PAST);

    return has(j, M(COPY)) && (c->marks & ROUTINE) == 0 &&
           ((c->marks & denial) == denial || ((c->marks & M(UNEASY)) != 0 && c->strange > 0));
}

static bool is_doubtful(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    const bool named = tl_invoice_set_count(&c->named) > 0;

    if ((c->marks & (M(GRAVE) | M(TROUBLE) | M(PLAN))) != 0 || is_negated(j, c) ||
        doubts_copy(j, c))
        return true;
    if ((c->marks & M(UNEASY)) != 0 &&
        ((c->marks & M(WARY)) != 0 || (named && (c->marks & ROUTINE) == 0)))
        return true;
    if ((c->marks & PAYING) != 0)
        return is_hedged(j, c);
    if ((c->marks & (M(UNREAD) | M(MONEY))) == (M(UNREAD) | M(MONEY)))
        return true;
    /* Beside a payment, any amount may be the one that is paid. */
    return c->amounts > 0 && (c->marks & (M(COPY) | M(LACKS) | M(BARE) | M(ABOUT))) == 0 &&
           ((c->marks & (M(POINTED) | M(UNEASY) | M(MONEY))) != 0 || has(j, PAYING)) &&
           !is_price(j, c);
}

#define OWN_TOPICS (PAYING | CONTACTS | DOCUMENTS | M(CHECKING))

/* Some topics mean nothing together, or without another. */
static bool topics_fit(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    if ((c->marks & (OWN_TOPICS | M(NOT_THEIRS))) == (M(CHECKING) | M(NOT_THEIRS)))
        return false;
    /* A copy that names no invoice may be of anything, and for anybody. */
    if ((c->marks & (M(COPY) | M(PAPER))) == M(COPY) && !has(j, M(PAPER)) &&
        (c->loose + c->names > 0 || (c->marks & (M(NOT_THEIRS) | M(PAST) | M(IF))) != 0))
        return false;
    if ((c->marks & (M(PROMISE) | M(COPY))) == (M(PROMISE) | M(COPY)) ||
        ((c->marks & M(CHECKING)) != 0 && c->amounts > 0 && !is_price(j, c)))
        return false;
    if (((c->marks & M(REISSUE)) != 0 && !has(j, M(PO))) ||
        ((c->marks & M(MEANWHILE)) != 0 && !has(j, M(AWAY) | CONTACTS)))
        return false;
    /* To name a document is not to ask for it. */
    if ((c->marks & (M(COPY) | M(STATEMENT) | M(W9))) != 0 && !has(j, M(LACKS) | M(PLEASE_SEND)) &&
        (tl_clauses_marks(j->clauses, c->sentence) & (M(ASKS) | M(QUESTION))) == 0)
        return false;
    /* "You should have it" needs something else to say what. */
    return (j->marks & PAYING) != M(ARRIVAL) || j->has_day || has(j, M(MONEY));
}

/* The absence of a warning word is no understanding: each clause needs a topic or a reason, and
 * nearly all of its words must belong to that. */
static bool is_explained(const struct business_judgment *j, const struct tl_reply_clause *c)
{
    /* The rest of such a clause says where or why the writer is away. */
    if ((c->marks & (M(AWAY) | M(MONEY) | M(POINTED) | M(PAST) | M(ASKS) | OWN_TOPICS)) == M(AWAY))
        return c->loose <= AWAY_LOOSE_MAX;
    if (!topics_fit(j, c) || (c->names > NAMES_MAX && (c->marks & (M(EMPTY) | M(BARE))) == 0))
        return false;
    if ((c->marks & PAYING) != 0 || c->addresses > 0)
        return c->strange == 0 && (c->addresses > 0 || c->names <= 1) &&
               c->loose <= (c->addresses > 0 || (c->marks & M(MONEY)) != 0 ? 1u : 0u);
    if ((c->marks & OWN_TOPICS) == 0 &&
        (tl_clauses_marks(j->clauses, c->sentence) & M(REASON)) != 0)
        return c->loose <= REASON_LOOSE_MAX && c->strange <= 1;
    /* "Check", "statement" and "received" are everyday words, and so allow no loose one. */
    if ((c->marks & M(AWAY)) == 0 && (c->marks & (M(CHECKING) | M(STATEMENT) | M(ABOUT))) != 0)
        return c->loose + c->strange == 0;
    if ((c->marks & ROUTINE) != 0)
        return c->loose <= 2 && c->strange <= 1;
    return c->loose <= ((c->marks & M(SMALL_TALK)) != 0 ? 1u : 0u);
}

/* A remark is a clause without a topic. */
static void note_remark(struct business_judgment *j, const struct tl_reply_clause *c)
{
    if ((c->marks & (ROUTINE | M(EMPTY) | M(BARE))) != 0)
        return;
    for (size_t i = 0; i < TL_MENTIONS_DEBTS_MAX; i++)
        j->remarked.has[i] |= c->named.has[i];
    j->pointed |= (c->marks & (M(WARY) | M(UNEASY))) != 0 || c->strange > 1 ||
                  ((c->marks & M(POINTED)) != 0 && tl_invoice_set_count(&c->named) == 0);
    j->odd |= c->strange > 0 || (c->marks & M(MONEY)) != 0;
    j->uneasy += (c->marks & M(UNEASY)) != 0;
    j->doubt |= (c->marks & (M(OTHERS) | M(TOUCHY))) != 0;
    /* "I will ask Jo, who is in on Friday" promises nothing. */
    if (!has(j, PAYING) && ((c->marks & (M(FUTURE) | M(IT) | M(MONEY) | M(POINTED))) == 0 ||
                            (c->marks & (M(BUSY) | M(MONEY))) == M(BUSY)))
        return;
    if (c->days > 0 && c->on > j->request->today && c->on > j->remarked_on &&
        c->on <= j->request->today + TL_BUSINESS_PROMISE_DAYS && (c->marks & M(PAST)) == 0)
        j->remarked_on = c->on;
}

/* Where some invoices are to be paid and others are not, any remark may be the reason.  So may a
 * remark about one invoice, unless the writer goes on to ask for it or to pay it alone. */
static bool leaves_some_out(const struct business_judgment *j)
{
    const struct tl_business_reply *out = j->out;
    const struct tl_open_debts debts = j->request->debts;
    const bool pays = (out->topics & (TL_ABOUT(PAID) | TL_ABOUT(PROMISE))) != 0;
    bool all = debts.count > 1;

    for (size_t i = 0; i < debts.count; i++)
        all &= out->paid.has[i] || out->promised.has[i] || !debts.item[i].asked;
    for (size_t i = 0; i < debts.count; i++) {
        const bool paid = out->paid.has[i] || out->promised.has[i];

        if (out->copies.has[i] || out->lacking_po.has[i])
            continue;
        if (j->remarked.has[i] ? all || !paid : pays && !paid && j->pointed && debts.item[i].asked)
            return true;
    }
    return false;
}

/* A later day in a remark may be the one that is promised. */
static bool has_stray_day(const struct business_judgment *j)
{
    if (j->remarked_on == TL_DATE_NONE || (j->out->topics & TL_ABOUT(ABSENCE)) != 0)
        return false;
    for (size_t i = 0; i < j->request->debts.count; i++)
        if (j->out->promised.has[i] && j->out->promised_on[i] >= j->remarked_on)
            return false;
    return true;
}

/* "Checking" and "away" have the widest phrases, and so may hide a payment or a request. */
static bool hides_more(const struct business_judgment *j)
{
    const uint64_t request = M(PAPER) | M(ASKS) | M(FETCH);
    const uint64_t deed = M(FUTURE) | M(IT);

    if ((j->out->topics & ~(TL_ABOUT(CHECKING) | TL_ABOUT(ABSENCE))) != 0)
        return false;
    for (size_t i = 0; i < j->clauses->count; i++) {
        const struct tl_reply_clause *c = &j->clauses->item[i];

        if ((c->marks & (M(HABIT) | M(MEANWHILE) | M(AWAY) | M(EMPTY))) != 0)
            continue;
        if (c->days > 0 && (has(j, M(AWAY)) ? c->marks & M(MONEY) : j->marks & M(MONEY)) != 0)
            return true;
        if (has(j, M(AWAY)) ? (c->marks & (deed | ROUTINE)) == deed
                            : (c->marks & request) == request)
            return true;
    }
    return false;
}

/* A note of absence names whom to call, and about what.  It does not tell of what went wrong. */
static bool is_only_away(const struct business_judgment *j)
{
    for (size_t i = 0; i < j->clauses->count; i++) {
        const uint64_t marks = j->clauses->item[i].marks;

        if ((marks & (M(TROUBLE) | M(AWAY) | M(MEANWHILE))) == M(TROUBLE) &&
            (marks & (M(PAST) | M(WARY))) != 0)
            return false;
    }
    return j->out->topics == TL_ABOUT(ABSENCE) && !has(j, PAYING | M(GRAVE) | M(POINTED));
}

static bool is_courteous(const struct tl_reply_clause *c)
{
    if ((c->marks & (M(EMPTY) | M(BARE) | M(ABOUT))) != 0)
        return c->days + c->windows == 0 || (c->marks & M(EMPTY)) != 0;
    return (c->marks & (M(WARY) | M(POINTED) | M(UNEASY) | M(MONEY) | M(QUESTION))) == 0 &&
           ((c->marks & M(THANKS)) != 0 ||
            (c->marks & (M(PAST) | M(FUTURE) | M(IT) | M(ASKS))) == 0) &&
           c->days + c->windows + c->amounts == 0 && c->strange <= 1;
}

static void find_doubts(struct business_judgment *j)
{
    const bool only_thanks = !has(j, ROUTINE & ~(M(ABOUT) | M(HABIT) | M(MEANWHILE)));
    bool doubt = false;

    for (size_t i = 0; i < j->clauses->count; i++)
        j->has_day |= j->clauses->item[i].days > 0;
    for (size_t i = 0; i < j->clauses->count; i++) {
        struct tl_reply_clause *c = &j->clauses->item[i];

        drop_conditional(j, c);
        note_remark(j, c);
        j->out->topics |= is_question(j, c) ? TL_ABOUT(QUESTION) : 0;
        j->doubt |= !is_explained(j, c) && !((c->marks & M(MEANWHILE)) != 0 && has(j, M(AWAY)));
        doubt |= is_doubtful(j, c) || (only_thanks && !is_courteous(c));
    }
    if (only_thanks && has(j, M(THANKS)) && !doubt && j->out->topics == 0)
        j->out->topics = TL_ABOUT(THANKS);
    j->doubt |=
        (doubt || (j->uneasy > 1 && has(j, PAYING | DOCUMENTS | M(POINTED)))) && !is_only_away(j);
    j->doubt |= has(j, M(BLOCKED) | M(PLEASE_SEND)) && !has(j, DOCUMENTS | M(LACKS) | CONTACTS) &&
                !(has(j, M(MEANWHILE)) && is_only_away(j));
}

/* Without a request, "we never got it" may be said of the goods. */
static bool lacks_something_else(const struct business_judgment *j, const char *folded)
{
    return has(j, M(LACKS)) && !has(j, DOCUMENTS | M(PLEASE_SEND)) &&
           !tl_cue_found(folded, "invoice|factura|attachment|pdf|system");
}

/* What the recognizer finds by mistake where no remark tells of anything. */
static uint32_t harmless_if_bland(const struct business_judgment *j,
                                  const struct tl_intents *intents)
{
    uint32_t harmless = 0;

    if (j->odd || has(j, M(WARY)))
        return 0;
    /* "I thought these were handled.  Let me look." */
    if (j->out->topics == TL_ABOUT(CHECKING) && !has(j, M(UNEASY)))
        harmless |= intents->guessed & BIT(DISPUTE);
    if (j->pointed)
        return harmless;
    /* "It will be paid in full on Friday" */
    if (has(j, M(PROMISE)) && has(j, M(ALL)) && j->has_day && !has(j, M(PAST)))
        harmless |= BIT(DISPUTE);
    return harmless | (intents->guessed & BIT(STOP_AUTOPAY));
}

/* The recognizer knows more ways to say what is protected.  But it learned from consumers, for whom
 * "paid already" and "never got it" are disputes. */
static bool is_protected(const struct business_judgment *j, const char *own)
{
    const uint32_t topics = j->out->topics;
    const bool pays = (topics & (TL_ABOUT(PAID) | TL_ABOUT(PROMISE))) != 0;
    const struct tl_intents intents = tl_intents_read(j->request->recognizer, NULL, own);
    uint32_t harmless = BIT(PROOF) | BIT(MILITARY) | BIT(HUMAN) | (intents.guessed & BIT(HARDSHIP));

    if (!j->pointed)
        harmless |=
            intents.guessed & (BIT(COMPLAINT) | BIT(WRONG_PERSON) | BIT(CONTACT_LIMIT) |
                               BIT(ATTORNEY) | (!j->odd || pays ? BIT(DISPUTE) | BIT(REFUSE) : 0));
    if (!j->pointed && (pays || has(j, CONTACTS | M(AWAY) | M(LACKS))))
        harmless |= intents.guessed & (BIT(STOP) | BIT(CEASE));
    /* A clerk who is "behind" with the paperwork is in no hardship. */
    if (!j->pointed && !j->odd && has(j, DOCUMENTS | PAYING))
        harmless |= BIT(HARDSHIP);
    harmless |= harmless_if_bland(j, &intents);
    if ((topics & (TL_ABOUT(PAID) | TL_ABOUT(COPY))) != 0 && !(j->pointed && j->odd))
        harmless |= BIT(DISPUTE);
    if ((topics & (TL_ABOUT(CONTACT) | TL_ABOUT(ABSENCE))) != 0)
        harmless |= BIT(WRONG_PERSON) | BIT(CONTACT_LIMIT) | BIT(HARDSHIP);
    /* A clerk who is "no longer with us" has a successor. */
    if ((topics & TL_ABOUT(CONTACT)) != 0 && has(j, M(MOVED)))
        harmless |= intents.guessed & BIT(DEATH);
    return j->request->ruling->acts != 0 || (j->request->intents->found & BIT(SELF_HARM)) != 0 ||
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

void tl_business_read(struct tl_business_reply *out, const struct tl_business_request *request)
{
    struct business_judgment j = {.request = request, .out = out, .remarked_on = TL_DATE_NONE};
    bool has_file;
    char *own = own_words(&j, &has_file);
    char *folded = tl_cues_fold(tl_bytes_str(own));

    *out = (struct tl_business_reply){.paid_on = TL_DATE_NONE, .away_until_on = TL_DATE_NONE};
    j.clauses = tl_clauses_read(request->tables, own, request->debts, request->today);
    /* "We will send it on Thursday" may then be about an order. */
    j.doubt |= request->unprompted &&
               !tl_cue_found(folded, "inv|bill|pay|paid|statement|w 9|w9|factura|pag|cuenta");
    if (!request->unprompted)
        tl_clauses_infer(j.clauses, request->today, request->follows_answer);
    j.marks = tl_clauses_marks(j.clauses, TL_EVERY_SENTENCE);
    find_topics(&j, own);
    find_doubts(&j);
    j.doubt |= !tl_business_terms(out, j.clauses, request->debts, request->today);
    /* Of an attachment, only a remittance advice can wait for the bank to confirm it. */
    j.doubt |= has_file && ((out->topics & TL_ABOUT(PAID)) == 0 ||
                            !tl_cue_found(folded, "remittance|confirmation|slip|comprobante"));
    out->plain = !j.doubt && !j.clauses->cut && out->topics != 0 &&
                 (out->topics & (TL_ABOUT(PLAN) | TL_ABOUT(QUESTION))) == 0 &&
                 !leaves_some_out(&j) && !has_stray_day(&j) && !hides_more(&j) &&
                 !lacks_something_else(&j, folded) && !is_protected(&j, own);
    out->diverted = has(&j, M(DIVERTED));
    out->plain &= !out->diverted;
    out->general = is_general(&j, folded);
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
