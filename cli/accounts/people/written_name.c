/* Puts a name from the books into the order and the letters of a greeting. */
#include "written_name.h"

#include "base/ascii.h"

#include "tl/basics.h"

static const char titles[] = " jr sr ii iii iv md esq phd dds dmd dvm cpa rn ";
static const char of_firms[] =
    " inc llc llp lp ltd co corp corporation company pc pa pllc plc gmbh ag sa the and "
    "estate trust trustee executor guardian of dba ";
/* Those that are seldom a surname or a town. */
static const char given_names[] = " aaron adam alan albert alice amanda amy ana andrea andrew "
                                  "angela ann anna anne anthony ashley barbara "
                                  "ben benjamin betty bill bob brandon brenda brian bruce carl "
                                  "carlos carmen carol carolyn catherine "
                                  "charles cheryl chris christina christine christopher cynthia "
                                  "dan dana daniel dave david debbie "
                                  "deborah debra denise dennis diana diane donald donna dorothy "
                                  "doug edward elizabeth emily emma eric "
                                  "frank fred gary george gloria greg gregory hannah heather helen "
                                  "jack jacob james jane janet jason "
                                  "jeff jeffrey jennifer jeremy jerry jessica jill jim joan joe "
                                  "john jonathan jorge jose joseph joshua "
                                  "joyce juan judith judy julia julie justin karen katherine "
                                  "kathleen kathy keith ken kenneth kevin "
                                  "kimberly kyle larry laura lauren linda lisa luis margaret maria "
                                  "marie mark martha mary matt matthew "
                                  "megan melissa michael michelle miguel mike nancy nathan "
                                  "nicholas nicole olivia pam pamela pat patricia "
                                  "patrick paul pedro peter philip rachel ralph raymond rebecca "
                                  "richard rick robert roger ronald rosa "
                                  "ruth sam samantha samuel sandra sara sarah sean sharon shirley "
                                  "stephanie stephen steve steven sue "
                                  "susan teresa thomas tim timothy tom tony walter wendy william ";

/* Takes the next word off `rest`. */
static struct tl_bytes next_word(struct tl_bytes *rest)
{
    struct tl_bytes word;

    *rest = tl_trimmed(*rest, " ,", " ,");
    word = tl_bytes(rest->ptr, 0);
    while (word.len < rest->len && strchr(" ,", word.ptr[word.len]) == NULL)
        word.len++;
    if (word.len > 0)
        *rest = tl_bytes(rest->ptr + word.len, rest->len - word.len);
    return word;
}

/* `list` has a blank around each word.  Periods do not count. */
static bool is_among(struct tl_bytes word, const char *list)
{
    char wanted[24] = " ";
    size_t len = 1;

    for (size_t i = 0; i < word.len && len + 2u < sizeof wanted; i++)
        if (word.ptr[i] != '.')
            wanted[len++] =
                (char)(word.ptr[i] >= 'A' && word.ptr[i] <= 'Z' ? word.ptr[i] | 0x20 : word.ptr[i]);
    wanted[len] = ' ';
    return strstr(list, wanted) != NULL;
}

static bool has_among(struct tl_bytes text, const char *list)
{
    for (struct tl_bytes word = next_word(&text); word.len > 0; word = next_word(&text))
        if (is_among(word, list))
            return true;
    return false;
}

/* The colon of "10:10 Media" or "Studio: One" is part of the name. */
static struct tl_bytes without_job(const char *name)
{
    const char *colon = strchr(name, ':');

    if (colon == NULL || colon == name || colon[1] == ' ' ||
        (tl_is_digit((uint8_t)colon[-1]) && tl_is_digit((uint8_t)colon[1]) &&
         strspn(name, "0123456789:") > (size_t)(colon - name)))
        return tl_bytes_str(name);
    return tl_bytes(name, (size_t)(colon - name));
}

struct parts {
    struct tl_bytes given; /* empty: the name is in order already */
    struct tl_bytes surname;
    struct tl_bytes title;
};

