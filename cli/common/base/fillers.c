/* The tables of fillers, and of the mail providers whose domains people mistype. */
#include "fillers.h"

#include "among.h"
#include "base/ascii.h"

#include "ascii.h"
#include "date_read.h"
#include "near.h"

#include "tl/basics.h"
#include "tl/file.h"

#define TEXT_MAX 256u

/* Each table has a blank before and after each entry.  Entries have only small letters, so that
 * "No E-Mail" and "no.email1" are both "noemail". */

/* These say that there is no value, in any field. */
static const char nothing[] =
    " none unknown unkown unknow declined decline refused refuse notprovided noneprovided notgiven"
    " nonegiven notavailable unavailable notapplicable notonfile noneonfile notknown notlisted"
    " notspecified notfound donothave donthave doesnothave doesnthave donotuse noinfo nodata"
    " placeholder undefined invalid patientdeclined patientrefused ptdeclined ptrefused ninguno"
    " ninguna notiene desconocido dummy tobedetermined tobeprovided tobeconfirmed getlater ";

static const char no_email[] =
    " noemail noemails nomail noemailaddress noemailonfile noemailprovided noemailavailable"
    " noemailgiven noaddress noneemail bademail needemail fakeemail dummyemail donotemail"
    " donotmail noreply donotreply sincorreo nocorreo notienecorreo ";

/* These can also be a name, somebody's initials, or a real firm's domain. */
static const char vague[] = " na no non not nil null noone nobody nothing nowhere nope unk tbd test"
                            " testing fake tba blank missing sample asdf qwerty abc xyz email ";

/* ---- words ---- */

struct letters {
    char text[TEXT_MAX];
    size_t digits; /* that were left out */
};

static struct letters letters_of(struct tl_bytes text)
{
    struct letters out = {.digits = 0};
    size_t len = 0;

    for (size_t i = 0; i < text.len && len + 1u < TEXT_MAX; i++) {
        out.digits += tl_is_digit(text.ptr[i]);
        if (tl_is_letter(text.ptr[i]))
            out.text[len++] = (char)tl_to_lower(text.ptr[i]);
    }
    return out;
}

static bool is_only(const char *text, const char *characters)
{
    return text[strspn(text, characters)] == '\0';
}

static bool is_vague(const struct letters *word)
{
    return word->digits == 0 && (tl_has_word(vague, word->text) || is_only(word->text, "x"));
}

/* ---- email ---- */

/* A name of fewer than five letters is one edit from many real firms', so only its ending and the
 * order of its letters are compared. */
static const char *const providers[] = {
    "gmail.com",      "yahoo.com",     "hotmail.com",   "outlook.com", "icloud.com",
    "comcast.net",    "sbcglobal.net", "bellsouth.net", "verizon.net", "earthlink.net",
    "aol.com",        "msn.com",       "live.com",      "att.net",     "cox.net",
    "protonmail.com", "hotmail.co.uk", "yahoo.co.uk"};
#define SHORT_NAME 4u
#define LONG_NAME  7u /* from this length, a misspelled name counts with any 2-letter ending */

/* Real domains that are one edit from those. */
static const char neighbors[] = " mail.com email.com ymail.com cloud.com earthling.net ";

struct mailbox {
    struct letters local;
    struct letters host; /* the first part of the domain */
    char domain[TEXT_MAX];
};

/* Of "Pat Lee <pat@example.com>", too.  False: the text has no @, or several. */
static bool mailbox_read(struct mailbox *out, struct tl_bytes text)
{
    const uint8_t *end = text.ptr + text.len;
    const uint8_t *at = memchr(text.ptr, '@', text.len);
    const uint8_t *from = at;
    struct tl_bytes domain;

    if (at == NULL || memchr(at + 1, '@', (size_t)(end - at - 1)) != NULL)
        return false;
    while (from > text.ptr && from[-1] != '<')
        from--;
    domain = tl_trimmed(tl_bytes(at + 1, (size_t)(end - at - 1)), " ", " >;,");
    *out = (struct mailbox){.local = letters_of(tl_bytes(from, (size_t)(at - from)))};
    for (size_t i = 0; i < domain.len && i + 1u < TEXT_MAX; i++)
        out->domain[i] = (char)tl_to_lower(domain.ptr[i]);
    out->host = letters_of(tl_bytes(out->domain, strcspn(out->domain, ".")));
    return true;
}

static bool is_provider(const char *domain)
{
    return TL_IS_AMONG(domain, providers) || tl_has_word(neighbors, domain);
}

