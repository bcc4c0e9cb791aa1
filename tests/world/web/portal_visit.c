/* Clicks through the portal as a debtor does, and reads the figures off its pages. */
#include "portal_visit.h"

#include "card_processor.h"
#include "html.h"
#include "site.h"

#include <stdlib.h>

#define CODE_LETTERS       "BCDFGHJKLMNPQRSTVWXZbcdfghjklmnpqrstvwxz23456789"
#define CODE_LEN           16u
#define FIRST_PAYMENT_DAYS 7
#define CUSTOM_CHOICE_FROM 5u

/* ---- figures ---- */

/* The first amount after `words`, such as $1,250.00; 0 if there is none. */
static int64_t amount_after(const char *whole, const char *words)
{
    const char *c = whole != NULL ? strstr(whole, words) : NULL;
    int64_t minor = 0;

    if (c == NULL || (c = strchr(c, '$')) == NULL)
        return 0;
    for (c++; *c == ',' || (*c >= '0' && *c <= '9'); c++)
        minor = *c == ',' ? minor : minor * 10 + (*c - '0');
    return minor * 100 + (c[0] == '.' && c[1] >= '0' && c[1] <= '9' ? strtol(c + 1, NULL, 10) : 0);
}

static const char *dollars(int64_t minor)
{
    return format("%" PRId64 ".%02" PRId64, minor / 100, minor % 100);
}

/* Adds a line that has a date like June 9, 2070 and then an amount.  It passes over any other. */
static void add_installment(struct portal_terms *terms, const char *line)
{
    static const char *const months[] = {"January",   "February", "March",    "April",
                                         "May",       "June",     "July",     "August",
                                         "September", "October",  "November", "December"};

    for (int month = 0; month < 12; month++) {
        const char *name = strstr(line, months[month]);
        char *rest;
        long day;

        if (name == NULL)
            continue;
        assert_true(terms->installments < PORTAL_INSTALLMENTS_MAX);
        day = strtol(name + strlen(months[month]), &rest, 10);
        memcpy(terms->installment[terms->installments].date,
               format("%04ld-%02d-%02ld", strtol(rest + 1, NULL, 10), month + 1, day),
               sizeof terms->installment[0].date - 1u);
        terms->installment[terms->installments++].amount_minor = amount_after(rest, "");
    }
}

static void read_terms(const struct page *review, struct portal_terms *terms)
{
    terms->installments = 0;
    EACH (row, html_pieces(page_html(review), "<tr>", "</tr>"))
        add_installment(terms, html_text(text(row, "")));
}

/* ---- the account ---- */

static void read_number(struct portal_debt *debt, const char *lead)
{
    const char *words = html_text(between(lead, "</b>, ", ".</p>"));

    debt->number_is_end = starts_with(words, "account ending in ");
    if (debt->number_is_end)
        debt->number = words + strlen("account ending in ");
    else
        debt->number = starts_with(words, "invoice ") || starts_with(words, "account ")
                           ? strchr(words, ' ') + 1
                           : "";
}

/* A lone debt is shown on the account page, whose links then tell its own address. */
static const char *debt_url(const struct page *page)
{
    const char *link = between(page_html(page), "href=\"/debts/", "\"");

    return link != NULL ? format(PORTAL_URL "/debts/%.*s", (int)strcspn(link, "/"), link)
                        : page->url;
}

