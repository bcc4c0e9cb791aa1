/* What counts as the writer's own words, in the layouts that mail programs make. */
#include "base/mem.h"
#include "intents/cues.h"
#include "intents/notices.h"
#include "intents/own_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define OURS                                                                                       \
    "Dear Fern Cafe,\n\nOur records show that $75.00 is past due. If you have paid in the last "   \
    "few days, thank you.\nPay or dispute it here: https://pay.example/l/XXXXXXXXXXXXXXXX\n\n"     \
    "This is not my debt.\nTo end these emails, reply\nSTOP.\n"
#define SENT_AT "Tue, Jun 3, 2070 at 9:14 AM"

static const char *const headings[] = {
    "On " SENT_AT " Acme <ar@acme.example> wrote:\n",
    "On " SENT_AT " Acme <\nar@acme.example> wrote:\n\n",
    "El 3 jun 2070, a las 9:14, Acme <ar@acme.example>\nescribió:\n",
    "ti 3. kesäk. 2070 klo 9.14 Acme <ar@acme.example>:\n",
    "-------- Original message --------\n",
    "________________\nFrom: Acme\n<ar@acme.example>\nSent: " SENT_AT "\nTo: Fern\nSubject: Hi\n\n",
    "Nadawca: ar@acme.example\nWysłano: 3.06.2070 9:14\nTemat: Hi\n\n",
    "Begin forwarded message:\n\n",
    "\n"};
static const char *const footers[] = {
    "",
    "Sent from my iPhone\n",
    "-- \nLee Park\n",
    "Kind regards,\nLee Park\nAttorney at Law\nPark & Moss LLP | 518-555-0142\n",
    "NOTICE: This message is confidential and meant for its addressee. If you are not the\n"
    "intended recipient, tell the sender. Any unauthorized use is prohibited.\n",
    "Este mensaje es confidencial. Si usted no es el destinatario, notifique al remitente.\n",
    "To unsubscribe from our news, click here.\n",
    "This is an attempt to collect a debt. Any information obtained will be used for that "
    "purpose.\n"};
#define COUNT(array) (sizeof(array) / sizeof(array)[0])

/* Our words, wrapped anew, with a gateway's link. */
static void put_quote(struct tl_buf *out, const char *mark, size_t width)
{
    size_t column = width;

    for (const char *at = OURS; *at != '\0'; at += strspn(at, " \n")) {
        const size_t len = strcspn(at, " \n");
        const char *link = strncmp(at, "https", 5) == 0 ? "<https://gate.example/?u=a%2Fb>" : NULL;

        if (column + len > width) {
            tl_buf_put(out, "\n", out->len > 0 && out->ptr[out->len - 1u] != '\n');
            tl_buf_put(out, mark, strlen(mark));
            column = 0;
        }
        tl_buf_put(out, link != NULL ? link : at, link != NULL ? strlen(link) : len);
        tl_buf_byte(out, ' ');
        column += len + 1u;
        at += len;
    }
}

static void check_layout(const char *heading, const char *footer, const char *mark, size_t width)
{
    char text[2000] = "";
    struct tl_buf buf = tl_buf(text, sizeof text - 1u);
    struct tl_reply_parts parts;
    char *stored;

    buf.len = (size_t)snprintf(text, sizeof text, "STOP\n\n%s\n%s", footer, heading);
    put_quote(&buf, mark, width);
    for (int pass = 0; pass < 2; pass++) {
        tl_reply_split(&parts, tl_bytes_str(text), OURS);
        stored = tl_reply_join(&parts, NULL);
        if (strcmp(parts.typed, "STOP") != 0 || parts.needs_person || strstr(stored, "dispute"))
            fail_msg("%s\nbecame\n%s", text, stored);
        (void)snprintf(text, sizeof text, "%s", stored);
        tl_mem_free(stored);
        tl_reply_parts_fini(&parts);
    }
}

static void stop_stands_alone_in_every_layout_and_once_stored(void **state)
{
    (void)state;
    for (size_t h = 0; h < COUNT(headings); h++)
        for (size_t f = 0; f < COUNT(footers); f++) {
            check_layout(headings[h], footers[f], "> ", 20u + 7u * f + h);
            check_layout(headings[h], footers[f], "", 24u + 9u * h + f);
        }
}

