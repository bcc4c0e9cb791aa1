/* Gathers what surrounds every page: its title, what was typed, and what the last form did. */
#include "visit.h"
#include "words.h"

#define ONCE_BYTES 12u

static struct tl_json *typed_of(const struct tl_visit *visit)
{
    struct tl_json *typed = tl_json_object();

    TL_EACH_MEMBER (member, visit->target.query)
        if (strstr(member.key, "password") == NULL)
            tl_json_set(typed, member.key, tl_json_keep(tl_json_at(member.value, 0)));
    TL_EACH_MEMBER (member, visit->form)
        if (strstr(member.key, "password") == NULL)
            tl_json_set(typed, member.key, tl_json_keep(tl_json_at(member.value, 0)));
    return typed;
}

/* A page runs several operations, and each may warn of the same thing. */
static void add_warnings(struct tl_json *to, const struct tl_json *warnings)
{
    for (size_t i = 0; i < tl_json_count(warnings) && tl_json_count(to) < TL_PAGE_ROWS; i++) {
        struct tl_json *text = tl_say_sentence(tl_json_chars(tl_json_at(warnings, i)));
        size_t at = 0;

        while (at < tl_json_count(to) &&
               strcmp(tl_json_chars(tl_json_at(to, at)), tl_json_chars(text)) != 0)
            at++;
        if (at == tl_json_count(to))
            tl_json_add(to, tl_json_keep(text));
        tl_json_free(text);
    }
}

static void add_sentences(struct tl_json *layout, struct tl_visit *visit)
{
    /* A progress page is gone before anybody has read it. */
    struct tl_json *left =
        visit->waits ? NULL : tl_outcomes_take(visit->web->outcomes, visit->session);
    struct tl_json *warnings = tl_json_array();

    tl_json_merge(layout, left);
    tl_json_merge(layout, visit->says);
    add_warnings(warnings, tl_json_get(left, "warnings"));
    add_warnings(warnings, visit->warnings);
    tl_json_set(layout, "warnings", warnings);
    tl_json_free(left);
}

struct tl_json *tl_visit_layout(struct tl_page *page, const char *title)
{
    struct tl_visit *visit = page->visit;
    struct tl_json *layout = tl_json_object();
    const struct tl_json *first_try = tl_json_at(tl_json_get(visit->form, "once"), 0);
    uint8_t once[ONCE_BYTES];

    tl_random(once, sizeof once);
    add_sentences(layout, visit);
    tl_json_set_str(layout, "title", title);
    tl_json_set_str(layout, "style", tl_page_style(visit->web->templates)->link);
    /* After an outage the form must repeat its first try, which may still become final. */
    tl_json_set(layout, "once",
                visit->code == 503 && first_try != NULL ? tl_json_keep(first_try)
                                                        : tl_json_hex(tl_bytes(once, sizeof once)));
    tl_json_set(layout, "typed", typed_of(visit));
    visit->web->config.pages->gate->layout(page, layout);
    return layout;
}
