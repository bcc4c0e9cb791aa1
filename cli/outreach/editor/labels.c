#include "private.h"

#include "base/ascii.h"

#define LABEL_BYTES 80u

enum use { OWN_PLACE, ALWAYS, OPTIONAL };
static const struct {
    const char *name;
    const char *label;
    enum use use;
} names[] = {{"name", "Customer name", ALWAYS},
             {"greeted", "Contact or customer", OPTIONAL},
             {"customer", "Customer number", OPTIONAL},
             {"total", "Total", ALWAYS},
             {"oldest_number", "Invoice number", ALWAYS},
             {"oldest_due_on", "Due date", OPTIONAL},
             {"oldest_days_past_due", "Days late", ALWAYS},
             {"reference", "Payment reference", ALWAYS},
             {"date", "Date", ALWAYS},
             {"sender.name", "Your business", ALWAYS},
             {"sender.contact", "Your contact person", OPTIONAL},
             {"sender.phone", "Your phone", OPTIONAL},
             {"sender.email", "Your email", OPTIONAL},
             {"sender.hours", "Your hours", OPTIONAL},
             {"sender.address", "Your address", OPTIONAL},
             {"sender.phone_spoken", "Your phone, digit by digit", OWN_PLACE},
             {"number", "Invoice of this step", OWN_PLACE},
             {"due_on", "Date of this step’s payment", OWN_PLACE},
             {"days_past_due", "Days late at this step", OWN_PLACE},
             {"item", "The invoice or account", OWN_PLACE},
             {"returned", "Day of the returned payment", OWN_PLACE},
             {"returned_amount", "Amount of the returned payment", OWN_PLACE},
             {"unseen_on", "Day of the open installment", OWN_PLACE},
             {"unseen", "Open part of that installment", OWN_PLACE},
             {"dispute_closed_on", "Day on which the dispute ended", OWN_PLACE},
             {"dispute_amount", "Disputed amount", OWN_PLACE},
             {"dispute_taken", "Amount taken off", OWN_PLACE},
             {"dispute_stands", "Amount that stands", OWN_PLACE},
             {"explanation", "Your reason", OWN_PLACE},
             {"judged_on", "Day of the judgment", OWN_PLACE},
             {"owed", "Balance", OWN_PLACE},
             {"offer", "Amount offered", OWN_PLACE},
             {"installment", "Smallest installment", OWN_PLACE},
             {"installments", "Number of installments", OWN_PLACE},
             {"pay_by", "Deadline", OWN_PLACE},
             {"pay_url", "Payment link", OWN_PLACE},
             {"agreed_on", "Day of the agreement", OWN_PLACE},
             {"automatic", "Automatic amount", OWN_PLACE},
             {"joint_debtors", "Others who owe", OWN_PLACE}};
#define NAMES TL_COUNT(names)

struct tl_json *tl_standard_merge_fields(bool discreet)
{
    struct tl_json *all = tl_json_array();

    for (size_t i = 0; i < NAMES; i++) {
        const char *name = names[i].name;
        TL_EMPTY_TEXT(source);

        if (names[i].use == OWN_PLACE || (discreet && strncmp(name, "sender.", 7) != 0))
            continue;
        if (names[i].use == OPTIONAL)
            tl_text_set(&source, "{{#%s}}{{.}}{{/%s}}", name, name);
        else
            tl_text_set(&source, "{{%s}}", name);
        tl_json_add(all, TL_OBJECT(TL_STR("label", names[i].label), TL_STR("source", source)));
    }
    return all;
}

