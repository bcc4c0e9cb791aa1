/* OFX and QFX, as SGML or XML.  Banks mix the two and leave tags open, so this reader goes by the
 * tags that it knows and not by a grammar. */
#include "reading.h"

#include "tl/basics.h"

#include <glib.h>

#define STATEMENTS "STMTRS|CCSTMTRS|INVSTMTRS"
#define TAG_MAX    32u

enum value {
    TYPE,
    POSTED,
    AVAILABLE,
    AMOUNT,
    ID,
    CORRECTS,
    CHECK,
    REFERENCE,
    NAME,
    MORE_NAME,
    MEMO,
    ACCOUNT,
    CURRENCY,
    REPLACES, /* our own tags, from a feed */
    REMOVED,
    VALUES
};

struct ofx {
    struct tl_bank_reading *r;
    struct tl_bytes rest;
    size_t line;
    bool ended;
    bool in_statement;
    bool in_entry;
    bool pending;
    bool in_ledger_balance;
    bool converted; /* the entry's currency is the payer's, and its amount the account's */
    bool has_payee;
    size_t entry_line;
    const char *value[VALUES];
    const char *balance;
    const char *code;
    const char *message;
    bool only_warns;
};

bool tl_ofx_is(struct tl_bytes head)
{
    head = tl_bank_trim(head);
    if (tl_bank_begins(head, "OFXHEADER"))
        return true;
    return (tl_bank_begins(head, "<") || tl_bank_find(head, "OFXSGML") < head.len) &&
           (tl_bank_find(head, "<OFX") < head.len || tl_bank_find(head, "<ofx>") < head.len);
}

/* ---- tags and their text ---- */

static void skip(struct ofx *o, size_t len)
{
    for (size_t i = 0; i < len && i < o->rest.len; i++)
        o->line += o->rest.ptr[i] == '\n';
    o->rest = tl_bank_from(o->rest, len);
}

/* The length of the tag that the text begins with, or 0: texts hold a bare "<" too. */
static size_t tag_at(struct tl_bytes text, char name[TAG_MAX])
{
    size_t len = 0;
    size_t end;

    for (; len + 1u < text.len && len + 1u < TAG_MAX; len++) {
        const uint8_t c = text.ptr[len + 1u];
        const bool letter = (c | 0x20) >= 'a' && (c | 0x20) <= 'z';

        if (!letter && !(len == 0 ? c == '/' : tl_is_digit(c) || tl_is_one_of(c, "._")))
            break;
        name[len] = (char)(letter ? c & ~0x20 : c);
    }
    name[len] = '\0';
    text = tl_bank_part(text, len + 1u, strcmp(name, "OFX") == 0 ? 512 : 3);
    end = tl_bank_find(text, ">");
    if (len == 0 || end == text.len || (end > 0 && !tl_is_one_of(text.ptr[0], "/ \n")))
        return 0;
    return len + end + 2u;
}

static size_t entity_glue(struct tl_bank_reading *r, struct tl_bytes text)
{
    static const char *const entities[][2] = {{"&amp;", "&"},   {"&lt;", "<"},   {"&gt;", ">"},
                                              {"&quot;", "\""}, {"&apos;", "'"}, {"&nbsp;", " "}};
    const struct tl_bytes head = tl_bank_part(text, 0, 10);
    const size_t end = tl_bank_find(head, ";");

    for (size_t i = 0; i < TL_COUNT(entities); i++)
        if (tl_bank_begins(text, entities[i][0])) {
            tl_bank_glue(r, tl_bytes_str(entities[i][1]));
            return end + 1u;
        }
    if (tl_bank_begins(text, "&#") && end < head.len) {
        const bool hex = text.ptr[2] == 'x';
        const unsigned long code = strtoul((const char *)text.ptr + 2 + hex, NULL, hex ? 16 : 10);
        char bytes[6];
        const int len =
            g_unichar_to_utf8(code > 0 && code < 0xd800 ? (uint32_t)code : 0xfffd, bytes);

        tl_bank_glue(r, tl_bytes(bytes, (size_t)len));
        return end + 1u;
    }
    tl_bank_glue(r, tl_bytes("&", 1));
    return 1;
}

/* Takes all up to the next tag. */
static const char *text_take(struct ofx *o)
{
    char name[TAG_MAX];

    while (o->rest.len > 0 && (o->rest.ptr[0] != '<' || tag_at(o->rest, name) == 0)) {
        size_t len = 1;

        if (tl_bank_begins(o->rest, "<![CDATA[")) {
            len = tl_bank_find(o->rest, "]]>") + 3u;
            tl_bank_glue(o->r, tl_bank_part(o->rest, 9, len - 12u));
        } else if (tl_bank_begins(o->rest, "<!--")) {
            len = tl_bank_find(o->rest, "-->") + 3u;
        } else if (tl_bank_begins(o->rest, "<!DOCTYPE")) {
            tl_bank_refuse(
                o->r, "it contains a document type declaration, which a bank's file never has");
        } else if (o->rest.ptr[0] == '&') {
            len = entity_glue(o->r, o->rest);
        } else {
            while (len < o->rest.len && o->rest.ptr[len] != '<' && o->rest.ptr[len] != '&')
                len++;
            tl_bank_glue(o->r, tl_bank_part(o->rest, 0, len));
        }
        skip(o, len);
    }
    return tl_bank_joined(o->r);
}

