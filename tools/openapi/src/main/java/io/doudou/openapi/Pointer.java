package io.doudou.openapi;

import org.jspecify.annotations.Nullable;

import java.net.URI;

/**
 * A file and a JSON pointer into it. The text is built on demand, because most nodes are only asked
 * for their value. Not thread-safe.
 */
final class Pointer {

    private final URI file;
    private final @Nullable Pointer parent;
    private final String name;
    private @Nullable String address;

    private Pointer(URI file, @Nullable Pointer parent, String name) {
        this.file = file;
        this.parent = parent;
        this.name = name;
    }

    static Pointer root(URI file) {
        return new Pointer(file, null, "");
    }

    Pointer child(String member) {
        return new Pointer(file, this, member);
    }

    URI file() {
        return file;
    }

    /** The pointer alone, such as {@code /paths/~1pet}; empty for the root. */
    String text() {
        return address().substring(file.toString().length() + 1);
    }

    /** The file, {@code #} and the pointer. */
    String address() {
        if (address == null) {
            address = parent == null ? file + "#" : parent.address() + "/" + encoded(name);
        }
        return address;
    }

    private static String encoded(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    static String decoded(String name) {
        return name.replace("~1", "/").replace("~0", "~");
    }
}
