/* Reads vendors' flags, codes and dates. */
#include "private.h"

#include "base/address.h"
#include "base/ascii.h"
#include "base/date_read.h"

#define DIGITS "0123456789"
#define YES    "y yes true t 1 x hit match found "
#define NO     "n no false f 0 na none null nohit nomatch notfound norecord"

const char *const tl_scrub_kind_words[TL_SCRUB_KINDS] = {"reassigned", "moved", "deceased",
                                                         "bankrupt"};

const char *tl_scrub_word(char out[TL_SCRUB_WORD], struct tl_bytes text)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len && len + 1u < TL_SCRUB_WORD; i++) {
        const uint8_t lower = text.ptr[i] | 0x20u;

        if (tl_is_digit(text.ptr[i]) || (lower >= 'a' && lower <= 'z'))
            out[len++] = (char)lower;
    }
    out[len] = '\0';
    return out;
}

const char *tl_scrub_phone(char out[TL_SCRUB_WORD], struct tl_bytes text)
{
    const size_t digits = strspn(tl_scrub_word(out, text), DIGITS);
    const size_t from = digits == 11 && out[0] == '1';

    (void)memmove(out, out + from, digits - from);
    out[digits - from == 10 ? 10 : 0] = '\0';
    return out;
}

const char *tl_scrub_zip(char out[16], const char *text)
{
    char word[TL_SCRUB_WORD];
    const size_t len = strlen(tl_scrub_word(word, tl_bytes_str(text)));

    out[0] = '\0';
    if (strspn(word, DIGITS) != len)
        return out;
    if (len >= 3 && len <= 5)
        TL_FORMAT_INTO(out, 16, "%.*s%.5s", (int)(5u - len), "00", word);
    else if (len >= 7 && len <= 9)
        TL_FORMAT_INTO(out, 16, "%.*s%.*s-%.4s", (int)(9u - len), "00", (int)(len - 4u), word,
                       word + len - 4u);
    return out;
}

/* ---- cells ---- */

static bool is(const struct tl_json *row, const char *column, const char *words)
{
    char word[TL_SCRUB_WORD];

    return tl_has_word(words, tl_scrub_word(word, tl_bytes_str(tl_json_get_str(row, column))));
}

/* Vendors fill an empty cell with zeros or a word. */
static bool has(const struct tl_json *row, const char *column)
{
    char word[TL_SCRUB_WORD];

    (void)tl_scrub_word(word, tl_bytes_str(tl_json_get_str(row, column)));
    return word[strspn(word, "0")] != '\0' && !tl_has_word(NO, word);
}

/* These are US vendors, so the month comes before the day. */
static struct tl_day day_of(const struct tl_json *row, const char *column, int32_t today)
{
    static const char *const formats[] = {"%Y-%m-%d",   "%Y/%m/%d",   "%Y%m%d",     "%m%d%Y",
                                          "%-m/%-d/%Y", "%-m-%-d-%Y", "%-m/%-d/%y", "%-d-%b-%Y"};
    const char *text = tl_json_get_str(row, column);
    const struct tl_bytes date = tl_bytes(text, strcspn(text, " T"));
    const int32_t year_1900 = -25567;
    int32_t days;

    for (size_t i = 0; i < TL_COUNT(formats); i++)
        if ((tl_date_read(date, formats[i], &days) == TL_OK ||
             tl_date_read(tl_bytes_str(text), formats[i], &days) == TL_OK) &&
            days > year_1900 && days <= today)
            return (struct tl_day){.given = true, .days = days};
    return (struct tl_day){.given = false};
}

static void say(struct tl_scrub_finding *f, const char *before, const char *text)
{
    const size_t len = strlen(f->says);

    if (text[0] != '\0' && len + strlen(before) + strlen(text) < sizeof f->says)
        tl_shorten_more(f->says, sizeof f->says, "%s%s", before, text);
}

