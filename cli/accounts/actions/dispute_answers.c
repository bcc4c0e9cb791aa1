/* Keeps and reads the answers to disputes. */
#include "dispute_answers.h"

#include "base/card_numbers.h"
#include "base/today.h"
#include "records/messages.h"
#include "reporting/table.h"

static void check_reply(struct tl_action_session *a, const struct tl_dispute_reply *reply)
{
    const char *words = reply->explanation;

    if (words != NULL && (strlen(words) > TL_EXPLANATION_MAX || !tl_utf8_ok(tl_bytes_str(words))))
        tl_act_fail(a, TL_ERR_USAGE, "explanation", "an explanation is a text of up to %u bytes",
                    TL_EXPLANATION_MAX);
    if (words != NULL && tl_card_number_is_in(words))
        tl_act_fail(a, TL_ERR_USAGE, "explanation", TL_NO_CARD_NUMBERS);
}

void tl_act_keep_reply(struct tl_action_session *a, const struct tl_dispute_reply *reply,
                       bool withdrawn)
{
    struct tl_json *words;

    check_reply(a, reply);
    if (withdrawn && reply->explanation != NULL)
        tl_act_fail(a, TL_ERR_USAGE, "explanation", "a withdrawn dispute gets no answer");
    if (withdrawn || a->status != TL_OK)
        return;
    words = tl_json_object();
    tl_json_set_filled(words, "explanation", reply->explanation);
    tl_db_begin(a->records->db);
    for (const struct tl_act_step *step = a->step; step < a->step + a->steps; step++) {
        const char *hex = TL_ID_TEXT(&a->debt[step->debt].c.id);
        TL_TEXT(id, "%s %s", hex, step->ref);
        TL_SEALED(sealed, a->records, id, words);

        if (step->bytes != NULL)
            tl_db_put(a->records->db,
                      "INSERT INTO dispute_answer VALUES (?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE"
                      " SET day = excluded.day, sends = excluded.sends, sealed = excluded.sealed",
                      TL_VALUES(id, hex, tl_today(), !reply->told, sealed));
    }
    tl_json_free(words);
    a->status = tl_records_commit(a->records->db, a->why);
}

static void add_reply(struct tl_json *answer, struct tl_records *records, const char *hex)
{
    TL_TEXT(id, "%s %s", hex, tl_json_get_str(answer, "ref"));

    TL_FIRST_ROW (row, records->db, "SELECT sends, sealed FROM dispute_answer WHERE id = ?",
                  TL_VALUES(id)) {
        struct tl_json *words = tl_sealed_open(records, id, tl_row_cell(row, "sealed"));

        tl_json_set_flag(answer, "sends", tl_row_int(row, "sends") != 0);
        tl_json_share(answer, words, "explanation");
        tl_json_free(words);
    }
}

static struct tl_json *answer_of(struct tl_casebook *book, const struct tl_db_row *row)
{
    struct tl_json *body = tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    const int64_t disputed = tl_row_int(row, "disputed_minor");
    const int64_t taken = tl_json_get_int(body, "corrected_minor");
    const bool upheld = tl_json_has_str(body, "outcome", "upheld_part");
    const bool canceled = tl_json_has_str(body, "outcome", "upheld_full");
    struct tl_json *answer = TL_OBJECT(
        TL_INT("leaf", tl_row_int(row, "leaf")),
        TL_TREE("ref", tl_json_text(tl_row_bytes(row, "ref"))),
        TL_TREE("answered_on", tl_json_text(tl_row_bytes(row, "date"))), TL_FLAG("upheld", upheld),
        TL_FLAG("canceled", canceled), TL_FLAG("rejected", !upheld && !canceled));

    tl_json_set_positive(answer, "disputed_minor", disputed);
    tl_json_set_positive(answer, "taken_minor", upheld ? taken : 0);
    tl_json_set_positive(answer, "stands_minor", upheld && taken > 0 ? disputed - taken : 0);
    tl_json_free(body);
    return answer;
}

struct tl_json *tl_dispute_answers(struct tl_casebook *book, struct tl_records *records,
                                   const struct tl_id *case_id, int32_t since_on)
{
    const char *hex = TL_ID_TEXT(case_id);
    struct tl_json *answers = tl_json_array();

    TL_FEW_ROWS (row, book->db,
                 "SELECT l.leaf, l.ref, l.date, l.body, coalesce(d.disputed_minor, 0) AS"
                 " disputed_minor FROM dispute d CROSS JOIN leaf l WHERE d.case_id = ? AND d.bureau"
                 " = 0 AND d.answered_on >= ? AND d.outcome NOT IN ('withdrawn', 'undone') AND"
                 " l.case_id = d.case_id AND l.ref = d.answer_ref AND l.date = d.answered_on AND"
                 " l.void = 0 AND l.type IN ('DISPUTE_RESOLVED', 'VERIFICATION_SENT') ORDER BY"
                 " l.leaf",
                 TL_VALUES(hex, TL_DATE(since_on)))
        tl_json_add(answers, answer_of(book, row));
    for (size_t i = 0; i < tl_json_count(answers); i++) {
        struct tl_json *answer = tl_json_keep(tl_json_at(answers, i));

        add_reply(answer, records, hex);
        tl_json_free(answer);
    }
    return answers;
}
