/* Writes a trial for a terminal.  The lines fit 80 columns also in a file or a pipe, because people
 * keep them beside their scenarios. */
#include "result.h"

enum { WIDTH = 79, STEP_COLUMN = 19, RULE_COLUMN = 49 };

/* Adds a text to a line that has reached `column`, and goes on below itself from `indent`. */
static void flow(struct tl_draft *out, size_t column, size_t indent, const char *text)
{
    for (bool first = true; *text != '\0'; first = false) {
        const size_t len = strcspn(text, " ");

        if (!first && column + 1u + len > WIDTH) {
            tl_draft_print(out, "\n%*s", (int)indent, "");
            column = indent;
        } else if (!first) {
            tl_draft_add(out, " ");
            column++;
        }
        tl_draft_put(out, text, len);
        column += len;
        text += len + strspn(text + len, " ");
    }
    tl_draft_add(out, "\n");
}

static void paragraph(struct tl_draft *out, const char *mark, const char *text)
{
    tl_draft_add(out, mark);
    flow(out, strlen(mark), strlen(mark), text);
}

static void remark(struct tl_draft *out, const char *mark, const char *text)
{
    if (text == NULL)
        return;
    tl_draft_print(out, "%*s%s", STEP_COLUMN + 2, "", mark);
    flow(out, STEP_COLUMN + 2 + strlen(mark), STEP_COLUMN + 2, text);
}

static void step_text(struct tl_draft *out, const struct tl_json *row)
{
    const char *detail = tl_json_get_str(row, "detail");
    const bool is_fact = tl_json_get(row, "line") != NULL;
    TL_TEXT(step, "%s%s%s", tl_json_get_str(row, "step"), detail[0] != '\0' ? " " : "", detail);
    TL_TEXT(source, "%s", tl_json_get_str(row, "rule"));

    if (is_fact)
        tl_text_set(&source, "(line %" PRId64 ")", tl_json_get_int(row, "line"));
    tl_draft_print(out, "%5" PRId64 "  %s  ", tl_json_get_int(row, "day"),
                   tl_json_get_str(row, "date"));
    if (STEP_COLUMN + strlen(step) < RULE_COLUMN && RULE_COLUMN + strlen(source) <= WIDTH) {
        tl_draft_print(out, "%-*s%s\n", RULE_COLUMN - STEP_COLUMN, step, source);
    } else {
        flow(out, STEP_COLUMN, STEP_COLUMN + 2, step);
        tl_draft_print(out, "%*s%s\n", (int)tl_lesser(RULE_COLUMN, WIDTH - (int64_t)strlen(source)),
                       "", source);
    }
    remark(out, "held by: ", tl_json_get_chars(row, "held"));
    remark(out, "", tl_json_get_chars(row, "why"));
}

void tl_fault_text(struct tl_draft *out, const struct tl_json *fault)
{
    TL_TEXT(text, "%s: %s", tl_json_get_bool(fault, "certain") ? "Fault" : "Warning",
            tl_json_get_str(fault, "says"));

    paragraph(out, "- ", text);
}

static void verdict_text(struct tl_draft *out, const struct tl_json *expectations)
{
    size_t met = 0;

    if (tl_json_count(expectations) == 0)
        return;
    TL_EACH_ITEM (row, expectations)
        met += tl_json_get_bool(row, "met");
    tl_draft_print(out, "\nExpectations met: %zu of %zu\n", met, tl_json_count(expectations));
}

char *tl_trial_text(struct tl_json *const part[TL_TRIAL_SECTIONS])
{
    const struct tl_json *head = part[TL_TRIAL_HEAD];
    struct tl_draft out = {0};

    paragraph(&out, "", tl_json_get_str(head, "debt"));
    TL_EACH_ITEM (assumption, tl_json_get(head, "assumptions"))
        paragraph(&out, "- ", tl_json_chars(assumption));
    tl_draft_print(&out, "\n  day  date        %-*srule\n", RULE_COLUMN - STEP_COLUMN, "step");
    TL_EACH_ITEM (row, part[TL_TRIAL_STEPS])
        if (!tl_json_has_str(row, "by", "office"))
            step_text(&out, row);
    tl_draft_add(&out, "\n");
    paragraph(&out, "", tl_json_get_str(head, "outcome"));
    if (tl_json_count(part[TL_TRIAL_IDLE]) > 0)
        tl_draft_add(&out, "\nRules that did not act\n");
    TL_EACH_ITEM (row, part[TL_TRIAL_IDLE]) {
        TL_TEXT(text, "%s: %s", tl_json_get_str(row, "rule"), tl_json_get_str(row, "why"));

        paragraph(&out, "- ", text);
    }
    if (tl_json_count(part[TL_TRIAL_FAULTS]) > 0)
        tl_draft_add(&out, "\nWhat the check of the policy finds\n");
    TL_EACH_ITEM (fault, part[TL_TRIAL_FAULTS])
        tl_fault_text(&out, fault);
    verdict_text(&out, part[TL_TRIAL_EXPECTATIONS]);
    out.text[out.len - 1u] = '\0';
    return tl_draft_take(&out);
}
