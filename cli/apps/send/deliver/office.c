/* Opens the settings, the templates and the connections. */
#include "office.h"

#include "base/mem.h"
#include "call/owner.h"
#include "records/wording.h"
#include "setup/settings_text.h"
#include "workspace/inside.h"

static enum tl_status complete_sender(struct tl_office *office, struct tl_why *why)
{
    struct tl_send_settings *settings = &office->settings;
    struct tl_own_zone zone;
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(office->ws, &records, why);

    if (status == TL_OK)
        status = tl_wording_note_sender(records, tl_sender_stated(&settings->sender), why);
    if (status != TL_OK)
        return status;
    zone = tl_send_settings_zone(settings, records);
    tl_own_zone_use(zone);
    settings->rules.zone_unknown = !zone.known;
    office->letterhead = tl_sender_complete(&settings->sender, records);
    office->brand = tl_brand_read(records);
    settings->sender.brand = settings->letters.style.brand = &office->brand;
    if (settings->email.from_name == NULL)
        settings->email.from_name = settings->sender.name;
    if (settings->sender.name == NULL && tl_db_status(records->db, NULL) == TL_OK)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' lacks 'name' in the section 'sender'",
                          settings->fields.doc.name);
    return tl_db_status(records->db, why);
}

enum tl_status tl_office_open(struct tl_office *office, const struct tl_call *call, bool as_owner,
                              struct tl_why *why)
{
    struct tl_send_settings *settings = &office->settings;
    char path[TL_PATH_MAX];
    enum tl_status status = tl_send_settings_path(path, call, why);

    *office = (struct tl_office){.ws = call->ws};
    if (status == TL_OK)
        status = tl_send_settings_open(settings, path, why);
    if (status != TL_OK)
        return status;
    status = tl_workspace_identity(call->ws, why); /* while root can still read its own key */
    if (status == TL_OK && as_owner)
        status = tl_owner_follow(settings->fields.folder, why);
    if (status == TL_OK)
        status = complete_sender(office, why);
    if (status == TL_OK)
        status = tl_wording_open(&office->wording, settings->templates, &settings->sender, why);
    office->pool = tl_smtp_pool_new(&settings->email);
    office->maker = tl_pdf_maker_new(&settings->letters.style);
    return status;
}

void tl_office_close(struct tl_office *office)
{
    tl_letter_batch_cancel(office->batch);
    tl_composed_free(&office->composed);
    tl_mem_free(office->email);
    tl_mem_free(office->letter_text);
    tl_smtp_pool_free(office->pool);
    if (office->smtp != NULL)
        tl_smtp_free(office->smtp);
    if (office->maker != NULL)
        tl_pdf_maker_free(office->maker);
    if (office->wording != NULL)
        tl_wording_close(office->wording);
    tl_json_free(office->letterhead);
    tl_brand_free(&office->brand);
    tl_send_settings_close(&office->settings);
}
