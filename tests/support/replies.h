/* replies.h -- reads the labeled messages of cli/replies/, for the recognizer's test and trainer.
 *
 * A line "[label;label]" stands above its messages, "# " begins a comment, and "\n" is a line
 * break. */
#ifndef TL_TEST_REPLIES_H
#define TL_TEST_REPLIES_H

#include "base/mem.h"

#include "tl/intents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct reply {
    char *text;
    uint32_t labels;
};

struct replies {
    struct reply *item;
    size_t count, cap;
};

/* 0 if a word is no intent. */
static inline uint32_t replies_labels(const char *words)
{
    uint32_t labels = 0;

    while (*words >= 'a' && *words <= 'z') {
        const size_t len = strcspn(words, ";]\r\n");
        unsigned i = 0;

        while (i < TL_INTENT_COUNT &&
               !tl_bytes_eq(tl_bytes(words, len), tl_bytes_str(tl_intent_names[i].word)))
            i++;
        if (i == TL_INTENT_COUNT)
            return 0;
        labels |= TL_INTENT_BIT(i);
        words += len + (words[len] == ';');
    }
    return labels;
}

static inline void replies_add(struct replies *replies, const char *line, uint32_t labels)
{
    char *text = tl_mem_copy(line, strlen(line));

    for (char *at = text; (at = strstr(at, "\\n")) != NULL;) {
        *at = '\n';
        (void)memmove(at + 1, at + 2, strlen(at + 2) + 1u);
    }
    replies->item =
        tl_mem_grow(replies->item, &replies->cap, replies->count + 1u, sizeof *replies->item);
    replies->item[replies->count++] = (struct reply){.text = text, .labels = labels};
}

/* Appends the messages of a file, or says on stderr what is wrong with it. */
static inline bool replies_read(struct replies *replies, const char *path)
{
    FILE *file = fopen(path, "r");
    char *line = NULL;
    size_t cap = 0;
    uint32_t labels = 0;
    bool sound = true;

    if (file == NULL) {
        perror(path);
        return false;
    }
    for (size_t number = 1; sound && getline(&line, &cap, file) > 0; number++) {
        line[strcspn(line, "\r\n")] = '\0';
        if (line[0] == '\0' || strncmp(line, "# ", 2) == 0)
            continue;
        labels = line[0] == '[' ? replies_labels(line + 1) : labels;
        sound = labels != 0;
        if (!sound)
            (void)fprintf(stderr, "%s:%zu: expected intents such as [plan;pay]\n", path, number);
        else if (line[0] != '[')
            replies_add(replies, line, labels);
    }
    free(line);
    (void)fclose(file);
    return sound;
}

#endif
