/* Looks for links, references, numbers and addresses that lead to a customer. */
#include "private.h"

#include "base/among.h"
#include "base/ascii.h"
#include "base/draft.h"
#include "base/email_address.h"
#include "base/mem.h"
#include "base/pay_reference.h"
#include "intents/cues.h"
#include "intents/layout.h"
#include "intents/own_text.h"
#include "search/terms.h"

#include "tl/search.h"

#define THREAD_MAX  "8"
#define NUMBERS_MAX 500u /* that are looked up in one text */
#define LINKS_MAX   16u
#define TRIES_MAX   12u /* debts whose messages are compared with one quote */
#define ECHO_MIN    12u /* words */
#define INDEX_STEP  1000u
#define INDEX_STEPS 100u
#define SECRET_LEN  (TL_DEBTOR_SECRET_TEXT - 1u)

/* ---- our words ---- */

struct writer_history {
    struct tl_records *records;
    struct tl_json *words; /* of each message */
};

static void take_words(const struct writer_history *r, const struct tl_db_row *row)
{
    char id[TL_MESSAGE_ID_TEXT];
    struct tl_json *words;

    TL_ROW_COPY(id, row, "id");
    words = tl_sealed_open(r->records, id, tl_row_cell(row, "sealed"));
    if (words != NULL)
        tl_json_add(r->words, words);
}

static struct tl_json *words_of(struct tl_records *records, const char *id)
{
    struct writer_history r = {records, tl_json_array()};

    TL_FEW_ROWS (row, records->db, "SELECT id, sealed FROM message WHERE id = ?", TL_VALUES(id))
        take_words(&r, row);
    return r.words;
}

char *tl_our_words(struct tl_records *records, const struct tl_journal_row *message)
{
    struct writer_history r = {records, words_of(records, message->id)};
    struct tl_draft all = {0};

    if (tl_json_count(r.words) > 0)
        TL_FEW_ROWS (row, records->db,
                     "SELECT id, sealed FROM message WHERE customer = ? AND id <> ? AND way = ?"
                     " ORDER BY day DESC, time_s DESC LIMIT " THREAD_MAX,
                     TL_VALUES(message->customer.text, message->id, TL_WAY_EMAIL))
            take_words(&r, row);
    TL_EACH_ITEM (word, r.words)
        tl_draft_print(&all, "%s\n%s\n", tl_json_get_str(word, "subject"),
                       tl_json_get_str(word, "text"));
    tl_json_free(r.words);
    return all.text;
}

bool tl_last_message_of(struct tl_records *records, const struct tl_id *case_id,
                        struct tl_journal_row *out)
{
    return tl_journal_find(records,
                           TL_JOURNAL_SELECT "id IN (SELECT message FROM message_case WHERE case_id"
                                             " = ?) AND state <> '" TL_TESTED
                                             "' ORDER BY time_s DESC LIMIT 1",
                           TL_ID_TEXT(case_id), out);
}

/* ---- links ---- */

bool tl_message_by_link(struct tl_records *records, const char *text, struct tl_journal_row *out)
{
    static const char paths[] = "/l/|/stop/|%2Fl%2F|%2Fstop%2F|_l_|_stop_";
    struct tl_bytes rest = tl_bytes_str(text);

    for (size_t tries = 0; tries < LINKS_MAX && tl_text_has(rest, paths); tries++) {
        char secret[TL_DEBTOR_SECRET_TEXT] = "";
        char id[TL_MESSAGE_ID_TEXT];

        rest = tl_text_after(rest, tl_text_find(rest, paths));
        rest = tl_text_after(rest, tl_text_begins(rest, paths));
        if (rest.len < SECRET_LEN)
            return false;
        (void)memcpy(secret, rest.ptr, SECRET_LEN);
        tl_debtor_link_message(records, secret, id);
        if (tl_journal_find(records, TL_JOURNAL_SELECT "id = ? AND state <> '" TL_TESTED "'", id,
                            out))
            return true;
    }
    return false;
}

/* ---- numbers ---- */

struct writer_numberer {
    struct tl_records *records;
    bool (*take)(void *host, const struct tl_label *label);
    bool labeled; /* the number in hand has letters, or follows a word such as "invoice" */
};

static bool is_among(struct tl_bytes word, const char *choices)
{
    char *folded = tl_cues_fold(word);
    const bool found = tl_cue_found(folded, choices);

    tl_mem_free(folded);
    return found;
}

