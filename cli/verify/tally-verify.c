/* tally-verify -- a second opinion on a Tallystick ledger's evidence.
 *
 * This file shares no header and no function with the rest of the project.  It was written from
 * docs/internals/format.md and docs/internals/protocol.md, and needs a C17 compiler and libsodium:
 * cc -O2 -o tally-verify tally-verify.c -lsodium
 * By nothing but the genesis file it checks bytes, hashes, links, signatures and quorums of
 * receipts, dossiers, tradelines' proofs, promises, their breach and exports, through every epoch,
 * and of checkpoints, for which an epoch file leads to later members.  It runs no contracts: `tally
 * audit` replays decisions and state roots.  The first thing that does not hold ends the run. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { EXIT_USAGE = 2, EXIT_DOES_NOT_HOLD = 4, EXIT_FILE = 13 };
enum { MEMBERS_MAX = 32, MEMBER_KEYS_MAX = 128, KEYS_MAX = MEMBERS_MAX * (3 + MEMBER_KEYS_MAX) };
enum { AUTHORS_MAX = 4 * MEMBERS_MAX * MEMBER_KEYS_MAX };          /* of all epochs */
enum { ENVELOPE_ENTRIES_MAX = 4096, BLOCK_ENTRIES_MAX = 1 << 16 }; /* none is under 29 bytes */
enum { LEAF_MAX = 65535, ENTRY_MAX = LEAF_MAX - 64, FRAME_MAX = 24 << 20 };
enum { PATH_BYTES = 4096 };
enum { EVENTS_MAX = 1 << 16 };                      /* leaves of one case */
enum { NOTE_TEXT_MAX = 4096, PLANS_MAX = 1 << 14 }; /* plans proposed in one epoch */

struct view {
    const uint8_t *at;
    size_t len;
};

static const struct view no_elements = {(const uint8_t *)"\x90", 1}; /* an empty array */

struct b32 { /* a hash or a public key */
    uint8_t b[32];
};

/* ---- what is asked, and how it ends ---- */
static struct {
    const char *command, *file, *genesis, *epochs, *checkpoint, *arms;
    bool strict;
} call;

static struct {
    jmp_buf back;
    int code;
    char where[64]; /* put before the sentence, e.g. "block 7: " */
    char text[640];
} run;

__attribute__((format(printf, 2, 3))) _Noreturn static void refuse(int code, const char *format,
                                                                   ...)
{
    size_t at = strlen(run.where);
    va_list args;
    memcpy(run.text, run.where, at + 1);
    va_start(args, format);
    (void)vsnprintf(run.text + at, sizeof run.text - at, format, args);
    va_end(args);
    run.code = code;
    longjmp(run.back, 1);
}

#define hold(holds, ...) ((holds) ? (void)0 : refuse(EXIT_DOES_NOT_HOLD, __VA_ARGS__))

