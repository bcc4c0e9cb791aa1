#include "state_words.h"

#include "state_debt.h"
#include "workspace/creditor.h"

/* Only a collector's first message is known, so any of a creditor's may be the first. */
struct tl_state_occasion tl_state_occasion_of(const struct tl_due *due)
{
    struct tl_state_occasion o = {.collector = due->collector,
                                  .bought = due->bought,
                                  .first = due->validation || due->untold || !due->collector,
                                  .overdue = tl_due_is_overdue(due),
                                  .barred = due->barred,
                                  .obsolete = due->obsolete,
                                  .medical = due->medical,
                                  .hospital = due->hospital,
                                  .any_kind = due->any_kind,
                                  .resold = due->resold};

    TL_COPY(o.area, due->area);
    return o;
}

bool tl_step_confirms(const char *step)
{
    return strcmp(step, "agreement") == 0;
}

bool tl_has_own_time_bar(const struct tl_json *wording, const char *area)
{
    char state[TL_AREA_TEXT];

    (void)tl_area_state(state, area);
    return tl_json_get(wording, area) != NULL || tl_json_get(wording, state) != NULL;
}

void tl_state_occasion_at(struct tl_state_occasion *o, const struct tl_due *due,
                          const struct tl_work_person *person)
{
    if (person != NULL)
        tl_area_of_address(o->area, &(struct tl_postal_place){person->state, person->postcode,
                                                              person->country, due->area});
}

/* Which messages went to which address is not kept, so the words for a move stay. */
static struct tl_state_occasion occasion_of(const struct tl_outgoing *o, const struct tl_due *due,
                                            const struct tl_work_person *person)
{
    struct tl_state_occasion occasion = tl_state_occasion_of(due);

    tl_state_occasion_at(&occasion, due, person);
    occasion.moved =
        !occasion.first &&
        tl_state_has_rows(tl_json_get(o->wording, "states"), occasion.area, "moved") &&
        (strncmp(occasion.area, due->area, 5) != 0 || tl_state_debt_moved(o->book, due));
    occasion.confirmation =
        due->writing >= TL_WRITING_PLAN && due->writing <= TL_WRITING_SETTLEMENT;
    occasion.channel = tl_ways[o->request.way].word;
    occasion.day = o->day;
    occasion.keeps_senders = o->automatic;
    occasion.exported = !o->automatic;
    occasion.name = tl_json_get_chars(o->wording, "name");
    occasion.barred = occasion.barred && !tl_has_own_time_bar(o->wording, occasion.area);
    return occasion;
}

static struct tl_json *words_of(const struct tl_outgoing *o, struct tl_state_occasion occasion,
                                const struct tl_state_message *m, struct tl_state_lack *lacks)
{
    const struct tl_json *states = tl_json_get(o->wording, "states");
    struct tl_json *debt = tl_state_debt(m->due, m->person, occasion.creditor);
    struct tl_json *words;

    occasion.charged_off = occasion.first && occasion.collector &&
                           tl_state_has_rows(states, occasion.area, "charged_off") &&
                           tl_state_debt_charge_off(debt, o->book, m->due, m->person);
    /* Only a whole message needs the name, and the node is busy while steps are checked. */
    if (m->row != NULL && occasion.confirmation && occasion.collector &&
        tl_state_has_rows(states, occasion.area, "confirmation"))
        tl_state_debt_employee(debt, o, m->due);
    occasion.debt = debt;
    words = tl_state_words(states, &occasion, lacks);
    tl_json_free(debt);
    return words;
}

bool tl_outgoing_lacks_state(const struct tl_outgoing *o, const struct tl_due *due,
                             const struct tl_work_person *person, struct tl_state_lack *lacks)
{
    if (!due->consumer)
        return false;
    tl_json_free(words_of(o, occasion_of(o, due, person),
                          &(struct tl_state_message){due, person, NULL}, lacks));
    return lacks->text[0] != '\0';
}

struct tl_reason tl_state_lack_code(const char *area)
{
    return tl_reason_about(area[0] != '\0' ? TL_DELAY_STATE_LACKS : TL_DELAY_OTHER,
                           tl_bytes_str(area));
}

