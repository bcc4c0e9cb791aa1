/* bare_round.c -- one of four members that do only what the protocol requires for a single entry.
 *
 * Usage: bare_round GENESIS DIR MEMBER SECONDS
 *
 * The members exchange an entry, a block and two rounds of votes over the node's own network, and
 * check only the signatures that a quorum needs.  Before each vote a member overwrites and syncs
 * three files at once.  There is no client, ledger or store, so the rate bounds that of nodes on
 * the same network code.  Member 0 prints the rate as JSON, and ends. */
#include "client/genesis_file.h"
#include "tl/clock.h"
#include "tl/keyfile.h"
#include "tl/memberdir.h"
#include "tl/net.h"
#include "tl/together.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MEMBERS 4u
#define QUORUM  3u
#define FILES   3u
#define VIEWS   1024u

enum step { ENTRY, BLOCK, NOTARIZE, FINALIZE, STEPS };

struct message {
    uint64_t view;
    uint64_t step;
    struct tl_sig sig; /* of the two before */
};

struct view {
    uint64_t number;
    uint32_t heard[STEPS];
    bool said[STEPS];
};

struct member {
    uint32_t self;
    struct tl_genesis_file genesis;
    struct tl_voters voters;
    struct tl_keyfile key;
    struct tl_tls_identity identity;
    struct tl_mailbox *mailbox;
    struct tl_net *net;
    struct tl_together *together;
    int fd[FILES];
    uint64_t final;
    struct view view[VIEWS];
};

static void require(bool holds, const char *what)
{
    if (holds)
        return;
    fprintf(stderr, "bare_round: %s\n", what);
    exit(1);
}

static enum tl_status overwrite(void *fd)
{
    static const uint8_t record[128];

    return pwrite(*(int *)fd, record, sizeof record, 0) > 0 && fdatasync(*(int *)fd) == 0
               ? TL_OK
               : TL_ERR_IO;
}

static void sync_files(struct member *m)
{
    struct tl_call call[FILES];

    for (uint32_t i = 0; i < FILES; i++)
        call[i] = (struct tl_call){overwrite, &m->fd[i], TL_OK};
    tl_together_run(m->together, call, FILES);
    for (uint32_t i = 0; i < FILES; i++)
        require(call[i].status == TL_OK, "cannot sync");
}

static struct view *view_of(struct member *m, uint64_t number)
{
    struct view *view = &m->view[number % VIEWS];

    if (view->number != number)
        *view = (struct view){.number = number};
    return view;
}

static void say(struct member *m, struct view *view, enum step step)
{
    struct message message = {.view = view->number, .step = step};

    tl_sign(&message.sig, tl_bytes(&message, offsetof(struct message, sig)), &m->key.sec);
    tl_net_broadcast(m->net, TL_MSG_VOTE, tl_bytes(&message, sizeof message));
    view->said[step] = true;
    view->heard[step]++;
}

static void advance(struct member *m, struct view *view)
{
    const bool leads = view->number % MEMBERS == m->self;

    if (!view->said[NOTARIZE] && view->heard[leads ? ENTRY : BLOCK] != 0) {
        sync_files(m);
        if (leads)
            say(m, view, BLOCK);
        say(m, view, NOTARIZE);
    }
    if (!view->said[FINALIZE] && view->said[NOTARIZE] && view->heard[NOTARIZE] >= QUORUM) {
        sync_files(m);
        say(m, view, FINALIZE);
    }
    if (view->heard[FINALIZE] >= QUORUM && view->number > m->final)
        m->final = view->number;
}

static void hear(struct member *m, const struct tl_mail *mail)
{
    struct message message;
    struct view *view;

    if (mail->kind != TL_MAIL_FRAME || mail->len != sizeof message)
        return;
    memcpy(&message, mail->bytes, sizeof message);
    require(message.step < STEPS, "a message of no step");
    view = view_of(m, message.view);
    if (view->heard[message.step] >= QUORUM)
        return;
    require(tl_sig_verify(&message.sig, tl_bytes(&message, offsetof(struct message, sig)),
                          &m->voters.key[mail->from]) == TL_OK,
            "a bad signature");
    view->heard[message.step]++;
    advance(m, view);
}

