/* The routes of the area Today. */
#include "today.h"

#include "pages/areas.h"

#define COLLECTS (TL_CAN_PERSONAL | TL_CAN_COLLECT)

const struct tl_page_route tl_today_routes[] = {
    {"GET", "/", tl_desk_today, TL_CAN_VIEW, 0},
    {"GET", "/next", tl_desk_next, COLLECTS, 0},
    {"POST", "/next", tl_desk_next_take, COLLECTS, 0},
    {"POST", "/next/release", tl_desk_next_release, COLLECTS, 0},
    {"GET", "/work", tl_desk_work, TL_CAN_VIEW, 0},
    {"GET", "/lists", tl_desk_files, COLLECTS, 0},
    {"POST", "/lists/export", tl_desk_export, COLLECTS, 0},
    {"POST", "/lists/results", tl_desk_results, COLLECTS, TL_PAGE_UPLOAD},
    {"GET", "/replies", tl_desk_replies, TL_CAN_VIEW, 0},
    {"GET", "/replies/{id}", tl_desk_reply, TL_CAN_PERSONAL, 0},
    {"POST", "/replies/{id}/done", tl_desk_reply_done, COLLECTS, 0},
    {"POST", "/replies/{id}/answer", tl_desk_reply_answer, COLLECTS, 0},
    {"POST", "/replies/{id}/accept", tl_desk_reply_accept, TL_CAN_PERSONAL | TL_CAN_PROTECT, 0},
    {"POST", "/replies/{id}/undo", tl_desk_reply_undo, TL_CAN_PERSONAL | TL_CAN_DECIDE, 0},
    {"POST", "/replies/{id}/stop", tl_desk_reply_stop, TL_CAN_PERSONAL | TL_CAN_PROTECT, 0},
    {"GET", "/guesses", tl_desk_guesses, TL_CAN_PERSONAL, 0},
    {"POST", "/guesses", tl_desk_guesses_decide, TL_CAN_PERSONAL | TL_CAN_DECIDE, 0},
    {"GET", "/reviews", tl_desk_reviews, TL_CAN_VIEW, 0},
    {"GET", "/reviews/undone", tl_desk_reviews_undone, TL_CAN_VIEW, 0},
    {"POST", "/reviews", tl_desk_review_answer, TL_CAN_MANAGE, 0},
    {"GET", "/approvals", tl_desk_approvals, TL_CAN_VIEW, 0},
    {"GET", "/approvals/{id}", tl_desk_approval, TL_CAN_VIEW, 0},
    {"POST", "/approvals/{id}", tl_desk_approval_answer, TL_CAN_MANAGE, 0},
    {"POST", "/approvals", tl_desk_offers_accept, TL_CAN_MANAGE, 0},
    {"GET", "/sending", tl_desk_sending, TL_CAN_VIEW, 0},
    {"POST", "/sending/pause", tl_desk_pause, TL_CAN_PROTECT, 0},
    {"POST", "/sending/resume", tl_desk_resume, TL_CAN_DECIDE, 0},
    {"GET", "/sending/blocked/{cause}", tl_desk_blocked, TL_CAN_VIEW, 0},
    {"GET", "/sending/messages/{id}", tl_desk_message, TL_CAN_PERSONAL, 0},
    {"POST", "/sending/messages/{id}", tl_desk_message_settle, COLLECTS, 0},
    {"GET", "/sending/letters/{batch}", tl_desk_batch, COLLECTS, 0},
    {"GET", "/sending/letters/{batch}/pdf", tl_desk_batch_file, COLLECTS, 0},
    {"POST", "/sending/letters/{batch}/check", tl_desk_batch_pull, COLLECTS, 0},
    {"POST", "/sending/letters/{batch}", tl_desk_batch_end, COLLECTS, 0},
    {.method = NULL}};
