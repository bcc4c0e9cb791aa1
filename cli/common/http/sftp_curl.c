/* Runs SFTP requests on one handle. */
#define _GNU_SOURCE /* memfd_create */

#include "sftp_client.h"

#include "base/draft.h"
#include "base/mem.h"
#include "curl_library.h"

#include "tl/base64.h"
#include "tl/hash.h"

#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define SCHEME    "sftp://"
#define LIST_MAX  (64u << 20)
#define CONNECT_S 30L
/* A transfer may take any time, as long as it moves so many bytes a second. */
#define STALLED_BYTES 100L
#define STALLED_S     60L
/* libssh2 waits for the server's answer once for each such piece of an upload. */
#define UPLOAD_BYTES (512L << 10)

static_assert(sizeof((struct tl_sftp){}).error >= CURL_ERROR_SIZE);

/* ---- the connection ---- */

static int on_host_key(void *host, int type, const char *key, size_t len)
{
    struct tl_sftp *sftp = host;
    char digits[48];
    struct tl_buf text = tl_buf(digits, sizeof digits);
    struct tl_hash hash;

    (void)type;
    tl_hash_plain(&hash, tl_bytes(key, len));
    tl_base64_write(&text, tl_bytes(hash.b, TL_HASH_BYTES));
    TL_FORMAT(sftp->seen, "SHA256:%.43s", digits);
    return strstr(sftp->fingerprints, sftp->seen) != NULL ? CURLKHMATCH_OK : CURLKHMATCH_MISMATCH;
}

/* libcurl reads a key only from a file, so it gets one that no disk has. */
static bool set_credential(CURL *handle, struct tl_sftp *sftp)
{
    const size_t len = sftp->password == NULL ? strlen(sftp->private_key) : 0;
    char path[40];

    if (sftp->password != NULL)
        return TL_CURL_SET(SSH_AUTH_TYPES, (long)(CURLSSH_AUTH_PASSWORD | CURLSSH_AUTH_KEYBOARD)) &&
               TL_CURL_SET(PASSWORD, sftp->password);
    sftp->key_fd = memfd_create("key", MFD_CLOEXEC);
    TL_FORMAT(path, "/proc/self/fd/%d", sftp->key_fd);
    return sftp->key_fd >= 0 && write(sftp->key_fd, sftp->private_key, len) == (ssize_t)len &&
           TL_CURL_SET(SSH_AUTH_TYPES, (long)CURLSSH_AUTH_PUBLICKEY) &&
           TL_CURL_SET(SSH_PRIVATE_KEYFILE, path);
}

static enum tl_status handle_need(struct tl_sftp *sftp, struct tl_why *why)
{
    const enum tl_status status = tl_curl_load(why);
    CURL *handle;