/* The whole file, mapped until the process ends. */
static struct view map_file(const char *path)
{
    int fd = open(path, O_RDONLY);
    struct stat about = {0};
    void *at = (void *)(uintptr_t) "";
    if (fd < 0 || fstat(fd, &about) != 0 || !S_ISREG(about.st_mode))
        refuse(EXIT_FILE, "cannot read '%s': %s", path, fd < 0 ? strerror(errno) : "not a file");
    if (about.st_size > 0)
        at = mmap(NULL, (size_t)about.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
    if (close(fd) != 0 || at == MAP_FAILED)
        refuse(EXIT_FILE, "cannot map '%s': %s", path, strerror(errno));
    return (struct view){at, (size_t)about.st_size};
}

/* ---- views ---- */
static struct view after(struct view bytes, size_t len)
{
    return (struct view){bytes.at + len, bytes.len - len};
}

static bool same(struct view a, struct view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

static bool equal(struct b32 a, const struct b32 *b)
{
    return memcmp(a.b, b->b, sizeof a.b) == 0;
}

static bool is_zero(const struct b32 *value)
{
    return sodium_is_zero(value->b, sizeof value->b) == 1;
}

static uint64_t get_be(const uint8_t *at, size_t width)
{
    uint64_t value = 0;
    for (size_t i = 0; i < width; i++)
        value = value << 8 | at[i];
    return value;
}

/* ---- what is hashed, what is signed ---- */
static struct {
    size_t len;
    uint8_t at[FRAME_MAX];
} told;

static void tell(const void *bytes, size_t len)
{
    hold(len <= sizeof told.at - told.len, "the input exceeds a size limit");
    if (len != 0)
        memcpy(told.at + told.len, bytes, len);
    told.len += len;
}

/* As a letter of join says. */
static void tell_number(char kind, uint64_t number)
{
    int width = kind - '0';
    if (kind == 'u') {
        tell(number > 0xff ? "\xcd" : "\xcc", number > 0x7f ? 1 : 0);
        width = number > 0xff ? 2 : 1;
    }
    while (width-- > 0)
        tell(&(uint8_t){(uint8_t)(number >> 8 * width)}, 1);
}

/* Values one after the other, until the next call.  For each a letter:
 * 1 2 4 8  a number in so many bytes, big-endian     uint64_t
 * u        a number below 2^16 as MessagePack has it uint64_t
 * s z      text; text and its zero byte              const char *
 * h v      32 bytes; any bytes                       const struct b32 *, struct view */
static struct view join(const char *kinds, ...)
{
    va_list values;
    va_start(values, kinds);
    for (told.len = 0; *kinds != '\0'; kinds++) {
        if (*kinds == 's' || *kinds == 'z') {
            const char *text = va_arg(values, const char *);
            tell(text, strlen(text) + (*kinds == 'z'));
        } else if (*kinds == 'h') {
            tell(va_arg(values, const struct b32 *)->b, 32);
        } else if (*kinds == 'v') {
            struct view bytes = va_arg(values, struct view);
            tell(bytes.at, bytes.len);
        } else {
            tell_number(*kinds, va_arg(values, uint64_t));
        }
    }
    va_end(values);
    return (struct view){told.at, told.len};
}

static struct b32 hash(struct view bytes)
{
    struct b32 out;
    (void)crypto_hash_sha256(out.b, bytes.at, bytes.len);
    return out;
}

/* Hash of a domain, its zero byte and the bytes (FORMAT, hashes). */
static struct b32 hash_of(const char *domain, struct view bytes)
{
    return hash(join("zv", domain, bytes));
}

/* PROTOCOL S-1 to S-3. */
static bool signed_by(const struct b32 *key, const uint8_t sig[64], struct view bytes)
{
    return crypto_core_ed25519_is_valid_point(sig) == 1 &&
           crypto_sign_ed25519_verify_detached(sig, bytes.at, bytes.len, key->b) == 0;
}

/* ---- the RFC 6962 tree ---- */
static struct b32 tree_leaf(struct view bytes)
{
    return hash(join("1v", UINT64_C(0), bytes));
}

static struct b32 tree_node(const struct b32 *left, const struct b32 *right)
{
    return hash(join("1hh", UINT64_C(1), left, right));
}

/* A growing tree: one root for each bit of its size. */
struct tree {
    uint64_t size;
    struct b32 root[64];
};

static void tree_add(struct tree *tree, struct b32 leaf)
{
    unsigned level = 0;
    for (; (tree->size >> level & 1) != 0; level++)
        leaf = tree_node(&tree->root[level], &leaf);
    tree->root[level] = leaf;
    tree->size++;
}

static struct b32 tree_root(const struct tree *tree)
{
    struct b32 out = hash(join(""));
    for (uint64_t left = tree->size, level = 0; left != 0; left /= 2, level++)
        if ((left & 1) != 0)
            out = left << level == tree->size ? tree->root[level]
                                              : tree_node(&tree->root[level], &out);
    return out;
}

/* RFC 9162, 2.1.3.2. */
static bool tree_includes(struct b32 node, uint64_t index, uint64_t size, struct view path,
                          const struct b32 *root)
{
    uint64_t last = size - 1;
    if (index >= size || path.len % 32 != 0)
        return false;
    for (; path.len != 0 && last != 0; path = after(path, 32)) {
        struct b32 sibling;
        memcpy(sibling.b, path.at, 32);
        if ((index & 1) != 0 || index == last) {
            node = tree_node(&sibling, &node);
            for (; (index & 1) == 0 && index != 0; index /= 2)
                last /= 2;
        } else {
            node = tree_node(&node, &sibling);
        }
        index /= 2;
        last /= 2;
    }
    return path.len == 0 && last == 0 && equal(node, root);
}

/* ---- the canonical subset of MessagePack ---- */
struct reader {
    const uint8_t *at, *end;
    const char *what; /* for the sentence when it is not canonical */
};

static struct reader read_from(struct view bytes, const char *what)
{
    const uint8_t *at = bytes.len > 0 ? bytes.at : (const uint8_t *)"";
    return (struct reader){at, at + bytes.len, what};
}

static void canonical(const struct reader *r, bool holds)
{
    hold(holds, "%s is not in canonical form", r->what);
}

static const uint8_t *take(struct reader *r, uint64_t len)
{
    const uint8_t *at = r->at;
    canonical(r, len <= (uint64_t)(r->end - r->at));
    r->at += len;
    return at;
}

enum kind { UINT = 'u', NEGATIVE = 'n', BOOL = 'b', TEXT = 't', BINARY = 'y', ARRAY = 'a' };

/* One value; of an array only its head, of a negative number only its size. */
struct item {
    enum kind kind;
    uint64_t n; /* number, boolean, count, length */
    struct view bytes;
};

/* The least number (of a negative one: size) that needs `width` bytes. */
static uint64_t least_of(enum kind kind, unsigned width)
{
    if (width == 1)
        return kind == UINT ? 0x80 : kind == NEGATIVE ? 33 : kind == TEXT ? 32 : 0;
    if (kind == NEGATIVE)
        return (1ull << (4 * width - 1)) + 1;
    return kind == ARRAY && width == 2 ? 16 : 1ull << 4 * width;
}

/* Tags from c4 to dd are followed by a number. */
static struct item read_wide(struct reader *r, uint8_t tag)
{
    static const char kinds[] = "yyy     uuuunnnn     tttaa";
    static const char widths[] = "124     12481248     12424";
    struct item item = {.kind = 0};
    canonical(r, tag >= 0xc4 && tag <= 0xdd && kinds[tag - 0xc4] != ' ');
    item.kind = (enum kind)kinds[tag - 0xc4];
    unsigned width = (unsigned)(widths[tag - 0xc4] - '0');
    item.n = get_be(take(r, width), width);
    if (item.kind == NEGATIVE) {
        canonical(r, width != 0 && item.n >> (8 * width - 1) == 1);
        item.n = 0 - (width == 8 ? item.n : item.n | UINT64_MAX << 8 * width);
    }
    canonical(r, item.n >= least_of(item.kind, width));
    return item;
}

static struct item read_item(struct reader *r)
{
    uint8_t tag = *take(r, 1);
    struct item item;
    if (tag <= 0x7f)
        item = (struct item){.kind = UINT, .n = tag};
    else if (tag >= 0xe0)
        item = (struct item){.kind = NEGATIVE, .n = 256u - tag};
    else if (tag >= 0x90 && tag <= 0x9f)
        item = (struct item){.kind = ARRAY, .n = tag & 15u};
    else if (tag >= 0xa0 && tag <= 0xbf)
        item = (struct item){.kind = TEXT, .n = tag & 31u};
    else if (tag == 0xc2 || tag == 0xc3)
        item = (struct item){.kind = BOOL, .n = tag & 1u};
    else
        item = read_wide(r, tag);
    if (item.kind == TEXT || item.kind == BINARY)
        item.bytes = (struct view){take(r, item.n), (size_t)item.n};
    for (size_t i = 0; item.kind == TEXT && i < item.n; i++)
        canonical(r, item.bytes.at[i] >= 0x20 && item.bytes.at[i] != 0x7f);
    return item;
}

static uint64_t read_count(struct reader *r, uint64_t max)
{
    struct item item = read_item(r);
    canonical(r, item.kind == ARRAY && item.n <= max);
    return item.n;
}

/* One whole value, as its bytes. */
static struct view read_value(struct reader *r)
{
    const uint8_t *start = r->at;
    for (uint64_t left = 1; left != 0; left--) {
        struct item item = read_item(r);
        left += item.kind == ARRAY ? item.n : 0;
    }
    return (struct view){start, (size_t)(r->at - start)};
}

static void read_end(const struct reader *r)
{
    canonical(r, r->at == r->end);
}

static void read_field(struct reader *r, char kind, void *out)
{
    struct item item = read_item(r);
    size_t fixed = kind == 'h' ? 32 : kind == 's' ? 64 : 0;
    canonical(r,
              fixed != 0 ? item.kind == BINARY && item.n == fixed : item.kind == (enum kind)kind);
    if (kind == 'h')
        memcpy(out, item.bytes.at, fixed);
    else if (kind == 's')
        *(const uint8_t **)out = item.bytes.at;
    else if (item.kind == TEXT || item.kind == BINARY)
        *(struct view *)out = item.bytes;
    else
        *(uint64_t *)out = item.n;
}

static void expect(struct reader *r, const struct b32 *bytes)
{
    struct b32 found;
    read_field(r, 'h', &found);
    hold(equal(found, bytes), "%s belongs to another ledger or epoch", r->what);
}

/* A record: an array of its fields, all of them.  For each a letter and a place:
 * u b a  number, boolean, head of an array   uint64_t
 * t y v  text, binary, any value's bytes     struct view
 * h s    32 bytes, 64 bytes                  struct b32, const uint8_t *
 * x      32 bytes that must be these         const struct b32
 * 1 2 -  that number, any value              no place
 * Each + at the end stands for a field of later rules: returns how many are there, yet unread. */
static uint64_t read_fields(struct reader *r, const char *kinds, ...)
{
    va_list places;
    uint64_t fields = strcspn(kinds, "+"), count = read_count(r, 32);
    canonical(r, count >= fields && count <= strlen(kinds));
    va_start(places, kinds);
    for (; *kinds != '\0' && *kinds != '+'; kinds++) {
        if (*kinds == '-')
            (void)read_value(r);
        else if (*kinds == '1' || *kinds == '2')
            hold(*take(r, 1) == *kinds - '0', "%s has an unknown format", r->what);
        else if (*kinds == 'x')
            expect(r, va_arg(places, const struct b32 *));
        else if (*kinds == 'v')
            *va_arg(places, struct view *) = read_value(r);
        else
            read_field(r, *kinds, va_arg(places, void *));
    }
    va_end(places);
    return count - fields;
}

/* One record and nothing else: its bytes, its name for a sentence, fields. */
#define read_record(bytes, what, ...)                                                              \
    do {                                                                                           \
        struct reader record = read_from(bytes, what);                                             \
        for (uint64_t later = read_fields(&record, __VA_ARGS__); later != 0; later--)              \
            (void)read_value(&record);                                                             \
        read_end(&record);                                                                         \
    } while (0)

/* ---- the genesis file ---- */
struct member {
    struct view id;
    struct b32 consensus, log, cosign;
};

struct author {
    struct b32 key;
    uint32_t member;
    bool writes;       /* false: it did in an epoch that is over */
    bool listed;       /* by this epoch's genesis file */
    bool first;        /* by that of the ledger */
    uint64_t sequence; /* the last seen */
};

/* The file that is trusted, and what follows its genesis record (FORMAT, successors). */
static struct {
    struct b32 id;
    struct view successions;
} trusted;

struct succession {
    struct view record, missing;
    uint64_t epoch, height, log_size;
    struct b32 hash, log_root, block;
};

static bool next_succession(struct view *rest, struct succession *s)
{
    struct reader r = read_from(*rest, "the genesis file");
    if (rest->len == 0)
        return false;
    s->record = read_value(&r);
    *rest = after(*rest, s->record.len);
    read_record(s->record, "the genesis file", "uuhuhvh", &s->epoch, &s->height, &s->hash,
                &s->log_size, &s->log_root, &s->missing, &s->block);
    return true;
}

struct genesis {
    struct b32 chain_id, members_hash;
    struct view name, time_source, first_date;
    uint64_t created_ms, quorum, leader_seed, state_bits, rules;
    uint64_t epoch, voters, silent, removed;
    uint32_t count, authors, keys;
    struct b32 key[KEYS_MAX]; /* all of them */
    struct member member[MEMBERS_MAX];
    struct author author[AUTHORS_MAX];
};

/* Every key is a point of prime order and stands in the file once. */
static void take_key(struct genesis *g, const struct b32 *key)
{
    hold(crypto_core_ed25519_is_valid_point(key->b) == 1, "the genesis file has a bad key");
    for (uint32_t i = 0; i < g->keys; i++)
        hold(!equal(g->key[i], key), "the genesis file lists a key twice");
    g->key[g->keys++] = *key;
}

static void read_member(struct reader *r, struct genesis *g)
{
    struct member *m = &g->member[g->count];
    uint64_t keys, rights;
    read_fields(r, "t--hhh--a", &m->id, &m->consensus, &m->log, &m->cosign, &keys);
    hold(keys <= MEMBER_KEYS_MAX, "the genesis file gives a member too many keys");
    take_key(g, &m->consensus);
    take_key(g, &m->log);
    take_key(g, &m->cosign);
    for (; keys != 0; keys--) {
        struct author *author = &g->author[g->authors++];
        author->member = g->count;
        author->writes = (g->silent >> g->count & 1) == 0;
        author->listed = true;
        read_fields(r, "-hu-", &author->key, &rights);
        take_key(g, &author->key);
    }
    for (uint32_t i = 0; i < g->count; i++)
        hold(!same(g->member[i].id, m->id), "the genesis file names a member twice");
    g->count++;
}

/* The leaders' order follows from what the epoch stands on (A.3-2 of docs/internals/protocol.md).
 */
static void seed_leaders(struct genesis *g, const struct b32 *epoch_genesis)
{
    g->leader_seed = get_be(hash(join("h", epoch_genesis)).b, 8);
}

/* `silent`: members without a vote, in a later epoch. */
static void read_genesis(struct genesis *g, struct view file, uint64_t silent)
{
    struct reader r = read_from(file, "the genesis file");
    uint64_t format, weak, count;
    const uint8_t *members;
    memset(g, 0, sizeof *g);
    g->silent = silent;
    uint64_t more =
        read_fields(&r, "utuubvvu----ua+++", &format, &g->name, &g->created_ms, &g->quorum, &weak,
                    &g->time_source, &g->first_date, &g->state_bits, &g->rules, &count);
    hold(format == 1 && g->rules != 0, "the genesis file has an unknown format");
    hold(count > 0 && count <= MEMBERS_MAX, "the genesis file has no members, or too many");
    hold(g->state_bits >= 4 && g->state_bits <= 20, "genesis state_bits is out of range");
    for (members = r.at; g->count < count;)
        read_member(&r, g);
    struct view listed = {members, (size_t)(r.at - members)};
    for (; more != 0; more--) /* what a member may add in a day; how a day ends */
        (void)read_value(&r);
    read_end(&r);
    g->voters = count - (uint64_t)__builtin_popcountll(silent);
    hold(silent >> count == 0 && g->quorum <= g->voters && 2 * g->quorum > g->voters,
         "the genesis file's quorum is not a majority");
    hold(weak == 1 || g->quorum >= 2 * g->voters / 3 + 1, "the genesis file's quorum is weak");
    g->members_hash = hash(join("z8v", "tallystick/members/v1", g->quorum, listed));
    g->chain_id = hash_of("tallystick/genesis/v1", file);
    seed_leaders(g, &g->chain_id);
}

/* A whole genesis file.  Gives its successions. */
static struct view read_genesis_file(struct genesis *g, struct view file)
{
    struct reader r = read_from(file, "the genesis file");
    struct view record = read_value(&r), rest = after(file, record.len);
    struct succession s;
    read_genesis(g, record, 0);
    while (next_succession(&rest, &s))
        continue;
    return after(file, record.len);
}

static void trust(struct genesis *g, struct view file)
{
    trusted.successions = read_genesis_file(g, file);
    trusted.id = hash_of("tallystick/genesis/v1", file);
}

static uint64_t missing_of(const struct genesis *g, const struct succession *s)
{
    struct reader r = read_from(s->missing, "the genesis file");
    uint64_t missing = 0;
    struct view id;
    for (uint64_t left = read_count(&r, MEMBERS_MAX); left != 0; left--) {
        read_fields(&r, "t", &id);
        for (uint32_t i = 0; i < g->count; i++)
            missing |= (uint64_t)same(g->member[i].id, id) << i;
    }
    return missing;
}

static struct author *find_author(struct genesis *g, const struct b32 *key)
{
    for (uint32_t i = 0; i < g->authors; i++)
        if (equal(g->author[i].key, key))
            return &g->author[i];
    return NULL;
}

/* ---- certificates ---- */
enum { NOTARIZE = 1, NULLIFY = 2, FINALIZE = 3 };

struct cert {
    uint64_t kind, epoch, view, signers;
    struct b32 hash;
    struct view sigs;
};

static struct cert read_cert(struct reader *r)
{
    struct cert c;
    read_fields(r, "uuuhuy", &c.kind, &c.epoch, &c.view, &c.hash, &c.signers, &c.sigs);
    hold(c.kind >= NOTARIZE && c.kind <= FINALIZE, "a certificate has an unknown type");
    return c;
}

/* PROTOCOL A.2-3: A certificate MUST carry valid signatures of at least q distinct members of its
 * epoch. */
static void check_cert(const struct genesis *g, const struct cert *cert, const char *what)
{
    const uint8_t *sig = cert->sigs.at;
    size_t signers = (size_t)__builtin_popcountll(cert->signers);
    hold(cert->epoch == g->epoch, "%s belongs to another epoch", what);
    hold((cert->kind == NULLIFY) == is_zero(&cert->hash), "%s has the wrong kind of hash", what);
    hold(cert->signers >> g->count == 0 && (cert->signers & g->silent) == 0,
         "%s names signers who are not members", what);
    struct b32 under = g->chain_id;
    struct succession s;
    bool begins = false; /* all remaining voters sign a successor's first block */
    for (struct view rest = trusted.successions; !begins && next_succession(&rest, &s);)
        begins = cert->kind == FINALIZE && s.epoch == g->epoch && equal(cert->hash, &s.block);
    if (begins) {
        under = hash(join("zhv", "tallystick/succession/v1", &g->chain_id, s.record));
        hold(signers != 0 &&
                 (cert->signers | g->silent | missing_of(g, &s)) + 1 == UINT64_C(1) << g->count &&
                 (cert->signers & missing_of(g, &s)) == 0,
             "%s is not of all remaining members", what);
    }
    hold(begins || signers >= g->quorum, "%s has %zu signers where %" PRIu64 " are needed", what,
         signers, g->quorum);
    hold(cert->sigs.len == signers * 64, "%s does not have one signature for each signer", what);
    for (uint32_t i = 0; i < g->count; i++) {
        if ((cert->signers >> i & 1) == 0)
            continue;
        hold(signed_by(&g->member[i].consensus, sig,
                       join("zh188h", "tallystick/vote/v1", &under, cert->kind, cert->epoch,
                            cert->view, &cert->hash)),
             "%s: the signature of '%.*s' does not verify", what, (int)g->member[i].id.len,
             (const char *)g->member[i].id.at);
        sig += 64;
    }
}

/* ---- block headers ---- */
#define SUCCEEDS (UINT64_C(1) << 62) /* the view of a successor's first block */

struct header {
    struct b32 hash;
    uint64_t view, height, repeats, leader, parent_view, time_ms, log_size, signers;
    struct b32 parent_hash, log_root, state_root, body_root, just_root, contract, next;
};

/* Rule A.10-8 of docs/internals/protocol.md: only the block that the trusted file names follows a
 * predecessor's last. */
static void check_succession(const struct genesis *g, const struct header *h)
{
    struct succession s;
    bool named = false;
    for (struct view rest = trusted.successions; next_succession(&rest, &s);) {
        bool first = equal(h->hash, &s.block) && h->view == SUCCEEDS && g->epoch == s.epoch &&
                     h->height - 1 == s.height && equal(h->parent_hash, &s.hash) &&
                     !equal(h->next, &g->members_hash);
        named |= first;
        hold(h->height != s.height ||
                 (equal(h->repeats != 0 ? h->body_root : h->hash, &s.hash) &&
                  h->log_size == s.log_size && equal(h->log_root, &s.log_root)),
             "the block differs from the one that the successor ledger follows");
        hold(first || (h->height > s.height) == (g->epoch > s.epoch),
             "the block is of a history that this successor ledger has left");
    }
    hold(named || h->view != SUCCEEDS,
         "the block begins a successor ledger, and does not continue this one");
}

static struct header read_header(const struct genesis *g, struct view bytes)
{
    struct header h;
    uint64_t epoch;
    read_record(bytes, "the block header", "xuuuuuhuuuhhhhxhh", &g->chain_id, &epoch, &h.view,
                &h.height, &h.repeats, &h.leader, &h.parent_hash, &h.parent_view, &h.time_ms,
                &h.log_size, &h.log_root, &h.state_root, &h.body_root, &h.just_root,
                &g->members_hash, &h.next, &h.contract);
    hold(epoch == g->epoch, "the block header belongs to another epoch");
    h.hash = hash_of("tallystick/hdr/v1", bytes);
    check_succession(g, &h);
    return h;
}

/* PROTOCOL A.3-2 and A.2-2: the leader of its view signed it. */
static void check_leader(const struct genesis *g, const struct header *h, const uint8_t sig[64])
{
    uint64_t nth = (h->view + g->leader_seed) % g->voters, leader = 0;
    while ((g->silent >> leader & 1) != 0 || nth-- != 0)
        leader++;
    /* Any remaining member may propose a successor's first block. */
    hold(h->view == SUCCEEDS ? h->leader < g->count : h->leader == leader,
         "the block's leader is not the leader of its view");
    hold(
        signed_by(&g->member[h->leader].consensus, sig, join("zh", "tallystick/prop/v1", &h->hash)),
        "the leader's signature does not verify");
}

/* A certificate that makes this very block final; gives who signed it. */
static uint64_t read_final(const struct genesis *g, const struct header *h, struct view bytes)
{
    struct reader r = read_from(bytes, "the certificate");
    struct cert cert = read_cert(&r);
    read_end(&r);
    hold(cert.kind == FINALIZE && equal(cert.hash, &h->hash) && cert.view == h->view,
         "the certificate is for another block or kind of vote");
    check_cert(g, &cert, "the certificate");
    return cert.signers;
}

/* ---- envelopes and leaves ---- */
struct envelope {
    struct b32 author, root;
    uint64_t sequence, count;
    const uint8_t *sig;
};

/* Checks the signature; the id is the hash of what is signed. */
static struct b32 check_envelope(const struct genesis *g, const struct envelope *e)
{
    hold(e->count > 0 && e->count <= ENVELOPE_ENTRIES_MAX, "an envelope is empty or too full");
    struct view head = join("zhh84h", "tallystick/env/v1", &g->chain_id, &e->author, e->sequence,
                            e->count, &e->root);
    hold(signed_by(&e->author, e->sig, head), "the author's signature does not verify");
    return hash(head);
}

enum { LEAF_ENTRY = 1, LEAF_DECISION = 2 };

struct leaf {
    uint64_t kind;
    struct b32 envelope;
    uint64_t position;
    struct view bytes;
};

static struct leaf read_leaf(struct view bytes)
{
    struct leaf leaf;
    read_record(bytes, "the leaf", "uhuy", &leaf.kind, &leaf.envelope, &leaf.position, &leaf.bytes);
    hold(leaf.kind == LEAF_ENTRY || leaf.kind == LEAF_DECISION, "the leaf has an unknown type");
    hold(leaf.kind == LEAF_ENTRY || is_zero(&leaf.envelope), "a decision names an envelope");
    return leaf;
}

/* The hash of an entry's leaf, whose bytes are kept nowhere: they follow. */
static struct b32 entry_leaf(const struct b32 *envelope, uint64_t position, struct view entry)
{
    /* 00: a leaf of the tree; 94 01: four fields, an entry; c4, c5: bytes follow. */
    uint64_t wide = entry.len > 0xff;
    return hash(join(wide != 0 ? "41hu12v" : "41hu11v", UINT64_C(0x009401c4), UINT64_C(32),
                     envelope, position, 0xc4 + wide, (uint64_t)entry.len, entry));
}

/* ---- saying what was found ---- */
__attribute__((format(printf, 2, 3))) static void say(const char *name, const char *format, ...)
{
    va_list args;
    (void)printf("%-12s ", name);
    va_start(args, format);
    (void)vprintf(format, args);
    va_end(args);
    (void)putchar('\n');
}

static void say_b32(const char *name, const struct b32 *value)
{
    char hex[65];
    say(name, "%s", sodium_bin2hex(hex, sizeof hex, value->b, sizeof value->b));
}

/* The character that begins here, if it is not seen but changes what is: a control or a
 * text direction; 0: another. */
static uint32_t unseen(struct view text)
{
    uint32_t c = text.len < 2 ? 0 : (text.at[0] & 0x1fu) << 6 | (text.at[1] & 0x3fu);
    if (text.len >= 3 && text.at[0] == 0xe2)
        c = 0x2000 | (text.at[1] & 0x3fu) << 6 | (text.at[2] & 0x3fu);
    else if (text.len < 2 || (text.at[0] != 0xc2 && text.at[0] != 0xd8))
        return 0;
    return (c >= 0x80 && c < 0xa0) || c == 0x61c || c == 0x200e || c == 0x200f ||
                   (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069)
               ? c
               : 0;
}

/* Such characters of others are written out: they act on terminals. */
static void say_view(const char *name, struct view text)
{
    (void)printf("%-12s ", name);
    while (text.len != 0) {
        uint32_t c = unseen(text);
        size_t wide = c == 0 ? 1 : c < 0x800 ? 2 : 3;
        if (c == 0)
            (void)putchar(text.at[0]);
        else
            (void)printf("\\u%04x", (unsigned)c);
        text = after(text, wide);
    }
    (void)putchar('\n');
}

static void say_members(const char *name, const struct genesis *g, uint64_t members)
{
    for (uint32_t i = 0; i < g->count; i++)
        if ((members >> i & 1) != 0)
            say_view(name, g->member[i].id);
}

static void say_ledger_id(const struct genesis *g)
{
    struct succession s;
    say_b32("chain id", &trusted.id);
    for (struct view rest = trusted.successions; next_succession(&rest, &s);) {
        say("successor", "a break after block %" PRIu64, s.height);
        say_members("without", g, missing_of(g, &s));
    }
}

static void say_final(const struct genesis *g, const struct header *h)
{
    say("height", "%" PRIu64, h->height);
    say_b32("block", &h->hash);
    say_members("signed by", g, h->signers);
    say_view("ledger", g->name);
    say_ledger_id(g);
}

/* ---- receipts of leaves ---- */
/* A member's place; from 256 on, a guest of the member in the low five bits. */
static struct view party_id(const struct genesis *g, uint64_t party)
{
    static char text[32];
    hold((party < 256 ? party : party & 0x9f) < g->count, "a party is not a member or its guest");
    if (party < 256)
        return g->member[party].id;
    return (struct view){(const uint8_t *)text,
                         (size_t)snprintf(text, sizeof text, "guest_%" PRIu64, party)};
}

/* An entry's ninth field names the guest that it was signed for; 0: it has none. */
static uint64_t guest_of(struct view leaf)
{
    struct reader r = read_from(read_leaf(leaf).bytes, "the entry");
    return r.at < r.end && *r.at == 0x99 && read_fields(&r, "--------+") ? read_item(&r).n : 0;
}

static const struct author *check_author(struct genesis *g, const struct leaf *leaf,
                                         struct view list)
{
    const struct author *author;
    struct envelope e;
    struct view one, path;
    read_record(list, "the entry's author", "v", &one);
    read_record(one, "the entry's author", "huuhsy", &e.author, &e.sequence, &e.count, &e.root,
                &e.sig, &path);
    author = find_author(g, &e.author);
    hold(author != NULL, "the author is not in the genesis file");
    hold(equal(check_envelope(g, &e), &leaf->envelope),
         "the envelope is not the one the leaf names");
    hold(tree_includes(tree_leaf(leaf->bytes), leaf->position, e.count, path, &e.root),
         "the entry is not in the envelope its author signed");
    return author;
}

/* A leaf as receipts show it; gives an entry's author, NULL for a decision. */
struct shown {
    uint64_t index;
    struct view bytes, path, authorship;
};

static const struct author *check_leaf(struct genesis *g, const struct header *h,
                                       const struct shown *s)
{
    struct leaf leaf = read_leaf(s->bytes);
    hold(tree_includes(tree_leaf(s->bytes), s->index, h->log_size, s->path, &h->log_root),
         "the leaf is not in the log of that block");
    if (leaf.kind == LEAF_ENTRY)
        return check_author(g, &leaf, s->authorship);
    hold(same(s->authorship, no_elements), "a decision must not have an author");
    return NULL;
}

/* Rule A.10-6 of docs/internals/protocol.md: to the next epoch by its plan, which the header
 * of the last one's certified end names. */
static void enter_epoch(struct genesis *g, const struct header *end, struct view plan)
{
    static struct genesis old;
    struct view config;
    uint64_t number, suspended, removed;
    hold(equal(hash_of("tallystick/epoch/v1", plan), &end->next),
         "the plan does not match the hash in the epoch's last block");
    read_record(plan, "the plan", "u-uuy", &number, &suspended, &removed, &config);
    old = *g;
    read_genesis(g, config, suspended | removed);
    hold(number == old.epoch + 1 && same(g->name, old.name) && g->count >= old.count &&
             same(g->time_source, old.time_source) && same(g->first_date, old.first_date) &&
             g->created_ms == old.created_ms && g->state_bits == old.state_bits &&
             g->rules >= old.rules && (old.removed & ~removed) == 0,
         "the plan changes a setting that cannot change");
    for (uint32_t i = 0; i < old.count; i++)
        hold(same(g->member[i].id, old.member[i].id), "the plan changes the order of members");
    for (uint32_t i = 0; i < old.authors; i++) {
        struct author *author = find_author(g, &old.author[i].key);
        hold(author != NULL || g->authors < AUTHORS_MAX, "there are too many keys");
        if (author == NULL) {
            author = &g->author[g->authors++];
            *author = old.author[i];
            author->writes = author->listed = false;
        }
        author->first = old.epoch == 0 || old.author[i].first;
        author->sequence = old.author[i].sequence;
    }
    g->chain_id = old.chain_id;
    g->members_hash = end->next;
    g->epoch = number;
    g->removed = removed;
    seed_leaders(g, end->repeats != 0 ? &end->body_root : &end->hash);
}

/* Over so many links, or all there are. */
static void follow_links(struct genesis *g, struct view epochs, uint64_t most)
{
    struct reader r = read_from(epochs, "the epochs");
    struct view bytes, cert, plan;
    for (uint64_t left = read_count(&r, 1024); left != 0 && most != 0; left--, most--) {
        read_fields(&r, "yvy", &bytes, &cert, &plan);
        struct header end = read_header(g, bytes);
        (void)read_final(g, &end, cert);
        enter_epoch(g, &end, plan);
    }
}

/* A header that is final through its own certificate, or that of the last header
 * of its line of descent. */
static struct header check_final(struct genesis *g, struct view final, struct view descent)
{
    struct reader r = read_from(descent, "the receipt");
    struct view bytes, cert, epochs;
    struct header h;
    const uint8_t *sig;
    read_record(final, "the receipt's final block", "v", &bytes);
    read_record(bytes, "the receipt's final block", "ysvv", &bytes, &sig, &cert, &epochs);
    follow_links(g, epochs, UINT64_MAX);
    struct header last = h = read_header(g, bytes);
    check_leader(g, &h, sig);
    for (uint64_t left = read_count(&r, UINT32_MAX); left != 0; left--) {
        struct b32 parent = last.hash;
        read_fields(&r, "y", &bytes);
        last = read_header(g, bytes);
        hold(equal(last.parent_hash, &parent), "a later block does not descend from this one");
    }
    read_end(&r);
    h.signers = read_final(g, &last, cert);
    return h;
}

/* ---- receipts of state ---- */
/* A key and its value; an empty one is one that is not there. */
struct state {
    struct view key, value;
};

static struct b32 state_node(const struct b32 *left, const struct b32 *right)
{
    if (is_zero(left) && is_zero(right))
        return *left;
    return hash(join("zhh", "tallystick/snode/v1", left, right));
}

/* A bucket of (key hash, value hash), ascending, under a flat tree of buckets. */
static struct b32 state_root(const struct state *s, uint64_t bits, struct view bucket,
                             struct view path)
{
    struct b32 key_hash = hash_of("tallystick/skey/v1", s->key);
    struct b32 value_hash = hash_of("tallystick/sval/v1", s->value);
    struct b32 node = {{0}}, sibling;
    uint64_t number = get_be(key_hash.b, 4) >> (32 - bits);
    bool found = false;
    for (const uint8_t *at = bucket.at; at != bucket.at + bucket.len; at += 64) {
        hold(at == bucket.at || memcmp(at - 64, at, 32) < 0, "the bucket is out of order");
        hold(get_be(at, 4) >> (32 - bits) == number, "a key is in the wrong bucket");
        if (memcmp(at, key_hash.b, 32) == 0)
            found = memcmp(at + 32, value_hash.b, 32) == 0 || s->value.len == 0;
    }
    hold(found == (s->value.len != 0), "the record is not in the state");
    if (bucket.len != 0)
        node = hash_of("tallystick/bkt/v1", bucket);
    for (uint64_t i = 0; i < bits; i++) {
        memcpy(sibling.b, path.at + 32 * i, 32);
        node = (number >> i & 1) != 0 ? state_node(&sibling, &node) : state_node(&node, &sibling);
    }
    return node;
}

static struct header check_state(struct state *s, struct view receipt, struct genesis *g)
{
    struct view bucket, path, final, descent;
    uint64_t bits;
    read_record(receipt, "the receipt", "1xyyuyyvv", &g->chain_id, &s->key, &s->value, &bits,
                &bucket, &path, &final, &descent);
    hold(bits == g->state_bits && path.len == 32 * bits && bucket.len % 64 == 0,
         "the proof is malformed");
    struct header h = check_final(g, final, descent);
    hold(equal(state_root(s, bits, bucket, path), &h.state_root),
         "the record is not in the state of that block");
    return h;
}

/* ---- receipts about a case ---- */
enum { STATE = 1, CUSTODY, ABSENCE, DOSSIER, TRADELINE };
enum { OUTSIDE = MEMBERS_MAX }; /* in place of a bureau: all that are no members */

/* Of the record's many fields these, each at its place in docs/reference/records.md, tl_case.
 * Later rules append fields, which are passed over; a test holds both to be so. */
/* clang-format off */
#define CASE_FIELDS(X)                                                                             \
    X(id, 0) X(owner, 2) X(holder, 3) X(currency, 8) X(stage, 11) X(principal_minor, 37)           \
    X(interest_minor, 38) X(fee_minor, 39) X(cost_minor, 40) X(tax_minor, 41)                      \
    X(principal_charged_minor, 42) X(principal_paid_minor, 47) X(unapplied_minor, 53)              \
    X(accrued_on, 124) X(leaves, 169) X(history, 170) X(credit_minor, 187)                       \
    X(written_off_minor, 235) X(rest_forgiven, 239)
/* clang-format on */
#define PLACE(name, place) CASE_##name = (place),
enum { CASE_FIELDS(PLACE) CASE_PLACES = CASE_rest_forgiven + 1 };

/* A claim about a case, and what its record in the state says of it. */
struct claim {
    uint64_t kind,
        absent; /* the type of entry that is not there; or furnisher and bureau, a byte each */
    struct view id;
    bool found;
    uint64_t holder, leaves;
    uint64_t began_late, omitted; /* a tradeline's trail lacks earlier, or later, records */
    int64_t owed_minor;
    struct b32 history;
    struct item field[CASE_PLACES];
};

struct event { /* a leaf of the case */
    struct view leaf;
    uint64_t index, cause; /* cause: the first leaf a decision rests on */
    bool entry, has_cause, is_void;
    const struct type *type;
    int64_t date;
    struct view source, citation, body; /* source: an entry's reference, a decision's rule */
    const struct author *author;
    const struct event *effects, *next_effect; /* the decisions it caused, oldest first */
    struct b32 hash;
    struct view document;            /* an entry's hash of one */
    uint64_t judged, violations;     /* what a tradeline's trail says of a report ... */
    struct view eligible_on, policy; /* ... and since when which policy allowed it */
};

static struct {
    const struct genesis *g;
    struct view left;
    char currency[4];
    unsigned decimals;
    int edition; /* 1, which said less and showed more (2 looks the same), 3, 4 or 5 */
    struct event event[EVENTS_MAX];
    size_t events;
} page;

static int64_t amount_of(const struct item *item)
{
    return (int64_t)(item->kind == NEGATIVE ? 0 - item->n : item->n);
}

static void read_case(struct claim *c, struct view value)
{
    struct reader r = read_from(value, "the case's record");
    struct item *field = c->field;
    uint64_t fields = read_count(&r, UINT16_MAX);
    canonical(&r, fields > CASE_history); /* older rules end before the credit */
    for (uint64_t i = 0; i < fields; i++) {
        struct reader one = read_from(read_value(&r), "the case's record");
        if (i < CASE_PLACES)
            field[i] = read_item(&one);
    }
    read_end(&r);
    hold(same(field[CASE_id].bytes, c->id), "the record belongs to another case");
    canonical(&r, field[CASE_history].kind == BINARY && field[CASE_history].n == 32);
    memcpy(c->history.b, field[CASE_history].bytes.at, 32);
    for (size_t i = CASE_principal_minor; i <= CASE_tax_minor; i++)
        c->owed_minor += amount_of(&field[i]);
    c->holder = field[CASE_holder].n;
    c->leaves = field[CASE_leaves].n;
    c->found = true;
}

static void keep_event(const struct author *author, const struct shown *s, const struct b32 *leaf)
{
    hold(page.events < EVENTS_MAX, "there are more leaves than this program can hold");
    page.event[page.events++] =
        (struct event){.index = s->index, .leaf = s->bytes, .author = author, .hash = *leaf};
}

/* The record chains the case's leaves, so they are all here or it shows. */
static void check_leaves(struct genesis *g, const struct header *h, const struct claim *c,
                         struct view leaves)
{
    struct reader r = read_from(leaves, "the receipt");
    uint64_t left = read_count(&r, UINT32_MAX);
    struct b32 history = {{0}};
    hold(left == (c->found && c->kind >= ABSENCE ? c->leaves : 0), "some leaves are missing");
    for (; left != 0; left--) {
        struct shown s;
        struct view about;
        uint64_t type;
        struct leaf leaf;
        struct b32 leaf_hash;
        read_fields(&r, "uyyv", &s.index, &s.bytes, &s.path, &s.authorship);
        leaf = read_leaf(s.bytes);
        leaf_hash = tree_leaf(s.bytes);
        history = hash(join("zh8h", "tallystick/history/v1", &history, s.index, &leaf_hash));
        read_record(leaf.bytes, "the leaf", "uy------+", &type, &about); /* as decisions, too */
        hold(same(about, c->id), "a leaf is not about this case");
        hold(type != c->absent, "the case has an entry of the type claimed absent");
        hold(page.events == 0 || page.event[page.events - 1].index < s.index,
             "the leaves are out of order");
        if (c->kind == DOSSIER)
            keep_event(check_leaf(g, h, &s), &s, &leaf_hash);
        else
            hold(s.path.len == 0 && same(s.authorship, no_elements), "a leaf has an extra proof");
    }
    read_end(&r);
    hold(!c->found || c->kind < ABSENCE || equal(history, &c->history),
         "the leaves do not match the case's history hash");
}

/* A tradeline's trail lists its leaves by their numbers, so they are all here or it shows. */
static void check_trail(struct genesis *g, const struct header *h, struct claim *c,
                        const struct state *trail, struct view leaves)
{
    struct view steps, policy = {NULL, 0};
    hold(same(trail->key, join("sv2", "Y", c->id, c->absent)) && trail->value.len != 0,
         "the proven record is not that of this tradeline");
    read_record(trail->value, "the trail", "buv", &c->began_late, &c->omitted, &steps);
    struct reader listed = read_from(steps, "the trail"), r = read_from(leaves, "the receipt");
    c->leaves = read_count(&listed, EVENTS_MAX);
    hold(read_count(&r, UINT32_MAX) == c->leaves, "some leaves are missing");
    for (struct event *e = page.event; page.events < c->leaves; e++) {
        struct shown s;
        uint64_t index;
        read_fields(&r, "uyyv", &s.index, &s.bytes, &s.path, &s.authorship);
        const struct b32 leaf_hash = tree_leaf(s.bytes);
        keep_event(check_leaf(g, h, &s), &s, &leaf_hash);
        read_fields(&listed, "ubuvy", &index, &e->judged, &e->violations, &e->eligible_on,
                    &e->policy);
        hold(index == s.index, "a leaf is not about this tradeline");
        policy = e->policy = e->policy.len != 0 ? e->policy : policy;
        hold(e->judged == 0 || policy.len == 32, "a report has no policy");
    }
    read_end(&r);
}

/* Days since 1970 as 2024-01-31; its length. */
static size_t date_text(char text[24], int64_t date)
{
    int64_t z = date + 719468, era = (z >= 0 ? z : z - 146096) / 146097, day = z - era * 146097;
    int64_t year = (day - day / 1460 + day / 36524 - day / 146096) / 365;
    int64_t rest = day - (365 * year + year / 4 - year / 100), month = (5 * rest + 2) / 153;
    year += era * 400 + (month >= 10);
    return (size_t)(year < 0 || year > 9999 ? snprintf(text, 24, "none")
                                            : snprintf(text, 24, "%04d-%02d-%02d", (int)year,
                                                       (int)(month < 10 ? month + 3 : month - 9),
                                                       (int)(rest - (153 * month + 2) / 5 + 1)));
}

/* Interest runs on, and a receipt has no calendar: what is owed has it until that day. */
static void say_interest(const struct claim *c)
{
    int64_t booked = amount_of(&c->field[CASE_accrued_on]);
    char text[24];
    if (booked == INT32_MIN || amount_of(&c->field[CASE_principal_minor]) <= 0)
        return;
    (void)date_text(text, booked);
    say("", "with interest until %s", text);
}

static void say_claim(const struct genesis *g, const struct claim *c)
{
    static const char *const claims[] = {"",        "state",    "custody", "absence of type",
                                         "dossier", "tradeline"};
    char hex[33];
    say("receipt", "valid");
    say("case", "%s", sodium_bin2hex(hex, sizeof hex, c->id.at, c->id.len));
    say("claim", c->kind == ABSENCE ? "%s %" PRIu64 : "%s", claims[c->kind], c->absent);
    if (c->kind == TRADELINE) {
        say_members("furnisher", g, UINT64_C(1) << c->absent / 256);
        say_members("bureau", g, UINT64_C(1) << c->absent % 256);
    } else {
        say_view("held by", party_id(g, c->holder));
        say("owed", "%" PRId64 " minor units", c->owed_minor);
        say_interest(c);
    }
    say("leaves", "%" PRIu64, c->leaves);
}

static struct header check_case(struct view file, struct genesis *g, struct claim *c)
{
    struct view receipt, leaves;
    struct b32 check;
    struct state s;
    uint64_t format;
    read_record(file, "the receipt", "uuyuvvh", &format, &c->kind, &c->id, &c->absent, &receipt,
                &leaves, &check);
    hold(format == 2 && c->kind >= STATE && c->kind <= TRADELINE && c->id.len == 16 &&
             (c->kind == TRADELINE ? c->absent / 256 < MEMBERS_MAX && c->absent % 256 <= OUTSIDE
                                   : (c->absent != 0) == (c->kind == ABSENCE)),
         "the receipt has an unknown format");
    hold(equal(hash_of("tallystick/casereceipt/v1", (struct view){file.at, file.len - 32}), &check),
         "the receipt was changed since it was written: its checksum does not match");
    struct header h = check_state(&s, receipt, g);
    page.events = 0;
    if (c->kind == TRADELINE) {
        check_trail(g, &h, c, &s, leaves);
        return h;
    }
    hold(s.key.len == 17 && s.key.at[0] == 'c' && same(after(s.key, 1), c->id),
         "the proven record belongs to another case");
    if (s.value.len != 0)
        read_case(c, s.value);
    hold(c->found || (c->kind != CUSTODY && c->kind != DOSSIER), "there is no such case");
    (void)party_id(g, c->holder);
    check_leaves(g, &h, c, leaves);
    return h;
}

static void say_case(const struct genesis *g, const struct header *h, const struct claim *c)
{
    if (c->found || c->kind == TRADELINE)
        say_claim(g, c);
    else
        say("receipt", "valid: there is no such case");
    say_final(g, h);
}

static void verify_receipt(struct view file, struct genesis *g)
{
    struct view final;
    struct shown s;
    if (file.len > 1 && file.at[1] == 2) { /* the format of receipts about cases */
        struct claim c = {.found = false};
        struct header h = check_case(file, g, &c);
        say_case(g, &h, &c);
        return;
    }
    read_record(file, "the receipt", "1xuyyvv", &g->chain_id, &s.index, &s.bytes, &s.path, &final,
                &s.authorship);
    struct header h = check_final(g, final, no_elements);
    const struct author *author = check_leaf(g, &h, &s);
    say("receipt", "valid");
    say("leaf", "%" PRIu64, s.index);
    say("kind", "%s", author != NULL ? "entry" : "decision");
    if (author != NULL)
        say_view("author", g->member[author->member].id);
    if (author != NULL && guest_of(s.bytes) != 0)
        say_view("signed for", party_id(g, guest_of(s.bytes)));
    say_final(g, &h);
}

/* ---- promises of inclusion ---- */
struct promise {
    struct b32 member, author, envelope;
    uint64_t epoch, sequence, made_ms, by_ms, blocks;
    const uint8_t *sig;
};

static void read_promise(struct promise *p, const struct genesis *g, struct view bytes)
{
    read_record(bytes, "the commitment", "2xuhhuhuuus", &g->chain_id, &p->epoch, &p->member,
                &p->author, &p->sequence, &p->envelope, &p->made_ms, &p->by_ms, &p->blocks,
                &p->sig);
    hold(p->sequence != 0 && p->by_ms >= p->made_ms,
         "the inclusion commitment names no envelope, or was already due when it was made");
}

/* Holds it to the log keys of its epoch, which `g` must be at. */
static void say_promise(const struct genesis *g, const struct promise *p, const char *verdict)
{
    uint32_t i = 0;
    hold(g->epoch == p->epoch, "the epochs do not reach the commitment's epoch");
    while (i < g->count && !equal(g->member[i].log, &p->member))
        i++;
    hold(i < g->count, "the signer was not a member in the inclusion commitment's epoch");
    hold(signed_by(&p->member, p->sig,
                   join("zh8hh8h884", "tallystick/promise/v2", &g->chain_id, p->epoch, &p->member,
                        &p->author, p->sequence, &p->envelope, p->made_ms, p->by_ms, p->blocks)),
         "the inclusion commitment's signature does not verify");
    say("promise", "%s", verdict);
    say_view("promised by", g->member[i].id);
    say_b32("author", &p->author);
    say("sequence", "%" PRIu64, p->sequence);
    say_b32("envelope", &p->envelope);
    say("due", "%" PRIu64 " (Unix ms) and %" PRIu64 " blocks", p->by_ms, p->blocks);
}

static void verify_promise(struct view file, struct genesis *g)
{
    struct promise p;
    read_promise(&p, g, file);
    say_promise(g, &p, "valid");
}

/* A final block after the deadline, and the author's sequence enough blocks later. */
static void verify_breach(struct view file, struct genesis *g)
{
    static struct genesis then; /* at the late block, at the promise */
    struct view promise, late, receipt, epochs;
    struct promise p;
    struct state s;
    read_record(file, "the breach", "2yvy", &promise, &late, &receipt);
    read_promise(&p, g, promise);
    then = *g;
    struct header l = check_final(&then, late, no_elements);
    read_record(receipt, "the receipt", "-------v-", &epochs);
    read_record(epochs, "the receipt", "v", &epochs);
    read_record(epochs, "the receipt", "---v", &epochs);
    then = *g;
    follow_links(&then, epochs, p.epoch);
    struct header h = check_state(&s, receipt, g);
    hold(s.key.len == 33 && s.key.at[0] == 'a' && memcmp(s.key.at + 1, p.author.b, 32) == 0 &&
             (s.value.len == 0 || s.value.len == 8),
         "the proven state is not that of the envelope's author");
    uint64_t recorded = get_be(s.value.at, s.value.len);
    hold(recorded < p.sequence, "the inclusion commitment was kept");
    hold(recorded == p.sequence - 1, "an earlier envelope from the same author is missing");
    hold(l.time_ms >= p.by_ms, "the late block was made before the deadline");
    hold(l.height <= h.height && h.height - l.height >= p.blocks,
         "too few blocks are final after the deadline");
    say_promise(&then, &p, "broken");
    say("late block", "%" PRIu64, l.height);
    say_final(g, &h);
}

/* ---- lines and words ---- */
static bool take_prefix(struct view *line, const char *prefix)
{
    size_t len = strlen(prefix);
    if (line->len < len || memcmp(line->at, prefix, len) != 0)
        return false;
    *line = after(*line, len);
    return true;
}

/* What stands before the first `mark`; takes both. */
static bool take_until(struct view *rest, char mark, struct view *part)
{
    const uint8_t *at = rest->len == 0 ? NULL : memchr(rest->at, mark, rest->len);
    if (at == NULL)
        return false;
    *part = (struct view){rest->at, (size_t)(at - rest->at)};
    *rest = after(*rest, part->len + 1);
    return true;
}

static uint64_t read_decimal(struct view text, const char *what)
{
    uint64_t value = 0;
    hold(text.len > 0 && (text.len == 1 || text.at[0] != '0'), "%s is not a number", what);
    for (size_t i = 0; i < text.len; i++) {
        uint8_t digit = (uint8_t)(text.at[i] - '0');
        hold(digit <= 9 && value <= (UINT64_MAX - digit) / 10, "%s is not a number", what);
        value = value * 10 + digit;
    }
    return value;
}

/* Canonical base64; gives how many bytes it was, at most `cap`. */
static size_t read_base64(uint8_t *out, size_t cap, struct view text, const char *what)
{
    size_t len = 0;
    for (size_t i = 0; i < text.len; i++) /* libsodium takes AF for 2F, which is '/' */
        hold(text.at[i] < 0x80, "%s is not valid base64", what);
    hold(text.len > 0 && text.len % 4 == 0 &&
             sodium_base642bin(out, cap, (const char *)text.at, text.len, NULL, &len, NULL,
                               sodium_base64_VARIANT_ORIGINAL) == 0,
         "%s is not valid base64", what);
    return len;
}

/* ---- signed checkpoints ---- */
enum { LOG_KEY = 1, COSIGN_KEY = 4 };

/* Three lines, an empty one, and a line for each signature (C2SP tlog-checkpoint). */
struct checkpoint {
    struct view origin, text; /* the first line; all that is signed */
    uint64_t size;
    struct b32 root;
    bool log_signed;
    uint64_t cosigned; /* members, as bits */
    uint64_t unknown;  /* lines by keys that are no member's */
};

/* Whether a key id and signature are by that key; false: by another. */
static bool signs(const struct checkpoint *c, struct view name, uint64_t type,
                  const struct b32 *key, struct view line)
{
    char head[48] = "";
    size_t at = type == LOG_KEY ? 4 : 12; /* cosigners say when */
    struct b32 id = hash(join("vs1h", name, "\n", type, key));
    if (line.len < 4 || memcmp(id.b, line.at, 4) != 0)
        return false;
    hold(line.len == at + 64, "a signature has the wrong length");
    if (type != LOG_KEY)
        (void)snprintf(head, sizeof head, "cosignature/v1\ntime %" PRIu64 "\n",
                       get_be(line.at + 4, 8));
    hold(signed_by(key, line.at + at, join("sv", head, c->text)),
         "the signature of '%.*s' does not verify", (int)name.len, (const char *)name.at);
    return true;
}

/* Members sign as the log, and cosign under a name of their own: origin/id. */
static void read_signature(struct checkpoint *c, const struct genesis *g, struct view line)
{
    uint8_t bytes[NOTE_TEXT_MAX];
    struct view name, own, signature = {bytes, 0};
    hold(take_prefix(&line, "\xe2\x80\x94 ") && take_until(&line, ' ', &name) && name.len != 0,
         "a signature line is malformed");
    signature.len = read_base64(bytes, sizeof bytes, line, "a signature");
    for (uint32_t i = 0; i < g->count; i++) {
        const struct member *m = &g->member[i];
        own = join("vsv", c->origin, "/", m->id);
        if (same(name, own) && signs(c, name, COSIGN_KEY, &m->cosign, signature)) {
            c->cosigned |= UINT64_C(1) << i;
            return;
        }
        if (same(name, c->origin) && signs(c, name, LOG_KEY, &m->log, signature)) {
            c->log_signed = true;
            return;
        }
    }
    c->unknown++;
}

/* What it states; gives its signature lines. */
static struct view read_checkpoint(struct checkpoint *c, struct view file, const struct genesis *g)
{
    struct view text, size, base64;
    size_t split = file.len;
    while (split >= 2 && !(file.at[split - 1] == '\n' && file.at[split - 2] == '\n'))
        split--;
    hold(split >= 2 && split <= NOTE_TEXT_MAX, "the checkpoint is not a signed note");
    c->text = text = (struct view){file.at, split - 1};
    hold(take_until(&text, '\n', &c->origin) && take_until(&text, '\n', &size) &&
             take_until(&text, '\n', &base64) && text.len == 0,
         "the checkpoint must consist of origin, size and root");
    hold(same(c->origin, g->name), "the checkpoint belongs to another ledger");
    c->size = read_decimal(size, "the checkpoint's size");
    hold(read_base64(c->root.b, sizeof c->root.b, base64, "the checkpoint's root") ==
             sizeof c->root.b,
         "the checkpoint's root is not a valid hash");
    return after(file, split);
}

static void verify_checkpoint(struct view file, struct genesis *g)
{
    struct checkpoint c = {.cosigned = 0};
    struct view line, lines, links;
    if (call.epochs != NULL) {
        read_record(map_file(call.epochs), "the epoch file", "xv", &g->chain_id, &links);
        follow_links(g, links, UINT64_MAX);
    }
    for (lines = read_checkpoint(&c, file, g); take_until(&lines, '\n', &line);)
        read_signature(&c, g, line);
    hold(lines.len == 0, "the checkpoint's last line does not end with a newline");
    hold(c.log_signed, "no member signed the checkpoint with its log key");
    hold((uint64_t)__builtin_popcountll(c.cosigned & ~g->silent) >= g->quorum,
         "no quorum of the members cosigned the checkpoint");
    hold(!call.strict || c.unknown == 0, "%" PRIu64 " signature lines use unknown keys", c.unknown);
    say("checkpoint", "valid");
    say_view("origin", c.origin);
    say("size", "%" PRIu64, c.size);
    say_b32("root", &c.root);
    say_members("cosigned by", g, c.cosigned);
    say("others", "%" PRIu64 " signature lines by non-member keys", c.unknown);
}

/* ---- what a dossier's page says ---- */
/* The page is written once more, by this program's own hand, from the evidence alone,
 * and held to the one at hand as it goes: no figure, word or mark can be another.  These
 * tables say how leaves read; a test holds them to the records of docs/reference/records.md and to
 * the titles that dossiers use. */

static const struct {
    const char *name, *words;
} vocabulary[] = {
    {"debt_class", ",0 consumer,1 commercial,2 public,"},
    {"band", ",0 none,1 low,2 medium,3 high,"},
    {"daycount", ",0 ACT/365F,1 ACT/360,2 ACT/ACT-ISDA,3 30/360-US,4 30E/360,"},
    {"bucket", ",0 principal,1 interest,2 fee,3 cost,4 tax,"},
    {"authority", ",0 contract,1 statute,2 court,"},
    {"reason", ",0 goodwill,1 error,2 returned_goods,3 insurance,4 waiver,5 court,"},
    {"method", ",0 other,1 cash,2 transfer,3 direct_debit,4 card,5 check,"},
    {"reversal_reason", ",0 error,1 bounced,2 chargeback,3 unauthorised,"},
    {"kind", ",0 sent,1 served,2 reminder,3 demand,4 validation,5 legal,6 undeliverable,7 "
             "deposit,8 negative,9 transfer,"},
    {"act",
     ",0 contact,1 placement,2 suit,3 sale,4 furnish,5 charge,6 debit,7 notice,8 reage,9 erase,"},
    {"channel", ",0 call,1 letter,2 email,3 sms,4 visit,5 voice,6 push,7 social,8 postcard,"},
    {"person", ",0 debtor,1 attorney,2 estate,3 third_party,4 family,"},
    {"purpose", ",0 collect,1 terminate,2 may_invoke,3 invokes,"},
    {"place", ",0 home,1 work,2 other,"},
    {"outcome", ",0 no_answer,1 busy,2 not_in_service,3 voicemail,4 wrong_person,5 conversation,6 "
                "delivered,7 bounced,"},
    {"scope", ",0 autodial,1 email,2 sms,3 esign,4 third_party,5 calls,6 data,"},
    {"protection", ",0 cease,1 opt_out,2 wrong_number,3 death,4 bankruptcy,5 identity_theft,"},
    {"end_reason", ",0 error,1 withdrawn,2 disproved,"},
    {"basis", ",0 used,1 confirmed,2 handed_over,3 wrong,"},
    {"itemised_by", ",0 statement,1 charge_off,2 payment,3 transaction,4 judgment,"},
    {"debt_kind", ",0 unknown,1 medical,2 hospital,3 card,4 loan,5 rent,6 utility,7 other,"},
    {"given_by", ",0 none,1 row,2 answer,3 ledger,"},
    {"regime", ",0 contract,1 fdcpa,2 fcra_direct,3 fcra_acdv,4 fcba,5 commercial,6 appeal,"},
    {"dispute_reason", ",0 other,1 not_mine,2 paid,3 amount,4 idtheft,5 bankruptcy,6 deceased,7 "
                       "timebarred,8 goods,9 service,"},
    {"resolution_outcome", ",0 rejected,1 upheld_part,2 upheld_full,3 withdrawn,"},
    {"acdv_answer_outcome", ",0 verified,1 modified,2 delete,3 delete_fraud,"},
    {"acdv_part", ",0 statement,1 evidence,"},
    {"acdv_state", ",0 verified,1 modified,2 delete,3 delete_fraud,4 open,5 unverified,"},
    {"step", ",0 week,1 fortnight,2 month,"},
    {"hardship_reason", ",0 other,1 unemployment,2 illness,"},
    {"return_reason",
     ",0 uncollectible,1 paid,2 bankruptcy,3 deceased,4 skip,5 cease,6 dispute,7 fraud,8 request,"},
    {"peer", ",0 silent,1 same,2 differs,"},
    {"mode", ",0 net,1 gross,2 combined,"},
    {"result", ",0 not_on_duty,1 on_duty,2 unknown,"},
    {"furnish_delete_reason", ",0 error,1 fraud,2 transferred,"},
    {"charge_off_reason", ",0 age,1 bankruptcy,2 fraud,3 deceased,4 other,"},
    {"cancel_reason", ",0 error,1 fraud,2 court,3 forgiven,4 discharged,"},
    {"hold", ",0 cease,1 dispute_validation,2 dispute_fcra,3 dispute_fcba,4 bankruptcy_stay,5 "
             "discharged,6 deceased,7 scra,8 idtheft_block,9 trafficking_block,10 attorney,11 "
             "hardship,12 litigation,13 timebarred,14 obsolete,15 fraud_investigation,16 "
             "regulator,17 disaster,18 moratorium_uk,19 manual,20 dispute,"},
    {"buyback_reason", ",0 other,1 fraud,2 bankruptcy,3 deceased,4 misdescribed,"},
    {"stage", ",0 current,5 predue,10 overdue,20 reminding,30 contact,40 demand,50 resolution,60 "
              "internal,70 placed,80 legal,90 charged_off,95 reactivated,101 paid,102 settled,103 "
              "sold,104 discharged,105 cancelled,106 uncollectible,"},
    {"action_kind", ",0 reminder,1 call,2 demand,3 notice,4 legal_review,5 campaign,6 review,7 "
                    "predue_reminder,8 dispute_answer,9 debit,10 settlement_offer,"},
    {"document_kind", ",0 other,1 contract,2 statement,3 judgment,4 bill_of_sale,5 letter,"},
    {"ground", ",0 not_needed,1 consent,2 objection,3 unlawful,4 obligation,5 expired,"},
};

static const struct body {
    const char *name, *fields;
} bodies[] = {
    {"policy_adopted", "- name:t version from_height approvals"},
    {"law_adopted", "- tables from_on:d unreviewed:b approvals"},
    {"policy_move", "-"},
    {"scheduled", "epoch from_height - approvals"},
    {"scored", "- score band expected_minor shadow:b"},
    {"risk_band", "band:band -"},
    {"named", "member:m kind epoch view"},
    {"agreement", "- debt_class:debt_class product:t jurisdiction:t currency policy:t opened_on:d "
                  "due_on:d principal_minor subject:y"},
    {"joint", "subject:y ecoa"},
    {"person", "reason:t debtor"},
    {"terms", "rate_bp daycount:daycount from_on:d consent:y"},
    {"charge", "bucket:bucket amount_minor due_on:d authority:authority clause:t"},
    {"schedule", "-"},
    {"accrual", "from_on:d to_on:d principal_minor rate_bp amount_minor part"},
    {"fee", "bucket:bucket amount_minor"},
    {"taken_over", "paid_minor owed_minor paid_on:d commenced_on:d stage:stage reminders step_on:d "
                   "demand_until_on:d agency:t charged_off_on:d"},
    {"adjustment", "reason:reason bucket:bucket amount_minor note:t"},
    {"adjusted", "from_on:d owed_minor credit_minor"},
    {"listed", "open_minor due_on:d complete_on:d with_credits:b"},
    {"credit_moved", "- - amount_minor"},
    {"undo", "about entry_ref:t entry_on:d payment:t bucket:bucket amount_minor"},
    {"overrule", "entry_leaf about member:t payment:t amount_minor note:t"},
    {"reviewed", "entry_leaf"},
    {"review_due", "about member:t owner:t undoable:b"},
    {"rate", "rate_bp from_on:d notice:y"},
    {"payment", "payment:t amount_minor method:method"},
    {"postdated", "payment:t amount_minor deposit_on:d"},
    {"confirmed", "through_on:d covered_minor shared_minor"},
    {"debt_facts", "kind:debt_kind kind_by:given_by delinquent_on:d delinquent_by:given_by "
                   "incurred_on:d incurred_by:given_by paid_on:d paid_by:given_by "
                   "charged_off_on:d charged_off_by:given_by"},
    {"forwarded", "counsel:t firm:t"},
    {"started", "payment:t amount_minor until_on:d"},
    {"share", "payment:t amount_minor method:method total_minor directed:b"},
    {"allocation",
     "principal_minor interest_minor fee_minor cost_minor tax_minor unapplied_minor reversed:b"},
    {"reversal", "payment:t reason:reversal_reason fee_minor clause:t"},
    {"amount", "amount_minor"},
    {"refund", "amount_minor"},
    {"autopay", "amount_minor first_on:d varies:b"},
    {"debit_notice", "amount_minor debit_on:d channel:t"},
    {"return_code", "payment:t code:t"},
    {"answer", "reason:t"},
    {"notice", "kind:kind channel:t template:t"},
    {"act", "act:act debtor channel:channel person:person purpose:purpose place:place marks "
            "amount_minor bucket:bucket clause:t venue:t"},
    {"permitted", "act:act allowed:b rules:t expires_on:d"},
    {"contact",
     "channel:channel person:person purpose:purpose outcome:outcome debtor place:place marks"},
    {"delivery", "item:t delivered:b"},
    {"preferences",
     "debtor zones:y quiet_from_min quiet_to_min no_work:b residence:t signed_in:t language:t"},
    {"preferences_end", "debtor zones:b quiet:b no_work:b residence:b"},
    {"zones_found", "debtor zones:y"},
    {"person_match", "debtor - separate:b"},
    {"report_answer", "debtor report confirmed:b"},
    {"protection_end", "debtor protection:protection reason:end_reason channel:channel"},
    {"hours_consent", "debtor from_min to_min until_on:d"},
    {"location_call", "debtor party:t channel:channel outcome:outcome marks"},
    {"moved", "debtor jurisdiction:t zones:y"},
    {"quiet_days", "debtor monday:b tuesday:b wednesday:b thursday:b friday:b saturday:b sunday:b"},
    {"consent", "debtor scope:scope from_on:d until_on:d"},
    {"cease", "written:b medium:t debtor"},
    {"opt_out", "debtor channel:channel"},
    {"address", "debtor channel:channel basis:basis"},
    {"demand", "amount_minor deadline_on:d"},
    {"validation", "debtor itemised_by:itemised_by itemised_on:d itemised_minor interest_minor "
                   "fees_minor paid_minor credits_minor now_minor channel:channel marks"},
    {"dispute_ref", "dispute:t"},
    {"dispute", "dispute:t regime:regime reason:dispute_reason disputed_minor written:b"},
    {"resolution", "dispute:t outcome:resolution_outcome corrected_minor"},
    {"acdv", "control:t reason:dispute_reason"},
    {"acdv_answer", "control:t outcome:acdv_answer_outcome corrected_minor"},
    {"acdv_opened", "control:t furnisher:t reason:dispute_reason"},
    {"acdv_document", "control:t part:acdv_part bytes document:h"},
    {"acdv_result", "control:t bureau:t outcome:acdv_answer_outcome corrected_minor bytes -"},
    {"acdv_status", "dispute_leaf bureau:t furnisher:t state:acdv_state due_on:d"},
    {"acdv_told", "dispute_leaf furnisher:t"},
    {"certified", "not_fraud:b"},
    {"billing", "dispute:t reason:dispute_reason disputed_minor statement_on:d"},
    {"settlement", "amount_minor pay_by_on:d expires_on:d"},
    {"settlement_parts", "amount_minor share_bp grace_days expires_on:d -"},
    {"settlement_terms", "amount_minor forgiven_minor parts part_minor reportable:b"},
    {"deal_end", "amount_minor paid_minor forgiven_minor"},
    {"plan", "amount_minor parts step:step grace_days first_on:d expires_on:d"},
    {"plan_interest",
     "principal_minor rate_bp parts step:step grace_days first_on:d expires_on:d clause:t"},
    {"plan_choice", "total_minor part_minor step:step first_on:d"},
    {"plan_custom", "total_minor part_minor step:step first_on:d down_minor then_on:d second_day"},
    {"plan_move", "number due_on:d"},
    {"plan_terms", "principal_minor interest_minor parts part_minor last_minor"},
    {"instalment", "number due_on:d amount_minor paid_minor"},
    {"due", "number due_on:d principal_minor interest_minor fee_minor past_due_minor"},
    {"promise", "amount_minor pay_by_on:d"},
    {"hardship", "reason:hardship_reason from_on:d until_on:d"},
    {"reage", "due_on:d"},
    {"offer", "agency:t terms:t"},
    {"placement", "agency:m tier balance_minor"},
    {"return", "reason:return_reason"},
    {"compared", "member:m counterpart currency peer:peer compared different -"},
    {"settled",
     "agency:m creditor currency period mode:mode commission_minor remit_minor invoice_minor"},
    {"invoiced", "agency:m creditor currency period mode:mode amount_minor open_minor"},
    {"commission", "agency:m direct:b earning_minor costs_minor commission_minor"},
    {"release", "approver:t venue:t sue_until_on:d"},
    {"suit", "court:t amount_minor"},
    {"judgment", "principal_minor interest_minor fee_minor cost_minor tax_minor rate_bp"},
    {"dismissal", "with_prejudice:b"},
    {"legal_notice", "amount_minor deadline_on:d court:t"},
    {"scra", "result:result"},
    {"furnished", "cycle account_status balance_minor flagged_disputed:b flagged_closed:b bureaus"},
    {"eligible", "commenced_on:d balance_minor"},
    {"furnish_delete", "reason:furnish_delete_reason bureaus"},
    {"bureau", "cycle code:t furnisher:t"},
    {"charge_off", "reason:charge_off_reason"},
    {"charged", "balance_minor"},
    {"waiver", "from_on:d"},
    {"recovery", "amount_minor recovered_minor"},
    {"cancel", "reason:cancel_reason"},
    {"bankruptcy", "chapter case_hash:y debtor"},
    {"discharge", "in_scope:b debtor"},
    {"deceased", "died_on:d debtor"},
    {"service", "debtor from_on:d until_on:d excess_minor"},
    {"hold", "hold:hold reason:t"},
    {"span", "reason:t from_on:d until_on:d"},
    {"sale", "buyer:t price_hash:y recourse:b"},
    {"buyback", "reason:buyback_reason"},
    {"title", "seller:t buyer:t sold_on:d sold_minor -"},
    {"bought", "principal_minor interest_minor fee_minor cost_minor tax_minor"},
    {"finding", "about why:t"},
    {"violation", "about why:t member:t"},
    {"restatement", "from_on:d through_on:d - unaware_count -"},
    {"kpi",
     "month promises_kept promises_broken plans_completed plans_broken settlements_completed "
     "settlements_void placements recalls charge_offs violations denials cases"},
    {"stage", "from:stage to:stage"},
    {"action", "kind:action_kind balance_minor"},
    {"record", "act:t amount_minor note:t"},
    {"vault", "version -"},
    {"document", "kind:document_kind bytes document:h"},
    {"document_ref", "document:h"},
    {"vault_access", "member:m version -"},
    {"erasure", "ground:ground"},
    {"erasure_order", "version - -"},
    {"attestation", "- destroyed_ms copies"},
    {"erased", "version - - removed"},
};

static const struct type {
    uint64_t code;
    const char *body, *title;
} types[] = {
    {1033, "policy_adopted", "POLICY_ADOPTED"},
    {1037, "law_adopted", "LAW_ADOPTED"},
    {1038, "policy_move", "The case moves to a newer version of its policy"},
    {1042, "scheduled", "EPOCH_SCHEDULED"},
    {1046, "scored", "The case is scored"},
    {1047, "risk_band", "The risk of late payment is rated"},
    {1051, "named", "MEMBER_NAMED"},
    {2010, "agreement", "The debt is recorded"},
    {2011, "joint", "Another person owes the debt too"},
    {2012, "person", "The consumer closes the account"},
    {2013, "taken_over", "The debt is taken over as it stands"},
    {2014, "person_match", "The debtor is matched with other debts"},
    {2020, "terms", "The agreement's terms change"},
    {2030, "charge", "A charge is added"},
    {2040, "schedule", "The debt is to be paid in instalments"},
    {2050, "accrual", "Interest is booked"},
    {2060, "fee", "A fee is assessed"},
    {2070, "adjustment", "The balance is adjusted"},
    {2071, "adjusted", "The balance changes without a payment"},
    {2080, "rate", "The rate of interest changes"},
    {2090, "listed", "The creditor's list of open items states the debt"},
    {2091, "reage", "The due date changes"},
    {2092, "confirmed", "The holder confirms how far its books reach"},
    {2093, "debt_facts", "The debt's kind or dates are stated"},
    {3010, "payment", "A payment is received"},
    {3011, "postdated", "A postdated payment is taken"},
    {3012, "share", "A share of a payment is received"},
    {3013, "started", "A payment is on its way, or no longer"},
    {3020, "allocation", "The payment is applied"},
    {3030, "reversal", "A payment is taken back"},
    {3031, "return_code", "The bank gives its reason for a return"},
    {3040, "amount", "More was paid than is owed"},
    {3041, "refund", "Money is paid back to the debtor"},
    {3042, "credit_moved", "The customer's credit moves between debts"},
    {3050, "autopay", "The debtor authorises debits"},
    {3051, "answer", "The debtor stops the debits"},
    {3052, "debit_notice", "A notice of a debit is sent"},
    {4010, "notice", "A notice"},
    {4020, "act", "Leave to act is asked for"},
    {4021, "permitted", "Leave to act is given or refused"},
    {4030, "contact", "The debtor is contacted"},
    {4031, "location_call", "A third party is asked where the debtor is"},
    {4040, "contact", "The debtor makes contact"},
    {4050, "delivery", "A letter arrives, or comes back"},
    {4060, "preferences", "The debtor says how to be reached"},
    {4061, "preferences_end", "The debtor takes back how to be reached"},
    {4062, "zones_found", "The debtor's time zones are found"},
    {4063, "moved", "The debtor has moved"},
    {4064, "quiet_days", "The debtor names days without contact"},
    {4070, "consent", "The debtor consents"},
    {4071, "consent", "The debtor takes a consent back"},
    {4072, "hours_consent", "The debtor consents to other hours"},
    {4080, "cease", "The debtor asks not to be contacted"},
    {4081, "cease", "The debtor refuses to pay"},
    {4090, "person", "The debtor is represented by an attorney"},
    {4091, "person", "The attorney's representation ends"},
    {4100, "opt_out", "The debtor opts out of a way of contact"},
    {4110, "address", "An address may be used, or not"},
    {4111, "person", "The number on file is not the debtor's"},
    {5010, "demand", "Payment is demanded by a day"},
    {5020, "validation", "The notice of what is owed is sent"},
    {5030, "person", "The debtor asks who the original creditor is"},
    {5031, "answer", "The original creditor is named"},
    {5040, "dispute_ref", "The debt is verified"},
    {6010, "dispute", "The debt is disputed"},
    {6020, "dispute_ref", "A dispute is called frivolous"},
    {6021, "dispute_ref", "A dispute repeats an earlier one"},
    {6030, "resolution", "A dispute is resolved"},
    {6040, "acdv", "The debt is disputed through a bureau"},
    {6041, "acdv_answer", "The bureau's question is answered"},
    {6042, "acdv_opened", "A bureau passes on the consumer's dispute"},
    {6043, "acdv_document", "The consumer's words or a document come with the dispute"},
    {6044, "acdv_result", "The furnisher answers the bureau's dispute"},
    {6045, "acdv_status", "How the bureau's dispute stands"},
    {6046, "acdv_told", "The bureau has told the consumer the result"},
    {6050, "billing", "A billing error is noticed"},
    {6051, "dispute_ref", "The dispute is acknowledged"},
    {6052, "dispute_ref", "More is sent about the dispute"},
    {7010, "settlement", "A settlement is offered"},
    {7011, "settlement", "The debtor offers another settlement"},
    {7012, "answer", "An offer is withdrawn"},
    {7013, "settlement_parts", "A settlement in parts is offered"},
    {7014, "settlement_terms", "What the offered settlement comes to"},
    {7020, "answer", "The settlement is accepted"},
    {7021, "promise", "The debtor chooses the policy's settlement"},
    {7030, "deal_end", "The settlement is completed"},
    {7031, "deal_end", "The settlement is void"},
    {7040, "plan", "A payment plan is offered"},
    {7041, "answer", "The payment plan is accepted"},
    {7042, "plan_interest", "A payment plan with interest is offered"},
    {7043, "plan_terms", "What the offered plan comes to"},
    {7044, "plan_choice", "The debtor chooses one of the policy's payment plans"},
    {7045, "plan_choice", "A new payment plan replaces the running one"},
    {7046, "plan_move", "An installment moves to a later day"},
    {7047, "answer", "The payment plan is ended"},
    {7048, "plan_custom", "The debtor chooses a plan with a down payment, or twice a month"},
    {7050, "instalment", "An instalment is kept"},
    {7051, "instalment", "An instalment is missed"},
    {7052, "deal_end", "The payment plan is broken"},
    {7053, "deal_end", "The payment plan is completed"},
    {7054, "due", "An instalment falls due"},
    {7055, "instalment", "The payment plan goes on, with a new last installment"},
    {7060, "promise", "The debtor promises to pay"},
    {7061, "deal_end", "The promise is kept"},
    {7062, "deal_end", "The promise is broken"},
    {7070, "hardship", "The debtor is in hardship"},
    {7071, "answer", "The relief for hardship ends"},
    {7080, "reage", "The account is brought up to date"},
    {8010, "offer", "The case is offered to an agency"},
    {8011, "answer", "The agency takes the case"},
    {8012, "answer", "The agency declines the case"},
    {8014, "placement", "The rules offer the case to an agency"},
    {8015, "placement", "The agency has custody"},
    {8020, "answer", "The case is recalled from the agency"},
    {8021, "placement", "The rules recall the case"},
    {8022, "answer", "A recall from the agency is announced"},
    {8023, "answer", "The agency objects to the recall"},
    {8024, "placement", "The rules announce a recall from the agency"},
    {8030, "return", "The agency returns the case"},
    {8041, "compared", "INVENTORY_COMPARED"},
    {8051, "settled", "A remittance is settled"},
    {8053, "invoiced", "An invoice between members is paid, or a part of it"},
    {8060, "commission", "A commission is due"},
    {9010, "release", "A person releases the case for suit"},
    {9020, "suit", "A suit is filed"},
    {9021, "judgment", "Judgment"},
    {9022, "answer", "The judgment is satisfied"},
    {9023, "dismissal", "The suit is dismissed"},
    {9024, "answer", "The suit is served"},
    {9025, "answer", "The debtor answers the suit"},
    {9026, "judgment", "The judgment is vacated"},
    {9027, "amount", "Wages or accounts are garnished"},
    {9028, "legal_notice", "A suit is announced"},
    {9030, "scra", "Military service is checked"},
    {9040, "forwarded", "The suit is forwarded to an attorney"},
    {9041, "amount", "The agency advances costs"},
    {10010, "furnished", "The debt is reported to a bureau"},
    {10011, "eligible", "The debt may be reported to a bureau"},
    {10020, "furnished", "What a bureau was told is corrected"},
    {10021, "furnish_delete", "A bureau is told to delete the debt"},
    {10025, "certified", "The furnisher certifies a deleted item as complete and accurate"},
    {10030, "bureau", "The bureau accepts the report"},
    {10031, "bureau", "The bureau rejects the report"},
    {11010, "charge_off", "The creditor asks for charge-off"},
    {11011, "charged", "The debt is charged off"},
    {11020, "waiver", "Interest is waived for good"},
    {11030, "recovery", "Money is recovered after charge-off"},
    {11040, "answer", "Collection is taken up again"},
    {11041, "answer", "Collection is not taken up again"},
    {11050, "cancel", "The debt is cancelled"},
    {11051, "answer", "The debt is given up as uncollectible"},
    {12010, "bankruptcy", "Bankruptcy is filed"},
    {12011, "person", "The bankruptcy is dismissed"},
    {12012, "discharge", "The debt is discharged in bankruptcy"},
    {12013, "person", "The debt is reaffirmed in bankruptcy"},
    {12014, "amount", "A claim is filed in the bankruptcy"},
    {12020, "deceased", "The debtor's death is recorded"},
    {12030, "service", "The debtor serves in the military"},
    {12031, "person", "The military service ends"},
    {12040, "person", "Identity theft is reported"},
    {12041, "person", "Reporting is blocked for identity theft"},
    {12042, "person", "The block for identity theft is lifted"},
    {12050, "hold", "A hold is set"},
    {12051, "hold", "A hold is released"},
    {12052, "span", "Relief for a disaster"},
    {12053, "span", "A regulator stops collection"},
    {12054, "span", "A moratorium stops collection"},
    {12060, "person", "Reporting is blocked for a victim of trafficking"},
    {12061, "person", "The block for trafficking is lifted"},
    {12070, "protection_end", "A protection of the debtor ends"},
    {12071, "report_answer", "Another owner's report about the debtor is answered"},
    {13010, "sale", "The debt is offered for sale"},
    {13011, "answer", "The debt is sold"},
    {13012, "answer", "The offer to sell is withdrawn"},
    {13013, "answer", "The offer to sell is declined"},
    {13020, "buyback", "The seller is to take the debt back"},
    {13021, "answer", "The seller takes the debt back"},
    {13030, "title", "The debt passed from one owner to the next"},
    {13031, "bought", "The balance that was bought"},
    {14020, "violation", "A rule was broken"},
    {14030, "restatement", "Earlier values are stated anew"},
    {14040, "kpi", "KPI_SNAPSHOT"},
    {14050, "stage", "The case moves on"},
    {14051, "action", "Something is due"},
    {14052, "finding", "The act is denied"},
    {14053, "finding", "The entry is a repeat and has no effect"},
    {14054, "finding", "An alert"},
    {14055, "finding", "The entry has no effect and is to be sent again"},
    {15010, "record", "An act recorded elsewhere"},
    {15020, "undo", "An entry is undone"},
    {15030, "review_due", "The owner is asked to review an entry"},
    {15031, "overrule", "The owner undoes an entry"},
    {15032, "reviewed", "The owner accepts an entry"},
    {16010, "vault", "Personal data is kept"},
    {16011, "vault_access", "A member may read the personal data"},
    {16012, "vault_access", "A member may no longer read the personal data"},
    {16015, "document", "A document is attached"},
    {16016, "document_ref", "A document is withdrawn"},
    {16017, "document", "A document comes with the debt from the seller"},
    {16020, "erasure", "Erasure of the personal data is asked for"},
    {16021, "erasure_order", "The personal data is to be erased"},
    {16022, "attestation", "A member has erased the personal data"},
    {16023, "erased", "The personal data is erased everywhere"},
};

/* Types that the statement tells apart. */
/* clang-format off */
#define TYPES(X) X(AGREEMENT, 2010) X(CHARGE, 2030) X(INTEREST_ACCRUED, 2050)                      \
    X(FEE_ASSESSED, 2060) X(ADJUSTMENT, 2070) X(BALANCE_ADJUSTED, 2071) X(ALLOCATION, 3020)        \
    X(PAYMENT_REVERSAL, 3030) X(REFUND_DUE, 3040) X(REFUND_PAID, 3041) X(DISPUTE_RESOLVED, 6030)   \
    X(ACDV_RESPONSE, 6041) X(SETTLEMENT_ACCEPT, 7020) X(SETTLEMENT_CHOSEN, 7021)                   \
    X(SETTLEMENT_COMPLETED, 7030) X(SETTLEMENT_VOID, 7031) X(INSTALMENT_DUE, 7054)                 \
    X(JUDGMENT, 9021) X(VACATED, 9026) X(CANCEL_DEBT, 11050) X(BANKRUPTCY_DISCHARGED, 12012)       \
    X(SCRA_ACTIVE, 12030) X(DEBT_SALE_ACCEPT, 13011) X(VIOLATION, 14020) X(STAGE_CHANGED, 14050)   \
    X(ACTION_DUE, 14051) X(DENIED, 14052) X(DUPLICATE, 14053) X(ALERT, 14054) X(DEFERRED, 14055)   \
    X(UNDO, 15020) X(OVERRULE, 15031) X(ACDV_ANSWER, 6044) X(BALANCE_BOUGHT, 13031)                \
    X(FURNISHED, 10010) X(FURNISH_CORRECT, 10020) X(FURNISH_DELETE, 10021)
/* clang-format on */
#define TYPE(name, code) TYPE_##name = (code),
enum { TYPES(TYPE) NO_DATE = INT32_MIN, PRINCIPAL = 0, WAIVER = 4 };

/* A page may be anybody's: what is quoted of it cannot act on a terminal. */
static const char *quoted(char out[49], struct view text)
{
    size_t len = 0;
    for (; len < 48 && len < text.len; len++)
        out[len] = text.at[len] < 0x20 || text.at[len] > 0x7e ? '?' : (char)text.at[len];
    out[len] = '\0';
    return out;
}

/* The page goes on with these bytes. */
static void is(struct view part)
{
    char found[49], wanted[49];
    size_t n = 0;
    while (n < part.len && n < page.left.len && page.left.at[n] == part.at[n])
        n++;
    hold(n == part.len, "the page says '%s' where the evidence says '%s'", quoted(found, page.left),
         quoted(wanted, part));
    page.left = after(page.left, part.len);
}

/* Ledger text is never markup.  Unseen characters are written out, except by the first release. */
static void is_text(struct view text)
{
    static const char special[] = "<>&\"", *const escaped[] = {"&lt;", "&gt;", "&amp;", "&quot;"};
    char code[12];
    for (; text.len != 0; text = after(text, 1)) {
        const char *found = text.at[0] == 0 ? NULL : strchr(special, text.at[0]);
        uint32_t c = unseen(text);
        size_t wide = c < 0x800 ? 2 : 3;
        if (found != NULL) {
            is((struct view){(const uint8_t *)escaped[found - special],
                             strlen(escaped[found - special])});
        } else if (c == 0 || (page.left.len >= wide && memcmp(page.left.at, text.at, wide) == 0)) {
            is((struct view){text.at, c == 0 ? 1 : wide});
        } else {
            int len = snprintf(code, sizeof code, "\\u%04x", (unsigned)c);
            is((struct view){(const uint8_t *)code, (size_t)len});
        }
        text = after(text, c == 0 ? 0 : wide - 1);
    }
}

/* A word for people: no unit at its end, no underscores, at most 127 bytes. */
static void is_word(struct view word)
{
    char text[128];
    if (word.len > 6 && memcmp(word.at + word.len - 6, "_minor", 6) == 0)
        word.len -= 6;
    word.len = word.len < sizeof text ? word.len : sizeof text - 1;
    for (size_t i = 0; i < word.len; i++)
        text[i] = word.at[i] == '_' ? ' ' : (char)word.at[i];
    is_text((struct view){(const uint8_t *)text, word.len});
}

/* -123456789 reads -1,234,567.89, with the sign for minus. */
static void is_amount(int64_t minor)
{
    uint64_t size = minor < 0 ? 0 - (uint64_t)minor : (uint64_t)minor;
    char digits[24], text[48];
    size_t len = 0, cents = page.decimals & 7u;
    size_t n = (size_t)snprintf(digits, sizeof digits, "%0*" PRIu64, (int)cents + 1, size);
    for (size_t i = 0; i < n; i++) {
        size_t left = n - i;
        if (left == cents && cents != 0)
            text[len++] = '.';
        else if (i != 0 && left > cents && (left - cents) % 3 == 0)
            text[len++] = ',';
        text[len++] = digits[i];
    }
    if (minor < 0)
        is((struct view){(const uint8_t *)"\xe2\x88\x92", 3});
    is((struct view){(const uint8_t *)text, len});
}

static void is_date(int64_t date)
{
    char text[24];
    if (date != NO_DATE)
        is((struct view){(const uint8_t *)text, date_text(text, date)});
}

/* The page goes on so.  After a % comes a value:
 * s t w  words of this program; text and a word of the ledger   const char *, struct view
 * n a d  a number, an amount, a date                            int64_t
 * h      32 bytes                                               const struct b32 * */
static void says(const char *form, ...)
{
    char text[65];
    va_list values;
    va_start(values, form);
    for (;;) {
        size_t len = strcspn(form, "%");
        is((struct view){(const uint8_t *)form, len});
        form += len;
        if (*form == '\0')
            break;
        if (form[1] == 's') {
            const char *words = va_arg(values, const char *);
            is((struct view){(const uint8_t *)words, strlen(words)});
        } else if (form[1] == 't') {
            is_text(va_arg(values, struct view));
        } else if (form[1] == 'w') {
            is_word(va_arg(values, struct view));
        } else if (form[1] == 'a') {
            is_amount(va_arg(values, int64_t));
        } else if (form[1] == 'd') {
            is_date(va_arg(values, int64_t));
        } else {
            if (form[1] == 'h')
                (void)sodium_bin2hex(text, sizeof text, va_arg(values, const struct b32 *)->b, 32);
            else
                (void)snprintf(text, sizeof text, "%" PRId64, va_arg(values, int64_t));
            is((struct view){(const uint8_t *)text, strlen(text)});
        }
        form += 2;
    }
    va_end(values);
}

/* ---- its leaves ---- */
static _Noreturn void unknown(uint64_t leaf)
{
    refuse(EXIT_FILE, "leaf %" PRIu64 " needs a later release of this program", leaf);
}

static int64_t signed_of(struct view value)
{
    struct reader r = read_from(value, "a leaf");
    struct item item = read_item(&r);
    return amount_of(&item);
}

static struct event *event_at(uint64_t index)
{
    size_t low = 0, high = page.events;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (page.event[middle].index < index)
            low = middle + 1;
        else
            high = middle;
    }
    return low < page.events && page.event[low].index == index ? &page.event[low] : NULL;
}

static void read_event(struct event *e)
{
    struct leaf leaf = read_leaf(e->leaf);
    struct view about, date, inputs = no_elements;
    uint64_t type;
    size_t i = 0, count = sizeof types / sizeof types[0];
    e->entry = leaf.kind == LEAF_ENTRY;
    if (e->entry)
        read_record(leaf.bytes, "the entry", "uyv--tyv+", &type, &about, &date, &e->source,
                    &e->document, &e->body);
    else
        read_record(leaf.bytes, "the decision", "uyvtt-vv", &type, &about, &date, &e->source,
                    &e->citation, &inputs, &e->body);
    while (i < count && types[i].code != type)
        i++;
    if (i == count)
        unknown(e->index);
    e->type = &types[i];
    e->date = signed_of(date);
    struct reader r = read_from(inputs, "the decision");
    e->has_cause = read_count(&r, 8) != 0;
    if (e->has_cause)
        read_fields(&r, "u", &e->cause);
}

/* ---- a leaf's body ---- */
struct field {
    struct view name, kind; /* kind: empty for a number, one letter, or a list of words */
    struct item item;
};

struct body_reader {
    struct reader r;
    const char *fields;
    uint64_t left; /* of those that are written: rules before a field lack it */
};

static struct body_reader read_body(const struct event *e)
{
    struct body_reader b = {read_from(e->body, "a leaf's body"), "", 0};
    size_t i = 0, fields = 0;
    while (strcmp(bodies[i].name, e->type->body) != 0)
        i++;
    b.fields = bodies[i].fields;
    for (const char *at = b.fields; *at != '\0'; at++)
        fields += *at == ' ' || at == b.fields;
    b.left = read_count(&b.r, 255);
    if (b.left > fields)
        unknown(e->index);
    return b;
}

/* False: it has no more.  Lists and what is for programs are passed over. */
static bool next_field(struct body_reader *b, struct field *f)
{
    while (b->left != 0) {
        size_t len = strcspn(b->fields, " "), name = strcspn(b->fields, ": ");
        struct reader one = read_from(read_value(&b->r), "a leaf's body");
        f->name = (struct view){(const uint8_t *)b->fields, name};
        f->kind = after((struct view){(const uint8_t *)b->fields, len}, name + (name < len));
        b->fields += len + (b->fields[len] == ' ');
        b->left--;
        if (f->name.at[0] == '-')
            continue;
        f->item = read_item(&one);
        return true;
    }
    read_end(&b->r);
    return false;
}

static bool named(struct view name, const char *text)
{
    return name.len == strlen(text) && (name.len == 0 || memcmp(name.at, text, name.len) == 0);
}

static struct item value_of(const struct event *e, const char *name)
{
    struct body_reader b = read_body(e);
    struct field f;
    while (next_field(&b, &f))
        if (named(f.name, name))
            return f.item;
    return (struct item){.kind = UINT};
}

static int64_t number_of(const struct event *e, const char *name)
{
    struct item item = value_of(e, name);
    return amount_of(&item);
}

/* The word for a value, empty for none. */
static struct view word_of(struct view kind, uint64_t value)
{
    char key[24];
    size_t i = 0;
    while (!named(kind, vocabulary[i].name))
        i++;
    int len = snprintf(key, sizeof key, ",%" PRIu64 " ", value);
    const char *at = strstr(vocabulary[i].words, key);
    return at == NULL ? (struct view){(const uint8_t *)"", 0}
                      : (struct view){(const uint8_t *)at + len, strcspn(at + len, ",")};
}

static bool is_hex(struct view text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.at[i] == 0 || strchr("0123456789abcdef", text.at[i]) == NULL)
            return false;
    return text.len == 32 || text.len == 64;
}

