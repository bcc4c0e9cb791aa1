/* phone_call.h -- a call to the portal's phone line, as Twilio relays it.
 *
 * What the caller hears lives until forget().  Once the line has hung up, keys and words do
 * nothing.  For the test's thread. */
#ifndef TL_WORLD_PHONE_CALL_H
#define TL_WORLD_PHONE_CALL_H

#define PHONE_SECRET "simulated"

struct phone_call {
    const char *id;
    const char *from;
    const char *action; /* the path for the next answer; NULL: the call has ended */
    const char *heard;  /* since the last answer */
};

/* `number` has ten digits.  No two calls may have one `serial`. */
struct phone_call phone_dial(const char *number, int serial);
void phone_press(struct phone_call *call, const char *keys);
void phone_speak(struct phone_call *call, const char *words);
bool phone_heard(const struct phone_call *call, const char *words);

#endif
