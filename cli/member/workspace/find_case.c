/* Finds a case by what the member calls it. */
#include "find_case.h"

#include "parties.h"

#include "follow.h"
#include "map.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "mapping/case_name.h"
#include "records/labels.h"
#include "records/on_ledger.h"

#include "tl/case.h"

/* Two are enough to say that there are several. */
struct found {
    char id[2][TL_ID_TEXT_BYTES];
    size_t count;
    struct tl_client *client; /* asked which of them are cases; NULL: all count */
    const char *creditor;     /* the id of the party whose numbers count; NULL: all do */
    const struct tl_workspace *ws;
};

/* A guest agency has the numbers of its host. */
static struct found nothing_found(const struct tl_workspace *ws)
{
    return (struct found){.ws = ws,
                          .creditor = ws->guest == 0            ? NULL
                                      : tl_is_client(ws->guest) ? ws->guest_name.id
                                                                : ws->key.member};
}

static bool take(struct found *found, const struct tl_label *label)
{
    if ((found->creditor != NULL && !tl_label_is_of(found->ws, label, found->creditor)) ||
        (found->client != NULL && tl_on_ledger_lacks(found->client, &label->case_id)))
        return true;
    tl_hex(found->id[found->count], tl_bytes(label->case_id.b, TL_ID_BYTES));
    return ++found->count < 2;
}

static enum tl_status search(struct found *found, const char *word, struct tl_workspace *ws,
                             struct tl_why *why)
{
    TL_LABELS_NUMBERED (label, &ws->records, tl_bytes_str(word))
        if (!take(found, label))
            break;
    return tl_db_status(ws->records.db, why);
}

/* A mapping with another salt gives the same numbers to ids that are not cases. */
static enum tl_status search_ledger(struct found *found, struct tl_workspace *ws, const char *word,
                                    struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status != TL_OK)
        return tl_why_set(why, TL_ERR_USAGE,
                          "account number \"%s\" has several ids, such as %s and %s, and no node "
                          "is available to say which is a case",
                          word, found->id[0], found->id[1]);
    found->count = 0;
    found->client = ws->client;
    status = search(found, word, ws, why);
    if (status == TL_OK && found->count == 0)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the ledger has no case \"%s\"", word);
    return status;
}

/* An id as a narrow table shows it, with or without the mark. */
static enum tl_status search_short(struct found *found, struct tl_workspace *ws, const char *word,
                                   struct tl_why *why)
{
    char digits[TL_SHORT_ID_DIGITS + 1u];
    uint8_t begin[TL_SHORT_ID_DIGITS / 2u];
    struct tl_id id[2];
    enum tl_status status;

    TL_FORMAT(digits, "%.*s", (int)TL_SHORT_ID_DIGITS, word);
    word += strlen(digits);
    if ((*word != '\0' && strcmp(word, TL_SHORT_ID_MARK) != 0) ||
        !tl_unhex(begin, sizeof begin, digits))
        return TL_OK;
    if (tl_workspace_connect(ws, why) != TL_OK)
        return tl_why_set(
            why, TL_ERR_USAGE,
            "no node is available to say which id begins with \"%s\"; give all 32 hex digits",
            digits);
    status = tl_on_ledger_begun(ws->client, tl_bytes(begin, sizeof begin), id, &found->count, why);
    for (size_t i = 0; i < found->count; i++)
        tl_hex(found->id[i], tl_bytes(id[i].b, TL_ID_BYTES));
    return status;
}

/* Records restored from a backup lack the numbers of the cases that were opened after it. */
static enum tl_status search_salts(struct found *found, struct tl_workspace *ws, const char *word,
                                   struct tl_why *why)
{
    struct tl_id id[2];

    if (ws->client == NULL) /* bringing the records up to date has tried */
        return TL_OK;
    found->count = tl_workspace_derived(ws, tl_bytes_str(word), id);
    for (size_t i = 0; i < found->count; i++)
        tl_hex(found->id[i], tl_bytes(id[i].b, TL_ID_BYTES));
    return tl_db_status(ws->records.db, why);
}

