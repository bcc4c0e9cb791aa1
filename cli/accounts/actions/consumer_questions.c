/* Shows staff the two records of each question about a person, and takes their answer. */
#include "act.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "facts/follow.h"
#include "people/following.h"
#include "people/joint.h"
#include "people/questions.h"
#include "records/labels.h"
#include "result/emit.h"
#include "workspace/find_case.h"

#include "tl/file.h"
#include "tl/person_questions.h"

#define TEXT_MAX 1000u

static const char *const kind_words[TL_QUESTION_KINDS] = {"same", "whose", "covers"};
const struct tl_names tl_person_question_names = {.at = kind_words, .count = TL_QUESTION_KINDS};

/* ---- the list ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("line", "question", PROSE, .in = TL_IN_TABLE, .personal = true),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("debtor", "debtor", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("question", "question", WORD, .in = TL_IN_DATA),
    TL_COLUMN("asks", "asks", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("facts", "protections", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("record", "record", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("other_case", "other case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("other_number", "other account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("other_record", "other record", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("alike", "alike in", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("unlike", "unlike in", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_person_questions_shape = {
    "person.questions",
    "Questions about people",
    {{.list = true, .empty = "No question about a person waits for you.", .columns = columns}}};

static void add_part(char out[TEXT_MAX], const char *between, const char *part)
{
    const size_t len = strlen(out);

    if (part[0] != '\0')
        tl_shorten_more(out, TEXT_MAX, "%s%s", len > 0 ? between : "", part);
}

static const char *facts_text(char out[TEXT_MAX], uint32_t facts)
{
    out[0] = '\0';
    for (unsigned fact = 0; fact < TL_CONSUMER_FACTS; fact++)
        if ((facts >> fact & 1u) != 0)
            add_part(out, ", ", tl_name_of(&tl_consumer_fact_names, fact));
    return out;
}

static void describe(char out[TEXT_MAX], const struct tl_personal *data, uint8_t debtor)
{
    struct tl_work_person person;
    char born[8u + TL_DATE_TEXT] = "born ";

    tl_work_debtor_take(&person, data, debtor);
    add_part(out, ", ", person.name);
    if (person.identity.born_on != TL_DATE_NONE) {
        tl_date_text(born + strlen(born), person.identity.born_on);
        add_part(out, ", ", born);
    }
    add_part(out, ", ", person.street);
    add_part(out, ", ", person.city);
    add_part(out, " ", person.state);
    add_part(out, " ", person.postcode);
    add_part(out, ", ", person.phone);
    add_part(out, ", ", person.email);
    tl_wipe(&person, sizeof person);
}

/* The vault has only the debts that are still the member's. */
static const char *record_text(char out[TEXT_MAX], struct tl_action_session *a,
                               struct tl_debtor_id who, const char *purpose)
{
    struct tl_why cause = {0};
    struct tl_personal data;
    enum tl_status status;

    out[0] = '\0';
    if (tl_db_number(a->book->db,
                     "SELECT 1 FROM case_now c CROSS JOIN progress p WHERE c.case_id = ? AND"
                     " c.party <> 0 AND p.member IN (c.owner, c.holder)",
                     TL_VALUES(TL_ID_TEXT(&who.debt)), 0) == 0) {
        if (tl_people_closed_file(a->records, &who.debt, &data)) {
            describe(out, &data, who.number);
            tl_people_closed_file_free(&data);
        }
        return out;
    }
    status = tl_ask_vault_get(
        a->ws->client, &(struct tl_vault_query){who.debt, tl_bytes_str(purpose)}, &data, &cause);
    if (status == TL_OK)
        describe(out, &data, who.number);
    else if (status != TL_ERR_NOT_FOUND && !tl_label_is_erased(a->records, &who.debt))
        tl_act_fail(a, status, NULL, "cannot read a debtor's record: %s", cause.text);
    return out;
}

/* By the index, so that nobody needs to see a Social Security number. */
static void add_likeness(struct tl_json *row, struct tl_records *records,
                         const struct tl_identity_question *q)
{
    static const char *const traits[TL_TRAITS] = {[TL_TRAIT_NUMBER] = "SSN",
                                                  [TL_TRAIT_BORN] = "birth date",
                                                  [TL_TRAIT_GENERATION] = "Jr. or Sr.",
                                                  [TL_TRAIT_NAME] = "name",
                                                  [TL_TRAIT_PLACE] = "address",
                                                  [TL_TRAIT_EMAIL] = "email",
                                                  [TL_TRAIT_PHONE] = "phone",
                                                  [TL_TRAIT_CUSTOMER] = "customer number"};
    char alike[TEXT_MAX] = "";
    char unlike[TEXT_MAX] = "";
    struct tl_indexed one;
    struct tl_indexed other;
    const bool known =
        tl_people_find(records, q->who, &one) && tl_people_find(records, q->other, &other);

    for (enum tl_trait trait = 0; trait < TL_TRAITS && known; trait++) {
        if (traits[trait] != NULL && tl_trait_agrees(&one.evidence, &other.evidence, trait))
            add_part(alike, ", ", traits[trait]);
        if (traits[trait] != NULL && tl_trait_differs(&one.evidence, &other.evidence, trait))
            add_part(unlike, ", ", traits[trait]);
    }
    tl_json_set_str(row, "alike", alike);
    tl_json_set_str(row, "unlike", unlike);
}