/* Codes and the like, which say nothing to people. */
static bool is_for_programs(struct view name)
{
    static const char *const hidden[] = {
        "about",          "currency", "removed", /* in the first edition, too */
        "account_status", "cycle",    "marks",   "part",   "template",
        "tier",           "version",  "zones",   "bureaus"};
    for (size_t i = 0; i < (page.edition == 1 ? 3 : sizeof hidden / sizeof hidden[0]); i++)
        if (named(name, hidden[i]))
            return true;
    return false;
}

static bool ends(struct view name, const char *with)
{
    size_t len = strlen(with);
    return name.len > len && memcmp(name.at + name.len - len, with, len) == 0;
}

/* What a field says to people; false: nothing. */
static bool says_something(const struct field *f, struct view *text)
{
    char kind = (char)(f->kind.len == 1 ? f->kind.at[0] : f->kind.len == 0 ? 'n' : 'e');
    *text = (struct view){(const uint8_t *)"", 0};
    if (is_for_programs(f->name))
        return false;
    if (page.edition >= 4 && (named(f->name, "allowed") || named(f->name, "delivered")))
        return true; /* a no, too */
    if (kind == 'd')
        return (int64_t)amount_of(&f->item) != NO_DATE;
    if (kind == 'm' && (f->item.n < page.g->count || f->item.n >= 256))
        *text = party_id(page.g, f->item.n);
    else if (kind == 'e')
        *text = word_of(f->kind, f->item.n);
    else if (kind == 't')
        *text = f->item.bytes;
    if (kind == 'h')
        return f->item.kind != UINT && f->item.bytes.len == 32;
    if (kind == 'y')
        return f->item.n != 0 && f->item.n != 16 && f->item.n != 32;
    return text->len != 0 ? !is_hex(*text) : kind != 't' && f->item.n != 0;
}

