/* The table of routes, and the search in it. */
#include "private.h"

#include "base/mem.h"
#include "operations/input.h"

#include "doctor/doctor.h"
#include "events/events.h"
#include "health/health.h"

#include "tl/forecast_operations.h"
#include "tl/guest_work.h"
#include "tl/hosting.h"

static const struct tl_operation openapi = {.name = "get_openapi",
                                            .summary = "Get this document",
                                            .params = tl_no_params,
                                            .media = "application/json"};

static void give_openapi(struct tl_api_request *r)
{
    const char *text =
        (r->route->flags & TL_ROUTE_GUEST) != 0 ? r->api->guest_openapi : r->api->openapi;

    tl_api_send(r, 200, "application/json", tl_mem_copy(text, strlen(text)), strlen(text));
}

#define PAGED TL_ROUTE_PAGED
#define ROUTE(METHOD, PATH, TAG, OPERATION, ...)                                                   \
    {                                                                                              \
        .method = #METHOD, .path = (PATH), .tag = #TAG, .operation = &(OPERATION),                 \
        .flags = __VA_ARGS__                                                                       \
    }
#define GUEST(METHOD, PATH, OPERATION)                                                             \
    ROUTE(METHOD, "/v1/guest/" PATH, guest, OPERATION, TL_ROUTE_GUEST)

