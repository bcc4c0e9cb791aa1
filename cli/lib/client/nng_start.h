/* nng_start.h -- sets nng up once for the process. */
#ifndef TL_NNG_START_H
#define TL_NNG_START_H

/* Any thread calls it before its first use of nng.  If it fails, that use reports the cause. */
void tl_nng_start(void);

#endif
