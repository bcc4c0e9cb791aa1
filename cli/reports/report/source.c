/* Chooses what a report reads: the member's reporting database, or a whole ledger. */
#include "balances.h"
#include "private.h"

#include "base/tell.h"
#include "db/db_json.h"
#include "reporting/made.h"
#include "workspace/inside.h"

bool tl_report_is_of_past(const struct tl_report_job *job)
{
    return job->request->source.height != 0;
}

/* A key that is newer than the genesis file has the audit right if it sees others' accounts. */
static enum tl_status sees_others(struct tl_client *client, bool *all, struct tl_why *why)
{
    struct tl_balances balances = {0};
    uint32_t place;
    enum tl_status status =
        tl_why_wrap(why, tl_client_place(client, &place, why), "cannot get the members");

    if (status == TL_OK)
        status = tl_balances_ask(&balances, client, why);
    for (size_t i = 0; i < balances.accounts; i++)
        *all = *all || balances.account[i].member % TL_BOOKS_OF_GUESTS != place;
    tl_balances_free(&balances);
    return status;
}

enum tl_status tl_report_may_read_all(const struct tl_report_job *job, bool *all)
{
    const struct tl_client_config *config;
    struct tl_client *client;
    struct tl_author author;
    enum tl_status status;

    *all = tl_report_is_of_past(job) || job->ws->config.ledger != NULL;
    if (*all)
        return TL_OK;
    status = tl_workspace_client(job->ws, &client, job->why);
    if (status != TL_OK)
        return status;
    config = tl_client_config(client);
    if (!tl_genesis_author(&config->genesis->genesis, &config->key->pub, &author))
        return sees_others(client, all, job->why);
    *all = (author.rights & TL_RIGHT_AUDIT) != 0;
    return TL_OK;
}

enum tl_status tl_report_replays(const struct tl_report_job *job, bool *replays)
{
    enum tl_status status = TL_OK;

    *replays = tl_report_is_of_past(job) || job->ws->config.ledger != NULL;
    if (!*replays && !job->request->book && job->request->source.memory_mib != 0)
        status = tl_report_may_read_all(job, replays);
    return status == TL_OK && !*replays ? tl_report_no_memory(job) : status;
}

enum tl_status tl_report_own_book(const struct tl_report_job *job, struct tl_casebook **book)
{
    struct tl_why absent = {0};
    enum tl_status status;

    if (job->request->book)
        return tl_workspace_book(job->ws, book, job->why);
    status = tl_workspace_book_if_any(job->ws, book, &absent, job->why);
    if (status == TL_OK && *book == NULL)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "the report reads the whole ledger, because there is no reporting database: %s",
                absent.text);
    return status;
}

enum tl_status tl_report_no_memory(const struct tl_report_job *job)
{
    if (job->request->source.memory_mib == 0)
        return TL_OK;
    return tl_why_field(job->why, TL_ERR_USAGE, "memory_mib",
                        "a memory limit applies only to a report that reads the whole ledger");
}

void tl_report_as_of(const struct tl_report_job *job, uint64_t height, int32_t closed_on)
{
    tl_inform(tl_workspace_listener(job->ws), NULL,
              "as of block %" PRIu64 "; the last closed day is %s", height, TL_DATE(closed_on));
}

void tl_report_warn_if_later(const struct tl_report_job *job, uint64_t named, uint64_t stored)
{
    if (stored > named)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "another program updated the reporting database meanwhile, so the figures may "
                "include blocks up to %" PRIu64 "; run the report again",
                stored);
}

void tl_report_as_of_book(const struct tl_report_job *job, struct tl_casebook *book)
{
    tl_report_as_of(job, book->height, book->closed_on);
    tl_report_warn_if_later(job, book->height, tl_casebook_stored_height(book));
}

static enum tl_status answer(const struct tl_report_job *job, struct tl_casebook *book, bool own)
{
    enum tl_status status = own && job->request->report == TL_REPORT_COLLECTED
                                ? tl_collected_ask(job, book)
                                : tl_report_ask(job, book);

    if (status == TL_OK)
        tl_report_as_of_book(job, book);
    return status;
}

