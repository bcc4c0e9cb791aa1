/* tl/case_timeline.h -- a case in plain sentences: how it stands, and what has happened.
 *
 * Both operations read the reporting database by index, and replay nothing.  The sentences are for
 * people, and may change in any release.  TL_ERR_NOT_FOUND: there is no such case, or the member
 * may not see it.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CASE_TIMELINE_H
#define TL_CASE_TIMELINE_H

#include "tl/record.h"
#include "tl/result.h"
#include "tl/workspace.h"

struct tl_standing_request {
    struct tl_case_name name;
    /* For the vault's log.  NULL: leave out the person, the customer number and the channels. */
    const char *purpose;
    bool brief; /* leave out the sums and the channels */
};
/* The case with its next step, and why it is with an agency; the person; "flags", which are holds,
 * disputes, deadlines and arrangements; "sums", which add up to "net_minor"; and "channels", which
 * say whether the member may contact the first debtor at this minute.  Days past due count to
 * today. */
extern const struct tl_shape tl_standing_shape;
TL_MUST_USE enum tl_status tl_case_standing(struct tl_workspace *ws,
                                            const struct tl_standing_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

enum tl_story_part {
    TL_STORY_MAIN, /* all but bookkeeping, such as how a payment was allocated */
    TL_STORY_MESSAGES,
    TL_STORY_MONEY,
    TL_STORY_DECISIONS,
    TL_STORY_EVERYTHING,
    TL_STORY_EVENTS /* the main part without the schedule's steps and stages */
};
/* main, messages, money, decisions, everything, events */
extern const struct tl_names tl_story_part_words;

struct tl_story_request {
    struct tl_case_name name;
    bool customer; /* of all the cases of that case's customer, unless creditors share its number */
    enum tl_story_part part;
    /* For the vault's log.  NULL: leave out notes and the words of messages. */
    const char *purpose;
    size_t offset;
    size_t limit; /* 0: all */
};
/* Rows under "events", newest first, and then "more". */
extern const struct tl_shape tl_story_shape;
TL_MUST_USE enum tl_status tl_case_story(struct tl_workspace *ws,
                                         const struct tl_story_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

/* What people call a stage or a hold, from its name.  An unknown name comes back as it is. */
const char *tl_stage_title(const char *stage);
const char *tl_hold_title(const char *hold);

#endif