/* ---- values ---- */

/* The day as written, whatever time and zone follow. */
static int32_t day_of(const char *text)
{
    const struct tl_bytes bytes = tl_bytes_str(text);
    int32_t day;

    if (tl_date_parse(tl_bank_part(bytes, 0, 10), &day))
        return day;
    return bytes.len >= 8 ? tl_bank_day(tl_bank_part(bytes, 0, 8)) : TL_DATE_NONE;
}

/* OFX allows a point or a comma before the decimals, and no grouping; some banks group anyway. */
static int64_t amount_of(struct tl_bank_reading *r, const char *text, uint32_t currency)
{
    const char *comma = strrchr(text, ',');
    const char *point = strrchr(text, '.');
    const struct tl_currency *known = tl_currency_numbered(currency);

    if (comma != NULL && point == NULL && strlen(comma) == 4 && known != NULL &&
        known->decimals != 3)
        tl_bank_refuse(
            r,
            "the comma in \"%s\" may mark thousands or decimals; ask the bank for another format",
            tl_bank_quoted(r, tl_bytes_str(text)));
    return tl_bank_amount(r, tl_bytes_str(text),
                          comma != NULL && (point == NULL || comma > point) ? ',' : '.', currency);
}

/* ---- entries ---- */

static void words_read(struct ofx *o, struct tl_bank_line *line)
{
    struct tl_bank_reading *r = o->r;
    const char *const *value = o->value;
    const char *name = value[MORE_NAME][0] != '\0' ? value[MORE_NAME] : value[NAME];

    /* NAME has 32 characters, and often is the beginning of MEMO. */
    if (!tl_bank_begins(tl_bytes_str(name), value[NAME]))
        tl_bank_join(r, value[NAME]);
    if (!tl_bank_begins(tl_bytes_str(value[MEMO]), name))
        tl_bank_join(r, name);
    tl_bank_join(r, value[MEMO]);
    line->text = tl_bank_joined(r);
    line->payer = o->has_payee ? value[NAME] : "";
    line->payer_account = tl_bank_account(r, tl_bytes_str(value[ACCOUNT]));
    line->bank_ref = value[ID];
    line->our_ref = value[REFERENCE];
    line->check = value[CHECK];
    tl_bank_meaning(
        r, line,
        strcmp(value[TYPE], "FEE") == 0 || strcmp(value[TYPE], "SRVCHG") == 0 ? "" : value[TYPE]);
}

static void entry_end(struct ofx *o)
{
    struct tl_bank_reading *r = o->r;
    struct tl_bank_line line;

    if (!o->in_entry)
        return;
    o->in_entry = false;
    r->at = o->entry_line;
    line = tl_bank_line_blank(r);
    if (o->value[CURRENCY][0] != '\0' && !o->converted)
        line.currency = tl_bank_currency(r, tl_bytes_str(o->value[CURRENCY]));
    if (line.currency == 0)
        line.currency = tl_bank_currency_asked(r);
    if (o->pending || strcmp(o->value[TYPE], "HOLD") == 0) {
        tl_bank_not_booked(r, line.currency);
        return;
    }
    line.amount_minor = amount_of(r, o->value[AMOUNT], line.currency);
    line.booked_on = day_of(o->value[POSTED]);
    line.value_on = day_of(o->value[AVAILABLE]);
    if (o->value[REMOVED][0] != '\0') {
        line.standing = TL_ROW_FAILED;
        line.entry_minor = line.amount_minor;
        tl_bank_failed_add(r, line);
        return;
    }
    words_read(o, &line);
    if (line.amount_minor > 0 && strcmp(o->value[TYPE], "DEBIT") == 0)
        line.doubt = "the bank calls it a debit, but its amount has no minus";
    if (o->value[REPLACES][0] != '\0')
        line.doubt = "the bank has removed an equal entry of another day, or changed an entry's "
                     "amount, so it may be that one again";
    if (o->value[CORRECTS][0] != '\0') {
        line.doubt = "the bank replaces or deletes an earlier entry with it";
        tl_bank_hold(r, "an entry replaces or deletes the earlier entry \"%s\"",
                     tl_bank_quoted(r, tl_bytes_str(o->value[CORRECTS])));
    }
    tl_bank_line_add(r, line);
}

static void entry_begin(struct ofx *o, bool pending)
{
    const size_t line = o->r->at;

    entry_end(o);
    if (!o->in_statement) {
        tl_bank_refuse(o->r, "an entry stands outside any statement");
        return;
    }
    for (size_t i = 0; i < VALUES; i++)
        o->value[i] = "";
    o->in_entry = true;
    o->pending = pending;
    o->converted = o->has_payee = false;
    o->entry_line = line;
}

