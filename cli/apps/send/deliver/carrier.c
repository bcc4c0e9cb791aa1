/* Writes each message for its channel, and hands it over (struct tl_carrier). */
#include "office.h"

#include "messages/enclosures.h"
#include "paper/page.h"

#include "base/mem.h"
#include "gate/gate.h"
#include "records/devices.h"
#include "wording/online.h"

#define WARNINGS_MAX 10u

/* ---- writing ---- */

static enum tl_status write_letter(struct tl_office *office, const struct tl_outbound *message,
                                   struct tl_written *out, struct tl_why *why)
{
    const bool prints = office->settings.letters.format == TL_LETTERS_PDF;
    struct tl_why first = {0};
    enum tl_status status;

    if (!office->settings.live) /* a list leaves no file behind */
        return prints ? tl_office_make_printable(office, message, why) : TL_OK;
    status = tl_office_batch(office, why);
    if (status == TL_OK &&
        tl_letter_batch_check(office->batch, office->composed.page, &first) != TL_OK) {
        status = prints ? tl_office_make_printable(office, message, why) : TL_OK;
        if (status == TL_OK)
            status = tl_letter_batch_check(office->batch, office->composed.page, why);
    }
    if (status != TL_OK)
        return status;
    tl_mem_free(office->letter_text);
    out->text = office->letter_text = tl_page_text(office->composed.page);
    out->batch = office->batch_name;
    out->place = office->batched + 1u;
    office->letter_pending = true;
    return TL_OK;
}

static enum tl_status write_for_way(struct tl_office *office, const struct tl_outbound *message,
                                    struct tl_written *out, struct tl_why *why)
{
    const struct tl_send_settings *settings = &office->settings;
    const enum tl_status status = tl_office_compose(office, message, why);

    office->letter_pending = false;
    if (status != TL_OK)
        return status;
    *out = (struct tl_written){.subject = office->composed.subject, .text = office->composed.text};
    if (message->way == TL_WAY_EMAIL && !tl_email_is_address(message->to))
        return tl_why_set(why, TL_ERR_ENCODING, "the vault does not have one valid email address");
    if (message->way == TL_WAY_LETTERS && tl_json_count(tl_json_get(message->facts, "files")) > 0 &&
        (settings->letters.format != TL_LETTERS_PDF || !settings->letters.confirm))
        return tl_why_set(why, TL_ERR_REFUSED, TL_NO_ENCLOSURES);
    if (settings->live && settings->test_address != NULL)
        return tl_office_write_email(office, message, settings->test_address, why);
    if (message->way == TL_WAY_LETTERS)
        return write_letter(office, message, out, why);
    return settings->live && message->way == TL_WAY_EMAIL
               ? tl_office_write_email(office, message, message->to, why)
               : TL_OK;
}

static void tell_note(struct tl_office *office, const struct tl_outbound *message)
{
    if (office->note[0] == '\0' || ++office->noted > WARNINGS_MAX + 1u)
        return;
    if (office->noted <= WARNINGS_MAX)
        tl_warning("in the message about the case %s, %s", TL_ID_TEXT(&message->case_id),
                   office->note);
    else
        tl_warning("more messages were altered; see: tally send log");
}

static enum tl_status write_message(void *host, const struct tl_outbound *message,
                                    struct tl_written *out, struct tl_why *why)
{
    struct tl_office *office = host;
    const enum tl_status status = write_for_way(office, message, out, why);

    if (status == TL_OK && office->note[0] != '\0') {
        out->note = office->note;
        tell_note(office, message);
    }
    return status;
}

/* ---- handing over ---- */

static void fail(struct tl_handoff *out, const struct tl_why *why)
{
    out->kind = TL_HANDOFF_DOWN;
    TL_SHORTEN(out->detail, "%s", why->text);
}

static struct tl_parcel *pack_for(struct tl_office *office, const char *to)
{
    struct tl_parcel *parcel = tl_parcel_new(to, office->email, office->email_len);

    office->email = NULL;
    office->email_len = 0;
    return parcel;
}

static void hand_email(struct tl_office *office, const char *to, struct tl_handoff *out)
{
    struct tl_parcel *parcel = pack_for(office, to);

    tl_smtp_pool_send(office->pool, parcel, out);
    tl_parcel_free(parcel);
}

/* The journal already has the letter in this batch, so a batch without it must not be mailed. */
static void hand_letter(struct tl_office *office, const struct tl_outbound *message,
                        struct tl_handoff *out)
{
    office->batched++;
    office->letter_pending = false;
    office->batch_failed = tl_letter_batch_add(office->batch, message->id, message->facts,
                                               office->composed.page, &office->batch_why) != TL_OK;
    out->kind = TL_HANDOFF_TAKEN;
    if (office->batch_failed)
        fail(out, &office->batch_why);
}

static void hand_to_provider(struct tl_office *office, const struct tl_outbound *message,
                             struct tl_handoff *out)
{
    const size_t prefix = message->way == TL_WAY_PUSH ? strlen(TL_DEVICE_PREFIX) : 0;
    struct tl_portal_ways portal;

    tl_portal_ways_make(&portal, office->settings.sender.portal, message->secret);
    tl_provider_send(tl_send_provider(&office->settings, message->way),
                     &(struct tl_provider_message){message->way, message->id, message->to + prefix,
                                                   office->composed.text, office->composed.language,
                                                   portal.link},
                     out);
    tl_wipe(&portal, sizeof portal);
}

static void hand_message(void *host, const struct tl_outbound *message, struct tl_handoff *out)
{
    struct tl_office *office = host;
    const struct tl_send_settings *settings = &office->settings;

    tl_clearance_require(message->clearance, TL_GATE_SEND | TL_GATE_NOTIFY);
    if (settings->test_address != NULL)
        hand_email(office, settings->test_address, out);
    else if (message->way == TL_WAY_EMAIL)
        hand_email(office, message->to, out);
    else if (message->way == TL_WAY_LETTERS)
        hand_letter(office, message, out);
    else
        hand_to_provider(office, message, out);
}

/* ---- several emails at once ---- */

static struct tl_smtp_pool *pool_of(void *host)
{
    return ((struct tl_office *)host)->pool;
}

static uint32_t courier_width(void *host)
{
    return tl_smtp_pool_width(pool_of(host));
}

static struct tl_parcel *courier_pack(void *host, const struct tl_outbound *message)
{
    return pack_for(host, message->to);
}

static void courier_start(void *host, struct tl_parcel *parcel)
{
    tl_smtp_pool_start(pool_of(host), parcel);
}

static void courier_wait(void *host)
{
    tl_smtp_pool_wait(pool_of(host));
}

static bool courier_fetch(void *host, struct tl_parcel *parcel, struct tl_handoff *out)
{
    return tl_smtp_pool_fetch(pool_of(host), parcel, out);
}

static void courier_drop(void *host, struct tl_parcel *parcel)
{
    (void)host;
    tl_parcel_free(parcel);
}

struct tl_carrier tl_office_carrier(struct tl_office *office)
{
    static const struct tl_courier courier = {courier_width, courier_pack,  courier_start,
                                              courier_wait,  courier_fetch, courier_drop};

    return (struct tl_carrier){.write = write_message,
                               .hand = hand_message,
                               .document = tl_office_document,
                               .courier = &courier,
                               .wording = office->wording,
                               .host = office};
}
