/* States, provinces and area codes of the North American plan with the zones they lie in. */
#include "person_zones.h"

#include "tl/entry.h"
#include "tl/vault_record.h"

#include "base/ascii.h"
#include "base/words.h"
#include "base/zone_names.h"

#include <string.h>

#define EAST     "America/New_York"
#define CENTRAL  "America/Chicago"
#define MOUNTAIN "America/Denver"
#define PACIFIC  "America/Los_Angeles"

static const struct {
    const char *code;
    const char *name;
    const char *zones;
} states[] = {
    {"AL", "Alabama", CENTRAL},
    {"AK", "Alaska", "America/Anchorage,America/Adak"},
    {"AZ", "Arizona", "America/Phoenix," MOUNTAIN}, /* the Navajo Nation has summer time */
    {"AR", "Arkansas", CENTRAL},
    {"CA", "California", PACIFIC},
    {"CO", "Colorado", MOUNTAIN},
    {"CT", "Connecticut", EAST},
    {"DE", "Delaware", EAST},
    {"DC", "District of Columbia", EAST},
    {"FL", "Florida", EAST "," CENTRAL},
    {"GA", "Georgia", EAST},
    {"HI", "Hawaii", "Pacific/Honolulu"},
    {"ID", "Idaho", MOUNTAIN "," PACIFIC},
    {"IL", "Illinois", CENTRAL},
    {"IN", "Indiana", EAST "," CENTRAL},
    {"IA", "Iowa", CENTRAL},
    {"KS", "Kansas", CENTRAL "," MOUNTAIN},
    {"KY", "Kentucky", EAST "," CENTRAL},
    {"LA", "Louisiana", CENTRAL},
    {"ME", "Maine", EAST},
    {"MD", "Maryland", EAST},
    {"MA", "Massachusetts", EAST},
    {"MI", "Michigan", EAST "," CENTRAL},
    {"MN", "Minnesota", CENTRAL},
    {"MS", "Mississippi", CENTRAL},
    {"MO", "Missouri", CENTRAL},
    {"MT", "Montana", MOUNTAIN},
    {"NE", "Nebraska", CENTRAL "," MOUNTAIN},
    {"NV", "Nevada", PACIFIC "," MOUNTAIN},
    {"NH", "New Hampshire", EAST},
    {"NJ", "New Jersey", EAST},
    {"NM", "New Mexico", MOUNTAIN},
    {"NY", "New York", EAST},
    {"NC", "North Carolina", EAST},
    {"ND", "North Dakota", CENTRAL "," MOUNTAIN},
    {"OH", "Ohio", EAST},
    {"OK", "Oklahoma", CENTRAL},
    {"OR", "Oregon", PACIFIC "," MOUNTAIN},
    {"PA", "Pennsylvania", EAST},
    {"RI", "Rhode Island", EAST},
    {"SC", "South Carolina", EAST},
    {"SD", "South Dakota", CENTRAL "," MOUNTAIN},
    {"TN", "Tennessee", EAST "," CENTRAL},
    {"TX", "Texas", CENTRAL "," MOUNTAIN},
    {"UT", "Utah", MOUNTAIN},
    {"VT", "Vermont", EAST},
    {"VA", "Virginia", EAST},
    {"WA", "Washington", PACIFIC},
    {"WV", "West Virginia", EAST},
    {"WI", "Wisconsin", CENTRAL},
    {"WY", "Wyoming", MOUNTAIN},
    {"PR", "Puerto Rico", "America/Puerto_Rico"},
    {"VI", "Virgin Islands", "America/Puerto_Rico"},
    {"GU", "Guam", "Pacific/Guam"},
    {"MP", "Northern Mariana Islands", "Pacific/Guam"},
    {"AS", "American Samoa", "Pacific/Pago_Pago"},
};

