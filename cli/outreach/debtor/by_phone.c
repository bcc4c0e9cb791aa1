/* Finds the debtors who have a phone number, and checks a second fact from its keypad. */
#include "by_phone.h"

#include "addressee.h"
#include "private.h"

#include "base/ascii.h"
#include "base/today.h"
#include "pipeline/due.h"
#include "records/labels.h"
#include "records/moves.h"
#include "search/terms.h"
#include "workspace/inside.h"

#include "tl/search.h"

#define CANDIDATES_MAX    32u /* each costs a read of the vault, and the caller waits */
#define INDEX_STEP        100u
#define NUMBER_DIGITS_MIN 4u

struct candidate {
    struct tl_debtor_link link;
    struct tl_hash family;
    bool has_number; /* still, in the vault */
    bool may_hear;
    bool owes;
    bool right;
};

struct caller_check {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    const struct tl_keyed_answer *answer;
    struct tl_alias number;
    struct candidate one[CANDIDATES_MAX];
    size_t count;
};

/* ---- whose number it is ---- */

static void add(struct caller_check *c, struct tl_debtor_link link)
{
    for (size_t i = 0; i < c->count; i++)
        if (c->one[i].link.debtor == link.debtor &&
            memcmp(c->one[i].link.case_id.b, link.case_id.b, TL_ID_BYTES) == 0)
            return;
    link.way = TL_WAY_CALLS_IN;
    if (c->count < CANDIDATES_MAX)
        c->one[c->count++] = (struct candidate){.link = link};
}

/* case_id, debtor, message */
static void take_candidate(struct caller_check *c, const struct tl_db_row *row)
{
    struct tl_debtor_link link = {.debtor = (uint8_t)(row->cell[1].number % TL_DEBTORS_MAX)};

    tl_cell_copy(link.message, sizeof link.message, &row->cell[2]);
    if (tl_cell_to_case(&link.case_id, &row->cell[0]) &&
        tl_move_stand_in(c->records, link.message, &link.case_id))
        add(c, link);
}

/* The search index also knows the numbers of those who got only letters or email. */
static void find_candidates(struct caller_check *c)
{
    struct tl_search_terms terms;
    char term[TL_TERM_TEXT];

    TL_FEW_ROWS (
        row, c->records->db,
        "SELECT case_id, debtor, id FROM message WHERE address = ? AND state NOT IN ('test',"
        " 'unsent') ORDER BY time_s DESC LIMIT 16",
        TL_VALUES(c->number.text))
        take_candidate(c, row);
    tl_terms_of_query(&terms, c->answer->number);
    if (terms.count == 1) {
        tl_term_hash(term, c->records, &terms.term[0]);
        TL_FEW_ROWS (row, c->records->db,
                     "SELECT case_id, 0 AS debtor, '' AS message FROM search_term WHERE term = ?"
                     " ORDER BY case_id LIMIT 16",
                     TL_VALUES(term))
            take_candidate(c, row);
    }
    tl_wipe(&terms, sizeof terms);
}

/* ---- whether the answer is theirs ---- */

struct caller_matcher {
    const char *digits;
    bool found;
};

/* A keypad has no letters. */
static void match_digits(struct caller_matcher *m, const char *number)
{
    const char *typed = m->digits;

    for (; *number != '\0'; number++)
        if (tl_is_digit((uint8_t)*number) && (*typed == '\0' || *typed++ != *number))
            return;
    m->found = m->found || (*typed == '\0' && strlen(m->digits) >= NUMBER_DIGITS_MIN);
}

static enum tl_status check_answer(const struct caller_check *c, struct candidate *one,
                                   const struct tl_known_identity *known, struct tl_why *why)
{
    struct caller_matcher m = {c->answer->digits, false};
    struct tl_json *numbers = tl_json_object();
    enum tl_status status = TL_OK;
    char date[11] = "";

    if (strlen(m.digits) == 8)
        TL_FORMAT(date, "%.4s-%.2s-%.2s", m.digits + 4, m.digits, m.digits + 2);
    if (one->link.question == TL_QUESTION_NUMBER) {
        status = tl_known_numbers(c->ws, &one->link, numbers, why);
        TL_EACH_MEMBER (member, numbers)
            match_digits(&m, member.key);
    } else {
        m.found = tl_known_answers(c->records, &one->link, known, numbers,
                                   one->link.question == TL_QUESTION_BIRTH_DATE ? date : m.digits);
    }
    one->right = m.found;
    tl_json_free(numbers);
    return status;
}

/* A collector's first words about a debt start the term for its validation notice, so a machine
 * does not say them. */
static void read_debt(const struct caller_check *c, struct candidate *one)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due = tl_due_add_case(&list, c->book, &one->link.case_id);

    one->may_hear = due != NULL && !due->untold;
    one->owes = due != NULL && due->sums.owed_minor > 0;
    tl_due_free(&list);
}

static enum tl_status read_candidate(struct caller_check *c, struct candidate *one,
                                     struct tl_why *why)
{
    struct tl_work_person person = {.name = ""};
    enum tl_status status =
        tl_debtor_person(c->ws, &one->link.case_id, one->link.debtor, &person, why);

