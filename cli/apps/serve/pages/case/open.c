/* Reads the case that a path names, and words the head of its pages. */
#include "private.h"

#include "base/among.h"
#include "base/card_numbers.h"
#include "base/filed_number.h"
#include "base/short_number.h"
#include "reporting/table.h"
#include "workspace/inside.h"

const char *tl_case_purpose(const struct tl_page *page, const char *purpose)
{
    return (page->can & TL_CAN_PERSONAL) != 0 ? purpose : NULL;
}

/* A store's card need not pass the Luhn check.  A business's long number often begins with a year.
 */
static bool may_be_card(const char *number)
{
    size_t digits = 0;

    for (const char *at = number; *at != '\0'; at++)
        digits += *at >= '0' && *at <= '9';
    return tl_card_number_is_in(number) ||
           (number[strspn(number, "0123456789 -")] == '\0' && number[0] >= '3' &&
            number[0] <= '6' && digits >= 15 && digits <= 19);
}

struct tl_json *tl_page_account(const char *number)
{
    const struct tl_filed_number filed = tl_filed_number(tl_bytes_str(number));
    char room[TL_SHORT_NUMBER_TEXT];

    /* A card's number is often its account number, and pages get printed. */
    if (may_be_card(number))
        return tl_json_str(tl_short_number(room, number));
    return filed.kind == NULL ? tl_json_str(number)
                              : tl_say("%s %.*s", filed.kind, (int)filed.number.len,
                                       (const char *)filed.number.ptr);
}

struct tl_json *tl_case_number(const struct tl_json *row)
{
    return tl_json_get_str(row, "number")[0] != '\0'
               ? tl_page_account(tl_json_get_str(row, "number"))
               : tl_say("%.12s…", tl_json_get_str(row, "case"));
}

const char *tl_page_stage(const struct tl_json *row)
{
    return tl_json_has_str(row, "stage", "paid") && tl_json_get_int(row, "written_off_minor") > 0
               ? "written_off"
               : tl_json_get_chars(row, "stage");
}

struct tl_json *tl_stage_tag(const char *stage)
{
    return TL_OBJECT(
        TL_STR("text", tl_stage_title(stage)),
        TL_STR("tone", strcmp(stage, "paid") == 0 || strcmp(stage, "settled") == 0   ? "good"
                       : strcmp(stage, "placed") == 0 || strcmp(stage, "legal") == 0 ? "info"
                                                                                     : "plain"));
}

/* The stage moves when the day closes, so a new case can have had a reminder in its first one. */
static const char *stage_now(const struct tl_case *c, const char *stage)
{
    return c->stage == TL_STAGE_CURRENT && c->reminder_done_on != TL_DATE_NONE ? "reminding"
                                                                               : stage;
}

static const char *arranged_stage(const struct tl_case *c, const char *stage)
{
    return c->disputes.count > 0           ? "disputed"
           : c->deal == TL_DEAL_PLAN       ? "on_plan"
           : c->deal == TL_DEAL_SETTLEMENT ? "settling"
           : c->promise_on != TL_DATE_NONE ? "promised"
                                           : stage;
}

struct tl_json *tl_case_stage_tag(struct tl_page *page, const struct tl_json *row, bool alone)
{
    const char *stage = tl_page_stage(row);
    struct tl_casebook *book;

    if ((tl_json_has_str(row, "stage", "resolution") || tl_json_has_str(row, "stage", "current")) &&
        tl_workspace_book(page->ws, &book, &(struct tl_why){0}) == TL_OK)
        TL_CASE_OF (c, book, tl_json_get_str(row, "case"))
            stage = alone ? arranged_stage(c, stage_now(c, stage)) : stage_now(c, stage);
    return tl_stage_tag(stage);
}

static struct tl_json *tags_of(struct tl_page *page, const struct tl_json *standing)
{
    const struct tl_json *flags = tl_json_get(standing, "flags");
    struct tl_json *tags = tl_json_array();

    if (!tl_json_has_str(standing, "stage", "resolution") ||
        tl_json_count(flags) == 0) /* a flag says it better */
        tl_json_add(tags, tl_case_stage_tag(page, standing, false));
    TL_EACH_ITEM (flag, flags) {
        const char *kind = tl_json_get_str(flag, "kind");
        struct tl_json *tag = tl_json_object();

        tl_json_share_given(tag, flag, "text");
        tl_json_set_str(tag, "tone",
                        strstr("hold protection dispute barred", kind) != NULL    ? "bad"
                        : strstr("promise plan settlement autopay", kind) != NULL ? "good"
                                                                                  : "warn");
        tl_json_add(tags, tag);
    }
    return tags;
}

static bool is_erased(const struct tl_json *standing)
{
    const struct tl_json *flags = tl_json_get(standing, "flags");

    return tl_json_find(flags, "kind", "erased") != NULL;
}

