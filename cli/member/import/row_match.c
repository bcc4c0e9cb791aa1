/* Compares two debtors field by field, and decides what a row with a known number is. */
#include "row_match.h"

#include "base/fillers.h"
#include "base/words.h"
#include "records/labels.h"

#include "tl/basics.h"
#include "tl/entry.h"
#include "tl/file.h"

#define WORDS_MAX   12u
#define LETTERS_MAX 32u

/* ---- a debtor's fields ---- */

#define AT(member) offsetof(struct tl_row_debtor, member)

static const struct {
    size_t at;
    const char *names[5];
    bool (*is_filler)(struct tl_bytes text);
} debtor_fields[] = {
    {AT(customer), {TL_LABEL_CUSTOMER}, NULL},
    {AT(name), {"name", "full_name", "company"}, NULL},
    {AT(first_name), {"first_name"}, NULL},
    {AT(surname), {"surname", "last_name"}, NULL},
    {AT(street), {"street", "address", "address1", "address_line_1"}, tl_filler_street},
    {AT(zip), {"zip", "postcode", "postal_code", "zipcode"}, NULL},
    {AT(email), {"email", "e_mail", "mail"}, tl_filler_email},
    {AT(phone), {"phone", "telephone", "mobile", "cell"}, tl_filler_phone},
    {AT(born), {"born", "date_of_birth", "birth_date", "birthdate", "dob"}, tl_filler_birth},
    {AT(ssn), {"ssn", "social_security_number", "tax_id"}, tl_filler_tax_number}};

void tl_row_debtor_take(struct tl_row_debtor *debtor, struct tl_bytes field, struct tl_bytes value)
{
    for (size_t i = 0; i < TL_COUNT(debtor_fields) && field.len > 0 && value.len > 0; i++) {
        const char *const *names = debtor_fields[i].names;
        char *text = (char *)debtor + debtor_fields[i].at;

        for (size_t k = 0; k < TL_COUNT(debtor_fields[i].names) && names[k] != NULL; k++) {
            if (strlen(names[k]) != field.len || !tl_word_same(field, tl_bytes_str(names[k])))
                continue;
            if (text[0] == '\0' &&
                (debtor_fields[i].is_filler == NULL || !debtor_fields[i].is_filler(value)))
                tl_shorten(text, TL_ROW_TEXT, "%.*s", (int)value.len, (const char *)value.ptr);
            return;
        }
    }
}

void tl_row_debtor_take_all(struct tl_row_debtor *debtor, struct tl_list fields)
{
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        tl_row_debtor_take(debtor, field.name, field.value);
}

bool tl_row_debtor_is_named(const struct tl_row_debtor *debtor)
{
    return (debtor->name[0] | debtor->first_name[0] | debtor->surname[0]) != 0;
}

/* ---- names ---- */

struct name_word {
    uint32_t letter[LETTERS_MAX]; /* small, and without accents */
    size_t len;
    bool digits;
    bool matched;
};

struct name_words {
    struct name_word word[WORDS_MAX];
    size_t count;
    size_t first;    /* the given name, which follows the comma in "Able, Ann" */
    char generation; /* the first letter of Jr., Sr. or III; or 0 */
    bool has_form;   /* a title or a legal form was left out */
};

/* `list` has a blank around each word. */
static bool word_is_among(const struct name_word *word, const char *list)
{
    char text[LETTERS_MAX + 3u] = " ";

    for (size_t i = 0; i < word->len; i++)
        text[i + 1u] = word->letter[i] < 0x80 ? (char)word->letter[i] : '?';
    text[word->len + 1u] = ' ';
    return strstr(list, text) != NULL;
}

