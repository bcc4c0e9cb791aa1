/* Disputes, holds and notes. */
#include "commands.h"
#include "target_options.h"

static const struct tl_opt dispute_options[] = {
    {"reason", "REASON", "amount, goods, service, paid, not_mine ... (default: other)"},
    {"regime", "LAW", "contract, commercial, fdcpa, fcba, fcra_direct ..."},
    {"written", NULL, "the dispute came in writing"},
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_dispute(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_dispute_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 2}, "an invoice or customer number")};

    request.amount = tl_arg_amount(&r, 1);
    request.reason = tl_arg_choice(&r, tl_arg_value(&r, "reason"), &tl_dispute_reason_names);
    request.has_regime = tl_arg_switch(&r, "regime");
    request.regime = tl_arg_choice(&r, tl_arg_value(&r, "regime"), &tl_regime_names);
    request.written = tl_arg_switch(&r, "written");
    return tl_arg_done(&r) ? tl_dispute(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_dispute = {
    .name = "dispute",
    .usage = "NUMBER [AMOUNT] [--reason REASON]",
    .summary = "record that an invoice is disputed",
    .more = "Collection of the invoice stops until `tally dispute resolve`. With a customer "
            "number, every open invoice is disputed. The default regime is commercial for such a "
            "debt, fdcpa for a consumer's debt at an agency or debt buyer, and otherwise contract.",
    .example = "tally dispute INV-1001 200.00 --reason goods",
    .options = dispute_options,
    .hints = tl_target_hints,
    .act = act_dispute};

static const struct tl_opt dispute_resolve_options[] = {
    {"dispute", "REF", "which one, if an invoice has several"},
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_dispute_resolve(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_dispute_end_request request = {
        .target =
            tl_arg_target(&r, (struct tl_bounds){2, 3},
                          "an invoice or customer number, and rejected, withdrawn or upheld")};

    request.outcome = tl_arg_choice(&r, call->args.word[1], &tl_dispute_end_words);
    request.amount = tl_arg_amount(&r, 2);
    request.dispute = tl_arg_value(&r, "dispute");
    return tl_arg_done(&r) ? tl_dispute_end(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_dispute_resolve = {
    .name = "dispute resolve",
    .usage = "NUMBER rejected|withdrawn|upheld [AMOUNT]",
    .summary = "end a dispute",
    .more = "An upheld dispute takes AMOUNT off the invoice, or else what was disputed. If all of "
            "it was disputed, that cancels the invoice.",
    .example = "tally dispute resolve INV-1001 upheld 150.00",
    .options = dispute_resolve_options,
    .hints = tl_target_hints,
    .act = act_dispute_resolve};

static struct tl_hold_request hold_read(struct tl_target_reader *r, bool release)
{
    struct tl_hold_request request = {
        .target = tl_arg_target(r, (struct tl_bounds){1, 1}, "an invoice or customer number"),
        .release = release};

    request.has_kind = tl_arg_switch(r, "kind");
    request.kind = tl_arg_choice(r, tl_arg_value(r, "kind"), &tl_hold_names);
    return request;
}

static const struct tl_opt hold_options[] = {
    {"kind", "HOLD", "manual (default), hardship, litigation, disaster ..."},
    TL_KIND_OPTIONS,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_hold(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_hold_request request = hold_read(&r, false);

    return tl_arg_done(&r) ? tl_hold(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_hold = {
    .name = "hold",
    .usage = "NUMBER [--kind HOLD]",
    .summary = "stop collection of an invoice or a customer",
    .more =
        "A customer's hold also covers invoices that arrive later. To say why, use `tally note`.",
    .example = "tally hold C-204",
    .options = hold_options,
    .hints = tl_target_hints,
    .act = act_hold};

static const struct tl_opt hold_release_options[] = {
    {"kind", "HOLD", "manual (default), hardship, litigation, disaster ..."},
    TL_KIND_OPTIONS,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_hold_release(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_hold_request request = hold_read(&r, true);

    return tl_arg_done(&r) ? tl_hold(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_hold_release = {.name = "hold release",
                                           .usage = "NUMBER [--kind HOLD]",
                                           .summary = "release a hold",
                                           .more =
                                               "It does not end a hold that comes from a dispute "
                                               "or a legal fact, and warns if one remains.",
                                           .example = "tally hold release C-204",
                                           .options = hold_release_options,
                                           .hints = tl_target_hints,
                                           .act = act_hold_release};

static const struct tl_opt note_options[] = {
    {"date", "DATE", "the day of the note (default: today)"},
    TL_KIND_OPTIONS,
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_note(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_target target = tl_arg_target(
        &r, (struct tl_bounds){2, 2}, "an invoice or customer number, and the note in quotes");

    return tl_arg_done(&r) ? tl_case_note(call->ws, &target, call->args.word[1], call->sink, why)
                           : r.status;
}

const struct tl_cmd tl_cmd_note = {
    .name = "note",
    .usage = "NUMBER TEXT",
    .summary = "keep a note on an invoice or a customer",
    .more = "The text goes to the vault, never to the ledger, and is erased with the person. An "
            "agency that holds the debt can read it.",
    .example = "tally note C-204 \"Asked for a copy of the invoice\"",
    .options = note_options,
    .hints = tl_target_hints,
    .act = act_note};

static const struct tl_opt note_list_options[] = {TL_KIND_OPTIONS, TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_note_list(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_target target =
        tl_arg_target(&r, (struct tl_bounds){1, 1}, "an invoice or customer number");

    return tl_arg_done(&r) ? tl_case_notes(call->ws, &target, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_note_list = {.name = "note list",
                                        .usage = "NUMBER",
                                        .summary = "read the notes on an invoice or a customer",
                                        .more = "The vault logs each read.",
                                        .example = "tally note list C-204",
                                        .options = note_list_options,
                                        .hints = tl_target_hints,
                                        .act = act_note_list};
