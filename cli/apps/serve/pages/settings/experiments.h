/* experiments.h -- the handlers of the pages about experiments. */
#ifndef TL_SERVE_SETTINGS_EXPERIMENTS_H
#define TL_SERVE_SETTINGS_EXPERIMENTS_H

#include "shared.h"

#define TL_EXPERIMENTS_PATH "/settings/experiments"

void tl_experiments_page(struct tl_page *page);
void tl_experiment_stop_post(struct tl_page *page);
void tl_experiment_adopt_post(struct tl_page *page);
void tl_experiment_arms_page(struct tl_page *page);

void tl_experiment_new_page(struct tl_page *page);
void tl_experiment_new_post(struct tl_page *page);

#endif
