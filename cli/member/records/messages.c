/* Makes the tables of automatic messages, and the aliases and ciphertexts in them. */
#include "messages.h"

#include "address_token.h"
#include "labels.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"

/* ---- aliases ---- */

struct tl_alias tl_alias_of(const struct tl_records *records, const char *what, const char *value)
{
    struct tl_alias alias = {""};
    struct tl_hash hash;

    if (value == NULL || value[0] == '\0')
        return alias;
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), what,
                      tl_bytes_str(value));
    tl_hex(alias.text, tl_bytes(hash.b, (sizeof alias.text - 1u) / 2u));
    return alias;
}

bool tl_phone_dialable(char out[TL_PHONE_TEXT], const char *phone)
{
    char digits[TL_PHONE_TEXT - 1u];
    size_t len = 0;
    const char *at = phone + strspn(phone, " '(");
    const bool international = *at == '+';
    const char *national = digits;

    for (at += international; *at != '\0'; at++) {
        if (international && strncmp(at, "(0)", 3) == 0) /* dialed only within the country */
            at += 2;
        else if (*at >= '0' && *at <= '9' && len + 1u < sizeof digits)
            digits[len++] = *at;
        else if (strchr(" ()-./", *at) == NULL)
            return false;
    }
    digits[len] = '\0';
    if (international && digits[0] != '1') {
        TL_FORMAT_INTO(out, TL_PHONE_TEXT, "+%s", digits);
        return len >= 8 && digits[0] != '0';
    }
    national += digits[0] == '1';
    TL_FORMAT_INTO(out, TL_PHONE_TEXT, "+1%.10s", national);
    return strlen(national) == 10 && national[0] >= '2';
}

/* A comma or space without an address behind it may be a typing error inside this one. */
struct tl_bytes tl_email_first(const char *text)
{
    const char *at = strchr(text, '@');
    const char *start = at;
    const char *end;

    if (at == NULL)
        return tl_bytes_str(text);
    while (start > text && start[-1] != '<')
        start--;
    start += strspn(start, " ");
    end = at + strcspn(at, strchr(at + 1, '@') != NULL ? ">;, \n" : ">;");
    while (end[-1] == ' ')
        end--;
    return tl_bytes(start, (size_t)(end - start));
}

bool tl_is_device(const char *address)
{
    return strncmp(address, TL_DEVICE_PREFIX, strlen(TL_DEVICE_PREFIX)) == 0 ||
           strncmp(address, TL_SOCIAL_PREFIX, strlen(TL_SOCIAL_PREFIX)) == 0;
}

struct tl_alias tl_address_alias(const struct tl_records *records, const char *address)
{
    char plain[320];
    struct tl_bytes first;
    size_t len = 0;

    if (address == NULL)
        return (struct tl_alias){""};
    if (tl_is_device(address))
        return tl_alias_of(records, "address", address);
    if (strchr(address, '@') == NULL && tl_phone_dialable(plain, address))
        return tl_alias_of(records, "address", plain);
    first = tl_email_first(address);
    for (size_t i = 0; i < first.len && len + 1u < sizeof plain; i++)
        if (first.ptr[i] != ' ')
            plain[len++] = (char)(first.ptr[i] >= 'A' && first.ptr[i] <= 'Z' ? first.ptr[i] | 0x20
                                                                             : first.ptr[i]);
    plain[len] = '\0';
    return tl_alias_of(records, "address", plain);
}

/* ---- words ---- */

struct tl_cell tl_bytes_seal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                             struct tl_bytes plain)
{
    const size_t cap = plain.len + TL_VAULT_OVERHEAD;
    struct tl_buf blob = tl_buf(tl_mem_new(cap, 1), cap);

    tl_vault_encrypt(&blob, key, bound, plain);
    return tl_cell_blob(tl_buf_bytes(&blob));
}

struct tl_buf tl_bytes_unseal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                              struct tl_bytes blob)
{
    struct tl_buf plain = tl_buf(tl_mem_new(blob.len + 1u, 1), blob.len);

    if (tl_vault_decrypt(&plain, key, bound, blob) == TL_OK)
        return plain;
    tl_mem_free_wiped(plain.ptr, plain.cap);
    return (struct tl_buf){.ptr = NULL};
}

