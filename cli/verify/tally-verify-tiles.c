/* tally-verify-tiles -- a second opinion by the published formats of C2SP alone.
 *
 * Like tally-verify.c beside it this file shares nothing with the rest of the
 * project.  It was written from the C2SP specifications tlog-tiles, tlog-checkpoint,
 * tlog-cosignature, tlog-policy and tlog-proof and from RFC 6962, and needs a C17
 * compiler and libsodium:
 *     cc -O2 -o tally-verify-tiles tally-verify-tiles.c -lsodium
 *
 * Of a directory, tiles or an archive, it checks that every file is as SHA256SUMS says,
 * that the leaves in tile/entries make every tile of hashes, and that the tree they
 * make has the size and root of the checkpoint.  Of a proof it checks that its leaf
 * is in its checkpoint's log.  By a policy it checks who signed a checkpoint.  What
 * does not hold first ends the run with one sentence; nothing goes to stdout before
 * all checks have passed. */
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
enum { NAMES_MAX = 160, NOTE_TEXT_MAX = 4096, NOTE_LINES_MAX = 100 };
enum { WIDTH = 256, LEVELS = 8, LEAF_MAX = 65535, PATH = 4096, FILES_MAX = 8 };

struct view {
    const uint8_t *at;
    size_t len;
};

struct b32 { /* a hash or a public key */
    uint8_t b[32];
};

/* ---- what is asked, and how it ends ---- */
static struct {
    const char *kind, *file, *policy, *leaf;
    bool strict;
} call;

static struct {
    jmp_buf back;
    int code;
    char path[PATH]; /* of the file at hand */
    char text[640];
    struct view file[FILES_MAX]; /* mapped at the moment */
    size_t files;
} run;

__attribute__((format(printf, 2, 3))) _Noreturn static void refuse(int code, const char *format,
                                                                   ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(run.text, sizeof run.text, format, args);
    va_end(args);
    run.code = code;
    longjmp(run.back, 1);
}

#define hold(holds, ...) ((holds) ? (void)0 : refuse(EXIT_DOES_NOT_HOLD, __VA_ARGS__))

