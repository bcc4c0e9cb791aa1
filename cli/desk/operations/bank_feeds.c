/* Describes the connection of a bank feed. */
#include "secret_input.h"

#include "base/mem.h"

#include "tl/bank_feeds.h"

#define SECRET_MAX 2000
#define NAME_PARAM                                                                                 \
    TL_PARAM("name", "your name for it: lowercase letters, digits and dashes", TEXT,               \
             .required = true, .max = 32)
#define SECRET_PARAMS(WHAT)                                                                        \
    TL_PARAM("secret", WHAT, TEXT, .max = SECRET_MAX),                                             \
        TL_PARAM("secret_file", "a file with " WHAT, TEXT, .max = 2 * SECRET_MAX, .is_file = true, \
                 .field = "secret")
#define SINCE_PARAM TL_PARAM("since", "the first day to read; at first a week ago", DAY)

static const struct tl_param sftp_params[] = {
    NAME_PARAM,
    TL_PARAM("address", "such as sftp://files.bank.example/outbound", TEXT, .max = 1000),
    TL_PARAM("user", "your user name there", TEXT),
    SECRET_PARAMS("the password, if the bank takes no key"),
    TL_PARAM("use_key", "forget the password, and sign in with the key", FLAG),
    TL_PARAM("fingerprint", "of the bank's host key, SHA256:...; or several, with commas", TEXT,
             .max = 500),
    TL_PARAM("files", "only the names that fit this pattern, such as *.bai", TEXT),
    TL_PARAM("account", "the bank account of files that name none", TEXT, .max = 64),
    SINCE_PARAM,
    TL_PARAM_END};

static enum tl_status sftp(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    char *secret = NULL;
    enum tl_status status = tl_in_secret_file(in, &secret, why);
    const struct tl_sftp_request request = {.name = tl_in_text(in, "name"),
                                            .address = tl_in_text(in, "address"),
                                            .user = tl_in_text(in, "user"),
                                            .password =
                                                secret != NULL ? secret : tl_in_text(in, "secret"),
                                            .use_key = tl_in_flag(in, "use_key"),
                                            .fingerprint = tl_in_text(in, "fingerprint"),
                                            .files = tl_in_text(in, "files"),
                                            .account = tl_in_text(in, "account"),
                                            .since = tl_in_day(in, "since")};

    if (status == TL_OK)
        status = tl_connect_sftp(ws, &request, sink, why);
    tl_mem_free_secret(secret);
    return status;
}

const struct tl_operation tl_op_connect_sftp = {
    TL_CHANGE("connect_sftp", sftp, sftp_params, &tl_connect_sftp_shape, TL_MAY_VAULT),
    .summary = "Connect to a bank's SFTP server, or change that connection"};

static const struct tl_param simplefin_params[] = {
    NAME_PARAM, SECRET_PARAMS("the setup token"),
    TL_PARAM("accounts", "those to read, as ID=NUMBER with the bank's number; commas between them",
             TEXT, .max = 2000),
    SINCE_PARAM, TL_PARAM_END};

static enum tl_status simplefin(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    char *secret = NULL;
    enum tl_status status = tl_in_secret_file(in, &secret, why);
    const struct tl_simplefin_request request = {
        tl_in_text(in, "name"), secret != NULL ? secret : tl_in_text(in, "secret"),
        tl_in_text(in, "accounts"), tl_in_day(in, "since")};

    if (status == TL_OK)
        status = tl_connect_simplefin(ws, &request, sink, why);
    tl_mem_free_secret(secret);
    return status;
}

const struct tl_operation tl_op_connect_simplefin = {
    TL_CHANGE("connect_simplefin", simplefin, simplefin_params, &tl_connect_simplefin_shape,
              TL_MAY_VAULT),
    .summary = "Connect to banks through SimpleFIN, or choose the accounts"};
