/* Fills in a tradeline's person from vault and side file, and says which fields are missing. */
#include "private.h"

#include "base/tell.h"
#include "client/asks.h"
#include "client/names.h"
#include "show/outlook.h"
#include "workspace/creditor.h"
#include "workspace/inside.h"

#include <stdarg.h>

#define SAID_MAX 512u

/* ---- out of the vault -------------------------------------------------- */

struct person {
    struct tl_metro2_export *export;
    struct tl_metro2_line *line;
    const struct tl_personal *data;
    char missing[SAID_MAX / 2u]; /* names of the vault's fields */
};

static bool value_of(const struct person *p, struct tl_bytes name, struct tl_bytes *value)
{
    struct tl_list fields = p->data->fields;
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field)) {
        if (tl_bytes_eq(field.name, name)) {
            *value = field.value;
            return field.value.len > 0;
        }
    }
    return false;
}

static void miss(struct person *p, struct tl_bytes name)
{
    size_t len = strlen(p->missing);

    tl_shorten_more(p->missing, sizeof p->missing, "%s\"%.*s\"", len > 0 ? ", " : "", (int)name.len,
                    (const char *)name.ptr);
}

/* The caller's; NULL: the owner is a buyer, or has no known name. */
static struct tl_json *owner_name(const struct person *p, uint32_t party)
{
    struct tl_workspace *ws = p->export->ws;
    struct tl_party_name owner;
    struct tl_bytes shared;
    struct tl_json *name;

    if (!tl_party_name(tl_names(ws->client), party, &owner) ||
        (owner.roles & TL_ROLE_DEBT_BUYER) != 0)
        return NULL;
    name = ws->records.db != NULL ? tl_creditor_name(ws, &p->line->case_id, party, NULL) : NULL;
    return name == NULL && value_of(p, tl_bytes_str(TL_FIELD_OWNER_NAME), &shared)
               ? tl_json_text(shared)
               : name;
}

/* Imports store a member's id where a file names no creditor.  If that member has no known name,
 * only a tradeline that stands keeps the id, because a skip would freeze its balance. */
static const char *put_creditor(struct person *p, struct tl_bytes name)
{
    const enum tl_metro2_field field = TL_METRO2_K1_ORIGINAL_CREDITOR_NAME;
    const bool stands = p->line->account.recorded || p->line->account.continues;
    uint32_t party = p->line->owner;
    const bool unnamed =
        name.len == 0 || tl_party_find(tl_names(p->export->ws->client), name, &party);
    struct tl_json *owner = unnamed ? owner_name(p, party) : NULL;
    const char *misfit = NULL;

    if (owner != NULL)
        name = tl_bytes_str(tl_json_chars(owner));
    while ((owner != NULL || p->export->profile->standard) &&
           (name.len > tl_metro2_place(field)->length || (name.len > 0 && !tl_utf8_ok(name))))
        name.len--;
    if (name.len > 0 && (!unnamed || owner != NULL || stands))
        misfit = tl_metro2_side_put(&p->export->people, field, name);
    else if (!tl_metro2_side_gives(
                 p->export->side,
                 tl_metro2_side_row(p->export->side, &p->line->case_id, TL_METRO2_K1), field))
        p->line->left_out = "nothing gives the original creditor's name";
    tl_json_free(owner);
    return misfit;
}

static const char *put(struct person *p, enum tl_metro2_field field, struct tl_bytes value)
{
    char date[11];

    if (field == TL_METRO2_K1_ORIGINAL_CREDITOR_NAME)
        return put_creditor(p, value);
    if (strcmp(tl_metro2_place(field)->name, "DateBirth") == 0)
        value = tl_metro2_birth_date(date, value);
    return tl_metro2_side_put(&p->export->people, field, value);
}

/* One field; the side file may give what the vault has not. */
static void take(struct person *p, const struct tl_metro2_wanted *wanted)
{
    const struct tl_metro2_side *side = p->export->side;
    const struct tl_metro2_side_row *row =
        tl_metro2_side_row(side, &p->line->case_id, wanted->kind);
    struct tl_bytes value;
    const char *misfit;

    if (!value_of(p, wanted->name, &value)) {
        if (tl_metro2_place(wanted->field)->required &&
            !tl_metro2_side_gives(side, row, wanted->field))
            miss(p, wanted->name);
    } else if (p->line->left_out == NULL && (misfit = put(p, wanted->field, value)) != NULL) {
        tl_metro2_leave_out(p->line, "what the vault has as \"%.*s\" does not fit %s: it %s",
                            (int)wanted->name.len, (const char *)wanted->name.ptr,
                            tl_metro2_place(wanted->field)->name, misfit);
    }
}

