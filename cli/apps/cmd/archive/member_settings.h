/* member_settings.h -- finds a member's settings, for a backup and for a restore.
 *
 * It goes by rules, so that nothing has to be listed twice: every YAML file in the member's
 * directory is a setting, and so is whatever a key that ends in _file names, in those or in the
 * YAML files that they name.  One thread. */
#ifndef TL_ARCHIVE_MEMBER_SETTINGS_H
#define TL_ARCHIVE_MEMBER_SETTINGS_H

#include <stdbool.h>

enum tl_setting_kind {
    TL_SETTING_FILE,    /* or a folder of files */
    TL_SETTING_DATA,    /* what the work needs or makes, which no backup has */
    TL_SETTING_SIGN_IN, /* an OAuth login; `path` is the provider.  No backup has it (ADR 86) */
    TL_SETTING_UNREAD   /* a YAML file whose keys cannot be read */
};
struct tl_backup_setting {
    enum tl_setting_kind kind;
    const char *path;
    const char *file; /* that names it; NULL: it counts by its place */
    const char *key;
};
struct tl_setting_visitor {
    bool (*visit)(void *host, const struct tl_backup_setting *setting); /* false ends the walk */
    void *host;
};

/* A path can come more than once, and one that a key names need not exist. */
void tl_member_settings_each(const char *dir, const struct tl_setting_visitor *visitor);

#endif