/* Shows `take` the debts of each word that may be an account number.  Its host begins with `n`. */
static void each_numbered(struct writer_numberer *n, const char *text)
{
    static const char breaks[] = " \t\r\n,;:!?#()<>[]\"'*|";
    static const char labels[] = "invoice|inv |account|acct |bill |bills |ref |reference|re |file |"
                                 "factura|cuenta|referencia|debt ";
    static const char fillers[] = "^ no $|^ nos $|^ number|^ numero|^ and $|^ y $|^ is $|^ $";
    bool after_label = true;

    for (size_t numbers = 0; text != NULL && numbers < NUMBERS_MAX;) {
        struct tl_bytes word;

        text += strspn(text, breaks);
        word = tl_bytes(text, strcspn(text, breaks));
        if (word.len == 0)
            return;
        text += word.len;
        word = tl_trimmed(word, "", ".");
        if (!tl_text_has(word, "0|1|2|3|4|5|6|7|8|9")) {
            after_label = is_among(word, labels) || (after_label && is_among(word, fillers));
        } else if (word.len >= 3 && word.len <= 64) {
            n->labeled = after_label || tl_trimmed(word, "0123456789-/.$", "").len > 0;
            TL_LABELS_NUMBERED (label, n->records, word)
                if (!n->take(n, label))
                    break;
            numbers++;
        }
    }
}

static bool add_debt(struct tl_writers_debts *debts, const struct tl_id *id)
{
    if (tl_id_is_among(id, debts->item, debts->count))
        return false;
    TL_APPEND(debts->item, debts->count, debts->cap, *id);
    return true;
}

/* ---- quotes ---- */

struct writer_quote {
    struct writer_numberer numbering;
    struct tl_writers_debts debts;
    char reference[TL_PAY_REFERENCE_DIGITS + 1u];
};

static bool take_candidate(void *host, const struct tl_label *label)
{
    struct writer_quote *q = host;

    (void)add_debt(&q->debts, &label->case_id);
    return true;
}

/* The digits of the first "RF18 5390 0754 7034", however it is wrapped. */
static bool find_reference(const char *text, char out[TL_PAY_REFERENCE_DIGITS + 1u])
{
    for (const char *at = strstr(text, "RF"); at != NULL; at = strstr(at, "RF")) {
        size_t len = 0;

        for (at += 2; len < TL_PAY_REFERENCE_DIGITS && tl_is_digit((uint8_t)*at);) {
            out[len++] = *at++;
            at += strspn(at, " \n>");
        }
        out[len] = '\0';
        if (len == TL_PAY_REFERENCE_DIGITS)
            return true;
    }
    return false;
}

/* All customers get much the same words, and a postcode may equal another's number.  So the one
 * whose words match best counts. */
