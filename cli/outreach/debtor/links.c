/* Makes, stores and finds the secrets that lead to the portal. */
#include "links.h"
#include "addressee.h"
#include "private.h"

#include "base/ascii.h"
#include "base/today.h"
#include "people/joint.h"
#include "records/labels.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/check.h"

#define SECRET_LEN (TL_DEBTOR_SECRET_TEXT - 1u)

#define TRIES 8u

/* ---- secrets ---- */

void tl_debtor_secret_new(char secret[TL_DEBTOR_SECRET_TEXT], struct tl_records *records,
                          const struct tl_addressed *to)
{
    struct tl_debtor_link taken;

    for (uint32_t i = 0; to != NULL && i < TRIES; i++) {
        tl_token_new(secret, TL_TOKEN_LINK, &records->key, to);
        if (!tl_debtor_link_get(records, secret, &taken))
            return;
    }
    tl_token_new(secret, TL_TOKEN_LINK, &records->key, NULL);
}

bool tl_debtor_secret(char out[TL_DEBTOR_SECRET_TEXT], const char *typed)
{
    size_t len = 0;

    for (const uint8_t *at = (const uint8_t *)typed; *at != '\0'; at++) {
        const int letter = *at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at;

        /* Phones and word processors turn hyphens and blanks into other characters. */
        if (*at >= 0x80 || tl_is_one_of(*at, " \t-."))
            continue;
        if (len == SECRET_LEN || strchr(TL_LINK_ALPHABET, letter) == NULL)
            return false;
        out[len++] = (char)letter;
    }
    out[len] = '\0';
    return len == SECRET_LEN;
}

/* ---- the person ---- */

enum tl_debtor_question tl_debtor_question_of(const struct tl_work_person *person)
{
    return person->identity.born_on != TL_DATE_NONE ? TL_QUESTION_BIRTH_DATE
           : strlen(person->postcode) >= 4u         ? TL_QUESTION_POSTCODE
                                                    : TL_QUESTION_NUMBER;
}

enum tl_status tl_debtor_person(struct tl_workspace *ws, const struct tl_id *id, uint8_t debtor,
                                struct tl_work_person *out, struct tl_why *why)
{
    const struct tl_vault_query query = {*id, tl_bytes_str("portal")};
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status != TL_OK)
        return status;
    status = tl_work_debtor_read(out, client, &query, debtor, why);
    if (status == TL_OK && debtor != 0 && out->name[0] == '\0')
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the vault names no such joint debtor");
    return status == TL_ERR_DENIED ? TL_ERR_NOT_FOUND : status;
}

/* ---- links ---- */

void tl_debtor_link_put(struct tl_records *records, const struct tl_debtor_link *link,
                        const char *secret)
{
    const struct tl_alias id = tl_alias_of(records, "debtor link", secret);

    TL_CHECK(link->question != TL_QUESTION_UNKNOWN && link->recipient[0] != '\0');
    tl_db_put(records->db, "INSERT INTO debtor_link VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(id.text, TL_ID_TEXT(&link->case_id), link->debtor, link->message, link->way,
                        link->question, tl_now_s() + (int64_t)TL_DEBTOR_LINK_DAYS * TL_DAY_S,
                        link->language, link->recipient, link->address));
}

void tl_debtor_link_replace(struct tl_records *records, const struct tl_debtor_link *link)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&link->case_id)),
                                    tl_cell_int(link->debtor), tl_cell_int(link->way),
                                    tl_cell_int(tl_now_s())};

    if (tl_db_run(records->db,
                  "UPDATE debtor_try SET paused_until_s = 0 WHERE case_id = ? AND debtor = ? AND"
                  " way = ? AND paused_until_s > ?",
                  cells, 4) > 0)
        tl_db_put(records->db,
                  "UPDATE debtor_link SET ends_s = 0 WHERE case_id = ? AND debtor = ? AND way = ?",
                  cells, 3);
}

