/* The findings that the node and the member's records give. */
#include "doctor.h"

#include "base/today.h"
#include "client/names.h"
#include "gate/shipping.h"
#include "members/backup_keys.h"
#include "members/routine_status.h"
#include "members/webhook_status.h"
#include "records/backup_state.h"
#include "records/routine.h"
#include "setup/machine.h"
#include "workspace/inside.h"
#include "workspace/machines.h"
#include "workspace/outgoing_guard.h"
#include "workspace/witness.h"

#include "tl/connection_list.h"
#include "tl/health.h"

#include <sys/statvfs.h>

#define HOUR_S       3600
#define BACKUP_OLD_S ((int64_t)48 * HOUR_S)
/* As the node's own warnings. */
#define DISK_LOW_BYTES  (INT64_C(2) << 30)
#define DISK_LOW_DAYS   14
#define DISK_LAST_BYTES (INT64_C(512) << 20)
#define DISK_LAST_DAYS  3

static const char after_node[] = "mend the node first";

/* ---- the node ---- */

static void node_check(struct tl_doctor *doctor, const struct tl_json *node)
{
    const char *cause = tl_json_get_str(node, "cause");
    const char *damage = tl_json_get_chars(node, "damage");

    doctor->check = "node";
    TL_TEXT(command, "tallyd %s", doctor->dir);
    if (tl_json_get_bool(node, "healthy"))
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "it runs version %s, and records entries",
                      tl_json_get_str(node, "version"));
    else if (node == NULL || tl_json_has_str(node, "state", "down") ||
             tl_json_has_str(node, "state", "slow"))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED,
                      tl_doctor_lacks(doctor, "tls.crt")
                          ? "run 'tally doctor' on the node's machine"
                          : tl_doctor_start_remedy(doctor, TL_UNIT_NODE, command),
                      tl_json_has_str(node, "state", "slow")
                          ? "it does not answer in time (no_answer)"
                          : "it is down, or refuses this key");
    else
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, tl_json_get_str(node, "remedy"),
                      "it cannot record entries (%s)%s%s", tl_json_get_str(node, "health"),
                      cause[0] != '\0' ? ": " : "", cause);
    if (damage != NULL)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "see docs/operate/repair.md", "%s", damage);
    if (tl_json_get_bool(node, "healthy") && cause[0] != '\0')
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, "see docs/operate/repair.md", "%s", cause);
}

/* The consortium has chosen to do without a suspended or removed member. */
static void members_check(struct tl_doctor *doctor, const struct tl_json *node)
{
    const struct tl_json *members = tl_json_get(node, "members");

    doctor->check = "members";
    TL_EACH_ITEM (member, members)
        if (tl_json_get(member, "reason") != NULL &&
            !tl_json_has_str(member, "state", "suspended") &&
            !tl_json_has_str(member, "state", "removed"))
            tl_doctor_add(doctor, TL_DOCTOR_WARNING,
                          tl_json_has_str(member, "state", "down")
                              ? "tell its operator, and check the firewalls between you"
                              : "if this lasts, tell its operator",
                          "%s %s", tl_json_get_str(member, "member"),
                          tl_json_get_str(member, "reason"));
}

/* A full disk is a likely cause of a node that is down, so it is looked at without the node too. */
static void disk_check(struct tl_doctor *doctor, const struct tl_json *node, const char *genesis)
{
    static const char remedy[] = "add space, or prune old blocks: docs/operate/backup.md";
    const int64_t days = tl_json_get_int_or(node, "free_days", INT64_MAX);
    int64_t bytes = tl_json_get_int_or(node, "free_bytes", -1);
    const char *which =
        bytes >= 0 ? "the node's fullest disk" : "the disk of the member's directory";
    enum tl_doctor_state state = TL_DOCTOR_OK;
    struct statvfs disk;
    char more[64] = "";

    doctor->check = "disk";
    if (bytes < 0 && statvfs(genesis, &disk) == 0)
        bytes = (int64_t)((uint64_t)disk.f_bavail * disk.f_frsize);
    if (bytes < 0) {
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, after_node, "the free space is not known");
        return;
    }
    if (bytes < DISK_LAST_BYTES || days < DISK_LAST_DAYS)
        state = TL_DOCTOR_FAILED;
    else if (bytes < DISK_LOW_BYTES || days < DISK_LOW_DAYS)
        state = TL_DOCTOR_WARNING;
    if (days < DISK_LOW_DAYS)
        TL_FORMAT(more, ", enough for about %" PRId64 " days", days);
    tl_doctor_add(doctor, state, state != TL_DOCTOR_OK ? remedy : NULL,
                  "%s has %" PRId64 ".%" PRId64 " GiB free%s", which, bytes >> 30,
                  (bytes >> 20) % 1024 * 10 / 1024, more);
}

