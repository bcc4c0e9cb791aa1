/* names.h -- the names that templates can use, as names.def declares them.  Any thread. */
#ifndef TL_WORDING_NAMES_H
#define TL_WORDING_NAMES_H

#include "tl/json.h"

/* A template sees the groups of its kind together.  The others are members or items of a name. */
#define TL_NAMES_NONE            0u
#define TL_NAMES_EVERY_MESSAGE   0x001u
#define TL_NAMES_MESSAGE         0x002u /* all but discreet ones */
#define TL_NAMES_DEBT            0x004u
#define TL_NAMES_PAYMENT         0x8000u
#define TL_NAMES_SENDER          0x008u
#define TL_NAMES_EVERY_ANSWER    0x010u
#define TL_NAMES_LINKED_ANSWER   0x020u /* all but answer_safety, _stop and _unknown */
#define TL_NAMES_ANSWER          0x040u /* the template `answer` alone */
#define TL_NAMES_ANSWER_DEBT     0x080u
#define TL_NAMES_OFFER           0x100u
#define TL_NAMES_BUSINESS_ANSWER 0x100000u
#define TL_NAMES_INVOICES        0x200000u
#define TL_NAMES_DRAFT           0x400000u
#define TL_NAMES_TALK            0x10000u /* the template `answer_talk` alone */
#define TL_NAMES_TALK_DEBT       0x20000u
#define TL_NAMES_TALK_PAYMENT    0x40000u

enum tl_name_kind {
    TL_NAME_TEXT, /* or a number */
    TL_NAME_FLAG,
    TL_NAME_TEXTS, /* a list of texts */
    TL_NAME_OBJECT,
    TL_NAME_LIST /* of objects */
};

/* The shape (tl/template.h) that has the names of all these groups.  The caller frees it. */
struct tl_json *tl_names_shape(unsigned groups);

#endif
