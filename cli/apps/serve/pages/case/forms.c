/* Shows and saves any form of a case. */
#include "private.h"

#include "actions/covered.h"
#include "base/among.h"
#include "base/mem.h"
#include "result/currency_codes.h"
#include "tl/attachments.h"
#include "tl/permit.h"
#include "web/confirm.h"
#include "workspace/agreement.h"
#include "workspace/parties.h"

static const struct tl_form_field *fields_of(struct tl_form_fields *room,
                                             const struct tl_case_form *form)
{
    if (form->operation == NULL)
        return form->fields;
    TL_TEXT(without, "case customer currency %s", form->without != NULL ? form->without : "");
    return tl_form_fields(room, form->operation, form->fields, without);
}

static bool places(const struct tl_case_form *form)
{
    return strcmp(form->path, "place") == 0;
}

/* ---- whom the form covers ---- */

static bool is_from_customer(const struct tl_open_case *c)
{
    return c->from != NULL && strcmp(c->from, "customer") == 0;
}

/* Whether the person chooses between this case and its customer. */
static bool has_scope(const struct tl_open_case *c, const struct tl_case_form *form)
{
    return tl_case_form_takes_scope(form) && tl_case_form_tells_apart(form, c->standing);
}

/* A customer's hold can only be released for the customer. */
static bool begins_with_customer(const struct tl_open_case *c, const struct tl_case_form *form)
{
    return is_from_customer(c) || (form->operation == &tl_op_hold_release &&
                                   tl_json_count(tl_json_get(c->standing, "customer_holds")) > 0);
}

static bool is_for_customer(const struct tl_open_case *c, const struct tl_case_form *form)
{
    const char *scope = tl_page_value(c->page, "scope");
    const char *debtor = tl_page_value(c->page, "debtor");

    /* A joint debtor's addresses belong to one case. */
    if ((form->operation == &tl_op_consent_record || form->operation == &tl_op_address_record) &&
        debtor != NULL && strcmp(debtor, "0") != 0)
        return false;
    if (form->chooses)
        return is_from_customer(c) && tl_case_form_tells_apart(form, c->standing);
    return has_scope(c, form) &&
           (scope != NULL ? strcmp(scope, "customer") == 0 : begins_with_customer(c, form));
}

/* The caller gets what tl_unit_describe says of the operation's unit, or of the whole customer. The
 * form works without it, so a failure gives NULL. */
static struct tl_json *covered_by(const struct tl_open_case *c, const struct tl_case_form *form,
                                  bool customer)
{
    struct tl_json *name = customer ? tl_case_customer_target(c) : tl_json_str(c->id);
    const bool in_currency = form->operation != &tl_op_dispute &&
                             tl_param_named(form->operation->params, "currency") != NULL;
    const struct tl_target target = {
        .name = tl_json_chars(name),
        .kind = customer ? TL_TARGET_CUSTOMER : TL_TARGET_INVOICE,
        .currency = in_currency ? TL_CURRENCY(tl_json_get_int(c->standing, "currency")) : NULL};
    struct tl_json *covered;
    const enum tl_status status = tl_unit_describe(c->page->ws, &target, form->operation->unit,
                                                   &covered, &(struct tl_why){0});

    tl_json_free(name);
    if (status == TL_OK)
        return covered;
    tl_json_free(covered);
    return NULL;
}

/* Gives the template "covers" in place of the one case, and the jobs that a pause leaves out. */
static void add_covered(const struct tl_open_case *c, const struct tl_case_form *form)
{
    const bool customer = is_for_customer(c, form);
    struct tl_json *covered;

    if (form->operation == NULL || (!customer && form->operation->unit != TL_UNIT_AGREEMENT))
        return;
    covered = covered_by(c, form, customer);
    if (customer && tl_json_get(covered, "credit") != NULL &&
        (form->operation == &tl_op_refund || form->operation == &tl_op_credit_apply))
        tl_json_share(c->page->data, covered, "credit");
    else if (tl_json_get_int(covered, "count") > 0)
        tl_json_set(c->page->data, "covers",
                    TL_OBJECT(TL_SHARED("owed", covered), TL_SHARED("numbers", covered)));
    /* The case in the address is only one of the customer's, so its balance and tags mislead. */
    tl_json_set_bool(c->page->data, "for_customer", customer && covered != NULL);
    tl_json_set_bool(c->page->data, "no_tags",
                     customer && form->operation->unit != TL_UNIT_AGREEMENT);
    if (form->operation == &tl_op_hold)
        tl_json_share_given(c->page->data, covered, "apart");
    tl_json_free(covered);
}

