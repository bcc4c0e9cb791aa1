#!/bin/sh
# Proof that the Debian packages do what their users expect, on clean machines.
#
# Usage: check_packages.sh SUITE       (as root)
#   SUITE       bookworm (Debian 12) or trixie (Debian 13)
#   WORK=DIR    where its roots are made and left (default build/packages); some 3 GB
#   BEFORE=REV  the build that is upgraded from (default: the last release)
#   ROOTS, MIRROR: see bare_root.sh
#
# One fresh root builds the packages of both commits, by `make deb` in a clone.  Another one boots
# its own systemd, installs them and types what README.md says; members join, and the packages are
# upgraded, put behind Caddy, removed and purged.  Last, an installation without packages works with its source gone.
# With CMAKE_C_COMPILER_LAUNCHER=ccache the builds use this machine's cache.
set -eu

# shellcheck source=tests/tools/bare_root.sh
. "$(dirname -- "$0")/bare_root.sh"
work=${WORK:-$source/build/packages}/$suite
builder=$work/builder
machine=$work/machine
members=/var/lib/tallystick
released=000bd73b9
compiler=
booted=
init=

# ---- what holds ----

held=0

# holds WHAT COMMAND...
holds() {
    what=$1
    shift
    if ! "$@" >"$work/said" 2>&1; then
        printf 'not so: %s\n' "$what"
        tail -n 40 "$work/said"
        exit 1
    fi
    held=$((held + 1))
    printf 'so: %s\n' "$what"
}

# on COMMAND...: in the booted machine, as root.
on() {
    nsenter --all --target "$init" env -i HOME=/root TERM=dumb PATH=/usr/sbin:/usr/bin:/sbin:/bin \
        DEBIAN_FRONTEND=noninteractive "$@"
}

# says TEXT COMMAND...: prints just that on the machine.
says() {
    text=$1
    shift
    answer=$(on "$@" 2>&1) || true
    [ "$answer" = "$text" ] || {
        printf 'expected "%s", said "%s"\n' "$text" "$answer"
        return 1
    }
}

# soon COMMAND...: holds within a minute.
soon() {
    for _ in $(seq 60); do
        if "$@"; then return 0; fi
        sleep 1
    done
    return 1
}

# fetched ROOT PACKAGE...
fetched() {
    where=$1
    shift
    holds "apt installs $*" root_run "$where" sh -c \
        'apt-get update && DEBIAN_FRONTEND=noninteractive apt-get -y --no-install-recommends install "$@"' sh "$@"
}

# ---- the packages ----

# cached: has the builder use this machine's compiler cache, where the caller uses it.
cached() {
    [ "${CMAKE_C_COMPILER_LAUNCHER:-}" = ccache ] || return 0
    fetched "$builder" ccache
    mkdir -p "$builder/ccache" "$(ccache -k cache_dir)"
    mount --bind "$(ccache -k cache_dir)" "$builder/ccache"
    compiler='CMAKE_C_COMPILER_LAUNCHER=ccache CCACHE_DIR=/ccache'
}

