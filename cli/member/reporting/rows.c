/* Gives leaves to the tables, a page at a time, and cases anew.
 *
 * An entry that had no effect is told by the finding behind it, which may be in the next page: then
 * its case is made anew.  So is one whose past came late. */
#include "rows.h"

#include "schema.h"

#include "tl/replay.h"

#include "base/mem.h"
#include "client/findings.h"
#include "show/show.h"

/* ---- one leaf ---- */

static void show_entry(const struct tl_casebook *book, struct tl_book_leaf *out,
                       struct tl_bytes bytes, struct tl_id *case_id, int32_t *date)
{
    const struct tl_type_info *info;
    struct tl_entry entry;

    if (tl_record_decode(&tl_entry_record, &entry, bytes) != TL_OK)
        return;
    info = tl_type_find(entry.type);
    *case_id = entry.case_id;
    *date = entry.value_date;
    out->type = info == NULL ? "?" : info->name;
    out->ref = tl_cell_bytes(entry.ext_ref);
    out->guest = entry.guest;
    out->body = tl_show_body(book->names, info, entry.body);
}

static void show_decision(const struct tl_casebook *book, struct tl_book_leaf *out,
                          struct tl_bytes bytes, struct tl_id *case_id, int32_t *date)
{
    const struct tl_type_info *info;
    struct tl_decision decision;
    struct tl_input input;

    if (tl_record_decode(&tl_decision_record, &decision, bytes) != TL_OK)
        return;
    info = tl_type_find(decision.type);
    *case_id = decision.case_id;
    *date = decision.date;
    out->type = info == NULL ? "?" : info->name;
    out->rule = tl_cell_bytes(decision.rule);
    if (tl_list_next(&decision.inputs, &tl_input_record, &input))
        out->cause = tl_cell_int((int64_t)input.leaf);
    if (tl_list_next(&decision.inputs, &tl_input_record, &input))
        out->also = tl_cell_int((int64_t)input.leaf);
    out->body = tl_show_body(book->names, info, decision.body);
}

/* It points into the leaf, and into itself: it stays where it is.  False: it does not decode,
 * which fails the operation. */
static bool show(struct tl_casebook *book, const struct tl_feed_leaf *fed, struct tl_book_leaf *out)
{
    struct tl_id case_id = {{0}};
    int32_t date = TL_DATE_NONE;
    struct tl_leaf leaf;

    *out = (struct tl_book_leaf){
        .index = fed->index, .stood = fed->stood, .leaf = tl_cell_int((int64_t)fed->index)};
    if (tl_record_decode(&tl_leaf_record, &leaf, fed->leaf) == TL_OK) {
        out->entry = leaf.kind == TL_LEAF_ENTRY;
        (out->entry ? show_entry : show_decision)(book, out, leaf.bytes, &case_id, &date);
    }
    if (out->body == NULL) {
        tl_book_unreadable_leaf(book, fed->index);
        return false;
    }
    if (!tl_id_is_zero(&case_id)) {
        tl_hex(out->case_text, tl_bytes(case_id.b, sizeof case_id.b));
        out->case_id = tl_cell_text(out->case_text);
    }
    if (date != TL_DATE_NONE) {
        tl_date_text(out->date_text, date);
        out->date = tl_cell_text(out->date_text);
    }
    return true;
}

static bool is_voiding(const struct tl_json *finding)
{
    const char *why = tl_json_get_chars(finding, "why");

    return why != NULL && tl_finding_voids(tl_bytes_str(why));
}

/* It is a decision that says that its entry had no effect. */
static bool voids(const struct tl_book_leaf *leaf)
{
    static const char *const refusals[] = {"DENIED", "DUPLICATE", "DEFERRED", NULL};
    static const char *const findings[] = {"VIOLATION", "ALERT", NULL};

    return !leaf->entry && leaf->cause.kind == TL_CELL_INT &&
           (tl_book_is(leaf->type, refusals) ||
            (tl_book_is(leaf->type, findings) && is_voiding(leaf->body)));
}

