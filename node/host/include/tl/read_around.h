/* tl/read_around.h -- small reads from all over a large file.
 *
 * A disk takes about as long for 128 KiB as for one page, and a long job soon wants the neighbors
 * too.  The kernel fetches those only for a program that reads in order.  Thread safe. */
#ifndef TL_READ_AROUND_H
#define TL_READ_AROUND_H

#include <sys/types.h>

/* Like pread.  If it must wait for the disk, the kernel also caches the 128 KiB around `at`. */
ssize_t tl_read_around(int fd, void *out, size_t len, off_t at);
/* The same with 2 MiB, if `is_worth_it` says so; it is asked before each wait. */
ssize_t tl_read_widely(int fd, void *out, size_t len, off_t at, bool (*is_worth_it)(int fd));

#endif
