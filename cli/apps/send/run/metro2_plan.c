/* Reads the settings of credit reporting, and makes a furnisher's profile of them. */
#include "metro2_plan.h"

#include "fields/edit.h"
#include "metro2/metro2_words.h"
#include "office_settings/values.h"

#include "tl/file.h"

#define SCHEME      "sftp://"
#define KEY_PREFIX  "SHA256:"
#define KEY_DIGITS  43u
#define ALPHANUMBER "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

/* The first is of the account, and the others are of the header. */
static const struct {
    const char *key;
    enum tl_metro2_field field;
} texts[TL_RUN_METRO2_TEXTS] = {{"identification", TL_METRO2_BASE_IDENTIFICATION_NUMBER},
                                {"name", TL_METRO2_HEADER_REPORTER_NAME},
                                {"address", TL_METRO2_HEADER_REPORTER_ADDRESS},
                                {"phone", TL_METRO2_HEADER_REPORTER_TELEPHONE_NUMBER},
                                {"equifax", TL_METRO2_HEADER_EQUIFAX_PROGRAM_IDENTIFIER},
                                {"experian", TL_METRO2_HEADER_EXPERIAN_PROGRAM_IDENTIFIER},
                                {"transunion", TL_METRO2_HEADER_TRANS_UNION_PROGRAM_IDENTIFIER},
                                {"innovis", TL_METRO2_HEADER_INNOVIS_PROGRAM_IDENTIFIER}};

enum { INSTALLMENT, OPEN, COLLECTION, BOUGHT };
static const char *const kinds[] = {"installment", "open", "collection", "bought", NULL};
/* Portfolio type and account type.  01 is an unsecured debt. */
static const char *const types[][2] = {{"I", "01"}, {"O", "01"}, {"O", "48"}, {"O", "0C"}};

