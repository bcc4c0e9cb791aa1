/* Table agreement_share: the entry with which each debt joined a plan or a promise (ADR 193). */
#include "schema.h"

#define TOGETHER "together-" /* TL_TOGETHER_PREFIX */

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    static const char *const plans[] = {"PLAN_ACCEPT", "PLAN_CHOSEN", "PLAN_CUSTOM", "PLAN_CHANGE",
                                        NULL};
    char name[16u + TL_EXT_REF_MAX];
    bool plan;

    if (!leaf->entry || leaf->is_void || leaf->type[0] != 'P')
        return;
    plan = tl_book_is(leaf->type, plans);
    if (!plan && !tl_book_type_is(leaf, "PROMISE_TO_PAY"))
        return;
    /* A choice from the menu is for one debt, unless its reference says otherwise. */
    if (leaf->ref.bytes.len > 0 &&
        (!plan || tl_book_type_is(leaf, "PLAN_ACCEPT") ||
         (tl_book_type_is(leaf, "PLAN_CHOSEN") && leaf->ref.bytes.len > strlen(TOGETHER) &&
          memcmp(leaf->ref.bytes.ptr, TOGETHER, strlen(TOGETHER)) == 0)))
        TL_FORMAT(name, "%s:%.*s", plan ? "plan" : "promise", (int)leaf->ref.bytes.len,
                  (const char *)leaf->ref.bytes.ptr);
    else
        TL_FORMAT(name, "%s#%" PRIu64, plan ? "plan" : "promise", leaf->index);
    tl_db_put(book->db, "INSERT INTO agreement_share (leaf, case_id, agreement) VALUES (?, ?, ?)",
              TL_VALUES(leaf->leaf, leaf->case_id, name));
}

const struct tl_table tl_table_agreement_share = {
    /* agreement: "plan:" or "promise:" and the reference.  Staff may choose a reference, so it is
     * one agreement only among the debts of one customer, owner, holder and currency. */
    .tables = "CREATE TABLE agreement_share (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL,"
              " agreement TEXT NOT NULL);"
              "CREATE INDEX agreement_share_of_case ON agreement_share (case_id, agreement);",
    .forget = "DELETE FROM agreement_share WHERE case_id = ?",
    .of_debt = true,
    .put = put};
