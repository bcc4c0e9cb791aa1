/* Writes and reads tapes.  After a line for the setup, each line is an event:
 *
 *     day 12 10:00 p7 pays debt=41 memo=name
 */
#include "events.h"

#include <stdlib.h>

#define LINE_BYTES 400

struct tape_field {
    const char *key;
    size_t offset;
    const char *const *words; /* for its values, or NULL for a number */
};

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})
#define SETUP(key, words)                                                                          \
    {                                                                                              \
#key, offsetof(struct setup, key), words                                                   \
    }
#define EVENT(key, words)                                                                          \
    {                                                                                              \
#key, offsetof(struct event, key), words                                                   \
    }

static const char *const route_words[] = {"none",     "lists",   "connection",
                                          "commands", "uploads", NULL};

static const struct tape_field setup_fields[] = {
    SETUP(seed, NULL),
    SETUP(salt, NULL),
    SETUP(role, WORDS("supplier", "lender", "agency")),
    SETUP(consumers, NULL),
    SETUP(people, NULL),
    SETUP(days, NULL),
    SETUP(week, NULL),
    SETUP(route, route_words),
    SETUP(twin, route_words),
    SETUP(weekly, NULL),
    SETUP(receipts, WORDS("bank-files", "typed", "books-only")),
    SETUP(lockbox, NULL),
    SETUP(fee, WORDS("none", "flat", "monthly")),
    SETUP(partner, NULL),
    SETUP(itemized, NULL),
    SETUP(portal, NULL),
    SETUP(debits, NULL),
    SETUP(eager, NULL),
    SETUP(unlicensed, state_words),
    SETUP(delay, NULL),
    SETUP(calls, NULL),
    SETUP(early, NULL),
    SETUP(late, NULL),
    SETUP(weekly_cap, NULL),
    SETUP(statement_day, NULL),
    SETUP(extras, NULL),
    SETUP(collectors, NULL),
    SETUP(approves, NULL),
    SETUP(late_books, NULL),
    SETUP(careless, NULL),
    SETUP(part_time, NULL),
    SETUP(flaw, flaw_words),
    {0}};

static const struct tape_field event_fields[] = {
    EVENT(debt, NULL),
    EVENT(minor, NULL),
    EVENT(days, NULL),
    EVENT(older, NULL),
    EVENT(parts, NULL),
    EVENT(memo, WORDS("invoice", "name", "nothing")),
    EVENT(way, WORDS("phone", "email", "portal", "line")),
    EVENT(other, NULL),
    EVENT(name, NULL),
    EVENT(age, NULL),
    EVENT(state, state_words),
    EVENT(home, NULL),
    EVENT(parent, NULL),
    EVENT(thin, NULL),
    EVENT(email, WORDS("own", "none", "filler", "clients", "homes", "parents", "buyers")),
    EVENT(client, NULL),
    EVENT(product, WORDS("goods", "card", "medical", "rent", "pledge")),
    {0}};

/* ---- writing ---- */

static void print_fields(char *line, const struct tape_field *field, const void *record)
{
    for (; field->key != NULL; field++) {
        const size_t len = strlen(line);
        int value;

        memcpy(&value, (const char *)record + field->offset, sizeof value);
        if (value != 0)
            (void)snprintf(line + len, LINE_BYTES - len, " %s=%s", field->key,
                           field->words != NULL ? field->words[value] : short_text("%d", value));
    }
}

const char *event_text(const struct event *event)
{
    static char line[LINE_BYTES];

    (void)snprintf(line, sizeof line, "%s%s",
                   event->person != 0 ? short_text("p%d ", event->person) : "",
                   event_kind(event->kind)->word);
    print_fields(line, event_fields, event);
    return line;
}

void tape_print(const struct tape *tape, FILE *to)
{
    char line[LINE_BYTES] = "setup";

    print_fields(line, setup_fields, &tape->setup);
    (void)fprintf(to, "%s\n", line);
    for (int finding = 0; finding < FINDINGS; finding++)
        if (tape->expects[finding])
            (void)fprintf(to, "expect %s\n", finding_words[finding]);
    for (const struct event *e = tape->event; e < tape->event + tape->events; e++)
        (void)fprintf(to, "day %d %02d:00 %s\n", day_at(e->moment), e->moment % 24, event_text(e));
}