static void entry_tag(struct ofx *o, const char *tag, const char *text)
{
    static const char *const tags[VALUES] = {"TRNTYPE", "DTPOSTED",       "DTAVAIL",      "TRNAMT",
                                             "FITID",   "CORRECTFITID",   "CHECKNUM",     "REFNUM",
                                             "NAME",    "EXTDNAME",       "MEMO",         "ACCTID",
                                             "CURSYM",  "TALLY.REPLACES", "TALLY.REMOVED"};

    o->converted = o->converted || strcmp(tag, "ORIGCURRENCY") == 0;
    o->has_payee = o->has_payee || strcmp(tag, "PAYEE") == 0;
    if (strcmp(tag, tags[AMOUNT]) == 0 && o->value[AMOUNT][0] != '\0')
        tl_bank_refuse(o->r, "the entry has two amounts");
    for (size_t i = 0; i < VALUES; i++)
        if (strcmp(tag, tags[i]) == 0 && text[0] != '\0')
            o->value[i] = text;
}

/* ---- statements ---- */

static void statement_end(struct ofx *o)
{
    struct tl_bank_statement *statement;

    entry_end(o);
    if (!o->in_statement)
        return;
    o->in_statement = false;
    statement = tl_bank_statement_last(o->r);
    statement->has_closing = o->balance[0] != '\0' && statement->currency != 0;
    if (statement->has_closing)
        statement->closing_minor = amount_of(o->r, o->balance, statement->currency);
    tl_bank_statement_close(o->r);
}

static void statement_tag(struct ofx *o, const char *tag, const char *text)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(o->r);

    if (strcmp(tag, "CURDEF") == 0 && text[0] != '\0')
        statement->currency = tl_bank_currency(o->r, tl_bytes_str(text));
    else if (strcmp(tag, "ACCTID") == 0 && statement->account[0] == '\0')
        statement->account = tl_bank_account(o->r, tl_bytes_str(text));
    else if (strcmp(tag, "DTSTART") == 0)
        statement->from_on = day_of(text);
    else if (strcmp(tag, "DTEND") == 0)
        statement->to_on = day_of(text);
    else if (tl_bank_among(tag, "LEDGERBAL|/LEDGERBAL|AVAILBAL"))
        o->in_ledger_balance = tag[0] == 'L';
    else if (strcmp(tag, "BALAMT") == 0 && o->in_ledger_balance)
        o->balance = text;
    else if (strcmp(tag, "TRNAMT") == 0)
        tl_bank_refuse(o->r, "an amount stands outside any entry");
    else if (strcmp(tag, "INVTRANLIST") == 0)
        tl_bank_hold(o->r, "it is an investment statement, of which only cash entries are read");
}

/* Codes 0 and 1 are success. */
static void status_tag(struct ofx *o, const char *tag, const char *text)
{
    if (strcmp(tag, "STATUS") == 0) {
        o->code = o->message = "";
        o->only_warns = false;
    } else if (strcmp(tag, "CODE") == 0) {
        o->code = text;
    } else if (strcmp(tag, "MESSAGE") == 0) {
        o->message = text;
    } else if (strcmp(tag, "SEVERITY") == 0) {
        o->only_warns = tl_bank_among(text, "INFO|WARN");
    } else if (tl_bank_number(tl_bytes_str(o->code)) > 1 && !o->only_warns) {
        tl_bank_refuse(
            o->r, "the bank sent error %s (\"%s\") in place of a statement; get the file again",
            o->code, tl_bank_quoted(o->r, tl_bytes_str(o->message)));
    }
}

static void tag_read(struct ofx *o, const char *tag, const char *text)
{
    if (tl_bank_among(tag, "STMTTRN|STMTTRNP")) {
        entry_begin(o, tag[7] == 'P');
    } else if (tl_bank_among(tag, "/STMTTRN|/STMTTRNP|/BANKTRANLIST|LEDGERBAL")) {
        entry_end(o);
        o->in_ledger_balance = tag[0] == 'L';
    } else if (tl_bank_among(tag + (tag[0] == '/'), STATEMENTS "|OFX")) {
        statement_end(o);
        o->ended = strcmp(tag, "/OFX") == 0;
        o->in_statement = tl_bank_among(tag, STATEMENTS);
        o->balance = "";
        if (o->in_statement)
            (void)tl_bank_statement_open(o->r);
    } else if (o->in_entry) {
        entry_tag(o, tag, text);
    } else if (tl_bank_among(tag, "STATUS|/STATUS|CODE|SEVERITY|MESSAGE")) {
        status_tag(o, tag, text);
    } else if (o->in_statement) {
        statement_tag(o, tag, text);
    }
}

void tl_ofx_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct ofx o = {.r = r, .rest = text, .line = 1, .code = "", .message = "", .balance = ""};

    (void)text_take(&o);
    while (o.rest.len > 0 && r->status == TL_OK) {
        char tag[TAG_MAX] = "";

        r->at = o.line;
        skip(&o, tag_at(o.rest, tag));
        tag_read(&o, tag, text_take(&o));
    }
    if (!o.ended)
        tl_bank_refuse(r, "the file ends without </OFX>, so it is cut off; get it again");
}
