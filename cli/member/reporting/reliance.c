/* Matches open debts with the log's publications: before rules 16 the state names no publisher. */
#include "reliance.h"

#include "table.h"

#include "base/mem.h"

#include "tl/policy.h"

#define HEX_BYTES (2u * TL_HASH_BYTES + 1u)

struct reliance_search {
    struct tl_casebook *book;
    struct tl_json *versions; /* by hash: policy, version and the first publisher */
    struct tl_json *own;      /* by hash and member: it published that version too */
    struct tl_json *places;   /* by hash and owner: the row */
    struct tl_json *rows;
    struct tl_policy *policy;
    uint8_t *bytes;
};

/* False: the body is not a sound policy's. */
static bool body_read(struct reliance_search *f, struct tl_bytes text, char hash_hex[HEX_BYTES])
{
    struct tl_json *body = tl_json_try(text);
    const char *hex = tl_json_get_str(body, "policy");
    const struct tl_bytes bytes = tl_bytes(f->bytes, strlen(hex) / 2u);
    const bool sound = bytes.len <= TL_POLICY_BYTES_MAX && tl_unhex(f->bytes, bytes.len, hex) &&
                       tl_policy_decode(f->policy, bytes) == TL_OK;
    struct tl_hash hash;

    if (sound) {
        tl_policy_hash(&hash, bytes);
        tl_hex(hash_hex, tl_bytes(hash.b, sizeof hash.b));
    }
    tl_json_free(body);
    return sound;
}

static bool publication_take(struct reliance_search *f, const struct tl_db_row *row)
{
    char author[TL_MEMBER_ID_MAX + 1];
    char key[HEX_BYTES + sizeof author];

    if (!body_read(f, tl_row_bytes(row, "body"), key)) {
        tl_book_unreadable(f->book, "a", "publication");
        return false;
    }
    TL_FORMAT(author, "%.*s", (int)tl_row_bytes(row, "author").len,
              (const char *)tl_row_bytes(row, "author").ptr);
    if (tl_json_get(f->versions, key) == NULL) {
        struct tl_json *version =
            TL_OBJECT(TL_STR("policy", f->policy->name), TL_INT("version", f->policy->version),
                      TL_STR("publisher", author));

        tl_json_set(f->versions, key, version);
    }
    TL_FORMAT_INTO(key + HEX_BYTES - 1u, sizeof author, "%s", author);
    tl_json_set_bool(f->own, key, true);
    return true;
}

static struct tl_json *row_new(struct tl_bytes owner, const struct tl_json *version)
{
    return TL_OBJECT(TL_BYTES("owner", owner), TL_STR("policy", tl_json_get_str(version, "policy")),
                     TL_INT("version", tl_json_get_int(version, "version")),
                     TL_STR("publisher", tl_json_get_str(version, "publisher")),
                     TL_INT("debts", 0));
}

static bool debt_take(struct reliance_search *f, const struct tl_db_row *from)
{
    const struct tl_bytes owner = tl_row_bytes(from, "owner");
    char key[HEX_BYTES + TL_MEMBER_ID_MAX + 1];
    const struct tl_json *version;
    struct tl_json *row;
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(from, "record")) != TL_OK) {
        tl_book_unreadable(f->book, "a", "case");
        return false;
    }
    tl_hex(key, tl_bytes(c.policy.b, sizeof c.policy.b));
    version = tl_json_get(f->versions, key);
    TL_FORMAT_INTO(key + HEX_BYTES - 1u, TL_MEMBER_ID_MAX + 1, "%.*s", (int)owner.len,
                   (const char *)owner.ptr);
    if (version == NULL || tl_json_get(f->own, key) != NULL)
        return true;
    if (tl_json_get(f->places, key) == NULL) {
        row = row_new(owner, version);
        tl_json_add(f->rows, tl_json_keep(row));
        tl_json_set(f->places, key, row);
    }
    row = tl_json_keep(tl_json_get(f->places, key));
    tl_json_raise(row, "debts", 1);
    tl_json_free(row);
    return true;
}

struct tl_json *tl_book_reliance(struct tl_casebook *book)
{
    struct reliance_search f = {.book = book,
                                .versions = tl_json_object(),
                                .own = tl_json_object(),
                                .places = tl_json_object(),
                                .rows = tl_json_array(),
                                .policy = tl_mem_new(1, sizeof *f.policy),
                                .bytes = tl_mem_new(TL_POLICY_BYTES_MAX, 1)};

    TL_EACH_ROW (row, book->db,
                 "SELECT author, body FROM leaf WHERE case_id IS NULL AND type = 'POLICY_PUBLISH'"
                 " AND void = 0 AND author IS NOT NULL ORDER BY leaf",
                 NULL, 0)
        if (!publication_take(&f, row))
            break;
    TL_EACH_ROW (from, book->db,
                 "SELECT owner, record FROM case_now WHERE party <> 0 AND ended = 0"
                 " ORDER BY owner, strategy",
                 NULL, 0)
        if (!debt_take(&f, from))
            break;
    tl_json_free(f.versions);
    tl_json_free(f.own);
    tl_json_free(f.places);
    tl_mem_free(f.policy);
    tl_mem_free(f.bytes);
    return f.rows;
}
