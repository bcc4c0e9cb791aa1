/* Finds the case, and tells one record with its reason or its author. */
#include "private.h"

#include "base/mem.h"
#include "client/requests.h"
#include "db/db_json.h"
#include "records/drafts.h"
#include "show/show.h"
#include "workspace/find_case.h"

#include "tl/law.h"
#include "tl/member_names.h"
#include "tl/receipt.h"
#include "tl/staff.h"

#include <ctype.h>

/* ---- the case ---- */

static char *copy(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_NONE ? NULL
                                      : tl_mem_copy((const char *)cell->bytes.ptr, cell->bytes.len);
}

/* A sold case goes on as the buyer's, and is the same person's. */
static bool is_shared(const struct tl_timeline *t)
{
    return t->customer != NULL &&
           tl_db_number(t->book->db,
                        "SELECT count(DISTINCT c.owner) FROM name n CROSS JOIN case_now c WHERE"
                        " c.case_id = n.case_id AND c.party <> 0 AND c.stage <> 'sold' AND"
                        " c.undone = 0 AND n.customer = ?",
                        TL_VALUES(t->customer), 0) > 1;
}

static void find_case(struct tl_timeline *t)
{
    TL_FIRST_ROW (
        row, t->book->db,
        "SELECT c.record, n.number, n.customer FROM case_now c LEFT JOIN name n ON n.case_id"
        " = c.case_id WHERE c.case_id = ? AND c.party <> 0 AND c.record IS NOT NULL",
        TL_VALUES(t->hex)) {
        t->record = copy(tl_row_cell(row, "record"));
        t->number = copy(tl_row_cell(row, "number"));
        t->customer = copy(tl_row_cell(row, "customer"));
        if (tl_case_decode(&t->c, tl_bytes(t->record, tl_row_bytes(row, "record").len)) != TL_OK)
            tl_db_fail(t->book->db, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
    }
    t->shared = is_shared(t);
}

enum tl_status tl_timeline_open(struct tl_timeline *t, struct tl_workspace *ws,
                                const struct tl_case_name *name, struct tl_why *why)
{
    return tl_timeline_open_as(t, ws, name, TL_TIMELINE_CASE, why);
}

enum tl_status tl_timeline_open_as(struct tl_timeline *t, struct tl_workspace *ws,
                                   const struct tl_case_name *name, enum tl_timeline_kind kind,
                                   struct tl_why *why)
{
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, name, &id, why);

    *t = (struct tl_timeline){.ws = ws};
    if (status == TL_OK)
        status = tl_workspace_book(ws, &t->book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &t->records, why);
    if (status == TL_OK)
        status = tl_client_party(ws->client, &t->self, why);
    if (status != TL_OK)
        return status;
    t->members = tl_member_names(ws);
    t->outlook = tl_outlook_with_facts(ws);
    tl_hex(t->hex, tl_bytes(id.b, TL_ID_BYTES));
    if (kind != TL_TIMELINE_CLOSED)
        find_case(t);
    if (kind != TL_TIMELINE_CASE && t->record == NULL) {
        t->c = (struct tl_case){.id = id, .owner = UINT8_MAX, .debt_class = TL_DEBT_CONSUMER};
        t->closed = tl_timeline_has_file(t);
    }
    status = tl_casebook_status(t->book, why);
    if (status == TL_OK && t->record == NULL && !t->closed)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "your member has no such %s",
                            kind == TL_TIMELINE_CLOSED ? "closed file" : "case");
    return status;
}

enum tl_status tl_timeline_close(struct tl_timeline *t, enum tl_status status, struct tl_why *why)
{
    if (status == TL_OK)
        status = tl_databases_status(t->book, t->records->db, why);
    if (status == TL_OK)
        status = tl_outlook_status(t->outlook, why);
    tl_outlook_free(t->outlook);
    tl_json_free(t->members);
    tl_mem_free(t->record);
    tl_mem_free(t->number);
    tl_mem_free(t->customer);
    return status;
}

/* ---- members ---- */

bool tl_timeline_rival(const struct tl_timeline *t, const char *id)
{
    struct tl_party_name member;
    uint32_t other;

    if (t->c.owner == t->self || !tl_party_name(t->book->names, t->self, &member) ||
        (member.roles & TL_ROLE_AGENCY) == 0)
        return false;
    return tl_party_find(t->book->names, tl_bytes_str(id), &other) && other != t->self &&
           other != t->c.owner && tl_party_name(t->book->names, other, &member) &&
           (member.roles & TL_ROLE_AGENCY) != 0;
}

const char *tl_timeline_member(const struct tl_timeline *t, const char *id)
{
    return tl_timeline_rival(t, id) ? TL_RIVAL : tl_member_called(t->ws, t->members, id);
}

static void name_members(const struct tl_timeline *t, struct tl_json *body)
{
    static const char *const keys[] = {"agency", "buyer", "member", "counsel"};

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        if (tl_json_get_str(body, keys[i])[0] != '\0')
            tl_json_set_str(body, keys[i], tl_timeline_member(t, tl_json_get_str(body, keys[i])));
}

