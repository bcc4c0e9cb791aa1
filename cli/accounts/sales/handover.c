/* Brings to a bought debt what the contract cannot: its personal data, which only the members'
 * nodes hold, and the payments that reached the seller after the sale. */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "cases/itemization.h"
#include "client/names.h"
#include "client/vault_read.h"
#include "gate/current.h"
#include "import/batch_people.h"
#include "mapping/opening_mark.h"
#include "people/person.h"
#include "records/labels.h"
#include "reporting/table.h"
#include "workspace/creditor.h"
#include "workspace/follow.h"

#include "tl/clock.h"
#include "tl/file.h"

#define PAGE           512u
#define PAUSE_FIRST_MS 250u
#define FOLLOWED       "sales"
#define ORIGINAL       "original_creditor"
#define PAID_SELLER    TL_SALE_REF "paid/"

/* ---- personal data ---- */

struct page {
    struct tl_sale_session *s;
    struct tl_sale_debt *debt[PAGE];
    struct tl_id id[PAGE];
    size_t count;
    struct tl_people people;
    struct tl_work_person person;
};

static struct tl_bytes value_of(struct tl_list fields, const char *name)
{
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (tl_bytes_eq(field.name, tl_bytes_str(name)))
            return field.value;
    return TL_BYTES_NONE;
}

static void add_text(struct page *page, const struct tl_sale_debt *debt, const char *name,
                     struct tl_bytes value)
{
    if (value.len > 0)
        tl_people_add(&page->people, &debt->bought,
                      &(struct tl_vault_text){tl_bytes_str(name), value});
}

/* The buyer's validation notice must go back to a day before the sale (12 CFR 1006.34(b)(3)), and
 * only the seller's case knows the balance of such a day.  There the sale itself is a credit. */
static bool add_itemization(struct page *page, const struct tl_sale_debt *debt,
                            const struct tl_case *sold)
{
    static const char *const names[TL_STATED_PARTS] = {TL_STATED_FIELD_NAMES};
    const struct tl_itemization found = tl_itemize(page->s->book, sold, &page->person.itemization);
    const int64_t amounts[] = {found.sums.itemised_minor, found.sums.interest_minor,
                               found.sums.fees_minor, found.sums.paid_minor,
                               found.sums.credits_minor - sold->sold_minor};

    if (sold->debt_class != TL_DEBT_CONSUMER || found.state != TL_ITEMIZATION_KNOWN ||
        found.sums.credits_minor < sold->sold_minor)
        return false;
    add_text(page, debt, names[TL_STATED_TYPE],
             tl_bytes_str(tl_name_of(&tl_itemised_names, found.by)));
    add_text(page, debt, names[TL_STATED_DATE], tl_bytes_str(TL_DATE(found.on)));
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        add_text(page, debt, names[TL_STATED_BALANCE + i],
                 tl_bytes_str(TL_MONEY(amounts[i], sold->currency, TL_MONEY_PLAIN)));
    return true;
}

/* A seller that bought the debt itself is not its original creditor.  If nobody knows that name,
 * the buyer is asked for it as for any missing fact. */
static void add_original_creditor(struct page *page, const struct tl_sale_debt *debt,
                                  const struct tl_case *sold, struct tl_list fields)
{
    struct tl_bytes name = value_of(fields, TL_LABEL_CREDITOR);
    struct tl_json *known;

    if (value_of(fields, ORIGINAL).len > 0 || !sold->lent ||
        memcmp(sold->debt_id.b, sold->id.b, TL_ID_BYTES) != 0)
        return;
    known = tl_creditor_name(page->s->ws, &sold->id, sold->owner, NULL);
    if (name.len == 0 || tl_party_find(page->s->book->names, name, &(uint32_t){0}))
        name = value_of(fields, TL_FIELD_OWNER_NAME);
    if (name.len == 0 && known != NULL)
        name = tl_bytes_str(tl_json_chars(known));
    add_text(page, debt, ORIGINAL, name);
    tl_json_free(known);
}

