/* tally-portal: the commands of tally that serve the debtor's page, and make a link to it. */
#include "dispatch.h"
#include "own_key.h"
#include "portal.h"

int main(int argc, char **argv)
{
    static const struct tl_program_act acts[] = {
        {"portal", tl_portal_act}, {"portal link", tl_portal_link_act}, {NULL, NULL}};

    return tl_own_key_exit("tally-portal", argv, tl_dispatch(argc, argv, acts));
}
