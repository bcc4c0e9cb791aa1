/* tl/member_names.h -- what a member calls the members of its ledger.
 *
 * The ledger knows a member only by its id, such as agency-a.  The names are in the member's
 * records, for all its users, and no other member sees them.  A member's own name is that of its
 * letterhead, unless it sets another.  Threads and errors are those of tl/workspace.h. */
#ifndef TL_MEMBER_NAMES_H
#define TL_MEMBER_NAMES_H

#include "tl/result.h"
#include "tl/workspace.h"

#define TL_MEMBER_NAME_BYTES_MAX 100u
#define TL_PARTY_TEXT_MAX        128u /* an id, or a guest's name */

/* tl_member_names gives the caller an object with the name of each id that has one.  It is empty
 * if the records are out of reach. */
struct tl_json *tl_member_names(struct tl_workspace *ws);
/* tl_member_called lends the name in such an object, or else the id.  NULL gives NULL.  A host can
 * have thousands of guests, so a guest's name is added to the object when it is first asked for. */
const char *tl_member_called(struct tl_workspace *ws, struct tl_json *names, const char *id);
/* tl_client_called is the same for the owner of a case, in hex; NULL unless that is a guest. */
const char *tl_client_called(struct tl_workspace *ws, struct tl_json *names, const char *case_id);

/* tl_member_describe_own sets "called" to our member's name, if it has one, and the flag "agency"
 * if it collects for others and has no role that owns debts.  It omits what it cannot find out. */
void tl_member_describe_own(struct tl_workspace *ws, struct tl_json *to);

/* tl_member_is_alone: the ledger has no other member, and ours has no guest and is not such an
 * agency.  It asks the node nothing, so it goes by the members that the workspace last heard of, or
 * the genesis file. */
bool tl_member_is_alone(struct tl_workspace *ws);

struct tl_member_name_request {
    const char *member; /* NULL: change nothing */
    const char *name;   /* "" removes it */
};
/* tl_member_name sets one name, and gives a row for each member.  TL_ERR_USAGE: the id is not a
 * member's, or the name is too long, is not one line of text, or stands for another member. */
TL_MUST_USE enum tl_status tl_member_name(struct tl_workspace *ws,
                                          const struct tl_member_name_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

#endif
