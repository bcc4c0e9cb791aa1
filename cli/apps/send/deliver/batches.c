/* Keeps the files of letters and the journal in step, also over a crash. */
#include "office.h"

#include "base/today.h"

#include "tl/entry.h"

#include <dirent.h>
#include <fnmatch.h>

#define BATCH_LETTERS 5000u

static enum tl_batch_end end_of_finished(const struct tl_letter_settings *letters)
{
    return letters->confirm ? TL_LETTERS_WRITTEN : TL_LETTERS_MAILED;
}

/* For the staff's pages.  Without the copy, the file is still in its folder. */
static void keep_copy(struct tl_office *office, const char *name)
{
    const struct tl_letter_settings *letters = &office->settings.letters;
    struct tl_why why = {0};
    char path[TL_PATH_MAX];

    if (letters->confirm && letters->format == TL_LETTERS_PDF &&
        snprintf(path, sizeof path, "%s/%s.pdf", letters->folder, name) < (int)sizeof path &&
        tl_letters_keep(office->ws, name, path, &why) != TL_OK)
        tl_warning("staff cannot download the batch %s from their pages: %s", name, why.text);
}

/* The journal first: once the part is gone, nothing shows that its letters never left. */
static enum tl_status settle(struct tl_office *office, const char *name, struct tl_why *why)
{
    const struct tl_letter_settings *letters = &office->settings.letters;
    const enum tl_letter_batch_state state =
        letters->folder != NULL ? tl_letter_batch_find(letters, name) : TL_LETTER_BATCH_GONE;
    const struct tl_batch_request request = {
        .batch = name,
        .end = state == TL_LETTER_BATCH_FINISHED     ? end_of_finished(letters)
               : state == TL_LETTER_BATCH_UNFINISHED ? TL_LETTERS_CANCELED
                                                     : TL_LETTERS_UNCLEAR};
    enum tl_status status;

    if (state == TL_LETTER_BATCH_FINISHED)
        keep_copy(office, name);
    status = tl_letters_end(office->ws, &request, NULL, why);
    return status == TL_OK && state == TL_LETTER_BATCH_UNFINISHED
               ? tl_letter_batch_discard(letters, name, why)
               : status;
}

static int is_part(const struct dirent *entry)
{
    return fnmatch("letters-*-*-*-*-*.part", entry->d_name, 0) == 0;
}

/* A crash can leave a part of which the journal has no letter. */
static enum tl_status discard_parts(const struct tl_letter_settings *letters, struct tl_why *why)
{
    struct dirent **entries = NULL;
    const int count =
        letters->folder != NULL ? scandir(letters->folder, &entries, is_part, NULL) : 0;
    enum tl_status status = TL_OK;

    for (int i = 0; i < count; i++) {
        entries[i]->d_name[strcspn(entries[i]->d_name, ".")] = '\0';
        if (status == TL_OK)
            status = tl_letter_batch_discard(letters, entries[i]->d_name, why);
        free(entries[i]);
    }
    free((void *)entries);
    return status;
}

enum tl_status tl_office_batches_recover(struct tl_office *office, struct tl_why *why)
{
    struct tl_json *names = NULL;
    enum tl_status status = tl_letters_unfinished(office->ws, &names, why);

    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK; i++)
        status = settle(office, tl_json_chars(tl_json_at(names, i)), why);
    tl_json_free(names);
    return status == TL_OK ? discard_parts(&office->settings.letters, why) : status;
}

enum tl_status tl_office_batch_cancel(struct tl_office *office, struct tl_why *why)
{
    const struct tl_batch_request request = {.batch = office->batch_name,
                                             .end = TL_LETTERS_CANCELED};
    const enum tl_status status = office->batch != NULL && office->batched > 0
                                      ? tl_letters_end(office->ws, &request, NULL, why)
                                      : TL_OK;

    tl_letter_batch_cancel(office->batch);
    office->batch = NULL;
    if (status != TL_OK || !office->batch_failed)
        return status;
    return tl_why_set(why, TL_ERR_IO, "cannot write the letters: %s", office->batch_why.text);
}

enum tl_status tl_office_batch_end(struct tl_office *office, struct tl_why *why)
{
    struct tl_batch_request request = {.batch = office->batch_name,
                                       .end = end_of_finished(&office->settings.letters)};
    struct tl_why ignored = {0};
    enum tl_status status;

    if (office->batch == NULL)
        return TL_OK;
    if (office->batched == 0 || office->batch_failed)
        return tl_office_batch_cancel(office, why);
    status = tl_letter_batch_end(office->batch, why);
    office->batch = NULL;
    if (status != TL_OK) {
        if (settle(office, office->batch_name, &ignored) != TL_OK)
            tl_warning("the next pass settles the batch %s", office->batch_name);
        return tl_why_wrap(why, status, "cannot write the letters");
    }
    tl_note("letters: %u in the batch %s, in '%s'", (unsigned)office->batched, office->batch_name,
            office->settings.letters.folder);
    keep_copy(office, office->batch_name);
    return tl_letters_end(office->ws, &request, NULL, why);
}

/* A name is never used twice, though its file is taken away. */
enum tl_status tl_office_batch(struct tl_office *office, struct tl_why *why)
{
    enum tl_status status =
        office->batched >= BATCH_LETTERS ? tl_office_batch_end(office, why) : TL_OK;
    const int64_t now_s = tl_now_s();
    const int64_t minute = (now_s / 60 + tl_local_offset_min(now_s)) % 1440;
    uint16_t random;

    if (status != TL_OK || office->batch != NULL)
        return status == TL_OK ? TL_OK : TL_ERR_IO;
    tl_random(&random, sizeof random);
    TL_FORMAT(office->batch_name, "letters-%s-%02d%02d-%04x", TL_DATE(tl_today()),
              (int)(minute / 60), (int)(minute % 60), (unsigned)random);
    office->batched = 0;
    status =
        tl_letter_batch_begin(&office->batch, &office->settings.letters, office->batch_name, why);
    return status == TL_OK ? TL_OK : TL_ERR_IO;
}
