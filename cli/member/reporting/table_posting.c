/* Table posting: each change in a case's net balance, on the day that it counts from.
 *
 * A case's rows add up to its net balance (tl_case_net), so the rows up to a day give that day's
 * balance with every backdated entry in it.  Most leaves state their amount (show/stated.h).  A
 * void, a judgment and the like do not: their rows are loose, and posting_settle.c works out the
 * amounts.  It can do so for only one row in a business day, so a loose row still states what it
 * can.  Payments come from table_payment.c. */
#include "posting.h"

#include "show/stated.h"

#include "tl/loss.h"

#define INSERT                                                                                     \
    "INSERT INTO posting (leaf, case_id, kind, date, day, ref, amount_minor, stated_minor)"

void tl_book_post(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                  const struct tl_posting *posting)
{
    char text[11];
    const struct tl_cell date =
        posting->on == TL_DATE_NONE ? leaf->date : tl_book_date_cell(text, posting->on);
    const struct tl_cell amount = tl_cell_int(posting->amount_minor);
    const struct tl_cell cells[] = {leaf->leaf,
                                    leaf->case_id,
                                    tl_cell_text(posting->kind),
                                    date,
                                    tl_book_day(&date),
                                    tl_cell_text(posting->ref),
                                    amount,
                                    posting->loose ? amount : tl_cell_text(NULL)};

    if ((posting->amount_minor != 0 || posting->loose) && date.kind == TL_CELL_TEXT &&
        leaf->case_id.kind == TL_CELL_TEXT)
        TL_BOOK_RUN(book, INSERT " VALUES (?, ?, ?, ?, ?, ?, ?, ?)", cells);
}

void tl_book_post_against(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                          const struct tl_posting *posting)
{
    struct tl_posting against = *posting;

    TL_FIRST_ROW (
        row, book->db,
        "SELECT kind, day FROM posting WHERE case_id = ? AND ref = ? AND amount_minor > 0 AND"
        " kind IN ('payment', 'returned_payment', 'refunded_payment') ORDER BY leaf DESC LIMIT 1",
        TL_VALUES(leaf->case_id, posting->ref)) {
        if (tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str("refunded_payment")))
            against.kind = "refunded_payment";
        else if (!tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str("payment")))
            against.kind = "returned_payment";
        against.on = (int32_t)tl_row_int(row, "day");
    }
    tl_book_post(book, leaf, &against);
}

/* ---- what each type of leaf posts ---- */

static bool says(const struct tl_book_leaf *leaf, const char *key, const char *word)
{
    const char *found = tl_json_get_chars(leaf->body, key);

    return found != NULL && strcmp(found, word) == 0;
}

static void by_agreement(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                         struct tl_posting *posting)
{
    (void)book;
    posting->on = tl_book_date(tl_book_word(leaf->body, "opened_on"), TL_DATE_NONE);
}

/* It is the amount of the AGREEMENT, which states none. */
static void by_bought(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                      struct tl_posting *posting)
{
    struct tl_book_entry entry;

    tl_book_entry_of(book, leaf, &entry);
    posting->on = tl_book_date(tl_book_word(entry.body, "opened_on"), TL_DATE_NONE);
    tl_book_entry_free(&entry);
}

static void by_bucket(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                      struct tl_posting *posting)
{
    const char *bucket = tl_json_get_chars(leaf->body, "bucket");

    (void)book;
    if (bucket != NULL && strcmp(bucket, "principal") != 0)
        posting->kind = bucket;
}

bool tl_is_deduction(const char *ref)
{
    return ref != NULL && strncmp(ref, TL_DEDUCTION_PREFIX, strlen(TL_DEDUCTION_PREFIX)) == 0;
}

static void by_adjustment(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                          struct tl_posting *posting)
{
    const bool waiver = says(leaf, "reason", "waiver");
    const bool deduction = tl_is_deduction(tl_cell_chars(&leaf->ref));

    (void)book;
    if (posting->amount_minor >= 0 || says(leaf, "reason", "court"))
        return;
    if (waiver && says(leaf, "note", TL_WRITE_OFF_NOTE) && says(leaf, "bucket", "principal"))
        posting->kind = "write_off";
    else if (waiver || (says(leaf, "reason", "goodwill") && !deduction))
        posting->ref = TL_POSTING_FORGIVEN;
    if (waiver)
        return;
    if (says(leaf, "bucket", "principal"))
        posting->kind = "credit_note";
    else if (says(leaf, "bucket", "tax"))
        posting->kind = "tax";
}

static void by_cancel(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                      struct tl_posting *posting)
{
    (void)book;
    if (says(leaf, "reason", "error"))
        posting->kind = "void";
}

static void by_dispute(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                       struct tl_posting *posting)
{
    (void)book;
    posting->loose = says(leaf, "outcome", "upheld_part") || says(leaf, "outcome", "upheld_full") ||
                     says(leaf, "outcome", "modified");
}

