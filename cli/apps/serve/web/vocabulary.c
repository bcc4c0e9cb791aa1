/* Replaces our terms by those of the page's reader. */
#include "private.h"

#include "base/ascii.h"

#include "tl/basics.h"

/* The first that fits is taken.  Without a replacement it stays, as one with another meaning must.
 * docs/reference/glossary.md lists these names for users. */
static const struct term {
    const char *ours;
    const char *business;
    const char *partner;
} terms[] = {{"in case", NULL, NULL},
             {"in any case", NULL, NULL},
             {"in that case", NULL, NULL},
             {"letter case", NULL, NULL},
             {"upper case", NULL, NULL},
             {"lower case", NULL, NULL},
             {"court case", NULL, NULL},
             {"a case", "an invoice", "an account"},
             {"case or invoice", "invoice", "account"},
             {"case", "invoice", "account"},
             {"cases", "invoices", "accounts"},
             {"a deal", "a plan or settlement", "a plan or settlement"},
             {"credit hold", NULL, NULL},
             {"set a hold", "pause", NULL},
             {"set hold", "pause", NULL},
             {"release a hold", "resume", NULL},
             {"release hold", "resume", NULL},
             {"releases the hold", "resumes it", NULL},
             {"the hold is set", "collection is paused", NULL},
             {"the hold is released", "the pause has ended", NULL},
             {"put on hold", "pause", NULL},
             {"on hold", "paused", NULL},
             {"which hold", "which pause", NULL},
             {"another hold", "another pause", NULL},
             {"a dossier", "an evidence file", "an evidence file"},
             {"dossier", "evidence file", "evidence file"},
             {"node", "system", NULL},
             {"general ledger", NULL, NULL},
             {"on the ledger", "on record", NULL},
             {"on this ledger", "on record", NULL},
             {"ledger", "system", NULL},
             {"in the vault", "on file", "on file"},
             {"policy of the consortium", "your policy", NULL},
             {"the consortium", "your business", NULL},
             {"your member", "your business", "your company"},
             {"the member", "your business", NULL},
             {"this member", "your business", NULL},
             {"a member confirmed", "your business confirmed", NULL}};

/* A blank outside the text. */
static uint8_t char_at(struct tl_bytes text, size_t at)
{
    return at < text.len ? text.ptr[at] : ' ';
}

static bool has_at(struct tl_bytes text, size_t at, const char *part)
{
    return strlen(part) <= text.len - at && memcmp(text.ptr + at, part, strlen(part)) == 0;
}

/* As in case_id, cases.csv and ap@node.example. */
static bool is_joint(uint8_t sign, uint8_t beyond)
{
    return tl_is_alnum(sign) || tl_is_one_of(sign, "_/@=") ||
           (tl_is_one_of(sign, ".-") && tl_is_alnum(beyond));
}

static const struct term *term_at(struct tl_bytes text, size_t at)
{
    if (!tl_is_alnum(text.ptr[at]) || is_joint(char_at(text, at - 1u), char_at(text, at - 2u)))
        return NULL;
    for (const struct term *term = terms; term < terms + TL_COUNT(terms); term++) {
        size_t end;

        if ((text.ptr[at] | 0x20) != term->ours[0] || !has_at(text, at + 1u, term->ours + 1))
            continue;
        end = at + strlen(term->ours);
        if (!is_joint(char_at(text, end), char_at(text, end + 1u)))
            return term;
    }
    return NULL;
}

/* As in Justin Case, and Case Tractors. */
static bool is_in_name(struct tl_bytes text, size_t at, size_t end)
{
    size_t before = at;

    while (before > 0 && text.ptr[before - 1u] == ' ')
        before--;
    return tl_is_upper(text.ptr[at]) &&
           ((before > 0 && !tl_is_one_of(text.ptr[before - 1u], ".?!")) ||
            (char_at(text, end) == ' ' &&
             (tl_is_upper(char_at(text, end + 1u)) || char_at(text, end + 1u) == '&')));
}

