/* Compares a full read with the receivable accounts.  The API has no query for statement charges,
 * so only a difference can show them.  A change during the read makes one too, so it only warns. */
#include "exact_json.h"
#include "private.h"

#include "base/money_text.h"
#include "base/tell.h"

/* Under each currency, the open amount of each record, since pages overlap. */
static struct tl_json *amounts_in(struct tl_books_session *session, uint32_t currency)
{
    char key[TL_QUICKBOOKS_TEXT];

    TL_FORMAT(key, "open %u", (unsigned)currency);
    return tl_quickbooks_memory(session, key);
}

void tl_quickbooks_total_note(struct tl_books_session *session)
{
    TL_EACH_ITEM (item, session->found) {
        const struct tl_books_record record = tl_books_record_read(item);

        if (record.state == TL_BOOKS_UNREADABLE)
            tl_json_set_int(tl_quickbooks_memory(session, "total"), "lacks", 1);
        if (record.open_minor == 0)
            continue;
        TL_TEXT(key, "%d %s", (int)record.kind, record.id);
        tl_json_set_int(amounts_in(session, record.currency), key,
                        record.kind == TL_BOOKS_INVOICE ? record.open_minor : -record.open_minor);
    }
}

static void amount_add(void *sum, const struct tl_json *value)
{
    int64_t minor = 0;

    /* Unsigned, so that a nonsensical answer cannot overflow it. */
    if (tl_json_number(value, &minor))
        *(uint64_t *)sum += (uint64_t)minor;
}

static void currency_check(struct tl_books_session *session, const char *code,
                           const struct tl_json *balances)
{
    const uint32_t currency = (uint32_t)strtoul(code, NULL, 10);
    uint64_t theirs = 0;
    uint64_t read = 0;
    char text[2][TL_MONEY_TEXT];

    TL_EACH_MEMBER (member, balances)
        amount_add(&theirs, member.value);
    TL_EACH_MEMBER (member, amounts_in(session, currency))
        amount_add(&read, member.value);
    if (theirs == read)
        return;
    (void)tl_money_text(text[0], (int64_t)theirs, currency, TL_MONEY_PLAIN);
    (void)tl_money_text(text[1], (int64_t)read, currency, TL_MONEY_PLAIN);
    tl_warn(session->listener, NULL,
            "%s has receivables of %s, but what can be read adds up to %s; look in its aging "
            "report for statement charges, and put them on invoices",
            session->connector->title, text[0], text[1]);
}

enum tl_status tl_quickbooks_total_check(struct tl_books_session *session, struct tl_why *why)
{
    struct tl_json *balances = tl_json_object();
    struct tl_json *rows;
    enum tl_status status = tl_quickbooks_all(
        session, (struct tl_quickbooks_query){"Account", "AccountType = 'Accounts Receivable'"},
        &rows, why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        const struct tl_json *account = tl_json_at(rows, i);
        char code[TL_QUICKBOOKS_TEXT];
        uint32_t currency;
        int64_t minor;

        status = tl_quickbooks_currency(session, account, &currency, why);
        TL_FORMAT(code, "%u", (unsigned)currency);
        if (tl_exact_amount(tl_json_get(account, "CurrentBalance"), currency, &minor))
            tl_json_set_int(tl_quickbooks_branch(balances, code), tl_json_get_str(account, "Id"),
                            minor);
    }
    /* A record that is set aside explains any difference, and is reported itself. */
    if (status == TL_OK && tl_json_get(tl_quickbooks_memory(session, "total"), "lacks") == NULL)
        TL_EACH_MEMBER (member, balances)
            currency_check(session, member.key, member.value);
    tl_json_free(rows);
    tl_json_free(balances);
    return status;
}