static void hide_author(const struct tl_timeline *t, struct tl_json *event)
{
    if (!tl_timeline_rival(t, tl_json_get_str(event, "member")))
        return;
    tl_json_set_str(event, "person", TL_RIVAL);
    tl_json_set(event, "member", tl_json_null());
}

/* ---- one record ---- */

enum { LEAF, CASE, DATE, TYPE, KIND, RULE, VOID, MEMBER, RECORDED, REF, BODY, CURRENCY };

/* PLACEMENT_STANDING becomes "placement standing", and the detail lists its fields. */
static void say_unknown(struct tl_line *line, struct tl_json *event, struct tl_json *body)
{
    struct tl_json *shown = tl_json_object();

    tl_line_word(line, tl_json_get_str(event, "type"));
    for (char *at = line->text; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
    tl_line_set(line, event, "title");
    tl_json_set(shown, "body", tl_json_keep(body));
    tl_show_words(shown, line->currency);
    tl_line_word(line, tl_json_get_str(shown, "words"));
    tl_line_set(line, event, "detail");
    tl_json_free(shown);
}

/* The sentences tell entries apart by their type's name. */
static void name_undone(const struct tl_json *event, struct tl_json *body)
{
    const struct tl_type_info *type = tl_type_find((uint16_t)tl_json_get_int(body, "about"));

    if ((strcmp(tl_json_get_str(event, "type"), "UNDO") == 0 ||
         strcmp(tl_json_get_str(event, "type"), "OVERRULE") == 0) &&
        type != NULL)
        tl_json_set_str(body, "about", type->name);
}

/* A title's "the customer" is the first debtor. */
static void name_joint_debtor(struct tl_line *title, int64_t debtor)
{
    static const char first[] = "the customer";
    const struct tl_line was = *title;
    const char *at = was.text[0] != '\0' ? strstr(was.text + 1, &first[1]) : NULL;

    if (debtor == 0)
        return;
    if (at != NULL)
        title->text[at - 1 - was.text] = '\0';
    tl_line_add(title, at != NULL ? "joint debtor " : " (joint debtor ");
    tl_line_number(title, debtor);
    tl_line_add(title, at != NULL ? at - 1 + strlen(first) : ")");
}

/* The ledger's findings call every debtor a consumer. */
static void name_business(const struct tl_timeline *t, struct tl_line *detail)
{
    static const char consumer[] = "he consumer";
    static const char customer[sizeof consumer] = "he customer";

    if (t->c.debt_class == TL_DEBT_CONSUMER)
        return;
    for (char *at = strstr(detail->text, consumer); at != NULL; at = strstr(at, consumer))
        (void)memcpy(at, customer, sizeof customer - 1u);
}

struct tl_json *tl_event_of(const struct tl_timeline *t, const struct tl_db_row *row,
                            enum tl_topic *topic)
{
    static const char *const topics[] = {"message",  "call",   "money",      "deal",
                                         "step",     "agency", "protection", "problem",
                                         "document", "note",   "other",      "bookkeeping"};
    struct tl_json *event = tl_db_json(&(struct tl_db_row){BODY, row->name, row->cell});
    struct tl_line line = {.currency = row->cell[CURRENCY].number};
    struct tl_json *body = tl_json_try(row->cell[BODY].bytes);
    const struct tl_sentence *sentence;

    if (strcmp(tl_json_get_str(event, "type"), "COMMISSION_DUE") == 0 &&
        tl_timeline_rival(t, tl_json_get_str(body, "agency"))) {
        tl_json_free(body);
        tl_json_free(event);
        return NULL;
    }
    name_undone(event, body);
    sentence = tl_sentence_of(tl_json_get_str(event, "type"), body);
    name_members(t, body);
    if (tl_json_get(body, "why") != NULL) {
        tl_line_finding(&line, tl_json_get_str(body, "why"));
        tl_line_set(&line, body, "why");
    }
    hide_author(t, event);
    *topic = sentence != NULL ? sentence->topic : TL_TOPIC_OTHER;
    tl_json_set_str(event, "topic", topics[*topic]);
    tl_json_set_bool(event, "void", row->cell[VOID].number != 0);
    if (sentence != NULL) {
        tl_line_fill(&line, sentence->title, body);
        name_joint_debtor(&line, tl_json_get_int(body, "debtor"));
        tl_line_set(&line, event, "title");
        tl_line_fill(&line, sentence->detail, body);
        if (sentence->topic == TL_TOPIC_PROBLEM)
            name_business(t, &line);
        tl_line_set(&line, event, "detail");
    } else {
        say_unknown(&line, event, body);
    }
    tl_json_free(body);
    return event;
}

/* ---- its reason ---- */

static bool came_late(const struct tl_json *event, const struct tl_rule *rule,
                      const struct tl_case *c)
{
    int32_t day;

    return rule->anchor == TL_FEATURE_DUE_ON && rule->days > 1 && c->due_on != TL_DATE_NONE &&
           tl_date_parse(tl_bytes_str(tl_json_get_str(event, "date")), &day) &&
           day > c->due_on + rule->days;
}

/* The query leaves out a case that has moved to another policy since: its rule of that name is not
 * the one that decided. */
static void take_conditions(struct tl_timeline *t, struct tl_json *event,
                            const struct tl_db_row *row)
{
    const struct tl_policy *policy;
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK)
        return;
    policy = tl_outlook_of(t->outlook, &c).policy;
    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++) {
        struct tl_line line = {.currency = c.currency};

        if (strcmp(policy->rule[i].id, tl_json_get_str(event, "rule")) != 0)
            continue;
        tl_line_rule(&line, &policy->rule[i]);
        if (came_late(event, &policy->rule[i], &c))
            tl_line_waiting(&line, policy);
        tl_line_set(&line, event, "reason");
    }
}

