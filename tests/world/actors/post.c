/* Reads emails, letters, texts and Metro 2 files as their recipients would, and posts replies. */
#include "actors.h"

#include <ctype.h>
#include <fcntl.h>
#include <gmime/gmime.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* ---- reading a message ---- */

#define STATEMENT_PHRASE "Here is a statement of your open items"

/* The first phrase that a message has tells its kind.  The amount is the first after `lead`, or
 * the first of all.  A message with none of the phrases ends the run. */
static const struct {
    const char *phrase;
    enum message_kind kind;
    const char *lead;
} phrases[] = {{"automated", ANSWER, NULL},
               {"How can you dispute the debt?", VALIDATION, "Total balance now"},
               {"This is a formal demand", DEMAND, NULL},
               {"We offer to settle", SETTLEMENT_OFFER, "One payment of"},
               {"Our records show a balance of", BALANCE_NOTICE, NULL},
               {"The correct balance is", CONFIRMATION, NULL},
               {"in full on", PAID_IN_FULL, NULL},
               {"This confirms the", CONFIRMATION, NULL},
               {"We have looked into your dispute", CONFIRMATION, NULL},
               {"ou authorized", CONFIRMATION, NULL},
               {"Thank you. We received", CONFIRMATION, NULL},
               {"did not go through", CONFIRMATION, NULL},
               {"was declined", CONFIRMATION, NULL},
               {"Your next agreed payment", PLAN_COMING, NULL},
               {"We have not received your agreed payment", PLAN_MISSED, NULL},
               {"Your payment agreement for", PLAN_ENDED, NULL},
               {STATEMENT_PHRASE, REMINDER, "Total"},
               {"Thank you for your pledge", REMINDER, NULL},
               {"Our records show that", REMINDER, NULL},
               {"Our records still show", REMINDER, NULL},
               {"reminded you earlier", REMINDER, NULL},
               {"Despite our earlier reminders", REMINDER, NULL},
               {"in fees remains", REMINDER, NULL},
               {"This is a reminder that", REMINDER, NULL},
               /* texts */
               {"a reminder that", REMINDER, NULL},
               {" unpaid.", REMINDER, NULL},
               {"Please get in touch", REMINDER, NULL},
               {"We still need to hear", REMINDER, NULL},
               {"Please contact us today", REMINDER, NULL},
               {"is late", PLAN_MISSED, NULL},
               {"We did not get your payment", PLAN_MISSED, NULL},
               {"agreement has ended", PLAN_ENDED, NULL},
               {" is due ", PLAN_COMING, NULL},
               {"payment on ", PLAN_COMING, NULL}};

static const char *on_one_line(const char *words)
{
    char *line = (char *)(uintptr_t)format("%s", words);
    size_t len = 0;

    for (; *words != '\0'; words++)
        if (!isspace((unsigned char)*words))
            line[len++] = *words;
        else if (len > 0 && line[len - 1u] != ' ')
            line[len++] = ' ';
    line[len] = '\0';
    return line;
}

static int first_amount(const char *words)
{
    int minor = 0;

    words = words != NULL ? strchr(words, '$') : NULL;
    if (words == NULL)
        return 0;
    for (words++; isdigit((unsigned char)*words) ||
                  (ispunct((unsigned char)*words) && isdigit((unsigned char)words[1]));
         words++)
        minor = isdigit((unsigned char)*words) ? minor * 10 + *words - '0' : minor;
    return minor;
}

static void read_debts(struct message *m, const char *words)
{
    const char *others = strstr(words, "not part of this total");

    for (const char *at = words; (at = strstr(at, "INV-")) != NULL; at++) {
        const int debt = debt_named(at);
        bool is_new = debt != 0 && m->debts < COUNT_OF(m->debt);

        for (int i = 0; i < m->debts; i++)
            is_new = is_new && m->debt[i] != debt;
        if (is_new) {
            m->debt[m->debts++] = debt;
            m->asked_debts += others == NULL || at < others;
        }
    }
}

static void keep_link(int reader, const struct message *m, const char *body)
{
    const char *url = world->setup.portal && m->debts > 0 ? portal_link_in(body) : NULL;
    struct link *links = actors->link[reader];

    if (url == NULL)
        return;
    links[1] = (struct link){
        .debt = m->debt[0], .mailbox = m->to.mailbox, .state = world->debt[m->debt[0]].known.state};
    links[1].sent = world->now;
    (void)snprintf(links[1].url, sizeof links[1].url, "%s", url);
    if (links[0].debt == 0)
        links[0] = links[1];
    world->person[reader].marks |= IS(LINK);
}

