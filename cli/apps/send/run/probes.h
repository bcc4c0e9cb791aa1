/* probes.h -- the doctor's checks that need the member's settings, its passwords or the machine
 * (doctor/doctor.h).  They log in, but send no message, and each wait has a limit.  One thread. */
#ifndef TL_RUN_PROBES_H
#define TL_RUN_PROBES_H

#include "doctor/doctor.h"
#include "http/site_probe.h"
#include "settings/settings.h"
#include "setup/site.h"

/* All of them, by the send.yaml at that path, which may be missing. */
void tl_probes_run(struct tl_doctor *doctor, const char *config);
enum tl_status tl_doctor_act(struct tl_call *call, struct tl_why *why);

/* probe_machine.c: the clock, and whether the services start with the machine. */
void tl_probe_machine(struct tl_doctor *doctor);

/* probe_sites.c: the server and the portal, on this machine and under their names. */
void tl_probe_sites(struct tl_doctor *doctor);
/* It trusts the system's authorities, and the local one in `dir`.  True: it is that kind of site.
 */
bool tl_probe_site(struct tl_site_answer *answer, const char *dir, enum tl_site_kind kind,
                   const char *url);

/* probe_mail.c: the logins, and the sending domain's DNS records. */
void tl_probe_mail(struct tl_doctor *doctor, const struct tl_email_settings *settings);

#endif
