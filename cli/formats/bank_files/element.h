/* element.h -- an ISO 20022 message, one small tree at a time.  Private to this folder.
 *
 * A reader names the elements that it wants whole, such as an entry; only one of them is in memory.
 * A path is local names parted by "/".  Every function takes NULL for an element that is absent. */
#ifndef TL_BANK_FILES_ELEMENT_H
#define TL_BANK_FILES_ELEMENT_H

#include "reading.h"

struct tl_element {
    const char *name;
    const char *text;
    const char *currency; /* the attribute Ccy, or "" */
    size_t line;
    size_t size; /* itself and all within it, which follow it in memory */
};

struct tl_element_sink {
    /* True: `whole` gets the element, valid for that call.  False: `close` is called at its end. */
    bool (*open)(void *context, const char *name);
    void (*whole)(void *context, const struct tl_element *element);
    void (*close)(void *context, const char *name);
    void *context;
};

void tl_elements_read(struct tl_bank_reading *r, struct tl_text *text,
                      const struct tl_element_sink *sink);

const struct tl_element *tl_element_at(const struct tl_element *element, const char *path);
/* The child of this name behind `after`; the first one if that is NULL. */
const struct tl_element *tl_element_next(const struct tl_element *parent,
                                         const struct tl_element *after, const char *name);
/* The text at the first of the paths, parted by "|", that has one; else "". */
const char *tl_element_text(const struct tl_element *element, const char *paths);
/* The same as a text of the file. */
const char *tl_element_keep(struct tl_bank_reading *r, const struct tl_element *element,
                            const char *paths);
/* Of a date, or a date with a time: the day as written, or TL_DATE_NONE. */
int32_t tl_element_day(const struct tl_element *element, const char *paths);
/* Joins the text of every child of this name (tl_bank_join). */
void tl_element_join(struct tl_bank_reading *r, const struct tl_element *parent, const char *name);

#endif
