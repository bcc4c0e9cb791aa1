# The front door.  Every target does its own set-up: on Debian 12 or 13 with the tools that
# README.md names, `make check` and `make demo` are all there is to type.
# CMake (CMakePresets.json) does the building; this file only remembers how.

# .ci/setup puts the compiler, CMake and Python there if the machine's own are too old.
export PATH := $(CURDIR)/build/toolchain/bin:$(PATH)

JOBS  ?= $(shell nproc 2>/dev/null || echo 2)
FUZZ_SECONDS ?= 60
FUZZ_PRESET ?= fuzz
WORLD_PRESET ?= release
DATA  ?=
MINUTES ?= 30
# More at once than there are processors: tests of real nodes spend much of their time waiting.
CTEST  = ctest --parallel $$(($(JOBS) + 3)) --output-on-failure --no-tests=error --test-output-size-passed 1000000 \
  --output-junit Testing/Temporary/junit.xml $(CTEST_ARGS)

# The commits of the releases, oldest first.
RELEASES = 7a17442 bba9788 d0711702 83a236f0 000bd73b9
# A commit whose CI passed.  clang-tidy gets only the files changed since, and .ci/run runs the core's slow steps only if
# the core has changed since.  Move it on once CI has passed such a change, or those steps run every time.
CI_PASSED = 04ee6d7d5

.DEFAULT_GOAL := help
.PHONY: help build install check ahead more core long long-parts test lint asan tsan valgrind fuzz fuzz-keep sim sim-coverage world chaos properties mutation bench coverage postgres dovecot api connections stripe browser demo demo-stop deb clean

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1|\2/p' Makefile | column -t -s '|' 2>/dev/null \
	  || sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1    \2/p' Makefile

# built PRESET [GROUPS [OPTIONS [TARGETS]]]: packages, then configure when not yet configured,
# then build all or the targets.  Warnings are errors in CI, and in the presets that only we use.
define built
	@.ci/setup build $(if $(filter-out programs,$(or $(4),all)),dev) $(2)
	@test -f build/$(1)/build.ninja || cmake --preset $(1) $(3) $(if $(CI),-DTL_WERROR=ON)
	cmake --build build/$(1) -j $(JOBS) $(if $(4),--target $(4))
endef

# released COMMIT: the programs that the upgrade tests start from.  Without history (77) those tests skip themselves.
released = JOBS=$(JOBS) tests/tools/build_release.sh $(1) || [ $$? -eq 77 ]

build: ## build the programs (release): build/release/cli/tally, build/release/node/tallyd
	$(call built,release,,,programs)

# With the CMake that built them, which sudo's PATH may lack.
install: ## install what `make build` made, below PREFIX=/usr/local
	@test -f build/release/CMakeCache.txt || { echo 'nothing is built yet: run make build first' >&2; exit 2; }
	"$$(sed -n 's/^CMAKE_COMMAND:INTERNAL=//p' build/release/CMakeCache.txt)" --install build/release $(if $(PREFIX),--prefix "$(PREFIX)")

check: ## build with every check on and test every feature at a small size
	$(call built,dev)
	cd build/dev && $(CTEST) --label-exclude 'long|part-core'

more: ## the longer end-to-end tests that CI adds to check
	$(call built,dev)
	cd build/dev && $(CTEST) --label-regex '^more$$'

core: ## the longer tests of ledger/, contracts/ and node/, with the upgrade from the last release
	$(call built,dev)
	$(call released,$(lastword $(RELEASES)))
	cd build/dev && $(CTEST) --label-regex '^part-core$$'

long: ## all that takes too long for check, in parts of under 30 minutes; PART=NAME runs one
	$(call built,release,postgres dovecot api browser tryton bottlecrm openssh rocksdb)
	$(if $(filter upgrades,$(or $(PART),upgrades)),for release in $(RELEASES); do $(call released,$$release) || exit; done)
	CTEST="$(CTEST)" RELEASES="$(RELEASES)" tests/tools/long.sh build/release $(PART)

long-parts: ## list the parts of make long
	@tests/tools/long.sh --list

test: ## the unit tests only: fast
	$(call built,dev)
	cd build/dev && $(CTEST) --label-exclude 'e2e|slow|long'

lint: ## house rules, layout, static checks, spelling; TIDY=all runs clang-tidy on unchanged files too
	$(call built,dev,lint)
	BASE=$(or $(BASE),$(CI_PASSED)) tests/tools/lint.sh

