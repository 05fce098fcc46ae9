package io.doudou.cli.pack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** The checksum of {@code cksum}, the only one that every POSIX system can compute. */
final class Cksum {

    private Cksum() {}

    /** The checksum of the sorted checksums of the jars in a folder, one on each line. */
    static long ofJars(Path folder) {
        try (var jars = Files.newDirectoryStream(folder, "[!.]*.jar")) {
            var sums = new ArrayList<Long>();
            for (var jar : jars) {
                sums.add(of(Files.readAllBytes(jar)));
            }
            var lines = sums.stream().sorted().map(sum -> sum + "\n").collect(Collectors.joining());
            return of(lines.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** It is CRC-32 in the other bit order, from a register of zero, with the length appended. */
    private static long of(byte[] content) {
        var crc = new CRC32();
        crc.update(new byte[] {-1, -1, -1, -1}); // Clears the register.
        for (byte each : content) {
            crc.update(Integer.reverse(each) >>> 24);
        }
        for (int length = content.length; length != 0; length >>>= 8) {
            crc.update(Integer.reverse(length) >>> 24);
        }
        return Integer.toUnsignedLong(Integer.reverse((int) crc.getValue()));
    }
}