/* ---- choices that depend on the case ---- */

static void offer(struct tl_json *offered, const char *field, const char *value,
                  struct tl_json *label)
{
    struct tl_json *choices = tl_json_keep(tl_json_get(offered, field));
    struct tl_json *choice = tl_json_object();

    if (choices == NULL)
        choices = tl_json_array();
    tl_json_set_str(choice, "value", value);
    tl_json_set(choice, "label", label);
    tl_json_add(choices, choice);
    tl_json_set(offered, field, choices);
}

static void offer_dated(struct tl_json *offered, const char *field, const struct tl_json *row,
                        struct tl_json *what, const char *date)
{
    struct tl_json *day = tl_say_date(tl_json_get(row, date));

    offer(offered, field, tl_json_get_str(row, field),
          tl_say("%s on %s", tl_json_chars(what),
                 day != NULL ? tl_json_chars(day) : "an unknown day"));
    tl_json_free(day);
    tl_json_free(what);
}

/* The form reverses the whole payment, also what it paid on the customer's other invoices. */
static struct tl_json *say_payment(const struct tl_json *payment, int64_t currency)
{
    const int64_t here_minor = tl_json_get_int(payment, "amount_minor");
    const int64_t whole_minor = tl_json_get_int(payment, "whole_minor");
    const char *ref = tl_json_get_str(payment, "payment");
    struct tl_json *here = tl_say_money(here_minor, currency);
    struct tl_json *whole = tl_say_money(whole_minor, currency);
    struct tl_json *said = whole_minor > here_minor
                               ? tl_say("%s (%s for this invoice, reference %s)",
                                        tl_json_chars(whole), tl_json_chars(here), ref)
                               : tl_say("%s (reference %s)", tl_json_chars(here), ref);

    tl_json_free(here);
    tl_json_free(whole);
    return said;
}

static const struct tl_json *payments_of(const struct tl_open_case *c,
                                         const struct tl_case_form *form)
{
    return tl_json_get(c->standing, is_for_customer(c, form) ? "customer_payments" : "payments");
}

/* The field has the name of the entries' kind. */
static void offer_undoable(const struct tl_open_case *c, struct tl_json *offered, bool whole)
{
    TL_EACH_ITEM (one, tl_json_get(c->standing, "undoable")) {
        if (!whole && !tl_json_has_str(one, "case", c->id))
            continue;
        struct tl_json *amount = tl_say_money(tl_json_get_int(one, "amount_minor"),
                                              tl_json_get_int(c->standing, "currency"));
        struct tl_json *day = tl_say_date(tl_json_get(one, "date"));
        struct tl_json *number = tl_case_number(one);
        TL_TEXT(value, "#%" PRId64, tl_json_get_int(one, "leaf"));

        offer(offered, tl_json_get_str(one, "kind"), value,
              tl_say("%s on %s (%s)", tl_json_chars(amount), tl_json_chars(day),
                     tl_json_chars(number)));
        tl_json_free(amount);
        tl_json_free(day);
        tl_json_free(number);
    }
}

