/* process_title.h -- what others on this machine see of a command line.
 *
 * Everybody can read the arguments of every process.  A connection string may have a password. */
#ifndef TL_PROCESS_TITLE_H
#define TL_PROCESS_TITLE_H

/* tl_process_title_clean moves arguments with connection strings to memory of our own and strikes
 * out what others see of them.  Call it first: until then they can be read. */
void tl_process_title_clean(int argc, char **argv);

#endif
