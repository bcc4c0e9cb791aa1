/* Scratch directories. */
#include "scratch.h"

#include "tl/file.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/un.h>
#include <unistd.h>

enum { PATH_BYTES = 1024 };

/* Memory, where there is enough of it.  These tests damage files and fail calls by hand, so tens of
 * thousands of real syncs would only make them wait.  `make long` sets TMPDIR to a disk. */
static const char *default_base(void)
{
    struct statvfs memory;

    if (access("/dev/shm", W_OK) == 0 && statvfs("/dev/shm", &memory) == 0 &&
        (unsigned long long)memory.f_bavail * memory.f_frsize >= 4ull << 30)
        return "/dev/shm";
    return "/tmp";
}

int scratch_setup(void **state)
{
    const char *base = getenv("TMPDIR");
    char *path = malloc(PATH_BYTES);

    if (path == NULL)
        return -1;
    (void)snprintf(path, PATH_BYTES, "%s/tally-test.XXXXXX", base == NULL ? default_base() : base);
    if (mkdtemp(path) == NULL) {
        free(path);
        return -1;
    }
    *state = path;
    return 0;
}

/* A test's own tree, three deep at most. */
static void remove_tree(const char *path) /* NOLINT(misc-no-recursion): depth of a scratch tree */
{
    struct dirent *entry;
    DIR *dir = opendir(path);

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        char below[PATH_BYTES];
        struct stat info;
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)
            continue;
        if (snprintf(below, sizeof below, "%s/%s", path, entry->d_name) >= (int)sizeof below)
            continue;
        if (lstat(below, &info) == 0 && S_ISDIR(info.st_mode))
            remove_tree(below);
        else
            (void)unlink(below);
    }
    if (dir != NULL)
        (void)closedir(dir);
    (void)rmdir(path);
}

int scratch_teardown(void **state)
{
    remove_tree(*state);
    free(*state);
    return 0;
}

const char *scratch_path(void **state, const char *name)
{
    static char paths[8][PATH_BYTES];
    static unsigned next;
    char *path = paths[next++ % 8];

    (void)snprintf(path, PATH_BYTES, "%s/%s", (const char *)*state, name);
    return path;
}

static bool is_free(uint16_t port)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    bool bound;

    if (fd < 0)
        abort();
    bound = bind(fd, (const struct sockaddr *)&address, sizeof address) == 0;
    (void)close(fd);
    return bound;
}

/* Binds a name for the port until this program ends, so that tests that run meanwhile leave the
 * port alone while its server is down.  tests/e2e/consortium.py binds the same names. */
static bool claim(uint16_t port)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const int len = snprintf(address.sun_path + 1, sizeof address.sun_path - 1,
                             "tally-test-port-%u", (unsigned)port);
    const size_t size = offsetof(struct sockaddr_un, sun_path) + 1 + (size_t)len;
    const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

    if (fd < 0)
        abort();
    if (bind(fd, (const struct sockaddr *)&address, (socklen_t)size) == 0 && is_free(port))
        return true;
    (void)close(fd);
    return false;
}

/* The range is that of free_ports in tests/e2e/consortium.py. */
uint16_t scratch_port(void)
{
    enum { FIRST = 10100, COUNT = 7000 };

    for (int tries = 0; tries < COUNT; tries++) {
        uint16_t port;

        tl_random(&port, sizeof port);
        port = (uint16_t)(FIRST + port % COUNT);
        if (claim(port))
            return port;
    }
    abort();
}
