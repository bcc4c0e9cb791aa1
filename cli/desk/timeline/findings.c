/* Puts the contract's findings into the staff's words.  Its own sentences can never change. */
#include "line.h"

#include "client/findings.h"
#include "pipeline/permission.h"

#include "tl/law.h"

#define CODE_CHARS 5u /* of a rule, such as RF-05 */
#define HELD_BACK  "held back: "

void tl_line_law(struct tl_line *line, uint8_t law)
{
    const char *cause = law == TL_LAW_HO_01 ? "a hold forbids it" : tl_permission_cause(law);

    tl_line_add(line, cause != NULL ? "" : "the rule is: ");
    tl_line_add(line, cause != NULL ? cause : tl_law_rule((enum tl_law)law)->says);
}

/* The rule whose code begins the text, or whose own sentence it is.  `rest` is what follows. */
static bool law_in(const char *text, uint8_t *law, const char **rest)
{
    const bool coded =
        strlen(text) > CODE_CHARS + 2u && tl_law_find(tl_bytes(text, CODE_CHARS), law);
    const char *says = coded ? text + CODE_CHARS + 2u : text;

    for (unsigned each = 0; each < TL_LAW_COUNT; each++) {
        const char *own = tl_law_rule((enum tl_law)each)->says;

        if (strncmp(says, own, strlen(own)) == 0) {
            *law = (uint8_t)each;
            *rest = says + strlen(own);
            return true;
        }
    }
    *rest = ""; /* the contract has cut the sentence */
    return coded;
}

void tl_line_finding(struct tl_line *line, const char *why)
{
    const char *rest;
    uint8_t law;

    if (strncmp(why, HELD_BACK, strlen(HELD_BACK)) == 0) {
        tl_line_add(line, "a step waits: ");
        why += strlen(HELD_BACK);
    }
    if (tl_contract_says(why, TL_SAYS_STRANGER)) {
        tl_line_add(line, "whoever recorded it did not have the account, or the power to do this");
    } else if (tl_contract_says(why, TL_SAYS_NO_ROW)) {
        tl_line_add(line, "the rules for the customer's state are missing");
    } else if (tl_contract_says(why, TL_SAYS_UNREVIEWED)) {
        tl_line_add(line, "the rules for the customer's state are not reviewed");
    } else if (law_in(why, &law, &rest)) {
        tl_line_law(line, law);
        tl_line_add(line, rest);
    } else {
        tl_line_add(line, why);
    }
}
