/* Shows one record: what it says, who signed it or why it was decided, and its proof. */
#include "ledger.h"

#include "base/mem.h"
#include "timeline/told.h"

#include "tl/entry.h"
#include "tl/proofs.h"

#define ID_DIGITS 32u /* hex digits of the shortest id */

/* A field of the record's body, under its name on the ledger. */
static void add_field(struct tl_json *facts, const char *key, const struct tl_json *value,
                      const struct tl_json *record)
{
    const struct tl_json *body = tl_json_get(record, "body");
    const struct tl_json *priced = tl_json_get_int(record, "currency") != 0 ? record : body;
    const bool money = tl_ends_with(key, "_minor") && tl_json_get_int(priced, "currency") != 0;
    const char *text = tl_json_chars(value);
    struct tl_json *label;
    TL_TEXT(name, "%.*s", (int)(strlen(key) - (money ? strlen("_minor") : 0)), key);

    label = tl_say_label(name);
    if (money) {
        tl_fact(facts, tl_json_chars(label), tl_say_amount(value, tl_json_get(priced, "currency")),
                NULL);
    } else if (text == NULL && strcmp(key, "about") == 0) { /* a type's code; 0: none */
        const struct tl_type_info *type = tl_type_find((uint16_t)tl_json_get_int(body, key));

        tl_fact(facts, "About", type != NULL ? tl_json_str(type->name) : NULL, NULL);
    } else if (text == NULL) {
        char *dump = tl_json_dump(value);

        tl_fact(facts, tl_json_chars(label), tl_json_str(dump), NULL);
        tl_mem_free(dump);
    } else if (strlen(text) >= ID_DIGITS && text[strspn(text, "0123456789abcdef")] == '\0') {
        tl_fact_id(facts, tl_json_chars(label), text);
    } else {
        tl_fact(facts, tl_json_chars(label), tl_json_filled(text), NULL);
    }
    tl_json_free(label);
}

static struct tl_json *facts_of(const struct tl_json *record)
{
    struct tl_json *facts = tl_json_array();

    tl_fact(facts, "Type", tl_json_filled(tl_json_get_str(record, "type")), NULL);
    tl_fact(facts, "Dated", tl_explorer_date(record, "date"), NULL);
    tl_fact(facts, "Happened", tl_explorer_date(record, "at"), NULL);
    tl_fact(facts, "Recorded", tl_explorer_date(record, "recorded"), NULL);
    tl_fact(facts, "Reference", tl_json_filled(tl_json_get_str(record, "ref")), NULL);
    tl_fact_id(facts, "Case", tl_json_get_chars(record, "case"));
    TL_EACH_MEMBER (field, tl_json_get(record, "body"))
        add_field(facts, field.key, field.value, record);
    return facts;
}

static struct tl_json *signer_of(struct tl_page *page, const struct tl_json *record)
{
    struct tl_json *facts = tl_json_array();

    if (tl_json_get(record, "person") != NULL) { /* a rival, whom no page names */
        tl_fact(facts, "Member", tl_say_label(tl_json_get_str(record, "person")), NULL);
    } else {
        tl_fact(facts, "Member", tl_explorer_members(page, record, "member"), NULL);
        tl_fact(facts, "Name of the key",
                tl_json_filled(tl_json_get_str(record, "signer_key_name")), NULL);
        tl_fact_id(facts, "Public key", tl_json_get_chars(record, "signer_key"));
    }
    return TL_OBJECT(TL_TREE("facts", facts));
}

static struct tl_json *proof_of(struct tl_page *page, const struct tl_json *proof)
{
    struct tl_json *facts;

