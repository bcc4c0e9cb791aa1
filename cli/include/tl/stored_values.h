/* tl/stored_values.h -- values that a member's databases and entries hold, and that several modules
 * read.
 *
 * Releases have stored them, so none may change. */
#ifndef TL_STORED_VALUES_H
#define TL_STORED_VALUES_H

/* The strategy, creditor or key is not in the reporting database. */
#define TL_PORTFOLIO_UNKNOWN "(not known)"

/* Begins the reference of each entry for a card payment (tl/cards.h). */
#define TL_CARD_PREFIX "card-"

#define TL_WEBHOOK_NAME_MAX 40u

#define TL_EVENT_CURSOR_TEXT 112u
/* Where a reader of tl/events.h is.  Empty: at the beginning.  TL_EVENTS_NOW: at the end.  An
 * event's id: after that event.  Or what tl_events_read left here, which can also lie between
 * events. */
struct tl_event_cursor {
    char text[TL_EVENT_CURSOR_TEXT];
};

/* What became of a debtor's request (tl/requests.h). */
enum tl_request_result {
    TL_REQUEST_WAITS,    /* stored, without its files; the ledger gets it later */
    TL_REQUEST_RECORDED, /* final on the ledger */
    TL_REQUEST_REFERRED  /* it did not take effect, or not fully; a person decides */
};

#endif