static struct tl_json *head_of(const struct tl_open_case *c)
{
    const struct tl_json *s = c->standing;
    const char *name = tl_json_get_str(tl_json_get(s, "person"), "name");
    const bool alone = tl_page_is_alone(c->page);
    struct tl_json *head = tl_json_object();

    if (name[0] == '\0')
        name = tl_json_get_str(s, "customer");
    TL_SET(head, TL_FILLED("name", name), TL_BOOL("erased", is_erased(s)),
           TL_TREE("number", is_erased(s) ? tl_json_str(alone ? "Erased invoice" : "Erased case")
                                          : tl_case_number(s)),
           TL_BOOL("cites", !alone || tl_json_get_bool(s, "consumer")), TL_STR("path", c->path));
    TL_SET(head, TL_TREE("link", TL_LINK(c->path, "from", c->from)),
           TL_BOOL("serving", c->from != NULL && strcmp(c->from, "next") == 0),
           TL_TREE("tags", tags_of(c->page, s)),
           TL_TREE("owed", tl_say_amount(tl_json_get(s, "net_minor"), tl_json_get(s, "currency"))),
           TL_BOOL("offered", !tl_json_get_bool(s, "owned") &&
                                  strcmp(tl_json_get_str(s, "placement"), "offered") == 0));
    if (!tl_json_get_bool(s, "owned"))
        tl_json_set_str(head, "creditor",
                        tl_json_get(s, "creditor") != NULL
                            ? tl_page_member(c->page, tl_json_get_str(s, "creditor"))
                            : tl_page_member(c->page, tl_json_get_str(s, "owner")));
    TL_TEXT(customer, "/customers/%s", c->id);
    tl_json_set_str(head, "customer_link", customer);
    if (tl_json_get_int(s, "cases") > 1)
        tl_json_set(head, "cases", tl_say_count(tl_json_get_int(s, "cases"), "case", "cases"));
    return head;
}

bool tl_case_is_id(const char *text)
{
    return text != NULL && strlen(text) == 2u * TL_ID_BYTES &&
           strspn(text, "0123456789abcdef") == 2u * TL_ID_BYTES;
}

static bool open_case(struct tl_open_case *c, struct tl_page *page, const char *id,
                      enum tl_case_depth depth, void (*missing)(struct tl_page *page))
{
    const char *from = tl_page_value(page, "from");
    struct tl_standing_request request = {
        .purpose = depth != TL_CASE_ANONYMOUS ? tl_case_purpose(page, "case-page") : NULL,
        .brief = depth != TL_CASE_WHOLE};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status = TL_ERR_NOT_FOUND;

    *c = (struct tl_open_case){.page = page, .id = id};
    request.name.name = c->id;
    if (from != NULL && (strcmp(from, "next") == 0 || strcmp(from, "customer") == 0))
        c->from = from;
    if (tl_case_is_id(c->id))
        status = tl_case_standing(page->ws, &request, sink, &why);
    if (status != TL_OK) {
        if (status != TL_ERR_NOT_FOUND || missing == NULL)
            return tl_page_fail(page, status, &why);
        missing(page);
        return false;
    }
    TL_FORMAT(c->path, "/cases/%s", c->id);
    c->standing = tl_sink_tree_value(sink);
    tl_json_set(page->data, "head", head_of(c));
    if (request.purpose != NULL)
        tl_page_saw(page, c->id);
    return true;
}

bool tl_case_open(struct tl_open_case *c, struct tl_page *page, enum tl_case_depth depth)
{
    return open_case(c, page, tl_page_value(page, "id"), depth, NULL);
}

bool tl_case_open_or(struct tl_open_case *c, struct tl_page *page,
                     void (*missing)(struct tl_page *page))
{
    return open_case(c, page, tl_page_value(page, "id"), TL_CASE_WHOLE, missing);
}

bool tl_case_open_customer(struct tl_open_case *c, struct tl_page *page, enum tl_case_depth depth)
{
    return tl_case_open_customer_of(c, page, tl_page_value(page, "id"), depth);
}

bool tl_case_open_customer_of(struct tl_open_case *c, struct tl_page *page, const char *id,
                              enum tl_case_depth depth)
{
    if (!open_case(c, page, id, depth, NULL))
        return false;
    if (!tl_json_get_bool(c->standing, "shared_number"))
        return true;
    tl_page_warn(page,
                 "several creditors use this customer number, so it has no page or statement");
    tl_page_go(page, "%s", c->path);
    return false;
}

/* A number with a colon could otherwise be read as another creditor's. */
struct tl_json *tl_case_customer_target(const struct tl_open_case *c)
{
    const char *number = tl_json_get_str(c->standing, "customer");

    return strchr(number, ':') != NULL
               ? tl_say("%s:%s", tl_json_get_str(c->standing, "owner"), number)
               : tl_json_str(number);
}
