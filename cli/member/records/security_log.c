/* Writes the security log. */
#define _DEFAULT_SOURCE /* LOG_AUTHPRIV */
#include "security_log.h"

#include "tl/basics.h"
#include "tl/clock.h"

#include <pwd.h>
#include <syslog.h>
#include <unistd.h>

static const char *user_name(char out[64], uid_t id)
{
    struct passwd entry;
    struct passwd *user = NULL;
    char room[1024];

    if (getpwuid_r(id, &entry, room, sizeof room, &user) == 0 && user != NULL)
        TL_FORMAT_INTO(out, 64, "%s", user->pw_name);
    else
        TL_FORMAT_INTO(out, 64, "%u", (unsigned)id);
    return out;
}

/* Behind sudo, the kernel still knows who logged in. */
static void name_user(struct tl_actor *actor)
{
    FILE *file = fopen("/proc/self/loginuid", "re");
    char text[16];
    char names[2][64];
    const uid_t login = file != NULL && fgets(text, sizeof text, file) != NULL
                            ? (uid_t)strtoul(text, NULL, 10)
                            : getuid();

    if (file != NULL)
        (void)fclose(file);
    if (login != getuid() && login != (uid_t)-1)
        TL_FORMAT(actor->name, "system user %s, as %s", user_name(names[0], login),
                  user_name(names[1], getuid()));
    else
        TL_FORMAT(actor->name, "system user %s", user_name(names[0], getuid()));
}

/* Each event removes only a few old ones, so that a clock that leaps ahead cannot empty the log. */
static void expire(struct tl_db *db, int64_t now_ms)
{
    tl_db_put(db,
              "DELETE FROM security_event WHERE id IN (SELECT id FROM security_event WHERE time_ms"
              " < ? ORDER BY time_ms LIMIT 4)",
              TL_VALUES(now_ms - (int64_t)TL_SECURITY_LOG_DAYS * TL_DAY_S * 1000));
}

void tl_security_event_add(struct tl_db *db, const struct tl_actor *actor,
                           struct tl_security_event event)
{
    const int64_t now_ms = (int64_t)tl_clock_wall_ms();
    struct tl_actor who = *actor;
    char id[33];

    if (who.name[0] == '\0')
        name_user(&who);
    /* Ids sort by the time within a millisecond, too. */
    TL_FORMAT(id, "%016" PRIx64, tl_clock_mono_us());
    tl_random_hex(id + 16, 8);
    expire(db, now_ms);
    tl_db_put(db, "INSERT INTO security_event VALUES (?, ?, ?, ?, ?, ?)",
              TL_VALUES(id, now_ms, who.name, who.address, event.act, event.subject));
    if (tl_db_status(db, NULL) == TL_OK)
        syslog(LOG_AUTHPRIV | LOG_NOTICE, "%s: %s, by %s%s%s", event.act, event.subject, who.name,
               who.address[0] != '\0' ? " from " : "", who.address);
}
