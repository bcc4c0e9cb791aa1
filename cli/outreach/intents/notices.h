/* notices.h -- the sentences that programs add to what people write, or send in their place.
 * English and Spanish.  Every text is from tl_cues_fold.  Stateless. */
#ifndef TL_INTENTS_NOTICES_H
#define TL_INTENTS_NOTICES_H

enum tl_sentence_kind {
    TL_SENTENCE_PLAIN,
    TL_SENTENCE_PERSONAL, /* the writer speaks of themselves, which no footer does */
    TL_SENTENCE_TOPICAL,  /* it may bear on a debt */
    TL_SENTENCE_FORMAL,   /* a notice if it stands beside one */
    TL_SENTENCE_NOTICE,   /* of a legal footer, a gateway's banner, or a mail program */
    TL_SENTENCE_BY_PHONE  /* a phone's automatic answer */
};
enum tl_sentence_kind tl_sentence_kind(const char *sentence);

/* Of a whole message that a machine sent: it says that somebody is away, or that ours arrived. */
bool tl_is_away_or_receipt(const char *message);
/* The same message tells of something lasting, such as a death, a bankruptcy or a new address. */
bool tl_has_news(const char *message);

#endif
