/* A table of overwritten sectors.  The process may be killed between any two lines. */
#include "faults_sectors.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#define SECTORS 512u
#define BYTES   512

struct sector {
    _Atomic uint64_t inode; /* 0: free; set last */
    int64_t at;
    int64_t len;
    uint8_t old[BYTES];
};

static struct sector *sectors;

void sectors_open(const char *faults)
{
    char path[4096];
    void *map;
    int fd;

    (void)snprintf(path, sizeof path, "%s.sectors", faults);
    fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0)
        return;
    map = mmap(NULL, SECTORS * sizeof *sectors, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    (void)close(fd);
    if (map != MAP_FAILED)
        sectors = map;
    sectors_forget(SECTORS_OF_ALL);
}

/* NULL: it is saved already, or there is no room. */
static struct sector *place_for(uint64_t inode, off_t at)
{
    struct sector *place = NULL;

    for (size_t i = 0; i < SECTORS; i++) {
        if (sectors[i].inode == inode && sectors[i].at == at)
            return NULL;
        if (place == NULL && sectors[i].inode == 0)
            place = &sectors[i];
    }
    return place;
}

/* The files that our programs overwrite are open for reading too. */
void sectors_save(int fd, const struct stat *about, off_t at, size_t len)
{
    if (sectors == NULL || at >= about->st_size)
        return;
    for (off_t from = at - at % BYTES; from < at + (off_t)len && from < about->st_size;
         from += BYTES) {
        struct sector *place = place_for(about->st_ino, from);

        if (place == NULL)
            continue;
        place->at = from;
        place->len = pread(fd, place->old, BYTES, from);
        if (place->len > 0)
            place->inode = about->st_ino;
    }
}

void sectors_forget(uint64_t inode)
{
    for (size_t i = 0; sectors != NULL && i < SECTORS; i++) {
        if (inode == SECTORS_OF_ALL || sectors[i].inode == inode)
            sectors[i].inode = 0;
    }
}
