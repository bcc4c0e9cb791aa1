/* Divides a scenario into lines, and each line into its days and its words. */
#include "reader.h"

#include "base/mem.h"

#include "tl/codec.h"

#define FORMS "'amount: 900.00', 'day 12: pay 50.00' or 'day 3: expect reminder'"

/* Makes the text the reader's words. */
static void split(struct scenario_reader *r, const char *text)
{
    char *copy = tl_reader_own(r, tl_text_copy(text));
    char *rest = NULL;

    r->words = r->next = 0;
    for (char *word = strtok_r(copy, " ", &rest); word != NULL; word = strtok_r(NULL, " ", &rest)) {
        if (r->words == READER_WORDS_MAX) {
            tl_reader_fail(r, "a line has at most %u words", READER_WORDS_MAX);
            return;
        }
        r->word[r->words++] = word;
    }
}

/* "day 3", "days 3 to 10", "2027-03-04", or two dates with "to". */
static void read_days(struct scenario_reader *r, const char *text, int32_t *from_on,
                      int32_t *until_on)
{
    struct tl_scenario *s = r->out;

    split(r, text);
    if (!tl_reader_takes(r, "day") && !tl_reader_takes(r, "days") &&
        (text[0] < '0' || text[0] > '9'))
        tl_reader_fail(r, "'%s' is neither a day nor a setting; a line is like " FORMS,
                       TL_BRIEF(40, text));
    *from_on = *until_on = tl_reader_day(r, tl_reader_next(r));
    if (tl_reader_takes(r, "to"))
        *until_on = tl_reader_day(r, tl_reader_next(r));
    if (r->next < r->words || *until_on < *from_on)
        tl_reader_fail(r, "write the days like 'day 3', 'days 3 to 10' or '2027-03-04'");
    if (*from_on < s->opened_on)
        tl_reader_fail(r, "the debt is only opened on day %d; set an earlier day with 'opened:'",
                       (int)(s->opened_on - s->due_on));
    s->until_on = tl_later(s->until_on, *until_on);
}

/* `head` is what stands before the colon, or NULL. */
static void read_line(struct scenario_reader *r, const char *head, const char *text)
{
    int32_t from_on = TL_DATE_NONE;
    int32_t until_on = TL_DATE_NONE;

    split(r, text);
    if (head != NULL && tl_reader_setting(r, head))
        return;
    tl_reader_settle(r);
    if (head != NULL) {
        read_days(r, head, &from_on, &until_on);
        split(r, text);
    }
    if (r->out->facts + r->out->expectations == TL_SCENARIO_LINES_MAX)
        tl_reader_fail(r, "a scenario has at most %u facts and expectations",
                       TL_SCENARIO_LINES_MAX);
    if (r->status != TL_OK)
        return;
    if (tl_reader_takes(r, "expect"))
        tl_reader_expectation(
            r, (struct tl_expectation){
                   .line = r->line,
                   .text = tl_reader_own(r, tl_text_print("%s%s%s", head != NULL ? head : "",
                                                          head != NULL ? ": " : "", text)),
                   .from_on = from_on,
                   .until_on = until_on});
    else if (head == NULL || from_on != until_on)
        tl_reader_fail(r, "a fact needs one day; a line is like " FORMS);
    else
        tl_reader_fact(r, (struct tl_scenario_fact){.line = r->line, .text = text, .on = from_on});
}

/* Cuts off the blanks around a text. */
static char *trimmed(char *text)
{
    size_t len = strlen(text);

    while (len > 0 && text[len - 1u] == ' ')
        text[--len] = '\0';
    return text + strspn(text, " ");
}

static void take_line(struct scenario_reader *r, char *line, size_t len)
{
    char *colon;

    for (size_t i = 0; i < len; i++) {
        if (line[i] == '\t' || line[i] == '\r')
            line[i] = ' ';
        if (line[i] == '#' && (i == 0 || line[i - 1u] == ' '))
            len = i;
    }
    line[len] = '\0';
    if (strlen(line) != len || !tl_utf8_ok(tl_bytes(line, len))) {
        tl_reader_fail(r, "this is not plain text in UTF-8");
        return;
    }
    line = trimmed(line);
    colon = tl_begins_with(line, "expect ") ? NULL : strchr(line, ':');
    if (colon != NULL) {
        *colon = '\0';
        read_line(r, trimmed(line), trimmed(colon + 1));
    } else if (line[0] != '\0') {
        read_line(r, NULL, line);
    }
}

enum tl_status tl_scenario_read(struct tl_scenario *out, const struct tl_policy *policy,
                                const struct tl_scenario_source *source, struct tl_why *why)
{
    struct scenario_reader r = {.out = out, .policy = policy, .why = why};
    const size_t size = source->text.len;
    char *text;

    *out = (struct tl_scenario){.name = tl_text_copy(source->name), .rules = source->rules};
    if (size > TL_SCENARIO_BYTES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "scenario", "a scenario has at most %u bytes",
                            TL_SCENARIO_BYTES_MAX);
    text = tl_reader_own(&r, tl_mem_copy(size > 0 ? (const char *)source->text.ptr : "", size));
    for (size_t at = 0; at < size && r.status == TL_OK;) {
        const char *end = memchr(text + at, '\n', size - at);
        const size_t len = end != NULL ? (size_t)(end - text) - at : size - at;

        r.line++;
        take_line(&r, text + at, len);
        at += len + 1u;
    }
    tl_reader_settle(&r);
    tl_reader_finish(&r);
    return r.status;
}

void tl_scenario_free(struct tl_scenario *scenario)
{
    for (size_t i = 0; i < scenario->owned_count; i++)
        tl_mem_free(scenario->owned[i]);
    tl_mem_free((void *)scenario->owned);
    tl_mem_free(scenario->fact);
    tl_mem_free(scenario->expectation);
    tl_mem_free(scenario->name);
    *scenario = (struct tl_scenario){0};
}
