/* Finds names, invoice numbers and payment references in a bank line. */
#include "clues.h"

#include "private.h"

#include "base/currency.h"
#include "base/pay_reference.h"

/* ACH has 16 characters for a company's name, and the last may be a blank. */
#define CUT_NAME 15u

/* ---- names ---- */

static bool is_number_of(const char *called, const char *customer)
{
    struct tl_tokens t;

    tl_tokens_read(&t, customer);
    tl_tokens_of_name(&t);
    return strlen(called) == t.len && memcmp(called, t.folded, t.len) == 0;
}

static void payer_add(struct tl_clues *clues, struct tl_payer payer)
{
    for (size_t i = 0; i < clues->payers; i++)
        if (clues->payer[i].party == payer.party) {
            if (strcmp(clues->payer[i].called, payer.called) != 0)
                clues->payer[i].called = "";
            return;
        }
    if (clues->payers == TL_CLUE_PAYERS)
        clues->crowded = true;
    else
        clues->payer[clues->payers++] = payer;
}

static void payers_add(struct tl_clues *clues, const struct tl_bank_debts *d, struct tl_places span)
{
    for (size_t i = span.from; i < span.to && !clues->crowded; i++) {
        const struct tl_index_key *key = &d->index.key[i];
        const bool own = key->text[0] == TL_KEY_NAME[0];
        const struct tl_bank_debt *first = tl_bank_party_debt(d, key->party, 0);
        const bool whole =
            !own || (first->parent == NULL && is_number_of(key->text + 1, first->customer));

        clues->named = clues->named || own;
        payer_add(clues, (struct tl_payer){key->party, whole ? "" : key->text + 1});
    }
}

/* A word that follows continues another firm's name, unless a bank's field ends just there: ACH has
 * 22 characters for a person, and a wire 35. */
bool tl_clues_may_be_cut(const struct tl_tokens *t, size_t from, size_t last)
{
    const struct tl_memo_token *token = &t->token[last];
    const size_t width = (size_t)(token->to - t->token[from].from);

    if (width < CUT_NAME || token->ends_name)
        return false;
    if (last + 1u == t->count || token[1].digits || token[1].gap != 1 ||
        tl_token_follows_names(t, last + 1u))
        return true;
    return !token[1].ends_name && (width <= CUT_NAME + 1u || width == 22 || width == 35);
}

/* The longest name that begins at a token; *next is the token after it. */
static struct tl_places name_at(const struct tl_bank_debts *d, const struct tl_tokens *t,
                                const char *kind, size_t from, size_t *next)
{
    struct tl_places best = {0, 0};

    for (size_t last = from; last < t->count && last < from + TL_CLUE_WINDOW; last++) {
        const struct tl_memo_token *token = &t->token[last];
        const int len = token->at + token->len - t->token[from].at;
        char key[TL_TOKEN_KEY];
        struct tl_places span;

        if (snprintf(key, sizeof key, "%s%.*s", kind, len, t->folded + t->token[from].at) >=
            (int)sizeof key)
            break;
        span = tl_index_find(&d->index, key, true);
        if (span.from == span.to)
            break;
        span = tl_clues_may_be_cut(t, from, last) ? span : tl_index_find(&d->index, key, false);
        if (span.from < span.to) {
            best = span;
            *next = last + 1u;
        }
    }
    return best;
}

static void names_in(struct tl_clues *clues, const struct tl_bank_debts *d, struct tl_tokens *t)
{
    tl_tokens_of_name(t);
    for (size_t at = 0; at < t->count;) {
        size_t own_end = at + 1u;
        size_t confirmed_end = at + 1u;
        const struct tl_places own = name_at(d, t, TL_KEY_NAME, at, &own_end);
        const struct tl_places confirmed = name_at(d, t, TL_KEY_PAYER, at, &confirmed_end);

        if (own_end >= confirmed_end)
            payers_add(clues, d, own);
        if (confirmed_end >= own_end)
            payers_add(clues, d, confirmed);
        if (own.from < own.to && confirmed.from == confirmed.to)
            clues->cut_name =
                strlen(d->index.key[own.from].text + 1) >
                (size_t)(t->token[own_end - 1u].at + t->token[own_end - 1u].len - t->token[at].at);
        at = own_end > confirmed_end ? own_end : confirmed_end;
    }
}

