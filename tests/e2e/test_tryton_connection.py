"""A connection to a real Tryton server passes the acceptance cases."""
from books import acceptance, tryton


def tryton_connection(build, _rng):
    # Tryton has no tokens, and never changes a posted invoice's number.
    for series in tryton.SERIES:
        print(f"Tryton {series}", flush=True)
        acceptance.check(build, lambda member, series=series: tryton.Books(member.home, member.node.environment, series),
                         not_applicable=(acceptance.crash_or_race_in_a_refresh, acceptance.number_changes_or_repeats))
