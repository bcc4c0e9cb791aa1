/* Reads the end of an absence from an automatic answer. */
#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "intents/business.h"
#include "intents/cues.h"
#include "intents/own_text.h"
#include "records/asks.h"

void tl_absence_note(struct tl_records *records, const char *id,
                     const struct tl_journal_row *message, const char *text, int64_t time_s)
{
    const int32_t today = tl_moment_of(time_s, tl_local_offset_min(time_s)).date;
    char *own = tl_own_text_new(text);
    char *folded = tl_cues_fold(tl_bytes_str(own));
    const int32_t end = tl_absence_end(own, today);
    struct tl_ask_row ask = {
        .has_case = true, .case_id = message->case_id, .debtor = message->debtor, .due_on = today};

    if (end != TL_DATE_NONE && tl_sender_number(records, TL_ASSISTANT_OFF) == 0 &&
        tl_cue_found(folded, "out of|ooo |away|vacation|holiday|leave |return|back |closed|reopen|"
                             "fuera de|vacaciones|ausente|regres|cerrad")) {
        TL_COPY(ask.id, id);
        ask.notes = tl_json_object();
        tl_ask_pause(ask.notes, today, end, true);
        tl_ask_row_keep(records, &ask);
        tl_json_free(ask.notes);
    }
    tl_mem_free(folded);
    tl_mem_free(own);
}
