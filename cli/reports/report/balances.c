/* Walks a ledger for what members owe each other at its end. */
#include "balances.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"

#include "tl/statement_line.h"

void tl_balances_member(const struct tl_balances *balances, uint32_t member,
                        char out[TL_MEMBER_ID_MAX + 1])
{
    struct tl_party_name found;

    if (tl_party_name(&balances->names, member, &found))
        TL_FORMAT_INTO(out, TL_MEMBER_ID_MAX + 1, "%s", found.id);
    else
        TL_FORMAT_INTO(out, TL_MEMBER_ID_MAX + 1, "%u", member);
}

static bool take_account(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_balances *balances = context;

    (void)key;
    TL_MAKE_ROOM(balances->account, balances->accounts, balances->account_cap);
    balances->unreadable =
        tl_record_decode(&tl_account_record, &balances->account[balances->accounts++], value) !=
        TL_OK;
    return !balances->unreadable;
}

static bool take_statement(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_balances *balances = context;
    struct tl_statement_name name;
    struct tl_month *to;

    balances->unreadable = !tl_statement_name_read(&name, key);
    if (balances->unreadable)
        return false;
    TL_MAKE_ROOM(balances->statement, balances->statements, balances->statement_cap);
    to = &balances->statement[balances->statements];
    *to = (struct tl_month){.currency = name.currency,
                            .receiver = name.receiver,
                            .owner = name.owner,
                            .mode = name.mode,
                            .period = name.period};
    balances->statements++;
    balances->unreadable = tl_record_decode(&tl_statement_record, &to->sums, value) != TL_OK;
    return !balances->unreadable;
}

static enum tl_status scan(struct tl_overlay *state, uint8_t prefix, tl_overlay_visit *visit,
                           struct tl_balances *balances)
{
    const uint8_t to = (uint8_t)(prefix + 1u);
    enum tl_status status =
        tl_overlay_scan(state, tl_bytes(&prefix, 1), tl_bytes(&to, 1), visit, balances);

    return status == TL_OK && balances->unreadable ? TL_ERR_ENCODING : status;
}

static enum tl_status genesis_copy(struct tl_balances *balances,
                                   const struct tl_genesis_file *genesis)
{
    struct tl_genesis_file *own = &balances->genesis;
    const char *rule = "";

    own->bytes.text = tl_mem_copy(genesis->bytes.text, genesis->bytes.len);
    own->bytes.len = genesis->bytes.len;
    own->chain_id = genesis->chain_id;
    return tl_genesis_decode(&own->genesis, tl_bytes(own->bytes.text, own->bytes.len), &rule);
}

static enum tl_status begin(void *host, const struct tl_genesis_file *genesis)
{
    struct tl_balances *balances = host;

    return tl_why_wrap(balances->why, genesis_copy(balances, genesis),
                       "cannot use the ledger's genesis");
}

static enum tl_status arrive(void *host, const struct tl_past_point *point,
                             struct tl_overlay *state)
{
    struct tl_balances *balances = host;
    enum tl_status status =
        tl_past_names(&balances->names, &balances->plan, point, &balances->genesis.genesis);

    balances->point = *point;
    balances->point.genesis = &balances->names;
    balances->point.plan = tl_bytes(balances->plan, point->plan.len);
    if (status == TL_OK)
        status = scan(state, TL_STATE_LEDGER, take_account, balances);
    if (status == TL_OK)
        status = scan(state, TL_STATE_STATEMENT, take_statement, balances);
    return tl_why_wrap(balances->why, status, "cannot read the accounts");
}

enum tl_status tl_balances_read(struct tl_balances *balances, const struct tl_past_source *source,
                                struct tl_why *why)
{
    const struct tl_past_visitor visitor = {begin, NULL, arrive, balances, NULL};

    *balances = (struct tl_balances){.why = why};
    return tl_past_walk(source, &visitor, why);
}

enum tl_status tl_balances_ask(struct tl_balances *balances, struct tl_client *client,
                               struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status;

    *balances = (struct tl_balances){.names = *tl_names(client)};
    status = tl_ask_totals(client, &list, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the accounts");
    balances->cut_off = list.pairs.count >= TL_API_PAGE_MAX;
    while (tl_list_next(&list.pairs, &tl_pair_record, &pair))
        if (!take_account(balances, pair.key, pair.value))
            return tl_why_set(why, TL_ERR_ENCODING,
                              "cannot decode an account from the node: check that client and node "
                              "versions match");
    return TL_OK;
}

static enum tl_status ask_page(struct tl_balances *balances, struct tl_client *client, bool *more,
                               struct tl_why *why)
{
    struct tl_statements_query query = {.of = TL_BYTES_NONE};
    const uint32_t guest = tl_client_guest(client);
    uint8_t party[TL_PARTY_BYTES_MAX];
    struct tl_state_key last;
    struct tl_pair_list page;
    struct tl_pair pair;
    enum tl_status status;

    if (guest != 0)
        query.of = tl_bytes(party, tl_party_put(party, guest));
    if (balances->statements != 0) {
        const struct tl_month *at = &balances->statement[balances->statements - 1u];

        last = tl_key_statement(at->currency, at->receiver, at->owner, at->mode, at->period);
        query.after = tl_state_key_bytes(&last);
    }
    status = tl_ask_statements(client, &query, &page, why);
    if (status != TL_OK)
        return status;
    *more = page.pairs.count == TL_API_PAGE_MAX;
    while (tl_list_next(&page.pairs, &tl_pair_record, &pair))
        if (!take_statement(balances, pair.key, pair.value))
            return tl_undecodable("STATEMENTS", why);
    return TL_OK;
}

/* The day comes first: a month that is over by then no longer changes. */
enum tl_status tl_balances_ask_months(struct tl_balances *balances, struct tl_client *client,
                                      struct tl_why *why)
{
    struct tl_node_status node;
    enum tl_status status;

    *balances = (struct tl_balances){.names = *tl_names(client)};
    status = tl_ask_status(client, &node, why);
    if (status == TL_OK) {
        balances->point.height = node.height;
        balances->point.closed_on = node.business_date;
    }
    for (bool more = true; status == TL_OK && more;)
        status = ask_page(balances, client, &more, why);
    return tl_why_wrap(why, status, "cannot get the monthly statements");
}

void tl_balances_free(struct tl_balances *balances)
{
    tl_mem_free(balances->genesis.bytes.text);
    tl_mem_free(balances->plan);
    tl_mem_free(balances->account);
    tl_mem_free(balances->statement);
    *balances = (struct tl_balances){0};
}
