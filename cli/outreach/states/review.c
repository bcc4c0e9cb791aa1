/* Writes every message for one state, and keeps counsel's approvals of them. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "office_settings/changes.h"
#include "office_settings/checks.h"
#include "office_settings/sender_copy.h"
#include "pipeline/disclosures.h"
#include "pipeline/state_words.h"
#include "records/wording.h"
#include "result/emit.h"
#include "wording/samples.h"
#include "wording/state_blanks.h"
#include "workspace/inside.h"

enum variant { PLAIN, MEDICAL, BARRED, OBSOLETE, VARIANTS };
static const char *const variant_names[VARIANTS] = {"", "hospital debt", "time-barred debt",
                                                    "debt too old to report"};

struct review {
    struct tl_states states;
    struct tl_json *copy; /* lends the sender's texts */
    struct tl_sender sender;
    struct tl_json *own;        /* as tl_disclosure_of takes it */
    struct tl_json *debt;       /* a sample's facts, for the blanks */
    struct tl_wording *wording; /* opened when a message needs it */
};

static enum tl_status reviewing_open(struct review *r, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status;

    *r = (struct review){.copy = NULL};
    status = tl_states_open(&r->states, ws, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &r->states.records, why);
    if (status != TL_OK)
        return status;
    r->copy = tl_settings_copy(r->states.records, TL_COPY_SENDING);
    r->sender = tl_sender_of_copy(r->copy);
    r->debt = tl_sample_state_debt();
    r->own = tl_wording_read(r->states.records);
    tl_json_set(r->own, "states", tl_json_keep(r->states.tree));
    if (r->sender.name == NULL)
        r->sender = tl_sample_sender;
    return TL_OK;
}

static void reviewing_close(struct review *r)
{
    tl_wording_close(r->wording);
    tl_json_free(r->own);
    tl_json_free(r->debt);
    tl_json_free(r->copy);
    tl_json_free(r->states.tree);
}

static struct tl_state_occasion occasion_of(const struct review *r, const char *area)
{
    struct tl_state_occasion o = {.channel = "letter",
                                  .day = tl_today(),
                                  .collector = r->states.collector,
                                  .bought = r->states.buyer,
                                  .first = true,
                                  .overdue = true,
                                  .charged_off = true,
                                  .name = r->sender.name,
                                  .debt = r->debt};

    TL_COPY(o.area, area);
    return o;
}

/* ---- the messages ---- */

static void set_time_bar(const struct review *r, struct tl_json *facts, struct tl_state_occasion *o)
{
    struct tl_due due = {.consumer = true,
                         .collector = o->collector,
                         .bought = o->bought,
                         .barred = true,
                         .obsolete = o->obsolete};
    const char *text;

    TL_COPY(due.area, o->area);
    text = tl_disclosure_of(r->own, &due);
    if (text != NULL)
        tl_json_set(facts, "time_barred_disclosure",
                    tl_disclosure_filled(text, o->name, o->creditor));
    o->barred = !tl_has_own_time_bar(r->own, o->area);
}

static struct tl_json *facts_of(const struct review *r, const char *area,
                                const struct tl_sample *sample, enum variant variant)
{
    struct tl_json *facts = tl_sample_facts(sample);
    struct tl_state_occasion o = occasion_of(r, area);
    struct tl_state_lack lacks;

    o.channel = tl_medium_names[sample->medium];
    o.creditor = tl_json_get_str(facts, "creditor");
    o.first = strncmp(tl_forms[sample->form].step, "validation", 10) == 0 || !o.collector;
    o.confirmation = tl_step_confirms(tl_json_get_str(facts, "step"));
    o.medical = o.hospital = variant == MEDICAL;
    o.barred = variant >= BARRED;
    o.obsolete = variant == OBSOLETE;
    if (o.barred)
        set_time_bar(r, facts, &o);
    tl_json_set(facts, "state_words", tl_state_words(r->states.tree, &o, &lacks));
    tl_json_set_bool(facts, "example", true);
    return facts;
}

