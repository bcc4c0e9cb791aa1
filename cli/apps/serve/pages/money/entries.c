/* The bank inbox, one entry, and a person's decisions about one. */
#include "money.h"

#include "result/currency_codes.h"
#include "web/picker.h"
#include "web/visit.h"
#include "web/words.h"

#include "tl/bank.h"
#include "tl/staff.h"

#define TARGETS        4u
#define REFERENCE_MOST 16u
#define SHARES_MOST    8u /* of one entry in a list */

/* ---- showing ---- */

/* A check number or the like, and no name that a program made up. */
static bool is_reference(const char *payment)
{
    return payment[0] != '\0' && strlen(payment) <= REFERENCE_MOST;
}

static void shares_set(struct tl_page *page, struct tl_json *to, const struct tl_json *holder,
                       const struct tl_json *entry)
{
    const struct tl_json *shares = tl_json_get(holder, "shares");
    const size_t count = tl_json_count(shares);
    const size_t most = tl_page_value(page, "entry") != NULL ? count : SHARES_MOST;
    const char *before = "";

    for (size_t i = 0; i < count && i < most; i++) {
        const struct tl_json *share = tl_json_at(shares, i);
        const char *name =
            tl_json_get_str(share, tl_json_has_str(share, "name", "") ? "customer" : "name");
        const struct tl_json *currency = tl_json_get(share, "currency");
        struct tl_json *item = tl_money_add(to, "shares");

        tl_page_saw(page, tl_json_get_str(share, "case"));
        tl_json_share(item, share, "case number");
        if (is_reference(tl_json_get_str(share, "payment")))
            tl_json_share(item, share, "payment");
        tl_json_set_bool(item, "after", i > 0);
        if (strcmp(name, before) != 0)
            tl_json_set_str(item, "customer", name);
        if (count > 1 || currency != NULL ||
            tl_json_get_int(share, "amount_minor") != tl_json_get_int(entry, "amount_minor"))
            tl_json_set(
                item, "part",
                tl_say_amount(tl_json_get(share, "amount_minor"),
                              currency != NULL ? currency : tl_json_get(entry, "currency")));
        before = name;
    }
    if (count > most)
        tl_json_set(to, "more_shares", tl_say_number((int64_t)(count - most)));
}

/* To a bookkeeper, "the ledger" means their own books. */
static struct tl_json *say_reason(const char *reason)
{
    static const char *const words[][2] = {
        {"the ledger has this payment already", "this payment is already recorded here"},
        {"the ledger has this refund already", "this refund is already recorded here"},
        {"the ledger has this money already", "this money is already recorded here"},
        {"the ledger has it already", "already recorded here"},
        {"that the ledger has already", "already recorded here"},
        {"the ledger has it", "it is already recorded here"},
        {"on the ledger", "recorded here"},
        {"the ledger", "Tallystick"}};

    for (size_t i = 0; i < TL_COUNT(words); i++) {
        const char *at = strstr(reason, words[i][0]);

        if (at == NULL)
            continue;
        TL_TEXT(text, "%.*s%s%s", (int)(at - reason), reason, words[i][1],
                at + strlen(words[i][0]));
        return tl_say_label(text);
    }
    return tl_say_label(reason);
}

/* It names who has decided, where that was a member of the staff. */
static struct tl_json *say_outcome(struct tl_page *page, const struct tl_json *row)
{
    static const char choice[] = "a person's choice";
    const char *reason = tl_json_get_str(row, "reason");
    char name[TL_STAFF_NAME_TEXT];
    struct tl_pubkey key;

    if (strncmp(reason, choice, strlen(choice)) != 0)
        return say_reason(reason);
    if (!tl_unhex(key.b, sizeof key.b, tl_json_get_str(row, "decided_by")) ||
        tl_staff_of_key(page->ws, &key, name, &(struct tl_why){0}) != TL_OK)
        TL_COPY(name, "hand");
    return tl_say("Matched by %s%s", name, reason + strlen(choice));
}