# build REV NAME: that commit's packages, in $work/NAME.
build() {
    section "make deb, of $(git -C "$source" log -1 --format='%h %s' "$1")"
    rm -rf "$builder/srv/tallystick" "${work:?}/$2"
    git clone -q --no-hardlinks "$source" "$builder/srv/tallystick"
    git -C "$builder/srv/tallystick" checkout -q --detach "$(git -C "$source" rev-parse "$1")"
    # shellcheck disable=SC2086  # several variables, or none
    holds "make deb builds packages" root_run "$builder" env $compiler make -C /srv/tallystick deb
    mkdir -p "$work/$2"
    cp "$builder"/srv/tallystick/build/deb/*.deb "$work/$2/"
    ls "$work/$2"
}

lint() {
    fetched "$builder" lintian
    mkdir -p "$builder/srv/debs"
    cp "$work"/now/*.deb "$builder/srv/debs/"
    holds "lintian has no error and no warning" \
        root_run "$builder" sh -c 'lintian --allow-root --fail-on error,warning /srv/debs/*.deb'
}

# ---- the machine ----

# A machine as its administrator has it: systemd, man pages and a mail server.  What the packages depend on is
# fetched before it boots, as it has no network then.
boot() {
    section "a machine with systemd"
    root_copy "$machine"
    mkdir -p "$machine/root/build/deb"
    cp "$work"/before/*.deb "$machine/root/build/deb/"
    echo 'APT::Get::Assume-Yes "true";' >"$machine/etc/apt/apt.conf.d/99yes"
    root_mount "$machine"
    fetched "$machine" systemd-sysv dbus man-db python3-aiosmtpd curl postgresql
    holds "what the packages depend on is fetched" root_run "$machine" sh -c 'apt-get install --download-only /root/build/deb/*.deb'
    cp -r "$work/now" "$machine/root/now"
    holds "and what the upgrade needs, and Caddy" root_run "$machine" sh -c 'apt-get install --download-only /root/now/*.deb caddy'
    rm -r "$machine/root/now"
    "$(dirname -- "$0")/boot_root.sh" "$machine" </dev/null >"$work/boot.log" 2>&1 &
    booted=$!
    holds "it boots" soon pgrep -P "$booted" -x systemd
    init=$(pgrep -P "$booted" -x systemd)
    holds "all its units run" soon says running systemctl is-system-running
}

invoices() {
    awk -v today="$(date +%s)" 'BEGIN {
        print "Invoice No,Customer,E-Mail,Invoice Date,Due Date,Amount,Open Amount,Reminders,Last Reminder"
        for (n = 1; n <= 2000; n++) {
            due = today + (n % 75 - 55) * 86400 # from 55 days late to 19 ahead
            reminded = due < today - 20 * 86400
            printf "RE-%05d,Customer %d Inc.,ap%d@customer.example,%s,%s,%d.50,%d.50,%d,%s\n", n, n, n,
                strftime("%Y-%m-%d", due - 30 * 86400, 1), strftime("%Y-%m-%d", due, 1), 50 + n, 50 + n, reminded,
                reminded ? strftime("%Y-%m-%d", due + 10 * 86400, 1) : ""
        }
    }'
}

customers() {
    awk 'BEGIN {
        print "Customer,Street,City,State,ZIP"
        for (n = 1; n <= 2000; n++) printf "Customer %d Inc.,%d Mill Road,Albany,NY,12207\n", n, n
    }'
}

# What README.md says below "Begin alone", after `make deb`, word for word but for sudo and the confirmation.
begin_alone() {
    section "README: begin alone"
    invoices >"$machine/root/invoices.csv"
    customers >"$machine/root/customers.csv"
    sed -n '/^## Begin alone/,/^## /s/^\$ //p' "$source/README.md" | sed 's/^sudo //; s/ reconcile / reconcile --yes /' >"$work/commands"
    holds "README needs at most eight commands" [ "$(wc -l <"$work/commands")" -le 8 ]
    holds "the first is make deb" [ "$(head -n 1 "$work/commands")" = "make deb" ]
    sed 1d "$work/commands" >"$work/typed"
    while read -r command <&3; do
        holds "$command" on sh -c "cd && $command"
    done 3<"$work/typed"
    holds "the last lists the letters" [ "$(wc -l <"$machine/root/letters.csv")" -gt 1000 ]
    holds "every invoice is a case" [ "$(on tally query --limit 5000 --csv | sed 1d | wc -l)" -eq 2000 ]
    holds "the routine makes a backup unasked" soon on sh -c 'ls /var/backups/tallystick/acme/*.backup'
}

units() {
    section "units"
    holds "systemd finds no fault with the unit" says "" systemd-analyze verify tallyd@acme.service
    holds "and little to attack" on systemd-analyze security --offline=yes --threshold=25 tallyd@acme.service
    holds "it runs as the system's user" says tallystick stat -c %U \
        "/proc/$(on systemctl show -p MainPID --value tallyd@acme)"
    # shellcheck disable=SC2016  # that shell's variables
    holds "a shell completes commands" says "create show" bash -c '. /usr/share/bash-completion/completions/tally
        COMP_WORDS=(tally genesis ""); COMP_CWORD=2; _tally; echo "${COMPREPLY[*]}"'
    on install -d -o tallystick "$members/ends-14" "$members/ends-13"
    for code in 13 14; do
        mkdir -p "$machine/etc/systemd/system/tallyd@ends-$code.service.d"
        printf '[Service]\nRestartSec=0\nExecStart=\nExecStart=/bin/sh -c "exit %s"\n' "$code" \
            >"$machine/etc/systemd/system/tallyd@ends-$code.service.d/test.conf"
    done
    on systemctl daemon-reload
    on systemctl start tallyd@ends-13 tallyd@ends-14 || true
    holds "a node that failed starts again" soon again 13
    holds "but not after exit code 14" says 0 systemctl show -p NRestarts --value tallyd@ends-14
    on systemctl stop tallyd@ends-13
    on rm -r "$members/ends-13" "$members/ends-14"
}

# The mail server is the machine's own, on loopback.  It keeps each message as a file.
mails() {
    grep -rl "^X-RcptTo: $1" "$machine/root/mail/new" | wc -l
}

mailed() {
    [ "$(mails "$1")" -ge "$2" ]
}

# open_zone: a time zone in which it is now late morning, so that messages may go out.
open_zone() {
    printf 'Etc/GMT%+d\n' $(($(date -u +%-H) - 11))
}

routine() {
    section "a list is dropped into the folder, and emails arrive"
    on systemd-run -q --unit mail python3 -m aiosmtpd -n -l 127.0.0.1:2525 -c aiosmtpd.handlers.Mailbox /root/mail
    on install -d -o tallystick /var/mail/shop /var/mail/shop/new /var/mail/shop/cur /var/mail/shop/tmp
    mkdir -p "$machine/etc/systemd/system/tally-run@shop.service.d"
    printf '[Service]\nReadWritePaths=/var/mail/shop\n' >"$machine/etc/systemd/system/tally-run@shop.service.d/mail.conf"
    on tally backup keygen /root/backup.key 2>/dev/null
    holds "tally init" on tally init shop --policy us-commercial --address 127.0.0.1:7101 --sender 'Example Shop' \
        --sender-address '12 Mill Road, Albany, NY 12207' --sender-phone '(518) 555-0100' --from billing@example.com \
        --smtp smtp://127.0.0.1:2525 --mailbox maildir:/var/mail/shop --staff owner@example.com --time-zone "$(open_zone)" \
        --backup-key /root/backup.key.pub --live
    holds "the routine writes a summary" soon on test -s "$members/shop/out/summary.txt"
    holds "there is a backup" soon on sh -c 'tally backup verify /var/backups/tallystick/shop/*.backup'
    # So that this check needs neither a weekday nor minutes of waiting.
    on sed -i 's/^run:$/days: [mon, tue, wed, thu, fri, sat, sun, holidays]\nhours: 08:00-13:00\nrun:\n  every_seconds: 5/' "$members/shop/send.yaml"
    holds "the routine stops cleanly" on systemctl stop tally-run@shop
    holds "and status says so" on sh -c 'tally status --context shop | grep "NOT RUNNING"'
    holds "root can run a round" on tally run --once --context shop
    on systemctl start tally-run@shop
    invoices | sed -n '1p;42,46p' | cut -d , -f 1-7 >"$machine/root/shop.csv"
    on useradd -G tallystick clerk
    on install -o clerk /root/shop.csv /home/shop.csv
    holds "a clerk of the group drops a list" on runuser -u clerk -- cp /home/shop.csv "$members/shop/in/lists/"
    holds "but reads no keys" says "" runuser -u clerk -- find "$members/shop" -maxdepth 1 -readable '(' -name keys -o -name send.yaml ')'
    holds "the emails arrive" soon soon mailed ap 5
    on tally send --context shop >/dev/null || true
    holds "root leaves no files of its own" says "" find "$members/shop" -user root
    holds "systemd finds no fault with the unit" says "" systemd-analyze verify tally-run@shop.service
    holds "and little to attack" on systemd-analyze security --offline=yes --threshold=25 tally-run@shop.service
    on systemctl disable -q --now tally-serve@shop tally-run@shop tallyd@shop
    on systemctl stop mail
}

# api PATH OPTION...: the body of a successful reply.
api() {
    path=$1
    shift
    on curl -sSf -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@" "http://127.0.0.1:7480$path"
}

serve() {
    section "the HTTP API"
    holds "tally init has started it" says active systemctl is-active tally-serve@acme
    token=$(on tally token add billing --rights read,submit,vault 2>/dev/null)
    holds "and answers" soon api /v1/cases/RE-00001
    holds "it records an invoice" api /v1/invoices -d '{"number": "API-1", "amount_minor": 100, "due_on": "2090-01-02",
        "customer": "C-1"}'
    holds "which tally finds" on tally case show API-1
    holds "it sees no other file of the member" says "genesis.tally keys/author-serve.key keys/seats records socket" sh -c \
        "cd /proc/\$(systemctl show -p MainPID --value tally-serve@acme)/root$members/acme && echo genesis* keys/* \
        \$(ls -A | grep -vx -e genesis.tally -e keys)"
    holds "and no backups" on sh -c "! ls /proc/\$(systemctl show -p MainPID --value tally-serve@acme)/root/var/backups"
    on systemctl restart tallyd@acme
    holds "it reaches a restarted node" soon api /v1/cases/API-1
    holds "systemd finds no fault with the unit" says "" systemd-analyze verify tally-serve@acme.service
    holds "and little to attack" on systemd-analyze security --offline=yes --threshold=20 tally-serve@acme.service
}

portal() {
    section "the debtors' portal"
    holds "root sets it up" on tally portal setup http://127.0.0.1:7490
    holds "it answers" soon on curl -sSf http://127.0.0.1:7490/
    holds "as a user of its own" says tallystick-portal systemctl show -p User --value tally-portal@acme
    holds "systemd finds no fault with the unit" says "" systemd-analyze verify tally-portal@acme.service
    holds "and little to attack" on systemd-analyze security --offline=yes --threshold=20 tally-portal@acme.service
    on systemctl disable -q --now tally-portal@acme
}

# secure NAME PATH OPTION...: a request through Caddy, which trusts only the copy of its authority.
secure() {
    url=https://$1.office.internal$2
    shift 2
    on curl -sS --cacert "$members/acme/https-root.crt" "$@" "$url"
}

# replies TEXT NAME PATH OPTION...: the reply has it, in a header or in the page.
replies() {
    text=$1
    name=$2
    path=$3
    shift 3
    secure "$name" "$path" -i "$@" | grep -qi "$text"
}

# finds CHECK STATE: every finding of the doctor about it has that state.
finds() {
    on tally doctor --csv >"$work/findings" || true
    cat "$work/findings"
    [ "$(grep "^$1," "$work/findings" | cut -d , -f 2 | sort -u)" = "$2" ]
}

set_up_https() {
    on tally https --pages ledger.office.internal --portal pay.office.internal --local "$@"
}

caddy_files() {
    on sh -c 'find /etc/caddy -type f | sort | xargs sha256sum'
}

is_limited() {
    for attempt in $(seq 25); do
        if replies '^HTTP/[0-9.]* 429' ledger "/welcome/wrong$attempt" --interface 127.0.0.2; then return 0; fi
    done
    return 1
}

https() {
    section "HTTPS, with Caddy's own certificate authority"
    echo '127.0.0.1 ledger.office.internal pay.office.internal' >>"$machine/etc/hosts"
    holds "without Caddy, the command says how to get it" on sh -c \
        'tally https --pages ledger.office.internal --local 2>&1 | grep "apt install caddy"'
    holds "apt installs Caddy" on apt install caddy
    cp "$machine/etc/caddy/Caddyfile" "$work/Caddyfile"
    caddy_files >"$work/caddy"
    holds "a dry run" set_up_https --dry-run
    holds "changes nothing" [ "$(caddy_files)" = "$(cat "$work/caddy")" ]
    holds "one command sets up both names" set_up_https
    holds "and keeps the Caddyfile's text" cmp -n "$(wc -c <"$work/Caddyfile")" "$work/Caddyfile" "$machine/etc/caddy/Caddyfile"
    caddy_files >"$work/caddy"
    holds "it can be repeated" set_up_https
    holds "without a change" [ "$(caddy_files)" = "$(cat "$work/caddy")" ]
    holds "root leaves no files of its own" says "" find "$members/acme" -maxdepth 1 -user root '(' -name '*.yaml' -o -name '*.crt' ')'
    holds "the pages answer" soon replies 'name="password"' ledger /sign-in
    holds "the portal answers" soon replies 'name="code"' pay /
    holds "with HSTS" replies '^strict-transport-security' pay /
    holds "plain HTTP leads there" on sh -c 'curl -sI http://pay.office.internal/ | grep -i "^location: https://pay.office.internal/"'
    holds "the API answers" secure ledger /v1/cases/API-1 -f -H "Authorization: Bearer $token"
    holds "the probes do not" replies '^HTTP/[0-9.]* 404' ledger /readyz
    link=$(on tally staff add pat --role admin --json | grep -o 'https://ledger.office.internal/welcome/[^"]*') || true
    holds "a sign-in link has the name" [ -n "$link" ]
    holds "failed sign-ins are limited" is_limited
    holds "but another client signs in" replies '^set-cookie:.*Secure' ledger "${link#*.internal}" \
        -H 'Origin: https://ledger.office.internal' -d 'name=Pat&password=a+long+walk+by+the+river'
    for check in node services pages portal https certificate; do
        holds "the doctor is content with: $check" finds "$check" ok
    done
    holds "and warns that the backups are on this machine" finds backup warning
    on systemctl stop tallyd@acme caddy
    holds "it works while the node is down" finds node failed
    holds "and misses Caddy" finds https failed
    on systemctl start tallyd@acme
    on systemctl disable -q --now tally-portal@acme
    holds "all four are up again" soon up 4
}

# Each unit sees only its own member's folder, so another folder can stand for another machine.
second_machine() {
    section "the services of a second machine"
    on sh -c 'sed -i "s/scram-sha-256$/trust/" /etc/postgresql/*/main/pg_hba.conf && systemctl restart postgresql'
    holds "PostgreSQL has a database" soon on createdb -h 127.0.0.1 -U postgres -E UTF8 -T template0 ledger
    holds "the records move" on tally records move postgresql://postgres@127.0.0.1/ledger
    on sh -c "echo 'api-listen: 127.0.0.1:7300' >>$members/acme/tallyd.conf && systemctl restart tallyd@acme"
    holds "the node is back" soon up 4
    on systemctl stop tally-serve@acme tally-run@acme
    on install -d -o tallystick "$members/second" "$members/second/socket" "$members/second/records"
    on sh -c "cd $members/acme && cp -a --parents genesis.tally *.yaml portal keys/seats keys/author-*.key ../second"
    echo TALLY_NODE=tls+tcp://127.0.0.1:7300 >"$machine/etc/tallystick/second.env"
    on systemctl start caddy tally-serve@second tally-portal@second tally-run@second
    holds "its API takes the first one's token" soon secure ledger /v1/cases/API-1 -f -H "Authorization: Bearer $token"
    holds "its portal answers" soon replies 'name="code"' pay /
    holds "its routine makes its folders" soon on test -d "$members/second/in/bank"
    printf 'Date,Description,Amount\n%s,Customer 60 Inc. RE-00060,110.50\n' "$(date -u +%F)" >"$machine$members/second/in/bank/b.csv"
    holds "and takes a bank file" soon soon on sh -c 'tally bank list --csv | grep ,11050,posted,RE-00060,'
    on systemctl stop tally-serve@second tally-portal@second tally-run@second
    on rm -r "$members/second" /etc/tallystick/second.env
}

