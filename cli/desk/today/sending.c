/* Surveys today's messages, the steps that will follow, and those that are blocked, by cause. */
#include "survey.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/today.h"
#include "client/findings.h"
#include "messages/pass.h"
#include "pipeline/work_words.h"

#include "tl/law.h"

#define CAUSES_MAX 64u /* the last one takes all the rest */

struct cause {
    char text[TL_REASON_TEXT];
    struct tl_reason code;
    struct tl_today_items items;
    struct tl_json *cases; /* that it has */
    struct tl_json *sums;  /* by currency */
    bool by_policy;
};

struct today_counter {
    struct tl_db *book;
    struct tl_json *survey;
    struct tl_json *sent;
    struct cause cause[CAUSES_MAX];
    size_t causes;
    struct tl_json *blocked; /* cases */
};

/* ---- causes ---- */

static struct cause *cause_of(struct today_counter *c, const struct tl_reason *code,
                              const char *text)
{
    struct cause *cause = c->cause;

    while (cause < c->cause + c->causes &&
           (strcmp(cause->code.about, code->about) != 0 || strcmp(cause->text, text) != 0))
        cause++;
    if (cause == c->cause + CAUSES_MAX)
        return cause - 1;
    if (cause == c->cause + c->causes) {
        const bool last = ++c->causes == CAUSES_MAX;

        cause->code = last ? (struct tl_reason){.is = TL_DELAY_OTHER} : *code;
        cause->cases = tl_json_object();
        cause->sums = tl_json_array();
        TL_SHORTEN(cause->text, "%s", last ? "other causes" : text);
    }
    return cause;
}

static void add_debt(struct today_counter *c, struct cause *cause, const struct tl_cell *id)
{
    char hex[TL_ID_TEXT_BYTES];
    struct tl_today_item item = {.leaf = 0};

    tl_cell_copy(hex, sizeof hex, id);
    if (!tl_cell_to_case(&item.case_id, id) || tl_json_get(cause->cases, hex) != NULL)
        return;
    tl_items_add(&cause->items, &item);
    TL_FIRST_ROW (row, c->book, "SELECT currency, owed_minor FROM case_now WHERE case_id = ?",
                  TL_VALUES(hex)) {
        struct tl_json *sum = tl_survey_sum(cause->sums, tl_row_int(row, "currency"));

        tl_json_raise(sum, "debts", 1);
        tl_json_raise(sum, "owed_minor", tl_row_int(row, "owed_minor"));
        tl_json_free(sum);
    }
    tl_json_set_bool(cause->cases, hex, true);
    tl_json_set_bool(c->blocked, hex, true);
}

/* These have rows of their own, or are on the work list. */
static bool is_shown_elsewhere(const struct tl_reason *code)
{
    return code->is == TL_DELAY_HELD || code->is == TL_DELAY_GONE_OUT ||
           code->is == TL_DELAY_STAFF_CALL;
}

static void block(struct today_counter *c, const struct tl_cell *id, struct tl_reason code,
                  const char *text)
{
    const char *common = tl_reasons[code.is].sentence;

    if (!is_shown_elsewhere(&code))
        add_debt(c, cause_of(c, &code, common != NULL ? common : tl_reason_words(&code, text)), id);
}

/* Where the text goes on after "email: " or the like; NULL if it names no channel. */
static char *after_channel(char *text)
{
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++) {
        const size_t len = strlen(tl_ways[way].word);

        if (strncmp(text, tl_ways[way].word, len) == 0 && strncmp(text + len, ": ", 2) == 0)
            return text + len + 2;
    }
    return NULL;
}

/* The sender's reason has a part for each channel that it tried: "email: RF-12: ...; text: ...". */
static void block_by_parts(struct today_counter *c, const struct tl_cell *id, char *part,
                           const char *codes)
{
    while (part != NULL) {
        char *next = strstr(part, "; ");
        char *text = after_channel(part) != NULL ? after_channel(part) : part;

        while (next != NULL && after_channel(next + 2) == NULL)
            next = strstr(next + 2, "; ");
        if (next != NULL)
            *next = '\0';
        block(c, id, tl_reason_read(&codes), text);
        part = next != NULL ? next + 2 : NULL;
    }
}

static void take_wait(struct today_counter *c, const struct tl_db_row *row)
{
    const int64_t retry_s = tl_row_int(row, "retry_s");
    char reason[TL_REASON_TEXT];
    char codes[TL_ALL_WAYS * TL_REASON_CODE];
    struct tl_reason first;

    TL_SHORTEN(reason, "%s", tl_cell_chars(tl_row_cell(row, "reason")));
    TL_ROW_COPY(codes, row, "code");
    first = tl_reason_read(&(const char *){codes});
    if (retry_s != 0 && is_shown_elsewhere(&first))
        return;
    if (first.is == TL_DELAY_NOT_LIVE || first.is == TL_DELAY_TO_TESTER) {
        tl_json_raise(c->survey, "listed", 1);
    } else if (retry_s != 0 && tl_row_int(row, "lasting") != 0) {
        block(c, tl_row_cell(row, "case_id"), (struct tl_reason){.is = TL_DELAY_OTHER},
              "no channel reached the customer at the last try");
    } else if (retry_s != 0) {
        tl_json_raise(c->survey, "planned", 1);
    } else {
        block_by_parts(c, tl_row_cell(row, "case_id"), reason, codes);
    }
}

