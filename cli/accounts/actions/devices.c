/* Records a device along with its consent, and ends that consent. */
#include "private.h"

#include "base/mem.h"
#include "records/address_token.h"

#include "tl/facets.h"

#define ADDRESS_TEXT 200u /* as in tl_work_person */

static enum tl_stop stop_of(struct tl_records *records, const struct tl_alias *device,
                            const struct tl_device_kind *kind)
{
    return tl_address_stopped(records, device, kind->way);
}

void tl_device_describe(struct tl_json *row, struct tl_records *records,
                        const struct tl_address_key *key)
{
    const struct tl_device_kind *kind = tl_device_kind_of(tl_json_get_str(row, "address"));
    const enum tl_stop stop = stop_of(records, &key->address, kind);
    struct tl_json *consents = tl_json_array();
    struct tl_json *words = NULL;
    char used[ADDRESS_TEXT];

    (void)tl_address_pin_of(records, key, kind->use, &words);
    tl_device_find(records, key, kind->use, used, sizeof used);
    tl_json_set_int(row, "debtor", key->debtor);
    tl_json_set_bool(row, "main", tl_json_has_str(row, "address", used));
    TL_SET(row, TL_STR("status", stop == TL_STOP_DEAD ? "bounced" : "good"),
           TL_BOOL("opted_out", stop == TL_STOP_OPTED_OUT),
           TL_STR("consent", tl_json_get_str(words, "use")));
    if (words != NULL)
        tl_json_add(consents, words);
    tl_json_set(row, "consents", consents);
}

static bool is_token(const char *address)
{
    if (address == NULL || !tl_is_device(address) || strlen(address) >= ADDRESS_TEXT ||
        strlen(address) == strlen(TL_DEVICE_PREFIX))
        return false;
    for (const char *at = address; *at != '\0'; at++)
        if (*at <= ' ' || *at > '~' || *at == '@')
            return false;
    return true;
}

static void check(struct tl_action_session *a, const struct tl_consent_request *request)
{
    if (request->use == TL_USE_SOCIAL && !is_token(request->address))
        tl_act_fail(a, TL_ERR_USAGE, "address", "give a phone number with its area code");
    else if (!is_token(request->address) ||
             tl_device_kind_of(request->address)->use != request->use)
        tl_act_fail(a, TL_ERR_USAGE, "address",
                    "write a device as push: and its token, in at most %u characters without"
                    " spaces or @",
                    ADDRESS_TEXT - 1u);
    if (!request->ends && request->how == NULL)
        tl_act_fail(a, TL_ERR_USAGE, "how", "say how the consent was given");
    if (request->until.given)
        tl_act_fail(a, TL_ERR_USAGE, "until", "this consent lasts until it is withdrawn");
    if (request->who.debtor != 0 && a->whole)
        tl_act_fail(a, TL_ERR_USAGE, "debtor", "a joint debtor needs one invoice, not a customer");
}

static struct tl_address_key key_of(const struct tl_action_session *a, size_t debt,
                                    const struct tl_consent_request *request)
{
    const struct tl_case *c = &a->debt[debt].c;
    const uint8_t debtor = (uint8_t)request->who.debtor;

    return (struct tl_address_key){c->id, debtor, tl_address_alias(a->records, request->address),
                                   tl_address_owner(a->records, c->owner, debtor, a->customer)};
}

/* A customer who owes nothing now may later, so the newest debt always gets the device. */
static bool is_meant(const struct tl_action_session *a, size_t debt)
{
    return debt + 1u == a->debts || !tl_case_ended(&a->debt[debt].c);
}

/* An app may register at every start, which must add no entry, nor end an opt-out. */
static void plan(struct tl_action_session *a, size_t debt, const struct tl_consent_request *request,
                 struct tl_facets *facets)
{
    const struct tl_device_kind *kind = tl_device_kind_of(request->address);
    const struct tl_address_key key = key_of(a, debt, request);
    const bool holds = tl_address_pin_of(a->records, &key, kind->use, NULL).entry[0] != '\0';
    const struct tl_body_record note = {
        .act = tl_bytes_str(request->ends ? "consent_withdrawn" : "consent_given"),
        .note = tl_bytes_str(kind->word)};

