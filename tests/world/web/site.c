/* Runs the commands `tally portal` and `tally serve`, and passes requests to them as calls.
 *
 * Neither returns until its server stops, so each has a thread to hold its stack.  That
 * thread runs only while the test's thread waits for it: to start, to reload settings and to stop.
 */
#include "site.h"

#include "card_processor.h"
#include "html.h"
#include "phone_call.h"
#include "replace.h"
#include "text_provider.h"

#include "base/mem.h"
#include "dispatch.h"
#include "portal.h"
#include "serve.h"
#include "web/chores.h"

#include "tl/memberdir.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <strings.h>

#define STAFF_SEATS 4u

struct server {
    const char *command;
    pthread_t thread;
    sem_t resumed;
    sem_t paused;
    bool running;
    bool stopping;
    struct tl_http_site site;
    struct tl_chores *chores;
};
static struct server portal = {.command = "portal"};
static struct server staff = {.command = "serve"};
static thread_local struct server *own; /* on a command's thread */

/* With seats, a new member also gets the portal's key, as from `tally keygen`. */
REPLACE(enum tl_status, tl_memberdir_create,
        (const struct tl_memberdir_plan *plan, struct tl_why *why))
{
    struct tl_memberdir_plan seated = *plan;

    seated.seats = plan->seats != 0 ? plan->seats : STAFF_SEATS;
    return __real_tl_memberdir_create(&seated, why);
}

const char *sites_set_up(void)
{
    write_file(MEMBER "/card.key", "rk_test_simulated\n");
    write_file(MEMBER "/card.secret", CARD_WEBHOOK_SECRET "\n");
    write_file(MEMBER "/texts.secret", PHONE_SECRET "\n");
    write_file(MEMBER "/twilio.yaml", read_file(TL_TEST_EXAMPLES "/providers/twilio.yaml"));
    write_file(MEMBER "/portal.yaml", "url: " PORTAL_URL "\n"
                                      "calls: {secret_file: texts.secret, speech: true}\n"
                                      "cards:\n"
                                      "  processor: stripe\n"
                                      "  url: " CARD_PROCESSOR_URL "\n"
                                      "  page_url: " CARD_PROCESSOR_URL "\n"
                                      "  trial_ledger: true\n"
                                      "  key_file: card.key\n"
                                      "  secret_file: card.secret\n");
    return "portal: " PORTAL_URL "\n"
           "provider:\n"
           "  description: twilio.yaml\n"
           "  base_url: " TEXT_PROVIDER_URL "\n"
           "  account: " TEXT_ACCOUNT "\n"
           "  secret_file: texts.secret\n"
           "  from: \"+15185550100\"\n"
           "  use: texts\n";
}

/* ---- on the command's thread ---- */

static void wait_for(sem_t *turn)
{
    while (sem_wait(turn) != 0)
        continue;
}

REPLACE(void, tl_process_prepare, (void))
{
}

REPLACE(void, tl_process_announce, (const struct tl_call *call, const struct tl_http_bound *bound))
{
    (void)call;
    (void)bound;
}

REPLACE(bool, tl_process_signal_came, (void))
{
    (void)sem_post(&own->paused);
    wait_for(&own->resumed);
    return own->stopping;
}

REPLACE(enum tl_status, tl_httpd_start,
        (struct tl_httpd * *out, const struct tl_http_options *options, struct tl_http_site site,
         struct tl_http_bound *bound, struct tl_why *why))
{
    (void)options;
    (void)why;
    own->site = site;
    *out = NULL; /* which tl_httpd_stop accepts */
    *bound = (struct tl_http_bound){.address = "127.0.0.1:0", .loopback = true};
    return TL_OK;
}

REPLACE(struct tl_chores *, tl_chores_new,
        (const struct tl_workspace_config *config, const struct tl_chore *list,
         uint32_t large_from))
{
    return own->chores = __real_tl_chores_new(config, list, large_from);
}

