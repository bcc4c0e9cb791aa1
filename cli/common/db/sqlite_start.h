/* sqlite_start.h -- sets SQLite up once for the process. */
#ifndef TL_SQLITE_START_H
#define TL_SQLITE_START_H

/* Any thread calls it before it opens a database.  Afterward SQLite reads and writes its files
 * ahead in long jobs. */
void tl_sqlite_start(void);

#endif
