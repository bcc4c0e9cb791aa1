/* Finds the time zones of a person's addresses and North American telephone numbers. */
#include "person_zones.h"

#include "tl/entry.h"
#include "tl/zones.h"

#include "base/ascii.h"
#include "base/words.h"
#include "base/zone_names.h"

#define EAST     "America/New_York"
#define CENTRAL  "America/Chicago"
#define MOUNTAIN "America/Denver"
#define PACIFIC  "America/Los_Angeles"

/* Area codes with the zones their regions reach into.  Toll-free ones lie nowhere. */
static const struct {
    const char *zones;
    const char *codes;
} areas[] = {
    {EAST,
     " 201 202 203 207 212 215 216 220 223 227 229 231 234 239 240 248 252 260 267 269 272 276"
     " 283 301 302 304 305 313 315 317 321 324 326 329 330 332 336 339 347 351 352 363 380 386"
     " 401 404 407 410 412 413 419 434 436 440 443 445 463 470 472 475 478 484 502 508 513 516"
     " 517 518 540 551 561 567 570 571 582 585 586 603 607 609 610 614 616 617 624 631 640"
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
    {EAST "," CENTRAL, " 219 270 364 423 448 574 606 812 850 906 930 "},
    {CENTRAL "," MOUNTAIN, " 308 432 605 620 701 785 "},
    {MOUNTAIN "," PACIFIC, " 208 458 541 775 986 "},
    {"America/Anchorage,America/Adak", " 907 "},
    {"Pacific/Honolulu", " 808 "},
    {"America/Puerto_Rico", " 340 787 939 "},
    {"Pacific/Guam", " 670 671 "},
    {"Pacific/Pago_Pago", " 684 "},
    {"America/Toronto", " 226 249 263 289 343 354 365 382 416 437 438 450 468 514 519 548 579"
                        " 613 647 683 705 742 753 819 873 905 942 "},
    {"America/Toronto,America/Halifax", " 418 367 581 "},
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
    for (size_t i = 0; i < TL_COUNT(areas); i++)
        if (strstr(areas[i].codes, code) != NULL)
            add(out, areas[i].zones);
}

/* ---- addresses -------------------------------------------------------------- */

static bool is_abroad(const char *country)
{
    return country != NULL && strcmp(country, "US") != 0 && strcmp(country, "CA") != 0;
}

/* Where the state and the ZIP code disagree, the person may be in either. */
static void by_address(struct tl_address_region address, struct tl_buf *out)
{
    const struct tl_zone *zone;

    if (address.named != NULL)
        add(out, address.named->zones);
    if (address.by_code != NULL)
        add(out, address.by_code->zones);
    for (uint32_t i = 0; is_abroad(address.country) && (zone = tl_zone_at(i)) != NULL; i++)
        if (strcmp(zone->area, address.country) == 0)
            add(out, zone->name);
}

/* ---- a person --------------------------------------------------------------- */

static bool has(struct tl_bytes name, const char *word)
{
    size_t len = strlen(word);

    for (size_t i = 0; i + len <= name.len; i++)
        if ((name.ptr[i] >= 0x80 || (name.ptr[i] | 0x20) == (word[0] | 0x20)) &&
            tl_word_same(tl_bytes(name.ptr + i, len), tl_bytes_str(word)))
            return true;
    return false;
}

/* The field of a region alone, as "state", "home_state". */
static bool is_region(struct tl_bytes name)
{
    return has(name, "province") ||
           (name.len >= 5u && has(tl_bytes(name.ptr + name.len - 5u, 5), "state"));
}

static const char *country_of(struct tl_list fields)
{
    struct tl_vault_text text;

    while (tl_list_next(&fields, &tl_vault_text_record, &text))
        if (has(text.name, "country"))
            return tl_address_country(text.value);
    return NULL;
}

/* Five digits are a ZIP code in a field of that name, or where the country is known. */
struct tl_address_region tl_person_place(const struct tl_vault_text *text, const char *country)
{
    const bool zip = has(text->name, "zip");
    struct tl_address_region found = {0};

    if (is_region(text->name))
        return (struct tl_address_region){.named = tl_address_region(text->value)};
    if (zip || has(text->name, "postal") || has(text->name, "postcode"))
        found = tl_address_code(text->value);
    if (found.by_code != NULL &&
        (zip || country != NULL || !tl_is_digit(tl_trimmed(text->value, " ", "").ptr[0])))
        return found;
    if ((zip || has(text->name, "addr") || has(text->name, "residence") ||
         has(text->name, "street") || has(text->name, "city")) &&
        !has(text->value, "@"))
        return tl_address_read(text->value);
    return (struct tl_address_region){0};
}

void tl_person_zones(struct tl_list fields, struct tl_buf *out)
{
    const char *country = country_of(fields);
    struct tl_vault_text text;

    by_address((struct tl_address_region){.country = country}, out);
    while (tl_list_next(&fields, &tl_vault_text_record, &text)) {
        if (has(text.name, "phone") || has(text.name, "mobile") || has(text.name, "cell") ||
            has(text.name, "tel"))
            by_phone(tl_trimmed(text.value, " ", " ,"), out);
        else if (!is_abroad(country))
            by_address(tl_person_place(&text, country), out);
    }
}
