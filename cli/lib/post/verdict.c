/* Reads the decisions that follow a posted entry. */
#include "verdict.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "client/requests.h"
#include "show/case_law.h"
#include "show/show.h"

#include "tl/post.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_column columns[] = {TL_COLUMN("leaf", "record", LEAF),
                                           TL_COLUMN("height", "final at height", NUMBER),
                                           TL_COLUMN("did", "decisions", TEXT),
                                           TL_COLUMN("leaves", "records written", NUMBER),
                                           TL_COLUMN("hidden", "hidden", NUMBER, .in = TL_IN_JSON),
                                           TL_COLUMN("decisions", "decisions", TREE),
                                           TL_COLUMN("findings", "findings", TREE),
                                           TL_COLUMN_END};
const struct tl_shape tl_post_shape = {"post", "Posted entry", {{.columns = columns}}};

struct reading {
    struct tl_client *client;
    const struct tl_genesis *names;
    const struct tl_submitted_counts *done;
    struct tl_json *decisions;
    uint64_t next; /* the first decision that has not been read */
    bool outsider; /* the member was not a party to the case when the entry was recorded */
};

static enum tl_status add_decision(struct reading *r, uint64_t index, struct tl_bytes bytes,
                                   struct tl_why *why)
{
    struct tl_json *leaf = tl_show_leaf(r->names, index, bytes);

    if (tl_json_chars(tl_json_get(leaf, "type")) == NULL) {
        tl_json_free(leaf);
        return tl_why_set(why, TL_ERR_ENCODING,
                          "cannot decode the node's reply: check that client and node versions "
                          "match");
    }
    tl_json_add(r->decisions, leaf);
    r->next = index + 1u;
    return TL_OK;
}

static enum tl_status read_by_leaf(struct reading *r, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    while (status == TL_OK && r->next < r->done->first_leaf + r->done->leaves) {
        struct tl_leaf_query query = {r->next};
        struct tl_leaf_item item;

        status = tl_ask_leaf(r->client, &query, &item, why);
        if (status == TL_OK)
            status = add_decision(r, query.index, item.leaf, why);
    }
    return status;
}

/* The feed has what was written while the member was a party, such as the return of a case. */
static enum tl_status read_by_feed(struct reading *r, struct tl_why *why)
{
    uint64_t end = r->done->first_leaf + r->done->leaves;
    struct tl_feed_query query = {.from = r->done->first_leaf};
    enum tl_status status = TL_OK;
    bool party = false;

    while (status == TL_OK && query.from < end) {
        struct tl_feed_page page;
        struct tl_feed_leaf leaf;

        status = tl_ask_feed(r->client, &query, &page, why);
        if (status != TL_OK)
            return status;
        if (page.next <= query.from)
            return TL_OK;
        while (status == TL_OK && tl_list_next(&page.leaves, &tl_feed_leaf_record, &leaf)) {
            party = party || leaf.index < end;
            if (leaf.index >= r->next && leaf.index < end)
                status = add_decision(r, leaf.index, leaf.leaf, why);
        }
        query.from = page.next;
    }
    r->outsider = !party;
    return status;
}

static enum tl_status read_decisions(struct reading *r, struct tl_why *why)
{
    enum tl_status status = read_by_leaf(r, why);

    if (status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    status = read_by_feed(r, why);
    if (status != TL_ERR_DENIED && status != TL_ERR_ENCODING && status != TL_ERR_PRUNED)
        return status;
    *why = (struct tl_why){0}; /* a key that can only write, or a node without a feed */
    return TL_OK;
}

static enum tl_status judge_seen(const struct reading *r)
{
    static const struct {
        const char *type;
        const char *words;
        enum tl_status verdict;
    } faults[] = {{"DENIED", "denied", TL_ERR_REFUSED},
                  {"VIOLATION", "recorded as a violation", TL_ERR_PARTIAL},
                  {"DEFERRED", "deferred, without effect", TL_ERR_PARTIAL}};
    enum tl_status verdict = TL_OK;

