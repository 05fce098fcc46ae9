package builders;

import java.lang.IllegalStateException;
import java.lang.Integer;
import java.lang.Record;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.ArrayList;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Builds a {@link Library.Page}. Not thread-safe. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
final class PageBuilder<T extends Record> {

    private final List<String> missing_ = new ArrayList<>(List.of("missing", "original"));

    private List<T> missing;

    private int size = Integer.valueOf("20");

    private boolean original;

    /** Starts without values. */
    public PageBuilder() {}

    /** Starts with the values of a record. */
    public PageBuilder(Library.Page<T> original) {
        this.missing = original.missing();
        this.size = original.size();
        this.original = original.original();
        this.missing_.clear();
    }

    /** Required. */
    public PageBuilder<T> missing(List<T> missing) {
        this.missing = missing;
        missing_.remove("missing");
        return this;
    }

    public PageBuilder<T> size(int size) {
        this.size = size;
        return this;
    }

    /** Required. */
    public PageBuilder<T> original(boolean original) {
        this.original = original;
        missing_.remove("original");
        return this;
    }

    /**
     * Creates the record.
     *
     * @throws IllegalStateException if a required value was not set
     */
    public Library.Page<T> build() {
        if (!missing_.isEmpty()) {
            throw new IllegalStateException(
                    "Page is missing required values: " + String.join(", ", missing_));
        }
        return new Library.Page<T>(missing, size, original);
    }
}
