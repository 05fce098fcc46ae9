# shellcheck shell=bash
# The lanes of .ci/run and dev/cut-release, and the record of which tree has passed which. Both source this file in the root of the tree.
export CI=true
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
touch "$folder"/{times,failed,causes}
# All clones of a user share it, so a run of CI counts for a release.
records=$HOME/.cache/doudou/passed
# A committed copy of one tree's record, with which another machine continues.
saved=dev/test.d/passed.tsv
skips_passed=false

# Names the committed files without the changelog, which a release dates after its lanes. Fails if a change is not committed.
tree() { [ -z "$(git status --porcelain)" ] && git ls-tree HEAD | grep -v 'CHANGELOG.md$' | git hash-object --stdin; }

# Names the committed files that may change the result of any test. That leaves out those which the runner tracks for each class:
# test classes that no other code names, and the fixtures of a module whose tests no other module uses.
shared_files() {
    local used
    # Of all tests, only the text rules and the site read these pages, the soak and the files that keep this record.
    local unread="CHANGELOG.md|CONTRIBUTING.md|docs/releasing.md|dev/cut-release|dev/soak|dev/test.d/(lanes.sh|times.tsv)|$saved"
    tree >/dev/null || return
    used=$({ git grep -l '<goal>test-jar' -- '*/pom.xml' || true; } | sed 's/pom.xml$/|/' | tr -d '\n')
    { git grep -Iow '[A-Za-z0-9_]*Test' -- ':!*.md' ':!*.tsv' ':!dev/soak' || true; git ls-tree -r HEAD; } |
        awk -F '[:\t]' -v "used=^(${used}examples/)" -v "unread=^($unread)\$" '
            function class(path) { sub(/.*\//, "", path); sub(/\.java$/, "", path); return path }
            !/\t/ { if (class($1) != $2) named[$2] = 1; next }
            $2 ~ unread { next }
            $2 !~ /\/src\/test\/java\// || $2 ~ /^examples\/|\/resources\// { print; next }
            $2 ~ /Test\.java$/ { if (class($2) in named) print; next }
            $2 ~ used' | git hash-object --stdin
}

# Names those, and the script and the tests that make up the soak.
soak_files() {
    local shared
    shared=$(shared_files) || return
    echo "$shared/soak-$(git ls-tree -r HEAD dev/soak framework/data/src/test verification/shop/src/test | git hash-object --stdin)"
}

# A record of this machine wins, because it may know of a later failure.
load_record() {
    local shared file text
    [ -f "$saved" ] && shared=$(shared_files) && [ ! -d "$records/$shared" ] || return 0
    while IFS=$'\t' read -r file text; do
        [[ $file != "$shared"/* || $file == *..* ]] || { mkdir -p "$records/${file%/*}" && echo "$text" >"$records/$file"; }
    done <"$saved"
}

# Runs a command as a lane: its name, the command. A failed lane hides none of those after it.
lane() {
    local name=$1 begin=$SECONDS output tested record
    local files=${files:-tree}
    tested=$($files) || tested=
    record=$records/$tested/${name//[ \/]/-}
    if $skips_passed && [ -n "$tested" ] && [ -f "$record" ]; then
        echo "passed $(cat "$record")  $name" >>"$folder/times"
        return
    fi
    output=$(mktemp "$folder/lane.XXXX")
    printf '\n== %s\n' "$name"
    if ! "${@:2}" 2>&1 | tee "$output"; then
        rm -f "$record"
        echo "FAILED: $name" >>"$folder/failed"
        note_causes "$output"
    elif [ -n "$tested" ] && [ "$tested" = "$($files)" ]; then
        mkdir -p "${record%/*}" && date '+%Y-%m-%d %H:%M' >"$record"
    fi
    printf '%s to %s  %s\n' "$(clock $begin)" "$(clock $SECONDS)" "$name" >>"$folder/times"
}

# The same for a lane of dev/test, which also remembers each class.
test_lane() {
    local shared tested
    tested=$(tree) && shared=$records/$(shared_files)/classes || shared=
    PASSED_CLASSES=$shared SKIPS_PASSED=$skips_passed lane "$@"
    [ -z "$shared" ] || [ "$tested" = "$(tree)" ] || rm -rf "$shared"
}

# The same for a lane that uses no test class.
product_lane() { files=shared_files lane "$@"; }

soak_lane() { files=soak_files lane "$@"; }

# The same for a step that later lanes need, and that is never skipped.
step() { skips_passed=false lane "$@"; }

# Starts a lane or a step in the background. await_lanes prints its output.
beside() { "$@" >"$(mktemp "$folder/beside.XXXX")" 2>&1 & }

await_lanes() {
    wait
    cat "$folder"/beside.* && rm "$folder"/beside.*
}

clock() { printf '%2d:%02d' $(($1 / 60)) $(($1 % 60)); }

# A reader who gets only the end of the output still learns which tests failed, or else how the lane ended.
note_causes() {
    { grep '^FAILED ' "$1" || grep -E '^\[ERROR\]|FAIL' "$1" || tail -n 5 "$1"; } | sed -n 1,8p | cut -c 1-300 >>"$folder/causes"
}

# Lists the lanes, and fails if one has.
conclude() {
    printf '\n== Lanes\n'
    cat "$folder/times"
    [ ! -s "$folder/failed" ] || { cat "$folder/failed" "$folder/causes" >&2 && false; }
}

# Runs a command as on a machine with only the JDK, Maven, git and the tools that every Unix has, and without a locale.
# HOME hides what dev/tools installed.
without_optional_programs() {
    local program
    mkdir -p "$folder/bin" "$folder/home"
    for program in mvn git sh bash env awk sed grep find xargs tar gzip ps kill which locale basename cat chmod cksum cp cut date dirname \
        echo expr false head id ln ls mkdir mktemp mv nice paste printf readlink rm sleep sort tail tee test touch tr true uname wc; do
        ! type -P "$program" >/dev/null || ln -sf "$(type -P "$program")" "$folder/bin/"
    done
    env -u LANG -u LC_ALL PATH="$folder/bin:$JAVA_HOME/bin" HOME="$folder/home" "$@"
}

# What every change must pass. The first step compiles with the linters, and all lanes use those classes.
# The arguments are those of dev/test for the systems lane.
lanes_of_ci() {
    load_record
    JAVA_HOME=$(dev/jdk)
    # Maven ends before the second stage of the JIT would pay off, also in the projects that tests create.
    export JAVA_HOME MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
    # Alone, because two Mavens that download one library damage it.
    step 'dev/test build' without_optional_programs dev/test build
    [ ! -s "$folder/failed" ] || return 0
    beside step 'dev/tools' dev/tools
    test_lane 'dev/test' without_optional_programs dev/test
    test_lane 'dev/test thorough' without_optional_programs dev/test --built thorough
    await_lanes

    # The tests of real servers wait much of their time, and begin further JVMs only while processors are idle.
    beside other_checks
    test_lane "dev/test $*" dev/test --built "$@"
    await_lanes
}

other_checks() {
    if [ -d ../shared/released ]; then
        product_lane 'earlier releases' ../shared/released/check.sh .
    else
        echo 'NOT RUN programs and data of earlier releases, which are in ../shared/released; dev/test thorough compared their names' >>"$folder/times"
    fi
    in_turns "$(echo {1..11})" lane 'dev/site' dev/site
}

# Runs a lane only in some of CI's twelve turns, and for a release: the turns, the call of the lane.
in_turns() {
    if $skips_passed || [[ " $1 " == *" $(($(git rev-list --count HEAD) % 12)) "* ]]; then
        "${@:2}"
    else
        echo "NOT RUN in this turn: $3" >>"$folder/times"
    fi
}