/* Takes a word off `rest`, and returns the character that ended it. */
static uint32_t name_word_take(struct name_word *word, struct tl_bytes *rest)
{
    *word = (struct name_word){.len = 0};
    while (rest->len > 0) {
        const uint32_t letter = tl_word_lower(tl_word_base(tl_word_next(rest)));
        const enum tl_letter_kind kind = tl_word_letter(letter);

        if (kind == TL_LETTER_BLANK || letter == ',' || letter == '-' || letter == ':')
            return letter;
        if (kind != TL_LETTER_OTHER && kind != TL_LETTER_MARK && word->len < LETTERS_MAX)
            word->letter[word->len++] = letter;
        word->digits = word->digits || kind == TL_LETTER_DIGIT;
    }
    return 0;
}

static void name_read(struct name_words *name, const struct tl_row_debtor *debtor)
{
    char text[2u * TL_ROW_TEXT];
    struct tl_bytes rest;

    if (debtor->name[0] != '\0')
        TL_COPY(text, debtor->name);
    else
        TL_FORMAT(text, "%s %s", debtor->first_name, debtor->surname);
    *name = (struct name_words){.count = 0};
    for (rest = tl_bytes_str(text); rest.len > 0 && name->count < WORDS_MAX;) {
        struct name_word *word = &name->word[name->count];
        const uint32_t end = name_word_take(word, &rest);

        if (word_is_among(word, " jr sr ii iii iv "))
            name->generation = (char)(word->letter[0] + word->len);
        else if (word_is_among(word, " mr mrs ms miss dr the and inc incorporated llc llp lp ltd "
                                     "limited co company corp corporation pc pllc plc gmbh "))
            name->has_form = true;
        else
            name->count += word->len > 0;
        if (end == ',' && name->first == 0)
            name->first = name->count;
    }
    name->first = name->first < name->count ? name->first : 0;
    tl_wipe(text, sizeof text);
}

static bool words_equal(const struct name_word *a, const struct name_word *b)
{
    return a->len == b->len && memcmp(a->letter, b->letter, a->len * sizeof *a->letter) == 0;
}

/* One letter is added, changed, or swapped with the next.  Numbers and short words that differ so
 * little are other names: "Shop 12" and "Shop 13", or "Tim" and "Kim". */
static bool words_alike(const struct name_word *a, const struct name_word *b)
{
    const struct name_word *shorter = a->len < b->len ? a : b;
    const struct name_word *longer = a->len < b->len ? b : a;
    size_t head = 0;
    size_t tail = 0;

    if (a->digits || b->digits || longer->len < 4 || longer->len > shorter->len + 1u)
        return false;
    while (head < shorter->len && a->letter[head] == b->letter[head])
        head++;
    while (head + tail < shorter->len &&
           a->letter[a->len - 1u - tail] == b->letter[b->len - 1u - tail])
        tail++;
    return longer->len - head - tail <= 1 ||
           (a->len == b->len && a->len - head - tail == 2 &&
            a->letter[head] == b->letter[head + 1u] && a->letter[head + 1u] == b->letter[head]);
}

static bool word_is_initial(const struct name_word *a, const struct name_word *b)
{
    return (a->len == 1 || b->len == 1) && !a->digits && !b->digits && a->letter[0] == b->letter[0];
}

/* Pairs the words that are still free and `fit`, and returns how many pairs there are. */
static size_t words_pair(struct name_words *a, struct name_words *b,
                         bool (*fit)(const struct name_word *, const struct name_word *))
{
    size_t pairs = 0;

    for (struct name_word *x = a->word; x < a->word + a->count; x++)
        for (struct name_word *y = b->word; y < b->word + b->count && !x->matched; y++)
            if (!y->matched && fit(x, y)) {
                x->matched = y->matched = true;
                pairs++;
            }
    return pairs;
}

static enum tl_sign names_compare(struct name_words *a, struct name_words *b)
{
    const size_t fewest = a->count < b->count ? a->count : b->count;
    const size_t most = a->count + b->count - fewest;
    const size_t equal = words_pair(a, b, words_equal);
    const size_t close = words_pair(a, b, words_alike) + words_pair(a, b, word_is_initial);

