/* Describes licenses, the states' wording and rule tables, and what they block. */
#include "input.h"

#include "tl/state_tables.h"
#include "tl/states.h"
#include "tl/today.h"

#define DETAIL(NAME, ABOUT) TL_PARAM(NAME, ABOUT, TEXT, .may_be_empty = true)

const struct tl_operation tl_op_licenses = {
    TL_LOOKUP("list_licenses", tl_licenses_show, tl_no_params, &tl_licenses_shape),
    .summary = "List your licenses"};

static const struct tl_param license_params[] = {
    TL_PARAM("state", "such as CA, or NYC", TEXT, .required = true),
    DETAIL("number", "the license or permit number"),
    TL_PARAM("from", "its first day; default: today", DAY),
    TL_PARAM("until", "its last day", DAY),
    TL_PARAM("no_expiry", "it has no last day", FLAG),
    DETAIL("office", "the street address of your office for this state"),
    DETAIL("phone", "that office's phone number"),
    DETAIL("hours", "its hours; default: the sender's"),
    DETAIL("contact", "a person to ask for; default: the sender's"),
    DETAIL("email", "an email address; default: the sender's"),
    DETAIL("address", "a mailing address; default: the sender's"),
    TL_PARAM_END};

static enum tl_status license_set(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_license_change change = {tl_in_text(in, "state"), in->args,
                                             tl_in_day(in, "from"), tl_in_day(in, "until"),
                                             tl_in_flag(in, "no_expiry")};

    return tl_license_set(ws, &change, sink, why);
}

const struct tl_operation tl_op_license_set = {
    TL_CHANGE("set_license", license_set, license_params, &tl_licenses_shape, 0),
    .summary = "Enter or renew a license",
    .about = "What you omit stays as it is. The state and the dates go on the ledger."};

const struct tl_operation tl_op_state_rows = {
    TL_LOOKUP("list_state_wording", tl_state_rows_show,
              TL_PARAMS(TL_PARAM("state", "such as CA, or NYC", TEXT, .max = 40)),
              &tl_state_rows_shape),
    .summary = "List the wording that states require"};

static const struct tl_param row_params[] = {
    TL_PARAM("id", "the row's name, such as ut-credit", TEXT, .required = true),
    TL_PARAM("state", "of a new row", TEXT, .max = 40),
    TL_PARAM("text", "the words", TEXT, .max = TL_STATE_TEXT_MAX, .may_be_empty = true),
    TL_PARAM("text_es", "in Spanish", TEXT, .max = TL_STATE_TEXT_MAX, .may_be_empty = true),
    DETAIL("source", "the law that requires them"),
    DETAIL("when", "any of: first every confirmation moved overdue charged_off barred obsolete"),
    DETAIL("binds", "collectors, agencies, buyers, creditors or everybody"),
    DETAIL("channels", "any of: letter email text portal call"),
    DETAIL("product", "any, medical or hospital"),
    DETAIL("place", "front or anywhere"),
    DETAIL("points", "the least size of the type"),
    DETAIL("bold", "yes or no"),
    DETAIL("off", "yes: the row does not apply to you"),
    TL_PARAM("standard", "restore the shipped row, or remove your own", FLAG),
    TL_PARAM_END};

static enum tl_status row_set(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    return tl_state_row_set(ws, in->args, sink, why);
}

const struct tl_operation tl_op_state_row_set = {
    TL_CHANGE("set_state_wording", row_set, row_params, &tl_state_rows_shape, 0),
    .summary = "Add or correct a row of state wording", .about = "What you omit stays as it is."};

const struct tl_operation tl_op_state_tables = {
    TL_LOOKUP("list_state_tables", tl_state_tables_show, tl_no_params, &tl_state_tables_shape),
    .summary = "List where you may collect and place"};

const struct tl_operation tl_op_blocked = {
    TL_LOOKUP("list_blocked", tl_blocked_show, tl_no_params, &tl_blocked_shape),
    .summary = "List what is blocked, with sums and remedies"};
