/* Reads the mailbox and the provider, and stores what came back.  It needs no node. */
#include "office.h"

#include "mail/blame.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/today.h"
#include "call/say.h"

#include "tl/bank.h"

/* The provider's clock may differ, and a text may be listed late. */
#define OVERLAP_S  86400
#define FIRST_DAYS 7

/* Keeps the advice that is attached, and adds a line to `notes` for each file that is refused.  The
 * line begins like the notes about damage, so that it is not taken for the writer's words. */
static enum tl_status advice_take(struct tl_office *office, const struct tl_inbound *event,
                                  struct tl_draft *notes, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < event->file_count && status == TL_OK; i++) {
        struct tl_why refusal = {0};

        status =
            tl_bank_advice_mailed(office->ws, &event->files[i], &office->advised, &refusal, why);
        if (refusal.text[0] != '\0')
            tl_draft_print(notes,
                           "[This email is not fully read: if attachment %zu is remittance advice, "
                           "download it and load it as advice (%s)]\n",
                           i + 1u, refusal.text);
    }
    return status;
}

static enum tl_status take(void *host, const struct tl_inbound *inbound, struct tl_why *why)
{
    struct tl_office *office = host;
    struct tl_inbound event = *inbound;
    struct tl_draft notes = {0};
    bool ours = event.file_count > 0;
    enum tl_status status = TL_OK;

    if (event.way == TL_WAY_EMAIL)
        event.blame = tl_mail_event_blame(inbound);
    if (ours && event.only_if_ours)
        status = tl_message_is_ours(office->ws, &event, &ours, why);
    if (ours && status == TL_OK)
        status = advice_take(office, &event, &notes, why);
    if (notes.len > 0) {
        tl_draft_add(&notes, event.notes != NULL ? event.notes : "");
        event.notes = notes.text;
        event.needs_person = true;
    }
    if (status == TL_OK)
        status = tl_message_receive(office->ws, &event, why);
    tl_mem_free(notes.text);
    return status;
}

static enum tl_status ask(void *host, const struct tl_awaited *awaited, bool *final,
                          struct tl_why *why)
{
    struct tl_office *office = host;
    const struct tl_provider_sent sent = {.way = awaited->way,
                                          .tracking = awaited->tracking,
                                          .sent_s = awaited->sent_s,
                                          .now_s = tl_now_s()};
    struct tl_provider *provider = tl_send_provider(&office->settings, awaited->way);
    const bool push = awaited->way == TL_WAY_PUSH;
    enum tl_status status;

    if (!tl_provider_has(provider, awaited->way) || (push && office->push_unread))
        return TL_OK;
    status = tl_provider_ask(provider, &sent, &(struct tl_inbound_taker){take, host}, final, why);
    if (!push || status == TL_OK || status == TL_ERR_NOT_FOUND)
        return status;
    /* No opt-out comes in a receipt, so other messages need not wait for it. */
    tl_warning("cannot read the receipts of push notifications: %s", why->text);
    office->push_unread = true;
    *why = (struct tl_why){0};
    return TL_OK;
}

static enum tl_status read_texts(struct tl_office *office, struct tl_why *why)
{
    static const enum tl_way ways[] = {TL_WAY_TEXTS, TL_WAY_SOCIAL};
    const int64_t began_s = tl_now_s();
    int64_t read_s = 0;
    enum tl_status status = tl_replies_read(office->ws, 0, &read_s, why);

    for (size_t i = 0; i < TL_COUNT(ways) && status == TL_OK; i++) {
        struct tl_provider *provider = tl_send_provider(&office->settings, ways[i]);

        if (tl_provider_has(provider, ways[i]))
            status = tl_provider_replies(
                provider, read_s != 0 ? read_s - OVERLAP_S : began_s - (int64_t)FIRST_DAYS * 86400,
                &(struct tl_inbound_taker){take, office}, why);
    }
    return status == TL_OK ? tl_replies_read(office->ws, began_s, &read_s, why) : status;
}

/* Only texts are asked for in every pass, so another provider's secret could be lost unnoticed. */
static bool lacks_secret(const struct tl_provider *provider, const char *what)
{
    struct tl_why why = {0};

    if (provider == NULL || tl_provider_has(provider, TL_WAY_TEXTS) ||
        tl_provider_check_secret(provider, &why) == TL_OK)
        return false;
    tl_warning("cannot send %s or read their receipts: %s; enter the token again", what, why.text);
    return true;
}

static enum tl_status read_provider(struct tl_office *office, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    office->push_unread = lacks_secret(office->settings.push, "push notifications");
    (void)lacks_secret(office->settings.provider, "calls");
    if (tl_provider_has(office->settings.provider, TL_WAY_TEXTS) || office->settings.social != NULL)
        status = read_texts(office, why);
    if (status == TL_OK && (office->settings.provider != NULL || office->settings.push != NULL ||
                            office->settings.social != NULL))
        status = tl_messages_awaited(office->ws, &(struct tl_awaited_asker){ask, office}, why);
    return tl_why_wrap(why, status, "cannot read replies from the provider");
}

static enum tl_status is_ours(void *host, const struct tl_inbound *inbound, bool *out,
                              struct tl_why *why)
{
    return tl_message_is_ours(((struct tl_office *)host)->ws, inbound, out, why);
}

static enum tl_status load(void *host, const char *place, struct tl_mail_position *out,
                           struct tl_why *why)
{
    return tl_mail_position_load(((struct tl_office *)host)->ws, place, out, why);
}

static enum tl_status store(void *host, const char *place, const struct tl_mail_position *position,
                            struct tl_why *why)
{
    return tl_mail_position_store(((struct tl_office *)host)->ws, place, position, why);
}

static enum tl_status read_mailbox(struct tl_office *office, struct tl_why *why)
{
    struct tl_mailbox_keeper keeper = {
        .taker = {take, office}, .is_ours = is_ours, .load = load, .store = store};
    const enum tl_status status = tl_mail_start_read(office->ws, &keeper.start, why);

    return status == TL_OK
               ? tl_mailbox_read(&office->settings.email, &keeper, &office->folders, why)
               : status;
}

enum tl_status tl_office_collect(struct tl_office *office, struct tl_why *why)
{
    enum tl_status status = read_provider(office, why);
    struct tl_why of_mail = {0};
    enum tl_status mail = TL_OK;

    if (office->settings.email.mailbox != NULL)
        mail = read_mailbox(office, &of_mail);
    if (office->advised > 0)
        tl_bank_retry(office->ws);
    office->advised = 0;
    if (mail != TL_OK)
        status = tl_why_set(why, mail, "%s", of_mail.text);
    return status;
}
