/* Looks every open debtor up again, and ties each to other members' debts by a shared key. */
#include "act.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/tell.h"
#include "people/consumer_facts.h"
#include "people/follow.h"
#include "people/questions.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"

#include "tl/file.h"

#define KEY_HEAD "tallystick-person-key-1 "

static const struct tl_column columns[] = {
    TL_COLUMN("debts", "open debts", NUMBER), TL_COLUMN("tied", "keys added", NUMBER),
    TL_COLUMN("unidentified", "SSN or birth date missing", NUMBER),
    TL_COLUMN("denied", "denied", NUMBER), TL_COLUMN_END};
static const struct tl_shape tl_consumer_match_shape = {
    "person.match", "Matched debts", {{.columns = columns}}};

struct consumer_matcher {
    struct tl_action_session a;
    bool shared;
    struct tl_hash key;   /* the consortium's */
    struct tl_json *keys; /* by case: the hex of its key, or "" without a key file */
    int64_t tied;
    int64_t unidentified;
};

/* ---- the consortium's key ---- */

enum tl_status tl_consumer_key_create(const char *path, struct tl_why *why)
{
    char text[sizeof KEY_HEAD + 2u * TL_HASH_BYTES + 1u] = KEY_HEAD;
    struct tl_hash key;
    enum tl_status status;

    tl_random(key.b, sizeof key.b);
    tl_hex(text + strlen(KEY_HEAD), tl_bytes(key.b, sizeof key.b));
    text[sizeof text - 2u] = '\n';
    status = tl_file_create(path, tl_bytes(text, sizeof text - 1u), TL_FILE_SECRET, why);
    tl_wipe(&key, sizeof key);
    tl_wipe(text, sizeof text);
    return status;
}

static void key_read(struct consumer_matcher *m, const char *path)
{
    const size_t head = strlen(KEY_HEAD);
    char hex[2u * TL_HASH_BYTES + 1u] = "";
    struct tl_file_bytes file = {0};
    struct tl_bytes text;

    if (m->a.status != TL_OK || path == NULL)
        return;
    m->a.status = tl_file_read_secret(path, 256, &file, m->a.why);
    text = tl_trimmed(tl_bytes(file.text, file.len), "\xef\xbb\xbf", " \r\n");
    if (text.len == head + sizeof hex - 1u && memcmp(text.ptr, KEY_HEAD, head) == 0)
        (void)memcpy(hex, text.ptr + head, sizeof hex - 1u);
    m->shared = tl_unhex(m->key.b, sizeof m->key.b, hex);
    if (!m->shared)
        tl_act_fail(&m->a, TL_ERR_ENCODING, "key_file", "'%s' is not a consortium's person key",
                    path);
    tl_wipe(hex, sizeof hex);
    tl_file_bytes_free(&file);
}

/* ---- entries ---- */

/* The birth date makes guessing harder, and keeps a mistyped number from tying two people. */
static void see_person(void *host, const struct tl_id *debt, const struct tl_work_person *person)
{
    const struct consumer_matcher *m = host;
    const struct tl_identity *who = &person->identity;
    uint8_t both[TL_HASH_BYTES + 4u];
    struct tl_hash key;

    if (tl_hash_eq(&who->number, &(struct tl_hash){{0}}) || who->born_on == TL_DATE_NONE)
        return;
    (void)memcpy(both, who->number.b, TL_HASH_BYTES);
    tl_put_u32be(both + TL_HASH_BYTES, (uint32_t)who->born_on);
    tl_records_derive(&key, tl_bytes(m->key.b, sizeof m->key.b), "person of the consortium",
                      tl_bytes(both, sizeof both));
    tl_json_set(m->keys, TL_ID_TEXT(debt),
                tl_json_hex(tl_bytes(key.b, m->shared ? sizeof key.b : 0)));
    tl_wipe(both, sizeof both);
}

static void tie_shared(struct consumer_matcher *m, size_t debt, struct tl_facets *facets)
{
    const struct tl_case *c = &m->a.debt[debt].c;
    const char *key = tl_json_get_chars(m->keys, TL_ID_TEXT(&m->a.debt[debt].c.id));
    struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_PERSON_MATCH};
    struct tl_body_person_match body = {.debtor = 0};
    struct tl_identity_question doubt;
    struct tl_ties ties;

    m->unidentified += key == NULL;
    if (key == NULL || !tl_unhex(body.key.b, sizeof body.key.b, key))
        return;
    tl_facets_read(facets, c->facets);
    ties = tl_ties_of(&facets->debtor[0]);
    /* A new key would spread protections that may be another person's. */
    if (tl_ties_have(&ties, &body.key) ||
        tl_question_find(m->a.records, (struct tl_debtor_id){c->id, 0}, TL_ASKS_WHOSE, &doubt))
        return;
    /* It follows from the case's state, so two runs at once write it once. */
    TL_FORMAT(step.ref, "match-%u-%u", (unsigned)c->leaves, (unsigned)ties.count + 1u);
    tl_act_add(&m->a, step, &body);
}

/* ---- the operation ---- */

static void report(struct consumer_matcher *m, struct tl_sink *sink)
{
    struct tl_json *row;
    int64_t denied = 0;

    if (m->a.status != TL_OK)
        return;
    for (size_t i = 0; i < m->a.steps; i++)
        if (m->a.step[i].outcome == TL_STEP_DENIED && denied++ == 0)
            tl_warn(tl_workspace_listener(m->a.ws), NULL, "'%s' was not matched: %s",
                    m->a.debt[m->a.step[i].debt].number, m->a.step[i].reason);
    if (!m->shared)
        tl_inform(tl_workspace_listener(m->a.ws), "key_file",
                  "without the consortium's key, only your member's debts were matched");
    row = TL_OBJECT(TL_INT("debts", (int64_t)m->a.debts),
                    TL_INT("tied", m->tied + (int64_t)m->a.steps - denied),
                    TL_INT("unidentified", m->unidentified), TL_INT("denied", denied));
    m->a.status = tl_emit(sink, &tl_consumer_match_shape, &row, m->a.why);
    if (m->a.status == TL_OK && denied > 0)
        m->a.status = TL_ERR_PARTIAL;
}

enum tl_status tl_consumer_match(struct tl_workspace *ws, const char *key_file,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target everything = {.name = NULL};
    struct consumer_matcher m = {.keys = tl_json_object()};
    struct tl_people_review review = {see_person, &m, 0};
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);

    tl_act_open(&m.a, ws, &everything, why);
    key_read(&m, key_file);
    if (m.a.status == TL_OK)
        m.a.status = tl_people_review(ws, &review, why);
    m.tied = review.tied;
    if (m.a.status == TL_OK && m.a.on > m.a.book->closed_on + 1)
        m.a.on = m.a.book->closed_on + 1;
    tl_act_load(&m.a, "c.ended = 0", NULL);
    for (size_t i = 0; i < m.a.debts && m.a.status == TL_OK; i++)
        tie_shared(&m, i, facets);
    tl_wipe(&m.key, sizeof m.key);
    tl_json_free(m.keys);
    tl_mem_free(facets);
    tl_act_send(&m.a);
    if (m.a.status == TL_OK) /* a placed debt's customer number arrives after its acceptance */
        tl_customer_holds_extend(ws);
    report(&m, sink);
    return tl_act_free(&m.a);
}