static bool undoes_debt(const struct tl_book_leaf *leaf)
{
    const char *about;

    if (leaf->is_void || !tl_book_type_is(leaf, "UNDO"))
        return false;
    about = tl_json_get_chars(leaf->body, "about");
    return about != NULL ? strcmp(about, "AGREEMENT") == 0
                         : tl_json_get_int(leaf->body, "about") == TL_ENTRY_AGREEMENT;
}

static void put_in_table(struct tl_casebook *book, const struct tl_table *table,
                         const struct tl_book_leaf *leaf)
{
    if (table->of_debt && undoes_debt(leaf))
        tl_db_put(book->db, table->forget, &leaf->case_id, 1);
    else
        table->put(book, leaf);
}

/* `late`: it is the past, which comes when other leaves of the case are there. */
static void put_in_tables(struct tl_casebook *book, const struct tl_book_leaf *leaf, bool late)
{
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->put != NULL && !(late && (*table)->forget != NULL))
            put_in_table(book, *table, leaf);
}

void tl_book_put_past(struct tl_casebook *book, const struct tl_feed_leaf *leaf)
{
    struct tl_book_leaf one;

    if (show(book, leaf, &one) && tl_table_leaf_put(book, leaf, &one))
        put_in_tables(book, &one, true);
    tl_json_free((struct tl_json *)one.body);
}

bool tl_book_has_leaf(struct tl_casebook *book, const struct tl_feed_leaf *fed)
{
    struct tl_book_leaf one;
    bool has = show(book, fed, &one) && tl_table_leaf_has(book, fed, &one);

    tl_json_free((struct tl_json *)one.body);
    return has;
}

/* ---- a page ---- */

struct leaves {
    struct tl_feed_leaf fed[TL_FEED_LEAVES_MAX];
    struct tl_book_leaf leaf[TL_FEED_LEAVES_MAX];
    size_t count;
};

/* The member that wrote what a decision follows from at once: the entries between belong to
 * others, of whom a gap in the numbers tells. */
static void find_authors(struct tl_casebook *book, struct leaves *leaves)
{
    const struct tl_book_leaf *entry = NULL;

    for (size_t i = 0; i < leaves->count; i++) {
        struct tl_book_leaf *leaf = &leaves->leaf[i];
        uint32_t author = leaves->fed[i].author;

        if (leaf->entry) {
            author = leaf->guest != 0 ? leaf->guest : author;
            book->last = (struct tl_book_last){leaf->index, leaf->index, author};
            entry = leaf;
        } else if (leaf->index != book->last.leaf + 1u) {
            book->last.entry = UINT64_MAX;
        } else if (leaf->cause.kind == TL_CELL_INT &&
                   (uint64_t)leaf->cause.number == book->last.entry) {
            author = book->last.author;
            leaf->from = entry;
        }
        book->last.leaf = leaf->index;
        leaf->author = tl_book_member(book, author);
    }
}

/* True: it was in an earlier page. */
static bool mark_void(struct tl_casebook *book, struct leaves *leaves, uint64_t entry)
{
    for (size_t i = 0; i < leaves->count && leaves->leaf[i].index <= entry; i++) {
        if (leaves->leaf[i].index == entry) {
            leaves->leaf[i].is_void = true;
            return false;
        }
    }
    return tl_db_run(book->db, "UPDATE leaf SET void = 1 WHERE leaf = ? AND void = 0",
                     TL_VALUES((int64_t)entry)) == 1;
}

/* The entry names the case: a deferral, or the denial of a revoked key, does not. */
static void find_voids(struct tl_casebook *book, struct leaves *leaves, struct tl_book_anew *anew)
{
    for (size_t i = 0; i < leaves->count; i++) {
        const struct tl_book_leaf *leaf = &leaves->leaf[i];

        if (voids(leaf) && mark_void(book, leaves, (uint64_t)leaf->cause.number))
            TL_FIRST_ROW (row, book->db,
                          "SELECT case_id FROM leaf WHERE leaf = ? AND case_id IS NOT NULL",
                          &leaf->cause, 1) {
                char hex[2 * TL_ID_BYTES + 1];

                TL_ROW_COPY(hex, row, "case_id");
                anew->count += tl_unhex(anew->id[anew->count].b, TL_ID_BYTES, hex);
            }
    }
}

