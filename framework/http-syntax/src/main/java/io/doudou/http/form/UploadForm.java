package io.doudou.http.form;

import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.http.text.ContentCharset;
import io.doudou.http.text.ParameterName;
import io.doudou.service.Upload;

import org.jspecify.annotations.Nullable;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A multipart body as the handler's {@code Input} sees it: read as a whole when the first value is
 * asked for, so that it does not matter in which order the parts come. Not thread-safe.
 *
 * <p>It is a stream too, so that it can take the place of the request's body, which a handler may
 * also read by hand; closing it deletes the files that were made.
 */
public final class UploadForm extends FilterInputStream {

    private static final Logger LOG = System.getLogger(UploadForm.class.getName());

    private final @Nullable String contentType;
    private final UploadLimits limits;
    private final List<Text> texts = new ArrayList<>();
    private final List<File> files = new ArrayList<>();
    private boolean parsed;
    private int memoryLeft;
    private long reserved;

    /** Decoded on demand, so that a part which no parameter reads cannot fail the request. */
    private record Text(String name, String contentType, Spool content) {
        String value() {
            return ContentCharset.decodeField(name, contentType, content.kept());
        }
    }

    private record File(String name, Spool upload) {}

    public UploadForm(InputStream in, @Nullable String contentType, UploadLimits limits) {
        super(in);
        this.contentType = contentType;
        this.limits = limits;
        this.memoryLeft = limits.memoryBytesMax();
    }

    /**
     * All text parts of a name, in order.
     *
     * @throws Fault 415 for an unknown charset, 400 for bytes that are invalid in it
     */
    public List<String> texts(String name) {
        parse();
        return texts.stream()
                .filter(text -> ParameterName.isSame(text.name, name))
                .map(Text::value)
                .toList();
    }

    /** Whether a text part of that name has content. */
    public boolean hasText(String name) {
        parse();
        return texts.stream()
                .anyMatch(text -> ParameterName.isSame(text.name, name) && text.content.size() > 0);
    }

    /** All file parts of a name, in order. */
    public List<Upload> files(String name) {
        parse();
        return files.stream()
                .filter(file -> ParameterName.isSame(file.name, name))
                .<Upload>map(File::upload)
                .toList();
    }

    /** The names of all parts, each once. */
    public Set<String> names() {
        parse();
        var names = new LinkedHashSet<String>();
        texts.forEach(text -> names.add(text.name));
        files.forEach(file -> names.add(file.name));
        return names;
    }

    private void parse() {
        if (parsed) {
            return;
        }
        parsed = true;
        reserve(MultipartReader.BUFFER_BYTES);
        try {
            if (contentType == null && in.read() < 0) {
                return; // A request without a body has no parts, and all of them may be optional.
            }
            readParts(new MultipartReader(in, MultipartReader.boundary(type())));
        } catch (IOException cut) {
            throw new Cancelled("the upload was aborted", cut);
        }
    }

    private String type() {
        return contentType == null ? "" : contentType;
    }

    private void readParts(MultipartReader parts) throws IOException {
        int count = 0;
        for (var headers = parts.next(); headers != null; headers = parts.next()) {
            if (count++ == limits.partsMax()) {
                throw new Fault(413, "multipart.too-many", "There are too many parts.");
            }
            var fileName = headers.fileName();
            if (fileName == null) {
                texts.add(new Text(headers.name(), headers.contentType(), text(parts)));
            } else {
                var spool = new Spool(fileName, headers.contentType(), limits.folder());
                file(headers.name(), spool, parts);
                if (headers.isFileNameEmpty() && spool.size() == 0) {
                    files.removeLast().upload.delete();
                }
            }
        }
    }

    private Spool text(MultipartReader parts) throws IOException {
        var spool = new Spool("", "", limits.folder());
        parts.read((bytes, from, count) -> {
            freeMemory(count);
            if (!hasMemory(count)) {
                throw new Fault(413, "multipart.text-too-large", "The text parts are too large.");
            }
            spool.keep(bytes, from, count);
        });
        return spool;
    }

    /** Moves files to disk until so many bytes of text fit, because text has no other place. */
    private void freeMemory(int count) {
        for (int i = 0; i < files.size() && count > memoryLeft; i++) {
            var spool = files.get(i).upload;
            if (spool.keptBytes() > 0) {
                store(spool, spool::moveToDisk);
            }
        }
    }

    private void file(String name, Spool spool, MultipartReader parts) throws IOException {
        files.add(new File(name, spool));
        parts.read((bytes, from, count) -> {
            if (!spool.isOnDisk() && hasMemory(count)) {
                spool.keep(bytes, from, count);
            } else {
                store(spool, () -> spool.write(bytes, from, count));
            }
        });
        store(spool, spool::finish);
    }

    private interface Storing {
        void run() throws IOException;
    }

    /**
     * Writes to disk, and gives back the memory that this frees. Reports a disk failure as a server
     * error, not as a failure to read from the client.
     */
    private void store(Spool spool, Storing step) {
        try {
            var before = spool.keptBytes();
            step.run();
            release(before - spool.keptBytes());
        } catch (IOException failure) {
            LOG.log(
                    Level.ERROR,
                    "cannot store the upload of request "
                            + CallScope.current().requestId()
                            + " in "
                            + limits.folder()
                            + ": free some space there, or choose a writable directory with"
                            + " GDD_HTTP_UPLOAD_FOLDER",
                    failure);
            throw new Fault(
                    507,
                    "upload.not-stored",
                    "The server cannot store the upload; search the log for the request id.");
        }
    }

    /** Reserves memory if the request's limit allows it. */
    private boolean hasMemory(int count) {
        if (count > memoryLeft) {
            return false;
        }
        reserve(count);
        memoryLeft -= count;
        return true;
    }

    private void reserve(int count) {
        limits.budget().take(count);
        reserved += count;
    }

    private void release(int count) {
        if (count > 0) {
            limits.budget().giveBack(count);
            reserved -= count;
            memoryLeft += count;
        }
    }

    /** Deletes all files and gives the memory back. A second call does nothing. */
    @Override
    public void close() throws IOException {
        files.forEach(file -> file.upload.delete());
        limits.budget().giveBack(reserved);
        reserved = 0;
        in.close();
    }
}
