/* Stores each exported step with the entry that will record it as done. */
#include "exported.h"
#include "step_holds.h"

#include "tl/check.h"

enum { DEADLINE_DAYS = 14, OFFER_DAYS = 30 };

uint32_t tl_letter_days(const struct tl_due *due)
{
    if (due->kind == TL_DUE_SETTLEMENT_OFFER)
        return OFFER_DAYS;
    return due->kind == TL_DUE_DEMAND && due->demand_days != 0 ? due->demand_days : DEADLINE_DAYS;
}

/* The contract denies an offer that expires within the validation period. */
int32_t tl_letter_pay_by(const struct tl_due *due, int32_t day, uint32_t days)
{
    const int32_t pay_by = day + (int32_t)days;

    return due->kind == TL_DUE_SETTLEMENT_OFFER ? tl_later(due->validation_until_on, pay_by)
                                                : pay_by;
}

static void notice_of(struct tl_entry *entry, union tl_body *body, enum tl_notice_kind kind)
{
    entry->type = TL_ENTRY_NOTICE;
    body->notice = (struct tl_body_notice){(uint8_t)kind, tl_bytes_str("letter"), TL_BYTES_NONE};
}

/* What an agency sends first: 12 CFR 1006.34(c)(2).  Only a notice that is outside that rule goes
 * out without an itemization date. */
void tl_validation_entry(struct tl_entry *entry, union tl_body *body, const struct tl_due *due)
{
    const struct tl_itemization whole = {
        .by = TL_ITEMISED_TRANSACTION, .on = due->opened_on, .sums = due->sums};
    const struct tl_itemization *its =
        due->itemized.state == TL_ITEMIZATION_KNOWN ? &due->itemized : &whole;

    entry->type = TL_ENTRY_VALIDATION_NOTICE;
    body->validation = (struct tl_body_validation){.debtor = due->debtor,
                                                   .itemised_by = its->by,
                                                   .itemised_on = its->on,
                                                   .itemised_minor = its->sums.itemised_minor,
                                                   .interest_minor = its->sums.interest_minor,
                                                   .fees_minor = its->sums.fees_minor,
                                                   .paid_minor = its->sums.paid_minor,
                                                   .credits_minor = its->sums.credits_minor,
                                                   .now_minor = due->sums.owed_minor,
                                                   .channel = TL_CHANNEL_LETTER,
                                                   .marks = TL_MARK_DISCLOSED};
}

void tl_letter_entry(struct tl_entry *entry, union tl_body *body, const struct tl_due *due,
                     int32_t pay_by)
{
    if (due->debit) {
        entry->type = TL_ENTRY_DEBIT_NOTICE;
        body->debit_notice =
            (struct tl_body_debit_notice){due->asked_minor, due->debit_on, tl_bytes_str("letter")};
    } else if (due->kind == TL_DUE_DEMAND) {
        entry->type = TL_ENTRY_DEMAND_LETTER;
        body->demand = (struct tl_body_demand){due->asked_minor, pay_by};
    } else if (due->kind == TL_DUE_SETTLEMENT_OFFER) {
        entry->type = TL_ENTRY_SETTLEMENT_OFFER;
        body->settlement = (struct tl_body_settlement){due->offer_minor, pay_by, pay_by};
    } else if (due->kind != TL_DUE_NOTICE && due->debtor != 0) { /* a NOTICE is to the first */
        entry->type = TL_ENTRY_CONTACT_ATTEMPT;
        body->contact = (struct tl_body_contact){.channel = TL_CHANNEL_LETTER,
                                                 .outcome = TL_CONTACT_DELIVERED,
                                                 .debtor = due->debtor,
                                                 .marks = TL_MARK_DISCLOSED};
    } else if (due->kind != TL_DUE_NOTICE) {
        notice_of(entry, body, TL_NOTICE_REMINDER);
    } else if (due->suit) {
        entry->type = TL_ENTRY_LEGAL_NOTICE;
        body->legal_notice =
            (struct tl_body_legal_notice){due->sums.owed_minor, pay_by, TL_BYTES_NONE};
    } else if (due->negative) {
        notice_of(entry, body, TL_NOTICE_NEGATIVE);
    } else if (due->validation) {
        tl_validation_entry(entry, body, due);
    } else {
        notice_of(entry, body, TL_NOTICE_SENT);
    }
}

static void contact_of(struct tl_entry *entry, union tl_body *body, enum tl_way way, uint8_t debtor)
{
    const bool written = !tl_way_is_spoken(way);

    entry->type = TL_ENTRY_CONTACT_ATTEMPT;
    body->contact =
        (struct tl_body_contact){.channel = tl_ways[way].channel,
                                 .outcome = written ? TL_CONTACT_DELIVERED : TL_CONTACT_NO_ANSWER,
                                 .debtor = debtor,
                                 .marks = way != TL_WAY_CALLS ? tl_ways[way].marks : 0u};
}

/* Every other letter has a mark. */
bool tl_given_is_off_ledger(const struct tl_entry *entry, const union tl_body *body)
{
    return entry->type == TL_ENTRY_CONTACT_ATTEMPT && body->contact.channel == TL_CHANNEL_LETTER &&
           body->contact.marks == 0;
}

void tl_given_put(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                  const char *reference, int32_t pay_by)
{
    uint8_t bytes[1024];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_entry entry = {.case_id = due->case_id, .value_date = due->opened_on};
    union tl_body body;
    struct tl_cell cells[6];

    (void)memset(&body, 0, sizeof body);
    if (way == TL_WAY_LETTERS && due->writing == TL_WRITING_NONE)
        tl_letter_entry(&entry, &body, due, pay_by);
    else /* a NOTICE would complete another notice that is due */
        contact_of(&entry, &body, way, due->debtor);
    if (tl_due_is_off_ledger(due))
        body.contact.marks = 0;
    TL_CHECK(tl_entry_encode(&buf, &entry, &body));
    cells[0] = tl_cell_text(reference);
    cells[1] = tl_cell_int((int64_t)due->leaf);
    cells[2] = tl_cell_text(tl_ways[way].stored);
    cells[3] = tl_cell_text(given->today);
    cells[4] = due->places > 0 ? tl_cell_int(due->place[0]) : tl_cell_text(NULL);
    cells[5] = tl_cell_blob(tl_buf_bytes(&buf));
    tl_db_put(given->db,
              "INSERT INTO given (reference, leaf, way, given_on, place, entry)"
              " VALUES (?, ?, ?, ?, ?, ?)",
              cells, 6);
}