static void add_side(struct tl_json *row, struct tl_action_session *a, struct tl_debtor_id who,
                     const char *const keys[3], const char *purpose)
{
    char hex[TL_ACT_HEX];
    char text[TEXT_MAX];
    const struct tl_cell id = tl_cell_case(hex, &who.debt);

    (void)memcpy(text, hex, sizeof hex);
    TL_FIRST_ROW (found, a->book->db, "SELECT number FROM name WHERE case_id = ?", &id, 1)
        tl_shorten(text, TEXT_MAX, "%s", tl_cell_chars(found->cell));
    tl_json_set_str(row, keys[0], hex);
    tl_json_set_str(row, keys[1], text);
    tl_json_set_str(row, keys[2], record_text(text, a, who, purpose));
    tl_wipe(text, sizeof text);
}

static void add_line(struct tl_json *row)
{
    static const char *const parts[][2] = {{"", "number"},
                                           {" (", "record"},
                                           {"): ", "asks"},
                                           {" Protections: ", "facts"},
                                           {". Other: ", "other_number"},
                                           {", ", "other_record"},
                                           {". Alike in: ", "alike"},
                                           {". Unlike in: ", "unlike"}};
    char line[4u * TEXT_MAX] = "";

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (i < 3 || tl_json_get_str(row, parts[i][1])[0] != '\0')
            tl_shorten_more(line, sizeof line, "%s%s", parts[i][0],
                            tl_json_get_str(row, parts[i][1]));
    tl_json_set_str(row, "line", line);
    tl_wipe(line, sizeof line);
}

static struct tl_json *row_of(struct tl_action_session *a, const struct tl_identity_question *q,
                              const char *purpose)
{
    static const char *const asks[TL_QUESTION_KINDS] = {
        [TL_ASKS_SAME] = "Is this the person who is protected on the other debt?",
        [TL_ASKS_WHOSE] = "This debt was taken for another person's. Are its protections its own?",
        [TL_ASKS_COVERS] = "Does the request on the other debt cover all of this person's debts?"};
    struct tl_json *row = tl_json_object();
    char text[TEXT_MAX];

    add_side(row, a, q->who, (const char *const[]){"case", "number", "record"}, purpose);
    TL_SET(row, TL_INT("debtor", q->who.number), TL_STR("question", kind_words[q->kind]),
           TL_STR("asks", asks[q->kind]), TL_STR("facts", facts_text(text, q->facts)));
    if (memcmp(q->who.debt.b, q->other.debt.b, TL_ID_BYTES) != 0) {
        add_side(row, a, q->other,
                 (const char *const[]){"other_case", "other_number", "other_record"}, purpose);
        add_likeness(row, a->records, q);
    }
    add_line(row);
    return row;
}

enum tl_status tl_person_questions(struct tl_workspace *ws, const char *purpose,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target nobody = {.name = NULL};
    struct tl_questions all = {NULL, 0, 0};
    struct tl_json *rows = tl_json_array();
    struct tl_action_session a;

    tl_act_open(&a, ws, &nobody, why);
    if (a.status == TL_OK)
        all = tl_questions_of(a.records, NULL);
    for (size_t i = 0; i < all.count && i < TL_PERSON_QUESTIONS_MAX && a.status == TL_OK; i++)
        tl_json_add(rows, row_of(&a, &all.item[i], purpose != NULL ? purpose : "person-question"));
    if (a.status == TL_OK)
        a.status = tl_databases_status(a.book, a.records->db, why);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_person_questions_shape, &rows, why);
    else
        tl_json_free(rows);
    tl_mem_free(all.item);
    return tl_act_free(&a);
}

/* ---- an answer ---- */

static bool is_meant(const struct tl_identity_question *q,
                     const struct tl_person_answer_request *request)
{
    return (request->question == NULL || strcmp(request->question, kind_words[q->kind]) == 0) &&
           (!request->has_debtor || q->who.number == request->debtor);
}