void tl_label_of_name(struct tl_draft *to, struct tl_bytes name)
{
    for (size_t i = 0; i < NAMES; i++) {
        if (tl_bytes_eq(name, tl_bytes_str(names[i].name))) {
            tl_draft_add(to, names[i].label);
            return;
        }
    }
    for (size_t i = 0; i < name.len; i++) {
        const uint8_t c = name.ptr[i];
        const uint8_t shown = tl_is_one_of(c, "_.[]")          ? ' '
                              : i == 0 && c >= 'a' && c <= 'z' ? (uint8_t)(c - 32u)
                                                               : c;

        tl_draft_put(to, &shown, 1);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): a whole section is at most TL_TEMPLATE_DEPTH_MAX deep */
static void put_words(struct tl_draft *to, struct tl_bytes source, struct tl_bytes dot)
{
    bool after_section = false;

    for (struct tl_piece piece; tl_piece_take(&source, &piece);) {
        if (piece.kind == TL_PIECE_SECTION) {
            tl_draft_add(to, after_section ? " or " : "");
            put_words(to, piece.body, piece.inverted ? dot : piece.name);
        } else if (piece.kind == TL_PIECE_VALUE || piece.kind == TL_PIECE_PART) {
            tl_label_of_name(to, tl_piece_is(&piece, ".") ? dot : piece.name);
        } else if (piece.kind <= TL_PIECE_SIGN && !tl_is_one_of(piece.name.ptr[0], "[]*\\")) {
            tl_draft_put(to, piece.name.ptr, 1);
        }
        after_section = piece.kind == TL_PIECE_SECTION;
    }
}

char *tl_label_of_tags(struct tl_bytes source, struct tl_bytes dot)
{
    struct tl_draft label = {0};
    struct tl_bytes rest = source;
    struct tl_piece first;

    put_words(&label, source, dot);
    if (label.len > LABEL_BYTES) {
        for (label.len = LABEL_BYTES; label.len > 0 && (label.text[label.len] & 0xc0) == 0x80;)
            label.len--;
        tl_draft_add(&label, "...");
    }
    if (tl_piece_take(&rest, &first) && first.kind == TL_PIECE_SECTION && rest.len == 0 &&
        !tl_bytes_eq(first.body, tl_bytes_str("{{.}}")))
        tl_draft_add(&label, " (if so)");
    return tl_one_line(tl_draft_take(&label));
}

char *tl_label_of_condition(const struct tl_piece *section)
{
    static const char *const conditions[][2] = {
        {"name", "the customer’s name is known"},
        {"greeted", "a name is known"},
        {"returned", "the bank returned a payment"},
        {"email", "it is an email"},
        {"letter", "it is a letter"},
        {"first", "it is the first reminder"},
        {"second", "it is the second reminder"},
        {"later", "it is a later reminder"},
        {"consumer", "the customer is a consumer"},
        {"collector", "you collect a consumer’s debt for someone else"},
        {"third_party", "you collect for someone else"},
        {"several", "there are several invoices"},
        {"partly_past_due", "only some invoices are late"},
        {"first_is_coming", "other invoices are unpaid besides the one that is due soon"},
        {"only_fees", "only fees are left to pay"},
        {"thanked", "the customer was thanked already"},
        {"silent", "the customer has not responded"},
        {"part_paid", "the customer has paid a part"},
        {"talked", "the customer has replied or signed in"},
        {"installment", "a plan can be offered"},
        {"repeated", "the customer had this reminder before"},
        {"dispute_closed_on", "a dispute has just ended"},
        {"dispute_rejected", "the dispute is rejected"},
        {"dispute_upheld", "the dispute is upheld"},
        {"dispute_canceled", "the dispute cancels the debt"},
        {"dispute_stands", "a part of the disputed amount stands"},
        {"explanation", "you gave a reason"},
        {"grace_days", "the plan has days of grace"},
        {"leaves_out", "other late invoices are not named"},
        {"has_others", "a demand leaves out other late invoices"},
        {"long_past_due", "an invoice is over 30 days late"},
        {"has_coming", "other invoices are due soon"},
        {"joint_debtors", "someone else owes it too"},
        {"link", "you have a portal"},
        {"automatic", "the payment is automatic"},
        {"settles", "it is a settlement"},
        {"changed", "the plan was changed"},
        {"by_card", "a card is charged"},
        {"varies", "the amount can vary"},
        {"shared_plan", "the plan covers several debts"},
        {"taken_apart", "each debt is charged by itself"},
        {"partly_automatic", "only a part is paid automatically"},
        {"unseen_on", "an earlier payment of the plan is open"},
        {"plan_coming", "a payment of the plan is coming"},
        {"plan_missed", "a payment of the plan was missed"},
        {"plan_ended", "the plan has ended"},
        {"declined", "the charge was declined"},
        {"card_refused", "the card was declined"},
        {"card_expired", "the card has expired"},
        {"card_unconfirmed", "the bank wants a confirmation"},
        {"bank_refused", "the bank did not pay"},
        {"bank_returned", "the bank returned the payment"},
        {"debit_retried", "the debit may be tried again"},
        {"autopay_ended", "automatic payments have ended"},
        {"our_fault", "the fault was on your side"}};
    struct tl_draft words = {0};

    tl_draft_add(&words, section->inverted ? "Unless " : "If ");
    for (size_t i = 0; i < TL_COUNT(conditions); i++) {
        if (tl_piece_is(section, conditions[i][0])) {
            tl_draft_add(&words, conditions[i][1]);
            return tl_draft_take(&words);
        }
    }
    tl_draft_add(&words, "the message has “");
    tl_label_of_name(&words, section->name);
    tl_draft_add(&words, "”");
    return tl_draft_take(&words);
}