static void offer_rows(struct tl_page *page, struct tl_json *offered, const struct tl_json *s,
                       const struct tl_json *payments)
{
    const struct tl_json *disputes = tl_json_get(s, "disputes");
    const struct tl_json *agencies = tl_json_get(s, "agencies");
    const struct tl_json *flags = tl_json_get(s, "flags");

    TL_EACH_ITEM (payment, payments)
        offer_dated(offered, "payment", payment,
                    say_payment(payment, tl_json_get_int(s, "currency")), "date");
    for (size_t i = 0; tl_json_count(disputes) > 1 && i < tl_json_count(disputes); i++)
        offer_dated(offered, "dispute", tl_json_at(disputes, i),
                    tl_say("Dispute %zu, opened", i + 1u), "opened_on");
    TL_EACH_ITEM (agency, agencies)
        offer(offered, "agency", tl_json_chars(agency),
              tl_json_str(tl_page_member(page, tl_json_chars(agency))));
    TL_EACH_ITEM (hold, tl_json_get(s, "customer_holds"))
        if (tl_json_find(flags, "key", tl_json_get_str(hold, "key")) == NULL)
            offer(offered, "kind", tl_json_get_str(hold, "key"),
                  tl_json_str(tl_json_get_str(hold, "text")));
    TL_EACH_ITEM (flag, flags)
        if (tl_json_get(flag, "key") != NULL)
            offer(offered,
                  strcmp(tl_json_get_str(flag, "kind"), "hold") == 0 ? "kind" : "complaint",
                  tl_json_get_str(flag, "key"), tl_json_str(tl_json_get_str(flag, "text")));
}

static void offer_documents(const struct tl_open_case *c, struct tl_json *offered)
{
    const struct tl_attachment_request request = {.case_name.name = c->id};
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_why why = {0};
    const enum tl_status status = tl_attachments(c->page->ws, &request, sink, &why);
    const struct tl_json *rows = status == TL_OK ? tl_sink_tree_value(sink) : NULL;

    TL_EACH_ITEM (row, rows) {
        char number[24];

        TL_FORMAT(number, "%" PRId64, tl_json_get_int(row, "document"));
        if (!tl_json_has_str(row, "state", "withdrawn"))
            offer(offered, "document", number,
                  tl_say("%s (document %s)", tl_json_get_str(row, "name"), number));
    }
    if (status != TL_OK)
        tl_json_set(c->page->data, "obstacle", tl_say_sentence(why.text));
}

static struct tl_json *whole_scope(const struct tl_case_form *form, int64_t cases)
{
    if (form->operation == &tl_op_erase)
        return tl_say("All %" PRId64 " of this customer's cases", cases);
    if (form->operation == &tl_op_credit)
        return tl_json_str("The customer, as a credit memo that covers its oldest invoices");
    if (form->operation == &tl_op_refund)
        return tl_json_str("All of this customer's credit");
    if (form->operation == &tl_op_hold)
        return tl_json_str("All of this customer's open cases, and those that come later");
    return tl_json_str(form->operation == &tl_op_promise
                           ? "This customer's open cases, oldest first, as far as the amount goes"
                           : "All of this customer's open cases");
}

/* Of the choices that a field has by itself, only those that will work are shown. */
static void narrow_choices(struct tl_json *offered, const struct tl_case_form *form,
                           const struct tl_json *s)
{
    tl_json_set(offered, "by", tl_json_keep(tl_json_get(s, "link_ways")));
    tl_json_set(offered, "letter", tl_json_keep(tl_json_get(s, "letters")));
    if (form->operation == &tl_op_dispute_resolve && tl_json_get_bool(s, "unverified")) {
        struct tl_json *outcomes = tl_json_array(); /* only a verification rejects this dispute */

        tl_json_add(outcomes, tl_json_str("upheld"));
        tl_json_add(outcomes, tl_json_str("withdrawn"));
        tl_json_set(offered, "outcome", outcomes);
    }
    if (form->operation == &tl_op_client_ask &&
        tl_operation_obstacle(&tl_op_settle, "", s, false) != NULL) {
        struct tl_json *kinds = tl_json_array();

        tl_json_add(kinds, tl_json_str("verification"));
        tl_json_add(kinds, tl_json_str("suit"));
        tl_json_set(offered, "kind", kinds);
    }
    if (form->operation == &tl_op_consumer_undo)
        tl_json_set(offered, "fact", tl_json_keep(tl_json_get(s, "reported")));
}

