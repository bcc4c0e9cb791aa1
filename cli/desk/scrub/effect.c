/* Records a finding by the operations that staff use, and asks a person about the rest. */
#include "private.h"

#include "base/address.h"
#include "messages/asks.h"
#include "people/joint.h"

#include "tl/addresses.h"
#include "tl/customer_records.h"

static const char *const topics[TL_SCRUB_KINDS] = {"scrub: reassigned number", "scrub: move",
                                                   "scrub: death", "scrub: bankruptcy"};

/* Vendors rewrite a street's name, so only its number and the ZIP code count. */
static bool is_our_address(const struct tl_work_person *ours, const char *street, const char *zip)
{
    char own[16];
    char other[16];

    return strncmp(tl_scrub_zip(own, ours->postcode), tl_scrub_zip(other, zip), 5) == 0 &&
           strtol(ours->street, NULL, 10) == strtol(street, NULL, 10);
}

static bool has_same_law(const struct tl_scrub_match *m, const struct tl_scrub_finding *f)
{
    const struct tl_bytes law = m->debt->c.jurisdiction;
    const char *before = tl_state_code(tl_bytes_str(m->ours->person.state));
    const bool city = tl_address_code(tl_bytes_str(f->zip)).new_york_city;

    if (m->debtor != 0)
        return before != NULL && strcmp(before, f->state) == 0;
    return law.len >= 5 && memcmp(law.ptr + 3, f->state, 2) == 0 &&
           city == (law.len == 8 && memcmp(law.ptr, "US-NY-NY", 8) == 0);
}

static void weigh_move(const struct tl_scrub_match *m, struct tl_scrub_finding *f)
{
    const struct tl_work_person *ours = &m->ours->person;
    const char *street = tl_json_get_str(m->row, "street");
    const char *zip = tl_json_get_str(m->row, "zip");

    if (tl_json_get(m->row, "new_street") != NULL && street[0] != '\0' && zip[0] != '\0' &&
        !is_our_address(ours, street, zip) && !is_our_address(ours, f->street, f->zip)) {
        f->acts = false;
        f->question =
            "The case has another address than the vendor checked. Find out which is newer.";
    } else if (!has_same_law(m, f)) {
        f->question = "Other rules may apply there. Record the move on the case.";
    }
}

void tl_scrub_weigh(const struct tl_scrub_match *m, struct tl_scrub_finding *f)
{
    if (!f->acts)
        return;
    if (f->kind == TL_FOUND_MOVE) {
        weigh_move(m, f);
    } else if (f->kind == TL_FOUND_BANKRUPTCY && f->on.given && f->on.days < m->debt->c.opened_on) {
        f->acts = false;
        f->question =
            "The filing is older than this debt's date. Check whether the case covers it.";
    }
}

/* ---- the queue, which also remembers what was recorded ---- */

static struct tl_ask ask_of(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                            char *key, size_t cap)
{
    const bool grave = f->kind == TL_FOUND_DEATH || f->kind == TL_FOUND_BANKRUPTCY;

    TL_FORMAT_INTO(key, cap, "scrub %u %d %s", (unsigned)m->debtor, f->acts, f->says);
    return (struct tl_ask){.case_id = m->debt->c.id,
                           .debtor = m->debtor,
                           .key = key,
                           .topic = topics[f->kind],
                           .urgency = grave ? TL_URGENCY_TODAY : TL_URGENCY_NEXT_DAY};
}

bool tl_scrub_is_known(const struct tl_scrub_match *m, const struct tl_scrub_finding *f)
{
    char key[sizeof f->says + 20u];
    const struct tl_ask ask = ask_of(m, f, key, sizeof key);
    bool known = false;

    if (m->a->status == TL_OK)
        m->a->status = tl_ask_is_stored(m->a->ws, &ask, &known, m->a->why);
    return known;
}

