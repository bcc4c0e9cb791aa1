/* member_file.h -- member.txt as it came from another member, by mail or in a chat. */
#ifndef TL_MEMBER_FILE_H
#define TL_MEMBER_FILE_H

#include "tl/memberdir.h"

/* tl_member_text is tl_memberfile_read for such a file: what mail programs and editors do to
 * byte order marks and ends of lines is undone (text.h). */
TL_MUST_USE enum tl_status tl_member_text(struct tl_member *member, const char *path,
                                          struct tl_arena *arena, struct tl_why *why);

#endif