# The unit tests, and the quicker ones of the simulator and of real nodes.
SANITIZED = ^(test_|replay_|story_|oracle_|format_|law_|sim_(kept|backlog)|second_dossier|cli_(remote|suggest$$)|e2e_(crash|censor|closed|collector|guest_follow|library)$$)
# QUICK=1 leaves these out, besides the tests with the label heavy.
SLOW_SANITIZED = e2e_crash e2e_guest_follow e2e_library replay_open_list second_dossier test_archive test_bank_match \
  test_books_reach test_commands test_debt_intake test_debt_kinds test_debt_warnings test_denied_rows test_due_steps \
  test_erased_files test_experiments test_forecast test_gate test_gate_table test_going_live test_hosts test_identity \
  test_itemization test_ledger test_messages test_month_end test_moved test_own_state test_payers test_prohibitions \
  test_recipients test_recognizer test_reconcile test_remittances test_restore test_second test_suits test_takings \
  test_tiles test_tone test_tradeline_facts test_waiting_entries test_whole_rows test_written test_written_notices
asan: ## build all with the second compiler, clang; unit tests under AddressSanitizer and UndefinedBehaviorSanitizer; QUICK=1 leaves out the slowest, and NO_CORE=1 the core's
	$(call built,asan,fuzz)
	cd build/asan && ASAN_OPTIONS=verify_asan_link_order=0 LSAN_OPTIONS="suppressions=$(CURDIR)/tests/tools/lsan.supp print_suppressions=0" \
	  $(CTEST) --label-exclude 'slow|long$(if $(QUICK),|heavy)$(if $(NO_CORE),|core)' --tests-regex '$(SANITIZED)' \
	  $(if $(QUICK),--exclude-regex '^($(subst $() ,|,$(SLOW_SANITIZED)))$$')

THREADED = $(addprefix test_,mailbox mempool net guests resolve cluster signer api_request host_files host_store store_behind host_tls host_yaml db)
THREADED_PROGRAMS = node_tests test_resolve cli_tests library_user queue_user tally tallyd
tsan: ## the threaded tests under ThreadSanitizer
	$(call built,tsan,,,$(THREADED_PROGRAMS))
	cd build/tsan && TSAN_OPTIONS="suppressions=$(CURDIR)/tests/tools/tsan.supp atexit_sleep_ms=0" \
	  $(CTEST) --tests-regex '^($(subst $() ,|,$(THREADED))|e2e_library|e2e_shared_envelopes)$$'

# What CI compiles outside build/dev in every run.  It does this while its other tests wait for their servers.
ahead:
	$(call built,asan,fuzz)
	$(call built,release,,,tallysim)

valgrind: ## the unit tests under valgrind; ONLY=REGEX those alone
	$(call built,release,valgrind)
	tests/tools/run_valgrind.sh build/release $(ONLY)

fuzz: ## every fuzzer for FUZZ_SECONDS each (default 60); NO_CORE=1 leaves out the core's
	$(call built,$(FUZZ_PRESET),fuzz,,fuzzers)
	tests/tools/run_fuzz.sh build/$(FUZZ_PRESET) $(FUZZ_SECONDS) $(if $(NO_CORE),$$(cat build/$(FUZZ_PRESET)/tests/fuzz/cli_fuzzers))

fuzz-keep: ## keep in tests/fuzz/corpus what the fuzzers have found since
	tests/tools/fuzz_corpus.py keep build/fuzz

sim: ## the simulators; SEEDS=1000 runs five times as many seeds
	$(call built,release,,,tallysim $(if $(HISTORIES_ONLY),,consensus_tests test_cluster_flaws))
	tests/tools/run_sim.sh build/release $(SEEDS)

sim-coverage: ## line and branch coverage of the core by SEEDS=500 simulated histories alone
	@.ci/setup build coverage
	@test -f build/coverage/build.ninja || cmake --preset coverage
	cmake --build build/coverage -j $(JOBS) --target tallysim
	tests/tools/sim_coverage.sh build/coverage $(or $(SEEDS),500)

world: ## the simulated office: SEEDS=6 worlds from SEED (default: drawn); a new breach is shrunk to a short tape
	$(call built,$(WORLD_PRESET),,,world)
	build/$(WORLD_PRESET)/tests/world/world --seed $(or $(SEED),$$(od -An -N3 -tu4 /dev/urandom | tr -d ' ')) \
	  --seeds $(or $(SEEDS),6) --tables --shrink new $(WORLD_ARGS)

properties: ## what holds of every history, over CASES=100000 random cases from SEED=1
	$(call built,release)
	build/release/tests/contracts/test_properties $(or $(CASES),100000) $(or $(SEED),1)
	build/release/tests/contracts/test_oracle $$(($(or $(CASES),100000) / 20)) $(or $(SEED),1)

chaos: ## four to seven real nodes among crashes and failing networks, clocks and disks, MINUTES=30
	$(call built,release)
	TALLY_CHAOS_SECONDS=$$((60 * $(MINUTES))) tests/e2e/run.py --build build/release chaos

