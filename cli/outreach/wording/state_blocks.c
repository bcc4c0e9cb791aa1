#include "private.h"

#include "base/mem.h"
#include "state_blanks.h"

#define TEXT_CHARS_MAX 1600u /* what providers take */
#define OPENING_BLOCKS 2u    /* the greeting, and what the message is about */

/* 12 CFR 1006.34(d)(3)(iv)(A) and its commentary. */
static const char *const see_reverse[TL_LANGUAGES] = {
    "Notice: See reverse side or next page for important information.",
    "Aviso: Consulte el reverso o la página siguiente para obtener información importante."};

struct state_block_placement {
    const struct tl_occasion *o;
    struct tl_json *blocks; /* the template's */
    size_t form;            /* the place of a validation notice's tear-off; or their count */
    struct tl_json *sender;
    struct tl_json *front;
    struct tl_json *end;
    struct tl_state_lack lacks;
};

static struct tl_json *sender_values(const struct tl_sender *sender)
{
    const char *const values[][2] = {{"address", sender->address},
                                     {"phone", sender->phone},
                                     {"hours", sender->hours},
                                     {"contact", sender->contact},
                                     {"email", sender->email}};
    struct tl_json *object = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(values); i++)
        if (values[i][1] != NULL)
            tl_json_set_str(object, values[i][0], values[i][1]);
    return object;
}

static void set_text(struct tl_json *block, const char *text, const struct tl_json *word)
{
    struct tl_json *spans = tl_json_array();
    struct tl_json *span = tl_json_get_bool(word, "bold") ? tl_json_object() : tl_json_str(text);

    if (tl_json_is_object(span))
        tl_json_set_str(span, "bold", text);
    tl_json_add(spans, span);
    tl_json_set(block, "text", spans);
    if (tl_json_get_int(word, "points") > 0)
        tl_json_set_int(block, "points", tl_json_get_int(word, "points"));
}

static struct tl_json *block_of(const char *type, const char *text, const struct tl_json *word)
{
    struct tl_json *block = TL_OBJECT(TL_STR("type", type));

    set_text(block, text, word);
    return block;
}

/* A template prints the time-barred disclosure itself, and it only gets the state's type. */
static bool restyle(const struct state_block_placement *p, const char *text,
                    const struct tl_json *word)
{
    char *wanted = tl_one_line(tl_mem_copy(text, strlen(text)));
    bool found = false;

    for (size_t i = 0; i < tl_json_count(p->blocks) && !found; i++) {
        struct tl_json *block = tl_json_keep(tl_json_at(p->blocks, i));
        struct tl_draft said = {0};

        if (tl_block_is(block, "note") || tl_block_is(block, "paragraph")) {
            tl_spans_plain(&said, tl_json_get(block, "text"));
            tl_draft_add(&said, "");
            found = strstr(tl_one_line(said.text), wanted) != NULL;
        }
        if (found)
            set_text(block, said.text, word);
        tl_mem_free(said.text);
        tl_json_free(block);
    }
    tl_mem_free(wanted);
    return found;
}

/* The front of a validation notice may have no other state disclosure than that of a time bar:
 * 12 CFR 1006.34(d)(3)(iv). */
static void add_text(struct state_block_placement *p, const struct tl_json *word, const char *key)
{
    const bool barred = tl_json_get_bool(word, "barred");
    const bool validation = p->form < tl_json_count(p->blocks);
    const bool front =
        p->o->medium == TL_BY_LETTER && tl_json_get_bool(word, "front") && (barred || !validation);
    struct tl_blank_values filling = {.values[TL_SENDERS_VALUES] = p->sender};
    struct tl_json *text = tl_blanks_fill(tl_json_get_str(word, key), &filling);

    if (filling.missing != NULL)
        tl_state_lacks(&p->lacks, tl_json_get_str(word, "area"), filling.missing->what);
    if (text != NULL && !(barred && restyle(p, tl_json_chars(text), word)))
        tl_json_add(front ? p->front : p->end,
                    block_of(front || barred ? "note" : "paragraph", tl_json_chars(text), word));
    tl_json_free(text);
}

/* A translation is not the state's, so its words follow, unless an English notice does. */
static void add_word(struct state_block_placement *p, const struct tl_json *word)
{
    const bool spanish = p->o->language == TL_SPANISH && tl_json_get(word, "text_es") != NULL;
    const bool alone = p->form < tl_json_count(p->blocks) || p->o->medium == TL_BY_TEXT;

    if (spanish)
        add_text(p, word, "text_es");
    if (!spanish || !alone)
        add_text(p, word, "text");
    if (!spanish && tl_json_get_bool(word, "bilingual"))
        add_text(p, word, "text_es");
}

static struct tl_json *joined(const struct state_block_placement *p)
{
    const size_t count = tl_json_count(p->blocks);
    const size_t at = p->form < count || count < OPENING_BLOCKS ? p->form : OPENING_BLOCKS;
    struct tl_json *all = tl_json_array();

    tl_json_add_range(all, p->blocks, 0, at);
    tl_json_add_range(all, p->front, 0, tl_json_count(p->front));
    if (p->form < count && tl_json_count(p->end) > 0)
        tl_json_add(all, block_of("paragraph", see_reverse[p->o->language], NULL));
    tl_json_add_range(all, p->blocks, at, count);
    tl_json_add_range(all, p->end, 0, tl_json_count(p->end));
    return all;
}

static bool fits_a_text(const struct tl_json *blocks)
{
    char *text = tl_one_line(tl_blocks_plain(blocks));
    size_t chars = 0;

    for (const char *at = text; *at != '\0'; at++)
        chars += ((unsigned char)*at & 0xc0u) != 0x80u;
    tl_mem_free(text);
    return chars <= TEXT_CHARS_MAX;
}

enum tl_status tl_state_blocks_add(struct tl_markup *markup, const struct tl_occasion *o,
                                   struct tl_why *why)
{
    const struct tl_json *words = tl_json_get(o->facts, "state_words");
    struct state_block_placement p = {.o = o, .blocks = markup->blocks};

    TL_SHORTEN(p.lacks.text, "%s", tl_json_get_str(o->facts, "state_lacks"));
    TL_COPY(p.lacks.area, tl_json_get_str(o->facts, "state_lacks_in"));
    if (words != NULL) {
        while (p.form < tl_json_count(p.blocks) &&
               !tl_block_is(tl_json_at(p.blocks, p.form), "tear_off"))
            p.form++;
        p.sender = sender_values(o->sender);
        p.front = tl_json_array();
        p.end = tl_json_array();
        TL_EACH_ITEM (word, words)
            add_word(&p, word);
        markup->blocks = joined(&p);
        tl_json_free(p.blocks);
        tl_json_free(p.sender);
        tl_json_free(p.front);
        tl_json_free(p.end);
        if (o->medium == TL_BY_TEXT && !fits_a_text(markup->blocks))
            return tl_why_set(why, TL_ERR_USAGE, "a text cannot hold all that the state requires");
    }
    return p.lacks.text[0] == '\0' || tl_json_get_bool(o->facts, "example")
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE,
                              p.lacks.area[0] != '\0' ? TL_STATE_LACKS_FIELD : NULL, "%s",
                              p.lacks.text);
}
