/* answer.h -- values in a provider's JSON answer, which may hold anything.
 *
 * A path is names and list positions with dots between them: data.0.id.  A * is an object's first
 * member.  Every function accepts NULL for the answer and the path, and then finds nothing. Results
 * are borrowed from the answer.
 */
#ifndef TL_SEND_ANSWER_H
#define TL_SEND_ANSWER_H

#include "tl/json.h"
#include "tl/messages.h"

/* NULL if the body is not JSON.  It may change the body. */
struct tl_json *tl_answer_parse(struct tl_buf *body);
const struct tl_json *tl_answer_at(const struct tl_json *answer, const char *path);

/* An id, status, code or key: a whole number, or printable ASCII.  Empty: absent or not that. */
struct tl_answer_word {
    char text[TL_MESSAGE_TRACKING];
};
struct tl_answer_word tl_answer_word(const struct tl_json *answer, const char *path);
/* The word for a message: "none", or "unreadable" if it could be a phone number or a sentence. */
const char *tl_answer_shown(const struct tl_answer_word *word);
/* Unix time, from RFC 2822, RFC 3339 or seconds; 0 if it is none of these. */
int64_t tl_answer_time(const struct tl_json *answer, const char *path);

#endif
