/* Waits until a full disk has room. */
#include "disk_full.h"

#include "tl/api_health.h"
#include "tl/api_socket.h"
#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/records_place.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define LOOK_MS 500u
/* With less, the node would fail again at once. */
#define ROOM_BYTES (UINT64_C(16) << 20)

bool tl_disk_full_is_named(const char *text)
{
    return strstr(text, strerror(ENOSPC)) != NULL || strstr(text, strerror(EDQUOT)) != NULL;
}

/* A quota, or a lack of inodes, shows only in a write. */
static bool refuses_write(const char *dir)
{
    static const char block[4096];
    char path[TL_PATH_MAX];
    int error;
    int fd;

    if (!tl_path_join(path, sizeof path, dir, ".room"))
        return false;
    fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
    error = fd < 0 || write(fd, block, sizeof block) < 0 ? errno : 0;
    if (fd >= 0) {
        (void)close(fd);
        (void)unlink(path);
    }
    return error == ENOSPC || error == EDQUOT;
}

static bool is_full(const char *dir)
{
    struct statvfs room;

    /* Some file systems do not say how large they are, and a journal's may be tiny. */
    if (statvfs(dir, &room) == 0 && (uint64_t)room.f_blocks * room.f_frsize > 2u * ROOM_BYTES &&
        (uint64_t)room.f_bavail * room.f_frsize < ROOM_BYTES)
        return true;
    return refuses_write(dir);
}

const char *tl_disk_full_where(const struct tl_config *config)
{
    const char *const dirs[] = {config->data.text,         config->journal_a.text,
                                config->journal_b.text,    config->vault.text,
                                config->vault_keys_a.text, config->vault_keys_b.text};

    for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++)
        if (dirs[i][0] != '\0' && is_full(dirs[i]))
            return dirs[i];
    return NULL;
}

/* ---- waiting ---- */

struct waiting {
    struct tl_mailbox *mailbox;
    struct tl_api_socket *api; /* NULL: it could not be opened */
    const char *dir;           /* that was last seen full */
    bool stop;
};

/* Clients ask again after TL_ERR_UNREACHABLE, as they do while a node restarts.  STATUS must say
 * at once what is wrong. */
static enum tl_status status_for(const struct tl_request *request)
{
    return request->method == TL_METHOD_STATUS ? TL_ERR_TIMEOUT : TL_ERR_UNREACHABLE;
}

static void refuse(const struct waiting *w, const struct tl_mail *mail)
{
    struct tl_request request = {0};
    char reason[TL_API_REASON_MAX];
    uint8_t memory[2u * TL_API_REASON_MAX];
    struct tl_buf buf = tl_buf(memory, sizeof memory);

    if (tl_request_open(&request, tl_bytes(mail->bytes, mail->len)) != TL_OK)
        request = (struct tl_request){0};
    (void)snprintf(reason, sizeof reason,
                   TL_REFUSAL_DISK_FULL "; free some space, and it goes on by itself (\"%.120s\")",
                   w->dir);
    tl_reply_write(&buf, &(struct tl_reply){.nonce = request.nonce,
                                            .status = (uint8_t)status_for(&request),
                                            .reason = tl_bytes_str(reason),
                                            .retry_ms = LOOK_MS});
    tl_api_answer(w->api, mail->number, tl_buf_bytes(&buf));
}

static void take_mail(struct waiting *w, uint64_t wait_ms)
{
    struct tl_mail *next;

    for (struct tl_mail *mail = tl_mailbox_take(w->mailbox, wait_ms); mail != NULL; mail = next) {
        next = mail->next;
        w->stop = w->stop || mail->kind == TL_MAIL_STOP;
        if (mail->kind == TL_MAIL_REQUEST && w->api != NULL)
            refuse(w, mail);
        tl_mail_free(mail);
    }
}

static void wait_for_room(struct waiting *w, const struct tl_config *config, uint64_t look_ms)
{
    while (!w->stop) {
        const uint64_t now_ms = tl_clock_mono_ms();

        if (now_ms >= look_ms) {
            const char *dir = tl_disk_full_where(config);

            if (dir == NULL)
                return;
            w->dir = dir;
            look_ms = now_ms + LOOK_MS;
        }
        if (w->api != NULL)
            tl_api_socket_tick(w->api, now_ms);
        take_mail(w, LOOK_MS);
    }
}

void tl_disk_full_wait(const struct tl_config *config, struct tl_mailbox *mailbox,
                       uint64_t least_ms)
{
    const struct tl_api_socket_plan plan = {.local = config->api_socket.text,
                                            .mailbox = mailbox,
                                            .for_group = tl_records_are_shared(config)};
    struct waiting w = {.mailbox = mailbox, .dir = tl_disk_full_where(config)};
    struct tl_dirlock lock;
    struct tl_why why = {0};

    w.dir = w.dir != NULL ? w.dir : config->data.text;
    tl_log(TL_LOG_BROKEN, "disk-full", tl_log_str("directory", w.dir),
           tl_log_str("remedy", "free some space, and the node goes on by itself"));
    /* The socket belongs to whoever has the lock. */
    if (tl_dir_lock(&lock, config->data.text, &why) != TL_OK ||
        tl_api_socket_open(&w.api, &plan, &why) != TL_OK) {
        w.api = NULL;
        tl_log(TL_LOG_ODD, "clients-not-told", tl_log_str("reason", why.text));
    }
    wait_for_room(&w, config, tl_clock_mono_ms() + least_ms);
    tl_api_socket_close(w.api);
    w.api = NULL;
    take_mail(&w, 0);
    tl_dir_unlock(&lock);
    if (!w.stop)
        tl_log_event(TL_LOG_INFO, "disk-has-room");
}
