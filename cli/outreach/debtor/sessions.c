/* Checks the second fact, slows guessing, and keeps debtors' sessions. */
#include "private.h"

#include "activity.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/today.h"
#include "pipeline/ways.h"
#include "records/labels.h"
#include "records/moves.h"
#include "workspace/inside.h"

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

struct session_trial {
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cell[5];
};

static void name_link(struct session_trial *t, const struct tl_debtor_link *link)
{
    t->cell[0] = tl_cell_case(t->hex, &link->case_id);
    t->cell[1] = tl_cell_int(link->debtor);
    t->cell[2] = tl_cell_int(link->way);
}

/* Tries are counted for all links that went one way, so another message gives no more of them, and
 * a stranger who got the emails cannot pause the code of a letter. */
bool tl_tries_add(struct tl_records *records, const struct tl_debtor_link *link)
{
    struct session_trial t;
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
    struct session_trial t;

    name_link(&t, link);
    return tl_db_number(records->db, "SELECT paused_until_s FROM debtor_try" OF_LINK, t.cell, 3,
                        0) > tl_now_s();
}

void tl_tries_clear(struct tl_records *records, const struct tl_debtor_link *link)
{
    struct session_trial t;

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
                            const struct tl_known_identity *known, const struct tl_json *numbers,
                            struct tl_why *why)
{
    struct tl_debtor_link link;
    struct tl_records *records;
    enum tl_status verdict = tl_workspace_records(ws, &records, why);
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

static struct tl_json *tree_of(const struct tl_admission *by, const struct tl_debtor_visitor *who)
{
    return TL_OBJECT(
        TL_INT("way", by->link.way), TL_STR("recipient", by->link.recipient),
        TL_STR("address", by->link.address), TL_INT("stamp", by->stamp),
        TL_INT("debtor", who->debtor), TL_STR("message", who->message), TL_STR("name", who->name),
        TL_STR("greeted", who->greeted), TL_STR("language", who->language),
        TL_STR("area", who->area),
        TL_TREE("debts", tl_json_hex(tl_bytes(who->debt, who->debts * sizeof *who->debt))),
        TL_TREE("doubted", tl_json_hex(tl_bytes(who->opening_doubted, who->debts))),
        TL_BOOL("more", who->has_more), TL_BOOL("gave_address", by->gave_address));
}

static bool read_tree(struct tl_debtor_visitor *who, const struct tl_json *tree)
{
    const size_t debts = strlen(tl_json_get_str(tree, "debts")) / (2u * sizeof *who->debt);
    int64_t debtor;

    if (debts == 0 || debts > TL_DEBTOR_DEBTS_MAX ||
        !tl_unhex((uint8_t *)who->debt, debts * sizeof *who->debt,
                  tl_json_get_str(tree, "debts")) ||
        !tl_json_number(tl_json_get(tree, "debtor"), &debtor) ||
        !tl_unhex(who->opening_doubted, debts, tl_json_get_str(tree, "doubted")))
        return false;
    who->debts = (uint32_t)debts;
    who->case_id = who->debt[0];
    who->debtor = (uint8_t)debtor;
    TL_COPY(who->message, tl_json_get_str(tree, "message"));
    TL_COPY(who->name, tl_json_get_str(tree, "name"));
    TL_COPY(who->greeted, tl_json_get_str(tree, "greeted"));
    TL_COPY(who->language, tl_json_get_str(tree, "language"));
    TL_COPY(who->area, tl_json_get_str(tree, "area"));
    return tl_json_truth(tl_json_get(tree, "more"), &who->has_more);
}

/* Reads the link by which the visitor came in, as the session has stored it. */
static struct tl_admission admission_of(const struct tl_debtor_visitor *who,
                                        const struct tl_json *tree)
{
    struct tl_admission by = {
        .link = {.case_id = who->case_id,
                 .debtor = who->debtor,
                 .way = (enum tl_way)((uint64_t)tl_json_get_int(tree, "way") % TL_ALL_WAYS)},
        .stamp = tl_json_get_int(tree, "stamp"),
        .gave_address = tl_json_get_bool(tree, "gave_address")};

    (void)memcpy(by.link.message, who->message, sizeof by.link.message);
    TL_COPY(by.link.recipient, tl_json_get_str(tree, "recipient"));
    TL_COPY(by.link.address, tl_json_get_str(tree, "address"));
    return by;
}

static struct tl_alias id_of(const struct tl_records *records, const char *session)
{
    return tl_alias_of(records, "debtor session", session);
}

enum tl_status tl_debtor_admit(struct tl_workspace *ws, struct tl_admission *by,
                               struct tl_debtor_visitor *who, struct tl_why *why)
{
    enum tl_status status;

