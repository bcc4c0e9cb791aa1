/* figures.h -- keeps figures that are slow to count, and renews them when somebody looks.
 *
 * Handlers use tl_page_figures (page.h). */
#ifndef TL_SERVE_FIGURES_H
#define TL_SERVE_FIGURES_H

#include "tl/workspace.h"

struct tl_figures;
struct tl_figures *tl_figures_new(const struct tl_workspace_config *config);
/* Nobody may be asking. */
void tl_figures_free(struct tl_figures *figures);

#endif
