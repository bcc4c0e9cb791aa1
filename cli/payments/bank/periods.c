/* Keeps which accounts and days the register has seen, and which held files a person accepted. */
#include "bank_session.h"

#include "base/tell.h"
#include "base/today.h"

/* A gap that nobody has filled by then is no news. */
#define GAP_DAYS    90
#define ACCOUNT_MAX 80u

/* ---- accounts ---- */

const char *tl_bank_account_words(char out[TL_ACCOUNT_WORDS], struct tl_bytes account)
{
    const char *text = account.len > 0 ? (const char *)account.ptr : "";
    size_t digits = 0;

    for (size_t i = 0; i < account.len; i++)
        digits += text[i] >= '0' && text[i] <= '9';
    if (digits >= 4)
        TL_FORMAT_INTO(out, TL_ACCOUNT_WORDS, "ending in %.4s", text + account.len - 4);
    else
        tl_shorten(out, TL_ACCOUNT_WORDS, "'%.*s'",
                   (int)(account.len < ACCOUNT_MAX ? account.len : ACCOUNT_MAX), text);
    return out;
}

/* The digits behind its last separator, without leading zeros. */
static void digits_of(char out[ACCOUNT_MAX], const char *account)
{
    const char *slash = strrchr(account, '/');
    size_t len = 0;

    for (const char *at = slash != NULL && strlen(slash) > 4 ? slash : account; *at != '\0'; at++)
        if (*at >= '0' && *at <= '9' && (len > 0 || *at != '0') && len + 1u < ACCOUNT_MAX)
            out[len++] = *at;
    out[len] = '\0';
}

/* An IBAN has the national number inside it; a download may show only the last four digits. */
static bool has_number(const char *whole, const char *part)
{
    const size_t len = strlen(part);

    if (len < 4 || len >= strlen(whole))
        return len >= 4 && strcmp(whole, part) == 0;
    return len >= 7 ? strstr(whole, part) != NULL : strcmp(whole + strlen(whole) - len, part) == 0;
}

bool tl_bank_account_same(const char *a, const char *b)
{
    char x[ACCOUNT_MAX];
    char y[ACCOUNT_MAX];

    digits_of(x, a);
    digits_of(y, b);
    return strcmp(a, b) == 0 || has_number(x, y) || has_number(y, x);
}

const char *tl_bank_session_new_account(struct tl_bank_session *b, const struct tl_bank_file *file)
{
    if (tl_bank_is_report(tl_bank_format_name(file->format)))
        return NULL;
    for (size_t i = 0; i < file->statements && b->knows_accounts; i++) {
        const char *account = file->statement[i].account;
        bool found = false;

        if (account[0] == '\0' || (i > 0 && strcmp(account, file->statement[i - 1u].account) == 0))
            continue;
        TL_EACH_ROW (row, b->records->db,
                     "SELECT DISTINCT account FROM bank_period WHERE account <> ''", NULL, 0) {
            found = tl_bank_account_same(account, (const char *)tl_row_bytes(row, "account").ptr);
            if (found)
                break;
        }
        if (!found)
            return account;
    }
    return NULL;
}

/* ---- files ---- */

/* By its entries, so that saving it again changes nothing. */
static struct tl_cell file_cell(struct tl_hash *out, const struct tl_bank_file *file)
{
    struct tl_hasher hasher;

    tl_hasher_init(&hasher);
    for (size_t i = 0; i < file->lines; i++) {
        tl_bank_line_hash(out, file->statement[file->line[i].statement].account, &file->line[i]);
        tl_hasher_put(&hasher, tl_bytes(out->b, TL_HASH_BYTES));
    }
    tl_hasher_done(&hasher, out);
    return tl_cell_blob(tl_bytes(out->b, TL_HASH_BYTES));
}

bool tl_bank_session_was_accepted(struct tl_bank_session *b, const struct tl_bank_input *input)
{
    struct tl_hash hash;

    return input->file.lines > 0 &&
           tl_db_number(b->records->db, "SELECT 1 FROM bank_accepted WHERE file_hash = ?",
                        TL_VALUES(file_cell(&hash, &input->file)), 0) == 1;
}

static void keep_acceptance(struct tl_bank_session *b, const struct tl_bank_input *input)
{
    struct tl_hash hash;

    tl_db_put(
        b->records->db, "INSERT INTO bank_accepted VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
        TL_VALUES(file_cell(&hash, &input->file), input->held, tl_bank_session_who(b), tl_now_s()));
}

void tl_bank_session_keep_periods(struct tl_bank_session *b, const struct tl_bank_input *input)
{
    if (input->accepted)
        keep_acceptance(b, input);
    if (tl_bank_is_report(tl_bank_format_name(input->file.format)))
        return;
    for (size_t i = 0; i < input->file.statements; i++) {
        const struct tl_bank_statement *s = &input->file.statement[i];
        const bool balanced = s->has_opening && s->has_closing;

        if (s->from_on != TL_DATE_NONE && s->to_on != TL_DATE_NONE)
            tl_db_put(b->records->db,
                      "INSERT INTO bank_period VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                      TL_VALUES(s->account, s->currency, s->from_on, s->to_on, balanced,
                                balanced ? s->opening_minor : 0, balanced ? s->closing_minor : 0));
    }
}

/* ---- gaps ---- */

#define SAME_ACCOUNT " FROM bank_period q WHERE q.account = p.account AND q.currency = p.currency"

/* A statement joins if an earlier one overlaps it, or closes with the balance that it opens with.
 * Without MATERIALIZED, SQLite works out `reach` again for each row that it is compared with. */
void tl_bank_session_warn_of_gaps(struct tl_bank_session *b)
{
    TL_EACH_ROW (row, b->records->db,
                 "WITH p AS MATERIALIZED (SELECT p.*, (SELECT q.to_on" SAME_ACCOUNT
                 " AND q.from_on < p.from_on ORDER BY q.to_on DESC LIMIT 1) AS reach FROM"
                 " bank_period p WHERE p.to_on + ? >= (SELECT max(to_on) FROM bank_period) AND"
                 " p.balanced <> 0) SELECT DISTINCT account, from_on, reach FROM p WHERE"
                 " reach < from_on AND EXISTS (SELECT 1" SAME_ACCOUNT " AND q.to_on = p.reach AND"
                 " q.balanced <> 0) AND NOT EXISTS (SELECT 1" SAME_ACCOUNT " AND q.to_on >= p.reach"
                 " AND q.balanced <> 0 AND q.closing_minor IN (SELECT r.opening_minor FROM"
                 " bank_period r WHERE r.account = p.account AND r.currency = p.currency AND"
                 " r.from_on = p.from_on) AND q.to_on < p.from_on) ORDER BY account, from_on",
                 TL_VALUES(GAP_DAYS)) {
        const struct tl_bytes account = tl_row_bytes(row, "account");
        char words[TL_ACCOUNT_WORDS];

        tl_warn(tl_workspace_listener(b->ws), "gap",
                "entries are missing between %s and %s%s%s: the balances do not join",
                TL_DATE((int32_t)tl_row_int(row, "reach")),
                TL_DATE((int32_t)tl_row_int(row, "from_on")),
                account.len > 0 ? " for the account " : "",
                account.len > 0 ? tl_bank_account_words(words, account) : "");
    }
}