static void is_field(const struct field *f, struct view text)
{
    char hex[2 * 255 + 1];
    size_t unit = page.edition == 1 ? 0 : ends(f->name, "_bp") ? 3 : ends(f->name, "_min") ? 4 : 0;
    int64_t number = amount_of(&f->item);
    says(named(f->kind, "b") && number == 0 ? "not " : "");
    is_word((struct view){f->name.at, f->name.len - unit});
    if (named(f->kind, "b"))
        return;
    says(" ");
    if (named(f->kind, "d")) {
        is_date(number);
    } else if (named(f->kind, "h")) {
        (void)sodium_bin2hex(hex, sizeof hex, f->item.bytes.at, 32);
        says("<span class=\"hash\">%s</span>", hex);
    } else if (named(f->kind, "y")) {
        hold(f->item.n <= 255, "a leaf's body is too long");
        (void)sodium_bin2hex(hex, sizeof hex, f->item.bytes.at, f->item.n);
        is_word((struct view){(const uint8_t *)hex, 2 * f->item.n});
    } else if (text.len != 0) {
        is_word(text);
    } else if (ends(f->name, "_minor")) {
        is_amount(number);
    } else if (unit == 3) {
        says("%n.%n%n %s", number / 100, number / 10 % 10, number % 10, "%");
    } else if (unit == 4) {
        says("%n%n:%n%n", number / 600, number / 60 % 10, number % 60 / 10, number % 10);
    } else {
        says("%n", number);
    }
}