static struct tl_json *message_of(const struct review *r, const char *area,
                                  const struct tl_sample *sample, enum variant variant)
{
    struct tl_json *facts = facts_of(r, area, sample, variant);
    struct tl_json *message =
        TL_OBJECT(TL_STR("step", tl_forms[sample->form].step), TL_INT("level", sample->level),
                  TL_STR("channel", tl_medium_names[sample->medium]),
                  TL_STR("language", tl_language_codes[sample->language]),
                  TL_STR("variant", variant_names[variant]));
    struct tl_composed composed;
    struct tl_why fault = {0};

    if (tl_compose(r->wording, facts, NULL, &composed, &fault) == TL_OK) {
        tl_json_set_given(message, "subject", composed.subject);
        tl_json_set_str(message, "text", composed.text);
        tl_composed_free(&composed);
    } else {
        tl_json_set_str(message, "fault", fault.text);
    }
    tl_json_free(facts);
    return message;
}

/* The first letter shows what each kind of debt adds. */
static void add_sample(const struct review *r, const char *area, const struct tl_sample *sample,
                       struct tl_json *messages)
{
    const bool varies =
        sample->medium == TL_BY_LETTER && sample->language == TL_ENGLISH &&
        sample->form == (r->states.collector ? TL_FORM_VALIDATION : TL_FORM_REMINDER_1);

    for (enum variant variant = PLAIN; variant < (varies ? VARIANTS : MEDICAL); variant++) {
        struct tl_json *message = message_of(r, area, sample, variant);
        const struct tl_json *last =
            variant > PLAIN ? tl_json_at(messages, tl_json_count(messages) - 1u) : NULL;

        if (last == NULL || !tl_json_has_str(last, "text", tl_json_get_str(message, "text")))
            tl_json_add(messages, tl_json_keep(message));
        tl_json_free(message);
    }
}

static void add_portal(const struct review *r, const char *area, struct tl_json *messages)
{
    struct tl_state_occasion o = occasion_of(r, area);
    struct tl_state_lack lacks;
    struct tl_json *words;

    o.channel = "portal";
    words = tl_state_words(r->states.tree, &o, &lacks);
    for (size_t language = 0; language < TL_LANGUAGES && words != NULL; language++)
        tl_json_add(
            messages,
            TL_OBJECT(TL_STR("step", "end_of_each_page"), TL_STR("channel", "portal"),
                      TL_STR("language", tl_language_codes[language]),
                      TL_TREE("text", tl_state_words_plain(words, language == TL_SPANISH))));
    tl_json_free(words);
}

/* *out gets what an approval covers: {messages, rows, state_rows}. */
static enum tl_status wording_of(struct review *r, const char *area, struct tl_json **out,
                                 struct tl_why *why)
{
    const struct tl_json *rows = tl_json_get(r->states.tree, "rows");
    char state[TL_AREA_TEXT];
    struct tl_json *messages;
    struct tl_sample sample;

    if (r->wording == NULL) {
        struct tl_json *texts = tl_own_templates(r->states.records);
        const enum tl_status status = tl_wording_open_texts(&r->wording, texts, &r->sender, why);

        tl_json_free(texts);
        if (status != TL_OK)
            return status;
    }
    messages = tl_json_array();
    for (size_t at = 0; tl_sample_at(&at, &sample);)
        if (sample.consumer && sample.third_party == r->states.collector && !sample.full &&
            !sample.barred)
            add_sample(r, area, &sample, messages);
    add_portal(r, area, messages);
    *out = tl_json_object();
    tl_json_set(*out, "messages", messages);
    tl_json_set(*out, "rows", tl_json_keep(tl_json_get(rows, area)));
    if (tl_area_state(state, area))
        tl_json_set(*out, "state_rows", tl_json_keep(tl_json_get(rows, state)));
    return TL_OK;
}

static struct tl_json *digest_of(const struct tl_json *value)
{
    char *text = tl_json_dump_sorted(value);
    struct tl_hash hash;

