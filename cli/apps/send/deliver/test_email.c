/* Sends the test email of `send check`.  Some relays refuse a sender only after the data. */
#include "office.h"

#include "mail/server.h"

#include "base/mem.h"
#include "messages/allowance.h"
#include "workspace/inside.h"

#include "tl/file.h"

/* An address in another domain also shows whether the server relays for us. */
static const char *recipient_of(const struct tl_send_settings *settings)
{
    const struct tl_yaml_node *run = tl_yaml_get(settings->fields.doc.root, "run");
    const struct tl_yaml_node *staff =
        run != NULL && run->kind == TL_YAML_MAP ? tl_yaml_get(run, "staff") : NULL;

    if (settings->test_address != NULL)
        return settings->test_address;
    if (staff != NULL && staff->kind == TL_YAML_LIST)
        staff = staff->first;
    if (staff != NULL && staff->kind == TL_YAML_SCALAR && staff->text.len > 0 &&
        tl_email_is_address((const char *)staff->text.ptr))
        return (const char *)staff->text.ptr;
    return settings->email.from;
}

static enum tl_status judge(const struct tl_handoff *result, const char *to, struct tl_why *why)
{
    const struct tl_blame *blame = &result->blame;

    if (blame->level >= TL_BLAME_LIKELY || (blame->level == TL_BLAME_UNKNOWN && result->rejected))
        return tl_why_set(why, TL_ERR_DENIED, "a test email was refused: %s; %s", result->detail,
                          blame->remedy != NULL ? blame->remedy : "ask your mail provider why");
    if (result->kind == TL_HANDOFF_TAKEN)
        tl_note("The mail server took a test email to %s.", to);
    else
        tl_warning("a test email to %s was not taken, so your sender is not fully checked: %s", to,
                   result->detail);
    return TL_OK;
}

/* A person asked for it, so it goes even into a full minute, but it takes its room. */
static void count_email(struct tl_office *office)
{
    const struct tl_email_limits *limits = &office->settings.email.limits;
    struct tl_records *records;

    if ((limits->per_minute > 0 || limits->per_day > 0) &&
        tl_workspace_records(office->ws, &records, NULL) == TL_OK)
        tl_allowance_note(records);
}

enum tl_status tl_office_test_email(struct tl_office *office, struct tl_why *why)
{
    char id[32];
    const struct tl_email email = {
        .id = id,
        .to = recipient_of(&office->settings),
        .subject = "Test email from Tallystick",
        .text = "The command 'tally send check' sent this email. No customer got it.\n",
        .to_staff = true};
    struct tl_handoff result;
    char *message = NULL;
    size_t len = 0;
    uint64_t chance;
    enum tl_status status;

    if (tl_maildir_of(office->settings.email.smtp) != NULL)
        return TL_OK;
    tl_random(&chance, sizeof chance);
    TL_FORMAT(id, "check%016" PRIx64, chance);
    status = tl_email_write(&office->settings.email, &email, &message, &len, why);
    if (status != TL_OK)
        return status;
    tl_smtp_send(office->smtp, email.to, tl_bytes(message, len), &result);
    tl_mem_free(message);
    if (result.kind == TL_HANDOFF_TAKEN || result.kind == TL_HANDOFF_UNCLEAR)
        count_email(office);
    return judge(&result, email.to, why);
}