/* Of what the contract says about an action that it holds back. */
static struct tl_reason code_of_held(struct tl_bytes rule, const char *says)
{
    if (rule.len == 0)
        return (struct tl_reason){
            .is = tl_contract_says(says, TL_SAYS_NO_AGENCY)       ? TL_DELAY_NO_AGENCY
                  : tl_contract_says(says, TL_SAYS_NO_NEW_AGENCY) ? TL_DELAY_NO_NEW_AGENCY
                                                                  : TL_DELAY_OTHER};
    return tl_reason_of_rule(rule,
                             tl_contract_says(says, TL_SAYS_NO_ROW)       ? TL_BROKEN_MISSING
                             : tl_contract_says(says, TL_SAYS_UNREVIEWED) ? TL_BROKEN_UNREVIEWED
                                                                          : TL_BROKEN,
                             !tl_contract_says(says, TL_SAYS_NO_STATE));
}

/* case_id, law, why, whether its owner holds it */
static void take_held(struct today_counter *host, const struct tl_db_row *row)
{
    char reason[TL_REASON_TEXT];
    struct tl_reason code;
    const char *plain;
    struct cause *cause;
    bool placement;
    uint8_t law;

    TL_SHORTEN(reason, "%s", tl_cell_chars(tl_row_cell(row, "why")));
    code = code_of_held(tl_row_bytes(row, "law"), reason);
    placement = tl_reason_is_of(&code, TL_LAW_US_11) && tl_row_int(row, "own") != 0;
    if (placement && code.is == TL_DELAY_NO_LICENSE)
        code.is = TL_DELAY_NO_LICENSED_AGENCY;
    plain = tl_reasons[code.is].sentence;
    if ((code.is == TL_DELAY_LAW || code.is == TL_DELAY_NO_LICENSE) &&
        tl_law_find(tl_row_bytes(row, "law"), &law))
        plain = tl_permission_cause(law);
    TL_TEXT(text, "%s%s", placement ? "placement waits, because " : "",
            plain != NULL ? plain : reason);
    cause = cause_of(host, &code, text);
    cause->by_policy = true;
    add_debt(host, cause, tl_row_cell(row, "case_id"));
}

TL_ORDER(by_count, struct cause, TL_DESC(items.count), TL_ASC(text));

static struct tl_json *blocked_of(struct today_counter *c)
{
    struct tl_json *blocked = tl_json_object();
    struct tl_json *causes = tl_json_array();
    int64_t count = 0;

    TL_SORT(c->cause, c->causes, by_count);
    for (struct cause *cause = c->cause; cause < c->cause + c->causes; cause++) {
        const struct tl_law_rule *law = tl_reason_rule(&cause->code);
        const char *rule = law != NULL ? law->id : "";
        struct tl_json *row = tl_json_object();
        char key[17];

        TL_FORMAT(key, "%016" PRIx64,
                  tl_fnv(tl_fnv(TL_FNV_START, tl_bytes_str(rule)), tl_bytes_str(cause->text)));
        tl_json_set_str(row, "key", key);
        tl_json_set_str(row, "text", cause->text);
        if (law != NULL) {
            tl_json_set_str(row, "rule", rule);
            tl_json_set_str(row, "citation", law->citation);
        }
        tl_json_set_bool(row, "by_policy", cause->by_policy);
        tl_json_set(row, "sums", cause->sums);
        tl_cause_add_remedy(row, &cause->code);
        tl_items_put(&cause->items, row);
        tl_json_free(cause->cases);
        tl_json_add(causes, row);
    }
    TL_EACH_MEMBER (member, c->blocked)
        ++count;
    tl_json_set_int(blocked, "count", count);
    tl_json_set(blocked, "causes", causes);
    return blocked;
}

void tl_survey_sending(struct tl_json *survey, struct tl_casebook *book, struct tl_records *records)
{
    const struct tl_cell today = tl_cell_int(tl_today());
    struct today_counter *c = tl_mem_new(1, sizeof *c);

    c->book = book->db;
    c->survey = survey;
    c->sent = tl_json_object();
    c->blocked = tl_json_object();
    tl_json_set_int(c->sent, "count", 0);
    TL_EACH_ROW (row, records->db,
                 "SELECT way, count(*) AS messages FROM message WHERE day = ?"
                 " AND" TL_WENT_OUT " AND" TL_COUNTS " AND state NOT IN ('" TL_BATCHED
                 "', '" TL_PRINTED "') GROUP BY way",
                 &today, 1) {
        const char *channel = tl_ways[(uint64_t)tl_row_int(row, "way") % TL_ALL_WAYS].word;

        tl_json_raise(c->sent, channel, tl_row_int(row, "messages"));
        tl_json_raise(c->sent, "count", tl_row_int(row, "messages"));
    }
    TL_EACH_ROW (row, records->db,
                 "SELECT case_id, retry_s, reason, lasting, code FROM message_wait WHERE day >= ?"
                 " ORDER BY case_id",
                 &today, 1)
        take_wait(c, row);
    TL_EACH_ROW (
        row, book->db,
        "SELECT h.case_id, h.law, h.why, CASE WHEN c.holder = c.owner THEN 1 ELSE 0 END AS "
        "own FROM held h JOIN case_now c ON c.case_id = h.case_id WHERE h.state = 'waits'",
        NULL, 0)
        take_held(c, row);
    tl_json_set(survey, "sent", c->sent);
    tl_json_set(survey, "blocked", blocked_of(c));
    tl_json_free(c->blocked);
    tl_mem_free(c);
}