    tl_hash_plain(&hash, tl_bytes_str(text));
    tl_mem_free(text);
    return tl_json_hex(tl_bytes(hash.b, TL_HASH_BYTES));
}

/* ---- approvals ---- */

/* Their names are the area, a slash and a serial number, so the newest comes last. */
struct history {
    struct tl_json *last;
    int64_t count;
};

static struct history history_of(const struct review *r, const char *area)
{
    struct history h = {NULL, 0};
    struct tl_json *all;
    TL_TEXT(prefix, "%s/", area);

    all = tl_state_items(r->states.records, TL_STATE_APPROVALS, prefix);
    TL_EACH_MEMBER (member, all) {
        tl_json_free(h.last);
        h.last = tl_json_keep(member.value);
        h.count++;
    }
    tl_json_free(all);
    return h;
}

static void mark_changes(const struct tl_json *messages, const struct tl_json *approved)
{
    struct tl_json *known = tl_json_object();

    TL_EACH_ITEM (item, approved) {
        struct tl_json *digest = digest_of(item);

        tl_json_set(known, tl_json_chars(digest), digest);
    }
    TL_EACH_ITEM (each, messages) {
        struct tl_json *message = tl_json_keep(each);
        struct tl_json *digest = digest_of(message);

        tl_json_set_bool(message, "changed", tl_json_get(known, tl_json_chars(digest)) == NULL);
        tl_json_free(digest);
        tl_json_free(message);
    }
    tl_json_free(known);
}

static void set_approval(struct tl_json *place, const struct tl_json *last)
{
    tl_json_set(place, "approval",
                TL_OBJECT(TL_STR("by", tl_json_get_str(last, "by")),
                          TL_INT("at_s", tl_json_get_int(last, "at_s")),
                          TL_BOOL("current", tl_json_has_str(last, "digest",
                                                             tl_json_get_str(place, "digest")))));
    mark_changes(tl_json_get(place, "messages"),
                 tl_json_get(tl_json_get(last, "wording"), "messages"));
}

/* The sending settings may have what is missing, but only the routine can read them. */
static void blame_routine(struct tl_state_lack *lacks, struct tl_records *records, const char *area)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_SENDING);
    char name[TL_AREA_NAME_TEXT];

    if (copy == NULL && lacks->blank != NULL && lacks->blank->of_sender)
        TL_SHORTEN(lacks->text,
                   "%s (%s) requires %s, which the routine reads from your sending "
                   "settings when it first runs",
                   tl_area_name(name, area), area, lacks->blank->what);
    tl_json_free(copy);
}

/* Without `whole`, only a place with an approval gets its messages. */
static enum tl_status fill_place(struct review *r, struct tl_json *place, const char *area,
                                 bool whole, struct tl_why *why)
{
    const struct tl_state_occasion o = occasion_of(r, area);
    const struct history h = history_of(r, area);
    struct tl_state_lack lacks;
    char name[TL_AREA_NAME_TEXT];
    struct tl_json *wording = NULL;
    enum tl_status status = tl_db_status(r->states.records->db, why);

    TL_SET(
        place, TL_STR("area", area), TL_STR("name", tl_area_name(name, area)),
        TL_INT("rows",
               (int64_t)tl_json_count(tl_json_get(tl_json_get(r->states.tree, "rows"), area))),
        TL_TREE("license",
                tl_license_row(area, tl_json_get(tl_json_get(r->states.tree, "licenses"), area))));
    tl_json_free(tl_state_words(r->states.tree, &o, &lacks));
    if (lacks.text[0] != '\0') {
        blame_routine(&lacks, r->states.records, area);
        tl_json_set_str(place, "lacks", lacks.text);
    }
    if (status == TL_OK && (whole || h.last != NULL))
        status = wording_of(r, area, &wording, why);
    if (wording != NULL) {
        tl_json_set(place, "digest", digest_of(wording));
        tl_json_set(place, "messages", tl_json_keep(tl_json_get(wording, "messages")));
    }
    if (wording != NULL && h.last != NULL)
        set_approval(place, h.last);
    tl_json_free(wording);
    tl_json_free(h.last);
    return status;
}

