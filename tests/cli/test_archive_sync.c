/* An archive is believed when it is on its disk: every file, every directory, its own name. */
#include "archive/private.h"

#include "tl/file.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

static ino_t synced[32];
static size_t syncs;
static ino_t fails; /* what cannot be synced, with */
static int with;

/* In the place of the C library's. */
int fsync(int fd)
{
    struct stat info;

    if (fstat(fd, &info) != 0)
        return -1;
    if (info.st_ino == fails) {
        errno = with;
        return -1;
    }
    if (syncs < sizeof synced / sizeof synced[0])
        synced[syncs++] = info.st_ino;
    return 0;
}

static ino_t inode_of(const char *path)
{
    struct stat info;

    assert_int_equal(stat(path, &info), 0);
    return info.st_ino;
}

static void everything_is_synced(void **state)
{
    static const char *const names[] = {
        "/.", "/a", "/a/tile", "/a/tile/0", "/a/tile/0/000", "/a/SHA256SUMS"};
    char base[] = "/tmp/test_archive_XXXXXX";
    char path[128];
    struct tl_why why = {0};

    (void)state;
    assert_non_null(mkdtemp(base));
    (void)snprintf(path, sizeof path, "%s/a/tile/0", base);
    assert_int_equal(tl_dir_make(path, TL_FILE_SECRET, &why), TL_OK);
    for (size_t i = 4; i < 6; i++) {
        (void)snprintf(path, sizeof path, "%s%s", base, names[i]);
        assert_int_equal(tl_file_write(path, tl_bytes_str("x"), TL_FILE_SECRET, &why), TL_OK);
    }
    syncs = 0;
    (void)snprintf(path, sizeof path, "%s/a", base);
    assert_int_equal(tl_archive_sync(path, &why), TL_OK);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        bool found = false;

        (void)snprintf(path, sizeof path, "%s%s", base, names[i]);
        for (size_t j = 0; j < syncs; j++)
            found = found || synced[j] == inode_of(path);
        if (!found)
            fail_msg("%s is not synced", names[i]);
    }
    (void)snprintf(path, sizeof path, "%s/a/tile/0/000", base);
    fails = inode_of(path);
    with = EIO;
    (void)snprintf(path, sizeof path, "%s/a", base);
    assert_int_equal(tl_archive_sync(path, &why), TL_ERR_IO);
    assert_non_null(strstr(why.text, "to disk"));
    with = EROFS;
    assert_int_equal(tl_archive_sync(path, &why), TL_OK);
    fails = 0;
    for (size_t i = sizeof names / sizeof names[0]; i-- > 1;) {
        (void)snprintf(path, sizeof path, "%s%s", base, names[i]);
        (void)remove(path);
    }
    (void)rmdir(base);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(everything_is_synced)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
