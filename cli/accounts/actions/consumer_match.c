/* Ties the debts of one person on the ledger, by keyed hashes of what the vault has (ADR 49). */
#include "act.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/tell.h"
#include "people/consumer_facts.h"
#include "people/same_person.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"

#include "tl/file.h"

#include <string.h>

#define KEY_HEAD "tallystick-person-key-1 "

static const struct tl_column columns[] = {
    TL_COLUMN("debts", "open debts", NUMBER), TL_COLUMN("tied", "keys added", NUMBER),
    TL_COLUMN("unidentified", "SSN or birth date missing", NUMBER),
    TL_COLUMN("denied", "denied", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_consumer_match_shape = {
    "person.match", "Matched debts", {{.columns = columns}}};

struct matching {
    struct tl_action_session a;
    bool shared;
    struct tl_hash key; /* the consortium's */
    struct tl_ties *ties;
    struct tl_identity *identity;
    struct tl_mark_of *marks;
    size_t marks_count;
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

static void key_read(struct matching *m, const char *path)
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

static void tie(struct matching *m, size_t debt, const struct tl_hash *key)
{
    struct tl_ties *ties = &m->ties[debt];
    struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_PERSON_MATCH};

    if (tl_ties_have(ties, key))
        return;
    if (ties->count < TL_TIES_MAX)
        ties->key[ties->count++] = *key;
    /* It follows from the case's state, so two runs at once write it once. */
    (void)snprintf(step.ref, sizeof step.ref, "match-%u-%u", (unsigned)m->a.debt[debt].c.leaves,
                   (unsigned)ties->count);
    tl_act_add(&m->a, step, &(struct tl_body_person_match){.key = *key});
}

/* The birth date makes guessing harder, and keeps a mistyped number from tying two people. */
static void tie_shared(struct matching *m, size_t debt)
{
    static const struct tl_hash none;
    const struct tl_identity *who = &m->identity[debt];
    uint8_t both[TL_HASH_BYTES + 4u];
    struct tl_hash key;

    if (tl_hash_eq(&who->number, &none) || who->born_on == TL_DATE_NONE) {
        m->unidentified++;
        return;
    }
    (void)memcpy(both, who->number.b, TL_HASH_BYTES);
    tl_put_u32be(both + TL_HASH_BYTES, (uint32_t)who->born_on);
    tl_records_derive(&key, tl_bytes(m->key.b, sizeof m->key.b), "person of the consortium",
                      tl_bytes(both, sizeof both));
    if (m->shared)
        tie(m, debt, &key);
    tl_wipe(both, sizeof both);
}

/* One key for each person whose debts do not all have one in common yet.  It follows from the
 * oldest debt, so it says nothing about the person. */
static void tie_own(struct matching *m)
{
    const size_t debts = m->a.debts;
    size_t *first = tl_mem_new(debts + 1u, sizeof *first);
    struct tl_ties *common = tl_mem_new(debts + 1u, sizeof *common);
    size_t *count = tl_mem_new(debts + 1u, sizeof *count);

    tl_same_person(first, m->identity, debts, m->marks, m->marks_count);
    for (size_t i = 0; i < debts; i++) {
        struct tl_ties kept = {.count = 0};

        for (uint32_t k = 0; k < m->ties[i].count; k++)
            if (first[i] == i || tl_ties_have(&common[first[i]], &m->ties[i].key[k]))
                kept.key[kept.count++] = m->ties[i].key[k];
        common[first[i]] = kept;
        count[first[i]]++;
    }
    for (size_t i = 0; i < debts; i++) {
        struct tl_hash key;

        if (count[first[i]] < 2 || common[first[i]].count > 0)
            continue;
        tl_records_derive(&key, tl_bytes(m->a.records->key.b, sizeof m->a.records->key.b),
                          "person of a member", tl_bytes(m->a.debt[first[i]].c.id.b, TL_ID_BYTES));
        tie(m, i, &key);
    }
    tl_mem_free(first);
    tl_mem_free(common);
    tl_mem_free(count);
}

/* ---- the vault ---- */

static bool take_customer(void *host, const struct tl_db_row *row)
{
    if (row->cell[0].kind == TL_CELL_TEXT)
        *(char **)host = tl_mem_copy((const char *)row->cell[0].bytes.ptr, row->cell[0].bytes.len);
    return false;
}

static void read_debt(struct matching *m, size_t i, struct tl_facets *facets)
{
    const struct tl_case *c = &m->a.debt[i].c;
    char hex[TL_ACT_HEX];
    const struct tl_cell id = tl_cell_text(tl_act_hex(hex, &m->a.debt[i]));
    struct tl_debt_of debt = {
        .place = i, .owner = c->owner, .consumer = c->debt_class == TL_DEBT_CONSUMER};
    struct tl_work_person person;
    struct tl_why cause = {0};
    char *customer = NULL;
    const enum tl_status status =
        tl_work_person_read(&person, m->a.ws->client, &c->id, "person-match", &cause);

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_act_fail(&m->a, status, NULL, "cannot read '%s': %s", m->a.debt[i].number, cause.text);
    tl_db_few(m->a.book->db, "SELECT customer FROM name WHERE case_id = ?", &id, 1,
              &(struct tl_db_visitor){take_customer, &customer});
    debt.customer = customer;
    tl_facets_read(facets, c->facets);
    m->ties[i] = tl_ties_of(&facets->debtor[0]);
    m->identity[i] = person.identity;
    m->marks_count += tl_person_marks(m->marks + m->marks_count, &person, &debt);
    tie_shared(m, i);
    tl_wipe(&person, sizeof person);
    tl_mem_free(customer);
}

static void read_debts(struct matching *m)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_progress progress;

    tl_progress_start(&progress, tl_workspace_listener(m->a.ws), "reading the vault", m->a.debts);
    for (size_t i = 0; i < m->a.debts && m->a.status == TL_OK; i++) {
        read_debt(m, i, facets);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    tl_mem_free(facets);
}

static void report(struct matching *m, struct tl_sink *sink)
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
    row = tl_json_object();
    tl_json_set_int(row, "debts", (int64_t)m->a.debts);
    tl_json_set_int(row, "tied", (int64_t)m->a.steps - denied);
    tl_json_set_int(row, "unidentified", m->unidentified);
    tl_json_set_int(row, "denied", denied);
    m->a.status = tl_emit(sink, &tl_consumer_match_shape, &row, m->a.why);
    if (m->a.status == TL_OK && denied > 0)
        m->a.status = TL_ERR_PARTIAL;
}

enum tl_status tl_consumer_match(struct tl_workspace *ws, const char *key_file,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target everything = {.name = NULL};
    struct matching m = {.shared = false};

    tl_act_open(&m.a, ws, &everything, why);
    key_read(&m, key_file);
    if (m.a.status == TL_OK && m.a.on > m.a.book->closed_on + 1)
        m.a.on = m.a.book->closed_on + 1;
    tl_act_load(&m.a, "c.ended = 0", NULL);
    m.ties = tl_mem_new(m.a.debts + 1u, sizeof *m.ties);
    m.identity = tl_mem_new(m.a.debts + 1u, sizeof *m.identity);
    m.marks = tl_mem_new(m.a.debts * TL_PERSON_MARKS + 1u, sizeof *m.marks);
    read_debts(&m);
    if (m.a.status == TL_OK)
        tie_own(&m);
    tl_wipe(&m.key, sizeof m.key);
    tl_wipe(m.identity, m.a.debts * sizeof *m.identity);
    tl_wipe(m.marks, m.marks_count * sizeof *m.marks);
    tl_mem_free(m.ties);
    tl_mem_free(m.identity);
    tl_mem_free(m.marks);
    tl_act_send(&m.a);
    if (m.a.status == TL_OK) /* a placed debt's customer number arrives after its acceptance */
        tl_customer_holds_extend(ws);
    report(&m, sink);
    return tl_act_free(&m.a);
}
