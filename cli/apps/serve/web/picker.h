/* picker.h -- lets people give a customer or a party by its name.
 *
 * A field offers the names in a <datalist>, and the name that comes back becomes the number or id
 * that operations take.  The fields of fields.h do both by themselves.  Guests get no names. */
#ifndef TL_SERVE_PICKER_H
#define TL_SERVE_PICKER_H

#include "page.h"

enum tl_pick {
    TL_PICK_CUSTOMER,
    TL_PICK_PARTY /* a guest or another member: a client, an agency or a law firm */
};

/* tl_picker_names gives the caller an array of names.  A name that several customers have is
 * followed by the number: "Birch Cafe (K7)".  With very many, it has those who owe the most, and on
 * a large ledger none, although their names can still be typed. */
struct tl_json *tl_picker_names(struct tl_page *page, enum tl_pick pick);
/* tl_picker_offer adds them to "pickers" for parts/pickers.html, whose example is
 * "pickers": ["@parts/pickers"].  An input names the list: list="customers" or list="parties". */
void tl_picker_offer(struct tl_page *page, enum tl_pick pick);
/* tl_picker_read gives the caller the number or id of the one whose name was typed, in any letter
 * case.  A customer's number, and text that is nobody's name, stay as they are.  TL_ERR_USAGE:
 * several customers have the name, or it is the name of one and the number of another. */
TL_MUST_USE enum tl_status tl_picker_read(struct tl_page *page, enum tl_pick pick,
                                          const char *typed, struct tl_json **out,
                                          struct tl_why *why);

/* The roll of tl/customer_roll.h, as tl_page_figures_shared lends it. */
const struct tl_json *tl_page_roll(struct tl_page *page);

#endif
