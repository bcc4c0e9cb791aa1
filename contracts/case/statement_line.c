/* The lines of a statement between members, and their keys. */
#include "tl/statement_line.h"

#include "tl/check.h"

static const char *const kind_words[] = {"payment",      "reversal", "refund",
                                         "attorney_fee", "costs",    "correction"};
const struct tl_names tl_line_kind_names = {kind_words, sizeof kind_words / sizeof kind_words[0]};

TL_DEFINE_RECORD(tl_statement_line, TL_STATEMENT_LINE_FIELDS)

bool tl_statement_name_read(struct tl_statement_name *out, struct tl_bytes key)
{
    struct tl_statement_name name;
    struct tl_bytes rest;

    if (key.len < 3 || key.ptr[0] != TL_STATE_STATEMENT)
        return false;
    rest = tl_bytes(key.ptr + 3, key.len - 3u);
    if (!tl_party_take(&rest, &name.receiver) || !tl_party_take(&rest, &name.owner) ||
        rest.len != 5 || rest.ptr[0] > TL_REMIT_COMBINED)
        return false;
    name.currency = tl_get_u16be(key.ptr + 1);
    name.mode = (enum tl_remit_mode)rest.ptr[0];
    name.period = tl_get_u32be(rest.ptr + 1);
    *out = name;
    return true;
}

struct tl_state_key tl_key_statement_line(const struct tl_state_key *statement, uint32_t number)
{
    struct tl_state_key key = *statement;

    TL_CHECK(key.b[0] == TL_STATE_STATEMENT && key.len + 4u <= TL_STATE_KEY_MAX);
    key.b[0] = TL_STATE_LINE;
    tl_put_u32be(key.b + key.len, number);
    key.len = (uint8_t)(key.len + 4u);
    return key;
}
