/* Where the member may collect, what is blocked, and the decision to adopt state rule tables. */
#include "private.h"

#include "pages/areas.h"
#include "pages/today/today.h"
#include "wording/state_areas.h"

#include "tl/state_tables.h"

#define HERE "/settings/state-rules"

static struct tl_json *rule_words(const struct tl_json *row)
{
    const char *product = tl_json_get_str(row, "product");
    struct tl_json *words = tl_json_object();

    if (tl_json_get(row, "needed") != NULL)
        tl_json_set_str(words, "says",
                        tl_json_get_int(row, "needed") != 0 ? "Collectors need a license or bond."
                                                            : "Collectors need no license.");
    else if (tl_json_get(row, "years") != NULL)
        tl_json_set(words, "says",
                    tl_say("%" PRId64 " years to sue.", tl_json_get_int(row, "years")));
    else
        tl_json_set(words, "says", tl_say_sentence(tl_json_get_str(row, "says")));
    tl_json_set_filled(words, "product", product);
    if (tl_json_get_str(row, "reviewed")[0] != '\0')
        tl_json_share(words, row, "reviewed");
    tl_json_share(words, row, "source opened");
    return words;
}

static struct tl_json *flag_of(const struct tl_json *row, const char *key)
{
    struct tl_json *flags = tl_json_object();

    if (tl_json_get(row, key) != NULL)
        tl_json_set_bool(flags, tl_json_get_str(row, key), true);
    return flags;
}

static struct tl_json *place_words(struct tl_page *page, const struct tl_json *place)
{
    const struct tl_json *rows = tl_json_get(place, "rows");
    const struct tl_json *agencies = tl_json_get(place, "agencies");
    struct tl_json *words = tl_json_object();
    struct tl_json *rules = tl_json_array();
    struct tl_json *names = tl_json_array();

    TL_EACH_ITEM (row, rows)
        tl_json_add(rules, rule_words(row));
    for (size_t i = 0; i < tl_json_count(agencies); i++)
        tl_json_add(names, tl_say("%s%s", i > 0 ? ", " : "",
                                  tl_page_member(page, tl_json_chars(tl_json_at(agencies, i)))));
    tl_json_share(words, place, "state name adopted");
    TL_SET(words, TL_TREE("own", flag_of(place, "collect")),
           TL_TREE("agency", flag_of(place, "place")), TL_TREE("offer", flag_of(place, "offer")),
           TL_BOOL("offered", tl_json_get(place, "offer") != NULL),
           TL_TREE("waiting", tl_desk_count(tl_json_get_int(place, "blocked"), "debt", "debts")),
           TL_TREE("agencies", names), TL_TREE("rules", rules));
    return words;
}

/* Those with blocked debts come first. */
static void set_places(struct tl_page *page, const struct tl_json *places)
{
    struct tl_json *shown = tl_json_array();
    int64_t offered = 0;
    int64_t rows = 0;
    int64_t unopened = 0;

    for (int blocked = 1; blocked >= 0; blocked--)
        TL_EACH_ITEM (place, places)
            if ((tl_json_get_int(place, "blocked") > 0) == blocked)
                tl_json_add(shown, place_words(page, place));
    TL_EACH_ITEM (item, places) {
        if (!tl_json_has_str(item, "offer", "adds"))
            continue;
        offered++;
        rows += tl_json_get_int(item, "unreviewed");
        unopened += tl_json_get_int(item, "unopened");
    }
    TL_SET(page->data, TL_TREE("places", shown),
           TL_TREE("addable", tl_desk_count(offered, "table", "tables")),
           TL_TREE("unreviewed", tl_say_number(rows)),
           TL_TREE("unopened", tl_say_number(unopened)));
}

static struct tl_json *proposal_words(const struct tl_json *proposal)
{
    const struct tl_json *states = tl_json_get(proposal, "states");
    struct tl_json *words = tl_json_object();
    struct tl_json *names = tl_json_array();
    char name[TL_AREA_NAME_TEXT];

    for (size_t i = 0; i < tl_json_count(states); i++)
        tl_json_add(names, tl_say("%s%s", i > 0 ? ", " : "",
                                  tl_area_name(name, tl_json_chars(tl_json_at(states, i)))));
    tl_json_share(words, proposal, "change shipped accepts_unreviewed approved approvals quorum");
    tl_json_set(words, "tables",
                tl_say_count(tl_json_get_int(proposal, "tables"), "table", "tables"));
    tl_json_set(words, "names", names);
    return words;
}

static void show(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *proposals = tl_json_get(result, "proposals");
    const struct tl_json *survey = tl_desk_survey(page);
    struct tl_json *shown = tl_json_array();

    TL_EACH_ITEM (proposal, proposals)
        tl_json_add(shown, proposal_words(proposal));
    tl_json_set(page->data, "proposals", shown);
    set_places(page, tl_json_get(result, "places"));
    if (survey != NULL)
        tl_desk_add_outgoing(page, survey);
    if (tl_last_change_set(page, "last", TL_SETTING_TASK, "state-tables"))
        tl_page_show(page, "settings/state-rules", "Where you may collect");
}

void tl_state_rules_page(struct tl_page *page)
{
    const struct tl_json *result =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_state_tables, NULL) : NULL;

    if (result != NULL)
        show(page, result);
}

/* The server has no key that governs, so the routine proposes or approves. */
void tl_state_rules_post(struct tl_page *page)
{
    const char *change = tl_page_value(page, "change");
    const char *state = tl_page_value(page, "state");

    if (tl_page_value(page, "accept") == NULL || (change == NULL && state == NULL)) {
        tl_page_error(page, "accept", "first confirm that no lawyer has reviewed these tables");
    } else if (tl_task_tell(page, change != NULL ? "state-approval" : "state-tables",
                            change != NULL ? change : state, "Done.")) {
        tl_page_go(page, HERE);
        return;
    }
    tl_state_rules_page(page);
}