void tl_outgoing_state_column(const struct tl_outgoing *o, struct tl_json *row,
                              const struct tl_outgoing_place *first)
{
    const struct tl_due *due = tl_outgoing_due(o, first->step);
    struct tl_state_occasion occasion;
    struct tl_state_lack lacks;
    struct tl_json *words;
    struct tl_json *others;

    if (!due->consumer || o->automatic)
        return;
    occasion = occasion_of(o, due, &tl_outgoing_to(o, first->step)->person);
    occasion.creditor = tl_json_get_chars(row, "creditor");
    /* One of the other debts may be. */
    occasion.overdue = occasion.overdue || tl_json_get_str(row, "others")[0] != '\0';
    words = words_of(o, occasion,
                     &(struct tl_state_message){due, &tl_outgoing_to(o, first->step)->person, NULL},
                     &lacks);
    others = tl_json_array();
    TL_EACH_ITEM (word, words)
        if (strstr(tl_json_get_str(row, "time_barred_disclosure"), tl_json_get_str(word, "text")) ==
            NULL)
            tl_json_add(others, tl_json_keep(word));
    tl_json_set(row, "state_disclosures", tl_state_words_plain(others, false));
    tl_json_free(others);
    tl_json_free(words);
}

static bool names_debt(const struct tl_json *words)
{
    TL_EACH_ITEM (word, words)
        if (tl_json_get_bool(word, "of_debt"))
            return true;
    return false;
}

struct wording {
    struct tl_state_occasion occasion;
    struct tl_json *words;
    struct tl_state_lack lacks;
};

/* A row with facts of a debt is repeated for each further debt that the message names. */
static void add_debt(struct tl_outgoing *o, struct wording *w, const struct tl_due *due)
{
    struct tl_json *creditor =
        tl_creditor_name(o->ws, &due->case_id, due->owner, tl_json_get(o->wording, "name"));
    struct tl_state_occasion occasion = w->occasion;
    struct tl_work_person person;
    struct tl_state_lack lacks = {.blank = NULL};
    struct tl_json *words = NULL;
    struct tl_why why = {0};

    occasion.creditor = tl_json_chars(creditor);
    if (tl_outgoing_read_if_any(o, &due->case_id, &person, &why) == TL_OK)
        words = words_of(o, occasion, &(struct tl_state_message){due, &person, NULL}, &lacks);
    else
        TL_SHORTEN(lacks.text, "the vault: %s", why.text);
    TL_EACH_ITEM (word, words)
        if (tl_json_get_bool(word, "of_debt"))
            tl_json_add(w->words, tl_json_keep(word));
    if (w->lacks.text[0] == '\0')
        w->lacks = lacks;
    tl_wipe(&person, sizeof person);
    tl_json_free(words);
    tl_json_free(creditor);
}

static void set_words(struct tl_outgoing *o, struct tl_json *facts,
                      const struct tl_state_occasion *occasion, const struct tl_state_message *m)
{
    struct wording w = {.occasion = *occasion};

    w.words = words_of(o, *occasion, m, &w.lacks);
    for (size_t i = 0; m->row != NULL && i < m->row->tolds && names_debt(w.words); i++)
        if (memcmp(&m->row->told[i].due.case_id, &m->due->case_id, sizeof m->due->case_id) != 0)
            add_debt(o, &w, &m->row->told[i].due);
    tl_json_set(facts, "state_words", w.words);
    if (w.lacks.text[0] != '\0') {
        tl_json_set_str(facts, "state_lacks", w.lacks.text);
        tl_json_set_str(facts, "state_lacks_in", w.lacks.area);
    }
}

void tl_outgoing_state_facts(struct tl_outgoing *o, struct tl_json *facts,
                             const struct tl_state_message *message)
{
    struct tl_state_occasion occasion;

    if (!message->due->consumer)
        return;
    occasion = occasion_of(o, message->due, message->person);
    occasion.channel = tl_json_get_str(facts, "channel");
    occasion.keeps_senders = true;
    occasion.exported = false;
    occasion.creditor = tl_json_get_chars(facts, "creditor");
    occasion.first = occasion.first || tl_json_has_str(facts, "step", "validation_copy");
    occasion.confirmation = tl_step_confirms(tl_json_get_str(facts, "step"));
    for (size_t i = 0; message->row != NULL && i < message->row->tolds; i++) {
        const struct tl_due *told = &message->row->told[i].due;

        occasion.overdue = occasion.overdue || tl_due_is_overdue(told);
        occasion.medical = occasion.medical || told->medical;
        occasion.hospital = occasion.hospital || told->hospital;
        if (told->barred && !occasion.barred && !tl_has_own_time_bar(o->wording, occasion.area)) {
            occasion.barred = true;
            occasion.obsolete = told->obsolete;
        }
    }
    set_words(o, facts, &occasion, message);
}
