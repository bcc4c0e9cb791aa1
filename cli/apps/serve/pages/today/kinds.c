/* The staff's words for each kind of work, and a row of it. */
#include "today.h"

#include "base/today.h"
#include "reporting/court_dates.h"
#include "workspace/inside.h"

#include "tl/entry.h"
#include "tl/intents.h"

static const struct tl_desk_kind kinds[] = {
    {"complaint", "Complaint", "Complaints", "warn", "Answer the complaint."},
    {"dispute_answer", "Dispute", "Disputes", "info", "Check the debt, and answer the dispute."},
    {"bureau_dispute", "Bureau dispute", "Bureau disputes", "info", "Answer the credit bureau."},
    {"bureau_update", "Bureau update", "Bureau updates", "", "Update the credit bureaus."},
    {"negative_notice", "Credit report notice", "Credit report notices", "warn",
     "Tell the customer of the negative report."},
    {"notice", "Notice", "Notices", "warn", "Send the notice."},
    {"broken_promise", "Broken promise", "Broken promises", "warn",
     "The agreed payment did not come. Call."},
    {"review", "Review", "Reviews", "info", "Look at the case, and decide how to go on."},
    {"legal_review", "Suit to approve", "Suits to approve", "info", "Decide whether to sue."},
    {"court", "Suit", "Suits", "warn", "Look at the suit."},
    {"call", "Call", "Calls", "", "Call about the overdue amount."},
    {"campaign", "Campaign call", "Campaign calls", "", "Call about the old debt."},
    {"demand", "Demand letter", "Demand letters", "", "Send the demand letter."},
    {"settlement_offer", "Settlement offer", "Settlement offers", "", "Send the offer."},
    {"own_message", "Your email", "Your emails", "", ""},
    {"own_answer", "Your answer", "Your answers", "", ""},
    {"own_statement", "Statement", "Statements", "", ""},
    {"pay_link", "Pay link", "Pay links", "", ""},
    {"balance", "Balance letter", "Balance letters", "", ""},
    {"validation_copy", "Copy of the notice", "Copies of notices", "", ""},
    {"verification", "Verification", "Verifications", "", ""},
    {"agreement", "Confirmation", "Confirmations", "", ""},
    {"authorization", "Copy of authorization", "Copies of authorizations", "", ""},
    {"paid_in_full", "Paid in full", "Paid in full", "", ""},
    {"charge_notice", "Charge notice", "Charge notices", "", ""},
    {"thanks", "Thanks", "Thanks", "", ""},
    {"reminder", "Reminder", "Reminders", "", "Send a reminder."},
    {"predue_reminder", "Early reminder", "Early reminders", "",
     "Remind the customer before the due date."},
    {"debit", "Debit", "Debits", "", "Collect the payment by debit."},
    {"", "Other work", "Other work", "", "Open the case."}};

const struct tl_desk_kind *tl_desk_kind(const char *kind)
{
    const struct tl_desk_kind *at = kinds;

    while (at->kind[0] != '\0' && strcmp(at->kind, kind) != 0)
        at++;
    return at;
}

static void set_deadline(struct tl_json *to, const struct tl_json *row)
{
    int32_t day;
    struct tl_json *date;

    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(row, "deadline_on")), &day))
        return;
    date = tl_say_day(day);
    tl_json_set(to, "when",
                day == tl_today()
                    ? tl_json_str("Today")
                    : tl_say("%s %s", day < tl_today() ? "Late since" : "By", tl_json_chars(date)));
    tl_json_set_bool(to, "late", day <= tl_today());
    tl_json_free(date);
}

/* Leads to the oldest dispute of the row's case that this member must answer. */
static void link_bureau_dispute(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    struct tl_casebook *book;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) != TL_OK)
        return;
    TL_FIRST_ROW (dispute, book->db,
                  "SELECT leaf FROM bureau_dispute WHERE case_id = ? AND furnisher = ? AND outcome "
                  "IS NULL ORDER BY leaf LIMIT 1",
                  TL_VALUES(tl_json_get_str(row, "case"), page->ws->key.member))
        tl_json_set(to, "open",
                    tl_say("/compliance/bureaus/disputes/%" PRId64, tl_row_int(dispute, "leaf")));
}

