/* Reads the list of known breaches, and finds a breach's line in it. */
#include "runner.h"

#include <stdlib.h>
#include <unistd.h>

struct known_breach known_breaches[KNOWN_MAX];
int known_count;

/* Marks each word in a list with commas. */
static bool read_set(char *words, const char *const *known_words, bool *out)
{
    char *rest = NULL;

    for (const char *word = strtok_r(words, ",", &rest); word != NULL;
         word = strtok_r(NULL, ",", &rest)) {
        const int bit = word_index(known_words, word);

        if (bit < 0 && strcmp(word, "-") != 0)
            return false;
        if (bit >= 0)
            out[bit] = true;
    }
    return true;
}

static bool read_line(char *line)
{
    struct known_breach *known = &known_breaches[known_count];
    char *rest = NULL;
    const char *issue = strtok_r(line, " \n", &rest);
    char *findings = strtok_r(NULL, " \n", &rest);
    char *conditions = strtok_r(NULL, " \n", &rest);
    const char *tape = strtok_r(NULL, " \n", &rest);

    if (issue == NULL || issue[0] == '#')
        return true;
    if (known_count == KNOWN_MAX || tape == NULL)
        return false;
    *known = (struct known_breach){.issue = (int)strtol(issue, NULL, 10)};
    (void)snprintf(known->tape, sizeof known->tape, "%s", tape);
    known_count++;
    return known->issue > 0 && access(format(WORLD_FOLDER "/tapes/%s.tape", tape), R_OK) == 0 &&
           read_set(findings, finding_words, known->finds) &&
           read_set(conditions, condition_words, known->needs);
}

bool known_read(const char *path)
{
    FILE *file = fopen(path, "r");
    char line[400];
    bool sound = file != NULL;
    int number = 0;

    for (; sound && fgets(line, sizeof line, file) != NULL; number++)
        sound = read_line(line);
    if (file == NULL)
        perror(path);
    else if (fclose(file) != 0 || !sound)
        (void)fprintf(stderr, "%s:%d: expected an issue, findings, conditions and a kept tape\n",
                      path, number);
    return sound;
}

static bool fits(const struct known_breach *known, const struct breach *breach)
{
    for (int bit = 0; bit < CONDITIONS; bit++)
        if (known->needs[bit] && (breach->conditions >> bit & 1u) == 0)
            return false;
    return known->finds[breach->finding];
}

struct known_breach *known_as(const struct breach *breach)
{
    for (struct known_breach *known = known_breaches; known < known_breaches + known_count; known++)
        if (fits(known, breach))
            return known;
    return NULL;
}

const struct known_breach *known_shown_by(const char *file)
{
    for (const struct known_breach *k = known_breaches; k < known_breaches + known_count; k++)
        if (strcmp(file, short_text("%s.tape", k->tape)) == 0)
            return k;
    return NULL;
}

void breach_print(const struct breach *breach, const char *source)
{
    const struct known_breach *known = known_as(breach);

    (void)printf("%s: %s (promise %d, %s), day %d %02d:00, p%d: %s\n   ", source,
                 finding_words[breach->finding], finding_promises[breach->finding],
                 known != NULL ? known->tape : "NEW", day_at(breach->moment), breach->moment % 24,
                 breach->person, breach->text);
    for (int bit = 0; bit < CONDITIONS; bit++)
        if ((breach->conditions >> bit & 1u) != 0)
            (void)printf(" %s", condition_words[bit]);
    (void)printf("\n");
}
