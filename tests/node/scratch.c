/* Scratch directories. */
#include "scratch.h"

#include "tl/file.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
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

/* The range lies below the ports that the system takes for outgoing connections. */
uint16_t scratch_port(void)
{
    enum { FIRST = 20000, COUNT = 12000 };
    static uint16_t port;

    if (port == 0)
        tl_random(&port, sizeof port);
    for (int tries = 0; tries < COUNT; tries++) {
        port = (uint16_t)(FIRST + (port + COUNT - FIRST % COUNT + 1) % COUNT);
        if (is_free(port))
            return port;
    }
    abort();
}
