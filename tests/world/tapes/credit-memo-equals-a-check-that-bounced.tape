# Connected books get a credit memo, and never get an equal check because it bounces first.
setup seed=13002 salt=13002 people=20 days=19 week=29 route=connection lockbox=1 portal=1 debits=1 delay=1 early=9 late=15 weekly_cap=2
day 0 05:00 p2 arrives name=324 state=MA
day 0 05:00 p2 is-billed debt=2 minor=233928 days=-54
day 1 12:00 p2 pays-part debt=2 minor=93571
day 1 12:00 p2 is-credited debt=2 minor=46785
day 1 14:00 p2 is-paused debt=2
day 1 14:00 p2 pays debt=2
day 2 12:00 p2 is-released
day 2 12:00 p2 opts-out
day 2 14:00 bank-file-repeats
day 2 14:00 p2 loses-email
day 2 14:00 p2 bounces
day 3 05:00 bank-file-fails
day 3 12:00 p2 pays-by-card debt=2
day 3 14:00 p2 overpays debt=2 minor=10000
day 3 14:00 p2 is-billed debt=22 minor=297200 days=5
day 4 05:00 invoice-is-garbled debt=7 days=3
day 4 12:00 p2 is-voided debt=22
day 4 12:00 p2 visits older=1
day 4 14:00 p2 changes-email
day 4 14:00 p2 moves state=MA
day 7 12:00 p2 loses-email
day 7 12:00 p2 is-released
day 8 14:00 bank-file-repeats
day 8 14:00 p2 visits
day 9 12:00 sending-is-paused days=3
day 9 12:00 p2 is-refunded
day 10 14:00 p2 is-released
day 11 12:00 bank-file-fails
day 15 12:00 invoice-is-garbled debt=24 days=9
day 15 12:00 p2 is-billed debt=27 minor=90000 days=14
day 16 05:00 bank-file-repeats
day 16 12:00 p2 prepays minor=45000 memo=name
day 16 14:00 p2 pays-by-card debt=27
day 16 14:00 p2 is-credited debt=27 minor=45000
day 17 12:00 p2 overpays debt=27 minor=15000
day 17 12:00 p2 bounces
day 17 12:00 p2 visits older=1
day 17 14:00 p2 moves state=MA
day 18 12:00 p2 is-released
day 18 14:00 p2 loses-email
day 18 14:00 p2 changes-email