static void candidates_set(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    static const char *const verbs[] = {
        "post", "Match", "known", "Same payment", "reverse", "Reverse", "none", "", NULL};
    const struct tl_json *candidates = tl_json_get(row, "candidates");

    for (size_t i = 0; i < tl_json_count(candidates); i++) {
        const struct tl_json *candidate = tl_json_at(candidates, i);
        struct tl_json *item = tl_money_add(to, "candidates");

        tl_json_set_int(item, "place", (int64_t)i + 1);
        tl_json_share(item, candidate, "stamp");
        tl_json_set(item, "basis", say_reason(tl_json_get_str(candidate, "reason")));
        tl_json_set_str(item, "verb",
                        tl_money_wording(verbs, tl_json_get_str(candidate, "effect")));
        shares_set(page, item, candidate, row);
    }
}

void tl_money_entry(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    static const char *const states[] = {"waiting", "Needs a person", "posting",  "Being posted",
                                         "posted",  "Posted",         "undoing",  "Being undone",
                                         "aside",   "Set aside",      "recorded", "Known already",
                                         NULL};
    static const char *const tones[] = {"waiting", "warn", "posted", "good", "aside", "", NULL};
    const char *state = tl_json_get_str(row, "state");
    const char *payer = tl_json_get_str(row, "payer");
    const char *text = tl_json_get_str(row, "text");
    const bool out = tl_json_get_int(row, "amount_minor") < 0;

    tl_page_saw(page, NULL);
    tl_json_share(to, row, "id");
    tl_json_set(to, "day", tl_say_date(tl_json_get(row, "date")));
    tl_json_set(to, "amount", tl_say_row_amount(row, "amount_minor"));
    if (tl_json_get_int(row, "fee_minor") > 0)
        tl_json_set(to, "fee", tl_say_row_amount(row, "fee_minor"));
    tl_json_set_str(to, "currency", TL_CURRENCY(tl_json_get_int(row, "currency")));
    tl_json_set_bool(to, "out", out);
    tl_json_set_str(to, "payer",
                    payer[0] != '\0'  ? payer
                    : text[0] != '\0' ? text
                                      : "No text from the bank");
    if (payer[0] != '\0' && strcmp(payer, text) != 0)
        tl_json_set_str(to, "text", text);
    if (strstr(text, tl_json_get_str(row, "reference")) == NULL)
        tl_json_share(to, row, "reference");
    tl_json_share(to, row, "code");
    TL_SET(to, TL_BOOL("names_payer", payer[0] != '\0'),
           TL_STR("state", out && strcmp(state, "posted") == 0 ? "Payment reversed"
                                                               : tl_money_wording(states, state)),
           TL_STR("tone", tl_money_wording(tones, state) != state ? tl_money_wording(tones, state)
                                                                  : "info"),
           TL_BOOL("waits", strcmp(state, "waiting") == 0),
           TL_BOOL("posted", strcmp(state, "posted") == 0),
           TL_TREE("reason", say_outcome(page, row)));
    shares_set(page, to, row, row);
    if (strcmp(state, "waiting") == 0)
        candidates_set(page, to, row);
}

void tl_money_entries_set(struct tl_page *page, const struct tl_json *found)
{
    TL_EACH_ITEM (row, tl_json_get(found, "entries"))
        tl_money_entry(page, tl_money_add(page->data, "entries"), row);
    if (tl_json_get_int(found, "waiting") > 0)
        tl_json_set(page->data, "waiting", tl_say_number(tl_json_get_int(found, "waiting")));
}

bool tl_money_inbox_set(struct tl_page *page, uint32_t limit, bool *more)
{
    const struct tl_bank_page_request request = {.offset = tl_page_offset(page), .limit = limit};
    struct tl_json *found = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_bank_page(page->ws, &request, &found, &why);

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    tl_money_entries_set(page, found);
    tl_json_set_int(page->data, "page_number", (int64_t)(request.offset / TL_PAGE_ROWS) + 1);
    *more = tl_json_get_bool(found, "more");
    tl_json_free(found);
    return true;
}

void tl_money_inbox(struct tl_page *page)
{
    bool more = false;

    if (!tl_money_inbox_set(page, TL_PAGE_ROWS, &more))
        return;
    tl_page_pager(page, &(struct tl_page_list){.path = "/money/inbox", .more = more});
    tl_json_set_bool(page->data, "at_inbox", true);
    tl_page_show(page, "money/inbox", "Unmatched receipts");
}