static void hear_all(struct member *m)
{
    struct tl_mail *next;

    for (struct tl_mail *mail = tl_mailbox_take(m->mailbox, 50); mail != NULL; mail = next) {
        next = mail->next;
        hear(m, mail);
        tl_mail_free(mail);
    }
}

/* ---- starting ---- */

static enum tl_status sign_hello(void *host, struct tl_bytes message, struct tl_sig *sig)
{
    const struct member *m = host;

    tl_sign(sig, message, &m->key.sec);
    return TL_OK;
}

static void open_files(struct member *m, const char *dir)
{
    char path[TL_PATH_MAX];
    char cert[TL_PATH_MAX];

    require(tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_KEY_CONSENSUS) &&
                tl_keyfile_load(&m->key, path, TL_KEY_CONSENSUS, NULL) == TL_OK &&
                tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_KEY_TLS) &&
                tl_memberdir_path(cert, sizeof cert, dir, TL_MEMBERDIR_TLS_CERT) &&
                tl_tls_identity_load(&m->identity, path, cert, NULL) == TL_OK,
            "cannot load the member's keys");
    for (uint32_t i = 0; i < FILES; i++) {
        (void)snprintf(path, sizeof path, "%s/bare-%u", dir, (unsigned)i);
        m->fd[i] = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        require(m->fd[i] >= 0, "cannot create a file");
    }
}

static bool has_met_all(struct member *m)
{
    struct tl_net_peer peer;

    for (uint32_t i = 0; i < MEMBERS; i++) {
        tl_net_peer(m->net, i, &peer);
        if (i != m->self && !(peer.in && peer.out))
            return false;
    }
    return true;
}

static void connect_all(struct member *m)
{
    const uint64_t until_ms = tl_clock_mono_ms() + 30000u;
    struct tl_net_plan plan = {.genesis = &m->genesis.genesis,
                               .chain_id = m->genesis.chain_id,
                               .self = m->self,
                               .listen = "",
                               .identity = &m->identity,
                               .sign = sign_hello,
                               .host = m,
                               .mailbox = m->mailbox,
                               .queue_bytes = 1u << 20};

    require(tl_net_open(&m->net, &plan, NULL) == TL_OK, "cannot open the network");
    while (!has_met_all(m)) {
        require(tl_clock_mono_ms() < until_ms, "the other members do not come");
        hear_all(m);
    }
}

static void measure(struct member *m, uint64_t seconds)
{
    uint64_t began_ms;
    uint64_t asked = 0;

    tl_clock_sleep_ms(500); /* until the others have met each other */
    began_ms = tl_clock_mono_ms();
    while (tl_clock_mono_ms() - began_ms < seconds * 1000u) {
        if (m->final == asked) {
            say(m, view_of(m, ++asked), ENTRY);
            advance(m, view_of(m, asked));
        }
        hear_all(m);
    }
    require(m->final > 0, "nothing became final");
    printf("{\"rate\": %.1f}\n", (double)m->final * 1e3 / (double)(tl_clock_mono_ms() - began_ms));
}

int main(int argc, char **argv)
{
    static struct member m;

    require(argc == 5, "usage: bare_round GENESIS DIR MEMBER SECONDS");
    m.self = (uint32_t)strtoul(argv[3], NULL, 10);
    require(tl_genesis_file_read(&m.genesis, argv[1], NULL) == TL_OK &&
                m.genesis.genesis.members.count == MEMBERS && m.self < MEMBERS,
            "the genesis file must have four members");
    tl_genesis_voters(&m.voters, &m.genesis.genesis, &m.genesis.chain_id);
    m.mailbox = tl_mailbox_new(1u << 20);
    m.together = tl_together_new(FILES);
    require(m.mailbox != NULL && m.together != NULL, "no memory");
    open_files(&m, argv[2]);
    connect_all(&m);
    while (m.self != 0)
        hear_all(&m);
    measure(&m, strtoul(argv[4], NULL, 10));
    tl_net_close(m.net);
    return 0;
}