/* Two sellers, or a seller and the buyer, may have given one number to different customers. */
static void add_customer_number(struct page *page, const struct tl_sale_debt *debt,
                                struct tl_bytes number)
{
    struct tl_party_name seller;

    if (number.len == 0 || !tl_party_name(page->s->book->names, debt->seller, &seller))
        return;
    TL_TEXT(text, "%s/%.*s", seller.id, (int)number.len, (const char *)number.ptr);
    add_text(page, debt, TL_LABEL_CUSTOMER, tl_bytes_str(text));
}

/* These name the debt's owner, or were stored above in another form. */
static bool stays_behind(struct tl_bytes name, bool itemized)
{
    static const char *const names[] = {TL_LABEL_CUSTOMER, TL_LABEL_CREDITOR, TL_FIELD_OWNER_NAME,
                                        TL_FIELD_OPENING, TL_STATED_FIELD_NAMES};

    for (size_t i = 0; i < TL_COUNT(names) - (itemized ? 0 : TL_STATED_PARTS); i++)
        if (tl_bytes_eq(name, tl_bytes_str(names[i])))
            return true;
    return false;
}

static void take_data(void *host, size_t index, const struct tl_answer *answer)
{
    struct page *page = host;
    const struct tl_sale_debt *debt = page->debt[index];
    const int64_t versions = tl_db_number(
        page->s->book->db,
        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND void = 0",
        TL_VALUES(TL_ID_TEXT(&debt->id)), 0);
    struct tl_personal_field field;
    struct tl_personal data;
    bool itemized = false;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK ||
        data.version < versions)
        return; /* it is on its way */
    tl_work_person_take(&page->person, &data);
    TL_CASE_OF (sold, page->s->book, TL_ID_TEXT(&debt->id)) {
        itemized = add_itemization(page, debt, sold);
        add_original_creditor(page, debt, sold, data.fields);
    }
    add_customer_number(page, debt, value_of(data.fields, TL_LABEL_CUSTOMER));
    while (tl_list_next(&data.fields, &tl_personal_field_record, &field))
        if (!stays_behind(field.name, itemized) && field.value.len > 0)
            tl_people_add(&page->people, &debt->bought,
                          &(struct tl_vault_text){field.name, field.value});
}

static void copy_page(struct page *page, uint64_t *copied)
{
    struct tl_sale_session *s = page->s;
    uint64_t put = 0;

    if (s->status == TL_OK && page->count > 0)
        s->status = tl_vault_read_each(
            s->ws->client,
            &(struct tl_vault_reading){page->id, page->count, "purchase", take_data, page}, s->why);
    if (s->status == TL_OK && page->people.count > 0)
        s->status = tl_people_send(&page->people, s->ws->client, &put, s->why);
    tl_people_free(&page->people);
    page->count = 0;
    *copied += put;
}

/* Returns how many debts still wait for their data. */
static uint64_t copy_data(struct tl_sale_session *s, uint64_t *copied)
{
    struct page *page = tl_mem_new(1, sizeof *page);
    uint64_t waiting = 0;

    page->s = s;
    *copied = 0;
    for (size_t i = 0; i < s->debts && s->status == TL_OK; i++) {
        if (s->debt[i].state != TL_SALE_DATA_WAITS)
            continue;
        waiting++;
        page->debt[page->count] = &s->debt[i];
        page->id[page->count++] = s->debt[i].id;
        if (page->count == PAGE)
            copy_page(page, copied);
    }
    copy_page(page, copied);
    tl_mem_free_wiped(page, sizeof *page);
    if (s->status == TL_OK && *copied > 0) {
        s->status = tl_workspace_book(s->ws, &s->book, s->why);
        tl_sale_refresh(s);
    }
    return waiting - *copied;
}

/* ---- account numbers ---- */

static void number_drop(struct tl_sale_session *s, const struct tl_id *id)
{
    tl_db_put(s->records->db,
              "UPDATE label SET mark = NULL WHERE case_id = ? AND mark IS NOT NULL AND sealed IS"
              " NOT NULL",
              TL_VALUES(TL_ID_TEXT(id)));
}

