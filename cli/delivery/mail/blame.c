/* Names the remedy for each fault of our email. */
#include "blame.h"

static const char *remedy_of(enum tl_mail_fault fault)
{
    static const char *const remedies[] = {
        [TL_MAIL_FAULT_SENDER] =
            "correct the sending address, or verify it with your mail provider",
        [TL_MAIL_FAULT_SEND_AS] = ("send from the login's own address, or have your mail "
                                   "administrator let the login send as this one"),
        [TL_MAIL_FAULT_LOGIN] =
            "check the login and the sending address, and that the server relays for them",
        [TL_MAIL_FAULT_SPF] = "list your mail server in the SPF record of your domain",
        [TL_MAIL_FAULT_DKIM] = "turn on DKIM signing at your mail provider, and publish its key",
        [TL_MAIL_FAULT_DMARC] = "set up SPF, DKIM and DMARC for the domain that you send from",
        [TL_MAIL_FAULT_BLOCKLIST] =
            "ask the list that the refusal names to remove you, or send through another server",
        [TL_MAIL_FAULT_HOST_NAME] = "give your mail server a name that matches its reverse DNS",
        [TL_MAIL_FAULT_LIMIT] = "wait for the limit to reset, and set a lower daily cap",
        [TL_MAIL_FAULT_SUSPENDED] = "have your mail administrator or provider unblock the account"};
    const char *remedy = (size_t)fault < TL_COUNT(remedies) ? remedies[fault] : NULL;

    return remedy != NULL ? remedy : "ask your mail provider why it was refused";
}

struct tl_blame tl_mail_blame(const struct tl_mail_failure *failure)
{
    const bool own = failure->cause == TL_CAUSE_FULL || failure->cause == TL_CAUSE_NO_ADDRESS;

    if (failure->cause == TL_CAUSE_SENDER)
        return (struct tl_blame){TL_BLAME_LIKELY, remedy_of(failure->fault)};
    return (struct tl_blame){.level = own ? TL_BLAME_NONE : TL_BLAME_UNKNOWN};
}

struct tl_blame tl_mail_event_blame(const struct tl_inbound *event)
{
    struct tl_mail_failure failure;

    if (event->kind == TL_INBOUND_REFUSED)
        return (struct tl_blame){TL_BLAME_LIKELY, remedy_of(tl_mail_fault_in(event->detail))};
    if (event->kind != TL_INBOUND_FAILED || event->detail == NULL)
        return (struct tl_blame){.level = TL_BLAME_NONE};
    failure = tl_mail_failure_of(tl_bytes_str(event->detail));
    return (struct tl_blame){.level =
                                 failure.cause == TL_CAUSE_FULL ? TL_BLAME_NONE : TL_BLAME_UNKNOWN};
}