static void by_stage(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                     struct tl_posting *posting)
{
    (void)book;
    posting->loose = says(leaf, "to", "sold") || says(leaf, "to", "discharged");
    if (says(leaf, "to", "sold"))
        posting->kind = "sale";
}

/* An undo takes the kind of its entry's row, so that sums by kind lose the mistake.  The undo of a
 * sale or a credit note is a `correction`, which counts toward sales. */
static void as_undone(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                      const struct tl_json *undo, struct tl_posting *posting)
{
    const struct tl_type_info *about = tl_type_find((uint16_t)tl_json_get_int(undo, "about"));
    const char *ref = tl_json_get_chars(undo, "entry_ref");

    posting->kind = "correction";
    if (tl_json_get(undo, "entry_leaf") != NULL) { /* an OVERRULE brings back only these */
        posting->kind = about != NULL && about->code == TL_ENTRY_BANKRUPTCY_DISCHARGED ? "discharge"
                                                                                       : "dispute";
        return;
    }
    TL_FIRST_ROW (
        row, book->db,
        "SELECT p.kind, p.ref FROM posting p JOIN leaf l ON l.leaf = p.leaf WHERE"
        " p.case_id = ? AND"
        " l.type = ? AND coalesce(l.ref, '') = ? ORDER BY CASE WHEN p.amount_minor = ? THEN 0"
        " ELSE 1 END, p.leaf DESC LIMIT 1",
        TL_VALUES(leaf->case_id, about != NULL ? about->name : "", ref != NULL ? ref : "",
                  tl_json_get_int(undo, "amount_minor"))) {
        static const char *const kinds[] = {"refund", "fee",        "interest",
                                            "cost",   "adjustment", "write_off"};

        for (size_t i = 0; i < TL_COUNT(kinds); i++)
            if (tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str(kinds[i])))
                posting->kind = kinds[i];
        if (tl_bytes_eq(tl_row_bytes(row, "ref"), tl_bytes_str(TL_POSTING_FORGIVEN)))
            posting->ref = TL_POSTING_FORGIVEN;
    }
}

/* The decisions of such an undo leave out what was already paid on the charge or the reversal's
 * fee, so the entry gives the amount. */
static bool undoes_charge(const struct tl_json *undo)
{
    const int64_t about = tl_json_get_int(undo, "about");

    return about == TL_ENTRY_CHARGE || about == TL_ENTRY_PAYMENT_REVERSAL;
}

/* It cancels the refund's own row, which has what counted, on that row's day. */
static void overrule_refund(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                            struct tl_posting *posting)
{
    const struct tl_cell refund = tl_book_number(leaf->body, "entry_leaf");

    posting->kind = "refund";
    posting->amount_minor =
        -tl_db_number(book->db, "SELECT amount_minor FROM posting WHERE leaf = ?", &refund, 1, 0);
    posting->on = (int32_t)tl_db_number(book->db, "SELECT day FROM posting WHERE leaf = ?", &refund,
                                        1, posting->on);
}

/* A reversal's fee is loose, because the contract takes back no more fees than the case has. */
static void by_undo(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                    struct tl_posting *posting)
{
    if (tl_book_type_is(leaf, "OVERRULE") &&
        tl_json_get_int(leaf->body, "about") == TL_ENTRY_REFUND_PAID)
        overrule_refund(book, leaf, posting);
    if (!undoes_charge(leaf->body))
        return;
    posting->amount_minor = -tl_json_get_int(leaf->body, "amount_minor");
    posting->on = tl_book_date(tl_book_word(leaf->body, "entry_on"), TL_DATE_NONE);
    if (tl_json_get_int(leaf->body, "about") == TL_ENTRY_CHARGE)
        as_undone(book, leaf, leaf->body, posting);
    else
        posting->loose = posting->amount_minor != 0;
}

#define LAST_VOID                                                                                  \
    "kind = 'void' AND leaf = (SELECT max(leaf) FROM posting WHERE case_id = ? AND kind = 'void')"

/* The undo brings back just what the void took, which gives the void its amount.  The two cancel
 * out on the void's day. */
static void undo_void(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                      struct tl_posting *posting)
{
    const struct tl_cell cells[] = {tl_cell_int(-posting->amount_minor), leaf->case_id};

    posting->kind = "void";
    posting->on = (int32_t)tl_db_number(book->db, "SELECT day FROM posting WHERE " LAST_VOID,
                                        &leaf->case_id, 1, posting->on);
    TL_BOOK_RUN(book, "UPDATE posting SET amount_minor = ?, stated_minor = NULL WHERE " LAST_VOID,
                cells);
}

/* NULL: the decision is not about a loss. */
static const char *loss_kind(const struct tl_book_leaf *leaf)
{
    if (tl_bytes_eq(leaf->rule.bytes, tl_bytes_str(TL_RULE_RECOVERED)))
        return "recovery";
    return tl_bytes_eq(leaf->rule.bytes, tl_bytes_str(TL_RULE_WRITTEN_OFF)) ? "write_off" : NULL;
}

