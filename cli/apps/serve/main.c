/* tally-serve: the command of tally that serves the HTTP API. */
#include "dispatch.h"
#include "serve.h"

int main(int argc, char **argv)
{
    static const struct tl_program_act acts[] = {{"serve", tl_serve_act}, {NULL, NULL}};

    return tl_dispatch(argc, argv, acts);
}
