/* manual.h -- the pages of the manual that staff read at /help.  render.py makes them from docs/ at
 * build time.  They are constant, so threads may share them. */
#ifndef TL_SERVE_MANUAL_H
#define TL_SERVE_MANUAL_H

/* A heading, and what follows it up to the next one. */
struct tl_manual_section {
    unsigned level; /* 1 for the page's title; 0 ends a list */
    const char *anchor;
    const char *heading; /* plain text */
    const char *text;    /* likewise, on one line */
};

struct tl_manual_page {
    const char *link; /* such as /help/staff/today; NULL ends a list */
    const char *html; /* all but the title */
    bool names_files; /* it refers to files that are installed but not served */
    const struct tl_manual_section *sections; /* the first has the title */
};

extern const struct tl_manual_page tl_manual_pages[];

#endif
