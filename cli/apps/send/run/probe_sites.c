/* Fetches the first page of the server and of the portal, directly and through the proxy. */
#include "probes.h"

#include "base/today.h"
#include "setup/machine.h"
#include "setup/portal.h"

#include "tl/basics.h"

#define WAIT_MS      8000u
#define RENEW_SOON_S ((int64_t)14 * TL_DAY_S)

static const struct kind {
    const char *check;
    const char *path;
    const char *mark; /* of that page */
    const char *service;
    const char *command;
    const char *file; /* without which the member does not have it */
    const char *setup;
} kinds[TL_SITE_KINDS] = {{"pages", "/sign-in", "name=\"login\"", TL_UNIT_PAGES, "tally serve",
                           "keys/author-serve.key", "run: sudo tally https --pages NAME"},
                          {"portal", "/", "name=\"code\"", TL_UNIT_PORTAL, "tally portal",
                           TL_PORTAL_SETTINGS, "run: sudo tally https --portal NAME"}};

bool tl_probe_site(struct tl_site_answer *answer, const char *dir, enum tl_site_kind kind,
                   const char *url)
{
    char page[TL_SITE_URL_TEXT + 16u];
    char root[TL_PATH_MAX];
    struct tl_site_question question = {
        .url = page, .mark = kinds[kind].mark, .timeout_ms = WAIT_MS};

    TL_FORMAT(page, "%s%s", url, kinds[kind].path);
    tl_site_probe(&question, answer);
    if (answer->end == TL_PROBE_NOT_TRUSTED &&
        tl_path_join(root, sizeof root, dir, TL_SITE_ROOT_FILE) && tl_file_exists(root)) {
        question.ca_file = root;
        tl_site_probe(&question, answer);
    }
    return answer->end == TL_PROBE_ANSWERED && answer->code == 200 && answer->has_mark;
}

static bool local_check(struct tl_doctor *doctor, enum tl_site_kind kind,
                        const struct tl_site *site)
{
    const char *start = tl_doctor_start_remedy(doctor, kinds[kind].service, kinds[kind].command);
    struct tl_site_answer answer;
    char url[sizeof site->local + 8u];
    bool ours;

    TL_FORMAT(url, "http://%s", site->local);
    ours = tl_probe_site(&answer, doctor->dir, kind, url);
    if (ours)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "the service answers at %s", site->local);
    else if (answer.end == TL_PROBE_NOT_TRIED)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "check that libcurl is installed",
                      "cannot try %s: %s", site->local, answer.cause);
    else if (answer.end == TL_PROBE_ANSWERED && answer.code < 500)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED,
                      "give 'listen' a free port, and restart the service",
                      "another program answers at %s", site->local);
    else if (answer.end == TL_PROBE_ANSWERED)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, start, "%s answers with status %u", site->local,
                      answer.code);
    else
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, start, "nothing answers at %s: %s", site->local,
                      answer.cause);
    return ours;
}

/* Caddy renews when a third of the life is left, which is only hours for its own authority. */
static void certificate_check(struct tl_doctor *doctor, const char *url,
                              const struct tl_site_answer *answer)
{
    const int64_t left_s = answer->valid_until_s - tl_now_s();
    const bool days = left_s >= (int64_t)2 * TL_DAY_S;
    const bool late =
        left_s < RENEW_SOON_S && left_s < (answer->valid_until_s - answer->valid_from_s) / 6;

    doctor->check = "certificate";
    if (answer->valid_until_s == 0 || answer->valid_from_s == 0)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "look at the certificate in a browser",
                      "that of %s is valid, but its dates cannot be read", url);
    else
        tl_doctor_add(doctor, late ? TL_DOCTOR_WARNING : TL_DOCTOR_OK,
                      late ? "it should have been renewed by now; see: journalctl -u caddy" : NULL,
                      "that of %s is valid for %" PRId64 " more %s", url,
                      left_s / (days ? TL_DAY_S : 3600), days ? "days" : "hours");
}

static void failure_add(struct tl_doctor *doctor, const char *url,
                        const struct tl_site_answer *answer)
{
    static const struct {
        const char *check;
        const char *remedy;
    } ends[] = {
        [TL_PROBE_NOT_TRIED] = {"https", "check the address, and that libcurl is installed"},
        [TL_PROBE_NO_NAME] = {"dns", "publish an A or AAAA record with this machine's address"},
        [TL_PROBE_NO_CONNECTION] = {"https",
                                    "check that the name points here, that ports 80 and 443 "
                                    "are open, and: systemctl status caddy"},
        [TL_PROBE_NO_TLS] = {"certificate", "Caddy gets one once the name points here and ports 80 "
                                            "and 443 are open; see: journalctl -u caddy"},
        [TL_PROBE_NOT_TRUSTED] = {"certificate",
                                  "it has expired, or is of another name or authority; "
                                  "run 'sudo tally https' with that name again"}};

    doctor->check = ends[answer->end].check;
    tl_doctor_add(doctor,
                  answer->end == TL_PROBE_NOT_TRIED ? TL_DOCTOR_UNCHECKED : TL_DOCTOR_FAILED,
                  ends[answer->end].remedy, "cannot reach %s: %s", url, answer->cause);
}

static void name_check(struct tl_doctor *doctor, enum tl_site_kind kind, const char *url, bool runs)
{
    struct tl_site_answer answer;
    const bool ours = tl_probe_site(&answer, doctor->dir, kind, url);

    if (answer.end != TL_PROBE_ANSWERED) {
        failure_add(doctor, url, &answer);
        return;
    }
    if (!ours)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, runs ? kinds[kind].setup : "mend the service first",
                      "%s does not lead to the %s, and answers with status %u", url,
                      kinds[kind].check, answer.code);
    else if (!answer.has_hsts)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                      "have your proxy send the header Strict-Transport-Security",
                      "%s works, but lets browsers fall back to plain HTTP", url);
    else
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "%s leads to the %s, with HSTS", url,
                      kinds[kind].check);
    certificate_check(doctor, url, &answer);
}

static void site_check(struct tl_doctor *doctor, enum tl_site_kind kind)
{
    const struct kind *k = &kinds[kind];
    struct tl_why why = {0};
    struct tl_site site;
    bool runs;

    doctor->check = k->check;
    if (tl_doctor_lacks(doctor, k->file)) {
        tl_doctor_add(doctor, TL_DOCTOR_UNUSED,
                      kind == TL_SITE_PORTAL ? k->setup : "see docs/reference/services.md",
                      "it is not set up in this directory");
        return;
    }
    if (tl_site_read(&site, doctor->dir, kind, &why) != TL_OK) {
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "correct that file, or run this as root", "%s",
                      why.text);
        return;
    }
    runs = local_check(doctor, kind, &site);
    doctor->check = "https";
    if (!site.loopback)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                      "unless a firewall admits only your proxy, set 'listen' to 127.0.0.1",
                      "other machines can reach the %s without TLS", k->check);
    if (strncmp(site.url, "https://", 8) == 0 && (site.loopback || kind == TL_SITE_PORTAL))
        name_check(doctor, kind, site.url, runs);
    else if (site.loopback)
        tl_doctor_add(doctor, kind == TL_SITE_PORTAL ? TL_DOCTOR_WARNING : TL_DOCTOR_UNUSED,
                      k->setup, "only this machine can reach the %s", k->check);
}

void tl_probe_sites(struct tl_doctor *doctor)
{
    site_check(doctor, TL_SITE_PAGES);
    site_check(doctor, TL_SITE_PORTAL);
}