/* A last word of up to so many letters may be dropped as "Co" or "and" is, and yet begin another.
 */
#define SHORT_WORD 4u
#define KEY_LEAST  8u

bool tl_clues_full_field(char key[TL_TOKEN_KEY], const char **name, const struct tl_bank_line *line)
{
    size_t width = 0;
    struct tl_tokens t;

    *name = line->payer[0] != '\0' ? line->payer : line->text;
    for (const char *at = *name; *at != '\0'; at++)
        width += ((uint8_t)*at & 0xc0u) != 0x80u;
    if (width != 15 && width != 16 && width != 22 && width != 35)
        return false;
    tl_tokens_read(&t, *name);
    if (t.count < 2)
        return false;
    t.count -= t.token[t.count - 1u].len <= SHORT_WORD;
    tl_tokens_of_name(&t);
    return t.len >= KEY_LEAST && snprintf(key, TL_TOKEN_KEY, TL_KEY_NAME "%.*s", (int)t.len,
                                          t.folded) < (int)TL_TOKEN_KEY;
}

/* "ACME PLUMBING CO" may be all of one customer's name, and the beginning of another's. */
static void longer_names_add(struct tl_clues *clues, const struct tl_bank_debts *d,
                             const struct tl_bank_line *line, struct tl_tokens *t)
{
    char key[TL_TOKEN_KEY];
    const char *name;
    struct tl_tokens own;
    struct tl_places span;

    if (!clues->named || !tl_clues_full_field(key, &name, line))
        return;
    tl_tokens_read(t, name);
    span = tl_index_find(&d->index, key, true);
    for (size_t i = span.from; i < span.to && !clues->crowded; i++) {
        if (i > span.from && d->index.key[i].party == d->index.key[i - 1u].party)
            continue;
        tl_tokens_read(&own, tl_bank_party_debt(d, d->index.key[i].party, 0)->name);
        if (own.len > t->len && memcmp(own.folded, t->folded, t->len) == 0)
            payers_add(clues, d, (struct tl_places){i, i + 1u});
    }
}

static void payers_find(struct tl_clues *clues, const struct tl_bank_debts *d,
                        const struct tl_bank_line *line, struct tl_tokens *t)
{
    char key[TL_TOKEN_KEY];

    tl_tokens_read(t, line->payer);
    names_in(clues, d, t);
    tl_tokens_read(t, line->text);
    tl_tokens_add(t, line->reference);
    names_in(clues, d, t);
    longer_names_add(clues, d, line, t);
    tl_tokens_read(t, line->payer_account);
    if (t->len > 0 &&
        snprintf(key, sizeof key, TL_KEY_ACCOUNT "%.*s", (int)t->len, t->folded) < (int)sizeof key)
        payers_add(clues, d, tl_index_find(&d->index, key, false));
}

static bool is_turned(const char *a, const char *b)
{
    const size_t len = strlen(a);

    for (size_t cut = 0; len == strlen(b) && cut < len; cut++)
        if (memcmp(a + cut, b, len - cut) == 0 && memcmp(a, b + len - cut, cut) == 0)
            return true;
    return false;
}

bool tl_payer_has(const struct tl_payer *payer, const struct tl_bank_debt *debt)
{
    return payer->party == debt->party &&
           (payer->called[0] == '\0' || debt->called[0] == '\0' || debt->parent != NULL ||
            is_turned(payer->called, debt->called));
}

bool tl_payer_is(const struct tl_payer *payer, const struct tl_bank_debt *debt)
{
    return is_turned(payer->called, debt->called) || is_number_of(payer->called, debt->customer);
}

bool tl_clues_name(const struct tl_clues *clues, const struct tl_bank_debt *debt)
{
    for (size_t i = 0; i < clues->payers; i++)
        if (tl_payer_has(&clues->payer[i], debt))
            return true;
    return false;
}

/* ---- numbers ---- */