/* Area codes with the zones their regions reach into.  Toll-free ones lie nowhere. */
static const struct {
    const char *zones;
    const char *codes;
} areas[] = {
    {EAST,
     " 201 202 203 207 212 215 216 220 223 227 229 231 234 239 240 248 252 260 267 269 272 276"
     " 283 301 302 304 305 313 315 317 321 324 326 329 330 332 336 339 347 351 352 363 380 386"
     " 401 404 407 410 412 413 419 434 436 440 443 445 463 470 472 475 478 484 502 508 513 516"
     " 517 518 540 551 561 567 570 571 582 585 586 603 606 607 609 610 614 616 617 624 631 640"
     " 645 646 656 667 678 679 680 681 686 689 703 704 706 716 717 718 724 727 728 732 734 740"
     " 743 754 757 762 765 770 771 772 774 781 786 802 803 804 810 813 814 821 826 828 835 838"
     " 839 843 845 848 854 856 857 859 860 862 863 864 865 878 904 908 910 912 914 917 919 929"
     " 934 937 941 943 947 948 954 959 973 978 980 984 989 "},
    {CENTRAL, " 205 210 214 217 218 224 225 228 235 251 254 256 262 274 281 309 312 314 316 318 319"
              " 320 325 327 331 334 337 346 353 361 402 405 409 414 417 430 447 464 469 479 501 504"
              " 507 512 515 531 534 539 557 563 572 573 580 601 608 612 615 618 629 630 636 641 651"
              " 659 660 662 682 708 712 713 715 726 730 731 737 763 769 773 779 806 815 816 817 830"
              " 832 847 861 870 872 901 903 913 918 920 924 931 936 938 940 945 952 956 972 975 979"
              " 985 "},
    {MOUNTAIN, " 303 307 385 406 435 505 575 719 720 801 915 970 983 "},
    {"America/Phoenix", " 480 520 602 623 "},
    {"America/Phoenix," MOUNTAIN, " 928 "},
    {PACIFIC, " 206 209 213 253 279 310 323 341 350 357 360 369 408 415 424 425 442 503 509 510 530"
              " 559 562 564 619 626 628 650 657 661 669 702 707 714 725 738 747 760 805 818 820 831"
              " 837 840 858 909 916 925 949 951 971 "},
    {EAST "," CENTRAL, " 219 270 364 423 448 574 812 850 906 930 "},
    {CENTRAL "," MOUNTAIN, " 308 432 605 620 701 785 "},
    {MOUNTAIN "," PACIFIC, " 208 458 541 775 986 "},
    {"America/Anchorage,America/Adak", " 907 "},
    {"Pacific/Honolulu", " 808 "},
    {"America/Puerto_Rico", " 340 787 939 "},
    {"Pacific/Guam", " 670 671 "},
    {"Pacific/Pago_Pago", " 684 "},
    {"America/Toronto",
     " 226 249 263 289 343 354 365 367 382 416 418 437 438 450 468 514 519 548 579"
     " 581 613 647 683 705 742 753 819 873 905 942 "},
    {"America/Toronto,America/Winnipeg", " 807 "},
    {"America/Winnipeg", " 204 431 584 "},
    {"America/Regina,America/Edmonton", " 306 474 639 "},
    {"America/Edmonton", " 368 403 587 780 825 "},
    {"America/Vancouver", " 604 "},
    {"America/Vancouver,America/Edmonton,America/Whitehorse", " 236 250 257 672 778 "},
    {"America/Whitehorse,America/Edmonton,America/Winnipeg,America/Toronto", " 867 "},
    {"America/Halifax", " 428 506 782 902 "},
    {"America/St_Johns,America/Halifax", " 709 879 "},
    {"America/Nassau", " 242 "},
    {"Atlantic/Bermuda", " 441 "},
    {"America/Jamaica", " 658 876 "},
    {"America/Santo_Domingo", " 809 829 849 "},
};

/* The first three digits of ZIP codes, up to which a state has them since the row before; an
 * empty state has none, or several. */
static const struct {
    uint16_t last;
    char state[3];
} zips[] = {
    {4, ""},     {5, "NY"},   {7, "PR"},   {8, "VI"},   {9, "PR"},   {27, "MA"},  {29, "RI"},
    {38, "NH"},  {49, "ME"},  {54, "VT"},  {55, "MA"},  {59, "VT"},  {69, "CT"},  {89, "NJ"},
    {99, ""},    {149, "NY"}, {196, "PA"}, {199, "DE"}, {200, "DC"}, {201, "VA"}, {205, "DC"},
    {219, "MD"}, {246, "VA"}, {268, "WV"}, {269, ""},   {289, "NC"}, {299, "SC"}, {319, "GA"},
    {339, "FL"}, {340, ""},   {349, "FL"}, {369, "AL"}, {385, "TN"}, {397, "MS"}, {399, "GA"},
    {427, "KY"}, {429, ""},   {459, "OH"}, {479, "IN"}, {499, "MI"}, {528, "IA"}, {529, ""},
    {549, "WI"}, {567, "MN"}, {569, ""},   {577, "SD"}, {579, ""},   {588, "ND"}, {589, ""},
    {599, "MT"}, {629, "IL"}, {658, "MO"}, {659, ""},   {679, "KS"}, {693, "NE"}, {699, ""},
    {714, "LA"}, {715, ""},   {729, "AR"}, {732, "OK"}, {733, "TX"}, {749, "OK"}, {799, "TX"},
    {816, "CO"}, {819, ""},   {831, "WY"}, {838, "ID"}, {839, ""},   {847, "UT"}, {849, ""},
    {865, "AZ"}, {869, ""},   {884, "NM"}, {885, "TX"}, {888, ""},   {898, "NV"}, {899, ""},
    {961, "CA"}, {966, ""},   {968, "HI"}, {969, "GU"}, {979, "OR"}, {994, "WA"}, {999, "AK"},
};

/* Each place once, and no more than an entry takes. */
static void add(struct tl_buf *out, const char *zones)
{
    uint8_t room[2u * TL_BODY_FOUND_MAX];
    struct tl_buf some = tl_buf(room, sizeof room);

    if (!tl_zones_read(tl_bytes_str(zones), &some))
        return;
    for (size_t i = 0; i < some.len; i += 2) {
        bool known = out->len >= 2u * TL_BODY_FOUND_MAX;

        for (size_t k = 0; k < out->len && !known; k += 2)
            known = memcmp(out->ptr + k, room + i, 2) == 0;
        if (!known)
            tl_buf_put(out, room + i, 2);
    }
}