/* The length of the quotation that begins here, or 0.  One that is never closed has the rest. */
static size_t quotation_at(struct tl_bytes text, size_t at)
{
    static const char *const marks[][2] = {{"&quot;", "&quot;"}, {"&#39;", "&#39;"}, {"“", "”"}};

    for (size_t i = 0; i < TL_COUNT(marks); i++) {
        const size_t closing = strlen(marks[i][1]);
        size_t end = at + strlen(marks[i][0]);

        if (tl_is_alnum(char_at(text, at - 1u)) || !has_at(text, at, marks[i][0]))
            continue;
        while (end < text.len &&
               (!has_at(text, end, marks[i][1]) || tl_is_alnum(char_at(text, end + closing))))
            end++;
        return (end < text.len ? end + closing : text.len) - at;
    }
    return 0;
}

/* The length of the figure in "1,248.00 USD", which the library writes for a terminal; or 0. */
static size_t dollars_at(struct tl_bytes text, size_t at)
{
    size_t end = at;

    if (!tl_is_digit(text.ptr[at]) || tl_is_alnum(char_at(text, at - 1u)) ||
        tl_is_one_of(char_at(text, at - 1u), "$,."))
        return 0;
    while (end - at < 30u &&
           (tl_is_digit(char_at(text, end)) || tl_is_one_of(char_at(text, end), ",.")))
        end++;
    return has_at(text, end, " USD") && !tl_is_alnum(char_at(text, end + 4u)) ? end - at : 0;
}

/* "US-TX" reads "TX", unless it is an example of what to type. */
static bool is_state_code(struct tl_bytes text, size_t at)
{
    return has_at(text, at, "US-") && !is_joint(char_at(text, at - 1u), char_at(text, at - 2u)) &&
           tl_is_upper(char_at(text, at + 3u)) && tl_is_upper(char_at(text, at + 4u)) &&
           !is_joint(char_at(text, at + 5u), char_at(text, at + 6u)) &&
           (at < 7u || !has_at(text, at - 7u, "uch as "));
}

/* Adds the term that begins here in the reader's words, and returns its length in the text. */
static size_t put_term(struct tl_draft *to, struct tl_bytes text, size_t at,
                       enum tl_page_reader reader, bool mixed)
{
    const struct term *term = term_at(text, at);
    const size_t len = term != NULL ? strlen(term->ours) : 1u;
    const char *theirs = NULL;
    char first;

    if (term != NULL)
        theirs = reader == TL_FOR_BUSINESS ? term->business : term->partner;
    if (theirs == NULL || (mixed && is_in_name(text, at, at + len))) {
        tl_draft_put(to, (const char *)text.ptr + at, len);
        return len;
    }
    first = (char)(tl_is_upper(text.ptr[at]) ? theirs[0] - 'a' + 'A' : theirs[0]);
    tl_draft_put(to, &first, 1);
    tl_draft_add(to, theirs + 1);
    return len;
}

void tl_vocabulary_put(struct tl_draft *to, struct tl_bytes text, enum tl_page_reader reader,
                       enum tl_wording wording)
{
    const bool mixed = wording == TL_WORDING_MIXED;

    for (size_t at = 0; at < text.len;) {
        const char *here = (const char *)text.ptr + at;
        const size_t quoted = mixed ? quotation_at(text, at) : 0;
        const size_t dollars = dollars_at(text, at);

        if (quoted != 0) {
            tl_draft_put(to, here, quoted);
            at += quoted;
        } else if (dollars != 0) {
            tl_draft_print(to, "$%.*s", (int)dollars, here);
            at += dollars + strlen(" USD");
        } else if (is_state_code(text, at)) {
            at += strlen("US-");
        } else {
            at += put_term(to, text, at, reader, mixed);
        }
    }
}
