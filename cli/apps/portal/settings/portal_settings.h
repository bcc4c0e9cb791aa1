/* portal_settings.h -- portal.yaml, which is optional (docs/reference/settings.md).
 *
 * Texts are lent until tl_portal_settings_close.  After reading, any thread may use them. */
#ifndef TL_PORTAL_SETTINGS_H
#define TL_PORTAL_SETTINGS_H

#include "settings/settings.h"

enum { TL_PORTAL_ENGLISH, TL_PORTAL_SPANISH, TL_PORTAL_LANGUAGES };
extern const char *const tl_portal_languages[TL_PORTAL_LANGUAGES + 1]; /* en, es, NULL */

struct tl_portal_calls {
    const char *secret_file;     /* NULL: no calls are answered */
    struct tl_file_bytes secret; /* set by tl_portal_settings_secrets */
    char staff_phone[17];        /* as +15551234567; may be empty */
    bool texts;
    bool speech;
};

/* Each text may be NULL. */
struct tl_portal_settings {
    struct tl_serve_settings server; /* has the file, `listen`, `hosts` and `limits` */
    const char *url;                 /* as debtors reach it, without a slash at its end */
    const char *name;                /* default: as messages have it */
    const char *address;             /* likewise */
    const char *phone;
    const char *hours[TL_PORTAL_LANGUAGES]; /* when the phone is answered */
    uint32_t language;                      /* for people whose language is not known */
    struct tl_processor *processor;         /* of cards (tl/cards.h); or NULL */
    struct tl_portal_calls calls;
    const char *budget_hosts; /* of SimpleFIN; NULL: no debtor can use it */
    char url_text[256];
};

/* Reads settings->server.fields, which is open, or zeroed for the defaults. */
TL_MUST_USE enum tl_status tl_portal_settings_read(struct tl_portal_settings *settings,
                                                   struct tl_why *why);
/* Then the card processor and the calls, whose secrets only the running portal may be able to read.
 * `held` has those that the routine passed on, by their files' names, or is NULL. */
TL_MUST_USE enum tl_status tl_portal_settings_secrets(struct tl_portal_settings *settings,
                                                      const struct tl_json *held,
                                                      struct tl_why *why);
void tl_portal_settings_close(struct tl_portal_settings *settings);

#endif
