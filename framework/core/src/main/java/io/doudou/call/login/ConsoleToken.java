package io.doudou.call.login;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;

/**
 * The random token that opens a console without a login. It is in a file that only its user can
 * read, so that user's nodes and commands on one machine share it, and a proxy's visitors do not.
 */
public final class ConsoleToken {
    /** Not {@code Authorization}, which belongs to the application's own login. */
    public static final String HEADER = "Doudou-Console-Token";

    /** Below the user's home folder. */
    public static final String FILE = ".config/doudou/console-token";

    private static final int BYTES = 16;

    private ConsoleToken() {}

    /** The token of this user, created if need be; without a home folder, one of this process. */
    public static String ofUser() {
        return in(Path.of(System.getProperty("user.home")));
    }

    static String in(Path home) {
        var file = home.resolve(FILE);
        try {
            if (Files.isDirectory(home) && Files.notExists(file)) {
                create(file);
            }
            var token = Files.readString(file).strip();
            return token.matches("[0-9a-f]{32}") ? token : OfProcess.TOKEN;
        } catch (IOException | UnsupportedOperationException unusable) {
            return OfProcess.TOKEN;
        }
    }

    /** A temporary file is private, and a link never replaces the file of a faster node. */
    private static void create(Path file) throws IOException {
        var folder = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        var draft = Files.createTempFile(folder, "token", "");
        try {
            Files.createLink(file, Files.writeString(draft, random() + "\n"));
        } catch (FileAlreadyExistsException created) {
            // The other node's token applies.
        } finally {
            Files.delete(draft);
        }
    }

    private static String random() {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Whether the token is sent to this host, and accepted under its name: only for loopback. */
    public static boolean appliesTo(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    /** Loaded only if needed, because secure random numbers slow the start. */
    private static final class OfProcess {
        static final String TOKEN = random();
    }
}