void tl_book_put_page(struct tl_casebook *book, struct tl_list fed, struct tl_book_anew *anew)
{
    struct leaves *leaves = tl_mem_new(1, sizeof *leaves);
    struct tl_feed_leaf *next = leaves->fed;

    while (leaves->count < TL_FEED_LEAVES_MAX && tl_list_next(&fed, &tl_feed_leaf_record, next))
        if (show(book, next, &leaves->leaf[leaves->count]))
            next = &leaves->fed[++leaves->count];
    find_authors(book, leaves);
    find_voids(book, leaves, anew);
    for (size_t i = 0; i < leaves->count; i++)
        if (tl_table_leaf_put(book, &leaves->fed[i], &leaves->leaf[i]))
            put_in_tables(book, &leaves->leaf[i], false);
    for (size_t i = 0; i < leaves->count; i++)
        tl_json_free((struct tl_json *)leaves->leaf[i].body);
    tl_mem_free(leaves);
}

/* ---- a case ---- */

#define STORED_LEAVES                                                                              \
    "SELECT leaf, type, CASE kind WHEN 'entry' THEN 1 ELSE 0 END, void, date, ref, rule, cause,"   \
    " also, author, body, case_id FROM leaf WHERE "

struct again {
    struct tl_casebook *book;
    const struct tl_table *const *tables;
};

static bool put_again(const struct again *again, const struct tl_db_row *row)
{
    struct tl_json *body =
        tl_book_body(again->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    char type[64];
    const struct tl_book_leaf leaf = {.index = (uint64_t)tl_row_int(row, "leaf"),
                                      .type = type,
                                      .entry = row->cell[2].number != 0,
                                      .is_void = tl_row_int(row, "void") != 0,
                                      .body = body,
                                      .leaf = *tl_row_cell(row, "leaf"),
                                      .case_id = *tl_row_cell(row, "case_id"),
                                      .date = *tl_row_cell(row, "date"),
                                      .ref = *tl_row_cell(row, "ref"),
                                      .rule = *tl_row_cell(row, "rule"),
                                      .cause = *tl_row_cell(row, "cause"),
                                      .also = *tl_row_cell(row, "also"),
                                      .author = *tl_row_cell(row, "author")};

    if (body == NULL)
        return false;
    TL_FORMAT(type, "%.*s", (int)tl_row_bytes(row, "type").len,
              (const char *)tl_row_bytes(row, "type").ptr);
    for (const struct tl_table *const *table = again->tables; *table != NULL; table++)
        if ((*table)->forget != NULL)
            put_in_table(again->book, *table, &leaf);
    tl_json_free(body);
    return true;
}

void tl_book_make_anew(struct tl_casebook *book, const struct tl_id *id)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell cells[2];

    tl_hex(hex, tl_bytes(id->b, sizeof id->b));
    cells[0] = cells[1] = tl_cell_text(hex);
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->forget != NULL)
            tl_db_put(book->db, (*table)->forget, cells, 1);
    TL_BOOK_RUN(book,
                "UPDATE leaf SET void = 1 WHERE case_id = ? AND leaf IN (SELECT cause FROM leaf"
                " WHERE case_id = ? AND type IN ('DENIED', 'DUPLICATE', 'DEFERRED'))",
                cells);
    TL_EACH_ROW (row, book->db,
                 "SELECT body, leaf, cause FROM leaf WHERE case_id = ? AND type IN ('VIOLATION',"
                 " 'ALERT') AND cause IS NOT NULL",
                 cells, 1) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (is_voiding(body))
            tl_db_put(book->db, "UPDATE leaf SET void = 1 WHERE leaf = ?",
                      tl_row_cell(row, "cause"), 1);
        tl_json_free(body);
        if (body == NULL)
            break;
    }
    TL_EACH_ROW (row, book->db, STORED_LEAVES "case_id = ? ORDER BY leaf", cells, 1)
        if (!put_again(&(struct again){book, tl_book_tables}, row))
            break;
}

void tl_book_fill(struct tl_casebook *book, const struct tl_table *const *tables)
{
    TL_EACH_ROW (row, book->db, STORED_LEAVES "case_id IS NOT NULL ORDER BY leaf", NULL, 0)
        if (!put_again(&(struct again){book, tables}, row))
            break;
}
