/* Lists the wording that states require in messages, and stores the member's changes to it. */
#include "private.h"

#include "base/today.h"
#include "result/emit.h"

#include "base/ascii.h"
#include "tl/entry.h"

#define ID_MAX 40u

#define SHOWN(KEY, RANK) TL_COLUMN(KEY, KEY, TEXT, .rank = (RANK))
#define DATA(KEY)        TL_COLUMN(KEY, KEY, TEXT, .in = TL_IN_DATA)
static const struct tl_column columns[] = {
    SHOWN("id", 1),     SHOWN("area", 2),  SHOWN("when", 2),
    SHOWN("binds", 3),  SHOWN("basis", 4), TL_COLUMN("off", "off", TEXT, .rank = 1, .sparse = true),
    SHOWN("source", 0), DATA("channels"),  DATA("product"),
    DATA("place"),      DATA("points"),    DATA("bold"),
    DATA("licensed"),   DATA("bilingual"), DATA("url"),
    DATA("read"),       DATA("note"),      DATA("text"),
    DATA("text_es"),    TL_COLUMN_END};
const struct tl_shape tl_state_rows_shape = {
    "state_wording",
    "State wording",
    {{.list = true, .empty = "No wording is known for that state.", .columns = columns}}};

static const char *const keys[] = {"when",   "binds", "channels", "product",   "place",
                                   "points", "bold",  "licensed", "bilingual", "off",
                                   "source", "note",  "text",     "text_es",   NULL};
static const struct {
    const char *key;
    const char *words;
    bool several;
} vocabulary[] = {
    {"when", "first every confirmation moved overdue charged_off barred obsolete", true},
    {"channels", "letter email text portal call", true},
    {"binds", "collectors agencies buyers creditors everybody", false},
    {"product", "any medical hospital", false},
    {"place", "front anywhere", false},
    {"points", "8 9 10 11 12 13 14 16 18", false},
    {"bold", "yes no", false},
    {"licensed", "yes no", false},
    {"bilingual", "yes no", false},
    {"off", "yes no", false}};

enum tl_status tl_state_rows_show(struct tl_workspace *ws, const char *state, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct tl_states states = {.tree = NULL};
    char area[TL_AREA_TEXT] = "";
    enum tl_status status = state != NULL ? tl_area_typed(area, state, why) : TL_OK;

    if (status == TL_OK)
        status = tl_states_open(&states, ws, why);
    if (status == TL_OK) {
        struct tl_json *all = tl_state_rows_read(states.records);
        struct tl_json *rows = tl_json_array();

        TL_EACH_MEMBER (member, all)
            if (area[0] == '\0' || tl_json_has_str(member.value, "area", area))
                tl_json_add(rows, tl_json_keep(member.value));
        tl_json_free(all);
        status = tl_emit(sink, &tl_state_rows_shape, &rows, why);
    }
    tl_json_free(states.tree);
    return status;
}

static enum tl_status check_words(const struct tl_json *row, size_t i, struct tl_why *why)
{
    const char *text = tl_json_get_str(row, vocabulary[i].key);

    while (*text != '\0') {
        const size_t len = vocabulary[i].several ? strcspn(text, " ") : strlen(text);
        TL_TEXT(word, "%.*s", (int)len, text);

        if (strchr(word, ' ') != NULL || !tl_has_word(vocabulary[i].words, word))
            return tl_why_field(why, TL_ERR_USAGE, vocabulary[i].key, "%s takes %s of: %s",
                                vocabulary[i].key, vocabulary[i].several ? "any" : "one",
                                vocabulary[i].words);
        text += len + strspn(text + len, " ");
    }
    return TL_OK;
}

/* Checks the names in braces.  Wording for a time-barred debt has only {collector}, {creditor}. */
static enum tl_status check_blanks(const struct tl_json *row, const char *key, struct tl_why *why)
{
    const char *when = tl_json_get_str(row, "when");
    const bool barred = tl_has_word(when, "barred") || tl_has_word(when, "obsolete");

