#include "state_blanks.h"

#include "state_areas.h"

#include "base/draft.h"
#include "base/mem.h"

#define OF_DEBT(KEY, WHAT, REMEDY)                                                                 \
    {                                                                                              \
        "{" KEY "}", KEY, WHAT, false, REMEDY                                                      \
    }
#define SINCE_CHARGE_OFF(KEY)                                                                      \
    OF_DEBT(KEY, "the figures since the charge-off", "give them with Enter the itemization")

const struct tl_blank tl_blanks[] = {
    {"{collector}", "collector", "your name", false, NULL},
    {"{creditor}", "creditor", "the creditor's name", false, NULL},
    {"{license}", "number", "your license number", false, NULL},
    {"{office}", "office", "your office's street address", false, NULL},
    {"{office_phone}", "phone", "your office's phone number", false, NULL},
    {"{address}", "address", "your mailing address", true, NULL},
    {"{phone}", "phone", "your phone number", true, NULL},
    {"{hours}", "hours", "your office hours", true, NULL},
    {"{contact}", "contact", "a person to ask for", true, NULL},
    {"{email}", "email", "your email address", true, NULL},
    {"{employee}", "employee", "a person to ask for", true, NULL},
    OF_DEBT("account", "the account number", "import the debt with one"),
    OF_DEBT("balance", "the balance", "check the case"),
    OF_DEBT("original_creditor", "the original creditor",
            "add original_creditor to the debt's personal data"),
    OF_DEBT("consumer", "the consumer's name and address", "add them with Change contact details"),
    SINCE_CHARGE_OFF("charge_off_date"),
    SINCE_CHARGE_OFF("charge_off_balance"),
    SINCE_CHARGE_OFF("interest_since"),
    SINCE_CHARGE_OFF("fees_since"),
    SINCE_CHARGE_OFF("payments_since"),
    SINCE_CHARGE_OFF("credits_since"),
    {.name = NULL}};

const struct tl_blank *tl_blank_at(const char *text)
{
    for (const struct tl_blank *blank = tl_blanks; *text == '{' && blank->name != NULL; blank++)
        if (strncmp(text, blank->name, strlen(blank->name)) == 0)
            return blank;
    return NULL;
}

bool tl_blanks_name_debt(const char *text)
{
    for (const char *at = strchr(text, '{'); at != NULL; at = strchr(at + 1, '{'))
        if (tl_blank_at(at) != NULL && tl_blank_at(at)->remedy != NULL)
            return true;
    return false;
}

/* The person to ask for answers for an agreement that no employee made. */
static const char *value_of(const struct tl_blank *blank, const struct tl_blank_values *filling)
{
    for (size_t i = 0; i < TL_SENDERS_VALUES + blank->of_sender; i++)
        if (tl_json_get_str(filling->values[i], blank->key)[0] != '\0')
            return tl_json_get_str(filling->values[i], blank->key);
    for (size_t i = 0; i <= TL_SENDERS_VALUES && strcmp(blank->key, "employee") == 0; i++)
        if (tl_json_get_str(filling->values[i], "contact")[0] != '\0')
            return tl_json_get_str(filling->values[i], "contact");
    return NULL;
}

/* An address may have several lines. */
static void add_value(struct tl_draft *to, const char *value)
{
    while (*value != '\0') {
        const size_t len = strcspn(value, "\r\n");

        tl_draft_put(to, value, len);
        value += len + strspn(value + len, "\r\n");
        tl_draft_add(to, *value != '\0' ? ", " : "");
    }
}

static void add_blank(struct tl_draft *to, const struct tl_blank *blank,
                      struct tl_blank_values *filling)
{
    const char *value = value_of(blank, filling);

    if (value != NULL) {
        add_value(to, value);
    } else if (blank->of_sender && filling->keeps_senders) {
        tl_draft_add(to, blank->name);
    } else {
        filling->missing = filling->missing != NULL ? filling->missing : blank;
        tl_draft_print(to, "[%s]", blank->what);
    }
}

struct tl_json *tl_blanks_fill(const char *text, struct tl_blank_values *filling)
{
    struct tl_draft filled = {0};
    struct tl_json *value;

    while (*text != '\0') {
        const struct tl_blank *blank = tl_blank_at(text);
        const size_t len = blank != NULL ? strlen(blank->name) : 1u + strcspn(text + 1, "{");

        if (blank != NULL)
            add_blank(&filled, blank, filling);
        else
            tl_draft_put(&filled, text, len);
        text += len;
    }
    value = filled.len > 0 ? tl_json_str(filled.text) : NULL;
    tl_mem_free(filled.text);
    return value;
}

void tl_state_lacks(struct tl_state_lack *out, const char *area, const char *what)
{
    char name[TL_AREA_NAME_TEXT];

    if (out->text[0] != '\0')
        return;
    TL_SHORTEN(out->text, "%s (%s) requires %s: enter it under Settings, States",
               tl_area_name(name, area), area, what);
    TL_COPY(out->area, area);
}

void tl_state_lacks_blank(struct tl_state_lack *out, const char *area, const struct tl_blank *blank)
{
    char name[TL_AREA_NAME_TEXT];

    if (out->text[0] != '\0')
        return;
    out->blank = blank;
    if (blank->remedy == NULL)
        tl_state_lacks(out, area, blank->what);
    else
        TL_SHORTEN(out->text, "%s requires %s: %s", tl_area_name(name, area), blank->what,
                   blank->remedy);
}
