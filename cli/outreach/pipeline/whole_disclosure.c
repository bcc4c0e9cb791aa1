/* Joins what a state and its city require of a call or page about a time-barred debt. */
#include "disclosures.h"

#include "state_words.h"

#include "base/draft.h"
#include "base/mem.h"

static void add_line(struct tl_draft *all, const char *text)
{
    if (text[0] == '\0' || (all->len > 0 && strstr(all->text, text) != NULL))
        return;
    tl_draft_add(all, all->len > 0 ? "\n" : "");
    tl_draft_add(all, text);
}

struct tl_json *tl_disclosure_whole(const struct tl_json *wording, const struct tl_due *due,
                                    const struct tl_disclosure_names *names)
{
    const char *form = tl_disclosure_of(wording, due);
    struct tl_json *text =
        tl_disclosure_filled(form != NULL ? form : "", names->collector, names->creditor);
    struct tl_state_occasion o = tl_state_occasion_of(due);
    struct tl_state_lack lacks;
    struct tl_draft all = {0};
    struct tl_json *words;

    add_line(&all, tl_json_chars(text));
    tl_json_free(text);
    if (names->area != NULL && names->area[0] != '\0')
        TL_COPY(o.area, names->area);
    o.channel = "letter";
    o.barred = !tl_has_own_time_bar(wording, o.area);
    o.name = names->collector;
    o.creditor = names->creditor;
    words = tl_state_words(tl_json_get(wording, "states"), &o, &lacks);
    TL_EACH_ITEM (word, words)
        if (tl_json_get_bool(word, "barred"))
            add_line(&all, tl_json_get_str(word, "text"));
    tl_json_free(words);
    text = all.len > 0 ? tl_json_str(all.text) : NULL;
    tl_mem_free(all.text);
    return text;
}
