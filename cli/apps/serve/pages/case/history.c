/* Words the timeline of a case or customer. */
#include "case.h"

#include "base/moment.h"

#define FIRST_PAGE 20u
#define LONG_WORDS 280u /* bytes; longer words are folded */

static void set_icon(struct tl_json *item, const struct tl_json *event)
{
    static const char *const looks[][3] = {
        {"message", "letter", "plain"},   {"call", "phone", "plain"},  {"money", "money", "good"},
        {"deal", "check", "good"},        {"step", "clock", "plain"},  {"agency", "swap", "info"},
        {"protection", "shield", "warn"}, {"problem", "alert", "bad"}, {"note", "note", "plain"},
        {"document", "folder", "plain"}};
    const char *topic = tl_json_get_str(event, "topic");
    bool ours;

    tl_json_set_str(item, "icon", "info");
    tl_json_set_str(item, "tone", "plain");
    for (size_t i = 0; i < TL_COUNT(looks); i++) {
        if (strcmp(looks[i][0], topic) == 0) {
            tl_json_set_str(item, "icon", looks[i][1]);
            tl_json_set_str(item, "tone", looks[i][2]);
        }
    }
    if (tl_json_truth(tl_json_get(event, "ours"), &ours) && !ours) {
        tl_json_set_str(item, "icon", "text");
        tl_json_set_str(item, "tone", "info");
    }
}

/* A time is the one on the customer's clock, which is what the law looks at. */
static struct tl_json *when_of(const struct tl_json *event)
{
    struct tl_json *day = tl_say_date(tl_json_get(event, "date"));
    struct tl_json *clock;
    struct tl_json *both;
    struct tl_moment moment;

    if (day == NULL || tl_moment_read(tl_bytes_str(tl_json_get_str(event, "at")), &moment) != TL_OK)
        return day;
    clock = tl_say_minute(tl_moment_minute(&moment));
    both = tl_say("%s, %s", tl_json_chars(day), tl_json_chars(clock));
    tl_json_free(day);
    tl_json_free(clock);
    return both;
}

/* A policy's citation can also be the reason for one of its own steps. */
static bool cites_law(const char *citation)
{
    return strstr(citation, "CFR") != NULL || strstr(citation, "U.S.C") != NULL ||
           strstr(citation, "USC") != NULL || strstr(citation, "§") != NULL;
}

struct tl_json *tl_case_event(struct tl_page *page, const struct tl_json *event)
{
    static const char *const plain[] = {"title", "detail",  "reason", "date",
                                        "void",  "subject", "words",  "ours"};
    const char *by = tl_json_get(event, "person") != NULL
                         ? tl_json_get_str(event, "person")
                         : tl_page_member(page, tl_json_get_str(event, "member"));
    const char *citation = tl_json_get_str(event, "citation");
    struct tl_json *item = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(plain); i++)
        tl_json_share_given(item, event, plain[i]);
    if (tl_json_get_bool(tl_json_get(page->data, "head"), "cites") || !cites_law(citation))
        tl_json_set(item, "citation", tl_say_sentence(citation));
    set_icon(item, event);
    tl_json_set(item, "when", when_of(event));
    tl_json_set_bool(item, "folded", strlen(tl_json_get_str(event, "words")) > LONG_WORDS);
    if (strcmp(tl_json_get_str(event, "kind"), "decision") == 0)
        tl_json_set_str(item, "by", "Automatic");
    else if (by[0] != '\0')
        tl_json_set(item, "by", tl_say("By %s", by));
    if (tl_json_get(event, "leaf") != NULL) {
        tl_json_set(item, "record", tl_say("%" PRId64, tl_json_get_int(event, "leaf")));
        tl_json_set(item, "proof",
                    tl_say("/cases/%s/proof/%" PRId64, tl_json_get_str(event, "case"),
                           tl_json_get_int(event, "leaf")));
    }
    return item;
}

static struct tl_json *link_to(const struct tl_open_case *c, const char *path, uint8_t part,
                               size_t skip)
{
    char number[24];
    struct tl_json *link;
    struct tl_json *place;

    TL_FORMAT(number, "%zu", skip);
    link = TL_LINK(path, "from", c->from, "show",
                   part != TL_STORY_EVENTS ? tl_story_part_words.at[part] : NULL, "skip",
                   skip != 0 ? number : NULL);
    place = tl_say("%s#history", tl_json_chars(link));
    tl_json_free(link);
    return place;
}

static struct tl_json *parts_of(const struct tl_open_case *c, const char *path, uint8_t current)
{
    static const struct {
        const char *title;
        uint8_t part;
    } choices[] = {{"Events", TL_STORY_EVENTS},
                   {"Contacts", TL_STORY_MESSAGES},
                   {"Money", TL_STORY_MONEY},
                   {"Full record", TL_STORY_EVERYTHING}};
    struct tl_json *parts = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(choices); i++)
        tl_json_add(parts,
                    TL_OBJECT(TL_STR("title", choices[i].title),
                              TL_TREE("link", link_to(c, path, choices[i].part, 0)),
                              TL_STR("current", choices[i].part == current ? "true" : "false")));
    return parts;
}

static struct tl_json *items_of(const struct tl_open_case *c, const struct tl_json *events,
                                bool customer)
{
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (event, events) {
        struct tl_json *item = tl_case_event(c->page, event);

        if (customer && tl_json_get_int(c->standing, "cases") > 1) {
            tl_json_set(item, "of_case", tl_case_number(event));
            tl_json_set(item, "case_link", tl_say("/cases/%s", tl_json_get_str(event, "case")));
        }
        if (tl_json_get(event, "words") != NULL)
            tl_page_saw(c->page, tl_json_get_str(event, "case"));
        tl_json_add(items, item);
    }
    return items;
}

bool tl_case_history(const struct tl_open_case *c, const char *path, bool customer)
{
    const char *show = tl_page_value(c->page, "show");
    struct tl_story_request request = {.name.name = c->id,
                                       .customer = customer,
                                       .purpose = tl_case_purpose(c->page, "notes"),
                                       .offset = (size_t)tl_page_number(c->page, "skip", 0)};
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_why why = {0};
    uint8_t part = 0;
    enum tl_status status;

    if (show == NULL || !tl_name_find(&tl_story_part_words, tl_bytes_str(show), &part))
        part = TL_STORY_EVENTS;
    request.part = (enum tl_story_part)part;
    request.limit = request.offset == 0 && part == TL_STORY_EVENTS ? FIRST_PAGE : TL_PAGE_ROWS;
    status = tl_case_story(c->page->ws, &request, sink, &why);
    if (status == TL_OK) {
        const struct tl_json *events = tl_json_get(tl_sink_tree_value(sink), "events");
        struct tl_json *history = TL_OBJECT(TL_TREE("parts", parts_of(c, path, part)),
                                            TL_BOOL("has_events", tl_json_count(events) > 0),
                                            TL_TREE("events", items_of(c, events, customer)));

        if (tl_json_get_bool(tl_sink_tree_value(sink), "more"))
            tl_json_set(history, "older", link_to(c, path, part, request.offset + request.limit));
        if (request.offset != 0)
            tl_json_set(history, "newest", link_to(c, path, part, 0));
        tl_json_set_bool(history, "proofs",
                         part == TL_STORY_EVERYTHING || part == TL_STORY_MAIN ||
                             part == TL_STORY_DECISIONS);
        tl_json_set(c->page->data, "history", history);
    }
    return tl_page_is_ok(c->page, status, &why);
}