    if (fewest == 0)
        return TL_SIGN_UNKNOWN;
    if (a->generation != b->generation && a->generation != 0 && b->generation != 0)
        return TL_SIGN_OTHER;
    if (equal == most && a->generation == b->generation && a->has_form == b->has_form)
        return TL_SIGN_SAME;
    /* One word may be spelled otherwise, and one may be added to two others. */
    if (equal + close == fewest && (close <= 1 || equal > 0) &&
        (most == fewest || (most == fewest + 1u && fewest >= 2)))
        return TL_SIGN_ALIKE;
    return a->word[a->first].matched && b->word[b->first].matched ? TL_SIGN_PARTLY : TL_SIGN_OTHER;
}

static enum tl_sign name_sign(const struct tl_row_debtor *known, const struct tl_row_debtor *row)
{
    struct name_words names[2];
    enum tl_sign sign;

    if (known->name[0] != '\0' && strcmp(known->name, row->name) == 0)
        return TL_SIGN_SAME;
    name_read(&names[0], known);
    name_read(&names[1], row);
    sign = names_compare(&names[0], &names[1]);
    tl_wipe(names, sizeof names);
    return sign;
}

/* ---- the other signs ---- */

static enum tl_sign sign_of(bool stated, bool same)
{
    if (!stated)
        return TL_SIGN_UNKNOWN;
    return same ? TL_SIGN_SAME : TL_SIGN_OTHER;
}

/* The next letter or digit of `rest`, small; 0 at its end. */
static uint32_t plain_next(struct tl_bytes *rest)
{
    while (rest->len > 0) {
        const uint32_t letter = tl_word_lower(tl_word_base(tl_word_next(rest)));
        const enum tl_letter_kind kind = tl_word_letter(letter);

        if (kind != TL_LETTER_OTHER && kind != TL_LETTER_BLANK && kind != TL_LETTER_MARK)
            return letter;
    }
    return 0;
}

/* Compares up to `count` letters and digits, so "12 Elm St." is "12 ELM ST". */
static enum tl_sign plain_sign(const char *a, const char *b, size_t count)
{
    struct tl_bytes x = tl_bytes_str(a);
    struct tl_bytes y = tl_bytes_str(b);
    bool same = true;

    while (same && count-- > 0 && x.len + y.len > 0)
        same = plain_next(&x) == plain_next(&y);
    return sign_of(a[0] != '\0' && b[0] != '\0', same);
}

static enum tl_sign address_sign(const struct tl_row_debtor *known, const struct tl_row_debtor *row)
{
    enum tl_sign ways[] = {plain_sign(known->street, row->street, TL_ROW_TEXT),
                           plain_sign(known->email, row->email, TL_ROW_TEXT),
                           plain_sign(known->phone, row->phone, TL_ROW_TEXT)};
    enum tl_sign all = TL_SIGN_UNKNOWN;

    if (ways[0] == TL_SIGN_SAME && plain_sign(known->zip, row->zip, 5) == TL_SIGN_OTHER)
        ways[0] = TL_SIGN_OTHER;
    for (size_t i = 0; i < TL_COUNT(ways); i++)
        if (ways[i] != TL_SIGN_UNKNOWN)
            all = all == TL_SIGN_UNKNOWN || all == ways[i] ? ways[i] : TL_SIGN_PARTLY;
    return all;
}

static enum tl_sign born_sign(const struct tl_row_debtor *known, const struct tl_row_debtor *row)
{
    int32_t day[2] = {0, 0};
    const bool stated = tl_birth_read(tl_bytes_str(known->born), &day[0]) &&
                        tl_birth_read(tl_bytes_str(row->born), &day[1]);

    return sign_of(stated, day[0] == day[1]);
}

struct tl_row_signs tl_row_signs_of(const struct tl_row_debtor *known,
                                    const struct tl_row_debtor *row)
{
    return (struct tl_row_signs){.customer =
                                     sign_of(known->customer[0] != '\0' && row->customer[0] != '\0',
                                             tl_text_same(known->customer, row->customer)),
                                 .name = name_sign(known, row),
                                 .address = address_sign(known, row),
                                 .born = born_sign(known, row),
                                 .ssn = plain_sign(known->ssn, row->ssn, TL_ROW_TEXT)};
}

