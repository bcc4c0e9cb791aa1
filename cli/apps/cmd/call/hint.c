/* The hints that all commands share. */
#include "hint.h"

#include <string.h>

static const struct tl_hint shared[] = {
    {"audit_key", "name a key that has it with --key, or add one with the members' approval: "
                  "tally keygen DIR --add-author --author audit --rights read,audit,keys && "
                  "tally members propose --replace DIR"},
    {"bank_inbox", "see: tally bank inbox"},
    {"book", "name another database with --book FILE"},
    {"bureau_work", "for your commands, see: tally metro2 --help"},
    {"cache_dir", "set HOME or XDG_CACHE_HOME to a folder with free space"},
    {"context", "see: tally context list"},
    {"context_closed", "have the node's administrator open it to you: docs/reference/databases.md"},
    {"context_owner", "only root can use this machine's member: put sudo before the command"},
    {"data_dir", "set HOME or XDG_DATA_HOME"},
    {"encoding",
     "Excel on Windows usually needs --encoding Windows-1252; iconv --list has all names"},
    {"genesis", "give --genesis FILE or set TALLY_GENESIS, or save it with: tally context add"},
    {"import_run", "see: tally import list"},
    {"key", "give --key FILE or set TALLY_KEY, or save it with: tally context add"},
    {"map", "give the mapping with --map FILE"},
    {"member", "try another member's node with --to MEMBER"},
    {"memory", "give the replayed state more room with --memory MIB"},
    {"metro2_findings", "before you send the file, see: tally metro2 check FILE"},
    {"node", "give --node ADDRESS or set TALLY_NODE, or save it with: tally context add"},
    {"personal_data", "personal data belongs in the vault: tally vault put"},
    {"sheet", "--sheet NAME chooses the sheet of a workbook"},
    {"records", "to share them, see docs/reference/databases.md"},
    {"temp_dir", "set TMPDIR to a folder with free space"},
    {NULL, NULL}};

static const char *find(const struct tl_hint *hints, const char *field)
{
    for (; hints != NULL && hints->field != NULL; hints++)
        if (strcmp(hints->field, field) == 0)
            return hints->text;
    return NULL;
}

const char *tl_hint_for(const struct tl_hint *own, const char *field)
{
    if (field == NULL)
        return NULL;
    return find(own, field) != NULL ? find(own, field) : find(shared, field);
}