    for (size_t i = 0; i < tl_json_count(r->decisions); i++) {
        const struct tl_json *leaf = tl_json_at(r->decisions, i);
        const char *reason = tl_json_chars(tl_json_get(tl_json_get(leaf, "body"), "why"));

        for (size_t k = 0; k < sizeof faults / sizeof faults[0]; k++) {
            if (strcmp(tl_json_chars(tl_json_get(leaf, "type")), faults[k].type) != 0)
                continue;
            tl_inform(tl_client_listener(r->client), NULL, "%s: %s", faults[k].words,
                      reason != NULL ? reason : "");
            verdict = verdict == TL_ERR_REFUSED ? verdict : faults[k].verdict;
        }
    }
    return verdict;
}

/* An entry that needs a relation to its case has no effect from an outsider: the contract denies an
 * action and flags a fact. */
static enum tl_status judge_hidden(const struct reading *r, const struct tl_type_info *type)
{
    const struct tl_listener *listener = tl_client_listener(r->client);

    if (!r->outsider || type->relation == TL_OF_ANY) {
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
    char *text = NULL;
    size_t len = 0;
    size_t cap = 0;

    for (size_t i = 0; i < tl_json_count(decisions); i++) {
        const char *type = tl_json_chars(tl_json_get(tl_json_at(decisions, i), "type"));

        text = tl_mem_grow(text, &cap, len + strlen(type) + 3u, 1);
        len += (size_t)snprintf(text + len, cap - len, "%s%s", i > 0 ? ", " : "", type);
    }
    if (text != NULL)
        tl_json_set_str(row, "did", text);
    tl_mem_free(text);
}

/* For a contact: the facts of the case that the broken rules looked at. */
static struct tl_json *findings_of(const struct reading *r, const struct tl_entry *entry,
                                   const union tl_body *body)
{
    struct tl_json *findings = tl_json_array();
    struct tl_case_law *law = NULL;

    if (entry->type == TL_ENTRY_CONTACT_ATTEMPT && !r->outsider)
        law = tl_case_law_ask(r->client, &entry->case_id);
    for (size_t i = 0; law != NULL && i < tl_json_count(r->decisions); i++) {
        const char *rule = tl_json_chars(tl_json_get(tl_json_at(r->decisions, i), "rule"));
        char words[TL_FINDING_WORDS] = "";
        struct tl_json *finding;

        if (rule != NULL)
            tl_case_law_words(words, law, tl_bytes_str(rule), TL_BROKEN, entry, body);
        if (words[0] == '\0')
            continue;
        tl_inform(tl_client_listener(r->client), NULL, "%s: %s", rule, words);
        finding = tl_json_object();
        tl_json_set_str(finding, "rule", rule);
        tl_json_set_str(finding, "found", words);
        tl_json_add(findings, finding);
    }
    tl_case_law_free(law);
    return findings;
}

enum tl_status tl_post_verdict(struct tl_client *client, struct tl_bytes bytes,
                               const struct tl_submitted_counts *done, struct tl_json **row,
                               enum tl_status *verdict, struct tl_why *why)
{
    struct reading r = {client,          tl_names(client),      done,
                        tl_json_array(), done->first_leaf + 1u, false};
    const struct tl_type_info *type;
    struct tl_entry entry;
    union tl_body body;
    uint64_t seen;
    enum tl_status status = tl_entry_decode(&entry, &body, &type, bytes);

    if (status == TL_OK)
        status = read_decisions(&r, why);
    if (status != TL_OK) {
        tl_json_free(r.decisions);
        return tl_why_wrap(
            why, status, "the entry is final as record %" PRIu64 ", but its result cannot be read",
            done->first_leaf);
    }
    seen = tl_json_count(r.decisions) + 1u;
    *verdict = judge_seen(&r);
    if (*verdict == TL_OK && seen < done->leaves)
        *verdict = judge_hidden(&r, type);
    *row = tl_json_object();
    set_types(*row, r.decisions);
    tl_json_set(*row, "decisions", r.decisions);
    if (*verdict != TL_OK)
        tl_json_set(*row, "findings", findings_of(&r, &entry, &body));
    tl_json_set_int(*row, "leaf", (int64_t)done->first_leaf);
    tl_json_set_int(*row, "height", (int64_t)done->height);
    tl_json_set_int(*row, "leaves", (int64_t)done->leaves);
    if (seen < done->leaves)
        tl_json_set_int(*row, "hidden", (int64_t)(done->leaves - seen));
    return TL_OK;
}