/* `part` tells apart several rows for one finding. */
static void store(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                  const char *part, const char *question)
{
    char key[sizeof f->says + 40u];
    struct tl_ask ask = ask_of(m, f, key, sizeof key - 20u);

    TL_FORMAT_INTO(key + strlen(key), 20, "%s", part);
    TL_TEXT(note, "%s%s. %s", m->debtor != 0 ? "Joint debtor: " : "", f->says,
            question != NULL ? question : "Recorded.");
    ask.note = note;
    if (m->a->status == TL_OK)
        m->a->status = tl_ask_store_finding(m->a->ws, &ask, question != NULL, m->a->why);
}

/* ---- operations ---- */

static enum tl_status put_address(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                                  const char *id, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_named_value fields[] = {{"street", f->street},
                                      {"street2", f->street2},
                                      {"city", f->city},
                                      {"state", f->state},
                                      {"zip", f->zip}};
    enum { FIELDS = TL_COUNT(fields) };
    char names[FIELDS][24];

    for (size_t i = 0; i < FIELDS; i++) {
        TL_FORMAT(names[i], "%s%s", tl_work_debtor_prefix(m->debtor), fields[i].name);
        fields[i].name = names[i];
    }
    return tl_customer_person_put(m->a->ws,
                                  &(struct tl_personal_put_request){.case_name.name = id,
                                                                    .fields = fields,
                                                                    .field_count = FIELDS,
                                                                    .add = true,
                                                                    .moved = true},
                                  sink, why);
}

static enum tl_status act(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                          struct tl_sink *sink, struct tl_why *why)
{
    char hex[TL_ACT_HEX];
    struct tl_consumer_report_request report = {
        .who = {{.name = tl_act_hex(hex, m->debt), .kind = TL_TARGET_INVOICE}, m->debtor}};

    if (f->kind == TL_FOUND_MOVE)
        return put_address(m, f, hex, sink, why);
    if (f->kind == TL_FOUND_REASSIGNED)
        return tl_address_record(m->a->ws,
                                 &(struct tl_address_request){.who = report.who,
                                                              .address = f->phone,
                                                              .has_status = true,
                                                              .status = TL_STATUS_REASSIGNED},
                                 sink, why);
    if (f->kind == TL_FOUND_DEATH ? m->ours->deceased : m->ours->bankrupt)
        return TL_OK;
    report.fact = f->kind == TL_FOUND_DEATH ? TL_FACT_DECEASED : TL_FACT_BANKRUPT;
    report.chapter = f->chapter;
    *(f->kind == TL_FOUND_DEATH ? &report.since : &report.who.target.on) = f->on;
    return tl_consumer_report(m->a->ws, &report, sink, why);
}

static bool is_refusal(enum tl_status status)
{
    return status == TL_ERR_USAGE || status == TL_ERR_REFUSED || status == TL_ERR_PARTIAL ||
           status == TL_ERR_NOT_FOUND || status == TL_ERR_CONFLICT || status == TL_ERR_LIMIT;
}

/* The question comes first, because a bankruptcy takes the debt from an agency.  The mark comes
 * last, so that a crash loses nothing. */
bool tl_scrub_record(const struct tl_scrub_match *m, const struct tl_scrub_finding *f,
                     struct tl_why *refusal)
{
    TL_EMPTY_TEXT(question);
    struct tl_sink *sink;
    enum tl_status status;

    if (f->question != NULL)
        store(m, f, f->acts ? " question" : "", f->question);
    if (!f->acts || m->a->status != TL_OK)
        return true;
    sink = tl_sink_tree();
    status = act(m, f, sink, refusal);
    tl_sink_free(sink);
    if (status == TL_OK) {
        store(m, f, "", NULL);
    } else if (is_refusal(status)) {
        tl_text_set(&question, "Record it on the case. It was refused: %s.", refusal->text);
        store(m, f, " refused", question);
    } else {
        tl_act_fail(m->a, status, NULL, "%s", refusal->text);
    }
    return status == TL_OK;
}