bool tl_message_by_quote(struct tl_records *records, const char *text, struct tl_journal_row *out)
{
    struct writer_quote q = {.numbering = {.records = records, .take = take_candidate}};
    size_t best = ECHO_MIN - 1u;
    bool found;

    if (find_reference(text, q.reference))
        TL_EACH_ROW (row, records->db, "SELECT DISTINCT case_id FROM message_case", NULL, 0) {
            char digits[TL_PAY_REFERENCE_DIGITS + 1u];
            struct tl_id id;

            if (!tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
                continue;
            tl_pay_reference_digits(digits, &id);
            if (!(strcmp(digits, q.reference) != 0 || !add_debt(&q.debts, &id)))
                break;
        }
    /* A reference has check digits, and is no coincidence. */
    found = q.debts.count > 0 && tl_last_message_of(records, &q.debts.item[0], out);
    if (!found)
        each_numbered(&q.numbering, text);
    for (size_t i = 0; !found && i < q.debts.count && i < TRIES_MAX; i++) {
        struct tl_journal_row message;
        char *ours = tl_last_message_of(records, &q.debts.item[i], &message)
                         ? tl_our_words(records, &message)
                         : NULL;
        const size_t echoed = ours != NULL ? tl_reply_echoes(tl_bytes_str(text), ours) : 0;

        if (echoed > best) {
            best = echoed;
            *out = message;
        }
        tl_mem_free(ours);
    }
    tl_mem_free(q.debts.item);
    return found || best >= ECHO_MIN;
}

/* ---- strangers ---- */

struct writer_namer {
    struct writer_numberer numbering;
    const struct tl_inbound *in;
    char *folded;    /* the subject and the text */
    bool about_debt; /* they read like a person's letter about one of our debts */
    struct tl_writers_debts *debts;
};

static bool is_about_debt(const char *folded, const struct tl_inbound *in)
{
    static const char legal[] =
        "attorney|lawyer|counsel|represent |represents|my client|our client|bankrupt|trustee|"
        "deceased|passed away|died |estate of|executor|identity theft|cease |dispute|abogad|"
        "quiebra|bancarrota|fallec|disput";
    static const char answering[] =
        "we paid|i paid|was paid|have paid|been paid|already paid|will pay|ll pay|remittance|"
        "your reminder|your letter|your notice|on behalf of|not mine|not ours|wrong|pagamos";
    static const char *const selling[] = {
        "your order|our invoice|please remit|please pay|pay now|pay online|amount due|due date|"
        "payment is due|for your business|your purchase|has shipped|tracking number|special offer|"
        "discount|promo|coupon|webinar|your subscription|your receipt|su pedido|you "
        "owe|unsubscribe",
        "invoice|factura&attached|enclosed|is ready|is available|is due|overdue|past due|adjunt",
        NULL};
    static const char debt[] = "invoice|account|bill|pay|paid|owe|debt|balance|reminder|stop|"
                               "statement|factura|cuenta|deuda|pag";

    if (in->source == TL_MAIL_BULK)
        return false;
    if (tl_cue_found(folded, legal))
        return true;
    return in->source != TL_MAIL_PROGRAM &&
           (tl_cue_found(folded, answering) ||
            (tl_cue_found(folded, debt) && !tl_cues_found(folded, selling)));
}

static bool has_words(const char *folded, struct tl_bytes words)
{
    char *cue = tl_cues_fold(words);
    const size_t len = strlen(cue);
    bool found;

    cue[len - 2u] = '\0';
    found = len >= sizeof " ^ abcd $" && strstr(folded, cue + 2) != NULL;
    tl_mem_free(cue);
    return found;
}

static struct tl_bytes name_in(const char *message)
{
    static const char greetings[] =
        "Dear |Estimado/a |Estimado(a) |Estimado |Estimada |Hola, |Hola ";
    struct tl_bytes rest = tl_text_head(tl_bytes_str(message), 1000);

    rest = tl_text_after(rest, tl_text_find(rest, greetings));
    rest = tl_text_after(rest, tl_text_begins(rest, greetings));
    return tl_text_head(rest, tl_text_find(rest, ",|:|\n"));
}

static bool take_named(void *host, const struct tl_label *label)
{
    const struct writer_namer *n = host;
    const bool labeled = n->numbering.labeled;
    struct tl_journal_row message;
    bool clear = labeled && n->about_debt;

    if (!clear && tl_last_message_of(n->numbering.records, &label->case_id, &message)) {
        struct tl_json *all = words_of(n->numbering.records, message.id);
        const struct tl_json *words = tl_json_at(all, 0);

        clear = has_words(n->folded, name_in(tl_json_get_str(words, "text"))) ||
                (labeled &&
                 tl_email_same_organization(n->in->address, tl_json_get_str(words, "address")));
        tl_json_free(all);
    }
    if (clear)
        (void)add_debt(n->debts, &label->case_id);
    return true;
}

void tl_debts_named(struct tl_records *records, const struct tl_inbound *in,
                    struct tl_writers_debts *debts)
{
    const char *subject = in->subject != NULL ? in->subject : "";
    const char *text = in->text != NULL ? in->text : "";
    TL_TEXT(both, "%s\n%s", subject, text);
    struct writer_namer n = {
        .numbering = {.records = records, .take = take_named}, .in = in, .debts = debts};

    n.folded = tl_cues_fold(tl_bytes_str(both));
    n.about_debt = is_about_debt(n.folded, in);
    each_numbered(&n.numbering, both);
    tl_mem_free(n.folded);
}

/* ---- addresses ---- */

void tl_debts_of_address(struct tl_records *records, const char *address,
                         struct tl_writers_debts *debts)
{
    struct tl_search_terms terms;
    char term[TL_TERM_TEXT];

    if (address == NULL)
        return;
    tl_terms_of_query(&terms, address);
    if (terms.count == 1 && terms.term[0].kind == TL_TERM_EMAIL) {
        tl_term_hash(term, records, &terms.term[0]);
        TL_EACH_ROW (row, records->db,
                     "SELECT case_id FROM search_term WHERE term = ? ORDER BY case_id LIMIT 1000",
                     TL_VALUES(term)) {
            struct tl_id id;

            if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
                (void)add_debt(debts, &id);
        }
    }
    tl_wipe(&terms, sizeof terms);
}

enum tl_status tl_addresses_catch_up(struct tl_workspace *ws, struct tl_records *records,
                                     struct tl_why *why)
{
    enum tl_status status = TL_OK;
    bool more = true;

    for (size_t i = 0; more && i < INDEX_STEPS; i++)
        status = tl_search_catch_up(ws, INDEX_STEP, &more, why);
    if (status != TL_OK)
        tl_db_reset(records->db);
    if (more)
        return tl_why_set(why, TL_ERR_FULL, "the search index is still being built");
    return status == TL_ERR_DENIED ? TL_OK : status;
}
