/* The findings about what a careful person checks before messages go out. */
#include "doctor.h"

#include "base/today.h"
#include "pipeline/mail_vendor.h"
#include "records/messages.h"
#include "workspace/inside.h"

#define VENDOR_DAYS 90

/* Whoever exports lists of letters has a mail vendor send the demands. */
static bool has_mail_vendor(struct tl_workspace *ws)
{
    return ws->records.db != NULL &&
           tl_sender_number(&ws->records, TL_LETTERS_EXPORTED_ON) > tl_today() - VENDOR_DAYS;
}

void tl_doctor_check_going_live(struct tl_doctor *doctor, struct tl_workspace *ws,
                                const struct tl_json *lacks, bool live)
{
    doctor->live = live;
    doctor->check = "time zone";
    if (live && tl_json_get_bool(lacks, "time_zone"))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED,
                      "enter it under Settings, Hours and limits, or as 'time_zone' in send.yaml",
                      "yours is not known, so emails and texts wait if the customer's is not "
                      "known either");
    doctor->check = "mailbox";
    if (tl_json_get_bool(lacks, "mailbox"))
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, "set the incoming server under Settings, Sending",
                      "none is set, so bounces, replies and opt-outs stop no reminders");
    doctor->check = "demands";
    if (live && tl_json_get_bool(lacks, "letters") && !has_mail_vendor(ws))
        tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                      "turn on letters under Settings, 'Email, letters and texts', or export them "
                      "for a mail vendor",
                      "they go only by letter, and letters are not set up");
}
