/* Compares a debtor's answer with what the vault says, or once said. */
#include "private.h"

#include "base/ascii.h"
#include "db/db_json.h"
#include "pipeline/customer_debts.h"
#include "records/labels.h"
#include "workspace/inside.h"

#define FACT_TEXT           128u
#define CUSTOMER_DIGITS_MIN 3u

/* ---- facts, however they are written ---- */

/* Only letters and digits count, in any case. */
static const char *bare(char out[FACT_TEXT], struct tl_bytes text)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len && len + 1u < FACT_TEXT; i++) {
        const uint8_t lower = text.ptr[i] | 0x20u;

        if (tl_is_digit(text.ptr[i]) || (lower >= 'a' && lower <= 'z'))
            out[len++] = (char)lower;
    }
    out[len] = '\0';
    return out;
}

/* ZIP+4 counts as its first five digits, and a spreadsheet may have dropped a leading zero. */
static const char *bare_postcode(char out[FACT_TEXT], const char *text)
{
    const size_t len = strlen(bare(out, tl_bytes_str(text)));

    if (strspn(out, "0123456789") != len)
        return out;
    if (len == 8 || len == 9)
        out[len - 4u] = '\0';
    return out + strspn(out, "0");
}

static struct tl_alias postcode_alias(const struct tl_records *records, const char *postcode)
{
    char room[FACT_TEXT];

    return tl_alias_of(records, "debtor's postcode", bare_postcode(room, postcode));
}

static struct tl_alias born_alias(const struct tl_records *records, int32_t born_on)
{
    char date[11] = "";

    if (born_on != TL_DATE_NONE)
        tl_date_text(date, born_on);
    return tl_alias_of(records, "debtor's birth", date);
}

struct tl_known_identity tl_known_of(const struct tl_records *records,
                                     const struct tl_work_person *person)
{
    char name[2u * TL_HASH_BYTES + 1u] = "";

    if (person->name[0] != '\0')
        tl_hex(name, tl_bytes(person->called.b, TL_HASH_BYTES));
    return (struct tl_known_identity){tl_alias_of(records, "debtor's name", name),
                                      born_alias(records, person->identity.born_on),
                                      postcode_alias(records, person->postcode)};
}

static bool is_same(const char *ours, const char *theirs)
{
    return ours[0] != '\0' && strcmp(ours, theirs) == 0;
}

bool tl_known_answers(struct tl_records *records, const struct tl_debtor_link *link,
                      const struct tl_known_identity *known, const struct tl_json *numbers,
                      const char *fact)
{
    char theirs[FACT_TEXT];
    int32_t born_on;

    if (link->question == TL_QUESTION_BIRTH_DATE)
        return tl_date_parse(tl_bytes_str(fact), &born_on) &&
               is_same(known->born.text, born_alias(records, born_on).text);
    if (link->question == TL_QUESTION_POSTCODE)
        return is_same(known->postcode.text, postcode_alias(records, fact).text);
    return bare(theirs, tl_bytes_str(fact))[0] != '\0' && tl_json_get(numbers, theirs) != NULL;
}

/* ---- the numbers that answer ---- */

static void add_number(struct tl_json *numbers, struct tl_bytes number)
{
    char text[FACT_TEXT];

    tl_json_set_int(numbers, bare(text, number), 1);
}

void tl_known_add_number(struct tl_json *numbers, struct tl_records *records,
                         const struct tl_id *id)
{
    TL_LABEL_OF (label, records, id)
        add_number(numbers, label->number);
}

static void add_named(struct tl_json *numbers, struct tl_records *records,
                      const struct tl_debtor_link *link)
{
    const struct tl_cell message = tl_cell_text(link->message);
    struct tl_json *named = NULL;
    struct tl_id id;

    tl_known_add_number(numbers, records, &link->case_id);
    named = tl_db_json_rows(records->db, "SELECT case_id FROM message_case WHERE message = ?",
                            &message, 1);
    TL_EACH_ITEM (item, named)
        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(item, "case_id")))
            tl_known_add_number(numbers, records, &id);
    tl_json_free(named);
}

/* A customer may be filed under its name, which anybody knows. */
static bool is_customer_number(const char *customer)
{
    size_t digits = 0;

    for (const char *at = customer; at != NULL && *at != '\0'; at++)
        digits += tl_is_digit((uint8_t)*at);
    return digits >= CUSTOMER_DIGITS_MIN && strchr(customer, ' ') == NULL;
}

static void add_of_business(struct tl_json *numbers, struct tl_records *records,
                            struct tl_casebook *book, const struct tl_id *id)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *own = tl_due_add_case(&list, book, id);

    if (own != NULL && own->business) {
        if (is_customer_number(own->customer))
            add_number(numbers, tl_bytes_str(own->customer));
        tl_customer_debts(&list, book, id);
    }
    for (size_t i = 1; i < list.count; i++)
        if (list.item[i].business)
            tl_known_add_number(numbers, records, &list.item[i].case_id);
    tl_due_free(&list);
}

enum tl_status tl_known_numbers(struct tl_workspace *ws, const struct tl_debtor_link *link,
                                struct tl_json *numbers, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    struct tl_records *records;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    add_named(numbers, records, link);
    if (link->debtor == 0)
        add_of_business(numbers, records, book, &link->case_id);
    return tl_databases_status(book, records->db, why);
}

/* ---- in the records ---- */

bool tl_known_kept(struct tl_records *records, const struct tl_id *id, uint8_t debtor,
                   struct tl_known_identity *out)
{
    TL_FIRST_ROW (row, records->db,
                  "SELECT name, born, postcode FROM debtor_known WHERE case_id = ? AND debtor = ?",
                  TL_VALUES(TL_ID_TEXT(id), debtor)) {
        TL_ROW_COPY(out->name.text, row, "name");
        TL_ROW_COPY(out->born.text, row, "born");
        TL_ROW_COPY(out->postcode.text, row, "postcode");
        return true;
    }
    return false;
}

void tl_known_keep(struct tl_records *records, const struct tl_debtor_visitor *who,
                   const struct tl_known_identity *known)
{
    for (uint32_t i = 0; i < who->debts; i++)
        tl_db_put(records->db,
                  "INSERT INTO debtor_known VALUES (?, ?, ?, ?, ?) ON CONFLICT (case_id, debtor) DO"
                  " UPDATE SET name = excluded.name, born = excluded.born, postcode ="
                  " excluded.postcode",
                  TL_VALUES(TL_ID_TEXT(&who->debt[i]), who->debtor, known->name.text,
                            known->born.text, known->postcode.text));
}