/* "unknown85@gmail.com" can be somebody's handle. */
static bool is_filler_mailbox(const struct mailbox *m)
{
    const char *ending = strrchr(m->domain, '.');
    const bool bare = ending == strchr(m->domain, '.'); /* "na.acme.com" is in North America */

    return (tl_has_word(nothing, m->local.text) &&
            (m->local.digits == 0 || !is_provider(m->domain))) ||
           tl_has_word(no_email, m->local.text) || strncmp(m->local.text, "noemail", 7) == 0 ||
           tl_has_word(no_email, m->host.text) ||
           (ending != NULL && strcmp(ending, ".invalid") == 0) ||
           (bare && m->host.digits == 0 && tl_has_word(nothing, m->host.text)) ||
           (bare && is_vague(&m->local) && is_vague(&m->host) &&
            (strcmp(m->host.text, "email") != 0 || strcmp(m->local.text, "email") == 0 ||
             strcmp(m->local.text, "no") == 0));
}

static bool says_nothing(struct tl_bytes text)
{
    const struct letters word = letters_of(text);

    return tl_has_word(nothing, word.text) || tl_has_word(no_email, word.text) || is_vague(&word);
}

bool tl_filler_email(struct tl_bytes text)
{
    struct mailbox m;
    bool filler;

    if (text.len == 0)
        return false;
    if (memchr(text.ptr, '@', text.len) == NULL)
        return says_nothing(text);
    filler = mailbox_read(&m, text) && is_filler_mailbox(&m);
    tl_wipe(&m, sizeof m);
    return filler;
}

static bool is_typo_of(const char *domain, const char *provider)
{
    const size_t len = strcspn(provider, ".");
    const size_t typed = strcspn(domain, ".");
    const bool same_name = typed == len && memcmp(domain, provider, len) == 0;
    const enum tl_edit name = tl_edit_between(tl_bytes(domain, typed), tl_bytes(provider, len));
    const bool near_ending =
        tl_edit_between(tl_bytes_str(domain + typed), tl_bytes_str(provider + len)) != TL_EDITS;

    if (same_name) /* except for Gmail, the providers have domains in many countries */
        return near_ending || strcmp(provider, "gmail.com") == 0;
    if (len <= SHORT_NAME)
        return name == TL_EDIT_SWAP && strcmp(domain + typed, provider + len) == 0;
    return name != TL_EDITS &&
           (near_ending || (len >= LONG_NAME && strlen(domain + typed) == sizeof ".es" - 1u));
}

static bool is_doubtful_mailbox(const struct mailbox *m)
{
    if (is_provider(m->domain))
        return tl_has_word(nothing, m->local.text) ||
               (is_vague(&m->local) && m->local.text[0] != '\0');
    for (size_t i = 0; i < TL_COUNT(providers); i++)
        if (is_typo_of(m->domain, providers[i]))
            return true;
    return false;
}

bool tl_email_is_doubtful(struct tl_bytes text)
{
    struct mailbox m;
    const bool doubtful =
        text.len > 0 && mailbox_read(&m, text) && !is_filler_mailbox(&m) && is_doubtful_mailbox(&m);

    tl_wipe(&m, sizeof m);
    return doubtful;
}

/* ---- numbers ---- */

#define DIGITS_MAX 32u

/* Copies the digits of `text`.  With `first`, it stops before a phone extension ("x12"). */
static size_t digits_of(char out[DIGITS_MAX], struct tl_bytes text, bool first)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len && len + 1u < DIGITS_MAX; i++) {
        if (first && len > 0 && tl_is_letter(text.ptr[i]))
            break;
        if (tl_is_digit(text.ptr[i]))
            out[len++] = (char)text.ptr[i];
    }
    out[len] = '\0';
    return len;
}

static bool is_one_digit(const char *digits)
{
    return is_only(digits, (const char[]){digits[0], '\0'});
}

static bool is_counting(const char *digits)
{
    return strlen(digits) >= 7 &&
           (strstr("012345678901", digits) != NULL || strstr("09876543210", digits) != NULL);
}

/* No area code is 000, 111 or 999, and no exchange begins with 0 or 1. */
static bool is_unassigned(const char number[11])
{
    const char area[] = {number[0], number[1], number[2], '\0'};

    return tl_has_word(" 000 111 999 ", area) ||
           (strcmp(area, "555") != 0 &&
            tl_has_word(" 0000000 1111111 9999999 1234567 ", number + 3));
}

bool tl_filler_phone(struct tl_bytes text)
{
    char digits[DIGITS_MAX];
    const size_t len = digits_of(digits, text, true);
    const size_t code = len == 11 && digits[0] == '1';
    const bool abroad = len > 0 && memchr(text.ptr, '+', text.len) != NULL && code == 0;
    const bool vanity = len > 0 && len < 7 && letters_of(text).text[0] != '\0';
    const bool filler = text.len > 0 && !vanity &&
                        (is_one_digit(digits + code) || is_counting(digits + code) ||
                         (!abroad && len - code == 10 && is_unassigned(digits + code)));

    tl_wipe(digits, sizeof digits);
    return filler;
}

