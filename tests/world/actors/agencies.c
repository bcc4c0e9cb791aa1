/* An agency's clients, who are its guests; and a creditor's partner, an agency with a node. */
#include "actors.h"

#include "clock_hold.h"
#include "placing.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/guest_work.h"
#include "tl/hosting.h"

#include <stdlib.h>

/* ---- clients ---- */

/* As the client's pages run it.  *refusal is set if it fails. */
static const struct tl_json *run_as(int client, const struct tl_operation *operation,
                                    const struct tl_json *args, const char **refusal)
{
    const struct tl_arguments in = {.operation = operation, .args = args};
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why why = {0};
    const struct tl_json *result;
    enum tl_status status;

    expect(tl_operation_check(&in, &why) == TL_OK, "%s: %s", operation->name, why.text);
    clock_tick();
    tl_workspace_act_for(member_workspace(), actors->client[client]);
    status = tl_hosting_run(member_workspace(), &in, tree, NULL, &why, NULL);
    tl_workspace_act_for(member_workspace(), 0);
    result = kept(tl_json_keep(tl_sink_tree_value(tree)));
    tl_sink_free(tree);
    *refusal = status == TL_OK || status == TL_ERR_PARTIAL
                   ? NULL
                   : format("%s %s", tl_status_name(status), why.text);
    trace("client %d runs %s%s%s", client, operation->name, *refusal != NULL ? ": " : "",
          *refusal != NULL ? *refusal : "");
    return result;
}

static const struct tl_json *must_run(int client, const struct tl_operation *operation,
                                      const struct tl_json *args)
{
    const char *refusal;
    const struct tl_json *result = run_as(client, operation, args, &refusal);

    expect(refusal == NULL, "%s: %s", operation->name, refusal);
    return result;
}

static bool is_with_agency(int debt)
{
    return count(where(listing("work next"), "number", debt_number(debt))) > 0;
}

static bool client_records(int debt, const struct tl_operation *operation, const char *more)
{
    const struct debt *d = &world->debt[debt];
    const char *refusal;

    (void)run_as(d->client, operation,
                 parse(format("{\"case\": \"%s\"%s}", debt_number(debt), more)), &refusal);
    if (refusal != NULL)
        breach(is_with_agency(debt) ? REFUSED : DEBT_GONE, d->person, "%s: %s", operation->name,
               refusal);
    return refusal == NULL;
}

bool client_records_payment(const struct transaction *t)
{
    return client_records(t->debt, &tl_op_guest_pay,
                          format(", \"amount_minor\": %d, \"ref\": \"CHK-%d\", \"again\": true",
                                 t->minor, check_number(t)));
}

bool client_recalls(int debt)
{
    return client_records(debt, &tl_op_guest_recall, "");
}

void client_recalls_again(int debt)
{
    /* An account that looks paid is not recalled, though its check may yet come back. */
    if (is_with_agency(debt))
        (void)client_recalls(debt);
    else if (strcmp(text(command("case show %s", debt_number(debt)), "stage"), "paid") == 0)
        world->debt[debt].recalled = (struct fact){0};
}

/* The law or the policy may forbid the suit. */
bool client_approves_suit(int debt)
{
    const struct debt *d = &world->debt[debt];
    const char *number = debt_number(debt);
    const struct tl_json *asked;
    const char *refusal;

    if (world->setup.consumers) {
        (void)command("suit record %s military --result not_on_duty", number);
        (void)command("suit record %s residence --state %s", number, state_words[d->known.state]);
        world->person[d->person].last_news = world->now; /* also if no suit follows */
    }
    asked = command("placement ask %s suit --until %s --firm 'Lane Law'", number,
                    date_text(this_day() + 60));
    if (last_exit_code() != 0)
        return false;
    (void)run_as(d->client, &tl_op_guest_answer,
                 parse(format("{\"request\": \"%s\", \"answer\": \"approve\"}",
                              text(asked, "requests.0.request"))),
                 &refusal);
    return refusal == NULL;
}

static void client_accepts_mandate(int client, const char *id)
{
    const struct tl_json *proposed =
        tally("mandate propose %s --settle-percent %d --reports yes --attorney-fee %d --cost-limit "
              "500.00",
              id, client != 0 ? 50 : 100, ATTORNEY_PERCENT);

    (void)must_run(client, &tl_op_mandate_accept,
                   parse(format("{\"proposal\": %s}", text(proposed, "mandates.1.proposal"))));
}

