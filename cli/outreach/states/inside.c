#include "private.h"

#include "base/ascii.h"
#include "pipeline/reasons.h"
#include "workspace/inside.h"

#define LINE_MAX_BYTES 500u

enum tl_status tl_states_open(struct tl_states *out, struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    struct tl_member self = {0};
    uint32_t place = 0;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    *out = (struct tl_states){.tree = NULL};
    if (status == TL_OK)
        status = tl_client_place(ws->client, &place, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &out->records, why);
    if (status != TL_OK)
        return status;
    if (tl_genesis_member(book->names, place, &self)) {
        out->buyer = (self.roles & TL_ROLE_DEBT_BUYER) != 0;
        out->collector = out->buyer || (self.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0;
    }
    out->tree = tl_states_read(out->records, book, ws->key.member);
    return tl_databases_status(book, out->records->db, why);
}

enum tl_status tl_states_keep(const struct tl_states *states, const struct tl_state_item *item,
                              struct tl_why *why)
{
    struct tl_db *db = states->records->db;
    enum tl_status status = tl_state_item_put(states->records, item, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(db);
    tl_db_put(db, "DELETE FROM message_wait WHERE code LIKE '%' || CAST(? AS TEXT) || ':%'",
              TL_VALUES(tl_reasons[TL_DELAY_STATE_LACKS].code));
    return tl_records_commit(db, why);
}

/* Browsers end lines with CR LF.  NULL: it has another control character. */
static struct tl_json *cleaned(struct tl_bytes text, bool lines)
{
    char clean[TL_STATE_TEXT_MAX + 1];
    size_t len = 0;

    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.ptr[i];

        if (c == '\r' && lines)
            continue;
        if ((c < ' ' && c != '\t' && !(c == '\n' && lines)) || c == 0x7f ||
            (c == 0xc2 && i + 1u < text.len && text.ptr[i + 1u] < 0xa0))
            return NULL;
        clean[len++] = (char)(c == '\t' ? ' ' : c);
    }
    clean[len] = '\0';
    return tl_json_str(clean);
}

enum tl_status tl_states_take(struct tl_json *to, const struct tl_json *from,
                              const char *const *keys, struct tl_why *why)
{
    for (; *keys != NULL; keys++) {
        const bool lines = strncmp(*keys, "text", 4) == 0;
        const size_t max = lines ? TL_STATE_TEXT_MAX : LINE_MAX_BYTES;
        const struct tl_bytes text =
            tl_trimmed(tl_bytes_str(tl_json_get_str(from, *keys)), TL_WHITESPACE, TL_WHITESPACE);
        struct tl_json *value;

        if (tl_json_get_chars(from, *keys) == NULL)
            continue;
        value = text.len <= max && tl_utf8_ok(text) ? cleaned(text, lines) : NULL;
        if (value == NULL)
            return tl_why_field(why, TL_ERR_USAGE, *keys, "enter plain text of at most %zu bytes%s",
                                max, lines ? "" : ", on one line");
        tl_json_set(to, *keys, value);
    }
    return TL_OK;
}
