/* messages.h -- the tables of automatic messages, and what other parts ask of them.
 *
 * Addresses and people are stored as aliases: keyed hashes that find a row and reveal nothing.
 * Words are encrypted.  Failures stay in records->db, where no status is returned. */
#ifndef TL_RECORDS_MESSAGES_H
#define TL_RECORDS_MESSAGES_H

#include "records.h"

#include "tl/entry.h"
#include "tl/json.h"

/* 32 hex digits; empty: none. */
struct tl_alias {
    char text[33];
};
struct tl_alias tl_alias_of(const struct tl_records *records, const char *what, const char *value);
/* A device's address is this prefix and the token of its app, in which letter case counts. */
#define TL_DEVICE_PREFIX "push:"
/* Or this one and a number such as +12025550100. */
#define TL_SOCIAL_PREFIX "whatsapp:"
bool tl_is_device(const char *address);
/* Of an email address in any letter case, a phone number however it is written, or a device. */
struct tl_alias tl_address_alias(const struct tl_records *records, const char *address);

/* The first address of a cell such as "Pat Lee <pat@example.com>; lou@example.com".  It does not
 * say whether that is a valid one. */
struct tl_bytes tl_email_first(const char *text);

/* tl_phone_dialable writes a number as +15551234567.  Without a country code it must be a North
 * American one.  False: it is not such a number, or it has an extension. */
#define TL_PHONE_TEXT 17u
TL_MUST_USE bool tl_phone_dialable(char out[TL_PHONE_TEXT], const char *phone);

/* TL_SEALED declares the cell `name`, in which a tree is encrypted for the row `id` until the end
 * of the block.  A tree that is NULL gives a cell without a value. */
#define TL_SEALED(name, ...)                                                                       \
    [[gnu::cleanup(tl_sealed_free)]] const struct tl_cell name = tl_sealed_new(__VA_ARGS__)
struct tl_cell tl_sealed_new(const struct tl_records *records, const char *id,
                             const struct tl_json *plain);
void tl_sealed_free(const struct tl_cell *sealed);
/* The same for any bytes, under a key and `bound` to their place. */
#define TL_SEALED_BYTES(name, ...)                                                                 \
    [[gnu::cleanup(tl_sealed_free)]] const struct tl_cell name = tl_bytes_seal(__VA_ARGS__)
struct tl_cell tl_bytes_seal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                             struct tl_bytes plain);
struct tl_cell tl_json_seal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                            const struct tl_json *value);
/* The caller frees what these open.  They give NULL, or NULL in `ptr`, for a blob that does not. */
struct tl_buf tl_bytes_unseal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                              struct tl_bytes blob);
struct tl_json *tl_json_unseal(const struct tl_vault_data_key *key, struct tl_bytes bound,
                               struct tl_bytes blob);
/* NULL: the cell was erased, or it is damaged, which is a failure. */
struct tl_json *tl_sealed_open(struct tl_records *records, const char *id,
                               const struct tl_cell *sealed);

enum tl_stop { TL_STOP_NONE, TL_STOP_DEAD, TL_STOP_OPTED_OUT };
/* `way` is an enum tl_way. */
enum tl_stop tl_address_stopped(struct tl_records *records, const struct tl_alias *address,
                                uint32_t way);
/* Whether a reply from this address or customer waits for a person. */
bool tl_reply_waits(struct tl_records *records, const struct tl_alias *alias);

struct tl_open_reply {
    char id[9]; /* its first characters */
    bool has_case;
    struct tl_id case_id;
    int32_t received_on;
};
struct tl_open_replies {
    struct tl_open_reply *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* Those that wait for a person, oldest first. */
struct tl_open_replies tl_open_replies(struct tl_records *records);

/* Named numbers and texts of the sender, such as whether it is stopped.  0 if it was never set. */
int64_t tl_sender_number(struct tl_records *records, const char *name);
void tl_sender_text(struct tl_records *records, const char *name, char *out, size_t cap);
void tl_sender_set(struct tl_records *records, const char *name, int64_t number, const char *text);

#endif