/* ---- its statement ---- */
/* The contract said that the entry had no effect.  The first edition knew fewer reasons. */
static const struct {
    uint64_t type;
    const char *why; /* NULL: whatever it says */
    bool later;
} findings[] = {
    {TYPE_DENIED, NULL, false},
    {TYPE_DUPLICATE, NULL, false},
    {TYPE_DEFERRED, NULL, false},
    {TYPE_VIOLATION, "the case is not this member's to act on", false},
    {TYPE_VIOLATION, "the case's amounts are out of range", false},
    {TYPE_ALERT, "no dispute of that name is open", false},
    {TYPE_ALERT, "the bureau asked no such thing", true},
    {TYPE_ALERT, "the dispute rests until the debt is verified", true},
    {TYPE_ALERT, "money came in since the judgment: adjust what is owed to what it found", true},
    {TYPE_ALERT, "a debt taken on in service is not capped", true},
    {TYPE_VIOLATION, "a judgment without a suit before it", true},
    {TYPE_VIOLATION, "there is no judgment to vacate", true},
    {TYPE_VIOLATION, "this member never had the debtor's money", true},
};

static bool voids(const struct event *e)
{
    for (size_t i = 0; i < sizeof findings / sizeof findings[0]; i++)
        if (findings[i].type == e->type->code && !(page.edition == 1 && findings[i].later) &&
            (findings[i].why == NULL || named(value_of(e, "why").bytes, findings[i].why)))
            return true;
    return false;
}