bool tl_debtor_link_get(struct tl_records *records, const char *secret, struct tl_debtor_link *out)
{
    char plain[TL_DEBTOR_SECRET_TEXT];
    struct tl_alias id;

    *out = (struct tl_debtor_link){.question = TL_QUESTION_UNKNOWN};
    if (secret == NULL || !tl_debtor_secret(plain, secret))
        return false;
    id = tl_alias_of(records, "debtor link", plain);
    (void)memcpy(out->id, id.text, sizeof out->id);
    TL_FIRST_ROW (row, records->db,
                  "SELECT l.case_id, l.debtor, l.message, l.way, l.question, l.ends_s,"
                  " coalesce(t.paused_until_s, 0), l.language, l.recipient, l.address"
                  " FROM debtor_link l LEFT JOIN debtor_try t ON"
                  " t.case_id = l.case_id AND t.debtor = l.debtor AND t.way = l.way WHERE l.id = ?",
                  TL_VALUES(id.text)) {
        const int64_t now_s = tl_now_s();
        char hex[TL_ID_TEXT_BYTES];

        TL_ROW_COPY(hex, row, "case_id");
        TL_ROW_COPY(out->message, row, "message");
        TL_ROW_COPY(out->language, row, "language");
        TL_ROW_COPY(out->recipient, row, "recipient");
        TL_ROW_COPY(out->address, row, "address");
        out->debtor = (uint8_t)(tl_row_int(row, "debtor") % TL_DEBTORS_MAX);
        out->way = (enum tl_way)tl_row_int(row, "way");
        out->expired = tl_row_int(row, "ends_s") <= now_s;
        out->readdressed = tl_row_int(row, "ends_s") == TL_LINK_READDRESSED;
        out->paused_until_s = row->cell[6].number > now_s ? row->cell[6].number : 0;
        if (tl_unhex(out->case_id.b, TL_ID_BYTES, hex))
            out->question = (enum tl_debtor_question)tl_row_int(row, "question");
    }
    return out->question != TL_QUESTION_UNKNOWN;
}

void tl_debtor_link_message(struct tl_records *records, const char *secret,
                            char out[TL_MESSAGE_ID_TEXT])
{
    char plain[TL_DEBTOR_SECRET_TEXT];
    struct tl_alias id;

    out[0] = '\0';
    if (!tl_debtor_secret(plain, secret))
        return;
    id = tl_alias_of(records, "debtor link", plain);
    TL_FIRST_ROW (row, records->db, "SELECT message FROM debtor_link WHERE id = ?",
                  TL_VALUES(id.text))
        tl_cell_copy(out, TL_MESSAGE_ID_TEXT, tl_row_cell(row, "message"));
}

void tl_debtor_link_renew(struct tl_records *records, const char *secret)
{
    char plain[TL_DEBTOR_SECRET_TEXT];
    struct tl_alias id;

    if (!tl_debtor_secret(plain, secret))
        return;
    id = tl_alias_of(records, "debtor link", plain);
    tl_db_put(records->db, "UPDATE debtor_link SET ends_s = ? WHERE id = ?",
              TL_VALUES(tl_now_s() + (int64_t)TL_DEBTOR_LINK_DAYS * TL_DAY_S, id.text));
}

enum tl_status tl_debtor_link_find(struct tl_workspace *ws, const char *secret,
                                   struct tl_debtor_link *out, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    const bool found = status == TL_OK && tl_debtor_link_get(records, secret, out);

    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    return status != TL_OK || found ? status
                                    : tl_why_set(why, TL_ERR_NOT_FOUND, "the link is not known");
}

