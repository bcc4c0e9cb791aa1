/* Finds in the bank register the trust account's balance, and why it differs from the ledger. */
#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"

#include "tl/basics.h"

#define WEEKEND_DAYS 3 /* a statement may end so long before the month does */

struct tl_json *tl_trust_row(const struct tl_trust *t, struct tl_json *rows, const char *what,
                             const char *about, int64_t minor)
{
    struct tl_json *row;

    if (minor == 0)
        return NULL;
    row = TL_OBJECT(TL_STR("what", what));
    tl_json_set_given(row, "about", about);
    tl_json_set_int(row, "amount_minor", minor);
    tl_json_set_int(row, "currency", t->currency);
    tl_json_add(rows, row);
    return row;
}

void tl_trust_item_add(struct tl_trust *t, const struct tl_id *id, int64_t minor)
{
    TL_APPEND(t->item, t->items, t->item_cap, (struct tl_trust_item){*id, minor});
}

/* Every query takes the currency, the account twice, and the month's last day. */
#define OF_ACCOUNT " currency = ? AND (? = '' OR account = ?) AND "

static struct tl_json *rows_of(const struct tl_trust *t, const char *sql)
{
    return tl_db_json_rows(t->records->db, sql,
                           TL_VALUES(t->currency, t->account, t->account, t->last));
}

/* ---- the account ---- */

static enum tl_status choose_account(struct tl_trust *t)
{
    const char *wanted = t->request->account != NULL ? t->request->account : "";
    struct tl_json *rows = rows_of(t, "SELECT DISTINCT account FROM bank_period WHERE" OF_ACCOUNT
                                      "from_on <= ? AND account <> ''");
    const size_t all = tl_json_count(rows);
    size_t found = 0;

    for (size_t i = 0; i < all; i++) {
        const char *account = tl_json_get_str(tl_json_at(rows, i), "account");
        const size_t len = strlen(account);

        if (len < strlen(wanted) || strcmp(account + len - strlen(wanted), wanted) != 0)
            continue;
        found++;
        if (all > 1)
            TL_COPY(t->account, account);
    }
    tl_json_free(rows);
    if (found > 1)
        return tl_why_field(t->why, TL_ERR_USAGE, "account",
                            "the bank files are of several accounts; give the last digits of the "
                            "trust account");
    if (found == 0 && wanted[0] != '\0')
        return tl_why_field(t->why, TL_ERR_USAGE, "account",
                            "no bank file is of an account whose number ends like that");
    return TL_OK;
}

enum tl_status tl_trust_bank_open(struct tl_trust *t)
{
    const struct tl_json *row;
    struct tl_json *rows;
    enum tl_status status;

    t->files_from = TL_DATE_NONE;
    status = choose_account(t);
    if (status != TL_OK)
        return status;
    rows = rows_of(t, "SELECT min(from_on) AS since, max(to_on) AS reach FROM bank_period"
                      " WHERE" OF_ACCOUNT "from_on <= ?");
    if (tl_json_get_int(tl_json_at(rows, 0), "reach") >= t->first)
        t->files_from = (int32_t)tl_json_get_int(tl_json_at(rows, 0), "since");
    tl_json_free(rows);
    rows = rows_of(t, "SELECT to_on, closing_minor FROM bank_period WHERE" OF_ACCOUNT
                      "to_on <= ? AND balanced <> 0 ORDER BY to_on DESC, from_on DESC LIMIT 1");
    row = tl_json_at(rows, 0);
    if (row != NULL && tl_json_get_int(row, "to_on") >= t->last - WEEKEND_DAYS) {
        tl_json_set_int(t->head, "bank_minor", tl_json_get_int(row, "closing_minor"));
        tl_json_set_str(t->head, "bank_from", "files");
    }
    tl_json_free(rows);
    return tl_db_status(t->records->db, t->why);
}

/* ---- receipts ---- */