/* What the statement knows as it goes. */
static struct {
    int64_t balance, over, forgiven; /* owed; received and not applied; by the last settlement */
    int64_t refunded;                /* out of what was over */
    int64_t undone;                  /* of a charge that the entry at hand undoes, not posted yet */
} account;

static void post(const struct event *e, const char *what, int64_t amount)
{
    if (amount == 0)
        return;
    account.balance += amount;
    says("<tr><td>%d</td><td>%s</td><td class=\"n soft\">%n</td><td class=\"n\">%a</td>"
         "<td class=\"n\">%a</td></tr>",
         e->date, what, (int64_t)e->index, amount, account.balance);
}

static int64_t in_all(const struct event *e)
{
    return number_of(e, "principal_minor") + number_of(e, "interest_minor") +
           number_of(e, "fee_minor") + number_of(e, "cost_minor") + number_of(e, "tax_minor");
}

/* More is over than payments left: it had been paid on what was corrected since. */
static void post_freed(const struct event *e, int64_t over)
{
    int64_t freed = over - account.over, undone = freed < account.undone ? freed : account.undone;
    if (undone > 0) {
        post(e, "Charge undone", -undone);
        account.undone -= undone;
    }
    if (freed > 0) {
        post(e, "Had been paid on what was corrected", freed);
        account.over = over;
    }
}

static void post_taken_back(const struct event *e)
{
    const struct event *cause = e->has_cause ? event_at(e->cause) : NULL;
    post(e, "Payment taken back", in_all(e));
    if (cause != NULL)
        post(cause, "Charge for the returned payment", number_of(cause, "fee_minor"));
}

static void post_allocation(const struct event *e)
{
    int64_t over = number_of(e, "unapplied_minor"), amount = in_all(e);
    if (number_of(e, "reversed") != 0) {
        post_freed(e, over);
        account.over -= over;
        post_taken_back(e);
    } else if (named(e->source, "engine.credit")) {
        post_freed(e, amount);
        account.over -= amount;
        post(e, "Money that was over applied", -amount);
    } else {
        account.over += over;
        post(e, "Payment applied", -amount);
    }
}

/* An ADJUSTMENT was posted whole, so what it left as credit is posted back. */
static void post_adjusted(const struct event *e)
{
    if (named(e->source, "engine.credit_note"))
        post(e, "Kept as the customer's credit", number_of(e, "credit_minor"));
    else if (page.edition >= 5 && named(e->source, "engine.recovered"))
        post(e, "Recovery of a loss", number_of(e, "owed_minor"));
    else if (page.edition >= 5 && named(e->source, "engine.written_off"))
        post(e, "Write-off corrected", number_of(e, "owed_minor"));
    else
        post(e, "Changed without a payment", number_of(e, "owed_minor"));
}

static bool judges(const struct event *e)
{
    return e != NULL && !e->is_void &&
           (e->type->code == TYPE_JUDGMENT || e->type->code == TYPE_VACATED);
}

/* Interest that `cause` had booked (back: taken off), or 0. */
static int64_t interest_by(const struct event *e, const struct event *cause, bool back)
{
    bool is_its = e->type->code == TYPE_INTEREST_ACCRUED && e->has_cause && cause != NULL &&
                  !cause->is_void && e->cause == cause->index;
    int64_t amount = is_its ? number_of(e, "amount_minor") : 0;
    return (amount < 0) == back ? amount : 0;
}

/* A court's figures stand for all before them, interest up to that day too. */
static void post_judgment(const struct event *e)
{
    for (const struct event *effect = e->effects; effect != NULL; effect = effect->next_effect)
        post(effect, "Interest", interest_by(effect, e, false));
    post(e, e->type->code == TYPE_JUDGMENT ? "Judgment: as the court found" : "Judgment vacated",
         in_all(e) - account.balance);
}

static void post_interest(const struct event *e)
{
    const struct event *cause = e->has_cause ? event_at(e->cause) : NULL;
    if (!judges(cause) || interest_by(e, cause, false) == 0)
        post(e, "Interest", number_of(e, "amount_minor"));
}

static void post_service(const struct event *e)
{
    int64_t less = number_of(e, "excess_minor");
    for (const struct event *effect = e->effects; effect != NULL; effect = effect->next_effect)
        less += interest_by(effect, e, true);
    if (less > 0)
        post(e, "Interest above what may be asked in service", -less);
}

static void post_stage(const struct event *e)
{
    enum { SOLD = 103, DISCHARGED, CANCELLED };
    static const char *const ends[] = {"Sold", "Discharged in bankruptcy", "Cancelled"};
    int64_t to = number_of(e, "to");
    if (to >= SOLD && to <= CANCELLED)
        post(e, ends[to - SOLD], -account.balance);
}

static const char *adjustment_words(const struct event *e)
{
    bool writes_off = number_of(e, "reason") == WAIVER && number_of(e, "bucket") == PRINCIPAL &&
                      number_of(e, "amount_minor") < 0 &&
                      named(value_of(e, "note").bytes, "write-off");
    return writes_off && page.edition >= 5 ? "Written off" : "Adjustment";
}

static bool corrects_balance(const struct event *e)
{
    enum { CORRECTED = 1 }; /* upheld in part, or modified */
    uint64_t type = e->type->code;
    return (type == TYPE_DISPUTE_RESOLVED || type == TYPE_ACDV_RESPONSE ||
            type == TYPE_ACDV_ANSWER) &&
           number_of(e, "outcome") == CORRECTED;
}

static void post_entry(const struct event *e)
{
    uint64_t type = e->type->code;
    int64_t amount = number_of(e, "amount_minor"), refund = 0;
    if (e->is_void)
        return;
    if (type == TYPE_AGREEMENT)
        post(e, "Principal", number_of(e, "principal_minor"));
    else if (type == TYPE_CHARGE || type == TYPE_ADJUSTMENT)
        post(e, type == TYPE_CHARGE ? "Charge" : adjustment_words(e), amount);
    else if (type == TYPE_BALANCE_BOUGHT)
        post(e, "Bought", in_all(e));
    else if (corrects_balance(e))
        post(e, "Correction after a dispute", -number_of(e, "corrected_minor"));
    else if (judges(e))
        post_judgment(e);
    else if (type == TYPE_SCRA_ACTIVE)
        post_service(e);
    else if (type == TYPE_REFUND_PAID)
        refund = amount < account.over ? amount : account.over;
    else if (type == TYPE_OVERRULE && number_of(e, "about") == TYPE_REFUND_PAID)
        refund = amount < account.refunded ? -amount : -account.refunded;
    else if (type == TYPE_SETTLEMENT_ACCEPT || type == TYPE_SETTLEMENT_CHOSEN)
        account.forgiven = 0;
    account.over -= refund;
    account.refunded += refund;
}

/* No leaf states the paid part of an undone charge, or what a recalculated settlement forgave. */
static void follow_unstated(const struct event *e)
{
    bool undoes = e->type->code == TYPE_UNDO || e->type->code == TYPE_OVERRULE;
    int64_t about = undoes ? number_of(e, "about") : 0;
    int64_t net = number_of(e, "owed_minor") - number_of(e, "credit_minor");
    if (about == TYPE_CHARGE || about == TYPE_PAYMENT_REVERSAL)
        account.undone = number_of(e, "amount_minor");
    else if (e->entry)
        account.undone = 0;
    else if (named(e->source, "engine.undo") && account.undone > 0)
        account.undone += net;
    else if (named(e->source, "engine.recalculated") && account.forgiven != 0)
        account.forgiven -= net;
}

static void post_event(const struct event *e)
{
    uint64_t type = e->type->code;
    if (page.edition >= 4)
        follow_unstated(e);
    if (type == TYPE_ALLOCATION) {
        post_allocation(e);
    } else if (type == TYPE_BALANCE_ADJUSTED) {
        post_adjusted(e);
    } else if (type == TYPE_FEE_ASSESSED) {
        post(e, number_of(e, "bucket") == 1 ? "Interest" : "Fee", number_of(e, "amount_minor"));
    } else if (type == TYPE_INSTALMENT_DUE) {
        post(e, "Interest and fee of an instalment",
             number_of(e, "interest_minor") + number_of(e, "fee_minor"));
    } else if (type == TYPE_INTEREST_ACCRUED) {
        post_interest(e);
    } else if (type == TYPE_SETTLEMENT_COMPLETED) {
        account.forgiven = number_of(e, "forgiven_minor");
        post(e, "Forgiven by settlement", -account.forgiven);
    } else if (type == TYPE_SETTLEMENT_VOID) {
        post(e, "Settlement void: owed again", account.forgiven);
        account.forgiven = 0;
    } else if (type == TYPE_STAGE_CHANGED) {
        post_stage(e);
    } else if (type == TYPE_REFUND_DUE) {
        post_freed(e, number_of(e, "amount_minor"));
    } else {
        post_entry(e);
    }
}

/* As the first edition had it. */
static void post_entry_first(const struct event *e)
{
    uint64_t type = e->type->code;
    if (e->is_void)
        return;
    if (type == TYPE_DISPUTE_RESOLVED)
        post(e, "Correction after a dispute", -number_of(e, "corrected_minor"));
    else if (type == TYPE_CANCEL_DEBT || type == TYPE_DEBT_SALE_ACCEPT)
        post(e, type == TYPE_CANCEL_DEBT ? "Cancelled" : "Sold", -account.balance);
    else if (type == TYPE_AGREEMENT || type == TYPE_CHARGE || type == TYPE_ADJUSTMENT)
        post_entry(e);
}

static void post_event_first(const struct event *e)
{
    uint64_t type = e->type->code;
    if (type == TYPE_ALLOCATION && number_of(e, "reversed") != 0)
        post_taken_back(e);
    else if (type == TYPE_ALLOCATION)
        post(e, "Payment applied", -in_all(e));
    else if (type == TYPE_FEE_ASSESSED)
        post(e, "Fee", number_of(e, "amount_minor"));
    else if (type == TYPE_INTEREST_ACCRUED)
        post(e, "Interest", number_of(e, "amount_minor"));
    else if (type == TYPE_SETTLEMENT_VOID)
        post(e, "Settlement void: owed again", number_of(e, "forgiven_minor"));
    else if (type == TYPE_INSTALMENT_DUE || type == TYPE_SETTLEMENT_COMPLETED)
        post_event(e);
    else
        post_entry_first(e);
}

static void is_bucket(const char *name, int64_t charged, int64_t paid, int64_t owed)
{
    if (charged != 0 || paid != 0 || owed != 0)
        says("<tr><td>%s</td><td class=\"n\">%a</td><td class=\"n\">%a</td><td class=\"n\">%a</td>"
             "<td class=\"n\">%a</td></tr>",
             name, charged, owed - charged + paid, paid, owed);
}

static void is_statement(const struct claim *c)
{
    static const char *const buckets[] = {"principal", "interest", "fees", "costs", "tax"};
    says("<section id=\"statement\"><h2>Statement</h2><p class=\"soft\">Amounts in %s, as the "
         "ledger has posted them.</p><table%s><thead><tr><th>Date</th><th>What</th><th class=\"n\">"
         "%s</th><th class=\"n\">Amount</th><th class=\"n\">Balance</th></tr></thead><tbody>",
         page.currency, page.edition == 1 ? "" : " class=\"postings\"",
         page.edition == 1 ? "Leaf" : "Record");
    memset(&account, 0, sizeof account);
    for (size_t i = 0; i < page.events; i++)
        (page.edition == 1 ? post_event_first : post_event)(&page.event[i]);
    if (c->owed_minor != account.balance)
        says("<tr class=\"warn\"><td></td><td>Not itemised by the records above</td><td></td>"
             "<td class=\"n\">%a</td><td class=\"n\">%a</td></tr>",
             c->owed_minor - account.balance, c->owed_minor);
    says("</tbody><tfoot><tr><td></td><td>Owed, as the case's record says</td><td></td><td></td>"
         "<td class=\"n\">%a</td></tr></tfoot></table><table%s><thead><tr><th>Of which</th>"
         "<th class=\"n\">Charged</th><th class=\"n\">Adjusted</th><th class=\"n\">Paid</th>"
         "<th class=\"n\">Owed</th></tr></thead><tbody>",
         c->owed_minor, page.edition == 1 ? "" : " class=\"sums\"");
    for (size_t i = 0; i < 5; i++)
        is_bucket(buckets[i], amount_of(&c->field[CASE_principal_charged_minor + i]),
                  amount_of(&c->field[CASE_principal_paid_minor + i]),
                  amount_of(&c->field[CASE_principal_minor + i]));
    says("</tbody></table>");
    if (c->field[CASE_unapplied_minor].n != 0)
        says("<p>Received and not yet applied: %a %s.</p>",
             amount_of(&c->field[CASE_unapplied_minor]), page.currency);
    says("</section>");
}

/* ---- its other parts ---- */
/* A member of genesis or of the evidence's epoch has a name; a key of another has none. */
static void is_author(const struct event *e)
{
    if (e->author->listed || e->author->first)
        is_text(page.g->member[e->author->member].id);
    else
        says("key %h", &e->author->key);
    if (guest_of(e->leaf) != 0)
        says(" for %t", party_id(page.g, guest_of(e->leaf)));
}

/* What the leaf says, field by field; false: nothing to people. */
static bool is_body(const struct event *e)
{
    struct body_reader b = read_body(e);
    struct field f;
    struct view text;
    bool said = false;
    while (next_field(&b, &f))
        if (says_something(&f, &text)) {
            says(said ? " \xc2\xb7 " : "");
            is_field(&f, text);
            said = true;
        }
    return said;
}

static void is_source(const struct event *e)
{
    if (e->entry) {
        says("Recorded and signed by ");
        is_author(e);
        says(e->source.len == 0 ? "" : ", reference %t", e->source);
    } else if (page.edition > 1 && e->citation.len != 0) {
        says("Follows from: %t", e->citation);
    } else {
        says("Follows from rule %t", e->source);
        says(e->citation.len == 0 ? "" : ": %t", e->citation);
    }
}

/* Members' reminders to themselves, and in one edition repeats. */
static bool is_chore(const struct event *e)
{
    return page.edition > 1 && (e->type->code == TYPE_ACTION_DUE ||
                                (page.edition < 4 && e->type->code == TYPE_DUPLICATE));
}

static const char *title_of(const struct event *e)
{
    if (page.edition >= 4 && e->type->code == TYPE_BANKRUPTCY_DISCHARGED &&
        number_of(e, "in_scope") == 0)
        return "A discharge in bankruptcy does not cover this debt";
    return e->type->title;
}

/* ---- what a tradeline's page adds to a report ---- */
static void is_judgment(const struct event *e)
{
    if (e->violations != 0)
        says("<p><span class=\"warn\">Not allowed.</span> Violations of the policy or the law that "
             "the ledger found in this report: %n.",
             (int64_t)e->violations);
    else if (signed_of(e->eligible_on) == NO_DATE)
        says("<p>The ledger found no violation in this report, <span class=\"warn\">but reports "
             "began before the policy permitted them.</span>");
    else
        says("<p>Allowed. The policy has permitted reports since %d, and the ledger found no "
             "violation of the law in this one.",
             signed_of(e->eligible_on));
    says(" Policy <span class=\"hash\">%h</span></p>", (const struct b32 *)e->policy.at);
}

/* Some fields of the base segment, by their place from 1 and their width.  A packed one has none.
 */
static void is_metro2_fields(struct view record)
{
    static const struct {
        const char *label;
        size_t place, width;
    } fields[] = {{"First name", 257, 20},
                  {"Last name", 232, 25},
                  {"Account number", 43, 30},
                  {"Account type code", 74, 2},
                  {"Opened on", 76, 8},
                  {"Status code", 124, 2},
                  {"Balance in whole dollars", 155, 9},
                  {"Past due in whole dollars", 164, 9},
                  {"First delinquent on", 190, 8},
                  {"Payment history", 127, 24},
                  {"Dispute or closing code", 153, 2},
                  {"As of", 182, 8}};
    for (size_t i = 0; i < 426; i++)
        if (i == record.len || record.at[i] < 0x20 || record.at[i] > 0x7e)
            return;
    says("<pre>");
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        struct view value = {record.at + fields[i].place - 1, fields[i].width};
        while (value.len != 0 && value.at[value.len - 1] == ' ')
            value.len--;
        while (fields[i].width == 9 && value.len > 1 && value.at[0] == '0') /* an amount */
            value = after(value, 1);
        if (fields[i].width != 8 || value.len != 8)
            says("%s: %t\n", fields[i].label, value);
        else if (memcmp(value.at, "00000000", 8) == 0)
            says("%s: none\n", fields[i].label);
        else /* a date, as MMDDYYYY */
            says("%s: %t-%t-%t\n", fields[i].label, after(value, 4), (struct view){value.at, 2},
                 (struct view){value.at + 2, 2});
    }
    says("</pre>");
}

/* The record is no part of the evidence.  The page carries it, and it must have the report's hash.
 */
static void is_metro2(const struct event *e)
{
    static uint8_t bytes[1 << 14];
    const struct b32 *on_ledger = (const struct b32 *)e->document.at;
    struct view base64 = {NULL, 0}, salted = {bytes, 0};
    says("<p>The ledger has this SHA-256 of a salt and the Metro 2 record: <span class=\"hash\">%h"
         "</span></p>",
         on_ledger);
    if (!take_prefix(&page.left,
                     "<p><a download=\"record.bin\" href=\"data:application/x-metro2;base64,")) {
        says("<p>The record itself is not in this file.</p>");
        return;
    }
    (void)take_until(&page.left, '"', &base64);
    salted.len = read_base64(bytes, sizeof bytes, base64, "a Metro 2 record");
    hold(salted.len > 32 && equal(hash(salted), on_ledger),
         "the Metro 2 record at record %" PRIu64 " is not the one that was reported", e->index);
    says(">The salt of 32 bytes, and the record</a></p>");
    is_metro2_fields(after(salted, 32));
}

static void is_report(const struct event *e)
{
    uint64_t type = e->type->code;
    if (e->judged != 0)
        is_judgment(e);
    if (e->document.len == 32 &&
        (type == TYPE_FURNISHED || type == TYPE_FURNISH_CORRECT || type == TYPE_FURNISH_DELETE))
        is_metro2(e);
}

/* ---- the sections of a page ---- */
static void is_timeline(const struct claim *c)
{
    int64_t chores = 0;
    for (size_t i = 0; i < page.events; i++)
        chores += is_chore(&page.event[i]);
    says("<section id=\"timeline\"><h2>Timeline</h2><p class=\"soft\">Filled: what a member "
         "recorded and signed. Hollow: what followed from the rules.");
    if (chores != 0)
        says(" %n %s in the evidence only: members' reminders to themselves%s.", chores,
             chores == 1 ? "record is" : "records are", page.edition >= 4 ? "" : ", and repeats");
    says("</p><ol class=\"line\">");
    for (size_t i = 0; i < page.events; i++) {
        const struct event *e = &page.event[i];
        if (is_chore(e))
            continue;
        says("<li class=\"%s\"><time>%d</time><div><span class=\"tag\">%s %n</span><b>%s</b><p>",
             e->entry ? "entry" : "decision", e->date,
             page.edition == 1 ? "\xe2\x9c\x93 leaf" : "record", (int64_t)e->index, title_of(e));
        says(is_body(e) ? "<br>" : "");
        is_source(e);
        says("</p>");
        if (c->kind == TRADELINE)
            is_report(e);
        says("</div></li>");
    }
    says("</ol></section>");
}

static const char no_people[] =
    "<p class=\"soft\">Nothing about people is on this page: no name, no address, no day of birth. "
    "What stands on the ledger stands there for good, so its members keep personal data apart from "
    "it, where it can be erased. The creditor can tell whose debt this is.</p>";

