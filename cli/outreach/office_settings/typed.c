/* What all settings share: their keys, the cleaning of typed text, and the records. */
#include "checks.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/today.h"
#include "oauth/oauth.h"
#include "records/routine.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define LINE_BYTES     500u
#define LINES_BYTES    2000u
#define TEMPLATE_BYTES (64u << 10)

const char *const *tl_setting_keys(enum tl_setting setting)
{
    static const char *const keys[][28] = {
        [TL_SETTING_FORM] = {NULL},
        [TL_SETTING_MAIL] = {"from", "smtp", "user", "password", "mailbox", "mailbox_user",
                             "mailbox_password"},
        [TL_SETTING_MODE] = {"mode", "test_address", "time_zone"},
        [TL_SETTING_TEMPLATE] = {"language", "template", "text", "reset"},
        [TL_SETTING_SCHEDULE] = {"policy",
                                 "version",
                                 "remind_before_due",
                                 "reminders",
                                 "call",
                                 "demand",
                                 "demand_deadline",
                                 "follow_up_every",
                                 "minimum_balance",
                                 "handoff",
                                 "handoff_minimum",
                                 "agencies",
                                 "commission",
                                 "charge_off",
                                 "fee_kind",
                                 "fee",
                                 "fee_grace",
                                 "new_name",
                                 "campaign",
                                 "campaign_after",
                                 "campaign_minimum",
                                 "campaign_offer",
                                 "risky_before_due",
                                 "risky_reminder",
                                 "spare_reliable",
                                 "pledges"},
        [TL_SETTING_TEST_EMAIL] = {"to"},
        [TL_SETTING_COUNT] = {NULL},
        [TL_SETTING_LOGIN] = {"login", "account", "client_id", "tenant", "client_password"},
        [TL_SETTING_SIGN_IN] = {"ended_on"},
        [TL_SETTING_RULES] = {"shipped_policy", "replace_edits"},
        [TL_SETTING_TASK] = {"value"},
        [TL_SETTING_JOINING] = {"step", "member", "fingerprint", "roles", "commission", "share",
                                "address", "port", "secret"}};

    return keys[setting];
}

static size_t field_bytes(const char *key, bool lines)
{
    if (strcmp(key, "ended_on") == 0)
        return TL_OAUTH_ADDRESS_MAX;
    return lines ? LINES_BYTES : LINE_BYTES;
}

enum tl_status tl_typed_text(struct tl_json *into, const char *key, const char *text, bool several,
                             struct tl_why *why)
{
    const bool template = strcmp(key, "text") == 0;
    const bool lines = template || several;
    const bool exact = template || strstr(key, "password") != NULL;
    const size_t most = template ? TEMPLATE_BYTES : field_bytes(key, lines);
    const struct tl_bytes raw =
        exact ? tl_bytes_str(text) : tl_trimmed(tl_bytes_str(text), " \t\r\n", " \t\r\n");
    char *kept = tl_mem_new(raw.len + 1u, 1);
    bool plain = true;
    size_t len = 0;

    for (size_t i = 0; i < raw.len; i++) {
        const uint8_t c = raw.ptr[i] == '\t' && !exact ? ' ' : raw.ptr[i];

        if (c == '\r' && lines && i + 1u < raw.len && raw.ptr[i + 1u] == '\n')
            continue;
        plain = plain && c != 0x7f && (c >= ' ' || (lines && c == '\n') || (template && c == '\t'));
        kept[len++] = (char)c;
    }
    tl_json_set_str(into, key, kept);
    tl_mem_free_wiped(kept, len);
    if (len > most)
        return tl_why_field(why, TL_ERR_USAGE, key, "the text is too long: the limit is %zu bytes",
                            most);
    if (!plain)
        return tl_why_field(why, TL_ERR_USAGE, key,
                            "the text has a character that cannot be printed; type it again");
    return TL_OK;
}

enum tl_status tl_typed_values(enum tl_setting setting, const struct tl_json *values,
                               struct tl_json **out, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    struct tl_json *typed = tl_json_object();

    for (const char *const *key = tl_setting_keys(setting); *key != NULL && status == TL_OK; key++)
        status = tl_typed_text(typed, *key, tl_json_get_str(values, *key), false, why);
    return tl_give_if_ok(status, typed, out);
}

enum tl_status tl_settings_result(const struct tl_records *records, struct tl_json *tree,
                                  struct tl_json **out, struct tl_why *why)
{
    const enum tl_status status = tl_db_status(records->db, why);

    return tl_give_if_ok(status, tree, out);
}

bool tl_routine_runs(struct tl_records *records)
{
    struct tl_routine_job pulse;

    tl_routine_job_read(records, TL_ROUTINE_PULSE, &pulse);
    return pulse.period >= tl_now_s();
}
