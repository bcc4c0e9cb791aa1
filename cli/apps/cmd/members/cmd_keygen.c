/* A member's directory: keys of every role, TLS identity, public file. */
#include "backup_keys.h"
#include "call/owner.h"
#include "commands.h"
#include "new_member.h"

#include "tl/memberdir.h"
#include "tl/watchers.h"

static const struct tl_opt options[] = {
    {"member", "ID", "the member's id: a-z 0-9 - . _"},
    {"address", "HOST:PORT", "the address at which other members reach the node"},
    {"roles", "LIST", "any of creditor, servicer, agency, law_firm, debt_buyer, bureau, ..."},
    {"author", "NAME", "name of the signing key for entries (default: main)"},
    {"rights", "LIST",
     "any of read, submit, calendar, policy, operate, govern, vault, audit, keys, evidence; or "
     "all; or read,vault,portal for the debtor's page"},
    {"expires", "DATE", "the first day on which the signing key is refused (default: never)"},
    {"seats", "N", "signing keys for people who use the pages (default: 12)"},
    {"add-author", NULL, "add another signing key to an existing directory"},
    {"rotate", "LIST", "create replacement keys: consensus,log,cosign,vault,tls,author or all"},
    TL_OPT_END};

static enum tl_status words_of(const struct tl_names *names, const char *option, const char *text,
                               uint16_t *bits)
{
    if (tl_words_parse(names, text, bits))
        return TL_OK;
    if (names == &tl_right_words && tl_words_parse(&tl_grant_words, text, bits))
        (void)tl_fail(
            TL_ERR_USAGE, "see: tally key grant --help",
            "a signing key cannot have the rights health or readers; grant a separate key");
    else
        (void)tl_fail(TL_ERR_USAGE, "see: tally keygen --help", "cannot read --%s '%s'", option,
                      text);
    return TL_ERR_USAGE;
}

static enum tl_status missing(const char *what)
{
    (void)tl_fail(TL_ERR_USAGE, "see: tally keygen --help", "missing: --%s", what);
    return TL_ERR_USAGE;
}

/* A member whose own key is narrower than a seat gets seats only by asking for them. */
static enum tl_status seats_read(struct tl_memberdir_plan *plan, const struct tl_args *args)
{
    const bool wide = (plan->rights & TL_MEMBERDIR_API_RIGHTS) == TL_MEMBERDIR_API_RIGHTS;
    int64_t seats = 0;
    /* The first key and those of the node, the server, the portal and the audit need room too. */
    const enum tl_status status =
        tl_opt_between(args, "seats", (struct tl_bounds){0, TL_MEMBER_KEYS_MAX - 5u},
                       wide ? TL_MEMBERDIR_SEAT_STOCK : 0, &seats);

    plan->seats = (uint32_t)seats;
    return status;
}

static enum tl_status plan_read(struct tl_memberdir_plan *plan, const struct tl_args *args)
{
    const char *rights = tl_opt_value(args, "rights");
    const char *roles;
    const char *expires = tl_opt_value(args, "expires");
    enum tl_status status = TL_OK;

    plan->dir = args->word[0];

    plan->author = tl_opt_value(args, "author");
    if (plan->author == NULL)
        plan->author = "main";
    if (expires != NULL && !tl_key_expiry_parse(expires, &plan->expires_ms)) {
        (void)tl_fail(TL_ERR_USAGE, "write the date as YYYY-MM-DD, such as 2027-12-31",
                      "cannot read --expires '%s'", expires);
        return TL_ERR_USAGE;
    }
    plan->rights = tl_new_member_rights(0);
    if (rights != NULL)
        status = words_of(&tl_right_words, "rights", rights, &plan->rights);
    if (status != TL_OK)
        return status;
    if ((plan->rights & TL_RIGHT_PORTAL) != 0 && (plan->rights & ~TL_RIGHTS_PORTAL) != 0) {
        (void)tl_fail(TL_ERR_USAGE, "give --rights read,vault,portal",
                      "a key with the right portal can have no other right but read and vault");
        return TL_ERR_USAGE;
    }
    if (tl_opt_given(args, "add-author"))
        return TL_OK;
    plan->member = tl_opt_value(args, "member");
    plan->address = tl_opt_value(args, "address");
    roles = tl_opt_value(args, "roles");
    if (plan->member == NULL)
        return missing("member");
    if (plan->address == NULL)
        return missing("address");
    if (roles == NULL)
        return missing("roles");
    status = words_of(&tl_role_words, "roles", roles, &plan->roles);
    return status == TL_OK ? seats_read(plan, args) : status;
}

static void answer(const struct tl_call *call, const struct tl_memberdir_plan *plan)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("directory", "directory", TEXT), TL_COLUMN("public", "public file", TEXT),
        TL_COLUMN("key", "signing key", TEXT), TL_COLUMN_END};
    char path[TL_PATH_MAX];
    struct tl_json *row = TL_OBJECT(TL_STR("directory", plan->dir));

    if (tl_memberdir_path(path, sizeof path, plan->dir, TL_MEMBERDIR_PUBLIC))
        tl_json_set_str(row, "public", path);
    if (tl_memberdir_author_path(path, sizeof path, plan->dir, plan->author))
        tl_json_set_str(row, "key", path);
    tl_out_one(&call->out, columns, row);
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct tl_memberdir_plan plan = {0};
    uint16_t rotate = 0;
    enum tl_status status;

    if (tl_opt_given(&call->args, "rotate")) {
        plan.dir = call->args.word[0];
        plan.author = "main";
        status = words_of(&tl_rotate_words, "rotate", tl_opt_value(&call->args, "rotate"), &rotate);
    } else {
        status = plan_read(&plan, &call->args);
    }
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    status = tl_owner_follow(plan.dir, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot make keys in '%s'", plan.dir);
    if (rotate != 0)
        status = tl_memberdir_rotate(plan.dir, rotate, why);
    else if (tl_opt_given(&call->args, "add-author"))
        status = tl_memberdir_add_author(plan.dir, plan.author, plan.rights, plan.expires_ms, why);
    else if (tl_opt_given(&call->args, "rights"))
        status = tl_memberdir_create(&plan, why);
    else
        status = tl_new_member_create(plan, why);
    if (status == TL_OK)
        status = tl_owner_give(plan.dir, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot make keys in '%s'", plan.dir);
    answer(call, &plan);
    if (rotate != 0)
        tl_warning(TL_NEW_KEYS_NEED_BACKUP);
    return TL_OK;
}

const struct tl_cmd tl_keygen_commands[] = {
    {.name = "keygen",
     .usage = "DIR --member ID --address HOST:PORT --roles LIST [options]",
     .summary = "create a member's directory and keys",
     .more =
         "Creates DIR with a key for each purpose, a TLS identity, and member.txt, the public file "
         "that the other members need for `tally genesis create`. Secret keys stay in DIR/keys, "
         "readable only by their owner. Existing files are never overwritten.\n\nWithout --rights, "
         "a key gets every right except `audit`, which shows the whole ledger and not only the "
         "member's cases. Members with the role auditor or admin get that one too. The others get "
         "a second key, "
         "author-audit.key, which the first key's commands use when they export or replay the "
         "ledger.\n\n--rotate "
         "only writes replacement keys next to the current ones (NAME.next.key) and adds them to "
         "member.txt, for another member to propose. If your node and your key work, use `tally "
         "key rotate`, which does the whole job.",
     .example = "tally keygen bank --member bank --address bank.example:7001 --roles creditor",
     .options = options,
     TL_TAKES(1, 1, "the directory to create"),
     .act = run},
    TL_CMD_END};