/* With --genesis, the command keeps a workspace of its own: see borrows() in command.c. */
static void *run_command(void *server)
{
    static const struct tl_program_act acts[] = {
        {"portal", tl_portal_act}, {"serve", tl_serve_act}, {NULL, NULL}};
    char words[][TL_PATH_MAX] = {"tally", "", "--genesis", ""};

    own = server;
    (void)snprintf(words[1], sizeof words[1], "%s", own->command);
    (void)snprintf(words[3], sizeof words[3], "%s", getenv("TALLY_GENESIS"));
    (void)tl_dispatch(4, (char *[]){words[0], words[1], words[2], words[3], NULL}, acts);
    own->running = false;
    (void)sem_post(&own->paused);
    return NULL;
}

/* ---- starting, stepping and stopping ---- */

static void resume(struct server *server)
{
    (void)sem_post(&server->resumed);
    wait_for(&server->paused);
}

static void start(struct server *server)
{
    assert_false(server->running);
    server->running = true;
    server->stopping = false;
    assert_true(sem_init(&server->resumed, 0, 0) == 0 && sem_init(&server->paused, 0, 0) == 0);
    assert_int_equal(pthread_create(&server->thread, NULL, run_command, server), 0);
    wait_for(&server->paused);
    expect(server->running, "'tally %s' does not start", server->command);
}

static void stop(struct server *server)
{
    if (!server->running)
        return;
    server->stopping = true;
    resume(server);
    assert_int_equal(pthread_join(server->thread, NULL), 0);
    (void)sem_destroy(&server->resumed);
    (void)sem_destroy(&server->paused);
}

void site_start(void)
{
    start(&portal);
    site_chores();
}

void site_chores(void)
{
    if (!portal.running)
        return;
    clock_tick();
    resume(&portal); /* it looks for new settings */
    expect(portal.running, "the portal has stopped");
    tl_chores_step(portal.chores);
}

void site_stop(void)
{
    stop(&portal);
}

void staff_site_start(void)
{
    write_file(MEMBER "/serve.yaml", "hosts: [office.example]\n");
    start(&staff);
    tl_chores_step(staff.chores); /* the first page waits for them */
}

void staff_site_stop(void)
{
    stop(&staff);
}

/* ---- a request ---- */

static const char *header_of(const struct tl_http_ask *ask, const char *name)
{
    const struct site_request *request = ask->connection;

    for (const char *const *header = request->headers; *header != NULL; header += 2)
        if (strcasecmp(header[0], name) == 0)
            return header[1];
    return strcasecmp(name, "Host") == 0 ? between(request->url, "//", "/") : NULL;
}

static bool never_leaves(const struct tl_http_ask *ask)
{
    (void)ask;
    return false;
}

/* The limit on sign-in attempts runs on the machine's clock, and passes over an unknown client. */
static struct tl_client_address unknown_client(const struct tl_http_ask *ask)
{
    (void)ask;
    return (struct tl_client_address){.known = false};
}

static struct site_answer take_answer(struct tl_http_answer *answer)
{
    struct tl_json *headers = kept(tl_json_array());
    const char *body = format("%.*s", (int)answer->len, answer->body != NULL ? answer->body : "");

    for (size_t i = 0; answer->header[i].name != NULL; i++) {
        struct tl_json *header = tl_json_object();

        tl_json_set_str(header, "name", answer->header[i].name);
        tl_json_set_str(header, "value", answer->header[i].value);
        tl_json_add(headers, header);
    }
    tl_mem_free(answer->body);
    return (struct site_answer){answer->code, body, headers};
}

struct site_answer site_ask(struct site_request request)
{
    const bool for_staff = starts_with(request.url, STAFF_URL "/");
    const struct server *server = for_staff ? &staff : &portal;
    struct tl_http_answer answer = {.code = 0};

    expect(for_staff || starts_with(request.url, PORTAL_URL "/"), "no site has %s", request.url);
    clock_tick();
    if (server->running)
        server->site.serve(
            server->site.host,
            &(struct tl_http_ask){.method = request.body != NULL ? "POST" : "GET",
                                  .target = strchr(request.url + strlen("https://"), '/'),
                                  .body = tl_bytes_str(request.body != NULL ? request.body : ""),
                                  .header = header_of,
                                  .has_left = never_leaves,
                                  .client = unknown_client,
                                  .connection = &request},
            &answer);
    return take_answer(&answer);
}