static struct tl_json *offered_for(const struct tl_open_case *c, const struct tl_case_form *form)
{
    const struct tl_json *s = c->standing;
    const int64_t cases = tl_json_get_int(s, "cases");
    struct tl_json *offered = tl_json_object();
    struct tl_json *number = tl_case_number(s);

    offer_rows(c->page, offered, s, payments_of(c, form));
    offer_undoable(c, offered, is_for_customer(c, form));
    narrow_choices(offered, form, s);
    if (places(form) && c->page->ws->records.db != NULL)
        TL_GUESTS_IN (guest, &c->page->ws->records, TL_GUEST_ACTIVE) {
            struct tl_party_name name;

            tl_guest_name(guest->number, &name);
            if (!tl_is_client(guest->number))
                offer(offered, "agency", name.id, tl_json_str(guest->name));
        }
    if (form->operation == &tl_op_document_withdraw)
        offer_documents(c, offered);
    if (form->operation == &tl_op_consent_record)
        tl_case_offer_addresses(c, offered);
    if (tl_case_form_tells_apart(form, s)) {
        offer(offered, "scope", "case", tl_say("Only %s", tl_json_chars(number)));
        offer(offered, "scope", "customer", whole_scope(form, cases));
        offer(offered, "others", "true",
              tl_json_str("All of this customer's cases that are due for a call"));
        offer(offered, "others", "false", tl_say("Only %s", tl_json_chars(number)));
    }
    for (int64_t i = 0; tl_json_get_int(s, "debtors") > 1 && i < tl_json_get_int(s, "debtors"); i++)
        offer(offered, "debtor", (const char[]){(char)('0' + i), '\0'},
              i == 0 ? tl_json_str("The first debtor") : tl_say("Joint debtor %" PRId64, i));
    if (tl_json_get_bool(s, "consumer")) {
        offer(offered, "moved", "false", tl_json_str("No"));
        offer(offered, "moved", "true", tl_json_str("Yes: that state's rules apply from now on"));
    }
    if (tl_json_get_bool(s, "consumer"))
        tl_json_set(offered, "moves", tl_json_keep(tl_json_get(offered, "scope")));
    tl_json_free(number);
    return offered;
}

/* ---- the law ---- */

/* Gives the template the rules that forbid a placement.  False: there are some, or it is unknown.
 */
static bool may_place(const struct tl_open_case *c)
{
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_why why = {0};
    const enum tl_status status = tl_permit_check(
        c->page->ws, &(struct tl_permit_request){.case_name.name = c->id, .act = "placement"}, sink,
        &why);

    if (status != TL_OK) {
        tl_json_set(c->page->data, "obstacle",
                    why.text[0] != '\0' ? tl_say_sentence(why.text)
                                        : tl_json_str("This case may not be placed now."));
        tl_json_share_given(c->page->data, tl_sink_tree_value(sink), "findings");
    }
    return status == TL_OK;
}

static void warn_of_call(const struct tl_open_case *c)
{
    const struct tl_json *call = tl_json_at(tl_json_get(c->standing, "channels"), 0);

    if (tl_json_get_bool(call, "forbidden"))
        tl_json_set(c->page->data, "no_call", tl_json_keep(call));
    else if (!tl_json_get_bool(c->standing, "held"))
        tl_page_warn(c->page,
                     "%s has this case, so do not call.  A call that has happened can "
                     "still be recorded",
                     tl_page_member(c->page, tl_json_get_str(c->standing, "holder")));
    tl_json_share_given(c->page->data, tl_json_get(c->standing, "person"), "phone");
}

/* ---- showing ---- */

static struct tl_json *way_back(const struct tl_open_case *c)
{
    return is_from_customer(c) ? tl_say("/customers/%s", c->id) : TL_LINK(c->path, "from", c->from);
}

