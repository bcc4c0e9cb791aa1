/* html_text.h -- the words of an HTML email.  Stateless. */
#ifndef TL_SEND_MAIL_HTML_TEXT_H
#define TL_SEND_MAIL_HTML_TEXT_H

#include "text.h"

/* tl_html_text appends lines of text; those inside <blockquote type="cite"> and its like begin with
 * "> ".  `html` is UTF-8. */
void tl_html_text(struct tl_mail_text *out, struct tl_bytes html);

#endif