/* One client keeps the default terms, and the others let the agency settle. */
void clients_invite(void)
{
    for (int client = 0; client < CLIENTS; client++) {
        const char *id =
            text(tally("guest invite '%s' creditor --commission %d --url https://office.example%s",
                       client_names[world->setup.consumers][client], COMMISSION_PERCENT,
                       client != 0 ? " --settle-percent 50" : ""),
                 "guest");
        const struct tl_json *terms;

        actors->client[client] = (uint32_t)strtoul(id + strlen("guest_"), NULL, 10);
        terms = must_run(client, &tl_op_guest_terms, parse("{}"));
        (void)must_run(client, &tl_op_guest_terms_accept,
                       parse(format("{\"offer\": %s}", text(terms, "offered.offer"))));
        client_accepts_mandate(client, id);
    }
}

/* Only the second client has customer numbers. */
static void print_account(FILE *file, int debt)
{
    const struct debt *d = &world->debt[debt];
    const struct contact to = d->known;
    const int person = d->person;

    (void)fprintf(file, "%s,%s%s", debt_number(debt), d->client == 1 ? customer_number(person) : "",
                  d->client == 1 ? "," : "");
    if (world->setup.consumers)
        (void)fprintf(file, "%s,%s,%s,%s,%s,%s,%s,%s,", first_name(person), last_name(person),
                      d->thin ? "" : birth_date(person), d->thin ? "" : ssn_of(person),
                      product_titles[d->product], date_text(d->delinquent_day),
                      date_text(d->due_day), money_text(d->minor));
    else
        (void)fprintf(file, "%s,", name_of(person));
    (void)fprintf(file, "%s,%s,%s,%s,%s,%s,%s,%s\n", street_text(to.home), city_of(to.state),
                  state_words[to.state], zip_of(to.state), phone_of(person), email_text(to.mailbox),
                  date_text(d->due_day), money_text(d->minor));
}

/* A row that is left out stays with the client. */
static void note_problem(const struct tl_json *problem, const int *debts)
{
    /* Line 1 has the headings. */
    struct debt *d = &world->debt[debts[number(problem, "line") - 2]];

    trace("the upload says: %s", text(problem, ""));
    d->recalled = (struct fact){world->now, world->now};
    if (d->known.state != world->setup.unlicensed &&
        (conditions_of(d->person) & (IS(BANKRUPT) | IS(DEAD))) == 0)
        breach(REFUSED_ROW, d->person, "an upload: %s", text(problem, "text"));
}

/* NULL: it is refused, and the client tries again with its next accounts. */
static const struct tl_json *send_file(int client, const int *debts, int rows, bool preview)
{
    struct tl_json *args = kept(tl_json_object());
    FILE *file = fopen("accounts.csv", "w");
    const struct tl_json *result;
    const char *refusal;

    assert_non_null(file);
    (void)fprintf(file, "%s Number,%s%s,Address,City,State,ZIP,Phone,Email,Due Date,Balance Due\n",
                  client == 1 && actors->heading_changed ? "Invoice" : "Account",
                  client == 1 ? "Customer Number," : "",
                  world->setup.consumers
                      ? "First Name,Last Name,Date of Birth,SSN,Product,Date of First Delinquency,"
                        "Last Statement Date,Last Statement Balance"
                      : "Customer");
    for (int i = 0; i < rows; i++)
        print_account(file, debts[i]);
    assert_int_equal(fclose(file), 0);
    tl_json_set_str(args, "name", "accounts.csv");
    tl_json_set_str(args, "debts", world->setup.consumers ? "consumer" : "commercial");
    tl_json_set(args, "preview", tl_json_bool(preview));
    tl_json_set(args, "file", tl_json_base64(tl_bytes_str(read_file("accounts.csv"))));
    result = run_as(client, &tl_op_guest_place, args, &refusal);
    if (refusal == NULL)
        return result;
    breach(REFUSED_FILE, world->debt[debts[0]].person, "an upload of %d rows: %s", rows, refusal);
    return NULL;
}