/* clang-format off: one a line, so that a new one is one line. */
static const struct tl_route routes[] = {
    ROUTE(GET, "/v1/openapi.json", server, openapi, TL_ROUTE_OPEN, .handle = give_openapi),
    ROUTE(GET, "/livez", server, tl_op_live, TL_ROUTE_OPEN, .handle = tl_live_handle),
    ROUTE(GET, "/readyz", server, tl_op_ready, TL_ROUTE_OPEN, .handle = tl_ready_handle,
          .describe = tl_ready_describe),
    ROUTE(GET, "/metrics", server, tl_op_metrics, 0, .handle = tl_metrics_handle),
    ROUTE(GET, "/v1/doctor", server, tl_op_doctor, 0, .handle = tl_doctor_handle),

    ROUTE(GET, "/v1/events", events, tl_op_events, 0, .handle = tl_events_handle,
          .describe = tl_events_describe),

    ROUTE(GET, "/v1/customers", customers, tl_op_customers, PAGED),
    ROUTE(GET, "/v1/customers/{customer}", customers, tl_op_customer, 0),
    ROUTE(GET, "/v1/customers/{customer}/statement", customers, tl_op_statement, 0),
    ROUTE(GET, "/v1/customers/{customer}/record", customers, tl_op_customer_record, 0),
    ROUTE(POST, "/v1/customers", customers, tl_op_customer_add, 0),
    ROUTE(PATCH, "/v1/customers/{customer}", customers, tl_op_customer_change, 0),
    ROUTE(POST, "/v1/customers/{customer}/contacts", customers, tl_op_customer_contact, 0),
    ROUTE(POST, "/v1/customer-assignments", customers, tl_op_customers_assign, 0),
    ROUTE(POST, "/v1/customer-removals", customers, tl_op_customer_remove, 0),
    ROUTE(POST, "/v1/customer-links", customers, tl_op_customer_link, 0),
    ROUTE(POST, "/v1/customer-link-removals", customers, tl_op_customer_unlink, 0),
    ROUTE(GET, "/v1/search", customers, tl_op_search, 0),
    ROUTE(GET, "/v1/schedules", customers, tl_op_schedules, 0),
    ROUTE(POST, "/v1/schedules", customers, tl_op_schedule_add, 0),
    ROUTE(POST, "/v1/schedule-assignments", customers, tl_op_schedule_assign, 0),
    ROUTE(GET, "/v1/days-off", customers, tl_op_days_off, 0),
    ROUTE(POST, "/v1/days-off", customers, tl_op_days_off_set, 0),
    ROUTE(GET, "/v1/experiments", customers, tl_op_experiments, 0),
    ROUTE(POST, "/v1/experiment-plans", customers, tl_op_experiment_plan, 0),
    ROUTE(POST, "/v1/experiments", customers, tl_op_experiment_start, 0),
    ROUTE(POST, "/v1/experiment-stops", customers, tl_op_experiment_stop, 0),
    ROUTE(POST, "/v1/experiment-adoptions", customers, tl_op_experiment_adopt, 0),
    ROUTE(GET, "/v1/experiment-arms", customers, tl_op_experiment_arms, 0),
    ROUTE(GET, "/v1/state-tables", customers, tl_op_state_tables, 0),
    ROUTE(GET, "/v1/licenses", customers, tl_op_licenses, 0),
    ROUTE(POST, "/v1/licenses", customers, tl_op_license_set, 0),
    ROUTE(GET, "/v1/state-wording", customers, tl_op_state_rows, 0),
    ROUTE(POST, "/v1/state-wording", customers, tl_op_state_row_set, 0),
    ROUTE(GET, "/v1/brand", customers, tl_op_brand, 0),
    ROUTE(POST, "/v1/brand", customers, tl_op_brand_set, 0),

    ROUTE(GET, "/v1/cases", cases, tl_op_cases, PAGED),
    ROUTE(GET, "/v1/cases/{case}", cases, tl_op_case, 0),
    ROUTE(GET, "/v1/cases/{case}/history", cases, tl_op_case_history, PAGED),
    ROUTE(GET, "/v1/cases/{case}/why", cases, tl_op_case_why, 0),

    ROUTE(POST, "/v1/invoices", money, tl_op_invoice, 0),
    ROUTE(GET, "/v1/invoices/{case}", personal, tl_op_invoice_details, 0),
    ROUTE(PATCH, "/v1/invoices/{case}", personal, tl_op_invoice_change, 0),
    ROUTE(GET, "/v1/invoices/{case}/pdf", personal, tl_op_invoice_pdf, 0),
    ROUTE(POST, "/v1/itemizations", personal, tl_op_itemization, 0),
    ROUTE(POST, "/v1/time-limits", terms, tl_op_time_limit, 0),
    ROUTE(GET, "/v1/missing-facts", cases, tl_op_fact_gaps, 0),
    ROUTE(POST, "/v1/fact-answers", personal, tl_op_facts_answer, 0),
    ROUTE(GET, "/v1/cases/{case}/suit", terms, tl_op_suit, 0),
    ROUTE(POST, "/v1/suit-steps", terms, tl_op_suit_record, 0),
    ROUTE(GET, "/v1/campaigns", terms, tl_op_campaigns, 0),
    ROUTE(POST, "/v1/campaigns", terms, tl_op_campaign_start, 0),
    ROUTE(POST, "/v1/campaign-stops", terms, tl_op_campaign_stop, 0),
    ROUTE(POST, "/v1/payments", money, tl_op_pay, 0),
    ROUTE(POST, "/v1/payment-reversals", money, tl_op_pay_reverse, 0),
    ROUTE(POST, "/v1/credits", money, tl_op_credit, 0),
    ROUTE(POST, "/v1/credit-applications", money, tl_op_credit_apply, 0),
    ROUTE(POST, "/v1/refunds", money, tl_op_refund, 0),
    ROUTE(GET, "/v1/overpayments", money, tl_op_overpayments, PAGED),
    ROUTE(POST, "/v1/overpayments/refund", money, tl_op_overpayment_refund, 0),
    ROUTE(POST, "/v1/voids", money, tl_op_void, 0),
    ROUTE(POST, "/v1/write-offs", money, tl_op_write_off, 0),
    ROUTE(POST, "/v1/write-off-undos", money, tl_op_write_off_undo, 0),
    ROUTE(POST, "/v1/fee-waivers", money, tl_op_fee_waive, 0),
    ROUTE(POST, "/v1/wrong-fee-waivers", money, tl_op_wrong_fees_waive, 0),
    ROUTE(GET, "/v1/card-payments", money, tl_op_cards, PAGED),
    ROUTE(POST, "/v1/card-payments/{payment}/refund", money, tl_op_card_refund, 0),
    ROUTE(POST, "/v1/card-payments/{payment}/close", money, tl_op_card_close, 0),
    ROUTE(GET, "/v1/debits", money, tl_op_debits, PAGED),
    ROUTE(POST, "/v1/debit-cancellations", money, tl_op_debit_cancel, 0),
    ROUTE(GET, "/v1/remittances", money, tl_op_remittances, 0),
    ROUTE(GET, "/v1/trust", money, tl_op_trust, 0),
    ROUTE(POST, "/v1/remittances", money, tl_op_remittance_record, 0),

    ROUTE(POST, "/v1/due-dates", terms, tl_op_due_date, 0),
    ROUTE(POST, "/v1/promises", terms, tl_op_promise, 0),
    ROUTE(POST, "/v1/plans", terms, tl_op_plan, 0),
    ROUTE(GET, "/v1/cases/{case}/plan", terms, tl_op_plan_show, 0),
    ROUTE(POST, "/v1/plan-changes", terms, tl_op_plan_change, 0),
    ROUTE(POST, "/v1/plan-moves", terms, tl_op_plan_move, 0),
    ROUTE(POST, "/v1/plan-ends", terms, tl_op_plan_end, 0),
    ROUTE(POST, "/v1/debit-authorizations", terms, tl_op_debit_authorize, 0),
    ROUTE(GET, "/v1/cases/{case}/debit-script", terms, tl_op_debit_script, 0),
    ROUTE(POST, "/v1/debit-authorizations/phone", terms, tl_op_debit_phone, 0),
    ROUTE(POST, "/v1/automatic-payment-stops", terms, tl_op_autopay_stop, 0),
    ROUTE(POST, "/v1/settlements", terms, tl_op_settle, 0),
    ROUTE(POST, "/v1/placements", terms, tl_op_placement, 0),
    ROUTE(POST, "/v1/standing-acceptance", terms, tl_op_placement_standing, 0),
    ROUTE(GET, "/v1/placement-requests", terms, tl_op_client_requests, 0),
    ROUTE(POST, "/v1/placement-requests", terms, tl_op_client_ask, 0),
    ROUTE(POST, "/v1/placement-answers", terms, tl_op_client_request_answer, 0),
    ROUTE(GET, "/v1/mandates", terms, tl_op_mandates, 0),
    ROUTE(POST, "/v1/mandate-proposals", terms, tl_op_mandate_propose, 0),
    ROUTE(POST, "/v1/mandate-acceptances", terms, tl_op_mandate_accept, 0),
    ROUTE(POST, "/v1/mandate-endings", terms, tl_op_mandate_end, 0),
    ROUTE(GET, "/v1/engagements", terms, tl_op_engagements, 0),
    ROUTE(POST, "/v1/engagements", terms, tl_op_engagement, 0),

    ROUTE(POST, "/v1/entries", entries, tl_op_entries, TL_ROUTE_OWN_BODY,
          .handle = tl_entries_handle, .describe = tl_entries_describe),

    ROUTE(POST, "/v1/permits", compliance, tl_op_permit, 0),
    ROUTE(POST, "/v1/disputes", compliance, tl_op_dispute, 0),
    ROUTE(POST, "/v1/dispute-resolutions", compliance, tl_op_dispute_resolve, 0),
    ROUTE(POST, "/v1/dispute-verifications", compliance, tl_op_dispute_verify, 0),
    ROUTE(POST, "/v1/creditor-requests", compliance, tl_op_creditor_request, 0),
    ROUTE(POST, "/v1/holds", compliance, tl_op_hold, 0),
    ROUTE(POST, "/v1/hold-releases", compliance, tl_op_hold_release, 0),
    ROUTE(POST, "/v1/consumer-facts", compliance, tl_op_consumer_report, 0),
    ROUTE(POST, "/v1/consumer-fact-withdrawals", compliance, tl_op_consumer_undo, 0),
    ROUTE(POST, "/v1/contact-hours", compliance, tl_op_consumer_hours, 0),
    ROUTE(POST, "/v1/moves", compliance, tl_op_consumer_move, 0),
    ROUTE(GET, "/v1/scrub-list", compliance, tl_op_scrub_list, 0),
    ROUTE(POST, "/v1/scrub-answers", compliance, tl_op_scrub_answer, 0),
    ROUTE(GET, "/v1/waiting-reports", compliance, tl_op_consumer_waiting, PAGED),
    ROUTE(POST, "/v1/report-confirmations", compliance, tl_op_consumer_confirm, 0),
    ROUTE(POST, "/v1/report-rejections", compliance, tl_op_consumer_reject, 0),
    ROUTE(GET, "/v1/person-questions", compliance, tl_op_person_questions, 0),
    ROUTE(POST, "/v1/person-answers", compliance, tl_op_person_answer, 0),
    ROUTE(POST, "/v1/unknown-tradeline-deletions", compliance, tl_op_unknown_tradelines_delete, 0),
    ROUTE(POST, "/v1/complaints", compliance, tl_op_complaint, 0),
    ROUTE(POST, "/v1/complaint-answers", compliance, tl_op_complaint_answer, 0),

    ROUTE(GET, "/v1/cases/{case}/person", personal, tl_op_person, 0),
    ROUTE(PATCH, "/v1/cases/{case}/person", personal, tl_op_person_update, 0),
    ROUTE(GET, "/v1/cases/{case}/addresses", personal, tl_op_addresses, 0),
    ROUTE(POST, "/v1/addresses", personal, tl_op_address_record, 0),
    ROUTE(POST, "/v1/consents", personal, tl_op_consent_record, 0),
    ROUTE(GET, "/v1/notes", personal, tl_op_notes, PAGED),
    ROUTE(POST, "/v1/notes", personal, tl_op_note, 0),
    ROUTE(GET, "/v1/cases/{case}/documents", personal, tl_op_documents, 0),
    ROUTE(POST, "/v1/cases/{case}/documents", personal, tl_op_document_add, 0),
    ROUTE(GET, "/v1/cases/{case}/documents/{document}", personal, tl_op_document, 0),
    ROUTE(POST, "/v1/document-withdrawals", personal, tl_op_document_withdraw, 0),
    ROUTE(GET, "/v1/closed-files", personal, tl_op_closed_files, 0),
    ROUTE(GET, "/v1/closed-files/{case}", personal, tl_op_closed_file, 0),
    ROUTE(GET, "/v1/closed-files/{case}/export", personal, tl_op_closed_file_export, 0),
    ROUTE(POST, "/v1/erasures", personal, tl_op_erase, 0),
    ROUTE(GET, "/v1/erasures", personal, tl_op_erasures, PAGED),
    ROUTE(POST, "/v1/erasure-attestations", personal, tl_op_erasures_attest, 0),

    ROUTE(GET, "/v1/work", work, tl_op_work, PAGED),
    ROUTE(GET, "/v1/work/blocked", work, tl_op_blocked, 0),
    ROUTE(GET, "/v1/work/next", work, tl_op_work_next, PAGED),
    ROUTE(GET, "/v1/work/approvals", work, tl_op_approvals, PAGED),
    ROUTE(GET, "/v1/reviews", work, tl_op_reviews, PAGED),
    ROUTE(POST, "/v1/reviews/accept", work, tl_op_review_accept, 0),
    ROUTE(POST, "/v1/reviews/undo", work, tl_op_review_undo, 0),
    ROUTE(POST, "/v1/work/exports", work, tl_op_export, 0),
    ROUTE(POST, "/v1/work/results", work, tl_op_result, 0),
    ROUTE(POST, "/v1/calls", work, tl_op_call, 0),
    ROUTE(GET, "/v1/work/queue", work, tl_op_call_queue, PAGED),
    ROUTE(POST, "/v1/callbacks", work, tl_op_callback, 0),
    ROUTE(POST, "/v1/callbacks/cancel", work, tl_op_callback_cancel, 0),

    ROUTE(GET, "/v1/outbox", outbox, tl_op_outbox, PAGED),
    ROUTE(POST, "/v1/outbox", outbox, tl_op_outbox_write, 0),
    ROUTE(POST, "/v1/pay-links", outbox, tl_op_pay_link, 0),
    ROUTE(POST, "/v1/letters", outbox, tl_op_letter, 0),
    ROUTE(GET, "/v1/outbox/{message}", outbox, tl_op_outbox_message, 0),
    ROUTE(POST, "/v1/outbox/{message}/edit", outbox, tl_op_outbox_edit, 0),
    ROUTE(POST, "/v1/outbox/{message}/approve", outbox, tl_op_outbox_approve, 0),
    ROUTE(POST, "/v1/outbox/{message}/now", outbox, tl_op_outbox_now, 0),
    ROUTE(POST, "/v1/outbox/{message}/skip", outbox, tl_op_outbox_skip, 0),
    ROUTE(POST, "/v1/outbox/{message}/reset", outbox, tl_op_outbox_reset, 0),
    ROUTE(POST, "/v1/message-approval", outbox, tl_op_outbox_approval, 0),
    ROUTE(POST, "/v1/payment-thanks", outbox, tl_op_outbox_thanks, 0),
    ROUTE(POST, "/v1/step-skips", outbox, tl_op_step_skip, 0),

    ROUTE(GET, "/v1/automation", sending, tl_op_holds, 0),
    ROUTE(POST, "/v1/automation", sending, tl_op_automation_switch, 0),
    ROUTE(POST, "/v1/automation/overrides", sending, tl_op_hold_override, 0),
    ROUTE(POST, "/v1/automation/dismissals", sending, tl_op_fact_dismiss, 0),
    ROUTE(GET, "/v1/sending", sending, tl_op_send_status, 0),
    ROUTE(POST, "/v1/sending", sending, tl_op_send_switch, 0),
    ROUTE(GET, "/v1/sending/unsent", sending, tl_op_send_waiting, PAGED),
    ROUTE(GET, "/v1/messages", sending, tl_op_messages, PAGED),
    ROUTE(GET, "/v1/messages/{message}", sending, tl_op_message, 0),
    ROUTE(POST, "/v1/messages/{message}/resolve", sending, tl_op_message_resolve, 0),
    ROUTE(POST, "/v1/address-stops", sending, tl_op_address_stop, 0),
    ROUTE(POST, "/v1/address-stop-lifts", sending, tl_op_address_lift, 0),

    ROUTE(GET, "/v1/replies", replies, tl_op_replies, PAGED),
    ROUTE(POST, "/v1/replies/{reply}/answer", replies, tl_op_reply_answer, 0),
    ROUTE(GET, "/v1/replies/{reply}/files/{file}", replies, tl_op_reply_file, 0),
    ROUTE(POST, "/v1/replies/{reply}/accept", replies, tl_op_suggestion_accept, 0),
    ROUTE(POST, "/v1/replies/{reply}/undo", replies, tl_op_reply_undo, 0),
    ROUTE(POST, "/v1/replies/{reply}/done", replies, tl_op_reply_done, 0),
    ROUTE(GET, "/v1/guessed-acts", replies, tl_op_guessed_acts, PAGED),
    ROUTE(POST, "/v1/guessed-acts/undo", replies, tl_op_guessed_acts_undo, 0),
    ROUTE(POST, "/v1/guessed-acts/keep", replies, tl_op_guessed_acts_keep, 0),

    ROUTE(GET, "/v1/records/{record}/receipt", proofs, tl_op_record_receipt, 0),
    ROUTE(GET, "/v1/cases/{case}/receipt", proofs, tl_op_case_receipt, 0),
    ROUTE(GET, "/v1/cases/{case}/dossier", proofs, tl_op_dossier, 0),
    ROUTE(GET, "/v1/cases/{case}/dossier/data", proofs, tl_op_dossier_json, 0),
    ROUTE(GET, "/v1/cases/{case}/dossier/evidence", proofs, tl_op_dossier_evidence, 0),

    ROUTE(GET, "/v1/bank/inbox", bank, tl_op_bank_inbox, PAGED),
    ROUTE(GET, "/v1/bank/entries", bank, tl_op_bank_entries, PAGED),
    ROUTE(POST, "/v1/bank/entries/{entry}/assign", bank, tl_op_bank_assign, 0),
    ROUTE(POST, "/v1/bank/entries/{entry}/set-aside", bank, tl_op_bank_set_aside, 0),
    ROUTE(POST, "/v1/bank/entries/{entry}/undo", bank, tl_op_bank_undo, 0),

    ROUTE(GET, "/v1/reports/{report}", reports, tl_op_report, PAGED),
    ROUTE(GET, "/v1/payments/file", reports, tl_op_payments_file, 0),
    ROUTE(GET, "/v1/months", reports, tl_op_months, 0),
    ROUTE(POST, "/v1/months/close", reports, tl_op_month_close, 0),
    ROUTE(POST, "/v1/months/reopen", reports, tl_op_month_reopen, 0),
    ROUTE(GET, "/v1/learning", reports, tl_op_learn_show, 0),
    ROUTE(POST, "/v1/learning", reports, tl_op_learn, 0),
    ROUTE(POST, "/v1/past-invoice-removals", reports, tl_op_learn_forget, 0),
    ROUTE(GET, "/v1/predictions", reports, tl_op_learn_scores, PAGED),
    ROUTE(GET, "/v1/payment-habits", reports, tl_op_learn_habits, PAGED),
    ROUTE(GET, "/v1/models", reports, tl_op_learn_models, PAGED),
    ROUTE(GET, "/v1/totals", reports, tl_op_totals, 0),

    ROUTE(GET, "/v1/guests", guests, tl_op_host_list, 0),
    ROUTE(POST, "/v1/guests", guests, tl_op_host_invite, 0),
    ROUTE(GET, "/v1/guests/{guest}", guests, tl_op_host_show, 0),
    ROUTE(PATCH, "/v1/guests/{guest}", guests, tl_op_host_change, 0),
    ROUTE(POST, "/v1/guests/{guest}/link", guests, tl_op_host_link, 0),
    ROUTE(POST, "/v1/guests/{guest}/end", guests, tl_op_host_end, 0),
    ROUTE(GET, "/v1/guests/{guest}/file", guests, tl_op_host_file, 0),

    ROUTE(GET, "/v1/guest/openapi.json", server, openapi, TL_ROUTE_OPEN | TL_ROUTE_GUEST,
          .handle = give_openapi),
    GUEST(GET, "summary", tl_op_guest_summary),
    GUEST(GET, "terms", tl_op_guest_terms),
    GUEST(POST, "term-acceptances", tl_op_guest_terms_accept),
    GUEST(GET, "mandates", tl_op_mandates),
    GUEST(POST, "mandate-proposals", tl_op_mandate_propose),
    GUEST(POST, "mandate-acceptances", tl_op_mandate_accept),
    GUEST(POST, "mandate-endings", tl_op_mandate_end),
    GUEST(GET, "licenses", tl_op_guest_licenses),
    GUEST(POST, "licenses", tl_op_guest_license_set),
    GUEST(GET, "accounts", tl_op_guest_accounts),
    GUEST(GET, "export", tl_op_guest_export),
    GUEST(GET, "accounts/{case}", tl_op_guest_account),
    GUEST(GET, "accounts/{case}/documents", tl_op_guest_documents),
    GUEST(POST, "accounts/{case}/documents", tl_op_guest_document_add),
    GUEST(GET, "accounts/{case}/documents/{document}", tl_op_guest_document),
    GUEST(POST, "placements", tl_op_guest_place),
    GUEST(POST, "accounts/{case}/placement", tl_op_guest_place_again),
    GUEST(GET, "missing-facts", tl_op_guest_fact_gaps),
    GUEST(POST, "fact-answers", tl_op_guest_facts_answer),
    GUEST(POST, "recalls", tl_op_guest_recall),
    GUEST(POST, "returns", tl_op_guest_return),
    GUEST(POST, "payments", tl_op_guest_pay),
    GUEST(POST, "payment-files", tl_op_guest_payments),
    GUEST(POST, "payment-reversals", tl_op_guest_pay_reverse),
    GUEST(POST, "corrections", tl_op_guest_correct),
    GUEST(POST, "contacts", tl_op_guest_contact),
    GUEST(POST, "promises", tl_op_guest_promise),
    GUEST(POST, "disputes", tl_op_guest_dispute),
    GUEST(POST, "consumer-facts", tl_op_guest_protection),
    GUEST(POST, "settlements", tl_op_guest_settle),
    GUEST(POST, "suit-steps", tl_op_guest_suit_record),
    GUEST(GET, "requests", tl_op_guest_requests),
    GUEST(POST, "requests", tl_op_guest_ask),
    GUEST(POST, "requests/{request}/answer", tl_op_guest_answer),
    GUEST(GET, "statements", tl_op_guest_statements),
    GUEST(GET, "statements/{month}", tl_op_guest_statement),
    GUEST(GET, "statements/{month}/export", tl_op_guest_statement_export),
    GUEST(GET, "statements/{month}/evidence", tl_op_guest_statement_evidence),
    GUEST(POST, "statements/{month}/agree", tl_op_guest_statement_agree),
    GUEST(GET, "archive", tl_op_guest_archive),
};
/* clang-format on */

