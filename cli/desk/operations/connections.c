/* Describes the sign-in to an accounting system. */
#include "secret_input.h"

#include "base/mem.h"

#include "tl/connections.h"
#include "tl/file.h"

#define VENDORS    4
#define SECRET_MAX 1000
#define URL_MAX    2000
#define NAME_PARAM                                                                                 \
    TL_PARAM("name", "your name for it: lowercase letters, digits and dashes", TEXT,               \
             .required = true, .max = 32)
#define COMPANY_PARAM TL_PARAM("company", "its name or id, if the sign-in reaches several", TEXT)

static const struct tl_param connect_params[] = {
    TL_PARAM("vendor", "the accounting system", WORD, .word_at = tl_connect_vendor_at,
             .max = VENDORS - 1, .required = true),
    NAME_PARAM,
    TL_PARAM("client_id", "of the app that you registered with QuickBooks or Xero", TEXT),
    TL_PARAM("user", "the Tryton user", TEXT),
    TL_PARAM("secret", "the app's secret, Stripe's key or the Tryton user's password", TEXT,
             .max = SECRET_MAX),
    TL_PARAM("secret_file", "a file with the app's secret, Stripe's key or the Tryton password",
             TEXT, .max = 2 * SECRET_MAX, .is_file = true, .field = "secret"),
    TL_PARAM("address", "of the API, such as https://books.example.com/DATABASE for Tryton", TEXT,
             .max = URL_MAX),
    COMPANY_PARAM,
    TL_PARAM("redirect", "the app's redirect address; default: http://localhost:8765/", TEXT,
             .max = URL_MAX),
    TL_PARAM("authorize_url", "another sign-in address than the vendor's", TEXT, .max = URL_MAX),
    TL_PARAM("token_url", "another token address than the vendor's", TEXT, .max = URL_MAX),
    TL_PARAM("ca_file", "the full path of a file with the only certificate authorities to trust",
             TEXT, .max = TL_PATH_MAX - 1),
    TL_PARAM_END};

/* Editors add a line end, and some a byte order mark. */
static char *secret_of(struct tl_bytes file)
{
    char *text = tl_mem_copy((const char *)file.ptr, file.len);
    size_t len = strlen(text);

    while (len > 0 && (text[len - 1u] == '\n' || text[len - 1u] == '\r'))
        text[--len] = '\0';
    if (strncmp(text, "\xef\xbb\xbf", 3) == 0)
        memmove(text, text + 3, len - 2u);
    return text;
}

enum tl_status tl_in_secret_file(const struct tl_arguments *in, char **out, struct tl_why *why)
{
    struct tl_bytes file = {NULL, 0};
    enum tl_status status;

    if (tl_in(in, "secret_file") == NULL)
        return TL_OK;
    status = tl_in_file(in, "secret_file", &file, why);
    if (status != TL_OK)
        return status;
    *out = secret_of(file);
    if ((*out)[0] == '\0' || strpbrk(*out, "\r\n") != NULL || memchr(file.ptr, 0, file.len) != NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "secret",
                              "the secret's file must be one line of UTF-8 text");
    tl_mem_free((void *)file.ptr);
    return status;
}

static enum tl_status begin(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    char *secret = NULL;
    enum tl_status status = tl_in_secret_file(in, &secret, why);
    const struct tl_connect_request request = {.vendor = tl_in_text(in, "vendor"),
                                               .name = tl_in_text(in, "name"),
                                               .client_id = tl_in_text(in, "client_id"),
                                               .user = tl_in_text(in, "user"),
                                               .secret = secret != NULL ? secret
                                                                        : tl_in_text(in, "secret"),
                                               .company = tl_in_text(in, "company"),
                                               .redirect = tl_in_text(in, "redirect"),
                                               .address = tl_in_text(in, "address"),
                                               .authorize_url = tl_in_text(in, "authorize_url"),
                                               .token_url = tl_in_text(in, "token_url"),
                                               .ca_file = tl_in_text(in, "ca_file")};

    if (status == TL_OK && request.ca_file != NULL && request.ca_file[0] != '/')
        status = tl_why_field(why, TL_ERR_USAGE, "ca_file", "give the file's full path");
    if (status == TL_OK)
        status = tl_connect(ws, &request, sink, why);
    tl_mem_free_secret(secret);
    return status;
}

const struct tl_operation tl_op_connect = {
    TL_CHANGE("connect_books", begin, connect_params, &tl_connect_shape, TL_MAY_VAULT),
    .summary = "Sign in to an accounting system, or sign in again"};

static enum tl_status finish(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_connect_answer answer = {tl_in_text(in, "name"), tl_in_text(in, "ended_on"),
                                             tl_in_text(in, "company")};

    return tl_connect_finish(ws, &answer, sink, why);
}

