/* Keeps a clerk's notes in the vault, as JSON arrays in the fields notes_1, notes_2 and so on. */
#include "act.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "result/emit.h"

#include "tl/personal.h"

static const struct tl_column columns[] = {
    TL_COLUMN("date", "date", DATE, .rank = 1), TL_COLUMN("case", "invoice", CASE, .rank = 2),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("text", "note", TEXT, .rank = 1, .personal = true), TL_COLUMN_END};
const struct tl_shape tl_case_notes_shape = {
    "notes", "Notes", {{.list = true, .empty = "There are no notes.", .columns = columns}}};

/* The notes of one case. */
struct notes {
    bool stored;          /* the vault has data of it */
    uint32_t version;     /* of that data */
    unsigned fields;      /* that hold notes */
    struct tl_json *last; /* the last of them */
};

static struct tl_json *note_row(const struct tl_act_debt *debt, const struct tl_json *note)
{
    char hex[TL_ACT_HEX];
    struct tl_json *row = TL_OBJECT(TL_TREE("date", tl_json_keep(tl_json_at(note, 0))),
                                    TL_STR("case", tl_act_hex(hex, debt)));

    if (strcmp(hex, debt->number) != 0)
        tl_json_set_str(row, "number", debt->number);
    tl_json_set(row, "text", tl_json_keep(tl_json_at(note, 1)));
    return row;
}

struct tl_json *tl_notes_field(struct tl_list fields, unsigned number)
{
    struct tl_personal_field field;
    char name[TL_VAULT_NAME_MAX];

    TL_FORMAT(name, "notes_%u", number);
    while (tl_list_next(&fields, &tl_personal_field_record, &field)) {
        struct tl_json *notes;

        if (!tl_bytes_eq(field.name, tl_bytes_str(name)))
            continue;
        notes = tl_json_try(field.value);
        return notes != NULL ? notes : tl_json_object(); /* an imported column of that name */
    }
    return NULL;
}

static enum tl_status read_notes(struct tl_action_session *a, const struct tl_act_debt *debt,
                                 struct notes *notes, struct tl_json *rows)
{
    const struct tl_vault_query query = {debt->c.id, tl_bytes_str("notes")};
    struct tl_personal data;
    struct tl_json *field;
    enum tl_status status;

    *notes = (struct notes){
        .stored = tl_db_number(a->book->db,
                               "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT'"
                               " AND void = 0",
                               TL_VALUES(TL_ID_TEXT(&debt->c.id)), 0) > 0};
    if (!notes->stored)
        return tl_casebook_status(a->book, a->why);
    status = tl_ask_vault_get(a->ws->client, &query, &data, a->why);
    if (status == TL_OK)
        notes->version = data.version;
    while (status == TL_OK && (field = tl_notes_field(data.fields, notes->fields + 1u)) != NULL) {
        TL_EACH_ITEM (item, field)
            if (tl_json_count(item) >= 2)
                tl_json_add(rows, note_row(debt, item));
        tl_json_free(notes->last);
        notes->last = field;
        notes->fields++;
    }
    return tl_why_wrap(a->why, status, "cannot read the notes of '%s'", debt->number);
}

static void begin(struct tl_action_session *a, struct tl_workspace *ws,
                  const struct tl_target *target, struct tl_why *why)
{
    tl_act_begin(a, ws, target, TL_TARGET_EITHER, why);
    if (target->ref != NULL || target->currency != NULL)
        tl_act_fail(a, TL_ERR_USAGE, NULL, "a note has no reference or currency");
}

enum tl_status tl_case_notes(struct tl_workspace *ws, const struct tl_target *target,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct notes notes;
    struct tl_action_session a;
    bool missing = false;

    begin(&a, ws, target, why);
    for (size_t i = 0; a.status == TL_OK && i < a.debts; i++) {
        a.status = read_notes(&a, &a.debt[i], &notes, rows);
        tl_json_free(notes.last);
        if (a.status == TL_ERR_NOT_FOUND && a.debts > 1) { /* the others' notes are still of use */
            tl_warn(tl_workspace_listener(ws), NULL, "%s", why->text);
            *why = (struct tl_why){0};
            a.status = TL_OK;
            missing = true;
        }
    }
    if (missing && tl_json_count(rows) == 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, NULL, "cannot tell whether there are notes");
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_case_notes_shape, &rows, why);
    else
        tl_json_free(rows);
    return tl_act_free(&a);
}