/* The entry states a credit note and a refund in full, and credit that is used changes nothing. */
static void by_adjusted(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                        struct tl_posting *posting)
{
    bool undo = tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.undo"));
    bool moved = tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.credit_moved"));
    bool sold = tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.sold"));
    bool again = tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.recalculated"));
    struct tl_book_entry entry;

    if (loss_kind(leaf) != NULL)
        posting->kind = loss_kind(leaf);
    else if (!undo && !moved && !sold && !again &&
             !tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.listed")) &&
             !tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.explained")))
        posting->amount_minor = 0;
    posting->on = tl_book_date(tl_book_word(leaf->body, "from_on"), TL_DATE_NONE);
    if (sold || again)
        posting->kind = sold ? "sale" : "recalculation";
    if (!undo && !moved)
        return;
    tl_book_entry_of(book, leaf, &entry);
    posting->kind = "credit_applied";
    if (undo)
        as_undone(book, leaf, entry.body, posting);
    posting->on = undo ? tl_book_date(tl_book_word(entry.body, "entry_on"), posting->on) : entry.on;
    if (undo && undoes_charge(entry.body))
        posting->amount_minor = 0;
    if (undo && posting->amount_minor > 0 &&
        tl_json_get_int(entry.body, "about") == TL_ENTRY_CANCEL_DEBT)
        undo_void(book, leaf, posting);
    tl_book_entry_free(&entry);
}

static const struct source {
    const char *type;
    const char *kind;
    bool loose;
    void (*amend)(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                  struct tl_posting *posting);
} sources[] = {
    {"AGREEMENT", "invoice", false, by_agreement},
    {"BALANCE_BOUGHT", "invoice", false, by_bought},
    {"CHARGE", "invoice", false, by_bucket},
    {"FEE_ASSESSED", "fee", false, by_bucket},
    {"INTEREST_ACCRUED", "accrual", false, NULL},
    {"ADJUSTMENT", "adjustment", false, by_adjustment},
    {"PAYMENT_REVERSAL", "fee", false, NULL},
    {"REFUND_PAID", "refund", false, NULL},
    {"UNDO", "fee", false, by_undo},
    {"OVERRULE", "fee", false, by_undo},
    {"BALANCE_ADJUSTED", "unexplained", false, by_adjusted},
    {"CANCEL_DEBT", "cancellation", true, by_cancel},
    {"DISPUTE_RESOLVED", "dispute", true, by_dispute},
    {"ACDV_RESPONSE", "dispute", true, by_dispute},
    {"ACDV_ANSWER", "dispute", true, by_dispute},
    {"STAGE_CHANGED", "discharge", true, by_stage},
    {"SETTLEMENT_COMPLETED", "settlement", true, NULL},
    {"SETTLEMENT_VOID", "settlement", true, NULL},
    {"JUDGMENT", "judgment", true, NULL},
    {"VACATED", "judgment", true, NULL},
    {"INSTALMENT_DUE", "installment", true, NULL},
    {"INTEREST_WAIVED", "adjustment", true, NULL},
};

static void put_source(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                       const struct source *source)
{
    struct tl_posting posting = {
        .kind = source->kind,
        .on = TL_DATE_NONE,
        .amount_minor = tl_sums_net(tl_stated_by(leaf->type, leaf->rule.bytes, leaf->body).change),
        .loose = source->loose};

    if (source->amend != NULL)
        source->amend(book, leaf, &posting);
    tl_book_post(book, leaf, &posting);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (leaf->is_void)
        return;
    /* The contract posts only a part of an entry that takes off or pays back too much. */
    if (tl_book_type_is(leaf, "VIOLATION") && leaf->cause.kind == TL_CELL_INT)
        tl_db_put(book->db,
                  "UPDATE posting SET stated_minor = amount_minor WHERE leaf = ? AND stated_minor"
                  " IS NULL",
                  &leaf->cause, 1);
    for (size_t i = 0; i < TL_COUNT(sources); i++)
        if (tl_book_type_is(leaf, sources[i].type))
            put_source(book, leaf, &sources[i]);
}

const struct tl_table tl_table_posting = {
    /* ref: a payment's name.  stated_minor: of a loose row, what its leaf states. */
    .tables = "CREATE TABLE posting (leaf INTEGER NOT NULL, case_id TEXT NOT NULL, kind TEXT NOT"
              " NULL, date TEXT NOT NULL, day INTEGER NOT NULL, ref TEXT, amount_minor INTEGER NOT"
              " NULL, stated_minor INTEGER, PRIMARY KEY (leaf, kind));" TL_BOOK_POSTING_INDEX,
    .forget = "DELETE FROM posting WHERE case_id = ?",
    .of_debt = true,
    .put = put,
    .settle = tl_book_postings_settle};
