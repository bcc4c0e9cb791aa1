/* tl/engagement.h -- a member's consent that a service records on its debts (ADR 89).
 *
 * A processor, gateway or administrator is a stranger to every debt until the owner or holder, its
 * client, sends an ENGAGEMENT.  That gives the service its column of tl/authority.def, and neither
 * a duty nor a right to read, so the service does not have to accept.  The client can end it.
 *
 *   'E' ‖ client u16be ‖ service u16be -> tl_engagement, while it lasts
 *
 * Pure. */
#ifndef TL_ENGAGEMENT_H
#define TL_ENGAGEMENT_H

#include "tl/case.h"
#include "tl/genesis.h"

/* A member with one of these roles needs an engagement from each member that it serves. */
#define TL_ROLES_ENGAGED (TL_ROLE_PROCESSOR | TL_ROLE_GATEWAY | TL_ROLE_ADMIN)

/* `roles`: those that the service had then.  A role that it gains later needs new consent. */
#define TL_ENGAGEMENT_FIELDS(FIELD, T)                                                             \
    FIELD(T, U16, roles, TL_ROLE_ALL, NULL)                                                        \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)
TL_DECLARE_RECORD(tl_engagement, TL_ENGAGEMENT_FIELDS)

struct tl_state_key tl_key_engagement(uint32_t client, uint32_t service);

#endif
