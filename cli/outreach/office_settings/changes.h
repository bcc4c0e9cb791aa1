/* changes.h -- the changes that staff asked for, and the routine's copy of the settings, in the
 * member's records.  Failures stay in records->db.  One thread. */
#ifndef TL_SETTINGS_CHANGES_H
#define TL_SETTINGS_CHANGES_H

#include "records/records.h"

#include "tl/file.h"
#include "tl/settings.h"

#define TL_CHANGE_TEXT 200u

struct tl_setting_change {
    enum tl_setting setting;
    char reference[TL_CHANGE_TEXT];
    char subject[TL_CHANGE_TEXT]; /* the form, task, policy or template; else empty */
    char what[TL_CHANGE_TEXT];    /* for people; never a secret */
    int64_t at_s;
    struct tl_json *values; /* checked, and only those that change; the owner frees them */
    /* Of a change that waits: who signed it.  Zero: nobody, or the signature is wrong. */
    struct tl_pubkey signer;
};

/* The declared form that it changes (forms.h), or NULL. */
struct tl_setting_form;
const struct tl_setting_form *tl_change_form(const struct tl_setting_change *change);

/* Signs it with the workspace's key.  It does nothing if the reference is known. */
TL_MUST_USE enum tl_status tl_change_add(struct tl_workspace *ws,
                                         const struct tl_setting_change *change,
                                         const struct tl_setting_request *by, struct tl_why *why);
/* Shows the changes that wait, oldest first.  `values` is NULL if a row was not written with the
 * member's key.  The visitor may begin transactions. */
void tl_changes_waiting(struct tl_records *records,
                        void (*visit)(void *host, const struct tl_setting_change *change),
                        void *host);
/* The portal can write to the records too, so a change counts only if one of the member's keys with
 * the right `submit` signed it.  TL_ERR_DENIED: none did.  TL_ERR_UNREACHABLE: only the node can
 * tell, and it does not answer. */
TL_MUST_USE enum tl_status tl_change_admit(struct tl_workspace *ws,
                                           const struct tl_setting_change *change,
                                           struct tl_why *why);
/* Keeps the answer, and forgets the values. */
void tl_change_end(struct tl_records *records, const char *reference, bool done,
                   const char *outcome);
/* As tl/settings.h describes a change; NULL: there is none. */
struct tl_json *tl_change_find(struct tl_records *records, const char *reference);
struct tl_json *tl_change_last(struct tl_records *records, enum tl_setting setting,
                               const char *subject);
struct tl_json *tl_changes_recent(struct tl_records *records);

#define TL_COPY_SENDING   "sending"   /* the keys of tl_settings_show, and the whole `sender` */
#define TL_COPY_TEMPLATES "templates" /* as tl_wording_texts gives them */
#define TL_COPY_FORMS     "forms"     /* by declared form, its values in the files */
#define TL_COPY_FILES     "files"     /* the file names in `debits` */
/* With " YYYYMM": that cycle's credit reporting file.  It has `skipped`, the first of them as
 * `rows` of {case, why}, its `warnings`, and the addresses in `delivered`. */
#define TL_COPY_METRO2 "metro2"
/* NULL: the routine has left none. */
struct tl_json *tl_settings_copy(struct tl_records *records, const char *name);
void tl_settings_copy_keep(struct tl_records *records, const char *name,
                           const struct tl_json *copy);

/* A file of this name in the folder of the records ends the routine's pause. */
#define TL_CHANGES_BELL "changes-wait"
/* Makes the routine begin its next round now, if it can hear the bell. */
void tl_changes_ring(const struct tl_workspace *ws);

#endif
