# two debtors of one client have one name and address, and no customer numbers
setup seed=105107 salt=105107 role=agency consumers=1 people=28 days=32 week=15 route=uploads debits=1 eager=1 unlicensed=CT delay=3 calls=1 early=8 late=17 weekly_cap=1
day 0 05:00 p8 arrives name=395 age=48 state=MA
day 0 05:00 p22 arrives name=49 age=24 state=WI
day 0 05:00 p24 arrives name=395 age=62 state=MA home=8 email=none
day 0 05:00 p8 is-billed debt=7 minor=225367 days=-194 product=medical
day 0 05:00 p8 is-billed debt=8 minor=50000 days=-297 thin=1 client=2 product=rent
day 0 05:00 p8 is-billed debt=9 minor=470000 days=-472 email=clients client=2 product=rent
day 0 05:00 p24 is-billed debt=36 minor=10000 days=-326 other=22 email=clients client=2 product=rent
day 1 12:00 p8 is-held debt=8
day 1 12:00 p8 pays-client debt=7 minor=90146 memo=name
day 1 14:00 p8 pays debt=9
day 1 14:00 p8 consents debt=8
day 2 12:00 p22 moves state=WI
day 2 12:00 p8 overpays debt=8 minor=10000
day 2 12:00 p8 disputes debt=7
day 2 12:00 p8 bounces
day 2 14:00 p8 is-released
day 2 14:00 p8 hires-attorney debt=7
day 2 14:00 p8 pays-part debt=9 minor=376000
day 3 12:00 p8 changes-email
day 3 12:00 p8 dies debt=7
day 3 12:00 p8 is-billed debt=46 minor=132513 days=-370 email=none client=1 product=card
day 3 14:00 p8 bounces
day 7 12:00 bank-file-repeats
day 9 05:00 everything-is-stopped days=3
day 10 12:00 p22 is-billed debt=51 minor=65386 days=-320 client=1 product=card
day 11 14:00 bank-file-fails
day 14 05:00 bank-file-repeats
day 14 12:00 p8 is-billed debt=54 minor=470000 days=-455 client=1 product=card
day 15 05:00 bank-file-repeats
day 15 12:00 p22 consents debt=51
day 15 14:00 p22 changes-email
day 15 14:00 p22 agrees-plan debt=51 days=10 older=14 parts=6
day 15 14:00 p22 authorizes-debit
day 16 12:00 p22 revokes
day 16 12:00 p22 dies debt=51
day 16 14:00 p22 is-billed debt=56 minor=84012 days=-170 client=1 product=card
day 18 14:00 p8 is-billed debt=58 minor=115970 days=-251 product=medical
day 21 14:00 bank-file-repeats
day 22 14:00 p24 pays-client debt=36 minor=5000 memo=nothing
day 23 05:00 everything-is-stopped days=2
day 25 05:00 bank-file-repeats
day 28 05:00 bank-file-fails
day 29 14:00 everything-is-stopped days=3
