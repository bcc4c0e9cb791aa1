/* Names the entries that follow from the index of people, and sends them. */
#include "following.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/outcome.h"
#include "client/submit.h"

#include "tl/hash.h"
#include "tl/json.h"

#define BATCH        200u /* a tie can bring several records, and a block has its limit */
#define CODE_LETTERS 10u

bool tl_following_is_ok(struct tl_person_follower *f)
{
    if (f->status == TL_OK)
        f->status = tl_db_status(f->records->db, f->why);
    if (f->status == TL_OK)
        f->status = tl_db_status(f->reader.book->db, f->why);
    return f->status == TL_OK;
}

/* Two programs that saw the same make the same reference, so the contract drops one entry. */
static void name_entry(char out[TL_EXT_REF_MAX + 1u], struct tl_entry_name name)
{
    static const char letters[] = "bcdfghjkmnpqrstvwxz";
    char code[CODE_LETTERS + 1u] = "";
    struct tl_hash hash;

    tl_hash_domain(&hash, name.what, name.salt);
    for (size_t i = 0; i < CODE_LETTERS; i++)
        code[i] = letters[hash.b[i] % (sizeof letters - 1u)];
    TL_FORMAT_INTO(out, TL_EXT_REF_MAX + 1u, TL_MATCH_REF "%s-%s", name.what, code);
}

/* An entry that a full block deferred has had no effect yet. */
static bool has_had(const struct tl_person_follower *f, const struct tl_id *debt, const char *ref)
{
    return tl_db_number(f->reader.book->db,
                        "SELECT 1 FROM leaf l WHERE l.case_id = ? AND l.ref = ? AND NOT EXISTS"
                        " (SELECT 1 FROM leaf d WHERE d.leaf = l.leaf + 1 AND d.type = 'DEFERRED')",
                        TL_VALUES(TL_ID_TEXT(debt), ref), 0) != 0;
}

bool tl_following_plan(struct tl_person_follower *f, struct tl_entry entry, const void *body,
                       struct tl_entry_name name)
{
    const int32_t closed_on = f->reader.book->closed_on;
    char ref[TL_EXT_REF_MAX + 1u];
    char key[2u * TL_ID_BYTES + sizeof ref];
    struct tl_buf bytes;

    name_entry(ref, name);
    if (has_had(f, &entry.case_id, ref))
        return false;
    tl_hex(key, tl_bytes(entry.case_id.b, TL_ID_BYTES));
    (void)memcpy(key + 2u * TL_ID_BYTES, ref, sizeof ref);
    if (tl_json_get(f->planned, key) != NULL)
        return true;
    f->planned = f->planned != NULL ? f->planned : tl_json_object();
    tl_json_set_bool(f->planned, key, true);
    entry.ext_ref = tl_bytes_str(ref);
    if (entry.value_date == TL_DATE_NONE)
        entry.value_date =
            closed_on != TL_DATE_NONE && closed_on < tl_today() ? closed_on + 1 : tl_today();
    f->entry = tl_mem_grow(f->entry, &f->entry_cap, f->entries + 1u, sizeof *f->entry);
    bytes = tl_buf(f->entry[f->entries].bytes, sizeof f->entry->bytes);
    if (tl_entry_encode(&bytes, &entry, body))
        f->entry[f->entries++].len = bytes.len;
    else if (f->status == TL_OK)
        f->status = tl_why_set(f->why, TL_ERR_ENCODING, "cannot encode an entry about a person");
    return true;
}

/* Returns how many of them the ledger has taken.  It defers only those at the end. */
static size_t send_batch(struct tl_person_follower *f, const struct tl_planned_entry *entry,
                         size_t count)
{
    struct tl_submitter *submitter = NULL;
    uint64_t deferred;

    f->status = tl_submitter_open(&submitter, f->ws->client, BATCH, f->why);
    if (f->status != TL_OK)
        return 0;
    for (size_t i = 0; i < count && f->status == TL_OK; i++)
        f->status = tl_submitter_add(submitter, tl_bytes(entry[i].bytes, entry[i].len), f->why);
    if (f->status == TL_OK)
        f->status = tl_submitter_flush(submitter, f->why);
    deferred = tl_submitter_counts(submitter)->deferred;
    /* This waits until the node shows the block. */
    if (f->status == TL_OK)
        f->status =
            tl_outcome_at(f->ws->client,
                          tl_submitter_counts(submitter)->first_leaf +
                              tl_submitter_counts(submitter)->leaves - 1u,
                          &(uint16_t){0}, &(union tl_body){.person_match.debtor = 0}, f->why);
    tl_submitter_close(submitter);
    if (f->status == TL_OK && deferred >= count)
        f->status = tl_why_set(f->why, TL_ERR_FULL, "the ledger's blocks are full");
    return f->status == TL_OK ? count - (size_t)deferred : 0;
}

void tl_following_send(struct tl_person_follower *f)
{
    const size_t count = f->entries;

    f->entries = 0;
    tl_json_free(f->planned);
    f->planned = NULL;
    for (size_t at = 0; at < count && tl_following_is_ok(f);)
        at += send_batch(f, f->entry + at, count - at < BATCH ? count - at : BATCH);
    f->sent += count;
    if (count > 0 && tl_following_is_ok(f))
        f->status = tl_workspace_book(f->ws, &f->reader.book, f->why);
}