again() {
    [ "$(on systemctl show -p NRestarts --value "tallyd@ends-$1")" -gt 0 ]
}

up() {
    [ "$(on tally status --json 2>/dev/null | grep -c '"up": true')" -eq "$1" ]
}

join() {
    section "two agencies and a bureau join"
    port=7001
    for member in agency-a:agency agency-b:agency bureau:bureau; do
        port=$((port + 1))
        holds "keys of ${member%:*}" on runuser -u tallystick -- tally keygen "$members/${member%:*}" \
            --member "${member%:*}" --address "127.0.0.1:$port" --roles "${member#*:}"
        set -- "$@" --add "$members/${member%:*}/member.txt"
    done
    holds "the creditor takes them in" on tally members propose "$@" --out /root/plan.tally
    for member in agency-a agency-b bureau; do
        on install -o tallystick -m 644 "$members/acme/genesis.tally" /root/plan.tally "$members/$member/"
        on sh -c "echo 'peers: plan.tally' >$members/$member/tallyd.conf"
        holds "$member starts" on systemctl enable -q --now "tallyd@$member"
    done
    holds "all four are up" soon up 4
}

# ---- upgrade, removal ----

pids() {
    on systemctl show -p MainPID --value 'tallyd@*.service' | grep -v '^$' | sort
}

