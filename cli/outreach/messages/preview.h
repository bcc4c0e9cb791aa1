/* preview.h -- which messages tl_message_preview (tl/messages.h) can make up. */
#ifndef TL_MESSAGES_PREVIEW_H
#define TL_MESSAGES_PREVIEW_H

/* False for a message that only an event brings about, such as a confirmation. */
bool tl_preview_has_step(const char *name);

#endif
