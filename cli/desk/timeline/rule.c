/* Says in a sentence when a policy's rule acts. */
#include "line.h"

/* A date's phrase follows "after"; a count's or flag's says that it is 0. */
static const struct {
    const char *feature;
    const char *phrase;
} phrases[] = {{"due_on", "the due date"},
               {"opened_on", "the invoice date"},
               {"stage_on", "the last change of stage"},
               {"worked_on", "the last step"},
               {"agency_worked_on", "the agency's last step"},
               {"demand_until_on", "the demand's deadline"},
               {"placed_on", "the placement"},
               {"recall_notice_on", "the notice of recall"},
               {"recalled_on", "the recall"},
               {"paid_on", "the last payment"},
               {"activity_on", "the last activity"},
               {"promise_broken_on", "a broken promise"},
               {"validation_until_on", "the validation period"},
               {"cancelled", "the debt is not canceled"},
               {"disputes_open", "no dispute is open"},
               {"is_placed", "no agency has it"},
               {"is_offered", "no agency has been offered it"},
               {"recalls", "it was never recalled"},
               {"placements", "it was never placed"},
               {"in_deal", "there is no plan or settlement"},
               {"holds", "there is no hold"},
               {"is_charged_off", "it is not charged off"},
               {"is_furnished", "it is not reported yet"},
               {"is_sued", "no suit is filed"},
               {"is_released", "no suit is approved"},
               {"is_reached", "nobody was reached yet"},
               {"payments", "nothing was paid"}};

static const char *phrase_of(uint8_t feature)
{
    for (size_t i = 0; i < TL_COUNT(phrases); i++)
        if (strcmp(phrases[i].feature, tl_name_of(&tl_feature_names, feature)) == 0)
            return phrases[i].phrase;
    return NULL;
}

static void add_feature(struct tl_line *line, uint8_t feature)
{
    const bool date = tl_feature_kind((enum tl_feature)feature) == TL_FEATURE_IS_DATE;

    if (date && phrase_of(feature) != NULL) {
        tl_line_add(line, phrase_of(feature));
        return;
    }
    tl_line_add(line, feature == TL_FEATURE_BALANCE ? "the " : "");
    tl_line_word(line, tl_name_of(&tl_feature_names, feature));
}

static void add_side(struct tl_line *line, const uint8_t *term, const uint16_t *share_bp,
                     uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        TL_TEXT(share, share_bp[i] % 100u != 0 ? "%u.%02u" : "%u", share_bp[i] / 100u,
                share_bp[i] % 100u);

        tl_line_add(line, i > 0 ? " plus " : "");
        if (share_bp[i] != 0) {
            tl_line_add(line, share);
            tl_line_add(line, "% of ");
        }
        add_feature(line, term[i]);
    }
}

static bool says_none(const struct tl_clause *clause)
{
    for (uint32_t i = 0; i < clause->left_count; i++)
        if (phrase_of(clause->left[i]) == NULL ||
            tl_feature_kind((enum tl_feature)clause->left[i]) == TL_FEATURE_IS_DATE)
            return false;
    return strcmp(tl_name_of(&tl_op_names, clause->op), "=") == 0 && clause->left_count > 0 &&
           clause->right_count == 0 && clause->constant == 0;
}

/* "is_placed = 1" becomes "it is placed". */
static bool add_flag(struct tl_line *line, const struct tl_clause *clause)
{
    const char *name =
        clause->left_count == 1 ? tl_name_of(&tl_feature_names, clause->left[0]) : "";

    if (strncmp(name, "is_", 3) != 0 || strcmp(tl_name_of(&tl_op_names, clause->op), "=") != 0 ||
        clause->right_count != 0 || (clause->constant != 0 && clause->constant != 1))
        return false;
    tl_line_add(line, strcmp(name, "is_reached") == 0 ? "the customer was " : "it is ");
    tl_line_add(line, clause->constant == 0 ? "not " : "");
    tl_line_word(line, name + 3);
    return true;
}

