/* Keeps which accounts and days the register has seen, and which held files a person accepted. */
#include "bank_session.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "base/today.h"

#include <stdio.h>
#include <string.h>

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
        (void)snprintf(out, TL_ACCOUNT_WORDS, "ending in %.4s", text + account.len - 4);
    else
        (void)snprintf(out, TL_ACCOUNT_WORDS, "'%.*s'",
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

struct looking {
    const char *account;
    bool found;
};

static bool take_account(void *host, const struct tl_db_row *row)
{
    struct looking *l = host;

    l->found = tl_bank_account_same(l->account, (const char *)row->cell[0].bytes.ptr);
    return !l->found;
}

const char *tl_bank_session_new_account(struct tl_bank_session *b, const struct tl_bank_file *file)
{
    if (tl_bank_is_report(tl_bank_format_name(file->format)))
        return NULL;
    for (size_t i = 0; i < file->statements && b->knows_accounts; i++) {
        struct looking l = {.account = file->statement[i].account};

        if (l.account[0] == '\0' ||
            (i > 0 && strcmp(l.account, file->statement[i - 1u].account) == 0))
            continue;
        tl_db_each(b->records->db, "SELECT DISTINCT account FROM bank_period WHERE account <> ''",
                   NULL, 0, &(struct tl_db_visitor){take_account, &l});
        if (!l.found)
            return l.account;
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
    const struct tl_cell cell = file_cell(&hash, &input->file);

    return input->file.lines > 0 &&
           tl_db_number(b->records->db, "SELECT 1 FROM bank_accepted WHERE file_hash = ?", &cell, 1,
                        0) == 1;
}

static void keep_acceptance(struct tl_bank_session *b, const struct tl_bank_input *input)
{
    struct tl_hash hash;
    const struct tl_cell cells[] = {file_cell(&hash, &input->file), tl_cell_text(input->held),
                                    tl_cell_text(tl_bank_session_who(b)), tl_cell_int(tl_now_s())};

    tl_db_put(b->records->db,
              "INSERT INTO bank_accepted VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", cells, 4);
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
        const struct tl_cell cells[] = {tl_cell_text(s->account),
                                        tl_cell_int(s->currency),
                                        tl_cell_int(s->from_on),
                                        tl_cell_int(s->to_on),
                                        tl_cell_int(balanced),
                                        tl_cell_int(balanced ? s->opening_minor : 0),
                                        tl_cell_int(balanced ? s->closing_minor : 0)};

        if (s->from_on != TL_DATE_NONE && s->to_on != TL_DATE_NONE)
            tl_db_put(b->records->db,
                      "INSERT INTO bank_period VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                      cells, TL_COUNT(cells));
    }
}

/* ---- gaps ---- */

static bool warn_of_gap(void *host, const struct tl_db_row *row)
{
    const struct tl_bank_session *b = host;
    const struct tl_bytes account = row->cell[0].bytes;
    char words[TL_ACCOUNT_WORDS];

    tl_warn(tl_workspace_listener(b->ws), "gap",
            "entries are missing between %s and %s%s%s: the balances do not join",
            TL_DATE((int32_t)row->cell[2].number), TL_DATE((int32_t)row->cell[1].number),
            account.len > 0 ? " for the account " : "",
            account.len > 0 ? tl_bank_account_words(words, account) : "");
    return true;
}

#define SAME_ACCOUNT " FROM bank_period q WHERE q.account = p.account AND q.currency = p.currency"

/* A statement joins if an earlier one overlaps it, or closes with the balance that it opens with.
 * Without MATERIALIZED, SQLite works out `reach` again for each row that it is compared with. */
void tl_bank_session_warn_of_gaps(struct tl_bank_session *b)
{
    const struct tl_cell days = tl_cell_int(GAP_DAYS);

    tl_db_each(b->records->db,
               "WITH p AS MATERIALIZED (SELECT p.*, (SELECT q.to_on" SAME_ACCOUNT
               " AND q.from_on < p.from_on ORDER BY q.to_on DESC LIMIT 1) AS reach FROM"
               " bank_period p WHERE p.to_on + ? >= (SELECT max(to_on) FROM bank_period) AND"
               " p.balanced <> 0) SELECT DISTINCT account, from_on, reach FROM p WHERE"
               " reach < from_on AND EXISTS (SELECT 1" SAME_ACCOUNT " AND q.to_on = p.reach AND"
               " q.balanced <> 0) AND NOT EXISTS (SELECT 1" SAME_ACCOUNT " AND q.to_on >= p.reach"
               " AND q.balanced <> 0 AND q.closing_minor IN (SELECT r.opening_minor FROM"
               " bank_period r WHERE r.account = p.account AND r.currency = p.currency AND"
               " r.from_on = p.from_on) AND q.to_on < p.from_on) ORDER BY account, from_on",
               &days, 1, &(struct tl_db_visitor){warn_of_gap, b});
}