# records: the ledger's height, keys and settings, which no package may touch.
records() {
    on sh -c "find $members/*/keys $members/*/genesis.tally $members/*/tls.crt -type f | sort | xargs cat | sha256sum
        ls $members $members/*/data"
}

upgrade() {
    section "upgrade"
    on systemctl stop tallyd@bureau
    pids >"$work/pids"
    rm "$machine"/root/build/deb/*.deb
    cp "$work"/now/*.deb "$machine/root/build/deb/"
    holds "apt upgrades the packages" on sh -c 'apt install /root/build/deb/*.deb'
    holds "to this build" on sh -c 'dpkg -s tallystick-node | grep -q "^Version: '"$(version_of now)"'$"'
    holds "members that ran were restarted" [ "$(pids | comm -12 - "$work/pids" | grep -vc '^0$')" -eq 0 ]
    holds "and are up" soon up 3
    holds "one that was stopped stays so" says inactive systemctl is-active tallyd@bureau
    on systemctl start tallyd@bureau
    holds "until it is started" soon up 4
}

version_of() {
    basename "$work/$1"/tallystick-node_*.deb | cut -d _ -f 2
}

remove() {
    section "remove, install again, purge"
    records >"$work/records"
    holds "apt removes the packages" on apt remove tallystick tallystick-node
    holds "no node runs" nothing_runs
    holds "ledgers and keys are there" unchanged
    holds "apt installs them again" on sh -c 'apt install /root/build/deb/*.deb'
    holds "and the members are back" soon up 4
    on systemctl stop 'tally-serve@*' 'tally-run@*' 'tallyd@*'
    records >"$work/records"
    holds "apt purges the packages" on apt purge tallystick tallystick-node
    cp "$work/said" "$work/purged"
    holds "and says what stays" grep -q "keeping the ledgers and keys" "$work/purged"
    holds "ledgers and keys are there still" unchanged
    holds "nothing else is" says "" sh -c 'ls -d /etc/tallystick /var/cache/tallystick /etc/caddy/tallystick /usr/bin/tally* /usr/share/tallystick \
        /etc/systemd/system/*/tally*@* 2>/dev/null'
    holds "installed once more" on sh -c 'apt install /root/build/deb/*.deb'
    on systemctl start tallyd@acme tallyd@agency-a tallyd@agency-b
    holds "its context is made anew" on tally context add acme --dir "$members/acme"
    holds "the ledger goes on" soon up 3
}

