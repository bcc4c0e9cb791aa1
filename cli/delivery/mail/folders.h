/* folders.h -- picks the folders of a mailbox in which answers can end up.  Stateless. */
#ifndef TL_SEND_MAIL_FOLDERS_H
#define TL_SEND_MAIL_FOLDERS_H

#include "tl/bytes.h"

struct tl_mail_folder {
    char *name;     /* as the server writes it */
    char *label;    /* for people, in UTF-8.  Of an inner folder, whose own name may be that of a
                       customer, it names the outer one */
    char separator; /* between the levels of the name; 0: it has none */
    bool aside;     /* junk, archive or trash, and not the inbox */
    bool inner;     /* inside such a folder */
    bool holds_mail;
};

/* Starts as all zero, and owns its folders. */
struct tl_mail_folders {
    struct tl_mail_folder *item;
    size_t count;
    size_t cap;
    bool incomplete; /* the name of a junk, archive or trash folder could not be read */
};

/* tl_mail_folders_add adds a folder that may hold mail.  The first one is the inbox. */
void tl_mail_folders_add(struct tl_mail_folders *folders, struct tl_bytes name, char separator);
/* tl_mail_folders_list adds those of IMAP's answer to LIST, which may be any bytes. */
void tl_mail_folders_list(struct tl_mail_folders *folders, struct tl_bytes answer);
/* tl_mail_folders_pick keeps the inbox, the junk, archive and trash folders, and those inside the
 * latter.  It knows them by their special use (RFC 6154) or their usual names. */
void tl_mail_folders_pick(struct tl_mail_folders *folders);
void tl_mail_folders_fini(struct tl_mail_folders *folders);

#endif