/* When the newest member joined, or 0.  A backup from before does not know it. */
static int64_t last_join_s(struct tl_workspace *ws)
{
    uint32_t members = ws->genesis.genesis.members.count;
    struct tl_epoch_chain chain;
    struct tl_epoch_link link;
    struct tl_header end;
    struct tl_epoch epoch;
    struct tl_bytes file;
    const char *rule;
    int64_t at_s = 0;

    if (tl_epochs_ask(ws->client, &file, &(struct tl_why){0}) != TL_OK ||
        tl_record_decode(&tl_epoch_chain_record, &chain, file) != TL_OK)
        return 0;
    while (tl_list_next(&chain.links, &tl_epoch_link_record, &link))
        if (tl_header_decode(&end, link.header) == TL_OK &&
            tl_epoch_decode(&epoch, link.plan, &rule) == TL_OK &&
            epoch.genesis.members.count > members) {
            members = epoch.genesis.members.count;
            at_s = (int64_t)(end.time_ms / 1000u);
        }
    return at_s;
}

/* True: it has added a finding, because the backups or the changes since do not leave the machine.
 * One failed shipment is a warning, until the routine finds that they have failed for long. */
static bool shipping_fails(struct tl_doctor *doctor, struct tl_records *records)
{
    static const char remedy[] = "check the destination under Settings, Backups";
    struct tl_routine_job watch;
    struct tl_routine_job shipped;

    tl_routine_job_read(records, "shipping", &watch);
    tl_routine_job_read(records, TL_ROUTINE_SHIPPED, &shipped);
    if (watch.state == TL_ROUTINE_FAILED) {
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, remedy, "it does not leave this machine: %s",
                      shipped.text[0] != '\0' ? shipped.text : watch.text);
        tl_doctor_mark_on_today(doctor);
        return true;
    }
    if (shipped.text[0] == '\0' || !tl_shipping_is_on(records))
        return false;
    tl_doctor_add(doctor, TL_DOCTOR_WARNING, remedy, "the last shipment failed: %s", shipped.text);
    return true;
}

/* The node goes by a file's date, and the routine by its own note. */
static void backup_check(struct tl_doctor *doctor, struct tl_workspace *ws,
                         const struct tl_json *node, bool has_records)
{
    static const char remedy[] = "the routine makes one every night; see Settings, Backups";
    static const char anew[] =
        "make a new backup under Settings, Backups, or with: tally backup make";
    struct tl_backup_risk risk = {NULL, NULL};
    struct tl_routine_job checked = {.at_s = 0};
    int64_t made_s = tl_json_get_int_or(node, "backup_s", -1);
    int64_t age_s;

    if (has_records) {
        risk = tl_backup_risk_of(tl_backup_state_read(&ws->records));
        tl_routine_job_read(&ws->records, TL_ROUTINE_BACKUP_CHECKED, &checked);
    }
    if (risk.loss != NULL)
        TL_SHORTEN(doctor->remedy, "%s, under Settings, Backups", risk.remedy);
    made_s = made_s < 0 ? made_s : tl_greater(made_s, checked.at_s);
    age_s = tl_now_s() - made_s;
    doctor->check = "backup";
    if (made_s < 0)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, after_node,
                      "only the node knows the last backup");
    else if (made_s == 0)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, remedy, "no backup was ever made");
    else if (age_s > BACKUP_OLD_S)
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, remedy, "the last backup is %" PRId64 " days old",
                      age_s / HOUR_S / 24);
    else if (tl_backup_lacks_keys(doctor->dir))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, anew,
                      "the last backup lacks the present keys or genesis file, so it would not "
                      "restore a working member");
    else if (has_records && shipping_fails(doctor, &ws->records))
        return;
    else if (risk.loss != NULL)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, doctor->remedy, "%s", risk.loss);
    else if (ws->client != NULL && made_s < last_join_s(ws))
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, anew,
                      "the last backup does not know the newest member");
    else if (age_s < -HOUR_S)
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, "correct the clock, and make a new backup",
                      "the last backup is dated in the future");
    else
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL,
                      "the last one is less than %" PRId64 " hour%s old", age_s / HOUR_S + 1,
                      age_s < HOUR_S ? "" : "s");
}

/* ---- the records ---- */

static bool records_check(struct tl_doctor *doctor, struct tl_workspace *ws)
{
    static const char as_root[] = "run this on the member's machine, as root";
    struct tl_records *records = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_workspace_records_examine(ws, &why);

    doctor->check = "records";
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, &why);
    if (status == TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "they can be read");
    else if (tl_records_are_lost(&why))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "run: tally records recover", "%s", why.text);
    else if (tl_status_fault(status) == TL_FAULT_CALLER)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, as_root, "%s", why.text);
    else
        tl_doctor_add(doctor, TL_DOCTOR_FAILED,
                      "check their disk or their database server: docs/reference/databases.md",
                      "%s", why.text);
    return status == TL_OK;
}