enum tl_status tl_state_review(struct tl_workspace *ws, const char *state, struct tl_json **out,
                               struct tl_why *why)
{
    struct review r = {.copy = NULL};
    struct tl_json *place = tl_json_object();
    char area[TL_AREA_TEXT];
    enum tl_status status = tl_area_typed(area, state, why);

    if (status == TL_OK)
        status = reviewing_open(&r, ws, why);
    if (status == TL_OK)
        status = fill_place(&r, place, area, true, why);
    reviewing_close(&r);
    return tl_give_if_ok(status, place, out);
}

enum tl_status tl_state_approve(struct tl_workspace *ws, const struct tl_state_approval *approval,
                                struct tl_why *why)
{
    struct review r = {.copy = NULL};
    struct tl_json *body = tl_json_object();
    struct tl_json *wording = NULL;
    char area[TL_AREA_TEXT];
    char name[40];
    enum tl_status status = tl_area_typed(area, approval->state, why);

    if (status == TL_OK)
        status = reviewing_open(&r, ws, why);
    if (status == TL_OK)
        status = wording_of(&r, area, &wording, why);
    if (status == TL_OK) {
        const struct history h = history_of(&r, area);

        TL_FORMAT(name, "%s/%06" PRId64, area, h.count);
        tl_json_free(h.last);
        TL_SET(body, TL_STR("by", approval->by), TL_INT("at_s", tl_now_s()),
               TL_TREE("digest", digest_of(wording)));
        tl_json_set(body, "wording", wording);
        status = tl_json_has_str(body, "digest", approval->digest)
                     ? tl_states_keep(&r.states,
                                      &(struct tl_state_item){TL_STATE_APPROVALS, name, body}, why)
                     : tl_why_set(why, TL_ERR_CONFLICT,
                                  "the wording has changed since you opened it; read it again");
    }
    tl_json_free(body);
    reviewing_close(&r);
    return status;
}

/* ---- all places ---- */

#define PLACES_MAX 128u

struct places {
    char area[PLACES_MAX][TL_AREA_TEXT];
    size_t count;
};

static void see_place(struct places *p, const char *key)
{
    struct tl_why ignored = {0};
    TL_TEXT(typed, "%.*s", (int)strcspn(key, "/"), key);

    if (tl_area_typed(p->area[p->count], typed, &ignored) != TL_OK)
        return;
    for (size_t i = 0; i < p->count; i++)
        if (strcmp(p->area[i], p->area[p->count]) == 0)
            return;
    p->count += p->count + 1u < PLACES_MAX;
}

static int by_name(const void *a, const void *b)
{
    char names[2][TL_AREA_NAME_TEXT];

    return strcmp(tl_area_name(names[0], a), tl_area_name(names[1], b));
}

enum tl_status tl_states_overview(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct places p = {.count = 0};
    struct review r;
    enum tl_status status = reviewing_open(&r, ws, why);

    if (status == TL_OK) {
        struct tl_json *approvals = tl_state_items(r.states.records, TL_STATE_APPROVALS, "");

        TL_EACH_MEMBER (member, tl_json_get(r.states.tree, "rows"))
            see_place(&p, member.key);
        TL_EACH_MEMBER (member, tl_json_get(r.states.tree, "licenses"))
            see_place(&p, member.key);
        TL_EACH_MEMBER (member, approvals)
            see_place(&p, member.key);
        tl_json_free(approvals);
    }
    TL_SORT(p.area, p.count, by_name);
    for (size_t i = 0; i < p.count && status == TL_OK; i++) {
        struct tl_json *place = tl_json_object();

        status = fill_place(&r, place, p.area[i], false, why);
        tl_json_add(rows, place);
    }
    reviewing_close(&r);
    return tl_give_if_ok(status, rows, out);
}