/* Takes "Jr." and the like off the end of `text`. */
static struct tl_bytes take_title(struct tl_bytes *text)
{
    struct tl_bytes rest = *text;

    for (struct tl_bytes word = next_word(&rest); word.len > 0; word = next_word(&rest)) {
        const size_t before = (size_t)(word.ptr - text->ptr);
        const struct tl_bytes title = tl_bytes(word.ptr, text->len - before);

        if (!is_among(word, titles))
            continue;
        *text = tl_trimmed(tl_bytes(text->ptr, before), " ,", " ,");
        return title;
    }
    return tl_bytes_str("");
}

static bool has_byte(struct tl_bytes text, char byte)
{
    return text.len > 0 && memchr(text.ptr, byte, text.len) != NULL;
}

static struct parts parts_of(struct tl_bytes name, bool of_person)
{
    const uint8_t *comma = name.len > 0 ? memchr(name.ptr, ',', name.len) : NULL;
    const struct parts in_order = {.given.len = 0};
    struct parts p;
    struct tl_bytes rest;

    if (comma == NULL || has_among(name, of_firms))
        return in_order;
    p.surname = tl_trimmed(tl_bytes(name.ptr, (size_t)(comma - name.ptr)), " ", " ");
    p.given = tl_trimmed(tl_bytes(comma, name.len - (size_t)(comma - name.ptr)), " ,", " ,");
    p.title = take_title(&p.given);
    if (p.title.len == 0)
        p.title = take_title(&p.surname);
    rest = p.given;
    if (p.surname.len == 0 || has_byte(p.given, ',') ||
        (!of_person && (has_byte(p.surname, ' ') || !is_among(next_word(&rest), given_names))))
        return in_order;
    return p;
}

struct tl_written_name tl_name_ordered(const char *name, bool of_person)
{
    const struct tl_bytes whole = without_job(name);
    const struct parts p = parts_of(whole, of_person);
    struct tl_written_name out;

    if (p.given.len == 0)
        TL_FORMAT(out.text, "%.*s", (int)whole.len, name);
    else
        TL_FORMAT(out.text, "%.*s %.*s%s%.*s", (int)p.given.len, (const char *)p.given.ptr,
                  (int)p.surname.len, (const char *)p.surname.ptr, p.title.len > 0 ? " " : "",
                  (int)p.title.len, (const char *)p.title.ptr);
    return out;
}

/* The letters of Latin-1 differ from their capitals in the same bit as those of ASCII. */
static void word_lower(uint8_t *word, size_t len)
{
    bool first = true;

    for (size_t i = 0; i < len; i++) {
        const bool accented = i > 0 && word[i - 1u] == 0xc3 && word[i] != 0x97 && word[i] < 0x9f;
        const bool letter = accented || (word[i] >= 'A' && word[i] <= 'Z');

        if (letter && !first)
            word[i] |= 0x20;
        if (word[i] != 0xc3)
            first = !letter || (i == 1 && len > 4 && memcmp(word, "Mc", 2) == 0);
    }
}

/* It has no small letter, and no letter that word_lower does not know. */
static bool is_in_capitals(const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++)
        if ((*at >= 'a' && *at <= 'z') || *at > 0xc3 || (*at == 0xc3 && at[1] >= 0x9f))
            return false;
    return true;
}

struct tl_written_name tl_name_written(const char *name, bool of_person)
{
    struct tl_written_name out = tl_name_ordered(name, of_person);
    struct tl_bytes rest = tl_bytes_str(out.text);

    if ((!of_person && parts_of(without_job(name), false).given.len == 0) ||
        !is_in_capitals(out.text))
        return out;
    for (struct tl_bytes word = next_word(&rest); word.len > 0; word = next_word(&rest))
        if (!is_among(word, " ii iii iv md dds dmd dvm cpa rn llc llp ap "))
            word_lower((uint8_t *)out.text + ((const char *)word.ptr - out.text), word.len);
    return out;
}
