/* Asks a node what the members' programs know, shows it, and names who lacks the rules wanted. */
#include "programs.h"

#include "client/requests.h"

#include "tl/contract.h"

static void copy(char *out, size_t cap, struct tl_bytes text)
{
    tl_shorten(out, cap, "%.*s", (int)text.len, text.len > 0 ? (const char *)text.ptr : "");
}

enum tl_status tl_programs_ask(struct tl_client *client, struct tl_programs *programs,
                               struct tl_why *why)
{
    struct tl_program_list list;
    struct tl_program item;
    const enum tl_status status = tl_ask_programs(client, &list, why);

    *programs = (struct tl_programs){.count = 0};
    while (status == TL_OK && programs->count < TL_MEMBERS_MAX &&
           tl_list_next(&list.programs, &tl_program_record, &item)) {
        struct tl_program_of *p = &programs->at[programs->count++];

        *p = (struct tl_program_of){.up = item.up,
                                    .known = item.known,
                                    .wire = item.wire,
                                    .rules_oldest = item.rules_oldest,
                                    .rules_newest = item.rules_newest,
                                    .heard_age_ms = item.heard_age_ms};
        copy(p->id, sizeof p->id, item.id);
        copy(p->program, sizeof p->program, item.program);
    }
    return status;
}

static const struct tl_program_of *find(const struct tl_programs *programs, struct tl_bytes id)
{
    for (uint32_t i = 0; i < programs->count; i++) {
        if (tl_bytes_eq(tl_bytes_str(programs->at[i].id), id))
            return &programs->at[i];
    }
    return NULL;
}

/* ---- shown ---- */

static void show_known(const struct tl_program_of *p, struct tl_json *row)
{
    char rules[32];

    TL_FORMAT(rules, "%u to %u", (unsigned)p->rules_oldest, (unsigned)p->rules_newest);
    TL_SET(row, TL_STR("program", p->program), TL_INT("wire", p->wire), TL_STR("rules", rules),
           TL_INT("rules_oldest", p->rules_oldest), TL_INT("rules_newest", p->rules_newest));
}

void tl_programs_show(const struct tl_programs *programs, struct tl_json *row)
{
    const char *id = tl_json_get_chars(row, "id");
    const struct tl_program_of *p = id == NULL ? NULL : find(programs, tl_bytes_str(id));

    if (p == NULL)
        return;
    if (p->known)
        show_known(p, row);
    if (p->heard_age_ms >= 0)
        tl_json_set_int(row, "heard_age_ms", p->heard_age_ms);
}

/* ---- asked before rules are raised ---- */

static size_t name_lack(const struct tl_program_of *p, char *text, size_t cap, const char *before)
{
    int len;

    if (!p->up || !p->known)
        len = snprintf(text, cap, "%s%s does not answer", before, p->id);
    else
        len = snprintf(text, cap, "%s%s supports rules %u to %u", before, p->id,
                       (unsigned)p->rules_oldest, (unsigned)p->rules_newest);
    return len < 0 || (size_t)len >= cap ? cap - 1 : (size_t)len;
}

bool tl_programs_lack(const struct tl_programs *programs, const struct tl_epoch *epoch, char *text,
                      size_t cap)
{
    struct tl_member member;
    size_t len = 0;

    text[0] = '\0';
    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        const struct tl_program_of *p = find(programs, member.id);

        if (p == NULL || (tl_epoch_silent(epoch) >> i & 1u) != 0 ||
            (p->up && tl_rules_within(epoch->genesis.rules, p->rules_oldest, p->rules_newest)))
            continue;
        len += name_lack(p, text + len, cap - len, len > 0 ? ", " : "");
    }
    return len > 0;
}