/* `row` is the debt's line in the list of several, which has tags that its own page lacks. */
static void read_debt(struct portal_visit *visit, const struct page *page, const char *row)
{
    const char *html = page_html(page);
    const char *lead = strstr(html, "This is your balance with");
    const char *card = html_text(between(html, "<section class=\"card owed\">", "</section>"));
    struct portal_debt *debt = &visit->debt[visit->debts];

    if (lead == NULL)
        return;
    assert_true(visit->debts++ < PORTAL_DEBTS_MAX);
    *debt = (struct portal_debt){.creditor = html_text(between(lead, "<b>", "</b>")),
                                 .status = "",
                                 .owed_minor = amount_after(card, "Balance on "),
                                 .credit_minor = amount_after(card, "have a credit of "),
                                 .offer_minor = amount_after(card, "One payment of "),
                                 .asks_payment = strstr(card, "Make a payment") != NULL,
                                 .url = debt_url(page),
                                 .text = html_text(html)};
    read_number(debt, lead);
    EACH (tag, html_pieces(row != NULL ? row : html, "<span class=\"tag", "</span>"))
        append(debt->status, "%s%s", tag_at > 0 ? ", " : "", html_text(text(tag, "")));
}

static void read_account(struct portal_visit *visit, const struct page *page)
{
    visit->last_text = visit->text = page_text(page);
    visit->unapplied_credit_minor =
        amount_after(between(visit->text, "You have a credit of", "that we have not applied"), "");
    visit->debts = 0;
    read_debt(visit, page, NULL);
    if (visit->debts == 1) {
        visit->total_minor = visit->debt[0].owed_minor;
        return;
    }
    visit->total_minor = amount_after(visit->text, "Your open balances together");
    EACH (row, html_pieces(page_html(page), "<a href=\"/debts/", "</a>")) {
        const char *url = format(PORTAL_URL "%s", html_attribute(text(row, ""), "href"));

        read_debt(visit, browser_get(&visit->browser, url), text(row, ""));
    }
}

static const struct portal_debt *portal_debt(const struct portal_visit *visit, const char *number)
{
    for (const struct portal_debt *debt = visit->debt; debt < visit->debt + visit->debts; debt++) {
        const size_t shown = strlen(debt->number);
        const size_t hidden =
            debt->number_is_end && strlen(number) > shown ? strlen(number) - shown : 0;

        if (strcmp(number + hidden, debt->number) == 0)
            return debt;
    }
    return NULL;
}

/* ---- signing in ---- */

/* A letter prints its code in four groups of four. */
static const char *code_at(const char *c)
{
    for (size_t group = 0; group < 4; group++)
        if (strspn(c + 5u * group, CODE_LETTERS) != 4 || (group < 3 && c[5u * group + 4u] != '-'))
            return NULL;
    return format("%.4s%.4s%.4s%.4s", c, c + 5, c + 10, c + 15);
}

const char *portal_link_in(const char *message)
{
    const char *link = strstr(message, PORTAL_URL "/l/");

    if (link != NULL)
        return format("%.*s", (int)(strlen(PORTAL_URL "/l/") + CODE_LEN), link);
    for (const char *c = message; *c != '\0'; c++)
        if (code_at(c) != NULL)
            return format(PORTAL_URL "/l/%s", code_at(c));
    return NULL;
}

static const struct page *answer_question(const struct page *page, struct portal_facts facts)
{
    const char *born = facts.birth_date != NULL ? facts.birth_date : "0000-00-00";
    const char *fact = strstr(page_text(page), "Your ZIP") != NULL ? facts.zip : facts.number;

    return page_submit(page, "Continue",
                       TYPED("fact", fact != NULL ? fact : "", "year", format("%.4s", born),
                             "month", format("%.2s", born + 5), "day", born + 8));
}

static enum portal_result ended(struct portal_visit *visit, const struct page *last, bool accepted)
{
    visit->last_text = page_text(last);
    return accepted ? PORTAL_ACCEPTED : PORTAL_REFUSED;
}

static enum portal_result not_offered(struct portal_visit *visit, const struct page *last)
{
    visit->last_text = page_text(last);
    return PORTAL_NOT_OFFERED;
}

enum portal_result portal_open(struct portal_visit *visit, const char *link,
                               struct portal_facts facts)
{
    const struct page *question;
    const struct page *account;

