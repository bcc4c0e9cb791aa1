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
    {"GET", "/money/pdfs", tl_money_pdfs, BOOKS, 0},
    {"POST", "/money/pdfs", tl_money_pdfs_upload, BOOKS, TL_PAGE_UPLOAD | TL_PAGE_MANY_FILES},
    {"GET", "/money/dropped", tl_money_dropped, BOOKS, 0},
    {"GET", "/money/dropped/{key}/file", tl_money_dropped_file, BOOKS, 0},
    {"POST", "/money/dropped/{key}/check", tl_money_dropped_check, BOOKS, 0},
    {"POST", "/money/dropped/{key}/close", tl_money_dropped_close, BOOKS, 0},
    {"POST", "/money/dropped/{key}/replace", tl_money_dropped_replace, BOOKS | TL_CAN_MANAGE,
     TL_PAGE_UPLOAD},
    {"GET", "/money/loads", tl_money_loads, BOOKS, 0},
    {"POST", "/money/loads/{run}/undo", tl_money_load_undo, BOOKS, 0},
    {"GET", "/money/inbox", tl_money_inbox, BOOKS, 0},
    {"GET", "/money/cards", tl_money_cards, BOOKS, 0},
    {"GET", "/money/debits", tl_money_debits, BOOKS, 0},
    {"GET", "/money/remittances", tl_money_remittances, BOOKS, TL_PAGE_LONG},
    {"GET", "/money/remittances.pdf", tl_money_client_statement, BOOKS, 0},
    {"GET", "/money/trust", tl_money_trust, BOOKS, TL_PAGE_LONG},
    {"GET", "/money/remittances.csv", tl_money_remittances_file, BOOKS, 0},
    {"GET", "/money/entries", tl_money_decided, BOOKS, 0},
    {"GET", "/money/entries/{entry}", tl_money_entry_page, BOOKS, 0},
    {"POST", "/money/entries/{entry}/match", tl_money_match, BOOKS, 0},
    {"POST", "/money/entries/{entry}/assign", tl_money_assign, BOOKS, 0},
    {"POST", "/money/entries/{entry}/aside", tl_money_aside, BOOKS, 0},
    {"POST", "/money/entries/{entry}/undo", tl_money_entry_undo, BOOKS, 0},
    {"GET", "/money/month-end", tl_month_end_page, BOOKS, 0},
    {"GET", "/money/month-end/file.csv", tl_month_end_file, BOOKS, 0},
    {"POST", "/money/month-end/close", tl_month_end_close, BOOKS, TL_PAGE_LONG},
    {"POST", "/money/month-end/reopen", tl_month_end_reopen, BOOKS | TL_CAN_MANAGE, 0},
    {"GET", "/setup", tl_setup_page, TL_CAN_VIEW, 0},
    {"GET", "/setup/messages", tl_setup_messages, TL_CAN_PERSONAL, 0},
    {"GET", "/setup/messages/{case}", tl_setup_message, TL_CAN_PERSONAL, 0},
    {"POST", "/setup/live", tl_setup_switch_on, TL_CAN_MANAGE, 0},
    {NULL, NULL, NULL, 0, 0}};