/* A segment behind the base is there when the vault has anything for it. */
static bool any_of(const struct person *p, enum tl_metro2_kind kind)
{
    const struct tl_metro2_profile_file *profile = p->export->profile;
    struct tl_bytes value;

    for (size_t i = 0; i < profile->wanteds; i++) {
        if (profile->wanted[i].kind == kind && value_of(p, profile->wanted[i].name, &value))
            return true;
    }
    return kind == TL_METRO2_BASE;
}

static void take_person(struct person *p)
{
    const struct tl_metro2_profile_file *profile = p->export->profile;

    for (uint32_t k = TL_METRO2_BASE; k <= TL_METRO2_N1; k++) {
        if (!any_of(p, (enum tl_metro2_kind)k))
            continue;
        tl_metro2_side_begin(&p->export->people, &p->line->case_id, (enum tl_metro2_kind)k);
        for (size_t i = 0; i < profile->wanteds; i++) {
            if (profile->wanted[i].kind == (enum tl_metro2_kind)k)
                take(p, &profile->wanted[i]);
        }
    }
    if (p->line->left_out == NULL && p->missing[0] != '\0')
        tl_metro2_leave_out(p->line, "the vault has no %s of this person", p->missing);
}

static void take_standard_field(struct person *p, enum tl_metro2_field field, struct tl_bytes value)
{
    const char *misfit = p->line->left_out == NULL ? put(p, field, value) : NULL;

    if (misfit != NULL)
        tl_metro2_leave_out(p->line, "its %s %s", tl_metro2_place(field)->name, misfit);
}

/* Only a collector names the original creditor. */
static void take_standard(struct person *p)
{
    struct tl_metro2_standard person;

    p->line->left_out = tl_metro2_standard_read(&person, p->data);
    if (p->line->left_out != NULL)
        return;
    if (person.divided)
        TL_FORMAT(p->line->changed, "name divided");
    tl_metro2_side_begin(&p->export->people, &p->line->case_id, TL_METRO2_BASE);
    for (uint32_t f = tl_metro2_first(TL_METRO2_BASE); f < (uint32_t)tl_metro2_end(TL_METRO2_BASE);
         f++)
        if (person.value[f].len > 0)
            take_standard_field(p, (enum tl_metro2_field)f, person.value[f]);
    if (!tl_metro2_is_collector(p->export->profile->account.account_type.ptr))
        return;
    tl_metro2_side_begin(&p->export->people, &p->line->case_id, TL_METRO2_K1);
    take_standard_field(p, TL_METRO2_K1_ORIGINAL_CREDITOR_NAME,
                        tl_metro2_standard_creditor(p->data));
}

static enum tl_status read_person(struct tl_metro2_export *export, const struct tl_asks *asks,
                                  size_t number, struct tl_metro2_line *line, struct tl_why *why)
{
    struct tl_personal data;
    struct person person = {.export = export, .line = line, .data = &data};
    struct tl_why said = {0};
    const enum tl_status status = tl_asks_take(asks, number, &tl_personal_record, &data, &said);

    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return tl_why_set(why, status, "%s", said.text);
    if (status == TL_OK || !export->asked_vault)
        tl_metro2_apply_facts(export, line, status == TL_OK ? &data : NULL);
    export->unread += status == TL_ERR_DENIED && !export->asked_vault && line->left_out == NULL;
    if (line->left_out != NULL || !export->asked_vault)
        return TL_OK;
    if (status != TL_OK && line->finished)
        tl_metro2_line_finish(line);
    else if (status != TL_OK)
        tl_metro2_leave_out(line, "the vault: %s", said.text);
    else if (export->profile->standard)
        take_standard(&person);
    else
        take_person(&person);
    return TL_OK;
}

/* Reads a page of the people from line *at on, and moves *at past them. */
static enum tl_status read_page(struct tl_metro2_export *export, struct tl_client *client,
                                const char *purpose, size_t *at, struct tl_why *why)
{
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
    struct tl_metro2_line *line[TL_ASKS_PAGE];
    size_t count = 0;
    enum tl_status status;

    for (; *at < export->lines && count < TL_ASKS_PAGE; ++*at) {
        struct tl_metro2_line *next = &export->line[*at];

        if (next->case_record == NULL && (next->left_out != NULL || !export->asked_vault))
            continue;
        line[count++] = next;
        (void)tl_asks_add(&asks, &tl_vault_query_record,
                          &(struct tl_vault_query){next->case_id, tl_bytes_str(purpose)});
    }
    status = tl_asks_send(&asks, client, why);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = read_person(export, &asks, i, line[i], why);
    tl_asks_clear(&asks);
    return status == TL_OK ? tl_outlook_status(export->outlook, why) : status;
}

