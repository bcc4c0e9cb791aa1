/* Sets aside the transactions that cannot be read.
 *
 * Money that went out holds nothing, and a receipt holds the invoices that it names.  Any other
 * receipt may be anybody's, so the feed then fails after it has delivered the rest.  Each is kept
 * as {text, debts, day}, under a key of its id. */
#include "private.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"

#define DIGITS     "0123456789"
#define WORD_MAX   40u
#define DIGITS_MIN 6u /* fewer alone may be a check's number, or a year */

static void debts_find(struct tl_records *records, const char *text, struct tl_json *debts)
{
    for (size_t len; *text != '\0'; text += len + (text[len] != '\0')) {
        len = strcspn(text, " ,;:#()\t\r\n");
        if (len <= WORD_MAX && strcspn(text, DIGITS) < len &&
            (strspn(text, DIGITS) < len || len >= DIGITS_MIN))
            TL_LABELS_NUMBERED (label, records, tl_bytes(text, len)) {
                if (!label->learned && !label->erased)
                    tl_json_add(debts, tl_json_hex(tl_bytes(label->case_id.b, TL_ID_BYTES)));
            }
    }
}

bool tl_simplefin_odd_add(struct tl_bank_feed *feed, struct tl_json *odd,
                          const struct tl_json *transaction, int32_t day)
{
    const bool went_out = tl_json_get_str(transaction, "amount")[0] == '-' ||
                          tl_json_get_int(transaction, "amount") < 0;
    char *whole = tl_json_dump_sorted(transaction);
    const char *id = tl_json_get_str(transaction, "id");
    struct tl_json *record = tl_json_object();
    struct tl_json *debts = tl_json_array();
    char key[TL_FEED_KEY_TEXT];
    char date[TL_DATE_TEXT] = "";
    char text[TL_WHY_MAX];

    if (!went_out) {
        debts_find(feed->records, tl_json_get_str(transaction, "description"), debts);
        debts_find(feed->records, tl_json_get_str(transaction, "memo"), debts);
    }
    if (day != TL_DATE_NONE)
        tl_date_text(date, day);
    TL_FORMAT(text,
              "the bank has %s%s%s without an id, a day or an exact amount, so it is set aside",
              went_out ? "a withdrawal" : "a receipt", date[0] != '\0' ? " of " : "", date);
    tl_bank_feed_key(key, tl_bytes_str(id[0] != '\0' ? id : whole));
    tl_mem_free(whole);
    TL_SET(record, TL_STR("text", text), TL_INT("day", day != TL_DATE_NONE ? day : tl_today()),
           TL_TREE("debts", debts));
    tl_json_set(odd, key, record);
    return went_out || tl_json_count(debts) > 0;
}

void tl_simplefin_odd_keep(struct tl_bank_feed *feed, struct tl_json *odd, int32_t before_on)
{
    TL_EACH_MEMBER (record, tl_json_get(feed->taken, "unreadable")) {
        const int64_t day = tl_json_get_int(record.value, "day");

        if (day >= tl_json_get_int(feed->settings, "since_on") && day < before_on &&
            tl_json_count(tl_json_get(record.value, "debts")) > 0)
            tl_json_set(odd, record.key, tl_json_keep(record.value));
    }
    tl_json_set(feed->taken, "unreadable", tl_json_keep(odd));
}