static enum tl_status choose(struct tl_records *records, const struct tl_id *debt,
                             const struct tl_person_answer_request *request,
                             struct tl_identity_question *out, struct tl_why *why)
{
    struct tl_questions all = {NULL, 0, 0};
    size_t count = 0;

    all = tl_questions_of(records, debt);
    for (size_t i = 0; i < all.count; i++)
        if (is_meant(&all.item[i], request) && count++ == 0)
            *out = all.item[i];
    tl_mem_free(all.item);
    if (tl_db_status(records->db, NULL) != TL_OK || count == 1)
        return tl_db_status(records->db, why);
    return count == 0 ? tl_why_set(why, TL_ERR_NOT_FOUND, "no such question waits on this debt")
                      : tl_why_field(why, TL_ERR_USAGE, "question",
                                     "%zu questions wait on this debt: say which you mean", count);
}

static void note_same(struct tl_records *records, const struct tl_indexed *one,
                      const struct tl_indexed *other, bool yes)
{
    char hex[TL_ACT_HEX];

    tl_hex(hex, tl_bytes(other->who.debt.b, TL_ID_BYTES));
    if (yes) { /* the ledger may have the reports under the other's key */
        tl_people_join(records, other->person.hex, one->person.hex);
        tl_people_answer_keep(records, other->person.hex, hex, true);
    } else if (strcmp(one->person.hex, other->person.hex) == 0) {
        tl_people_part(records, one, 0);
    } else {
        tl_people_keep_apart(records, one->person.hex, other->person.hex);
    }
}

/* A question that pauses the debt ends only once the ledger has what follows from the answer. */
static enum tl_status note(struct tl_records *records, struct tl_identity_question q, bool yes,
                           struct tl_why *why)
{
    struct tl_indexed_list debtors = {.count = 0};
    struct tl_indexed one;
    struct tl_indexed other;

    tl_db_begin(records->db);
    if (tl_people_find(records, q.who, &one))
        tl_people_of_person(records, one.person.hex, &debtors);
    for (size_t i = 0; i < debtors.count; i++)
        tl_following_unsettle(records, &debtors.item[i].who.debt);
    if (q.kind == TL_ASKS_SAME && debtors.count > 0 && tl_people_find(records, q.other, &other))
        note_same(records, &one, &other, yes);
    for (unsigned fact = 0; fact < TL_CONSUMER_FACTS && debtors.count > 0; fact++)
        if (q.kind == TL_ASKS_COVERS && (q.facts >> fact & 1u) != 0)
            tl_people_answer_keep(records, one.person.hex,
                                  tl_name_of(&tl_consumer_fact_names, fact), yes);
    q.facts = 0;
    if (q.kind != TL_ASKS_SAME)
        tl_question_put(records, &q);
    tl_mem_free(debtors.item);
    return tl_records_commit(records->db, why);
}

/* Only its owner can undo anything on a debt that has left the member. */
static enum tl_status undo(struct tl_workspace *ws, const struct tl_identity_question *q,
                           struct tl_why *why)
{
    char hex[TL_ACT_HEX];
    struct tl_consumer_undo_request request = {
        .who = {{.name = hex, .kind = TL_TARGET_INVOICE}, q->who.number}, .reason = TL_UNDO_ERROR};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK &&
        tl_db_number(book->db,
                     "SELECT 1 FROM case_now c CROSS JOIN progress p WHERE c.case_id = ? AND"
                     " c.party <> 0 AND p.member IN (c.owner, c.holder)",
                     TL_VALUES(tl_cell_case(hex, &q->who.debt)), 0) == 0) {
        tl_warn(tl_workspace_listener(ws), NULL,
                "the debt has left you, so its protections stay; ask its owner to undo them");
        return tl_casebook_status(book, why);
    }
    for (; request.fact < TL_CONSUMER_FACTS && status == TL_OK; request.fact++) {
        if ((q->facts >> request.fact & 1u) != 0)
            status = tl_consumer_undo(ws, &request, TL_UNSEEN, why);
    }
    if (status != TL_OK && why->text[0] == '\0')
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the ledger keeps a protection; undo it as disproved, or ask the owner");
    return status;
}

enum tl_status tl_person_answer(struct tl_workspace *ws,
                                const struct tl_person_answer_request *request, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_identity_question q = {.facts = 0};
    struct tl_id debt;
    enum tl_status status = tl_workspace_case(ws, &request->debt, &debt, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        status = choose(records, &debt, request, &q, why);
    if (status == TL_OK && q.kind == TL_ASKS_WHOSE && !request->yes)
        status = undo(ws, &q, why);
    if (status == TL_OK)
        status = note(records, q, request->yes, why);
    return status == TL_OK ? tl_debts_follow(ws, why) : status;
}