static void show(const struct tl_open_case *c, const struct tl_case_form *form, const char *invalid)
{
    struct tl_json *data = c->page->data;
    struct tl_json *offered = offered_for(c, form);
    struct tl_json *presets = tl_json_object();
    struct tl_form_fields room;

    for (const struct tl_form_field *f = form->fields;
         (form->run != NULL || form->operation == &tl_op_invoice_change) && f->name != NULL; f++)
        tl_json_share_given(presets, tl_json_get(c->standing, "person"), f->name);
    if (form->operation == &tl_op_address_lift)
        tl_json_set_given(presets, "email",
                          tl_json_get_chars(tl_json_get(c->standing, "person"), "stopped_address"));
    tl_json_set_str(presets, "scope",
                    form->whole || begins_with_customer(c, form) ? "customer" : "case");
    add_covered(c, form);
    TL_TEXT(path, "%s/%s", c->path, form->path);
    tl_json_set_str(data, "title", form->title);
    tl_json_set_str(data, "about", form->about != NULL ? form->about : "");
    if (form->shared != NULL && !tl_page_is_alone(c->page))
        tl_json_set(data, "about", tl_say("%s %s", form->about, form->shared));
    TL_SET(data, TL_STR("button", form->button), TL_TREE("action", TL_LINK(path, "from", c->from)),
           TL_TREE("back", way_back(c)),
           TL_BOOL("upload",
                   form->run == tl_case_save_document || form->operation == &tl_op_invoice_change),
           TL_TREE("form", tl_form_tree(c->page, &(struct tl_form){fields_of(&room, form), offered,
                                                                   presets, invalid})));
    if (form->operation == &tl_op_call)
        warn_of_call(c);
    tl_case_add_call_aids(c, form);
    if (form->group == TL_FORMS_SUIT)
        tl_case_add_suit(c->page, c->id);
    tl_page_show(c->page, "case/form", form->title);
    tl_json_free(presets);
    tl_json_free(offered);
}

/* ---- saving ---- */

static bool is_partly_kept(const struct tl_json *erasure)
{
    TL_EACH_ITEM (item, erasure)
        if (!tl_json_get_bool(item, "erased"))
            return true;
    return false;
}

/* What forbids a call to the first debtor now, or NULL.  Some rules deny
 * permission, but make no violation of a call that has happened. */
static const char *bar_to_call(const struct tl_open_case *c, const struct tl_case_form *form)
{
    const struct tl_json *call = tl_json_at(tl_json_get(c->standing, "channels"), 0);
    const char *debtor = tl_page_value(c->page, "debtor");

    if (form->operation != &tl_op_call || !tl_json_get_bool(call, "forbidden") ||
        tl_page_value(c->page, "inbound") != NULL || (debtor != NULL && strcmp(debtor, "0") != 0))
        return NULL;
    return tl_json_get_str(tl_json_at(tl_json_get(call, "reasons"), 0), "text");
}

/* A customer's payment is divided for them, so the confirmation says where it went. */
static struct tl_json *say_paid(struct tl_page *page, const struct tl_json *result)
{
    struct tl_shared_agreement paid = {.share = NULL};
    struct tl_casebook *book;
    struct tl_json *numbers;
    struct tl_json *said;
    bool has_credit = false;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) != TL_OK)
        return tl_json_str("");
    TL_EACH_ITEM (entry, tl_json_get(result, "entries")) {
        const char *id = tl_json_get_str(entry, "case");
        struct tl_agreement_share share = {.case_id = {{0}}};

        if (!tl_json_has_str(entry, "what", "payment") ||
            !tl_unhex(share.case_id.b, TL_ID_BYTES, id))
            continue;
        if (tl_db_number(book->db, "SELECT charged_minor FROM case_now WHERE case_id = ?",
                         TL_VALUES(id), 1) == 0)
            has_credit = true;
        else
            TL_APPEND(paid.share, paid.count, paid.cap, share);
    }
    if (paid.count == 0)
        return tl_json_str(has_credit ? "  It is kept as credit." : "");
    numbers = tl_shared_numbers(book, &paid);
    said = tl_say("  It went to %s%s.", tl_json_chars(numbers),
                  has_credit ? ", and the rest is credit" : "");
    tl_json_free(numbers);
    tl_mem_free(paid.share);
    return said;
}

