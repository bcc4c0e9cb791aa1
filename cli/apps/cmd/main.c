/* tally: the command line. */
#include "dispatch.h"

int main(int argc, char **argv)
{
    return tl_dispatch(argc, argv, NULL);
}
