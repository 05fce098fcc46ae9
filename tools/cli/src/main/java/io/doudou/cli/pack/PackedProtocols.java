package io.doudou.cli.pack;

import io.doudou.cli.project.Service;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.option.SettingsFiles;
import io.doudou.release.StricterRule;

import java.util.Optional;

/**
 * The protocols of a packed folder whose server chooses none: those of {@code .env.example}. The
 * folder has no settings file, so it would otherwise accept protocols that were off in development.
 */
public final class PackedProtocols {

    /** The variable that tells the application. Any {@code GDD_PROTOCOLS} wins over it. */
    static final String MARK = "DOUDOU_PACKED_PROTOCOLS";

    private static final String SETTING = "GDD_PROTOCOLS";

    private PackedProtocols() {}

    /** Empty with earlier defaults, and unless the file has a list that a script can hold. */
    public static Optional<String> of(Service service) {
        var project = service.project();
        return new SettingsFiles(project.home())
                .named(".env.example").stream()
                        .map(SettingsFiles::variables)
                        .flatMap(it -> Optional.ofNullable(it.get(SETTING)).stream())
                        .findFirst()
                        .map(it -> it.replaceAll("\\s", ""))
                        .filter(it -> it.matches("[\\w,-]+"))
                        .filter(_ ->
                                BuildDefaults.binds(
                                        StricterRule.CLOSED_BY_DEFAULT, project.root()));
    }
}
