/* files.h -- the sources of templates: the shipped ones, and a user's in their place. */
#ifndef TL_WORDING_FILES_H
#define TL_WORDING_FILES_H

#include "tl/template.h"

struct tl_shipped_file {
    const char *name; /* such as en/demand.txt; NULL ends the list */
    const char *text;
};
extern const struct tl_shipped_file tl_shipped_templates[];

struct tl_wording_files {
    struct tl_wording_file *file; /* the user's */
    size_t count;
    size_t cap;
};

/* Free the files also after a failure. */
TL_MUST_USE enum tl_status tl_wording_files_read(struct tl_wording_files *files, const char *folder,
                                                 struct tl_why *why);
/* tl_wording_files_take copies the texts of an object whose keys are names such as en/demand.txt.
 */
TL_MUST_USE enum tl_status tl_wording_files_take(struct tl_wording_files *files,
                                                 const struct tl_json *texts, struct tl_why *why);
/* NULL: no such template is shipped. */
const char *tl_wording_shipped(const char *name);
/* The source lasts as long as `files`. */
bool tl_wording_files_find(struct tl_wording_files *files, const char *name,
                           struct tl_template_source *out);
/* TL_ERR_ENCODING: nothing asked for one of the user's files, so its name is probably wrong. */
TL_MUST_USE enum tl_status tl_wording_files_all_used(const struct tl_wording_files *files,
                                                     struct tl_why *why);
void tl_wording_files_free(struct tl_wording_files *files);

#endif
