/* Lists the missing facts by client. */
#include "gaps.h"

#include "following.h"

#include "records/debt_facts.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include "tl/fact_answers.h"

const struct tl_column tl_fact_gap_columns[] = {
    TL_COLUMN("client", "client", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("client_name", "client", TEXT, .rank = 1),
    TL_COLUMN("case", "case", CASE, .sparse = true, .rank = 1),
    TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("fact", "fact", WORD, .rank = 1),
    TL_COLUMN("debts", "debts", NUMBER, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("messages_wait", "messages wait", NUMBER, .rank = 3),
    TL_COLUMN("reports_wait", "reports wait", NUMBER, .rank = 4),
    TL_COLUMN("deadline_on", "deadline", DATE, .sparse = true),
    TL_COLUMN("text", "what is missing", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("remedy", "what is missing, and what to do", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_fact_gaps_shape = {
    "facts",
    "Missing facts",
    {{.list = true, .empty = "No fact is missing.", .columns = tl_fact_gap_columns}}};

#define SUMS                                                                                       \
    "SELECT client, fact, currency, count(*) AS debts, CAST(sum(owed_minor) AS BIGINT) AS owed,"   \
    " CAST(sum(stops & 1) AS BIGINT) AS messages, CAST(sum((stops & 2) / 2) AS BIGINT) AS "        \
    "reports,"                                                                                     \
    " min(nullif(deadline_on, '')) AS deadline, min(case_id) AS one FROM debt_gap WHERE (? = 1 "   \
    "OR ? IN (client, case_id))"
#define BY_FACT " GROUP BY client, fact, currency ORDER BY 1, 2, 3"
#define BY_DEBT " GROUP BY client, fact, currency, case_id ORDER BY 1, 2, 9"
enum { CLIENT, FACT, CURRENCY, DEBTS, OWED, MESSAGES, REPORTS, DEADLINE, DEBT };

struct gap_lister {
    struct tl_workspace *ws;
    struct tl_json *rows;
    bool each;
};

/* An answer for all of a client's debts may not be enough, and the question must then say why. */
static const char *remedy_of(enum tl_blocker fact, const struct tl_fact_answers *known)
{
    static const char *const remedies[TL_BLOCKERS] = {
        [TL_BLOCKER_MINOR] = "No answer changes that. Correct the birth date if it is wrong",
        [TL_BLOCKER_WAS_MINOR] = "Say that you have checked that each such debt is valid",
        [TL_BLOCKER_STATUS] = "Record what is true, and say that you have checked each status",
        [TL_BLOCKER_KIND] = "Say what kind of debts they are",
        [TL_BLOCKER_DELINQUENCY] = "Say whether the due date is the first one that was missed",
        [TL_BLOCKER_INCURRED] = "Upload the file again with that date, or give it for one account",
        [TL_BLOCKER_CREDITOR] = "Name it under More options",
        [TL_BLOCKER_IDENTITY] = "Upload the file again with a column for one of them",
        [TL_BLOCKER_ITEMIZATION] = "Say which date in the file the balance is from",
        [TL_BLOCKER_TIME_LIMIT] = "The agency must adopt the state's rules, or set the time limit"};

    if (fact == TL_BLOCKER_DELINQUENCY && known->due_is_first != TL_STATED_NEITHER)
        return "The answer about the due date does not give it. Upload the file again with a "
               "column "
               "for the first delinquency, or give it for one account under More options";
    if (fact == TL_BLOCKER_ITEMIZATION && known->has_balance_date)
        return "The file lacks the date that the answer names. Choose another, or upload the file "
               "again with that date";
    return remedies[fact];
}

static void set_words(struct tl_json *row, enum tl_blocker fact, struct tl_fact_answers known)
{
    const char *sentence = tl_blocker_sentence(fact);
    TL_TEXT(remedy, "%c%s. %s.", sentence[0] - 'a' + 'A', sentence + 1, remedy_of(fact, &known));

    TL_SET(row, TL_STR("text", sentence), TL_STR("remedy", remedy));
}

static void take_row(const struct gap_lister *l, const struct tl_db_row *from)
{
    struct tl_json *row = tl_json_object();
    char client[TL_FACTS_CLIENT];
    struct tl_guest_row guest;

    tl_cell_copy(client, sizeof client, &from->cell[CLIENT]);
    tl_json_set_str(row, "client", client[0] != '\0' ? client : l->ws->key.member);
    tl_json_set_str(row, "client_name",
                    tl_guest_with_id(l->ws, client, &guest) ? guest.name
                                                            : tl_json_get_str(row, "client"));
    tl_json_set(row, "fact", tl_json_text(from->cell[FACT].bytes));
    for (enum tl_blocker fact = 0; fact < TL_BLOCKERS; fact++)
        if (tl_json_has_str(row, "fact", tl_blocker_code(fact)))
            set_words(row, fact, tl_fact_answers_of(&l->ws->records, client));
    TL_SET(row, TL_INT("debts", from->cell[DEBTS].number),
           TL_INT("currency", from->cell[CURRENCY].number),
           TL_INT("owed_minor", from->cell[OWED].number),
           TL_INT("messages_wait", from->cell[MESSAGES].number),
           TL_INT("reports_wait", from->cell[REPORTS].number));
    if (from->cell[DEADLINE].kind == TL_CELL_TEXT)
        tl_json_set(row, "deadline_on", tl_json_text(from->cell[DEADLINE].bytes));
    if (l->each) {
        tl_json_set(row, "case", tl_json_text(from->cell[DEBT].bytes));
        tl_casebook_own(&l->ws->book, row);
    }
    tl_json_add(l->rows, row);
}

static struct tl_json *list(struct gap_lister l, const char *sql, const char *client)
{
    l.rows = tl_json_array();
    TL_EACH_ROW (from, l.ws->records.db, sql,
                 TL_VALUES(client == NULL, client != NULL ? client : ""))
        take_row(&l, from);
    return l.rows;
}

struct tl_json *tl_fact_gaps(struct tl_workspace *ws, const char *client, bool waiting)
{
    return list((struct gap_lister){.ws = ws},
                waiting ? SUMS " AND stops > 0" BY_FACT : SUMS BY_FACT, client);
}

enum tl_status tl_facts_client(struct tl_workspace *ws, const char *typed,
                               char out[TL_FACTS_CLIENT], struct tl_why *why)
{
    struct tl_named_party party;

    out[0] = '\0';
    if (ws->guest != 0)
        TL_FORMAT_INTO(out, TL_FACTS_CLIENT, "%s", ws->guest_name.id);
    else if (typed == NULL || strcmp(typed, ws->key.member) == 0)
        return TL_OK;
    else if (tl_party_named(ws, tl_bytes_str(typed), &party))
        TL_FORMAT_INTO(out, TL_FACTS_CLIENT, "%s", party.id);
    else if (tl_db_number(ws->records.db, "SELECT 1 FROM label WHERE source = ? LIMIT 1",
                          TL_VALUES(typed), 0) != 0)
        tl_shorten(out, TL_FACTS_CLIENT, "%s", typed);
    else
        return tl_why_field(why, TL_ERR_NOT_FOUND, "client", "no creditor or source has that name");
    return TL_OK;
}

/* Only a host follows the facts, also those of its clients' debts. */
enum tl_status tl_facts_refresh(struct tl_workspace *ws, struct tl_why *why)
{
    const uint32_t guest = ws->guest;
    struct tl_casebook *book;
    struct tl_records *records;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status != TL_OK)
        return status;
    tl_workspace_act_for(ws, 0);
    status = tl_debts_follow(ws, why);
    tl_workspace_act_for(ws, guest);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    return status == TL_OK ? tl_workspace_records(ws, &records, why) : status;
}

enum tl_status tl_fact_gaps_show(struct tl_workspace *ws, const char *client, bool each,
                                 struct tl_sink *sink, struct tl_why *why)
{
    char key[TL_FACTS_CLIENT];
    struct tl_json *rows;
    enum tl_status status = tl_facts_refresh(ws, why);

    if (status == TL_OK)
        status = tl_facts_client(ws, client, key, why);
    if (status != TL_OK)
        return status;
    rows = list((struct gap_lister){.ws = ws, .each = each}, each ? SUMS BY_DEBT : SUMS BY_FACT,
                client != NULL || ws->guest != 0 ? key : NULL);
    status = tl_db_status(ws->records.db, why);
    return tl_emit_if_ok(status, sink, &tl_fact_gaps_shape, &rows, why);
}