/* A case with the same number may have come from another creditor. */
static enum tl_status level_once(struct tl_workspace *ws, struct tl_case_level *level,
                                 struct tl_why *why)
{
    if (!level->tried)
        level->status = tl_workspace_level(ws, &level->why);
    level->tried = true;
    if (level->status != TL_OK)
        *why = level->why;
    return level->status;
}

static enum tl_status search_readings(struct found *found, struct tl_workspace *ws,
                                      const struct tl_number_reading *reading, size_t count,
                                      struct tl_why *why)
{
    const char *word = reading[1].number;
    struct found whole = nothing_found(ws);
    enum tl_status status = search(&whole, word, ws, why);
    size_t i = 0;

    for (; i < count && status == TL_OK && found->count == 0; i++) {
        found->creditor = reading[i].creditor.id;
        status = search(found, reading[i].number, ws, why);
    }
    if (status == TL_OK && found->count > 1)
        return search_ledger(found, ws, reading[i - 1u].number, why);
    if (status != TL_OK || whole.count == 0)
        return status;
    if (found->count == 0)
        return tl_why_set(why, TL_ERR_USAGE,
                          "\"%s\" names a creditor that has no such number, and is the whole "
                          "number of another's case; " TL_NAME_ITS_CREDITOR,
                          TL_BRIEF(100, word));
    if (i == 1)
        tl_number_warn_of_whole(ws, word);
    return TL_OK;
}

/* Where one source has used a number again, it means the only debt that has not ended. */
static void open_one_choose(struct found *found, struct tl_workspace *ws, const char *word)
{
    struct found open = {.count = 0};
    struct tl_hash source = {{0}};
    size_t labels = 0;

    TL_LABELS_NUMBERED (label, &ws->records, tl_bytes_str(word)) {
        const struct tl_case_query query = {.case_id = label->case_id};
        struct tl_case_reply reply;
        struct tl_hash its;
        struct tl_case c;

        tl_hash_plain(&its, label->source);
        if (label->learned || label->salt.len > 0 || (labels++ > 0 && !tl_hash_eq(&its, &source)) ||
            tl_ask_case(ws->client, &query, &reply, &(struct tl_why){0}) != TL_OK ||
            tl_case_decode(&c, reply.value) != TL_OK)
            return;
        source = its;
        if (!tl_case_ended(&c) && !c.undone && open.count++ == 0)
            tl_hex(open.id[0], tl_bytes(label->case_id.b, TL_ID_BYTES));
    }
    if (open.count != 1)
        return;
    TL_COPY(found->id[0], open.id[0]);
    found->count = 1;
}

static enum tl_status search_plain(struct found *found, struct tl_workspace *ws, const char *word,
                                   struct tl_why *why)
{
    enum tl_status status = search(found, word, ws, why);

    if (status == TL_OK && found->count > 1)
        status = search_ledger(found, ws, word, why);
    else if (status == TL_OK && found->count == 0 && ws->guest == 0)
        status = search_short(found, ws, word, why);
    if (status == TL_OK && found->count == 0 && ws->guest == 0)
        status = search_salts(found, ws, word, why);
    if (status == TL_OK && found->count > 1 && found->client != NULL && ws->guest == 0)
        open_one_choose(found, ws, word);
    return status;
}

static enum tl_status by_number(struct tl_workspace *ws, const char *word,
                                struct tl_case_level *level, struct tl_id *id, struct tl_why *why)
{
    struct found found = nothing_found(ws);
    struct tl_number_reading reading[TL_NUMBER_READINGS];
    const bool has_numbers = ws->config.ledger == NULL;
    enum tl_status status =
        has_numbers ? level_once(ws, level, why) : search_short(&found, ws, word, why);
    const size_t readings = status == TL_OK && has_numbers && ws->guest == 0
                                ? tl_number_readings(ws, word, reading)
                                : 0;

