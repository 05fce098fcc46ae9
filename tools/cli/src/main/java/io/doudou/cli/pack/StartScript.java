package io.doudou.cli.pack;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.hosted.PackedPrograms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files that start a packed service on a machine: scripts, and a unit of systemd. */
public final class StartScript {

    private final PackedService service;
    private final Map<String, String> marks;

    public StartScript(PackedService service) {
        this(service, Optional.empty());
    }

    /**
     * @param protocols the result of {@link PackedProtocols#of}
     */
    public StartScript(PackedService service, Optional<String> protocols) {
        this.service = service;
        this.marks = marks(service.needsLogin(), protocols);
    }

    /** The variables with which a packed program knows what its project had. */
    static Map<String, String> marks(boolean needsLogin, Optional<String> protocols) {
        var marks = new TreeMap<String, String>();
        if (needsLogin) {
            marks.put(PackedService.LOGIN_MARK, "true");
        }
        protocols.ifPresent(it -> marks.put(PackedProtocols.MARK, it));
        return marks;
    }

    /** Writes {@code bin/NAME}, which works from any folder, and returns its path. */
    public Path write() {
        var words = service.command("$here");
        var java = words.getFirst().equals("java") ? installedJava() : words.getFirst();
        // Of two values for one flag, the JVM takes the last.
        int classPath = words.indexOf("-cp");
        var flags = quoted(words.subList(1, classPath));
        var program = quoted(words.subList(classPath, words.size()));
        var mark = marks("export");
        var text =
                """
                #!/bin/sh
                # Starts %s. Settings come from the environment, from .env in the current folder, and from
                # %s. JAVA_OPTS has options of the JVM, which win over those below.
                here=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd) || exit 1
                java=%s
                # Without a locale, Java reads variables and file names, and prints, in ASCII.
                case $(locale charmap 2>/dev/null) in ANSI_X3.4-1968 | '') export LC_ALL=C.UTF-8 ;; esac
                %s%sexec "$java" %s $JAVA_OPTS %s "$@"
                """
                        .formatted(
                                service.name(),
                                lastSource(),
                                java,
                                cacheCheck(),
                                mark,
                                flags,
                                program);
        return write("bin/" + service.name(), text, "rwxr-xr-x");
    }

    /**
     * Writes {@code bin/NAME.cmd} for Windows, and returns its path. It uses no cache, because it
     * cannot notice a jar that was replaced.
     */
    public Path writeForWindows() {
        var java =
                service.hasWindowsRuntime()
                        ? "set \"java=%here%\\runtime\\bin\\java\""
                        : "set \"java=java\"\n"
                                + "if defined JAVA_HOME set \"java=%JAVA_HOME%\\bin\\java\"";
        var mark = marks("set");
        var classPath = "%here%/" + PackedService.LIBRARIES + ";%here%/app/" + service.jar();
        var text =
                """
                @echo off
                rem Starts %s with Java 25 or later. Settings come from the environment, from .env in the current folder,
                rem and from %s. JAVA_OPTS has options of the JVM, which win over those below.
                setlocal
                set "here=%%~dp0.."
                %s
                %s"%%java%%" %s %%JAVA_OPTS%% -cp "%s" %s %%*
                """
                        .formatted(
                                service.name(),
                                lastSource(),
                                java,
                                mark,
                                String.join(" ", PackedService.FLAGS),
                                classPath.replace('/', '\\'),
                                service.mainClass());
        return write("bin/" + service.name() + ".cmd", text.replace("\n", "\r\n"), "rw-r--r--");
    }

    private String lastSource() {
        return service.mainClass().equals(PackedPrograms.MAIN)
                ? "names such as ORDERS__GDD_DB_URL for one service"
                : "options such as --port 6061";
    }

    private String marks(String command) {
        return marks.entrySet().stream()
                .map(it -> command + " " + it.getKey() + "=" + it.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /**
     * The JVM would run the cached classes of a jar that was replaced, and prints errors for an
     * agent.
     */
    private String cacheCheck() {
        if (!Files.exists(service.cacheFile())) {
            return "";
        }
        return """
        if [ "$(cksum "$here"/lib/*.jar | cut -d ' ' -f 1 | sort -n | cksum | cut -d ' ' -f 1)" != %s ]; then
            echo "the jars in $here/lib have changed, so the start is slower, without its cache: pack the service again" >&2
            JAVA_OPTS="-XX:AOTMode=off $JAVA_OPTS"
        fi
        case "$JAVA_OPTS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS" in *-javaagent:*)
            echo "the JVM cannot use its cache beside a Java agent, so the start is slower" >&2
            JAVA_OPTS="-XX:AOTMode=off $JAVA_OPTS" ;;
        esac
        # With a cache, no early collection shrinks the first heap, which grows with the machine.
        JAVA_OPTS="-XX:InitialRAMPercentage=0.25 $JAVA_OPTS"
        [ "${version-}" != %s ] || JAVA_OPTS="%s $JAVA_OPTS"
        """
                .formatted(
                        Cksum.ofJars(service.libraries()),
                        PackedService.CACHE_FLAGS_JAVA,
                        String.join(" ", PackedService.CACHE_FLAGS));
    }

    /** Script lines that find Java, and exit if it is older than 25 with a clear message. */
    private String installedJava() {
        return """
        ${JAVA_HOME:+$JAVA_HOME/bin/}java
        home=$(dirname "$(readlink -f "$(command -v "$java")")")/..
        version=$(sed -n 's/^JAVA_VERSION="\\([0-9]*\\).*/\\1/p' "$home/release" 2>/dev/null)
        if ! command -v "$java" >/dev/null || [ "${version:-25}" -lt 25 ]; then
            echo "%s needs Java 25 or later, and $java is ${version:-missing}: set JAVA_HOME" >&2
            exit 1
        fi\
        """
                .formatted(service.name());
    }

    private static String quoted(List<String> words) {
        return words.stream()
                .map(word -> word.contains("$") ? '"' + word + '"' : word)
                .collect(Collectors.joining(" "));
    }

    /** Writes {@code NAME.service} for a service in {@code /opt/NAME}, and returns its path. */
    public Path writeUnit() {
        return write(service.name() + ".service", unit(), "rw-r--r--");
    }

    String unit() {
        return """
        [Unit]
        Description=%1$s
        After=network-online.target
        Wants=network-online.target

        [Service]
        ExecStart=/opt/%1$s/bin/%1$s
        # Settings, as in .env; the file may be missing.
        EnvironmentFile=-/etc/%1$s.env
        DynamicUser=yes
        StateDirectory=%1$s
        WorkingDirectory=/var/lib/%1$s
        Restart=on-failure
        # 143: ended by SIGTERM.
        SuccessExitStatus=143
        # The program ends itself at most 5 s after GDD_STOP_DELAY and GDD_GRACE_TIMEOUT.
        # This only limits the wait for a frozen one; keep it above their sum.
        TimeoutStopSec=15min
        # Its child processes are killed after it has ended.
        KillMode=mixed
        NoNewPrivileges=yes
        ProtectSystem=strict
        ProtectHome=yes
        PrivateTmp=yes

        [Install]
        WantedBy=multi-user.target
        """
                .formatted(service.name());
    }

    private Path write(String name, String text, String permissions) {
        var file = service.folder().resolve(name);
        try {
            FileTree.write(file, text);
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
            }
            return file;
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }
}