void tl_money_entry_page(struct tl_page *page)
{
    const struct tl_bank_page_request request = {.entry = tl_page_exact(page, "entry")};
    struct tl_json *found = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_bank_page(page->ws, &request, &found, &why);
    const struct tl_json *row = tl_json_at(tl_json_get(found, "entries"), 0);

    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_money_entry(page, page->data, row);
    tl_json_share(page->data, row, "account");
    tl_json_share(page->data, row, "other_entry");
    tl_json_set(page->data, "seen",
                tl_say("%s %s", tl_json_get_str(row, "state"), tl_json_get_str(row, "invoices")));
    tl_json_set_int(page->data, "page_number", 1);
    if (tl_json_has_str(row, "state", "waiting"))
        tl_picker_offer(page, TL_PICK_CUSTOMER);
    tl_json_free(found);
    tl_page_show(page, "money/entry", "Bank entry");
}

/* ---- deciding ---- */

static const struct tl_json *own_row(struct tl_page *page, const struct tl_json *rows)
{
    TL_EACH_ITEM (row, rows) {
        const char *id = tl_json_get_str(row, "entry");

        if (strncmp(id, tl_page_exact(page, "entry"), strlen(id)) == 0)
            return row;
    }
    return tl_json_at(rows, 0);
}

/* The sentence is shown on a page that may not log a read, so it names nobody. */
static void tell(struct tl_page *page, const struct tl_json *row)
{
    static const char *const endings[] = {
        "posted",   "is posted",
        "aside",    "is set aside",
        "waiting",  "is back in the inbox",
        "recorded", "counts as recorded already, so nothing was posted",
        NULL};
    const int64_t minor = tl_json_get_int(row, "amount_minor");
    struct tl_json *size = tl_json_int(minor < 0 ? -minor : minor);
    struct tl_json *amount = tl_say_amount(size, tl_json_get(row, "currency"));
    const char *invoices =
        tl_json_has_str(row, "state", "posted") ? tl_json_get_str(row, "invoices") : "";

    tl_page_notice(page, "the %s of %s %s%s%s", minor < 0 ? "return or refund" : "receipt",
                   tl_json_chars(amount), tl_money_wording(endings, tl_json_get_str(row, "state")),
                   invoices[0] != '\0' ? " to " : "", TL_BRIEF(120, invoices));
    tl_json_free(size);
    tl_json_free(amount);
}

static void decided(struct tl_page *page, enum tl_status status, struct tl_sink *sink,
                    const struct tl_why *why)
{
    const struct tl_json *row = own_row(page, tl_sink_tree_value(sink));
    const char *from = tl_page_exact(page, "from");

    tl_workspace_settle(page->ws);
    if ((status != TL_OK && status != TL_ERR_PARTIAL) || row == NULL) {
        if (status == TL_ERR_CONFLICT && why->field != NULL && strcmp(why->field, "undo") == 0)
            tl_page_error(page, NULL,
                          "somebody has decided about this entry already, so nothing was changed");
        else
            tl_page_error_of(page, status, why);
        tl_money_entry_page(page);
    } else {
        if (status == TL_OK)
            tell(page, row);
        if (status != TL_OK || tl_json_has_str(row, "state", "waiting"))
            tl_page_go(page, "/money/entries/%s", tl_json_get_str(row, "entry"));
        else if (strcmp(from, "overview") == 0)
            tl_page_go(page, "/money");
        else if (tl_page_number(page, "page", 1) > 1)
            tl_page_go(page, "/money/inbox?page=%lld", (long long)tl_page_number(page, "page", 1));
        else
            tl_page_go(page, "/money/inbox");
    }
}

static void retry(struct tl_workspace *ws, const struct tl_json *args)
{
    (void)args;
    tl_bank_retry(ws);
}

static void assign(struct tl_page *page, const struct tl_bank_assign_request *asked)
{
    struct tl_bank_assign_request request = *asked;
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;

    request.retry_later = page->seat != NULL && tl_page_is_large(page);
    status = tl_bank_assign(page->ws, &request, sink, &why);
    decided(page, status, sink, &why);
    if (request.retry_later && (status == TL_OK || status == TL_ERR_PARTIAL))
        tl_chores_add(page->visit->web->chores,
                      (struct tl_errand){retry, page->seat, tl_json_object()});
}

