/* settings.h -- the file send.yaml (docs/reference/settings.md).  One thread. */
#ifndef TL_SEND_SETTINGS_H
#define TL_SEND_SETTINGS_H

#include "client/own_zone.h"
#include "fields/fields.h"
#include "mail/email.h"
#include "paper/batch.h"
#include "provider/provider.h"
#include "wording/sender.h"

#include "call/cmd.h"

#define TL_SEND_SETTINGS_FILE "send.yaml"

struct tl_send_settings {
    struct tl_fields fields; /* owns the texts; the section `run` is read from it later */
    bool live;
    const char *time_zone;    /* as the file has it; see tl_send_settings_zone */
    const char *test_address; /* optional */
    const char *templates;    /* a folder; optional */
    const char *invoices;     /* a folder of NUMBER.pdf; optional */
    const char *w9;           /* a PDF; optional */
    struct tl_sender sender;
    struct tl_send_rules rules;
    struct tl_email_settings email;
    struct tl_letter_settings letters;
    struct tl_provider *provider; /* optional */
    struct tl_provider *push;     /* optional */
    struct tl_provider *social;   /* likewise */
    struct tl_provider *crm;      /* likewise */
    bool crm_consumers;
    uint64_t stamp; /* changes with the file */
};

/* tl_send_settings_path gives the file that a command means: --config, or the one beside the
 * genesis file. */
TL_MUST_USE enum tl_status tl_send_settings_path(char out[TL_PATH_MAX], const struct tl_call *call,
                                                 struct tl_why *why);
/* After a failure there is nothing to close. */
TL_MUST_USE enum tl_status tl_send_settings_open(struct tl_send_settings *settings,
                                                 const char *path, struct tl_why *why);
/* tl_send_settings_read does so for `settings->fields`, which is open. */
TL_MUST_USE enum tl_status tl_send_settings_read(struct tl_send_settings *settings,
                                                 struct tl_why *why);
void tl_send_settings_close(struct tl_send_settings *settings);
/* Who carries messages of that way; or NULL. */
struct tl_provider *tl_send_provider(const struct tl_send_settings *settings, enum tl_way way);
/* Whether messages can link to a portal at that address. */
bool tl_send_portal_fits(const char *url);
struct tl_records;
/* What the file states about the member, as records/wording.h takes it. */
struct tl_json *tl_sender_stated(const struct tl_sender *sender);
/* Takes the name and address that the file leaves out from the letterhead.  The sender then borrows
 * both from the result, which the caller frees. */
struct tl_json *tl_sender_complete(struct tl_sender *sender, struct tl_records *records);
/* The member's time zone.  The records, which may be NULL, have the letterhead's address. */
struct tl_own_zone tl_send_settings_zone(const struct tl_send_settings *settings,
                                         struct tl_records *records);
/* The caller's flags of what a careful person would set up before going live: time_zone, mailbox
 * and letters.  Each is true if it is missing. */
struct tl_json *tl_send_settings_lacks(const struct tl_send_settings *settings,
                                       struct tl_records *records);

#endif
