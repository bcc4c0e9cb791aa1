/* disk_faults.h -- the n-th write, sync, open or rename fails, for every n until none does.
 *
 * Each time a process of its own does the same work on a disk of its own, says over
 * a pipe what it was promised, and goes on as if nothing were wrong as long as it is
 * let.  Then, on a sound disk: whatever was promised is there, nothing is there in
 * part, and nobody signs what contradicts a signature given before.
 *
 * The failing calls stand in the test's program in front of the C library's, for our
 * own code and for RocksDB's. */
#ifndef TL_TEST_DISK_FAULTS_H
#define TL_TEST_DISK_FAULTS_H

#include <stddef.h>

enum fault { WRITE, SHORT_WRITE, SYNC, OPEN, RENAME, FAULTS };

/* Bytes that one run of the work may promise. */
#define PROMISED_MAX 1024u

/* Does the work, promising; gives 0, or 1 when it was told that something failed. */
typedef int work_fn(void **state);
/* Holds a sound disk to what was promised. */
typedef void verify_fn(void **state, const char *promised, size_t count);

/* fail_each runs the loop; the work must make at least so many calls that can fail.  `make check`
 * tries a sample of the later calls (turns.h), `make long` all. */
void fail_each(work_fn *work, verify_fn *verify, int least);

void promise(char what);
void promise_bytes(const void *bytes, size_t len);
/* What the work needs to find is made between these two, where nothing fails. */
enum fault faults_off(void);
void faults_on(enum fault kind);
/* A check in a child must end it with a code of its own. */
void must(bool holds, const char *what);

#endif