struct scan {
    struct tl_clues *clues;
    const struct tl_bank_debts *d;
    const struct tl_tokens *t;
    size_t list_at;  /* the token after a strong mention, where a list of them would go on */
    size_t list_len; /* the digits that mention ended with */
    bool of_line;    /* the tokens are the number in a line of a remittance */
    bool of_memo;
};

static void options_add(struct tl_mention *mention, const struct tl_bank_index *index,
                        struct tl_places span)
{
    for (size_t i = span.from; i < span.to && mention->options < TL_CLUE_OPTIONS; i++)
        mention->option[mention->options++] = index->key[i].debt;
}

static bool mention_keep(struct tl_clues *clues, const struct tl_mention *mention)
{
    if (mention->options == 0)
        return false;
    if (clues->mentions == TL_CLUE_MENTIONS) {
        clues->strangers = clues->too_long = true;
        return false;
    }
    clues->mention[clues->mentions++] = *mention;
    return true;
}

/* Of a number that many debts have, only the payer's own count. */
static size_t mention_add(struct scan *s, struct tl_mention mention, struct tl_places span,
                          size_t next)
{
    struct tl_clues *clues = s->clues;
    const struct tl_bank_index *index = &s->d->index;

    if (span.to - span.from <= TL_CLUE_OPTIONS)
        options_add(&mention, index, span);
    for (size_t i = 0; span.to - span.from > TL_CLUE_OPTIONS && i < clues->payers; i++)
        options_add(&mention, index, tl_index_of_party(index, span, clues->payer[i].party));
    if (mention_keep(clues, &mention)) {
        clues->strong = clues->strong || mention.strong;
    } else if (mention.strong) {
        clues->strangers = true;
    }
    if (mention.strong) {
        s->list_at = next;
        s->list_len = s->t->token[next - 1u].len;
    }
    return next;
}

/* Returns the token after it, or 0.  Only an exact reference has a key, so a typo finds none. */
static size_t reference_at(struct scan *s, size_t at)
{
    const struct tl_tokens *t = s->t;
    const struct tl_memo_token *first = &t->token[at];
    const size_t start = (size_t)first->at + first->len;
    char key[TL_TOKEN_KEY];
    size_t next = at + 1u;
    struct tl_places span;

    if (first->len < 2 || memcmp(t->folded + start - 2u, "RF", 2) != 0)
        return 0;
    while (next < t->count && t->token[next].digits &&
           t->token[next].at < start + TL_PAY_REFERENCE_DIGITS)
        next++;
    if ((next < t->count ? t->token[next].at : t->len) < start + TL_PAY_REFERENCE_DIGITS)
        return 0;
    TL_FORMAT(key, TL_KEY_REFERENCE "%.*s", (int)TL_PAY_REFERENCE_DIGITS, t->folded + start);
    span = tl_index_find(&s->d->index, key, false);
    if (span.from == span.to) /* another firm's, or mistyped: its digits mean nothing */
        return next;
    return mention_add(s, (struct tl_mention){.strong = true, .reference = true}, span, next);
}

bool tl_clues_number_key(char key[TL_TOKEN_KEY], const char *kind, const struct tl_tokens *t,
                         size_t from, size_t to)
{
    return to <= t->count && to <= from + TL_CLUE_WINDOW &&
           (to == from + 1u || t->token[to - 1u].gap <= 3) && tl_tokens_key(key, kind, t, from, to);
}

/* The longest run of tokens from `at` that is a key; *next is the token after it. */
static struct tl_places longest(const struct scan *s, const char *kind, size_t at, size_t *next)
{
    struct tl_places best = {0, 0};
    char key[TL_TOKEN_KEY];

    for (size_t to = at + 1u; tl_clues_number_key(key, kind, s->t, at, to); to++) {
        struct tl_places span = tl_index_find(&s->d->index, key, true);

        if (span.from == span.to)
            break;
        span = tl_index_find(&s->d->index, key, false);
        if (span.from < span.to) {
            best = span;
            *next = to;
        }
    }
    return best;
}

/* The word before a number, past "no." and the like; or the number's own place. */
static size_t word_before(const struct tl_tokens *t, size_t at)
{
    if (at > 1 && tl_token_is_among(t, at - 1u, " NO NOS NR NUM NUMBER NUMMER N "))
        return at - 2u;
    return at > 0 ? at - 1u : at;
}