/* ---- reading ---- */

int word_index(const char *const *words, const char *word)
{
    for (int i = 0; words[i] != NULL && word != NULL; i++)
        if (strcmp(words[i], word) == 0)
            return i;
    return -1;
}

static const char *next_word(char **rest)
{
    const char *word = strtok_r(NULL, " \n", rest);

    return word != NULL ? word : "";
}

static bool read_number(const char *text, const char *ending, int *out)
{
    char *end = NULL;

    *out = (int)strtol(text, &end, 10);
    return end != text && strcmp(end, ending) == 0;
}

static bool read_field(const char *word, const struct tape_field *field, void *record)
{
    const size_t len = strcspn(word, "=");
    int value = 0;

    while (field->key != NULL && (strlen(field->key) != len || strncmp(field->key, word, len) != 0))
        field++;
    if (field->key == NULL || word[len] == '\0')
        return false;
    if (field->words != NULL ? (value = word_index(field->words, word + len + 1)) < 0
                             : !read_number(word + len + 1, "", &value))
        return false;
    memcpy((char *)record + field->offset, &value, sizeof value);
    return true;
}

static bool read_fields(char **rest, const struct tape_field *fields, void *record)
{
    for (const char *word = next_word(rest); word[0] != '\0'; word = next_word(rest))
        if (!read_field(word, fields, record))
            return false;
    return true;
}

static bool is_within_limits(const struct event *e)
{
    const bool is_fault = event_kind(e->kind)->fault;

    return (is_fault ? e->person == 0 : e->person > 0 && e->person <= PEOPLE_MAX) &&
           e->other >= 0 && e->other <= PEOPLE_MAX && e->parent >= 0 && e->parent <= PEOPLE_MAX &&
           e->debt >= 0 && e->debt <= DEBTS_MAX && e->name >= 0 && e->client >= 0;
}

static bool read_event(char **rest, struct tape *tape)
{
    struct event *e = &tape->event[tape->events];
    const char *word;
    int day;
    int hour;

    if (tape->events == EVENTS_MAX || !read_number(next_word(rest), "", &day) ||
        !read_number(next_word(rest), ":00", &hour) || hour < FIRST_HOUR || hour > LAST_HOUR)
        return false;
    *e = (struct event){.moment = day * 24 + hour};
    word = next_word(rest);
    if (word[0] == 'p' && read_number(word + 1, "", &e->person))
        word = next_word(rest);
    while (event_kind(e->kind) != NULL && strcmp(event_kind(e->kind)->word, word) != 0)
        e->kind++;
    return event_kind(e->kind) != NULL && read_fields(rest, event_fields, e) &&
           is_within_limits(e) && e->moment >= (tape->events++ > 0 ? e[-1].moment : 0);
}

static bool read_line(char *line, struct tape *tape)
{
    char *rest = NULL;
    const char *word = strtok_r(line, " \n", &rest);

    if (word == NULL || word[0] == '#')
        return true;
    if (strcmp(word, "setup") == 0)
        return read_fields(&rest, setup_fields, &tape->setup);
    if (strcmp(word, "expect") == 0) {
        const int finding = word_index(finding_words, next_word(&rest));

        return finding >= 0 && (tape->expects[finding] = true);
    }
    return strcmp(word, "day") == 0 && read_event(&rest, tape);
}

bool tape_read(struct tape *tape, const char *path)
{
    FILE *file = fopen(path, "r");
    char line[LINE_BYTES];
    bool sound = file != NULL;
    int number = 0;

    tape->setup = (struct setup){0};
    tape->events = 0;
    memset(tape->expects, 0, sizeof tape->expects);
    for (; sound && fgets(line, sizeof line, file) != NULL; number++)
        sound = read_line(line, tape);
    if (file == NULL)
        perror(path);
    else if (fclose(file) != 0 || !sound)
        (void)fprintf(stderr,
                      "%s:%d: this is no setup, expectation or event, or it is out of order\n",
                      path, number);
    return sound;
}
