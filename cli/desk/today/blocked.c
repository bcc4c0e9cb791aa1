/* Lists what is blocked today, by cause. */
#include "survey.h"

#include "messages/journal.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("debts", "debts", NUMBER, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 1),
    TL_COLUMN("rule", "rule", TEXT),
    TL_COLUMN("cause", "cause", TEXT, .rank = 1),
    TL_COLUMN("remedy", "remedy", TEXT, .rank = 2),
    TL_COLUMN("by_policy", "a step of the policy waits", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("setting", "a setting lifts it", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("page", "page", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_blocked_shape = {
    "blocked",
    "Blocked today",
    {{.list = true, .empty = "Nothing is blocked.", .columns = columns}}};

static void add_rows(struct tl_json *rows, const struct tl_json *cause)
{
    const struct tl_json *sums = tl_json_get(cause, "sums");
    const char *setting = tl_json_get_chars(cause, "page");
    TL_TEXT(list, "/sending/blocked/%s", tl_json_get_str(cause, "key"));

    TL_EACH_ITEM (sum, sums)
        tl_json_add(rows, TL_OBJECT(TL_INT("debts", tl_json_get_int(sum, "debts")),
                                    TL_SHARED("currency", sum),
                                    TL_INT("owed_minor", tl_json_get_int(sum, "owed_minor")),
                                    TL_SHARED("rule", cause),
                                    TL_STR("cause", tl_json_get_str(cause, "text")),
                                    TL_STR("remedy", tl_json_get_str(cause, "remedy")),
                                    TL_BOOL("by_policy", tl_json_get_bool(cause, "by_policy")),
                                    TL_BOOL("setting", setting != NULL),
                                    TL_STR("page", setting != NULL ? setting : list)));
}

enum tl_status tl_blocked_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_json *survey;
    struct tl_json *rows;
    const struct tl_json *causes;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_messages_open(ws, NULL, &records, why);
    if (status != TL_OK)
        return status;
    survey = tl_json_object();
    rows = tl_json_array();
    tl_survey_sending(survey, book, records);
    causes = tl_json_get(tl_json_get(survey, "blocked"), "causes");
    TL_EACH_ITEM (cause, causes)
        add_rows(rows, cause);
    tl_json_free(survey);
    status = tl_db_status(book->db, why);
    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &tl_blocked_shape, &rows, why);
}
