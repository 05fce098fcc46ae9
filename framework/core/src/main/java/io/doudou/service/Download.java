package io.doudou.service;

import io.doudou.api.Api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A file that a service returns. The server streams and closes it; a caller of the typed client
 * must close it, because until then it holds a connection. Not thread-safe.
 *
 * @param fileName the name that is offered to the receiver; from a client call it is already
 *     reduced to its last segment
 * @param contentType the media type
 * @param size length in bytes, empty if unknown; a stream of another length is an error, which the
 *     receiver sees
 * @param stream the content, read once
 */
@Api
public record Download(String fileName, String contentType, OptionalLong size, InputStream stream)
        implements AutoCloseable {

    /**
     * Creates a download of a file under its own name, which decides the media type as in {@link
     * #of(String, byte[])}. Bytes appended later, as to a log, are not sent. Its {@link #tag}
     * changes with the name, size and modification time of the file.
     */
    public static Download of(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        var size = attributes.size();
        var name = file.getFileName().toString();
        var modified = attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS);
        var stream = new FirstBytesInputStream(Files.newInputStream(file), size);
        return new Download(name, PassiveTypes.of(name), OptionalLong.of(size), stream)
                .withTag("%x-%x-%x".formatted(name.hashCode(), size, modified));
    }

    /**
     * Creates a download with the media type of its name. Unknown files, and those that a browser
     * would run, such as HTML and SVG, are {@code application/octet-stream}.
     */
    public static Download of(String fileName, byte[] content) {
        return of(fileName, PassiveTypes.of(fileName), content);
    }

    /** Creates a download of bytes in memory. */
    public static Download of(String fileName, String contentType, byte[] content) {
        return new Download(
                fileName,
                contentType,
                OptionalLong.of(content.length),
                new ByteArrayInputStream(content));
    }

    /**
     * Creates a download that is sent while it is written, so any size needs little memory.
     *
     * <pre>{@code
     * return Download.of("orders.csv", "text/csv", out -> out.write(header));
     * }</pre>
     *
     * <p>The writer runs on a thread of its own, after the method has returned. It has the method's
     * caller, but not its deadline or transaction. If it throws, the response is cut off, which the
     * receiver sees. If the receiver leaves, the thread is interrupted and writing throws.
     */
    public static Download of(String fileName, String contentType, Writer writer) {
        return new Download(
                fileName, contentType, OptionalLong.empty(), new WrittenInputStream(writer));
    }

    /**
     * Returns a copy with an {@code ETag}, without which browsers do not resume a download. The
     * copy takes over the stream.
     *
     * @param version must change whenever a byte of the content does
     */
    public Download withTag(String version) {
        var tagged = new TaggedInputStream(stream, EntityTags.of(version));
        return new Download(fileName, contentType, size, tagged);
    }

    /**
     * The {@code ETag} that the server sends, with its quotes. It belongs to the stream, so a
     * download with the same stream under another name has it too. Empty in the result of a client.
     */
    public Optional<String> tag() {
        return stream instanceof TaggedInputStream tagged
                ? Optional.of(tagged.tag())
                : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }

    /** Writes the content of a download. */
    @Api
    @FunctionalInterface
    public interface Writer {

        /** Writes all bytes. It need not close the stream, but must flush its own buffers. */
        void writeTo(OutputStream out) throws Exception;
    }
}
