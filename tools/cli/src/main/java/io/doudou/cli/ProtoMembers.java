package io.doudou.cli;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the methods and fields of the {@code .proto} files that {@code svc proto} wrote. */
final class ProtoMembers {

    private static final Pattern OWNER = Pattern.compile("(?:message|service|enum) (\\w+)");
    private static final Pattern METHOD = Pattern.compile("\\s+rpc (.*\\))");
    private static final Pattern FIELD = Pattern.compile("\\s[^/=]*\\b(\\w+) = \\d");

    private ProtoMembers() {}

    /** Entries such as {@code User.name} and {@code Users.Get(Id) returns (User)}; modifiable. */
    static Set<String> of(Stream<String> files) {
        var members = new LinkedHashSet<String>();
        var owner = "";
        for (var line : files.flatMap(String::lines).toList()) {
            var opening = OWNER.matcher(line);
            var member = (line.strip().startsWith("rpc ") ? METHOD : FIELD).matcher(line);
            if (opening.lookingAt()) {
                owner = opening.group(1);
            } else if (member.lookingAt()) {
                members.add(owner + "." + member.group(1));
            }
        }
        return members;
    }
}