static bool is_announced(const struct scan *s, size_t at)
{
    static const char words[] = " INV INVS INVOICE INVOICES BILL RG RECHNUNG RECHNUNGEN RECHNUNGSNR"
                                " RECHNUNGSNUMMER RENR RGNR FACTURE FACTURA FACTUUR FATTURA ";
    const struct tl_tokens *t = s->t;
    const size_t word = word_before(t, at);
    char key[TL_TOKEN_KEY];
    struct tl_places span = {0, 0};

    if (s->of_line)
        return true;
    /* Behind a star, EDI goes on with the amount. */
    if (s->list_at != 0 && t->token[at].len == s->list_len && t->token[at].mark != '*' &&
        (t->token[at].mark != '-' || t->token[at].gap == 1) &&
        (at == s->list_at || (word == s->list_at && tl_token_is_among(t, word, " AND UND "))))
        return true;
    if (word < at && tl_tokens_key(key, TL_KEY_PREFIX, t, word, word + 1u))
        span = tl_index_find(&s->d->index, key, false);
    return span.from < span.to || tl_token_is_among(t, word, words);
}

static bool is_masked(const struct tl_tokens *t, size_t at)
{
    const struct tl_memo_token *before = &t->token[at > 0 ? at - 1u : 0];

    return before->len > 1 && memcmp(t->folded + before->at + before->len - 2u, "XX", 2) == 0;
}

/* As in "Nov 2026" and "November 3, 2026". */
static bool is_year(const struct tl_tokens *t, size_t at)
{
    static const char months[] = " JAN FEB MAR APR MAY JUN JUL AUG SEP SEPT OCT NOV DEC JANUARY"
                                 " FEBRUARY MARCH APRIL JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER"
                                 " DECEMBER FY YEAR ";
    const struct tl_memo_token *token = &t->token[at];

    if (at == 0 || token->len != 4 || memcmp(t->folded + token->at, "20", 2) != 0)
        return false;
    return tl_token_is_among(t, at - (at > 1 && token[-1].digits && token[-1].len <= 2 ? 2u : 1u),
                             months);
}

/* Wires carry the sender's address, as in "7001 N Main St" and "7001 5th Ave". */
static bool is_house_number(const struct tl_tokens *t, size_t at)
{
    static const char streets[] = " ST STREET AVE AVENUE RD ROAD BLVD BOULEVARD DR DRIVE LN LANE"
                                  " WAY HWY HIGHWAY PKWY PARKWAY CT COURT PL PLACE PLAZA BROADWAY ";

    for (size_t i = at + 1u; i < t->count && i <= at + 4u && t->token[i].gap <= 2; i++) {
        if (t->token[i].digits && (i + 1u == t->count || t->token[i + 1u].gap > 0))
            return false;
        if (tl_token_is_among(t, i, streets))
            return true;
    }
    return false;
}

/* A check's or a slip's number, the end of an account's, or part of an amount, a date, an address
 * or a code. */
static bool is_something_else(const struct tl_tokens *t, size_t at)
{
    static const char words[] = " CHECK CHK CK CHEQUE CHQ SCHECK SERIAL TRACE ID CARD SAV SAVINGS"
                                " CHECKING ENDING PO ORDER BOX BATCH DEPOSIT DEP SLIP DATE DATED"
                                " EED TRN TRANSACTION CONF CONFIRMATION SUITE STE APT SER ";
    const struct tl_memo_token *token = &t->token[at];
    const struct tl_memo_token *after = at + 1u < t->count ? token + 1 : NULL;

    if (token->gap == 0 || (token->mark == '.' && token->gap > 1) || token->mark == '*' ||
        tl_token_is_among(t, word_before(t, at), words) || is_masked(t, at) || is_year(t, at) ||
        is_house_number(t, at))
        return true;
    if (at > 0 && token[-1].digits && token[-1].len <= 2 && token->gap == 1 && token->mark != ' ')
        return true;
    return after != NULL && (after->gap == 0 || (after->gap == 1 && after->digits &&
                                                 after->len == 2 && after->mark != ' '));
}

