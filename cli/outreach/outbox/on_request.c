/* Drafts a message that a debtor has asked for, and lists what goes into its envelope. */
#include "survey.h"

#include "messages/on_request.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

static enum tl_status check(const struct tl_own_message *asked, struct tl_why *why)
{
    const bool verifies = strcmp(asked->on_request, TL_STEP_VERIFICATION) == 0;
    const bool letter = verifies || strcmp(asked->on_request, TL_STEP_BALANCE) == 0 ||
                        strcmp(asked->on_request, TL_STEP_VALIDATION_COPY) == 0;

    if (letter ? asked->way != TL_WAY_LETTERS
               : strcmp(asked->on_request, TL_STEP_PAY_LINK) != 0 ||
                     (asked->way != TL_WAY_EMAIL && asked->way != TL_WAY_TEXTS))
        return tl_why_set(why, TL_ERR_USAGE, "that message cannot go by this channel");
    if (asked->text != NULL || asked->subject != NULL || asked->standard != NULL ||
        asked->reply != NULL || asked->statement || asked->file_count > 0)
        return tl_why_set(why, TL_ERR_USAGE, "that message has its own words");
    if (asked->debtor >= TL_DEBTORS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "debtor", "a debt has no such debtor");
    if (verifies != (tl_json_count(asked->documents) > 0))
        return tl_why_field(
            why, TL_ERR_USAGE, "documents",
            "a verification needs a document to enclose, and no other letter takes one");
    return TL_OK;
}

/* A notice that is written again would have other amounts, and promise a new period. */
static enum tl_status copy_notice(struct tl_records *records, uint32_t debtor,
                                  struct tl_stored_draft *draft, struct tl_why *why)
{
    TL_FIRST_ROW (
        row, records->db,
        "SELECT m.id, m.sealed, m.day FROM message_case c CROSS JOIN message m WHERE"
        " c.case_id = ? AND m.id = c.message AND m.debtor = ? AND m.step = 'validation' AND"
        " m.state = '" TL_SENT "' ORDER BY m.time_s DESC LIMIT 1",
        TL_VALUES(TL_ID_TEXT(&draft->case_id), debtor)) {
        char id[TL_MESSAGE_ID_TEXT];
        struct tl_json *words;

        TL_ROW_COPY(id, row, "id");
        words = tl_sealed_open(records, id, tl_row_cell(row, "sealed"));
        tl_json_set(draft->body, "copy", tl_json_keep(tl_json_get(words, "text")));
        tl_json_set_str(draft->body, "copy_on", TL_DATE((int32_t)tl_row_int(row, "day")));
        tl_json_free(words);
    }
    if (tl_db_status(records->db, NULL) != TL_OK || tl_json_get(draft->body, "copy") != NULL)
        return tl_db_status(records->db, why);
    return tl_why_field(why, TL_ERR_REFUSED, "letter",
                        "your records have no validation notice that was mailed to this person");
}

enum tl_status tl_outbox_on_request(struct tl_workspace *ws, const struct tl_own_message *asked,
                                    struct tl_stored_draft *draft, struct tl_why *why)
{
    enum tl_status status = check(asked, why);

    if (status == TL_OK)
        status = tl_workspace_case(ws, &(struct tl_case_name){.name = asked->target.name},
                                   &draft->case_id, why);
    TL_SET(draft->body, TL_STR("standard", asked->on_request), TL_INT("way", asked->way),
           TL_INT("debtor", asked->debtor));
    if (status == TL_OK && strcmp(asked->on_request, TL_STEP_VALIDATION_COPY) == 0)
        status = copy_notice(&ws->records, asked->debtor, draft, why);
    return status;
}

/* ---- enclosures ---- */

static struct tl_json *row_of(struct tl_db *db, const struct tl_stored_draft *draft)
{
    return TL_OBJECT(
        TL_TREE("case", tl_json_hex(tl_bytes(draft->case_id.b, TL_ID_BYTES))),
        TL_INT("place", tl_db_number(db, "SELECT min(place) FROM letter_debt WHERE message = ?",
                                     TL_VALUES(draft->message), 0)),
        TL_SHARED("documents", draft->body));
}

enum tl_status tl_outbox_enclosures(struct tl_workspace *ws, const char *batch,
                                    struct tl_json **out, struct tl_why *why)
{
    struct tl_stored_drafts all;
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    all = tl_drafts_read(records,
                         TL_DRAFT_SELECT
                         "d.message IN (SELECT id FROM message WHERE tracking <> '' AND"
                         " tracking = ? AND step = '" TL_STEP_VERIFICATION
                         "' AND state = '" TL_PRINTED "') ORDER BY d.changed_s, d.id",
                         TL_VALUES(batch));
    *out = tl_json_array();
    for (size_t i = 0; i < all.count; i++)
        tl_json_add(*out, row_of(records->db, &all.item[i]));
    tl_drafts_free(&all);
    status = tl_db_status(records->db, why);
    if (status != TL_OK)
        tl_json_free(*out);
    return status;
}