static void say_day(struct tl_scrub_finding *f, const char *before, const struct tl_json *row,
                    const char *column)
{
    char text[TL_DATE_TEXT] = "";

    if (f->on.given)
        tl_date_text(text, f->on.days);
    say(f, before, f->on.given || !has(row, column) ? text : tl_json_get_str(row, column));
}

static void ask_instead(struct tl_scrub_finding *f, const char *question)
{
    f->acts = false;
    f->question = question;
}

/* A score is out of 100. */
static void check_match(struct tl_scrub_finding *f, const struct tl_json *row)
{
    const char *match = tl_json_get_str(row, "match");
    const long score = tl_is_digit((uint8_t)match[0]) ? strtol(match, NULL, 10) : 0;

    if (match[0] == '\0' || (score >= 90 && score <= 100) ||
        is(row, "match",
           "y yes exact exactmatch full fullmatch high strong confirmed verified ssnname namessn "
           "ssnandname nameandssn"))
        return;
    say(f, "; match: ", match);
    ask_instead(f, "The match is doubtful. If it is this person, record it on the case.");
}

#define UNKNOWN "Ask the vendor what this means, and record it on the case."

/* ---- the kinds ---- */

static bool read_death(struct tl_scrub_finding *f, const struct tl_json *row, int32_t today)
{
    const bool flagged = is(row, "deceased", YES "d deceased");

    if (!has(row, "deceased") && !has(row, "date_of_death"))
        return false;
    f->on = day_of(row, "date_of_death", today);
    say(f, "", "Deceased");
    say_day(f, " on ", row, "date_of_death");
    if (!flagged && (!f->on.given || tl_json_get_str(row, "deceased")[0] != '\0')) {
        say(f, "; flag: ", tl_json_get_str(row, "deceased"));
        ask_instead(f, UNKNOWN);
    }
    check_match(f, row);
    return true;
}

enum standing { OPEN, DISCHARGED, ENDED, UNCLEAR };

/* A discharged case is closed soon after, and the discharge still counts. */
static enum standing standing_of(const struct tl_json *row, const char *status)
{
    if (is(row, status, "20 discharged discharge standarddischarge") || has(row, "date_discharged"))
        return DISCHARGED;
    if (is(row, status, "reinstated reopened"))
        return OPEN;
    if (is(row, status, "15 dismissed dismissal closed terminated") || has(row, "date_dismissed") ||
        has(row, "date_closed"))
        return ENDED;
    return tl_json_get_str(row, status)[0] == '\0' || is(row, status,
                                                         "2 02 30 open active filed new pending "
                                                         "petition converted conversion confirmed")
               ? OPEN
               : UNCLEAR;
}

static uint32_t chapter_of(const struct tl_json *row)
{
    const char *text = tl_json_get_str(row, "chapter");
    const unsigned long n = strtoul(text + strcspn(text, DIGITS), NULL, 10);

    return n == 7 || n == 9 || (n >= 11 && n <= 13) || n == 15 ? (uint32_t)n : 0;
}

static bool read_bankruptcy(struct tl_scrub_finding *f, const struct tl_json *row, int32_t today)
{
    static const char *const words[] = {"", "discharged", "dismissed or closed", ""};
    const char *status = tl_json_get(row, "disposition") != NULL ? "disposition" : "status";
    const enum standing standing = standing_of(row, status);
    const bool odd_flag =
        tl_json_get_str(row, "bankrupt")[0] != '\0' && !is(row, "bankrupt", YES "b bankrupt");

    if (!has(row, "bankrupt") && !has(row, "chapter") && !has(row, "date_filed") &&
        !has(row, "disposition"))
        return false;
    f->on = day_of(row, "date_filed", today);
    f->chapter = chapter_of(row);
    say(f, "", "Bankruptcy");
    say(f, ", chapter ", tl_json_get_str(row, "chapter"));
    say(f, ", case ", tl_json_get_str(row, "case_number"));
    say_day(f, ", filed ", row, "date_filed");
    say(f, ", ", standing == UNCLEAR ? tl_json_get_str(row, status) : words[standing]);
    say(f, "; flag: ", odd_flag ? tl_json_get_str(row, "bankrupt") : "");
    if (standing == UNCLEAR || odd_flag)
        ask_instead(f, UNKNOWN);
    else if (standing == ENDED)
        ask_instead(
            f, "Check with the court whether the debt was discharged, or collection may go on.");
    else if (standing == DISCHARGED)
        f->question = "Check whether the discharge covers this debt. Its owner must record that.";
    else if (!f->on.given || f->chapter == 0)
        f->question = "Find the chapter and filing date. Without them, it counts as Chapter 7, "
                      "filed today. On a joint debt it counts as Chapter 13.";
    check_match(f, row);
    return true;
}