/* 0: the text is not a number. */
static uint64_t number_of(struct tl_bytes text)
{
    uint64_t number = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.ptr[i] < '0' || text.ptr[i] > '9' || number > UINT64_MAX / 100u)
            return 0;
        number = 10u * number + (uint64_t)(text.ptr[i] - '0');
    }
    return number;
}

/* CHK alone also stands before the end of an account's number, and a deposit slip has a serial
 * number too. */
static bool is_check_number(const struct tl_tokens *t, size_t at, bool returned)
{
    const size_t word = word_before(t, at);

    if (tl_token_is_among(t, word, " SER SERIAL "))
        return returned || (word > 0 && tl_token_is_among(t, word - 1u, " CHECK CHK CK "));
    if (tl_token_is_among(t, word, " CHK "))
        return returned && (word + 1u < at || t->token[at].mark == '#');
    return tl_token_is_among(t, word, " CHECK CK CHEQUE CHQ SCHECK ");
}

uint64_t tl_clues_check_number(const struct tl_bank_line *line)
{
    struct tl_tokens t;

    if (line->check[0] != '\0')
        return number_of(tl_bytes_str(line->check));
    tl_tokens_read(&t, line->text);
    for (size_t at = 1; at < t.count; at++) {
        const struct tl_memo_token *token = &t.token[at];
        const bool goes_on = at + 1u < t.count && token[1].digits && token[1].gap == 1 &&
                             token[1].mark != ' '; /* as an amount or a date */

        if (token->digits && !goes_on && is_check_number(&t, at, line->kind == TL_LINE_RETURN))
            return number_of(tl_bytes(t.folded + token->at, token->len));
    }
    return 0;
}

static struct tl_places without_zeros(const struct scan *s, size_t at)
{
    const struct tl_memo_token *token = &s->t->token[at];
    const char *digits = s->t->folded + token->at;
    size_t len = token->len < TL_TOKEN_KEY - 2u ? token->len : TL_TOKEN_KEY - 2u;

    for (; len > 0 && *digits == '0'; len--)
        digits++;
    TL_TEXT(key, TL_KEY_SHORT "%.*s", (int)len, digits);
    return tl_index_find(&s->d->index, key, false);
}

static size_t digits_at(struct scan *s, size_t at)
{
    const struct tl_memo_token *token = &s->t->token[at];
    const bool announced = is_announced(s, at);
    size_t next = at + 1u;
    struct tl_places span = longest(s, TL_KEY_NUMBER, at, &next);
    const bool whole = span.from < span.to;
    size_t len;

    if (!whole)
        span = longest(s, TL_KEY_SHORT, at, &next);
    if (span.from == span.to)
        span = without_zeros(s, at);
    len = (size_t)(s->t->token[next - 1u].at + s->t->token[next - 1u].len - token->at);
    if (!announced && (len < 3 || (next == at + 1u && is_something_else(s->t, at))))
        return at + 1u;
    return mention_add(s, (struct tl_mention){.strong = announced || (whole && len >= 6)}, span,
                       next);
}

/* Many numbers end alike, and banks mask the payer's own account in the same way.  So the short
 * form counts only among the debts of a payer whom the line names. */
static void masked_at(struct scan *s, size_t at)
{
    const struct tl_bank_index *index = &s->d->index;
    struct tl_clues *clues = s->clues;
    struct tl_mention mention = {.strong = false};
    char key[TL_TOKEN_KEY];
    struct tl_places span;

    if (!is_masked(s->t, at) || !tl_tokens_key(key, TL_KEY_MASKED, s->t, at, at + 1u))
        return;
    span = tl_index_find(index, key, false);
    for (size_t i = 0; span.from < span.to && i < clues->payers; i++)
        options_add(&mention, index, tl_index_of_party(index, span, clues->payer[i].party));
    (void)mention_keep(clues, &mention);
}

