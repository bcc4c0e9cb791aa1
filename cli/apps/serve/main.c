/* tally-serve: the commands of tally that serve the HTTP API, the pages and the explorer. */
#include "dispatch.h"
#include "explore.h"
#include "own_key.h"
#include "serve.h"

int main(int argc, char **argv)
{
    static const struct tl_program_act acts[] = {
        {"serve", tl_serve_act}, {"explore", tl_explore_act}, {NULL, NULL}};

    return tl_own_key_exit("tally-serve", argv, tl_dispatch(argc, argv, acts));
}
