/* The routes of Money, and of a new creditor's first steps. */
#include "money.h"

#include "pages/areas.h"

#define BOOKS (TL_CAN_BOOKKEEP | TL_CAN_PERSONAL)

const struct tl_page_route tl_money_routes[] = {
    {"GET", "/money", tl_money_overview, BOOKS, 0},
    {"POST", "/money/release", tl_money_release, BOOKS, 0},
    {"POST", "/money/lists", tl_money_upload_list, BOOKS, TL_PAGE_UPLOAD},
    {"POST", "/money/bank-files", tl_money_upload_bank, BOOKS, TL_PAGE_UPLOAD},
    {"GET", "/money/uploads/{upload}", tl_money_upload_page, BOOKS, 0},
    {"POST", "/money/uploads/{upload}/answer", tl_money_answer, BOOKS, 0},
    {"POST", "/money/uploads/{upload}/confirm", tl_money_confirm, BOOKS, 0},
    {"POST", "/money/uploads/{upload}/cancel", tl_money_cancel, BOOKS, 0},
    {"GET", "/money/loads", tl_money_loads, BOOKS, 0},
    {"POST", "/money/loads/{run}/undo", tl_money_load_undo, BOOKS, 0},
    {"GET", "/money/inbox", tl_money_inbox, BOOKS, 0},
    {"GET", "/money/entries", tl_money_decided, BOOKS, 0},
    {"GET", "/money/entries/{entry}", tl_money_entry_page, BOOKS, 0},
    {"POST", "/money/entries/{entry}/match", tl_money_match, BOOKS, 0},
    {"POST", "/money/entries/{entry}/assign", tl_money_assign, BOOKS, 0},
    {"POST", "/money/entries/{entry}/aside", tl_money_aside, BOOKS, 0},
    {"POST", "/money/entries/{entry}/undo", tl_money_entry_undo, BOOKS, 0},
    {"GET", "/setup", tl_setup_page, TL_CAN_VIEW, 0},
    {"GET", "/setup/messages", tl_setup_messages, TL_CAN_PERSONAL, 0},
    {"GET", "/setup/messages/{case}", tl_setup_message, TL_CAN_PERSONAL, 0},
    {"POST", "/setup/live", tl_setup_switch_on, TL_CAN_MANAGE, 0},
    {NULL, NULL, NULL, 0, 0}};
