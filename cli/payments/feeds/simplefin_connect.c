/* Sets up a SimpleFIN feed: the access, and the accounts to read. */
#include "private.h"

#include "bank/bank_session.h"
#include "base/mem.h"
#include "base/tell.h"
#include "connectors/exact_json.h"
#include "result/emit.h"

#define NUMBER_MAX 34u

static const struct tl_column columns[] = {TL_COLUMN("next", "next", PROSE, .in = TL_IN_TABLE),
                                           TL_COLUMN("name", "name", TEXT),
                                           TL_COLUMN("ready", "ready", FLAG), TL_COLUMN_END};
static const struct tl_column account_columns[] = {
    TL_COLUMN("id", "id", TEXT), TL_COLUMN("name", "account", TEXT),
    TL_COLUMN("code", "currency", TEXT), TL_COLUMN("number", "read as", TEXT), TL_COLUMN_END};
const struct tl_shape tl_connect_simplefin_shape = {"connect.simplefin",
                                                    "Bank feed",
                                                    {{.columns = columns},
                                                     {.key = "accounts",
                                                      .title = "Accounts",
                                                      .list = true,
                                                      .empty = "SimpleFIN has no accounts.",
                                                      .columns = account_columns}}};

static bool is_number(const char *text)
{
    const size_t len = strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");

    return text[len] == '\0' && len >= 4 && len <= NUMBER_MAX &&
           strspn(text + len - 4u, "0123456789") == 4;
}

static enum tl_status one_choose(struct tl_json *chosen, const struct tl_json *set, char *pair,
                                 struct tl_why *why)
{
    char *number = strrchr(pair, '=');
    const struct tl_json *account;

    if (number == NULL || !is_number(number + 1))
        return tl_why_field(why, TL_ERR_USAGE, "accounts",
                            "write each account as ID=NUMBER, with the bank's account number or "
                            "its last four digits");
    *number++ = '\0';
    account = tl_simplefin_account(set, pair + strspn(pair, " "));
    if (account == NULL || tl_simplefin_account(set, tl_json_get_str(account, "id")) == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "accounts",
                            "'%s' is not the id or name of exactly one account",
                            TL_BRIEF(80, pair));
    if (tl_exact_currency(tl_json_get_str(account, "currency")) == 0)
        return tl_why_field(why, TL_ERR_USAGE, "accounts", "'%s' is in an unknown currency",
                            TL_BRIEF(80, pair));
    TL_EACH_ITEM (item, chosen)
        if (tl_json_has_str(item, "id", tl_json_get_str(account, "id")) ||
            tl_bank_account_same(tl_json_get_str(item, "number"), number))
            return tl_why_field(why, TL_ERR_USAGE, "accounts",
                                "name each account once, with a number of its own");
    tl_json_add(chosen,
                TL_OBJECT(TL_STR("id", tl_json_get_str(account, "id")), TL_STR("number", number)));
    return TL_OK;
}

static enum tl_status choose(struct tl_bank_feed *feed, const struct tl_json *set,
                             const char *accounts, struct tl_why *why)
{
    char *text = tl_mem_copy(accounts, strlen(accounts));
    struct tl_json *chosen = tl_json_array();
    enum tl_status status = TL_OK;

    for (char *pair = text, *next; pair != NULL && status == TL_OK; pair = next) {
        next = strchr(pair, ',');
        if (next != NULL)
            *next++ = '\0';
        status = one_choose(chosen, set, pair, why);
    }
    tl_json_set(feed->settings, "accounts", chosen);
    tl_mem_free(text);
    return status;
}

static enum tl_status show(const struct tl_bank_feed *feed, const struct tl_json *set,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *chosen = tl_json_get(feed->settings, "accounts");
    const struct tl_json *accounts = tl_json_get(set, "accounts");
    struct tl_json *section[] = {tl_json_object(), tl_json_array()};
    char errors[TL_SIMPLEFIN_ERRORS_TEXT];
    size_t found = 0;

    TL_EACH_ITEM (account, accounts) {
        struct tl_json *row = TL_OBJECT(TL_STR("id", tl_json_get_str(account, "id")),
                                        TL_STR("name", tl_json_get_str(account, "name")),
                                        TL_STR("code", tl_json_get_str(account, "currency")));

        TL_EACH_ITEM (item, chosen)
            if (tl_json_has_str(item, "id", tl_json_get_str(account, "id"))) {
                tl_json_set_str(row, "number", tl_json_get_str(item, "number"));
                found++;
            }
        tl_json_add(section[1], row);
    }
    tl_simplefin_errors(errors, set);
    if (errors[0] != '\0')
        tl_warn(tl_workspace_listener(feed->ws), NULL, "SimpleFIN says: %s", errors);
    found = found == tl_json_count(chosen) ? found : 0;
    TL_SET(section[0],
           TL_STR("next", found > 0
                              ? "The feed is connected. The routine fetches its transactions."
                              : "The access is stored. Connect again with the accounts to read, "
                                "each as ID=NUMBER, with its number at the bank."),
           TL_STR("name", feed->name), TL_BOOL("ready", found > 0));
    return tl_emit(sink, &tl_connect_simplefin_shape, section, why);
}

enum tl_status tl_connect_simplefin(struct tl_workspace *ws,
                                    const struct tl_simplefin_request *request,
                                    struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_feed feed;
    struct tl_json *set = NULL;
    enum tl_status status = tl_bank_feed_open(&feed, ws, request->name, "simplefin", why);

    if (status == TL_OK)
        status = tl_bank_feed_since(&feed, request->since, why);
    if (status == TL_OK && request->token != NULL)
        status = tl_simplefin_claim(&feed, request->token, why);
    if (status == TL_OK && tl_json_get_chars(feed.settings, "secret") == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "secret", "give a setup token from SimpleFIN");
    if (status == TL_OK)
        status = tl_simplefin_accounts(&feed, "balances-only=1", &set, why);
    if (status == TL_OK && request->accounts != NULL)
        status = choose(&feed, set, request->accounts, why);
    if (status == TL_OK)
        status = tl_bank_feed_store(&feed, tl_json_get(feed.settings, "accounts") != NULL, why);
    if (status == TL_OK)
        status = show(&feed, set, sink, why);
    tl_json_free(set);
    tl_bank_feed_close(&feed);
    return status;
}
