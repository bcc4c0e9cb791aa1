/* Tables signer and self_service, which are filled from receipts. */
#include "signers.h"
#include "table.h"

#include "base/mem.h"
#include "client/requests.h"

#include "tl/receipt.h"
#include "tl/stored_values.h"

#define STEP 512u /* also in the query */

struct envelope {
    char key[2 * sizeof(struct tl_pubkey) + 1];
    uint64_t sequence;
    size_t entries;
    bool by_portal;
};

struct item {
    int64_t leaf;
    int64_t height;
    bool party;
    struct envelope envelope;
};

struct wanted {
    struct item item[STEP];
    size_t count;
};

/* clang-format off */
#define UNSIGNED(table, test) \
    "SELECT t.leaf, (SELECT l.height FROM leaf l WHERE l.leaf = t.leaf), (SELECT c.party FROM" \
    " case_now c WHERE c.case_id = t.case_id) FROM " table " t WHERE t.leaf >= ? AND " test \
    " = (SELECT member FROM progress) AND NOT EXISTS (SELECT 1 FROM signer g WHERE g.leaf = t.leaf)"
#define CHOSEN \
    "(SELECT l.type FROM leaf l WHERE l.leaf = t.leaf) IN ('PLAN_CHOSEN', 'PLAN_CHANGE'," \
    " 'PLAN_CUSTOM', 'SETTLEMENT_CHOSEN')"
static const char missing[] =
    UNSIGNED("contact", TL_BOOK_BY_A_PERSON " AND t.author") " UNION ALL "
    UNSIGNED("promise", "(t.kind = 'promise' OR " CHOSEN ") AND t.party") " ORDER BY 1 LIMIT 512";
/* clang-format on */

/* A node refuses receipts of a case that the member no longer has, and logs the attempt. */
static enum tl_status envelope_of(struct tl_casebook *book, const struct item *item,
                                  struct envelope *out, struct tl_why *why)
{
    const struct tl_leaf_query query = {(uint64_t)item->leaf};
    struct tl_authorship author;
    struct tl_author signer;
    struct tl_receipt receipt;
    struct tl_blob blob;
    const enum tl_status status =
        item->party ? tl_ask_receipt(book->client, &query, &blob, why) : TL_ERR_DENIED;

    *out = (struct envelope){.key = TL_PORTFOLIO_UNKNOWN,
                             .entries = status == TL_ERR_PRUNED ? STEP : 1};
    if (status != TL_OK)
        return status == TL_ERR_PRUNED || status == TL_ERR_DENIED ? TL_OK : status;
    if (tl_record_decode(&tl_receipt_record, &receipt, blob.bytes) != TL_OK ||
        !tl_list_next(&receipt.authorship, &tl_authorship_record, &author))
        return tl_why_set(why, TL_ERR_ENCODING, "the node's receipt names no author");
    tl_hex(out->key, tl_bytes(author.author.b, sizeof author.author.b));
    out->sequence = author.sequence;
    out->entries = author.count;
    out->by_portal = tl_genesis_author(book->names, &author.author, &signer) &&
                     (signer.rights & TL_RIGHT_PORTAL) != 0;
    return TL_OK;
}

/* An envelope's entries are neighbors in one block, so two of them vouch for all between.  Sets
 * *last to an item from `first` on that has the same envelope. */
static enum tl_status find_run(struct tl_casebook *book, const struct wanted *wanted, size_t first,
                               size_t *last, struct envelope *found, struct tl_why *why)
{
    enum tl_status status = envelope_of(book, &wanted->item[first], found, why);
    size_t more = 0;

    while (status == TL_OK && first + more + 1 < wanted->count && more + 1 < found->entries &&
           wanted->item[first + more + 1].height == wanted->item[first].height)
        more++;
    for (; status == TL_OK && more > 0; more /= 2) {
        struct envelope other;

        status = envelope_of(book, &wanted->item[first + more], &other, why);
        if (other.sequence == found->sequence && strcmp(other.key, found->key) == 0)
            break;
    }
    *last = first + more;
    return status;
}

