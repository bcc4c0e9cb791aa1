/* Plays conversations about a made-up debt. */
#include "private.h"

#include "ruling.h"

#include "base/mem.h"

const struct tl_menu tl_trial_menu = {.installments = {3, 6, 12, 24},
                                      .installment_count = 4,
                                      .steps = 1u << TL_STEP_WEEK | 1u << TL_STEP_FORTNIGHT |
                                               1u << TL_STEP_MONTH,
                                      .smallest_minor = 2500,
                                      .first_within_days = 30,
                                      .grace_days = 5,
                                      .misses = 2,
                                      .moves = 3,
                                      .move_days = 14,
                                      .tries = 3,
                                      .settle_percent = 75,
                                      .settle_after_days = 90,
                                      .pause_days = 30};

void tl_trial_offers(struct tl_offers *out, int64_t owed_minor, int32_t today,
                     enum tl_terms_kind agreed)
{
    const int32_t until_on = today + tl_trial_menu.first_within_days;
    const int64_t settle_minor = (owed_minor * tl_trial_menu.settle_percent + 99) / 100;

    tl_offers_within(
        out,
        &(struct tl_menu_limits){
            .menu = &tl_trial_menu,
            .closed = agreed == TL_TERMS_SETTLEMENT ? TL_MENU_RUNNING : TL_MENU_OPEN,
            .on = today,
            .owed_minor = owed_minor,
            .first_until_on = until_on,
            .plans = true,
            .settle_minor = agreed != TL_TERMS_PLAN && settle_minor < owed_minor ? settle_minor : 0,
            .settle_until_on = until_on});
    out->change = agreed == TL_TERMS_PLAN;
}

static struct tl_talk *talk_named(struct tl_trial_talks *talks, const char *name)
{
    if (talks->places == NULL)
        talks->places = tl_json_object();
    if (tl_json_get(talks->places, name) == NULL) {
        talks->item = tl_mem_grow(talks->item, &talks->cap, talks->count + 1u, sizeof *talks->item);
        talks->item[talks->count] = (struct tl_talk){.stage = TL_TALK_IDLE};
        tl_json_set_int(talks->places, name, (int64_t)talks->count++);
    }
    return &talks->item[tl_json_get_int(talks->places, name)];
}

/* "plan 75.00 month 2027-03-15", after `before`; NULL if there are no terms. */
static struct tl_json *terms_text(const char *before, const struct tl_terms *terms, bool dated)
{
    static const char *const kinds[] = {"", "plan", "promise", "settlement"};
    const bool plan = terms->kind == TL_TERMS_PLAN;
    char text[160];

    TL_FORMAT(text, "%s%s%s %" PRId64 ".%02" PRId64 "%s%s%s%s", before,
              before[0] != '\0' ? " " : "", kinds[terms->kind], terms->amount_minor / 100,
              terms->amount_minor % 100, plan ? " " : "",
              plan ? tl_name_of(&tl_step_names, terms->step) : "", dated ? " " : "",
              dated ? TL_DATE(terms->on) : "");
    if (terms->extras.down_minor != 0)
        TL_FORMAT_INTO(text + strlen(text), sizeof text - strlen(text),
                       " down %" PRId64 ".%02" PRId64 " then %s", terms->extras.down_minor / 100,
                       terms->extras.down_minor % 100, TL_DATE(terms->extras.then_on));
    if (terms->extras.second_day != 0)
        TL_FORMAT_INTO(text + strlen(text), sizeof text - strlen(text), " and day %u",
                       terms->extras.second_day);
    return terms->kind != TL_TERMS_NONE ? tl_json_str(text) : NULL;
}

void tl_trial_talks_step(struct tl_trial_talks *talks, const char *name, struct tl_talk_turn turn,
                         struct tl_json *row)
{
    struct tl_talk alone = {.stage = TL_TALK_IDLE};
    struct tl_talk *talk = name[0] != '\0' ? talk_named(talks, name) : &alone;
    char *own = tl_ruling_own_text(NULL, turn.text);
    struct tl_offers menu;
    struct tl_talk_reply reply;

    tl_trial_offers(&menu, talks->owed_minor, turn.today, talk->agreed.kind);
    turn.text = own;
    turn.saw_last = true;
    reply = tl_talk_step(talk, &turn,
                         &(struct tl_talk_debt){.menu = &menu,
                                                .promise_until_on = menu.closed == TL_MENU_OPEN
                                                                        ? menu.first_until_on
                                                                        : TL_DATE_NONE});
    tl_mem_free(own);
    if (reply.corrects && (turn.said & TL_INTENTS_ACTING & ~TL_TALK_MISREAD) == 0)
        tl_json_set_str(row, "acts", "");
    if (reply.move >= TL_MOVE_OFFER && reply.move <= TL_MOVE_PROPOSE)
        tl_json_set(row, "reply", terms_text(tl_move_words[reply.move], &reply.terms, true));
    else if (reply.move != TL_MOVE_NONE)
        tl_json_set_str(row, "reply", tl_move_words[reply.move]);
    tl_json_set(row, "agreed",
                terms_text("", &talk->agreed, talk->agreed.kind != TL_TERMS_SETTLEMENT));
    if (reply.move != TL_MOVE_NONE || (reply.needs_person && !turn.intents->is_protected))
        tl_json_set_bool(row, "handed_over", reply.needs_person);
}

void tl_trial_talks_fini(struct tl_trial_talks *talks)
{
    tl_json_free(talks->places);
    tl_mem_free(talks->item);
}
