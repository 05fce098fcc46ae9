package io.doudou.gateway.site;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The ETags of files, which are hashes of their content. Modification times would differ between
 * gateways, and are the same in all versions of a reproducible image. Thread-safe.
 */
final class ContentTags {

    private static final int CACHED_MAX = 10_000;
    private static final int HASH_BYTES = 16;

    private final Map<Version, String> tags = new ConcurrentHashMap<>();

    private record Version(Path file, long size, FileTime modified, @Nullable Object key) {}

    /** The tag of an open file, whose position is 0 afterwards. */
    String of(Path file, BasicFileAttributes attributes, SeekableByteChannel content)
            throws IOException {
        var version =
                new Version(
                        file, content.size(), attributes.lastModifiedTime(), attributes.fileKey());
        var tag = tags.get(version);
        if (tag == null) {
            tag = of(Channels.newInputStream(content));
            content.position(0);
            if (tags.size() >= CACHED_MAX) {
                tags.clear();
            }
            tags.put(version, tag);
        }
        return tag;
    }

    /** The tag of the rest of a stream, which stays open. */
    static String of(InputStream content) throws IOException {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return '"' + HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES) + '"';
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
