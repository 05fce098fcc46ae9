package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One program twice: with each {@link Kind} of type in each place, and with the plain types. */
final class Twins {

    static final String OWN = "twins.own";
    static final String PLAIN = "twins.plain";

    static final Sources BY_JAVAC = compile(false);

    private static final class Lazy {
        static final Sources BY_ECLIPSE = compile(true);
    }

    private Twins() {}

    static Sources byEclipse() {
        return Lazy.BY_ECLIPSE;
    }

    private static Sources compile(boolean isEclipse) {
        var files = new HashMap<String, String>();
        files.put(
                "twins.package-info",
                "@io.doudou.service.ConvertedBy(%s.class)\n"
                        .formatted(Kind.Periods.class.getCanonicalName()));
        for (var side : List.of(OWN, PLAIN)) {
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
        var sources = Sources.compile(isEclipse, files);
        assertThat(sources.problems()).isEmpty();
        return sources;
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
