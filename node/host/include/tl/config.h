/* tl/config.h -- what one node's operator chooses.
 *
 * What all members must share is in the genesis file; the rest is here.  A
 * member's directory (memberdir.h) works without a configuration file, since
 * every value has a default below that directory; tallyd.conf is YAML with the
 * keys listed here, and each value remembers where it came from, so that
 * `tallyd --check-config` can show it.  An unknown key is an error: a setting
 * that is silently ignored is worse than one that is missing.
 *
 * Relative paths are relative to the member's directory. */
#ifndef TL_CONFIG_H
#define TL_CONFIG_H

#include "tl/file.h"
#include "tl/logline.h"
#include "tl/why.h"

/* X(name, key in the file, what it is) */
#define TL_CONFIG_TABLE(X)                                                                         \
    X(genesis, "genesis", "genesis file that all members share")                                   \
    X(keys, "keys", "directory of consensus.key, log.key, cosign.key, tls.key")                    \
    X(tls_cert, "tls-cert", "TLS certificate, PEM")                                                \
    X(peers, "peers", "plan of a later epoch, used to find its members; empty: none")              \
    X(data, "data", "directory of the ledger")                                                     \
    X(journal_a, "journal-a", "signer journal, first copy")                                        \
    X(journal_b, "journal-b", "signer journal, second copy; best on another disk")                 \
    X(vault, "vault", "personal data, encrypted, and the read log")                                \
    X(vault_keys_a, "vault-keys-a", "vault keys, first copy")                                      \
    X(vault_keys_b, "vault-keys-b",                                                                \
      "vault keys, second copy; best on another disk, never backed up")                            \
    X(records, "records", "PostgreSQL database for the records; empty: a file in records/")        \
    X(address, "address", "host:port that this member announces; empty: the one in the ledger")    \
    X(listen, "listen",                                                                            \
      "host:port to listen on for other members; default: this member's address")                  \
    X(api_socket, "api-socket", "control socket for clients on this machine")                      \
    X(api_listen, "api-listen", "host:port to listen on for remote clients; empty: none")          \
    X(log_level, "log-level", "trace, debug, info, odd or broken")                                 \
    X(mempool_mib, "mempool-mib",                                                                  \
      "size of the queue of batches waiting for a block, 1 to 256 MiB")                            \
    X(member_mib_a_day, "member-mib-a-day",                                                        \
      "most that this node accepts from one member in a day, 1 to 1,048,576 MiB")                  \
    X(signature_threads, "signature-threads", "threads that check signatures, 1 to 16")            \
    X(promise_ms, "promise-ms", "deadline of an inclusion commitment, up to 3,600,000 ms")         \
    X(read_log_days, "read-log-days", "how long the read log keeps a read, or forever")            \
    X(scrub_percent, "scrub-percent", "share of one thread that looks for damaged data, 1 to 100") \
    X(scrub_seconds, "scrub-seconds", "pause between two passes of that search, up to a year")     \
    X(snapshot_after, "snapshot-after",                                                            \
      "catch up by snapshot when more than this many blocks behind; never: always by blocks")

#define TL_CONFIG_PROMISE_MS_MAX 3600000u

struct tl_config_value {
    char text[TL_PATH_MAX];
    char source[TL_PATH_MAX + 32]; /* "default", or file:line */
};

struct tl_config {
    char dir[TL_PATH_MAX];
#define X(name, key, what) struct tl_config_value name;
    TL_CONFIG_TABLE(X)
#undef X
    enum tl_log_level level;
    uint32_t mempool_bytes;
    uint32_t member_day_mib;
    uint32_t threads;
    uint32_t promise_time_ms;
    uint32_t keep_reads_days; /* 0: forever */
    uint32_t scrub_share;     /* percent */
    uint32_t scrub_pause_s;
    uint32_t snapshot_after_blocks; /* UINT32_MAX: never */
};

/* tl_config_load fills every value of the member's directory `dir`.  `file` is
 * the configuration file, or NULL for dir/tallyd.conf where there is one. */
TL_MUST_USE enum tl_status tl_config_load(struct tl_config *config, const char *dir,
                                          const char *file, struct tl_why *why);
/* tl_config_ledger and tl_config_genesis say where the member in `dir` has its ledger and its
 * genesis file, by the tallyd.conf there or, as in an auditor's replica, without one. */
TL_MUST_USE enum tl_status tl_config_ledger(char out[TL_PATH_MAX], const char *dir,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_config_genesis(char out[TL_PATH_MAX], const char *dir,
                                             struct tl_why *why);
/* tl_config_print writes "key = value  # source" lines to `out`, a FILE. */
void tl_config_print(const struct tl_config *config, void *out);

#endif