static char *appended(struct notes *notes, const struct tl_json *note)
{
    for (bool fresh = !tl_json_is_array(notes->last);; fresh = true) {
        char *text;

        if (fresh) {
            tl_json_free(notes->last);
            notes->last = tl_json_array();
            notes->fields++;
        }
        tl_json_add(notes->last, tl_json_keep(note));
        text = tl_json_dump(notes->last);
        if (fresh || strlen(text) <= TL_VAULT_VALUE_MAX)
            return text;
        tl_mem_free(text);
    }
}

static void store(struct tl_action_session *a, const struct tl_act_debt *debt, struct notes *notes,
                  const struct tl_json *note)
{
    char *text = appended(notes, note);
    char name[TL_VAULT_NAME_MAX];
    const struct tl_personal_put_request put = {.case_name = {.name = TL_ID_TEXT(&debt->c.id)},
                                                .fields = &(struct tl_named_value){name, text},
                                                .field_count = 1,
                                                .add = notes->stored};

    TL_FORMAT(name, "notes_%u", notes->fields);
    a->status = tl_personal_put(a->ws, &put, TL_UNSEEN, a->why);
    tl_mem_free_secret(text);
}

static bool has_note(const struct tl_json *rows, const char *day, const char *text)
{
    TL_EACH_ITEM (row, rows) {
        const char *on = tl_json_get_chars(row, "date");
        const char *said = tl_json_get_chars(row, "text");

        if (on != NULL && said != NULL && strcmp(on, day) == 0 && strcmp(said, text) == 0)
            return true;
    }
    return false;
}

static void add_note(struct tl_action_session *a, const char *text, struct tl_sink *sink)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *note = tl_json_array();
    size_t at = a->debts - 1u;
    struct notes notes;
    char day[11];

    /* A customer's note goes with the newest open invoice, whose data is kept longest. */
    while (at > 0 && !tl_act_owes(&a->debt[at]))
        at--;
    tl_date_text(day, a->on);
    tl_json_add(note, tl_json_str(day));
    tl_json_add(note, tl_json_str(text));
    a->status = read_notes(a, &a->debt[at], &notes, rows);
    tl_json_add(note, tl_json_int((int64_t)notes.version + 1));
    if (a->status == TL_OK && has_note(rows, day, text))
        tl_inform(tl_workspace_listener(a->ws), NULL, "this is already recorded; nothing changed");
    else if (a->status == TL_OK)
        store(a, &a->debt[at], &notes, note);
    tl_json_free(rows);
    if (a->status == TL_OK) {
        rows = tl_json_array();
        tl_json_add(rows, note_row(&a->debt[at], note));
        a->status = tl_emit(sink, &tl_case_notes_shape, &rows, a->why);
    }
    tl_json_free(notes.last);
    tl_json_free(note);
}

enum tl_status tl_case_note(struct tl_workspace *ws, const struct tl_target *target,
                            const char *text, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;

    if (text == NULL || text[0] == '\0' || strlen(text) > TL_NOTE_BYTES_MAX ||
        !tl_utf8_ok(tl_bytes_str(text)))
        return tl_why_field(why, TL_ERR_USAGE, "text",
                            "a note is one line of 1 to %u bytes, in printable UTF-8",
                            TL_NOTE_BYTES_MAX);
    if (tl_card_number_is_in(text))
        return tl_why_field(why, TL_ERR_USAGE, "text", TL_NO_CARD_NUMBERS);
    begin(&a, ws, target, why);
    if (a.status == TL_OK)
        add_note(&a, text, sink);
    return tl_act_free(&a);
}