/* The account number now finds the buyer's case, and no earlier case of the same debt.  The member
 * has one of its own if it once sold the debt. */
static void move_numbers(struct tl_sale_session *s)
{
    tl_db_begin(s->records->db);
    for (size_t i = 0; i < s->debts; i++) {
        const struct tl_sale_debt *debt = &s->debt[i];

        if (debt->state != TL_SALE_BOUGHT || !tl_label_is_there(s->records, &debt->bought))
            continue;
        number_drop(s, &debt->id);
        TL_FEW_ROWS (row, s->book->db,
                     "SELECT leaf, body FROM leaf WHERE case_id = ? AND type = 'TITLE_PASSED'",
                     TL_VALUES(TL_ID_TEXT(&debt->bought))) {
            struct tl_json *body =
                tl_book_body(s->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
            struct tl_id id;

            if (tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(body, "sold_case")))
                number_drop(s, &id);
            tl_json_free(body);
        }
    }
    s->status = tl_records_commit(s->records->db, s->why);
}

/* ---- payments to the seller ---- */

/* Of each payment since the sale: its entry, its amount, what is left after reversals, its day. */
#define PAID_SINCE                                                                                 \
    "SELECT entry, max(amount_minor) AS amount_minor, CAST(sum(amount_minor) AS INTEGER) AS"       \
    " left_minor, min(paid_day) AS day, min(payment) AS name"                                      \
    " FROM payment WHERE case_id = ? AND entry > (SELECT"                                          \
    " max(leaf) FROM leaf WHERE case_id = ? AND void = 0 AND type IN ('DEBT_SALE_ACCEPT',"         \
    " 'DEBT_BUYBACK_ACCEPT')) GROUP BY entry ORDER BY entry"

/* Only the seller's name for a payment shows that the buyer has entered it by hand.  A debtor may
 * well pay both of them the same amount on one day, so that is only worth a warning. */
static bool is_entered_by_hand(struct tl_sale_session *s, const struct tl_sale_debt *debt,
                               const struct tl_db_row *paid)
{
    bool equal = false;

    TL_FEW_ROWS (row, s->book->db,
                 "SELECT min(payment) AS name FROM payment WHERE case_id = ? AND paid_day = ? AND"
                 " coalesce(payment, '') NOT LIKE '" PAID_SELLER "%' GROUP BY entry HAVING"
                 " sum(amount_minor) = ?",
                 TL_VALUES(TL_ID_TEXT(&debt->bought), tl_row_int(paid, "day"),
                           tl_row_int(paid, "amount_minor"))) {
        if (tl_row_bytes(row, "name").len > 0 &&
            tl_bytes_eq(tl_row_bytes(row, "name"), tl_row_bytes(paid, "name")))
            return true;
        equal = true;
    }
    if (equal)
        tl_warn(tl_workspace_listener(s->ws), NULL,
                "case %s is credited with a payment to its seller of %s, and you have recorded an "
                "equal one; if that is the same payment, reverse yours as an error",
                TL_ID_TEXT(&debt->bought), TL_DATE((int32_t)tl_row_int(paid, "day")));
    return false;
}

