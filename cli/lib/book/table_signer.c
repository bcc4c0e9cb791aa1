/* Table signer, which is filled from receipts. */
#include "signers.h"
#include "table.h"

#include "base/mem.h"
#include "client/requests.h"

#include "tl/portfolio.h"
#include "tl/receipt.h"

#include <stdio.h>
#include <string.h>

#define COMMIT_EVERY 512u

struct wanted {
    struct {
        int64_t leaf;
        int64_t height;
    } * item;
    size_t count;
    size_t cap;
};

struct envelope {
    char key[2 * sizeof(struct tl_pubkey) + 1];
    uint64_t sequence;
    size_t entries;
};

/* clang-format off */
#define UNSIGNED(table, test) \
    "SELECT t.leaf, (SELECT l.height FROM leaf l WHERE l.leaf = t.leaf) FROM progress a CROSS JOIN " \
    table " t WHERE " test " AND NOT EXISTS (SELECT 1 FROM signer g WHERE g.leaf = t.leaf)"
static const char missing[] =
    UNSIGNED("contact", "t.author = a.member AND " TL_BOOK_BY_A_PERSON) " UNION ALL "
    UNSIGNED("promise", "t.party = a.member AND t.kind = 'promise'") " ORDER BY 1";
/* clang-format on */

static bool want(void *host, const struct tl_db_row *row)
{
    struct wanted *wanted = host;

    wanted->item = tl_mem_grow(wanted->item, &wanted->cap, wanted->count + 1, sizeof *wanted->item);
    wanted->item[wanted->count].leaf = row->cell[0].number;
    wanted->item[wanted->count++].height = row->cell[1].number;
    return true;
}

static enum tl_status envelope_of(struct tl_casebook *book, int64_t leaf, struct envelope *out,
                                  struct tl_why *why)
{
    const struct tl_leaf_query query = {(uint64_t)leaf};
    struct tl_authorship author;
    struct tl_receipt receipt;
    struct tl_blob blob;
    const enum tl_status status = tl_ask_receipt(book->client, &query, &blob, why);

    *out = (struct envelope){.key = TL_PORTFOLIO_UNKNOWN, .entries = SIZE_MAX};
    if (status != TL_OK)
        return status == TL_ERR_PRUNED ? TL_OK : status;
    if (tl_record_decode(&tl_receipt_record, &receipt, blob.bytes) != TL_OK ||
        !tl_list_next(&receipt.authorship, &tl_authorship_record, &author))
        return tl_why_set(why, TL_ERR_ENCODING, "the node's receipt names no author");
    tl_hex(out->key, tl_bytes(author.author.b, sizeof author.author.b));
    out->sequence = author.sequence;
    out->entries = author.count;
    return TL_OK;
}

/* An envelope's entries are neighbors in one block, so two of them vouch for all between.  Sets
 * *last to an item from `first` on that has the same envelope. */
static enum tl_status find_run(struct tl_casebook *book, const struct wanted *wanted, size_t first,
                               size_t *last, struct envelope *found, struct tl_why *why)
{
    enum tl_status status = envelope_of(book, wanted->item[first].leaf, found, why);
    size_t more = 0;

    while (status == TL_OK && first + more + 1 < wanted->count && more + 1 < found->entries &&
           wanted->item[first + more + 1].height == wanted->item[first].height)
        more++;
    for (; status == TL_OK && more > 0; more /= 2) {
        struct envelope other;

        status = envelope_of(book, wanted->item[first + more].leaf, &other, why);
        if (other.sequence == found->sequence && strcmp(other.key, found->key) == 0)
            break;
    }
    *last = first + more;
    return status;
}

/* The node is asked first, because a server must have no transaction open meanwhile. */
static enum tl_status add_some(struct tl_casebook *book, const struct wanted *wanted, size_t *next,
                               struct tl_why *why)
{
    struct envelope *found = tl_mem_new(COMMIT_EVERY, sizeof *found);
    size_t last[COMMIT_EVERY];
    size_t runs = 0;
    enum tl_status status = TL_OK;

    for (size_t at = *next; status == TL_OK && runs < COMMIT_EVERY && at < wanted->count;) {
        status = find_run(book, wanted, at, &last[runs], &found[runs], why);
        at = last[runs] + 1;
        runs += status == TL_OK;
    }
    tl_db_begin(book->db);
    for (size_t run = 0; run < runs; run++) {
        for (; *next <= last[run]; ++*next) {
            const struct tl_cell cells[] = {tl_cell_int(wanted->item[*next].leaf),
                                            tl_cell_text(found[run].key)};

            TL_BOOK_RUN(book, "INSERT INTO signer (leaf, key) VALUES (?, ?) ON CONFLICT DO NOTHING",
                        cells);
        }
    }
    tl_db_script(book->db, "COMMIT");
    tl_mem_free(found);
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

enum tl_status tl_book_signers(struct tl_casebook *book, struct tl_why *why)
{
    struct wanted wanted = {.item = NULL};
    enum tl_status status;

    tl_db_each(book->db, missing, NULL, 0, &(struct tl_db_visitor){want, &wanted});
    status = tl_db_status(book->db, why);
    for (size_t next = 0; status == TL_OK && next < wanted.count;)
        status = add_some(book, &wanted, &next, why);
    tl_mem_free(wanted.item);
    return tl_why_wrap(why, status, "cannot find out who recorded the calls");
}

const struct tl_table tl_table_signer = {.tables = TL_BOOK_SIGNER_TABLE};