const struct tl_operation tl_op_connect_finish = {
    TL_CHANGE(
        "finish_connecting", finish,
        TL_PARAMS(NAME_PARAM,
                  TL_PARAM("ended_on", "the address that your browser ended on", TEXT, .max = 8000),
                  COMPANY_PARAM),
        &tl_connect_shape, TL_MAY_VAULT),
    .summary = "Finish a sign-in to an accounting system"};

static const char *unsent_at(size_t index)
{
    return index == 0 ? "hold" : index == 1 ? "remind" : NULL;
}

static const struct tl_param poll_params[] = {
    TL_PARAM("name", "the connection; default: all", TEXT, .max = 32),
    TL_PARAM("full", "read everything, and not only the changes", FLAG),
    TL_PARAM("allow_closing", "close the cases of earlier files that the books lack", FLAG),
    TL_PARAM("allow_protected", "change debts that are placed, disputed or carry charges", FLAG),
    TL_PARAM("policy", "for new cases; it is remembered, like the next three", TEXT),
    TL_PARAM("class", "of new cases: consumer, commercial or public", TEXT, .field = "debt_class"),
    TL_PARAM("jurisdiction", "for customers without a state, such as US or US-NY", TEXT),
    TL_PARAM("lag", "days by which the books may lag a payment; at first 7", NUMBER, .min = 1,
             .max = 365, .field = "lag_days"),
    TL_PARAM("unsent", "hold or remind invoices that Xero has not sent; it is remembered", WORD,
             .word_at = unsent_at, .max = 1),
    TL_PARAM("reminders_checked", "stop asking about the books' own reminders", FLAG),
    TL_PARAM_END};

static enum tl_status poll_books(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_poll_request request = {.name = tl_in_text(in, "name"),
                                            .full = tl_in_flag(in, "full"),
                                            .allow_closing = tl_in_flag(in, "allow_closing"),
                                            .allow_protected = tl_in_flag(in, "allow_protected"),
                                            .policy = tl_in_text(in, "policy"),
                                            .debt_class = tl_in_text(in, "class"),
                                            .jurisdiction = tl_in_text(in, "jurisdiction"),
                                            .lag_days = (uint32_t)tl_in_number(in, "lag"),
                                            .unsent = tl_in_text(in, "unsent"),
                                            .reminders_checked =
                                                tl_in_flag(in, "reminders_checked")};

    return tl_connect_poll(ws, &request, sink, why);
}

const struct tl_operation tl_op_connect_poll = {
    TL_CHANGE("poll_books", poll_books, poll_params, &tl_poll_shape, TL_MAY_VAULT),
    .summary = "Read the connected books, and record what has changed"};

static const struct tl_param write_params[] = {
    TL_PARAM("name", "the connection", TEXT, .required = true, .max = 32),
    TL_PARAM("account", "the id or name of the account for card payments and debits", TEXT),
    TL_PARAM("receipts", "the account for bank receipts, or none", TEXT),
    TL_PARAM("typed", "the account for payments that staff or the API enter, or none", TEXT),
    TL_PARAM("agency", "the account for what agencies collect, or none", TEXT),
    TL_PARAM("off", "write nothing more", FLAG),
    TL_PARAM_END};

static enum tl_status write_books(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_write_request request = {.name = tl_in_text(in, "name"),
                                             .account = tl_in_text(in, "account"),
                                             .receipts = tl_in_text(in, "receipts"),
                                             .typed = tl_in_text(in, "typed"),
                                             .agency = tl_in_text(in, "agency"),
                                             .off = tl_in_flag(in, "off")};

    return tl_connect_write(ws, &request, sink, why);
}

const struct tl_operation tl_op_connect_write = {
    TL_CHANGE("write_to_books", write_books, write_params, &tl_write_shape, TL_MAY_VAULT),
    .summary = "Choose the accounts that take our payments in the books"};

static const char *answer_at(size_t index)
{
    return index == 0 ? "same" : index == 1 ? "write" : NULL;
}

static const struct tl_param answer_params[] = {
    TL_PARAM("name", "the connection", TEXT, .required = true, .max = 32),
    TL_PARAM("mark", "of the payment that waits", TEXT, .required = true, .max = 20),
    TL_PARAM("answer", "same: the books have it already; write: write ours", WORD,
             .word_at = answer_at, .max = 1, .required = true),
    TL_PARAM_END};

static enum tl_status answer_waiting(struct tl_workspace *ws, const struct tl_arguments *in,
                                     struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_write_answer answer = {tl_in_text(in, "name"), tl_in_text(in, "mark"),
                                           strcmp(tl_in_text(in, "answer"), "same") == 0};

    return tl_connect_write_answer(ws, &answer, sink, why);
}

const struct tl_operation tl_op_connect_answer = {
    TL_CHANGE("answer_waiting_payment", answer_waiting, answer_params, &tl_write_answer_shape,
              TL_MAY_VAULT),
    .summary = "Decide on a payment that waits to be written to the books"};
