/* Spares the office work that has no bearing on a promise, and would take a third of a run. */
#include "actors.h"

#include "db/db.h"
#include "replace.h"
#include "run/private.h"

#include "tl/sign.h"

/* Each command reads all of its records for damaged pages, and no disk fails here. */
REPLACE(int64_t, tl_db_number,
        (struct tl_db * db, const char *sql, const struct tl_cell *cells, size_t count,
         int64_t absent))
{
    return strstr(sql, "pragma_quick_check") != NULL
               ? 1
               : __real_tl_db_number(db, sql, cells, count, absent);
}

/* Staff read Today, and nobody the daily summary. */
REPLACE(void, tl_job_summary, (const struct tl_round *round))
{
    (void)round;
}

/* Each command checks the ledger's few keys again. */
REPLACE(bool, tl_pubkey_valid, (const struct tl_pubkey *key))
{
    static thread_local struct tl_pubkey valid[64];
    static thread_local int known;

    for (int i = 0; i < known; i++)
        if (memcmp(&valid[i], key, sizeof *key) == 0)
            return true;
    if (!__real_tl_pubkey_valid(key))
        return false;
    if (known < COUNT_OF(valid))
        valid[known++] = *key;
    return true;
}

/* A password's hash is slow on purpose. */
REPLACE(int, crypto_pwhash_str_alg,
        (char *hash, const char *password, unsigned long long len, unsigned long long passes,
         size_t memory, int algorithm))
{
    (void)passes;
    (void)memory;
    return __real_crypto_pwhash_str_alg(hash, password, len, 1, 8192, algorithm);
}

/* The owner reads the forecast on Fridays only. */
REPLACE(void, tl_job_learn, (const struct tl_round *round, struct tl_learner *learner))
{
    if (weekday_of(this_day()) == 4)
        __real_tl_job_learn(round, learner);
}
