/* faults_sectors.h -- what the sectors of a file held before writes that are not synced yet.
 *
 * They lie in memory shared with the test, which puts some back after a power cut (machine.py).  If
 * the test made no such file, or it is full, writes count as on the disk.  The caller holds a
 * lock. */
#ifndef TL_TEST_FAULTS_SECTORS_H
#define TL_TEST_FAULTS_SECTORS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>

#define SECTORS_OF_ALL 0u

/* Maps the file `faults`.sectors. */
void sectors_open(const char *faults);
/* Before a write. */
void sectors_save(int fd, const struct stat *about, off_t at, size_t len);
void sectors_forget(uint64_t inode);

#endif
