/* private.h -- what only the files of desk/timeline share. */
#ifndef TL_DESK_TIMELINE_PRIVATE_H
#define TL_DESK_TIMELINE_PRIVATE_H

#include "line.h"

#include "people/person.h"
#include "pipeline/due.h"
#include "records/kept_files.h"
#include "records/records.h"
#include "show/outlook.h"
#include "workspace/inside.h"
#include "workspace/retention.h"

#include "tl/case_timeline.h"

/* ---- timeline.c ----
 * The case that an operation of tl/case_timeline.h is about, and how its records are
 * told.
 *
 * Failures stay in the handles of the reporting database and the records. */

struct tl_timeline {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_outlook *outlook;
    uint32_t self;
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_case c; /* borrows `record` */
    char *record;
    char *number; /* NULL: none */
    char *customer;
    bool shared; /* several creditors use that customer number, each for a person of its own */
    bool closed; /* it is an agency's closed file; `c` has only the id, and no owner */
    struct tl_json *members; /* their names (tl/member_names.h) */
};

/* ---- telling.c ---- */

/* Close it also after a failure. */
TL_MUST_USE enum tl_status tl_timeline_open(struct tl_timeline *t, struct tl_workspace *ws,
                                            const struct tl_case_name *name, struct tl_why *why);
enum tl_timeline_kind { TL_TIMELINE_CASE, TL_TIMELINE_CLOSED, TL_TIMELINE_EITHER };
/* The same for the closed file (tl/closed_files.h), or for whichever the member has. */
TL_MUST_USE enum tl_status tl_timeline_open_as(struct tl_timeline *t, struct tl_workspace *ws,
                                               const struct tl_case_name *name,
                                               enum tl_timeline_kind kind, struct tl_why *why);
/* Returns `status`, or else the first failure of the handles. */
TL_MUST_USE enum tl_status tl_timeline_close(struct tl_timeline *t, enum tl_status status,
                                             struct tl_why *why);

/* The start of a query for tl_event_of, on leaf l and case_now c. */
#define TL_EVENT_SELECT                                                                            \
    "SELECT l.leaf, l.case_id AS \"case\", l.date, l.type, l.kind, l.rule, l.void, l.author AS"    \
    " member, l.recorded, l.ref, l.body, c.currency FROM "
/* tl_timeline_rival: the id is another agency's, and our member does not own the case.  It needs
 * only `book`, `self` and the case's owner. */
bool tl_timeline_rival(const struct tl_timeline *t, const char *id);
#define TL_RIVAL "another agency"
/* tl_timeline_member lends the words for a member; they do not name a rival. */
const char *tl_timeline_member(const struct tl_timeline *t, const char *id);
/* tl_event_of gives the caller a row of tl_story_shape without its reason and author.
 * NULL: it is a rival's commission. */
struct tl_json *tl_event_of(const struct tl_timeline *t, const struct tl_db_row *row,
                            enum tl_topic *topic);
/* tl_event_explain adds the rule behind a decision, or who wrote an entry and when. */
void tl_event_explain(struct tl_timeline *t, struct tl_json *event);

/* ---- merge.c ---- */

extern const struct tl_column tl_story_columns[];
/* Adds the rows of tl_story_shape to `events`.  The request's name is not used. */
TL_MUST_USE enum tl_status tl_story_events(struct tl_timeline *t,
                                           const struct tl_story_request *request,
                                           struct tl_json *events, bool *more, struct tl_why *why);

/* ---- closed_parts.c ---- */

/* An SQL condition: leaf l is of one of the member's ended placements, or is its own entry after
 * one, with what followed from that.  A return can lead to an offer to another agency. */
#define TL_IN_CLOSED_FILE                                                                          \
    "EXISTS (SELECT 1 FROM placement p CROSS JOIN progress me WHERE p.case_id = l.case_id AND"     \
    " p.agency = me.member AND p.ended_leaf IS NOT NULL AND l.leaf >= p.leaf AND (l.leaf <="       \
    " p.ended_leaf OR (l.author = me.member AND l.type NOT LIKE 'PLACEMENT%' AND NOT EXISTS"       \
    " (SELECT 1 FROM placement q WHERE q.case_id = l.case_id AND q.agency = me.member AND"         \
    " q.ended_leaf IS NULL AND q.leaf <= l.leaf))))"