    for (const char *at = strchr(tl_json_get_str(row, key), '{'); at != NULL;
         at = strchr(at + 1, '{')) {
        const struct tl_blank *blank = tl_blank_at(at);

        if (blank == NULL || (barred && blank >= tl_blanks + 2))
            return tl_why_field(
                why, TL_ERR_USAGE, key,
                "these words can have only the blanks {collector}, {creditor}%s",
                barred ? ""
                       : ", {license}, {office}, {office_phone}, {address}, "
                         "{phone}, {hours}, {contact}, {email} and the debt's, such as {balance}");
    }
    return TL_OK;
}

static enum tl_status check_row(const struct tl_json *row, struct tl_why *why)
{
    static const char *const needed[] = {"when", "text", "source"};
    enum tl_status status = check_blanks(row, "text", why);

    if (status == TL_OK)
        status = check_blanks(row, "text_es", why);
    for (size_t i = 0; i < TL_COUNT(vocabulary) && status == TL_OK; i++)
        status = check_words(row, i, why);
    for (size_t i = 0; i < TL_COUNT(needed) && status == TL_OK; i++)
        if (tl_json_get_str(row, needed[i])[0] == '\0' && !tl_json_has_str(row, "off", "yes"))
            status = tl_why_field(why, TL_ERR_USAGE, needed[i], "a row needs its %s",
                                  i == 0 ? "occasion" : needed[i]);
    return status;
}

static enum tl_status set_area(struct tl_json *row, const char *state, struct tl_why *why)
{
    const char *old = tl_json_get_chars(row, "area");
    char area[TL_AREA_TEXT];
    enum tl_status status;

    if (old != NULL && state == NULL)
        return TL_OK;
    status = tl_area_typed(area, state, why);
    if (status == TL_OK && old != NULL && strcmp(old, area) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "id", "a row for %s has that name already", old);
    tl_json_set_str(row, "area", area);
    return status;
}

/* A changed text marks the row as the member's own, and clears an unchanged Spanish text. */
static enum tl_status fill_row(struct tl_json *row, const struct tl_json *old,
                               const struct tl_json *fields, struct tl_why *why)
{
    enum tl_status status;

    tl_json_set_str(row, "id", tl_json_get_str(fields, "id"));
    tl_json_set_str(row, "binds", "collectors");
    tl_json_merge(row, old);
    status = set_area(row, tl_json_get_chars(fields, "state"), why);
    if (status == TL_OK)
        status = tl_states_take(row, fields, keys, why);
    if (status != TL_OK || tl_json_has_str(row, "text", tl_json_get_str(old, "text")))
        return status == TL_OK ? check_row(row, why) : status;
    if (tl_json_has_str(row, "text_es", tl_json_get_str(old, "text_es")))
        tl_json_set_str(row, "text_es", "");
    TL_SET(row, TL_STR("basis", "own"), TL_STR("read", TL_DATE(tl_today())), TL_STR("url", ""));
    return check_row(row, why);
}

enum tl_status tl_state_row_set(struct tl_workspace *ws, const struct tl_json *fields,
                                struct tl_sink *sink, struct tl_why *why)
{
    const char *id = tl_json_get_str(fields, "id");
    const bool standard = tl_json_get_bool(fields, "standard");
    struct tl_states states;
    struct tl_json *all = NULL;
    struct tl_json *row;
    enum tl_status status;

    if (id[0] == '\0' || strlen(id) > ID_MAX ||
        id[strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "id",
                            "a row's name has at most 40 of a-z, 0-9 and -, as in ut-credit");
    row = tl_json_object();
    status = tl_states_open(&states, ws, why);
    if (status == TL_OK)
        all = tl_state_rows_read(states.records);
    if (status == TL_OK && !standard)
        status = fill_row(row, tl_json_get(all, id), fields, why);
    else if (status == TL_OK && tl_json_get(all, id) == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "id", "no row has that name");
    if (status == TL_OK)
        status = tl_states_keep(
            &states, &(struct tl_state_item){TL_STATE_ROWS, id, standard ? NULL : row}, why);
    if (status == TL_OK)
        status = tl_state_rows_show(
            ws, tl_json_get_str(standard ? tl_json_get(all, id) : row, "area"), sink, why);
    tl_json_free(row);
    tl_json_free(all);
    tl_json_free(states.tree);
    return status;
}