static int read_message(struct message *m, const char *body)
{
    const char *words = on_one_line(body);
    const char *pay_by = strstr(words, "that reaches us by ");
    const char *dear = strstr(words, "Dear ");
    int i = 0;
    int reader;

    while (strstr(words, phrases[i].phrase) == NULL)
        expect(++i < COUNT_OF(phrases), "nobody can tell what this message is: %s", words);
    m->kind = phrases[i].kind;
    m->minor = first_amount(phrases[i].lead != NULL ? strstr(words, phrases[i].lead) : words);
    m->pay_by_day = pay_by != NULL ? day_named(pay_by + strlen("that reaches us by ")) : NO_DAY;
    m->is_statement = strstr(words, STATEMENT_PHRASE) != NULL;
    m->says_time_barred = strstr(words, " sue") != NULL || strstr(words, " SUED") != NULL;
    m->says_assumed_valid = strstr(words, "assume that this debt is valid") != NULL;
    m->greeted = dear != NULL ? format("%.*s", (int)strcspn(dear + 5, ","), dear + 5) : NULL;
    read_debts(m, words);
    trace("  > %.500s [%08x]", dear != NULL ? dear : words, (unsigned)hash_of(body));
    reader = judge_message(m);
    if (reader != 0)
        keep_link(reader, m, body);
    return reader;
}

/* ---- the channels ---- */

static void take_text_part(GMimeObject *parent, GMimeObject *part, void *body)
{
    (void)parent;
    if (g_mime_content_type_is_type(g_mime_object_get_content_type(part), "text", "plain")) {
        char *words = g_mime_text_part_get_text((GMimeTextPart *)part);

        *(const char **)body = format("%s", words);
        g_free(words);
    }
}

static void write_back(int person, int mailbox, const char *thread, const char *words)
{
    const struct timespec now = {.tv_sec = time(NULL)};
    const int reply = ++actors->replies;
    const char *path =
        write_file(format("mailbox/new/%06d.world", reply),
                   format("From: %s\nTo: billing@office.example\nSubject: Re: your message\n"
                          "Message-ID: <%d@mail.example>\nIn-Reply-To: <%s>\n\n%s\n",
                          email_text(mailbox), reply, thread, words));

    assert_int_equal(utimensat(AT_FDCWD, path, (const struct timespec[]){now, now}, 0), 0);
    world->person[person].last_news = world->now + 24; /* the next day's round reads it */
}

/* Most say yes to what the assistant reads back.  Some say no, and some never answer.  That goes by
 * the person, so that a tape plays the same whatever was drawn before. */
static void confirm_or_not(int person, int mailbox, const char *thread)
{
    if (person % 5 != 4)
        write_back(person, mailbox, thread, person % 10 == 2 ? "No" : "Yes");
}

static void read_email(GMimeMessage *email)
{
    const char *to = g_mime_object_get_header((GMimeObject *)email, "Delivered-To");
    struct message m = {.channel = EMAIL,
                        .to.mailbox = mailbox_named(to),
                        .subject = g_mime_message_get_subject(email),
                        .moment = (int)strtol(
                            g_mime_object_get_header((GMimeObject *)email, "X-Moment"), NULL, 10)};
    const char *body = "";
    int reader;

    g_mime_message_foreach(email, take_text_part, (void *)&body);
    m.wording = wording_of(m.subject, body);
    reader = read_message(&m, body);
    if (reader == 0 || (conditions_of(reader) & IS(FAMILY)) != 0)
        return;
    if (m.kind == ANSWER && strstr(on_one_line(body), "eply YES") != NULL)
        confirm_or_not(reader, m.to.mailbox, g_mime_message_get_message_id(email));
    if (m.debts == 0)
        return;
    (void)snprintf(actors->thread[reader], sizeof actors->thread[0], "%s",
                   g_mime_message_get_message_id(email));
    actors->thread_debt[reader] = m.debt[0];
    actors->thread_mailbox[reader] = m.to.mailbox;
    world->person[reader].marks |= IS(EMAILED);
}

static void open_email(const char *path)
{
    const char *raw = read_file(path);
    GMimeStream *stream;
    GMimeParser *parser;
    GMimeMessage *email;

    g_mime_init();
    stream = g_mime_stream_mem_new_with_buffer(raw, strlen(raw));
    parser = g_mime_parser_new_with_stream(stream);
    email = g_mime_parser_construct_message(parser, NULL);
    assert_non_null(email);
    read_email(email);
    g_object_unref(email);
    g_object_unref(parser);
    g_object_unref(stream);
}

