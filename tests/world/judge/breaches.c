/* Records breaches, and traces what the judge reads. */
#include "judge.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

struct verdict *verdict;
bool tracing;
const char *office_folder = "";

const char *const finding_words[] = {
#define FINDING(name, word, promise, retires) word,
#include "findings.def"
#undef FINDING
    NULL};
const int finding_promises[] = {
#define FINDING(name, word, promise, retires) promise,
#include "findings.def"
#undef FINDING
};
const char *const allowance_words[] = {
#define ALLOWANCE(name, word, basis) word,
#include "allowances.def"
#undef ALLOWANCE
};
static const bool finding_retires[] = {
#define FINDING(name, word, promise, retires) retires,
#include "findings.def"
#undef FINDING
};

/* Every line goes into the trace's digest, also when it is not printed.  A command may have
 * replaced the streams, so this writes to the descriptor. */
static void add_line(const char *mark, const char *line)
{
    verdict->trace =
        (verdict->trace ^ hash_of(line)) * UINT64_C(0x100000001b3) + (uint64_t)world->now;
    if (tracing)
        (void)dprintf(STDOUT_FILENO, "day %d %02d:00 %s%s\n", this_day(), world->now % 24, mark,
                      line);
}

void trace(const char *pattern, ...)
{
    char line[2000];
    va_list args;

    va_start(args, pattern);
    (void)vsnprintf(line, sizeof line, pattern, args);
    va_end(args);
    for (char *at = line; office_folder[0] != '\0' && (at = strstr(at, office_folder)) != NULL;) {
        const char *rest = at + strlen(office_folder);

        *at++ = '.';
        memmove(at, rest, strlen(rest) + 1u);
    }
    add_line("", line);
}

/* FNV-1a */
uint64_t hash_of(const char *text)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);

    for (; *text != '\0'; text++)
        hash = (hash ^ (unsigned char)*text) * UINT64_C(0x100000001b3);
    return hash;
}

uint64_t witness(const char *pattern, ...)
{
    char line[600];
    va_list args;

    va_start(args, pattern);
    (void)vsnprintf(line, sizeof line, pattern, args);
    va_end(args);
    add_line("= ", line);
    verdict->money += hash_of(line) * (2u * (uint64_t)world->now + 1u);
    return hash_of(line);
}

bool excuses(enum allowance allowance, bool applies)
{
    verdict->excused[allowance] += applies;
    return applies;
}

static bool is_recorded(enum finding finding, int person)
{
    for (int i = 0; i < verdict->breaches; i++)
        if (verdict->breach[i].finding == finding && verdict->breach[i].person == person)
            return true;
    return false;
}

void breach(enum finding finding, int person, const char *pattern, ...)
{
    struct breach *found = &verdict->breach[verdict->breaches];
    va_list args;

    if (is_recorded(finding, person) || excuses(RETIRED, world->person[person].retired) ||
        verdict->breaches == BREACHES_MAX)
        return;
    verdict->breaches++;
    *found = (struct breach){finding, person, world->now, conditions_of(person), ""};
    va_start(args, pattern);
    (void)vsnprintf(found->text, sizeof found->text, pattern, args);
    va_end(args);
    world->person[person].retired = person != 0 && finding_retires[finding];
    trace("BREACH %s p%d: %s", finding_words[finding], person, found->text);
}