    if (status != TL_OK || sftp->handle != NULL)
        return status;
    if (strncmp(sftp->address, SCHEME, strlen(SCHEME)) != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the address must begin with " SCHEME);
    sftp->handle = handle = tl_curl_handle_new();
    sftp->key_fd = -1;
    if (tl_curl_confine(handle, "sftp") && TL_CURL_SET(CONNECTTIMEOUT, CONNECT_S) &&
        TL_CURL_SET(UPLOAD_BUFFERSIZE, UPLOAD_BYTES) && TL_CURL_SET(ERRORBUFFER, sftp->error) &&
        TL_CURL_SET(LOW_SPEED_LIMIT, STALLED_BYTES) && TL_CURL_SET(LOW_SPEED_TIME, STALLED_S) &&
        TL_CURL_SET(SSH_HOSTKEYFUNCTION, on_host_key) && TL_CURL_SET(SSH_HOSTKEYDATA, sftp) &&
        TL_CURL_SET(USERNAME, sftp->user) && set_credential(handle, sftp))
        return TL_OK;
    tl_sftp_close(sftp);
    return tl_why_set(why, TL_ERR_IO, "SFTP needs a curl library that was built with libssh2");
}

void tl_sftp_close(struct tl_sftp *sftp)
{
    if (sftp->handle == NULL)
        return;
    tl_curl.easy_cleanup(sftp->handle);
    if (sftp->key_fd >= 0)
        (void)close(sftp->key_fd);
    sftp->handle = NULL;
}

/* ---- a request ---- */

static void put_encoded(struct tl_buf *url, const char *text, bool is_folder)
{
    for (const char *at = text; *at != '\0'; at++) {
        char code[4];

        TL_FORMAT(code, "%%%02X", (unsigned char)*at);
        if (is_folder && (*at == '/' || *at == '~'))
            tl_buf_put(url, at, 1);
        else
            tl_buf_put(url, code, 3);
    }
}

/* The name "" is the folder itself. */
static char *url_of(const struct tl_sftp *sftp, const char *name)
{
    const size_t origin = strlen(SCHEME) + strcspn(sftp->address + strlen(SCHEME), "/");
    const char *folder = sftp->address[origin] != '\0' ? sftp->address + origin : "/~/";
    const size_t cap = origin + 3u * (strlen(folder) + strlen(name)) + 2u;
    struct tl_buf url = tl_buf(tl_mem_new(cap, 1), cap);

    tl_buf_put(&url, sftp->address, origin);
    put_encoded(&url, folder, true);
    if (folder[strlen(folder) - 1u] != '/')
        tl_buf_byte(&url, '/');
    put_encoded(&url, name, false);
    return (char *)url.ptr;
}

struct download {
    struct tl_buf *out;
    size_t max;
    FILE *file; /* takes the bytes in place of `out`; or NULL */
};

static size_t on_data(char *data, size_t size, size_t count, void *host)
{
    const struct download *download = host;
    struct tl_buf *out = download->out;

    if (download->file != NULL)
        return fwrite(data, size, count, download->file);
    out->full = size * count > download->max - out->len;
    if (out->full)
        return 0;
    out->ptr = tl_mem_grow(out->ptr, &out->cap, out->len + size * count + 1u, 1);
    tl_buf_put(out, data, size * count);
    out->ptr[out->len] = '\0';
    return size * count;
}

static enum tl_status failed(const struct tl_sftp *sftp, CURLcode result, struct tl_why *why)
{
    if (result == CURLE_PEER_FAILED_VERIFICATION && sftp->seen[0] != '\0')
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "the server's host key is %s, and not the pinned one; no credential "
                          "was sent",
                          sftp->seen);
    /* libcurl passes on libssh2's code only in this text.  -5 is LIBSSH2_ERROR_KEX_FAILURE. */
    if (result == CURLE_FAILED_INIT && strstr(sftp->error, "ssh session: -5,") != NULL)
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "the server and this machine share no SSH algorithm; Debian 12's libssh2 "
                          "needs an Ed25519 or ECDSA host key and a MAC such as hmac-sha2-256, so "
                          "ask for those, or use Debian 13");
    if (result == CURLE_FAILED_INIT && tl_begins_with(sftp->error, "Failure establishing"))
        return tl_why_set(why, TL_ERR_UNREACHABLE, "the SFTP request failed: %s", sftp->error);
    if (result == CURLE_LOGIN_DENIED)
        return tl_why_set(why, TL_ERR_REFUSED, "the server refuses the user or its %s",
                          sftp->password != NULL ? "password" : "key");
    if (result == CURLE_REMOTE_FILE_NOT_FOUND)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the server does not find it");
    if (result == CURLE_REMOTE_ACCESS_DENIED)
        return tl_why_set(why, TL_ERR_DENIED, "the server does not let this user read it");
    return tl_why_set(why, result == CURLE_URL_MALFORMAT ? TL_ERR_USAGE : TL_ERR_UNREACHABLE,
                      "the SFTP request failed: %s", tl_curl_cause(result));
}

enum want { CONTENT, NAMES, STAT };

static enum tl_status request(struct tl_sftp *sftp, const char *name, enum want want,
                              struct download download, struct tl_why *why)
{
    const enum tl_status status = handle_need(sftp, why);
    CURL *handle = sftp->handle;
    CURLcode result = CURLE_NOT_BUILT_IN;
    char *url;

    *download.out = tl_buf(tl_mem_new(1, 1), 1);
    if (status != TL_OK)
        return status;
    url = url_of(sftp, name);
    if (TL_CURL_SET(URL, url) && TL_CURL_SET(DIRLISTONLY, (long)(want == NAMES)) &&
        TL_CURL_SET(NOBODY, (long)(want == STAT)) && TL_CURL_SET(FILETIME, (long)(want == STAT)) &&
        TL_CURL_SET(WRITEFUNCTION, on_data) && TL_CURL_SET(WRITEDATA, &download))
        result = tl_curl.easy_perform(handle);
    tl_mem_free(url);
    if (download.out->full)
        return tl_why_set(why, TL_ERR_LIMIT, "it is larger than %zu MiB", download.max >> 20);
    return result == CURLE_OK ? TL_OK : failed(sftp, result, why);
}

enum tl_status tl_sftp_list(struct tl_sftp *sftp, bool details, struct tl_buf *out,
                            struct tl_why *why)
{
    return request(sftp, "", details ? CONTENT : NAMES, (struct download){out, LIST_MAX, NULL},
                   why);
}

enum tl_status tl_sftp_get(struct tl_sftp *sftp, const char *name, size_t max, struct tl_buf *out,
                           struct tl_why *why)
{
    return request(sftp, name, CONTENT, (struct download){out, max, NULL}, why);
}

enum tl_status tl_sftp_save(struct tl_sftp *sftp, const char *name, FILE *to, struct tl_why *why)
{
    struct tl_buf unused;
    const enum tl_status status =
        request(sftp, name, CONTENT, (struct download){&unused, 0, to}, why);