void tl_desk_fill_work(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct tl_desk_kind *kind = tl_desk_kind(tl_json_get_str(row, "kind"));
    const char *rule = tl_json_get_str(row, "rule");
    const bool offer = strcmp(rule, "engine.counter") == 0;
    struct tl_json *since = tl_say_date(tl_json_get(row, "due_on"));

    TL_SET(to, TL_STR("label", offer ? "Customer's offer" : kind->one), TL_STR("tone", kind->tone),
           TL_STR("task", offer ? "The customer offers to settle for less."
                          : strcmp(rule, "work.says_paid") == 0
                              ? "Said it was paid, but this amount is still open. Call."
                              : kind->task));
    if (strcmp(rule, "work.broken_plan") == 0)
        TL_SET(to, TL_STR("label", "Broken plan"),
               TL_TREE("task",
                       tl_say("An installment for %s did not come. Call, or agree on new terms.",
                              tl_json_get_str(row, "plan_numbers"))));
    if (tl_court_duty_text(rule) != NULL) {
        tl_json_set_str(to, "task", tl_court_duty_text(rule));
    } else if (tl_json_get(row, "blocked") != NULL) {
        tl_json_set_str(to, "tone", "bad");
        tl_json_set_str(to, "task",
                        tl_json_has_str(row, "blocked", "extinguished")
                            ? "Extinguished. Do not ask for payment."
                            : "On hold. Do not contact the customer until the hold ends.");
    }
    if (offer || strcmp(kind->kind, "legal_review") == 0)
        tl_json_set(to, "open", tl_say("/approvals/%s", tl_json_get_str(row, "case")));
    if (strcmp(kind->kind, "bureau_dispute") == 0)
        link_bureau_dispute(page, to, row);
    if (strcmp(rule, "complaint.privacy") == 0)
        TL_SET(to, TL_STR("label", "Privacy request"), TL_STR("open", "/compliance/complaints"),
               TL_STR("task", "Check who asks, then send or erase the personal data."));
    if (strcmp(rule, "work.awaited") == 0)
        tl_json_set_str(to, "task", "The furnisher has not answered yet.");
    TL_SET(to,
           TL_TREE("owed",
                   tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency"))),
           TL_TREE("past_due", tl_desk_count(tl_json_get_int(row, "days_past_due"), "day past due",
                                             "days past due")),
           TL_BOOL("barred", strcmp(tl_json_get_str(row, "time_barred"), "yes") == 0));
    if (since != NULL)
        tl_json_set(to, "since", tl_say("Since %s", tl_json_chars(since)));
    set_deadline(to, row);
    tl_json_free(since);
}

struct tl_desk_about tl_desk_about(const struct tl_json *reply)
{
    const char *title = tl_json_get_str(reply, "about");
    const char *urgency = tl_json_get_str(reply, "urgency");
    struct tl_desk_about about = {.title = "reply",
                                  .safety = strcmp(urgency, tl_urgency_words[TL_URGENCY_NOW]) == 0,
                                  .legal =
                                      strcmp(urgency, tl_urgency_words[TL_URGENCY_TODAY]) == 0};

    if (title[0] != '\0' && strcmp(title, tl_intent_names[TL_INTENT_OTHER].title) != 0)
        about.title = title;
    return about;
}

void tl_desk_deadline(struct tl_json *to, const struct tl_json *reply, bool safety)
{
    struct tl_json *day = tl_say_date(tl_json_get(reply, "due_on"));
    bool overdue = false;

    (void)tl_json_truth(tl_json_get(reply, "overdue"), &overdue);
    tl_json_set_bool(to, "late", safety || overdue);
    if (safety || strcmp(tl_json_get_str(reply, "due_on"), TL_DATE(tl_today())) == 0)
        tl_json_set_str(to, "when", safety ? "Now" : "Today");
    else if (day != NULL)
        tl_json_set(to, "when", tl_say(overdue ? "Was due %s" : "By %s", tl_json_chars(day)));
    tl_json_free(day);
}

/* The words of a safety concern are not for a list that anybody may walk past. */
void tl_desk_fill_reply(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const bool personal = (page->can & TL_CAN_PERSONAL) != 0;
    /* What a reply is about is personal too. */
    const struct tl_desk_about about = tl_desk_about(personal ? row : NULL);
    const char *unsent = personal ? tl_json_get_chars(row, "unsent") : NULL;
    struct tl_json *channel = tl_say_label(tl_json_get_str(row, "channel"));
    struct tl_json *at = tl_say_date(tl_json_get(row, "at"));

    TL_SET(to,
           TL_TREE("label",
                   tl_say_label(unsent != NULL && !about.safety && !about.legal ? "answer not sent"
                                                                                : about.title)),
           TL_STR("tone", about.safety                    ? "bad"
                          : about.legal || unsent != NULL ? "warn"
                                                          : ""),
           TL_BOOL("urgent", about.safety));
    tl_desk_deadline(to, row, about.safety);
    if (personal)
        tl_json_set(to, "open", tl_say("/replies/%s", tl_json_get_str(row, "id")));
    if (personal && !about.safety)
        tl_json_set(to, "quote", tl_json_keep(tl_json_get(row, "begins")));
    tl_json_set_str(to, "task", personal ? "Open this message to read it." : "A customer wrote.");
    tl_json_set_str(to, "note",
                    tl_json_get(row, "case") != NULL
                        ? "Reminders wait until it is marked done."
                        : "It matches no customer, so reminders may go on.");
    if (unsent != NULL)
        tl_json_set(to, "note", tl_say("Your answer has not gone out: %s.", unsent));
    else if (personal && tl_json_get(row, "assistant") != NULL)
        tl_json_set(to, "note", tl_say("By the assistant: %s.", tl_json_get_str(row, "assistant")));
    else if (personal && tl_json_get(row, "suggested") != NULL)
        tl_json_set_str(to, "note", "Nothing is recorded yet. The assistant has a suggestion.");
    tl_json_set(to, "since", tl_say("%s · %s", tl_json_chars(channel), tl_json_chars(at)));
    tl_json_free(channel);
    tl_json_free(at);
}
