/* The documents of a guest's account. */
#include "private.h"

#include "base/mem.h"
#include "result/emit.h"

#include "tl/attachments.h"

static const struct tl_column columns[] = {
    TL_COLUMN("document", "document", NUMBER, .rank = 1),
    TL_COLUMN("name", "name", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("kind", "kind", WORD, .rank = 3),
    TL_COLUMN("bytes", "bytes", NUMBER),
    TL_COLUMN("attached_on", "added", DATE, .rank = 2),
    TL_COLUMN_END};
static const struct tl_shape shape = {"guest.documents",
                                      "Documents",
                                      {{.key = "documents",
                                        .list = true,
                                        .empty = "the account has no documents",
                                        .columns = columns}}};

/* The caller's array of the host's rows for the documents that the guest may have.  The guest
 * numbers them by their place here, because a gap would tell of another agency's. */
static enum tl_status documents_of(const struct tl_guest_view *v,
                                   const struct tl_guest_account *account, struct tl_json **out)
{
    struct tl_sink *tree = tl_sink_tree();
    const enum tl_status status =
        account->has_case
            ? tl_attachments(v->ws, &(struct tl_attachment_request){.case_name.name = account->id},
                             tree, v->why)
            : TL_OK;
    const struct tl_json *all = tl_sink_tree_value(tree);

    *out = tl_json_array();
    TL_EACH_ITEM (item, all)
        if (!tl_guest_is_rivals(v, tl_json_get_int(item, "leaf")))
            tl_json_add(*out, tl_json_keep(item));
    tl_sink_free(tree);
    return status == TL_OK ? tl_casebook_status(v->book, v->why) : status;
}

static enum tl_status send_list(const struct tl_guest_view *v,
                                const struct tl_guest_account *account, struct tl_sink *sink)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *all;
    enum tl_status status = documents_of(v, account, &all);

    for (size_t i = 0; i < tl_json_count(all); i++) {
        struct tl_json *row;

        if (!tl_json_has_str(tl_json_at(all, i), "state", "here"))
            continue;
        row = TL_OBJECT(TL_INT("document", (int64_t)i + 1));
        tl_json_share(row, tl_json_at(all, i), "name kind bytes attached_on");
        tl_json_add(rows, row);
    }
    if (status == TL_OK)
        status = tl_emit(sink, &shape, (struct tl_json *const[]){tl_json_keep(rows)}, v->why);
    tl_json_free(rows);
    tl_json_free(all);
    return status;
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK)
        status = send_list(&v, &account, sink);
    tl_guest_account_free(&account);
    return status;
}

static const struct tl_param list_params[] = {TL_GUEST_CASE_PARAM, TL_PARAM_END};

const struct tl_operation tl_op_guest_documents = {.name = "guest_list_documents",
                                                   .summary = "List an account's documents",
                                                   .params = list_params,
                                                   .needs = TL_MAY_READ | TL_MAY_VAULT,
                                                   .shape = &shape,
                                                   .run = list};

static enum tl_status download(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why)
{
    struct tl_attachment_request request = {.purpose = TL_GUEST_PURPOSE, .to = to};
    struct tl_json *all = NULL;
    const struct tl_json *row;
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK)
        status = documents_of(&v, &account, &all);
    row = tl_json_at(all, (size_t)tl_in_number(in, "document") - 1u);
    if (status == TL_OK && !tl_json_has_str(row, "state", "here"))
        status =
            tl_why_field(why, TL_ERR_NOT_FOUND, "document", "the account has no such document");
    request.case_name.name = account.id;
    request.number = (uint32_t)tl_json_get_int(row, "document");
    /* Its sentence would give the host's number of the document. */
    if (status == TL_OK && tl_attachment_get(ws, &request, TL_UNSEEN, why) != TL_OK)
        status = TL_ERR_IO;
    tl_guest_account_free(&account);
    tl_json_free(all);
    return status;
}

static const struct tl_param get_params[] = {TL_GUEST_CASE_PARAM,
                                             TL_PARAM("document", "its number in the list", NUMBER,
                                                      .required = true, .min = 1,
                                                      .max = UINT16_MAX),
                                             TL_PARAM_END};

const struct tl_operation tl_op_guest_document = {
    TL_GUEST_FILE("guest_get_document", download, get_params, "application/octet-stream",
                  TL_MAY_VAULT),
    .summary = "Get a document of an account"};

static const struct tl_param add_params[] = {
    TL_GUEST_CASE_PARAM, TL_GUEST_FILE_PARAMS,
    TL_PARAM("kind", "what it is; default: other", WORD, .words = &tl_document_kind_names),
    TL_PARAM_END};

static enum tl_status add(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    const char *name = tl_in_text(in, "name");
    struct tl_bytes content = TL_BYTES_NONE;
    struct tl_attach_request request = {
        .kind = tl_name_of(&tl_document_kind_names, tl_in_word(in, "kind")),
        .files = &name,
        .file_count = 1,
        .contents = &content};
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    request.case_name.name = account.id;
    if (status == TL_OK && !v.client)
        status = tl_guest_account_held(&v, &account);
    if (status == TL_OK)
        status = tl_in_file(in, "file", &content, why);
    if (status == TL_OK)
        status = tl_attach(ws, &request, TL_UNSEEN, why);
    if (status == TL_OK)
        status = tl_guest_report_one(&v, account.id, "document", "recorded", sink);
    tl_mem_free((void *)content.ptr);
    tl_guest_account_free(&account);
    return status;
}

const struct tl_operation tl_op_guest_document_add = {
    TL_CHANGE("guest_add_document", add, add_params, &tl_guest_action_shape, TL_MAY_VAULT),
    .summary = "Add a document to an account"};