    for (uint8_t i = 1; status == TL_OK && person.joint[0] != '\0' && i < TL_DEBTORS_MAX; i++)
        add(c, (struct tl_debtor_link){.case_id = one->link.case_id, .debtor = i});
    one->has_number = status == TL_OK &&
                      strcmp(tl_address_alias(c->records, person.phone).text, c->number.text) == 0;
    if (one->has_number) {
        const struct tl_known_identity known = tl_known_of(c->records, &person);

        one->family = person.family;
        tl_link_address(&one->link, c->records, &person, &c->number);
        one->link.question = tl_debtor_question_of(&person);
        read_debt(c, one);
        if (one->link.question == c->answer->question)
            status = check_answer(c, one, &known, why);
    }
    tl_wipe(&person, sizeof person);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* NULL: the answer does not single out one person.  People who share a phone know each other's ZIP
 * code. */
static const struct candidate *choose(const struct caller_check *c)
{
    const struct candidate *end = c->one + c->count;
    const struct candidate *chosen = NULL;

    for (const struct candidate *one = c->one; one < end; one++)
        if (one->right && one->may_hear && (chosen == NULL || (one->owes && !chosen->owes)))
            chosen = one;
    for (const struct candidate *one = c->one; one < end && chosen != NULL; one++) {
        const bool rivals =
            one->right || (one->has_number && c->answer->question == TL_QUESTION_POSTCODE);

        if (rivals && !tl_hash_eq(&one->family, &chosen->family))
            return NULL;
        if (one->right && tl_tries_are_paused(c->records, &one->link))
            return NULL;
    }
    return chosen;
}

/* The time at which this answer first came, or 0 if it is new.  It is stored as an event that
 * nobody need read. */
static int64_t note_answer(const struct caller_check *c)
{
    const struct tl_alias id = tl_alias_of(c->records, "keyed answer", c->answer->key);
    const struct tl_cell cells[] = {tl_cell_text(id.text), tl_cell_int(TL_INBOUND_AUTOMATIC),
                                    tl_cell_int(TL_WAY_CALLS_IN), tl_cell_int(tl_now_s()),
                                    tl_cell_int(tl_now_s())};

    if (tl_db_run(c->records->db,
                  "INSERT INTO inbound VALUES (?, ?, ?, '', '', '', ?, ?, 1, NULL) ON CONFLICT DO"
                  " NOTHING",
                  cells, 5) == 1)
        return 0;
    return tl_db_number(c->records->db, "SELECT time_s FROM inbound WHERE id = ?", cells, 1, 1);
}

/* One transaction judges and counts, so guesses in parallel gain nothing.  A signed request has no
 * time, so an old one that is played again must not sign in. */
static const struct candidate *judge(const struct caller_check *c)
{
    const int64_t first_s = note_answer(c);
    const struct candidate *chosen = choose(c);

    if (first_s != 0)
        return tl_now_s() - first_s < TL_DEBTOR_IDLE_S ? chosen : NULL;
    for (const struct candidate *one = c->one; one < c->one + c->count; one++) {
        if (one->link.question != c->answer->question)
            continue;
        if (chosen != NULL && one->right)
            tl_tries_clear(c->records, &one->link);
        else if (chosen == NULL && !tl_tries_are_paused(c->records, &one->link))
            (void)tl_tries_add(c->records, &one->link);
    }
    return chosen;
}

static enum tl_status begin(const struct caller_check *c, const struct tl_debtor_link *link,
                            const char *session, struct tl_why *why)
{
    struct tl_admission by = {.link = *link};
    struct tl_debtor_visitor who;
    struct tl_known_identity known;
    enum tl_status status = tl_link_follow(c->ws, &by.link, &known, why);

    if (status == TL_OK)
        status = tl_debtor_admit(c->ws, &by, &who, why);
    if (status == TL_OK) {
        tl_db_begin(c->records->db);
        tl_debtor_session_put(c->records, &by, &who, session);
        status = tl_records_commit(c->records->db, why);
    }
    tl_wipe(&who, sizeof who);
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_EXPIRED ? TL_ERR_DENIED : status;
}

/* The node is asked first, so that an outage sounds the same from every number. */
static enum tl_status prepare(struct caller_check *c, struct tl_why *why)
{
    enum tl_status status = tl_workspace_reach(c->ws, why);
    bool more;

    /* An index that is behind only sends the caller to a person. */
    if (status == TL_OK)
        (void)(tl_search_catch_up(c->ws, INDEX_STEP, &more, &(struct tl_why){0}) == TL_OK);
    if (status == TL_OK)
        status = tl_workspace_book(c->ws, &c->book, why);
    if (status == TL_OK)
        status = tl_workspace_records(c->ws, &c->records, why);
    return status;
}

enum tl_status tl_debtor_sign_in_by_phone(struct tl_workspace *ws,
                                          const struct tl_keyed_answer *answer, const char *session,
                                          struct tl_why *why)
{
    struct caller_check c = {.ws = ws, .answer = answer};
    const struct candidate *chosen;
    enum tl_status status = prepare(&c, why);

    if (status != TL_OK)
        return status;
    c.number = tl_address_alias(c.records, answer->number);
    find_candidates(&c);
    status = tl_db_status(c.records->db, why);
    for (size_t i = 0; i < c.count && status == TL_OK; i++)
        status = read_candidate(&c, &c.one[i], why);
    if (status == TL_OK)
        status = tl_casebook_status(c.book, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(c.records->db);
    chosen = judge(&c);
    status = tl_records_commit(c.records->db, why);
    if (status != TL_OK)
        return status;
    return chosen != NULL ? begin(&c, &chosen->link, session, why)
                          : tl_why_set(why, TL_ERR_DENIED, "the caller is not confirmed");
}
