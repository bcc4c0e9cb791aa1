/* metro2_plan.h -- the section `run.metro2` of the settings.  Texts are lent by the fields. */
#ifndef TL_RUN_METRO2_PLAN_H
#define TL_RUN_METRO2_PLAN_H

#include "fields/fields.h"

#define TL_RUN_SERVERS      3u
#define TL_RUN_METRO2_TEXTS 8u

enum tl_run_metro2_format { TL_RUN_LINES, TL_RUN_BLOCKS, TL_RUN_PACKED };

struct tl_run_server {
    const char *url; /* NULL: there is none */
    const char *host_key;
    const char *user;
    const char *password_file;
};

struct tl_run_metro2 {
    bool on;
    const char *profile; /* NULL: the next three make one */
    const char *text[TL_RUN_METRO2_TEXTS];
    uint32_t kind;
    uint32_t creditors;
    const char *side;
    const char *map;
    const char *previous;
    const char *bureaus; /* members, with commas between them; NULL: all of the ledger's */
    bool vault;
    uint32_t day;
    uint32_t format; /* enum tl_run_metro2_format */
    struct tl_run_server server[TL_RUN_SERVERS];
};

/* A failure stays in `fields`.  `name` is the key of a section. */
void tl_run_server_read(struct tl_run_server *server, struct tl_fields *fields, const char *name);
void tl_run_metro2_read(struct tl_run_metro2 *plan, struct tl_fields *fields);
/* Writes the profile of a plan that names none. */
TL_MUST_USE enum tl_status tl_run_metro2_profile(const struct tl_run_metro2 *plan,
                                                 const char *member, const char *path,
                                                 struct tl_why *why);

#endif
