/* Reads the names of folders, and knows those for junk, archived and deleted mail. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <strings.h>

/* Exchange announces no special use, and names its folders in the user's language. */
static const char *const usual_names[] = {"Junk",
                                          "Junk Email",
                                          "Junk E-mail",
                                          "Junk Mail",
                                          "Spam",
                                          "Bulk",
                                          "Bulk Mail",
                                          "Archive",
                                          "Archives",
                                          "All Mail",
                                          "Trash",
                                          "Bin",
                                          "Deleted",
                                          "Deleted Items",
                                          "Deleted Messages",
                                          "Correo no deseado",
                                          "Archivo",
                                          "Papelera",
                                          "Elementos eliminados",
                                          "Courrier indésirable",
                                          "Indésirables",
                                          "Corbeille",
                                          "Éléments supprimés",
                                          "Junk-E-Mail",
                                          "Archiv",
                                          "Papierkorb",
                                          "Gelöschte Elemente",
                                          "Gelöschte Objekte",
                                          "Lixo Eletrônico",
                                          "Arquivo Morto",
                                          "Lixeira",
                                          "Itens Excluídos",
                                          "Posta indesiderata",
                                          "Archivio",
                                          "Cestino",
                                          "Posta eliminata",
                                          "Ongewenste e-mail",
                                          "Archief",
                                          "Prullenbak",
                                          "Verwijderde items"};

/* Under another name such a folder is read, which costs only time. */
static const char *const outgoing_names[] = {"Sent",          "Sent Items", "Sent Mail",
                                             "Sent Messages", "Drafts",     "Outbox"};

/* ---- modified UTF-7 (RFC 3501, 5.1.3) ---- */

/* Decodes what stands between & and -, and gives its length. */
static size_t put_shifted(struct tl_draft *out, const char *text)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+,";
    const size_t len = strspn(text, digits);
    uint32_t bits = 0;
    uint32_t high = 0;
    unsigned held = 0;

    for (size_t i = 0; i < len; i++) {
        uint32_t unit;

        bits = (bits & 0xffffu) << 6 | (uint32_t)(strchr(digits, text[i]) - digits);
        held += 6u;
        if (held < 16u)
            continue;
        held -= 16u;
        unit = bits >> held & 0xffffu;
        if (unit < 0xd800u || unit > 0xdfffu)
            tl_mail_put_character(out, unit > ' ' ? unit : ' ');
        else if (unit >= 0xdc00u && high != 0)
            tl_mail_put_character(out, 0x10000u + ((high & 0x3ffu) << 10 | (unit & 0x3ffu)));
        high = unit >= 0xd800u && unit < 0xdc00u ? unit : 0;
    }
    return len;
}

static char *decoded(const char *name)
{
    struct tl_draft out = {0};

    tl_draft_add(&out, "");
    for (const char *at = name; *at != '\0'; at++) {
        if (*at != '&' || at[1] == '-') {
            tl_draft_put(&out, (uint8_t)*at < ' ' || *at == 0x7f ? "?" : at, 1);
            at += *at == '&';
        } else {
            at += put_shifted(&out, at + 1);
            at += at[1] == '-';
        }
    }
    return out.text;
}

/* ---- collecting ---- */

static const char *bare_name(const struct tl_mail_folder *folder)
{
    static const char *const parents[] = {"INBOX", "[Gmail]", "[Google Mail]"};
    const char *name = folder->label;

    for (size_t i = 0; i < TL_COUNT(parents) && folder->separator != '\0'; i++) {
        const size_t len = strlen(parents[i]);

        if (strncasecmp(name, parents[i], len) == 0 && name[len] == folder->separator)
            name += len + 1u;
    }
    return name;
}

static bool is_among(const char *name, const char *const names[], size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strcasecmp(name, names[i]) == 0)
            return true;
    return false;
}

void tl_mail_folders_add(struct tl_mail_folders *folders, struct tl_bytes name, char separator)
{
    struct tl_mail_folder folder = {.name = tl_mem_copy((const char *)name.ptr, name.len),
                                    .separator = separator};

    folder.label = decoded(folder.name);
    folder.aside =
        folders->count > 0 && is_among(bare_name(&folder), usual_names, TL_COUNT(usual_names));
    folder.holds_mail = !is_among(bare_name(&folder), outgoing_names, TL_COUNT(outgoing_names));
    TL_APPEND(folders->item, folders->count, folders->cap, folder);
}

