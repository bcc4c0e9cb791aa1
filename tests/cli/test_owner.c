/* Root works on a member's directory as the one it belongs to.  Anybody else changes nothing. */
#include "base/tree.h"
#include "call/owner.h"

#include "tl/file.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define MEMBERS 12345 /* a user and group nobody has */

static char made[8][64];
static size_t count;
static char *base; /* the last one made */

static const char *below(const char *name)
{
    static char path[128];

    (void)snprintf(path, sizeof path, "%s/%s", base, name);
    return path;
}

static void dir_of(uid_t user)
{
    assert_true(count < sizeof made / sizeof made[0]);
    base = made[count++];
    (void)snprintf(base, sizeof made[0], "/tmp/test_owner_XXXXXX");
    assert_non_null(mkdtemp(base));
    if (geteuid() == 0)
        assert_int_equal(chown(base, user, user), 0);
}

static uid_t owner_of(const char *path)
{
    struct stat info;

    assert_int_equal(lstat(path, &info), 0);
    return info.st_uid;
}

static void file_make(const char *name)
{
    struct tl_why why = {0};

    assert_int_equal(tl_file_write(below(name), tl_bytes("x", 1), TL_FILE_SECRET, &why), TL_OK);
}

static void root_works_as_the_owner_and_comes_back(void **state)
{
    uid_t expected = geteuid() == 0 ? MEMBERS : geteuid();
    struct tl_owner owner;
    struct tl_why why = {0};

    (void)state;
    dir_of(MEMBERS);
    tl_owner_of(&owner, base);
    assert_int_equal(owner.other, geteuid() == 0);
    assert_int_equal(tl_owner_begin(&owner, &why), TL_OK);
    file_make("theirs");
    tl_owner_end(&owner);
    assert_int_equal(owner_of(below("theirs")), expected);
    file_make("ours");
    assert_int_equal(owner_of(below("ours")), geteuid());
    assert_int_equal(geteuid(), getuid());
    assert_int_equal(getegid(), getgid());
}

static void what_is_not_there_or_ones_own_changes_nothing(void **state)
{
    struct tl_owner owner;

    (void)state;
    dir_of(geteuid());
    tl_owner_of(&owner, base);
    assert_false(owner.other);
    tl_owner_of(&owner, below("none"));
    assert_false(owner.other);
}

/* Links are given themselves, never what they lead to. */
static void a_new_directory_is_given_to_whom_the_one_above_belongs(void **state)
{
    uid_t expected = geteuid() == 0 ? MEMBERS : geteuid();
    char outside[80];
    struct tl_why why = {0};

    (void)state;
    dir_of(geteuid());
    (void)snprintf(outside, sizeof outside, "%s/outside", base);
    file_make("outside");
    dir_of(MEMBERS);
    assert_int_equal(tl_dir_make(below("member/keys"), TL_FILE_SECRET, &why), TL_OK);
    file_make("member/keys/a.key");
    assert_int_equal(symlink(outside, below("member/link")), 0);
    assert_int_equal(tl_owner_give(below("member"), &why), TL_OK);
    assert_int_equal(owner_of(below("member")), expected);
    assert_int_equal(owner_of(below("member/keys/a.key")), expected);
    assert_int_equal(owner_of(below("member/link")), expected);
    assert_int_equal(owner_of(outside), geteuid());
}

/* A lock that root took is not in its owner's way. */
static void a_lock_belongs_to_the_directorys_owner(void **state)
{
    struct tl_dirlock lock;
    struct tl_why why = {0};

    (void)state;
    dir_of(MEMBERS);
    assert_int_equal(tl_dir_lock(&lock, base, &why), TL_OK);
    tl_dir_unlock(&lock);
    assert_int_equal(owner_of(below("LOCK.tally")), geteuid() == 0 ? MEMBERS : geteuid());
    /* Nor does it lead root anywhere else. */
    file_make("precious");
    assert_int_equal(unlink(below("LOCK.tally")), 0);
    assert_int_equal(symlink("precious", below("LOCK.tally")), 0);
    assert_int_equal(tl_dir_lock(&lock, base, &why), TL_ERR_IO);
}

static int clean_up(void **state)
{
    (void)state;
    while (count > 0)
        tl_tree_remove(made[--count]);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(root_works_as_the_owner_and_comes_back),
        cmocka_unit_test(what_is_not_there_or_ones_own_changes_nothing),
        cmocka_unit_test(a_new_directory_is_given_to_whom_the_one_above_belongs),
        cmocka_unit_test(a_lock_belongs_to_the_directorys_owner),
    };

    return cmocka_run_group_tests(tests, NULL, clean_up);
}