static bool is_identification(const char *text)
{
    return text != NULL && strlen(text) >= 5 &&
           text[strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789- ")] == '\0';
}

static void reporter_read(struct tl_run_metro2 *plan, struct tl_fields *fields,
                          const struct tl_yaml_node *map)
{
    uint8_t segment[TL_METRO2_MAIN_BYTES];

    for (size_t i = 0; i < TL_RUN_METRO2_TEXTS && fields->status == TL_OK; i++) {
        const struct tl_metro2_place *place = tl_metro2_place(texts[i].field);
        const char *misfit = NULL;

        if (place->required)
            tl_fields_need(fields, map, texts[i].key);
        tl_fields_text(fields, map, texts[i].key, &plan->text[i]);
        tl_metro2_blank(segment, place->kind);
        if (plan->text[i] != NULL)
            misfit = tl_metro2_misfit(segment, texts[i].field, tl_bytes_str(plan->text[i]));
        if (misfit != NULL)
            tl_fields_fail(fields, tl_yaml_get(map, texts[i].key),
                           "'%s' %s; the bureaus take %u characters", texts[i].key, misfit,
                           (unsigned)place->length);
    }
    if (fields->status == TL_OK && !is_identification(plan->text[0]))
        tl_fields_fail(fields, tl_yaml_get(map, texts[0].key),
                       "'identification' must have 5 to 20 capital letters, digits or dashes");
    tl_fields_need(fields, map, "kind");
    tl_fields_word(fields, map, "kind", kinds, &plan->kind);
    if (plan->kind >= COLLECTION)
        tl_fields_need(fields, map, "creditors");
    tl_fields_number(fields, map, "creditors", (struct tl_field_range){1, 15}, &plan->creditors);
}

static bool is_url(const char *text)
{
    size_t host;

    if (strncmp(text, SCHEME, strlen(SCHEME)) != 0)
        return false;
    text += strlen(SCHEME);
    host = strspn(text, ALPHANUMBER ".-_:[]");
    return host > 0 && (text[host] == '\0' || text[host] == '/');
}

static bool is_host_key(const char *text)
{
    return strncmp(text, KEY_PREFIX, strlen(KEY_PREFIX)) == 0 &&
           strspn(text + strlen(KEY_PREFIX), ALPHANUMBER "+/") == KEY_DIGITS;
}

void tl_run_server_read(struct tl_run_server *server, struct tl_fields *fields, const char *name)
{
    static const char *const keys[] = {"url", "host_key", "user", "password_file", NULL};
    const struct tl_yaml_node *map = tl_setting_section(fields, name);

    for (size_t i = 0; keys[i] != NULL; i++)
        tl_fields_need(fields, map, keys[i]);
    tl_fields_text(fields, map, "url", &server->url);
    tl_fields_text(fields, map, "host_key", &server->host_key);
    tl_fields_text(fields, map, "user", &server->user);
    tl_fields_path(fields, map, "password_file", &server->password_file);
    if (server->url != NULL && !is_url(server->url))
        tl_fields_fail(fields, tl_yaml_get(map, "url"),
                       "'url' must be like sftp://HOST/FOLDER, without a user or password");
    if (server->host_key != NULL && !is_host_key(server->host_key))
        tl_fields_fail(fields, tl_yaml_get(map, "host_key"),
                       "'host_key' must be " KEY_PREFIX " and %u more characters", KEY_DIGITS);
}

static void own_profile_check(struct tl_fields *fields, const struct tl_yaml_node *map)
{
    for (size_t i = 0; i < TL_RUN_METRO2_TEXTS; i++)
        if (tl_yaml_get(map, texts[i].key) != NULL)
            tl_fields_fail(fields, tl_yaml_get(map, texts[i].key),
                           "'%s' has no effect beside your operator's profile", texts[i].key);
}

void tl_run_metro2_read(struct tl_run_metro2 *plan, struct tl_fields *fields)
{
    static const char *const formats[] = {"lines", "blocks", "packed", NULL};
    static const char *const servers[TL_RUN_SERVERS] = {"run.metro2.sftp", "run.metro2.sftp2",
                                                        "run.metro2.sftp3"};
    const struct tl_yaml_node *map = tl_setting_section(fields, "run.metro2");

    *plan = (struct tl_run_metro2){.on = map != NULL,
                                   .vault = tl_setting_flag(fields, "run.metro2.vault"),
                                   .day = tl_setting_number(fields, "run.metro2.day")};
    if (map == NULL)
        return;
    if (tl_yaml_get(map, "profile") == NULL)
        reporter_read(plan, fields, map);
    else
        own_profile_check(fields, map);
    tl_fields_path(fields, map, "profile", &plan->profile);
    tl_fields_path(fields, map, "side", &plan->side);
    tl_fields_path(fields, map, "map", &plan->map);
    tl_fields_path(fields, map, "previous", &plan->previous);
    tl_fields_text(fields, map, "bureaus", &plan->bureaus);
    tl_fields_word(fields, map, "format", formats, &plan->format);
    for (size_t i = 0; i < TL_RUN_SERVERS; i++)
        tl_run_server_read(&plan->server[i], fields, servers[i]);
    if (plan->side == NULL && (!plan->vault || plan->map != NULL))
        tl_fields_fail(fields, map, "'map' and 'vault: false' need a side file: add 'side'");
}

static void text_write(FILE *to, const struct tl_run_metro2 *plan, size_t i)
{
    if (plan->text[i] == NULL)
        return;
    (void)fprintf(to, "  %s: ", tl_metro2_place(texts[i].field)->name);
    tl_fields_quote(to, plan->text[i]);
    (void)fputc('\n', to);
}

enum tl_status tl_run_metro2_profile(const struct tl_run_metro2 *plan, const char *member,
                                     const char *path, struct tl_why *why)
{
    FILE *to = tl_file_open(path, TL_FILE_SECRET, true);

    if (to == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", path);
    (void)fprintf(to, "reporter: \"%s\"\nvault: standard\nnotice_first: true\nheader:\n", member);
    for (size_t i = 1; i < TL_RUN_METRO2_TEXTS; i++)
        text_write(to, plan, i);
    (void)fprintf(to,
                  "account:\n  PortfolioType: %s\n  AccountType: \"%s\"\n"
                  "  TermsDuration: \"001\"\n  ECOACode: \"1\"\n",
                  types[plan->kind][0], types[plan->kind][1]);
    text_write(to, plan, 0);
    if (plan->kind >= COLLECTION)
        (void)fprintf(to, "segments:\n  K1: {CreditorClassification: %u}\n",
                      (unsigned)plan->creditors);
    return fclose(to) == 0 ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", path);
}
