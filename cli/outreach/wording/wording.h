/* wording.h -- the loaded templates. */
#ifndef TL_WORDING_LOADED_H
#define TL_WORDING_LOADED_H

#include "answer.h"
#include "files.h"
#include "occasion.h"

#include "tl/template.h"

struct tl_loaded {
    struct tl_template *template;
    char *file;
};

struct tl_wording {
    const struct tl_sender *sender;
    struct tl_loaded form[TL_LANGUAGES][TL_FORMS];
    struct tl_loaded online[TL_LANGUAGES];
    struct tl_loaded html;
    struct tl_answer_forms *answers;
    struct tl_wording_files files; /* the user's, for variant.h */
};

#endif