/* NULL if the form cannot change a balance, or the customer has several. */
static struct tl_json *say_balance(const struct tl_case_form *form, const struct tl_json *result,
                                   bool whole)
{
    const struct tl_json *rows = tl_json_get(result, whole ? "customer" : "entries");
    const struct tl_json *row = tl_json_at(rows, 0);

    if ((form->group != TL_FORMS_MONEY && form->operation != &tl_op_dispute_resolve) ||
        (whole && tl_json_count(rows) != 1))
        return NULL;
    return tl_say_amount(tl_json_get(row, "balance_minor"), tl_json_get(row, "currency"));
}

static void tell(const struct tl_open_case *c, const struct tl_case_form *form,
                 const struct tl_json *result, bool whole, const struct tl_json *covered)
{
    struct tl_page *page = c->page;
    const char *bar = bar_to_call(c, form);
    const bool earlier = tl_page_value(page, "time") != NULL;
    struct tl_json *balance = say_balance(form, result, whole);
    struct tl_json *done = tl_say_result(page, form->done, result);
    struct tl_json *paid = say_paid(page, whole && form->operation == &tl_op_pay ? result : NULL);
    const bool kept = form->operation == &tl_op_erase && is_partly_kept(result);
    const bool plain = !kept && tl_page_confirm(page, form->done, result);

    if (kept)
        tl_page_warn(page, "only a part of the data was erased; see the list below");
    else if (plain && bar != NULL)
        tl_page_warn(page,
                     "%s: %s  The ledger does not count this call as a violation, so tell "
                     "the person who handles compliance%s",
                     earlier ? "No call is allowed now" : "It was not allowed", bar,
                     earlier ? " if that was so then" : "");
    else if (plain && tl_json_get_int(covered, "count") > 1)
        tl_page_notice(page, "%s  This covers %s, with %s owed in all", tl_json_chars(done),
                       tl_json_get_str(covered, "numbers"), tl_json_get_str(covered, "owed"));
    else if (plain && balance != NULL)
        tl_page_notice(page, "%s%s  The %sbalance is now %s", tl_json_chars(done),
                       tl_json_chars(paid), whole ? "customer's " : "", tl_json_chars(balance));
    tl_json_free(done);
    tl_json_free(paid);
    tl_json_free(balance);
}

/* Several of a customer's payments can have one reference.  If the form offers several such, the
 * operation asks for the day. */
static void set_paid_on(const struct tl_open_case *c, const struct tl_case_form *form,
                        struct tl_json *args)
{
    const char *day = NULL;
    size_t fitting = 0;

    TL_EACH_ITEM (payment, payments_of(c, form))
        if (tl_json_has_str(payment, "payment", tl_page_exact(c->page, "payment"))) {
            day = tl_json_get_str(payment, "date");
            fitting++;
        }
    if (fitting == 1)
        tl_json_set_str(args, "paid_on", day);
}

static struct tl_json *target_of(const struct tl_open_case *c, const struct tl_case_form *form,
                                 bool whole)
{
    struct tl_json *args = tl_json_object();

    tl_json_set(args, whole ? "customer" : "case",
                whole ? tl_case_customer_target(c) : tl_json_str(c->id));
    tl_json_set_given(args, "step", form->step);
    if (form->operation == &tl_op_pay_link || form->operation == &tl_op_letter)
        tl_case_add_message_args(c->page, args);
    if (form->operation == &tl_op_pay_reverse)
        set_paid_on(c, form, args);
    if (form->operation == &tl_op_consent_record) {
        tl_json_set_str(args, "by", c->page->me.name);
        tl_json_set_bool(args, "withdrawn", strcmp(form->path, "consent-end") == 0);
    }
    if (form->operation == &tl_op_invoice_change) { /* a field that was emptied is removed */
        tl_json_set_str(args, "po_number", "");
        tl_json_set_str(args, "description", "");
    }
    /* A customer may owe in several currencies, and the amount is in this case's.  A
     * customer's dispute has no amount, and covers all of them. */
    if (whole && form->operation != &tl_op_dispute &&
        tl_param_named(form->operation->params, "currency") != NULL)
        tl_json_set_str(args, "currency", TL_CURRENCY(tl_json_get_int(c->standing, "currency")));
    return args;
}

