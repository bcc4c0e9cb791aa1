/* What a consortium asks of its members beyond the law.  These rules deny permission; an act
 * that is recorded all the same is lawful, and so no violation. */
#include "judge.h"

/* A member that is also a collector is bound by Regulation F itself. */
static bool is_collector(const struct law_view *v)
{
    return (v->act->roles & LAW_COLLECTORS) != 0;
}

/* Many creditors have no address or number on the ledger.  Then the hour counts as it was stated,
 * where a collector would be denied. */
bool tl_breaks_creditor_hours(const struct law_view *v)
{
    const struct tl_hours_policy hours = {(int32_t)law_figure(v, 0) * 60,
                                          (int32_t)law_figure(v, 1) * 60};
    struct tl_clocks clocks;
    bool ok = false;

    if (is_collector(v))
        return false;
    if (tl_breaks_inconvenient_time(v))
        return true;
    if (v->act->time_s == 0 || !tl_breaks_outside_hours(v))
        return false;
    tl_law_clocks(&clocks, v);
    return clocks.count != 0 ||
           tl_hours_ok(&ok, &hours, v->act->time_s, &v->act->offset_min, 1) != TL_OK || !ok;
}

/* Consent given to a creditor after an opt-out opens the channel for that creditor alone. */
bool tl_breaks_creditor_opt_out(const struct law_view *v)
{
    const uint32_t channel = 1u << v->act->plan.channel;

    if (is_collector(v) || (v->with->agreed & channel) != 0)
        return false;
    if ((v->with->revoked & channel) != 0 && !law_replies(v) && !tl_law_confirms(v))
        return true;
    return tl_breaks_refused_medium(v);
}

bool tl_breaks_autodial_revoked(const struct law_view *v)
{
    return (law_marked(v, TL_MARK_AUTODIALLED) || v->act->plan.channel == TL_CHANNEL_VOICE) &&
           v->d->revoked_on != TL_DATE_NONE && v->act->on >= v->d->revoked_on &&
           !tl_law_confirms(v);
}