static void no_typed_word_is_lost(void **state)
{
    static const struct {
        const char *text, *ours, *typed, *kept; /* `kept` is set if a person must read it */
    } cases[] = {
        {"Ok\n> Our records show that $75.00 is past due. It is $57\n", OURS, "Ok", "It is $57"},
        {"Ok\n> Dear Fern Cafe,\n> I have paid in the last few days\n", OURS, "Ok",
         "I have paid in"},
        {"Ok\n> Dear Fern Cafe,\n> Goods Returned\n", OURS, "Ok", "Goods Returned"},
        {"Ok\n-----Original Message-----\n" OURS "\nSTOP", OURS, "Ok", "STOP"},
        {"Ok\n-----Original Message-----\n" OURS, NULL, "Ok", "dispute it"},
        {"Ok\n\n[Quoted message, which may hold answers]\nOn " SENT_AT " Acme wrote:\n" OURS, OURS,
         "Ok", NULL},
        {"> Dear Fern Cafe,\n\nNot my debt.\n\n> STOP.", OURS, "Not my debt.", "STOP"},
        {"Ok\n> Dear Fern Cafe,\nNot my debt.\n> Our records show that $75.00 is past due.", OURS,
         "Ok", "Not my debt."},
        {"On 6/1/2070 we paid\nOn " SENT_AT " Acme wrote:\n> Dear Fern Cafe,", OURS,
         "On 6/1/2070 we paid", NULL},
        {"Ok\n\nOn Monday, Acme wrote:\n> Dear Fern Cafe,", OURS, "Ok", NULL},
        {"Ok\nYesterday at 9 pm, Acme & Sons said:\n\n> Dear Fern Cafe,", OURS, "Ok", NULL},
        {"Ok\nEl lunes, Acme escribió:\n> Dear Fern Cafe,", OURS, "Ok", NULL},
        {"On Monday my lawyer wrote:\n> Dear Fern Cafe,", OURS, "On Monday my lawyer wrote:", NULL},
        {"Paid.-------- Original message --------From: Acme", NULL, "Paid.", NULL},
        {"Ok\n\nRegards,\nLee Park\n\nP.S. We closed. Talk to the trustee.", NULL,
         "Ok\n\nP.S. We closed. Talk to the trustee.", NULL},
        {"Ok\n\nRegards,\nLee Park\n\nthe boxes came broken", NULL, "Ok", "boxes came broken"},
        {"Ok\n\nLee Park\nChapter 7 Trustee", NULL, "Ok", "Trustee"},
        {"Ok\n\nWrong Person", NULL, "Ok\n\nWrong Person", NULL},
        {"I am not the intended recipient, stop emailing me", NULL,
         "I am not the intended recipient, stop emailing me", NULL},
        {"This email is confidential and we dispute the bill", NULL,
         "This email is confidential and we dispute the bill", NULL},
        {"We want to unsubscribe, please send no more", NULL,
         "We want to unsubscribe, please send no more", NULL},
        {"CAUTION: This email originated from outside the firm. Do not click links.\n\nWe dispute "
         "it.",
         NULL, "We dispute it.", NULL},
        {"You don't often get email from a@b.example. Learn why this is important\nNot ours", NULL,
         "Not ours", NULL},
    };

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        struct tl_reply_parts parts;
        char *stored;

        tl_reply_split(&parts, tl_bytes_str(cases[i].text), cases[i].ours);
        stored = tl_reply_join(&parts, NULL);
        if (strcmp(parts.typed, cases[i].typed) != 0 ||
            parts.needs_person != (cases[i].kept != NULL) ||
            (cases[i].kept != NULL && strstr(stored, cases[i].kept) == NULL))
            fail_msg("%s\nbecame\n%s", cases[i].text, stored);
        tl_mem_free(stored);
        tl_reply_parts_fini(&parts);
    }
}

static void only_lasting_things_are_news(void **state)
{
    static const struct {
        const char *text;
        bool news;
    } cases[] = {{"Lee is no longer with the company.", true},
                 {"This mailbox is not monitored.", true},
                 {"El señor Park falleció en mayo.", true},
                 {"Our new address is ap@fern.example.", true},
                 {"I am away until Monday, and this mailbox is not monitored.", false},
                 {"Our office is closed for the holiday.", false},
                 {"We received your request. Your ticket is 4411.", false}};

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        char *folded = tl_cues_fold(tl_bytes_str(cases[i].text));

        if (tl_has_news(folded) != cases[i].news)
            fail_msg("%s", cases[i].text);
        tl_mem_free(folded);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(stop_stands_alone_in_every_layout_and_once_stored),
        cmocka_unit_test(no_typed_word_is_lost),
        cmocka_unit_test(only_lasting_things_are_news),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