struct tl_cell tl_json_seal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                            const struct tl_json *value)
{
    char *text = tl_json_dump(value);
    const struct tl_cell blob = tl_bytes_seal(key, bound, tl_bytes_str(text));

    tl_mem_free_secret(text);
    return blob;
}

struct tl_json *tl_json_unseal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                               struct tl_bytes blob)
{
    const struct tl_buf plain = tl_bytes_unseal(key, bound, blob);
    struct tl_json *value = plain.ptr != NULL ? tl_json_try(tl_buf_bytes(&plain)) : NULL;

    tl_mem_free_wiped(plain.ptr, plain.cap);
    return value;
}

struct tl_cell tl_sealed_new(const struct tl_records *records, const char *id,
                             const struct tl_json *plain)
{
    return plain != NULL ? tl_json_seal(&records->key, tl_bytes_str(id), plain)
                         : tl_cell_text(NULL);
}

void tl_sealed_free(const struct tl_cell *sealed)
{
    if (sealed->kind == TL_CELL_BLOB)
        tl_mem_free((void *)sealed->bytes.ptr);
}

struct tl_json *tl_sealed_open(struct tl_records *records, const char *id,
                               const struct tl_cell *sealed)
{
    struct tl_json *tree;

    if (sealed->kind != TL_CELL_BLOB)
        return NULL;
    tree = tl_json_unseal(&records->key, tl_bytes_str(id), sealed->bytes);
    if (tree == NULL)
        tl_db_fail(records->db, TL_ERR_CORRUPT, "a message in the records is damaged");
    return tree;
}

/* ---- stops and pauses ---- */

enum tl_stop tl_address_stopped(struct tl_records *records, const struct tl_alias *address,
                                uint32_t way)
{
    return (enum tl_stop)tl_db_number(
        records->db,
        "SELECT cause FROM stopped WHERE address IN (?, ?) AND way = ? ORDER BY cause DESC LIMIT 1",
        TL_VALUES(address->text,
                  tl_cell_bytes(tl_bytes(address->text, strnlen(address->text, TL_ALIAS_START))),
                  way),
        0);
}

bool tl_reply_waits(struct tl_records *records, const struct tl_alias *alias)
{
    return alias->text[0] != '\0' &&
           tl_db_number(records->db,
                        "SELECT 1 FROM inbound WHERE address = ? AND handled_s IS NULL UNION ALL"
                        " SELECT 1 FROM inbound WHERE customer = ? AND handled_s IS NULL",
                        TL_VALUES(alias->text, alias->text), 0) != 0;
}

struct tl_open_replies tl_open_replies(struct tl_records *records)
{
    struct tl_open_replies all = {NULL, 0, 0};

    TL_EACH_ROW (row, records->db,
                 "SELECT i.id, i.time_s, coalesce(m.case_id, a.case_id) AS debt FROM inbound i"
                 " LEFT JOIN message m ON m.id = i.message LEFT JOIN ask a ON a.id = i.id"
                 " WHERE i.handled_s IS NULL ORDER BY i.time_s, i.id",
                 NULL, 0) {
        const int64_t time_s = tl_row_int(row, "time_s");
        struct tl_open_reply reply = {.received_on =
                                          tl_moment_of(time_s, tl_local_offset_min(time_s)).date};

        TL_FORMAT(reply.id, "%.8s", tl_cell_chars(tl_row_cell(row, "id")));
        reply.has_case = tl_cell_to_case(&reply.case_id, tl_row_cell(row, "debt"));
        TL_APPEND(all.item, all.count, all.cap, reply);
    }
    return all;
}

/* ---- the sender's own ---- */

int64_t tl_sender_number(struct tl_records *records, const char *name)
{
    return tl_db_number(records->db, "SELECT number FROM sender WHERE name = ?", TL_VALUES(name),
                        0);
}

void tl_sender_text(struct tl_records *records, const char *name, char *out, size_t cap)
{
    out[0] = '\0';
    TL_FIRST_ROW (row, records->db, "SELECT words FROM sender WHERE name = ?", TL_VALUES(name))
        tl_shorten(out, cap, "%s", tl_cell_chars(tl_row_cell(row, "words")));
}

void tl_sender_set(struct tl_records *records, const char *name, int64_t number, const char *text)
{
    tl_db_put(records->db,
              "INSERT INTO sender VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE SET"
              " number = excluded.number, words = excluded.words",
              TL_VALUES(name, number, text));
}
