/* The routes of a credit bureau, and those of a furnisher's side of the same things. */
#include "private.h"

#define RECORDS (TL_CAN_PERSONAL | TL_CAN_PROTECT)
#define DECIDES (TL_CAN_PERSONAL | TL_CAN_DECIDE)

const struct tl_page_route tl_credit_routes[] = {
    {"GET", "/bureau/search", tl_credit_search_page, TL_CAN_PERSONAL, 0},
    {"POST", "/bureau/search", tl_credit_search_page, TL_CAN_PERSONAL, 0},
    {"GET", "/bureau/tradelines/{tradeline}", tl_credit_tradeline_page, TL_CAN_PERSONAL, 0},
    {"POST", "/bureau/tradelines/{tradeline}", tl_credit_tradeline_post, DECIDES, 0},
    {"GET", "/bureau/tradelines/{tradeline}/proof", tl_credit_proof_file, TL_CAN_PERSONAL, 0},
    {"GET", "/bureau/tradelines/{tradeline}/dispute", tl_credit_dispute_form, RECORDS, 0},
    {"POST", "/bureau/tradelines/{tradeline}/dispute", tl_credit_dispute_form, RECORDS,
     TL_PAGE_UPLOAD},
    {"GET", "/bureau/disputes", tl_credit_disputes_page, TL_CAN_VIEW, 0},
    {"GET", "/bureau/disputes/{dispute}", tl_credit_dispute_page, TL_CAN_PERSONAL, 0},
    {"GET", "/bureau/disputes/{dispute}/documents/{document}", tl_credit_dispute_document,
     TL_CAN_PERSONAL, 0},
    {"POST", "/bureau/disputes/{dispute}/more", tl_credit_dispute_add, RECORDS, TL_PAGE_UPLOAD},
    {"POST", "/bureau/disputes/{dispute}/told", tl_credit_dispute_told, RECORDS, 0},
    {"GET", "/bureau/files", tl_credit_files_page, TL_CAN_VIEW, 0},
    {"GET", "/bureau/files/{month}/{furnisher}", tl_credit_file_page, TL_CAN_VIEW, 0},
    {"POST", "/bureau/files/{month}/{furnisher}", tl_credit_file_answer, DECIDES, TL_PAGE_LONG},
    {"POST", "/bureau/files/{month}/{furnisher}/receive", tl_credit_file_receive, DECIDES,
     TL_PAGE_LONG},
    {"GET", "/bureau/files/{month}/{furnisher}/download", tl_credit_file_download, DECIDES, 0},
    {"GET", "/bureau/furnishers", tl_credit_furnishers_page, TL_CAN_VIEW, 0},
    {"GET", "/bureau/furnishers/{furnisher}", tl_credit_furnisher_page, TL_CAN_VIEW, 0},

    {"GET", "/compliance/bureaus/tradelines/{tradeline}", tl_credit_tradeline_page, TL_CAN_PERSONAL,
     0},
    {"GET", "/compliance/bureaus/tradelines/{tradeline}/proof", tl_credit_proof_file,
     TL_CAN_PERSONAL, 0},
    {"GET", "/compliance/bureaus/disputes", tl_credit_disputes_page, TL_CAN_VIEW, 0},
    {"GET", "/compliance/bureaus/disputes/{dispute}", tl_credit_dispute_page, TL_CAN_PERSONAL, 0},
    {"POST", "/compliance/bureaus/disputes/{dispute}", tl_credit_dispute_answer, DECIDES, 0},
    {"GET", "/compliance/bureaus/disputes/{dispute}/documents/{document}",
     tl_credit_dispute_document, TL_CAN_PERSONAL, 0},
    {"GET", "/compliance/bureaus/rejections", tl_credit_rejections_page, TL_CAN_VIEW, 0},
    {"GET", "/compliance/bureaus/deleted", tl_credit_deleted_page, TL_CAN_VIEW, 0},
    {"POST", "/compliance/bureaus/deleted", tl_credit_certify, DECIDES, 0},
    {.method = NULL}};