/* "risk = 3" becomes "the risk of late payment is high". */
static bool add_risk(struct tl_line *line, const struct tl_clause *clause)
{
    if (clause->left_count != 1 || clause->left[0] != TL_FEATURE_RISK || clause->right_count != 0 ||
        (clause->op != TL_OP_EQ && clause->op != TL_OP_NE) || clause->constant < TL_RISK_LOW ||
        clause->constant > TL_RISK_HIGH)
        return false;
    tl_line_add(line, "the risk of late payment is ");
    tl_line_add(line, clause->op == TL_OP_NE ? "not " : "");
    tl_line_add(line, tl_name_of(&tl_risk_names, (uint8_t)clause->constant));
    return true;
}

static void add_constant(struct tl_line *line, const struct tl_clause *clause)
{
    const enum tl_feature_kind kind = tl_feature_kind(
        (enum tl_feature)(clause->left_count > 0 ? clause->left[0] : clause->right[0]));
    const bool date = kind == TL_FEATURE_IS_DATE;

    if (clause->right_count > 0 && clause->constant == 0)
        return;
    tl_line_add(line, clause->right_count > 0 ? " plus " : "");
    if (kind == TL_FEATURE_IS_MONEY)
        tl_line_money(line, clause->constant);
    else if (date && clause->right_count == 0 && clause->constant >= TL_DATE_MIN &&
             clause->constant <= TL_DATE_MAX)
        tl_line_day(line, (int32_t)clause->constant);
    else
        tl_line_number(line, clause->constant);
    tl_line_add(line, date && clause->right_count > 0 ? " days" : "");
}

static void add_clause(struct tl_line *line, const struct tl_clause *clause)
{
    static const char *const ops[] = {" is less than ", " is at most ",  " is ",
                                      " is not ",       " is at least ", " is more than "};

    if (says_none(clause)) {
        for (uint32_t i = 0; i < clause->left_count; i++) {
            tl_line_add(line, i > 0 ? " and " : "");
            tl_line_add(line, phrase_of(clause->left[i]));
        }
        return;
    }
    if (add_flag(line, clause) || add_risk(line, clause))
        return;
    add_side(line, clause->left, clause->share_bp[0], clause->left_count);
    tl_line_add(line, clause->left_count == 0 ? "0" : "");
    tl_line_add(line, ops[clause->op]);
    add_side(line, clause->right, clause->share_bp[1], clause->right_count);
    add_constant(line, clause);
}

void tl_line_rule(struct tl_line *line, const struct tl_rule *rule)
{
    const int64_t days = rule->days < 0 ? -(int64_t)rule->days : rule->days;

    tl_line_add(line, "The rule applies");
    if (rule->trigger != TL_TRIGGER_FACTS && rule->trigger != TL_TRIGGER_ASKED) {
        tl_line_add(line, " from ");
        if (days != 0) {
            tl_line_number(line, days);
            tl_line_add(line, days == 1 ? " day " : " days ");
            tl_line_add(line, rule->days < 0 ? "before " : "after ");
        }
        add_feature(line, rule->anchor);
    }
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        tl_line_add(line, i == 0 ? ", if " : i + 1u == rule->guard_count ? ", and " : ", ");
        add_clause(line, &rule->guard[i]);
    }
    tl_line_add(line, ".");
}

void tl_line_waiting(struct tl_line *line, const struct tl_policy *policy)
{
    if (policy == NULL || !policy->waiting)
        return;
    tl_line_add(line, " Steps can come later than the schedule says: each waits for the message "
                      "before it, for a demand's deadline, and ");
    if (policy->call_days != 0) {
        tl_line_add(line, "up to ");
        tl_line_number(line, policy->call_days);
        tl_line_add(line, policy->call_days == 1 ? " day " : " days ");
    }
    tl_line_add(line,
                policy->call_days != 0 ? "for a call, which may then be dropped." : "for a call.");
}