    tl_facets_read(facets, a->debt[debt].c.facets);
    if (key.debtor >= tl_facets_debtors(facets) || request->who.debtor >= TL_DEBTORS_MAX) {
        tl_act_fail(a, TL_ERR_USAGE, "debtor", "'%s' has no joint debtor %u", a->debt[debt].number,
                    (unsigned)request->who.debtor);
        return;
    }
    if (!request->ends && stop_of(a->records, &key.address, kind) == TL_STOP_OPTED_OUT)
        tl_act_fail(a, TL_ERR_REFUSED, "address",
                    "that device has opted out; take it off the stop list first");
    tl_act_add(a,
               (struct tl_act_step){.debt = debt,
                                    .type = TL_ENTRY_RECORD,
                                    .what = request->ends ? "consent withdrawn" : "consent"},
               holds && !request->ends ? NULL : &note);
    if (!holds && !request->ends &&
        (facets->debtor[key.debtor].d.closed >> kind->channel & 1u) != 0) {
        struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_PROTECTION_ENDED};

        TL_FORMAT(step.ref, "push-%.56s", a->ref);
        tl_act_add(a, step,
                   &(struct tl_body_protection_end){.debtor = key.debtor,
                                                    .protection = TL_PROTECTION_OPT_OUT,
                                                    .reason = TL_GROUND_WITHDRAWN,
                                                    .channel = kind->channel});
    }
}

static void store(struct tl_action_session *a, const struct tl_act_step *step,
                  const struct tl_consent_request *request)
{
    const struct tl_device_kind *kind = tl_device_kind_of(request->address);
    const struct tl_address_key key = key_of(a, step->debt, request);
    struct tl_address_pin pin = tl_address_pin_of(a->records, &key, kind->use, NULL);
    struct tl_json *words;

    /* A late repeat must not undo a withdrawal. */
    if (step->outcome == TL_STEP_REPEAT && pin.ended_leaf != 0)
        return;
    words = TL_OBJECT(TL_STR("address", request->address));
    tl_address_keep(a->records, &key, words, false);
    tl_json_free(words);
    tl_device_claim(a->records, &key);
    if (pin.entry[0] != '\0')
        return;
    pin.ended_leaf = 0;
    words = TL_OBJECT(TL_STR("use", kind->word), TL_STR("how", request->how),
                      TL_STR("date", TL_DATE(a->on)));
    tl_json_set_given(words, "by", request->by);
    (void)memcpy(pin.entry, step->ref, sizeof pin.entry);
    tl_address_pin_set(a->records, &key, kind->use, &pin, words);
    tl_json_free(words);
}

static void withdraw(struct tl_action_session *a, const struct tl_consent_request *request)
{
    const struct tl_alias device = tl_address_alias(a->records, request->address);
    bool known;

    tl_db_begin(a->records->db);
    known = tl_device_end(a->records, &device);
    a->status = tl_records_commit(a->records->db, a->why);
    if (!known)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "address", "that device is not on file");
}

static void store_all(struct tl_action_session *a, const struct tl_consent_request *request)
{
    tl_db_begin(a->records->db);
    for (size_t i = 0; i < a->steps; i++)
        if (a->step[i].type == TL_ENTRY_RECORD && a->step[i].outcome != TL_STEP_DENIED)
            store(a, &a->step[i], request);
    a->status = tl_records_commit(a->records->db, a->why);
}

/* As the provider spells it in replies; or "". */
static const char *social_address(char out[ADDRESS_TEXT], const char *typed)
{
    const bool prefixed = tl_device_kind_of(typed)->use == TL_USE_SOCIAL;
    char number[TL_PHONE_TEXT];

    if (!tl_phone_dialable(number, typed + (prefixed ? strlen(TL_SOCIAL_PREFIX) : 0)))
        return "";
    TL_FORMAT_INTO(out, ADDRESS_TEXT, TL_SOCIAL_PREFIX "%s", number);
    return out;
}

/* The rows decide, so a withdrawal reaches them before the ledger, and a consent after it. */
enum tl_status tl_device_consent_record(struct tl_workspace *ws,
                                        const struct tl_consent_request *given,
                                        struct tl_sink *sink, struct tl_why *why)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_consent_request spelled = *given;
    const struct tl_consent_request *request = &spelled;
    char address[ADDRESS_TEXT];
    struct tl_action_session a;

    if (given->use == TL_USE_SOCIAL)
        spelled.address = social_address(address, given->address != NULL ? given->address : "");
    tl_act_begin(&a, ws, &request->who.target, TL_TARGET_EITHER, why);
    check(&a, request);
    if (a.status == TL_OK)
        tl_act_name(&a, "consent", -1 - (int64_t)request->who.debtor);
    for (size_t i = 0; i < a.debts && a.status == TL_OK; i++)
        if (is_meant(&a, i))
            plan(&a, i, request, facets);
    tl_mem_free(facets);
    if (a.status == TL_OK && request->ends)
        withdraw(&a, request);
    tl_act_send(&a);
    if (a.status == TL_OK && !request->ends)
        store_all(&a, request);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}
