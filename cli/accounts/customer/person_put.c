/* Lets a change of one case's person change the customer's record. */
#include "record.h"

#include "base/tell.h"
#include "client/requests.h"
#include "records/payers.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"
#include "workspace/find_case.h"
#include "workspace/follow.h"

#include "tl/file.h"

struct person_writer {
    struct tl_customer_work w;
    struct tl_found_record found;
    uint32_t parts;     /* that the request names */
    const char *number; /* the customer number, if it names one */
};

static void note_field(struct person_writer *p, const char *name, const char *value)
{
    const char *field = name != NULL ? tl_work_person_field(name) : "";

    if (strcmp(field, "first_name") == 0 || strcmp(field, "surname") == 0)
        field = "name";
    if (strcmp(field, TL_LABEL_CUSTOMER) == 0)
        p->number = value;
    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++)
        if (f->max > 0 && strcmp(f->name, field) == 0)
            p->parts |= 1u << f->part;
}

/* One customer number may stand for whoever buys once, so the case must have had the customer's
 * name, unless a person enters its `first` details.  If it is behind the record, it catches up
 * first. */
static enum tl_status prepare(struct person_writer *p, bool first, bool *is_customers,
                              struct tl_why *why)
{
    struct tl_customer_draft draft;
    struct tl_customer_copy copy;
    uint64_t put;
    bool renames;
    enum tl_status status = tl_customer_record_level(&p->w, &p->found, NULL, why);

    if (status != TL_OK)
        return status;
    copy = tl_customer_copy_of(p->w.records, &p->found.case_id);
    tl_customer_record_draft(&p->w, &p->found, &draft);
    renames = (p->parts & TL_DETAIL(NAME)) != 0 && tl_draft_hash(&draft, TL_DETAIL_NAME) != 0;
    *is_customers = draft.record.stored &&
                    (copy.state == TL_COPY_KNOWN || copy.state == TL_COPY_UNTRUSTED) &&
                    (copy.held[TL_DETAIL_NAME] != 0 || draft.listed || (first && !renames)) &&
                    (p->number == NULL || tl_json_has_str(draft.record.about, "number", p->number));
    p->found.id = draft.record.id;
    if (*is_customers && copy.revision < draft.record.revision)
        status = tl_customer_spread(&p->w, &p->found.id, &p->found.case_id, &put, why);
    tl_draft_fini(&draft);
    return status;
}

static void keep(struct person_writer *p, const struct tl_json *details)
{
    struct tl_customer_copy copy = tl_customer_copy_of(p->w.records, &p->found.case_id);
    struct tl_customer_draft draft;

    tl_customer_record_draft(&p->w, &p->found, &draft);
    if (draft.record.stored) {
        tl_draft_set(&draft, details, p->parts, true);
        /* Imported debts may differ from the record, also in a part that stays as it is there. */
        tl_draft_insist(&draft, p->parts);
        tl_draft_save(&draft);
        for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
            if ((p->parts >> part & 1u) != 0)
                copy.held[part] = tl_draft_hash(&draft, part);
        copy.revision = draft.record.revision;
        tl_customer_copy_put(p->w.records, &copy);
    }
    tl_draft_fini(&draft);
}

static enum tl_status pass_on(struct person_writer *p, struct tl_why *why)
{
    const struct tl_vault_query query = {p->found.case_id, tl_bytes_str("customer-record")};
    const bool business = tl_debt_standing_of(&p->w, &p->found.case_id).business;
    struct tl_work_person person;
    struct tl_personal data;
    struct tl_json *details;
    uint64_t put = 0;
    enum tl_status status = tl_ask_vault_get(p->w.ws->client, &query, &data, why);

    if (status != TL_OK)
        return status;
    tl_work_person_take(&person, &data);
    details = tl_details_of_vault(&data, &person, business);
    if ((p->parts & TL_DETAIL(EMAIL)) != 0)
        p->parts |= TL_DETAIL(OTHERS);
    if (person.cut)
        status = tl_why_set(why, TL_ERR_LIMIT, "a name or address is too long for a message");
    if (status == TL_OK) {
        tl_db_begin(p->w.records->db);
        keep(p, details);
        status = tl_records_commit(p->w.records->db, why);
    }
    tl_json_free(details);
    tl_wipe(&person, sizeof person);
    if (status == TL_OK)
        status = tl_customer_spread(&p->w, &p->found.id, NULL, &put, why);
    if (status == TL_OK && put > 0)
        tl_inform(tl_workspace_listener(p->w.ws), NULL,
                  "other open cases of the customer that have these details now: %" PRIu64, put);
    if (status == TL_OK && tl_jobs_exist(p->w.records)) /* a parent's pause follows the address */
        tl_customer_holds_extend(p->w.ws);
    return status;
}

/* The result must not appear before the whole change is made. */
static enum tl_status put_for_customer(struct person_writer *p,
                                       const struct tl_personal_put_request *request,
                                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_personal_put(p->w.ws, request, tree, why);

    if (status == TL_OK)
        status = tl_why_wrap(why, pass_on(p, why),
                             "this case has the details, but the customer's others may not");
    if (status == TL_OK) {
        struct tl_json *row = tl_json_keep(tl_sink_tree_value(tree));

        status = tl_emit(sink, &tl_personal_put_shape, &row, why);
    }
    tl_sink_free(tree);
    return status;
}

enum tl_status tl_customer_person_put(struct tl_workspace *ws,
                                      const struct tl_personal_put_request *request,
                                      struct tl_sink *sink, struct tl_why *why)
{
    struct person_writer p = {.found.has_case = true};
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};
    bool is_customers = false;
    enum tl_status status;

    if (tl_json_is_object(request->object))
        TL_EACH_MEMBER (member, request->object)
            note_field(&p, member.key, tl_json_chars(member.value));
    for (size_t i = 0; i < request->field_count; i++)
        note_field(&p, request->fields[i].name, request->fields[i].value);
    if (!request->add || p.parts == 0)
        return tl_personal_put(ws, request, sink, why);
    status = tl_workspace_case(ws, &request->case_name, &p.found.case_id, why);
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    /* A key that may not read the ledger still changes the one case. */
    if (status == TL_OK && tl_workspace_may(ws, TL_RIGHT_READ))
        status = tl_workspace_book_if_any(ws, &book, &absent, why);
    if (status == TL_OK && book != NULL)
        status = tl_customer_work_open(&p.w, ws, why);
    if (status == TL_OK && book != NULL)
        status = prepare(&p, request->first, &is_customers, why);
    if (status != TL_OK)
        return status;
    return is_customers ? put_for_customer(&p, request, sink, why)
                        : tl_personal_put(ws, request, sink, why);
}
