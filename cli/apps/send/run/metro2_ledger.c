/* Moves Metro 2 files over the ledger: a furnisher's that did not leave, and a bureau's new ones.
 */
#include "private.h"

#include "metro2/metro2_delivery.h"
#include "workspace/inside.h"

#define SENDING   "metro2 sending"
#define RECEIVING "metro2 receiving"

static void arrival_tell(const struct tl_round *round, const struct tl_json *file)
{
    char text[TL_ROUTINE_TEXT] = "";
    const char *problem = tl_json_get_chars(file, "problem");

    tl_run_append(text, "credit reporting file %" PRId64 " of %s from %s",
                  tl_json_get_int(file, "number"), tl_json_get_str(file, "month"),
                  tl_json_get_str(file, "furnisher"));
    if (tl_json_get(file, "path") != NULL)
        tl_run_append(text, " has arrived as '%s', with %" PRId64 " tradeline%s",
                      tl_json_get_str(file, "path"), tl_json_get_int(file, "tradelines"),
                      tl_run_plural(tl_json_get_int(file, "tradelines")));
    if (problem != NULL)
        tl_run_append(text, ": %s", problem);
    tl_round_tell(round, (struct tl_routine_event){.key = text,
                                                   .job = RECEIVING,
                                                   .topic = problem != NULL ? TL_ROUTINE_TO_REVIEW
                                                                            : TL_ROUTINE_CAME_IN,
                                                   .text = text});
}

/* A file that is on its way needs nobody, unless it stays so into the next day. */
static void receive(const struct tl_round *round)
{
    TL_TEXT(folder, "%s/" TL_RECEIVED_FOLDER, round->plan->out);
    const struct tl_receive_request request = {.folder = folder, .only_new = true};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    enum tl_status status = tl_dir_make(round->plan->out, TL_FILE_SECRET, &why);

    if (status == TL_OK)
        status = tl_tradelines_receive(round->ws, &request, sink, &why);
    TL_EACH_ITEM (file, tl_sink_tree_value(sink))
        if (!tl_json_has_str(file, "state", "waiting") ||
            tl_json_get_day(file, "sent_on") < round->today - 1)
            arrival_tell(round, file);
    if (status == TL_OK || status == TL_ERR_PARTIAL)
        tl_round_done(round, RECEIVING, round->today);
    else
        tl_round_fail(round, RECEIVING, "tally metro2 receive", "%s", why.text);
    tl_sink_free(sink);
}

void tl_job_tradelines(const struct tl_round *round)
{
    struct tl_client *client = NULL;
    struct tl_why why = {0};
    uint32_t bureaus = 0;
    uint32_t self = 0;

    /* Other jobs tell of a node that does not answer. */
    if (tl_workspace_client(round->ws, &client, &why) != TL_OK ||
        tl_client_place(client, &self, &why) != TL_OK ||
        tl_metro2_bureaus(client, NULL, 0, &bureaus, &why) != TL_OK || bureaus == 0 ||
        !tl_metro2_are_delivered(client))
        return;
    if (tl_tradelines_resume(round->ws, &why) == TL_OK)
        tl_round_drop(round, SENDING);
    else
        tl_round_fail(round, SENDING, "tally metro2 send", "%s", why.text);
    if ((bureaus >> self & 1u) != 0)
        receive(round);
}
