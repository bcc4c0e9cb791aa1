/* forms.h -- the forms of the settings pages, as declarations (ADR 107).
 *
 * A row of setting_list.c gives a setting its field, its checks and its way into the file.  Only
 * what is declared there can be changed from a page.  The lists are static; tl/workspace.h has the
 * rules for errors, ownership and threads. */
#ifndef TL_SETTINGS_FORMS_H
#define TL_SETTINGS_FORMS_H

#include "tl/json.h"
#include "tl/workspace.h"

#define TL_IN_PORTAL_FILE "portal.yaml:" /* before a key; without it, the key is send.yaml's */
#define TL_SECRET_SAVED   "saved"        /* the value that stands for a secret */
#define TL_SECRET_GONE    "\n"           /* asks to remove one; no secret can have this value */
#define TL_SECRET_MOVES   "enter it again: a saved one is never used for another server or account"

/* Every value is a text.  An empty one removes the key, so that its default applies. */
enum tl_entry_form {
    TL_ENTER_TEXT,
    TL_ENTER_LINES,
    TL_ENTER_NUMBER,    /* whole, from `least` to `most` */
    TL_ENTER_FLAG,      /* true or false */
    TL_ENTER_CHOICE,    /* one of `choices` */
    TL_ENTER_CHOICES,   /* at least one of them, with ", " between */
    TL_ENTER_ADDRESSES, /* email addresses, likewise */
    TL_ENTER_SECRET,    /* it goes into `file`, which the key names, and is never shown */
    /* True while the key, usually a section, is there; false removes it.  It comes first. */
    TL_ENTER_SWITCH,
    TL_ENTER_FIXED, /* it has no field, and gets `offer` if the file lacks it */
    TL_ENTER_HIDDEN /* it names what the form changes, and is part of every change */
};

struct tl_setting_field {
    const char *key; /* as docs/reference/settings.md has it; NULL ends a list */
    enum tl_entry_form kind;
    const char *label;
    const char *note;
    const char *preset;         /* the default, which the field shows while the key is absent */
    const char *offer;          /* shown likewise, but it counts only once it is saved */
    const char *meaning;        /* for the reference, in Markdown */
    const char *otherwise;      /* and the default there, unless it is `preset` or none */
    const char *const *choices; /* values and their labels in turn, up to a NULL */
    const char *file;
    /* The fields that say who gets a secret, with blanks around them.  A saved one is never used
     * after one of them has changed. */
    const char *bound;
    const char *follows; /* a switch that is no section takes its value from this key */
    uint32_t least;
    uint32_t most;
    bool list; /* the file has the text as a list, split at its commas */
    bool required;
    bool rare; /* it stands under "More options" */
};

enum tl_setting_store { TL_KEPT_IN_FILES, TL_KEPT_FOR_DEBITS, TL_KEPT_IN_POLICY };

struct tl_setting_form {
    const char *name; /* stored with each change; NULL ends the list */
    const char *page; /* its page is /settings/PAGE */
    const char *title;
    const struct tl_setting_field *fields;
    const char *about;
    const char *button;  /* default: Save */
    const char *needs;   /* a key without which the form is of no use */
    const char *lacking; /* what the page says then */
    const char *test;    /* the task that tries it */
    enum tl_setting_store store;
    bool admin; /* managers only see its title */
    bool folded;
};
extern const struct tl_setting_form tl_setting_forms[];
extern const struct tl_setting_field tl_settings_without_form[];

/* What the routine does once, on request.  Its one value is `value`. */
struct tl_setting_task {
    const char *name;   /* stored; NULL ends the list */
    const char *button; /* needed by a form's test */
    const char *what;   /* for the list of changes */
};
extern const struct tl_setting_task tl_setting_tasks[];
#define TL_DROPPED_COPY_TASK    "dropped-copy"
#define TL_DROPPED_CLOSE_TASK   "dropped-close"
#define TL_DROPPED_REPLACE_TASK "dropped-replace"

/* NULL: there is none of that name. */
const struct tl_setting_form *tl_setting_form_named(const char *name);
const struct tl_setting_task *tl_setting_task_named(const char *name);

/* The name of its value: the last part of its key. */
const char *tl_setting_field_name(const struct tl_setting_field *field);
/* The form's switch, if the field lies in the section that it removes; else NULL. */
const struct tl_setting_field *tl_setting_field_switch(const struct tl_setting_form *form,
                                                       const struct tl_setting_field *field);
/* Whether `changes` gives a secret another recipient. */
bool tl_setting_field_moves(const struct tl_setting_form *form,
                            const struct tl_setting_field *secret, const struct tl_json *changes);
/* Whether a text with commas or blanks between its parts has this one. */
bool tl_setting_list_has(const char *list, const char *part);
/* TL_ERR_USAGE: the text does not fit the field's kind. */
TL_MUST_USE enum tl_status tl_setting_field_check(const struct tl_setting_field *field,
                                                  const char *text, struct tl_why *why);
/* Sets a sentence that begins with the field's label, and returns TL_ERR_USAGE. */
enum tl_status tl_setting_field_refuse(const struct tl_setting_field *field, const char *cause,
                                       struct tl_why *why);
/* The field that such a sentence names, or NULL. */
const struct tl_setting_field *tl_setting_field_blamed(const struct tl_setting_form *form,
                                                       const char *sentence);

/* tl_setting_form_values gives the caller the form's values as they will be after the changes that
 * wait, and the flag `_lacking` if the key that it needs is absent.  `policy` is for the menu. */
TL_MUST_USE enum tl_status tl_setting_form_values(struct tl_workspace *ws,
                                                  const struct tl_setting_form *form,
                                                  const char *policy, struct tl_json **out,
                                                  struct tl_why *why);

#endif
