/* What the lists of this area share: the survey, and people's names. */
#include "today.h"

#include "pages/areas.h"

#include "tl/case_names.h"
#include "tl/law.h"
#include "tl/outbox.h"

#define RULE_CHARS 5u

void tl_desk_date(struct tl_json *to, const struct tl_json *from, const char *key)
{
    tl_json_set(to, key, tl_say_date(tl_json_get(from, key)));
}

struct tl_json *tl_desk_count(int64_t number, const char *one, const char *many)
{
    return number > 0 ? tl_say_count(number, one, many) : NULL;
}

struct tl_json *tl_desk_cause(const char *text)
{
    return tl_desk_cause_within(text, true);
}

struct tl_json *tl_desk_cause_within(const char *text, bool begins)
{
    static const char *const words[][2] = {{"email: no email ", "no email "},
                                           {"; letter: no mailing ", ", and no mailing "},
                                           {"; letter: no address ", ", and no mailing address "},
                                           {"no address ", "no mailing address "},
                                           {"in the vault", "on file"},
                                           {"the vault: ", ""},
                                           {"the ledger: ", ""},
                                           {"the rule's row", "the state rule table"}};
    char plain[1024];
    size_t len = 0;
    uint8_t law;

    if (strlen(text) > RULE_CHARS + 2u && tl_law_find(tl_bytes(text, RULE_CHARS), &law))
        text += RULE_CHARS + 2u;
    while (*text != '\0' && len + 32u < sizeof plain) {
        size_t i = 0;

        while (i < TL_COUNT(words) && strncmp(text, words[i][0], strlen(words[i][0])) != 0)
            i++;
        if (i == TL_COUNT(words)) {
            plain[len++] = *text == '_' ? ' ' : *text;
            text++;
            continue;
        }
        len += (size_t)snprintf(plain + len, sizeof plain - len, "%s", words[i][1]);
        text += strlen(words[i][0]);
    }
    plain[len] = '\0';
    if (begins && plain[0] >= 'a' && plain[0] <= 'z')
        plain[0] = (char)(plain[0] - 'a' + 'A');
    return len > 0 ? tl_json_str(plain) : NULL;
}

static enum tl_status survey(struct tl_workspace *ws, const struct tl_json *args,
                             struct tl_json **out, struct tl_why *why)
{
    (void)args;
    return tl_today_survey(ws, out, why);
}

const struct tl_json *tl_desk_survey(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {.name = "today", .count = survey};

    return tl_page_figures_shared(page, &kind);
}

void tl_desk_show(struct tl_page *page, const char *tab, const char *name, const char *title)
{
    TL_TEXT(path, "today/%s", name);

    tl_json_set(page->data, "tab", TL_OBJECT(TL_BOOL(tab, true)));
    tl_page_show(page, path, title);
}

static struct tl_json *who_of(struct tl_page *page, const struct tl_json *row)
{
    const char *id = tl_json_get_str(row, "case");
    const char *name = tl_json_get_str(row, "name");
    const char *number = tl_json_get_str(row, "number");
    const char *client = tl_page_client(page, id);
    struct tl_json *who = tl_json_object();

    if (id[0] == '\0') {
        tl_json_set_str(who, "title", "Unknown sender");
        return who;
    }
    tl_json_set(who, "link", tl_say("/cases/%s", id));
    tl_json_set(who, "title",
                name[0] != '\0' ? tl_json_str(name)
                : number[0] != '\0'
                    ? tl_page_account(number)
                    : tl_say("%s %.8s", tl_page_is_alone(page) ? "Invoice" : "Case", id));
    if (name[0] != '\0' && number[0] != '\0')
        tl_json_set(who, "number", tl_page_account(number));
    tl_json_set_given(who, "client", client);
    return who;
}

struct tl_json *tl_desk_rows(struct tl_page *page, const struct tl_json *rows, tl_desk_fill *fill)
{
    const bool personal = (page->can & TL_CAN_PERSONAL) != 0;
    struct tl_json *named = tl_json_keep(rows);
    struct tl_json *shown = tl_json_array();
    struct tl_why why = {0};

    if (personal && tl_json_count(rows) > 0 &&
        tl_case_names_add(page->ws, named, "work-list", &why) != TL_OK)
        tl_page_warn(page, "names are missing, because the node does not answer");
    TL_EACH_ITEM (row, rows) {
        struct tl_json *to = tl_json_object();

        if (personal)
            tl_page_saw(page, tl_json_get_chars(row, "case"));
        tl_json_set(to, "who", who_of(page, row));
        fill(page, to, row);
        tl_json_add(shown, to);
    }
    tl_json_free(named);
    return shown;
}

struct tl_json *tl_desk_row(struct tl_page *page, struct tl_json *take_row, tl_desk_fill *fill)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *shown;

    tl_json_add(rows, take_row);
    shown = tl_desk_rows(page, rows, fill);
    tl_json_free(rows);
    return shown;
}

/* The form is of use without them, so other failures do not count. */
bool tl_desk_add_documents(struct tl_page *page, const char *case_id)
{
    struct tl_why ignored = {0};
    struct tl_json *documents;
    const enum tl_status status = tl_outbox_documents(page->ws, case_id, &documents, &ignored);

    if (status == TL_OK)
        tl_json_set(page->data, "documents", documents);
    return status != TL_ERR_NOT_FOUND;
}

void tl_desk_task(struct tl_json *tasks, struct tl_json *take_text, const char *page,
                  const char *button)
{
    if (take_text != NULL)
        tl_json_add(tasks, TL_OBJECT(TL_TREE("text", take_text), TL_STR("page", page),
                                     TL_STR("button", button)));
}
