/* owner.h -- whose files a member's directory has, when root works on it.
 *
 * Where members belong to the machine, the package's user owns their directories and runs their
 * nodes, and people type sudo.  A file of root's that is left there stops the node at its next
 * start, so root works as the owner: between begin and end the system takes this process for
 * that user, and no node is ever started as root. */
#ifndef TL_OWNER_H
#define TL_OWNER_H

#include "tl/why.h"

#include <sys/types.h>

#define TL_SYSTEM_USER     "tallystick"
#define TL_MACHINE_MEMBERS "/var/lib/tallystick" /* a member's directory is NAME there */

struct tl_owner {
    bool other; /* root runs this program, and the owner is another user */
    uid_t user;
    gid_t group;
};

/* tl_owner_system finds the package's user; tl_owner_of that of a file or directory. */
void tl_owner_system(struct tl_owner *owner);
void tl_owner_of(struct tl_owner *owner, const char *path);

/* Both do nothing unless the owner is another one. */
TL_MUST_USE enum tl_status tl_owner_begin(const struct tl_owner *owner, struct tl_why *why);
void tl_owner_end(const struct tl_owner *owner);

/* tl_owner_of_new finds who is to own a directory that a command fills: its owner, unless that is
 * root or it is not there; else the owner of the nearest directory above. */
void tl_owner_of_new(struct tl_owner *owner, const char *dir);
/* tl_owner_begin_making is tl_owner_begin for a command that makes a member's directory.  Every
 * file is the owner's from its creation, so an interrupted command leaves nothing of root's, but
 * the calling thread can still read and write wherever root can. */
TL_MUST_USE enum tl_status tl_owner_begin_making(const struct tl_owner *owner, struct tl_why *why);

/* tl_owner_follow begins with the owner of `dir`, until the program ends: for commands that do
 * nothing but change a member's directory, or make it. */
TL_MUST_USE enum tl_status tl_owner_follow(const char *dir, struct tl_why *why);
/* tl_owner_give hands a directory that is still root's to whom the one above it belongs. */
TL_MUST_USE enum tl_status tl_owner_give(const char *dir, struct tl_why *why);

#endif