static void read_letter(const struct tl_json *letter)
{
    struct message m = {.channel = LETTER,
                        .moment = world->now,
                        .name = text(letter, "name"),
                        .to.home = (int)strtol(text(letter, "street"), NULL, 10)};

    while (strcmp(state_words[m.to.state], text(letter, "state")) != 0)
        assert_true(++m.to.state < STATES);
    (void)read_message(&m, text(letter, "text"));
}

void post_deliver(void)
{
    EACH (path, files("post/*")) {
        open_email(text(path, ""));
        assert_int_equal(unlink(text(path, "")), 0);
    }
    EACH (path, files("letters/*.csv")) {
        EACH (letter, csv_rows(read_file(text(path, ""))))
            read_letter(letter);
        assert_int_equal(unlink(text(path, "")), 0);
    }
    for (; actors->texts_read < actors->texts.messages; actors->texts_read++) {
        const struct text_message *sent = &actors->texts.message[actors->texts_read];
        const char *phone = strchr(sent->phone, '+');

        if (phone != sent->phone)
            judge_whatsapp(person_with_phone(phone), first_amount(sent->body));
        (void)read_message(&(struct message){.channel = TEXT,
                                             .moment = world->now,
                                             .phone_owner = person_with_phone(phone)},
                           sent->body);
    }
}

void post_reply(int person, const char *words)
{
    write_back(person, actors->thread_mailbox[person], actors->thread[person], words);
}

/* ---- the bureau, which reads base segments by the published layout ---- */

/* Positions count from 1, and include both ends. */
static const char *field(const char *record, int from, int to)
{
    while (to >= from && record[to - 1] == ' ')
        to--;
    return format("%.*s", to - from + 1, record + from - 1);
}

static int day_in(const char *record, int from)
{
    const char *date = record + from - 1; /* MMDDYYYY */

    return strncmp(date, "00", 2) == 0
               ? NO_DAY
               : day_named(format("%.4s-%.2s-%.2s", date + 4, date, date + 2));
}

/* An account number is the start of the case's id.  An agency's list lacks the debts that have left
 * it, so the bureau remembers them. */
static void learn_accounts(void)
{
    EACH (row, listing("report aging --by invoice"))
        (void)snprintf(actors->account[debt_named(tl_json_get_str(row, "number"))],
                       sizeof actors->account[0], "%.30s", tl_json_get_str(row, "case"));
}

static int debt_of_account(const char *account)
{
    EACH_DEBT (d)
        if (strcasecmp(actors->account[d], account) == 0)
            return d;
    return 0;
}

static void read_tradeline(const char *record)
{
    const char *account = field(record, 43, 72);
    const char *status = field(record, 124, 125);
    const char *condition = field(record, 153, 154);
    const char *k1 = strlen(record) >= 460 ? strstr(record + 426, "K1") : NULL;
    const struct tradeline line = {
        .debt = debt_of_account(account),
        .dollars = (int)strtol(field(record, 155, 163), NULL, 10),
        .as_of_day = day_in(record, 182),
        .delinquent_day = day_in(record, 190),
        .opened_day = day_in(record, 76),
        .deleted = strcmp(status, "DA") == 0 || strcmp(status, "DF") == 0,
        .says_disputed = strcmp(condition, "XB") == 0 || strcmp(condition, "XF") == 0,
        .says_bankrupt = field(record, 326, 327)[0] != '\0',
        .says_dead = record[324] == 'X',
        .creditor = k1 != NULL ? field(k1, 3, 32) : ""};

    if (line.debt != 0)
        judge_tradeline(&line);
    else if (line.dollars > 0 && !line.deleted)
        breach(TRADELINE_BALANCE, 0, "an account that the aging never had is reported with $%d",
               line.dollars);
}

/* The routine continues from its last file, so that stays. */
void bureau_read_files(void)
{
    EACH (path, files("out/metro2/[0-9][0-9][0-9][0-9]-[0-9][0-9].txt")) {
        const char *read_mark = format("%s.read", text(path, ""));
        if (access(read_mark, F_OK) == 0)
            continue;
        write_file(read_mark, "");
        trace("the bureau gets a file [%08x]", (unsigned)hash_of(read_file(text(path, ""))));
        learn_accounts();
        note_bureau_file();
        for (const char *line = read_file(text(path, "")); *line != '\0';
             line += strspn(line, "\r\n")) {
            const char *record = format("%.*s", (int)strcspn(line, "\r\n"), line);

            if (strncmp(record + 4, "HEADER", 6) != 0 && strncmp(record + 4, "TRAILER", 7) != 0)
                read_tradeline(record);
            line += strlen(record);
        }
    }
}
