/* Table account: what the members' accounts come to.
 *
 * No leaf says what it posts, so the node is asked for the sums, each time the ledger has grown.
 * `progress` says as of which leaf and height they are: accounts_next, accounts_height. */
#include "private.h"
#include "schema.h"

#include "tl/books.h"

#include "base/mem.h"
#include "client/requests.h"
#include "show/show.h"

struct accounts {
    struct tl_account *at;
    size_t count;
    bool whole; /* and no sum is longer than a number of the book */
};

static bool fits(const struct tl_account *account)
{
    return account->debit_hi == 0 && account->debit_lo <= INT64_MAX && account->credit_hi == 0 &&
           account->credit_lo <= INT64_MAX;
}

bool tl_book_put_account(struct tl_casebook *book, const struct tl_account *account)
{
    char books[TL_BOOKS_NAME];
    const struct tl_cell cells[] = {
        tl_cell_int((int64_t)account->currency << 16 | account->account << 8 | account->member),
        tl_cell_int(account->currency),
        tl_cell_text(tl_name_of(&tl_account_names, account->account)),
        tl_cell_text(tl_show_books(books, book->names, account->member)),
        tl_cell_int((int64_t)account->debit_lo),
        tl_cell_int((int64_t)account->credit_lo)};

    if (!fits(account))
        return false;
    TL_BOOK_RUN(book,
                "INSERT INTO account (place, currency, account, member, debit_minor, credit_minor)"
                " VALUES (?, ?, ?, ?, ?, ?)",
                cells);
    return true;
}

void tl_book_end_accounts(struct tl_casebook *book, bool whole)
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)book->next),
                                    whole ? tl_cell_int((int64_t)book->height)
                                          : tl_cell_text(NULL)};

    if (!whole)
        tl_db_script(book->db, "DELETE FROM account");
    TL_BOOK_RUN(book, "UPDATE progress SET accounts_next = ?, accounts_height = ?", cells);
}

static enum tl_status ask_accounts(struct tl_casebook *book, struct accounts *out,
                                   struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_ask_totals(book->client, &list, why);

    if (status != TL_OK)
        return status;
    /* A list that is full may have been cut off. */
    out->whole = list.pairs.count < TL_API_PAGE_MAX;
    out->at = tl_mem_new(list.pairs.count + 1u, sizeof *out->at);
    while (tl_list_next(&list.pairs, &tl_pair_record, &pair))
        if (tl_record_decode(&tl_account_record, &out->at[out->count], pair.value) == TL_OK)
            out->count++;
        else
            tl_book_unreadable(book, "an", "account");
    return tl_db_status(book->db, why);
}

/* Another program may have gone on meanwhile: it renews them too. */
static enum tl_status put_accounts(struct tl_casebook *book, const struct accounts *accounts,
                                   struct tl_why *why)
{
    uint64_t next = book->next;
    bool whole = accounts->whole;
    enum tl_status status = tl_book_begin(book, why);

    if (status != TL_OK)
        return status;
    if (book->next == next) {
        tl_db_script(book->db, "DELETE FROM account");
        for (size_t i = 0; i < accounts->count && whole; i++)
            whole = tl_book_put_account(book, &accounts->at[i]);
        tl_book_end_accounts(book, whole);
    }
    return tl_book_commit(book, why);
}

/* The answer does not say when it was true: it was as of the book's last leaf, if the ledger has
 * no other one afterwards. */
enum tl_status tl_book_accounts(struct tl_casebook *book, bool *level, struct tl_why *why)
{
    struct accounts accounts = {NULL, 0, false};
    struct tl_node_status now = {0};
    enum tl_status status;

    *level = tl_db_number(book->db, "SELECT 1 FROM progress WHERE accounts_next = next", NULL, 0,
                          0) == 1;
    if (*level)
        return tl_db_status(book->db, why);
    status = ask_accounts(book, &accounts, why);
    if (status == TL_OK)
        status = tl_ask_status(book->client, &now, why);
    *level = status == TL_OK && now.log_size == book->next;
    if (*level) {
        book->height = now.height;
        status = put_accounts(book, &accounts, why);
    }
    tl_mem_free(accounts.at);
    return status;
}

int64_t tl_casebook_accounts(struct tl_casebook *book)
{
    return tl_db_number(book->db,
                        "SELECT accounts_height FROM progress WHERE accounts_height IS NOT NULL",
                        NULL, 0, -1);
}

const struct tl_table tl_table_account = {
    /* place: currency, account and member, as the ledger sorts them. */
    .tables = "CREATE TABLE account (place INTEGER PRIMARY KEY, currency INTEGER NOT NULL,"
              " account TEXT NOT NULL, member TEXT NOT NULL, debit_minor INTEGER NOT NULL,"
              " credit_minor INTEGER NOT NULL);"};