    if (tl_json_is_null(proof))
        return NULL;
    facts = tl_json_array();
    tl_fact(facts, "Proven by block", tl_explorer_number(proof, "height"), "/ledger/blocks/");
    tl_fact(facts, "Signed by", tl_explorer_members(page, proof, "signed_by"), NULL);
    tl_fact(facts, "Records in the log", tl_explorer_count(proof, "log_size"), NULL);
    tl_fact_id(facts, "Log root", tl_json_get_chars(proof, "log_root"));
    tl_fact_id(facts, "Block hash", tl_json_get_chars(proof, "block"));
    return TL_OBJECT(TL_TREE("facts", facts));
}

/* Sets the lists of the records that this one follows from and leads to. */
static bool set_neighbors(struct tl_page *page, const struct tl_json *record)
{
    struct tl_json *inputs = tl_json_array();
    struct tl_json *list;
    bool ok = true;

    TL_EACH_ITEM (leaf, tl_json_get(record, "inputs")) {
        const struct tl_json *input = NULL;

        ok = ok && tl_explorer_try(page, &tl_op_record,
                                   TL_OBJECT(TL_TREE("record", tl_json_keep(leaf))), &input);
        if (input != NULL)
            tl_json_add(inputs, tl_json_keep(input));
    }
    list = ok ? tl_explorer_records(page, inputs) : NULL;
    tl_json_free(inputs);
    if (list == NULL)
        return false;
    tl_json_set(page->data, "inputs", list);
    list = tl_explorer_records(page, tl_json_get(record, "led_to"));
    tl_json_set(page->data, "led_to", list);
    return list != NULL;
}

static void show(struct tl_page *page, const struct tl_json *record)
{
    const int64_t days = tl_json_get_int(record, "backdated_days");
    char title[40];

    if (!set_neighbors(page, record))
        return;
    TL_SET(page->data, TL_TREE("leaf", tl_explorer_number(record, "leaf")),
           TL_TREE("title", tl_json_get(record, "title") != NULL
                                ? tl_json_keep(tl_json_get(record, "title"))
                                : tl_explorer_type(tl_json_get_str(record, "type"))),
           TL_FILLED("detail", tl_json_get_str(record, "detail")),
           TL_TREE("case", tl_explorer_case(record)),
           TL_TREE("height", tl_explorer_number(record, "height")),
           TL_TREE("no_effect", tl_say_label(tl_json_get_chars(record, "no_effect"))),
           TL_TREE("why_not", tl_say_sentence(tl_json_get_str(record, "why_not"))),
           TL_TREE("backdated", days > 0 ? tl_say_count(days, "day", "days") : NULL),
           TL_TREE("facts", facts_of(record)),
           TL_TREE("proof", proof_of(page, tl_json_get(record, "proof"))),
           TL_TREE("unproven", tl_say_sentence(tl_json_get_str(record, "unproven"))));
    if (tl_json_has_str(record, "kind", "decision"))
        tl_json_set(page->data, "decision",
                    TL_OBJECT(TL_FILLED("rule", tl_json_get_str(record, "rule")),
                              TL_FILLED("reason", tl_json_get_str(record, "reason")),
                              TL_FILLED("citation", tl_json_get_str(record, "citation"))));
    else
        tl_json_set(page->data, "signer", signer_of(page, record));
    TL_FORMAT(title, "Record %" PRId64, tl_json_get_int(record, "leaf"));
    tl_explorer_show(page, "ledger/record", title);
}

void tl_explore_record(struct tl_page *page)
{
    const struct tl_json *record =
        tl_explorer_ask(page, &tl_op_record, tl_page_args(page, &tl_op_record, "record"));
    struct tl_json *rows;
    struct tl_json *told;
    struct tl_why why = {0};
    enum tl_status status;

    if (record == NULL)
        return;
    rows = tl_json_list_of(tl_json_keep(record));
    told = tl_json_array();
    status = tl_records_tell(page->ws, rows, true, told, &why);
    if (tl_page_is_ok(page, status == TL_OK && tl_json_count(told) == 0 ? TL_ERR_NOT_FOUND : status,
                      &why))
        show(page, tl_json_at(told, 0));
    tl_json_free(rows);
    tl_json_free(told);
}