static void is_verdict(const struct genesis *g, const struct header *h, const struct claim *c)
{
    int left = __builtin_popcountll(h->signers);
    bool first = true, whole = c->began_late == 0 && c->omitted == 0;
    says("<section class=\"verdict\"><strong>Proven: %s%n records of this %s%s</strong><p>As of "
         "block %n of the ledger, %d. Signed by ",
         whole ? "all " : "", (int64_t)page.events, c->kind == TRADELINE ? "tradeline" : "case",
         whole ? ", and that there are no others" : "", (int64_t)h->height,
         (int64_t)(h->time_ms / 86400000));
    for (uint32_t i = 0; i < g->count; i++)
        if ((h->signers >> i & 1) != 0) {
            says(first ? "%t" : left == 1 ? " and %t" : ", %t", g->member[i].id);
            first = false;
            left--;
        }
    if (g->epoch == 0)
        says("; %n of the ledger's %n members must sign, and did", (int64_t)g->quorum,
             (int64_t)g->count);
    else
        says("; as many as must sign by then");
    says(". Each entry also bears the signature of who wrote it.</p></section>");
}

static void is_tradeline_head(const struct genesis *g, const struct header *h,
                              const struct claim *c, const char *hex)
{
    says("<header><span class=\"kicker\">Tradeline \xc2\xb7 %t</span><h1>Case <code>%s</code></h1>"
         "<p class=\"soft\">What %t reported about this debt to ",
         g->name, hex, party_id(g, c->absent / 256));
    if (c->absent % 256 == OUTSIDE)
        says("credit bureaus outside the ledger");
    else
        says("the credit bureau %t", party_id(g, c->absent % 256));
    says(", and each dispute with its answer. A Metro 2 record in this file holds personal data of "
         "everybody who owes the debt. Its dates are MMDDYYYY, and its amounts are whole dollars."
         "</p></header>");
    is_verdict(g, h, c);
    if (c->began_late != 0)
        says("<p class=\"warn\">This debt may have been reported before the ledger kept such "
             "lists. Records from that time are not here.</p>");
    if (c->omitted != 0)
        says("<p class=\"warn\">The list is full. Later records that are not here: %n.</p>",
             (int64_t)c->omitted);
}

static const char tradeline_limits[] =
    "<section id=\"limits\"><h2>What this file does not prove</h2><p>It does not prove that the "
    "debt is owed, or that a reported fact is true. The ledger judged each report by the facts and "
    "the compliance rules that its members had recorded by then. Checking those judgments again "
    "takes "
    "an audit of the whole ledger.</p><p>It does not show what a bureau told lenders, what other "
    "furnishers or bureaus did, or what was sent without a record on the ledger. Of a bureau "
    "outside the ledger it has only what the furnisher recorded. The words and documents of a "
    "dispute are not in it.</p></section>";

static void is_head(const struct genesis *g, const struct header *h, const struct claim *c,
                    const char *hex)
{
    static const char stage[] = "stage";
    says("<header><span class=\"kicker\">Dossier \xc2\xb7 %t</span><h1>Case <code>%s</code></h1>"
         "<p class=\"soft\">Statement, history and proof of one debt, from the ledger that its "
         "creditor, its collection agencies and credit bureaus keep together.</p>%s</header>",
         g->name, hex, page.edition == 1 ? "" : no_people);
    is_verdict(g, h, c);
    says("<div class=\"facts\">"
         "<div><span class=\"kicker\">Owed</span><b>%a %s</b></div><div><span class=\"kicker\">"
         "Stage</span><b>%w</b></div><div><span class=\"kicker\">Creditor</span><b>%w</b></div>"
         "<div><span class=\"kicker\">Held by</span><b>%w</b></div></div>",
         c->owed_minor, page.currency,
         word_of((struct view){(const uint8_t *)stage, 5}, c->field[CASE_stage].n),
         party_id(g, c->field[CASE_owner].n), party_id(g, c->holder));
    if (page.edition >= 4 && amount_of(&c->field[CASE_accrued_on]) != NO_DATE && c->owed_minor > 0)
        says("<p>The amount owed includes interest until %d. Any interest since then is not on "
             "this page.</p>",
             amount_of(&c->field[CASE_accrued_on]));
    if (page.edition >= 4 && c->field[CASE_credit_minor].n != 0)
        says("<p>Credit in the customer's favor: %a %s.</p>",
             amount_of(&c->field[CASE_credit_minor]), page.currency);
    if (page.edition >= 5 && amount_of(&c->field[CASE_written_off_minor]) > 0 &&
        c->field[CASE_rest_forgiven].n == 0)
        says("<p>The amount owed leaves out %a %s that was written off and has not been paid.</p>",
             amount_of(&c->field[CASE_written_off_minor]), page.currency);
}

static void is_proof_first(const struct genesis *g, const struct header *h, const struct claim *c)
{
    says(
        "The records above are leaves of an append-only log. Each one's path leads to the log "
        "root of the block below; the case's record, with its balance and a hash over all its "
        "leaves, leads to the state root. A quorum of members signed that block, so no one of "
        "them can change, add or leave out a record. Entries without effect, made before the "
        "debt was on the ledger or put off by it, are not part of the case.</p><table><tbody><tr>"
        "<td>Ledger (chain id)</td><td class=\"hash\">%h</td></tr>"
        "<tr><td>Block height</td><td class=\"hash\">%n</td></tr><tr><td>Block</td>"
        "<td class=\"hash\">%h</td></tr><tr><td>Log root</td><td class=\"hash\">%h</td></tr><tr>"
        "<td>Log size</td><td class=\"hash\">%n</td></tr><tr><td>State root</td><td class=\"hash\">"
        "%h</td></tr><tr><td>History of this case</td><td class=\"hash\">%h</td></tr><tr>"
        "<td>Contract</td><td class=\"hash\">%h</td></tr></tbody></table>",
        &g->chain_id, (int64_t)h->height, &h->hash, &h->log_root, (int64_t)h->log_size,
        &h->state_root, &c->history, &h->contract);
}

static void is_proof_now(const struct genesis *g, const struct header *h, const struct claim *c)
{
    says("The ledger only grows. Its members signed the block below, which stands for every record "
         "above%s</p><table class=\"proof\"><tbody><tr>"
         "<td>Ledger (chain id)</td><td class=\"hash\">%h</td></tr>",
         c->kind == TRADELINE
             ? " and for their list, so no one of them can change, add or leave out a record. "
               "Entries that were refused are not on the list."
             : ", for their number and for what is owed, so no one of them can change, add or "
               "leave out a record. Entries without effect, made before the debt was on the "
               "ledger or put off by it, are not part of the case.",
         &g->chain_id);
    struct succession s;
    for (struct view rest = trusted.successions;
         next_succession(&rest, &s) && s.height < h->height;)
        says("<tr><td>A successor ledger took over after block</td><td class=\"hash\">%n</td></tr>",
             (int64_t)s.height);
    says("<tr><td>Block height</td><td class=\"hash\">%n</td></tr><tr><td>Block</td>"
         "<td class=\"hash\">%h</td></tr></tbody></table>",
         (int64_t)h->height, &h->hash);
}

static void is_hashes_first(void)
{
    says("<table><thead><tr><th>Leaf</th><th>Signed by</th><th>SHA-256 in the log</th></tr></thead>"
         "<tbody>");
    for (size_t i = 0; i < page.events; i++) {
        const struct event *e = &page.event[i];
        says("<tr><td>%n</td><td>", (int64_t)e->index);
        if (e->entry)
            is_author(e);
        else
            says("the quorum");
        says("</td><td class=\"hash\">%h</td></tr>", &e->hash);
    }
    says("</tbody></table>");
}

static void is_proof(const struct genesis *g, const struct header *h, const struct claim *c,
                     struct view base64)
{
    says("<section id=\"proof\"><h2>Proof</h2><p>");
    if (page.edition == 1)
        is_proof_first(g, h, c);
    else
        is_proof_now(g, h, c);
    says("<p>This page is made of the evidence it carries, to the byte. Whoever has the ledger's "
         "genesis file can check both, with no network and no one's help:</p><pre>");
    if (c->kind == DOSSIER)
        says("tally case dossier --verify dossier.html --genesis genesis.tally\n");
    says("tally-verify dossier dossier.html "
         "--genesis genesis.tally</pre><p>Take the genesis file from somebody you trust, not from "
         "who gave you this page, and compare its chain id.</p><p><a class=\"evidence\" "
         "download=\"dossier.receipt\" href=\"data:application/octet-stream;base64,");
    is(base64);
    says("\">The evidence, %n bytes</a></p>",
         (int64_t)(base64.len / 4 * 3 - (base64.at[base64.len - 1] == '=') -
                   (base64.at[base64.len - 2] == '=')));
    if (page.edition == 1)
        is_hashes_first();
    else
        says(
            "<p class=\"paper\">Paper proves nothing: ask for the file of this page, which carries "
            "the evidence.</p>");
    says("</section>");
}

/* ISO 4217: number, code, and decimals unless two.  Earlier editions knew only the first list. */
static void set_currency(uint64_t number)
{
    static const char known[] =
        "036AUD 124CAD 203CZK 208DKK 348HUF 356INR 392JPY0 484MXN 554NZD 578NOK 752SEK 756CHF "
        "826GBP 840USD 946RON 975BGN 978EUR 985PLN 986BRL ";
    static const char more[] =
        "004AFA 008ALL 012DZD 020ADP0 031AZM 032ARS 040ATS 044BSD 048BHD3 050BDT 051AMD 052BBD "
        "056BEF0 060BMD 064BTN 068BOB 072BWP 084BZD 090SBD 096BND 100BGL 104MMK 108BIF0 112BYB0 "
        "116KHR 132CVE 136KYD 144LKR 152CLP0 156CNY 170COP 174KMF0 188CRC 191HRK 192CUP 196CYP "
        "214DOP 222SVC 230ETB 232ERN 233EEK 238FKP 242FJD 246FIM 250FRF 262DJF0 270GMD 276DEM "
        "288GHC 292GIP 300GRD0 320GTQ 324GNF0 328GYD 332HTG 340HNL 344HKD 352ISK0 360IDR 364IRR "
        "368IQD3 372IEP 376ILS 380ITL0 388JMD 396XAD 398KZT 400JOD3 404KES 408KPW 410KRW0 414KWD3 "
        "417KGS 418LAK 422LBP 426LSL 428LVL 430LRD 434LYD3 440LTL 442LUF0 446MOP 450MGF0 454MWK "
        "458MYR 462MVR 470MTL 478MRO 480MUR 496MNT 498MDL 504MAD 508MZM 512OMR3 516NAD 524NPR "
        "528NLG 532XCG 533AWG 548VUV0 558NIO 566NGN 586PKR 590PAB 598PGK 600PYG0 604PEN 608PHP "
        "620PTE0 624GWP 626TPE0 634QAR 642ROL0 643RUB 646RWF0 654SHP 678STD 682SAR 690SCR 694SLL "
        "702SGD 703SKK 704VND0 705SIT 706SOS 710ZAR 716ZWD 724ESP0 728SSP 736SDD 740SRG 748SZL "
        "760SYP 764THB 776TOP 780TTD 784AED 788TND3 792TRL0 795TMM 800UGX0 807MKD 810RUR 818EGP "
        "834TZS 858UYU 860UZS 862VEB 882WST 886YER 891CSD 894ZMK 901TWD 924ZWG 925SLE 926VED "
        "927UYW4 928VES 929MRU 930STN 931CUC 932ZWL 933BYN 934TMT 935ZWR 936GHS 937VEF 938SDG "
        "940UYI0 941RSD 942ZWN 943MZN 944AZN 947CHE 948CHW 949TRY 950XAF0 951XCD 952XOF0 953XPF0 "
        "967ZMW 968SRD 969MGA 970COU 971AFN 972TJS 973AOA 974BYR0 976CDF 977BAM 979MXV 980UAH "
        "981GEL 984BOV 990CLF4 997USN 998USS ";
    char key[24];
    (void)snprintf(key, sizeof key, "%03" PRIu64, number);
    const char *at = strstr(page.edition >= 4 && strstr(known, key) == NULL ? more : known, key);
    (void)snprintf(page.currency, sizeof page.currency, "%.3s", at == NULL ? "" : at + 3);
    page.decimals = at == NULL || at[6] == ' ' ? 2u : (unsigned)(at[6] - '0');
}

/* ---- dossiers ---- */
/* Every style a page was ever given: nothing hides in one, and it tells the edition. */
static const struct {
    const char *sum;
    int edition;
} styles[] = {{"62b0e1c770e85bb55bbcd3d2d7abb06d658f18a7ec3843a16f8b5cf3df018630", 1},
              {"726d9ae0325adf6e94f1f82538525ddb0ebd5f2938a3d26c1009d6de601cef4c", 3},
              {"94bcf7216d897cd13b2d5904181530c051789fa6fbdf5701271c852676212931", 4},
              {"6d77b252be46b50f748e76d32377db4069d4d0607b530725f5f229de7f7e445e", 5}};

static void is_style(void)
{
    struct view style = {NULL, 0};
    size_t i = 0, count = sizeof styles / sizeof styles[0];
    char hex[65];
    hold(take_until(&page.left, '<', &style), "the page has no style");
    struct b32 sum = hash(style);
    (void)sodium_bin2hex(hex, sizeof hex, sum.b, sizeof sum.b);
    while (i < count && strcmp(hex, styles[i].sum) != 0)
        i++;
    hold(i < count, "the page's style sheet does not match any dossier edition");
    page.edition = styles[i].edition;
}

static void read_events(void)
{
    for (size_t i = 0; i < page.events; i++)
        read_event(&page.event[i]);
    for (size_t i = page.events; i-- > 0;) {
        struct event *cause = page.event[i].has_cause ? event_at(page.event[i].cause) : NULL;
        if (cause == NULL)
            continue;
        cause->is_void = voids(&page.event[i]) || cause->is_void;
        page.event[i].next_effect = cause->effects;
        cause->effects = &page.event[i];
    }
}

/* From its first byte to its last line. */
static void check_page(const struct genesis *g, const struct header *h, const struct claim *c,
                       struct view base64)
{
    const bool of_case = c->kind == DOSSIER;
    char hex[33];
    (void)sodium_bin2hex(hex, sizeof hex, c->id.at, c->id.len);
    (void)party_id(g, c->field[CASE_owner].n);
    page.g = g;
    says("<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
         "content=\"width=device-width,initial-scale=1\"><meta "
         "http-equiv=\"Content-Security-Policy\" "
         "content=\"default-src 'none'; style-src 'unsafe-inline'\"><title>%s of case "
         "%s</title><style>",
         of_case ? "Dossier" : "Tradeline", hex);
    is_style();
    hold(of_case || page.edition >= 5, "that edition had no page of a tradeline");
    set_currency(of_case ? c->field[CASE_currency].n : 840); /* Metro 2 has only dollars */
    read_events();
    says("/style></head><body><main>");
    (of_case ? is_head : is_tradeline_head)(g, h, c, hex);
    if (of_case)
        is_statement(c);
    is_timeline(c);
    says("%s", of_case ? "" : tradeline_limits);
    is_proof(g, h, c, base64);
    says("</main></body></html>\n");
    hold(page.left.len == 0, "the page has content that is not in the evidence");
}

/* The last line holds the hash of what stands before it, against damage; whoever forges
 * the page makes it again, so that the page is held to the evidence it carries, too. */
static void verify_dossier(struct view file, struct genesis *g)
{
    static uint8_t evidence[FRAME_MAX];
    static struct claim claim;
    enum { SEAL = 81 };
    struct view rest = {file.at, file.len < SEAL ? 0 : file.len - SEAL}, text;
    struct view last = after(file, rest.len);
    struct b32 sum = hash(rest);
    char hex[65], line[SEAL + 1];
    page.left = rest;
    (void)sodium_bin2hex(hex, sizeof hex, sum.b, sizeof sum.b);
    (void)snprintf(line, sizeof line, "<!-- sha256 %s -->\n", hex);
    hold(take_prefix(&last, line) && last.len == 0,
         "the page was changed since it was written: the checksum on its last line does not match");
    while (rest.len != 0 && !take_prefix(&rest, "href=\"data:application/octet-stream;base64,"))
        rest = after(rest, 1);
    hold(take_until(&rest, '"', &text), "the page carries no evidence");
    struct view bytes = {evidence, read_base64(evidence, sizeof evidence, text, "the evidence")};
    claim = (struct claim){.found = false};
    struct header h = check_case(bytes, g, &claim);
    hold(claim.kind >= DOSSIER, "the evidence is not a dossier receipt");
    check_page(g, &h, &claim, text);
    say_case(g, &h, &claim);
    say("page", "says what the evidence says, and nothing else");
}

/* ---- exports ---- */
enum { GENESIS_FRAME = 1, BLOCK_FRAME, LEAVES_FRAME, CERT_FRAME, END_FRAME, SEAL_FRAME };

/* ---- the arms of an experiment ---- */
enum { CUSTOMERS_MAX = 1 << 23, TRIALS_MAX = 1 << 10, ARMS_MAX = 4 };

/* The file of --arms, and what the export says of its customers.  Entries count from 1. */
static struct {
    struct view lines; /* of `width` bytes each: 64 hex digits, a comma, the arm */
    size_t width, count, trials;
    struct b32 population;
    uint64_t entries, named_by[CUSTOMERS_MAX]; /* the first entry with each subject */
    struct trial {                             /* an EXPERIMENT entry with that population */
        struct view body;
        struct b32 block;
        uint64_t entry, height, place, author;
        bool refused;
    } trial[TRIALS_MAX];
} arms;

static struct b32 subject_at(size_t i)
{
    const uint8_t *line = arms.lines.at + i * arms.width;
    struct b32 subject;
    hold(sodium_hex2bin(subject.b, 32, (const char *)line, 64, NULL, NULL, NULL) == 0 &&
             line[64] == ',' && line[arms.width - 1] == '\n' &&
             (arms.width == 67 || line[66] == '\r'),
         "customer %zu of the arms is not a line of a subject, a comma and an arm", i + 1);
    return subject;
}

static void read_arms(struct view file)
{
    crypto_hash_sha256_state state;
    struct b32 last = {{0}};
    struct view head;
    (void)take_prefix(&file, "\xef\xbb\xbf");
    if (take_prefix(&file, "subject,arm"))
        (void)take_until(&file, '\n', &head);
    arms.lines = file;
    arms.width = file.len > 66 && file.at[66] == '\r' ? 68 : 67;
    arms.count = file.len / arms.width;
    hold(arms.count > 0 && arms.count <= CUSTOMERS_MAX && file.len % arms.width == 0,
         "the arms must be lines of a subject, a comma and an arm");
    (void)crypto_hash_sha256_init(&state);
    (void)crypto_hash_sha256_update(&state, (const uint8_t *)"tallystick/population/v1", 25);
    for (size_t i = 0; i < arms.count; i++) {
        struct b32 subject = subject_at(i);
        hold(memcmp(last.b, subject.b, 32) < 0, "the subjects of the arms do not ascend");
        (void)crypto_hash_sha256_update(&state, subject.b, 32);
        last = subject;
    }
    (void)crypto_hash_sha256_final(&state, arms.population.b);
}

static void note_customer(struct view subject)
{
    size_t from = 0, to = subject.len == 32 ? arms.count : 0;
    while (from < to) {
        size_t middle = from + (to - from) / 2;
        int order = memcmp(subject_at(middle).b, subject.at, 32);
        if (order == 0 && arms.named_by[middle] == 0)
            arms.named_by[middle] = arms.entries;
        from = order <= 0 ? middle + 1 : from;
        to = order >= 0 ? middle : to;
    }
}

/* `place`: of the entry among those of its block. */
static void note_for_arms(struct view entry, const struct header *h, uint64_t place,
                          uint64_t author)
{
    struct reader r = read_from(entry, "an entry");
    struct view id, body, subject;
    struct b32 population;
    uint64_t type;
    arms.entries++;
    (void)read_fields(&r, "uy-----v+", &type, &id, &body);
    if (type == 2010 || type == 2014) { /* AGREEMENT, PERSON_MATCH */
        read_record(body, "a debt's subject", type == 2010 ? "---------y" : "-y-", &subject);
        struct b32 lone = hash_of("tallystick/lone-subject/v1", id);
        note_customer(subject.len != 0 ? subject : (struct view){lone.b, 32});
    }
    if (type != 1048)
        return;
    read_record(body, "an experiment", "----h----", &population);
    hold(arms.trials < TRIALS_MAX, "there are more experiments than this program can hold");
    if (equal(population, &arms.population))
        arms.trial[arms.trials++] =
            (struct trial){body, h->hash, arms.entries, h->height, place, author, false};
}

