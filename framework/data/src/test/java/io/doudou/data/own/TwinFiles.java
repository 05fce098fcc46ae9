package io.doudou.data.own;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources of one program twice: with each {@link Kind} of type in each place, and with the
 * plain types.
 */
public final class TwinFiles {

    static final String OWN = "twins.own";
    static final String PLAIN = "twins.plain";

    private TwinFiles() {}

    /** Writes the program with own types below a folder of sources. It needs {@link Kind}. */
    public static void writeOwn(Path folder) throws IOException {
        for (var file : of(OWN).entrySet()) {
            Sources.write(folder, file.getKey(), file.getValue());
        }
    }

    /** By the qualified names of their types. */
    static Map<String, String> of(String... sides) {
        var files = new HashMap<String, String>();
        files.put(
                "twins.package-info",
                "@io.doudou.service.ConvertedBy(%s.class)\n"
                        .formatted(Kind.Periods.class.getCanonicalName()));
        for (var side : sides) {
            files.put(
                    side + ".Echo",
                    "@Service public interface Echo {\n"
                            + forEachKind(
                                    side,
                                    """
                                    @JsonRecord record $NameAll($Type one, Optional<$Boxed> maybe, List<$Boxed> many, Map<$Key, $Boxed> byKey) {}
                                    @Post("/$name") $NameAll body$Name($NameAll all);
                                    @Get("/$name/{value}") $Result path$Name($Type value);
                                    @Get("/$name") List<$Result> query$Name($Type value, Optional<$Boxed> maybe, List<$Boxed> many);
                                    @Get("/header/$name") $Result header$Name(@Header("X-Value") $Type value);
                                    """)
                            + "}");
            files.put(
                    side + ".Events",
                    "public interface Events {\n"
                            + forEachKind(
                                    side,
                                    """
                                    record $NameEvent($Type value) {}
                                    @Topic("$name") @Key("value") void sent$Name($NameEvent event);
                                    """)
                            + "}");
            for (var kind : Kind.values()) {
                files.put(
                        side + "." + kind.label(),
                        filled(
                                side,
                                kind,
                                """
                                @Table public record $Name(@Id $Type id, Optional<$Boxed> maybe, @OneToMany List<Part> parts) {
                                    public record Part($Type item) {}
                                }
                                """));
            }
        }
        return files;
    }

    private static String forEachKind(String side, String template) {
        return Stream.of(Kind.values())
                .map(kind -> filled(side, kind, template))
                .collect(Collectors.joining());
    }

    private static String filled(String side, Kind kind, String template) {
        var type = side.equals(OWN) ? kind.type.getCanonicalName() : kind.plainType;
        var boxed =
                type.replace("long", "Long")
                        .replace("short", "Short")
                        .replace("boolean", "Boolean");
        var bare = boxed.replaceFirst(".* ", "");
        return template.replace("$Name", kind.label())
                .replace("$name", kind.label().toLowerCase(Locale.ROOT))
                .replace("$Type", type)
                .replace("$Boxed", boxed)
                .replace("$Key", bare)
                .replace("$Result", boxed.startsWith("@JsonText") ? boxed : bare);
    }
}
