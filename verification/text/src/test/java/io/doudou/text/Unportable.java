package io.doudou.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A construct that the bash 3.2 or the BSD tools of macOS lack, and its replacement.
 *
 * <p>The patterns read single lines and know only common forms; they do not replace a run on macOS.
 *
 * @param example a line that has it
 */
record Unportable(Pattern pattern, String example, String instead) {

    /** The rest of one command, up to a pipe or the next command. */
    private static final String WORDS = "(?:'[^']*'|\"[^\"]*\"|[^|;&)'\"])*?";

    /** The same, ending anywhere inside a quoted argument. */
    private static final String INTO_QUOTES = WORDS + "(?:'[^']*?|\"[^\"]*?)";

    private static final Pattern EMPTY_ARRAY = Pattern.compile("\\b(\\w+)=\\(\\)");

    static final List<Unportable> ALL =
            List.of(
                    of(
                            "\\b(?:declare|local|typeset) +-\\w*[Agnlu]",
                            "declare -A seen",
                            "Use plain variables and indexed arrays."),
                    of(
                            "\\b(?:mapfile|readarray|coproc)\\b",
                            "mapfile -t lines",
                            "Use a loop with read."),
                    of(
                            "\\$\\{\\w+(?:\\[[^]]*])?(?:,|\\^|@[A-Za-z]})",
                            "echo ${name,,}",
                            "Use tr or printf."),
                    of(
                            "\\$\\{\\w+(?:\\[ *-\\d|:[^}:]*\\d:-\\d)",
                            "echo ${words[-1]}",
                            "Count from the start."),
                    of(
                            "&>>|\\|&|;;?&|\\{\\w+}[<>]",
                            "make |& cat",
                            "Use 2>&1, ;; and numbered descriptors."),
                    of(
                            "\\[\\[? +(?:! +)?-v |\\bwait +-n|\\bshopt"
                                    + " .*(?:globstar|lastpipe|inherit_errexit)",
                            "wait -n",
                            "Do without this feature of bash 4."),
                    of(
                            "\\$\\{?(?:BASHPID|EPOCH\\w+|SRANDOM)|%\\([^)]*\\)T",
                            "echo $EPOCHSECONDS", "Use $$ or date."),
                    of(
                            "\\bread\\b" + WORDS + " -(?:\\w*[Ni]|\\w*t *\\d*\\.)",
                            "read -t 0.5 line",
                            "Use whole seconds, and neither -N nor -i."),
                    of(
                            "\\$\\? +-[lg][et] +12[89]",
                            "read -t 1 line || [ $? -le 128 ]",
                            "The status of read is 1 after a timeout too."),
                    of(
                            "\\$\\((?:[^()]*[ ;])?case [^()]* in +[^ (]",
                            "kind=$(case $1 in a) echo b ;; esac)",
                            "Move the case into a function."),
                    of(
                            "\\breadlink +-|\\brealpath\\b",
                            "readlink -f \"$0\"",
                            "Follow links in a loop, and use cd -P."),
                    of(
                            "\\bsed\\b" + WORDS + " -(?:[nE]*[rsuz]|[nE]*i(?!\\.)|-\\w)",
                            "sed -i s/a/b/ file",
                            "Use -n, -e and -E only, or -i.bak."),
                    of(
                            "\\bsed\\b"
                                    + INTO_QUOTES
                                    + "(?:(?<=[;'\"{/]) *[btT] \\w+|(?<=[;'\"]) *:[a-z]+) *;",
                            "sed 's/a/b/; t end; d; :end'",
                            "A label ends only with its -e argument."),
                    of(
                            "\\b(?:sed|grep)\\b(?!"
                                    + WORDS
                                    + " -\\w*E)"
                                    + INTO_QUOTES
                                    + "\\\\[+?]|\\bsed\\b(?!"
                                    + WORDS
                                    + " -\\w*E)"
                                    + INTO_QUOTES
                                    + "\\\\\\|",
                            "sed 's/a\\+//'",
                            "Use -E."),
                    of(
                            "\\bsed\\b" + INTO_QUOTES + "(?:\\\\[sSwWb<>]|(?<=['\" ;])0,/)",
                            "sed 's/\\s//'",
                            "Use classes such as [[:space:]], and addresses from 1."),
                    of(
                            "\\bgrep\\b" + WORDS + " -\\w*P|\\b(?:gensub|strftime|asorti?)\\(",
                            "grep -oP a",
                            "Use POSIX patterns and functions."),
                    of(
                            "\\bfind\\b"
                                    + WORDS
                                    + " -(?:printf|regextype|executable|readable|xtype)\\b|\\bfind"
                                    + " +-(?:name|type)",
                            "find . -printf %P",
                            "Name a folder, and use -print."),
                    of(
                            "\\b(?:stat +-c|date\\b"
                                    + WORDS
                                    + " -d|head +-[nc] *-|cp +-\\w*[Tt] |mv +-\\w*[Tt] |ln"
                                    + " +-\\w*[rT])",
                            "stat -c %s file",
                            "This option is only GNU's."),
                    of(
                            "(?:^|[|;&(]) *(?:tac|nproc|timeout|setsid|flock) ",
                            "timeout 5 curl",
                            "macOS does not have this program."));

    /** The findings in a script, as the number of the line and what to do. */
    static List<String> in(String script) {
        var rules = new ArrayList<>(ALL);
        EMPTY_ARRAY
                .matcher(script)
                .results()
                .map(it -> it.group(1))
                .distinct()
                .map(Unportable::expansionOf)
                .forEach(rules::add);
        var findings = new ArrayList<String>();
        var lines = script.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            for (var rule : rules) {
                if (!lines.get(i).startsWith("#") && rule.pattern().matcher(lines.get(i)).find()) {
                    findings.add((i + 1) + ": " + rule.instead());
                }
            }
        }
        return findings;
    }

    /** With {@code set -u}, bash before 4.4 takes an empty array for an unset variable. */
    private static Unportable expansionOf(String array) {
        return of(
                "^(?!.*\\$\\{#%1$s\\[@]})(?!.*\\$\\{%1$s\\[[@*]]:?\\+).*\\$\\{%1$s\\[[@*]]}"
                        .formatted(array),
                "",
                "Write ${%1$s[@]+\"${%1$s[@]}\"}, or test its length in the same line."
                        .formatted(array));
    }

    private static Unportable of(String regex, String example, String instead) {
        return new Unportable(Pattern.compile(regex), example, instead);
    }
}