nothing_runs() {
    ! pgrep --ns "$init" --nslist pid -x 'tallyd|tally-send|tally-serve|tally-portal'
}

unchanged() {
    records | diff "$work/records" -
}

# ---- without packages ----

# alone DIR: a member's first day, typed by a person without rights, with the programs below DIR.
alone() {
    cat <<EOF
set -e
PATH=$1/bin:\$PATH
tally demo --json
tally init acme --policy us-commercial --address 127.0.0.1:7901
tallyd acme 2>log &
trap 'kill \$!; wait' EXIT
for _ in \$(seq 60); do tally status >status 2>&1 && break; sleep 1; done
tally import invoices.csv --suggest-map --policy us-commercial --currency USD --out invoices.yaml
tally import invoices.csv --map invoices.yaml
tally report timers --within 1 | grep -c 'Policy of the consortium'
EOF
}

installed() {
    section "from a clone of a URL, without packages"
    git -C "$builder/srv/tallystick" checkout -q -B main
    holds "git clone" root_run "$builder" git clone -q file:///srv/tallystick /srv/clone
    # shellcheck disable=SC2086  # several variables, or none
    holds "it builds" root_run "$builder" env $compiler make -C /srv/clone build
    holds "and installs" root_run "$builder" make -C /srv/clone install PREFIX=/opt/tallystick
    rm -rf "$builder/srv/clone" "$builder/srv/tallystick"
    root_run "$builder" useradd -m somebody
    invoices >"$builder/home/somebody/invoices.csv"
    alone /opt/tallystick >"$builder/home/somebody/day"
    holds "with the source gone, the demo and a member's first day work" \
        root_run "$builder" runuser -l somebody -c 'sh day'
}

mkdir -p "$work"
trap '[ -z "$init" ] || kill -KILL "$init"' EXIT
trap 'exit 1' HUP INT TERM
root_copy "$builder"
root_mount "$builder"
cached
build "${BEFORE:-$released}" before
build HEAD now
lint
boot
begin_alone
units
join
upgrade
routine
serve
portal
https
second_machine
remove
installed
section "all $held hold"
