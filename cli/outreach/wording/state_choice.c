#include "state_choice.h"

#include "base/draft.h"
#include "base/mem.h"

#include "base/ascii.h"
#include "tl/entry.h"

static bool says_yes(const struct tl_json *row, const char *key)
{
    return tl_json_has_str(row, key, "yes");
}

static bool has_expired(const struct tl_json *license, int32_t day)
{
    int32_t until_on;

    return tl_date_parse(tl_bytes_str(tl_json_get_str(license, "until_on")), &until_on) &&
           until_on < day;
}

bool tl_license_in_force(const struct tl_json *license, int32_t day)
{
    int32_t from_on;

    return tl_date_parse(tl_bytes_str(tl_json_get_str(license, "from_on")), &from_on) &&
           from_on <= day && !has_expired(license, day);
}

static bool is_for_time_bar(const struct tl_json *row, const struct tl_state_occasion *o)
{
    return o->barred &&
           tl_has_word(tl_json_get_str(row, "when"), o->obsolete ? "obsolete" : "barred");
}

static bool binds(const struct tl_json *row, const struct tl_state_occasion *o)
{
    const char *product = tl_json_get_str(row, "product");

    if (says_yes(row, "off") || (strcmp(product, "medical") == 0 && !o->medical) ||
        (strcmp(product, "hospital") == 0 && !o->hospital))
        return false;
    if (tl_json_has_str(row, "binds", "buyers"))
        return o->bought || (o->resold && o->collector && is_for_time_bar(row, o));
    if (tl_json_has_str(row, "binds", "creditors"))
        return !o->collector;
    if (tl_json_has_str(row, "binds", "agencies"))
        return o->collector && !o->bought;
    return o->collector || tl_json_has_str(row, "binds", "everybody");
}

static bool is_due(const struct tl_json *row, const struct tl_state_occasion *o)
{
    const char *when = tl_json_get_str(row, "when");
    const char *channels = tl_json_get_str(row, "channels");

    if (o->exported && tl_json_has_str(row, "exported", "no"))
        return false;
    if (channels[0] == '\0')
        channels = is_for_time_bar(row, o) ? "letter email text" : "letter email";
    return tl_has_word(channels, o->channel) &&
           (tl_has_word(when, "every") || (o->first && tl_has_word(when, "first")) ||
            (o->moved && tl_has_word(when, "moved")) ||
            (o->overdue && tl_has_word(when, "overdue")) ||
            (o->first && o->charged_off && tl_has_word(when, "charged_off")) ||
            (o->confirmation && tl_has_word(when, "confirmation")) || is_for_time_bar(row, o));
}

static const char *time_bar_in(const struct tl_json *states, const char *area,
                               const struct tl_state_occasion *o)
{
    const struct tl_json *rows = tl_json_get(tl_json_get(states, "rows"), area);
    const char *text = "";

    TL_EACH_ITEM (row, rows) {
        if (!binds(row, o) || !is_for_time_bar(row, o))
            continue;
        if (tl_json_get_str(row, "text")[0] != '\0')
            return tl_json_get_str(row, "text");
        text = NULL;
    }
    return text;
}

const char *tl_state_time_bar(const struct tl_json *states, const struct tl_state_occasion *o)
{
    const char *text = time_bar_in(states, o->area, o);
    char state[TL_AREA_TEXT];

    return text != NULL && text[0] == '\0' && tl_area_state(state, o->area)
               ? time_bar_in(states, state, o)
               : text;
}

static bool has_rows(const struct tl_json *rows, const char *when)
{
    TL_EACH_ITEM (row, rows)
        if (!says_yes(row, "off") && tl_has_word(tl_json_get_str(row, "when"), when))
            return true;
    return false;
}

bool tl_state_has_rows(const struct tl_json *states, const char *area, const char *when)
{
    const struct tl_json *rows = tl_json_get(states, "rows");
    char state[TL_AREA_TEXT];

    return has_rows(tl_json_get(rows, area), when) ||
           (tl_area_state(state, area) && has_rows(tl_json_get(rows, state), when));
}

/* ---- the words ---- */

struct state_choice {
    const struct tl_json *states;
    const struct tl_state_occasion *o;
    struct tl_json *names;
    struct tl_json *words;
    struct tl_state_lack *lacks;
};

static struct tl_json *word_of(const struct tl_json *row, const struct tl_state_occasion *o,
                               struct tl_blank_values *filling)
{
    struct tl_json *word = TL_OBJECT(
        TL_STR("id", tl_json_get_str(row, "id")), TL_STR("area", tl_json_get_str(row, "area")),
        TL_TREE("text", tl_blanks_fill(tl_json_get_str(row, "text"), filling)));