/* An employer's tax number may have zeros in digits 4-5 or 6-9.  So those zeros mark a filler
 * only where hyphens show a Social Security number. */
bool tl_filler_tax_number(struct tl_bytes text)
{
    char digits[DIGITS_MAX];
    const size_t len = digits_of(digits, text, false);
    const bool social = len == 9 && text.len == 11 && !tl_is_digit(text.ptr[3]);
    const bool filler =
        text.len > 0 &&
        (len < 6 || is_one_digit(digits) || is_counting(digits) ||
         (len == 9 && (memcmp(digits, "000", 3) == 0 || memcmp(digits, "99999", 5) == 0)) ||
         (social && (memcmp(digits + 3, "00", 2) == 0 || memcmp(digits + 5, "0000", 4) == 0)));

    tl_wipe(digits, sizeof digits);
    return filler;
}

/* January 1, 1970 is day zero of many systems, but also the birthday of thousands. */
static bool is_filler_birth(int32_t day)
{
    enum { Y1902 = -24837, Y1904 = -24107, NOVEMBER_11_1911 = -21236, END_OF_2099 = 47481 };

    return day < Y1902 || day == Y1904 || day == NOVEMBER_11_1911 || day >= END_OF_2099;
}

static bool birth_date_read(struct tl_bytes text, int32_t *day)
{
    static const char *const formats[] = {"%Y-%m-%d%*", "%Y%m%d",    "%-m/%-d/%Y%*",
                                          "%-m-%-d-%Y", "%m%d%Y",    "%Y/%m/%d",
                                          "%-d.%-m.%Y", "%-d-%b-%Y", NULL};

    return tl_date_read_any(tl_trimmed(text, " ", " "), formats, day);
}

bool tl_birth_read(struct tl_bytes text, int32_t *day)
{
    return birth_date_read(text, day) && !is_filler_birth(*day);
}

bool tl_filler_birth(struct tl_bytes text)
{
    int32_t day;

    return birth_date_read(text, &day) && is_filler_birth(day);
}

/* ---- streets ---- */

/* These count as whole words anywhere in a line. */
static const char notes[] =
    " badaddress badaddr badadd donotmail dontmail donotsend donotuse nomail returnedmail"
    " mailreturned returnmail returntosender undeliverable addressunknown unknownaddress noaddress"
    " noknownaddress nofixedaddress nofixedabode nopermanentaddress needaddress neednewaddress"
    " addressneeded wrongaddress invalidaddress incorrectaddress insufficientaddress noforwarding"
    " leftnoaddress updateaddress addressnotfound ";
#define NOTE_WORDS 3u
/* "Return Mail Processing" is a firm's department. */
static const char departments[] = " processing center operations services department dept ";

static const char no_street[] = " homeless transient moved same sameasabove seeabove onfile address"
                                " street nostreet sindireccion skip npa nka nfa rts dnm ";
/* These are fillers with a house number and a suffix, too. */
static const char no_such_street[] = " unknown unknownst unknownstreet unknownrd unknownave none"
                                     " fakest fakestreet homeless ";

/* The end of the word that begins at or behind `from`. */
static size_t word_end(struct tl_bytes text, size_t from)
{
    while (from < text.len && !tl_is_letter(text.ptr[from]))
        from++;
    while (from < text.len && (tl_is_letter(text.ptr[from]) || text.ptr[from] == '\''))
        from++;
    return from;
}

static bool is_among(const char *table, struct tl_bytes text, size_t from, size_t to)
{
    return tl_has_word(table, letters_of(tl_bytes(text.ptr + from, to - from)).text);
}

bool tl_filler_note(struct tl_bytes text)
{
    for (size_t from = 0; from < text.len; from = word_end(text, from)) {
        size_t to = from;

        for (size_t words = 0; words < NOTE_WORDS && to < text.len; words++) {
            to = word_end(text, to);
            if (is_among(notes, text, from, to) &&
                !is_among(departments, text, to, word_end(text, to)))
                return true;
        }
    }
    return false;
}

/* "12 N A" is on North A Street, and "40 Test Road" exists. */
bool tl_filler_street(struct tl_bytes text)
{
    const struct letters word = letters_of(text);
    char digits[DIGITS_MAX];

    if (text.len == 0)
        return false;
    if (word.text[0] == '\0')
        return digits_of(digits, text, false) == 0 || is_only(digits, "0") ||
               (word.digits > 2 && is_only(digits, "9"));
    return tl_has_word(nothing, word.text) || tl_has_word(no_such_street, word.text) ||
           is_vague(&word) || (word.digits == 0 && tl_has_word(no_street, word.text)) ||
           tl_filler_note(text);
}