/* The client with two kinds of number reads its first preview, and changes a heading if it must. */
static void check_heading(const int *debts, int rows)
{
    const struct tl_json *preview = send_file(1, debts, rows, true);

    if (preview == NULL)
        return;
    actors->heading_checked = true;
    actors->heading_changed =
        count(having(where(at(preview, "columns"), "column", "Account Number"), "read_as",
                     "ccount number")) == 0;
    if (actors->heading_changed)
        breach(MISREAD_FILE, world->debt[debts[0]].person,
               "an upload takes the customer's number for the account's");
}

static void upload(int client)
{
    const struct tl_json *result;
    int debts[DEBTS_MAX];
    int rows = 0;

    EACH_DEBT (d)
        if (world->debt[d].client == client && world->debt[d].billed.told == 0)
            debts[rows++] = d;
    if (rows > 0 && client == 1 && !actors->heading_checked)
        check_heading(debts, rows);
    result = rows > 0 ? send_file(client, debts, rows, false) : NULL;
    if (result == NULL)
        return;
    for (int i = 0; i < rows; i++) {
        tell(&world->debt[debts[i]].billed);
        world->person[world->debt[debts[i]].person].last_money = world->now;
    }
    EACH (problem, at(result, "problems"))
        note_problem(problem, debts);
}

/* Each client has its day of the week. */
void clients_upload(bool all)
{
    for (int client = 0; client < CLIENTS && !has_condition(IS(RESTORED)); client++)
        if (all || weekday_of(this_day()) == client)
            upload(client);
}

/* ---- the partner ---- */

void partner_join(void)
{
    for (int state = 0; state < STATES; state++)
        agency(LICENSE, state_words[state], state_words[state]);
    agency("submit PLACEMENT_STANDING --date %s --set accepts=true", date_text(0));
    tally("mandate accept %s", text(agency("mandate propose " MEMBER), "mandates.0.proposal"));
    if (world->setup.fee == FEE_NONE)
        tally("policy place agency --commission %d", COMMISSION_PERCENT);
}

/* Either node can be a block behind the other, and a seed must not depend on that. */
static void await_last_block(void)
{
    clock_hold();
    while (number(agency_exits(ANY_EXIT, "status"), "height") !=
           number(tally_exits(ANY_EXIT, "status"), "height"))
        tl_clock_sleep_ms(2);
    clock_release();
}

static bool lacks_number(const struct tl_json *rows)
{
    EACH (row, rows)
        if (tl_json_get_str(row, "number")[0] == '\0')
            return true;
    return false;
}

/* A debt's number comes from the vault, a moment after its block. */
static const struct tl_json *partner_debts(void)
{
    const struct tl_json *rows = agency("work next");

    clock_hold();
    for (int tries = 0; lacks_number(rows); tries++) {
        expect(tries < 3000, "the partner never learns the number of a debt");
        tl_clock_sleep_ms(10);
        rows = agency("work next");
    }
    clock_release();
    return rows;
}

void partner_look(void)
{
    bool held[DEBTS_MAX + 1] = {false};

    if (!world->setup.partner || world->partner_left || has_condition(IS(STALLED)))
        return;
    await_last_block();
    EACH (row, partner_debts())
        held[debt_named(tl_json_get_str(row, "number"))] = true;
    EACH_DEBT (debt) {
        struct debt *d = &world->debt[debt];

        if (held[debt] && !d->with_partner)
            judge_victim(debt, "an agency gets it");
        if (held[debt] && d->placed == 0) {
            d->placed = world->now;
            judge_placement(debt);
        }
        d->with_partner = held[debt];
    }
}

void partner_remove(void)
{
    const char *plan;

    partner_look();
    plan = text(tally("members propose --remove agency"), "plan");
    await_last_block();
    (void)agency_exits(ANY_EXIT, "members approve %s", plan);
    clock_hold();
    while (number(at(tally("members history"), format("%zu", count(tally("members history")) - 1u)),
                  "voters") != 1)
        continue;
    clock_release();
    world->partner_left = true;
    EACH_DEBT (debt)
        world->debt[debt].with_partner = false;
    office_round();
    EACH (row, tally("query --holder agency"))
        if (number(row, "owed_minor") > 0)
            breach(STRANDED, world->debt[debt_named(text(row, "number"))].person,
                   "%s stays with an agency that was removed", text(row, "number"));
}

