/* Lists a CRM's accounts, and updates one. */
#include "private.h"

struct account_lister {
    const struct tl_provider *provider;
    struct tl_json *accounts;
};

static const char *text_at(const struct tl_json *item, const char *path)
{
    const char *text = tl_json_chars(tl_answer_at(item, path));

    return text != NULL ? text : "";
}

static enum tl_status take_account(void *host, const struct tl_json *item, struct tl_why *why)
{
    const struct account_lister *l = host;
    const struct tl_api_crm *crm = &l->provider->api.crm;
    const struct tl_answer_word id = tl_answer_word(item, crm->id);
    const struct tl_answer_word number = tl_answer_word(item, crm->customer);
    const char *customer = number.text[0] != '\0' ? number.text : text_at(item, crm->customer);

    if (id.text[0] == '\0')
        return tl_why_set(why, TL_ERR_ENCODING,
                          "an account from %s has no id where the description's 'id' says",
                          l->provider->host);
    if (customer[0] != '\0')
        tl_json_add(l->accounts, TL_OBJECT(TL_STR("id", id.text), TL_STR("customer", customer),
                                           TL_STR("email", text_at(item, crm->email)),
                                           TL_STR("phone", text_at(item, crm->phone))));
    return TL_OK;
}

enum tl_status tl_provider_crm_accounts(struct tl_provider *provider, struct tl_json *accounts,
                                        struct tl_why *why)
{
    struct account_lister lister = {provider, accounts};
    struct tl_json *more = tl_json_object();
    enum tl_status status = tl_exchange_sign_in(provider, why);

    if (status == TL_OK)
        status = tl_exchange_list(provider, &provider->api.crm.accounts, more,
                                  &(struct tl_item_taker){take_account, &lister}, why);
    tl_json_free(more);
    return status;
}

enum tl_status tl_provider_crm_update(struct tl_provider *provider, const struct tl_json *fields,
                                      struct tl_why *why)
{
    struct tl_provider_exchange exchange;
    enum tl_status status =
        tl_exchange(provider, &provider->api.crm.update, fields, &exchange, why);

    if (status == TL_OK && exchange.code / 100 != 2)
        status = tl_exchange_refusal(provider, &exchange, why);
    if (exchange.code == 400 || exchange.code == 409 || exchange.code == 422)
        status = TL_ERR_REFUSED;
    tl_json_free(exchange.answer);
    return status;
}
