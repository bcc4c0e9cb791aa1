/* Evidence of a double vote is listed and counted only when it is on disk. */
#include "case_world.h"
#include "node.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static struct case_world world;
static struct tl_node node;
static enum tl_status disk_says;

enum tl_status __wrap_tl_store_rocksdb_sync(struct tl_store *store, struct tl_why *why);
enum tl_status __wrap_tl_store_rocksdb_sync(struct tl_store *store, struct tl_why *why)
{
    (void)store;
    return disk_says == TL_OK ? TL_OK : tl_why_set(why, disk_says, "No space left on device");
}

const char *__wrap_tl_store_rocksdb_fault(const struct tl_store *store);
const char *__wrap_tl_store_rocksdb_fault(const struct tl_store *store)
{
    (void)store;
    return "";
}

void __wrap_tl_bft_status(const struct tl_bft *core, struct tl_bft_status *out);
void __wrap_tl_bft_status(const struct tl_bft *core, struct tl_bft_status *out)
{
    (void)core;
    *out = (struct tl_bft_status){0};
}

bool __wrap_tl_signer_cut(struct tl_signer *signer, struct tl_signer_group *group);
bool __wrap_tl_signer_cut(struct tl_signer *signer, struct tl_signer_group *group)
{
    (void)signer;
    (void)group;
    return false;
}

static int open_node(void **state)
{
    (void)state;
    case_world_init(&world, 8, (size_t)32 << 20);
    node.chain = world.chain;
    node.store = world.store;
    node.mailbox = tl_mailbox_new(1u << 20);
    node.disk =
        tl_workers_new(&(struct tl_workers_plan){1, node.mailbox, TL_MAIL_DURABLE, NULL, NULL});
    node.together = tl_together_new(3);
    return 0;
}

static int close_node(void **state)
{
    (void)state;
    tl_workers_free(node.disk);
    tl_together_free(node.together);
    tl_mailbox_free(node.mailbox);
    tl_evidence_free(&node);
    case_world_fini(&world);
    return 0;
}

static void find(uint64_t view)
{
    tl_evidence_found(&node,
                      &(struct tl_evidence){.member = 1,
                                            .view = view,
                                            .vote_kind = {TL_VOTE_FINALIZE, TL_VOTE_FINALIZE},
                                            .hash = {{{1}}, {{2}}}});
}

static void count_one(void *host, struct tl_bytes key, struct tl_bytes body)
{
    (void)key;
    (void)body;
    ++*(unsigned *)host;
}

static void assert_known(unsigned listed, unsigned counted)
{
    unsigned count = 0;

    tl_evidence_each(&node, count_one, &count);
    assert_int_equal(count, listed);
    assert_int_equal(node.count.evidence, counted);
}

static void disk_answers(void)
{
    struct tl_mail *mail = tl_mailbox_take(node.mailbox, 60000);

    assert_non_null(mail);
    tl_written(&node, mail->work, mail->status);
    tl_mail_free(mail);
}

static void evidence_waits_for_its_own_write(void **state)
{
    (void)state;
    find(7);
    find(7);
    tl_durable_flush(&node);
    assert_true(node.writing);
    find(8); /* too late for the group that is on its way */
    assert_known(0, 0);
    disk_answers();
    assert_known(1, 2);

    disk_says = TL_ERR_STORE;
    tl_durable_flush(&node);
    disk_answers();
    assert_int_equal(node.failed, TL_ERR_STORE);
    assert_true(node.disk_full);
    assert_known(1, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(evidence_waits_for_its_own_write)};

    return cmocka_run_group_tests(tests, open_node, close_node);
}