/* Without it, the debt has left the agency since it last looked. */
bool partner_records_payment(int debt, int minor)
{
    const struct tl_json *result;

    await_last_block();
    result = agency_exits(ANY_EXIT, "pay %s %s --method check --ref K%d --again", debt_number(debt),
                          money_text(minor), ++actors->references);
    await_last_block();
    trace("the agency records it: %s", text(result, ""));
    return tl_json_get(result, "entries") != NULL &&
           tl_json_has_str(at(result, "entries.0"), "outcome", "recorded");
}

/* ---- the month ---- */

/* A number that was used again meant the earlier invoice until then. */
static int debt_paid_in(const struct tl_json *line)
{
    const int debt = debt_named(tl_json_get_str(line, "number"));
    const struct debt *d = &world->debt[debt];

    return d->number_of != 0 && day_named(text(line, "date")) < day_at(d->billed.since)
               ? d->number_of
               : debt;
}

static void read_statement(const struct tl_json *s, const struct tl_json *payments)
{
    judge_remittance((struct remittance){.collected_minor = (int)number(s, "collected_minor"),
                                         .commission_minor = (int)number(s, "commission_minor"),
                                         .costs_minor = (int)number(s, "costs_minor"),
                                         .remitted_minor = (int)number(s, "remitted_minor"),
                                         .invoiced_minor = (int)number(s, "invoice_minor")});
    EACH (row, payments)
        if (!tl_json_has_str(row, "kind", "correction")) /* see judge_corrected */
            judge_commission(debt_paid_in(row),
                             (int)(number(row, "collected_minor") + number(row, "direct_minor")),
                             (int)number(row, "commission_minor"));
}

/* The creditor's bookkeeper learns of the partner's collections from its remittance. */
static void send_remittance(const char *month, int last_day)
{
    if (!world->partner_left)
        (void)agency_exits(ANY_EXIT, "remittance --month %s --with " MEMBER " --record", month);
    (void)command("remittance --month %s --with agency --record", month);
    EACH_TRANSACTION (t)
        if (t->kind == PAID_TO_AGENCY && t->remitted == 0 && t->day <= last_day) {
            t->remitted = world->person[t->person].last_money = world->now;
            t->book_day = this_day() + 1;
        }
}

static void add_stated(const struct tl_json *month)
{
    EACH (payment, at(month, "payments")) {
        (void)witness(
            "it has %s",
            fields(payment, "kind number date collected_minor direct_minor commission_minor"));
        world->debt[debt_paid_in(payment)].stated_minor += (int)number(payment, "collected_minor");
    }
}

/* A correction has no money of its own, so all of the debt's lines so far are judged together. */
static void judge_corrected(int debt, int last_day)
{
    int paid = 0;
    int commission = 0;

    for (int day = last_day; day >= 0; day -= day_of_month(day))
        EACH (row, at(tally("remittance --month %.7s", date_text(day)), "payments"))
            if (debt_paid_in(row) == debt) {
                paid += (int)(number(row, "collected_minor") + number(row, "direct_minor"));
                commission += (int)number(row, "commission_minor");
            }
    judge_commission(debt, paid, commission);
}

void agencies_remit(int last_day)
{
    const char *month = format("%.7s", date_text(last_day));
    const struct tl_json *result;

    if (!has_condition(IS(AGENCY) | IS(PARTNER)))
        return;
    result = tally("remittance --month %s", month);
    EACH (statement, at(result, "statements"))
        read_statement(statement,
                       where(at(result, "payments"), "creditor", text(statement, "creditor")));
    EACH_DEBT (d)
        world->debt[d].stated_minor = 0;
    /* A check that comes back before it has cleared leaves the statement of its own month. */
    for (int day = last_day - day_of_month(last_day); day >= 0; day -= day_of_month(day))
        add_stated(tally("remittance --month %.7s", date_text(day)));
    add_stated(result);
    EACH (row, where(at(result, "payments"), "kind", "correction"))
        judge_corrected(debt_paid_in(row), last_day);
    EACH (fee, where(at(result, "payments"), "kind", "attorney_fee"))
        judge_attorney_fee(debt_named(tl_json_get_str(fee, "number")),
                           (int)number(fee, "costs_minor"));
    EACH_DEBT (d)
        judge_stated(d, last_day);
    if (world->setup.partner)
        send_remittance(month, last_day);
    else if (count(at(result, "statements")) > 0)
        (void)command("remittance --month %s --with all --record", month);
}