/* The whole file, until drop_file; `code` is how the run ends without it. */
static struct view map_file(const char *path, int code)
{
    struct view *file = &run.file[run.files];
    struct stat about = {0};
    int fd = open(path, O_RDONLY);
    (void)snprintf(run.path, sizeof run.path, "%s", path);
    *file = (struct view){(const uint8_t *)"", 0};
    if (fd < 0 || run.files == FILES_MAX || fstat(fd, &about) != 0 || !S_ISREG(about.st_mode))
        refuse(code, "%s", fd < 0 ? strerror(errno) : "not a file");
    if (about.st_size > 0) {
        void *at = mmap(NULL, (size_t)about.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
        (void)close(fd);
        if (at == MAP_FAILED)
            refuse(EXIT_FILE, "%s", strerror(errno));
        *file = (struct view){at, (size_t)about.st_size};
    } else {
        (void)close(fd);
    }
    run.files++;
    return *file;
}

/* The one mapped last. */
static void drop_file(void)
{
    const struct view *file = &run.file[--run.files];
    if (file->len != 0)
        (void)munmap((void *)(uintptr_t)file->at, file->len);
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

static bool is(struct view bytes, const char *text)
{
    return same(bytes, (struct view){(const uint8_t *)text, strlen(text)});
}

static bool equal(struct b32 a, const struct b32 *b)
{
    return memcmp(a.b, b->b, sizeof a.b) == 0;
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
    uint8_t at[1 << 17];
} told;

static void tell(const void *bytes, size_t len)
{
    hold(len <= sizeof told.at - told.len, "the input exceeds a size limit");
    if (len != 0)
        memcpy(told.at + told.len, bytes, len);
    told.len += len;
}

/* Values one after the other, until the next call.  For each a letter: 1 a number
 * below 256, s text, h 32 bytes, v any bytes. */
static struct view join(const char *kinds, ...)
{
    va_list values;
    va_start(values, kinds);
    for (told.len = 0; *kinds != '\0'; kinds++) {
        if (*kinds == 's') {
            const char *text = va_arg(values, const char *);
            tell(text, strlen(text));
        } else if (*kinds == 'h') {
            tell(va_arg(values, const struct b32 *)->b, 32);
        } else if (*kinds == 'v') {
            struct view bytes = va_arg(values, struct view);
            tell(bytes.at, bytes.len);
        } else {
            tell(&(uint8_t){(uint8_t)va_arg(values, unsigned)}, 1);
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

static bool signed_by(const struct b32 *key, const uint8_t sig[64], struct view bytes)
{
    return crypto_core_ed25519_is_valid_point(sig) == 1 &&
           crypto_sign_ed25519_verify_detached(sig, bytes.at, bytes.len, key->b) == 0;
}

/* ---- the RFC 6962 tree ---- */
static struct b32 tree_leaf(struct view bytes)
{
    return hash(join("1v", 0u, bytes));
}

static struct b32 tree_node(const struct b32 *left, const struct b32 *right)
{
    return hash(join("1hh", 1u, left, right));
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

static size_t take_words(struct view line, struct view *word, size_t max)
{
    size_t count = 0, len;
    for (; line.len != 0; line = after(line, len < line.len ? len + 1 : len)) {
        for (len = 0; len < line.len && line.at[len] != ' ' && line.at[len] != '\t';)
            len++;
        hold(len == 0 || count < max, "a line has too many words");
        if (len != 0)
            word[count++] = (struct view){line.at, len};
    }
    return count;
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

/* ---- verifier keys and policies ---- */
enum { GROUP = 0, LOG_KEY = 1, WITNESS_KEY = 4 };

/* A log, a witness, or a group of what was named before it. */
struct name {
    struct view name; /* in the policy; logs have none */
    uint8_t type;
    struct view key_name;
    struct b32 key;
    uint8_t id[4];
    size_t group;    /* the group it is in, by number; 0: none */
    uint64_t needed; /* of a group: how many */
};

struct policy {
    size_t names; /* the first stands for `quorum none` and is satisfied */
    struct name name[NAMES_MAX];
    size_t quorum;
    bool has_quorum;
};

static size_t find_name(const struct policy *p, struct view name)
{
    size_t i = p->names - 1;
    while (i > 0 && !(p->name[i].type != LOG_KEY && same(p->name[i].name, name)))
        i--;
    return i;
}

/* name+hex key id+base64(type ‖ key) */
static void add_key(struct policy *p, struct name *n, struct view text)
{
    struct view hex;
    uint8_t bytes[33];
    char id[9];
    hold(take_until(&text, '+', &n->key_name) && take_until(&text, '+', &hex) &&
             n->key_name.len != 0 &&
             read_base64(bytes, sizeof bytes, text, "the verifier key") == sizeof bytes,
         "the verifier key is not valid");
    hold(bytes[0] == n->type, "the verifier key has the wrong type");
    memcpy(n->key.b, bytes + 1, sizeof n->key.b);
    hold(crypto_core_ed25519_is_valid_point(n->key.b) == 1, "the verifier key is not Ed25519");
    struct b32 sum = hash(join("vs1h", n->key_name, "\n", (unsigned)n->type, &n->key));
    memcpy(n->id, sum.b, sizeof n->id);
    hold(is(hex, sodium_bin2hex(id, sizeof id, n->id, sizeof n->id)),
         "the verifier key's id does not match its name and key");
    for (size_t i = 1; i < p->names; i++)
        hold(p->name[i].type != n->type || !equal(p->name[i].key, &n->key),
             "a key is listed twice");
}

static void add_group(struct policy *p, struct name *n, const struct view *word, size_t words)
{
    for (size_t i = 1; i < words; i++) {
        size_t member = find_name(p, word[i]);
        hold(member != 0, "a group names a witness or group that is not defined above it");
        hold(p->name[member].group == 0, "a name is already in a group");
        p->name[member].group = p->names;
    }
    if (is(word[0], "all"))
        n->needed = words - 1;
    else
        n->needed = is(word[0], "any") ? 1 : read_decimal(word[0], "a group's threshold");
    hold(n->needed >= 1 && n->needed < words, "a group's threshold is out of range");
}

static void read_policy_line(struct policy *p, struct view line)
{
    struct name *n = &p->name[p->names];
    struct view word[NAMES_MAX + 3] = {{0}};
    size_t words = take_words(line, word, NAMES_MAX + 3);
    if (words == 0 || word[0].at[0] == '#')
        return;
    if (is(word[0], "quorum")) {
        hold(!p->has_quorum && words == 2, "the policy must have one quorum line with one name");
        p->has_quorum = true;
        p->quorum = find_name(p, word[1]);
        hold(p->quorum != 0 || is(word[1], "none"), "the quorum is not defined above");
        return;
    }
    n->type = is(word[0], "log") ? LOG_KEY : is(word[0], "group") ? GROUP : WITNESS_KEY;
    hold(n->type != WITNESS_KEY || is(word[0], "witness"), "a line is not recognized");
    size_t at = n->type == LOG_KEY ? 1 : 2;
    hold(words > at && p->names + 1 < NAMES_MAX, "too few words, or too many names");
    n->name = at == 1 ? (struct view){NULL, 0} : word[1];
    hold(at == 1 || (!is(n->name, "none") && find_name(p, n->name) == 0), "a name is in use");
    hold(n->type == GROUP || words == at + 1, "a line has too many words");
    if (n->type == GROUP)
        add_group(p, n, word + at, words - at);
    else
        add_key(p, n, word[at]);
    p->names++;
}

static void read_policy(struct policy *p, struct view text)
{
    struct view line;
    *p = (struct policy){.names = 1};
    while (take_until(&text, '\n', &line))
        read_policy_line(p, line);
    hold(text.len == 0, "the policy's last line does not end with a newline");
    hold(p->has_quorum, "the policy has no quorum line");
}

/* ---- signed checkpoints ---- */
struct checkpoint {
    struct view origin;
    uint64_t size;
    struct b32 root;
    bool log_signed;
    bool found[NAMES_MAX];           /* witnesses that cosigned, groups that are satisfied */
    struct view cosigned[NAMES_MAX]; /* names of those witnesses */
    uint64_t unknown;                /* lines by keys the policy does not name */
    struct view text;                /* all that is signed */
};

static bool line_holds(const struct name *n, const uint8_t *payload, size_t len, struct view text)
{
    char head[48] = "";
    size_t time = n->type == LOG_KEY ? 0 : 8;
    if (len != 4 + time + 64)
        return false;
    if (time != 0)
        (void)snprintf(head, sizeof head, "cosignature/v1\ntime %" PRIu64 "\n",
                       get_be(payload + 4, 8));
    return signed_by(&n->key, payload + 4 + time, join("sv", head, text));
}

static void read_signature(struct checkpoint *c, const struct policy *p, struct view line)
{
    uint8_t payload[NOTE_TEXT_MAX];
    struct view name;
    size_t len;
    bool known = false;
    hold(take_prefix(&line, "\xe2\x80\x94 ") && take_until(&line, ' ', &name) && name.len != 0,
         "a signature line is malformed");
    len = read_base64(payload, sizeof payload, line, "a signature");
    hold(len > 4, "a signature line is malformed");
    for (size_t i = 1; i < p->names; i++) {
        const struct name *n = &p->name[i];
        if (n->type == GROUP || !same(n->key_name, name) || memcmp(n->id, payload, 4) != 0 ||
            (n->type == LOG_KEY && !same(name, c->origin)))
            continue;
        hold(line_holds(n, payload, len, c->text), "the signature of '%.*s' does not verify",
             (int)name.len, (const char *)name.at);
        c->log_signed = c->log_signed || n->type == LOG_KEY;
        c->found[i] = known = true;
        c->cosigned[i] = n->name; /* a log has none */
    }
    c->unknown += known ? 0 : 1;
}

/* Splits a note and reads its text: origin, size and root.  Gives the signatures. */
static struct view read_text(struct checkpoint *c, struct view note)
{
    struct view text, size, root;
    size_t split = note.len;
    while (split >= 2 && !(note.at[split - 1] == '\n' && note.at[split - 2] == '\n'))
        split--;
    hold(split >= 2 && split <= NOTE_TEXT_MAX, "the checkpoint is not a signed note");
    c->text = text = (struct view){note.at, split - 1};
    for (size_t i = 0; i < text.len; i++)
        hold(text.at[i] >= 0x20 || text.at[i] == '\n', "the checkpoint has control characters");
    hold(take_until(&text, '\n', &c->origin) && c->origin.len != 0 &&
             take_until(&text, '\n', &size) && take_until(&text, '\n', &root) && text.len == 0,
         "the checkpoint must consist of origin, size and root");
    c->size = read_decimal(size, "the checkpoint's size");
    hold(read_base64(c->root.b, sizeof c->root.b, root, "the checkpoint's root") == 32,
         "the checkpoint's root is not a valid hash");
    return after(note, split);
}

/* Holds a checkpoint to the policy: a log's key, and the quorum. */
static void read_checkpoint(struct checkpoint *c, struct view note, const struct policy *p)
{
    uint64_t votes[NAMES_MAX] = {0};
    size_t count = 0;
    struct view line, lines = read_text(c, note);
    for (; take_until(&lines, '\n', &line); count++) {
        hold(count < NOTE_LINES_MAX, "the checkpoint has too many signatures");
        read_signature(c, p, line);
    }
    hold(lines.len == 0, "the checkpoint's last line does not end with a newline");
    hold(c->log_signed, "no log key of the policy signed the checkpoint");
    c->found[0] = true;
    for (size_t i = 1; i < p->names; i++) { /* a group stands behind its members */
        if (p->name[i].type == GROUP)
            c->found[i] = votes[i] >= p->name[i].needed;
        votes[p->name[i].group] += c->found[i];
    }
    hold(c->found[p->quorum], "the policy's quorum did not cosign the checkpoint");
    hold(!call.strict || c->unknown == 0, "%" PRIu64 " signature lines use unknown keys",
         c->unknown);
}

/* By the policy asked for; without one only what it says is read. */
static void take_checkpoint(struct checkpoint *c, struct view note)
{
    static struct policy policy;
    if (call.policy == NULL) {
        (void)read_text(c, note);
        return;
    }
    read_policy(&policy, map_file(call.policy, EXIT_FILE));
    (void)snprintf(run.path, sizeof run.path, "%s", call.file);
    read_checkpoint(c, note, &policy);
}

/* ---- saying what was found ---- */
/* A file's names may be anybody's: none of their bytes acts on a terminal. */
static void say_view(const char *name, struct view text)
{
    (void)printf("%-12s ", name);
    for (size_t i = 0; i < text.len; i++)
        (void)printf(text.at[i] < 0x20 || text.at[i] > 0x7e ? "\\x%02x" : "%c", text.at[i]);
    (void)putchar('\n');
}

static void say_number(const char *name, uint64_t number)
{
    (void)printf("%-12s %" PRIu64 "\n", name, number);
}

static void say_checkpoint(const struct checkpoint *c)
{
    char hex[65];
    say_view("origin", c->origin);
    say_number("size", c->size);
    (void)printf("%-12s %s\n", "root", sodium_bin2hex(hex, sizeof hex, c->root.b, 32));
    for (size_t i = 0; i < NAMES_MAX; i++)
        if (c->cosigned[i].len != 0)
            say_view("cosigned by", c->cosigned[i]);
    if (call.policy != NULL)
        say_number("unknown", c->unknown);
    else
        (void)puts("trust        the checkpoint's signatures were not checked: use --policy");
}

static void verify_checkpoint(void)
{
    struct checkpoint c = {.size = 0};
    take_checkpoint(&c, map_file(call.file, EXIT_FILE));
    (void)puts("checkpoint   valid");
    say_checkpoint(&c);
}

/* ---- proofs ---- */
/* The leaf itself: in the proof as extra data, or in a file beside it. */
static struct b32 leaf_of(struct view *proof)
{
    static uint8_t bytes[LEAF_MAX];
    struct view text = {NULL, 0}, leaf = {bytes, 0};
    bool carried = take_prefix(proof, "extra ");
    hold(!carried || take_until(proof, '\n', &text), "its leaf line does not end with a newline");
    if (carried)
        leaf.len = read_base64(bytes, sizeof bytes, text, "the leaf");
    if (call.leaf != NULL) {
        struct view given = map_file(call.leaf, EXIT_FILE);
        hold(!carried || same(given, leaf), "the leaf differs from the one in the proof");
        (void)snprintf(run.path, sizeof run.path, "%s", call.file);
        leaf = given;
    }
    hold(carried || call.leaf != NULL, "it does not include its leaf: use --leaf");
    return tree_leaf(leaf);
}

static void verify_proof(void)
{
    uint8_t path[64 * 32 + 32];
    struct checkpoint c = {.size = 0};
    struct view line, proof = map_file(call.file, EXIT_FILE), hashes = {path, 0};
    hold(take_prefix(&proof, "c2sp.org/tlog-proof@v1\n"), "it is not a tlog-proof");
    struct b32 leaf = leaf_of(&proof);
    hold(take_prefix(&proof, "index ") && take_until(&proof, '\n', &line), "it has no index");
    uint64_t index = read_decimal(line, "the index");
    bool more = take_until(&proof, '\n', &line);
    for (; more && line.len != 0; more = take_until(&proof, '\n', &line)) {
        hold(hashes.len < 64 * 32 &&
                 read_base64(path + hashes.len, 32, line, "a hash of the path") == 32,
             "the path is not a list of hashes");
        hashes.len += 32;
    }
    hold(more, "it ends before its checkpoint");
    take_checkpoint(&c, proof);
    hold(tree_includes(leaf, index, c.size, hashes, &c.root),
         "the leaf is not in the checkpoint's log");
    (void)puts("proof        valid");
    say_number("leaf", index);
    say_checkpoint(&c);
}

/* ---- a directory ---- */
/* One level of tiles: the hashes of the tile that is being filled, and their tree. */
struct level {
    struct b32 tile[WIDTH];
    struct tree tree;
    uint64_t number;
};

struct log {
    struct level level[LEVELS];
    struct tree tree;
    uint64_t files, tiles;
};

/* The file `name` below the directory. */
static struct view map_named(struct view name)
{
    static const char letters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-/";
    char path[PATH];
    for (size_t i = 0; i < name.len; i++)
        hold(name.at[i] != '\0' && strchr(letters, name.at[i]) != NULL,
             "a name contains characters that are not allowed");
    int len =
        snprintf(path, sizeof path, "%s/%.*s", call.file, (int)name.len, (const char *)name.at);
    hold(len > 0 && (size_t)len < sizeof path, "a name is too long");
    return map_file(path, EXIT_DOES_NOT_HOLD); /* it belongs there */
}

static struct view map_text_named(const char *name)
{
    return map_named((struct view){(const uint8_t *)name, strlen(name)});
}

static void check_sums(struct log *l)
{
    struct view lines = map_text_named("SHA256SUMS"), line, digits;
    while (take_until(&lines, '\n', &line)) {
        char hex[65];
        hold(take_until(&line, ' ', &digits) && take_prefix(&line, " ") && line.len != 0,
             "a line is malformed");
        struct b32 sum = hash(map_named(line));
        hold(is(digits, sodium_bin2hex(hex, sizeof hex, sum.b, sizeof sum.b)),
             "its hash does not match SHA256SUMS");
        drop_file();
        l->files++;
    }
    hold(lines.len == 0 && l->files != 0, "SHA256SUMS is empty or does not end with a newline");
    drop_file();
}

/* tile/LEVEL/x001/x234/067, with .p/WIDTH behind one that is not full. */
static struct view map_tile(const char *level, uint64_t number, unsigned width)
{
    char groups[40], part[16] = "", name[128]; /* groups: from its end to its beginning */
    size_t at = sizeof groups;
    groups[--at] = '\0';
    for (bool last = true; last || number != 0; last = false) {
        if (!last)
            groups[--at] = '/';
        for (int i = 0; i < 3; i++, number /= 10)
            groups[--at] = (char)('0' + number % 10);
        if (!last)
            groups[--at] = 'x';
    }
    if (width != WIDTH)
        (void)snprintf(part, sizeof part, ".p/%u", width);
    (void)snprintf(name, sizeof name, "tile/%s/%s%s", level, groups + at, part);
    return map_text_named(name);
}

static void check_tile(struct log *l, unsigned at)
{
    const struct level *level = &l->level[at];
    unsigned width = (unsigned)level->tree.size;
    char digits[8];
    (void)snprintf(digits, sizeof digits, "%u", at);
    struct view made = {level->tile[0].b, width * sizeof level->tile[0]};
    hold(same(map_tile(digits, level->number, width), made), "it does not match the leaves");
    drop_file();
    l->tiles++;
}

/* A hash of level 0; a tile that is full with it is one hash of the next level. */
static void push(struct log *l, struct b32 made)
{
    for (unsigned at = 0; at < LEVELS; at++) {
        struct level *level = &l->level[at];
        level->tile[level->tree.size] = made;
        tree_add(&level->tree, made);
        if (level->tree.size < WIDTH)
            return;
        check_tile(l, at);
        made = tree_root(&level->tree);
        level->tree.size = 0;
        level->number++;
    }
}

static void read_bundle(struct log *l, uint64_t number, unsigned width)
{
    struct view file = map_tile("entries", number, width);
    for (unsigned i = 0; i < width; i++) {
        size_t len = file.len < 2 ? 0 : (size_t)get_be(file.at, 2);
        hold(file.len >= 2 && len <= file.len - 2, "it ends inside a leaf");
        struct b32 leaf = tree_leaf((struct view){file.at + 2, len});
        tree_add(&l->tree, leaf);
        push(l, leaf);
        file = after(file, 2 + len);
    }
    hold(file.len == 0, "it has too many leaves");
    drop_file();
    l->tiles++;
}

static void verify_directory(void)
{
    static struct log l;
    struct checkpoint c = {.size = 0};
    memset(&l, 0, sizeof l);
    check_sums(&l);
    take_checkpoint(&c, map_text_named("checkpoint"));
    for (uint64_t left = c.size; left != 0;) {
        unsigned width = left < WIDTH ? (unsigned)left : WIDTH;
        read_bundle(&l, (c.size - left) / WIDTH, width);
        left -= width;
    }
    for (unsigned at = 0; at < LEVELS; at++) /* the right edge */
        if (l.level[at].tree.size != 0)
            check_tile(&l, at);
    (void)snprintf(run.path, sizeof run.path, "%s", call.file);
    hold(equal(tree_root(&l.tree), &c.root), "its leaves do not match the checkpoint");
    (void)puts("tiles        valid");
    say_number("files", l.files);
    say_number("tiles", l.tiles);
    say_number("leaves", l.tree.size);
    say_checkpoint(&c);
}

/* ---- the command line ---- */
static const char usage[] =
    "usage: tally-verify-tiles DIR [--policy FILE] [--strict]\n"
    "       tally-verify-tiles checkpoint FILE --policy FILE [--strict]\n"
    "       tally-verify-tiles proof FILE --policy FILE [--leaf FILE] [--strict]\n"
    "DIR holds tiles or an archive.  --strict also rejects signatures by keys that the\n"
    "policy does not name.\n"
    "exit codes: 0 valid; 2 usage error; 4 not valid; 13 a file cannot be read\n";

static bool parse_call(int argc, char **argv)
{
    memset(&call, 0, sizeof call);
    for (int i = 1; i < argc; i++) {
        const char **option = strcmp(argv[i], "--policy") == 0 ? &call.policy
                              : strcmp(argv[i], "--leaf") == 0 ? &call.leaf
                                                               : NULL;
        if (strcmp(argv[i], "--strict") == 0) {
            call.strict = true;
        } else if (option != NULL && i + 1 < argc) {
            *option = argv[++i];
        } else if (argv[i][0] != '-' && call.kind == NULL) {
            call.kind = call.file;
            call.file = argv[i];
        } else {
            return false;
        }
    }
    return call.file != NULL && (call.kind == NULL || call.policy != NULL);
}

/* False: the words do not fit together. */
static bool perform(void)
{
    if (call.kind == NULL)
        verify_directory();
    else if (strcmp(call.kind, "checkpoint") == 0)
        verify_checkpoint();
    else if (strcmp(call.kind, "proof") == 0)
        verify_proof();
    else
        return false;
    return true;
}

/* What the verification comes to; refusals jump here. */
static int verdict(void)
{
    if (setjmp(run.back) != 0) {
        (void)fprintf(stderr, "tally-verify-tiles: '%s' %s: %s\n", run.path,
                      run.code == EXIT_FILE ? "cannot be read" : "is not valid", run.text);
        return run.code;
    }
    if (perform())
        return fflush(stdout) == 0 ? 0 : EXIT_FILE;
    (void)fputs(usage, stderr);
    return EXIT_USAGE;
}

int main(int argc, char **argv)
{
    int code;
    if (argc == 2 && strcmp(argv[1], "--help") == 0)
        return fputs(usage, stdout) == EOF || fflush(stdout) != 0 ? EXIT_FILE : 0;
    if (sodium_init() < 0 || !parse_call(argc, argv)) {
        (void)fputs(usage, stderr);
        return EXIT_USAGE;
    }
    code = verdict();
    while (run.files != 0)
        drop_file();
    return code;
}
