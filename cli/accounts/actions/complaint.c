/* Records complaints and their answers: on the ledger as evidence, and in the member's records for
 * the work list.  The ledger comes first, and a repeat completes what a crash left undone. */
#include "tl/agency.h"

#include "act.h"

#include "base/mem.h"
#include "base/today.h"
#include "post/checked.h"
#include "records/complaints.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/arrangement.h"

#define US_PRIVACY_DAYS 45

static const char *const sources[] = {"consumer", "cfpb", "state", "creditor", "other", "privacy"};
const struct tl_names tl_complainant_names = {sources, TL_COUNT(sources)};

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("ref", "reference", TEXT, .rank = 4),
    TL_COLUMN("from", "from", WORD, .rank = 5),
    TL_COLUMN("received_on", "received", DATE, .rank = 6),
    TL_COLUMN("deadline_on", "deadline", DATE, .rank = 2),
    TL_COLUMN("answered_on", "answered", DATE, .rank = 3),
    TL_COLUMN_END};
const struct tl_shape tl_complaint_shape = {
    "complaints", "Complaints", {{.list = true, .columns = columns}}};

struct complaint {
    struct tl_workspace *ws;
    const struct tl_complaint_request *request;
    struct tl_records *records;
    struct tl_complaints known;
    struct tl_complaint one;
    struct tl_action_session doubts; /* it has nothing else */
    int32_t on;
    struct tl_why *why;
};

static enum tl_status check(const struct complaint *c)
{
    const struct tl_complaint_request *request = c->request;
    const char *ref = request->target.ref;

    if (request->target.kind == TL_TARGET_CUSTOMER || request->target.currency != NULL)
        return tl_why_field(c->why, TL_ERR_USAGE, "kind", "a complaint is about one debt");
    if ((unsigned)request->from > TL_FROM_PRIVACY ||
        (request->answer && (request->from != 0 || request->answer_by.given)))
        return tl_why_field(c->why, TL_ERR_USAGE, "from",
                            "only a new complaint has a source and a deadline");
    if (c->on > tl_today_anywhere())
        return tl_why_field(c->why, TL_ERR_USAGE, "on", "the date is in the future");
    if (request->answer_by.given && request->answer_by.days < c->on)
        return tl_why_field(c->why, TL_ERR_USAGE, "answer_by",
                            "the deadline is before the day the complaint came");
    if (ref != NULL && (ref[0] == '\0' || strlen(ref) > TL_EXT_REF_MAX - 8u))
        return tl_why_field(c->why, TL_ERR_USAGE, "ref", "a reference has 1 to %u bytes",
                            TL_EXT_REF_MAX - 8u);
    return TL_OK;
}

/* California gives 45 days (11 CCR 7021), and other states' laws at least that.  GDPR Article 12(3)
 * gives one month, which also serves for any other or unknown place. */
static int32_t privacy_deadline(const struct complaint *c)
{
    struct tl_casebook *book;
    int32_t next_month = c->on;

    if (tl_workspace_book(c->ws, &book, &(struct tl_why){0}) == TL_OK &&
        tl_db_number(book->db,
                     "SELECT 1 FROM case_now WHERE case_id = ? AND jurisdiction LIKE 'US%'",
                     TL_VALUES(TL_ID_TEXT(&c->one.case_id)), 0) != 0)
        return c->on + US_PRIVACY_DAYS;
    return tl_plan_due_on(&next_month, c->on, 12, 1) == TL_OK && next_month < c->on + 30
               ? next_month
               : c->on + 30;
}

static enum tl_status make_new(struct complaint *c)
{
    const struct tl_complaint_request *request = c->request;
    struct tl_complaint *one = &c->one;
    bool known = false;
    bool alike = false;

    TL_COPY(one->source, sources[request->from]);
    if (request->target.ref != NULL)
        TL_COPY(one->ref, request->target.ref);
    else
        TL_FORMAT(one->ref, "%s-%s", sources[request->from], TL_DATE(c->on));
    one->received_on = c->on;
    one->deadline_on = request->answer_by.given           ? request->answer_by.days
                       : request->from == TL_FROM_PRIVACY ? privacy_deadline(c)
                                                          : c->on + TL_COMPLAINT_DAYS;
    one->answered_on = TL_DATE_NONE;
    for (size_t i = 0; i < c->known.count; i++) {
        const struct tl_complaint *other = &c->known.item[i];

        if (strcmp(other->ref, one->ref) == 0 &&
            (other->received_on != c->on || other->deadline_on != one->deadline_on ||
             strcmp(other->source, one->source) != 0))
            return tl_why_field(c->why, TL_ERR_CONFLICT, "ref",
                                "another complaint about this debt has the reference '%s'",
                                one->ref);
        known = known || strcmp(other->ref, one->ref) == 0;
        alike = alike || (other->received_on == c->on && strcmp(other->source, one->source) == 0);
    }
    if (alike && !known && request->target.automatic_ref)
        tl_act_doubt(&c->doubts, "such a complaint is already recorded, and this one adds to it");
    tl_act_ask(&c->doubts);
    return c->doubts.status;
}

