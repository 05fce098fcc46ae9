# shellcheck shell=bash
# The lanes of .ci/run and dev/cut-release, and the record of which tree has passed which. Both source this file in the root of the tree.
export CI=true
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
touch "$folder"/{times,failed,causes}
# All clones of a user share it, so a run of CI counts for a release.
records=$HOME/.cache/doudou/passed
# A committed copy of the record, with which another machine continues.
saved=dev/test.d/passed.tsv
# A line for each failure that was no fault of the code: the failure as the record has it, a colon, and the cause.
explained=dev/test.d/causes.txt
skips_passed=false

# Prints a folder of the record, for the JDK and the committed files without those of a pattern. Fails if a change is not committed.
# A release dates the changelog after its lanes.
record_without() {
    [ -z "$(git status --porcelain)" ] && echo "$records/$(
        { grep -s '^JAVA_VERSION=' "$(dev/jdk)/release" || true; git -c core.quotePath=false ls-tree -r HEAD; } |
            grep -vE $'\t'"(CHANGELOG.md|$saved|$explained|$1)\$" | git hash-object --stdin
    )"
}

of_tree() { record_without CHANGELOG.md; }

of_code() { record_without 'docs/.*|[A-Z][^/]*\.md|.*/(README|RESULTS)\.md'; }

# What this machine knows wins, because it may be a later failure.
load_record() {
    local file text
    [ -f "$saved" ] || return 0
    while IFS=$'\t' read -r file text; do
        [[ $file == *..* || -e $records/${file%.*}.failed ]] || { mkdir -p "$records/${file%/*}" && echo "$text" >"$records/$file"; }
    done <"$saved"
}

# Runs a command that later lanes need: its name, the command. A failure hides none of the lanes after it.
step() {
    local begin=$SECONDS output
    output=$(mktemp "$folder/lane.XXXX")
    printf '\n== %s\n' "$1"
    result=passed
    if ! "${@:2}" 2>&1 | tee "$output"; then
        result=failed
        echo "FAILED: $1" >>"$folder/failed"
        note_causes "$output"
    fi
    printf '%s to %s  %s\n' "$(clock $begin)" "$(clock $SECONDS)" "$1" >>"$folder/times"
}

# The same for a lane that the record remembers. The first argument is of_code, or of_tree if the lane reads prose.
lane() {
    local record mark
    record=$($1) || { step "${@:2}" && return; }
    mark=$record/${2//[ \/]/-}
    if $skips_passed && [ -f "$mark.passed" ]; then
        echo "passed $(cat "$mark.passed")" >>"$folder/times"
        return
    fi
    rm -f "$mark.passed"
    step "${@:2}"
    [ "$record" != "$($1)" ] || { mkdir -p "$record" && echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) $2" >"$mark.$result"; }
}

# The same for a lane of dev/test, whose runner remembers each JVM.
test_lane() {
    local code tree
    code=$(of_code) && tree=$(of_tree) || code='' tree=''
    CODE_RECORD=$code TREE_RECORD=$tree SKIPS_PASSED=$skips_passed step "$@"
    [ -z "$tree" ] || [ "$tree" = "$(of_tree)" ] || rm -f "$code"/*.passed "$tree"/*.passed
}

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

# A later pass proves nothing about a failure, so the failure stays until the files change or it has a cause.
note_earlier_failures() {
    local code tree mark
    code=$(of_code) && tree=$(of_tree) || return 0
    for mark in "$code"/*.failed "$tree"/*.failed; do
        [ ! -f "$mark" ] || grep -qsF "$(cat "$mark"): " "$explained" ||
            echo "FAILED with these files: $(cat "$mark"); fix it, or add that to $explained with a colon and its cause" >>"$folder/failed"
    done
}

# Lists the lanes, and fails if one has.
conclude() {
    note_earlier_failures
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
# The argument is --turn if the most expensive classes take turns, and else --all.
lanes_of_ci() {
    local turn=${1#--all}
    load_record
    JAVA_HOME=$(dev/jdk)
    # Maven ends before the second stage of the JIT would pay off, also in the projects that tests create.
    export JAVA_HOME MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
    # Alone, because two Mavens that download one library damage it.
    step 'dev/test build' without_optional_programs dev/test build
    [ ! -s "$folder/failed" ] || return 0
    beside step 'dev/tools' dev/tools
    test_lane 'dev/test' without_optional_programs dev/test
    test_lane "dev/test ${turn:+$turn }thorough" without_optional_programs dev/test --built ${turn:+"$turn"} thorough
    await_lanes

    # Beside no test: each program of those checks has a session of its own, to which Linux gives as much processor time as to a whole lane.
    beside other_checks
    step 'dev/test zip' dev/test zip
    await_lanes
    test_lane "dev/test ${turn:+$turn }systems" dev/test --built ${turn:+"$turn"} systems
}

other_checks() {
    if [ -d ../shared/released ]; then
        lane of_code 'earlier releases' ../shared/released/check.sh .
    else
        echo 'NOT RUN programs and data of earlier releases, which are in ../shared/released; dev/test thorough compared their names, and PreviousExamplesTest runs old examples' >>"$folder/times"
    fi
    in_turns "$(echo {1..11})" lane of_tree 'dev/site' dev/site
}

# Runs a lane only in some of CI's twelve turns, and for a release: the turns, the call of the lane.
in_turns() {
    if $skips_passed || [[ " $1 " == *" $(($(git rev-list --count HEAD) % 12)) "* ]]; then
        "${@:2}"
    else
        echo "NOT RUN in this turn: $4" >>"$folder/times"
    fi
}