    *visit = (struct portal_visit){.text = ""};
    question = browser_get(&visit->browser, format("%s?lang=en", link));
    account = answer_question(question, facts);
    if (account == NULL)
        return not_offered(visit, question);
    if (!page_ok(account) || strstr(account->url, "/l/") != NULL)
        return ended(visit, account, false);
    if (strcmp(account->url, PORTAL_URL "/account") == 0)
        read_account(visit, account);
    else
        read_account(visit, browser_get(&visit->browser, PORTAL_URL "/account"));
    return PORTAL_ACCEPTED;
}

/* ---- acts ---- */

static const struct page *debt_page(struct portal_visit *visit, const char *number)
{
    const struct portal_debt *debt = portal_debt(visit, number);

    return debt != NULL ? browser_get(&visit->browser, debt->url) : NULL;
}

/* The next page, or this one if the link or button to it was missing. */
static const struct page *or_stay(const struct page *next, const struct page *page)
{
    return next != NULL ? next : page;
}

/* It is accepted once the processor has taken the card, whatever the portal then makes of it. */
static enum portal_result enter_card(struct portal_visit *visit, const struct page *page,
                                     int cardholder)
{
    const char *back = card_processor_enter_card(page->url, cardholder);

    if (back == NULL)
        return ended(visit, page, false);
    card_processor_deliver();
    return ended(visit, browser_get(&visit->browser, back), true);
}

static const struct page *choose_amount(const struct page *form, int64_t amount_minor)
{
    const char *suggested =
        html_attribute(strstr(page_html(form), "<input type=\"radio\""), "value");

    if (amount_minor == 0 && suggested != NULL)
        return page_submit(form, "Review payment", TYPED("pick", suggested));
    return page_submit(form, "Review payment",
                       TYPED("pick", "other", "amount", dollars(amount_minor)));
}

enum portal_result portal_pay(struct portal_visit *visit, const char *number, int64_t amount_minor,
                              int cardholder)
{
    const struct page *start = number != NULL ? debt_page(visit, number)
                                              : browser_get(&visit->browser, PORTAL_URL "/account");
    const struct page *form = or_stay(page_follow(start, "Make a payment"), start);
    const struct page *review = number != NULL ? choose_amount(form, amount_minor)
                                               : page_submit(form, "Pay them all", NULL);

    if (review == NULL && number == NULL)
        review = page_submit(form, "Review payment", TYPED("pick", "all"));
    if (review == NULL)
        return not_offered(visit, form);
    return enter_card(visit, or_stay(page_submit(review, "Continue to pay", NULL), review),
                      cardholder);
}

/* The value of a radio button on the menu, or NULL. */
static const char *offer_on(const struct page *menu, unsigned choice)
{
    struct tl_json *values = kept(tl_json_array());

    EACH (label, html_pieces(page_html(menu), "<input type=\"radio\" name=\"plan\"", "</label>"))
        if (strstr(text(label, ""), " in total") != NULL)
            tl_json_add(values, tl_json_str(html_attribute(text(label, ""), "value")));
    return count(values) > 0 ? tl_json_chars(tl_json_at(values, choice % count(values))) : NULL;
}

/* A week after the first day that the menu allows, or else on its last. */
static const char *first_payment_day(const struct page *menu)
{
    const char *input = strstr(page_html(menu), "<input type=\"date\"");
    const char *day = days_after(html_attribute(input, "min"), FIRST_PAYMENT_DAYS);
    const char *last = html_attribute(input, "max");

    return strcmp(day, last) < 0 ? day : last;
}

/* Twice a month, after a quarter down; NULL if the menu lacks that. */
static const struct page *custom_review(const struct page *menu, int64_t owed_minor)
{
    const char *day = first_payment_day(menu);
    const struct page *own =
        page_submit(menu, "Review this plan", TYPED("plan", "own", "date", day));
    const struct page *review;

    if (!page_ok(own) || strstr(page_html(own), "half_month") == NULL)
        return NULL;
    review = page_submit(own, "Review this plan",
                         TYPED("every", "half_month", "amount", dollars(owed_minor / 10), "down",
                               dollars(owed_minor / 4), "date", day));
    return page_ok(review) && strstr(page_html(review), "Agree to this") != NULL ? review : NULL;
}