/* The codes are those of the Postal Service's NCOALink. */
static bool read_move(struct tl_scrub_finding *f, const struct tl_json *row)
{
    const bool matched = is(row, "move_code", "a 91 92");
    /* Some vendors write the new address over the old one. */
    const bool apart = tl_json_get(row, "new_street") != NULL;

    if (tl_json_get(row, "move_code") != NULL ? !has(row, "move_code") : !has(row, "new_street"))
        return false;
    if (has(row, "move_code") && !matched) {
        say(f, "",
            is(row, "move_code", "1 01 2 02 3 03 5 05 14 19")
                ? "Moved, without a usable new address"
                : "May have moved");
        say(f, "; code ", tl_json_get_str(row, "move_code"));
        ask_instead(f, "Confirm the address before you send another letter.");
        return true;
    }
    f->street = tl_json_get_str(row, apart ? "new_street" : "street");
    f->street2 = tl_json_get_str(row, apart ? "new_street2" : "street2");
    f->city = tl_json_get_str(row, apart ? "new_city" : "city");
    f->state = tl_state_code(tl_bytes_str(tl_json_get_str(row, apart ? "new_state" : "state")));
    (void)tl_scrub_zip(f->zip, tl_json_get_str(row, apart ? "new_zip" : "zip"));
    say(f, "", "Moved");
    say(f, " to ", f->street);
    say(f, ", ", f->street2);
    say(f, ", ", f->city);
    say(f, ", ", f->state != NULL ? f->state : "");
    say(f, " ", f->zip);
    say(f, "; move date: ", tl_json_get_str(row, "move_date"));
    if (f->street[0] == '\0' || f->city[0] == '\0' || f->state == NULL || f->zip[0] == '\0')
        ask_instead(f,
                    "The new address is incomplete or abroad. Find it, and enter it on the case.");
    if (!matched)
        check_match(f, row);
    return true;
}

/* "no_data" means that the database cannot tell. */
static bool read_reassigned(struct tl_scrub_finding *f, const struct tl_json *row, int32_t today)
{
    if (!has(row, "reassigned") || is(row, "reassigned", "nodata"))
        return false;
    f->on = day_of(row, "date", today);
    say(f, "", "Number");
    say(f, " ", tl_scrub_phone(f->phone, tl_bytes_str(tl_json_get_str(row, "phone"))));
    say(f, " ", "reassigned");
    say_day(f, " since ", row, "date");
    if (!is(row, "reassigned", YES "reassigned disconnected")) {
        say(f, "; answer: ", tl_json_get_str(row, "reassigned"));
        ask_instead(f, UNKNOWN);
    } else if (f->phone[0] == '\0') {
        ask_instead(f, "The row lacks the number. Ask the vendor, and mark it on the case.");
    }
    return true;
}

bool tl_scrub_finding_read(struct tl_scrub_finding *out, const struct tl_json *row,
                           enum tl_scrub_kind kind, int32_t today)
{
    *out = (struct tl_scrub_finding){.kind = kind, .acts = true};
    if (kind == TL_FOUND_REASSIGNED)
        return read_reassigned(out, row, today);
    if (kind == TL_FOUND_MOVE)
        return read_move(out, row);
    return kind == TL_FOUND_DEATH ? read_death(out, row, today) : read_bankruptcy(out, row, today);
}
