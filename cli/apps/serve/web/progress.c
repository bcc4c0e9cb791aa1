/* Puts the progress of long work into words. */
#include "private.h"

#include "words.h"

#include "tl/clock.h"

struct tl_json *tl_say_progress(const struct tl_page_progress *progress)
{
    const uint64_t spent_ms = progress->began_ms != 0 ? tl_clock_mono_ms() - progress->began_ms : 0;
    const int64_t seconds = (int64_t)(spent_ms / 1000u);
    struct tl_json *said = tl_json_object();

    if (progress->total != 0 && progress->done <= progress->total)
        tl_json_set(said, "percent", tl_say("%d", (int)(progress->done * 100u / progress->total)));
    else if (spent_ms < progress->expected_ms)
        tl_json_set(said, "percent", tl_say("%d", (int)(spent_ms * 100u / progress->expected_ms)));
    if (seconds > 0)
        tl_json_set(said, "for",
                    seconds < 120 ? tl_say_count(seconds, "second", "seconds")
                                  : tl_say_count(seconds / 60, "minute", "minutes"));
    return said;
}