const struct tl_route *tl_route_at(size_t index)
{
    return index < TL_COUNT(routes) ? &routes[index] : NULL;
}

bool tl_route_has(const struct tl_route *route, const char *name)
{
    char slot[64];

    TL_FORMAT(slot, "{%s}", name);
    return strstr(route->path, slot) != NULL;
}

/* `args` gets the parameters, unless it is NULL. */
static bool fits(const struct tl_route *route, const struct tl_json *path, struct tl_json *args)
{
    const char *at = route->path;
    size_t i = 0;

    for (; *at == '/' && i < tl_json_count(path); i++) {
        const char *segment = tl_json_chars(tl_json_at(path, i));
        const size_t len = strcspn(++at, "/");
        char name[64];

        if (at[0] == '{' ? segment[0] == '\0'
                         : !tl_bytes_eq(tl_bytes(at, len), tl_bytes_str(segment)))
            return false;
        if (at[0] == '{' && args != NULL) {
            TL_FORMAT(name, "%.*s", (int)len - 2, at + 1);
            tl_json_set(
                args, name,
                tl_param_from_text(tl_param_named(route->operation->params, name), segment));
        }
        at += len;
    }
    return *at == '\0' && i == tl_json_count(path);
}

bool tl_api_route(struct tl_api_request *r)
{
    const char *method = strcmp(r->ask->method, "HEAD") == 0 ? "GET" : r->ask->method;
    char allowed[64] = "";

    for (size_t i = 0; tl_route_at(i) != NULL; i++) {
        const size_t len = strlen(allowed);

        if (!fits(&routes[i], r->target.path, NULL))
            continue;
        if (strcmp(routes[i].method, method) == 0) {
            r->route = &routes[i];
            return fits(r->route, r->target.path, r->args);
        }
        (void)snprintf(allowed + len, sizeof allowed - len, "%s%s", len > 0 ? ", " : "",
                       routes[i].method);
    }
    if (allowed[0] == '\0')
        return tl_api_refuse(r, TL_PROBLEM_NOT_FOUND,
                             "unknown path: /v1/openapi.json lists the paths; write a slash "
                             "in an account number as %%2F");
    tl_api_refuse(r, TL_PROBLEM_METHOD, "use %s", allowed);
    tl_api_header(r, "Allow", "%s", allowed);
    return false;
}