/* The decision comes right after that entry.  14052 is DENIED, and 14055 DEFERRED. */
static void note_refusal(struct view decision, uint64_t height, uint64_t place)
{
    bool refuses = decision.len > 3 && (memcmp(decision.at + 1, "\xcd\x36\xe4", 3) == 0 ||
                                        memcmp(decision.at + 1, "\xcd\x36\xe7", 3) == 0);
    for (size_t i = 0; refuses && i < arms.trials; i++)
        arms.trial[i].refused |= arms.trial[i].height == height && arms.trial[i].place == place;
}

/* How many customers, from the first on, the file has in the arm that the trial's block draws. */
static size_t drawn_alike(const struct trial *t)
{
    uint64_t share[ARMS_MAX] = {0};
    struct view list;
    read_record(t->body, "the experiment", "--v------", &list);
    struct reader r = read_from(list, "the experiment's arms");
    for (uint64_t i = 0, count = read_count(&r, ARMS_MAX); i < count; i++)
        (void)read_fields(&r, "-u", &share[i]);
    for (size_t i = 0; i < arms.count; i++) {
        struct b32 subject = subject_at(i);
        struct b32 drawn = hash(join("zhh", "tallystick/experiment/v1", &t->block, &subject));
        uint64_t draw = get_be(drawn.b, 8) % 10000, arm = 0;
        for (uint64_t sum = share[0]; arm + 1 < ARMS_MAX && draw >= sum;)
            sum += share[++arm];
        if (arms.lines.at[i * arms.width + 65] != '0' + arm)
            return i;
    }
    return arms.count;
}

static const struct trial *check_arms(size_t *plans)
{
    const struct trial *found = NULL;
    size_t most = 0;
    uint64_t size;
    for (const struct trial *t = arms.trial; t < arms.trial + arms.trials; t++) {
        size_t alike = t->refused ? 0 : drawn_alike(t);
        *plans += !t->refused;
        found = alike == arms.count ? t : found;
        most = alike > most ? alike : most;
    }
    hold(*plans != 0, "no experiment that took effect has exactly the customers of the arms");
    hold(found != NULL, "customer %zu of the arms is not in the arm that was drawn", most + 1);
    read_record(found->body, "the experiment", "-----u---", &size);
    hold(size == arms.count, "the plan names %" PRIu64 " customers, not %zu", size, arms.count);
    for (size_t i = 0; i < arms.count; i++)
        hold(arms.named_by[i] != 0 && arms.named_by[i] < found->entry,
             "customer %zu of the arms had no debt before the plan", i + 1);
    return found;
}

static void say_arms(const struct genesis *g, const struct trial *t, size_t plans)
{
    struct view name;
    read_record(t->body, "the experiment", "t--------", &name);
    say("arms", "valid: %zu customers, drawn by block %" PRIu64, arms.count, t->height);
    say_view("experiment", name);
    say_view("planned by", g->member[t->author].id);
    say("plans", "%zu with exactly these customers", plans);
}

/* A ledger on its way past: the last block, and the log up to it. */
struct ledger {
    struct genesis *g;
    struct b32 check;          /* of the last frame */
    uint8_t last;              /* kind of the last frame */
    struct header tip, sealed; /* what the certificate is for: the tip, or a repetition of it */
    struct tree log;
    struct b32 entry[BLOCK_ENTRIES_MAX]; /* leaves of the last block's entries ... */
    size_t entries, placed;              /* so many, and so many of them are in the log */
    uint64_t decisions, frames;
    struct view plan[PLANS_MAX]; /* proposed in this epoch ... */
    size_t plans;                /* ... so many */
    struct checkpoint wanted;    /* that the log must go through, if there is one ... */
    bool reached;                /* ... and has */
};

/* A plan waits in a CHANGE_PROPOSE entry for the end of its epoch to name it. */
static void keep_plan(struct ledger *l, struct view entry)
{
    struct view body;
    if (entry.len < 4 || memcmp(entry.at, "\x98\xcd\x04\x10", 4) != 0) /* 8 fields, 1040 */
        return;
    hold(l->plans < PLANS_MAX, "more plans are proposed than this program can hold");
    read_record(entry, "the proposal", "-------v", &body);
    read_record(body, "the proposal", "y", &l->plan[l->plans++]);
}

/* The last block ends its epoch, and has a certificate. */
static void end_epoch(struct ledger *l)
{
    size_t i = 0;
    while (i < l->plans && !equal(hash_of("tallystick/epoch/v1", l->plan[i]), &l->tip.next))
        i++;
    hold(i < l->plans, "no member proposed the plan that the epoch's last block names");
    enter_epoch(l->g, &l->sealed, l->plan[i]);
    l->plans = 0;
    l->tip.view = 0; /* views begin anew */
}

/* One frame, its check held to its bytes before anything is read into them. */
static uint8_t read_frame(struct ledger *l, struct view *file, struct view *payload)
{
    uint64_t len = file->len < 5 ? 0 : get_be(file->at + 1, 4);
    hold(file->len >= 5 + len + 32, "the export ends before its closing frame");
    struct view frame = {file->at, (size_t)(5 + len)};
    l->check = hash(join("zhv", "tallystick/export/v1", &l->check, frame));
    hold(memcmp(frame.at + frame.len, l->check.b, 32) == 0, "a frame's checksum is wrong");
    *payload = after(frame, 5);
    *file = after(*file, frame.len + 32);
    return frame.at[0];
}

static void read_envelope(struct ledger *l, struct view bytes)
{
    struct reader r = read_from(bytes, "an envelope");
    struct tree tree = {0};
    struct envelope e;
    read_fields(&r, "huhsa", &e.author, &e.sequence, &e.root, &e.sig, &e.count);
    struct author *author = find_author(l->g, &e.author);
    hold(author != NULL && author->writes, "an envelope's key is not a member's");
    hold(e.sequence == author->sequence + 1, "an envelope is out of its author's sequence");
    author->sequence = e.sequence;
    struct b32 id = check_envelope(l->g, &e);
    for (uint32_t i = 0; i < e.count; i++) {
        struct view entry;
        read_fields(&r, "y", &entry);
        hold(entry.len <= ENTRY_MAX && l->entries < BLOCK_ENTRIES_MAX, "entries exceed the limit");
        tree_add(&tree, tree_leaf(entry));
        if (call.arms != NULL)
            note_for_arms(entry, &l->tip, l->entries, author->member);
        l->entry[l->entries++] = entry_leaf(&id, i, entry);
        keep_plan(l, entry);
    }
    read_end(&r);
    hold(equal(tree_root(&tree), &e.root), "an envelope's entries are not those its author signed");
}

/* Rule A.2-5 of docs/internals/protocol.md: a certificate for the parent, and one for every view
 * skipped. */
static void check_justification(const struct genesis *g, struct view bytes, const struct header *h)
{
    struct reader r = read_from(bytes, "the justification");
    struct cert cert;
    hold(equal(hash_of("tallystick/just/v1", bytes), &h->just_root),
         "the justification does not match the header");
    canonical(&r, read_count(&r, 2) == 2);
    if (h->view == SUCCEEDS) { /* the genesis file justifies it */
        canonical(&r, read_count(&r, 0) + read_count(&r, 0) == 0);
        read_end(&r);
        return;
    }
    hold(read_count(&r, 1) == (h->parent_view != 0), "the parent's certificate is missing");
    if (h->parent_view != 0) {
        cert = read_cert(&r);
        hold(cert.kind != NULLIFY && cert.view == h->parent_view &&
                 equal(cert.hash, &h->parent_hash),
             "the justification is for another parent");
        check_cert(g, &cert, "the parent's certificate");
    }
    uint64_t count = read_count(&r, UINT32_MAX);
    hold(count == h->view - h->parent_view - 1, "the skipped views are not all nullified");
    for (uint64_t view = h->parent_view + 1; view < h->view; view++) {
        cert = read_cert(&r);
        hold(cert.kind == NULLIFY && cert.view == view, "a skipped view is not nullified");
        check_cert(g, &cert, "a skipped view's certificate");
    }
    read_end(&r);
}

/* The last block is over: the log must now be what its header says. */
static void close_block(struct ledger *l)
{
    while (l->placed < l->entries)
        tree_add(&l->log, l->entry[l->placed++]);
    hold(l->tip.height == 0 ||
             (l->log.size == l->tip.log_size && equal(tree_root(&l->log), &l->tip.log_root)),
         "the leaves do not match the header's log root");
    if (l->log.size == l->wanted.size && equal(tree_root(&l->log), &l->wanted.root))
        l->reached = true;
}

static void read_block(struct ledger *l, struct view bytes)
{
    struct reader r = read_from(bytes, "the block");
    const uint8_t *leader_sig;
    struct view header, justification;
    struct tree body = {0};
    uint64_t envelopes;
    close_block(l);
    (void)snprintf(run.where, sizeof run.where, "block %" PRIu64 ": ", l->tip.height + 1);
    read_fields(&r, "ysva", &header, &leader_sig, &justification, &envelopes);
    struct header h = read_header(l->g, header);
    hold(h.height == l->tip.height + 1 && equal(h.parent_hash, &l->tip.hash) &&
             h.parent_view == l->tip.view && h.repeats == 0,
         "the block does not extend the one before it");
    hold(l->tip.height == 0 || equal(l->tip.next, &l->g->members_hash), "its epoch has ended");
    hold(h.view > l->tip.view && h.time_ms > l->tip.time_ms, "the block is out of order");
    hold(h.view != SUCCEEDS || l->last == CERT_FRAME,
         "the successor follows a block that is not final");
    check_leader(l->g, &h, leader_sig);
    check_justification(l->g, justification, &h);
    l->tip = l->sealed = h;
    for (l->entries = l->placed = 0; envelopes != 0; envelopes--) {
        struct view envelope;
        read_fields(&r, "y", &envelope);
        tree_add(&body, tree_leaf(envelope));
        read_envelope(l, envelope);
    }
    read_end(&r);
    hold(equal(tree_root(&body), &h.body_root), "the envelopes do not match the header");
}

/* The end of an epoch may be final through a repetition (A.10-1 of docs/internals/protocol.md). */
static void read_seal(struct ledger *l, struct view bytes)
{
    struct header *h = &l->sealed;
    struct view header;
    const uint8_t *leader_sig;
    read_record(bytes, "the repeated proposal", "ys", &header, &leader_sig);
    *h = read_header(l->g, header);
    check_leader(l->g, h, leader_sig);
    hold(h->repeats == 1 && equal(h->body_root, &l->tip.hash) && h->height == l->tip.height &&
             h->log_size == l->tip.log_size && equal(h->log_root, &l->tip.log_root) &&
             equal(h->state_root, &l->tip.state_root) && equal(h->next, &l->tip.next),
         "the proposal does not repeat the block");
}

/* Entries fill the places the decisions leave. */
static void read_decisions(struct ledger *l, struct view bytes)
{
    hold(bytes.len != 0, "a frame of leaves is empty");
    while (bytes.len != 0) {
        uint64_t index = bytes.len < 12 ? 0 : get_be(bytes.at, 8);
        struct view leaf = {bytes.at + 12, bytes.len < 12 ? SIZE_MAX : get_be(bytes.at + 8, 4)};
        hold(leaf.len <= LEAF_MAX && leaf.len <= bytes.len - 12, "a frame is malformed");
        hold(read_leaf(leaf).kind == LEAF_DECISION, "an entry appears among the decisions");
        size_t placed = l->placed;
        while (l->log.size < index && l->placed < l->entries)
            tree_add(&l->log, l->entry[l->placed++]);
        if (l->placed != placed)
            note_refusal(read_leaf(leaf).bytes, l->tip.height, l->placed - 1);
        hold(l->log.size == index, "a decision is out of place");
        tree_add(&l->log, tree_leaf(leaf));
        l->decisions++;
        bytes = after(bytes, 12 + leaf.len);
    }
}

static void read_totals(struct ledger *l, struct view bytes)
{
    uint64_t height, log_size, frames, decisions;
    close_block(l);
    run.where[0] = '\0';
    read_record(bytes, "the closing frame", "uxuxxuu", &height, &l->tip.hash, &log_size,
                &l->tip.log_root, &l->tip.state_root, &frames, &decisions);
    hold(height == l->tip.height && log_size == l->tip.log_size,
         "the closing totals differ from the last block");
    hold(frames == l->frames && decisions == l->decisions, "the closing counts are wrong");
}

static void take_frame(struct ledger *l, uint8_t kind, struct view payload)
{
    bool in_block = l->last == BLOCK_FRAME || l->last == LEAVES_FRAME;
    bool in_place[] = {[GENESIS_FRAME] = l->last == 0,
                       [BLOCK_FRAME] = l->last != 0 && l->last != SEAL_FRAME,
                       [LEAVES_FRAME] = in_block,
                       [SEAL_FRAME] = in_block,
                       [CERT_FRAME] = in_block || l->last == SEAL_FRAME,
                       [END_FRAME] = l->last == CERT_FRAME};
    hold(kind < sizeof in_place && in_place[kind], "a frame is out of order or of unknown type");
    if (kind == GENESIS_FRAME) {
        struct view own = read_genesis_file(l->g, payload);
        if (call.genesis == NULL)
            trust(l->g, payload);
        hold(own.len <= trusted.successions.len &&
                 same(own, (struct view){trusted.successions.at, own.len}),
             "this is a successor, and does not continue the trusted ledger");
        l->tip = (struct header){.hash = l->g->chain_id, .time_ms = l->g->created_ms};
    } else if (kind == BLOCK_FRAME) {
        read_block(l, payload);
    } else if (kind == LEAVES_FRAME) {
        read_decisions(l, payload);
    } else if (kind == CERT_FRAME) {
        l->tip.signers = read_final(l->g, &l->sealed, payload);
        if (!equal(l->tip.next, &l->g->members_hash))
            end_epoch(l);
    } else if (kind == SEAL_FRAME) {
        read_seal(l, payload);
    } else {
        read_totals(l, payload);
    }
    l->last = kind;
    l->frames++;
}

/* Whether a file of that name lies beside the export; `path` is where. */
static bool is_beside(char path[PATH_BYTES], const char *name)
{
    const char *slash = strrchr(call.file, '/');
    int dir = slash == NULL ? 0 : (int)(slash + 1 - call.file);
    return strcmp(call.file + dir, "ledger.export") == 0 &&
           snprintf(path, PATH_BYTES, "%.*s%s", dir, call.file, name) < PATH_BYTES &&
           access(path, F_OK) == 0;
}

/* An export that stops early is valid by itself; only a checkpoint shows that blocks are missing.
 * That of an archive or an audit package is used without being asked for.  NULL: there is none. */
static const char *checkpoint_path(void)
{
    static char path[PATH_BYTES];
    if (call.checkpoint != NULL || call.file == NULL || !is_beside(path, "README.txt"))
        return call.checkpoint;
    return is_beside(path, "checkpoint") || is_beside(path, "tiles/checkpoint") ? path : NULL;
}

/* `g`: read from the genesis file the auditor has, or empty. */
static void verify_export(struct view file, struct genesis *g)
{
    static struct ledger ledger;
    struct view payload;
    struct b32 chain_id = g->chain_id;
    const char *checkpoint = checkpoint_path();
    bool given = g->count != 0;
    memset(&ledger, 0, sizeof ledger);
    ledger.g = g;
    if (call.arms != NULL) {
        const char *export = call.file;
        call.command = "arms"; /* so that a fault of that file is not blamed on the export */
        call.file = call.arms;
        read_arms(map_file(call.arms));
        call.command = "export";
        call.file = export;
    }
    hold(take_prefix(&file, "TALLYEX1"), "this is not a ledger export");
    while (ledger.last != END_FRAME) {
        uint8_t kind = read_frame(&ledger, &file, &payload);
        take_frame(&ledger, kind, payload);
        hold(!given || equal(chain_id, &g->chain_id),
             "the export and the genesis file belong to different ledgers");
        if (kind == GENESIS_FRAME && checkpoint != NULL)
            (void)read_checkpoint(&ledger.wanted, map_file(checkpoint), g);
    }
    hold(file.len == 0, "there is extra data after the closing frame");
    hold(ledger.log.size >= ledger.wanted.size,
         "blocks are missing: it has %" PRIu64 " records, and '%s' has %" PRIu64, ledger.log.size,
         checkpoint, ledger.wanted.size);
    hold(checkpoint == NULL || ledger.reached, "its log is not the log of '%s'", checkpoint);
    size_t plans = 0;
    const struct trial *trial = call.arms != NULL ? check_arms(&plans) : NULL;
    say("export", "valid");
    say("blocks", "%" PRIu64, ledger.tip.height);
    say("epochs", "%" PRIu64, g->epoch + 1);
    say("decisions", "%" PRIu64 ", not replayed: this program runs no contract", ledger.decisions);
    say_b32("log root", &ledger.tip.log_root);
    if (checkpoint != NULL)
        say("includes", "all %" PRIu64 " records of %s", ledger.wanted.size, checkpoint);
    say_b32("state root", &ledger.tip.state_root);
    say_b32("contract", &ledger.tip.contract);
    say_final(g, &ledger.tip);
    if (trial != NULL)
        say_arms(g, trial, plans);
    if (!given)
        say("trust", "used the export's own genesis file: compare the chain id, or use --genesis");
}

/* ---- the command line ---- */
static const char usage[] =
    "usage: tally-verify receipt|dossier|promise|breach FILE --genesis FILE\n"
    "       tally-verify checkpoint FILE --genesis FILE [--epochs FILE] [--strict]\n"
    "       tally-verify export FILE [--genesis FILE] [--checkpoint FILE] [--arms FILE]\n"
    "--strict also rejects checkpoint signatures by keys that belong to no member.\n"
    "exit codes: 0 valid; 2 usage error; 4 not valid; 13 a file cannot be read, or uses\n"
    "a later rules version than this program supports\n";

static bool parse_call(int argc, char **argv)
{
    call.command = argc > 2 ? argv[1] : "";
    for (int i = 2; i < argc; i++) {
        if (strcmp(argv[i], "--strict") == 0)
            call.strict = true;
        else if (strcmp(argv[i], "--genesis") == 0 && i + 1 < argc)
            call.genesis = argv[++i];
        else if (strcmp(argv[i], "--epochs") == 0 && i + 1 < argc)
            call.epochs = argv[++i];
        else if (strcmp(argv[i], "--checkpoint") == 0 && i + 1 < argc)
            call.checkpoint = argv[++i];
        else if (strcmp(argv[i], "--arms") == 0 && i + 1 < argc)
            call.arms = argv[++i];
        else if (argv[i][0] != '-' && call.file == NULL)
            call.file = argv[i];
        else
            return false;
    }
    return call.file != NULL;
}

/* False: the words do not fit together. */
static bool perform(void)
{
    static const struct {
        const char *name;
        void (*verify)(struct view file, struct genesis *g);
    } commands[] = {{"receipt", verify_receipt},       {"dossier", verify_dossier},
                    {"promise", verify_promise},       {"breach", verify_breach},
                    {"checkpoint", verify_checkpoint}, {"export", verify_export}};
    static struct genesis genesis;
    size_t i = 0, count = sizeof commands / sizeof commands[0];
    while (i < count && strcmp(call.command, commands[i].name) != 0)
        i++;
    if (i == count || (commands[i].verify != verify_export &&
                       (call.genesis == NULL || call.checkpoint != NULL || call.arms != NULL)))
        return false;
    if (call.genesis != NULL)
        trust(&genesis, map_file(call.genesis));
    commands[i].verify(map_file(call.file), &genesis);
    return true;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--help") == 0)
        return fputs(usage, stdout) == EOF || fflush(stdout) != 0 ? EXIT_FILE : 0;
    if (setjmp(run.back) != 0) {
        (void)fprintf(stderr, "tally-verify: %s '%s' %s: %s\n", call.command, call.file,
                      run.code == EXIT_FILE ? "cannot be checked" : "is not valid", run.text);
        return run.code;
    }
    if (sodium_init() < 0 || !parse_call(argc, argv) || !perform()) {
        (void)fputs(usage, stderr);
        return EXIT_USAGE;
    }
    return fflush(stdout) == 0 ? 0 : EXIT_FILE;
}