static size_t number_at(struct scan *s, size_t at)
{
    size_t next = reference_at(s, at);
    struct tl_places span;

    if (next != 0)
        return next;
    if (s->t->token[at].digits) {
        if (s->of_memo ||
            tl_token_is_among(s->t, word_before(s->t, at), " CM CN CREDIT MEMO NOTE ")) {
            span = longest(s, TL_KEY_MEMO, at, &next);
            if (span.from < span.to)
                return mention_add(s, (struct tl_mention){.strong = s->of_memo}, span, next);
        }
        masked_at(s, at);
        return digits_at(s, at);
    }
    span = longest(s, TL_KEY_NUMBER, at, &next);
    if (span.from == span.to)
        return at + 1u;
    return mention_add(s, (struct tl_mention){.strong = next > at + 1u}, span, next);
}

/* ---- stated amounts ---- */

struct tl_bytes tl_clues_lines(const struct tl_bank_line *line)
{
    const char *const texts[] = {line->stated, line->text, line->reference};

    for (size_t i = 0; i < TL_COUNT(texts); i++) {
        struct tl_bytes rest = tl_bytes_str(texts[i]);

        if (tl_stated_next(&rest, line->currency, &(struct tl_stated){.partial = false}))
            return tl_bytes_str(texts[i]);
    }
    return tl_bytes_str("");
}

bool tl_clues_has_lines(const struct tl_bank_line *line)
{
    return tl_clues_lines(line).len > 0;
}

static void lines_read(struct tl_clues *clues, const struct tl_bank_debts *d,
                       const struct tl_bank_line *line, struct tl_tokens *t)
{
    struct tl_bytes rest = tl_clues_lines(line);
    struct tl_stated stated;

    while (!clues->too_long && tl_stated_next(&rest, line->currency, &stated)) {
        struct scan s = {.clues = clues, .d = d, .t = t, .of_line = true, .of_memo = stated.memo};
        struct tl_mention *mention = &clues->mention[clues->mentions];
        const size_t before = clues->mentions;
        TL_TEXT(number, "%.*s", (int)stated.number.len, (const char *)stated.number.ptr);

        tl_tokens_read(t, number);
        /* The digits of an unknown debit memo may be those of an invoice. */
        if (t->count > 0 && number_at(&s, 0) == 1 && clues->mentions == before && t->count > 1 &&
            tl_token_is_among(t, 0, " INV INVOICE NO "))
            (void)number_at(&s, 1);
        clues->stated += stated.has_amount;
        if (clues->mentions == before) {
            clues->claimed_minor -= tl_lesser(stated.paid_minor, 0);
            clues->strangers = clues->strangers || stated.paid_minor >= 0;
            continue;
        }
        clues->strong = mention->strong = true;
        mention->stated = stated.has_amount;
        mention->partial = stated.partial;
        mention->paid_minor = stated.paid_minor;
        mention->deducted_minor = stated.deducted_minor;
    }
}

/* A text may have a number twice, or that of a line again.  True: the last mention was one. */
static bool drop_repeat(struct tl_clues *clues, size_t lines)
{
    const struct tl_mention *last = &clues->mention[clues->mentions - 1u];

    for (const struct tl_mention *m = clues->mention; m < last; m++)
        if (m->option[0] == last->option[0] &&
            (m < clues->mention + lines ||
             (m->stated && last->stated && m->paid_minor == last->paid_minor))) {
            clues->mentions--;
            return true;
        }
    return false;
}

/* As in "1200.00 INV-1 900.00 INV-2", where the last number has no amount behind it. */
static void amounts_shift(struct tl_clues *clues, int64_t first)
{
    struct tl_mention *last = &clues->mention[clues->mentions - 1u];

    last->stated = true;
    for (struct tl_mention *m = last; m > clues->mention; m--)
        m->paid_minor = m[-1].paid_minor;
    clues->mention[0].paid_minor = first;
}