/* Rows as `tally status` has them. */
static void problems_add(struct tl_doctor *doctor, const struct tl_json *problems)
{
    TL_EACH_ITEM (problem, problems) {
        const char *command = tl_json_get_str(problem, "command");
        TL_TEXT(remedy, "run: %s", command[0] != '\0' ? command : "tally run --summary");

        tl_doctor_add(doctor,
                      tl_json_get_bool(problem, "failed") ? TL_DOCTOR_FAILED : TL_DOCTOR_WARNING,
                      remedy, "%s", tl_json_get_str(problem, "text"));
        if (tl_json_get(problem, "job") != NULL) /* of the routine, and not of a webhook */
            tl_doctor_mark_on_today(doctor);
    }
}

static void routine_check(struct tl_doctor *doctor, struct tl_workspace *ws)
{
    struct tl_json *row = tl_json_object();
    const char *start = tl_doctor_start_remedy(doctor, TL_UNIT_ROUTINE, "tally run");
    struct tl_why why = {0};

    tl_routine_status(row, ws);
    tl_webhook_status(row, ws);
    doctor->check = "routine";
    if (tl_json_has_str(row, "routine_state", "running"))
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "it %s", tl_json_get_str(row, "routine"));
    else if (tl_json_has_str(row, "routine_state", "stopped"))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, start, "%s", tl_json_get_str(row, "routine"));
    else if (tl_json_has_str(row, "routine_state", "unknown"))
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "mend the records first", "%s",
                      tl_json_get_str(row, "routine"));
    else
        tl_doctor_add(doctor, TL_DOCTOR_WARNING, start,
                      "it has never run, so no message goes out and no backup is made by itself");
    tl_doctor_mark_on_today(doctor);
    if (tl_machines_copy_differs(ws, &why))
        tl_doctor_add(doctor, TL_DOCTOR_FAILED, "see docs/reference/databases.md",
                      "this machine sends nothing: %s", why.text);
    problems_add(doctor, tl_json_get(row, "routine_problems"));
    doctor->check = "webhooks";
    problems_add(doctor, tl_json_get(row, "webhook_problems"));
    tl_json_free(row);
}

/* By its last poll: another one would use up the vendor's requests, and take minutes. */
static void connection_check(struct tl_doctor *doctor, const struct tl_json *row)
{
    const char *name = tl_json_get_str(row, "name");
    const char *problem = tl_json_get_chars(row, "problem");
    const char *advice = tl_json_get_str(row, "advice");
    const bool broken =
        tl_json_has_str(row, "state", "failing") || tl_json_has_str(row, "state", "disconnected");

    TL_TEXT(remedy, "%s%s Settings, Connections, or run: tally connect show %s", advice,
            advice[0] != '\0' ? "; see" : "see", name);
    if (tl_json_has_str(row, "state", "working"))
        tl_doctor_add(doctor, TL_DOCTOR_OK, NULL, "'%s' was last read at %s", name,
                      tl_json_get_str(row, "read_at"));
    else if (tl_json_has_str(row, "state", "new"))
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, remedy, "'%s' was never read", name);
    else
        tl_doctor_add(doctor, broken ? TL_DOCTOR_FAILED : TL_DOCTOR_WARNING, remedy,
                      "'%s' is in the state '%s'%s%s", name, tl_json_get_str(row, "state"),
                      problem != NULL ? ": " : "", problem != NULL ? problem : "");
}

static void connections_check(struct tl_doctor *doctor, struct tl_workspace *ws)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    const enum tl_status status = tl_connect_list(ws, sink, &why);
    const struct tl_json *rows = tl_sink_tree_value(sink);

    if (tl_json_is_object(rows))
        rows = tl_json_get(rows, tl_connect_list_shape.section[0].key);
    doctor->check = "connections";
    if (status != TL_OK)
        tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "run: tally connect list", "%s", why.text);
    else if (tl_json_count(rows) == 0)
        tl_doctor_add(doctor, TL_DOCTOR_UNUSED, "to add one, see Settings, Connections",
                      "no accounting system or bank is connected");
    TL_EACH_ITEM (row, rows)
        connection_check(doctor, row);
    tl_sink_free(sink);
}

void tl_doctor_check_member(struct tl_doctor *doctor, struct tl_workspace *ws)
{
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_json *node =
        tl_node_overview(ws, sink, &(struct tl_why){0}) == TL_OK ? tl_sink_tree_value(sink) : NULL;
    bool has_records;

    node_check(doctor, node);
    members_check(doctor, node);
    disk_check(doctor, node, ws->config.genesis);
    has_records = records_check(doctor, ws);
    backup_check(doctor, ws, node, has_records && ws->records.db != NULL);
    tl_sink_free(sink);
    if (has_records) {
        routine_check(doctor, ws);
        connections_check(doctor, ws);
        return;
    }
    doctor->check = "routine";
    tl_doctor_add(doctor, TL_DOCTOR_UNCHECKED, "mend the records first",
                  "only the records tell of the routine, the connections and the webhooks");
}
