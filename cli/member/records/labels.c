/* Stores, encrypts and finds the labels of cases. */
#include "labels.h"

#include "base/words.h"

#include "tl/clock.h"
#include "tl/file.h"
#include "tl/records_place.h"
#include "tl/vault_record.h"

#define MARK_BYTES  16u
#define CLAIM_MS    3600000
#define PLAIN_BYTES (4u * (TL_VAULT_VALUE_MAX + 8u))

struct tl_cell tl_cell_case(char hex[TL_ID_TEXT_BYTES], const struct tl_id *id)
{
    tl_hex(hex, tl_bytes(id->b, TL_ID_BYTES));
    return tl_cell_text(hex);
}

bool tl_cell_to_case(struct tl_id *id, const struct tl_cell *cell)
{
    char hex[TL_ID_TEXT_BYTES] = "";

    if (cell->kind != TL_CELL_TEXT || cell->bytes.len != sizeof hex - 1u)
        return false;
    (void)memcpy(hex, cell->bytes.ptr, cell->bytes.len);
    return tl_unhex(id->b, TL_ID_BYTES, hex);
}

struct tl_cell tl_label_mark(struct tl_hash *mark, const struct tl_records *records,
                             struct tl_bytes number)
{
    uint8_t memory[TL_VAULT_VALUE_MAX];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    const struct tl_bytes clean = tl_word_clean(&buf, number);

    tl_records_derive(mark, tl_bytes(records->key.b, sizeof records->key.b), "number",
                      buf.full ? number : clean);
    return tl_cell_blob(tl_bytes(mark->b, MARK_BYTES));
}

/* Each bit of the turn stands for one of the first five marks. */
bool tl_number_of_file(char out[TL_FILE_NUMBER_TEXT], struct tl_bytes stem, uint32_t turn)
{
    if (turn >= 32u || stem.len >= TL_FILE_NUMBER_TEXT)
        return false;
    TL_FORMAT_INTO(out, TL_FILE_NUMBER_TEXT, "%.*s", (int)stem.len, (const char *)stem.ptr);
    for (char *at = out; turn != 0 && (at = strpbrk(at, "-_:")) != NULL; at++, turn >>= 1)
        if ((turn & 1u) != 0)
            *at = '/';
    return turn == 0;
}

/* ---- reading ---- */

struct opened_label {
    struct tl_label label;
    uint8_t plain[PLAIN_BYTES + TL_VAULT_OVERHEAD];
};

static bool unseal(struct tl_label *label, struct tl_buf *plain, const struct tl_records *records,
                   struct tl_bytes sealed)
{
    struct tl_label_texts texts;

    if (sealed.len > plain->cap ||
        tl_vault_decrypt(plain, &records->key, tl_bytes(label->case_id.b, TL_ID_BYTES), sealed) !=
            TL_OK ||
        tl_record_decode(&tl_label_texts_record, &texts, tl_buf_bytes(plain)) != TL_OK)
        return false;
    label->number = texts.number;
    label->customer = texts.customer;
    label->creditor = texts.creditor;
    label->salt = texts.salt;
    return true;
}

static bool label_read(void *record, void *host, const struct tl_db_row *row)
{
    struct opened_label *opened = record;
    struct tl_label *label = &opened->label;
    struct tl_records *records = host;
    struct tl_buf plain = tl_buf(opened->plain, sizeof opened->plain);

    *label = (struct tl_label){.source = tl_row_bytes(row, "source"),
                               .learned = tl_row_int(row, "learned") != 0,
                               .shared = tl_row_int(row, "shared") != 0,
                               .erased = tl_row_cell(row, "sealed")->kind == TL_CELL_NONE,
                               .version = (uint32_t)tl_row_int(row, "version"),
                               .claim = tl_row_int(row, "claim"),
                               .place = tl_row_int(row, "place")};
    if (tl_cell_to_case(&label->case_id, tl_row_cell(row, "case_id")) &&
        (label->erased || unseal(label, &plain, records, tl_row_bytes(row, "sealed"))))
        return true;
    tl_db_fail(records->db, TL_ERR_CORRUPT, "an account number in the records is damaged");
    return false;
}

const struct tl_row_reader tl_label_reader = {sizeof(struct opened_label), label_read, NULL};

bool tl_label_is_erased(struct tl_records *records, const struct tl_id *id)
{
    bool erased = false;

    TL_LABEL_OF (label, records, id)
        erased = label->erased;
    return erased;
}

int64_t tl_labels_last(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT max(place) FROM label", NULL, 0, 0);
}

bool tl_label_is_there(struct tl_records *records, const struct tl_id *id)
{
    return tl_db_number(records->db, "SELECT 1 FROM label WHERE case_id = ?",
                        TL_VALUES(TL_ID_TEXT(id)), 0) == 1;
}

bool tl_label_is_claimed(const struct tl_label *label)
{
    return label->claim != 0 && (int64_t)tl_clock_wall_ms() - label->claim < CLAIM_MS;
}

/* ---- writing ---- */

/* Places grow with the clock, so that records restored from a backup go on behind every place that
 * a reporting database has copied since. */