static enum tl_status find_all(struct tl_casebook *book, struct wanted *wanted, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t at = 0, last = 0; status == TL_OK && at < wanted->count;) {
        struct envelope found;

        status = find_run(book, wanted, at, &last, &found, why);
        for (; at <= last; at++)
            wanted->item[at].envelope = found;
    }
    return status;
}

static void put_all(struct tl_casebook *book, const struct wanted *wanted)
{
    tl_db_begin(book->db);
    for (size_t i = 0; i < wanted->count; i++) {
        const struct tl_cell cells[] = {tl_cell_int(wanted->item[i].leaf),
                                        tl_cell_text(wanted->item[i].envelope.key)};

        TL_BOOK_RUN(book, "INSERT INTO signer (leaf, key) VALUES (?, ?) ON CONFLICT DO NOTHING",
                    cells);
        if (wanted->item[i].envelope.by_portal)
            tl_db_put(book->db, "INSERT INTO self_service (leaf) VALUES (?) ON CONFLICT DO NOTHING",
                      cells, 1);
    }
    tl_db_script(book->db, "COMMIT");
}

/* The node is asked first, because a server must have no transaction open meanwhile. */
enum tl_status tl_book_signers_step(struct tl_casebook *book, bool *more, struct tl_why *why)
{
    const struct tl_cell from = tl_cell_int((int64_t)book->signers_next);
    struct wanted *wanted = tl_mem_new(1, sizeof *wanted);
    enum tl_status status;

    TL_EACH_ROW (row, book->db, missing, TL_VALUES(from, from)) {
        wanted->item[wanted->count++] = (struct item){.leaf = row->cell[0].number,
                                                      .height = row->cell[1].number,
                                                      .party = row->cell[2].number != 0};
        if (wanted->count >= STEP)
            break;
    }
    status = find_all(book, wanted, why);
    if (status == TL_OK && wanted->count > 0)
        put_all(book, wanted);
    if (status == TL_OK)
        status = tl_db_status(book->db, why);
    *more = status == TL_OK && wanted->count == STEP;
    if (status == TL_OK)
        book->signers_next = *more ? (uint64_t)wanted->item[STEP - 1].leaf + 1 : book->next;
    tl_mem_free(wanted);
    return tl_why_wrap(why, status, "cannot find out who recorded the calls");
}

/* From the start, because another program may have rebuilt the database. */
enum tl_status tl_book_signers(struct tl_casebook *book, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    book->signers_next = 0;
    for (bool more = true; more;)
        status = tl_book_signers_step(book, &more, why);
    return status;
}

static bool is_own(struct tl_casebook *book, struct tl_bytes id)
{
    const struct tl_cell cell = {.kind = TL_CELL_TEXT, .bytes = id};

    return tl_db_number(book->db, "SELECT 1 FROM progress WHERE member = ?", &cell, 1, 0) == 1;
}

/* The keys are copied first, because the members may change with the node's next answer. */
enum tl_status tl_book_self_service(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_sequence_query query[TL_MEMBER_KEYS_MAX];
    struct tl_sequence_reply reply = {.recorded = 0};
    struct tl_member member = {.roles = 0};
    struct tl_member_key key;
    enum tl_status status = TL_OK;
    size_t count = 0;

    for (uint32_t i = 0; tl_genesis_member(book->names, i, &member); i++)
        if (is_own(book, member.id))
            break;
    while (tl_list_next(&member.keys, &tl_member_key_record, &key))
        if ((key.rights & TL_RIGHT_PORTAL) != 0)
            query[count++] = (struct tl_sequence_query){.key = key.key};
    for (size_t i = 0; status == TL_OK && reply.recorded == 0 && i < count; i++)
        status = tl_ask_sequence(book->client, &query[i], &reply, why);
    return status == TL_OK && reply.recorded != 0 ? tl_book_signers(book, why) : status;
}

const struct tl_table tl_table_signer = {.tables = TL_BOOK_SIGNER_TABLE};
