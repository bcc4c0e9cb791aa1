/* rewriting.h -- one change on its way into the member's files, for rewrite.c and form_edit.c.
 *
 * The first failure stays in `status`, and later steps do nothing. */
#ifndef TL_RUN_REWRITING_H
#define TL_RUN_REWRITING_H

#include "changes.h"

#include "office_settings/backups.h"

#define TL_REWRITE_FILES 6u

struct tl_settings_rewrite {
    const struct tl_round *round;
    const struct tl_setting_change *change;
    char folder[TL_PATH_MAX]; /* of the settings */
    char *text;               /* of send.yaml */
    struct tl_fields old;
    char *portal; /* the text of portal.yaml, if the change concerns it */
    /* Written in this order, before send.yaml.  A slot without a name is unused. */
    struct tl_rewritten_file {
        const char *name;
        const char *text;
        enum tl_file_privacy privacy;
    } file[TL_REWRITE_FILES];
    enum tl_status status;
    struct tl_why *why;
};

/* form_edit.c.  tl_form_edit makes the edits of a declared form (office_settings/forms.h). */
void tl_form_edit(struct tl_settings_rewrite *w);
/* After the sender has refused `doc`: rewords the failure so that it names the form's field. */
void tl_form_blame(struct tl_settings_rewrite *w, const struct tl_yaml *doc);
/* Whether the operator has named the place for shipping, which no page may then change. */
bool tl_shipping_is_operators(const struct tl_yaml_node *settings);

/* The node of a key such as run.backup.keep, or NULL.  The root may be NULL. */
const struct tl_yaml_node *tl_setting_node(const struct tl_yaml_node *root, const char *key);
/* The key without its file's name if that is portal.yaml; else NULL. */
const char *tl_portal_key_of(const char *key);

struct tl_provider_file {
    const char *name;
    const char *text;
};
extern const struct tl_provider_file tl_provider_files[];

#endif
