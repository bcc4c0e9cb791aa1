/* Asks the kernel about its clock, and looks for systemd's links to the member's services. */
#include "probes.h"

#include "setup/machine.h"
#include "setup/portal.h"

#include <sys/timex.h>

/* The services may not ask the kernel, but systemd-timesyncd leaves this file. */
#define SYNCHRONIZED_FILE "/run/systemd/timesync/synchronized"
/* The kernel stops counting here.  timedatectl goes by the same figure. */
#define ERROR_UNKNOWN_US 16000000L

static void clock_check(struct tl_doctor *doctor)
{
    struct timex clock = {.modes = 0};
    const bool told = ntp_adjtime(&clock) >= 0;

    doctor->check = "clock";
    if (told && clock.maxerror < ERROR_UNKNOWN_US)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "a time service keeps it right");
    else if (told)
        tl_doctor_add(
            doctor, TL_DOCTOR_WARNING,
            "run 'sudo apt install systemd-timesyncd', and allow UDP port 123",
            "no time service keeps it right, and contact hours and due dates depend on it");
    else if (tl_file_exists(SYNCHRONIZED_FILE))
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL,
                      "a time service has set it since the machine started");
    else
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "run: sudo tally doctor",
                      "this service may not ask whether the clock is kept right");
}

static bool is_enabled(struct tl_doctor *doctor, const char *service)
{
    TL_EMPTY_TEXT(text);

    tl_text_set(&text, "/etc/systemd/system/multi-user.target.wants/%s@%s.service", service,
                doctor->unit);
    if (tl_file_exists(text))
        return true;
    tl_text_set(&text, "run: sudo systemctl enable --now %s@%s", service, doctor->unit);
    tl_doctor_add(doctor, TL_DOCTOR_WARNING, text, "%s@%s does not start with the machine", service,
                  doctor->unit);
    return false;
}

static void units_check(struct tl_doctor *doctor)
{
    static const struct {
        const char *service;
        const char *file; /* without which the member does not use it */
    } units[] = {{TL_UNIT_NODE, "data"},
                 {TL_UNIT_ROUTINE, TL_SEND_SETTINGS_FILE},
                 {TL_UNIT_PAGES, "keys/author-serve.key"},
                 {TL_UNIT_PORTAL, TL_PORTAL_SETTINGS}};
    bool all = true;

    doctor->check = "services";
    if (doctor->unit == NULL) {
        tl_doctor_add(doctor, TL_DOCTOR_UNUSED,
                      "have your own service manager start the programs with the machine",
                      "the packages' services do not run this member");
        return;
    }
    for (size_t i = 0; i < TL_COUNT(units); i++)
        if (!tl_doctor_lacks(doctor, units[i].file))
            all = is_enabled(doctor, units[i].service) && all;
    if (all)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "they start with the machine");
}

void tl_probe_machine(struct tl_doctor *doctor)
{
    clock_check(doctor);
    units_check(doctor);
}
