/* The machine failed: the node says so, and stops. */
#include "disk_full.h"
#include "node.h"

#include "tl/logline.h"
#include "tl/store_rocksdb.h"

void tl_node_fail(struct tl_node *node, enum tl_status status, const char *what)
{
    const char *fault = node->store != NULL ? tl_store_rocksdb_fault(node->store) : "";

    if (node->failed != TL_OK)
        return;
    node->failed = status;
    (void)tl_why_set(&node->failure, status, "the node stopped: %s: %s", what,
                     fault[0] != '\0' ? fault : tl_status_text(status));
    node->disk_full = tl_disk_full_is_named(what) || tl_disk_full_is_named(fault);
    node->damage.stopped = tl_status_fault(status) == TL_FAULT_ENV && status != TL_ERR_IO &&
                           (tl_store_damage_is_named(what) || tl_store_damage_is_named(fault));
    node->stopping = true;
    tl_log(TL_LOG_BROKEN, "machine-failed", tl_log_str("while", what),
           tl_log_str("reason", tl_status_text(status)), tl_log_str("store", fault));
}