void tl_money_match(struct tl_page *page)
{
    const int64_t place = tl_page_number(page, "candidate", 0);

    assign(page, &(struct tl_bank_assign_request){.entry = tl_page_exact(page, "entry"),
                                                  .candidate = place < 100 ? (uint32_t)place : 0,
                                                  .stamp = tl_page_exact(page, "stamp")});
}

static void refuse_field(struct tl_page *page, const char *field, const char *text)
{
    tl_page_error(page, field, "%s", text);
    tl_money_entry_page(page);
}

static enum tl_pay_listed listed_of(struct tl_page *page)
{
    const char *answer = tl_page_value(page, "listed");

    if (answer == NULL)
        return TL_PAY_LISTED_UNKNOWN;
    return strcmp(answer, "yes") == 0 ? TL_PAY_LISTED_YES : TL_PAY_LISTED_NO;
}

void tl_money_assign(struct tl_page *page)
{
    static const char *const names[TARGETS][2] = {
        {"to1", "amount1"}, {"to2", "amount2"}, {"to3", "amount3"}, {"to4", "amount4"}};
    struct tl_bank_target target[TARGETS];
    struct tl_json *number[TARGETS] = {NULL};
    enum tl_status status = TL_OK;
    struct tl_why why = {0};
    struct tl_bank_assign_request request = {.entry = tl_page_exact(page, "entry"),
                                             .targets = target,
                                             .fee = {.text = tl_page_value(page, "fee")},
                                             .same_as = tl_page_value(page, "same_as"),
                                             .again = tl_page_value(page, "again") != NULL,
                                             .rate = tl_page_value(page, "rate"),
                                             .rest_aside =
                                                 tl_page_value(page, "rest_aside") != NULL,
                                             .once = tl_page_value(page, "forget") != NULL,
                                             .listed = listed_of(page),
                                             .payer = tl_page_value(page, "words")};

    for (size_t i = 0; i < TARGETS && status == TL_OK; i++) {
        const char *typed = tl_page_value(page, names[i][0]);
        const char *amount = tl_page_value(page, names[i][1]);

        if (typed == NULL && amount != NULL)
            status =
                tl_why_set(&why, TL_ERR_USAGE, "an amount has no invoice or customer beside it");
        else if (typed != NULL)
            status = tl_picker_read(page, TL_PICK_CUSTOMER, typed, &number[i], &why);
        if (status != TL_OK)
            refuse_field(page, names[i][0], why.text);
        else if (typed != NULL)
            target[request.target_count++] =
                (struct tl_bank_target){.name = tl_json_chars(number[i]), .amount = amount};
    }
    if (status == TL_OK && request.target_count == 0 && request.same_as == NULL)
        refuse_field(page, "to1", "enter an invoice number or a customer");
    else if (status == TL_OK)
        assign(page, &request);
    for (size_t i = 0; i < TARGETS; i++)
        tl_json_free(number[i]);
}

void tl_money_aside(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    uint8_t as;

    if (!tl_name_find(&tl_bank_aside_words, tl_bytes_str(tl_page_exact(page, "as")), &as)) {
        refuse_field(page, "as", "choose why it is set aside");
        return;
    }
    decided(page,
            tl_bank_set_aside(page->ws, tl_page_exact(page, "entry"), (enum tl_bank_aside)as, sink,
                              &why),
            sink, &why);
}

/* An old page must not undo what a colleague has decided since. */
static bool is_as_seen(struct tl_page *page)
{
    const struct tl_bank_page_request request = {.entry = tl_page_exact(page, "entry")};
    struct tl_json *found = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_bank_page(page->ws, &request, &found, &why);
    const struct tl_json *row = tl_json_at(tl_json_get(found, "entries"), 0);
    struct tl_json *now =
        tl_say("%s %s", tl_json_get_str(row, "state"), tl_json_get_str(row, "invoices"));
    const bool same =
        status == TL_OK && strcmp(tl_json_chars(now), tl_page_exact(page, "seen")) == 0;

    tl_json_free(now);
    tl_json_free(found);
    return same;
}

void tl_money_entry_undo(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};

    if (!is_as_seen(page)) {
        refuse_field(page, NULL, "this entry has changed since you saw it, so nothing was undone");
        return;
    }
    decided(page, tl_bank_undo(page->ws, tl_page_exact(page, "entry"), sink, &why), sink, &why);
}