void tl_row_signs_date(struct tl_row_signs *signs, struct tl_row_days known, struct tl_row_days row)
{
    signs->issued = sign_of(known.issued_on != TL_DATE_NONE && row.issued_on != TL_DATE_NONE,
                            known.issued_on == row.issued_on);
    signs->due = sign_of(known.due_on != TL_DATE_NONE && row.due_on != TL_DATE_NONE,
                         known.due_on == row.due_on);
    signs->later = signs->issued != TL_SIGN_UNKNOWN
                       ? row.issued_on > known.issued_on
                       : signs->due != TL_SIGN_UNKNOWN && row.due_on > known.due_on;
    signs->ended = known.ended_on != TL_DATE_NONE;
    signs->after_end =
        signs->ended && row.issued_on != TL_DATE_NONE && row.issued_on > known.ended_on;
}

/* ---- the decision ---- */

/* People change their surnames, but the next tenant has the same address, and a spouse the same
 * surname too.  A business can take any name, so something else must stay. */
static bool is_new_name(const struct tl_row_signs *s, bool near)
{
    const bool numbered = s->customer == TL_SIGN_SAME;

    if (s->ssn == TL_SIGN_SAME)
        return true;
    if (s->consumer && s->name == TL_SIGN_PARTLY)
        return near || numbered || s->born == TL_SIGN_SAME;
    if (s->consumer)
        return near && s->born == TL_SIGN_SAME;
    if (numbered)
        return s->name == TL_SIGN_PARTLY || s->address != TL_SIGN_OTHER;
    return s->address == TL_SIGN_SAME || (near && s->customer == TL_SIGN_UNKNOWN);
}

static bool is_same_debtor(const struct tl_row_signs *s)
{
    const bool near = s->address == TL_SIGN_SAME || s->address == TL_SIGN_PARTLY;
    const int conflicts = (s->born == TL_SIGN_OTHER) + (s->ssn == TL_SIGN_OTHER);
    const bool proven = s->born == TL_SIGN_SAME || s->ssn == TL_SIGN_SAME;

    if (s->vouched)
        return true;
    /* One of the two can be a correction, if the name and something else stay. */
    if (conflicts > 0)
        return conflicts == 1 && (s->name == TL_SIGN_SAME || s->name == TL_SIGN_UNKNOWN) &&
               (proven || s->address != TL_SIGN_OTHER);
    if (s->name == TL_SIGN_UNKNOWN)
        return s->customer != TL_SIGN_OTHER || s->address == TL_SIGN_SAME || proven;
    /* Mark and Mary are as alike as Jon and John, so something else must not contradict that. */
    if (s->name == TL_SIGN_SAME || s->name == TL_SIGN_ALIKE)
        return s->address == TL_SIGN_SAME || proven ||
               (!s->both_exist && (s->name == TL_SIGN_SAME || s->customer == TL_SIGN_SAME ||
                                   s->address != TL_SIGN_OTHER));
    return is_new_name(s, near);
}

enum tl_row_verdict tl_row_judge(const struct tl_row_signs *signs)
{
    /* An invoice that is billed to another customer, or gets more time, keeps one of its dates. */
    const bool redated =
        signs->issued != TL_SIGN_SAME && signs->due != TL_SIGN_SAME && signs->later;

    if (is_same_debtor(signs))
        return redated && signs->after_end ? TL_ROW_NEW_DEBT : TL_ROW_SAME_DEBT;
    if (redated && signs->ended)
        return TL_ROW_NEW_DEBT;
    return redated && signs->issued == TL_SIGN_OTHER ? TL_ROW_NUMBER_IN_USE : TL_ROW_OTHER_DEBTOR;
}
