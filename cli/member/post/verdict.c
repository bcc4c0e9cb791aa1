/* Turns the decisions that follow a posted entry into its result. */
#include "write.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/findings.h"
#include "client/names.h"
#include "client/repeats.h"
#include "result/emit.h"
#include "show/case_law.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/contract.h"
#include "tl/law.h"

static const struct tl_column columns[] = {
    TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("height", "final at height", NUMBER),
    TL_COLUMN("did", "decisions", TEXT),
    TL_COLUMN("leaves", "records written", NUMBER),
    TL_COLUMN("hidden", "hidden", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("repeated", "repeated", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("original", "repeats record", LEAF, .in = TL_IN_JSON),
    TL_COLUMN("decisions", "decisions", TREE),
    TL_COLUMN("findings", "findings", TREE),
    TL_COLUMN_END};
const struct tl_shape tl_post_shape = {"post", "Posted entry", {{.columns = columns}}};

struct verdict_reader {
    struct tl_client *client;
    struct tl_listener listener; /* keeps the messages for the caller's thread */
    struct tl_json *decisions;
    bool outsider;
};

static void keep_message(void *host, const struct tl_message *message)
{
    struct tl_write *write = host;
    struct tl_json *kept = tl_json_object();

    tl_json_set_str(kept, message->warning ? "warning" : "note", message->text);
    if (write->messages == NULL)
        write->messages = tl_json_array();
    tl_json_add(write->messages, kept);
}

static bool has_table(const struct verdict_reader *r)
{
    return tl_rules_have_type(tl_names(r->client)->rules, TL_ENTRY_ENGAGEMENT);
}

/* The denial cannot say what the author lacks, but the table can say who may. */
static void tell_who_may(const struct verdict_reader *r, const struct tl_type_info *type)
{
    char text[400] = "";

    for (uint32_t party = 0; party < TL_PARTIES; party++)
        if (tl_authority_cell(type->code, (enum tl_party)party) != TL_MAY_NO)
            tl_shorten_more(text, sizeof text, "%s%s", text[0] != '\0' ? ", " : "",
                            tl_party_words((enum tl_party)party));
    tl_inform(&r->listener, NULL, "who can record %s on a debt: %s", type->name, text);
}

static enum tl_status judge_seen(const struct verdict_reader *r, const struct tl_type_info *type)
{
    static const struct {
        const char *type;
        const char *words;
        enum tl_status verdict;
    } faults[] = {{"DENIED", "denied", TL_ERR_REFUSED},
                  {"VIOLATION", "recorded as a violation", TL_ERR_PARTIAL},
                  {"DEFERRED", "deferred, without effect", TL_ERR_PARTIAL}};
    enum tl_status verdict = TL_OK;

    TL_EACH_ITEM (leaf, r->decisions) {
        const char *reason = tl_json_get_chars(tl_json_get(leaf, "body"), "why");

        for (size_t k = 0; k < TL_COUNT(faults); k++) {
            if (strcmp(tl_json_get_chars(leaf, "type"), faults[k].type) != 0)
                continue;
            tl_inform(&r->listener, NULL, "%s: %s", faults[k].words, reason != NULL ? reason : "");
            if (faults[k].verdict == TL_ERR_REFUSED && tl_contract_says(reason, TL_SAYS_STRANGER) &&
                has_table(r))
                tell_who_may(r, type);
            verdict = verdict == TL_ERR_REFUSED ? verdict : faults[k].verdict;
        }
    }
    return verdict;
}

/* Before rules 16, an entry that needs a relation to its case has no effect from an outsider: the
 * contract denies an action and flags a fact.  Later rules show the author such a denial. */
static enum tl_status judge_hidden(const struct verdict_reader *r, const struct tl_type_info *type)
{
    const struct tl_listener *listener = &r->listener;

    if (!r->outsider || type->relation == TL_OF_ANY || has_table(r)) {
        tl_warn(listener, NULL,
                "the entry is recorded, but this key may not read all decisions about it: it may "
                "have been denied");
        return TL_OK;
    }
    tl_warn(listener, NULL, "%s: your member is not a party to this case",
            type->act ? "denied" : "recorded as a violation, without effect");
    return type->act ? TL_ERR_REFUSED : TL_ERR_PARTIAL;
}

static void set_types(struct tl_json *row, const struct tl_json *decisions)
{
    struct tl_draft types = {0};

    TL_EACH_ITEM (decision, decisions)
        tl_draft_join(&types, ", ", tl_json_get_chars(decision, "type"));
    tl_json_set_given(row, "did", types.text);
    tl_mem_free(types.text);
}

/* For a contact: the facts of the case that the broken rules looked at. */
static struct tl_json *findings_of(const struct verdict_reader *r, const struct tl_entry *entry,
                                   const union tl_body *body)
{
    struct tl_json *findings = tl_json_array();
    struct tl_case_law *law = NULL;

    if (entry->type == TL_ENTRY_CONTACT_ATTEMPT && !r->outsider)
        law = tl_case_law_ask(r->client, &entry->case_id);
    for (size_t i = 0; law != NULL && i < tl_json_count(r->decisions); i++) {
        const char *rule = tl_json_get_chars(tl_json_at(r->decisions, i), "rule");
        char words[TL_FINDING_WORDS] = "";

        if (rule != NULL)
            tl_case_law_words(words, law, tl_bytes_str(rule), TL_BROKEN, entry, body);
        if (words[0] == '\0')
            continue;
        tl_inform(&r->listener, NULL, "%s: %s", rule, words);
        tl_json_add(findings, TL_OBJECT(TL_STR("rule", rule), TL_STR("found", words)));
    }
    tl_case_law_free(law);
    return findings;
}

static void set_place(struct tl_json *row, const struct tl_write_found *found, uint64_t decisions)
{
    if (found->leaf != TL_LEAF_NONE)
        tl_json_set_int(row, "leaf", (int64_t)found->leaf);
    tl_json_set_int(row, "height", (int64_t)found->height);
    tl_json_set_int(row, "leaves", (int64_t)(1u + decisions + found->hidden));
    if (found->hidden > 0)
        tl_json_set_int(row, "hidden", (int64_t)found->hidden);
    tl_json_set_bool(row, "repeated", found->dropped);
    if (found->dropped)
        tl_json_set_int(row, "original", (int64_t)found->original);
}

static void judge(struct tl_client *client, struct tl_write *write)
{
    struct tl_write_found *found = &write->found;
    const struct verdict_reader r = {client,
                                     {.message = keep_message, .host = write},
                                     found->decisions != NULL ? found->decisions : tl_json_array(),
                                     found->outsider};
    const struct tl_type_info *type;
    struct tl_entry entry;
    union tl_body body;

    TL_CHECK(tl_entry_decode(&entry, &body, &type, write->entry) == TL_OK);
    found->decisions = NULL;
    write->verdict = judge_seen(&r, type);
    if (write->verdict == TL_OK && found->unseen && !found->complete)
        write->verdict = judge_hidden(&r, type);
    write->row = tl_json_object();
    set_types(write->row, r.decisions);
    tl_json_set(write->row, "decisions", r.decisions);
    if (write->verdict != TL_OK)
        tl_json_set(write->row, "findings", findings_of(&r, &entry, &body));
    set_place(write->row, found, tl_json_count(r.decisions));
}

/* ---- repeats ---- */

static bool is_unjudged(const struct tl_write *write)
{
    return !write->quiet && write->status == TL_OK && write->row == NULL;
}

static struct tl_id case_of(const struct tl_write *write)
{
    struct tl_entry head;

    TL_CHECK(tl_record_decode(&tl_entry_record, &head, write->entry) == TL_OK);
    return head.case_id;
}

/* Judges the first write, and the other repeats of its case, by one walk of the case's history. */
static void judge_repeats(struct tl_client *client, struct tl_write *const *writes, size_t count)
{
    const struct tl_id id = case_of(writes[0]);
    struct tl_write **same = tl_mem_new(count, sizeof(struct tl_write *));
    struct tl_repeat *repeats;
    struct tl_why why = {0};
    size_t found = 0;
    enum tl_status status;

    for (size_t i = 0; i < count; i++)
        if (is_unjudged(writes[i]) && writes[i]->found.dropped &&
            memcmp(case_of(writes[i]).b, id.b, TL_ID_BYTES) == 0)
            same[found++] = writes[i];
    repeats = tl_mem_new(found, sizeof *repeats);
    for (size_t i = 0; i < found; i++)
        repeats[i].entry = same[i]->entry;
    status = tl_repeats_judge(client, repeats, found, TL_REPEAT_STATED, &why);
    for (size_t i = 0; i < found; i++) {
        struct tl_write *write = same[i];

        write->found.original = repeats[i].leaf;
        write->status = status == TL_OK ? tl_repeat_status(&repeats[i], &write->why)
                                        : tl_why_set(&write->why, status,
                                                     "the entry is final as record %" PRIu64
                                                     ", but its result cannot be read: %s",
                                                     write->found.leaf, why.text);
        if (tl_why_wrap(&write->why, write->status, "cannot submit the entry") == TL_OK)
            judge(client, write);
    }
    tl_mem_free(repeats);
    tl_mem_free(same);
}

void tl_writes_judge(struct tl_client *client, struct tl_write *const *writes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!is_unjudged(writes[i]))
            continue;
        if (writes[i]->found.dropped)
            judge_repeats(client, writes + i, count - i);
        else
            judge(client, writes[i]);
    }
}

/* ---- on the caller's thread ---- */

static void tell(const struct tl_listener *listener, const struct tl_json *message)
{
    const char *warning = tl_json_get_chars(message, "warning");

    if (warning != NULL)
        tl_warn(listener, NULL, "%s", warning);
    else
        tl_inform(listener, NULL, "%s", tl_json_get_chars(message, "note"));
}

enum tl_status tl_write_end(struct tl_write *write, const struct tl_listener *listener,
                            struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = write->status;

    TL_EACH_ITEM (message, write->messages)
        tell(listener, message);
    *why = write->why;
    if (status == TL_OK)
        status = tl_emit(sink, &tl_post_shape, &write->row, why);
    tl_json_free(write->messages);
    tl_json_free(write->found.decisions);
    tl_mem_free(write->memory);
    return status == TL_OK ? write->verdict : status;
}
