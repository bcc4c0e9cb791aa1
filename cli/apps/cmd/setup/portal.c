/* Writes portal.yaml, and the portal's address into send.yaml. */
#include "portal.h"

#include "first.h"
#include "machine.h"
#include "private.h"
#include "routine.h"
#include "settings_text.h"

#include "base/mem.h"
#include "base/path.h"
#include "fields/edit.h"

#define SETTINGS_BYTES_MAX (1u << 20)
#define PORT               7490u

static const char first_text[] =
    "# The page on which debtors help themselves; docs/reference/settings.md has every setting.\n"
    "# The routine passes an edit on to the portal; only a new `listen` needs a restart.\n"
    "\n# As debtors reach it.  send.yaml has the same address, for the links in messages.\n"
    "url: https://pay.example.com\n"
    "\n# Where your proxy passes requests on to.\n"
    "#listen: 127.0.0.1:7490\n"
    "\n# How a debtor reaches a person.\n"
    "#phone: (518) 555-0100\n"
    "#hours: Monday to Friday, 9 am to 5 pm\n"
    "#hours_es: De lunes a viernes, de 9 a. m. a 5 p. m.\n";

static enum tl_status set(char **text, const char *key, const char *value, struct tl_why *why)
{
    return tl_fields_edit(text, &(struct tl_fields_edit){.key = key, .value = value}, why);
}

enum tl_status tl_portal_setup_check(const struct tl_portal_setup *setup, struct tl_why *why)
{
    static const struct tl_opt options[] = {TL_ROUTINE_OPTIONS, TL_OPT_END};
    enum tl_status status;
    char *text;

    if (setup->url == NULL)
        return TL_OK;
    text = tl_settings_text(&(struct tl_args){.own = options}, "backups", true);
    status = set(&text, "portal", setup->url, why) == TL_OK
                 ? tl_routine_settings_check(text, why)
                 : tl_why_wrap(why, TL_ERR_USAGE, "cannot use the portal's address");
    tl_mem_free(text);
    return status;
}

static enum tl_status file_edit(const char *path, const char *key, const char *value,
                                enum tl_file_privacy kind, struct tl_why *why)
{
    struct tl_file_bytes file;
    enum tl_status status = tl_file_read(path, SETTINGS_BYTES_MAX, &file, why);
    char *text;

    if (status != TL_OK)
        return status;
    text = tl_mem_copy(file.text, file.len);
    status = set(&text, key, value, why);
    if (status == TL_OK && strcmp(text, file.text) != 0)
        status = tl_file_write(path, tl_bytes_str(text), kind, why);
    tl_file_bytes_free(&file);
    tl_mem_free(text);
    return tl_why_wrap(why, status, "cannot set '%s' in '%s'", key, path);
}

/* Plain HTTP is for a trial without a proxy, so the address names the port.  Otherwise another
 * member of this machine may have the default one. */
static enum tl_status first_write(const struct tl_portal_setup *setup, const char *path,
                                  struct tl_why *why)
{
    char *text = tl_mem_copy(first_text, strlen(first_text));
    TL_EMPTY_TEXT(listen);
    enum tl_status status = TL_OK;

    if (setup->listen != NULL) {
        tl_text_set(&listen, "%s", setup->listen);
    } else if (strncmp(setup->url, "http://", 7) == 0) {
        const char *port = strrchr(setup->url, ':') + 1;

        tl_text_set(&listen, "127.0.0.1:%.*s", (int)strcspn(port, "/"), port);
    } else {
        char address[64] = "";

        status = tl_free_address(PORT, address, sizeof address, why);
        tl_text_set(&listen, "%s", address);
    }
    if (status == TL_OK)
        status = set(&text, "url", setup->url, why);
    if (status == TL_OK)
        status = set(&text, "listen", listen, why);
    if (status == TL_OK)
        status = tl_file_create(path, tl_bytes_str(text), TL_FILE_PUBLIC, why);
    tl_mem_free(text);
    return status;
}

/* The sender learns of the portal last, so that no message links to one that is not set up. */
static enum tl_status files_write(const struct tl_portal_setup *setup, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    TL_PATH(portal, setup->dir, TL_PORTAL_SETTINGS);
    TL_PATH(sender, setup->dir, TL_ROUTINE_SETTINGS);

    if (!tl_file_exists(portal))
        status = first_write(setup, portal, why);
    else
        status = file_edit(portal, "url", setup->url, TL_FILE_PUBLIC, why);
    if (status != TL_OK || tl_file_exists(sender))
        return status == TL_OK ? file_edit(sender, "portal", setup->url, TL_FILE_SECRET, why)
                               : status;
    tl_warning("there is no '%s', so no message links to the portal; run this command again "
               "after: tally run setup",
               sender);
    return TL_OK;
}

enum tl_status tl_portal_setup_write(const struct tl_portal_setup *setup, struct tl_why *why)
{
    struct tl_owner owner;
    enum tl_status status;

    if (setup->url == NULL)
        return TL_OK;
    status = setup->member != NULL ? tl_portal_user_admit(setup->dir, why) : TL_OK;
    tl_owner_of(&owner, setup->dir);
    if (status == TL_OK)
        status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = files_write(setup, why);
    tl_owner_end(&owner);
    return status;
}

enum tl_status tl_portal_setup_start(struct tl_portal_setup *setup, struct tl_why *why)
{
    enum tl_status status;

    if (setup->url == NULL || setup->member == NULL || !tl_machine_starts())
        return TL_OK;
    status = tl_machine_restart(TL_UNIT_PORTAL, setup->member, why);
    setup->runs = status == TL_OK;
    return status;
}

void tl_portal_setup_tell(const struct tl_portal_setup *setup)
{
    if (setup->url == NULL)
        return;
    if (!setup->runs && setup->member != NULL)
        (void)printf("\nstart the portal\n  systemctl enable --now " TL_UNIT_PORTAL "@%s\n",
                     setup->member);
    else if (!setup->runs)
        (void)printf("\nstart the portal\n  tally portal\n");
    if (strncmp(setup->url, "https://", 8) == 0)
        (void)printf("\nput a proxy with TLS at %s before messages go out\n"
                     "  %stally https --portal %s\n",
                     setup->url, setup->member != NULL ? "sudo " : "", setup->url + 8);
}
