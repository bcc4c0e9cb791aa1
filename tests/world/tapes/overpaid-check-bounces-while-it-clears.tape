# the bounce of an overpaid check took its excess from the client's month
setup seed=130259 salt=130259 role=agency consumers=1 people=28 days=32 week=35 route=uploads receipts=typed eager=1 unlicensed=MA calls=1 early=9 late=17 weekly_cap=3
day 0 05:00 p25 arrives name=184 age=32
day 1 12:00 everything-is-stopped days=3
day 1 14:00 clock-jumps days=1 older=12
day 4 14:00 sending-is-paused days=2
day 4 14:00 p25 is-billed debt=46 minor=282355 days=-470 thin=1 client=2 product=rent
day 7 12:00 clock-jumps days=1 older=10
day 8 14:00 office-crashes parts=41
day 17 05:00 everything-is-stopped days=2
day 21 05:00 sending-is-paused days=3
day 23 12:00 p25 moves state=OH
day 23 14:00 p25 pays-client debt=46 minor=169413
day 23 14:00 p25 pays-client debt=46 minor=11294
day 23 14:00 p25 overpays debt=46 minor=20000
day 25 05:00 clock-jumps days=2 older=11
day 28 12:00 p25 is-billed debt=62 minor=355220 days=-88 product=medical
day 28 12:00 p25 is-billed debt=63 minor=120000 days=-445 thin=1 client=2 product=rent
day 28 12:00 p25 changes-email
day 28 14:00 p25 changes-email
day 28 14:00 p25 bounces
day 28 14:00 p25 is-held debt=46
day 28 14:00 p25 is-released
day 29 12:00 p25 is-sued debt=46
day 29 12:00 p25 consents debt=46 way=email
day 29 12:00 p25 consents debt=46 way=email
day 29 14:00 p25 pays debt=46
day 30 12:00 p25 is-sued debt=63
day 30 14:00 p25 overpays debt=63 minor=10000
day 31 14:00 p25 is-billed debt=68 minor=29385 days=-318 client=2 product=rent
