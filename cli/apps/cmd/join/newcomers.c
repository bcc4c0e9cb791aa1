#include "newcomers.h"

#include "admissions.h"

#include "members/day_end.h"

#include "tl/basics.h"
#include "tl/memberdir.h"

#define TEXT 1024u

static void approval_ask(struct tl_json *row, const struct tl_roster *roster)
{
    char quorum[TL_ROSTER_QUORUM_TEXT];

    tl_roster_quorum_text(quorum, roster);
    TL_SET(row, TL_STR("state", "to_approve"), TL_STR("text", "It waits for your approval."),
           TL_STR("reads", TL_NEWCOMER_READS), TL_STR("quorum", quorum));
}

static void terms_set(struct tl_json *row, const struct tl_json *admission)
{
    const char *commission = tl_json_get_str(admission, "commission");
    char offset[TL_UTC_OFFSET_TEXT];
    char text[TEXT] = "";

    if (tl_json_get_int(admission, "share") != 0)
        TL_FORMAT(text,
                  " Your policy will offer it new and open debts, with a share of %" PRId64
                  " and a commission of %.20s%s.",
                  tl_json_get_int(admission, "share"), commission,
                  strchr(commission, '%') != NULL ? "" : "%");
    if (tl_json_get(admission, "own_address") != NULL)
        tl_shorten_more(text, sizeof text, " Your node's address becomes %s.",
                        tl_json_get_str(admission, "own_address"));
    if (tl_json_get(admission, "utc_offset_min") != NULL)
        tl_shorten_more(
            text, sizeof text, " The ledger's days will end at midnight UTC%s.",
            tl_utc_offset_text(offset, (int32_t)tl_json_get_int(admission, "utc_offset_min")));
    if (text[0] != '\0')
        tl_json_set_str(row, "terms", text + 1);
}

static void progress_text(char text[TEXT], const struct tl_roster *roster,
                          const struct tl_json *admission)
{
    const char *name = tl_json_get_str(admission, "member");
    const struct tl_candidate *candidate =
        tl_roster_candidate(roster, name, tl_json_get_str(admission, "fingerprint"));
    const bool has_place = tl_roster_place(roster, name, NULL) != TL_NO_PLACE;

    if (tl_json_has_str(admission, "state", TL_ADMISSION_INVITED))
        TL_FORMAT_INTO(text, TEXT, "The invitation is not used yet. It expires on %s (UTC).",
                       TL_DATE((int32_t)(tl_json_get_int(admission, "expires_s") / TL_DAY_S)));
    else if (candidate != NULL)
        TL_FORMAT_INTO(text, TEXT, "%s has %u of the %u approvals that it needs.",
                       has_place ? "Its vote" : "It", (unsigned)tl_popcount32(candidate->approvals),
                       (unsigned)roster->now.genesis.quorum);
    else
        TL_FORMAT_INTO(text, TEXT, "%s",
                       has_place ? "It is admitted, and gets its vote once its machine has caught "
                                   "up. The ledger runs without it until then."
                                 : "You have approved it.");
}

static void end_text(char text[TEXT], const struct tl_roster *roster,
                     const struct tl_json *admission)
{
    const uint32_t place = tl_roster_place(roster, tl_json_get_str(admission, "member"), NULL);
    const char *outcome = tl_json_get_str(admission, "outcome");
    const bool reads = place != TL_NO_PLACE && !tl_roster_has_voted(roster, place) &&
                       (roster->now.removed >> place & 1u) == 0;

    tl_shorten(text, TEXT, "%s%s", outcome[0] != '\0' ? outcome : "It has expired.",
               reads ? " It has no vote, but can read the ledger until it is removed." : "");
}

static struct tl_json *admission_row(const struct tl_roster *roster,
                                     const struct tl_json *admission)
{
    const char *trouble = tl_json_get_str(admission, "trouble");
    struct tl_json *row = tl_json_object();
    char text[TEXT];

    tl_json_share(row, admission, "member roles address fingerprint state");
    if (!tl_admission_is_open(admission)) {
        end_text(text, roster, admission);
        if (!tl_json_has_str(admission, "state", TL_ADMISSION_JOINED))
            tl_json_set_str(row, "state", TL_ADMISSION_ENDED);
    } else if (trouble[0] != '\0') {
        TL_SHORTEN(text, "It waits: %s.", trouble);
    } else {
        progress_text(text, roster, admission);
    }
    tl_json_set_str(row, "text", text);
    if (tl_json_has_str(row, "state", TL_ADMISSION_ARRIVED)) {
        approval_ask(row, roster);
        terms_set(row, admission);
    }
    tl_json_set_bool(row, "own", tl_admission_is_open(admission));
    return row;
}

static struct tl_json *candidate_row(const struct tl_roster *roster,
                                     const struct tl_candidate *candidate)
{
    struct tl_json *row = TL_OBJECT(TL_STR("member", candidate->name));
    struct tl_member member;
    char text[TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 2u)] = "";

    tl_words_print(&tl_role_words, candidate->member.roles, text, sizeof text);
    TL_SET(row, TL_STR("roles", text), TL_BYTES("address", candidate->member.address),
           TL_STR("fingerprint", candidate->fingerprint));
    text[0] = '\0';
    for (uint32_t i = 0; tl_genesis_member(&roster->now.genesis, i, &member); i++)
        if ((candidate->approvals >> i & 1u) != 0)
            tl_shorten_more(text, sizeof text, "%s%.*s", text[0] != '\0' ? ", " : "",
                            (int)member.id.len, (const char *)member.id.ptr);
    tl_json_set_str(row, "approved_by", text);
    approval_ask(row, roster);
    return row;
}

struct tl_json *tl_newcomer_rows(const struct tl_roster *roster, const struct tl_json *admissions)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < roster->candidates; i++) {
        const struct tl_candidate *candidate = &roster->candidate[i];
        const struct tl_json *own = tl_admission_named(admissions, candidate->name);

        if (tl_roster_has_voted(roster, roster->self) &&
            !tl_roster_is_approved(roster, candidate) &&
            !(tl_admission_is_open(own) &&
              tl_json_has_str(own, "fingerprint", candidate->fingerprint)))
            tl_json_add(rows, candidate_row(roster, candidate));
    }
    TL_EACH_ITEM (admission, admissions)
        tl_json_add(rows, admission_row(roster, admission));
    return rows;
}
