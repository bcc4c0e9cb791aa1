/* Runs the probes, for the command `doctor` and for the routine. */
#include "probes.h"

#include "plan.h"
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "call/owner.h"
#include "confine/confined.h"
#include "setup/portal.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/clock.h"

#include <errno.h>
#include <sys/stat.h>

#define SETTLE_MS (UINT64_C(15) * 60 * 1000)
#define EVERY_MS  (UINT64_C(6) * 3600 * 1000)

/* ---- other people's servers ---- */

static void provider_check(struct tl_doctor *doctor, struct tl_provider *provider)
{
    static const char remedy[] = "check the provider's account and secret: docs/guides/texts.md";
    struct tl_why why = {0};

    if (provider == NULL)
        return;
    if (tl_provider_check_secret(provider, &why) != TL_OK ||
        tl_provider_try(provider, &why) != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, remedy, "%s", why.text);
    else if (!tl_provider_can_try(provider))
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "see whether messages arrive: tally send log",
                      "the provider's login cannot be tried without sending a message");
    else
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "the provider accepts your login");
}

static void bureaus_check(struct tl_doctor *doctor, const struct tl_run_metro2 *plan)
{
    struct tl_why why = {0};
    bool any = false;

    for (size_t i = 0; i < TL_RUN_SERVERS; i++)
        any = any || plan->server[i].url != NULL;
    doctor->check = "bureaus";
    if (any && tl_metro2_servers_try(plan, &why) != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED,
                      "correct the server under Settings, Credit reporting", "%s", why.text);
    else if (any)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "each bureau's server accepts your login");
}

static void processor_check(struct tl_doctor *doctor, const struct tl_processor *processor)
{
    static const char remedy[] = "enter the live key under Settings, Card payments";
    struct tl_why why = {0};
    bool live = false;
    const enum tl_status status = tl_processor_is_live(processor, &live, &why);

    if (status != TL_OK && status != TL_ERR_REFUSED) /* only the portal may read it */
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, remedy, "%s", why.text);
    else if (status != TL_OK || tl_processor_try(processor, &why) != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, remedy, "%s", why.text);
    else if (!live)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, remedy,
                      "it is a test key, whose made-up payments would reach your ledger");
    else
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "the card processor accepts the key");
}

/* tl_probe_sites has told of a portal.yaml that cannot be read. */
static void cards_check(struct tl_doctor *doctor)
{
    struct tl_fields fields = {.status = TL_OK};
    struct tl_processor *processor;
    char path[TL_PATH_MAX];

    if (!tl_path_join(path, sizeof path, doctor->dir, TL_PORTAL_SETTINGS) ||
        tl_fields_open(&fields, path, &(struct tl_why){0}) != TL_OK)
        return;
    doctor->check = "cards";
    processor = tl_processor_parse(&fields);
    if (processor != NULL)
        processor_check(doctor, processor);
    else if (fields.status != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "correct that file", "%s", fields.why.text);
    tl_processor_free(processor);
    tl_fields_close(&fields);
}

/* ---- send.yaml ---- */

struct loaded {
    struct tl_send_settings settings;
    struct tl_run_plan plan;
};

static void settings_use(struct tl_doctor *doctor, struct loaded *loaded)
{
    struct tl_send_settings *settings = &loaded->settings;

    tl_run_plan_read(&loaded->plan, &settings->fields);
    if (settings->fields.status != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "correct it; the routine waits until then", "%s",
                      settings->fields.why.text);
    tl_probe_mail(doctor, &settings->email);
    doctor->check = "texts";
    provider_check(doctor, settings->provider);
    doctor->check = "push";
    provider_check(doctor, settings->push);
    doctor->check = "whatsapp";
    provider_check(doctor, settings->social);
    if (settings->fields.status == TL_OK)
        bureaus_check(doctor, &loaded->plan.metro2);
}

static void settings_check(struct tl_doctor *doctor, const char *config)
{
    struct loaded *loaded = tl_mem_new(1, sizeof *loaded);
    struct tl_why why = {0};
    struct stat info;
    const bool absent = stat(config, &info) != 0 && errno == ENOENT;
    const enum tl_status status =
        absent ? TL_OK : tl_send_settings_open(&loaded->settings, config, &why);

    doctor->check = "settings";
    if (absent) {
        tl_probe_mail(doctor, &loaded->settings.email);
    } else if (status == TL_OK) {
        settings_use(doctor, loaded);
        tl_send_settings_close(&loaded->settings);
    } else {
        tl_doctor_add(doctor, status == TL_ERR_IO ? TL_DOCTOR_UNCHECKED : TL_DOCTOR_FAILED,
                      status == TL_ERR_IO ? "run this as root"
                                          : "correct it; the routine waits until then",
                      "%s", why.text);
        doctor->check = "mail";
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "mend the settings first",
                      "only the settings tell of the mail servers and the providers");
    }
    tl_mem_free(loaded);
}