/* An amount behind one number may be anything.  Behind each of several, it divides the money. */
static void text_read(struct scan *s, uint32_t currency)
{
    struct tl_clues *clues = s->clues;
    const struct tl_currency *known = tl_currency_numbered(currency);
    const size_t lines = clues->mentions;
    size_t amounts = 0;
    int64_t first = -1; /* the last amount before any number */

    for (size_t at = 0; at < s->t->count;) {
        struct tl_mention *mention = &clues->mention[clues->mentions];
        const size_t before = clues->mentions;
        size_t next;

        if (before == 0 && (at == 0 || s->t->token[at].mark == ' ' || !s->t->token[at - 1u].digits))
            (void)tl_tokens_amount(s->t, at, &first);
        at = number_at(s, at);
        if (clues->mentions == before)
            continue;
        next = lines == 0 && known != NULL && known->decimals == 2
                   ? tl_tokens_amount(s->t, at, &mention->paid_minor)
                   : at;
        mention->stated = next > at;
        if (s->list_at == at)
            s->list_at = next;
        amounts += !drop_repeat(clues, lines) && next > at;
        at = next;
    }
    if (first >= 0 && amounts > 1 && amounts + 1u == clues->mentions &&
        !clues->mention[amounts].stated)
        amounts_shift(clues, first);
    for (struct tl_mention *m = clues->mention + lines; m < clues->mention + clues->mentions; m++) {
        clues->stated += m->stated = m->stated && amounts > 1;
        m->strong = m->strong || m->stated;
        clues->strong = clues->strong || m->strong;
    }
}

/* CHK alone may be a customer's check. */
static bool says_own_money(const struct tl_tokens *t, size_t at)
{
    static const char words[] = " INTEREST DIVIDEND SWEEP LOAN REFUND REBATE CASHBACK SAV SAVINGS"
                                " CHECKING MMA CORRECTION ADJUSTMENT ZINSEN HABENZINSEN UMBUCHUNG"
                                " INTERETS INTERESES TRASPASO RENTE ";

    return tl_token_is_among(t, at, words) ||
           (at > 0 && tl_token_is_among(t, at - 1u, " FROM ") &&
            tl_token_is_among(t, at, " CHK DDA ACCT ACCOUNT ")) ||
           (at > 0 && tl_token_is_among(t, at - 1u, " INTERNAL ONLINE ") &&
            tl_token_is_among(t, at, " TRANSFER XFER "));
}

/* ACH has ten characters for the purpose, so words are joined and cut. */
static bool says_refund(const struct tl_tokens *t, size_t at)
{
    static const char *const stems[] = {"REFUND", "REFND",      "RFND",
                                        "REBATE", "ERSTATTUNG", "REEMBOLSO"};
    const struct tl_memo_token *token = &t->token[at];
    TL_TEXT(word, "%.*s", (int)token->len, t->folded + token->at);

    for (size_t i = 0; i < TL_COUNT(stems); i++)
        if (strstr(word, stems[i]) != NULL)
            return true;
    return at > 0 && tl_token_is_among(t, at - 1u, " VENDOR VEND SUPPLIER ") &&
           tl_token_is_among(t, at, " REFU REFUN RFD ");
}

static size_t refunds_in(const char *text)
{
    struct tl_tokens t;
    size_t count = 0;

    tl_tokens_read(&t, text);
    for (size_t at = 0; at < t.count; at++)
        count += says_refund(&t, at);
    return count;
}

bool tl_clues_refund(const struct tl_clues *clues, const struct tl_bank_line *line,
                     const struct tl_bank_debt *debt)
{
    const size_t in_name = clues->refund && tl_clues_name(clues, debt) ? refunds_in(debt->name) : 0;

    return clues->refund && (in_name == 0 || refunds_in(line->text) > in_name ||
                             refunds_in(line->reference) > in_name);
}

/* Any other word may be the name of someone who is not a customer. */
static bool is_banks_word(const struct tl_tokens *t, size_t at)
{
    static const char words[] =
        " ACH ATM BANK BATCH BRANCH CAPTURE CASH CHECK CHECKS CHEQUE CHK CHQ CK CONF COUNTER CR"
        " CREDIT CUSTOMER DATE DEP DEPOSIT DEPOSITED DEPOSITS DIRECTDEP DSLIP EDEPOSIT EFT ID IN"
        " INCOMING ITEM LOCKBOX MADE MISC MOBILE NIGHT NO NR NUM NUMBER ON ONLINE OTHER PAYMENT PMT"
        " RDC RECEIVED REF REGULAR REMOTE SERIAL SLIP STORE TELLER TRACE TRANSFER WIRE XFER"
        " BOX ITEMS LBX LOCK OF TOTAL"
        " BAREINZAHLUNG EINZAHLUNG GUTSCHRIFT SCHECK SCHECKEINREICHUNG REMISE VERSEMENT INGRESO ";

    return t->token[at].digits || t->token[at].len == 1 || tl_token_is_among(t, at, words);
}