enum tl_status tl_metro2_people_read(struct tl_metro2_export *export, struct tl_client *client,
                                     struct tl_why *why)
{
    char purpose[TL_ACCESS_PURPOSE_MAX];
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_metro2_purpose(purpose, export->point.closed_on);
    export->outlook = tl_outlook_new(client);
    tl_progress_start(&progress, tl_client_listener(client), "reading personal data",
                      export->lines);
    for (size_t at = 0; at < export->lines && status == TL_OK;) {
        status = read_page(export, client, purpose, &at, why);
        tl_progress_step(&progress, at);
    }
    tl_progress_end(&progress);
    tl_outlook_free(export->outlook);
    export->outlook = NULL;
    return status;
}

/* ---- into the base segment --------------------------------------------- */

/* The format wants to know who it is, by name, place and one number. */
static void require_person(struct tl_metro2_line *line)
{
    int32_t born = TL_DATE_NONE;
    uint64_t number = 0;

    for (uint32_t f = TL_METRO2_BASE_SURNAME; f <= TL_METRO2_BASE_RESIDENCE_CODE; f++) {
        const struct tl_metro2_place *place = tl_metro2_place((enum tl_metro2_field)f);

        if (place->required && tl_metro2_trimmed(line->base, (enum tl_metro2_field)f).len == 0) {
            tl_metro2_leave_out(line, "nothing gives its %s", place->name);
            return;
        }
    }
    if ((!tl_metro2_number(line->base, TL_METRO2_BASE_SOCIAL_SECURITY_NUMBER, &number) ||
         number == 0) &&
        (!tl_metro2_date(line->base, TL_METRO2_BASE_DATE_BIRTH, &born) || born == TL_DATE_NONE))
        line->left_out = "nothing gives a social security number or a date of birth";
}

static bool put_row(struct tl_metro2_line *line, const struct tl_metro2_side *side,
                    const struct tl_metro2_side_row *row)
{
    const char *field = "";

    if (row == NULL || tl_metro2_side_set(line->base, side, row, &field)) {
        tl_metro2_tell_row(line, side, row);
        return true;
    }
    tl_metro2_leave_out(line, "%s of its row in the side file does not fit", field);
    return false;
}

/* A row that cannot be written, of whichever segment. */
static bool rows_agree(const struct tl_metro2_side *side, const struct tl_metro2_side_row *a,
                       const struct tl_metro2_side_row *b)
{
    bool agree = a->pairs == b->pairs && tl_bytes_eq(a->corrections, b->corrections);

    for (size_t i = 0; agree && i < a->pairs; i++)
        agree = side->pair[a->first + i].field == side->pair[b->first + i].field &&
                tl_bytes_eq(side->pair[a->first + i].text, side->pair[b->first + i].text);
    return agree;
}

static const char *wrong_row(const struct tl_metro2_export *export, const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_side_row *row = tl_metro2_side_find(export->side, id, &count);

    for (size_t i = 0; i < count; i++) {
        if (row[i].wrong != NULL)
            return row[i].wrong;
        if (row[i].kind == TL_METRO2_BASE && !rows_agree(export->side, &row[0], &row[i]))
            return "the side file has two base rows for it that differ; make them one";
    }
    return NULL;
}

/* A comment of the ledger's (sold, settled) stays, whoever says else. */
static void fill_person(const struct tl_metro2_export *export, struct tl_metro2_line *line)
{
    struct tl_bytes comment = tl_metro2_text(line->base, TL_METRO2_BASE_SPECIAL_COMMENT);
    const uint8_t said[2] = {comment.ptr[0], comment.ptr[1]};
    const struct tl_metro2_side_row *row =
        tl_metro2_side_row(export->side, &line->case_id, TL_METRO2_BASE);
    const char *wrong = wrong_row(export, &line->case_id);
    struct tl_why why = {0};

    if (wrong != NULL)
        line->left_out = wrong;
    else if (tl_metro2_fill(line->base, TL_METRO2_BASE, &export->profile->doc,
                            export->profile->base, &why) != TL_OK)
        line->left_out = "the profile does not fit";
    else if (row == NULL && !export->asked_vault)
        line->left_out = "the side file has no base row for it";
    else if (!put_row(line, &export->people,
                      tl_metro2_side_row(&export->people, &line->case_id, TL_METRO2_BASE)) ||
             !put_row(line, export->side, row))
        return;
    else if (said[0] != ' ' &&
             !tl_metro2_set_text(line->base, TL_METRO2_BASE_SPECIAL_COMMENT, tl_bytes(said, 2)))
        line->left_out = "a code does not fit";
    else {
        tl_metro2_tell_zip(line, line->base, TL_METRO2_BASE);
        require_person(line);
    }
}

void tl_metro2_people_fill(struct tl_metro2_export *export)
{
    for (size_t i = 0; i < export->lines; i++) {
        struct tl_metro2_line *line = &export->line[i];

        if (line->left_out == NULL)
            fill_person(export, line);
        if (line->left_out == NULL)
            tl_metro2_export_finish(export, line);
    }
}