    if (status == TL_OK && has_numbers)
        status = readings > 0 ? search_readings(&found, ws, reading, readings, why)
                              : search_plain(&found, ws, word, why);
    if (status != TL_OK)
        return status;
    if (found.count > 1)
        return tl_why_set(why, TL_ERR_USAGE,
                          "\"%s\" is the number of several cases, such as %s and %s%s", word,
                          found.id[0], found.id[1],
                          found.creditor != NULL ? "; give the id"
                          : tl_guest_rows_any(&ws->records)
                              ? "; put the client's name and a colon before it"
                              : "; give the id, or put the creditor's id and a colon before it");
    if (found.count == 1)
        return tl_case_named(id, found.id[0], why);
    if (!has_numbers)
        return tl_why_set(why, TL_ERR_USAGE,
                          "\"%s\" is not the id of a case, and an export has no account numbers",
                          word);
    return tl_why_field(why, TL_ERR_USAGE, "map",
                        "\"%s\" is neither 32 hex digits nor an account number that was imported",
                        word);
}

static enum tl_status by_mapping(struct tl_workspace *ws, const struct tl_case_name *name,
                                 struct tl_id *id, struct tl_why *why)
{
    struct tl_map *map = tl_mem_new(1, sizeof *map);
    const enum tl_status status = tl_workspace_map(ws, map, name->map, why);

    if (status == TL_OK) {
        tl_map_case_id(id, map, tl_bytes_str(name->name));
        tl_map_free(map);
    }
    tl_mem_free(map);
    return status;
}

static bool has_records(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why ignored = {0};

    return ws->records.db != NULL || (ws->config.key != NULL && ws->config.genesis != NULL &&
                                      tl_workspace_connect(ws, &ignored) == TL_OK &&
                                      tl_workspace_records(ws, &records, &ignored) == TL_OK);
}

/* An account number can have 32 hex digits too.  A case with that id goes first, so that no
 * number can stand in for another case. */
static bool is_number(struct tl_workspace *ws, const char *word, const struct tl_id *id)
{
    struct found found = nothing_found(ws);

    if (!has_records(ws))
        return false;
    TL_LABELS_NUMBERED (label, &ws->records, tl_bytes_str(word))
        if (!take(&found, label))
            break;
    return found.count > 0 && !tl_label_is_there(&ws->records, id) &&
           (ws->client == NULL || !tl_on_ledger_has(ws->client, id));
}

enum tl_status tl_workspace_case(struct tl_workspace *ws, const struct tl_case_name *name,
                                 struct tl_id *id, struct tl_why *why)
{
    return tl_workspace_case_of_many(ws, name, &(struct tl_case_level){.tried = false}, id, why);
}

enum tl_status tl_workspace_case_of_many(struct tl_workspace *ws, const struct tl_case_name *name,
                                         struct tl_case_level *level, struct tl_id *id,
                                         struct tl_why *why)
{
    enum tl_status status;

    if (name->name == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "case", "no case is named");
    if (name->map != NULL)
        status = by_mapping(ws, name, id, why);
    else if (tl_case_named(id, name->name, NULL) == TL_OK && !is_number(ws, name->name, id))
        status = TL_OK;
    else
        status = by_number(ws, name->name, level, id, why);
    return tl_why_wrap(why, status, "cannot tell which case is meant");
}

void tl_workspace_add_numbers(struct tl_workspace *ws, const struct tl_id *id, struct tl_json *row)
{
    struct tl_why why = {0};
    enum tl_status status;

    if (ws->config.ledger != NULL)
        return;
    status = tl_workspace_level(ws, &why);
    if (status == TL_OK) {
        TL_LABEL_OF (label, &ws->records, id) {
            if (label->number.len > 0)
                tl_json_set(row, "number", tl_json_text(label->number));
            if (label->customer.len > 0)
                tl_json_set(row, "customer", tl_json_text(label->customer));
        }
        status = tl_db_status(ws->records.db, &why);
    }
    if (status != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "cannot read the client account numbers: %s",
                why.text);
}
