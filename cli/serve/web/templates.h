/* templates.h -- the pages' templates and style sheet, loaded once.  Threads may share them. */
#ifndef TL_SERVE_TEMPLATES_H
#define TL_SERVE_TEMPLATES_H

#include "tl/template.h"

struct tl_page_file {
    const char *name; /* below cli/serve/templates; NULL ends the list */
    const char *text;
};
extern const struct tl_page_file tl_page_files[];

struct tl_page_style {
    char *text;
    char link[40]; /* changes with the text */
};

struct tl_page_templates;
/* Close *out also after a failure, which names the file and line. */
TL_MUST_USE enum tl_status tl_page_templates_open(struct tl_page_templates **out,
                                                  struct tl_why *why);
/* Accepts NULL. */
void tl_page_templates_close(struct tl_page_templates *templates);

/* The page NAME.html inside the layout.  It must exist. */
const struct tl_template *tl_page_template(const struct tl_page_templates *templates,
                                           const char *name);
const struct tl_page_style *tl_page_style(const struct tl_page_templates *templates);

#endif
