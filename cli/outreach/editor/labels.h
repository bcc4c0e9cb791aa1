/* labels.h -- what the editor calls the names and conditions of templates.  Pure. */
#ifndef TL_EDITOR_LABELS_H
#define TL_EDITOR_LABELS_H

#include "pieces.h"

#include "wording/draft.h"

#include "tl/json.h"

/* The caller's array of {label, source}: the merge fields that are safe in any message.  One that
 * others may see gets only those of the sender. */
struct tl_json *tl_standard_merge_fields(bool discreet);
void tl_label_of_name(struct tl_draft *to, struct tl_bytes name);
/* The caller's label of tags and whole sections.  `dot` is what {{.}} stands for around them. */
char *tl_label_of_tags(struct tl_bytes source, struct tl_bytes dot);
/* The caller's sentence on when a section shows. */
char *tl_label_of_condition(const struct tl_piece *section);

#endif