static enum tl_status find_open(struct complaint *c)
{
    const char *ref = c->request->target.ref;
    size_t count = 0;

    for (size_t i = 0; i < c->known.count; i++) {
        const struct tl_complaint *one = &c->known.item[i];

        if (ref != NULL ? strcmp(one->ref, ref) == 0 : one->answered_on == TL_DATE_NONE) {
            c->one = *one;
            count++;
        }
    }
    if (count != 1)
        return tl_why_field(c->why, count == 0 ? TL_ERR_NOT_FOUND : TL_ERR_USAGE, "complaint",
                            count == 0 ? "the debt has no such open complaint"
                                       : "the debt has several open complaints");
    if (c->on < c->one.received_on)
        return tl_why_field(c->why, TL_ERR_USAGE, "on", "the complaint came after that day");
    if (c->one.answered_on == TL_DATE_NONE)
        c->one.answered_on = c->on;
    return TL_OK;
}

static enum tl_status post(const struct complaint *c)
{
    const bool answer = c->request->answer;
    char ref[TL_EXT_REF_MAX + 1];
    TL_TEXT(note, "%s-by-%s", c->one.source, TL_DATE(c->one.deadline_on));

    TL_FORMAT(ref, "%.56s%s", c->one.ref, answer ? "-answer" : "");
    return tl_post_typed(
        c->ws,
        &(struct tl_typed_entry){
            .entry = {.type = TL_ENTRY_RECORD,
                      .case_id = c->one.case_id,
                      .value_date = answer ? c->one.answered_on : c->one.received_on,
                      .ext_ref = tl_bytes_str(ref)},
            .body =
                &(struct tl_body_record){tl_bytes_str(answer ? "complaint_answer" : "complaint"), 0,
                                         tl_bytes_str(note)},
            .not_personal =
                answer || c->request->target.not_personal || c->request->target.ref == NULL},
        TL_UNSEEN, c->why);
}

static enum tl_status report(const struct complaint *c, struct tl_sink *sink)
{
    struct tl_complaints all = tl_complaints_read(c->records, &c->one.case_id);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < all.count; i++) {
        struct tl_json *row =
            TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(c->one.case_id.b, TL_ID_BYTES))));

        tl_workspace_add_numbers(c->ws, &c->one.case_id, row);
        TL_SET(row, TL_STR("ref", all.item[i].ref), TL_STR("from", all.item[i].source),
               TL_DAY("received_on", all.item[i].received_on),
               TL_DAY("deadline_on", all.item[i].deadline_on),
               TL_DAY("answered_on", all.item[i].answered_on));
        tl_json_add(rows, row);
    }
    tl_mem_free(all.item);
    return tl_emit(sink, &tl_complaint_shape, &rows, c->why);
}

enum tl_status tl_complaint(struct tl_workspace *ws, const struct tl_complaint_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct complaint c = {.ws = ws,
                          .request = request,
                          .doubts = {.ws = ws, .target = &request->target, .why = why},
                          .on = request->target.on.given ? request->target.on.days : tl_today(),
                          .why = why};
    enum tl_status status = check(&c);

    if (status == TL_OK)
        status = tl_workspace_case(ws, &(struct tl_case_name){.name = request->target.name},
                                   &c.one.case_id, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &c.records, why);
    if (status != TL_OK)
        return status;
    c.known = tl_complaints_read(c.records, &c.one.case_id);
    status = tl_db_status(c.records->db, why);
    if (status == TL_OK)
        status = request->answer ? find_open(&c) : make_new(&c);
    tl_mem_free(c.known.item);
    if (status == TL_OK)
        status = post(&c);
    if (status == TL_OK)
        status = tl_complaint_keep(c.records, &c.one, why);
    if (status != TL_OK)
        return status;
    tl_act_warn(&c.doubts);
    return report(&c, sink);
}
