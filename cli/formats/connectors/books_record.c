/* Checks a record of the books, and converts it to and from its stored form. */
#include "books_record.h"

#include "tl/basics.h"
#include "tl/check.h"

#define ID_MAX 100u

struct tl_books_record tl_books_record_of(enum tl_books_kind kind, const char *id)
{
    return (struct tl_books_record){
        .kind = kind, .id = id, .dated_on = TL_DATE_NONE, .due_on = TL_DATE_NONE};
}

const char *tl_books_kind_word(enum tl_books_kind kind)
{
    static const char *const words[] = {"customer", "invoice", "credit", "payment"};

    TL_CHECK(kind < TL_BOOKS_KINDS);
    return words[kind];
}

void tl_books_share_add(struct tl_json *shares, struct tl_books_share share)
{
    tl_json_add(shares, TL_OBJECT(TL_STR("invoice_id", share.invoice_id),
                                  TL_INT("amount_minor", share.amount_minor)));
}

struct tl_books_share tl_books_share_at(const struct tl_json *shares, size_t index)
{
    const struct tl_json *row = tl_json_at(shares, index);

    return (struct tl_books_share){tl_json_get_str(row, "invoice_id"),
                                   tl_json_get_int(row, "amount_minor")};
}

bool tl_books_is_id(const char *text)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789-_.:";

    return tl_is_filled(text) && strlen(text) <= ID_MAX && text[strspn(text, allowed)] == '\0';
}

static bool shares_fit(const struct tl_books_record *record)
{
    int64_t left = record->total_minor - record->open_minor;

    for (size_t i = 0; i < tl_json_count(record->shares); i++) {
        const struct tl_books_share share = tl_books_share_at(record->shares, i);

        if (!tl_books_is_id(share.invoice_id) || share.amount_minor <= 0 ||
            share.amount_minor > left)
            return false;
        left -= share.amount_minor;
    }
    return true;
}

static bool is_ledger_day(int32_t day)
{
    return day >= TL_DATE_MIN && day <= TL_DATE_MAX;
}

const char *tl_books_record_fault(const struct tl_books_record *record)
{
    if (record->kind == TL_BOOKS_CUSTOMER ||
        (record->state != TL_BOOKS_POSTED && record->state != TL_BOOKS_WRITTEN_OFF))
        return NULL;
    if (!tl_books_is_id(record->customer_id))
        return "no customer";
    if (record->dated_on == TL_DATE_NONE)
        return "no usable date";
    if (!is_ledger_day(record->dated_on))
        return "a date outside the years 1900 to 2199";
    if (record->due_on != TL_DATE_NONE && !is_ledger_day(record->due_on))
        return "a due date outside the years 1900 to 2199";
    if (record->currency == 0)
        return "an unknown currency";
    if (record->total_minor < 0 || record->open_minor < 0)
        return "an amount below zero";
    if (record->total_minor > TL_AMOUNT_MAX || record->open_minor > TL_AMOUNT_MAX)
        return "an amount that is too large";
    return shares_fit(record) ? NULL : "shares that do not fit its total";
}

struct tl_json *tl_books_record_write(const struct tl_books_record *record)
{
    struct tl_json *stored = tl_json_object();

    tl_json_set_int(stored, "kind", record->kind);
    tl_json_set_int(stored, "state", record->state);
#define WRITE(name) tl_json_set_filled(stored, #name, record->name);
    TL_BOOKS_TEXTS(WRITE)
    tl_json_set_int(stored, "dated_on", record->dated_on);
    tl_json_set_int(stored, "due_on", record->due_on);
    tl_json_set_int(stored, "currency", record->currency);
    tl_json_set_int(stored, "total_minor", record->total_minor);
    tl_json_set_int(stored, "open_minor", record->open_minor);
    if (record->on_way_minor != 0) /* so that other records keep their digests */
        tl_json_set_int(stored, "on_way_minor", record->on_way_minor);
    tl_json_set_flag(stored, "unsent", record->unsent);
    tl_json_set(stored, "shares", tl_json_keep(record->shares));
    return stored;
}

struct tl_books_record tl_books_record_read(const struct tl_json *stored)
{
#define READ(name) .name = tl_json_get_str(stored, #name),
    return (struct tl_books_record){
        .kind = (enum tl_books_kind)tl_json_get_int(stored, "kind"),
        .state = (enum tl_books_state)tl_json_get_int(stored, "state"),
        .dated_on = (int32_t)tl_json_get_int_or(stored, "dated_on", TL_DATE_NONE),
        .due_on = (int32_t)tl_json_get_int_or(stored, "due_on", TL_DATE_NONE),
        .currency = (uint32_t)tl_json_get_int(stored, "currency"),
        .total_minor = tl_json_get_int(stored, "total_minor"),
        .open_minor = tl_json_get_int(stored, "open_minor"),
        .on_way_minor = tl_json_get_int(stored, "on_way_minor"),
        .unsent = tl_json_get_bool(stored, "unsent"),
        .shares = tl_json_get(stored, "shares"),
        TL_BOOKS_TEXTS(READ)};
}