mutation: ## break guards of compliance and money one at a time; SAMPLE=200 tries so many, FILES= those of contracts/
	$(call built,release)
	tests/tools/mutate.py --build build/release --jobs $(JOBS) --sample $(or $(SAMPLE),0) $(FILES)

bench: ## measure the contract, four nodes on an empty ledger and on one of CASES=200000, a large import, distance, a book; PEERS=1 compares with etcd instead
ifeq ($(filter-out 0,$(PEERS)),)
	$(call built,release)
	build/release/tests/bench/bench_contracts
	tests/bench/run.py --build build/release --rounds 3 --full $(or $(CASES),200000)
	tests/bench/events.py --build build/release
	tests/bench/far.py --build build/release
	tests/bench/book.py --build build/release --cases $(or $(CASES),200000)
	tests/bench/bank.py --build build/release
	tests/bench/send.py --build build/release
	tests/bench/api.py --build build/release
	tests/bench/pages.py --build build/release --cases $(or $(CASES),200000)
	tests/bench/guests.py --build build/release
else
	$(call built,release,peers,,tally tallyd bench_load bench_bare_round)
	cmake --preset release >/dev/null && cmake --build build/release --target bench_etcd_load
	tests/bench/peers.py --build build/release
endif

coverage: ## line and branch coverage of the unit tests, room by room; fails below the floors of contracts/
	$(call built,coverage,coverage)
	cd build/coverage && $(CTEST) --label-exclude 'e2e|slow|long'
	gcovr --root . --exclude tests --exclude-lines-by-pattern '.*\b(TL_CHECK|TL_INVARIANT|TL_UNREACHABLE)\b.*' \
	  build/coverage --csv | python3 tests/tools/coverage_by_room.py

postgres: ## the book in a real PostgreSQL server, which the test starts for itself
	$(call built,dev,postgres,,programs tally_faults member_tests)
	cd build/dev && $(CTEST) --tests-regex '^e2e_(bank_|machines_|send_|staff_)?postgres$$'

dovecot: ## the mailbox on a real IMAP server, which the test starts for itself
	$(call built,dev,dovecot,,programs tally_faults mail_driver)
	cd build/dev && $(CTEST) --label-regex '^dovecot$$'

api: ## the HTTP API against other people's tools: validators, a generated client, nginx, Caddy, promtool
	$(call built,dev,api,,programs tally_faults)
	cd build/dev && TALLY_NEED_TOOLS=1 $(CTEST) --label-regex '^tools$$'

# Its version has the Stripe-Version that our requests name.
STRIPE_MOCK = github.com/stripe/stripe-mock@v0.208.0
build/go/spec3.json:
	GOBIN=$(CURDIR)/build/go go install $(STRIPE_MOCK)
	install -m 644 $(foreach name,fixtures3 spec3,"$$(go env GOMODCACHE)/$(STRIPE_MOCK)/embedded/openapi/$(name).json") build/go

connections: build/go/spec3.json ## the connections to books and banks: real Tryton, BottleCRM and OpenSSH servers, and imitations of the others
	$(call built,dev,postgres tryton bottlecrm openssh rocksdb,,programs tally_faults books_driver)
	cd build/dev && $(CTEST) --label-regex '^connections$$'

stripe: build/go/spec3.json ## our card requests against stripe-mock, which it installs with Go
	$(call built,dev,,,stripe_requests)
	PATH="$(CURDIR)/build/go:$$PATH" python3 tests/foreign/stripe_mock.py build/dev/tests/foreign/stripe_requests

browser: ## the staff's and the debtors' pages, in Chromium with axe
	$(call built,dev,browser,,programs tally_faults)
	cd build/dev && TALLY_NEED_TOOLS=1 $(CTEST) --label-regex '^browser$$'

DEMO_PARTS = $(if $(filter-out 0,$(SERVE)),--serve,$(if $(filter-out 0,$(OFFICE)),--office --story))
demo: ## four members share a ledger; OFFICE=1 plays nine weeks of collections instead; SERVE=1 plays both and leaves the pages running; DATA=FILE.csv[.gz] runs a fines log
	$(call built,release,,,programs)
	$(if $(DATA),build/release/cli/tally demo --data "$(DATA)",python3 -B cli/demo/demo.py $(DEMO_PARTS))

demo-stop: ## stop a demo that SERVE=1 left running
	python3 -B cli/demo/demo.py --stop

deb: ## Debian packages of the programs, for the Debian this runs on: build/deb/*.deb
	@.ci/setup build deb
	cli/packaging/build_deb.sh

clean: ## remove everything built
	@[ ! -d demo ] || python3 -B cli/demo/demo.py --stop
	rm -rf build demo