static void credit_one(struct tl_sale_session *s, struct tl_sale_debt *debt,
                       const struct tl_case *sold)
{
    const struct tl_cell seller = tl_cell_text(TL_ID_TEXT(&debt->id));
    const struct tl_cell buyer = tl_cell_text(TL_ID_TEXT(&debt->bought));

    if (debt->state <= TL_SALE_UNOPENED || debt->by_hand || sold->payments == 0)
        return;
    TL_FEW_ROWS (row, s->book->db, PAID_SINCE, TL_VALUES(seller, seller)) {
        const int64_t amount_minor = tl_row_int(row, "amount_minor");
        const int64_t day = tl_row_int(row, "day");
        const int32_t on = day > sold->sold_on ? (int32_t)day : sold->sold_on;
        TL_TEXT(name, PAID_SELLER "%" PRId64, tl_row_int(row, "entry"));
        const int64_t entered = tl_db_number(
            s->book->db, "SELECT count(*) FROM payment WHERE case_id = ? AND payment = ?",
            TL_VALUES(buyer, name), 0);
        struct tl_entry entry = {.case_id = debt->bought, .ext_ref = tl_bytes_str(name)};

        if (entered == 1 && tl_row_int(row, "left_minor") == 0) {
            entry.type = TL_ENTRY_PAYMENT_REVERSAL;
            tl_sale_plan(s, debt, entry,
                         &(struct tl_body_reversal){.payment = entry.ext_ref,
                                                    .reason = TL_REVERSAL_BOUNCED});
        } else if (entered == 0 && tl_row_int(row, "left_minor") > 0 &&
                   !is_entered_by_hand(s, debt, row)) {
            entry.type = TL_ENTRY_PAYMENT;
            entry.value_date = on;
            tl_sale_plan(s, debt, entry,
                         &(struct tl_body_payment){entry.ext_ref, amount_minor, TL_PAY_OTHER});
        }
    }
}

/* ---- all of it ---- */

void tl_sale_hand_over(struct tl_sale_session *s, uint32_t patience_ms)
{
    uint32_t pause_ms = PAUSE_FIRST_MS;
    bool buys = false;
    uint64_t copied;

    for (size_t i = 0; i < s->debts; i++)
        buys = buys || s->debt[i].state > TL_SALE_UNOPENED;
    if (!buys)
        return;
    tl_sale_each(s, credit_one);
    /* The pauses grow only while nothing arrives. */
    while (s->status == TL_OK && copy_data(s, &copied) > 0 && 2u * pause_ms <= patience_ms) {
        tl_clock_sleep_ms(pause_ms);
        pause_ms = copied > 0 ? 2u * PAUSE_FIRST_MS : 2u * pause_ms;
    }
    if (s->status == TL_OK)
        s->status = tl_workspace_learn(s->ws, s->why);
    if (s->status == TL_OK)
        move_numbers(s);
}

static bool has_news(const struct tl_casebook *book, uint64_t from)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM case_now WHERE party = 1 AND stage = 'sold' LIMIT 1", NULL,
                        0, 0) != 0 &&
           tl_db_number(book->db,
                        "SELECT 1 FROM leaf l CROSS JOIN case_now c WHERE l.leaf >= ? AND c.case_id"
                        " = l.case_id AND (c.stage = 'sold' OR l.type = 'TITLE_PASSED') LIMIT 1",
                        TL_VALUES((int64_t)from), 0) != 0;
}

/* The place in the ledger moves on only when no data is missing, so that it is asked for again. */
enum tl_status tl_sales_follow(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_followed followed;
    struct tl_sale_session s;
    struct tl_records *records;
    bool waits = false;
    enum tl_status status;

    if (ws->guest != 0 || tl_node_claims_current(ws, &(struct tl_why){0}) != TL_OK ||
        tl_names(ws->client)->members.count < 2 ||
        strcmp(tl_client_member(ws->client), ws->key.member) != 0 ||
        !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT))
        return TL_OK;
    status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        status = tl_followed_read(ws, FOLLOWED, &followed, why);
    if (status != TL_OK || followed.behind || followed.from == followed.now.log_size)
        return status;
    tl_sale_open(&s, ws, why);
    if (s.status == TL_OK && has_news(s.book, followed.from)) {
        tl_sale_load(&s);
        tl_sale_hand_over(&s, 0);
    }
    TL_EACH_ITEM (row, s.left)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the seller of '%s' has a payment or reversal that cannot be recorded here: %s",
                tl_json_get_str(row, "debt"), tl_json_get_str(row, "reason"));
    for (size_t i = 0; i < s.debts; i++)
        waits = waits || s.debt[i].state == TL_SALE_DATA_WAITS;
    if (s.status == TL_OK && !waits)
        s.status = tl_followed_write(ws, FOLLOWED, &followed, why);
    return tl_why_wrap(why, tl_sale_close(&s), "cannot follow the debts that were bought");
}
