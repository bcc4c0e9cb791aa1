/* tally-send: the commands of tally that write and deliver messages. */
#include "deliver/office.h"
#include "dispatch.h"
#include "referral/referral.h"
#include "run/probes.h"
#include "run/run.h"

int main(int argc, char **argv)
{
    static const struct tl_program_act acts[] = {{"run", tl_run_act},
                                                 {"doctor", tl_doctor_act},
                                                 {"send", tl_send_act},
                                                 {"send preview", tl_send_preview_act},
                                                 {"send check", tl_send_check_act},
                                                 {"send login", tl_send_login_act},
                                                 {"send templates", tl_send_templates_act},
                                                 {"suit refer", tl_suit_refer_act},
                                                 {"suit packet", tl_suit_packet_act},
                                                 {NULL, NULL}};

    return tl_dispatch(argc, argv, acts);
}