    TL_SET(word, TL_TREE("text_es", tl_blanks_fill(tl_json_get_str(row, "text_es"), filling)),
           TL_INT("points", strtol(tl_json_get_str(row, "points"), NULL, 10)),
           TL_BOOL("bold", says_yes(row, "bold")), TL_BOOL("bilingual", says_yes(row, "bilingual")),
           TL_BOOL("front", tl_json_has_str(row, "place", "front")),
           TL_BOOL("barred", is_for_time_bar(row, o)),
           TL_BOOL("of_debt", tl_blanks_name_debt(tl_json_get_str(row, "text"))));
    return word;
}

static void add_row(struct state_choice *c, const struct tl_json *row,
                    const struct tl_json *license)
{
    const char *area = tl_json_get_str(row, "area");
    const bool in_force = tl_license_in_force(license, c->o->day);
    const bool unlicensed =
        !in_force &&
        (says_yes(row, "licensed") || strstr(tl_json_get_str(row, "text"), "{license}") != NULL);
    struct tl_blank_values filling = {
        {c->names, c->o->debt, license, tl_json_get(c->states, "sender")},
        .keeps_senders = c->o->keeps_senders};
    struct tl_json *word;
    TL_EMPTY_TEXT(what);

    if (tl_json_get_str(row, "text")[0] == '\0') {
        tl_text_set(&what, "the wording of the row %s", tl_json_get_str(row, "id"));
        if (!is_for_time_bar(row, c->o) || time_bar_in(c->states, area, c->o) == NULL)
            tl_state_lacks(c->lacks, area, what);
        return;
    }
    if (c->o->keeps_senders) /* the sender's settings are newer than their copy */
        filling.values[TL_SENDERS_VALUES] = NULL;
    word = word_of(row, c->o, &filling);
    if (c->o->never_waits && (filling.missing != NULL || unlicensed)) {
        tl_json_free(word);
        return;
    }
    if (filling.missing != NULL)
        tl_state_lacks_blank(c->lacks, area, filling.missing);
    if (unlicensed)
        tl_state_lacks(c->lacks, area, "a license in force");
    c->words = c->words != NULL ? c->words : tl_json_array();
    tl_json_add(c->words, word);
}

static bool depends_on_kind(const struct tl_json *row, struct tl_state_occasion o)
{
    if (!o.any_kind || o.never_waits || binds(row, &o))
        return false;
    o.medical = o.hospital = true;
    return binds(row, &o) && is_due(row, &o);
}

static void lack_kind(struct tl_state_lack *lacks, const char *area)
{
    char name[TL_AREA_NAME_TEXT];

    TL_SHORTEN(lacks->text,
               "%s requires words for medical debts, and the kind of debt is not known: "
               "enter that with Answer for missing facts",
               tl_area_name(name, area));
    lacks->of_kind = true;
}

static void add_area(struct state_choice *c, const char *area)
{
    const struct tl_json *rows = tl_json_get(tl_json_get(c->states, "rows"), area);
    const struct tl_json *license = tl_json_get(tl_json_get(c->states, "licenses"), area);

    if (c->o->collector && has_expired(license, c->o->day))
        tl_state_lacks(c->lacks, area, "the renewal of your expired license");
    TL_EACH_ITEM (row, rows)
        if (binds(row, c->o) && is_due(row, c->o))
            add_row(c, row, license);
        else if (c->lacks->text[0] == '\0' && depends_on_kind(row, *c->o))
            lack_kind(c->lacks, area);
}

struct tl_json *tl_state_words(const struct tl_json *states, const struct tl_state_occasion *o,
                               struct tl_state_lack *lacks)
{
    struct state_choice c = {states, o, tl_json_object(), NULL, lacks};
    char state[TL_AREA_TEXT];

    *lacks = (struct tl_state_lack){.blank = NULL};
    tl_json_set_str(c.names, "collector", o->name != NULL ? o->name : "this company");
    tl_json_set_str(c.names, "creditor", o->creditor != NULL ? o->creditor : "the creditor");
    if (tl_area_state(state, o->area))
        add_area(&c, state);
    add_area(&c, o->area);
    tl_json_free(c.names);
    return c.words;
}

static void add_paragraph(struct tl_draft *to, const char *text)
{
    tl_draft_add(to, to->len > 0 && text[0] != '\0' ? "\n\n" : "");
    tl_draft_add(to, text);
}

struct tl_json *tl_state_words_plain(const struct tl_json *words, bool spanish)
{
    struct tl_draft all = {0};
    struct tl_json *text;

    TL_EACH_ITEM (word, words) {
        if (spanish || tl_json_get_bool(word, "bilingual"))
            add_paragraph(&all, tl_json_get_str(word, "text_es"));
        add_paragraph(&all, tl_json_get_str(word, "text"));
    }
    text = all.len > 0 ? tl_json_str(all.text) : NULL;
    tl_mem_free(all.text);
    return text;
}