bool tl_timeline_has_file(const struct tl_timeline *t);
/* Adds the file's notes to `events`. */
void tl_closed_notes(struct tl_timeline *t, struct tl_json *events);
/* The first day of a placement that runs; "" without one. */
void tl_closed_placed_again(const struct tl_timeline *t, char day[11]);

/* ---- extras.c: what the ledger lacks.  `cases` are rows with "case" and "stored" ---- */

/* Adds the notes to `events`. */
TL_MUST_USE enum tl_status tl_story_notes(struct tl_timeline *t, const struct tl_json *cases,
                                          const char *purpose, struct tl_json *events,
                                          struct tl_why *why);
/* Adds each message and reply, and gives `by_ref` its id under the references of its entries. */
void tl_story_messages(struct tl_timeline *t, const struct tl_json *cases, struct tl_json *events,
                       struct tl_json *by_ref);
/* Adds the words of the event's "message". */
void tl_story_words(struct tl_timeline *t, struct tl_json *event);

/* ---- deeds.c: adds what the debtors of those cases did on the portal ---- */

void tl_story_deeds(struct tl_timeline *t, const struct tl_json *cases, struct tl_json *events);

/* ---- next.c ---- */

/* The outbox reads the vault, so ask it only where the person is read anyway. */
void tl_standing_next(struct tl_timeline *t, struct tl_json *row, bool asks_outbox);
struct tl_json *tl_standing_flags(struct tl_timeline *t);

/* ---- channels.c ---- */

struct tl_work_person;
/* Adds the person's local time and the calls of the last 7 days to `row`, and gives a row for each
 * channel. */
TL_MUST_USE enum tl_status tl_standing_channels(struct tl_timeline *t,
                                                const struct tl_work_person *person,
                                                struct tl_json *row, struct tl_json *channels,
                                                struct tl_why *why);

/* ---- means.c ---- */

/* The caller gets one of the person's addresses that is on the stop list, or NULL. */
struct tl_json *tl_standing_stopped(struct tl_timeline *t, const struct tl_work_person *person,
                                    const struct tl_personal *data);
/* Without `person` it supposes that a business has an email address, which is not stopped.  Without
 * `channels`, which need the person, it offers no letter. */
void tl_standing_means(struct tl_timeline *t, const struct tl_work_person *person,
                       const struct tl_json *channels, struct tl_json *row);

/* ---- closed_parts.c ----
 * What belongs to a closed file.  The caller frees each JSON result.
 *
 * Failures stay in the handles of the reporting database and the records. */

#define TL_OWN_PLACEMENTS                                                                          \
    " FROM placement WHERE case_id = ? AND agency = (SELECT member FROM progress)"

struct tl_retention tl_closed_retention(const struct tl_timeline *t);
/* The day on which the last placement ended. */
void tl_closed_day(const struct tl_timeline *t, char day[11]);
/* The records of a type, each with its "body" parsed.  `which` is a condition on leaf l. */
struct tl_json *tl_closed_records(const struct tl_timeline *t, const char *type, const char *which);
/* NULL if the member has kept nothing. */
struct tl_json *tl_closed_items(const struct tl_timeline *t, enum tl_kept_kind kind);
/* The versions of the person up to the file's closing, the newest first. */
struct tl_json *tl_closed_versions(const struct tl_timeline *t);

/* script.c: what a collector must say, and may say, in a call of their own. */

struct tl_call_context {
    struct tl_casebook *book;
    const char *member;
    const struct tl_due *due;
    const struct tl_work_person *person; /* optional, as is `creditor` */
    const char *creditor;
};

/* The caller gets an object with those of these keys that apply, or NULL if none does:
 *
 *   forbidden       why the consumer's state allows no call
 *   opening         that a debt collector is calling, and why
 *   state_words     what the consumer's state or city requires in a call
 *   voicemail       a collector's limited-content message
 *   no_voicemail    true: the business name reveals collection
 *   time_barred     true; with `disclosure`, if its words are known
 *   limit_unknown   true: it may be time-barred
 *   growth          that the balance grows
 *
 * Failures stay in records->db. */
struct tl_json *tl_call_script(struct tl_records *records, const struct tl_call_context *call);

#endif
