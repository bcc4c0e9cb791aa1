/* Finds the debtor of a row, and compares the two. */
#include "private.h"

#include "base/ascii.h"
#include "base/fillers.h"
#include "base/mem.h"
#include "base/words.h"
#include "client/requests.h"
#include "people/joint.h"
#include "workspace/parties.h"

#include "tl/facets.h"

const char *tl_scrub_reference(char out[TL_SCRUB_REFERENCE], const struct tl_act_debt *debt,
                               uint8_t debtor)
{
    TL_FORMAT_INTO(out, TL_SCRUB_REFERENCE, "S%.*s-%u", TL_SCRUB_ID_DIGITS, TL_ID_TEXT(&debt->c.id),
                   (unsigned)debtor);
    return out;
}

/* A vendor returns a number as it got it, so both readings of "acme:1006" count. */
static void load_numbered(struct tl_action_session *a, const char *text)
{
    struct tl_named_party creditor;
    const char *number = tl_creditors_number(a->ws, text, &creditor);

    tl_act_load(a, "n.number = ?", text);
    if (number == NULL)
        return;
    a->owners = tl_party_set_of(creditor.number);
    tl_act_load(a, "n.number = ?", number);
    a->owners = 0;
}

void tl_scrub_find(struct tl_action_session *a, const char *reference, const char *account,
                   uint8_t *debtor)
{
    char word[TL_SCRUB_WORD];
    TL_EMPTY_TEXT(condition);
    const size_t len =
        strlen(tl_scrub_word(word, tl_bytes_str(reference[0] != '\0' ? reference : account)));

    a->former = true;
    *debtor = 0;
    /* Vendors return the reference in any column, and in capitals. */
    if (len == TL_SCRUB_ID_DIGITS + 2u && word[0] == 's' &&
        strspn(word + 1, "0123456789abcdef") == len - 1u &&
        (unsigned)(word[len - 1u] - '0') < TL_DEBTORS_MAX) {
        *debtor = (uint8_t)(word[len - 1u] - '0');
        word[len - 1u] = '\0';
        tl_text_set(&condition, "c.case_id >= ? AND c.case_id < '%sg'", word + 1);
        tl_act_load(a, condition, word + 1);
    } else {
        load_numbered(a, account[0] != '\0' ? account : reference);
    }
}

bool tl_scrub_is_held(const struct tl_action_session *a, const struct tl_act_debt *debt)
{
    return !debt->former && !debt->hidden && !tl_case_ended(&debt->c) && debt->c.holder == a->self;
}

/* ---- the vault ---- */

static void copy_field(char *out, size_t cap, const struct tl_personal *data, uint8_t debtor,
                       const char *names)
{
    const struct tl_bytes prefix = tl_bytes_str(tl_work_debtor_prefix(debtor));
    struct tl_list fields = data->fields;
    struct tl_personal_field field;
    char word[TL_SCRUB_WORD];

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (field.name.len > prefix.len && field.value.len > 0 && field.value.len < cap &&
            tl_word_same(tl_bytes(field.name.ptr, prefix.len), prefix) &&
            tl_has_word(names, tl_scrub_word(word, tl_bytes(field.name.ptr + prefix.len,
                                                            field.name.len - prefix.len))))
            TL_FORMAT_INTO(out, cap, "%.*s", (int)field.value.len, (const char *)field.value.ptr);
}