static enum tl_status complete(struct tl_workspace *ws, struct tl_debtor_link *link,
                               struct tl_why *why)
{
    struct tl_work_person person;
    struct tl_records *records;
    enum tl_status status = tl_debtor_person(ws, &link->case_id, link->debtor, &person, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        tl_link_address(link, records, &person, NULL);
    if (status == TL_OK && link->question == TL_QUESTION_UNKNOWN)
        link->question = tl_debtor_question_of(&person);
    tl_wipe(&person, sizeof person);
    return status;
}

enum tl_status tl_debtor_link_new(struct tl_workspace *ws, const struct tl_debtor_link *link,
                                  char secret[TL_DEBTOR_SECRET_TEXT], struct tl_why *why)
{
    struct tl_debtor_link whole = *link;
    struct tl_records *records;
    enum tl_status status = link->recipient[0] == '\0' ? complete(ws, &whole, why) : TL_OK;

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_debtor_secret_new(secret, records, NULL);
    tl_db_begin(records->db);
    tl_debtor_link_put(records, &whole, secret);
    return tl_records_commit(records->db, why);
}

/* ---- a link from staff ---- */

static const struct tl_column invite_columns[] = {
    TL_COLUMN("link", "link", TEXT, .personal = true),
    TL_COLUMN("code", "code", TEXT, .personal = true), TL_COLUMN("question", "asks for", WORD),
    TL_COLUMN("until_on", "works until", DATE), TL_COLUMN_END};
static const struct tl_shape tl_debtor_invite_shape = {
    "portal.link", "A debtor's link", {{.columns = invite_columns}}};

#define WHERE_IN_SAME_MESSAGE                                                                      \
    " WHERE case_id IN (SELECT b.case_id FROM message_case a JOIN message_case b ON b.message ="   \
    " a.message WHERE a.case_id = ?)"

static void revoke_debt(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    tl_db_put(records->db, "DELETE FROM debtor_session WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "UPDATE debtor_link SET ends_s = 0 WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM debtor_session" WHERE_IN_SAME_MESSAGE, &cell, 1);
    tl_db_put(records->db, "UPDATE debtor_link SET ends_s = 0" WHERE_IN_SAME_MESSAGE, &cell, 1);
}

static void revoke_listed(struct tl_records *host, const struct tl_db_row *row)
{
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        revoke_debt(host, &id);
}

/* A link shows the debts of its message and of its customer number, so a revocation covers both. */
static enum tl_status start_anew(struct tl_workspace *ws, const struct tl_id *id, bool revoke,
                                 struct tl_why *why)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));
    struct tl_casebook *book = NULL;
    struct tl_records *records;
    enum tl_status status = revoke ? tl_workspace_book(ws, &book, why) : TL_OK;

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM debtor_try WHERE case_id = ?", &cell, 1);
    if (revoke) {
        revoke_debt(records, id);
        TL_EACH_ROW (row, book->db,
                     "SELECT b.case_id FROM name a JOIN name b ON b.customer = a.customer WHERE"
                     " a.case_id = ? AND a.customer <> '' AND b.case_id <> a.case_id",
                     &cell, 1)
            revoke_listed(records, row);
    }
    status = tl_records_commit(records->db, why);
    return status == TL_OK && revoke ? tl_casebook_status(book, why) : status;
}

static struct tl_json *invitation(const char *url, const struct tl_debtor_link *link,
                                  const char *secret)
{
    static const char *const questions[] = {"", "birth_date", "postal_code", "account_number"};
    struct tl_json *row = tl_json_object();
    char code[TL_DEBTOR_CODE_TEXT];

    tl_debtor_code(code, secret);
    TL_TEXT(text, "%s/l/%s", url != NULL ? url : "", secret);
    TL_SET(row, TL_STR("link", text), TL_STR("code", code),
           TL_STR("question", questions[link->question]),
           TL_DAY("until_on", tl_today() + TL_DEBTOR_LINK_DAYS - 1));
    return row;
}

enum tl_status tl_debtor_invite(struct tl_workspace *ws,
                                const struct tl_debtor_invite_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_debtor_link link = {.debtor = (uint8_t)request->debtor, .way = TL_WAY_CALLS};
    char secret[TL_DEBTOR_SECRET_TEXT];
    enum tl_status status =
        request->debtor < TL_DEBTORS_MAX
            ? tl_workspace_case(ws, &request->case_name, &link.case_id, why)
            : tl_why_field(why, TL_ERR_USAGE, "debtor", "a debt has at most %u joint debtors",
                           TL_DEBTORS_MAX - 1u);

    if (status == TL_OK)
        status = complete(ws, &link, why);
    if (status == TL_OK)
        status = start_anew(ws, &link.case_id, request->revoke, why);
    if (status == TL_OK)
        status = tl_debtor_link_new(ws, &link, secret, why);
    if (status != TL_OK)
        return status;
    return tl_emit(sink, &tl_debtor_invite_shape,
                   (struct tl_json *[]){invitation(request->url, &link, secret)}, why);
}
