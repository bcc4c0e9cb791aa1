/* Known-wrong variants of the office, which prove that the judge can fail. */
#include "actors.h"

const char *const flaw_words[] = {"none", NULL};
const int flaw_promises[] = {0};
