/* Describes `doctor`, which tally-send serves. */
#include "commands.h"
#include "send/send_options.h"

const struct tl_cmd tl_doctor_commands[] = {
    {.name = "doctor",
     .usage = "",
     .summary = "check the installation, and say how to mend each finding",
     .more = "It checks the services, clock, disk, last backup, mail logins, DNS records, "
             "certificates and connections. It sends no message, and works while the node is down. "
             "Run it on the member's machine, as root.\n\n"
             "Status 13 means that a check failed. Status 8 means that none failed, but one has a "
             "warning or could not be made.",
     .example = "tally doctor",
     .options = TL_OPTIONS(TL_OPT_SETTINGS),
     .program = TL_SEND_PROGRAM},
    TL_CMD_END};
