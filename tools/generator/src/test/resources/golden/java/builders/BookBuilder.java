package builders;

import java.lang.IllegalStateException;
import java.lang.Integer;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Builds a {@link Library.Book}. Not thread-safe. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
final class BookBuilder {

    private final List<String> missing = new ArrayList<>(List.of("title", "pages"));

    private String title;

    private long pages;

    private String remark = null;

    private Optional<Integer> year = Optional.empty();

    /** Starts without values. */
    public BookBuilder() {}

    /** Starts with the values of a record. */
    public BookBuilder(Library.Book original) {
        this.title = original.title();
        this.pages = original.pages();
        this.remark = original.remark();
        this.year = original.year();
        this.missing.clear();
    }

    /** Required. */
    public BookBuilder title(String title) {
        this.title = title;
        missing.remove("title");
        return this;
    }

    /** Required. */
    public BookBuilder pages(long pages) {
        this.pages = pages;
        missing.remove("pages");
        return this;
    }

    public BookBuilder remark(String remark) {
        this.remark = remark;
        return this;
    }

    public BookBuilder year(Integer year) {
        this.year = Optional.ofNullable(year);
        return this;
    }

    /**
     * Creates the record.
     *
     * @throws IllegalStateException if a required value was not set
     */
    public Library.Book build() {
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "Book is missing required values: " + String.join(", ", missing));
        }
        return new Library.Book(title, pages, remark, year);
    }
}