    tl_mem_free(unused.ptr);
    return fflush(to) != 0 || ferror(to) ? tl_why_errno(why, TL_ERR_IO, "cannot store a download")
                                         : status;
}

static size_t on_room(char *data, size_t size, size_t count, void *host)
{
    const size_t got = fread(data, size, count, host);

    return ferror(host) ? CURL_READFUNC_ABORT : got;
}

enum tl_status tl_sftp_put(struct tl_sftp *sftp, const char *name, FILE *from, struct tl_why *why)
{
    const enum tl_status status = handle_need(sftp, why);
    CURL *handle = sftp->handle;
    CURLcode result = CURLE_NOT_BUILT_IN;
    char *url;

    if (status != TL_OK)
        return status;
    url = url_of(sftp, name);
    if (TL_CURL_SET(URL, url) && TL_CURL_SET(NOBODY, 0L) && TL_CURL_SET(FILETIME, 0L) &&
        TL_CURL_SET(UPLOAD, 1L) && TL_CURL_SET(READFUNCTION, on_room) &&
        TL_CURL_SET(READDATA, from))
        result = tl_curl.easy_perform(handle);
    if (!TL_CURL_SET(UPLOAD, 0L))
        tl_sftp_close(sftp);
    tl_mem_free(url);
    if (result == CURLE_REMOTE_ACCESS_DENIED)
        return tl_why_set(why, TL_ERR_DENIED, "the server does not let this user write there");
    return result == CURLE_OK ? TL_OK : failed(sftp, result, why);
}

/* libcurl reads a quoted path with backslashes, and the server one without a slash as in the user's
 * home. */
static void add_path(struct tl_draft *command, const struct tl_sftp *sftp, const char *name)
{
    const char *folder = strchr(sftp->address + strlen(SCHEME), '/');

    tl_draft_add(command, " \"");
    if (folder != NULL && tl_begins_with(folder, "/~/"))
        folder += strlen("/~/");
    for (const char *at = folder != NULL ? folder : ""; *at != '\0'; at++) {
        tl_draft_add(command, *at == '"' || *at == '\\' ? "\\" : "");
        tl_draft_put(command, at, 1);
        tl_draft_add(command, at[1] == '\0' && *at != '/' ? "/" : "");
    }
    tl_draft_add(command, name);
    tl_draft_add(command, "\"");
}

enum tl_status tl_sftp_put_new(struct tl_sftp *sftp, const char *name, FILE *from,
                               struct tl_why *why)
{
    enum tl_status status = handle_need(sftp, why);
    CURL *handle = sftp->handle;
    struct tl_draft command = {0};
    struct curl_slist *after;

    if (status != TL_OK)
        return status;
    TL_TEXT(part, "%s.part", name);
    tl_draft_add(&command, "rename");
    add_path(&command, sftp, part);
    add_path(&command, sftp, name);
    after = tl_curl.slist_append(NULL, command.text);
    if (after == NULL || !TL_CURL_SET(POSTQUOTE, after))
        tl_mem_out();
    status = tl_sftp_put(sftp, part, from, why);
    if (sftp->handle != NULL)
        (void)TL_CURL_SET(POSTQUOTE, NULL);
    tl_curl.slist_free_all(after);
    tl_mem_free(command.text);
    return status;
}

enum tl_status tl_sftp_remove(struct tl_sftp *sftp, const char *name, struct tl_why *why)
{
    enum tl_status status = handle_need(sftp, why);
    CURL *handle = sftp->handle;
    struct tl_draft command = {0};
    struct tl_sftp_stat unused;
    struct curl_slist *after;

    if (status != TL_OK)
        return status;
    tl_draft_add(&command, "rm");
    add_path(&command, sftp, name);
    after = tl_curl.slist_append(NULL, command.text);
    if (after == NULL || !TL_CURL_SET(POSTQUOTE, after))
        tl_mem_out();
    status = tl_sftp_stat(sftp, name, &unused, why);
    (void)TL_CURL_SET(POSTQUOTE, NULL);
    tl_curl.slist_free_all(after);
    tl_mem_free(command.text);
    return status;
}

enum tl_status tl_sftp_stat(struct tl_sftp *sftp, const char *name, struct tl_sftp_stat *out,
                            struct tl_why *why)
{
    struct tl_buf unused;
    const enum tl_status status =
        request(sftp, name, STAT, (struct download){&unused, LIST_MAX, NULL}, why);
    curl_off_t size = 0;
    curl_off_t changed_s = -1;

    tl_mem_free(unused.ptr);
    if (status == TL_OK) {
        (void)tl_curl.easy_getinfo(sftp->handle, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &size);
        (void)tl_curl.easy_getinfo(sftp->handle, CURLINFO_FILETIME_T, &changed_s);
    }
    /* libcurl gives -1 for an empty file. */
    *out = (struct tl_sftp_stat){size > 0 ? size : 0, changed_s > 0 ? changed_s : -1};
    return status;
}
