/* Checks the second fact, slows guessing, and keeps debtors' sessions. */
#include "sessions.h"

#include "activity.h"
#include "known.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"

#include <string.h>

#define SEEN_EVERY_S  60 /* noting every request would cost each page a write */
#define DOUBLINGS_MAX 12

/* ---- the second fact ---- */

/* It came by another way than the link, so it is a second fact. */
static bool is_a_letters_code(struct tl_records *records, const struct tl_debtor_link *link,
                              const char *code)
{
    struct tl_debtor_link letter;

    return link->way != TL_WAY_LETTERS && tl_debtor_link_get(records, code, &letter) &&
           letter.way == TL_WAY_LETTERS && !letter.expired && letter.debtor == link->debtor &&
           memcmp(letter.case_id.b, link->case_id.b, TL_ID_BYTES) == 0;
}

/* ---- tries ---- */

#define OF_LINK " WHERE case_id = ? AND debtor = ? AND way = ?"

struct trying {
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_cell cell[5];
};

static void name_link(struct trying *t, const struct tl_debtor_link *link)
{
    t->cell[0] = tl_cell_case(t->hex, &link->case_id);
    t->cell[1] = tl_cell_int(link->debtor);
    t->cell[2] = tl_cell_int(link->way);
}

/* Tries are counted for all links that went one way, so another message gives no more of them, and
 * a stranger who got the emails cannot pause the code of a letter. */
bool tl_tries_add(struct tl_records *records, const struct tl_debtor_link *link)
{
    struct trying t;
    int64_t tries;
    int64_t doublings;

    name_link(&t, link);
    tries = tl_db_number(records->db, "SELECT tries FROM debtor_try" OF_LINK, t.cell, 3, 0) + 1;
    doublings = tries / TL_DEBTOR_TRIES - 1;
    t.cell[3] = tl_cell_int(tries);
    t.cell[4] = tl_cell_int(tries % TL_DEBTOR_TRIES != 0
                                ? 0
                                : tl_now_s() +
                                      ((int64_t)TL_DEBTOR_PAUSE_S
                                       << (doublings < DOUBLINGS_MAX ? doublings : DOUBLINGS_MAX)));
    tl_db_put(records->db,
              "INSERT INTO debtor_try VALUES (?, ?, ?, ?, ?) ON CONFLICT (case_id, debtor, way) DO"
              " UPDATE SET tries = excluded.tries, paused_until_s = excluded.paused_until_s",
              t.cell, 5);
    return t.cell[4].number != 0;
}

bool tl_tries_are_paused(struct tl_records *records, const struct tl_debtor_link *link)
{
    struct trying t;

    name_link(&t, link);
    return tl_db_number(records->db, "SELECT paused_until_s FROM debtor_try" OF_LINK, t.cell, 3,
                        0) > tl_now_s();
}

void tl_tries_clear(struct tl_records *records, const struct tl_debtor_link *link)
{
    struct trying t;

    name_link(&t, link);
    tl_db_put(records->db, "DELETE FROM debtor_try" OF_LINK, t.cell, 3);
}

static enum tl_status usable(const struct tl_debtor_link *link, struct tl_why *why)
{
    if (link->expired)
        return tl_why_set(why, TL_ERR_EXPIRED, "the link has expired");
    return link->paused_until_s == 0 ? TL_OK : tl_why_set(why, TL_ERR_LIMIT, "the link is paused");
}

/* A plan runs for longer than a link, and no message comes while it is kept. */
static void welcome(struct tl_records *records, const struct tl_debtor_link *link,
                    const char *secret)
{
    tl_tries_clear(records, link);
    tl_debtor_link_renew(records, secret);
}

/* One transaction judges and counts, so guesses in parallel gain nothing. */
static enum tl_status judge(struct tl_workspace *ws, const struct tl_debtor_answer *answer,
                            const struct tl_known *known, const struct tl_json *numbers,
                            struct tl_why *why)
{
    struct tl_debtor_link link;
    struct tl_records *records;
    enum tl_status verdict = tl_debtor_records(ws, &records, why);
    enum tl_status status;

