/* Reads a debt's dossier, person, messages and documents. */
#include "private.h"

#include "base/mem.h"
#include "client/names.h"
#include "messages/journal.h"
#include "workspace/creditor.h"
#include "workspace/inside.h"

#include "tl/attachments.h"
#include "tl/messages.h"
#include "tl/personal.h"
#include "tl/suits.h"

#define PURPOSE "suit"

static enum tl_status read_suit(struct tl_case_file *file, struct tl_workspace *ws, const char *id,
                                struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        tl_suit_show(ws, &(struct tl_target){.name = id, .kind = TL_TARGET_INVOICE}, sink, why);

    if (status == TL_OK)
        file->suit = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status;
}

static enum tl_status read_person(struct tl_case_file *file, struct tl_workspace *ws,
                                  const char *id, struct tl_why *why)
{
    const struct tl_personal_get_request request = {.case_name.name = id, .purpose = PURPOSE};
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_personal_get(ws, &request, sink, why);
    const struct tl_json *rows = status == TL_OK ? tl_sink_tree_value(sink) : NULL;

    TL_EACH_ITEM (row, rows)
        tl_json_set_str(file->person, tl_json_get_str(row, "name"), tl_json_get_str(row, "value"));
    tl_sink_free(sink);
    return status;
}

static bool went_out(const struct tl_json *row)
{
    return (tl_json_has_str(row, "channel", "letter") ||
            tl_json_has_str(row, "channel", "email")) &&
           !tl_json_has_str(row, "state", TL_UNSENT) && !tl_json_has_str(row, "state", TL_TESTED) &&
           !tl_json_has_str(row, "step", "copy");
}

static enum tl_status read_messages(struct tl_case_file *file, struct tl_workspace *ws,
                                    const char *id, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status =
        tl_message_log(ws, &(struct tl_message_filter){.case_name.name = id}, sink, why);
    const struct tl_json *rows = status == TL_OK ? tl_sink_tree_value(sink) : NULL;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct tl_json *message;

        if (!went_out(row))
            continue;
        status = tl_message_read(ws, tl_json_get_str(row, "id"), &message, why);
        if (status != TL_OK)
            break;
        tl_json_set_str(message, "day", tl_json_get_str(row, "day"));
        tl_json_add(file->messages, message);
    }
    tl_sink_free(sink);
    return status;
}

/* The caller gets the rows. */
static enum tl_status list_documents(struct tl_workspace *ws, const char *id, struct tl_json **rows,
                                     struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        tl_attachments(ws, &(struct tl_attachment_request){.case_name.name = id}, sink, why);

    *rows = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;
    tl_sink_free(sink);
    return status;
}

static enum tl_status read_exhibit(struct tl_exhibit *exhibit, struct tl_workspace *ws,
                                   const char *id, struct tl_why *why)
{
    const struct tl_attachment_request request = {
        .case_name.name = id,
        .number = (uint32_t)tl_json_get_int(exhibit->row, "document"),
        .purpose = PURPOSE,
        .to = open_memstream(&exhibit->bytes, &exhibit->len)};
    enum tl_status status;

    if (request.to == NULL)
        return tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot read a document");
    status = tl_attachment_get(ws, &request, TL_UNSEEN, why);
    if (fclose(request.to) != 0 && status == TL_OK)
        status = tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot read a document");
    if (status == TL_OK)
        exhibit->pages = tl_binder_count(tl_bytes(exhibit->bytes, exhibit->len));
    return status;
}

static bool is_kept(const struct tl_json *row)
{
    return !tl_json_has_str(row, "state", "withdrawn");
}

static enum tl_status read_exhibits(struct tl_case_file *file, struct tl_workspace *ws,
                                    const char *id, struct tl_why *why)
{
    struct tl_json *rows;
    enum tl_status status = list_documents(ws, id, &rows, why);

    file->exhibit = tl_mem_new(tl_json_count(rows) + 1u, sizeof *file->exhibit);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        const struct tl_json *row = tl_json_at(rows, i);

        if (!is_kept(row) || tl_json_has_str(row, "name", TL_PACKET_NAME))
            continue;
        file->exhibit[file->exhibits].row = tl_json_keep(row);
        status = read_exhibit(&file->exhibit[file->exhibits++], ws, id, why);
    }
    tl_json_free(rows);
    return status;
}

static struct tl_json *creditor_of(struct tl_workspace *ws, const char *id,
                                   const struct tl_json *model)
{
    const char *owner_id = tl_json_get_str(tl_json_get(model, "record"), "owner");
    struct tl_json *own = tl_own_name(ws);
    struct tl_json *name = NULL;
    struct tl_id case_id;
    uint32_t owner;

    if (tl_unhex(case_id.b, TL_ID_BYTES, id) &&
        tl_party_find(tl_names(ws->client), tl_bytes_str(owner_id), &owner))
        name = tl_creditor_name(ws, &case_id, owner, own);
    tl_json_free(own);
    return name;
}

enum tl_status tl_case_file_read(struct tl_case_file *out, struct tl_workspace *ws, const char *id,
                                 struct tl_why *why)
{
    enum tl_status status;

    *out = (struct tl_case_file){.person = tl_json_object(), .messages = tl_json_array()};
    status = read_suit(out, ws, id, why);
    if (status == TL_OK)
        status = read_person(out, ws, id, why);
    if (status == TL_OK)
        status = read_messages(out, ws, id, why);
    if (status == TL_OK)
        status = read_exhibits(out, ws, id, why);
    if (status == TL_OK)
        status = tl_prove_dossier(ws, &(struct tl_case_name){.name = id}, &out->dossier, why);
    if (status == TL_OK)
        out->creditor = creditor_of(ws, id, out->dossier.model);
    return status;
}

void tl_case_file_free(struct tl_case_file *file)
{
    for (size_t i = 0; i < file->exhibits; i++) {
        tl_json_free(file->exhibit[i].row);
        free(file->exhibit[i].bytes);
    }
    tl_mem_free(file->exhibit);
    tl_proven_dossier_free(&file->dossier);
    tl_json_free(file->suit);
    tl_json_free(file->person);
    tl_json_free(file->creditor);
    tl_json_free(file->messages);
}

enum tl_status tl_case_has_packet(struct tl_workspace *ws, const char *id, const char *after,
                                  bool *has, struct tl_why *why)
{
    struct tl_json *rows;
    const enum tl_status status = list_documents(ws, id, &rows, why);

    *has = false;
    TL_EACH_ITEM (row, rows)
        *has = *has || (is_kept(row) && tl_json_has_str(row, "name", TL_PACKET_NAME) &&
                        strcmp(tl_json_get_str(row, "attached_on"), after) > 0);
    tl_json_free(rows);
    return status;
}
