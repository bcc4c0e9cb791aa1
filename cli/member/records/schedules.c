/* Stores assignments of schedules, and finds the one that counts. */
#include "schedules.h"

#include "messages.h"

struct tl_bytes tl_policy_family(struct tl_bytes policy)
{
    const uint8_t *colon = policy.len > 0 ? memchr(policy.ptr, ':', policy.len) : NULL;

    return colon != NULL ? tl_bytes(policy.ptr, (size_t)(colon - policy.ptr)) : policy;
}

const char *tl_policy_schedule(const char *policy)
{
    const char *colon = strchr(policy, ':');

    return colon != NULL ? colon + 1 : TL_SCHEDULE_STANDARD;
}

bool tl_schedule_policy(char *out, size_t cap, struct tl_bytes family, const char *schedule)
{
    const bool standard = strcmp(schedule, TL_SCHEDULE_STANDARD) == 0;

    return (size_t)snprintf(out, cap, "%.*s%s%s", (int)family.len,
                            family.len > 0 ? (const char *)family.ptr : "", standard ? "" : ":",
                            standard ? "" : schedule) < cap;
}

static struct tl_assigned assigned(struct tl_records *records, enum tl_follower kind,
                                   const char *who)
{
    struct tl_assigned found = {TL_SCHEDULE_STANDARD, TL_FOLLOWER_ANY};

    if (who[0] != '\0')
        TL_FIRST_ROW (row, records->db,
                      "SELECT schedule, kind FROM schedule_follower WHERE kind = ? AND who = ?",
                      TL_VALUES(kind, who)) {
            TL_ROW_COPY(found.schedule, row, "schedule");
            found.as = (enum tl_follower)(tl_row_int(row, "kind") != 0);
        }
    return found;
}

struct tl_assigned tl_schedule_of_group(struct tl_records *records, const char *group)
{
    return assigned(records, TL_FOLLOWER_GROUP, group);
}

struct tl_assigned tl_schedule_of_customer(struct tl_records *records,
                                           const struct tl_customer_id *id)
{
    struct tl_assigned found = assigned(records, TL_FOLLOWER_CUSTOMER, id->text);
    struct tl_customer_care care;

    if (found.as != TL_FOLLOWER_ANY)
        return found;
    care = tl_customer_care(records, id);
    found = assigned(records, TL_FOLLOWER_CUSTOMER, care.parent.text);
    if (found.as != TL_FOLLOWER_ANY) {
        found.as = TL_FOLLOWER_JOB;
        return found;
    }
    found = tl_schedule_of_group(records, care.group);
    if (found.as == TL_FOLLOWER_ANY && care.parent.text[0] != '\0') {
        const struct tl_customer_care parent = tl_customer_care(records, &care.parent);

        found = tl_schedule_of_group(records, parent.group);
    }
    return found;
}

struct tl_json *tl_schedule_followers(struct tl_records *records, enum tl_follower kind)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT who, schedule FROM schedule_follower WHERE kind = ?"
                 " ORDER BY schedule, who",
                 TL_VALUES(kind))
        tl_json_add(rows, TL_OBJECT(TL_BYTES("who", tl_row_bytes(row, "who")),
                                    TL_BYTES("schedule", tl_row_bytes(row, "schedule"))));
    return rows;
}

void tl_schedule_follower_put(struct tl_records *records, enum tl_follower kind, const char *who,
                              const char *schedule)
{
    const struct tl_cell cells[] = {tl_cell_int(kind), tl_cell_text(who), tl_cell_text(schedule)};

    tl_db_put(records->db, "DELETE FROM schedule_follower WHERE kind = ? AND who = ?", cells, 2);
    tl_sender_set(records, TL_SCHEDULES_USED, 1, "");
    if (schedule[0] != '\0')
        tl_db_put(records->db, "INSERT INTO schedule_follower VALUES (?, ?, ?)", cells, 3);
}
