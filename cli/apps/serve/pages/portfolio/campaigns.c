/* The page of reactivation campaigns, and their card on the Portfolio. */
#include "portfolio.h"

#include "web/fields.h"
#include "web/operations.h"
#include "web/words.h"

#include "tl/campaigns.h"
#include "tl/hash.h"

#define HERE "/portfolio/campaigns"

static const struct tl_form_field wording[] = {
    {"percent", "Offer", .look = TL_INPUT_SHORT,
     .note = "The percentage of the balance that settles a debt, such as 50."},
    {"offers", "Most offers for one debt", .look = TL_INPUT_SHORT, .preset = "3",
     .note = "They go out 45 days apart."},
    {"min_days", "Charged off at least", .look = TL_INPUT_SHORT, .note = "Days ago. Optional."},
    {"max_days", "Charged off at most", .look = TL_INPUT_SHORT, .note = "Days ago. Optional."},
    {"min_balance_minor", "Smallest balance", .note = "Optional."},
    {"max_balance_minor", "Largest balance", .note = "Optional."},
    {"history", "Payments so far", .preset = "any",
     TL_CHOICES("any", "Any", "paid_before", "Paid something before", "never_paid", "Never paid")},
    {"time_barred", "Include time-barred debts",
     .note = "Their letters say that you will not sue. Ask counsel first."},
    {"currency", "Currency", .look = TL_INPUT_SHORT, .rare = true},
    {.name = NULL}};

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_campaigns_list(ws, sink, why);

    (void)args;
    *out = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;
    tl_sink_free(sink);
    return status;
}

static void number_set(struct tl_json *to, const struct tl_json *row, const char *key)
{
    tl_json_set(to, key, tl_say_number(tl_json_get_int(row, key)));
}

static struct tl_json *title_of(const struct tl_json *row)
{
    const int64_t percent = tl_json_get_int(row, "percent");
    struct tl_json *month = tl_say("%.7s", tl_json_get_str(row, "started_on"));
    struct tl_json *when = tl_say_date(percent != 0 ? tl_json_get(row, "started_on") : month);
    struct tl_json *title = percent != 0 ? tl_say("%s, at %d%%", tl_json_chars(when), (int)percent)
                                         : tl_say("%s, by the schedule", tl_json_chars(when));

    tl_json_free(month);
    tl_json_free(when);
    return title;
}

static struct tl_json *result_of(const struct tl_json *row)
{
    static const char *const numbers[] = {"debts", "offers", "waiting", "paying"};
    struct tl_json *shown = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(numbers); i++)
        number_set(shown, row, numbers[i]);
    TL_SET(shown, TL_TREE("title", title_of(row)),
           TL_TREE("balance", tl_say_row_amount(row, "balance_minor")),
           TL_TREE("recovered", tl_say_row_amount(row, "recovered_minor")));
    if (tl_json_get_int(row, "waiting") > 0)
        tl_json_set_str(shown, "running", tl_json_get_str(row, "campaign"));
    return shown;
}

struct tl_json *tl_card_campaigns(struct tl_page *page, size_t most)
{
    static const struct tl_figures_kind kind = {"campaigns", count};
    const struct tl_json *all = tl_page_figures(page, &kind, NULL);
    struct tl_json *rows;

    if (tl_json_count(all) == 0)
        return NULL;
    rows = tl_json_array();
    for (size_t i = 0; i < tl_json_count(all) && i < most; i++)
        tl_json_add(rows, result_of(tl_json_at(all, i)));
    return TL_OBJECT(TL_TREE("rows", rows));
}

static void show(struct tl_page *page, const struct tl_form_field *fields, const char *invalid)
{
    tl_json_set(page->data, "campaigns", tl_card_campaigns(page, SIZE_MAX));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){.fields = fields, .invalid = invalid}));
    tl_page_show(page, "portfolio/campaigns", "Reactivation campaigns");
}

static const struct tl_form_field *fields_in(struct tl_form_fields *room)
{
    return tl_form_fields(room, &tl_op_campaign_start, wording, "dry_run");
}

void tl_campaigns_show(struct tl_page *page)
{
    struct tl_form_fields room;

    show(page, fields_in(&room), NULL);
}

static void preview_set(struct tl_page *page, const struct tl_json *all)
{
    struct tl_json *preview = tl_json_object();
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (row, all) {
        struct tl_json *shown =
            TL_OBJECT(TL_TREE("outcome", tl_say_label(tl_json_get_str(row, "outcome"))));

        number_set(shown, row, "debts");
        tl_json_set(shown, "owed", tl_say_row_amount(row, "owed_minor"));
        tl_json_add(rows, shown);
    }
    TL_SET(preview, TL_TREE("rows", rows), TL_BOOL("has_rows", tl_json_count(all) > 0),
           TL_BOOL("may_start", tl_json_has_str(tl_json_at(all, 0), "outcome", "picked")));
    tl_json_set(page->data, "preview", preview);
}

/* What starts must be what was counted, so a form that was changed since is counted again. */
static struct tl_json *typed_text(struct tl_page *page)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "campaign");
    for (const struct tl_form_field *field = wording; field->name != NULL; field++) {
        const char *typed = tl_page_exact(page, field->name);

        tl_hasher_put(&hasher, tl_bytes(typed, strlen(typed) + 1u));
    }
    tl_hasher_done(&hasher, &hash);
    return tl_json_hex(tl_bytes(hash.b, 8));
}

void tl_campaigns_start(struct tl_page *page)
{
    struct tl_form_fields room;
    const struct tl_form_field *fields = fields_in(&room);
    struct tl_json *typed = typed_text(page);
    const bool counted = strcmp(tl_page_exact(page, "start"), tl_json_chars(typed)) == 0;
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_json *args = TL_OBJECT(TL_BOOL("dry_run", !counted));

    tl_json_set(page->data, "typed", typed);
    status = tl_form_run(page, fields, &tl_op_campaign_start, args, sink, &why);
    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        show(page, fields, why.field);
    } else if (counted) {
        tl_page_notice(page, "The campaign has started. Its first offers go out tomorrow.");
        tl_page_go(page, HERE);
    } else {
        preview_set(page, tl_sink_tree_value(sink));
        show(page, fields, NULL);
    }
    tl_json_free(args);
}

void tl_campaigns_stop(struct tl_page *page)
{
    if (tl_page_ask(page, &tl_op_campaign_stop,
                    tl_page_args(page, &tl_op_campaign_stop, "campaign")) == NULL)
        return;
    tl_page_notice(page, "No more offers of this campaign go out.");
    tl_page_go(page, HERE);
}
