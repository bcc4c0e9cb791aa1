/* mail_vendor.h -- how the records tell that a mail vendor sends the member's letters. */
#ifndef TL_WORK_MAIL_VENDOR_H
#define TL_WORK_MAIL_VENDOR_H

/* The sender's number (records/messages.h) that has the day of the last export of letters. */
#define TL_LETTERS_EXPORTED_ON "letters exported"

#endif