/* Takes an atom or a quoted string off `rest`.  Free the result's characters. */
static struct tl_draft take_string(struct tl_bytes *rest)
{
    const struct tl_bytes text = tl_trimmed(*rest, " ", "\r");
    const bool quoted = tl_text_begins(text, "\"");
    struct tl_draft out = {0};
    size_t at = quoted;

    tl_draft_add(&out, "");
    for (; at < text.len && text.ptr[at] != (quoted ? '"' : ' '); at++) {
        at += quoted && text.ptr[at] == '\\' && at + 1u < text.len;
        tl_draft_put(&out, text.ptr + at, 1);
    }
    *rest = tl_text_after(text, at + 1u);
    return out;
}

/* The line is: * LIST (\HasNoChildren \Junk) "/" "Junk Email" */
static void add_listed(struct tl_mail_folders *folders, struct tl_bytes line)
{
    const struct tl_bytes attributes = tl_bytes(line.ptr, tl_text_find(line, ")"));
    const bool special = tl_text_has(attributes, "\\Junk|\\Archive|\\Trash|\\All");
    struct tl_bytes rest = tl_text_after(line, attributes.len + 1u);
    const struct tl_draft separator = take_string(&rest);
    /* libcurl drops a literal, which servers use for names with quotes or backslashes. */
    const bool literal = tl_text_begins(tl_trimmed(rest, " ", ""), "{");
    const struct tl_draft name = take_string(&rest);

    if (literal || name.len == 0) {
        folders->incomplete = folders->incomplete || special;
    } else {
        struct tl_mail_folder *folder;

        tl_mail_folders_add(folders, tl_draft_bytes(&name),
                            (char)(separator.len == 1 ? separator.text[0] : '\0'));
        folder = &folders->item[folders->count - 1u];
        folder->aside = folder->aside || special;
        folder->holds_mail &= !tl_text_has(attributes, "\\Noselect|\\NonExistent|\\Sent|\\Drafts");
    }
    tl_mem_free(separator.text);
    tl_mem_free(name.text);
}

void tl_mail_folders_list(struct tl_mail_folders *folders, struct tl_bytes answer)
{
    while (answer.len > 0) {
        const struct tl_bytes line = tl_mail_line(&answer);

        if (tl_text_begins(line, "* LIST ("))
            add_listed(folders, line);
    }
}

/* ---- picking ---- */

static void relabel(struct tl_mail_folder *folder, const char *label)
{
    folder->aside = folder->inner = true;
    tl_mem_free(folder->label);
    folder->label = tl_mem_copy(label, strlen(label));
}

static void take_if_inside(struct tl_mail_folder *folder, const struct tl_mail_folder *outer)
{
    const size_t len = strlen(outer->name);

    if (folder->aside || outer->separator == '\0' || strncmp(folder->name, outer->name, len) != 0 ||
        folder->name[len] != outer->separator)
        return;
    TL_TEXT(label, "a folder in %s", outer->label);
    relabel(folder, label);
}

static void folder_fini(struct tl_mail_folder *folder)
{
    tl_mem_free(folder->name);
    tl_mem_free(folder->label);
}

void tl_mail_folders_pick(struct tl_mail_folders *folders)
{
    struct tl_mail_folder *item = folders->item;
    size_t kept = 1;

    for (size_t outer = 1; outer < folders->count; outer++)
        for (size_t i = 1; item[outer].aside && !item[outer].inner && i < folders->count; i++)
            take_if_inside(&item[i], &item[outer]);
    for (size_t i = 1; i < folders->count; i++) {
        const bool is_first =
            strcmp(item[i].name, item[0].name) == 0 ||
            (strcasecmp(item[i].name, "INBOX") == 0 && strcasecmp(item[0].name, "INBOX") == 0);

        item[i].own = !item[i].aside;
        if (item[i].own)
            relabel(&item[i], "one of your own folders");
        if (item[i].holds_mail && !is_first)
            item[kept++] = item[i];
        else
            folder_fini(&item[i]);
    }
    folders->count = folders->count > 0 ? kept : 0;
}

void tl_mail_folders_fini(struct tl_mail_folders *folders)
{
    for (size_t i = 0; i < folders->count; i++)
        folder_fini(&folders->item[i]);
    tl_mem_free(folders->item);
    *folders = (struct tl_mail_folders){0};
}
