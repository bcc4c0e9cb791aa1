/* templates.h -- the pages' templates and style sheet, loaded once.  Threads may share them. */
#ifndef TL_SERVE_TEMPLATES_H
#define TL_SERVE_TEMPLATES_H

#include "tl/template.h"

struct tl_page_file {
    const char *name; /* below the folder of templates; NULL ends the list */
    const char *text;
};
extern const struct tl_page_file tl_page_files[];

/* With two languages, [[one|other]] in a template stands for the words of each. */
#define TL_PAGE_LANGUAGES_MAX 2u
struct tl_page_looks {
    const struct tl_page_file *files;
    const struct tl_page_file *spare; /* partials and style/base.css that `files` lack; optional */
    unsigned languages;
};

struct tl_page_style {
    const char *text;
    char link[40]; /* changes with the text */
};

struct tl_page_templates;
/* Close *out also after a failure, which names the file and line. */
TL_MUST_USE enum tl_status tl_page_templates_open(struct tl_page_templates **out,
                                                  const struct tl_page_looks *looks,
                                                  struct tl_why *why);
/* Accepts NULL. */
void tl_page_templates_close(struct tl_page_templates *templates);

/* The page NAME.html inside the layout.  It must exist. */
const struct tl_template *tl_page_template(const struct tl_page_templates *templates,
                                           const char *name, unsigned language);
const struct tl_page_style *tl_page_style(const struct tl_page_templates *templates);

/* tl_page_mark_lists sets has_LIST for each list in a page's data that has items, unless the page
 * has set it.  A template needs that for what it shows once around a list. */
void tl_page_mark_lists(struct tl_json *data);

#endif