bool tl_clues_processor(const struct tl_bank_line *line)
{
    struct tl_tokens t;

    tl_tokens_read(&t, line->payer);
    tl_tokens_add(&t, line->text);
    for (size_t i = 0; i < t.count; i++)
        if (tl_token_is_among(&t, i,
                              " PAYPAL STRIPE SQUARE SQUAREUP SQ VENMO CASHOUT SUMUP ZETTLE MOLLIE "
                              "ADYEN GOCARDLESS BRAINTREE SHOPIFY PAYOUT MERCHANT MERCH BANKCARD "
                              "BKCD CLOVER ELAVON WORLDPAY "))
            return true;
    return false;
}

bool tl_clues_mention(const struct tl_clues *clues, uint32_t debt)
{
    for (size_t i = 0; i < clues->mentions; i++)
        for (size_t k = 0; k < clues->mention[i].options; k++)
            if (clues->mention[i].option[k] == debt)
                return true;
    return false;
}

static bool has_rival(const struct tl_clues *clues, const struct tl_bank_debts *d,
                      const struct tl_mention *mention, const struct tl_bank_debt *debt)
{
    bool mentioned = false;
    bool rival = false;

    for (size_t i = 0; i < mention->options; i++) {
        const struct tl_bank_debt *other = &d->debt[mention->option[i]];

        if (other == debt)
            mentioned = true;
        else if (other->former || debt->former || other->owner != debt->owner)
            rival = rival || !tl_clues_name(clues, debt) || tl_clues_name(clues, other);
    }
    return mentioned && rival;
}

bool tl_clues_shared(const struct tl_clues *clues, const struct tl_bank_debts *d, uint32_t debt)
{
    bool shared = false;

    for (size_t i = 0; debt != TL_NO_DEBT && i < clues->mentions; i++) {
        const struct tl_mention *mention = &clues->mention[i];

        if (mention->reference && d->debt[mention->option[0]].party == d->debt[debt].party)
            return false;
        shared = shared || has_rival(clues, d, mention, &d->debt[debt]);
    }
    return shared;
}

void tl_clues_text(struct tl_tokens *t, const struct tl_bank_line *line)
{
    tl_tokens_read(t, line->reference);
    tl_tokens_add(t, line->text);
    if (strcmp(line->our_ref, line->check) != 0)
        tl_tokens_add(t, line->our_ref);
    tl_tokens_add(t, line->payer); /* some banks have no other field for the payer's words */
}

void tl_clues_find(struct tl_clues *clues, const struct tl_bank_debts *d,
                   const struct tl_bank_line *line)
{
    struct tl_tokens t;
    struct scan s = {.clues = clues, .d = d, .t = &t};

    clues->mentions = clues->payers = clues->stated = 0;
    clues->claimed_minor = 0;
    clues->from_agency = false;
    clues->named = clues->crowded = clues->strong = clues->own_money = clues->refund = false;
    clues->strangers = clues->too_long = clues->cut_name = false;
    payers_find(clues, d, line, &t);
    lines_read(clues, d, line, &t);
    tl_clues_text(&t, line);
    clues->too_long = clues->too_long || (t.cut && clues->stated == 0);
    clues->strangers =
        clues->strangers || clues->too_long || (clues->claimed_minor > 0 && !clues->strong);
    clues->nameless = line->payer_account[0] == '\0' && line->stated[0] == '\0';
    for (size_t at = 0; at < t.count; at++) {
        clues->own_money = clues->own_money || says_own_money(&t, at);
        clues->refund = clues->refund || says_refund(&t, at);
        clues->nameless = clues->nameless && is_banks_word(&t, at);
    }
    text_read(&s, line->currency);
}
