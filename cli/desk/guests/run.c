/* Lists the guest operations, and keeps the host's own words from a guest. */
#include "private.h"

enum {
    CLIENT = 1,
    COLLECTOR = 2,
    LAW_FIRM = 4,
    AGENCY = COLLECTOR | LAW_FIRM,
    BOTH = CLIENT | AGENCY
};

static const struct {
    const struct tl_operation *operation;
    unsigned who;
} operations[] = {
    {&tl_op_guest_summary, BOTH},         {&tl_op_guest_accounts, BOTH},
    {&tl_op_guest_account, BOTH},         {&tl_op_guest_export, BOTH},
    {&tl_op_guest_documents, BOTH},       {&tl_op_guest_document, BOTH},
    {&tl_op_guest_document_add, BOTH},    {&tl_op_guest_pay, BOTH},
    {&tl_op_guest_pay_reverse, BOTH},     {&tl_op_guest_correct, BOTH},
    {&tl_op_guest_requests, BOTH},        {&tl_op_guest_statements, BOTH},
    {&tl_op_guest_statement, BOTH},       {&tl_op_guest_statement_export, BOTH},
    {&tl_op_guest_statement_agree, BOTH}, {&tl_op_guest_statement_evidence, BOTH},
    {&tl_op_guest_archive, BOTH},         {&tl_op_guest_place, CLIENT},
    {&tl_op_guest_place_again, CLIENT},   {&tl_op_guest_fact_gaps, CLIENT},
    {&tl_op_guest_facts_answer, CLIENT},  {&tl_op_guest_answer, CLIENT},
    {&tl_op_guest_recall, CLIENT},        {&tl_op_guest_contact, AGENCY},
    {&tl_op_guest_promise, AGENCY},       {&tl_op_guest_dispute, AGENCY},
    {&tl_op_guest_protection, AGENCY},    {&tl_op_guest_settle, AGENCY},
    {&tl_op_guest_ask, AGENCY},           {&tl_op_guest_payments, AGENCY},
    {&tl_op_guest_return, AGENCY},        {&tl_op_guest_suit_record, LAW_FIRM | CLIENT}};
#define OPERATIONS TL_COUNT(operations)

const struct tl_operation *tl_guest_operation(size_t index)
{
    return index < OPERATIONS ? operations[index].operation : NULL;
}

static unsigned kind_of(uint32_t guest)
{
    if (tl_is_client(guest))
        return CLIENT;
    return tl_guest_kind_of(guest) == TL_GUEST_LAW_FIRM ? LAW_FIRM : COLLECTOR;
}

bool tl_guest_may_run(uint32_t guest, const struct tl_operation *operation)
{
    for (size_t i = 0; i < OPERATIONS && tl_is_guest(guest); i++)
        if (tl_guest_operation(i) == operation)
            return (operations[i].who & kind_of(guest)) != 0;
    return false;
}

/* These say what is wrong with a request.  Any other status is about the host's machine. */
static bool is_about_request(enum tl_status status)
{
    return status == TL_ERR_USAGE || status == TL_ERR_NOT_FOUND || status == TL_ERR_REFUSED ||
           status == TL_ERR_PARTIAL || status == TL_ERR_CONFLICT;
}

static bool names_another_guest(const char *text, uint32_t guest)
{
    struct tl_party_name own;
    size_t len;

    tl_guest_name(guest, &own);
    len = strlen(own.id);
    for (const char *at = strstr(text, "guest_"); at != NULL; at = strstr(at + 1, "guest_"))
        if (strncmp(at, own.id, len) != 0 || (at[len] >= '0' && at[len] <= '9'))
            return true;
    return false;
}

static void hide(struct tl_why *why, struct tl_why *hidden, const char *instead)
{
    if (hidden != NULL)
        *hidden = *why;
    (void)tl_why_field(why, TL_OK, NULL, "%s", instead);
}

enum tl_status tl_guest_run(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, FILE *file, struct tl_why *why,
                            struct tl_why *hidden)
{
    const struct tl_listener listener = ws->config.listener;
    const uint32_t guest = tl_workspace_guest(ws);
    struct tl_guest_view view;
    enum tl_status status;
    bool ready;

    if (!tl_guest_may_run(guest, in->operation))
        return tl_why_set(why, TL_ERR_DENIED, "you cannot do that as a guest");
    ws->config.listener = (struct tl_listener){.host = NULL};
    /* A wrong configuration is TL_ERR_USAGE too, so it must show before the request is read. */
    status = tl_guest_view_open(&view, ws, why);
    ready = status == TL_OK;
    if (ready)
        status = tl_operation_run(ws, in, sink, file, why);
    ws->config.listener = listener;
    if (status == TL_OK)
        return status;
    if (!ready || !is_about_request(status))
        hide(why, hidden,
             "the server could not finish this; try again, or tell whoever invited you");
    else if (names_another_guest(why->text, guest))
        hide(why, hidden, "this cannot be done as it is; ask whoever invited you");
    return !ready && is_about_request(status) ? TL_ERR_IO : status;
}