    if (verdict != TL_OK)
        return verdict;
    tl_db_begin(records->db);
    verdict =
        tl_debtor_link_get(records, answer->secret, &link) ? usable(&link, why) : TL_ERR_NOT_FOUND;
    if (verdict == TL_OK &&
        ((answer->fact != NULL && tl_known_answers(records, &link, known, numbers, answer->fact)) ||
         is_a_letters_code(records, &link, answer->code)))
        welcome(records, &link, answer->secret);
    else if (verdict == TL_OK)
        verdict = tl_why_set(why, tl_tries_add(records, &link) ? TL_ERR_LIMIT : TL_ERR_DENIED,
                             "the answer is wrong");
    status = tl_records_commit(records->db, why);
    return status != TL_OK ? status : verdict;
}

/* ---- sessions ---- */

static struct tl_json *tree_of(const struct tl_debtor_visitor *who)
{
    struct tl_json *tree = tl_json_object();

    tl_json_set_int(tree, "debtor", who->debtor);
    tl_json_set_str(tree, "message", who->message);
    tl_json_set_str(tree, "name", who->name);
    tl_json_set_str(tree, "language", who->language);
    tl_json_set_str(tree, "area", who->area);
    tl_json_set(tree, "debts", tl_json_hex(tl_bytes(who->debt, who->debts * sizeof *who->debt)));
    tl_json_set(tree, "doubted", tl_json_hex(tl_bytes(who->opening_doubted, who->debts)));
    tl_json_set(tree, "more", tl_json_bool(who->has_more));
    return tree;
}

static bool read_tree(struct tl_debtor_visitor *who, const struct tl_json *tree)
{
    const size_t debts = strlen(tl_json_get_str(tree, "debts")) / (2u * sizeof *who->debt);
    int64_t debtor;

    if (debts == 0 || debts > TL_DEBTOR_DEBTS_MAX ||
        !tl_unhex((uint8_t *)who->debt, debts * sizeof *who->debt,
                  tl_json_get_str(tree, "debts")) ||
        !tl_json_number(tl_json_get(tree, "debtor"), &debtor))
        return false;
    /* A session from before an upgrade has none. */
    if (!tl_unhex(who->opening_doubted, debts, tl_json_get_str(tree, "doubted")))
        (void)memset(who->opening_doubted, 0, debts);
    who->debts = (uint32_t)debts;
    who->case_id = who->debt[0];
    who->debtor = (uint8_t)debtor;
    (void)snprintf(who->message, sizeof who->message, "%s", tl_json_get_str(tree, "message"));
    (void)snprintf(who->name, sizeof who->name, "%s", tl_json_get_str(tree, "name"));
    (void)snprintf(who->language, sizeof who->language, "%s", tl_json_get_str(tree, "language"));
    (void)snprintf(who->area, sizeof who->area, "%s", tl_json_get_str(tree, "area"));
    return tl_json_truth(tl_json_get(tree, "more"), &who->has_more);
}

static struct tl_alias id_of(const struct tl_records *records, const char *session)
{
    return tl_alias_of(records, "debtor session", session);
}

void tl_debtor_session_put(struct tl_records *records, const struct tl_debtor_visitor *who,
                           const char *session)
{
    const int64_t now_s = tl_now_s();
    const struct tl_alias id = id_of(records, session);
    struct tl_json *tree = tree_of(who);
    const struct tl_bytes sealed = tl_sealed_new(records, id.text, tree);
    char hex[2u * TL_ID_BYTES + 1u];

    tl_db_put(records->db, "DELETE FROM debtor_session WHERE made_s < ?",
              (const struct tl_cell[]){tl_cell_int(now_s - TL_DEBTOR_SESSION_S)}, 1);
    tl_db_put(
        records->db, "INSERT INTO debtor_session VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        (const struct tl_cell[]){tl_cell_text(id.text), tl_cell_case(hex, &who->case_id),
                                 tl_cell_int(now_s), tl_cell_int(now_s), tl_cell_blob(sealed)},
        5);
    tl_mem_free((void *)sealed.ptr);
    tl_json_free(tree);
}

