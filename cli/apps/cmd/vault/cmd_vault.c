/* Stores and reads personal data, and lists who read it. */
#include "call/entry_options.h"
#include "commands.h"

#include "tl/attachments.h"
#include "tl/customer_records.h"
#include "tl/documents.h"

static const struct tl_opt put_options[] = {
    {"field", "NAME=VALUE", "a field of personal data (can be repeated)"},
    {"file", "JSON", "an object of fields: {\"name\": \"...\", \"phone\": \"...\"}"},
    {"add", NULL, "keep the stored fields that you do not name"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt get_options[] = {
    {"purpose", "WORD", "why you read it, for the read log: one word of a-z 0-9 - _"},
    {"document", "N", "read this document instead; see: tally vault list"},
    {"out", "FILE", "with --document: the new file to write it to"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"fields", "give --field NAME=VALUE or --file JSON"},
    {"moved", "if the consumer has moved, run: tally person moved CASE STATE"},
    {"out", "name a new file with --out"},
    {"purpose", "say why you read it, for example --purpose right-party-call"},
    {"replaced", "store any missing field again; --add keeps the fields that you do not name"},
    {NULL, NULL}};

static enum tl_status act_put(struct tl_call *call, struct tl_why *why)
{
    const char *file = tl_opt_value(&call->args, "file");
    struct tl_json *document = NULL;
    struct tl_pairs pairs = {.count = 0};
    struct tl_personal_put_request request = {.case_name = tl_call_case(call, call->args.word[0]),
                                              .fields = pairs.item,
                                              .add = tl_opt_given(&call->args, "add")};
    enum tl_status status = tl_opt_pairs(&call->args, "field", &pairs, why);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK && file != NULL)
        status = tl_json_file_read(file, &document, why);
    request.field_count = pairs.count;
    request.object = document;
    if (status == TL_OK)
        status = tl_customer_person_put(call->ws, &request, call->sink, why);
    tl_pairs_free(&pairs);
    tl_json_free(document);
    return status;
}

static enum tl_status get_document(struct tl_call *call, struct tl_why *why)
{
    struct tl_attachment_request request = {.case_name = tl_call_case(call, call->args.word[0]),
                                            .purpose = tl_opt_value(&call->args, "purpose"),
                                            .out = tl_opt_value(&call->args, "out")};
    int64_t number = 0;
    enum tl_status status = tl_opt_between(&call->args, "document",
                                           (struct tl_bounds){1, TL_DOCUMENTS_MAX}, 1, &number);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    request.number = (uint32_t)number;
    return status == TL_OK ? tl_attachment_get(call->ws, &request, call->sink, why) : status;
}

static enum tl_status act_get(struct tl_call *call, struct tl_why *why)
{
    const struct tl_personal_get_request request = {tl_call_case(call, call->args.word[0]),
                                                    tl_opt_value(&call->args, "purpose")};
    enum tl_status status;

    if (tl_opt_given(&call->args, "document"))
        return get_document(call, why);
    status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_personal_get(call->ws, &request, call->sink, why) : status;
}

static enum tl_status act_log(struct tl_call *call, struct tl_why *why)
{
    struct tl_personal_log_request request = {{NULL, NULL}};
    enum tl_status status;

    if (call->args.words > 0)
        request.case_name = tl_call_case(call, call->args.word[0]);
    status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_personal_log(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_vault_put_commands[] = {
    {.name = "vault put",
     .usage = "CASE --field NAME=VALUE... | --file JSON [--add]",
     .summary = "store a consumer's personal data in the vault",
     .more =
         "Your node stores the data encrypted and delivers it to the members that have custody\n"
         "of the case.  The ledger gets only a salted commitment.  The command replaces all\n"
         "fields, or with --add only those that you name.",
     .example = "tally vault put 4711 --map portfolio.yaml --field 'name=Jane Doe'",
     .options = put_options,
     .hints = hints,
     TL_TAKES(1, 1, "the case"),
     .act = act_put},
    {.name = "vault get",
     .usage = "CASE --purpose WORD [--document N --out FILE]",
     .summary = "read personal data or a document; the read is logged",
     .example = "tally vault get 4711 --map portfolio.yaml --purpose call\n"
                "tally vault get 4711 --document 1 --out contract.pdf --purpose dispute",
     .options = get_options,
     .hints = hints,
     TL_TAKES(1, 1, "the case"),
     .act = act_get},
    TL_CMD_END};

const struct tl_cmd tl_vault_log_commands[] = {
    {.name = "vault log",
     .usage = "[CASE]",
     .summary = "list who read what from this node, and who was refused",
     .options = TL_OPTIONS(TL_OPT_MAP, TL_OPT_TO),
     TL_TAKES(0, 1, ""),
     .act = act_log},
    TL_CMD_END};