/* The contract puts a caveat before the source, which people should read first. */
static void set_citation(struct tl_json *event, const char *citation)
{
    static const char caveat[] = "by rows nobody reviewed: ";
    static const char own[] = "Policy of the consortium, ";
    const char *source = strstr(citation, "; ");
    struct tl_line line = {.currency = 0};

    if (source != NULL && strncmp(citation, caveat, strlen(caveat)) == 0)
        TL_SHORTEN(line.text, "%s (your counsel has not reviewed the state's rules yet)",
                   source + 2);
    else if (strncmp(citation, own, strlen(own)) == 0)
        TL_SHORTEN(line.text, "Collection policy: %s", citation + strlen(own));
    else
        tl_line_add(&line, citation);
    tl_line_set(&line, event, "citation");
}

static void explain_decision(struct tl_timeline *t, struct tl_json *event)
{
    const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(event, "case")),
                                    tl_cell_int(tl_json_get_int(event, "leaf"))};
    uint8_t law;

    if (tl_law_find(tl_bytes_str(tl_json_get_str(event, "rule")), &law)) {
        struct tl_line line = {.currency = 0};

        tl_line_law(&line, law);
        tl_line_add(&line, ".");
        tl_line_set(&line, event, "reason");
        return;
    }
    TL_FIRST_ROW (
        row, t->book->db,
        "SELECT c.record FROM case_now c WHERE c.case_id = ? AND NOT EXISTS (SELECT 1 FROM"
        " leaf l WHERE l.case_id = c.case_id AND l.leaf > ? AND l.type LIKE 'POLICY%')",
        cells, 2)
        take_conditions(t, event, row);
}

/* ---- its author ---- */

static void name_key(struct tl_timeline *t, struct tl_json *event, const struct tl_pubkey *key)
{
    char name[TL_STAFF_NAME_TEXT];
    struct tl_why ignored = {0};
    struct tl_author author;
    struct tl_member member;
    uint32_t guest;

    if (tl_staff_of_key(t->ws, key, name, &ignored) == TL_OK)
        tl_json_set_str(event, "person", name);
    if (!tl_genesis_author(t->book->names, key, &author))
        return;
    if ((author.rights & TL_RIGHT_PORTAL) != 0)
        tl_json_set_str(event, "person", "the customer, on the portal");
    if (!tl_guest_find(tl_bytes_str(tl_json_get_str(event, "member")), &guest) &&
        tl_genesis_member(t->book->names, author.member, &member))
        tl_json_set(event, "member", tl_json_text(member.id));
    hide_author(t, event);
}

/* The reporting database lacks the citation, the time and the key.  A node that has pruned the
 * record leaves the event without them. */
void tl_event_explain(struct tl_timeline *t, struct tl_json *event)
{
    const struct tl_leaf_query query = {(uint64_t)tl_json_get_int(event, "leaf")};
    struct tl_authorship authorship;
    struct tl_why ignored = {0};
    struct tl_receipt receipt;
    struct tl_json *shown;
    struct tl_blob blob;

    if (tl_json_get(event, "leaf") == NULL ||
        tl_ask_receipt(t->ws->client, &query, &blob, &ignored) != TL_OK ||
        tl_record_decode(&tl_receipt_record, &receipt, blob.bytes) != TL_OK)
        return;
    shown = tl_show_leaf(t->book->names, receipt.index, receipt.leaf);
    tl_json_set(event, "at", tl_json_keep(tl_json_get(shown, "at")));
    set_citation(event, tl_json_get_str(shown, "citation"));
    tl_json_free(shown);
    if (strcmp(tl_json_get_str(event, "kind"), "decision") == 0)
        explain_decision(t, event);
    else if (tl_drafts_author(t->records, tl_json_get_str(event, "case"),
                              tl_json_get_str(event, "ref"), &authorship.author))
        name_key(t, event, &authorship.author);
    else if (tl_list_next(&receipt.authorship, &tl_authorship_record, &authorship))
        name_key(t, event, &authorship.author);
}