/* A share has the sign of its entry. */
static void explain_receipts(struct tl_trust *t)
{
    struct tl_json *rows =
        rows_of(t, "SELECT s.case_id, CASE WHEN e.amount_minor < 0 THEN -abs(s.amount_minor) ELSE"
                   " abs(s.amount_minor) END AS minor FROM bank_share s JOIN bank_entry e ON e.id ="
                   " s.entry WHERE" OF_ACCOUNT
                   "booked_on <= ? AND s.choice = 0 AND state IN ('posted', 'recorded')");
    struct tl_json *net = rows_of(t, "SELECT amount_minor FROM bank_entry WHERE" OF_ACCOUNT
                                     "booked_on <= ? AND state IN ('posted', 'recorded')");
    int64_t kept = 0;

    TL_EACH_ITEM (item, rows) {
        struct tl_id id;

        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(item, "case_id")))
            tl_trust_item_add(t, &id, -tl_json_get_int(item, "minor"));
        kept -= tl_json_get_int(item, "minor");
    }
    TL_EACH_ITEM (each, net)
        kept += tl_json_get_int(each, "amount_minor");
    TL_SORT(t->item, t->items, tl_id_order);
    for (size_t i = 0; i < t->items;) {
        const struct tl_id id = t->item[i].id;
        struct tl_json *row;
        int64_t ahead = 0;

        for (; i < t->items && tl_id_order(&t->item[i].id, &id) == 0; i++)
            ahead += t->item[i].minor;
        row = tl_trust_row(t, t->differences,
                           ahead > 0 ? "Recorded, but not at the bank yet"
                                     : "At the bank, but not in the register yet",
                           NULL, -ahead);
        if (row != NULL) {
            tl_json_set(row, "case", tl_json_hex(tl_bytes(id.b, TL_ID_BYTES)));
            tl_casebook_own(t->book, row);
        }
    }
    (void)tl_trust_row(t, t->differences, "Fees taken from deposits", NULL, kept);
    tl_json_free(rows);
    tl_json_free(net);
}

/* ---- money that belongs to no debt ---- */

/* Claims the first entry after that day which takes out the amount. */
static bool claim(const struct tl_json *loose, bool *claimed, int64_t minor, int32_t after)
{
    for (size_t i = 0; i < tl_json_count(loose); i++) {
        const struct tl_json *row = tl_json_at(loose, i);

        if (!claimed[i] && tl_json_get_int(row, "amount_minor") == -minor &&
            tl_json_get_int(row, "booked_on") > after) {
            claimed[i] = true;
            return true;
        }
    }
    return false;
}

static void explain_payouts(struct tl_trust *t, const struct tl_json *loose, bool *claimed)
{
    static const char *const words[2][2] = {
        {"Remittance sent, but not recorded yet", "Remittance recorded, but not cleared yet"},
        {"Commission moved before the remittance", "Commission not moved out yet"}};

    for (size_t i = 0; i < t->payouts * 2u; i++) {
        const struct tl_trust_payout *p = &t->payout[i / 2u];
        const int64_t minor = p->minor[i % 2u];
        const bool recorded = p->settled_on <= t->last;

        if (minor == 0 || p->settled_on < t->files_from)
            continue;
        if (claim(loose, claimed, minor, p->after) != recorded)
            (void)tl_trust_row(t, t->differences,
                               minor > 0 ? words[i % 2u][recorded]
                                         : "Your own money for returned payments",
                               p->about, recorded ? minor : -minor);
    }
}

int64_t tl_trust_bank_explain(struct tl_trust *t)
{
    struct tl_json *loose =
        rows_of(t, "SELECT booked_on, amount_minor, state FROM (SELECT currency, account,"
                   " booked_on, amount_minor, state FROM bank_entry WHERE state NOT IN ('posted',"
                   " 'recorded') UNION ALL SELECT currency, account, booked_on, amount_minor, 'out'"
                   " FROM bank_spent) AS loose WHERE" OF_ACCOUNT
                   "booked_on <= ? ORDER BY booked_on, amount_minor");
    bool *claimed = tl_mem_new(tl_json_count(loose) + 1u, sizeof *claimed);
    int64_t waiting = 0;
    int64_t earlier = 0;

    if (t->files_from != TL_DATE_NONE) {
        explain_receipts(t);
        explain_payouts(t, loose, claimed);
    }
    for (size_t i = 0; i < tl_json_count(loose); i++) {
        const struct tl_json *row = tl_json_at(loose, i);
        const int64_t minor = claimed[i] ? 0 : tl_json_get_int(row, "amount_minor");
        const bool out = tl_json_has_str(row, "state", "out");

        if (!out && !tl_json_has_str(row, "state", "aside"))
            waiting += minor;
        else if (tl_json_get_int(row, "booked_on") < t->first)
            earlier += minor;
        else
            (void)tl_trust_row(t, t->differences, out ? "Other money out" : "Set aside",
                               TL_DATE((int32_t)tl_json_get_int(row, "booked_on")), minor);
    }
    if (t->files_from != TL_DATE_NONE)
        (void)tl_trust_row(t, t->differences, "Other entries of earlier months", NULL, earlier);
    tl_mem_free(claimed);
    tl_json_free(loose);
    return waiting;
}
