/* Words the stops that the library foresees. */
#include "stops.h"

#include "base/today.h"
#include "dry_run/stops_ahead.h"
#include "office_settings/alerts.h"
#include "office_settings/forms.h"
#include "workspace/inside.h"

static bool nobody_is_told(struct tl_page *page)
{
    char address[TL_ALERT_ADDRESS];
    struct tl_json *values = NULL;
    struct tl_why ignored = {0};
    const bool nobody = (page->can & TL_CAN_MANAGE) != 0 &&
                        tl_setting_form_values(page->ws, tl_setting_form_named("alerts"), "",
                                               &values, &ignored) == TL_OK &&
                        tl_json_has_str(values, "staff", "") &&
                        !tl_alerts_default(page->ws, address);

    tl_json_free(values);
    return nobody;
}

static struct tl_json *banner_of(const struct tl_page *page, const struct tl_json *stop)
{
    const bool by_file = tl_json_has_str(stop, "page", "/money");
    const bool manages = (page->can & TL_CAN_MANAGE) != 0;

    return TL_OBJECT(
        TL_STR("text", tl_json_get_str(stop, "text")),
        TL_STR("action", tl_json_get_str(stop, "action")),
        TL_STR("link", manages || (by_file && (page->can & TL_CAN_BOOKKEEP) != 0)
                           ? tl_json_get_str(stop, "page")
                           : ""),
        TL_BOOL("urgent", tl_json_get_bool(stop, "near") || tl_json_get_bool(stop, "begun")));
}

void tl_stops_set(struct tl_page *page)
{
    struct tl_records *records;
    struct tl_why ignored = {0};
    struct tl_json *stops;
    struct tl_json *banners;

    if (tl_workspace_records(page->ws, &records, &ignored) != TL_OK)
        return;
    stops = tl_stops_ahead(records, tl_today());
    banners = tl_json_array();
    TL_EACH_ITEM (stop, stops)
        tl_json_add(banners, banner_of(page, stop));
    tl_json_set(page->data, "stops", banners);
    tl_json_set_bool(page->data, "untold", tl_json_count(stops) > 0 && nobody_is_told(page));
    tl_json_free(stops);
}
