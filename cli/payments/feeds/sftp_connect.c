/* Sets up an SFTP feed: the key, the pinned host key, and a first sign-in. */
#include "private.h"

#include "base/mem.h"
#include "http/ssh_key.h"
#include "result/emit.h"

#define SCHEME      "sftp://"
#define PREFIX      "SHA256:"
#define DIGITS      43u
#define ALPHANUMBER "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

static const struct tl_column columns[] = {TL_COLUMN("next", "next", PROSE, .in = TL_IN_TABLE),
                                           TL_COLUMN("name", "name", TEXT),
                                           TL_COLUMN("ready", "ready", FLAG),
                                           TL_COLUMN("fingerprint", "host key", TEXT),
                                           TL_COLUMN("public_key", "your public key", TEXT),
                                           TL_COLUMN_END};
const struct tl_shape tl_connect_sftp_shape = {"connect.sftp", "Bank feed", {{.columns = columns}}};

struct tl_sftp tl_sftp_of(const struct tl_json *settings)
{
    return (struct tl_sftp){.address = tl_json_get_str(settings, "address"),
                            .fingerprints = tl_json_get_str(settings, "fingerprint"),
                            .user = tl_json_get_str(settings, "user"),
                            .password = tl_json_get_chars(settings, "secret"),
                            .private_key = tl_json_get_str(settings, "private_key")};
}

/* 0: it is no address. */
static size_t origin_len(const char *address)
{
    size_t len = strlen(SCHEME);

    if (strncmp(address, SCHEME, len) != 0)
        return 0;
    len += strspn(address + len, ALPHANUMBER ".-_:[]");
    return len > strlen(SCHEME) && (address[len] == '\0' || address[len] == '/') ? len : 0;
}

static bool are_fingerprints(const char *text)
{
    do {
        text += strspn(text, ", ");
        if (strncmp(text, PREFIX, strlen(PREFIX)) != 0 ||
            strspn(text + strlen(PREFIX), ALPHANUMBER "+/") != DIGITS)
            return false;
        text += strlen(PREFIX) + DIGITS;
        text += *text == '=';
    } while (*text != '\0');
    return true;
}

static enum tl_status request_check(const struct tl_sftp_request *r, const struct tl_json *settings,
                                    struct tl_why *why)
{
    if (origin_len(r->address != NULL ? r->address : tl_json_get_str(settings, "address")) == 0)
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "give the address as sftp://HOST/FOLDER, without a user or password");
    if ((r->user != NULL ? r->user : tl_json_get_str(settings, "user"))[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "user", "give the user name that the bank gave you");
    if (r->password != NULL && r->use_key)
        return tl_why_field(why, TL_ERR_USAGE, "use_key", "use a password or the key, not both");
    if (r->fingerprint != NULL && !are_fingerprints(r->fingerprint))
        return tl_why_field(why, TL_ERR_USAGE, "fingerprint",
                            "a fingerprint is " PREFIX " and %u more characters", DIGITS);
    if (r->account != NULL &&
        (strlen(r->account) > 64u || r->account[strspn(r->account, ALPHANUMBER "-_")] != '\0'))
        return tl_why_field(why, TL_ERR_USAGE, "account",
                            "an account has up to 64 letters, digits and dashes");
    return TL_OK;
}

/* A stored password never goes to another server. */
static void settings_change(struct tl_json *settings, const struct tl_sftp_request *r)
{
    const char *before = tl_json_get_str(settings, "address");
    const bool moved = r->address != NULL && (origin_len(before) != origin_len(r->address) ||
                                              strncmp(before, r->address, origin_len(before)) != 0);
    struct tl_ssh_key key;

    if (moved || r->use_key)
        tl_json_set(settings, "secret", tl_json_null());
    if (moved)
        tl_json_set(settings, "fingerprint", tl_json_null());
    tl_json_set_given(settings, "address", r->address);
    tl_json_set_given(settings, "user", r->user);
    tl_json_set_given(settings, "secret", r->password);
    tl_json_set_given(settings, "fingerprint", r->fingerprint);
    tl_json_set_given(settings, "files", r->files);
    tl_json_set_given(settings, "account", r->account);
    if (tl_json_get_chars(settings, "private_key") != NULL)
        return;
    tl_ssh_key_make(&key);
    tl_json_set_str(settings, "private_key", key.private_file);
    tl_json_set_str(settings, "public_key", key.public_line);
    tl_wipe(&key, sizeof key);
}

static enum tl_status show(const struct tl_bank_feed *feed, const struct tl_sftp *sftp, bool ready,
                           struct tl_sink *sink, struct tl_why *why)
{
    const char *public_key = tl_json_get_str(feed->settings, "public_key");
    struct tl_json *row = tl_json_object();
    TL_EMPTY_TEXT(next);

    if (ready)
        tl_text_set(&next, "'%s' is connected. The routine fetches its files.", feed->name);
    else if (sftp->fingerprints[0] == '\0')
        tl_text_set(&next,
                    "Ask the bank whether this is its host key. If so, connect again with "
                    "that fingerprint.\n%s\n%s%s",
                    sftp->seen, sftp->password == NULL ? "Give the bank your public key.\n" : "",
                    sftp->password == NULL ? public_key : "");
    else
        tl_text_set(&next,
                    "The bank does not accept this user with your public key yet. Give it the "
                    "key, and connect again.\n%s",
                    public_key);
    TL_SET(row, TL_STR("next", next), TL_STR("name", feed->name), TL_BOOL("ready", ready),
           TL_STR("fingerprint", sftp->seen));
    if (sftp->password == NULL)
        tl_json_set_str(row, "public_key", public_key);
    return tl_emit(sink, &tl_connect_sftp_shape, &row, why);
}

static enum tl_status sign_in(struct tl_bank_feed *feed, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sftp sftp = tl_sftp_of(feed->settings);
    struct tl_buf names;
    enum tl_status status = tl_sftp_list(&sftp, false, &names, why);
    const bool ready = status == TL_OK;
    const bool is_step = (status == TL_ERR_CONFLICT && sftp.fingerprints[0] == '\0') ||
                         (status == TL_ERR_REFUSED && sftp.password == NULL);

    tl_mem_free(names.ptr);
    tl_sftp_close(&sftp);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED)
        status = tl_why_wrap(why, status, "cannot list the folder");
    if (!ready && !is_step) {
        why->field = status == TL_ERR_CONFLICT  ? "fingerprint"
                     : status == TL_ERR_REFUSED ? "secret"
                                                : "address";
        return status;
    }
    *why = (struct tl_why){0};
    status = ready || !tl_json_get_bool(feed->settings, "ready")
                 ? tl_bank_feed_store(feed, ready, why)
                 : TL_OK;
    return status == TL_OK ? show(feed, &sftp, ready, sink, why) : status;
}

enum tl_status tl_connect_sftp(struct tl_workspace *ws, const struct tl_sftp_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_feed feed;
    enum tl_status status = tl_bank_feed_open(&feed, ws, request->name, "sftp", why);

    if (status == TL_OK)
        status = request_check(request, feed.settings, why);
    if (status == TL_OK)
        status = tl_bank_feed_since(&feed, request->since, why);
    if (status == TL_OK) {
        settings_change(feed.settings, request);
        status = sign_in(&feed, sink, why);
    }
    tl_bank_feed_close(&feed);
    return status;
}
