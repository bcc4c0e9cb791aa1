/* See private.h. */
#include "private.h"

#include "tl/basics.h"
#include "tl/memberdir.h"

enum tl_status tl_afresh_mark(const char *dir, bool alone, struct tl_why *why)
{
    const char *word = alone ? TL_MEMBERDIR_ALONE : "the signer's journal is lost or doubtful\n";
    char mark[TL_PATH_MAX];

    if (!tl_memberdir_path(mark, sizeof mark, dir, TL_MEMBERDIR_REJOIN))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    return tl_file_write(mark, tl_bytes_str(word), TL_FILE_SECRET, why);
}

enum tl_status tl_afresh_folders(const struct tl_config *config, struct tl_why *why)
{
    const struct tl_config_value *const folders[] = {&config->journal_a, &config->journal_b,
                                                     &config->vault, &config->vault_keys_a,
                                                     &config->vault_keys_b};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < TL_COUNT(folders) && status == TL_OK; i++)
        if (folders[i]->text[0] != '\0')
            status = tl_dir_make(folders[i]->text, TL_FILE_SECRET, why);
    return status;
}