    *who = (struct tl_debtor_visitor){.case_id = by->link.case_id, .debtor = by->link.debtor};
    (void)memcpy(who->message, by->link.message, sizeof who->message);
    status = tl_debtor_find(ws, who, why);
    return status == TL_OK ? tl_link_stamp(ws, &by->link, who, &by->stamp, why) : status;
}

void tl_debtor_session_put(struct tl_records *records, const struct tl_admission *by,
                           const struct tl_debtor_visitor *who, const char *session)
{
    const int64_t now_s = tl_now_s();
    const struct tl_alias id = id_of(records, session);
    struct tl_json *tree = tree_of(by, who);
    TL_SEALED(sealed, records, id.text, tree);

    tl_db_put(records->db, "DELETE FROM debtor_session WHERE made_s < ?",
              TL_VALUES(now_s - TL_DEBTOR_SESSION_S));
    tl_db_put(records->db,
              "INSERT INTO debtor_session VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(id.text, TL_ID_TEXT(&who->case_id), now_s, now_s, sealed));
    tl_json_free(tree);
}

static enum tl_status begin_session(struct tl_workspace *ws, const struct tl_admission *by,
                                    const struct tl_debtor_visitor *who,
                                    const struct tl_known_identity *known,
                                    char session[TL_DEBTOR_SESSION], struct tl_why *why)
{
    char deed[TL_DEED_ID_TEXT];
    struct tl_records *records;
    struct tl_alias id;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_random_hex(session, (TL_DEBTOR_SESSION - 1u) / 2u);
    id = id_of(records, session);
    tl_db_begin(records->db);
    tl_debtor_session_put(records, by, who, session);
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

/* An ended link's page offers a new one. */
static enum tl_status follow(struct tl_workspace *ws, struct tl_debtor_link *link,
                             struct tl_known_identity *known, struct tl_why *why)
{
    const enum tl_status status = tl_link_follow(ws, link, known, why);
    enum tl_status stored;

    if (status != TL_ERR_EXPIRED)
        return status;
    tl_db_begin(ws->records.db);
    tl_db_put(ws->records.db, "UPDATE debtor_link SET ends_s = ? WHERE id = ?",
              TL_VALUES(TL_LINK_READDRESSED, link->id));
    stored = tl_records_commit(ws->records.db, why);
    return stored != TL_OK ? stored : status;
}

/* `first` is the debt that the message was about, whose number its reader has. */
static enum tl_status check_answer(struct tl_workspace *ws, const struct tl_debtor_answer *answer,
                                   const struct tl_debtor_link *link, const struct tl_id *first,
                                   const struct tl_known_identity *known, struct tl_why *why)
{
    struct tl_json *numbers = tl_json_object();
    enum tl_status status = TL_OK;

    if (link->question == TL_QUESTION_NUMBER) {
        tl_known_add_number(numbers, &ws->records, first);
        status = tl_known_numbers(ws, link, numbers, why);
    }
    if (status == TL_OK)
        status = judge(ws, answer, known, numbers, why);
    tl_json_free(numbers);
    return status;
}

enum tl_status tl_debtor_sign_in(struct tl_workspace *ws, const struct tl_debtor_answer *answer,
                                 char session[TL_DEBTOR_SESSION], struct tl_why *why)
{
    struct tl_debtor_visitor who;
    struct tl_admission by = {.gave_address = false};
    struct tl_known_identity known;
    struct tl_id first;
    enum tl_status status = tl_debtor_link_find(ws, answer->secret, &by.link, why);

    if (status == TL_OK)
        status = usable(&by.link, why);
    if (status != TL_OK)
        return status;
    first = by.link.case_id;
    status = follow(ws, &by.link, &known, why);
    if (status == TL_OK)
        status = check_answer(ws, answer, &by.link, &first, &known, why);
    if (status == TL_OK)
        status = tl_debtor_admit(ws, &by, &who, why);
    if (status == TL_OK)
        status = begin_session(ws, &by, &who, &known, session, why);
    tl_wipe(&who, sizeof who);
    return status == TL_ERR_NOT_FOUND ? TL_ERR_EXPIRED : status;
}

/* ---- each request ---- */

struct session_search {
    struct tl_records *records;
    struct tl_alias id;
    struct tl_debtor_visitor *who;
    struct tl_admission by;
    int64_t seen_s;
    bool found;
};

static void drop_debt(struct tl_debtor_visitor *who, uint32_t place)
{
    who->debts--;
    for (uint32_t i = place; i < who->debts; i++) {
        who->debt[i] = who->debt[i + 1u];
        who->opening_doubted[i] = who->opening_doubted[i + 1u];
    }
    who->case_id = who->debt[0];
}

static enum tl_status find(struct session_search *f, struct tl_workspace *ws, const char *session,
                           struct tl_why *why)
{
    const int64_t now_s = tl_now_s();
    enum tl_status status = tl_workspace_records(ws, &f->records, why);

    if (status != TL_OK)
        return status;
    f->id = id_of(f->records, session);
    TL_FIRST_ROW (row, f->records->db,
                  "SELECT seen_s, sealed FROM debtor_session WHERE id = ? AND made_s > ? AND "
                  "seen_s > ?",
                  TL_VALUES(f->id.text, now_s - TL_DEBTOR_SESSION_S, now_s - TL_DEBTOR_IDLE_S)) {
        struct tl_json *tree = tl_sealed_open(f->records, f->id.text, tl_row_cell(row, "sealed"));

        f->seen_s = tl_row_int(row, "seen_s");
        f->found = read_tree(f->who, tree);
        for (uint32_t i = f->found ? f->who->debts : 0; i-- > 0;)
            if (tl_moved_since(f->records, f->id.text, &f->who->debt[i]))
                drop_debt(f->who, i);
        f->found = f->found && f->who->debts > 0;
        if (f->found)
            f->by = admission_of(f->who, tree);
        tl_json_free(tree);
    }
    if (f->found && f->seen_s <= now_s - SEEN_EVERY_S)
        tl_db_put(f->records->db, "UPDATE debtor_session SET seen_s = ? WHERE id = ?",
                  TL_VALUES(now_s, f->id.text));
    status = tl_db_status(f->records->db, why);
    return status != TL_OK || f->found ? status
                                       : tl_why_set(why, TL_ERR_NOT_FOUND, "the session has ended");
}

enum tl_status tl_debtor_session(struct tl_workspace *ws, const char *session,
                                 struct tl_debtor_visitor *out, struct tl_why *why)
{
    return find(&(struct session_search){.who = out}, ws, session, why);
}

/* A session gains no debt this way, because its second fact was for those that it has. */
static enum tl_status admit_again(struct session_search *f, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    struct tl_debtor_visitor *now = tl_mem_new(1, sizeof *now);
    struct tl_admission by = f->by;
    struct tl_known_identity known;
    enum tl_status status;

    status = tl_link_follow(ws, &by.link, &known, why);
    if (status == TL_ERR_EXPIRED && by.gave_address) {
        by.link.address[0] = by.link.message[0] = '\0';
        status = tl_link_follow(ws, &by.link, &known, why);
        (void)memcpy(by.link.message, f->who->message, sizeof by.link.message);
    }
    if (status == TL_OK)
        status = tl_debtor_admit(ws, &by, now, why);
    for (uint32_t i = status == TL_OK ? f->who->debts : 0; i-- > 0;)
        if (!tl_id_is_among(&f->who->debt[i], now->debt, now->debts))
            drop_debt(f->who, i);
    tl_mem_free_wiped(now, sizeof *now);
    if (status == TL_OK && f->who->debts == 0)
        return TL_ERR_EXPIRED;
    return status == TL_OK ? tl_link_stamp(ws, &f->by.link, f->who, &f->by.stamp, why) : status;
}

static enum tl_status store_again(const struct session_search *f, struct tl_why *why)
{
    struct tl_json *tree = tree_of(&f->by, f->who);
    TL_SEALED(sealed, f->records, f->id.text, tree);

    tl_db_begin(f->records->db);
    tl_db_put(f->records->db, "UPDATE debtor_session SET case_id = ?, sealed = ? WHERE id = ?",
              TL_VALUES(TL_ID_TEXT(&f->who->case_id), sealed, f->id.text));
    tl_json_free(tree);
    return tl_records_commit(f->records->db, why);
}

enum tl_status tl_debtor_session_check(struct tl_workspace *ws, const char *session,
                                       struct tl_debtor_visitor *who, struct tl_why *why)
{
    struct session_search f = {.who = who};
    int64_t stamp = 0;
    enum tl_status status = find(&f, ws, session, why);

    if (status == TL_OK)
        status = tl_link_stamp(ws, &f.by.link, who, &stamp, why);
    if (status == TL_OK && stamp == f.by.stamp)
        return TL_OK;
    if (status == TL_OK)
        status = admit_again(&f, ws, why);
    if (status == TL_OK)
        return store_again(&f, why);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_EXPIRED)
        return status;
    status = tl_debtor_sign_out(ws, session, why);
    return status == TL_OK ? tl_why_set(why, TL_ERR_EXPIRED, "the session has ended") : status;
}

enum tl_status tl_debtor_session_gave(struct tl_workspace *ws, const char *session,
                                      const char *kind, struct tl_why *why)
{
    static const char *const kinds[] = {[TL_AT_STREET] = "address",
                                        [TL_AT_PHONE] = "phone",
                                        [TL_AT_EMAIL] = "email",
                                        [TL_AT_DEVICE] = ""};
    struct session_search f = {.who = tl_mem_new(1, sizeof *f.who)};
    enum tl_status status = find(&f, ws, session, why);

    if (status == TL_OK && strcmp(kind, kinds[tl_ways[f.by.link.way].address]) == 0) {
        f.by.gave_address = true;
        status = store_again(&f, why);
    }
    tl_mem_free_wiped(f.who, sizeof *f.who);
    return status;
}

enum tl_status tl_debtor_sign_out(struct tl_workspace *ws, const char *session, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_alias id;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    id = id_of(records, session);
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM debtor_session WHERE id = ?", TL_VALUES(id.text));
    return tl_records_commit(records->db, why);
}
