/* Counts the fillers and likely typos of a file, and warns of them. */
#include "filler_counts.h"

#include "base/fillers.h"
#include "base/tell.h"

#include "tl/basics.h"

#include <strings.h>

/* A cell can have several addresses. */
static bool has_doubtful_email(struct tl_bytes cell)
{
    for (size_t from = 0, to = 0; from < cell.len; from = ++to) {
        while (to < cell.len && cell.ptr[to] != ';' && cell.ptr[to] != ',')
            to++;
        if (tl_email_is_doubtful(tl_bytes(cell.ptr + from, to - from)))
            return true;
    }
    return false;
}

static bool is_filler_birth(struct tl_bytes text)
{
    int32_t day;

    return text.len > 0 && !tl_birth_read(text, &day);
}

#define NEXT_CHANNEL "messages take another channel, or wait on Today"
#define NO_EVIDENCE  "they are not used to recognize anybody"

static const struct {
    const char *endings[4]; /* of the field's name, which may have a joint debtor's prefix */
    bool (*holds)(struct tl_bytes value);
    const char *what;
    const char *effect;
} kinds[TL_FILLER_KINDS] = {
    {{"mail"}, tl_filler_email, "email addresses that are fillers", NEXT_CHANNEL},
    {{"phone", "mobile", "cell"}, tl_filler_phone, "phone numbers that are fillers", NEXT_CHANNEL},
    {{"street", "address", "address1", "address_line_1"},
     tl_filler_street,
     "street addresses that are fillers",
     NEXT_CHANNEL},
    {{"ssn", "social_security_number", "tax_id"},
     tl_filler_tax_number,
     "Social Security or tax numbers that are fillers or incomplete",
     NO_EVIDENCE},
    {{"born", "birth", "birth_date", "dob"},
     is_filler_birth,
     "birth dates that are fillers or unreadable",
     NO_EVIDENCE},
    {{"mail"},
     has_doubtful_email,
     "email addresses that look mistyped or made up",
     "they get nothing until you correct or confirm them"}};

static bool ends_in(struct tl_bytes field, const char *const endings[4])
{
    for (size_t i = 0; i < 4 && endings[i] != NULL; i++) {
        const size_t len = strlen(endings[i]);

        if (field.len >= len &&
            strncasecmp((const char *)field.ptr + field.len - len, endings[i], len) == 0)
            return true;
    }
    return false;
}

void tl_filler_counts_add(struct tl_filler_counts *counts, struct tl_bytes field,
                          struct tl_bytes value, const char *where)
{
    for (size_t i = 0; i < TL_FILLER_KINDS && value.len > 0; i++)
        if (ends_in(field, kinds[i].endings) && kinds[i].holds(value) && counts->count[i]++ == 0)
            TL_SHORTEN(counts->first[i], "%s", where);
}

void tl_filler_counts_warn(const struct tl_filler_counts *counts,
                           const struct tl_listener *listener)
{
    for (size_t i = 0; i < TL_FILLER_KINDS; i++)
        if (counts->count[i] > 0)
            tl_warn(listener, NULL, "%s: %zu, first %s; %s", kinds[i].what, counts->count[i],
                    counts->first[i], kinds[i].effect);
}
