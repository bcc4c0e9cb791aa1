/* What the forms for a call show and send besides their fields. */
#include "case.h"

#include "tl/debits.h"
#include "tl/outbox.h"

static struct tl_json *lines_of(const char *text)
{
    struct tl_json *lines = tl_json_array();

    while (*text != '\0') {
        const size_t len = strcspn(text, "\n");

        tl_json_add(lines, tl_json_text(tl_bytes(text, len)));
        text += len + (text[len] == '\n');
    }
    return lines;
}

static void add_script(const struct tl_open_case *c)
{
    const struct tl_target target = {.name = c->id, .kind = TL_TARGET_INVOICE};
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_why why = {0};

    if (tl_debit_script(c->page->ws, &target, sink, &why) == TL_OK) {
        tl_json_set(c->page->data, "script",
                    TL_OBJECT(TL_TREE(
                        "lines", lines_of(tl_json_get_str(tl_sink_tree_value(sink), "text")))));
    } else if (tl_json_get(c->page->data, "obstacle") == NULL) {
        tl_json_set(c->page->data, "obstacle", tl_say_sentence(why.text));
    }
}

/* The other letters need no documents, so a failure does not count. */
static void add_enclosures(const struct tl_open_case *c)
{
    struct tl_json *enclosures = tl_json_object();
    struct tl_json *documents;

    if (tl_outbox_documents(c->page->ws, c->id, &documents, &(struct tl_why){0}) == TL_OK)
        tl_json_set(enclosures, "documents", documents);
    tl_json_set(c->page->data, "enclosures", enclosures);
}

void tl_case_add_call_aids(const struct tl_open_case *c, const struct tl_case_form *form)
{
    if (form->operation == &tl_op_debit_phone)
        add_script(c);
    if (form->operation == &tl_op_letter)
        add_enclosures(c);
}

void tl_case_add_message_args(struct tl_page *page, struct tl_json *args)
{
    tl_json_set_str(args, TL_PURPOSE, "outbox");
    tl_json_set_bool(args, "approve", (page->can & TL_CAN_MANAGE) != 0);
    tl_json_set(args, "documents", tl_json_keep(tl_page_values(page, "document")));
}

bool tl_case_tell_wait(struct tl_page *page, const struct tl_case_form *form,
                       const struct tl_json *result)
{
    const char *waits = tl_json_has_str(result, "state", "approval")
                            ? "a manager must approve it"
                            : tl_json_get_chars(result, "waits");

    if ((form->operation != &tl_op_pay_link && form->operation != &tl_op_letter) || waits == NULL)
        return false;
    tl_page_warn(page, "it is in the outbox, but cannot go out yet: %s", waits);
    return true;
}