static void parser_check(struct tl_doctor *doctor)
{
    struct tl_confinement found;
    struct tl_why why = {0};

    doctor->check = "parser";
    TL_TEXT(genesis, "%s/genesis.tally", doctor->dir);
    if (tl_confinement_try(genesis, &found, &why) != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "install the package again",
                      "email and workbooks cannot be read: %s", why.text);
    else if (!found.has_program)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, "install " TL_CONFINED_PROGRAM " beside tally",
                      "outside files are read by programs that hold the keys");
    else if (found.opens_file || found.opens_socket)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                      "use a kernel with Landlock and seccomp: docs/reference/services.md",
                      "outside files are read, but their parser could open %s",
                      !found.opens_socket ? "the member's files"
                      : found.opens_file  ? "the member's files and connections"
                                          : "connections");
    else
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL,
                      "outside files are read by a process that can open no key or connection");
}

static void sign_in_check(struct tl_doctor *doctor)
{
    struct tl_site site;

    doctor->check = "sign-in";
    if (tl_site_read(&site, doctor->dir, TL_SITE_PAGES, NULL) != TL_OK || site.url[0] == '\0')
        return;
    if (site.second_factor)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "a second factor is required");
    else
        tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                      "add 'second_factor: required' to serve.yaml, and restart the server",
                      "a password alone opens the pages");
}

/* By the send.yaml at that path, which may be missing. */
static void probes_run(struct tl_doctor *doctor, const char *config)
{
    tl_probe_machine(doctor);
    tl_probe_sites(doctor);
    sign_in_check(doctor);
    parser_check(doctor);
    settings_check(doctor, config);
    cards_check(doctor);
}

/* ---- the routine ---- */

enum tl_status tl_probes_keep(const struct tl_round *round, struct tl_why *why)
{
    struct tl_doctor doctor;
    enum tl_status status = tl_doctor_init(&doctor, round->ws, why);

    if (status == TL_OK) {
        probes_run(&doctor, round->config);
        status = tl_doctor_keep(&doctor, 0, round->ws, why);
    }
    tl_doctor_fini(&doctor);
    return status;
}

/* The pause lets the other services start, and a person finish a series of changes. */
void tl_job_probes(const struct tl_round *round, struct tl_probe_timer *timer)
{
    const uint64_t stamp = round->settings != NULL ? round->settings->stamp : 0;
    struct tl_why why = {0};

    if (timer->due_ms == 0 || timer->stamp != stamp)
        *timer = (struct tl_probe_timer){tl_clock_mono_ms() + SETTLE_MS, stamp};
    if (tl_clock_mono_ms() < timer->due_ms || tl_stop_asked())
        return;
    timer->due_ms = tl_clock_mono_ms() + EVERY_MS;
    if (tl_probes_keep(round, &why) != TL_OK)
        tl_warning("cannot check the installation: %s", why.text);
}

/* ---- the command ---- */

/* From the file itself, which may be newer than the routine's copy.  The probes tell of a file that
 * cannot be read. */
static void going_live_check(struct tl_doctor *doctor, struct tl_workspace *ws, const char *config)
{
    struct tl_send_settings settings;
    struct tl_json *lacks;

    if (tl_send_settings_open(&settings, config, &(struct tl_why){0}) != TL_OK)
        return;
    lacks = tl_send_settings_lacks(&settings, ws->records.db != NULL ? &ws->records : NULL);
    tl_doctor_check_going_live(doctor, ws, lacks, settings.live && settings.test_address == NULL);
    tl_json_free(lacks);
    tl_send_settings_close(&settings);
}

static enum tl_status examine(struct tl_doctor *doctor, struct tl_call *call, struct tl_why *why)
{
    char config[TL_PATH_MAX];
    enum tl_status status = tl_send_settings_path(config, call, why);
    enum tl_doctor_state worst;
    size_t first_probe;

    if (status == TL_OK && tl_opt_given(&call->args, "config") && !tl_file_exists(config))
        status = tl_why_set(why, TL_ERR_USAGE, "there are no settings in '%s'", config);
    /* So that it sees what the services see, and a renewed sign-in is not root's file. */
    if (status == TL_OK)
        status = tl_owner_follow(doctor->dir, why);
    if (status != TL_OK)
        return status;
    tl_doctor_check_member(doctor, call->ws);
    going_live_check(doctor, call->ws, config);
    first_probe = tl_json_count(doctor->rows);
    probes_run(doctor, config);
    /* For Today.  A finding has told of records that cannot be used. */
    if (!tl_opt_given(&call->args, "config") && call->ws->records.db != NULL)
        (void)!tl_doctor_keep(doctor, first_probe, call->ws, &(struct tl_why){0});
    status = tl_doctor_emit(doctor, tl_now_s(), call->sink, why);
    worst = tl_doctor_worst(doctor);
    if (status != TL_OK || worst == TL_DOCTOR_OK)
        return status;
    *why = (struct tl_why){0}; /* the result names the cause */
    return worst == TL_DOCTOR_FAILED ? TL_ERR_IO : TL_ERR_PARTIAL;
}

enum tl_status tl_doctor_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_workspace_config *config = &call->ws->config;
    struct tl_doctor doctor;
    enum tl_status status;

    if (config->timeout_ms > TL_DOCTOR_WAIT_MS)
        config->timeout_ms = TL_DOCTOR_WAIT_MS;
    status = tl_doctor_init(&doctor, call->ws, why);
    if (status == TL_OK)
        status = examine(&doctor, call, why);
    tl_doctor_fini(&doctor);
    return status;
}