static enum tl_status begin_session(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                                    const struct tl_known *known, char session[TL_DEBTOR_SESSION],
                                    struct tl_why *why)
{
    uint8_t random[(TL_DEBTOR_SESSION - 1u) / 2u];
    char deed[TL_DEED_ID_TEXT];
    struct tl_records *records;
    struct tl_alias id;
    const enum tl_status status = tl_debtor_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_random(random, sizeof random);
    tl_hex(session, tl_bytes(random, sizeof random));
    id = id_of(records, session);
    tl_db_begin(records->db);
    tl_debtor_session_put(records, who, session);
    tl_known_keep(records, who, known);
    tl_deed_put(records,
                &(struct tl_deed){.kind = TL_DEED_SIGN_IN,
                                  .ref = id.text,
                                  .case_id = who->case_id,
                                  .debtor = who->debtor,
                                  .message = who->message},
                deed);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_debtor_sign_in(struct tl_workspace *ws, const struct tl_debtor_answer *answer,
                                 char session[TL_DEBTOR_SESSION], struct tl_why *why)
{
    struct tl_debtor_visitor who;
    struct tl_known known;
    struct tl_debtor_link link;
    struct tl_json *numbers;
    enum tl_status status = tl_debtor_link_find(ws, answer->secret, &link, why);

    if (status == TL_OK)
        status = usable(&link, why);
    if (status != TL_OK)
        return status;
    who = (struct tl_debtor_visitor){.case_id = link.case_id, .debtor = link.debtor};
    (void)memcpy(who.message, link.message, sizeof who.message);
    status = tl_known_of_link(ws, &link, &known, why);
    numbers = tl_json_object();
    if (status == TL_OK && link.question == TL_QUESTION_NUMBER)
        status = tl_known_numbers(ws, &link, numbers, why);
    if (status == TL_OK)
        status = judge(ws, answer, &known, numbers, why);
    tl_json_free(numbers);
    if (status == TL_OK)
        status = tl_debtor_find(ws, &who, why);
    if (status == TL_OK)
        status = begin_session(ws, &who, &known, session, why);
    tl_wipe(&who, sizeof who);
    return status == TL_ERR_NOT_FOUND ? TL_ERR_EXPIRED : status;
}

struct finding {
    struct tl_records *records;
    struct tl_alias id;
    struct tl_debtor_visitor *who;
    int64_t seen_s;
    bool found;
};

static bool take_session(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    struct tl_json *tree = tl_sealed_open(f->records, f->id.text, &row->cell[1]);

    f->seen_s = row->cell[0].number;
    f->found = read_tree(f->who, tree);
    tl_json_free(tree);
    return false;
}

enum tl_status tl_debtor_session(struct tl_workspace *ws, const char *session,
                                 struct tl_debtor_visitor *out, struct tl_why *why)
{
    const int64_t now_s = tl_now_s();
    struct finding f = {.who = out};
    enum tl_status status = tl_debtor_records(ws, &f.records, why);

    if (status != TL_OK)
        return status;
    f.id = id_of(f.records, session);
    tl_db_few(
        f.records->db,
        "SELECT seen_s, sealed FROM debtor_session WHERE id = ? AND made_s > ? AND seen_s > ?",
        (const struct tl_cell[]){tl_cell_text(f.id.text), tl_cell_int(now_s - TL_DEBTOR_SESSION_S),
                                 tl_cell_int(now_s - TL_DEBTOR_IDLE_S)},
        3, &(struct tl_db_visitor){take_session, &f});
    if (f.found && f.seen_s <= now_s - SEEN_EVERY_S)
        tl_db_put(f.records->db, "UPDATE debtor_session SET seen_s = ? WHERE id = ?",
                  (const struct tl_cell[]){tl_cell_int(now_s), tl_cell_text(f.id.text)}, 2);
    status = tl_db_status(f.records->db, why);
    return status != TL_OK || f.found ? status
                                      : tl_why_set(why, TL_ERR_NOT_FOUND, "the session has ended");
}

enum tl_status tl_debtor_sign_out(struct tl_workspace *ws, const char *session, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_alias id;
    const enum tl_status status = tl_debtor_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    id = id_of(records, session);
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM debtor_session WHERE id = ?",
              (const struct tl_cell[]){tl_cell_text(id.text)}, 1);
    return tl_records_commit(records->db, why);
}
