/* The checks of the installation, and the button that has the routine try the servers. */
#include "private.h"

#include "doctor/doctor.h"

static const struct {
    const char *state;
    const char *tag;
    const char *tone;
} looks[] = {{"failed", "Failed", "bad"},
             {"warning", "Warning", "warn"},
             {"unchecked", "Not checked", "warn"},
             {"ok", "Fine", "good"},
             {"unused", "Not in use", "plain"}};
#define LOOKS    TL_COUNT(looks)
#define TROUBLES 3u

static struct tl_json *row_of(const struct tl_json *finding, size_t look)
{
    const char *check = tl_json_get_str(finding, "check");

    return TL_OBJECT(TL_TREE("check", strcmp(check, "dns") == 0     ? tl_json_str("DNS")
                                      : strcmp(check, "https") == 0 ? tl_json_str("HTTPS")
                                                                    : tl_say_label(check)),
                     TL_STR("text", tl_json_get_str(finding, "text")),
                     TL_STR("remedy", tl_json_get_str(finding, "remedy")),
                     TL_STR("tag", looks[look].tag), TL_STR("tone", looks[look].tone));
}

/* The worst come first. */
static void fill(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *findings = tl_json_get(result, "findings");
    struct tl_json *lists[2] = {tl_json_array(), tl_json_array()};

    for (size_t look = 0; look < LOOKS; look++)
        TL_EACH_ITEM (finding, findings)
            if (tl_json_has_str(finding, "state", looks[look].state))
                tl_json_add(lists[look >= TROUBLES], row_of(finding, look));
    TL_SET(page->data, TL_BOOL("troubled", tl_json_count(lists[0]) > 0),
           TL_TREE("troubles", lists[0]), TL_TREE("others", lists[1]));
    if (tl_json_get(result, "probed_s") != NULL)
        tl_json_set(page->data, "probed", tl_say_time(tl_json_get_int(result, "probed_s")));
}

void tl_doctor_page(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_doctor_run(page->seat, sink, &why);

    if (tl_page_is_ok(page, status, &why)) {
        fill(page, tl_sink_tree_value(sink));
        tl_page_show(page, "settings/doctor", "Installation");
    }
}

void tl_doctor_post(struct tl_page *page)
{
    if (tl_task_tell(page, TL_DOCTOR_TASK, "", "The checks are done."))
        tl_page_go(page, "/settings/doctor");
    else
        tl_doctor_page(page);
}