enum tl_status tl_scrub_debtor_read(struct tl_scrub_debtor *out, struct tl_workspace *ws,
                                    const struct tl_act_debt *debt, uint8_t debtor,
                                    const char *purpose, struct tl_why *why)
{
    const struct tl_vault_query query = {debt->c.id, tl_bytes_str(purpose)};
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_personal data;
    struct tl_why cause = {0};
    char ssn[TL_SCRUB_WORD];
    const enum tl_status status = tl_ask_vault_get(ws->client, &query, &data, &cause);

    tl_facets_read(facets, debt->c.facets);
    *out = (struct tl_scrub_debtor){.person.identity.born_on = TL_DATE_NONE,
                                    .debtors = tl_facets_debtors(facets)};
    out->deceased =
        debtor < out->debtors && (facets->debtor[debtor].d.holds >> TL_HOLD_DECEASED & 1u) != 0;
    out->bankrupt = debtor < out->debtors && facets->debtor[debtor].d.chapter != 0;
    tl_mem_free(facets);
    if (status != TL_OK)
        return status == TL_ERR_NOT_FOUND
                   ? TL_OK
                   : tl_why_set(why, status, "cannot read '%s': %s", debt->number, cause.text);
    if (debtor ==
        0) /* a vendor finds people by their own address, not by the one that was billed */
        tl_work_person_take(&out->person, &data);
    else
        tl_work_debtor_take(&out->person, &data, debtor);
    copy_field(out->first_name, sizeof out->first_name, &data, debtor, "firstname givenname");
    copy_field(out->last_name, sizeof out->last_name, &data, debtor, "surname lastname");
    copy_field(out->ssn, sizeof out->ssn, &data, debtor, "ssn socialsecuritynumber taxid");
    TL_FORMAT(out->ssn, "%.15s", tl_scrub_word(ssn, tl_bytes_str(out->ssn)));
    tl_wipe(ssn, sizeof ssn);
    /* The last four digits alone can still tell two people apart. */
    if (strlen(out->ssn) == 9 && strncmp(out->ssn, "00000", 5) != 0 &&
        tl_filler_tax_number(tl_bytes_str(out->ssn)))
        out->ssn[0] = '\0';
    return TL_OK;
}

/* ---- comparing ---- */

#define NAME_ROOM 400u

/* Words between blanks.  Vendors drop accents, apostrophes and lower case. */
static const char *plain(char out[NAME_ROOM], const char *name)
{
    struct tl_bytes rest = tl_bytes_str(name);
    size_t len = 0;

    while (rest.len > 0 && len + 1u < NAME_ROOM) {
        const uint32_t c = tl_word_lower(tl_word_base(tl_word_next(&rest)));

        if (c >= 'a' && c <= 'z')
            out[len++] = (char)c;
        else if (c == ' ' || c == ',' || c == '-')
            out[len++] = ' ';
    }
    out[len] = '\0';
    return out;
}

/* Initials may be in one name only.  "VANDYKE" is "Van Dyke". */
static bool has_words_of(const char *name, const char *part)
{
    char whole[NAME_ROOM];
    char words[NAME_ROOM];
    char joined[TL_SCRUB_WORD];
    char word[TL_SCRUB_WORD];

    (void)tl_scrub_word(joined, tl_bytes_str(plain(whole, name)));
    for (const char *at = plain(words, part); *at != '\0'; at += strspn(at, " ")) {
        const size_t len = strcspn(at, " ");

        (void)tl_scrub_word(word, tl_bytes(at, len));
        if (len > 1 && !tl_has_word(whole, word) && (len < 6 || strstr(joined, word) == NULL))
            return false;
        at += len;
    }
    return true;
}

static const char *last_four(const char *digits)
{
    const size_t len = strlen(digits);

    return len >= 4 && strspn(digits + len - 4u, "0123456789") == 4 &&
                   strcmp(digits + len - 4u, "0000") != 0
               ? digits + len - 4u
               : NULL;
}

const char *tl_scrub_mismatch(const struct tl_scrub_debtor *ours, const struct tl_json *row)
{
    const char *name = ours->person.name;
    const char *whole = tl_json_get_str(row, "name");
    char ssn[TL_SCRUB_WORD];
    const char *theirs = last_four(tl_scrub_word(ssn, tl_bytes_str(tl_json_get_str(row, "ssn"))));
    const char *own = last_four(ours->ssn);

    if (theirs != NULL && own != NULL && strcmp(theirs, own) != 0)
        return "Social Security number";
    return has_words_of(name, tl_json_get_str(row, "last_name")) &&
                   has_words_of(name, tl_json_get_str(row, "first_name")) &&
                   (has_words_of(name, whole) || has_words_of(whole, name))
               ? NULL
               : "name";
}