void tl_labels_begin(struct tl_label_writer *labeling, struct tl_records *records)
{
    const int64_t now = (int64_t)tl_clock_wall_ms() * 1000;
    int64_t last;

    tl_db_begin(records->db);
    last = tl_labels_last(records);
    *labeling = (struct tl_label_writer){.records = records, .place = last > now ? last : now};
}

/* A label as it is to be stored. */
struct draft {
    struct tl_records *records;
    struct tl_label label; /* its texts are in `sealed` */
    uint8_t memory[PLAIN_BYTES + TL_VAULT_OVERHEAD];
    struct tl_buf sealed;
    bool changed;
    bool wanted;
};

static struct tl_bytes cut(struct tl_bytes text)
{
    return tl_bytes(text.ptr, text.len < TL_VAULT_VALUE_MAX ? text.len : TL_VAULT_VALUE_MAX);
}

static void seal(struct draft *d, const struct tl_label *from)
{
    uint8_t memory[PLAIN_BYTES];
    struct tl_buf plain = tl_buf(memory, sizeof memory);
    const struct tl_label_texts texts = {cut(from->number), cut(from->customer),
                                         cut(from->creditor), cut(from->salt)};

    tl_record_write(&tl_label_texts_record, &texts, &plain);
    d->sealed = tl_buf(d->memory, sizeof d->memory);
    tl_vault_encrypt(&d->sealed, &d->records->key, tl_bytes(from->case_id.b, TL_ID_BYTES),
                     tl_buf_bytes(&plain));
    tl_wipe(memory, plain.len);
}

/* True: *text differs from what is known. */
static bool overlay(struct tl_bytes *text, struct tl_bytes known)
{
    if (text->len == 0)
        *text = known;
    return !tl_bytes_eq(cut(*text), known);
}

static void merge(struct draft *d, const struct tl_label *known)
{
    struct tl_label both = d->label;
    const bool number = overlay(&both.number, known->number);
    const bool customer = overlay(&both.customer, known->customer);
    const bool creditor = overlay(&both.creditor, known->creditor);
    const bool salt = overlay(&both.salt, known->salt);

    d->changed = !known->erased && (number || customer || creditor);
    d->label.shared = both.shared || (known->shared && !d->changed);
    d->label.version = both.version > known->version ? both.version : known->version;
    d->wanted = !known->erased && (d->changed || salt || d->label.shared != known->shared ||
                                   d->label.version != known->version ||
                                   (!both.learned && !known->learned && both.source.len > 0 &&
                                    !tl_bytes_eq(both.source, known->source)));
    if (both.number.len == 0)
        d->wanted = false;
    if (d->wanted)
        seal(d, &both);
}

static void store(struct tl_label_writer *labeling, const struct draft *d)
{
    const struct tl_label *label = &d->label;
    struct tl_hash mark;

    tl_db_put(d->records->db,
              "INSERT INTO label VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE"
              " SET mark = coalesce(excluded.mark, label.mark), sealed = excluded.sealed,"
              " source = CASE WHEN excluded.source = '' OR excluded.learned + label.learned > 0"
              " THEN label.source ELSE excluded.source END, shared = excluded.shared,"
              " version = excluded.version, place = excluded.place",
              TL_VALUES(TL_ID_TEXT(&label->case_id),
                        label->number.len > 0 ? tl_label_mark(&mark, d->records, label->number)
                                              : tl_cell_text(NULL),
                        tl_cell_blob(tl_buf_bytes(&d->sealed)),
                        label->source.len > 0 ? tl_cell_bytes(label->source) : tl_cell_text(""),
                        label->learned, label->shared, label->version, label->claim,
                        ++labeling->place));
}

void tl_label_keep_over(struct tl_label_writer *labeling, const struct tl_label *label,
                        const struct tl_label *known)
{
    struct draft d;

    d.records = labeling->records;
    d.label = *label;
    d.changed = d.wanted = label->number.len > 0;
    if (known != NULL)
        merge(&d, known);
    if (!d.wanted)
        return;
    if (known == NULL)
        seal(&d, label);
    store(labeling, &d);
    labeling->changed += d.changed ? 1u : 0u;
}

void tl_label_keep(struct tl_label_writer *labeling, const struct tl_label *label)
{
    bool done = false;

    TL_LABEL_OF (known, labeling->records, &label->case_id) {
        tl_label_keep_over(labeling, label, known);
        done = true;
    }
    if (!done)
        tl_label_keep_over(labeling, label, NULL);
}

void tl_label_erase(struct tl_label_writer *labeling, const struct tl_id *id)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(id)), tl_cell_int(++labeling->place)};

    labeling->erased += (uint64_t)tl_db_run(
        labeling->records->db,
        "INSERT INTO label VALUES (?, NULL, NULL, '', 0, 1, 0, 0, ?) ON CONFLICT (case_id) DO"
        " UPDATE SET sealed = NULL, shared = 1, place = excluded.place"
        " WHERE label.sealed IS NOT NULL",
        cells, 2);
    tl_db_put(labeling->records->db, "DELETE FROM wanted WHERE case_id = ?", cells, 1);
}
