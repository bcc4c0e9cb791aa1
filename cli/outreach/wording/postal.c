#include "private.h"

#include "base/address.h"
#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"

struct tl_json *tl_typed_line(const char *text)
{
    const size_t len = text != NULL ? strlen(text) : 0;
    struct tl_json *line;
    struct tl_buf clean;

    if (len == 0)
        return NULL;
    /* Normalizing works in place on 4 bytes a character, and may make three of one. */
    clean = tl_buf(tl_mem_new(16u * len + 16u, 1), 16u * len + 15u);
    if (tl_is_printable(text))
        tl_buf_put(&clean, text, len);
    else
        (void)tl_word_clean(&clean, tl_bytes(text, len));
    clean.ptr[clean.len] = 0;
    text = tl_one_line((char *)clean.ptr);
    line = text[0] != '\0' ? tl_json_str(text) : NULL;
    tl_mem_free(clean.ptr);
    return line;
}

static void add_line(struct tl_json *lines, const char *text)
{
    struct tl_json *line = tl_typed_line(text);

    if (line != NULL)
        tl_json_add(lines, line);
}

/* "OH 45401", "Ohio" and "45401" belong on the line of the city before them. */
static bool follows_city(const char *rest)
{
    const struct tl_bytes part = tl_trimmed(tl_bytes(rest, strcspn(rest, ",")), " ", " ");

    if (tl_address_code(part).by_code != NULL)
        return true;
    if (tl_address_region(part) != NULL) /* but New York and Washington are cities too */
        return part.len <= 4 || strchr(rest, ',') == NULL;
    for (size_t i = 1; i < part.len; i++)
        if (part.ptr[i] == ' ' && tl_address_region(tl_bytes(part.ptr, i)) != NULL &&
            tl_address_code(tl_bytes(part.ptr + i + 1, part.len - i - 1u)).by_code != NULL)
            return true;
    return false;
}

static void break_at_commas(char *address)
{
    for (char *comma = strchr(address, ','); comma != NULL; comma = strchr(comma + 1, ','))
        if (!follows_city(comma + 1))
            *comma = '\n';
}

struct tl_json *tl_postal_sender(const struct tl_sender *sender, bool named)
{
    const char *given = sender->address != NULL ? sender->address : "";
    struct tl_bytes rest = tl_trimmed(tl_bytes_str(given), TL_WHITESPACE, TL_WHITESPACE);
    const size_t name_len = strlen(sender->name);
    struct tl_json *lines = tl_json_array();
    char *address;

    /* People often begin the address with the name. */
    if (rest.len > name_len && tl_is_one_of(rest.ptr[name_len], ",\r\n") &&
        tl_word_same(tl_bytes(rest.ptr, name_len), tl_bytes_str(sender->name)))
        rest = tl_trimmed(tl_bytes(rest.ptr + name_len, rest.len - name_len), ", \r\n", "");
    address = tl_mem_copy(rest.len > 0 ? (const char *)rest.ptr : "", rest.len);
    if (named)
        add_line(lines, sender->name);
    if (strchr(address, '\n') == NULL)
        break_at_commas(address);
    for (char *line = address, *end = address; end != NULL; line = end != NULL ? end + 1 : NULL) {
        end = strchr(line, '\n');
        if (end != NULL)
            *end = '\0';
        add_line(lines, line);
    }
    tl_mem_free(address);
    return lines;
}

static void add_part(struct tl_draft *line, const char *between, const char *part)
{
    if (part == NULL)
        return;
    tl_draft_add(line, line->len > 0 ? between : "");
    tl_draft_add(line, part);
}

struct tl_json *tl_postal_recipient(const struct tl_json *facts)
{
    const char *country = tl_fact_text(facts, "country");
    const char *code = country != NULL ? tl_address_country(tl_bytes_str(country)) : NULL;
    struct tl_json *lines = tl_json_array();
    struct tl_draft place = {0};

    add_line(lines, tl_fact_text(facts, "name"));
    add_line(lines, tl_fact_text(facts, "street"));
    add_line(lines, tl_fact_text(facts, "street2"));
    add_part(&place, "", tl_fact_text(facts, "city"));
    add_part(&place, ", ", tl_fact_text(facts, "state"));
    add_part(&place, " ", tl_fact_text(facts, "postcode"));
    add_line(lines, place.text);
    tl_mem_free(place.text);
    if (code == NULL || strcmp(code, "US") != 0)
        add_line(lines, country);
    return lines;
}
