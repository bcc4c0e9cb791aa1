/* Writes messages from the routine's copy of the settings. */
#include "rehearsal.h"

#include "rules.h"

#include "base/mem.h"
#include "office_settings/checks.h"
#include "office_settings/sender_copy.h"
#include "workspace/inside.h"

enum tl_status tl_rehearsal_open(struct tl_rehearsal *r, struct tl_workspace *ws,
                                 struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *texts;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    r->copy = tl_settings_copy(records, TL_COPY_SENDING);
    r->sender = tl_sender_of_copy(r->copy);
    r->brand = tl_brand_read(records);
    r->sender.brand = &r->brand;
    status = tl_db_status(records->db, why);
    if (status != TL_OK)
        return status;
    if (r->copy == NULL)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the routine has not run yet, so your sending settings are not known; "
                          "start it, and try again");
    if (!tl_send_rules_take(&r->rules, tl_json_get(r->copy, "rules")) || r->sender.name == NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "messages need the name of your business");
    r->rules.name = r->sender.name;
    texts = tl_settings_copy(records, TL_COPY_TEMPLATES);
    status = tl_wording_open_copy(&r->wording, texts, &r->sender, why);
    tl_json_free(texts);
    return status;
}

void tl_rehearsal_close(struct tl_rehearsal *r)
{
    tl_composed_free(&r->composed);
    tl_wording_close(r->wording);
    tl_brand_free(&r->brand);
    tl_json_free(r->copy);
}

enum tl_status tl_rehearsal_compose(struct tl_rehearsal *r, const struct tl_json *facts,
                                    struct tl_why *why)
{
    const struct tl_opt_out_ways ways = {
        .address = tl_json_get_chars(
            r->copy, tl_json_get_str(r->copy, "reply_to")[0] != '\0' ? "reply_to" : "from")};
    enum tl_status status;
    char *html;

    tl_composed_free(&r->composed);
    r->composed = (struct tl_composed){.language = NULL};
    status = tl_compose(r->wording, facts, &ways, &r->composed, why);
    html = r->composed.html;
    if (html != NULL)
        r->composed.html = tl_brand_embed(&r->brand, html);
    tl_mem_free(html);
    return status;
}