static enum tl_status operate(const struct tl_open_case *c, const struct tl_case_form *form,
                              struct tl_why *why)
{
    const bool whole =
        is_for_customer(c, form) || (form->whole && !tl_case_form_takes_scope(form) &&
                                     tl_case_form_tells_apart(form, c->standing));
    struct tl_json *args = target_of(c, form, whole);
    struct tl_sink *sink = tl_page_sink(c->page);
    const enum tl_unit unit = form->operation->unit;
    struct tl_json *covered = unit == TL_UNIT_AGREEMENT || (whole && form->operation == &tl_op_hold)
                                  ? covered_by(c, form, whole)
                                  : NULL;
    struct tl_form_fields room;
    const enum tl_status status =
        tl_form_run(c->page, fields_of(&room, form), form->operation, args, sink, why);
    const struct tl_json *result = status == TL_OK ? tl_sink_tree_value(sink) : NULL;

    /* A receipt on several invoices has changed more than this one's balance. */
    if (status == TL_OK && !tl_case_tell_wait(c->page, form, result))
        tell(c, form, result,
             whole ||
                 (unit == TL_UNIT_RECEIPT && tl_json_count(tl_json_get(result, "entries")) > 1),
             covered);
    tl_json_free(covered);
    tl_json_free(args);
    return status;
}

/* A form names its case by the id, which the library then repeats. */
static void name_case(const struct tl_open_case *c, struct tl_why *why)
{
    const struct tl_why was = *why;
    const char *at = strstr(was.text, c->id);
    struct tl_json *number = tl_case_number(c->standing);

    if (at != NULL)
        TL_SHORTEN(why->text, "%.*s%s%s", (int)(at - was.text), was.text, tl_json_chars(number),
                   at + strlen(c->id));
    tl_json_free(number);
}

static void save(const struct tl_open_case *c, const struct tl_case_form *form)
{
    struct tl_why why = {0};
    enum tl_status status =
        form->run != NULL ? tl_form_check(c->page, form->fields, &why) : operate(c, form, &why);
    struct tl_json *back;

    if (status == TL_OK && form->run != NULL)
        status = form->run(c, &why);
    if (status != TL_OK) {
        name_case(c, &why);
        tl_page_error_of(c->page, status, &why);
        show(c, form, why.field);
        return;
    }
    if (form->run != NULL && form->done != NULL)
        tl_page_notice(c->page, "%s", form->done);
    /* After these, the member may no longer see the case. */
    back = form->operation == &tl_op_placement && form->step != NULL &&
                   strstr("return reject", form->step) != NULL
               ? tl_json_str("/cases")
               : way_back(c);
    tl_page_go(c->page, "%s", form->next != NULL ? form->next : tl_json_chars(back));
    tl_json_free(back);
}

static bool fits(const struct tl_open_case *c, const struct tl_case_form *form)
{
    const bool whole = is_for_customer(c, form);
    const char *obstacle =
        whole && !form->chooses ? NULL : tl_case_form_obstacle(form, c->standing, whole);

    tl_json_set_given(c->page->data, "obstacle", obstacle);
    return obstacle == NULL && (!places(form) || may_place(c));
}

void tl_case_form(struct tl_page *page, const char *path)
{
    const bool post = tl_page_is_post(page);
    const struct tl_case_form *form = tl_case_forms;
    struct tl_open_case c;

    while (form != NULL && (path == NULL || strcmp(form->path, path) != 0))
        form = tl_case_form_after(form);
    if (form == NULL) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    } else if (tl_page_allows(page, form->can) &&
               tl_case_open(&c, page,
                            form->operation == &tl_op_call || form->operation == &tl_op_pay_link ||
                                    form->operation == &tl_op_letter
                                ? TL_CASE_WHOLE
                                : TL_CASE_BRIEF)) {
        const bool open = fits(&c, form);

        if (post && !open)
            tl_page_error(page, NULL, "nothing was recorded");
        if (post && open)
            save(&c, form);
        else
            show(&c, form, NULL);
    }
}