static enum tl_status from_past(const struct tl_report_job *job)
{
    struct tl_past_source past;
    struct tl_casebook book;
    enum tl_status status = tl_workspace_past(job->ws, &job->request->source, &past, job->why);

    if (status == TL_OK)
        status = tl_book_made(&book, &past, job->ws->config.temp_dir, job->why);
    if (status != TL_OK)
        return status;
    status = answer(job, &book, false);
    tl_casebook_close(&book);
    return status;
}

/* A node withholds most records of a case that has left an agency, so the database cannot tell
 * whether money moved on it since. */
void tl_report_warn_of_gone(const struct tl_report_job *job, struct tl_casebook *book)
{
    const enum tl_report_kind report = job->request->report;

    if (report != TL_REPORT_AGENCIES && report != TL_REPORT_COLLECTED &&
        report != TL_REPORT_VINTAGE && report != TL_REPORT_PORTFOLIO &&
        report != TL_REPORT_PAYMENTS)
        return;
    if (tl_db_number(book->db,
                     "SELECT 1 FROM placement p JOIN case_now c ON c.case_id = p.case_id"
                     " WHERE p.agency = (SELECT member FROM progress) AND c.party = 0 LIMIT 1",
                     NULL, 0, 0) != 0)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "payments and reversals recorded after an account left you may be missing; "
                "the remittances report has all money that you received");
}

/* An agency gets the whole past of a case, which has the work of the agencies before it.  It is not
 * shown their figures, unless they have worked for it or its key may read the whole ledger. */
static enum tl_status answer_own(const struct tl_report_job *job, struct tl_casebook *book)
{
    struct tl_json *rivals =
        tl_db_json_rows(book->db,
                        "SELECT p.agency FROM placement p JOIN case_now c ON c.case_id = p.case_id "
                        "CROSS JOIN progress g"
                        " WHERE p.agency <> g.member GROUP BY p.agency"
                        " HAVING count(CASE WHEN c.owner = g.member THEN 1 END) = 0",
                        NULL, 0);
    struct tl_report_job own = *job;
    struct tl_member member;
    uint32_t self;
    bool all = true;
    enum tl_status status = tl_casebook_status(book, job->why);

    if (status == TL_OK && tl_json_count(rivals) > 0 && job->ws->config.ledger == NULL) {
        status = tl_client_place(book->client, &self, job->why);
        if (status == TL_OK && tl_genesis_member(book->names, self, &member) &&
            (member.roles & TL_ROLE_AGENCY) != 0)
            status = tl_report_may_read_all(job, &all);
    }
    own.rivals = all ? NULL : rivals;
    if (status == TL_OK)
        status = answer(&own, book, job->ws->config.ledger == NULL);
    if (status == TL_OK)
        tl_report_warn_of_gone(job, book);
    tl_json_free(rivals);
    return status;
}

enum tl_status tl_report_from_book(const struct tl_report_job *job)
{
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_report_is_of_past(job) ? TL_OK : tl_report_own_book(job, &book);

    if (status != TL_OK)
        return status;
    if (book == NULL)
        return from_past(job);
    status = tl_report_no_memory(job);
    return status == TL_OK ? answer_own(job, book) : status;
}

enum tl_status tl_report_instead(const struct tl_report_job *job, enum tl_status status,
                                 const char *closest)
{
    char *text = job->why != NULL ? job->why->text : NULL;

    if (status == TL_ERR_DENIED && text != NULL)
        tl_shorten_more(text, TL_WHY_MAX, "; for your own cases, the closest are %s", closest);
    return status;
}

enum tl_status tl_report_receivables(const struct tl_report_job *job, struct tl_casebook **book)
{
    enum tl_status status = tl_report_no_memory(job);

    if (status == TL_OK && (tl_report_is_of_past(job) || job->ws->config.ledger != NULL))
        status = tl_why_field(job->why, TL_ERR_USAGE, "source",
                              "this report reads your own cases and customer numbers, and not an "
                              "export or a past block");
    return status == TL_OK ? tl_workspace_book(job->ws, book, job->why) : status;
}
