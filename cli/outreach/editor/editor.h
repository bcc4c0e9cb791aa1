/* editor.h -- shows a template as boxes of plain text, and puts what was typed back into it.
 *
 * In a box, an empty line begins a paragraph, **words** are bold, [Label] is a merge field and [[
 * is a bracket.  All else is text.  A condition within a sentence is one merge field, so it cannot
 * be broken.  A box that is not changed keeps its bytes.  Pure. */
#ifndef TL_EDITOR_H
#define TL_EDITOR_H

#include "tl/json.h"
#include "tl/why.h"

struct tl_edit_session {
    const char *source;  /* with plain line ends */
    const char *shipped; /* lends the merge fields that `source` has lost */
    bool discreet;       /* others may see or hear it, so it gets no facts of the debt */
};

/* The caller's array.  A box has `field`, `label`, `text`, and perhaps `when` and the flag `line`.
 * What stands between boxes has the name of a `part`, or the flag `law`. */
struct tl_json *tl_editor_rows(const struct tl_edit_session *editing);
/* The caller's array of the labels that any box takes. */
struct tl_json *tl_editor_merge_fields(const struct tl_edit_session *editing);
/* Gives the caller the source with each row's `text` in it.  That must still be tried as any
 * template.  TL_ERR_USAGE: the row *wrong has a mistake. */
TL_MUST_USE enum tl_status tl_editor_apply(const struct tl_edit_session *editing,
                                           const struct tl_json *rows, char **out, size_t *wrong,
                                           struct tl_why *why);
/* The caller's text of why such a trial failed, without markup where that can be.  `kind` is the
 * failure's `field`, or "". */
char *tl_editor_fault(const char *kind, const char *fault);

#endif