static enum portal_result agree(struct portal_visit *visit, const struct page *review,
                                struct portal_terms *terms)
{
    const struct page *sent;

    read_terms(review, terms);
    sent = page_submit(review, "Agree to this", NULL);
    return ended(visit, or_stay(sent, review),
                 page_ok(sent) && strstr(sent->url, "/receipts/") != NULL);
}

enum portal_result portal_agree_plan(struct portal_visit *visit, const char *number,
                                     unsigned choice, struct portal_terms *terms)
{
    const struct page *debt = debt_page(visit, number);
    const struct page *menu = page_follow(debt, "Choose a plan");
    const struct page *review;
    const char *offer;

    if (menu == NULL)
        menu = or_stay(page_follow(debt, "See other options"), debt);
    offer = offer_on(menu, choice);
    if (offer == NULL)
        return not_offered(visit, menu);
    review = choice >= CUSTOM_CHOICE_FROM && choice % 2 == 1
                 ? custom_review(menu, portal_debt(visit, number)->owed_minor)
                 : NULL;
    if (review == NULL)
        review = page_submit(menu, "Review this plan",
                             TYPED("plan", offer, "date", first_payment_day(menu)));
    return agree(visit, review, terms);
}

enum portal_result portal_agree_joint_plan(struct portal_visit *visit, int debts, unsigned choice,
                                           struct portal_terms *terms)
{
    const struct page *account = browser_get(&visit->browser, PORTAL_URL "/account");
    const struct page *menu = or_stay(page_follow(account, "One plan for several"), account);
    const char *offer = offer_on(menu, choice);
    const struct page *review;

    if (offer == NULL)
        return not_offered(visit, menu);
    review = page_submit(menu, "Review this plan",
                         TYPED("plan", offer, "date", first_payment_day(menu)));
    if (count(html_pieces(page_html(review), "name=\"with\"", ">")) != (size_t)debts)
        return not_offered(visit, review);
    return agree(visit, review, terms);
}

static const struct page *autopay_page(struct portal_visit *visit, const char *number)
{
    const struct portal_debt *debt = portal_debt(visit, number);

    return debt != NULL ? browser_get(&visit->browser, format("%s/autopay", debt->url)) : NULL;
}

enum portal_result portal_start_autopay(struct portal_visit *visit, const char *number,
                                        int cardholder)
{
    const struct page *page = autopay_page(visit, number);
    const struct page *form = or_stay(page_follow(page, "Enter a card"), page);
    const struct page *sent = page_submit(form, "Continue to enter my card", TYPED("agree", "yes"));

    return sent != NULL ? enter_card(visit, sent, cardholder) : not_offered(visit, form);
}

enum portal_result portal_authorize_debits(struct portal_visit *visit, const char *number,
                                           const char *account, bool *first_is_left)
{
    const struct page *page = autopay_page(visit, number);
    const struct page *form = or_stay(page_follow(page, "Use a bank account"), page);
    const struct page *sent = page_submit(
        form, "Authorize these debits",
        TYPED("routing", "123456780", "number", account, "again", account, "agree", "yes"));

    if (sent == NULL)
        return not_offered(visit, form);
    *first_is_left = strstr(page_text(form), "is due before we can check") != NULL;
    return ended(visit, sent, page_ok(sent));
}

enum portal_result portal_stop_autopay(struct portal_visit *visit, const char *number)
{
    const struct page *page = autopay_page(visit, number);
    const struct page *sent =
        page_submit(page_follow(page, "Stop automatic payments"), "Stop automatic payments", NULL);

    return sent != NULL ? ended(visit, sent, page_ok(sent)) : not_offered(visit, page);
}
