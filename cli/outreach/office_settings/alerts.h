/* alerts.h -- who is told when something needs a person, and where it is mended.
 *
 * tl/workspace.h has the rules for errors and threads. */
#ifndef TL_SETTINGS_ALERTS_H
#define TL_SETTINGS_ALERTS_H

#include "tl/workspace.h"

#define TL_ALERT_ADDRESS 256u

/* tl_alerts_default finds the first active admin who signs in with an email address.  False: there
 * is none, or the accounts cannot be read. */
bool tl_alerts_default(struct tl_workspace *ws, char address[TL_ALERT_ADDRESS]);
/* The path of the page for trouble with a job of the routine.  Static. */
const char *tl_alerts_page_of(const char *job);

#endif