/* ---- telephone numbers ------------------------------------------------------ */

/* Ten digits, or eleven with the 1 of the plan; an extension may follow. */
static void by_phone(struct tl_bytes text, struct tl_buf *out)
{
    char digits[12] = "";
    char code[6] = " 000 ";
    size_t count = 0;
    bool abroad = text.len > 0 && text.ptr[0] == '+';

    for (size_t i = 0; i < text.len && (text.ptr[i] | 0x20) != 'x'; i++)
        if (text.ptr[i] >= '0' && text.ptr[i] <= '9') {
            if (count == 11)
                return;
            digits[count++] = (char)text.ptr[i];
        }
    if (count == 11 ? digits[0] != '1' : count != 10 || abroad)
        return;
    memcpy(code + 1, digits + (count - 10u), 3);
    for (size_t i = 0; i < sizeof areas / sizeof areas[0]; i++)
        if (strstr(areas[i].codes, code) != NULL)
            add(out, areas[i].zones);
}

/* ---- addresses -------------------------------------------------------------- */

#define STATES (sizeof states / sizeof states[0])

/* STATES: there is none. */
static size_t state_find(struct tl_bytes text)
{
    size_t i = 0;

    while (i < STATES && !tl_word_same(tl_bytes_str(states[i].code), text) &&
           !tl_word_same(tl_bytes_str(states[i].name), text))
        i++;
    return i;
}

const char *tl_state_code(struct tl_bytes text)
{
    const size_t i = state_find(text);

    return i < STATES ? states[i].code : NULL;
}

static bool state_named(struct tl_bytes text, struct tl_buf *out)
{
    const size_t i = state_find(text);

    if (i < STATES)
        add(out, states[i].zones);
    return i < STATES;
}

static bool is_zip(struct tl_bytes text)
{
    size_t i = 0;

    while (i < text.len && text.ptr[i] >= '0' && text.ptr[i] <= '9')
        i++;
    return i == 5 && (text.len == 5 || text.ptr[5] == '-');
}

static void by_zip(struct tl_bytes text, struct tl_buf *out)
{
    size_t i = 0;
    uint16_t first;

    if (!is_zip(text))
        return;
    first = (uint16_t)((text.ptr[0] - '0') * 100 + (text.ptr[1] - '0') * 10 + text.ptr[2] - '0');
    while (zips[i].last < first)
        i++;
    /* One code of Hawaii's is Samoa's. */
    (void)state_named(tl_bytes_str(memcmp(text.ptr, "96799", 5) == 0 ? "AS" : zips[i].state), out);
}

/* "..., New York, NY 10001": the last word or words before the ZIP code.  Without one the state
 * stands alone behind a comma, as "12 Elm Ct" is not in Connecticut. */
static void by_address(struct tl_bytes text, struct tl_buf *out)
{
    size_t end = text.len;
    size_t from;
    bool zip;

    while (end > 0 && text.ptr[end - 1u] != ' ')
        end--;
    zip = is_zip(tl_bytes(text.ptr + end, text.len - end));
    text = tl_trimmed(zip ? tl_bytes(text.ptr, end) : text, " ", " ,");
    for (from = text.len; from > 0 && text.ptr[from - 1u] != ','; from--)
        if (zip && text.ptr[from - 1u] == ' ' &&
            state_named(tl_bytes(text.ptr + from, text.len - from), out))
            return;
    if (from > 0 || zip)
        (void)state_named(tl_trimmed(tl_bytes(text.ptr + from, text.len - from), " ", " ,"), out);
}

/* ---- a person --------------------------------------------------------------- */

static bool has(struct tl_bytes name, const char *word)
{
    size_t len = strlen(word);

    for (size_t i = 0; i + len <= name.len; i++)
        if (tl_word_same(tl_bytes(name.ptr + i, len), tl_bytes_str(word)))
            return true;
    return false;
}

/* The field of a state alone, as "state", "home_state". */
static bool is_state(struct tl_bytes name)
{
    return name.len >= 5u && has(tl_bytes(name.ptr + name.len - 5u, 5), "state");
}

void tl_person_zones(struct tl_list fields, struct tl_buf *out)
{
    struct tl_vault_text text;

    while (tl_list_next(&fields, &tl_vault_text_record, &text)) {
        struct tl_bytes value = tl_trimmed(text.value, " ", " ,");

        if (has(text.name, "phone") || has(text.name, "mobile") || has(text.name, "cell") ||
            has(text.name, "tel"))
            by_phone(value, out);
        else if (is_state(text.name))
            (void)state_named(value, out);
        else if (has(text.name, "zip")) /* other countries' codes are called otherwise */
            by_zip(value, out);
        else if (has(text.name, "address") || has(text.name, "residence"))
            by_address(value, out);
    }
}
